//! Follows the actions of a world, and appends a step to the stream for each one that has an effect.

use std::collections::BTreeMap;

use models::state::slots::Slot;
use models::terms::ids::{BrokerId, Node, Partition, RecordId};
use models::terms::{Event, Timer as ModelTimer};
use models::{Kafka, World};
use sim_core::trace::perform;
use sim_core::{Action, Instant, Model, Scratch, Timed};

use crate::narrate::ReplayedTrace;
use crate::stream::api_names::Names;
use crate::stream::facts::Facts;
use crate::stream::flights::Flights;
use crate::stream::scope::Scope;
use crate::stream::states::States;
use crate::stream::step::{Cause, Step, Stream, Timer, TimerKind};

/// The content of a stream.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Selection {
    /// The name of the only partition to record, which may be created later. `None` records all partitions.
    pub partition: Option<String>,
    /// The major and the minor number of the release whose names the messages get. `None` is the newest release.
    pub release: Option<(u32, u32)>,
}

/// The clock of a run.
#[derive(Clone, Copy)]
pub struct Clock<'t, 'c> {
    pub timed: &'t Timed<'c, Kafka>,
    /// The time from which the stream counts.
    pub begin: Instant,
}

impl Clock<'_, '_> {
    fn since_begin_us(&self, time: Instant) -> u64 {
        time.saturating_since(self.begin).as_us()
    }
}

/// A stream, and the state that its next steps need. Recording changes nothing in a run.
#[derive(Clone, Debug)]
pub struct Recorder {
    pub stream: Stream,
    selection: Selection,
    partitions: Vec<Partition>,
    /// The number of slots that the world had at the last step. A running cluster can grow.
    slot_count: usize,
    /// The number of the last action.
    actions: usize,
    states: States,
    flights: Flights,
    facts: Facts,
    /// The timers that the stream reports, each with its last reported deadline.
    deadlines: BTreeMap<(Node, ModelTimer), Option<Instant>>,
}

impl Recorder {
    /// Begins a stream after this number of actions. `value` returns the value of a record.
    pub fn new(
        selection: Selection,
        world: &World<'_>,
        clock: Option<Clock<'_, '_>>,
        actions: usize,
        value: &dyn Fn(RecordId) -> String,
    ) -> Self {
        let mut recorder = Self {
            stream: Stream::default(),
            selection,
            partitions: Vec::new(),
            slot_count: 0,
            actions,
            states: States::default(),
            flights: Flights::default(),
            facts: Facts::new(world),
            deadlines: BTreeMap::new(),
        };
        let mut start = recorder.next_step(clock, Cause::Start);
        recorder.adopt_slots(world, value, &mut start);
        start.facts = Facts::earlier(Scope::new(world, &recorder.partitions, value));
        if let Some(clock) = clock {
            let armed = clock.timed.deadlines().map(|(node, timer, _)| (node, timer));
            start.timers = recorder.timers(clock, armed, value);
        }
        recorder.stream.start = start;
        recorder
    }

    /// Returns the stream of a trace. It has no times.
    ///
    /// # JSON: The stream of steps
    ///
    /// To draw a trace yourself, use `stream` of `sim replay`, as the web UI does. `start` has the whole state, and each of the
    /// `steps` has the same keys for its changes. A change of a `log` has at most 16 new records. `timers` is empty for a trace.
    ///
    /// The stream has the fields of [`Stream`].
    pub fn replay(selection: Selection, replayed: &ReplayedTrace<'_>, value: &dyn Fn(RecordId) -> String) -> Stream {
        let mut world = replayed.world_after(0);
        let mut recorder = Self::new(selection, &world, None, 0, value);
        let mut scratch = Scratch::default();
        for decision in replayed.decisions() {
            perform(&mut world, decision, &mut scratch).expect("the trace has replayed before");
            recorder.record(&world, &scratch, &decision.action, None, value);
        }
        recorder.stream
    }

    pub fn selection(&self) -> &Selection {
        &self.selection
    }

