//! Shrinks and saves the runs that are worth a look: the first violation, and the plays with most lost or repeated records.

use checker::causality::{Causality, loss_of};
use checker::explore::{Found, Run};
use checker::narrate::ReplayedTrace;
use checker::properties::no_acked_loss;
use checker::shrink::Minimal;
use models::settle::settled;
use sim_cluster::losses::Loss;
use sim_cluster::play::{FailingPlay, Played, Removable, Script};
use sim_diagnosis::case::Case;
use sim_diagnosis::known::Known;
use sim_diagnosis::search::Judged;
use sim_formats::scenario::event::Event;
use sim_formats::scenario::schema::{Faults, Scenario};
use sim_text::input::diagnostic::{Diagnostic, Kind};

use crate::args::Explore;
use crate::commands::{Call, harmed};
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
    /// The lost record, or the reason of another violation.
    pub what: String,
    /// The acknowledged records that harm to files has cost in it.
    pub harmed: Vec<Loss>,
    /// The path of the saved trace.
    pub trace: Result<String, CallError>,
    /// The faults, if the scenario has a script.
    pub play: Option<NeededFaults>,
}

/// The faults with which a script has its violation.
pub struct NeededFaults {
    pub events: Vec<Event>,
    /// Their number before shrinking.
    pub before: usize,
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
    /// The play in which most acknowledged records are gone, and its trace for `no-acked-loss`.
    pub lost: Option<(SavedPlay, Vec<Loss>, Option<String>)>,
    /// The play in which a group has read most records again, with the group, their number, and its trace.
    pub repeated: Option<(SavedPlay, (String, u64), Option<String>)>,
    /// The number of plays in which the cluster did not settle.
    pub restless: u64,
}

/// Returns true if a violation of this property is a lost record.
pub fn is_loss(property: &str) -> bool {
    property == "no-committed-loss"
}

/// Shrinks a violation, saves its trace, and describes what was lost. A violation without a seed was found by a search.
pub fn run(
    call: &mut Call<'_>,
    args: &Explore,
    scenario: &Scenario,
    (file, seed): (&str, Option<u64>),
    found: &Found,
) -> Result<FoundViolation, CallError> {
    if args.no_shrink {
        let (scenario, found) = (scenario.clone(), found.clone());
        return save(call, &Case { scenario, found }, file, seed);
    }
    let shrunk = Judged::of(found.clone(), (scenario, scenario), call.settings.number("max-tries"));
    judged(call, &shrunk, file, seed)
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
        ..save(call, &judged.case, file, seed)?
    })
}

fn save(call: &mut Call<'_>, case: &Case, file: &str, seed: Option<u64>) -> Result<FoundViolation, CallError> {
    let (built, found) = (case.built(), &case.found);
    let trace = traces::record(&case.scenario, seed.unwrap_or(0), found)?;
    let folder = call.settings.out().to_owned();
    let replayed_trace = ReplayedTrace::of(&built.config, settled(&built.config).values(), &found.decisions)
        .map_err(|stuck| internal_error(&stuck.to_string()))?;
    Ok(FoundViolation {
        seed,
        property: found.violation.property,
        known: None,
        steps_before: found.decisions.len(),
        steps: found.decisions.len(),
        shrunk: false,
        what: violation_text(&replayed_trace, found),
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
    Ok(FoundViolation {
        seed: Some(seed),
        property: small.violation.property,
        known: None,
        steps_before: first.decisions.len(),
        steps: played.decisions.len(),
        shrunk: !args.no_shrink,
        what: played.reasons.first().cloned().unwrap_or_default(),
        harmed: played
            .losses
            .iter()
            .filter(|loss| !loss.harms.is_empty())
            .cloned()
            .collect(),
        trace: save_trace(call, &played, file),
        play: Some(NeededFaults {
            events: played.scenario.meanwhile.clone(),
            before: first.scenario.meanwhile.len(),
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
        (save_scenario(call, &played, &name), played.losses, trace)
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

/// Describes a lost record as `m1 at offset 0, acknowledged at step 6`. Returns the reason of any other violation.
fn violation_text(replayed_trace: &ReplayedTrace<'_>, found: &Found) -> String {
    let failure = &found.violation.failure;
    let story = loss_of(replayed_trace, &Causality::of(replayed_trace), &failure.about);
    match story.filter(|_| is_loss(found.violation.property)) {
        Some(story) => match story.acked {
            Some((step, ..)) => format!(
                "{} at offset {}, acknowledged at step {step}",
                story.record, story.offset
            ),
            None => format!("{} at offset {}", story.record, story.offset),
        },
        None => failure.reason.clone(),
    }
}
