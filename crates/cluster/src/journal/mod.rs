//! Guides a cluster with the random choices of a seed, checks its properties, and keeps a journal of its run.

mod changes;
mod effects;
mod growth;
mod outages;
mod sessions;

use std::collections::BTreeMap;

use checker::losses::Acknowledged;
use checker::watch::{Checked, Violation, Watch};
use checker::witness::Reached;
use models::library::producer::DRAW;
use models::state::slots::Value;
use models::terms::actions::Event as Happening;
use models::terms::ids::{BrokerId, RecordId, TopicIndex};
use models::world::clock;
use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Action, Chooser, Instant, Offer, Purpose, Seeded, Shared, Span, Stream, Timed};
use sim_formats::build::{ClusterSetup, NEVER};
use sim_formats::internal_topics::{GROUP_OFFSETS, TRANSACTION_STATE};
use sim_formats::scenario::event::Event;
use sim_formats::scenario::extension::Extension;
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::what;
use sim_tools::tools::ToolOutput;
use sim_tools::tools::configs::Given;
use sim_tools::tools::groups::GroupView;

use super::driver::{Goal, Guide, Moment};
use super::execute::NotModelled;
use super::timeline::Recorder;
use super::{Cluster, Exchange};
use changes::{Changes, failed_writes};
use effects::Told;
pub use effects::{After, AfterFault, Effect, sentences};
pub use outages::Outage;
use outages::Outages;
use sessions::SessionOrder;

/// One step, for a caller that observes the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Watched {
    /// Its number, from 1.
    pub step: usize,
    /// The virtual time since the beginning.
    pub time: Span,
    /// The action and the message that arrived.
    pub what: String,
}

/// The subject of a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum About {
    /// An event of the script, by its index.
    Act(usize),
    /// A result for partitions, brokers, clients or operators.
    Cluster,
    /// The control plane itself: the controller, registrations, sessions, fenced brokers.
    ControlPlane,
}

/// An entry of the journal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Entry {
    /// An event, or a result of one.
    Line {
        /// The step that it belongs to.
        step: usize,
        /// The virtual time since the beginning.
        time: Span,
        /// Its subject.
        about: About,
        /// One sentence.
        text: String,
    },
    /// A moment that the script names.
    Label {
        /// The last step before it.
        step: usize,
        /// The virtual time since the beginning.
        time: Span,
        name: String,
        /// The state at that moment.
        values: Vec<Value>,
        /// All settings, if operators have changed settings of brokers.
        given: Option<Given>,
        /// The consumer groups.
        groups: Vec<GroupView>,
    },
}

/// The reason why a run ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ended {
    /// The script was over, and only periodic work happened.
    Quiet,
    /// The bound on time or steps was reached.
    Bound,
    /// The step limit of a run without a bound was reached.
    TooLong,
    /// A property was violated, and the run was to stop there.
    Violated,
    /// The cluster did not settle.
    Restless,
}

/// Whether a run continues after a violation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AfterViolation {
    /// It continues to its end.
    #[default]
    GoOn,
    /// It stops there.
    Stop,
}

/// The extent of a power loss.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum PowerLoss {
    /// The seed determines how many unflushed batches are lost.
    #[default]
    Random,
    /// All unflushed batches are lost. The seed determines the other choices.
    Worst,
}

/// Makes the choices of a run.
#[derive(Clone)]
struct Choices {
    stream: Stream,
    power_loss: PowerLoss,
    /// The draws of partitioners. With seed 0, each draw selects the next partition.
    draws: Option<Stream>,
}

impl Chooser for Choices {
    fn choose(&mut self, what: &'static str, of: u32) -> u32 {
        match self.power_loss {
            _ if what == DRAW => self.draws.as_mut().map_or(0, |draws| draws.below(of.into()) as u32),
            PowerLoss::Worst if what == "unflushed batches lost" => of - 1,
            PowerLoss::Worst | PowerLoss::Random => Seeded(&mut self.stream).choose(what, of),
        }
    }
}

/// The values of records by their numbers.
pub(crate) type Values = BTreeMap<RecordId, String>;

/// The bounds of a run.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Bounds {
    /// The maximum number of steps.
    pub(crate) steps: usize,
    /// The result of a run that reaches this number.
    pub(crate) ends_as: Ended,
    /// The virtual time at which the run ends.
    pub(crate) time: Option<Span>,
    /// Whether the run continues after a violation.
    pub(crate) after_violation: AfterViolation,
    /// The extent of each power loss.
    pub(crate) power_loss: PowerLoss,
}

