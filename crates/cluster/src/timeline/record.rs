//! Adds the changes of each step to a film.

use std::collections::{BTreeMap, BTreeSet};

use models::broker::Stage;
use models::control::kraft::quorum::Roster;
use models::decisions::partition_change::Choice;
use models::fact::Fact;
use models::replication::Role;
use models::state::slots::Slot;
use models::terms::actions::Event;
use models::terms::ids::{BrokerId, Node, Offset, Partition, RecordId};
use models::{Kafka, authority_slot};
use sim_core::{Action, Op};
use sim_formats::internal_topics::{GROUP_OFFSETS, TRANSACTION_STATE};
use sim_tools::tools::transactions::TxnResult;

use super::{
    Election, Gone, Group, LOGS_MAX, Link, LogEnd, NodeState, PartitionFilm, PartitionState, Process, RECORDS_MAX,
    Timeline, Transaction, shortened,
};
use crate::coordinators::Mark;
use crate::losses::State;
use crate::state::{links, replica};
use crate::view::controlled;
use crate::{Cluster, Journal};

/// The interval in milliseconds at which the recorder looks at the parts that no single step announces.
const INTERVAL: u64 = 250;

/// A film, and the state that its next changes need.
#[derive(Clone, Debug, Default)]
pub(crate) struct Recorder {
    film: Timeline,
    /// The place of each partition in the film.
    places: BTreeMap<Partition, usize>,
    /// The last fault of each node since its start.
    faults: BTreeMap<u32, Process>,
    stalled: BTreeSet<u32>,
    elections: BTreeMap<Partition, Election>,
    /// Start, high watermark, end and last record of each log in the film.
    logs: BTreeMap<(BrokerId, Partition), ([Offset; 3], Option<RecordId>)>,
    /// The time of the next look at every part.
    next_look: u64,
    /// Whether the lost records may have changed since the last look.
    is_loss_due: bool,
}

impl Recorder {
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
                let all = self.film.nodes.keys().map(|id| (*id, Process::PoweredOff));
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
}

impl<'c> Cluster<'c, Journal<'c, '_>> {
    /// Returns the film up to now. The first call starts the recording.
    pub fn film(&mut self) -> &mut Timeline {
        let mut recorder = self.guide.recorder.take().unwrap_or_else(|| {
            let mut new = Box::<Recorder>::default();
            (new.film.begin, new.is_loss_due) = (self.film_time(), true);
            new
        });
        let next_look = recorder.next_look;
        self.record_all(&mut recorder);
        recorder.next_look = next_look;
        &mut self.guide.recorder.insert(recorder).film
    }

    /// Ends the recording, and drops the film.
    pub fn stop_film(&mut self) {
        self.guide.recorder = None;
    }

    fn film_time(&self) -> u64 {
        self.now().saturating_since(self.guide.begin).as_us() / 1_000
    }

    /// Adds the changes of the last action, if the cluster records a film.
    pub(crate) fn record_step(&mut self, action: &Action<Kafka>) {
        let Some(mut recorder) = self.guide.recorder.take() else {
            return;
        };
        recorder.film.end = self.film_time();
        let (world, scratch) = (&self.timed.world, &self.timed.scratch);
        let mut has_changed = false;
        if let Action::Environment(event) = action {
            recorder.note_event(*event);
            (recorder.next_look, recorder.is_loss_due) = (0, true);
        }
        for (_, op) in &scratch.ops {
            let Op::Record(_, fact) = op else { continue };
            match fact {
                Fact::Decided { partition, choice, .. } => {
                    recorder.elections.insert(*partition, election(*choice));
                }
                Fact::Led { partition, .. } => has_changed |= self.record_partition(&mut recorder, *partition),
                Fact::Acked { .. } | Fact::Truncated { .. } => recorder.is_loss_due |= !is_whole(&recorder.film),
                _ => {}
            }
        }
        let authority = authority_slot(world.config());
        for place in &scratch.touched {
            match world.slots()[*place] {
                Slot::Log(id, partition) => self.record_log(&mut recorder, id, partition),
                Slot::Life(_) => {
                    has_changed |= self.record_nodes(&mut recorder) && self.record_partitions(&mut recorder);
                }
                slot if slot == authority => {
                    self.record_nodes(&mut recorder);
                    has_changed |= self.record_partitions(&mut recorder);
                }
                _ => {}
            }
        }
        recorder.is_loss_due |= has_changed;
        if recorder.film.end >= recorder.next_look {
            self.record_all(&mut recorder);
        } else if has_changed && recorder.places.len() <= LOGS_MAX {
            self.record_losses(&mut recorder);
        }
        self.guide.recorder = Some(recorder);
    }

