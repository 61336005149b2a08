//! Each excuse of `docs/excuses.md` for a lost record applies just inside its premise, and not just outside it.

use checker::losses::{Premise, premise};
use models::World;
use models::config::Config;
use models::fact::{Fact, Limit};
use models::rules::Features;
use models::state::ledger::Excuse;
use models::state::replica::{FetchState, Role};
use models::state::slots::{Slot, Value};
use models::terms::Choice;
use models::terms::faults::Fault;
use models::terms::ids::{BrokerId, Node, Partition};
use models::world::settle::settled;

use crate::coordinators::finish;
use crate::properties::{
    Bench, PRODUCER, acked, broker, committed, config, decided, fails, in_the_end, lost, registered,
};

const CONTROLLER: Node = Node::Controller;
const BOTH_DESTROYED: Excuse = Excuse::CopiesDestroyed {
    destroyed: 2,
    promised: 2,
};

/// Three brokers with a minimum of 2, whose disks can fail.
fn fragile() -> Config {
    let mut config = config();
    config.faults = config.faults.with(Fault::Power, 3);
    config
}

impl Bench<'_> {
    /// The controller lists these replicas as ISR and ELR. Leader 0 is none.
    fn electable(self, leader: u32, epoch: u32, electable: &[u32]) -> Self {
        self.told(CONTROLLER, decided(leader, epoch, electable, Choice::Clean))
    }

    /// The broker crashes, and its disk loses `m1`.
    fn loses_m1(self, id: u32) -> Self {
        self.told(broker(id), Fact::Crashed)
            .told(broker(id), lost())
            .log(id, &[], 0)
    }

    fn registers(self, id: u32) -> Self {
        self.told(CONTROLLER, registered(id))
    }

    fn elects_last_known(self, id: u32) -> Self {
        self.told(CONTROLLER, decided(id, 5, &[id], Choice::LastKnown))
    }

    /// The leader of this epoch commits a record at offset 0 with all replicas, and acknowledges it.
    fn commits_first(self, leader: u32, epoch: u32, record: u32) -> Self {
        self.told(broker(leader), committed(epoch, &[1, 2, 3], 0, record))
            .told(PRODUCER, acked(0, record))
    }

    fn excuse_of_m1(&self) -> Option<Excuse> {
        match premise(&self.0, "m1")? {
            Premise::Committed(excuse) => Some(excuse),
            other => panic!("m1 was committed: {other}"),
        }
    }
}

#[test]
fn the_loss_of_each_promised_copy_is_an_excuse_and_one_fewer_is_none() {
    let config = fragile();
    let bench = Bench::with_m1(&config).loses_m1(2);
    assert_eq!(bench.excuse_of_m1(), None);
    assert_eq!(bench.loses_m1(1).excuse_of_m1(), Some(BOTH_DESTROYED));
    assert_eq!(BOTH_DESTROYED.to_string(), "2 of the 2 promised copies were destroyed");
}

#[test]
fn a_disk_counts_only_while_its_broker_can_be_elected() {
    let config = fragile();
    let inside = Bench::with_m1(&config).electable(1, 0, &[1, 2, 3]);
    assert_eq!(inside.loses_m1(3).loses_m1(1).excuse_of_m1(), Some(BOTH_DESTROYED));
    let outside = Bench::with_m1(&config).loses_m1(3).loses_m1(1);
    assert_eq!(outside.excuse_of_m1(), None);
}

#[test]
fn without_elr_the_replica_that_left_last_has_a_promised_copy_and_an_earlier_one_has_none() {
    let config = fragile();
    let shrunk = || {
        let all = Bench::with_m1(&config).electable(1, 0, &[1, 2, 3]);
        all.electable(1, 0, &[1, 2]).electable(1, 0, &[1])
    };
    assert_eq!(shrunk().loses_m1(2).loses_m1(1).excuse_of_m1(), Some(BOTH_DESTROYED));
    assert_eq!(shrunk().loses_m1(3).loses_m1(1).excuse_of_m1(), None);
}

