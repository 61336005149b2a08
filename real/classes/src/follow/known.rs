//! The causes of known differences, whose descriptions are in `known.txt`.
//!
//! The mapping notes a *suspect* where it meets the condition of a cause, such as a request with two partitions. A difference has that
//! cause only if all its values belong to that replica, and are of the kinds that the cause can change.

use std::collections::BTreeSet;

use models::state::log::Log;
use models::state::replica::Role;
use models::terms::disks::{Damage, FileFault, Position};
use models::terms::ids::{BrokerId, Offset, Partition};

use super::compare::{Aspect, Mismatch};
use super::model::Model;
use crate::action::{Api, Link};
use crate::cluster::{Cluster, Leadership, Stage};

/// Paragraphs of three lines: a name, the cause, and whether it can hide a loss.
const DESCRIPTIONS: &str = include_str!("known.txt");

macro_rules! causes {
    ($($cause:ident $name:literal: $($aspect:ident),+;)*) => {
        /// The cause of a known difference.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Cause {
            $(#[doc = concat!("`", $name, "`")] $cause,)*
        }

        impl Cause {
            pub const ALL: &[Self] = &[$(Self::$cause),*];

            pub fn name(self) -> &'static str {
                match self {
                    $(Self::$cause => $name,)*
                }
            }

            /// Returns the values that can differ first.
            fn aspects(self) -> &'static [Aspect] {
                match self {
                    $(Self::$cause => &[$(Aspect::$aspect),+],)*
                }
            }
        }
    };
}

causes! {
    ReusedEpoch "reused-epoch": Registration, PartitionState;
    RenewedSession "renewed-session": HighWatermark, LogStart, EpochCache, Records;
    SeveralLagging "several-lagging": Proposal;
    RepeatedProposal "repeated-proposal": PartitionState;
    ReportedRecovery "reported-recovery": PartitionState;
    RepeatedHeartbeat "repeated-heartbeat": Registration, PartitionState;
    KeptShutdown "kept-shutdown": Registration;
    RemovedLastLeader "removed-last-leader": Registration, PartitionState;
    ProducerSequence "producer-sequence": Records, HighWatermark, EpochCache;
    AwaitedFollower "awaited-follower": HighWatermark;
    ExpansionWithoutFetch "expansion-without-fetch": Proposal;
    ImmediateFetch "immediate-fetch": Proposal, HighWatermark;
    ClosedSession "closed-session": Proposal, HighWatermark;
    OutdatedRange "outdated-range": Records, HighWatermark, LogStart, EpochCache;
    FetchSize "fetch-size": Records, HighWatermark, EpochCache;
    StaleCheckpoint "stale-checkpoint": HighWatermark, LogStart, Records, EpochCache;
    SharedRequest "shared-request": PartitionState, Isr, Proposal, HighWatermark;
    SharedFetch "shared-fetch": Proposal, Records, HighWatermark, LogStart, EpochCache;
    SharedCheckpoint "shared-checkpoint": HighWatermark, LogStart, Records, EpochCache;
    OffsetInGap "offset-in-gap": HighWatermark, Proposal, Isr, PartitionState;
    ZeroedHeader "zeroed-header": Records, HighWatermark, EpochCache;
    EarlyCheck "early-check": Role, Records, HighWatermark, LogStart, EpochCache, Registration, PartitionState;
}

impl Cause {
    /// Returns what the model and Kafka do, and whether that can hide a loss.
    pub fn description(self) -> (&'static str, &'static str) {
        let mut lines = DESCRIPTIONS.lines().skip_while(|line| *line != self.name()).skip(1);
        lines
            .next()
            .zip(lines.next())
            .expect("a test checks that each cause is described")
    }
}

/// The causes whose conditions the run has met, and that can still have an effect.
#[derive(Default)]
pub(super) struct Suspects(BTreeSet<Suspect>);

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Suspect {
    cause: Cause,
    broker: BrokerId,
    /// It is `None` if the cause concerns all partitions of the broker.
    partition: Option<Partition>,
}

impl Suspects {
    pub(super) fn add(&mut self, cause: Cause, broker: BrokerId, partition: Partition) {
        self.0.insert(Suspect::new(cause, broker, Some(partition)));
    }

    pub(super) fn add_for_broker(&mut self, cause: Cause, broker: BrokerId) {
        self.0.insert(Suspect::new(cause, broker, None));
    }

    /// Drops the suspects of a step without a difference, except those whose effect shows only later.
    pub(super) fn forget_harmless(&mut self, model: Model<'_>, kafka: &Cluster) {
        self.0.retain(|suspect| suspect.is_pending(model, kafka));
    }

