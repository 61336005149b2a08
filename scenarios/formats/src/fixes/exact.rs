//! Gives a release that has no preset of its own, such as 3.2 or 3.9.0, the bugs that it had.

use std::collections::{BTreeMap, BTreeSet};

use models::rules::{FeatureRelease, release_named};

use super::version::{first_of, last_of, line_of};
use super::{CHANGES, FIXES, Fix};
use crate::preset::{for_control, of_release};
use crate::scenario::changes::switch_in;
use crate::scenario::schema::Scenario;

impl Scenario {
    /// Selects the rules with this name. It is that of a preset, or of any release, such as `3.2` or `zk-3.5.1`.
    pub fn set_release(&mut self, name: &str) {
        for_control(name, &self.control).clone_into(&mut self.preset);
        let version = name.rsplit('-').next().unwrap_or(name).trim_end_matches(".x");
        let is_version = version.contains('.') && matches!(of_release(name, None), Ok(Some(_)));
        let has_own_preset = self.preset.ends_with(&format!("-{version}"));
        self.exact_release = (is_version && !has_own_preset).then(|| version.to_owned());
    }

    /// Returns the field `exact_release`, unless the preset has since been replaced by that of another release.
    pub fn exact_version(&self) -> Option<&str> {
        let version = self.exact_release.as_deref()?;
        (for_control(version, &self.control) == self.preset).then_some(version)
    }

    /// Returns true if the exact release had this bug of the catalogue, although its preset has the fix.
    pub fn predates_fix_of(&self, bug: &str) -> bool {
        let Some(version) = self.exact_version() else {
            return false;
        };
        let mut rows = fixes_for(&self.preset).filter(|fix| fix.bug == Some(bug));
        rows.any(|fix| fix.is_missing_in(version) && fix.is_in_preset(&self.preset))
    }

    /// Returns the value of a switch in the exact release, if the table of fixes says that its preset may have another one.
    pub(crate) fn switch_of_exact_release(&self, switch: &str) -> Option<String> {
        let version = self.exact_version()?;
        let is_of_switch = |fix: &&Fix| fix.switch.is_some_and(|(name, _)| name == switch);
        let (missing, others): (Vec<&Fix>, Vec<&Fix>) = fixes_for(&self.preset)
            .filter(is_of_switch)
            .partition(|fix| fix.is_missing_in(version));
        if missing.iter().any(|fix| fix.is_in_preset(&self.preset)) {
            // A switch can have changed several times since.
            let first = missing.iter().min_by_key(|fix| first_of(fix.fixed_in[0]))?;
            return Some(first.without.to_owned());
        }
        // The preset can also have a bug that this release has fixed, or that came only later.
        let line = line_of(&self.preset).filter(|_| missing.is_empty())?;
        let of_preset = others.iter().find(|fix| fix.is_missing_in(line))?;
        if first_of(of_preset.since) <= last_of(version) {
            return of_preset.switch.map(|(_, fixed)| fixed.to_owned());
        }
        switch_in(preset_before(&self.preset)?, switch)
    }

    /// Returns all of [`switch_of_exact_release`](Self::switch_of_exact_release).
    pub(crate) fn switches_of_exact_release(&self) -> BTreeMap<&'static str, String> {
        if self.exact_release.is_none() {
            return BTreeMap::new();
        }
        let switches = BTreeSet::from_iter(fixes_for(&self.preset).filter_map(|fix| Some(fix.switch?.0)));
        let with_value = |switch| Some((switch, self.switch_of_exact_release(switch)?));
        switches.into_iter().filter_map(with_value).collect()
    }
}

/// Returns the fixes and the other changes of the control plane of a preset.
pub(super) fn fixes_for(preset: &str) -> impl Iterator<Item = &'static Fix> + use<> {
    let plane = release_named(preset).map(|(plane, _)| plane);
    let all = FIXES.iter().chain(CHANGES);
    all.filter(move |fix| plane.is_some_and(|plane| fix.is_for(plane)))
}

fn preset_before(preset: &str) -> Option<&'static str> {
    let (plane, _) = release_named(preset)?;
    let names = FeatureRelease::all(plane).iter().map(|release| release.preset.name);
    names.take_while(|name| *name != preset).last()
}
