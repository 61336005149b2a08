//! The search of `sim explore`: many seeds between some short searches.

mod explored;
mod plays;
mod repeats;
mod seeds;
mod small_world;

use models::config::TimeModel;
use sim_diagnosis::survey::{Proof, Survey};
use sim_formats::build::{Refusal, build};

use super::Question;
use super::host::{Host, Stop};
use super::question::{Repeats, Strategy};
use super::search::{Findings, Search};
pub use explored::{Coverage, Explored, FirstViolation, NotablePlays, Play, ViolatingRun};
pub use seeds::STEPS_MAX;
pub use small_world::SmallWorldSearch;

/// Searches for what the faults of a scenario can do to its records, as `sim explore` does. It proves only a small scenario.
///
/// # Errors
/// If the scenario cannot be simulated.
pub fn explore(question: &Question, host: &dyn Host) -> Result<Findings<Explored>, Refusal> {
    let has_script = !question.scenario.script.is_empty();
    let pace = if has_script { TimeModel::Clock } else { TimeModel::Free };
    let built = build(&question.scenario, Some(pace))?;
    let is_overdue = || host.stop() >= Some(Stop::Overdue);
    let search = Search::new(question, &built, host, &is_overdue);
    // A script decides what happens, so only its random faults are searched.
    if has_script {
        return plays::explore(&search);
    }
    let sampling = &question.sampling;
    let mut survey = Survey::new(search.judge, crate::catalogued, question.first_seed).asking(sampling.also_asked);
    let is_default = sampling.strategy == Strategy::Default;
    // A scenario that waits for one violation asks about nothing else.
    let has_short_searches = is_default && !question.expected.expects_violation();

    // What the settings allow violates no property, so the seeds would not report it.
    if has_short_searches || sampling.repeats == Repeats::All {
        survey.search_for_harms();
    }
    let proof = if has_short_searches {
        prove_or_replay_known_bugs(&search, &mut survey)
    } else {
        None
    };
    let mut explored = seeds::run(&search, proof)?;
    // A seed can lose a record without a violation, and a broken invariant is not yet a harm.
    repeats::add_outcomes(&search, &mut survey, &explored, has_short_searches);
    // Shrinking keeps the order of a run, and another order may need fewer faults.
    if is_default {
        survey.minimise_faults();
    }
    if has_short_searches {
        explored.add_violation_that_seeds_missed(question, &survey);
    }

    let watched = match &explored.coverage {
        Coverage::Proved(proof) => proof.watched.clone(),
        Coverage::NoPropertyApplies | Coverage::Seeds => survey.open_properties(),
    };
    let mut answer = explored.conclude(&search, |extent| survey.answer(extent, &watched));
    if is_default && sampling.seeks_remedy {
        answer.remedy = answer.head().and_then(|head| survey.remedy(head));
    }
    Ok(search.findings(answer, explored))
}

/// Returns a proof if that is quick, which makes the seeds needless. Otherwise looks for what the seeds are likely to miss.
fn prove_or_replay_known_bugs(search: &Search<'_>, survey: &mut Survey<'_>) -> Option<Proof> {
    let proof = survey.prove();
    if proof.is_some() {
        // A proof lacks the timeouts that follow from a fault.
        survey.try_timeouts(|_| false);
    } else {
        search.announce_loss_of(survey);
        // Random runs rarely meet a narrow race.
        survey.replay_known_bugs();
        search.announce_loss_of(survey);
        if survey.loss().is_none() {
            survey.search_longer_for_other_harms();
        }
    }
    // An invariant that the scenario does not select can lead the way to a harm.
    survey.search_for_other_promises();
    proof
}
