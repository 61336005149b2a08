//! The sources of the runs of an exploration.

use models::config::Config;
use models::state::slots::Value;

use super::plan::Plan;
use super::run::{RunOutcome, Runner};

/// Performs the run of a seed. It also gets the place of the seed in its plan.
pub type SeedRunner<'r> = Box<dyn FnMut(u64, u64) -> RunOutcome + 'r>;

/// Turns seeds into runs: a world with a sampler, or a script with a fault plan.
pub trait Source: Sync {
    /// Returns the runner of one thread. `config` is that thread's copy of the plan's configuration.
    fn runner<'r>(&'r self, config: &'r Config) -> SeedRunner<'r>;
}

/// The runs of a plan's sampler from this state.
pub struct FromState<'s>(pub &'s Plan<'s>, pub &'s [Value]);

impl Source for FromState<'_> {
    fn runner<'r>(&'r self, config: &'r Config) -> SeedRunner<'r> {
        let mut runner = Runner::starting(config, self.0, self.1);
        Box::new(move |seed, at| runner.run(seed, at))
    }
}
