//! The processes of a cluster and the links between them.

use std::collections::BTreeSet;

use models::broker::Stage;
use models::control::kraft::quorum::Roster;
use models::state::slots::{Slot, Value, lanes_between};
use models::terms::actions::Event;
use models::terms::ids::{BrokerId, ControllerId, Node};
use sim_core::{Action, Span};
use sim_tools::command::process::{DiskChange, LinkChange, Process as Named, ProcessChange, ProcessCommand};
use sim_tools::tools::ToolOutput;

use super::Cluster;
use super::driver::Guide;
use super::execute::NotModelled;
use super::state::{links, tree};

/// The maximum time for which a restart waits for the end of a process.
const STOP_MAX: Span = Span::from_s(600);
/// The interval at which it looks.
const STOP_CHECK: Span = Span::from_ms(100);

/// A process that can start and stop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Process {
    /// A broker. It may be a controller too.
    Broker(BrokerId),
    /// A controller of a quorum that is not a broker.
    Controller(ControllerId),
}

impl Process {
    /// Returns the event of the model for a change.
    pub(crate) fn event(self, change: ProcessChange) -> Event {
        match (self, change) {
            (Self::Broker(id), ProcessChange::Start) => Event::Start(id),
            (Self::Broker(id), ProcessChange::Stop) => Event::Stop(id),
            (Self::Broker(id), ProcessChange::Kill) => Event::Kill(id),
            (Self::Broker(id), ProcessChange::PowerLoss) => Event::Power(id),
            (Self::Broker(id), ProcessChange::Pause) => Event::Pause(id),
            (Self::Broker(id), ProcessChange::Resume) => Event::Resume(id),
            (Self::Broker(id), ProcessChange::Wipe) => Event::Wipe(id),
            (Self::Controller(id), ProcessChange::Start) => Event::StartController(id),
            (Self::Controller(id), ProcessChange::Stop) => Event::StopController(id),
            (Self::Controller(id), ProcessChange::Kill) => Event::KillController(id),
            (Self::Controller(id), ProcessChange::PowerLoss) => Event::PowerController(id),
            (Self::Controller(id), ProcessChange::Pause) => Event::PauseController(id),
            (Self::Controller(id), ProcessChange::Resume) => Event::ResumeController(id),
            (Self::Controller(id), ProcessChange::Wipe) => Event::WipeController(id),
        }
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Returns the process with this id. A controller without a quorum has none: it never fails.
    pub(crate) fn process(&self, id: u32) -> Option<Process> {
        let config = self.timed.world.config();
        if config.broker_ids().any(|broker| broker == BrokerId(id)) {
            return Some(Process::Broker(BrokerId(id)));
        }
        let mut separate = config.quorum.iter().flat_map(Roster::separate);
        let is_one = separate.any(|(_, controller)| controller == ControllerId(id));
        is_one.then_some(Process::Controller(ControllerId(id)))
    }

    /// Returns true if a stopped process still runs.
    pub(crate) fn is_ending(&self, process: Process) -> bool {
        match process {
            Process::Broker(id) => matches!(self.life(id).stage, Stage::Stopping | Stage::Leaving(_)),
            Process::Controller(id) => {
                let member = self.timed.world.config().roster().controller(id);
                match self.timed.world.get(Slot::RaftManager(member)) {
                    Value::RaftManager(manager) => manager.is_leaving(),
                    other => panic!("the slot of a member holds {other:?}"),
                }
            }
        }
    }

    /// Returns the end of a link with this id. Every other id is the control plane.
    pub fn node(&self, id: u32) -> Node {
        match self.process(id) {
            Some(Process::Broker(id)) => Node::Broker(id),
            Some(Process::Controller(id)) => Node::Voter(id),
            None => self.timed.world.config().keeper(),
        }
    }

    /// Returns the events of the model that a command causes now. A slow link has none, and a restart only its stops.
    pub fn happenings(&self, command: &ProcessCommand) -> Vec<Event> {
        let config = self.timed.world.config();
        let of_all = |change, processes: &[Named]| {
            let one = |process: &Named| match process {
                Named::Node(id) => Some(self.process(id.0)?.event(change)),
                Named::ZooKeeper(number) => self.server_event(change, *number),
            };
            processes.iter().filter_map(one).collect()
        };
        match command {
            ProcessCommand::Change(change, processes, _) => of_all(*change, processes),
            ProcessCommand::Restart(processes, _) => of_all(ProcessChange::Stop, processes),
            ProcessCommand::PowerAll => vec![Event::PowerAll],
            ProcessCommand::Disk(_, id) if !config.broker_ids().any(|broker| broker == *id) => Vec::new(),
            ProcessCommand::Disk(DiskChange::Fail, id) => vec![Event::FailDisk(*id)],
            ProcessCommand::Disk(DiskChange::Full, id) => vec![Event::FillDisk(*id)],
            ProcessCommand::Disk(DiskChange::Stall, id) => vec![Event::Stall(*id)],
            ProcessCommand::Disk(DiskChange::Resume, id) => vec![Event::Unstall(*id)],
            ProcessCommand::Link(change, from, to) => match (change, self.node(from.0), self.node(to.0)) {
                (LinkChange::Cut, from, to) => vec![Event::Cut(from, to)],
                (LinkChange::CutOneWay, from, to) => vec![Event::CutOneWay(from, to)],
                (LinkChange::Heal, from, to) => vec![Event::Heal(from.min(to), from.max(to))],
                (LinkChange::Reset, from, to) => {
                    let lanes = lanes_between(config, from, to);
                    lanes.map(|(from, to, lane)| Event::Reset(from, to, lane)).collect()
                }
                (LinkChange::Slow(_), ..) => Vec::new(),
            },
            ProcessCommand::Links(change, id) => {
                let controllers = config
                    .quorum
                    .iter()
                    .flat_map(Roster::separate)
                    .map(|(_, id)| Node::Voter(id));
                let keeper = Some(config.keeper()).filter(|_| !config.has_quorum());
                let (own, all) = (
                    self.node(id.0),
                    config.broker_ids().map(Node::Broker).chain(controllers),
                );
                let event = |other: Node| match change {
                    LinkChange::Heal => Event::Heal(own.min(other), own.max(other)),
                    _ => Event::Cut(own, other),
                };
                all.chain(keeper).filter(|other| *other != own).map(event).collect()
            }
            ProcessCommand::HealAll => {
                let cut = links(&self.timed.world).cut().iter();
                let pairs: BTreeSet<(Node, Node)> = cut.map(|(from, to)| (*from.min(to), *from.max(to))).collect();
                pairs.into_iter().map(|(one, other)| Event::Heal(one, other)).collect()
            }
            ProcessCommand::Snapshot(id) => {
                let owner = |(roster, process): (&Roster, Process)| match process {
                    Process::Broker(id) => roster.node(roster.host(id)),
                    Process::Controller(id) => Node::Voter(id),
                };
                let member = config.quorum.as_ref().zip(self.process(id.0));
                member.map(owner).map(Event::Snapshot).into_iter().collect()
            }
        }
    }

    /// Returns the event that starts or ends a server of ZooKeeper. Number 0 ends the leader, or starts the first one that is down.
    fn server_event(&self, change: ProcessChange, number: u32) -> Option<Event> {
        let (world, starts) = (&self.timed.world, change == ProcessChange::Start);
        if !starts && !matches!(change, ProcessChange::Stop | ProcessChange::Kill) {
            return None;
        }
        if world.config().ensemble.is_none() {
            let down = tree(world)?.servers_down;
            return Some(match starts {
                true => Event::StartServer(down.saturating_sub(1)),
                false => Event::KillServer(down + 1),
            });
        }
        let servers = world
            .config()
            .servers()
            .filter(|id| [0, u32::from(id.0)].contains(&number));
        let possible = servers.filter_map(|id| match world.get(Slot::ZkServer(id)) {
            Value::ZkServer(server) if server.member.is_up() != starts => Some((!server.leads(), id)),
            _ => None,
        });
        let (_, id) = possible.min()?;
        Some(if starts {
            Event::StartZooKeeper(id)
        } else {
            Event::KillZooKeeper(id)
        })
    }

    /// Executes a command for processes, disks or links.
    pub(super) fn change_processes(&mut self, command: &ProcessCommand) -> Result<ToolOutput, NotModelled> {
        match command {
            ProcessCommand::Change(change, processes, names) => return self.change_each(*change, processes, names),
            ProcessCommand::Restart(processes, names) => {
                drop(self.change_each(ProcessChange::Stop, processes, &[String::new()])?);
                let limit = self.now() + STOP_MAX;
                let runs = |cluster: &Self, process: &Named| matches!(process, Named::Node(id) if cluster.runs(*id));
                while self.now() < limit && processes.iter().any(|process| runs(self, process)) {
                    self.wait(STOP_CHECK);
                }
                return self.change_each(ProcessChange::Start, processes, names);
            }
            ProcessCommand::Link(LinkChange::Slow(by), from, to) => {
                self.slow_link(self.node(from.0), self.node(to.0), (*by).min(sim_formats::build::NEVER))
            }
            ProcessCommand::Link(LinkChange::Reset, ..) | ProcessCommand::Links(..) | ProcessCommand::HealAll => {
                for event in self.happenings(command) {
                    self.happen(event);
                }
            }
            ProcessCommand::PowerAll
            | ProcessCommand::Disk(..)
            | ProcessCommand::Link(..)
            | ProcessCommand::Snapshot(_) => {
                if !self.happenings(command).pop().is_some_and(|event| self.happen(event)) {
                    return Err(NotModelled(format!("`{command}` is not possible now")));
                }
            }
        }
        self.disturb();
        Ok(ToolOutput::default())
    }

    /// Changes processes one after the other. As with Docker, a process may have the wanted state already.
    fn change_each(
        &mut self,
        change: ProcessChange,
        processes: &[Named],
        names: &[String],
    ) -> Result<ToolOutput, NotModelled> {
        for process in processes {
            let single = ProcessCommand::Change(change, vec![*process], Vec::new());
            let is_done = self.happenings(&single).pop().is_some_and(|event| self.happen(event));
            let runs = match process {
                Named::Node(id) => self.runs(*id),
                Named::ZooKeeper(_) => change != ProcessChange::Stop,
            };
            match (change, runs, process) {
                (ProcessChange::Wipe, _, Named::Node(id)) if is_done => drop(self.blank_disks.insert(*id)),
                _ if is_done => {}
                (ProcessChange::Stop, false, _) if names.is_empty() && processes.len() == 1 => {
                    return Ok(ToolOutput::failure(
                        Vec::new(),
                        vec!["No kafka server to stop".to_owned()],
                    ));
                }
                (ProcessChange::Start, true, _) | (ProcessChange::Stop, false, _) => {}
                (_, _, Named::ZooKeeper(_)) => return Err(NotModelled(format!("`{single}` is not possible now"))),
                (_, true, _) => return Err(NotModelled(format!("node {process} runs"))),
                (_, false, _) => return Err(NotModelled(format!("node {process} does not run"))),
            }
        }
        Ok(ToolOutput::success(names.to_vec()))
    }

    /// Lets an event happen now. Returns false if it is not possible.
    pub fn happen(&mut self, event: Event) -> bool {
        self.perform(&Action::Environment(event))
    }

    /// Adds latency to the messages between two nodes. Zero makes the link as fast as before.
    pub fn slow_link(&mut self, one: Node, other: Node, by: Span) {
        self.rest.end(&mut self.timed);
        self.slow_links.insert((one.min(other), one.max(other)), by);
        for (from, to, lane) in lanes_between(&self.timed.world.shared_config(), one, other) {
            let lane = Slot::Queue(from, to, lane);
            self.timed.slow_down(lane, by);
            // A link that is fast again still delivers the messages that were sent before.
            if let (Some(stillness), Some(arrival)) = (&mut self.stillness, self.timed.last_arrival(lane)) {
                stillness.expect(arrival);
            }
        }
        self.disturb();
    }
}
