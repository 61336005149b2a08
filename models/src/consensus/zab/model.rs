//! The implementation of [`Model`]: layout, offers, and operations on slots.

use alloc::vec::Vec;

use sim_core::{Action, Input, Model, Never, Offer, Offers, Op, Queue, Span};

use super::client::of_client;
use super::member::{Log, Member, Role, Stage};
use super::{Client, Command, Config, Fact, Ledger, Stages, Timer, Value, Zab, step};
use crate::consensus::net::{
    Fault, Kind, Layer, LinkHealing, Links, Local, Mark, MemberEvent, Quorum, Slot, lanes, of_links, of_process,
    of_queue, offered_by, on_queue,
};
use crate::message::zab::Msg;
use crate::terms::members::{Lane, NodeId, NodeSet};

impl Quorum for Zab {
    fn nodes(config: &Config) -> NodeSet {
        config.nodes()
    }

    fn healing(_config: &Config) -> LinkHealing {
        LinkHealing::Possible
    }

    fn controllers(_config: &Config) -> Layer {
        Layer::Absent
    }

    fn client(config: &Config) -> Layer {
        config.client
    }
}

impl Model for Zab {
    type Config = Config;
    type Node = NodeId;
    type Slot = Slot;
    type Value = Value;
    type Msg = Msg;
    type Fact = Fact;
    type Command = Command;
    type Event = MemberEvent;
    type Timer = Timer;
    type Moment = Never;
    type Fault = Fault;
    type Local = Local;
    type Mark = Mark;

    fn layout(config: &Config) -> Vec<(Slot, Value)> {
        let mut slots = alloc::vec![
            (Slot::Faults, Value::Faults(config.faults.clone())),
            (Slot::Links, Value::Links(Links::default())),
            (Slot::Ledger, Value::Ledger(Ledger::default())),
        ];
        for id in config.nodes().iter() {
            slots.push((Slot::Member(id), Value::Member(Member::default())));
            slots.push((Slot::Log(id), Value::Log(Log::default())));
        }
        let between = lanes(config.nodes());
        slots.extend(between.map(|(from, to, lane)| (Slot::Queue(from, to, lane), Value::Queue(Queue::unattended()))));
        if config.client == Layer::Attached {
            slots.push((Slot::Client, Value::Client(Client::default())));
            for id in config.nodes().iter() {
                let (asks, answers) = (
                    Slot::Queue(NodeId::CLIENT, id, Lane::Ask),
                    Slot::Queue(id, NodeId::CLIENT, Lane::Answer),
                );
                slots.push((asks, Value::Queue(Queue::unattended())));
                slots.push((answers, Value::Queue(Queue::default())));
            }
        }
        slots.sort_by_key(|(slot, _)| *slot);
        slots
    }

    fn key(slot: Slot) -> u64 {
        slot.key()
    }

    fn offers(config: &Config, slot: Slot, value: &Value, out: &mut Offers<'_, Self>) {
        match (slot, value) {
            (Slot::Links, Value::Links(links)) => of_links(config, links, out),
            (Slot::Member(id), Value::Member(member)) => of_member(config, id, member, out),
            (Slot::Client, Value::Client(client)) => of_client(config, client, out),
            (Slot::Log(id), Value::Log(log)) => {
                if log.at_risk() > 0 {
                    out.push(Offer::new(Action::Fire(id, Timer::Flush)).step(id, Input::Fired(Timer::Flush)));
                }
            }
            (slot @ Slot::Queue(from @ NodeId::CLIENT, ..), Value::Queue(queue)) if queue.is_bounced() => {
                let refused = Offer::new(Action::Deliver(slot)).op(slot, Op::Learn);
                out.push(refused.step(from, Input::Disconnected(slot)));
            }
            (Slot::Queue(from, to, lane), Value::Queue(queue)) => of_queue((from, to, lane), queue, out),
            (Slot::Faults, Value::Faults(_)) | (Slot::Ledger, Value::Ledger(_)) => {}
            (slot, value) => panic!("{slot} holds a content of another kind: {value:?}"),
        }
    }

    fn offered_by(_config: &Config, action: &Action<Self>) -> Slot {
        match action {
            Action::Fire(id, Timer::Flush) => Slot::Log(*id),
            Action::Command(NodeId::CLIENT, _) => Slot::Client,
            action => offered_by(action),
        }
    }

    fn scripted(_config: &Config, _action: &Action<Self>) -> Option<Offer<Self>> {
        None
    }

    fn step(_config: &Config, node: NodeId, input: &Input<Self>, stage: &mut Stages<'_>) {
        step::step(node, input, stage);
    }

    fn operate(value: &mut Value, op: &Op<Self>) {
        match (value, op) {
            // Drops all messages in flight on a closed connection.
            (Value::Queue(queue), Op::Mark(Mark::Outdated(..))) => queue.forget(|_| false),
            // A stopped server refuses the connection, and the client receives the refusal.
            (Value::Queue(queue), Op::Push(msg @ Msg::Connect(_))) => queue.ask(msg.clone()),
            (Value::Queue(queue), Op::Learn) => queue.learn(),
            (Value::Queue(queue), op) => on_queue(queue, op),
            (Value::Faults(faults), Op::Spend(fault)) => faults.spend(*fault),
            (Value::Ledger(ledger), Op::Record(node, fact)) => ledger.record(*node, fact),
            (Value::Links(links), Op::Mark(mark)) => links.mark(*mark),
            (Value::Member(member), Op::Mark(mark)) => member.mark(*mark),
            (Value::Client(client), Op::Mark(mark)) => client.mark(*mark),
            (value, op) => panic!("no such operation on {value:?}: {op}"),
        }
    }

    fn faults() -> Slot {
        Slot::Faults
    }

    fn allows(faults: &Value, fault: Fault) -> bool {
        match faults {
            Value::Faults(faults) => faults.allows(fault),
            other => panic!("the slot of the faults holds {other:?}"),
        }
    }

    fn ledger() -> Slot {
        Slot::Ledger
    }

    fn queue(from: NodeId, to: NodeId, msg: &Msg) -> Slot {
        Slot::Queue(from, to, msg.lane())
    }

    fn span(_config: &Config, _node: NodeId, _timer: Timer) -> Span {
        panic!("no clock drives this model: its timers follow from what a server is")
    }

    fn suspended(value: &Value) -> bool {
        matches!(value, Value::Queue(queue) if queue.is_held())
    }
}

fn of_member(config: &Config, id: NodeId, member: &Member, out: &mut Offers<'_, Zab>) {
    let proposes = Offer::new(Action::Fire(id, Timer::Election)).step(id, Input::Fired(Timer::Election));
    match &member.role {
        Role::Down => {}
        Role::Looking { .. } | Role::Following { .. } => {
            out.push(proposes.spending(Fault::Of(Kind::Election)));
        }
        Role::Leading(leading) => {
            out.push(proposes.spending(Fault::Of(Kind::Election)));
            if leading.stage == Stage::Established && config.client == Layer::Absent {
                for number in 1..=config.faults.all_entries() {
                    let command = Command::Write(number);
                    let offer = Offer::new(Action::Command(id, command)).step(id, Input::Commanded(command));
                    out.push(offer.spending(Fault::Write(number)));
                }
            }
        }
    }
    of_process(config, id, member.is_up(), out);
}
