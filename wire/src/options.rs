//! The options of a cluster for real clients.
//!
//! # Defaults
//!
//! These defaults differ from Kafka's:
//!
//! | Where | Settings |
//! |---|---|
//! | every cluster for real clients | `default.replication.factor=3`, `offsets.topic.num.partitions=3`, `transaction.state.log.num.partitions=3`, `group.initial.rebalance.delay.ms=0` |
//! | `sim test` without a scenario | also `min.insync.replicas=2` |
//! | `Live` of `kafka-sim-test` | also `broker.session.timeout.ms=300`, `broker.heartbeat.interval.ms=50`, `replica.lag.time.max.ms=600`, `replica.fetch.wait.max.ms=100` |
//!
//! Retention and compaction follow the settings of a topic, and use the real keys and sizes of its records. By default
//! the cleaner runs every 15 virtual seconds, and retention after 30 seconds and then every 5 minutes.
//! `sim ctl sleep 300` therefore waits for both.

use std::path::PathBuf;

use sim_cluster::external::with_relay;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::{Control, Scenario};

use crate::listeners::Listener;
use crate::plan::Plan;

/// The options of a [`Cluster`](crate::Cluster). Build them with `..Options::default()`.
pub struct Options {
    /// Brokers, control plane, preset, settings and first topics. The script is not played. Default: three brokers of the newest
    /// release.
    pub scenario: Scenario,
    /// The seed of the cluster's own choices, such as the placement of replicas and the extent of a power loss.
    pub seed: u64,
    /// Virtual seconds per second, while that affects no client. An outage that a client sees takes real time. Default: 1.
    pub speed: u32,
    /// The listeners of each broker. Default: one, at ports that the system chooses.
    pub listeners: Vec<Listener>,
    /// Whether the properties of the scenario are checked after each step, and the clients have a history for
    /// [`Cluster::verdict`](crate::Cluster::verdict). Default: no.
    pub check: bool,
    /// The file that gets the session. Each further cluster adds a number to its name.
    pub session: Option<PathBuf>,
    /// The memory for records in bytes. Beyond it, the oldest records are deleted. Default: 512 MiB.
    pub memory: usize,
    /// Commands at given times.
    pub plan: Plan,
    /// The seed of random faults.
    pub chaos: Option<u64>,
    /// Receives each line of the server's log.
    pub log: Box<dyn Fn(&str) + Send>,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            scenario: Scenario::new("wire", Control::kraft([103]), [1, 2, 3]),
            seed: 0,
            speed: 1,
            listeners: vec![Listener::at(0)],
            check: false,
            session: None,
            memory: 512 << 20,
            plan: Plan::default(),
            chaos: None,
            log: Box::new(|_| {}),
        }
    }
}

impl Options {
    pub(crate) fn keeps_history(&self) -> bool {
        self.check || self.session.is_some()
    }

    /// Returns the scenario with a relay, and with the defaults that suit tests.
    pub(crate) fn scenario_with_defaults(&self) -> Scenario {
        let mut scenario = self.scenario.clone();
        let defaults = [
            ("default.replication.factor", scenario.brokers.len().min(3)),
            ("offsets.topic.num.partitions", 3),
            ("transaction.state.log.num.partitions", 3),
            ("group.initial.rebalance.delay.ms", 0),
        ];
        for (name, value) in defaults {
            let value = ConfigValue::of_text(&value.to_string());
            scenario.settings.entry(name.to_owned()).or_insert(value);
        }
        with_relay(&scenario)
    }
}
