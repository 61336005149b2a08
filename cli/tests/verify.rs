//! Tests how `sim run` reads notes, and how `--verify` compares their outputs.

use std::fs::File;

use expect_test::expect;
use serde_json::Value;
use sim_shell::notes::{Notes, NotesFormat};

use crate::folder::{Folder, Ran, ran, root};

const CREATE: &str = "kafka-topics.sh --create --topic pots --partitions 2 --replication-factor 3";
const DESCRIBE: &str = "kafka-topics.sh --describe --topic pots";

fn run(file: &str, text: &str, flags: &str) -> Ran {
    let folder = Folder::new();
    folder.write(file, text);
    folder.line(&format!("run {file} {flags}"))
}

fn run_stored(file: &str) -> Ran {
    let text = std::fs::read_to_string(root().join("cli/tests/notes").join(file));
    run(file, &text.expect("the notes exist"), "")
}

/// Checks the exit code and the last line for a transcript, and returns the whole output.
#[track_caller]
fn check(transcript: &str, flags: &str, code: i32, last_line: &str) -> String {
    let ran = run(
        "notes.md",
        &format!("```\n{transcript}\n```\n"),
        &format!("--verify {flags}"),
    );
    let found = (ran.code, ran.stdout.lines().last());
    assert_eq!(found, (code, Some(last_line)), "{}{}", ran.stdout, ran.stderr);
    ran.stdout
}

fn commands_of(stdout: &str) -> Vec<&str> {
    stdout.lines().filter_map(|line| line.strip_prefix("$ ")).collect()
}

/// Returns each command of Markdown, followed by the lines of its output behind `=`.
fn read(text: &str) -> Vec<String> {
    let notes = Notes::read(text, NotesFormat::Markdown);
    let commands = notes.commands.iter().filter(|command| !command.is_remark());
    let with_output = commands.flat_map(|command| {
        let shown = command.shown().iter().flat_map(|passage| &passage.lines);
        let shown = shown.map(|line| format!("={}", line.text.trim()));
        [command.lines.join("|")].into_iter().chain(shown)
    });
    with_output.collect()
}

#[test]
fn records_stand_below_a_producer_or_in_the_next_block() {
    let ran = run_stored("records.md");
    assert!(
        ran.code == 0 && ran.stdout.contains("--from-beginning\ncup\njug\nbowl\n"),
        "{}",
        ran.stdout
    );
    assert!(ran.stdout.contains("# the producer sent nothing"), "{}", ran.stdout);
}

#[test]
fn prose_and_output_do_not_run() {
    let ran = run_stored("shown.md");
    assert_eq!((ran.code, commands_of(&ran.stdout).len()), (0, 2), "{}", ran.stdout);
    assert!(
        ran.stderr.contains("skipped 6 lines of output or prose"),
        "{}",
        ran.stderr
    );
}

#[test]
fn the_words_of_a_batch_file_have_no_case() {
    assert_eq!(run_stored("loud.bat").code, 0);
    let text = "@ECHO OFF\r\nREM it's (only) a remark\r\nSet Name=Pots\r\nTimeout /T 5\r\n\
                CALL C:\\Kafka\\BIN\\WINDOWS\\Kafka-Topics.BAT --create ^\r\n  --topic %NAME%\r\nPause\r\n";
    let ran = run("LOUD.BAT", text, "");
    assert!(
        ran.code == 0 && ran.stdout.contains("Created topic Pots."),
        "{}",
        ran.stdout
    );
}

#[test]
fn markdown_may_come_through_a_pipe() {
    let folder = Folder::new();
    folder.write(
        "notes",
        format!("# Pots\n\nMake a topic (one is enough):\n\n```sh\n{CREATE}\n```\n"),
    );
    let input = File::open(folder.path().join("notes")).expect("it was written");
    let ran = ran(folder
        .command(&["shell"])
        .stdin(input)
        .output()
        .expect("the program was built"));
    assert_eq!(
        (ran.code, ran.stdout),
        (0, format!("$ {CREATE}\nCreated topic pots.\n"))
    );
}

