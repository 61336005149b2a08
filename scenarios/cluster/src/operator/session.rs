//! The state of the operator, and the access that the admin tools get to their cluster.

use models::fact::Fact;
use models::message::Command;
use models::terms::Code;
use models::terms::ids::{Node, TopicIndex};
use models::{Kafka, World};
use sim_core::{Action, Instant, Op, Scratch, Span};
use sim_tools::ids::NodeId;

use super::quorum_fetches::QuorumFetches;
use crate::applications::ApplicationContext;
use crate::context::Core;
use crate::state::controlled;

/// How long an operator waits for the controller.
#[derive(Clone, Copy, Debug)]
pub struct Timeouts {
    /// The timeout of a request.
    pub timeout: Span,
    /// The interval at which a request is sent again while no controller is active. `None` sends it once.
    pub retry: Option<Span>,
    /// Whether a changed setting waits until the controller has committed it.
    pub settings: SettingsWait,
}

/// Whether an operator waits for the commit of a changed setting.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SettingsWait {
    /// The operator waits.
    Committed,
    /// The operator only sends the change.
    Sent,
}

/// The person or the script that runs the admin tools. One request to the controller is in flight at a time.
#[derive(Clone, Debug)]
pub(crate) struct Operator {
    timeouts: Timeouts,
    /// The time of the next event of a script. The operator does not wait longer.
    next_event: Option<Instant>,
    /// The response to the last admin request.
    response: Option<Result<(), Code>>,
    /// Topics of the scenario that a cold cluster does not have yet.
    initial_topics: Vec<TopicIndex>,
    quorum_fetches: QuorumFetches,
}

/// The access of the tools that need the operator's own state. The other tools ask for less.
pub(crate) trait OperatorContext<'c>: ApplicationContext<'c> {
    fn operator(&self) -> &Operator;

    fn operator_mut(&mut self) -> &mut Operator;

    /// Formats the disk of a node. Returns false if it was formatted before.
    fn format_disk(&mut self, node: NodeId) -> bool;

    /// Returns true if the disk of a node is not formatted.
    fn has_blank_disk(&self, node: NodeId) -> bool;
}

impl Operator {
    pub(crate) fn new(timeouts: Timeouts) -> Self {
        Self {
            timeouts,
            next_event: None,
            response: None,
            initial_topics: Vec::new(),
            quorum_fetches: QuorumFetches::default(),
        }
    }

    pub(crate) fn timeouts(&self) -> Timeouts {
        self.timeouts
    }

    pub(crate) fn next_event(&self) -> Option<Instant> {
        self.next_event
    }

    pub(crate) fn set_next_event(&mut self, time: Option<Instant>) {
        self.next_event = time;
    }

    /// Returns the time at which the operator gives up a request that is sent now.
    pub(crate) fn deadline(&self, now: Instant) -> Instant {
        let timeout = now + self.timeouts.timeout;
        self.next_event.map_or(timeout, |next| next.min(timeout))
    }

    /// Returns the response to the last admin request, if it has arrived.
    pub(crate) fn response(&self) -> Option<Result<(), Code>> {
        self.response
    }

    /// Sets the last response. `None` prepares for a new request.
    pub(crate) fn set_response(&mut self, response: Option<Result<(), Code>>) {
        self.response = response;
    }

    pub(super) fn quorum_fetches(&self) -> &QuorumFetches {
        &self.quorum_fetches
    }

    /// Follows the last action.
    pub(crate) fn on_step(&mut self, core: &Core<'_>, action: &Action<Kafka>) {
        self.response = admin_response(&core.timed.scratch).or(self.response);
        self.quorum_fetches.on_step(core, action);
    }

    /// Plans the creation of the topics of a cold cluster.
    pub(crate) fn plan_topics(&mut self, topics: Vec<TopicIndex>) {
        self.initial_topics = topics;
    }

    /// Returns the action that creates the next planned topic, as soon as all its replicas can be in sync.
    pub(crate) fn next_topic_creation(&mut self, world: &World<'_>) -> Option<Action<Kafka>> {
        let config = world.config();
        let is_ready = |topic: &TopicIndex| {
            let mut replicas = config
                .partitions_of(*topic)
                .flat_map(|partition| config.placed(partition).assignment.iter());
            replicas.all(|id| controlled(world).is_active(*id))
        };
        let at = self.initial_topics.iter().position(is_ready)?;
        Some(Action::Command(
            Node::Controller,
            Command::CreateTopic(self.initial_topics.remove(at)),
        ))
    }
}

/// Returns the response of the controller to a request, if the last action has one.
fn admin_response(scratch: &Scratch<Kafka>) -> Option<Result<(), Code>> {
    scratch.ops.iter().find_map(|(_, op)| match op {
        Op::Record(_, Fact::Ordered(result)) => Some(*result),
        _ => None,
    })
}
