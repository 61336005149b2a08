//! Each partition that a consumer group reads gets an owner.
//! Formula, assumptions and source: [`ABOUT`].

use models::World;
use models::coordinator::group::member::Stage;
use models::state::slots::{Slot, Value};
use sim_core::Failure;

use super::About;
use super::shared::{Quiet, subscriber};
use crate::clients::Clients;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "rebalance-ends",
    claim: "Each partition that a consumer group reads gets an owner.",
    formula: "∀g ∈ Groups, p ∈ Topics(g) : members(g) ≠ ∅ ⇝ ∃m ∈ members(g) : p ∈ owned(m)",
    assumptions: "checked when the cluster is quiescent and the coordinator works",
    source: "KIP-62, KIP-848; GroupCoordinator",
    korean: "컨슈머 그룹이 읽는 모든 파티션은 결국 담당 멤버를 얻는다.",
};

/// Checks the members of all groups.
pub(super) fn check(clients: &Clients) -> Result<(), Failure> {
    let mut groups = clients.groups.iter();
    match groups.find_map(|group| Some((group, group.unowned.first()?))) {
        Some((group, partition)) => {
            let reason = format!("no member of {} reads {partition}", group.name);
            Err(Failure::new(group.name.clone(), reason))
        }
        None => Ok(()),
    }
}

/// Checks a quiescent world whose partitions accept writes: each partition that a running member subscribes to has an owner in its group.
pub(super) fn check_world(world: &World<'_>) -> Result<(), Failure> {
    let config = world.config();
    let (Some(quiet), Some(coordination)) = (Quiet::new(world), &config.coordination) else {
        return Ok(());
    };
    // A member that looks for a leader sends no heartbeat meanwhile.
    if config
        .all_partitions()
        .any(|partition| quiet.writable_leader(partition).is_none())
    {
        return Ok(());
    }
    let running = coordination
        .members
        .iter()
        .filter_map(|(id, own)| match world.get(Slot::Client(*id)) {
            Value::Client(client) => Some((*id, own.group, subscriber(client).filter(|state| state.started)?)),
            other => panic!("the slot of a client holds {other:?}"),
        });
    let running: Vec<_> = running.collect();
    for (id, index, _) in &running {
        let group = coordination.group(*index);
        let owners = || {
            running
                .iter()
                .filter(|(_, own, state)| own == index && state.member.stage == Stage::Stable)
        };
        let mut partitions = config.subscribed(*id);
        if let Some(partition) = partitions.find(|one| !owners().any(|(.., state)| state.positions.contains_key(one))) {
            let reason = format!("no member of {} reads {}", group.name, config.partition_name(partition));
            return Err(Failure::new(group.name.clone(), reason));
        }
    }
    Ok(())
}
