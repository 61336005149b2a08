//! A leader's high watermark, the end that consumers see, and the end offset that a client requests never decrease.
//! Formula, assumptions and source: [`ABOUT`].
//!
//! After a leader change, the end that a fetch returns can go back for a while, because the new leader's high watermark
//! lags behind. Kafka guarantees no more. KIP-207 hides this from clients that ask only for the end offset.

use models::Kafka;
use models::config::Config;
use models::fact::Fact;
use models::state::slots::Value;
use models::terms::ids::{BrokerId, Node, Offset, Partition};
use sim_core::{Failure, Property};

use super::About;
use super::changes::{Growth, Incremental, Offsets};
use super::shared::{OneReplica, ledger, replicas, was_made_again};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "end-offset-monotone",
    claim: "A leader's high watermark, the end that consumers see, and the end offset that a client requests never \
            decrease.",
    formula: "(c receives the end o ⇒ o ≥ every end that c received) ∧ (b commits (o, r, e) ∧ Live(b) ∧ v(b).le = e ⇒ no (o, _, e) ∈ Committed) ∧ \
              (b = C.leader ∧ b ∉ lossy ∧ Declared = ∅ ⇒ leo(b) ≥ shown_end)",
    assumptions: "the high watermark: for the leader of the current decision, with KRaft only, because with ZooKeeper \
                  a leader that restarts before its session ends continues in its epoch from its high watermark file; \
                  the other two: no declared loss between the two ends; after an election, the end that consumers \
                  see may decrease until the new leader's high watermark has caught up",
    source: "KIP-207",
    korean: "리더의 하이워터마크, 컨슈머에게 보이는 끝, 클라이언트가 요청해서 받은 끝 오프셋은 줄어들지 않는다.",
};

/// See [`ABOUT`].
pub struct EndOffsetMonotone;

impl Property<Kafka> for EndOffsetMonotone {
    type View = OneReplica<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(BrokerId, Partition)> {
        replicas(config)
    }

    fn check(config: &Config, at: OneReplica<'_>) -> Result<(), Failure> {
        Self::check_all(config, at)
    }
}

impl Incremental for EndOffsetMonotone {
    type Memory = ();
    const FAILS_BY: Option<&'static [Growth]> = Some(&[Growth::Read, Growth::Commit]);

    fn applies(at: &OneReplica<'_>) -> bool {
        at.leads()
    }

    fn check_changes(_: &Config, at: OneReplica<'_>, _: Offsets, _: &mut Self::Memory) -> Result<(), Failure> {
        let (promises, end) = (at.promises(), at.log.end());
        let shown = promises.shown_end;
        let excused = || (end.0..shown.0).any(|offset| at.loss_is_declared(Offset(offset)));
        if end >= shown || excused() {
            return Ok(());
        }
        let reason = format!(
            "consumers saw the end {shown}, but the log of leader {} ends at {end}",
            at.broker
        );
        Err(Failure::new(at.partition.to_string(), reason))
    }
}

/// Checks each fact: the end offset in a client's responses never goes back, and a leader commits each offset of its
/// epoch once.
pub(super) fn check(config: &Config, before: &Value, node: Node, fact: &Fact) -> Result<(), Failure> {
    if let Fact::EndTold {
        partition,
        end,
        before: known,
    } = fact
    {
        let promises = ledger(before).promises(*partition);
        let declared = |offset: u32| ledger(before).loss_is_declared(*partition, Offset(offset));
        if end >= known || was_made_again(promises) || (end.0..known.0).any(declared) {
            return Ok(());
        }
        let reason = format!("{node} received the end offset {known} before, and now {end}");
        return Err(Failure::new(partition.to_string(), reason));
    }
    if config.has_zookeeper() || ledger(before).is_outdated(fact) {
        return Ok(());
    }
    let (
        Node::Broker(leader),
        Fact::Committed {
            partition,
            epoch,
            records,
            ..
        },
    ) = (node, fact)
    else {
        return Ok(());
    };
    let promises = ledger(before).promises(*partition);
    if promises.decided != Some((*epoch, Some(leader))) {
        return Ok(());
    }
    let own = records.iter().filter(|stored| stored.epoch == *epoch);
    let again = |offset: &Offset| {
        promises
            .committed_at(*offset)
            .is_some_and(|known| known.epoch == *epoch)
    };
    match own.map(|stored| stored.offset).find(again) {
        None => Ok(()),
        Some(offset) => {
            let reason = format!("{node} committed offset {offset} twice in {epoch}: its high watermark has decreased");
            Err(Failure::new(partition.to_string(), reason))
        }
    }
}
