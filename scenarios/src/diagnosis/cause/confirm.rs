//! Tests a possible cause with a search of the small scenario of its trace.
//!
//! A replay under another rule often only fails to take one step, and the violation is one further step away. So a rule is a cause only
//! if a search finds no such violation any more.
//!
//! Each candidate first gets a short search. Those that pass it share the rest of the budget, so that the first cannot use it all.

use models::config::TimeModel;
use sim_explorer::Exact;
use sim_formats::build::build;
use sim_formats::scenario::changes::changed;
use sim_formats::scenario::schema::Scenario;

use super::budget::Budget;
use super::detour::with_detours;
use super::rules::Changes;
use crate::diagnosis::case::{Case, checking};
use crate::diagnosis::judge::Judged;
use crate::diagnosis::known::{Known, KnownKind};
use crate::diagnosis::search::{Coverage, Effort};
use crate::diagnosis::small::small_scenario;

/// The events of the short search.
const SCREEN_EVENTS: u64 = 2_000;
/// The long search takes at least so many events, if its share has them.
const EVENTS_MIN: u64 = 40_000;
/// It aims at this multiple of the events that find the violation under the rules of the trace, because another rule may make it rarer.
const MARGIN: u64 = 8;
/// The events of a search for violations of other properties.
const OTHER_EVENTS: u64 = 10_000;
/// The work of the budget is enough for so many symbolic searches.
const SYMBOLIC_SEARCHES: u64 = 4;

/// The reason why a rule is no cause, although the steps of the trace violate nothing with another value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Refutation {
    /// A search finds a violation of the same property, in so many steps.
    FoundAgain(usize),
    /// The other value violates this property instead.
    Breaks(&'static str),
}

/// Whether a release has the changed rules together with the others.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Origin {
    Released,
    /// No release has, so they must not violate another property instead.
    Untried,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    /// Only the short search has run.
    Screened,
    /// The share of the budget was too small to confirm it.
    Unconfirmed,
    Confirmed,
}

/// A change of rules with which the steps of the trace violate nothing.
struct Candidate {
    changes: Changes,
    /// The small scenario with these changes, and with the fixes of the other known defects that its searches have met.
    scenario: Scenario,
    origin: Origin,
    stage: Stage,
    result: Result<Coverage, Refutation>,
}

/// Which search finds the violation under the rules of the trace. A shorter one that finds none under other rules says little.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reach {
    /// The explorer, after so many events.
    Explorer(u64),
    Symbolic,
    Missed,
}

/// The small scenario of a trace, with the results of its searches so far.
pub(super) struct SmallScenario {
    case: Case,
    scenario: Scenario,
    /// The known defect whose signature fits the trace.
    known: Option<&'static Known>,
    budget: Budget,
    /// The work of one symbolic search.
    work: u64,
    candidates: Vec<Candidate>,
    /// `None` until a candidate needs it.
    reach: Option<Reach>,
}

impl SmallScenario {
    pub(super) fn of(case: &Case, known: Option<&'static Known>, effort: Effort) -> Self {
        Self {
            case: case.clone(),
            scenario: small_scenario(case),
            known,
            budget: Budget { left: effort },
            work: effort.work / SYMBOLIC_SEARCHES,
            candidates: Vec::new(),
            reach: None,
        }
    }

    /// Returns the result so far under other rules. New ones get the short search.
    pub(super) fn screen(&mut self, changes: &Changes, origin: Origin) -> Result<Coverage, Refutation> {
        if let Some(candidate) = self.candidate(changes) {
            return candidate.result;
        }
        let at = self.candidates.len();
        self.candidates.push(Candidate {
            changes: changes.clone(),
            scenario: checking(&changed(&self.scenario, changes), &[self.case.property()]),
            origin,
            stage: Stage::Screened,
            result: Ok(Coverage::Events(0)),
        });
        self.candidates[at].result = match self.with_detours(changes) {
            Some(again) => Err(Refutation::FoundAgain(again.found.decisions.len())),
            None => self.search(at, SCREEN_EVENTS, 0),
        };
        self.candidates[at].result
    }

    /// Divides the budget among those of these candidates that have only passed the short search. The likeliest cause must come first,
    /// because the budget may not be enough for all. Returns false if there was nothing to search.
    pub(super) fn confirm_all(&mut self, ranked: &[Changes]) -> bool {
        let position = |changes: &Changes| self.candidates.iter().position(|one| one.changes == *changes);
        let mut waiting: Vec<usize> = ranked.iter().filter_map(position).collect();
        waiting.retain(|at| self.candidates[*at].stage == Stage::Screened);
        let has_waiting = !waiting.is_empty();
        // This refutes many candidates at a low cost, which leaves larger shares for the others.
        waiting.retain(|&at| {
            self.candidates[at].stage = Stage::Unconfirmed;
            self.check_other_properties(at).unwrap_or_else(|refutation| {
                self.candidates[at].result = Err(refutation);
                false
            })
        });
        for (done, &at) in waiting.iter().enumerate() {
            self.candidates[at].result = self.confirm(at, (waiting.len() - done) as u64);
        }
        has_waiting
    }

    /// Whether the searches have not confirmed these rules.
    pub(super) fn is_unconfirmed(&self, changes: &Changes) -> bool {
        self.candidate(changes)
            .is_some_and(|candidate| candidate.stage != Stage::Confirmed)
    }