    fn record_all(&self, recorder: &mut Recorder) {
        let now = self.film_time();
        (recorder.film.end, recorder.next_look) = (now, now + INTERVAL);
        self.record_nodes(recorder);
        recorder.is_loss_due |= self.record_partitions(recorder);
        if recorder.is_loss_due {
            self.record_losses(recorder);
        }
        let cut = links(&self.timed.world).cut().iter();
        let cuts: BTreeSet<Link> = cut.filter_map(|(from, to)| link(*from, *to)).collect();
        recorder.film.cuts.set(now, cuts.into_iter().collect());
        let groups = self.all_groups().into_iter().map(|view| Group {
            state: view.state.name().to_owned(),
            members: view.members.into_iter().map(|member| member.client).collect(),
            partitions: (view.partitions.iter())
                .map(|(name, progress)| (name.to_string(), progress.committed, progress.lag()))
                .collect(),
            name: view.name,
        });
        recorder.film.groups.set(now, groups.collect());
        let transactions = self.listed_transactions().into_iter().map(|listed| Transaction {
            id: listed.id,
            state: listed.state.name(),
            coordinator: listed.coordinator,
        });
        recorder.film.transactions.set(now, transactions.collect());
    }

    /// Returns true if a node has changed.
    fn record_nodes(&self, recorder: &mut Recorder) -> bool {
        let (config, mut has_changed) = (self.timed.world.config(), false);
        for id in config.broker_ids() {
            let life = self.life(id);
            let process = match life.stage {
                Stage::Down => recorder.end_of(id.0),
                _ if life.timers.is_frozen() => Process::Paused,
                Stage::Registering(_) | Stage::Loaded => Process::Starting,
                Stage::Serving => Process::Up,
                Stage::Stopping | Stage::Leaving(_) => Process::Stopping,
            };
            let state = NodeState {
                process,
                is_broker: true,
                is_live: controlled(&self.timed.world).is_live(id),
                is_stalled: recorder.stalled.contains(&id.0),
            };
            let film = &mut recorder.film;
            has_changed |= film.nodes.entry(id.0).or_default().set(film.end, state);
        }
        for (_, id) in config.quorum.iter().flat_map(Roster::separate) {
            let process = match (self.runs(BrokerId(id.0)), recorder.end_of(id.0)) {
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
            let film = &mut recorder.film;
            film.nodes.entry(id.0).or_default().set(film.end, state);
        }
        has_changed
    }

    /// Returns true if a partition has changed.
    fn record_partitions(&self, recorder: &mut Recorder) -> bool {
        let mut has_changed = false;
        for partition in self.timed.world.config().all_partitions() {
            has_changed |= self.record_partition(recorder, partition);
        }
        has_changed
    }

    /// Returns true if the partition has changed.
    fn record_partition(&self, recorder: &mut Recorder, partition: Partition) -> bool {
        let config = self.timed.world.config();
        if [GROUP_OFFSETS, TRANSACTION_STATE].contains(&config.topic_of(partition).name.as_str()) {
            return false;
        }
        let state = self.partition_state(recorder, partition);
        if state.is_none() && !recorder.places.contains_key(&partition) {
            return false;
        }
        let film = &mut recorder.film;
        let place = *recorder.places.entry(partition).or_insert_with(|| {
            film.partitions.push(PartitionFilm {
                name: config.partition_name(partition),
                ..PartitionFilm::default()
            });
            film.partitions.len() - 1
        });
        let has_changed = film.partitions[place].state.set(film.end, state);
        if has_changed {
            for id in config.placed(partition).hosts.iter() {
                self.record_log(recorder, *id, partition);
            }
        }
        has_changed
    }

    fn partition_state(&self, recorder: &Recorder, partition: Partition) -> Option<PartitionState> {
        let world = &self.timed.world;
        let (config, metadata) = (world.config(), controlled(world));
        let state = metadata.partition(partition)?;
        let leader = state.leader.filter(|id| {
            let life = self.life(*id);
            life.is_up() && !life.timers.is_frozen() && matches!(replica(world, *id, partition).role, Role::Leader(_))
        });
        let rules = config.rules(leader.or(config.broker_ids().next())?);
        let min_isr = metadata.min_isr(config, rules, partition, Some(state.replicas.len()));
        let ids = |brokers: &[BrokerId]| brokers.iter().map(|id| id.0).collect();
        Some(PartitionState {
            leader: leader.map(|id| id.0),
            elected: state.leader.map(|id| id.0),
            election: recorder.elections.get(&partition).copied().unwrap_or_default(),
            replicas: ids(&state.replicas),
            isr: ids(&state.isr),
            elr: ids(&state.elr),
            min_isr,
            is_writable: leader.is_some() && state.isr.len() >= min_isr,
        })
    }

    fn record_log(&self, recorder: &mut Recorder, id: BrokerId, partition: Partition) {
        let place = recorder.places.get(&partition).filter(|place| **place < LOGS_MAX);
        let Some((&place, log)) = place.zip(self.log(id, partition)) else {
            return;
        };
        let before_end = |count: usize| Offset(log.end().0.saturating_sub(count as u32)).max(log.start());
        let last = log.at(before_end(1)).map(|(record, _)| record);
        let key = ([log.start(), log.high_watermark(), log.end()], last);
        if recorder.logs.insert((id, partition), key) == Some(key) {
            return;
        }
        let records = log.records(before_end(RECORDS_MAX), log.end());
        let records = records.map(|(offset, record, _)| match self.clients.marked(record) {
            Some(Mark::Ended(_, TxnResult::Commit, ..)) => (offset.0, "COMMIT".to_owned()),
            Some(Mark::Ended(..)) => (offset.0, "ABORT".to_owned()),
            Some(Mark::Written(..)) | None => (offset.0, shortened(&self.text(record))),
        });
        let end = LogEnd {
            start: log.start().0,
            committed: log.high_watermark().0,
            records: records.collect(),
        };
        let film = &mut recorder.film;
        film.partitions[place].logs.entry(id.0).or_default().set(film.end, end);
    }

    fn record_losses(&self, recorder: &mut Recorder) {
        let mut all = Vec::new();
        for loss in self.losses().iter().filter(|loss| loss.state == State::Gone) {
            for records in loss.records.chunk_by(|one, next| one.partition == next.partition) {
                let last = records[records.len().saturating_sub(RECORDS_MAX)..].iter();
                all.push(Gone {
                    partition: records[0].partition.clone(),
                    count: records.len(),
                    is_promised: loss.promised,
                    records: last.map(|one| (one.offset, shortened(&one.value))).collect(),
                });
            }
        }
        recorder.is_loss_due = false;
        recorder.film.losses.set(recorder.film.end, all);
    }
}

/// Returns true if all nodes serve and reach each other. A response or a truncation loses no record then.
fn is_whole(film: &Timeline) -> bool {
    let serves = |state: &NodeState| state.process == Process::Up && state.is_live;
    film.cuts.last().is_none_or(Vec::is_empty) && film.nodes.values().all(|node| node.last().is_none_or(serves))
}

fn election(choice: Choice) -> Election {
    match choice {
        Choice::Clean => Election::Clean,
        Choice::LastKnown => Election::LastKnown,
        Choice::Unclean => Election::Unclean,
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
