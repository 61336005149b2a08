//! Finds acknowledged records that no leader can have any more, and the reason of their loss.
//!
//! A property ends with its first violation, and exempts the losses that Kafka allows. [`Acknowledged`] counts all records.
//! Deleted records and topics do not count.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use models::fact::{Fact, Stored};
use models::replication::{read_remote, remote_store};
use models::state::broker::Stage;
use models::state::ledger::{Excuse, Ledger, Promises};
use models::state::log::Log;
use models::state::replica::Role;
use models::state::slots::{Slot, Value};
use models::terms::disks::{Damage, DirectoryChange, DiskEvent};
use models::terms::ids::{BrokerId, Brokers, LeaderEpoch, Node, Offset, Partition, RecordId};
use models::terms::{Acks, Choice, Event};
use models::world::authority;
use models::{Kafka, World};
use sim_core::{Action, Op, Scratch};

use crate::copies::Copies;
pub use crate::copies::{CopyLossCause, Exclusion, LostCopy};
use crate::damage::{Harm, destroys_records, is_cut_off, is_in_gap};
use crate::properties::shared::{ledger, log};
use crate::spread::Spread;

/// The way in which a disk lost records.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum DiskLoss {
    /// The records were not flushed when the host lost power.
    Power,
    /// The disk was replaced by an empty one.
    Wipe,
    /// An earlier copy replaced the log directory.
    Restore,
    /// The log directory left `log.dirs`.
    Drop,
}

/// The reason why a record is gone.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Reason {
    /// The producer used `acks=1`, and the leader failed before a follower had the record.
    LeaderOnly,
    /// An unclean election chose this broker, which did not have the record.
    Unclean(BrokerId),
    /// Disks lost the record.
    Disks {
        brokers: Brokers,
        /// The way in which the last of them lost it.
        how: DiskLoss,
        /// Whether one of them was the only replica in sync at that time.
        was_alone: bool,
    },
    /// No disk lost the record: the protocol did.
    Protocol,
    /// The leader of a tiered partition has passed the record with its log start, or cannot read it from the remote store.
    RemoteLog,
    /// Silent damage or a defect has harmed the files of a replica. The list is empty if that was before the first noted action.
    Files(Vec<Harm>),
}

/// The state of a missing record.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Fate {
    /// No replica that can still lead has the record.
    Gone {
        reason: Reason,
        /// Whether `acks` and `min.insync.replicas` promised to keep the record in this case.
        promised: bool,
    },
    /// The partition has no leader. These replicas have the record.
    Unreadable(Brokers),
    /// The leader has a damaged batch or a gap in its place. These followers have the record, but no consumer gets it from them.
    Hidden { holders: Brokers, harms: Vec<Harm> },
}

/// An acknowledged record that consumers cannot read.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Missing {
    pub partition: Partition,
    /// The offset in the response to the producer.
    pub offset: Offset,
    pub record: RecordId,
    /// Its state.
    pub fate: Fate,
}

/// Records that a step has removed from a log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Removal<'f> {
    pub broker: BrokerId,
    pub partition: Partition,
    pub records: &'f [Stored],
    pub cause: CopyLossCause,
}

impl<'f> Removal<'f> {
    /// Returns the removal that a fact of this action announces. `world` is the state after the action.
    pub fn of(world: &World<'_>, node: Node, fact: &'f Fact, action: &Action<Kafka>) -> Option<Self> {
        let Node::Broker(broker) = node else { return None };
        let (partition, records, truncated_to) = match fact {
            Fact::Truncated {
                partition, to, records, ..
            } => (*partition, records, Some(*to)),
            Fact::Lost { partition, records, .. } => (*partition, records, None),
            Fact::Disk(partition, fact) => {
                return (destroys_records(fact.effect) && !fact.records.is_empty()).then(|| Self {
                    broker,
                    partition: *partition,
                    records: &fact.records,
                    cause: CopyLossCause::Files(fact.effect),
                });
            }
            _ => return None,
        };
        let leader = authority(world).partition(partition).and_then(|state| state.leader);
        let cause = CopyLossCause::of(action, truncated_to, leader.filter(|leader| *leader != broker));
        (!records.is_empty()).then_some(Self {
            broker,
            partition,
            records,
            cause,
        })
    }
}

