//! Appends of a leader whose batches have a header: numbered records, markers, and the entries of a coordinator.

use alloc::boxed::Box;

use super::leader::produce;
use super::{PartitionSide, append};
use crate::config::{Config, Flush};
use crate::decisions::producers;
use crate::metadata::Cluster;
use crate::state::log::Log;
use crate::state::replica::{Replica, Role};
use crate::state::{Slot, Value};
use crate::terms::{Acks, Batch, BrokerId, ClientId, Code, Header, LeaderEpoch, Offset, Partition, RecordId, Stamp};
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
        let slots = [Slot::Image(id), Slot::Replica(id, partition), Slot::Log(id, partition)];
        match world.has(slots[1]).then(|| slots.map(|slot| world.get(slot)))? {
            [Value::Image(image), Value::Replica(replica), Value::Log(log)] => {
                Self::new(world.config(), (id, partition), &image.0, replica, log)
            }
            other => panic!("the slots of a replica hold {other:?}"),
        }
    }

    /// Returns true if an append that ends at this offset is complete.
    pub fn has_replicated(self, end: Offset) -> bool {
        end <= self.high_watermark && self.accepts_writes
    }

    fn new(
        config: &Config,
        (id, partition): (BrokerId, Partition),
        cluster: &Cluster,
        replica: &Replica,
        log: &Log,
    ) -> Option<Self> {
        let Role::Leader(leading) = &replica.role else {
            return None;
        };
        let min_isr = cluster.min_isr(
            config,
            cluster.rules(config, id),
            partition,
            Some(leading.peers.len() + 1),
        );
        Some(Self {
            epoch: replica.leader_epoch,
            accepts_writes: leading.isr.len() >= min_isr,
            high_watermark: log.high_watermark(),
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
    let stored = |log: &Log| match config.rules(me).producer_state().is_on() {
        true => producers::admit(log.batches(), log.start(), stamp, &config.coordination().rules),
        false => Ok(None),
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
        let place = (self.me, self.partition);
        Leadership::new(cx.config(), place, self.cluster(), self.replica, self.log)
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
