//! Makes an answer of the outcomes of a single run.

use models::config::TimeModel;
use sim_cluster::Ended;
use sim_cluster::play::{Played, Until};
use sim_formats::scenario::schema::Scenario;

use super::text::cut_short;
use crate::diagnosis::answer::{Answer, Doubt, Extent, Origin, Outcome, Violation};

/// Returns the answer for the play of a script.
pub fn answer(played: &Played, until: Until, outcomes: Vec<Outcome>) -> Answer {
    let incomplete = |why: &str| Extent::Inconclusive(Doubt::Incomplete, why.to_owned());
    let extent = match cut_short(played) {
        _ if played.ended == Ended::Restless => incomplete("the cluster does not settle"),
        Some(why) => Extent::Inconclusive(Doubt::Unfinished, why),
        None if played.built.checks_nothing() => incomplete("no property was checked"),
        None => one_run(),
    };
    let violation = played.violation.as_ref().map(|violation| Violation {
        property: violation.property.to_owned(),
        bug: None,
    });
    let mut answer = Answer {
        origin: if until == Until::Quiet {
            Origin::Run
        } else {
            Origin::PartOfRun
        },
        violated: violation.as_ref().map(|violation| violation.property.clone()),
        violations: Vec::from_iter(violation),
        ..Answer::new(&played.scenario, outcomes, extent)
    };

    let scenario = &played.scenario;
    let mut gaps = answer.unmodelled_settings(TimeModel::Clock);
    let is_met = |condition| scenario.meets(condition, TimeModel::Clock);
    gaps.extend(played.gaps.iter().filter(|gap| gap.is_within_reach(is_met)).cloned());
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
