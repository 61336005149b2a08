//! Tests what an audit says about writes and records, and that searches agree with it.

use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use serde_json::Value;

use crate::folder::Folder;

const FLUSHED: &str = "\
Topic: ledger  PartitionCount: 1  ReplicationFactor: 1  Configs: min.insync.replicas=1,flush.messages=1
  Topic: ledger  Partition: 0  Leader: 1  Replicas: 1  Isr: 1
";
const ORDERS: &str = "\
Topic: orders  PartitionCount: 2  ReplicationFactor: 3  Configs: min.insync.replicas=2
  Topic: orders  Partition: 0  Leader: 1  Replicas: 1,2,3  Isr: 1,2,3
  Topic: orders  Partition: 1  Leader: 4  Replicas: 4,5,6  Isr: 4,5,6
";
const TWO_SITES: &str = r#"(
    name: "sites", control: Kraft(controllers: [101, 102, 103]), brokers: [1, 2, 3, 4],
    racks: {1: "a", 2: "a", 3: "b", 4: "b", 101: "a", 102: "b", 103: "c"},
    topics: [(name: "orders", assignment: [[1, 3, 2, 4]], config: {"min.insync.replicas": 2})],
)"#;

fn folder() -> Folder {
    let folder = Folder::new();
    folder.write("flushed.txt", FLUSHED);
    folder.write("orders.txt", ORDERS);
    folder.write("two-sites.ron", TWO_SITES);
    folder
}

#[track_caller]
fn says(folder: &Folder, line: &str, code: i32, phrases: &[&str]) {
    let ran = folder.line(line);
    let text = format!("{} {}", ran.stdout, ran.stderr)
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ");
    assert!(
        ran.code == code && phrases.iter().all(|phrase| text.contains(phrase)),
        "{line}: {}\n{}{}",
        ran.code,
        ran.stdout,
        ran.stderr
    );
}

fn ask(line: &str) -> Value {
    let ran = folder().line(&format!("{line} --format json"));
    serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{line}: {}", ran.stderr))
}

fn row<'a>(audit: &'a Value, failure: &str) -> &'a Value {
    audit["tables"][0]["rows"]
        .as_array()
        .unwrap()
        .iter()
        .find(|row| row["failure"] == failure)
        .unwrap_or(&Value::Null)
}

#[test]
fn one_crash_loses_a_record_without_acks_all() {
    for (input, acks) in [("tour", 1), ("orders.txt", 0)] {
        let audit = ask(&format!("audit {input} --set acks={acks}"));
        assert!(
            audit["summary"][0]
                .as_str()
                .unwrap()
                .starts_with("LOST: the crash of one broker can lose")
        );
        assert_eq!(
            audit["groups"][0]["answers"][2]["faults"],
            serde_json::json!(["kill 1"])
        );
        assert!(audit["single_failures"].to_string().contains("loss"));
        assert_eq!(row(&audit, "broker")["cause"], format!("allowed: acks={acks}"));
        assert_eq!(audit["helps"][0]["flags"], "--set acks=all");
    }
}

/// KIP-679 changed the default in Kafka 3.0.
#[test]
fn a_java_producer_has_the_default_acks_of_its_release() {
    let folder = Folder::new();
    let scenario = r#"(
    name: "java", control: ZooKeeper(ensemble: 3), brokers: [1, 2, 3],
    topics: [(name: "t", replication: 3, config: {"min.insync.replicas": 2})],
    clients: [KafkaProducer(id: "p", topic: "t", records: 1)],
)"#;
    folder.write("java.ron", scenario);

    let loss = "the crash of one broker can lose acknowledged records with acks=1";
    says(&folder, "audit java.ron --release 2.8", 1, &[loss, "replicas, acks=1,"]);
    let newer = folder.line("audit java.ron --release 3.0").stdout;
    assert!(newer.contains("replicas, acks=all,"), "{newer}");
}

#[test]
fn a_flushed_record_survives_a_power_loss_but_not_its_disk() {
    let audit = ask("audit flushed.txt --release 4.4");
    assert_eq!(row(&audit, "broker")["lost_by"], "wipe");
    assert!(row(&audit, "blackout")["lost_by"].is_null() && !audit["single_failures"].to_string().contains("loss"));
}

