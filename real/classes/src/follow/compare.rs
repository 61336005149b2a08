//! Compares the state of the model with that of Kafka's classes.

use std::collections::BTreeMap;

use models::metadata::{PartitionState, Recovery};
use models::state::log::Log;
use models::state::replica::{Replica as ModelReplica, Role};
use models::terms::ids::{BrokerEpoch, BrokerId, Brokers, LeaderEpoch, Listed, Offset, Partition, RecordId};
use sim_core::words::joined;

use super::model::Model;
use crate::cluster::{Cluster, Replica};

/// A value that is compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Aspect {
    /// The controller's state of a broker, and whether the step has registered a new process.
    Registration,
    /// The controller's state of a partition.
    PartitionState,
    Role,
    LeaderEpoch,
    Isr,
    Proposal,
    Records,
    HighWatermark,
    LogStart,
    EpochCache,
}

impl Aspect {
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Registration => "registration",
            Self::PartitionState => "state at the controller",
            Self::Role => "role",
            Self::LeaderEpoch => "leader epoch",
            Self::Isr => "ISR",
            Self::Proposal => "proposal",
            Self::Records => "records",
            Self::HighWatermark => "high watermark",
            Self::LogStart => "log start offset",
            Self::EpochCache => "epoch cache",
        }
    }
}

/// A value in which the model and Kafka's classes disagree.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mismatch {
    pub aspect: Aspect,
    /// It is `None` for the controller's state of a partition.
    pub broker: Option<BrokerId>,
    /// It is `None` for a registration.
    pub partition: Option<Partition>,
    pub model: String,
    pub kafka: String,
}

impl Mismatch {
    /// Returns the name of the value, such as `broker 2, p0: high watermark`.
    pub fn name(&self) -> String {
        let broker = self.broker.map(|id| format!("broker {id}"));
        let places = broker.into_iter().chain(self.partition.map(|own| own.to_string()));
        format!("{}: {}", joined(places, ", "), self.aspect.name())
    }
}

/// The last broker epochs of each broker in the model and in Kafka. They count differently, so only their changes are compared.
pub(super) type Epochs = BTreeMap<BrokerId, (BrokerEpoch, u32)>;

/// The compared values of a loaded replica.
#[derive(PartialEq, Eq)]
struct View {
    /// The ISR and the proposal of a leader, in ascending order.
    leadership: Option<(Brokers, Brokers)>,
    leader_epoch: LeaderEpoch,
    /// The records with a valid checksum in its files, with the offsets and epochs that they have there.
    records: Vec<(Offset, RecordId, LeaderEpoch)>,
    end: Offset,
    high_watermark: Offset,
    start: Offset,
    epochs: Vec<(LeaderEpoch, Offset)>,
}

/// Returns all values that differ.
pub(super) fn states(model: Model<'_>, kafka: &Cluster, epochs: &mut Epochs) -> Vec<Mismatch> {
    let config = model.config();
    let mut mismatches: Vec<Mismatch> = config
        .broker_ids()
        .filter_map(|id| registration(model, kafka, id, epochs))
        .collect();
    for (partition, state) in model.metadata().partitions() {
        let (of_model, of_kafka) = (normalised(state), normalised(&kafka.partitions[&partition]));
        if of_model != of_kafka {
            mismatches.push(Mismatch {
                aspect: Aspect::PartitionState,
                broker: None,
                partition: Some(partition),
                model: text_of(&of_model),
                kafka: text_of(&of_kafka),
            });
        }
        for id in config.broker_ids() {
            mismatches.extend(replica(model, kafka, id, partition));
        }
    }
    mismatches
}

pub(super) fn sorted(ids: impl IntoIterator<Item = BrokerId>) -> Brokers {
    let mut ids: Brokers = ids.into_iter().collect();
    ids.sort_unstable();
    ids
}

fn registration(model: Model<'_>, kafka: &Cluster, id: BrokerId, epochs: &mut Epochs) -> Option<Mismatch> {
    let of_model = model.registration(id);
    let (epoch, state) = kafka.broker(id).registration?;
    let now = (of_model.epoch, epoch);
    let last = epochs.insert(id, now).unwrap_or(now);
    let (of_model, of_kafka) = ((of_model.state, last.0 != now.0), (state, last.1 != now.1));
    let text = |(state, is_new)| format!("{state}{}", if is_new { ", with a new epoch" } else { "" });
    (of_model != of_kafka).then(|| Mismatch {
        aspect: Aspect::Registration,
        broker: Some(id),
        partition: None,
        model: text(of_model),
        kafka: text(of_kafka),
    })
}

/// The harness fixes the order of Java's sets, so that of an ISR is not the one of a real cluster.
pub(super) fn normalised(state: &PartitionState) -> PartitionState {
    PartitionState {
        isr: sorted(state.isr.iter().copied()),
        elr: sorted(state.elr.iter().copied()),
        ..state.clone()
    }
}

/// Adds the fields that the text of a state leaves out.
fn text_of(state: &PartitionState) -> String {
    let last_known = state
        .last_known_elr
        .first()
        .map(|id| format!(" last known leader {id}"));
    let recovery = match state.recovery {
        Recovery::Recovering => " recovering",
        Recovery::Recovered => "",
    };
    format!(
        "{state} {}{}{recovery}",
        state.partition_epoch,
        last_known.unwrap_or_default()
    )
}

