//! Tests that a world which grows later equals a world with all room from the start, under every control plane and any faults.

use models::config::roster::Roster;
use models::config::{
    BrokerConfig, ClientConfig, ClientKind, Config, Creation, PartitionConfig, ProducerConfig, TimeModel,
};
use models::consensus::net::Layer;
use models::consensus::raft::rules::Rules;
use models::consensus::{net, zab};
use models::message::{Command, InitialMetadata};
use models::rules::Features;
use models::state::slots::{Slot, Value};
use models::terms::faults::Faults;
use models::terms::ids::{BrokerId, ClientId, ControllerId, Node, Partition, RecordId, TopicIndex};
use models::terms::{Acks, Control, Event};
use models::world::{authority, latency};
use models::{Kafka, World};
use sim_core::trace::{Decision, perform};
use sim_core::{Action, Harmless, Purpose, Scratch, Shared, Span, Stream, Timed};

const NEW_BROKER: BrokerId = BrokerId(4);

/// Returns three brokers under each control plane.
fn planes() -> Vec<(&'static str, Config)> {
    let timed = |features, control| Config {
        pace: TimeModel::Clock,
        control,
        faults: Faults::unlimited(),
        ..Config::small(features, 3, 0)
    };
    let quorum = |controllers: [u32; 3]| Config {
        quorum: Some(Roster::new(
            &controllers.map(ControllerId),
            &[1, 2, 3].map(BrokerId),
            Rules::NEWEST,
        )),
        ..timed(Features::KRAFT_4_3, Control::Quorum)
    };
    let zookeeper = |features| timed(features, Control::ZooKeeper { ensemble: 3 });
    let ensemble = |features| Config {
        ensemble: Some(zab::Config {
            servers: 3,
            rules: zab::Rules::ALL_ON,
            faults: net::Faults::entries(0),
            client: Layer::Absent,
        }),
        ..zookeeper(features)
    };
    let old = models::rules::preset("zk-2.5").expect("it is a release").features;
    vec![
        ("controller", timed(Features::KRAFT_4_3, Control::Kraft)),
        ("quorum", quorum([101, 102, 103])),
        ("combined", quorum([1, 2, 3])),
        ("tree", zookeeper(Features::ZK_3_9)),
        ("tree of 2.5", zookeeper(old)),
        ("ensemble", ensemble(Features::ZK_3_9)),
        ("ensemble of 2.5", ensemble(old)),
    ]
}

fn ids(ids: &[u32]) -> models::terms::ids::Brokers {
    ids.iter().copied().map(BrokerId).collect()
}

/// Appends one thing to a configuration, and returns the commands that use it.
fn enlarge(config: &mut Config, stage: usize) -> Vec<Action<Kafka>> {
    let order = |command| Action::Command(Node::Controller, command);
    match stage {
        0 => {
            config.topics.push(config.topics[0].clone());
            config
                .partitions
                .push(PartitionConfig::new(TopicIndex(1), 0, ids(&[1, 2])));
            vec![order(Command::CreateTopic(TopicIndex(1)))]
        }
        1 => {
            let mut added = PartitionConfig::new(TopicIndex(0), 1, ids(&[3, 2, 1]));
            added.birth = Creation::Added;
            config.partitions.push(added);
            vec![order(Command::AddPartitions(TopicIndex(0), 2))]
        }
        2 => {
            config.partitions[1].may_move_to(&ids(&[3]));
            vec![order(Command::Reassign(Partition(1), ids(&[3, 2])))]
        }
        3 => {
            let producer = ProducerConfig {
                partition: Partition(1),
                acks: Acks::All,
                batches: 0,
                batch_records: 1,
                retries: 0,
            };
            config.clients.push(ClientConfig {
                name: "later".to_owned(),
                kind: ClientKind::Producer(producer),
            });
            let send = Command::Send {
                partition: Partition(1),
                records: [RecordId(1)].into_iter().collect(),
                acks: Acks::All,
                retries: 1,
                knowledge: InitialMetadata::Fresh,
            };
            vec![Action::Command(Node::Client(ClientId(1)), send)]
        }
        _ => {
            let features = config.controller;
            config.brokers.push(BrokerConfig {
                id: NEW_BROKER,
                features,
            });
            if let Some(roster) = &mut config.quorum {
                assert!(roster.add_observer(NEW_BROKER));
            }
            config.partitions[0].may_move_to(&[NEW_BROKER]);
            vec![Action::Environment(Event::Start(NEW_BROKER))]
        }
    }
}

/// A world that grows, and a world with all room that repeats each of its decisions.
struct Twins<'c> {
    name: String,
    growing: Timed<'c, Kafka>,
    roomy: World<'c>,
    lots: Stream,
}

