//! A consumer group whose members keep their partitions during a rebalance: the consumer protocol (KIP-848).

use checker::properties::rebalance_ends;
use checker::quiescence::is_at_rest;
use models::config::Config;
use models::coordinator::group::member::Strategy;
use models::rules::coordination::Rules;
use models::{Kafka, World};
use sim_search::Findings;

use super::groups::OWNS_ONCE;
use super::hosted::{self, ExtraStep, Hosted, switch};
use super::members;
use crate::Guard;

/// The coordinator accepts commits for a partition from one member at most.
const COMMITS_ONCE: &str = "group-commits-once";
/// When no heartbeat changes anything, each partition has an owner.
const ENDS: &str = "rebalance-ends";
const GIVEN_UP: &str = "partition-given-up";
const SHARED: &str = "all-members-own-partitions";

/// A group with its bounds and rules.
///
/// ```
/// use sim_specs::Guard;
/// use sim_specs::mechanisms::handover::Handover;
/// use checker::{Search, Verdict};
///
/// let today = Handover::new(3, 3);
/// assert!(matches!(Search::breadth_first().run(&today).verdict, Verdict::Holds));
/// let before = Handover { revocation: Guard::Off, ..today };
/// assert!(matches!(Search::breadth_first().run(&before).verdict, Verdict::Violated { .. }));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Handover {
    /// Number of members.
    pub members: u8,
    /// Number of partitions.
    pub partitions: u8,
    /// Number of sessions that may expire while the member still runs.
    pub expiries: u8,
    /// A partition goes to its new owner only after the old one has given it up (KAFKA-14639).
    pub revocation: Guard,
    /// The coordinator refuses commits of members whose session has expired.
    pub fencing: Guard,
}

impl Handover {
    /// Returns a group without faults, with all rules.
    pub fn new(members: u8, partitions: u8) -> Self {
        Self {
            members,
            partitions,
            expiries: 0,
            revocation: Guard::On,
            fencing: Guard::On,
        }
    }
}

impl Hosted for Handover {
    fn config(&self, _: u8) -> Config {
        let rules = Rules {
            commit_fencing: switch(self.fencing),
            revoke_first: switch(self.revocation),
            ..Rules::NEWEST
        };
        members::cluster(
            (self.members, &Strategy::Consumer(None)),
            (self.partitions, 0),
            rules,
            false,
        )
    }

    fn budget(&self) -> Vec<u8> {
        vec![self.expiries]
    }

    fn describe(&self, world: &World<'_>, action: &sim_core::Action<Kafka>, _: &[u8]) -> Option<String> {
        members::describe(world, action)
    }

    fn disturbances(&self, world: &World<'_>) -> Vec<ExtraStep> {
        members::expiries(world)
    }

    fn claims(&self) -> (Vec<&'static str>, Vec<&'static str>) {
        (vec![OWNS_ONCE, COMMITS_ONCE, ENDS], vec![GIVEN_UP, SHARED])
    }

    fn judge_step(&self, before: &World<'_>, _: &sim_core::Action<Kafka>, after: &World<'_>, found: &mut Findings) {
        let config = after.config();
        let member = |id| &members::state(after, id).member;
        for partition in config
            .all_partitions()
            .map(|partition| config.topic_partition(partition))
        {
            let owners = || members::ids(after).filter(|id| member(*id).owned.contains(&partition));
            let may_commit = |id: &_| {
                let sender = member(*id).sender(&config.member_settings(*id));
                members::group(after)
                    .accepts_commit(&sender, &partition, &config.coordination().of_groups())
                    .is_ok()
            };
            if owners().count() > 1 {
                found.violated(OWNS_ONCE);
            }
            if owners().filter(may_commit).count() > 1 {
                found.violated(COMMITS_ONCE);
            }
        }
        if rebalance_ends::check_world(after).is_err() && is_at_rest(after) {
            found.violated(ENDS);
        }
        if members::ids(after).any(|id| !members::state(before, id).member.owned.is_subset(&member(id).owned)) {
            found.reached(GIVEN_UP);
        }
        if members::ids(after).all(|id| !member(id).owned.is_empty()) {
            found.reached(SHARED);
        }
    }
}

hosted::system!(Handover as Handover);

#[cfg(test)]
mod tests {
    use super::*;
    use crate::violations;

    #[test]
    fn a_partition_has_one_owner_while_members_join() {
        assert_eq!(violations(&Handover::new(3, 3)), (vec![], true));
    }

    #[test]
    fn without_revocation_the_old_owner_still_has_a_partition_of_the_new_one() {
        let group = Handover {
            revocation: Guard::Off,
            ..Handover::new(2, 2)
        };
        assert_eq!(violations(&group).0, [OWNS_ONCE, COMMITS_ONCE]);
    }

    #[test]
    fn a_suspended_member_still_processes_but_cannot_commit() {
        let group = Handover {
            expiries: 1,
            ..Handover::new(2, 2)
        };
        assert_eq!(violations(&group), (vec![OWNS_ONCE], true));
        let unfenced = Handover {
            fencing: Guard::Off,
            ..group
        };
        assert_eq!(violations(&unfenced).0, [OWNS_ONCE, COMMITS_ONCE]);
    }
}
