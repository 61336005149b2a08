//! Follows each record from its send call to its result, for the time without writes, the latencies, and the duplicates.

use std::collections::{BTreeMap, BTreeSet};

use models::fact::Fact;
use models::state::client::Work;
use models::state::slots::Slot;
use models::terms::Acks;
use models::terms::ids::{BrokerId, ClientId, Node, Partition, RecordId};
use models::{Kafka, World};
use rustc_hash::FxHashMap;
use sim_core::{Action, Instant, Op, Span, Timed};
use sim_explain::stream::availability::{self, Writes};

use super::measurements::{Lasted, Latencies};
use super::outages::Outages;
use crate::external::is_internal;
use crate::metadata::elected_leader;
use crate::state::{client_state, replica_log};

/// A shorter wait for an acknowledgement is an ordinary request in flight, and a shorter pause is the pace of a producer.
const ORDINARY: Span = Span::from_s(1);

/// A record without a result.
#[derive(Clone, Copy, Debug)]
struct Waiting {
    client: ClientId,
    sent: Instant,
    /// `None` while its producer has no metadata.
    partition: Option<Partition>,
}

/// The writes of one producer to one partition.
#[derive(Clone, Debug)]
struct Flow {
    acks: Acks,
    /// The number of records without a result.
    waiting: usize,
    /// The time since which the producer has waited for an acknowledgement. A failed record does not reset it.
    since: Option<Instant>,
    last_failure: Instant,
    /// Whether the load ended while the flow was stalled, and no acknowledgement has come since.
    is_abandoned: bool,
}

/// The outages of a run, and the time from which they count.
#[derive(Clone, Copy)]
pub(super) struct KnownOutages<'o> {
    pub(super) outages: &'o Outages,
    pub(super) begin: Instant,
}

impl Flow {
    /// Returns the time from which a write could have succeeded, if all records have failed and the partition accepts writes again.
    ///
    /// A partitioner may not return to a partition for minutes after its records have failed, and that time is no outage.
    fn idle_since(&self, partition: Partition, known: KnownOutages<'_>) -> Option<Instant> {
        let periods = match self.acks {
            Acks::All => &known.outages.refused,
            Acks::Leader | Acks::None => &known.outages.leaderless,
        };
        if self.waiting > 0 {
            return None;
        }
        match periods.all().iter().rfind(|outage| outage.partition == partition) {
            Some(outage) => Some(self.last_failure.max(known.begin + outage.to?)),
            None => Some(self.last_failure),
        }
    }

    fn is_stalled(&self, partition: Partition, known: KnownOutages<'_>, now: Instant) -> bool {
        let is_long_ago = |time: Instant| now.saturating_since(time) > ORDINARY;
        self.since.is_some_and(is_long_ago) && !self.idle_since(partition, known).is_some_and(is_long_ago)
    }
}

/// The writes of a run so far.
#[derive(Clone, Debug, Default)]
pub(super) struct WriteMeter {
    waiting: FxHashMap<RecordId, Waiting>,
    /// The producers that have records without a partition.
    without_metadata: BTreeSet<ClientId>,
    flows: BTreeMap<(ClientId, Partition), Flow>,
    longest_stall: Span,
    pub(super) latencies: Latencies,
    pub(super) failed: u64,
    /// The duplicates that were found before retention deleted them.
    duplicated: BTreeSet<RecordId>,
}

impl WriteMeter {
    /// Follows the last step.
    pub(super) fn note(&mut self, timed: &Timed<'_, Kafka>, action: &Action<Kafka>, known: KnownOutages<'_>) {
        let (world, now) = (&timed.world, timed.now());
        if let Action::Command(Node::Client(client), _) = action {
            self.note_sends(world, *client, known, now);
        } else if !self.without_metadata.is_empty() {
            for place in &timed.scratch.written {
                if let Slot::Client(client) = world.slots()[*place]
                    && self.without_metadata.contains(&client)
                {
                    self.note_sends(world, client, known, now);
                }
            }
        }

        for (_, op) in &timed.scratch.ops {
            match op {
                Op::Record(_, Fact::Acked { records, .. }) => {
                    records.iter().for_each(|record| self.acknowledge(*record, now));
                }
                Op::Record(_, Fact::GaveUp { first, rest, .. }) => self.fail_batch(world, *first, rest, now),
                Op::Record(Node::Broker(leader), Fact::Purged { partition, .. }) => {
                    self.duplicated.extend(duplicates(world, *leader, *partition));
                }
                _ => {}
            }
        }
    }

    /// Finds the records that a producer has just taken, or has just given a partition.
    fn note_sends(&mut self, world: &World<'_>, client: ClientId, known: KnownOutages<'_>, now: Instant) {
        let is_measured =
            |acks, partition| acks != Acks::None && !is_internal(&world.config().topic_of(partition).name);
        let unplaced = Waiting {
            client,
            sent: now,
            partition: None,
        };

        match &client_state(world, client).work {
            Work::Producer {
                sending: Some(sending), ..
            } if is_measured(sending.acks, sending.partition) => {
                self.place(&sending.records, unplaced, (sending.partition, sending.acks), known);
            }
            Work::Sender(sender) => {
                let acks = world.config().senders[&client].settings.acks;
                for batch in sender.batches().filter(|batch| is_measured(acks, batch.partition)) {
                    self.place(&batch.records, unplaced, (batch.partition, acks), known);
                }

                self.without_metadata.remove(&client);
                for record in sender.unplaced.iter().filter(|_| acks != Acks::None) {
                    self.waiting.entry(record.id).or_insert(unplaced);
                    self.without_metadata.insert(client);
                }
            }
            Work::Producer { .. } | Work::Consumer(_) | Work::Relay(_) | Work::Application(_) => {}
        }
    }

