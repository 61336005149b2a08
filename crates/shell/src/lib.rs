//! Runs notes and scripts with the syntax of Bash. Each program for the cluster becomes a [`Command`](sim_tools::command::Command).
//!
//! | module | job |
//! |---|---|
//! | `notes` | finds the commands in scripts, Markdown files and transcripts |
//! | `shown_files` | finds the JSON and properties files that notes show |
//! | `rewrite` | replaces aliases, `systemctl`, `ssh` and `xargs` by the commands that they stand for |
//! | `script` | executes lists, pipes, redirections, loops, conditions and functions |
//! | `expand`, `arithmetic`, `conditions` | the parts of a command line that a shell replaces |
//! | `builtins` | finds the program of a command, and runs the commands of a shell |
//! | `filters`, `awk` | text tools such as `grep` |
//! | `hosts` | lists and signals the processes of brokers |
//! | `programs` | the names of programs that notes contain |
//! | `stdin` | the unread input of a command |
//! | [`terminal`] | executes the commands on a simulated cluster |

mod arithmetic;
mod awk;
mod builtins;
mod conditions;
mod expand;
mod filters;
mod hosts;
mod notes;
mod programs;
mod rewrite;
mod script;
mod shown_files;
mod state;
mod stdin;
pub mod terminal;
mod text_tool;

use script::{Script, Stop, Stream};

pub use notes::{EnteredCommand, Lines, commands};
use state::{Container, Place, Variables};
pub use state::{Machine, Shell};

#[doc(hidden)]
pub use self::ShellOutput as Shown;

#[doc(hidden)]
pub use self::EnteredCommand as Entered;

/// The output of a line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ShellOutput {
    /// The lines that the terminal shows.
    pub lines: Vec<String>,
    /// Whether all its commands are modelled.
    pub is_understood: bool,
    /// Whether the line ends its script or the session (`exit`).
    pub is_end: bool,
}

impl Shell {
    /// Runs a command.
    pub fn run(&mut self, entered: &EnteredCommand, machine: &mut dyn Machine) -> ShellOutput {
        entered.outputs().iter().for_each(|line| self.nodes.learn(line));
        let mut script = Script::new(self, machine);
        script.input = entered.records.clone().map(Into::into);
        let result = match placeholder(&entered.script) {
            Some(name) => Err(Stop::Refused(format!(
                "`{name}` is a placeholder: put your own name there"
            ))),
            None => script.run(&entered.script),
        };
        let is_end = match result {
            Err(Stop::Refused(why)) => {
                script.is_understood = false;
                script.print(Stream::Terminal, format!("sim: {why}\n"));
                false
            }
            Err(Stop::Exit) => true,
            Ok(()) | Err(Stop::Break(_) | Stop::Continue(_) | Stop::Return) => false,
        };
        let text: String = script.printed.into_iter().map(|(_, text)| text).collect();
        ShellOutput {
            lines: text.lines().map(str::to_owned).collect(),
            is_understood: script.is_understood,
            is_end,
        }
    }
}

/// Returns a placeholder such as `<group>`, which a shell takes for redirections.
fn placeholder(script: &str) -> Option<&str> {
    let (at, _) = script.match_indices('<').find(|(at, _)| {
        let (before, rest) = (&script[..*at], &script[at + 1..]);
        let inside = rest.split('>').next().filter(|inside| inside.len() < rest.len());
        let is_name = |inside: &str| {
            let letters = inside
                .chars()
                .all(|letter| letter.is_alphanumeric() || " -_.".contains(letter));
            letters && !inside.is_empty() && inside.trim() == inside
        };
        before.ends_with([' ', '=', ':', ','])
            && inside.is_some_and(is_name)
            && before.matches(['"', '\'']).count() % 2 == 0
    })?;
    let end = script[at..].find('>')?;
    Some(&script[at..=at + end])
}