/// An acknowledged record.
#[derive(Clone, Debug)]
struct Acked {
    offset: Offset,
    acks: Acks,
    /// The reason of its loss, from the first leader without it.
    lost: Option<(Reason, bool)>,
}

/// All records that producers got a successful response for.
#[derive(Clone, Debug, Default)]
pub struct Acknowledged {
    records: BTreeMap<Partition, BTreeMap<RecordId, Acked>>,
    /// The latest election of each partition.
    elections: BTreeMap<Partition, (LeaderEpoch, Choice)>,
    /// The last loss of each replica.
    disks: Disks,
    copies: Copies,
    spread: Spread,
}

/// The last loss of each replica: its way, and whether no other replica was in sync.
type Disks = BTreeMap<(BrokerId, Partition), (DiskLoss, bool)>;

impl Acknowledged {
    /// Returns the acknowledged records in the ledger of this world, one for each offset.
    pub fn of(world: &World<'_>) -> Self {
        let ledger = ledger(world.get(Slot::Ledger));
        let mut records = BTreeMap::new();
        for partition in world.config().all_partitions() {
            let promises = ledger.promises(partition);
            let acked = acknowledgements(promises).map(|(offset, record, acks)| {
                let lost = None;
                (record, Acked { offset, acks, lost })
            });
            records.insert(partition, acked.collect());
        }
        Self {
            records,
            spread: Spread::of(world, ledger),
            ..Self::default()
        }
    }