    /// Returns the cause that explains all mismatches of a step.
    pub(super) fn cause_of(&self, mismatches: &[Mismatch], model: Model<'_>, kafka: &Cluster) -> Option<Cause> {
        let of_state = mismatches
            .iter()
            .filter_map(|mismatch| suspect_in_state(mismatch, model, kafka));
        let of_state = of_state.chain(suspects_of_removed_leader(model, kafka));
        let suspects: Vec<Suspect> = self.0.iter().copied().chain(of_state).collect();
        Cause::ALL.iter().copied().find(|cause| {
            let own = || suspects.iter().filter(|suspect| suspect.cause == *cause);
            mismatches
                .iter()
                .all(|mismatch| own().any(|suspect| suspect.explains(mismatch)))
        })
    }
}

impl Suspect {
    fn new(cause: Cause, broker: BrokerId, partition: Option<Partition>) -> Self {
        Self {
            cause,
            broker,
            partition,
        }
    }

    fn explains(self, mismatch: &Mismatch) -> bool {
        let is_of_broker = mismatch.broker.is_none_or(|id| id == self.broker);
        let is_of_partition = self.partition.is_none() || self.partition == mismatch.partition;
        is_of_broker && is_of_partition && self.cause.aspects().contains(&mismatch.aspect)
    }

    fn is_pending(self, model: Model<'_>, kafka: &Cluster) -> bool {
        let Self { broker, partition, .. } = self;
        match (self.cause, partition) {
            // The disk shows when the next process loads it.
            (Cause::SharedCheckpoint, Some(partition)) => model
                .replica(broker, partition)
                .is_some_and(|own| own.role == Role::Offline),
            (Cause::EarlyCheck, _) => kafka.broker(broker).stage == Stage::Starting,
            (Cause::SharedRequest, _) => kafka
                .calls_of(Link::to_controller(broker, Api::AlterPartition))
                .next()
                .is_some(),
            (Cause::ImmediateFetch | Cause::ClosedSession | Cause::OffsetInGap, Some(partition)) => {
                has_other_follower_ends(model, kafka, broker, partition)
            }
            _ => false,
        }
    }
}

/// Returns true if the two leaders have different log end offsets for a follower.
pub(super) fn has_other_follower_ends(
    model: Model<'_>,
    kafka: &Cluster,
    leader: BrokerId,
    partition: Partition,
) -> bool {
    let leadership = kafka.replica(leader, partition).and_then(|own| own.leadership.as_ref());
    model
        .leading(leader, partition)
        .zip(leadership)
        .is_some_and(|(leading, leadership)| {
            let mut followers = leadership.followers.iter();
            followers.any(|own| leading.peer(own.id).and_then(|peer| peer.end) != own.end)
        })
}

/// Returns true if no batch in the files has this offset, although the log ends later.
pub(super) fn lacks_offset(log: &Log, offset: Offset) -> bool {
    let is_missing = log.batch_covering(offset).is_none() || log.damage_at(offset) == Some(Damage::Offset);
    (log.start()..log.end()).contains(&offset) && is_missing
}

/// Returns the cause that the two states of a replica show by themselves.
fn suspect_in_state(mismatch: &Mismatch, model: Model<'_>, kafka: &Cluster) -> Option<Suspect> {
    let (broker, partition) = mismatch.broker.zip(mismatch.partition)?;
    let (log, replica) = model.log(broker, partition).zip(kafka.replica(broker, partition))?;
    let mut outsiders = replica.leadership.iter().flat_map(Leadership::caught_up_outsiders);
    let awaits_follower =
        replica.high_watermark < log.high_watermark() && outsiders.any(|own| own.end <= Some(replica.high_watermark));
    let passed = log.high_watermark()..replica.high_watermark;
    let passes_gap = !passed.is_empty() && lacks_offset(log, passed.start);
    let cannot_append = log.damage_at(log.active_base()) == Some(Damage::Header) && replica.end < log.end();
    let last_fault = kafka.broker(broker).disks.last_fault;
    let is_zeroed = |offset| last_fault == Some(FileFault::Damage(Position::At(offset), Damage::Header));
    let cannot_truncate = replica.end > log.end() && is_zeroed(log.end());
    let causes = [
        (awaits_follower, Cause::AwaitedFollower),
        (passes_gap, Cause::OffsetInGap),
        (cannot_append || cannot_truncate, Cause::ZeroedHeader),
    ];
    let (_, cause) = causes.into_iter().find(|(is_shown, _)| *is_shown)?;
    Some(Suspect::new(cause, broker, Some(partition)))
}

/// Returns a suspect for each broker if the model has elected a last known leader that is no replica. Kafka then drops the whole request.
fn suspects_of_removed_leader(model: Model<'_>, kafka: &Cluster) -> impl Iterator<Item = Suspect> {
    let is_elected = kafka.partitions.iter().any(|(partition, state)| {
        let elected = model.metadata().partition(*partition).and_then(|own| own.leader);
        elected.is_some_and(|id| state.last_known_elr[..] == [id] && !state.replicas.contains(&id))
    });
    let brokers = kafka.brokers.keys().filter(move |_| is_elected);
    brokers.map(|broker| Suspect::new(Cause::RemovedLastLeader, *broker, None))
}
