//! The parts of a script that the steps of a lab show, and their events as lines of a shell.

use std::collections::BTreeMap;

use sim_core::Span;
use sim_formats::build::model_acks;
use sim_formats::scenario::event::Event;
use sim_formats::scenario::schema::{Acks, Client, Scenario};
use sim_tools::command::Command;

use super::schema::{Lab, See};

pub(super) const BOOTSTRAP: &str = "localhost:9092";

/// The part of a play that one step shows. Each end is a label of its script, `start` or `end`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Passage {
    pub play: String,
    /// The moment up to which earlier steps have shown the play.
    pub from: String,
    /// The last moment of the tables that the learner gets before the questions.
    pub given: String,
    pub to: String,
}

impl See {
    /// Returns the label of the last moment that the table shows.
    pub fn label(&self) -> Option<&str> {
        match self {
            Self::Describe { at, .. } | Self::Broker { at, .. } | Self::Partitions { at, .. } => Some(at),
            Self::Logs { at, .. } | Self::Quorum { at, .. } | Self::Group { at, .. } => Some(at),
            Self::Missing { at, .. } | Self::Events { to: at, .. } => Some(at),
            Self::Commits { .. } => None,
        }
    }
}

/// Returns the number of events before a label.
pub(super) fn place(scenario: &Scenario, label: &str) -> usize {
    let is_it =
        |event: &Event| matches!(event, Event::Label(name) | Event::Settle { label: Some(name), .. } if name == label);
    let found = scenario.script.iter().position(is_it);
    found.unwrap_or(if label == "start" { 0 } else { scenario.script.len() })
}

impl Lab {
    /// Returns for each step the passages of the plays that its tables name.
    pub fn passages(&self, scenarios: &BTreeMap<String, Scenario>) -> Vec<Vec<Passage>> {
        let mut shown: BTreeMap<&str, &str> = BTreeMap::new();
        let mut all = Vec::new();
        for step in &self.steps {
            let mut passages: Vec<Passage> = Vec::new();
            for play in step.given.iter().chain(&step.see).map(See::play) {
                let is_new = passages.iter().all(|passage| passage.play != play);
                let Some(scenario) = scenarios.get(play).filter(|_| is_new) else {
                    continue;
                };
                let [given, seen] = [&step.given, &step.see].map(|tables| {
                    let labels = tables.iter().filter(|see| see.play() == play).filter_map(See::label);
                    labels.max_by_key(|label| place(scenario, label))
                });
                let to = given
                    .into_iter()
                    .chain(seen)
                    .max_by_key(|label| place(scenario, label))
                    .unwrap_or("end");
                // A step can go back to a moment that an earlier one has passed.
                let from = shown.insert(play, to).unwrap_or("start");
                let from = if place(scenario, from) <= place(scenario, to) {
                    from
                } else {
                    to
                };
                let [play, from, given, to] = [play, from, given.unwrap_or(from), to].map(str::to_owned);
                passages.push(Passage { play, from, given, to });
            }
            all.push(passages);
        }
        all
    }
}

pub(super) fn event_lines(scenario: &Scenario, event: &Event) -> Vec<String> {
    match event {
        Event::Wait(time) => vec![Command::Wait(Span::from_us(time.micros())).to_string()],
        Event::Run { command, .. } => vec![command.clone()],
        Event::AlterConfig { topic, key, value, .. } => vec![format!(
            "kafka-configs.sh --bootstrap-server {BOOTSTRAP} --alter --topic {topic} --add-config {key}={value}"
        )],
        Event::Produce {
            client,
            topic,
            partition,
            value,
            acks,
            ..
        } => {
            let with = match client
                .as_deref()
                .and_then(|name| acks_of(scenario, name))
                .unwrap_or(*acks)
            {
                Acks::All => String::new(),
                other => format!(" --with acks={}", model_acks(other).text()),
            };
            let value = if value.contains(' ') {
                format!("'{value}'")
            } else {
                value.clone()
            };
            vec![format!(".produce {topic}-{partition}{with} {value}")]
        }
        _ => {
            let faults = event.faults().into_iter().map(|fault| fault.to_string());
            let of_client = event.client_action().map(|(action, _)| action.to_string());
            let of_tool = || {
                Some(
                    event
                        .command(&|topic| partition_count(scenario, topic))?
                        .0
                        .ok()?
                        .script(BOOTSTRAP),
                )
            };
            let script = of_client.or_else(of_tool).unwrap_or_default();
            faults.chain(script.lines().map(str::to_owned)).collect()
        }
    }
}

fn acks_of(scenario: &Scenario, name: &str) -> Option<Acks> {
    scenario.clients.iter().find_map(|client| match client {
        Client::Producer { id, acks, .. } if id == name => Some(*acks),
        _ => None,
    })
}

/// Returns the number of partitions with which a topic begins.
fn partition_count(scenario: &Scenario, name: &str) -> u32 {
    let created = scenario.script.iter().filter_map(|event| match event {
        Event::CreateTopic { topic, .. } => Some(topic),
        _ => None,
    });
    let topic = scenario.topics.iter().chain(created).find(|topic| topic.name == name);
    topic.map_or(1, |topic| topic.partition_count() as u32)
}
