//! The settings of a log that concern its files.

use alloc::string::String;

/// A ratio in millionths.
pub const WHOLE: u64 = 1_000_000;

/// The settings of a topic that concern the files of its logs. Times are in milliseconds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogSettings {
    /// `segment.bytes`
    pub segment_bytes: u64,
    /// `segment.ms`
    pub segment_ms: i64,
    /// `segment.index.bytes`
    pub index_bytes: u64,
    /// `index.interval.bytes`
    pub index_interval: u64,
    /// `retention.bytes`. `None` is no limit.
    pub retention_bytes: Option<u64>,
    /// `retention.ms`. `None` is no limit.
    pub retention_ms: Option<i64>,
    /// Whether `cleanup.policy` has `delete`.
    pub deletes: bool,
    /// Whether `cleanup.policy` has `compact`.
    pub compacts: bool,
    /// `min.cleanable.dirty.ratio` in millionths.
    pub dirty_ratio: u64,
    /// `min.compaction.lag.ms`
    pub compaction_lag_min: i64,
    /// `max.compaction.lag.ms`
    pub compaction_lag_max: i64,
    /// `delete.retention.ms`
    pub tombstones_ms: i64,
    /// Whether a batch stores the time at which its tombstones go (KIP-534). Otherwise the ages of the segments decide.
    pub has_horizons: bool,
    /// Whether a tombstone outlasts its first compaction (KAFKA-4529).
    pub delays_tombstones: bool,
    /// `file.delete.delay.ms`
    pub delete_delay: i64,
    /// `max.message.bytes`
    pub message_bytes: u64,
}

impl Default for LogSettings {
    fn default() -> Self {
        const WEEK: i64 = 604_800_000;
        Self {
            segment_bytes: 1 << 30,
            segment_ms: WEEK,
            index_bytes: 10 << 20,
            index_interval: 4096,
            retention_bytes: None,
            retention_ms: Some(WEEK),
            deletes: true,
            compacts: false,
            dirty_ratio: WHOLE / 2,
            compaction_lag_min: 0,
            compaction_lag_max: i64::MAX,
            tombstones_ms: 86_400_000,
            has_horizons: true,
            delays_tombstones: true,
            delete_delay: 60_000,
            message_bytes: 1_048_588,
        }
    }
}

/// Returns a ratio such as `0.01` in millionths.
fn ratio(text: &str) -> Option<u64> {
    let (whole, part) = text.split_once('.').unwrap_or((text, ""));
    let digits: String = part.chars().chain("000000".chars()).take(6).collect();
    Some(whole.parse::<u64>().ok()? * WHOLE + digits.parse::<u64>().ok()?)
}

impl LogSettings {
    /// Returns the settings of a topic. `value` returns the effective value of a setting, or `None` for Kafka's default.
    pub fn read<'v>(value: impl Fn(&str) -> Option<&'v str>) -> Self {
        let default = Self::default();
        let number = |name: &str| value(name)?.parse::<i64>().ok();
        let bytes = |name: &str, default: u64| number(name).map_or(default, |bytes| bytes.max(0).cast_unsigned());
        // A negative limit is no limit.
        let limit = |name: &str, default: Option<i64>| match number(name) {
            Some(limit) => Some(limit).filter(|limit| *limit >= 0),
            None => default,
        };
        let policy = value("cleanup.policy").unwrap_or("delete");
        Self {
            segment_bytes: bytes("segment.bytes", default.segment_bytes),
            segment_ms: number("segment.ms").unwrap_or(default.segment_ms),
            index_bytes: bytes("segment.index.bytes", default.index_bytes),
            index_interval: bytes("index.interval.bytes", default.index_interval),
            retention_bytes: limit("retention.bytes", None).map(i64::cast_unsigned),
            retention_ms: limit("retention.ms", default.retention_ms),
            deletes: policy.contains("delete"),
            compacts: policy.contains("compact"),
            dirty_ratio: value("min.cleanable.dirty.ratio")
                .and_then(ratio)
                .unwrap_or(default.dirty_ratio),
            compaction_lag_min: number("min.compaction.lag.ms").unwrap_or(default.compaction_lag_min),
            compaction_lag_max: number("max.compaction.lag.ms").unwrap_or(default.compaction_lag_max),
            tombstones_ms: number("delete.retention.ms").unwrap_or(default.tombstones_ms),
            delete_delay: number("file.delete.delay.ms").unwrap_or(default.delete_delay),
            message_bytes: bytes("max.message.bytes", default.message_bytes),
            ..default
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_read_and_others_are_kafkas() {
        let settings = LogSettings::read(|name| match name {
            "retention.ms" => Some("-1"),
            "min.cleanable.dirty.ratio" => Some("0.01"),
            "cleanup.policy" => Some("compact,delete"),
            _ => None,
        });
        let expected = LogSettings {
            retention_ms: None,
            dirty_ratio: 10_000,
            compacts: true,
            ..LogSettings::default()
        };
        assert_eq!(settings, expected);
    }
}
