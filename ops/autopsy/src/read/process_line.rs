//! Parses the log lines about a process: its start and its end, its errors, and its state in the quorum.

use super::log_event::{Line, LogEvent, one, writer};
use super::words::{after, broker, first_word, list};
use crate::evidence::{Phase, ProcessEvent};

/// The words of the errors after which a process ends.
const FATAL: [&str; 6] = [
    "Exiting Kafka",
    "Fatal error during",
    "Encountered fatal fault",
    "Shutdown broker because",
    "Shutting down because",
    "Halting because",
];

pub(super) fn life(line: Line<'_>, life: ProcessEvent) -> Option<Vec<LogEvent<'_>>> {
    line.before.contains("[BrokerServer id=").then(|| with_phase(life))
}

/// Returns an event in the life of a broker with ZooKeeper.
pub(super) fn old_life(line: Line<'_>, life: ProcessEvent) -> Option<Vec<LogEvent<'_>>> {
    let mut said = line.before.contains("[KafkaServer id=").then(|| with_phase(life))?;
    said.push(LogEvent::ZooKeeper);
    Some(said)
}

fn with_phase<'l>(life: ProcessEvent) -> Vec<LogEvent<'l>> {
    let phase = match life {
        ProcessEvent::Starting | ProcessEvent::Recovering => Phase::Starting,
        ProcessEvent::Serving => Phase::Serving,
        ProcessEvent::Stopping | ProcessEvent::Stopped | ProcessEvent::Expired | ProcessEvent::DirectoryFailed => {
            Phase::Stopping
        }
    };
    vec![LogEvent::Life(life), LogEvent::Phase(phase)]
}

pub(super) fn phase<'l>(line: Line<'l>, component: &str, phase: Phase) -> Option<Vec<LogEvent<'l>>> {
    one(LogEvent::Phase(phase)).filter(|_| line.before.contains(component))
}

pub(super) fn error(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let is_fatal = FATAL.iter().any(|words| line.rest.contains(words));
    let mut said = vec![LogEvent::Error(line.rest)];
    said.extend(is_fatal.then_some(LogEvent::Fatal(line.rest.contains("startup"))));
    Some(said)
}

/// Parses an error in a log with one JSON object for each line.
pub(super) fn json_error(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let message = after(line.whole, "\"message\":\"")?.split("\",\"").next()?;
    error(Line { rest: message, ..line })
}

/// Parses a line of a stack trace from the name of the class on. A line with a level is a message of its own.
pub(super) fn exception(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let has_level = [" INFO ", " WARN ", " ERROR ", " FATAL "]
        .iter()
        .any(|level| line.before.contains(level));
    let class = line.before.rsplit(char::is_whitespace).next()?;
    let is_class = class.contains('.') && !has_level;
    is_class.then(|| vec![LogEvent::Exception(&line.whole[line.before.len() - class.len()..])])
}

/// Parses `FollowerState(.., leader=101, .., voters=[101, 102], ..) from ..`.
pub(super) fn quorum_state(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let state = line.rest.split(") from ").next()?;
    let leader = match first_word(state) {
        "Leader" => writer(line.before),
        "FollowerState" => broker(state, " leader=").or_else(|| broker(state, " leaderId=")),
        _ => None,
    };
    one(LogEvent::Quorum(leader, list(state, " voters="))).filter(|_| line.before.contains("[RaftManager "))
}
