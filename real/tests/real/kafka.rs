//! Tests how `--kafka` finds a release.

use real::Kafka;

fn folder_with(files: &[&str]) -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    for file in files {
        let path = folder.path().join(file);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, "").unwrap();
    }
    folder
}

#[test]
fn a_release_and_a_folder_of_jars_have_the_version_of_their_broker() {
    let release = folder_with(&["libs/kafka_2.13-4.4.0.jar", "libs/kafka_2.13-4.4.0-sources.jar"]);
    assert_eq!(Kafka::in_folder(release.path()).unwrap().version(), "4.4.0");
    let jars = folder_with(&["kafka_2.12-3.9.1.jar", "kafka-clients-3.9.1.jar"]);
    assert_eq!(Kafka::in_folder(jars.path()).unwrap().release(), (3, 9));
}

#[test]
fn a_folder_without_one_broker_is_refused() {
    let message = |files: &[&str]| Kafka::in_folder(folder_with(files).path()).unwrap_err().message;
    assert!(message(&["kafka-clients-4.4.0.jar"]).ends_with("has no jar of a broker"));
    assert!(message(&["kafka_2.13-4.4.0.jar", "kafka_2.13-4.3.0.jar"]).ends_with("several releases: 4.3.0, 4.4.0"));
}

#[test]
fn a_name_that_is_no_folder_must_be_a_version() {
    for name in ["latest", "4", "4.x", "4.4.0</version>", ""] {
        let error = Kafka::find(name, &mut |_| {}).unwrap_err();
        assert!(error.message.ends_with("is neither a folder nor a version of Kafka"));
    }
}
