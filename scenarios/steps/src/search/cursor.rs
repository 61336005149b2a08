//! Takes the steps of a single run.

use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Action, Chooser, Recorded, Scratch};
use sim_explain::stream::{History, Observed};

use super::stage::Stage;

/// A state from which steps are taken one by one.
#[derive(Clone)]
pub(super) struct Cursor<'c> {
    pub(super) world: World<'c>,
    pub(super) history: History,
    /// It equals `world` between two steps.
    after: World<'c>,
}

impl<'c> Cursor<'c> {
    pub(super) fn new(world: &World<'c>, history: &History) -> Self {
        Self {
            world: world.clone(),
            history: history.clone(),
            after: world.clone(),
        }
    }

    /// Performs an action if it is possible, and returns what `visit` makes of the step.
    pub(super) fn take<T>(
        &mut self,
        stage: &Stage<'c>,
        action: &Action<Kafka>,
        chooser: &mut dyn Chooser,
        scratch: &mut Scratch<Kafka>,
        visit: impl FnOnce(&Observed<'_, 'c>) -> T,
    ) -> Option<T> {
        let offer = self.world.find(action)?;
        self.after.apply(&offer, chooser, scratch);
        let later = self.history.after(&self.after, scratch);
        let result = visit(&Observed {
            before: stage.view(&self.world, &self.history),
            after: stage.view(&self.after, later.as_ref().unwrap_or(&self.history)),
            offer: &offer,
            scratch,
        });
        if let Some(later) = later {
            self.history = later;
        }
        for place in &scratch.written {
            self.world.set(*place, self.after.values()[*place].clone());
        }
        Some(result)
    }

    /// Like [`take`](Self::take), with the recorded answers, which must be possible, too.
    pub(super) fn repeat<T>(
        &mut self,
        stage: &Stage<'c>,
        decision: &Decision<Kafka>,
        scratch: &mut Scratch<Kafka>,
        visit: impl FnOnce(&Observed<'_, 'c>) -> T,
    ) -> Option<T> {
        self.take(
            stage,
            &decision.action,
            &mut Recorded::new(&decision.choices),
            scratch,
            |step| {
                let taken = step
                    .scratch
                    .choices
                    .iter()
                    .map(|choice| choice.taken)
                    .chain(std::iter::repeat(0));
                let is_same = taken.zip(&decision.choices).all(|(taken, recorded)| taken == *recorded);
                is_same.then(|| visit(step))
            },
        )?
    }
}
