//! A replayed trace with the effects of each step, for narration, causality and explanation.

use std::fmt;
use std::ops::RangeInclusive;
use std::sync::Arc;

use models::config::Config;
use models::fact::Fact;
use models::message::Msg;
use models::state::slots::{Slot, Value};
use models::terms::ids::{Node, Offset, Partition};
use models::terms::{Event, Timer};
use models::{Kafka, World};
use sim_core::trace::{Decision, ReplayMismatch, deed, perform};
use sim_core::{Action, Choice, Digest, Input, Op, Scratch};

/// Value of a slot before and after a step that changed it. In an [outline](ReplayedTrace::outline), both are placeholders.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SlotChange {
    /// The changed slot.
    pub slot: Slot,
    /// Value before the step.
    pub before: Value,
    /// Value after the step.
    pub after: Value,
}

/// A replayed decision with its effects.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    /// Step number, from 1.
    pub number: usize,
    pub action: Action<Kafka>,
    /// Inputs of each node, in order. They include the delivered message.
    pub inputs: Vec<(Node, Input<Kafka>)>,
    /// Choices and their answers.
    pub choices: Vec<Choice>,
    /// Performed operations, in order.
    pub ops: Vec<(Slot, Op<Kafka>)>,
    /// Slots that were read, written or operated on, ascending.
    pub touched: Vec<Slot>,
    /// Slots whose value changed, ascending.
    pub changed: Vec<SlotChange>,
    /// Timers that were armed.
    pub armed: Vec<(Node, Timer)>,
    /// Digest of the step's effects, as recorded in a trace.
    pub digest: Digest,
}

impl Step {
    /// Returns the announced facts in order, each with its node.
    pub fn facts(&self) -> impl Iterator<Item = (Node, &Fact)> + '_ {
        self.ops.iter().filter_map(|(_, op)| {
            if let Op::Record(node, fact) = op {
                Some((*node, fact))
            } else {
                None
            }
        })
    }

    /// Returns the offset to which a replica truncated its log in this step.
    pub(crate) fn truncated_to(&self, node: Node, partition: Partition) -> Option<Offset> {
        self.facts().find_map(|(at, fact)| {
            let Fact::Truncated { partition: of, to, .. } = fact else {
                return None;
            };
            ((at, *of) == (node, partition)).then_some(*to)
        })
    }

    /// Returns the sent messages in order, each with its queue. Messages into closed connections are included.
    pub fn sent(&self) -> impl Iterator<Item = (Slot, &Msg)> + '_ {
        self.ops.iter().filter_map(|(slot, op)| {
            if let Op::Push(msg) = op {
                Some((*slot, msg))
            } else {
                None
            }
        })
    }

    /// Returns the delivered message with its receiver and sender.
    pub fn received(&self) -> Option<(Node, Node, &Msg)> {
        self.inputs.iter().find_map(|(node, input)| match input {
            Input::Received { from, msg, .. } => Some((*node, *from, msg)),
            Input::Disconnected(_) | Input::Fired(_) | Input::Commanded(_) | Input::Local(_) => None,
        })
    }

    /// Returns the change of this slot, if it changed.
    pub fn change(&self, slot: Slot) -> Option<&SlotChange> {
        let at = self.changed.binary_search_by_key(&slot, |change| change.slot).ok()?;
        Some(&self.changed[at])
    }

    /// Whether the step changed only queues and the ledger.
    pub fn is_idle(&self) -> bool {
        self.changed
            .iter()
            .all(|change| matches!(change.slot, Slot::Queue(..) | Slot::Ledger))
    }

    /// Whether the step is external: it spent a fault of the budget, or it is an environment event such as a restart or
    /// a heal.
    pub fn is_fault(&self) -> bool {
        let spent = self.ops.iter().any(|(_, op)| matches!(op, Op::Spend(_)));
        let merged = matches!(self.action, Action::Environment(Event::Merge(_)));
        spent || (matches!(self.action, Action::Environment(_)) && !merged)
    }
}

/// A step that does not fit the build or the scenario.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stuck {
    /// Step number, from 1.
    pub step: usize,
    /// Reason why it does not fit.
    pub misfit: ReplayMismatch,
}

impl fmt::Display for Stuck {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "step {} does not fit: {}", self.step, self.misfit)
    }
}

impl std::error::Error for Stuck {}