#[test]
fn prompts_of_all_kinds_are_removed() {
    for prompt in [
        "$ ",
        "$",
        "# ",
        "> ",
        "% ",
        "❯ ",
        "➜  kafka ",
        "➜  docker git:(main) ✗ ",
        "[appuser@4f2a ~]$ ",
        "[root@node1 kafka]#",
        "I have no name!@4f2a:/$ ",
        "(venv) ana@lab:~/kafka$ ",
        "ana@lab ~> ",
        "laptop:kafka ana$ ",
        "/opt/kafka # ",
        "~/kafka $ ",
        "PS C:\\Program Files\\kafka> ",
    ] {
        let found = read(&format!("```\n{prompt}kafka-topics --list\npots\n```\n"));
        assert_eq!(found, ["kafka-topics --list", "=pots"], "{prompt}");
    }
}

#[test]
fn a_command_in_a_comment_stays_a_comment() {
    assert_eq!(read("```sh\ndocker ps\n# docker stop kafka1\n```"), ["docker ps"]);
    assert!(read("```sh\n# At the very end:\n# docker stop kafka1\n```").is_empty());
    assert_eq!(
        commands_of(&run("notes.sh", "# docker stop kafka1\n", "").stdout),
        [""; 0]
    );
}

#[test]
fn blocks_are_found_in_lists_and_quotes_and_by_their_indent() {
    for text in [
        "1. Stop it:\n\n   ```sh\n   docker stop kafka1\n   ```\n",
        "- ```sh\n  docker stop kafka1\n  ```\n",
        "> Note\n> ```\n> docker stop kafka1\n> ```\n",
        "Stop it:\n\n    docker stop kafka1\n\nDone.\n",
        "- Stop it:\n\n      docker stop kafka1\n",
        "Stop it:\n\n`docker stop kafka1`\n",
        "Stop it:\ndocker stop kafka1\nand look at the table.\n",
        "```java\ndocker stop kafka1```\nDone.\n",
    ] {
        assert_eq!(read(text), ["docker stop kafka1"], "{text}");
    }
}

#[test]
fn a_command_inside_of_a_sentence_or_a_file_is_named() {
    let text = "Never run `docker kill kafka1` here.\n```yaml\nservices:\n  kafka-1:\n    command: |\n      \
                kafka-topics --list\n```\n```sh\necho done\n```\n";
    let ran = run("notes.md", text, "");
    assert_eq!((ran.code, commands_of(&ran.stdout)), (0, vec!["echo done"]));
    assert!(
        ran.stderr.contains("sentences and files in lines 1 and 6"),
        "{}",
        ran.stderr
    );
}

#[test]
fn output_may_begin_with_the_name_of_a_program() {
    let text = "```sh\ndocker stop kafka-1\nkafka-1\nkafka-console-consumer --topic t\ntest\ntime to go\njava\n\
                {\"a\": 1}\n^C\nsleep 5\n```\n```sh\n[Unit]\nDescription=A broker\nType=simple\n```";
    let expected = [
        "docker stop kafka-1",
        "=kafka-1",
        "kafka-console-consumer --topic t",
        "=test",
        "=time to go",
        "=java",
        "={\"a\": 1}",
        "sleep 5",
    ];
    assert_eq!(read(text), expected);
}

#[test]
fn records_behind_other_commands_go_to_the_producer_that_still_runs() {
    let text =
        "```\n$ kafka-console-producer --topic t\n>cup\n```\n```\n$ docker stop kafka1\n```\n```\n>jug\n>^C\n```";
    let expected = [
        "kafka-console-producer --topic t|cup",
        "docker stop kafka1",
        "kafka-console-producer --topic t|jug",
    ];
    assert_eq!(read(text), expected);
}

#[test]
fn a_mistyped_program_is_refused() {
    for line in [
        "dcoker stop kafka1",
        "Docker stop kafka1",
        "kafak-topics --list",
        "Kafka-topics --list",
        "slep 5",
    ] {
        for (file, text) in [
            ("notes.sh", format!("{line}\n")),
            ("notes.md", format!("```sh\n{line}\n```\n")),
        ] {
            let ran = run(file, &text, "");
            assert!(
                ran.code == 1 && ran.stdout.contains("is not modelled"),
                "{file} {line}: {}",
                ran.stdout
            );
        }
    }
}

