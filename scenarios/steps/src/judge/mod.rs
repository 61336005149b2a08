//! The meaning of a file, as a function of one finished run: `docs/steps.md#what-a-file-means`.
//!
//! It tries each place of each clause. It shares the clauses and their windows with the search, and the tests of one step or state, and nothing else.

mod kafka;
mod model;

use std::collections::BTreeSet;

pub use kafka::{KafkaRun, OneOrder};
pub(crate) use model::ModelRun;

use crate::expectations::Fate;
use crate::pattern::{Change, Clause, Condition, Event, Who};
use crate::windows::counts_from;

/// A finished run. Step 1 leads from state 0 to state 1. An answer is `None` if it cannot be observed.
pub trait Run {
    /// Returns the number of the last step.
    fn last(&self) -> usize;

    /// `origin` is the clause that "that request" refers to, with its step.
    fn fits(&self, clause: &Clause, event: &Event, step: usize, origin: Option<(&Clause, usize)>) -> Option<bool>;

    fn holds(&self, clause: &Clause, condition: &Condition, state: usize) -> Option<bool>;

    /// Whether the cluster rests at the end, or only repeats itself.
    fn is_settled(&self) -> bool;

    /// Whether a step is a fault that needs a line.
    fn is_fault(&self, _step: usize) -> bool {
        false
    }
}

/// For each clause so far, its index and the state in which it is complete.
type Places = Vec<(usize, usize)>;

#[derive(Clone, Copy)]
pub(crate) struct Judge<'j> {
    clauses: &'j [Clause],
    run: &'j dyn Run,
    /// Whether that which cannot be observed counts in favour of a match.
    is_generous: bool,
}

impl<'j> Judge<'j> {
    pub(crate) fn new(clauses: &'j [Clause], run: &'j dyn Run) -> Self {
        Self {
            clauses,
            run,
            is_generous: false,
        }
    }

    fn opponent(mut self) -> Self {
        self.is_generous = !self.is_generous;
        self
    }

    /// Whether the run matches the numbered ones among these clauses, so that the expected ones have this fate.
    pub(crate) fn finds(self, wanted: &[usize], fate: Fate) -> bool {
        let (lines, claim) = wanted.split_at(wanted.partition_point(|at| !self.clauses[*at].is_expected()));
        let is_over = self.run.is_settled() || self.is_generous;
        let happens = |judge: Self, places: &Places| judge.place(claim, places, &mut BTreeSet::new(), &|_| true);
        self.place(lines, &Vec::new(), &mut BTreeSet::new(), &|places| match fate {
            Fate::Happens => happens(self, places),
            Fate::NeverHappens => is_over && !happens(self.opponent(), places),
            Fate::HoldsAtEnd => is_over && claim.iter().all(|at| self.holds_at_end(*at, places)),
            Fate::FailsAtEnd => is_over && !claim.iter().all(|at| self.opponent().holds_at_end(*at, places)),
        })
    }

    fn place(
        self,
        rest: &[usize],
        places: &Places,
        tried: &mut BTreeSet<Places>,
        accepts: &dyn Fn(&Places) -> bool,
    ) -> bool {
        // Two attempts have the same result if they agree in their last state, and in the places at which later clauses look.
        let (next, start) = places.last().map_or((0, 0), |(last, state)| (last + 1, *state));
        let matters = |(at, state): &(usize, usize)| {
            *state == start || (next..self.clauses.len()).any(|it| self.looks_at(it, *at))
        };
        if !tried.insert(places.iter().copied().filter(matters).collect()) {
            return false;
        }
        let [at, later @ ..] = rest else { return accepts(places) };
        let end = if self.clauses[*at].is_joined {
            start
        } else {
            self.run.last()
        };
        for state in (start..=end).take_while(|step| *step == start || !self.is_ruled_out(*at, *step, places)) {
            let is_in_gap = state == start || self.may_insert(*at, state, places);
            if (is_in_gap || self.clauses[*at].event().is_some())
                && self.is_true(*at, state, places)
                && self.place(later, &[&places[..], &[(*at, state)]].concat(), tried, accepts)
            {
                return true;
            }
            if !is_in_gap {
                break;
            }
        }
        false
    }

    fn looks_at(self, later: usize, earlier: usize) -> bool {
        let clause = &self.clauses[later];
        clause.counts_from == Some(earlier + 1)
            || clause.is_expected() && counts_from(self.clauses, later, false) == Some(earlier + 1)
            || clause.effect_of.is_some() && clause.counts_from <= Some(earlier)
            || self.clauses[later - 1..=later]
                .iter()
                .any(|it| it.any_event().and_then(origin_of) == Some(earlier))
    }

    /// A gap has only the faults that its sentence implies, and nothing else after "immediately".
    fn may_insert(self, at: usize, step: usize, places: &Places) -> bool {
        let group = (at..self.clauses.len()).take_while(|it| *it == at || self.clauses[*it].is_joined);
        let mut implied = group.flat_map(|it| &self.clauses[it].implied);
        !self.clauses[at].is_immediate && !self.run.is_fault(step) || implied.any(|it| self.fits(at, it, step, places))
    }