#[test]
fn one_of_two_sites_alone_satisfies_a_minimum_of_two() {
    let folder = folder();
    let phrases = [
        "verdict LOST: a cut between the racks",
        "one rack alone satisfies",
        "--set min.insync.replicas=3",
        "Writes stop while a rack is down",
    ];
    says(&folder, "audit two-sites.ron --max-faults 1 --faults kill", 1, &phrases);
    says(&folder, "replay out/orders-0-link-then-rack.trace.ron", 0, &["LOST"]);
}

#[test]
fn with_a_minimum_of_three_a_site_stops_the_writes_and_loses_nothing() {
    let line =
        "audit tour --set replication.factor=4 --set min.insync.replicas=3 --racks 1=a,2=a,3=b,4=b --faults kill";
    says(
        &folder(),
        line,
        0,
        &[
            "no record is lost if one broker or one rack fails",
            "one rack stop safe",
            "then that rack stop safe",
            "three sites",
        ],
    );
}

#[test]
fn a_bug_that_needs_one_fault_stands_in_the_verdict() {
    let audit = ask("audit tour --release zk-3.9 --faults kill");
    assert_eq!(audit["bugs"][0], "lossy-restart");
    assert!(audit["summary"].to_string().contains("lossy-restart"));
}

#[test]
fn ephemeral_disks_survive_only_a_restart_that_waits() {
    let audit = ask("audit tour --faults kill");
    let [patient, hasty] = ["rolling-restart", "hasty-restart"].map(|failure| row(&audit, failure));
    assert!(
        patient["lost_by"].is_null() && patient["writes"] == "go-on",
        "{patient}"
    );
    assert!(hasty["lost_by"] == "wipe" && hasty["writes"] == "stop", "{hasty}");
}

