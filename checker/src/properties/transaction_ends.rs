//! Each transaction is committed or aborted.
//! Formula, assumptions and source: `ABOUT`.

use models::World;
use models::config::Config;
use models::config::coordination::Coordinated;
use models::coordinator::txn::{Metadata, Transaction, TransactionState};
use models::decisions::producers::{last_stable_offset, states};
use models::state::coordinator::Leftover;
use models::state::slots::{Slot, Value};
use models::terms::ids::{Offset, Partition};
use models::terms::{Batch, Header};
use sim_core::Failure;

use super::About;
use super::exactly_once::transactional_id;
use super::excused_losses::ExcusedLosses;
use super::shared::{OneReplica, Quiet, ledger, log};
use crate::clients::Clients;

/// Claim, formula, assumptions and source.
pub(crate) const ABOUT: About = About {
    name: "transaction-ends",
    claim: "Each transaction is committed or aborted.",
    formula: "∀t ∈ Transactions, p ∈ partitions(t) : open(t, p) ⇝ marked(t, p)",
    assumptions: "checked when the cluster is quiescent; neither `__transaction_state` nor the partition, since the producer's \
                  last marker, has lost a record with an excuse. Consumers with `read_committed` get no record after the first one of an open transaction",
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
pub fn check_world(world: &World<'_>) -> Result<(), Failure> {
    Quiet::new(world)
        .and_then(|quiet| unfinished(&quiet))
        .map_or(Ok(()), Err)
}

fn unfinished(quiet: &Quiet<'_, '_>) -> Option<Failure> {
    let (world, config) = (quiet.world(), quiet.world().config());
    let coordination = config.coordination.as_ref()?;
    let mut known: Vec<(&Coordinated, &Transaction)> = Vec::new();
    for home in config
        .all_partitions()
        .filter(|home| coordination.transactions_in(*home).next().is_some())
    {
        if let Value::Coordinator(own) = world.get(Slot::Coordinator(quiet.writable_leader(home)?, home)) {
            if own.slot.leftover == Some(Leftover::Load) {
                let id = &coordination
                    .transaction(coordination.transactions_in(home).next()?)
                    .name;
                let reason = format!("no transaction of {id} can begin or end: its coordinator never ends its load");
                return Some(Failure::new(id.clone(), reason));
            }
            let each = own.transactions.iter();
            known.extend(each.map(|(id, own)| (coordination.transaction(*id), &own.transaction)));
        }
    }
    let written = config
        .all_partitions()
        .filter(|partition| coordination.has_transactions(*partition));
    let leaders: Vec<OneReplica<'_>> = written
        .map(|partition| leader_of(quiet, partition))
        .collect::<Option<_>>()?;
    // A coordinator that has lost entries can be back in a state whose markers the partitions reject.
    let has_lost_entries =
        |id: &Coordinated| leader_of(quiet, id.home).is_some_and(|home| ExcusedLosses::of(&home).exist());
    let mut intact = known.iter().filter(|(id, _)| !has_lost_entries(id));
    if let Some(failure) = intact.find_map(|(id, own)| stuck(&id.name, own)) {
        return Some(failure);
    }
    leaders.into_iter().find_map(|leader| {
        let (log, name) = (leader.log, config.topic_partition(leader.partition));
        let has_owner = |id: i64| {
            let mut all = known.iter().filter_map(|(_, own)| own.metadata.as_ref());
            all.any(|own| own.producer.id == id && own.partitions.contains(&name))
        };
        // Such a coordinator may also have forgotten an open transaction. Offsets alone do not show whose transaction it is.
        let may_be_forgotten = |producer_id| match writer(config, log.batches(), producer_id) {
            Some(id) => has_lost_entries(id),
            None => coordination.transactions.iter().any(has_lost_entries),
        };
        hanging(log.batches(), has_owner)
            .find(|id| !may_be_forgotten(*id) && !may_have_lost_marker(config, &leader, *id))?;
        let stable = last_stable_offset(log.batches(), log.high_watermark());
        let reason = format!(
            "{name} has an open transaction that no coordinator will end; its last stable offset stays at {stable}"
        );
        Some(Failure::new(name.to_string(), reason))
    })
}

/// Returns the `transactional.id` that has written records with this producer id.
fn writer<'c>(config: &'c Config, batches: &[Batch], producer_id: i64) -> Option<&'c Coordinated> {
    batches.iter().find_map(|batch| match batch.header.as_deref() {
        Some(Header::Data(stamp)) if stamp.producer.id == producer_id => {
            transactional_id(config, *batch.records.first()?)
        }
        _ => None,
    })
}

/// Returns the replica that leads a partition, if it accepts writes.
fn leader_of<'w>(quiet: &Quiet<'w, '_>, partition: Partition) -> Option<OneReplica<'w>> {
    let (world, broker) = (quiet.world(), quiet.writable_leader(partition)?);
    let log = log(world, broker, partition)?;
    Some(OneReplica {
        broker,
        partition,
        ledger: ledger(world.get(Slot::Ledger)),
        log,
    })
}

/// Whether the leader may have lost a marker with an excuse since the last one of this producer id.
fn may_have_lost_marker(config: &Config, leader: &OneReplica<'_>, producer_id: i64) -> bool {
    let is_marker = |batch: &&Batch| matches!(batch.header.as_deref(), Some(Header::Marker(marker, _)) if marker.producer.id == producer_id);
    let last_marker = leader.log.batches().iter().rfind(is_marker);
    let since = last_marker.map_or(Offset::ZERO, Batch::end);
    ExcusedLosses::of(leader).may_include_marker(config, leader, since..Offset(u32::MAX))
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
