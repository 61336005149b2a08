//! One long run. After damage that the user accepts, a new cluster takes the rest of its time, so that no consequence looks like a new bug.

use std::cell::Cell;

use checker::properties::{no_acked_loss, no_committed_loss};
use models::config::TimeModel;
use sim_cluster::play::{Leg, LongRun, Options, Reproduction, play};
use sim_cluster::random_faults::FaultRates;
use sim_cluster::{Ended, IsStopped};
use sim_core::Span;
use sim_formats::build::{Refusal, build, span};
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::TraceFile;
use sim_text::input::time_span::TimeSpan;

use super::{LongRuns, RunSummary, setup, story};
use crate::ask::host::{Host, Stop};
use crate::diagnosis::answer::{Cause, Claim, Outcome, timed};
use crate::diagnosis::case::{checking, property_names};
use crate::diagnosis::remaining::NO_PROMISED_LOSS;

/// The virtual time between two reports of the progress.
const PROGRESS_STEP: Span = Span::from_s(30);

/// The least time that a cluster takes from its run. A violation without faults would otherwise repeat for ever.
const LEG_MIN: Span = Span::from_s(60);

/// The damage that one cluster has had.
#[derive(Clone)]
pub struct Finding {
    /// The seed of the run, and the virtual time in it.
    pub seed: u64,
    pub time: Span,
    /// The worst one comes first.
    pub outcomes: Vec<Outcome>,
    pub reproduction: Reproduction,
    /// The trace, if the outcomes have needed it. That of a whole run takes as long as the run.
    trace: Option<TraceFile>,
}

impl Finding {
    /// Returns the trace up to the violation.
    ///
    /// # Errors
    /// Never, because the scenario was built before.
    pub fn trace(&self) -> Result<TraceFile, Refusal> {
        self.trace.clone().map_or_else(|| self.reproduction.trace(), Ok)
    }

    /// Returns the harm and the cause of its worst outcome in words, and prefers one that Kafka does not allow. Findings with the same
    /// words are told once.
    pub fn kind(&self) -> String {
        let not_allowed = self.outcomes.iter().find(|outcome| !outcome.cause.is_allowed());
        not_allowed.unwrap_or(&self.outcomes[0]).summary()
    }

    fn of(reproduction: Reproduction, seed: u64, time: Span) -> Result<Self, Refusal> {
        let (mut outcomes, entries, trace) = if reproduction.is_small() {
            let options = Options {
                seed: reproduction.seed,
                ..Options::default()
            };
            let played = play(&reproduction.scenario, &options, None)?;
            (timed::outcomes(&played), played.entries, None)
        } else {
            let trace = reproduction.trace()?;
            (timed::of_trace(&trace), Vec::new(), Some(trace))
        };

        if outcomes.is_empty() {
            let (property, failure) = (reproduction.violation.property, &reproduction.violation.failure);
            outcomes.push(Outcome::new(property, &failure.about, &failure.reason, Cause::New));
        }
        for outcome in &mut outcomes {
            outcome.story = story::of(&reproduction, &entries, &outcome.reason)
                .into_iter()
                .collect();
        }
        Ok(Self {
            seed,
            time,
            outcomes,
            reproduction,
            trace,
        })
    }
}

/// A run that has ended.
pub(super) struct Run {
    pub(super) summary: RunSummary,
    /// The first one of each kind.
    pub(super) findings: Vec<Finding>,
    /// A trace for its drawing, if it is the only run of its question and has had no damage.
    pub(super) trace: Option<TraceFile>,
}

