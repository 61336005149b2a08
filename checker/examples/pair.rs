//! A protocol of your own with nodes, queues and timers: a register on two nodes, as a `sim_core::Model`.
//!
//! The first node takes writes and copies them to the second. It may crash once, and then only the copies are left.
//! `cargo run -p checker --example pair` searches every order of events, with and without a bug in the response.

use std::fmt;
use std::ops::ControlFlow;

use checker::engine::{BfsOptions, SearchVerdict, search};
use serde::{Deserialize, Serialize};
use sim_core::trace::Decision;
use sim_core::{
    Action, Arrival, Budget, Context, Failure, Input, Model, Never, Offer, Offers, Op, Property, Queue, Since, Span,
    Stage, StepProperty, Timers, World, footprint, register, view,
};
use sim_search::interned::Interned;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Pair;

/// Configuration of the pair.
#[derive(Clone)]
pub struct Rules {
    pub records: u8,
    pub crashes: u8,
    pub answering: Answering,
}

/// When a write is answered.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Answering {
    AfterTheCopy,
    AtOnce,
}

macro_rules! names {
    ($(enum $name:ident { $($variants:tt)* })*) => { $(
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
        pub enum $name { $($variants)* }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                fmt::Debug::fmt(self, f)
            }
        }
    )* };
}

names! {
    enum Who { First, Second }
    enum Slot { Memory(Who), Wire(Who), Crashes, Book }
    enum Msg { Copy(u8), Copied(u8) }
    enum Fact { Answered(u8) }
    enum Order { Write }
    enum Event { Crash }
    enum Timer { Again }
    enum Fault { Crash }
    enum Local { Crash }
}

#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Memory {
    pub records: u8,
    pub crashed: bool,
    pub timers: Timers<Timer>,
}

/// The number of the last record that was answered.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Book(pub u8);

#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Value {
    #[default]
    Lent,
    Memory(Memory),
    Wire(Queue<Msg>),
    Crashes(Budget),
    Book(Book),
}

footprint! { Pair, Slot, Value;
    /// A node at work.
    pub struct Node(me: Who) { memory: write Memory(me) }
}

impl Node<'_> {
    fn on_write(self, cx: &mut Context<'_, Pair>) {
        self.memory.records += 1;
        cx.send(Who::Second, Msg::Copy(self.memory.records));
        cx.arm(&mut self.memory.timers, Timer::Again, Since::Now);
        if cx.config().answering == Answering::AtOnce {
            cx.announce(Fact::Answered(self.memory.records));
        }
    }

    fn on_message(self, cx: &mut Context<'_, Pair>, from: Who, msg: Msg) {
        assert_eq!(cx.arrival(), Arrival::InOrder);
        match msg {
            Msg::Copy(_) if cx.choose("the second is busy", 2) == 1 => {}
            Msg::Copy(record) => {
                self.memory.records = self.memory.records.max(record);
                cx.reply(from, Msg::Copied(record));
            }
            Msg::Copied(record) => {
                if record == self.memory.records {
                    self.memory.timers.cancel(Timer::Again);
                }
                if cx.config().answering == Answering::AfterTheCopy {
                    cx.announce(Fact::Answered(record));
                }
            }
        }
    }

    fn on_again(self, cx: &mut Context<'_, Pair>) {
        assert_eq!(self.me, cx.me());
        // A fired timer stays armed until it is cancelled. Without this line a run may never end.
        self.memory.timers.cancel(Timer::Again);
        cx.send(Who::Second, Msg::Copy(self.memory.records));
    }

    fn on_crash(self) {
        *self.memory = Memory {
            crashed: true,
            ..Memory::default()
        };
    }
}

impl Model for Pair {
    type Config = Rules;
    type Node = Who;
    type Slot = Slot;
    type Value = Value;
    type Msg = Msg;
    type Fact = Fact;
    type Command = Order;
    type Event = Event;
    type Timer = Timer;
    type Moment = Never;
    type Fault = Fault;
    type Local = Local;
    type Mark = Never;

    fn layout(rules: &Rules) -> Vec<(Slot, Value)> {
        let both = [Who::First, Who::Second];
        let mut slots = Vec::from(both.map(|who| (Slot::Memory(who), Value::Memory(Memory::default()))));
        slots.extend(both.map(|who| (Slot::Wire(who), Value::Wire(Queue::default()))));
        slots.push((Slot::Crashes, Value::Crashes(Budget::Left(rules.crashes))));
        slots.push((Slot::Book, Value::Book(Book::default())));
        slots
    }

    fn key(slot: Slot) -> u64 {
        match slot {
            Slot::Memory(who) => who as u64,
            Slot::Wire(who) => 2 + who as u64,
            Slot::Crashes => 4,
            Slot::Book => 5,
        }
    }

