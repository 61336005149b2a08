//! Judges each partition, and collects its losses, its advice and its open questions.

use models::rules::defects::{MIN_ISR, MOVED_ELR, REPLACED_TARGET};
use models::terms::ids::{BrokerId, Brokers};
use serde::Serialize;
use sim_core::words::{plural, prose_list};

use super::advice::{Advice, THEM, Urgency};
use super::condition::{Condition, PartitionHealth};
use super::elections::{Election, in_words};
use super::lost::{self, Decision, LostRecords};
use super::open_questions::{OpenQuestions, restarted_leader};
use super::recovery::{Need, Subject};
use super::verdict::Verdict;
use super::words;
use crate::fact::Basis;
use crate::history::{EmptyLogCause, PartitionEntry, UNCLEAN, empty_state};
use crate::judge::brokers_where;
use crate::offsets::{Cause, LogEnd, Logs, Loss, destroyed_batches, missing_offsets};

const UNLISTED: &str = "is on a disk, but not in the table of topics, or there with another id: unless that table is partial or old, ZooKeeper lacks the topic, and no start gives it a leader";
const KEEP_UNLISTED: &str = "Copy the folder of {partitions} on each broker, and do not create the topic again before that. Unless it was deleted on purpose, restore newer data of ZooKeeper, or move these folders out of log.dirs while their broker is stopped, create the topic, and send the records again from the longest copy.";
const CHECK_MOUNT: &str = "Check that the broker which began {partitions} with a new log has its volume mounted, and in log.dirs. If not, the lost records may still be on that volume: mount it at another path, and copy them, because the new log may have records by now.";
const FIND_MISSING: &str = "Look for the missing records of {partitions} in backups, and in segments that were moved or compressed. Print them with `kafka-dump-log --print-data-log --files`, and send them again (unless already done).";
const HANGING: &str = "A lost COMMIT or ABORT marker in {partitions} would leave a hanging transaction, which stops read_committed consumers. After the recovery, run `kafka-transactions --bootstrap-server HOST:PORT find-hanging --broker-id ID` for the leader; it lists those older than 15 minutes. An abort also hides records that were committed, so save them first with `kafka-dump-log --print-data-log --files`.";

/// A partition in trouble.
#[derive(Clone, Debug, Serialize)]
pub struct Trouble {
    /// The partition, such as `orders-0`.
    pub partition: String,
    /// Its worst problem.
    pub verdict: Verdict,
    /// The problem in one sentence.
    pub sentence: String,
    /// The ground of the leader and of the replicas below. They are empty if it is `unknown`.
    /// If it is `bounded`, no other replica has led since, but the leader may have ended.
    pub basis: Basis,
    pub leader: Option<BrokerId>,
    /// The replicas. Empty if the files do not show the state.
    pub replicas: Brokers,
    pub isr: Brokers,
    pub elr: Brokers,
    /// The fewest brokers that have to stop, or to lose their disks, before committed records can be lost.
    pub faults_to_loss: Option<usize>,
    /// The cost of electing each replica that may lack records, if the partition has no leader or is at risk.
    pub elections: Vec<Election>,
    /// Whether the rows of a table of topics hide the cause: a damaged log, a failed directory, or a missing column.
    pub is_beyond_table: bool,
}

impl Trouble {
    /// Whether it has no leader, and several replicas that could become one.
    pub(super) fn needs_choice(&self) -> bool {
        self.leader.is_none() && self.replicas.len() > 1
    }
}

#[derive(Default)]
pub(super) struct Parts<'h> {
    /// Whether the files do not show the quorum to be down.
    pub has_quorum: bool,
    pub subjects: Vec<Subject<'h>>,
    pub troubles: Vec<Trouble>,
    pub lost: Vec<LostRecords>,
    pub stranded: Vec<String>,
    pub harmless: Vec<String>,
    pub decisions: Vec<Decision>,
    pub advice: Advice,
    pub unknown: OpenQuestions,
}

