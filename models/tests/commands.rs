//! Tests of operator commands, with both control planes.

use models::config::Config;
use models::message::Command;
use models::rules::Features;
use models::terms::ids::{Node, TopicIndex};
use models::terms::{Control, TopicSettings};
use models::world::authority;
use models::world::settle::{settle, settled};
use sim_core::{Action, Scratch};

#[test]
fn a_topic_that_does_not_exist_gets_no_settings() {
    let planes = [
        (Features::KRAFT_4_3, Control::Kraft),
        (Features::ZK_3_9, Control::ZooKeeper { ensemble: 3 }),
    ];
    for (features, control) in planes {
        let mut config = Config::small(features, 3, 1);
        config.control = control;
        config.topics[0].exists = false;
        config.clients.clear();
        let (mut world, mut scratch) = (settled(&config), Scratch::default());
        let alter = Command::AlterTopic(TopicIndex(0), TopicSettings::STOCK);
        let offer = world.find(&Action::Command(Node::Controller, alter));
        world.apply_default(&offer.expect("an operator may give any command"), &mut scratch);
        settle(&mut world, &mut scratch);
        assert_eq!(authority(&world).topic(TopicIndex(0)), None, "{control:?}");
    }
}
