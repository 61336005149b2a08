//! State of the replication specifications: logs, replica views, all requests issued so far, and the quorum's leader
//! and ISR. They are packed into seven words, because a search copies, hashes and compares each successor. Unused bits are zero.

use std::hash::Hasher;

use rustc_hash::FxHasher;

use crate::replicas::{MAX_REPLICAS, Replica, ReplicaSet};

/// Maximum log size.
pub const MAX_LOG_SIZE: usize = 6;
/// Maximum number of distinct records.
pub const MAX_RECORDS: usize = 15;
/// Highest leader epoch.
pub const MAX_LEADER_EPOCH: usize = 7;

/// A leader epoch; −1 before the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LeaderEpoch(pub(super) i8);

/// A position in a log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Offset(pub(super) u8);

/// A record: its ID, and in the last three bits the epoch of the leader that wrote it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Record(u8);

const RECORD_BITS: u32 = 7;
/// The bits of all records of a log.
const LOG_BITS: u32 = RECORD_BITS * MAX_LOG_SIZE as u32;
/// The bits of a view: 3 for the high watermark, 4 for the epoch, and a decision.
const VIEW_BITS: u32 = 15;

/// The end offset, followed by the records in their order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Log(u64);

/// A replica's view: its high watermark and the latest request that it applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct View {
    pub(super) high_watermark: Offset,
    pub(super) leader_epoch: LeaderEpoch,
    pub(super) leader: Option<Replica>,
    pub(super) isr: ReplicaSet,
}

/// A controller decision, without its epoch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Decision {
    pub(super) leader: Option<Replica>,
    pub(super) isr: ReplicaSet,
}

/// One state of the replication specifications.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct State {
    /// The log of each replica, followed by its view.
    replicas: [u64; MAX_REPLICAS],
    /// All requests issued so far, a byte for each leader epoch in their order. Each decision has its own epoch, so this is a set.
    requests: u64,
    /// A byte each for the next record, the number of decisions, and the decision of the quorum.
    shared: u64,
}

impl Record {
    #[inline]
    pub(super) fn new(id: u8, leader_epoch: LeaderEpoch) -> Record {
        assert!(
            usize::from(id) < MAX_RECORDS && leader_epoch.0 >= 0,
            "records are written by leaders, within the bounds"
        );
        Record(id << 3 | leader_epoch.0 as u8)
    }

    #[inline]
    pub(super) fn id(self) -> u8 {
        self.0 >> 3
    }

    #[inline]
    pub(super) fn leader_epoch(self) -> LeaderEpoch {
        LeaderEpoch((self.0 & 7) as i8)
    }
}

impl Log {
    #[inline]
    pub(super) fn end(self) -> Offset {
        Offset((self.0 >> LOG_BITS) as u8)
    }

    #[inline]
    pub(super) fn has(self, offset: Offset) -> bool {
        offset < self.end()
    }

    #[inline]
    pub(super) fn records(self) -> impl DoubleEndedIterator<Item = Record> + ExactSizeIterator {
        (0..self.end().0).map(move |offset| self.record(Offset(offset)))
    }

    #[inline]
    pub(super) fn at(self, offset: Offset) -> Option<Record> {
        self.has(offset).then(|| self.record(offset))
    }

    #[inline]
    pub(super) fn last(self) -> Option<Record> {
        self.records().next_back()
    }

    #[inline]
    pub(super) fn appended(self, record: Record) -> Log {
        Log((self.0 + (1 << LOG_BITS)) | u64::from(record.0) << (Self::bits_from(self.end()) - RECORD_BITS))
    }

    /// Returns the records below `to`, unless the log is shorter.
    #[inline]
    pub(super) fn prefix(self, to: Offset) -> Option<Log> {
        let kept = || self.0 & ((1 << LOG_BITS) - (1 << Self::bits_from(to)));
        (to <= self.end()).then(|| Log(u64::from(to.0) << LOG_BITS | kept()))
    }

    #[inline]
    fn record(self, offset: Offset) -> Record {
        Record((self.0 >> (Self::bits_from(offset) - RECORD_BITS)) as u8 & 0x7f)
    }

    /// Returns the number of bits of the records from an offset on.
    #[inline]
    fn bits_from(offset: Offset) -> u32 {
        LOG_BITS - RECORD_BITS * u32::from(offset.0)
    }
}

impl Decision {
    #[inline]
    fn packed(self) -> u8 {
        self.leader.map_or(0, |leader| leader.0 + 1) << 5 | self.isr.0
    }

    #[inline]
    fn unpacked(byte: u8) -> Decision {
        Decision {
            leader: (byte >> 5).checked_sub(1).map(Replica),
            isr: ReplicaSet(byte & 0x1f),
        }
    }

    fn renamed(self, renaming: &[Replica]) -> Decision {
        Decision {
            leader: self.leader.map(|leader| leader.renamed(renaming)),
            isr: self.isr.renamed(renaming),
        }
    }
}

impl View {
    #[inline]
    pub(super) fn decision(self) -> Decision {
        let View { leader, isr, .. } = self;
        Decision { leader, isr }
    }

    #[inline]
    fn packed(self) -> u64 {
        let epoch = (self.leader_epoch.0 + 1) as u64;
        u64::from(self.high_watermark.0) << 12 | epoch << 8 | u64::from(self.decision().packed())
    }

    #[inline]
    fn unpacked(word: u64) -> View {
        let Decision { leader, isr } = Decision::unpacked(word as u8);
        View {
            high_watermark: Offset((word >> 12) as u8 & 7),
            leader_epoch: LeaderEpoch((word >> 8 & 0xf) as i8 - 1),
            leader,
            isr,
        }
    }
}