/// The work of clients and coordinators between the steps.
#[derive(Clone, Debug, Default)]
pub(crate) struct Followed {
    pub(crate) exchanges: Vec<Exchange>,
    pub(crate) lines: Vec<(Moment, String)>,
}

/// The caller that observes each step, if there is one. A copy of a journal has none.
struct Observer<'w>(Option<&'w mut dyn FnMut(&Watched)>);

impl Clone for Observer<'_> {
    fn clone(&self) -> Self {
        Self(None)
    }
}

/// The random choices of a seed, and everything that was observed.
#[derive(Clone)]
pub struct Journal<'c, 'w> {
    pub(crate) built: Shared<'c, ClusterSetup>,
    pub(crate) scenario: Shared<'c, Scenario>,
    /// Whether the cluster can grow. A play keeps its size, because its caller shows the result with its own configuration.
    pub(crate) grows: bool,
    pub begin: Instant,
    pub(crate) values: Values,
    /// The index of the current event of the script.
    pub(crate) event: usize,
    pub(crate) entries: Vec<Entry>,
    pub(crate) decisions: Vec<Decision<Kafka>>,
    pub(crate) labels: BTreeMap<String, usize>,
    /// The first violation of each property, and its step.
    pub(crate) violations: Vec<(usize, Violation)>,
    /// The reason of each violation, with the names of partitions and records.
    pub(crate) reasons: Vec<String>,
    pub(crate) reached: Reached,
    pub outages: Outages,
    /// All acknowledged records.
    pub(crate) acknowledged: Acknowledged,
    /// All faults and starts, with their times.
    pub(crate) faults: Vec<(Span, String)>,
    /// The errors of writes that failed, with their times.
    pub(crate) failed_writes: Vec<(Span, String)>,
    /// The part that a shell has described.
    pub(crate) told: Told,
    pub(crate) ended: Option<Ended>,
    /// The film of the run, if a caller has asked for it.
    pub(crate) recorder: Option<Box<Recorder>>,
    /// `None` unless a caller has asked for it.
    pub(crate) followed: Option<Followed>,
    choices: Choices,
    sessions: SessionOrder,
    changes: Changes,
    watch: Watch,
    checked: Checked,
    steps_end: usize,
    ends_as: Ended,
    pub(crate) time_end: Option<Instant>,
    after_violation: AfterViolation,
    watching: Observer<'w>,
    /// The state before the current action, if a caller observes the run.
    before: Option<World<'c>>,
}

/// Returns the topics of coordinators that the scenario does not name.
fn hidden_topics(built: &ClusterSetup, scenario: &Scenario) -> Vec<TopicIndex> {
    let created = scenario.script.iter().filter_map(|event| match event {
        Event::CreateTopic { topic, .. } => Some(topic),
        _ => None,
    });
    let named: Vec<&str> = scenario
        .topics
        .iter()
        .chain(created)
        .map(|topic| topic.name.as_str())
        .collect();
    let internal = [GROUP_OFFSETS, TRANSACTION_STATE]
        .into_iter()
        .filter(|name| !named.contains(name));
    internal.filter_map(|name| built.topic(name)).collect()
}

impl<'c, 'w> Journal<'c, 'w> {
    /// Returns an empty journal of this cluster. `watching` is called after each step.
    pub(crate) fn new(
        (built, scenario): (Shared<'c, ClusterSetup>, Shared<'c, Scenario>),
        timed: &Timed<'c, Kafka>,
        seed: u64,
        bounds: &Bounds,
        watching: Option<&'w mut dyn FnMut(&Watched)>,
    ) -> Self {
        let begin = timed.now();
        Self {
            grows: false,
            begin,
            values: built.values.clone(),
            event: 0,
            entries: Vec::new(),
            decisions: Vec::new(),
            labels: BTreeMap::new(),
            violations: Vec::new(),
            reasons: Vec::new(),
            reached: Reached::default(),
            outages: Outages::default(),
            acknowledged: Acknowledged::default(),
            faults: Vec::new(),
            failed_writes: Vec::new(),
            told: Told::default(),
            ended: None,
            recorder: None,
            followed: None,
            choices: Choices {
                stream: Stream::new(seed, Purpose::Choices),
                power_loss: bounds.power_loss,
                draws: (seed != 0).then(|| Stream::new(seed, Purpose::Workload)),
            },
            sessions: SessionOrder::new(seed),
            changes: Changes::of(&timed.world, hidden_topics(&built, &scenario)),
            watch: built.watch(&timed.world),
            checked: Checked::default(),
            steps_end: bounds.steps,
            ends_as: bounds.ends_as,
            time_end: bounds.time.map(|time| begin + time.min(NEVER)),
            after_violation: bounds.after_violation,
            watching: Observer(watching),
            before: None,
            built,
            scenario,
        }
    }

