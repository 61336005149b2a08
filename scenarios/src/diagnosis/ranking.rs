//! Ranks the known bugs by how well each one explains a violation.
//!
//! Any change of a rule can prevent a violation by making a step of its run impossible, so the candidates are ranked by their
//! [`Evidence`]. No result depends on the order of the catalogue, except between bugs that nothing tells apart.

use std::cell::LazyCell;
use std::cmp::Reverse;
use std::collections::BTreeSet;

use checker::properties::Harm;
use models::levels::Feature;
use models::rules::plane;
use sim_formats::fixes::version::first_of;
use sim_formats::scenario::changes::{changed, switch_in};
use sim_formats::scenario::schema::Scenario;

use crate::diagnosis::case::Case;
use crate::diagnosis::known::{self, Known, KnownKind, Status, changes, is_fixed_by};
use crate::diagnosis::mark::Mark;
use crate::diagnosis::repeatable::{Repeatable, may_have_read};

/// Why a bug is suspected, from the strongest reason to the weakest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Evidence {
    /// The bug does this kind of damage, and its fix prevents the violation although each step stays possible.
    Prevented,
    /// The run has the bug's signature or violates its particular property, and the fix makes steps impossible.
    RecognisedAndDiverted,
    /// The run has the signature of an entry that has no fix.
    Recognised,
    /// The bug does this kind of damage, and its fix makes steps impossible.
    Diverted,
    /// The bug is known for other damage, but its fix prevents the violation and keeps each step.
    PreventedUnexpectedly,
}

/// How well a bug explains a violation. The fields are compared in their order, and the smallest rank wins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    evidence: Evidence,
    impossible_steps: usize,
    needs_more_than_its_fix: bool,
    /// If a run needs two bugs, the earlier fix has ended it.
    fixed_in: [u32; 4],
    /// Among entries without a fix, a bug comes before a risk and a limit.
    is_no_bug: bool,
    /// A signature with more marks is more specific.
    marks: Reverse<usize>,
    is_unknown_in_release: bool,
    has_other_property: bool,
    has_other_harm: bool,
}

/// A violation with the facts that each candidate is held against.
struct Inquiry<'r> {
    run: &'r dyn Repeatable,
    marks: BTreeSet<Mark>,
    first_property: Option<&'r str>,
    /// The scenario without the switches that are no fixes, if it has any such switch and the violation needs them.
    without_changed_rules: Option<Scenario>,
}

/// Returns the best entry that each search goes on past. It starts no search, so that a search can call it for each of its runs.
pub(crate) fn identify_quickly(case: &Case) -> Option<&'static Known> {
    ranked(&case.whole()).first().copied().filter(|known| known.is_listed)
}

/// Returns the entries that share the best rank.
pub(crate) fn ranked(run: &dyn Repeatable) -> Vec<&'static Known> {
    // The regression scenario of a bug turns its fix off in a release that may never have had it.
    if let Some(bug) = known::named(&run.scenario().name).filter(|bug| run.is_cured_by_fix_of(bug)) {
        return vec![bug];
    }
    let inquiry = Inquiry::of(run);
    let switches_read = LazyCell::new(|| run.switches_read());
    let (recognised, others): (Vec<&Known>, Vec<&Known>) =
        known::catalogue().iter().partition(|bug| inquiry.has_signature_of(bug));
    let with_rank = |bug: &'static Known| Some((inquiry.rank(bug)?, bug));
    let mut all: Vec<(Rank, &Known)> = recognised.into_iter().filter_map(with_rank).collect();
    // Each repetition takes time, and only an earlier fix can outrank a bug that has its signature and the best evidence.
    let prevented = all.iter().filter(|(rank, _)| rank.evidence == Evidence::Prevented);
    let latest = prevented.map(|(rank, _)| rank.fixed_in).min().unwrap_or([u32::MAX; 4]);
    let is_suspect = |bug: &&Known| bug.is_historic() && fixed_in(bug) < latest && is_unfixed_in(bug, run.scenario());
    let was_read = |bug: &&Known| bug.fix().keys().any(|switch| may_have_read(*switches_read, switch));
    if !run.is_allowed() {
        all.extend(
            others
                .into_iter()
                .filter(is_suspect)
                .filter(was_read)
                .filter_map(with_rank),
        );
    }
    let best = all.iter().map(|(rank, _)| *rank).min();
    all.retain(|(rank, _)| Some(*rank) == best);
    all.into_iter().map(|(_, bug)| bug).collect()
}

/// Returns the first release with the fix of a bug. An open bug comes after all releases.
pub(crate) fn fixed_in(bug: &Known) -> [u32; 4] {
    bug.fixed_in.as_deref().map_or([u32::MAX; 4], first_of)
}

fn is_known_in_release(bug: &Known, scenario: &Scenario) -> bool {
    bug.affects.contains(&scenario.preset) || bug.is_only_in_exact_release(scenario)
}

