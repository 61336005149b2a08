//! The event queue of a cluster: tasks that are due at a later virtual time.

use models::Kafka;
use models::terms::ids::ClientId;
use sim_core::{Action, Instant};
use sim_formats::scenario::event::Event;
use sim_tools::command::tools::ToolCall;
use sim_tools::ids::NodeId;

use crate::clients::ProducerTest;
use crate::intervention::Intervention;
use crate::replies::{Reply, Ticket};

/// The request of a tool that runs.
#[derive(Clone, Debug)]
pub struct ToolRequest {
    /// The line of the command in its recording.
    pub line: usize,
    /// The ticket of its response.
    pub ticket: Ticket,
    /// The broker behind `--bootstrap-server`, or the controller behind `--bootstrap-controller`.
    pub bootstrap: NodeId,
    pub call: Box<ToolCall>,
}

/// Something to do at a certain time.
#[derive(Clone, Debug)]
pub(crate) enum Task {
    Perform(Action<Kafka>),
    Intervene(Intervention),
    /// Breaks the connections of ZooKeeper whose links are cut.
    CheckPings,
    /// Executes a tool whose request has reached the cluster.
    Tool(ToolRequest),
    /// Ends a request with this response.
    Reply(Ticket, Reply),
    /// Lets a producer send the next batch that waits.
    Write(ClientId),
    /// Lets the test of a producer continue, which is the job with this number.
    Produce(u32, Box<ProducerTest>),
    /// Lets an event of the scenario happen that was planned for this time.
    Event {
        event: Box<Event>,
        time: Instant,
    },
}

/// The scheduled tasks with their times, in the order in which they were scheduled.
#[derive(Clone, Debug, Default)]
pub(crate) struct Agenda {
    tasks: Vec<(Instant, Task)>,
}

impl Agenda {
    pub(crate) fn schedule(&mut self, at: Instant, task: Task) {
        self.tasks.push((at, task));
    }

    /// Removes and returns the tasks that are due, except those that `must_wait` selects.
    pub(crate) fn take_due(&mut self, now: Instant, must_wait: impl Fn(&Task) -> bool) -> Vec<Task> {
        let due = self.tasks.extract_if(.., |(at, task)| *at <= now && !must_wait(task));
        due.map(|(_, task)| task).collect()
    }

    /// Returns the time of each task.
    pub(crate) fn times(&self) -> impl Iterator<Item = Instant> {
        self.tasks.iter().map(|(at, _)| *at)
    }

    /// Returns true if the next batch of this producer is scheduled.
    pub(crate) fn has_write(&self, client: ClientId) -> bool {
        self.tasks
            .iter()
            .any(|(_, task)| matches!(task, Task::Write(other) if *other == client))
    }

    /// Returns true if the test of a producer runs in the background.
    pub(crate) fn has_producer(&self) -> bool {
        self.tasks.iter().any(|(_, task)| matches!(task, Task::Produce(..)))
    }

    pub(crate) fn cancel_producer(&mut self, job: u32) {
        self.tasks
            .retain(|(_, task)| !matches!(task, Task::Produce(own, _) if *own == job));
    }

    /// Returns true if only events are scheduled whose time has not come.
    pub(crate) fn has_only_planned_events(&self) -> bool {
        let is_planned = |(at, task): &(Instant, Task)| match task {
            Task::Event { time, .. } => time == at,
            Task::Intervene(_) => true,
            Task::Produce(..) => false,
            Task::Perform(_) | Task::CheckPings | Task::Tool(_) | Task::Reply(..) | Task::Write(_) => false,
        };
        self.tasks.iter().all(is_planned)
    }
}
