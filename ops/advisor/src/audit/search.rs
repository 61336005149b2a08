//! Answers the questions about one partition: the fewest faults that stop it, or that lose one of its records.

use std::cell::RefCell;
use std::collections::BTreeMap;

use sim_formats::build::Refusal;
use sim_formats::trace::TraceFile;

use super::faults::{
    ALL_ORDERS_MAX, Fault, FaultKind, hard_count, kind_lists, orders, restart_orders, unplanned_count,
};
use super::fewest::{FaultSpace, fewest_faults};
use super::questions::{Answer, Limits, Question, Weakness};
use super::trial::{Availability, FaultSpacing, Plan, Trial, TrialResult, trace_of_loss};

/// Finds the answers for one partition.
pub(super) struct Search<'t> {
    trial: Trial<'t>,
    limits: &'t Limits,
    /// The plans so far. The questions have many of them in common.
    tried: RefCell<BTreeMap<Plan, TrialResult>>,
}

impl<'t> Search<'t> {
    pub(super) fn new(trial: Trial<'t>, limits: &'t Limits) -> Self {
        let tried = RefCell::default();
        Self { trial, limits, tried }
    }

    pub(super) fn answer(&self, question: Question) -> Result<Answer, Refusal> {
        let in_sync = self.trial.condition.in_sync;
        let has_problem = match question {
            Question::Writes => !self.trial.accepts_writes(in_sync),
            Question::Leader => in_sync == 0,
            Question::Loss | Question::LossOfDisks | Question::LossDuringStops => false,
        };
        if has_problem {
            let already = Weakness {
                faults: Vec::new(),
                returning: Vec::new(),
                trace: None,
            };
            return Ok(Answer::Fewest(Box::new(already)));
        }
        if let Some(reason) = self.reason_against(question) {
            return Ok(Answer::NotTried(reason));
        }
        match question {
            Question::Writes => self.unavailability(|stage| !stage.accepts_writes),
            Question::Leader => self.unavailability(|stage| !stage.has_leader),
            Question::Loss if in_sync == 0 => self.loss(&self.kinds(FaultKind::is_hard)),
            Question::Loss => self.loss(&self.kinds(|kind| !kind.is_planned())),
            Question::LossOfDisks => self.loss(&[FaultKind::Wipe]),
            Question::LossDuringStops => self.loss_during_stops(),
        }
    }

