//! The limits within which a command tries a bug of the catalogue.

use checker::explore::SamplerKind;
use scenarios::bugs::trial::{Reduction, TrialLimits};

use crate::settings::{Settings, Source};

/// The default memory of a search of a trial. It is fixed, so that larger machines give the same tables.
const CHECK_MEMORY: u64 = 4 << 30;

/// Returns the default limits of a trial.
pub fn limits(settings: &Settings) -> TrialLimits {
    TrialLimits {
        seeds: 100,
        events: 200_000,
        steps: 1_000,
        // It finds the deep bugs of the catalogue with the fewest events.
        sampler: SamplerKind::Pct,
        check_states: 3_000_000,
        check_reduction: if settings.reduces_eagerly() {
            Reduction::Eager
        } else {
            Reduction::None
        },
        check_memory: match settings.source("max-mem") {
            Source::Default => settings.memory().min(CHECK_MEMORY),
            Source::Flag | Source::Variable(_) | Source::File(_) => settings.memory(),
        },
        control_events: 1_000_000,
        jobs: settings.jobs(),
    }
}
