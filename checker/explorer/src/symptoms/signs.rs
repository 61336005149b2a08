//! Finds the steps of the argument for the safety of replication that fail at a replica.
//!
//! A committed record is safe as long as each replica that can be elected has it. That holds because the leader waits for each such
//! replica, because a fetch tells the truth about the follower's log, and because a majority of the controllers remembers who can be
//! elected. A failed step is a *sign*. Most signs are harmless by themselves, so they only guide a search, and none names a bug.

use models::message::raft::Entry;
use models::message::{FetchResult, Msg};
use models::metadata::{PartitionState, Record};
use models::state::log::Log;
use models::state::raft_host::RaftManager;
use models::state::replica::{FetchState, Leading, Replica, Role};
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, Node, Offset, Partition};
use models::terms::{Batch, UncleanElection};

use super::brokers::{Standing, standing};
use super::quorum::manager;
use super::state::{Key, LogDifference, State};
use crate::simulation::Simulation;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Sign {
    /// The replica can be elected, and has records that the leader lacks.
    ElectableWithOtherRecords,
    /// A fetch response on its way to the replica has records that the leader lacks.
    ReceivesOtherRecords,
    /// The leader's high watermark is below a committed record.
    LowHighWatermark,
    /// A power loss can take committed records from a closed segment of the replica.
    UnflushedSegment,
    /// The replica still acts as the leader of an earlier epoch.
    StillLeads,
    /// The leader has asked to add the replica to the ISR, so the two can disagree about it.
    Joins,
    /// The leader is alone in the ISR, and its disk can lose records.
    LeaderAlone,
    /// The replica can be elected, and lacks a committed record whose loss Kafka allows.
    ElectableAfterAllowedLoss,
    /// The replica has no record at a committed offset below its log end, so its fetches will never ask for that record.
    HasGap,
    /// A fetch response is on its way to the replica, with records that its sender has truncated since.
    ReceivesTruncatedRecords,
    /// That sender leads again, and the replica still follows it.
    TrustsTruncatedRecords,
    /// The replica fetches, although it has records that the leader lacks.
    FetchesWithOtherRecords,
    /// The offset of its fetch is beyond the records that it shares with the leader.
    FetchClaimsTooMuch,
    /// The log end that the leader has noted for it is beyond those records.
    LeaderNotedTooMuch,
    /// The replica is in the ISR, but an older state without it is still on its way to the leader.
    OutdatedIsrInFlight,
    /// The leader does not wait for the replica, although it is in the ISR or may join it.
    NotAwaited,
    /// The replica may join the ISR, and lacks a committed record.
    JoinsWithoutRecord,
    /// The replica can be elected, and lacks a committed record that is not acknowledged yet.
    ElectableWithoutCommitted,
    /// The replica can be elected, and lacks an acknowledged record that Kafka has promised to keep.
    ElectableWithoutRecord,
    /// The replica lacks a committed record, and the metadata log of a controller does not say that it has left the ISR.
    UnknownToController,
    /// The same holds for a majority of the controllers, which can elect one of themselves.
    UnknownToMajority,
    /// The same holds for the leader of the quorum.
    UnknownToQuorumLeader,
}

/// How close a sign is to a lost record.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Danger {
    /// It is usual after a fault or an election.
    Usual,
    /// One more fault can cause a loss that Kafka allows.
    AllowedLoss,
    /// The leader or a controller is wrong about a replica, or is about to be.
    Misinformed,
    /// An election can lose a record.
    Loss,
}

impl Sign {
    const ALL: [Self; 22] = [
        Self::ElectableWithOtherRecords,
        Self::ReceivesOtherRecords,
        Self::LowHighWatermark,
        Self::UnflushedSegment,
        Self::StillLeads,
        Self::Joins,
        Self::LeaderAlone,
        Self::ElectableAfterAllowedLoss,
        Self::HasGap,
        Self::ReceivesTruncatedRecords,
        Self::TrustsTruncatedRecords,
        Self::FetchesWithOtherRecords,
        Self::FetchClaimsTooMuch,
        Self::LeaderNotedTooMuch,
        Self::OutdatedIsrInFlight,
        Self::NotAwaited,
        Self::JoinsWithoutRecord,
        Self::ElectableWithoutCommitted,
        Self::ElectableWithoutRecord,
        Self::UnknownToController,
        Self::UnknownToMajority,
        Self::UnknownToQuorumLeader,
    ];

