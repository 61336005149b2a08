//! Advises on a partition without a leader, and on one whose next leader would lack records.

use models::decisions::reassignment::difference;
use models::terms::UncleanElection;
use models::terms::ids::{BrokerId, Brokers};
use sim_core::words::plural;

use super::advice::{Advice, THEM, Urgency};
use super::condition::PartitionHealth;
use super::coverage::DESCRIBE_TOPICS;
use super::elections::Election;
use super::trial::Damage;
use super::words::{brokers, capital};
use crate::history::EmptyLogCause;

/// Partitions for which the cost of an unclean election gets a sentence of its own.
const COSTS_MAX: usize = 5;
const ELECT: &str = "`kafka-leader-election --election-type unclean`";
/// The command that shows the end of a log.
const LAST_BATCH: &str = "`kafka-dump-log --files LAST_SEGMENT.log | tail -1`";

impl Advice {
    /// Advises on the starts that give a partition its leader. A start that loses records in some state comes after a check.
    pub(super) fn add_starts(&mut self, health: &PartitionHealth<'_>, candidates: &[BrokerId]) {
        if candidates.is_empty() {
            return;
        }
        let is_safe = |id: &BrokerId| {
            let trial = health.try_starts(&[*id]);
            !trial.may_stall && trial.risks.is_empty()
        };
        let safe: Brokers = candidates.iter().copied().filter(is_safe).collect();
        let start = if safe.is_empty() { candidates } else { &safe };
        // The operator may start them in any order.
        let orders = (0..start.len()).map(|first| [&start[first..], &start[..first]].concat());
        let risks: Vec<(BrokerId, Damage)> = orders.flat_map(|order| health.try_starts(&order).risks).collect();
        let is_disk = start.iter().all(|id| health.entry.has_failed_directory(*id));
        let at_risk = |kind: Damage| -> Brokers {
            let is_at_risk = |id: &BrokerId| risks.contains(&(*id, kind));
            start.iter().copied().filter(is_at_risk).collect()
        };
        let (tails, disks) = (at_risk(Damage::Tail), at_risk(Damage::Disk));
        match is_disk {
            // The repair is the check.
            true => self.check_first.extend(start),
            false => self.add_checks(health, &tails, &disks),
        }
        let gain = match (tails.is_empty(), disks.is_empty()) {
            _ if is_disk => "without a loss, unless its data is damaged",
            (false, _) => "without a loss, unless it has lost power or its disk",
            (true, false) => "without a loss, unless it has lost its disk",
            (true, true) if start.iter().all(|id| health.has_stopped_cleanly(*id)) => "without a loss",
            (true, true) => "with the longest log that is left",
        };
        let order = self.start(health, Urgency::Start, start);
        let first = if is_disk { "" } else { " first" };
        self.add_sentence(
            health,
            Urgency::Start,
            format!("{order}{first}: that gives {THEM} a leader {gain}."),
        );
        self.add_costs(health);
    }

    fn add_checks(&mut self, health: &PartitionHealth<'_>, tails: &[BrokerId], disks: &[BrokerId]) {
        self.check_first.extend(tails.iter().chain(disks));
        if !disks.is_empty() {
            let sentence = format!(
                "Before {} {}, check that the folder of {THEM} is still there, with its segments. An empty disk would be elected, and the other replicas would be emptied, too.",
                brokers(disks),
                plural(disks.len(), "starts", "start")
            );
            self.add_sentence(health, Urgency::Check, sentence);
        }
        if !tails.is_empty() && health.state.replicas.len() > 1 {
            let sentence = format!(
                "Before {} {}, compare the end of {THEM} there with that on the other replicas: {LAST_BATCH}. A crash can have shortened it. If it is shorter, keep it stopped, and ask again with these segments.",
                brokers(tails),
                plural(tails.len(), "starts", "start")
            );
            self.add_sentence(health, Urgency::Check, sentence);
        }
    }

    fn add_costs(&mut self, health: &PartitionHealth<'_>) {
        let mut elections = health.elections();
        elections.retain(|election| election.loses != "nothing");
        if elections.is_empty() {
            return;
        }
        self.costs += 1;
        let sentence = match (health.entry.unclean(), self.costs <= COSTS_MAX) {
            (UncleanElection::Allowed, _) => format!(
                "Start no other replica of {THEM} before: unclean.leader.election.enable lets it lead. {}.",
                capital(&costs(&elections))
            ),
            (UncleanElection::Refused, true) => format!("Do not force an election of {THEM}: {}.", costs(&elections)),
            (UncleanElection::Refused, false) => format!("Do not force an election of {THEM} either."),
        };
        self.add_sentence(health, Urgency::Elect, sentence);
    }

    /// Advises on a partition of which no file shows the eligible replicas.
    pub(super) fn add_all_starts(&mut self, health: &PartitionHealth<'_>, down: &[BrokerId]) {
        let ask = format!(
            "The columns Isr and Elr of {DESCRIBE_TOPICS} would show them, with a tool and brokers of 3.8 or later"
        );
        self.add_sentence(
            health,
            Urgency::Elect,
            format!("Do not force an election of {THEM}: the eligible replicas are not known. {ask}."),
        );
        if down.is_empty() {
            return;
        }
        self.add_checks(health, &[], down);
        let order = self.start(health, Urgency::Start, down);
        let sentence = match health.entry.unclean() {
            UncleanElection::Allowed => format!(
                "Turn unclean.leader.election.enable off for {THEM}, or else the first replica that starts leads. Then {}.",
                order.to_lowercase()
            ),
            UncleanElection::Refused => format!("{order}: the controller then elects an eligible replica of {THEM}."),
        };
        self.add_sentence(health, Urgency::Start, sentence);
    }

