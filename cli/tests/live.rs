//! Tests `--bootstrap-server` against the simulator's own Kafka server.

use serde_json::{Value, json};
use sim_formats::scenario::schema::{Control, Scenario};
use sim_tools::ids::NodeId;
use wire::{Cluster, Options};

use crate::folder::Folder;
use crate::slowdown::with_slowdown;

/// Starts three combined nodes in two racks, with one topic.
fn cluster() -> Cluster {
    let nodes = [1, 2, 3].map(NodeId);
    let mut scenario = Scenario::new("live", Control::KraftCombined { nodes: nodes.into() }, [1, 2, 3]);
    scenario.racks = nodes.into_iter().zip(["a", "a", "b"].map(str::to_owned)).collect();
    let cluster = Cluster::start_with(Options {
        scenario,
        speed: 50,
        ..Options::default()
    })
    .unwrap();
    cluster
        .run("kafka-topics --create --topic orders --replica-assignment 1:2:3 --config min.insync.replicas=2")
        .unwrap();
    cluster
        .run("kafka-topics --create --topic logs --replica-assignment 1:2:3\nsleep 1")
        .unwrap();
    cluster
}

#[test]
fn all_advisers_read_a_running_cluster_with_its_racks_and_voters() {
    let (cluster, folder) = (cluster(), Folder::new());
    let answer = |command: &str| {
        let ran = folder.line(&format!(
            "{command} --bootstrap-server {} --format json",
            cluster.bootstrap()
        ));
        let json: Value = serde_json::from_str(&ran.stdout).unwrap_or_else(|_| panic!("{ran:?}"));
        assert_eq!(json["gaps"], json!([]), "{command}");
        json
    };
    let failures = answer("audit --max-faults 1")["single_failures"].take();
    assert!(
        failures
            .as_array()
            .unwrap()
            .iter()
            .any(|failure| failure["rack"] == "a"),
        "{failures}"
    );
    assert_eq!(answer("plan recover")["partitions"], 2);
    assert_eq!(answer("autopsy")["partition_count"], 2);
    // The remaining topic would allow two brokers in a round, but the quorum does not.
    cluster.run("kafka-topics --delete --topic orders\nsleep 1").unwrap();
    assert_eq!(
        answer("plan restart --mix-racks")["rounds"].as_array().unwrap().len(),
        3
    );
}

#[test]
#[ignore = "slow"]
fn a_dead_quorum_stands_in_the_first_line_and_in_the_exit_code() {
    with_slowdown(|slowdown| {
        let scenario = Scenario::new("live", Control::kraft([101, 102, 103]), [1]);
        let cluster = Cluster::start_with(Options {
            scenario,
            speed: 50,
            ..Options::default()
        })
        .unwrap();
        cluster
            .run("kafka-topics --create --topic orders --replica-assignment 1\nsleep 1")
            .unwrap();
        cluster
            .run("kill controller 101\nkill controller 102\nkill controller 103")
            .unwrap();
        let folder = Folder::new();
        folder.write(
            "client.properties",
            format!("request.timeout.ms={}\n", 3_000 * slowdown),
        );
        let line = format!(
            "--bootstrap-server {} --command-config client.properties",
            cluster.bootstrap()
        );
        let (text, autopsy) = std::thread::scope(|scope| {
            let text = scope.spawn(|| folder.line(&format!("plan recover {line}")));
            let json = folder.line(&format!("autopsy {line} --format json"));
            (text.join().unwrap(), json)
        });
        assert!(
            text.code == 1
                && text.stdout.starts_with("Not known: the state of the controllers")
                && text.stdout.contains("The quorum has no active controller"),
            "{text:?}"
        );
        let json: Value = serde_json::from_str(&autopsy.stdout).unwrap();
        assert_eq!(json["gaps"][0]["part"], "quorum");
        assert!(autopsy.code != 0 && json["exit"] == autopsy.code, "{autopsy:?}");
    });
}

#[test]
fn a_cluster_with_zookeeper_gets_no_advice_for_kraft_and_an_audit_without_topics() {
    let control = Control::ZooKeeper {
        ensemble: 1,
        protocol: None,
        session: None,
    };
    let mut scenario = Scenario::new("live", control, [1, 2]);
    scenario.preset = "zk-3.9".to_owned();
    let cluster = Cluster::start_with(Options {
        scenario,
        speed: 50,
        ..Options::default()
    })
    .unwrap();
    let answer = |verb: &str| Folder::new().line(&format!("{verb} --bootstrap-server {}", cluster.bootstrap()));
    let audit = answer("audit --max-faults 1");
    assert!(
        Vec::from_iter(audit.stdout.split_whitespace())
            .join(" ")
            .contains("new-topic stands for a topic with the defaults"),
        "{audit:?}"
    );
    cluster
        .run("kafka-topics --create --topic orders --replica-assignment 1:2\nsleep 1")
        .unwrap();
    let autopsy = answer("autopsy");
    assert!(
        autopsy.stdout.contains("state-change.log") && !autopsy.stdout.contains("metadata"),
        "{autopsy:?}"
    );
}

#[test]
fn wrong_flags_and_wrong_properties_are_refused_before_any_connection() {
    let folder = Folder::new();
    folder.write(
        "latin.properties",
        b"ssl.key.password=s\xe9cret\nsecurity.protocol=TLS\n",
    );
    for (line, code, expected) in [
        ("audit table.txt --bootstrap-server a", 2, "--bootstrap-server"),
        ("autopsy --watch --bootstrap-server a", 2, "--watch"),
        ("plan restart --command-config c", 2, "--bootstrap-server"),
        (
            "audit --bootstrap-server kafka1",
            4,
            "`kafka1` is not the address of a broker",
        ),
        (
            "audit --bootstrap-server a --command-config latin.properties",
            4,
            "security.protocol has an unknown value",
        ),
    ] {
        let ran = folder.line(line);
        assert!(
            ran.code == code && ran.stderr.contains(expected) && !ran.stderr.contains("cret"),
            "{line}: {ran:?}"
        );
    }
}
