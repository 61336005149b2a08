//! Tests that a file from a ticket chooses no code, and makes `sim` quote no other file. No test starts Java.

use real::confirm::plan::Plan;
use real::record::repeat::obstacle;
use sim_classes::setup::Setup;
use sim_formats::recording::Recording;
use sim_formats::scenario::load::load;

use crate::folder::{Folder, Ran, ran};

const PRIVATE: &str = "marker=a-line-from-outside\n";
const SCENARIO: &str =
    r#"(name: "x", control: Kraft(controllers: [101]), brokers: [1], topics: [(name: "t", assignment: [[1]])])"#;

/// Runs a line in the folder `ticket`, without a JDK and with an empty cache.
fn in_ticket(folder: &Folder, line: &str) -> Ran {
    let mut command = folder.command(&line.split(' ').collect::<Vec<_>>());
    command.current_dir(folder.path().join("ticket"));
    command
        .env("PATH", folder.path().join("no-programs"))
        .env_remove("JAVA_HOME")
        .env_remove("JAVA25_HOME");
    command.env("REAL_KAFKA_HOME", folder.path().join("cache"));
    ran(command.output().unwrap())
}

#[track_caller]
fn check_refused(folder: &Folder, line: &str, words: &str) {
    let ran = in_ticket(folder, line);
    assert!(ran.code == 4 && ran.stderr.contains(words), "{line}: {ran:?}");
    check_private(&ran);
}

#[track_caller]
fn check_private(ran: &Ran) {
    let printed = format!("{ran:?}");
    assert!(
        !printed.contains("marker") && !printed.contains("from-outside"),
        "{printed}"
    );
}

/// Returns steps with a folder of the name in their header. It has two releases, so an error shows that it was opened.
fn with_jars(name: &str) -> Folder {
    let folder = Folder::new();
    folder.write(
        "ticket/report.steps",
        format!("the classes of Kafka {name}\n1. broker 1 is killed\n"),
    );
    for version in ["4.3.0", "4.4.0"] {
        folder.write(&format!("ticket/{name}/kafka_2.13-{version}.jar"), "");
    }
    folder
}

#[test]
fn only_the_flag_chooses_a_folder_of_jars() {
    for name in ["logs", "../ticket/logs", "4.5.0-SNAPSHOT"] {
        let folder = with_jars(name);
        for verb in ["replay", "run", "report", "confirm --plan"] {
            check_refused(&folder, &format!("{verb} report.steps"), "is no release of Kafka");
        }
        let validated = in_ticket(&folder, "validate report.steps");
        assert!(
            validated.code == 0 && validated.stdout.contains("1 warning"),
            "{validated:?}"
        );
        for verb in ["replay", "run"] {
            check_refused(
                &folder,
                &format!("{verb} report.steps --kafka {name}"),
                "several releases",
            );
        }
    }
}

#[test]
fn a_version_never_means_a_folder() {
    for name in ["4.4.0", "4.4"] {
        let folder = with_jars(name);
        check_refused(&folder, "replay report.steps", "needs a JDK");
        check_refused(&folder, &format!("replay report.steps --kafka {name}"), "needs a JDK");
        check_refused(
            &folder,
            &format!("replay report.steps --kafka ./{name}"),
            "several releases",
        );
    }
}

#[test]
fn an_error_quotes_only_a_scenario() {
    let folder = Folder::new();
    folder.write(
        "ticket/other-file.steps",
        "scenario ../private.properties\n1. broker 1 is killed\n",
    );
    for text in [
        PRIVATE,
        "marker",
        "name: marker",
        "{name: marker}",
        "(marker: 1)",
        r#"(name: "shop", password: "marker")"#,
        r#"(name: "shop", brokers: ["10.0.0.1:9092"], topics: ["marker"])"#,
        "marker=“a”",
        "\"marker\"",
    ] {
        folder.write("private.properties", text);
        for line in ["run other-file.steps", "run other-file.steps --format json"] {
            check_refused(&folder, line, "there is no scenario in this file");
        }
        check_private(&in_ticket(&folder, "run ../private.properties"));
    }
    folder.write("private.properties", SCENARIO.replace("control", "contrl"));
    check_refused(&folder, "run other-file.steps", "did you mean `control`");
    folder.write("private.properties", &SCENARIO[1..]);
    check_refused(&folder, "run other-file.steps", "name: \"x\"");
}

