//! A consumer with `read_committed` gets each record of a committed transaction once, and none of an aborted one.
//! Formula, assumptions and source: [`ABOUT`].

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;

use models::Kafka;
use models::config::Config;
use models::config::coordination::Coordinated;
use models::coordinator::TxnResult;
use models::decisions::producers::decided;
use models::fact::{Ending, Polled};
use models::state::cluster_ledger::Commits;
use models::state::ledger::Ledger;
use models::state::log::Log;
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, ClientId, Partition, RecordId};
use sim_core::{Failure, Property};

use super::About;
use super::excused_losses::{ExcusedLosses, may_have_lost_records, was_continued_by_each_leader};
use super::shared::{OneReplica, replicas, was_made_again};
use crate::clients::{Clients, TransactionResult};

/// Claim, formula, assumptions and source.
pub const ABOUT: About = About {
    name: "exactly-once",
    claim: "A consumer with `read_committed` gets each record of a committed transaction once, and none of an aborted one.",
    formula: "□(quiet ⇒ ∀t ∈ Transactions, r ∈ t : |visible(r)| = (1 if committed(t), 0 if aborted(t), equal in t otherwise))",
    assumptions: "a play checks it when the cluster is quiescent and the partition has a leader; no committed record is lost by its \
                  coordinator, or between the two markers around the transaction; no operator has aborted it with kafka-transactions",
    source: "KIP-98, KIP-890; TransactionCoordinator, isolation.level",
    korean: "read_committed 컨슈머는 커밋된 트랜잭션의 레코드를 정확히 한 번 받고, 중단된 트랜잭션의 레코드는 받지 않는다.",
};

/// Checks the records of all transactions.
pub(super) fn check(clients: &Clients) -> Result<(), Failure> {
    let shown = clients.records.iter().filter(|record| record.visible > 0);
    let shown: BTreeSet<u32> = shown.map(|record| record.transaction).collect();
    for record in &clients.records {
        let wrong = wrong(record.result, record.visible, || shown.contains(&record.transaction));
        judge(&record.value, &record.partition, wrong)?;
    }
    Ok(())
}

/// Returns how many times consumers get each record, of those that markers have ended.
pub(crate) fn visible(decided: &[(RecordId, TxnResult)]) -> BTreeMap<RecordId, usize> {
    let mut counts = BTreeMap::new();
    for (record, _) in decided.iter().filter(|(_, outcome)| *outcome == TxnResult::Commit) {
        *counts.entry(*record).or_default() += 1;
    }
    counts
}

/// Describes a record that consumers get too often or too rarely. `shows_others` says whether they get any record of its transaction.
fn wrong(result: Option<TransactionResult>, visible: usize, shows_others: impl Fn() -> bool) -> Option<&'static str> {
    match (result, visible) {
        (Some(TransactionResult::Committed), 0) => Some("was committed, but consumers do not get it"),
        (Some(TransactionResult::Aborted), 1..) => Some("was aborted, but consumers get it"),
        (_, 2..) => Some("was written once, but consumers get it more than once"),
        (None, 0) if shows_others() => Some("is in a transaction of which consumers get only a part of the records"),
        _ => None,
    }
}

fn judge(record: impl Display, partition: impl Display, wrong: Option<&str>) -> Result<(), Failure> {
    wrong.map_or(Ok(()), |wrong| {
        Err(Failure::new(
            record.to_string(),
            format!("{record} in {partition} {wrong}"),
        ))
    })
}

sim_core::view! { Kafka, Slot, Value;
    /// The logs of two replicas of any partitions, which may be the same replica, and the ledger.
    pub struct TwoLogs(broker: BrokerId, partition: Partition, other_broker: BrokerId, other_partition: Partition) {
        ledger: Ledger(),
        log: Log(broker, partition),
        other_log: Log(other_broker, other_partition),
    }
}

/// Each marker below the high watermark of the elected leader ends its records as their producer has ended their transaction.
pub struct ExactlyOnce;

