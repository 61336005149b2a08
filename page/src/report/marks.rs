//! Finds the moments to see at a glance: acknowledgements, commits, truncations, losses, elections, stopped brokers.

use checker::narrate::{ReplayedTrace, Step, metadata_change, stage};
use models::fact::{Fact, Stored};
use models::state::slots::{Slot, Value};
use models::terms::actions::Event;
use models::terms::ids::{Node, Partition, RecordId};
use sim_core::Action;

use super::data::Mark;
use super::lanes::Lanes;

/// Returns the marks of a step, in the order of its effects.
pub fn marks(replayed: &ReplayedTrace<'_>, step: &Step, lanes: &Lanes) -> Vec<Mark> {
    let mut marks: Vec<Mark> = step
        .facts()
        .filter_map(|(node, fact)| {
            let (kind, what) = of_fact(replayed, step, fact)?;
            let lane = lanes.place(node)?;
            Some(Mark { kind, lane, what })
        })
        .collect();
    marks.extend(processes(replayed, step, lanes));
    marks.extend(elections(replayed, step, lanes));
    marks
}

fn of_fact(replayed: &ReplayedTrace<'_>, step: &Step, fact: &Fact) -> Option<(&'static str, String)> {
    let names = |stored: &[Stored]| listed(stored.iter().map(|stored| stored.record));
    match fact {
        Fact::Acked { records, .. } => Some(("ack", listed(records.iter().copied()))),
        Fact::Committed { records, .. } if !records.is_empty() => Some(("commit", names(records))),
        Fact::Truncated { partition, records, .. } if !records.is_empty() => {
            let promised = promised(replayed, step, *partition, records);
            match promised.as_slice() {
                [] => Some(("trim", names(records))),
                promised => Some(("cut", names(promised))),
            }
        }
        Fact::Lost { partition, records, .. } => {
            let promised = promised(replayed, step, *partition, records);
            (!promised.is_empty()).then(|| ("gone", names(&promised)))
        }
        _ => None,
    }
}

/// Returns the records that were committed before this step.
fn promised(replayed: &ReplayedTrace<'_>, step: &Step, partition: Partition, records: &[Stored]) -> Vec<Stored> {
    let Some(Value::Ledger(ledger)) = replayed.value(Slot::Ledger, step.number - 1) else {
        return Vec::new();
    };
    let known = ledger.promises(partition);
    let is_promised = |stored: &&Stored| {
        let committed = known.committed_at(stored.offset);
        committed.is_some_and(|committed| committed.record == stored.record)
    };
    records.iter().filter(is_promised).copied().collect()
}

/// `m1`, `m1 m2`, `m1 .. m9`.
fn listed(records: impl Iterator<Item = RecordId>) -> String {
    let names: Vec<String> = records.map(|record| record.to_string()).collect();
    match names.as_slice() {
        [first, _, .., last] => format!("{first} .. {last}"),
        names => names.join(" "),
    }
}

/// Marks brokers that stop, halt, pause or start.
fn processes(replayed: &ReplayedTrace<'_>, step: &Step, lanes: &Lanes) -> Vec<Mark> {
    let of_change = |change: (Slot, &Value, &Value)| {
        let (Slot::Life(id), Value::Life(before), Value::Life(after)) = change else {
            return None;
        };
        let kind = match (stage(before), stage(after)) {
            (before, after) if before == after => return None,
            (_, "down") => end(&step.action),
            ("down", _) => "up",
            (_, "paused") => "pause",
            ("paused", _) => "resume",
            _ => return None,
        };
        Some(Mark {
            kind,
            lane: lanes.place(Node::Broker(id))?,
            what: String::new(),
        })
    };
    replayed.changes(step).filter_map(of_change).collect()
}

/// Returns how a broker ended.
fn end(action: &Action<models::Kafka>) -> &'static str {
    match action {
        Action::Environment(Event::Kill(_)) => "kill",
        Action::Environment(Event::Power(_) | Event::PowerAll) => "power",
        _ => "down",
    }
}

/// Marks each new leader with its epoch. Without a leader, marks the previous one.
fn elections(replayed: &ReplayedTrace<'_>, step: &Step, lanes: &Lanes) -> Vec<Mark> {
    let config = replayed.config();
    let Some((before, after)) = metadata_change(replayed, step) else {
        return Vec::new();
    };
    let of_partition = |partition: Partition| {
        let (old, new) = (before.partition(partition)?, after.partition(partition)?);
        let (kind, id) = match (old.leader, new.leader) {
            (old, new) if old == new => return None,
            (_, Some(id)) => ("elect", id),
            (old, None) => ("leaderless", old?),
        };
        let several = config.partitions.len() > 1;
        let name = several.then(|| format!("{} ", config.partition_name(partition)));
        Some(Mark {
            kind,
            lane: lanes.place(Node::Broker(id))?,
            what: format!("{}{}", name.unwrap_or_default(), new.leader_epoch.0),
        })
    };
    config.all_partitions().filter_map(of_partition).collect()
}
