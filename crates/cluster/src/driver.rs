//! The virtual clock of a cluster: performs actions, advances the time, and does the work that is due.

use models::Kafka;
use models::broker::{Life, Stage};
use models::fact::Fact;
use models::message::{Code, Command};
use models::state::log::Log;
use models::state::slots::Slot;
use models::terms::actions::Timer;
use models::terms::ids::{BrokerId, ClientId, Node, Offset, Partition, RecordId, TopicIndex};
use sim_core::{Action, Instant, Offer, Op, Scratch, Span, Timed};
use sim_formats::build::ClusterSetup;
use sim_formats::scenario::event::Event;
use sim_formats::scenario::extension::Extension;
use sim_formats::scenario::schema::Scenario;
use sim_tools::tools::configs::Given;

use super::Cluster;
use super::coordinators::{Exchange, Number};
use super::execute::{NotModelled, Reply, Ticket};
use super::operator::Order;
use super::state;
use super::view::{controlled, log};

/// The longest step of the clock while no work is scheduled.
const STEP_MAX: Span = Span::from_ms(500);

/// The reason why the cluster of a script refuses room.
pub(super) const FIXED: &str = "this cluster has only the topics, partitions and clients that its events name";

/// A place between the steps of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Moment {
    /// The last step before it.
    pub step: usize,
    /// The virtual time since the beginning.
    pub time: Span,
}

/// A condition to wait for.
#[derive(Clone, Debug)]
pub enum Goal {
    /// No condition: only the time passes.
    Time,
    /// Only periodic work happens.
    Settled,
    Possible(Action<Kafka>),
    /// The controller has responded to the last order.
    Answered,
    /// The client has no request in progress.
    Idle(ClientId),
    /// The logs of all live replicas begin at this offset or later.
    Purged(Partition, Offset),
    /// The request has a response.
    Replied(Ticket),
    /// All offsets of groups are written.
    GroupsWritten,
    /// All states and markers of transactions are written, except those for partitions without leaders.
    TransactionsWritten,
    /// All records of the transactional producer with this number have their results.
    Flushed(u32),
    /// A request to a coordinator or a leader has its result.
    Responded(Number),
    /// The same, or the partition of the request has no leader that works.
    Written(Number),
    /// The leader of this partition of an internal topic has loaded it.
    Coordinated(Partition),
    /// The leader of this partition works.
    Led(Partition),
    /// These brokers serve, or have stopped.
    Up(Vec<BrokerId>),
    /// These brokers have stopped.
    Down(Vec<BrokerId>),
}

impl Goal {
    /// Returns true if coordinators and their clients reach the goal. They work between the actions of the world.
    fn is_of_coordinators(&self) -> bool {
        let is_written = matches!(self, Self::GroupsWritten | Self::TransactionsWritten | Self::Flushed(_));
        is_written || matches!(self, Self::Responded(_) | Self::Written(_) | Self::Coordinated(_))
    }
}

/// Something to do at a certain time.
#[derive(Clone, Debug)]
pub enum Work {
    Perform(Action<Kafka>),
    /// Sends the request of a tool.
    Order(Order),
    /// Ends a request with this response.
    Reply(Ticket, Reply),
    /// Lets a producer send the next batch that waits.
    Write(ClientId),
    /// Lets an event of the scenario happen that was planned for this time.
    Event {
        event: Box<Event>,
        time: Instant,
    },
}

/// How long an operator waits for the controller.
#[derive(Clone, Copy, Debug)]
pub struct Timeouts {
    /// The timeout of an order.
    pub timeout: Span,
    /// The interval at which an order is sent again while no controller is active. `None` sends it once.
    pub retry: Option<Span>,
    /// Whether a changed setting waits until the controller has committed it.
    pub settings: Settings,
}

/// Whether an operator waits for the commit of a changed setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Settings {
    /// The operator waits.
    Committed,
    /// The operator only sends the change.
    Sent,
}