impl Property<Kafka> for ExactlyOnce {
    type View = OneReplica<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(BrokerId, Partition)> {
        let is_written = |partition| {
            config
                .coordination
                .iter()
                .any(|clients| clients.has_transactions(partition))
        };
        let mut written = replicas(config);
        written.retain(|(_, partition)| is_written(*partition));
        written
    }

    fn check(config: &Config, at: OneReplica<'_>) -> Result<(), Failure> {
        check_partition(config, &at)
    }
}

/// [`ExactlyOnce`], and the markers of a transaction agree in all its partitions.
pub(super) struct WholeTransactions;

impl Property<Kafka> for WholeTransactions {
    type View = TwoLogs<'static>;
    const NAME: &'static str = ABOUT.name;
    const CLAIM: &'static str = ABOUT.claim;

    fn keys(config: &Config) -> Vec<(BrokerId, Partition, BrokerId, Partition)> {
        let alone = ExactlyOnce::keys(config).into_iter();
        let mut keys: Vec<_> = alone
            .map(|(broker, partition)| (broker, partition, broker, partition))
            .collect();
        for (partition, other) in partitions_of_one_transaction(config) {
            for broker in &config.placed(partition).hosts {
                let others = config.placed(other).hosts.iter();
                keys.extend(others.map(|other_broker| (*broker, partition, *other_broker, other)));
            }
        }
        keys
    }

    fn check(config: &Config, at: TwoLogs<'_>) -> Result<(), Failure> {
        let replica = |broker, partition, log| OneReplica {
            broker,
            partition,
            ledger: at.ledger,
            log,
        };
        let one = replica(at.broker, at.partition, at.log);
        let other = replica(at.other_broker, at.other_partition, at.other_log);
        match at.partition == at.other_partition {
            true => check_partition(config, &one),
            false if one.leads() && other.leads() => check_agreement(config, [&one, &other]),
            false => Ok(()),
        }
    }
}

/// Returns each pair of partitions that get records of the same transaction.
fn partitions_of_one_transaction(config: &Config) -> BTreeSet<(Partition, Partition)> {
    let mut pairs = BTreeSet::new();
    for producer in config
        .coordination
        .iter()
        .flat_map(|clients| clients.producers.values())
    {
        let Some(workload) = &producer.transactions else {
            continue;
        };
        let (records, in_turn) = (workload.records as usize, producer.partitions.iter().copied().cycle());
        for number in 0..workload.ends.len() {
            let written: BTreeSet<Partition> = in_turn.clone().skip(number * records).take(records).collect();
            for first in &written {
                pairs.extend(written.range(first..).skip(1).map(|second| (*first, *second)));
            }
        }
    }
    pairs
}

/// Returns the records that the markers of a leader have ended, except for those that an excused loss leaves in doubt.
fn judged_records(config: &Config, at: &OneReplica<'_>) -> Vec<(RecordId, TxnResult)> {
    if !at.leads() || was_made_again(at.promises()) {
        return Vec::new();
    }
    let in_doubt = ExcusedLosses::of(at).records_without_their_marker(config, at);
    let mut decided = decided(at.log.batches(), at.log.high_watermark());
    decided.retain(|(record, _)| !in_doubt.contains(record) && !has_lost_its_state(config, at.ledger, *record));
    decided
}

