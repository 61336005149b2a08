//! Tests of clusters that grow while they run: topics, partitions, replicas, clients and brokers.

use sim_cluster::Cluster;
use sim_core::Scratch;
use sim_core::trace::perform;
use sim_formats::build::{build, names};
use sim_formats::scenario::extension::Extension;
use sim_formats::scenario::load::check;
use sim_formats::scenario::ron_options;
use sim_formats::scenario::schema::{Control, Protocol, Scenario};
use sim_tools::command::ProduceResult;
use sim_tools::command::process::ProcessChange;
use sim_tools::ids::NodeId;

/// Returns three brokers without topics under each control plane.
fn planes() -> Vec<Scenario> {
    let zookeeper = |protocol| Control::ZooKeeper {
        ensemble: 3,
        protocol,
        session: None,
    };
    let of = |preset: &str, control| Scenario {
        preset: preset.to_owned(),
        ..Scenario::new("grows", control, [1, 2, 3])
    };
    vec![
        of("kraft-4.4", Control::kraft([101])),
        of("kraft-4.4", Control::kraft([101, 102, 103])),
        of("zk-3.9", zookeeper(None)),
        of("zk-2.5", zookeeper(Some(Protocol::Zab))),
    ]
}

fn open(scenario: Scenario) -> Cluster<'static> {
    Cluster::owning(scenario, 0).expect("it is small")
}

/// Runs a command that succeeds, and returns its output.
fn run(cluster: &mut Cluster<'_>, command: &str) -> String {
    let output = cluster.submit(command).expect(command).expect("a broker responds");
    assert_eq!(output.exit_code, 0, "{command}: {output:?}");
    cluster.wait(sim_core::Span::from_s(1));
    output.stdout_text()
}

