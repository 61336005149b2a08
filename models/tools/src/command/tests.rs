//! Tests the text of commands.

use proptest::prelude::*;

use super::tools::Tool;
use super::*;

/// One line of each kind, as `Display` writes it.
const LINES: [&str; 54] = [
    "docker stop kafka1 broker-2",
    "docker compose start kafka3",
    "docker compose unpause zookeeper zookeeper2",
    "docker restart kafka2",
    ".power kafka1 kafka2",
    ".power all",
    ".disk wipe kafka1",
    ".disk full kafka2",
    ".disk damage kafka1 t-0 22 header",
    ".disk shorten kafka1 t-0 last inside indexed",
    ".disk remove kafka1 t-0",
    ".disk remove kafka1 t-0 segment first",
    ".disk remove kafka1 t-0 .kafka_cleanshutdown",
    ".disk spoil kafka1 t-0 log-start-offset-checkpoint 7",
    ".disk move kafka1 t-0 2",
    ".disk fail kafka1 all",
    ".disk free kafka1",
    ".disk restore kafka1 2 3",
    "rm -r -f 1:2/t-0 2:/t-0",
    "truncate -s -10 1:/t-0/00000000000000000000.log",
    "dd if=/dev/zero bs=1 seek=70 count=1 conv=notrunc of=1:/t-0/00000000000000000000.log",
    "chmod 000 1:2/",
    "fallocate -l 10G 1:/filler",
    "cp -a copy:1 1:/",
    "df -h 1:/",
    ".cut kafka1 kafka101",
    ".cut kafka2 kafka1 one-way",
    ".heal",
    ".heal kafka1 kafka2",
    ".reset kafka1 kafka2",
    ".slow kafka1 kafka2 250ms",
    ".snapshot kafka1",
    ".produce t-0 --key k 'two words' '(null)'",
    ".join c1 t,u group.id=g isolation.level=read_committed",
    ".produce t-0 --client old --batches-of 2 --with acks=1 a b c",
    ".produce orders --key k a",
    ".consume t-0 read_committed",
    ".poll c1 3",
    ".poll c1 all",
    ".transaction p begin",
    ".transaction p commit max.block.ms=500",
    ".transaction p init orders 10s",
    ".transaction p offset g t-1 7",
    "kill -STOP %c1",
    "jobs",
    "sleep 90",
    "sleep 0.25",
    "ls -lh /var/lib/kafka-1/t-0",
    "kafka-topics --describe --topic 'orders.*'",
    "kafka-get-offsets --topic t --time -2",
    "kafka-console-consumer --topic t --group g &",
    "kafka-console-producer --topic t --property parse.key=true\nk: v\nsecond",
    "kafka-transactions --bootstrap-server node-2:9092 list --duration-filter 1000",
    "kafka-reassign-partitions --execute --reassignment-json-file a.json\na.json: {\na.json: \"partitions\": []}",
];

#[test]
fn a_command_prints_the_line_that_it_was_read_from() {
    for line in LINES {
        let command: Command = line.parse().unwrap_or_else(|why| panic!("{line}: {why}"));
        assert_eq!(command.to_string(), line);
        let stored = serde_json::to_string(&command).expect("the line is modelled");
        assert_eq!(
            serde_json::from_str::<Command>(&stored).expect("the line is modelled"),
            command
        );
    }
}

#[test]
fn a_script_writes_the_files_and_the_input_of_its_command() {
    let script = |line: &str| line.parse::<Command>().expect("the line is modelled").script("$B");
    assert_eq!(
        script("kafka-console-producer --topic t\na b\nc"),
        r"printf '%s\n' 'a b' c | kafka-console-producer.sh --bootstrap-server $B --topic t"
    );
    assert_eq!(
        script("kafka-delete-records --offset-json-file d.json\nd.json: {\"partitions\":[]}"),
        "echo '{\"partitions\":[]}' > d.json\nkafka-delete-records.sh --bootstrap-server $B --offset-json-file d.json"
    );
}

fn call(line: &str) -> ToolCall {
    match line.parse() {
        Ok(Command::Tool(call)) => *call,
        other => panic!("{line}: {other:?}"),
    }
}

#[test]
fn flags_may_be_shortened_and_have_the_names_of_old_releases() {
    for (line, same) in [
        (
            "kafka-verifiable-producer --topic t --max-message 2",
            "kafka-verifiable-producer --topic=t --max-messages=2",
        ),
        (
            "kafka-run-class kafka.tools.GetOffsetShell --broker-list localhost:9092 --topic t --time -1",
            "kafka-get-offsets --topic t",
        ),
        (
            "kafka-console-consumer --whitelist t --consumer-property a=b",
            "kafka-console-consumer --include t --command-property a=b",
        ),
    ] {
        assert_eq!(call(line).tool, call(same).tool, "{line}");
    }
}