impl Twins<'_> {
    fn repeat(&mut self, action: &Action<Kafka>) {
        let decision = Decision::performed(action, &self.growing.scratch);
        let repeated = perform(&mut self.roomy, &decision, &mut Scratch::default());
        assert_eq!(repeated, Ok(()), "{}: {action}", self.name);
    }

    fn perform(&mut self, action: &Action<Kafka>) {
        let offer = self.growing.world.find(action).expect("it is possible");
        self.growing.perform(&offer, &mut Harmless);
        self.repeat(action);
    }

    /// Lets up to so many actions happen within this time.
    fn wait(&mut self, actions: usize, span: Span) {
        let end = self.growing.now() + span;
        for _ in 0..actions {
            let Some(action) = self.growing.advance(end, &mut Harmless) else {
                return self.growing.wait_until(end);
            };
            self.repeat(&action);
        }
    }

    /// Lets a random fault begin or end, and then a few or many actions happen.
    fn disturb(&mut self) {
        let mut offers = Vec::new();
        self.growing.world.enabled(&mut offers);
        let events = offers.into_iter().filter_map(|offer| match offer.action {
            Action::Environment(event) => Some(event),
            _ => None,
        });
        // Cuts outnumber all other events.
        let wants_cut = self.lots.pick(&[true, false, false, false]) == Some(&true);
        let is_cut = |event: &Event| matches!(event, Event::Cut(..) | Event::CutOneWay(..) | Event::Heal(..));
        let events: Vec<Event> = events.filter(|event| is_cut(event) == wants_cut).collect();
        let event = *self.lots.pick(&events).expect("some event is always possible");
        self.perform(&Action::Environment(event));
        let actions = *self.lots.pick(&[0, 2, 5, 12, 30, 200]).expect("there are some");
        self.wait(actions, Span::from_s(20));
    }

    fn grow(&mut self, larger: &Config) {
        let (known, moved) = (self.growing.world.slots().len(), self.growing.world.moved_to(larger));
        self.growing.grow(Shared::new(larger.clone()));
        self.assert_equal(&moved);
        for place in known..self.growing.world.slots().len() {
            match self.growing.world.slots()[place] {
                Slot::Replica(id, partition) => self.perform(&Action::Environment(Event::AddReplica(id, partition))),
                Slot::Client(id) => self.perform(&Action::Environment(Event::AddClient(id))),
                Slot::Life(id) => self.perform(&Action::Environment(Event::AddBroker(id))),
                _ => {}
            }
        }
    }

    fn assert_equal(&self, other: &World<'_>) {
        assert_eq!(self.growing.world.slots().len(), other.slots().len());
        for (slot, value) in other.slots().iter().zip(other.values()) {
            match (self.growing.world.get(*slot), value) {
                // A broker that loses power counts as lossy until it registers, even if it has only unused logs.
                (Value::Ledger(own), Value::Ledger(ledger)) => other.config().all_partitions().for_each(|id| {
                    assert_eq!(own.promises(id), ledger.promises(id), "{}: {id}", self.name);
                }),
                (own, value) => assert_eq!(own, value, "{}: {slot}", self.name),
            }
        }
    }
}

/// Runs a cluster that grows in these stages, with so many faults before each. Returns its last metadata.
fn run((name, small): &(&str, Config), stages: &[usize], faults: usize, seed: u64) -> models::metadata::Cluster {
    let mut whole = small.clone();
    stages.iter().for_each(|stage| drop(enlarge(&mut whole, *stage)));
    let mut twins = Twins {
        name: format!("{name}, stages {stages:?}, seed {seed}"),
        growing: Timed::new(World::new(small), seed, latency),
        roomy: World::new(&whole),
        lots: Stream::new(seed, Purpose::Faults),
    };
    for (_, id) in small.quorum.iter().flat_map(Roster::separate) {
        twins.perform(&Action::Environment(Event::StartController(id)));
    }
    for id in small.broker_ids() {
        twins.perform(&Action::Environment(Event::Start(id)));
    }
    twins.wait(usize::MAX, Span::from_s(6));
    twins.perform(&Action::Command(Node::Controller, Command::CreateTopic(TopicIndex(0))));
    let mut config = small.clone();
    for (at, stage) in stages.iter().enumerate() {
        twins.wait(60, Span::from_s(1));
        (0..faults).for_each(|_| twins.disturb());
        let commands = enlarge(&mut config, *stage);
        twins.grow(&config);
        commands.iter().for_each(|command| twins.perform(command));
        if at + 1 == stages.len() {
            twins.assert_equal(&twins.roomy);
        }
        twins.wait(usize::MAX, Span::from_ms(if faults == 0 { 3_000 } else { 10 }));
    }
    (0..faults).for_each(|_| twins.disturb());
    twins.assert_equal(&twins.roomy);
    authority(&twins.growing.world).clone()
}

/// The number of seeds. `GROWTH_SEEDS` asks for more.
fn seeds() -> std::ops::Range<u64> {
    0..std::env::var("GROWTH_SEEDS").map_or(8, |seeds| seeds.parse().expect("it is a number"))
}

#[test]
fn growing_later_equals_having_the_room_from_the_start() {
    for plane in planes() {
        for seed in seeds() {
            run(&plane, &[0, 1, 2, 3], 3, seed);
        }
    }
}

#[test]
fn a_broker_that_is_added_equals_one_that_has_not_started_yet() {
    for plane in planes() {
        for seed in seeds() {
            run(&plane, &[4], 6, seed);
        }
    }
}

#[test]
fn a_grown_cluster_uses_its_new_room() {
    for plane in planes() {
        let cluster = run(&plane, &[4, 0, 1, 2, 3], 0, 0);
        let replicas = |at| cluster.partition(Partition(at)).map(|state| state.replicas.clone());
        assert_eq!(replicas(1), Some(ids(&[3, 2])), "{}", plane.0);
        assert_eq!(replicas(2), Some(ids(&[3, 2, 1])), "{}", plane.0);
        assert!(cluster.is_active(NEW_BROKER), "{}", plane.0);
    }
}