#[test]
fn notes_read_only_visible_files_of_their_folder() {
    let folder = Folder::new();
    folder.write("private.properties", PRIVATE);
    folder.write("ticket/.ssh/key", PRIVATE);
    folder.write("ticket/near.txt", "a-line-from-inside\n");
    let absolute = folder.path().join("private.properties");
    for name in ["../private.properties", ".ssh/key", &absolute.to_string_lossy()] {
        folder.write(
            "ticket/notes.sh",
            format!("cat near.txt\ncat '{name}'\necho >> '{name}'\ncat '{name}'\n"),
        );
        let ran = in_ticket(&folder, "run notes.sh");
        check_private(&ran);
        assert!(
            ran.stdout.contains("from-inside") && ran.stderr.contains("an input can name only"),
            "{ran:?}"
        );
    }
}

#[test]
fn a_compose_file_reads_no_file_outside() {
    let folder = Folder::new();
    folder.write("private.yml", "marker: a: b\n");
    let compose = "services:\n  kafka:\n    image: apache/kafka\n    extends: {file: ../private.yml, service: a}\n";
    folder.write("ticket/compose.yml", compose);
    let ran = in_ticket(&folder, "new scenario mine --from compose.yml");
    check_private(&ran);
    assert!(ran.stderr.contains("private.yml was not read"), "{ran:?}");
}

#[test]
fn a_settings_file_does_not_let_notes_save_elsewhere() {
    let folder = Folder::new();
    folder.write("ticket/sim.ron", r#"(out: "../profile.d")"#);
    folder.write("ticket/notes.sh", "echo a\n.save start.sh\n");
    in_ticket(&folder, "run notes.sh");
    assert_eq!(folder.files(), ["ticket/notes.sh", "ticket/sim.ron", "ticket/start.sh"]);
}

#[cfg(unix)]
#[test]
fn a_link_in_a_folder_reveals_no_other_file() {
    for (link, line) in [
        ("sim.ron", "list settings"),
        ("lab.ron", "lab check ./"),
        ("budgets.ron", "mutants --folder ."),
        ("link.txt", "record --changes 4.3,4.4 ."),
        ("link.txt", "run notes.sh"),
    ] {
        let folder = Folder::new();
        folder.write("private.properties", PRIVATE);
        folder.write("ticket/notes.sh", "cat link.txt\n");
        std::os::unix::fs::symlink("../private.properties", folder.path().join("ticket").join(link)).unwrap();
        let ran = in_ticket(&folder, line);
        check_private(&ran);
        assert!(ran.stderr.contains(link), "{line}: {ran:?}");
    }
}

fn plan(settings: &[(&str, &str)], command: &str) -> Result<Plan, real::Error> {
    Plan::parse(&format!(
        r#"Plan(name: "x", claim: "x", brokers: [1], directories: 1, settings: {settings:?},
            steps: [(number: 1, title: "x", acts: [Run({command:?})])], symptom: State)"#
    ))
}

