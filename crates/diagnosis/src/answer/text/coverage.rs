//! Words what a search has covered: the first sentence of a green, and how narrow a loss is.

use checker::properties;
use models::terms::Fault;
use sim_core::words::{counted, grouped, labelled_list, plural, prose_list};

use super::Line;
use crate::answer::{Answer, Cause, Extent, Harm, Origin, Outcome, phrases};
use crate::gaps::Gap;
use crate::small::fault_count;

const QUIET_FAULTS: &str = "faults come only while the cluster is quiet";

impl Answer {
    pub(super) fn asks_about_losses(&self) -> bool {
        let named = &self.scenario.properties;
        // A proof that has met a record which returns does not decide whether each one does.
        let is_open = matches!(self.extent, Extent::AllStates(_)) && self.gaps.contains(&Gap::ReturningRecord);
        !is_open
            && self.watched.contains(&Harm::Lost)
            && (named.is_empty() || named.iter().any(|name| Harm::of(name) == Harm::Lost))
    }

    /// Whether it claims that no record is lost, as far as it has searched.
    pub fn denies_losses(&self) -> bool {
        let is_searched = matches!(self.extent, Extent::AllStates(_) | Extent::Sample(_));
        is_searched && self.watched.contains(&Harm::Lost) && !self.outcomes.iter().any(Outcome::is_loss)
    }

    pub(super) fn unused_faults(&self) -> impl Iterator<Item = Fault> {
        self.gaps.iter().filter_map(|gap| match gap {
            Gap::Fault(fault) => Some(*fault),
            _ => None,
        })
    }

    pub(super) fn claim(&self) -> String {
        match &self.scenario.properties[..] {
            _ if self.asks_about_losses() => "no acknowledged record is lost".to_owned(),
            [only] => match properties::find(only).and_then(|entry| entry.promise) {
                Some(promise) => promise.to_owned(),
                None => format!("{only} is not violated"),
            },
            _ => "no checked property is violated".to_owned(),
        }
    }

    pub(super) fn records(&self) -> u64 {
        self.scenario
            .clients
            .iter()
            .filter_map(|client| Some(client.writes()?.1))
            .sum()
    }

    /// Returns the runs with so many faults that were all searched, such as `with one record and no delay`.
    fn exhausted(&self, faults: usize) -> Option<String> {
        let with_delay = usize::from(self.bound.faults_with_delay);
        let without_delay = usize::from(self.bound.faults_without_delay);
        Some(match without_delay {
            0 => return None,
            _ if with_delay >= faults => "with one record and at most one delay".to_owned(),
            _ if without_delay >= faults => "with one record and no delay".to_owned(),
            fewer => format!("with one record, no delay and at most {}", counted(fewer, "fault")),
        })
    }

    /// Like [`exhausted`](Self::exhausted), for a green about losses.
    fn exhausted_within_budget(&self) -> Option<String> {
        if self.asks_about_losses() {
            self.exhausted(fault_count(&self.scenario.faults))
        } else {
            None
        }
    }

    /// Names the delays of a loss, and for a narrow race the runs that lose nothing.
    pub(super) fn race_lines(&self, head: &Outcome) -> Vec<Line> {
        let Some(delays) = head.delays.as_ref().filter(|delays| !delays.is_empty()) else {
            return Vec::new();
        };
        let mut lines = vec![Line::Prose(
            "late",
            prose_list(delays.iter().copied().map(phrases::delay), "and"),
        )];
        if head.is_narrow()
            && head.is_loss()
            && let Some(runs) = self.exhausted(head.fault_count())
        {
            lines.push(Line::Prose(
                "otherwise",
                format!("none found {runs}, if {QUIET_FAULTS}"),
            ));
        }
        lines
    }

