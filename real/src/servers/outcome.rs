//! What has happened to the records of a run, and whether its settings and faults allow that.

use std::collections::BTreeSet;

use checker::properties::Harm;
use scenarios::diagnosis::answer::Allowed;
use scenarios::diagnosis::known::{self, Known};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use sim_formats::scenario::schema::Scenario;
use sim_tools::command::Command;
use sim_tools::command::process::{ProcessChange, ProcessCommand};
use sim_tools::command::tools::Tool;
use sim_tools::deployment::Process;
use sim_tools::ids::NodeId;
use sim_tools::tools::election::ElectionType;

/// A harm that a client can see, or an alarm of a server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Outcome {
    pub harm: Harm,
    pub text: String,
    /// The setting or the fault that allows it.
    pub allowed: Option<Allowed>,
    /// The known bug whose cause storms have seen in Kafka's state.
    pub bug: Option<&'static Known>,
    /// If a server has raised it, the exception and its method, without the host.
    pub alarm: Option<String>,
}

/// An exception that a server has logged or handled, or that has ended a client.
#[derive(Clone, Debug, Deserialize)]
pub struct LoggedException {
    pub text: String,
    /// It is equal for the same exception in another host or run.
    pub kind: String,
    pub is_of_server: bool,
}

/// The events of a run that can allow a loss.
#[derive(Clone, Copy)]
pub(super) struct Happened<'r> {
    /// Those that have succeeded.
    pub commands: &'r [Command],
    /// The topics in which a KRaft controller has elected a replica that was in neither the ISR nor the ELR.
    pub unclean_topics: &'r [String],
    /// Whether that list is complete. Otherwise, an unclean election may have happened wherever one is possible.
    pub has_all_elections: bool,
}

impl Outcome {
    /// Reads an outcome of `servers/clients/Outcomes.java`.
    pub(super) fn of(found: &Value, scenario: &Scenario, happened: Happened<'_>) -> Self {
        let mut outcome = Self::read(found);
        if matches!(outcome.harm, Harm::Lost | Harm::ReadThenGone)
            && let Some(topic) = found["topic"].as_str()
        {
            outcome.allowed = outcome.allowed.or_else(|| allowed_loss(topic, scenario, happened));
        }
        outcome
    }

    pub(crate) fn bug_name(&self) -> Option<&'static str> {
        self.bug.map(|bug| bug.name.as_str())
    }

    /// Returns a name such as `lost: full-disk`. Saved runs store it, so it must not be reworded.
    pub(super) fn identity(&self) -> String {
        let cause = self.alarm.as_deref().or(self.bug_name());
        let harm = self.harm.word();
        cause.map_or_else(|| harm.to_owned(), |cause| format!("{harm}: {cause}"))
    }

    pub(super) fn is_like(&self, other: &Self) -> bool {
        self.allowed == other.allowed && self.identity() == other.identity()
    }

    pub(super) fn read(found: &Value) -> Self {
        let harm = match found["harm"].as_str().unwrap_or_default() {
            "Lost" => Harm::Lost,
            "Duplicated" => Harm::Duplicated,
            "Reordered" => Harm::Reordered,
            "ReadThenGone" => Harm::ReadThenGone,
            "BrokenTransaction" => Harm::BrokenTransaction,
            "SkippedOffset" => Harm::SkippedOffset,
            "Stuck" => Harm::Stuck,
            "BrokenInvariant" => Harm::BrokenInvariant,
            other => unreachable!("the JVM reports no harm {other}"),
        };
        let allowed = found["allowed"].as_str().map(|setting| match setting {
            "acks=0" => Allowed::AcksNone,
            "acks=1" => Allowed::AcksOne,
            "enable.idempotence=false" => Allowed::NoIdempotence,
            "auto.offset.reset=latest" => Allowed::ResetToLatest,
            "last-known-leader" => Allowed::Risk("last-known-leader"),
            other => unreachable!("the JVM reports no setting {other}"),
        });
        Self {
            harm,
            text: found["text"].as_str().unwrap_or_default().to_owned(),
            allowed,
            alarm: found["alarm"].as_str().map(str::to_owned),
            // The cause of an answer borrows its bug for ever, and a run has at most a few.
            bug: found["bug"]["name"].as_str().and_then(known::named).map(|bug| {
                let title = found["bug"]["title"].as_str().unwrap_or_default().to_owned();
                &*Box::leak(Box::new(Known { title, ..bug.clone() }))
            }),
        }
    }
}

