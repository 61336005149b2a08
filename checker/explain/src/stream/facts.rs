//! Finds the facts of an action: records that are offered, committed, acknowledged, removed or lost, and elections.

use std::collections::{BTreeMap, BTreeSet};

use checker::losses::{Acknowledged, Fate, Removal};
use checker::properties::shared::ledger;
use models::fact::Fact as Announced;
use models::message::Msg;
use models::state::client::Work;
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, Node, Partition, RecordId};
use models::terms::tiered::TierFact;
use models::terms::{Acks, Choice};
use models::world::authority;
use models::{Kafka, World};
use sim_core::{Action, Op, Scratch};

use crate::stream::scope::Scope;
use crate::stream::step::{Fact, RECORDS_MAX};

/// Number of records of one batch that get facts. The viewer shows only the last ones.
const BATCH_MAX: usize = 4;

/// The records and leaders that the stream has reported so far.
#[derive(Clone, Debug)]
pub(crate) struct Facts {
    acknowledged: Acknowledged,
    /// The records that producers wait for.
    offered: BTreeSet<RecordId>,
    lost: BTreeSet<RecordId>,
    leaders: BTreeMap<Partition, Option<BrokerId>>,
}

impl Facts {
    pub(crate) fn new(world: &World<'_>) -> Self {
        let leaders = authority(world).partitions();
        Self {
            acknowledged: Acknowledged::of(world),
            offered: BTreeSet::new(),
            lost: BTreeSet::new(),
            leaders: leaders.map(|(partition, state)| (partition, state.leader)).collect(),
        }
    }

    /// Returns the last acknowledgements before the stream.
    pub(crate) fn earlier(scope: Scope<'_, '_>) -> Vec<Fact> {
        let ledger = ledger(scope.world.get(Slot::Ledger));
        let mut facts = Vec::new();
        for partition in scope.partitions {
            let acked = ledger.promises(*partition).acked.iter().rev().take(RECORDS_MAX);
            facts.extend(acked.map(|(offset, promise)| Fact::Acknowledged {
                partition: scope.name(*partition),
                record: (scope.value)(promise.record),
                offset: *offset,
            }));
        }
        facts.reverse();
        facts
    }

    /// Returns the facts of the last action.
    pub(crate) fn of(&mut self, scope: Scope<'_, '_>, scratch: &Scratch<Kafka>, action: &Action<Kafka>) -> Vec<Fact> {
        self.acknowledged.note(scope.world, scratch, action);
        let mut facts = Vec::new();
        let mut may_have_lost = false;
        self.of_producer(scope, action, &mut facts);
        for (_, op) in &scratch.ops {
            match op {
                Op::Push(msg) => self.of_message(scope, msg, &mut facts),
                Op::Record(node, fact) => {
                    facts.extend(of_disk(scope, *node, fact));
                    if let Some(removal) = Removal::of(scope.world, *node, fact, action) {
                        may_have_lost |= scope.has(removal.partition);
                        of_removal(scope, &removal, &mut facts);
                    }
                    may_have_lost |= may_lose(scope, fact, action);
                    self.of_announced(scope, fact, &mut facts);
                    facts.extend(of_tier(scope, *node, fact));
                }
                _ => {}
            }
        }
        for removal in self.acknowledged.adoptions() {
            may_have_lost |= scope.has(removal.partition);
            of_removal(scope, &removal, &mut facts);
        }
        if may_have_lost {
            self.of_losses(scope, &mut facts);
        }
        facts
    }

    /// Reports the batch of a producer that has to look for the leader before its first request.
    fn of_producer(&mut self, scope: Scope<'_, '_>, action: &Action<Kafka>, facts: &mut Vec<Fact>) {
        if let Action::Command(Node::Client(id), _) = action
            && let Value::Client(client) = scope.world.get(Slot::Client(*id))
            && let Work::Producer {
                sending: Some(batch), ..
            } = &client.work
        {
            self.offer(scope, batch.partition, &batch.records, batch.acks, facts);
        }
    }

    fn of_message(&mut self, scope: Scope<'_, '_>, msg: &Msg, facts: &mut Vec<Fact>) {
        for (partition, records, acks) in msg.batches() {
            self.offer(scope, partition, records, acks, facts);
        }
    }

    fn offer(
        &mut self,
        scope: Scope<'_, '_>,
        partition: Partition,
        records: &[RecordId],
        acks: Acks,
        facts: &mut Vec<Fact>,
    ) {
        // The first record stands for its batch, because a failure names only that one.
        if let Some(first) = records.first()
            && scope.has(partition)
            && self.offered.insert(*first)
        {
            facts.push(Fact::Offered {
                partition: scope.name(partition),
                record: (scope.value)(*first),
                acks: acks.text(),
            });
        }
    }

