//! Words the steps of a story.

use std::fmt;

use models::terms::Choice;
use models::terms::ids::{BrokerId, RecordId};
use serde::{Serialize, Serializer};
use sim_core::words::{labelled_list, plural};

use super::{Event, Story, StoryStep};

impl fmt::Display for StoryStep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.event {
            Event::Fault(sentence) | Event::Repair(sentence) => f.write_str(sentence),
            Event::Sent(record) => write!(f, "the producer sends {record}, and waits for no response"),
            Event::Appended(broker, record) => write!(f, "broker {broker} appends {record}"),
            Event::AppendedAgain(broker, record) => write!(f, "broker {broker} appends a retry of {record}"),
            Event::Acknowledged {
                leader,
                record,
                holders,
                others,
            } => write!(f, "{leader} acknowledges {record}{}", copies(holders, others)),
            Event::Blackout(brokers, record) => {
                let (losers, verb) = (labelled_list("broker", brokers), plural(brokers.len(), "loses", "lose"));
                write!(f, "all brokers lose power, and {losers} {verb} the unflushed {record}")
            }
            Event::StoppedWhileStarting(broker) => {
                write!(f, "broker {broker} is stopped before it has finished its start")
            }
            Event::Read(record) => write!(f, "a consumer reads {record}"),
            Event::Truncated(node, record) => write!(f, "{node} truncates {record} from its log"),
            Event::Emptied(node, record) => write!(f, "{node} empties the segment with {record}"),
            Event::Committed => f.write_str("the producer's commit succeeds"),
            Event::Proposed(added) => {
                let added = labelled_list("broker", added);
                write!(f, "the leader asks to add {added} to the ISR")
            }
            Event::ProposalDropped(added) if added.is_empty() => {
                f.write_str("late metadata makes the leader forget its request for a smaller ISR")
            }
            Event::ProposalDropped(_) => {
                f.write_str("older metadata arrives late, and makes the leader forget that request")
            }
            Event::Admitted { broker, lacks } => {
                write!(f, "the controller adds broker {broker} to the ISR{}", without(*lacks))
            }
            Event::SessionEnded(broker) => write!(f, "broker {broker} loses its session"),
            Event::Deposed(broker) => write!(f, "broker {broker} still believes that it leads"),
            Event::ElectedWhileDown(broker) => {
                write!(
                    f,
                    "the controller elects broker {broker} before it notices that this broker is down"
                )
            }
            Event::Elected { broker, choice, lacks } => {
                write!(
                    f,
                    "broker {broker} becomes the leader{}{}",
                    how(*choice),
                    without(*lacks)
                )
            }
            Event::NoLeader => f.write_str("the partition has no leader"),
            Event::Joined { broker, lacks } => write!(f, "broker {broker} joins the ISR{}", without(*lacks)),
            Event::Ineligible(brokers) => {
                let verb = plural(brokers.len(), "is", "are");
                write!(
                    f,
                    "{} {verb} no longer eligible to lead (ELR)",
                    labelled_list("broker", brokers)
                )
            }
            Event::Left(brokers) => {
                let verb = plural(brokers.len(), "leaves", "leave");
                write!(f, "{} {verb} the ISR", labelled_list("broker", brokers))
            }
        }?;
        self.partition.iter().try_for_each(|name| write!(f, " ({name})"))
    }
}

/// Says what is special about an election.
fn how(choice: Choice) -> &'static str {
    match choice {
        Choice::Clean => "",
        Choice::LastKnown => " again, as the last known one",
        Choice::Unclean => " in an unclean election",
        Choice::BestLog => " in an unclean recovery",
    }
}

fn without(lacks: Option<RecordId>) -> String {
    lacks.map(|record| format!(", without {record}")).unwrap_or_default()
}

/// Says which followers have a record.
fn copies(holders: &[BrokerId], others: &[BrokerId]) -> String {
    match (holders, others) {
        ([], []) => String::new(),
        (_, []) => " when all followers have it".to_owned(),
        ([], _) => " while no follower has it".to_owned(),
        _ => format!(
            " while {} {} it",
            labelled_list("broker", others),
            plural(others.len(), "lacks", "lack")
        ),
    }
}

impl Story {
    /// Returns its sentences. If there are more than `count_max`, it leaves out those that follow from the later ones.
    pub(in crate::diagnosis::answer) fn sentences(&self, count_max: usize) -> Vec<String> {
        let steps = self.steps.iter().map(|step| (step.to_string(), Some(&step.event)));
        let closing = self.closing.iter().map(|text| (text.clone(), None));
        // Each sentence has its event, unless it tells two.
        let mut sentences: Vec<(String, Option<&Event>)> = Vec::new();
        for (text, event) in steps.chain(closing) {
            if let Some(last) = sentences.last_mut()
                && let Some(predicate) = after_same_broker(&last.0, &text)
            {
                let predicate = match (last.1, event) {
                    (
                        Some(Event::Appended(_, appended) | Event::AppendedAgain(_, appended)),
                        Some(Event::Acknowledged {
                            record,
                            holders,
                            others,
                            ..
                        }),
                    ) if appended == record => &format!("acknowledges it{}", copies(holders, others)),
                    _ => predicate,
                };
                *last = (format!("{}, and {predicate}", last.0), None);
            } else {
                sentences.push((text, event));
            }
        }
        if sentences.len() > count_max {
            sentences.retain(|(_, event)| !matches!(event, Some(Event::Repair(_))));
        }
        sentences.into_iter().map(|(text, _)| text).collect()
    }
}

/// Returns a sentence without its broker, if it reads well as the second half of the previous one. This is only grammar, and is right
/// for any wording.
fn after_same_broker<'t>(previous: &str, sentence: &'t str) -> Option<&'t str> {
    let (id, predicate) = sentence.strip_prefix("broker ")?.split_once(' ')?;
    let is_short = !previous.contains(',') && !predicate.contains(", and ");
    (is_short && previous.starts_with(&format!("broker {id} "))).then_some(predicate)
}

impl Serialize for Story {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.sentences(usize::MAX).serialize(serializer)
    }
}
