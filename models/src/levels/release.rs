//! The program of a node: its release, with the levels that it supports, and its mode.

use alloc::format;
use alloc::string::String;
use core::fmt;

use serde::{Deserialize, Serialize};

use super::feature::{Feature, Levels, Range};
use super::metadata_version;
use crate::rules::{ControlPlane, FeatureRelease};
use crate::terms::migration::Mode;

/// The rows of the table of releases that [`Release::ALL`] stands for.
const ROWS: &[FeatureRelease] = FeatureRelease::all(ControlPlane::Kraft);

/// A release of Kafka. It stands for the last patch release of its line.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Release {
    pub major: u8,
    pub minor: u8,
}

impl Release {
    /// The releases in which KRaft is ready for production, oldest first.
    pub const ALL: [Self; ROWS.len()] = {
        let mut all = [Self::new(0, 0); ROWS.len()];
        let mut row = 0;
        while row < ROWS.len() {
            all[row] = Self::new(ROWS[row].version.0 as u8, ROWS[row].version.1 as u8);
            row += 1;
        }
        all
    };

    /// The last of [`Self::ALL`].
    pub const NEWEST: Self = Self::ALL[Self::ALL.len() - 1];

    pub const fn new(major: u8, minor: u8) -> Self {
        Self { major, minor }
    }

    /// Returns the one of [`Self::ALL`] that `4.1`, `4.1.2` or `kraft-4.1` means.
    pub fn parse(text: &str) -> Option<Self> {
        let mut numbers = text
            .strip_prefix("kraft-")
            .unwrap_or(text)
            .splitn(3, '.')
            .map(str::parse::<u8>);
        let release = Self::new(numbers.next()?.ok()?, numbers.next()?.ok()?);
        (numbers.all(|patch| patch.is_ok()) && Self::ALL.contains(&release)).then_some(release)
    }

    /// Returns the major and the minor number.
    pub const fn version(self) -> (u32, u32) {
        (self.major as u32, self.minor as u32)
    }

    /// Returns the name of the preset with the rules of this release. 3.4 has those of 3.3.
    pub fn preset(self) -> String {
        let own = ROWS.iter().find(|row| row.version == self.version());
        own.map_or_else(|| format!("kraft-{self}"), |row| row.preset.name.into())
    }

    /// Returns the highest stable level of `metadata.version`, or 0 before 3.3.
    pub const fn metadata_version(self) -> u16 {
        let mut rows = ROWS;
        while let [older @ .., row] = rows {
            let (major, minor) = self.version();
            if row.version.0 < major || row.version.0 == major && row.version.1 <= minor {
                return row.last_metadata_version();
            }
            rows = older;
        }
        0
    }

    /// Returns the supported levels of a feature, or `None` if the release does not have it.
    pub const fn range(self, feature: Feature) -> Option<Range> {
        let max = match (feature, self.major, self.minor) {
            // These releases have the feature, but a new cluster does not use it.
            (Feature::Elr, 4, 0) | (Feature::Share, 4, 1) => 1,
            _ => feature.default_level(self.metadata_version()),
        };
        let min = match (feature, self.major) {
            (Feature::Metadata, 4..) => metadata_version::MINIMUM,
            (Feature::Metadata, _) => 1,
            _ => 0,
        };
        if max == 0 { None } else { Some(Range { min, max }) }
    }

    /// Returns the levels of a new cluster with listed voters.
    pub const fn default_levels(self) -> Levels {
        Levels::of_metadata_version(self.metadata_version())
    }

    /// Returns the features whose level is outside the range of this release.
    pub fn unsupported(self, levels: &Levels) -> impl Iterator<Item = Feature> + use<> {
        let levels = *levels;
        let is_outside =
            move |feature: &Feature| !self.range(*feature).unwrap_or_default().contains(levels.get(*feature));
        Feature::ALL.into_iter().filter(is_outside)
    }

    /// Returns true if a node of this release can run in a cluster with these levels.
    pub fn supports(self, levels: &Levels) -> bool {
        self.unsupported(levels).next().is_none()
    }
}

impl fmt::Display for Release {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.major, self.minor)
    }
}

/// The release and the mode with which a node restarts. A part that is absent stays as it is.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Program {
    pub release: Option<Release>,
    pub mode: Option<Mode>,
}

impl fmt::Display for Program {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.release, self.mode) {
            (Some(release), Some(mode)) => write!(f, "{release} {}", mode.name()),
            (Some(release), None) => write!(f, "{release}"),
            (None, Some(mode)) => f.write_str(mode.name()),
            (None, None) => f.write_str("the same program"),
        }
    }
}
