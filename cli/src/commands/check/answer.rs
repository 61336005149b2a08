//! The data of an answer of `sim check`, for its text and its JSON.

use models::Kafka;
use models::config::ClientKind;
use models::terms::Event;
use models::terms::faults::Fault;
use serde::Serialize;
use sim_core::Action;
use sim_core::Budget;
use sim_diagnosis::answer::text::Line;
use sim_diagnosis::answer::{Answer, Threshold};
use sim_formats::build::ClusterSetup;

use super::loss::UncheckedLoss;
use super::outcome::{Counterexample, SearchOutcome};
use super::past_known::PastKnown;
use super::verdict::Verdicts;
use crate::args::Check;
use crate::exit::Exit;
use crate::expected::ExpectedVerdict;
use crate::subject::Subject;

/// The word of `--faults` for kills that spare the controllers of a quorum and the servers of ZooKeeper.
pub const BROKER_KILL: &str = "broker-kill";

/// A search with the data for its report.
pub struct CheckReport<'b> {
    pub args: &'b Check,
    /// The changes of the command line, each behind a comma.
    pub settings: String,
    pub subject: &'b Subject<'b>,
    pub kills_only_brokers: bool,
    pub built: &'b ClusterSetup,
    pub answer: SearchOutcome,
    /// The claimed verdict.
    pub expected: ExpectedVerdict,
    pub verdicts: Verdicts,
    /// The first violation with its saved trace.
    pub found: Option<Counterexample>,
    pub past_known: PastKnown,
    /// A loss that the selected properties allow, if there is no violation.
    pub unchecked_loss: Option<UncheckedLoss>,
    pub threshold: Option<Threshold>,
    /// What can happen to the records.
    pub outcomes: Answer,
    pub again: Line,
    pub exit: Exit,
}

/// The bounds of the search.
#[derive(Serialize)]
pub struct Bounds<'s> {
    preset: &'s str,
    brokers: usize,
    partitions: usize,
    records: u64,
    faults: serde_json::Map<String, serde_json::Value>,
    max_depth: Option<usize>,
    max_states: u64,
    reductions: &'s [&'static str],
}

impl<'s> Bounds<'s> {
    pub fn of(searched: &'s CheckReport<'_>) -> Self {
        let config = &searched.built.config;
        let records = config.clients.iter().map(|client| match &client.kind {
            ClientKind::Producer(producer) => u64::from(producer.batches) * u64::from(producer.batch_records),
            ClientKind::Consumer(_) => 0,
        });
        let name = |fault: Fault| match fault {
            Fault::Kill if searched.kills_only_brokers => BROKER_KILL.to_owned(),
            _ => fault.name().to_owned(),
        };
        let faults = config.faults.iter().filter_map(|(fault, budget)| match budget {
            Budget::Left(0) => None,
            Budget::Left(left) => Some((name(fault), left.into())),
            Budget::Unlimited => Some((name(fault), serde_json::Value::Null)),
        });
        Bounds {
            preset: &searched.subject.scenario.preset,
            brokers: config.brokers.len(),
            partitions: config.partitions.len(),
            records: records.sum(),
            faults: faults.collect(),
            max_depth: searched.answer.max_depth,
            max_states: searched.answer.max_states,
            reductions: &searched.answer.reductions,
        }
    }

    pub fn text(&self) -> String {
        let mut parts = vec![format!("brokers {}", self.brokers)];
        if self.partitions > 1 {
            parts.push(format!("partitions {}", self.partitions));
        }
        parts.push(format!("records {}", self.records));
        parts.extend(self.faults.iter().map(|(fault, left)| format!("{fault}<={left}")));
        if ["kill", BROKER_KILL, "power"]
            .iter()
            .any(|kind| self.faults.contains_key(*kind))
        {
            parts.push("restart after each".to_owned());
        }
        parts.extend(self.max_depth.map(|depth| format!("depth<={depth}")));
        format!("{}   rules {}", parts.join(", "), self.preset)
    }
}

/// Returns the test for the actions that a search leaves out.
pub fn omitted_actions(kills_only_brokers: bool) -> fn(&Action<Kafka>) -> bool {
    if kills_only_brokers { kills_no_broker } else { |_| false }
}

fn kills_no_broker(action: &Action<Kafka>) -> bool {
    matches!(
        action,
        Action::Environment(Event::KillController(_) | Event::KillServer(_) | Event::KillZooKeeper(_))
    )
}