/// Whether the rules of a scenario have a bug that has a fix.
fn is_unfixed_in(bug: &Known, scenario: &Scenario) -> bool {
    let control = plane(&scenario.preset);
    match bug.status {
        Status::Fixed if bug.is_only_in_exact_release(scenario) => !bug.has_fix_in(scenario),
        // A scenario that turns an old fix off tests a changed rule, so its violation is no known bug.
        Status::Fixed => {
            let has_same_control = |preset: &str| control.is_none() || plane(preset) == control;
            !bug.is_left_to_scenario(scenario) && bug.has_faulty_rule(scenario, has_same_control) && !bug.is_optional()
        }
        Status::Withdrawn => !bug.missing_fixes(scenario).is_empty(),
        _ => bug.has_faulty_rule(scenario, |_| true),
    }
}

/// Whether ELR is the fix of a bug, and an operator has left it off in a release that has it on by default.
fn has_left_open(scenario: &Scenario, bug: &Known) -> bool {
    let is_default = |switch: &str| switch_in(&scenario.preset, switch).is_some_and(|value| value == "on");
    let mut fix = bug.shipped_fix.iter().take(1);
    fix.any(|(switch, _)| switch == "elr" && is_default(switch)) && scenario.levels().get(Feature::Elr) == 0
}

impl<'r> Inquiry<'r> {
    fn of(run: &'r dyn Repeatable) -> Self {
        let scenario = run.scenario();
        let mut stock = scenario.clone();
        let is_real = |bug: &Known| bug.is_listed || is_known_in_release(bug, scenario);
        // Each release has the races that the model closes by default.
        stock
            .switches
            .retain(|switch, _| switch.ends_with("_race") || is_fixed_by(scenario, switch, is_real));
        Self {
            run,
            marks: run.marks(),
            first_property: run.first_property(),
            without_changed_rules: run.is_absent_in(&stock).then_some(stock),
        }
    }

    fn has_signature_of(&self, bug: &Known) -> bool {
        // A bug is listed with the first property that it violates, and the run may have gone on to the damage.
        let is_earlier = |property: &str| bug.kind == KnownKind::Defect && bug.is_about(property);
        bug.has_marks(&self.marks) && (bug.is_about(self.run.property()) || self.first_property.is_some_and(is_earlier))
    }

    /// No release is to blame for a violation that needs a rule which the scenario has changed. A signature outweighs that if the
    /// rules of the release only have other steps.
    fn is_excused(&self, bug: &Known, is_recognised: bool) -> bool {
        self.without_changed_rules
            .as_ref()
            .is_some_and(|stock| match bug.status {
                Status::ByDesign | Status::Withdrawn => false,
                Status::Limit | Status::Fixed => true,
                _ => !is_recognised || self.run.impossible_steps_in(stock) == 0,
            })
    }

    /// Returns `None` if the bug does not explain the violation.
    fn rank(&self, bug: &Known) -> Option<Rank> {
        let (run, is_recognised) = (self.run, self.has_signature_of(bug));
        let is_left_open = is_recognised && has_left_open(run.scenario(), bug);
        if !is_left_open && self.is_excused(bug, is_recognised) {
            return None;
        }
        let harm = Harm::of(run.property());
        let properties = [Some(run.property()), self.first_property];
        let named = Vec::from_iter(properties.into_iter().flatten().filter(|name| bug.names_property(name)));
        let has_property = !named.is_empty();
        // Most bugs lose a record after an incomplete ISR, so these properties point to none of them.
        let is_particular = |name: &&str| Harm::of(name) != Harm::Lost && !name.ends_with("-complete");
        let is_expected = is_recognised || has_property || harm == bug.harm && harm != Harm::BrokenInvariant;
        let signature = bug.signature.as_ref().filter(|_| is_recognised);
        let mut rank = Rank {
            evidence: Evidence::Recognised,
            impossible_steps: 0,
            needs_more_than_its_fix: false,
            fixed_in: fixed_in(bug),
            is_no_bug: bug.kind != KnownKind::Defect,
            marks: Reverse(signature.map_or(0, |signature| 1 + signature.marks.len())),
            is_unknown_in_release: !is_known_in_release(bug, run.scenario()),
            has_other_property: !has_property,
            has_other_harm: harm != bug.harm && bug.property.as_deref() != Some(run.property()),
        };
        if bug.shipped_fix.is_empty() || is_left_open {
            // Kafka is not to blame for a mistake of the model, whichever of its fixes would hide that.
            if bug.status == Status::Withdrawn {
                rank.evidence = Evidence::Prevented;
            }
            return Some(rank);
        }
        if !is_unfixed_in(bug, run.scenario()) {
            return None;
        }
        let mut fixes = vec![changes(&bug.shipped_fix), bug.fix()];
        fixes.dedup();
        let mut fixed = fixes.iter().map(|fix| changed(run.scenario(), fix)).enumerate();
        let (attempt, fixed) = fixed.find(|(_, fixed)| run.is_absent_in(fixed))?;
        rank.needs_more_than_its_fix = attempt > 0;
        rank.impossible_steps = run.impossible_steps_in(&fixed);
        rank.evidence = match rank.impossible_steps {
            0 if is_expected => Evidence::Prevented,
            0 => Evidence::PreventedUnexpectedly,
            _ if is_recognised || named.iter().any(is_particular) => Evidence::RecognisedAndDiverted,
            _ if is_expected => Evidence::Diverted,
            _ => return None,
        };
        Some(rank)
    }
}
