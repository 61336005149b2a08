//! Proptest strategies for scenarios, their workloads and their fault budgets. Clusters are small: few bugs need a
//! large one, and a small one is easy to read.
//!
//! All strategies shrink towards fewer brokers, replicas, records and faults, and towards the newest preset. They need
//! the feature `proptest`.
//!
//! ```
//! use proptest::prelude::*;
//! use scenarios::arbitrary::{Size, scenarios};
//! use scenarios::testing::check_seeds;
//!
//! proptest! {
//! #    #![proptest_config(ProptestConfig::with_cases(2))]
//!     # /*
//!     #[test]
//!     # */
//!     fn no_small_cluster_loses_a_record(scenario in scenarios(Size::default())) {
//!         check_seeds(&scenario, 0..4);
//!     }
//! }
//! # no_small_cluster_loses_a_record();
//! ```

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use models::terms::faults::Fault;
use proptest::collection::vec;
use proptest::prelude::{Just, Strategy};
use proptest::sample::{select, subsequence};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::{Acks, Bounds, Client, Control, Faults, NEWEST_PRESET, Scenario, Topic};
use sim_tools::ids::{NodeId, PartitionIndex};

use crate::testing::seeds::GENERATED;

/// The topic of every scenario.
const TOPIC: &str = "t";
/// The controller of every scenario.
const CONTROLLER: NodeId = NodeId(101);
/// Maximum number of steps in a run. It suffices to spend every budget below.
const STEPS_MAX: u64 = 1_000;

/// Limits for the size of scenarios.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Size {
    /// Number of brokers. A partition has at most as many replicas.
    pub brokers: RangeInclusive<u32>,
    /// Number of partitions of the single topic.
    pub partitions: RangeInclusive<u32>,
    /// Number of records of all producers together.
    pub records: RangeInclusive<u32>,
    /// Maximum number of faults of each kind.
    pub faults: Faults,
    /// Presets. Failures shrink to the first one.
    pub presets: Vec<&'static str>,
}

impl Default for Size {
    /// 1 to 4 brokers, 1 or 2 partitions, 1 to 3 records, and the newest preset. The budget has at most two of each
    /// process fault by which a correct cluster never loses a record.
    fn default() -> Self {
        let faults = Faults {
            kill: 2,
            stop: 1,
            reset: 1,
            late: 2,
            expiry: 2,
            ..Faults::default()
        };
        Self {
            brokers: 1..=4,
            partitions: 1..=2,
            records: 1..=3,
            faults,
            presets: vec![NEWEST_PRESET],
        }
    }
}

/// Returns the control plane that a preset needs.
fn control(preset: &str) -> Control {
    if preset.starts_with("zk-") {
        return Control::ZooKeeper {
            ensemble: 1,
            protocol: None,
            session: None,
        };
    }
    Control::kraft([CONTROLLER.0])
}

/// Returns the fixes of the known defects of KRaft that these faults can show: `late-registration` and `forgotten-proposal`.
fn fixes(preset: &str, faults: &Faults) -> BTreeMap<String, ConfigValue> {
    let switches = [("registration_order", faults.late), ("proposal_kept", faults.expiry)];
    let needed = switches
        .into_iter()
        .filter(|(_, budget)| *budget > 0 && preset.starts_with("kraft-"));
    needed
        .map(|(switch, _)| (switch.to_owned(), ConfigValue::Text("on".to_owned())))
        .collect()
}

