//! Selects the reductions of a search, and explains why one of them is off or limited.

use checker::reduction::{FirstSteps, Steps};
use scenarios::bugs::search::first_steps;
use sim_formats::build::ClusterSetup;

use crate::args::{Check, Reduce};
use crate::settings::Settings;

/// Name of the reduction that takes steps at once.
pub const EAGER: &str = "eager";
/// Name of the reduction in which steps go first.
pub const FIRST: &str = "first";

/// The reductions of a search.
pub struct Reductions<'c> {
    /// Whether a fetch and its immediate response are one step.
    pub coarse: bool,
    /// Steps that are taken at once.
    pub eager: Option<Steps<'c>>,
    /// Steps for which all others wait.
    pub first: Option<FirstSteps<'c>>,
    /// Why a reduction is off or limited, although the settings select it.
    pub note: Option<String>,
}

impl<'c> Reductions<'c> {
    /// Returns the reductions that the settings select and that the search supports.
    pub fn of(settings: &Settings, args: &Check, built: &'c ClusterSetup) -> Self {
        let (coarse, wants_first) = (settings.reduces(Reduce::Coarse), settings.reduces(Reduce::First));
        let (eager, note) = match wants_first || settings.reduces(Reduce::Eager) {
            true => eager(args, built),
            false => (None, None),
        };
        let first = (wants_first && eager.is_some()).then(|| match coarse {
            true => Err("coarse".to_owned()),
            false => first_steps(built).map_err(|why| why.to_string()),
        });
        let off = first.as_ref().and_then(|first| first.as_ref().err());
        let notes: Vec<String> = note
            .into_iter()
            .chain(off.map(|why| format!("first is off with {why}")))
            .collect();
        Self {
            coarse,
            eager,
            first: first.and_then(Result::ok),
            note: (!notes.is_empty()).then(|| notes.join("; ")),
        }
    }

    /// Returns the names of the active reductions.
    pub fn names(&self) -> Vec<&'static str> {
        let all = [
            ("coarse", self.coarse),
            (EAGER, self.eager.is_some()),
            (FIRST, self.first.is_some()),
        ];
        all.into_iter()
            .filter_map(|(name, is_on)| is_on.then_some(name))
            .collect()
    }
}

fn eager<'c>(args: &Check, built: &'c ClusterSetup) -> (Option<Steps<'c>>, Option<String>) {
    for (given, flag) in [(args.exact, "--exact"), (args.keep_going, "--keep-going")] {
        if given {
            return (None, Some(format!("eager is off with {flag}")));
        }
    }
    match Steps::new(&built.config, &built.properties) {
        Err(unsupported) => (None, Some(format!("eager is off with {unsupported}"))),
        Ok(steps) => {
            let obstacles: Vec<String> = steps.obstacles().iter().map(ToString::to_string).collect();
            let limited = (!obstacles.is_empty()).then(|| format!("limited by {}", obstacles.join(", ")));
            (Some(steps), limited)
        }
    }
}
