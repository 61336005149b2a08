//! Shrinks and saves the runs that are worth a look: the first violation, and the plays with most lost or repeated records.

use checker::explore::{Found, Run};
use checker::properties::no_acked_loss;
use checker::shrink::Minimal;
use sim_cluster::losses::Loss;
use sim_cluster::play::{FailingPlay, Played, Removable, Script};
use sim_diagnosis::answer::{Outcome, timed};
use sim_diagnosis::case::Case;
use sim_diagnosis::judge::{Judge, Judged};
use sim_diagnosis::known::Known;
use sim_formats::scenario::load::event_to_ron;
use sim_formats::scenario::schema::{Faults, Scenario};
use sim_text::input::diagnostic::{Diagnostic, Kind};

use crate::answers::harmed;
use crate::args::Explore;
use crate::commands::Call;
use crate::exit::CallError;
use crate::traces;

/// A violation that was found.
pub struct FoundViolation {
    /// The lowest seed with a violation. `None` if a search found it.
    pub seed: Option<u64>,
    /// The violated property.
    pub property: &'static str,
    /// The known defect or accepted risk that it shows.
    pub known: Option<&'static Known>,
    /// Number of events up to the violation.
    pub steps_before: usize,
    /// Number of events in the saved trace.
    pub steps: usize,
    /// Whether the trace was shrunk.
    pub shrunk: bool,
    pub reason: String,
    /// The shrunk run, unless it has a clock.
    pub judged: Option<Judged>,
    /// The acknowledged records that harm to files has cost in it.
    pub harmed: Vec<Loss>,
    /// The path of the saved trace.
    pub trace: Result<String, CallError>,
    /// The faults, if the scenario has a script.
    pub play: Option<NeededFaults>,
}

/// A run of a script with only the faults that its violation needs.
pub struct NeededFaults {
    pub outcomes: Vec<Outcome>,
    pub scenario: SavedPlay,
    /// The partitions with an unclean election, so that Kafka allows losses.
    pub unclean_elections: Vec<String>,
}

/// A scenario with its faults in `meanwhile`.
pub struct SavedPlay {
    /// The path, unless the file could not be written.
    pub file: Option<String>,
    /// The seed with which `sim run` repeats the play.
    pub seed: u64,
}

/// The plays that are worth a look without a violation of their own.
#[derive(Default)]
pub struct NotablePlays {
    /// The play in which most acknowledged records are gone.
    pub lost: Option<(SavedPlay, Vec<Loss>, Vec<Outcome>)>,
    /// The play in which a group has read most records again, with the group, their number, and its trace.
    pub repeated: Option<(SavedPlay, (String, u64), Option<String>)>,
    /// The number of plays in which the cluster did not settle.
    pub restless: u64,
}

/// Shrinks a violation, and saves its trace. A violation without a seed was found by a search.
pub fn run(
    call: &mut Call<'_>,
    args: &Explore,
    judge: Judge<'_>,
    (file, seed): (&str, Option<u64>),
    found: &Found,
) -> Result<FoundViolation, CallError> {
    let shrunk = judge.judge(found.clone(), judge.original);
    if !args.no_shrink {
        return judged(call, &shrunk, file, seed);
    }
    let case = Case {
        scenario: judge.original.clone(),
        found: found.clone(),
    };
    // Only a shrunk run tells its cause.
    Ok(FoundViolation {
        judged: Some(shrunk),
        ..save(call, &case, file, seed)?
    })
}

/// Like [`run`], for a violation that is shrunk already.
pub fn judged(
    call: &mut Call<'_>,
    judged: &Judged,
    file: &str,
    seed: Option<u64>,
) -> Result<FoundViolation, CallError> {
    hint_at_more_tries(call, judged.minimal);
    Ok(FoundViolation {
        steps_before: judged.steps_before,
        shrunk: true,
        known: judged.known,
        judged: Some(judged.clone()),
        ..save(call, &judged.case, file, seed)?
    })
}

fn save(call: &mut Call<'_>, case: &Case, file: &str, seed: Option<u64>) -> Result<FoundViolation, CallError> {
    let found = &case.found;
    let trace = traces::record(&case.scenario, seed.unwrap_or(0), found)?;
    let folder = call.settings.out().to_owned();
    Ok(FoundViolation {
        seed,
        property: found.violation.property,
        known: None,
        steps_before: found.decisions.len(),
        steps: found.decisions.len(),
        shrunk: false,
        reason: found.violation.failure.reason.clone(),
        judged: None,
        harmed: harmed::of_case(case),
        trace: traces::keep(&trace, &folder, file, call.out),
        play: None,
    })
}