fn reassign(cluster: &mut Cluster<'_>, topic: &str, replicas: &str) {
    let plan = format!(r#"{{"version":1,"partitions":[{{"topic":"{topic}","partition":0,"replicas":[{replicas}]}}]}}"#);
    let command = "kafka-reassign-partitions --execute --reassignment-json-file plan.json";
    run(cluster, &format!("{command}\nplan.json: {plan}"));
    cluster.settle();
}

fn write(cluster: &mut Cluster<'_>, topic: &str, partition: u32, value: &str) {
    let result = cluster.produce(topic, partition, value);
    assert!(matches!(result, Ok(ProduceResult::At(..))), "{topic}: {result:?}");
}

/// Asserts that the run so far has the same result in the cluster of its scenario, after that was saved and read.
fn assert_replays(cluster: &Cluster<'_>) {
    let text = ron_options().to_string(cluster.scenario()).expect("it can be written");
    let scenario: Scenario = ron_options().from_str(&text).expect("it can be read");
    assert!(check(&scenario, &names()).is_empty());
    let built = build(&scenario, Some(models::config::TimeModel::Clock)).expect("it can be simulated");
    let (mut world, mut scratch) = (built.initial(), Scratch::default());
    for (at, decision) in cluster.decisions().iter().enumerate() {
        assert_eq!(perform(&mut world, decision, &mut scratch), Ok(()), "step {at}");
    }
    assert!(world.values() == cluster.world().moved_to(&built.config).values());
}

#[test]
fn a_cluster_grows_after_faults_and_its_trace_replays() {
    for scenario in planes() {
        let mut cluster = open(scenario);
        run(&mut cluster, "kafka-topics --create --topic a --replica-assignment 1:2");
        cluster.change(NodeId(3), ProcessChange::Kill);
        cluster.settle();
        run(&mut cluster, "kafka-topics --create --topic b --replica-assignment 2:3");
        run(&mut cluster, "kafka-topics --alter --topic a --partitions 2");
        write(&mut cluster, "a", 0, "first");
        write(&mut cluster, "a", 1, "second");
        cluster.change(NodeId(3), ProcessChange::Start);
        cluster.add_broker(NodeId(4)).expect("its id is the greatest");
        cluster.settle();
        reassign(&mut cluster, "a", "4,3");
        write(&mut cluster, "b", 0, "third");

        let table = run(&mut cluster, "kafka-topics --describe");
        assert!(table.contains("Leader: 4\tReplicas: 4,3\t"), "{table}");
        assert!(table.contains("Replicas: 2,3\tIsr: 2,3"), "{table}");
        let values: Vec<String> = cluster.consume("a").into_iter().map(|(.., value)| value).collect();
        assert_eq!(values, ["first", "second"]);
        assert_replays(&cluster);
    }
}

#[test]
fn a_deleted_topic_returns_with_other_partitions() {
    for scenario in planes() {
        let mut cluster = open(scenario);
        run(&mut cluster, "kafka-topics --create --topic t --partitions 3");
        write(&mut cluster, "t", 0, "old");
        run(&mut cluster, "kafka-topics --delete --topic t");
        run(&mut cluster, "kafka-topics --create --topic t --replica-assignment 3:2");
        write(&mut cluster, "t", 0, "new");
        assert_eq!(run(&mut cluster, "kafka-topics --list"), "t\n");
        assert_eq!((cluster.partition_count("t"), cluster.consume("t").len()), (1, 1));
        assert_replays(&cluster);
    }
}

#[test]
fn the_producers_of_commands_replay_across_faults_and_topics() {
    let mut cluster = open(planes().remove(0));
    let named = ".produce t --client p --with library=java --batches-of 1 a b";
    run(
        &mut cluster,
        "kafka-topics --create --topic t --replica-assignment 1:2,1:3",
    );
    run(&mut cluster, named);
    cluster.change(NodeId(1), ProcessChange::Kill);
    run(&mut cluster, named);
    run(&mut cluster, "kafka-console-producer --topic t\nc");
    assert_eq!(cluster.consume("t").len(), 5);
    run(&mut cluster, "kafka-topics --delete --topic t");
    run(&mut cluster, "kafka-topics --create --topic t --replica-assignment 3:2");
    run(&mut cluster, named);
    assert_eq!(cluster.consume("t").len(), 2);
    assert_replays(&cluster);
}

#[test]
fn room_that_is_refused_changes_nothing() {
    let mut cluster = open(planes().remove(0));
    for command in ["--create --topic t", "--create --topic gone", "--delete --topic gone"] {
        run(&mut cluster, &format!("kafka-topics {command}"));
    }
    let before = (cluster.scenario().clone(), cluster.world().fingerprint());
    for (command, reason) in [
        ("--create --topic a/b", "a/b"),
        ("--create --topic u --replica-assignment 1:9", "9"),
        ("--create --topic u --partitions 4000", "at most 4000"),
        ("--create --topic gone --partitions 2000000000", "2000000000"),
        ("--create --topic u --config flush.messages=1", "flush.messages"),
        ("--alter --topic t --partitions 4001", "at most 4000"),
    ] {
        let refusal = cluster.submit(&format!("kafka-topics {command}")).expect_err(command);
        assert!(refusal.0.contains(reason), "{command}: {}", refusal.0);
    }
    for (id, reason) in [
        (3, "a new broker needs an id above 3"),
        (101, "node 101 is a controller"),
    ] {
        let refusal = cluster
            .grow(Extension::Broker(NodeId(id)))
            .expect_err("the id is taken");
        assert_eq!(refusal.0, reason);
    }
    assert_eq!((cluster.scenario().clone(), cluster.world().fingerprint()), before);
}

#[test]
fn a_restored_cluster_continues_as_if_nothing_had_happened() {
    let (mut direct, mut undone) = (open(planes().remove(0)), open(planes().remove(0)));
    for cluster in [&mut direct, &mut undone] {
        run(cluster, "kafka-topics --create --topic a --replication-factor 3");
    }
    let saved = undone.save();
    run(&mut undone, "kafka-topics --create --topic mistake --partitions 5");
    undone.change(NodeId(1), ProcessChange::Kill);
    undone.settle();
    undone.restore(saved);
    for cluster in [&mut direct, &mut undone] {
        run(cluster, "kafka-topics --create --topic b --replication-factor 2");
        write(cluster, "b", 0, "value");
    }
    assert_eq!(direct.scenario(), undone.scenario());
    assert_eq!(direct.decisions(), undone.decisions());
    assert_eq!(direct.entries(), undone.entries());
}

/// Returns a cluster in which `t-0` has been idle for a long time, beside so many other partitions.
fn idle_beside(scenario: Scenario, others: u32) -> Cluster<'static> {
    let mut cluster = open(scenario);
    run(
        &mut cluster,
        "kafka-topics --create --topic t --replica-assignment 1:2:3",
    );
    run(
        &mut cluster,
        &format!("kafka-topics --create --topic other --partitions {others} --replication-factor 1"),
    );
    write(&mut cluster, "t", 0, "first");
    // Waits below ten seconds are never skipped.
    (0..12).for_each(|_| cluster.wait(sim_core::Span::from_s(9)));
    cluster
}