impl Run {
    /// Makes the run with this number. `advance` gets the virtual time since its last call.
    pub(super) fn of(
        question: &LongRuns,
        number: u64,
        host: &dyn Host,
        is_needless: IsStopped<'_>,
        advance: &dyn Fn(Span),
    ) -> Result<Self, Refusal> {
        let (seed, given) = question.run_at(number);
        let (mut scenario, mut rates) = setup::of_seed(question, given, seed)?;
        let mut run = Self {
            summary: RunSummary::new(number, seed, &scenario),
            findings: Vec::new(),
            trace: None,
        };
        let is_stopped = || is_needless() || host.stop().is_some();
        // A deadline does not end the shrinking, because only a short run tells its cause.
        let is_interrupted = || is_needless() || host.stop() == Some(Stop::Interrupt);

        let mut left = span(question.lasts);
        for leg_number in 0_u64.. {
            if is_stopped() {
                break;
            }
            scenario.shorten_load(TimeSpan::from_micros(left.as_us()));
            let long_run = LongRun::new(scenario.clone(), &rates, seed.wrapping_add(leg_number << 32));
            let reported = Cell::new(Span::ZERO);
            let leg = long_run.play(&is_stopped, &|time| {
                if time >= reported.get() + PROGRESS_STEP {
                    advance(time.saturating_sub(reported.replace(time)));
                }
            })?;
            run.summary.add(&leg);
            left = left.saturating_sub(leg.time.max(LEG_MIN));

            let reproduction = long_run.reproduction(&leg, question.shrinks, &is_interrupted);
            if is_needless() {
                break;
            }
            let Some(reproduction) = reproduction else {
                run.summary.is_complete = matches!(leg.ended, Ended::Quiet | Ended::Restless);
                if run.summary.is_complete && leg_number == 0 && question.has_one_run() {
                    run.trace = Some(long_run.trace_of_end(&leg)?);
                }
                break;
            };
            let finding = Finding::of(reproduction, seed, Span::from_us(run.summary.micros))?;
            run.summary.ends_search = ends_search(question, &finding);
            scenario = past(&scenario, &finding)?;
            spend(&mut rates, &leg);
            run.add(finding);
            if run.summary.ends_search || left == Span::ZERO {
                run.summary.is_complete = left == Span::ZERO;
                break;
            }
        }
        Ok(run)
    }

    fn add(&mut self, finding: Finding) {
        if self.summary.damage.insert(finding.kind()) {
            self.findings.push(finding);
        }
    }
}

fn ends_search(question: &LongRuns, finding: &Finding) -> bool {
    let expected = &question.expected;
    let is_awaited = expected.claim == Claim::Lost && finding.outcomes.iter().any(Outcome::is_loss);
    let fails = finding
        .outcomes
        .iter()
        .any(|outcome| !expected.accepts_outcome(outcome));
    (is_awaited || fails) && !question.keeps_going
}

/// Returns the scenario for the rest of a run. It has the fix of a known bug, and no longer reports the losses that Kafka allows.
fn past(scenario: &Scenario, finding: &Finding) -> Result<Scenario, Refusal> {
    let reports_allowed_losses =
        |name: &str| [no_acked_loss::ABOUT.name, no_committed_loss::ABOUT.name].contains(&name);
    Ok(match &finding.outcomes[0].cause {
        Cause::Bug { known, .. } => changed(scenario, &known.fix()),
        Cause::Allowed { .. } => {
            let violated = finding.reproduction.violation.property;
            let built = build(scenario, Some(TimeModel::Clock))?;
            let mut names = property_names(&built);
            let of_clients = built.client_properties.iter().map(|property| property.name);
            names.extend(of_clients.filter(|name| !names.contains(name)).collect::<Vec<_>>());
            if reports_allowed_losses(violated) {
                names.retain(|name| !reports_allowed_losses(name) && *name != NO_PROMISED_LOSS);
                names.push(NO_PROMISED_LOSS);
                return Ok(checking(scenario, &names));
            }
            scenario.clone()
        }
        Cause::New => scenario.clone(),
    })
}

/// Takes the faults of a cluster from the totals of its run.
fn spend(rates: &mut FaultRates, leg: &Leg) {
    for limit in &mut rates.limits {
        let spent = leg.faults.get(&limit.kind).copied().unwrap_or(0);
        limit.total = limit
            .total
            .map(|total| total.saturating_sub(spent.try_into().unwrap_or(u8::MAX)));
    }
}
