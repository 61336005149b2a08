//! Each property fails where it must, and holds in similar situations.

use checker::properties::{ALL, Entry, LIVENESS, PROPERTIES, STEP, find, shared};
use models::config::{ClientConfig, ClientKind, Config, ConsumerConfig, Reset, Wants};
use models::fact::{Fact, Moved, Stored};
use models::message::Command;
use models::rules::{Features, RedirectTo, Switch};
use models::state::log::Log;
use models::state::slots::{Slot, Value};
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{
    BrokerEpoch, BrokerId, Brokers, ClientId, LeaderEpoch, Node, Offset, Partition, RecordId, TopicId, TopicIndex,
};
use models::terms::{Acks, Choice, Event, UncleanElection};
use models::world::settle::{next_harmless, settle, settled};
use models::{Kafka, World};
use sim_core::{Action, Failure, Model, Op, Scratch};

pub(crate) const P: Partition = Partition(0);
pub(crate) const PRODUCER: Node = Node::Client(ClientId(0));
const CONSUMER: Node = Node::Client(ClientId(1));

/// Three brokers with min.insync.replicas=2, a producer, a consumer, and some faults for the test cases.
pub(crate) fn config() -> Config {
    let mut config = Config::small(Features::KRAFT_4_3, 3, 2);
    let consumer = ClientKind::Consumer(ConsumerConfig {
        partition: P,
        reset: Reset::Earliest,
        wants: Wants::Records,
        nearby: Default::default(),
    });
    config.clients.push(ClientConfig {
        name: "c2".into(),
        kind: consumer,
    });
    config.faults = Faults::default().with(Fault::Kill, 3).with(Fault::Pause, 1);
    config
}

pub(crate) fn broker(id: u32) -> Node {
    Node::Broker(BrokerId(id))
}

fn ids(list: &[u32]) -> Brokers {
    list.iter().map(|id| BrokerId(*id)).collect()
}

pub(crate) fn decided(leader: u32, epoch: u32, electable: &[u32], choice: Choice) -> Fact {
    let leader = (leader > 0).then_some(BrokerId(leader));
    Fact::Decided {
        partition: P,
        leader,
        epoch: LeaderEpoch(epoch),
        electable: ids(electable),
        admitted: Brokers::new(),
        choice,
        moved: None,
    }
}

/// Returns the commit of `m{record}` with this epoch at `offset`.
pub(crate) fn committed(epoch: u32, quorum: &[u32], offset: u32, record: u32) -> Fact {
    let stored = Stored {
        offset: Offset(offset),
        record: RecordId(record),
        epoch: LeaderEpoch(epoch),
    };
    Fact::Committed {
        topic: TopicId(0),
        partition: P,
        epoch: LeaderEpoch(epoch),
        isr: quorum.len() as u8,
        min_isr: 2,
        quorum: ids(quorum),
        high_watermark: Offset(offset + 1),
        records: [stored].into_iter().collect(),
    }
}

pub(crate) fn acked(offset: u32, record: u32) -> Fact {
    let records = [RecordId(record)].into_iter().collect();
    Fact::Acked {
        partition: P,
        acks: Acks::All,
        base: Offset(offset),
        records,
    }
}

fn delivered(from: u32, records: &[(u32, u32)], end: u32) -> Fact {
    let records = records
        .iter()
        .map(|(offset, record)| (Offset(*offset), RecordId(*record)))
        .collect();
    Fact::Delivered {
        topic: TopicId(0),
        partition: P,
        from: BrokerId(from),
        records,
        end: Offset(end),
        shown: Offset::ZERO,
    }
}

/// A disk loses `m1`, which stood at offset 0.
pub(crate) fn lost() -> Fact {
    let m1 = Stored {
        offset: Offset(0),
        record: RecordId(1),
        epoch: LeaderEpoch(0),
    };
    Fact::Lost {
        partition: P,
        from: Offset(0),
        records: [m1].into_iter().collect(),
    }
}

pub(crate) fn registered(id: u32) -> Fact {
    Fact::Registered(BrokerId(id), BrokerEpoch(2))
}

/// A manual world: facts in the ledger, and logs of brokers.
pub(crate) struct Bench<'c>(pub(crate) World<'c>);

impl<'c> Bench<'c> {
    /// Broker 1 leads in epoch 0, and brokers 1 and 2 are in sync. `m1` was committed and acknowledged at offset 0.
    /// Brokers 1 and 2 have it; broker 3 has an empty log.
    pub(crate) fn with_m1(config: &'c Config) -> Self {
        Self(World::new(config))
            .told(Node::Controller, decided(1, 0, &[1, 2], Choice::Clean))
            .told(broker(1), committed(0, &[1, 2], 0, 1))
            .told(PRODUCER, acked(0, 1))
            .log(1, &[(0, 1)], 1)
            .log(2, &[(0, 1)], 1)
    }