    /// Appends the step of the last action. `world` is the state after it.
    pub fn record(
        &mut self,
        world: &World<'_>,
        scratch: &Scratch<Kafka>,
        action: &Action<Kafka>,
        clock: Option<Clock<'_, '_>>,
        value: &dyn Fn(RecordId) -> String,
    ) {
        self.actions += 1;
        let mut step = self.next_step(clock, Cause::Network);
        let scope = Scope::new(world, &self.partitions, value);
        let names = Names::new(scope, self.selection.release);
        step.cause = cause(scope, action);
        for (slot, op) in &scratch.ops {
            self.flights.follow(&names, *slot, op, &mut step);
        }
        let mut written: Vec<Slot> = scratch.written.iter().map(|place| world.slots()[*place]).collect();
        written.sort_unstable();
        written.dedup();
        step.changes = self.states.changes(scope, &written);
        step.facts = self.facts.of(scope, scratch, action);
        // New queues come last, because their copies already have the messages of this action.
        self.adopt_slots(world, value, &mut step);
        if let Some(clock) = clock {
            let armed = scratch.armed.iter().map(|(node, timer, _)| (*node, *timer));
            step.timers = self.timers(clock, armed, value);
        }
        if !step.is_empty() {
            self.stream.steps.push(step);
        }
    }

    fn next_step(&self, clock: Option<Clock<'_, '_>>, cause: Cause) -> Step {
        Step {
            step: self.actions,
            time_us: clock.map(|clock| clock.since_begin_us(clock.timed.now())),
            cause,
            ..Step::default()
        }
    }

    /// Reports the state of the slots that are new to the stream.
    fn adopt_slots(&mut self, world: &World<'_>, value: &dyn Fn(RecordId) -> String, step: &mut Step) {
        if self.slot_count == world.slots().len() {
            return;
        }
        let config = world.config();
        let wanted = self.selection.partition.as_deref();
        let is_wanted = |partition: &Partition| wanted.is_none_or(|name| name == config.partition_name(*partition));
        self.partitions = config.all_partitions().filter(is_wanted).collect();
        let scope = Scope::new(world, &self.partitions, value);
        let new_slots = &world.slots()[self.slot_count..];
        for slot in new_slots {
            self.flights
                .adopt(&Names::new(scope, self.selection.release), *slot, step);
        }
        step.changes.extend(self.states.changes(scope, new_slots));
        self.slot_count = world.slots().len();
    }

    /// Returns the timers whose deadlines have changed. The clock moves deadlines when it skips idle time, so all are compared.
    fn timers(
        &mut self,
        clock: Clock<'_, '_>,
        armed: impl Iterator<Item = (Node, ModelTimer)>,
        value: &dyn Fn(RecordId) -> String,
    ) -> Vec<Timer> {
        let scope = Scope::new(&clock.timed.world, &self.partitions, value);
        for (node, timer) in armed.filter(|(_, timer)| subject(scope, *timer).is_some()) {
            self.deadlines.entry((node, timer)).or_default();
        }
        let mut changed = Vec::new();
        for ((node, timer), reported) in &mut self.deadlines {
            let deadline = clock.timed.deadline(*node, *timer);
            if std::mem::replace(reported, deadline) != deadline
                && let Some((deadline, (kind, subject))) = deadline.zip(subject(scope, *timer))
            {
                changed.push(Timer {
                    kind,
                    owner: scope.party(*node),
                    subject,
                    length_us: Kafka::span(scope.config(), *node, *timer).as_us(),
                    deadline_us: clock.since_begin_us(deadline),
                });
            }
        }
        changed
    }
}

/// Returns the kind of a timer that the stream reports, and the broker that it runs for.
fn subject(scope: Scope<'_, '_>, timer: ModelTimer) -> Option<(TimerKind, BrokerId)> {
    match timer {
        ModelTimer::Session(broker) => Some((TimerKind::Session, broker)),
        ModelTimer::Lag(partition, follower) if scope.has(partition) => Some((TimerKind::Lag, follower)),
        _ => None,
    }
}

/// Returns the cause of an action. For a delivery, its operations supply the message later.
fn cause(scope: Scope<'_, '_>, action: &Action<Kafka>) -> Cause {
    match action {
        Action::Deliver(_) | Action::DeliverOverdue(_) | Action::Environment(Event::Merge(_)) => Cause::Network,
        // A cluster that grows prepares its new slots. Kafka has no such event.
        Action::Environment(Event::AddReplica(..) | Event::AddClient(_) | Event::AddBroker(_)) => Cause::Network,
        Action::Environment(event) => Cause::Fault(*event),
        Action::Fire(node, timer) => Cause::Timer {
            node: scope.party(*node),
            timer: *timer,
        },
        Action::Command(node, command) => Cause::Command {
            node: scope.party(*node),
            command: command.to_string(),
        },
    }
}
