//! The record of a run: actions by their identity, answers to choices, and digests of their effects.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt;

use serde::{Deserialize, Serialize};

use crate::chooser::Recorded;
use crate::digest::{Digest, content};
use crate::model::Model;
use crate::offer::Action;
use crate::offers::Offers;
use crate::world::{Scratch, World};

/// One decision of a run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(bound = "")]
pub struct Decision<M: Model> {
    pub action: Action<M>,
    /// The answers to its choices. Trailing zeros may be omitted.
    #[serde(default)]
    pub choices: Vec<u32>,
}

impl<M: Model> Decision<M> {
    /// Returns the decision for the last performed action, with the answers to its choices.
    pub fn performed(action: &Action<M>, scratch: &Scratch<M>) -> Self {
        let mut choices: Vec<u32> = scratch.choices.iter().map(|choice| choice.taken).collect();
        while choices.last() == Some(&0) {
            choices.pop();
        }
        Self {
            action: action.clone(),
            choices,
        }
    }
}

/// The effects of a replayed decision, as text. They are identical under all drivers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StepEffects {
    /// The operations, one per line.
    pub effects: Vec<String>,
    /// The digest of these lines. A new effect changes it, but a new field of a slot does not.
    pub digest: Digest,
}

/// The reason why a recorded decision does not match the run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ReplayMismatch {
    /// The action is not possible in this state.
    NotEnabled {
        /// The action as text.
        action: String,
        /// Actions that the same slot offers instead.
        instead: Vec<String>,
    },
    /// The step had other choices than the record.
    OtherChoices {
        /// The choices of the step, with their numbers of alternatives.
        asked: Vec<(String, u32)>,
    },
}

impl fmt::Display for ReplayMismatch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NotEnabled { action, instead } if instead.is_empty() => write!(f, "`{action}` is not possible here"),
            Self::NotEnabled { action, instead } => {
                write!(
                    f,
                    "`{action}` is not possible here; possible there: {}",
                    instead.join(", ")
                )
            }
            Self::OtherChoices { asked } if asked.is_empty() => f.write_str("the step asks no choice any more"),
            Self::OtherChoices { asked } => {
                let asked: Vec<_> = asked.iter().map(|(what, of)| format!("{what} (of {of})")).collect();
                write!(f, "the step asks other choices: {}", asked.join(", "))
            }
        }
    }
}

/// Returns the effects of the last action as text, with their digest.
pub fn deed<M: Model>(scratch: &Scratch<M>) -> StepEffects {
    let effects: Vec<String> = scratch.ops.iter().map(|(slot, op)| format!("{slot} {op}")).collect();
    let mut bytes = Vec::new();
    let digest = content(&effects, &mut bytes);
    StepEffects { effects, digest }
}

/// Performs one recorded decision.
///
/// # Errors
/// If the action is not possible, which leaves the world unchanged. If its choices differ, which leaves the world after
/// the action.
pub fn perform<M: Model>(
    world: &mut World<'_, M>,
    decision: &Decision<M>,
    scratch: &mut Scratch<M>,
) -> Result<(), ReplayMismatch> {
    let Some(offer) = world.find(&decision.action) else {
        return Err(not_enabled(world, &decision.action));
    };
    let mut recorded = Recorded::new(&decision.choices);
    world.apply(&offer, &mut recorded, scratch);
    let asked = scratch.choices.len();
    let fits = decision.choices.len() <= asked
        && scratch
            .choices
            .iter()
            .zip(&decision.choices)
            .all(|(choice, answer)| choice.taken == *answer);
    if fits {
        Ok(())
    } else {
        let asked = scratch
            .choices
            .iter()
            .map(|choice| (choice.what.to_string(), choice.of))
            .collect();
        Err(ReplayMismatch::OtherChoices { asked })
    }
}

fn not_enabled<M: Model>(world: &World<'_, M>, action: &Action<M>) -> ReplayMismatch {
    let slot = M::offered_by(world.config(), action);
    let mut offers = Vec::new();
    if world.has(slot) {
        M::offers(world.config(), slot, world.get(slot), &mut Offers::names(&mut offers));
    }
    let instead = offers.iter().take(4).map(|offer| offer.action.to_string()).collect();
    ReplayMismatch::NotEnabled {
        action: action.to_string(),
        instead,
    }
}
