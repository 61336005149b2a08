//! The known defects of Kafka and the risks that it accepts. `known.ron` has the data, and describes when a signature fits.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use models::config::Control;
use models::rules::defects::Defect;
use models::rules::{NEWEST, NEWEST_WITH_ZOOKEEPER, RulesInForce, plane, preset};
use serde::{Deserialize, Serialize};
use sim_cluster::compare::under_preset;
use sim_formats::scenario::changes::{changed, switch_of};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::names::switch_value;
use sim_formats::scenario::schema::{Omission, Scenario};

use crate::case::Case;
use crate::mark::{Mark, marks_in};
use crate::unmodelled::Condition;

static KNOWN: LazyLock<Vec<Known>> = LazyLock::new(|| entries().into_iter().map(with_page_and_fix).collect());

/// A known defect or an accepted risk. All commands use its name.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Known {
    pub name: String,
    #[serde(default)]
    pub kind: KnownKind,
    /// Whether this was a mistake of the model, which stored traces can still have.
    #[serde(default, skip_serializing)]
    pub is_withdrawn: bool,
    pub title: String,
    /// The path of its description in the repository.
    #[serde(default)]
    pub page: String,
    #[serde(default, skip_serializing)]
    pub signature: Option<Signature>,
    /// What a scenario must allow for this bug to happen, if the model lacks it.
    #[serde(default, skip_serializing)]
    pub unmodelled: Vec<Condition>,
}

/// Whether Kafka means to behave like this.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all(serialize = "lowercase"))]
pub enum KnownKind {
    #[default]
    Defect,
    Accepted,
    /// A loss or an outage after silent damage, of which Kafka promises nothing.
    Limit,
}

/// The conditions by which a shrunk trace is recognised.
#[derive(Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Signature {
    /// Any property fits if the list is empty.
    pub properties: Vec<String>,
    pub marks: BTreeSet<Mark>,
    /// The switches that cure the defect, with their values. They come from [`Defect::fix`], so `known.ron` cannot name any.
    #[serde(skip)]
    pub fix: BTreeMap<String, String>,
}

fn entries() -> Vec<Known> {
    ron::from_str(include_str!("../known.ron")).expect("a test reads the same file")
}

/// Completes an entry from the list of defects in `models`.
fn with_page_and_fix(mut known: Known) -> Known {
    if let Some(defect) = Defect::named(&known.name) {
        defect.page.clone_into(&mut known.page);
        if let Some(signature) = &mut known.signature {
            let fix = defect.fix.iter().copied();
            signature.fix = fix.map(|(switch, value)| (switch.into(), value.into())).collect();
        }
    }
    known
}

/// Returns all entries, in the order in which their signatures are tried.
pub fn all() -> &'static [Known] {
    &KNOWN
}

/// Returns the first entry whose signature fits a shrunk trace.
pub fn identify(case: &Case) -> Option<&'static Known> {
    // The faults of a defect may lie in the steps that the search has continued.
    let case = &case.whole();
    let marks = marks_in(&case.built(), &case.found);
    all().iter().find(|known| known.fits(case, &marks))
}

/// Returns the properties that a scenario omits with a reason in which no word is the name of an entry.
pub fn unexplained_omissions(scenario: &Scenario) -> impl Iterator<Item = &str> {
    let is_name = |word: &str| all().iter().any(|known| known.name.eq_ignore_ascii_case(word));
    let is_separator = |letter: char| !letter.is_ascii_alphanumeric() && letter != '-';
    let is_explained = move |omission: &Omission| omission.reason.split(is_separator).any(is_name);
    let unexplained = scenario.omit.iter().filter(move |omission| !is_explained(omission));
    unexplained.map(|omission| omission.property.as_str())
}

/// Returns what an answer calls an entry. A withdrawn finding keeps its kind, because stored traces still show it.
pub fn kind_text(known: &Known) -> &'static str {
    if known.is_withdrawn {
        "model error"
    } else {
        known.kind.text()
    }
}

