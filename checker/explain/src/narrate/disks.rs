//! Margin notes about files: what a fault or a start has done to the records of a replica, and how followers copy that.

use checker::damage::{Flaws, destroys_records, effect_clause, has_damage, is_cut_off, offsets_text};
use models::fact::DiskFact;
use models::message::{FetchResult, Msg};
use models::state::slots::{Slot, Value};
use models::terms::disks::{Damage, DiskEffect, DiskEvent, FileFault};
use models::terms::ids::{BrokerId, Partition, RecordId};
use models::terms::{Code, Event};
use sim_core::Action;
use sim_core::words::plural;

use super::names::records;
use super::replayed::{ReplayedTrace, Step};

/// Describes an effect, and what it means for the records of the replica.
pub(super) fn of_fact(step: &Step, fact: &DiskFact) -> Option<String> {
    let list: Vec<RecordId> = fact.records.iter().map(|stored| stored.record).collect();
    let state = match fact.effect {
        DiskEffect::Fault(FileFault::Damage(_, Damage::Epoch)) => "in a wrong epoch",
        DiskEffect::Fault(FileFault::Damage(..)) => "damaged",
        effect if destroys_records(effect) => "gone",
        _ => "described wrongly",
    };
    let be = plural(list.len(), "is", "are");
    let result = (!list.is_empty()).then(|| format!("{} {be} {state} on this disk", records(&list)));
    // The sentence of a fault says what has happened.
    let is_told = matches!(
        (&step.action, fact.effect),
        (
            Action::Environment(Event::Disk(..) | Event::KillAndDisk(..)),
            DiskEffect::Fault(_) | DiskEffect::CheckpointLost(_)
        )
    );
    let cause = (!is_told).then(|| format!("it {}", effect_clause(fact.effect)));
    cause
        .into_iter()
        .chain(result)
        .reduce(|cause, result| cause + ": " + &result)
}

/// Returns the notes that no fact announces, each with its replica.
pub(super) fn of_logs(replayed: &ReplayedTrace<'_>, step: &Step) -> Vec<(BrokerId, Partition, String)> {
    let Some(Value::Ledger(ledger)) = replayed.value(Slot::Ledger, step.number) else {
        return Vec::new();
    };
    let mut notes = Vec::new();
    for change in replayed.changes(step) {
        let (Slot::Log(broker, partition), Value::Log(before), Value::Log(after)) = change else {
            continue;
        };
        let mut note = |text: String| notes.push((broker, partition, text));
        if after.deferred_faults().len() > before.deferred_faults().len() {
            note("its open files hide that until the process ends".into());
        }
        if matches!(step.action, Action::Environment(_)) || !has_damage(ledger, partition) {
            continue;
        }
        let given_up = before.records(before.start(), after.start());
        let given_up = given_up.filter(|(offset, ..)| is_cut_off(ledger, partition, after, *offset));
        let given_up: Vec<RecordId> = given_up.map(|(_, record, _)| record).collect();
        if !given_up.is_empty() {
            let (start, list) = (after.start(), records(&given_up));
            note(format!(
                "it adopts the leader's log start offset {start}, and deletes {list}"
            ));
        }
        let gaps = Flaws::of(after, usize::MAX).gaps;
        if let Some(gap) = gaps.iter().find(|gap| gap.start >= before.end()) {
            note(format!("it accepts a gap at {}", offsets_text(gap)));
        }
    }
    notes
}

/// Returns the note about a fault that finds nothing to act on, or about a response that damage has spoilt.
pub(super) fn of_step(step: &Step) -> Option<&'static str> {
    if let Action::Environment(
        Event::Disk(broker, DiskEvent::Replica(partition, _))
        | Event::KillAndDisk(broker, DiskEvent::Replica(partition, _)),
    ) = step.action
    {
        let is_unchanged = !step.touched.is_empty() && !step.changes(Slot::Log(broker, partition));
        return is_unchanged.then_some("this changes no file");
    }
    match step.received()?.2 {
        Msg::Fetched(fetched) if fetched.result == FetchResult::Error(Code::CorruptMessage) => {
            Some("it cannot get past a damaged batch of the leader")
        }
        Msg::ReadAnswer {
            result: Err(Code::CorruptMessage),
            ..
        } => Some("it stops at a damaged batch"),
        _ => None,
    }
}
