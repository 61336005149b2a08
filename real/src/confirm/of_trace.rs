//! Makes the plan for a trace: each step becomes the acts that cause it, and the conditions that the model has after it.

use std::collections::{BTreeMap, BTreeSet};

use models::config::Config;
use models::fact::Fact;
use models::levels::Release;
use models::message::upgrade::UpgradeMsg;
use models::message::{Command as Given, Msg};
use models::metadata::{Cluster, PartitionState, UpgradeFact};
use models::state::broker::{Life, Stage};
use models::state::log::Log;
use models::state::slots::{Slot, Value};
use models::terms::disks::{DirectoryChange, DiskEvent};
use models::terms::ids::{BrokerId, Node, Partition, RecordId, TopicId, TopicIndex};
use models::terms::{Control, Election, Event, Timer, UncleanElection};
use models::world::{authority_of, authority_slot};
use sim_core::{Action, Span};
use sim_explain::narrate::{self, ReplayedTrace, metadata_change, short};
use sim_formats::names::name;
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::{TraceFile, Violated};
use sim_tools::command::process::{ProcessChange, ProcessCommand};
use sim_tools::command::{Command, Words};
use sim_tools::ids::TopicPartition;

use super::plan::{Act, AdminRequest, ENSEMBLE, FetchPosition, Plan, Step, Subject, Symptom, state};
use super::{Obstacle, disks, levels};
use crate::cluster::relay::{Admission, Reply};
use crate::cluster::{Placement, list};

/// The properties whose violation can be observed from outside. The flag says whether they need all brokers up.
const SYMPTOMS: [(&str, Symptom, bool); 21] = [
    ("no-committed-loss", Symptom::Lost, false),
    ("no-acked-loss", Symptom::Lost, false),
    ("damage-stays-local", Symptom::Lost, false),
    ("log-start-stays-local", Symptom::Lost, false),
    ("gap-stays-local", Symptom::Lost, false),
    ("leader-complete", Symptom::State, false),
    ("isr-complete", Symptom::State, false),
    ("log-agreement", Symptom::State, false),
    ("no-cut-below-hw", Symptom::State, false),
    ("leader-in-isr", Symptom::State, false),
    ("isr-active", Symptom::State, false),
    ("acks-respect-min-isr", Symptom::State, false),
    ("reassignment-keeps-copies", Symptom::State, false),
    ("writes-end-with-leadership", Symptom::State, false),
    ("level-is-quiet", Symptom::State, false),
    ("isr-recovers", Symptom::WrongIsr, false),
    ("write-answered", Symptom::Unanswered, false),
    ("leader-returns", Symptom::NoLeader, false),
    ("complete-replica-leads", Symptom::NoLeader, false),
    ("partition-recovers", Symptom::NoLeader, true),
    ("reassignment-completes", Symptom::Reassigning, false),
];
/// `replica.lag.time.max.ms` if a leader removes a follower in the trace.
pub(super) const LAG_MS: u64 = 10_000;
const BETWEEN_CRASHES_MS: u64 = 3_000;
const ONE_CONTROLLER: &str = "a plan has one KRaft controller, and this trace has ZooKeeper or a quorum";

/// A follower, its leader, and their partition.
pub(super) type Link = (BrokerId, BrokerId, Partition);

/// The plan so far.
#[derive(Default)]
pub(super) struct Planner {
    pub acts: Vec<Act>,
    /// The last fetch on each link.
    pub places: BTreeMap<Link, FetchPosition>,
    /// The steps that deliver a held response.
    pub deliveries: BTreeMap<usize, Act>,
    /// The first records of the batches that were sent.
    pub sent: BTreeSet<RecordId>,
    /// The ids that each topic has had, in order.
    pub generations: BTreeMap<TopicIndex, Vec<TopicId>>,
    /// The number of registrations of each broker.
    starts: BTreeMap<BrokerId, usize>,
    /// Brokers that have started and are not yet unfenced. They fetch metadata freely.
    pub starting: BTreeSet<BrokerId>,
    /// Brokers whose files had a fault.
    damaged: BTreeSet<BrokerId>,
    has_lag: bool,
    pub is_before_4_0: bool,
    /// The metadata of the controller after each step so far, from step 0 on.
    metadata: Vec<Cluster>,
}

