//! Applies a `--set` to the properties of each `KafkaProducer`.

use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::{Client, Scenario};
use sim_formats::scenario::settings::{node_setting, topic_setting};
use sim_tools::coverage::{Class, Owner, has_class};

use crate::exit::CallError;

/// Returns the property that a key names. One that brokers or topics also have needs the prefix, as in `producer.request.timeout.ms`.
pub fn producer_property(key: &str) -> Option<&str> {
    if node_setting(key).or_else(|| topic_setting(key)).is_some() {
        return None;
    }
    let name = key.strip_prefix("producer.").unwrap_or(key);
    has_class(Owner::Producer, name, Class::Modelled).then_some(name)
}

/// Like [`producer_property`], but a key without the prefix counts only if the scenario has a `KafkaProducer`.
pub(super) fn property<'k>(scenario: &Scenario, key: &'k str) -> Option<&'k str> {
    producer_property(key).filter(|name| *name != key || scenario.clients.iter().any(is_kafka_producer))
}

pub(super) fn set(scenario: &mut Scenario, property: &str, value: &str) -> Result<(), CallError> {
    if !scenario.clients.iter().any(is_kafka_producer) {
        let refusal = CallError::usage(format!(
            "--set producer.{property} needs a `KafkaProducer` in the scenario"
        ));
        return Err(refusal.help(r#"add `clients: [KafkaProducer(id: "p", topic: "t", records: 100)]`"#));
    }
    for client in &mut scenario.clients {
        if let Client::KafkaProducer { properties, .. } = client {
            properties.insert(property.to_owned(), ConfigValue::of_text(value));
        }
    }
    Ok(())
}

fn is_kafka_producer(client: &Client) -> bool {
    matches!(client, Client::KafkaProducer { .. })
}
