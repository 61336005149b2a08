//! Phrases that several parts of an answer share.

use models::metadata::PartitionState;
use models::terms::ids::BrokerId;
use sim_core::words::{joined, labelled_list, prose_list};

use crate::history::Step;
use crate::offsets::LogEnd;

/// Returns `broker 1` or `brokers 1 and 3`.
pub(crate) fn brokers(ids: &[BrokerId]) -> String {
    let mut ids = ids.to_vec();
    ids.sort_unstable();
    labelled_list("broker", ids)
}

/// Returns the first names, and the number of the others.
pub(crate) fn some(names: &[String]) -> String {
    const SHOWN: usize = 3;
    if names.len() > SHOWN + 1 {
        format!("{} and {} more", names[..SHOWN].join(", "), names.len() - SHOWN)
    } else {
        prose_list(names, "and")
    }
}

/// Returns `1,2`, or `none`.
pub(crate) fn ids(list: &[BrokerId]) -> String {
    if list.is_empty() {
        "none".to_owned()
    } else {
        joined(list, ",")
    }
}

/// Returns the offsets from one up to the end of a log.
pub(crate) fn offsets(from: u64, to: LogEnd) -> String {
    let range = match to.offset.saturating_sub(from) {
        0 => return format!("all offsets from {from} on"),
        1 => format!("offset {from}"),
        _ => format!("offsets {from} to {}", to.offset - 1),
    };
    if to.is_exact {
        range
    } else {
        format!("at least {range}")
    }
}

/// Returns the leader, the ISR and the ELR.
pub(crate) fn state(state: &PartitionState) -> String {
    let mut parts = vec![state.leader.map_or("no leader".to_owned(), |id| format!("leader {id}"))];
    for (name, list) in [("ISR", &state.isr), ("ELR", &state.elr)] {
        if !list.is_empty() {
            parts.push(format!("{name} {}", ids(list)));
        }
    }
    parts.join(", ")
}

/// Returns the parts of a state that a file shows.
pub(crate) fn seen_state(step: &Step) -> String {
    let mut seen = step.state.clone();
    seen.isr.retain(|_| step.seen.isr);
    seen.elr.retain(|_| step.seen.elr);
    state(&seen)
}

/// Returns a sentence with a capital letter at its start.
pub(crate) fn capital(text: &str) -> String {
    let mut letters = text.chars();
    letters
        .next()
        .into_iter()
        .flat_map(char::to_uppercase)
        .chain(letters)
        .collect()
}