    /// Returns the acknowledged records of a partition, in the order in which producers created them.
    pub fn records(&self, partition: Partition) -> impl Iterator<Item = RecordId> + '_ {
        self.records
            .get(&partition)
            .into_iter()
            .flatten()
            .map(|(record, _)| *record)
    }

    /// Notes the facts of the last action.
    pub fn note(&mut self, world: &World<'_>, scratch: &Scratch<Kafka>, action: &Action<Kafka>) {
        for (_, op) in &scratch.ops {
            if let Op::Record(node, fact) = op {
                self.note_copies(world, *node, fact, action);
                self.fact(world, *node, fact, action);
            }
        }
        self.spread.note_action(world, action);
        for adoption in &self.spread.adoptions {
            for stored in &adoption.records {
                let record = (adoption.partition, stored.record);
                self.copies
                    .note_removal(record, adoption.broker, adoption.cause.clone());
            }
        }
    }

    /// Returns the records that followers have deleted in the last action, because damage had raised their leader's log start
    /// offset. No fact announces them.
    pub fn adoptions(&self) -> impl Iterator<Item = Removal<'_>> {
        self.spread.adoptions.iter().map(|adoption| Removal {
            broker: adoption.broker,
            partition: adoption.partition,
            records: &adoption.records,
            cause: adoption.cause.clone(),
        })
    }

    /// Returns the fate of each copy of a missing record, by broker.
    pub fn copies(&self, world: &World<'_>, missing: &Missing) -> Vec<LostCopy> {
        let holders = holders(world, missing.partition, missing.offset, missing.record);
        let mut copies = self.copies.of(world, (missing.partition, missing.record), &holders);
        let harms = self.spread.harms(missing.partition, missing.record);
        for broker in world.config().placed(missing.partition).hosts.iter().copied() {
            let has_gap = log(world, broker, missing.partition).is_some_and(|log| is_in_gap(log, missing.offset));
            let is_harmed = harms.iter().any(|harm| harm.brokers.contains(&broker));
            if !harms.is_empty() && has_gap && !is_harmed && copies.iter().all(|copy| copy.broker != broker) {
                copies.push(LostCopy {
                    broker,
                    exclusion: None,
                    removal: Some(CopyLossCause::Skipped),
                });
            }
        }
        copies.sort_by_key(|copy| copy.broker);
        copies
    }

    /// Notes the replicas that may be elected, and the copies of acknowledged records that a broker has removed.
    fn note_copies(&mut self, world: &World<'_>, node: Node, fact: &Fact, action: &Action<Kafka>) {
        if let Fact::Decided {
            partition, electable, ..
        } = fact
        {
            self.copies.note_electable(world, *partition, electable);
        }
        let Some(removal) = Removal::of(world, node, fact, action) else {
            return;
        };
        let acked = self.records.get(&removal.partition);
        for stored in removal.records {
            // A follower that truncates a batch with a damaged offset has never had the record at its true one.
            let is_copy = |acked: &Acked| stored.offset.0 != acked.offset.0 + Damage::OFFSET_RAISE;
            if acked.and_then(|acked| acked.get(&stored.record)).is_some_and(is_copy) {
                let record = (removal.partition, stored.record);
                let is_harmed = !self.spread.harms(removal.partition, stored.record).is_empty();
                let replica = (removal.broker, removal.partition);
                let cause = if is_harmed && self.spread.was_committed_at(replica, stored.offset) {
                    removal.cause.clone().below_high_watermark()
                } else {
                    removal.cause.clone()
                };
                self.copies.note_removal(record, removal.broker, cause);
            }
        }
    }

    fn fact(&mut self, world: &World<'_>, node: Node, fact: &Fact, action: &Action<Kafka>) {
        match (node, fact) {
            (
                _,
                Fact::Acked {
                    partition,
                    acks,
                    base,
                    records,
                },
            ) if *acks != Acks::None => {
                let buried = &ledger(world.get(Slot::Ledger)).promises(*partition).buried;
                let known = self.records.entry(*partition).or_default();
                for (at, record) in records
                    .iter()
                    .enumerate()
                    .filter(|(_, record)| !buried.contains(record))
                {
                    let (offset, acks, lost) = (base.plus(at), *acks, None);
                    known.insert(*record, Acked { offset, acks, lost });
                }
            }
            (
                _,
                Fact::Decided {
                    partition,
                    epoch,
                    choice,
                    ..
                },
            ) => {
                let latest = self.elections.entry(*partition).or_insert((*epoch, *choice));
                if *epoch > latest.0 {
                    *latest = (*epoch, *choice);
                }
            }
            (Node::Broker(leader), Fact::Led { partition, .. }) => self.led(world, leader, *partition),
            (Node::Broker(broker), Fact::Lost { partition, .. }) => {
                let how = disk_loss(action);
                let state = authority(world).partition(*partition);
                let was_alone = state.is_some_and(|state| state.isr[..] == [broker]);
                self.disks.insert((broker, *partition), (how, was_alone));
            }
            (Node::Broker(broker), Fact::Disk(partition, fact)) => {
                self.spread.note_fact(world, (broker, *partition), fact);
            }
            (_, Fact::Deleted(partition)) => {
                self.records.remove(partition);
            }
            (Node::Broker(leader), Fact::Purged { partition, below, .. }) => {
                let Some(log) = log(world, leader, *partition) else {
                    return;
                };
                // A record that was lost before is not deleted on purpose.
                let known = self.records.entry(*partition).or_default();
                known.retain(|record, acked| {
                    let is_remote = acked.offset < log.local_base() && acked.lost.is_none();
                    acked.offset >= *below || !(is_remote || has(log, acked.offset, *record))
                });
            }
            _ => {}
        }
    }

    /// Notes the records that a new leader does not have.
    fn led(&mut self, world: &World<'_>, leader: BrokerId, partition: Partition) {
        let Some(log) = log(world, leader, partition) else {
            return;
        };
        let ledger = ledger(world.get(Slot::Ledger));
        let choice = self
            .elections
            .get(&partition)
            .map_or(Choice::Clean, |(_, choice)| *choice);
        let disks = &self.disks;
        for (record, acked) in self.records.get_mut(&partition).into_iter().flatten() {
            if can_read(world, partition, log, acked.offset, *record) {
                acked.lost = None;
            } else if acked.lost.is_none() {
                let at = (partition, acked.offset, *record);
                let of_replicas = || reason(ledger, (disks, &self.copies), at, acked.acks, (Some(leader), choice));
                let known = file_loss(ledger, &self.spread, at, acked.acks).or_else(|| remote_loss(log, acked));
                acked.lost = Some(known.unwrap_or_else(of_replicas));
                let holders = holders(world, partition, acked.offset, *record);
                self.copies.note_holders(world, (partition, *record), &holders);
            }
        }
    }

    /// Returns the acknowledged records that consumers cannot read in this state, by partition and offset.
    pub fn missing(&self, world: &World<'_>) -> Vec<Missing> {
        let mut missing = Vec::new();
        for (partition, records) in &self.records {
            let Some(state) = authority(world).partition(*partition) else {
                continue;
            };
            let leader = state.leader.filter(|leader| leads(world, *leader, *partition));
            let replicas = match leader {
                Some(leader) => vec![leader],
                None => state.replicas.to_vec(),
            };
            let logs = replicas
                .iter()
                .filter_map(|id| Some((*id, log(world, *id, *partition)?)));
            let logs: Vec<(BrokerId, &Log)> = logs.collect();
            let absent = |(record, acked): &(&RecordId, &Acked)| {
                leader.is_none()
                    || logs
                        .iter()
                        .all(|(_, log)| !can_read(world, *partition, log, acked.offset, **record))
            };
            let absent: Vec<(&RecordId, &Acked)> = records.iter().filter(absent).collect();
            if absent.is_empty() {
                continue;
            }
            let logs: Vec<_> = logs.into_iter().map(|(id, log)| (id, log, readable(log))).collect();
            for (record, acked) in absent {
                let is_remote = |log: &Log| {
                    acked.offset < log.local_base() && can_read(world, *partition, log, acked.offset, *record)
                };
                let holders = logs
                    .iter()
                    .filter(|(_, log, local)| local.contains(record) || is_remote(log));
                let holders: Brokers = holders.map(|(id, ..)| *id).collect();
                let fate = match (holders.is_empty(), leader) {
                    (false, Some(_)) => continue,
                    (false, None) => Fate::Unreadable(holders),
                    (true, _) => {
                        let at = (*partition, acked.offset, *record);
                        let ledger = ledger(world.get(Slot::Ledger));
                        let choice = ledger.promises(*partition).unclean;
                        let found = || reason(ledger, (&self.disks, &self.copies), at, acked.acks, (leader, choice));
                        let remote = || logs.iter().find_map(|(_, log, _)| remote_loss(log, acked));
                        let of_files = || file_loss(ledger, &self.spread, at, acked.acks);
                        let known = acked.lost.clone().or_else(of_files).or_else(remote);
                        fate(world, at, leader, known.unwrap_or_else(found))
                    }
                };
                missing.push(Missing {
                    partition: *partition,
                    offset: acked.offset,
                    record: *record,
                    fate,
                });
            }
        }
        missing.sort_unstable_by_key(|one| (one.partition, one.offset, one.record));
        missing
    }
}

