//! The answer for an operator: the partitions in trouble, the advice, the losses, the story, and the open questions.

mod advice;
mod condition;
mod lost;
mod open_questions;
mod story;
mod text;
mod verdict;
mod words;

use models::terms::ids::{BrokerId, Brokers};
use serde::Serialize;
use sim_core::words::prose_list;

use crate::history::{History, PartitionEntry};
use crate::offsets::{Logs, Loss};
use crate::time::Time;
use advice::Advice;
use open_questions::OpenQuestions;
use story::Story;

pub use crate::offsets::{Cause, Certainty};
pub use advice::{Election, Restart};
pub(crate) use condition::{Condition, PartitionHealth};
pub use lost::{Decision, LostRecords};
pub use story::StoryLine;
pub(crate) use story::period;
pub use verdict::Verdict;
pub(crate) use words::state;

/// A partition in trouble.
#[derive(Clone, Debug, Serialize)]
pub struct Trouble {
    /// The partition, such as `orders-0`.
    pub partition: String,
    /// Its worst problem.
    pub verdict: Verdict,
    /// The problem in one sentence.
    pub sentence: String,
    pub leader: Option<BrokerId>,
    /// The replicas. Empty if the files do not show the state.
    pub replicas: Brokers,
    pub isr: Brokers,
    pub elr: Brokers,
    /// The fewest brokers that have to stop, or to lose their disks, before committed records can be lost.
    pub faults_to_loss: Option<usize>,
    /// The cost of electing each replica that may lack records, if the partition has no leader or is at risk.
    pub elections: Vec<Election>,
}

/// The answer. Its fields are the keys of its JSON form.
#[derive(Clone, Debug, Serialize)]
pub struct Answer {
    /// The worst verdict of a partition.
    pub verdict: Verdict,
    /// The preset whose rules have judged, if the files show the release.
    pub preset: Option<&'static str>,
    /// The time at which the files end.
    pub time: Option<Time>,
    /// The number of partitions.
    pub partition_count: usize,
    /// The number of changes in the metadata log that were compared with the model.
    pub judged: u64,
    /// The partitions in trouble, the worst first.
    pub partitions: Vec<Trouble>,
    /// The brokers to start first, the most useful one first.
    pub start_first: Vec<BrokerId>,
    /// The things to do, the most urgent first.
    pub advice: Vec<String>,
    /// The brokers whose restart would do harm now.
    pub restarts: Vec<Restart>,
    /// The records that are gone.
    pub lost: Vec<LostRecords>,
    /// A sentence for each unclean election that the logs show to have lost nothing.
    pub harmless: Vec<String>,
    /// The decisions of the controller that no rule allows, or that have a known defect.
    pub decisions: Vec<Decision>,
    /// The events that led here, at most ten.
    pub story: Vec<StoryLine>,
    /// The open questions, each with the file that would answer it.
    pub not_known: Vec<String>,
}

#[derive(Default)]
struct Parts {
    troubles: Vec<Trouble>,
    lost: Vec<LostRecords>,
    harmless: Vec<String>,
    decisions: Vec<Decision>,
    advice: Advice,
    unknown: OpenQuestions,
}

