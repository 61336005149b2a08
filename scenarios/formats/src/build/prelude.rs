//! Builds a settled cluster with a clock. These steps are no part of a trace.
//!
//! Handlers start the brokers, create the replicas and send their first fetches. The empty fetches until step 1 are not simulated:
//! the time of the last one is computed. The result equals a simulated start, with the phases of all timers.

use checker::settling::{SettleDetector, window};
use models::config::TimeModel;
use models::config::roster::Roster;
use models::message::Command;
use models::state::slots::Value;
use models::terms::ids::{Node, TopicIndex};
use models::terms::{Event, Timer};
use models::world::start_state::{self, Preparation};
use models::world::{clock, latency};
use models::{Kafka, World};
use sim_core::{Action, Harmless, Instant, Latency, Offer, Span, Timed};

use super::ClusterSetup;
use super::times::SETTLE_MAX;
use crate::scenario::schema::Start;

/// The shortest wait of a fetch that is skipped, in round trips. Shorter ones keep pace with other messages, so their order matters.
const ROUND_TRIPS_MIN: u64 = 10;

const FIRST_REGISTRATION: Instant = Instant::from_us(1_500_000);

/// Returns the time by which an action is postponed in a cluster whose partitions stay empty and idle until the given time.
pub(super) type Skip = fn(&Timed<'_, Kafka>, &Action<Kafka>, Instant) -> Option<Span>;

impl ClusterSetup {
    /// The cluster with a clock at step 1, at the time at which it has settled.
    ///
    /// The seed decides the latency of messages from then on. The first state is the same for all seeds, because a trace begins with it.
    pub fn timed(&self, seed: u64) -> Timed<'_, Kafka> {
        self.start_in(World::new(&self.config), seed)
    }

    /// Like [`ClusterSetup::timed`], with a new world of this configuration.
    pub fn start_in<'c>(&self, world: World<'c>, seed: u64) -> Timed<'c, Kafka> {
        self.start_with(world, seed, empty_fetches)
    }

    pub(super) fn start_with<'c>(&self, world: World<'c>, seed: u64, skip: Skip) -> Timed<'c, Kafka> {
        let (brokers, clients) = self.first;
        if self.start == Start::Cold {
            return Timed::new(world, seed, latency);
        }
        // Without jitter, the first broker or voter becomes the controller, whatever the latency is.
        let mut timed = Timed::new(world, 0, |config, lane| Latency::fixed(latency(config, lane).base_us));
        for (_, id) in self.config.quorum.iter().flat_map(Roster::separate) {
            order(&mut timed, &Action::Environment(Event::StartController(id)));
        }
        for id in self.config.broker_ids().take(brokers) {
            order(&mut timed, &Action::Environment(Event::Start(id)));
        }
        settle(&mut timed, 0, first_start);
        for (index, topic) in self.config.topics.iter().enumerate() {
            if topic.exists {
                let create = Command::CreateTopic(TopicIndex(index as u16));
                order(&mut timed, &Action::Command(Node::Controller, create));
            }
        }
        // Clients only request metadata, so the partitions stay idle while the cluster settles again.
        settle(&mut timed, 1, skip);
        for id in self.config.client_ids().take(clients) {
            order(&mut timed, &Action::Command(Node::Client(id), Command::Refresh));
        }
        settle(&mut timed, 0, skip);
        let mut start = Prelude(timed);
        start_state::prepare(&mut start);
        start.0.set_latency(latency);
        start.0.reseed(seed);
        start.0
    }
}

/// A cluster with a clock that is brought into its start state.
struct Prelude<'c>(Timed<'c, Kafka>);

impl Preparation for Prelude<'_> {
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
        settle(&mut self.0, 0, nothing);
    }
}

fn order(timed: &mut Timed<'_, Kafka>, action: &Action<Kafka>) {
    let offer = timed
        .world
        .find(action)
        .expect("a settling cluster can be started, given topics and asked");
    clock::perform(timed, &offer, &mut Harmless);
}

/// Postpones the first registration of each broker. The costs of a scenario must not change its first state, with which its stored
/// traces and sessions begin.
fn first_start(timed: &Timed<'_, Kafka>, action: &Action<Kafka>, _: Instant) -> Option<Span> {
    let is_early = timed.now() < FIRST_REGISTRATION && matches!(action, Action::Fire(_, Timer::Retry));
    is_early.then(|| FIRST_REGISTRATION.saturating_since(timed.now()))
}

/// Postpones no action.
pub(super) fn nothing(_: &Timed<'_, Kafka>, _: &Action<Kafka>, _: Instant) -> Option<Span> {
    None
}

/// Postpones the end of a waiting fetch by whole periods, to the last one whose next fetch reaches the leader before `idle_until`.
///
/// An empty response and the next fetch overwrite all results of the earlier ones. These are the leader's view of the follower, the
/// moments of its fetches, and the timer.
pub(super) fn empty_fetches(timed: &Timed<'_, Kafka>, action: &Action<Kafka>, idle_until: Instant) -> Option<Span> {
    let times = &timed.world.config().times;
    let is_periodic =
        times.latency == Latency::fixed(times.latency.base_us) && timed.world.config().pace == TimeModel::Clock;
    if !matches!(action, Action::Fire(_, Timer::FetchWait(..))) || !is_periodic {
        return None;
    }
    let round_trip = times.latency.span_max() * 2;
    if times.fetch_wait < round_trip * ROUND_TRIPS_MIN {
        return None;
    }
    let period = times.fetch_wait + round_trip;
    let spare = idle_until.saturating_since(timed.now() + round_trip).as_us();
    let periods = spare.saturating_sub(1).checked_div(period.as_us())?;
    (periods > 0).then(|| period * periods)
}

/// Runs the cluster until it has settled. Afterwards it will settle `again` times before step 1.
fn settle(timed: &mut Timed<'_, Kafka>, again: u64, skip: Skip) {
    let mut stillness = SettleDetector::of(timed);
    let end = timed.now() + SETTLE_MAX;
    while !stillness.is_settled(timed) {
        assert!(
            timed.now() < end,
            "the cluster does not settle: something happens again and again"
        );
        let until = stillness.ask_again(timed);
        let idle_until = stillness.changed() + window(timed) * (1 + again);
        let mut skip = |timed: &Timed<'_, Kafka>, action: &Action<Kafka>| skip(timed, action, idle_until);
        match clock::advance(timed, until, &mut Harmless, &mut skip) {
            Some(_) => stillness.note(timed),
            None => timed.wait_until(until),
        }
    }
}
