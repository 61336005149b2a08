//! `--history` of `sim run` and `sim replay`: operations of clients with their results, and the anomalies among them.

use serde_json::{Value, json};
use sim_cluster::irregularities::Irregularity;
use sim_explain::history::{Anomaly, ClientEvent, history_of, judge};
use sim_explain::narrate::ReplayedTrace;

use crate::process::output::{Output, Tone};
use crate::report::each;

/// The history of the clients.
pub struct History {
    events: Vec<ClientEvent>,
    anomalies: Vec<Anomaly>,
    /// Sentences about irregular records in the logs, which no client need have seen.
    in_logs: Vec<String>,
}

impl History {
    /// Returns the history up to step `to`.
    pub fn of(replayed_trace: &ReplayedTrace<'_>, to: usize) -> History {
        let mut events = history_of(replayed_trace);
        events.retain(|event| event.step <= to);
        let anomalies = judge(&events);
        History {
            events,
            anomalies,
            in_logs: Vec::new(),
        }
    }

    /// Adds the irregular records of the logs, so that the last line does not suggest that there are none.
    pub fn beside(self, irregularities: &[Irregularity]) -> History {
        let sentences = irregularities.iter().map(Irregularity::sentences);
        let in_logs = sentences.map(|[what, _]| what).collect();
        History { in_logs, ..self }
    }

    /// # JSON: History
    ///
    /// With `--history`, `sim run` and `sim replay` have the key `history`, with the events that the clients saw.
    ///
    /// - `events`: Each has its `step`, `client` and `partition`, and a sentence in `what`.
    /// - `anomalies`: The `kind` is `lost`, `unseen`, `duplicate`, `inconsistent-offset`, `poll-skip` or `nonmonotonic-poll`.
    ///   `allowed` has the reason if Kafka permits it.
    pub fn json(&self) -> Value {
        let events = each(
            &self.events,
            |one| json!({ "step": one.step, "client": one.client, "partition": one.partition, "what": one.to_string() }),
        );
        let anomalies = each(&self.anomalies, |anomaly| {
            json!({
                "step": anomaly.step,
                "kind": anomaly.kind.name(),
                "partition": anomaly.partition,
                "what": anomaly.what,
                "allowed": anomaly.allowed,
            })
        });
        json!({ "events": events, "anomalies": anomalies })
    }

    pub fn text(&self, out: &mut Output) {
        out.line("\nwhat clients saw");
        for event in &self.events {
            writeln!(out, "{:>5}  {event}", event.step);
        }
        if self.events.is_empty() {
            out.line("       nothing");
        }
        out.line("");
        let place = |one: &Anomaly| format!("in {}: {} (step {})", one.partition, one.what, one.step);
        let wrong = || self.anomalies.iter().filter(|anomaly| anomaly.allowed.is_none());
        for anomaly in wrong() {
            writeln!(out, "{} {}", out.paint(Tone::Bad, anomaly.kind.name()), place(anomaly));
        }
        for anomaly in &self.anomalies {
            if let Some(why) = anomaly.allowed {
                writeln!(out, "{} {}; allowed: {why}", anomaly.kind, place(anomaly));
            }
        }
        if wrong().next().is_none() {
            if self.in_logs.is_empty() {
                out.line("The clients saw no anomaly.");
            } else {
                writeln!(out, "The clients saw no anomaly, but {}.", self.in_logs.join("; "));
            }
        }
    }
}
