//! Words the second line of a verdict: the other harms, and what the search does not cover.

use models::terms::Fault;
use sim_core::words::{labelled_list, plural, prose_list};

use super::noun;
use crate::answer::phrases::{self, bug_name};
use crate::answer::{Answer, Extent, Harm, Origin, Outcome};
use crate::gaps::Gap;

impl Answer {
    /// Names what the scenario asks for, and what has had less effect than a user would expect.
    fn without_effect(&self) -> Vec<String> {
        let never = |fault| match fault {
            Fault::Wipe | Fault::Shorten | Fault::RemoveFile | Fault::SpoilFile => {
                format!("The fault {fault} NEVER HAPPENED: it needs a stopped broker, as with crash=1 or stop=1.")
            }
            Fault::Restore => {
                format!("The fault {fault} NEVER HAPPENED: it needs two stops of a broker, as with crash=2.")
            }
            _ => format!("The fault {fault} NEVER HAPPENED."),
        };
        let mut sentences: Vec<String> = self.unused_faults().take(1).map(never).collect();

        if self.scenario.faults.wipe > 0 && self.unused_faults().all(|fault| fault != Fault::Wipe) {
            sentences.push("A wipe empties only the disk of a broker that has already stopped.".to_owned());
        }
        if self.scenario.faults.restore > 0 && self.unused_faults().all(|fault| fault != Fault::Restore) {
            sentences.push("The search takes no backup of a running broker.".to_owned());
        }
        if self.scenario.clients.is_empty() && self.scenario.script.is_empty() && self.scenario.prelude.is_none() {
            sentences.push("The scenario has NO PRODUCER, so it has no record to lose.".to_owned());
        }
        if phrases::predates_minimum(&self.scenario) {
            sentences
                .push("Real 0.8.1 has NO min.insync.replicas, but the model applies it, so set it to 1.".to_owned());
        }
        if phrases::ignores_unclean_setting(&self.scenario) {
            sentences.push(
                "Unlike ZooKeeper, KRaft IGNORES unclean.leader.election.enable in this release (KAFKA-12670)."
                    .to_owned(),
            );
        }
        sentences
    }

    /// Returns what a loss needs beside its faults, and what else matters beside it.
    fn after_loss(&self, loss: &Outcome) -> Option<String> {
        let mut sentences = Vec::new();
        let mut beside = self.beside_a_loss();
        if self.origin == Origin::Check && loss.delays.is_none() && !loss.cause.is_allowed() {
            sentences.push("Its delays were not counted, so it may need a narrow race.".to_owned());
        } else if loss.cause.name() == Some("lossy-restart") {
            sentences.push(
                "The broker must return while it is in the ISR: within seconds, or as its last member.".to_owned(),
            );
        } else if loss.story.has_overlapping_stops && beside.is_none() {
            beside = Some("The shutdowns overlap: wait for a complete ISR after each broker.".to_owned());
        }
        sentences.extend(beside);
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }

