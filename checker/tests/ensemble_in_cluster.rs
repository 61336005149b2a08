//! `ensemble-agreement` holds while servers stop and start. It fails where it must, and without the rule that it
//! depends on.

use checker::properties::REGISTERED;
use models::World;
use models::config::Config;
use models::consensus::net::{self, Layer};
use models::consensus::zab::{self, Rules};
use models::rules::{Features, Switch};
use models::state::slots::{Slot, Value};
use models::terms::faults::Faults;
use models::terms::ids::{BrokerId, ServerId};
use models::terms::{Control, Event};
use models::world::settle::{settle, settled};
use sim_core::{Action, Failure, Scratch};

/// Three brokers and three servers of ZooKeeper, without a clock.
fn cluster(rules: Rules) -> Config {
    let mut config = Config::small(Features::ZK_3_9, 3, 1);
    config.control = Control::ZooKeeper { ensemble: 3 };
    config.faults = Faults::unlimited();
    config.ensemble = Some(zab::Config {
        servers: 3,
        rules,
        faults: net::Faults::entries(0),
        client: Layer::Absent,
    });
    config
}

fn judge(world: &World<'_>) -> Result<(), Failure> {
    let property = REGISTERED.iter().find(|property| property.name == "ensemble-agreement");
    let instances = (property.expect("it is registered").instances)(world.config());
    assert_eq!(instances.len(), 3, "it looks at each server");
    instances.iter().try_for_each(|instance| {
        let values: Vec<&Value> = instance.slots.iter().map(|slot| world.get(*slot)).collect();
        (instance.check)(world.config(), &values)
    })
}

/// A server is down while a broker dies, and then returns.
fn misses_something(config: &Config) -> World<'_> {
    let mut world = settled(config);
    let mut scratch = Scratch::default();
    for event in [
        Event::KillZooKeeper(ServerId(1)),
        Event::Kill(BrokerId(1)),
        Event::StartZooKeeper(ServerId(1)),
        Event::Start(BrokerId(1)),
    ] {
        let offer = world.find(&Action::Environment(event)).expect("it is possible");
        world.apply_default(&offer, &mut scratch);
        settle(&mut world, &mut scratch);
    }
    world
}

#[test]
fn a_server_that_comes_back_is_brought_to_the_same_tree() {
    assert_eq!(judge(&misses_something(&cluster(Rules::ALL_ON))), Ok(()));
    let rules = Rules {
        sync_before_broadcast: Switch::Off,
        ..Rules::ALL_ON
    };
    let failure = judge(&misses_something(&cluster(rules))).expect_err("it never got what it missed");
    assert_eq!(failure.about, "server 1");
}

#[test]
fn a_tree_that_the_transactions_do_not_make_is_noticed() {
    let config = cluster(Rules::ALL_ON);
    let mut world = settled(&config);
    let at = world.index(Slot::ZkServer(ServerId(2)));
    let mut values = world.values().to_vec();
    match &mut values[at] {
        Value::ZkServer(server) => server.tree.controller = None,
        other => panic!("the slot holds {other:?}"),
    }
    world.set_values(values);
    assert_eq!(judge(&world).expect_err("broker 1 is the controller").about, "server 2");
}
