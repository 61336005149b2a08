//! What has happened to the records of a run, and whether its settings and faults allow that.

use std::collections::BTreeSet;

use serde::Serialize;
use serde_json::Value;
use sim_diagnosis::answer::Harm;
use sim_formats::recording::{NodeId, Process};
use sim_formats::scenario::schema::Scenario;
use sim_tools::command::Command;
use sim_tools::command::process::{ProcessChange, ProcessCommand};

/// A harm that a client can see.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Outcome {
    pub harm: Harm,
    pub text: String,
    /// The setting or the fault that allows it.
    pub allowed: Option<String>,
}

/// The events of a run that can allow a loss.
#[derive(Clone, Copy)]
pub(super) struct Happened<'r> {
    /// Those that have succeeded.
    pub commands: &'r [Command],
    /// The topics in which a KRaft controller has elected a replica that was in neither the ISR nor the ELR.
    pub unclean_topics: &'r [String],
}

impl Outcome {
    /// Reads an outcome of `servers/clients/Outcomes.java`.
    pub(super) fn of(found: &Value, scenario: &Scenario, happened: Happened<'_>) -> Self {
        let harm = match found["harm"].as_str().unwrap_or_default() {
            "Lost" => Harm::Lost,
            "Duplicated" => Harm::Duplicated,
            "Reordered" => Harm::Reordered,
            "ReadThenGone" => Harm::ReadThenGone,
            "BrokenTransaction" => Harm::BrokenTransaction,
            "SkippedOffset" => Harm::SkippedOffset,
            "Stuck" => Harm::Stuck,
            other => unreachable!("the JVM reports no harm {other}"),
        };
        let lossy_topic = found["topic"]
            .as_str()
            .filter(|_| matches!(harm, Harm::Lost | Harm::ReadThenGone));
        let by_client = found["allowed"].as_str().map(str::to_owned);
        Self {
            harm,
            text: found["text"].as_str().unwrap_or_default().to_owned(),
            allowed: by_client.or_else(|| allowed_loss(lossy_topic?, scenario, happened)),
        }
    }
}

/// Returns why Kafka does not promise to keep the committed records of a topic.
pub(super) fn allowed_loss(topic: &str, scenario: &Scenario, happened: Happened<'_>) -> Option<String> {
    let mut lossy: BTreeSet<NodeId> = BTreeSet::new();
    let mut crashed: BTreeSet<NodeId> = BTreeSet::new();
    let brokers_among = |processes: &[Process]| {
        let brokers = scenario.brokers.iter().copied();
        Vec::from_iter(brokers.filter(|id| processes.contains(&Process::Node(*id))))
    };
    let mut arguments: Vec<&str> = Vec::new();
    for command in happened.commands {
        match command {
            Command::Process(ProcessCommand::PowerAll) => return Some("all brokers lose power".to_owned()),
            Command::Process(ProcessCommand::Change(ProcessChange::PowerLoss | ProcessChange::Wipe, processes, _)) => {
                lossy.extend(brokers_among(processes));
            }
            Command::Process(ProcessCommand::Change(ProcessChange::Kill, processes, _)) => {
                crashed.extend(brokers_among(processes));
            }
            // A command that names no topic may be about any.
            Command::Tool(call) if call.words.args.iter().any(|word| word == topic) || !call.words.has("--topic") => {
                arguments.extend(call.words.args.iter().flat_map(|word| word.split(',')));
            }
            _ => {}
        }
    }
    let listed = scenario.topics.iter().find(|listed| listed.name == topic);
    // Returns each value that a setting has had. A topic of the script gets its first one from the command that creates it.
    let values = |name: &str, default: &str| -> Vec<String> {
        let set = arguments
            .iter()
            .filter_map(|word| word.strip_prefix(name)?.strip_prefix('='));
        let mut values: Vec<String> = set.map(str::to_owned).collect();
        if listed.map_or(values.is_empty(), |listed| !listed.config.contains_key(name)) {
            values.push(
                scenario
                    .settings
                    .get(name)
                    .map_or(default.to_owned(), ToString::to_string),
            );
        }
        values
    };
    let is_elected = arguments.iter().any(|word| word.eq_ignore_ascii_case("unclean"));
    if is_elected || values("unclean.leader.election.enable", "false").contains(&"true".to_owned()) {
        return Some("unclean election".to_owned());
    }
    // Kafka: KIP-966 keeps committed records while fewer replicas than this lose data.
    let min_isr: usize = values("min.insync.replicas", "1")
        .iter()
        .filter_map(|value| value.parse().ok())
        .min()?;
    if lossy.len() >= min_isr {
        return Some(format!(
            "min.insync.replicas={min_isr}, and as many brokers lose power or their disks"
        ));
    }
    // The controller cannot tell a crash from a power loss. With an empty ELR, it elects the last known leader.
    let has_unclean_leader = happened.unclean_topics.iter().any(|name| name == topic);
    let is_last_known = has_unclean_leader && !lossy.is_empty() && lossy.union(&crashed).count() >= min_isr;
    is_last_known.then(|| {
        format!("min.insync.replicas={min_isr}, and after as many unclean shutdowns, the last known leader is elected")
    })
}
