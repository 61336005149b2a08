//! Tests of `sim explore --for`, and of what all timed runs share with it.

use serde_json::Value;

use crate::folder::Folder;

const SAFE: &str = r#"(
    name: "safe", control: Kraft(controllers: [101, 102, 103]), brokers: [1, 2, 3],
    topics: [(name: "t", partitions: 2, replication: 3, config: {"min.insync.replicas": 2})],
    clients: [Producer(id: "p", topic: "t", records: 3), Consumer(id: "c", topic: "t", reset: Earliest)],
)"#;

const POWER: &str = r#"(
    name: "power", release: "zk-3.9", control: ZooKeeper(ensemble: 3), brokers: [1, 2, 3],
    topics: [(name: "t", partitions: 2, replication: 3, config: {"min.insync.replicas": 2})],
    clients: [KafkaProducer(id: "p", topic: "t", records: 600), Consumer(id: "c", topic: "t", reset: Earliest)],
    script: [Wait("60s"), Settle()],
    faults: (power: 3, crash: 3, cut: 3),
)"#;

fn folder() -> Folder {
    let folder = Folder::new();
    folder.write("safe.ron", SAFE);
    folder
}

#[track_caller]
fn json(folder: &Folder, line: &str, code: i32) -> Value {
    let ran = folder.line(&format!("{line} --format json"));
    assert_eq!(ran.code, code, "{}{}", ran.stdout, ran.stderr);
    serde_json::from_str(&ran.stdout).unwrap()
}

/// Returns the words of the command in a row of an answer.
#[track_caller]
fn command<'a>(answer: &'a str, label: &str) -> &'a str {
    let row = answer.lines().find(|line| line.starts_with(label)).expect(answer);
    row.split_once("sim ").unwrap().1
}

#[test]
fn a_clean_run_has_the_rate_and_the_kinds_that_the_user_gave() {
    let answer = json(
        &folder(),
        "explore safe.ron --for 10min --rate 10 --every 20s --at-once stop=1,cut=1",
        0,
    );
    assert_eq!(answer["answer"], "none found");
    assert!(
        (4_000..8_000).contains(&answer["acknowledged"].as_u64().unwrap()),
        "{answer}"
    );
    assert!(answer["read"].as_u64() >= answer["acknowledged"].as_u64(), "{answer}");

    let faults = answer["faults"].as_object().unwrap();
    assert!(faults.keys().eq(["cut", "stop"]), "{answer}");
    assert!(
        (15..50).contains(&faults.values().filter_map(Value::as_u64).sum::<u64>()),
        "{answer}"
    );
}