    /// Returns the reason why a question cannot be tried.
    fn reason_against(&self, question: Question) -> Option<&'static str> {
        let (kinds, condition) = (&self.limits.kinds, self.trial.condition);
        match question {
            _ if condition.targets().is_empty() => Some("not tried: the table shows no replica with all records"),
            Question::LossDuringStops if condition.in_sync == 0 => Some("not tried: no broker is left to stop"),
            Question::LossOfDisks if !kinds.contains(&FaultKind::Wipe) => Some("not tried: `--faults` has no `wipe`"),
            Question::LossDuringStops if !kinds.contains(&FaultKind::Stop) => {
                Some("not tried: `--faults` has no `stop`")
            }
            Question::Loss if kinds.iter().all(|kind| kind.is_planned()) => {
                Some("not tried: `--faults` has only `stop`")
            }
            _ => None,
        }
    }

    fn kinds(&self, fits: impl Fn(FaultKind) -> bool) -> Vec<FaultKind> {
        self.limits.kinds.iter().copied().filter(|kind| fits(*kind)).collect()
    }

    /// Returns the maximum number of faults. Each replica fails at most once.
    fn faults_max(&self) -> usize {
        self.limits.faults_max.min(self.trial.condition.targets().len())
    }

    /// Returns the answer if no fault has the effect.
    fn no_effect(&self) -> Answer {
        if self.faults_max() == self.trial.condition.targets().len() {
            Answer::Never
        } else {
            Answer::Survives(self.faults_max())
        }
    }

    /// Returns the fewest faults after which the partition has a problem.
    fn unavailability(&self, has_problem: impl Fn(Availability) -> bool) -> Result<Answer, Refusal> {
        // While a broker is down, the kind of its fault makes no difference.
        let unplanned = self.kinds(|kind| !kind.is_planned());
        let kind = unplanned.first().copied().unwrap_or(FaultKind::Stop);
        let mut fewest: Option<Vec<Fault>> = None;
        for order in orders(self.trial.condition.live(), self.faults_max()) {
            let faults: Vec<Fault> = order.into_iter().map(|broker| Fault { kind, broker }).collect();
            let tried = self.run(&plan(&faults, Vec::new()))?;
            let count = tried
                .stages
                .iter()
                .position(|stage| has_problem(*stage))
                .map(|at| at + 1);
            // Without a replica in sync there is no leader, even if no controller is left to record that.
            let count = count.or((faults.len() == self.trial.condition.in_sync).then_some(faults.len()));
            let known = fewest.as_ref().map_or(usize::MAX, Vec::len);
            if let Some(count) = count.filter(|count| *count < known) {
                fewest = Some(faults[..count].to_vec());
            }
        }
        match fewest {
            Some(faults) => {
                let plan = plan(&faults, Vec::new());
                let trace = self.trial.trace_of_stop(&plan, has_problem)?;
                Ok(fewest_answer(plan, trace))
            }
            None => Ok(self.no_effect()),
        }
    }

    /// Returns the fewest faults of these kinds after which an acknowledged record is lost, and of those the ones with the
    /// fewest hard faults.
    fn loss(&self, kinds: &[FaultKind]) -> Result<Answer, Refusal> {
        // In an outage, the order in which the brokers return can lose records without any further fault.
        if self.trial.condition.in_sync == 0
            && let Some(plan) = self.first_loss(&[], &[Vec::new()])?
        {
            return self.found_loss(plan);
        }
        let mut space = UnplannedFaults { search: self, kinds };
        match fewest_faults(&mut space, 1..=self.faults_max())? {
            Some(fewest) => self.found_loss(fewest.counterexample),
            None => Ok(self.no_effect()),
        }
    }

    /// Returns the fewest unplanned faults that lose a record while operators stop other brokers.
    fn loss_during_stops(&self) -> Result<Answer, Refusal> {
        let mut space = FaultsDuringStops { search: self };
        match fewest_faults(&mut space, 0..=self.faults_max())? {
            Some(fewest) => self.found_loss(fewest.counterexample),
            None => Ok(self.no_effect()),
        }
    }

    fn run(&self, plan: &Plan) -> Result<TrialResult, Refusal> {
        if let Some(tried) = self.tried.borrow().get(plan) {
            return Ok(tried.clone());
        }
        let tried = self.trial.run(plan)?;
        self.tried.borrow_mut().insert(plan.clone(), tried.clone());
        Ok(tried)
    }

    fn found_loss(&self, plan: Plan) -> Result<Answer, Refusal> {
        let trace = trace_of_loss(self.trial.scenario(&plan))?;
        Ok(fewest_answer(plan, trace))
    }

    /// Returns the first plan with faults of these kinds that loses a record. `orders` has the brokers that fail.
    fn first_loss(&self, kinds: &[FaultKind], orders: &[Vec<u32>]) -> Result<Option<Plan>, Refusal> {
        for order in orders {
            let faults = kinds.iter().zip(order).map(|(&kind, &broker)| Fault { kind, broker });
            let faults: Vec<Fault> = faults.collect();
            let earlier = self.trial.down().iter().filter(|id| !order.contains(id));
            let failed: Vec<u32> = earlier.chain(order).copied().collect();
            let mut return_orders = restart_orders(&failed);
            // While an in-sync replica works, the others follow it in any order.
            if order.len() < self.trial.condition.in_sync {
                return_orders.truncate(1);
            }
            for returning in return_orders {
                let plan = plan(&faults, returning);
                if self.run(&plan)?.is_record_lost {
                    return Ok(Some(plan));
                }
            }
        }
        Ok(None)
    }
}

