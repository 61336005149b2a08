//! Chooses the steps one after the other: first for the quorum, then for the leaders, and then for the other replicas.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use models::metadata::Assignment;
use models::terms::ids::{BrokerId, Brokers};

use super::rehearsal::{Action, Channel, Harm, Rehearsal};
use super::situation::{Need, Situation, Subject};
use crate::judge::brokers_where;

/// Maximum number of stopped voters whose subsets are tried.
const VOTERS_MAX: usize = 7;
/// Maximum number of other brokers that are tried as the first one, if the most useful one leads to a dead end.
const OPENINGS_MAX: usize = 5;

/// A step that has done no harm, with its effects. Partitions are indexes of subjects.
#[derive(Clone)]
pub(super) struct Step {
    pub action: Action,
    pub brings_quorum: bool,
    /// The partitions that get a leader, each with the brokers that lead it in any variant.
    pub led: Vec<(usize, BTreeSet<BrokerId>)>,
    /// Whether an earlier step gives one of them its leader in some variants.
    pub may_be_needless: bool,
    /// The partitions that accept writes again.
    pub accepting: Vec<usize>,
    /// The partitions whose ISR grows.
    pub strengthened: Vec<usize>,
    /// Whether it comes after all partitions have got their leaders.
    pub is_repair: bool,
}

/// A step that would be needed, and that does harm.
#[derive(Clone)]
pub(super) struct Refusal {
    pub action: Action,
    pub harms: Vec<Harm>,
}

#[derive(Clone, Default)]
pub(super) struct Plan {
    pub steps: Vec<Step>,
    /// The stopped replicas of each partition that need a copy of its best log before any start is harmless.
    pub replacements: BTreeMap<usize, Brokers>,
    /// The partitions for which no harmless step was found.
    pub stuck: Vec<usize>,
    /// The steps that were tried for them, for the quorum, or for a replica.
    pub refusals: Vec<Refusal>,
    /// The partitions whose reassignment can be cancelled if its new broker does not come back.
    pub cancellable: Vec<usize>,
}

impl Plan {
    pub fn of<'p>(situation: &'p Situation<'p>, beginning: &Rehearsal<'p>) -> Self {
        let plan = Self::by_elections(situation, beginning);
        let blocked = plan.blocked(situation);
        let mut replacements = BTreeMap::new();
        let mut replaced = beginning.clone();
        for &at in &blocked {
            let subject = &situation.subjects[at];
            let shorter = brokers_where(&subject.state.replicas, |id| {
                !situation.runs(*id) && !subject.best.contains(id)
            });
            if !subject.best.is_empty() && !shorter.is_empty() {
                replaced.replace_logs(at, &shorter);
                replacements.insert(at, shorter);
            }
        }
        if replacements.is_empty() || Self::by_elections(situation, &replaced).blocked(situation).len() >= blocked.len()
        {
            return plan;
        }
        // A copy by hand can go wrong, so the starts wait until the new segments were compared.
        let is_at_beginning = plan.steps.iter().all(|step| matches!(step.action, Action::TurnOff(..)));
        Self {
            replacements,
            refusals: if is_at_beginning { plan.refusals } else { Vec::new() },
            ..Self::default()
        }
    }

    /// Returns the partitions whose best replica is known, and that these steps leave without a leader.
    fn blocked(&self, situation: &Situation<'_>) -> Vec<usize> {
        if self.ends_with_quorum(situation) {
            return self.stuck.clone();
        }
        (0..situation.subjects.len())
            .filter(|at| !situation.subjects[*at].wanted().is_empty())
            .collect()
    }

    pub(crate) fn ends_with_quorum(&self, situation: &Situation<'_>) -> bool {
        situation.has_quorum() || self.steps.iter().any(|step| step.brings_quorum)
    }

    /// Returns the plan that leaves the files of all logs alone.
    fn by_elections<'p>(situation: &'p Situation<'p>, beginning: &Rehearsal<'p>) -> Self {
        let withheld = &situation.undecided() | &situation.unexplored();
        let mut planner = Planner {
            situation,
            rehearsal: beginning.clone(),
            absent: &situation.absent() - &withheld,
            plan: Self::default(),
            is_repairing: false,
        };
        planner.plan.cancellable = planner.cancellable();
        if beginning.has_quorum || planner.start_majority() || planner.start_majority_with_new_files() {
            planner.turn_off();
            planner = planner.with_most_leaders();
            planner.repair();
        }
        planner.plan.drop_needless_settings(situation, beginning.clone());
        planner.plan
    }

    /// Plays the other steps without any change of a setting, and keeps the change only where it is needed.
    fn drop_needless_settings(&mut self, situation: &Situation<'_>, mut rehearsal: Rehearsal<'_>) {
        let actions = self.steps.iter().map(|step| &step.action);
        let others = actions.filter(|action| !matches!(action, Action::TurnOff(..)));
        let harms = others.flat_map(|action| rehearsal.play(action));
        let mut needed: BTreeSet<usize> = harms.filter_map(|harm| harm.subject()).collect();
        // The choices at a dead end were played with the setting off.
        if !self.refusals.is_empty() {
            needed.extend(self.blocked(situation));
        }
        self.steps.retain_mut(|step| {
            let Action::TurnOff(subjects, _) = &mut step.action else {
                return true;
            };
            // If the setting is known to be on, a broker that comes back by itself would be elected, too.
            subjects.retain(|at| needed.contains(at) || situation.subjects[*at].is_exposed());
            !subjects.is_empty()
        });
    }

    /// Returns the nodes that start before any step but the change of a setting.
    pub(crate) fn opening(&self) -> &[BrokerId] {
        let first = self
            .steps
            .iter()
            .find(|step| !matches!(step.action, Action::TurnOff(..)));
        first.map_or(&[], Step::started)
    }

    /// Returns the brokers that are started, before the repairs, as the best replica of a partition.
    pub(crate) fn leading_starts(&self, situation: &Situation<'_>) -> Vec<BrokerId> {
        let best: BTreeSet<&BrokerId> = situation.subjects.iter().flat_map(Subject::wanted).collect();
        let leading = self.steps.iter().filter(|step| !step.is_repair);
        leading
            .flat_map(Step::started)
            .copied()
            .filter(|id| best.contains(id))
            .collect()
    }

    /// Returns the running brokers that a step stops or restarts.
    pub(crate) fn stopped(&self, situation: &Situation<'_>) -> BTreeSet<BrokerId> {
        let touched = self.steps.iter().flat_map(|step| match &step.action {
            Action::Stop(id) => std::slice::from_ref(id),
            _ => step.started(),
        });
        touched.copied().filter(|id| situation.runs(*id)).collect()
    }

    /// Returns the subjects that get an unclean election, or for which no harmless step was found.
    pub(crate) fn forced(&self) -> impl Iterator<Item = usize> {
        let elected = self.steps.iter().flat_map(|step| match &step.action {
            Action::Elect(subjects) => &subjects[..],
            _ => &[],
        });
        elected.chain(&self.stuck).chain(self.replacements.keys()).copied()
    }
}

