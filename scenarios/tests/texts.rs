//! Runs the lines in `texts/*.txt` in a shell, and compares the commands for the cluster and the printed text.
//! `REWRITE=1` writes the results into these files.

use sim_formats::scenario::schema::{Control, Scenario};
use sim_shell::notes::commands;
use sim_shell::{Machine, Shell};
use sim_tools::command::Command;
use sim_tools::command::tools::Tool;
use sim_tools::ids::NodeId;
use sim_tools::tools::output::ToolOutput;

/// A cluster that only lists three topics. It shows each command on the terminal, behind `=>`.
#[derive(Default)]
struct Listener(Vec<String>);

impl Machine for Listener {
    fn execute(&mut self, command: &Command) -> Result<ToolOutput, String> {
        let meaning = match command {
            Command::Tool(call) => match &call.tool {
                Tool::DumpLog(dump) => {
                    let bases: Vec<i64> = dump.segments.iter().map(|segment| segment.file.base).collect();
                    format!("  (segments {bases:?})")
                }
                _ => call.servers.iter().map(|id| format!("  (asks {id})")).collect(),
            },
            Command::Ls(ls) => match &ls.directory.partition {
                Some(partition) => format!("  ({partition} on {})", ls.directory.broker),
                None => format!("  (all of {})", ls.directory.broker),
            },
            _ => String::new(),
        };
        self.0.push(format!("=> {}{meaning}", command.to_string().trim_end()));
        let topics = ["orders", "events-a", "events-b"].map(str::to_owned);
        Ok(match command.to_string().as_str() {
            "kafka-topics --list" => ToolOutput::success(topics.into()),
            _ => ToolOutput::default(),
        })
    }

    fn own(&mut self, words: &[String]) -> Result<ToolOutput, String> {
        self.0.push(format!("=> {}", words.join(" ")));
        Ok(ToolOutput::default())
    }

    fn runs(&self, _: NodeId) -> bool {
        true
    }

    fn time(&self) -> i64 {
        1_600_000_000_000
    }

    fn background(&mut self) -> Vec<String> {
        std::mem::take(&mut self.0)
    }
}

#[test]
fn typed_lines_give_their_commands_and_texts() {
    let scenario = Scenario::new("typed", Control::kraft([101]), 1..=3);
    datadriven::walk(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/texts"), |file| {
        file.run(|case| -> String {
            let (mut shell, mut machine) = (Shell::new(&scenario, |_| None), Listener::default());
            let entered = commands(&case.input, case.directive == "markdown").into_iter();
            let lines = entered.flat_map(|entered| shell.run(&entered, &mut machine).lines);
            lines.map(|line| line + "\n").collect()
        });
    });
}
