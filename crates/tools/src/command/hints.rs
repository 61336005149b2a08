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
const INSTEAD: [(&str, &str); 15] = [
    (
        "help",
        "enter a command of Kafka such as `kafka-topics --list`, or `docker stop kafka1`",
    ),
    (
        "kafka-producer-perf-test",
        "`kafka-verifiable-producer --topic T --max-messages N` writes many records",
    ),
    (
        "kafka-consumer-perf-test",
        "`kafka-console-consumer --topic T --from-beginning` reads all records",
    ),
    (
        "kafka-preferred-replica-election",
        "use `kafka-leader-election --election-type preferred --all-topic-partitions`",
    ),
    (
        "kafka-broker-api-versions",
        "`kafka-features describe` shows the release, and `jps` the running brokers",
    ),
    (
        "kafka-cluster",
        "`kafka-storage random-uuid` prints the id of the cluster",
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
    (
        "tree find",
        "`ls kafka-1` lists a log directory, and `ls kafka-1/t-0` a partition",
    ),
    (
        "xxd hexdump strings",
        "`kafka-dump-log --print-data-log --files` prints a segment",
    ),
    ("kafka-replica-verification", "`.logs` prints the logs of all replicas"),
    (
        "kcat kafkacat",
        "use Kafka's tools here, or `sim serve --kafka` for real programs",
    ),
    ("du", "`kafka-log-dirs --describe` prints the size of each replica"),
    ("kafka-acls", "a simulated cluster has no authorizer"),
];

/// The classes behind `kafka-run-class`, with their scripts.
const CLASSES: [(&str, &str); 2] = [
    ("GetOffsetShell", "kafka-get-offsets"),
    ("DumpLogSegments", "kafka-dump-log"),
];

/// Returns the script that runs a class of Kafka.
pub(super) fn script_of(class: &str) -> Result<&'static str, String> {
    let found = CLASSES.iter().find(|(name, _)| class.ends_with(name));
    let refusal = || format!("kafka-run-class {class} is not modelled: GetOffsetShell and DumpLogSegments are");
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
    let similar = similar.and_then(|found| programs().find(|program| *program == found));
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
            ("kafka-producer-perf-test", "`kafka-verifiable-producer"),
        ] {
            let said = unknown(typed);
            assert!(said.contains(part), "{said}");
        }
        assert!(unknown("vi").ends_with("see `.help` for the commands that work"));
    }
}
