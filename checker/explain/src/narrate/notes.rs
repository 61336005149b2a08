//! Margin notes: where a record is committed or acknowledged, and where copies of it are lost.

use checker::damage::is_cut_off;
use models::fact::{Ending, Fact, Progress, Stored};
use models::state::ledger::Promises;
use models::state::log::Log;
use models::state::replica::{Replica, Role};
use models::state::slots::{Slot, Value};
use models::terms::disks::{DirectoryChange, DiskEvent};
use models::terms::ids::{BrokerId, Listed, Node, Offset, Partition, RecordId};
use models::terms::{Acks, Event, Lane, Timer};
use sim_core::Action;
use sim_core::words::plural;

use super::changes::Subject;
use super::disks;
use super::names::{broker, count, is_up, log_of, records};
use super::replayed::{ReplayedTrace, Step};

/// A note, and the change beside which it is printed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Note {
    /// Subject of that change. `None` places the note beside the sentence.
    pub at: Option<Subject>,
    /// Text of the note.
    pub text: String,
}

/// Returns all notes about a step.
pub fn notes(replayed: &ReplayedTrace<'_>, step: &Step) -> Vec<Note> {
    let of_facts = step.facts().filter_map(|(node, fact)| note(replayed, step, node, fact));
    let of_logs = disks::of_logs(replayed, step).into_iter();
    let of_logs = of_logs.map(|(id, partition, text)| Note {
        at: Some(Subject::Replica(id, partition)),
        text,
    });
    let of_step = disks::of_step(step).map(|text| Note {
        at: None,
        text: text.to_owned(),
    });
    let of_proposal = forgotten_proposal(replayed, step);
    of_facts.chain(of_logs).chain(of_step).chain(of_proposal).collect()
}

/// Marks metadata that makes a leader drop its pending ISR change, which the controller can still accept.
fn forgotten_proposal(replayed: &ReplayedTrace<'_>, step: &Step) -> Option<Note> {
    let (Action::Deliver(Slot::Queue(_, _, Lane::Metadata)) | Action::Environment(Event::Merge(_))) = step.action
    else {
        return None;
    };
    let proposal = |value: &Value| match value {
        Value::Replica(Replica {
            role: Role::Leader(leading),
            partition_epoch,
            ..
        }) => Some((*partition_epoch, leading.pending.is_some())),
        _ => None,
    };
    let is_forgotten = replayed.changes(step).any(
        |(_, before, after)| matches!(proposal(before), Some((epoch, true)) if proposal(after) == Some((epoch, false))),
    );
    is_forgotten.then(|| Note {
        at: None,
        text: "it forgets its ISR request here".to_owned(),
    })
}

fn note(replayed: &ReplayedTrace<'_>, step: &Step, node: Node, fact: &Fact) -> Option<Note> {
    let alone = |text: String| Note { at: None, text };
    let beside = |partition: Partition, text: String| {
        let Node::Broker(id) = node else { return None };
        Some(Note {
            at: Some(Subject::Replica(id, partition)),
            text,
        })
    };
    match fact {
        Fact::Committed {
            partition,
            records: stored,
            ..
        } if !stored.is_empty() => beside(*partition, committed(stored)),
        Fact::Acked {
            partition,
            acks,
            base,
            records,
            ..
        } => Some(alone(acknowledged(
            replayed,
            step,
            *partition,
            (*acks, *base),
            records,
        )?)),
        Fact::Truncated {
            partition,
            records: stored,
            ..
        } => beside(*partition, truncated(replayed, step, *partition, stored)?),
        Fact::Lost { partition, records, .. } => beside(*partition, lost(replayed, step, *partition, records)?),
        Fact::Led { partition, .. } => {
            let missing = missing(replayed, step, node, *partition);
            let text = format!(
                "{} {} acknowledged, and not in this log",
                records(&missing),
                plural(missing.len(), "is", "are")
            );
            (!missing.is_empty()).then_some(alone(text))
        }
        Fact::Wrote(_) | Fact::Decided { .. } | Fact::Registered(..) | Fact::Committed { .. } => None,
        Fact::Promised { .. } | Fact::GaveUp { .. } | Fact::Delivered { .. } => None,
        Fact::Skipped { known, found, .. } => {
            Some(alone(format!("it read {known} at the offset that now has {found}")))
        }
        Fact::EndTold { end, before, .. } if end < before => {
            Some(alone(format!("the previous end offset was {before}")))
        }
        Fact::EndTold { .. } => None,
        Fact::StartedOver { position, .. } => Some(alone(format!("its position was offset {position}, and is reset"))),
        Fact::TookLate { partition, newest, .. } => {
            beside(*partition, format!("its metadata already has epoch {}", newest.0))
        }
        Fact::Dropped(partition) => beside(*partition, "the replica is deleted here".into()),
        // The sentence of a timer step already says it.
        Fact::IsrProposed { .. } if !matches!(step.action, Action::Fire(..)) => Some(alone(about_to_ask(step)?)),
        Fact::Progress(progress) => of_progress(progress).map(alone),
        Fact::Upgrade(fact) => Some(alone(fact.to_string())),
        Fact::Disk(partition, fact) => beside(*partition, disks::of_fact(step, fact)?),
        Fact::Forgotten(..) | Fact::Crashed | Fact::Limited(..) => None,
        Fact::IsrProposed { .. } | Fact::Ordered(_) | Fact::Ended | Fact::ToldLate | Fact::Deleted(_) => None,
        Fact::WrittenBy { .. } | Fact::Assigned { .. } | Fact::Purged { .. } | Fact::Tier(..) => None,
    }
}