    /// "A before B" rules B out until the whole sentence A is complete.
    fn is_ruled_out(self, at: usize, step: usize, places: &Places) -> bool {
        let current = &self.clauses[at];
        let is_ordering = |it: &&Clause| matches!(it.condition(), Some(Condition::NotYet(_)));
        let join = |condition: &Condition| match condition.as_written() {
            Condition::HasJoined(Who::Broker(id)) => Some(Event::Changes(Change::JoinsIsr(*id))),
            _ => None,
        };
        let awaited = current.event().cloned().or_else(|| join(current.condition()?));
        self.clauses.iter().enumerate().any(|(index, clause)| {
            let event = match clause.condition() {
                Some(Condition::NotYet(event)) if clause.counts_from.unwrap_or(index) <= at => Some(*event.clone()),
                Some(Condition::Not(inner)) if index < at => join(inner),
                _ => return false,
            };
            let since = self.clauses[..=at].iter().skip(index + 1).skip_while(is_ordering);
            let is_in_force = !current.is_expected() && since.skip(1).all(|it| it.continues_sentence);
            is_in_force && event != awaited && event.is_some_and(|it| self.opponent().fits(index, &it, step, places))
        })
    }

    fn is_true(self, at: usize, state: usize, places: &Places) -> bool {
        let clause = &self.clauses[at];
        let has_happened = || self.first_step(at, places).is_some_and(|step| step <= state);
        match (clause.event(), clause.condition()) {
            (Some(event), _) => {
                // An action needs a step of its own, and a repeated sentence another step.
                let mut same_step = places.iter().filter(|(_, place)| *place == state);
                let is_taken = same_step.any(|(it, _)| event.names_cause() || self.clauses[*it].event() == Some(event));
                !is_taken && self.fits(at, event, state, places) || has_happened()
            }
            (_, Some(Condition::NotYet(_)) | None) => true,
            (_, Some(it)) if clause.lifted_by.is_some() => {
                self.holds(at, it, state) || self.holds(at, it.as_written(), state) && has_happened()
            }
            (_, Some(it)) => {
                let first = clause.counts_from.map_or(state, |gap| start_of_gap(places, gap));
                (first..=state).any(|earlier| self.holds(at, it, earlier))
            }
        }
    }

    /// Returns the first step with the event of a clause that has a window.
    fn first_step(self, at: usize, places: &Places) -> Option<usize> {
        let clause = &self.clauses[at];
        let mut steps = self.steps_since(at, clause.counts_from?, places).into_iter();
        let Some(cause) = &clause.effect_of else {
            return steps.next();
        };
        let place = |other: usize| start_of_gap(places, other + 1);
        let previous = cause
            .previous
            .map(|it| place(it).min(self.first_step(it, places).unwrap_or(usize::MAX)));
        steps.find(|step| {
            let is_election = cause.election.iter().any(|it| self.fits(at, it, *step, places));
            (is_election || Some(*step) <= cause.action_end.map(place)) && Some(*step) >= previous
        })
    }

    /// Returns the steps with the event of a clause from a gap on. The step of an action can also be its first effect.
    fn steps_since(self, at: usize, gap: usize, places: &Places) -> Vec<usize> {
        let event = self.clauses[at].awaited_event();
        let opener = self.clauses[..gap]
            .last()
            .filter(|it| !it.is_expected())
            .and_then(Clause::event);
        let includes_opener = opener.is_some_and(Event::names_cause) && !event.is_some_and(Event::names_cause);
        let steps = start_of_gap(places, gap) + usize::from(!includes_opener)..=self.run.last();
        Vec::from_iter(steps.filter(|step| event.is_some_and(|it| self.fits(at, it, *step, places))))
    }

    /// A state holds at the end, and an event has happened by then.
    fn holds_at_end(self, at: usize, places: &Places) -> bool {
        let gap = counts_from(self.clauses, at, false).unwrap_or(at);
        let clause = &self.clauses[at];
        match clause.condition() {
            Some(_) if clause.counts_from.is_some() => self.is_true(at, self.run.last(), places),
            Some(condition) => self.holds(at, condition.as_written(), self.run.last()),
            None => !self.steps_since(at, gap, places).is_empty(),
        }
    }

    fn fits(self, at: usize, event: &Event, step: usize, places: &Places) -> bool {
        let origin = places.iter().find(|(it, _)| Some(*it) == origin_of(event));
        let origin = origin.map(|(it, step)| (&self.clauses[*it], *step));
        let clause = &self.clauses[at];
        let fits = |step: usize| {
            let seen = self.run.fits(clause, event, step, origin);
            let of_states = || match event {
                Event::Begins(it) => Some(self.run.holds(clause, it, step)? && !self.run.holds(clause, it, step - 1)?),
                _ => None,
            };
            seen.or_else(of_states).unwrap_or(self.is_generous)
        };
        step > 0 && fits(step) && (clause.repeated_event() != Some(event) || (1..step).any(fits))
    }

    fn holds(self, at: usize, condition: &Condition, state: usize) -> bool {
        let holds = self.run.holds(&self.clauses[at], condition, state);
        holds.unwrap_or(self.is_generous)
    }
}

fn origin_of(event: &Event) -> Option<usize> {
    event.message()?.same_as
}

/// Returns the state in which all clauses before this one are complete.
fn start_of_gap(places: &Places, gap: usize) -> usize {
    places.iter().rfind(|(at, _)| *at < gap).map_or(0, |(_, state)| *state)
}
