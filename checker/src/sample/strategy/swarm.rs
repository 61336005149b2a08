//! Swarm sampling: each run draws its own fault kinds and weights, so that different runs behave differently.
//! After Groce et al., "Swarm testing" (ISSTA 2012).

use models::Kafka;
use models::config::Config;
use models::state::slots::Slot;
use models::terms::faults::Fault;
use models::terms::ids::Node;
use models::terms::{Event, Lane, Timer};
use rustc_hash::FxHashMap;
use sim_core::{Action, Candidate, Enabled, Purpose, Sampler, Selected, Stream};

/// Number of action classes with their own weight.
const CLASSES: usize = 12;
/// Maximum number of node pairs with their own connection weight.
const PAIRS_MAX: usize = 1 << 17;
/// Maximum number of steps before the first fault.
const CALM_MAX: u64 = 48;

/// Possible weights of a fault kind in one run.
const FAULT_WEIGHTS: &[u32] = &[0, 256, 1024, 4096];

/// Weights of one run.
pub struct Swarm {
    classes: [u32; CLASSES],
    faults: Vec<u32>,
    /// Index of each node in `nodes`.
    places: Places,
    nodes: Vec<u32>,
    /// Weight of each pair of nodes, ordered by sender. Empty in clusters with too many pairs.
    lanes: Vec<u32>,
    /// The sum of the weights of each slot's candidates, by the index of the slot. Empty if all must be weighed again.
    sums: Vec<u64>,
    total: u64,
    /// First step at which faults can happen. Real faults come in bursts.
    calm_until: u64,
    step: u64,
}

impl Swarm {
    /// Draws the weights of one run.
    pub fn new(config: &Config, seed: u64) -> Self {
        let mut stream = Stream::new(seed, Purpose::Faults);
        let mut draw = |table: &[u32]| *stream.pick(table).expect("a table of weights is not empty");
        let mut classes = [0; CLASSES];
        classes.iter_mut().for_each(|weight| *weight = draw(&[1, 4, 16, 64]));
        // Fault kinds from `Snapshot` on are drawn last, so that older seeds keep their runs.
        let (early, late) = Fault::ALL.split_at(Fault::Snapshot as usize);
        let mut faults: Vec<u32> = early.iter().map(|_| draw(FAULT_WEIGHTS)).collect();
        let places = Places::of(config);
        let nodes: Vec<u32> = config.nodes().map(|_| draw(&[1, 4, 16])).collect();
        let pairs = Some(nodes.len().pow(2)).filter(|pairs| *pairs <= PAIRS_MAX);
        let lanes = (0..pairs.unwrap_or(0)).map(|_| draw(&[1, 8, 8, 8])).collect();
        let calm_until = if stream.below(4) == 0 {
            0
        } else {
            stream.below(CALM_MAX)
        };
        faults.extend(late.iter().filter_map(|_| stream.pick(FAULT_WEIGHTS).copied()));
        Self {
            classes,
            faults,
            places,
            nodes,
            lanes,
            sums: Vec::new(),
            total: 0,
            calm_until,
            step: 0,
        }
    }

    #[inline]
    fn weight(&self, candidate: &Candidate<Kafka>) -> u32 {
        if let Some(fault) = candidate.spends {
            return if self.step < self.calm_until {
                0
            } else {
                self.faults[fault as usize]
            };
        }
        let (class, node) = class(&candidate.action);
        let place = |node: &Node| self.places.get(*node);
        let node = node.and_then(|node| place(&node));
        let lane = match &candidate.action {
            Action::Deliver(Slot::Queue(from, ..)) => {
                let pair = place(from).zip(node);
                let lane = pair.and_then(|(from, to)| self.lanes.get(from * self.nodes.len() + to));
                lane.copied().unwrap_or(8)
            }
            Action::Deliver(_) | Action::DeliverOverdue(_) | Action::Fire(..) | Action::Command(..) => 8,
            Action::Environment(_) => 8,
        };
        self.classes[class] * node.map_or(4, |place| self.nodes[place]) * lane
    }

    /// Weighs the candidates that have changed since the last step.
    fn weigh(&mut self, enabled: &Enabled<Kafka>) {
        if self.sums.is_empty() || self.step == self.calm_until {
            (self.sums, self.total) = (vec![0; enabled.slots()], 0);
            enabled.busy().for_each(|place| self.weigh_slot(enabled, place));
        } else {
            let renewed = enabled.renewed().iter();
            renewed.for_each(|place| self.weigh_slot(enabled, *place));
        }
    }

