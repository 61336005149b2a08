//! Decides whether the output of a command can be compared, and in which syntax.

use sim_tools::command::program_name;
use sim_tools::command::tools::ToolCall;

use crate::verify::items::Syntax;
use crate::verify::run::{Ending, Step};

const LOG: &str = "it is the log of a process";
const MACHINE: &str = "it describes the author's machine";
const TIMING: &str = "it depends on timing and on random elections";

/// Words of a command whose output no other cluster repeats, with the reason.
const NOT_REPEATABLE: [(&str, &str); 4] = [
    ("kafka-server-start zookeeper-server-start journalctl", LOG),
    ("ps jps pgrep netstat ss lsof date du kafka-log-dirs systemctl", MACHINE),
    (
        "kafka-metadata-quorum kafka-consumer-perf-test controller controller_epoch",
        TIMING,
    ),
    ("--help --version", "the simulator has its own text"),
];

/// Returns the syntax of the output of a step, or the reason why it cannot be compared.
pub(crate) fn syntax(step: &Step<'_>) -> Result<Syntax, &'static str> {
    match step.ending {
        Ending::Refused(_) => return Err("its command was refused"),
        Ending::LeftOut => return Err("its command stands behind `exit`"),
        Ending::Ran if step.is_source => return Err("a topic was created from it"),
        Ending::Ran => {}
    }
    let script = step.command.script();
    let words = script.split(" #").next().unwrap_or_default().split_whitespace();
    let (words, calls): (Vec<&str>, _) = (words.map(program_name).collect(), &step.effects.calls);
    // The other words of a tool are names of topics and groups.
    let is_program = |name: &str| {
        if calls.is_empty() || name.starts_with("--") {
            words.contains(&name)
        } else {
            calls.iter().any(|call| call.words.program == name)
        }
    };
    if let Some((_, reason)) = NOT_REPEATABLE
        .iter()
        .find(|(names, _)| names.split(' ').any(is_program))
    {
        return Err(reason);
    }
    let reads_records = ["kcat", "kafkacat"].iter().any(|name| words.contains(name)) && !words.contains(&"-L");
    if reads_records || step.consumer().is_some() {
        return Ok(Syntax::Records);
    }
    let lists_files = ["ls", "ll", "dir"].into_iter().any(is_program) && !script.contains(" /brokers");
    if !calls.is_empty() {
        Ok(Syntax::Tool)
    } else if is_program("logs") || script.contains(".log") {
        Err(LOG)
    } else if lists_files || (is_program("kubectl") && is_program("get")) {
        Err(MACHINE)
    } else if step.output.is_empty() {
        Err("the simulator prints nothing for this command")
    } else {
        Ok(Syntax::Tool)
    }
}

/// Returns true if a step has changed something without an error, so that it prints no table.
pub(crate) fn only_changes(step: &Step<'_>) -> bool {
    let changes = |call: &ToolCall| {
        call.words.program == "kafka-console-producer"
            || ["--create", "--alter", "--delete"]
                .iter()
                .any(|flag| call.words.has(flag))
    };
    !step.effects.has_failed && step.effects.calls.iter().all(changes)
}
