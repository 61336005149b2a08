//! The features of each release: the output of `kafka-features describe`, and the first records of a new metadata log.

use models::levels;
use models::rules::ControlPlane;

use crate::tools::output::ToolOutput;
use crate::tools::release::{KafkaRelease, Release};

/// The feature for the format of the metadata.
pub const METADATA_VERSION: &str = levels::Feature::Metadata.name();

/// The feature for changes of the controllers. The metadata log has no record with its level.
const KRAFT_VERSION: &str = levels::Feature::Kraft.name();

/// A feature that the brokers of a release support.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Feature {
    pub name: &'static str,
    /// Lowest level that the brokers support.
    pub min_version: u16,
    /// Highest stable level that the brokers support.
    pub max_version: u16,
    /// Level of a new cluster with static controllers.
    pub finalized_level: u16,
}

/// The features of each of [`levels::Release::ALL`] at the start of a row, and their number.
static TABLE: [([Feature; levels::Feature::ALL.len()], usize); levels::Release::ALL.len()] = {
    let unused = Feature {
        name: "",
        min_version: 0,
        max_version: 0,
        finalized_level: 0,
    };
    let mut table = [([unused; levels::Feature::ALL.len()], 0); levels::Release::ALL.len()];
    let mut cell = 0;
    while cell < table.len() * levels::Feature::ALL.len() {
        let row = cell / levels::Feature::ALL.len();
        let release = levels::Release::ALL[row];
        let feature = levels::Feature::ALL[cell % levels::Feature::ALL.len()];
        if let Some(range) = release.range(feature) {
            let (features, count) = &mut table[row];
            features[*count] = Feature {
                name: feature.name(),
                min_version: range.min,
                max_version: range.max,
                finalized_level: release.default_levels().get(feature),
            };
            *count += 1;
        }
        cell += 1;
    }
    table
};

/// Returns the features that a release supports, sorted by name. 2.5 and 2.8 have none.
///
/// Recorded: all features of 4.3, and the finalized levels of all releases. The ranges of 3.3 to 4.2 and of 4.4 are from
/// Kafka's source.
const fn supported_features(release: Release) -> &'static [Feature] {
    // Not every release needs an edition of the tools, so the position in the enum does not give the row.
    let mut row = 0;
    while row < TABLE.len() {
        let (major, minor) = levels::Release::ALL[row].version();
        if major == release.version().0 && minor == release.version().1 {
            return TABLE[row].0.split_at(TABLE[row].1).0;
        }
        row += 1;
    }
    &[]
}

/// Returns the names and levels in the first records of a new metadata log: `metadata.version`, then all other levels above
/// 0 by name.
pub fn bootstrap_levels(release: Release) -> Vec<(&'static str, u16)> {
    let version = supported_features(release)
        .iter()
        .find(|feature| feature.name == METADATA_VERSION);
    bootstrap_levels_at(version.map_or(0, |feature| feature.finalized_level))
}

/// Like [`bootstrap_levels`], for a level of `metadata.version`.
pub(super) fn bootstrap_levels_at(metadata_version: u16) -> Vec<(&'static str, u16)> {
    let all = levels::Levels::of_metadata_version(metadata_version);
    let mut levels = levels::Feature::ALL
        .map(|feature| (feature.name(), all.get(feature)))
        .to_vec();
    levels.retain(|(_, level)| *level > 0);
    levels.sort_by_key(|(name, _)| *name != METADATA_VERSION);
    levels
}

/// Returns the name of a `metadata.version` level.
pub(crate) fn metadata_version_name(level: u16) -> String {
    levels::metadata_version::name(level).map_or_else(|| format!("UNKNOWN {level}"), str::to_owned)
}

