//! Plays the starts that an operator would try without a plan, and warns of those that elect a shorter log.

use std::collections::{BTreeMap, BTreeSet};

use models::terms::Choice;
use models::terms::ids::{BrokerId, Brokers};

use super::rehearsal::Rehearsal;
use super::situation::Situation;
use crate::answer::words::{brokers, some};
use crate::judge::brokers_where;

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Hazard {
    /// The start of this broker can elect its own log, which lacks records.
    ShorterLog { started: BrokerId, is_damaged: bool },
    /// The start of the eligible brokers can elect the last known leader instead, whose log the files do not show.
    LastKnownLeader { started: Brokers, elected: BrokerId },
}

/// The hazards, each with the names of its partitions.
pub(super) struct Hazards(BTreeMap<Hazard, Vec<String>>);

impl Hazards {
    /// `opening` has the nodes that the plan starts first, which it has shown to be harmless.
    pub fn of(situation: &Situation<'_>, mut rehearsal: Rehearsal<'_>, opening: &[BrokerId]) -> Self {
        let mut hazards: BTreeMap<Hazard, Vec<String>> = BTreeMap::new();
        for (at, subject) in situation.subjects.iter().enumerate() {
            let mut add = |hazard| hazards.entry(hazard).or_default().push(subject.entry.label());
            // The setting has a step of its own.
            rehearsal.turn_off(at);
            let stopped = brokers_where(&subject.state.replicas, |id| !situation.runs(*id));
            let unfit = brokers_where(&stopped, |id| subject.unfit.contains_key(id) && !opening.contains(id));
            if !unfit.is_empty() {
                // The last known leader is elected only after the others have left the ELR, so all start, in any order.
                let elected = rehearsal.outcomes_of_start(at, &stopped).elected;
                for started in unfit
                    .into_iter()
                    .filter(|id| elected.iter().any(|(leader, _)| leader == id))
                {
                    let is_damaged = subject.damaged.contains(&started);
                    add(Hazard::ShorterLog { started, is_damaged });
                }
            }
            if subject.is_undecided() && subject.is_eligibility_seen {
                let started = brokers_where(&subject.eligible, |id| !situation.runs(*id));
                for (elected, choice) in rehearsal.outcomes_of_start(at, &started).elected {
                    if choice == Choice::LastKnown && !subject.eligible.contains(&elected) {
                        let started = started.clone();
                        add(Hazard::LastKnownLeader { started, elected });
                    }
                }
            }
        }
        Self(hazards)
    }

    /// Returns the brokers that must not start now.
    pub(crate) fn brokers(&self) -> BTreeSet<BrokerId> {
        let started = self.0.keys().flat_map(|hazard| match hazard {
            Hazard::ShorterLog { started, .. } => std::slice::from_ref(started),
            Hazard::LastKnownLeader { started, .. } => started,
        });
        started.copied().collect()
    }

    pub(crate) fn warnings(&self) -> impl Iterator<Item = String> {
        self.0.iter().map(|(hazard, partitions)| match hazard {
            Hazard::ShorterLog { started, is_damaged } => format!(
                "Keep broker {started} stopped for now: it can be elected for {}, and the others would cut their logs to its length.{}",
                some(partitions),
                if *is_damaged { " Check that its volume is mounted. If you can restore its data, do that first, and ask again." } else { "" }
            ),
            Hazard::LastKnownLeader { started, elected } => format!(
                "Do not start {} while broker {elected} runs: after a crash, a broker leaves the ELR when it registers, and then the last known leader of {}, broker {elected}, is elected even with an empty disk. Unless its log is known to be whole, you have to stop broker {elected} first. The comparison below decides that.",
                brokers(started),
                some(partitions)
            ),
        })
    }
}
