//! A member of a group with one request in flight. It commits after each poll with records. Kafka: `ConsumerCoordinator`, `Fetcher`.
//!
//! Differs from Kafka: in a search, a member of a group has one request in flight, and gets its id without a round
//! trip. It sends only the heartbeats that change something, and the coordinator computes a new assignment immediately.

use alloc::vec;
use alloc::vec::Vec;

use crate::Context;
use crate::config::coordination::Stop;
use crate::config::{ClientKind, Config, Reset};
use crate::coordinator::CoordinatorError;
use crate::coordinator::group::member::Stage;
use crate::coordinator::group::{Committed, Fetched, Response};
use crate::fact::{Fact, Progress};
use crate::library::subscription::{
    self, FetchErrorAction, commit_request, fetch_request, fetched_position, offsets_refused, remedy,
};
use crate::message::coordination::Call;
use crate::message::{Msg, Visible};
use crate::state::application::{Network, Position, Subscriber, Task};
use crate::state::slots::Slot;
use crate::terms::ids::{BrokerId, ClientId, Offset, Partition};
use crate::terms::{Code, Mark};

pub(super) fn may_poll(config: &Config, own: &Subscriber) -> bool {
    !own.started || is_ready(own) && !readable(config, own).is_empty()
}

pub(super) fn may_heartbeat(own: &Subscriber) -> bool {
    is_ready(own) && own.heartbeat_due
}

pub(super) fn may_stop(config: &Config, me: ClientId, own: &Subscriber, network: &Network) -> bool {
    let is_running = own.started && !own.has_stopped();
    match config.coordination().members[&me].stops {
        Some(Stop::Exit) => is_running,
        Some(Stop::Hang) => is_running && own.member.stage == Stage::Joining && network.asked.is_some(),
        None => false,
    }
}

/// Ends all work of the member. Its request in flight still arrives.
pub(super) fn stop(own: &mut Subscriber, network: &mut Network, cx: &mut Context<'_>, me: ClientId) {
    *own = Subscriber {
        started: true,
        task: Some(Task::Stopped),
        ..Subscriber::default()
    };
    *network = Network::default();
    let config = cx.config();
    let home = config.coordination().home_of(me);
    for broker in &config.placed(home).hosts {
        cx.mark(Slot::Coordinator(*broker, home), Mark::Stopped(me));
    }
}

/// The first poll joins the group. Later ones read one of the member's partitions.
pub(super) fn poll(own: &mut Subscriber, cx: &mut Context<'_>) {
    let reads = readable(cx.config(), own);
    if is_ready(own) && !reads.is_empty() {
        own.task = Some(reads[cx.choose("partition that is read", reads.len() as u32) as usize]);
    }
    own.started = true;
}

pub(super) fn heartbeat(own: &mut Subscriber) {
    own.task = Some(Task::Membership);
}

/// Sends the next request, unless one is in flight.
pub(super) fn send(own: &mut Subscriber, network: &mut Network, cx: &mut Context<'_>, me: ClientId) {
    let config = cx.config();
    own.task = own.task.or_else(|| next_task(own));
    let Some(task) = own.task.filter(|_| network.asked.is_none() && !own.has_stopped()) else {
        return;
    };
    let Some((broker, current)) = network.leader(target(config, me, task)) else {
        return;
    };
    let settings = config.member_settings(me);
    let request = match task {
        Task::Stopped => return,
        Task::End(partition) => return network.ask(cx, broker, Msg::AskEnd { partition, current }),
        Task::Read(partition, from) => {
            let epoch = None;
            return network.ask(cx, broker, Msg::Read { partition, epoch, from });
        }
        Task::Membership => {
            own.heartbeat_due = false;
            let request = own.member.request(&settings, || settings.client.id.clone());
            follow_assignment(own, config);
            request.expect("a member that has failed has no task")
        }
        Task::Offsets => {
            let coordination = config.coordination();
            let require_stable = !coordination.is_processor(me) || coordination.rules.stable_offsets.is_on();
            fetch_request(own.member.owned.clone(), require_stable)
        }
        Task::Commit(partition, offset) => commit_request(
            &own.member,
            &settings,
            vec![(config.topic_partition(partition), Committed::at(offset.0.into()))],
        ),
    };
    let group = config.coordination().members[&me].group;
    network.call(cx, broker, |turn| Call::Group(group, turn, request));
}

/// Handles a response. Those of a partition's leader are valid for each request with the same offset.
pub(super) fn receive(
    own: &mut Subscriber,
    network: &mut Network,
    cx: &mut Context<'_>,
    (me, from): (ClientId, BrokerId),
    msg: &Msg,
) {
    let turn = network.turn;
    let result = match (own.task, msg) {
        (Some(task @ (Task::Membership | Task::Offsets | Task::Commit(..))), Msg::Call(call)) => {
            if let Call::GroupResponse(turn, response) = &**call
                && network.takes(from, *turn)
            {
                on_coordinator(own, network, cx, (me, task), response.clone());
            }
            return;
        }
        (Some(Task::End(asked)), Msg::End { partition, result })
            if asked == *partition && network.takes(from, turn) =>
        {
            own.task = None;
            let end = result.map(|end| own.positions.insert(asked, Position::At(end)));
            end.map(|_| ()).map_err(|_| asked)
        }
        (
            Some(task),
            Msg::ReadAnswer {
                partition,
                from: offset,
                result,
                ..
            },
        ) if task == Task::Read(*partition, *offset) && network.takes(from, turn) => {
            on_records(own, cx, (me, from), *partition, result)
        }
        _ => return,
    };
    if let Err(partition) = result {
        network.leaders.remove(&partition);
    }
}

