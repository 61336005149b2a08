//! Renders a history as Prometheus metrics.
//!
//! # Metrics
//!
//! `sim autopsy --watch` reads new records five times a second, until Ctrl-C ends it with exit code 130. A replica that
//! only lags is not reported as a danger. The offset and the time of the last record stop advancing if the quorum
//! stops.
//!
//! `--metrics 9404` serves `http://127.0.0.1:9404/metrics`, and `--metrics 0.0.0.0:9404` serves other hosts without
//! authentication.

use std::fmt::Write as _;

use crate::answer::{Condition, PartitionHealth};
use crate::history::History;
use crate::time::SECOND;

type Gauge = fn(&PartitionHealth<'_>, &[Condition]) -> usize;

/// The metrics of each partition: name, help, value.
const OF_PARTITION: [(&str, &str, Gauge); 5] = [
    (
        "faults_to_loss",
        "Fewest brokers that have to stop or lose their disks before committed records can be lost",
        |health, _| health.faults_to_loss(),
    ),
    (
        "faults_to_offline",
        "Fewest brokers that have to stop before the partition has no leader",
        |health, _| health.state.leader.map_or(0, |_| health.running_complete_count()),
    ),
    (
        "accepts_writes",
        "1 if the partition accepts writes with acks=all",
        |health, _| usize::from(health.state.leader.is_some() && health.state.isr.len() >= health.entry.min_isr()),
    ),
    (
        "at_risk",
        "1 if a replica without the committed records is eligible as leader",
        |_, conditions| {
            usize::from(conditions.iter().any(|condition| {
                matches!(
                    condition,
                    Condition::EligibleButIncomplete(..) | Condition::EligibleButAdded(_)
                )
            }))
        },
    ),
    (
        "stuck",
        "1 if an election or a reassignment will not happen by itself",
        |_, conditions| {
            usize::from(
                conditions
                    .iter()
                    .any(|condition| condition.verdict() == crate::Verdict::Stuck),
            )
        },
    ),
];

/// Returns the metrics in Prometheus' text format.
pub fn text(history: &History) -> String {
    let mut text = String::new();
    let cases: Vec<_> = history
        .partition_entries()
        .filter_map(PartitionHealth::of)
        .map(|health| (health.conditions(), health))
        .collect();
    for (name, help, value) in OF_PARTITION {
        let _ = writeln!(
            text,
            "# HELP sim_partition_{name} {help}.\n# TYPE sim_partition_{name} gauge"
        );
        for (conditions, health) in &cases {
            let topic = health.entry.topic_label().replace(['\\', '"', '\n'], "_");
            let _ = writeln!(
                text,
                "sim_partition_{name}{{topic=\"{topic}\",partition=\"{}\"}} {}",
                health.entry.index,
                value(health, conditions)
            );
        }
    }
    let log = &history.log;
    for (name, kind, help, value) in [
        (
            "decisions_total",
            "counter",
            "Changes of partitions that were compared with the model",
            log.judged as i64,
        ),
        (
            "wrong_decisions_total",
            "counter",
            "Changes that no rule allows or that have a known bug",
            log.wrong as i64,
        ),
        (
            "metadata_is_whole",
            "gauge",
            "0 if records are missing or the log cannot be read, so that changes are not judged",
            i64::from(log.is_whole && !log.is_unreadable),
        ),
        (
            "metadata_offset",
            "gauge",
            "Offset after the last record that was read",
            log.next,
        ),
        (
            "metadata_timestamp_seconds",
            "gauge",
            "Time of the last record that was read",
            log.last.0 / SECOND,
        ),
    ] {
        let _ = writeln!(
            text,
            "# HELP sim_{name} {help}.\n# TYPE sim_{name} {kind}\nsim_{name} {value}"
        );
    }
    text
}
