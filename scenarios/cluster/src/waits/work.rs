//! The time that the work of brokers and controllers takes. `benches/costs/run.py` measures it on real processes.

use std::collections::{BTreeMap, BTreeSet};

use models::config::costs::WorkCosts;
use models::fact::Fact;
use models::message::raft::{Msg as RaftMsg, Notice};
use models::message::zookeeper::{Request, Write, ZkResponse};
use models::message::{FetchResult, Msg, Standing};
use models::metadata::{Cluster, PartitionState, Record};
use models::state::broker::Stage;
use models::state::slots::Slot;
use models::terms::ids::{BrokerEpoch, BrokerId, Node, Partition};
use models::terms::migration::MigrationTimer;
use models::terms::{Event, Lane, Timer};
use models::{Kafka, World};
use sim_core::{Action, Instant, Op, Span};

use super::due::Due;
use crate::context::Core;
use crate::state::{controlled, image, leading, life, next_message};

/// A broker that is also the controller outlives its last records by this time, so that the other brokers can fetch them.
const LAST_RECORDS: Span = Span::from_ms(10);

#[derive(Clone, Debug, Default)]
pub(super) struct Work {
    /// The time at which each process that starts is ready, by the id of its node.
    starts: BTreeMap<u32, Instant>,
    /// The time at which each broker that has shut down has closed its logs. The model ends its process before that, because it
    /// neither serves nor fetches meanwhile.
    shutdowns: BTreeMap<BrokerId, Instant>,
    /// The brokers whose disks are empty until their next start.
    wiped: BTreeSet<BrokerId>,
    /// The time that a KRaft broker needs to load its logs when it gets its first metadata.
    loads: BTreeMap<BrokerId, Span>,
    /// The time that a controller with ZooKeeper needs for the writes that it has sent.
    writes: BTreeMap<BrokerId, ElectionTime>,
    /// The time that the controller still needs for other ISRs when it has told each broker of the new leaders.
    isr_changes: BTreeMap<BrokerId, Span>,
    /// The time up to which each broker is busy with the copies that it has begun.
    copies_until: BTreeMap<BrokerId, Instant>,
    /// The time at which each delayed response to a fetch is complete.
    responses: BTreeMap<Slot, Instant>,
}

/// The time that a batch of changes takes.
#[derive(Clone, Copy, Debug, Default)]
struct ElectionTime {
    /// Up to the last change of a leader.
    until_leaders: Span,
    /// For the changes of ISRs behind it.
    after_leaders: Span,
}

impl Work {
    /// Returns the time at which the process of an action has started, if it is still starting.
    pub(super) fn end_of_start(&mut self, due: Due<'_, '_>, action: &Action<Kafka>) -> Option<Instant> {
        self.starts.retain(|_, ready| *ready > due.timed.now());
        let node = match *action {
            Action::Fire(
                node,
                Timer::Retry | Timer::Migration(MigrationTimer::Retry) | Timer::Election(_) | Timer::FetchTimeout,
            ) => node,
            Action::Deliver(Slot::Queue(_, node, Lane::Ask | Lane::Answer | Lane::Metadata)) => node,
            _ => return None,
        };
        match node {
            Node::Broker(id) => self.starts.get(&id.0).copied(),
            Node::Voter(id) => self.starts.get(&id.0).copied(),
            Node::Controller | Node::ZooKeeper | Node::Server(_) | Node::Client(_) => None,
        }
    }