    pub fn danger(self) -> Danger {
        match self {
            Self::ElectableWithOtherRecords | Self::ReceivesOtherRecords | Self::LowHighWatermark => Danger::Usual,
            Self::UnflushedSegment | Self::StillLeads | Self::Joins => Danger::Usual,
            Self::HasGap | Self::OutdatedIsrInFlight | Self::ElectableWithoutCommitted => Danger::Misinformed,
            Self::ReceivesTruncatedRecords | Self::TrustsTruncatedRecords => Danger::Misinformed,
            Self::LeaderAlone | Self::ElectableAfterAllowedLoss => Danger::AllowedLoss,
            Self::FetchesWithOtherRecords | Self::FetchClaimsTooMuch | Self::LeaderNotedTooMuch => Danger::Misinformed,
            Self::NotAwaited | Self::JoinsWithoutRecord | Self::UnknownToController => Danger::Misinformed,
            Self::ElectableWithoutRecord | Self::UnknownToMajority | Self::UnknownToQuorumLeader => Danger::Loss,
        }
    }
}

/// A set of signs.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Debug)]
pub struct Signs(u32);

impl Signs {
    fn add_if(&mut self, condition: bool, sign: Sign) {
        self.0 |= u32::from(condition) << sign as u32;
    }

    pub fn iter(self) -> impl Iterator<Item = Sign> {
        Sign::ALL
            .into_iter()
            .filter(move |sign| self.0 >> *sign as u32 & 1 == 1)
    }

    /// Whether one more fault can turn one of these signs into a loss.
    pub fn is_threat(self) -> bool {
        self.iter().any(|sign| {
            matches!(sign.danger(), Danger::AllowedLoss | Danger::Loss)
                || matches!(sign, Sign::UnknownToController | Sign::OutdatedIsrInFlight)
        })
    }

    /// Whether one of these signs is impossible in a correct protocol. The others are mere stepping stones.
    pub fn shows_flaw(self) -> bool {
        self.iter().any(|sign| {
            sign.danger() == Danger::Loss || matches!(sign, Sign::NotAwaited | Sign::ElectableWithoutCommitted)
        })
    }

    pub fn danger(self) -> Option<Danger> {
        self.iter().map(Sign::danger).max()
    }

    pub fn is_subset(self, other: Self) -> bool {
        self.0 & !other.0 == 0
    }
}

/// A replica of the partition. Each follower also has the signs of the leader.
#[derive(Clone, Copy)]
pub struct Suspect {
    pub id: BrokerId,
    pub signs: Signs,
    standing: Standing,
    pub lacks_record: bool,
    /// How its log differs from the leader's log.
    pub difference: Option<LogDifference>,
    has_uncommitted: bool,
    /// Whether it would be the next leader if it were in the ISR.
    pub is_next: bool,
}

impl Suspect {
    /// Describes it in a few words, so that all replicas together have few descriptions.
    pub fn outline(&self) -> Key {
        Key::of((self.standing, self.lacks_record, self.has_uncommitted, self.difference))
    }
}

/// The leader that the controller has elected. It may not know that yet.
struct Leader<'w> {
    id: BrokerId,
    log: &'w Log,
    leading: Option<&'w Leading>,
}

pub fn find_suspects(state: &State<'_>, simulation: &Simulation<'_>, suspects: &mut Vec<Suspect>) {
    suspects.clear();
    let Some(current) = state.current else { return };
    let replicas = || {
        state
            .brokers
            .iter()
            .filter_map(|broker| Some((broker.id, broker.replica?)))
    };
    let leader = replicas().find(|(id, _)| current.leader == Some(*id));
    let leader = leader.map(|(id, (replica, log))| Leader {
        id,
        log,
        leading: match &replica.role {
            Role::Leader(leading) => Some(leading),
            Role::Offline | Role::Follower(_) => None,
        },
    });
    let mut shared = Signs::default();
    let is_low = |leader: &Leader<'_>| leader.leading.is_some() && leader.log.high_watermark() < state.committed;
    shared.add_if(leader.iter().any(is_low), Sign::LowHighWatermark);
    shared.add_if(
        leader.is_some() && current.isr.len() == 1 && state.committed.0 > 0 && state.world.config().can_lose_data(),
        Sign::LeaderAlone,
    );
    for (id, (replica, log)) in replicas() {
        let mut suspect = alone(state, current, id, log);
        if let Some(leader) = leader.as_ref().filter(|leader| leader.id != id) {
            suspect.difference = LogDifference::of(log.batches(), leader.log.batches());
            compare_with_leader(&mut suspect, (replica, log), leader, (state, current), simulation);
        }
        if suspect.lacks_record && !is_electable(suspect.standing) {
            compare_with_controllers(&mut suspect, state);
        }
        suspect.signs.0 |= shared.0;
        suspects.push(suspect);
    }
}

