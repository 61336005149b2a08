//! The state of the producers that commands use: the results that they await, the batches that wait, and their ids.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use models::Kafka;
use models::config::Config;
use models::fact::Fact;
use models::message::producing::Request;
use models::message::{Command, Msg};
use models::terms::ids::{BrokerId, ClientId, Partition, RecordId, TopicIndex};
use models::terms::{Acks, Code};
use sim_core::{Instant, Op};
use sim_tools::command::ProduceResult;
use sim_tools::command::tools::values::Properties;
use sim_tools::ids::Offset;

use super::context::ClientContext;
use crate::context::Core;
use crate::replies::{Replies, Reply, Ticket};

/// The requests of these producers in progress.
#[derive(Clone, Debug, Default)]
pub(crate) struct Producers {
    /// The records whose result a command awaits.
    awaited: BTreeMap<RecordId, Ticket>,
    /// The time of each result.
    result_times: BTreeMap<Ticket, Instant>,
    /// The batches that wait until their producer has the response to its last one.
    queued: BTreeMap<ClientId, VecDeque<Command>>,
    /// The id of each idempotent producer with a name, and the topics to which it has written.
    pub(super) producer_ids: BTreeMap<(String, Properties), (i64, BTreeSet<TopicIndex>)>,
}

/// The access that producers need. They see neither consumers nor coordinators.
pub(crate) trait ProducerContext<'c>: ClientContext<'c> {
    fn producers(&self) -> &Producers;

    fn producers_mut(&mut self) -> &mut Producers;

    fn replies(&self) -> &Replies;

    fn replies_mut(&mut self) -> &mut Replies;

    /// Returns a new producer id from the block of a broker.
    fn take_producer_id(&mut self, broker: BrokerId) -> i64;
}

impl Producers {
    /// Lets the result of a record end the request with this ticket.
    pub(super) fn await_result(&mut self, record: RecordId, ticket: Ticket) {
        self.awaited.insert(record, ticket);
    }

    /// Returns the time at which the producer got the result of a record.
    pub(super) fn result_time(&self, ticket: Ticket) -> Option<Instant> {
        self.result_times.get(&ticket).copied()
    }

    /// Lets a batch wait behind the earlier ones of its producer.
    pub(super) fn enqueue(&mut self, client: ClientId, batch: Command) {
        self.queued.entry(client).or_default().push_back(batch);
    }

    /// Returns the producers with batches that wait.
    pub(crate) fn with_queued_batches(&self) -> impl Iterator<Item = ClientId> {
        self.queued.keys().copied()
    }

    pub(crate) fn has_queued_batches(&self) -> bool {
        !self.queued.is_empty()
    }

    /// Removes the next batch that waits for this producer.
    pub(crate) fn next_batch(&mut self, client: ClientId) -> Option<Command> {
        let batch = self.queued.get_mut(&client)?.pop_front();
        self.queued.retain(|_, batches| !batches.is_empty());
        batch
    }

    /// Ends the requests whose records the last action has given a result, and notes the sequence numbers of those that it has sent.
    pub(crate) fn on_step(&mut self, core: &mut Core<'_>, replies: &mut Replies) {
        let now = core.now();
        for (_, op) in &core.timed.scratch.ops {
            if let Op::Push(Msg::Request(request)) = op
                && let Request::Produce(_, batches) = &**request
            {
                for batch in batches {
                    if let Some(stamp) = batch.stamp {
                        core.records.number(&batch.records, stamp, now);
                    }
                }
            }
            if self.awaited.is_empty() {
                continue;
            }
            for (record, result) in results_of(core.timed.world.config(), op) {
                if let Some(ticket) = self.awaited.remove(&record) {
                    self.result_times.insert(ticket, now);
                    replies.complete(ticket, Reply::Produced(result));
                }
            }
        }
    }
}

/// Returns the results that an operation gives to records. With `acks=0` a record has its result when it is sent, with offset -1.
fn results_of(config: &Config, op: &Op<Kafka>) -> Vec<(RecordId, ProduceResult)> {
    let at = |partition: Partition, offset| ProduceResult::At(config.placed(partition).number.into(), Offset(offset));
    match op {
        Op::Record(
            _,
            Fact::Acked {
                partition,
                base,
                records,
                ..
            },
        ) => {
            let offsets = records.iter().zip(i64::from(base.0)..);
            offsets
                .map(|(record, offset)| (*record, at(*partition, offset)))
                .collect()
        }
        Op::Record(_, Fact::GaveUp { first, rest, code, .. }) => {
            let records = rest.iter().chain([first]);
            records
                .map(|record| (*record, ProduceResult::Error(error(*code))))
                .collect()
        }
        Op::Push(Msg::Request(request)) => {
            let mut results = Vec::new();
            if let Request::Produce(Acks::None, batches) = &**request {
                for batch in batches {
                    results.extend(batch.records.iter().map(|record| (*record, at(batch.partition, -1))));
                }
            }
            results
        }
        _ => Vec::new(),
    }
}

/// Returns the error that librdkafka reports. Its own errors begin with an underscore.
fn error(code: Option<Code>) -> String {
    match code {
        None => "_MSG_TIMED_OUT".to_owned(),
        Some(Code::NetworkException) => "_TRANSPORT".to_owned(),
        Some(code) => code.name().to_owned(),
    }
}