/// Returns the state of a record that the leader lacks, or that all replicas of a partition without a leader lack.
fn fate(
    world: &World<'_>,
    (partition, offset, record): (Partition, Offset, RecordId),
    leader: Option<BrokerId>,
    (reason, promised): (Reason, bool),
) -> Fate {
    // The followers keep their copies if the leader's log spans the offset, and has no other record there.
    let is_spanned = |log: &Log| (log.start()..log.end()).contains(&offset) && log.at(offset).is_none();
    if let Reason::Files(harms) = &reason
        && leader.and_then(|id| log(world, id, partition)).is_some_and(is_spanned)
    {
        let holders: Brokers = holders(world, partition, offset, record).into_iter().collect();
        if !holders.is_empty() {
            let harms = harms.clone();
            return Fate::Hidden { holders, harms };
        }
    }
    Fate::Gone { reason, promised }
}

fn disk_loss(action: &Action<Kafka>) -> DiskLoss {
    match action {
        Action::Environment(Event::Disk(_, event) | Event::KillAndDisk(_, event)) => match event {
            DiskEvent::Directory(_, DirectoryChange::Restore(_)) => DiskLoss::Restore,
            DiskEvent::Directory(_, DirectoryChange::Drop) => DiskLoss::Drop,
            DiskEvent::Directory(..) | DiskEvent::Replica(..) => DiskLoss::Wipe,
        },
        Action::Environment(Event::Wipe(_) | Event::WipeRack(_)) => DiskLoss::Wipe,
        _ => DiskLoss::Power,
    }
}