    /// Returns the number of the last step, and the virtual time since the beginning.
    fn moment(&self, now: Instant) -> (usize, Span) {
        (self.decisions.len(), now.saturating_since(self.begin))
    }

    /// Notes a fault, or a start. Those at the same time are one.
    fn note_fault(&mut self, action: &Action<Kafka>, time: Span) {
        let Action::Environment(event) = action else {
            return;
        };
        let text = match event {
            Happening::Reset(from, to, _) => format!("reset {from} -> {to}"),
            Happening::Snapshot(_) | Happening::Merge(_) | Happening::Late(..) => return,
            Happening::AddReplica(..) | Happening::AddClient(_) | Happening::AddBroker(_) => return,
            event => event.to_string(),
        };
        match self.faults.last_mut() {
            Some((last, known)) if *last == time => {
                if !known.contains(&text) {
                    *known = format!("{known}, {text}");
                }
            }
            _ => self.faults.push((time, text)),
        }
    }

    /// Keeps a line about something that is no step, if a caller follows the clients.
    fn follow(&mut self, now: Instant, text: &str) {
        let (step, time) = self.moment(now);
        if let Some(followed) = &mut self.followed {
            followed.lines.push((Moment { step, time }, text.to_owned()));
        }
    }

    fn add_line(&mut self, now: Instant, about: About, text: String) {
        let (step, time) = self.moment(now);
        self.entries.push(Entry::Line {
            step,
            time,
            about,
            text,
        });
    }

    /// Notes the first violation of each property.
    pub(crate) fn violated(&mut self, world: &World<'c>, now: Instant, violation: Violation) {
        let mut known = self.violations.iter();
        let is_known = known.any(|(_, known)| known.property == violation.property);
        if is_known || self.ended == Some(Ended::Violated) {
            return;
        }
        let reason = self.built.reason(&violation, world, &self.values);
        self.reasons.push(reason.clone());
        let text = format!("VIOLATED {}: {reason}", violation.property);
        self.add_line(now, About::Cluster, text);
        self.violations.push((self.decisions.len(), violation));
        if self.after_violation == AfterViolation::Stop {
            self.ended = Some(Ended::Violated);
        }
    }

    /// Returns true if a liveness property fails in this state.
    pub(crate) fn is_something_missing(&self, timed: &Timed<'c, Kafka>) -> bool {
        self.watch.in_the_end(&timed.world).is_some()
    }

    /// Checks the properties of the last state.
    pub(crate) fn check_liveness(&mut self, timed: &Timed<'c, Kafka>) {
        let missing: Vec<Violation> = self.watch.all_in_the_end(&timed.world).collect();
        for violation in missing {
            self.violated(&timed.world, timed.now(), violation);
        }
    }
}

impl<'c> Guide<'c> for Journal<'c, '_> {
    /// On one machine, the first broker has Kafka's port, and the others have the next ones.
    fn address(&self, broker: BrokerId) -> String {
        let place = self.built.config.broker_ids().position(|id| id == broker);
        format!("localhost:{}", 9_092 + place.unwrap_or(0))
    }

    fn perform(&mut self, timed: &mut Timed<'c, Kafka>, offer: &Offer<Kafka>) {
        self.before = self.watching.0.is_some().then(|| timed.world.clone());
        clock::perform(timed, offer, &mut self.choices);
    }

    fn advance(&mut self, timed: &mut Timed<'c, Kafka>, limit: Instant) -> Option<Action<Kafka>> {
        self.before = self.watching.0.is_some().then(|| timed.world.clone());
        let mut put_off = |timed: &Timed<'c, Kafka>, action: &Action<Kafka>| self.sessions.put_off(timed, action);
        clock::advance(timed, limit, &mut self.choices, &mut put_off)
    }

