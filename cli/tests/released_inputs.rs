//! Tests that the switches, names, notes, scenarios and links of earlier releases still work, or say how they differ.

use std::collections::BTreeSet;
use std::io::Write;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use flate2::Compression;
use flate2::write::DeflateEncoder;
use models::consensus::zab;
use models::rules::coordination::Rules;
use serde_json::{Value, json};
use sim_advisor::import::{Files, Fit, Form};
use sim_cluster::TIMED_SWITCHES;
use sim_formats::trace::RULES_REVISION;
use sim_tools::command::{Command, Context};
use sim_tools::ids::NodeId;

use crate::folder::{Folder, Ran};
use crate::repository::read;

const NOT_MODELLED: &str = "Not modelled, and able to change this answer: ";
const OLDER_CLAIMS: &str = "older_claims=off (followed only by a search without a clock)";
const NAMED: &str = include_str!("notes/named.yaml");

#[track_caller]
fn succeeds(folder: &Folder, line: &str) -> Ran {
    let ran = folder.line(line);
    assert_eq!(ran.code, 0, "sim {line}\n{}{}", ran.stdout, ran.stderr);
    ran
}

#[track_caller]
fn assert_contains(text: &str, part: &str) {
    assert!(text.contains(part), "no `{part}` in\n{text}");
}

/// Returns each `SWITCH=VALUE` that a release has listed.
fn released_values() -> Vec<String> {
    let lines = include_str!("stored/switches.txt").lines();
    let switches = lines.map(|line| line.split_once('=').unwrap());
    switches
        .flat_map(|(name, values)| values.split('|').map(move |value| format!("{name}={value}")))
        .collect()
}

#[test]
fn a_timed_run_takes_each_value_of_each_released_switch_and_names_those_that_it_does_not_follow() {
    let folder = Folder::new();
    // The switches of a quorum, and those of ZooKeeper's servers, need a cluster that has them.
    folder.write(
        "kraft.ron",
        "(name: \"x\", control: Kraft(controllers: [101, 102, 103]), brokers: [1])",
    );
    let zookeeper = "(name: \"x\", preset: \"zk-3.9\", control: ZooKeeper(ensemble: 3, protocol: Zab), brokers: [1])";
    folder.write("zookeeper.ron", zookeeper);
    let of_preset: Vec<String> = Rules::NEWEST
        .words()
        .iter()
        .map(|(name, value)| format!("{name}={value}"))
        .collect();
    let switch = |word: &str| word.split('=').next().unwrap().to_owned();
    // The unclean recovery needs a single controller.
    let (of_recovery, mut left): (Vec<_>, Vec<_>) = released_values()
        .into_iter()
        .partition(|word| word.starts_with("unclean_recovery"));
    for word in of_recovery {
        succeeds(&folder, &format!("run tour --until 1s --set {word}"));
    }
    let mut named = BTreeSet::new();
    assert!(left.len() > 300, "the lists are read");
    // Each run takes one further value of every switch.
    while !left.is_empty() {
        let mut seen = BTreeSet::new();
        let words: Vec<String>;
        (words, left) = left.into_iter().partition(|word| seen.insert(switch(word)));
        let flags = |is_of_servers: bool| -> String {
            let has_switch = |word: &&String| zab::Rules::TABLE.iter().any(|(name, ..)| *name == switch(word));
            let chosen = words.iter().filter(|word| has_switch(word) == is_of_servers);
            chosen.map(|word| format!(" --set {word}")).collect()
        };
        succeeds(&folder, &format!("run zookeeper.ron{}", flags(true)));
        let ran = folder.line(&format!("run kraft.ron --format json{}", flags(false)));
        let answer: Value = serde_json::from_str(&ran.stdout).unwrap();
        let gaps = answer["not_modelled"].as_array().into_iter().flatten();
        let gaps: BTreeSet<String> = gaps.map(|gap| gap["name"].as_str().unwrap().to_owned()).collect();
        let is_untimed = |word: &String| Rules::has(&switch(word)) && !TIMED_SWITCHES.contains(&switch(word).as_str());
        let expected = words
            .into_iter()
            .filter(|word| is_untimed(word) && !of_preset.contains(word));
        assert_eq!(gaps, expected.collect());
        assert_eq!(ran.code, if gaps.is_empty() { 0 } else { 3 }, "{}", ran.stderr);
        named.extend(gaps.iter().map(|word| switch(word)));
    }
    assert_eq!(named.len(), 22);
}

