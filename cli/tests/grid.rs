//! Tests of `sim compare --runs`. They assert relations between rows, because the exact durations follow from Kafka's timers.

use serde_json::Value;

use crate::folder::Folder;

const PRODUCER: &str = r#"KafkaProducer(id: "p", topic: "t", records: 3)"#;
const CRASH: &str = r#"Stop(broker: 1, how: Kill), Wait("15s"), Start(broker: 1)"#;

/// The leader takes writes that no follower can fetch, and then crashes.
const LONELY_LEADER: &str = r#"Cut(between: (1, 2)), Cut(between: (1, 3)), Wait("1s"), Stop(broker: 1, how: Kill),
    Heal(), Wait("15s"), Start(broker: 1)"#;

/// Returns a folder with the scenario `a.ron`. Its short lag time keeps the runs short.
fn folder(clients: &str, script: &str) -> Folder {
    let folder = Folder::new();
    let scenario = format!(
        r#"(name: "a", release: "kraft-3.9", control: Kraft(controllers: [101]), brokers: [1, 2, 3],
        topics: [(name: "t", assignment: [[1, 2, 3]], config: {{"min.insync.replicas": 2}})],
        settings: {{"replica.lag.time.max.ms": 5000}}, clients: [{clients}], script: [{script}])"#
    );
    folder.write("a.ron", scenario);
    folder
}

#[track_caller]
fn stdout(folder: &Folder, flags: &str) -> String {
    let ran = folder.line(&format!("compare a.ron {flags}"));
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
    ran.stdout
}

#[track_caller]
fn json(folder: &Folder, flags: &str) -> Value {
    serde_json::from_str(&stdout(folder, &format!("{flags} --format json"))).unwrap()
}

#[track_caller]
fn rows(folder: &Folder, flags: &str) -> Vec<Value> {
    json(folder, flags)["rows"].as_array().unwrap().clone()
}

#[track_caller]
fn number(value: &Value) -> u64 {
    value.as_u64().unwrap_or_else(|| panic!("{value} is no number"))
}

#[test]
fn a_shorter_session_gives_a_shorter_outage_and_the_seeds_spread_it() {
    let rows = rows(
        &folder(PRODUCER, CRASH),
        "--vary broker.session.timeout.ms=3000,9000 --runs 6",
    );
    for duration in ["without_leader", "without_writes"] {
        let (short, long) = (&rows[0][duration], &rows[1][duration]);
        assert!(number(&short["max_us"]) < number(&long["min_us"]), "{short} {long}");
        assert!(number(&long["max_us"]) - number(&long["min_us"]) > 200_000, "{long}");
    }

    // The producer has only three records, but it goes on writing through the fault.
    let row = &rows[1];
    assert!(number(&row["acknowledged"]) > 6 * 150, "{row}");
    assert!(number(&row["without_writes"]["min_us"]) + 200_000 > number(&row["without_leader"]["min_us"]));
    assert!(number(&row["latency"]["max_us"]) >= number(&row["without_writes"]["max_us"]));
    assert!(number(&row["until_in_sync"]["min_us"]) > 0, "{row}");
}

#[test]
fn acks_one_loses_records_and_acks_all_does_not() {
    let rows = rows(&folder(PRODUCER, LONELY_LEADER), "--vary acks=1,all --runs 3");
    assert_eq!(rows[0]["runs_with_loss"], 3);
    assert!((3 * 8..=3 * 12).contains(&number(&rows[0]["lost"])), "{}", rows[0]);
    assert!((8..=12).contains(&number(&rows[0]["lost_median"])), "{}", rows[0]);
    assert_eq!(rows[1]["lost"], 0);
}

#[test]
fn a_table_with_a_loss_shows_how_little_three_runs_prove() {
    let text = stdout(&folder(PRODUCER, LONELY_LEADER), "--vary acks=1,all --runs 3");
    for part in [
        "44-100%",
        "0-56%",
        "lost in a run",
        "violated in 3 of 3 runs with acks=1",
    ] {
        assert!(text.contains(part), "{part}: {text}");
    }
}

#[test]
fn an_added_producer_takes_settings_and_the_plot_shows_its_failed_records() {
    let folder = folder(
        "",
        r#"Stop(broker: 1, how: Kill), Stop(broker: 2, how: Kill), Wait("15s"), Start(broker: 1)"#,
    );
    let timeouts = "--set producer.request.timeout.ms=1000 --set delivery.timeout.ms=2000";
    let row = &rows(&folder, &format!("{timeouts} --runs 1 --plot a.svg"))[0];
    assert!(number(&row["failed"]) > 100, "{row}");
    assert!(folder.read("a.svg").contains("failed records in a run"));
}

#[test]
fn replicas_are_not_in_sync_while_all_brokers_start() {
    let script = r#"Stop(broker: 1, how: Kill), Stop(broker: 2, how: Kill), Stop(broker: 3, how: Kill), Wait("25s"),
        Start(broker: 1), Start(broker: 2), Start(broker: 3)"#;
    for row in rows(&folder("", script), "--control zk,kraft --runs 1") {
        assert!(number(&row["until_in_sync"]["min_us"]) > 5_000_000, "{row}");
    }
}

