//! Reads the files about the quorum: the output of `kafka-metadata-quorum`, the file `quorum-state`, and timeouts of tools.

use std::path::Path;

use models::terms::ids::{BrokerId, Brokers};
use serde_json::Value;

use super::cluster_ids::ClusterIds;
use super::words::{after, broker, value, word};
use crate::history::{History, QuorumStatus, Silence};
use crate::record;

/// The records by which a copy of the metadata log may be behind the quorum. The controller writes two a second.
const BEHIND_MAX: i64 = 120;
/// A voter that runs has fetched within this many milliseconds. Kafka's `controller.quorum.fetch.timeout.ms` is 2,000.
const FETCH_MILLIS_MAX: i64 = 5000;

/// Returns the nodes that did not answer, if a text is the output of a tool that has ended with a timeout.
pub(super) fn silence(text: &str) -> Option<Silence> {
    let is_timeout = text.contains("TimeoutException") || text.contains("Timed out waiting");
    let is_unassigned = text.contains("waiting for a node assignment");
    let is_forwarded = text.contains("describeMetadataQuorum") || text.contains("listPartitionReassignments");
    if is_timeout && is_forwarded && !is_unassigned {
        return Some(Silence::Controller);
    }
    let is_refused = text.contains("[AdminClient ") && text.contains("Connection to node -1");
    let is_call = text.contains("Call(callName=") || text.contains("Call: ");
    (is_timeout && is_call || is_refused).then_some(Silence::Cluster)
}

/// Returns the voters in a file `quorum-state`. A quorum with `kraft.version` 1 has none there.
pub(super) fn stored_voters(text: &str) -> Option<Brokers> {
    let state: Value = serde_json::from_str(text).ok()?;
    state["currentVoters"]
        .as_array()?
        .iter()
        .map(|voter| record::broker(&voter["voterId"]))
        .collect()
}

/// Reads the output of `kafka-metadata-quorum describe`, with `--status` or `--replication`.
pub(super) fn describe(path: &Path, text: &str, clusters: &mut ClusterIds, history: &mut History) {
    if let Some(id) = word(text, "ClusterId:") {
        clusters.observe(id, path);
    }
    let mut status = history.control.status.take().unwrap_or_default();
    let voters = replication(text, &mut status).or(summary(text, &mut status));
    let control = &mut history.control;
    control.listed_voters = voters.or(control.listed_voters.take());
    let behind = status
        .high_watermark
        .map_or(0, |end| end.saturating_sub(history.log.next));
    if history.log.start.is_some() && behind > BEHIND_MAX && !history.log.is_overtaken {
        history.log.is_overtaken = true;
        history.notes.push(format!(
            "The copy of the metadata log is {behind} records behind the quorum. Copy it again from the active controller."
        ));
    }
    control.status = status.leader.map(|_| status);
}

/// Reads the output of `--status`. Returns the voters.
fn summary(text: &str, status: &mut QuorumStatus) -> Option<Brokers> {
    status.leader = broker(text, "LeaderId:").or(status.leader);
    status.high_watermark = value(text, "HighWatermark:").or(status.high_watermark);
    let lag = value::<i64>(text, "MaxFollowerLag:").unwrap_or(0);
    // The time is -1 for a voter that has never fetched from this leader.
    let millis = value::<i64>(text, "MaxFollowerLagTimeMs:").unwrap_or(0);
    status.has_lagging_voter |= lag > BEHIND_MAX || lag > 0 && !(0..=FETCH_MILLIS_MAX).contains(&millis);
    let voters = nodes(text, "CurrentVoters:")?;
    let observers = nodes(text, "CurrentObservers:").unwrap_or_default();
    add_replaced(&voters, &observers, status);
    Some(voters)
}

/// Parses `[1,2]`, or the list of objects that 3.9 and later print.
fn nodes(text: &str, key: &str) -> Option<Brokers> {
    let list: Value = serde_json::from_str(after(text, key)?.lines().next()?).ok()?;
    let all = list.as_array()?.iter();
    all.map(|node| record::broker(node).or_else(|| record::broker(&node["id"])))
        .collect()
}

/// Reads the output of `--replication`. Returns the voters.
fn replication(text: &str, status: &mut QuorumStatus) -> Option<Brokers> {
    let mut rows = text.lines().map(|line| line.split_whitespace().collect::<Vec<_>>());
    let columns = rows.find(|row| row.first() == Some(&"NodeId"))?;
    let cell = |row: &[&str], name: &str| {
        let column = columns.iter().position(|other| *other == name)?;
        row.get(column)?.parse::<i64>().ok()
    };
    let rows: Vec<Vec<&str>> = rows.collect();
    let with = |role: &'static str| {
        let rows = rows.iter().filter(move |row| row.last() == Some(&role));
        rows.filter_map(|row| Some((BrokerId(row.first()?.parse().ok()?), row)))
    };
    let (leader, own) = with("Leader").next()?;
    status.leader = Some(leader);
    status.high_watermark = status.high_watermark.or(cell(own, "LogEndOffset"));
    for (id, row) in with("Follower") {
        let fetches = cell(own, "LastFetchTimestamp").zip(cell(row, "LastFetchTimestamp"));
        let is_silent = fetches.is_some_and(|(now, last)| now.saturating_sub(last) > FETCH_MILLIS_MAX);
        if is_silent || cell(row, "Lag").is_some_and(|lag| lag > BEHIND_MAX) {
            status.has_lagging_voter = true;
            status.lagging.push(id);
        }
    }
    let voters: Brokers = with("Leader").chain(with("Follower")).map(|(id, _)| id).collect();
    add_replaced(&voters, &with("Observer").map(|(id, _)| id).collect(), status);
    Some(voters)
}

fn add_replaced(voters: &Brokers, observers: &Brokers, status: &mut QuorumStatus) {
    for id in voters.iter().filter(|id| observers.contains(id)) {
        if !status.replaced.contains(id) {
            status.replaced.push(*id);
        }
    }
}
