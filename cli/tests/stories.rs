//! `sim replay NAME` shows a bug on a release that had it, and `sim list bugs` finds each bug by any of its names.

use expect_test::expect;
use scenarios::bugs::record::Record;
use serde_json::Value;

use crate::folder::{Folder, root};

/// Returns the output of a command that succeeds, without its line breaks.
#[track_caller]
fn flat(folder: &Folder, line: &str) -> String {
    let ran = folder.line(line);
    assert_eq!(ran.code, 0, "{line}\n{}{}", ran.stdout, ran.stderr);
    Vec::from_iter(ran.stdout.split_whitespace()).join(" ")
}

#[track_caller]
fn has(line: &str, parts: &[&str]) -> String {
    let text = flat(&Folder::new(), line);
    for part in parts {
        assert!(text.contains(part), "`sim {line}` lacks `{part}`:\n{text}");
    }
    text
}

fn input(name: &str) -> String {
    format!("{:?}", root().join("cli/tests/stories").join(name))
}

#[test]
fn a_story_shows_its_lines_and_marks_the_faulty_step() {
    expect![[r#"
        verdict    LOST: m1 was acknowledged, and is gone (known bug KIP-101, fixed in 0.11.0)
        cluster    model of Kafka 0.10 (ZooKeeper), 3 replicas, acks=all, min.insync.replicas=2,
                   unclean.leader.election.enable=false
        shown      the key steps; -v shows all 24. See also `sim list bugs kip-101`

         3  broker 1 fetches m1
         7  m1 is acknowledged  <- the followers have m1, but learn the new high watermark only with their
              next fetch
         8  broker 3 crashes
        13  broker 2 is elected
        15  broker 1 truncates m1  <- the bug: a follower of a new leader truncates its log to its own
              high watermark
        16  broker 2 crashes before broker 1 fetches m1
        21  broker 1 is elected  <- it is still in the ISR, so the election is clean
    "#]]
    .assert_eq(&Folder::new().line("replay kip-101").stdout);
}

#[test]
fn a_bug_replays_on_an_unchanged_release_up_to_the_lost_record() {
    for (name, release, cause) in [
        ("kafka-7128", "1.1 (ZooKeeper)", "known bug KAFKA-7128"),
        ("kip-903", "3.3 (KRaft)", "known bug KIP-903"),
        ("kip-966-elr", "3.6 (KRaft)", "known bug KIP-966"),
        ("KIP-966", "3.6 (KRaft)", "known bug KIP-966"),
        ("forgotten-proposal", "4.4 (KRaft)", "suspected bug forgotten-proposal"),
    ] {
        let cluster = format!("cluster model of Kafka {release}, ");
        has(
            &format!("replay {name}"),
            &["verdict LOST", cause, &cluster, "<- the bug: "],
        );
    }
    has(
        "replay kip-279",
        &["verdict READ, THEN GONE", "model of Kafka 1.1 (ZooKeeper), "],
    );
    has(
        "replay forgotten-proposal",
        &["broker 1 requests ISR 1,2,3,4,5", "forgets its pending request"],
    );
}

#[test]
fn a_story_says_how_it_differs_from_an_unchanged_release() {
    has("replay kafka-16157", &["model of Kafka 3.7.0 (KRaft), 2 replicas"]);
    has(
        "replay kafka-19163",
        &["Kafka 4.0.0 (KRaft; modelled as 4.0 with this fix turned off)"],
    );
    has("replay unregistered-follower", &["It needs a race between two threads"]);
    has("replay kafka-15390", &["known bug KAFKA-15390, fixed in 3.3.2"]);
}

#[test]
fn the_flags_for_details_and_the_json_keep_each_step() {
    let folder = Folder::new();
    let json: Value = serde_json::from_str(&folder.line("replay kip-101 --format json").stdout).unwrap();
    let count = json["steps"].as_array().unwrap().len();
    has("replay kip-101", &[&format!("-v shows all {count}.")]);
    for flag in ["-v", "--diff", "--from 1"] {
        let text = folder.line(&format!("replay kip-101 {flag}")).stdout;
        let is_numbered = |number: usize| text.lines().any(|line| line.trim().starts_with(&format!("{number}  ")));
        assert!((1..=count).all(is_numbered), "{flag}\n{text}");
    }
}

#[test]
fn a_steps_file_without_comments_gets_the_faulty_step_marked() {
    expect![[r#"
        verdict    LOST: m1 was acknowledged, and is gone (known bug KIP-101, fixed in 0.11.0)
        cluster    model of Kafka 0.10 (ZooKeeper), 3 replicas, acks=all, min.insync.replicas=2,
                   unclean.leader.election.enable=false
        shown      the key steps; -v shows all 42. See also `sim list bugs kip-101`

         7  m1 is acknowledged, but the high watermark of broker 3 is 0
         8  broker 1 crashes, and broker 2 becomes the leader
        13  the controller elects broker 2
        26  broker 3 truncates m1  <- the bug: a follower truncates its log to its own high watermark
        26  VIOLATED isr-complete: m1 was committed in e0 at offset 0, but electable broker 3 ends at
              offset 0
        27  broker 2 crashes before broker 3 fetches m1
        35  broker 3 becomes the leader, without m1
        42  broker 3 acts as leader
    "#]]
    .assert_eq(&Folder::new().line(&format!("replay {}", input("kip-101.steps"))).stdout);
}

#[test]
fn steps_are_attributed_to_the_bug_whose_fix_prevents_them() {
    for (file, cause) in [
        ("kafka-9672.steps", "(known bug KAFKA-9672, fixed in 3.0)"),
        ("kafka-7128.steps", "is gone (known bug KAFKA-7128, fixed in 2.0.1)"),
        ("forgotten-proposal.steps", "is gone (suspected bug forgotten-proposal)"),
    ] {
        has(&format!("run {}", input(file)), &[cause]);
    }
}

#[test]
fn the_verdict_agrees_with_an_expected_loss_of_a_committed_record() {
    let file = root().join("scenarios/reports/kip-101.steps");
    has(
        &format!("run {file:?}"),
        &["AS EXPECTED: m2 is lost verdict LOST: m2 was committed"],
    );
}

#[test]
fn what_no_release_had_is_no_known_bug() {
    for name in ["any-sequence", "kip-497"] {
        let parts = [
            "no release had this: a safeguard was removed for a test",
            "shown a regression test",
        ];
        assert!(!has(&format!("replay {name}"), &parts).contains("known bug"));
    }
    assert!(!has("replay kafka-13959", &["KAFKA-13959, which no release had"]).contains("known bug"));
}

#[test]
fn compare_and_export_use_the_story() {
    has(
        "compare kip-101 --releases 0.10,0.11",
        &["0.10 LOST", "0.11 no violation"],
    );
    has(
        "compare kip-101 --releases hw-truncation,kip-101",
        &["hw-truncation LOST"],
    );
    // Its regression trace has KRaft, and only its steps can run on both control planes.
    has("compare kip-101 --releases kraft-3.9,kraft-4.4", &["steps of a trace"]);
    has(
        "compare kip-101 --releases 0.10,4.4",
        &["m1 is lost (known bug KIP-101)", "is impossible"],
    );
    let exported = Folder::new().line("export kip-101 --to steps").stdout;
    assert_eq!(exported, Record::named("kip-101").unwrap().story().unwrap().0);
}

#[test]
fn the_list_has_each_bug_within_100_columns() {
    let text = Folder::new().line("list bugs").stdout;
    assert!(text.lines().all(|line| line.chars().count() <= 100), "{text}");
    for record in Record::all() {
        let name = format!("{} ", record.name);
        assert!(text.lines().any(|line| line.starts_with(&name)), "{name}");
    }
    has(
        "list bugs",
        &["NAME DAMAGE RELEASES STATUS", "full-disk lost 4.0 to 4.4 not reported"],
    );
    has("list bugs", &["kafka-7128 lost 0.8 to 2.0.0 fixed"]);
}

#[test]
fn each_list_finds_a_bug_by_its_name_alias_or_ticket() {
    let entry = has(
        "list bugs kip-279",
        &["name kip-279", "0.11.0 to 1.1 with ZooKeeper; fixed in 2.0.0"],
    );
    for line in ["bugs KAFKA-6361", "bugs 6361", "findings kip-279", "findings KIP-279"] {
        assert_eq!(has(&format!("list {line}"), &[]), entry, "{line}");
    }
    assert_eq!(
        has("list findings kip-841", &["2.8 to 3.2"]),
        has("list bugs kip-841", &[])
    );
    has(
        "list bugs cleared-elr",
        &["name min-isr", "4.0 with KRaft if ELR is on, and 4.1 to 4.4"],
    );
    has("list bugs hung-leader", &["name hung-leader"]);
    has("list bugs kafka-19233", &["fixed in 4.2.0"]);
    has("list bugs 320", &["kip-320 ", "kip-320-consumer ", "kafka-7164 "]);
    let unknown = Folder::new().line("list bugs kip-2799");
    assert!(
        unknown.code == 2 && unknown.stderr.contains("kip-279"),
        "{}",
        unknown.stderr
    );
}

#[test]
fn a_file_without_a_release_is_validated_for_the_release_of_the_flag() {
    let line = format!(
        "explore {} --release 1.1 --sampler swarm --runs 50  --expect any",
        input("zookeeper.ron")
    );
    has(&line, &["model of Kafka 1.1 (ZooKeeper)"]);
}

#[test]
fn a_new_bug_from_steps_has_its_story_and_a_valid_record() {
    let folder = Folder::new();
    let steps = input("kip-101.steps");
    flat(
        &folder,
        &format!("new bug mine --from {steps} --safeguard truncation=end-of-epoch --folder bugs"),
    );
    assert_eq!(
        folder.read("bugs/mine/story.steps"),
        include_str!("stories/kip-101.steps")
    );
    assert!(flat(&folder, "replay bugs/mine/story.trace.ron").starts_with("verdict LOST"));
    let record = folder.read("bugs/mine/bug.ron");
    assert!(record.contains("harm: Lost,") && flat(&folder, "validate bugs/mine/bug.ron").ends_with("valid"));
    folder.write("bugs/mine/bug.ron", record.replace("harm: Lost", "harm: Lots"));
    let refused = folder.line("validate bugs/mine/bug.ron");
    assert!(refused.code == 4 && (refused.stdout + &refused.stderr).contains("Lost"));
}

#[test]
#[ignore = "slow"]
fn the_median_story_has_at_most_15_lines() {
    let folder = Folder::new();
    let told = Record::all().iter().filter(|record| record.story().is_some());
    let replays = Vec::from_iter(told.map(|record| folder.line(&format!("replay {}", record.name))));
    for ran in &replays {
        assert!(
            ran.code == 0 && ran.stdout.contains("<- the"),
            "{}{}",
            ran.stdout,
            ran.stderr
        );
    }
    let mut lengths = Vec::from_iter(replays.iter().map(|ran| ran.stdout.lines().count()));
    lengths.sort_unstable();
    assert!(lengths.len() >= 160 && lengths[lengths.len() / 2] <= 15, "{lengths:?}");
}

/// Returns the harms that `sim run` and `sim replay` find in a steps file.
fn harms_of_run_and_replay(steps: &str) -> [Vec<Value>; 2] {
    let folder = Folder::new();
    folder.write("t.steps", steps);
    ["run", "replay"].map(|verb| {
        let ran = folder.line(&format!("{verb} t.steps --format json"));
        let answer: Value = serde_json::from_str(&ran.stdout).unwrap();
        let outcomes = answer["outcomes"].as_array().unwrap();
        outcomes.iter().map(|outcome| outcome["outcome"].clone()).collect()
    })
}

#[test]
fn an_outage_that_ends_when_a_broker_returns_is_a_delay_in_run_and_replay() {
    let steps = "kafka 4.4, brokers 1,2, replicas 1, unclean.leader.election.enable=true
        1. broker 1 crashes
        2. the controller fences broker 1
        3. the operator reassigns the partition to 2
        4. broker 2 applies metadata
        expect: leader-returns is violated";
    assert_eq!(harms_of_run_and_replay(steps), [["delayed"], ["delayed"]]);
}

#[test]
#[ignore = "slow"]
fn run_and_replay_agree_on_each_story_of_a_delay() {
    let delays = Record::all()
        .iter()
        .filter(|record| record.harm == checker::properties::Harm::Delayed);
    let stories = Vec::from_iter(delays.filter_map(|record| Some((record.name, record.story()?.0))));
    assert!(!stories.is_empty());
    for (name, steps) in stories {
        let [run, replay] = harms_of_run_and_replay(steps);
        assert_eq!(run, replay, "{name}");
    }
}