#[test]
fn lines_of_a_script_that_resemble_text_run() {
    let ran = run(
        "notes.sh",
        "L=IN\nL+=FO\n[ $L = INFO ] && echo yes\necho a \\\t# why\n  b\n",
        "",
    );
    assert!(
        ran.stdout.contains("\nyes\n") && ran.stdout.ends_with("\na b\n"),
        "{}",
        ran.stdout
    );
}

#[test]
fn commands_for_zookeeper_may_follow_its_shell() {
    let text =
        "zookeeper-shell localhost:2181\nls /brokers/ids\nquit\nzookeeper-shell localhost:2181 <<< 'ls /brokers/ids'\n";
    let ran = run("notes.sh", text, "--release zk-3.9");
    assert_eq!(
        (ran.code, ran.stdout.matches("[1, 2, 3]").count()),
        (0, 2),
        "{}",
        ran.stdout
    );
    assert_eq!(
        run("notes.sh", "zookeeper-shell localhost:2181\n", "--release kraft-4.4").code,
        1
    );
}

#[test]
fn a_process_has_the_id_that_the_notes_show() {
    let text = "$ netstat -nlp | grep 9093\ntcp6 0 0 :::9093 :::* LISTEN 31337/java\n$ kill -9 31337\n$ jps\n";
    let ran = run("notes.sh", text, "");
    let (_, last) = ran.stdout.split_once("$ jps").expect("it is the last command");
    assert!(
        ran.code == 0 && last.contains("4001") && !last.contains("4002"),
        "{}",
        ran.stdout
    );
}

#[test]
fn a_script_of_the_author_runs_if_it_is_there() {
    let folder = Folder::new();
    folder.write("make.sh", "kafka-topics --create --topic $1\n");
    folder.write("bin/kafka-topics.sh", "exec java kafka.admin.TopicCommand\n");
    folder.write("notes.sh", "./make.sh pots\n./bin/kafka-topics.sh --list\n");
    let ran = folder.line("run notes.sh");
    assert!(
        ran.code == 0 && ran.stdout.ends_with("--list\npots\n"),
        "{}",
        ran.stdout
    );
}

/// Returns a table of Kafka 3.7 for `pots`. Each row has the leader, the replicas and the ISR.
fn table(id: &str, rows: [(&str, &str, &str); 2]) -> String {
    let head = format!(
        "Topic: pots  TopicId: {id}  PartitionCount: 2  ReplicationFactor: 3  Configs: segment.bytes=1073741824"
    );
    let row = |((leader, replicas, isr), at)| {
        format!("\n  Topic: pots  Partition: {at}  Leader: {leader}  Replicas: {replicas}  Isr: {isr}")
    };
    head + &rows.into_iter().zip(0..).map(row).collect::<String>()
}

/// Returns a transcript in which broker 3 stops. The second table has this id, and this leader of partition 0.
fn failover(id: &str, leader: &str) -> String {
    let before = table(
        "Hq3xAfT0RkqUe1mZb9LwYg",
        [("3", "3,2,1", "3,2,1"), ("1", "1,3,2", "2,1,3")],
    );
    let after = table(id, [(leader, "3,2,1", "2,1"), ("1", "1,3,2", "1,2")]);
    format!("$ {CREATE}\nCreated topic pots.\n$ {DESCRIBE}\n{before}\n$ docker stop kafka3\n$ {DESCRIBE}\n{after}")
}

#[test]
fn ids_and_the_first_placement_come_from_the_notes() {
    check(
        &failover("Hq3xAfT0RkqUe1mZb9LwYg", "2"),
        "--release kraft-3.7",
        0,
        "3 of 3 outputs agree",
    );
    check(
        &failover("Hq3xAfT0RkqUe1mZb9LwYg", "2"),
        "--release zk-2.8",
        0,
        "3 of 3 outputs agree",
    );
}

