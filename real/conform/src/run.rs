//! Performs the steps of a recording at their times, and compares the results.
//!
//! Each step waits for the response to the last request, as the script of the experiment did. If a response is later than in the
//! recording, all later steps are delayed by the same time.

mod clients;
mod disk_memory;
mod disks;
mod members;
mod readings;
mod tools;

use std::collections::BTreeMap;

use sim_cluster::{Goal, NotModelled, Reply, SentRecords, Ticket};
use sim_core::Span;
use sim_formats::preset::Preset;
use sim_formats::recording::{Block, ClientRun, Content, Disk, Exit, Head, Observed, Recording, ToolRun};
use sim_tools::command::ProduceResult;
use sim_tools::command::process::{ProcessChange, ProcessCommand};
use sim_tools::deployment::Process;

use super::cells::{Kind, Kinds, Thing, node_of};
use super::disk_rows::has_disk_lines;
use super::recorded::{all_rows, outlast_next_step};
use super::report::{Difference, FileReport, NotCompared};
use super::simulated::{RecordedCluster, SimulatedCluster};
use super::tally::{Tally, Touched};

/// The time after which a tool is killed.
const TOOL_PATIENCE: Span = Span::from_s(90);
/// The time to wait for the response to an order, or to a record that the recording shows as answered.
const CLIENT_PATIENCE: Span = Span::from_s(5);
/// The maximum time to wait for the end of a stopped process.
const STOP_PATIENCE: Span = Span::from_s(60);
/// The maximum delay of the next step while a process starts.
const START_PATIENCE: Span = Span::from_s(1);
/// The maximum time to wait for a process to start. Its old session may keep it from registering for longer.
const START_TIMEOUT: Span = Span::from_s(3);

/// Repeats a recording on a new cluster, and compares the cells of these kinds.
pub fn conform(file: &str, recording: &Recording, only: &Kinds, cluster: &mut SimulatedCluster<'_>) -> FileReport {
    let tally = Tally::new(only.clone());
    let mut run = Run {
        recording,
        cluster: RecordedCluster(cluster),
        tally,
        late: Span::ZERO,
        pending: None,
        background: Vec::new(),
        lingering: Vec::new(),
        jobs: BTreeMap::new(),
        is_about_disks: has_disk_lines(recording),
        disks: disk_memory::DiskMemory::default(),
    };
    // The first call starts the collection.
    run.cluster.applications_mut().callbacks();
    let blocks = &recording.blocks;
    let mut i = 0;
    while i < blocks.len() {
        let group = group_len(&blocks[i..]);
        run.step(&blocks[i..i + group]);
        i += group;
    }
    run.compare_running_jobs();
    run.compare_changes();
    run.compare_calls();
    let choices = run.cluster.choices();
    report(file, &recording.head, run.tally, choices)
}

/// Returns the report on a recording whose cluster is not modelled. Every cell is different.
pub fn not_modelled(file: &str, recording: &Recording, only: &Kinds, why: &str) -> FileReport {
    let mut tally = Tally::new(only.clone());
    tally.refuse(2, why, all_rows(recording), &Touched::Nothing);
    report(file, &recording.head, tally, 0)
}

/// Returns the number of cells of each kind in a recording.
pub fn cells(recording: &Recording) -> BTreeMap<Kind, usize> {
    let mut counts = BTreeMap::new();
    for row in all_rows(recording) {
        *counts.entry(row.kind).or_default() += row.counted().count();
    }
    counts
}

fn report(file: &str, head: &Head, tally: Tally, choices: usize) -> FileReport {
    let Tally {
        cells,
        equal,
        mut differ,
        mut not_understood,
        skipped: mut not_compared,
        losses,
        ..
    } = tally;
    differ.sort_by_key(|d: &Difference| d.line);
    not_understood.sort_by_key(|n| n.line);
    let unknown = differ.iter().filter(|cell| cell.got.is_none());
    not_compared.extend(unknown.map(|cell| NotCompared {
        line: cell.line,
        what: cell.what.clone(),
    }));
    not_compared.sort_by_key(|field| field.line);
    let preset = Preset::of(head);
    FileReport {
        file: file.to_owned(),
        note: preset.as_ref().and_then(|p| p.note(head)),
        preset: preset.map_or("not modelled", |p| p.name).to_owned(),
        cells,
        equal,
        differ,
        not_understood,
        choices,
        not_compared,
        losses,
    }
}

/// Returns the number of blocks that form one reading: segments of one log, metadata records, or log lines of one node.
fn group_len(blocks: &[Block]) -> usize {
    let same = |other: &Block| match (&blocks[0].content, &other.content) {
        (
            Content::Disk(Disk::Log { node, partition, .. }),
            Content::Disk(Disk::Log {
                node: n, partition: p, ..
            }),
        ) => (node, partition) == (n, p),
        (Content::Disk(Disk::Metadata(_)), Content::Disk(Disk::Metadata(_))) => true,
        (Content::LogLine { node, .. }, Content::LogLine { node: n, .. }) => node == n,
        _ => false,
    };
    1 + blocks[1..].iter().take_while(|b| same(b)).count()
}

/// The condition for the next step.
struct Pending<'a> {
    line: usize,
    begun: Span,
    what: Awaited<'a>,
}

