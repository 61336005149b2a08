//! Shows a run of the model to the judge.

use models::terms::Event as Environment;
use models::{Kafka, World};
use sim_core::trace::Decision;
use sim_core::{Action, Enabled, Offer, Recorded, Scratch};
use sim_explain::stream::{History, Observed, View};

use super::Run;
use crate::conditions::{Situation, keeps_busy};
use crate::events::Trial;
use crate::pattern::{Clause, Condition, Event};
use crate::search::Stage;

pub(crate) struct ModelRun<'r, 'c> {
    stage: &'r Stage<'c>,
    states: Vec<(World<'c>, History)>,
    steps: Vec<(Offer<Kafka>, Scratch<Kafka>)>,
}

impl<'r, 'c> ModelRun<'r, 'c> {
    pub(crate) fn new(stage: &'r Stage<'c>, decisions: &[Decision<Kafka>]) -> Self {
        let mut states = vec![(stage.start.clone(), History::default())];
        let mut steps = Vec::new();
        for decision in decisions {
            let (mut world, history) = states[steps.len()].clone();
            let mut scratch = Scratch::watching(stage.built.step_properties.clone());
            let offer = world.find(&decision.action).expect("the run has happened");
            world.apply(&offer, &mut Recorded::new(&decision.choices), &mut scratch);
            let history = history.after(&world, &scratch).unwrap_or(history);
            states.push((world, history));
            steps.push((offer, scratch));
        }
        Self { stage, states, steps }
    }

    pub(crate) fn view(&self, state: usize) -> View<'_, 'c> {
        self.stage.view(&self.states[state].0, &self.states[state].1)
    }

    pub(crate) fn step(&self, number: usize) -> Observed<'_, 'c> {
        let (offer, scratch) = &self.steps[number - 1];
        Observed {
            before: self.view(number - 1),
            after: self.view(number),
            offer,
            scratch,
        }
    }
}

impl Run for ModelRun<'_, '_> {
    fn last(&self) -> usize {
        self.steps.len()
    }

    fn fits(&self, clause: &Clause, event: &Event, number: usize, origin: Option<(&Clause, usize)>) -> Option<bool> {
        let partition = self.stage.partition_of(clause);
        // A leader sends its request some time after its decision. A later copy of a message that has arrived is another one.
        let sent = origin.and_then(|(origin, first)| {
            (first..=number).find_map(|sending| {
                let step = self.step(sending);
                let trial = Trial::new(&step, partition);
                let mut packets = step.sent().chain(step.received().filter(|_| sending == first));
                let pattern = origin.message()?;
                Some((sending, packets.find(|it| trial.is_message(&pattern, *it))?))
            })
        });
        let bound = sent.and_then(|(sending, packet)| {
            let mut received = (sending + 1..number).flat_map(|it| self.step(it).received());
            received.all(|it| it != packet).then_some(packet)
        });
        let step = &self.step(number);
        Some(event.fits(Trial { step, partition, bound }))
    }

    fn holds(&self, clause: &Clause, condition: &Condition, state: usize) -> Option<bool> {
        let view = &self.view(state);
        let Condition::IsViolated(name) = condition else {
            let named = self.stage.partition_of(clause);
            return Some(condition.holds(Situation { view, named }));
        };
        let watch = self.stage.watch(name);
        let mut failures = self.steps[..state].iter().flat_map(|(_, scratch)| &scratch.failures);
        let is_stuck =
            || watch.for_good(view.world).is_some() || self.is_settled() && watch.in_the_end(view.world).is_some();
        let has_bad_state = self.states[..=state].iter().any(|(world, _)| watch.of(world).is_some());
        Some(has_bad_state || failures.any(|(failed, _)| failed == name) || state == self.last() && is_stuck())
    }

    fn is_settled(&self) -> bool {
        let end = self.view(self.last()).world;
        let repeats = (0..self.last()).any(|state| self.view(state).world.values() == end.values());
        repeats || !Enabled::new(end).candidates().any(keeps_busy)
    }

    fn is_fault(&self, step: usize) -> bool {
        let (offer, _) = &self.steps[step - 1];
        match offer.action {
            // A connection behind a cut link closes by itself.
            Action::Environment(Environment::Reset(..)) => false,
            Action::Environment(_) => offer.spends.is_some(),
            _ => false,
        }
    }
}
