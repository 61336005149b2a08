//! Describes the steps of a producer with the rules of a library, and those of its requests in a broker.

use models::fact::Fact;
use models::message::producing::{PartitionBatch, Request, Response};
use models::message::{Command, Msg};
use models::state::client::Work;
use models::state::sender::Sender;
use models::state::slots::{Slot, Value};
use models::terms::ids::{ClientId, Node, RecordId};
use models::terms::{Acks, BatchTimer, Code, Mark, Timer};
use sim_core::{Action, Op};

use super::super::names::{log_of, records};
use super::StepFormatter;

impl StepFormatter<'_, '_> {
    /// Describes a step of such a producer with its results and its next requests. `None` for the steps of other nodes.
    pub(super) fn of_sender(&self) -> Option<String> {
        let (me @ Node::Client(id), _) = *self.step.inputs.first()? else {
            return None;
        };
        let (before, after) = (
            self.sender(id, self.step.number - 1)?,
            self.sender(id, self.step.number)?,
        );
        let mut parts = vec![match &self.step.action {
            Action::Command(_, Command::SendNext) => {
                let end = self.replayed.config().records_of(id).end;
                let taken: Vec<RecordId> = (end - before.left..end - after.left).map(RecordId).collect();
                format!("{} takes {}", self.node(me), records(&taken))
            }
            Action::Command(_, command) => format!("{}: {command}", self.node(me)),
            Action::Fire(_, Timer::ClientRetry) => format!("{} has waited for retry.backoff.ms", self.node(me)),
            Action::Fire(..) | Action::Deliver(_) | Action::DeliverOverdue(_) | Action::Environment(_) => self.action(),
        }];
        let is_overdue = |first| before.batches().any(|batch| batch.first() == first && batch.expired);
        parts.extend(self.given_up().filter_map(|(first, code)| match code {
            Some(code) => Some(format!("it gives {first} up: {code}")),
            None => is_overdue(first).then(|| format!("it gives {first} up after its delivery timeout")),
        }));
        let stranded = after.stranded.iter().skip(before.stranded.len());
        parts.extend(stranded.map(|batch| format!("the retry of {} throws an exception", records(&batch.records))));
        let raised = after
            .producer
            .filter(|own| before.producer.is_some_and(|old| old.epoch < own.epoch));
        parts.extend(raised.map(|own| format!("it continues in producer epoch {}", own.epoch)));
        parts.extend(self.step.sent().filter_map(|(slot, msg)| self.sent_request(slot, msg)));
        Some(parts.join("; "))
    }

    /// Returns the batches that fail in this step, each with its error.
    fn given_up(&self) -> impl Iterator<Item = (RecordId, Option<Code>)> {
        self.step.facts().filter_map(|(_, fact)| match fact {
            Fact::GaveUp { first, code, .. } => Some((*first, *code)),
            _ => None,
        })
    }

    fn sender(&self, id: ClientId, after: usize) -> Option<&Sender> {
        let Value::Client(client) = self.replayed.value(Slot::Client(id), after)? else {
            return None;
        };
        let Work::Sender(own) = &client.work else { return None };
        Some(own)
    }

    fn sent_request(&self, slot: Slot, msg: &Msg) -> Option<String> {
        let (Slot::Queue(_, to, _), Msg::Request(request)) = (slot, msg) else {
            return None;
        };
        Some(match &**request {
            Request::Produce(_, batches) => {
                let each: Vec<String> = batches.iter().map(|batch| self.batch(batch)).collect();
                let together = if each.len() > 1 { " in one request" } else { "" };
                format!("it sends {} to {}{together}", each.join(" and "), self.node(to))
            }
            Request::Metadata(_) | Request::Append(..) => format!("it asks {} for metadata", self.node(to)),
        })
    }

    fn batch(&self, batch: &PartitionBatch) -> String {
        let stamp = batch.stamp.map(|stamp| format!(" ({stamp})")).unwrap_or_default();
        format!(
            "{}{}{stamp}",
            records(&batch.records),
            self.names.within(batch.partition)
        )
    }

    pub(super) fn batch_timer(&self, me: &str, timer: BatchTimer, first: RecordId) -> String {
        match timer {
            BatchTimer::Linger => format!("{first} has waited for linger.ms in {me}"),
            BatchTimer::Backoff(_) => format!("{first} has waited for retry.backoff.ms in {me}"),
            BatchTimer::Request => format!("the request with {first} times out; {me} closes the connection"),
            BatchTimer::Delivery if !self.given_up().any(|(record, _)| record == first) => {
                format!("the delivery timeout of {first} expires, but {me} does not notice it behind a younger batch")
            }
            BatchTimer::Delivery => format!("{me} gives {first} up: the delivery timeout expires"),
            BatchTimer::Blocked => format!("{me} gives {first} up: it has no metadata in time"),
            BatchTimer::Sticky => format!("{me} leaves the partition that it has drawn for {first}"),
        }
    }

    pub(super) fn response(&self, me: &str, client: ClientId) -> String {
        format!(
            "{me} has all results of a request, and responds to {}",
            self.names.client(client)
        )
    }

    pub(super) fn producer_request(&self, to: Node, from: Node, request: &Request) -> String {
        let Request::Produce(acks, batches) = request else {
            return format!("{} requests metadata from {}", self.node(from), self.node(to));
        };
        let each: Vec<String> = batches.iter().map(|batch| self.append(to, batch, *acks)).collect();
        format!("{} {}", self.node(to), each.join(", and "))
    }

    fn append(&self, to: Node, batch: &PartitionBatch, acks: Acks) -> String {
        let end = |after| match to {
            Node::Broker(id) => log_of(self.replayed, id, batch.partition, after).map(|log| log.end()),
            _ => None,
        };
        let base = end(self.step.number - 1).filter(|before| Some(*before) < end(self.step.number));
        let error = self.step.ops.iter().find_map(|(_, op)| match op {
            Op::Mark(Mark::Produced(own)) if own.partition == batch.partition => own.result.err(),
            _ => None,
        });
        let is_answered = acks != Acks::None && matches!(self.step.action, Action::Deliver(_));
        match (base, error) {
            (Some(base), _) => format!("appends {} at offset {base}", self.batch(batch)),
            (None, Some(code)) => format!("rejects {}: {code}", self.batch(batch)),
            (None, None) if is_answered => format!("has {} already", self.batch(batch)),
            (None, None) => format!("drops {}", self.batch(batch)),
        }
    }

    pub(super) fn producer_response(&self, to: Node, from: Node, response: &Response) -> String {
        let each: Vec<String> = match response {
            Response::Produced(results) => {
                let each = results.iter().map(|own| match own.result {
                    Ok(offset) => format!("offset {offset} for {}{}", own.first, self.names.within(own.partition)),
                    Err(code) => format!("{code} for {}{}", own.first, self.names.within(own.partition)),
                });
                each.collect()
            }
            Response::Metadata(_, _, partitions) if partitions.is_empty() => vec!["metadata without its topic".into()],
            Response::Metadata(_, _, partitions) => {
                let each = partitions.iter().map(|(partition, leader)| match leader {
                    Some((leader, _)) => format!("leader {leader}{}", self.names.within(*partition)),
                    None => format!("no leader{}", self.names.within(*partition)),
                });
                each.collect()
            }
        };
        format!(
            "{} receives {} from {}",
            self.node(to),
            each.join(" and "),
            self.node(from)
        )
    }
}
