//! Connects the folders of the built-in bugs with the known bugs that a search names.

use std::sync::{LazyLock, OnceLock};

use models::config::TimeModel;
use sim_formats::scenario::schema::{Expectation, Scenario};
use sim_formats::trace::TraceFile;
use sim_text::input::diagnostic::{Diagnostic, Kind};
use sim_text::input::spelling::did_you_mean;

use super::known::{self, Known};
use crate::builtin::{BugFolder, FOLDERS};

/// A bug with its regression trace and its variants. Its story is not among them.
pub(crate) struct Catalogued {
    pub known: &'static Known,
    trace_texts: Vec<&'static str>,
    /// Most answers need no trace, and parsing one takes time.
    traces: OnceLock<Vec<TraceFile>>,
}

impl Catalogued {
    /// Returns its traces without a clock.
    pub fn traces(&self) -> &[TraceFile] {
        self.traces.get_or_init(|| {
            let parse =
                |text: &&str| TraceFile::parse(&self.known.name, text).expect("a test replays each embedded trace");
            let all = self.trace_texts.iter().map(parse);
            all.filter(|trace| trace.pace() == TimeModel::Free).collect()
        })
    }
}

static CATALOGUED: LazyLock<Vec<Catalogued>> = LazyLock::new(|| {
    let with_traces = |folder: &BugFolder| {
        Some(Catalogued {
            known: known::named(folder.name)?,
            trace_texts: folder.regression.iter().chain(folder.variants).copied().collect(),
            traces: OnceLock::new(),
        })
    };
    FOLDERS.iter().filter_map(with_traces).collect()
});

/// Returns all bugs with their stored traces.
pub(crate) fn catalogued() -> &'static [Catalogued] {
    &CATALOGUED
}

/// Returns the bug that a scenario expects by name.
///
/// # Errors
/// If its expectation names neither a property nor a bug.
pub fn expected_bug(scenario: &Scenario) -> Result<Option<&'static str>, Box<Diagnostic>> {
    let Expectation::Violates(name) = &scenario.expect else {
        return Ok(None);
    };
    if checker::properties::find(name).is_some() {
        return Ok(None);
    }
    if let Some(bug) = known::named(&name.to_lowercase()) {
        return Ok(Some(&bug.name));
    }
    let help = match did_you_mean(name, known::catalogue().iter().map(|bug| bug.name.as_str())) {
        Some(bug) => format!("did you mean `{bug}`?"),
        None => "`sim list properties` and `sim list bugs` have all names".to_owned(),
    };
    let message = format!("there is no property and no bug `{}`", name.escape_debug());
    Err(Box::new(
        Diagnostic::error(Kind::Scenario, message).about("expect").help(help),
    ))
}
