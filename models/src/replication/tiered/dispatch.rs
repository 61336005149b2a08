//! The handlers of the inputs that need the remote store.

use super::local;
use super::side::TieredSide;
use crate::Context;
use crate::config::TimeModel;
use crate::message::Relayed;
use crate::replication::{ReplicaSide, publish, reads, relayed};
use crate::state::continuation::{Deletions, NextStep, RemoteStep};
use crate::terms::ids::{BrokerId, ClientId, LeaderEpoch, Offset};
use crate::terms::tiered::{Deletion, StoreHealth, TierChange, TierCommand, TierFact, TierTimer};
use crate::terms::{End, Thread};

/// Runs a task.
pub fn on_timer(mut at: TieredSide<'_>, cx: &mut Context<'_>, timer: TierTimer) {
    if !at.has_tasks() {
        return;
    }
    at.manager_mut().due.retain(|due| *due != timer);
    match timer {
        TierTimer::ReadMetadata => at.read_metadata(cx),
        TierTimer::Roll => at.roll(cx, at.log.end()),
        TierTimer::Copy => at.run_copy_task(cx),
        TierTimer::Expire => at.run_expiration_task(cx),
        TierTimer::Follow => drop(at.find_remote_end(cx)),
        TierTimer::DeleteLocal => {
            let first_end = local::deletable(at.log, at.manager()).next();
            at.retain_local(cx, first_end.unwrap_or_default());
        }
        TierTimer::Retry => at.manager_mut().backs_off = false,
        TierTimer::Age => at.age_records(cx),
        TierTimer::Fail(thread) => at.fail_request(cx, thread),
    }
    at.side().schedule_remote_tasks(cx);
}

/// Continues the work of a thread.
pub fn on_continue(mut at: TieredSide<'_>, cx: &mut Context<'_>, thread: Thread, peer: BrokerId) {
    at.drop_deleted_topic();
    match at.replica.next_step(thread, peer) {
        Some(next) if next.is_store_request() && at.store.health == StoreHealth::Down => at.fail_request(cx, thread),
        Some(NextStep::Remote(step)) => {
            let step = step.clone();
            at.replica.take_next_step(thread, peer);
            at.run_step(cx, thread, step);
        }
        Some(_) | None => at.side().resume(cx, thread, peer),
    }
    at.side().schedule_remote_tasks(cx);
}

/// Applies a command. Those for the shared state also work through a broker that is down.
pub fn on_command(mut at: TieredSide<'_>, cx: &mut Context<'_>, command: &TierCommand) {
    let has_tasks = at.has_tasks();
    match command {
        TierCommand::Configure(settings) => {
            at.store.settings = *settings;
            at.share(cx);
        }
        // Kafka accepts this, although the offsets of the deleted segments still count as copied.
        TierCommand::Alter(TierChange::Enable(true))
            if !at.store.events.is_empty() && at.image.0.rules(cx.config(), at.me).remote_disable_final().is_on() => {}
        TierCommand::Alter(change) => {
            at.store.settings = at.store.settings.with(*change);
            at.share(cx);
        }
        TierCommand::Expire(expired) => {
            let known = &mut at.store.expired;
            known.by_time = known.by_time.max(expired.by_time);
            known.by_size = known.by_size.max(expired.by_size);
            at.share(cx);
        }
        TierCommand::Store(health) => at.store.health = *health,
        TierCommand::Segments(segments) if has_tasks => at.adopt_segments(cx, segments),
        TierCommand::RetainLocal(below) if has_tasks => at.retain_local(cx, *below),
        TierCommand::Segments(_) | TierCommand::RetainLocal(_) => {}
    }
    at.side().schedule_remote_tasks(cx);
}

/// Serves a consumer from the local log or from the store.
pub fn on_consumer_fetch(
    mut at: TieredSide<'_>,
    cx: &mut Context<'_>,
    client: ClientId,
    epoch: Option<LeaderEpoch>,
    from: Offset,
) {
    let (side, store) = at.side_and_store();
    reads::serve(side, Some(store), cx, client, epoch, from);
}

/// Serves a client outside the simulation in the same way.
pub fn on_relayed(mut at: TieredSide<'_>, cx: &mut Context<'_>, relay: ClientId, request: Relayed) {
    let (side, store) = at.side_and_store();
    relayed::serve(side, Some(store), cx, relay, request);
}

/// Ends the replica in a clean shutdown, which waits for the fetcher to finish a rebuild.
pub fn on_clean_end(mut at: TieredSide<'_>, cx: &mut Context<'_>) {
    at.drop_deleted_topic();
    match at.replica.take_next_step(Thread::Fetcher, at.me) {
        Some(NextStep::Remote(RemoteStep::ReadEpochs(id))) => {
            at.adopt_epochs(cx, id);
            at.adopt_producers(cx, id);
        }
        Some(NextStep::Remote(RemoteStep::ReadProducers(id))) => at.adopt_producers(cx, id),
        Some(_) | None => {}
    }
    let side = ReplicaSide {
        me: at.me,
        partition: at.partition,
        replica: at.replica,
        log: at.log,
    };
    publish::on_end(side, cx, End::Clean);
}

impl TieredSide<'_> {
    /// Whether the replica is loaded, and belongs to the topic in the store.
    fn has_tasks(&mut self) -> bool {
        self.drop_deleted_topic();
        self.replica.remote.is_some()
    }

    /// Keeps topics of one name apart. In Kafka, the topic id is part of each key.
    fn drop_deleted_topic(&mut self) {
        self.store.begin_topic(self.log.topic());
        if self.log.topic() < self.store.topic {
            self.replica.remote = None;
            self.replica.continuations.clear();
        }
    }

    fn run_step(&mut self, cx: &mut Context<'_>, thread: Thread, step: RemoteStep) {
        match step {
            RemoteStep::Upload(segment, files) => self.upload(cx, segment, files),
            RemoteStep::FinishCopy(segment) => self.finish_copy(cx, &segment),
            RemoteStep::StartDelete(deletions) => self.start_delete(cx, thread, deletions),
            RemoteStep::Delete(deletions) => self.delete(cx, thread, deletions),
            RemoteStep::FinishDelete(deletions) => self.finish_delete(cx, thread, deletions),
            RemoteStep::EmptyLog(segment, log_start) => self.empty_log(cx, &segment, log_start),
            RemoteStep::ReadEpochs(id) => self.read_epochs(cx, id),
            RemoteStep::ReadProducers(id) => self.read_producers(cx, id),
        }
    }

    /// Ends the work of a thread with a `RemoteStorageException`.
    fn fail_request(&mut self, cx: &mut Context<'_>, thread: Thread) {
        let failed = self.replica.take_next_step(thread, self.me);
        if thread == Thread::Fetcher {
            return self.fail_rebuild(cx);
        }
        self.announce(cx, TierFact::RequestFailed(thread));
        self.manager_mut().backs_off = cx.config().pace == TimeModel::Clock;
        if let Some(NextStep::Remote(RemoteStep::Upload(segment, _))) = failed {
            let cleanup = Deletions {
                segments: alloc::vec![(segment, Deletion::Unfinished)],
                log_start: None,
            };
            self.start_delete(cx, thread, cleanup);
        }
    }
}
