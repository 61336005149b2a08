//! Counts the seeds of a search that lose a record, so that a table can tell releases apart that all lose one.

use std::collections::BTreeSet;

use sim_cluster::losses::gone;
use sim_cluster::play::{Options, Script, play};
use sim_search::in_order::map_in_order;

use super::Explored;
use crate::ask::{Host, Question};
use crate::diagnosis::answer::text::LosingSeeds;
use crate::diagnosis::answer::{Answer, Outcome};
use crate::diagnosis::triage::Group;

/// Returns `None` if the search has made no runs, or was to stop at its first violation, or if the host ends the count.
pub fn losing_seeds(question: &Question, explored: &Explored, answer: &Answer, host: &dyn Host) -> Option<LosingSeeds> {
    let runs = explored.counted_runs();
    if !question.keeps_going || runs.is_empty() {
        return None;
    }

    let violated = Vec::from_iter(runs.iter().filter(|run| run.is_violated).map(|run| run.at));
    let mut places = BTreeSet::from_iter(runs.iter().filter(|run| run.lost > 0).map(|run| run.at));
    if question.scenario.script.is_empty() {
        places.extend(losing_violations(explored, answer, violated));
    } else {
        places.extend(losing_plays(question, &violated, host)?);
    }
    Some(LosingSeeds {
        losing: places.len() as u64,
        seeds: runs.len() as u64,
    })
}

/// Returns the places of the seeds whose violation is a loss, or has a cause that the search has followed to a loss.
fn losing_violations(explored: &Explored, answer: &Answer, violated: Vec<u64>) -> Vec<u64> {
    let losses = || answer.outcomes.iter().filter(|outcome| outcome.is_loss());
    // A violation that the scenario expects is not judged, so it has no group.
    if explored.groups.is_empty() {
        return if losses().next().is_some() {
            violated
        } else {
            Vec::new()
        };
    }

    let is_loss = |group: &&Group| {
        let outcome = Outcome::of(&group.first);
        outcome.is_loss() || losses().any(|loss| loss.cause.is_same_as(&outcome.cause))
    };
    let groups = explored.groups.iter().filter(is_loss);
    groups.flat_map(|group| group.places.iter().copied()).collect()
}

/// Plays each seed with a violation to its end, because only there does it show whether a record is gone.
fn losing_plays(question: &Question, violated: &[u64], host: &dyn Host) -> Option<Vec<u64>> {
    let script = Script::new(&question.scenario, question.sampling.sampler, question.first_seed).ok()?;
    let loses = |place: &u64| {
        if host.stop().is_some() {
            return None;
        }
        let seed = question.seed_at(*place);
        let options = Options {
            seed,
            ..Options::default()
        };
        let played = play(&script.play(seed).scenario, &options, None).ok()?;
        Some((gone(&played.losses) > 0).then_some(*place))
    };
    let places: Option<Vec<Option<u64>>> = map_in_order(violated, question.jobs, loses).into_iter().collect();
    Some(places?.into_iter().flatten().collect())
}
