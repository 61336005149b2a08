//! The output of Kafka's tools for a flag whose value is no number, based on their source.

use sim_tools::command::Words;
use sim_tools::tools::output::ToolOutput;
use sim_tools::tools::{KafkaRelease, Release};

/// Returns the output of a tool that cannot parse a number. It sends no request that changes something.
///
/// Kafka: `TopicCommand.execute`, `ConsumerGroupCommand.run`. Both convert a value only when their action reads it.
pub(crate) fn bad_number(edition: KafkaRelease, words: &Words) -> Option<ToolOutput> {
    match words.program.as_str() {
        "kafka-topics" if words.has("--create") || words.has("--alter") => {
            let (message, mut stderr) = first_failure::<i32>(words, ["partitions", "replication-factor"])?;
            let logger = if edition.release() >= Release::V3_7 {
                "org.apache.kafka.tools.TopicCommand"
            } else {
                "kafka.admin.TopicCommand$"
            };
            stderr[0].insert_str(0, "ERROR ");
            stderr.push(format!(" ({logger})"));
            let stdout = vec![format!("Error while executing topic command : {message}")];
            Some(ToolOutput::failure(stdout, stderr))
        }
        "kafka-consumer-groups" if words.has("--reset-offsets") => {
            let (message, stderr) = first_failure::<i64>(words, ["to-offset", "shift-by"])?;
            let error = format!("Error: Executing consumer group command failed due to {message}");
            Some(ToolOutput {
                stdout: vec![String::new(), error],
                stderr,
                exit_code: 0,
            })
        }
        _ => None,
    }
}

/// Returns the message and the exceptions of the first of these options whose value is no `N`.
fn first_failure<N: std::str::FromStr>(words: &Words, options: [&str; 2]) -> Option<(String, Vec<String>)> {
    options.into_iter().find_map(|option| {
        let value = words.flag(&format!("--{option}"))?;
        // Another flag in place of the value is a different mistake.
        if value.parse::<N>().is_ok() || value.starts_with("--") {
            return None;
        }
        let message = format!("Cannot parse argument '{value}' of option {option}");
        let cause = format!("java.lang.NumberFormatException: For input string: \"{value}\"");
        let exceptions = vec![
            format!("joptsimple.OptionArgumentConversionException: {message}"),
            format!("Caused by: joptsimple.internal.ReflectionException: {cause}"),
            format!("Caused by: {cause}"),
        ];
        Some((message, exceptions))
    })
}
