//! Simulates faults on a cluster with one partition, which begins in the state of its table.

use std::collections::BTreeMap;

use checker::losses::can_read;
use checker::properties::shared::ledger;
use models::World;
use models::state::slots::{Slot, Value};
use models::terms::ids::{Offset, Partition, RecordId};
use models::world::start_state::earlier_record;
use sim_cluster::Entry;
use sim_cluster::play::{Played, play_at_worst};
use sim_cluster::view::{Seen, View};
use sim_core::Span;
use sim_formats::build::Refusal;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::event::{Disk, Event, StopKind};
use sim_formats::scenario::schema::{Acks, Scenario, Topic};
use sim_formats::scenario::settings::without_short_periods;
use sim_formats::scenario::start_state::{PartitionStart, StartState};
use sim_formats::trace::{Run, TraceFile};
use sim_text::input::time_span::TimeSpan;
use sim_tools::ids::{NodeId, PartitionIndex};

use super::condition::Condition;
use super::faults::{Fault, FaultKind};
use super::release::Release;
use super::shrink::{Effect, shrink};
use crate::table::FLUSH;

/// The partition of a trial.
const ONLY: Partition = Partition(0);
/// The latency of a fetch that a fault overtakes.
const LATE_FETCH_US: u64 = 1_000_000;

/// A partition in a condition, on a cluster of its own.
pub(crate) struct Trial<'t> {
    /// The preset, the control plane and the settings.
    pub(crate) base: &'t Scenario,
    pub(crate) release: Release,
    pub(crate) condition: &'t Condition,
    /// The name of the partition, such as `orders-0`.
    pub(crate) partition: &'t str,
}

/// Whether the cluster settles between two faults.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum FaultSpacing {
    /// It settles after each fault.
    Settled,
    /// The faults happen at the same time.
    Together,
}

/// Faults, and the return of the brokers.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct Plan {
    /// The faults, in this order.
    pub(crate) faults: Vec<Fault>,
    pub(crate) pace: FaultSpacing,
    /// The brokers that return in the end, in this order.
    pub(crate) returning: Vec<u32>,
}

/// The state of the partition after the cluster has settled.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Availability {
    pub(crate) has_leader: bool,
    pub(crate) accepts_writes: bool,
}

/// A plan that was simulated.
#[derive(Clone)]
pub(crate) struct TrialResult {
    /// The state after each fault. With [`FaultSpacing::Together`], only the state after all of them.
    pub(crate) stages: Vec<Availability>,
    /// Whether an acknowledged record is in no log at the end.
    pub(crate) is_record_lost: bool,
    /// The longest time for which writes waited for a member of the ISR, in microseconds.
    pub(crate) stalled_us: u64,
    /// The longest time after a fault without a leader, and the longest in which no write with `acks=all` was acknowledged.
    pub(crate) leaderless_us: u64,
    pub(crate) unwritable_us: u64,
    /// The brokers that have all records acknowledged with `acks=all`, at the last stage.
    pub(crate) complete: Vec<u32>,
    /// The producers' `request.timeout.ms` and `metadata.max.age.ms`.
    request_timeout: Span,
    metadata_age: Span,
}

impl TrialResult {
    /// Plays a scenario, and judges the state at each of its labels.
    pub(crate) fn of(
        scenario: &Scenario,
        stage: impl Fn(&Played, usize, &[Value]) -> Availability,
    ) -> Result<Self, Refusal> {
        let played = play_at_worst(scenario)?;
        let labelled = played.entries.iter().filter_map(|entry| match entry {
            Entry::Label { values, .. } => Some(values),
            Entry::Line { .. } => None,
        });
        let effects = || played.faults.iter().flat_map(|fault| &fault.effects);

        let times = &played.built.config.times;
        Ok(Self {
            request_timeout: times.request,
            metadata_age: times.metadata_age,
            stalled_us: effects().map(|effect| effect.stalled_us).max().unwrap_or(0),
            leaderless_us: effects().map(|effect| effect.leaderless_us).max().unwrap_or(0),
            unwritable_us: effects()
                .map(|effect| effect.refused_us + effect.stalled_us)
                .max()
                .unwrap_or(0),
            complete: labelled
                .clone()
                .next_back()
                .map(|values| complete_replicas(&played, values))
                .unwrap_or_default(),
            stages: labelled
                .enumerate()
                .map(|(index, values)| stage(&played, index, values))
                .collect(),
            is_record_lost: played.violation.is_some()
                || !has_all_records(&played)
                || lacks_earlier_record(&played, &played.values),
        })
    }

