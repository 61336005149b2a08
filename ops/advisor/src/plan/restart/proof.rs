//! Plays a plan on simulated clusters with continuous writes, and checks all of its partitions.

use std::collections::{BTreeMap, BTreeSet};

use models::Kafka;
use models::fact::Fact;
use models::message::Msg;
use models::state::slots::Slot;
use models::terms::Code;
use models::world::{authority, authority_slot};
use sim_cluster::Cluster;
use sim_cluster::view::Seen;
use sim_core::trace::perform;
use sim_core::{Op, Scratch, Span};
use sim_formats::build::{ClusterSetup, Refusal, build_session};
use sim_formats::scenario::schema::{Client, Control, Scenario, Topic};
use sim_formats::scenario::settings::without_short_periods;
use sim_tools::command::process::ProcessChange;
use sim_tools::ids::NodeId;

use super::super::{Layout, Partition};
use super::schedule::{Plan, Reason, Round};

/// Maximum number of partitions that are played together, on a cluster with all of their brokers.
const PARTITIONS_MAX: usize = 12;
/// Maximum number of brokers of such a cluster.
const BROKERS_MAX: usize = 9;
/// The number of records that a producer sends in a round. It sends ten in a second.
const RECORDS_OF_ROUND: u32 = 400;
/// The interval at which an operator looks at the cluster.
const LOOK: Span = Span::from_ms(200);
/// Maximum number of these looks.
const LOOKS_MAX: usize = 900;

/// The result of a simulated restart.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Proof {
    /// Number of partitions that were played.
    pub partitions: usize,
    /// Whether they stand for all partitions that behave alike.
    pub is_sample: bool,
    /// Number of acknowledged records.
    pub acknowledged: u64,
    /// Number of writes that were refused because of too few in-sync replicas, or failed.
    pub refused: u64,
    /// The partitions that had too few in-sync replicas.
    pub below: BTreeSet<String>,
    /// The partitions whose replicas did not all return.
    pub stuck: BTreeSet<String>,
    /// The longest time without a leader.
    pub leaderless_max: Span,
}

impl Proof {
    /// Returns true if no write was refused, and no partition had too few in-sync replicas.
    pub fn holds(&self) -> bool {
        self.refused == 0 && self.below.is_empty() && self.stuck.is_empty()
    }

    fn add(&mut self, other: Self) {
        self.partitions += other.partitions;
        self.acknowledged += other.acknowledged;
        self.refused += other.refused;
        self.below.extend(other.below);
        self.stuck.extend(other.stuck);
        self.leaderless_max = self.leaderless_max.max(other.leaderless_max);
    }
}

/// Plays a plan. `base` has the preset, the control plane and the settings of the cluster.
///
/// Partitions of the same shape have the same replicas in sync, and their replicas restart in the same order. Of a large
/// cluster, one partition of each shape is played, on a cluster of its own.
///
/// # Errors
/// If the cluster cannot be simulated.
pub fn prove(base: &Scenario, layout: &Layout, plan: &Plan) -> Result<Proof, Refusal> {
    let blocked: BTreeSet<usize> = plan.blocked.iter().map(|one| one.partition).collect();
    let indexes: Vec<usize> = (0..layout.partitions.len())
        .filter(|at| !blocked.contains(at))
        .collect();
    let is_whole = |one: &Partition| one.isr.len() == one.replicas.len() && one.leader.is_some();
    let small = indexes.len() <= PARTITIONS_MAX && layout.brokers.len() <= BROKERS_MAX;
    if small && layout.partitions.iter().all(is_whole) {
        return play(base, layout, plan, &indexes);
    }
    let mut proof = Proof::default();
    let mut shapes = BTreeSet::new();
    for at in indexes {
        if shapes.insert(shape(&layout.partitions[at], plan)) {
            proof.add(play(base, layout, plan, &[at])?);
        }
    }
    proof.is_sample = true;
    Ok(proof)
}

/// The part of a partition and a plan that decides the course of a restart.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Shape {
    /// For each replica: the order of its round among those of the partition, and whether the replica is in sync.
    replicas: Vec<(Option<usize>, bool)>,
    min_isr: usize,
    has_leader: bool,
}

fn shape(partition: &Partition, plan: &Plan) -> Shape {
    let round = |id: &u32| {
        plan.rounds
            .iter()
            .position(|one| one.restart.contains(id) || one.start.contains(id))
    };
    let of_replicas: Vec<Option<usize>> = partition.replicas.iter().map(round).collect();
    let order: BTreeSet<usize> = of_replicas.iter().flatten().copied().collect();
    let rank = |round: usize| order.range(..round).count();
    let replicas = partition.replicas.iter().zip(of_replicas);
    Shape {
        replicas: replicas
            .map(|(id, round)| (round.map(rank), partition.isr.contains(id)))
            .collect(),
        min_isr: partition.min_isr.min(partition.replicas.len()),
        has_leader: partition.leader.is_some(),
    }
}

