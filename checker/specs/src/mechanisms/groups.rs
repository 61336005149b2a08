//! A consumer group with the classic protocol: members join, process and commit while the coordinator may expire them.

use checker::properties::{group_owns_once, offsets_kept};
use models::config::Config;
use models::coordinator::group::assignor::Assignor;
use models::coordinator::group::member::Strategy;
use models::coordinator::group::{Request, Response};
use models::message::Command;
use models::message::coordination::Call;
use models::rules::coordination::Rules;
use models::state::application::Task;
use models::state::slots::Slot;
use models::terms::ids::{Node, Offset, Partition};
use models::terms::{CoordinatorTimer, Lane, Timer};
use models::{Kafka, World};
use sim_search::Findings;

use super::hosted::{self, ExtraStep, Hosted, ledger, switch};

use super::members::{self, GROUP, name};
use crate::Guard;

/// At most one member processes a partition.
pub const OWNS_ONCE: &str = "group-owns-once";
/// Committed offsets never decrease.
pub const COMMITS_ADVANCE: &str = "commits-advance";
/// All records below a committed offset were processed.
const NOTHING_SKIPPED: &str = "nothing-skipped";
/// A new coordinator has each offset whose commit was confirmed.
const COMMITS_STAY: &str = "commits-stay";
/// A record is processed twice.
const PROCESSED_TWICE: &str = "processed-twice";
/// All records are processed and committed.
const FINISHED: &str = "finished";

/// The order in which a member processes and commits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Delivery {
    /// It processes a record, then commits.
    AtLeastOnce,
    /// It commits, then processes the record.
    AtMostOnce,
}

/// A group with its bounds.
///
/// ```
/// use sim_specs::Guard;
/// use sim_specs::mechanisms::groups::{Delivery, Groups};
/// use checker::{Search, Verdict};
///
/// let group = Groups {
///     members: 2,
///     partitions: 1,
///     records: 1,
///     expiries: 0,
///     fencing: Guard::On,
///     delivery: Delivery::AtLeastOnce,
/// };
/// assert!(matches!(Search::breadth_first().run(&group).verdict, Verdict::Holds));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Groups {
    /// Number of members.
    pub members: u8,
    /// Number of partitions.
    pub partitions: u8,
    /// Number of records in each partition.
    pub records: u8,
    /// Number of sessions that may expire while the member still runs.
    pub expiries: u8,
    /// Whether commits are fenced.
    pub fencing: Guard,
    /// Whether members process or commit first.
    pub delivery: Delivery,
}

/// A group whose coordinator may fail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Failover {
    pub group: Groups,
    /// Number of times that another broker may become the coordinator.
    pub changes: u8,
    /// The response to a commit waits for its replication.
    pub replication: Guard,
}

impl From<Groups> for Failover {
    fn from(group: Groups) -> Self {
        Self {
            group,
            changes: 0,
            replication: Guard::On,
        }
    }
}

/// Returns the replicated offset of a partition.
fn committed(world: &World<'_>, partition: Partition) -> Offset {
    let found = members::group(world)
        .offsets
        .committed
        .get(&world.config().topic_partition(partition));
    Offset(found.map_or(0, |committed| committed.offset as u32))
}

impl Failover {
    /// Returns the offset below which a member has processed each record.
    fn processed(&self, world: &World<'_>, partition: Partition) -> Offset {
        let ledger = ledger(world);
        match self.group.delivery {
            Delivery::AtLeastOnce => {
                let read = ledger.promises(partition).read.keys();
                Offset(read.zip(0..).take_while(|(offset, at)| offset.0 == *at).count() as u32)
            }
            Delivery::AtMostOnce => ledger
                .commits()
                .offsets
                .get(&(GROUP, partition))
                .copied()
                .unwrap_or_default(),
        }
    }
}

impl Hosted for Failover {
    fn config(&self, _: u8) -> Config {
        let Groups {
            members,
            partitions,
            records,
            fencing,
            ..
        } = self.group;
        let rules = Rules {
            commit_fencing: switch(fencing),
            commit_replicated: switch(self.replication),
            ..Rules::NEWEST
        };
        let strategy = Strategy::Classic(vec![Assignor::RoundRobin]);
        members::cluster((members, &strategy), (partitions, records), rules, self.changes > 0)
    }

    fn budget(&self) -> Vec<u8> {
        vec![self.group.expiries, self.changes]
    }

