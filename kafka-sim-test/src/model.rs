//! Drives the model alone, under virtual time. A run is a function of the script and the seed.

use std::path::PathBuf;

use models::broker::Stage;
use models::config::TimeModel;
use models::message::Acks;
use models::terms::ids::BrokerId;
use proptest::test_runner::TestCaseResult;
use sim_cluster::external::with_relay;
use sim_cluster::{Cluster, state};
use sim_core::{Instant, Span};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::{Run, TraceFile};
use sim_tools::command::ProduceResult;

use crate::outcome::{Outcome, not_played, out_path};
use crate::player::{BROKERS, Driver, Snapshot, play, scenario};
use crate::script::{Script, TOPIC};

/// The `retries` of the simulated producer.
const RETRIES: u8 = 2;

/// Plays scripts on a simulated cluster with a simulated producer, which is not idempotent.
#[derive(Clone, Debug)]
pub struct Model {
    scenario: Scenario,
    acks: Acks,
    seed: u64,
}

impl Model {
    /// Returns a model with the rules of the newest release.
    pub fn newest() -> Self {
        Self::of(scenario(None))
    }

    /// Returns a model with the rules of a preset, such as `kraft-3.9`. `sim list presets` has the names.
    pub fn preset(name: &str) -> Self {
        Self::of(scenario(Some(name)))
    }

    /// Sets the `acks` of all writes. Default: `all`.
    pub fn acks(self, acks: Acks) -> Self {
        Self { acks, ..self }
    }

    /// Sets the seed of the cluster's own choices, such as latencies. Default: 0.
    pub fn seed(self, seed: u64) -> Self {
        Self { seed, ..self }
    }

    /// Changes a setting of the brokers.
    pub fn set(mut self, name: &str, value: &str) -> Self {
        self.scenario
            .settings
            .insert(name.to_owned(), ConfigValue::of_text(value));
        self
    }

    /// Plays a script on a new cluster, and checks a property of its outcome.
    ///
    /// # Errors
    /// If the property is false: the error has the story, and the path of a trace. Also if the cluster cannot be simulated.
    pub fn check(&self, script: &Script, property: impl FnOnce(&Outcome) -> bool) -> TestCaseResult {
        // The properties of records apply only if the scenario can have writes. A relay declares that, and sends none itself.
        let cluster = Cluster::owning(with_relay(&self.scenario), self.seed);
        let cluster = cluster.map_err(|problem| not_played(problem.message.to_string()))?;
        let mut driver = ModelDriver {
            cluster,
            acks: self.acks,
        };
        let played = play(&mut driver, script).map_err(not_played)?;

        let cluster = driver.cluster;
        let stored = cluster.consume(TOPIC).into_iter().map(|(_, _, value)| value);
        let violations = cluster.violations().iter();
        let violations = violations.map(|(_, one)| format!("{}: {}", one.property, one.failure.reason));
        let outcome = Outcome::new(played, stored.collect(), &cluster.losses(), violations.collect());
        if property(&outcome) {
            return Ok(());
        }
        // `sim explain` refuses a trace without a violation.
        let verb = if outcome.violations.is_empty() {
            "replay"
        } else {
            "explain"
        };
        Err(outcome.failure(verb, self.save_trace(&cluster)))
    }

    fn of(scenario: Scenario) -> Self {
        Self {
            scenario,
            acks: Acks::All,
            seed: 0,
        }
    }

    /// Saves the steps up to the first violation, or all steps if there is none.
    fn save_trace(&self, cluster: &Cluster<'_>) -> Result<PathBuf, String> {
        let (decisions, violation) = match cluster.violations().first() {
            Some((step, violation)) => (&cluster.decisions()[..*step], Some(violation)),
            None => (cluster.decisions(), None),
        };
        let run = Run {
            scenario: cluster.scenario(),
            pace: TimeModel::Clock,
            seed: self.seed,
            decisions,
            violation,
        };
        let trace = TraceFile::record(&run).map_err(|problem| problem.message.to_string())?;
        let path = out_path("trace.ron")?;
        trace.save(&path).map_err(|problem| problem.message.to_string())?;
        Ok(path)
    }
}

struct ModelDriver {
    cluster: Cluster<'static>,
    acks: Acks,
}

impl Driver for ModelDriver {
    /// Longer than the default session of a broker, which is 18 s with ZooKeeper.
    const WAIT_MAX: Span = Span::from_s(20);

    fn snapshot(&self) -> Result<Snapshot, String> {
        let world = self.cluster.world();
        let first = models::authority(world).partitions().next();
        let (partition, metadata) = first.ok_or("the cluster has no partition")?;
        let life = |id: &u32| state::life(world, BrokerId(*id));
        let logs = BROKERS.map(|id| state::log(world, BrokerId(id), partition));
        Ok(Snapshot {
            time: self.cluster.now().saturating_since(Instant::ZERO),
            leader: metadata.leader.map(|id| id.0),
            isr: metadata.isr.iter().map(|id| id.0).collect(),
            offsets: logs
                .iter()
                .flat_map(|log| [log.end().0, log.high_watermark().0])
                .collect(),
            down: BROKERS.into_iter().filter(|id| life(id).stage == Stage::Down).collect(),
            paused: BROKERS.into_iter().filter(|id| life(id).timers.is_frozen()).collect(),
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
        let result = self.cluster.send((TOPIC, 0), value, self.acks, RETRIES);
        Ok(matches!(result.map_err(|why| why.0)?, ProduceResult::At(..)))
    }

    fn recover(&mut self) -> Result<bool, String> {
        self.settle()?;
        let snapshot = self.snapshot()?;
        Ok(snapshot.down.is_empty() && snapshot.isr.len() == BROKERS.len())
    }
}
