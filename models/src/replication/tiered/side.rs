//! A replica together with the remote store, and its reads and writes of the metadata topic.

use sim_core::Since;

use crate::Context;
use crate::fact::Fact;
use crate::replication::PartitionSide;
use crate::state::broker::Image;
use crate::state::continuation::{NextStep, RemoteStep};
use crate::state::log::Log;
use crate::state::replica::Replica;
use crate::state::slots::{Slot, Value};
use crate::state::tiered::{RemoteLogManager, RemoteSegment, RemoteStore, SegmentState};
use crate::terms::ids::{BrokerId, Node, Offset, Partition};
use crate::terms::tiered::{RemoteStorage, TierFact, TierTimer};
use crate::terms::{Mark, Thread, Timer};

sim_core::footprint! { crate::Kafka, Slot, Value;
    /// A tiered partition on one broker. A request to the store is one step, so it needs no messages.
    pub struct TieredSide(me: BrokerId, partition: Partition) {
        image: read Image(me),
        replica: write Replica(me, partition),
        log: write Log(me, partition),
        store: write RemoteStore(partition),
    }
}

impl TieredSide<'_> {
    pub(super) fn side(&mut self) -> PartitionSide<'_> {
        self.side_and_store().0
    }

    pub(super) fn side_and_store(&mut self) -> (PartitionSide<'_>, &RemoteStore) {
        let side = PartitionSide {
            me: self.me,
            partition: self.partition,
            image: self.image,
            replica: self.replica,
            log: self.log,
        };
        (side, self.store)
    }

    pub(super) fn manager(&self) -> &RemoteLogManager {
        self.replica.remote.as_ref().expect("only a loaded replica has tasks")
    }

    pub(super) fn manager_mut(&mut self) -> &mut RemoteLogManager {
        self.replica.remote.as_mut().expect("only a loaded replica has tasks")
    }

    pub(super) fn announce(&self, cx: &mut Context<'_>, fact: TierFact) {
        cx.announce(Fact::Tier(self.partition, fact));
    }

    pub(super) fn continue_with(&mut self, cx: &mut Context<'_>, thread: Thread, step: RemoteStep) {
        let me = self.me;
        self.side().continue_later(cx, thread, me, NextStep::Remote(step));
    }

    /// Writes an event to the metadata topic. The writer waits until its own broker has read it.
    pub(super) fn write_event(&mut self, cx: &mut Context<'_>, segment: &RemoteSegment, state: SegmentState) {
        let event = RemoteSegment {
            state,
            ..segment.clone()
        };
        self.store
            .metadata
            .apply(self.image.0.rules(cx.config(), self.me), &event);
        self.store.events.push(event);
        self.share(cx);
    }

    /// Reads a change of the shared state at once, and lets the other replicas read it later.
    pub(super) fn share(&mut self, cx: &mut Context<'_>) {
        let timer = Timer::Tier(self.partition, TierTimer::ReadMetadata);
        let hosts = &cx.config().placed(self.partition).hosts;
        for other in cx
            .config()
            .broker_ids()
            .filter(|id| *id != self.me && hosts.contains(id))
        {
            cx.mark(Slot::Replica(other, self.partition), Mark::RemoteMetadata);
            cx.adopt(alloc::vec![(Node::Broker(other), timer, Since::Now)]);
        }
        if self.replica.remote.is_some() {
            self.read_metadata(cx);
        }
    }

    /// Reads all new events, and the settings of the topic. Kafka: `ConsumerTask`.
    pub(super) fn read_metadata(&mut self, cx: &mut Context<'_>) {
        let rules = self.image.0.rules(cx.config(), self.me);
        let state = self.image.0.partition(self.partition);
        let is_added = state.is_some_and(|state| state.adding.contains(&self.me));
        let events = &self.store.events;
        let manager = self.replica.remote.as_mut().expect("only a loaded replica reads");
        let from = match manager.position {
            Some(position) => position as usize,
            // The consumer has passed these events while it had no use for them (before KAFKA-16105).
            None if is_added && !rules.remote_metadata_rewinds().is_on() => events.len(),
            None => 0,
        };
        for event in &events[from..] {
            manager.metadata.apply(rules, event);
        }
        manager.position = Some(events.len() as u32);
        manager.is_behind = false;
        manager.settings = self.store.settings;
        manager.old_below = self.store.expired.by_time;
        if manager.settings.storage != RemoteStorage::Enabled {
            // Kafka: `stopLeaderCopyRLMTasks`. Enabling the copies again creates a new task.
            manager.copied_end = None;
            self.replica.take_next_step(Thread::Copy, self.me);
        }
        // Kafka: `TopicConfigHandler.maybeUpdateRemoteLogComponents`. The operator has given up the remote records.
        if self.store.settings.storage == RemoteStorage::Disabled && self.log.start() < self.log.local_start() {
            let local_start = self.log.local_start();
            self.side().end_promises(cx, local_start);
            // After a crash, the high watermark on the disk can be older than the local log. Kafka: `LogLoader.load`.
            self.log.set_high_watermark(self.log.high_watermark().max(local_start));
            self.raise_log_start(cx, self.log.local_start());
        }
    }

    /// Kafka: `UnifiedLog.updateLogStartOffsetFromRemoteTier`.
    pub(super) fn raise_log_start(&mut self, cx: &mut Context<'_>, offset: Offset) {
        if offset > self.log.start() {
            self.log.delete_below(offset);
            self.announce(cx, TierFact::RaisedLogStart(self.log.start()));
            self.side().arm_checkpoint(cx);
            self.side().arm_delayed_fetch_timeouts(cx);
        }
    }
}
