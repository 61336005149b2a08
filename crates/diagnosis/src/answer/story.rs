//! Selects the steps of a trace that explain its outcome: the faults, the elections, the changes of the ISR, and the fate of the record.

use std::collections::BTreeMap;

use checker::losses::{Removal, can_read};
use models::broker::Stage;
use models::fact::{Ending, Fact, Progress};
use models::settle::settled;
use models::state::slots::{Slot, Value};
use models::terms::disks::DiskEffect;
use models::terms::{BrokerId, Choice, Node, Offset, Partition, RecordId};
use models::{Kafka, World, authority};
use sim_core::trace::perform;
use sim_core::words::{labelled_list, plural};
use sim_core::{Action, Op, Scratch};
use sim_steps::export::fault_sentences;

use super::Harm;
use crate::case::Case;
use crate::mark::drops_proposal;
use crate::skips::log;

struct Sentence {
    step: usize,
    /// `None` if it concerns all partitions.
    partition: Option<Partition>,
    text: String,
}

struct Story<'c> {
    property: &'static str,
    subject: &'c str,
    step: usize,
    sentences: Vec<Sentence>,
    /// Where a leader has last appended the record of the violation.
    place: Option<(Partition, Offset, RecordId)>,
    /// The step in which each connection got its last message.
    last_sent: BTreeMap<Slot, usize>,
}

/// Returns the sentences for a trace. The last one is its `reason`, unless an election has said the same.
pub(super) fn story(case: &Case, reason: &str) -> Vec<String> {
    let case = &case.whole();
    let built = case.built();
    let mut story = Story {
        property: case.property(),
        subject: &case.found.violation.failure.about,
        step: 0,
        sentences: Vec::new(),
        place: None,
        last_sent: BTreeMap::new(),
    };
    let mut world = settled(&built.config);
    let mut scratch = Scratch::default();
    let faults = fault_sentences(&case.scenario, &built, &case.found.decisions);
    for (decision, fault) in case.found.decisions.iter().zip(faults) {
        let before = world.clone();
        perform(&mut world, decision, &mut scratch).expect("each step with a sentence has been taken before");
        story.step += 1;
        if let Some(fault) = fault {
            story.tell(None, plainer(&fault, story.subject));
        }
        story.tell_appends(&before, &decision.action, &world);
        story.tell_facts(&decision.action, &scratch, &world);
        for partition in built.config.all_partitions() {
            story.tell_decision(partition, &before, &scratch, &world);
        }
        if drops_proposal(&before, &decision.action, &world) {
            story.tell(None, "the leader forgets that it has asked for another ISR".to_owned());
        }
    }
    story.finish(&world, reason)
}

/// Rewords a line of a file of steps for a reader who does not know its vocabulary.
fn plainer(fault: &str, subject: &str) -> String {
    const ENDINGS: [(&str, &str); 4] = [
        (" is killed", " crashes"),
        (" starts", " restarts"),
        (" ends", " times out"),
        (" lags", " lags for too long"),
    ];
    if let Some((host, records)) = fault.split_once(" power and ") {
        let records = records.split(", ").find(|record| *record == subject).unwrap_or(records);
        return format!("{host} power, and {records} with it");
    }
    let reworded = |(ending, plain): &(&str, &str)| Some(format!("{}{plain}", fault.strip_suffix(ending)?));
    ENDINGS.iter().find_map(reworded).unwrap_or_else(|| fault.to_owned())
}

/// Whether a reader can infer a sentence from the later ones, so that a long story may leave it out.
pub(super) fn is_implied(sentence: &str, harm: Harm) -> bool {
    let is_repair = [" is restored", " resumes"]
        .iter()
        .any(|ending| sentence.ends_with(ending));
    !sentence.contains(',') && (is_repair || harm == Harm::Lost && sentence.contains(" appends "))
}

fn is_down(world: &World<'_>, broker: BrokerId) -> bool {
    matches!(world.get(Slot::Life(broker)), Value::Life(life) if life.stage == Stage::Down)
}