/// The model after a step.
#[derive(Clone, Copy)]
pub(super) struct ModelState<'t, 'c> {
    pub replayed: &'t ReplayedTrace<'c>,
    pub number: usize,
}

impl Plan {
    /// Returns the plan for a trace whose steps this replayed trace has.
    ///
    /// # Errors
    /// If a step cannot be forced, or the violation cannot be observed.
    pub fn of(trace: &TraceFile, replayed: &ReplayedTrace<'_>) -> Result<Self, Obstacle> {
        let config = replayed.config();
        if config.has_zookeeper() && trace.header.violated.is_some() {
            let why = can_be_forced(config).err();
            return Err(Obstacle::before(why.unwrap_or_else(|| ONE_CONTROLLER.to_owned())));
        }
        Self::with_zookeeper(trace, replayed)
    }

    /// Like [`Plan::of`], but also for a trace with ZooKeeper. Its plan holds only fetches and ISR proposals, so it often fails.
    pub fn with_zookeeper(trace: &TraceFile, replayed: &ReplayedTrace<'_>) -> Result<Self, Obstacle> {
        let violated = trace.header.violated.as_ref();
        let violated = violated.ok_or_else(|| Obstacle::before("the trace has no violation"))?;
        Self::up_to(Some(violated), trace, replayed)
    }

    /// Without a violation, the plan has all steps, and ends no fault.
    pub(crate) fn up_to(
        violated: Option<&Violated>,
        trace: &TraceFile,
        replayed: &ReplayedTrace<'_>,
    ) -> Result<Self, Obstacle> {
        if trace.scenario.unclean_recovery().is_some() {
            return Err(Obstacle::before("no release of Kafka has unclean.recovery.strategy"));
        }
        let ending = match violated {
            Some(violated) => supported(replayed.config(), &violated.property),
            None => can_be_forced(replayed.config()).map(|()| (Symptom::State, false)),
        };
        let (symptom, needs_all) = ending.map_err(Obstacle::before)?;
        let scenario = &trace.scenario;
        if !scenario.broker_presets.is_empty() || !scenario.controller_settings.is_empty() {
            return Err(Obstacle::before(
                "a plan begins with one release, and the same settings on all nodes",
            ));
        }
        let mut planner = Planner::new(replayed.config(), levels::at_start(scenario).map_err(Obstacle::before)?);
        // These two symptoms count only if they outlast the lag timeout.
        planner.has_lag = matches!(symptom, Symptom::WrongIsr | Symptom::Unanswered);
        planner.is_before_4_0 = scenario.oldest_release() < Release::new(4, 0);
        planner.prepare(ModelState { replayed, number: 0 });
        let mut steps = vec![planner.finish(0, "prepare the topics".to_owned())];
        let (mut obstacle, last) = (None, violated.map_or(usize::MAX, |it| it.step).min(replayed.last()));
        replayed.walk(1..=last, |replayed, step, _| {
            let (number, title) = (step.number, || short(replayed, step));
            let model = ModelState { replayed, number };
            if let Err(why) = planner.step(model, step) {
                obstacle.get_or_insert(Obstacle::new(number, &title(), why));
            }
            if !planner.acts.is_empty() {
                steps.push(planner.finish(number, title()));
            }
            if number == last {
                planner.await_amendment(step);
                planner.compare_all(model);
                steps.push(planner.finish(number, "compare the whole state".to_owned()));
                planner.recover(model, needs_all);
                steps.extend((symptom != Symptom::State).then(|| planner.finish(number, "end all faults".to_owned())));
            }
        });
        let mut settings = settings(scenario, planner.has_lag);
        settings.extend(levels::of_disks(scenario));
        if let Control::ZooKeeper { ensemble } = replayed.config().control {
            settings.push((ENSEMBLE.to_owned(), list((1..=ensemble).map(|id| format!("zk{id}")))));
        }
        let plan = Self {
            name: trace.scenario.name.clone(),
            claim: violated.map(|it| it.reason.clone()).unwrap_or_default(),
            brokers: replayed.config().broker_ids().collect(),
            directories: 1,
            settings,
            steps,
            symptom,
        };
        plan.check().map_err(|why| Obstacle::before(why.message))?;
        obstacle.map_or(Ok(plan), Err)
    }
}

