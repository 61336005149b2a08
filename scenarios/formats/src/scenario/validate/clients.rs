//! Validates clients: their names, their topics, and conflicting settings.

use sim_text::input::messages as say;
use sim_text::input::path::Path;
use sim_tools::groups::Protocol;
use sim_tools::tools::KafkaRelease;

use super::{Finding, Judge, error, meant, name_list, topics, warning};
use crate::scenario::producer::{IN_FLIGHT_MAX, configured};
use crate::scenario::schema::{Acks, Client};
use crate::scenario::settings::{RACK_AWARE, SELECTOR};

pub(super) fn check(judge: &Judge<'_>, findings: &mut Vec<Finding>) {
    let clients = &judge.scenario.clients;
    for (index, client) in clients.iter().enumerate() {
        let path = judge.element("clients", index);
        if client.id().is_empty() {
            findings.push(error(path.child("id"), &say::CLIENT_ID_EMPTY));
        } else if clients[..index].iter().any(|other| other.id() == client.id()) {
            findings.push(error(path.child("id"), say::CLIENT_TWICE.with(&[("id", &client.id())])));
        }
        check_client(judge, client, &path, findings);
        if client.needs_slots() && judge.scenario.has_time() && !judge.scenario.loads_with(client) {
            let message = say::CLIENT_WITH_TIME.with(&[("id", &client.id())]);
            findings.push(error(path.clone(), message).help(&say::HELP_CLIENT_WITH_TIME));
        }
    }
}

fn check_client(judge: &Judge<'_>, client: &Client, path: &Path, findings: &mut Vec<Finding>) {
    let verb = if client.records().is_some() {
        "writes to"
    } else {
        "reads"
    };
    let what = format!("{path} {verb}");
    let unknown = topics::reference(judge, &what, client.topic(), client.partition(), path);
    findings.extend(unknown);
    match client {
        Client::Producer {
            acks,
            idempotent,
            retries,
            batch,
            ..
        } => {
            if *idempotent == Some(true) {
                findings.extend(idempotence(*acks, *retries, path));
            }
            if *batch == Some(0) {
                findings.push(error(path.child("batch"), &say::BATCH_NONE));
            }
        }
        Client::Consumer { rack: Some(rack), .. } => findings.extend(near(judge, rack, path.child("rack"))),
        Client::Transactional {
            reads: Some(source), ..
        } => {
            let what = format!("{path} reads");
            let unknown = topics::reference(judge, &what, &source.topic, None, &path.child("reads"));
            findings.extend(unknown);
        }
        _ => {}
    }
    findings.extend(workload(client, path));
    findings.extend(properties(&judge.scenario.preset, client, path));
    findings.extend(too_new(&judge.scenario.preset, client, path));
}

/// Reports the properties that the library of a producer refuses, and warns about those without an effect.
fn properties(preset: &str, client: &Client, path: &Path) -> Vec<Finding> {
    let Some(set) = client.properties().filter(|_| !client.is_pipelined()) else {
        return Vec::new();
    };
    let path = path.child("properties");
    let ignored = |name: &String| warning(path.key(name), say::PROPERTY_IGNORED.with(&[("name", name)]));
    match configured(preset, &set) {
        Ok(own) => own.ignored.iter().map(ignored).collect(),
        Err(why) => vec![error(path, say::PROPERTY_REFUSED.with(&[("why", &why)]))],
    }
}

/// Warns about a client that needs a later release than the preset.
fn too_new(preset: &str, client: &Client, path: &Path) -> Option<Finding> {
    let (feature, (major, minor)) = match client {
        Client::Member {
            protocol: Protocol::Consumer,
            ..
        } => ("the consumer protocol", (4, 0)),
        Client::Member { instance: Some(_), .. } => ("a static member", (2, 3)),
        Client::Transactional { .. } => ("a transaction", (0, 11)),
        Client::Idempotent { .. } => ("an idempotent producer", (0, 11)),
        _ => return None,
    };
    let since = format!("{major}.{minor}");
    let message = say::CLIENT_TOO_NEW.with(&[("feature", &feature), ("since", &since), ("preset", &preset)]);
    (KafkaRelease::version_of_preset(preset)? < (major, minor)).then(|| warning(path.clone(), message))
}

