//! Each partition that a consumer group reads gets an owner.
//! Formula, assumptions and source: `ABOUT`.

use models::World;
use models::config::coordination::Stop;
use models::coordinator::group::Phase;
use models::coordinator::group::member::Stage;
use models::coordinator::{Partitions, TopicPartition};
use models::state::slots::{Slot, Value};
use models::terms::ids::GroupIndex;
use sim_core::Failure;

use super::About;
use super::shared::{Quiet, subscriber};
use crate::clients::Clients;

/// Claim, formula, assumptions and source.
pub(crate) const ABOUT: About = About {
    name: "rebalance-ends",
    claim: "Each partition that a consumer group reads gets an owner.",
    formula: "∀g ∈ Groups, p ∈ Topics(g) : members(g) ≠ ∅ ⇝ ∃m ∈ members(g) : p ∈ owned(m)",
    assumptions: "checked when the cluster is quiescent and the coordinator can write",
    source: "KIP-62, KIP-848; GroupCoordinator",
    korean: "컨슈머 그룹이 읽는 모든 파티션은 결국 담당 멤버를 얻는다.",
};

/// Checks the members of all groups.
pub(super) fn check(clients: &Clients) -> Result<(), Failure> {
    let mut groups = clients.groups.iter();
    groups.try_for_each(|group| judge(&group.name, group.unowned.first()))
}

/// Returns the first of the subscribed partitions that no member owns.
pub(crate) fn unowned(
    mut subscribed: impl Iterator<Item = TopicPartition>,
    owned: impl Iterator<Item = TopicPartition>,
) -> Option<String> {
    let owned: Partitions = owned.collect();
    subscribed.find(|one| !owned.contains(one)).map(|one| one.to_string())
}

fn judge(group: &str, unowned: Option<&String>) -> Result<(), Failure> {
    unowned.map_or(Ok(()), |partition| {
        Err(Failure::new(
            group.to_owned(),
            format!("no member of {group} reads {partition}"),
        ))
    })
}

/// Checks a quiescent world whose partitions accept writes: each partition that a running member subscribes to has an owner in its group.
pub fn check_world(world: &World<'_>) -> Result<(), Failure> {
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
    let hangs = |index: &GroupIndex| {
        let mut stopped = running
            .iter()
            .filter(|(_, own, state)| own == index && state.has_stopped());
        stopped.any(|(id, ..)| coordination.members[id].stops == Some(Stop::Hang))
    };
    // Kafka ends one of two processes with the same `group.instance.id` on purpose.
    let has_twin = |id| {
        let own = &coordination.members[id];
        let same = coordination
            .members
            .values()
            .filter(|one| one.group == own.group && one.instance == own.instance);
        own.instance.is_some() && same.count() > 1
    };
    for (id, index, state) in &running {
        if state.has_stopped() || matches!(state.member.stage, Stage::Failed(_)) && has_twin(id) {
            continue;
        }
        let group = coordination.group(*index);
        // A member that sends heartbeats keeps the partitions that a complete rebalance has given it.
        if hangs(index) && is_stable(&quiet, *index) {
            continue;
        }
        let owners = running
            .iter()
            .filter(|(_, own, state)| own == index && state.member.stage == Stage::Stable);
        let owned = owners.flat_map(|(.., state)| state.positions.keys().copied());
        let name = |partition| config.topic_partition(partition);
        judge(
            &group.name,
            unowned(config.subscribed(*id).map(name), owned.map(name)).as_ref(),
        )?;
    }
    Ok(())
}

fn is_stable(quiet: &Quiet<'_, '_>, index: GroupIndex) -> bool {
    let home = quiet.world().config().coordination().group(index).home;
    let slot = quiet
        .writable_leader(home)
        .map(|leader| Slot::Coordinator(leader, home));
    let Some(Value::Coordinator(own)) = slot.map(|slot| quiet.world().get(slot)) else {
        return false;
    };
    own.groups.get(&index).and_then(|own| own.group.membership.phase()) == Some(Phase::Stable)
}
