//! The judge of the values that a program has confirmed.

use std::collections::BTreeMap;

use super::context::Context;
use super::timeline::{Sending, Timeline};
use crate::judge::evidence::FinalRecord;
use crate::judge::history::label;
use crate::judge::matching::Index;
use crate::judge::verdict::{Damage, Kind, Verdict};

/// Finds the values that the program has promised more often than the logs have them.
pub(super) fn confirmed(context: &Context<'_>, confirmed: &[(String, u64)], verdict: &mut Verdict) {
    let (evidence, explained) = (context.evidence, context.explained);
    let index = Index::new(confirmed.iter().map(|(value, _)| ("", value.as_str())));
    let mut stored: BTreeMap<usize, usize> = BTreeMap::new();
    let records = evidence.records(|_| true, FinalRecord::is_visible);
    // If the lines are whole values, a shared word must not hide a missing record.
    let exact: BTreeMap<&str, usize> = confirmed
        .iter()
        .enumerate()
        .rev()
        .map(|(place, (value, _))| (value.as_str(), place))
        .collect();
    let has_whole_values = records
        .iter()
        .any(|(_, record)| exact.contains_key(record.value.trim()));
    for (_, record) in &records {
        let place = if has_whole_values {
            exact.get(record.value.trim()).copied()
        } else {
            index.find(&record.key, &record.value)
        };
        place
            .into_iter()
            .for_each(|place| *stored.entry(place).or_default() += 1);
    }
    let doubt = match () {
        () if confirmed.is_empty() => "the program has confirmed nothing",
        () if stored.is_empty() && !records.is_empty() => {
            "no line is the value of a record, or has a unique word in common with one"
        }
        () if !evidence.is_whole(|_| true) => "a log is offline, or has deleted records",
        () => "",
    };
    if !doubt.is_empty() {
        return verdict
            .doubts
            .push(format!("the confirmations cannot be judged: {doubt}"));
    }
    let mut cause = None;
    let mut lost: BTreeMap<&str, usize> = BTreeMap::new();
    for (_, start) in &explained.lost {
        if has_whole_values {
            *lost.entry(start).or_default() += 1;
        } else {
            stored.extend(index.find("", start).map(|place| (place, usize::MAX)));
        }
    }
    for (at, (value, time_ms)) in confirmed.iter().enumerate() {
        let name = label(value.as_bytes());
        let copies = [stored.get_mut(&exact[value.as_str()]), lost.get_mut(name.as_str())];
        match copies.into_iter().flatten().find(|left| **left > 0) {
            Some(left) => *left -= 1,
            None => {
                let place = index.find("", value);
                let is_meant = |key: &str, other: &str| {
                    other.trim() == value || !has_whole_values && index.find(key, other) == place
                };
                let cause = cause.get_or_insert_with(|| cause_of(context, is_meant));
                let damage = Damage {
                    label: name,
                    place: format!("confirmation {}", at + 1),
                    id: None,
                    time_ms: *time_ms,
                };
                verdict.add(Kind::ConfirmedNotStored, "the program", cause, damage);
            }
        }
    }
}

/// Tells the history of the first missing record, whose key and value `is_meant` recognises.
fn cause_of(context: &Context<'_>, is_meant: impl Fn(&str, &str) -> bool) -> String {
    let mut timeline = Timeline::new(context.observed);
    let sending = timeline.add_sends(context.attempts, "the first of them", |_, key, value| {
        is_meant(key, value)
    });
    timeline.add_ends();
    let unsent = if sending == Sending::NotSent {
        " The first of them was never sent."
    } else {
        ""
    };
    format!(
        "the program has confirmed them, but no log has them.{}{unsent} Confirm a record only after its send has succeeded",
        timeline.text()
    )
}