/// Returns the reason for a record whose files were harmed, and whether Kafka promised to keep it. Another excuse comes first,
/// because Kafka may lose such a record with intact files, too.
fn file_loss(
    ledger: &Ledger,
    spread: &Spread,
    (partition, offset, record): (Partition, Offset, RecordId),
    acks: Acks,
) -> Option<(Reason, bool)> {
    let harms = spread.harms(partition, record);
    match ledger.excuse(partition, offset, record) {
        Some(Excuse::SilentDamage { .. }) => Some((Reason::Files(harms.to_vec()), false)),
        None if !harms.is_empty() => Some((Reason::Files(harms.to_vec()), acks == Acks::All)),
        Some(_) | None => None,
    }
}

/// Returns the acknowledged records of a partition, each with its offset and the `acks` of its producer.
fn acknowledgements(promises: &Promises) -> impl Iterator<Item = (Offset, RecordId, Acks)> {
    let by_all = promises
        .acked
        .iter()
        .map(|(at, promise)| (*at, promise.record, Acks::All));
    let by_one = promises
        .acked_alone
        .iter()
        .map(|(at, record)| (*at, *record, Acks::Leader));
    by_all.chain(by_one)
}

/// Returns why a record is gone, and whether Kafka promised to keep it.
fn reason(
    ledger: &Ledger,
    (disks, history): (&Disks, &Copies),
    (partition, offset, record): (Partition, Offset, RecordId),
    acks: Acks,
    (leader, choice): (Option<BrokerId>, Choice),
) -> (Reason, bool) {
    let promises = ledger.promises(partition);
    let committed = promises.committed.get(&offset);
    let committed = committed.filter(|known| known.stored.record == record);
    if acks == Acks::Leader && committed.is_none() {
        return (Reason::LeaderOnly, false);
    }
    if let (Some(leader), Choice::Unclean) = (leader, choice) {
        return (Reason::Unclean(leader), false);
    }
    let promise = promises.acked.get(&offset).filter(|promise| promise.record == record);
    let copies = promise
        .map(|promise| &promise.copies)
        .or(committed.map(|known| &known.copies));
    // The ledger has only the disks that count for an excuse.
    let counted = copies.into_iter().flat_map(|copies| copies.lost_by.iter().copied());
    let brokers: BTreeSet<BrokerId> = counted.chain(history.lost_by_disks((partition, record))).collect();
    if brokers.is_empty() {
        return (Reason::Protocol, acks == Acks::All);
    }
    let lost = brokers.iter().filter_map(|id| disks.get(&(*id, partition)));
    let reason = Reason::Disks {
        brokers: brokers.iter().copied().collect(),
        how: lost.clone().map(|(how, _)| *how).max().unwrap_or(DiskLoss::Power),
        was_alone: brokers.len() == 1 && lost.clone().any(|(_, was_alone)| *was_alone),
    };
    (
        reason,
        acks == Acks::All && ledger.excuse(partition, offset, record).is_none(),
    )
}

/// Returns true if this record is at its offset in the log.
fn has(log: &Log, offset: Offset, record: RecordId) -> bool {
    log.at(offset).is_some_and(|(found, _)| found == record)
}

