//! Makes an answer of what runs on whole servers have shown.

use std::collections::BTreeSet;

use checker::properties::Harm;
use scenarios::diagnosis::answer::{self, Answer, Cause, Claim, Doubt, Exit, Expected, Extent, Origin, Verdict};
use scenarios::diagnosis::survey::ALLOWABLE;
use sim_core::words::counted;
use sim_formats::scenario::schema::{Expectation, FailOn, Scenario};

use super::outcome::{LoggedException, Outcome};
use super::script::Played;
use super::setup::Setup;
use crate::confirm::Confirmation;
use crate::confirm::plan::{Plan, Symptom};

const NO_HARM: &str = "no record is lost, duplicated or reordered, and the cluster recovers";
/// A run of storms usually has hundreds.
const ACKNOWLEDGED_MIN: u64 = 20;

/// Decides which outcomes are violations.
pub struct Criteria<'s> {
    scenario: &'s Scenario,
    pub expected: Expected,
}

impl<'s> Criteria<'s> {
    pub fn new(scenario: &'s Scenario, expected: &Expected) -> Self {
        Self {
            scenario,
            expected: expected.on_servers(),
        }
    }

    pub fn counts(&self, outcome: &Outcome) -> bool {
        if outcome.allowed.is_none() {
            return outcome.bug.is_none() || self.expected.fail_on != FailOn::New;
        }
        if self.expected.fail_on != FailOn::Any {
            return false;
        }
        // A duplicate or a reordering that the settings allow counts only if the scenario asks about it.
        if !matches!(outcome.harm, Harm::Duplicated | Harm::Reordered) {
            return !matches!(self.expected.claim, Claim::Lost | Claim::Any);
        }
        let is_about_it = |property: &String| Harm::of(property) == outcome.harm;
        let mut strict = self
            .scenario
            .properties
            .iter()
            .filter(|name| ALLOWABLE.contains(&name.as_str()));
        strict.any(is_about_it) || matches!(&self.scenario.expect, Expectation::Violates(name) if is_about_it(name))
    }

    /// Returns the outcome that the answer for a run is about: its first violation, or else its first outcome.
    pub fn worst<'p>(&self, played: &'p Played) -> Option<&'p Outcome> {
        played.outcomes.iter().min_by_key(|outcome| !self.counts(outcome))
    }

    /// Returns each kind of outcome with the first run that has it. The answer of a search is about the first kind.
    pub fn kinds_of_outcomes<'p>(&self, runs: &'p [Played]) -> Vec<(&'p Outcome, &'p Played)> {
        let with_run = |run: &'p Played| run.outcomes.iter().map(move |outcome| (outcome, run));
        let mut found = Vec::from_iter(runs.iter().flat_map(with_run));
        found.sort_by_key(|(it, _)| {
            (
                !self.counts(it),
                it.allowed.is_some(),
                it.bug_name(),
                it.harm,
                it.identity(),
            )
        });
        found.dedup_by_key(|(outcome, _)| (outcome.identity(), outcome.allowed.is_some()));
        found
    }

    pub fn answer(&self, played: &Played) -> Answer {
        let mut answer = self.without_harm("in this run", &played.unchecked);
        let Some(worst) = self.worst(played) else {
            return answer;
        };
        // Whole servers check no property of the model, so the harm stands for one.
        let property = worst.harm.word();
        let bug = Cause::of_known(worst.bug);
        let cause = worst.allowed.map_or(bug, |by| Cause::allowed(by, ""));
        answer.outcomes.push(answer::Outcome {
            harm: worst.harm,
            ..answer::Outcome::new(property, "", &worst.text, cause)
        });
        if self.counts(worst) {
            answer.violated = Some(property.to_owned());
            answer.violations.push(property.to_owned());
        }
        answer
    }

    /// Returns the answer of a search without a harm, and what it says nothing about.
    pub fn answer_of_clean_search(&self, setup: &Setup, runs: &[Played]) -> (Answer, Vec<String>) {
        let unchecked = unchecked(setup, runs);
        let place = format!("in {}", extent(runs));
        (self.without_harm(&place, &unchecked), unchecked)
    }

    /// Changes the answer of a search that has not run all its seeds, so that it cannot pass without a violation.
    pub fn ended_early(&self, mut answer: Answer) -> Answer {
        if answer.violations.is_empty() && answer.exit() == Exit::Expected {
            let why = format!("the search has stopped early. Until then, {}", summary(&answer));
            answer.extent = Extent::Inconclusive(Doubt::Unfinished, why);
        }
        answer
    }

    fn without_harm(&self, place: &str, unchecked: &[String]) -> Answer {
        let extent = if !unchecked.is_empty() {
            let why = format!(
                "nothing went wrong {place}, but that does not cover {}",
                unchecked.join(", or ")
            );
            Extent::Inconclusive(Doubt::Incomplete, why)
        } else if self.expected.expects_violation() {
            Extent::Inconclusive(
                Doubt::Incomplete,
                format!("the expected violation has no effect on clients {place}"),
            )
        } else {
            Extent::Sample(place.to_owned())
        };
        Answer {
            origin: Origin::Servers,
            expected: self.expected.clone(),
            ..Answer::new(self.scenario, Vec::new(), extent)
        }
    }
}

