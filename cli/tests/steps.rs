//! The commands with a file of steps, and with the name of a bug or a finding in place of a trace.

use serde_json::Value;

use crate::folder::{Folder, root};

const HEADER: &str = "kafka 3.3, brokers 1 and 2, min.insync.replicas=1\n\n";
const FIRST_LINES: &str =
    "1. the session of broker 2 ends\n2. broker 1 acknowledges m1\n3. broker 1 will request ISR 1,2\n";
const LAST_LINES: &str = "4. broker 2 is killed, and its disk is wiped\n5. controller unfences broker 2\n\
                          6. controller accepts that request\n7. broker 1 is killed\n";

/// Returns a folder with the steps of KIP-903: as a loss, as a regression test, and only their beginning.
fn kip_903() -> Folder {
    let folder = Folder::new();
    folder.write(
        "loss.steps",
        format!("{HEADER}{FIRST_LINES}{LAST_LINES}expect: m1 is lost\n"),
    );
    folder.write(
        "refused.steps",
        format!("{HEADER}{FIRST_LINES}{LAST_LINES}expect: line 6 is refused\n"),
    );
    folder.write("start.steps", format!("{HEADER}{FIRST_LINES}"));
    folder
}

#[track_caller]
fn stdout(folder: &Folder, line: &str, code: i32) -> String {
    let ran = folder.line(line);
    assert_eq!(ran.code, code, "{line}\n{}{}", ran.stdout, ran.stderr);
    ran.stdout
}

#[track_caller]
fn json(folder: &Folder, line: &str, code: i32) -> Value {
    serde_json::from_str(&stdout(folder, &format!("{line} --format json"), code)).unwrap()
}

#[test]
fn a_record_that_an_unclean_leader_has_replaced_is_not_called_uncommitted() {
    let folder = Folder::new();
    let lines = "1. broker 2 shuts down\n2. m1 is acknowledged\n3. broker 1 crashes\n4. broker 2 is elected uncleanly\n\
        5. m2 is acknowledged\n6. broker 1 truncates m1\nexpect: m1 is lost\n";
    let header = "kafka 3.9 with ZooKeeper, brokers 1,2, unclean.leader.election.enable=true\n";
    folder.write("unclean.steps", format!("{header}{lines}"));
    let answer = stdout(&folder, "run unclean.steps", 0);
    assert!(
        answer.contains("m1 is removed; m2 is committed in its place"),
        "{answer}"
    );
}

#[test]
fn a_run_marks_the_lines_among_the_inserted_steps() {
    let run = json(&kip_903(), "run loss.steps", 0);
    assert_eq!(
        (&run["outcome"], &run["violated"]["property"]),
        (&"happens".into(), &"isr-complete".into())
    );
    let named = run["steps"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|step| step["inserted"] == false);
    assert_eq!(named.count(), 8, "line 4 has two steps");
    assert_eq!(run["lines"][3]["steps"].as_array().unwrap().len(), 2);
}

#[test]
fn the_sentences_of_a_replay_give_its_twenty_steps_back() {
    let folder = Folder::new();
    let lines = "1. session of broker 2 ends\n2. broker 1 acknowledges m1\n3. broker 1 requests ISR 1,2\n4. broker 2 killed\n\
                 5. the controller fences it\n6. broker 2 is wiped\n7. controller unfences broker 2\n8. controller accepts ISR 1,2\n";
    folder.write("replay.steps", format!("{HEADER}{lines}"));
    let violated = &json(&folder, "run replay.steps", 1)["violated"];
    assert_eq!(
        (&violated["property"], &violated["step"]),
        (&"isr-complete".into(), &20.into())
    );
}

#[test]
fn the_exit_code_says_whether_the_expectation_is_met() {
    let folder = kip_903();
    stdout(&folder, "run refused.steps", 1);
    stdout(&folder, "run refused.steps --release 3.5", 0);
    let obstacle = &json(&folder, "run loss.steps --release 3.5", 1)["obstacle"];
    assert_eq!(
        (&obstacle["line"], &obstacle["error"]),
        (&6.into(), &"INELIGIBLE_REPLICA".into())
    );
    assert!(!obstacle["possible"].as_array().unwrap().is_empty());
    stdout(&folder, "run loss.steps --until 5s", 2);
}

