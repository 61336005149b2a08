//! A producer as the Java client and librdkafka have it, for searches and for runs with a clock.
//!
//! | module | job | Kafka |
//! |---|---|---|
//! | `partitioner` | the partition of a record | `BuiltInPartitioner` |
//! | `accumulator` | batches, and the next request to a broker | `RecordAccumulator` |
//! | `sender` | responses, retries, timeouts and disconnects | `Sender`, `NetworkClient` |
//! | `expiry` | the delivery timeout | `Sender` |
//! | `sequences` | the numbers of an idempotent producer | `TransactionManager` |
//! | `metadata` | leaders, and their updates | `Metadata` |
//!
//! Differs from Kafka: a `KafkaProducer` never waits for `buffer.memory`, and compresses no batch. With idempotence it
//! follows the Java client's rules of KIP-360, even if it imitates an earlier release or librdkafka.

mod accumulator;
mod expiry;
mod metadata;
mod partitioner;
mod sender;
mod sequences;
mod turn;

use alloc::vec::Vec;

use sim_core::{Input, Timers};

use crate::config::TimeModel;
use crate::message::producing::{Record, Response, Target, Then, Write};
use crate::message::{Command, Msg};
use crate::state::sender::Sender;
use crate::state::slots::Slot;
use crate::terms::ids::{ClientId, Node, RecordId};
use crate::terms::{BatchTimer, Timer};
use crate::{Context, Kafka};

pub use partitioner::DRAW;
use turn::Turn;

/// The bytes of a record without a key, besides a short value.
const RECORD_BYTES: u32 = 7;

/// Handles an input, and then sends the requests that are due. Kafka: `Sender.runOnce`.
///
/// # Panics
/// If producers never get this input.
pub(crate) fn on_input(
    (own, timers): (&mut Sender, &mut Timers<Timer>),
    cx: &mut Context<'_>,
    me: ClientId,
    input: &Input<Kafka>,
) {
    let mut turn = Turn::new(own, timers, cx, me);
    match input {
        Input::Commanded(command) => turn.on_command(command),
        Input::Fired(timer) => turn.on_timer(*timer),
        Input::Received {
            from: Node::Broker(from),
            msg: Msg::Response(response),
            ..
        } => match &**response {
            Response::Produced(results) => turn.on_produce_response(*from, results),
            Response::Metadata(topic, id, partitions) => turn.on_metadata(*from, (*topic, *id), partitions),
        },
        Input::Disconnected(Slot::Queue(Node::Broker(broker), ..)) => turn.on_disconnect(*broker),
        Input::Disconnected(Slot::Queue(_, Node::Broker(broker), _)) => turn.on_refused(*broker),
        other => panic!("client {me} has no handler for {other:?}"),
    }
    turn.expire_overdue();
    turn.resolve_sequences();
    turn.place_records();
    turn.send_requests();
    turn.update_metadata();
}

/// Returns true if an armed timer can be the next one to fire. The delivery timeouts of batches expire in the order of their records,
/// and so do the timeouts of the requests on a connection. A clock keeps this order by itself.
pub(crate) fn is_next(own: &Sender, pace: TimeModel, timer: Timer) -> bool {
    match timer {
        _ if pace == TimeModel::Clock => true,
        Timer::Batch(BatchTimer::Delivery, first) => {
            own.batches().all(|batch| batch.is_overdue() || batch.first() >= first)
        }
        Timer::Batch(BatchTimer::Request, first) => own.requests.values().any(|sent| sent[0][0].first() == first),
        _ => true,
    }
}

impl Turn<'_, '_> {
    fn on_command(&mut self, command: &Command) {
        match command {
            Command::SendNext => {
                let records = self.next_records();
                self.own.unplaced.extend(records);
            }
            Command::Refresh => self.own.metadata.outdated = true,
            Command::Write(Write::Open(topic, id)) if self.own.is_idle() => {
                self.timers.cancel_where(|_| true);
                *self.own = Sender::new(*topic, self.own.left, *id);
            }
            Command::Write(Write::Send(records, then)) => {
                // An application that flushes sends its next records after the results of the earlier ones.
                if self.own.then != Then::Wait {
                    self.own
                        .queues
                        .values_mut()
                        .flatten()
                        .for_each(|batch| batch.closed = true);
                }
                self.own.unplaced.extend(records);
                self.own.then = *then;
            }
            // A trace that was edited by hand can have any command.
            _ => {}
        }
    }

    /// Takes the next records of the workload. Their values are their names.
    fn next_records(&mut self) -> Vec<Record> {
        let first = self.cx.config().records_of(self.me).end - self.own.left;
        let count = self.own.left.min(self.config.burst);
        (self.own.left, self.own.then) = (self.own.left - count, Then::Wait);
        let record = |number: u32| Record {
            id: RecordId(number),
            bytes: RECORD_BYTES + number.ilog10() + 2,
            target: self.config.partition.map_or(Target::Any, Target::Partition),
        };
        (first..first + count).map(record).collect()
    }

    fn on_timer(&mut self, timer: Timer) {
        self.timers.cancel(timer);
        match timer {
            Timer::Batch(BatchTimer::Linger | BatchTimer::Backoff(_), first) => self.end_pause(first),
            Timer::Batch(BatchTimer::Request, first) => self.on_request_timeout(first),
            Timer::Batch(BatchTimer::Delivery, first) => self.on_delivery_timeout(first),
            Timer::Batch(BatchTimer::Blocked, _) => self.on_blocked(),
            Timer::Batch(BatchTimer::Sticky, _) => self.own.sticky.partition = None,
            Timer::MetadataAge => self.own.metadata.outdated = true,
            Timer::ClientRetry => self.on_metadata_timer(),
            other => panic!("client {} has no timer `{other}`", self.me),
        }
    }
}
