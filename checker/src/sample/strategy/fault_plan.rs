//! Plans the times and kinds of the faults in a run. The plan is drawn before the first action, so that the sampler
//! need not weigh faults against deliveries. Without a clock the times are steps.

use models::Kafka;
use models::config::Config;
use models::terms::faults::Fault;
use sim_core::{Budget, Candidate, Purpose, Span, Stream};

use super::kind::SamplerKind;

/// Possible numbers of faults in a run. Most real bugs need few.
const COUNTS: &[u64] = &[1, 2, 2, 3, 3, 4, 4, 5, 6];
/// Possible ranges of steps for the faults: early and close together, or spread.
const HORIZONS: &[u64] = &[16, 24, 32, 48, 64, 96];
/// Possible weights of a fault kind in one run. A kind with weight 0 does not occur.
const WEIGHTS: &[u32] = &[0, 1, 1, 4];
/// Factor for timeouts when no other action is possible. A timeout often completes what another fault began.
const TIMEOUT_AT_REST: u32 = 16;
/// Possible limits for the length of a fault under a clock, and for the distance of faults that are close together.
const LASTS_MS_MAX: &[u64] = &[1_000, 5_000, 20_000, 60_000];

/// The planned faults of one run.
#[derive(Clone, Debug)]
pub struct FaultPlan {
    /// Steps from which on the next faults are due, latest first.
    due: Vec<u64>,
    weights: Vec<u32>,
    step: u64,
}

/// Next action of a run. Candidates are given by position.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NextAction {
    /// This fault happens.
    Fault(usize),
    /// The sampler picks one of these candidates, which are no faults.
    Free(Vec<usize>),
    /// The run ends: no action happens by itself, and no fault is planned.
    End,
}

impl FaultPlan {
    /// Plans the faults of one run.
    pub fn new(config: &Config, seed: u64) -> Self {
        let mut stream = Stream::new(seed, Purpose::Faults);
        let left = Fault::ALL.iter().map(|fault| match config.faults.left(*fault) {
            Budget::Left(left) => u64::from(left),
            Budget::Unlimited => u64::from(u8::MAX),
        });
        let all: u64 = left.sum();
        let mut draw = |table: &[u64]| *stream.pick(table).expect("a table is not empty");
        let (count, horizon) = (draw(COUNTS).min(all), draw(HORIZONS));
        let mut due: Vec<u64> = (0..count).map(|_| stream.below(horizon)).collect();
        due.sort_unstable_by_key(|step| std::cmp::Reverse(*step));
        let mut draw = || *stream.pick(WEIGHTS).expect("a table is not empty");
        let weights = Fault::ALL.iter().map(|_| draw()).collect();
        Self { due, weights, step: 0 }
    }

    /// Decides whether a planned fault is next. Must be called once per action.
    pub fn next(&mut self, candidates: &[&Candidate<Kafka>], stream: &mut Stream) -> NextAction {
        self.step += 1;
        let free: Vec<usize> = positions(candidates, |candidate| candidate.spends.is_none());
        let is_due = self.due.last().is_some_and(|due| *due < self.step);
        if is_due || (free.is_empty() && !self.due.is_empty()) {
            self.due.pop();
            if let Some(fault) = self.fault(candidates, free.is_empty(), stream) {
                return NextAction::Fault(fault);
            }
        }
        if free.is_empty() {
            NextAction::End
        } else {
            NextAction::Free(free)
        }
    }

    /// Picks a fault kind by its weight, then any fault of this kind.
    fn fault(&self, candidates: &[&Candidate<Kafka>], at_rest: bool, stream: &mut Stream) -> Option<usize> {
        let mut weights = [0; Fault::ALL.len()];
        for fault in candidates.iter().filter_map(|candidate| candidate.spends) {
            weights[fault as usize] = match fault {
                Fault::Expiry if at_rest => self.weights[fault as usize].max(1) * TIMEOUT_AT_REST,
                fault => self.weights[fault as usize],
            };
        }
        let kind = Fault::ALL[stream.weighted(&weights)?];
        let faults = positions(candidates, |candidate| candidate.spends == Some(kind));
        stream.pick(&faults).copied()
    }
}

