//! Faults, releases and clusters in ordinary words.

use std::collections::BTreeSet;

use models::rules::{plane, preset};
use models::terms::faults::Fault;
use models::terms::ids::Node;
use models::terms::{Lane, Timer};
use sim_core::words::{counted, joined, prose_list};
use sim_explorer::{Delay, Relief};
use sim_formats::build::corrected;
use sim_formats::scenario::changes::{RECOVERY_SWITCH, UNCLEAN_RECOVERY, switch_of};
use sim_formats::scenario::event::AdminCommand;
use sim_formats::scenario::schema::{Client, Control, Faults, Scenario};
use sim_formats::workload::{IDEMPOTENCE, IN_FLIGHT};

use crate::diagnosis::kinds::has_rack_faults;
use crate::diagnosis::known::{Status, bug_name};

/// Returns the noun for so many faults of a kind.
fn noun(fault: Fault, number: u8) -> &'static str {
    let (one, several) = match fault {
        Fault::Kill => ("crash", "crashes"),
        Fault::Power => ("power loss", "power losses"),
        Fault::PowerAll => ("power loss of all brokers", "power losses of all brokers"),
        Fault::Wipe => ("wiped disk", "wiped disks"),
        Fault::Pause => ("pause", "pauses"),
        Fault::Stop => ("clean shutdown", "clean shutdowns"),
        Fault::Reset => ("broken connection", "broken connections"),
        Fault::Cut => ("cut link", "cut links"),
        Fault::CutOneWay => ("link cut one way", "links cut one way"),
        Fault::Late => ("late request", "late requests"),
        Fault::SlowDisk => ("stalled disk", "stalled disks"),
        Fault::DirFail => ("failed log directory", "failed log directories"),
        Fault::FullDisk => ("full disk", "full disks"),
        Fault::Expiry => ("timeout", "timeouts"),
        Fault::Admin => ("operator command", "operator commands"),
        Fault::Snapshot => ("metadata snapshot", "metadata snapshots"),
        Fault::Store => ("error of the remote store", "errors of the remote store"),
        Fault::Damage => ("damaged batch", "damaged batches"),
        Fault::Shorten => ("shortened segment", "shortened segments"),
        Fault::RemoveFile => ("removed file", "removed files"),
        Fault::SpoilFile => ("malformed file", "malformed files"),
        Fault::Restore => ("restored backup", "restored backups"),
        Fault::Roll => ("new segment", "new segments"),
        Fault::RackPower => ("rack without power", "racks without power"),
        Fault::RackWipe => ("destroyed rack", "destroyed racks"),
        Fault::RackCut => ("isolated rack", "isolated racks"),
    };
    if number == 1 { one } else { several }
}

/// Returns a number of faults of one kind: `52,000 crashes`.
pub(crate) fn counted_faults(fault: Fault, number: u64) -> String {
    sim_core::words::counted_as(number, noun(fault, 1), noun(fault, 2))
}

/// Whether a word of `--faults` is what an answer calls this fault, with hyphens: `power-loss` or `crashes`.
pub fn is_name_of(fault: Fault, word: &str) -> bool {
    [1, 2]
        .into_iter()
        .any(|number| noun(fault, number) == word.replace('-', " "))
}

fn phrases(faults: &Faults, numeral: fn(u8) -> String) -> Vec<String> {
    let phrase = |(fault, number)| {
        let noun = match (fault, &faults.admin[..]) {
            (Fault::Admin, [AdminCommand::Reassign { .. }]) => "reassignment",
            (Fault::Admin, [AdminCommand::Elect { .. }]) => "requested election",
            (Fault::Admin, [AdminCommand::AlterConfig { .. }]) => "changed setting",
            _ => noun(fault, number),
        };
        format!("{} {noun}", numeral(number))
    };
    // A rack is cut off before another one fails.
    let (first, others): (Vec<_>, Vec<_>) = faults.listed().partition(|(fault, _)| *fault == Fault::RackCut);
    first.into_iter().chain(others).map(phrase).collect()
}

fn spelled(number: u8) -> String {
    let word = [
        "no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine",
    ]
    .get(usize::from(number));
    word.map_or_else(|| number.to_string(), ToString::to_string)
}

/// Returns the faults of a run: `one power loss and two timeouts`.
pub fn spent(faults: &Faults) -> String {
    match phrases(faults, spelled) {
        none if none.is_empty() => "the order of events alone".to_owned(),
        some => prose_list(some, "and"),
    }
}

/// Returns the faults of a run for a table: `3 crashes and late messages`.
pub(super) fn needs(faults: &Faults, is_narrow: bool) -> String {
    let mut parts = phrases(faults, |number| number.to_string());
    if is_narrow {
        parts.push("late messages".to_owned());
    }
    if parts.is_empty() {
        "no fault".to_owned()
    } else {
        prose_list(parts, "and")
    }
}

