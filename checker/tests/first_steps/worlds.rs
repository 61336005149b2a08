//! Random small worlds, and the comparison of the values that properties see in them.

use checker::cluster::{at_rest, interned, observe};
use checker::properties::{Entry, PROPERTIES};
use checker::reduction::{FirstSteps, Steps};
use models::Kafka;
use models::config::{ClientConfig, ClientKind, Config, ConsumerConfig, Control, PartitionConfig, Reset, Wants};
use models::message::{Acks, Command, Election};
use models::rules::{Features, is_readable, preset};
use models::terms::UncleanElection;
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, ClientId, Partition, TopicIndex};
use sim_core::{Purpose, Stream};
use sim_search::interned::{Interned, Missed};

const PRESETS: [&str; 9] = [
    "kraft-4.4",
    "kraft-4.0",
    "kraft-3.9",
    "kraft-3.7",
    "kraft-3.3",
    "kip-320",
    "kip-279",
    "kip-101",
    "hw-truncation",
];

/// Faults that change leaders. Half of all faults of a world are among them.
const COMMON: [Fault; 3] = [Fault::Kill, Fault::Power, Fault::Expiry];

/// A cluster to search.
pub struct Case {
    pub config: Config,
    /// Whether liveness properties are checked.
    pub has_liveness: bool,
    /// Its description.
    pub words: Vec<String>,
}

/// The search with which steps that go first are compared.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Reference {
    /// The whole graph.
    Whole,
    /// Steps that commute are taken at once. `steps_at_once.rs` holds that reduction to whole graphs.
    Commuting,
}

/// The result of a comparison.
#[derive(Debug)]
pub struct Compared {
    pub all: u64,
    pub stored: u64,
    pub missed: Missed,
}

impl Case {
    /// Returns a cluster with one producer.
    pub fn new(rules: &str, brokers: u8, records: u16, faults: &[Fault]) -> Case {
        let mut config = Config::small(preset(rules).expect("a preset").features, brokers, records);
        let count = |fault: &Fault| faults.iter().filter(|other| *other == fault).count() as u8;
        config.faults = faults
            .iter()
            .fold(Faults::default(), |all, fault| all.with(*fault, count(fault)));
        Case {
            config,
            has_liveness: false,
            words: vec![format!("{rules}, {brokers} brokers, {records} records, {faults:?}")],
        }
    }

    /// Returns the world of a seed. `size` is the maximum sum of its faults, its second record, and its third broker.
    pub fn random(seed: u64, size: u64) -> Case {
        let mut random = Stream::new(seed, Purpose::Faults);
        let mut extra = [0_u8; 3];
        for _ in 0..random.below(size) {
            extra[[0, 0, 1, 2][random.below(4) as usize]] += 1;
        }
        let mut fault = |_| {
            let kinds = if random.below(2) == 0 { &COMMON } else { Fault::ALL };
            *random.pick(kinds).expect("there are faults")
        };
        let mut faults: Vec<Fault> = (0..=extra[0]).map(&mut fault).collect();
        let needs_a_kill = |fault: &Fault| matches!(fault, Fault::Wipe | Fault::Admin | Fault::Snapshot);
        if faults.iter().all(needs_a_kill) {
            faults.push(Fault::Kill);
        }
        let rules = random.pick(&PRESETS).expect("there are presets");
        let mut case = Case::new(rules, 2 + extra[2].min(1), 1 + u16::from(extra[1].min(1)), &faults);
        for (name, one_in, change) in VARIANTS {
            if random.below(*one_in) == 0 {
                change(&mut case);
                case.words.push((*name).to_owned());
            }
        }
        let mut switches = Features::values();
        switches.retain(|(name, _)| is_readable(Control::Kraft, name));
        for _ in 0..random.below(4) {
            let (name, values) = random.pick(&switches).expect("there are switches");
            let value = random.pick(values).expect("a switch has values");
            case.set(name, value);
        }
        case.config.admin.push(match random.below(3) {
            0 => Command::SetMinIsr {
                topic: Some(TopicIndex(0)),
                values: vec![(TopicIndex(0), 1)],
            },
            1 => Command::Elect(Partition(0), Election::Unclean),
            _ => Command::Elect(Partition(0), Election::Preferred),
        });
        case
    }

