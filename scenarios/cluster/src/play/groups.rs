//! Consumers and transactional producers of a script.

use sim_formats::scenario::event::Event;
use sim_formats::scenario::schema::Client;
use sim_tools::command::Command;
use sim_tools::command::client::ClientCommand;

use super::Player;
use crate::applications;
use crate::execution::{NotModelled, Origin};

impl Player<'_, '_> {
    /// Starts the members of all groups of the scenario.
    pub(super) fn start_groups(&mut self) {
        for member in self.scenario.clone().clients.iter().flat_map(Client::members) {
            if let Some((joining, _)) = member.client_action() {
                self.act(joining);
            }
        }
        let consumes = |event: &Event| matches!(event, Event::Consume { .. });
        if self.scenario.meanwhile.iter().any(consumes)
            && let Err(NotModelled(why)) = applications::create_offsets_topic(&mut self.cluster)
        {
            self.add_line(why);
        }
    }

    /// Executes an event of a consumer or of a transactional producer.
    pub(super) fn client_event(&mut self, event: &Event) {
        let Some((action, sentence)) = event.client_action() else {
            return;
        };
        self.add_event_line(sentence);
        let is_known = |name: &str| self.cluster.group_of(name).or(self.cluster.failure_of(name)).is_some();
        match action {
            ClientCommand::Change(_, name) if !is_known(&name) => {
                self.add_line(format!("no consumer is called {name}"))
            }
            action => self.act(action),
        }
    }

    fn act(&mut self, action: ClientCommand) {
        let result = self.cluster.apply(&Command::Client(action), Origin::default());
        self.show(result);
    }
}
