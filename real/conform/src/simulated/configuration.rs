//! Describes the cluster of a recording as a scenario, and builds its configuration.

use std::collections::BTreeMap;

use models::rules::{Features, Switch, Truncation};
use sim_cluster::NotModelled;
use sim_formats::build::{ClusterSetup, build_session};
use sim_formats::preset::{DisabledRule, INTER_BROKER_PROTOCOL, Preset};
use sim_formats::recording::{Content, Head, Mode, Recording};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::migration::Migration;
use sim_formats::scenario::schema::{Control, Scenario};
use sim_formats::scenario::settings::{Support, node_setting};
use sim_tools::ids::NodeId;
use sim_tools::tools::configs::MESSAGE_FORMAT;

use crate::request;

/// The settings that the recorder gives each broker, unless the head of a recording has other values.
const OF_RECORDER: [(&str, &str); 3] = [
    ("offsets.topic.num.partitions", "3"),
    ("transaction.state.log.num.partitions", "3"),
    ("transaction.state.log.min.isr", "1"),
];

/// The beginnings of settings that only limit other settings, or that change no cell.
const WITHOUT_CELLS: [&str; 9] = [
    "offsets.topic.",
    "transaction.state.log.",
    "group.consumer.min.",
    "group.consumer.max.",
    "producer.id.expiration.check.",
    "file.delete.delay.ms",
    // The model writes recovery points and log start offsets when they change, and its indexes have no size.
    "log.flush.offset.checkpoint.",
    "log.flush.start.offset.checkpoint.",
    "log.index.size.",
];

fn preset(head: &Head) -> Result<Preset, NotModelled> {
    Preset::of(head).ok_or_else(|| NotModelled(format!("Kafka {} with {} is not modelled", head.version, head.mode)))
}

/// Returns the scenario of a recorded cluster, without topics and clients.
pub(super) fn scenario(recording: &Recording) -> Result<Scenario, NotModelled> {
    let head = &recording.head;
    Ok(Scenario {
        preset: preset(head)?.name.to_owned(),
        settings: settings(head)?,
        migration: head.migration_controller().map(|controller| Migration {
            controller,
            ..Migration::default()
        }),
        initial_controllers: first_voters(recording),
        ..Scenario::new("recording", control(head), head.brokers.iter().map(|id| id.0))
    })
}

/// Builds a scenario, with the rules of the release in this head.
pub(super) fn built(scenario: &Scenario, head: &Head) -> Result<ClusterSetup, NotModelled> {
    let mut built = build_session(scenario).map_err(|problem| NotModelled(problem.message.to_string()))?;
    let (config, preset) = (&mut built.config, preset(head)?);
    let brokers = config.brokers.iter_mut().map(|broker| &mut broker.features);
    for rules in brokers.chain([&mut config.controller]) {
        preset.turned_back.iter().for_each(|later| turn_back(rules, *later));
    }
    Ok(built)
}

fn control(head: &Head) -> Control {
    let nodes = head.controllers.clone();
    match head.mode {
        Mode::Kraft => Control::Kraft { controllers: nodes },
        Mode::Combined => Control::KraftCombined { nodes },
        Mode::Zk => Control::ZooKeeper {
            ensemble: head.zookeepers,
            protocol: None,
            session: None,
        },
    }
}

/// Returns the settings of the recorded brokers.
fn settings(head: &Head) -> Result<BTreeMap<String, ConfigValue>, NotModelled> {
    let mut settings = BTreeMap::new();
    let mut set = |name: &str, value: &str| drop(settings.insert(name.to_owned(), ConfigValue::of_text(value)));
    OF_RECORDER.iter().for_each(|(name, value)| set(name, value));
    for name in [
        "offsets.topic.replication.factor",
        "transaction.state.log.replication.factor",
    ] {
        set(name, &head.brokers.len().min(3).to_string());
    }
    // KIP-537 raised both timeouts with 2.5, and 2.4 has no preset of its own.
    if head.version.line() < (2, 5) {
        set("replica.lag.time.max.ms", "10000");
        set("zookeeper.session.timeout.ms", "6000");
    }
    for (name, value) in &head.settings {
        let support = node_setting(name).map(|setting| setting.support);
        match name.as_str() {
            // The release of the rules has the first two. No cell depends on the size of a fetch.
            INTER_BROKER_PROTOCOL | MESSAGE_FORMAT | "replica.fetch.max.bytes" => {}
            "metadata.log.dir" => set(name, value),
            _ if support == Some(Support::Modelled) => set(name, value),
            _ if WITHOUT_CELLS.iter().any(|start| name.starts_with(start)) => {}
            _ => {
                return Err(NotModelled(format!(
                    "the broker setting {name}={value} is not modelled"
                )));
            }
        }
    }
    Ok(settings)
}

/// Returns the voters that `kafka-storage format` sets. Without any, the configuration file lists the voters.
fn first_voters(recording: &Recording) -> Vec<NodeId> {
    let formatted = recording.blocks.iter().filter_map(|block| match &block.content {
        Content::Command(command) if command.words.has("--standalone") => request::formatted_node(&command.words),
        _ => None,
    });
    formatted.collect()
}

/// Turns off the fields that requests between brokers have since 2.0: leader epochs and broker epochs.
fn turn_back(rules: &mut Features, later: DisabledRule) {
    rules.truncation = match later {
        DisabledRule::SpeaksWithoutEpochs => Truncation::HighWatermark,
        DisabledRule::AnswersWithoutEpoch => Truncation::EndOfEpoch,
    };
    rules.truncation_epoch = Switch::Off;
    rules.fetch_epoch = Switch::Off;
    rules.control_broker_epoch = Switch::Off;
}
