//! Plays a script with random faults, and keeps the plays that are worth a look.

use checker::explore::{Part, Run};
use checker::properties::{Harm, no_acked_loss};
use sim_cluster::play::{FailingPlay, Played, Removable, Script};
use sim_formats::build::Refusal;
use sim_formats::scenario::load::event_to_ron;
use sim_formats::scenario::schema::{Acks, Scenario};

use super::{Explored, FirstViolation, NotablePlays, Play, ViolatingRun, seeds};
use crate::ask::search::{Findings, Search};
use crate::diagnosis::answer::{Answer, Doubt, Extent, Outcome, SearchStage, timed};
use crate::diagnosis::case::checking;
use crate::diagnosis::gaps::{Gap, never_happening};
use crate::diagnosis::witnesses::RECORD_ACKED;

/// The most plays that look for a loss behind another violation, and about the most steps of all of them.
const LATER_PLAYS_MAX: usize = 100;
const LATER_STEPS: usize = 1_000_000;

pub(super) fn explore(search: &Search<'_>) -> Result<Findings<Explored>, Refusal> {
    let (question, plan) = (search.question, seeds::plan(search));
    let is_stopped = || search.host.stop().is_some();
    let script = Script::until(&is_stopped, &question.scenario, plan.sampler, question.first_seed)?;
    let part = match question.sampling.saved_runs.clone() {
        Some(runs) => Part::joined_from(&plan, &script, runs),
        None => seeds::sample(search, &plan, &script),
    };
    let mut explored = Explored::new(search, &plan, part, None);
    explored.first = explored.tried.first.as_ref().map(|(seed, _)| {
        let first = with_needed_faults(search, &script.play(*seed));
        later_loss(search, &script, &first).unwrap_or(first)
    });
    explored.notable = notable(search, &script, explored.counted_runs());

    let mut outcomes = match explored.first.as_ref().map(|first| &first.run) {
        Some(ViolatingRun::Play(play)) => play.outcomes.clone(),
        Some(ViolatingRun::WithoutClock(_)) | None => Vec::new(),
    };
    for outcome in explored.notable.lost.iter().flat_map(|(play, _)| &play.outcomes) {
        if !outcomes.iter().any(|earlier| earlier.is_like(outcome)) {
            outcomes.push(outcome.clone());
        }
    }
    let mut answer = explored.conclude(search, 0, |extent| Answer::new(&question.scenario, outcomes, extent));
    if answer.head().is_none() && matches!(answer.extent, Extent::Sample(_)) {
        let unused = script.unused_faults(explored.counted_runs().iter().map(|run| question.seed_at(run.at)));
        answer.gaps.extend(unused.iter().copied().map(Gap::Fault));
        if let Some(why) = never_happening(unused) {
            answer.extent = Extent::Inconclusive(Doubt::Incomplete, why);
        } else if let Some(why) = unjudged_records(&question.scenario) {
            answer.extent = Extent::Inconclusive(Doubt::Incomplete, why.to_owned());
        }
    }
    if explored.tried.thoroughness.reached.has(RECORD_ACKED) {
        answer.watched.push(Harm::Lost);
    }
    Ok(search.findings(answer, explored))
}

/// Returns why a timed run has no all-clear for records that are never acknowledged, if the question includes some.
pub(in crate::ask) fn unjudged_records(scenario: &Scenario) -> Option<&'static str> {
    let mut producers = scenario.writes();
    let has_some = scenario.properties.is_empty() && producers.any(|(acks, _)| acks == Acks::None);
    has_some.then_some(
        "timed runs do not judge the records of a producer with acks=0. Search without a script and without --for",
    )
}

/// Looks for a loss with the seed of a violation and the next ones, unless its own play has one. Users want to know that first.
fn later_loss(search: &Search<'_>, script: &Script<'_>, first: &FirstViolation) -> Option<FirstViolation> {
    let (question, ViolatingRun::Play(play)) = (search.question, &first.run) else {
        return None;
    };
    let is_answered = play.outcomes.iter().any(Outcome::is_loss) || play.played.scenario.meanwhile.is_empty();
    if is_answered || !question.scenario.properties.is_empty() || question.expected.expects_violation() {
        return None;
    }

    let counting = checking(&question.scenario, &[no_acked_loss::ABOUT.name]);
    let plays = (LATER_STEPS / first.steps_before.max(1)).clamp(1, LATER_PLAYS_MAX);
    let seeds = (0..plays as u64).map(|number| first.seed.unwrap_or(0).wrapping_add(number));
    let failing = seeds.take_while(|_| search.host.stop().is_none()).find_map(|seed| {
        let with = |faults| {
            let mut scenario = counting.clone();
            scenario.meanwhile.extend(faults);
            FailingPlay::of(&scenario, seed)
        };
        with(script.faults(seed)).or_else(|| with(script.aimed_faults(seed, &|| false)?))
    })?;
    Some(with_needed_faults(search, &failing.play()))
}

/// Removes the faults that the violation of a play does not need.
fn with_needed_faults(search: &Search<'_>, whole: &Played) -> FirstViolation {
    let seed = whole.seed;
    let mut failing = FailingPlay::of(&whole.scenario, seed).expect("a seed gives the same play each time");
    let mut minimal = None;
    if search.question.sampling.shrinks {
        let shrunk = failing.shrink(Removable::Faults, search.question.tries_max);
        minimal = Some(shrunk.minimal);
        failing = shrunk.found;
    }
    let played = failing.play();
    // A violation ends the trace, but only the end of the play shows whether it costs a record.
    let outcomes = Play::of(failing.play_to_end()).outcomes;
    FirstViolation {
        seed: Some(seed),
        property: failing.violation.property,
        reason: played.reasons.first().cloned().unwrap_or_default(),
        known: None,
        steps_before: whole.decisions.len(),
        steps: played.decisions.len(),
        minimal,
        run: ViolatingRun::Play(Box::new(Play { played, outcomes })),
    }
}

fn notable(search: &Search<'_>, script: &Script<'_>, runs: &[Run]) -> NotablePlays {
    let most = |number: fn(&Run) -> u64| {
        let run = runs
            .iter()
            .rev()
            .filter(|run| number(run) > 0)
            .max_by_key(|run| number(run))?;
        Some(script.play(search.question.seed_at(run.at)))
    };
    let lost = most(|run| run.lost).map(with_play_until_loss);
    let repeated = most(|run| run.repeated).and_then(|played| {
        let group = played.repeated.iter().rev().max_by_key(|(_, count)| *count)?.clone();
        Some((played, group))
    });
    NotablePlays {
        lost,
        repeated,
        restless: runs.iter().filter(|run| run.is_restless).count() as u64,
    }
}

/// Returns a play that has lost records, and the same play up to its first loss.
fn with_play_until_loss(played: Played) -> (Play, Option<Played>) {
    let counting = checking(&played.scenario, &[no_acked_loss::ABOUT.name]);
    let until_loss = FailingPlay::of(&counting, played.seed).map(|failing| failing.play());
    (Play::of(played), until_loss)
}

impl Play {
    fn of(played: Played) -> Self {
        let mut outcomes = timed::outcomes(&played);
        for outcome in &mut outcomes {
            let faults = played.scenario.meanwhile.iter().map(event_to_ron);
            outcome.story = faults.chain([outcome.reason.clone()]).collect();
            outcome.stage = Some(SearchStage::Seeds);
        }
        Self { played, outcomes }
    }
}
