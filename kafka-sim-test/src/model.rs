//! Drives the model alone, under virtual time. A run is a function of the script and the seed.

use std::path::{Path, PathBuf};

use models::config::sender::Settings;
use models::state::broker::{Life, Stage};
use models::terms::Acks;
use models::terms::ids::BrokerId;
use proptest::test_runner::{TestCaseError, TestCaseResult};
use scenarios::diagnosis::answer::{self, timed};
use sim_cluster::external::with_relay;
use sim_cluster::{Cluster, state};
use sim_core::{Instant, Span};
use sim_formats::build::FRESH;
use sim_formats::scenario::producer::configured;
use sim_formats::scenario::schema::{Scenario, Topic};
use sim_formats::workload::{ACKS, IDEMPOTENCE, IN_FLIGHT, RETRIES};
use sim_tools::command::ProduceResult;

use crate::outcome::{Cause, Outcome, not_played, out_path, require_writes};
use crate::player::{Driver, Played, Snapshot, play};
use crate::script::Script;
use crate::setup::Setup;
use crate::trace;

/// The settings of the simulated producer, with their defaults.
const PRODUCER: [(&str, &str); 4] = [(ACKS, "all"), (IDEMPOTENCE, "false"), (RETRIES, "2"), (IN_FLIGHT, "1")];

/// Plays scripts on a simulated cluster with a simulated producer, which by default is not idempotent and retries twice.
#[derive(Clone, Debug)]
pub struct Model {
    setup: Setup,
    /// The properties of the producer. A later one replaces an earlier one.
    producer: Vec<(String, String)>,
    seed: u64,
    /// The calls that have made this value, for the report of a failure.
    expression: String,
}

impl Model {
    /// Returns a model with the rules of the newest release.
    pub fn newest() -> Self {
        Self::of(Setup::new(), "Model::newest()".to_owned())
    }

    /// Returns a model with the rules of a release, such as `3.9` or `zk-2.8`, as `--release` does. `sim list releases` has the names.
    pub fn release(name: &str) -> Self {
        Self::of(Self::preset(name).setup, format!("Model::release({name:?})"))
    }

    /// Returns a model with the rules of a preset, such as `hw-truncation`, or of a release. `sim list releases` has the names.
    pub fn preset(name: &str) -> Self {
        let mut setup = Setup::new();
        setup.set_release(name);
        Self::of(setup, format!("Model::preset({name:?})"))
    }

    /// Returns a model of the cluster in a scenario file. Scripts replace its clients and its faults, and write to its first topic.
    pub fn from_file(path: impl AsRef<Path>) -> Self {
        let path = path.as_ref();
        Self::of(Setup::of_file(path), format!("Model::from_file({path:?})"))
    }

    /// Sets the number of brokers. Each has a replica. Default: 3.
    pub fn replicas(mut self, count: u32) -> Self {
        self.setup.set_replicas(count);
        self.called(format!("replicas({count})"))
    }

    /// Sets the `acks` of all writes. Default: `all`.
    pub fn acks(mut self, acks: Acks) -> Self {
        self.producer.push((ACKS.to_owned(), acks.text().to_owned()));
        self.called(format!("acks(Acks::{acks:?})"))
    }

    /// Sets the seed of the cluster's own choices, such as latencies. Default: 0.
    pub fn seed(self, seed: u64) -> Self {
        Self { seed, ..self }.called(format!("seed({seed})"))
    }

    /// Changes a setting of the topic or of the brokers. [`Model::check`] refuses one that is unknown or not modelled.
    ///
    /// It also takes `replication.factor`, and the producer's `acks`, `enable.idempotence` and `retries`. A script waits for each
    /// response, so `max.in.flight.requests.per.connection` can only be 1.
    pub fn set(mut self, name: &str, value: &str) -> Self {
        if PRODUCER.iter().any(|(key, _)| *key == name) {
            self.producer.push((name.to_owned(), value.to_lowercase()));
        } else {
            self.setup.set(name, value);
        }
        self.called(format!("set({name:?}, {value:?})"))
    }

    /// Accepts a known bug of Kafka, by its name in `sim list bugs`. A failure prints this call if it applies.
    ///
    /// [`Model::check`] then passes a script in spite of its property if allowed bugs have caused all its losses, or, in a script without
    /// a loss, all its violations. A loss that the settings allow still fails.
    pub fn allow(mut self, bug: &str) -> Self {
        self.setup.allow(bug);
        self.called(format!("allow({bug:?})"))
    }

