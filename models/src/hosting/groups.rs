//! Hosts the groups of one partition of `__consumer_offsets`. Kafka: `CoordinatorRuntime`.
//!
//! A member sends a heartbeat only if it may change something. The coordinator tries the next heartbeat of each member on a copy of
//! the group, and marks the member when that has an effect.

use alloc::boxed::Box;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::mem;

use sim_core::{Arrival, Instant};

use super::side::{CoordinatorSide, Cost};
use crate::Context;
use crate::config::Config;
use crate::coordinator::group::member::Strategy;
use crate::coordinator::group::{self, ConsumerHeartbeat, Effect, Group, Input, Request, Response, Sender, Timer};
use crate::coordinator::{CoordinatorError, RequestId};
use crate::message::Msg;
use crate::message::coordination::{Call, Turn};
use crate::state::Slot;
use crate::state::coordinator::{Contact, Coordinator, HostedGroup, Owner};
use crate::terms::{Batch, ClientId, CoordinatorTimer, GroupIndex, Header, Mark, Node};

/// The number of a request from a closed connection. Its response is dropped.
const OVERDUE: RequestId = RequestId(u64::MAX);

/// Returns the group that a coordinator would load from these batches.
pub fn stored_group(config: &Config, batches: &[Batch], group: GroupIndex) -> Group {
    read(config, batches, group).0
}

pub(super) fn load(at: &mut CoordinatorSide<'_>, cx: &mut Context<'_>) {
    for index in cx.config().coordination().groups_in(at.partition) {
        let (group, effects) = read(cx.config(), at.loadable(cx), index);
        at.coordinator.groups.entry(index).or_default().group = group;
        perform(at, cx, index, effects);
    }
}

/// Refuses the requests that wait. The next heartbeat of each member gets `NOT_COORDINATOR`.
pub(super) fn unload(at: &mut CoordinatorSide<'_>, cx: &mut Context<'_>) {
    for index in at.coordinator.groups.keys().copied().collect::<Vec<_>>() {
        handle(at, cx, index, Input::Resigned);
    }
    let clients = mem::take(&mut at.coordinator.groups)
        .into_values()
        .flat_map(|hosted| hosted.clients);
    for (client, _) in clients.filter(|(_, contact)| contact.steady.is_some()) {
        cx.mark(Slot::Client(client), Mark::HeartbeatDue);
    }
}

pub(super) fn on_request(
    at: &mut CoordinatorSide<'_>,
    cx: &mut Context<'_>,
    index: GroupIndex,
    (client, turn): (ClientId, Turn),
    mut request: Request,
) {
    let refuse = |cx: &mut Context<'_>, error| cx.reply(Node::Client(client), response(turn, Response::Refused(error)));
    let (Some(epoch), Some(hosted)) = (at.coordinator.epoch, at.coordinator.groups.get(&index)) else {
        return refuse(cx, CoordinatorError::NotCoordinator);
    };
    let mut next = hosted.clone();
    let contact = next.clients.entry(client).or_default();
    let used = member_id(&mut request, contact, epoch.0);
    let id = match cx.arrival() {
        Arrival::InOrder => RequestId(u64::from(client.0) << 8 | u64::from(turn.0)),
        Arrival::Overdue => OVERDUE,
    };
    if let Some(used) = used.filter(|_| id != OVERDUE) {
        (contact.id, contact.steady) = (used, None);
    }
    let input = Input::Request(id, request);
    let effects = with_context(cx.config(), Instant::ZERO, |context| next.group.handle(input, context));
    if effects.iter().any(appends) && at.replicated().accepts_writes(cx).is_err() {
        return refuse(cx, CoordinatorError::CoordinatorNotAvailable);
    }
    next.clients.retain(|_, contact| *contact != Contact::default());
    at.coordinator.groups.insert(index, next);
    perform(at, cx, index, effects);
}

