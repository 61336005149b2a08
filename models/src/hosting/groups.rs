//! The requests of members to a group coordinator in slots, and its timers.
//!
//! A member sends a heartbeat only if it may change something. The coordinator tries the next heartbeat of each member on a copy of
//! the group, and marks the member when that has an effect.

use alloc::boxed::Box;
use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use sim_core::Instant;

use super::runtime::in_context;
use super::side::{Cost, InSlots, OVERDUE, group_entries, request_id};
use crate::config::Config;
use crate::config::coordination::Stop;
use crate::coordinator::group::member::Strategy;
use crate::coordinator::group::{
    self, ConsumerHeartbeat, Effect, Group, Input, Membership, Phase, Request, Response, Sender, Timer,
};
use crate::message::Msg;
use crate::message::coordination::{Call, Turn};
use crate::rules::coordination::SyncTimeout;
use crate::state::coordinator::{Contact, HostedGroup};
use crate::state::slots::Slot;
use crate::terms::ids::{ClientId, GroupIndex, Node};
use crate::terms::{Batch, CoordinatorTimer, Mark};

/// Returns the group that a coordinator would load from these batches.
pub fn stored_group(config: &Config, batches: &[Batch], group: GroupIndex) -> Group {
    let entries = group_entries(batches.iter(), group);
    let context = group::Context {
        config: &config.coordination().of_groups(),
        now: Instant::ZERO,
        partition_count: &|topic| config.partition_count(topic),
    };
    Group::load(&entries, &context).0
}

/// Completes replicated appends, sends the markers that are due, and wakes the members with news.
pub(super) fn catch_up(own: &mut InSlots<'_, '_>) {
    own.catch_up();
    wake_members(own);
}

pub(super) fn on_request(
    own: &mut InSlots<'_, '_>,
    index: GroupIndex,
    (client, turn): (ClientId, Turn),
    mut request: Request,
) {
    let id = request_id(own.host.cx, client, turn);
    let before = own.state.groups.get(&index).map(|hosted| hosted.clients.clone());
    if let (Some(epoch), Some(hosted)) = (own.state.epoch, own.state.groups.get_mut(&index)) {
        let contact = hosted.clients.entry(client).or_default();
        if let Some(used) = member_id(&mut request, contact, epoch.0).filter(|_| id != OVERDUE) {
            (contact.id, contact.steady) = (used, None);
        }
        hosted.clients.retain(|_, contact| *contact != Contact::default());
    }
    if let Err(error) = own.ask_group(&index, id, request) {
        if let Some(before) = before {
            hosted(own, index).clients = before;
        }
        let call = Call::GroupResponse(turn, Response::Refused(error));
        own.host.cx.reply(Node::Client(client), Msg::Call(Box::new(call)));
    }
}