/// KIP-903: the controller can refuse the proposal only if the broker has registered again.
#[test]
fn a_disk_counts_if_its_broker_is_admitted_before_it_registers_and_not_afterwards() {
    let config = fragile();
    let wiped = || Bench::with_m1(&config).loses_m1(3);
    let proposal_first = wiped().electable(1, 0, &[1, 2, 3]).registers(3);
    assert_eq!(proposal_first.loses_m1(1).excuse_of_m1(), Some(BOTH_DESTROYED));
    let registration_first = wiped().registers(3).electable(1, 0, &[1, 2, 3]);
    let reason = "m1 was committed in e0 at offset 0, but electable broker 3 ends at offset 0";
    fails(registration_first.judge("isr-complete"), "m1", reason);
    assert_eq!(registration_first.loses_m1(1).excuse_of_m1(), None);
}

#[test]
fn a_loss_stops_counting_when_its_broker_is_back_in_the_isr() {
    let config = fragile();
    let away = || Bench::with_m1(&config).loses_m1(2).electable(1, 0, &[1]).registers(2);
    assert_eq!(away().loses_m1(1).excuse_of_m1(), Some(BOTH_DESTROYED));
    assert_eq!(away().electable(1, 0, &[1, 2]).loses_m1(1).excuse_of_m1(), None);
}

#[test]
fn a_loss_stops_counting_when_its_broker_has_fetched_a_later_record_without_leaving_the_isr() {
    let config = fragile();
    let bounced = || Bench::with_m1(&config).loses_m1(2).registers(2);
    assert_eq!(bounced().loses_m1(1).excuse_of_m1(), Some(BOTH_DESTROYED));
    let caught_up = bounced().told(broker(1), committed(0, &[1, 2], 1, 2));
    assert_eq!(caught_up.loses_m1(1).excuse_of_m1(), None);
}

#[test]
fn an_excuse_ends_when_the_copies_return_and_lasts_once_a_leader_lacks_the_record() {
    let config = fragile();
    let destroyed = || {
        let all = Bench::with_m1(&config).electable(1, 0, &[1, 2, 3]);
        all.loses_m1(2).loses_m1(3).registers(2).registers(3)
    };
    let returned = destroyed().electable(1, 0, &[1]).electable(1, 0, &[1, 2, 3]);
    assert_eq!(returned.excuse_of_m1(), None);
    let led = Fact::Led {
        partition: crate::properties::P,
        topic: Default::default(),
        epoch: models::terms::ids::LeaderEpoch(1),
    };
    let gone = destroyed().electable(2, 1, &[2]).told(broker(2), led);
    assert_eq!(gone.electable(2, 1, &[1, 2, 3]).excuse_of_m1(), Some(BOTH_DESTROYED));
}

/// KIP-966 tolerates `min.insync.replicas` - 1 unclean shutdowns.
#[test]
fn the_last_known_leader_is_an_excuse_only_after_as_many_unclean_shutdowns_as_copies() {
    let config = fragile();
    let elected = |bench: Bench<'_>| {
        let bench = bench.loses_m1(1).electable(0, 1, &[]).registers(1).elects_last_known(1);
        (
            bench.excuse_of_m1(),
            bench.judge("no-committed-loss").is_ok(),
            bench.judge("leader-complete").is_ok(),
        )
    };
    let excuse = Excuse::UncleanShutdowns {
        crashed: 2,
        promised: 2,
        leader: BrokerId(1),
    };
    let both_crash = Bench::with_m1(&config).told(broker(2), Fact::Crashed);
    assert_eq!(elected(both_crash), (Some(excuse), true, true));
    assert_eq!(elected(Bench::with_m1(&config)), (None, false, false));
    let outsider_crashes = Bench::with_m1(&config).told(broker(3), Fact::Crashed);
    assert_eq!(elected(outsider_crashes), (None, false, false));
}

