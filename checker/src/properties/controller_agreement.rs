//! The metadata of a standby controller is what the quorum has committed up to the offset that it has received.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::metadata::Cluster;
use models::state::raft_host::{Committed, QuorumController};
use models::state::slots::{Slot, Value};
use models::terms::ids::Offset;
use models::terms::members::NodeId;
use sim_core::{Failure, Property};

use super::About;
use super::changes::{Incremental, Keyed, Offsets};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "controller-agreement",
    claim: "The metadata of a standby controller is what the quorum has committed up to the offset that it has \
            received.",
    formula: "¬active(c) ⇒ metadata(c) = Committed[0..received(c)]",
    assumptions: "a quorum of controllers; a controller that loses its leadership reverts what is not committed (3.0)",
    source: "KAFKA-13100; QuorumController, SnapshotRegistry",
    korean: "대기 중인 컨트롤러의 메타데이터는 자신이 받은 오프셋까지 쿼럼이 커밋한 메타데이터와 같다.",
};

sim_core::view! { Kafka, Slot, Value;
    /// A controller, and the committed metadata.
    pub struct Standby(id: NodeId) {
        controller: QuorumController(id),
        committed: Committed(),
    }
}

/// See [`ABOUT`].
pub struct ControllerAgreement;

impl Property<Kafka> for ControllerAgreement {
    type View = Standby<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(NodeId,)> {
        let voters = config.quorum.iter().flat_map(|roster| roster.controllers());
        voters.map(|(id, _)| (id,)).collect()
    }

    fn check(config: &Config, at: Standby<'_>) -> Result<(), Failure> {
        Self::check_all(config, at)
    }
}

impl Incremental for ControllerAgreement {
    type Memory = Replayed;

    fn check_changes(config: &Config, at: Standby<'_>, _: Offsets, replayed: &mut Self::Memory) -> Result<(), Failure> {
        if at.controller.active.is_some() {
            return Ok(());
        }
        let known = &at.controller.controller.cluster;
        let (told, ledger) = (at.controller.told(), &at.committed.ledger);
        if ledger.base() > Offset::ZERO && told <= ledger.base() {
            // The entries that it lacks are merged, so it is checked again when it has caught up.
            return Ok(());
        }
        let agrees = if told == ledger.end() {
            *known == at.committed.cluster
        } else {
            known == replayed.up_to(config, at.committed, told)
        };
        if agrees {
            return Ok(());
        }
        let node = config.roster().node(at.id);
        let reason = format!(
            "the metadata of {node}, a standby controller, differs from what was committed up to offset {told}"
        );
        Err(Failure::new(node.to_string(), reason))
    }
}

impl Keyed for Standby<'static> {
    fn key(slots: &[Slot]) -> Option<(NodeId,)> {
        let [Slot::QuorumController(id), _] = *slots else {
            return None;
        };
        Some((id,))
    }
}

/// The metadata after some entries of the committed log.
#[derive(Clone, Default)]
pub(crate) struct Replayed {
    end: Offset,
    /// The numbers of topics and of partitions for which the metadata has room. A cluster can grow during its run.
    room: (usize, usize),
    cluster: Option<Cluster>,
}

impl Replayed {
    /// Returns the metadata after the entries below `told`.
    fn up_to(&mut self, config: &Config, committed: &Committed, told: Offset) -> &Cluster {
        let room = (config.topics.len(), config.partitions.len());
        if told < self.end || room != self.room {
            *self = Self {
                room,
                ..Self::default()
            };
        }

        let cluster = self.cluster.get_or_insert_with(|| Cluster::empty(config));
        self.end = self.end.max(committed.ledger.base());
        for known in committed
            .ledger
            .since(self.end)
            .iter()
            .take((told.0 - self.end.0) as usize)
        {
            known.entry.apply_to(cluster);
            self.end = self.end.plus(1);
        }
        cluster
    }
}
