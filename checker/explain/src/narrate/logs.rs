//! Shows the logs of a world: the controller's decision per partition, and log, LEO and HW per replica.

use std::collections::BTreeMap;
use std::fmt;

use checker::damage::{Flaws, is_cut_off, is_in_gap, offsets_text};
use checker::properties::shared::{ledger, log};
use models::World;
use models::metadata::PartitionState;
use models::state::log::Log;
use models::state::replica::Role;
use models::state::slots::{Slot, Value};
use models::terms::Batch;
use models::terms::ids::{BrokerId, Brokers, LeaderEpoch, Listed, Offset, Partition};
use models::world::authority;
use sim_core::words::joined;

use super::names::or_none;

/// Role of a replica.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mark {
    /// It accepts appends.
    Leader,
    /// It fetches from the leader.
    Follower,
    /// Its process is down, or it is not loaded.
    Offline,
}

/// One replica.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReplicaLog {
    pub broker: BrokerId,
    /// Its role in its own view.
    pub mark: Mark,
    /// Batches of its log.
    pub batches: Vec<Batch>,
    /// Log end offset.
    pub end: Offset,
    /// Its own high watermark.
    pub high_watermark: Offset,
    /// Remark about a state that stands out.
    pub note: Option<String>,
    /// Its damaged batches and its gaps. They are empty if `batches` is left out.
    pub flaws: Flaws,
}

/// One partition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PartitionLogs {
    /// Partition name.
    pub name: String,
    /// Leader epoch of the controller's latest decision.
    pub epoch: LeaderEpoch,
    pub leader: Option<BrokerId>,
    pub isr: Brokers,
    pub elr: Brokers,
    /// `min.insync.replicas`.
    pub min_isr: u8,
    /// Replicas by broker ID.
    pub replicas: Vec<ReplicaLog>,
}

/// Logs of all partitions that exist.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogsView(pub Vec<PartitionLogs>);

impl LogsView {
    /// Reads the logs of a world.
    pub fn of(world: &World<'_>) -> Self {
        let with_batches = |partition| {
            let mut logs = PartitionLogs::without_batches(world, partition)?;
            for replica in &mut logs.replicas {
                let log = log(world, replica.broker, partition)?;
                let ledger = ledger(world.get(Slot::Ledger));
                let is_kept = |batch: &&Batch| !is_cut_off(ledger, partition, log, Offset(batch.end().0 - 1));
                let local = log.batches().iter().filter(|batch| batch.base >= log.local_base());
                replica.batches = local.filter(is_kept).cloned().collect();
                replica.flaws = Flaws::of(log, usize::MAX);
            }
            Some(logs)
        };
        Self(world.config().all_partitions().filter_map(with_batches).collect())
    }
}

impl PartitionLogs {
    /// Reads one partition, if it exists. Leaves the batches of its replicas empty, so that long logs cost no time.
    pub fn without_batches(world: &World<'_>, partition: Partition) -> Option<Self> {
        let (config, cluster) = (world.config(), authority(world));
        let state = cluster.partition(partition)?;
        let settings = cluster.topic(config.placed(partition).topic);
        let mut ids = state.replicas.clone();
        ids.sort_unstable();
        Some(Self {
            name: config.partition_name(partition),
            epoch: state.leader_epoch,
            leader: state.leader,
            isr: state.isr.clone(),
            elr: state.elr.clone(),
            min_isr: settings.map_or(1, |settings| settings.min_isr),
            replicas: ids
                .iter()
                .filter_map(|id| replica(world, *id, partition, state))
                .collect(),
        })
    }
}

fn replica(world: &World<'_>, id: BrokerId, partition: Partition, state: &PartitionState) -> Option<ReplicaLog> {
    let own = log(world, id, partition)?;
    let Value::Replica(replica) = world.get(Slot::Replica(id, partition)) else {
        return None;
    };
    let mark = match replica.role {
        Role::Leader(_) => Mark::Leader,
        Role::Follower(_) => Mark::Follower,
        Role::Offline => Mark::Offline,
    };
    let leader = state
        .leader
        .filter(|leader| *leader != id)
        .and_then(|leader| log(world, leader, partition));
    let note = match (mark, leader) {
        (Mark::Offline, _) if replica.has_failed_log => Some("its log directory is offline".into()),
        (Mark::Offline, _) => Some("down".into()),
        (Mark::Leader | Mark::Follower, _) if replica.leader_epoch < state.leader_epoch => {
            Some(format!("knows epoch {} only", replica.leader_epoch.0))
        }
        (Mark::Leader | Mark::Follower, leader) => leader.and_then(|leader| behind(own, leader)),
    };
    let outside = !state.isr.contains(&id) && mark != Mark::Offline;
    let remote = (own.start() < own.local_base()).then(|| format!("on its disk from offset {}", own.local_base()));
    let last_deleted = Offset(own.start().0.saturating_sub(1));
    let is_raised = is_cut_off(ledger(world.get(Slot::Ledger)), partition, own, last_deleted);
    let raised = is_raised.then(|| format!("lacks all below offset {}", own.start()));
    let notes = [outside.then(|| "not in the ISR".to_owned()), note, remote, raised];
    let note = notes
        .into_iter()
        .flatten()
        .reduce(|earlier, later| format!("{earlier}, {later}"));
    Some(ReplicaLog {
        broker: id,
        mark,
        batches: Vec::new(),
        end: own.end(),
        high_watermark: own.high_watermark(),
        note,
        flaws: Flaws::default(),
    })
}

