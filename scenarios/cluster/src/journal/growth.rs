//! Keeps the scenario, the configuration and the properties of a journal up to date while its cluster grows.

use checker::watch::Checked;
use models::Kafka;
use sim_core::{Shared, Timed};
use sim_formats::build::properties;
use sim_formats::scenario::extension::Extension;

use super::run::Journal;
use crate::execution::NotModelled;
use crate::guide::CANNOT_GROW;

impl<'c> Journal<'c, '_> {
    /// Appends room to the scenario, and moves the world to the larger configuration.
    pub(super) fn append(&mut self, timed: &mut Timed<'c, Kafka>, room: Extension) -> Result<(), NotModelled> {
        if !self.grows {
            return Err(NotModelled(CANNOT_GROW.to_owned()));
        }
        let (built, scenario) = (self.built.make_mut(), self.scenario.make_mut());
        let grown = built.grow(scenario, &room);
        grown.map_err(|problem| NotModelled(problem.message.to_string()))?;
        timed.grow(Shared::new(built.config.clone()));

        let applied = scenario.grown.is_empty().then(|| properties(scenario));
        let has_other_instances = matches!(
            room,
            Extension::Broker(_) | Extension::Producer { idempotent: true, .. } | Extension::KafkaProducer { .. }
        );
        scenario.grown.push(room);
        // Some properties apply only to a cluster that grows. Those that a caller has removed stay off.
        if let Some(applied) = &applied {
            let mut now = properties(scenario);
            now.retain(|property| applied.iter().all(|known| known.name != property.name));
            built.properties.extend(now);
        }
        if applied.is_some() || has_other_instances {
            (self.watch, self.checked) = (built.watch(&timed.world), Checked::default());
        } else {
            self.watch.grow(&timed.world);
        }
        Ok(())
    }
}