    pub(super) fn without_outcome(&self) -> String {
        let claim = self.claim();
        let mut happened = self.scenario.faults.clone();
        for fault in self.unused_faults() {
            happened.number_mut(fault).into_iter().for_each(|number| *number = 0);
        }
        let budget = phrases::budget(&happened);
        let records = if self.records() == 1 {
            "one record".to_owned()
        } else {
            counted(self.records(), "record")
        };
        let faults = fault_count(&happened);
        match &self.extent {
            Extent::AllStates(_) if self.asks_about_losses() && faults > 0 => format!(
                "{} {} no acknowledged record, in any order of events with {records}",
                phrases::spent(&happened),
                plural(faults, "loses", "lose")
            ),
            Extent::AllStates(_) if self.records() == 0 => format!("with {budget}, {claim}, in any order of events"),
            Extent::AllStates(_) => format!("with {budget}, {claim}, in any order of events with {records}"),
            Extent::Sample(runs) => {
                let exhausted = self
                    .exhausted_within_budget()
                    .map(|runs| format!(", nor in any run {runs}"));
                format!(
                    "with {budget}, {claim} in {runs}{}. That is no proof.",
                    exhausted.unwrap_or_default()
                )
            }
            Extent::FirstViolation => unreachable!("a violation has an outcome"),
            Extent::Inconclusive(_, why) => why.clone(),
        }
    }

    pub(super) fn assumptions_line(&self) -> Option<Line> {
        let assumptions = self.assumptions.iter().map(ToString::to_string);
        // `sim check` says in its line `unchecked` that it leaves out all other faults.
        (!self.assumptions.is_empty() && self.origin != Origin::Check)
            .then(|| Line::Prose("assumes", prose_list(assumptions, "and")))
    }

    /// Returns the known bugs for which the faults suffice, although no search has found their loss.
    pub fn open_bugs(&self) -> Vec<String> {
        let name = |gap: &Gap| match gap {
            Gap::NotRuledOut(bug) => Some(phrases::bug_name(bug)),
            _ => None,
        };
        self.gaps.iter().filter_map(name).collect()
    }

    /// Names those bugs beside losses that the settings allow, because such a bug would fail a test that the allowed loss passes.
    pub(super) fn open_bugs_line(&self) -> Option<Line> {
        let mut losses = self.outcomes.iter().filter(|outcome| outcome.is_loss()).peekable();
        let bugs = self.open_bugs();
        if bugs.is_empty() || losses.peek().is_none() || !losses.all(|loss| loss.cause.is_allowed()) {
            return None;
        }
        let text = format!("a loss by the {} is not ruled out", labelled_list("bug", bugs));
        Some(Line::Prose("not found", text))
    }

    pub(super) fn extent_line(&self, head: Option<&Outcome>) -> Option<Line> {
        let has_bug = self.counted().any(|outcome| matches!(outcome.cause, Cause::Bug { .. }));
        let (label, text) = match (&self.extent, head) {
            (_, Some(head)) if head.cause == Cause::New => return None,
            (Extent::Inconclusive(..) | Extent::FirstViolation, None) => return None,
            (Extent::Inconclusive(_, why), Some(_)) => ("new bugs", format!("INCONCLUSIVE: {why}")),
            (Extent::FirstViolation, Some(_)) => (
                "new bugs",
                "not searched, because the search ended here. `--fail-on new` searches on".to_owned(),
            ),
            (Extent::AllStates(states), None) => ("searched", format!("all {}: none found", counted(*states, "state"))),
            (Extent::AllStates(states), Some(_)) if self.origin == Origin::Check && self.violated.is_none() => (
                "searched",
                format!("all {} states. Each checked property HOLDS", grouped(states)),
            ),
            (Extent::AllStates(states), Some(_)) => {
                let fixes = if self.gaps.contains(&Gap::Timeouts) {
                    ", without the timeouts behind these faults"
                } else if has_bug && self.violated.is_some() {
                    ", with the known bugs fixed"
                } else {
                    ""
                };
                (
                    "new bugs",
                    format!("none found in all {} states{fixes}", grouped(states)),
                )
            }
            (Extent::Sample(_), None) => {
                self.exhausted_within_budget()?;
                ("searched", format!("in the runs with one record, {QUIET_FAULTS}"))
            }
            (Extent::Sample(runs), Some(_)) => ("new bugs", format!("none found in {runs}. That is no proof")),
        };
        Some(Line::Prose(label, text))
    }
}
