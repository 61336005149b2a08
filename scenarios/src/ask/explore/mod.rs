//! The search of `sim explore`: its stages take turns, and then it explains what they have found.

mod explored;
mod losing_seeds;
mod plays;
mod repeats;
mod seeds;
mod seeds_only;
mod small_world;
mod stages;
mod stages_then_runs;

use models::config::TimeModel;
use sim_core::words::counted;
use sim_formats::build::{Refusal, build};

use super::host::{Host, Stop};
use super::question::{Repeats, Strategy};
use super::search::{Findings, Search};
use super::{Question, by_kind, release};
use crate::diagnosis::answer::{Exit, Extent};
pub use explored::{Coverage, Explored, FirstViolation, NotablePlays, Play, ViolatingRun};
pub use losing_seeds::losing_seeds;
pub(super) use plays::unjudged_records;
pub use seeds::STEPS_MAX;
pub use small_world::SmallWorldSearch;

/// Searches for what the faults of a scenario can do to its records, as `sim explore` does. It proves only a small scenario.
///
/// # Errors
/// If the scenario cannot be simulated.
pub fn explore(question: &Question, host: &dyn Host) -> Result<Findings<Explored>, Refusal> {
    if let Some(of_stages) = question.for_stages() {
        let of_stages = release::ask(&of_stages, host, explore_by_kind)?;
        return Ok(stages_then_runs::joined(of_stages, explore_whole(question, host)?));
    }
    if let Some(of_cluster) = damage_without_consumers(question, host) {
        return Ok(stages_then_runs::joined(of_cluster, explore_whole(question, host)?));
    }
    release::ask(question, host, explore_by_kind)
}

/// Runs the default search for a scenario whose script only starts consumers, and returns its findings if they fail. The plays
/// of a script have no lagging followers and no late messages, so adding a consumer to a cluster would otherwise hide such damage.
fn damage_without_consumers(question: &Question, host: &dyn Host) -> Option<Findings<Explored>> {
    let findings = release::ask(&question.without_consumers()?, host, explore_by_kind).ok()?;
    (findings.exit == Exit::Unexpected).then_some(findings)
}

fn explore_by_kind(question: &Question, host: &dyn Host) -> Result<Findings<Explored>, Refusal> {
    // An expected violation may need several partitions, so its absence from a single partition would say nothing.
    if question.sampling.strategy != Strategy::Default
        || !question.scenario.script.is_empty()
        || question.expected.expects_violation()
    {
        return explore_whole(question, host);
    }
    let built = build(&question.scenario, Some(TimeModel::Free))?;
    let Some(mut of_kinds) = by_kind::ask(question, &built, host, explore_whole, Explored::cases)? else {
        return explore_whole(question, host);
    };
    if let Extent::AllStates(states) = of_kinds.answer.extent {
        of_kinds.answer.extent = Extent::Sample(format!("all {} of single partitions", counted(states, "state")));
        of_kinds.details.coverage = Coverage::Seeds;
    }
    if of_kinds.exit != Exit::Expected
        || built.config.partitions.len() > by_kind::PARTITIONS_SEARCHED_MAX
        || host.stop().is_some()
    {
        return Ok(of_kinds);
    }
    // What the settings allow is known by now, so the whole cluster only gets seeds, for the bugs that need several partitions.
    let mut whole = question.clone();
    whole.sampling.strategy = Strategy::Explorer;
    whole.sampling.repeats = Repeats::None;
    whole.seeds = question.seeds.div_ceil(2);
    let of_whole = explore_whole(&whole, host)?;
    if of_whole.answer.violated.is_some() || of_whole.answer.is_interrupted {
        return Ok(by_kind::joined(of_kinds, of_whole));
    }
    of_kinds.answer.add_stages(&of_whole.answer.stages);
    Ok(of_kinds)
}

fn explore_whole(question: &Question, host: &dyn Host) -> Result<Findings<Explored>, Refusal> {
    let has_script = !question.scenario.script.is_empty();
    let pace = if has_script { TimeModel::Clock } else { TimeModel::Free };
    let built = build(&question.scenario, Some(pace))?;
    let is_overdue = || host.stop() >= Some(Stop::Overdue);
    let mut search = Search::new(question, &built, host, &is_overdue);

    // A script decides what happens, so only its random faults are searched.
    if has_script {
        return plays::explore(&search);
    }
    match question.sampling.strategy {
        Strategy::Default => {
            // A harmless bug of an old release must not end the search for a loss.
            search.judge.knows_fixed_bugs = true;
            stages::take_turns(&search)
        }
        Strategy::Explorer | Strategy::SingleRuns => seeds_only::explore(&search),
    }
}