/// Returns the settings of all nodes. A plan has its own timeouts.
pub(super) fn settings(scenario: &Scenario, has_lag: bool) -> Vec<(String, String)> {
    let given = scenario
        .settings
        .iter()
        .map(|(key, value)| (key.clone(), value.to_string()));
    let lag = has_lag.then(|| ("replica.lag.time.max.ms".to_owned(), LAG_MS.to_string()));
    given.filter(|(key, _)| !key.ends_with(".ms")).chain(lag).collect()
}

/// Returns the acts that reach the first state of a trace.
pub(super) fn preparation(replayed: &ReplayedTrace<'_>) -> Vec<Act> {
    let mut planner = Planner::new(replayed.config(), Vec::new());
    planner.prepare(ModelState { replayed, number: 0 });
    planner.acts
}

fn can_be_forced(config: &Config) -> Result<(), String> {
    if config.migration.is_some() {
        return Err("the steps of a migration's driver cannot be forced".to_owned());
    }
    if !config.tiers.is_empty() {
        let example = "`sim confirm unfinished-rebuild --plan` prints a plan that waits for them instead";
        return Err(format!(
            "the tasks of tiered storage cannot be forced step by step; {example}"
        ));
    }
    if config.control == Control::Quorum {
        return Err(ONE_CONTROLLER.to_owned());
    }
    if config.disks.directories > 1 || config.disks.has_metadata_directory {
        return Err("only a written plan can have several directories on a broker".to_owned());
    }
    if config.coordination.is_some() {
        return Err("a plan has no consumer groups and no transactions".to_owned());
    }
    if config.partitions.iter().any(|placed| placed.start.is_some()) {
        return Err("the trace begins in a state that has no history".to_owned());
    }
    Ok(())
}

pub(super) fn supported(config: &Config, property: &str) -> Result<(Symptom, bool), String> {
    can_be_forced(config)?;
    let found = SYMPTOMS.iter().find(|(name, ..)| *name == property);
    let found = found.map(|(_, symptom, needs_all)| (*symptom, *needs_all));
    found.ok_or_else(|| format!("a violation of {property} cannot be observed from outside"))
}

impl<'t> ModelState<'t, '_> {
    pub(crate) fn config(self) -> &'t Config {
        self.replayed.config()
    }

    pub(crate) fn at(self, number: usize) -> Self {
        Self { number, ..self }
    }

    /// Returns the metadata that a broker has.
    pub(crate) fn image(self, id: BrokerId) -> &'t Cluster {
        match self.replayed.value(Slot::Image(id), self.number) {
            Some(Value::Image(image)) => &image.0,
            _ => unreachable!("each broker has an image"),
        }
    }

    pub(crate) fn name(self, partition: Partition) -> TopicPartition {
        name(self.config(), partition)
    }

    pub(crate) fn cluster(self) -> &'t Cluster {
        let value = self.replayed.value(authority_slot(self.config()), self.number);
        value.and_then(authority_of).expect("each world has metadata")
    }

    fn life(self, id: BrokerId) -> &'t Life {
        match self.replayed.value(Slot::Life(id), self.number) {
            Some(Value::Life(life)) => life,
            _ => unreachable!("each broker has a life"),
        }
    }

    fn has_interrupted_thread(self, slot: Slot) -> bool {
        let value = self.replayed.value(slot, self.number);
        matches!(value, Some(Value::Replica(replica)) if !replica.continuations.is_empty())
    }

    /// Returns the acts that wait for the state of a partition. With ZooKeeper, only the brokers show it.
    fn partition(self, partition: Partition) -> Vec<Act> {
        if !self.config().has_zookeeper() {
            let expected = placement(self.cluster(), partition);
            return vec![Act::Await(Subject::Partition(self.name(partition)), expected)];
        }
        let expected = self
            .cluster()
            .partition(partition)
            .map_or(state::ABSENT.to_owned(), |it| {
                let isr = BTreeSet::from_iter(it.isr.iter().map(|id| id.0 as i32));
                state::view(it.leader.map_or(-1, |id| id.0 as i32), &Vec::from_iter(isr))
            });
        let serves = |id: &BrokerId| self.life(*id).stage == Stage::Serving && !self.life(*id).timers.is_frozen();
        let view = |id| Act::Await(Subject::View(id, self.name(partition)), expected.clone());
        self.config().broker_ids().filter(serves).map(view).collect()
    }

    pub(crate) fn stored_log(self, id: BrokerId, partition: Partition) -> Option<&'t Log> {
        match self.replayed.value(Slot::Log(id, partition), self.number) {
            Some(Value::Log(log)) => Some(log),
            _ => None,
        }
    }

    fn log(self, id: BrokerId, partition: Partition) -> Option<Act> {
        let log = self.stored_log(id, partition).filter(|log| disks::is_readable(log))?;
        let records = log.records(log.start(), log.end());
        let texts = records.map(|(offset, record, epoch)| (offset.0.into(), record.to_string(), epoch.0.into()));
        let subject = Subject::Log(id, self.name(partition), log.start().0.into());
        Some(Act::Await(subject, state::log(texts)))
    }
}

