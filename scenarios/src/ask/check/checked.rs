//! What a search of all states has found, and how much that says.

use sim_core::words::{counted, grouped};
use sim_formats::build::ClusterSetup;
use sim_search::engine::{SearchVerdict, Stopped};

use super::{Cycles, PastKnown, SearchOutcome, UncheckedLoss, Verdict, Verdicts};
use crate::ask::host::Stop;
use crate::ask::search::Search;
use crate::diagnosis::answer::{Doubt, Extent};
use crate::diagnosis::case::Case;
use crate::diagnosis::search::Coverage;
use crate::diagnosis::witnesses::RECORD_ACKED;

/// The runs and the counts behind an answer of [`check`](super::check).
pub struct Checked {
    pub built: ClusterSetup,
    /// The switches that the search has read, one bit each.
    pub switches_read: u128,
    pub outcome: SearchOutcome,
    pub verdicts: Verdicts,
    pub past_known: PastKnown,
    /// A loss that the selected properties allow, if there is no violation.
    pub unchecked_loss: Option<UncheckedLoss>,
}

impl Checked {
    /// Returns the run of the verdict: an unknown violation, or else the first one.
    pub fn counterexample(&self) -> Option<&Case> {
        Some(&self.past_known.violations[self.past_known.decisive()?].case)
    }

    pub(super) fn cases(&mut self) -> Vec<&mut Case> {
        let violations = self.past_known.violations.iter_mut().map(|judged| &mut judged.case);
        violations
            .chain(self.unchecked_loss.iter_mut().map(|loss| &mut loss.case))
            .collect()
    }

    /// Returns how far the search has looked for violations that are neither allowed nor known.
    pub(super) fn extent(&self, search: &Search<'_>) -> Extent {
        if self.counterexample().is_none() {
            let Some(why) = self.why_inconclusive(search) else {
                return Extent::AllStates(self.outcome.states());
            };
            let is_complete = self.verdicts.overall().is_some() && self.outcome.cycles != Cycles::Undecided;
            let doubt = if is_complete && self.verdicts.is_vacuous {
                Doubt::VacuousProof
            } else {
                Doubt::Incomplete
            };
            return Extent::Inconclusive(doubt, why);
        }
        match self.past_known.coverage {
            Some(Coverage::AllStates(states)) => Extent::AllStates(states),
            // Exit code 0 of `check` stands for a proof.
            Some(Coverage::Events(events)) if search.question.expected.depends_on_cause() => {
                let events = counted(events, "random event");
                Extent::Inconclusive(
                    Doubt::Incomplete,
                    format!("none found in {events}, but not all states were searched"),
                )
            }
            Some(Coverage::Events(events)) => Extent::Sample(counted(events, "event")),
            None => Extent::FirstViolation,
        }
    }

    /// Returns why a search without a violation has no verdict.
    fn why_inconclusive(&self, search: &Search<'_>) -> Option<String> {
        let (outcome, verdicts) = (&self.outcome, &self.verdicts);
        let is_interrupted = search.host.stop() == Some(Stop::Interrupt);
        let has_time_limit =
            (search.question.has_deadline || search.host.stop() >= Some(Stop::Deadline)) && !is_interrupted;
        Some(match &outcome.report.verdict {
            _ if verdicts.overall().is_none() => "NOT APPLICABLE: no property was checked".to_owned(),
            SearchVerdict::Inconclusive(stopped) => {
                let limit = match stopped {
                    Stopped::MaxStates => " (--max-states)",
                    Stopped::MaxDepth => " (--max-depth)",
                    Stopped::MaxMemory => " (--max-mem)",
                    Stopped::Interrupted if has_time_limit => " (--budget)",
                    Stopped::Interrupted => "",
                };
                format!("stopped at {} states{limit}", grouped(outcome.states()))
            }
            SearchVerdict::Holds if verdicts.missing.iter().any(|name| name == RECORD_ACKED) => {
                "no record is ever acknowledged with acks=all, so none can be lost".to_owned()
            }
            SearchVerdict::Holds if verdicts.missing.is_empty() && verdicts.is_vacuous => {
                verdicts.gaps.main_question.clone().unwrap_or_default()
            }
            SearchVerdict::Holds if verdicts.is_vacuous => format!(
                "no run reaches {}, which the result depends on",
                verdicts.missing.join(", ")
            ),
            SearchVerdict::Holds if verdicts.liveness() == Some(Verdict::Inconclusive) => {
                let safety = verdicts.safety().map_or("", |_| "safety holds, but ");
                let why = match outcome.cycles {
                    Cycles::Undecided if is_interrupted => "fair cycles are undecided (interrupted)",
                    Cycles::Undecided if has_time_limit => "fair cycles are undecided (--budget or --max-mem)",
                    Cycles::Undecided => "fair cycles are undecided (too many states for --max-mem)",
                    Cycles::NotSearched | Cycles::None | Cycles::Found(_) => "liveness was not judged in all states",
                };
                format!("{safety}{why}")
            }
            SearchVerdict::Holds | SearchVerdict::Violated { .. } => return None,
        })
    }
}
