//! Tests what a first-time user types and reads: the words that answers print, short answers, and comparisons of releases.

use serde_json::Value;

use crate::advice::check;
use crate::folder::Folder;

const SMALL: &str = "--set replication.factor=2 --set min.insync.replicas=1";

fn json(folder: &Folder, line: &str) -> Value {
    serde_json::from_str(&folder.line(&format!("{line} --format json")).stdout).unwrap()
}

fn column<'v>(list: &'v Value, key: &str) -> Vec<&'v str> {
    list.as_array()
        .unwrap()
        .iter()
        .map(|row| row[key].as_str().unwrap())
        .collect()
}

#[test]
fn printed_words_mean_the_same_as_their_released_spellings() {
    for (command, current, released) in [
        (
            "explore --sampler swarm --runs 5 --release 4.4",
            "--faults crash=1,timeout=1",
            "--faults kill=1,expiry=1",
        ),
        (
            "explore --sampler swarm --runs 5 --release 4.4",
            "--faults power-loss=1,cut-links=2",
            "--faults power=1,cut=2",
        ),
        (
            "explore --sampler swarm --runs 5 --release 4.4",
            "--brokers 4 --partitions 2",
            "--set brokers=4 --set partitions=2",
        ),
        (
            "explore --sampler swarm --runs 5",
            "--release zookeeper",
            "--release zk-3.9",
        ),
        (
            "explore --sampler swarm --runs 5",
            "--release KRaft",
            "--release kraft-4.4",
        ),
        (
            "check smallest --max-states 50",
            "--faults broker-crash=1",
            "--faults broker-kill=1",
        ),
        (
            "run tour",
            "--brokers 5 --set release=3.9",
            "--set brokers=5 --set preset=3.9",
        ),
        (
            "run tour",
            "--set flush.messages=max",
            "--set flush.messages=9223372036854775807",
        ),
        ("list", "faults timeout", "faults expiry"),
    ] {
        let [current, released] = [current, released].map(|flags| json(&Folder::new(), &format!("{command} {flags}")));
        assert_eq!(current, released, "sim {command}");
    }
}

#[test]
fn scenario_file_takes_the_printed_words() {
    let folder = Folder::new();
    let write = |release: &str| {
        let cluster =
            r#"control: Kraft(controllers: [101]), brokers: [1, 2], topics: [(name: "t", assignment: [[1, 2]])]"#;
        folder.write(
            "a.ron",
            format!("(name: \"a\",\nrelease: {release:?},\n{cluster}, faults: (crash: 1, timeout: 2))"),
        );
    };
    for release in ["kraft-4.4", "4.4", "kraft"] {
        write(release);
        let bounds = &json(&folder, "check a.ron --max-states 10")["bounds"];
        assert_eq!(bounds["preset"], "kraft-4.4");
        assert_eq!(bounds["faults"], serde_json::json!({"kill": 1, "expiry": 2}));
    }
    write("9.9");
    let refused = folder.line("validate a.ron");
    assert!(
        refused.code == 4 && refused.stderr.contains("a.ron:2:10"),
        "{}",
        refused.stderr
    );
}

#[test]
fn refusals_name_the_way_that_works() {
    for (line, help) in [
        (
            "explore --release unclean-enabled",
            "--set unclean.leader.election.enable=true",
        ),
        ("explore --release 4.4,elephant", "there is no release `elephant`"),
        ("explore --faults crush=1", "did you mean `crash`"),
        ("check --release 3.9,4.4", "sim explore --release 3.9,4.4"),
        (
            "compare 09-crash --vary acks=1,all --faults crash=1",
            "without a script",
        ),
    ] {
        let refused = Folder::new().line(line);
        assert!(
            refused.code == 2 && refused.stderr.contains(help),
            "sim {line}: {}",
            refused.stderr
        );
    }
}

#[test]
fn short_answer_has_four_rows_and_saves_only_the_trace_that_it_names() {
    let (folder, line) = (
        Folder::new(),
        format!("explore --release 4.4 {SMALL} --set acks=1 --faults crash=1"),
    );
    let text = folder.line(&line).stdout;
    let labels = text
        .lines()
        .filter_map(|row| row.split(' ').next())
        .filter(|label| !label.is_empty());
    assert_eq!(
        Vec::from_iter(labels),
        ["verdict", "cluster", "cause", "try", "searched", "replay"]
    );
    assert!(
        text.lines().count() <= 12 && text.contains(" events with seed 0"),
        "{text}"
    );
    assert_eq!(folder.files(), ["out/kraft-4.4-0.trace.ron"]);
    check(
        &format!("{line} -v"),
        1,
        &["late a fetch", "also duplicated", "again sim explore"],
        &[],
    );
}

