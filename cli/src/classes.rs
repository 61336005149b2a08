//! What the commands with `--kafka` share: the release, the scenario under it, and the errors of Kafka's classes.

use models::rules::{NEWEST, preset};
use real::Kafka;
use real::classes::Classes;
use sim_classes::Error;
use sim_classes::setup::Setup;
use sim_formats::scenario::schema::{Control, Scenario};
use sim_text::input::diagnostic::{Diagnostic, Kind};

use crate::call::Call;
use crate::exit::CallError;

impl From<Error> for CallError {
    fn from(error: Error) -> Self {
        match error {
            Error::Unsupported(_) => {
                let problem = Diagnostic::error(Kind::Scenario, error.to_string());
                problem
                    .help("docs/kafka-classes.md lists what `--kafka` can run".to_owned())
                    .into()
            }
            _ => CallError::io(error.to_string()),
        }
    }
}

/// Finds or fetches the Kafka of `--kafka`.
pub fn find(call: &mut Call<'_>, name: &str) -> Result<Kafka, CallError> {
    if call.settings.preset_flag().is_some() {
        let refusal = CallError::usage("--preset chooses rules of the model, but --kafka runs Kafka's own classes");
        return Err(refusal.help("name the release with --kafka alone"));
    }
    Ok(Kafka::find(name, &mut |line| call.out.hint(line))?)
}

/// Prepares a scenario for the classes of a release, whose defaults it gets.
pub fn setup(call: &mut Call<'_>, scenario: &Scenario, kafka: &Kafka) -> Result<Setup, CallError> {
    let mut scenario = scenario.clone();
    if !matches!(scenario.control, Control::ZooKeeper { .. }) {
        scenario.preset = preset_of(kafka);
    }
    // Kafka's classes get each setting, whether or not the model has it.
    call.out.gaps.clear();
    call.out.later_rules = None;
    Ok(Setup::new(&scenario, Classes::fixable())?)
}

/// Compiles the harness for a release, unless the cache has it.
pub fn prepare(call: &mut Call<'_>, kafka: &Kafka) -> Result<Classes, CallError> {
    Ok(Classes::prepare(kafka, &mut |line| call.out.hint(line))?)
}

/// Returns the model's rules for a release. One that the model does not know yet gets the newest.
pub fn preset_of(kafka: &Kafka) -> String {
    let (major, minor) = kafka.release();
    let name = format!("kraft-{major}.{minor}");
    match preset(&name) {
        Some(_) => name,
        None => NEWEST.to_owned(),
    }
}