    /// Returns the time of the work that precedes an action.
    pub(super) fn cost(&mut self, due: Due<'_, '_>, action: &Action<Kafka>) -> Span {
        let world = &due.timed.world;
        let costs = &world.config().times.costs;
        let controller_load = || costs.controller_load.of(controlled(world).partitions().count());
        let Action::Deliver(lane @ Slot::Queue(from, to, _)) = *action else {
            return Span::ZERO;
        };
        match (to, next_message(world, lane)) {
            (Node::Broker(id), Some(Msg::HeartbeatAnswer(_, Standing::ShutDownNow))) if is_controller(world, id) => {
                LAST_RECORDS
            }
            // A broker closes its session last, so a controller that stops is replaced only then.
            (Node::ZooKeeper, Some(Msg::Zk(_, request))) if **request == Request::Close => match from {
                Node::Broker(id) => self
                    .rest_of_shutdown(id, due.timed.now())
                    .max(until_isrs_are_known(due, id)),
                _ => Span::ZERO,
            },
            (Node::Broker(id), Some(Msg::Snapshot(_))) => self.loads.remove(&id).unwrap_or_default(),
            (Node::Broker(id), Some(Msg::Metadata(records))) => {
                let changes = records.iter().filter_map(|record| match record {
                    Record::Partition(partition, state) if state.replicas.contains(&id) => Some((*partition, state)),
                    _ => None,
                });
                let time = election(costs, image(world, id), changes);
                time.until_leaders + time.after_leaders
            }
            (Node::Broker(id), Some(Msg::LeaderAndIsr(request))) => {
                let known = image(world, id).partition(request.partition);
                if known.is_some_and(|known| known.leader == request.state.leader) {
                    return self.isr_changes.remove(&id).unwrap_or_default();
                }
                Span::ZERO
            }
            (Node::Broker(id), Some(Msg::ZkAnswer(response))) => match **response {
                ZkResponse::Elected(..) => controller_load(),
                ZkResponse::Done(_) => self.writes_of(world, id),
                _ => Span::ZERO,
            },
            (Node::Voter(_), Some(Msg::Raft(msg))) if matches!(**msg, RaftMsg::Notice(Notice::Leads(_))) => {
                controller_load()
            }
            _ => Span::ZERO,
        }
    }

    /// Returns the time until a controller with ZooKeeper tells the brokers of its writes. It announces new leaders before it changes
    /// the other ISRs. Kafka: `KafkaController.onReplicasBecomeOffline`.
    fn writes_of(&mut self, world: &World<'_>, controller: BrokerId) -> Span {
        let time = self.writes.remove(&controller).unwrap_or_default();
        if time.until_leaders == Span::ZERO {
            return time.after_leaders;
        }
        self.isr_changes = world.config().broker_ids().map(|id| (id, time.after_leaders)).collect();
        time.until_leaders
    }

    /// Returns the time for which the response to a follower outside the ISR waits for its bytes.
    #[inline]
    pub(super) fn copy_delay(&mut self, due: Due<'_, '_>, lane: Slot) -> Option<Span> {
        let (world, now) = (&due.timed.world, due.timed.now());
        let rate = world.config().times.costs.copy_rate?;
        let Slot::Queue(Node::Broker(leader), Node::Broker(follower), Lane::Fetch(partition)) = lane else {
            return None;
        };
        let Msg::Fetched(fetched) = next_message(world, lane)? else {
            return None;
        };
        let FetchResult::Records { batches, .. } = &fetched.result else {
            return None;
        };
        if batches.is_empty() || leading(world, (leader, partition))?.isr.contains(&follower) {
            return None;
        }
        if self.responses.remove(&lane) == Some(now) {
            return None;
        }

        let bytes: u64 = batches.iter().map(due.batch_bytes).sum();
        let busy_until = self.copies_until.entry(follower).or_default();
        *busy_until = now.max(*busy_until) + Span::from_us(bytes.saturating_mul(1_000_000) / rate);
        let wait = busy_until.saturating_since(now);
        (wait > Span::ZERO).then(|| {
            self.responses.insert(lane, *busy_until);
            wait
        })
    }

    fn rest_of_shutdown(&self, id: BrokerId, now: Instant) -> Span {
        self.shutdowns
            .get(&id)
            .map_or(Span::ZERO, |end| end.saturating_since(now))
    }

    /// Notes a clean shutdown, and the writes of a controller with ZooKeeper while ZooKeeper still has the earlier states.
    pub(super) fn on_step(&mut self, core: &Core<'_>) {
        let world = core.world();
        for (slot, op) in &core.timed.scratch.ops {
            if let Op::Record(Node::Broker(id), Fact::Ended) = op
                && life(world, *id).clean_marker.is_some()
            {
                let closing = world.config().times.costs.shutdown.of(replica_count(world, *id));
                self.shutdowns.insert(*id, core.now() + closing);
            }
            if let (Slot::Queue(Node::Broker(id), Node::ZooKeeper, _), Op::Push(Msg::Zk(_, request))) = (slot, op)
                && let Request::Multi { writes, .. } = &**request
            {
                let changes = writes.iter().filter_map(|write| match write {
                    Write::State(stored) => Some((stored.partition, &stored.state)),
                    _ => None,
                });
                let cost = election(&world.config().times.costs, controlled(world), changes);
                self.writes.insert(*id, cost);
            }
        }
    }

