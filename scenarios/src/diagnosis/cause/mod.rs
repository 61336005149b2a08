//! Finds the causes of a violation by experiment. It repeats the same steps with one rule changed at a time, and then searches the small
//! scenario of the trace. A rule is a cause if the violation is gone from both.
//!
//! | module | job |
//! |---|---|
//! | `rules` | the rules of a scenario, each with alternative values to try |
//! | `confirm`, `detour` | the searches that confirm or refute a cause |
//! | `budget` | the steps that these searches share |
//! | `parting` | the first step with another effect |
//! | `text` | the causes in words |

mod budget;
mod confirm;
mod detour;
mod parting;
mod rules;
mod text;

use std::cmp::Reverse;
use std::collections::BTreeMap;

use models::config::TimeModel;
use serde::Serialize;
use sim_cluster::compare::{Side, follow};
use sim_explain::causality::{AlternativeRules, Explanation, Judge, under};
use sim_explain::narrate::ReplayedTrace;
use sim_formats::build::build;
use sim_formats::scenario::changes::{changed, is_switch};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::TraceFile;

use super::attribution::identify;
use crate::diagnosis::case::{Case, checking};
use crate::diagnosis::known::{Known, KnownKind, has_fix, newest_preset};
use crate::diagnosis::search::{Coverage, Effort};

pub use confirm::Refutation;
use confirm::{Origin, SmallScenario};
pub use parting::{Parting, first_step_changed_by};
use rules::{Changes, Rule, change};

/// A trace with a cycle counts as shrunk if so many replays remove nothing.
const CYCLE_TRIES: u64 = 12;

/// A rule whose change alone removes the violation.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Cause {
    /// Name of the switch or the topic setting.
    pub rule: &'static str,
    /// Its value in the trace.
    pub value: String,
    /// The value with which the violation is gone. If several released values qualify, it is the oldest.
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
    pub(crate) fn safeguard(&self) -> BTreeMap<String, ConfigValue> {
        change(self.rule, self.safe)
    }
}

/// Result of the experiments.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Causes {
    /// Rules whose change alone removes the violation. The fix of a known defect comes first, then the rules that the scenario sets.
    /// Within each group, the rule that takes effect last comes first, because it leaves most of the trace unchanged.
    pub found: Vec<Cause>,
    /// The preset with the newest rules for this cluster.
    pub newest: &'static str,
    /// Rules of the trace that are older than in this preset, with their newest values.
    pub older: Vec<(&'static str, &'static str)>,
    /// Whether all of these together remove the violation. Tested only if no single one does.
    pub together: bool,
    /// The rules that the searches have neither confirmed nor refuted within their budget. They are among `found`, or with `together`
    /// among `older`.
    pub unconfirmed: Vec<&'static str>,
}

/// All that the experiments have shown about a trace.
#[derive(Clone, Debug)]
pub struct Diagnosis {
    /// The known defect or accepted risk that the trace shows.
    pub known: Option<&'static Known>,
    pub causes: Causes,
    /// By the rule of each cause: the coverage of its search.
    pub confirmed: BTreeMap<&'static str, Coverage>,
    /// Whether the search also misses the violation under the rules of the trace. Its result is then weak evidence, unless it has seen
    /// all states.
    pub is_out_of_reach: bool,
    /// If only several newer rules together remove the violation: those among them that are needed, with their newest values.
    pub smallest_cure: Vec<(&'static str, &'static str)>,
    /// Rules with which only the steps of the trace violate nothing. Each has the value that was tried.
    pub refuted: Vec<(&'static str, &'static str, Refutation)>,
}

/// Finds the rules whose change removes the violation from a trace. Returns `None` if there is no cause and all rules are the
/// newest ones, or if [`diagnose`] does.
pub(crate) fn causes(trace: &TraceFile, replayed: &ReplayedTrace<'_>, explanation: &Explanation) -> Option<Causes> {
    let causes = diagnose(trace, replayed, explanation, Effort::USUAL)?.causes;
    (!causes.found.is_empty() || !causes.older.is_empty()).then_some(causes)
}

