//! Every record that a consumer has read stays in the log of the elected leader.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::terms::ids::{BrokerId, Partition};
use sim_core::{Failure, Property};

use super::About;
use super::changes::{Growth, Incremental, Offsets};
use super::shared::{OneReplica, replicas};
use crate::clients::{Clients, VanishedRecord};

pub(super) const ABOUT: About = About {
    name: "no-read-loss",
    claim: "Every record that a consumer has read stays in the log of the elected leader.",
    formula: "∀ (o, r) ∈ Read, unless it was deleted: b = C.leader ∧ b ∉ lossy ⇒ log(b)[o] = r",
    assumptions: "Kafka does not guarantee it after an unclean election, or after the loss of all promised copies; \
                  reads-stable exempts those records; checked only if it is named",
    source: "KIP-106, KIP-320",
    korean: "컨슈머가 읽은 레코드는 선출된 리더의 로그에 남아 있다.",
};

pub(super) struct NoReadLoss;

impl Property<Kafka> for NoReadLoss {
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

impl Incremental for NoReadLoss {
    type Memory = ();
    const FAILS_BY: Option<&'static [Growth]> = Some(&[Growth::Read, Growth::Commit]);

    fn applies(at: &OneReplica<'_>) -> bool {
        at.leads()
    }

    fn check_changes(_: &Config, at: OneReplica<'_>, offsets: Offsets, _: &mut Self::Memory) -> Result<(), Failure> {
        let promises = at.promises();
        let after_deletion = promises
            .committed_after_deletion()
            .map(|stored| (&stored.offset, &stored.record));
        let mut read = after_deletion
            .filter(|(offset, record)| promises.read.get(offset) == Some(record))
            .chain(promises.read.range(at.undeleted(offsets)));
        read.try_for_each(|(offset, record)| at.must_hold(*offset, *record, "read by a consumer", "leader"))
    }
}

/// Checks the records that the members of groups have read in a timed run. The ledger of the model has only those of other consumers.
pub(super) fn check_groups(clients: &Clients) -> Result<(), Failure> {
    for group in &clients.groups {
        if let Some(VanishedRecord {
            record,
            partition,
            offset,
        }) = group.vanished.first()
        {
            let reason = format!(
                "group {} has read {record} at offset {offset} of {partition}, but the leader no longer has it",
                group.name
            );
            return Err(Failure::new(record.to_string(), reason));
        }
    }
    Ok(())
}
