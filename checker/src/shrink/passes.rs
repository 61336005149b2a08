//! The passes of the shrinker. They remove the inputs of any experiment: the decisions of a run, or the events of a script.

/// A run that can be repeated with other inputs.
pub trait Experiment {
    type Input: Clone;
    /// A run with a violation.
    type Failing: Clone;

    /// Returns the inputs that the run has used.
    fn inputs(run: &Self::Failing) -> &[Self::Input];

    /// Runs with these inputs. Returns the run if its violation is like that of `wanted`.
    fn attempt(&self, inputs: &[Self::Input], wanted: &Self::Failing) -> Option<Self::Failing>;

    /// Like [`attempt`](Self::attempt), but may give up a run that uses `limit` inputs or more.
    fn attempt_below(&self, _limit: usize, inputs: &[Self::Input], wanted: &Self::Failing) -> Option<Self::Failing> {
        self.attempt(inputs, wanted)
    }

    fn is_fault(input: &Self::Input) -> bool;

    /// Returns true if the later input ends the fault.
    fn undoes(_fault: &Self::Input, _later: &Self::Input) -> bool {
        false
    }

    /// Returns the input with default choices, unless it has them.
    fn plainer(_input: &Self::Input) -> Option<Self::Input> {
        None
    }
}

/// One pass over a trace.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Pass {
    /// Kind of decisions that it tried to remove.
    pub what: &'static str,
    /// Number of decisions before the pass.
    pub before: usize,
    /// Number of decisions after the pass.
    pub after: usize,
}

/// A shrunk run.
#[derive(Clone, Debug)]
pub struct Shrunk<F = crate::explore::Found> {
    /// The violation and its inputs.
    pub found: F,
    /// Result of each pass.
    pub passes: Vec<Pass>,
    /// Number of replayed candidates.
    pub tries: u64,
    /// Whether the trace is 1-minimal.
    pub minimal: Minimal,
}

impl<F> Shrunk<F> {
    /// Converts the run, and keeps the numbers.
    pub fn map<T>(self, convert: impl FnOnce(F) -> T) -> Shrunk<T> {
        Shrunk {
            found: convert(self.found),
            passes: self.passes,
            tries: self.tries,
            minimal: self.minimal,
        }
    }
}

/// Whether a trace is 1-minimal.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Minimal {
    /// Removing any single decision loses the violation.
    Proved,
    /// The limit for replays was reached first.
    Unknown,
}

/// Removes inputs, and replaces choices with the default. Gives up after `tries_max` attempts.
pub fn shrink<E: Experiment>(experiment: &E, found: &E::Failing, tries_max: u64) -> Shrunk<E::Failing> {
    let mut state = ShrinkState::new(experiment, found.clone(), tries_max);
    let all: [(&'static str, PassFn<'_, E>); 5] = [
        ("what happens after it or to no effect", ShrinkState::replay_only),
        ("faults", ShrinkState::drop_faults),
        ("stretches of decisions", ShrinkState::drop_stretches),
        ("choices", ShrinkState::zero_choices),
        ("single decisions", ShrinkState::drop_singles),
    ];
    let passes = all.map(|(what, pass)| {
        let before = state.inputs().len();
        pass(&mut state);
        let after = state.inputs().len();
        Pass { what, before, after }
    });
    Shrunk {
        found: state.best,
        passes: passes.into(),
        tries: state.tries,
        minimal: if state.tries < tries_max {
            Minimal::Proved
        } else {
            Minimal::Unknown
        },
    }
}

/// Removes inputs other than faults, for a result that has already named its faults. Gives up after `tries_max` attempts.
pub fn shrink_keeping_faults<E: Experiment>(experiment: &E, found: E::Failing, tries_max: u64) -> E::Failing {
    let mut state = ShrinkState::new(experiment, found, tries_max);
    state.drop_stretches_keeping_faults();
    state.best
}

type PassFn<'e, E> = fn(&mut ShrinkState<'e, E>);

