//! A simulated cluster that does what a recording did.

mod build;
mod configuration;
mod delays;
mod file_faults;
mod files;
mod metadata_records;
mod metadata_requests;
mod observations;
mod placement;
mod quorum;
mod readings;
mod requests;
mod state_change;
mod steps;
mod tools;
mod zookeeper;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Deref, DerefMut};

use models::library::producer::DRAW;
use models::terms::Timer;
use models::terms::ids::{BrokerId, ClientId, Node, RecordId};
use models::world::{clock, latency};
use models::{Kafka, World};
use sim_cluster::{Admit, Choices, Cluster, ClusterSettings, Goal, NotModelled, Observer, SettingsWait, Timeouts};
use sim_core::{Action, Instant, Offer, Op, Span, Timed};
use sim_formats::build::ClusterSetup;
use sim_formats::preset::edition;
use sim_formats::scenario::extension::Extension;
use sim_formats::scenario::schema::Scenario;
use sim_tools::deployment::Process;
use sim_tools::ids::NodeId;
use sim_tools::tools::configs::ClusterConfigs;

use self::delays::{Delays, Moment};
use self::metadata_requests::{Answers, Asking, broker_to_ask, next_partition};
use self::observations::Observations;
use self::quorum::Votes;
use crate::cells::node_of;

pub use build::Blueprint;
pub use state_change::StateChange;

/// How long a tool waits for the commit of its order before the order counts as refused.
const COMMIT_TIMEOUT: Span = Span::from_s(5);

/// A cluster that does what a recording did.
pub type SimulatedCluster<'b> = Cluster<'b, RecordingGuide>;

/// A [`SimulatedCluster`] with the methods that perform the steps of a recording, and read what is compared with it.
pub(crate) struct RecordedCluster<'c, 'b>(pub(crate) &'c mut SimulatedCluster<'b>);

impl<'b> Deref for RecordedCluster<'_, 'b> {
    type Target = SimulatedCluster<'b>;

    fn deref(&self) -> &Self::Target {
        self.0
    }
}

impl DerefMut for RecordedCluster<'_, '_> {
    fn deref_mut(&mut self) -> &mut Self::Target {
        self.0
    }
}

/// Makes the random choices as a recording shows them, and notes everything that is compared with it.
pub struct RecordingGuide {
    /// The cluster with all room that it has got.
    blueprint: Blueprint,
    delays: Delays,
    observations: Observations,
    /// The client that may ask for the leader of a partition.
    asking: Option<Asking>,
    /// The partition in the recorded result of the current record.
    recorded_partition: Option<u32>,
    /// The client that sends this record.
    producer: Option<ClientId>,
    /// The id of the cluster: the first one that a node was formatted with.
    cluster_id: Option<String>,
    /// Nodes that were formatted with another id. They run, but join nothing.
    foreign_nodes: BTreeSet<NodeId>,
    votes: Votes,
    /// How often each server of the ensemble ended.
    servers_ended: BTreeMap<u32, usize>,
    /// The number in the value of each record of a recording about disks: 7 for `m007`.
    numbers: BTreeMap<RecordId, u32>,
}

impl RecordingGuide {
    fn answers(&self, timed: &Timed<'_, Kafka>) -> Answers {
        let at = Moment {
            timed,
            blueprint: &self.blueprint,
        };
        let asking = self.asking.as_ref();
        Answers {
            asked: asking.map_or(0, |asking| broker_to_ask(&at, asking.partition, asking.leader)),
            drawn: self
                .recorded_partition
                .zip(self.producer.map(|id| next_partition(&timed.world, id))),
        }
    }
}

impl<'b> Choices<'b> for RecordingGuide {
    fn perform(&mut self, timed: &mut Timed<'b, Kafka>, offer: &Offer<Kafka>) {
        let mut answers = self.answers(timed);
        clock::perform(timed, offer, &mut answers);
    }