    fn of_announced(&mut self, scope: Scope<'_, '_>, fact: &Announced, facts: &mut Vec<Fact>) {
        match fact {
            Announced::Committed { partition, records, .. } if scope.has(*partition) => {
                facts.extend(last(records).iter().map(|stored| Fact::Committed {
                    partition: scope.name(*partition),
                    record: scope.record(stored),
                }));
            }
            Announced::Acked {
                partition,
                base,
                records,
                ..
            } if scope.has(*partition) => {
                let is_reported = |at: usize| at == 0 || at + BATCH_MAX >= records.len();
                for (at, record) in records.iter().enumerate().filter(|(at, _)| is_reported(*at)) {
                    self.offered.remove(record);
                    facts.push(Fact::Acknowledged {
                        partition: scope.name(*partition),
                        record: (scope.value)(*record),
                        offset: base.plus(at),
                    });
                }
            }
            Announced::GaveUp { first, code, last, .. } if self.offered.remove(first) => facts.push(Fact::Failed {
                record: (scope.value)(*first),
                error: code
                    .or(*last)
                    .map_or_else(|| "no response".to_owned(), |code| code.to_string()),
            }),
            Announced::Decided {
                partition,
                leader,
                epoch,
                choice,
                ..
            } => {
                let is_new = self.leaders.insert(*partition, *leader) != Some(*leader) || *choice != Choice::Clean;
                if let Some(leader) = leader.filter(|_| is_new && scope.has(*partition)) {
                    facts.push(Fact::Elected {
                        partition: scope.name(*partition),
                        leader,
                        epoch: *epoch,
                        choice: *choice,
                    });
                }
            }
            _ => {}
        }
    }

    fn of_losses(&mut self, scope: Scope<'_, '_>, facts: &mut Vec<Fact>) {
        let mut missing = self.acknowledged.missing(scope.world);
        missing.retain(|one| scope.has(one.partition) && matches!(one.fate, Fate::Gone { .. }));
        missing.retain(|one| self.lost.insert(one.record));
        for one in &missing[..missing.len().min(RECORDS_MAX)] {
            if let Fate::Gone { reason, promised } = &one.fate {
                facts.push(Fact::Lost {
                    partition: scope.name(one.partition),
                    record: (scope.value)(one.record),
                    offset: one.offset,
                    promised: *promised,
                    reason: reason.clone(),
                    copies: self.acknowledged.copies(scope.world, one),
                });
            }
        }
    }
}

fn of_tier(scope: Scope<'_, '_>, node: Node, fact: &Announced) -> Option<Fact> {
    let (Node::Broker(broker), &Announced::Tier(partition, event)) = (node, fact) else {
        return None;
    };
    scope.has(partition).then(|| Fact::Tier {
        partition: scope.name(partition),
        broker,
        event,
    })
}

fn of_disk(scope: Scope<'_, '_>, node: Node, fact: &Announced) -> Option<Fact> {
    let (Node::Broker(broker), Announced::Disk(partition, fact)) = (node, fact) else {
        return None;
    };
    scope.has(*partition).then(|| Fact::Disk {
        partition: scope.name(*partition),
        broker,
        event: fact.effect,
    })
}

fn last<T>(records: &[T]) -> &[T] {
    &records[records.len().saturating_sub(BATCH_MAX)..]
}

fn of_removal(scope: Scope<'_, '_>, removal: &Removal<'_>, facts: &mut Vec<Fact>) {
    if scope.has(removal.partition) {
        let first = removal.records.iter().take(RECORDS_MAX);
        facts.extend(first.map(|stored| Fact::Removed {
            partition: scope.name(removal.partition),
            broker: removal.broker,
            record: scope.record(stored),
            cause: removal.cause.clone(),
        }));
    }
}

/// Returns true if a record can be gone after this fact: a new leader begins, a segment is given up, or a replaced leader acknowledges.
fn may_lose(scope: Scope<'_, '_>, fact: &Announced, action: &Action<Kafka>) -> bool {
    match (fact, action) {
        (
            Announced::Led { partition, .. }
            | Announced::Tier(partition, TierFact::RaisedLogStart(_) | TierFact::Deleted(_) | TierFact::DeletedLocal(_)),
            _,
        ) => scope.has(*partition),
        (Announced::Acked { partition, .. }, Action::Deliver(Slot::Queue(Node::Broker(sender), ..))) => {
            let leader = authority(scope.world)
                .partition(*partition)
                .and_then(|state| state.leader);
            // A leader also acknowledges a batch that its disk has damaged.
            let ledger = ledger(scope.world.get(Slot::Ledger));
            let is_damaged = ledger.damaged_brokers(*partition).next().is_some();
            scope.has(*partition) && (leader != Some(*sender) || is_damaged)
        }
        _ => false,
    }
}
