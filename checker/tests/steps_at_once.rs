//! A search that takes steps at once covers the whole graph of small worlds: under each preset, fault and switch.

mod whole;

use std::ops::ControlFlow;

use checker::cluster::{answers_a_fetch, interned, search};
use checker::properties::{REGISTERED, STEP};
use checker::reduction::{Class, Obstacle, Steps, Unsupported, shortened};
use checker::watch::Watch;
use models::Kafka;
use models::config::{Config, TimeModel};
use models::message::{Command, Msg};
use models::rules::{Features, Switch, is_readable, preset};
use models::state::slots::{Slot, Value};
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, Node, Partition};
use models::terms::{Control, Lane};
use models::world::settle::settled;
use sim_core::trace::perform;
use sim_core::{Action, Input, Instance, Offer, Registered, Scratch};
use sim_search::engine::{BfsOptions, SearchVerdict};
use sim_search::interned::reduction::AtOnce;
use sim_search::interned::{Interned, InternedSystem};
use sim_search::search::Search;

use crate::coordinators::{CLASSIC, CONSUMER};
use whole::{Counts, Difference, compare, reader};

const STATES_MAX: usize = 200_000;

fn world(features: Features, faults: &[(Fault, u8)]) -> Config {
    let mut config = Config::small(features, 2, 1);
    config.faults = faults
        .iter()
        .fold(Faults::default(), |all, (fault, left)| all.with(*fault, *left));
    config
}

fn rules(name: &str) -> Features {
    preset(name).expect("a preset").features
}

/// The newest rules with the fix of `forgotten-proposal`, without which two classes are left out.
fn rules_of_all_classes() -> Features {
    Features {
        proposal_kept: Switch::On,
        ..rules("kraft-4.4")
    }
}

fn reduced(config: &Config) -> Interned<'_, Kafka> {
    let steps = Steps::new(config, REGISTERED).expect("a KRaft cluster without a clock");
    interned(config, REGISTERED, STEP).with_steps_at_once(Box::new(steps))
}

#[track_caller]
fn covers(config: &Config, what: &str) -> Counts {
    compare(&reduced(config), STATES_MAX).unwrap_or_else(|difference| panic!("{what}: {difference:?}"))
}

#[test]
fn steps_at_once_commute_under_each_preset() {
    for name in [
        "kraft-3.3",
        "kraft-3.7",
        "kraft-3.9",
        "kraft-4.0",
        "kraft-4.4",
        "hw-truncation",
        "kip-101",
        "kip-279",
        "kip-320",
    ] {
        for fault in [Fault::Kill, Fault::Expiry] {
            let counts = covers(&world(rules(name), &[(fault, 1)]), &format!("{name} {fault}"));
            assert!(counts.stored * 2 < counts.all, "{name} {fault}: {counts:?}");
        }
    }
}

#[test]
fn steps_at_once_commute_with_coordinators_and_their_clients() {
    use crate::coordinators::{group, idempotent, transaction};
    for (name, config) in [
        ("group, kill", group(&[CLASSIC], 0, Fault::Kill)),
        ("group, expiry", group(&[CONSUMER], 0, Fault::Expiry)),
        ("transaction, expiry", transaction(Fault::Expiry)),
        ("idempotent, kill", idempotent(Fault::Kill)),
    ] {
        let counts = covers(&config, name);
        println!("{name} {counts:?}");
        assert!(counts.stored < counts.all, "{name}: {counts:?}");
    }
}

#[test]
fn steps_at_once_commute_with_each_fault() {
    for &fault in Fault::ALL {
        let faults = match fault {
            // A broken connection is checked together with a timeout.
            Fault::Reset | Fault::Late => vec![(fault, 1), (Fault::Expiry, 1)],
            // These are part of the combinations above.
            Fault::Kill | Fault::Expiry => continue,
            // These need a world of their own.
            Fault::PowerAll | Fault::Admin | Fault::Snapshot | Fault::Store => continue,
            // A search takes no steps at once with these.
            Fault::FullDisk | Fault::Damage | Fault::Shorten | Fault::RemoveFile => continue,
            Fault::SpoilFile | Fault::Restore | Fault::Roll => continue,
            Fault::RackPower | Fault::RackWipe | Fault::RackCut => continue,
            _ => vec![(fault, 1)],
        };
        covers(&world(rules_of_all_classes(), &faults), &format!("{faults:?}"));
    }
}