/// Returns the note about an offset or a transaction of a client.
fn of_progress(progress: &Progress) -> Option<String> {
    match progress {
        Progress::OffsetCommitted(_, _, offset) => Some(format!("offset {offset} is acknowledged here")),
        Progress::Commit(number, Ending::Confirmed) => Some(format!("transaction {} is acknowledged here", number + 1)),
        Progress::Processing(number, _) => Some(format!("transaction {} begins here", number + 1)),
        Progress::ReadCommitted(_) | Progress::Commit(_, Ending::Requested) => None,
    }
}

/// Describes records below a new high watermark. For markers and entries, "committed" would mean a transaction or an offset.
fn committed(stored: &[Stored]) -> String {
    let is_labelled = stored.iter().any(|one| one.record.label().is_some());
    let verb = if is_labelled { "replicated" } else { "committed" };
    format!("{} {} {verb} here", list(stored), plural(stored.len(), "is", "are"))
}

/// Describes the guarantee behind an acknowledgement.
fn acknowledged(
    replayed: &ReplayedTrace<'_>,
    step: &Step,
    partition: Partition,
    (acks, base): (Acks, Offset),
    list: &[RecordId],
) -> Option<String> {
    let known = promises(replayed, partition, step.number - 1);
    let committed = known.is_some_and(|known| known.committed.contains_key(&base));
    match acks {
        Acks::All if committed => Some("and acknowledged here".into()),
        Acks::All => Some(format!(
            "{} {} acknowledged here",
            records(list),
            plural(list.len(), "is", "are")
        )),
        Acks::Leader => Some(format!("{}: acknowledged by the leader alone", records(list))),
        Acks::None => None,
    }
}

/// Describes an ISR proposal that is not sent yet. Before KAFKA-15221, a leader sends it some time after its decision.
pub(super) fn about_to_ask(step: &Step) -> Option<String> {
    let written_later = |(_, timer): &(Node, Timer)| matches!(timer, Timer::Propose(_));
    let (id, isr) = step.facts().find_map(|(node, fact)| {
        let (Node::Broker(id), Fact::IsrProposed { isr, .. }) = (node, fact) else {
            return None;
        };
        Some((id, isr))
    })?;
    let armed = step.armed.iter().any(written_later);
    armed.then(|| format!("{} will request ISR {}", broker(id), Listed(isr)))
}

fn list(stored: &[Stored]) -> String {
    records(&stored.iter().map(|stored| stored.record).collect::<Vec<_>>())
}

/// Returns the ledger's promises about a partition after `after` steps.
pub(crate) fn promises<'t>(
    replayed: &'t ReplayedTrace<'_>,
    partition: Partition,
    after: usize,
) -> Option<&'t Promises> {
    match replayed.value(Slot::Ledger, after) {
        Some(Value::Ledger(ledger)) => Some(ledger.promises(partition)),
        Some(_) | None => None,
    }
}

