//! A timed run and a search have the same model, so the same steps end in the same state under both drivers.
//!
//! The drivers choose other orders of messages, and only a timed run has heartbeats. So the test lets the cluster settle after
//! each step, and compares what Kafka's users and its later elections can see.

use models::World;
use models::config::TimeModel;
use models::message::{Command, InitialMetadata};
use models::state::broker::{Life, Stage};
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, ClientId, LeaderEpoch, Node, Partition, RecordId};
use models::terms::{Acks, Event};
use models::world::authority;
use models::world::settle::{next_harmless, settle};
use proptest::prelude::*;
use proptest::sample::select;
use sim_cluster::Cluster;
use sim_core::{Action, Scratch};
use sim_formats::build::{build, names};
use sim_formats::scenario::load::load;
use sim_formats::scenario::schema::Scenario;

const PARTITION: Partition = Partition(0);

/// Releases with their control planes.
const CLUSTERS: [(&str, &str); 9] = [
    ("zk-0.10", "ZooKeeper(ensemble: 1)"),
    ("zk-2.1", "ZooKeeper(ensemble: 1)"),
    ("zk-2.8", "ZooKeeper(ensemble: 1)"),
    ("zk-3.9", "ZooKeeper(ensemble: 1)"),
    ("kraft-3.3", "Kraft(controllers: [101])"),
    ("kraft-3.9", "Kraft(controllers: [101])"),
    ("kraft-4.1", "Kraft(controllers: [101])"),
    ("kraft-4.4", "Kraft(controllers: [101])"),
    ("kraft-4.4", "Kraft(controllers: [101, 102, 103])"),
];

/// What happens to a cluster. A step that is not possible in the current state does nothing.
#[derive(Clone, Copy, Debug)]
enum Step {
    Write(Acks),
    Event(Event),
    /// The broker starts, and is stopped after it has loaded its logs, but before it is unfenced.
    StopDuringStart(BrokerId),
}

/// The part of a cluster's state that does not depend on the order of harmless steps.
#[derive(Debug, PartialEq)]
struct Settled {
    leader: Option<BrokerId>,
    leader_epoch: Option<LeaderEpoch>,
    isr: Vec<BrokerId>,
    elr: Vec<BrokerId>,
    brokers: Vec<BrokerState>,
}

#[derive(Debug, PartialEq)]
struct BrokerState {
    stage: Stage,
    is_live: bool,
    has_clean_marker: bool,
    log: Vec<(RecordId, Option<LeaderEpoch>)>,
    /// Only that of a leader that runs, because the drivers write checkpoints at other moments.
    high_watermark: Option<u32>,
}

fn life<'w>(world: &'w World<'_>, id: BrokerId) -> &'w Life {
    let Value::Life(life) = world.get(Slot::Life(id)) else {
        panic!("broker {id} has no process")
    };
    life
}

fn sorted(ids: &[BrokerId]) -> Vec<BrokerId> {
    let mut ids = ids.to_vec();
    ids.sort_unstable();
    ids
}

fn state_of(world: &World<'_>) -> Settled {
    let metadata = authority(world);
    let partition = metadata.partition(PARTITION).unwrap();
    // Before KIP-320, the last fetch of a stopping follower can return it to the ISR for a moment, which costs a further epoch.
    let has_fencing = world.config().rules(BrokerId(1)).fetch_epoch().is_on();
    let comparable = |epoch| has_fencing.then_some(epoch);

    let broker = |id| {
        let life = life(world, id);
        let Value::Log(log) = world.get(Slot::Log(id, PARTITION)) else {
            panic!("broker {id} has no log")
        };
        let records = log.records(log.start(), log.end());
        BrokerState {
            stage: life.stage,
            is_live: metadata.is_live(id),
            has_clean_marker: life.clean_marker.is_some(),
            log: records.map(|(_, record, epoch)| (record, comparable(epoch))).collect(),
            high_watermark: (life.is_up() && partition.leader == Some(id)).then(|| log.high_watermark().0),
        }
    };

    Settled {
        leader: partition.leader,
        leader_epoch: comparable(partition.leader_epoch),
        isr: sorted(&partition.isr),
        elr: sorted(&partition.elr),
        brokers: world.config().broker_ids().map(broker).collect(),
    }
}

trait Driver {
    fn state(&self) -> &World<'_>;
    /// Returns false if the event is not possible.
    fn cause(&mut self, event: Event) -> bool;
    fn write(&mut self, acks: Acks);
    /// Delivers one message, or fires one timer.
    fn advance(&mut self);
    fn come_to_rest(&mut self);

    fn take(&mut self, step: Step) {
        let world = self.state();
        let has_leader = state_of(world).leader.is_some_and(|id| life(world, id).is_up());
        let has_pause = world.config().broker_ids().any(|id| life(world, id).timers.is_frozen());

        match step {
            // Only a client with a clock gives up on a request that gets no response.
            Step::Write(_) if has_pause || !has_leader => {}
            Step::Write(acks) => self.write(acks),
            // Before KIP-320, a fetch from before the pause can return a follower to the ISR. A search lets it arrive that late.
            Step::Event(Event::Pause(id)) if !world.config().rules(id).fetch_epoch().is_on() => {}
            // A paused process handles no signal.
            Step::Event(Event::Stop(id)) if life(world, id).timers.is_frozen() => {}
            Step::Event(event) => drop(self.cause(event)),
            // With ZooKeeper, nothing unfences a broker.
            Step::StopDuringStart(_) if world.config().has_zookeeper() => {}
            Step::StopDuringStart(id) => {
                if self.cause(Event::Start(id)) {
                    while life(self.state(), id).stage != Stage::Loaded {
                        self.advance();
                    }
                    assert!(self.cause(Event::Stop(id)));
                }
            }
        }
        self.come_to_rest();
    }
}