fn replica(model: Model<'_>, kafka: &Cluster, id: BrokerId, partition: Partition) -> Vec<Mismatch> {
    let slots = model.replica(id, partition).zip(model.log(id, partition));
    let of_model = slots.and_then(|(replica, log)| View::of_model(replica, log));
    let of_kafka = kafka
        .replica(id, partition)
        .map(|own| View::of_kafka(own, kafka, id, partition));
    let [of_model, of_kafka] = [of_model, of_kafka].map(|view| {
        if kafka.broker(id).disks.has_had_fault {
            view.map(View::without_epochs_below_start)
        } else {
            view
        }
    });
    if of_model == of_kafka {
        return Vec::new();
    }
    let (of_model, of_kafka) = (texts(of_model.as_ref()), texts(of_kafka.as_ref()));
    // If the roles differ, only the values that both have are listed.
    let both = of_model.into_iter().filter_map(|(aspect, model)| {
        let kafka = of_kafka.get(&aspect).filter(|kafka| **kafka != model)?.clone();
        Some(Mismatch {
            aspect,
            broker: Some(id),
            partition: Some(partition),
            model,
            kafka,
        })
    });
    both.collect()
}

fn texts(view: Option<&View>) -> BTreeMap<Aspect, String> {
    let Some(view) = view else {
        return BTreeMap::from([(Aspect::Role, "offline".to_owned())]);
    };
    let listed = |items: Vec<String>| {
        if items.is_empty() {
            "none".to_owned()
        } else {
            items.join(" ")
        }
    };
    let records = view
        .records
        .iter()
        .map(|(offset, record, epoch)| format!("[{record}@{offset} {epoch}]"));
    let after_last = view.records.last().map_or(view.start, |(offset, ..)| offset.plus(1));
    let records = records.chain((view.end != after_last).then(|| format!("ends at {}", view.end)));
    let epochs = view.epochs.iter().map(|(epoch, start)| format!("{epoch}@{start}"));
    let role = if view.leadership.is_some() {
        "leader"
    } else {
        "follower"
    };
    let mut texts = BTreeMap::from([
        (Aspect::Role, role.to_owned()),
        (Aspect::LeaderEpoch, view.leader_epoch.to_string()),
        (Aspect::Records, listed(records.collect())),
        (Aspect::HighWatermark, view.high_watermark.to_string()),
        (Aspect::LogStart, view.start.to_string()),
        (Aspect::EpochCache, listed(epochs.collect())),
    ]);
    if let Some((isr, proposal)) = &view.leadership {
        let proposal = (!proposal.is_empty()).then(|| Listed(proposal).to_string());
        texts.insert(Aspect::Isr, Listed(isr).to_string());
        texts.insert(Aspect::Proposal, listed(proposal.into_iter().collect()));
    }
    texts
}

fn records_in_files(log: &Log) -> Vec<(Offset, RecordId, LeaderEpoch)> {
    if !log.has_irregular_files() {
        return log.records(log.start(), log.end()).collect();
    }
    let entries = log.files().into_iter().flat_map(|file| file.entries);
    let batches = entries.filter(|entry| !entry.is_invalid()).map(|entry| entry.as_read());
    let records = batches.flat_map(|batch| {
        let each = batch.records.iter().enumerate();
        each.map(|(at, record)| (batch.base.plus(at), *record, batch.epoch))
            .collect::<Vec<_>>()
    });
    records.filter(|(offset, ..)| *offset >= log.start()).collect()
}

impl View {
    fn of_model(replica: &ModelReplica, log: &Log) -> Option<Self> {
        let leadership = match &replica.role {
            Role::Offline => return None,
            Role::Follower(_) => None,
            Role::Leader(leading) => {
                let proposed = leading.pending.iter().flat_map(|proposal| proposal.brokers());
                Some((sorted(leading.isr.iter().copied()), sorted(proposed)))
            }
        };
        Some(Self {
            leadership,
            leader_epoch: replica.leader_epoch,
            records: records_in_files(log),
            end: log.end(),
            high_watermark: log.high_watermark(),
            start: log.start(),
            epochs: log.epochs().to_vec(),
        })
    }

    fn of_kafka(replica: &Replica, cluster: &Cluster, id: BrokerId, partition: Partition) -> Self {
        let records = cluster
            .records(id, partition)
            .iter()
            .filter(|stored| stored.offset >= replica.start);
        Self {
            leadership: replica
                .leadership
                .as_ref()
                .map(|own| (own.isr.clone(), own.proposal.clone())),
            leader_epoch: replica.leader_epoch,
            records: records
                .map(|stored| (stored.offset, stored.record, stored.epoch))
                .collect(),
            end: replica.end,
            high_watermark: replica.high_watermark,
            start: replica.start,
            epochs: replica.epochs.clone(),
        }
    }

    /// After a fault that raises the log start offset, Kafka keeps the epochs below it until a deletion. No response depends on them.
    fn without_epochs_below_start(mut self) -> Self {
        let begun = self.epochs.partition_point(|(_, begun)| *begun <= self.start);
        if let Some(current) = begun.checked_sub(1) {
            self.epochs[current].1 = self.start;
            self.epochs.drain(..current);
        }
        self
    }
}