/// Describes a replica as far as that does not depend on the leader.
fn alone(state: &State<'_>, current: &PartitionState, id: BrokerId, log: &Log) -> Suspect {
    let (promises, standing) = (state.ledger.promises(state.partition), standing(current, id));
    let committed = promises.committed.values().map(|known| &known.stored);
    let mut missing = committed.filter(|stored| log.at(stored.offset).map(|(record, _)| record) != Some(stored.record));
    let lacks_record = !promises.are_all_in(log) && missing.clone().next().is_some();
    let mut signs = Signs::default();
    let unflushed = &log.batches()[log.batches().len().saturating_sub(log.journal().at_risk())..];
    let is_closed = |offset: Offset| offset < state.committed && log.segment_bases().any(|base| base > offset);
    signs.add_if(
        unflushed.first().is_some_and(|batch| is_closed(batch.base)),
        Sign::UnflushedSegment,
    );
    let is_skipped = |offset: Offset| (log.start()..log.end()).contains(&offset) && log.at(offset).is_none();
    signs.add_if(
        lacks_record && missing.clone().any(|stored| is_skipped(stored.offset)),
        Sign::HasGap,
    );
    if lacks_record && is_electable(standing) {
        let is_allowed = state.ledger.is_lossy(id)
            || missing.clone().all(|stored| {
                state
                    .ledger
                    .excuse(state.partition, stored.offset, stored.record)
                    .is_some()
            });
        signs.add_if(is_allowed, Sign::ElectableAfterAllowedLoss);
        let is_acked = missing.any(|stored| {
            promises.acked.contains_key(&stored.offset) || promises.acked_alone.contains_key(&stored.offset)
        });
        signs.add_if(!is_allowed && !is_acked, Sign::ElectableWithoutCommitted);
        signs.add_if(!is_allowed && is_acked, Sign::ElectableWithoutRecord);
    } else if lacks_record && current.isr.len() == 1 {
        let settings = state.metadata.topic(state.topic());
        let is_unclean = settings.is_some_and(|settings| settings.unclean == UncleanElection::Allowed);
        signs.add_if(is_unclean, Sign::ElectableAfterAllowedLoss);
    }
    // The controller elects the first member of the ISR in the order of the assignment.
    let mut ahead = current.replicas.iter().take_while(|other| **other != id);
    Suspect {
        id,
        signs,
        standing,
        lacks_record,
        difference: None,
        has_uncommitted: log.end() > state.committed,
        is_next: !ahead.any(|other| current.leader != Some(*other) && current.isr.contains(other)),
    }
}

fn is_electable(standing: Standing) -> bool {
    matches!(standing, Standing::Leader | Standing::InIsr | Standing::InElr)
}