/// Reports the values of members and numbering producers that Kafka's clients refuse.
fn workload(client: &Client, path: &Path) -> Option<Finding> {
    match client {
        Client::Idempotent {
            in_flight: Some(given), ..
        } if !(1..=IN_FLIGHT_MAX).contains(given) => {
            let message = say::IN_FLIGHT.with(&[("most", &IN_FLIGHT_MAX), ("given", given)]);
            Some(error(path.child("in_flight"), message))
        }
        Client::Member {
            join_version: Some(given @ 10..),
            ..
        } => Some(error(
            path.child("join_version"),
            say::JOIN_VERSION.with(&[("given", given)]),
        )),
        Client::KafkaProducer { burst: Some(0), .. } => Some(error(path.child("burst"), &say::BURST_NONE)),
        Client::Transactional { records: 0, .. } => Some(error(path.child("records"), &say::TRANSACTION_EMPTY)),
        Client::Transactional { ends, .. } if ends.is_empty() => {
            Some(error(path.child("ends"), &say::TRANSACTION_EMPTY))
        }
        Client::Transactional {
            transactional_id: Some(id),
            ..
        } if id.is_empty() => Some(error(path.child("transactional_id"), &say::GROUP_ID_EMPTY)),
        Client::Member { group, .. } if group.is_empty() => Some(error(path.child("group"), &say::GROUP_ID_EMPTY)),
        _ => None,
    }
}

/// Reports a rack without a broker, and a rack that has no effect because there is no replica selector.
fn near(judge: &Judge<'_>, rack: &str, path: Path) -> Option<Finding> {
    let is_broker = |(id, _): &(&_, _)| judge.scenario.brokers.contains(id) || !judge.gaps.is_complete("brokers");
    let racks: Vec<&str> = judge
        .scenario
        .racks
        .iter()
        .filter(is_broker)
        .map(|(_, rack)| rack.as_str())
        .collect();
    if !racks.contains(&rack) {
        let complete = judge.gaps.is_complete("racks");
        let finding = || error(path, say::RACK_UNKNOWN.with(&[("rack", &rack)]));
        return complete.then(|| finding().help(meant(rack, racks).unwrap_or_else(|| (&say::HELP_RACKS).into())));
    }
    let selects = judge.scenario.settings.contains_key(SELECTOR) || !judge.gaps.is_complete("settings");
    let warned = || warning(path, &say::RACK_WITHOUT_SELECTOR);
    (!selects).then(|| warned().help(say::HELP_SELECTOR.with(&[("class", &RACK_AWARE)])))
}

/// Kafka's `ProducerConfig` refuses idempotence together with conflicting settings.
fn idempotence(acks: Acks, retries: Option<u32>, path: &Path) -> Option<Finding> {
    let finding = match (acks, retries) {
        (Acks::One, _) => error(path.child("acks"), say::IDEMPOTENT_ACKS.with(&[("acks", &"One")])),
        (Acks::None, _) => error(path.child("acks"), say::IDEMPOTENT_ACKS.with(&[("acks", &"None")])),
        (Acks::All, Some(0)) => error(path.child("retries"), &say::IDEMPOTENT_RETRIES),
        (Acks::All, _) => return None,
    };
    Some(finding.note(&say::NOTE_IDEMPOTENT))
}

/// Reports a producer that does not exist. `what` is the start of the sentence.
pub(super) fn producer(judge: &Judge<'_>, what: &str, id: &str, path: Path) -> Option<Finding> {
    let clients = &judge.scenario.clients;
    let of_producers = |client: &&Client| matches!(client, Client::Producer { .. });
    match clients.iter().find(|client| client.id() == id) {
        Some(Client::Producer { .. }) => None,
        Some(_) => Some(error(
            path,
            say::CLIENT_NO_PRODUCER.with(&[("what", &what), ("id", &id)]),
        )),
        None if !judge.gaps.is_complete("clients") => None,
        None => {
            let producers: Vec<&str> = clients.iter().filter(of_producers).map(Client::id).collect();
            let known = if producers.is_empty() {
                "no producers".to_owned()
            } else {
                name_list("producer", producers.iter().copied())
            };
            let message = say::CLIENT_UNKNOWN.with(&[("what", &what), ("id", &id), ("clients", &known)]);
            Some(error(path, message).maybe_help(meant(id, producers)))
        }
    }
}
