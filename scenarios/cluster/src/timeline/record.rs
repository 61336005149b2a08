//! Adds the changes of each step to a timeline.

use std::collections::{BTreeMap, BTreeSet};

use models::config::TRANSACTION_STATE;
use models::config::roster::Roster;
use models::fact::Fact;
use models::state::broker::Stage;
use models::state::slots::Slot;
use models::terms::ids::{BrokerId, Node, Offset, Partition, RecordId};
use models::terms::{Choice, Event};
use models::world::authority_slot;
use models::{Kafka, World};
use sim_core::{Action, Op};
use sim_explain::stream::availability::{self, Obstacle, Writes};
use sim_formats::internal_topics::GROUP_OFFSETS;

use super::{
    Election, Gone, Group, LOGS_MAX, Link, LogEnd, NodeState, PartitionFilm, PartitionState, Process, RECORDS_MAX,
    Timeline, Transaction, shortened,
};
use crate::context::{Context, Core};
use crate::coordinators::{CoordinatorContext, Coordinators};
use crate::losses::State;
use crate::records::Mark;
use crate::state::{controlled, leads, life, links, replica_log};
use crate::{lost_records, processes};

/// The interval in milliseconds at which the recorder looks at the parts that no single step announces.
const INTERVAL: u64 = 250;

/// A timeline, and the state that its next changes need.
#[derive(Clone, Debug, Default)]
pub(crate) struct Recorder {
    timeline: Timeline,
    /// The place of each partition in the timeline.
    places: BTreeMap<Partition, usize>,
    /// The last fault of each node since its start.
    faults: BTreeMap<u32, Process>,
    stalled: BTreeSet<u32>,
    elections: BTreeMap<Partition, Election>,
    /// Start, high watermark, end and last record of each log in the timeline.
    logs: BTreeMap<(BrokerId, Partition), ([Offset; 3], Option<RecordId>)>,
    /// The time of the next look at every part.
    next_look: u64,
    /// Whether the lost records may have changed since the last look.
    is_loss_due: bool,
}

impl Recorder {
    /// Returns a recorder whose timeline begins now.
    pub(crate) fn new(core: &Core<'_>) -> Self {
        let mut recorder = Self::default();
        recorder.timeline.begin = elapsed_ms(core);
        recorder.timeline.has_zookeeper = core.world().config().has_zookeeper();
        recorder.is_loss_due = true;
        recorder
    }

    /// Brings the timeline up to now. This leaves the times of the periodic looks as they are.
    pub(crate) fn update(&mut self, context: &dyn CoordinatorContext<'_>, coordinators: &Coordinators) {
        let next_look = self.next_look;
        self.record_all(context, coordinators);
        self.next_look = next_look;
    }

    pub(crate) fn timeline_mut(&mut self) -> &mut Timeline {
        &mut self.timeline
    }

    /// Adds the changes of the last action.
    pub(crate) fn on_step(
        &mut self,
        context: &dyn CoordinatorContext<'_>,
        coordinators: &Coordinators,
        action: &Action<Kafka>,
    ) {
        self.timeline.end = elapsed_ms(context.core());
        let world = context.world();
        let scratch = &context.core().timed.scratch;
        let mut has_changed = false;
        if let Action::Environment(event) = action {
            self.note_event(*event);
            self.next_look = 0;
            self.is_loss_due = true;
        }
        for (_, op) in &scratch.ops {
            let Op::Record(_, fact) = op else { continue };
            match fact {
                Fact::Decided { partition, choice, .. } => {
                    self.elections.insert(*partition, election(*choice));
                }
                Fact::Led { partition, .. } => has_changed |= self.record_partition(context, *partition),
                Fact::Truncated { records, .. } => self.is_loss_due |= !records.is_empty(),
                Fact::Acked { .. } => self.is_loss_due |= !is_whole(&self.timeline),
                _ => {}
            }
        }
        let authority = authority_slot(world.config());
        for place in &scratch.touched {
            match world.slots()[*place] {
                Slot::Log(id, partition) => self.record_log(context, id, partition),
                // A stall ends when the leader has a smaller ISR, or when the follower has a role again.
                Slot::Replica(_, partition) if self.is_stalled(partition) => {
                    self.record_partition(context, partition);
                }
                Slot::Life(_) => {
                    has_changed |= self.record_nodes(context.world()) && self.record_partitions(context);
                }
                slot if slot == authority => {
                    self.record_nodes(context.world());
                    has_changed |= self.record_partitions(context);
                }
                _ => {}
            }
        }
        self.is_loss_due |= has_changed;
        if self.timeline.end >= self.next_look {
            self.record_all(context, coordinators);
        } else if has_changed && self.places.len() <= LOGS_MAX {
            self.record_losses(context);
        }
    }