fn compare_with_leader(
    suspect: &mut Suspect,
    (replica, log): (&Replica, &Log),
    leader: &Leader<'_>,
    (state, current): (&State<'_>, &PartitionState),
    simulation: &Simulation<'_>,
) {
    let (id, signs) = (suspect.id, &mut suspect.signs);
    let shared_end = shared_end(log, leader.log);
    let has_other_records = matches!(
        suspect.difference,
        Some(LogDifference::Longer | LogDifference::Diverged)
    );
    let is_fetching = matches!(&replica.role, Role::Follower(following)
        if following.leader == Some(leader.id) && matches!(following.fetch, FetchState::InFlight(_)));
    let is_electable = is_electable(suspect.standing);
    signs.add_if(has_other_records && is_electable, Sign::ElectableWithOtherRecords);
    signs.add_if(has_other_records && is_fetching, Sign::FetchesWithOtherRecords);

    let is_awaited = leader
        .leading
        .is_some_and(|leading| leading.isr.contains(&id) || leading.pending.iter().any(|proposal| proposal.names(id)));
    let mut may_join = is_awaited;
    for free in simulation.free_actions() {
        let (Slot::Queue(from, to, _), Value::Queue(queue)) = (
            simulation.world.slots()[free.place],
            &simulation.world.values()[free.place],
        ) else {
            continue;
        };
        for message in queue.overdue().into_iter().chain(queue.messages()) {
            if let Msg::AlterPartition(proposal) = message {
                let is_current = proposal.partition_epoch == current.partition_epoch;
                may_join |= is_current && proposal.isr.iter().any(|(member, _)| *member == id);
            } else if let Msg::LeaderAndIsr(request) = message {
                let is_for_leader = to == Node::Broker(leader.id) && request.state.leader == Some(leader.id);
                signs.add_if(
                    is_for_leader && is_electable && !request.state.isr.contains(&id),
                    Sign::OutdatedIsrInFlight,
                );
            } else if let Msg::Fetch(fetch) = message {
                let is_for_leader = (from, to) == (Node::Broker(id), Node::Broker(leader.id));
                signs.add_if(is_for_leader && fetch.from > shared_end, Sign::FetchClaimsTooMuch);
            } else if let Msg::Fetched(fetched) = message
                && let FetchResult::Records { batches, .. } = &fetched.result
                && to == Node::Broker(id)
                && lacks_any(leader.log, batches)
            {
                let is_truncated = has_truncated(state, from, batches);
                signs.add_if(!is_truncated, Sign::ReceivesOtherRecords);
                signs.add_if(is_truncated, Sign::ReceivesTruncatedRecords);
                let is_trusted = is_fetching && from == Node::Broker(leader.id);
                signs.add_if(is_trusted, Sign::TrustsTruncatedRecords);
            }
        }
    }
    may_join &= !is_electable;
    signs.add_if(may_join, Sign::Joins);
    signs.add_if(matches!(replica.role, Role::Leader(_)), Sign::StillLeads);
    signs.add_if(may_join && suspect.lacks_record, Sign::JoinsWithoutRecord);
    if let Some(leading) = leader.leading {
        let must_be_awaited = may_join || suspect.standing == Standing::InIsr;
        signs.add_if(must_be_awaited && !is_awaited, Sign::NotAwaited);
        let noted_end = leading.peer(id).and_then(|peer| peer.end).unwrap_or(Offset(0));
        let is_too_late = is_electable && suspect.lacks_record;
        signs.add_if(noted_end > shared_end && !is_too_late, Sign::LeaderNotedTooMuch);
    }
}

/// Returns the offset below which a log has the same batches as another.
fn shared_end(log: &Log, other: &Log) -> Offset {
    let pairs = log.batches().iter().zip(other.batches());
    let same = pairs.take_while(|(batch, other)| batch == other).last();
    same.map_or(log.start(), |(batch, _)| batch.base.plus(batch.records.len()))
}

fn lacks_any(log: &Log, batches: &[Batch]) -> bool {
    batches.iter().any(|batch| !log.batches().contains(batch))
}

/// Whether a broker no longer has one of the batches that it has sent.
fn has_truncated(state: &State<'_>, sender: Node, batches: &[Batch]) -> bool {
    let broker = state.brokers.iter().find(|broker| Node::Broker(broker.id) == sender);
    let replica = broker.and_then(|broker| broker.replica);
    replica.is_some_and(|(_, log)| lacks_any(log, batches))
}

/// Looks for controllers of a quorum that would elect a replica, although the committed metadata forbids that.
fn compare_with_controllers(suspect: &mut Suspect, state: &State<'_>) {
    let Some(roster) = &state.world.config().quorum else {
        return;
    };
    let managers = || roster.controllers().map(|(id, _)| manager(state, id));
    let is_unaware = |manager: &&RaftManager| {
        let latest = latest_state(manager, state.partition);
        latest.is_none_or(|latest| is_electable(standing(latest, suspect.id)))
    };
    let voters = managers()
        .map(|manager| roster.voters(&manager.log).len())
        .max()
        .unwrap_or(0);
    let unaware = managers().filter(is_unaware).count();
    let newest = managers()
        .filter(|manager| manager.member.leads())
        .max_by_key(|manager| manager.member.epoch());
    let is_leader_unaware = newest.iter().any(is_unaware);
    suspect.signs.add_if(unaware > 0, Sign::UnknownToController);
    suspect.signs.add_if(unaware > voters / 2, Sign::UnknownToMajority);
    suspect.signs.add_if(is_leader_unaware, Sign::UnknownToQuorumLeader);
}

/// Returns the state of a partition at the end of a controller's metadata log.
fn latest_state(manager: &RaftManager, partition: Partition) -> Option<&PartitionState> {
    let records = manager.log.entries().iter().flat_map(Entry::records);
    records.rev().find_map(|record| match record {
        Record::Partition(changed, state) if *changed == partition => Some(state),
        _ => None,
    })
}
