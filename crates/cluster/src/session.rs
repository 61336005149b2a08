//! Opens the cluster of a scenario, for a script or for a live session.

use models::config::ClientKind;
use models::message::Acks;
use models::terms::ids::TopicIndex;
use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Instant, Shared, Span, Timed};
use sim_formats::build::{ClusterSetup, Refusal, SETTLE_MAX, SettleDetector, build_session};
use sim_formats::scenario::schema::{Control, Scenario, Start, Topic};
use sim_formats::scenario::settings::node_setting;
use sim_formats::trace::what;
use sim_tools::command::ProduceResult;
use sim_tools::tools::configs::Given;
use sim_tools::tools::{BrokerId, Offset, TopicPartition};

use super::clients::{Clients, PRODUCER_PAUSE, Workload};
use super::driver::{Goal, Guide, Settings, Timeouts};
use super::execute::NotModelled;
use super::journal::{AfterViolation, Bounds, Ended, Entry, Journal, PowerLoss, Watched};
use super::view::{Seen, View, edition};
use super::{Cluster, Parts};

/// `default.api.timeout.ms` of the admin client.
const ORDER_TIMEOUT: Span = Span::from_s(60);
/// The interval at which an order is sent again while no controller is active.
const ORDER_RETRY: Span = Span::from_ms(500);

/// How long [`Cluster::step`] waits for an action.
const STEP_TIMEOUT: Span = Span::from_s(3_600);

/// Returns the log directory of a broker.
fn folder(id: BrokerId) -> String {
    format!("/var/lib/kafka-{id}")
}

/// Returns the settings at the beginning: the static ones of the brokers, and those of the topics.
fn given(built: &ClusterSetup, scenario: &Scenario) -> Given {
    let files = scenario.settings.iter().filter_map(|(word, value)| {
        let setting = node_setting(word)?;
        let name = setting.broker_name.unwrap_or(setting.name);
        Some((name.to_owned(), value.to_string()))
    });
    let files = control_settings(scenario).chain(files).collect();
    let mut given = Given::new(edition(built), files);
    for topic in &scenario.topics {
        given.create(&topic.name, configs(topic).into_iter().collect());
    }
    given
}

/// Returns the static settings with which brokers find their control plane.
fn control_settings(scenario: &Scenario) -> impl Iterator<Item = (String, String)> {
    let settings: &[(&str, &str)] = match &scenario.control {
        Control::ZooKeeper { .. } => &[("zookeeper.connect", "localhost:2181")],
        Control::KraftCombined { nodes } if scenario.brokers.iter().all(|id| nodes.contains(id)) => &[
            ("process.roles", "broker,controller"),
            ("controller.listener.names", "CONTROLLER"),
        ],
        Control::Kraft { .. } | Control::KraftCombined { .. } => {
            &[("process.roles", "broker"), ("controller.listener.names", "CONTROLLER")]
        }
    };
    settings
        .iter()
        .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
}

/// Returns the settings that a topic is created with.
pub(crate) fn configs(topic: &Topic) -> Vec<(String, String)> {
    let settings = topic.config.iter();
    settings
        .map(|(name, value)| (name.clone(), value.to_string()))
        .collect()
}

/// Returns the topics that a cold cluster creates as soon as it can.
fn first_topics(built: &ClusterSetup) -> Vec<TopicIndex> {
    let topics = built.config.topics.iter().enumerate();
    let first = topics.filter(|(_, topic)| built.start == Start::Cold && topic.exists);
    first.map(|(at, _)| TopicIndex(at as u16)).collect()
}

impl<'c, 'w> Cluster<'c, Journal<'c, 'w>> {
    /// Returns the cluster of a scenario at the beginning of a run.
    pub(crate) fn of_scenario(
        (built, scenario): (&'c ClusterSetup, &'c Scenario),
        seed: u64,
        bounds: &Bounds,
        watching: Option<&'w mut dyn FnMut(&Watched)>,
    ) -> Self {
        Self::starting(
            (built.into(), scenario.into()),
            built.timed(seed),
            seed,
            bounds,
            watching,
        )
    }

    /// Returns the cluster of a scenario whose world is at the beginning of a run.
    fn starting(
        plan: (Shared<'c, ClusterSetup>, Shared<'c, Scenario>),
        mut timed: Timed<'c, Kafka>,
        seed: u64,
        bounds: &Bounds,
        watching: Option<&'w mut dyn FnMut(&Watched)>,
    ) -> Self {
        let (built, scenario) = (&*plan.0, &*plan.1);
        timed.scratch.step_properties.clone_from(&built.step_properties);
        let guide = Journal::new(plan.clone(), &timed, seed, bounds, watching);
        let parts = Parts {
            given: given(built, scenario),
            edition: edition(built),
            folder,
            patience: Timeouts {
                timeout: ORDER_TIMEOUT,
                retry: Some(ORDER_RETRY),
                settings: Settings::Sent,
            },
        };
        let mut cluster = Self {
            workload: Workload::new(built.config.clients.len(), timed.now()),
            first_topics: first_topics(built),
            clients: Clients::numbered_from(built.roster.scripted(built.scripted_records())),
            stillness: Some(SettleDetector::of(&timed)),
            has_had_faults: !scenario.state.is_settled(),
            ..Self::assemble(timed, guide, parts)
        };
        cluster.plan_upkeep();
        cluster
    }

    /// Returns the latest time at which a cluster settles. All clients have finished their workload by then.
    pub(crate) fn settled_by(&self) -> Instant {
        let batches = self
            .timed
            .world
            .config()
            .clients
            .iter()
            .map(|client| match &client.kind {
                ClientKind::Producer(producer) => u64::from(producer.batches),
                ClientKind::Consumer(_) => 0,
            });
        let writing = batches.max().unwrap_or(0) * PRODUCER_PAUSE.as_us();
        self.timed.now() + SETTLE_MAX + Span::from_us(writing)
    }
}