#[test]
fn a_fetch_from_before_a_power_loss_does_not_undo_that_unclean_shutdown() {
    let config = fragile();
    let without_m2 = || {
        let Fact::Lost {
            partition, mut records, ..
        } = lost()
        else {
            unreachable!()
        };
        records[0].offset.0 = 1;
        records[0].record.0 = 2;
        let loss = Fact::Lost {
            partition,
            from: records[0].offset,
            records,
        };
        let bench = Bench(World::new(&config)).electable(1, 0, &[1, 2, 3]);
        bench.told(broker(2), Fact::Crashed).told(broker(2), loss)
    };
    let elected = |bench: Bench<'_>| {
        let offline = bench.commits_first(1, 0, 1).loses_m1(1).electable(0, 1, &[]);
        offline.registers(1).elects_last_known(1).excuse_of_m1()
    };
    assert!(matches!(
        elected(without_m2()),
        Some(Excuse::UncleanShutdowns { crashed: 2, .. })
    ));
    assert_eq!(
        elected(without_m2().registers(2)),
        None,
        "a later fetch shows that it has caught up"
    );
}

#[test]
fn the_last_known_leader_excuses_only_the_records_that_its_disk_has_lost() {
    let config = fragile();
    let crashed = Bench::with_m1(&config)
        .told(broker(1), Fact::Crashed)
        .told(broker(2), Fact::Crashed);
    let bench = crashed.electable(0, 1, &[]).elects_last_known(1).log(1, &[], 0);
    let reason = "m1 was committed in e0 at offset 0, but leader 1 ends at offset 0";
    fails(bench.judge("leader-complete"), "m1", reason);
}

/// Broker 1 is deposed, and commits `m1` for a fetch that broker 3 has sent before it lost that record.
#[test]
fn a_commit_after_the_election_of_the_last_known_leader_has_the_excuse_of_one_just_before_it() {
    let config = fragile();
    let deposed = |crashed: &[u32]| {
        let bench = Bench(World::new(&config)).electable(1, 0, &[1, 2, 3]);
        let bench = crashed
            .iter()
            .fold(bench, |bench, id| bench.told(broker(*id), Fact::Crashed));
        bench.electable(3, 1, &[2, 3])
    };
    let offline = |crashed| deposed(crashed).loses_m1(3).electable(0, 2, &[]).registers(3);
    let excuse = Excuse::UncleanShutdowns {
        crashed: 2,
        promised: 2,
        leader: BrokerId(3),
    };
    let early = offline(&[2]).commits_first(1, 0, 1).elects_last_known(3);
    assert_eq!(early.excuse_of_m1(), Some(excuse));
    let late = offline(&[2]).elects_last_known(3).commits_first(1, 0, 1);
    assert_eq!(
        (late.excuse_of_m1(), late.judge("leader-complete")),
        (Some(excuse), Ok(()))
    );

    let one_crash = offline(&[]).elects_last_known(3).commits_first(1, 0, 1);
    let reason = "m1 was committed in e0 at offset 0, but leader 3 ends at offset 0";
    fails(one_crash.judge("leader-complete"), "m1", reason);
    let later_crash = offline(&[]).elects_last_known(3).told(broker(2), Fact::Crashed);
    assert_eq!(later_crash.commits_first(1, 0, 1).excuse_of_m1(), None);
    let by_new_leader = offline(&[2]).elects_last_known(3).commits_first(3, 5, 1);
    assert_eq!(by_new_leader.excuse_of_m1(), None);
    let not_lost = offline(&[2]).elects_last_known(3).commits_first(1, 0, 2);
    assert_eq!(premise(&not_lost.0, "m2"), None);
}

