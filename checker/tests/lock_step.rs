//! Rules of Kafka that the lock step with its brokers has shown. Each defect is tested without its fix, and with it.

use checker::properties::LIVENESS;
use models::config::{ClientConfig, ClientKind, Config, ConsumerConfig, Reset, Wants};
use models::message::Command;
use models::metadata::{Cluster, PartitionState};
use models::rules::{Features, Switch};
use models::state::broker::{Life, Stage};
use models::state::slots::{Slot, Value};
use models::terms::faults::Faults;
use models::terms::ids::{BrokerEpoch, BrokerId, ClientId, Node, Offset, Partition, TopicIndex};
use models::terms::{Acks, Event, Lane, Timer};
use models::world::settle::{next_harmless, settled};
use models::{Kafka, World};
use sim_core::{Action, Scratch};

const P: Partition = Partition(0);
const ONE: BrokerId = BrokerId(1);
const TWO: BrokerId = BrokerId(2);
const THREE: BrokerId = BrokerId(3);
const WRITE: Action<Kafka> = Action::Command(Node::Client(ClientId(0)), Command::SendNext);

struct Run<'c>(World<'c>);

impl Run<'_> {
    fn perform(&mut self, action: &Action<Kafka>) {
        let offer = self.0.find(action);
        let offer = offer.unwrap_or_else(|| panic!("`{action}` is not possible"));
        self.0.apply_default(&offer, &mut Scratch::default());
    }

    fn happen(&mut self, event: Event) {
        self.perform(&Action::Environment(event));
    }

    /// Performs what happens by itself, except the held action, until the cluster is quiescent or the goal is reached.
    fn run_until(&mut self, held: Option<&Action<Kafka>>, goal: impl Fn(&Self) -> bool) {
        let mut offers = Vec::new();
        for _ in 0..10_000 {
            self.0.enabled(&mut offers);
            offers.retain(|offer| Some(&offer.action) != held);
            match next_harmless(&offers).filter(|_| !goal(self)) {
                Some(next) => self.0.apply_default(next, &mut Scratch::default()),
                None => return,
            }
        }
        panic!("the cluster does not become quiescent");
    }

    fn settle_without(&mut self, held: &Action<Kafka>) {
        self.run_until(Some(held), |_| false);
    }

    fn settle(&mut self) {
        self.run_until(None, |_| false);
    }

    fn crash(&mut self, id: BrokerId) {
        self.happen(Event::Kill(id));
        self.settle();
    }

    fn metadata(&self) -> &Cluster {
        models::world::authority(&self.0)
    }

    fn partition(&self) -> &PartitionState {
        self.metadata().partition(P).expect("it exists")
    }

    fn registered_epoch(&self, id: BrokerId) -> BrokerEpoch {
        self.metadata().broker(id).expect("it is registered").epoch
    }

    fn life(&self, id: BrokerId) -> &Life {
        match self.0.get(Slot::Life(id)) {
            Value::Life(life) => life,
            other => panic!("the slot of a life holds {other:?}"),
        }
    }

    fn high_watermark(&self, id: BrokerId) -> Offset {
        match self.0.get(Slot::Log(id, P)) {
            Value::Log(log) => log.high_watermark(),
            other => panic!("the slot of a log holds {other:?}"),
        }
    }

    fn holds(&self, name: &str) -> bool {
        let property = LIVENESS.iter().find(|property| property.name == name);
        (property.expect("it is registered").check)(&self.0).is_ok()
    }
}

fn config(features: Features) -> Config {
    let mut config = Config::small(features, 3, 2);
    config.faults = Faults::unlimited();
    config
}

/// One in-sync replica is enough, the producer does not wait for a commit, and a consumer reads from broker 3.
fn config_with_reader(ignored_offsets_resent: Switch) -> Config {
    let mut config = config(Features {
        ignored_offsets_resent,
        ..Features::KRAFT_4_4
    });
    config.topics[0].settings.min_isr = 1;
    if let ClientKind::Producer(producer) = &mut config.clients[0].kind {
        producer.acks = Acks::Leader;
    }
    config.clients.push(ClientConfig {
        name: "reader".into(),
        kind: ClientKind::Consumer(ConsumerConfig {
            partition: P,
            reset: Reset::Earliest,
            wants: Wants::Records,
            nearby: [THREE].into_iter().collect(),
        }),
    });
    config.racks = [(THREE, "near".into())].into();
    config
}

fn delivery(from: BrokerId, to: BrokerId) -> Action<Kafka> {
    Action::Deliver(Slot::Queue(Node::Broker(from), Node::Broker(to), Lane::Fetch(P)))
}

/// Returns a run in which broker 2 has just been elected with one record. Broker 3 has two, and none is committed.
fn until_the_election(config: &Config) -> Run<'_> {
    let mut run = Run(settled(config));
    for _ in 0..2 {
        run.perform(&WRITE);
        run.settle_without(&delivery(TWO, ONE));
    }
    run.happen(Event::Kill(ONE));
    run.perform(&Action::Fire(Node::Controller, Timer::Session(ONE)));
    assert_eq!(run.partition().leader, Some(TWO));
    run
}