/// Returns the output of `kafka-features describe` for a new cluster. `epoch` is the metadata offset of the responding
/// broker. `kraft_version` is 1 if the voters can change (KIP-853).
pub fn describe(edition: KafkaRelease, epoch: i64, kraft_version: u16) -> ToolOutput {
    let finalized = |feature: &Feature| match feature.name {
        KRAFT_VERSION => Feature {
            finalized_level: kraft_version,
            ..*feature
        },
        _ => *feature,
    };
    match (edition.control_plane(), edition.release()) {
        (ControlPlane::ZooKeeper, Release::V2_5) => ToolOutput::no_such_script("kafka-features.sh"),
        // Kafka: a broker with ZooKeeper reports no features. From Kafka's source, not recorded.
        (ControlPlane::ZooKeeper, _) => ToolOutput::default(),
        (ControlPlane::Kraft, release) => {
            let line = |feature| describe_line(release.version(), &finalized(feature), epoch);
            ToolOutput::success(supported_features(release).iter().map(line).collect())
        }
    }
}

/// Returns the output of `kafka-features describe` from a node of this release in a cluster with these levels.
pub fn describe_levels(release: levels::Release, levels: &levels::Levels, epoch: i64) -> ToolOutput {
    let line = |feature: levels::Feature| {
        let range = release.range(feature)?;
        let row = Feature {
            name: feature.name(),
            min_version: range.min,
            max_version: range.max,
            finalized_level: levels.get(feature),
        };
        Some(describe_line((release.major.into(), release.minor.into()), &row, epoch))
    };
    ToolOutput::success(levels::Feature::ALL.into_iter().filter_map(line).collect())
}

/// Formats a feature. Tabs separate the columns. From 4.3 on, spaces also pad them (KAFKA-19941).
fn describe_line(version: (u32, u32), feature: &Feature, epoch: i64) -> String {
    let name = feature.name;
    let [min, max, finalized] = [feature.min_version, feature.max_version, feature.finalized_level].map(|level| {
        if name == METADATA_VERSION {
            metadata_version_name(level)
        } else {
            level.to_string()
        }
    });
    if version >= (4, 3) {
        format!(
            "Feature: {name:<40}  SupportedMinVersion: {min:<15}  SupportedMaxVersion: {max:<15}  \
             FinalizedVersionLevel: {finalized:<15}  Epoch: {epoch}"
        )
    } else {
        format!(
            "Feature: {name}\tSupportedMinVersion: {min}\tSupportedMaxVersion: {max}\tFinalizedVersionLevel: \
             {finalized}\tEpoch: {epoch}"
        )
    }
}

#[cfg(test)]
mod tests {
    use super::{METADATA_VERSION, bootstrap_levels, describe, metadata_version_name, supported_features};
    use crate::tools::release::KafkaRelease;

    #[test]
    fn features_are_listed_by_name_and_metadata_version_is_known_by_name() {
        for edition in KafkaRelease::ALL {
            let features = supported_features(edition.release());
            assert!(features.is_sorted_by_key(|feature| feature.name));
            let versions = features.iter().filter(|feature| feature.name == METADATA_VERSION);
            for level in versions.flat_map(|feature| [feature.min_version, feature.max_version]) {
                assert!(!metadata_version_name(level).starts_with("UNKNOWN"));
            }
        }
    }

    #[test]
    fn formatting_writes_the_metadata_version_first_and_no_zeros() {
        assert_eq!(
            bootstrap_levels(KafkaRelease::Kraft4_0.release()),
            [
                ("metadata.version", 25),
                ("group.version", 1),
                ("transaction.version", 2)
            ]
        );
    }

    #[test]
    fn releases_before_4_3_part_the_columns_by_tabs() {
        assert_eq!(
            describe(KafkaRelease::Kraft3_9, 7, 0).stdout[1],
            "Feature: metadata.version\tSupportedMinVersion: 3.0-IV1\tSupportedMaxVersion: 3.9-IV0\t\
             FinalizedVersionLevel: 3.9-IV0\tEpoch: 7"
        );
    }
}