/// Returns why Kafka does not promise to keep the committed records of a topic.
pub(super) fn allowed_loss(topic: &str, scenario: &Scenario, happened: Happened<'_>) -> Option<Allowed> {
    let mut lossy: BTreeSet<NodeId> = BTreeSet::new();
    let mut crashed: BTreeSet<NodeId> = BTreeSet::new();
    let brokers_among = |processes: &[Process]| {
        let brokers = scenario.brokers.iter().copied();
        Vec::from_iter(brokers.filter(|id| processes.contains(&Process::Node(*id))))
    };
    let mut arguments: Vec<&str> = Vec::new();
    let mut is_requested = false;
    for command in happened.commands {
        match command {
            Command::Process(ProcessCommand::PowerAll) => return Some(Allowed::AllLosePower),
            Command::Process(ProcessCommand::Change(ProcessChange::PowerLoss | ProcessChange::Wipe, processes, _)) => {
                lossy.extend(brokers_among(processes));
            }
            Command::Process(ProcessCommand::Change(ProcessChange::Kill, processes, _)) => {
                crashed.extend(brokers_among(processes));
            }
            // A command that names no topic may be about any.
            Command::Tool(call) if call.words.flag("--topic").is_none_or(|named| named == topic) => {
                is_requested |=
                    matches!(&call.tool, Tool::LeaderElection(flags) if flags.election_type == ElectionType::Unclean);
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
    let allows_unclean = is_requested || values("unclean.leader.election.enable", "false").contains(&"true".to_owned());
    let has_unclean_leader = happened.unclean_topics.iter().any(|name| name == topic);
    if allows_unclean && (has_unclean_leader || !happened.has_all_elections) {
        return Some(Allowed::UncleanElection);
    }
    // Kafka: KIP-966 keeps committed records while fewer replicas than this lose data.
    let min_isr: usize = values("min.insync.replicas", "1")
        .iter()
        .filter_map(|value| value.parse().ok())
        .min()?;
    if lossy.len() >= min_isr {
        return Some(Allowed::LossyBrokers { min_isr });
    }
    // The controller cannot tell a crash from a power loss. With an empty ELR, it elects the last known leader.
    let is_last_known = has_unclean_leader && !lossy.is_empty() && lossy.union(&crashed).count() >= min_isr;
    is_last_known.then_some(Allowed::LastKnownLeader { min_isr })
}

#[cfg(test)]
mod tests {
    use sim_formats::build::names;
    use sim_formats::scenario::load::load;
    use sim_tools::command::Nodes;

    use super::*;

    const CREATE: &str = "kafka-topics --create --topic unclean --config min.insync.replicas=2";
    const ENABLE: &str = "kafka-topics --create --topic unclean --config unclean.leader.election.enable=true";
    const ELECT: &str = "kafka-leader-election --election-type unclean --partition 0 --topic unclean";
    const ELECT_OTHER: &str = "kafka-leader-election --election-type unclean --partition 0 --topic other";

    /// Judges a loss in the topic `unclean`. `is_elected` is `None` if Kafka does not report its elections.
    fn judge(line: &str, is_elected: Option<bool>) -> Option<Allowed> {
        let (file, text) = crate::servers::DEFAULT_SCENARIO;
        let scenario = load(file, text.as_bytes(), &names()).unwrap().scenario;
        let line = format!("{line} --bootstrap-server localhost:9092");
        let happened = Happened {
            commands: &[Command::in_script(&line, &Nodes::default()).unwrap()],
            unclean_topics: &Vec::from_iter((is_elected == Some(true)).then(|| "unclean".to_owned())),
            has_all_elections: is_elected.is_some(),
        };
        allowed_loss("unclean", &scenario, happened)
    }

    #[test]
    fn the_name_of_a_topic_allows_no_loss() {
        for is_elected in [None, Some(false), Some(true)] {
            assert_eq!(judge(CREATE, is_elected), None);
            assert_eq!(judge(ELECT_OTHER, is_elected), None);
        }
    }

    #[test]
    fn only_an_unclean_election_that_may_have_happened_allows_a_loss() {
        for line in [ENABLE, ELECT] {
            assert_eq!(judge(line, Some(true)), Some(Allowed::UncleanElection));
            assert_eq!(judge(line, None), Some(Allowed::UncleanElection));
            assert_eq!(judge(line, Some(false)), None);
        }
    }
}
