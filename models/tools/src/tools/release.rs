//! The Kafka release of a tool, the control plane of its cluster, and the format of its tables.

use models::rules::{ControlPlane, FeatureRelease, release_named};

use crate::tools::java_hash::IsrSet;

/// Feature releases whose tools were recorded, oldest first. The last one also stands for all later releases.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Release {
    /// 2.5.1
    V2_5,
    /// 2.8.2
    V2_8,
    /// 3.3.2
    V3_3,
    /// 3.4.1
    V3_4,
    /// 3.5.2
    V3_5,
    /// 3.6.2
    V3_6,
    /// 3.7.2
    V3_7,
    /// 3.8.1
    V3_8,
    /// 3.9.1
    V3_9,
    /// 4.0.2
    V4_0,
    /// 4.1.2
    V4_1,
    /// 4.2.0
    V4_2,
    /// 4.3.0
    V4_3,
    /// 4.4.0
    V4_4,
}

impl Release {
    /// Returns the major and the minor number.
    pub const fn version(self) -> (u32, u32) {
        match self {
            Release::V2_5 => (2, 5),
            Release::V2_8 => (2, 8),
            Release::V3_3 => (3, 3),
            Release::V3_4 => (3, 4),
            Release::V3_5 => (3, 5),
            Release::V3_6 => (3, 6),
            Release::V3_7 => (3, 7),
            Release::V3_8 => (3, 8),
            Release::V3_9 => (3, 9),
            Release::V4_0 => (4, 0),
            Release::V4_1 => (4, 1),
            Release::V4_2 => (4, 2),
            Release::V4_3 => (4, 3),
            Release::V4_4 => (4, 4),
        }
    }
}

/// A release with its control plane. Has only recorded combinations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum KafkaRelease {
    /// 2.5 with ZooKeeper.
    Zk2_5,
    /// 2.8 with ZooKeeper.
    Zk2_8,
    /// 3.9 with ZooKeeper.
    Zk3_9,
    /// 3.3 with KRaft.
    Kraft3_3,
    /// 3.4 with KRaft.
    Kraft3_4,
    /// 3.5 with KRaft.
    Kraft3_5,
    /// 3.6 with KRaft.
    Kraft3_6,
    /// 3.7 with KRaft.
    Kraft3_7,
    /// 3.8 with KRaft, the first whose tables have columns for eligible leader replicas.
    Kraft3_8,
    /// 3.9 with KRaft.
    Kraft3_9,
    /// 4.0, which supports only KRaft.
    Kraft4_0,
    /// 4.1, the first with eligible leader replicas on by default.
    Kraft4_1,
    /// 4.2, the first that lists a changed ISR in another order (KAFKA-19301).
    Kraft4_2,
    /// 4.3.
    Kraft4_3,
    Kraft4_4,
}

/// The format of the tables of `kafka-topics --describe`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Dialect {
    /// No topic ids, and no columns for eligible leader replicas or for a reassignment.
    Zk2_5,
    /// `Elr: N/A`, because the brokers do not support this column.
    Zk3_9,
    /// Topic ids, but no columns for eligible leader replicas: KRaft up to 3.7.
    Kraft3_7,
    /// `Elr: ` is always empty.
    Kraft3_9,
    /// `Elr: 1,2` if there are eligible leader replicas. `Configs:` always has `min.insync.replicas`.
    Kraft4_3,
}

impl KafkaRelease {
    /// All editions, ZooKeeper first.
    pub const ALL: [KafkaRelease; 15] = [
        KafkaRelease::Zk2_5,
        KafkaRelease::Zk2_8,
        KafkaRelease::Zk3_9,
        KafkaRelease::Kraft3_3,
        KafkaRelease::Kraft3_4,
        KafkaRelease::Kraft3_5,
        KafkaRelease::Kraft3_6,
        KafkaRelease::Kraft3_7,
        KafkaRelease::Kraft3_8,
        KafkaRelease::Kraft3_9,
        KafkaRelease::Kraft4_0,
        KafkaRelease::Kraft4_1,
        KafkaRelease::Kraft4_2,
        KafkaRelease::Kraft4_3,
        KafkaRelease::Kraft4_4,
    ];

    /// The edition of the newest release.
    pub const NEWEST: KafkaRelease =
        KafkaRelease::of(ControlPlane::Kraft, FeatureRelease::newest(ControlPlane::Kraft).version);