/// Generates scenarios of this size. The loader accepts them, and the simulator can build them.
///
/// Their `switches` fix two known defects of Kafka, which would let a test fail now and then. Clear them to find these, too.
pub fn scenarios(size: Size) -> impl Strategy<Value = Scenario> {
    let faults = faults(size.faults);
    let cluster = (size.brokers, size.partitions)
        .prop_flat_map(|(brokers, partitions)| (Just(brokers), topic(brokers, partitions)));
    let records = size.records;
    let rest = cluster.prop_flat_map(move |(brokers, topic)| {
        let partitions = u32::try_from(topic.partition_count()).expect("a small topic has few partitions");
        (Just(brokers), Just(topic), workload(partitions, records.clone()))
    });
    (rest, faults, select_first(size.presets)).prop_map(|((brokers, topic, clients), faults, preset)| Scenario {
        preset: preset.to_owned(),
        topics: vec![topic],
        clients,
        switches: fixes(preset, &faults),
        faults,
        bounds: Bounds {
            steps: Some(STEPS_MAX),
            ..Bounds::default()
        },
        ..Scenario::new(GENERATED, control(preset), 1..=brokers)
    })
}

/// Generates one or two producers, and sometimes a consumer, on a topic `t` with this many partitions. The producers
/// share the records. They use `acks=all`, because other settings do not guarantee durability.
fn workload(partitions: u32, records: RangeInclusive<u32>) -> impl Strategy<Value = Vec<Client>> {
    let batches = vec((0..partitions, 1..=2_u32), 1..=2);
    let consumer = proptest::option::weighted(0.25, Just(()));
    (records, batches, consumer).prop_map(|(records, mut producers, consumer)| {
        producers.truncate(records as usize);
        let (count, mut left) = (producers.len() as u32, records);
        let mut clients = Vec::new();
        for (at, (partition, batch)) in (1..).zip(producers) {
            let share = if at == count { left } else { left / (count - at + 1) };
            left -= share;
            // Partial batches are not modelled.
            let batch = if share.is_multiple_of(batch) { batch } else { 1 };
            clients.push(producer(at, partition, share, batch));
        }
        clients.extend(consumer.map(|()| Client::consumer("reader", TOPIC)));
        clients
    })
}

fn producer(number: u32, partition: u32, records: u32, batch: u32) -> Client {
    Client::Producer {
        id: format!("p{number}"),
        topic: TOPIC.to_owned(),
        partition: Some(PartitionIndex(partition)),
        acks: Acks::All,
        records,
        idempotent: None,
        retries: None,
        timeout: None,
        batch: (batch > 1).then_some(batch),
    }
}

/// Generates budgets with at most the faults of `most`, and with any of its operator commands in their order.
pub fn faults(most: Faults) -> impl Strategy<Value = Faults> {
    let admin = most.admin.clone();
    let count = admin.len();
    let commands = subsequence(admin, 0..=count);
    let is_drawn = |fault: &Fault| most.number(*fault) > 0 || fault.is_drawn_without_budget();
    let kinds: Vec<Fault> = Fault::ALL.iter().copied().filter(is_drawn).collect();
    let numbers: Vec<_> = kinds.iter().map(|fault| 0..=most.number(*fault)).collect();
    (numbers, commands).prop_map(move |(numbers, admin)| {
        let mut faults = Faults {
            admin,
            ..Faults::default()
        };
        for (fault, number) in kinds.iter().zip(numbers) {
            faults.number_mut(*fault).into_iter().for_each(|field| *field = number);
        }
        faults
    })
}

/// Generates the topic `t`. Its replicas are on any of the brokers, in any order, and can satisfy its
/// `min.insync.replicas`.
fn topic(brokers: u32, partitions: u32) -> impl Strategy<Value = Topic> {
    let ids: Vec<NodeId> = (1..=brokers).map(NodeId).collect();
    (1..=brokers).prop_flat_map(move |replicas| {
        let row = subsequence(ids.clone(), replicas as usize).prop_shuffle();
        (vec(row, partitions as usize), 1..=replicas).prop_map(|(assignment, min_isr)| Topic {
            name: TOPIC.to_owned(),
            assignment: Some(assignment),
            partitions: None,
            replication: None,
            config: [("min.insync.replicas".to_owned(), ConfigValue::Int(i64::from(min_isr)))].into(),
        })
    })
}