/// Returns true for a fault of a link, and for the end of a session whose broker still runs.
fn needs_held_controller(model: ModelState<'_, '_>, step: &narrate::Step) -> bool {
    match step.action {
        Action::Fire(_, Timer::Session(id)) => {
            let life = model.at(model.number - 1).life(id);
            life.stage == Stage::Serving && !life.timers.is_frozen()
        }
        Action::Environment(event) => {
            matches!(
                event,
                Event::Cut(..) | Event::CutOneWay(..) | Event::CutRack(_) | Event::Reset(..) | Event::Late(..)
            )
        }
        _ => false,
    }
}

fn placement(cluster: &Cluster, partition: Partition) -> String {
    cluster
        .partition(partition)
        .map_or_else(|| state::ABSENT.to_owned(), placement_of)
}

pub(super) fn placement_of(state: &PartitionState) -> String {
    let placement = Placement {
        leader: state.leader,
        epoch: state.leader_epoch.0.into(),
        replicas: state.replicas.to_vec(),
        isr: state.isr.to_vec(),
        elr: state.elr.to_vec(),
        adding: state.adding.to_vec(),
        removing: state.removing.to_vec(),
        directories: Vec::new(),
    };
    placement.to_string()
}

pub(super) fn wait(milliseconds: u64) -> Act {
    Act::Run(Command::Wait(Span::from_us(milliseconds * 1_000)))
}

pub(super) fn process(change: ProcessChange, id: BrokerId) -> Act {
    Act::Run(Command::Process(ProcessCommand::change(change, id)))
}

/// Returns the acts that start a broker. It fetches metadata freely, but registers only when the plan admits that.
pub(super) fn start(id: BrokerId) -> [Act; 3] {
    [
        Act::Admit(id, Admission::Nothing),
        Act::Open(id),
        process(ProcessChange::Start, id),
    ]
}

/// Returns the act that waits for the high watermark of a commit.
pub(super) fn await_commit(config: &Config, node: Node, fact: &Fact) -> Option<Act> {
    let Node::Broker(id) = node else { return None };
    let Fact::Committed {
        partition,
        high_watermark,
        ..
    } = fact
    else {
        return None;
    };
    let subject = Subject::HighWatermark(id, name(config, *partition), high_watermark.0.into());
    Some(Act::Await(subject, state::REACHED.to_owned()))
}

/// Returns the command that changes settings of a topic, or without a topic the default of the cluster.
fn alter(topic: Option<&str>, settings: String) -> Act {
    let (kind, entity) = match topic {
        Some(name) => ("topics", format!("--entity-name={name}")),
        None => ("brokers", "--entity-default".to_owned()),
    };
    let flags = [
        "--bootstrap-controller",
        "localhost:9093",
        "--alter",
        "--entity-type",
        kind,
        &entity,
    ];
    let command = Words::new("kafka-configs", flags)
        .with("--add-config", settings)
        .try_into();
    Act::Run(command.expect("these are flags of the tool"))
}

