//! Notes the events of the simulated cluster that a recording shows: changes of partitions, metadata records, truncations.

use std::collections::BTreeMap;

use models::fact::Fact;
use models::levels::Feature;
use models::message::raft::Content;
use models::metadata::{LogRecord, PartitionState, UpgradeFact, UpgradeRecord};
use models::rules::ControlPlane;
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, Node, Partition};
use models::terms::migration::Mode;
use models::world::migration::MigrationView;
use models::{Kafka, World};
use sim_core::{Span, Timed};
use sim_formats::build::MIN_ISR;
use sim_formats::recording::MetadataRecord;
use sim_tools::ids::{NodeId, Offset, TopicPartition};
use sim_tools::tools::KafkaRelease;

use super::build::Blueprint;
use super::delays::Delays;
use super::state_change::shown;
use super::zookeeper::MetadataUpdates;
use super::{StateChange, metadata_records};
use crate::recorded::CLEAR_ELR_RECORD;

/// The events that are compared with a recording.
#[derive(Debug, Default)]
pub(super) struct Observations {
    /// Each new value of leader, epoch and ISR.
    pub(super) changes: Vec<StateChange>,
    /// The metadata log.
    pub(super) metadata: Vec<MetadataRecord>,
    /// Its length when settings were changed last.
    configured: usize,
    /// Truncations: the broker, the partition, and the new end.
    pub(super) truncations: Vec<(BrokerId, TopicPartition, Offset)>,
    /// The number of times that each broker has ended.
    pub(super) ends: BTreeMap<BrokerId, usize>,
    /// The number of times that each separate controller has ended.
    pub(super) controller_ends: BTreeMap<NodeId, usize>,
    /// The number of committed entries of a quorum that were noted.
    read: usize,
    /// All states of each partition with their times, the current one last.
    pub(super) states: BTreeMap<Partition, Vec<(Span, PartitionState)>>,
    /// The time of the last step.
    pub(super) now: Span,
    updates: MetadataUpdates,
    /// The brokers in hybrid mode. The model keeps this outside of their registrations.
    hybrid: Vec<BrokerId>,
}

impl Observations {
    /// Returns the observations of a new cluster.
    pub(super) fn new(blueprint: &Blueprint) -> Self {
        let mut metadata =
            metadata_records::features(KafkaRelease::of(ControlPlane::Kraft, blueprint.head.version.line()));
        if blueprint.config().controller_rules().elr().is_on() {
            // Kafka: a new cluster with ELR has a cluster-wide value, which overrides the files of the brokers.
            metadata.push(metadata_records::config(None, MIN_ISR, "1"));
        }
        Self {
            metadata,
            ..Self::default()
        }
    }

    /// Notes a record for each setting of a topic, or of all brokers.
    pub(super) fn configured(&mut self, topic: Option<&str>, set: &[(String, String)]) {
        let written = set
            .iter()
            .map(|(name, value)| metadata_records::config(topic, name, value));
        self.metadata.extend(written);
        self.configured = self.metadata.len();
    }

    /// Removes the records since then that clear an ELR. Kafka writes none if a new topic follows the setting of all brokers.
    pub(super) fn created(&mut self) {
        let later = self.metadata.split_off(self.configured);
        let others = later.into_iter().filter(|record| record.kind != CLEAR_ELR_RECORD);
        self.metadata.extend(others);
    }

    /// Notes a fact about a broker or the controller.
    pub(super) fn note(&mut self, blueprint: &Blueprint, delays: &mut Delays, at: Node, fact: &Fact) {
        match (at, fact) {
            (_, Fact::Wrote(_)) if blueprint.config().has_quorum() => {}
            // The epoch of a controller that never fails is 1.
            (_, Fact::Wrote(record)) => self.written(blueprint, delays, record, 1),
            (Node::Broker(id), Fact::Truncated { partition, to, .. }) => {
                self.truncations
                    .push((id, blueprint.name(*partition), Offset(i64::from(to.0))));
            }
            (_, Fact::Upgrade(_)) if !blueprint.config().has_quorum() => self.note_level(fact, 1),
            (Node::Broker(id), Fact::Ended) => *self.ends.entry(id).or_default() += 1,
            _ => {}
        }
    }

    /// Notes the new committed entries of a quorum.
    pub(super) fn committed(&mut self, blueprint: &Blueprint, delays: &mut Delays, world: &World<'_>) {
        let Value::Committed(committed) = world.get(Slot::Committed) else {
            return;
        };
        for committed in &committed.ledger.committed[self.read..] {
            self.read += 1;
            let epoch = committed.entry.epoch.signed();
            match &committed.entry.content {
                Content::LeaderChange(leader) => {
                    if let Node::Voter(id) = blueprint.config().roster().node(*leader) {
                        delays.leads(NodeId(id.0));
                    }
                }
                Content::Decision(decision) => {
                    for fact in &decision.facts {
                        self.note_level(fact, epoch);
                        if let Fact::Wrote(record) = fact {
                            self.written(blueprint, delays, record, epoch);
                        }
                    }
                }
                Content::Metadata(_) | Content::Voters(_) | Content::Merged(_) => {}
            }
        }
    }

    /// Notes the changes in the metadata of brokers with ZooKeeper.
    pub(super) fn updated(&mut self, blueprint: &Blueprint, delays: &mut Delays, timed: &Timed<'_, Kafka>) {
        let brokers = MigrationView::of(&timed.world)
            .into_iter()
            .flat_map(|view| view.brokers);
        self.hybrid = brokers
            .filter(|(_, broker)| broker.mode == Mode::Hybrid)
            .map(|(id, _)| id)
            .collect();
        for change in self.updates.note(blueprint, timed) {
            delays.hints.reached(&change.partition, &change.state);
            self.changes.push(change);
        }
    }

    fn note_level(&mut self, fact: &Fact, epoch: i32) {
        // Kafka keeps `kraft.version` in a control record of the quorum.
        if let Fact::Upgrade(UpgradeFact::Wrote(UpgradeRecord::Level(feature, level))) = fact
            && *feature != Feature::Kraft
        {
            let record = metadata_records::feature_level(feature.name(), *level);
            self.metadata.push(MetadataRecord { epoch, ..record });
        }
    }

    fn written(&mut self, blueprint: &Blueprint, delays: &mut Delays, record: &LogRecord, epoch: i32) {
        delays.written(record);
        let written = metadata_records::written(blueprint, record, &self.hybrid);
        self.metadata
            .extend(written.map(|record| MetadataRecord { epoch, ..record }));
        // In a migration, `updated` notes the changes of both controllers.
        if blueprint.config().migration.is_some() {
            return;
        }
        let (partition, state) = match record {
            LogRecord::Partition(partition, state) => (*partition, state.clone()),
            LogRecord::PartitionChange(partition, change) => {
                match self.states.get(partition).and_then(|all| all.last()) {
                    Some((_, state)) => (*partition, change.merged(state)),
                    None => return,
                }
            }
            LogRecord::RegisterBroker(..) | LogRecord::BrokerChange(..) => return,
            LogRecord::Topic(_) | LogRecord::RemoveTopic(_) | LogRecord::Config(..) => return,
            LogRecord::ClearElr(_) | LogRecord::Directories(..) => return,
        };
        let (name, shown) = (blueprint.name(partition), shown(&state));
        let history = self.states.entry(partition).or_default();
        let before = history.last().map(|(_, state)| self::shown(state));
        history.push((self.now, state));
        if before.as_ref() != Some(&shown) {
            delays.hints.reached(&name, &shown);
            self.changes.push(StateChange {
                partition: name,
                state: shown,
            });
        }
    }
}
