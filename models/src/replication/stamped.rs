//! Appends of a leader whose batches have a header: numbered records, markers, and the entries of a coordinator.

use alloc::boxed::Box;

use super::leader::produce;
use super::{PartitionSide, Reader, append};
use crate::config::Flush;
use crate::decisions::producers;
use crate::state::log::Log;
use crate::state::replica::Role;
use crate::terms::ids::{BrokerId, ClientId, LeaderEpoch, Offset, Partition, RecordId};
use crate::terms::{Acks, Batch, Code, Header, Stamp};
use crate::{Context, World};

/// A replica in the role of a leader, as the coordinator on it sees it. The controller may have replaced it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leadership {
    pub epoch: LeaderEpoch,
    /// Whether its ISR has `min.insync.replicas` members.
    pub accepts_writes: bool,
    pub high_watermark: Offset,
}

impl Leadership {
    /// Returns the leadership of a replica. `None` if the broker has no such replica, or has it in another role.
    pub fn of(world: &World<'_>, id: BrokerId, partition: Partition) -> Option<Self> {
        Self::new(&Reader::of(world, id, partition)?)
    }

    /// Returns true if an append that ends at this offset is complete.
    pub fn has_replicated(self, end: Offset) -> bool {
        end <= self.high_watermark && self.accepts_writes
    }

    fn new(reader: &Reader<'_>) -> Option<Self> {
        let Role::Leader(leading) = &reader.replica.role else {
            return None;
        };
        let rules = reader.cluster.rules(reader.config, reader.me);
        let copies = Some(leading.peers.len() + 1);
        let min_isr = reader.cluster.min_isr(reader.config, rules, reader.partition, copies);
        Some(Self {
            epoch: reader.replica.leader_epoch,
            accepts_writes: leading.isr.len() >= min_isr,
            high_watermark: reader.log.high_watermark(),
        })
    }
}

/// Appends a numbered batch, unless the state of its producer refuses it or has it already.
pub fn on_idempotent_produce(
    at: &mut PartitionSide<'_>,
    cx: &mut Context<'_>,
    client: ClientId,
    record: RecordId,
    stamp: Stamp,
) {
    let (config, me) = (cx.config(), at.me);
    let stored = |log: &Log| {
        if config.rules(me).producer_state().is_on() {
            producers::admit(log.batches(), log.start(), stamp, &config.coordination().rules)
        } else {
            Ok(None)
        }
    };
    let (records, header) = ([record].into_iter().collect(), Box::new(Header::Data(stamp)));
    produce(at, cx, client, (&records, Some(header), Acks::All), stored);
}

impl PartitionSide<'_> {
    /// Returns the leader epoch if this replica has the role of a leader.
    pub(crate) fn leads_in(&self) -> Option<LeaderEpoch> {
        matches!(self.replica.role, Role::Leader(_)).then_some(self.replica.leader_epoch)
    }

    pub(crate) fn leadership(&self, cx: &Context<'_>) -> Option<Leadership> {
        Leadership::new(&self.reader(cx))
    }

    /// Checks that this replica accepts an append with `acks=all`.
    pub(crate) fn accepts_writes(&self, cx: &Context<'_>) -> Result<(), Code> {
        let leadership = self.leadership(cx).ok_or_else(|| self.why_not_leader())?;
        leadership.accepts_writes.then_some(()).ok_or(Code::NotEnoughReplicas)
    }

    /// Returns true if an append that ends at this offset is complete.
    pub(crate) fn has_replicated(&self, cx: &Context<'_>, end: Offset) -> bool {
        self.leadership(cx).is_some_and(|own| own.has_replicated(end))
    }

    /// Appends a marker or an entry as the leader. Returns its end offset.
    pub(crate) fn append_own(&mut self, cx: &mut Context<'_>, header: Header) -> Offset {
        let batch = Batch {
            base: self.log.end(),
            epoch: self.leads_in().expect("only a leader appends"),
            records: [header.label()].into_iter().collect(),
            header: Some(Box::new(header)),
        };
        append(self.log, cx, self.partition, batch);
        if cx.config().flush == Flush::EveryAppend {
            self.log.flush();
        }
        self.arm_lag_timers(cx);
        self.maybe_increment_high_watermark(cx);
        self.complete_delayed_fetches(cx);
        self.log.end()
    }
}