    fn observe(&mut self, timed: &Timed<'c, Kafka>, action: &Action<Kafka>) {
        let (world, scratch, now) = (&timed.world, &timed.scratch, timed.now());
        self.decisions.push(Decision::performed(action, scratch));
        self.reached.note(world.config(), scratch);
        self.acknowledged.note(world, scratch, action);
        let (step, time) = self.moment(now);
        self.outages.note(world, &scratch.written, time);
        self.note_fault(action, time);
        let failed = failed_writes(&self.built, scratch, action);
        self.failed_writes.extend(failed.map(|error| (time, error)));
        for (about, text) in self.changes.after((&self.built, &self.values), world, scratch, action) {
            self.add_line(now, about, text);
        }
        if let (Some(watching), Some(before)) = (self.watching.0.as_mut(), self.before.take()) {
            let what = what(&before, action);
            watching(&Watched { step, time, what });
        }
        for violation in self.watch.all_new(world, scratch, &mut self.checked) {
            self.violated(world, now, violation);
        }
        if self.decisions.len() >= self.steps_end && self.ended.is_none() {
            self.ended = Some(self.ends_as);
        }
    }

    fn stepped(cluster: &mut Cluster<'c, Self>, action: &Action<Kafka>) {
        cluster.record_step(action);
    }

    fn plan(&self) -> Option<(&ClusterSetup, &Scenario)> {
        self.grows.then_some((&self.built, &self.scenario))
    }

    fn grow(&mut self, timed: &mut Timed<'c, Kafka>, room: Extension) -> Result<(), NotModelled> {
        self.append(timed, room)
    }

    fn end(&self) -> Option<Instant> {
        self.time_end
    }

    fn is_over(&self) -> bool {
        self.ended.is_some()
    }

    fn missed(&mut self, goal: &Goal, now: Instant) {
        if self.ended.is_some() {
            return;
        }
        if self.time_end.is_some_and(|end| now >= end) {
            self.ended = Some(Ended::Bound);
        } else if matches!(goal, Goal::Settled) {
            self.ended = Some(Ended::Restless);
        }
    }

    fn preset(&self) -> Option<&str> {
        Some(&self.built.preset)
    }

    fn noted(&mut self, now: Instant, text: String) {
        self.follow(now, &text);
        self.add_line(now, About::Cluster, text);
    }

    fn announced(&mut self, now: Instant, text: String) {
        self.add_line(now, About::Cluster, text);
    }

    fn exchanges(&mut self, now: Instant) -> Option<(&mut Vec<Exchange>, Moment)> {
        let (step, time) = self.moment(now);
        Some((&mut self.followed.as_mut()?.exchanges, Moment { step, time }))
    }

    fn named(&mut self, record: RecordId, text: &str) {
        self.values.insert(record, text.to_owned());
    }

    fn record(&self, id: RecordId) -> String {
        self.values.get(&id).cloned().unwrap_or_else(|| id.to_string())
    }
}

impl<'c, 'w> Cluster<'c, Journal<'c, 'w>> {
    /// Adds a line with a result.
    pub(crate) fn add_line(&mut self, text: String) {
        self.guide.add_line(self.timed.now(), About::Cluster, text);
    }

    /// Adds a line with an event that needs no action.
    pub(crate) fn add_event_line(&mut self, text: String) {
        self.guide.follow(self.timed.now(), &text);
        self.guide
            .add_line(self.timed.now(), About::Act(self.guide.event), text);
    }

    /// Adds a line for each line that a tool prints.
    pub(crate) fn print(&mut self, printed: ToolOutput) {
        let lines = printed.stdout.into_iter().chain(printed.stderr);
        for line in lines.filter(|line| !line.is_empty()) {
            self.add_line(line);
        }
    }

    /// Performs an event, and adds its line before the lines of its results. `act` returns false if the event is not possible.
    pub(crate) fn announce(&mut self, sentence: String, act: impl FnOnce(&mut Self) -> bool) {
        let place = self.guide.entries.len();
        let (before, time) = self.guide.moment(self.timed.now());
        let about = About::Act(self.guide.event);
        let (step, text) = match act(self) {
            true => (before + 1, sentence),
            false => (before, format!("{sentence}: not possible here")),
        };
        let line = Entry::Line {
            step,
            time,
            about,
            text,
        };
        self.guide.entries.insert(place, line);
        self.disturb();
    }

    /// Names the current moment.
    pub(crate) fn label(&mut self, name: &str) {
        let (step, time) = self.guide.moment(self.timed.now());
        self.guide.labels.insert(name.to_owned(), step);
        self.guide.entries.push(Entry::Label {
            step,
            time,
            name: name.to_owned(),
            values: self.timed.world.values().to_vec(),
            given: self.given.of_brokers(),
            groups: self.all_groups(),
        });
    }
}