    /// Returns for how long a producer stays with a leader that has lost power. With `acks=0`, it waits for no response.
    pub(crate) fn unnoticed_us(&self, acks: Acks) -> u64 {
        match acks {
            Acks::All | Acks::One => self.request_timeout.as_us(),
            Acks::None => self.metadata_age.as_us(),
        }
    }
}

impl Trial<'_> {
    /// Simulates a plan.
    pub(crate) fn run(&self, plan: &Plan) -> Result<TrialResult, Refusal> {
        TrialResult::of(&self.scenario(plan), |played, _, values| self.stage(played, values))
    }

    /// Returns the trace of a plan after which the partition has a problem, without the steps that this does not need.
    pub(crate) fn trace_of_stop(
        &self,
        plan: &Plan,
        has_problem: impl Fn(Availability) -> bool,
    ) -> Result<TraceFile, Refusal> {
        let played = play_at_worst(&self.scenario(plan))?;
        trace(
            &played,
            Effect::State(&|values| has_problem(self.stage(&played, values))),
        )
    }

    /// Returns the ids of the replicas outside the ISR. They are down until the brokers return.
    pub(crate) fn down(&self) -> &[u32] {
        &self.condition.replicas[self.condition.in_sync..]
    }

    /// Returns true if writes with `acks=all` are accepted with so many in-sync replicas.
    pub(crate) fn accepts_writes(&self, in_sync: usize) -> bool {
        let condition = self.condition;
        in_sync >= self.release.required(condition.min_isr, condition.replicas.len())
    }

    /// Returns the cluster after one write, and before any fault.
    pub(crate) fn undisturbed(&self) -> Scenario {
        self.scenario(&Plan {
            faults: Vec::new(),
            pace: FaultSpacing::Together,
            returning: Vec::new(),
        })
    }

    /// Returns the scenario of a plan. Each state that accepts writes gets one.
    pub(crate) fn scenario(&self, plan: &Plan) -> Scenario {
        let condition = self.condition;
        let controller = condition.replicas.iter().max().map_or(0, |id| id.saturating_add(1));
        let control = crate::rules::smallest_control(self.base, controller);
        let mut scenario = Scenario::new("audit", control, condition.replicas.iter().copied());
        crate::rules::copy_rules(self.base, &mut scenario);
        scenario.settings = without_short_periods(&self.base.settings);
        let (topic, number) = self.name();
        scenario.first_partition = BTreeMap::from([(topic.to_owned(), number)]);
        scenario.first_partition.retain(|_, first| *first > 0);
        scenario.topics = vec![
            Topic::new(topic, [condition.replicas.iter().copied()])
                .with("min.insync.replicas", ConfigValue::Int(condition.min_isr as i64))
                .with("unclean.leader.election.enable", condition.is_unclean),
        ];
        scenario
            .settings
            .retain(|name, _| name != FLUSH && name != "log.flush.interval.messages");
        if condition.is_flushed {
            scenario.topics[0].config.insert(FLUSH.to_owned(), ConfigValue::Int(1));
        }
        scenario.properties = vec!["no-acked-loss".to_owned()];
        scenario.state = self.state();
        scenario.script = self.script(plan);
        scenario
    }

    /// Returns the outage of the table, as a controller of this release has it.
    fn state(&self) -> StartState {
        if self.down().is_empty() {
            return StartState::default();
        }
        let (condition, awaited) = (self.condition, &self.condition.awaited);
        let nodes = |ids: &[u32]| -> Vec<NodeId> { ids.iter().copied().map(NodeId).collect() };
        let mut start = PartitionStart {
            leader: nodes(condition.live()).first().copied(),
            isr: nodes(&[condition.live(), &awaited.isr].concat()),
            ..PartitionStart::default()
        };
        if self.release.has_elr && !self.accepts_writes(condition.in_sync) {
            start.elr = nodes(&awaited.elr);
            start.last_known_elr = nodes(&awaited.last_known_elr);
        } else if start.isr.is_empty() {
            // Without an ELR, the last leader stays in the ISR.
            let complete = awaited.complete();
            let last = awaited.last_known_elr.iter().filter(|id| complete.contains(id));
            start.isr.extend(last.chain(&complete).next().copied().map(NodeId));
        }
        let partitions = BTreeMap::from([(PartitionIndex(self.name().1), start)]);
        StartState {
            down: nodes(self.down()),
            stopped: Vec::new(),
            partitions: BTreeMap::from([(self.name().0.to_owned(), partitions)]),
            stuck_followers: true,
        }
    }

    /// Returns the name of the topic, and the number of the partition.
    pub(crate) fn name(&self) -> (&str, u32) {
        let parts = self.partition.rsplit_once('-');
        let named = parts.and_then(|(topic, number)| Some((topic, number.parse().ok()?)));
        named.unwrap_or((self.partition, 0))
    }

    fn script(&self, plan: &Plan) -> Vec<Event> {
        let mut script = vec![settle(None)];
        let in_sync = self.condition.in_sync;
        script.extend(self.write(in_sync, "after-0-faults".to_owned()));
        if !self.accepts_writes(in_sync) && self.down().is_empty() {
            // A partition that never meets its `min.insync.replicas` has records to lose, too.
            script.extend([self.produce("earlier".to_owned(), Acks::One), settle(None)]);
        }
        for (at, fault) in plan.faults.iter().enumerate() {
            let failed = at + 1;
            if in_sync == 0 {
                // The broker is down. A wipe happens at its return, and a power loss needs a process.
                let power = [start(fault.broker, Disk::Kept), stop(fault.broker, StopKind::PowerLoss)];
                script.extend(power.into_iter().filter(|_| fault.kind == FaultKind::Power));
                continue;
            }
            let stopping = stop(fault.broker, stop_kind(fault.kind));
            if at == 0 {
                script.extend(self.during_write(vec![stopping]));
            } else {
                script.push(stopping);
            }
            if plan.pace == FaultSpacing::Settled || failed == plan.faults.len() {
                script.push(settle(Some(format!("after-{failed}"))));
                script.extend(self.write(in_sync - failed, format!("after-{failed}-faults")));
            }
        }
        for broker in &plan.returning {
            let is_wiped = |fault: &Fault| fault.broker == *broker && fault.kind == FaultKind::Wipe;
            let disk = if plan.faults.iter().any(is_wiped) {
                Disk::Wiped
            } else {
                Disk::Kept
            };
            script.extend([start(*broker, disk), settle(None)]);
        }
        script
    }

    /// Returns a write with so many in-sync replicas, if it is accepted.
    pub(crate) fn write(&self, in_sync: usize, value: String) -> impl IntoIterator<Item = Event> + use<> {
        let events = self
            .accepts_writes(in_sync)
            .then(|| [self.produce(value, Acks::All), settle(None)]);
        events.into_iter().flatten()
    }

    pub(crate) fn produce(&self, value: String, acks: Acks) -> Event {
        let (topic, number) = self.name();
        Event::Produce {
            client: None,
            topic: topic.to_owned(),
            partition: PartitionIndex(number),
            value,
            acks,
            at: None,
        }
    }

    /// Lets faults happen while a record is on its way from the first leader to its followers, unless the producer waits for them.
    /// The record has `acks=1` also for a producer with `acks=0`, whose losses no ledger shows.
    pub(crate) fn during_write(&self, faults: Vec<Event>) -> Vec<Event> {
        let ([leader, followers @ ..], Acks::One | Acks::None) = (self.condition.live(), self.condition.acks) else {
            return faults;
        };
        let latency = |micros| {
            followers.iter().map(move |id| Event::SlowLink {
                between: (NodeId(*leader), NodeId(*id)),
                by: TimeSpan::from_micros(micros),
                at: None,
            })
        };
        let write = self.produce("unreplicated".to_owned(), Acks::One);
        latency(LATE_FETCH_US)
            .chain([write])
            .chain(faults)
            .chain(latency(0))
            .collect()
    }

    pub(crate) fn stage(&self, played: &Played, values: &[Value]) -> Availability {
        let world = world_at(played, values);
        let view = View::new(&played.built, &world, Seen::ByController);
        let live = view.live_brokers();
        let is_live = |id: &models::terms::ids::BrokerId| live.contains(id);
        let state = view.partitions().next().map(|(_, state)| state);
        let has_leader = state.is_some_and(|state| state.leader.as_ref().is_some_and(is_live));
        let in_sync = state.map_or(0, |state| state.isr.iter().filter(|id| is_live(id)).count());
        Availability {
            has_leader,
            accepts_writes: has_leader && self.accepts_writes(in_sync),
        }
    }
}

