//! The lines of a group coordinator.

use models::terms::ids::Partition;

use super::writer::Writer;
use crate::server_logs::event::{GroupEvent, MemberChange};

impl Writer<'_> {
    pub(super) fn group(&mut self, home: Partition, name: &str, event: &GroupEvent) {
        // The coordinator of 4.0 names its partition in the prefix, and the earlier one in some messages.
        let place = self.since((4, 0), String::new(), format!(" ({})", self.name(home)));
        let message = match event {
            GroupEvent::Loaded(generation) => format!("Loading group metadata for {name} with generation {generation}"),
            GroupEvent::Member { id, change, is_classic } => member(name, id, *change, *is_classic),
            GroupEvent::Rebalancing(generation, cause) => format!(
                "Preparing to rebalance group {name} in state PreparingRebalance with old generation {generation}{place} \
                 (reason: {})",
                reason(cause.as_ref())
            ),
            GroupEvent::Stabilized(generation, 0) => {
                format!("Group {name} with generation {generation} is now empty{place}")
            }
            GroupEvent::Stabilized(generation, members) => {
                format!("Stabilized group {name} generation {generation}{place} with {members} members")
            }
            GroupEvent::Assigned {
                generation,
                leader,
                members,
            } => format!(
                "Assignment received from leader {leader} for group {name} for generation {generation}. \
                 The group has {members} members"
            ),
            GroupEvent::Bumped(epoch) => format!("[GroupId {name}] Bumped group epoch to {epoch}"),
        };
        let (id, number) = (self.node, self.cluster.config.placed(home).number);
        if self.is_from(4, 0) {
            let line = format!("[GroupCoordinator id={id} topic=__consumer_offsets partition={number}] {message}.");
            self.info("org.apache.kafka.coordinator.group.GroupMetadataManager", &line);
        } else {
            let line = format!("[GroupCoordinator {id}]: {message}");
            self.info("kafka.coordinator.group.GroupCoordinator", &line);
        }
    }
}

fn member(group: &str, id: &str, change: MemberChange, is_classic: bool) -> String {
    match (is_classic, change) {
        (true, MemberChange::Joined) => format!("Member {id} joins group {group}"),
        (true, MemberChange::Left) => format!("Member {id} has left group {group} through explicit `LeaveGroup`"),
        (true, MemberChange::Expired) => format!("Member {id} in group {group} has failed, removing it from the group"),
        (false, MemberChange::Joined) => format!("[GroupId {group}] Member {id} joins the consumer group"),
        (false, MemberChange::Left) => format!("[GroupId {group}] Member {id} left the consumer group"),
        (false, MemberChange::Expired) => format!("[GroupId {group}] Member {id} fenced from the group"),
    }
}

fn reason(cause: Option<&(String, MemberChange)>) -> String {
    match cause {
        Some((id, MemberChange::Joined)) => format!("Adding new member {id}"),
        Some((id, MemberChange::Left)) => format!("Removing member {id} on LeaveGroup"),
        Some((id, MemberChange::Expired)) => format!("removing member {id} on heartbeat expiration"),
        None => "Updating metadata for member".to_owned(),
    }
}
