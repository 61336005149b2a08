//! `kafka-transactions`: the transactions of coordinators, and the producers of leaders.

use std::collections::BTreeMap;

use models::config::TRANSACTION_STATE;
use models::coordinator::TxnResult;
use models::coordinator::group::assignor::Library;
use models::coordinator::txn::{Marker, Producer, ProducerEntry};
use models::decisions::producers::states;
use models::library::transactional::CallResult;
use models::terms::Header;
use models::terms::ids::BrokerId;
use sim_core::{Instant, Span};
use sim_formats::names;
use sim_formats::names::{requested, responded};
use sim_tools::command::tools::groups::TransactionVerb;
use sim_tools::ids::TopicPartition;
use sim_tools::tools::output::ToolOutput;
use sim_tools::tools::transactions;
use sim_tools::tools::transactions::{HangingTransaction, ProducerState, TransactionDescription};

use super::calls::SOME_TIME;
use crate::applications::{ApplicationContext, init_transactions};
use crate::context::Core;
use crate::coordinators::{Call, Coordinators, Retries, Sender, TIMEOUT};
use crate::driver::Goal;
use crate::execution::{Executed, NoOutput};
use crate::metadata::{leader_of, partition_for, working_leader};
use crate::records::Mark;
use crate::state::{controlled, replica_log};

/// The time in milliseconds, as the tools print it.
fn millis(time: Instant) -> i64 {
    (time.as_us() / 1_000) as i64
}

/// `kafka-transactions`
pub(crate) fn run_transactions(context: &mut dyn ApplicationContext<'_>, verb: &TransactionVerb) -> Executed {
    // Records have the time since the start of the run.
    let now = context.now();
    let first_time = SOME_TIME + context.core().milliseconds(now) - millis(now);
    Ok(match verb {
        TransactionVerb::List {
            duration_filter,
            transactional_id_pattern: pattern,
        } => {
            // An id without a transaction has the start time -1.
            let is_old = |id: &str, least: u64| {
                let stored = context.coordinators().current_transaction(context.world(), id);
                stored
                    .and_then(|(_, stored)| stored.begun)
                    .is_none_or(|begun| begun + Span::from_ms(least) < now)
            };
            let mut listed = context.coordinators().listed_transactions(context.world());
            listed.retain(|one| duration_filter.is_none_or(|least| is_old(&one.id, least)));
            listed.retain(|one| pattern.as_ref().is_none_or(|pattern| pattern.matches(&one.id)));
            transactions::list(listed)
        }
        TransactionVerb::Describe { transactional_id } => {
            let described = describe_transaction(context.core(), context.coordinators(), transactional_id, first_time);
            described.ok_or(NoOutput::Unanswered)?
        }
        TransactionVerb::DescribeProducers { topic, partition, .. } => transactions::describe_producers(
            &unexpired_producers(context.core(), &TopicPartition::new(topic, *partition)),
            first_time,
        ),
        TransactionVerb::FindHanging {
            broker_id,
            topic: None,
            partition,
            ..
        } if broker_id.is_none() || partition.is_some() => transactions::unscoped(broker_id.is_some()),
        TransactionVerb::FindHanging {
            broker_id,
            topic,
            partition,
            max_transaction_timeout: minutes,
        } => {
            let is_meant = |name: &TopicPartition, replicas: &[BrokerId]| {
                broker_id.is_none_or(|id| replicas.contains(&id))
                    && topic.as_ref().is_none_or(|topic| *topic == name.topic)
                    && partition.is_none_or(|number| number == name.partition.0)
            };
            hanging_transactions(context, is_meant, Span::from_s(60) * *minutes, first_time)
        }
        TransactionVerb::Abort {
            topic,
            partition,
            start_offset,
        } => abort_at(context, &TopicPartition::new(topic, *partition), *start_offset),
        // Kafka: `Admin.forceTerminateTransaction` registers the id as a new producer does, with its request timeout.
        TransactionVerb::ForceTerminate { transactional_id } => {
            let timeout = Span::from_s(30);
            match init_transactions(context, Library::Java, "kafka-transactions", transactional_id, timeout)? {
                CallResult::Done => ToolOutput::default(),
                _ => return Err(NoOutput::Unanswered),
            }
        }
    })
}

/// `describe`. Returns `None` if the coordinator does not work.
fn describe_transaction(core: &Core<'_>, coordinators: &Coordinators, id: &str, first_time: i64) -> Option<ToolOutput> {
    working_leader(core.world(), partition_for(core.world(), TRANSACTION_STATE, id)?)?;
    let Some((coordinator, stored)) = coordinators.current_transaction(core.world(), id) else {
        return Some(transactions::unknown(id));
    };
    let described = TransactionDescription {
        id: id.to_owned(),
        coordinator: coordinator.0,
        producer: (stored.producer.id as u32, stored.producer.epoch.cast_unsigned()),
        state: stored.state,
        timeout: (stored.timeout.as_us() / 1_000) as i64,
        begun: stored.begun.map(|begun| first_time + millis(begun)),
        lasts: millis(core.now()) - millis(stored.begun.unwrap_or_default()),
        partitions: stored.partitions.iter().map(responded).collect(),
    };
    Some(transactions::describe(&described))
}