#[test]
fn a_load_that_can_miss_an_outage_is_named() {
    let text = stdout(&folder("", CRASH), "--vary partitions=1,3 --rate 2 --runs 1");
    assert!(
        text.contains("less than one record a second with partitions=3"),
        "{text}"
    );
}

#[test]
fn only_a_producer_without_idempotence_writes_duplicates() {
    // Follower 2 gets the records that wait for follower 3. It is elected, and the producer sends them again.
    let script =
        r#"Cut(between: (1, 3)), Wait("1s"), Stop(broker: 1, how: Kill), Heal(), Wait("15s"), Start(broker: 1)"#;
    let rows = rows(
        &folder(PRODUCER, script),
        "--vary enable.idempotence=false,true --runs 2",
    );
    assert!(number(&rows[0]["duplicated"]) > 0, "{}", rows[0]);
    assert_eq!(rows[1]["duplicated"], 0);
}

#[test]
fn a_long_run_counts_the_losses_and_duplicates_that_retention_has_passed() {
    let folder = folder(PRODUCER, LONELY_LEADER);
    let retaining = r#"load: (rate: 10, lasts: "1s", retained: 20), clients:"#;
    folder.write("a.ron", folder.read("a.ron").replace("clients:", retaining));
    let lost = &rows(&folder, "--set acks=1 --for 1min --at-once late=0 --runs 1")[0]["lost"];
    assert!((8..=12).contains(&number(lost)), "{lost}");

    folder.write("a.ron", folder.read("a.ron").replace("Cut(between: (1, 2)),", ""));
    let row = &rows(
        &folder,
        "--set enable.idempotence=false --for 1min --at-once late=0 --runs 1",
    )[0];
    assert!(number(&row["duplicated"]) > 0, "{row}");
    assert_eq!(row["lost"], 0);
}

#[test]
fn an_outage_without_an_end_has_no_length() {
    let folder = folder(PRODUCER, "Stop(broker: 1, how: Kill), Stop(broker: 2, how: Kill)");
    let row = &rows(&folder, "--runs 1 --rate 1")[0];
    for duration in ["without_writes", "until_in_sync"] {
        assert_eq!(
            (&row[duration]["unended"], &row[duration]["min_us"]),
            (&1.into(), &Value::Null),
            "{row}"
        );
    }
    assert!(number(&row["failed"]) > 0, "{row}");
    assert!(stdout(&folder, "--runs 1 --rate 1").contains("\"no end\": a producer still could not write"));
}

#[test]
fn failed_records_do_not_end_the_time_without_writes() {
    let script =
        r#"Stop(broker: 2, how: Clean), Stop(broker: 3, how: Clean), Wait("20s"), Start(broker: 2), Start(broker: 3)"#;
    let row = &rows(&folder(PRODUCER, script), "--set retries=0 --runs 2")[0];
    assert!(number(&row["failed"]) > 100, "{row}");
    assert!(number(&row["without_writes"]["min_us"]) > 10_000_000, "{row}");
}

#[test]
fn a_scenario_without_a_producer_gets_one_that_takes_its_settings() {
    let answer = json(&folder("", LONELY_LEADER), "--set acks=1 --runs 1");
    assert_eq!(answer["added_producers"], true);
    assert!(number(&answer["rows"][0]["lost"]) > 0, "{answer}");
}

#[test]
fn control_planes_and_sizes_are_combined_in_100_columns() {
    let folder = folder("", CRASH);
    let flags = "--control zk,kraft --vary brokers=3,4 --vary partitions=2 --runs 1";
    let presets = Vec::from_iter(rows(&folder, flags).iter().map(|row| row["preset"].clone()));
    assert_eq!(presets, ["zk-3.9", "zk-3.9", "kraft-3.9", "kraft-3.9"]);

    let long_keys = "--vary unclean.leader.election.enable=false --vary replica.fetch.wait.max.ms=500";
    let text = stdout(&folder, &format!("{flags} {long_keys}"));
    assert!(text.lines().all(|line| line.len() <= 100), "{text}");
    assert!(
        text.contains("no probability in production") && text.contains("\ncounts "),
        "{text}"
    );
}

#[test]
fn the_number_of_threads_changes_neither_the_table_nor_the_plot() {
    let folder = folder(PRODUCER, CRASH);
    let with_jobs = |jobs| {
        let table = stdout(
            &folder,
            &format!("--vary acks=1,all --runs 3 --plot a.svg --format json --jobs {jobs}"),
        );
        (table, folder.read("a.svg"))
    };
    let (table, plot) = with_jobs(1);
    assert!(plot.starts_with("<svg") && plot.contains("acks=all"), "{plot}");
    assert_eq!((table, plot), with_jobs(2));

    // A plot replaces an earlier plot.
    stdout(&folder, "--vary partitions=1,2 --runs 1 --plot a.svg");
    assert!(folder.read("a.svg").contains("partitions"));
}