/// Returns the act for a command of an operator.
pub(super) fn operator_act(config: &Config, order: &Given) -> Result<Act, String> {
    let topic_name = |topic: &TopicIndex| config.topics[usize::from(topic.0)].name.as_str();
    let act = match order {
        Given::DeleteTopic(topic) => Act::Order(AdminRequest::Delete(topic_name(topic).to_owned())),
        Given::Reassign(partition, to) => Act::Order(AdminRequest::Reassign(name(config, *partition), to.to_vec())),
        Given::Elect(partition, Election::Preferred) => Act::Order(AdminRequest::Elect(name(config, *partition))),
        Given::AlterTopic(topic, settings) => {
            let is_unclean = settings.unclean == UncleanElection::Allowed;
            let text = format!(
                "min.insync.replicas={},unclean.leader.election.enable={is_unclean}",
                settings.min_isr
            );
            alter(Some(topic_name(topic)), text)
        }
        Given::SetMinIsr { topic, values } if !values.is_empty() => alter(
            topic.as_ref().map(topic_name),
            format!("min.insync.replicas={}", values[0].1),
        ),
        other => {
            let command = Command::of_action(config, &Action::Command(Node::Controller, other.clone()));
            Act::Run(command.ok_or_else(|| format!("no command has the effect of `{other}`"))?)
        }
    };
    Ok(act)
}

impl Planner {
    fn new(config: &Config, acts: Vec<Act>) -> Self {
        Self {
            acts,
            starts: config.broker_ids().map(|id| (id, 1)).collect(),
            ..Self::default()
        }
    }

    fn finish(&mut self, number: usize, title: String) -> Step {
        let acts = std::mem::take(&mut self.acts);
        Step { number, title, acts }
    }

    /// Reaches the first state of the model: the topics exist, and each follower has fetched once.
    fn prepare(&mut self, model: ModelState<'_, '_>) {
        self.metadata.push(model.cluster().clone());
        self.acts.push(Act::Hold);
        (0..model.config().topics.len()).for_each(|index| self.create(model, TopicIndex(index as u16)));
        let partitions = || model.cluster().partitions();
        self.acts
            .extend(partitions().flat_map(|(partition, _)| model.partition(partition)));
        if !model.config().has_zookeeper() {
            self.acts.push(Act::Learn(model.config().broker_ids().collect()));
        }
        let mut links = BTreeSet::new();
        for (partition, state) in partitions() {
            let pairs = state.replicas.iter().filter_map(|from| Some((*from, state.leader?)));
            let new = pairs.filter(|(from, to)| from != to && links.insert((*from, *to)));
            self.acts.extend(new.map(|(from, to)| Act::Fetch {
                from,
                to,
                partition: model.name(partition),
                at: None,
                reply: Reply::Deliver,
            }));
        }
    }

    fn create(&mut self, model: ModelState<'_, '_>, topic: TopicIndex) {
        let (cluster, name) = (model.cluster(), &model.config().topics[usize::from(topic.0)].name);
        let states = model
            .config()
            .partitions_of(topic)
            .filter_map(|partition| cluster.partition(partition));
        let replicas: Vec<_> = states.map(|state| state.replicas.to_vec()).collect();
        let Some(settings) = cluster.topic(topic).filter(|_| !replicas.is_empty()) else {
            return;
        };
        // The new leader has seen no fetch yet, so none is a repetition.
        self.places
            .retain(|(.., partition), _| model.config().placed(*partition).topic != topic);
        self.generations.entry(topic).or_default().push(cluster.topic_id(topic));
        self.acts.push(Act::Order(AdminRequest::Create(
            name.clone(),
            replicas,
            settings.min_isr,
        )));
        if settings.unclean == UncleanElection::Allowed {
            self.acts
                .push(alter(Some(name), "unclean.leader.election.enable=true".to_owned()));
        }
    }