/// Returns the member id of a request about the membership. A new member gets an id that no other coordinator gives.
fn member_id(request: &mut Request, contact: &mut Contact, epoch: u16) -> Option<String> {
    match request {
        Request::Join(join) if join.member.is_empty() => {
            contact.ids += 1;
            join.uuid = format!("{epoch}.{}", contact.ids);
            Some(format!("{}-{}", join.client.id, join.uuid))
        }
        Request::Join(join) => Some(join.member.clone()),
        Request::Sync(sync) => Some(sync.sender.member.clone()),
        Request::Heartbeat(sender) | Request::Leave(sender) => Some(sender.member.clone()),
        Request::ConsumerHeartbeat(beat) => Some(beat.member.clone()),
        Request::Commit(_) | Request::Fetch { .. } | Request::DeleteOffsets(_) => None,
        Request::Delete | Request::EndTransaction(..) => None,
    }
}

pub(super) fn on_appended(at: &mut CoordinatorSide<'_>, cx: &mut Context<'_>, index: GroupIndex) {
    handle(at, cx, index, Input::Appended);
}

/// Adds the timers of a group. The session of an id that its client has replaced ends without a fault.
pub(super) fn add_timers(
    config: &Config,
    index: GroupIndex,
    hosted: &HostedGroup,
    timers: &mut Vec<(CoordinatorTimer, Cost)>,
) {
    if hosted.timers.contains(&Timer::InitialDelay) {
        timers.push((CoordinatorTimer::InitialDelay(index), Cost::Free));
    }
    for client in config.coordination().members.keys() {
        for (nth, id) in (0..).zip(sessions(config, hosted, *client)) {
            let contact = hosted.clients.get(client);
            let is_replaced = contact.is_some_and(|contact| !contact.id.is_empty() && contact.id != *id);
            let cost = if is_replaced { Cost::Free } else { Cost::Expiry };
            timers.push((CoordinatorTimer::Session(*client, nth), cost));
        }
    }
    // The offsets of an empty group expire by design, so the retention time passes only for a group with members.
    let group = &hosted.group;
    let may_expire = group.next_expiry(&config.coordination().of_groups()).is_some();
    if may_expire && !group.membership.members().is_empty() && !group.is_writing() {
        timers.push((CoordinatorTimer::Retention(index), Cost::Expiry));
    }
}

pub(super) fn on_initial_delay(at: &mut CoordinatorSide<'_>, cx: &mut Context<'_>, index: GroupIndex) {
    fire(at, cx, index, Timer::InitialDelay);
}

pub(super) fn on_session_end(at: &mut CoordinatorSide<'_>, cx: &mut Context<'_>, client: ClientId, nth: u8) {
    let index = cx.config().coordination().members[&client].group;
    let id = sessions(cx.config(), hosted(at, index), client)[usize::from(nth)].clone();
    fire(at, cx, index, Timer::Session(id));
}

/// Checks the retention when it has passed since all commits.
pub(super) fn on_retention(at: &mut CoordinatorSide<'_>, cx: &mut Context<'_>, index: GroupIndex) {
    let now = Instant::ZERO + cx.config().coordination().of_groups().retention;
    let group = &mut hosted(at, index).group;
    let effects = with_context(cx.config(), now, |context| {
        group.handle(Input::RetentionChecked, context)
    });
    perform(at, cx, index, effects);
}

/// Marks each member whose next heartbeat would be refused, or would change the group.
pub(super) fn wake_members(coordinator: &mut Coordinator, cx: &mut Context<'_>) {
    let config = cx.config();
    for HostedGroup { group, clients, .. } in coordinator.groups.values_mut() {
        for (client, contact) in clients {
            let Some(generation) = contact.steady else { continue };
            let input = Input::Request(OVERDUE, heartbeat(config, *client, &contact.id, generation));
            let effects = with_context(config, Instant::ZERO, |context| group.clone().handle(input, context));
            let is_refusal = |effect: &Effect| matches!(effect, Effect::Respond(_, Response::Refused(_)));
            if effects.iter().any(|effect| appends(effect) || is_refusal(effect)) {
                contact.steady = None;
                cx.mark(Slot::Client(*client), Mark::HeartbeatDue);
            }
        }
    }
}

fn heartbeat(config: &Config, client: ClientId, id: &str, generation: i32) -> Request {
    let settings = config.member_settings(client);
    match settings.strategy {
        Strategy::Classic(_) => Request::Heartbeat(Sender {
            member: id.into(),
            instance: None,
            generation,
        }),
        Strategy::Consumer(_) => Request::ConsumerHeartbeat(ConsumerHeartbeat {
            member: id.into(),
            epoch: generation,
            client: settings.client,
            ..ConsumerHeartbeat::default()
        }),
    }
}

