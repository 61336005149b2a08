//! Loads a coordinator in slots: at once or in an action of its own, and with the defects of old releases.

use super::runtime::Host;
use super::side::InSlots;
use crate::rules::coordination::Loading;
use crate::state::coordinator::{HostedGroup, Leftover, Owner};

/// Lets the coordinator follow the role of its replica. `has_read` is true in the action that ends a load.
///
/// Differs from Kafka: in a search, a coordinator that is still loading responds with `NOT_COORDINATOR`. Kafka responds
/// with `COORDINATOR_LOAD_IN_PROGRESS`, but clients retry after both.
pub(super) fn follow(own: &mut InSlots<'_, '_>, has_read: bool) {
    let rules = &own.host.cx.config().coordination().rules;
    let leadership = own.host.leadership();
    let epoch = leadership.map(|leadership| leadership.epoch);
    if epoch.is_none() && !rules.coordinator_unloads.is_on() {
        return own.complete_appends(|host, end| end <= host.high_watermark());
    }
    let is_elected = epoch.is_some() && epoch != own.state.epoch;
    let loads = is_elected && own.state.groups.is_empty();
    if loads && own.state.slot.leftover.is_some() {
        own.state.slot.leftover = Some(Leftover::Load);
        return own.resign();
    }
    own.state.slot.loading = loads
        && match rules.coordinator_load {
            Loading::AtOnce => false,
            Loading::Later => !has_read,
            Loading::Replicated => leadership.is_some_and(|leadership| leadership.high_watermark < own.host.end()),
        };
    if own.state.slot.loading {
        return own.resign();
    }
    if loads && !rules.load_all_buffers.is_on() {
        own.host.choose_buffer();
    }
    if is_elected && !loads && !rules.reload_keeps_groups.is_on() {
        replace_groups(own);
    }
    own.follow();
}

/// Replaces each group that has entries by its stored state. The requests that wait in it get no response.
fn replace_groups(own: &mut InSlots<'_, '_>) {
    let mut stored = own.host.stored().groups;
    stored.retain(|_, entries| !entries.is_empty());
    own.host.resigned(&own.state.groups);
    for index in stored.keys() {
        own.state.groups.insert(*index, HostedGroup::default());
        own.state.writes.retain(|(_, owner)| *owner != Owner::Group(*index));
    }
    own.load_groups(stored);
}