impl State {
    /// Returns the state with empty logs, before the first epoch.
    pub(super) fn initial(replicas: usize) -> State {
        let empty = State {
            replicas: [0; MAX_REPLICAS],
            requests: 0,
            shared: 0,
        };
        empty.with_quorum(Decision {
            leader: None,
            isr: ReplicaSet::first(replicas),
        })
    }

    #[inline]
    pub(super) fn log(&self, replica: Replica) -> Log {
        Log(self.replicas[replica.index()] >> VIEW_BITS)
    }

    #[inline]
    pub(super) fn view(&self, replica: Replica) -> View {
        View::unpacked(self.replicas[replica.index()])
    }

    #[inline]
    pub(super) fn next_record(&self) -> u8 {
        (self.shared >> 16) as u8
    }

    /// Returns the number of decisions so far, which is the next leader epoch.
    #[inline]
    pub(super) fn decided(&self) -> u8 {
        (self.shared >> 8) as u8
    }

    /// Returns leader and ISR of the quorum. The epoch is that of the latest request; the ISR may have changed since.
    #[inline]
    pub(super) fn quorum(&self) -> Decision {
        Decision::unpacked(self.shared as u8)
    }

    /// Returns all requests issued so far, in the order of their epochs.
    #[inline]
    pub(super) fn requests(&self) -> impl Iterator<Item = (LeaderEpoch, Decision)> + use<> {
        let requests = self.requests;
        let request = move |epoch: u8| Decision::unpacked((requests << (8 * epoch) >> 56) as u8);
        (0..self.decided()).map(move |epoch| (LeaderEpoch(epoch as i8), request(epoch)))
    }

    #[inline]
    pub(super) fn with_replica(mut self, replica: Replica, log: Log, view: View) -> State {
        self.replicas[replica.index()] = log.0 << VIEW_BITS | view.packed();
        self
    }

    #[inline]
    pub(super) fn with_view(self, replica: Replica, view: View) -> State {
        self.with_replica(replica, self.log(replica), view)
    }

    #[inline]
    pub(super) fn with_quorum(mut self, decision: Decision) -> State {
        self.shared = self.shared & !0xff | u64::from(decision.packed());
        self
    }

    /// Returns the state with a request of the next epoch.
    #[inline]
    pub(super) fn with_request(mut self, decision: Decision) -> State {
        self.requests |= u64::from(decision.packed()) << 56 >> (8 * self.decided());
        self.shared += 1 << 8;
        self
    }

    /// Returns the state after a record has got its ID.
    #[inline]
    pub(super) fn with_next_record(mut self) -> State {
        self.shared += 1 << 16;
        self
    }

    /// Whether a replica considers itself the leader. It does so until it becomes a follower.
    #[inline]
    pub(super) fn leads(&self, replica: Replica) -> bool {
        self.replicas[replica.index()] as u8 >> 5 == replica.0 + 1
    }

    /// Whether the quorum and the replica agree that it leads, in the same epoch.
    #[inline]
    pub(super) fn truly_leads(&self, replica: Replica) -> bool {
        let is_latest = self.view(replica).leader_epoch.0 + 1 == self.decided() as i8;
        self.quorum().leader == Some(replica) && self.leads(replica) && is_latest
    }

    /// Hashes the words. A multiplication spreads only their low bits, so the high ones are folded in.
    #[inline]
    pub(super) fn hashed(&self) -> u64 {
        let mut hasher = FxHasher::default();
        let words = self.replicas.into_iter().chain([self.requests, self.shared]);
        words.for_each(|word| hasher.write_u64(word ^ word >> 32));
        hasher.finish()
    }

    /// Returns the key by which a state represents its renamings: logs first, then views, requests and the quorum.
    #[inline]
    pub(super) fn rank(&self) -> impl Ord + use<> {
        let views = self.replicas.map(|word| word & ((1 << VIEW_BITS) - 1));
        (
            self.replicas.map(|word| word >> VIEW_BITS),
            views,
            self.requests,
            self.shared,
        )
    }

    /// Returns this state with every replica renamed.
    pub(super) fn renamed(&self, renaming: &[Replica]) -> State {
        let rename = |byte| Decision::unpacked(byte).renamed(renaming).packed();
        let mut renamed = self.with_quorum(self.quorum().renamed(renaming));
        renamed.requests = u64::from_be_bytes(self.requests.to_be_bytes().map(rename));
        for (word, to) in self.replicas.iter().zip(renaming) {
            renamed.replicas[to.index()] = word & !0xff | u64::from(rename(*word as u8));
        }
        renamed
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_state_holds_the_largest_values_of_all_bounds() {
        let (last, epoch) = (Replica(MAX_REPLICAS as u8 - 1), LeaderEpoch(MAX_LEADER_EPOCH as i8));
        let (leader, isr) = (Some(last), ReplicaSet::first(MAX_REPLICAS));
        let record = Record::new(MAX_RECORDS as u8 - 1, epoch);
        let log = (0..MAX_LOG_SIZE).fold(Log(0), |log, _| log.appended(record));
        let view = View {
            high_watermark: log.end(),
            leader_epoch: epoch,
            leader,
            isr,
        };
        let state = State::initial(MAX_REPLICAS).with_replica(last, log, view);
        let state = (0..=MAX_LEADER_EPOCH).fold(state, |state, _| state.with_request(view.decision()));
        assert_eq!(state.view(last), view);
        assert!(state.log(last).records().eq([record; MAX_LOG_SIZE]));
        assert_eq!(log.prefix(Offset(1)), Some(Log(0).appended(record)));
        assert_eq!(state.requests().last(), Some((epoch, view.decision())));
    }
}