/// Returns what is late, such as `metadata for broker 1`.
pub fn delay(delay: Delay) -> String {
    let name = |node| match node {
        Node::Controller => "the controller".to_owned(),
        Node::Client(_) => "the client".to_owned(),
        Node::ZooKeeper => "ZooKeeper".to_owned(),
        Node::Broker(_) | Node::Voter(_) | Node::Server(_) => node.to_string(),
    };
    match delay {
        Delay::Timer(node, Timer::Checkpoint(_)) => format!("the high watermark checkpoint of {node}"),
        Delay::Timer(node, Timer::FetchBackoff(_)) => format!("the next fetch of {node}"),
        Delay::Client(_) => "a request of the client".to_owned(),
        Delay::Timer(node, Timer::Propose(_) | Timer::LookAgain(_)) => format!("the next ISR request of {node}"),
        Delay::Timer(node, Timer::Continue(..)) => format!("a thread of {node}"),
        Delay::Timer(node, timer) => format!("a timer of {} ({timer})", name(node)),
        Delay::Connection(Lane::Fetch(_), Node::Broker(one), Node::Broker(other)) => {
            format!("a fetch between brokers {one} and {other}")
        }
        Delay::Connection(Lane::Metadata, broker @ Node::Broker(_), _)
        | Delay::Connection(Lane::Metadata, _, broker) => format!("metadata for {broker}"),
        Delay::Connection(Lane::Alter(_), Node::Controller, broker)
        | Delay::Connection(Lane::Alter(_), broker, Node::Voter(_) | Node::ZooKeeper) => {
            format!("an ISR request of {broker}")
        }
        Delay::Connection(Lane::Control, Node::Controller, broker)
        | Delay::Connection(Lane::Control, broker, Node::Voter(_)) => format!("a heartbeat of {broker}"),
        Delay::Connection(Lane::Channel, one, other) if one == other => format!("the controller's request to {one}"),
        Delay::Connection(_, one, other) => format!("a message between {} and {}", name(one), name(other)),
    }
}

/// Returns how long a harm lasts: `until the next write`.
pub(super) fn until(relief: Relief) -> &'static str {
    match relief {
        Relief::Settling => "until the cluster has settled",
        Relief::Timeout => "until a timeout",
        Relief::NextWrite => "until the next write",
        Relief::Restart => "until the stopped brokers return",
        Relief::Undecided => "for an undecided time, because the cluster never settles",
    }
}

/// Returns `one more crash`.
pub(crate) fn further_crashes(number: u8) -> String {
    format!("{} more {}", spelled(number), noun(Fault::Kill, number))
}

/// Returns a fault budget: `up to 2 crashes`. A long list is only counted.
pub(crate) fn budget(faults: &Faults) -> String {
    const KINDS_NAMED: usize = 4;
    let mut kinds = phrases(faults, |number| number.to_string());
    let of_consumers = faults.consumer_kill.saturating_add(faults.consumer_pause);
    kinds.extend((of_consumers > 0).then(|| counted(of_consumers, "consumer failure")));
    match kinds.len() {
        0 => "no faults".to_owned(),
        1..=KINDS_NAMED => format!("up to {}", prose_list(kinds, "and")),
        many => format!("{many} kinds of faults"),
    }
}

/// Describes the KRaft controllers, unless there is only one that never fails.
pub(super) fn quorum(scenario: &Scenario) -> Option<String> {
    match &scenario.control {
        Control::Kraft { controllers } if controllers.len() > 1 => Some(counted(controllers.len(), "controller")),
        Control::KraftCombined { nodes } => Some(counted(nodes.len(), "combined node")),
        Control::Kraft { .. } | Control::ZooKeeper { .. } => None,
    }
}

/// Says which field gives a scenario without clients a producer for its first topic.
pub(crate) fn how_to_add_producer(scenario: &Scenario) -> Option<String> {
    let topic = &scenario.topics.first()?.name;
    Some(format!(
        "To get a producer, add `clients: [Producer(id: \"p\", topic: {topic:?}, acks: All, records: 2)]` to the file."
    ))
}

pub fn control_plane(scenario: &Scenario) -> &'static str {
    match scenario.control {
        Control::ZooKeeper { .. } if scenario.migration.is_some() => "migrating to KRaft",
        Control::ZooKeeper { .. } => "ZooKeeper",
        Control::Kraft { .. } | Control::KraftCombined { .. } => "KRaft",
    }
}