    fn is_stalled(&self, partition: Partition) -> bool {
        let place = self.places.get(&partition);
        let state = place.and_then(|place| self.timeline.partitions[*place].state.last()?.as_ref());
        state.is_some_and(|state| state.stall.is_some())
    }

    fn note_event(&mut self, event: Event) {
        let (id, process) = match event {
            Event::Start(BrokerId(id)) => (id, Process::Down),
            Event::Stop(BrokerId(id)) => (id, Process::Stopped),
            Event::Kill(BrokerId(id)) => (id, Process::Killed),
            Event::Power(BrokerId(id)) => (id, Process::PoweredOff),
            Event::Wipe(BrokerId(id)) => (id, Process::Wiped),
            Event::StartController(id) | Event::ResumeController(id) => (id.0, Process::Down),
            Event::StopController(id) => (id.0, Process::Stopped),
            Event::KillController(id) => (id.0, Process::Killed),
            Event::PowerController(id) => (id.0, Process::PoweredOff),
            Event::WipeController(id) => (id.0, Process::Wiped),
            Event::PauseController(id) => (id.0, Process::Paused),
            Event::PowerAll => {
                let all = self.timeline.nodes.keys().map(|id| (*id, Process::PoweredOff));
                return self.faults.extend(all);
            }
            Event::Stall(id) => return self.stalled.extend([id.0]),
            Event::Unstall(id) => return self.stalled.retain(|other| *other != id.0),
            _ => return,
        };
        self.faults.insert(id, process);
    }

    /// Returns the way in which the process of a node has ended.
    fn end_of(&self, id: u32) -> Process {
        self.faults.get(&id).copied().unwrap_or(Process::Down)
    }

    fn record_all(&mut self, context: &dyn CoordinatorContext<'_>, coordinators: &Coordinators) {
        let now = elapsed_ms(context.core());
        self.timeline.end = now;
        self.next_look = now + INTERVAL;
        self.record_nodes(context.world());
        self.is_loss_due |= self.record_partitions(context);
        if self.is_loss_due {
            self.record_losses(context);
        }
        let cut = links(context.world()).cut().iter();
        let cuts: BTreeSet<Link> = cut.filter_map(|(from, to)| link(*from, *to)).collect();
        self.timeline.cuts.set(now, cuts.into_iter().collect());
        self.timeline
            .has_majority
            .set(now, availability::has_majority(context.world()));
        let groups = coordinators
            .all_groups(context, context.files())
            .into_iter()
            .map(|view| Group {
                state: view.state.name().to_owned(),
                members: view.members.into_iter().map(|member| member.client).collect(),
                partitions: (view.partitions.iter())
                    .map(|(name, progress)| (name.to_string(), progress.committed, progress.lag()))
                    .collect(),
                name: view.name,
            });
        self.timeline.groups.set(now, groups.collect());
        let transactions = coordinators
            .listed_transactions(context.world())
            .into_iter()
            .map(|listed| Transaction {
                id: listed.id,
                state: listed.state.name(),
                coordinator: listed.coordinator,
            });
        self.timeline.transactions.set(now, transactions.collect());
    }