#[test]
fn a_comparison_has_the_loss_up_to_3_4_and_the_refusal_from_3_5_on() {
    let compared = json(&kip_903(), "compare loss.steps", 0);
    let (first, later) = compared["sides"].as_array().unwrap().split_first().unwrap();
    assert_eq!(
        (&first["rules"], &first["summary"]),
        (&"kraft-3.3".into(), &"m1 is lost".into())
    );
    assert_eq!(later[0]["rules"], "kraft-3.5");
    for side in later {
        assert_eq!(
            (&side["outcome"], &side["obstacle"]["error"]),
            (&"impossible".into(), &"INELIGIBLE_REPLICA".into())
        );
    }
}

#[test]
#[ignore = "slow"]
fn each_command_for_traces_takes_steps_and_names() {
    let folder = kip_903();
    for given in ["loss.steps", "kip-101"] {
        for command in ["replay", "shrink", "report", "branch --at 1", "export --to mermaid"] {
            stdout(&folder, &format!("{command} {given}"), 0);
        }
    }
    assert!(stdout(&folder, "explain kip-101", 0).starts_with("m1 was acknowledged and then lost"));
    for finding in ["moved-elr", "first-partition", "raised-min-isr"] {
        assert!(stdout(&folder, &format!("replay {finding}"), 0).starts_with("verdict    LOST"));
    }
    stdout(&folder, "describe loss.steps", 0);
    stdout(&folder, "validate loss.steps", 0);
    assert!(
        stdout(&folder, "compare kip-101 --releases hw-truncation,kip-101", 0)
            .contains("1 acknowledged record is gone")
    );
    folder.write("unclean.steps", stdout(&folder, "export moved-elr --to steps", 0));
    assert!(stdout(&folder, "confirm unclean.steps --plan", 0).contains("Reassign"));
}

#[test]
fn a_command_for_traces_refuses_steps_that_do_not_happen() {
    let ran = kip_903().line("replay loss.steps --release 3.5");
    assert_eq!(ran.code, 5);
    assert!(
        ran.stderr.contains("line 6 is refused with INELIGIBLE_REPLICA"),
        "{}",
        ran.stderr
    );
}

#[test]
fn explain_follows_the_lost_record_whatever_is_violated() {
    let folder = kip_903();
    assert!(stdout(&folder, "explain loss.steps", 0).contains("m1 was acknowledged and then lost"));
    folder.write(
        "accepted.steps",
        "kafka 4.4, acks=1\n1. m1 is acknowledged\n2. broker 1 is killed\nexpect: m1 is lost\n",
    );
    assert!(stdout(&folder, "replay accepted.steps", 0).contains("(allowed: acks=1)"));
    assert!(stdout(&folder, "explain accepted.steps", 0).starts_with("m1 was "));
}

#[test]
fn a_comparison_of_a_trace_lets_each_cluster_settle() {
    let folder = Folder::new();
    folder.write(
        "cut.steps",
        "kafka 4.4, acks=1\n1. m1 is acknowledged\n2. broker 1 is killed\n",
    );
    stdout(&folder, "run cut.steps --save cut.trace.ron", 0);
    assert!(
        stdout(&folder, "compare cut.trace.ron --releases 4.0,4.4", 0)
            .contains("both lose the same acknowledged record")
    );
}

#[test]
fn a_search_continues_the_steps_and_saves_the_whole_trace() {
    let folder = kip_903();
    let flags = "--faults kill=1,wipe=1 --property isr-complete --expect violates";
    let checked = json(&folder, &format!("check start.steps {flags}"), 0);
    assert_eq!(checked["known"]["violations"][0]["known"]["name"], "kip-903");
    let whole = json(&folder, &format!("replay {}", checked["trace"].as_str().unwrap()), 0);
    let first = json(&folder, "run start.steps", 0)["steps"].as_array().unwrap().len();
    assert_eq!(
        whole["violated"]["step"],
        first as u64 + checked["steps"].as_u64().unwrap()
    );
    assert!(stdout(&folder, &format!("explore start.steps {flags}"), 0).contains("VIOLATED"));
    // The faults of the lines are not those of the search, which cannot lose a record with a kill alone.
    stdout(&folder, "check start.steps --faults kill=1 --property isr-complete", 0);
    stdout(&folder, "check loss.steps", 4);
}

#[test]
fn the_race_that_kip_903_has_left_open_has_its_name() {
    let checked = json(
        &kip_903(),
        "check start.steps --faults kill=1,wipe=1 --property isr-complete",
        1,
    );
    let names: Vec<&Value> = checked["known"]["violations"]
        .as_array()
        .unwrap()
        .iter()
        .map(|it| &it["known"]["name"])
        .collect();
    assert_eq!(names, ["kip-903", "kafka-15221"]);
}