    fn step(&mut self, model: ModelState<'_, '_>, step: &narrate::Step) -> Result<(), String> {
        self.metadata.push(model.cluster().clone());
        if step.changed.iter().any(|slot| model.has_interrupted_thread(*slot)) {
            return Err(
                "a thread of the broker stops halfway through this step, which cannot be forced from outside"
                    .to_owned(),
            );
        }
        if model.config().has_zookeeper() && needs_held_controller(model, step) {
            return Err("a plan cannot hold the messages of ZooKeeper and of its controller".to_owned());
        }
        match &step.action {
            Action::Command(Node::Client(_), _) | Action::Deliver(_) | Action::DeliverOverdue(_) => {}
            Action::Command(_, Given::Upgrade(command)) => {
                let act = levels::command(command)?;
                // A command that the model refuses changes nothing, and its tool would fail.
                self.acts.extend(metadata_change(model.replayed, step).map(|_| act));
            }
            Action::Command(_, Given::Log(partition, command)) => {
                let partition = model.name(*partition);
                return Err(format!("`{command} {partition}`: {}", disks::UNFORCED_SEGMENTS));
            }
            Action::Command(_, order) => self.order(model, step, order)?,
            Action::Environment(event) => self.event(model, step, *event)?,
            Action::Fire(_, timer) => self.timer(model, step, *timer),
        }
        self.deliver(model, step)?;
        if !model.config().has_zookeeper() {
            self.learn(model, step);
        }
        self.compare_metadata(model, step);
        self.delay_exit(model, step);
        self.compare_brokers(model, step);
        self.respond(model, step);
        Ok(())
    }

    /// Gives each broker the metadata that it applies in a step. Later batches may still wait.
    fn learn(&mut self, model: ModelState<'_, '_>, step: &narrate::Step) {
        for id in model.config().broker_ids() {
            if !step.changes(Slot::Image(id)) || !model.life(id).is_up() || self.starting.contains(&id) {
                continue;
            }
            // A broker that registers again sends no heartbeat that could show its progress, so it is like one that starts.
            if step
                .sent()
                .any(|(_, it)| matches!(it, Msg::Upgrade(UpgradeMsg::Amend(_))))
            {
                self.starting.insert(id);
                self.acts
                    .extend([Act::Admit(id, Admission::Registration), Act::Open(id)]);
                continue;
            }
            self.acts
                .push(match self.metadata.iter().rposition(|it| it == model.image(id)) {
                    Some(number) if number < model.number => Act::LearnUpTo(id, number),
                    Some(_) | None => Act::Learn(vec![id]),
                });
        }
    }

    fn order(&mut self, model: ModelState<'_, '_>, step: &narrate::Step, order: &Given) -> Result<(), String> {
        // An order that the model refuses changes nothing.
        if metadata_change(model.replayed, step).is_none() {
            return Ok(());
        }
        match order {
            Given::CreateTopic(topic) => self.create(model, *topic),
            other => self.acts.push(operator_act(model.config(), other)?),
        }
        Ok(())
    }

    fn event(&mut self, model: ModelState<'_, '_>, step: &narrate::Step, event: Event) -> Result<(), String> {
        let losses = step.facts().filter_map(|fact| match fact {
            // After a fault of its files, the broker itself must lose the records, or the run would confirm nothing.
            (Node::Broker(id), Fact::Lost { partition, from, .. }) if !self.damaged.contains(&id) => {
                Some(Act::Lose(id, model.name(*partition), from.0.into()))
            }
            _ => None,
        });
        let losses: Vec<Act> = losses.collect();
        let before = model.at(model.number - 1);
        // The sessions of two dead brokers would otherwise end at the same check of the controller, and in any order.
        let awaits_fencing = |id| !before.life(id).is_up() && before.cluster().is_live(id);
        if matches!(event, Event::Kill(_) | Event::Power(_)) && model.config().broker_ids().any(awaits_fencing) {
            self.acts.push(wait(BETWEEN_CRASHES_MS));
        }
        match event {
            Event::Start(id) => {
                self.starting.insert(id);
                self.acts.extend(losses.into_iter().chain(start(id)));
            }
            Event::Stop(id) => self
                .acts
                .extend([Act::Admit(id, Admission::Nothing), process(ProcessChange::Stop, id)]),
            Event::Kill(id) => self.acts.push(process(ProcessChange::Kill, id)),
            Event::Wipe(id) => {
                if before.life(id).is_up() {
                    self.event(model, step, Event::Kill(id))?;
                }
                self.acts.push(process(ProcessChange::Wipe, id));
            }
            Event::Pause(id) => self.acts.push(process(ProcessChange::Pause, id)),
            Event::Resume(id) => self.acts.push(process(ProcessChange::Resume, id)),
            Event::Power(id) => self.acts.extend([Act::Power(id)].into_iter().chain(losses)),
            Event::PowerAll => {
                let running = model.config().broker_ids().filter(|id| before.life(*id).is_up());
                self.acts.extend(running.map(Act::Power).chain(losses));
            }
            Event::PowerRack(_) | Event::WipeRack(_) | Event::KillAndDisk(..) => {
                for part in model.config().parts_of(event) {
                    match part {
                        Event::Power(id) if !before.life(id).is_up() => {}
                        Event::Power(id) => self.acts.push(Act::Power(id)),
                        _ => self.event(model, step, part)?,
                    }
                }
                if matches!(event, Event::PowerRack(_)) {
                    self.acts.extend(losses);
                }
            }
            Event::Disk(id, event) => self.damage(before, id, event)?,
            // The relay passes only the messages that the trace delivers, so faults of links need no act.
            Event::Cut(..) | Event::CutOneWay(..) | Event::Heal(..) | Event::Reset(..) | Event::Late(..) => {}
            Event::CutRack(_) | Event::HealRack(_) => {}
            Event::Merge(_) | Event::AddReplica(..) | Event::AddClient(_) => {}
            _ => return Err(format!("no command has the effect of `{event}`")),
        }
        Ok(())
    }

