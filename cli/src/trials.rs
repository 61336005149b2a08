//! The limits within which a command tries a bug of the catalogue.

use scenarios::bugs::trial::{Reduction, TrialLimits};

use crate::settings::{Settings, Source};

/// Returns the default limits of a trial.
pub fn limits(settings: &Settings) -> TrialLimits {
    let usual = TrialLimits::default();
    TrialLimits {
        check_reduction: if settings.reduces_eagerly() {
            Reduction::Eager
        } else {
            Reduction::None
        },
        check_memory: match settings.source("max-mem") {
            Source::Default => settings.memory().min(usual.check_memory),
            Source::Flag | Source::Variable(_) | Source::File(_) => settings.memory(),
        },
        jobs: settings.jobs(),
        ..usual
    }
}
