//! Runs seeds past known bugs and allowed losses, up to the first outcome that fails a threshold.

use std::ops::Range;

use checker::explore::{Plan, Runner, Source};
use checker::witness::Reached;
use sim_cluster::play::{Options, Until, play};
use sim_core::words::counted;
use sim_diagnosis::answer::{Answer, Extent, Threshold, timed};
use sim_diagnosis::judge::Judge;
use sim_diagnosis::survey::Survey;
use sim_diagnosis::triage::{Strategy, Triage, TriageLog};
use sim_formats::build::Refusal;
use sim_formats::scenario::schema::{FailOn, Scenario};

use crate::catalogued;

/// The outcomes of the seeds so far.
pub(super) struct Surveyed {
    pub(super) answer: Answer,
    pub(super) runs: u64,
    pub(super) reached: Reached,
    /// The first seed with the expected bug or property.
    pub(super) expected_seed: Option<u64>,
}

/// Calls `add_seed` for each seed, until the answer fails.
fn until_failure(
    scenario: &Scenario,
    seeds: &Range<u64>,
    threshold: &Threshold,
    add_seed: &mut dyn FnMut(u64, &mut Answer) -> Result<Reached, Refusal>,
) -> Result<Surveyed, Refusal> {
    let mut surveyed = Surveyed {
        answer: Answer::new(scenario, Vec::new(), Extent::FirstViolation),
        runs: 0,
        reached: Reached::default(),
        expected_seed: None,
    };
    for seed in seeds.clone() {
        surveyed.reached.0 |= add_seed(seed, &mut surveyed.answer)?.0;
        surveyed.runs += 1;
        if threshold.expected.is_some() && threshold.missing(&surveyed.answer).is_none() {
            surveyed.expected_seed.get_or_insert(seed);
        }
        if threshold.failing(&surveyed.answer).is_some() {
            break;
        }
    }
    surveyed.answer.extent = Extent::Sample(counted(surveyed.runs, "seed"));
    Ok(surveyed)
}

pub(super) fn of_plays(scenario: &Scenario, seeds: &Range<u64>, threshold: &Threshold) -> Result<Surveyed, Refusal> {
    until_failure(scenario, seeds, threshold, &mut |seed, answer| {
        let until = Until::Quiet;
        let played = play(scenario, &Options { seed, until }, None)?;
        answer.outcomes = timed::outcomes(&played, catalogued);
        answer.violated = played.violation.map(|violation| violation.property.to_owned());
        Ok(played.reached)
    })
}

pub(super) fn of_samples(
    scenario: &Scenario,
    plan: &Plan<'_>,
    seeds: &Range<u64>,
    threshold: &Threshold,
) -> Result<Surveyed, Refusal> {
    let judge = Judge {
        catalogue: Some(catalogued),
        ..Judge::of(scenario)
    };
    let triage = Triage {
        judge,
        plan,
        strategy: Strategy::Sampler,
        is_expected: &|_| false,
        is_stopped: &|| false,
        announce: &|_| {},
        log: TriageLog::default(),
    };
    let mut runner = triage.runner(plan.config);
    let mut survey = Survey::new(judge, catalogued, seeds.start);
    let counts_allowed = threshold.fail_on == FailOn::Any;
    if counts_allowed {
        survey.watch_records();
    }
    until_failure(scenario, seeds, threshold, &mut |seed, answer| {
        let place = seed - seeds.start;
        let run = runner(seed, place);
        let mut violated = None;
        for group in triage.groups(place).iter().filter(|group| group.places[0] == place) {
            survey.add(&group.first);
            violated.get_or_insert(group.first.case.property().to_owned());
        }
        // The seed runs again for the outcomes that violate no selected property.
        if counts_allowed || run.lost > 0 {
            survey.watch_with(survey.open_properties(), &|remaining, built| {
                let mut again = Plan {
                    sampler: plan.sampler,
                    steps_max: plan.steps_max,
                    ..built.plan()
                };
                // The end of a run depends on whether there is a liveness property.
                if again.liveness.is_empty() {
                    again.liveness = plan.liveness;
                }
                let found = Runner::new(&built.config, &again).run(seed, place).found;
                found.filter(|found| !remaining.ends_at_known(built, found))
            });
        }
        answer.outcomes = survey.answer(Extent::FirstViolation, &[]).outcomes;
        answer.violated = violated;
        Ok(run.reached)
    })
}