/// Returns the record that a reader gets from a log at an offset after `after` steps.
fn record_at(
    replayed: &ReplayedTrace<'_>,
    (log, partition): (&Log, Partition),
    offset: Offset,
    after: usize,
) -> Option<RecordId> {
    let is_deleted = offset < log.start()
        && matches!(replayed.value(Slot::Ledger, after), Some(Value::Ledger(ledger)) if is_cut_off(ledger, partition, log, offset));
    log.at(offset).filter(|_| !is_deleted).map(|(record, _)| record)
}

/// Returns the brokers whose log has this record at this offset after `after` steps.
pub(crate) fn holders(
    replayed: &ReplayedTrace<'_>,
    partition: Partition,
    at: (Offset, RecordId),
    after: usize,
) -> Vec<BrokerId> {
    let (offset, record) = at;
    let holds = |id: &BrokerId| {
        let log = log_of(replayed, *id, partition, after);
        log.and_then(|log| record_at(replayed, (log, partition), offset, after)) == Some(record)
    };
    replayed
        .config()
        .placed(partition)
        .hosts
        .iter()
        .copied()
        .filter(holds)
        .collect()
}

/// Returns the first of these records that is committed at its offset.
fn first_committed<'s>(known: &Promises, gone: &'s [Stored]) -> Option<&'s Stored> {
    let committed = |offset| known.committed_at(offset).map(|committed| committed.record);
    gone.iter()
        .find(|stored| committed(stored.offset) == Some(stored.record))
}

fn truncated(replayed: &ReplayedTrace<'_>, step: &Step, partition: Partition, gone: &[Stored]) -> Option<String> {
    let before = step.number - 1;
    let known = promises(replayed, partition, before)?;
    let Some(first) = first_committed(known, gone) else {
        // After an unclean election, the history forgets a commit as soon as another record is committed at its offset.
        let successor = gone.iter().find_map(|stored| known.committed_at(stored.offset));
        return Some(match successor {
            Some(other) => format!("{} is removed; {} is committed in its place", list(gone), other.record),
            None => format!("{} is removed; it was never committed", list(gone)),
        });
    };
    let live = holders(replayed, partition, (first.offset, first.record), before);
    let live = live.into_iter().filter(|id| is_up(replayed, *id, before)).count();
    // A follower that truncates while it applies metadata got no truncation offset from its leader.
    let unasked = step.received().is_some_and(|(_, from, _)| from == Node::Controller);
    let why = if unasked { ", without asking the leader" } else { "" };
    Some(match live {
        0 | 1 => format!("the last live copy of {} is removed{why}", first.record),
        live => format!("one of {} copies is removed{why}", count(live)),
    })
}

fn lost(replayed: &ReplayedTrace<'_>, step: &Step, partition: Partition, gone: &[Stored]) -> Option<String> {
    let before = step.number - 1;
    let known = promises(replayed, partition, before)?;
    let stored = first_committed(known, gone)?;
    let all = holders(replayed, partition, (stored.offset, stored.record), before);
    let how = match step.action {
        Action::Environment(Event::Disk(_, event) | Event::KillAndDisk(_, event)) => match event {
            DiskEvent::Directory(_, DirectoryChange::Restore(_)) => "is overwritten",
            DiskEvent::Directory(..) | DiskEvent::Replica(..) => "is lost with the directory",
        },
        Action::Environment(Event::Wipe(_) | Event::WipeRack(_)) => "is wiped",
        _ => "is lost with the power",
    };
    Some(match all.len() {
        1 => format!("the last copy of {} {how}", stored.record),
        many => format!("one of {} copies {how}", count(many)),
    })
}

/// Returns acknowledged records that a new leader does not have.
fn missing(replayed: &ReplayedTrace<'_>, step: &Step, node: Node, partition: Partition) -> Vec<RecordId> {
    let Node::Broker(id) = node else { return Vec::new() };
    let Some(known) = promises(replayed, partition, step.number) else {
        return Vec::new();
    };
    let Some(log) = log_of(replayed, id, partition, step.number) else {
        return Vec::new();
    };
    let missing = known.acked.iter().filter(|(offset, promise)| {
        record_at(replayed, (log, partition), **offset, step.number) != Some(promise.record)
    });
    missing.map(|(_, promise)| promise.record).collect()
}
