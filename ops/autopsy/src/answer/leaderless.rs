//! Warns of the replicas whose election would lose records.

use models::terms::ids::BrokerId;
use sim_core::words::joined;

use super::advice::{Advice, THEM, Urgency};
use super::commands::{print_records, resending, with_commands};
use super::condition::PartitionHealth;
use super::elections::{Election, NO_COST};
use super::recovery::{Need, Subject};
use super::words::brokers;
use crate::offsets::kept_log;

/// Partitions for which the cost of an unclean election gets a sentence of its own.
const COSTS_MAX: usize = 5;

impl Advice {
    /// Names the brokers whose logs need a check, and those that can be elected without any step.
    pub(super) fn add_leaderless(&mut self, health: &PartitionHealth<'_>, subject: &Subject<'_>) {
        if subject.need == Need::Nothing {
            return;
        }
        let (history, eligible) = (health.entry.history, health.eligible());
        let is_stopped = |id: &&BrokerId| history.is_down_or_unknown(**id);
        for id in eligible.iter().filter(is_stopped) {
            if subject.is_undecided()
                && !subject.unfit.contains_key(id)
                && let Some(((other, higher), lower)) = health.higher_checkpoint(*id)
            {
                self.kept.insert(*id);
                let sentence = format!(
                    "Keep broker {id} stopped for now: its checkpoint has the high watermark {lower} for {THEM}, and that of broker {other} has {higher}, so its disk may be an older copy."
                );
                self.add_sentence(health.entry, Urgency::Prevent, sentence);
            }
        }
        for id in eligible
            .iter()
            .filter(|id| !is_stopped(id) && subject.unfit.contains_key(id))
        {
            let sentence = format!(
                "Act soon: broker {id} runs, and the controller can elect it for {THEM} although it lacks records."
            );
            self.add_sentence(health.entry, Urgency::Prevent, sentence);
        }
        if let Need::Leader(best) = &subject.need {
            best.iter().for_each(|id| self.add_later_start(health, *id));
        }
        if subject.is_undecided() {
            let unchecked = if health.is_eligibility_seen() {
                &eligible
            } else {
                &health.state.replicas
            };
            self.check_first.extend(
                unchecked
                    .iter()
                    .filter(|id| is_stopped(id) || health.entry.has_failed_directory(**id)),
            );
        }
    }

    /// Asks for a check if the best log begins later than another one. The segments do not show whether retention is the reason.
    fn add_later_start(&mut self, health: &PartitionHealth<'_>, id: BrokerId) {
        let first = |id: &BrokerId| Some((kept_log(health.entry, *id)?.runs.first()?.offsets.start, *id));
        let Some((lowest, other)) = health.state.replicas.iter().filter_map(first).min() else {
            return;
        };
        let own = kept_log(health.entry, id).map_or(0, |log| log.start);
        let partition = health.entry.partition;
        let is_trimmed = partition.start.get().is_some_and(|(_, (start, _))| *start >= own);
        let first_lack = health.comparison.as_ref().ok().and_then(|logs| logs.lacks(id).first());
        let is_counted = first_lack.is_some_and(|lack| lack.start < own);

        if lowest < own
            && !is_trimmed
            && !is_counted
            && let Some(log) = partition.stored_log(other)
        {
            let sentence = format!(
                "Check that the offsets of {THEM} below {own} have expired on broker {id}, or that you have left out its older segments. Broker {other} has them, and would delete them as its follower. If neither is so, save them now. {}",
                resending(health.entry)
            );
            let sentence = with_commands(sentence, print_records(other, &health.entry.label(), log));
            self.add_sentence(health.entry, Urgency::Prevent, sentence);
        }
    }

    /// Adds the records that an unclean election would lose.
    pub(super) fn add_costs(&mut self, health: &PartitionHealth<'_>) {
        let mut elections = health.elections();
        elections.retain(|election| election.loses != NO_COST);
        if elections.is_empty() {
            return;
        }
        self.costs += 1;
        let sentence = if self.costs <= COSTS_MAX {
            let cost = |election: &Election| format!("broker {} would lose {}", election.broker, election.loses);
            let costs = joined(elections.iter().map(cost), "; ");
            format!("Do not force an election of {THEM}: {costs}.")
        } else {
            format!("Do not force an election of {THEM} either.")
        };
        self.add_sentence(health.entry, Urgency::Elect, sentence);
    }

    /// Warns of an added replica in the ELR. Without a leader, the recovery asks for the segments.
    pub(super) fn add_doubtful_replica(&mut self, health: &PartitionHealth<'_>, id: BrokerId) {
        if health.state.leader.is_some() {
            let sentence = format!(
                "Do not stop {} before broker {id} is in sync: it would be elected for {THEM}, and only its segments or the metadata log show whether it has the records.",
                brokers(&health.state.isr)
            );
            self.add_sentence(health.entry, Urgency::Prevent, sentence);
        }
    }

    /// Warns of a replica that lacks records, and that would be elected if the leader stopped.
    pub(super) fn add_incomplete_replica(&mut self, health: &PartitionHealth<'_>, id: BrokerId) {
        let state = health.state;
        let sentence = match state.leader {
            _ if !state.replicas.contains(&id) => {
                format!("Do not add broker {id} to {THEM} again until the ISR has min.insync.replicas members.")
            }
            None => return,
            // The recovery plays its start.
            Some(_) if health.entry.history.is_down_or_unknown(id) && state.isr.contains(&id) => return,
            Some(_) => format!(
                "Do not stop {}: broker {id} would be elected for {THEM}, and {} would be lost.",
                brokers(&state.isr),
                health.election(id).loses
            ),
        };
        self.add_sentence(health.entry, Urgency::Prevent, sentence);
    }
}