    fn describe(&self, world: &World<'_>, action: &sim_core::Action<Kafka>, left: &[u8]) -> Option<String> {
        use sim_core::Action::{Command as Order, Deliver, Fire};
        let is_commit = |id| matches!(members::state(world, id).task, Some(Task::Commit(..)));
        match (action, hosted::message(world, action)) {
            (Order(_, Command::SendNext), _) => Some("the producer writes a record".into()),
            (Fire(_, Timer::Coordinator(_, CoordinatorTimer::InitialDelay(_))), _) => {
                Some("the coordinator completes the rebalance".into())
            }
            (Deliver(Slot::Queue(Node::Client(id), ..)), Some(call @ Call::Group(_, _, Request::Commit(_)))) => {
                Some(format!("{call} of {} arrives", name(world, *id)))
            }
            (Deliver(Slot::Queue(_, Node::Client(id), _)), Some(Call::GroupResponse(_, Response::Done)))
                if self.group.delivery == Delivery::AtMostOnce && is_commit(*id) =>
            {
                Some(format!(
                    "{} processes the records that it has committed",
                    name(world, *id)
                ))
            }
            // Without a further failover, entries are replicated at once.
            (Deliver(Slot::Queue(from, _, Lane::Fetch(_))), _) if left[1] > 0 => {
                Some(if *from == Node::Broker(hosted::coordinator(world).0) {
                    "the follower of the coordinator receives its entries".into()
                } else {
                    "the next fetch of the follower reaches the coordinator".into()
                })
            }
            _ => members::describe(world, action),
        }
    }

    fn disturbances(&self, world: &World<'_>) -> Vec<ExtraStep> {
        members::expiries(world)
            .into_iter()
            .chain([hosted::change(world, 1)])
            .collect()
    }

    fn claims(&self) -> (Vec<&'static str>, Vec<&'static str>) {
        let stay = (self.changes > 0).then_some(COMMITS_STAY);
        let twice =
            (self.group.delivery == Delivery::AtLeastOnce && self.group.expiries > 0).then_some(PROCESSED_TWICE);
        let properties = [OWNS_ONCE, COMMITS_ADVANCE, NOTHING_SKIPPED].into_iter().chain(stay);
        (properties.collect(), [FINISHED].into_iter().chain(twice).collect())
    }

    fn judge_step(
        &self,
        before: &World<'_>,
        action: &sim_core::Action<Kafka>,
        after: &World<'_>,
        found: &mut Findings,
    ) {
        let partitions = || (0..self.group.partitions).map(|at| Partition(at.into()));
        if hosted::violates::<group_owns_once::GroupOwnsOnce>(after) {
            found.violated(OWNS_ONCE);
        }
        if partitions().any(|one| committed(after, one) < committed(before, one)) {
            found.violated(COMMITS_ADVANCE);
        }
        if partitions().any(|one| self.processed(after, one) < committed(after, one)) {
            found.violated(NOTHING_SKIPPED);
        }
        let is_change = matches!(action, sim_core::Action::Fire(Node::Controller, _));
        if is_change && hosted::violates::<offsets_kept::OffsetsKept>(after) {
            found.violated(COMMITS_STAY);
        }
        if partitions().all(|one| committed(after, one).0 == u32::from(self.group.records)) {
            found.reached(FINISHED);
        }
        if let sim_core::Action::Command(Node::Client(id), Command::Poll) = action
            && let Some(Task::Commit(partition, end)) = members::state(after, *id).task
            && end <= self.processed(before, partition)
            && self.claims().1.contains(&PROCESSED_TWICE)
        {
            found.reached(PROCESSED_TWICE);
        }
    }
}

hosted::system!(Failover as Failover);
hosted::system!(Groups as Failover);

#[cfg(test)]
mod tests {
    use super::*;
    use crate::violations;

    /// Returns the violated properties, and whether all witnesses were reached.
    fn search(expiries: u8, fencing: Guard, delivery: Delivery) -> (Vec<&'static str>, bool) {
        let group = Groups {
            members: 2,
            partitions: 1,
            records: 2,
            expiries,
            fencing,
            delivery,
        };
        violations(&group)
    }

    #[test]
    fn rebalances_alone_violate_nothing() {
        assert_eq!(search(0, Guard::On, Delivery::AtLeastOnce), (vec![], true));
    }

    #[test]
    fn a_suspended_member_and_the_new_owner_process_the_same_partition() {
        assert_eq!(search(1, Guard::On, Delivery::AtLeastOnce), (vec![OWNS_ONCE], true));
    }

    #[test]
    fn without_fencing_an_old_member_sets_the_offset_back() {
        let (violated, _) = search(1, Guard::Off, Delivery::AtLeastOnce);
        assert_eq!(violated, [OWNS_ONCE, COMMITS_ADVANCE]);
    }

    #[test]
    fn a_member_that_commits_first_may_skip_a_record() {
        assert!(search(0, Guard::On, Delivery::AtMostOnce).0.contains(&NOTHING_SKIPPED));
    }

    #[test]
    fn a_failover_loses_a_commit_only_if_its_response_does_not_wait_for_the_replication() {
        let group = Groups {
            members: 2,
            partitions: 1,
            records: 1,
            expiries: 0,
            fencing: Guard::On,
            delivery: Delivery::AtLeastOnce,
        };
        let with = |replication| {
            violations(&Failover {
                group,
                changes: 1,
                replication,
            })
        };
        assert_eq!(with(Guard::On), (vec![], true));
        assert_eq!(with(Guard::Off).0, [COMMITS_STAY]);
    }
}
