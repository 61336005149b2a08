//! The leader can read each record between its log start and its local segments from the remote store.
//! Formula, assumptions and source: [`ABOUT`].

use models::config::Config;
use models::replication::read_remote;
use models::terms::ids::{BrokerId, Offset, Partition};
use models::{Kafka, World};
use sim_core::{Failure, Property};

use super::view::{TieredReplica, failure_at, serving_leaders, tiered_replicas};
use crate::properties::About;
use crate::properties::excused_losses::has_damaged_record;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "tiered-readable",
    claim: "The leader can read each record between its log start and its local segments from the remote store.",
    formula: "b = C.leader ∧ b ∉ lossy ⇒ ∀ o ∈ [start(b), local(b)) \\ Expired: store[epoch(b, o), o] = \
              log(b)[o]; in the end also for o ∈ Expired",
    assumptions: "the leader has read the remote log metadata, and the store is up; a new leader may offer \
                  expired offsets until its tasks have run; intact-records-readable judges a record that a disk has damaged",
    source: "KIP-405; RemoteLogManager.read",
    korean: "리더는 로그 시작 오프셋과 로컬 세그먼트 사이의 모든 레코드를 원격 저장소에서 읽을 수 있다.",
};

/// See [`ABOUT`].
pub struct TieredReadable;

impl Property<Kafka> for TieredReadable {
    type View = TieredReplica<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(BrokerId, Partition)> {
        tiered_replicas(config)
    }

    fn check(_config: &Config, at: TieredReplica<'_>) -> Result<(), Failure> {
        let promised = at.promised_remote();
        if promised.is_empty() || !at.replica().leads() {
            return Ok(());
        }
        check_reads(&at, promised.start, promised.end)
    }
}

/// Checks the final, quiescent world. By then the leader must no longer offer the offsets that have expired.
pub(in crate::properties) fn check_end(world: &World<'_>) -> Result<(), Failure> {
    let leaders = serving_leaders(world);
    leaders
        .iter()
        .try_for_each(|at| check_reads(at, at.log.start(), at.log.local_base()))
}

fn check_reads(at: &TieredReplica<'_>, from: Offset, to: Offset) -> Result<(), Failure> {
    // A lookup changes its result only where a segment or an epoch begins or ends.
    let parts = at.store.metadata.segments().flat_map(|segment| segment.parts());
    let bounds = parts.flat_map(|(_, part)| [part.base, part.end]);
    let epochs = at.log.epochs().iter().map(|(_, start)| *start);
    let mut offsets: Vec<Offset> = bounds.chain(epochs).chain([from, at.log.local_start()]).collect();
    offsets.retain(|offset| (from..to).contains(offset) && !has_damaged_record(&at.replica(), *offset));
    offsets.sort_unstable();
    offsets.dedup();
    offsets.into_iter().try_for_each(|offset| check_read(at, offset))
}

fn check_read(at: &TieredReplica<'_>, offset: Offset) -> Result<(), Failure> {
    let why = match read_remote(at.log, &at.store.metadata, at.store, offset) {
        Ok(batches) if at.log.batch_at(offset).is_none_or(|own| batches.first() == Some(own)) => return Ok(()),
        Ok(_) => "the remote segment has another record there".to_owned(),
        Err(error) => error.to_string(),
    };
    let (leader, start) = (at.broker, at.log.start());
    let reason = format!("the log of leader {leader} starts at {start}, but it cannot read offset {offset}: {why}");
    Err(failure_at(&at.replica(), offset, reason))
}