#[test]
fn flags_without_an_effect_are_listed() {
    let line = "kafka-consumer-groups --list --timeout 5000 --command-config client.properties";
    let expected = ["timeout", "command-config"].map(|flag| format!("kafka-consumer-groups --{flag}"));
    assert_eq!(call(line).ignored, expected);
    let behind_a_verb = call("kafka-metadata-quorum describe --replication --human-readable");
    assert_eq!(behind_a_verb.ignored, ["kafka-metadata-quorum --human-readable"]);
}

#[test]
fn brackets_protect_the_commas_of_a_setting() {
    let Tool::Configs(configs) = call("kafka-configs --alter --topic t --add-config a=[x,y],b=1").tool else {
        panic!("it is kafka-configs")
    };
    let expected = [("a", "x,y"), ("b", "1")].map(|(name, value)| (name.to_owned(), value.to_owned()));
    assert_eq!(configs.add_config, Some(expected.to_vec()));
}

#[test]
fn each_tool_has_a_help() {
    for name in tools::names() {
        let Tool::Help(text) = call(&format!("{name} --help")).tool else {
            panic!("{name} has no help")
        };
        assert!(text.contains("--bootstrap-server"), "{text}");
    }
}

#[test]
fn a_wrong_command_is_explained_in_one_sentence() {
    let wrong = [
        "kafka-topics --topic t",
        "kafka-topics --create",
        "kafka-topics --list --describe",
        "kafka-topics --lsit",
        "kafka-topics --list orders",
        "kafka-topics --create --topic t --partitions many",
        "kafka-topics --create --topic t --config retention",
        "kafka-topics --describe --topic-id abc",
        "kafka-configs --describe --entity-type users",
        "kafka-transactions",
        "kafka-metadata-quorum --bootstrap-server localhost:9092",
        "kafka-delete-records --offset-json-file missing.json",
        "kafka-delete-records --offset-json-file d.json\nd.json: {\"partitions\":[{\"topic\":\"t\"}]}",
        "kafka-verifiable-producer --topic t --max-messages 1000000000",
        "kafka-topics --list | grep t",
        ".slow kafka1 kafka2",
        ".join c1 t",
        "sleep soon",
    ];
    let said: String = wrong.map(|line| line.parse::<Command>().unwrap_err() + "\n").concat();
    expect_test::expect![[r#"
        kafka-topics needs --create or --alter or --delete or --describe or --list
        kafka-topics needs --topic
        kafka-topics: the argument '--list' cannot be used with '--describe'
        kafka-topics has no flag --lsit: did you mean `--list`?
        kafka-topics has no flag orders: see `kafka-topics --help`
        kafka-topics: --partitions needs a number, got `many`
        kafka-topics: --config: `retention` is not `name=value`
        kafka-topics --topic-id is not modelled: name the topic with --topic
        kafka-configs: --entity-type takes one of topics, brokers, got `users`
        kafka-transactions needs a verb: see `kafka-transactions --help`
        kafka-metadata-quorum needs a verb: see `kafka-metadata-quorum --help`
        there is no file missing.json
        kafka-delete-records: --offset-json-file: the file is wrong: missing field `partition` at line 1 column 28
        kafka-verifiable-producer: --max-messages: the tool writes at most 100000 records here
        `|` in `kafka-topics --list | grep t` is not modelled
        write .slow as in `.slow kafka1 kafka2 200ms`: add latency; 0 removes it
        write .join as in `.join c1 t group.id=g`: start a consumer; `kill %c1` ends it
        sleep needs a time such as 10s, not `soon`
    "#]]
    .assert_eq(&said);
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(1), cases: 400, ..ProptestConfig::default() })]

    #[test]
    fn a_damaged_line_is_refused_or_is_printed_so_that_it_is_read_again(
        line in prop::sample::select(&LINES[..]),
        other in prop::sample::select(&LINES[..]),
        at: prop::sample::Index,
        from: prop::sample::Index,
    ) {
        let text = [&line[..at.index(line.len())], &other[from.index(other.len())..]].concat();
        if let Ok(command) = text.parse::<Command>() {
            let printed = command.to_string();
            prop_assert_eq!(printed.parse::<Command>().map(|again| again.to_string()), Ok(printed));
        }
    }
}