#[test]
fn the_value_of_the_preset_is_accepted_without_a_word() {
    let folder = Folder::new();
    let output = |flags: &str| folder.line(&format!("run tour {flags}")).stdout;
    for flags in [
        "--set load_whole_log=on",
        "--set load-whole-log=true",
        "--release zk-2.3 --set stable_offsets=off",
    ] {
        let text = succeeds(&folder, &format!("run tour {flags}")).stdout;
        assert!(!text.contains(NOT_MODELLED), "{flags}: {text}");
    }
    assert_contains(
        &output("--release zk-2.3 --set stable_offsets=on"),
        "worse: stable_offsets=on (",
    );
    assert_contains(&output("--set five_batches=off"), "only for a `KafkaProducer`");
}

#[test]
fn each_timed_command_names_a_switch_that_it_does_not_follow() {
    let folder = Folder::new();
    let scenario = |fields: &str| {
        format!("(name: \"x\", control: Kraft(controllers: [101]), brokers: [1], topics: [(name: \"t\")], {fields})")
    };
    folder.write("x.ron", scenario("script: [Settle()], faults: (kill: 1)"));
    folder.write("own.ron", scenario("switches: {\"older_claims\": \"off\"}"));
    folder.write(
        "member.ron",
        scenario("clients: [Member(id: \"m\", group: \"g\", topic: \"t\")]"),
    );
    folder.write("notes.sh", "kafka-topics --list\n");
    for line in [
        "run own.ron",
        "run x.ron --set older_claims=off --watch",
        "run x.ron --set older_claims=off --then 'kafka-topics --list'",
        "run member.ron --set older_claims=off --set offsets.topic.num.partitions=1",
        "run notes.sh --set older_claims=off",
        "run notes.sh --set older_claims=off --verify",
        "shell --set older_claims=off",
        "explore x.ron --set older_claims=off --sampler swarm --runs 1",
        &format!(
            "test --set older_claims=off -- '{}' --version",
            env!("CARGO_BIN_EXE_sim")
        ),
    ] {
        let ran = folder.line(line);
        let words = Vec::from_iter(ran.stdout.split_whitespace()).join(" ");
        assert!(words.contains(OLDER_CLAIMS), "sim {line}\n{words}{}", ran.stderr);
        assert!(!words.contains("none found"), "sim {line}\n{words}");
        assert!([0, 3].contains(&ran.code), "sim {line}\n{}", ran.stderr);
    }
    // The first line of `sim page` is a path. The warning comes before the module is needed.
    assert_contains(&folder.line("page own.ron --wasm missing.wasm").stderr, OLDER_CLAIMS);
    let search = folder.line("explore own.ron --runs 1 --sampler uniform");
    assert!(!search.stdout.contains(NOT_MODELLED), "{}", search.stdout);
}

/// Two brokers whose ids are not the numbers in their names, ZooKeeper, and another program at the port 9093.
const SHOP: &str = "\
services:
  keeper: {image: 'zookeeper:3.8'}
  kafka1:
    image: bitnami/kafka:3.5
    ports: ['7001:9092']
    environment: {KAFKA_CFG_ZOOKEEPER_CONNECT: 'keeper:2181', KAFKA_CFG_BROKER_ID: 2}
  other:
    image: bitnami/kafka:3.5
    ports: ['7002:9092']
    environment: {KAFKA_CFG_ZOOKEEPER_CONNECT: 'keeper:2181', KAFKA_CFG_BROKER_ID: 1}
  kafka3: {image: provectuslabs/kafka-ui, ports: ['9093:8080']}
";

/// Imports a Compose file, and runs commands on its scenario.
fn after_import(compose: &str, commands: &[&str]) -> Ran {
    let folder = Folder::new();
    folder.write("compose.yaml", compose);
    succeeds(&folder, "new scenario shop --from compose.yaml");
    let flags = commands.iter().flat_map(|command| ["--then", command]);
    folder.sim(&["run", "shop.ron"].into_iter().chain(flags).collect::<Vec<_>>())
}

const EXITED: &str = "echo exited: $(docker ps -a -f status=exited --format '{{.Names}}').";