/// Returns the member id of a request about the membership. A new member gets an id that no other coordinator gives.
fn member_id(request: &mut Request, contact: &mut Contact, epoch: u32) -> Option<String> {
    match request {
        Request::Join(join) if join.member.is_empty() => {
            contact.ids += 1;
            join.uuid = format!("{epoch}.{}", contact.ids);
            if let Some(instance) = &join.client.instance {
                // Two processes may have one instance id.
                join.uuid = format!("{}.{}", join.client.id, join.uuid);
                return Some(format!("{instance}-{}", join.uuid));
            }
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

/// Adds the timers of a group. The session of an id that its client has replaced, or of a process that has ended, ends without a fault.
///
/// Differs from Kafka: in a search, the rebalance timeout removes only members that have stopped. Kafka also removes
/// slow ones, for which the expiry of a session stands in.
pub(super) fn add_timers(
    config: &Config,
    (index, hosted): (GroupIndex, &HostedGroup),
    stopped: &BTreeSet<ClientId>,
    timers: &mut Vec<(CoordinatorTimer, Cost)>,
) {
    if hosted.timers.contains(&Timer::InitialDelay) {
        timers.push((CoordinatorTimer::InitialDelay(index), Cost::Free));
    }
    let (group, rules) = (&hosted.group, &config.coordination().rules);
    let ignores_heartbeats =
        rules.sync_timeout == SyncTimeout::Session && group.membership.phase() == Some(Phase::CompletingRebalance);
    for (client, member) in &config.coordination().members {
        let is_silent = stopped.contains(client) && (member.stops != Some(Stop::Hang) || ignores_heartbeats);
        for (nth, id) in (0..).zip(sessions(config, hosted, *client)) {
            let contact = hosted.clients.get(client);
            let is_replaced = contact.is_some_and(|contact| !contact.id.is_empty() && contact.id != *id);
            let cost = if is_replaced || is_silent {
                Cost::Free
            } else {
                Cost::Expiry
            };
            timers.push((CoordinatorTimer::Session(*client, nth), cost));
        }
    }
    let has_stopped = |name: &String| stopped.iter().any(|id| config.clients[usize::from(id.0)].name == *name);
    if let Membership::Classic(classic) = &group.membership
        && let Some((timer, awaited)) = classic.awaited()
        && (timer != Timer::Sync || rules.sync_timeout == SyncTimeout::Rebalance)
        && awaited.iter().all(|member| has_stopped(&member.client.id))
    {
        timers.push((CoordinatorTimer::Rebalance(index), Cost::Free));
    }
    // The committed offsets of an empty group expire by design, so the retention time passes only for other groups.
    let is_used = !group.membership.members().is_empty() || !group.offsets.pending.is_empty();
    let may_expire = group.next_expiry(&config.coordination().of_groups()).is_some();
    if may_expire && is_used && !group.is_writing() {
        timers.push((CoordinatorTimer::Retention(index), Cost::Expiry));
    }
}

pub(super) fn on_initial_delay(own: &mut InSlots<'_, '_>, index: GroupIndex) {
    fire(own, index, Timer::InitialDelay);
}

pub(super) fn on_rebalance_timeout(own: &mut InSlots<'_, '_>, index: GroupIndex) {
    if let Membership::Classic(classic) = &hosted(own, index).group.membership
        && let Some((timer, _)) = classic.awaited()
    {
        fire(own, index, timer);
    }
}

pub(super) fn on_session_end(own: &mut InSlots<'_, '_>, client: ClientId, nth: u8) {
    let config = own.host.cx.config();
    let index = config.coordination().members[&client].group;
    let id = sessions(config, hosted(own, index), client)[usize::from(nth)].clone();
    fire(own, index, Timer::Session(id));
}

/// Checks the retention when it has passed since all commits.
pub(super) fn on_retention(own: &mut InSlots<'_, '_>, index: GroupIndex) {
    own.host.now += own.host.cx.config().coordination().of_groups().retention;
    own.to_group(&index, Input::RetentionChecked);
    own.host.now = Instant::ZERO;
}

/// Marks each member whose next heartbeat would be refused, or would change the group.
pub(super) fn wake_members(own: &mut InSlots<'_, '_>) {
    let config = own.host.cx.config();
    for HostedGroup { group, clients, .. } in own.state.groups.values_mut() {
        for (client, contact) in clients {
            let Some(generation) = contact.steady else { continue };
            let input = Input::Request(OVERDUE, heartbeat(config, *client, &contact.id, generation));
            let effects = in_context(&own.host, |context| group.clone().handle(input, context));
            let is_news =
                |effect: &Effect| matches!(effect, Effect::Append(_) | Effect::Respond(_, Response::Refused(_)));
            if effects.iter().any(is_news) {
                contact.steady = None;
                own.host.cx.mark(Slot::Client(*client), Mark::HeartbeatDue);
            }
        }
    }
}

fn heartbeat(config: &Config, client: ClientId, id: &str, generation: i32) -> Request {
    let settings = config.member_settings(client);
    match settings.strategy {
        Strategy::Classic(_) => Request::Heartbeat(Sender {
            member: id.into(),
            instance: settings.client.instance,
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

fn fire(own: &mut InSlots<'_, '_>, index: GroupIndex, timer: Timer) {
    hosted(own, index).timers.remove(&timer);
    own.to_group(&index, Input::Fired(timer));
}

fn hosted<'a>(own: &'a mut InSlots<'_, '_>, index: GroupIndex) -> &'a mut HostedGroup {
    let found = own.state.groups.get_mut(&index);
    found.expect("only a loaded group has timers and clients")
}
