//! Shows a run of Kafka's classes to the properties that judge the model. It copies Kafka's state into the slots of a world, and
//! derives the facts of the ledger from its changes. No handler of the model runs.

mod disks;
mod facts;
mod mirror;

use checker::losses::{Premise, premise};
use checker::watch::{Violation, Watch};
use checker::witness::{Reached, of_op};
use models::World;
use models::fact::Fact;
use models::state::ledger::Ledger;
use models::state::slots::{Slot, Value};
use models::terms::ids::Node;
use sim_core::Op;

use crate::clients::Client;
use crate::cluster::Cluster;
use crate::setup::Setup;
pub(crate) use facts::{Changes, Facts, Thread};
pub(crate) use mirror::describe;

/// The properties of one run, with the world that they read.
pub(crate) struct Judge<'s> {
    world: World<'s>,
    watch: Watch,
    pub(crate) reached: Reached,
}

impl<'s> Judge<'s> {
    pub(crate) fn new(setup: &'s Setup) -> Self {
        let mut world = World::new(setup.config());
        world.set_values(setup.slots.clone());
        world.set(world.index(Slot::Ledger), Value::Ledger(Ledger::new(setup.config())));
        Self {
            watch: setup.built().watch(&world),
            world,
            reached: Reached::default(),
        }
    }

    pub(crate) fn world(&self) -> &World<'s> {
        &self.world
    }

    pub(crate) fn ledger(&self) -> &Ledger {
        checker::properties::shared::ledger(self.world.get(Slot::Ledger))
    }

    /// Checks the facts of a step and the state after it. Returns the first violation.
    pub(crate) fn after(&mut self, cluster: &Cluster, changes: &Changes, facts: &[(Node, Fact)]) -> Option<Violation> {
        let of_facts = self.record(facts);
        let has_news = mirror::update(&mut self.world, cluster, changes) || !facts.is_empty();
        of_facts.or_else(|| has_news.then(|| self.watch.of(&self.world)).flatten())
    }

    /// Checks the properties of liveness in a cluster that is at rest.
    pub(crate) fn in_the_end(&mut self, cluster: &Cluster, clients: &[Client]) -> Option<Violation> {
        mirror::complete(&mut self.world, cluster, clients);
        self.watch.in_the_end(&self.world)
    }

    /// Returns why Kafka may lose the record of a violation.
    pub(crate) fn premise(&self, violation: &Violation) -> Option<Premise> {
        premise(&self.world, &violation.failure.about)
    }

    fn record(&mut self, facts: &[(Node, Fact)]) -> Option<Violation> {
        if facts.is_empty() {
            return None;
        }
        let place = self.world.index(Slot::Ledger);
        let (mut value, mut first) = (self.world.values()[place].clone(), None);
        for (node, fact) in facts {
            let config = self.world.config();
            let mut properties = self.watch.step_properties.iter();
            first = first.or_else(|| {
                properties.find_map(|property| {
                    let failure = (property.check)(config, &value, *node, fact).err()?;
                    Some(Violation {
                        property: property.name,
                        failure,
                    })
                })
            });
            self.reached.0 |= of_op(config, &Op::Record(*node, fact.clone()));
            if let Value::Ledger(ledger) = &mut value {
                ledger.record(*node, fact);
            }
        }
        self.world.set(place, value);
        first
    }
}
