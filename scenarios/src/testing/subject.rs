//! The scenario of a test: a file, a text or a value.

use std::fmt;
use std::path::Path;
use std::path::PathBuf;

use sim_formats::build::names;
use sim_formats::scenario::load::{check, load_file};
use sim_formats::scenario::schema::{FailOn, Scenario};
use sim_text::input::diagnostic::Diagnostic;

use crate::builtin;

/// Subject of [`check_seeds`](super::check_seeds): a scenario, the path of its file, or the name of an embedded scenario.
#[derive(Clone, Debug)]
pub struct Subject {
    pub(super) scenario: Result<Scenario, ScenarioErrors>,
    /// Name or path as given, for messages.
    pub(super) given: String,
    pub(super) fail_on: Option<FailOn>,
}

impl Subject {
    /// Lets the causes of the outcomes decide the test, as `--fail-on` does. It replaces the `fail_on` of the scenario.
    #[must_use]
    pub fn fail_on(self, threshold: FailOn) -> Self {
        Self {
            fail_on: Some(threshold),
            ..self
        }
    }
}

/// All problems of a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioErrors(pub Vec<Diagnostic>);

impl fmt::Display for ScenarioErrors {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|problem| problem.fmt(f))
    }
}

impl From<&Scenario> for Subject {
    /// Validates the scenario like one from a file, because a scenario made in code can have the same problems.
    fn from(scenario: &Scenario) -> Self {
        use sim_text::input::diagnostic::Severity;
        let problems = check(scenario, &names());
        let wrong = problems.iter().any(|problem| problem.severity == Severity::Error);
        Self {
            fail_on: None,
            given: scenario.name.clone(),
            scenario: if wrong {
                Err(ScenarioErrors(problems))
            } else {
                Ok(scenario.clone())
            },
        }
    }
}

impl From<&Path> for Subject {
    fn from(path: &Path) -> Self {
        let loaded = load_file(path, &names()).map(|loaded| loaded.scenario);
        Self {
            fail_on: None,
            given: path.display().to_string(),
            scenario: loaded.map_err(ScenarioErrors),
        }
    }
}

impl From<&str> for Subject {
    fn from(given: &str) -> Self {
        match builtin::find(given) {
            Some(builtin) => Self {
                fail_on: None,
                given: given.to_owned(),
                scenario: Ok(builtin.scenario()),
            },
            None => Self::from(package().join(given).as_path()),
        }
    }
}

/// Returns the folder of the package under test (set by Cargo), or the current folder.
pub(super) fn package() -> PathBuf {
    std::env::var_os("CARGO_MANIFEST_DIR").map_or_else(PathBuf::new, PathBuf::from)
}
