//! `kafka-transactions`: the transactions of coordinators, and the producers of leaders.

use std::collections::BTreeMap;

use models::coordinator::TopicPartition as Requested;
use models::coordinator::txn::{Marker, Metadata, Producer, ProducerEntry};
use models::decisions::producers::states;
use models::terms::ids::{BrokerId, Partition};
use sim_core::{Instant, Span};
use sim_formats::internal_topics::TRANSACTION_STATE;
use sim_formats::names::{self, requested, responded};
use sim_tools::command::tools::groups::TransactionVerb;
use sim_tools::tools::transactions::{Described, Hanging, Listed, ProducerState, TxnResult};
use sim_tools::tools::{ToolOutput, TopicPartition, transactions};

use crate::Cluster;
use crate::applications::TIMEOUT;
use crate::coordinators::{Call, Mark, Sender, Tries};
use crate::driver::{Goal, Guide};
use crate::execute::{Executed, NoOutput};
use crate::operator::SOME_TIME;
use crate::view::controlled;

/// The time in milliseconds, as the tools print it.
fn millis(time: Instant) -> i64 {
    (time.as_us() / 1_000) as i64
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// `kafka-transactions`
    pub(crate) fn transactions_tool(&mut self, verb: &TransactionVerb) -> Executed {
        // Records have the time since the start of the run.
        let now = self.timed.now();
        let first_time = SOME_TIME + self.files.milliseconds(now) - millis(now);
        Ok(match verb {
            TransactionVerb::List {
                duration_filter,
                transactional_id_pattern: pattern,
            } => {
                // An id without a transaction has the start time -1.
                let is_old = |id: &str, least: u64| {
                    let stored = self.current_transaction(id);
                    stored
                        .and_then(|(_, stored)| stored.begun)
                        .is_none_or(|begun| begun + Span::from_ms(least) < now)
                };
                let mut listed = self.listed_transactions();
                listed.retain(|one| duration_filter.is_none_or(|least| is_old(&one.id, least)));
                listed.retain(|one| pattern.as_ref().is_none_or(|pattern| pattern.matches(&one.id)));
                transactions::list(listed)
            }
            TransactionVerb::Describe { transactional_id } => {
                let described = self.describe_transaction(transactional_id, first_time);
                described.ok_or(NoOutput::Unanswered)?
            }
            TransactionVerb::DescribeProducers { topic, partition, .. } => transactions::describe_producers(
                &self.unexpired_producers(&TopicPartition::new(topic, *partition)),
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
                self.hanging_transactions(is_meant, Span::from_s(60) * *minutes, first_time)
            }
            TransactionVerb::Abort {
                topic,
                partition,
                start_offset,
            } => self.abort_at(&TopicPartition::new(topic, *partition), *start_offset),
            // Kafka: `Admin.forceTerminateTransaction` registers the id as a new producer does, with its request timeout.
            TransactionVerb::ForceTerminate { transactional_id } => {
                match self.init_transactions("kafka-transactions", transactional_id, Span::from_s(30))? {
                    transactions::Answer::Done => ToolOutput::default(),
                    _ => return Err(NoOutput::Unanswered),
                }
            }
        })
    }

    /// Returns the replicated state of a `transactional.id` at its coordinator, with that broker.
    fn current_transaction(&self, id: &str) -> Option<(BrokerId, &Metadata)> {
        let home = self.partition_for(TRANSACTION_STATE, id)?;
        let own = self.current(home)?.transactions.get(id)?;
        Some((self.working_leader(home)?, own.transaction.metadata.as_ref()?))
    }

    /// Returns the transactions whose coordinators work, for `list`.
    pub(crate) fn listed_transactions(&self) -> Vec<Listed> {
        let config = self.timed.world.config();
        let listed = self.coordinators.ids.keys().filter_map(|id| {
            let (coordinator, stored) = self.current_transaction(id)?;
            let place = self.partition_for(TRANSACTION_STATE, id)?;
            Some(Listed {
                id: id.clone(),
                coordinator: coordinator.0,
                partition: config.placed(place).number,
                producer: stored.producer.id as u32,
                state: stored.state,
            })
        });
        listed.collect()
    }

    /// `describe`. Returns `None` if the coordinator does not work.
    fn describe_transaction(&self, id: &str, first_time: i64) -> Option<ToolOutput> {
        self.working_leader(self.partition_for(TRANSACTION_STATE, id)?)?;
        let Some((coordinator, stored)) = self.current_transaction(id) else {
            return Some(transactions::unknown(id));
        };
        let described = Described {
            id: id.to_owned(),
            coordinator: coordinator.0,
            producer: (stored.producer.id as u32, stored.producer.epoch.cast_unsigned()),
            state: stored.state,
            timeout: (stored.timeout.as_us() / 1_000) as i64,
            begun: stored.begun.map(|begun| first_time + millis(begun)),
            lasts: millis(self.timed.now()) - millis(stored.begun.unwrap_or_default()),
            partitions: stored.partitions.iter().map(responded).collect(),
        };
        Some(transactions::describe(&described))
    }

    /// Returns the state of each producer id in a partition, with the time of its last record or marker.
    fn producer_entries(&self, partition: &TopicPartition) -> BTreeMap<i64, (ProducerEntry, Instant)> {
        let mut entries = BTreeMap::new();
        let leader = self.leader_of(partition);
        let Some((place, log)) = leader.and_then(|place| Some((place, self.log(place.0, place.1)?))) else {
            return entries;
        };
        let batches = self.transactional_batches(place);
        let states = states(batches.iter().filter(|batch| batch.end() <= log.high_watermark()));
        for (_, record, _) in log.records(log.start(), log.high_watermark()) {
            if let Some(Mark::Written(producer, _, time) | Mark::Ended(producer, .., time)) =
                self.clients.marked(record)
            {
                entries.insert(producer.id, (states[&producer.id].entry, time));
            } else if let Some(own) = self.clients.numbered(record) {
                let entry = ProducerEntry {
                    epoch: own.stamp.producer.epoch,
                    last_sequence: Some(own.stamp.sequence),
                    ..ProducerEntry::default()
                };
                entries.insert(own.stamp.producer.id, (entry, own.time));
            }
        }
        entries
    }

    /// Returns the producers of a partition. Times are in milliseconds.
    fn producers_of(&self, partition: &TopicPartition) -> Vec<ProducerState> {
        let state = |(id, (entry, time)): (i64, (ProducerEntry, Instant))| ProducerState {
            id: id as u32,
            epoch: entry.epoch.cast_unsigned(),
            coordinator_epoch: entry.coordinator_epoch,
            last_sequence: entry.last_sequence,
            last_time: millis(time),
            begins: entry.begins,
        };
        self.producer_entries(partition).into_iter().map(state).collect()
    }

    /// Returns the producers with an open transaction or a recent record (KIP-854). Kafka: `ProducerStateManager.removeExpiredProducers`.
    fn unexpired_producers(&self, partition: &TopicPartition) -> Vec<ProducerState> {
        let expiration = match self.version() >= (3, 4) {
            true => self.millis("producer.id.expiration.ms", Span::from_s(24 * 3_600)),
            false => self.transaction_config().expiration,
        };
        let oldest = millis(self.timed.now()) - millis(Instant::ZERO + expiration);
        let mut producers = self.producers_of(partition);
        producers.retain(|producer| producer.begins.is_some() || producer.last_time > oldest);
        producers
    }

    /// `find-hanging`: the old open transactions on a broker that no coordinator has open.
    fn hanging_transactions(
        &self,
        is_meant: impl Fn(&TopicPartition, &[BrokerId]) -> bool,
        longest: Span,
        first_time: i64,
    ) -> ToolOutput {
        let config = self.timed.world.config();
        let now = millis(self.timed.now());
        let mut hanging = Vec::new();
        for (number, _) in config.partitions.iter().enumerate() {
            let place = Partition(number as u16);
            let state = controlled(&self.timed.world).partition(place);
            let partition = names::name(config, place);
            if !state.is_some_and(|state| is_meant(&partition, &state.replicas)) {
                continue;
            }
            for mut producer in self.producers_of(&partition) {
                let is_old = now - producer.last_time > (longest.as_us() / 1_000) as i64;
                if producer.begins.is_some() && is_old && !self.has_open(producer.id.into(), &requested(&partition)) {
                    let minutes = (now - producer.last_time) / 60_000;
                    producer.last_time += first_time;
                    let partition = partition.clone();
                    hanging.push(Hanging {
                        partition,
                        producer,
                        minutes,
                    });
                }
            }
        }
        transactions::hanging(&hanging)
    }

    /// Returns true if a coordinator has an open transaction of this producer with this partition, or will write its marker.
    pub(crate) fn has_open(&self, producer: i64, partition: &Requested) -> bool {
        let mut own = self
            .coordinators
            .states()
            .filter(|(_, stored)| stored.producer.id == producer);
        own.any(|(id, _)| {
            // A coordinator that does not work may have it open.
            let shard = self
                .partition_for(TRANSACTION_STATE, id)
                .and_then(|home| self.current(home));
            let is_open = |(_, one): (_, &Metadata)| one.producer.id == producer && one.partitions.contains(partition);
            shard.is_none() || self.current_transaction(id).is_some_and(is_open)
        })
    }

    /// `abort`: writes a marker for the open transaction that begins at this offset. Its coordinator does not
    /// learn of it.
    fn abort_at(&mut self, partition: &TopicPartition, start: i64) -> ToolOutput {
        let open = self.producers_of(partition);
        let open = open.into_iter().find(|producer| producer.begins == Some(start));
        let Some((producer, place)) = open.zip(names::partition(self.timed.world.config(), partition)) else {
            return transactions::nothing_to_abort(partition, start);
        };
        let epoch = producer.coordinator_epoch.unwrap_or(0);
        let own = Producer {
            id: producer.id.into(),
            epoch: producer.epoch.cast_signed(),
        };
        let marker = Marker {
            producer: own,
            outcome: TxnResult::Abort,
        };
        let end = self.timed.now() + TIMEOUT;
        let number = self.request(Sender::Tool, place, Call::Mark(marker, epoch), Tries::Until(end));
        self.run(end, &Goal::Responded(number));
        ToolOutput::success(Vec::new())
    }
}