    /// Plays a script on a new cluster, and checks a property of its outcome.
    ///
    /// # Errors
    /// If the property is false: the error has the story, and the path of a trace. Also if the cluster cannot be simulated, or
    /// refuses every write.
    pub fn check(&self, script: &Script, property: impl FnOnce(&Outcome) -> bool) -> TestCaseResult {
        let scenario = self.setup.scenario().map_err(not_played)?;
        let (cluster, outcome) = self.outcome(scenario, script)?;
        if property(&outcome) {
            return require_writes(&outcome, |probe| Ok(self.outcome(scenario, probe)?.1));
        }
        let outcomes = self.diagnose(scenario, script, &cluster, &outcome)?;
        if self.setup.allows(&outcome.causes(&outcomes)) {
            return Ok(());
        }
        let saved = self.save_trace(&cluster, outcome.losses(&outcomes).next().or(outcomes.first()));
        Err(outcome.failure((&self.expression, script), &outcomes, "replay", saved))
    }

    /// Plays a script, and returns the causes of [`Outcome::lost`]. The list is empty only if no record is lost.
    ///
    /// To name a bug, it plays the script again with Kafka's fixes, so a loss takes longer than a check that passes.
    ///
    /// # Errors
    /// If the cluster cannot be simulated.
    pub fn loss_causes(&self, script: &Script) -> Result<Vec<Cause>, TestCaseError> {
        let scenario = self.setup.scenario().map_err(not_played)?;
        let (cluster, outcome) = self.outcome(scenario, script)?;
        if outcome.lost.is_empty() {
            require_writes(&outcome, |probe| Ok(self.outcome(scenario, probe)?.1))?;
            return Ok(Vec::new());
        }
        let outcomes = self.diagnose(scenario, script, &cluster, &outcome)?;
        let causes = Vec::from_iter(outcome.losses(&outcomes).map(|found| Cause::of(&found.cause)));
        Ok(if causes.is_empty() { vec![Cause::New] } else { causes })
    }

    fn outcome(&self, scenario: &Scenario, script: &Script) -> Result<(Cluster<'static>, Outcome), TestCaseError> {
        let topic = &scenario.topics[0].name;
        let (cluster, played) = self.play(&with_writes(scenario), script)?;
        let stored = cluster.consume(topic).into_iter().map(|(_, _, value)| value);
        let violations = cluster.violations().iter();
        let violations = violations.map(|(_, one)| format!("{}: {}", one.property, one.failure.reason));
        let outcome = Outcome::new(played, stored.collect(), &cluster.losses(), violations.collect());
        Ok((cluster, outcome))
    }

    /// Returns the harms that a script has done to this cluster, each with its cause.
    fn diagnose(
        &self,
        scenario: &Scenario,
        script: &Script,
        cluster: &Cluster<'_>,
        outcome: &Outcome,
    ) -> Result<Vec<answer::Outcome>, TestCaseError> {
        // No broker acknowledges a write with acks=0, so the cluster knows of no loss.
        if let Some(value) = outcome.lost.first()
            && self.producer_of(scenario).map_err(not_played)?.acks == Acks::None
        {
            return Ok(vec![answer::Outcome::of_acks_none(value)]);
        }
        // The scenario of the cluster has grown by the clients of the script, so a repetition takes only its release and settings.
        let repeat = |other: &Scenario| {
            let changed = Scenario {
                preset: other.preset.clone(),
                switches: other.switches.clone(),
                topics: other.topics.clone(),
                settings: other.settings.clone(),
                ..with_writes(scenario)
            };
            Some(timed::Run::of_cluster(&self.play(&changed, script).ok()?.0))
        };
        Ok(timed::Run::of_cluster(cluster).outcomes(Some(&repeat)))
    }

    fn producer_of(&self, scenario: &Scenario) -> Result<Settings, String> {
        Ok(configured(&scenario.preset, &self.producer)?.settings)
    }

    fn play(&self, scenario: &Scenario, script: &Script) -> Result<(Cluster<'static>, Played), TestCaseError> {
        let producer = self.producer_of(scenario).map_err(not_played)?;
        if producer.in_flight > 1 {
            return Err(not_played(format!(
                "{IN_FLIGHT} above 1 would have no effect: a script waits for each response"
            )));
        }
        let topic = &scenario.topics[0].name;
        let cluster = Cluster::owning(scenario.clone(), self.seed);
        let mut cluster = cluster.map_err(|problem| not_played(problem.message.to_string()))?;
        if producer.idempotent {
            // `Cluster::send` uses the producer with this name.
            cluster.producer(FRESH, true).map_err(|why| not_played(why.0))?;
        }
        let mut driver = ModelDriver {
            cluster,
            topic,
            acks: producer.acks,
            retries: producer.retries,
        };
        let played = play(&mut driver, scenario, script).map_err(not_played)?;
        Ok((driver.cluster, played))
    }

