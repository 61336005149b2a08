//! Each registered broker and each voter supports all finalized feature levels.
//! Formula, assumptions and source: [`ABOUT`].

use models::Kafka;
use models::config::Config;
use models::state::slots::{Slot, Value};
use models::world::{authority_of, authority_slot};
use sim_core::{Failure, Property, View};

use crate::properties::About;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "levels-supported",
    claim: "Each registered broker and each voter supports all finalized feature levels.",
    formula: "∀ n ∈ registered brokers ∪ voters, ∀ f: level(f) ∈ range(release(n), f)",
    assumptions: "no operator starts a voter with a release that is too old; below metadata.version 3.7-IV0, the \
        operator upgrades all controllers before the level, because Kafka cannot check them",
    source: "KIP-584, KIP-778, KAFKA-17305, KAFKA-18844; FeatureControlManager, ClusterControlManager",
    korean: "등록된 모든 브로커와 모든 투표자는 확정된 기능 레벨을 모두 지원한다.",
};

/// The current metadata, or the member of a controller in the quorum.
pub struct OneSlot<'a>(Slot, &'a Value);

impl View<Kafka> for OneSlot<'_> {
    type Key = Slot;
    type At<'a> = OneSlot<'a>;

    fn slots(slot: Slot, out: &mut Vec<Slot>) {
        out.push(slot);
    }

    fn bind<'a>(slot: Slot, values: &[&'a Value]) -> OneSlot<'a> {
        OneSlot(slot, values[0])
    }
}

/// See [`ABOUT`].
pub struct LevelsSupported;

impl Property<Kafka> for LevelsSupported {
    type View = OneSlot<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<Slot> {
        let controllers = config.quorum.iter().flat_map(|roster| roster.controllers());
        controllers
            .map(|(id, _)| Slot::RaftManager(id))
            .chain([authority_slot(config)])
            .collect()
    }

    fn check(config: &Config, OneSlot(slot, value): OneSlot<'_>) -> Result<(), Failure> {
        if let (Slot::RaftManager(id), Value::RaftManager(manager)) = (slot, value)
            && manager.host.is_unsupported
            && config.roster().is_voter(&manager.log, manager.member.key(id))
        {
            let node = config.roster().node(id);
            let release = manager.host.running.unwrap_or(config.releases.release);
            let reason = format!("{node} is a voter, but ends, because its release {release} lacks a finalized level");
            return Err(Failure::new(node.to_string(), reason));
        }
        let Some(cluster) = authority_of(value).filter(|cluster| cluster.versions().is_some()) else {
            return Ok(());
        };
        let levels = cluster.levels(config);
        for (id, _) in cluster.brokers() {
            let release = cluster.release_of(config, *id);
            if let Some(feature) = release.unsupported(&levels).next() {
                let level = feature.level_name(levels.get(feature));
                let reason = format!("broker {id} is registered, but its release {release} lacks {feature}={level}");
                return Err(Failure::new(format!("broker {id}"), reason));
            }
        }
        Ok(())
    }
}
