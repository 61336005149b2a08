//! Starts a cluster for each run that `servers/program/Search.java` wants for a user's Java program.

use serde_json::{Value, json};
use sim_formats::scenario::event::Event;
use sim_formats::scenario::schema::{Control, Scenario};

use super::jvm::OLDEST_WITH_PROGRAMS;
use super::{Servers, Setup};
use crate::{Error, Kafka};

impl Setup {
    /// Like [`Self::new`], with commands that run before the program starts.
    pub fn for_program(scenario: &Scenario, kafka: &Kafka, commands: &[String]) -> Result<Self, Error> {
        if kafka.release() < OLDEST_WITH_PROGRAMS || !matches!(scenario.control, Control::Kraft { .. }) {
            let refusal = Error::new("a program needs Kafka 3.9 or later, with dedicated KRaft controllers");
            return Err(refusal.help("without --kafka, the model has the other clusters"));
        }
        let mut setup = Self::new(scenario, kafka)?;
        for command in commands.iter().flat_map(|text| text.lines()).map(str::to_owned) {
            let refusal = |why| Error::new(format!("real Kafka servers cannot run --setup {why}"));
            let event = Event::Run { command, at: None };
            setup.creations.extend(setup.commands(&event).map_err(refusal)?);
        }
        Ok(setup)
    }
}

impl Servers {
    /// Returns the report about a program. `judge` gets the record of each run, and `progress` a line before it.
    pub fn test_program(
        &self,
        setup: &Setup,
        mut order: Value,
        judge: impl Fn(&Value) -> Value,
        mut progress: impl FnMut(&str),
    ) -> Result<Value, Error> {
        order["op"] = "test".into();
        order["scenario"] = json!(setup.scenario);
        order["version"] = self.kafka.version().into();
        self.begin(0);
        loop {
            let next = self.simulation.call(order)?;
            let Some(seed) = next["seed"].as_i64() else {
                return Ok(next);
            };
            progress(next["progress"].as_str().unwrap_or_default());
            let (_cluster, _, run) = self.run_alone(setup, &self.begin(seed as u64), "program")?;
            order = json!({"op": "judged", "result": judge(&run)});
        }
    }
}
