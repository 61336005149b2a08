//! Tests `sim plan` with tables as operators paste them.

mod defects;

use serde_json::Value;

use crate::folder::Folder;

/// Returns a table with partitions in three racks. Broker `id` is in rack `id % 3`.
fn table(brokers: usize, partitions: usize) -> String {
    let mut table = format!(
        "Topic: t\tTopicId: AAAAAAAAAAAAAAAAAAAAAQ\tPartitionCount: {partitions}\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n"
    );
    for number in 0..partitions {
        let first = number % brokers;
        let others = [1, 2].map(|place| (first + place + 3 * (number / brokers % (brokers / 3))) % brokers);
        let replicas = format!("{first},{},{}", others[0], others[1]);
        table.push_str(&format!(
            "\tTopic: t\tPartition: {number}\tLeader: {first}\tReplicas: {replicas}\tIsr: {replicas}\tElr: \tLastKnownElr: \n"
        ));
    }
    table
}

fn planned(folder: &Folder, line: &str, code: i32) -> Value {
    let ran = folder.line(&format!("plan restart {line} --format json"));
    assert_eq!(ran.code, code, "{}{}", ran.stdout, ran.stderr);
    serde_json::from_str(&ran.stdout).expect("it is one object")
}

#[test]
fn three_hundred_brokers_in_three_racks_restart_in_three_rounds() {
    let folder = Folder::new();
    folder.write("table.txt", table(300, 10_000));
    let plan = planned(&folder, "table.txt", 0);
    let rounds = plan["rounds"].as_array().expect("a plan has rounds");
    let sizes: Vec<usize> = rounds
        .iter()
        .map(|round| round["restart"].as_array().map_or(0, Vec::len))
        .collect();
    assert_eq!((sizes, &plan["rounds_min"]), (vec![100, 100, 100], &Value::from(3)));
    let proof = &plan["proof"];
    assert_eq!(
        (&proof["refused"], &proof["sample"]),
        (&Value::from(0), &Value::from(true)),
        "{proof}"
    );
}

#[test]
fn a_partition_that_needs_all_replicas_allows_no_order() {
    let folder = Folder::new();
    folder.write("table.txt", table(6, 6));
    let plan = planned(&folder, "table.txt --min-isr 3", 1);
    assert_eq!(plan["blocked"].as_array().map(Vec::len), Some(6));
    let ran = folder.line("plan restart table.txt --min-isr 3");
    assert!(ran.stdout.contains("or set min.insync.replicas=2"), "{}", ran.stdout);
}

#[test]
fn a_scenario_shows_racks_and_controllers() {
    let folder = Folder::new();
    folder.write(
        "combined.ron",
        r#"(
            name: "combined",
            control: KraftCombined(nodes: [1, 2, 3]),
            brokers: [1, 2, 3],
            topics: [(name: "t", assignment: [[1, 2], [3, 2]])],
        )"#,
    );
    let plan = planned(&folder, "combined.ron", 0);
    assert_eq!(plan["rounds"].as_array().map(Vec::len), Some(3), "{plan}");
    assert_eq!(plan["proof"]["refused"], 0, "{plan}");
    assert!(plan["proof"]["acknowledged"].as_u64() > Some(100), "{plan}");
}

#[test]
fn wrong_input_is_refused() {
    let folder = Folder::new();
    folder.write("table.txt", table(3, 3));
    let ran = folder.line("plan restart table.txt --brokers 7");
    assert_eq!(ran.code, 2, "{}", ran.stderr);
    assert!(ran.stderr.contains("the brokers are 0, 1, 2"), "{}", ran.stderr);
    folder.write("cut.txt", table(3, 3) + "\tTopic: t\tPartition: 3\tLeader: 1\n");
    assert_eq!(folder.line("plan restart cut.txt").code, 4);
    folder.write("empty.txt", "");
    assert_eq!(folder.line("plan restart empty.txt").code, 4);
}

#[test]
fn the_commands_between_rounds_are_those_of_the_release() {
    let folder = Folder::new();
    folder.write("table.txt", table(3, 3));
    for (preset, command) in [
        ("zk-1.1", "kafka-preferred-replica-election.sh --zookeeper"),
        ("zk-2.3", "kafka-preferred-replica-election.sh --bootstrap-server"),
        ("kraft-3.9", "kafka-leader-election.sh --bootstrap-server"),
    ] {
        let ran = folder.line(&format!("plan restart table.txt --release {preset}"));
        assert_eq!(ran.code, 0, "{}", ran.stderr);
        assert!(ran.stdout.contains(command), "{preset}\n{}", ran.stdout);
    }
}

const FEATURES: &str = include_str!("operators/features.txt");

#[track_caller]
fn answer(folder: &Folder, line: &str, code: i32) -> Value {
    let ran = folder.line(&format!("{line} --format json"));
    assert_eq!(ran.code, code, "{}{}", ran.stdout, ran.stderr);
    serde_json::from_str(&ran.stdout).unwrap()
}

