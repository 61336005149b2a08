//! Changes the producers and the replication factor of a scenario by the names of Kafka's settings.

use std::collections::{BTreeMap, BTreeSet};

use checker::properties::applies::Need;
use models::config::TimeModel;
use sim_tools::ids::NodeId;
use sim_tools::tools::KafkaRelease;

use crate::build::clients::RETRIES_FREE;
use crate::build::{FRESH, meets_need, model_acks};
use crate::scenario::config_value::ConfigValue;
use crate::scenario::event::Event;
use crate::scenario::producer::configured;
use crate::scenario::schema::{Acks, Client, Control, Expectation, Scenario};
use crate::scenario::validate::BROKERS_MAX;

pub const ACKS: &str = "acks";
pub const IDEMPOTENCE: &str = "enable.idempotence";
pub const RETRIES: &str = "retries";
pub const IN_FLIGHT: &str = "max.in.flight.requests.per.connection";
pub const REPLICATION: &str = "replication.factor";

/// The settings that [`set`] takes.
pub const KEYS: [&str; 5] = [ACKS, IDEMPOTENCE, RETRIES, IN_FLIGHT, REPLICATION];

type Properties = Vec<(String, String)>;

impl Scenario {
    /// Sets a switch, a setting of all topics, or a setting of all nodes. Returns false if there is none with this name.
    ///
    /// It also takes `replication.factor`, and `acks`, `enable.idempotence`, `retries` and `max.in.flight.requests.per.connection` of
    /// all producers. It returns false and changes nothing if Kafka refuses such a value, or if the value reaches nothing.
    #[must_use]
    pub fn set(&mut self, key: &str, value: &str) -> bool {
        if KEYS.contains(&key) {
            set(self, &[(key, value)]).is_ok()
        } else {
            self.set_on_cluster(key, value)
        }
    }
}

/// Applies those of the settings that are among [`KEYS`]. They are checked together, so that their order does not matter.
///
/// # Errors
/// If Kafka refuses a value or a combination, or if a setting reaches nothing. The scenario is unchanged then.
pub fn set(scenario: &mut Scenario, settings: &[(&str, &str)]) -> Result<(), String> {
    let mut given = Properties::new();
    for (key, value) in settings.iter().filter(|(key, _)| KEYS.contains(key)) {
        given.retain(|(earlier, _)| earlier != key);
        given.push(pair(key, &checked(key, value)?));
    }
    let mut changed = scenario.clone();
    if let Some(factor) = number(&given, REPLICATION) {
        set_replication(&mut changed, factor)?;
    }
    given.retain(|(key, _)| key != REPLICATION);
    if !given.is_empty() {
        set_on_producers(&mut changed, &given)?;
    }
    if value(&given, ACKS).is_some() {
        replace_loss_property(&mut changed);
    }
    *scenario = changed;
    Ok(())
}

/// Returns a valid value in its usual spelling.
fn checked(key: &str, value: &str) -> Result<String, String> {
    let word = value.trim().to_lowercase();
    let within = |least: u64, most: u64| {
        let is_within = word.parse().is_ok_and(|number| (least..=most).contains(&number));
        (is_within, format!("a number from {least} to {most}"))
    };
    let (is_valid, expected) = match key {
        ACKS if word == "-1" => return Ok("all".to_owned()),
        ACKS => (matches!(&*word, "all" | "1" | "0"), "all, -1, 1 or 0".to_owned()),
        IDEMPOTENCE => (matches!(&*word, "true" | "false"), "true or false".to_owned()),
        RETRIES => within(0, i32::MAX as u64),
        IN_FLIGHT => within(1, i32::MAX as u64),
        _ => within(1, BROKERS_MAX),
    };
    is_valid
        .then_some(word)
        .ok_or_else(|| format!("{key} expects {expected}, got `{value}`"))
}

fn pair(key: &str, value: &dyn ToString) -> (String, String) {
    (key.to_owned(), value.to_string())
}

fn value<'p>(properties: &'p Properties, key: &str) -> Option<&'p str> {
    let (_, value) = properties.iter().rfind(|(name, _)| name == key)?;
    Some(value)
}

fn number(properties: &Properties, key: &str) -> Option<u32> {
    value(properties, key)?.parse().ok()
}

fn acks_of(properties: &Properties) -> Option<Acks> {
    value(properties, ACKS).map(|word| match word {
        "0" => Acks::None,
        "1" => Acks::One,
        _ => Acks::All,
    })
}

