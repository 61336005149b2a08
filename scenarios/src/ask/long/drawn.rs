//! Draws a cluster with its clients. Its settings promise to keep each acknowledged record through the loss of one disk.

use std::collections::BTreeMap;

use models::config::TimeModel;
use models::levels::Release;
use sim_core::Stream;
use sim_formats::build::build;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::event::{AdminCommand, ElectionKind};
use sim_formats::scenario::schema::{Acks, Client, Control, Latency, Load, Reset, Scenario, Topic, TransactionEnd};
use sim_text::input::time_span::TimeSpan;
use sim_tools::command::steps::Isolation;
use sim_tools::groups::Protocol;
use sim_tools::ids::NodeId;

use super::Adjust;
use crate::diagnosis::case::first_error;

const NAME: &str = "drawn";
const TOPIC: &str = "t";

pub(super) fn one_of<T: Copy>(dice: &mut Stream, items: &[T]) -> T {
    *dice.pick(items).expect("a table is not empty")
}

/// Returns a scenario that stands for the newest release.
pub(super) fn newest() -> Scenario {
    Scenario::new(NAME, Control::kraft([101]), [1, 2, 3])
}

/// Draws a cluster with the release and the kind of control plane of `release`.
pub(super) fn scenario(release: &Scenario, adjust: &Adjust, dice: &mut Stream) -> Scenario {
    let mut drawn = cluster(release, dice);
    let mut clients = clients(drawn.oldest_release(), dice);

    // An old release lacks some kinds of clients, and a setting of the user can rule them out.
    loop {
        drawn.clients.clone_from(&clients);
        let mut adjusted = drawn.clone();
        if adjust(&mut adjusted) && can_run(&adjusted) {
            return adjusted;
        }
        if clients.pop().is_none() || clients.is_empty() {
            return Scenario {
                name: NAME.to_owned(),
                ..release.clone()
            };
        }
    }
}

fn can_run(scenario: &Scenario) -> bool {
    let load = Load {
        rate: 1,
        lasts: TimeSpan::from_micros(1),
        retained: None,
    };
    let loaded = scenario.under_load(load);
    first_error(&loaded).is_none() && build(&loaded, Some(TimeModel::Clock)).is_ok()
}

fn cluster(release: &Scenario, dice: &mut Stream) -> Scenario {
    let brokers: u32 = one_of(dice, &[3, 3, 3, 4, 4, 5, 6, 9]);
    let mut scenario = Scenario {
        preset: release.preset.clone(),
        exact_release: release.exact_release.clone(),
        switches: release.switches.clone(),
        ..Scenario::new(NAME, control(release, dice), 1..=brokers)
    };
    scenario.keep_clean_elections();
    if brokers.is_multiple_of(3) && dice.below(2) == 0 {
        let racks = ["a", "b", "c"].into_iter().cycle();
        scenario.racks = scenario
            .brokers
            .iter()
            .zip(racks)
            .map(|(id, rack)| (*id, rack.to_owned()))
            .collect();
    }

    let replication = one_of(dice, &[3, 3, 3, 4, 5]).min(brokers);
    let minimum = if replication > 3 { one_of(dice, &[2, 3]) } else { 2 };
    let mut topic = Topic::new(TOPIC, [[0; 0]; 0]).with("min.insync.replicas", minimum);
    (topic.assignment, topic.replication) = (None, Some(replication));
    topic.partitions = Some(one_of(dice, &[1, 1, 2, 3, 3, 6, 12, 30]));
    scenario.topics = vec![with_cleanup(topic, dice)];

    scenario.settings = settings(&scenario.control, dice);
    let micros = |micros| TimeSpan::from_micros(micros);
    scenario.latency = Some(Latency {
        base: micros(one_of(dice, &[200, 500, 500, 2_000])),
        jitter: Some(micros(one_of(dice, &[100, 1_000, 5_000]))),
    });
    scenario
}

/// Lets some topics roll their segments often, so that Kafka's own retention or its compaction has work to do.
fn with_cleanup(topic: Topic, dice: &mut Stream) -> Topic {
    let Some(policy) = one_of(
        dice,
        &[
            None,
            None,
            None,
            Some("delete"),
            Some("compact"),
            Some("compact,delete"),
        ],
    ) else {
        return topic;
    };
    topic
        .with("cleanup.policy", policy)
        .with("segment.ms", 60_000)
        .with("retention.ms", 180_000)
}

fn control(release: &Scenario, dice: &mut Stream) -> Control {
    match (&release.control, dice.below(8)) {
        (Control::ZooKeeper { .. }, _) => Control::ZooKeeper {
            ensemble: 3,
            protocol: None,
            session: None,
        },
        (_, 0 | 1) => Control::kraft([101]),
        (_, 2) => Control::kraft(101..=105),
        (_, 3) => Control::KraftCombined {
            nodes: (1..=3).map(NodeId).collect(),
        },
        _ => Control::kraft(101..=103),
    }
}

