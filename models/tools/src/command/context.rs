//! The names and the files that the words of a command can refer to.

use super::names::Nodes;
use crate::ids::NodeId;

/// Returns the content of a file, or the reason why there is none.
pub type ReadFile<'c> = &'c dyn Fn(&str) -> Result<String, String>;

/// The surroundings of a line.
#[derive(Clone, Copy)]
pub struct Context<'c> {
    /// The nodes that names and addresses can mean.
    pub nodes: &'c Nodes,
    /// The broker in whose container the command runs.
    pub container: Option<NodeId>,
    /// The comment behind the command. It may name a broker.
    pub comment: &'c str,
    /// Reads a file that is not among the inputs of the command.
    pub read_file: ReadFile<'c>,
}

impl<'c> Context<'c> {
    /// Returns the surroundings of a line without a shell.
    pub fn of(nodes: &'c Nodes) -> Self {
        Self {
            nodes,
            container: None,
            comment: "",
            read_file: &|name| Err(format!("there is no file {name}")),
        }
    }
}
