//! The features of a KRaft cluster, and their finalized levels. Kafka: `Feature`.

use alloc::string::{String, ToString};
use core::fmt;

use serde::{Deserialize, Serialize};

use super::metadata_version;

/// A feature with a finalized level. The order is that of the names.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Feature {
    /// Eligible leader replicas (KIP-966).
    Elr,
    /// The consumer protocol of KIP-848.
    Group,
    /// Voters that can change (KIP-853).
    Kraft,
    /// The format of metadata records, and of requests between nodes.
    Metadata,
    /// Share groups (KIP-932).
    Share,
    /// Streams groups (KIP-1071).
    Streams,
    /// The transaction protocol of KIP-890.
    Transaction,
}

impl Feature {
    /// All features, sorted by name.
    pub const ALL: [Self; 7] = [
        Self::Elr,
        Self::Group,
        Self::Kraft,
        Self::Metadata,
        Self::Share,
        Self::Streams,
        Self::Transaction,
    ];

    /// Returns the name that `kafka-features` prints.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Elr => "eligible.leader.replicas.version",
            Self::Group => "group.version",
            Self::Kraft => "kraft.version",
            Self::Metadata => "metadata.version",
            Self::Share => "share.version",
            Self::Streams => "streams.version",
            Self::Transaction => "transaction.version",
        }
    }

    /// Returns the feature with this name.
    pub fn parse(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|feature| feature.name() == name)
    }

    /// Parses a number, or the name of a metadata version.
    pub fn parse_level(self, text: &str) -> Option<u16> {
        let named = metadata_version::parse(text).filter(|_| self == Self::Metadata);
        named.or_else(|| text.parse().ok())
    }

    /// Returns a level as `kafka-features describe` prints it.
    pub fn level_name(self, level: u16) -> String {
        let name = metadata_version::name(level).filter(|_| self == Self::Metadata);
        name.map_or_else(|| level.to_string(), String::from)
    }

    /// Returns the level that belongs to a metadata version. Kafka: `Feature.defaultLevel`.
    pub(crate) const fn default_level(self, metadata_version: u16) -> u16 {
        match (self, metadata_version) {
            (Self::Metadata, level) => level,
            (Self::Transaction, 24..) | (Self::Share, 31..) => 2,
            (Self::Kraft, 21..) | (Self::Group, 22..) | (Self::Elr, 26..) => 1,
            (Self::Share, 28..) | (Self::Streams, 29..) => 1,
            _ => 0,
        }
    }

    /// Returns the lowest metadata version with which the feature can have this level.
    pub const fn required_metadata_version(self, level: u16) -> u16 {
        match (self, level) {
            (Self::Elr, 1..) => metadata_version::ELR_RECORDS,
            _ => 0,
        }
    }
}

impl fmt::Display for Feature {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.name())
    }
}

/// The levels of a feature that a program supports. The default is the range of an unknown feature.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Range {
    pub min: u16,
    pub max: u16,
}

impl Range {
    pub const fn contains(self, level: u16) -> bool {
        self.min <= level && level <= self.max
    }
}

impl fmt::Display for Range {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.min, self.max)
    }
}

/// The finalized level of each feature.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Levels([u16; Feature::ALL.len()]);

impl Levels {
    /// Returns the levels of a cluster with listed voters that was formatted with this `--release-version`.
    pub const fn of_metadata_version(level: u16) -> Self {
        let mut levels = [0; Feature::ALL.len()];
        let mut at = 0;
        while at < levels.len() {
            levels[at] = Feature::ALL[at].default_level(level);
            at += 1;
        }
        Self(levels).with(Feature::Kraft, 0)
    }

    pub const fn get(&self, feature: Feature) -> u16 {
        self.0[feature as usize]
    }

    /// Returns these levels with one of them changed.
    #[must_use]
    pub const fn with(mut self, feature: Feature, level: u16) -> Self {
        self.0[feature as usize] = level;
        self
    }
}
