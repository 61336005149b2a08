//! Finds the causes of a violation by experiment: repeats the same steps with one rule changed at a time. A rule is a
//! cause if its change alone removes the violation.
//!
//! | module | job |
//! |---|---|
//! | `rules` | the rules of a scenario, each with alternative values to try |
//! | `parting` | the first step with another effect |
//! | `text` | the causes in words |

mod parting;
mod rules;
mod text;

use std::cmp::Reverse;
use std::collections::BTreeMap;

use checker::causality::{AlternativeRules, Explanation, Judge, under};
use checker::narrate::ReplayedTrace;
use models::config::TimeModel;
use serde::Serialize;
use sim_formats::build::build;
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::TraceFile;

use crate::compare::{Side, follow};

pub use parting::Parting;
use rules::{Rule, change};

/// A rule whose change alone removes the violation.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Cause {
    /// Name of the switch or the topic setting.
    pub rule: &'static str,
    /// Its value in the trace.
    pub value: String,
    /// The value with which the same steps violate no property. If several released values qualify, it is the oldest.
    pub instead: &'static str,
    /// The value for a safe scenario: that of the newest release, or else the same as `instead`.
    pub safe: &'static str,
    /// Meaning of the rule.
    pub about: &'static str,
    /// Its KIP or ticket.
    pub source: &'static str,
    /// The first step with another effect. `None` if no step shows the difference.
    pub parts: Option<Parting>,
}

impl Cause {
    /// Returns the change that makes the scenario safe, in the form used on cards.
    pub fn safeguard(&self) -> BTreeMap<String, ConfigValue> {
        change(self.rule, self.safe)
    }
}

/// Result of the experiments.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Causes {
    /// Rules whose change alone removes the violation. Those that the scenario itself sets come first, then the others.
    /// Within each group, the rule that takes effect last comes first, because it leaves most of the trace unchanged.
    pub found: Vec<Cause>,
    /// The preset with the newest rules for this cluster.
    pub newest: &'static str,
    /// Rules of the trace that are older than in this preset, with their newest values.
    pub older: Vec<(&'static str, &'static str)>,
    /// Whether all of these together remove the violation. Tested only if no single one does.
    pub together: bool,
}

/// Finds the rules whose change removes the violation from a trace. Tries newer values first, then values beyond the
/// newest release, then earlier values, and stops at the first group with a cause. Returns `None` if there is no cause
/// and all rules are the newest ones. Traces with a clock give `None` too: under other rules the same decisions begin
/// in another state.
pub fn causes(trace: &TraceFile, replayed: &ReplayedTrace<'_>, explanation: &Explanation) -> Option<Causes> {
    if trace.pace() == TimeModel::Clock {
        return None;
    }
    let property = &explanation.finding.property;
    let experiment = Experiment {
        scenario: Scenario {
            properties: vec![property.clone()],
            ..trace.scenario.clone()
        },
        judge: Judge::named(property)?,
        replayed,
        explanation,
    };
    // Without any change, the steps must reproduce the violation. Otherwise the experiments prove nothing.
    if experiment.removes(&BTreeMap::new()) {
        return None;
    }
    let rules = rules::of(&trace.scenario, replayed.config());
    let mut found: Vec<Cause> = rules.iter().filter_map(|rule| experiment.newer(rule)).collect();
    for values in [|rule: &Rule| rule.beyond.clone(), |rule: &Rule| rule.before.clone()] {
        if found.is_empty() {
            let with = |rule| experiment.instead(rule, &values(rule));
            found = rules.iter().filter_map(with).collect();
        }
    }
    let is_own = |cause: &Cause| trace.scenario.switches.contains_key(cause.rule);
    found.sort_by_key(|cause| (!is_own(cause), Reverse(cause.parts.as_ref().map(|parts| parts.step))));
    let older = rules.iter().filter_map(|rule| Some((rule.name, rule.newest?)));
    let mut causes = Causes {
        found,
        newest: rules::newest(replayed.config().control),
        older: older.collect(),
        together: false,
    };
    if causes.found.is_empty() {
        if causes.older.is_empty() {
            return None;
        }
        causes.together = experiment.removes(&causes.all_newest());
    }
    Some(causes)
}

impl Causes {
    /// Returns all older rules with their values in the newest release.
    pub fn all_newest(&self) -> BTreeMap<String, ConfigValue> {
        let changes = self.older.iter().flat_map(|(name, newest)| change(name, newest));
        changes.collect()
    }
}

/// The steps of a trace, to be repeated under other rules.
struct Experiment<'e> {
    scenario: Scenario,
    judge: Judge,
    replayed: &'e ReplayedTrace<'e>,
    explanation: &'e Explanation,
}

impl Experiment<'_> {
    /// Whether the same steps, and the run that follows them, violate no property under these rules.
    fn removes(&self, changes: &BTreeMap<String, ConfigValue>) -> bool {
        let Ok(built) = build(&changed(&self.scenario, changes), Some(TimeModel::Free)) else {
            return false;
        };
        let rival = AlternativeRules::settled("otherwise", &built.config);
        let row = under(self.replayed, self.explanation, &rival, &self.judge);
        !row.outcome.is_failure()
    }

    /// Tries the newer values of a rule.
    fn newer(&self, rule: &Rule) -> Option<Cause> {
        let newest = rule.newest?;
        let removes = |value: &&str| self.removes(&change(rule.name, value));
        if !removes(&newest) {
            return None;
        }
        let instead = rule.between.iter().copied().find(removes).unwrap_or(newest);
        Some(self.cause(rule, instead, newest))
    }

    /// Tries these values of a rule. Uses the first one that removes the violation.
    fn instead(&self, rule: &Rule, values: &[&'static str]) -> Option<Cause> {
        let removes = |value: &&str| self.removes(&change(rule.name, value));
        let instead = values.iter().copied().find(removes)?;
        Some(self.cause(rule, instead, instead))
    }

    fn cause(&self, rule: &Rule, instead: &'static str, safe: &'static str) -> Cause {
        let here = self.side(&BTreeMap::new());
        let otherwise = self.side(&change(rule.name, instead));
        Cause {
            rule: rule.name,
            value: rule.value.clone(),
            instead,
            safe,
            about: rule.about,
            source: rule.source,
            parts: here
                .zip(otherwise)
                .and_then(|(here, otherwise)| Parting::of(here, otherwise)),
        }
    }

    fn side(&self, changes: &BTreeMap<String, ConfigValue>) -> Option<Side> {
        let scenario = changed(&self.scenario, changes);
        follow("", &scenario, TimeModel::Free, self.replayed.decisions()).ok()
    }
}