#[test]
fn a_single_clean_run_can_be_drawn() {
    let folder = folder();
    let ran = folder.line("explore safe.ron --for 2min --rate 2 --every 10s --at-once stop=1");
    let report = command(&ran.stdout, "draw it");
    assert_eq!(folder.line(&format!("{report} --out page.html")).code, 0);
    assert!(folder.read("page.html").contains(r#""named_faults":["#));
}

#[test]
fn an_accepted_loss_is_not_denied() {
    let words = "--set acks=1 --at-once crash=1 --every 10s --property no-acked-loss --fail-on bug";
    let answer = folder()
        .line(&format!("explore safe.ron --for 3min --rate 3 {words}"))
        .stdout;
    assert!(
        answer.contains("known      lost") && !answer.contains("No loss"),
        "{answer}"
    );
}

/// Before KIP-679, the Java producer has acks=1 by default.
#[test]
fn the_drawn_producers_of_an_old_release_wait_for_all_replicas() {
    let line = "explore --release 2.8 --for 20s --rate 3 --seed 1 --at-once crash=1";
    let folder = folder();
    assert_eq!(folder.line(line).code, 0);

    let trace = folder.read("out/drawn-1.trace.ron");
    let producer = trace.split_once("KafkaProducer").expect(&trace).1;
    assert!(producer.contains(r#""acks": "all""#), "{producer}");
}

/// The random faults end long before the scenario's own, so their repetition on a new cluster loses nothing.
#[test]
fn needless_faults_are_removed_even_if_a_new_cluster_does_not_fail() {
    let folder = Folder::new();
    let scenario = r#"(
    name: "own", control: Kraft(controllers: [101]), brokers: [1, 2],
    topics: [(name: "t", assignment: [[1, 2]])],
    clients: [Producer(id: "p", topic: "t", acks: One, records: 1)],
    script: [Wait("1s")],
    meanwhile: [Pause(broker: 2, at: "300s"), Stop(broker: 1, how: Kill, at: "303s"), Resume(broker: 2, at: "304s")],
)"#;
    folder.write("own.ron", scenario);

    let line = "explore own.ron --for 6min --rate 1 --every 10s --faults reset=3 --at-once reset=1,late=0";
    let answer = json(&folder, line, 1);
    assert_eq!(answer["findings"][0]["shortened"], false, "{answer}");
    assert_eq!(answer["faults"]["reset"], 3, "{answer}");
    let saved = folder.read(answer["file"].as_str().unwrap());
    assert!(saved.contains("Pause(") && !saved.contains("Reset("), "{saved}");
}

#[test]
fn an_event_is_on_time_after_the_cluster_was_idle() {
    let folder = Folder::new();
    let scenario = r#"(
    name: "idle", control: Kraft(controllers: [101]), brokers: [1, 2, 3],
    topics: [(name: "t", assignment: [[1]])],
    clients: [Producer(id: "p", topic: "t", records: 1)],
    script: [Wait("1s")],
    meanwhile: [Stop(broker: 1, how: Kill, at: "150s"), Start(broker: 1, at: "151s")],
)"#;
    folder.write("idle.ron", scenario);
    let journal = folder.line("run idle.ron").stdout;
    assert!(journal.contains("150.000s  kill broker 1"), "{journal}");
}

#[test]
fn a_failed_disk_is_repaired_so_that_the_writes_go_on() {
    let line = "explore safe.ron --for 20min --rate 2 --every 1min --at-once dir-fail=1,late=0 --fail-on new";
    let answer = json(&folder(), line, 0);
    assert!(answer["faults"]["dir-fail"].as_u64() > Some(8), "{answer}");
    assert!(answer["acknowledged"].as_u64() > Some(1_500), "{answer}");
}

#[test]
fn producers_send_nothing_while_the_writes_are_paused() {
    let folder = Folder::new();
    let script = r#"script: [Wait("50ms"), PauseWrites(lasts: "7s"), Settle()], topics"#;
    folder.write("pause.ron", SAFE.replace("topics", script));
    let journal = folder.line("run pause.ron").stdout;
    let last = journal
        .lines()
        .rfind(|line| line.contains("acknowledged at"))
        .expect(&journal);
    assert!(last.contains(" 7.1"), "{journal}");
}

#[test]
fn a_message_that_is_still_late_at_the_end_of_a_load_arrives() {
    let folder = Folder::new();
    let fields = r#"script: [Wait("1s")], load: (rate: 1, lasts: "10s"),
    meanwhile: [SlowMessages(of: Fetches, by: "200s", at: "5s"), SlowMessages(of: Fetches, by: "0s", at: "7s")], topics"#;
    let scenario = SAFE
        .replace("[101, 102, 103]", "[101]")
        .replace("records: 3", "records: 12");
    folder.write("late.ron", scenario.replace("topics", fields));
    let ran = folder.line("run late.ron");
    assert!(ran.code == 0 && ran.stdout.contains("isr 1 -> "), "{}", ran.stdout);
}

#[test]
fn a_restarted_broker_keeps_a_replica_that_is_newer_than_its_metadata_snapshot() {
    let folder = Folder::new();
    let scenario = r#"(
    name: "snapshot", control: Kraft(controllers: [101, 102, 103]), brokers: [1, 2, 3], switches: {"registration_race": "open"},
    topics: [(name: "t", assignment: [[2, 3]])],
    script: [
        Produce(topic: "t", value: "m1"), Snapshot(node: 1), Reassign(topic: "t", to: {0: [1, 2]}), Settle(),
        Stop(broker: 1, how: Kill), Start(broker: 1), Settle(),
    ],
)"#;
    folder.write("snapshot.ron", scenario);
    let ran = folder.line("run snapshot.ron");
    assert!(
        ran.code == 0 && !ran.stdout.contains("broker 1 deletes"),
        "{}",
        ran.stdout
    );
}

#[test]
fn a_group_is_not_stuck_while_its_coordinator_cannot_write() {
    let folder = Folder::new();
    let scenario = r#"(
    name: "group", release: "zk-3.9", control: ZooKeeper(ensemble: 3), brokers: [1, 2, 3],
    settings: {"min.insync.replicas": 2, "offsets.topic.num.partitions": 1},
    topics: [(name: "t", partitions: 2, replication: 3)],
    script: [
        Consume(consumer: "a", group: "g", topics: ["t"]), Consume(consumer: "b", group: "g", topics: ["t"]),
        Wait("10s"), Stop(broker: 2, how: Clean), Stop(broker: 3, how: Clean), Wait("10s"),
        ChangeConsumer(consumer: "a", change: Kill), Wait("60s"),
    ],
)"#;
    folder.write("group.ron", scenario);
    let ran = folder.line("run group.ron");
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
}