fn set_on_producers(scenario: &mut Scenario, given: &Properties) -> Result<(), String> {
    let is_old = KafkaRelease::version_of_preset(&scenario.preset).is_some_and(|version| version < (0, 11));
    if is_old && value(given, IDEMPOTENCE) == Some("true") {
        return Err(format!("{IDEMPOTENCE}=true needs Kafka 0.11 or later"));
    }
    set_on_script(scenario, given);
    if has_transactions(scenario) {
        let properties = [&[pair(IDEMPOTENCE, &true)], &given[..]].concat();
        if !configured(&scenario.preset, &properties).is_ok_and(|producer| producer.settings.idempotent) {
            return Err(format!(
                "a transactional producer needs acks=all, {IDEMPOTENCE}=true, retries above 0, and at most 5 requests in flight"
            ));
        }
    }
    for index in 0..scenario.clients.len() {
        scenario.clients[index] = changed_client(scenario, &scenario.clients[index], given)?;
    }
    for (key, value) in given {
        let obstacles = obstacles(scenario, key, value);
        let first = obstacles.iter().flatten().next();
        if !obstacles.contains(&None) {
            let reason = first.unwrap_or(&"the scenario has no producer");
            return Err(format!("{key}={value} would have no effect: {reason}"));
        }
        if let Some(reason) = first {
            scenario
                .not_modelled
                .insert(format!("{key}={value}"), (*reason).to_owned());
        }
    }
    Ok(())
}

fn has_transactions(scenario: &Scenario) -> bool {
    meets_need(scenario, TimeModel::Free, Need::Transactions)
}

/// Changes the `Produce` events without a producer. They have only `acks`, so other settings need a declaration of their client.
fn set_on_script(scenario: &mut Scenario, given: &Properties) {
    let mut first_target = None;
    let mut weakest = Acks::All;
    for event in &mut scenario.script {
        if let Event::Produce {
            client: None,
            topic,
            partition,
            acks,
            ..
        } = event
        {
            *acks = acks_of(given).unwrap_or(*acks);
            weakest = weakest.max(*acks);
            first_target.get_or_insert((topic.clone(), *partition));
        }
    }
    let is_needed = value(given, IDEMPOTENCE).or(value(given, RETRIES)).is_some();
    let is_declared = scenario.clients.iter().any(|client| client.id() == FRESH);
    if let Some((topic, partition)) = first_target.filter(|_| is_needed && !is_declared) {
        scenario.clients.push(Client::Producer {
            id: FRESH.to_owned(),
            topic,
            partition: Some(partition),
            acks: weakest,
            records: 0,
            idempotent: None,
            retries: None,
            timeout: None,
            batch: None,
        });
    }
}

/// Returns an entry for each source of records: the reason why it lacks this setting, or `None` if it has it.
fn obstacles(scenario: &Scenario, key: &str, value: &str) -> Vec<Option<&'static str>> {
    let is_pipelined = key == IN_FLIGHT && value != "1";
    let of_script = is_pipelined.then_some("the producer of a `Produce` event sends one request at a time");
    let mut obstacles = Vec::new();
    for client in &scenario.clients {
        match client {
            Client::Producer { .. } => obstacles.push(of_script),
            Client::Idempotent { .. } | Client::KafkaProducer { .. } => obstacles.push(None),
            Client::Transactional { .. } | Client::Consumer { .. } | Client::Group { .. } | Client::Member { .. } => {}
        }
    }
    if has_transactions(scenario) {
        let reason = "a transactional producer sends one request at a time, and has its own retries";
        obstacles.push((is_pipelined || key == RETRIES).then_some(reason));
    }
    obstacles.extend(scenario.events().filter_map(|event| match event {
        Event::Produce { .. } => Some(of_script),
        Event::ProduceBatch { .. } => Some((value != "all").then_some("a `ProduceBatch` event has fixed settings")),
        Event::Run { command, .. } if command.contains("produce") => Some(Some("a command has its own settings")),
        _ => None,
    }));
    obstacles
}

/// Returns the properties of a `KafkaProducer` that behaves like this client. Returns `None` for consumers and transactions.
fn properties_of(scenario: &Scenario, client: &Client) -> Option<Properties> {
    let Client::Producer {
        acks,
        idempotent,
        retries,
        timeout,
        ..
    } = client
    else {
        let mut properties = client.properties()?;
        // Without idempotence, the client of an old release would fall back to acks=1.
        properties.extend(client.is_pipelined().then(|| pair(ACKS, &"all")));
        return Some(properties);
    };
    let retries_default = if scenario.has_time() { u8::MAX } else { RETRIES_FREE };
    let mut properties = vec![
        pair(ACKS, &model_acks(*acks).text()),
        pair(IDEMPOTENCE, &idempotent.unwrap_or(false)),
        pair(RETRIES, &retries.unwrap_or(retries_default.into())),
        pair("batch.size", &0),
        pair("linger.ms", &0),
        pair(
            "partitioner.class",
            &"org.apache.kafka.clients.producer.RoundRobinPartitioner",
        ),
    ];
    properties.extend(timeout.map(|timeout| pair("delivery.timeout.ms", &(timeout.micros() / 1_000))));
    Some(properties)
}