/// Plays a plan on a cluster with these partitions.
fn play(base: &Scenario, layout: &Layout, plan: &Plan, indexes: &[usize]) -> Result<Proof, Refusal> {
    if indexes.is_empty() {
        return Ok(Proof::default());
    }
    let partitions: Vec<&Partition> = indexes.iter().map(|at| &layout.partitions[*at]).collect();
    let scenario = scenario(base, &partitions, plan);
    let built = build_session(&scenario)?;
    let mut operator = Operator {
        cluster: Cluster::open(&built, &scenario, 0),
        partitions: &partitions,
        down: BTreeSet::new(),
        left_out: &plan.left_out,
        stuck: BTreeSet::new(),
    };
    operator.begin(layout);
    let mut begin = (operator.cluster.decisions().len(), operator.cluster.now());
    let brokers: BTreeSet<u32> = scenario.brokers.iter().map(|id| id.0).collect();
    let is_writable = |one: &&Partition| one.leader.is_some() && one.isr.len() >= one.min_isr.min(one.replicas.len());
    let mut is_writable = partitions.iter().all(is_writable);
    let catch_up = Round {
        start: plan.lagging.clone(),
        restart: Vec::new(),
        reason: Reason::First,
    };
    for round in std::iter::once(&catch_up).chain(&plan.rounds) {
        if !operator.restart(round, &brokers) {
            continue;
        }
        // Writes that the cluster refuses before the first round do not count.
        if !std::mem::replace(&mut is_writable, true) {
            begin = (operator.cluster.decisions().len(), operator.cluster.now());
        }
    }
    operator.elect_preferred_leaders();
    operator.cluster.wait(Span::from_s(2));
    let since = |outage: &&sim_cluster::Outage| {
        outage
            .to
            .is_none_or(|to| to > begin.1.saturating_since(operator.cluster.guide().begin()))
    };
    let outages = operator.cluster.guide().lasting_outages();
    let lasted = |outage: &sim_cluster::Outage| outage.to.map(|to| Span::from_us(to.as_us() - outage.from.as_us()));
    let longest = outages.iter().filter(since).filter_map(lasted).max();
    let mut proof = replay_and_check(&built, &operator, begin.0);
    proof.leaderless_max = longest.unwrap_or(Span::ZERO);
    proof.stuck = operator.stuck;
    Ok(proof)
}

/// Returns a scenario with a topic and a producer for each partition.
fn scenario(base: &Scenario, partitions: &[&Partition], plan: &Plan) -> Scenario {
    let brokers: BTreeSet<u32> = partitions.iter().flat_map(|one| one.replicas.iter().copied()).collect();
    let control = match &base.control {
        Control::KraftCombined { nodes } if nodes.iter().all(|node| brokers.contains(&node.0)) => base.control.clone(),
        Control::Kraft { .. } | Control::KraftCombined { .. } | Control::ZooKeeper { .. } => {
            crate::rules::smallest_control(base, brokers.iter().max().map_or(0, |id| id.saturating_add(1)))
        }
    };
    let mut scenario = Scenario::new("restart", control, brokers);
    crate::rules::copy_rules(base, &mut scenario);
    scenario.settings = without_short_periods(&base.settings);
    scenario.properties = vec!["no-acked-loss".to_owned()];
    let records = RECORDS_OF_ROUND * (plan.rounds.len().min(8) as u32 + 1);
    for (number, partition) in partitions.iter().enumerate() {
        let name = format!("t{number}");
        let topic = Topic::new(&name, [partition.replicas.iter().copied()]);
        scenario
            .topics
            .push(topic.with("min.insync.replicas", partition.min_isr as i64));
        scenario
            .clients
            .push(Client::producer(&format!("c{number}"), &name, records));
    }
    scenario
}

/// An operator who follows the plan.
struct Operator<'c> {
    cluster: Cluster<'c>,
    partitions: &'c [&'c Partition],
    /// The brokers that are down.
    down: BTreeSet<u32>,
    /// The brokers that stay down.
    left_out: &'c [u32],
    stuck: BTreeSet<String>,
}

