//! The table of Kafka's releases, from which all other lists of releases and presets derive.
//!
//! `docs/changing-the-protocol.md#add-a-release` describes how to add a row.

use super::Features;
use super::presets::{PROPOSALS, Preset};

/// The control plane of a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ControlPlane {
    /// A ZooKeeper ensemble and one elected broker.
    ZooKeeper,
    /// A Raft quorum of controllers.
    Kraft,
}

/// A feature release of Kafka with one control plane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FeatureRelease {
    pub control_plane: ControlPlane,
    /// The major and the minor number.
    pub version: (u32, u32),
    /// Its rules.
    pub preset: Preset,
    /// The first level of `metadata.version` that it has added, or 0 with ZooKeeper.
    pub first_metadata_version: u16,
    /// The name of each level that it has added, and whether that level has changed the records of the metadata log.
    pub(crate) metadata_versions: &'static [(&'static str, bool)],
    /// False if the preset is that of the row before.
    has_own_preset: bool,
}

const ZK_0_11: Preset = Preset::new("zk-0.11", "Kafka 0.11 and 1.0 with ZooKeeper", Features::ZK_0_11);
const KRAFT_3_3: Preset = Preset::new("kraft-3.3", "Kafka 3.3 with KRaft", Features::KRAFT_3_3);

/// The releases with ZooKeeper, and then those in which KRaft is ready for production. Each group starts with the oldest.
///
/// A release without a row has the rules of the next newer one. The levels are from Kafka's `MetadataVersion`.
#[rustfmt::skip]
pub const RELEASES: &[FeatureRelease] = &[
    zookeeper((0, 8), Preset::new("zk-0.8.1", "Kafka 0.8.1 with ZooKeeper", Features::ZK_0_8_1)),
    zookeeper((0, 10), Preset::new("zk-0.10", "Kafka 0.8.2 to 0.10.2 with ZooKeeper", Features::ZK_0_10)),
    zookeeper((0, 11), ZK_0_11),
    zookeeper((1, 0), ZK_0_11).sharing_its_preset(),
    zookeeper((1, 1), Preset::new("zk-1.1", "Kafka 1.1 with ZooKeeper", Features::ZK_1_1)),
    zookeeper((2, 0), Preset::new("zk-2.0", "Kafka 2.0 with ZooKeeper", Features::ZK_2_0)),
    zookeeper((2, 1), Preset::new("zk-2.1", "Kafka 2.1 with ZooKeeper", Features::ZK_2_1)),
    zookeeper((2, 3), Preset::new("zk-2.3", "Kafka 2.3 with ZooKeeper", Features::ZK_2_3)),
    zookeeper((2, 5), Preset::new("zk-2.5", "Kafka 2.5 with ZooKeeper", Features::ZK_2_5)),
    zookeeper((2, 8), Preset::new("zk-2.8", "Kafka 2.8 with ZooKeeper", Features::ZK_2_8)),
    zookeeper((3, 9), Preset::new("zk-3.9", "Kafka 3.9 with ZooKeeper", Features::ZK_3_9)),

    kraft((3, 3), KRAFT_3_3,
        4, &[("3.3-IV0", false), ("3.3-IV1", true), ("3.3-IV2", true), ("3.3-IV3", true)]),
    kraft((3, 4), KRAFT_3_3,
        8, &[("3.4-IV0", true)]).sharing_its_preset(),
    kraft((3, 5), Preset::new("kraft-3.5", "Kafka 3.5 with KRaft", Features::KRAFT_3_5),
        9, &[("3.5-IV0", false), ("3.5-IV1", false), ("3.5-IV2", true)]),
    kraft((3, 6), Preset::new("kraft-3.6", "Kafka 3.6 with KRaft", Features::KRAFT_3_6),
        12, &[("3.6-IV0", false), ("3.6-IV1", true), ("3.6-IV2", true)]),
    kraft((3, 7), Preset::new("kraft-3.7", "Kafka 3.7 with KRaft", Features::KRAFT_3_7),
        15, &[("3.7-IV0", true), ("3.7-IV1", false), ("3.7-IV2", true), ("3.7-IV3", false), ("3.7-IV4", false)]),
    kraft((3, 8), Preset::new("kraft-3.8", "Kafka 3.8 with KRaft", Features::KRAFT_3_8),
        20, &[("3.8-IV0", false)]),
    kraft((3, 9), Preset::new("kraft-3.9", "Kafka 3.9 with KRaft", Features::KRAFT_3_9),
        21, &[("3.9-IV0", false)]),
    kraft((4, 0), Preset::new("kraft-4.0", "Kafka 4.0 with KRaft", Features::KRAFT_4_0),
        22, &[("4.0-IV0", false), ("4.0-IV1", true), ("4.0-IV2", false), ("4.0-IV3", false)]),
    kraft((4, 1), Preset::new("kraft-4.1", "Kafka 4.1 with KRaft", Features::KRAFT_4_1),
        26, &[("4.1-IV0", false), ("4.1-IV1", false)]),
    kraft((4, 2), Preset::new("kraft-4.2", "Kafka 4.2 with KRaft", Features::KRAFT_4_2),
        28, &[("4.2-IV0", false), ("4.2-IV1", false)]),
    kraft((4, 3), Preset::new("kraft-4.3", "Kafka 4.3 with KRaft", Features::KRAFT_4_3),
        30, &[("4.3-IV0", true)]),
    kraft((4, 4), Preset::new("kraft-4.4", "Kafka 4.4, the newest", Features::KRAFT_4_4),
        31, &[("4.4-IV0", false), ("4.4-IV1", true), ("4.4-IV2", true)]),
];