impl KnownKind {
    pub fn text(self) -> &'static str {
        match self {
            Self::Defect => "known defect",
            Self::Accepted => "accepted risk",
            Self::Limit => "limit of Kafka",
        }
    }
}

/// Returns the name of a bug as Kafka writes it: `KIP-101`, but `full-disk`.
pub fn bug_name(name: &str) -> String {
    match name.split_once('-') {
        Some(("kip" | "kafka", number)) if number.parse::<u32>().is_ok() => name.to_uppercase(),
        _ => name.to_owned(),
    }
}

impl Known {
    /// Returns the switches of its fix. An accepted risk has none.
    pub fn fix(&self) -> BTreeMap<String, ConfigValue> {
        let fix = self.signature.iter().flat_map(|signature| &signature.fix);
        fix.map(|(switch, value)| (switch.clone(), ConfigValue::Text(value.clone())))
            .collect()
    }

    /// Returns the parts of its fix that a scenario lacks, as `--set` takes them.
    pub fn missing_fixes(&self, scenario: &Scenario) -> Vec<String> {
        let fix = self.signature.iter().flat_map(|signature| &signature.fix);
        let missing = fix.filter(|(switch, value)| switch_of(scenario, switch).as_ref() != Some(value));
        missing.map(|(switch, value)| format!("{switch}={value}")).collect()
    }

    /// Whether the newest releases have its fix.
    pub fn is_historic(&self) -> bool {
        let newest = [NEWEST, NEWEST_WITH_ZOOKEEPER].into_iter().filter_map(preset);
        let mut newest = newest.map(RulesInForce::of_preset);
        Defect::named(&self.name).is_some_and(|defect| !newest.any(|rules| defect.is_unfixed(&rules)))
    }

    /// Whether a scenario has this entry by the name of its release, and leaves the switch of the fix alone.
    pub(crate) fn is_of_release(&self, scenario: &Scenario) -> bool {
        let release = preset(&scenario.preset).filter(|_| plane(&scenario.preset).is_some());
        let (Some(release), Some(defect)) = (release, Defect::named(&self.name)) else {
            return false;
        };
        let sets_fix = defect
            .fix
            .first()
            .is_some_and(|(switch, _)| scenario.switches.contains_key(*switch));
        defect.is_unfixed(&RulesInForce::of_preset(release)) && !sets_fix
    }

    /// Whether it can violate this property. The properties about the same harm differ only in the cases that they exempt.
    pub(crate) fn is_about(&self, property: &str) -> bool {
        let is_listed = |listed: &String| match (property, listed.as_str()) {
            ("no-promised-loss" | "no-acked-loss", "no-committed-loss") | ("no-read-loss", "reads-stable") => true,
            ("complete-replica-leads", "leader-returns" | "partition-recovers") => true,
            _ => listed == property,
        };
        let mut signature = self.signature.iter();
        signature.any(|signature| signature.properties.is_empty() || signature.properties.iter().any(is_listed))
    }

    pub(crate) fn has_marks(&self, marks: &BTreeSet<Mark>) -> bool {
        self.signature.iter().any(|signature| signature.marks.is_subset(marks))
    }

