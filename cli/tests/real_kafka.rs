//! Tests `sim confirm` and `sim record` as far as they need no Java.

use crate::folder::{Folder, ran};

#[test]
fn without_a_jdk_the_message_says_so() {
    let folder = Folder::new();
    folder.write("kafka/libs/kafka_2.13-4.4.0.jar", "");
    folder.write("notes.sh", "kafka-topics --list\n");
    for args in [
        ["confirm", "min-isr", "--kafka", "kafka"],
        ["record", "notes.sh", "--kafka", "4.4.0"],
    ] {
        let mut command = folder.command(&args);
        command
            .env("PATH", "")
            .env_remove("JAVA_HOME")
            .env("REAL_KAFKA_HOME", folder.path());
        let ran = ran(command.output().unwrap());
        assert_eq!(ran.code, 4);
        assert!(ran.stderr.contains("real Kafka needs a JDK"), "{}", ran.stderr);
    }
}

#[test]
fn each_finding_replays_and_its_printed_plan_is_read_again() {
    let folder = Folder::new();
    for (name, _) in real::confirm::findings() {
        let printed = folder.sim(&["confirm", name, "--plan"]);
        assert_eq!((printed.code, printed.stderr.as_str()), (0, ""), "{name}");
        folder.write("saved.ron", format!("\u{feff}{}", printed.stdout.replace('\n', "\r\n")));
        assert_eq!(folder.line("confirm saved.ron --plan").stdout, printed.stdout);
    }
}

#[test]
fn a_scenario_is_searched_for_its_counterexample() {
    let searched = Folder::new().line("confirm cleared-elr --plan");
    assert!(
        searched.stdout.ends_with("symptom: NoLeader,\n)\n"),
        "{}",
        searched.stderr
    );
}

#[test]
fn a_trace_without_a_plan_is_inconclusive_before_kafka_is_needed() {
    let line = "confirm scenarios/bugs/moved-isr/regression.trace.ron --kafka nowhere --format json";
    let answer = Folder::with_scenarios().line(line);
    assert_eq!(answer.code, 3);
    assert!(
        answer.stdout.contains(r#""counted":0,"obstacle":{"step":0,"#),
        "{}",
        answer.stdout
    );
}
