//! Converts the orders and faults of a trace to the commands that people type.

use models::Kafka;
use models::config::Config;
use models::terms::Event as Happening;
use sim_core::Action;

use super::process::{ProcessChange, ProcessCommand};
use super::{Command, lines};
use crate::deployment::Process;

impl Command {
    /// Returns the command that causes an action of a trace in a real cluster, if there is one.
    pub fn of_action(config: &Config, action: &Action<Kafka>) -> Option<Self> {
        let (change, id) = match action {
            Action::Command(_, order) => return lines::of_order(config, order)?.try_into().ok(),
            Action::Environment(Happening::Kill(id)) => (ProcessChange::Kill, id),
            Action::Environment(Happening::Stop(id)) => (ProcessChange::Stop, id),
            Action::Environment(Happening::Start(id)) => (ProcessChange::Start, id),
            Action::Environment(Happening::Pause(id)) => (ProcessChange::Pause, id),
            Action::Environment(Happening::Resume(id)) => (ProcessChange::Resume, id),
            _ => return None,
        };
        let names = vec![format!("kafka{id}")];
        Some(Self::Process(ProcessCommand::Change(
            change,
            vec![Process::Node(*id)],
            names,
        )))
    }
}