/// Returns the member ids of a client whose sessions run.
fn sessions<'g>(config: &Config, hosted: &'g HostedGroup, client: ClientId) -> Vec<&'g String> {
    let name = &config.clients[usize::from(client.0)].name;
    let members = hosted.group.membership.members().into_iter();
    let own = members.filter(|(_, own, _)| own.id == *name).map(|(id, ..)| id);
    own.filter(|id| hosted.timers.contains(&Timer::Session((*id).clone())))
        .collect()
}

fn fire(at: &mut CoordinatorSide<'_>, cx: &mut Context<'_>, index: GroupIndex, timer: Timer) {
    hosted(at, index).timers.remove(&timer);
    handle(at, cx, index, Input::Fired(timer));
}

fn handle(at: &mut CoordinatorSide<'_>, cx: &mut Context<'_>, index: GroupIndex, input: Input) {
    let group = &mut hosted(at, index).group;
    let effects = with_context(cx.config(), Instant::ZERO, |context| group.handle(input, context));
    perform(at, cx, index, effects);
}

fn perform(at: &mut CoordinatorSide<'_>, cx: &mut Context<'_>, index: GroupIndex, effects: Vec<Effect>) {
    for effect in effects {
        match effect {
            Effect::Respond(OVERDUE, _) => {}
            Effect::Respond(id, own) => {
                let (client, turn) = (ClientId((id.0 >> 8) as u16), Turn(id.0 as u8));
                note_response(hosted(at, index), client, &own);
                cx.send(Node::Client(client), response(turn, own));
            }
            Effect::SetTimer(timer @ (Timer::InitialDelay | Timer::Session(_)), _) => {
                hosted(at, index).timers.insert(timer);
            }
            Effect::SetTimer(Timer::Join | Timer::Sync | Timer::Rebalance(_), _) => {}
            Effect::CancelTimer(timer) => {
                hosted(at, index).timers.remove(&timer);
            }
            Effect::Append(entries) => at.store(cx, Owner::Group(index), Header::Group(index, entries)),
        }
    }
}

/// Notes the generation that the client's heartbeats have after this response.
fn note_response(hosted: &mut HostedGroup, client: ClientId, response: &Response) {
    let Some(contact) = hosted.clients.get_mut(&client) else {
        return;
    };
    let generation = hosted.group.membership.member_generation(&contact.id);
    contact.steady = match response {
        Response::Reconciled(reconciled) => Some(reconciled.epoch),
        // The generation of a member that has gone meanwhile does not matter.
        Response::Synced(_) => Some(generation.unwrap_or(0)),
        Response::Done => contact.steady.or(generation),
        Response::Refused(_) | Response::MemberIdRequired(_) | Response::Joined(_) | Response::Fetched(_) => return,
    };
}

fn hosted<'a>(at: &'a mut CoordinatorSide<'_>, index: GroupIndex) -> &'a mut HostedGroup {
    let found = at.coordinator.groups.get_mut(&index);
    found.expect("only a loaded group has timers and appends")
}

fn read(config: &Config, batches: &[Batch], index: GroupIndex) -> (Group, Vec<Effect>) {
    let entries = batches.iter().filter_map(|batch| match batch.header.as_deref() {
        Some(Header::Group(own, entries)) if *own == index => Some(entries),
        Some(_) | None => None,
    });
    with_context(config, Instant::ZERO, |context| Group::load(entries.flatten(), context))
}

fn with_context<T>(config: &Config, now: Instant, handler: impl FnOnce(&group::Context<'_>) -> T) -> T {
    handler(&group::Context {
        config: &config.coordination().of_groups(),
        now,
        partition_count: &|topic| config.partition_count(topic),
    })
}

fn appends(effect: &Effect) -> bool {
    matches!(effect, Effect::Append(_))
}

fn response(turn: Turn, response: Response) -> Msg {
    Msg::Call(Box::new(Call::GroupResponse(turn, response)))
}