/// Returns the trace of a scenario that loses a record, without the steps that this does not need.
pub(crate) fn trace_of_loss(mut scenario: Scenario) -> Result<TraceFile, Refusal> {
    // The steps of a replay call the records by these names.
    let mut number = 0;
    for event in &mut scenario.script {
        if let Event::Produce { value, .. } = event {
            number += 1;
            *value = format!("m{number}");
        }
    }
    let played = play_at_worst(&scenario)?;
    match &played.violation {
        Some(violation) => trace(&played, Effect::Violation(violation)),
        None if lacks_earlier_record(&played, played.world().values()) => {
            trace(&played, Effect::State(&|values| lacks_earlier_record(&played, values)))
        }
        None => played.trace(),
    }
}

pub(crate) fn world_at<'p>(played: &'p Played, values: &[Value]) -> World<'p> {
    let mut world = World::new(&played.built.config);
    world.set_values(values.to_vec());
    world
}

fn has_record(world: &World<'_>, broker: NodeId, offset: Offset, record: RecordId) -> bool {
    matches!(world.get(Slot::Log(broker, ONLY)), Value::Log(log) if can_read(world, ONLY, log, offset, record))
}

/// Returns true if each acknowledged record is on the disk of some replica.
fn has_all_records(played: &Played) -> bool {
    let world = played.world();
    let promises = ledger(world.get(Slot::Ledger)).promises(ONLY);
    let by_all = promises.acked.iter().map(|(offset, promise)| (offset, &promise.record));
    by_all.chain(&promises.acked_alone).all(|(offset, record)| {
        world
            .config()
            .broker_ids()
            .any(|id| has_record(&world, id, *offset, *record))
    })
}

