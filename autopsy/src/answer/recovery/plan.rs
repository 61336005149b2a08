//! Chooses the steps one after the other: first for the quorum, then for the leaders, and then for the other replicas.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use models::terms::ids::{BrokerId, Brokers};

use super::rehearsal::{Action, Harm, Rehearsal};
use super::situation::{Need, Situation};
use super::stage::{Shape, Stage};
use crate::judge::brokers_where;

/// Maximum number of stopped voters whose subsets are tried.
const VOTERS_MAX: usize = 7;

/// A step that has done no harm, with its effects. Partitions are indexes of shapes.
pub(super) struct Step {
    pub action: Action,
    pub brings_quorum: bool,
    /// The partitions that get a leader, each with the simulated brokers that lead it in any variant.
    pub led: Vec<(usize, Brokers)>,
    /// The partitions that accept writes again.
    pub accepting: Vec<usize>,
    /// The partitions whose ISR grows.
    pub strengthened: Vec<usize>,
    /// Whether it comes after all partitions have got their leaders.
    pub is_repair: bool,
}

/// A step that would be needed, and that does harm.
pub(super) struct Refusal {
    pub action: Action,
    pub harm: Harm,
}

pub(super) struct Plan {
    pub stage: Stage,
    /// False if the simulated cluster could not take the state of the real one.
    pub is_played: bool,
    pub steps: Vec<Step>,
    /// The partitions for which no harmless step was found.
    pub stuck: Vec<usize>,
    /// The steps that were tried for them, for the quorum, or for a replica.
    pub refusals: Vec<Refusal>,
    /// The partitions whose reassignment can be cancelled if its new broker does not come back.
    pub cancellable: Vec<usize>,
}

impl Plan {
    pub fn of(situation: &Situation<'_>) -> Self {
        let stage = Stage::of(situation);
        let withheld = &situation.undecided() | &situation.unexplored();
        let absent = &situation.absent() - &withheld;
        let has_work = |(shape, _): &(Shape, _)| shape.is_endless || !shape.best.is_empty();
        let is_needed = !absent.is_empty() || stage.shapes.iter().any(has_work);
        let rehearsal = is_needed.then(|| Rehearsal::begin(situation, &stage)).flatten();
        let is_played = !is_needed || rehearsal.is_some();
        let planned = rehearsal.map(|rehearsal| {
            let mut planner = Planner {
                situation,
                stage: &stage,
                rehearsal,
                absent,
                steps: Vec::new(),
                refusals: Vec::new(),
                is_repairing: false,
            };
            let cancellable = planner.cancellable();
            let stuck = planner.run();
            (planner.steps, stuck, planner.refusals, cancellable)
        });
        let (steps, stuck, refusals, cancellable) = planned.unwrap_or_default();
        Self {
            stage,
            is_played,
            steps,
            stuck,
            refusals,
            cancellable,
        }
    }

    /// Returns the brokers that are started, before the repairs, as the best replica of a partition.
    pub fn leading_starts(&self) -> Vec<BrokerId> {
        let best = self.stage.shapes.iter().flat_map(|(shape, _)| &shape.best);
        let best: BTreeSet<BrokerId> = best.map(|id| self.stage.real(*id)).collect();
        let started = self
            .steps
            .iter()
            .filter(|step| !step.is_repair)
            .flat_map(|step| match &step.action {
                Action::Start(nodes) => &nodes[..],
                Action::Stop(_) | Action::Reassign(_) | Action::Elect(_) | Action::Cancel(_) => &[],
            });
        started.copied().filter(|id| best.contains(id)).collect()
    }

    /// Returns the running brokers that a step stops or restarts.
    pub fn stopped(&self, situation: &Situation<'_>) -> BTreeSet<BrokerId> {
        let touched = self.steps.iter().flat_map(|step| match &step.action {
            Action::Start(nodes) => &nodes[..],
            Action::Stop(id) => std::slice::from_ref(id),
            Action::Reassign(_) | Action::Elect(_) | Action::Cancel(_) => &[],
        });
        touched.copied().filter(|id| situation.runs(*id)).collect()
    }

    /// Returns the subjects that get an unclean election, or for which no harmless step was found.
    pub fn forced(&self) -> impl Iterator<Item = usize> {
        let elected = self.steps.iter().flat_map(|step| match &step.action {
            Action::Elect(shapes) => &shapes[..],
            Action::Start(_) | Action::Stop(_) | Action::Reassign(_) | Action::Cancel(_) => &[],
        });
        elected
            .chain(&self.stuck)
            .flat_map(|at| self.stage.shapes[*at].1.iter().copied())
    }
}

struct Planner<'p> {
    situation: &'p Situation<'p>,
    stage: &'p Stage,
    rehearsal: Rehearsal<'p>,
    /// The real nodes that may be started, and that no step has started yet.
    absent: BTreeSet<BrokerId>,
    steps: Vec<Step>,
    refusals: Vec<Refusal>,
    is_repairing: bool,
}