    pub(crate) fn told(self, node: Node, fact: Fact) -> Self {
        self.change(Slot::Ledger, |value| Kafka::operate(value, &Op::Record(node, fact)))
    }

    /// Sets the log of a broker, as pairs of epoch and record, and its high watermark.
    pub(crate) fn log(self, id: u32, records: &[(u32, u32)], high_watermark: u32) -> Self {
        let mut log = Log::default();
        for (epoch, record) in records {
            log.append_as_leader(LeaderEpoch(*epoch), [RecordId(*record)].into_iter().collect());
        }
        log.set_high_watermark(Offset(high_watermark));
        self.change(Slot::Log(BrokerId(id), P), |value| *value = Value::Log(log))
    }

    pub(crate) fn change(mut self, slot: Slot, change: impl FnOnce(&mut Value)) -> Self {
        let at = self.0.index(slot);
        let mut values = self.0.values().to_vec();
        change(&mut values[at]);
        self.0.set_values(values);
        self
    }

    /// Checks all instances of the state property with this name.
    pub(crate) fn judge(&self, name: &str) -> Result<(), Failure> {
        let property = row(name)
            .states
            .or(row(name).hosted.states)
            .expect("it is a state property");
        (property.instances)(self.0.config()).iter().try_for_each(|instance| {
            let values: Vec<&Value> = instance.slots.iter().map(|slot| self.0.get(*slot)).collect();
            (instance.check)(self.0.config(), &values)
        })
    }

    /// Checks the step property with this name, as if this fact were announced now.
    fn announce(&self, name: &str, node: Node, fact: Fact) -> Result<(), Failure> {
        let property = row(name).steps.expect("it is a step property");
        (property.check)(self.0.config(), self.0.get(Slot::Ledger), node, &fact)
    }
}

fn row(name: &str) -> &'static Entry {
    find(name).expect("it is in the table")
}

pub(crate) fn fails(result: Result<(), Failure>, about: &str, reason: &str) {
    assert_eq!(result, Err(Failure::new(about, reason)));
}

#[test]
fn no_committed_loss_fails_when_the_leader_lacks_an_acknowledged_record() {
    let config = config();
    let bench = Bench::with_m1(&config);
    assert_eq!(bench.judge("no-committed-loss"), Ok(()));
    let bench = bench.told(Node::Controller, decided(3, 1, &[3], Choice::Unclean));
    let reason = "m1 was acknowledged at offset 0, but leader 3 ends at offset 0";
    fails(bench.judge("no-committed-loss"), "m1", reason);
    let bench = bench.log(3, &[(1, 2)], 0);
    fails(
        bench.judge("no-committed-loss"),
        "m1",
        "m1 was acknowledged at offset 0, but leader 3 has m2 of e1 there",
    );
}

#[test]
fn reassignment_keeps_copies_fails_when_fewer_replicas_stay_in_sync_than_there_were_and_could_be() {
    let config = config();
    let ends = |before, after, replicas| {
        let Fact::Decided {
            partition,
            leader,
            epoch,
            electable,
            admitted,
            choice,
            ..
        } = decided(1, 1, &[1], Choice::Clean)
        else {
            unreachable!("it is a decision")
        };
        let moved = Some(Moved {
            before,
            after,
            replicas,
        });
        let fact = Fact::Decided {
            partition,
            leader,
            epoch,
            electable,
            admitted,
            choice,
            moved,
        };
        Bench::with_m1(&config).announce("reassignment-keeps-copies", Node::Controller, fact)
    };
    assert_eq!(ends(2, 2, 3), Ok(()));
    assert_eq!(ends(3, 1, 1), Ok(()), "one replica was asked for");
    let reason =
        "a reassignment ended with 1 of 2 replicas in sync, though 2 were in sync before, without the added ones";
    fails(ends(2, 1, 2), "p0", reason);
}

#[test]
fn no_committed_loss_waits_for_the_next_life_and_ends_with_the_last_promised_copy() {
    let config = config();
    let bench = Bench::with_m1(&config).told(broker(1), lost()).log(1, &[], 0);
    assert_eq!(
        bench.judge("no-committed-loss"),
        Ok(()),
        "the leader is down and will be replaced"
    );
    let bench = bench.told(Node::Controller, registered(1));
    fails(
        bench.judge("no-committed-loss"),
        "m1",
        "m1 was acknowledged at offset 0, but leader 1 ends at offset 0",
    );
    let bench = bench.told(broker(2), lost());
    assert_eq!(
        bench.judge("no-committed-loss"),
        Ok(()),
        "both promised copies are lost: that is declared"
    );
}