impl<'h> Parts<'h> {
    /// Adds all parts of the answer for one partition.
    pub(crate) fn add(&mut self, entry: PartitionEntry<'h>) -> (Verdict, PartitionEntry<'h>, Vec<Loss>) {
        let (label, health) = (entry.label(), PartitionHealth::of(entry));
        let losses = health
            .as_ref()
            .map_or_else(|| Logs::of(entry).losses(), |health| health.logs.losses());
        for loss in &losses {
            self.lost.push(LostRecords::of(entry, loss));
            self.advise_on_loss(entry, health.as_ref(), loss);
        }
        self.unknown.past(entry, &losses);
        self.harmless.extend(lost::harmless(entry, &losses));
        let stranded_before = self.stranded.len();
        let of_elections = losses
            .iter()
            .map(|loss| (loss.certainty.verdict(), loss.headline(entry)));
        let past = self.add_missing(entry).into_iter().chain(of_elections);
        let past = past.max_by_key(|(verdict, _)| *verdict);
        let (mut present, elections) = match &health {
            Some(health) => self.present(health),
            None => (without_state(entry).filter(|_| past.is_none()), Vec::new()),
        };
        let has_lost = past.as_ref().is_some_and(|(verdict, _)| *verdict > Verdict::Truncated);
        let will_lose = self.stranded.len() > stranded_before;
        let may_have_lost = restarted_leader(entry, &losses).is_some();
        if (has_lost || will_lose || may_have_lost) && entry.history.topics.contains_key("__transaction_state") {
            self.advice.add_sentence(entry, Urgency::Rescue, HANGING.to_owned());
        }
        if entry.is_unlisted() {
            present = present.max(Some((Verdict::Stuck, UNLISTED.to_owned())));
            self.advice.add_sentence(entry, Urgency::Save, KEEP_UNLISTED.to_owned());
            self.stranded
                .push(format!("{label}: all records are stranded if its topic is gone."));
        }
        let (verdict, sentence) = match (past, present) {
            (None, None) => return (Verdict::Healthy, entry, losses),
            (Some((verdict, said)), None) | (None, Some((verdict, said))) => (verdict, format!("{label} {said}.")),
            (Some((past, was)), Some((present, is))) if past > present => {
                (past, format!("{label} {was}; now it {is}."))
            }
            (Some(_), Some((present, is))) => (present, format!("{label} {is}.")),
        };
        let mut state = health.as_ref().map_or_else(empty_state, |health| health.state.clone());
        if let Some(seen) = entry.partition.steps.last().map(|step| step.seen) {
            state.isr.retain(|_| seen.isr);
            state.elr.retain(|_| seen.elr);
        }
        self.troubles.push(Trouble {
            partition: label,
            verdict,
            sentence,
            basis: entry.state_now().basis(),
            is_beyond_table: entry.is_unlisted() || health.as_ref().is_some_and(is_beyond_table),
            leader: state.leader,
            replicas: state.replicas,
            isr: state.isr,
            elr: state.elr,
            faults_to_loss: health.as_ref().map(PartitionHealth::faults_to_loss),
            elections,
        });
        (verdict, entry, losses)
    }

    /// Adds the records that were removed from the middle or the start of all logs. Returns their verdict and their sentence.
    fn add_missing(&mut self, entry: PartitionEntry<'_>) -> Option<(Verdict, String)> {
        let (ranges, is_certain) = missing_offsets(entry)?;
        let offsets = words::some(&in_words(&ranges));
        let sentence = if is_certain {
            format!("has lost {offsets}: no replica has these records, and consumers skip them")
        } else {
            format!(
                "may have lost {offsets}: no log in these files has them, and no file shows a deletion or a compaction"
            )
        };
        self.stranded.push(format!("{} {sentence}.", entry.label()));
        self.advice
            .add_sentence(entry, Urgency::Rescue, FIND_MISSING.to_owned());
        Some((if is_certain { Verdict::Lost } else { Verdict::MaybeLost }, sentence))
    }

    fn advise_on_loss(&mut self, entry: PartitionEntry<'_>, health: Option<&PartitionHealth<'_>>, loss: &Loss) {
        let is_behind = |id: &BrokerId| health.is_some_and(|health| health.behind().contains(id));
        let may_be_down =
            |id: &BrokerId| entry.history.is_up(*id) == Some(false) || is_behind(id) && !entry.history.is_seen_up(*id);
        let keeps = |id: &BrokerId| !loss.cuts.contains_key(id) && may_be_down(id);
        let mut keepers: Vec<BrokerId> = loss.holders.keys().copied().filter(keeps).collect();
        let old = loss.step.and_then(|at| entry.partition.last_leader(at));
        if keepers.is_empty() {
            keepers.extend(old.filter(|id| keeps(id) && loss.leader != Some(*id)));
        }
        if !keepers.is_empty() {
            let sentence = format!(
                "Copy the folder of {THEM} on {} before {}: the lost records may still be there, and a start deletes them.",
                words::brokers(&keepers),
                plural(keepers.len(), "it starts", "they start")
            );
            self.advice.add_sentence(entry, Urgency::Save, sentence);
        }
        let may_be_empty = loss.cause == Cause::Unknown && loss.may_be_of_disk && loss.from == Some(0);
        if may_be_empty || loss.cause == Cause::EmptyDisk {
            self.advice
                .add_sentence(entry, Urgency::Prevent, CHECK_MOUNT.to_owned());
        }
        // The steps of the recovery keep the records that are still on a disk, or name those to send again.
        let is_on_disk = |id: &BrokerId| loss.holders.get(id) == Some(&loss.to);
        let is_planned = !entry.seems_served() && health.is_some_and(|health| health.comparison.is_ok());
        let is_covered = is_planned && keepers.iter().any(is_on_disk);
        if !is_covered
            && !entry.is_internal()
            && let Some(lesson) = loss.prevention(entry.min_isr())
        {
            self.advice.add_sentence(entry, Urgency::Rescue, lesson.to_owned());
        }
    }

