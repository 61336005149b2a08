//! Each process's committed metadata is a prefix of the quorum's committed log.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::state::raft_host::{Committed, RaftManager};
use models::state::slots::{Slot, Value};
use models::terms::members::NodeId;
use sim_core::{Failure, Property};

use super::About;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "metadata-agreement",
    claim: "Each process's committed metadata is a prefix of the quorum's committed log.",
    formula: "∀ o < hw(n): metadata log(n)[o] = Committed[o]",
    assumptions: "a quorum of controllers; the assumptions of one-controller-per-epoch; voters flush before they \
                  acknowledge",
    source: "KIP-595; Raft, state machine safety",
    korean: "각 프로세스의 커밋된 메타데이터는 쿼럼이 커밋한 로그의 앞부분이다.",
};

sim_core::view! { Kafka, Slot, Value;
    /// A process's copy of the metadata log, and the committed log.
    pub struct Copy(id: NodeId) {
        manager: RaftManager(id),
        committed: Committed(),
    }
}

/// Returns all processes with a copy of the metadata log.
pub(super) fn members(config: &Config) -> Vec<(NodeId,)> {
    let members = config.quorum.iter().flat_map(|roster| roster.members());
    members.map(|id| (id,)).collect()
}

/// See [`ABOUT`].
pub struct MetadataAgreement;

impl Property<Kafka> for MetadataAgreement {
    type View = Copy<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(NodeId,)> {
        members(config)
    }

    fn check(config: &Config, at: Copy<'_>) -> Result<(), Failure> {
        let (log, committed) = (&at.manager.log, &at.committed.ledger.committed);
        let taken = &log.entries()[..log.high_watermark().0 as usize];
        let node = config.roster().node(at.id);
        for (offset, entry) in taken.iter().enumerate() {
            let found = match committed.get(offset) {
                Some(known) if known.entry == *entry => continue,
                Some(known) => format!("{} is committed there", known.entry),
                None => "nothing is committed there".to_owned(),
            };
            let reason = format!("{node} has {entry} as committed at offset {offset} of the metadata log, but {found}");
            return Err(Failure::new(node.to_string(), reason));
        }
        Ok(())
    }
}