#[test]
fn gate_without_a_producer_is_inconclusive_and_says_how_to_add_one() {
    let folder = Folder::new();
    let write = |clients: &str| {
        let cluster = r#"control: Kraft(controllers: [101]), brokers: [1], topics: [(name: "t", assignment: [[1]])]"#;
        folder.write("a.ron", format!("(name: \"a\", {cluster}, {clients})"));
    };
    let gate = |verb: &str| folder.line(&format!("{verb} a.ron --faults power=1 --fail-on any"));
    write("");
    let text = gate("explore").stdout;
    assert_eq!((gate("explore").code, gate("check").code), (3, 3), "{text}");
    write(text.split('`').find(|part| part.starts_with("clients:")).expect(&text));
    assert_eq!((gate("explore").code, gate("check").code), (1, 1));
}

#[test]
fn table_of_proofs_is_a_proof() {
    let line = format!("explore --release 4.2,4.4 {SMALL} --faults reset=1");
    check(&line, 0, &["verdict HOLDS"], &["needs", "cause"]);
}

#[test]
fn compare_searches_a_fault_budget() {
    let line = format!("compare tour {SMALL} --vary acks=1,all --faults crash=1");
    check(
        &line,
        0,
        &[
            "acks=1 LOST 1 crash allowed: acks=1",
            "acks=all HOLDS",
            "exit code 0, because",
        ],
        &["No difference"],
    );
    assert_eq!(
        column(&json(&Folder::new(), &line)["verdicts"], "answer"),
        ["LOST", "HOLDS"]
    );
}

#[test]
fn compare_says_if_it_has_injected_no_fault() {
    let line = "compare two-kills --set faults.crash=0 --releases 3.9,4.4";
    check(
        line,
        0,
        &["No difference in this one run, in which no fault was injected"],
        &[],
    );
}

#[test]
fn list_of_releases_says_which_one_gets_later_fixes() {
    let line = "explore --release kraft-3.2,4.4 --sampler swarm --runs 5 --faults crash=1";
    check(line, 0, &["3.2, KRaft", "Kafka 3.2 is modelled as the last"], &[]);
    assert_eq!(json(&Folder::new(), line)["results"][0]["later_rules"]["named"], "3.2");
}

#[test]
#[ignore = "slow"]
fn explore_and_compare_agree_on_zookeeper_and_kraft() {
    let rows = [
        "3.9, ZooKeeper none found",
        "3.9, KRaft LOST 3 crashes and late messages suspected bug forgotten-proposal",
    ];
    check("explore --release zk-3.9,kraft-3.9 --faults crash=3", 1, &rows, &[]);
    check(
        "compare tour --releases zk-3.9,kraft-3.9 --faults crash=3",
        0,
        &rows,
        &[],
    );
    check(
        "compare two-kills --releases 0.10,4.4",
        0,
        &["0.10, ZooKeeper LOST"],
        &["4.4, KRaft LOST"],
    );
}

#[test]
#[ignore = "slow"]
fn first_command_searches_only_its_rows_and_names_each_file() {
    let folder = Folder::new();
    let ran = folder.line("explore --seed 7");
    for file in folder.files() {
        assert!(ran.stdout.contains(&file), "{file}");
    }
    let results = &json(&folder, "explore --seed 7")["results"];
    let names = ["zk-0.10", "two-crashes", "kraft-4.4"];
    assert_eq!(column(results, "rule_set"), names);
    assert_eq!(column(results, "answer"), ["LOST", "none found", "LOST"]);
    let explained = folder.line("explain out/kraft-4.4-7.trace.ron").stdout;
    assert!(
        explained.matches(" cause ").count() == 1 && !explained.contains("maybe"),
        "{explained}"
    );
    assert!(
        folder
            .line("explain out/kraft-4.4-7.trace.ron -v")
            .stdout
            .contains("proposal_kept")
    );
}

#[test]
#[ignore = "slow"]
fn exit_code_follows_the_answer_or_is_explained() {
    check(
        "explore",
        0,
        &["LOST", "exit code 0, because this is a demonstration"],
        &[],
    );
    check("explore --release 4.4", 1, &["LOST"], &["exit code"]);
    check(
        "explore --release 4.4 --faults crash=4,late=2",
        1,
        &["LOST"],
        &["exit code"],
    );
    check("explore --faults crash=1", 0, &["none found"], &[]);
}

#[test]
fn each_list_has_a_header_and_fits_into_100_columns() {
    let folder = Folder::new();
    let lists = json(&folder, "list");
    for list in column(&lists["items"], "name")
        .into_iter()
        .chain(["settings --release 4.4"])
    {
        let text = folder.line(&format!("list {list}")).stdout;
        assert!(text.lines().take(5).any(|line| line.starts_with("NAME")), "{list}");
        assert_eq!(text.lines().find(|line| line.chars().count() > 100), None, "{list}");
    }
}