#[test]
fn steps_at_once_commute_while_metadata_is_delayed() {
    for faults in [
        [(Fault::Expiry, 1), (Fault::Pause, 1)],
        [(Fault::Kill, 1), (Fault::Cut, 1)],
        [(Fault::Kill, 1), (Fault::SlowDisk, 1)],
    ] {
        let mut config = Config::small(rules("kraft-4.4"), 2, 0);
        config.faults = world(rules("kraft-4.4"), &faults).faults;
        covers(&config, &format!("{faults:?}"));
    }
}

#[test]
#[ignore = "slow"]
fn steps_at_once_commute_under_each_value_of_each_switch() {
    let newest = rules("kraft-4.4");
    for (name, values) in Features::values() {
        for value in values.into_iter().filter(|_| is_readable(Control::Kraft, name)) {
            let mut features = newest;
            features.set(name, value).expect("a value of the switch");
            if features != newest {
                covers(&world(features, &[(Fault::Kill, 1)]), &format!("{name}={value}"));
            }
        }
    }
}

#[test]
fn steps_at_once_commute_with_commands_that_remove_replicas() {
    let mut config = world(rules("kraft-4.4"), &[(Fault::Kill, 1), (Fault::Admin, 1)]);
    let topic = config.partitions[0].topic;
    config.admin.push(Command::DeleteTopic(topic));
    covers(&config, "deletion");
    let mut config = Config::small(rules("kraft-4.4"), 3, 1);
    config.faults = Faults::default().with(Fault::Admin, 2);
    let [one, two, three] = [1, 2, 3].map(BrokerId);
    config.partitions[0].assignment = [one, two].into_iter().collect();
    let target = [three, two].into_iter().collect();
    config.admin.push(Command::Reassign(Partition(0), target));
    config.admin.push(Command::CancelReassignment(Partition(0)));
    covers(&config, "reassignment");
}

#[test]
fn steps_at_once_commute_with_a_lower_minimum_isr() {
    let mut config = world(rules("kraft-4.4"), &[(Fault::Kill, 1), (Fault::Admin, 1)]);
    let topic = config.partitions[0].topic;
    config.admin.push(Command::SetMinIsr {
        topic: Some(topic),
        values: vec![(topic, 1)],
    });
    compare(&reduced(&config), 2 * STATES_MAX).expect("a reduced search covers all states");
}

#[test]
fn steps_at_once_commute_with_reads_that_take_two_steps() {
    let mut config = world(rules("kip-320"), &[(Fault::Kill, 1)]);
    config.clients.push(reader());
    compare(&reduced(&config), 5 * STATES_MAX).expect("a reduced search covers all states");
}

#[test]
fn steps_at_once_commute_where_a_round_trip_is_one_step() {
    let config = world(rules("kraft-4.4"), &[(Fault::Kill, 1)]);
    let coarse = reduced(&config).with_round_trips(answers_a_fetch);
    compare(&coarse, STATES_MAX).expect("a reduced search covers all round trips");
}

#[test]
fn a_missing_rule_is_found_with_steps_at_once_too() {
    for (switch, fault) in [("hw_min_isr", Fault::Kill), ("isr_epoch_start", Fault::Power)] {
        let mut features = rules("kraft-4.4");
        features.set(switch, "off").expect("a value of the switch");
        let config = world(features, &[(fault, 1)]);
        let found = |space: &Interned<'_, Kafka>| {
            let report = search(&BfsOptions::default(), space, &mut |_| ControlFlow::Continue(()));
            match report.expect("the search writes no file").verdict {
                SearchVerdict::Violated { property, trace } => (property, trace),
                other => panic!("{switch}: {other:?}"),
            }
        };
        let (property, shortest) = found(&interned(&config, REGISTERED, STEP));
        let (also, trace) = found(&reduced(&config));
        assert_eq!(also, property, "{switch}");
        let watch = Watch::new(&settled(&config), REGISTERED, STEP);
        let short = shortened(&config, &watch, &trace, 1_000).expect("the trace replays to the violation");
        assert_eq!(short.violation.property, property, "{switch}");
        let steps = [shortest, short.decisions, trace].map(|decisions| decisions.len());
        assert!(steps.is_sorted(), "{switch}: {steps:?}");
    }
}