impl<'c> Cluster<'c> {
    /// Opens the cluster of a scenario. `built` is best made by [`build_session`]. The clients of
    /// the scenario work while the time passes; its script is not played.
    pub fn open(built: &'c ClusterSetup, scenario: &'c Scenario, seed: u64) -> Self {
        Self::live((built.into(), scenario.into()), built.timed(seed), seed)
    }

    /// Like [`Cluster::open`], for a cluster that owns its scenario and so borrows nothing.
    ///
    /// # Errors
    /// If the scenario cannot be simulated.
    pub fn owning(scenario: Scenario, seed: u64) -> Result<Self, Refusal> {
        Ok(Self::owning_built(build_session(&scenario)?, scenario, seed))
    }

    /// Like [`Cluster::owning`], for a caller that has built the scenario, for example to remove properties.
    pub fn owning_built(built: ClusterSetup, scenario: Scenario, seed: u64) -> Self {
        let timed = built.start_in(World::sharing(Shared::new(built.config.clone())), seed);
        Self::live((Shared::new(built), Shared::new(scenario)), timed, seed)
    }

    fn live(plan: (Shared<'c, ClusterSetup>, Shared<'c, Scenario>), timed: Timed<'c, Kafka>, seed: u64) -> Self {
        let bounds = Bounds {
            steps: usize::MAX,
            ends_as: Ended::TooLong,
            time: None,
            after_violation: AfterViolation::GoOn,
            power_loss: PowerLoss::Random,
        };
        let mut cluster = Self::starting(plan, timed, seed, &bounds, None);
        cluster.guide.grows = true;
        cluster
    }

    /// Returns the scenario, with all room that the cluster has got. [`Cluster::decisions`] replay in it.
    pub fn scenario(&self) -> &Scenario {
        &self.guide.scenario
    }

    /// Returns the same scenario as a cluster.
    pub fn built(&self) -> &ClusterSetup {
        &self.guide.built
    }

    /// Performs the next action, and describes it with its time. Returns `None` if nothing happens within an hour.
    pub fn step(&mut self) -> Option<String> {
        let before = self.timed.world.clone();
        let limit = self.timed.now() + STEP_TIMEOUT;
        let action = self.guide.advance(&mut self.timed, limit)?;
        let seconds = self.timed.now().as_us() / 1_000;
        let line = format!(
            "{}.{:03}s  {}",
            seconds / 1_000,
            seconds % 1_000,
            what(&before, &action)
        );
        self.observe(&action);
        Some(line)
    }

    /// Waits until only periodic work happens. Returns false if the cluster does not settle.
    pub fn settle(&mut self) -> bool {
        let settled = self.run(self.settled_by(), &Goal::Settled);
        if !settled {
            self.guide.ended = None;
        }
        settled
    }

    /// Sends one record with `acks=all`, and waits for the response.
    ///
    /// # Errors
    /// If the partition does not exist.
    pub fn produce(&mut self, topic: &str, partition: u32, value: &str) -> Result<ProduceResult, NotModelled> {
        self.send((topic, partition), value, Acks::All, u8::MAX)
    }

    /// Sends one record with `acks=all` and this number of `retries`, and waits for the response. The number 255 is no limit.
    ///
    /// # Errors
    /// As [`produce`](Self::produce).
    pub fn produce_with_retries(
        &mut self,
        partition: (&str, u32),
        value: &str,
        retries_max: u8,
    ) -> Result<ProduceResult, NotModelled> {
        self.send(partition, value, Acks::All, retries_max)
    }

    /// Sends one record with these `acks` and this number of `retries`, and waits for the response.
    ///
    /// # Errors
    /// As [`produce`](Self::produce).
    pub fn send(
        &mut self,
        partition: (&str, u32),
        value: &str,
        acks: Acks,
        retries_max: u8,
    ) -> Result<ProduceResult, NotModelled> {
        self.send_records(partition, &[(None, Some(value.to_owned()))], acks, retries_max)
    }

    /// Returns the records of a topic that a consumer can read now, partition by partition.
    pub fn consume(&self, topic: &str) -> Vec<(TopicPartition, Offset, String)> {
        let records = self.readable_topic(topic).into_iter();
        records
            .map(|(name, offset, record)| (name, Offset(i64::from(offset.0)), self.text(record)))
            .collect()
    }

    /// Returns the state as tables show it.
    pub fn view(&self, seen: Seen) -> View<'_, 'c> {
        View::new(&self.guide.built, &self.timed.world, seen).with_values(&self.guide.values)
    }

    /// Returns the run so far, to look for causes.
    pub fn decisions(&self) -> &[Decision<Kafka>] {
        &self.guide.decisions
    }

    /// Returns everything that has happened so far.
    pub fn entries(&self) -> &[Entry] {
        &self.guide.entries
    }
}