/// Returns true if a log has a record at an offset. A tiered log has to find its older records in the remote store.
pub fn can_read(world: &World<'_>, partition: Partition, log: &Log, offset: Offset, record: RecordId) -> bool {
    let ledger = || ledger(world.get(Slot::Ledger));
    if offset < log.start() && is_cut_off(ledger(), partition, log, offset) {
        return false;
    }
    let is_promised = || offset >= ledger().promises(partition).purged;
    match remote_store(world, partition).filter(|_| is_promised()) {
        Some(_) if offset < log.start() => false,
        Some(store) if offset < log.local_base() => {
            let batch = read_remote(log, &store.metadata, store, offset)
                .ok()
                .and_then(<[_]>::first);
            batch.is_some_and(|batch| batch.offsets().any(|found| found == (offset, record)))
        }
        Some(_) | None => has(log, offset, record),
    }
}

/// Returns the reason for a missing record that this log would have to read from the remote store.
fn remote_loss(log: &Log, acked: &Acked) -> Option<(Reason, bool)> {
    let is_remote = log.local_segments().is_some() && acked.offset < log.start().max(log.local_base());
    is_remote.then_some((Reason::RemoteLog, acked.acks == Acks::All))
}

/// Returns the brokers that have this record at its offset.
fn holders(world: &World<'_>, partition: Partition, offset: Offset, record: RecordId) -> Vec<BrokerId> {
    let hosts = world.config().placed(partition).hosts.iter().copied();
    let ledger = ledger(world.get(Slot::Ledger));
    let is_local = |log: &&Log| offset >= log.local_base() && !is_cut_off(ledger, partition, log, offset);
    let is_holder = |id: &BrokerId| {
        let log = log(world, *id, partition).filter(is_local);
        log.is_some_and(|log| has(log, offset, record))
    };
    hosts.filter(is_holder).collect()
}

/// Returns the records of a log. A retry without idempotence can give a record another offset than the acknowledged one.
fn readable(log: &Log) -> BTreeSet<RecordId> {
    let records = log.records(log.start().max(log.local_base()), log.readable_end());
    let intact = records.filter(|(offset, ..)| !log.has_irregular_files() || log.at(*offset).is_some());
    intact.map(|(_, record, _)| record).collect()
}

/// Returns true if this broker runs, and leads the partition.
fn leads(world: &World<'_>, id: BrokerId, partition: Partition) -> bool {
    let runs = matches!(world.get(Slot::Life(id)), Value::Life(life) if life.stage != Stage::Down);
    let role = world.get(Slot::Replica(id, partition));
    runs && matches!(role, Value::Replica(replica) if matches!(replica.role, Role::Leader(_)))
}

/// The premise under which Kafka may lose an acknowledged record.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Premise {
    /// The producer used `acks=1`, and the record was never committed.
    NotCommitted,
    /// The record was committed.
    Committed(Excuse),
}

impl fmt::Display for Premise {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotCommitted => {
                f.write_str("acks=1 promises no copy but the leader's, and no follower had confirmed one")
            }
            Self::Committed(excuse) => excuse.fmt(f),
        }
    }
}

/// Returns why Kafka may lose the acknowledged record with this name, such as `m1`. `None` if it has to keep the record.
pub fn premise(world: &World<'_>, name: &str) -> Option<Premise> {
    let ledger = ledger(world.get(Slot::Ledger));
    world.config().all_partitions().find_map(|partition| {
        let promises = ledger.promises(partition);
        let (offset, record, acks) = acknowledgements(promises).find(|(_, record, _)| record.to_string() == name)?;
        let is_committed = promises
            .committed_at(offset)
            .is_some_and(|stored| stored.record == record);
        let not_committed = (acks == Acks::Leader && !is_committed).then_some(Premise::NotCommitted);
        ledger
            .excuse(partition, offset, record)
            .map(Premise::Committed)
            .or(not_committed)
    })
}

/// Returns the number of acknowledged records that are gone.
pub fn records_gone(world: &World<'_>) -> u64 {
    let missing = Acknowledged::of(world).missing(world).into_iter();
    missing.filter(|one| matches!(one.fate, Fate::Gone { .. })).count() as u64
}
