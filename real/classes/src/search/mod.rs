//! The search for a violation in Kafka's classes. Each run continues an earlier one from a state that few runs have reached.
//!
//! Runs come in rounds. Those of a round see the archive as it was before, and are merged in their order, so the result does not
//! depend on the number of JVMs.

mod answer;
mod archive;
pub(crate) mod clusters;
mod corpus;
mod cover;
mod features;
mod findings;
mod jobs;
mod odds;
mod origins;
mod plan;
mod trial;
mod walk;

use std::ops::ControlFlow;

use sim_core::{Purpose, Stream};

use crate::Error;
use crate::harness::Harness;
use crate::setup::Setup;
pub use answer::Searched;
use clusters::Walks;
pub use corpus::Corpus;
use findings::Findings;
use jobs::share_with;
use origins::Origins;
pub use plan::{Caller, Outcome, Plan};

/// The rounds of the first drawn clusters. After every so many clusters, each gets one more, so a long search also goes deep.
const FIRST_ROUNDS: u64 = 2;
const CLUSTERS_PER_FURTHER_ROUND: u64 = 6;

/// Searches with one thread for each JVM. If one of them fails, the outcome has what was found until then.
pub fn search(setup: &Setup, harnesses: &mut [Harness], plan: &Plan, caller: &mut dyn Caller) -> Outcome {
    let mut findings = Findings::new(plan, caller);
    let searched = run(setup, harnesses, &mut findings);
    Outcome {
        failure: searched.err(),
        ..findings.outcome
    }
}

/// Searches like [`search`], and returns a corpus of at most `count` of the ways that it has found.
///
/// # Errors
/// If a JVM fails.
pub fn search_for_corpus(
    setup: &Setup,
    harnesses: &mut [Harness],
    plan: &Plan,
    count: usize,
) -> Result<(Outcome, Corpus), Error> {
    let mut goes_on = |_: &Outcome| ControlFlow::Continue(());
    let mut findings = Findings::new(plan, &mut goes_on);
    let origins = run(setup, harnesses, &mut findings)?;
    let ways = cover::choose(setup, harnesses, origins.archive.ways().collect(), count)?;
    Ok((findings.outcome, Corpus::of(&ways)))
}

/// Returns what it has learned about the given cluster. If the plan draws clusters, their short and long walks take turns with it.
fn run(setup: &Setup, harnesses: &mut [Harness], findings: &mut Findings<'_>) -> Result<Origins, Error> {
    let plan = findings.plan;
    let mut random = Stream::new(plan.seed, Purpose::Choices);
    let mut draws = Stream::new(plan.seed, Purpose::Workload);
    let mut given = Origins::of_plan(setup, plan, &mut harnesses[0], &mut draws)?;
    let mut draw = |walks, turn: u64, outcome: &mut Outcome| {
        outcome.drawn_clusters += 1;
        let cluster = clusters::draw(setup.scenario(), walks, plan.seed.wrapping_add(turn), &mut draws);
        Origins::with_writes(cluster, walks, &mut draws)
    };
    let mut narrow: Option<Origins> = None;
    let mut narrow_count = 0;
    for round in 0.. {
        narrow.take_if(|origins| origins.rounds >= FIRST_ROUNDS + narrow_count / CLUSTERS_PER_FURTHER_ROUND);
        let origins = match round % 4 {
            _ if findings.outcome.runs == plan.runs => break,
            1 | 3 if plan.draws_clusters => &mut draw(Walks::Long, round / 2, &mut findings.outcome),
            2 if plan.draws_clusters => narrow.get_or_insert_with(|| {
                narrow_count += 1;
                draw(Walks::Short, narrow_count, &mut findings.outcome)
            }),
            _ => &mut given,
        };
        if run_round(origins, harnesses, findings, &mut random)?.is_break() {
            break;
        }
    }
    findings.shrink_guesses(harnesses)?;
    Ok(given)
}

fn run_round(
    origins: &mut Origins,
    harnesses: &mut [Harness],
    findings: &mut Findings<'_>,
    random: &mut Stream,
) -> Result<ControlFlow<()>, Error> {
    origins.change_setup(findings.past_them(&origins.setup));
    let first_run = findings.outcome.runs + 1;
    let runs = origins.next_round(findings.plan.runs - findings.outcome.runs, random);
    let archive = &origins.archive;
    let trials = share_with(&origins.setup, harnesses, runs, |setup, (origin, seed), harness| {
        Ok((trial::run(setup, harness, archive, &origin, seed)?, origin))
    })?;
    for (trial, origin) in &trials {
        findings.outcome.count(&trial.history, trial.reached);
        findings.outcome.features += origins.learn(trial, origin);
    }
    for (number, (trial, origin)) in (first_run..).zip(trials) {
        if findings
            .examine(&origins.setup, &trial.history, number, &mut harnesses[0])?
            .is_break()
        {
            return Ok(ControlFlow::Break(()));
        }
        // Later runs get past this violation, so the rest of its way can be tested.
        if trial.history.violation.is_some() && findings.is_outdated(&origins.setup, &trial.history) {
            origins.repeat(origin);
        }
    }
    Ok(findings.progress())
}
