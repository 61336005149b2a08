//! Renders a history as Prometheus metrics, and serves them over HTTP.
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
use std::io;
use std::net::{SocketAddr, TcpListener};
use std::sync::mpsc::{Receiver, channel};
use std::time::Duration;

use sim_http::{Options, PendingRequest, Request, Response};

use crate::answer::{Condition, PartitionHealth};
use crate::history::History;
use crate::time::SECOND;

/// The content type of Prometheus' text format.
const CONTENT_TYPE: &str = "text/plain; version=0.0.4; charset=utf-8";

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

/// An HTTP server for `/metrics`. A request waits until the owner of the history calls [`Server::serve`].
pub struct Server {
    address: SocketAddr,
    requests: Receiver<PendingRequest>,
}

impl Server {
    /// Starts to listen.
    ///
    /// # Errors
    /// If the address cannot be bound.
    pub fn bind(address: SocketAddr) -> io::Result<Self> {
        let listener = TcpListener::bind(address)?;
        let address = listener.local_addr()?;
        let options = Options {
            headers: "",
            refuse: |_, _| (CONTENT_TYPE, not_found()),
        };
        let all_requests = sim_http::listen(listener, options);
        let (sender, requests) = channel();
        // Other paths need no history, so they do not wait for its owner.
        std::thread::spawn(move || {
            for pending in all_requests {
                if is_for_metrics(&pending.request) {
                    // Without a receiver the request is dropped, which closes its connection.
                    let _ = sender.send(pending);
                } else {
                    pending.respond_as(CONTENT_TYPE, not_found());
                }
            }
        });
        Ok(Self { address, requests })
    }

    /// Returns the address, with the port that the system has chosen for port 0.
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Waits up to `time` for a request, and answers it.
    pub fn serve(&self, history: &History, time: Duration) {
        if let Ok(pending) = self.requests.recv_timeout(time) {
            pending.respond_as(
                CONTENT_TYPE,
                Response {
                    status: 200,
                    body: text(history),
                },
            );
        }
    }
}

fn is_for_metrics(request: &Request) -> bool {
    request.method == "GET" && request.path.split('?').next() == Some("/metrics")
}

fn not_found() -> Response {
    Response {
        status: 404,
        body: "The metrics are at /metrics.\n".to_owned(),
    }
}