impl Driver for Cluster<'_> {
    fn state(&self) -> &World<'_> {
        self.world()
    }

    fn cause(&mut self, event: Event) -> bool {
        self.inject(event)
    }

    fn write(&mut self, acks: Acks) {
        self.send(("t", 0), "value", acks, 0).unwrap();
    }

    fn advance(&mut self) {
        self.step().unwrap();
    }

    fn come_to_rest(&mut self) {
        assert!(self.settle());
    }
}

/// The world of a search, in which each choice is the harmless one.
struct Search<'c> {
    world: World<'c>,
    scratch: Scratch<models::Kafka>,
    records: u32,
}

impl Search<'_> {
    fn perform(&mut self, action: &Action<models::Kafka>) -> bool {
        let Some(offer) = self.world.find(action) else {
            return false;
        };
        self.world.apply_default(&offer, &mut self.scratch);
        true
    }
}

impl Driver for Search<'_> {
    fn state(&self) -> &World<'_> {
        &self.world
    }

    fn cause(&mut self, event: Event) -> bool {
        self.perform(&Action::Environment(event))
    }

    fn write(&mut self, acks: Acks) {
        self.records += 1;
        let send = Command::Send {
            partition: PARTITION,
            records: [RecordId(self.records)].into_iter().collect(),
            acks,
            retries: 0,
            knowledge: InitialMetadata::Fresh,
        };
        assert!(self.perform(&Action::Command(Node::Client(ClientId(0)), send)));
    }

    fn advance(&mut self) {
        let mut offers = Vec::new();
        self.world.enabled(&mut offers);
        self.world
            .apply_default(next_harmless(&offers).unwrap(), &mut self.scratch);
    }

    fn come_to_rest(&mut self) {
        settle(&mut self.world, &mut self.scratch);
    }
}

fn scenario((release, control): (&str, &str), min_isr: u8) -> Scenario {
    let text = format!(
        r#"(name: "one-model", release: "{release}", control: {control}, brokers: [1, 2, 3],
            settings: {{"auto.leader.rebalance.enable": false}},
            topics: [(name: "t", assignment: [[1, 2, 3]],
                      config: {{"min.insync.replicas": {min_isr}, "unclean.leader.election.enable": false}})],
            clients: [Producer(id: "p", topic: "t", records: 0, acks: All, retries: 0)],
            faults: (kill: 20, stop: 20, pause: 20, wipe: 20))"#
    );
    let loaded = load("one-model.ron", text.as_bytes(), &names());
    loaded.map_err(|problems| problems[0].to_string()).unwrap().scenario
}

fn check(cluster: (&str, &str), min_isr: u8, steps: &[Step]) {
    let scenario = scenario(cluster, min_isr);
    let with_clock = build(&scenario, Some(TimeModel::Clock)).unwrap();
    let without_clock = build(&scenario, Some(TimeModel::Free)).unwrap();
    let mut timed = Cluster::open(&with_clock, &scenario, 0);
    let mut search = Search {
        world: without_clock.initial(),
        scratch: Scratch::default(),
        records: 0,
    };

    for (index, step) in steps.iter().enumerate() {
        timed.take(*step);
        search.take(*step);
        let so_far = &steps[..=index];
        assert_eq!(
            state_of(timed.state()),
            state_of(search.state()),
            "{cluster:?}, {min_isr}, {so_far:?}"
        );
    }
}

fn steps() -> impl Strategy<Value = Vec<Step>> {
    let broker = || (1..=3_u32).prop_map(BrokerId);
    let event = |event: fn(BrokerId) -> Event| broker().prop_map(move |id| Step::Event(event(id)));
    let step = prop_oneof![
        3 => select(vec![Acks::All, Acks::Leader]).prop_map(Step::Write),
        2 => event(Event::Kill),
        2 => event(Event::Stop),
        4 => event(Event::Start),
        1 => event(Event::Wipe),
        1 => event(Event::Pause),
        2 => event(Event::Resume),
        2 => broker().prop_map(Step::StopDuringStart),
    ];
    prop::collection::vec(step, 4..16)
}

proptest! {
    // `PROPTEST_CASES` and `PROPTEST_RNG_SEED` give more runs and other ones.
    #![proptest_config(ProptestConfig {
        cases: 256,
        rng_seed: prop::test_runner::RngSeed::Fixed(0),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn the_same_steps_end_in_the_same_state(cluster in select(&CLUSTERS[..]), min_isr in 1..=2_u8, steps in steps()) {
        check(cluster, min_isr, &steps);
    }
}

#[test]
fn a_stop_during_the_start_is_unclean_under_both_drivers() {
    let stop = |id| Step::Event(Event::Stop(BrokerId(id)));
    let start = Step::Event(Event::Start(BrokerId(2)));
    let steps = [
        Step::Write(Acks::All),
        stop(3),
        stop(2),
        Step::StopDuringStart(BrokerId(2)),
        stop(1),
        start,
    ];
    for cluster in &CLUSTERS[7..] {
        check(*cluster, 2, &steps);
    }
}
