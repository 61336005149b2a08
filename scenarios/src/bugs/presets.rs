//! Checks whether a range of releases on a card contains a preset.

use models::rules::{PRESETS, plane};

use super::card::Releases;

/// Whether this range contains the release.
pub(super) fn has(releases: &Releases, preset: &str) -> bool {
    let at = |name: &str| PRESETS.iter().position(|preset| preset.name == name);
    let to = releases.to.as_deref().unwrap_or(preset);
    plane(preset) == plane(&releases.from)
        && plane(preset) == plane(to)
        && (at(&releases.from)..=at(to)).contains(&at(preset))
}