/// A replayed trace: the initial state, the decisions, and the effects of each decision.
#[derive(Clone, Debug)]
pub struct ReplayedTrace<'c> {
    config: &'c Config,
    story: Arc<ReplayedSteps>,
    /// The step that [`ReplayedTrace::walk`] visits.
    visited: Option<Visited<'c>>,
}

/// The steps of a replayed trace.
#[derive(Debug)]
struct ReplayedSteps {
    slots: Vec<Slot>,
    initial: Vec<Value>,
    decisions: Vec<Decision<Kafka>>,
    steps: Vec<Step>,
    /// For each slot, the steps that changed it, with the place of the change in the step.
    changes: Vec<Vec<(usize, usize)>>,
    values: Values,
}

/// Whether the steps have copies of the values that they change.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Values {
    Kept,
    Omitted,
}

/// The number of a step, with the values of all slots before and after it.
#[derive(Clone, Copy, Debug)]
struct Visited<'v> {
    number: usize,
    before: &'v [Value],
    after: &'v [Value],
}

impl<'c> ReplayedTrace<'c> {
    /// Replays decisions from a state of this configuration. `initial` holds the slot values in canonical order.
    ///
    /// # Errors
    /// Fails at the first decision that is not possible or has other choices.
    pub fn of(config: &'c Config, initial: &[Value], decisions: &[Decision<Kafka>]) -> Result<Self, Stuck> {
        Self::replayed(config, initial, decisions, Values::Kept)
    }

    /// Like [`ReplayedTrace::of`], but copies no values. Only [`ReplayedTrace::walk`] provides them, for one step at a time.
    ///
    /// Copies of growing logs take time and memory in the square of the number of steps. An outline is linear.
    ///
    /// # Errors
    /// Fails at the first decision that is not possible or has other choices.
    pub fn outline(config: &'c Config, initial: &[Value], decisions: &[Decision<Kafka>]) -> Result<Self, Stuck> {
        Self::replayed(config, initial, decisions, Values::Omitted)
    }

    fn replayed(
        config: &'c Config,
        initial: &[Value],
        decisions: &[Decision<Kafka>],
        values: Values,
    ) -> Result<Self, Stuck> {
        let mut after = World::new(config);
        after.set_values(initial.to_vec());
        let mut before = after.clone();
        let mut scratch = Scratch::default();
        let mut steps = Vec::with_capacity(decisions.len());
        let mut changes = vec![Vec::new(); initial.len()];
        for (number, decision) in (1..).zip(decisions) {
            let stuck = |misfit| Stuck { step: number, misfit };
            let step = take_step((&before, &mut after), number, decision, &mut scratch, values).map_err(stuck)?;
            perform(&mut before, decision, &mut scratch).map_err(stuck)?;
            for (place, change) in step.changed.iter().enumerate() {
                changes[after.index(change.slot)].push((number, place));
            }
            steps.push(step);
        }
        let story = ReplayedSteps {
            slots: after.slots().to_vec(),
            initial: initial.to_vec(),
            decisions: decisions.to_vec(),
            steps,
            changes,
            values,
        };
        Ok(Self {
            config,
            story: Arc::new(story),
            visited: None,
        })
    }