    pub(super) fn on_event(&mut self, core: &Core<'_>, event: Event) {
        let (world, now) = (core.world(), core.now());
        let costs = &world.config().times.costs;
        match event {
            Event::Start(id) => {
                self.isr_changes.remove(&id);
                let logs = if self.wiped.remove(&id) {
                    Span::ZERO
                } else {
                    load_time(world, id)
                };
                let launch = now + self.rest_of_shutdown(id, now);
                // A KRaft broker needs its metadata to load its logs. With ZooKeeper, it loads them before it registers.
                let before_registration = if world.config().has_zookeeper() {
                    logs
                } else {
                    self.loads.insert(id, logs);
                    Span::ZERO
                };
                self.starts
                    .insert(id.0, launch + costs.start.fixed + before_registration);
            }
            Event::Wipe(id) => drop(self.wiped.insert(id)),
            Event::StartController(id) => drop(self.starts.insert(id.0, now + costs.start.fixed)),
            _ => {}
        }
    }
}

/// Returns the time in which a broker that has just started loads its logs, and recovers them after an unclean shutdown.
fn load_time(world: &World<'_>, id: BrokerId) -> Span {
    let costs = &world.config().times.costs;
    let (life, replicas) = (life(world, id), replica_count(world, id));
    let is_first_start = life.epoch == BrokerEpoch::default().next();
    let load = costs.start.per_partition * replicas as u64;
    if life.stage == Stage::Registering(None) && !is_first_start {
        return load + costs.recovery.of(replicas);
    }
    load
}

/// Returns the time until the controller learns that the last fetch of a stopping follower has returned it to an ISR. Kafka's
/// controller reads the ISRs when the session ends, but the model's would leave the broker there (`cached-isr`).
fn until_isrs_are_known(due: Due<'_, '_>, id: BrokerId) -> Span {
    let mut partitions = controlled(&due.timed.world).partitions();
    let has_returned =
        partitions.any(|(_, state)| state.leader != Some(id) && state.isr.len() > 1 && state.isr.contains(&id));
    let notice = due
        .timed
        .deadline(Node::ZooKeeper, Timer::IsrNotice)
        .filter(|_| has_returned);
    notice.map_or(Span::ZERO, |time| {
        (time + Span::from_us(1)).saturating_since(due.timed.now())
    })
}

fn is_controller(world: &World<'_>, id: BrokerId) -> bool {
    let quorum = world.config().quorum.as_ref();
    quorum.is_some_and(|roster| roster.is_controller(roster.host(id)))
}

fn replica_count(world: &World<'_>, id: BrokerId) -> usize {
    let partitions = controlled(world).partitions();
    partitions.filter(|(_, state)| state.replicas.contains(&id)).count()
}

/// Returns the time of these changes of partitions, in their order. New partitions cost nothing. Nor does a replica that joins an ISR,
/// because on real processes that takes little more than its messages.
fn election<'s>(
    costs: &WorkCosts,
    before: &Cluster,
    changes: impl Iterator<Item = (Partition, &'s PartitionState)>,
) -> ElectionTime {
    let mut time = ElectionTime::default();
    let mut elected = BTreeSet::new();
    for (partition, state) in changes {
        let Some(known) = before.partition(partition) else {
            continue;
        };
        if known.leader == state.leader && state.isr.len() > known.isr.len() {
            continue;
        }
        time.after_leaders += costs.election.per_partition;
        if known.leader != state.leader && elected.insert(partition) {
            time.until_leaders += std::mem::take(&mut time.after_leaders);
        }
    }
    if !elected.is_empty() {
        time.until_leaders += costs.election.fixed;
    }
    time
}
