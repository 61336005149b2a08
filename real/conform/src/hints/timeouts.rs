//! The times at which a coordinator aborts expired transactions. It checks at an interval that begins while its broker starts.

use std::collections::BTreeMap;

use sim_core::Span;
use sim_formats::recording::{Block, Content};
use sim_tools::command::client::ClientCommand;
use sim_tools::command::process::{ProcessChange, ProcessCommand};
use sim_tools::ids::NodeId;

use crate::cells::node_of;

/// The usual time from the start of a coordinator until its broker reports that it is up.
const LAST_STARTUP: Span = Span::from_s(1);
/// The time from a check until the markers are written.
const MARKERS: Span = Span::from_ms(100);

/// The evidence of a recording about these checks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Checks {
    /// The times at which the coordinator of each broker started.
    starts: BTreeMap<NodeId, Vec<Span>>,
    /// The times at which a producer was refused, or a tool showed an aborted transaction.
    aborted: Vec<Span>,
}

impl Checks {
    pub(super) fn of(blocks: &[Block]) -> Self {
        let mut checks = Self::default();
        for (at, block) in blocks.iter().enumerate() {
            match &block.content {
                Content::Process(ProcessCommand::Change(ProcessChange::Start, processes, _)) => {
                    let up = blocks[at..]
                        .iter()
                        .map(|later| later.at)
                        .find(|later| *later > block.at);
                    let start = up.unwrap_or_default().saturating_sub(LAST_STARTUP).max(block.at);
                    for id in processes.iter().filter_map(node_of) {
                        checks.starts.entry(id).or_default().push(start);
                    }
                }
                Content::Client(run) if matches!(run.action(), Some(ClientCommand::Transact(..))) => {
                    checks
                        .aborted
                        .extend(run.result.iter().filter(|result| *result != "ok").map(|_| block.at));
                }
                Content::Command(tool) if tool.stdout.iter().any(|line| line.contains("CompleteAbort")) => {
                    checks.aborted.push(block.at);
                }
                _ => {}
            }
        }
        checks
    }

    /// Returns the first check of a broker from `due` on. It is earlier than estimated if the recording shows an abort before.
    pub(super) fn next(&self, broker: NodeId, due: Span, interval: Span) -> Option<Span> {
        let start = *self.starts.get(&broker)?.iter().rfind(|start| **start <= due)?;
        let estimate = start + interval * due.saturating_sub(start).as_us().div_ceil(interval.as_us());
        let shown = self
            .aborted
            .iter()
            .map(|at| at.saturating_sub(MARKERS))
            .find(|at| *at >= due);
        Some(shown.map_or(estimate, |shown| shown.min(estimate)))
    }
}
