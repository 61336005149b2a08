//! A replayed trace with the effects of each step, for narration, causality and explanation.

use std::fmt;
use std::ops::{Range, RangeInclusive};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use models::config::Config;
use models::fact::Fact;
use models::message::Msg;
use models::state::slots::{Slot, Value};
use models::terms::ids::{Node, Offset, Partition};
use models::terms::{Event, Timer};
use models::{Kafka, World};
use sim_core::trace::{Decision, ReplayMismatch, deed, perform};
use sim_core::{Action, Choice, Digest, Input, Op, Scratch};

/// A trace keeps so many whole states. Any other one is replayed from the last of them before it.
const CHECKPOINTS: usize = 16;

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
    /// Slots whose value changed, ascending. Any fact counts as a change of the ledger.
    pub changed: Vec<Slot>,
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

    /// Whether the step changed the value of this slot.
    pub fn changes(&self, slot: Slot) -> bool {
        self.changed.binary_search(&slot).is_ok()
    }

    /// Whether the step changed only queues and the ledger.
    pub fn is_idle(&self) -> bool {
        self.changed
            .iter()
            .all(|slot| matches!(slot, Slot::Queue(..) | Slot::Ledger))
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
///
/// Copies of growing logs would take memory in the square of the number of steps. So a value is copied only when somebody asks for it, and
/// whoever reads all steps uses [`ReplayedTrace::walk`], which copies none.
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
    /// For each slot, the steps that changed it, with the new value if somebody has asked for it.
    changes: Vec<Vec<(usize, OnceLock<Box<Value>>)>>,
    /// Numbers of steps, each with the state after it.
    checkpoints: Vec<(usize, Vec<Value>)>,
    /// The last state that was replayed for a value. The next question is mostly about a step soon after it.
    cursor: Mutex<Option<(usize, Vec<Value>)>>,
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
        let mut after = World::new(config);
        after.set_values(initial.to_vec());
        let mut before = after.clone();
        let mut scratch = Scratch::default();
        let mut steps = Vec::with_capacity(decisions.len());
        let mut changes = vec![Vec::new(); initial.len()];
        let mut checkpoints = Vec::new();
        let interval = decisions.len().div_ceil(CHECKPOINTS).max(CHECKPOINTS);
        for (number, decision) in (1..).zip(decisions) {
            let stuck = |misfit| Stuck { step: number, misfit };
            let step = take_step((&before, &mut after), number, decision, &mut scratch).map_err(stuck)?;
            perform(&mut before, decision, &mut scratch).map_err(stuck)?;
            for slot in &step.changed {
                changes[after.index(*slot)].push((number, OnceLock::new()));
            }
            if number % interval == 0 {
                checkpoints.push((number, after.values().to_vec()));
            }
            steps.push(step);
        }
        let story = ReplayedSteps {
            slots: after.slots().to_vec(),
            initial: initial.to_vec(),
            decisions: decisions.to_vec(),
            steps,
            changes,
            checkpoints,
            cursor: Mutex::new(Some((decisions.len(), after.into_values()))),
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
        let Some((step, value)) = earlier.checked_sub(1).map(|last| &changes[last]) else {
            return Some(&story.initial[place]);
        };
        let next_change = changes.get(earlier).map_or(usize::MAX, |(next, _)| *next);
        Some(value.get_or_init(|| Box::new(self.replay_value(place, *step..next_change))))
    }

    /// Returns the value that a slot has after each of these steps.
    fn replay_value(&self, place: usize, steps: Range<usize>) -> Value {
        let mut cursor = self.story.cursor.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some((number, values)) = &*cursor
            && steps.contains(number)
        {
            return values[place].clone();
        }
        let world = self.replay_to(steps.start, cursor.take());
        let value = world.values()[place].clone();
        *cursor = Some((steps.start, world.into_values()));
        value
    }

    /// Returns the world after `after` steps. It begins with the known state, if no checkpoint is nearer.
    fn replay_to(&self, after: usize, known: Option<(usize, Vec<Value>)>) -> World<'c> {
        let checkpoint = self.story.checkpoints.iter().rfind(|(number, _)| *number <= after);
        let (first, values) = checkpoint.map_or((0, self.initial()), |(number, values)| (*number, values));
        let nearer = known.filter(|(number, _)| (first..=after).contains(number));
        let (first, values) = nearer.unwrap_or_else(|| (first, values.to_vec()));

        let mut world = World::new(self.config);
        world.set_values(values);
        let mut scratch = Scratch::default();
        for decision in self.decisions().iter().take(after).skip(first) {
            repeat(&mut world, decision, &mut scratch);
        }
        world
    }

    /// Returns the values of a slot before and after a step, if the step changed it.
    pub(crate) fn change(&self, step: &Step, slot: Slot) -> Option<(&Value, &Value)> {
        if !step.changes(slot) {
            return None;
        }
        self.value(slot, step.number - 1).zip(self.value(slot, step.number))
    }

    /// Returns the slots that a step changed, with their values before and after it.
    pub fn changes(&self, step: &Step) -> impl Iterator<Item = (Slot, &Value, &Value)> {
        step.changed.iter().filter_map(|slot| {
            let (before, after) = self.change(step, *slot)?;
            Some((*slot, before, after))
        })
    }

    /// Returns the world after `after` steps.
    pub fn world_after(&self, after: usize) -> World<'c> {
        self.replay_to(after, None)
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
) -> Result<Step, ReplayMismatch> {
    let offer = world.find(&decision.action);
    perform(world, decision, scratch)?;
    let mut places = scratch.touched.clone();
    places.sort_unstable();
    places.dedup();
    let slots = world.slots();
    let is_changed = |place: &&usize| match (&before.values()[**place], &world.values()[**place]) {
        (Value::Log(before), Value::Log(after)) => !after.is_same_as(before),
        (Value::Ledger(_), _) => true,
        (before, after) => before != after,
    };
    let mut changed: Vec<Slot> = places.iter().filter(is_changed).map(|place| slots[*place]).collect();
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