fn complete_replicas(played: &Played, values: &[Value]) -> Vec<u32> {
    let world = world_at(played, values);
    let acknowledged = &ledger(world.get(Slot::Ledger)).promises(ONLY).acked;
    let has_all = |id: &NodeId| {
        acknowledged
            .iter()
            .all(|(offset, promise)| has_record(&world, *id, *offset, promise.record))
    };
    played
        .built
        .config
        .broker_ids()
        .filter(has_all)
        .map(|id| id.0)
        .collect()
}

/// Returns true if the partition began with a record that no log has now.
fn lacks_earlier_record(played: &Played, values: &[Value]) -> bool {
    let earlier = earlier_record(ONLY);
    let has_it = |value: &Value| match value {
        Value::Log(log) => log.at(log.start()).is_some_and(|(record, _)| record == earlier),
        _ => false,
    };
    !played.scenario.state.is_settled() && !values.iter().any(has_it)
}

fn trace(played: &Played, effect: Effect<'_>) -> Result<TraceFile, Refusal> {
    let Some(shorter) = shrink(&played.built, &played.decisions, effect) else {
        return played.trace();
    };
    TraceFile::record(&Run {
        scenario: &played.scenario,
        pace: models::config::TimeModel::Clock,
        seed: played.seed,
        decisions: &shorter.decisions,
        violation: shorter.violation.as_ref(),
    })
}

fn stop_kind(kind: FaultKind) -> StopKind {
    match kind {
        FaultKind::Stop => StopKind::Clean,
        FaultKind::Kill | FaultKind::Wipe => StopKind::Kill,
        FaultKind::Power => StopKind::PowerLoss,
    }
}

pub(crate) fn start(broker: u32, disk: Disk) -> Event {
    Event::Start {
        broker: NodeId(broker),
        disk,
        at: None,
    }
}

pub(crate) fn stop(broker: u32, how: StopKind) -> Event {
    Event::Stop {
        broker: NodeId(broker),
        how,
        at: None,
    }
}

pub(crate) fn settle(label: Option<String>) -> Event {
    Event::Settle { label, at: None }
}