    fn fits(&self, case: &Case, marks: &BTreeSet<Mark>) -> bool {
        let Some(signature) = &self.signature else { return false };
        if !self.is_about(case.property()) || !self.has_marks(marks) {
            return false;
        }
        let is_set = |(switch, value): (&String, &String)| switch_of(&case.scenario, switch).as_ref() == Some(value);
        // `no-acked-loss` also fails for a loss that has an excuse with the fix, which `no-committed-loss` takes for a cure.
        let gets_excuse = || {
            let fixed = || case.repeated_in(&changed(&case.scenario, &self.fix()));
            case.property() == "no-acked-loss" && !case.is_allowed() && fixed().is_some_and(|fixed| fixed.is_allowed())
        };
        let is_cured = || !signature.fix.iter().all(is_set) && (case.is_cured_by(&self.fix()) || gets_excuse());
        if self.is_withdrawn {
            return signature.fix.is_empty() || is_cured();
        }
        if self.is_historic() {
            return self.is_of_release(&case.scenario) && is_cured();
        }
        let is_earlier_bug = || match self.kind {
            KnownKind::Defect => is_fixed_in_newest_release(case, signature),
            // A limit has no fix, so it is none if the newest rules prevent it.
            KnownKind::Limit => case.is_cured_by(&newest_values(case, case.scenario.switches.keys())),
            KnownKind::Accepted => false,
        };
        (signature.fix.is_empty() || is_cured()) && !is_earlier_bug()
    }
}

/// Whether the trace needs an older value of a switch than the newest release has, so that it shows an earlier bug. Only the switches of
/// the fix and those that the scenario sets count: all rules of an old preset together would change too many steps.
fn is_fixed_in_newest_release(case: &Case, signature: &Signature) -> bool {
    let of_fix = newest_values(case, signature.fix.keys());
    let of_scenario = newest_values(case, case.scenario.switches.keys());
    // Another part of a newer protocol can have other steps, and the same defect.
    let keeps_steps = || case.is_possible_in(&changed(&case.scenario, &of_scenario));
    case.is_cured_by(&of_fix) || (keeps_steps() && case.is_cured_by(&of_scenario))
}

/// Returns the values that the newest release has for these switches, except for those with which the scenario fixes a defect.
pub(crate) fn newest_values<'s>(
    case: &Case,
    switches: impl Iterator<Item = &'s String>,
) -> BTreeMap<String, ConfigValue> {
    let newest = under_preset(&case.scenario, newest_preset(case.built().config.control));
    let older = switches.filter(|switch| !has_fix(&case.scenario, switch));
    let value = |switch: &String| Some((switch.clone(), ConfigValue::Text(switch_of(&newest, switch)?)));
    older.filter_map(value).collect()
}

/// Whether a scenario sets this switch to the value that fixes a known defect.
pub fn has_fix(scenario: &Scenario, switch: &str) -> bool {
    let mut fixes = all()
        .iter()
        .filter(|known| !known.is_historic())
        .filter_map(|known| known.signature.as_ref()?.fix.get(switch));
    fixes.any(|fix| scenario.switches.get(switch).map(switch_value).as_ref() == Some(fix))
}

/// Returns the preset with the newest rules for this control plane.
pub(crate) fn newest_preset(control: Control) -> &'static str {
    match control {
        Control::Kraft | Control::Quorum => NEWEST,
        Control::ZooKeeper { .. } => NEWEST_WITH_ZOOKEEPER,
    }
}

#[cfg(test)]
mod tests {
    use models::rules::defects::DEFECTS;

    use super::*;

    #[test]
    fn an_entry_has_its_page_in_one_place() {
        for entry in entries() {
            let is_in_models = Defect::named(&entry.name).is_some();
            assert_eq!(entry.page.is_empty(), is_in_models, "{}", entry.name);
        }
    }

    #[test]
    fn a_defect_has_an_entry_as_long_as_a_newest_release_lacks_its_fix() {
        let newest = [NEWEST, NEWEST_WITH_ZOOKEEPER].map(|name| RulesInForce::of_preset(preset(name).unwrap()));
        for defect in DEFECTS {
            let entry = all().iter().find(|known| known.name == defect.name);
            let is_open = newest.iter().any(|rules| defect.is_unfixed(rules));
            assert_eq!(
                entry.is_some_and(|known| !known.is_historic()),
                is_open,
                "{}",
                defect.name
            );
            // Without a signature, a search would not apply the fix.
            assert!(
                entry.is_none_or(|known| known.fix().len() == defect.fix.len()),
                "{}",
                defect.name
            );
        }
    }
}
