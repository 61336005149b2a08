//! Chooses the few ways of a long search that pass most of its risky features.

use std::collections::BTreeSet;

use rustc_hash::FxHashSet;

use super::features::{self, Feature};
use super::jobs::share_with;
use crate::Error;
use crate::action::Action;
use crate::harness::Harness;
use crate::run::Run;
use crate::setup::Setup;

/// Each level of risk multiplies the worth of a feature by this.
const WORTH_PER_RISK: u64 = 4;
/// The time of the start and the end of a run, in steps.
const OVERHEAD_STEPS: u64 = 90;

/// Returns at most `count` ways. Each adds the most worth per step to those before it, so a short search loses the least useful.
pub(super) fn choose(
    setup: &Setup,
    harnesses: &mut [Harness],
    ways: BTreeSet<Vec<Action>>,
    count: usize,
) -> Result<Vec<Vec<Action>>, Error> {
    let mut candidates = share_with(setup, harnesses, Vec::from_iter(ways), |setup, way, harness| {
        Ok((tested_by(setup, harness, &way)?, way))
    })?;
    let worth_per_step = |(features, way): &(FxHashSet<Feature>, Vec<Action>)| {
        let worth: u64 = features.iter().map(|own| WORTH_PER_RISK.pow(own.risk.into())).sum();
        (worth << 16) / (way.len() as u64 + OVERHEAD_STEPS)
    };
    let mut chosen = Vec::new();
    while chosen.len() < count {
        candidates.retain(|(features, _)| !features.is_empty());
        let Some(best) = (0..candidates.len()).max_by_key(|at| worth_per_step(&candidates[*at])) else {
            break;
        };
        let (covered, way) = candidates.remove(best);
        for (features, _) in &mut candidates {
            features.retain(|feature| !covered.contains(feature));
        }
        chosen.push(way);
    }
    Ok(chosen)
}

/// Returns the features that a way puts to the test: those that it ends with their own ending, and those that last until it settles.
fn tested_by(setup: &Setup, harness: &mut Harness, way: &[Action]) -> Result<FxHashSet<Feature>, Error> {
    let mut run = Run::start(setup, harness)?;
    let (mut tested, mut sightings) = (FxHashSet::default(), Vec::new());
    for action in way {
        if !run.allows(action) {
            continue;
        }
        let ended = sightings
            .drain(..)
            .filter(|own: &features::Sighting| own.ending.as_ref() == Some(action));
        tested.extend(ended.map(|own| own.feature));
        run.take(action)?;
        features::collect(&run, &mut sightings);
        // A later step could undo a danger before it has an effect, so that counts only at the end.
        let harmless = sightings.iter().filter(|own| own.feature.risk == 0);
        tested.extend(harmless.map(|own| own.feature));
    }
    let lasting = sightings
        .iter()
        .filter(|own| own.ending.as_ref().is_none_or(|ending| !run.allows(ending)));
    tested.extend(lasting.map(|own| own.feature));
    // A way into an accepted risk would make each search give up that property.
    run.take(&Action::Settle)?;
    Ok(match run.history().violation {
        Some(_) => FxHashSet::default(),
        None => tested,
    })
}
