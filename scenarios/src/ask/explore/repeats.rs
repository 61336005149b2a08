//! Runs some seeds a second time, for the outcomes that violate no selected property.

use checker::explore::{Plan, Run, RunOutcome, Runner};
use checker::properties::Harm;
use sim_explorer::Options;
use sim_formats::build::ClusterSetup;
use sim_formats::scenario::schema::Acks;

use super::{Explored, seeds};
use crate::ask::question::{Repeats, Strategy};
use crate::ask::search::Search;
use crate::diagnosis::remaining::Remaining;
use crate::diagnosis::survey::Survey;

/// The first seeds with about so many events run a second time.
const REPEATED_EVENTS: u64 = 20_000;
/// So many of the seeds that have lost a record run again, until one of them gives a trace.
const LOSING_SEEDS_MAX: usize = 20;

/// Adds the outcomes of the seeds, if no other stage has searched for those that the settings allow.
pub(super) fn add_outcomes(search: &Search<'_>, survey: &mut Survey<'_>, explored: &Explored) {
    let question = search.question;
    let repeats_first = question.sampling.repeats != Repeats::None && explored.tried.first.is_none();
    if repeats_first {
        let first = first_runs(explored);
        survey.search_with(survey.open_properties(), &|remaining, built| {
            repeat(search, &first, remaining, built)
        });
    }

    add_losses(search, survey, explored);
    let has_lost = !losing_runs(search, explored).is_empty();
    // A few single runs can miss even the plain loss of a producer that does not wait for the followers.
    let mut writes = question.scenario.writes();
    if !has_lost && repeats_first && writes.any(|(acks, _)| acks != Acks::All) {
        survey.search_for_losses();
    }

    explored.violations().for_each(|judged| survey.add(judged));
    if has_lost && survey.loss().is_none() {
        survey.search_with_few_delays(|harm| harm == Harm::Lost);
    }
}

/// Looks for a trace of the losses that the seeds have seen, although no selected property forbids them.
pub(super) fn add_losses(search: &Search<'_>, survey: &mut Survey<'_>, explored: &Explored) {
    let losing = losing_runs(search, explored);
    if !losing.is_empty() {
        survey.search_with(survey.open_losses(), &|remaining, built| {
            repeat(search, &losing, remaining, built)
        });
        survey.search_for_losses();
    }
}

fn first_runs(explored: &Explored) -> Vec<&Run> {
    let mut events = 0;
    let is_early = |run: &&Run| {
        events += run.events;
        events - run.events < REPEATED_EVENTS
    };
    explored.counted_runs().iter().take_while(is_early).collect()
}

fn losing_runs<'e>(search: &Search<'_>, explored: &'e Explored) -> Vec<&'e Run> {
    if search.question.sampling.repeats == Repeats::None {
        return Vec::new();
    }
    let losing = explored.counted_runs().iter().filter(|run| run.lost > 0);
    losing.take(LOSING_SEEDS_MAX).collect()
}

/// Runs these seeds in a cluster that checks other properties, until the first violation.
fn repeat(search: &Search<'_>, runs: &[&Run], remaining: &Remaining, built: &ClusterSetup) -> RunOutcome {
    let (question, first) = (search.question, seeds::plan(search));
    let mut plan = Plan {
        sampler: first.sampler,
        steps_max: first.steps_max,
        ..built.plan()
    };
    let is_explored = question.sampling.strategy != Strategy::SingleRuns;
    // The end of a single run depends on whether there is a liveness property.
    if !is_explored && plan.liveness.is_empty() {
        plan.liveness = first.liveness;
    }
    let mut sampler = (!is_explored).then(|| Runner::new(&built.config, &plan));
    let mut all = RunOutcome::default();
    for run in runs {
        let seed = question.seed_at(run.at);
        let outcome = match &mut sampler {
            Some(sampler) => sampler.run(seed, run.at),
            None => remaining.explore(built, &plan, seed, Options::default()),
        };
        all.events += outcome.events;
        all.found = outcome
            .found
            .filter(|found| is_explored || !remaining.ends_at_known(built, found));
        if all.found.is_some() {
            break;
        }
    }
    all
}
