//! Settles a cluster with a clock by running it from a cold start. These steps are no part of a trace.

use models::control::kraft::quorum::Roster;
use models::message::Command;
use models::state::slots::Value;
use models::terms::actions::Event;
use models::terms::ids::{Node, TopicIndex};
use models::world::clock;
use models::world::start_state::{self, Preparation};
use models::{Kafka, World, latency};
use sim_core::{Action, Harmless, Offer, Timed};

use super::Built;
use super::Stillness;
use super::times::SETTLE_MAX;
use crate::scenario::schema::Start;

impl Built {
    /// The cluster with a clock at step 1, at the time at which it has settled.
    ///
    /// The seed decides the latency of messages. A script has a fixed latency, so that its first state does not depend
    /// on the seed.
    pub fn timed(&self, seed: u64) -> Timed<'_, Kafka> {
        self.start_in(World::new(&self.config), seed)
    }

    /// Like [`Built::timed`], with a new world of this configuration.
    pub(crate) fn start_in<'c>(&self, world: World<'c>, seed: u64) -> Timed<'c, Kafka> {
        let (brokers, clients) = self.first;
        let mut timed = Timed::new(world, seed, latency);
        if self.start == Start::Cold {
            return timed;
        }
        for (_, id) in self.config.quorum.iter().flat_map(Roster::separate) {
            order(&mut timed, &Action::Environment(Event::StartController(id)));
        }
        for id in self.config.broker_ids().take(brokers) {
            order(&mut timed, &Action::Environment(Event::Start(id)));
        }
        settle(&mut timed);
        for (index, topic) in self.config.topics.iter().enumerate() {
            if topic.exists {
                let create = Command::CreateTopic(TopicIndex(index as u16));
                order(&mut timed, &Action::Command(Node::Controller, create));
            }
        }
        settle(&mut timed);
        for id in self.config.client_ids().take(clients) {
            order(&mut timed, &Action::Command(Node::Client(id), Command::Refresh));
        }
        settle(&mut timed);
        let mut start = Preparing(timed);
        start_state::prepare(&mut start);
        start.0
    }
}

/// A cluster with a clock that is brought into its start state.
struct Preparing<'c>(Timed<'c, Kafka>);

impl Preparation for Preparing<'_> {
    fn world(&self) -> &World<'_> {
        &self.0.world
    }

    fn set_values(&mut self, values: Vec<Value>) {
        self.0.world.set_values(values);
    }

    fn perform(&mut self, offer: &Offer<Kafka>) {
        clock::perform(&mut self.0, offer, &mut Harmless);
    }

    fn settle(&mut self) {
        settle(&mut self.0);
    }
}

fn order(timed: &mut Timed<'_, Kafka>, action: &Action<Kafka>) {
    let offer = timed
        .world
        .find(action)
        .expect("a settling cluster can be started, given topics and asked");
    clock::perform(timed, &offer, &mut Harmless);
}

fn settle(timed: &mut Timed<'_, Kafka>) {
    let mut stillness = Stillness::of(timed);
    let end = timed.now() + SETTLE_MAX;
    while !stillness.is_settled(timed) {
        assert!(
            timed.now() < end,
            "the cluster does not settle: something happens again and again"
        );
        let until = stillness.ask_again(timed);
        match clock::advance(timed, until, &mut Harmless, &mut |_, _| None) {
            Some(_) => stillness.note(timed),
            None => timed.wait_until(until),
        }
    }
}
