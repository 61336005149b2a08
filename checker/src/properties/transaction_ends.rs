//! Each transaction is committed or aborted.
//! Formula, assumptions and source: [`ABOUT`].

use models::World;
use models::coordinator::txn::{Metadata, Transaction, TransactionState};
use models::decisions::producers::{last_stable_offset, states};
use models::state::coordinator::Leftover;
use models::state::slots::{Slot, Value};
use models::terms::{Batch, Partition};
use sim_core::Failure;

use super::About;
use super::shared::Quiet;
use crate::clients::Clients;

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "transaction-ends",
    claim: "Each transaction is committed or aborted.",
    formula: "∀t ∈ Transactions, p ∈ partitions(t) : open(t, p) ⇝ marked(t, p)",
    assumptions: "checked when the cluster is quiescent; `__transaction_state` has a copy that no disk has lost. Consumers with \
                  `read_committed` get no record after the first one of an open transaction",
    source: "KIP-664, KIP-890; KAFKA-14402",
    korean: "어떤 트랜잭션도 영원히 열려 있지 않는다.",
};

/// Checks the partitions with open transactions.
pub(super) fn check(clients: &Clients) -> Result<(), Failure> {
    match clients.hanging.first() {
        Some((partition, producer)) => {
            let reason =
                format!("producer {producer} has an open transaction in {partition}, and no coordinator will end it");
            Err(Failure::new(partition.clone(), reason))
        }
        None => Ok(()),
    }
}

/// Returns the producer ids with an open transaction in these batches that no coordinator has.
pub(crate) fn hanging(batches: &[Batch], has_owner: impl Fn(i64) -> bool) -> impl Iterator<Item = i64> {
    let open = states(batches)
        .into_iter()
        .filter(|(_, state)| state.entry.begins.is_some());
    open.map(|(id, _)| id).filter(move |id| !has_owner(*id))
}

/// Checks a quiescent world whose coordinators and partitions accept writes. An ongoing transaction ends with its timeout.
pub(crate) fn check_world(world: &World<'_>) -> Result<(), Failure> {
    Quiet::new(world)
        .and_then(|quiet| unfinished(&quiet))
        .map_or(Ok(()), Err)
}

fn unfinished(quiet: &Quiet<'_, '_>) -> Option<Failure> {
    let (world, config) = (quiet.world(), quiet.world().config());
    let coordination = config.coordination.as_ref()?;
    let mut known: Vec<(&String, &Transaction)> = Vec::new();
    for home in config
        .all_partitions()
        .filter(|home| coordination.transactions_in(*home).next().is_some())
    {
        if let Value::Coordinator(own) = world.get(Slot::Coordinator(quiet.writable_leader(home)?, home)) {
            let name = |id| &coordination.transaction(id).name;
            if own.slot.leftover == Some(Leftover::Load) {
                let id = name(coordination.transactions_in(home).next()?);
                let reason = format!("no transaction of {id} can begin or end: its coordinator never ends its load");
                return Some(Failure::new(id.clone(), reason));
            }
            let each = own.transactions.iter();
            known.extend(each.map(|(id, own)| (name(*id), &own.transaction)));
        }
    }
    let written = config
        .all_partitions()
        .filter(|partition| coordination.has_transactions(*partition));
    let logs = written.map(|partition| {
        Some((
            partition,
            world.get(Slot::Log(quiet.writable_leader(partition)?, partition)),
        ))
    });
    let logs: Vec<(Partition, &Value)> = logs.collect::<Option<_>>()?;
    if let Some(failure) = known.iter().find_map(|(id, own)| stuck(id, own)) {
        return Some(failure);
    }
    logs.into_iter().find_map(|(partition, value)| {
        let (Value::Log(log), name) = (value, config.topic_partition(partition)) else {
            return None;
        };
        let has_owner = |id: i64| {
            let mut all = known.iter().filter_map(|(_, own)| own.metadata.as_ref());
            all.any(|own| own.producer.id == id && own.partitions.contains(&name))
        };
        hanging(log.batches(), has_owner).next()?;
        let stable = last_stable_offset(log.batches(), log.high_watermark());
        let reason = format!(
            "{name} has an open transaction that no coordinator will end; its last stable offset stays at {stable}"
        );
        Some(Failure::new(name.to_string(), reason))
    })
}

/// Returns the reason why no timeout and no request can end the state of a transactional id.
fn stuck(id: &str, own: &Transaction) -> Option<Failure> {
    let Metadata { state, producer, .. } = own.metadata.as_ref()?;
    let why = match state {
        TransactionState::Prepared(_) => "its markers are never complete",
        TransactionState::Ongoing if producer.epoch == i16::MAX => "no producer epoch is left for its abort",
        _ if own.is_pending() => "its next transition never ends, and each request gets CONCURRENT_TRANSACTIONS",
        TransactionState::Empty | TransactionState::Ongoing | TransactionState::Complete(_) => return None,
    };
    let reason = format!("the transaction of {id} stays in {}: {why}", state.name());
    Some(Failure::new(id.to_owned(), reason))
}
