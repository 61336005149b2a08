//! Members join and leave groups in a cluster, and get the partitions that Kafka's assignors give them.
//!
//! `assignors/results.json` has results of the unit tests of Kafka 4.3.0, one in each line. `assignors/histories.json` has random
//! histories with the results of the classes of 4.4.0. Ties depend on random member ids, so a history lists each possible result.

use std::collections::{BTreeMap, BTreeSet};

use models::coordinator::group::assignor::Assignor;
use serde::Deserialize;
use sim_cluster::Cluster;
use sim_cluster::applications::ConsumerSettings;
use sim_core::Span;
use sim_formats::build::build_session;
use sim_tools::command::steps::ConsumerChange;

use super::coordinators::one_broker;

/// The partitions of each member, by topic.
type Owners = BTreeMap<String, BTreeMap<String, BTreeSet<u32>>>;

#[derive(Deserialize)]
struct Case {
    id: String,
    assignor: String,
    protocol: String,
    topics: BTreeMap<String, u32>,
    steps: Vec<Change>,
    /// The possible owners after all steps.
    either: Option<Vec<Vec<Owners>>>,
}

#[derive(Deserialize)]
struct Change {
    /// The topics of each new member. `*` stands for all.
    #[serde(default)]
    join: BTreeMap<String, Vec<String>>,
    #[serde(default)]
    leave: Vec<String>,
    expect: Option<Expected>,
}

/// The result of a step. Without a field, the assignment must only be balanced.
#[derive(Deserialize)]
struct Expected {
    owns: Option<Owners>,
    sizes: Option<BTreeMap<String, BTreeMap<String, usize>>>,
    /// Members joined by `+`, a topic or `all`, and their number of partitions together.
    together: Option<Vec<(String, String, usize)>>,
    /// No member both gets and loses partitions.
    #[serde(default)]
    sticky: bool,
}

/// Returns the owners after each step.
fn history(case: &Case) -> Vec<Owners> {
    let topics = case.topics.iter();
    let topics: Vec<(&str, u32)> = topics.map(|(name, count)| (name.as_str(), *count)).collect();
    let scenario = one_broker(
        "kraft-4.4",
        &topics,
        "",
        r#"Run(command: "kafka-consumer-groups --describe --group g")"#,
    );
    let built = build_session(&scenario).expect("it is small");
    let mut cluster = Cluster::open(&built, &scenario, 0);
    let assignor = Assignor::named(&case.assignor).expect("Kafka has it");
    let step = |change: &Change| {
        for member in &change.leave {
            assert!(cluster.change_consumer(member, ConsumerChange::Close));
        }
        for (member, topics) in &change.join {
            let mut settings = ConsumerSettings::new(member, "g", "");
            settings.topics = if topics == &["*"] {
                case.topics.keys().cloned().collect()
            } else {
                topics.clone()
            };
            (settings.assignor, settings.auto_commit) = (assignor, None);
            if case.protocol == "consumer" {
                settings = settings.with_remote(assignor);
            }
            cluster.start_consumer(member, settings).expect("the topics exist");
        }
        cluster.wait(Span::from_s(20));
        let mut owners = Owners::new();
        for member in cluster.consumers() {
            let owned = owners.entry(member.to_owned()).or_default();
            for partition in cluster.partitions_of(member) {
                owned.entry(partition.topic).or_default().insert(partition.partition.0);
            }
        }
        owners
    };
    case.steps.iter().map(step).collect()
}

fn flat<'o>(owners: &'o Owners, member: &str) -> BTreeSet<(&'o str, u32)> {
    let topics = owners.get(member).into_iter().flatten();
    topics
        .flat_map(|(topic, numbers)| numbers.iter().map(|number| (topic.as_str(), *number)))
        .collect()
}

fn check(case: &Case, expected: &Expected, before: &Owners, owners: &Owners) {
    let id = &case.id;
    let all: Vec<_> = owners.keys().map(|member| flat(owners, member)).collect();
    if let Some(owns) = &expected.owns {
        assert_eq!(owners, owns, "{id}");
    } else if let Some(sizes) = &expected.sizes {
        let size = |owned: &BTreeMap<String, BTreeSet<u32>>| {
            owned.iter().map(|(topic, all)| (topic.clone(), all.len())).collect()
        };
        let found: BTreeMap<_, _> = owners
            .iter()
            .map(|(member, owned)| (member.clone(), size(owned)))
            .collect();
        assert_eq!(&found, sizes, "{id}");
    } else if let Some(together) = &expected.together {
        for (members, wanted, count) in together {
            let owned = members.split('+').flat_map(|member| flat(owners, member));
            assert_eq!(
                owned.filter(|(topic, _)| wanted == "all" || topic == wanted).count(),
                *count,
                "{id}"
            );
        }
    } else {
        let (total, sizes) = (case.topics.values().sum::<u32>() as usize, || {
            all.iter().map(BTreeSet::len)
        });
        let different: BTreeSet<_> = all.iter().flatten().collect();
        assert_eq!((sizes().sum(), different.len()), (total, total), "{id}");
        assert!(sizes().max() <= sizes().min().map(|least| least + 1), "{id}");
        for (member, now) in owners.keys().zip(&all).filter(|_| expected.sticky) {
            let earlier = flat(before, member);
            assert!(now.is_subset(&earlier) || now.is_superset(&earlier), "{id}");
        }
    }
}

fn cases(lines: &str) -> impl Iterator<Item = Case> {
    lines
        .lines()
        .map(|line| serde_json::from_str(line).expect("each line is a case"))
}

#[test]
fn all_assignors_agree_with_the_unit_tests_of_kafka() {
    for case in cases(include_str!("assignors/results.json")) {
        let mut before = Owners::new();
        for (change, owners) in case.steps.iter().zip(history(&case)) {
            check(
                &case,
                change.expect.as_ref().expect("each step has a result"),
                &before,
                &owners,
            );
            before = owners;
        }
    }
}

#[test]
fn the_sticky_assignors_agree_with_kafka_in_random_histories() {
    for case in cases(include_str!("assignors/histories.json")) {
        let (found, possible) = (history(&case), case.either.expect("a history has results"));
        assert!(possible.contains(&found), "{}: {found:?}", case.id);
    }
}