/// A fault of a run with a clock.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Planned {
    /// The position of its kind.
    pub kind: usize,
    /// Its position among the candidates of this kind.
    pub fault: usize,
    pub begin: Span,
    pub end: Span,
}

/// Plans the faults of a run with a clock. Each kind has its budget and its number of candidates. No fault begins after `within`.
///
/// The uniform samplers spend the whole budget, and the others at least one fault. Those with priorities keep faults close together.
pub fn plan_in_time(sampler: SamplerKind, kinds: &[(u8, usize)], within: Span, seed: u64) -> Vec<Planned> {
    let mut stream = Stream::new(seed, Purpose::Faults);
    let spends_all = matches!(sampler, SamplerKind::Uniform | SamplerKind::ClassUniform);
    let count = |(budget, _): &(u8, usize)| match u64::from(*budget) {
        budget if spends_all => budget,
        budget => stream.below(budget + 1),
    };
    let mut counts: Vec<u64> = kinds.iter().map(count).collect();
    let allowed: Vec<usize> = (0..kinds.len()).filter(|kind| kinds[*kind].0 > 0).collect();
    if counts.iter().all(|count| *count == 0)
        && let Some(kind) = stream.pick(&allowed)
    {
        counts[*kind] = 1;
    }
    let longest = |stream: &mut Stream| *stream.pick(LASTS_MS_MAX).expect("a table is not empty");
    let mut begins = 0..=within.as_us() / 1_000;
    if matches!(sampler, SamplerKind::Pos | SamplerKind::Pct | SamplerKind::Guided) {
        let first = stream.range(begins.clone());
        begins = first..=(first + longest(&mut stream)).min(*begins.end());
    }
    let mut plan = Vec::new();
    for (kind, count) in counts.into_iter().enumerate().filter(|(kind, _)| kinds[*kind].1 > 0) {
        for _ in 0..count {
            let (begin, longest) = (stream.range(begins.clone()), longest(&mut stream));
            plan.push(Planned {
                kind,
                begin: Span::from_ms(begin),
                end: Span::from_ms(begin + stream.range(1..=longest)),
                fault: stream.below(kinds[kind].1 as u64) as usize,
            });
        }
    }
    plan
}

fn positions(candidates: &[&Candidate<Kafka>], wanted: impl Fn(&Candidate<Kafka>) -> bool) -> Vec<usize> {
    let mut positions = Vec::with_capacity(candidates.len());
    positions.extend((0..candidates.len()).filter(|at| wanted(candidates[*at])));
    positions
}

#[cfg(test)]
mod tests {
    use super::*;
    use models::rules::Features;
    use models::terms::faults::Faults;
    use sim_core::Action;

    fn plan(kills: u8, seed: u64) -> FaultPlan {
        let mut config = Config::small(Features::KRAFT_4_3, 3, 1);
        config.faults = Faults::default().with(Fault::Kill, kills);
        FaultPlan::new(&config, seed)
    }

    #[test]
    fn the_plans_of_the_first_seeds_are_pinned() {
        let due: Vec<Vec<u64>> = (0..4).map(|seed| plan(9, seed).due).collect();
        let pinned: [&[u64]; 4] = [&[92, 81, 64, 52, 48, 19], &[18, 15, 15], &[44, 16], &[90, 51, 49, 11]];
        assert_eq!(due, pinned);
    }

    #[test]
    fn a_plan_has_no_more_faults_than_the_budget() {
        assert!((0..100).all(|seed| plan(1, seed).due.len() == 1 && plan(0, seed).due.is_empty()));
    }

    #[test]
    fn a_run_ends_where_nothing_goes_on_and_nothing_is_planned() {
        let kill = Candidate {
            action: Action::Environment(models::terms::Event::Kill(models::terms::ids::BrokerId(1))),
            spends: Some(Fault::Kill),
        };
        let mut plan = plan(0, 0);
        let mut stream = Stream::new(0, Purpose::Schedule);
        assert_eq!(plan.next(&[&kill], &mut stream), NextAction::End);
    }
}