impl Operator<'_> {
    /// Kills the brokers of replicas that are out of sync, then those of partitions without a leader.
    fn begin(&mut self, layout: &Layout) {
        let behind: Vec<u32> = self.partitions.iter().flat_map(|one| one.out_of_sync()).collect();
        self.kill(&behind);
        let leaderless = self.partitions.iter().filter(|one| one.leader.is_none());
        let last: Vec<u32> = leaderless
            .flat_map(|one| one.isr.iter().filter(|id| layout.down.contains(id)).copied())
            .collect();
        self.kill(&last);
    }

    fn kill(&mut self, brokers: &[u32]) {
        for id in brokers {
            self.cluster.change(NodeId(*id), ProcessChange::Kill);
            self.down.insert(*id);
        }
        if !brokers.is_empty() {
            self.wait_until(|operator| operator.lagging_partitions().is_empty());
        }
    }

    /// Stops the brokers of a round together, starts them, and waits until their replicas are in sync. Returns false if none of
    /// them is in the cluster.
    fn restart(&mut self, round: &Round, brokers: &BTreeSet<u32>) -> bool {
        let restart = round
            .restart
            .iter()
            .filter(|id| brokers.contains(id) && !self.down.contains(id));
        let restart: Vec<u32> = restart.copied().collect();
        let starts = |id: &&u32| {
            if round.start.is_empty() {
                round.restart.contains(id)
            } else {
                // Other replicas catch up as soon as these brokers are back.
                !self.left_out.contains(id)
            }
        };
        let start: Vec<u32> = self.down.iter().filter(starts).copied().collect();
        if restart.is_empty() && start.is_empty() {
            return false;
        }
        for id in &restart {
            self.cluster.change(NodeId(*id), ProcessChange::Stop);
        }
        self.wait_until(|operator| restart.iter().all(|id| !operator.cluster.runs(NodeId(*id))));
        for id in restart.iter().chain(&start) {
            self.cluster.change(NodeId(*id), ProcessChange::Start);
            self.down.remove(id);
        }
        self.wait_until(|operator| operator.lagging_partitions().is_empty());
        self.stuck.extend(self.lagging_partitions());
        true
    }

    /// Moves the leaders back, which a plan does once, after its last round.
    fn elect_preferred_leaders(&mut self) {
        let elected = self
            .cluster
            .submit("kafka-leader-election --election-type preferred --all-topic-partitions");
        elected.expect("all releases in the simulator have preferred elections");
        self.cluster.wait(Span::from_s(1));
    }

    fn wait_until(&mut self, is_done: impl Fn(&Self) -> bool) {
        for _ in 0..LOOKS_MAX {
            if is_done(self) {
                return;
            }
            self.cluster.wait(LOOK);
        }
    }

    /// Returns the partitions whose ISR differs from the replicas on running brokers.
    fn lagging_partitions(&self) -> Vec<String> {
        let view = self.cluster.view(Seen::ByController);
        let states: BTreeMap<String, BTreeSet<u32>> = view
            .partitions()
            .map(|(name, state)| (name.topic, state.isr.iter().map(|id| id.0).collect()))
            .collect();
        let is_missing = |(number, one): &(usize, &&Partition)| {
            let up = &BTreeSet::from_iter(one.replicas.iter().copied()) - &self.down;
            !up.is_empty() && states.get(&format!("t{number}")) != Some(&up)
        };
        let missing = self.partitions.iter().enumerate().filter(is_missing);
        missing.map(|(_, one)| one.name.clone()).collect()
    }
}

/// Repeats the run, counts the writes from a step on, and looks for partitions below their minimum.
fn replay_and_check(built: &ClusterSetup, operator: &Operator<'_>, begin: usize) -> Proof {
    let mut proof = Proof {
        partitions: operator.partitions.len(),
        ..Proof::default()
    };
    let mut world = built.initial();
    let mut scratch: Scratch<Kafka> = Scratch::default();
    let place = world
        .slots()
        .iter()
        .position(|slot: &Slot| *slot == authority_slot(&built.config));
    for (step, decision) in operator.cluster.decisions().iter().enumerate() {
        perform(&mut world, decision, &mut scratch).expect("the run fits its own cluster");
        if step < begin {
            continue;
        }
        for (_, op) in &scratch.ops {
            match op {
                Op::Record(_, Fact::Acked { records, .. }) => proof.acknowledged += records.len() as u64,
                Op::Record(_, Fact::GaveUp { .. }) => proof.refused += 1,
                Op::Push(Msg::Produced {
                    result: Err(Code::NotEnoughReplicas | Code::NotEnoughReplicasAfterAppend),
                    ..
                }) => proof.refused += 1,
                _ => {}
            }
        }
        if place.is_some_and(|place| scratch.touched.contains(&place)) {
            for (partition, state) in authority(&world).partitions() {
                let topic = &built.config.topic_of(partition).name;
                let one = topic.strip_prefix('t').and_then(|number| number.parse::<usize>().ok());
                let Some(one) = one.and_then(|number| operator.partitions.get(number)) else {
                    continue;
                };
                if state.isr.len() < one.min_isr.min(one.replicas.len()) {
                    proof.below.insert(one.name.clone());
                }
            }
        }
    }
    proof
}
