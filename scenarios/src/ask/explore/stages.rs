//! The stages of the search without a script. They take turns, so that a cheap one does not wait for an expensive one.

use checker::properties::Harm;
use sim_formats::build::Refusal;

use super::seeds::Seeds;
use super::{Coverage, Explored, repeats};
use crate::ask::question::{Repeats, Strategy};
use crate::ask::search::{Findings, Search};
use crate::diagnosis::answer::{Answer, Outcome, SearchStage};
use crate::diagnosis::assumptions::assumptions_of;
use crate::diagnosis::case::property_names;
use crate::diagnosis::survey::{RaceGoal, RaceLength, Survey};

/// The events of the first turn. Each later turn has as many as all before it, up to a limit that keeps the shares fair at a deadline.
const EVENTS_OF_FIRST_TURN: u64 = 50_000;
const EVENTS_OF_TURN_MAX: u64 = 12_800_000;
/// The search with few delays cannot be resumed. If it is unlikely to decide the question, it waits until the other stages have had
/// so many events, of which it then takes about an eighth.
const EVENTS_BEFORE_FEW_DELAYS: u64 = 3_200_000;

/// Searches a scenario without a script.
pub(super) fn explore(search: &Search<'_>) -> Result<Findings<Explored>, Refusal> {
    let question = search.question;
    let announce = |outcome: &Outcome| search.announce(outcome);
    let mut survey = Survey::new(search.judge, question.first_seed)
        .asking(question.sampling.also_asked)
        .counting_delays(question.sampling.strategy == Strategy::Default)
        .announcing(&announce);
    let mut explored = if question.sampling.is_brief {
        search_briefly(search, &mut survey)?
    } else if question.has_short_searches() {
        take_turns(search, &mut survey)
    } else {
        run_seeds_first(search, &mut survey)?
    };
    let answer = explain(search, &mut survey, &mut explored);
    Ok(search.findings(answer, explored))
}

/// Runs the stages until each has used its events, a proof has made them needless, or a violation has ended the search.
///
/// | stage | purpose | share of each turn |
/// |---|---|---|
/// | `few-delays` | all runs with no delay or one, for the plainest loss and for the claim that there is none | one turn |
/// | `races` | runs that are guided towards a loss, for those that need several delays | 75 % if only losses are checked, else 10 % |
/// | `seeds` | random runs with all properties, liveness and subsystems | the rest |
/// | `proof` | all states, if the scenario is small | one turn, with a limit on its work |
///
/// The stage `explain` follows them.
fn take_turns(search: &Search<'_>, survey: &mut Survey<'_>) -> Explored {
    let question = search.question;
    let is_about_losses = property_names(search.built)
        .iter()
        .all(|name| Harm::of(name) == Harm::Lost);
    let races_percent = if is_about_losses { 75 } else { 10 };
    let few_delays_at = if is_about_losses || survey.may_prove() {
        0
    } else {
        EVENTS_BEFORE_FEW_DELAYS
    };
    let has_time = question.has_deadline && !search.built.checks_nothing();
    let goal = if has_time {
        RaceGoal::Endless
    } else {
        search.race_goal()
    };
    let is_stopped = || search.host.stop().is_some();

    let (mut races, mut seeds) = (survey.begin_races(goal, question.jobs, &is_stopped), Seeds::new(search));
    let (mut events, mut proof) = (EVENTS_OF_FIRST_TURN, None);
    let has_ended = loop {
        if events >= few_delays_at {
            search_few_delays(survey);
        }
        let of_races = events / 100 * races_percent;
        let are_races_done = survey.during(SearchStage::Races, |survey| survey.resume_races(&mut races, of_races));
        let are_seeds_done = seeds.resume(events - of_races);
        if seeds.has_ended() || !question.keeps_going && survey.has_unknown_violation() {
            break true;
        }
        let is_refuted = survey.loss().is_some_and(|loss| !loss.cause.is_allowed());
        if events == EVENTS_OF_FIRST_TURN && !is_refuted && survey.may_prove() {
            proof = survey.during(SearchStage::Proof, Survey::prove);
        }
        // The seeds are worse at finding losses than the races, so after a loss they go on only for other properties, or on request.
        let is_answered =
            is_about_losses && goal == RaceGoal::MainLoss && !question.keeps_going && survey.loss().is_some();
        if proof.is_some() || are_races_done && (are_seeds_done || is_answered) || is_stopped() {
            break false;
        }
        events += events.min(EVENTS_OF_TURN_MAX);
    };

    // With `--no-shrink`, the user wants the violation as soon as possible, and not its simplest form.
    let is_thorough = question.sampling.shrinks || !has_ended;
    if is_thorough {
        search_few_delays(survey);
        survey.during(SearchStage::Races, |survey| survey.conclude_races(&races));
    }
    survey.during(SearchStage::Seeds, |survey| {
        survey.count(seeds.events());
        let mut explored = seeds.finish(proof);
        explored.include(survey.exercise);
        // An invariant that the scenario does not select can lead the way to a harm.
        if is_thorough {
            survey.search_for_other_promises();
        }
        repeats::add_outcomes(search, survey, &explored, true);
        explored
    })
}

