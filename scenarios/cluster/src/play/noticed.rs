//! Tells which events of a script are faults or repairs, and when a cluster shows their effects.

use sim_formats::scenario::event::Event;
use sim_formats::scenario::schema::Scenario;
use sim_tools::command::Command;
use sim_tools::command::tools::Tool;

/// When the cluster shows the effects of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Noticed {
    AtOnce,
    /// The cluster may look healthy until a session or `replica.lag.time.max.ms` is over.
    AfterTimeouts,
}

/// Returns `None` unless the event is a fault, a repair, or a move of replicas.
pub(super) fn noticed(event: &Event, scenario: &Scenario) -> Option<Noticed> {
    match event {
        Event::Start { .. } | Event::Resume { .. } | Event::Reassign { .. } => Some(Noticed::AtOnce),
        Event::SlowMessages { .. } => Some(Noticed::AfterTimeouts),
        Event::Run { command, .. } => match Command::in_script(command, &scenario.nodes()).ok()? {
            Command::Process(_) => Some(Noticed::AfterTimeouts),
            Command::Tool(call) if matches!(call.tool, Tool::ReassignPartitions(_)) => Some(Noticed::AtOnce),
            _ => None,
        },
        _ if event.faults().is_empty() => None,
        _ => Some(Noticed::AfterTimeouts),
    }
}
