//! Lists the steps of a bug's story beside its pictures.

use scenarios::diagnosis::answer::story::{Event, Story, StoryStep};
use serde::Serialize;
use sim_core::words::joined;
use sim_explain::narrate::{ReplayedTrace, Step, notes, short};
use sim_explain::stream::Fact;

use crate::viewer::captions;
use crate::viewer::footage::Footage;

/// A step with the sentence that a verdict has for it.
#[derive(Clone, Debug, Serialize)]
pub(super) struct KeyStep {
    number: usize,
    text: String,
    /// The Korean caption of its picture. A step that the picture does not show has none.
    korean: Option<String>,
    /// Why it matters, such as `m1 is committed here`.
    notes: Vec<String>,
}

/// Returns the steps of a story, and that of the violation.
pub(super) fn key_steps(
    story: &Story,
    replayed: &ReplayedTrace<'_>,
    footage: &Footage,
    violation: usize,
) -> Vec<KeyStep> {
    let key_step = |step: &Step| {
        let drawn = footage.steps().iter().rposition(|drawn| drawn.step == step.number);
        let facts = drawn.map_or(&[][..], |at| &footage.steps()[at].facts);
        let told = story.steps.iter().filter(|told| told.number == step.number);
        let mut sentences: Vec<String> = told.map(|told| sentence(told, facts)).collect();
        if sentences.is_empty() {
            if step.number != violation {
                return None;
            }
            sentences.push(short(replayed, step));
        }
        Some(KeyStep {
            number: step.number,
            text: joined(sentences, "; "),
            korean: drawn
                .map(|at| captions::step(footage, &footage.scene(at + 1)).ko)
                .filter(|text| !text.is_empty()),
            notes: notes(replayed, step).into_iter().map(|note| note.text).collect(),
        })
    };
    replayed.steps().iter().take(violation).filter_map(key_step).collect()
}

/// The caption of a truncation also names its rule, so it replaces the sentence of the story.
fn sentence(told: &StoryStep, facts: &[Fact]) -> String {
    let caption = facts.iter().find_map(|fact| match (fact, &told.event) {
        (
            Fact::Removed {
                broker, record, cause, ..
            },
            Event::Truncated(_, lost),
        ) if record.name == lost.to_string() => Some(captions::removal(*broker, &record.name, cause).en),
        _ => None,
    });
    caption.unwrap_or_else(|| told.to_string())
}