/// Answers the metadata requests of clients at once. The answer depends on the metadata that the broker has received.
struct Hasty;

impl AtOnce<Kafka> for Hasty {
    fn is_source(&self, slot: Slot) -> bool {
        matches!(slot, Slot::Queue(Node::Client(_), Node::Broker(_), Lane::Client))
    }

    fn reads(&self, offer: &Offer<Kafka>) -> Option<Vec<Slot>> {
        let (_, input) = offer.steps.first()?;
        matches!(input, Input::Received { msg: Msg::Who(_), .. }).then(|| vec![Slot::Faults])
    }

    fn holds(&self, _offer: &Offer<Kafka>, _values: &[&Value]) -> bool {
        true
    }
}

/// Sends the batches of clients at once.
struct Sending;

impl AtOnce<Kafka> for Sending {
    fn is_source(&self, slot: Slot) -> bool {
        matches!(slot, Slot::Client(_))
    }

    fn reads(&self, offer: &Offer<Kafka>) -> Option<Vec<Slot>> {
        matches!(offer.action, Action::Command(..)).then(|| vec![Slot::Faults])
    }

    fn holds(&self, _offer: &Offer<Kafka>, _values: &[&Value]) -> bool {
        true
    }
}

#[test]
fn a_search_begins_after_the_steps_at_once_of_the_initial_state() {
    let config = world(rules("kraft-4.4"), &[(Fault::Kill, 1)]);
    let space = interned(&config, &[], &[]).with_steps_at_once(Box::new(Sending));
    let (_, fingerprint) = space.initial();
    let decisions = space.decisions(&[]);
    let mut world = settled(&config);
    assert_ne!(world.fingerprint(), fingerprint);
    for decision in &decisions {
        perform(&mut world, decision, &mut Scratch::default()).expect("each step is possible");
    }
    assert_eq!(world.fingerprint(), fingerprint);

    let report =
        search(&BfsOptions::default(), &space, &mut |_| ControlFlow::Continue(())).expect("it writes no files");
    let plain = Search::breadth_first().run(&InternedSystem::new(&space));
    assert_eq!((report.states, report.digest), (plain.states as u64, plain.digest));
}

#[test]
fn the_comparison_finds_steps_that_do_not_commute() {
    let config = world(rules("kraft-4.4"), &[(Fault::Kill, 1)]);
    let space = interned(&config, REGISTERED, STEP).with_steps_at_once(Box::new(Hasty));
    let difference = compare(&space, STATES_MAX).expect_err("an answer depends on earlier metadata");
    assert_ne!(difference, Difference::TooLarge);
}

#[test]
fn a_class_is_left_out_if_a_property_reads_what_it_changes() {
    let config = world(rules_of_all_classes(), &[(Fault::Kill, 1)]);
    let all = Steps::new(&config, REGISTERED).expect("a KRaft cluster without a clock");
    assert_eq!((all.classes(), all.obstacles()), (Class::ALL, &[][..]));
    let of_lives = Registered {
        name: "of-lives",
        claim: "Reads the state of a process.",
        instances: |_| {
            vec![Instance {
                name: "of-lives",
                slots: vec![Slot::Life(BrokerId(1))],
                check: Box::new(|_, _| Ok(())),
            }]
        },
    };
    let some = Steps::new(&config, &[of_lives]).expect("a KRaft cluster without a clock");
    assert_eq!(some.obstacles(), [Obstacle::Property("of-lives")]);
    let left_out = Class::ALL.iter().filter(|class| !some.classes().contains(class));
    assert_eq!(left_out.collect::<Vec<_>>(), [&Class::Unfenced, &Class::Registration]);
}

#[test]
fn worlds_with_another_control_plane_or_a_clock_have_no_steps_at_once() {
    let unsupported = |change: fn(&mut Config)| {
        let mut config = world(rules("kraft-4.4"), &[]);
        change(&mut config);
        Steps::new(&config, REGISTERED).err()
    };
    assert_eq!(
        unsupported(|config| config.pace = TimeModel::Clock),
        Some(Unsupported::Clock)
    );
    let zookeeper = unsupported(|config| config.control = Control::ZooKeeper { ensemble: 3 });
    assert_eq!(zookeeper, Some(Unsupported::ZooKeeper));
    assert_eq!(
        unsupported(|config| config.control = Control::Quorum),
        Some(Unsupported::Quorum)
    );
}
