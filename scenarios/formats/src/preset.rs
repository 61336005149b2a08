//! Selects the preset of a release, as a user names it or as the head of a recording has it.

use std::fmt;

use models::rules::{ControlPlane, FeatureRelease, RELEASES};
use sim_tools::tools::KafkaRelease;

use crate::recording::{Head, Mode};
use crate::scenario::schema::Control;

/// The setting by which a broker speaks to others as an older release did.
pub const INTER_BROKER_PROTOCOL: &str = "inter.broker.protocol.version";

/// Returns the edition of the recorded tools.
pub fn edition(head: &Head) -> KafkaRelease {
    KafkaRelease::of(control_plane(head.mode), head.version.line())
}

fn control_plane(mode: Mode) -> ControlPlane {
    match mode {
        Mode::Zk => ControlPlane::ZooKeeper,
        Mode::Kraft | Mode::Combined => ControlPlane::Kraft,
    }
}

/// Returns the preset of a feature release such as `(3, 9)`: its own, or the next newer one. Returns `None` if the release is
/// newer than every preset.
pub fn preset_of(control_plane: ControlPlane, line: (u32, u32)) -> Option<&'static str> {
    FeatureRelease::of_version(control_plane, line).map(|release| release.preset.name)
}

/// Returns the minor numbers of a major release. The table of releases has a row for the last one of each.
fn minors(major: u32) -> impl Iterator<Item = u32> {
    let rows = RELEASES.iter().filter(|release| release.version.0 == major);
    let last = rows.map(|release| release.version.1).max();
    // Replication came with 0.8.
    let first = if major == 0 { 8 } else { 0 };
    last.into_iter().flat_map(move |last| first..=last)
}

/// The version of the newest release.
const NEWEST: (u32, u32) = FeatureRelease::newest(ControlPlane::Kraft).version;
/// The first release with KRaft, and the first one in which it is ready for production (KIP-833).
const FIRST_KRAFT: (u32, u32) = (2, 8);
const USUAL_KRAFT: (u32, u32) = (3, 3);

/// Returns the preset of a release such as `3.5`, `zk-2.7` or `kraft-4.4.0`. Returns `None` for other names.
/// `kraft` and `zookeeper` mean the newest release with that controller.
///
/// A name without a control plane gets `wanted` if the release has it, and else the usual one of the release.
///
/// # Errors
/// If there is no such release.
pub fn of_release(name: &str, wanted: Option<ControlPlane>) -> Result<Option<&'static str>, String> {
    let name = name.to_ascii_lowercase();
    let newest = |plane| Ok(Some(FeatureRelease::newest(plane).preset.name));
    let (plane, version) = match name.split_once('-') {
        None if name == "kraft" => return newest(ControlPlane::Kraft),
        None if name == "zookeeper" || name == "zk" => return newest(ControlPlane::ZooKeeper),
        Some(("zk" | "zookeeper", version)) => (Some(ControlPlane::ZooKeeper), version),
        Some(("kraft", version)) => (Some(ControlPlane::Kraft), version),
        _ => (None, name.as_str()),
    };
    let numbers: Result<Vec<u32>, _> = version.trim_end_matches(".x").split('.').map(str::parse).collect();
    let Ok([major, minor, patch @ ..]) = numbers.as_deref() else {
        return Ok(None);
    };
    let line = (*major, *minor);
    if line > NEWEST {
        return Err(format!(
            "the newest release that is modelled is Kafka {}.{}",
            NEWEST.0, NEWEST.1
        ));
    }
    if !minors(*major).any(|known| known == *minor) {
        return Err(format!("there is no Kafka {major}.{minor}"));
    }
    let has = |plane: &ControlPlane| match plane {
        ControlPlane::ZooKeeper => *major < 4,
        ControlPlane::Kraft => line >= FIRST_KRAFT,
    };
    let usual = if line >= USUAL_KRAFT {
        ControlPlane::Kraft
    } else {
        ControlPlane::ZooKeeper
    };
    match plane.or(wanted.filter(has)).unwrap_or(usual) {
        ControlPlane::ZooKeeper if line == (0, 8) && matches!(patch, [0 | 1, ..]) => Ok(Some("zk-0.8.1")),
        plane if has(&plane) => Ok(preset_of(plane, line)),
        ControlPlane::ZooKeeper => Err(format!(
            "Kafka {major}.{minor} has no ZooKeeper: 3.9 is the last release with it"
        )),
        ControlPlane::Kraft => Err(format!(
            "Kafka {major}.{minor} has no KRaft: 2.8 is the first release with it"
        )),
    }
}

/// Returns the releases for which [`of_release`] selects a preset, such as `2.6 to 2.8`. A preset with the rules of a KIP has none.
pub fn releases_of(preset: &str) -> Option<String> {
    let (plane, _) = preset.split_once('-')?;
    // Before 0.9, the third number counted the feature releases.
    let mut releases: Vec<String> = (0..=2).map(|patch| format!("0.8.{patch}")).collect();
    for major in 0..=NEWEST.0 {
        let minors = minors(major).filter(|minor| (major, *minor) != (0, 8));
        releases.extend(minors.map(|minor| format!("{major}.{minor}")));
    }
    releases.retain(|release| of_release(&format!("{plane}-{release}"), None) == Ok(Some(preset)));
    match &releases[..] {
        [] => None,
        [only] => Some(only.clone()),
        [first, .., last] => Some(format!("{first} to {last}")),
    }
}