impl Story<'_> {
    fn tell(&mut self, partition: Option<Partition>, text: String) {
        let step = self.step;
        self.sentences.push(Sentence { step, partition, text });
    }

    fn is_subject(&self, record: RecordId) -> bool {
        record.to_string() == self.subject
    }

    /// Returns `, without m1` if a replica lacks the record of the violation.
    fn lack(&self, world: &World<'_>, broker: BrokerId, partition: Partition) -> String {
        match (self.place, log(world, broker, partition)) {
            (Some((own, offset, record)), Some(log))
                if own == partition && !can_read(world, partition, log, offset, record) =>
            {
                format!(", without {record}")
            }
            _ => String::new(),
        }
    }

    fn tell_appends(&mut self, before: &World<'_>, action: &Action<Kafka>, after: &World<'_>) {
        let (Action::Deliver(queue) | Action::DeliverOverdue(queue)) = action else {
            return;
        };
        let Slot::Queue(Node::Client(_), Node::Broker(leader), _) = *queue else {
            return;
        };
        for partition in after.config().hosted(leader) {
            let Some((earlier, log)) = log(before, leader, partition).zip(log(after, leader, partition)) else {
                continue;
            };
            for (offset, record, _) in log.records(earlier.end().min(log.end()), log.end()) {
                if self.is_subject(record) {
                    let is_retry = self.place.replace((partition, offset, record)).is_some();
                    let copy = if is_retry { "a retry of " } else { "" };
                    self.tell(Some(partition), format!("broker {leader} appends {copy}{record}"));
                } else if Harm::of(self.property) == Harm::Reordered {
                    self.tell(Some(partition), format!("broker {leader} appends {record}"));
                }
            }
        }
    }

    fn tell_facts(&mut self, action: &Action<Kafka>, scratch: &Scratch<Kafka>, after: &World<'_>) {
        for (slot, op) in &scratch.ops {
            if matches!(op, Op::Push(_)) {
                self.last_sent.insert(*slot, self.step);
            }
            let Op::Record(node, fact) = op else { continue };
            let subject = self.subject;
            let removal = Removal::of(after, *node, fact, action);
            let is_removed =
                removal.is_some_and(|removal| removal.records.iter().any(|stored| self.is_subject(stored.record)));
            let text = match fact {
                Fact::Acked { records, .. } if records.iter().any(|record| self.is_subject(*record)) => {
                    self.tell_acknowledgement(action);
                    continue;
                }
                Fact::GaveUp { first, .. } if self.is_subject(*first) && self.property == "no-sent-loss" => {
                    format!("the producer sends {subject}, and waits for no response")
                }
                Fact::Delivered { records, .. } if records.iter().any(|(_, record)| self.is_subject(*record)) => {
                    format!("a consumer reads {subject}")
                }
                Fact::Truncated { .. } if is_removed => format!("{node} truncates {subject} from its log"),
                Fact::Disk(_, disk) if is_removed && disk.effect == DiskEffect::EmptiedOnFullDisk => {
                    format!("{node} empties the segment with {subject}")
                }
                Fact::Progress(Progress::Commit(_, Ending::Confirmed)) => "the producer's commit succeeds".to_owned(),
                _ => continue,
            };
            self.tell(None, text);
        }
    }

    /// The response may arrive after its broker has crashed, so the sentence goes where it was sent.
    fn tell_acknowledgement(&mut self, action: &Action<Kafka>) {
        if let Action::Deliver(queue @ Slot::Queue(leader, ..)) = action {
            self.sentences.push(Sentence {
                step: self.last_sent.get(queue).copied().unwrap_or(self.step),
                partition: None,
                text: format!("{leader} acknowledges {}", self.subject),
            });
        }
    }

    fn tell_decision(&mut self, partition: Partition, before: &World<'_>, scratch: &Scratch<Kafka>, after: &World<'_>) {
        let Some((old, new)) = authority(before)
            .partition(partition)
            .zip(authority(after).partition(partition))
        else {
            return;
        };
        let is_unclean = scratch.ops.iter().any(|(_, op)| {
            matches!(op, Op::Record(_, Fact::Decided { partition: own, choice: Choice::Unclean, .. }) if *own == partition)
        });
        let left: Vec<&BrokerId> = old.isr.iter().filter(|id| !new.isr.contains(id)).collect();
        let joined = new.isr.iter().find(|id| !old.isr.contains(id));
        let text = match (new.leader, joined) {
            (Some(leader), _) if old.leader != new.leader && is_down(after, leader) => {
                format!("the controller elects broker {leader} before it notices that this broker is down")
            }
            (Some(leader), _) if old.leader != new.leader => {
                let how = if is_unclean { " in an unclean election" } else { "" };
                format!(
                    "broker {leader} becomes the leader{how}{}",
                    self.lack(after, leader, partition)
                )
            }
            (None, _) if old.leader.is_some() => "the partition has no leader".to_owned(),
            (_, Some(member)) => format!("broker {member} joins the ISR{}", self.lack(after, *member, partition)),
            _ if left.is_empty() => return,
            _ => format!(
                "{} {} the ISR",
                labelled_list("broker", &left),
                plural(left.len(), "leaves", "leave")
            ),
        };
        self.tell(Some(partition), text);
    }

    fn finish(mut self, world: &World<'_>, reason: &str) -> Vec<String> {
        let config = world.config();
        let named = config
            .all_partitions()
            .find(|partition| partition.to_string() == self.subject);
        let concerned = self.place.map(|(partition, ..)| partition).or(named);
        self.sentences.sort_by_key(|sentence| sentence.step);
        let mut texts: Vec<String> = Vec::new();
        let mut last_named = None;
        for Sentence { partition, text, .. } in self.sentences {
            match (partition, concerned) {
                (Some(partition), Some(concerned)) if partition != concerned => {}
                (Some(partition), _)
                    if config.partitions.len() > 1 && last_named.replace(partition) != Some(partition) =>
                {
                    texts.push(format!("{text} ({})", config.partition_name(partition)))
                }
                _ => texts.push(text),
            }
        }
        let is_said = texts
            .last()
            .is_some_and(|last| last.contains("the leader") && last.contains(", without "));
        let lacking_leader = concerned
            .filter(|_| reason.contains("but leader"))
            .and_then(|partition| {
                let leader = authority(world).partition(partition)?.leader?;
                reason
                    .contains(" ends at offset ")
                    .then(|| format!("the leader, broker {leader}, does not have {}", self.subject))
            });
        texts.extend((!is_said).then(|| lacking_leader.unwrap_or_else(|| reason.to_owned())));
        joined_by_broker(texts)
    }
}

/// Joins two sentences in a row about the same broker: `broker 1 appends m1, and acknowledges it`.
fn joined_by_broker(texts: Vec<String>) -> Vec<String> {
    let mut joined: Vec<String> = Vec::new();
    for text in texts {
        if let Some((id, rest)) = text.strip_prefix("broker ").and_then(|rest| rest.split_once(' '))
            && !rest.contains(", and ")
            && let Some(last) = joined
                .last_mut()
                .filter(|last| last.starts_with(&format!("broker {id} ")) && !last.contains(','))
        {
            let repeats_record = |record: &&str| last.contains(" appends ") && last.contains(*record);
            let rest = rest
                .strip_prefix("acknowledges ")
                .filter(repeats_record)
                .map_or(rest, |_| "acknowledges it");
            *last = format!("{last}, and {rest}");
        } else {
            joined.push(text);
        }
    }
    joined
}