/// Looks for the known defect of a trace, and for its causes. Tries the newer values of all rules first. Without a cause among
/// them, tries the values beyond the newest release and the earlier ones. All searches together spend `effort`.
///
/// Returns `None` if the steps do not repeat the violation. Traces with a clock give `None` too: under other rules the same decisions
/// begin in another state.
pub fn diagnose(
    trace: &TraceFile,
    replayed: &ReplayedTrace<'_>,
    explanation: &Explanation,
    effort: Effort,
) -> Option<Diagnosis> {
    if trace.pace() == TimeModel::Clock {
        return None;
    }
    let property = &explanation.finding.property;
    let scenario = checking(&trace.scenario, &[property]);
    let decisions = replayed.decisions().get(..explanation.unfolding.last)?;
    let case = Case {
        found: build(&scenario, Some(TimeModel::Free)).ok()?.violation_of(decisions)?,
        scenario,
    };
    let shrunk = shrunk(&case);
    let known = identify(&shrunk);
    let mut experiment = Experiment {
        scenario: &case.scenario,
        judge: Judge::named(property)?,
        replayed,
        explanation,
        small: SmallScenario::of(&shrunk, known, effort),
        replays: Vec::new(),
        confirmed: BTreeMap::new(),
        refuted: Vec::new(),
    };
    // Without any change, the steps must reproduce the violation. Otherwise the experiments prove nothing.
    if experiment.removes(&BTreeMap::new()) {
        return None;
    }
    // A long search can refute a candidate, and then other values and rules get their turn. No replay or search runs twice.
    loop {
        let diagnosis = experiment.diagnosis(known);
        if !experiment.small.confirm_all(&diagnosis.candidates()) {
            return Some(diagnosis);
        }
    }
}

/// Shrinks a trace, because its signature and its small scenario must not depend on faults that it does not need.
fn shrunk(case: &Case) -> Case {
    let mut shrunk = case.clone();
    // A replay that ends in a cycle is slow, and most traces are shrunk already. The first replays try to remove the faults.
    if case.ends_in_a_cycle() {
        shrunk.shrink(CYCLE_TRIES, &|| false);
        if shrunk.found.decisions == case.found.decisions {
            return shrunk;
        }
    }
    shrunk.shrink(crate::diagnosis::judge::TRIES_MAX, &|| false);
    shrunk
}

/// How well a search supports a cause.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Evidence {
    /// It has seen all states.
    AllStates,
    /// It finds the violation under the rules of the trace, and none under the other ones.
    Sampled,
    /// It has not confirmed the cause within its budget.
    Weak,
}

impl Diagnosis {
    /// Returns the evidence for one of its causes.
    pub fn evidence(&self, cause: &Cause) -> Evidence {
        match self.confirmed[cause.rule] {
            _ if self.causes.unconfirmed.contains(&cause.rule) => Evidence::Weak,
            Coverage::AllStates(_) => Evidence::AllStates,
            Coverage::Events(_) => Evidence::Sampled,
        }
    }

    /// Returns the changes that it names as a cure, the likeliest first.
    fn candidates(&self) -> Vec<Changes> {
        match (self.causes.together, self.smallest_cure.is_empty()) {
            (true, true) => vec![self.causes.all_newest()],
            (true, false) => vec![changes_of(&self.smallest_cure), self.causes.all_newest()],
            (false, _) => self
                .causes
                .found
                .iter()
                .map(|cause| change(cause.rule, cause.instead))
                .collect(),
        }
    }
}

impl Causes {
    /// Returns all older rules with their values in the newest release.
    pub(crate) fn all_newest(&self) -> BTreeMap<String, ConfigValue> {
        changes_of(&self.older)
    }
}

fn changes_of(rules: &[(&str, &str)]) -> Changes {
    rules.iter().flat_map(|(name, value)| change(name, value)).collect()
}

/// The steps of a trace, to be repeated under other rules.
struct Experiment<'e> {
    scenario: &'e Scenario,
    judge: Judge,
    replayed: &'e ReplayedTrace<'e>,
    explanation: &'e Explanation,
    small: SmallScenario,
    /// The results of [`removes`](Self::removes) so far.
    replays: Vec<(Changes, bool)>,
    confirmed: BTreeMap<&'static str, Coverage>,
    refuted: Vec<(&'static str, &'static str, Refutation)>,
}