#[test]
fn a_default_name_means_its_node_after_an_import() {
    let six = include_str!("notes/six.yaml");
    for (compose, command, container) in [
        (NAMED, "docker stop kafka2", "south"),
        (NAMED, "docker compose kill broker-3", "west"),
        (NAMED, "kafka-server-stop.sh # kafka2", "south"),
        (six, "docker kill kafka4 kafka2", "controller-2 broker-1"),
        (SHOP, "docker stop zookeeper", "keeper"),
        // The deployment gives these names to something else.
        (six, "docker kill broker-2", "broker-2"),
        (SHOP, "docker kill kafka1 kafka3", "kafka1 kafka3"),
    ] {
        let ran = after_import(compose, &[command, EXITED]);
        assert_eq!(ran.code, 0, "{}", ran.stdout);
        assert_contains(&ran.stdout, &format!("\nexited: {container}.\n"));
    }
}

#[test]
fn a_name_that_only_resembles_a_default_one_is_refused() {
    let names = ["kafka9", "kafka-connect-2", "zookeeper-ui", "zookeeper2"];
    let commands = names.map(|name| format!("docker stop {name}"));
    let ran = after_import(SHOP, &commands.each_ref().map(String::as_str));
    assert_eq!(ran.code, 1);
    for name in names {
        assert_contains(&ran.stdout, &format!("No such container: {name}."));
    }
}

#[test]
fn a_default_address_reaches_its_broker_unless_the_deployment_gives_it_to_something_else() {
    let folder = Folder::new();
    let nodes = |name: &str, compose: &str| {
        folder.write("compose.yaml", compose);
        succeeds(&folder, &format!("new scenario {name} --from compose.yaml"));
        let path = folder.path().join(format!("{name}.ron"));
        let loaded = sim_formats::scenario::load::load_file(&path, &sim_formats::build::names());
        loaded.unwrap().scenario.nodes()
    };
    let (named, shop) = (nodes("named", NAMED), nodes("shop", SHOP));
    for (nodes, address, broker) in [
        (&named, "localhost:9092", Some(1)),
        (&named, "localhost:9094", Some(3)),
        (&named, "kafka2:9092", Some(2)),
        (&named, "kafka3:19092", Some(3)),
        (&named, "localhost:29092", Some(2)),
        (&named, "localhost:9095", None),
        (&shop, "kafka1:9092", Some(2)),
        (&shop, "localhost:9093", None),
    ] {
        assert_eq!(
            nodes.check_addresses(address, None).is_ok(),
            broker.is_some(),
            "{address}"
        );
        if let Some(id) = broker {
            let words = format!("kafka-topics --bootstrap-server {address} --list")
                .parse()
                .unwrap();
            let Ok(Command::Tool(call)) = Command::parse(words, &Context::of(nodes)) else {
                panic!("it is the command of a tool");
            };
            assert_eq!(call.servers, [NodeId(id)], "{address}");
        }
    }
}

#[test]
fn notes_that_show_a_compose_file_as_an_example_run_on_the_default_cluster() {
    let folder = Folder::new();
    folder.write("example.md", include_str!("notes/example-compose.md"));
    let ran = succeeds(&folder, "run example.md");
    assert_eq!(ran.stdout, succeeds(&folder, "run example.md --brokers 3").stdout);
    assert_contains(&ran.stdout, "Replicas: 1,2,3\tIsr: 1,3");
    assert_contains(&ran.stderr, "the commands use `kafka2`");
}