/// Broker 3 loses the only promised copy of `m1` and is elected, before the deposed broker 1 commits that record.
#[test]
fn a_late_commit_keeps_its_excuse_when_the_new_leader_commits_another_record() {
    let config = fragile();
    let led = Fact::Led {
        partition: Partition(0),
        topic: Default::default(),
        epoch: models::terms::ids::LeaderEpoch(5),
    };
    let elected = |minimum, choice| {
        let bench = Bench(World::new(&config)).electable(1, 0, &[1, 2, 3]);
        let bench = bench.told(CONTROLLER, Fact::Limited(Partition(0), Limit::Minimum(minimum)));
        let offline = bench
            .electable(3, 1, &[3])
            .loses_m1(3)
            .electable(0, 2, &[3])
            .registers(3);
        offline
            .told(CONTROLLER, decided(3, 5, &[3], choice))
            .told(broker(3), led.clone())
    };
    let by_new_leader = || committed(5, &[3], 1, 2);
    for choice in [Choice::LastKnown, Choice::Clean] {
        let excuse = |minimum| {
            let late = elected(minimum, choice).commits_first(1, 0, 1);
            late.told(broker(3), by_new_leader()).excuse_of_m1()
        };
        assert!(excuse(1).is_some(), "{choice:?}");
        assert_eq!(excuse(2), None, "{choice:?}");
    }

    // Without an ELR, the election is a clean one. The new leader commits first here.
    for choice in [Choice::LastKnown, Choice::Clean] {
        let excuse = |minimum| {
            let bench = elected(minimum, choice).told(broker(3), by_new_leader());
            bench.commits_first(1, 0, 1).excuse_of_m1()
        };
        assert!(excuse(1).is_some(), "{choice:?}");
        assert_eq!(excuse(2), None, "{choice:?}");
    }
}

/// One copy is promised, but a higher minimum has kept broker 2 in the ELR after the last leader has left it.
#[test]
fn a_last_known_leader_without_a_promised_copy_is_an_excuse_only_if_that_copy_had_an_unclean_shutdown() {
    let config = fragile();
    let emptied = || {
        let led = Fact::Led {
            partition: Partition(0),
            topic: Default::default(),
            epoch: models::terms::ids::LeaderEpoch(0),
        };
        let one_copy = Bench::with_m1(&config).told(CONTROLLER, Fact::Limited(Partition(0), Limit::Minimum(1)));
        let offline = one_copy.told(broker(1), led).electable(0, 1, &[2]);
        offline.loses_m1(1).registers(1)
    };
    let elected = |bench: Bench<'_>| bench.electable(0, 1, &[]).elects_last_known(1).excuse_of_m1();
    let crashed = emptied().told(broker(2), Fact::Crashed);
    assert_eq!(crashed.excuse_of_m1(), None);
    assert!(matches!(elected(crashed), Some(Excuse::UncleanShutdowns { .. })));
    assert_eq!(elected(emptied()), None);
}

/// A reassignment to one replica lowers the promise to the copy of broker 1, which is in the ELR.
#[test]
fn a_last_known_leader_has_the_same_excuse_if_it_failed_before_it_applied_its_first_election() {
    let mut config = Config::small(Features::KRAFT_4_4, 3, 1);
    config.faults = fragile().faults;
    let emptied = || {
        let mut world = settled(&config);
        finish(&mut world);
        let elected = Bench(world).electable(2, 1, &[1, 2]);
        let one_copy = elected.told(CONTROLLER, Fact::Limited(Partition(0), Limit::Replicas(Some(1))));
        one_copy.electable(0, 2, &[1]).loses_m1(2).registers(2)
    };
    let elected = |bench: Bench<'_>, id| bench.electable(0, 2, &[]).elects_last_known(id).excuse_of_m1();
    let crashed = || emptied().told(broker(1), Fact::Crashed);
    assert!(matches!(elected(crashed(), 2), Some(Excuse::UncleanShutdowns { .. })));
    assert_eq!(elected(crashed(), 3), None, "its disk has lost nothing");
    assert_eq!(elected(emptied(), 2), None, "the promised copy had no unclean shutdown");
}