#[test]
fn no_committed_loss_counts_disks_that_lost_the_record_before_its_producer_heard() {
    let config = config();
    let bench = Bench(World::new(&config))
        .told(Node::Controller, decided(1, 0, &[1, 2], Choice::Clean))
        .told(broker(1), committed(0, &[1, 2], 0, 1))
        .told(broker(2), lost())
        .told(PRODUCER, acked(0, 1));
    assert!(bench.judge("no-committed-loss").is_err(), "broker 1 leads without it");
    let bench = bench.told(broker(1), lost()).told(Node::Controller, registered(1));
    assert_eq!(bench.judge("no-committed-loss"), Ok(()), "both copies are gone");
}

#[test]
fn leader_complete_fails_when_the_leader_lacks_a_committed_record() {
    let config = config();
    let bench = Bench::with_m1(&config);
    assert_eq!(bench.judge("leader-complete"), Ok(()));
    let clean = bench
        .told(Node::Controller, decided(3, 1, &[3], Choice::Clean))
        .log(3, &[(1, 1)], 1);
    let reason = "m1 was committed in e0 at offset 0, but leader 3 has m1 of e1 there";
    fails(clean.judge("leader-complete"), "m1", reason);
    let unclean = clean.told(Node::Controller, decided(3, 2, &[3], Choice::Unclean));
    assert_eq!(
        unclean.judge("leader-complete"),
        Ok(()),
        "after an unclean election nothing committed is promised"
    );
}

#[test]
fn isr_complete_fails_when_an_electable_broker_lacks_a_committed_record() {
    let config = config();
    let bench = Bench::with_m1(&config);
    assert_eq!(bench.judge("isr-complete"), Ok(()));
    let bench = bench.told(Node::Controller, decided(1, 0, &[1, 2, 3], Choice::Clean));
    let reason = "m1 was committed in e0 at offset 0, but electable broker 3 ends at offset 0";
    fails(bench.judge("isr-complete"), "m1", reason);
    let bench = bench.told(broker(3), lost());
    assert_eq!(
        bench.judge("isr-complete"),
        Ok(()),
        "a lossy broker leaves the ISR before it comes back"
    );
}

#[test]
fn log_agreement_fails_when_records_differ_below_both_high_watermarks() {
    let config = config();
    let bench = Bench::with_m1(&config).log(3, &[(1, 2)], 0);
    assert_eq!(
        bench.judge("log-agreement"),
        Ok(()),
        "above a high watermark logs may differ"
    );
    let bench = bench.log(3, &[(1, 2)], 1);
    let reason = "at offset 0, below both high watermarks, broker 1 has m1 of e0, but broker 3 has m2 of e1 there";
    fails(bench.judge("log-agreement"), "p0", reason);
    let lossy = bench.told(broker(3), lost());
    assert_eq!(lossy.judge("log-agreement"), Ok(()), "a lossy broker is left out");
}

#[test]
fn quorum_superset_fails_when_an_electable_broker_was_not_counted() {
    let config = config();
    let bench = Bench::with_m1(&config).told(Node::Controller, decided(1, 1, &[1, 2, 3], Choice::Clean));
    let check = |epoch, quorum: &[u32]| bench.announce("quorum-superset", broker(1), committed(epoch, quorum, 1, 2));
    assert_eq!(check(1, &[1, 2, 3]), Ok(()));
    let reason = "broker 1 raised the high watermark to 2 in e1 counting 1,2, though broker 3 may be elected, too";
    fails(check(1, &[1, 2]), "p0", reason);
    assert_eq!(check(0, &[1, 2]), Ok(()), "a deposed leader is harmless");
    assert_eq!(check(1, &[1]), Ok(()), "below min.insync.replicas nothing is claimed");
}

#[test]
fn reads_stable_fails_when_a_record_that_was_read_is_gone_or_another() {
    let config = config();
    let bench = Bench::with_m1(&config).told(CONSUMER, delivered(1, &[(0, 1)], 1));
    assert_eq!(bench.judge("reads-stable"), Ok(()));
    let gone = bench.told(Node::Controller, decided(3, 1, &[3], Choice::Clean));
    let reason = "m1 was read by a consumer at offset 0, but leader 3 ends at offset 0";
    fails(gone.judge("reads-stable"), "m1", reason);
    let other = gone.told(CONSUMER, delivered(3, &[(0, 2)], 1));
    let reason = "a consumer received m2 at offset 0, where m1 was committed";
    fails(other.judge("reads-stable"), "m2", reason);
    let unclean = other.told(Node::Controller, decided(3, 2, &[3], Choice::Unclean));
    assert_eq!(unclean.judge("reads-stable"), Ok(()));
}