    /// Adds the parts that concern the current state. Returns its worst problem, and the cost of elections.
    fn present(&mut self, health: &PartitionHealth<'h>) -> (Option<(Verdict, String)>, Vec<Election>) {
        let conditions = health.conditions();
        let subject = Subject::of(health, &conditions, self.has_quorum);
        if subject.need != Need::Nothing || !subject.left_behind.is_empty() {
            self.stranded.extend(health.stranded(&subject.left_behind));
            let label = health.entry.label();
            let sentence = |at| {
                format!(
                    "{label}: the damaged batch at offset {at}, with all its records. These files have no intact copy."
                )
            };
            self.stranded
                .extend(destroyed_batches(health.entry).into_iter().map(sentence));
        }
        conditions.iter().for_each(|condition| self.advise(health, condition));
        self.advice.add_leaderless(health, &subject);
        self.subjects.push(subject);
        if health.state.leader.is_some() && !conditions.iter().any(|condition| condition.verdict() == Verdict::Stuck) {
            self.advice.add_reassignment(health);
        }
        if health.basis == Basis::Seen {
            self.advice.try_restarts(health);
        }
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
            Condition::Endless => Some(&REPLACED_TARGET),
            Condition::NoneEligible => Some(&MIN_ISR),
            Condition::EligibleButIncomplete(_, Some(EmptyLogCause::Removed)) => Some(&MOVED_ELR),
            _ => None,
        };
        let defect = defect.filter(|defect| defect.is_unfixed(&health.entry.history.rules()));
        if let Some(defect) = defect.filter(|_| health.entry.partition.findings.is_empty()) {
            sentence += &format!(", which fits {}", lost::defect_name(defect.name));
        }
        (
            Some((worst.verdict(), sentence)),
            if may_elect { health.elections() } else { Vec::new() },
        )
    }

    fn advise(&mut self, health: &PartitionHealth<'_>, condition: &Condition) {
        let advice = &mut self.advice;
        match condition {
            Condition::EligibleButIncomplete(id, _) => advice.add_incomplete_replica(health, *id),
            Condition::EligibleButAdded(id) => advice.add_doubtful_replica(health, *id),
            Condition::Offline(eligible) => {
                advice.note_starts(health, Urgency::Start, eligible);
                advice.add_costs(health);
            }
            Condition::EligibilityUnknown(down) => advice.note_starts(health, Urgency::Start, down),
            // The steps of the recovery cover these.
            Condition::NoneEligible | Condition::LeaderDown(_) | Condition::Endless => {}
            Condition::Damaged(..) => {
                // Another damaged replica would only take over.
                let damaged = brokers_where(&health.state.replicas, |id| health.has_lasting_damage(*id));
                let sentence = format!(
                    "The damaged batch of {THEM} can be removed only while no damaged replica runs. When you can bear that downtime, turn {UNCLEAN} off for all topics there, stop {} (the leader last), and ask again with new files.",
                    words::brokers(&damaged)
                );
                advice.add_sentence(health.entry, Urgency::Repair, sentence);
            }
            Condition::Hole(id, _) => {
                let sentence = format!(
                    "Copy the folder of {THEM} on each replica now: if broker {id} leads without old segments, the others delete theirs. Unless tiered storage has them, stop broker {id} while a whole replica is in sync, move its folder out of log.dirs, and start it again. Send the records that consumers still miss again from the copy."
                );
                advice.add_sentence(health.entry, Urgency::Save, sentence);
            }
            Condition::Waiting(down) => advice.note_starts(health, Urgency::Repair, down),
            Condition::UnderMinIsr | Condition::Behind(_) if health.entry.is_unlisted() => {}
            Condition::UnderMinIsr => advice.add_behind(health, true),
            Condition::Behind(_) => advice.add_behind(health, false),
        }
    }
}

fn is_beyond_table(health: &PartitionHealth<'_>) -> bool {
    let (eligible, complete) = (health.eligible(), health.complete());
    let is_unusable = |id: &BrokerId| !complete.contains(id) || health.entry.has_failed_directory(*id);
    health.state.leader.is_none() && (!health.is_eligibility_seen() || eligible.iter().any(is_unusable))
}

/// Describes a partition whose state now the files do not show: by its last state, or else by the ends of its replicas.
fn without_state(entry: PartitionEntry<'_>) -> Option<(Verdict, String)> {
    if let Some(last) = entry.partition.steps.last() {
        let time = last.time.seen_from(entry.history.end());
        let sentence = format!(
            "had {} at {time}, and these files do not show its state since",
            words::seen_state(last)
        );
        let was_sound = last.is_healthy() || !last.seen.isr && last.state.leader.is_some();
        return (!was_sound).then_some((Verdict::Unknown, sentence));
    }
    let mut ends: Vec<(BrokerId, LogEnd)> = Logs::of(entry).ends().collect();
    ends.sort_by_key(|(_, end)| std::cmp::Reverse(end.offset));
    if ends.first()?.1.offset == ends.last()?.1.offset {
        return None;
    }
    let at = |(id, end): &(BrokerId, LogEnd)| {
        let bound = if end.is_exact { "" } else { "at least " };
        format!("{bound}{} on broker {id}", end.offset)
    };
    let ends = prose_list(ends.iter().map(at).collect::<Vec<_>>(), "and");
    Some((
        Verdict::Unknown,
        format!("has replicas that may differ: the end offset is {ends}"),
    ))
}
