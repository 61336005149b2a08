//! Compares a batch with the settings of its topic, and gives it the form that they ask for. Kafka: `LogValidator`.

use kafka_protocol::ResponseError;
use models::replication::segments::LogSettings;
use sim_cluster::external::is_internal;
use sim_cluster::view::edition;
use sim_tools::tools::Release;

use crate::batch::Batch;
use crate::compression::codec_of;
use crate::simulation::Simulation;

/// The default of `message.timestamp.after.max.ms` from 4.0 on (KIP-1030).
const AFTER_MAX_MS: i64 = 3_600_000;

/// The reason why a leader refuses a batch.
pub(crate) struct InvalidBatch {
    pub(crate) error: ResponseError,
    /// The places of the invalid records, each with a message (KIP-467).
    pub(crate) records: Vec<(i32, String)>,
}

impl From<ResponseError> for InvalidBatch {
    fn from(error: ResponseError) -> Self {
        let records = Vec::new();
        Self { error, records }
    }
}

/// Returns a batch as its topic stores it.
pub(crate) fn validate(simulation: &Simulation, topic: &str, mut batch: Batch) -> Result<Batch, InvalidBatch> {
    if is_internal(topic) {
        return Err(ResponseError::InvalidTopicException.into());
    }
    let given = |name: &str| simulation.cluster().settings().effective(topic, name);
    let settings = LogSettings::read(given);
    if batch.size() as u64 > settings.message_bytes {
        return Err(ResponseError::MessageTooLarge.into());
    }
    let now = simulation.timestamp();
    if given("message.timestamp.type") == Some("LogAppendTime") {
        batch = batch.with_append_time(now);
    }
    let limit = |name| {
        given(name)
            .or(given("message.timestamp.difference.max.ms"))?
            .parse::<i64>()
            .ok()
    };
    let has_default = edition(simulation.cluster().built()).release() >= Release::V4_0;
    let after = limit("message.timestamp.after.max.ms").or(has_default.then_some(AFTER_MAX_MS));
    let earliest = limit("message.timestamp.before.max.ms").map_or(i64::MIN, |before| now.saturating_sub(before));
    let latest = after.map_or(i64::MAX, |after| now.saturating_add(after));

    let mut invalid = InvalidBatch::from(ResponseError::InvalidRecord);
    for (at, record) in (0..).zip(batch.decompressed().records()) {
        if settings.compacts && record.key.is_none() {
            let message = format!("Compacted topic cannot accept message without key in topic {topic}");
            invalid.records.push((at, message));
        } else if record.timestamp != -1 && !(earliest..=latest).contains(&record.timestamp) {
            let message = format!(
                "Timestamp {} is out of range: it should be within [{earliest}, {latest}]",
                record.timestamp
            );
            invalid.records.push((at, message));
            invalid.error = ResponseError::InvalidTimestamp;
        }
    }
    if !invalid.records.is_empty() {
        return Err(invalid);
    }
    if let Some(codec) = given("compression.type").and_then(codec_of) {
        batch = batch.with_codec(codec);
    }
    if batch.size() as u64 > settings.message_bytes {
        Err(ResponseError::MessageTooLarge.into())
    } else if batch.size() as u64 > settings.segment_bytes {
        Err(ResponseError::RecordListTooLarge.into())
    } else {
        Ok(batch)
    }
}