#[test]
fn partitions_that_rest_react_like_those_of_a_small_cluster() {
    // The ISR after a write, then 25 s and 50 s after a follower is cut off, and after its return.
    let course = |mut cluster: Cluster<'static>| {
        let mut tables = Vec::new();
        let mut isr_after = |cluster: &mut Cluster<'_>, seconds| {
            cluster.wait(sim_core::Span::from_s(seconds));
            let table = run(cluster, "kafka-topics --describe --topic t");
            let isr = table
                .split("Isr: ")
                .nth(1)
                .and_then(|rest| rest.split_whitespace().next());
            tables.push(isr.expect("the table has a row").to_owned());
        };
        write(&mut cluster, "t", 0, "second");
        isr_after(&mut cluster, 100);
        run(&mut cluster, ".cut kafka1 kafka3");
        assert_eq!(
            cluster
                .send(("t", 0), "third", models::terms::Acks::Leader, 0)
                .map(|_| ()),
            Ok(())
        );
        isr_after(&mut cluster, 24);
        isr_after(&mut cluster, 25);
        run(&mut cluster, ".heal");
        isr_after(&mut cluster, 40);
        assert_replays(&cluster);
        tables
    };
    for scenario in [planes().remove(0), planes().remove(2)] {
        let small = course(idle_beside(scenario.clone(), 1));
        assert_eq!(small, ["1,2,3", "1,2,3", "1,2", "1,2,3"]);
        assert_eq!(course(idle_beside(scenario, 70)), small);
    }
}

#[test]
fn the_steps_for_a_new_topic_do_not_grow_with_the_cluster() {
    let mut cluster = idle_beside(planes().remove(0), 64);
    let mut steps_of = |topics: std::ops::Range<u32>| {
        let before = cluster.decisions().len();
        for number in topics {
            run(
                &mut cluster,
                &format!("kafka-topics --create --topic t{number} --replication-factor 3"),
            );
            write(&mut cluster, &format!("t{number}"), 0, "a");
        }
        cluster.decisions().len() - before
    };
    let (first, _, last) = (steps_of(0..10), steps_of(10..40), steps_of(40..50));
    assert!(
        last < first * 5 / 4,
        "{first} steps for the first ten topics, {last} for the last ten"
    );
}

#[test]
fn a_large_cluster_has_room_only_for_the_replicas_that_its_controller_chooses() {
    let create = "kafka-topics --create --topic t --partitions 4 --replication-factor 2";
    let course = |has_room_everywhere: bool| {
        let mut cluster = open(Scenario::new("large", Control::kraft([101]), 1..=9));
        cluster.change(NodeId(2), ProcessChange::Kill);
        cluster.settle();
        if has_room_everywhere {
            let topic = ron_options().from_str(r#"(name: "t", partitions: 4, replication: 2)"#);
            assert_eq!(cluster.grow(Extension::Topic(topic.expect("it is a topic"))), Ok(()));
            let further = ron_options().from_str(r#"Partitions(topic: "t", partitions: 6, replication: 2)"#);
            assert_eq!(cluster.grow(further.expect("it is room")), Ok(()));
        }
        run(&mut cluster, create);
        run(&mut cluster, "kafka-topics --alter --topic t --partitions 6");
        reassign(&mut cluster, "t", "8,9");
        write(&mut cluster, "t", 5, "a");
        assert_replays(&cluster);
        let hosts = cluster.built().config.partitions.iter().map(|one| one.hosts.len());
        (
            hosts.sum::<usize>(),
            run(&mut cluster, "kafka-topics --describe --topic t"),
        )
    };
    let (narrow, wide) = (course(false), course(true));
    assert_eq!((narrow.0, wide.0), (14, 54));
    assert_eq!(narrow.1, wide.1);
}

#[test]
fn the_console_producer_is_idempotent_from_3_0_on() {
    let copies = |scenario: Scenario, flags: &str| {
        let mut cluster = open(scenario);
        run(
            &mut cluster,
            "kafka-topics --create --topic t --replica-assignment 1:2:3",
        );
        // The first request times out while the leader waits for broker 3.
        run(&mut cluster, ".cut kafka1 kafka3");
        let timeout = "--producer-property request.timeout.ms=20000";
        run(
            &mut cluster,
            &format!("kafka-console-producer --topic t {timeout} {flags}\nonce"),
        );
        cluster.consume("t").len()
    };
    assert_eq!(copies(planes().remove(0), ""), 1);
    assert!(copies(planes().remove(0), "--producer-property enable.idempotence=false") > 1);
    assert!(copies(planes().remove(3), "--request-required-acks all") > 1);
}
