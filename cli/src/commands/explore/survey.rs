//! The short searches before and after the seeds, which turn the violations of a row into its answer.

use std::cmp::Reverse;

use checker::explore::{Found, Plan, Run, Runner};
use sim_diagnosis::answer::{Answer, Doubt, Extent, Harm};
use sim_diagnosis::judge::Judged;
use sim_diagnosis::remaining::Remaining;
use sim_diagnosis::survey::{Proof, Survey};
use sim_explorer::Options;
use sim_formats::build::ClusterSetup;
use sim_formats::expect::Verdict;
use sim_formats::scenario::schema::{Acks, Client};

use super::findings;
use super::groups::SeedGroup;
use super::row::Row;
use super::rules::RuleSet;
use crate::answers::known::SavedViolation;
use crate::answers::outcomes;
use crate::commands::Call;
use crate::exit::{CallError, Exit};

/// The first seeds with about so many events run a second time, for the outcomes that violate no selected property.
const REPEATED_EVENTS: u64 = 20_000;
/// So many of the seeds that have lost a record run again, until one of them gives a trace.
const LOSING_SEEDS_MAX: usize = 20;

/// Runs the searches that come before the seeds. Returns a proof if they make the seeds needless.
pub fn before_seeds(survey: &mut Survey<'_>, set: &RuleSet, announce: &dyn Fn(&Survey<'_>)) -> Option<Proof> {
    // A scenario that waits for one violation asks about nothing else.
    if set.expected.judge(Verdict::NoneFound) != Exit::Expected {
        return None;
    }
    survey.watch_records();
    let proof = survey.prove();
    if proof.is_none() {
        announce(survey);
        survey.try_known_steps();
        announce(survey);
        if survey.loss().is_none() {
            survey.watch_records_longer();
        }
    } else {
        survey.try_timeouts(|_| false);
    }
    survey.watch_other_promises();
    proof
}

/// Adds the violations of the seeds. Seeds run again if they have lost a record without a violation, or with `repeats_first`.
pub fn after_seeds(survey: &mut Survey<'_>, row: &Row, plan: &Plan<'_>, runs: &[Run], repeats_first: bool) {
    let probe = |runs: &[&Run], remaining: &Remaining, built: &ClusterSetup| -> Option<Found> {
        // The end of a run depends on whether there is a liveness property.
        let liveness = if built.liveness.is_empty() {
            plan.liveness
        } else {
            &built.liveness
        };
        let again = Plan {
            liveness,
            sampler: plan.sampler,
            steps_max: plan.steps_max,
            ..built.plan()
        };
        let mut sampler = Runner::new(&built.config, &again);
        runs.iter().find_map(|run| {
            let seed = plan.first_seed.wrapping_add(run.at);
            match row.is_explored {
                true => {
                    remaining
                        .explore(
                            built,
                            &Plan {
                                liveness: &built.liveness,
                                ..again
                            },
                            seed,
                            Options::default(),
                        )
                        .found
                }
                false => sampler
                    .run(seed, run.at)
                    .found
                    .filter(|found| !remaining.ends_at_known(built, found)),
            }
        })
    };
    if repeats_first {
        let mut events = 0;
        let first: Vec<&Run> = runs
            .iter()
            .take_while(|run| {
                events += run.events;
                events - run.events < REPEATED_EVENTS
            })
            .collect();
        survey.watch_with(survey.open_properties(), &|remaining, built| {
            probe(&first, remaining, built)
        });
    }
    let losing: Vec<&Run> = runs.iter().filter(|run| run.lost > 0).take(LOSING_SEEDS_MAX).collect();
    if !losing.is_empty() {
        survey.watch_with(survey.open_losses(), &|remaining, built| {
            probe(&losing, remaining, built)
        });
    }
    // A few single runs can miss even the plain loss of a producer that does not wait for the followers.
    let mut writes = row.set.scenario.clients.iter().filter_map(Client::writes);
    if !losing.is_empty() || repeats_first && writes.any(|(acks, _)| acks != Acks::All) {
        survey.watch_losses();
    }
    for (judged, _) in violations(row) {
        survey.add(judged);
    }
    if !losing.is_empty() {
        survey.insist_on_loss();
    }
}

