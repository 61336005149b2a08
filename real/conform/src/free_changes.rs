//! Removes from the changes of a partition what recordings about damaged disks leave free: which follower leaves or joins first,
//! and how often an ISR flaps.

use std::collections::BTreeSet;

use sim_formats::recording::PartitionState;
use sim_tools::ids::LeaderEpoch;

use super::cells::Kind;
use super::changes::Seen;
use super::disk_rows::partition_row;
use super::tally::Tally;

/// An ISR flaps if it has one value so often in a leader epoch.
const FLAPS_MIN: usize = 3;

fn flaps<'s>(states: impl Iterator<Item = &'s PartitionState> + Clone, epoch: LeaderEpoch) -> bool {
    let count = |state: &PartitionState| states.clone().filter(|other| *other == state).count();
    states
        .clone()
        .any(|state| state.epoch == epoch && count(state) >= FLAPS_MIN)
}

/// Returns true if the ISR passes through the middle state while it grows or shrinks from the first to the last.
fn is_between([first, middle, last]: [&PartitionState; 3]) -> bool {
    let is_within = |small: &PartitionState, large: &PartitionState| {
        small.epoch == large.epoch
            && small.isr.len() < large.isr.len()
            && small.isr.iter().all(|id| large.isr.contains(id))
    };
    is_within(first, middle) && is_within(middle, last) || is_within(last, middle) && is_within(middle, first)
}

/// Compares whether the ISR flaps in each epoch in which the recorded one does, and removes the changes within these epochs from
/// both lists. Lets each list lack the states that the other has between two of its own.
pub(crate) fn remove_free_changes(tally: &mut Tally, seen: &mut Seen<'_>, model: &mut Vec<PartitionState>) {
    let recorded: Vec<PartitionState> = seen.changes.iter().map(|(_, state)| state.clone()).collect();
    let epochs: BTreeSet<LeaderEpoch> = recorded.iter().map(|state| state.epoch).collect();
    for epoch in epochs.into_iter().filter(|epoch| flaps(recorded.iter(), *epoch)) {
        let mut has_begun = seen.initial.epoch == epoch;
        let mut line = 0;
        seen.changes.retain(|(at, state)| {
            let is_free = state.epoch == epoch && std::mem::replace(&mut has_begun, true);
            line = if is_free { *at } else { line };
            !is_free
        });
        let got = if flaps(model.iter(), epoch) { "flaps" } else { "stays" };
        tally.cell(
            &partition_row(line, Kind::Change, seen.partition, ""),
            "isr",
            "flaps",
            got,
        );
        model.dedup_by(|later, first| later.epoch == epoch && first.epoch == epoch);
    }
    let passed = model
        .windows(3)
        .filter(|three| is_between([&three[0], &three[1], &three[2]]));
    seen.logged.extend(passed.map(|three| three[1].clone()));
    let is_passed = |state: &PartitionState| {
        let mut spans = model.windows(2).chain(model.windows(3));
        !model.contains(state) && spans.any(|span| is_between([&span[0], state, &span[span.len() - 1]]))
    };
    seen.changes.retain(|(_, state)| !is_passed(state));
}