fn check_partition(config: &Config, at: &OneReplica<'_>) -> Result<(), Failure> {
    let decided = judged_records(config, at);
    let (visible, commits) = (visible(&decided), at.ledger.commits());
    for (record, _) in &decided {
        let number = transaction(config, *record);
        let shows_others = || visible.keys().any(|other| transaction(config, *other) == number);
        let count = visible.get(record).copied().unwrap_or(0);
        let wrong = match (number.and_then(|number| commits.transactions.get(&number)), count) {
            (_, 0) if commits.read.contains(record) => Some("was aborted, but a consumer has got it"),
            (None, 1..) => Some("was not committed by its producer, but consumers get it"),
            (Some(Ending::Confirmed), _) => wrong(Some(TransactionResult::Committed), count, shows_others),
            (Some(Ending::Requested) | None, _) => wrong(None, count, shows_others),
        };
        if wrong.is_some() {
            return judge(record, config.partition_name(at.partition), wrong);
        }
    }
    let committed = decided.iter().filter(|(_, outcome)| *outcome == TxnResult::Commit);
    processed_once(config, commits, committed.map(|(record, _)| *record))
}

/// Fails if one leader has aborted a transaction that the other has committed, even if its producer got no response.
fn check_agreement(config: &Config, leaders: [&OneReplica<'_>; 2]) -> Result<(), Failure> {
    let decided = leaders.map(|leader| judged_records(config, leader));
    let shown = decided.each_ref().map(|records| visible(records));
    for (one, other) in [(0, 1), (1, 0)] {
        let hidden = decided[one]
            .iter()
            .filter(|(record, _)| !shown[one].contains_key(record));
        for (record, _) in hidden {
            let is_sibling = |sibling: &&RecordId| transaction(config, **sibling) == transaction(config, *record);
            if let Some(sibling) = shown[other].keys().find(is_sibling) {
                let [here, there] = [one, other].map(|at| config.partition_name(leaders[at].partition));
                let reason = format!(
                    "{record} in {here} is aborted, but {sibling} of the same transaction is committed in {there}"
                );
                return Err(Failure::new(record.to_string(), reason));
            }
        }
    }
    Ok(())
}

/// Whether the coordinator of a record's producer may have lost an entry. It can then reuse an epoch, or change a decision.
fn has_lost_its_state(config: &Config, ledger: &Ledger, record: RecordId) -> bool {
    transactional_id(config, record)
        .is_some_and(|id| may_have_lost_records(ledger, id.home) && !was_continued_by_each_leader(ledger, id.home))
}

/// Returns the `transactional.id` of a record's producer.
pub(super) fn transactional_id(config: &Config, record: RecordId) -> Option<&Coordinated> {
    let coordination = config.coordination();
    let (client, _) = transaction(config, record)?;
    Some(coordination.transaction(coordination.producers[&client].transactions.as_ref()?.id))
}

/// Fails if two committed transactions of one group have processed the same record.
fn processed_once(config: &Config, commits: &Commits, visible: impl Iterator<Item = RecordId>) -> Result<(), Failure> {
    let input = |record| {
        let own = transaction(config, record)?;
        Some((record, own, *commits.inputs.get(&own)?))
    };
    let results: Vec<(RecordId, (ClientId, u8), Polled)> = visible.filter_map(input).collect();
    let group = |(client, _): &(ClientId, u8)| config.coordination().members[client].group;
    for (at, (record, own, polled)) in results.iter().enumerate() {
        let again = results[..at].iter().find(|(_, other, earlier)| {
            let overlaps =
                earlier.partition == polled.partition && earlier.from < polled.end && polled.from < earlier.end;
            overlaps && other != own && group(other) == group(own)
        });
        if let Some((first, _, earlier)) = again {
            let (offset, name) = (earlier.from.max(polled.from), config.partition_name(polled.partition));
            let reason =
                format!("consumers get {first} and {record}, which are both results of offset {offset} of {name}");
            return Err(Failure::new(record.to_string(), reason));
        }
    }
    Ok(())
}

/// Returns the producer of a record, and the number of its transaction.
fn transaction(config: &Config, record: RecordId) -> Option<(ClientId, u8)> {
    let mut producers = config.coordination().producers.iter();
    let (client, own) = producers.find(|(client, _)| config.records_of(**client).contains(&record.0))?;
    let number = (record.0 - config.records_of(*client).start) / own.transactions.as_ref()?.records;
    Some((*client, number as u8))
}
