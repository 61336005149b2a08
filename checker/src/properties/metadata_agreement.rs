//! Each process's committed metadata is a prefix of the quorum's committed log.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::state::raft_host::{Committed, RaftManager};
use models::state::slots::{Slot, Value};
use models::terms::ids::Offset;
use models::terms::members::NodeId;
use sim_core::{Failure, Property};

use super::About;
use super::changes::{Incremental, Keyed, Offsets};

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

impl Keyed for Copy<'static> {
    fn key(slots: &[Slot]) -> Option<(NodeId,)> {
        let [Slot::RaftManager(id), _] = *slots else {
            return None;
        };
        Some((id,))
    }
}

/// The entries at the start of a metadata log that are known to be the committed ones.
#[derive(Clone, Default)]
pub(crate) struct CommonPrefix {
    rewrites: u32,
    end: Offset,
}

impl CommonPrefix {
    /// Compares the entries behind it, and returns its new end. Entries that either side has merged were compared before.
    pub(super) fn extend(&mut self, at: &Copy<'_>) -> Offset {
        let (log, ledger) = (&at.manager.log, &at.committed.ledger);
        if self.rewrites != log.rewrites() || self.end > log.end() {
            (self.rewrites, self.end) = (log.rewrites(), Offset::ZERO);
        }
        let last_merged = log.base().max(ledger.base());
        if last_merged > Offset::ZERO {
            self.end = self.end.max(last_merged.plus(1).min(log.end()));
        }

        let pairs = log.since(self.end).iter().zip(ledger.since(self.end));
        self.end = self
            .end
            .plus(pairs.take_while(|(entry, known)| **entry == known.entry).count());
        self.end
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
        Self::check_all(config, at)
    }
}

impl Incremental for MetadataAgreement {
    type Memory = CommonPrefix;

    fn check_changes(config: &Config, at: Copy<'_>, _: Offsets, prefix: &mut Self::Memory) -> Result<(), Failure> {
        let offset = prefix.extend(&at);
        let log = &at.manager.log;
        if offset >= log.high_watermark() {
            return Ok(());
        }
        let (node, entry) = (config.roster().node(at.id), &log.since(offset)[0]);
        let found = match at.committed.ledger.since(offset).first() {
            Some(known) => format!("{} is committed there", known.entry),
            None => "nothing is committed there".to_owned(),
        };
        let reason = format!("{node} has {entry} as committed at offset {offset} of the metadata log, but {found}");
        Err(Failure::new(node.to_string(), reason))
    }
}