#[test]
#[ignore = "slow"]
fn a_check_of_ten_partitions_ends_by_itself() {
    let folder = Folder::new();
    let scenario = r#"(
    name: "ten", control: Kraft(controllers: [101]), brokers: [1, 2, 3], faults: (crash: 1),
    topics: [(name: "t", partitions: 10, replication: 3, config: {"min.insync.replicas": 2})],
    clients: [Producer(id: "p", topic: "t", records: 2)],
)"#;
    folder.write("ten.ron", scenario);
    let ran = folder.line("check ten.ron");
    assert!(
        ran.code == 3 && ran.stdout.contains("all states of single partitions"),
        "{}",
        ran.stdout
    );
}

#[test]
fn the_faults_of_a_budget_are_totals() {
    let answer = json(
        &folder(),
        "explore safe.ron --for 5min --rate 2 --every 10s --faults stop=2",
        0,
    );
    assert_eq!(answer["faults"], serde_json::json!({ "stop": 2 }));
}

#[test]
fn a_loss_is_short_and_each_of_its_commands_repeats_it() {
    let folder = folder();
    let found = folder.line("explore safe.ron --for 1h --rate 5 --set acks=1 --at-once crash=1 --seed 3");
    assert_eq!(found.code, 1, "{}", found.stderr);
    assert!(
        found.stdout.starts_with("verdict    LOST: one crash"),
        "{}",
        found.stdout
    );
    assert!(found.stdout.lines().count() <= 20, "{}", found.stdout);

    assert_eq!(folder.line(command(&found.stdout, "again")).stdout, found.stdout);
    let played = folder.line(command(&found.stdout, "run it"));
    assert!(played.code == 1 && played.stdout.contains("LOST"), "{}", played.stdout);
    let control = folder.line(&format!("{} --set acks=all", command(&found.stdout, "run it")));
    assert_eq!(control.code, 0, "{}", control.stdout);

    let trace = command(&found.stdout, "replay").strip_prefix("replay ").unwrap();
    assert!(
        folder
            .line(&format!("explain {trace}"))
            .stdout
            .contains("was acknowledged and then lost")
    );
    assert_eq!(folder.line(&format!("report {trace} --out page.html")).code, 0);
    assert!(folder.read("page.html").contains(r#""named_faults":["#));
}

#[test]
#[ignore = "slow"]
fn each_seed_loses_a_record_of_acks_one_within_an_hour() {
    for seed in 0..20 {
        let line = format!("explore --for 1h --set acks=1 --at-once crash=1 --no-shrink --seed {seed}");
        assert_eq!(json(&Folder::new(), &line, 1)["answer"], "LOST");
    }
}

#[test]
#[ignore = "slow"]
fn the_end_of_a_run_of_hours_can_be_explained() {
    let folder = folder();
    let found = folder.line("explore safe.ron --for 9h --every 1h --set acks=1 --at-once crash=1 --no-shrink");
    let trace = command(&found.stdout, "replay").strip_prefix("replay ").unwrap();
    assert!(folder.read(trace).contains("after_steps"));

    for verb in ["replay", "explain"] {
        let ran = folder.line(&format!("{verb} {trace}"));
        assert!(
            ran.code == 0 && ran.stdout.to_lowercase().contains("lost"),
            "{}{}",
            ran.stdout,
            ran.stderr
        );
    }
    assert_eq!(folder.line(&format!("report {trace} --out page.html")).code, 0);
    assert!(folder.read("page.html").contains(r#""named_faults":["#));
}

#[test]
fn threads_and_parts_do_not_change_the_answer() {
    let (folder, words) = (Folder::new(), "explore --for 20s --rate 3 --runs 3 --fail-on new");
    let whole = folder.line(&format!("{words} --jobs 1"));
    assert!(whole.stdout.contains("in 3 runs of 20 s"), "{}", whole.stdout);
    assert_eq!(folder.line(&format!("{words} --jobs 3")).stdout, whole.stdout);

    for part in [1, 0] {
        folder.line(&format!("{words} --shard {part}/2 --save part{part}"));
    }
    assert_eq!(folder.line("merge part0 part1").stdout, whole.stdout);
}

#[test]
fn the_trace_of_a_run_with_jitter_replays_with_any_seed() {
    let folder = Folder::new();
    let timed = r#"latency: (base: "2ms", jitter: "5ms"), script: [Stop(broker: 1, how: Kill), Settle()], topics"#;
    folder.write("jitter.ron", SAFE.replace("topics", timed));
    for seed in 1..6 {
        assert_eq!(
            folder
                .line(&format!("run jitter.ron --seed {seed} --save {seed}.trace.ron"))
                .code,
            0
        );
        assert_eq!(folder.line(&format!("replay {seed}.trace.ron")).code, 0);
    }
}

#[test]
fn a_budget_ends_the_current_run() {
    let ran = folder().line("explore safe.ron --for 500h --budget 1s --jobs 1 --at-once stop=1 --format json");
    let answer: Value = serde_json::from_str(&ran.stdout).unwrap();
    assert!(
        answer["seconds"].as_u64() < Some(500 * 3_600) && answer["runs"].as_u64() <= Some(1),
        "{answer}"
    );
}

#[test]
fn a_question_without_an_answer_is_refused() {
    let folder = folder();
    folder.write(
        "idle.ron",
        SAFE.replace(r#"Producer(id: "p", topic: "t", records: 3), "#, ""),
    );
    for (line, words) in [
        ("explore idle.ron --for 1h", "needs a producer"),
        ("explore safe.ron --for 1h --at-once crash", "KIND=N"),
        ("explore safe.ron --for 1h --at-once crahs=1", "crash"),
        ("explore safe.ron --for 900h --every 1s", "at most"),
        ("explore safe.ron --rate 5", "--for"),
    ] {
        let ran = folder.line(line);
        assert!(ran.code > 1 && ran.stderr.contains(words), "{line}: {}", ran.stderr);
    }
}

#[test]
fn a_power_loss_spares_the_records_that_the_page_cache_has_written_back() {
    let survivors = |seconds: u32| {
        let folder = Folder::new();
        let commands = format!(
            "kafka-topics --create --topic t --replica-assignment 1:2:3\n.produce t-0 a b c\nsleep {seconds}\n\
             .power all\ndocker start kafka1 kafka2 kafka3\n.settle\n.consume t-0\n"
        );
        folder.write("power.sh", commands);
        folder
            .line("run power.sh --release 4.4")
            .stdout
            .contains("0:a\n1:b\n2:c")
    };
    assert!(!survivors(5));
    assert!(survivors(65));
}

#[test]
fn a_run_says_that_it_leaves_out_the_random_faults() {
    let folder = Folder::new();
    folder.write("power.ron", POWER);
    assert!(
        folder
            .line("run power.ron --seed 3")
            .stderr
            .contains("none of the random `faults`")
    );
}

#[test]
#[ignore = "slow"]
fn the_search_of_a_script_says_whether_its_violation_costs_records() {
    let folder = Folder::new();
    folder.write("power.ron", POWER);
    let ran = folder.line("explore power.ron --runs 200 -v");
    assert!(
        ran.stdout.starts_with("verdict    LOST") && !ran.stdout.contains("found: nothing"),
        "{}",
        ran.stdout
    );
}

#[test]
fn scripts_reach_the_goals_of_groups_and_of_zookeeper_and_must_reach_them() {
    let folder = Folder::new();
    let with_goals = |goals: &str| {
        let scenario = format!(
            r#"(
    name: "goals", release: "zk-3.9", control: ZooKeeper(ensemble: 3), brokers: [1, 2, 3],
    settings: {{"offsets.topic.num.partitions": 1}},
    topics: [(name: "t", assignment: [[1, 2, 3]], config: {{"min.insync.replicas": 2}})],
    clients: [KafkaProducer(id: "p", topic: "t", records: 20), Group(id: "g", topic: "t", members: 1, reset: Earliest)],
    script: [Wait("15s"), Stop(broker: 3, how: Kill), Wait("40s"), Start(broker: 3), Settle()],
    faults: (stop: 1),
    witnesses: [{goals}],
)"#
        );
        folder.write("goals.ron", scenario);
        folder.line("explore goals.ron --runs 3").code
    };
    assert_eq!(with_goals(r#""isr-shrank", "record-read", "offset-committed""#), 0);
    assert_eq!(with_goals(r#""transaction-committed""#), 3);
}