    fn advance(&mut self, timed: &mut Timed<'b, Kafka>, limit: Instant) -> Option<Action<Kafka>> {
        let mut answers = self.answers(timed);
        let (delays, blueprint) = (&mut self.delays, &self.blueprint);
        let mut delay =
            |timed: &Timed<'b, Kafka>, action: &Action<Kafka>| delays.delay(&Moment { timed, blueprint }, action);
        clock::advance(timed, limit, &mut answers, &mut delay)
    }

    /// A recording has the times of fetches, but not those of a start, of the attempts of a shutdown, or of a move between directories.
    fn advance_admitted(
        &mut self,
        timed: &mut Timed<'b, Kafka>,
        limit: Instant,
        admit: &mut Admit<'_, 'b>,
    ) -> Option<Action<Kafka>> {
        let mut answers = self.answers(timed);
        let (delays, blueprint) = (&mut self.delays, &self.blueprint);
        let mut delay = |timed: &Timed<'b, Kafka>, action: &Action<Kafka>| match action {
            Action::Fire(_, Timer::CopyLog(_) | Timer::Retry | Timer::Leave | Timer::Migration(_)) => {
                admit(timed, action).delay()
            }
            _ => delays.delay(&Moment { timed, blueprint }, action),
        };
        clock::advance(timed, limit, &mut answers, &mut delay)
    }

    fn setup(&self) -> Option<(&ClusterSetup, &Scenario)> {
        Some((&self.blueprint.built, &self.blueprint.scenario))
    }

    fn grow(&mut self, timed: &mut Timed<'b, Kafka>, room: Extension) -> Result<(), NotModelled> {
        self.append(timed, room)
    }

    fn has_real_ids(&self) -> bool {
        true
    }

    fn has_placements(&self) -> bool {
        true
    }

    fn has_workload(&self) -> bool {
        false
    }

    fn metadata_source(&mut self, timed: &Timed<'b, Kafka>, line: usize, asked: BrokerId) -> BrokerId {
        self.choose_metadata_source(&timed.world, line, asked)
    }

    fn settings_source(
        &mut self,
        timed: &Timed<'b, Kafka>,
        given: &ClusterConfigs,
        line: usize,
        asked: BrokerId,
    ) -> BrokerId {
        self.choose_settings_source(&timed.world, given, line, asked)
    }

    fn connection_warnings(&mut self, timed: &Timed<'b, Kafka>, line: usize, asked: BrokerId) -> Vec<String> {
        self.refused_connections(&timed.world, line, asked)
    }

    fn placement_choices(&mut self, line: usize, topic: &str, usable: &[BrokerId]) -> Vec<usize> {
        self.recorded_placement(line, topic, usable)
    }

    fn address(&self, broker: BrokerId) -> String {
        let address = self.blueprint.head.address_of(broker);
        address.trim_start_matches('/').to_owned()
    }

    fn member_rank(&mut self, group: &str, client: &str) -> Option<u32> {
        self.delays.hints.member_rank(group, client)
    }

    fn tool_start(&self) -> Option<Span> {
        self.delays.hints.quickest_tool
    }

    fn timeout_check(&self, broker: BrokerId, due: Instant, interval: Span) -> Option<Instant> {
        let check = self
            .delays
            .hints
            .timeout_check(broker, due.saturating_since(Instant::ZERO), interval);
        check.map(|check| Instant::ZERO + check)
    }

    fn finds_no_controller(&mut self, line: usize) -> bool {
        self.delays.hints.tool_outcome(line) == Some(super::ToolOutcome::NoController)
    }
}

impl<'b> Observer<'b> for RecordingGuide {
    fn on_step(&mut self, timed: &Timed<'b, Kafka>, _action: &Action<Kafka>) {
        if timed.scratch.choices.iter().any(|choice| choice.what == DRAW) && self.recorded_partition.take().is_some() {
            self.delays.hints.count();
        }
        self.observations.now = Span::from_us(timed.now().as_us());
        let (blueprint, delays) = (&self.blueprint, &mut self.delays);
        for (_, op) in &timed.scratch.ops {
            if let Op::Record(node, fact) = op
                && !matches!(node, Node::Client(_))
            {
                self.observations.note(blueprint, delays, *node, fact);
            }
        }
        if blueprint.config().has_quorum() {
            self.observations.committed(blueprint, delays, &timed.world);
            self.votes.note(&timed.world);
        }
        if blueprint.config().has_zookeeper() {
            self.observations.updated(blueprint, delays, timed);
            delays.elected(&timed.world);
        }
    }