/// Returns the steps of an upgrade as commands of the shell.
fn script(steps: &Value, release: &str) -> String {
    let mut script = String::new();
    for step in steps.as_array().unwrap() {
        for id in step["nodes"].as_array().unwrap() {
            script += &format!(".upgrade kafka{id} {release}\n");
        }
        for command in step["commands"].as_array().unwrap() {
            script += &(command.as_str().unwrap().replace("HOST:PORT", "localhost:9092") + "\n");
        }
    }
    script
}

#[test]
fn a_simulated_cluster_accepts_the_steps_of_an_upgrade_and_of_its_way_back() {
    let folder = Folder::new();
    folder.write(
        "old.ron",
        r#"(name: "old", preset: "kraft-4.0", control: Kraft(controllers: [101, 102, 103]), brokers: [1, 2])"#,
    );
    let forward = script(&answer(&folder, "plan upgrade old.ron --to 4.2", 0)["steps"], "4.2");
    let back = script(
        &answer(&folder, "plan upgrade old.ron --release 4.2", 0)["way_back"]["steps"],
        "4.1",
    );
    for (commands, state) in [
        (forward.clone(), "nodes run 4.2, metadata.version is 4.2-IV1, ELR is on"),
        (forward + &back, "nodes run 4.1, metadata.version is 4.1-IV1, ELR is on"),
    ] {
        folder.write(
            "steps.sh",
            commands + "kafka-features.sh --bootstrap-server localhost:9092 describe\n",
        );
        let ran = folder.line("run steps.sh --from old.ron");
        assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
        folder.write("transcript.txt", ran.stdout);
        let plan = folder.line("plan upgrade transcript.txt").stdout;
        assert!(plan.contains(state) && plan.contains("No step is left"), "{plan}");
    }
}

#[test]
fn an_open_question_comes_first_and_decides_the_exit_code() {
    let folder = Folder::new();
    folder.write("features.txt", FEATURES);
    let ran = folder.line("plan upgrade features.txt");
    assert!(
        ran.code == 3
            && ran
                .stdout
                .starts_with("verdict   INCONCLUSIVE\nunknown   the release of"),
        "{}",
        ran.stdout
    );
    let service = |id, tag| {
        format!(
            "  k{id}:\n    image: apache/kafka:{tag}\n    environment: {{KAFKA_NODE_ID: {id}, KAFKA_PROCESS_ROLES: 'broker,controller'}}\n"
        )
    };
    folder.write(
        "compose.yml",
        format!("services:\n{}{}", service(1, "4.1.0"), service(2, "3.9.1")),
    );
    let plan = answer(&folder, "plan upgrade compose.yml features.txt", 0);
    assert_eq!(plan["steps"][0]["action"], "Restart broker 2 with 4.1.");
    folder.write("empty.txt", "");
    for (args, code) in [
        ("--to 3.9", 1),
        ("--to 3.10", 2),
        ("--running 7=4.1", 2),
        ("empty.txt", 4),
    ] {
        assert_eq!(
            folder.line(&format!("plan upgrade features.txt {args}")).code,
            code,
            "{args}"
        );
    }
}

#[test]
fn each_phase_of_a_simulated_migration_has_the_next_step_of_the_guide() {
    let folder = Folder::new();
    for (phase, next, way_back, code) in [
        ("RolledBack", Some("start-quorum"), "open", 0),
        ("Provisioned", Some("enable-migration"), "open", 0),
        ("DualWrite", Some("brokers-to-kraft"), "open", 0),
        ("KraftBrokers", Some("finalize"), "open", 0),
        ("Finalized", None, "closed", 0),
        ("DualWrite, done: [Finalize]", Some("brokers-to-kraft"), "closed", 1),
    ] {
        let cluster = r#"name: "m", preset: "zk-3.9", control: ZooKeeper(ensemble: 1), brokers: [1, 2]"#;
        folder.write("m.ron", format!("({cluster}, migration: (phase: {phase}))"));
        let plan = answer(&folder, "plan migration m.ron", code);
        assert_eq!(plan["steps"][0]["name"].as_str(), next, "{phase}");
        assert_eq!(plan["way_back"]["verdict"], way_back, "{phase}");
    }
}

#[test]
fn an_upgraded_cluster_without_elr_loses_a_record_with_fewer_power_losses() {
    let folder = Folder::new();
    folder.write("table.txt", table(3, 1));
    folder.write("features.txt", FEATURES);
    folder.write("both.txt", table(3, 1) + FEATURES);
    let [new, upgraded] = ["--release 4.1", "--features features.txt"]
        .map(|flag| answer(&folder, &format!("audit table.txt --faults stop,power {flag}"), 0));
    let power_losses = |audit: &Value| audit["groups"][0]["answers"][4]["hard"].as_u64();
    assert_eq!((power_losses(&new), power_losses(&upgraded)), (Some(2), Some(1)));
    assert_eq!(
        answer(&folder, "audit both.txt --max-faults 1 --faults kill", 0)["has_elr"],
        false
    );
    answer(&folder, "new scenario s --from table.txt --from features.txt", 0);
    assert!(folder.read("s.ron").contains(r#""metadata.version": "3.9-IV0""#));
}