impl Answer {
    /// Answers from a history.
    pub fn of(history: &History) -> Self {
        let mut parts = Parts::default();
        let cases: Vec<(Verdict, PartitionEntry<'_>, Vec<Loss>)> =
            history.partition_entries().map(|entry| parts.add(entry)).collect();
        let has_state = cases.iter().any(|(_, entry, _)| entry.partition.state().is_some()) || history.log.is_whole;
        let calm = if has_state { Verdict::Healthy } else { Verdict::Unknown };
        let verdict = parts
            .troubles
            .iter()
            .map(|trouble| trouble.verdict)
            .fold(calm, Verdict::max);
        // Partitions that only lack a replica are left out of the story of worse ones.
        let floor = if verdict > Verdict::Degraded {
            Verdict::Offline
        } else {
            verdict.min(Verdict::Truncated)
        };
        let mut story = Story::default();
        for (_, entry, losses) in cases
            .iter()
            .filter(|(verdict, _, losses)| *verdict >= floor || !losses.is_empty() || !has_state)
        {
            story.add(*entry, losses);
        }
        parts.troubles.sort_by_key(|trouble| std::cmp::Reverse(trouble.verdict));
        parts.lost.sort_by_key(|lost| std::cmp::Reverse(lost.certainty));
        parts.decisions.sort_by_key(|decision| (decision.time, decision.record));
        let (advice, start_first, restarts) = parts.advice.finish();
        Self {
            verdict,
            preset: history.preset(),
            time: Some(history.end()).filter(|time| *time > Time(0)),
            partition_count: cases.len(),
            judged: history.log.judged,
            partitions: parts.troubles,
            start_first,
            advice,
            restarts,
            lost: parts.lost,
            harmless: parts.harmless,
            decisions: parts.decisions,
            story: story.finish(history, verdict <= Verdict::Truncated),
            not_known: parts.unknown.finish(history),
        }
    }
}

impl Parts {
    /// Adds all parts of the answer for one partition.
    fn add<'h>(&mut self, entry: PartitionEntry<'h>) -> (Verdict, PartitionEntry<'h>, Vec<Loss>) {
        let (label, health) = (entry.label(), PartitionHealth::of(entry));
        let losses = health
            .as_ref()
            .map_or_else(|| Logs::of(entry).losses(), |health| health.logs.losses());
        for loss in &losses {
            self.lost.push(LostRecords::of(entry, loss));
            let keeps = |id: &BrokerId| !loss.cuts.contains_key(id) && entry.history.is_up(*id) == Some(false);
            let keepers: Vec<BrokerId> = loss.holders.keys().copied().filter(keeps).collect();
            let old = loss
                .step
                .and_then(|at| entry.partition.steps[entry.partition.last_led(at)?].state.leader);
            let keepers = if keepers.is_empty() {
                old.into_iter()
                    .filter(|id| keeps(id) && loss.leader != Some(*id))
                    .collect()
            } else {
                keepers
            };
            if !keepers.is_empty() {
                self.advice.add_recovery(label.clone(), &keepers);
            }
            loss.prevention()
                .into_iter()
                .for_each(|lesson| self.advice.prevention(label.clone(), lesson));
        }
        self.unknown.past(entry, &losses);
        self.harmless.extend(lost::harmless(entry, &losses));
        let past = losses
            .iter()
            .max_by_key(|loss| loss.certainty)
            .map(|loss| (loss.certainty.verdict(), loss.headline()));
        let (present, elections) = match &health {
            Some(health) => self.present(health),
            None => (self.without_state(entry).filter(|_| past.is_none()), Vec::new()),
        };
        let (verdict, sentence) = match (past, present) {
            (None, None) => return (Verdict::Healthy, entry, losses),
            (Some((verdict, said)), None) | (None, Some((verdict, said))) => (verdict, format!("{label} {said}.")),
            (Some((past, was)), Some((present, is))) if past > present => {
                (past, format!("{label} {was}; now it {is}."))
            }
            (Some(_), Some((present, is))) => (present, format!("{label} {is}.")),
        };
        let state = entry
            .partition
            .state()
            .cloned()
            .unwrap_or_else(crate::history::empty_state);
        self.troubles.push(Trouble {
            partition: label,
            verdict,
            sentence,
            leader: state.leader,
            replicas: state.replicas,
            isr: state.isr,
            elr: state.elr,
            faults_to_loss: health.as_ref().map(PartitionHealth::faults_to_loss),
            elections,
        });
        (verdict, entry, losses)
    }

    /// Adds the parts that concern the current state. Returns its worst problem, and the cost of elections.
    fn present(&mut self, health: &PartitionHealth<'_>) -> (Option<(Verdict, String)>, Vec<Election>) {
        let conditions = health.conditions();
        conditions
            .iter()
            .for_each(|condition| self.advice.add(health, condition));
        if health.state.leader.is_some() && !conditions.iter().any(|condition| condition.verdict() == Verdict::Stuck) {
            self.advice.add_reassignment(health);
        }
        self.advice.try_restarts(health);
        let findings = health.entry.partition.findings.iter();
        self.decisions
            .extend(findings.map(|finding| Decision::of(health.entry, finding, health.faults_to_loss())));
        let Some(worst) = conditions.first() else {
            return (None, Vec::new());
        };
        if health.state.leader.is_none() {
            self.unknown.ends(health);
        }
        let may_elect = health.state.leader.is_none() || worst.verdict() == Verdict::AtRisk;
        let mut sentence = health.sentence(worst);
        // Without the metadata log, the state alone shows these defects.
        let defect = match worst {
            Condition::Endless => Some("replaced-target"),
            Condition::NoneEligible => Some("min-isr"),
            Condition::EligibleButIncomplete(_, Some(crate::history::EmptyLogCause::Removed)) => Some("moved-elr"),
            _ => None,
        };
        if let Some(defect) = defect.filter(|_| health.entry.partition.findings.is_empty()) {
            sentence += &format!(", which fits {}", lost::defect_name(defect));
        }
        (
            Some((worst.verdict(), sentence)),
            if may_elect { health.elections() } else { Vec::new() },
        )
    }

    /// Compares the replicas of a partition whose leader the files do not show.
    fn without_state(&mut self, entry: PartitionEntry<'_>) -> Option<(Verdict, String)> {
        let logs = Logs::of(entry);
        let mut ends: Vec<_> = logs.ends().collect();
        ends.sort_by_key(|(_, end)| std::cmp::Reverse(end.offset));
        let highest = ends.first()?.1.offset;
        let longest: Vec<BrokerId> = ends
            .iter()
            .filter(|(_, end)| end.offset == highest)
            .map(|(id, _)| *id)
            .collect();
        if longest.len() == ends.len() {
            return None;
        }
        self.advice.add_longest_log(entry.label(), &longest);
        let at = |(id, end): &(BrokerId, crate::offsets::LogEnd)| {
            format!(
                "{}{} on broker {id}",
                if end.is_exact { "" } else { "at least " },
                end.offset
            )
        };
        let ends: Vec<String> = ends.iter().map(at).collect();
        Some((
            Verdict::Unknown,
            format!(
                "has replicas that may differ: the end offset is {}",
                prose_list(&ends, "and")
            ),
        ))
    }
}