/// Like [`run`], for the play of a seed. It removes faults instead of decisions, and also saves the scenario.
pub fn play(
    call: &mut Call<'_>,
    args: &Explore,
    script: &Script<'_>,
    file: &str,
    seed: u64,
) -> Result<FoundViolation, CallError> {
    let first = script.play(seed);
    let mut small = FailingPlay::of(&first.scenario, seed).ok_or_else(|| internal_error("it has no violation"))?;
    if !args.no_shrink {
        let shrunk = small.shrink(Removable::Faults, call.settings.number("max-tries"));
        hint_at_more_tries(call, shrunk.minimal);
        small = shrunk.found;
    }
    let played = small.play();
    let trace = save_trace(call, &played, file);
    let outcomes = outcomes_of(&played, trace.as_ref().ok());
    Ok(FoundViolation {
        seed: Some(seed),
        property: small.violation.property,
        known: None,
        steps_before: first.decisions.len(),
        steps: played.decisions.len(),
        shrunk: !args.no_shrink,
        judged: None,
        reason: played.reasons.first().cloned().unwrap_or_default(),
        harmed: played
            .losses
            .iter()
            .filter(|loss| !loss.harms.is_empty())
            .cloned()
            .collect(),
        trace,
        play: Some(NeededFaults {
            outcomes,
            scenario: save_scenario(call, &played, file),
            unclean_elections: played.unclean_elections(),
        }),
    })
}

/// Plays the notable ones of these runs again, and saves them. The first one wins a tie.
pub fn save_notable(
    call: &mut Call<'_>,
    script: &Script<'_>,
    file: &str,
    first_seed: u64,
    runs: &[Run],
) -> NotablePlays {
    let most = |number: fn(&Run) -> u64, word: &str| {
        let run = runs
            .iter()
            .rev()
            .filter(|run| number(run) > 0)
            .max_by_key(|run| number(run))?;
        let seed = first_seed.wrapping_add(run.at);
        Some((script.play(seed), format!("{file}-{seed}-{word}")))
    };
    let lost = most(|run| run.lost, "lost").map(|(played, name)| {
        let counting = Scenario {
            properties: vec![no_acked_loss::ABOUT.name.to_owned()],
            omit: Vec::new(),
            ..played.scenario.clone()
        };
        let failing = FailingPlay::of(&counting, played.seed);
        let trace = failing.and_then(|failing| save_trace(call, &failing.play(), &name).ok());
        let outcomes = outcomes_of(&played, trace.as_ref());
        (save_scenario(call, &played, &name), played.losses, outcomes)
    });
    let repeated = most(|run| run.repeated, "repeats").and_then(|(played, name)| {
        let group = played.repeated.iter().rev().max_by_key(|(_, count)| *count)?;
        let trace = save_trace(call, &played, &name).ok();
        Some((save_scenario(call, &played, &name), group.clone(), trace))
    });
    NotablePlays {
        lost,
        repeated,
        restless: runs.iter().filter(|run| run.is_restless).count() as u64,
    }
}

/// Returns the outcomes of a play, each with the added faults as its story.
fn outcomes_of(played: &Played, trace: Option<&String>) -> Vec<Outcome> {
    let mut outcomes = timed::outcomes(played, scenarios::catalogued);
    for outcome in &mut outcomes {
        let faults = played.scenario.meanwhile.iter().map(event_to_ron);
        outcome.story = faults.chain([outcome.reason.clone()]).collect();
        outcome.trace = trace.cloned();
    }
    outcomes
}

fn save_scenario(call: &mut Call<'_>, played: &Played, name: &str) -> SavedPlay {
    let scenario = Scenario {
        faults: Faults::default(),
        ..played.scenario.clone()
    };
    let (folder, seed) = (call.settings.out().to_owned(), played.seed);
    let file = traces::keep_scenario(&scenario, seed, &folder, name, call.out).ok();
    SavedPlay { file, seed }
}

fn save_trace(call: &mut Call<'_>, played: &Played, name: &str) -> Result<String, CallError> {
    let trace = played.trace()?;
    let folder = call.settings.out().to_owned();
    traces::keep(&trace, &folder, name, call.out)
}

fn hint_at_more_tries(call: &mut Call<'_>, minimal: Minimal) {
    if minimal == Minimal::Unknown {
        call.out
            .hint("the trace may be made smaller still: sim shrink with more --max-tries");
    }
}

fn internal_error(why: &str) -> CallError {
    let message = format!("a trace does not replay right after it was found: {why}");
    Diagnostic::error(Kind::Internal, message).into()
}