#[test]
fn reads_below_hw_fails_when_a_record_is_given_before_it_is_committed() {
    let config = config();
    let bench = Bench::with_m1(&config);
    let check = |records: &[(u32, u32)], end| bench.announce("reads-below-hw", CONSUMER, delivered(1, records, end));
    assert_eq!(check(&[(0, 1)], 1), Ok(()));
    let reason = "broker 1 sent m2 at offset 1 to a consumer, but the end 1";
    fails(check(&[(0, 1), (1, 2)], 1), "m2", reason);
    fails(
        check(&[(0, 1), (1, 2)], 2),
        "p0",
        "broker 1 sent the end 2 to a consumer, but the high watermark never exceeded 1",
    );
}

#[test]
fn end_offset_monotone_fails_when_a_shown_end_is_beyond_the_leader_or_committed_twice() {
    let config = config();
    let bench = Bench::with_m1(&config)
        .told(CONSUMER, delivered(1, &[(0, 1)], 1))
        .log(1, &[(0, 1)], 0);
    assert_eq!(
        bench.judge("end-offset-monotone"),
        Ok(()),
        "a high watermark that lags is no violation"
    );
    let check = |epoch| bench.announce("end-offset-monotone", broker(1), committed(epoch, &[1, 2], 0, 1));
    assert_eq!(check(1), Ok(()), "another leader commits what it has taken over");
    fails(
        check(0),
        "p0",
        "broker 1 committed offset 0 twice in e0: its high watermark has decreased",
    );
    let bench = bench.told(Node::Controller, decided(3, 1, &[3], Choice::Clean));
    let reason = "consumers saw the end 1, but the log of leader 3 ends at 0";
    fails(bench.judge("end-offset-monotone"), "p0", reason);
}

#[test]
fn leader_in_isr_fails_when_a_clean_choice_comes_from_outside() {
    let config = config();
    let bench = Bench::with_m1(&config);
    let check = |fact| bench.announce("leader-in-isr", Node::Controller, fact);
    assert_eq!(check(decided(2, 1, &[2], Choice::Clean)), Ok(()));
    assert_eq!(check(decided(3, 1, &[3], Choice::Unclean)), Ok(()));
    let reason = "broker 3 leads in e1, but before only 1,2 could be elected";
    fails(check(decided(3, 1, &[3], Choice::Clean)), "p0", reason);
    fails(
        check(decided(2, 1, &[1], Choice::Clean)),
        "p0",
        "broker 2 leads in e1, but then only 1 could be elected",
    );
    let first = Bench(World::new(&config));
    assert_eq!(
        first.announce("leader-in-isr", Node::Controller, decided(3, 0, &[3], Choice::Clean)),
        Ok(())
    );
}

#[test]
fn one_leader_per_epoch_fails_when_a_second_broker_leads() {
    let config = config();
    let led = |epoch| Fact::Led {
        topic: TopicId(0),
        partition: P,
        epoch: LeaderEpoch(epoch),
    };
    let bench = Bench::with_m1(&config).told(broker(1), led(0));
    let check = |id, epoch| bench.announce("one-leader-per-epoch", broker(id), led(epoch));
    assert_eq!(check(1, 0), Ok(()));
    fails(check(2, 0), "p0", "broker 2 leads in e0, but broker 1 has led in it");
    let bench = bench.told(Node::Controller, decided(2, 1, &[2], Choice::Clean));
    let check = |id, epoch| bench.announce("one-leader-per-epoch", broker(id), led(epoch));
    assert_eq!(check(2, 1), Ok(()));
    fails(
        check(3, 1),
        "p0",
        "broker 3 leads in e1, but the controller elected broker 2",
    );
    let bench = bench.told(Node::Controller, decided(0, 2, &[2], Choice::Clean));
    let nobody = bench.announce("one-leader-per-epoch", broker(2), led(2));
    fails(
        nobody,
        "p0",
        "broker 2 leads in e2, but the controller elected no leader",
    );
}