#[test]
fn the_names_in_the_commands_choose_between_a_compose_file_and_the_default_cluster() {
    let single = |name: &str| {
        format!(
            "services:\n  {name}:\n    image: apache/kafka:4.0.0\n    ports: ['9092:9092']\n    \
             environment: {{KAFKA_NODE_ID: 1, KAFKA_PROCESS_ROLES: 'broker,controller'}}\n"
        )
    };
    let (main, first) = (&*single("main"), &*single("kafka1"));
    for (compose, commands, other_name) in [
        (main, "kafka-topics --list", None),
        (
            main,
            "kafka-topics --bootstrap-server localhost:9092 --create --topic kafka2",
            None,
        ),
        (
            main,
            "docker exec client kafka-topics --bootstrap-server localhost:9092 --list",
            None,
        ),
        (main, "docker exec -it -u root main bash; docker stop kafka2", None),
        (
            main,
            "kcat -b localhost:9092 -L; sudo docker kill -s KILL broker-3",
            Some("broker-3"),
        ),
        (
            main,
            "docker compose up -d; kafka-topics --bootstrap-server=kafka2:9092",
            Some("kafka2:9092"),
        ),
        (
            main,
            "for name in kafka2 kafka3; do docker stop $name; done",
            Some("kafka2"),
        ),
        (
            main,
            "kafka-server-start.sh config/server-2.properties",
            Some("server-2.properties"),
        ),
        (main, ".cut kafka1 kafka3", Some("kafka3")),
        (
            main,
            "kafka-topics --create --topic t --replica-assignment 1:2",
            Some("1:2"),
        ),
        (main, "docker stop zookeeper", Some("zookeeper")),
        (
            main,
            "kafka-topics --bootstrap-server my-cluster:9094 --list",
            Some("my-cluster:9094"),
        ),
        (first, "docker stop kafka1 kafka-ui-2", None),
        (first, "docker stop kafka1 kafka2", Some("kafka2")),
        (NAMED, "docker stop kafka2", Some("kafka2")),
        (NAMED, "docker compose up -d; docker stop kafka2", None),
        (NAMED, "docker stop north kafka2", None),
        (NAMED, "export SERVERS=localhost:19092; docker stop kafka2", None),
        (NAMED, "docker logs -f lab-south-1; docker stop kafka2", None),
    ] {
        let mut files = Files::default();
        files
            .add(Form::Yaml, "compose.yaml", compose, &|_| None, &|_| None)
            .unwrap();
        let fit = Fit::of([commands], &files.scenario("x").unwrap().scenario);
        assert_eq!(fit.other_name(), other_name, "{commands}");
    }
}

/// Returns the link of a short session with these further fields.
fn link(fields: Value) -> String {
    let scenario = "(name: \"x\", control: Kraft(controllers: [101]), brokers: [1])";
    let mut session = json!({"scenario": scenario, "seed": "0", "steps": [{"line": "echo played"}]});
    session
        .as_object_mut()
        .unwrap()
        .extend(fields.as_object().unwrap().clone());
    let mut packed = DeflateEncoder::new(Vec::new(), Compression::fast());
    packed.write_all(session.to_string().as_bytes()).unwrap();
    format!("kafka.html#s={}", URL_SAFE_NO_PAD.encode(packed.finish().unwrap()))
}

#[test]
fn a_link_of_a_later_version_is_refused() {
    let (folder, plain) = (Folder::new(), link(json!({})));
    for later in [
        include_str!("notes/later-link.txt"),
        &format!("{plain}&v=10&t=5"),
        &format!("{plain}&v=1.1"),
        &plain.replace("#s=", "#v=2&s="),
    ] {
        let ran = folder.sim(&["run", later]);
        assert_eq!((ran.code, ran.stdout.as_str()), (4, ""));
        assert_contains(&ran.stderr, "this build reads links up to version 1");
    }
}

#[test]
fn a_link_with_other_rules_plays_whole_and_says_so() {
    let folder = Folder::new();
    let next = RULES_REVISION + 1;
    for (fields, version, warning) in [
        (json!({"rulesRevision": RULES_REVISION}), "&v=1", None),
        (
            json!({"rulesRevision": next, "hasKafkaOrder": true}),
            "&v=1",
            Some(format!("made with revision {next} ")),
        ),
        // The links of a4a986d4 and of fddcc47c.
        (json!({}), "", Some("made with an earlier revision".to_owned())),
        (
            json!({"hasKafkaOrder": true}),
            "&v=1",
            (RULES_REVISION != 5).then(|| "made with revision 5 ".to_owned()),
        ),
    ] {
        let ran = succeeds(&folder, &format!("run {}{version}", link(fields)));
        assert_contains(&ran.stdout, "\nplayed\n");
        assert_eq!(ran.stderr.is_empty(), warning.is_none(), "{}", ran.stderr);
        assert_contains(&ran.stderr, &warning.unwrap_or_default());
    }
}

#[test]
fn the_page_says_that_a_session_has_other_rules() {
    let notes = |session: &str| {
        let response = page::Simulator::default().answer(&json!({"paste": session}).to_string());
        serde_json::from_str::<Value>(&response).unwrap()["ok"]["notes"].take()
    };
    let old = read("stored/links/a4a986d4/session.json");
    assert_contains(notes(&old)[0]["en"].as_str().unwrap(), "an earlier revision");
    let current = old.replacen('{', &format!("{{\"rulesRevision\": {RULES_REVISION},"), 1);
    assert_eq!(notes(&current), json!([]));
}