    /// Advises on a replica that would be elected although it lacks records.
    pub(super) fn add_incomplete_replica(
        &mut self,
        health: &PartitionHealth<'_>,
        id: BrokerId,
        lack: Option<EmptyLogCause>,
    ) {
        let state = health.state;
        let sentence = match state.leader {
            _ if !state.replicas.contains(&id) => {
                format!("Do not add broker {id} to {THEM} again until the ISR has min.insync.replicas members.")
            }
            Some(_)
                if health
                    .entry
                    .history
                    .activity(id)
                    .known()
                    .is_none_or(|activity| activity.is_down())
                    && state.isr.contains(&id) =>
            {
                self.kept.insert(id);
                format!(
                    "Keep broker {id} stopped until the controller has elected other leaders: it would lead {THEM}, and the others would cut their logs to its length. Ask again when the quorum is back: that may need an unclean election."
                )
            }
            Some(_) => format!(
                "Do not stop {}: broker {id} would be elected for {THEM}, and {} would be lost.",
                brokers(&state.isr),
                health.election(id).loses
            ),
            None if health.best()[..] == [id] => {
                let order = self.start(health, Urgency::Start, &[id]);
                let sentence = format!("{order} first: its log of {THEM} has shrunk, but it is still the longest one.");
                return self.add_sentence(health, Urgency::Start, sentence);
            }
            None => {
                self.kept.insert(id);
                let others: Brokers = health.best().into_iter().filter(|other| *other != id).collect();
                let way = match (&health.complete()[..], &others[..]) {
                    ([], []) => format!(
                        "Restore its data, or find the replica with the longest log ({LAST_BATCH}), and elect it uncleanly first."
                    ),
                    ([], others) => format!(
                        "Restore its data, or elect {} uncleanly first: {}.",
                        brokers(others),
                        self.election_steps(health, others, &[id])
                    ),
                    (complete, _) if lack == Some(EmptyLogCause::Removed) || complete.len() > 1 => {
                        format!("Start {} first.", brokers(complete))
                    }
                    (complete, _) => format!(
                        "Start {} first, and elect it uncleanly if it does not lead then.",
                        brokers(complete)
                    ),
                };
                format!(
                    "Keep broker {id} stopped: it would be elected for {THEM}, and the others would cut their logs to its length. {way}"
                )
            }
        };
        self.add_sentence(health, Urgency::Prevent, sentence);
    }

    /// Advises on the unclean election that a partition without eligible replicas needs.
    pub(super) fn add_unclean_election(&mut self, health: &PartitionHealth<'_>) {
        let best = health.best();
        if best.is_empty() {
            let sentence = format!(
                "Find the replica of {THEM} with the longest log ({LAST_BATCH}), stop the others, and run {ELECT}. It takes the first replica that runs."
            );
            return self.add_sentence(health, Urgency::Elect, sentence);
        }
        let steps = capital(&self.election_steps(health, &best, &[]));
        let has = if health.were_eligible().is_empty() {
            "the longest log"
        } else {
            "all records"
        };
        let mut sentence = format!(
            "{steps} for {THEM}: {} {} {has}.",
            brokers(&best),
            plural(best.len(), "has", "have")
        );
        if let Some(wrong) = health.state.replicas.first().copied().filter(|id| !best.contains(id)) {
            sentence += &format!(
                " The election takes the first replica that runs, and broker {wrong} would lose {}.",
                health.election(wrong).loses
            );
        }
        self.add_sentence(health, Urgency::Elect, sentence);
    }

    /// Returns the steps after which an unclean election takes one of the best replicas. `named` stay stopped anyway.
    fn election_steps(&mut self, health: &PartitionHealth<'_>, best: &[BrokerId], named: &[BrokerId]) -> String {
        let replicas = &health.state.replicas;
        let chosen = replicas.iter().position(|id| best.contains(id)).unwrap_or(0);
        let before = difference(&replicas[..chosen], named);
        let stopped = health.down(&before);
        let running = difference(&before, &stopped);
        let mut steps = Vec::new();
        steps.extend((!stopped.is_empty()).then(|| format!("keep {} stopped", brokers(&stopped))));
        if !health.down(&replicas[chosen..=chosen]).is_empty() {
            steps.push(
                self.start(health, Urgency::Start, &replicas[chosen..=chosen])
                    .to_lowercase(),
            );
        }
        steps.extend((!running.is_empty()).then(|| format!("stop {}", brokers(&running))));
        steps.push(format!("run {ELECT}"));
        steps.join(", then ")
    }
}

fn costs(elections: &[Election]) -> String {
    let cost = |election: &Election| format!("broker {} would lose {}", election.broker, election.loses);
    elections.iter().map(cost).collect::<Vec<_>>().join("; ")
}