#[test]
fn writes_end_with_leadership_fails_when_a_leader_goes_on_after_it_heard_of_the_next() {
    let config = config();
    let took = Fact::TookLate {
        partition: P,
        epoch: LeaderEpoch(0),
        newest: LeaderEpoch(1),
    };
    let outcome = Bench::with_m1(&config).announce("writes-end-with-leadership", broker(1), took);
    fails(
        outcome,
        "p0",
        "broker 1 appended records as the leader of e0, though it had received e1",
    );
}

#[test]
fn acks_respect_min_isr_fails_when_too_few_replicas_were_in_sync() {
    let config = config();
    let bench = Bench::with_m1(&config);
    let promised = |isr: &[u32]| Fact::Promised {
        partition: P,
        isr: ids(isr),
        min_isr: 2,
    };
    let check = |isr: &[u32]| bench.announce("acks-respect-min-isr", broker(1), promised(isr));
    assert_eq!(check(&[1, 2]), Ok(()));
    let reason = "broker 1 acknowledged under acks=all with the ISR 1, but min.insync.replicas is 2";
    fails(check(&[1]), "p0", reason);
}

/// Performs this action alone, without its consequences.
fn perform(world: &mut World<'_>, action: Action<Kafka>) {
    let offer = world.find(&action).expect("it is possible now");
    world.apply_default(&offer, &mut Scratch::default());
}

pub(crate) fn in_the_end(name: &str, world: &World<'_>) -> Result<(), Failure> {
    let property = row(name)
        .end
        .or(row(name).hosted.end)
        .expect("it is a liveness property");
    (property.check)(world)
}

#[test]
fn leader_returns_fails_while_an_electable_broker_is_up_and_nobody_leads() {
    let config = config();
    let mut world = settled(&config);
    assert_eq!(in_the_end("leader-returns", &world), Ok(()));
    perform(&mut world, Action::Environment(Event::Kill(BrokerId(1))));
    let reason = "p0 has no leader that serves, though broker 2 is up and may be elected";
    fails(in_the_end("leader-returns", &world), "p0", reason);
    settle(&mut world, &mut Scratch::default());
    assert_eq!(in_the_end("leader-returns", &world), Ok(()));
}

/// Returns a partition with all replicas down, after `min.insync.replicas` was set to its current value.
fn without_elr(config: &Config) -> World<'_> {
    let mut world = settled(config);
    for id in [3, 2, 1] {
        perform(&mut world, Action::Environment(Event::Kill(BrokerId(id))));
        settle(&mut world, &mut Scratch::default());
    }
    assert_eq!(in_the_end("partition-recovers", &world), Ok(()), "it may come back");
    let command = Command::SetMinIsr {
        topic: None,
        values: vec![(TopicIndex(0), 2)],
    };
    perform(&mut world, Action::Command(Node::Controller, command));
    world
}

#[test]
fn partition_recovers_fails_where_min_isr_is_set_while_nobody_leads() {
    let reason = "p0 has no leader, and none of its replicas 1,2,3 may be elected, up or down: only an unclean election \
                  ends that";
    let config = config();
    let mut world = without_elr(&config);
    fails(in_the_end("partition-recovers", &world), "p0", reason);
    for id in [1, 2, 3] {
        perform(&mut world, Action::Environment(Event::Start(BrokerId(id))));
    }
    settle(&mut world, &mut Scratch::default());
    fails(in_the_end("partition-recovers", &world), "p0", reason);
    assert_eq!(in_the_end("leader-returns", &world), Ok(()), "nobody may be elected");
    let told = Bench(world).told(Node::Controller, decided(1, 0, &[1, 2], Choice::Clean));
    let told = told.told(broker(1), committed(0, &[1, 2], 0, 1));
    let told = told.told(broker(1), lost()).told(broker(2), lost());
    let declared = in_the_end("partition-recovers", &told.0);
    assert_eq!(declared, Ok(()), "the loss is declared");
}

#[test]
fn partition_recovers_holds_where_the_elr_of_a_partition_without_a_leader_is_kept() {
    let mut config = config();
    config.controller.elr_leaderless = Switch::On;
    let mut world = without_elr(&config);
    assert_eq!(in_the_end("partition-recovers", &world), Ok(()));
    for id in [1, 2, 3] {
        perform(&mut world, Action::Environment(Event::Start(BrokerId(id))));
    }
    settle(&mut world, &mut Scratch::default());
    assert_eq!(in_the_end("partition-recovers", &world), Ok(()));
}