/// Returns the first line of an answer of [`Criteria`].
pub fn summary(answer: &Answer) -> String {
    let sentence = match (answer.head(), &answer.extent) {
        (Some(head), _) if head.cause.name().is_some() => format!("{} ({})", head.reason, head.cause),
        (Some(head), _) => head.reason.clone(),
        (None, Extent::Inconclusive(_, why)) => why.clone(),
        (None, Extent::Sample(place)) => format!("{place}, {NO_HARM}"),
        (None, Extent::AllStates(_) | Extent::FirstViolation) => {
            unreachable!("runs of real Kafka servers are a sample")
        }
    };
    format!("{}: {sentence}", answer.verdict())
}

pub fn verdict_of_plan(plan: &Plan, confirmation: &Confirmation) -> Verdict {
    match confirmation {
        // A state can be a bug, or the healthy result of a control, and only the claim says which.
        Confirmation::Seen(_) if matches!(plan.symptom, Symptom::State) => Verdict::AsPlanClaims,
        Confirmation::Seen(_) => Verdict::Seen,
        Confirmation::NotSeen(_) => Verdict::NotSeen,
        Confirmation::NotForced(_) | Confirmation::Disturbed(_) => Verdict::NotForced,
    }
}

/// Returns each kind of exception with the first run that has it. Those of servers come first.
pub fn kinds_of_exceptions(runs: &[Played]) -> Vec<(&LoggedException, &Played)> {
    let mut seen = BTreeSet::new();
    let all = runs.iter().flat_map(|run| run.failures.iter().map(move |it| (it, run)));
    let mut kinds = Vec::from_iter(all.filter(|(it, _)| seen.insert(it.kind.as_str())));
    kinds.sort_by_key(|(it, _)| !it.is_of_server);
    kinds
}

/// Returns `2 seeds`, or `2 seeds of storms (groups, replication)`.
pub fn extent(runs: &[Played]) -> String {
    let seeds = counted(runs.len(), "seed");
    let workloads = BTreeSet::from_iter(runs.iter().flat_map(|run| &run.storms).map(|it| it.workload.as_str()));
    if workloads.is_empty() {
        return seeds;
    }
    format!("{seeds} of random faults ({})", Vec::from_iter(workloads).join(", "))
}

/// Returns what a search says nothing about.
pub fn unchecked(setup: &Setup, runs: &[Played]) -> Vec<String> {
    let mut unchecked: BTreeSet<String> = runs.iter().flat_map(|run| run.unchecked.clone()).collect();
    unchecked.extend(setup.risk().map(|setting| format!("the losses that {setting} allows")));
    if runs.iter().all(|run| run.acknowledged == 0) {
        unchecked.insert("records, as none was acknowledged".to_owned());
    } else if runs
        .iter()
        .all(|run| run.storms.is_some() && run.acknowledged < ACKNOWLEDGED_MIN)
    {
        unchecked.insert("records, as hardly any was acknowledged".to_owned());
    }
    if runs.iter().all(|run| !run.has_faults) {
        unchecked.insert("faults, as none has happened".to_owned());
    }
    Vec::from_iter(unchecked)
}

#[cfg(test)]
mod tests {
    use serde::Deserialize;
    use serde_json::json;

    use super::*;

    #[test]
    fn each_kind_of_exception_is_listed_once_and_those_of_servers_first() {
        let of = |text: &str, kind: &str, is_of_server: bool| json!({"text": text, "kind": kind, "is_of_server": is_of_server});
        let runs = [
            json!({"failures": [of("client x: A", "A", false)]}),
            json!({"failures": [of("node 1: B", "B", true), of("client y: A", "A", false), of("client y: C", "C", false)]}),
        ];
        let runs = runs.map(|run| Played::deserialize(run).unwrap());
        let texts = Vec::from_iter(kinds_of_exceptions(&runs).into_iter().map(|(it, _)| it.text.as_str()));
        assert_eq!(texts, ["node 1: B", "client x: A", "client y: C"]);
    }
}