    /// Returns true if a node has changed.
    fn record_nodes(&mut self, world: &World<'_>) -> bool {
        let config = world.config();
        let mut has_changed = false;
        for id in config.broker_ids() {
            let life = life(world, id);
            let process = match life.stage {
                Stage::Down => self.end_of(id.0),
                _ if life.timers.is_frozen() => Process::Paused,
                Stage::Registering(_) | Stage::Loaded => Process::Starting,
                Stage::Serving => Process::Up,
                Stage::Stopping | Stage::Leaving(_) => Process::Stopping,
            };
            let state = NodeState {
                process,
                is_broker: true,
                is_live: controlled(world).is_live(id),
                is_stalled: self.stalled.contains(&id.0),
            };
            let timeline = &mut self.timeline;
            has_changed |= timeline.nodes.entry(id.0).or_default().set(timeline.end, state);
        }
        for (_, id) in config.quorum.iter().flat_map(Roster::separate) {
            let process = match (processes::is_running(world, BrokerId(id.0)), self.end_of(id.0)) {
                (true, Process::Paused) => Process::Paused,
                (true, _) => Process::Up,
                (false, end) => end,
            };
            let state = NodeState {
                process,
                is_broker: false,
                is_live: process == Process::Up,
                is_stalled: false,
            };
            let timeline = &mut self.timeline;
            timeline.nodes.entry(id.0).or_default().set(timeline.end, state);
        }
        has_changed
    }

    /// Returns true if a partition has changed.
    fn record_partitions(&mut self, context: &dyn Context<'_>) -> bool {
        let mut has_changed = false;
        for partition in context.world().config().all_partitions() {
            has_changed |= self.record_partition(context, partition);
        }
        has_changed
    }

    /// Returns true if the partition has changed.
    fn record_partition(&mut self, context: &dyn Context<'_>, partition: Partition) -> bool {
        let config = context.world().config();
        if [GROUP_OFFSETS, TRANSACTION_STATE].contains(&config.topic_of(partition).name.as_str()) {
            return false;
        }
        let state = self.partition_state(context.world(), partition);
        if state.is_none() && !self.places.contains_key(&partition) {
            return false;
        }
        let timeline = &mut self.timeline;
        let place = *self.places.entry(partition).or_insert_with(|| {
            timeline.partitions.push(PartitionFilm {
                name: config.partition_name(partition),
                ..PartitionFilm::default()
            });
            timeline.partitions.len() - 1
        });
        let has_changed = timeline.partitions[place].state.set(timeline.end, state);
        if has_changed {
            for id in config.placed(partition).hosts.iter() {
                self.record_log(context, *id, partition);
            }
        }
        has_changed
    }

    fn partition_state(&self, world: &World<'_>, partition: Partition) -> Option<PartitionState> {
        let config = world.config();
        let metadata = controlled(world);
        let state = metadata.partition(partition)?;
        let leader = state.leader.filter(|id| leads(world, *id, partition));
        let rules = config.rules(leader.or(config.broker_ids().next())?);
        let min_isr = metadata.min_isr(config, rules, partition, Some(state.replicas.len()));
        let ids = |brokers: &[BrokerId]| brokers.iter().map(|id| id.0).collect();
        // Each election stalls writes for a moment, until the followers have learned of it. This is no outage.
        let stall = match availability::writes(world, partition) {
            Writes::Stalled(stall) if !is_whole(&self.timeline) || stall.obstacle != Obstacle::OtherLeader => {
                Some(stall)
            }
            Writes::Stalled(_) | Writes::Ok | Writes::Refused | Writes::NoLeader => None,
        };
        Some(PartitionState {
            stall,
            leader: leader.map(|id| id.0),
            elected: state.leader.map(|id| id.0),
            election: self.elections.get(&partition).copied().unwrap_or_default(),
            replicas: ids(&state.replicas),
            isr: ids(&state.isr),
            elr: ids(&state.elr),
            min_isr,
            is_writable: leader.is_some() && state.isr.len() >= min_isr,
        })
    }

