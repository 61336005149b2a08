//! On two brokers with one record, the search gives a random file the result that the judge gets from all runs.

use std::collections::HashSet;

use models::config::TimeModel;
use models::message::Command;
use models::state::slots::{Slot, Value};
use models::terms::Event;
use models::terms::ids::{BrokerId, ClientId, Node, Partition};
use models::world::authority;
use models::{Kafka, World};
use proptest::sample::select;
use proptest::test_runner::{Config, TestRunner};
use proptest::{collection, option, prop_assert_eq, prop_assert_ne};
use sim_core::trace::Decision;
use sim_core::{Action, ChoiceEnumerator, Enabled, Scratch};
use sim_formats::build::build;
use sim_steps::Verdict;

use super::{parse, play};

/// A line that names broker 1 as doing something would start it again, so these do not.
const OBSERVATIONS: &[&str] = &[
    "broker 2 fetches m1",
    "m1 is acknowledged",
    "m1 is committed",
    "broker 2 has m1",
    "broker 2 lacks m1",
    "the ISR is 1,2",
    "the ISR is 2",
    "the ISR shrinks",
    "a new leader is elected",
    "broker 2 becomes the leader",
    "the leader epoch rises",
    "m1 is lost",
];
const EARLY: &[&str] = &[
    "broker 1 appends m1",
    "broker 2 fetches m1",
    "m1 is acknowledged",
    "m1 is committed",
];
const ORDERINGS: &[&str] = &[
    "",
    "",
    " before broker 2 fetches m1",
    " before m1 is acknowledged",
    " while broker 2 lacks m1",
];
const WORDS: &[&str] = &["expect:", "sometimes:", "always:", "never:", "sometimes: never"];

/// Lists the runs with one fault. Of those that differ only in steps which no sentence can see, it keeps one.
struct Enumeration {
    fault: Action<Kafka>,
    seen: HashSet<(u64, Vec<String>)>,
    runs: Vec<Vec<Decision<Kafka>>>,
}

impl Enumeration {
    fn take(&mut self, world: &World<'_>, action: &Action<Kafka>, run: &[Decision<Kafka>], changes: &[String]) {
        let offer = world.find(action).unwrap();
        let mut choices = ChoiceEnumerator::default();
        loop {
            let mut after = world.clone();
            let mut scratch = Scratch::default();
            after.apply(&offer, &mut choices, &mut scratch);
            let run = [run, &[Decision::performed(action, &scratch)]].concat();
            let mut changes = [changes, &[visible(&after)]].concat();
            changes.dedup();
            if self.seen.insert((after.fingerprint(), changes.clone())) {
                let next = self.actions(&after);
                next.iter().for_each(|next| self.take(&after, next, &run, &changes));
                self.runs.extend(next.is_empty().then_some(run));
            }
            if !choices.advance() {
                return;
            }
        }
    }

    fn actions(&self, world: &World<'_>) -> Vec<Action<Kafka>> {
        let enabled = Enabled::new(world);
        let possible = enabled.candidates().filter(|it| match it.action {
            Action::Environment(Event::Merge(_)) => true,
            Action::Environment(_) => it.action == self.fault,
            _ => it.spends.is_none(),
        });
        possible.map(|it| it.action.clone()).collect()
    }
}

fn visible(world: &World<'_>) -> String {
    let parts = world.slots().iter().zip(world.values()).map(|part| match part {
        (_, Value::Log(log)) => format!("{} {}", log.end(), log.high_watermark()),
        (_, Value::Life(life)) => format!("{:?}", life.stage),
        (_, Value::Client(client)) => client.is_idle().to_string(),
        (Slot::Replica(BrokerId(2), _), Value::Replica(replica)) => replica.leader_epoch.to_string(),
        _ => String::new(),
    });
    let state = authority(world).partition(Partition(0)).unwrap();
    format!("{} {}", String::from_iter(parts), state.partition_epoch)
}

fn check(header: &str, action: &str, fault: Event, cases: u32) {
    let start = format!("{header}, auto.leader.rebalance.enable=false\nthe producer sends m1");
    let mut scenario = parse(&start).scenario;
    scenario.faults.stop = 1;
    let built = build(&scenario, Some(TimeModel::Free)).unwrap();
    let mut all = Enumeration {
        fault: Action::Environment(fault),
        seen: HashSet::new(),
        runs: Vec::new(),
    };
    let send = Action::Command(Node::Client(ClientId(0)), Command::SendNext);
    all.take(&built.initial(), &send, &[], &[]);
    assert!(all.runs.len() > 20, "{}", all.runs.len());
    let later = collection::vec(select(OBSERVATIONS), 0..3);
    let files = (
        option::of(select(EARLY)),
        select(ORDERINGS),
        later,
        select(WORDS),
        select(OBSERVATIONS),
    );
    let config = Config {
        failure_persistence: None,
        ..Config::with_cases(cases)
    };
    let result = TestRunner::new(config).run(&files, |(early, ordering, later, word, expected)| {
        let early = early.unwrap_or_default();
        let later = later.join("\n");
        let text =
            format!("{start}\n{early}\nbroker 1 {action}{ordering}\nbroker 1 stays down\n{later}\n{word} {expected}");
        let (steps, played) = play(&text);
        prop_assert_ne!(
            played.verdict,
            Verdict::Inconclusive,
            "{}\n{}",
            text,
            steps.summary(&played)
        );
        let has_run = played
            .expected
            .iter()
            .any(|it| it.needs_all_orders == (it.verdict == Verdict::Unexpected));
        prop_assert_eq!(has_run, steps.is_decided_by(&built, &all.runs), "{}", text);
        Ok(())
    });
    result.unwrap_or_else(|failure| panic!("{failure}"));
}

#[test]
fn the_search_agrees_with_all_runs_of_a_crash() {
    check(
        "kafka 4.4, 2 brokers, acks=1",
        "is killed",
        Event::Kill(BrokerId(1)),
        10,
    );
}

#[test]
#[ignore = "slow"]
fn the_search_agrees_with_all_runs_of_a_shutdown_and_with_zookeeper() {
    check("kafka 4.4, 2 brokers", "is killed", Event::Kill(BrokerId(1)), 100);
    check(
        "kafka 4.4, 2 brokers, acks=1",
        "shuts down",
        Event::Stop(BrokerId(1)),
        60,
    );
    check(
        "kafka 3.9 with ZooKeeper, 2 brokers, acks=1",
        "is killed",
        Event::Kill(BrokerId(1)),
        60,
    );
}
