//! Tries the usual advice against the worst outcome, and keeps the first change with which a search no longer finds its harm.

use models::config::TimeModel;
use models::rules::NEWEST;
use sim_cluster::compare::Plane;
use sim_formats::build::{build, names};
use sim_formats::scenario::load;
use sim_formats::scenario::schema::{Control, Scenario};

use super::{ALLOWABLE, EVENTS, Survey};
use crate::answer::{Allowed, Cause, Harm, Outcome, Remedy};
use crate::case::checking;
use crate::gaps::CAUSES_OF_LAG;

const FLUSH: (&str, &str) = ("flush.messages", "1");
const TWO_COPIES: (&str, &str) = ("min.insync.replicas", "2");
const RELEASE: &str = "--release";

/// Returns the changes to try, each as settings with their values.
fn advice(outcome: &Outcome) -> &'static [&'static [(&'static str, &'static str)]] {
    let has_power_loss = outcome.faults.power > 0 || outcome.faults.power_all > 0;
    match &outcome.cause {
        Cause::Allowed { by, .. } => match by {
            Allowed::AcksNone | Allowed::AcksOne => &[&[("acks", "all")]],
            Allowed::NoIdempotence => &[&[("enable.idempotence", "true")]],
            Allowed::UncleanElection => &[&[("unclean.leader.election.enable", "false")]],
            Allowed::OneCopyPromised => &[&[TWO_COPIES], &[("replication.factor", "3"), TWO_COPIES], &[FLUSH]],
            _ if has_power_loss => &[&[FLUSH]],
            _ => &[],
        },
        Cause::Bug { fixed_in: Some(_), .. } => &[&[(RELEASE, NEWEST)]],
        Cause::Bug { .. } if has_power_loss => &[&[FLUSH]],
        Cause::Bug { .. } | Cause::New => &[],
    }
}

impl Survey<'_> {
    /// Returns a change that prevents an outcome, if a search confirms one.
    pub fn remedy(&self, outcome: &Outcome) -> Option<Remedy> {
        // Other settings would change the steps before the search, and a release does not undo a changed rule.
        let is_plain =
            self.scenario().prelude.is_none() && (outcome.cause.is_allowed() || self.scenario().switches.is_empty());
        if outcome.further_crashes > 0 || outcome.harm > Harm::ReadThenGone || !is_plain {
            return None;
        }
        advice(outcome).iter().find_map(|changes| {
            let flag = |(key, value): &(&str, &str)| match *key {
                RELEASE => format!("{RELEASE} {value}"),
                _ => format!("--set {key}={value}"),
            };
            Some(Remedy {
                is_exhaustive: self.rules_out(outcome.harm, &changed(self.scenario(), changes)?)?,
                flags: changes.iter().map(flag).collect::<Vec<String>>().join(" "),
            })
        })
    }

    /// Returns whether the search was exhaustive, or `None` if the scenario has the harm.
    fn rules_out(&self, harm: Harm, scenario: &Scenario) -> Option<bool> {
        let survey_of = |original| Survey::new(self.judge.for_scenario(original), self.catalogue, self.seed);
        let is_about_harm =
            |name: &str| Harm::of(name) == harm && (ALLOWABLE.contains(&name) || harm == Harm::Duplicated);
        let properties = survey_of(scenario).applicable(is_about_harm);
        let narrowed = checking(scenario, &properties);
        let mut survey = survey_of(&narrowed);
        let is_clean = |survey: &Survey<'_>| {
            let has_harm = survey.outcomes.iter().any(|outcome| outcome.harm == harm);
            (!has_harm && !(self.judge.is_stopped)()).then_some(())
        };
        survey.search_for(properties.clone(), EVENTS / 4);
        is_clean(&survey)?;
        survey.replay_known_bugs();
        is_clean(&survey)?;
        // No search of all states covers the timeouts that these faults cause.
        let can_lag = scenario
            .faults
            .listed()
            .any(|(fault, _)| CAUSES_OF_LAG.contains(&fault));
        if !can_lag && let Some(proof) = survey.prove_with(&[]) {
            // A cluster that refuses all writes is no remedy.
            return proof.exercise.reached.has("record-acked").then_some(true);
        }
        survey.search_for(properties, 5 * EVENTS);
        is_clean(&survey).map(|()| false)
    }
}

/// Returns a scenario with these changes, unless they change nothing, or cause a new warning or error.
fn changed(original: &Scenario, changes: &[(&str, &str)]) -> Option<Scenario> {
    let mut scenario = original.clone();
    for (key, value) in changes {
        if *key != RELEASE {
            scenario.set(key, value).then_some(())?;
            continue;
        }
        if matches!(scenario.control, Control::ZooKeeper { .. }) {
            Plane::Kraft.apply(&mut scenario);
        }
        (*value).clone_into(&mut scenario.preset);
    }
    let problems = load::check(original, &names());
    let is_valid = load::check(&scenario, &names())
        .iter()
        .all(|problem| problems.contains(problem));
    (scenario != *original && is_valid && build(&scenario, Some(TimeModel::Free)).is_ok()).then_some(scenario)
}