/// Returns the state of each producer id in a partition, with the time of its last record or marker.
///
/// Differs from Kafka: `kafka-transactions describe-producers` always shows the state of the leader, even if you name
/// another broker. Tools show no producer id for a plain `Producer` of a scenario.
fn producer_entries(core: &Core<'_>, partition: &TopicPartition) -> BTreeMap<i64, (ProducerEntry, Instant)> {
    let mut entries = BTreeMap::new();
    let leader = leader_of(core.world(), partition);
    let Some((place, log)) = leader.and_then(|place| Some((place, replica_log(core.world(), place.0, place.1)?)))
    else {
        return entries;
    };
    let batches = core.records.transactional_batches(core.world(), place);
    let states = states(batches.iter().filter(|batch| batch.end() <= log.high_watermark()));
    for (_, record, _) in log.records(log.start(), log.high_watermark()) {
        if let Some(Mark::Written(producer, _, time) | Mark::Ended(producer, .., time)) = core.records.marked(record) {
            entries.insert(producer.id, (states[&producer.id].entry, time));
        } else if let Some(sequenced) = core.records.numbered(record) {
            let entry = ProducerEntry {
                epoch: sequenced.stamp.producer.epoch,
                last_sequence: Some(sequenced.stamp.sequence),
                ..ProducerEntry::default()
            };
            entries.insert(sequenced.stamp.producer.id, (entry, sequenced.time));
        }
    }
    entries
}

/// Returns the producers of a partition. Times are in milliseconds.
fn producers_of(core: &Core<'_>, partition: &TopicPartition) -> Vec<ProducerState> {
    let state = |(id, (entry, time)): (i64, (ProducerEntry, Instant))| ProducerState {
        id: id as u32,
        epoch: entry.epoch.cast_unsigned(),
        coordinator_epoch: entry.coordinator_epoch,
        last_sequence: entry.last_sequence,
        last_time: millis(time),
        begins: entry.begins,
    };
    producer_entries(core, partition).into_iter().map(state).collect()
}

/// Returns the producers with an open transaction or a recent record (KIP-854). Kafka: `ProducerStateManager.removeExpiredProducers`.
fn unexpired_producers(core: &Core<'_>, partition: &TopicPartition) -> Vec<ProducerState> {
    let expiration = if core.settings.version() >= (3, 4) {
        core.settings
            .millis("producer.id.expiration.ms", Span::from_s(24 * 3_600))
    } else {
        core.settings.transaction_config().expiration
    };
    let oldest = millis(core.now()) - millis(Instant::ZERO + expiration);
    let mut producers = producers_of(core, partition);
    producers.retain(|producer| producer.begins.is_some() || producer.last_time > oldest);
    producers
}

/// `find-hanging`: the old open transactions on a broker that no coordinator has open.
fn hanging_transactions(
    context: &dyn ApplicationContext<'_>,
    is_meant: impl Fn(&TopicPartition, &[BrokerId]) -> bool,
    longest: Span,
    first_time: i64,
) -> ToolOutput {
    let core = context.core();
    let coordinators = context.coordinators();
    let config = core.world().config();
    let now = millis(core.now());
    let mut hanging = Vec::new();
    for place in config.all_partitions() {
        let state = controlled(core.world()).partition(place);
        let partition = names::name(config, place);
        if !state.is_some_and(|state| is_meant(&partition, &state.replicas)) {
            continue;
        }
        for mut producer in producers_of(core, &partition) {
            let is_old = now - producer.last_time > (longest.as_us() / 1_000) as i64;
            if producer.begins.is_some()
                && is_old
                && !coordinators.has_open_transaction(core.world(), producer.id.into(), &requested(&partition))
            {
                let minutes = (now - producer.last_time) / 60_000;
                producer.last_time += first_time;
                let partition = partition.clone();
                hanging.push(HangingTransaction {
                    partition,
                    producer,
                    minutes,
                });
            }
        }
    }
    transactions::hanging(&hanging)
}

/// `abort`: writes a marker for the open transaction that begins at this offset. Its coordinator does not
/// learn of it.
fn abort_at(context: &mut dyn ApplicationContext<'_>, partition: &TopicPartition, start: i64) -> ToolOutput {
    let open = producers_of(context.core(), partition);
    let open = open.into_iter().find(|producer| producer.begins == Some(start));
    let Some((producer, place)) = open.zip(names::partition(context.world().config(), partition)) else {
        return transactions::nothing_to_abort(partition, start);
    };
    let epoch = producer.coordinator_epoch.unwrap_or(0);
    let open_producer = Producer {
        id: producer.id.into(),
        epoch: producer.epoch.cast_signed(),
    };
    let marker = Marker {
        producer: open_producer,
        outcome: TxnResult::Abort,
    };
    let leader = working_leader(context.world(), place);
    for batch in leader.map_or_else(Vec::new, |id| {
        context.records().transactional_batches(context.world(), (id, place))
    }) {
        let is_of_producer =
            matches!(batch.header.as_deref(), Some(Header::Data(stamp)) if stamp.producer == open_producer);
        if is_of_producer && i64::from(batch.base.0) >= start {
            context.coordinators_mut().aborted_by_operator.extend(&batch.records);
        }
    }
    let now = context.now();
    let end = now + TIMEOUT;
    let coordinators = context.coordinators_mut();
    let number = coordinators.request(now, Sender::Tool, place, Call::Mark(marker, epoch), Retries::Until(end));
    context.run(end, &Goal::Responded(number));
    ToolOutput::success(Vec::new())
}