    fn damage(&mut self, before: ModelState<'_, '_>, id: BrokerId, event: DiskEvent) -> Result<(), String> {
        let replica = match event {
            DiskEvent::Replica(partition, _) => before
                .stored_log(id, partition)
                .map(|log| (before.name(partition), log)),
            DiskEvent::Directory(..) => None,
        };
        self.acts.extend(disks::act(id, event, replica)?);
        if !matches!(event, DiskEvent::Directory(_, DirectoryChange::Save(_))) {
            self.damaged.insert(id);
        }
        Ok(())
    }

    fn timer(&mut self, model: ModelState<'_, '_>, step: &narrate::Step, timer: Timer) {
        match timer {
            Timer::Session(id) => self.acts.push(Act::Admit(id, Admission::Nothing)),
            Timer::Lag(..) => self.has_lag = true,
            Timer::IsrCheck => self.has_lag |= step.facts().any(|(_, fact)| matches!(fact, Fact::IsrProposed { .. })),
            Timer::Balance => {
                let elected = step.facts().filter_map(|(_, fact)| match fact {
                    Fact::Decided { partition, .. } => Some(Act::Order(AdminRequest::Elect(model.name(*partition)))),
                    _ => None,
                });
                self.acts.extend(elected);
            }
            _ => {}
        }
    }

    /// Admits the requests that change the metadata as the step does, and waits for these changes.
    fn compare_metadata(&mut self, model: ModelState<'_, '_>, step: &narrate::Step) {
        let amended = self.await_amendment(step);
        let Some((before, after)) = metadata_change(model.replayed, step) else {
            return;
        };
        let mut started = Vec::new();
        for (id, new) in after.brokers().iter().filter(|(id, _)| Some(*id) != amended) {
            if model.config().has_zookeeper() {
                self.starting.retain(|other| other != id || !after.is_live(*id));
                continue;
            }
            let old = before.broker(*id);
            let registers = old.is_none_or(|old| old.epoch != new.epoch);
            let is_unfenced = !new.is_fenced() && old.is_none_or(|old| old.is_fenced());
            if registers {
                *self.starts.entry(*id).or_default() += 1;
                self.acts.push(Act::Admit(*id, Admission::Registration));
            }
            self.acts.extend(is_unfenced.then_some(Act::Admit(*id, Admission::All)));
            if registers || old.is_some_and(|old| old.is_fenced() != new.is_fenced()) {
                self.acts.push(Act::Await(
                    Subject::Broker(*id),
                    state::broker(new.is_fenced(), self.starts[id]),
                ));
            }
            started.extend((is_unfenced && self.starting.remove(id)).then(|| Act::Learn(vec![*id])));
        }
        let all = model.config().all_partitions();
        let changed = all.filter(|partition| placement(before, *partition) != placement(after, *partition));
        self.acts
            .extend(changed.flat_map(|partition| model.partition(partition)).chain(started));
    }