/// Returns `Kafka 4.3 (KRaft) without the fix of KIP-101`. A release with changed rules never has its plain name.
pub fn release(scenario: &Scenario) -> String {
    let control = control_plane(scenario);
    let mut text = match (plane(&scenario.preset), scenario.preset.split_once('-')) {
        (Some(_), Some((_, version))) => format!("Kafka {} ({control})", scenario.exact_version().unwrap_or(version)),
        _ => format!(
            "Kafka ({control}) with the {}",
            preset(&scenario.preset).map_or("", |rules| rules.about)
        ),
    };
    let stock = Scenario {
        switches: Default::default(),
        ..scenario.clone()
    };
    let mut changed = scenario.switches.clone();
    changed.retain(|switch, _| switch_of(scenario, switch) != switch_of(&stock, switch));
    if !changed.is_empty()
        && let Some(bug) = crate::diagnosis::known::named(&scenario.name)
        && bug.is_turned_off(scenario)
    {
        changed.retain(|switch, _| !bug.fix().contains_key(switch));
        text += &match bug.status {
            Status::SafeguardRemoved => format!(" without the safeguard {}", prose_list(bug.fix().into_keys(), "and")),
            _ => format!(" without the fix of {}", bug_name(&bug.name)),
        };
        text += if changed.is_empty() { "" } else { "," };
    }
    let switches = changed.iter().map(|(switch, value)| match switch.as_str() {
        RECOVERY_SWITCH => format!("{UNCLEAN_RECOVERY}={value} (a proposal)"),
        _ => format!("{switch}={value}"),
    });
    let others = scenario
        .broker_presets
        .iter()
        .map(|(broker, preset)| format!("broker {broker} on {preset}"));
    match prose_list(switches.chain(others), "and") {
        none if none.is_empty() => text,
        changes => format!("{text} with {changes}"),
    }
}

/// Returns the replicas and the settings that decide about a loss: `3 replicas`, `acks=all` and `min.insync.replicas=2`.
pub fn settings(scenario: &Scenario) -> Vec<String> {
    let topics = scenario.topics.iter();
    let replicas: BTreeSet<u64> = topics.map(|topic| scenario.replication_of(topic)).collect();
    let mut parts = Vec::new();
    if replicas.last() != Some(&(scenario.brokers.len() as u64)) {
        parts.push(counted(scenario.brokers.len(), "broker"));
    }
    parts.extend((!replicas.is_empty()).then(|| counted(joined(replicas, "/"), "replica")));
    let racks: BTreeSet<&String> = scenario
        .brokers
        .iter()
        .filter_map(|id| scenario.racks.get(id))
        .collect();
    if has_rack_faults(scenario)
        && let Some(first) = parts.first_mut()
    {
        *first += &format!(" in {}", counted(racks.len(), "rack"));
        match &scenario.control {
            Control::ZooKeeper { .. } => parts.push("ZooKeeper assumed to survive".to_owned()),
            Control::Kraft { controllers } if controllers.iter().all(|id| !scenario.racks.contains_key(id)) => {
                parts.push("controllers assumed in a further site".to_owned())
            }
            Control::Kraft { .. } | Control::KraftCombined { .. } => {}
        }
    }
    let keys = [
        "acks",
        "min.insync.replicas",
        "unclean.leader.election.enable",
        "flush.messages",
    ];
    let values = keys.map(|key| corrected(&format!("{key}="), scenario));
    parts.extend(values.into_iter().filter(|setting| !setting.ends_with('=')));
    let of_producers = scenario.clients.iter().flat_map(|client| match client {
        Client::Producer {
            idempotent: Some(is_on),
            ..
        } => vec![(IDEMPOTENCE.to_owned(), is_on.to_string())],
        _ => client.properties().unwrap_or_default(),
    });
    let named: BTreeSet<_> = of_producers
        .filter(|(key, _)| key == IDEMPOTENCE || key == IN_FLIGHT)
        .collect();
    parts.extend(named.iter().map(|(key, value)| format!("{key}={value}")));
    parts
}

/// Returns the switches of a scenario as the end of a list: `, elr=on`.
pub fn switches(scenario: &Scenario) -> String {
    let all = scenario.switches.iter();
    all.map(|(switch, value)| format!(", {switch}={value}")).collect()
}

/// Returns `model of Kafka 4.4 (KRaft), 3 replicas, acks=all, min.insync.replicas=2`.
pub fn cluster(scenario: &Scenario) -> String {
    format!("model of {}, {}", release(scenario), settings(scenario).join(", "))
}

/// Whether a scenario sets `min.insync.replicas` for a release without it.
pub(super) fn predates_minimum(scenario: &Scenario) -> bool {
    scenario.preset == "zk-0.8.1" && values_of(scenario, "min.insync.replicas").any(|value| value != "1")
}

fn values_of(scenario: &Scenario, key: &str) -> impl Iterator<Item = String> {
    let of_topics = scenario.topics.iter().filter_map(move |topic| topic.config.get(key));
    of_topics.chain(scenario.settings.get(key)).map(ToString::to_string)
}

/// Whether a scenario enables unclean elections under a KRaft controller that performs them only on request.
pub(super) fn ignores_unclean_setting(scenario: &Scenario) -> bool {
    !matches!(scenario.control, Control::ZooKeeper { .. })
        && switch_of(scenario, "unclean_setting").as_deref() == Some("off")
        && values_of(scenario, "unclean.leader.election.enable").any(|value| value == "true")
}
