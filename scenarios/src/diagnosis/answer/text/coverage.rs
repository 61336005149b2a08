//! Words what a search has covered: the verdict without a finding, the effort, the assumptions and the warnings.

use checker::properties;
use checker::properties::Harm;
use models::terms::faults::Fault;
use sim_core::words::{counted, grouped, labelled_list, plural, prose_list};

use super::Line;
use crate::diagnosis::answer::{Answer, Cause, Extent, Origin, Outcome, SearchStage, phrases};
use crate::diagnosis::gaps::Gap;
use crate::diagnosis::known::bug_name;
use crate::diagnosis::small::fault_count;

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
    pub(crate) fn denies_losses(&self) -> bool {
        let is_searched = matches!(self.extent, Extent::AllStates(_) | Extent::Sample(_));
        is_searched && self.watched.contains(&Harm::Lost) && !self.outcomes.iter().any(Outcome::is_loss)
    }

    pub(super) fn unused_faults(&self) -> impl Iterator<Item = Fault> {
        self.gaps.iter().filter_map(Gap::unused_fault)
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

    pub(crate) fn lacks_producer(&self) -> bool {
        self.scenario.clients.is_empty() && self.scenario.script.is_empty() && self.scenario.prelude.is_none()
    }

    pub(super) fn records(&self) -> u64 {
        self.scenario.writes().map(|(_, records)| records).sum()
    }

    /// Describes the runs with so many faults that were all searched without a loss.
    fn exhausted(&self, faults: usize) -> Option<String> {
        let with_delay = usize::from(self.bound.faults_with_delay);
        let timing = match usize::from(self.bound.faults_without_delay) {
            0 => return None,
            _ if with_delay >= faults => "at most one connection is slow".to_owned(),
            without_delay if without_delay >= faults => "every message arrives on time".to_owned(),
            fewer => format!(
                "every message arrives on time, with at most {}",
                counted(fewer, "fault")
            ),
        };
        Some(format!(
            "we found no loss when {timing}, if faults come only between requests (tested with one record)"
        ))
    }

    /// Names the late messages of a loss, and the runs with better timing that lose nothing.
    pub(super) fn timing_lines(&self) -> Vec<Line> {
        let head = self.head();
        let mut lines = Vec::from_iter(
            head.and_then(Outcome::late_messages)
                .map(|late| Line::Prose("late", late)),
        );
        let faults = match head {
            Some(head) if head.is_narrow() && head.is_loss() => head.fault_count(),
            None if self.asks_about_losses() && matches!(self.extent, Extent::Sample(_)) => {
                fault_count(&self.scenario.faults)
            }
            Some(_) | None => return lines,
        };
        lines.extend(self.exhausted(faults).map(|text| Line::Prose("timing", text)));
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
            Extent::Sample(_) if self.asks_about_losses() => {
                format!("no acknowledged record was lost with {budget}")
            }
            Extent::Sample(_) => format!("with {budget}, {claim}"),
            Extent::FirstViolation => unreachable!("a violation has an outcome"),
            Extent::Inconclusive(_, why) => why.clone(),
        }
    }

    /// Returns the assumptions, and on request the flags that drop them.
    pub(super) fn assumed(&self, has_flags: bool) -> Option<String> {
        let assumptions = &self.assumptions;
        // `sim check` says in its row `unchecked` that it leaves out other faults.
        if assumptions.is_empty() || self.origin == Origin::Check {
            return None;
        }
        let mut sentences = vec![prose_list(assumptions.iter().map(ToString::to_string), "and")];
        if has_flags {
            sentences.extend(
                assumptions
                    .iter()
                    .filter_map(|assumption| assumption.how_to_drop(&self.scenario)),
            );
        }
        Some(sentences.join(". "))
    }

    /// Says how to get more evidence than a random search gives. A check of many faults or of failing controllers hardly ever ends.
    fn stronger_search(&self) -> &'static str {
        if phrases::quorum(&self.scenario).is_some() || fault_count(&self.scenario.faults) > 2 {
            return "`--budget 10min` searches longer";
        }
        "try `sim check` in place of `explore`"
    }

    /// Returns the known bugs for which the faults suffice, although no search has found their loss.
    pub fn open_bugs(&self) -> Vec<String> {
        let name = |gap: &Gap| match gap {
            Gap::NotRuledOut(bug) => Some(bug_name(bug)),
            _ => None,
        };
        self.gaps.iter().filter_map(name).collect()
    }

    /// Returns what the search has not covered, if that could change the answer.
    pub(super) fn warnings(&self) -> Vec<String> {
        let has_loss = self.head().is_some_and(Outcome::is_loss);
        let matters = |gap: &&Gap| match gap {
            _ if self.is_left_to_verdict(gap) => false,
            Gap::Omitted(_) => true,
            // The verdict names these faults, and the bugs share one sentence below.
            Gap::Fault(_) | Gap::NotRuledOut(_) => false,
            // Nothing else can undo a loss that was found.
            _ => !has_loss,
        };
        let mut warnings = Vec::from_iter(self.gaps.iter().filter(matters).map(Gap::to_string));
        // Such a bug would fail a test that an allowed loss passes.
        let is_allowed = self
            .outcomes
            .iter()
            .all(|outcome| !outcome.is_loss() || outcome.cause.is_allowed());
        if is_allowed && self.head().is_some() && !self.open_bugs().is_empty() {
            let first = self.open_bugs()[0].to_lowercase();
            let bugs = labelled_list("bug", self.open_bugs());
            let also = if has_loss { "also " } else { "" };
            warnings.push(format!(
                "the {bugs} may {also}lose a record with these faults, although this search has not seen that. Search \
                 longer with `--budget 10min`, or see `sim list bugs {first}`"
            ));
        }
        warnings
    }

    /// Returns the events that were simulated for this question. A proof counts other work, and `explain` asks other questions.
    pub(super) fn events(&self) -> u64 {
        let stages = [SearchStage::FewDelays, SearchStage::Races, SearchStage::Seeds];
        stages.iter().filter_map(|stage| self.stages.get(stage)).sum()
    }

    pub(super) fn searched_line(&self, head: Option<&Outcome>) -> Option<Line> {
        let effort = match (self.seed, &self.extent) {
            (Some(seed), _) if self.events() > 0 => {
                Some(format!("{} with seed {seed}", counted(self.events(), "event")))
            }
            (_, Extent::Sample(runs)) => Some(runs.clone()),
            _ => None,
        };
        let text = match (&self.extent, head) {
            (Extent::AllStates(states), None) => format!("all {}: none found", counted(*states, "state")),
            (Extent::AllStates(states), Some(head)) if self.origin == Origin::Check && head.needs_lag => {
                format!(
                    "all {} states in which the followers keep up, which lose nothing, and some runs in which they lag",
                    grouped(states)
                )
            }
            (Extent::AllStates(states), Some(_)) if self.origin == Origin::Check && self.violated.is_none() => {
                format!("all {} states", grouped(states))
            }
            (Extent::Inconclusive(_, why), Some(_)) => format!("INCONCLUSIVE for anything else: {why}"),
            (Extent::Sample(_), None) if self.origin == Origin::Explore && self.scenario.script.is_empty() => {
                format!("{}. That is not a proof; {}", effort?, self.stronger_search())
            }
            (Extent::Sample(_), None) => format!("{}. That is not a proof", effort?),
            _ => effort?,
        };
        Some(Line::Prose("searched", text))
    }

    /// Says whether the search has found anything beside the known bugs and what the settings allow.
    pub fn new_bugs_line(&self) -> Option<Line> {
        if self.head()?.cause == Cause::New {
            return None;
        }
        let has_bug = self.counted().any(|outcome| matches!(outcome.cause, Cause::Bug { .. }));
        let text = match &self.extent {
            Extent::Inconclusive(..) => return None,
            Extent::AllStates(_) if self.origin == Origin::Check && self.violated.is_none() => return None,
            Extent::FirstViolation => {
                "not searched, because the search ended here. `--fail-on new` searches on".to_owned()
            }
            Extent::AllStates(states) => {
                let fixes = if self.gaps.contains(&Gap::Timeouts) {
                    ", without the timeouts behind these faults"
                } else if has_bug && self.violated.is_some() {
                    ", with the known bugs fixed"
                } else {
                    ""
                };
                format!("none found in all {} states{fixes}", grouped(states))
            }
            Extent::Sample(runs) => format!("none found in {runs}. That is not a proof"),
        };
        // Without a loss, these are among the warnings.
        let ended = self
            .gaps
            .iter()
            .filter(|gap| matches!(gap, Gap::EndedRuns(_)) && self.head().is_some_and(Outcome::is_loss));
        Some(Line::Prose(
            "new bugs",
            ended.fold(text, |text, gap| format!("{text}; {gap}")),
        ))
    }
}
