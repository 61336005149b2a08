//! The events of consumer groups at their coordinators.

use models::coordinator::group::{Membership, Phase};
use models::state::coordinator::Coordinator;
use models::terms::ids::{BrokerId, Partition};

use super::state::{Group, Recorder};
use crate::server_logs::event::{Event, GroupEvent, MemberChange};

impl Recorder {
    /// Notes that the next input of a coordinator is a request. A member that it removes has left, and has not expired.
    pub fn expect_request(&mut self) {
        self.is_request = true;
    }

    /// Follows the last input of the coordinator on a replica.
    pub fn on_coordinator(&mut self, place: (BrokerId, Partition), state: &Coordinator<String, String>, time: i64) {
        self.time = time;
        let is_request = std::mem::take(&mut self.is_request);
        let mut known = self.groups.remove(&place).unwrap_or_default();
        known.retain(|name, _| state.groups.contains_key(name));
        for (name, hosted) in &state.groups {
            let membership = &hosted.group.membership;
            let Some(phase) = membership.phase() else { continue };
            let (generation, count) = (membership.generation(), member_count(membership));
            let is_same = |old: &Group| (old.phase, old.generation, old.members.len()) == (phase, generation, count);
            if known.get(name).is_some_and(is_same) {
                continue;
            }
            let new = Group {
                phase,
                generation,
                members: membership.members().into_iter().map(|(id, ..)| id.clone()).collect(),
            };
            let events = match known.get(name) {
                None if !is_request => vec![GroupEvent::Loaded(generation)],
                old => changes(old.unwrap_or(&Group::default()), &new, membership, is_request),
            };
            for event in events {
                self.log(place.0, Event::Group(place.1, name.clone(), event));
            }
            known.insert(name.clone(), new);
        }
        self.groups.insert(place, known);
    }
}

fn member_count(membership: &Membership) -> usize {
    match membership {
        Membership::Absent => 0,
        Membership::Classic(group) => group.members.len(),
        Membership::Consumer(group) => group.members.len(),
    }
}

/// Returns the events between two states of a group.
fn changes(old: &Group, new: &Group, membership: &Membership, is_request: bool) -> Vec<GroupEvent> {
    let only_in = |own: &Group, other: &Group, change| {
        let ids = own.members.iter().filter(|id| other.members.binary_search(id).is_err());
        ids.map(|id| (id.clone(), change)).collect::<Vec<_>>()
    };
    let removal = if is_request {
        MemberChange::Left
    } else {
        MemberChange::Expired
    };
    let members = [only_in(old, new, removal), only_in(new, old, MemberChange::Joined)].concat();
    let is_classic = matches!(membership, Membership::Classic(_));
    let of_member = |(id, change)| GroupEvent::Member { id, change, is_classic };
    let mut events: Vec<GroupEvent> = members.iter().cloned().map(of_member).collect();
    let has_new_generation = old.generation != new.generation;
    let Membership::Classic(group) = membership else {
        events.extend(has_new_generation.then_some(GroupEvent::Bumped(new.generation)));
        return events;
    };
    if old.phase != Phase::PreparingRebalance && (new.phase == Phase::PreparingRebalance || has_new_generation) {
        events.push(GroupEvent::Rebalancing(old.generation, members.into_iter().next()));
    }
    if has_new_generation {
        events.push(GroupEvent::Stabilized(new.generation, new.members.len()));
    }
    if new.phase == Phase::Stable && old.phase != Phase::Stable {
        events.push(GroupEvent::Assigned {
            generation: new.generation,
            leader: group.leader.clone().unwrap_or_default(),
            members: new.members.len(),
        });
    }
    events
}
