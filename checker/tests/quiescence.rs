//! Liveness properties hold after random faults, once the cluster runs without new ones.

use checker::properties::LIVENESS;
use checker::quiescence::{Alone, Ending, Order, let_alone};
use models::config::{ClientKind, Config};
use models::message::Command;
use models::rules::{Features, LongerFollower, Switch, preset};
use models::terms::Control;
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, Partition};
use models::world::settle::settled;
use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Purpose, Scratch, Seeded, Stream};

/// Number of seeds for each preset.
const SEEDS: u64 = 200;
/// Number of actions before the faults end.
const STEPS: usize = 120;
/// One action in this many is a fault, if the budget has one left.
const FAULT_EVERY: u64 = 6;
/// Number of actions to print for a failed run.
const SHOWN: usize = STEPS + 30;

fn config(name: &str, faults: &Faults) -> Config {
    // Up to 2.0.0 a broker can halt for good: see `scenarios/bugs/kafka-7414`.
    let features = Features {
        longer_follower: LongerFollower::Truncate,
        isr_unassigned: Switch::On,
        ..preset(name).expect("a known preset").features
    };
    let mut config = Config::small(features, 3, 2);
    if name.starts_with("zk-") {
        config.control = Control::ZooKeeper { ensemble: 3 };
    }
    config.faults = faults.clone();
    let to = |ids: &[u32]| Command::Reassign(Partition(0), ids.iter().map(|id| BrokerId(*id)).collect());
    config.admin = vec![to(&[2, 3]), to(&[3, 1, 2]), Command::CancelReassignment(Partition(0))];
    if let ClientKind::Producer(producer) = &mut config.clients[0].kind {
        producer.retries = 3;
    }
    config
}

/// Performs one run. Fails with the property that does not hold at the end, and with the actions that led there.
fn run(initial: &World<'_>, seed: u64) -> Result<(), String> {
    let mut world = initial.clone();
    let (mut picks, mut choices) = (
        Stream::new(seed, Purpose::Schedule),
        Stream::new(seed, Purpose::Choices),
    );
    let (mut chooser, mut scratch) = (Seeded(&mut choices), Scratch::default());
    let (mut offers, mut told) = (Vec::new(), Vec::new());
    for _ in 0..STEPS {
        world.enabled(&mut offers);
        let faulty = picks.below(FAULT_EVERY) == 0;
        let fits: Vec<_> = offers.iter().filter(|offer| offer.spends.is_some() == faulty).collect();
        let all = || offers.iter().collect();
        let from: Vec<_> = if fits.is_empty() { all() } else { fits };
        let Some(offer) = picks.pick(&from).map(|offer| (*offer).clone()) else {
            break;
        };
        world.apply(&offer, &mut chooser, &mut scratch);
        told.push(Decision::performed(&offer.action, &scratch));
    }
    let tell = |what: String, told: &[Decision<Kafka>]| {
        let steps: Vec<_> = told
            .iter()
            .take(SHOWN)
            .map(|step| format!("  {} {:?}", step.action, step.choices))
            .collect();
        Err(format!("seed {seed}: {what}\n{}", steps.join("\n")))
    };
    let ending = let_alone(&mut world, &mut scratch, Order::Canonical, |_, scratch, action| {
        told.push(Decision::performed(action, scratch));
        Alone::GoesOn
    });
    if ending == Ending::Rest {
        let broken = LIVENESS.iter().find_map(|property| {
            let failure = (property.check)(&world).err()?;
            Some(format!("{}: {failure}", property.name))
        });
        return broken.map_or(Ok(()), |what| tell(what, &told));
    }
    tell("it does not come to rest".to_owned(), &told)
}

fn check(faults: &Faults) {
    check_under(&["hw-truncation", "kraft-3.9", "kraft-4.3"], faults, "nothing");
    check_under(&["zk-2.5", "zk-3.9"], faults, "nothing");
}

