//! The access that consumers and transactional producers get to their cluster.

use super::registry::Applications;
use crate::coordinators::{CoordinatorContext, Coordinators};
use crate::driver::Driver;
use crate::files::{Files, LogManager};

/// The clients and the coordinators at one instant. They exchange requests through it, but cannot let time pass.
pub(crate) struct ClientRuntime<'a, 'c> {
    pub(super) applications: &'a mut Applications,
    pub(super) coordinators: &'a mut Coordinators,
    pub(super) context: &'a mut dyn CoordinatorContext<'c>,
}

impl<'a, 'c> ClientRuntime<'a, 'c> {
    pub(crate) fn new(
        applications: &'a mut Applications,
        coordinators: &'a mut Coordinators,
        context: &'a mut dyn CoordinatorContext<'c>,
    ) -> Self {
        Self {
            applications,
            coordinators,
            context,
        }
    }
}

/// The access that a call of a client needs if it waits for coordinators, or creates their topics.
pub(crate) trait ApplicationContext<'c>: Driver<'c> {
    fn files(&self) -> &Files;

    fn log_manager(&mut self) -> LogManager<'_, 'c>;

    fn coordinators(&self) -> &Coordinators;

    fn coordinators_mut(&mut self) -> &mut Coordinators;

    fn applications(&self) -> &Applications;

    fn applications_mut(&mut self) -> &mut Applications;

    fn client_runtime(&mut self) -> ClientRuntime<'_, 'c>;
}
