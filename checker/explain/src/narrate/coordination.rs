//! Describes the state of coordinators and of their clients.

use models::config::Config;
use models::coordinator::group::Group;
use models::coordinator::group::member::Stage;
use models::coordinator::txn::Transaction;
use models::state::application::{Application, Job, Numbering, Position, Subscriber};
use models::state::coordinator::Coordinator;
use models::state::sender::Sender;
use sim_core::words::joined;

use super::names::records;

/// Returns the changes of a coordinator, one for each line.
pub(super) fn of_coordinator(config: &Config, before: &Coordinator, after: &Coordinator) -> Vec<String> {
    let mut lines = Vec::new();
    match after.epoch {
        _ if before.epoch == after.epoch => {}
        Some(epoch) => lines.push(format!("coordinates in epoch {}", epoch.0)),
        None => lines.push("no longer coordinates".into()),
    }
    let mut add = |name: &str, old: Option<String>, new: String| match old {
        Some(old) if old == new => {}
        Some(old) => lines.push(format!("{name}  {old} -> {new}")),
        None => lines.push(format!("{name}  loaded: {new}")),
    };
    for (index, own) in &after.groups {
        let (name, old) = (&config.coordination().group(*index).name, before.groups.get(index));
        add(
            &format!("group {name}"),
            old.map(|old| members(&old.group)),
            members(&own.group),
        );
        add(
            &format!("offsets of {name}"),
            old.map(|old| offsets(&old.group)),
            offsets(&own.group),
        );
    }
    for (id, own) in &after.transactions {
        let old = before.transactions.get(id).map(|old| state(&old.transaction));
        add(
            &config.coordination().transaction(*id).name,
            old,
            state(&own.transaction),
        );
    }
    lines
}

/// Returns the progress of an application: `generation 1, t-0 at 0`, `epoch 1, sending m1`.
pub(super) fn application(config: &Config, own: &Application) -> String {
    match &own.job {
        Job::Member(subscriber) => member(config, subscriber),
        Job::Producer(numbering) => producer(numbering),
        Job::Processor(own) => format!("{}; {}", member(config, &own.subscriber), producer(&own.numbering)),
    }
}

fn member(config: &Config, own: &Subscriber) -> String {
    let mut parts = vec![match (&own.member.stage, own.member.generation) {
        _ if !own.started => "not started".into(),
        _ if own.has_stopped() => "stopped".into(),
        (Stage::Failed(error), _) => format!("failed with {error}"),
        (Stage::Joining, _) | (_, None) => "joining".into(),
        (Stage::Syncing(_) | Stage::Confirming | Stage::Stable, Some(generation)) => format!("generation {generation}"),
    }];
    parts.extend(own.positions.iter().map(|(partition, position)| match position {
        Position::At(offset) => format!("{} at {offset}", config.partition_name(*partition)),
        Position::Unknown | Position::Latest | Position::Missing => config.partition_name(*partition),
    }));
    parts.join(", ")
}

fn producer(own: &Numbering) -> String {
    let sending: Vec<_> = own.batches.iter().map(|batch| batch.record).collect();
    match own.producer {
        _ if own.failed => "failed".into(),
        None => "no producer id".into(),
        Some(producer) if sending.is_empty() => format!("epoch {}", producer.epoch),
        Some(producer) => format!("epoch {}, sending {}", producer.epoch, records(&sending)),
    }
}

/// Returns the records of a library's producer that have no result.
pub(super) fn sender(own: &Sender) -> String {
    let mut sending: Vec<_> = own.records().collect();
    sending.sort_unstable();
    if sending.is_empty() {
        "idle".into()
    } else {
        format!("sending {}", records(&sending))
    }
}

fn members(group: &Group) -> String {
    let Some(phase) = group.membership.phase() else {
        return "absent".into();
    };
    let members = group.membership.members();
    let names: Vec<&String> = members.iter().map(|(_, client, _)| &client.id).collect();
    format!("{phase:?} {} [{}]", group.membership.generation(), joined(&names, ","))
}

fn offsets(group: &Group) -> String {
    let each = group.offsets.committed.iter();
    let committed = each.map(|(partition, own)| format!("{partition}={}", own.offset));
    let pending = group.offsets.pending.values().flatten();
    let pending =
        pending.filter_map(|(partition, own)| Some(format!("{partition}={} (pending)", own.as_ref()?.offset)));
    let each: Vec<String> = committed.chain(pending).collect();
    format!("[{}]", each.join(" "))
}

fn state(transaction: &Transaction) -> String {
    let metadata = transaction.metadata.as_ref();
    metadata.map_or("absent".into(), |own| {
        format!("{} (epoch {})", own.state.name(), own.producer.epoch)
    })
}