    pub fn config(&self) -> &'c Config {
        self.config
    }

    /// Returns the values of all slots before the first step.
    pub fn initial(&self) -> &[Value] {
        &self.story.initial
    }

    pub fn decisions(&self) -> &[Decision<Kafka>] {
        &self.story.decisions
    }

    pub fn steps(&self) -> &[Step] {
        &self.story.steps
    }

    /// Returns the step with this number, from 1.
    pub fn step(&self, number: usize) -> Option<&Step> {
        self.steps().get(number.checked_sub(1)?)
    }

    /// Returns the number of the last step, or 0 if there are no steps.
    pub fn last(&self) -> usize {
        self.steps().len()
    }

    /// Returns the value of a slot after `after` steps. Returns `None` if the scenario has no such slot.
    ///
    /// # Panics
    /// If an outline is asked for a changed value, except just before or after the step that [`ReplayedTrace::walk`] visits.
    pub fn value(&self, slot: Slot, after: usize) -> Option<&Value> {
        let story = &*self.story;
        let place = story.slots.binary_search(&slot).ok()?;
        match self.visited {
            Some(visited) if after == visited.number => return Some(&visited.after[place]),
            Some(visited) if after + 1 == visited.number => return Some(&visited.before[place]),
            Some(_) | None => {}
        }
        let changes = &story.changes[place];
        let earlier = changes.partition_point(|(step, _)| *step <= after);
        let Some((step, change)) = earlier.checked_sub(1).map(|last| changes[last]) else {
            return Some(&story.initial[place]);
        };
        assert_eq!(story.values, Values::Kept, "an outline has values only during a walk");
        Some(&story.steps[step - 1].changed[change].after)
    }

    /// Returns the values of a slot before and after a step, if the step changed it.
    pub(crate) fn change(&self, step: &Step, slot: Slot) -> Option<(&Value, &Value)> {
        step.change(slot)?;
        self.value(slot, step.number - 1).zip(self.value(slot, step.number))
    }

    /// Returns the slots that a step changed, with their values before and after it.
    pub fn changes(&self, step: &Step) -> impl Iterator<Item = (Slot, &Value, &Value)> {
        step.changed.iter().filter_map(|change| {
            let (before, after) = self.change(step, change.slot)?;
            Some((change.slot, before, after))
        })
    }

    /// Returns the world after `after` steps.
    pub fn world_after(&self, after: usize) -> World<'c> {
        let mut world = World::new(self.config);
        if self.story.values == Values::Omitted {
            world.set_values(self.initial().to_vec());
            let mut scratch = Scratch::default();
            let earlier = self.decisions().iter().take(after);
            earlier.for_each(|decision| repeat(&mut world, decision, &mut scratch));
            return world;
        }
        let value = |slot: &Slot| {
            self.value(*slot, after)
                .expect("the scenario lays out this slot")
                .clone()
        };
        world.set_values(self.story.slots.iter().map(value).collect());
        world
    }

    /// Visits the steps with these numbers in order. `visit` gets a replayed trace that has the values before and after the step,
    /// the step, and the world after it.
    pub fn walk(&self, numbers: RangeInclusive<usize>, mut visit: impl FnMut(&ReplayedTrace<'_>, &Step, &World<'_>)) {
        let (skipped, last) = (numbers.start().saturating_sub(1), self.last().min(*numbers.end()));
        if skipped >= last {
            return;
        }
        let mut after = self.world_after(skipped);
        let mut before = after.clone();
        let mut scratch = Scratch::default();
        for (step, decision) in self.steps().iter().zip(self.decisions()).take(last).skip(skipped) {
            repeat(&mut after, decision, &mut scratch);
            let visited = Some(Visited {
                number: step.number,
                before: before.values(),
                after: after.values(),
            });
            visit(
                &ReplayedTrace {
                    visited,
                    ..self.clone()
                },
                step,
                &after,
            );
            repeat(&mut before, decision, &mut scratch);
        }
    }
}

fn repeat(world: &mut World<'_>, decision: &Decision<Kafka>, scratch: &mut Scratch<Kafka>) {
    perform(world, decision, scratch).expect("a tale consists of decisions that fit");
}

/// Performs a decision in `world`. `before` is an equal world, which stays as it is.
fn take_step(
    (before, world): (&World<'_>, &mut World<'_>),
    number: usize,
    decision: &Decision<Kafka>,
    scratch: &mut Scratch<Kafka>,
    values: Values,
) -> Result<Step, ReplayMismatch> {
    let offer = world.find(&decision.action);
    perform(world, decision, scratch)?;
    let mut places = scratch.touched.clone();
    places.sort_unstable();
    places.dedup();
    let slots = world.slots();
    let kept = |value: &Value| match values {
        Values::Kept => value.clone(),
        Values::Omitted => Value::Lent,
    };
    let changed = places.iter().filter_map(|place| {
        let (before, after) = (&before.values()[*place], &world.values()[*place]);
        (before != after).then(|| SlotChange {
            slot: slots[*place],
            before: kept(before),
            after: kept(after),
        })
    });
    let mut changed: Vec<SlotChange> = changed.collect();
    changed.shrink_to_fit();
    Ok(Step {
        number,
        action: decision.action.clone(),
        inputs: offer.map(|offer| offer.steps.into_vec()).unwrap_or_default(),
        choices: scratch.choices.clone(),
        ops: scratch.ops.clone(),
        touched: places.iter().map(|place| slots[*place]).collect(),
        changed,
        armed: scratch.armed.iter().map(|(node, timer, _)| (*node, *timer)).collect(),
        digest: deed(scratch).digest,
    })
}