    /// Sets a switch on all nodes.
    pub fn set(&mut self, name: &str, value: &str) {
        let brokers = self.config.brokers.iter_mut().map(|broker| &mut broker.features);
        for features in brokers.chain([&mut self.config.controller]) {
            features.set(name, value).expect("a value of the switch");
        }
        self.words.push(format!("{name}={value}"));
    }

    /// Returns all properties with which steps go first.
    pub fn properties(&self) -> impl Iterator<Item = &'static Entry> {
        let known = PROPERTIES.iter().filter(|entry| FirstSteps::knows(entry.about.name));
        known.filter(|entry| self.has_liveness || entry.end.is_none())
    }

    /// Returns the world for the reference search.
    pub fn space(&self, reference: Reference) -> Interned<'_, Kafka> {
        let states: Vec<_> = self.properties().filter_map(|entry| entry.states).collect();
        let steps: Vec<_> = self.properties().filter_map(|entry| entry.steps).collect();
        let ends: Vec<_> = self.properties().filter_map(|entry| entry.end).collect();
        let space = interned(&self.config, &states, &steps).resting(at_rest(&ends));
        match reference {
            Reference::Whole => space,
            Reference::Commuting => space.with_steps_at_once(self.at_once()),
        }
    }

    /// Returns the steps that commute.
    pub fn at_once(&self) -> Box<Steps<'_>> {
        let states: Vec<_> = self.properties().filter_map(|entry| entry.states).collect();
        Box::new(Steps::new(&self.config, &states).expect("a KRaft cluster without a clock"))
    }

    /// Returns the rule under test.
    pub fn first_steps(&self) -> Box<FirstSteps<'_>> {
        let names = self.properties().map(|entry| entry.about.name);
        Box::new(FirstSteps::new(&self.config, names).expect("the rule covers this world"))
    }

    /// Returns the world for the reference search without the dead parts of its values.
    pub fn without_dead_parts(&self, reference: Reference) -> Interned<'_, Kafka> {
        let leftovers = self.first_steps().leftovers();
        self.space(reference).without_dead_parts(Box::new(leftovers))
    }

    /// Compares the reference with the same search in which steps go first. `None` if the reference has more than `max_states` states.
    /// Both have no dead parts, so that their values are comparable.
    pub fn compare(&self, reference: Reference, max_states: u64) -> Option<Compared> {
        let space = self.without_dead_parts(reference);
        let all = observe(&space, max_states)?;
        let space = space.with_first_steps(self.first_steps());
        let reduced = observe(&space, u64::MAX).expect("there is no limit");
        Some(Compared {
            all: all.states,
            stored: reduced.states,
            missed: all.missed_by(&reduced),
        })
    }

    fn producer(&mut self) -> &mut models::config::ProducerConfig {
        match &mut self.config.clients[0].kind {
            ClientKind::Producer(producer) => producer,
            _ => panic!("the first client is a producer"),
        }
    }
}

/// The name of a change to a world, the number of worlds of which one has it, and the change.
type Variant = (&'static str, u64, fn(&mut Case));

const VARIANTS: &[Variant] = &[
    ("liveness", 3, |case| case.has_liveness = true),
    ("retry", 5, |case| case.producer().retries = 1),
    ("idempotent", 8, |case| _ = case.config.idempotent.insert(ClientId(0))),
    ("acks=1", 6, |case| case.producer().acks = Acks::Leader),
    ("min ISR 1", 3, |case| case.config.topics[0].settings.min_isr = 1),
    ("unclean", 5, |case| {
        case.config.topics[0].settings.unclean = UncleanElection::Allowed;
    }),
    ("second partition", 16, |case| {
        let replicas = [BrokerId(2), BrokerId(1)].into_iter().collect();
        case.config
            .partitions
            .push(PartitionConfig::new(TopicIndex(0), 1, replicas));
    }),
    ("consumer", 8, |case| {
        case.config.clients.push(ClientConfig {
            name: "reader".to_owned(),
            kind: ClientKind::Consumer(ConsumerConfig {
                partition: Partition(0),
                reset: Reset::Earliest,
                wants: Wants::Records,
                nearby: Default::default(),
            }),
        });
    }),
];
