//! Runs a single step of a node on its footprint, with one or with all combinations of answers to its choices. All
//! drivers are based on it.

use alloc::vec::Vec;

use crate::chooser::{Choice, ChoiceEnumerator, Chooser};
use crate::context::{Context, Effects};
use crate::footprint::Stage;
use crate::model::{Arrival, Input, Model};
use crate::offer::Op;

/// One outcome of a step. A search can cache outcomes by input and footprint values.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Outcome<M: Model> {
    /// The new values of the footprint, in its order.
    pub values: Vec<M::Value>,
    /// Operations on other slots, in order.
    pub ops: Vec<(M::Slot, Op<M>)>,
    /// The choices and their answers.
    pub choices: Vec<Choice>,
}

/// Replaces the content of `slots` with the slots that this step reads and writes.
pub fn footprint<M: Model>(config: &M::Config, node: M::Node, input: &Input<M>, slots: &mut Vec<M::Slot>) {
    slots.clear();
    M::step(config, node, input, &mut Stage::Describe(slots));
}

/// Runs one step on the values of its footprint.
pub fn run<M: Model>(
    config: &M::Config,
    node: M::Node,
    input: &Input<M>,
    values: &mut [M::Value],
    chooser: &mut dyn Chooser,
    effects: &mut Effects<M>,
) {
    let mut context = Context::new(node, config, arrival(input), chooser, effects);
    M::step(config, node, input, &mut Stage::Run(values, &mut context));
}

/// Returns all outcomes of a step, one for each combination of answers.
pub fn outcomes<M: Model>(config: &M::Config, node: M::Node, input: &Input<M>, values: &[M::Value]) -> Vec<Outcome<M>> {
    let mut enumerator = ChoiceEnumerator::default();
    let mut all = Vec::new();
    loop {
        let mut values = values.to_vec();
        let mut effects = Effects::default();
        run(config, node, input, &mut values, &mut enumerator, &mut effects);
        all.push(Outcome {
            values,
            ops: effects.ops,
            choices: effects.choices,
        });
        if !enumerator.advance() {
            return all;
        }
    }
}

pub(crate) fn arrival<M: Model>(input: &Input<M>) -> Arrival {
    match input {
        Input::Received { arrival, .. } => *arrival,
        Input::Disconnected(_) | Input::Fired(_) | Input::Commanded(_) | Input::Local(_) => Arrival::InOrder,
    }
}