fn settings(control: &Control, dice: &mut Stream) -> BTreeMap<String, ConfigValue> {
    let session = match control {
        Control::ZooKeeper { .. } => "zookeeper.session.timeout.ms",
        Control::Kraft { .. } | Control::KraftCombined { .. } => "broker.session.timeout.ms",
    };
    let choices: [(&str, &[i64]); 7] = [
        (session, &[6_000, 9_000, 18_000]),
        ("replica.lag.time.max.ms", &[10_000, 30_000]),
        ("leader.imbalance.check.interval.seconds", &[30, 300]),
        ("replica.high.watermark.checkpoint.interval.ms", &[1_000, 5_000]),
        ("min.insync.replicas", &[2]),
        ("offsets.topic.num.partitions", &[1, 3]),
        ("transaction.state.log.num.partitions", &[1, 3]),
    ];
    choices
        .into_iter()
        .map(|(name, values)| (name.to_owned(), one_of(dice, values).into()))
        .collect()
}

/// Draws the clients. Those that the most releases have come first.
fn clients(release: Release, dice: &mut Stream) -> Vec<Client> {
    let topic = || TOPIC.to_owned();
    let producer = |id: &str, idempotent| Client::Producer {
        id: id.to_owned(),
        topic: topic(),
        partition: None,
        acks: Acks::All,
        records: 1,
        idempotent,
        retries: None,
        timeout: None,
        batch: None,
    };
    let mut consumer = Client::consumer("reader", TOPIC);
    if let Client::Consumer { reset, .. } = &mut consumer {
        *reset = Reset::Earliest;
    }
    let mut clients = vec![producer("plain", None), consumer];

    let properties = [
        // Before Kafka 3.0, the default is acks=1, which promises nothing.
        ("acks".to_owned(), ConfigValue::from("all")),
        (
            "linger.ms".to_owned(),
            ConfigValue::from(one_of(dice, &[0_i64, 5, 100])),
        ),
    ];
    let java = Client::KafkaProducer {
        id: "java".to_owned(),
        topic: topic(),
        partition: None,
        records: 1,
        burst: Some(one_of(dice, &[1, 3])),
        properties: properties.into(),
    };
    let newest = if release.major >= 4 {
        Protocol::Consumer
    } else {
        Protocol::default()
    };
    let protocol = one_of(dice, &[Protocol::default(), newest]);
    let member = |id: &str| Client::Member {
        id: id.to_owned(),
        group: "g".to_owned(),
        topic: topic(),
        protocol,
        assignor: None,
        reset: Reset::Earliest,
        isolation: Isolation::ReadCommitted,
        instance: None,
        join_version: None,
        stops: None,
    };
    let transactional = Client::Transactional {
        id: "txn".to_owned(),
        topic: topic(),
        partition: None,
        records: one_of(dice, &[20, 100]),
        ends: vec![TransactionEnd::Commit, TransactionEnd::Commit, TransactionEnd::Abort],
        transactional_id: None,
        reads: None,
        epoch: None,
    };
    let optional = [
        (2, vec![producer("idempotent", Some(true))]),
        (2, vec![java]),
        (4, vec![transactional]),
        (3, vec![member("a"), member("b")]),
    ];
    for (one_in, further) in optional {
        if dice.below(one_in) == 0 {
            clients.extend(further);
        }
    }
    clients
}

/// Draws commands for the first topic that keep its promises: elections of preferred leaders, and moves to as many other replicas.
pub(super) fn commands(scenario: &Scenario, dice: &mut Stream) -> Vec<AdminCommand> {
    let Some(topic) = scenario.topics.first() else {
        return Vec::new();
    };
    let (name, first) = (
        || topic.name.clone(),
        scenario.first_partition.get(&topic.name).copied().unwrap_or(0),
    );
    let mut commands = vec![AdminCommand::Elect {
        topic: name(),
        partition: None,
        kind: ElectionKind::Preferred,
    }];

    let partitions = scenario.partitions_of(topic).clamp(1, 3) as u32;
    for _ in 0..4 {
        let targets = (first..first + partitions).map(|number| {
            let mut brokers = scenario.brokers.clone();
            let replicas = (0..scenario.replication_of(topic).min(brokers.len() as u64))
                .map(|_| brokers.swap_remove(dice.below(brokers.len() as u64) as usize));
            (number.into(), replicas.collect())
        });
        commands.push(AdminCommand::Reassign {
            topic: name(),
            to: targets.collect(),
        });
    }
    commands
}
