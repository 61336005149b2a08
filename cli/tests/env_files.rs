//! Tests that the environment file of a container is read wherever it lies, and that only Kafka's settings leave it.

use crate::folder::{Folder, Ran, ran, words};

const SETTINGS: &str = "KAFKA_MIN_INSYNC_REPLICAS=2\nKAFKA_DEFAULT_REPLICATION_FACTOR=3\n";
/// No output may have the word `private`. What follows a `$` looks like a variable of Compose.
const OTHER_LINES: &str = "KAFKA_API_KEY=private\nPRIVATE_NAME=a$private\n# private\nprivate words\n\
                           KAFKA_SSL_KEY_PASSWORD=b$private\nKAFKA_OPTS=-Dprivate\n";

/// Returns a project whose three brokers have these further keys.
fn project(keys: &str) -> Folder {
    let broker = |id: u32| {
        format!(
            "  kafka{id}:\n    image: apache/kafka:4.1.0\n    {keys}\n    environment:\n      KAFKA_NODE_ID: {id}\n      \
             KAFKA_PROCESS_ROLES: broker,controller\n"
        )
    };
    let folder = Folder::new();
    folder.write(
        "docker/compose.yml",
        format!("services:\n{}", [1, 2, 3].map(broker).concat()),
    );
    folder
}

fn in_docker(folder: &Folder, line: &str) -> Ran {
    let mut command = folder.command(&[]);
    command.args(words(line)).current_dir(folder.path().join("docker"));
    let ran = ran(command.output().unwrap());
    assert!(
        !format!("{ran:?}").to_lowercase().contains("private"),
        "{line}: {ran:?}"
    );
    ran
}

#[test]
fn the_answer_is_the_same_from_each_folder() {
    for (name, path) in [("../common.env", "common.env"), (".kafka.env", "docker/.kafka.env")] {
        let folder = project(&format!("env_file: {name}"));
        folder.write(
            path,
            [OTHER_LINES.as_bytes(), b"LATIN_1=\xe9\n", SETTINGS.as_bytes()].concat(),
        );
        assert_eq!(in_docker(&folder, "new scenario a --from compose.yml").code, 0);
        let scenario = folder.read("docker/a.ron");
        assert!(scenario.contains(r#""min.insync.replicas": 2"#), "{scenario}");
        assert!(!scenario.to_lowercase().contains("private"), "{scenario}");
        folder.line("new scenario a --from docker/compose.yml");
        assert_eq!(folder.read("a.ron"), scenario);
    }
}

#[test]
fn an_audit_has_the_settings_of_the_file() {
    let folder = project("env_file: ../common.env");
    folder.write("common.env", SETTINGS);
    let audit = in_docker(&folder, "audit compose.yml --max-faults 1");
    assert!(
        audit.stdout.contains("one broker, or its disk         wait"),
        "{audit:?}"
    );
}

#[test]
fn docker_run_reads_its_file_in_the_same_way() {
    let folder = Folder::new();
    folder.write(
        "docker/start.sh",
        "docker run --env-file ../node.env apache/kafka:4.1.0\n",
    );
    folder.write("node.env", format!("{OTHER_LINES}KAFKA_NODE_ID=7\n"));
    assert_eq!(in_docker(&folder, "new scenario a --from start.sh").code, 0);
    assert!(folder.read("docker/a.ron").contains("brokers: [7]"));
}

#[test]
fn an_error_quotes_only_the_setting_that_is_wrong() {
    let folder = project("env_file: ../common.env");
    folder.write(
        "common.env",
        format!("{OTHER_LINES}KAFKA_MIN_INSYNC_REPLICAS=two # private\n"),
    );
    let refused = in_docker(&folder, "new scenario a --from compose.yml");
    assert!(
        refused.code == 4 && refused.stderr.contains("common.env:7"),
        "{refused:?}"
    );
    assert!(refused.stderr.contains("KAFKA_MIN_INSYNC_REPLICAS=two"), "{refused:?}");

    // The error about a command has the position of the container's first variable.
    let folder =
        project("env_file: ../common.env\n    command: kafka-server-start.sh x --override min.insync.replicas=two");
    folder.write("common.env", OTHER_LINES);
    assert_eq!(in_docker(&folder, "new scenario a --from compose.yml").code, 4);
}

#[test]
fn a_missing_file_is_an_error_unless_it_is_optional() {
    let folder = project("env_file: ../common.env");
    for line in [
        "new scenario a --from compose.yml",
        "audit compose.yml",
        "plan upgrade compose.yml",
    ] {
        let refused = in_docker(&folder, line);
        assert!(
            refused.code == 4 && refused.stderr.contains("../common.env is not there"),
            "{refused:?}"
        );
    }
    let folder = project("env_file: [{path: ../common.env, required: false}]");
    assert_eq!(in_docker(&folder, "new scenario a --from compose.yml").code, 0);
}

#[test]
fn the_answer_names_mounted_settings_that_were_not_read() {
    let folder = project("volumes: ['../server.properties:/opt/kafka/config/server.properties']");
    folder.write("server.properties", "private=1\n");
    for command in [
        "new scenario a --from",
        "plan upgrade",
        "plan migration",
        "audit --max-faults 1",
    ] {
        let made = in_docker(&folder, &format!("{command} compose.yml"));
        assert!(
            Vec::from_iter(made.stdout.split_whitespace())
                .join(" ")
                .contains("without ../server.properties, which was not read"),
            "{made:?}"
        );
    }
}
