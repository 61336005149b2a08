//! The script or the trace of a comparison, and its run on one side.

use scenarios::diagnosis::answer::{Outcome, timed};
use sim_cluster::Measurements;
use sim_cluster::compare::{Side, follow_and_settle, side_of};
use sim_cluster::play::{Options, Until, play_measured, what_durations_count};
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::TraceFile;

use crate::exit::CallError;

/// The measurements of a script's run, and what its durations count.
pub struct Measured {
    pub run: Measurements,
    pub counts: String,
}

/// The run of one side.
pub struct SideRun {
    pub side: Side,
    pub outcomes: Vec<Outcome>,
    /// `None` for a trace.
    pub measured: Option<Measured>,
}

/// The steps to run under each set of rules.
pub enum Experiment {
    /// The decisions of a trace.
    Trace(Box<TraceFile>),
    Script(Box<Scenario>),
}

impl Experiment {
    /// Runs it under the rules of a scenario.
    pub fn side(&self, name: &str, scenario: &Scenario, seed: u64) -> Result<SideRun, CallError> {
        match self {
            Experiment::Trace(trace) => {
                let side = follow_and_settle(name, scenario, trace.pace(), &trace.decisions())?;
                let outcomes = timed::of_side(&side, scenario, trace);
                Ok(SideRun {
                    side,
                    outcomes,
                    measured: None,
                })
            }
            Experiment::Script(_) => {
                let options = Options {
                    seed,
                    until: Until::Quiet,
                };
                let (played, run) = play_measured(scenario, &options)?;
                let counts = what_durations_count(&played.built);
                Ok(SideRun {
                    side: side_of(name, &played),
                    outcomes: timed::outcomes(&played),
                    measured: Some(Measured { run, counts }),
                })
            }
        }
    }

    /// Says how little it means that the sides agree.
    pub fn limit(&self) -> &'static str {
        match self {
            Experiment::Trace(_) => "",
            Experiment::Script(scenario) if scenario.script.is_empty() && scenario.meanwhile.is_empty() => {
                " in this one run, in which no fault was injected. `sim explore` searches with faults"
            }
            Experiment::Script(_) => " in this one run, in which no fault was injected beyond the events of the script",
        }
    }

    pub fn scenario(&self) -> &Scenario {
        match self {
            Experiment::Trace(trace) => &trace.scenario,
            Experiment::Script(scenario) => scenario,
        }
    }
}