#[test]
fn no_setting_of_a_plan_loads_code() {
    for setting in [
        ("authorizer.class.name", "Plugin"),
        ("kafka.metrics.reporters", "com.example.Plugin"),
        ("group.consumer.assignors", "uniform,com.example.Plugin"),
        ("a.plugin.of.a.later.release", "com.example.Plugin"),
        (
            "config.providers.f.class",
            "org.apache.kafka.common.config.provider.FileConfigProvider",
        ),
        ("broker.rack", "${f:private.properties:marker}"),
        ("rlmm.config.sasl.jaas.config", "Plugin required;"),
        ("sasl.kerberos.kinit.cmd", "program"),
        ("ssl.keystore.location", "../private"),
        ("remote.log.storage.manager.cl\\u0061ss.p\\ath", "logs"),
        ("authorizer.class.name:Plugin", ""),
        ("broker.rack", "a\rauthorizer.class.name=Plugin"),
        ("broker.rack", "a\\"),
    ] {
        let why = plan(&[setting], "sleep 1").unwrap_err().message;
        assert!(why.contains("could load code"), "{setting:?}: {why}");
    }
    let harmless = [
        (
            "replica.selector.class",
            "org.apache.kafka.common.replica.RackAwareReplicaSelector",
        ),
        ("inter.broker.protocol.version", "3.9-IV0"),
        ("log.cleanup.policy", "compact, delete"),
        ("broker.rack", "eu.west/a"),
    ];
    plan(
        &harmless,
        "kafka-configs --alter --topic t --add-config cleanup.policy=[compact,delete],retention.ms=-1",
    )
    .unwrap();
}

#[test]
fn no_command_of_a_plan_loads_code() {
    for command in [
        ".produce t-0 --with interceptor.classes=Plugin a",
        ".join a t group.id=g partition.assignment.strategy=com.example.Plugin",
        "kafka-configs --alter --broker 1 --add-config log.retention.ms=1,metric.reporters=[A,B]",
        "kafka-console-consumer --topic t --value-deserializer com.example.Plugin",
        "kafka-console-producer --topic t --producer-property=interceptor.classes=Plugin",
        "kafka-console-producer --topic t --producer.config p.txt\np.txt: interceptor.classes=Plugin",
    ] {
        let why = plan(&[], command).unwrap_err().message;
        assert!(why.contains("could load code"), "{command}: {why}");
    }
}

#[test]
fn no_recording_loads_code_or_reads_a_file() {
    for (line, words) in [
        ("# authorizer.class.name=Plugin", "could load code"),
        (
            "[ 1.00] $ kafka-topics --list --command-config n1/data/t-0/0.log",
            "cannot be checked",
        ),
        ("[ 1.00] $ kafka-topics --list --command-c ../private", "full name"),
        ("[ 1.00] $ kafka-topics --list -command-config ../private", "full name"),
        (
            "[ 1.00] $ kafka-cluster cluster-id --config private",
            "cannot be checked",
        ),
        ("[ 1.00] $ kafka-dump-log --files a.log,../private.log", "outside"),
    ] {
        let head = "# x-kraft-4.4\n# kafka 4.4.0 · kraft · brokers 1,2 · controllers 10";
        let recording = Recording::parse(&format!("{head}\n{line}\n[ 9.00] == end\n")).unwrap();
        let why = obstacle(&recording, (4, 4)).unwrap_or_default();
        assert!(why.contains(words), "{line}: {why}");
    }
}

#[test]
fn no_setting_of_a_scenario_gives_code_to_the_classes() {
    let mut scenario = load("x", SCENARIO.as_bytes(), &sim_formats::build::names())
        .unwrap()
        .scenario;
    scenario
        .settings
        .insert("principal.builder.class".to_owned(), "com.example.Plugin".into());
    let why = Setup::new(&scenario, &[]).err().unwrap().to_string();
    assert!(why.contains("could load code"), "{why}");
}

#[test]
fn the_stored_plans_and_recordings_are_not_refused() {
    for (name, text) in real::confirm::findings().chain(real::confirm::limits()) {
        assert!(!Plan::is_one(text) || Plan::parse(text).is_ok(), "{name}");
    }
    for recorded in scenarios::builtin::RECORDINGS {
        let recording = Recording::parse(recorded.text).unwrap();
        let why = obstacle(&recording, recording.head.version.line()).unwrap_or_default();
        let is_refused = ["load code", "names a file", "full name"]
            .iter()
            .any(|words| why.contains(words));
        assert!(!is_refused, "{}: {why}", recorded.name);
    }
}
