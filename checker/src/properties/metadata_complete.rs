//! The leader of the quorum has every entry that was committed in earlier epochs.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::terms::ids::Offset;
use models::terms::members::NodeId;
use sim_core::{Failure, Property};

use super::About;
use super::changes::{Incremental, Offsets};
use super::metadata_agreement::{CommonPrefix, Copy, members};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "metadata-complete",
    claim: "The leader of the quorum has every entry that was committed in earlier epochs.",
    formula: "n leads epoch e ∧ Committed[o] in an epoch < e ⇒ metadata log(n)[o] = Committed[o]",
    assumptions: "the assumptions of metadata-agreement",
    source: "KIP-595; Raft, leader completeness",
    korean: "쿼럼의 리더는 이전 에포크에서 커밋된 항목을 모두 가지고 있다.",
};

/// See [`ABOUT`].
pub struct MetadataComplete;

impl Property<Kafka> for MetadataComplete {
    type View = Copy<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(NodeId,)> {
        members(config)
    }

    fn check(config: &Config, at: Copy<'_>) -> Result<(), Failure> {
        Self::check_all(config, at)
    }
}

impl Incremental for MetadataComplete {
    type Memory = CommonPrefix;

    fn check_changes(config: &Config, at: Copy<'_>, _: Offsets, prefix: &mut Self::Memory) -> Result<(), Failure> {
        let member = &at.manager.member;
        if !member.leads() {
            return Ok(());
        }
        let node = config.roster().node(at.id);
        let from = prefix.extend(&at).max(at.committed.ledger.base());
        let earlier = (from.0..).map(Offset).zip(at.committed.ledger.since(from));
        for (offset, known) in earlier.filter(|(_, known)| known.epoch < member.epoch()) {
            let found = match at.manager.log.entry(offset) {
                Some(entry) if *entry == known.entry => continue,
                Some(entry) => format!("has {entry} there"),
                None => "ends before it".to_owned(),
            };
            let reason = format!(
                "{} was committed at offset {offset} of the metadata log, but {node}, which leads epoch {}, {found}",
                known.entry,
                member.epoch()
            );
            return Err(Failure::new(node.to_string(), reason));
        }
        Ok(())
    }
}
