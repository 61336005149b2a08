//! The transactions applied by a ZooKeeper server are a prefix of the committed ones, and its tree is their result.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::state::ensemble::{Agreed, ZkServer};
use models::state::slots::{Slot, Value};
use models::state::zookeeper::ZooKeeper;
use models::terms::ids::ServerId;
use sim_core::{Failure, Property};

use super::About;
use super::changes::{Incremental, Keyed, Offsets};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "ensemble-agreement",
    claim: "The transactions applied by a ZooKeeper server are a prefix of the committed ones, and its tree is their \
            result.",
    formula: "∀ i < |done(s)|: done(s)[i] = Committed[i] ∧ (|done(s)| = |Committed| ⇒ tree(s) = tree)",
    assumptions: "ZooKeeper servers that run the Zab protocol (`protocol: Zab`) and write to disk before they \
                  acknowledge",
    source: "Junqueira, Reed, Serafini: Zab (DSN 2011), total order and agreement",
    korean: "ZooKeeper 서버가 적용한 트랜잭션은 앙상블이 커밋한 트랜잭션의 앞부분이고, 서버의 트리는 그 결과이다.",
};

sim_core::view! { Kafka, Slot, Value;
    /// A server, the committed transactions, and the tree that they produce.
    pub struct Server(id: ServerId) {
        server: ZkServer(id),
        agreed: Agreed(),
        tree: ZooKeeper(),
    }
}

impl Keyed for Server<'static> {
    fn key(slots: &[Slot]) -> Option<(ServerId,)> {
        let [Slot::ZkServer(id), _, _] = *slots else {
            return None;
        };
        Some((id,))
    }
}

/// See [`ABOUT`].
pub struct EnsembleAgreement;

impl Property<Kafka> for EnsembleAgreement {
    type View = Server<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(ServerId,)> {
        config.servers().map(|id| (id,)).collect()
    }

    fn check(config: &Config, at: Server<'_>) -> Result<(), Failure> {
        Self::check_all(config, at)
    }
}

impl Incremental for EnsembleAgreement {
    /// The number of applied transactions at the last check.
    type Memory = usize;

    fn check_changes(_: &Config, at: Server<'_>, _: Offsets, agreed: &mut Self::Memory) -> Result<(), Failure> {
        let (done, committed) = (at.server.log.tree(), &at.agreed.0.committed);
        let fails = |reason: String| Err(Failure::new(format!("server {}", at.id), reason));
        // A restart or a snapshot can replace what the server has applied.
        let last = std::mem::replace(agreed, done.len()).checked_sub(1);
        let last = last.filter(|last| done.get(*last).is_some_and(|txn| *txn == committed[*last].txn));
        for (place, txn) in done.iter().enumerate().skip(last.unwrap_or(0)) {
            let found = match committed.get(place) {
                Some(known) if known.txn == *txn => continue,
                Some(known) => format!("{} is committed there", known.txn),
                None => "nothing is committed there".to_owned(),
            };
            return fails(format!(
                "server {} has applied {txn} as number {place}, but {found}",
                at.id
            ));
        }
        let state = |tree: &ZooKeeper| (tree.cluster.clone(), tree.controller, tree.controller_epoch);
        if done.len() == committed.len() && state(&at.server.tree) != state(at.tree) {
            return fails(format!(
                "server {} has applied every committed transaction, but its tree differs",
                at.id
            ));
        }
        Ok(())
    }
}