/// Makes all random choices of a run, and observes its actions.
///
/// The methods with a default concern Kafka's tools. Their defaults suit a run without a recording.
pub trait Guide<'c>: Sized {
    /// Performs an action now.
    fn perform(&mut self, timed: &mut Timed<'c, Kafka>, offer: &Offer<Kafka>);

    /// Performs the next action that is due up to `limit`, and returns it.
    fn advance(&mut self, timed: &mut Timed<'c, Kafka>, limit: Instant) -> Option<Action<Kafka>>;

    /// Observes the last action.
    fn observe(&mut self, timed: &Timed<'c, Kafka>, action: &Action<Kafka>);

    /// Observes the whole cluster after an action.
    fn stepped(_cluster: &mut Cluster<'c, Self>, _action: &Action<Kafka>) {}

    /// Returns the plan of the cluster, if the cluster can grow.
    fn plan(&self) -> Option<(&ClusterSetup, &Scenario)> {
        None
    }

    /// Appends room to the plan, and moves the world to the larger configuration.
    ///
    /// # Errors
    /// If the cluster cannot have this room.
    fn grow(&mut self, _timed: &mut Timed<'c, Kafka>, _room: Extension) -> Result<(), NotModelled> {
        Err(NotModelled(FIXED.to_owned()))
    }

    /// Returns true if clients that the cluster gets later have a workload, which also ends their requests to dead brokers.
    fn has_workload(&self) -> bool {
        true
    }

    /// Returns true if the guide determines the replicas of new partitions.
    fn has_placements(&self) -> bool {
        false
    }

    /// Returns the time at which the run ends.
    fn end(&self) -> Option<Instant> {
        None
    }

    /// Returns true if the run has ended.
    fn is_over(&self) -> bool {
        false
    }

    /// Notes the text of a record that a coordinator writes.
    fn named(&mut self, _record: RecordId, _text: &str) {}

    /// Returns the name of the preset, if the cluster has one.
    fn preset(&self) -> Option<&str> {
        None
    }

    /// Observes a change of a consumer group.
    fn noted(&mut self, _now: Instant, _text: String) {}

    /// Observes a fault that is the next step.
    fn announced(&mut self, now: Instant, text: String) {
        self.noted(now, text);
    }

    /// Returns the requests to coordinators so far and the current moment, if the guide collects them.
    fn exchanges(&mut self, _now: Instant) -> Option<(&mut Vec<Exchange>, Moment)> {
        None
    }

    /// Returns the address of a broker, as tools print it.
    fn address(&self, broker: BrokerId) -> String {
        format!("localhost:{}", 9091 + broker.0)
    }

    /// Returns the value of a record that no request of this cluster has sent.
    fn record(&self, id: RecordId) -> String {
        id.to_string()
    }

    /// Observes that a goal was not reached in time.
    fn missed(&mut self, _goal: &Goal, _now: Instant) {}

    /// Observes changed settings: those of a topic, or those of all brokers.
    fn configured(&mut self, _topic: Option<&str>, _set: &[(String, String)]) {}

    /// Observes that the disk of a node is formatted for a cluster.
    fn formatted(&mut self, _node: BrokerId, _cluster_id: &str) {}

    /// Observes that a new topic has its settings.
    fn created(&mut self) {}

    /// Returns the broker whose metadata the table of a command shows. `asked` is the broker behind `--bootstrap-server`.
    fn metadata_source(&mut self, _timed: &Timed<'c, Kafka>, _line: usize, asked: BrokerId) -> BrokerId {
        asked
    }

    /// Returns the broker that responds with the settings of the topics.
    fn settings_source(
        &mut self,
        _timed: &Timed<'c, Kafka>,
        _given: &Given,
        _line: usize,
        asked: BrokerId,
    ) -> BrokerId {
        asked
    }

    /// Returns the warnings about brokers that refused the connection of a tool.
    fn connection_warnings(&mut self, _timed: &Timed<'c, Kafka>, _line: usize, _asked: BrokerId) -> Vec<String> {
        Vec::new()
    }

    /// Returns the random choices of `kafka-reassign-partitions --generate` for one topic.
    fn placement_choices(&mut self, _line: usize, _topic: &str, _usable: &[BrokerId]) -> Vec<usize> {
        Vec::new()
    }

    /// Observes the client that gets the records of `.produce`.
    fn producing(&mut self, _client: ClientId) {}

    /// Returns the place of a new member's random id among those of its group. `None` is behind all others.
    fn member_rank(&mut self, _group: &str, _client: &str) -> Option<u32> {
        None
    }

    /// Returns the time that a tool needs until its first request, if it may be shorter than that of a new JVM.
    fn tool_start(&self) -> Option<Span> {
        None
    }

    /// Returns the periodic check that aborts a transaction which expires at `due`. With `None`, the period begins with the first
    /// request to a coordinator.
    fn timeout_check(&self, _broker: BrokerId, _due: Instant, _interval: Span) -> Option<Instant> {
        None
    }

    /// Returns true if a tool finds no controller, rather than one that does not respond.
    fn finds_no_controller(&mut self, _line: usize) -> bool {
        false
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Returns the virtual time.
    pub fn now(&self) -> Instant {
        self.timed.now()
    }

    /// Advances the time up to `limit`, or until the goal is reached. Returns true if it was reached.
    pub fn run(&mut self, limit: Instant, goal: &Goal) -> bool {
        let limit = self.guide.end().map_or(limit, |end| limit.min(end));
        while !self.guide.is_over() {
            if self.is_reached(goal) {
                return true;
            }
            self.do_due_work(goal);
            self.skip_idle_time(goal, limit);
            if self.guide.is_over() || self.timed.now() >= limit {
                break;
            }
            if goal.is_of_coordinators() && self.is_reached(goal) {
                return true;
            }
            let until = self.next_work(goal).min(limit);
            match self.guide.advance(&mut self.timed, until) {
                Some(action) => self.observe(&action),
                None => self.timed.wait_until(until),
            }
        }
        self.guide.missed(goal, self.timed.now());
        false
    }

    pub(super) fn is_reached(&self, goal: &Goal) -> bool {
        let stage = |id: &BrokerId| self.life(*id).stage;
        match goal {
            Goal::Time => false,
            Goal::Settled => {
                let settled = self.stillness.as_ref().is_some_and(|all| all.is_settled(&self.timed));
                settled && self.has_only_planned_events() && !self.has_work() && self.are_groups_settled()
            }
            Goal::Possible(action) => self.timed.world.find(action).is_some(),
            Goal::Answered => self.answered.is_some(),
            Goal::Idle(client) => self.client(*client).is_idle(),
            Goal::Purged(partition, start) => self.is_purged(*partition, *start),
            Goal::Replied(ticket) => self.replies[ticket.0].is_some(),
            Goal::GroupsWritten => self.are_groups_written(),
            Goal::TransactionsWritten => self.are_transactions_written(),
            Goal::Flushed(client) => self.is_flushed(*client),
            Goal::Responded(number) => self.awaited(*number).is_none(),
            Goal::Written(number) => self.awaited(*number).and_then(|own| self.working_leader(own)).is_none(),
            Goal::Coordinated(home) => self.current(*home).is_some(),
            Goal::Led(partition) => self.working_leader(*partition).is_some(),
            Goal::Up(brokers) => brokers
                .iter()
                .all(|id| matches!(stage(id), Stage::Serving | Stage::Down)),
            Goal::Down(brokers) => brokers.iter().all(|id| stage(id) == Stage::Down),
        }
    }

    /// Does everything that is due now: topics of a new cluster, scheduled work, then the workload of the clients.
    fn do_due_work(&mut self, goal: &Goal) {
        self.create_first_topics();
        let now = self.timed.now();
        // A tool waits while the order of another one is in progress.
        let is_waiting = matches!(goal, Goal::Answered) || goal.is_of_coordinators();
        let is_blocked = |work: &Work| is_waiting && matches!(work, Work::Order(_));
        let due = |(at, work): &mut (Instant, Work)| *at <= now && !is_blocked(work);
        let due: Vec<(Instant, Work)> = self.agenda.extract_if(.., due).collect();
        for (_, work) in due {
            self.work(work);
        }
        self.continue_workload();
        self.advance_clients();
        self.advance_files();
    }

    /// Returns true if only events are scheduled whose time has not come.
    fn has_only_planned_events(&self) -> bool {
        let is_planned = |(at, work): &(Instant, Work)| matches!(work, Work::Event { time, .. } if time == at);
        self.agenda.iter().all(is_planned)
    }

    fn work(&mut self, work: Work) {
        match work {
            Work::Perform(action) => {
                if self.perform(&action) {
                    self.disturb();
                }
            }
            Work::Event { event, time } => self.happen_as_planned(event, time),
            Work::Order(order) => self.execute_order(&order),
            Work::Reply(ticket, reply) => self.replies[ticket.0] = Some(reply),
            Work::Write(client) => {
                if let Some(command) = self.clients.next_batch(client) {
                    self.perform(&Action::Command(Node::Client(client), command));
                }
            }
        }
    }

    /// Returns the next time at which the cluster has work to do, or checks the goal again.
    pub(super) fn next_work(&self, goal: &Goal) -> Instant {
        let again = self.stillness.iter().filter(|_| matches!(goal, Goal::Settled));
        let next = self.agenda.iter().map(|(at, _)| *at);
        let next = next
            .chain(self.workload.next())
            .chain(self.applications.next)
            .chain(self.coordinators.next())
            .chain(self.next_upkeep())
            .chain(again.map(|all| all.ask_again(&self.timed)));
        let next = next.filter(|at| *at > self.timed.now()).min();
        next.unwrap_or(self.timed.now() + STEP_MAX)
    }

    /// Schedules work.
    pub fn schedule(&mut self, after: Span, work: Work) {
        self.agenda.push((self.timed.now() + after, work));
    }

    /// Performs an action now. Returns false if it is not possible.
    pub(crate) fn perform(&mut self, action: &Action<Kafka>) -> bool {
        let Some(offer) = self.timed.world.find(action) else {
            return false;
        };
        self.guide.perform(&mut self.timed, &offer);
        self.observe(action);
        true
    }

    pub(super) fn observe(&mut self, action: &Action<Kafka>) {
        self.answered = ordered(&self.timed.scratch).or(self.answered);
        self.has_had_faults |= matches!(action, Action::Environment(_));
        if let Some(stillness) = &mut self.stillness {
            stillness.note(&self.timed);
            // The steps of a play keep their numbers, so only a cluster that grows rests.
            if self.guide.plan().is_some() {
                self.rest.note(&mut self.timed, action, stillness.last_changes());
            }
            match action {
                // A broker that waits for the end of its old session registers now.
                Action::Fire(_, Timer::Session(_)) => stillness.disturb(&self.timed),
                Action::Fire(Node::Broker(leader), Timer::Lag(..)) => stillness.expect_isr_check(&self.timed, *leader),
                _ => {}
            }
        }
        self.files.note(&self.timed);
        self.note_processes();
        self.note_quorum_fetch(action);
        self.note_for_coordinators();
        self.note_response(action);
        for (_, op) in &self.timed.scratch.ops {
            for (ticket, reply) in self.clients.note(self.timed.world.config(), op, self.timed.now()) {
                self.replies[ticket.0] = Some(reply);
            }
        }
        self.guide.observe(&self.timed, action);
        self.schedule_clients();
        G::stepped(self, action);
    }

    /// Gives the controller an order and waits for its response. A quorum responds after the commit. Returns `None` if no
    /// response arrives in time.
    pub(crate) fn order(&mut self, command: Command) -> Option<Result<(), Code>> {
        let action = Action::Command(Node::Controller, command);
        let timeout = self.timed.now() + self.patience.timeout;
        let limit = self.next_event.map_or(timeout, |next| next.min(timeout));
        self.answered = None;
        loop {
            let is_taken = self.perform(&action) && has_effect(&self.timed.scratch);
            let until = match self.patience.retry {
                Some(interval) if !is_taken => limit.min(self.timed.now() + interval),
                Some(_) | None => limit,
            };
            if self.run(until, &Goal::Answered) || self.guide.is_over() || self.timed.now() >= limit {
                return self.answered;
            }
        }
    }

    /// Notes that something began which the state of the cluster does not show yet.
    pub(crate) fn disturb(&mut self) {
        if let Some(stillness) = &mut self.stillness {
            stillness.disturb(&self.timed);
        }
    }

    /// Creates the topics of a cold cluster as soon as all their replicas can be in sync.
    fn create_first_topics(&mut self) {
        let config = self.timed.world.config();
        let cluster = controlled(&self.timed.world);
        let is_ready = |topic: &TopicIndex| {
            let mut replicas = config
                .partitions_of(*topic)
                .flat_map(|partition| config.placed(partition).assignment.iter());
            replicas.all(|id| cluster.is_active(*id))
        };
        if let Some(at) = self.first_topics.iter().position(is_ready) {
            let create = Command::CreateTopic(self.first_topics.remove(at));
            self.perform(&Action::Command(Node::Controller, create));
        }
    }

    /// Returns true if the logs of all live replicas begin at `start` or later.
    fn is_purged(&self, partition: Partition, start: Offset) -> bool {
        let cluster = controlled(&self.timed.world);
        let replicas = cluster.partition(partition).map(|state| &state.replicas[..]);
        let mut live = replicas.unwrap_or_default().iter().filter(|id| cluster.is_live(**id));
        live.all(|id| self.log(*id, partition).is_some_and(|log| log.start() >= start))
    }

    /// Returns the log of a replica, if the broker may have one.
    pub fn log(&self, id: BrokerId, partition: Partition) -> Option<&Log> {
        let world = &self.timed.world;
        world.has(Slot::Log(id, partition)).then(|| log(world, id, partition))
    }

    /// Returns the process of a broker.
    pub(crate) fn life(&self, id: BrokerId) -> &Life {
        state::life(&self.timed.world, id)
    }
}

/// Returns the response of the controller to an order, if the last action has one.
fn ordered(scratch: &Scratch<Kafka>) -> Option<Result<(), Code>> {
    scratch.ops.iter().find_map(|(_, op)| match op {
        Op::Record(_, Fact::Ordered(result)) => Some(*result),
        _ => None,
    })
}

/// Returns true if an active controller accepted the order. Other controllers ignore it.
fn has_effect(scratch: &Scratch<Kafka>) -> bool {
    let mut ops = scratch.ops.iter();
    ops.any(|(_, op)| matches!(op, Op::Push(_) | Op::Record(..)))
}