impl Step {
    pub(crate) fn started(&self) -> &[BrokerId] {
        if let Action::Start(nodes) = &self.action {
            nodes
        } else {
            &[]
        }
    }
}

#[derive(Clone)]
struct Planner<'p> {
    situation: &'p Situation<'p>,
    rehearsal: Rehearsal<'p>,
    /// The nodes that may be started, and that no step has started yet.
    absent: BTreeSet<BrokerId>,
    plan: Plan,
    is_repairing: bool,
}

fn start(id: BrokerId) -> Action {
    Action::Start([id].into_iter().collect())
}

impl<'p> Planner<'p> {
    /// Returns the planner after the steps that leave the fewest partitions without a leader.
    fn with_most_leaders(self) -> Self {
        let mut best = self.clone();
        best.find_leaders();
        for id in self.best_absent(false).into_iter().take(OPENINGS_MAX) {
            if best.plan.stuck.is_empty() {
                break;
            }
            let mut other = self.clone();
            if other.take(&[start(id)]) {
                other.find_leaders();
                best = std::cmp::min_by_key(best, other, |planner| planner.plan.stuck.len());
            }
        }
        best
    }

    fn find_leaders(&mut self) {
        // This ends, because each round starts an absent node or gives a partition its leader, and no node is stopped twice.
        loop {
            self.plan.refusals.clear();
            if !(self.start_best(true) || self.elect() || self.start_best(false) || self.stop_and_retry()) {
                break;
            }
        }
        self.plan.stuck = self.leaderless();
    }

    fn repair(&mut self) {
        for at in &self.plan.stuck {
            let replicas = &self.situation.subjects[*at].state.replicas;
            self.absent.retain(|id| !replicas.contains(id));
        }
        self.is_repairing = true;
        for id in self.absent.clone() {
            self.take(&[start(id)]);
        }
        self.restore_assignments();
        let endless = self.subjects(|_, subject| subject.is_endless);
        if !endless.is_empty() {
            self.take(&[Action::Cancel(endless)]);
        }
    }

    fn subject(&self, at: usize) -> &'p Subject<'p> {
        &self.situation.subjects[at]
    }