struct ShrinkState<'e, E: Experiment> {
    experiment: &'e E,
    best: E::Failing,
    tries: u64,
    tries_max: u64,
}

impl<'e, E: Experiment> ShrinkState<'e, E> {
    fn new(experiment: &'e E, found: E::Failing, tries_max: u64) -> Self {
        Self {
            experiment,
            best: found,
            tries: 0,
            tries_max,
        }
    }

    fn inputs(&self) -> &[E::Input] {
        E::inputs(&self.best)
    }

    /// Keeps the run of these inputs if it has the violation, and uses fewer than `limit` of them.
    fn keep_if_below(&mut self, limit: usize, inputs: &[E::Input]) -> bool {
        if self.tries >= self.tries_max {
            return false;
        }
        self.tries += 1;
        let found = self.experiment.attempt_below(limit, inputs, &self.best);
        let better = found.filter(|found| E::inputs(found).len() < limit);
        better.map(|found| self.best = found).is_some()
    }

    fn keep_if_smaller(&mut self, inputs: &[E::Input]) -> bool {
        self.keep_if_below(self.inputs().len(), inputs)
    }

    fn replay_only(&mut self) {
        let inputs = self.inputs().to_vec();
        self.keep_if_smaller(&inputs);
    }

    /// Tries to remove each fault together with the input that undoes it, last fault first.
    fn drop_faults(&mut self) {
        let mut at = self.inputs().len();
        while let Some(before) = at.min(self.inputs().len()).checked_sub(1) {
            at = before;
            if E::is_fault(&self.inputs()[at]) {
                let mut inputs = self.inputs().to_vec();
                let fault = inputs.remove(at);
                if let Some(end) = inputs[at..].iter().position(|later| E::undoes(&fault, later)) {
                    inputs.remove(at + end);
                }
                self.keep_if_smaller(&inputs);
            }
        }
    }

    /// Removes halves, quarters, eighths, ... (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing
    /// Input", 2002).
    fn drop_stretches(&mut self) {
        let mut width = self.inputs().len() / 2;
        while width > 1 {
            let mut from = 0;
            while from < self.inputs().len() {
                let to = (from + width).min(self.inputs().len());
                let inputs = [&self.inputs()[..from], &self.inputs()[to..]].concat();
                if !self.keep_if_smaller(&inputs) {
                    from += width;
                }
            }
            width /= 2;
        }
    }

    /// Removes halves, quarters, ... and single inputs, from the end to the start. The faults within a stretch stay.
    fn drop_stretches_keeping_faults(&mut self) {
        let mut width = self.inputs().len().div_ceil(2);
        while width > 0 {
            let mut to = self.inputs().len();
            while to > 0 && self.tries < self.tries_max {
                let from = to.saturating_sub(width);
                let mut inputs = self.inputs()[..from].to_vec();
                inputs.extend(
                    self.inputs()[from..to]
                        .iter()
                        .filter(|input| E::is_fault(input))
                        .cloned(),
                );
                inputs.extend_from_slice(&self.inputs()[to..]);
                // A stretch that has only faults must not use up an attempt.
                if inputs.len() < self.inputs().len() {
                    self.keep_if_smaller(&inputs);
                }
                to = from.min(self.inputs().len());
            }
            width /= 2;
        }
    }

    fn zero_choices(&mut self) {
        for at in 0..self.inputs().len() {
            if let Some(plain) = self.inputs().get(at).and_then(E::plainer) {
                let mut inputs = self.inputs().to_vec();
                inputs[at] = plain;
                self.keep_if_below(inputs.len() + 1, &inputs);
            }
        }
    }

    /// Removes single inputs until none can be removed.
    fn drop_singles(&mut self) {
        let mut at = self.inputs().len();
        while at > 0 {
            at -= 1;
            let mut inputs = self.inputs().to_vec();
            inputs.remove(at);
            if self.keep_if_smaller(&inputs) {
                at = self.inputs().len();
            }
        }
    }
}