const fn zookeeper(version: (u32, u32), preset: Preset) -> FeatureRelease {
    FeatureRelease {
        control_plane: ControlPlane::ZooKeeper,
        ..kraft(version, preset, 0, &[])
    }
}

const fn kraft(
    version: (u32, u32),
    preset: Preset,
    first_metadata_version: u16,
    metadata_versions: &'static [(&'static str, bool)],
) -> FeatureRelease {
    FeatureRelease {
        control_plane: ControlPlane::Kraft,
        version,
        preset,
        first_metadata_version,
        metadata_versions,
        has_own_preset: true,
    }
}

impl FeatureRelease {
    const fn sharing_its_preset(self) -> Self {
        Self {
            has_own_preset: false,
            ..self
        }
    }

    /// Returns the rows of a control plane, the oldest first.
    pub const fn all(control_plane: ControlPlane) -> &'static [Self] {
        const FIRST_WITH_KRAFT: usize = {
            let mut row = 0;
            while matches!(RELEASES[row].control_plane, ControlPlane::ZooKeeper) {
                row += 1;
            }
            row
        };
        match control_plane {
            ControlPlane::ZooKeeper => RELEASES.split_at(FIRST_WITH_KRAFT).0,
            ControlPlane::Kraft => RELEASES.split_at(FIRST_WITH_KRAFT).1,
        }
    }

    /// Returns the newest release with this control plane.
    pub const fn newest(control_plane: ControlPlane) -> &'static Self {
        Self::all(control_plane).last().expect("both control planes have rows")
    }

    /// Returns the row of a version such as `(3, 9)`, or else the next newer one. Returns `None` if the version is newer than
    /// all rows.
    pub fn of_version(control_plane: ControlPlane, version: (u32, u32)) -> Option<&'static Self> {
        // `(0, 8)` means 0.8.2, the last of that line, which has the rules of 0.9 and not those of the first row.
        let version = version.max((0, 9));
        Self::all(control_plane).iter().find(|row| row.version >= version)
    }

    /// Returns the oldest release that has this level of `metadata.version`. Returns `None` if the level is newer than all rows.
    pub fn of_metadata_version(level: u16) -> Option<&'static Self> {
        let mut rows = Self::all(ControlPlane::Kraft).iter();
        rows.find(|row| row.last_metadata_version() >= level)
    }

    /// Returns the highest stable level of `metadata.version`, or 0 with ZooKeeper.
    pub const fn last_metadata_version(&self) -> u16 {
        (self.first_metadata_version + self.metadata_versions.len() as u16).saturating_sub(1)
    }
}

const PRESET_COUNT: usize = {
    let (mut count, mut row) = (PROPOSALS.len(), 0);
    while row < RELEASES.len() {
        count += RELEASES[row].has_own_preset as usize;
        row += 1;
    }
    count
};

