//! Validates a parsed scenario. Everything that it names must exist, and the simulator must support it.

mod claims;
mod clients;
mod cluster;
mod concurrent;
mod consumers;
mod finding;
mod judge;
mod limits;
mod script;
mod settings;
mod start_state;
mod topics;
mod upgrade;

use std::cell::OnceCell;

use sim_core::words::counted;
use sim_text::input::path::Path;

use crate::scenario::gaps::Gaps;
use crate::scenario::names::Names;
use crate::scenario::schema::Scenario;

pub use cluster::needed_plane;
pub(super) use finding::error;
use finding::warning;
pub(crate) use finding::{Finding, Point};
use judge::{Judge, meant, name_list, node_list};
pub use limits::{BROKERS_MAX, CONTROLLERS_MAX, PARTITIONS_MAX};
pub use topics::is_topic_name;

/// The warning about a file with `earlier_model: true`.
pub(crate) const EARLIER_MODEL: &str = "`earlier_model` has no effect: every run uses the current model";

/// Returns all errors and warnings of a scenario. If the scenario exceeds a limit, returns only that error. `gaps` lists the
/// parts that could not be parsed.
pub(crate) fn validate(scenario: &Scenario, names: &Names<'_>, gaps: &Gaps) -> Vec<Finding> {
    let limits = limits::check(scenario);
    if !limits.is_empty() {
        return limits;
    }
    let consumers = OnceCell::new();
    let judge = Judge {
        scenario,
        names,
        gaps,
        sizes: scenario.sizes(),
        consumers,
    };
    let mut findings = Vec::new();
    cluster::check(&judge, &mut findings);
    upgrade::check(&judge, &mut findings);
    settings::check(&judge, &mut findings);
    topics::check(&judge, &mut findings);
    start_state::check(&judge, &mut findings);
    clients::check(&judge, &mut findings);
    script::check(&judge, &mut findings);
    concurrent::check(&judge, &mut findings);
    claims::check(&judge, &mut findings);
    if scenario.earlier_model {
        findings.push(warning(Path::field("earlier_model"), EARLIER_MODEL).help("remove the field"));
    }
    findings
}
