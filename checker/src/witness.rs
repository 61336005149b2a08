//! Witnesses: conditions that must occur in some run for a green result to mean anything.

use models::Kafka;
use models::config::Config;
use models::fact::{Ending, Fact, Progress};
use models::message::{FetchResult, Msg};
use models::metadata::LogRecord;
use models::rules::Exercised;
use models::terms::ids::LeaderEpoch;
use models::terms::tiered::TierFact;
use models::terms::{Acks, Choice};
use sim_core::{Op, Scratch};

/// Name and meaning of each witness. The index is its bit.
pub const ALL: &[(&str, &str)] = &[
    ("record-acked", "a producer with acks=all got its answer"),
    ("leader-changed", "a partition got another leader"),
    ("leader-lost", "a partition had no leader"),
    ("follower-truncated", "a replica cut its log"),
    ("isr-shrank", "the ISR became smaller than the assignment"),
    ("isr-whole-again", "the ISR reached the assignment again"),
    ("high-watermark-advanced", "a leader raised its high watermark"),
    ("broker-restarted", "a broker registered again after its restart"),
    ("fetch-refused", "a leader refused a fetch"),
    ("write-refused", "a producer got an error"),
    ("write-given-up", "a producer gave up"),
    ("record-read", "a consumer got a record"),
    ("unclean-election", "a leader was elected from outside"),
    ("records-lost-by-disk", "a power loss or a wipe took place"),
    (
        "replica-dropped",
        "a broker deleted a replica that an operator had moved or deleted",
    ),
    ("offset-committed", "a member of a group got the response to its commit"),
    (
        "transaction-committed",
        "a producer got the response to the commit of a transaction",
    ),
    ("segment-copied", "a leader began to copy a segment to the remote store"),
];

const _: () = assert!(
    1 << ALL.len() <= Exercised::NoController.bit(),
    "the bits of `Exercised` follow those of the witnesses"
);

/// A set of witnesses. Its high bits are those of [`Exercised`].
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Reached(pub u32);

impl Reached {
    /// Adds the witnesses that the last action reached.
    pub fn note(&mut self, config: &Config, scratch: &Scratch<Kafka>) {
        for (_, op) in &scratch.ops {
            self.0 |= of_op(config, op);
            // ZooKeeper has no records of changes, so an ISR of full size can also be the first one.
            if let Op::Record(
                _,
                Fact::Decided {
                    partition, electable, ..
                },
            ) = op
                && config.has_zookeeper()
            {
                let is_whole = electable.len() >= config.placed(*partition).assignment.len();
                self.0 |= bit(4, !is_whole) | bit(5, is_whole && self.0 & bit(4, true) != 0);
            }
        }
    }

    /// Adds a witness that no fact of the model shows, such as one of a consumer group in a timed run.
    pub(crate) fn add(&mut self, name: &str) {
        let position = ALL.iter().position(|(known, _)| *known == name);
        self.0 |= position.map_or(0, |position| 1 << position);
    }

    /// Whether this witness was reached.
    pub fn has(self, name: &str) -> bool {
        ALL.iter()
            .position(|(known, _)| *known == name)
            .is_some_and(|at| self.0 & (1 << at) != 0)
    }

    /// Whether the runs have exercised this.
    pub fn has_exercised(self, exercised: Exercised) -> bool {
        self.0 & exercised.bit() != 0
    }

    /// Returns the names of the reached witnesses, in order.
    pub fn names(self) -> impl Iterator<Item = &'static str> {
        ALL.iter()
            .enumerate()
            .filter(move |(at, _)| self.0 & (1 << at) != 0)
            .map(|(_, (name, _))| *name)
    }
}

/// Returns the witnesses that an operation reaches, as bits.
pub fn of_op(config: &Config, op: &Op<Kafka>) -> u32 {
    match op {
        Op::Record(_, fact) => of_fact(config, fact),
        Op::Push(Msg::Fetched(fetched)) => bit(
            8,
            matches!(fetched.result, FetchResult::Error(_) | FetchResult::Fenced(_)),
        ),
        Op::Push(Msg::Produced { result: Err(_), .. }) => bit(9, true),
        Op::Mark(models::terms::Mark::Produced(own)) => bit(9, own.result.is_err()),
        _ => 0,
    }
}

fn bit(at: u32, reached: bool) -> u32 {
    u32::from(reached) << at
}

fn of_fact(config: &Config, fact: &Fact) -> u32 {
    match fact {
        Fact::Acked { acks, .. } => bit(0, *acks == Acks::All),
        Fact::Decided {
            leader, epoch, choice, ..
        } => {
            bit(1, leader.is_some() && *epoch > LeaderEpoch(0))
                | bit(2, leader.is_none())
                | bit(12, *choice != Choice::Clean)
        }
        Fact::Truncated { .. } => bit(3, true),
        Fact::Wrote(record) => of_record(config, record),
        Fact::Committed { .. } => bit(6, true),
        Fact::Registered(_, epoch) => bit(7, epoch.0 > 1),
        Fact::GaveUp { code, .. } => bit(10, code.is_some()),
        Fact::Delivered { records, .. } => bit(11, !records.is_empty()),
        Fact::Lost { .. } => bit(13, true),
        Fact::Assigned { .. } | Fact::Led { .. } | Fact::Promised { .. } | Fact::IsrProposed { .. } => 0,
        Fact::Skipped { .. } | Fact::EndTold { .. } | Fact::StartedOver { .. } | Fact::TookLate { .. } => 0,
        Fact::Progress(Progress::OffsetCommitted(..)) => bit(15, true),
        Fact::Progress(Progress::Commit(_, Ending::Confirmed)) => bit(16, true),
        Fact::Tier(_, TierFact::CopyStarted(_)) => bit(17, true),
        Fact::Forgotten(..) | Fact::Progress(_) | Fact::Crashed | Fact::Limited(..) => 0,
        Fact::Upgrade(_) => 0,
        Fact::Ordered(_) | Fact::Ended | Fact::ToldLate | Fact::Deleted(_) | Fact::WrittenBy { .. } => 0,
        Fact::Purged { .. } | Fact::Tier(..) | Fact::Disk(..) => 0,
        Fact::Dropped(_) => bit(14, true),
    }
}

fn of_record(config: &Config, record: &LogRecord) -> u32 {
    let LogRecord::PartitionChange(partition, change) = record else {
        return 0;
    };
    change.isr.as_ref().map_or(0, |isr| {
        let whole = isr.len() == config.placed(*partition).assignment.len();
        bit(4, !whole) | bit(5, whole)
    })
}
