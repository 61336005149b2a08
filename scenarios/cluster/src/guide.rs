//! The two traits through which the owner of a cluster takes part in its run: one decides, the other observes.

use checker::losses::Acknowledged;
use models::Kafka;
use models::terms::ids::{BrokerId, ClientId, RecordId};
use models::world::limits::Counter;
use sim_core::{Action, Instant, Offer, Span, Timed};
use sim_formats::build::ClusterSetup;
use sim_formats::scenario::extension::Extension;
use sim_formats::scenario::schema::Scenario;
use sim_tools::tools::configs::ClusterConfigs;

use crate::exchanges::{Exchange, Moment};
use crate::execution::NotModelled;
use crate::throttles::Admission;

/// The reason why the cluster of a script refuses an extension.
pub(crate) const CANNOT_GROW: &str = "this cluster has only the topics, partitions and clients that its events name";

/// Decides about each action that is due.
pub type Admit<'a, 'c> = dyn FnMut(&Timed<'c, Kafka>, &Action<Kafka>) -> Admission + 'a;

/// Decides everything that the model leaves open: the order of actions, random draws, and the replicas of new partitions.
///
/// A journal draws from a seed. The comparison with a recording repeats what the real cluster did, and overrides the defaults.
pub trait Choices<'c> {
    /// Performs an action now.
    fn perform(&mut self, timed: &mut Timed<'c, Kafka>, offer: &Offer<Kafka>);

    /// Performs the next action that is due up to `limit`, and returns it.
    fn advance(&mut self, timed: &mut Timed<'c, Kafka>, limit: Instant) -> Option<Action<Kafka>>;

    /// Like [`Self::advance`], with the cluster's decision about each action. A guide that repeats a recorded run has its times from
    /// the recording, and ignores `admit`.
    fn advance_admitted(
        &mut self,
        timed: &mut Timed<'c, Kafka>,
        limit: Instant,
        _admit: &mut Admit<'_, 'c>,
    ) -> Option<Action<Kafka>> {
        self.advance(timed, limit)
    }

    /// Returns the setup and the scenario of the cluster, if the cluster can grow.
    fn setup(&self) -> Option<(&ClusterSetup, &Scenario)>;

    /// Appends an extension to the setup, and moves the world to the larger configuration.
    ///
    /// # Errors
    /// If the cluster cannot have this extension.
    fn grow(&mut self, timed: &mut Timed<'c, Kafka>, extension: Extension) -> Result<(), NotModelled>;

    /// Returns the address of a broker, as tools print it.
    fn address(&self, broker: BrokerId) -> String;

    /// Returns true if clients that the cluster gets later have a workload, which also ends their requests to dead brokers.
    fn has_workload(&self) -> bool {
        true
    }

    /// Returns true if commands have the random directory ids of a real cluster, which match none of the model.
    fn has_real_ids(&self) -> bool {
        false
    }

    /// Returns true if [`Self::grow`] determines the replicas of new partitions.
    fn has_placements(&self) -> bool {
        false
    }

    /// Draws the seed of a placement. With `None`, the placement begins with the first broker.
    fn placement_seed(&mut self) -> Option<u32> {
        None
    }

    /// Returns the broker whose metadata the table of a command shows. `asked` is the broker behind `--bootstrap-server`.
    fn metadata_source(&mut self, _timed: &Timed<'c, Kafka>, _line: usize, asked: BrokerId) -> BrokerId {
        asked
    }

    /// Returns the broker that responds with the settings of the topics.
    fn settings_source(
        &mut self,
        _timed: &Timed<'c, Kafka>,
        _given: &ClusterConfigs,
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

/// Follows a run. It can end the run, but has no other influence on it.
pub trait Observer<'c> {
    /// Observes the last action.
    fn on_step(&mut self, timed: &Timed<'c, Kafka>, action: &Action<Kafka>);

    /// Observes something that happens between the steps, such as the change of a consumer group.
    fn on_event(&mut self, _now: Instant, _text: String) {}

    /// Observes a fault that is the next step.
    fn on_fault(&mut self, _now: Instant, _text: String) {}

    /// Observes the text of a record that a client or a coordinator writes.
    fn on_record(&mut self, _record: RecordId, _text: &str) {}

    /// Observes the client that gets the records of `.produce`.
    fn on_producer_chosen(&mut self, _client: ClientId) {}

    /// Observes changed settings: those of a topic, or those of all brokers.
    fn on_settings_changed(&mut self, _topic: Option<&str>, _set: &[(String, String)]) {}

    /// Observes that a new topic has its settings.
    fn on_topic_created(&mut self) {}

    /// Observes that the disk of a node is formatted for a cluster.
    fn on_disk_formatted(&mut self, _node: BrokerId, _cluster_id: &str) {}

    /// Observes that a wait has ended without its goal.
    fn on_timeout(&mut self, _now: Instant) {}

    /// Observes, after [`Self::on_timeout`], that the goal was a settled cluster.
    fn on_unsettled(&mut self) {}

    /// Returns the time at which the run ends.
    fn end(&self) -> Option<Instant> {
        None
    }

    /// Returns true if the run has ended.
    fn is_over(&self) -> bool {
        false
    }

    /// Returns the counter at whose limit the run has stopped.
    fn exhausted(&self) -> Option<Counter> {
        None
    }

    /// Returns the value of a record that no request of this cluster has sent.
    fn record_value(&self, id: RecordId) -> String {
        id.to_string()
    }

    /// Returns all acknowledged records, if it collects them.
    fn acknowledged(&self) -> Option<&Acknowledged> {
        None
    }

    /// Returns the requests to coordinators so far and the current moment, if it collects them.
    fn exchanges(&mut self, _now: Instant) -> Option<(&mut Vec<Exchange>, Moment)> {
        None
    }
}