/// Returns the first offset at which two logs have different records. Offsets before the first batch of a log do not count.
fn first_difference(own: &Log, leader: &Log) -> Option<Offset> {
    let first = |log: &Log| log.batches().first().map_or(log.end(), |batch| batch.base);
    let (from, end) = (first(own).max(first(leader)), own.end().min(leader.end()));
    let is_equal_below = |to: Offset| own.sum(from, to).is_some_and(|sum| leader.sum(from, to) == Some(sum));
    // Bisects by checksums. They are unknown beyond a torn batch.
    let (mut equal, mut unknown) = (from.0, end.0);
    while equal < unknown {
        let middle = unknown - (unknown - equal) / 2;
        if is_equal_below(Offset(middle)) {
            equal = middle;
        } else {
            unknown = middle - 1;
        }
    }
    let mut rest = (equal..end.0).map(Offset);
    // Damage and gaps have their own marks.
    let record = |log: &Log, offset| {
        let batch = log.batch_covering(offset)?;
        Some((batch.records[(offset.0 - batch.base.0) as usize], batch.epoch))
    };
    let is_skipped = |offset| is_in_gap(own, offset) || is_in_gap(leader, offset);
    rest.find(|offset| record(own, *offset) != record(leader, *offset) && !is_skipped(*offset))
}

fn behind(own: &Log, leader: &Log) -> Option<String> {
    if let Some(offset) = first_difference(own, leader) {
        return Some(format!("another record than the leader's at offset {offset}"));
    }
    match (
        leader.end().0.checked_sub(own.end().0),
        leader.high_watermark() > own.high_watermark(),
    ) {
        (None, _) => Some("ahead of the leader".into()),
        (Some(0), true) => Some("behind by one fetch".into()),
        (Some(0), false) => None,
        (Some(1), _) => Some("behind by one record".into()),
        (Some(records), _) => Some(format!("behind by {records} records")),
    }
}

impl ReplicaLog {
    /// `|m1 e0|m2 m3 e1|`; an empty log is `|`. With flaws: `|m1 e0 (damaged body)|(gap: offset 1)|m3 e1|`.
    fn batches_text(&self) -> String {
        let batches = self.batches.iter().map(|batch| {
            let damage = self.flaws.damage_at(batch.base);
            let damage = damage.map_or_else(String::new, |damage| format!(" (damaged {})", damage.name()));
            let records = joined(&batch.records, " ");
            (batch.base, format!("{records} {}{damage}|", batch.epoch))
        });
        let gaps = self.flaws.gaps.iter();
        let gaps = gaps.map(|gap| (gap.start, format!("(gap: {})|", offsets_text(gap))));
        let cells: BTreeMap<Offset, String> = batches.chain(gaps).collect();
        format!("|{}", cells.into_values().collect::<String>())
    }
}

impl fmt::Display for Mark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            Self::Leader => "L",
            Self::Follower => "F",
            Self::Offline => "-",
        })
    }
}

impl fmt::Display for LogsView {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|partition| write!(f, "{partition}"))
    }
}

impl fmt::Display for PartitionLogs {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, epoch, leader) = (&self.name, self.epoch.0, or_none(self.leader));
        write!(f, "{name}  epoch {epoch}  leader {leader}  isr {}", Listed(&self.isr))?;
        if !self.elr.is_empty() {
            write!(f, "  elr {}", Listed(&self.elr))?;
        }
        writeln!(f, "  min.insync.replicas {}", self.min_isr)?;
        let broker_width = self
            .replicas
            .iter()
            .map(|r| r.broker.to_string().len())
            .max()
            .unwrap_or(0);
        let log_width = self
            .replicas
            .iter()
            .map(|r| r.batches_text().len())
            .max()
            .unwrap_or(0)
            .max(17);
        for replica in &self.replicas {
            let (id, log) = (replica.broker.to_string(), replica.batches_text());
            write!(f, "  broker {id:<broker_width$} {}  {log:<log_width$}  ", replica.mark)?;
            write!(f, "LEO {}  HW {}", replica.end, replica.high_watermark)?;
            match &replica.note {
                Some(note) => writeln!(f, "   <- {note}")?,
                None => writeln!(f)?,
            }
        }
        Ok(())
    }
}