/// Faults of the replicas that have all records, one after the other.
struct UnplannedFaults<'s> {
    search: &'s Search<'s>,
    /// The kinds to try, the mildest first.
    kinds: &'s [FaultKind],
}

impl FaultSpace for UnplannedFaults<'_> {
    type Faults = Vec<FaultKind>;
    type Counterexample = Plan;
    type Error = Refusal;

    /// While an in-sync replica works, a mixture of kinds cannot lose more than faults that are all of one kind.
    fn severe(&self, count: usize) -> Vec<Vec<FaultKind>> {
        self.kinds.iter().map(|kind| vec![*kind; count]).collect()
    }

    fn milder(&mut self, count: usize, _: &Vec<FaultKind>) -> Result<Vec<Vec<FaultKind>>, Refusal> {
        let mut kinds = Vec::new();
        for (index, kind) in self.kinds.iter().enumerate() {
            let is_harmful = self.simulate(&vec![*kind; count])?.is_some();
            // The mildest kind takes the places that need no harm.
            if is_harmful || index == 0 {
                kinds.push(*kind);
            }
        }
        Ok(kind_lists(&kinds, count))
    }

    fn simulate(&mut self, kinds: &Vec<FaultKind>) -> Result<Option<Plan>, Refusal> {
        let orders = orders(&self.search.trial.condition.targets(), kinds.len());
        self.search.first_loss(kinds, &orders)
    }
}

/// A planned stop or a fault for each in-sync replica. Only the faults count.
struct FaultsDuringStops<'s> {
    search: &'s Search<'s>,
}

impl FaultsDuringStops<'_> {
    /// Returns all lists of kinds with `count` unplanned faults, the mildest first.
    fn all(&self, count: usize) -> Vec<Vec<FaultKind>> {
        let in_sync = self.search.trial.condition.in_sync;
        // With many replicas, the unplanned faults happen after the planned stops.
        let stops = if in_sync > ALL_ORDERS_MAX + 1 {
            in_sync - count
        } else {
            0
        };
        let mut lists = kind_lists(&self.search.limits.kinds, in_sync - stops);
        lists.retain(|kinds| unplanned_count(kinds) == count);
        let after_stops = |kinds| [vec![FaultKind::Stop; stops], kinds].concat();
        lists.into_iter().map(after_stops).collect()
    }
}

impl FaultSpace for FaultsDuringStops<'_> {
    type Faults = Vec<FaultKind>;
    type Counterexample = Plan;
    type Error = Refusal;

    fn severe(&self, count: usize) -> Vec<Vec<FaultKind>> {
        let mut lists = self.all(count);
        // A kind that loses nothing in the place of all unplanned faults loses nothing among milder ones.
        if self.search.limits.kinds.iter().any(|kind| kind.is_hard()) {
            lists.retain(|kinds| is_uniform(kinds) && hard_count(kinds) == count);
        }
        lists
    }

    fn milder(&mut self, count: usize, _: &Vec<FaultKind>) -> Result<Vec<Vec<FaultKind>>, Refusal> {
        Ok(self.all(count))
    }

    fn simulate(&mut self, kinds: &Vec<FaultKind>) -> Result<Option<Plan>, Refusal> {
        let condition = self.search.trial.condition;
        let orders = orders(condition.live(), condition.in_sync);
        self.search.first_loss(kinds, &orders)
    }
}

fn fewest_answer(plan: Plan, trace: TraceFile) -> Answer {
    Answer::Fewest(Box::new(Weakness {
        faults: plan.faults,
        returning: plan.returning,
        trace: Some(trace),
    }))
}

/// Returns true if all unplanned faults are of the same kind.
fn is_uniform(kinds: &[FaultKind]) -> bool {
    let mut unplanned = kinds.iter().filter(|kind| !kind.is_planned());
    let first = unplanned.next();
    unplanned.all(|kind| Some(kind) == first)
}

fn plan(faults: &[Fault], returning: Vec<u32>) -> Plan {
    Plan {
        faults: faults.to_vec(),
        pace: FaultSpacing::Settled,
        returning,
    }
}