#[test]
fn a_file_is_taken_for_steps_only_with_their_header() {
    let folder = kip_903();
    folder.write("ticket.txt", folder.read("loss.steps"));
    assert!(stdout(&folder, "run ticket.txt", 0).starts_with("AS EXPECTED"));
    folder.write(
        "notes.md",
        "Kafka 3.9\n\n1. List the topics.\n\n```sh\nkafka-topics --bootstrap-server localhost:9092 --list\n```\n",
    );
    assert!(stdout(&folder, "run notes.md", 0).contains("kafka-topics"));
}

#[test]
fn a_follower_outside_the_first_isr_catches_up() {
    let folder = Folder::new();
    let scenario = r#"(
        name: "alone", preset: "kraft-3.3", control: Kraft(controllers: [101]), brokers: [1, 2],
        topics: [(name: "t", assignment: [[1, 2]])],
        state: (partitions: {"t": {0: (leader: 1, isr: [1])}}),
        clients: [Producer(id: "p", topic: "t", records: 1)],
    )"#;
    folder.write("cases/alone.ron", scenario);
    folder.write(
        "cases/alone.steps",
        "scenario alone.ron\n1. the ISR is 1\n2. broker 2 catches up\nexpect: the ISR is 1,2\n",
    );
    stdout(&folder, "run cases/alone.steps", 0);
}

/// Returns a folder with one file of `cli/tests/steps`.
fn case(name: &str) -> Folder {
    let folder = Folder::new();
    let text = std::fs::read_to_string(root().join(format!("cli/tests/steps/{name}.steps"))).unwrap();
    folder.write("case.steps", text);
    folder
}

#[test]
fn the_steps_of_reports_get_their_verdicts() {
    for (name, code, summary) in [
        ("cut-follower", 1, "line 5 happens"),
        ("green-on-the-bug", 1, "isr-complete is violated"),
        ("not-lost", 1, "holds only in some orders"),
        ("one-kill", 0, "line 3 is impossible in every order"),
        ("below-minimum", 1, "is refused with NOT_ENOUGH_REPLICAS"),
        ("expected-crash", 1, "is impossible in every order"),
        ("two-commits", 0, "all lines happen"),
        ("after-append", 0, "all lines happen"),
        ("leader-returns", 0, "holds in every order"),
        ("given-leader", 0, "all lines happen"),
        ("remark", 0, "m1 is lost"),
        ("one-producer", 1, "is impossible in every order"),
        ("wording", 0, "m2 is lost"),
    ] {
        let run = json(&case(name), "run case.steps", code);
        assert!(
            run["summary"].as_str().unwrap().contains(summary),
            "{name}: {}",
            run["summary"]
        );
    }
}

#[test]
fn a_denial_passes_with_a_proof_and_says_who_stayed_down() {
    let run = json(&case("not-lost"), "run case.steps --set acks=all", 0);
    assert_eq!(run["expectations"][0]["holds"], "always");
    assert_eq!(run["stayed_down"][0], "broker 1");
}

#[test]
#[ignore = "slow"]
fn a_reassignment_beside_a_dead_replica_does_not_complete_from_3_8_to_4_2() {
    let compared = json(&case("kafka-19975"), "compare case.steps --releases 3.7,3.8,4.2,4.3", 0);
    let outcomes: Vec<&Value> = compared["sides"]
        .as_array()
        .unwrap()
        .iter()
        .map(|side| &side["outcome"])
        .collect();
    assert_eq!(outcomes, ["happens", "impossible", "impossible", "happens"]);
}

#[test]
fn an_export_keeps_the_write_and_the_loss() {
    let folder = case("isolated-leader");
    for (given, release) in [("case.steps", "kafka 2.0,"), ("kip-101", "kafka 0.10,")] {
        let text = stdout(&folder, &format!("export {given} --to steps"), 0);
        assert!(
            text.starts_with(release) && text.contains("m1 is acknowledged") && text.contains("expect: m1 is lost"),
            "{text}"
        );
        folder.write("exported.steps", text);
        stdout(&folder, "run exported.steps", 0);
    }
}

#[test]
fn the_search_grows_in_proportion_to_the_lines() {
    let folder = case("thirty-restarts");
    let text = folder.read("case.steps");
    let third: Vec<&str> = text.lines().take(text.lines().count() / 3).collect();
    folder.write("third.steps", third.join("\n"));
    let tried = |file: &str| {
        json(&folder, &format!("run {file}"), 0)["steps_tried"]
            .as_u64()
            .unwrap()
    };
    assert!(tried("case.steps") < 5 * tried("third.steps"));
}