    fn on_record(&mut self, record: RecordId, text: &str) {
        let number = text
            .strip_prefix('m')
            .and_then(|rest| rest.split_once(' ')?.0.parse().ok());
        self.numbers.extend(number.map(|number| (record, number)));
    }

    fn on_producer_chosen(&mut self, client: ClientId) {
        self.producer = Some(client);
    }

    fn on_settings_changed(&mut self, topic: Option<&str>, set: &[(String, String)]) {
        self.observations.configured(topic, set);
    }

    fn on_topic_created(&mut self) {
        self.observations.created();
    }

    fn on_disk_formatted(&mut self, node: BrokerId, cluster_id: &str) {
        self.label(node, cluster_id);
    }
}

/// Returns the log directory of a broker, as recordings shorten it.
fn folder(id: models::terms::ids::BrokerId) -> String {
    format!("n{id}/data")
}

impl Blueprint {
    /// Returns the cluster before the first step of its recording.
    pub fn cluster(&self) -> SimulatedCluster<'_> {
        let guide = RecordingGuide {
            blueprint: self.clone(),
            delays: Delays::new(self.hints.clone()),
            observations: Observations::new(self),
            asking: None,
            recorded_partition: None,
            producer: None,
            cluster_id: None,
            foreign_nodes: BTreeSet::new(),
            votes: Votes::default(),
            servers_ended: BTreeMap::new(),
            numbers: BTreeMap::new(),
        };
        let edition = edition(&self.head);
        // The recorder starts each broker with this setting, unless the head has another value.
        let no_delay = ("group.initial.rebalance.delay.ms".to_owned(), "0".to_owned());
        let mut configs = ClusterConfigs::new(edition, [no_delay].iter().chain(&self.head.settings).cloned().collect());
        if let Some(min_isr) = self.controller_min_isr {
            configs = configs.with_controller_min_isr(min_isr);
        }
        let mut settings = ClusterSettings::new(configs, edition, folder);
        if let Some(names) = self.scenario.settings.get("log.dirs").map(ToString::to_string) {
            for id in &self.head.brokers {
                settings.name_log_directories(*id, names.split(',').map(|name| format!("n{id}/{name}")).collect());
            }
        }
        let timeouts = Timeouts {
            timeout: if self.config().has_quorum() {
                COMMIT_TIMEOUT
            } else {
                Span::ZERO
            },
            retry: None,
            settings: SettingsWait::Committed,
        };
        let timed = Timed::new(World::new(self.config()), 0, latency);
        let mut cluster = Cluster::assemble(timed, guide, settings, timeouts);
        for node in self.head.brokers.iter().chain(&self.head.controllers) {
            cluster.processes_mut().mark_blank(*node);
        }
        cluster
    }
}

impl RecordedCluster<'_, '_> {
    /// Returns the virtual time, 0 at the beginning of the experiment.
    pub(super) fn time(&self) -> Span {
        Span::from_us(self.now().as_us())
    }

    /// Runs until `at`.
    pub(super) fn advance_to(&mut self, at: Span) {
        self.run(Instant::ZERO + at, &Goal::Time);
    }

    /// Runs until the condition holds, but not beyond `limit`.
    pub(super) fn run_until(&mut self, goal: &Goal, limit: Span) {
        self.run(Instant::ZERO + limit, goal);
    }

    /// Returns the brokers among these processes.
    pub(super) fn brokers_among(&self, processes: &[Process]) -> Vec<BrokerId> {
        let nodes = processes.iter().filter_map(node_of);
        nodes.filter(|id| self.is_broker(*id)).collect()
    }

    fn is_broker(&self, id: NodeId) -> bool {
        self.guide().blueprint.head.brokers.contains(&id)
    }

    fn is_controller(&self, id: NodeId) -> bool {
        self.guide().blueprint.head.controllers.contains(&id)
    }
}