/// Handles the loss of a broker. Only a commit is repeated; other requests follow from the state again.
pub(super) fn lose(own: &mut Subscriber, network: &Network, config: &Config, me: ClientId, was_asked: bool) {
    if own.started && !network.leaders.contains_key(&target(config, me, Task::Membership)) {
        own.heartbeat_due = true;
    }
    if was_asked {
        own.member
            .refused(CoordinatorError::NotCoordinator, &config.member_settings(me));
        own.task = own.task.filter(|task| matches!(task, Task::Commit(..)));
    }
}

fn on_coordinator(
    own: &mut Subscriber,
    network: &mut Network,
    cx: &mut Context<'_>,
    (me, task): (ClientId, Task),
    response: Response,
) {
    let config = cx.config();
    if matches!(response, Response::Refused(error) if error.misses_coordinator()) {
        network.leaders.remove(&target(config, me, task));
        return lose(own, network, config, me, true);
    }
    own.task = None;
    match (task, response) {
        (Task::Commit(partition, offset), Response::Done) => {
            let group = config.coordination().members[&me].group;
            cx.announce(Fact::Progress(Progress::OffsetCommitted(group, partition, offset)));
        }
        (Task::Commit(..) | Task::Offsets, Response::Refused(error)) => {
            own.heartbeat_due |= offsets_refused(&mut own.member, error, &config.member_settings(me));
            follow_assignment(own, config);
        }
        (_, Response::Fetched(offsets)) => on_offsets(own, config, me, &offsets),
        (_, mut response) => {
            if let Response::Joined(joined) = &mut response
                && !config.coordination().rules.older_claims.is_on()
            {
                joined.drop_older_claims();
            }
            let settings = config.member_settings(me);
            own.member
                .receive(response, &settings, &mut |topic| config.partition_count(topic));
            follow_assignment(own, config);
        }
    }
}

fn on_offsets(own: &mut Subscriber, config: &Config, me: ClientId, offsets: &Fetched) {
    for (partition, position) in own.positions.iter_mut().filter(|(_, own)| **own == Position::Unknown) {
        *position = fetched_position(offsets, &config.topic_partition(*partition), reset(config, me));
    }
}

/// Processes the records of a fetch, and commits their end next. Fails with the partition if its leader is another broker.
fn on_records(
    own: &mut Subscriber,
    cx: &mut Context<'_>,
    (me, from): (ClientId, BrokerId),
    partition: Partition,
    result: &Result<Visible, Code>,
) -> Result<(), Partition> {
    own.task = None;
    match result {
        Ok(visible) => {
            let Some((last, _)) = visible.records.last() else {
                return Ok(());
            };
            cx.announce(Fact::Delivered {
                partition,
                topic: visible.topic,
                from,
                records: visible.records.clone(),
                end: visible.end,
                shown: Offset::ZERO,
            });
            if cx.config().coordination().reads_committed(me) {
                for (_, record) in visible.records.iter().filter(|(_, record)| record.label().is_none()) {
                    cx.announce(Fact::Progress(Progress::ReadCommitted(*record)));
                }
            }
            own.positions.insert(partition, Position::At(last.plus(1)));
            own.task = Some(Task::Commit(partition, last.plus(1)));
        }
        Err(code) => match remedy(*code) {
            FetchErrorAction::Reset => drop(own.positions.insert(partition, reset(cx.config(), me))),
            FetchErrorAction::FindLeader => return Err(partition),
        },
    }
    Ok(())
}

fn is_ready(own: &Subscriber) -> bool {
    own.task.is_none() && own.member.stage == Stage::Stable
}

/// Returns the request that the member sends without a poll or a timer.
fn next_task(own: &Subscriber) -> Option<Task> {
    match own.member.stage {
        Stage::Joining | Stage::Syncing(_) | Stage::Confirming => own.started.then_some(Task::Membership),
        Stage::Stable => own.positions.iter().find_map(|(partition, position)| match position {
            Position::Unknown => Some(Task::Offsets),
            Position::Latest => Some(Task::End(*partition)),
            Position::Missing | Position::At(_) => None,
        }),
        Stage::Failed(_) => None,
    }
}

/// Returns a fetch for each partition in which the workload may still have records for the member.
fn readable(config: &Config, own: &Subscriber) -> Vec<Task> {
    let read = |(partition, position): (&Partition, &Position)| {
        let offset = position
            .offset()
            .filter(|offset| *offset < config.planned_end(*partition));
        Some(Task::Read(*partition, offset?))
    };
    own.positions.iter().filter_map(read).collect()
}

fn follow_assignment(own: &mut Subscriber, config: &Config) {
    let owned = own.member.owned.iter().map(|one| config.partition_named(one));
    subscription::follow_assignment(&mut own.positions, owned);
}

/// Returns the partition whose leader gets a request.
fn target(config: &Config, me: ClientId, task: Task) -> Partition {
    match task {
        Task::End(partition) | Task::Read(partition, _) => partition,
        Task::Membership | Task::Offsets | Task::Commit(..) | Task::Stopped => config.coordination().home_of(me),
    }
}

fn reset(config: &Config, me: ClientId) -> Position {
    // A processor has the default of Kafka Streams.
    let ClientKind::Consumer(consumer) = &config.clients[usize::from(me.0)].kind else {
        return Position::At(Offset::ZERO);
    };
    match consumer.reset {
        Reset::Earliest => Position::At(Offset::ZERO),
        Reset::Latest => Position::Latest,
        Reset::Fail => Position::Missing,
    }
}