    fn of(setup: Setup, expression: String) -> Self {
        Self {
            setup,
            producer: PRODUCER.map(|(key, value)| (key.to_owned(), value.to_owned())).into(),
            seed: 0,
            expression,
        }
    }

    fn called(mut self, call: String) -> Self {
        self.expression = format!("{}.{call}", self.expression);
        self
    }

    fn save_trace(&self, cluster: &Cluster<'_>, shown: Option<&answer::Outcome>) -> Result<PathBuf, String> {
        let producer = self.producer_of(cluster.scenario())?;
        let trace = trace::of_failure(cluster, &producer, self.seed, shown);
        let trace = trace.map_err(|problem| problem.message.to_string())?;
        let path = out_path("trace.ron")?;
        trace.save(&path).map_err(|problem| problem.message.to_string())?;
        Ok(path)
    }
}

/// Adds a relay, which sends no record itself. The properties of records apply only if a scenario can have writes.
fn with_writes(scenario: &Scenario) -> Scenario {
    let mut scenario = scenario.clone();
    // A relay brings the topic of the groups. No script uses that, and its 50 partitions would slow down each step.
    scenario.set_on_nodes("offsets.topic.num.partitions", "1");
    // In the model, all topics flush alike.
    let flushes = |topic: &Topic| {
        topic
            .config
            .get("flush.messages")
            .is_some_and(|count| count.to_string() == "1")
    };
    if scenario.topics.iter().all(flushes) {
        scenario.set_on_nodes("log.flush.interval.messages", "1");
    }
    with_relay(&scenario)
}

struct ModelDriver<'t> {
    cluster: Cluster<'static>,
    topic: &'t str,
    acks: Acks,
    retries: u8,
}

impl Driver for ModelDriver<'_> {
    /// Longer than the default session of a broker, which is 18 s with ZooKeeper.
    const WAIT_MAX: Span = Span::from_s(20);

    fn snapshot(&self) -> Result<Snapshot, String> {
        let world = self.cluster.world();
        let name = format!("{}-0", self.topic);
        let mut partitions = models::world::authority(world).partitions();
        let found = partitions.find(|(partition, _)| world.config().partition_name(*partition) == name);
        let (partition, metadata) = found.ok_or_else(|| format!("the cluster has no partition {name}"))?;
        let mut replicas: Vec<u32> = metadata.replicas.iter().map(|id| id.0).collect();
        replicas.sort_unstable();
        let logs = replicas.iter().map(|id| state::log(world, BrokerId(*id), partition));
        let those = |holds: fn(&Life) -> bool| {
            let brokers = replicas.iter().copied();
            brokers.filter(|id| holds(state::life(world, BrokerId(*id)))).collect()
        };
        Ok(Snapshot {
            time: self.cluster.now().saturating_since(Instant::ZERO),
            leader: metadata.leader.map(|id| id.0),
            isr: metadata.isr.iter().map(|id| id.0).collect(),
            offsets: logs.flat_map(|log| [log.end().0, log.high_watermark().0]).collect(),
            down: those(|life| life.stage == Stage::Down),
            paused: those(|life| life.timers.is_frozen()),
            serving: those(|life| life.stage == Stage::Serving && !life.timers.is_frozen()),
            replicas,
        })
    }

    fn advance(&mut self) -> Result<(), String> {
        if self.cluster.step().is_none() {
            self.cluster.wait(Self::WAIT_MAX);
        }
        Ok(())
    }

    fn settle(&mut self) -> Result<(), String> {
        // Under a fault, a cluster may retry for ever. The script then continues after the limit of this wait.
        self.cluster.settle();
        Ok(())
    }

    fn run(&mut self, command: &str) -> Result<(), String> {
        self.cluster.submit(command).map(drop).map_err(|why| why.0)
    }

    fn write(&mut self, value: &str) -> Result<bool, String> {
        let result = self.cluster.send((self.topic, 0), value, self.acks, self.retries);
        Ok(matches!(result.map_err(|why| why.0)?, ProduceResult::At(..)))
    }

    fn recover(&mut self) -> Result<bool, String> {
        self.settle()?;
        let snapshot = self.snapshot()?;
        Ok(snapshot.down.is_empty() && snapshot.isr.len() == snapshot.replicas.len())
    }
}