    fn subjects(&self, is_wanted: impl Fn(usize, &Subject<'_>) -> bool) -> Vec<usize> {
        (0..self.situation.subjects.len())
            .filter(|at| is_wanted(*at, self.subject(*at)))
            .collect()
    }

    fn leaderless(&self) -> Vec<usize> {
        self.subjects(|at, subject| !subject.wanted().is_empty() && !self.rehearsal.is_led(at))
    }

    /// Takes these steps if none of them does harm.
    fn take(&mut self, actions: &[Action]) -> bool {
        self.try_steps(actions).is_ok()
    }

    /// Takes these steps, or returns the harms of the first one that has any.
    fn try_steps(&mut self, actions: &[Action]) -> Result<(), Vec<Harm>> {
        let (mut rehearsal, mut steps) = (self.rehearsal.clone(), Vec::new());
        for action in actions {
            let before = rehearsal.clone();
            let harms = rehearsal.play(action);
            if !harms.is_empty() {
                if self.plan.refusals.iter().all(|refusal| refusal.action != *action) {
                    let action = action.clone();
                    self.plan.refusals.push(Refusal {
                        action,
                        harms: harms.clone(),
                    });
                }
                return Err(harms);
            }
            steps.push(self.step(action, &before, &rehearsal));
        }
        for step in &steps {
            self.absent.retain(|id| !step.started().contains(id));
            if let Action::Stop(id) = step.action {
                self.absent.insert(id);
            }
        }
        self.rehearsal = rehearsal;
        self.plan.steps.extend(steps);
        Ok(())
    }

    fn step(&self, action: &Action, before: &Rehearsal<'_>, after: &Rehearsal<'_>) -> Step {
        let mut step = Step {
            action: action.clone(),
            brings_quorum: after.has_quorum && !before.has_quorum,
            led: Vec::new(),
            may_be_needless: false,
            accepting: Vec::new(),
            strengthened: Vec::new(),
            is_repair: self.is_repairing,
        };
        for at in self.subjects(|at, subject| after.is_led(at) && !(before.is_led(at) && subject.entry.is_unlisted())) {
            if !before.is_led(at) {
                step.led.push((at, after.leaders(at)));
                step.may_be_needless |= !before.leaders(at).is_empty();
            } else if !before.accepts_writes(at) && after.accepts_writes(at) {
                step.accepting.push(at);
            } else if after.in_sync_count(at) > before.in_sync_count(at) {
                step.strengthened.push(at);
            }
        }
        step
    }

    /// Turns unclean elections off wherever they may be on. [`Plan::drop_needless_settings`] takes back what was not needed.
    fn turn_off(&mut self) {
        let situation = self.situation;
        let has_broker = situation.brokers.iter().any(|id| self.rehearsal.runs(*id));
        let channel = if has_broker || situation.history.control.has_table && situation.has_quorum() {
            Channel::Broker
        } else if situation.quorum.is_some() {
            Channel::Controller
        } else {
            Channel::ZooKeeper
        };
        let subjects = self.subjects(|at, _| self.rehearsal.may_elect_uncleanly(at));
        self.take(&[Action::TurnOff(subjects, channel)]);
    }

    /// Starts all stopped voters with their disks, or else just a majority.
    fn start_majority(&mut self) -> bool {
        let (voters, history) = (self.situation.voters(), self.situation.history);
        let is_able =
            |id: &BrokerId| self.absent.contains(id) && !history.has_lost_metadata(*id) && !history.lacks_metadata(*id);
        let able: Brokers = voters.iter().copied().filter(is_able).take(VOTERS_MAX).collect();
        let needed = self.rehearsal.missing_votes();
        // If a majority runs and has no leader, a further voter is not known to help.
        if needed == 0 || able.len() < needed {
            return false;
        }
        let all = (1_u32 << able.len()) - 1;
        let fewest = (1..all).filter(|bits| bits.count_ones() as usize == needed);
        [all].into_iter().chain(fewest).any(|bits| {
            let chosen = able.iter().enumerate().filter(|(at, _)| bits >> at & 1 == 1);
            self.take(&[Action::Start(chosen.map(|(_, id)| *id).collect())])
        })
    }

    fn start_majority_with_new_files(&mut self) -> bool {
        let (voters, history) = (self.situation.voters(), self.situation.history);
        // No tool can change a setting yet, and a controller reads its file only when it starts.
        let mut running = voters.iter().filter(|id| self.situation.runs(**id));
        let can_edit = running.all(|id| history.unclean_of_node(*id) == Some(false));
        let editable = self.subjects(|_, subject| can_edit && subject.entry.is_unclean_left_to_controllers());
        self.take(&[Action::TurnOff(editable, Channel::Files)]);
        self.plan.refusals.clear();
        self.start_majority()
    }

    /// Returns the absent brokers with the best log of a partition, the most useful one first.
    fn best_absent(&self, must_be_eligible: bool) -> Vec<BrokerId> {
        let mut helped: BTreeMap<BrokerId, usize> = BTreeMap::new();
        for at in self.leaderless() {
            let subject = self.subject(at);
            for id in subject.wanted().iter().filter(|id| !self.rehearsal.is_live(at, **id)) {
                if self.absent.contains(id) && (!must_be_eligible || subject.eligible.contains(id)) {
                    *helped.entry(*id).or_default() += 1;
                }
            }
        }
        let mut brokers: Vec<BrokerId> = helped.keys().copied().collect();
        brokers.sort_by_key(|id| (self.situation.history.has_failed(*id), Reverse(helped[id])));
        brokers
    }

    fn start_best(&mut self, must_be_eligible: bool) -> bool {
        let mut brokers = self.best_absent(must_be_eligible).into_iter();
        brokers.any(|id| self.take(&[start(id)]))
    }

    /// Forces the election of each partition whose best replica runs, unless that harms it.
    fn elect(&mut self) -> bool {
        let mut subjects = self.leaderless();
        subjects.retain(|at| {
            self.subject(*at)
                .wanted()
                .iter()
                .any(|id| self.rehearsal.is_live(*at, *id))
        });
        while !subjects.is_empty() {
            let orders = subjects.iter().filter_map(|at| Some((*at, self.better_order(*at)?)));
            let orders: BTreeMap<usize, Brokers> = orders.collect();
            let mut actions = vec![Action::Elect(subjects.clone())];
            if !orders.is_empty() {
                actions.insert(0, Action::Reassign(orders));
            }
            let Err(harms) = self.try_steps(&actions) else {
                return true;
            };
            let harmed: BTreeSet<usize> = harms.iter().filter_map(Harm::subject).collect();
            subjects.retain(|at| !harmed.contains(at));
        }
        false
    }

    /// Returns the running replicas with the best ones first, if an unclean election would take another one now.
    ///
    /// Kafka's tool refuses a broker that is down, so those replicas leave the assignment until they are back.
    fn better_order(&self, at: usize) -> Option<Brokers> {
        let subject = self.subject(at);
        let mut running = brokers_where(&subject.state.replicas, |id| self.rehearsal.is_live(at, *id));
        let is_wrong = !subject.wanted().contains(running.first()?);
        running.sort_by_key(|id| !subject.wanted().contains(id));
        (is_wrong && !Assignment::of(subject.state).is_moving()).then_some(running)
    }

    /// Tries each refused step again, after a stop of the running brokers that it would elect.
    fn stop_and_retry(&mut self) -> bool {
        for Refusal { action, mut harms } in self.plan.refusals.clone() {
            let mut actions = match action {
                Action::Reassign(orders) => vec![Action::Elect(orders.into_keys().collect())],
                other => vec![other],
            };
            while let Harm::Elects(_, id, _) = harms[0] {
                let mut earlier = self.plan.steps.iter().map(|step| &step.action).chain(&actions);
                if !self.rehearsal.runs(id) || earlier.any(|action| *action == Action::Stop(id)) {
                    break;
                }
                actions.insert(0, Action::Stop(id));
                match self.try_steps(&actions) {
                    Ok(()) => return true,
                    Err(remaining) => harms = remaining,
                }
            }
        }
        false
    }

    fn restore_assignments(&mut self) {
        let mut original = BTreeMap::new();
        for step in &self.plan.steps {
            if let Action::Reassign(orders) = &step.action {
                original.extend(orders.keys().map(|at| (*at, self.subject(*at).state.replicas.clone())));
            }
        }
        original.retain(|at, replicas| replicas.iter().all(|id| self.rehearsal.is_live(*at, *id)));
        if !original.is_empty() {
            self.take(&[Action::Reassign(original)]);
        }
    }

    /// Returns the partitions whose reassignment waits for a stopped broker, if a cancellation does no harm now.
    fn cancellable(&self) -> Vec<usize> {
        let subjects = self.subjects(|at, subject| {
            let is_waiting = subject.state.adding.iter().any(|id| !self.rehearsal.is_live(at, *id));
            is_waiting && !subject.is_endless && subject.need == Need::Nothing
        });
        let harms = self.rehearsal.clone().play(&Action::Cancel(subjects.clone()));
        if self.rehearsal.has_quorum && harms.is_empty() {
            subjects
        } else {
            Vec::new()
        }
    }
}
