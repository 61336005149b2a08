//! Suggests a program in place of an unknown one.

use sim_text::input::spelling::did_you_mean;

/// The programs besides Kafka's tools that notes contain most often.
const PROGRAMS: [&str; 7] = [
    "kafka-server-start",
    "kafka-server-stop",
    "docker",
    "docker-compose",
    "sleep",
    "kill",
    "echo",
];

/// Interpreters and launchers of programs that a simulated cluster cannot run.
const LAUNCHERS: &str = "python python3 java node go cargo mvn gradle ruby perl dotnet npm";

/// Programs that are not modelled, with the way that works instead.
const INSTEAD: [(&str, &str); 11] = [
    (
        "help",
        "enter a command of Kafka such as `kafka-topics --list`, or `docker stop kafka1`",
    ),
    (
        "kafka-metadata-shell",
        "`.events` prints the decisions of the controller",
    ),
    (
        "curl",
        "no server responds here; `sim lag` judges consumers as Burrow does",
    ),
    ("nc telnet", "`netstat -nlp` lists the ports of the running brokers"),
    ("iptables", "`.cut kafka1 kafka2` drops the packets of a link"),
    ("tc", "`.slow kafka1 kafka2 200ms` adds latency to a link"),
    (
        "tree find",
        "`ls kafka-1` lists a log directory, and `ls kafka-1/t-0` a partition",
    ),
    (
        "xxd hexdump strings",
        "`kafka-dump-log --print-data-log --files` prints a segment",
    ),
    ("kafka-replica-verification", "`.logs` prints the logs of all replicas"),
    ("du", "`kafka-log-dirs --describe` prints the size of each replica"),
    ("kafka-acls", "a simulated cluster has no authorizer"),
];

/// The classes behind `kafka-run-class`, with their scripts.
const CLASSES: [(&str, &str); 11] = [
    ("TopicCommand", "kafka-topics"),
    ("ConfigCommand", "kafka-configs"),
    ("ConsumerGroupCommand", "kafka-consumer-groups"),
    ("ReassignPartitionsCommand", "kafka-reassign-partitions"),
    ("ConsoleConsumer", "kafka-console-consumer"),
    ("VerifiableProducer", "kafka-verifiable-producer"),
    ("VerifiableConsumer", "kafka-verifiable-consumer"),
    ("ProducerPerformance", "kafka-producer-perf-test"),
    ("ConsumerPerformance", "kafka-consumer-perf-test"),
    ("GetOffsetShell", "kafka-get-offsets"),
    ("DumpLogSegments", "kafka-dump-log"),
];

/// Returns the script that runs a class of Kafka.
pub(super) fn script_of(class: &str) -> Result<&'static str, String> {
    let found = CLASSES.iter().find(|(name, _)| class.ends_with(name));
    let refusal = || {
        format!(
            "kafka-run-class {class} is not modelled: GetOffsetShell, DumpLogSegments and the classes of some scripts are"
        )
    };
    found.map(|(_, script)| *script).ok_or_else(refusal)
}

/// Describes an unknown program.
pub(super) fn unknown(name: &str, tools: &[&'static str]) -> String {
    let problem = format!("{name} is not modelled");
    if let Some((_, instead)) = INSTEAD
        .iter()
        .find(|(names, _)| names.split(' ').any(|known| known == name))
    {
        return format!("{problem}: {instead}");
    }
    if LAUNCHERS.split(' ').any(|launcher| launcher == name) {
        return format!(
            "{problem}: `kafka-console-producer` writes records here, and `sim serve --kafka` opens a cluster for real programs"
        );
    }
    match nearest(name, tools) {
        Some(meant) => format!("{problem}: did you mean `{meant}`?"),
        None => format!("{problem}: leave it out, or see `.help` for the commands that work"),
    }
}

/// Returns the program with the most similar name, or with the same last word: `kafka-console-groups` is
/// `kafka-consumer-groups`.
fn nearest(name: &str, tools: &[&'static str]) -> Option<&'static str> {
    let programs = || tools.iter().copied().chain(PROGRAMS);
    let similar = did_you_mean(name, programs());
    similar.or_else(|| {
        let last = name.strip_prefix("kafka-")?.rsplit('-').next()?;
        programs().find(|program| program.ends_with(&format!("-{last}")))
    })
}

#[cfg(test)]
mod tests {
    fn unknown(name: &str) -> String {
        super::unknown(name, &Vec::from_iter(crate::command::tools::names()))
    }

    #[test]
    fn the_nearest_program_is_suggested() {
        for (typed, part) in [
            ("kafka-topic", "did you mean `kafka-topics`?"),
            ("kafka-console-groups", "did you mean `kafka-consumer-groups`?"),
            ("dcoker", "did you mean `docker`?"),
            ("help", "`kafka-topics --list`"),
            ("python3", "`kafka-console-producer` writes records here"),
            ("kafka-metadata-shell", "`.events`"),
        ] {
            let said = unknown(typed);
            assert!(said.contains(part), "{said}");
        }
        assert!(unknown("vi").ends_with("see `.help` for the commands that work"));
    }
}