/// Checks each preset. The excused property may fail.
fn check_under(presets: &[&str], faults: &Faults, excused: &str) {
    let excused = format!(": {excused}: ");
    for name in presets.iter().copied() {
        let config = config(name, faults);
        let initial = settled(&config);
        let failed: Vec<_> = (0..SEEDS)
            .filter_map(|seed| run(&initial, seed).err())
            .filter(|what| !what.contains(&excused))
            .collect();
        assert!(failed.is_empty(), "{name}: {} of {SEEDS}; {}", failed.len(), failed[0]);
    }
}

#[test]
#[ignore = "slow"]
fn what_must_come_has_come_after_a_pause_a_kill_and_a_stop() {
    check(
        &Faults::default()
            .with(Fault::Pause, 2)
            .with(Fault::Kill, 1)
            .with(Fault::Stop, 1),
    );
}

#[test]
#[ignore = "slow"]
fn what_must_come_has_come_after_late_messages_and_resets() {
    let faults = Faults::default().with(Fault::Pause, 1).with(Fault::Kill, 2);
    check(&faults.with(Fault::Late, 2).with(Fault::Reset, 2));
}

#[test]
#[ignore = "slow"]
fn what_must_come_has_come_after_cuts_and_stalls() {
    let faults = Faults::default().with(Fault::Cut, 1).with(Fault::CutOneWay, 1);
    check(
        &faults
            .with(Fault::SlowDisk, 1)
            .with(Fault::Pause, 1)
            .with(Fault::Kill, 1),
    );
}

#[test]
#[ignore = "slow"]
fn what_must_come_has_come_after_moves_of_replicas() {
    let faults = Faults::default().with(Fault::Admin, 3).with(Fault::Kill, 2);
    let faults = faults.with(Fault::Pause, 1).with(Fault::Reset, 1);
    check_under(&["hw-truncation", "kraft-3.9"], &faults, "nothing");
    // Under the rule of 4.3, a replacing target can wait for a broker that is being removed: see docs/findings.md.
    check_under(&["kraft-4.3"], &faults, "reassignment-completes");
}

#[test]
#[ignore = "slow"]
fn what_must_come_has_come_after_moves_of_replicas_with_zookeeper() {
    let faults = Faults::default().with(Fault::Admin, 3).with(Fault::Kill, 2);
    let faults = faults.with(Fault::Pause, 1).with(Fault::Reset, 1);
    // A leader that a reassignment removes may never be notified. The request is lost with the controller that sent it,
    // and the next controller sends none to a broker without a replica. Producers there wait for their request timeout,
    // which spends budget here.
    check_under(&["zk-2.5", "zk-3.9"], &faults, "write-answered");
}

/// Returns the failures under 2.5 with ZooKeeper and these faults, for this value of a safeguard.
fn found(switch: &str, value: &str, faults: &Faults) -> Vec<String> {
    let mut config = config("zk-2.5", faults);
    config
        .controller
        .set(switch, value)
        .expect("a switch and a value of it");
    for broker in &mut config.brokers {
        broker.features = config.controller;
    }
    let initial = settled(&config);
    (0..4 * SEEDS).filter_map(|seed| run(&initial, seed).err()).collect()
}

/// Checks that a property fails without the safeguard, and that none fails with it.
fn needs(switch: &str, off: &str, on: &str, faults: &Faults) {
    let (without, with) = (found(switch, off, faults), found(switch, on, faults));
    assert!(!without.is_empty(), "{switch}={off} is not found");
    assert!(with.is_empty(), "{switch}={on}: {} seeds; {}", with.len(), with[0]);
}

#[test]
#[ignore = "slow"]
fn an_order_for_an_earlier_life_stops_a_replica_unless_orders_name_lives() {
    // KIP-380.
    let faults = Faults::default().with(Fault::Stop, 1).with(Fault::Late, 3);
    needs("control_broker_epoch", "off", "on", &faults);
}
