//! Compares the state of the brokers after each step of a run, with the lock step of `sim-classes`.

use models::{Kafka, World};
use sim_classes::Error;
use sim_classes::follow::{Followed, Purpose, follow, with_fetches_of_model};
use sim_classes::harness::Harness;
use sim_classes::setup::Setup;
use sim_core::trace::Decision;
use sim_formats::build::ClusterSetup;
use sim_formats::scenario::schema::Scenario;

use super::remove_steps;
use crate::classes::Classes;

/// The first release whose brokers are compared.
pub const OLDEST: (u32, u32) = crate::classes::OLDEST;

/// The runs of one cluster.
pub struct Walks<'c> {
    settled: World<'c>,
    setup: Setup,
}

impl<'c> Walks<'c> {
    /// Prepares runs from the settled cluster. `model` is the scenario, built without a clock.
    ///
    /// # Errors
    /// If the scenario has anything that Kafka's classes cannot run with.
    pub fn of(scenario: &Scenario, model: &'c ClusterSetup) -> Result<Self, Error> {
        Ok(Self {
            setup: with_fetches_of_model(Setup::without_switches(scenario, Classes::fixable())?),
            settled: model.initial(),
        })
    }

    /// Returns the cluster of Kafka's classes.
    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    /// Lets Kafka's classes follow a run.
    ///
    /// # Errors
    /// If the JVM fails.
    pub fn follow(&self, harness: &mut Harness, run: &[Decision<Kafka>], purpose: Purpose) -> Result<Followed, Error> {
        follow((&self.settled, run), (&self.setup, harness), purpose)
    }

    /// Returns a shorter run that ends with a difference of the same kind.
    ///
    /// # Errors
    /// If the JVM fails.
    pub fn shrink(&self, harness: &mut Harness, found: &Followed) -> Result<Followed, Error> {
        let kind = |followed: &Followed| followed.difference.as_ref().map(|difference| difference.kind.clone());
        let (_, shortest) = remove_steps((found.decisions.clone(), found.clone()), |shorter| {
            let followed = self.follow(harness, shorter, Purpose::Comparison)?;
            Ok((kind(&followed) == kind(found)).then(|| (followed.decisions.clone(), followed)))
        })?;
        Ok(shortest)
    }
}