    /// Returns the second line, which answers for the other harms. After a loss, they can wait for the line `also`.
    pub(super) fn other_harms(&self, head: Option<&Outcome>) -> Option<String> {
        if let Some(loss) = head.filter(|head| head.is_loss()) {
            return self.after_loss(loss);
        }
        if head.is_some_and(|head| head.further_crashes > 0) && !self.outcomes.iter().any(Outcome::is_loss) {
            let within_budget = format!("With {}, no loss was found.", phrases::budget(&self.scenario.faults));
            return Some([vec![within_budget], self.about_gaps(head)].concat().join(" "));
        }
        let mut possible: Vec<&Outcome> = self
            .outcomes
            .iter()
            .filter(|outcome| outcome.further_crashes == 0)
            .collect();
        let mut absent = self.watched.clone();
        absent.retain(|harm| possible.iter().all(|outcome| outcome.harm != *harm) && *harm != Harm::BrokenInvariant);
        absent.retain(|harm| *harm != Harm::BrokenTransaction || !self.gaps.contains(&Gap::PartialCommit));
        absent
            .retain(|harm| *harm != Harm::Lost || head.map_or(!self.asks_about_losses(), |head| head.relief.is_none()));
        possible.retain(|outcome| {
            head.is_none_or(|head| head.harm != outcome.harm) && outcome.harm < Harm::BrokenInvariant
        });
        // An outage that nobody has asked about stands only under `also`, and so does what the settings allow.
        possible.retain(|outcome| (outcome.harm != Harm::Stuck || outcome.counts()) && !outcome.is_minor());
        possible.sort_by_key(|outcome| outcome.harm);
        possible.dedup_by_key(|outcome| outcome.harm);
        let mut sentences = self.without_effect();
        if !possible.is_empty() {
            let with_cause = |outcome: &&Outcome| match outcome.cause.is_allowed() {
                true => outcome.effect(),
                false => format!("{} ({})", outcome.effect(), outcome.cause.label()),
            };
            let start = if head.is_some() {
                "Faults can also"
            } else {
                "But faults can"
            };
            sentences.push(format!(
                "{start} {}.",
                prose_list(possible.iter().map(with_cause), "and")
            ));
        }
        let nouns = prose_list(absent.iter().map(|harm| noun(*harm)), "or");
        // A search past a known bug has its fix, so it proves nothing about the release.
        let is_proved = matches!(self.extent, Extent::AllStates(_)) && self.violated.is_none();
        match &self.extent {
            Extent::FirstViolation | Extent::Inconclusive(..) => {}
            _ if absent.is_empty()
                || self
                    .gaps
                    .iter()
                    .any(|gap| matches!(gap, Gap::Unmodelled { .. } | Gap::NotRuledOut(_))) => {}
            _ if is_proved => sentences.push(format!("There is no {nouns}.")),
            _ if head.is_some_and(|head| head.harm == Harm::BrokenInvariant) => sentences.push(format!(
                "No {nouns} was found. The search behind this violation was short."
            )),
            Extent::AllStates(_) | Extent::Sample(_) => sentences.push(format!("No {nouns} was found.")),
        }
        sentences.extend(self.about_gaps(head));
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }

    fn beside_a_loss(&self) -> Option<String> {
        if matches!(self.extent, Extent::Inconclusive(..)) {
            return Some("The search for anything else is INCONCLUSIVE.".to_owned());
        }
        let is_searched = matches!(self.extent, Extent::AllStates(_) | Extent::Sample(_));
        let asks_otherwise = is_searched
            && self.violated.is_none()
            && !self.asks_about_losses()
            && self
                .scenario
                .properties
                .iter()
                .any(|name| Harm::of(name) != Harm::BrokenInvariant)
            && self.counted().all(|outcome| !outcome.is_asked);
        asks_otherwise.then(|| format!("But in this search, {}.", self.claim()))
    }

    fn about_gaps(&self, head: Option<&Outcome>) -> Vec<String> {
        let open = self.open_bugs();
        let mut sentences = Vec::new();
        if !open.is_empty() {
            sentences.push(format!(
                "A loss by the {} is NOT RULED OUT.",
                labelled_list("bug", open)
            ));
        }
        if self.gaps.iter().any(|gap| matches!(gap, Gap::LossWithLag(_))) {
            sentences.push("If the followers lag, these faults DO LOSE a record.".to_owned());
        }
        if self.gaps.contains(&Gap::Timeouts) {
            sentences.push("Timeouts are searched only in part.".to_owned());
        }
        if self.gaps.contains(&Gap::PartialCommit) {
            sentences.push("The search can miss a transaction that commits in part.".to_owned());
        }
        let bug_of = |gap: &Gap| match gap {
            Gap::ClosedRace { bug, .. } | Gap::Unmodelled { bug, .. } => Some(bug_name(bug)),
            _ => None,
        };
        let bugs: Vec<String> = self.gaps.iter().filter_map(bug_of).collect();
        if !bugs.is_empty() {
            sentences.push(format!("The search cannot reach the {}.", labelled_list("bug", bugs)));
        } else if head.is_none_or(Outcome::is_minor)
            && self
                .gaps
                .iter()
                .any(|gap| !matches!(gap, Gap::Timeouts | Gap::NotRuledOut(_) | Gap::LossWithLag(_)))
        {
            sentences.push(format!("See the {} below.", plural(self.gaps.len(), "gap", "gaps")));
        }
        sentences
    }
}