/// Returns each violation of the seeds once, with the path of its trace.
fn violations(row: &Row) -> impl Iterator<Item = (&Judged, Option<&str>)> {
    let of_groups = row
        .groups
        .iter()
        .map(|group| (&group.judged, group.first.trace.as_deref().ok()));
    let is_grouped = |judged: &Judged| {
        row.groups
            .iter()
            .any(|group| group.judged.case.found.decisions == judged.case.found.decisions)
    };
    let first = row
        .lost
        .as_ref()
        .and_then(|lost| Some((lost.judged.as_ref()?, lost.trace.as_deref().ok())));
    of_groups.chain(first.filter(|(judged, _)| !is_grouped(judged)))
}

/// Adds a violation that only the short searches have found, if it changes the verdict or the exit code, or is unknown.
pub fn add_missed_violation(
    call: &mut Call<'_>,
    survey: &Survey<'_>,
    row: &mut Row,
    seed: u64,
) -> Result<(), CallError> {
    let weight = |judged: &Judged| (judged.known.is_none(), Some(judged.name()) != row.set.tolerated);
    let of_seeds = violations(row).map(|(judged, _)| weight(judged)).max();
    let worst = survey
        .selected_violations()
        .min_by_key(|judged| Reverse(weight(judged)));
    let Some(judged) = worst.filter(|judged| row.tried.first.is_none() && Some(weight(judged)) > of_seeds) else {
        return Ok(());
    };
    let suffix = of_seeds.map(|_| format!("-{}", judged.name())).unwrap_or_default();
    let found = findings::judged(call, &judged, &format!("{}-{seed}{suffix}", row.set.file), Some(seed))?;
    let group = SeedGroup {
        first_seed: seed,
        places: Vec::new(),
        first: SavedViolation::at(&judged, &row.set.scenario, found.trace.clone()),
        judged,
    };
    row.groups.insert(0, group);
    row.lost = Some(found);
    Ok(())
}

/// Returns the answer for the plays of a script.
pub fn answer_of_plays(row: &Row) -> Answer {
    let play = row.lost.as_ref().and_then(|lost| lost.play.as_ref());
    let mut outcomes = play.map(|play| play.outcomes.clone()).unwrap_or_default();
    for outcome in row.notable.lost.iter().flat_map(|(.., outcomes)| outcomes) {
        if outcomes.iter().all(|earlier| earlier.summary() != outcome.summary()) {
            outcomes.push(outcome.clone());
        }
    }
    let mut answer = Answer::new(&row.set.scenario, outcomes, row.extent());
    answer
        .watched
        .extend(row.tried.thoroughness.reached.has("record-acked").then_some(Harm::Lost));
    answer
}

/// Completes the answer of a row, saves its traces, and lets a threshold decide the exit code. `adviser` searches for a remedy.
pub fn conclude(
    call: &mut Call<'_>,
    row: &mut Row,
    mut answer: Answer,
    adviser: Option<&Survey<'_>>,
    seed: u64,
) -> Result<(), CallError> {
    answer.violated = row.lost.as_ref().map(|lost| lost.property.to_owned());
    answer.gaps.clone_from(&row.gaps.all);
    if let Some((_, seed)) = row
        .tried
        .losing
        .filter(|_| !answer.outcomes.iter().any(|outcome| outcome.is_loss()))
    {
        answer.extent = Extent::Inconclusive(
            Doubt::UnconfirmedLoss,
            format!(
                "with seed {seed}, no replica has an acknowledged record, but no run has elected a leader without it"
            ),
        );
    }
    answer.remedy = adviser
        .zip(answer.head())
        .and_then(|(survey, head)| survey.remedy(head));
    let saved: Vec<_> = violations(row)
        .filter_map(|(judged, path)| Some((&judged.case, path?)))
        .collect();
    outcomes::save(call, &mut answer, &saved, &format!("{}-{seed}", row.set.file), seed)?;
    if let Some(threshold) = &row.set.threshold {
        row.exit = threshold.exit(&answer);
    }
    row.answer = answer;
    Ok(())
}