    /// Adds the new records of a batch to their flow. A producer appends to a batch, so they are its last records.
    fn place(
        &mut self,
        batch: &[RecordId],
        new: Waiting,
        (partition, acks): (Partition, Acks),
        known: KnownOutages<'_>,
    ) {
        for record in batch.iter().rev() {
            let waiting = self.waiting.entry(*record).or_insert(new);
            if waiting.partition.replace(partition).is_some() {
                return;
            }

            let sent = waiting.sent;
            let flow = self.flows.entry((new.client, partition)).or_insert(Flow {
                acks,
                waiting: 0,
                since: None,
                last_failure: sent,
                is_abandoned: false,
            });
            if let Some(since) = flow.since
                && let Some(idle) = flow.idle_since(partition, known)
                && sent.saturating_since(idle) > ORDINARY
            {
                self.longest_stall = self.longest_stall.max(idle.saturating_since(since));
                flow.since = None;
            }
            flow.since = Some(flow.since.map_or(sent, |since| since.min(sent)));
            flow.waiting += 1;
        }
    }

    fn flow_of(&mut self, waiting: Waiting) -> Option<&mut Flow> {
        self.flows.get_mut(&(waiting.client, waiting.partition?))
    }

    fn acknowledge(&mut self, record: RecordId, now: Instant) {
        let Some(waiting) = self.waiting.remove(&record) else {
            return;
        };
        self.latencies.note(now.saturating_since(waiting.sent));

        let Some(flow) = self.flow_of(waiting) else { return };
        let stall = now.saturating_since(flow.since.unwrap_or(now));
        flow.waiting -= 1;
        flow.since = (flow.waiting > 0).then_some(now);
        flow.is_abandoned = false;
        self.longest_stall = self.longest_stall.max(stall);
    }

    fn fail_batch(&mut self, world: &World<'_>, first: RecordId, rest: &[RecordId], now: Instant) {
        let Some(&Waiting { client, .. }) = self.waiting.get(&first) else {
            return;
        };
        // A producer without a library names only the first record, but it has no other batch.
        let failed: Vec<Waiting> = if world.config().senders.contains_key(&client) {
            let records = rest.iter().chain([&first]);
            records.filter_map(|record| self.waiting.remove(record)).collect()
        } else {
            let of_client = self.waiting.extract_if(|_, waiting| waiting.client == client);
            of_client.map(|(_, waiting)| waiting).collect()
        };

        self.failed += failed.len() as u64;
        for waiting in failed {
            if let Some(flow) = self.flow_of(waiting) {
                flow.waiting -= 1;
                flow.last_failure = now;
            }
        }
    }

    /// Returns true if some producer waits for longer than an ordinary request takes.
    pub(super) fn is_stalled(&self, known: KnownOutages<'_>, now: Instant) -> bool {
        let mut flows = self.flows.iter();
        flows.any(|((_, partition), flow)| flow.is_stalled(*partition, known, now))
    }

    /// Notes that the producers send no further records, so that only those in flight can end a stall.
    pub(super) fn note_end_of_load(&mut self, known: KnownOutages<'_>, now: Instant) {
        for ((_, partition), flow) in &mut self.flows {
            flow.is_abandoned = flow.is_stalled(*partition, known, now);
        }
    }

    /// Returns the longest time without writes in a run that ends now.
    pub(super) fn without_writes(&self, timed: &Timed<'_, Kafka>, known: KnownOutages<'_>) -> Option<Lasted> {
        if self.flows.is_empty() {
            // Without metadata, no record has reached a partition.
            return (self.failed > 0).then_some(Lasted::Unended);
        }

        let now = timed.now();
        let last_stall = |(&(_, partition), flow): (&(ClientId, Partition), &Flow)| {
            let since = flow.since?;
            let is_stuck =
                flow.acks == Acks::All && matches!(availability::writes(&timed.world, partition), Writes::Stalled(_));
            Some(match flow.idle_since(partition, known) {
                Some(idle) if !flow.is_abandoned && !is_stuck => Lasted::For(idle.saturating_since(since)),
                None if flow.waiting > 0 && now.saturating_since(since) <= ORDINARY && !is_stuck => return None,
                Some(_) | None => Lasted::Unended,
            })
        };
        let last_stalls = self.flows.iter().filter_map(last_stall);
        last_stalls.chain([Lasted::For(self.longest_stall)]).max()
    }

    pub(super) fn written_partitions(&self) -> usize {
        BTreeSet::from_iter(self.flows.keys().map(|(_, partition)| partition)).len()
    }

    /// Returns the number of records that are committed at several offsets, or were before retention deleted them.
    pub(super) fn duplicated(&self, world: &World<'_>) -> u64 {
        let mut all = self.duplicated.clone();
        for partition in world.config().all_partitions() {
            if let Some(leader) = elected_leader(world, partition) {
                all.extend(duplicates(world, leader, partition));
            }
        }
        all.len() as u64
    }
}

/// Returns the records that a leader has committed more than once. It sees deleted records, too, until their memory is freed.
fn duplicates(world: &World<'_>, leader: BrokerId, partition: Partition) -> Vec<RecordId> {
    let is_of_user = !is_internal(&world.config().topic_of(partition).name);
    let Some(log) = replica_log(world, leader, partition).filter(|_| is_of_user) else {
        return Vec::new();
    };
    let committed = log.batches().iter().filter(|batch| batch.end() <= log.high_watermark());
    let mut records: Vec<RecordId> = committed.flat_map(|batch| batch.records.iter().copied()).collect();
    records.sort_unstable();

    let repeated = records.array_windows().filter(|[one, next]| one == next);
    repeated.map(|[one, _]| *one).collect()
}
