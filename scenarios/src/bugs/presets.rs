//! Finds the presets of the releases that a card names.

use models::rules::{PRESETS, Preset};

use super::card::Releases;

/// Returns the presets that are releases: `ZooKeeper` first, older releases before newer ones.
pub fn presets() -> impl Iterator<Item = &'static Preset> {
    PRESETS.iter().filter(|preset| plane(preset.name).is_some())
}

/// Returns `zk` or `kraft` if a preset is a release.
pub fn plane(preset: &str) -> Option<&str> {
    let (plane, _) = preset.split_once('-')?;
    ["zk", "kraft"].contains(&plane).then_some(plane)
}

/// Whether this range contains the release.
pub(super) fn has(releases: &Releases, preset: &str) -> bool {
    let at = |name: &str| PRESETS.iter().position(|preset| preset.name == name);
    let to = releases.to.as_deref().unwrap_or(preset);
    plane(preset) == plane(&releases.from)
        && plane(preset) == plane(to)
        && (at(&releases.from)..=at(to)).contains(&at(preset))
}
