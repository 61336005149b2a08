//! Tests that inputs beyond a limit end at once, with an error that names the limit.

use std::process::Command;

use crate::folder::{Folder, Ran, ran};
use crate::needs::{SHELL, has_shell};

/// Returns a scenario with three brokers, these clients and this script.
fn scenario(clients: &str, script: &str) -> String {
    format!(
        r#"(
    name: "large", control: Kraft(controllers: [101]), brokers: [1, 2, 3],
    topics: [(name: "t", partitions: 1, replication: 3)],
    clients: [{clients}],
    script: [{script}],
)"#
    )
}

#[test]
fn scenarios_beyond_a_limit_are_refused_before_they_run() {
    let folder = Folder::new();
    for (clients, script, message) in [
        (
            r#"Group(id: "g", topic: "t", members: 100000)"#,
            "",
            "100000 clients are more than the 4000 that can be simulated",
        ),
        (
            "",
            r#"AddPartitions(topic: "t", partitions: 1000000)"#,
            "1000000 partitions in all are more than the 4000 that can be simulated",
        ),
        (
            "",
            r#"ProduceBatch(topic: "t", value: "a", records: 0)"#,
            "script[0] writes a batch without records",
        ),
    ] {
        folder.write("large.ron", scenario(clients, script));
        for verb in ["run", "validate"] {
            let ran = folder.line(&format!("{verb} large.ron"));
            assert_eq!(ran.code, 4, "{verb}: {}{}", ran.stdout, ran.stderr);
            assert!((ran.stdout + &ran.stderr).contains(message), "{message}");
        }
    }
}