#[test]
fn shutdown_ends_fails_while_a_broker_that_was_asked_to_stop_is_there() {
    let mut config = config();
    config.faults = Faults::default().with(Fault::Stop, 1);
    let mut world = settled(&config);
    assert_eq!(in_the_end("shutdown-ends", &world), Ok(()));
    perform(&mut world, Action::Environment(Event::Stop(BrokerId(1))));
    let reason = "broker 1 is still running after it was asked to stop";
    fails(in_the_end("shutdown-ends", &world), "broker 1", reason);
    settle(&mut world, &mut Scratch::default());
    assert_eq!(in_the_end("shutdown-ends", &world), Ok(()));
}

#[test]
fn complete_replica_leads_fails_while_one_is_up_and_nobody_leads() {
    let config = config();
    let mut world = settled(&config);
    perform(&mut world, Action::Environment(Event::Kill(BrokerId(1))));
    let reason = "p0 has no leader, though broker 2 is up and has all that was committed";
    fails(in_the_end("complete-replica-leads", &world), "p0", reason);
    settle(&mut world, &mut Scratch::default());
    assert_eq!(in_the_end("complete-replica-leads", &world), Ok(()));
}

#[test]
fn leader_returns_asks_for_any_replica_only_where_unclean_elections_are_allowed() {
    for unclean in [UncleanElection::Refused, UncleanElection::Allowed] {
        let mut config = config();
        config.topics[0].settings.unclean = unclean;
        let mut world = settled(&config);
        for id in [3, 2, 1] {
            perform(&mut world, Action::Environment(Event::Kill(BrokerId(id))));
            settle(&mut world, &mut Scratch::default());
        }
        assert_eq!(in_the_end("leader-returns", &world), Ok(()), "nobody is up");
        perform(&mut world, Action::Environment(Event::Start(BrokerId(3))));
        let reason = "p0 has no leader that serves, though broker 3 is up and may be elected";
        match unclean {
            UncleanElection::Refused => assert_eq!(in_the_end("leader-returns", &world), Ok(())),
            UncleanElection::Allowed => fails(in_the_end("leader-returns", &world), "p0", reason),
        }
        settle(&mut world, &mut Scratch::default());
        assert_eq!(in_the_end("leader-returns", &world), Ok(()));
    }
}

#[test]
fn write_answered_fails_while_a_record_is_in_hand() {
    let config = config();
    let mut world = settled(&config);
    assert_eq!(in_the_end("write-answered", &world), Ok(()));
    perform(&mut world, Action::Command(PRODUCER, Command::SendNext));
    let reason = "client c1 still waits for the response to m1, though p0 has a leader and enough replicas";
    fails(in_the_end("write-answered", &world), "m1", reason);
    settle(&mut world, &mut Scratch::default());
    assert_eq!(in_the_end("write-answered", &world), Ok(()));
}

#[test]
fn isr_recovers_fails_while_the_dead_are_in_the_isr_or_the_living_are_not() {
    let config = config();
    let mut world = settled(&config);
    assert_eq!(in_the_end("isr-recovers", &world), Ok(()));
    perform(&mut world, Action::Environment(Event::Kill(BrokerId(3))));
    fails(
        in_the_end("isr-recovers", &world),
        "p0",
        "broker 1 leads p0, but broker 3 is down and has not left the ISR",
    );
    settle(&mut world, &mut Scratch::default());
    assert_eq!(in_the_end("isr-recovers", &world), Ok(()));
    perform(&mut world, Action::Environment(Event::Start(BrokerId(3))));
    let reason = "broker 1 leads p0, but broker 3 is up and has not come back into the ISR";
    fails(in_the_end("isr-recovers", &world), "p0", reason);
    settle(&mut world, &mut Scratch::default());
    assert_eq!(in_the_end("isr-recovers", &world), Ok(()));
}

#[test]
fn nothing_has_to_come_while_a_process_stands_still() {
    let config = config();
    let mut world = settled(&config);
    perform(&mut world, Action::Environment(Event::Kill(BrokerId(1))));
    perform(&mut world, Action::Environment(Event::Pause(BrokerId(2))));
    for property in LIVENESS {
        assert_eq!(in_the_end(property.name, &world), Ok(()), "{}", property.name);
    }
}