/// A request in progress, or processes that start or stop.
enum Awaited<'a> {
    Command { command: &'a ToolRun, ticket: Ticket },
    Client { run: &'a ClientRun, sent: SentRecords },
    Up(Vec<Process>),
    Ended(Vec<Process>),
}

/// The repetition of a recording.
struct Run<'a, 'c, 'b> {
    recording: &'a Recording,
    cluster: RecordedCluster<'c, 'b>,
    tally: Tally,
    /// The current delay of the steps.
    late: Span,
    pending: Option<Pending<'a>>,
    /// Records in the background. Their responses are compared later.
    background: Vec<(&'a ClientRun, Ticket)>,
    /// Stopped processes that ended only after the next step in the recording.
    lingering: Vec<Process>,
    /// Tools in the background with their lines, by the numbers of their jobs. Their output is compared when they end.
    jobs: BTreeMap<u32, (usize, &'a ToolRun)>,
    /// Whether the recording is about damaged disks. Such a recording is an excerpt, and leaves more free.
    is_about_disks: bool,
    disks: disk_memory::DiskMemory,
}

impl<'a> Run<'a, '_, '_> {
    /// Performs one step: a block, or the blocks of one reading.
    fn step(&mut self, group: &'a [Block]) {
        let block = &group[0];
        match &block.content {
            Content::Observed(Observed::Ended(process)) if self.lingering.contains(process) => {
                self.lingering.retain(|other| other != process);
                return self.wait_for(block, Awaited::Ended(vec![*process]));
            }
            Content::Observed(Observed::StillRuns(Process::Node(node))) if self.is_about_disks => {
                self.settle(block.at);
                return self.compare_still_running(block.line, *node);
            }
            Content::Observed(Observed::StillRuns(process)) => {
                return self.tally.skip(
                    block.line,
                    Kind::Change,
                    format!("whether process {process} still runs"),
                );
            }
            Content::DiskLine(content) => return self.disk_line(block, content),
            Content::Remark(_) | Content::Observed(_) => return,
            Content::Unparsed { text, why } => return self.unparsed(block, text, why),
            _ => {}
        }
        self.settle(block.at);
        match &block.content {
            Content::Process(ProcessCommand::Change(change, processes, rest)) if self.is_about_disks => {
                let processes = self.follow_processes(block.line, *change, processes);
                self.change(block, &ProcessCommand::Change(*change, processes.clone(), rest.clone()));
                if *change == ProcessChange::Start {
                    self.note_loaded_logs(&processes);
                }
            }
            Content::Process(command) => self.change(block, command),
            Content::Relabel { node, from, to } => self.cluster.relabel(*node, from, to),
            Content::Command(command) => self.command(block, command),
            Content::Client(run) => self.client(block, run),
            Content::Disk(disk) => self.reading(group, disk),
            Content::LogLine { node, .. } => self.log_lines(group, *node),
            Content::End => self.report_unexpected_ends(block.line),
            Content::Remark(_) | Content::Observed(_) | Content::Unparsed { .. } | Content::DiskLine(_) => {}
        }
    }

    /// Runs until the time of the next step, and until the last step is over.
    fn settle(&mut self, at: Span) {
        let due = at + self.late;
        self.cluster.advance_to(due);
        if let Some(Pending { line, begun, what }) = self.pending.take() {
            match what {
                Awaited::Up(processes) => {
                    let limit = (due + START_PATIENCE).min(begun + START_TIMEOUT);
                    let brokers = self.cluster.brokers_among(&processes);
                    self.cluster.run_until(&Goal::Up(brokers), limit);
                }
                Awaited::Ended(processes) => {
                    let brokers = self.cluster.brokers_among(&processes);
                    self.cluster.run_until(&Goal::Down(brokers), begun + STOP_PATIENCE);
                }
                Awaited::Command { command, ticket } => {
                    let patience = if command.exit == Exit::Timeout {
                        due
                    } else {
                        begun + TOOL_PATIENCE
                    };
                    let reply = self.reply(ticket, patience);
                    self.compare_command(line, command, reply);
                }
                Awaited::Client { run, sent } => {
                    let has_none = run.result == [ProduceResult::NoAnswer.to_string()];
                    self.compare_replies(line, run, &sent, if has_none { due } else { begun + sent.timeout });
                }
            }
        }
        self.compare_ended_jobs();
        self.late = self.cluster.time().saturating_sub(at);
    }

    /// Waits for a response, at most until `limit`.
    fn reply(&mut self, ticket: Ticket, limit: Span) -> Option<Reply> {
        self.cluster.run_until(&Goal::Replied(ticket), limit);
        self.cluster.replies().get(ticket).cloned()
    }

    fn change(&mut self, block: &Block, command: &ProcessCommand) {
        if let Err(NotModelled(why)) = self.cluster.act(command) {
            return self.tally.refuse(block.line, why, Vec::new(), &touched_by(command));
        }
        let ProcessCommand::Change(change, processes, _) = command else {
            return;
        };
        let what = match change {
            ProcessChange::Stop if outlast_next_step(self.recording, block.line, processes) => {
                return self.lingering.extend(processes);
            }
            ProcessChange::Start => Awaited::Up(processes.clone()),
            ProcessChange::Stop | ProcessChange::Kill | ProcessChange::PowerLoss => Awaited::Ended(processes.clone()),
            ProcessChange::Pause | ProcessChange::Resume | ProcessChange::Wipe => return,
        };
        self.wait_for(block, what);
    }

    fn wait_for(&mut self, block: &Block, what: Awaited<'a>) {
        self.pending = Some(Pending {
            line: block.line,
            begun: self.cluster.time(),
            what,
        });
    }
}

/// Returns the parts of the cluster that a command changes.
fn touched_by(command: &ProcessCommand) -> Touched {
    let node = |process: &Process| node_of(process).map(Thing::Node);
    let things: Option<Vec<Thing>> = match command {
        ProcessCommand::Change(_, processes, _) => processes.iter().map(node).collect(),
        ProcessCommand::Link(_, from, to) => Some(vec![Thing::Node(*from), Thing::Node(*to)]),
        _ => None,
    };
    things.map_or(Touched::Everything, Touched::Things)
}