/// Returns the preset that a name means for a cluster with this control plane: that of a release, or else the name itself.
pub fn for_control<'n>(name: &'n str, control: &Control) -> &'n str {
    let plane = match control {
        Control::ZooKeeper { .. } => ControlPlane::ZooKeeper,
        Control::Kraft { .. } | Control::KraftCombined { .. } => ControlPlane::Kraft,
    };
    of_release(name, Some(plane)).ok().flatten().unwrap_or(name)
}

/// Says which preset stands for a release that has none with its name.
pub fn stand_in(name: &str) -> Option<String> {
    let on = |plane| of_release(name, plane).ok().flatten();
    let usual = on(None).filter(|preset| *preset != name)?;
    let others = [ControlPlane::ZooKeeper, ControlPlane::Kraft].map(|plane| on(Some(plane)));
    Some(match others {
        [Some(other), _] if other != usual => {
            format!("{name} is modelled as {usual}, or with ZooKeeper as {other}")
        }
        [_, Some(other)] if other != usual => {
            format!("{name} is modelled as {usual}, or with KRaft as {other}")
        }
        _ if usual.strip_prefix("kraft-") == Some(name) => return None,
        _ => format!("{name} is modelled as {usual}"),
    })
}

/// A preset by name, and what came later than the recorded release and is turned back.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Preset {
    /// Name of the preset, `kraft-4.3`.
    pub name: &'static str,
    /// Rules of the preset that the recorded release does not have.
    pub turned_back: Vec<DisabledRule>,
}

/// A rule of a later release that the recorded one does not have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum DisabledRule {
    /// Brokers speak as before 0.11 to each other: a follower cuts to its high watermark, records have no epochs (KIP-101).
    SpeaksWithoutEpochs,
    /// Brokers speak as 0.11 to 1.1 did: the answer where an epoch ended names no epoch, and a fetch neither (KIP-279,
    /// KIP-320).
    AnswersWithoutEpoch,
}

/// `kraft-4.3 that appends to the ISR`
impl fmt::Display for Preset {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)?;
        for (i, turned_back) in self.turned_back.iter().enumerate() {
            f.write_str(if i == 0 { " that " } else { " and " })?;
            f.write_str(match turned_back {
                DisabledRule::SpeaksWithoutEpochs => "cuts to the high watermark",
                DisabledRule::AnswersWithoutEpoch => "names no epoch to its followers",
            })?;
        }
        Ok(())
    }
}

impl Preset {
    /// Returns a note if the recorded release has no preset of its own.
    pub fn note(&self, head: &Head) -> Option<String> {
        let (major, minor) = head.version.line();
        let own = self.name.ends_with(&format!("-{major}.{minor}"));
        (!own).then(|| format!("{} has no model of its own: this is {self}", head.version))
    }

    /// The preset of a recording: its own, or the next newer one with the rules turned back that came later. None if
    /// the recorded release is newer than every preset.
    pub fn of(head: &Head) -> Option<Self> {
        let name = preset_of(control_plane(head.mode), head.version.line())?;
        let turned_back = spoken(head).into_iter().collect();
        Some(Self { name, turned_back })
    }
}

/// Returns the rules that `inter.broker.protocol.version` disables.
fn spoken(head: &Head) -> Option<DisabledRule> {
    let mut numbers = head
        .setting(INTER_BROKER_PROTOCOL)?
        .split(['.', '-'])
        .map(str::parse::<u32>);
    match (numbers.next()?.ok()?, numbers.next()?.ok()?) {
        (0, ..=10) => Some(DisabledRule::SpeaksWithoutEpochs),
        (0, _) | (1, _) => Some(DisabledRule::AnswersWithoutEpoch),
        (2.., _) => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::recording::Recording;

    #[track_caller]
    fn check(cluster: &str, expected: &str) {
        let text = format!("# x\n# kafka {cluster}\n[   0.00] == end\n");
        let head = Recording::parse(&text).unwrap().head;
        assert_eq!(
            Preset::of(&head).map(|p| p.to_string()).as_deref().unwrap_or("none"),
            expected
        );
    }

    #[test]
    fn a_release_without_preset_takes_the_next_newer_one() {
        check("2.5.1 · zk · brokers 1 · 1 zookeeper", "zk-2.5");
        check("3.9.1 · zk · brokers 1 · 1 zookeeper", "zk-3.9");
        check("0.10.2 · zk · brokers 1 · 1 zookeeper", "zk-0.10");
        check("2.2.1 · zk · brokers 1 · 1 zookeeper", "zk-2.3");
        check("2.8.0 · zk · brokers 1 · 1 zookeeper", "zk-2.8");
        check("3.4.1 · kraft · brokers 1 · controllers 10", "kraft-3.3");
        check("3.8.1 · combined · brokers 1 · controllers 1", "kraft-3.8");
        check("3.9.1 · combined · brokers 1 · controllers 1", "kraft-3.9");
        check("4.0.0 · kraft · brokers 1 · controllers 10", "kraft-4.0");
        check("4.1.1 · kraft · brokers 1 · controllers 10", "kraft-4.1");
        check("4.2.0 · kraft · brokers 1 · controllers 10", "kraft-4.2");
        check("4.3.0 · combined · brokers 1 · controllers 1", "kraft-4.3");
        check("4.4.0 · kraft · brokers 1 · controllers 10", "kraft-4.4");
        let old = "2.5.1 · zk · brokers 1 · 1 zookeeper\n# inter.broker.protocol.version=";
        check(&format!("{old}0.10.2"), "zk-2.5 that cuts to the high watermark");
        check(&format!("{old}1.1-IV0"), "zk-2.5 that names no epoch to its followers");
        check(&format!("{old}2.4"), "zk-2.5");
        check("99.0.0 · kraft · brokers 1 · controllers 10", "none");
    }
}