impl Experiment<'_> {
    /// Returns what the searches have shown so far.
    fn diagnosis(&mut self, known: Option<&'static Known>) -> Diagnosis {
        let mut causes = self.causes(known);
        let smallest_cure = self.smallest_cure(&causes);
        let cure = if smallest_cure.is_empty() {
            &causes.older
        } else {
            &smallest_cure
        };
        if causes.together && self.small.is_unconfirmed(&changes_of(cure)) {
            causes.unconfirmed = cure.iter().map(|(rule, _)| *rule).collect();
        }
        Diagnosis {
            known,
            causes,
            confirmed: std::mem::take(&mut self.confirmed),
            is_out_of_reach: self.small.is_out_of_reach(),
            smallest_cure,
            refuted: std::mem::take(&mut self.refuted),
        }
    }

    fn causes(&mut self, known: Option<&Known>) -> Causes {
        let rules = rules::of(self.scenario, self.replayed.config());
        let mut found: Vec<Cause> = rules.iter().filter_map(|rule| self.newer(rule)).collect();
        // Kafka means to run such a risk, so a rule that it does not have is no cause.
        let is_accepted = known.is_some_and(|known| known.kind != KnownKind::Defect);
        let fix = known.map(Known::fix).unwrap_or_default();
        // No release closes a race that the scenario has opened: the model only leaves it out by default. So that is no cure.
        if found.iter().all(|cause| cause.value == "open") && !is_accepted {
            found.extend(rules.iter().filter_map(|rule| self.untried(rule)));
        } else if !found.iter().any(|cause| is_switch(cause.rule)) {
            // A defect that needs a setting has its fix as a cause, too.
            // So has the risk of a static quorum, because Kafka offers a dynamic one.
            let is_fix = |rule: &str| fix.contains_key(rule) || is_accepted && rule == "voter_identity";
            let fixes = rules.iter().filter(|rule| is_fix(rule.name));
            found.extend(fixes.filter_map(|rule| self.untried(rule)));
        }
        found.sort_by_key(|cause| {
            let is_own = self.scenario.switches.contains_key(cause.rule);
            let step = cause.parts.as_ref().map(|parts| parts.step);
            (!fix.contains_key(cause.rule), !is_own, Reverse(step))
        });
        let without_fixes = rules.iter().filter(|rule| !has_fix(self.scenario, rule.name));
        let older = without_fixes.filter_map(|rule| Some((rule.name, rule.newest?)));
        let is_unconfirmed = |cause: &&Cause| self.small.is_unconfirmed(&change(cause.rule, cause.instead));
        let mut causes = Causes {
            unconfirmed: found.iter().filter(is_unconfirmed).map(|cause| cause.rule).collect(),
            found,
            newest: newest_preset(self.replayed.config().control),
            older: older.collect(),
            together: false,
        };
        if causes.found.is_empty() && causes.older.len() > 1 {
            let all_newest = causes.all_newest();
            causes.together = self.removes(&all_newest) && self.small.screen(&all_newest, Origin::Released).is_ok();
        }
        causes
    }

    /// Leaves out each older rule that the cure does not need. Returns none if a search refutes those that remain.
    fn smallest_cure(&mut self, causes: &Causes) -> Vec<(&'static str, &'static str)> {
        if !causes.together {
            return Vec::new();
        }
        let mut needed = causes.older.clone();
        for rule in &causes.older {
            let others: Vec<_> = needed.iter().copied().filter(|other| other != rule).collect();
            if self.removes(&changes_of(&others)) {
                needed = others;
            }
        }
        match self.small.screen(&changes_of(&needed), Origin::Released) {
            Ok(_) => needed,
            Err(_) => Vec::new(),
        }
    }

    /// Whether the same steps, and the run that follows them, violate no property under these rules.
    fn removes(&mut self, changes: &Changes) -> bool {
        if let Some((_, removes)) = self.replays.iter().find(|(tried, _)| tried == changes) {
            return *removes;
        }
        let Ok(built) = build(&changed(self.scenario, changes), Some(TimeModel::Free)) else {
            return false;
        };
        let rival = AlternativeRules::settled("otherwise", &built.config);
        let row = under(self.replayed, self.explanation, &rival, &self.judge);
        let removes = !row.outcome.is_failure();
        self.replays.push((changes.clone(), removes));
        removes
    }

    /// Tries the newer values of a rule, and takes the oldest one that is not refuted.
    fn newer(&mut self, rule: &Rule) -> Option<Cause> {
        let newest = rule.newest?;
        if !self.removes(&change(rule.name, newest)) {
            return None;
        }
        let values = [&rule.between[..], &[newest]].concat();
        let instead = self.first_unrefuted(rule, &values, Origin::Released)?;
        Some(self.cause(rule, instead, newest))
    }

    /// Tries the values of a rule beyond the newest release, and then the earlier ones.
    fn untried(&mut self, rule: &Rule) -> Option<Cause> {
        let values = [&rule.beyond[..], &rule.before].concat();
        let instead = self.first_unrefuted(rule, &values, Origin::Untried)?;
        Some(self.cause(rule, instead, instead))
    }

    /// Returns the first of these values with which the violation is gone from the trace and from its small scenario.
    fn first_unrefuted(&mut self, rule: &Rule, values: &[&'static str], origin: Origin) -> Option<&'static str> {
        let mut refuted = None;
        for value in values {
            let changes = change(rule.name, value);
            if !self.removes(&changes) {
                continue;
            }
            match self.small.screen(&changes, origin) {
                Ok(coverage) => {
                    self.confirmed.insert(rule.name, coverage);
                    return Some(value);
                }
                Err(refutation) => refuted = Some((rule.name, *value, refutation)),
            }
        }
        self.refuted.extend(refuted);
        None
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
        let scenario = changed(self.scenario, changes);
        follow("", &scenario, TimeModel::Free, self.replayed.decisions()).ok()
    }
}