impl<'p> Planner<'p> {
    /// Takes all steps. Returns the partitions that are left without a leader.
    fn run(&mut self) -> Vec<usize> {
        if !self.rehearsal.has_quorum() && !self.start_majority() {
            return Vec::new();
        }
        // Each step starts an absent node or gives a partition its leader. A node is stopped only together with such a start.
        for _ in 0..=self.situation.presence.len() + self.stage.shapes.len() {
            self.refusals.clear();
            let has_advanced = self.start_best(true) || self.elect() || self.start_best(false) || self.stop_and_start();
            if !has_advanced {
                break;
            }
        }
        let stuck = self.leaderless();
        for at in &stuck {
            for id in &self.shape(*at).replicas {
                self.absent.remove(&self.stage.real(*id));
            }
        }
        self.is_repairing = true;
        for id in self.absent.clone() {
            self.take(&[Action::Start([id].into_iter().collect())]);
        }
        self.restore_assignments();
        let endless = self.shapes(|shape| shape.is_endless);
        if !endless.is_empty() {
            self.take(&[Action::Cancel(endless)]);
        }
        stuck
    }

    fn shape(&self, at: usize) -> &'p Shape {
        &self.stage.shapes[at].0
    }

    fn shapes(&self, is_wanted: impl Fn(&Shape) -> bool) -> Vec<usize> {
        (0..self.stage.shapes.len())
            .filter(|at| is_wanted(self.shape(*at)))
            .collect()
    }

    fn leaderless(&self) -> Vec<usize> {
        let mut shapes = self.shapes(|shape| !shape.best.is_empty());
        shapes.retain(|at| !self.rehearsal.is_led(*at));
        shapes
    }

    /// Takes these steps if none of them does harm.
    fn take(&mut self, actions: &[Action]) -> bool {
        let (mut rehearsal, mut steps) = (self.rehearsal.clone(), Vec::new());
        for action in actions {
            let after = rehearsal.after(action).and_then(|after| match action {
                Action::Elect(shapes) if !shapes.iter().all(|at| after.is_led(*at)) => Err(Harm::Fails),
                _ => Ok(after),
            });
            match after {
                Ok(after) => {
                    steps.push(self.step(action, &rehearsal, &after));
                    rehearsal = after;
                }
                Err(harm) => {
                    self.refuse(action.clone(), harm);
                    return false;
                }
            }
        }
        for action in actions {
            match action {
                Action::Start(nodes) => self.absent.retain(|id| !nodes.contains(id)),
                Action::Stop(id) => drop(self.absent.insert(*id)),
                Action::Reassign(_) | Action::Elect(_) | Action::Cancel(_) => {}
            }
        }
        self.rehearsal = rehearsal;
        self.steps.extend(steps);
        true
    }

    fn refuse(&mut self, action: Action, harm: Harm) {
        if self.refusals.iter().all(|refusal| refusal.action != action) {
            self.refusals.push(Refusal { action, harm });
        }
    }

    fn step(&self, action: &Action, before: &Rehearsal<'_>, after: &Rehearsal<'_>) -> Step {
        let in_sync = |rehearsal: &Rehearsal<'_>, at: usize| rehearsal.states(at).map(|state| state.isr.len()).min();
        let mut step = Step {
            action: action.clone(),
            brings_quorum: !before.has_quorum(),
            led: Vec::new(),
            accepting: Vec::new(),
            strengthened: Vec::new(),
            is_repair: self.is_repairing,
        };
        for at in (0..self.stage.shapes.len()).filter(|at| after.is_led(*at)) {
            if !before.is_led(at) {
                let leaders: BTreeSet<BrokerId> = after.leaders(at).flatten().collect();
                step.led.push((at, leaders.into_iter().collect()));
            } else if !before.accepts_writes(at) && after.accepts_writes(at) {
                step.accepting.push(at);
            } else if in_sync(after, at) > in_sync(before, at) {
                step.strengthened.push(at);
            }
        }
        step
    }

    /// Starts all stopped voters with their disks, or else just a majority.
    fn start_majority(&mut self) -> bool {
        let (voters, history) = (self.situation.voters(), self.situation.history);
        let is_able = |id: &BrokerId| self.absent.contains(id) && !history.has_new_disk(*id);
        let able: Brokers = voters.iter().copied().filter(is_able).take(VOTERS_MAX).collect();
        let running = voters.iter().filter(|id| self.situation.runs(**id)).count();
        let needed = (voters.len() / 2 + 1).saturating_sub(running).max(1);
        let all = (1_u32 << able.len()) - 1;
        let fewest = (1..all).filter(|bits| bits.count_ones() as usize == needed);
        let mut subsets = [all].into_iter().chain(fewest).filter(|_| able.len() >= needed);
        subsets.any(|bits| {
            let chosen = able.iter().enumerate().filter(|(at, _)| bits >> at & 1 == 1);
            let nodes: Brokers = chosen.map(|(_, id)| *id).collect();
            // The order in which the new controller fences and registers these brokers is a race.
            let racing = self.leaderless().into_iter().find_map(|at| {
                let shape = self.shape(at);
                let is_racing = |id: &&BrokerId| nodes.contains(id) && shape.start.isr.contains(id);
                Some(Harm::Elects(at, *shape.unfit.iter().find(is_racing)?))
            });
            match racing {
                Some(harm) => {
                    self.refuse(Action::Start(nodes), harm);
                    false
                }
                None => self.take(&[Action::Start(nodes)]),
            }
        })
    }

    /// Returns the absent brokers with the best log of a partition, the most useful one first.
    fn best_absent(&self, must_be_eligible: bool) -> Vec<BrokerId> {
        let mut helped: BTreeMap<BrokerId, usize> = BTreeMap::new();
        for at in self.leaderless() {
            let (shape, subjects) = &self.stage.shapes[at];
            let eligible = &self.situation.subjects[subjects[0]].eligible;
            let stopped = shape.best.iter().filter(|id| !self.rehearsal.runs(**id));
            for id in stopped.map(|id| self.stage.real(*id)) {
                if self.absent.contains(&id) && (!must_be_eligible || eligible.contains(&id)) {
                    *helped.entry(id).or_default() += subjects.len();
                }
            }
        }
        let mut brokers: Vec<BrokerId> = helped.keys().copied().collect();
        brokers.sort_by_key(|id| (self.situation.history.has_failed(*id), Reverse(helped[id])));
        brokers
    }

    fn start_best(&mut self, must_be_eligible: bool) -> bool {
        let mut brokers = self.best_absent(must_be_eligible).into_iter();
        brokers.any(|id| self.take(&[Action::Start([id].into_iter().collect())]))
    }

    /// Forces the election of all partitions whose best replica runs, or else of one of them.
    fn elect(&mut self) -> bool {
        let mut shapes = self.leaderless();
        shapes.retain(|at| self.shape(*at).best.iter().any(|id| self.rehearsal.runs(*id)));
        let singles = shapes.iter().map(|at| vec![*at]).filter(|_| shapes.len() > 1);
        let mut groups = [shapes.clone()]
            .into_iter()
            .filter(|all| !all.is_empty())
            .chain(singles);
        groups.any(|shapes| {
            let orders: Vec<(usize, Brokers)> = shapes
                .iter()
                .filter_map(|at| Some((*at, self.better_order(*at)?)))
                .collect();
            let reorder = (!orders.is_empty()).then_some(Action::Reassign(orders));
            self.take(&reorder.into_iter().chain([Action::Elect(shapes)]).collect::<Vec<_>>())
        })
    }

    /// Returns the running replicas with the best ones first, if an unclean election would take another one now.
    ///
    /// Kafka's tool refuses a broker that is down, so those replicas leave the assignment until they are back.
    fn better_order(&self, at: usize) -> Option<Brokers> {
        let shape = self.shape(at);
        let mut running = brokers_where(&shape.replicas, |id| self.rehearsal.runs(*id));
        let is_wrong = !shape.best.contains(running.first()?);
        let is_moving = !shape.start.adding.is_empty() || !shape.start.removing.is_empty();
        running.sort_by_key(|id| !shape.best.contains(id));
        (is_wrong && !is_moving).then_some(running)
    }

    /// Stops a running broker that the start of the best one would make the leader, as the last known leader with a shorter log.
    fn stop_and_start(&mut self) -> bool {
        let pairs = self
            .refusals
            .iter()
            .filter_map(|refusal| match (&refusal.action, &refusal.harm) {
                (Action::Start(_) | Action::Elect(_), Harm::Elects(_, id)) if self.rehearsal.runs(*id) => {
                    Some([Action::Stop(self.stage.real(*id)), refusal.action.clone()])
                }
                _ => None,
            });
        let is_new = |pair: &[Action; 2]| self.steps.iter().all(|step| step.action != pair[0]);
        let pairs: Vec<[Action; 2]> = pairs.filter(is_new).collect();
        pairs.iter().any(|pair| self.take(pair))
    }

    fn restore_assignments(&mut self) {
        let reordered = self.steps.iter().flat_map(|step| match &step.action {
            Action::Reassign(orders) => &orders[..],
            Action::Start(_) | Action::Stop(_) | Action::Elect(_) | Action::Cancel(_) => &[],
        });
        let original = reordered.map(|(at, _)| (*at, self.shape(*at).replicas.clone()));
        let is_back = |(_, replicas): &(usize, Brokers)| replicas.iter().all(|id| self.rehearsal.runs(*id));
        let orders: Vec<(usize, Brokers)> = original.filter(is_back).collect();
        if !orders.is_empty() {
            self.take(&[Action::Reassign(orders)]);
        }
    }

    /// Returns the partitions whose reassignment waits for a stopped broker, if a cancellation does no harm now.
    fn cancellable(&self) -> Vec<usize> {
        let mut shapes =
            self.shapes(|shape| !shape.is_endless && shape.start.adding.iter().any(|id| !self.rehearsal.runs(*id)));
        shapes.retain(|at| self.situation.subjects[self.stage.shapes[*at].1[0]].need == Need::Nothing);
        let is_harmless = !shapes.is_empty() && self.rehearsal.after(&Action::Cancel(shapes.clone())).is_ok();
        if is_harmless { shapes } else { Vec::new() }
    }
}
