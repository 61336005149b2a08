//! Withdraws an all-clear if the question touches something that the model lacks, and that could make the answer worse.

use checker::properties::Harm;
use sim_core::words::labelled_list;
use sim_tools::coverage::{self, why_inconclusive};

use super::{Answer, Claim, Doubt, Exit, Extent, Verdict};
use crate::diagnosis::gaps::{Gap, race_behind};
use crate::diagnosis::known::bug_name;
use crate::diagnosis::unmodelled::hiding;

impl Answer {
    /// Whether its verdict is `HOLDS` or `none found`.
    pub fn is_all_clear(&self) -> bool {
        matches!(self.verdict(), Verdict::Holds | Verdict::NoneFound)
    }

    /// Makes an all-clear inconclusive, if there is a gap. Damage that was found stands, but `--fail-on` no longer passes it, because the
    /// gap can hide damage with another cause.
    pub fn withdraw_all_clear(&mut self, gaps: impl IntoIterator<Item = coverage::Gap>) {
        let is_accepted = self.expected.claim == Claim::Holds && self.exit() == Exit::Expected;
        if !self.is_all_clear() && !is_accepted {
            return;
        }
        self.not_modelled = Vec::from_iter(gaps);
        self.not_modelled.sort();
        self.not_modelled.dedup();
        if let Some(why) = why_inconclusive(&self.not_modelled) {
            let found = if self.head().is_some() {
                "nothing else"
            } else {
                "nothing"
            };
            self.extent = Extent::Inconclusive(Doubt::NotModelled, format!("{found} was found, but {why}"));
        }
    }

    /// Makes the all-clear of a random search inconclusive, if the trace of a known loss fits the faults and the settings.
    pub(crate) fn withdraw_for_open_bugs(&mut self) {
        let bugs = self.open_bugs();
        if self.verdict() == Verdict::NoneFound && !bugs.is_empty() {
            let why = format!(
                "nothing was found, but these faults are enough for a loss by the known {}. `--budget 10min` searches longer",
                labelled_list("bug", bugs)
            );
            self.extent = Extent::Inconclusive(Doubt::Incomplete, why);
        }
    }

    /// Makes an all-clear inconclusive if a leader has lacked a record for a while, because a fault at that moment might have lost it.
    pub(crate) fn withdraw_for_returning_record(&mut self) {
        if self.is_all_clear() && self.asks_about(Harm::Lost) && self.gaps.contains(&Gap::ReturningRecord) {
            self.gaps.retain(|gap| *gap != Gap::ReturningRecord);
            self.extent = Extent::Inconclusive(Doubt::Incomplete, Gap::ReturningRecord.to_string());
        }
    }

    /// Returns the behaviour of Kafka that can do the damage which its search has looked for, and that this search lacks.
    pub(crate) fn unmodelled_behaviour(&self) -> Vec<coverage::Gap> {
        let of_search = |gap: &Gap| match gap {
            Gap::ClosedRace { bug, switch } => Some(coverage::Gap {
                name: format!("the bug {}", bug_name(bug)),
                reason: format!("{}, which needs {switch}=open", race_behind(switch)),
            }),
            Gap::PartialCommit if self.asks_about(Harm::BrokenTransaction) => Some(coverage::Gap {
                name: "a transaction that commits only its records or only its offsets".to_owned(),
                reason: "a search cannot see this form of the bug half-commit".to_owned(),
            }),
            _ => None,
        };
        let mut gaps = hiding(&self.scenario, |harm| self.asks_about(harm));
        gaps.extend(self.gaps.iter().filter_map(of_search));
        gaps
    }

    /// Whether a gap needs no warning, because a verdict without damage is inconclusive if the gap matters to it.
    pub(super) fn is_left_to_verdict(&self, gap: &Gap) -> bool {
        let can_withdraw = matches!(
            gap,
            Gap::ClosedRace { .. } | Gap::Unmodelled { .. } | Gap::PartialCommit | Gap::NotRuledOut(_)
        );
        can_withdraw && self.head().is_none()
    }

    /// Returns the sentence that follows accepted damage, if a gap keeps the answer from passing.
    pub(super) fn doubt_beside_damage(&self) -> Option<String> {
        match &self.extent {
            Extent::Inconclusive(Doubt::NotModelled, why) if self.head().is_some() => {
                Some(format!("The search for anything else is INCONCLUSIVE: {why}."))
            }
            _ => None,
        }
    }

    /// A delay is the verdict only if the scenario names a property about it.
    fn asks_about(&self, harm: Harm) -> bool {
        match &self.scenario.properties[..] {
            [] => harm != Harm::Delayed,
            named => named.iter().any(|name| Harm::of(name) == harm),
        }
    }
}