/// Lets broker 2 commit its record alone, before the next fetch of broker 3 arrives and diverges.
fn commit_before_the_truncation(run: &mut Run<'_>) {
    run.settle_without(&delivery(THREE, TWO));
    run.perform(&Action::Fire(Node::Broker(TWO), Timer::Lag(P, THREE)));
    run.settle_without(&delivery(THREE, TWO));
    assert_eq!(run.high_watermark(TWO), Offset(1));
    run.settle();
    assert!(run.partition().isr.contains(&THREE));
}

#[test]
fn a_follower_misses_the_high_watermark_beside_a_diverging_epoch() {
    for (fix, high_watermark) in [(Switch::Off, Offset(0)), (Switch::On, Offset(1))] {
        let config = config_with_reader(fix);
        let mut run = until_the_election(&config);
        commit_before_the_truncation(&mut run);
        assert_eq!(run.high_watermark(THREE), high_watermark);
        assert_eq!(run.holds("reads-catch-up"), fix.is_on());
    }
}

#[test]
fn a_follower_that_has_backed_off_before_its_truncation_gets_the_high_watermark() {
    let config = config_with_reader(Switch::Off);
    let mut run = until_the_election(&config);
    let metadata = Slot::Queue(Node::Controller, Node::Broker(THREE), Lane::Metadata);
    for action in [Action::Deliver(metadata), delivery(THREE, TWO), delivery(TWO, THREE)] {
        run.perform(&action);
    }
    commit_before_the_truncation(&mut run);
    assert_eq!(run.high_watermark(THREE), Offset(1));
}

#[test]
fn a_follower_misses_the_high_watermark_in_a_response_of_the_previous_leader_epoch() {
    for (fix, high_watermark) in [(Switch::Off, Offset(0)), (Switch::On, Offset(1))] {
        let config = config_with_reader(fix);
        let mut run = Run(settled(&config));
        run.perform(&WRITE);
        let timeout = Action::Fire(Node::Broker(ONE), Timer::FetchWait(P, THREE));
        run.settle_without(&timeout);
        run.perform(&timeout);
        // The removal of a replica raises the leader epoch, and keeps the leader.
        let reassign = Command::Reassign(P, [ONE, THREE].into_iter().collect());
        run.perform(&Action::Command(Node::Controller, reassign));
        run.settle_without(&delivery(ONE, THREE));
        run.settle();
        assert_eq!(run.high_watermark(THREE), high_watermark);
    }
}

#[test]
fn the_late_registration_of_a_dead_process_keeps_its_successor_fenced() {
    for fix in [Switch::Off, Switch::On] {
        let config = config(Features {
            registration_order: fix,
            ..Features::KRAFT_4_4
        });
        let mut run = Run(settled(&config));
        let (from, to, lane) = (Node::Broker(TWO), Node::Controller, Lane::Control);
        run.crash(TWO);
        for event in [
            Event::Start(TWO),
            Event::Late(from, to, lane),
            Event::Kill(TWO),
            Event::Start(TWO),
        ] {
            run.happen(event);
        }
        let late = Action::DeliverOverdue(Slot::Queue(from, to, lane));
        run.run_until(Some(&late), |run| run.registered_epoch(TWO) == BrokerEpoch(3));
        run.perform(&late);
        run.settle();
        assert_eq!(run.metadata().is_active(TWO), fix.is_on());
        assert_eq!(run.holds("isr-recovers"), fix.is_on());
    }
}

#[test]
fn a_member_of_a_cleared_elr_changes_its_partition_twice_when_it_leaves_the_next_one() {
    let config = config(Features::KRAFT_4_4);
    let mut run = Run(settled(&config));
    run.crash(THREE);
    run.crash(TWO);
    let raise = Command::SetMinIsr {
        topic: Some(TopicIndex(0)),
        values: vec![(TopicIndex(0), 3)],
    };
    run.perform(&Action::Command(Node::Controller, raise));
    run.happen(Event::Start(TWO));
    run.settle();
    run.crash(TWO);
    assert_eq!(run.partition().elr.as_slice(), [TWO]);
    let before = run.partition().partition_epoch;
    run.happen(Event::Start(TWO));
    run.run_until(None, |run| run.registered_epoch(TWO) == BrokerEpoch(3));
    assert_eq!(run.partition().partition_epoch, before.next().next());
}

#[test]
fn a_broker_that_is_stopped_before_it_is_unfenced_writes_no_clean_shutdown_marker() {
    let config = config(Features::KRAFT_4_4);
    let mut run = Run(settled(&config));
    run.crash(TWO);
    run.happen(Event::Start(TWO));
    run.run_until(None, |run| run.life(TWO).stage == Stage::Loaded);
    run.happen(Event::Stop(TWO));
    assert_eq!((run.life(TWO).stage, run.life(TWO).clean_marker), (Stage::Down, None));
}
