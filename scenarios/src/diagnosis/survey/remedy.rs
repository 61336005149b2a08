//! Tries the usual advice against the worst outcome, and keeps the first change with which a search no longer finds it.

use std::collections::BTreeSet;

use checker::losses::Premise;
use checker::properties::Harm;
use models::config::TimeModel;
use models::rules::NEWEST;
use models::state::ledger::Excuse;
use sim_cluster::compare::Plane;
use sim_explorer::Levels;
use sim_formats::build::build;
use sim_formats::scenario::changes::UNCLEAN_RECOVERY;
use sim_formats::scenario::schema::{Control, Scenario};

use super::bounded::WORK;
use super::{ALLOWABLE, EVENTS, RaceLength, Survey};
use crate::diagnosis::answer::{Allowed, Cause, Outcome, Remedy};
use crate::diagnosis::case::{Case, checking, first_error};
use crate::diagnosis::gaps::Gap;

const RELEASE: &str = "--release";
const MIN_ISR: &str = "min.insync.replicas";
/// Each further change answers what the one before it leaves.
const CHANGES_MAX: usize = 3;

/// A setting with its new value.
type Change = (&'static str, String);

/// Returns the changes to try, the cheapest first.
fn advice(outcome: &Outcome, scenario: &Scenario) -> Vec<Vec<Change>> {
    let set = |key, value: &str| vec![(key, value.to_owned())];
    let mut all = match &outcome.cause {
        Cause::Allowed { by, .. } => match by {
            Allowed::AcksNone | Allowed::AcksOne => return vec![set("acks", "all")],
            Allowed::NoIdempotence => return vec![set("enable.idempotence", "true")],
            Allowed::UncleanElection if scenario.unclean_recovery().is_some() => {
                return vec![set(UNCLEAN_RECOVERY, "balanced")];
            }
            Allowed::UncleanElection => return vec![set("unclean.leader.election.enable", "false")],
            Allowed::OneCopyPromised if outcome.faults.power_all > 0 => Vec::new(),
            Allowed::OneCopyPromised if replicas(scenario) < 3 => {
                vec![[set("replication.factor", "3"), set(MIN_ISR, "2")].concat()]
            }
            Allowed::OneCopyPromised => vec![set(MIN_ISR, "2")],
            Allowed::CopiesDestroyed if outcome.faults.rack_power.max(outcome.faults.rack_wipe) > 0 => {
                vec![set(MIN_ISR, &(replicas(scenario).div_ceil(2) + 1).to_string())]
            }
            _ => Vec::new(),
        },
        Cause::Bug { fixed_in: Some(_), .. } => vec![set(RELEASE, NEWEST)],
        // The bugs of ZooKeeper's controller have no fix, but they went away with it.
        Cause::Bug { known, .. } if !affects(&known.name, NEWEST) => vec![set(RELEASE, NEWEST)],
        Cause::Bug { .. } => Vec::new(),
        Cause::New => return Vec::new(),
    };
    if (outcome.faults.power > 0 || outcome.faults.power_all > 0 || outcome.faults.rack_power > 0)
        && !outcome.is_narrow()
    {
        all.push(set("flush.messages", "1"));
    }
    // The further replica lets writes go on while one broker restarts.
    if let Some(Premise::Committed(
        Excuse::CopiesDestroyed { promised, .. } | Excuse::UncleanShutdowns { promised, .. },
    )) = outcome.case.as_ref().and_then(Case::premise)
        && outcome.disk_fault_count() > 0
        && promised == 2
    {
        let more_replicas = if replicas(scenario) < 4 {
            set("replication.factor", "4")
        } else {
            Vec::new()
        };
        all.push([more_replicas, set(MIN_ISR, "3")].concat());
    }
    all
}

fn affects(bug: &str, release: &str) -> bool {
    crate::diagnosis::known::named(bug).is_some_and(|known| known.is_shown_in(release))
}

fn replicas(scenario: &Scenario) -> u64 {
    let factors = scenario.topics.iter().map(|topic| scenario.replication_of(topic));
    factors.min().unwrap_or(1)
}

/// Returns what it costs to give a setting its safer value.
pub fn price_of(key: &str) -> Option<&'static str> {
    Some(match key {
        "acks" => "Each write waits for the followers",
        "unclean.leader.election.enable" => "A partition then has no leader until a replica that was in sync returns",
        UNCLEAN_RECOVERY => "A partition then waits for the replicas that were last in sync",
        "flush.messages" => "Each write waits for the disks",
        "replication.factor" => "Each record takes the space of three copies",
        _ => return None,
    })
}