#[test]
fn a_group_may_have_hundreds_of_members() {
    let folder = Folder::new();
    let text = scenario(r#"Group(id: "g", topic: "t", members: 300)"#, r#"Wait("10s")"#);
    folder.write(
        "members.ron",
        text.replace("partitions: 1, replication: 3", "partitions: 300, replication: 1"),
    );
    let ran = folder.line("run members.ron --show groups");
    assert_eq!(ran.code, 0, "{}{}", ran.stdout, ran.stderr);
    let owners = ran
        .stdout
        .lines()
        .filter(|line| line.starts_with("g ") && line.contains(" g-"));
    assert_eq!(owners.count(), 300);
}

#[test]
fn commands_beyond_a_limit_are_refused_and_the_next_ones_run() {
    let folder = Folder::new();
    folder.write(
        "large.sh",
        "kafka-verifiable-producer --topic t --max-messages 1000000000\nseq 9223372036854775806 9223372036854775807\n",
    );
    let ran = folder.line("run large.sh");
    assert!(
        ran.stdout.contains("writes at most 100000 records here"),
        "{}",
        ran.stdout
    );
    assert!(
        ran.stdout.contains("9223372036854775806\n9223372036854775807\n"),
        "{}",
        ran.stdout
    );
}

#[test]
fn a_port_is_a_number_of_16_bits() {
    for port in ["80x", "65536", "-1"] {
        let ran = Folder::new().line(&format!("serve --port {port}"));
        let expected = format!("--port expects a number from 0 to 65535, where 0 is any free port, got `{port}`");
        assert_eq!(ran.code, 2, "{}", ran.stderr);
        assert!(ran.stderr.contains(&expected), "{}", ran.stderr);
    }
}

/// Runs a line of a shell, in which `$SIM` is the program.
fn shell(folder: &Folder, line: &str) -> Ran {
    let mut command = Command::new(SHELL);
    command.args(["-c", line]).current_dir(folder.path());
    command.env("SIM", env!("CARGO_BIN_EXE_sim")).env("LC_ALL", "C");
    ran(command.output().expect("the system has a shell"))
}

/// Returns a folder with the trace of a producer.
fn with_trace(client: &str) -> Folder {
    let folder = Folder::new();
    let client = format!(r#"Producer(id: "{client}", topic: "t", records: 1)"#);
    folder.write("a.ron", scenario(&client, "Settle()"));
    let saved = folder.line("run a.ron --save a.trace.ron");
    assert_eq!(saved.code, 0, "{}", saved.stderr);
    folder
}

#[test]
fn the_largest_durations_mean_never() {
    let folder = Folder::new();
    for name in [
        "log.retention.ms",
        "log.retention.check.interval.ms",
        "log.initial.task.delay.ms",
        "log.cleaner.backoff.ms",
        "group.initial.rebalance.delay.ms",
        "offsets.retention.minutes",
    ] {
        let group = r#"Consume(consumer: "c", group: "g", topics: ["t"]), Wait("10s")"#;
        let last = if name.starts_with("log.") {
            r#"Wait("1h")"#
        } else {
            group
        };
        let script = &format!(r#"Produce(topic: "t", value: "a"), {last}"#);
        let settings = format!("settings: {{\"{name}\": {}}}, script:", i64::MAX);
        folder.write("never.ron", scenario("", script).replace("script:", &settings));
        let ran = folder.line("run never.ron");
        // The rebalance of this group never ends, and a property says so.
        let due = i32::from(name == "group.initial.rebalance.delay.ms");
        assert_eq!(ran.code, due, "{name}: {}", ran.stderr);
    }
    folder.write(
        "keep.sh",
        "kafka-topics --create --topic t --config retention.ms=9223372036854775807\nkafka-topics --list\n",
    );
    let ran = folder.line("run keep.sh");
    assert!(ran.stdout.ends_with("\nt\n"), "{}{}", ran.stdout, ran.stderr);
}

#[test]
fn long_waits_of_an_idle_cluster_take_no_time() {
    let folder = Folder::new();
    folder.write(
        "sleep.sh",
        "kafka-topics --create --topic t\necho a | kafka-console-producer --topic t\nsleep 1000000000\nkafka-get-offsets --topic t\n",
    );
    let ran = folder.line("run sleep.sh");
    // The record has expired in the meantime, and its offset stays.
    assert!(ran.stdout.ends_with("\nt:0:1\n"), "{}{}", ran.stdout, ran.stderr);
    folder.write(
        "wait.ron",
        scenario("", r#"Wait("1000000h"), Stop(broker: 1, how: Kill), Wait("1000000h")"#),
    );
    let ran = folder.line("run wait.ron");
    assert_eq!(ran.code, 0, "{}", ran.stderr);
}

#[test]
fn an_ensemble_that_responds_too_late_is_refused() {
    let folder = Folder::new();
    let control = r#"preset: "zk-3.9", control: ZooKeeper(ensemble: 3, protocol: Zab, session: "1ms")"#;
    let text = scenario("", "Settle()").replace("control: Kraft(controllers: [101])", control);
    folder.write("zab.ron", text);
    for verb in ["run", "validate"] {
        let ran = folder.line(&format!("{verb} zab.ron"));
        assert_eq!(ran.code, 4, "{verb}: {}", ran.stderr);
        assert!((ran.stdout + &ran.stderr).contains("the ensemble responds within 4 ms"));
    }
}

#[test]
fn control_characters_in_a_trace_are_refused() {
    let folder = with_trace("c1");
    let trace = folder.read("a.trace.ron");
    for (found, put) in [
        (r#"id: "c1""#, r#"id: "c1\nsecond-line""#),
        ("client c0: send", r"client\nc0: send"),
        (r#"seed: 0,"#, r#"seed: 0, why: Some("\u{1b}[2J"),"#),
        (
            "partitions: 1,",
            r#"partitions: 1, config: {"follower.replication.throttled.replicas": "*\nid"},"#,
        ),
    ] {
        assert!(trace.contains(found), "{found}");
        folder.write("b.trace.ron", trace.replace(found, put));
        let ran = folder.line("export b.trace.ron --to kafka-cli");
        assert_eq!((ran.code, ran.stdout.as_str()), (4, ""), "{put}");
        assert!(ran.stderr.contains("has the control character U+"), "{}", ran.stderr);
    }
}

#[test]
fn cells_of_a_table_are_no_formulas() {
    let folder = with_trace("=1+1");
    let table = folder.line("export a.trace.ron --to csv").stdout;
    assert!(table.contains(",\"'=1+1"), "{table}");
    assert!(!table.contains(",=") && !table.contains(",\"="), "{table}");
}

#[test]
fn an_answer_without_a_reader_and_a_full_disk_are_errors() {
    if !has_shell(&[]) {
        return;
    }
    let folder = with_trace("c1");
    let closed = shell(&folder, "\"$SIM\" run a.ron >&-");
    assert_eq!(closed.code, 4, "{}", closed.stderr);
    assert!(
        closed.stderr.contains("cannot write the answer: stdout is closed"),
        "{}",
        closed.stderr
    );
    assert_eq!(shell(&folder, "\"$SIM\" run a.ron >/dev/null").code, 0);
    let report = "trap '' XFSZ; ulimit -f 8; \"$SIM\" report a.trace.ron";
    let full = shell(&folder, report);
    assert_eq!(full.code, 4, "{}", full.stderr);
    assert_eq!(folder.files(), ["a.ron", "a.trace.ron"]);
    assert_eq!(folder.line("report a.trace.ron").code, 0);
    let page = folder.read("a.html") + "<!-- earlier -->";
    folder.write("a.html", &page);
    assert_eq!(shell(&folder, report).code, 4);
    assert!(folder.read("a.html") == page, "the page stays as it was");
}

#[test]
fn the_first_broker_has_the_first_port_of_a_machine() {
    let folder = Folder::new();
    folder.write(
        "group.sh",
        "kafka-topics --create --topic t\nkafka-console-consumer --topic t --group g &\nsleep 10\n\
         kafka-consumer-groups --describe --group g --state\n",
    );
    let ran = folder.line("run group.sh --brokers 0,1,2");
    let coordinator = ran.stdout.lines().last().unwrap_or_default();
    let places = ["localhost:9092  (0)", "localhost:9093  (1)", "localhost:9094  (2)"];
    assert!(places.iter().any(|place| coordinator.contains(place)), "{}", ran.stdout);
}

#[test]
fn brokers_have_the_settings_of_their_release_and_cluster() {
    let folder = Folder::new();
    folder.write(
        "configs.sh",
        "kafka-configs --describe --entity-type brokers --entity-name 1 --all\n",
    );
    let old = folder.line("run configs.sh --release zk-2.5").stdout;
    assert!(old.contains("  inter.broker.protocol.version=2.5-IV0 "), "{old}");
    assert!(
        old.contains("  zookeeper.connect=localhost:2181 ") && !old.contains("process.roles"),
        "{old}"
    );
    let new = folder.line("run configs.sh --release kraft-4.4").stdout;
    assert!(new.contains("  process.roles=broker "), "{new}");
}

#[test]
fn unknown_commands_lead_to_known_ones() {
    let folder = Folder::new();
    folder.write(
        "hints.sh",
        "kafka-topic --list\nassistance\nkafka-console-groups.sh --list\npython3 producer.py\n",
    );
    let said = folder.line("run hints.sh").stdout;
    for hint in [
        "did you mean `kafka-topics`?",
        "see `.help` for the commands that work",
        "did you mean `kafka-consumer-groups`?",
        "`kafka-console-producer` writes records here",
    ] {
        assert!(said.contains(hint), "{hint}\n{said}");
    }
}

/// Returns the processor time of a command in seconds. Other processes do not change it.
fn processor_time(folder: &Folder, arguments: &str) -> f64 {
    let ran = shell(folder, &format!("\"$SIM\" {arguments} > answer && times"));
    assert_eq!(ran.code, 0, "{arguments}: {}", ran.stderr);
    let of_children = ran.stdout.lines().last().unwrap_or_default();
    let (minutes, seconds) = of_children.split_once('m').expect("`times` prints 0m1.5s");
    let seconds = seconds.split('s').next().unwrap_or_default();
    let number = |text: &str| text.parse::<f64>().expect("a number");
    // The clock has ticks of 10 ms.
    60.0 * number(minutes) + number(seconds) + 0.02
}

#[test]
#[ignore = "slow"]
fn pages_and_exports_take_time_in_proportion_to_the_steps() {
    if !has_shell(&[]) {
        return;
    }
    let folder = Folder::new();
    for (name, records) in [("short", 100), ("long", 800)] {
        let producer = format!(r#"Producer(id: "p", topic: "t", records: {records})"#);
        folder.write("a.ron", scenario(&producer, "Settle()"));
        assert_eq!(folder.line(&format!("run a.ron --save {name}.trace.ron")).code, 0);
    }
    for command in ["report", "export --to csv", "export --to kafka-cli"] {
        let [short, long] =
            ["short", "long"].map(|name| processor_time(&folder, &format!("{command} {name}.trace.ron")));
        assert!(
            long < 20.0 * short,
            "{command}: {short} s, and {long} s for 8 times the steps"
        );
    }
}

#[test]
fn a_fault_among_many_partitions_takes_about_as_long_with_zookeeper() {
    if !has_shell(&[]) {
        return;
    }
    let folder = Folder::new();
    folder.write(
        "kill.sh",
        "kafka-topics --create --topic t --partitions 200 --replication-factor 3\ndocker kill kafka5\n",
    );
    let [zookeeper, kraft] = ["zk-3.9", "kraft-3.9"]
        .map(|preset| processor_time(&folder, &format!("run kill.sh --release {preset} --brokers 12")));
    // The session lasts twice as long.
    assert!(zookeeper < 4.0 * kraft, "{zookeeper} s and {kraft} s");
}

#[test]
fn trials_end_although_followers_never_wait() {
    let folder = Folder::new();
    folder.write(
        "table.txt",
        "Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3",
    );
    for command in ["audit table.txt --release 4.4 --max-faults 1", "plan restart table.txt"] {
        let ran = folder.line(&format!("{command} --set replica.fetch.wait.max.ms=0"));
        assert_eq!(
            (ran.code, ran.stdout),
            (0, folder.line(command).stdout),
            "{}",
            ran.stderr
        );
    }
}

#[test]
fn a_table_that_is_too_large_to_run_leads_to_other_commands() {
    let folder = Folder::new();
    let row = |id| format!("Topic: t Partition: {id} Leader: {id} Replicas: {id} Isr: {id}\n");
    folder.write("table.txt", (0..101).map(row).collect::<String>());
    let ran = folder.line("run table.txt");
    assert_eq!(ran.code, 4);
    assert!(
        ran.stderr.contains("`sim plan restart table.txt --brokers ID`"),
        "{}",
        ran.stderr
    );
}

#[test]
fn the_largest_id_of_a_broker_leaves_one_for_the_controller() {
    let folder = Folder::new();
    folder.write(
        "table.txt",
        "Topic: t Partition: 0 Leader: 0 Replicas: 0,2147483647 Isr: 0,2147483647",
    );
    let ran = folder.line("run table.txt");
    assert_eq!(ran.code, 0, "{}", ran.stderr);
}

#[test]
fn a_number_outside_its_range_is_refused_with_that_range() {
    let folder = Folder::new();
    for (line, message) in [
        (
            "audit tour --max-faults 7",
            "--max-faults expects a number from 1 to 6, got `7`",
        ),
        (
            "audit tour --max-faults x",
            "--max-faults expects a whole number, got `x`",
        ),
    ] {
        let ran = folder.line(line);
        assert_eq!(ran.code, 2, "{}", ran.stderr);
        assert!(ran.stderr.contains(message), "{}", ran.stderr);
    }
}
