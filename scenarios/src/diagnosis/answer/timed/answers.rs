//! Makes an answer of the outcomes of a single run.

use checker::properties::Harm;
use models::config::TimeModel;
use sim_cluster::play::{Played, Until};
use sim_cluster::{Cluster, Ended};
use sim_formats::scenario::schema::Scenario;
use sim_tools::coverage::Gap;

use super::Run;
use super::text::cut_short;
use crate::diagnosis::answer::{Answer, Doubt, Expected, Extent, Origin, Outcome};
use crate::diagnosis::unmodelled;

/// Returns the answer for the play of a script, with the expectation of its scenario.
pub fn answer(played: &Played, until: Until, outcomes: Vec<Outcome>) -> Answer {
    let origin = if until == Until::Quiet {
        Origin::Run
    } else {
        Origin::PartOfRun
    };
    let incomplete = |why: &str| Extent::Inconclusive(Doubt::Incomplete, why.to_owned());
    let extent = match cut_short(played) {
        _ if origin == Origin::Run && played.ended == Ended::Restless => incomplete("the cluster does not settle"),
        Some(why) => Extent::Inconclusive(Doubt::Unfinished, why),
        None if origin == Origin::Run && played.ended == Ended::Bound => {
            incomplete("the run has reached its `bounds` before the cluster has settled")
        }
        None if origin == Origin::Run && played.built.checks_nothing() => incomplete("no property was checked"),
        None => one_run(),
    };
    let violated = played.violation.as_ref().map(|violation| violation.property.to_owned());
    let answer = Answer {
        origin,
        expected: Expected::of(&played.scenario, None, None),
        violations: Vec::from_iter(violated.clone()),
        violated,
        ..Answer::new(&played.scenario, outcomes, extent)
    };

    without_false_all_clear(answer, &played.gaps)
}

/// Returns the answer for a cluster on which commands have run. They may leave brokers down, so an outage at their end is no damage.
pub fn answer_of_commands(cluster: &Cluster<'_>) -> Answer {
    let violated = cluster
        .violations()
        .first()
        .map(|(_, violation)| violation.property.to_owned());
    let mut outcomes = Vec::new();
    if violated.is_some() || !cluster.losses().is_empty() {
        outcomes = Run::of_cluster(cluster).outcomes(None);
        outcomes.retain(|outcome| outcome.harm != Harm::Stuck || violated.as_ref() == Some(&outcome.property));
    }
    let answer = Answer {
        origin: Origin::Run,
        violations: Vec::from_iter(violated.clone()),
        violated,
        ..Answer::new(cluster.scenario(), outcomes, one_run())
    };
    without_false_all_clear(answer, cluster.gaps())
}

/// Makes a run without damage inconclusive if its scenario or its commands have a setting that the model lacks.
fn without_false_all_clear<'g>(mut answer: Answer, of_commands: impl IntoIterator<Item = &'g Gap>) -> Answer {
    let mut gaps = unmodelled::settings(&answer.scenario, TimeModel::Clock);
    let is_met = |condition| answer.scenario.meets(condition, TimeModel::Clock);
    gaps.extend(
        of_commands
            .into_iter()
            .filter(|gap| gap.is_within_reach(is_met))
            .cloned(),
    );
    answer.withdraw_all_clear(gaps);
    answer
}

/// Returns the answer for a file of steps, on the model or on Kafka's classes. The outcomes keep their order.
pub fn answer_of_steps(scenario: &Scenario, verdict: sim_steps::Verdict, outcomes: Vec<Outcome>) -> Answer {
    Answer {
        origin: Origin::Steps(verdict),
        outcomes,
        ..Answer::new(scenario, Vec::new(), one_run())
    }
}

fn one_run() -> Extent {
    Extent::Sample("1 run".to_owned())
}