    /// Waits for the second registration of a running broker, if the step has one. Returns that broker.
    fn await_amendment(&mut self, step: &narrate::Step) -> Option<BrokerId> {
        let (id, is_fenced, has_new_epoch) = step.facts().find_map(|(_, fact)| match fact {
            Fact::Upgrade(UpgradeFact::Amended {
                broker,
                is_newly_fenced,
                has_new_epoch,
            }) => Some((*broker, *is_newly_fenced, *has_new_epoch)),
            _ => None,
        })?;
        self.acts.push(Act::Await(
            Subject::Amendment(id),
            state::amendment(is_fenced, has_new_epoch),
        ));
        if !is_fenced && self.starting.remove(&id) {
            self.acts.extend([Act::Admit(id, Admission::All), Act::Learn(vec![id])]);
        }
        Some(id)
    }

    /// Waits for the ends of processes, and for the changes of logs and high watermarks.
    fn compare_brokers(&mut self, model: ModelState<'_, '_>, step: &narrate::Step) {
        let before = model.at(model.number - 1);
        for slot in &step.changed {
            match *slot {
                Slot::Life(id) if !model.life(id).is_up() && before.life(id).stage == Stage::Stopping => {
                    self.acts
                        .push(Act::Await(Subject::Process(id), state::ENDED.to_owned()));
                }
                Slot::Log(id, partition) if model.life(id).is_up() && !self.starting.contains(&id) => {
                    let log = model.log(id, partition);
                    self.acts
                        .extend(log.filter(|log| Some(log) != before.log(id, partition).as_ref()));
                }
                _ => {}
            }
        }
        for (node, fact) in step.facts() {
            self.acts.extend(await_commit(model.config(), node, fact));
        }
    }

    fn compare_all(&mut self, model: ModelState<'_, '_>) {
        for partition in model.config().all_partitions() {
            self.acts.extend(model.partition(partition));
            let replicas = model
                .cluster()
                .partition(partition)
                .into_iter()
                .flat_map(|state| &state.replicas);
            let loaded = replicas.filter(|id| !self.starting.contains(id));
            self.acts.extend(loaded.filter_map(|id| model.log(*id, partition)));
        }
    }

    /// Delivers all messages, and waits until the brokers that run are unfenced. May start the others first.
    fn recover(&mut self, model: ModelState<'_, '_>, needs_all: bool) {
        let paused = model
            .config()
            .broker_ids()
            .filter(|id| model.life(*id).timers.is_frozen());
        self.acts.extend(paused.map(|id| process(ProcessChange::Resume, id)));
        if model.config().has_zookeeper() {
            self.acts.push(Act::Release);
            return;
        }
        // The leaders take over first. A held fetch could otherwise bring them the records that they lack.
        let leaders = model.cluster().partitions().filter_map(|(_, state)| state.leader);
        let serving: BTreeSet<BrokerId> = leaders.filter(|id| model.life(*id).stage == Stage::Serving).collect();
        self.acts
            .extend((!serving.is_empty()).then(|| Act::Learn(serving.into_iter().collect())));
        self.acts.push(Act::Release);
        let mut conditions = Vec::new();
        for id in model.config().broker_ids() {
            let life = model.life(id);
            let starts = !life.is_up() && needs_all;
            self.acts.extend(starts.then(|| process(ProcessChange::Start, id)));
            let registers = starts || matches!(life.stage, Stage::Registering(_)) && self.is_unregistered(model, id);
            if starts || life.is_up() && life.stage != Stage::Stopping {
                let expected = state::broker(false, self.starts[&id] + usize::from(registers));
                conditions.push(Act::Await(Subject::Broker(id), expected));
            }
        }
        self.acts.extend(conditions);
    }

    fn is_unregistered(&self, model: ModelState<'_, '_>, id: BrokerId) -> bool {
        model
            .cluster()
            .broker(id)
            .is_none_or(|known| known.epoch != model.life(id).epoch)
    }
}
