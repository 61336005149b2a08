//! The commands of operators and clients in a script, and the lines of their output.

use models::terms::Code;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::event::Event;
use sim_tools::command::Command;
use sim_tools::tools::output::ToolOutput;
use sim_tools::tools::topics::{Failure, TopicRefusal, change};

use super::Player;
use crate::execution::{Executed, NoOutput, NotModelled, Origin};
use crate::operator::OperatorContext;
use crate::state::controlled;

impl Player<'_, '_> {
    /// Executes the command of an event. It reaches the controller at once, and needs no broker.
    pub(super) fn command(&mut self, event: &Event) {
        let Some((command, sentence)) = event.command(&|topic| self.cluster.partition_count(topic)) else {
            return;
        };
        let mut result = Err(NoOutput::Unanswered);
        self.announce(sentence, |cluster| {
            let command = command.map_err(|why| NoOutput::Refused(NotModelled(why)));
            result = command.and_then(|command| cluster.apply(&command, Origin::default()));
            !matches!(result, Err(NoOutput::Refused(_)))
        });
        // The journal leaves out stack traces, and the confirmation of a new topic.
        if let Ok(output) = &mut result {
            match event {
                Event::CreateTopic { .. } if output.exit_code == 0 => return,
                Event::CreateTopic { .. } | Event::AddPartitions { .. } | Event::DeleteTopic { .. } => {
                    output.stderr.clear()
                }
                Event::Elect { .. } | Event::DeleteRecords { .. } => output.stderr.clear(),
                _ => {}
            }
        }
        match (result, event) {
            (Err(NoOutput::Unanswered), Event::AddController { .. } | Event::RemoveController { .. }) => {
                self.add_line("no controller leads a quorum".to_owned());
            }
            (result, _) => self.show(result),
        }
    }

    /// Adds the lines of a result.
    pub(super) fn show(&mut self, result: Executed) {
        let line = match result {
            Ok(output) => return self.print(output),
            Err(NoOutput::Refused(NotModelled(why))) => why,
            Err(NoOutput::Failed(code)) => format!("refused: {code}"),
            Err(NoOutput::Unanswered) => match self.cluster.operator().next_event() {
                Some(next) if next <= self.cluster.now() => "no answer before the next event".to_owned(),
                _ => "no controller has answered".to_owned(),
            },
        };
        self.add_line(line);
    }

    /// Runs a line as a person does who types it.
    pub(super) fn run(&mut self, line: &str) {
        self.add_event_line(line.to_owned());
        let command = Command::in_script(line, &self.scenario.nodes()).map_err(NotModelled);
        match command.and_then(|command| self.cluster.response(&command)) {
            Ok(Some(output)) => self.print(output),
            Ok(None) => self.add_line("no response".to_owned()),
            Err(NotModelled(why)) => self.add_line(why),
        }
        for note in self.cluster.notes() {
            self.add_line(note);
        }
    }

    /// Changes one setting of a topic. Unlike `kafka-configs`, it always gives the controller an order, and waits for the response.
    pub(super) fn alter_topic(&mut self, topic: &str, key: &str, value: &ConfigValue) {
        let index = self.built.topic(topic);
        if index
            .and_then(|index| controlled(self.cluster.world()).topic(index))
            .is_none()
        {
            return;
        }
        let sentence = format!("alter {topic}: {key}={value}");
        let set = [(key.to_owned(), value.to_string())];
        if let Some(message) = self.cluster.cluster_settings().configs().wrong_value(&set) {
            self.add_event_line(sentence);
            return self.add_line(format!("refused: {message}"));
        }

        let mut answer = None;
        self.announce(sentence, |cluster| {
            answer = cluster.change_topic_setting(topic, key, value);
            true
        });
        let topic = topic.to_owned();
        let result = match answer {
            Some(Ok(())) => return,
            Some(Err(Code::UnknownTopicOrPartition)) => {
                let refused = Failure::Refused(TopicRefusal::DoesNotExist { topic });
                Ok(ToolOutput::success(
                    change(self.cluster.cluster_settings().release(), Err(refused)).stdout,
                ))
            }
            Some(Err(code)) => Err(NoOutput::Failed(code)),
            None => Err(NoOutput::Unanswered),
        };
        self.show(result);
    }
}