#[test]
fn a_wrong_cell_is_named_with_its_line() {
    let stdout = check(
        &failover("Hq3xAfT0RkqUe1mZb9LwYg", "1"),
        "--release kraft-3.7",
        1,
        "2 of 3 outputs agree",
    );
    let (_, end) = stdout
        .split_once("# the output at line 10 ")
        .expect("the last table is judged");
    expect![[r#"
        differs
        #   line 11, in Leader
        #     expected  Topic: pots Partition: 0 Leader: 1 Replicas: 3,2,1 Isr: 2,1
        #     got       Topic: pots Partition: 0 Leader: 2 Replicas: 3,2,1 Isr: 2,1

        4 commands ran and 0 were refused, on brokers 1, 2 and 3 of kraft-3.7
        2 of 3 outputs agree
    "#]]
    .assert_eq(end);
}

#[test]
fn an_id_must_stay_the_same() {
    let stdout = check(
        &failover("AnotherIdOfTheSameTopic", "2"),
        "--release kraft-3.7",
        1,
        "2 of 3 outputs agree",
    );
    assert!(stdout.contains("line 10, in TopicId"), "{stdout}");
}

#[test]
fn notes_that_are_out_of_date_get_their_releases() {
    let notes = failover("Hq3xAfT0RkqUe1mZb9LwYg", "2");
    let stdout = check(&notes, "--release kraft-4.4 --releases", 1, "1 of 3 outputs agree");
    let line = stdout.lines().find(|line| line.starts_with("all outputs agree under "));
    assert!(
        line.is_some_and(|line| line.contains("kraft-3.7") && !line.contains("4.3")),
        "{stdout}"
    );
    assert_eq!(
        stdout,
        check(&notes, "--release kraft-4.4 --releases", 1, "1 of 3 outputs agree")
    );
}

#[test]
fn the_brokers_are_those_of_the_tables() {
    let table = table("x", [("0", "0,2,1", "0,2,1"), ("2", "2,1,0", "2,1,0")]);
    let notes = format!("$ {CREATE}\n$ {DESCRIBE}\n{table}");
    let stdout = check(&notes, "--release kraft-3.7", 0, "1 of 1 outputs agree");
    assert!(stdout.contains("on brokers 0, 1 and 2"), "{stdout}");
    check(&notes, "--release kraft-3.7 --brokers 3", 1, "0 of 1 outputs agree");
}

#[test]
fn a_placement_does_not_hide_a_wrong_number_of_replicas() {
    let table = table("x", [("1", "1,2,3", "1,2,3"), ("2", "2,3,1", "2,3,1")]);
    let notes = format!("$ {}\n$ {DESCRIBE}\n{table}", CREATE.replace("factor 3", "factor 2"));
    check(&notes, "--release kraft-3.7", 1, "0 of 1 outputs agree");
}

#[test]
fn a_topic_of_the_authors_program_begins_as_its_first_table() {
    let table = table("x", [("3", "3,2,1", "3,2,1"), ("1", "1,3,2", "1,3,2")]);
    let notes = format!("$ {DESCRIBE}\n{table}\n$ kafka-topics --list\npots");
    let stdout = check(
        &format!("$ python3 shop.py\n{notes}"),
        "--release kraft-3.7",
        1,
        "1 of 1 outputs agree",
    );
    assert!(
        stdout.contains("is not compared: a topic was created from it"),
        "{stdout}"
    );
    check(&notes, "--release kraft-3.7", 1, "0 of 2 outputs agree");
}

#[test]
fn records_keep_their_order_only_within_a_partition() {
    let notes = |partitions: u32, shown: &str| {
        format!(
            "$ kafka-topics --create --topic t --partitions {partitions}\n\
             $ kafka-console-consumer --topic t --from-beginning\n{shown}\n^CProcessed a total of 2 messages\n\
             $ kafka-console-producer --topic t\n>cup\n>jug"
        )
    };
    check(&notes(1, "cup\njug"), "", 0, "1 of 1 outputs agree");
    check(&notes(3, "jug\ncup"), "", 0, "1 of 1 outputs agree");
    check(&notes(1, "jug\ncup"), "", 1, "0 of 1 outputs agree");
    check(&notes(3, "cup\nbowl"), "", 1, "0 of 1 outputs agree");
}

#[test]
fn members_and_the_partitions_of_records_without_keys_are_random() {
    let notes = |end: u32| {
        format!(
            "$ {CREATE}\n$ kafka-console-consumer --topic pots --group kiln\n$ seq 3 | kafka-console-producer --topic pots\n\
             $ sleep 10\n$ kafka-consumer-groups --describe --group kiln\n\n\
             GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n\
             kiln pots 1 {end} {end} 0 console-consumer-77 /10.0.0.7 console-consumer\n\
             kiln pots 0 1 1 0 console-consumer-77 /10.0.0.7 console-consumer"
        )
    };
    check(&notes(2), "", 0, "1 of 1 outputs agree");
    check(&notes(3), "", 1, "0 of 1 outputs agree");
    check(&notes(2).replacen("-77", "-78", 1), "", 1, "0 of 1 outputs agree");
}

#[test]
fn output_may_be_elided_or_in_comments_or_behind_several_commands() {
    let text = "```sh\nkafka-topics --create --topic a\nkafka-topics --create --topic b\n```\nOutput:\n\
                ```\nCreated topic a.\nCreated topic b.\n```\n\
                ```sh\nkafka-topics --create --topic c\n# Created topic c.\n\n# Now look.\nkafka-topics --list\na\n...\n```\n";
    let ran = run("notes.md", text, "--verify");
    assert!(
        ran.code == 0 && ran.stdout.ends_with("\n3 of 3 outputs agree\n"),
        "{}",
        ran.stdout
    );
    for (right, wrong) in [("...\n", ""), ("topic c.", "topic d."), ("topic b.", "topic a.")] {
        let ran = run("notes.md", &text.replace(right, wrong), "--verify");
        assert!(
            ran.code == 1 && ran.stdout.ends_with("\n2 of 3 outputs agree\n"),
            "{}",
            ran.stdout
        );
    }
}

#[test]
fn an_output_that_was_not_compared_does_not_agree() {
    let log =
        "$ kafka-server-start.sh config/server-1.properties\n[2026-01-05 10:00:00,000] INFO started (kafka.Kafka)";
    let stdout = check(&format!("$ docker stop kafka1\n{log}"), "", 3, "0 of 0 outputs agree");
    assert!(stdout.contains("1 output could not be compared"), "{stdout}");
    let stdout = check(
        "$ echo a\na\n$ kafka-topics --describe --topic <name>\npots",
        "",
        1,
        "1 of 1 outputs agree",
    );
    assert!(stdout.contains("not compared: its command was refused"), "{stdout}");
    assert!(stdout.contains("1 command ran and 1 was refused"), "{stdout}");
}

#[test]
fn the_answer_has_json() {
    let notes = format!("```\n$ {CREATE}\nCreated topic jugs.\n$ mystery --flag\n```\n");
    let ran = run("notes.md", &notes, "--verify --format json");
    let mut answer: Value = serde_json::from_str(&ran.stdout).expect("it is one object");
    assert_eq!(answer["releases"].take()[0]["preset"], "zk-2.5");
    expect![[r#"{"schema":"sim.verify/1","preset":"kraft-4.4","brokers":[1,2,3],"commands":{"ran":1,"refused":1,"left_out":0},"agree":0,"compared":1,"not_compared":0,"refusals":[{"line":4,"command":"mystery --flag","reason":"mystery is not modelled: leave it out, or see `.help` for the commands that work"}],"outputs":[{"line":3,"command_line":2,"result":"differs","reasons":[],"differences":[{"line":3,"expected":"Created topic jugs.","got":"Created topic pots.","columns":[]}]}],"releases":null,"exit":1}"#]].assert_eq(&answer.to_string());
}

#[test]
fn a_scenario_has_no_outputs_to_verify() {
    for line in ["run tour --verify", "run tour --verify --then ls"] {
        assert_eq!(Folder::new().line(line).code, 2, "{line}");
    }
}