/// Runs the stage `few-delays` unless it has run, and a short random search for the outcomes that need more than one record.
fn search_few_delays(survey: &mut Survey<'_>) {
    if !survey.has_searched_few_delays() {
        survey.during(SearchStage::FewDelays, |survey| survey.search_with_few_delays(|_| true));
        survey.during(SearchStage::Seeds, Survey::search_for_harms);
    }
}

/// Runs `races` until a loss, `few-delays` only if there is none, and the seeds.
fn search_briefly(search: &Search<'_>, survey: &mut Survey<'_>) -> Result<Explored, Refusal> {
    let length = if search.question.expected.expects_violation() {
        RaceLength::MAIN
    } else {
        RaceLength::SHORT
    };
    survey.during(SearchStage::Races, |survey| survey.search_for_narrow_loss(length));
    if survey.loss().is_none() {
        survey.during(SearchStage::FewDelays, |survey| {
            survey.search_with_few_delays(|harm| harm == Harm::Lost)
        });
    }
    let mut seeds = Seeds::new(search);
    seeds.run_all()?;
    Ok(survey.during(SearchStage::Seeds, |survey| {
        survey.count(seeds.events());
        let mut explored = seeds.finish(None);
        explored.include(survey.exercise);
        repeats::add_outcomes(search, survey, &explored, false);
        explored
    }))
}

/// Runs all seeds, for a scenario that waits for one violation, or for a user who has chosen how to sample.
fn run_seeds_first(search: &Search<'_>, survey: &mut Survey<'_>) -> Result<Explored, Refusal> {
    let (question, mut seeds) = (search.question, Seeds::new(search));
    seeds.run_all()?;
    let explored = survey.during(SearchStage::Seeds, |survey| {
        survey.count(seeds.events());
        let explored = seeds.finish(None);
        if question.sampling.repeats == Repeats::All {
            survey.search_for_harms();
        }
        repeats::add_outcomes(search, survey, &explored, false);
        explored
    });
    // The expected loss may need a narrow race, or a timeout that a fault causes. The seeds have no such timeouts.
    if question.sampling.strategy == Strategy::Default && explored.first.is_none() {
        survey.during(SearchStage::FewDelays, |survey| survey.search_with_few_delays(|_| true));
        survey.during(SearchStage::Seeds, Survey::search_for_losses);
        let is_expected = |name: &&str| Harm::of(name) == Harm::Lost && question.expected.accepts(name);
        if property_names(search.built).iter().any(is_expected) {
            survey.during(SearchStage::Races, |survey| {
                survey.search_for_narrow_loss(RaceLength::THOROUGH)
            });
        }
    }
    Ok(explored)
}

/// The stage `explain`: looks for the worst outcome with fewer faults, and for a change that prevents it.
fn explain(search: &Search<'_>, survey: &mut Survey<'_>, explored: &mut Explored) -> Answer {
    let (question, sampling) = (search.question, &search.question.sampling);
    let is_default = sampling.strategy == Strategy::Default;
    let is_thorough = is_default && sampling.shrinks && !sampling.is_brief;
    if is_thorough {
        // Shrinking keeps the order of a run, and another order may need fewer faults.
        survey.during(SearchStage::Explain, Survey::minimise_faults);
    }
    if question.has_short_searches() || is_default && explored.first.is_none() {
        explored.add_violation_that_seeds_missed(question, survey);
    }
    if question.has_short_searches() && explored.first.is_none() {
        survey.during(SearchStage::Explain, Survey::try_lagging_followers);
    }
    let watched = match &explored.coverage {
        Coverage::Proved(proof) => proof.watched.clone(),
        Coverage::NoPropertyApplies | Coverage::Seeds => survey.open_properties(),
    };
    let of_races = survey.stage_events().get(&SearchStage::Races).copied().unwrap_or(0);
    let mut answer = explored.conclude(search, of_races, |extent| survey.answer(extent, &watched));
    if is_thorough && sampling.seeks_remedy {
        answer.remedy = survey.during(SearchStage::Explain, |survey| survey.remedy(answer.head()?));
    }
    if answer.denies_losses() {
        answer.assumptions = assumptions_of(&question.scenario, &search.built.config);
    }
    answer.stages = survey.stage_events().clone();
    answer
}
