//! Interface of all searchable systems. It is independent of Kafka and of the search algorithm.

use std::fmt::Display;
use std::hash::{Hash, Hasher};

use rustc_hash::FxHasher;

/// A system that can be searched: its initial states, its steps and its properties.
///
/// Only [`initial`](System::initial) and [`successors`](System::successors) are required. Their results must depend on
/// their arguments alone: no clock, no randomness, no hash-map order.
///
/// ```
/// # use sim_search::{Findings, Steps, System};
/// # use sim_search::search::{Search, Verdict};
/// /// Two processes increment a shared counter, each by a separate read and write.
/// struct Counter;
///
/// #[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
/// struct State { shared: u8, read: [Option<u8>; 2], done: [bool; 2] }
///
/// impl System for Counter {
///     type State = State;
///     type Action = String;
///
///     fn initial(&self) -> Vec<State> {
///         vec![State { shared: 0, read: [None; 2], done: [false; 2] }]
///     }
///
///     fn successors(&self, state: &State, steps: &mut Steps<Self>) {
///         for p in (0..2).filter(|&p| !state.done[p]) {
///             let mut next = state.clone();
///             match next.read[p].take() {
///                 None => next.read[p] = Some(state.shared),
///                 Some(seen) => (next.shared, next.done[p]) = (seen + 1, true),
///             }
///             steps.add(format!("process {p}"), next);
///         }
///     }
///
///     fn properties(&self) -> Vec<&'static str> { vec!["no-lost-update"] }
///
///     fn judge(&self, state: &State, found: &mut Findings) {
///         if state.done == [true; 2] && state.shared != 2 { found.violated("no-lost-update"); }
///     }
/// }
///
/// let report = Search::breadth_first().run(&Counter);
/// let Verdict::Violated { property, trace } = &report.verdict else { panic!("{report}") };
/// assert_eq!((*property, trace.len()), ("no-lost-update", 4)); // read, read, write, write
/// ```
pub trait System {
    /// All data that can change behaviour or that a property reads, and no other data.
    type State: Clone + Eq + Ord + Hash;
    /// One decision with its choices. In one state, each action has one successor. A search tries actions in their
    /// order, and a trace prints them as text.
    type Action: Clone + Ord + Display;

    /// Returns the states in which a run can start.
    fn initial(&self) -> Vec<Self::State>;

    /// Adds every possible step in `state`, in any order. The search sorts them by action.
    fn successors(&self, state: &Self::State, steps: &mut Steps<Self>);

    /// Returns the names of the properties. A search counts the violations of each one separately.
    fn properties(&self) -> Vec<&'static str> {
        Vec::new()
    }

    /// Returns the names of the witnesses ("sometimes" conditions). A search that misses one of them is called hollow.
    fn witnesses(&self) -> Vec<&'static str> {
        Vec::new()
    }

    /// Reports the properties that `state` violates and the witnesses that it reaches. For findings about a step, see
    /// [`Steps::add`].
    fn judge(&self, _state: &Self::State, _found: &mut Findings) {}

    /// Whether `state` may have no successors. Only searches for deadlocks call it.
    fn is_final(&self, _state: &Self::State) -> bool {
        false
    }

    /// Returns the names of the kinds of actions, so that a report can list those that never occurred.
    fn kinds(&self) -> Vec<&'static str> {
        Vec::new()
    }

    /// Returns the kind of an action, for coverage.
    fn kind(&self, _action: &Self::Action) -> &'static str {
        "step"
    }

    /// Returns the representative of all states that differ from `state` only by a renaming of interchangeable parts.
    /// By default, every state represents itself.
    ///
    /// This is sound only for renamings that preserve successors and judgements (the stabiliser).
    fn representative(&self, state: Self::State) -> Self::State {
        state
    }

    /// Returns a 64-bit hash of a state. The default uses the derived `Hash`, which is stable within one build. A
    /// system with canonical bytes should hash those instead.
    fn fingerprint(&self, state: &Self::State) -> u64 {
        let mut hasher = FxHasher::default();
        state.hash(&mut hasher);
        hasher.finish()
    }
}

/// One step: an action, the state after it, and the findings about the step itself.
pub struct Step<S: System + ?Sized> {
    pub action: S::Action,
    /// The state after the action.
    pub state: S::State,
    /// Findings that no single state shows, such as an acknowledgement that was sent too early.
    pub found: Findings,
}

/// All possible steps in one state.
pub struct Steps<S: System + ?Sized> {
    list: Vec<Step<S>>,
}

impl<S: System + ?Sized> Default for Steps<S> {
    fn default() -> Self {
        Steps { list: Vec::new() }
    }
}

impl<S: System + ?Sized> Steps<S> {
    /// Adds a step and returns its findings, so that the caller can judge the step: `steps.add(action,
    /// next).reached("committed")`.
    #[inline]
    pub fn add(&mut self, action: S::Action, state: S::State) -> &mut Findings {
        let found = Findings::default();
        self.list.push(Step { action, state, found });
        &mut self.list.last_mut().expect("a step was just added").found
    }

    /// Returns all steps of `system` in `state`, sorted by action. Reuses the memory of the last call.
    pub fn of<'a>(&'a mut self, system: &S, state: &S::State) -> &'a mut Vec<Step<S>> {
        self.list.clear();
        system.successors(state, self);
        if !self.list.is_sorted_by(|a, b| a.action <= b.action) {
            self.list.sort_by(|a, b| a.action.cmp(&b.action));
        }
        debug_assert!(
            self.list.is_sorted_by(|a, b| a.action < b.action),
            "an action occurs twice in one state: an action must name every choice made in it"
        );
        &mut self.list
    }
}

/// Findings in a state or on a step: violated properties and reached witnesses, by name.
#[derive(Debug, Default)]
pub struct Findings(Option<Box<Names>>);

/// Most states and steps have no findings, so the lists take no room there.
#[derive(Debug, Default)]
struct Names {
    violated: Vec<&'static str>,
    reached: Vec<&'static str>,
}

impl Findings {
    /// Records a violation of a property from [`System::properties`].
    pub fn violated(&mut self, property: &'static str) -> &mut Self {
        let violated = &mut self.0.get_or_insert_default().violated;
        if !violated.contains(&property) {
            violated.push(property);
        }
        self
    }

    /// Records a witness from [`System::witnesses`].
    pub fn reached(&mut self, witness: &'static str) -> &mut Self {
        let reached = &mut self.0.get_or_insert_default().reached;
        if !reached.contains(&witness) {
            reached.push(witness);
        }
        self
    }

    /// Whether this property was violated.
    pub fn violates(&self, property: &str) -> bool {
        self.violations().contains(&property)
    }

    /// All violated properties.
    pub(crate) fn violations(&self) -> &[&'static str] {
        self.0.as_ref().map_or(&[], |names| &names.violated)
    }

    /// All reached witnesses.
    pub fn witnesses(&self) -> &[&'static str] {
        self.0.as_ref().map_or(&[], |names| &names.reached)
    }

    #[inline]
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_none()
    }
}