#[test]
fn an_unclean_election_excuses_the_records_before_it_and_not_those_after_it() {
    let config = config();
    let elected = Bench::with_m1(&config).told(CONTROLLER, decided(3, 1, &[3], Choice::Unclean));
    assert_eq!(elected.excuse_of_m1(), Some(Excuse::UncleanElection));
    assert_eq!(elected.judge("leader-complete"), Ok(()));
    let later = elected
        .told(broker(3), committed(1, &[3], 0, 2))
        .told(broker(3), acked(0, 2));
    let reason = "m2 was committed in e1 at offset 0, but leader 3 ends at offset 0";
    fails(later.judge("leader-complete"), "m2", reason);
}

#[test]
fn a_replica_that_left_before_the_first_commit_has_a_promised_copy_only_if_the_leader_counted_it() {
    let config = fragile();
    let excuse_with = |quorum: &[u32]| {
        let all = Bench(World::new(&config)).electable(1, 0, &[1, 2, 3]);
        let alone = all.told(broker(2), Fact::Crashed).electable(1, 0, &[1]);
        let bench = alone
            .told(broker(1), committed(0, quorum, 0, 1))
            .told(PRODUCER, acked(0, 1));
        bench.loses_m1(1).registers(1).elects_last_known(1).excuse_of_m1()
    };
    assert!(matches!(excuse_with(&[1, 2]), Some(Excuse::UncleanShutdowns { .. })));
    assert_eq!(excuse_with(&[1, 3]), None);
}

#[test]
fn an_operator_who_asks_for_one_copy_lowers_the_promise_of_earlier_records() {
    let config = fragile();
    let after = |limit| Bench::with_m1(&config).told(CONTROLLER, Fact::Limited(Partition(0), limit));
    for limit in [Limit::Minimum(1), Limit::Replicas(Some(1))] {
        assert!(after(limit).electable(1, 0, &[1]).loses_m1(1).excuse_of_m1().is_some());
    }
    for limit in [Limit::Minimum(2), Limit::Replicas(Some(2)), Limit::Replicas(None)] {
        assert_eq!(after(limit).electable(1, 0, &[1]).loses_m1(1).excuse_of_m1(), None);
    }
    let replaced = Bench::with_m1(&config).loses_m1(2).electable(1, 0, &[1]);
    let lowered = replaced.told(CONTROLLER, Fact::Limited(Partition(0), Limit::Minimum(1)));
    assert_eq!(lowered.excuse_of_m1(), None, "the copy that is promised now is intact");
}

#[test]
fn an_unclean_shutdown_outside_the_isr_counts_only_if_the_broker_is_admitted_before_it_registers() {
    let config = fragile();
    let crashed = || Bench::with_m1(&config).told(broker(3), Fact::Crashed);
    let excuse_after = |bench: Bench<'_>| {
        let admitted = bench.electable(1, 0, &[1, 2, 3]).electable(1, 0, &[1, 3]);
        admitted.loses_m1(1).registers(1).elects_last_known(1).excuse_of_m1()
    };
    assert!(matches!(excuse_after(crashed()), Some(Excuse::UncleanShutdowns { .. })));
    assert_eq!(excuse_after(crashed().registers(3)), None);
}

/// A follower whose fetcher has failed is still in the ISR, so the state looks healthy until its lag timer fires.
#[test]
fn a_quiescent_state_is_judged_after_the_lag_timeouts_that_are_certain_to_fire() {
    let config = Config::small(Features::KRAFT_4_4, 3, 1);
    let mut healthy = settled(&config);
    finish(&mut healthy);
    assert_eq!(in_the_end("isr-recovers", &healthy), Ok(()));

    let mut stuck = Bench(settled(&config)).change(Slot::Replica(BrokerId(3), Partition(0)), |value| {
        if let Value::Replica(replica) = value
            && let Role::Follower(following) = &mut replica.role
        {
            following.fetch = FetchState::Failed;
        }
    });
    finish(&mut stuck.0);
    let reason =
        "broker 1 leads p0, but broker 3 is up and has not come back into the ISR, after the leader's lag timeout";
    fails(in_the_end("isr-recovers", &stuck.0), "p0", reason);
    // The write waits for broker 3, and the same timeout releases it.
    assert_eq!(in_the_end("write-answered", &stuck.0), Ok(()));
}