    /// Returns the edition for a `major.minor` version: its own, or else the next newer one, or else the newest.
    pub const fn of(control_plane: ControlPlane, line: (u32, u32)) -> KafkaRelease {
        match (control_plane, line) {
            (ControlPlane::ZooKeeper, (..=1, _) | (2, ..=5)) => KafkaRelease::Zk2_5,
            (ControlPlane::ZooKeeper, (2, _)) => KafkaRelease::Zk2_8,
            (ControlPlane::ZooKeeper, (3.., _)) => KafkaRelease::Zk3_9,
            (ControlPlane::Kraft, (..=2, _) | (3, ..=3)) => KafkaRelease::Kraft3_3,
            (ControlPlane::Kraft, (3, 4)) => KafkaRelease::Kraft3_4,
            (ControlPlane::Kraft, (3, 5)) => KafkaRelease::Kraft3_5,
            (ControlPlane::Kraft, (3, 6)) => KafkaRelease::Kraft3_6,
            (ControlPlane::Kraft, (3, 7)) => KafkaRelease::Kraft3_7,
            (ControlPlane::Kraft, (3, 8)) => KafkaRelease::Kraft3_8,
            (ControlPlane::Kraft, (3, _)) => KafkaRelease::Kraft3_9,
            (ControlPlane::Kraft, (4, 0)) => KafkaRelease::Kraft4_0,
            (ControlPlane::Kraft, (4, 1)) => KafkaRelease::Kraft4_1,
            (ControlPlane::Kraft, (4, 2)) => KafkaRelease::Kraft4_2,
            (ControlPlane::Kraft, (4, 3)) => KafkaRelease::Kraft4_3,
            (ControlPlane::Kraft, (4.., _)) => KafkaRelease::Kraft4_4,
        }
    }

    /// Returns the edition of a preset for a release, such as `kraft-3.7` or `zk-2.5`.
    pub fn of_preset(name: &str) -> Option<KafkaRelease> {
        release_named(name).map(|(control_plane, version)| KafkaRelease::of(control_plane, version))
    }

    /// Returns the major and the minor number of a preset for a release.
    pub fn version_of_preset(name: &str) -> Option<(u32, u32)> {
        release_named(name).map(|(_, version)| version)
    }

    /// Returns the release of this edition.
    pub const fn release(self) -> Release {
        match self {
            KafkaRelease::Zk2_5 => Release::V2_5,
            KafkaRelease::Zk2_8 => Release::V2_8,
            KafkaRelease::Kraft3_3 => Release::V3_3,
            KafkaRelease::Kraft3_4 => Release::V3_4,
            KafkaRelease::Kraft3_5 => Release::V3_5,
            KafkaRelease::Kraft3_6 => Release::V3_6,
            KafkaRelease::Kraft3_7 => Release::V3_7,
            KafkaRelease::Kraft3_8 => Release::V3_8,
            KafkaRelease::Zk3_9 | KafkaRelease::Kraft3_9 => Release::V3_9,
            KafkaRelease::Kraft4_0 => Release::V4_0,
            KafkaRelease::Kraft4_1 => Release::V4_1,
            KafkaRelease::Kraft4_2 => Release::V4_2,
            KafkaRelease::Kraft4_3 => Release::V4_3,
            KafkaRelease::Kraft4_4 => Release::V4_4,
        }
    }

    /// Returns the control plane of this edition.
    pub const fn control_plane(self) -> ControlPlane {
        match self {
            KafkaRelease::Zk2_5 | KafkaRelease::Zk2_8 | KafkaRelease::Zk3_9 => ControlPlane::ZooKeeper,
            KafkaRelease::Kraft3_3
            | KafkaRelease::Kraft3_4
            | KafkaRelease::Kraft3_5
            | KafkaRelease::Kraft3_6
            | KafkaRelease::Kraft3_7
            | KafkaRelease::Kraft3_8
            | KafkaRelease::Kraft3_9
            | KafkaRelease::Kraft4_0
            | KafkaRelease::Kraft4_1
            | KafkaRelease::Kraft4_2
            | KafkaRelease::Kraft4_3
            | KafkaRelease::Kraft4_4 => ControlPlane::Kraft,
        }
    }

    /// Returns the type of set in which a leader of this edition keeps its ISR.
    pub fn isr_set(self) -> IsrSet {
        if self.release() < Release::V4_2 {
            IsrSet::Immutable
        } else {
            IsrSet::Mutable
        }
    }

    /// Returns the package of `AdminCommandFailedException`, which moved twice.
    pub(crate) fn command_exceptions(self) -> &'static str {
        match self.release() {
            release if release < Release::V3_6 => "kafka.common",
            release if release < Release::V4_1 => "org.apache.kafka.server.common",
            _ => "org.apache.kafka.tools",
        }
    }

    /// Returns the table format of this edition.
    pub fn dialect(self) -> Dialect {
        match (self.control_plane(), self.release()) {
            (ControlPlane::ZooKeeper, Release::V2_5) => Dialect::Zk2_5,
            (ControlPlane::ZooKeeper, Release::V3_9) => Dialect::Zk3_9,
            (_, release) if release < Release::V3_8 => Dialect::Kraft3_7,
            (_, release) if release < Release::V4_1 => Dialect::Kraft3_9,
            _ => Dialect::Kraft4_3,
        }
    }
}

impl Dialect {
    /// All dialects, in the order of `sim describe --kafka`.
    pub const ALL: [Dialect; 5] = [
        Dialect::Zk2_5,
        Dialect::Zk3_9,
        Dialect::Kraft3_7,
        Dialect::Kraft3_9,
        Dialect::Kraft4_3,
    ];

    /// Returns the name for the flag `--kafka`.
    pub const fn name(self) -> &'static str {
        match self {
            Dialect::Zk2_5 => "zk-2.5",
            Dialect::Zk3_9 => "zk-3.9",
            Dialect::Kraft3_7 => "kraft-3.7",
            Dialect::Kraft3_9 => "kraft-3.9",
            Dialect::Kraft4_3 => "kraft-4.3",
        }
    }
}