/// Returns the client with these settings. It becomes a `KafkaProducer` if its own kind cannot have them.
fn changed_client(scenario: &Scenario, client: &Client, given: &Properties) -> Result<Client, String> {
    let mut changed = client.clone();
    let Some(mut merged) = properties_of(scenario, client) else {
        return Ok(changed);
    };
    merged.extend_from_slice(given);
    let id = client.id();
    configured(&scenario.preset, &merged).map_err(|why| format!("producer `{id}`: {why}"))?;

    let idempotence = value(given, IDEMPOTENCE).map(|word| word == "true");
    let requests = number(given, IN_FLIGHT);
    let names_it =
        |event: &Event| matches!(event, Event::Produce { client, .. } if client.as_deref().unwrap_or(FRESH) == id);
    // A question about the requests in flight is one about the order, which a search checks only for a `KafkaProducer`.
    let stays_plain =
        requests.is_none_or(|requests| requests == 1 && scenario.has_time()) || scenario.script.iter().any(names_it);
    let (records, burst) = match &mut changed {
        Client::Producer {
            acks,
            idempotent,
            retries,
            ..
        } if stays_plain => {
            *acks = acks_of(given).unwrap_or(*acks);
            *idempotent = idempotence.or(*idempotent);
            *retries = number(given, RETRIES).or(*retries);
            return Ok(changed);
        }
        Client::Idempotent { in_flight, .. } if idempotence != Some(false) && value(given, RETRIES).is_none() => {
            *in_flight = requests.or(*in_flight);
            return Ok(changed);
        }
        // With a clock, a response arrives long before the next send, so only a burst has several requests in flight.
        Client::Producer { records, .. } | Client::Idempotent { records, .. } => {
            let burst = requests.unwrap_or(client.burst()).min(*records).max(1);
            (*records, scenario.has_time().then_some(burst))
        }
        Client::KafkaProducer { records, burst, .. } => (*records, *burst),
        Client::Transactional { .. } | Client::Consumer { .. } | Client::Group { .. } | Client::Member { .. } => {
            return Ok(changed);
        }
    };
    let mut properties = BTreeMap::new();
    for (key, value) in merged {
        properties.insert(key, ConfigValue::of_text(&value));
    }
    Ok(Client::KafkaProducer {
        id: id.to_owned(),
        topic: client.topic().to_owned(),
        partition: client.partition(),
        records,
        burst,
        properties,
    })
}

/// Replaces a property about lost records that needs stronger `acks` than any producer has, because it would check nothing.
fn replace_loss_property(scenario: &mut Scenario) {
    for (need, old, new) in [
        (Need::AcksAll, "no-committed-loss", "no-promised-loss"),
        (Need::Answers, "no-promised-loss", "leader-complete"),
    ] {
        if meets_need(scenario, TimeModel::Free, need) {
            return;
        }
        if scenario.properties.iter().any(|name| name == old) {
            scenario.properties.retain(|name| name != old && name != new);
            scenario.properties.push(new.to_owned());
        }
        if scenario.expect == Expectation::Violates(old.to_owned()) {
            // Among the default properties, `leader-complete` stands for `no-promised-loss`.
            let name = if scenario.properties.is_empty() {
                "leader-complete"
            } else {
                new
            };
            scenario.expect = Expectation::Violates(name.to_owned());
        }
    }
}

/// Gives each partition so many replicas. An assignment keeps its first replicas, and thus its preferred leader.
fn set_replication(scenario: &mut Scenario, factor: u32) -> Result<(), String> {
    if scenario.named_topics().next().is_none() {
        return Err(format!(
            "{REPLICATION}={factor} would have no effect: no topic is declared, and new topics follow default.replication.factor"
        ));
    }
    add_brokers(scenario, factor as usize);
    let brokers = scenario.brokers.clone();
    for topic in scenario.named_topics() {
        topic.replication = topic.assignment.is_none().then_some(factor);
        for replicas in topic.assignment.iter_mut().flatten() {
            let last = brokers.iter().position(|id| Some(id) == replicas.last());
            for id in brokers.iter().cycle().skip(last.unwrap_or(0)).take(brokers.len()) {
                if !replicas.contains(id) {
                    replicas.push(*id);
                }
            }
            replicas.truncate(factor as usize);
        }
    }
    Ok(())
}

/// Adds brokers until there are `count`. They join the racks of the others in turn.
pub fn add_brokers(scenario: &mut Scenario, count: usize) {
    let racks = scenario.brokers.iter().filter_map(|id| scenario.racks.get(id));
    let racks: BTreeSet<String> = racks.cloned().collect();
    let mut racks = racks.iter().cycle();
    let mut id = scenario.brokers.iter().copied().max().unwrap_or(NodeId(0));
    while scenario.brokers.len() < count {
        id = NodeId(id.0 + 1);
        if !matches!(&scenario.control, Control::Kraft { controllers } if controllers.contains(&id)) {
            scenario.brokers.push(id);
            scenario.racks.extend(racks.next().map(|rack| (id, rack.clone())));
        }
    }
}