/// Selects one of these names. Shrinks to the first one.
fn select_first(names: Vec<&'static str>) -> impl Strategy<Value = &'static str> {
    assert!(!names.is_empty(), "a scenario needs a preset");
    select(names)
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use models::rules::PRESETS;
    use proptest::prelude::*;
    use proptest::strategy::ValueTree;
    use proptest::test_runner::TestRunner;
    use sim_formats::build::{build, names};
    use sim_formats::scenario::load::{check, load, to_ron};
    use sim_formats::scenario::schema::{Faults, Scenario};
    use sim_text::input::diagnostic::Severity;

    use super::{NEWEST_PRESET, Size, scenarios};
    use crate::testing::seeds::FailureReason;
    use crate::testing::{Subject, try_seeds};

    /// Returns all presets, newest first.
    fn presets() -> Vec<&'static str> {
        let others = PRESETS
            .iter()
            .map(|preset| preset.name)
            .filter(|name| *name != NEWEST_PRESET);
        std::iter::once(NEWEST_PRESET).chain(others).collect()
    }

    fn any_size() -> Size {
        Size {
            presets: presets(),
            ..Size::default()
        }
    }

    /// Applies every simplification that is offered.
    fn simplest(size: Size) -> Scenario {
        let mut tree = scenarios(size)
            .new_tree(&mut TestRunner::deterministic())
            .expect("nothing is filtered");
        while tree.simplify() {}
        tree.current()
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(48))]

        #[test]
        fn every_scenario_is_accepted_and_its_settled_cluster_builds(scenario in scenarios(any_size())) {
            let wrong = check(&scenario, &names()).into_iter().find(|problem| problem.severity == Severity::Error);
            prop_assert_eq!(wrong, None);
            let built = build(&scenario, None).map_err(|why| TestCaseError::fail(why.to_string()))?;
            prop_assert!(built.config.is_finite());
            prop_assert_eq!(built.initial().slots().len(), built.initial().values().len());
        }

        #[test]
        fn every_scenario_is_read_as_it_was_written(scenario in scenarios(any_size())) {
            let loaded = load("arbitrary.ron", to_ron(&scenario).as_bytes(), &names());
            prop_assert_eq!(loaded.map(|loaded| loaded.scenario), Ok(scenario));
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(24))]

        #[test]
        fn clusters_under_the_newest_rules_stay_clean(scenario in scenarios(Size::default()), first in 0..1_000_u64) {
            let out = Path::new(env!("CARGO_MANIFEST_DIR")).join("out").join("arbitrary");
            let tried = try_seeds(&Subject::from(&scenario), first..first + 6, &out);
            prop_assert!(tried.is_ok(), "{}", tried.expect_err("it is not ok"));
        }
    }

    /// Control for the test above: the same clusters, seeds and budgets suffice to find a known bug.
    #[test]
    fn clusters_under_the_oldest_rules_do_not() {
        let size = Size {
            brokers: 2..=4,
            presets: vec!["hw-truncation"],
            ..Size::default()
        };
        let (strategy, mut runner) = (scenarios(size), TestRunner::deterministic());
        let out = Path::new(env!("CARGO_MANIFEST_DIR")).join("out").join("oldest");
        let violated = (0..100).any(|_| {
            let scenario = strategy.new_tree(&mut runner).expect("nothing is filtered").current();
            let failed = try_seeds(&Subject::from(&scenario), 0..30, &out).err();
            failed.is_some_and(|failed| matches!(failed.why, FailureReason::Violated(_)))
        });
        assert!(
            violated,
            "truncation to the high watermark loses no record of a hundred small clusters"
        );
    }

    #[test]
    fn failures_shrink_to_one_broker_one_record_and_no_fault() {
        let smallest = simplest(any_size());
        assert_eq!(smallest.brokers.len(), 1);
        assert_eq!(smallest.faults, Faults::default());
        assert_eq!(smallest.preset, presets()[0]);
        assert_eq!(smallest.clients.len(), 1, "{:?}", smallest.clients);
    }
}