#[test]
fn csv_has_the_numbers_of_the_json() {
    let (folder, flags) = (folder(PRODUCER, CRASH), "--vary acks=0,all --runs 2");
    let (csv, rows) = (stdout(&folder, &format!("{flags} --format csv")), rows(&folder, flags));
    let lines = Vec::from_iter(csv.lines().map(|line| Vec::from_iter(line.split(','))));
    assert_eq!(lines.len(), 1 + rows.len());

    for (line, row) in lines[1..].iter().zip(&rows) {
        assert_eq!(
            (line[0], line[1]),
            (row["values"]["acks"].as_str().unwrap(), "kraft-3.9")
        );
        for (name, cell) in lines[0].iter().zip(line).skip(2) {
            let durations = ["without_leader", "without_writes", "latency", "until_in_sync"];
            let nested = durations
                .iter()
                .find_map(|key| Some(&row[key][name.strip_prefix(key)?.strip_prefix('_')?]));
            assert_eq!(cell.parse().ok(), nested.unwrap_or(&row[name]).as_u64(), "{name}");
        }
    }
}

#[test]
fn single_runs_have_a_row_of_durations_and_no_line_for_each_partition() {
    let producer = r#"KafkaProducer(id: "p", topic: "t", records: 250)"#;
    let cut = folder(
        producer,
        r#"Wait("1s"), Cut(between: (1, 3)), Wait("20s"), Heal(), Settle()"#,
    );
    let answer = json(&cut, "--vary replica.lag.time.max.ms=3000,10000");
    let stall = |side: usize| number(&answer["verdicts"][side]["measured"]["without_writes_us"]);
    assert!(3_000_000 < stall(0) && stall(0) < stall(1), "{answer}");

    let text = stdout(&folder("", CRASH), "--vary partitions=3,60");
    assert!(text.contains("20 partitions") && text.lines().count() < 60, "{text}");
}

#[test]
fn a_search_counts_the_seeds_that_lose_a_record() {
    let folder = folder(r#"Producer(id: "p", topic: "t", records: 1)"#, "");
    let answer = json(&folder, "--vary acks=1,all --faults crash=1 --runs 200");
    let counts = |side: usize| &answer["verdicts"][side]["seeds_with_loss"];
    assert!((1..200).contains(&number(&counts(0)["losing"])), "{}", counts(0));
    assert_eq!(counts(0)["seeds"], 200);
    assert!(counts(1).is_null() || counts(1)["losing"] == 0, "{}", counts(1));
}

#[test]
fn explore_counts_the_losing_seeds_of_each_release() {
    let folder = folder(PRODUCER, LONELY_LEADER);
    let ran = folder.line("explore a.ron --release 3.9,4.4 --set acks=1 --faults reset=1 --runs 4 --keep-going");
    assert!(ran.stdout.contains("losing seeds"), "{}{}", ran.stdout, ran.stderr);
    assert_eq!(ran.stdout.matches(" of 4 ").count(), 2, "{}", ran.stdout);
}

#[test]
fn bad_input_is_refused_before_the_first_run() {
    let folder = folder(PRODUCER, CRASH);
    folder.write("mine.svg", "<svg/>");
    // With so many runs, a late refusal would take hours.
    for (flags, code, message) in [
        ("--vary acks=1,2", 2, "acks expects"),
        (
            "--vary acks=1,all --vary broker.session.timeout.ms=9000,100",
            4,
            "row acks=1 broker.session.timeout.ms=100",
        ),
        ("--vary control=zk,raft", 2, "no control plane `raft`"),
        ("--releases 3.9,4.4 --control zk", 4, "row release=4.4 control=zk"),
        ("--control zk --vary control=kraft", 2, "varied twice"),
        (
            "--vary brokers=2,3 --vary replication.factor=3",
            2,
            "needs more than brokers=2",
        ),
        ("--vary partitions=1,2,3,4,5,6", 2, "1,000,000 runs"),
        ("--every 10s", 2, "--for"),
        ("--plot a.png", 2, "writes SVG"),
        ("--plot mine.svg", 4, "mine.svg"),
    ] {
        let ran = folder.line(&format!("compare a.ron --runs 200000 {flags}"));
        assert!(ran.stderr.contains(message), "{flags}: {}", ran.stderr);
        assert_eq!((ran.code, ran.stdout.as_str()), (code, ""), "{flags}: {}", ran.stderr);
    }

    for (line, message) in [
        ("run a.ron --format csv", "only `sim compare`"),
        ("compare tour --vary acks=1,all --plot a.svg", "needs timed runs"),
    ] {
        let ran = folder.line(line);
        assert!(ran.code == 2 && ran.stderr.contains(message), "{line}: {}", ran.stderr);
    }
}