#[test]
fn an_impossible_line_names_a_release_in_which_it_happens() {
    let text = stdout(&kip_903(), "run loss.steps --release 4.4", 1);
    assert!(
        text.lines().next().unwrap().ends_with("in no order of the model"),
        "{text}"
    );
    assert!(text.contains("That line happens with --release kraft-3.3"), "{text}");
}

#[test]
fn a_setting_that_is_not_modelled_stands_in_the_exit_code() {
    let folder = Folder::new();
    folder.write(
        "stop.steps",
        "2 brokers, controlled.shutdown.enable=false\n1. m1 is acknowledged\n2. broker 1 shuts down\n",
    );
    let run = json(&folder, "run stop.steps", 3);
    assert!(
        run["as_expected"].is_null() && run["not_modelled"][0]["name"].is_string(),
        "{run}"
    );
}

#[test]
fn a_proof_about_a_restart_with_zookeeper_names_the_start_that_kafka_refuses() {
    let folder = Folder::new();
    for (release, is_named) in [("2.5", true), ("4.4", false)] {
        let lines = "1. broker 2 restarts\nalways: the ISR is 1,2\n";
        folder.write("restart.steps", format!("kafka {release}, 2 brokers\n{lines}"));
        let text = stdout(&folder, "run restart.steps", 0);
        assert_eq!(text.contains("old ZooKeeper session"), is_named, "{text}");
    }
}

#[test]
fn a_hang_that_does_not_happen_refutes_no_report() {
    let folder = Folder::new();
    folder.write(
        "hang.steps",
        "kafka 4.4, 2 brokers, replicas 1\nthe partition is reassigned to 2\nexpect: the reassignment hangs",
    );
    let text = stdout(&folder, "run hang.steps", 1);
    assert!(text.contains("The model has only the bugs"), "{text}");
}

#[test]
fn a_run_that_stops_early_does_not_say_that_no_line_starts_a_broker() {
    let folder = Folder::new();
    folder.write(
        "early.steps",
        "kafka 4.4, 2 brokers\nbroker 1 crashes\nthe leader epoch is 9\nbroker 1 starts",
    );
    let text = stdout(&folder, "run early.steps", 1);
    assert!(
        text.contains("broker 1 is down where this run stops, at line 2"),
        "{text}"
    );
}

#[track_caller]
fn check_stored(name: &str, code: i32, words: &str) {
    let text = stdout(&case(name), "run case.steps", code);
    assert!(text.contains(words), "{text}");
}

#[test]
fn a_line_can_name_what_the_line_before_has_caused() {
    check_stored("no-election", 1, "holds in no order");
    check_stored("shutdown-then-election", 0, "all lines happen");
    check_stored("election-then-epoch", 0, "all lines happen");
    check_stored("session-then-election", 0, "holds in every order");
}

#[test]
fn an_absence_can_be_the_symptom() {
    check_stored("never-reads", 0, "holds only in some orders");
}

#[test]
fn a_header_takes_a_feature_and_the_consumer_is_the_first_one() {
    check_stored("elr-feature", 0, "holds in every order");
    check_stored("consumer-crashes", 0, "read as    line 2: consumer 1 crashes");
}

#[test]
fn a_plain_move_completes_and_a_write_times_out() {
    let folder = Folder::new();
    folder.write("move.ron", include_str!("steps/plain-move.ron"));
    assert!(stdout(&folder, "run move.ron", 0).contains("replicas 2,1 -> 2"));
    check_stored("timed-out", 0, "times out at broker 1");
}

#[test]
fn the_controller_reads_the_isr_before_it_lets_a_shutdown_wait() {
    check_stored("fresh-isr-shutdown", 0, "line 4 is impossible");
}

#[test]
#[ignore = "slow"]
fn a_long_search_shows_its_run_first_and_then_what_it_has_covered() {
    let ran = case("two-stops").line("run case.steps");
    assert_eq!(ran.code, 3);
    assert!(ran.stderr.contains("broker 1 rejects m1"), "{}", ran.stderr);
    assert!(ran.stdout.contains("delayed connection: none found"), "{}", ran.stdout);
}

#[test]
fn validate_has_the_standard_form_of_each_line_and_a_list_has_all_forms() {
    let folder = case("no-election");
    let lines = &json(&folder, "validate case.steps", 0)["files"][0]["lines"];
    assert_eq!(lines[0]["role"], "action");
    assert_eq!(lines[1]["standard"], "any broker is never elected");
    assert_eq!(
        json(&folder, "list sentences", 0)["items"][0]["name"],
        "broker 2 is killed"
    );
}
