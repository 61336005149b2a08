//! Selects the reductions of the explicit engine, and explains why one of them is off or limited.

use checker::cluster::answers_a_fetch;
use checker::exact::Question;
use checker::reduction::Steps;
use models::Kafka;
use sim_search::interned::Interned;

use crate::args::{Check, Reduce};
use crate::settings::Settings;

/// The reductions of a search.
pub struct Reductions<'c> {
    /// Whether a fetch and its immediate response are one step.
    pub coarse: bool,
    /// Steps that are taken at once.
    pub eager: Option<Steps<'c>>,
    /// Why a reduction is off or limited, although the settings select it.
    pub note: Option<String>,
}

impl<'c> Reductions<'c> {
    /// Returns the reductions that the settings select and that the search supports.
    pub fn of(settings: &Settings, args: &Check, question: &Question<'c>) -> Self {
        let (eager, note) = match settings.reduces_eagerly() {
            true => eager(args, question),
            false => (None, None),
        };
        Self {
            coarse: settings.reduces(Reduce::Coarse),
            eager,
            note,
        }
    }

    /// Returns the names of the active reductions.
    pub fn names(&self) -> Vec<&'static str> {
        let all = [("coarse", self.coarse), ("eager", self.eager.is_some())];
        all.into_iter()
            .filter_map(|(name, is_on)| is_on.then_some(name))
            .collect()
    }

    /// Returns the world with these reductions.
    pub fn world(self, settings: &Settings, question: &Question<'c>) -> Interned<'c, Kafka> {
        let world = unreduced_but_for_round_trips(settings, question);
        match self.eager {
            Some(steps) => world.with_steps_at_once(Box::new(steps)),
            None => world,
        }
    }
}

/// Returns the world whose graph has all cycles. `coarse` changes what a step is, so it applies there, too.
pub fn unreduced_but_for_round_trips<'c>(settings: &Settings, question: &Question<'c>) -> Interned<'c, Kafka> {
    match settings.reduces(Reduce::Coarse) {
        true => question.world().with_round_trips(answers_a_fetch),
        false => question.world(),
    }
}

fn eager<'c>(args: &Check, question: &Question<'c>) -> (Option<Steps<'c>>, Option<String>) {
    for (given, flag) in [(args.exact, "--exact"), (args.keep_going, "--keep-going")] {
        if given {
            return (None, Some(format!("eager is off with {flag}")));
        }
    }
    match Steps::new(question.config, question.properties) {
        Err(unsupported) => (None, Some(format!("eager is off with {unsupported}"))),
        Ok(steps) => {
            let obstacles: Vec<String> = steps.obstacles().iter().map(ToString::to_string).collect();
            let limited = (!obstacles.is_empty()).then(|| format!("limited by {}", obstacles.join(", ")));
            (Some(steps), limited)
        }
    }
}