/// All presets: proposals, releases with ZooKeeper, releases with KRaft. Each group starts with the oldest.
pub const PRESETS: &[Preset] = &{
    let mut presets = [PROPOSALS[0]; PRESET_COUNT];
    presets.split_at_mut(PROPOSALS.len()).0.copy_from_slice(PROPOSALS);
    let (mut count, mut row) = (PROPOSALS.len(), 0);
    while row < RELEASES.len() {
        if RELEASES[row].has_own_preset {
            presets[count] = RELEASES[row].preset;
            count += 1;
        }
        row += 1;
    }
    presets
};

/// The name of the newest preset.
pub const NEWEST: &str = FeatureRelease::newest(ControlPlane::Kraft).preset.name;

/// The name of the newest preset with ZooKeeper.
pub const NEWEST_WITH_ZOOKEEPER: &str = FeatureRelease::newest(ControlPlane::ZooKeeper).preset.name;

/// Returns the preset with this name.
pub fn preset(name: &str) -> Option<&'static Preset> {
    PRESETS.iter().find(|preset| preset.name == name)
}

/// Returns the presets that are releases: `ZooKeeper` first, older releases before newer ones.
pub fn releases() -> impl Iterator<Item = &'static Preset> {
    PRESETS[PROPOSALS.len()..].iter()
}

/// Returns `zk` or `kraft` if a preset is a release.
pub fn plane(preset: &str) -> Option<&str> {
    let (plane, _) = preset.split_once('-')?;
    ["zk", "kraft"].contains(&plane).then_some(plane)
}

/// Returns the control plane and the version in a name such as `kraft-3.7` or `zk-0.8.1`. The table need not have a row for it.
pub fn release_named(name: &str) -> Option<(ControlPlane, (u32, u32))> {
    let (control_plane, version) = match name.split_once('-')? {
        ("zk", version) => (ControlPlane::ZooKeeper, version),
        ("kraft", version) => (ControlPlane::Kraft, version),
        _ => return None,
    };
    let mut numbers = version.split('.').map(str::parse);
    Some((control_plane, (numbers.next()?.ok()?, numbers.next()?.ok()?)))
}

#[cfg(test)]
mod tests {
    use alloc::format;

    use super::*;

    #[test]
    fn each_row_follows_the_one_before_it() {
        for (before, row) in RELEASES.iter().zip(&RELEASES[1..]) {
            let name = row.preset.name;
            assert!(
                (before.control_plane, before.version) < (row.control_plane, row.version),
                "{name}"
            );
            assert_eq!(row.has_own_preset, name != before.preset.name, "{name}");
            if before.control_plane == ControlPlane::Kraft {
                assert_eq!(row.first_metadata_version, before.last_metadata_version() + 1, "{name}");
            }
        }
    }

    #[test]
    fn the_names_in_a_row_have_its_version() {
        for row in RELEASES {
            let (major, minor) = row.version;
            if row.has_own_preset {
                assert_eq!(release_named(row.preset.name), Some((row.control_plane, row.version)));
                assert!(row.preset.about.contains(&format!("{major}.{minor}")), "{row:?}");
            }
            for (index, (name, _)) in row.metadata_versions.iter().enumerate() {
                assert_eq!(*name, format!("{major}.{minor}-IV{index}"));
            }
        }
    }

    #[test]
    fn only_the_last_row_is_called_the_newest_and_it_has_the_values_of_the_table_of_switches() {
        for preset in PRESETS {
            assert_eq!(
                preset.about.contains("newest"),
                preset.name == NEWEST,
                "{}",
                preset.name
            );
        }
        let newest = FeatureRelease::newest(ControlPlane::Kraft);
        assert_eq!(newest.preset.features, Features::LATEST);
    }

    #[test]
    fn a_version_without_a_row_has_the_next_newer_one() {
        let name = |plane, version| FeatureRelease::of_version(plane, version).map(|row| row.preset.name);
        assert_eq!(name(ControlPlane::ZooKeeper, (0, 8)), Some("zk-0.10"));
        assert_eq!(name(ControlPlane::ZooKeeper, (1, 0)), Some("zk-0.11"));
        assert_eq!(name(ControlPlane::ZooKeeper, (2, 6)), Some("zk-2.8"));
        assert_eq!(name(ControlPlane::ZooKeeper, (4, 0)), None);
        assert_eq!(name(ControlPlane::Kraft, (2, 8)), Some("kraft-3.3"));
        assert_eq!(name(ControlPlane::Kraft, (3, 4)), Some("kraft-3.3"));
        assert_eq!(name(ControlPlane::Kraft, (99, 0)), None);
    }
}