    fn record_log(&mut self, context: &dyn Context<'_>, id: BrokerId, partition: Partition) {
        let place = self.places.get(&partition).filter(|place| **place < LOGS_MAX);
        let Some((&place, log)) = place.zip(replica_log(context.world(), id, partition)) else {
            return;
        };
        let before_end = |count: usize| Offset(log.end().0.saturating_sub(count as u32)).max(log.start());
        let last = log.at(before_end(1)).map(|(record, _)| record);
        let key = ([log.start(), log.high_watermark(), log.end()], last);
        if self.logs.insert((id, partition), key) == Some(key) {
            return;
        }
        let records = log.records(before_end(RECORDS_MAX), log.end());
        let records = records.map(|(offset, record, _)| (offset.0, record_name(context, record)));
        let end = LogEnd {
            start: log.start().0,
            committed: log.high_watermark().0,
            records: records.collect(),
        };
        let timeline = &mut self.timeline;
        timeline.partitions[place]
            .logs
            .entry(id.0)
            .or_default()
            .set(timeline.end, end);
    }

    fn record_losses(&mut self, context: &dyn Context<'_>) {
        let mut all = Vec::new();
        let losses = lost_records::lost_records(context);
        for loss in losses.iter().filter(|loss| loss.state == State::Gone) {
            for records in loss.records.chunk_by(|one, next| one.partition == next.partition) {
                let last = records[records.len().saturating_sub(RECORDS_MAX)..].iter();
                all.push(Gone {
                    partition: records[0].partition.clone(),
                    count: records.len(),
                    is_promised: loss.promised,
                    records: last.map(|one| (one.offset, shortened(&one.value))).collect(),
                    reason: loss.cause.clone(),
                    copies: loss.copies.clone(),
                });
            }
        }
        self.is_loss_due = false;
        self.timeline.losses.set(self.timeline.end, all);
    }
}

/// Returns the shortened value of a record, or the word of a transaction's marker.
pub(crate) fn record_name(context: &dyn Context<'_>, record: RecordId) -> String {
    match context.records().marked(record) {
        Some(Mark::Ended(_, outcome, ..)) => outcome.marker().to_owned(),
        Some(Mark::Written(..)) | None => shortened(&context.record_value(record)),
    }
}

/// Returns the milliseconds since the start of the run.
fn elapsed_ms(core: &Core<'_>) -> u64 {
    core.now().saturating_since(core.begin()).as_us() / 1_000
}

/// Returns true if all nodes serve and reach each other. No acknowledged record is lost from the start then.
fn is_whole(timeline: &Timeline) -> bool {
    let serves = |state: &NodeState| state.process == Process::Up && state.is_live;
    timeline.cuts.last().is_none_or(Vec::is_empty) && timeline.nodes.values().all(|node| node.last().is_none_or(serves))
}

fn election(choice: Choice) -> Election {
    match choice {
        Choice::Clean => Election::Clean,
        Choice::LastKnown => Election::LastKnown,
        Choice::Unclean | Choice::BestLog => Election::Unclean,
    }
}

/// Returns the link between two nodes, unless one of them is a client or neither has an id.
fn link(one: Node, other: Node) -> Option<Link> {
    let id = |node| match node {
        Node::Broker(id) => Some(Some(id.0)),
        Node::Voter(id) => Some(Some(id.0)),
        Node::Controller | Node::ZooKeeper | Node::Server(_) => Some(None),
        Node::Client(_) => None,
    };
    match (id(one)?, id(other)?) {
        (Some(one), Some(other)) => Some((one.min(other), Some(one.max(other)))),
        (one, other) => Some((one.or(other)?, None)),
    }
}