fn price((key, value): &Change, scenario: &Scenario) -> Option<&'static str> {
    match *key {
        MIN_ISR if *value == replicas(scenario).to_string() => Some("Writes stop if a broker is down"),
        MIN_ISR if value == "2" => Some("Writes stop while only one replica is in sync"),
        MIN_ISR => Some("Writes stop while fewer than min.insync.replicas are in sync"),
        "replication.factor" if value == "4" => Some("Each record takes the space of four copies"),
        _ => price_of(key),
    }
}

impl Survey<'_> {
    /// Returns a change that prevents an outcome, if a search confirms one.
    pub(crate) fn remedy(&self, outcome: &Outcome) -> Option<Remedy> {
        // Other settings would change the steps before the search, and a release does not undo a changed rule.
        let is_plain =
            self.scenario().prelude.is_none() && (outcome.cause.is_allowed() || self.scenario().switches.is_empty());
        if outcome.further_crashes > 0 || outcome.harm > Harm::ReadThenGone || !is_plain {
            return None;
        }
        self.remedy_after(&[], outcome, CHANGES_MAX)
    }

    fn remedy_after(&self, earlier: &[Change], outcome: &Outcome, changes_left: usize) -> Option<Remedy> {
        let changes_left = changes_left.checked_sub(1)?;
        advice(outcome, self.scenario()).into_iter().find_map(|further| {
            let mut changes = earlier.to_vec();
            changes.retain(|(key, _)| further.iter().all(|(other, _)| other != key));
            changes.extend(further);
            let scenario = changed(self.scenario(), &changes)?;
            let remedy = self.what_remains(outcome, &changes, &scenario)?;
            if let Some(remaining) = &remedy.remaining {
                let needs_more = remaining.fault_count() > outcome.fault_count()
                    || remaining.is_narrow() && !remaining.cause.is_allowed();
                if remaining.cause.is_same_as(&outcome.cause) {
                    return None;
                } else if !needs_more && let Some(better) = self.remedy_after(&changes, remaining, changes_left) {
                    return Some(better);
                }
            }
            let flag = |(key, value): &Change| match *key {
                RELEASE => format!("{RELEASE} {value}"),
                _ => format!("--set {key}={value}"),
            };
            let mut prices: Vec<&str> = changes.iter().filter_map(|change| price(change, &scenario)).collect();
            if scenario.control != self.scenario().control {
                prices.push("The upgrade needs a migration to KRaft");
            }
            Some(Remedy {
                flags: changes.iter().map(flag).collect::<Vec<String>>().join(" "),
                prices,
                has_several_steps: earlier.iter().any(|change| changes.contains(change)),
                ..remedy
            })
        })
    }

    /// Replays the run of an outcome with these changes, and returns its outcome if it still ends in the same way.
    fn replayed_with(&self, found: &Outcome, changes: &[Change]) -> Option<Outcome> {
        let case = found.case.as_ref()?;
        // The steps of a ZooKeeper cluster mean nothing to KRaft.
        let scenario = changed(&case.scenario, changes).filter(|changed| changed.control == case.scenario.control)?;
        let judged = self
            .judge
            .for_scenario(&scenario)
            .judge_whole(&case.repeated_in(&scenario)?);
        Some(Outcome {
            delays: found.delays.clone(),
            needs_lag: found.needs_lag,
            ..Outcome::of(&judged)
        })
    }

    /// Replays the runs that were found so far in a changed scenario, and searches it again. Returns `None` if that says nothing.
    fn what_remains(&self, outcome: &Outcome, changes: &[Change], scenario: &Scenario) -> Option<Remedy> {
        let harm = outcome.harm;
        let is_about_harm =
            |name: &str| Harm::of(name) == harm && (ALLOWABLE.contains(&name) || harm == Harm::Duplicated);
        let properties = self.of(scenario).applicable(is_about_harm);
        let narrowed = checking(scenario, &properties);
        let mut survey = self.of(&narrowed);
        let found = || {
            self.outcomes
                .iter()
                .filter(|found| found.harm == harm && found.further_crashes == 0)
        };
        survey
            .outcomes
            .extend(found().filter_map(|found| self.replayed_with(found, changes)));
        let worst = |survey: &Survey<'_>| {
            let within_budget = survey
                .outcomes
                .iter()
                .filter(|outcome| outcome.harm == harm && outcome.further_crashes == 0);
            within_budget
                .min_by_key(|outcome| outcome.rank())
                .cloned()
                .map(Box::new)
        };
        survey.search_with_few_delays_for(|other| other == harm, (WORK / 4, Levels::Exhaustible));
        if harm == Harm::Lost {
            survey.search_with_lagging_followers();
        }
        if worst(&survey).is_none()
            && let Some(proof) = survey.prove_with(&[])
        {
            // A cluster that refuses all writes is no remedy.
            return proof.exercise.reached.has("record-acked").then(|| Remedy {
                is_exhaustive: true,
                ..Remedy::default()
            });
        }
        if worst(&survey).is_none() && harm != Harm::Lost {
            survey.search_for(properties, 2 * EVENTS);
        } else if worst(&survey).is_none() {
            // A loss that the settings allow can hide a bug, which the user has not heard of yet.
            let length = if outcome.cause.is_allowed() {
                RaceLength::CONFIRMING
            } else {
                RaceLength::SHORT
            };
            survey.search_for_narrow_loss(length);
        }
        if worst(&survey).is_none() {
            survey.note_bugs_within_reach();
        }
        let open_bugs = survey.gaps.iter().filter_map(|gap| match gap {
            Gap::NotRuledOut(bug) if harm != Harm::Duplicated && harm != Harm::Reordered => Some(*bug),
            _ => None,
        });
        let mut open_bugs: BTreeSet<&str> = open_bugs.collect();
        // A bug can survive the change although its exact steps do not.
        let other_bugs = found().filter(|found| !found.cause.is_allowed() && !found.is_like(outcome));
        let other_bugs = other_bugs.filter_map(|found| found.cause.name());
        open_bugs.extend(other_bugs.filter(|bug| affects(bug, &scenario.preset)));
        let remaining = worst(&survey);
        open_bugs.retain(|bug| remaining.iter().all(|remaining| remaining.cause.name() != Some(bug)));
        (!(self.judge.is_stopped)()).then(|| Remedy {
            remaining,
            open_bugs: Vec::from_iter(open_bugs),
            ..Remedy::default()
        })
    }
}

/// Returns a scenario with these changes, unless they change nothing, or are not valid.
fn changed(original: &Scenario, changes: &[Change]) -> Option<Scenario> {
    let mut scenario = original.clone();
    for (key, value) in changes {
        if *key != RELEASE {
            scenario.set(key, value).then_some(())?;
            continue;
        }
        if matches!(scenario.control, Control::ZooKeeper { .. }) {
            Plane::Kraft.apply(&mut scenario);
        }
        value.clone_into(&mut scenario.preset);
    }

    let is_valid = first_error(&scenario).is_none();
    (scenario != *original && is_valid && build(&scenario, Some(TimeModel::Free)).is_ok()).then_some(scenario)
}
