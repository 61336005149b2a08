//! Runs notes and scripts with the syntax of Bash. Each program for the cluster becomes a [`Command`].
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
mod stdin;
pub mod terminal;

use std::collections::BTreeMap;
use std::sync::Arc;

use brush_parser::ast::FunctionBody;

use crate::command::{Command, Nodes};
use crate::ids::NodeId;
use crate::scenario::schema::Scenario;
use crate::tools::ToolOutput;
use script::{Script, Stop, Stream};

pub use notes::{Entered, Lines, commands};

/// Shell variables with their values.
type Variables = BTreeMap<String, String>;

/// The container or the host of a broker.
#[derive(Clone)]
struct Place {
    name: String,
    broker: NodeId,
    /// Whether it ends with its broker.
    is_container: bool,
}

/// The place in which a command runs. `None` for other machines.
type Container = Option<Place>;

/// The cluster on which commands run.
pub trait Machine {
    /// Executes a command.
    ///
    /// # Errors
    /// If the command is not modelled, with the reason.
    fn execute(&mut self, command: &Command) -> Result<ToolOutput, String>;

    /// Executes a command of the session, such as `.events`.
    ///
    /// # Errors
    /// If there is no such command.
    fn own(&mut self, words: &[String]) -> Result<ToolOutput, String>;

    /// Returns true if the process of a node runs.
    fn runs(&self, node: NodeId) -> bool;

    /// Returns the time in milliseconds since 1970.
    fn time(&self) -> i64;

    /// Returns new lines for the terminal: those of consumers in the background, and notes about flags.
    fn background(&mut self) -> Vec<String>;
}

/// The output of a line.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Shown {
    /// The lines that the terminal shows.
    pub lines: Vec<String>,
    /// Whether all its commands are modelled.
    pub is_understood: bool,
    /// Whether the line ends its script or the session (`exit`).
    pub is_end: bool,
}

/// A shell: its variables, functions and files, and the nodes of the cluster.
#[derive(Clone)]
pub struct Shell {
    nodes: Nodes,
    /// Reads a file that no line has written.
    read_file: fn(&str) -> Option<String>,
    files: BTreeMap<String, String>,
    variables: Variables,
    functions: BTreeMap<String, Arc<FunctionBody>>,
    aliases: BTreeMap<String, String>,
    arguments: Vec<String>,
    /// The exit status of the last command.
    status: u8,
    /// The shells that are open in containers (`docker exec -it kafka1 bash`) and on hosts (`ssh kafka1`).
    inside: Vec<Container>,
}

impl Shell {
    /// Returns a shell for the nodes of a scenario. `read_file` returns files that no line has written.
    pub fn new(scenario: &Scenario, read_file: fn(&str) -> Option<String>) -> Self {
        Self {
            nodes: Nodes::of(scenario),
            read_file,
            files: BTreeMap::new(),
            variables: Variables::new(),
            functions: BTreeMap::new(),
            aliases: BTreeMap::new(),
            arguments: Vec::new(),
            status: 0,
            inside: Vec::new(),
        }
    }

    /// Runs a command.
    pub fn run(&mut self, entered: &Entered, machine: &mut dyn Machine) -> Shown {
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
        Shown {
            lines: text.lines().map(str::to_owned).collect(),
            is_understood: script.is_understood,
            is_end,
        }
    }

    /// Returns the content of a file.
    fn file(&self, name: &str) -> Result<String, String> {
        let written = self
            .files
            .get(name)
            .or_else(|| self.files.get(name.trim_start_matches("./")));
        let content = written.cloned().or_else(|| (self.read_file)(name));
        content.ok_or_else(|| match name.rsplit('/').next() {
            Some("server.log" | "controller.log" | "state-change.log") => {
                format!("there is no file {name}: `.events` prints what has happened in the cluster")
            }
            _ if name.contains("server") && name.ends_with(".properties") => {
                format!("there is no file {name}: `kafka-configs --describe --all --broker 1` prints the settings")
            }
            _ => format!("there is no file {name}"),
        })
    }

    /// Returns a script that earlier commands have written.
    fn script(&self, name: &str) -> Option<String> {
        let file = name.trim_start_matches("./");
        self.files.get(name).or_else(|| self.files.get(file)).cloned()
    }

    /// Adds text to the end of a file.
    fn append(&mut self, name: &str, text: &str) {
        let name = name.trim_start_matches("./");
        if !self.files.contains_key(name) {
            let before = (self.read_file)(name).unwrap_or_default();
            self.files.insert(name.to_owned(), before);
        }
        if let Some(file) = self.files.get_mut(name) {
            file.push_str(text);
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