#[test]
#[ignore = "slow"]
fn a_reassignment_names_its_partitions_at_risk() {
    let folder = folder();
    folder.write("plan.json", r#"{"partitions": [{"topic": "orders", "partition": 0, "replicas": [4, 5, 3]}, {"topic": "orders", "partition": 1, "replicas": [4, 1, 6]}]}"#);
    let phrases = [
        "the loss of one rack stops the writes of orders-1.",
        "orders-0 can lose a record in a narrow race, even without a fault",
    ];
    says(
        &folder,
        "audit orders.txt --racks 3 --release 4.4 --reassignment plan.json",
        1,
        &phrases,
    );
    says(
        &folder,
        "replay out/orders-0-reassignment.trace.ron",
        0,
        &["forgotten-proposal"],
    );
}

#[test]
fn a_single_replica_has_records_to_lose_even_if_it_is_internal_or_refuses_writes() {
    let folder = folder();
    folder.write("offsets.txt", FLUSHED.replace("ledger", "__consumer_offsets"));
    for input in ["offsets.txt", "flushed.txt --release 2.5 --set min.insync.replicas=2"] {
        says(
            &folder,
            &format!("audit {input}"),
            1,
            &["a rolling restart stop safe with persistent disks, LOST"],
        );
    }
}

#[test]
fn the_writes_of_an_internal_topic_wait_like_any_other() {
    let folder = folder();
    folder.write("offsets.txt", ORDERS.replace("orders", "__consumer_offsets"));
    says(
        &folder,
        "audit offsets.txt --release 4.4 --faults kill",
        0,
        &["its disk wait 10-30 s"],
    );
}

#[test]
fn two_combined_nodes_lose_their_majority_in_a_rolling_restart() {
    let line = "audit tour --set replication.factor=2 --set min.insync.replicas=1 --voters 1,2 --faults kill";
    says(
        &folder(),
        line,
        3,
        &["the quorum has no majority", "a rolling restart stop"],
    );
}

#[test]
fn a_reassignment_below_the_minimum_is_blamed_for_the_refused_writes() {
    let folder = folder();
    folder.write(
        "plan.json",
        r#"{"partitions": [{"topic": "orders", "partition": 0, "replicas": [1]}]}"#,
    );
    says(
        &folder,
        "audit orders.txt --release 3.6 --reassignment plan.json --faults kill",
        1,
        &["verdict NOT SAFE: this reassignment stops the writes"],
    );
}

#[test]
#[ignore = "slow"]
fn new_replicas_can_raise_the_effective_minimum_while_they_copy() {
    let folder = folder();
    folder.write("single.txt", FLUSHED.replace("replicas=1", "replicas=2"));
    folder.write(
        "plan.json",
        r#"{"partitions": [{"topic": "ledger", "partition": 0, "replicas": [1, 2, 3]}]}"#,
    );
    for (file, writes) in [
        ("flushed.txt", "Writes go on meanwhile"),
        ("single.txt", "Writes with acks=all to ledger-0 fail until"),
    ] {
        let line = format!("audit {file} --release 4.4 --reassignment plan.json --faults kill");
        says(&folder, &line, 1, &[writes]);
    }
}

#[test]
fn a_verdict_for_two_racks_names_the_third_site() {
    let has_site = |line| ask(line)["summary"].to_string().contains("third site");
    assert!(has_site("audit tour --racks 2 --faults kill"));
    assert!(!has_site(
        "audit tour --racks 2 --voters 101=a,102=a,103=b --faults kill"
    ));
}

#[test]
fn a_quorum_can_have_combined_and_separate_nodes() {
    let folder = folder();
    let service = |id, roles| {
        format!(
            "  n{id}:
    image: apache/kafka:4.1.0
    volumes: ['/n{id}:/data']
    environment:
      KAFKA_NODE_ID: {id}
      KAFKA_LOG_DIRS: /data
      KAFKA_PROCESS_ROLES: '{roles}'
      KAFKA_CONTROLLER_QUORUM_VOTERS: '1@n1:9093,2@n2:9093,3@n3:9093'
"
        )
    };
    let nodes = [
        (1, "broker,controller"),
        (2, "broker,controller"),
        (3, "controller"),
        (4, "broker"),
    ];
    let services = nodes.map(|(id, roles)| service(id, roles)).concat();
    folder.write("compose.yml", format!("services:\n{services}"));
    says(
        &folder,
        "audit compose.yml --faults kill",
        1,
        &["3 brokers", "2 of 3 controllers"],
    );
}

#[test]
fn a_question_can_name_its_brokers_and_partitions() {
    let folder = folder();
    let line = "audit tour --set brokers=8 --set partitions=20 --faults kill";
    says(&folder, line, 0, &["8 brokers, 20 partitions, 3 replicas"]);
    says(
        &folder,
        "audit tour --set brokers=2 --faults kill",
        0,
        &["2 brokers, 2 replicas"],
    );
    let ran = folder.line("audit tour --set brokers=2 --set min.insync.replicas=1 --faults kill");
    assert!(ran.stderr.is_empty() && ran.code == 0, "{}{}", ran.stdout, ran.stderr);
    says(
        &folder,
        "audit tour --set brokers=2 --faults kill",
        0,
        &["That needs more brokers"],
    );
    for command in ["audit", "explore"] {
        let line = format!("{command} tour --set brokers=2 --set replication.factor=3");
        says(&folder, &line, 2, &["needs more than brokers=2"]);
    }
    says(
        &folder,
        "audit orders.txt --set brokers=9",
        2,
        &["a scenario that declares topics"],
    );
}

#[test]
fn a_verdict_does_not_take_back_the_loss_with_lagging_followers() {
    let line = "audit tour --set min.insync.replicas=1 --faults kill";
    says(
        &folder(),
        line,
        0,
        &[
            "verdict safe while the followers are in sync",
            "whose followers lag can lose",
        ],
    );
}

#[test]
fn a_table_says_which_disks_of_controllers_it_has_not_tried() {
    let rows = ["with the disks lost not tried", "not tried with ephemeral"];
    says(&folder(), "audit tour --voters 1,2,3 --faults kill", 0, &rows);
}

#[test]
fn misplaced_voters_need_no_reassignment() {
    let audit = ask("audit tour --racks 3 --voters 101=a,102=a,103=b --faults kill");
    assert_eq!(audit["helps"][0]["flags"], "--racks 3");
}

#[test]
fn a_reassignment_is_searched_with_the_acks_of_its_producer() {
    let folder = folder();
    folder.write(
        "plan.json",
        r#"{"partitions": [{"topic": "orders", "partition": 0, "replicas": [2, 3, 4]}]}"#,
    );
    let verdict = "verdict LOST: while the reassignment runs, orders-0 can lose a record, even without a fault";
    says(
        &folder,
        "audit orders.txt --release 4.4 --set acks=1 --reassignment plan.json --faults kill",
        1,
        &[verdict, "acks=1"],
    );
}

#[test]
fn a_blocked_move_leaves_its_leader_in_place() {
    let folder = folder();
    folder.write("behind.txt", ORDERS.replace("Isr: 1,2,3", "Isr: 1"));
    folder.write(
        "plan.json",
        r#"{"partitions": [{"topic": "orders", "partition": 0, "replicas": [2, 3]}]}"#,
    );
    let text = folder
        .line("audit behind.txt --reassignment plan.json --faults kill")
        .stdout;
    assert!(
        text.contains("cannot complete") && !text.contains("plan recover"),
        "{text}"
    );
}

#[test]
#[ignore = "slow"]
fn a_move_waits_for_a_lagging_replica_that_stays_only_in_some_releases() {
    let folder = folder();
    folder.write("behind.txt", ORDERS.replace("Isr: 1,2,3", "Isr: 1,2"));
    folder.write(
        "plan.json",
        r#"{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[2,3,4]}]}"#,
    );
    for (release, waits) in [("zk-3.9", true), ("4.1", true), ("4.4", false)] {
        let line = format!("audit behind.txt --release {release} --reassignment plan.json --faults kill");
        let text = folder.line(&line).stdout;
        assert!(
            text.contains("verdict") && text.contains("cannot complete") == waits,
            "{text}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn the_verdict_has_the_timeout_of_its_release_and_the_likeliest_cause() {
    for (flags, code, phrase) in [
        ("--release 2.4", 1, "writes go on after 6 seconds"),
        (
            "--release 3.0 --voters 1,2",
            1,
            "The voters count as separate ZooKeeper servers",
        ),
        (
            "--set replication.factor=4 --min-isr 3 --racks 2 --voters 101=a,102=a,103=b",
            3,
            "The loss of one rack stops the writes",
        ),
        (
            "--release 2.2 --set replication.factor=1",
            1,
            "No failure is needed for that",
        ),
        (
            "--release 3.9.x --set replication.factor=2",
            0,
            "The loss of one broker stops the writes",
        ),
        (
            "--set replication.factor=1 --set acks=1",
            1,
            "if its disk loses the only copy",
        ),
    ] {
        says(&folder(), &format!("audit tour {flags} --faults kill"), code, &[phrase]);
    }
}

#[test]
#[ignore = "slow"]
fn a_lagging_replica_hides_neither_a_bug_nor_its_own_removal() {
    let folder = folder();
    folder.write(
        "behind.txt",
        "Topic: t  Partition: 0  Leader: 2  Replicas: 3,2,1  Isr: 2,1\n",
    );
    says(
        &folder,
        "audit behind.txt --release 2.8 --min-isr 2 --faults kill",
        1,
        &["is back within seconds"],
    );
    folder.write(
        "plan.json",
        r#"{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[2,1]}]}"#,
    );
    let text = folder
        .line("audit behind.txt --reassignment plan.json --faults kill")
        .stdout;
    assert!(text.contains("leaves fewer replicas"), "{text}");
}

#[test]
fn a_partition_that_only_stops_is_named_beside_one_that_also_loses_records() {
    let line = "audit orders.txt --racks 1=a,2=a,3=a,4=b,5=b,6=c --faults kill";
    says(
        &folder(),
        line,
        1,
        &[
            "records of orders-0.",
            "stops the writes of the partitions that depend on it",
        ],
    );
}

#[test]
fn a_cluster_with_a_lagging_replica_is_said_to_work_now() {
    let folder = folder();
    folder.write("behind.txt", ORDERS.replace("Isr: 1,2,3", "Isr: 1,2"));
    says(
        &folder,
        "audit behind.txt --release 4.4 --faults kill",
        0,
        &["Writes work now"],
    );
}

#[test]
fn the_image_of_bitnami_has_one_replica_of_the_offsets_and_keeps_its_data_below_its_folder() {
    let folder = folder();
    folder.write(
        "compose.yml",
        "services:
  zookeeper: {image: bitnami/zookeeper, volumes: ['/z:/bitnami']}
  kafka:
    image: bitnami/kafka:2.5.0
    volumes: ['/k:/bitnami']
    environment: {KAFKA_CFG_ZOOKEEPER_CONNECT: 'zookeeper:2181'}
",
    );
    says(
        &folder,
        "audit compose.yml",
        1,
        &["verdict LOST: the loss of one broker"],
    );
    folder.write("later.yml", folder.read("compose.yml").replace("2.5.0", "3.1.0"));
    says(
        &folder,
        "audit later.yml --faults kill",
        1,
        &["Kafka 3.1 is modelled as"],
    );
}

#[test]
fn a_cut_loses_records_wherever_the_controller_of_zookeeper_is() {
    let folder = folder();
    folder.write(
        "second.txt",
        "Topic: t  Partition: 0  Leader: 2  Replicas: 2,1  Isr: 2,1\n",
    );
    let rows = [
        "then the leader stop unavailable, and LOST",
        "then that rack stop unavailable, and LOST",
    ];
    for cluster in [
        "second.txt --racks 2=a,1=b",
        "tour --racks 2 --set replication.factor=2",
    ] {
        says(
            &folder,
            &format!("audit {cluster} --release zk-3.9 --min-isr 1 --faults kill"),
            1,
            &rows,
        );
    }
}

#[test]
fn a_bad_reassignment_is_refused() {
    let folder = folder();
    for (entry, error) in [
        (
            r#""topic": "other", "partition": 0, "replicas": [1]"#,
            "not in the cluster",
        ),
        (
            r#""topic": "orders", "partition": 0, "replicas": [1, 1]"#,
            "the same broker twice",
        ),
        (r#""topic": "orders", "partition": 0"#, "has no replicas"),
    ] {
        folder.write("plan.json", format!(r#"{{"partitions": [{{{entry}}}]}}"#));
        says(
            &folder,
            "audit orders.txt --reassignment plan.json",
            4,
            &[error, "plan.json"],
        );
    }
}

#[test]
fn a_newcomer_is_pointed_to_the_way_to_ask() {
    let folder = folder();
    says(&folder, "explore tour --set transactional.id=x", 2, &["Transactional("]);
    says(&folder, "explore tour --faults rack-power=1", 2, &["--racks 3"]);
    says(&folder, "audit tour --racks 3,1=a", 2, &["one number"]);
    says(&folder, "audit tour --racks 99", 2, &["expects a number of racks"]);
    says(&folder, "run tour --then help", 0, &[".power"]);
    for line in ["explore --help", "help explore --all", "list settings"] {
        says(&folder, line, 0, &["--set", "min.insync.replicas"]);
    }
    assert_eq!(
        ask("audit tour --set controllers=3 --faults kill")["voters"]
            .as_array()
            .unwrap()
            .len(),
        3
    );
}

#[test]
#[ignore = "slow"]
fn a_search_says_what_its_answer_depends_on() {
    let folder = folder();
    says(
        &folder,
        "explore tour --release 4.4 --faults kill=1",
        0,
        &["verdict HOLDS", "assumes the followers do not lag"],
    );
    says(
        &folder,
        "explore tour --release 4.4 --faults stop=3",
        1,
        &["is stopped too early"],
    );
    says(
        &folder,
        "explore tour --release 4.4 --faults wipe=3 --fail-on new",
        0,
        &["cause Kafka allows this"],
    );
    says(
        &folder,
        "explore two-sites.ron --faults kill=1",
        3,
        &["has no producer"],
    );
    says(
        &folder,
        "explore two-sites.ron --faults rack-cut=1,rack-power=1 --fail-on new",
        0,
        &["verdict LOST", "is cut off"],
    );
}

#[test]
#[ignore = "slow"]
fn a_paused_follower_can_leave_the_isr() {
    let line =
        "check tour --release 4.3 --set replication.factor=2 --set min.insync.replicas=1 --faults pause=1,kill=1";
    says(&folder(), line, 1, &["forgotten-proposal"]);
}

#[test]
#[ignore = "slow"]
fn a_search_finds_a_race_of_two_leaders_with_zookeeper() {
    let found = losses(
        "tour --release zk-1.1 --set unclean.leader.election.enable=false",
        "kill=1,expiry=2",
    );
    assert!(found.iter().any(|loss| loss["stage"] == "races"));
}

/// Returns the flags of a cluster.
fn clusters() -> impl Strategy<Value = String> {
    let settings = subsequence(
        &["acks=1", "flush.messages=1", "unclean.leader.election.enable=true"],
        0..=2,
    );
    (
        select(&["3.6", "3.9", "4.4", "zk-2.5", "zk-3.9"]),
        1..=3_u8,
        1..=3_u8,
        settings,
    )
        .prop_map(|(release, replicas, min_isr, settings)| {
            let settings: Vec<String> = settings.iter().map(|setting| format!(" --set {setting}")).collect();
            format!(
                "tour --release {release} --racks 2 --set replication.factor={replicas} --set min.insync.replicas={}{}",
                replicas.min(min_isr),
                settings.concat()
            )
        })
}

fn losses(cluster: &str, faults: &str) -> Vec<Value> {
    let answer = ask(&format!("explore {cluster} --faults {faults}"));
    let outcomes = answer["results"][0]["outcomes"].as_array().unwrap().iter();
    outcomes
        .filter(|outcome| outcome["outcome"] == "lost" && outcome["further_crashes"] == 0)
        .cloned()
        .collect()
}

/// Each row with its faults as a search has them, for a loss by a crash, by the power and by the disks.
const BUDGETS: [(&str, [&str; 3]); 6] = [
    ("broker", ["kill=1", "power=1", "wipe=1"]),
    ("two-brokers", ["kill=2", "power=2", "wipe=2"]),
    ("lag-then-leader", ["cut=2,kill=1", "cut=2,power=1", "cut=2,wipe=1"]),
    ("rack", ["rack-power=1", "rack-power=1", "rack-wipe=1"]),
    (
        "link-then-rack",
        [
            "rack-cut=1,rack-power=1",
            "rack-cut=1,rack-power=1",
            "rack-cut=1,rack-wipe=1",
        ],
    ),
    ("blackout", ["power-all=1"; 3]),
];

proptest! {
    #![proptest_config(ProptestConfig { cases: 4, max_shrink_iters: 0, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    #[ignore = "slow"]
    fn an_audit_and_a_search_find_the_same_losses(cluster in clusters()) {
        let audit = ask(&format!("audit {cluster}"));
        prop_assert!(!audit["tables"].to_string().contains("NEW"));
        for (failure, budgets) in BUDGETS {
            let row = row(&audit, failure);
            match ["kill", "power", "wipe"].iter().position(|kind| row["lost_by"] == *kind) {
                Some(kind) => prop_assert!(!losses(&cluster, budgets[kind]).is_empty(), "{failure}"),
                // Two cuts can do more than to let followers lag.
                None if row.is_null() || failure == "lag-then-leader" => {}
                None => {
                    // Such a row is safe while the followers are in sync, and says nothing about races.
                    let is_plain = |loss: &&Value| loss["needs_lag"] != true && loss["delays"].as_array().is_some_and(Vec::is_empty);
                    for loss in losses(&cluster, budgets[1]).iter().filter(is_plain) {
                        prop_assert!(audit["bugs"].as_array().unwrap().contains(&loss["name"]), "{failure}: {loss}");
                    }
                }
            }
        }
    }
}
