//! Gives each part the access that its trait asks for.

use models::terms::ids::{BrokerId, Node};
use sim_core::Span;
use sim_tools::command::Command;
use sim_tools::ids::NodeId;
use sim_tools::tools::output::ToolOutput;

use super::Cluster;
use crate::applications::{ApplicationContext, Applications, ClientRuntime};
use crate::clients::{ClientContext, JobContext, Jobs, ProducerContext, Producers};
use crate::context::{Context, Core};
use crate::coordinators::Coordinators;
use crate::driver::Driver;
use crate::execution::NotModelled;
use crate::files::{Files, LogManager};
use crate::guide::{Choices, Observer};
use crate::operator::{Operator, OperatorContext};
use crate::processes::{ProcessContext, Processes};
use crate::replies::Replies;

impl<'c, G: Choices<'c> + Observer<'c>> Context<'c> for Cluster<'c, G> {
    fn core(&self) -> &Core<'c> {
        self.simulation.core()
    }

    fn core_mut(&mut self) -> &mut Core<'c> {
        self.simulation.core_mut()
    }

    fn choices(&self) -> &dyn Choices<'c> {
        self.simulation.choices()
    }

    fn choices_and_core(&mut self) -> (&mut dyn Choices<'c>, &Core<'c>) {
        self.simulation.choices_and_core()
    }

    fn observer(&self) -> &dyn Observer<'c> {
        self.simulation.observer()
    }

    fn observer_mut(&mut self) -> &mut dyn Observer<'c> {
        self.simulation.observer_mut()
    }

    fn link_delay(&self, one: BrokerId, other: BrokerId) -> Span {
        self.simulation.link_delay(one, other)
    }
}

impl<'c, G: Choices<'c> + Observer<'c>> ProcessContext<'c> for Cluster<'c, G> {
    fn processes_mut(&mut self) -> &mut Processes {
        &mut self.simulation.processes
    }

    fn log_files(&mut self) -> LogManager<'_, 'c> {
        Cluster::log_manager(self)
    }

    fn schedule_ping_check(&mut self, delay: Span) {
        self.simulation.schedule(delay, crate::agenda::Task::CheckPings);
    }

    fn slow_link(&mut self, one: Node, other: Node, by: Span) {
        let simulation = &mut self.simulation;
        let timed = &mut simulation.core.timed;
        simulation.quiescence.resume_timers(timed);
        // A link that is fast again still delivers the messages that were sent before.
        for arrival in simulation.processes.slow_link(timed, one, other, by) {
            simulation.quiescence.expect_arrival(arrival);
        }
        self.disturb();
    }
}

impl<'c, G: Choices<'c> + Observer<'c>> ApplicationContext<'c> for Cluster<'c, G> {
    fn files(&self) -> &Files {
        &self.simulation.files
    }

    fn log_manager(&mut self) -> LogManager<'_, 'c> {
        Cluster::log_manager(self)
    }

    fn coordinators(&self) -> &Coordinators {
        &self.coordinators
    }

    fn coordinators_mut(&mut self) -> &mut Coordinators {
        &mut self.coordinators
    }

    fn applications(&self) -> &Applications {
        &self.applications
    }

    fn applications_mut(&mut self) -> &mut Applications {
        &mut self.applications
    }

    fn client_runtime(&mut self) -> ClientRuntime<'_, 'c> {
        ClientRuntime::new(&mut self.applications, &mut self.coordinators, &mut self.simulation)
    }
}

impl<'c, G: Choices<'c> + Observer<'c>> OperatorContext<'c> for Cluster<'c, G> {
    fn operator(&self) -> &Operator {
        &self.simulation.operator
    }

    fn operator_mut(&mut self) -> &mut Operator {
        &mut self.simulation.operator
    }

    fn has_blank_disk(&self, node: NodeId) -> bool {
        self.simulation.processes.is_blank(node)
    }

    fn format_disk(&mut self, node: NodeId) -> bool {
        self.simulation.processes.format(node)
    }
}

impl<'c, G: Choices<'c> + Observer<'c>> ClientContext<'c> for Cluster<'c, G> {
    fn run_command(&mut self, command: &Command) -> Result<Option<ToolOutput>, NotModelled> {
        self.response(command)
    }
}

impl<'c, G: Choices<'c> + Observer<'c>> ProducerContext<'c> for Cluster<'c, G> {
    fn producers(&self) -> &Producers {
        &self.simulation.producers
    }

    fn producers_mut(&mut self) -> &mut Producers {
        &mut self.simulation.producers
    }

    fn replies(&self) -> &Replies {
        &self.simulation.replies
    }

    fn replies_mut(&mut self) -> &mut Replies {
        &mut self.simulation.replies
    }

    fn take_producer_id(&mut self, broker: BrokerId) -> i64 {
        self.coordinators.take_producer_id(broker)
    }
}

impl<'c, G: Choices<'c> + Observer<'c>> JobContext<'c> for Cluster<'c, G> {
    fn jobs(&self) -> &Jobs {
        &self.jobs
    }

    fn jobs_mut(&mut self) -> &mut Jobs {
        &mut self.jobs
    }
}
