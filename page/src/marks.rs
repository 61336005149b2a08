//! The labels of faults and commands on the time axis.

use models::terms::tiered::StoreHealth;
use scenarios::lab::Words;
use serde::Serialize;
use sim_cluster::timeline::{Process, Timeline};
use sim_tools::command::Command;
use sim_tools::command::process::{LinkChange, ProcessChange, ProcessCommand};
use sim_tools::deployment::Process as Named;

use crate::orders::SEND;
use crate::words::{join, say, verbatim};

/// The effect of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Kind {
    Fault,
    Repair,
    Command,
}

/// A short label.
#[derive(Clone, Debug, Serialize)]
pub struct Mark {
    pub kind: Kind,
    pub text: Words,
}

impl Mark {
    /// Returns the label of a step that has executed these commands.
    pub fn of_step(commands: &[Command], line: &str) -> Self {
        if let [SEND, _, value] = line.split_whitespace().collect::<Vec<_>>()[..] {
            let (kind, text) = (Kind::Command, say!("write {value}", "{value} 쓰기"));
            return Self { kind, text };
        }
        let known: Option<Vec<Self>> = commands.iter().map(Self::of_command).collect();
        match known.as_deref() {
            Some([only]) => only.clone(),
            Some(all @ [first, ..]) => {
                let named = all.iter().take(2).map(|mark| mark.text.clone());
                let more = (all.len() > 2).then(|| verbatim("…"));
                Self {
                    kind: first.kind,
                    text: join(named.chain(more), ", "),
                }
            }
            Some([]) | None => {
                let program = line.split_whitespace().find(|word| *word != "$").unwrap_or_default();
                let name = program.rsplit('/').next().unwrap_or_default();
                Self {
                    kind: Kind::Command,
                    text: verbatim(name.chars().take(24).collect::<String>()),
                }
            }
        }
    }

    fn of_command(command: &Command) -> Option<Self> {
        let Command::Process(command) = command else {
            return None;
        };
        let (kind, text) = match command {
            ProcessCommand::Change(change, processes, _) => {
                let name = |process: &Named| match process {
                    // Number 0 stands for any server.
                    Named::ZooKeeper(0) => "ZooKeeper".to_owned(),
                    Named::ZooKeeper(_) | Named::Node(_) => process.to_string(),
                };
                let ids: Vec<String> = processes.iter().map(name).collect();
                return Some(Self::of_change(*change, &ids.join(", ")));
            }
            ProcessCommand::PowerAll => (Kind::Fault, say!("power off all", "모두 정전")),
            ProcessCommand::Link(LinkChange::Cut | LinkChange::CutOneWay, one, other) => {
                (Kind::Fault, say!("cut {one}–{other}", "{one}–{other} 끊기"))
            }
            ProcessCommand::Link(LinkChange::Heal, one, other) => {
                (Kind::Repair, say!("heal {one}–{other}", "{one}–{other} 잇기"))
            }
            ProcessCommand::Links(LinkChange::Heal, id) => (Kind::Repair, say!("heal {id}", "{id} 잇기")),
            ProcessCommand::Between(LinkChange::Heal, ..) | ProcessCommand::Store(StoreHealth::Up) => {
                (Kind::Repair, verbatim(command))
            }
            ProcessCommand::HealAll => (Kind::Repair, say!("heal all", "모두 잇기")),
            other => (Kind::Fault, verbatim(other)),
        };
        Some(Self { kind, text })
    }

    fn of_change(change: ProcessChange, ids: &str) -> Self {
        let (kind, text) = match change {
            ProcessChange::Start => (Kind::Repair, say!("start {ids}", "{ids} 시작")),
            ProcessChange::Resume => (Kind::Repair, say!("resume {ids}", "{ids} 재개")),
            ProcessChange::Stop => (Kind::Fault, say!("stop {ids}", "{ids} 정상 종료")),
            ProcessChange::Kill => (Kind::Fault, say!("crash {ids}", "{ids} 비정상 종료")),
            ProcessChange::PowerLoss => (Kind::Fault, say!("power off {ids}", "{ids} 정전")),
            ProcessChange::Pause => (Kind::Fault, say!("pause {ids}", "{ids} 일시 정지")),
            ProcessChange::Wipe => (Kind::Fault, say!("wipe {ids}", "{ids} 디스크 삭제")),
        };
        Self { kind, text }
    }

    /// Returns the changes of the processes of a film up to a time, for a run without steps: a script, or a live cluster.
    pub fn of_film(film: &Timeline, until: u64) -> Vec<(u64, Self)> {
        let mut marks = Vec::new();
        for (id, node) in &film.nodes {
            for pair in node.until(until).windows(2) {
                let change = change(pair[0].1.process, pair[1].1.process);
                marks.extend(change.map(|change| (pair[1].0, Self::of_change(change, &id.to_string()))));
            }
        }
        marks.sort_by_key(|(at, _)| *at);
        marks
    }
}

/// Returns the change that an operator or a fault has made between two states of a process.
pub fn change(before: Process, after: Process) -> Option<ProcessChange> {
    match (before, after) {
        _ if before == after => None,
        (_, Process::Killed) => Some(ProcessChange::Kill),
        (_, Process::PoweredOff) => Some(ProcessChange::PowerLoss),
        (_, Process::Wiped) => Some(ProcessChange::Wipe),
        (_, Process::Paused) => Some(ProcessChange::Pause),
        (Process::Stopping, _) | (_, Process::Down) => None,
        (Process::Paused, _) => Some(ProcessChange::Resume),
        (_, Process::Stopping | Process::Stopped) => Some(ProcessChange::Stop),
        (_, Process::Starting | Process::Up) => before.has_ended().then_some(ProcessChange::Start),
    }
}