    #[inline]
    fn weigh_slot(&mut self, enabled: &Enabled<Kafka>, place: usize) {
        let weights = enabled.of(place).iter().map(|one| u64::from(self.weight(one)));
        let sum = weights.sum();
        self.total = self.total + sum - std::mem::replace(&mut self.sums[place], sum);
    }

    /// Picks any candidate, and ends the calm phase. Only faults are possible, and they are not due yet.
    fn pick_fault(&mut self, candidates: usize, stream: &mut Stream) -> usize {
        self.calm_until = 0;
        self.sums.clear();
        stream.below(candidates as u64) as usize
    }
}

/// Subtracts a weight from a drawn number, and returns true if the number falls within that weight.
#[inline]
fn hits(rest: &mut u64, weight: u64) -> bool {
    rest.checked_sub(weight).map(|less| *rest = less).is_none()
}

/// Number of nodes whose indexes need no hash table.
const COMMON_NODES: usize = 64;

/// The index of each node. Each step looks up the nodes of all candidates.
struct Places {
    common: [Option<u32>; COMMON_NODES],
    others: FxHashMap<Node, u32>,
}

impl Places {
    fn of(config: &Config) -> Self {
        let (mut common, mut others) = ([None; COMMON_NODES], FxHashMap::default());
        for (node, place) in config.nodes().zip(0..) {
            match common.get_mut(row(node)) {
                Some(known) => *known = Some(place),
                None => _ = others.insert(node, place),
            }
        }
        Self { common, others }
    }

    #[inline]
    fn get(&self, node: Node) -> Option<usize> {
        let common = self.common.get(row(node)).copied();
        let place = common.unwrap_or_else(|| self.others.get(&node).copied())?;
        Some(place as usize)
    }
}

/// Returns a unique number for the controller, each broker and each client. It is small for low ids.
#[inline]
fn row(node: Node) -> usize {
    match node {
        Node::Controller => 0,
        Node::Broker(id) => (id.0 as usize).saturating_mul(2).saturating_add(1),
        Node::Client(id) => usize::from(id.0) * 2 + 2,
        Node::ZooKeeper | Node::Voter(_) | Node::Server(_) => COMMON_NODES,
    }
}

/// Returns the class of an action and the node at which it happens.
#[inline]
fn class(action: &Action<Kafka>) -> (usize, Option<Node>) {
    match action {
        Action::Deliver(Slot::Queue(_, to, lane)) => match lane {
            Lane::Control | Lane::Session | Lane::Ask | Lane::Answer => (0, Some(*to)),
            Lane::Metadata | Lane::Channel => (1, Some(*to)),
            Lane::Alter(_) => (2, Some(*to)),
            Lane::Fetch(_) => (3, Some(*to)),
            Lane::Client | Lane::Markers | Lane::Verification => (4, Some(*to)),
        },
        Action::Deliver(_) => (3, None),
        Action::DeliverOverdue(_) => (5, None),
        Action::Fire(node, Timer::Session(_)) => (6, Some(*node)),
        Action::Fire(node, Timer::Retry | Timer::FetchBackoff(_) | Timer::ClientRetry) => (7, Some(*node)),
        Action::Fire(node, _) => (8, Some(*node)),
        Action::Command(node, _) => (9, Some(*node)),
        Action::Environment(Event::Start(id)) => (10, Some(Node::Broker(*id))),
        Action::Environment(_) => (11, None),
    }
}

impl Sampler<Kafka> for Swarm {
    fn pick(&mut self, candidates: &[&Candidate<Kafka>], stream: &mut Stream) -> Option<usize> {
        let weights: Vec<u32> = candidates.iter().map(|candidate| self.weight(candidate)).collect();
        let picked = stream.weighted(&weights);
        self.step += 1;
        picked.or_else(|| Some(self.pick_fault(candidates.len(), stream)))
    }

    fn select<'e>(&mut self, enabled: &'e Enabled<Kafka>, stream: &mut Stream) -> Option<Selected<'e, Kafka>> {
        self.weigh(enabled);
        let picked = if self.total == 0 {
            let count = enabled.candidates().count();
            enabled.nth(self.pick_fault(count, stream))
        } else {
            let mut rest = stream.below(self.total);
            let place = enabled.busy().find(|place| hits(&mut rest, self.sums[*place]))?;
            let (last, others) = enabled.of(place).split_last()?;
            let picked = others.iter().find(|one| hits(&mut rest, self.weight(one).into()));
            Some((place, picked.unwrap_or(last)))
        };
        self.step += 1;
        picked
    }
}
