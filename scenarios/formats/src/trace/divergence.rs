//! Describes a step that differs from its recording: its number, the recorded behaviour, and the current one.

use std::fmt;

use sim_core::Digest;
use sim_core::trace::ReplayMismatch;
use sim_text::input::diagnostic::{Diagnostic, Kind};

use super::{BUILD, Header, RULES_REVISION};

/// Maximum number of effects to name in one line.
const EFFECTS_SHOWN: usize = 4;

/// A step that differs from its recording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Divergence {
    /// Step number, from 1.
    pub step: usize,
    /// Text of the recorded action.
    pub recorded: String,
    /// The recorded digest.
    pub digest: Option<Digest>,
    /// The difference to the recorded step.
    pub now: Difference,
    /// The build that recorded the trace.
    pub by: Recorder,
}

/// The build that recorded a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recorder {
    /// Version of the build.
    pub build: String,
    /// Preset of the trace.
    pub preset: String,
    pub rules_revision: u32,
}

/// Difference between the recorded and the current behaviour of a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Difference {
    /// This model lacks the action.
    UnknownAction,
    /// The action is not possible.
    NotPossible {
        /// Actions that are possible there.
        instead: Vec<String>,
    },
    /// The action has other choices.
    OtherChoices {
        /// The current choices, each with its number of alternatives.
        asked: Vec<(String, u32)>,
    },
    /// The action has other effects.
    OtherEffects {
        /// Digest of the current effects.
        digest: Digest,
        /// The current effects.
        effects: Vec<String>,
    },
    /// The action delivers another message. Only steps without a digest can differ in this way; they exist in long
    /// traces.
    OtherMessage {
        /// The action and the message.
        what: String,
    },
}

impl Divergence {
    pub(super) fn new(step: usize, recorded: &super::TraceStep, header: &Header, now: Difference) -> Self {
        let by = Recorder {
            build: header.build.clone(),
            preset: header.preset.clone(),
            rules_revision: header.rules_revision,
        };
        Self {
            step,
            recorded: recorded.what.clone(),
            digest: recorded.digest,
            now,
            by,
        }
    }

    /// Returns the error for a step that is impossible or has other choices, with exit code 5.
    pub fn diagnostic(&self) -> Diagnostic {
        let sentence = format!("step {} no longer fits this build", self.step);
        let digest = self
            .digest
            .map_or(String::new(), |digest| format!(", digest {}", short(digest)));
        let by = &self.by;
        Diagnostic::error(Kind::Replay, sentence)
            .detail(format!("recorded  {}{digest}", self.recorded))
            .detail(format!("now       {}", self.now))
            .detail(format!(
                "recorded by sim {} with rules {} revision {}; this is {BUILD} with revision {RULES_REVISION}",
                by.build, by.preset, by.rules_revision
            ))
    }
}

/// Returns the first digits of a digest.
fn short(digest: Digest) -> String {
    format!("{}..", &digest.to_string()[..4])
}

impl From<ReplayMismatch> for Difference {
    fn from(misfit: ReplayMismatch) -> Self {
        match misfit {
            ReplayMismatch::NotEnabled { instead, .. } => Self::NotPossible { instead },
            ReplayMismatch::OtherChoices { asked } => Self::OtherChoices { asked },
        }
    }
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::UnknownAction => f.write_str("the model has no such action"),
            Self::OtherMessage { what } => f.write_str(what),
            Self::NotPossible { instead } if instead.is_empty() => f.write_str("not possible here"),
            Self::NotPossible { instead } => write!(f, "not possible here; possible there: {}", instead.join(", ")),
            Self::OtherChoices { asked } if asked.is_empty() => f.write_str("asks no choice any more"),
            Self::OtherChoices { asked } => {
                let asked: Vec<String> = asked.iter().map(|(what, of)| format!("{what} (of {of})")).collect();
                write!(f, "asks other choices: {}", asked.join(", "))
            }
            Self::OtherEffects { digest, effects } if effects.is_empty() => {
                write!(f, "digest {}   (it does nothing any more)", short(*digest))
            }
            Self::OtherEffects { digest, effects } => {
                let shown = &effects[..effects.len().min(EFFECTS_SHOWN)];
                write!(f, "digest {}   (it does: {}", short(*digest), shown.join("; "))?;
                match effects.len() - shown.len() {
                    0 => f.write_str(")"),
                    more => write!(f, "; and {more} more)"),
                }
            }
        }
    }
}

impl fmt::Display for Divergence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.diagnostic().fmt(f)
    }
}