    fn offers(rules: &Rules, slot: Slot, value: &Value, out: &mut Offers<'_, Self>) {
        match (slot, value) {
            (Slot::Memory(who), Value::Memory(memory)) => {
                for timer in memory.timers.ready() {
                    out.push(Offer::new(Action::Fire(who, *timer)).step(who, Input::Fired(*timer)));
                }
                if who == Who::First && !memory.crashed {
                    if memory.records < rules.records {
                        out.push(
                            Offer::new(Action::Command(who, Order::Write)).step(who, Input::Commanded(Order::Write)),
                        );
                    }
                    out.add(Action::Environment(Event::Crash), Some(Fault::Crash), |offer| {
                        offer
                            .op(Slot::Wire(Who::First), Op::Refuse)
                            .op(Slot::Wire(Who::Second), Op::Drop)
                            .step(who, Input::Local(Local::Crash))
                    });
                }
            }
            (Slot::Wire(to), Value::Wire(queue)) => {
                let Some(Ok(msg)) = queue.head() else { return };
                let from = if to == Who::First { Who::Second } else { Who::First };
                let arrives = Input::Received {
                    from,
                    msg: *msg,
                    arrival: Arrival::InOrder,
                };
                out.push(Offer::new(Action::Deliver(slot)).op(slot, Op::Pop).step(to, arrives));
            }
            _ => {}
        }
    }

    fn offered_by(_: &Rules, action: &Action<Self>) -> Slot {
        match action {
            Action::Deliver(slot) | Action::DeliverOverdue(slot) => *slot,
            Action::Fire(who, _) | Action::Command(who, _) => Slot::Memory(*who),
            Action::Environment(Event::Crash) => Slot::Memory(Who::First),
        }
    }

    fn scripted(_: &Rules, _: &Action<Self>) -> Option<Offer<Self>> {
        None
    }

    fn step(_: &Rules, me: Who, input: &Input<Self>, stage: &mut Stage<'_, Self>) {
        stage.run::<Node<'_>>((me,), |node, cx| match input {
            Input::Commanded(Order::Write) => node.on_write(cx),
            Input::Received { from, msg, .. } => node.on_message(cx, *from, *msg),
            Input::Fired(Timer::Again) => node.on_again(cx),
            Input::Local(Local::Crash) => node.on_crash(),
            Input::Disconnected(_) => {}
        });
    }

    fn operate(value: &mut Value, op: &Op<Self>) {
        match (value, op) {
            (Value::Wire(queue), Op::Push(msg)) => queue.push(*msg),
            (Value::Wire(queue), Op::Pop) => queue.pop(),
            (Value::Wire(queue), Op::Refuse) => queue.refuse(),
            (Value::Wire(queue), Op::Drop) => queue.drop_content(),
            (Value::Crashes(left), Op::Spend(Fault::Crash)) => left.spend(),
            (Value::Book(book), Op::Record(_, Fact::Answered(record))) => book.0 = book.0.max(*record),
            (value, op) => panic!("nobody does `{op}` to {value:?}"),
        }
    }

    fn faults() -> Slot {
        Slot::Crashes
    }

    fn allows(faults: &Value, _: Fault) -> bool {
        matches!(faults, Value::Crashes(left) if left.allows())
    }

    fn ledger() -> Slot {
        Slot::Book
    }

    fn queue(_: Who, to: Who, _: &Msg) -> Slot {
        Slot::Wire(to)
    }

    fn span(_: &Rules, _: Who, _: Timer) -> Span {
        Span::from_ms(50)
    }

    fn suspended(_: &Value) -> bool {
        false
    }
}

view! { Pair, Slot, Value;
    /// Everything that a promise is about.
    pub struct Promised() { book: Book(), first: Memory(Who::First), second: Memory(Who::Second) }
}

/// Every acknowledged value is stored on one of the two nodes.
pub struct NoAnsweredLoss;

impl Property<Pair> for NoAnsweredLoss {
    type View = Promised<'static>;
    const NAME: &'static str = "no-answered-loss";
    const CLAIM: &'static str = "What was answered is on one of the two nodes.";

    fn keys(_: &Rules) -> Vec<()> {
        vec![()]
    }

    fn check(_: &Rules, at: Promised<'_>) -> Result<(), Failure> {
        let kept = at.first.records.max(at.second.records);
        if at.book.0 <= kept {
            return Ok(());
        }
        Err(Failure::new(
            format!("m{}", at.book.0),
            format!("m{} was answered, and {kept} records are left", at.book.0),
        ))
    }
}

/// Answers come in the order of the records.
pub const ANSWERS_IN_ORDER: StepProperty<Pair> = StepProperty {
    name: "answers-in-order",
    claim: "Answers come in the order of the records.",
    check: |_, ledger, who, Fact::Answered(record)| match ledger {
        Value::Book(Book(last)) if record < last => Err(Failure::new(
            format!("m{record}"),
            format!("{who} answers m{record} after m{last}"),
        )),
        _ => Ok(()),
    },
};

/// Visits every state of a pair with two records and one crash.
pub fn verdict(answering: Answering) -> SearchVerdict<Decision<Pair>> {
    let rules = Rules {
        records: 2,
        crashes: 1,
        answering,
    };
    let properties = [register::<Pair, NoAnsweredLoss>()];
    let space = Interned::new(
        World::new(&rules),
        &properties,
        &[ANSWERS_IN_ORDER],
        Vec::new(),
        |_, _| 0,
    );
    let report = search(&BfsOptions::default(), &space, &mut |_| ControlFlow::Continue(()));
    report.expect("this search writes no files").verdict
}

/// Prints the verdict for each variant, with the shortest way to a violation.
pub fn main() {
    for answering in [Answering::AfterTheCopy, Answering::AtOnce] {
        match verdict(answering) {
            SearchVerdict::Violated { property, trace } => {
                println!("{answering:?}: these steps violate {property}");
                for decision in trace {
                    println!("  {}", decision.action);
                }
            }
            other => println!("{answering:?}: {other:?}"),
        }
    }
}