#[test]
fn every_property_holds_at_each_step_of_a_write_a_read_and_a_leader_change() {
    let config = config();
    let mut bench = Bench(settled(&config));
    let mut scratch = Scratch::watching(STEP.to_vec());
    let kill = Action::Environment(Event::Kill(BrokerId(1)));
    let (send, poll) = (
        Action::Command(PRODUCER, Command::SendNext),
        Action::Command(CONSUMER, Command::Poll),
    );
    for order in [send, poll, kill] {
        let mut next = bench.0.find(&order);
        while let Some(offer) = next {
            bench.0.apply_default(&offer, &mut scratch);
            assert_eq!(scratch.failures, [], "{}", offer.action);
            for property in PROPERTIES.iter().filter_map(|property| property.states) {
                assert_eq!(
                    bench.judge(property.name),
                    Ok(()),
                    "{}: {}",
                    property.name,
                    offer.action
                );
            }
            let mut offers = Vec::new();
            bench.0.enabled(&mut offers);
            next = next_harmless(&offers).cloned();
        }
    }
    for property in LIVENESS {
        assert_eq!(in_the_end(property.name, &bench.0), Ok(()), "{}", property.name);
    }
    let promises = shared::ledger(bench.0.get(Slot::Ledger)).promises(P);
    assert_eq!(
        (promises.acked.len(), promises.read.len(), promises.led),
        (1, 1, Some((LeaderEpoch(1), BrokerId(2))))
    );
}

#[test]
fn no_cut_below_hw_fails_when_a_follower_cuts_what_it_knew_to_be_committed() {
    let config = config();
    let bench = Bench::with_m1(&config);
    let m1 = Stored {
        offset: Offset(0),
        record: RecordId(1),
        epoch: LeaderEpoch(0),
    };
    let cut = |covered| Fact::Truncated {
        partition: P,
        to: Offset(0),
        covered: Offset(covered),
        records: [m1].into_iter().collect(),
    };
    let reason = "m1 was committed at offset 0, below the high watermark 1 of broker 2, which cuts its log to 0";
    fails(bench.announce("no-cut-below-hw", broker(2), cut(1)), "m1", reason);
    assert_eq!(bench.announce("no-cut-below-hw", broker(2), cut(0)), Ok(()));
    let one_left = bench.told(broker(1), lost());
    fails(one_left.announce("no-cut-below-hw", broker(2), cut(1)), "m1", reason);
    let none_left = one_left.told(broker(2), lost());
    assert_eq!(none_left.announce("no-cut-below-hw", broker(2), cut(1)), Ok(()));
}

#[test]
fn every_property_is_listed_once_and_its_file_opens_with_its_claim() {
    let mut names: Vec<&str> = ALL.iter().map(|about| about.name).collect();
    names.sort_unstable();
    names.dedup();
    assert_eq!(names.len(), PROPERTIES.len());
    for property in PROPERTIES {
        let states = property.states.map(|check| check.name);
        let steps = property.steps.map(|check| check.name);
        let checks: Vec<&str> = states
            .into_iter()
            .chain(steps)
            .chain(property.end.map(|check| check.name))
            .chain(property.clients.map(|check| check.name))
            .collect();
        assert!(
            !checks.is_empty() && checks.iter().all(|name| *name == property.about.name),
            "{checks:?}"
        );
    }
    for about in ALL {
        let file = format!("{}.rs", about.name.replace('-', "_"));
        let folder = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("src/properties");
        let subfolders = folder.read_dir().unwrap().map(|entry| entry.unwrap().path());
        let text = subfolders
            .chain([folder.clone()])
            .find_map(|folder| std::fs::read_to_string(folder.join(&file)).ok())
            .expect("one file each, named as the property");
        assert_eq!(
            text.lines().next(),
            Some(format!("//! {}", about.claim).as_str()),
            "{file}"
        );
        assert!(
            [about.formula, about.assumptions, about.source, about.korean]
                .iter()
                .all(|text| !text.is_empty())
        );
    }
}

#[test]
fn no_acked_loss_fails_also_where_nothing_was_promised() {
    let config = config();
    let lost_by_enough = Bench::with_m1(&config)
        .told(broker(1), lost())
        .told(broker(2), lost())
        .told(Node::Controller, decided(3, 1, &[3], Choice::LastKnown));
    assert_eq!(lost_by_enough.judge("no-committed-loss"), Ok(()));
    let reason = "m1 was acknowledged at offset 0, but leader 3 ends at offset 0";
    fails(lost_by_enough.judge("no-acked-loss"), "m1", reason);

    let alone = Fact::Acked {
        partition: P,
        acks: Acks::Leader,
        base: Offset(0),
        records: [RecordId(7)].into_iter().collect(),
    };
    let by_one = Bench(models::world::settle::settled(&config))
        .told(PRODUCER, alone)
        .told(Node::Controller, decided(3, 1, &[3], Choice::Clean));
    assert_eq!(by_one.judge("no-committed-loss"), Ok(()));
    let reason = "m7 was acknowledged at offset 0, but leader 3 ends at offset 0";
    fails(by_one.judge("no-acked-loss"), "m7", reason);
}