    pub(super) fn is_out_of_reach(&self) -> bool {
        self.reach == Some(Reach::Missed)
    }

    fn candidate(&self, changes: &Changes) -> Option<&Candidate> {
        self.candidates.iter().find(|candidate| candidate.changes == *changes)
    }

    /// Runs the long searches of a candidate, which shares the events that are left with `shares - 1` later ones.
    fn confirm(&mut self, at: usize, shares: u64) -> Result<Coverage, Refutation> {
        let has_work = self.budget.left.work > 0;
        if let all @ Coverage::AllStates(_) = self.search(at, 0, self.work)? {
            // The symbolic search does not look for fair cycles.
            let may_cycle = !self.case.built().plan().liveness.is_empty();
            if !may_cycle || self.budget.left.events >= EVENTS_MIN {
                self.candidates[at].stage = Stage::Confirmed;
            }
            if may_cycle {
                self.search(at, EVENTS_MIN, 0)?;
            }
            return Ok(all);
        }
        if self.budget.left.events <= 2 * SCREEN_EVENTS {
            return self.candidates[at].result;
        }
        let reach = self.reach(self.budget.left.events / (shares + 1).min(3));
        let (required, wanted) = match reach {
            Reach::Explorer(needed) => (
                EVENTS_MIN.clamp(needed, needed * MARGIN),
                EVENTS_MIN.max(needed * MARGIN),
            ),
            Reach::Symbolic if has_work => (EVENTS_MIN, u64::MAX),
            Reach::Symbolic | Reach::Missed => (u64::MAX, u64::MAX),
        };
        let mut events = wanted.min(self.budget.left.events / shares);
        // One confirmed cause is worth more than several equal shares that confirm nothing.
        if required <= self.budget.left.events {
            events = events.max(required);
        }
        let coverage = self.search(at, events, 0)?;
        // The explorer also ends before its limit if it meets nothing new any more.
        let is_enough =
            |explored| explored >= required || (explored > 0 && events >= required && self.budget.left.events > 0);
        if matches!(coverage, Coverage::Events(explored) if is_enough(explored)) {
            self.candidates[at].stage = Stage::Confirmed;
        }
        Ok(coverage)
    }

    /// Searches under the rules of the trace, on the first call.
    fn reach(&mut self, events: u64) -> Reach {
        *self.reach.get_or_insert_with(|| {
            let scenario = checking(&self.scenario, &[self.case.property()]);
            let Ok(built) = build(&scenario, Some(TimeModel::Free)) else {
                return Reach::Missed;
            };
            if let (needed, Some(_)) = self.budget.explore(&built, events) {
                return Reach::Explorer(needed);
            }
            match self.budget.search_exactly(&built, self.work) {
                Exact::Violated(_) => Reach::Symbolic,
                Exact::Holds(_) | Exact::Undecided => Reach::Missed,
            }
        })
    }

    /// Searches under the rules of a candidate. Other known defects do not count, because each has a cause of its own.
    fn search(&mut self, at: usize, events: u64, work: u64) -> Result<Coverage, Refutation> {
        let scenario = &mut self.candidates[at].scenario;
        let is_other_defect = |known: &Known| known.kind == KnownKind::Defect && Some(known) != self.known;
        let counts = |judged: &Judged| !judged.known.is_some_and(is_other_defect);
        let searched = self.budget.search(scenario, events, work, &counts);
        searched.map_err(|again| Refutation::FoundAgain(again.case.found.decisions.len()))
    }

    /// Returns the violation of the trace under other rules, if it only needs some further steps there.
    fn with_detours(&self, changes: &Changes) -> Option<Case> {
        let scenario = changed(&self.case.scenario, changes);
        let built = build(&scenario, Some(TimeModel::Free)).ok()?;
        let longer = with_detours(&built, &self.case.found.decisions);
        // The caller has tried the steps without a detour. After a detour, a cycle is no longer known to repeat.
        let is_of_use = longer != self.case.found.decisions && !self.case.ends_in_a_cycle();
        is_of_use.then(|| self.case.repeated_with(&scenario, &longer))?
    }

    /// Refutes rules that violate another property, unless those of the trace do so, too. Returns false if the budget is too small.
    fn check_other_properties(&mut self, at: usize) -> Result<bool, Refutation> {
        let Candidate { changes, origin, .. } = &self.candidates[at];
        if *origin == Origin::Released {
            return Ok(true);
        }
        if self.budget.left.events < OTHER_EVENTS {
            return Ok(false);
        }
        let promised = Scenario {
            properties: Vec::new(),
            omit: Vec::new(),
            ..self.scenario.clone()
        };
        let is_new = |other: &Judged| other.case.repeated_in(&promised).is_none();
        let searched = self
            .budget
            .search(&mut changed(&promised, changes), OTHER_EVENTS, 0, &is_new);
        let Some(other) = searched.err().filter(|other| is_new(other)) else {
            return Ok(self.budget.left.events > 0);
        };
        let property = other.case.property();
        let unchanged = build(&checking(&promised, &[property]), Some(TimeModel::Free)).ok();
        match unchanged.and_then(|built| self.budget.explore(&built, OTHER_EVENTS).1) {
            Some(_) => Ok(true),
            None if self.budget.left.events == 0 => Ok(false),
            None => Err(Refutation::Breaks(property)),
        }
    }
}
