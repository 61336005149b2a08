//! Searches the fewest faults with an effect.

use std::cell::RefCell;
use std::collections::BTreeMap;

use sim_formats::build::Refusal;
use sim_formats::trace::TraceFile;

use super::faults::{ALL_ORDERS_MAX, Fault, FaultKind, hard, kind_lists, orders, returns, unplanned};
use super::trial::{FaultSpacing, Plan, Stage, Trial, Tried};
use super::{Answer, Limits, Question, Weakness};

/// Finds the answers for one partition.
pub(super) struct Search<'t> {
    trial: Trial<'t>,
    limits: &'t Limits,
    /// The plans so far. The questions have many of them in common.
    tried: RefCell<BTreeMap<Plan, Tried>>,
}

impl<'t> Search<'t> {
    pub(super) fn new(trial: Trial<'t>, limits: &'t Limits) -> Self {
        let tried = RefCell::default();
        Self { trial, limits, tried }
    }

    /// Returns the answers in the order of `questions`.
    pub(super) fn answers(&self, questions: &[Question]) -> Result<Vec<Answer>, Refusal> {
        questions.iter().map(|question| self.answer(*question)).collect()
    }

    fn answer(&self, question: Question) -> Result<Answer, Refusal> {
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
            Question::Writes => self.stops(|stage| !stage.accepts_writes),
            Question::Leader => self.stops(|stage| !stage.has_leader),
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
    fn none(&self) -> Answer {
        match self.faults_max() == self.trial.condition.targets().len() {
            true => Answer::Never,
            false => Answer::Survives(self.faults_max()),
        }
    }

    /// Returns the fewest faults after which the partition has a problem.
    fn stops(&self, has_problem: impl Fn(Stage) -> bool) -> Result<Answer, Refusal> {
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
            let known = fewest.as_ref().map_or(usize::MAX, Vec::len);
            if let Some(count) = count.filter(|count| *count < known) {
                fewest = Some(faults[..count].to_vec());
            }
        }
        match fewest {
            Some(faults) => {
                let plan = plan(&faults, Vec::new());
                let trace = self.trial.trace_of_stop(&plan, has_problem)?;
                Ok(found(plan, trace))
            }
            None => Ok(self.none()),
        }
    }

    /// Returns the fewest faults of these kinds after which an acknowledged record is lost, and of those the ones with the
    /// fewest hard faults.
    fn loss(&self, kinds: &[FaultKind]) -> Result<Answer, Refusal> {
        // In an outage, the order in which the brokers return can lose records without any further fault.
        if self.trial.condition.in_sync == 0
            && let Some(plan) = self.first_loss(&[Vec::new()], &[Vec::new()])?
        {
            return self.found_loss(plan);
        }
        for count in 1..=self.faults_max() {
            let orders = orders(&self.trial.condition.targets(), count);
            let harmful = self.harmful(kinds, &orders)?;
            if harmful.is_empty() {
                continue;
            }
            // The mildest kind takes the places that need no harm.
            let mildest = kinds[..1].iter().filter(|kind| !harmful.contains(kind));
            let kinds: Vec<FaultKind> = mildest.chain(&harmful).copied().collect();
            let mut lists = kind_lists(&kinds, count);
            lists.sort_by_key(|kinds| hard(kinds));
            if let Some(plan) = self.first_loss(&lists, &orders)? {
                return self.found_loss(plan);
            }
        }
        Ok(self.none())
    }

    /// Returns the fewest unplanned faults that lose a record while operators stop other brokers.
    fn loss_during_stops(&self) -> Result<Answer, Refusal> {
        let in_sync = self.trial.condition.in_sync;
        let orders = orders(self.trial.condition.live(), in_sync);
        for count in 0..=self.faults_max() {
            let kinds = self.kinds(|_| true);
            // With many replicas, the unplanned faults happen after the planned stops.
            let stops = if in_sync > ALL_ORDERS_MAX + 1 {
                in_sync - count
            } else {
                0
            };
            let lists = kind_lists(&kinds, in_sync - stops).into_iter();
            let lists: Vec<_> = lists
                .map(|kinds| [vec![FaultKind::Stop; stops], kinds].concat())
                .collect();
            let of_count = |kinds: &Vec<FaultKind>| unplanned(kinds) == count;
            // A kind that loses nothing in the place of all unplanned faults loses nothing among milder ones.
            let hardest = lists.iter().filter(|kinds| of_count(kinds) && is_uniform(kinds));
            let hardest: Vec<_> = hardest.filter(|kinds| hard(kinds) == count).cloned().collect();
            let has_hard = kinds.iter().any(|kind| kind.is_hard());
            if has_hard && self.first_loss(&hardest, &orders)?.is_none() {
                continue;
            }
            let lists: Vec<_> = lists.into_iter().filter(of_count).collect();
            if let Some(plan) = self.first_loss(&lists, &orders)? {
                return self.found_loss(plan);
            }
        }
        Ok(self.none())
    }

    fn run(&self, plan: &Plan) -> Result<Tried, Refusal> {
        if let Some(tried) = self.tried.borrow().get(plan) {
            return Ok(tried.clone());
        }
        let tried = self.trial.run(plan)?;
        self.tried.borrow_mut().insert(plan.clone(), tried.clone());
        Ok(tried)
    }

    fn found_loss(&self, plan: Plan) -> Result<Answer, Refusal> {
        let trace = self.trial.trace_of_loss(&plan)?;
        Ok(found(plan, trace))
    }

    /// Returns the kinds that lose a record if all faults are of this kind. While an in-sync replica works, other mixtures
    /// cannot lose more.
    fn harmful(&self, kinds: &[FaultKind], orders: &[Vec<u32>]) -> Result<Vec<FaultKind>, Refusal> {
        let mut harmful = Vec::new();
        for kind in kinds {
            if self.first_loss(&[vec![*kind; orders[0].len()]], orders)?.is_some() {
                harmful.push(*kind);
            }
        }
        Ok(harmful)
    }

    /// Returns the first plan that loses a record. `lists` has the kinds of the faults, `orders` the brokers that fail.
    fn first_loss(&self, lists: &[Vec<FaultKind>], orders: &[Vec<u32>]) -> Result<Option<Plan>, Refusal> {
        for kinds in lists {
            for order in orders {
                let faults = kinds.iter().zip(order);
                let faults = faults.map(|(kind, broker)| Fault {
                    kind: *kind,
                    broker: *broker,
                });
                let faults: Vec<Fault> = faults.collect();
                let earlier = self.trial.down().iter().filter(|id| !order.contains(id));
                let failed: Vec<u32> = earlier.chain(order).copied().collect();
                // While an in-sync replica works, the others follow it in any order.
                let has_leader = order.len() < self.trial.condition.in_sync;
                for returning in returns(&failed)
                    .into_iter()
                    .take(if has_leader { 1 } else { usize::MAX })
                {
                    let plan = plan(&faults, returning);
                    if self.run(&plan)?.is_record_lost {
                        return Ok(Some(plan));
                    }
                }
            }
        }
        Ok(None)
    }
}

fn found(plan: Plan, trace: TraceFile) -> Answer {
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