#[test]
fn isr_active_fails_for_a_fenced_member_of_a_partition_that_has_a_leader() {
    let config = config();
    let settled = Bench(models::world::settle::settled(&config));
    assert_eq!(settled.judge("isr-active"), Ok(()));
    let standing = |id: u32, state| {
        move |value: &mut Value| {
            let Value::Controller(controller) = value else {
                panic!("the slot of the controller holds {value:?}")
            };
            let known = *controller.cluster.broker(BrokerId(id)).expect("it is registered");
            let next = models::metadata::Registration { state, ..known };
            controller
                .cluster
                .apply(&models::metadata::Record::Broker(BrokerId(id), next));
        }
    };
    let member = settled.change(
        Slot::Controller,
        standing(2, models::metadata::BrokerState::ShuttingDown),
    );
    let reason = "p0 has the ISR member broker 2, which is shutting down";
    fails(member.judge("isr-active"), "p0", reason);
    let leader = member.change(Slot::Controller, standing(1, models::metadata::BrokerState::Fenced));
    fails(
        leader.judge("isr-active"),
        "p0",
        "p0 has the leader broker 1, which is fenced",
    );
}

#[test]
fn no_silent_skip_fails_when_a_consumer_goes_on_behind_another_record() {
    let config = config();
    let bench = Bench::with_m1(&config);
    let skipped = Fact::Skipped {
        partition: P,
        at: Offset(1),
        known: RecordId(1),
        found: RecordId(7),
    };
    let reason = "client c0 read m1 before offset 1, and continues after m7";
    fails(bench.announce("no-silent-skip", PRODUCER, skipped), "p0", reason);
}

#[test]
fn end_offset_monotone_fails_when_a_client_is_told_a_smaller_end() {
    let config = config();
    let bench = Bench::with_m1(&config);
    let told = |end, before| Fact::EndTold {
        partition: P,
        end: Offset(end),
        before: Offset(before),
    };
    assert_eq!(bench.announce("end-offset-monotone", PRODUCER, told(1, 1)), Ok(()));
    let reason = "client c0 received the end offset 1 before, and now 0";
    fails(
        bench.announce("end-offset-monotone", PRODUCER, told(0, 1)),
        "p0",
        reason,
    );
}

#[test]
fn no_needless_reset_fails_when_everything_that_was_read_is_still_there() {
    let config = config();
    let bench = Bench::with_m1(&config);
    let started_over = |position| Fact::StartedOver {
        partition: P,
        from: BrokerId(3),
        position: Offset(position),
    };
    let reason = "broker 3 reported offset 1 of client c1 as out of range, though all records before it are committed";
    fails(
        bench.announce("no-needless-reset", CONSUMER, started_over(1)),
        "p0",
        reason,
    );
    assert_eq!(
        bench.announce("no-needless-reset", CONSUMER, started_over(2)),
        Ok(()),
        "nobody has committed offset 1"
    );
}

#[test]
fn one_view_fails_when_another_replica_shows_an_older_end() {
    let config = config();
    let bench = Bench::with_m1(&config);
    let shown = |end, before| Fact::Delivered {
        partition: P,
        topic: TopicId(0),
        from: BrokerId(3),
        records: Default::default(),
        end: Offset(end),
        shown: Offset(before),
    };
    assert_eq!(bench.announce("one-view", CONSUMER, shown(1, 1)), Ok(()));
    let reason = "client c1 saw the end 1 before, and now 0 at broker 3";
    fails(bench.announce("one-view", CONSUMER, shown(0, 1)), "p0", reason);
}

#[test]
fn reads_catch_up_fails_while_a_consumer_is_sent_to_a_dead_broker() {
    let sent = |redirect_to| {
        let mut config = config();
        for broker in &mut config.brokers {
            broker.features.redirect_to = redirect_to;
        }
        let ClientKind::Consumer(consumer) = &mut config.clients[1].kind else {
            panic!("the second client reads")
        };
        consumer.nearby = ids(&[3]);
        config.racks = [(BrokerId(3), "near".into())].into();
        let mut world = settled(&config);
        for action in [
            Action::Command(PRODUCER, Command::SendNext),
            Action::Environment(Event::Kill(BrokerId(3))),
        ] {
            perform(&mut world, action);
            settle(&mut world, &mut Scratch::default());
        }
        in_the_end("reads-catch-up", &world)
    };
    assert_eq!(sent(RedirectTo::LiveCopy), Ok(()));
    assert_eq!(sent(RedirectTo::InSync), Ok(()));
    let reason = "client c2 keeps polling and stays at offset 0, though everything below 1 is committed";
    fails(sent(RedirectTo::AnyCopy), "p0", reason);
}
