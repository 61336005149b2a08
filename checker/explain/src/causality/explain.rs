//! Explains a violated property on one screen: the history of a lost record, or the steps that led to the violation.

use std::collections::BTreeSet;

use checker::damage::effect_clause;
use checker::losses::CopyLossCause;
use checker::properties::{Losses, find, no_acked_loss};
use checker::watch::Violation;
use models::terms::disks::DirectoryChange;
use models::terms::ids::BrokerId;
use models::terms::{Acks, Choice};
use sim_core::words::plural;

use super::cause::{in_brackets, step_words};
use super::loss::{Committed, Gone, LastElectableCopy, Loss, loss_of};
use super::text::{Paragraph, brokers, paragraph};
use super::{Causality, Cause, LostMessage, disks};
use crate::narrate::{Names, ReplayedTrace, partition_state};

/// Maximum number of faults to list. The others are only counted.
const FAULTS_MAX: usize = 8;

/// A violated property and the object concerned.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Finding {
    /// Property name.
    pub property: String,
    /// The object concerned: `m1`, `t-0`.
    pub about: String,
}

impl From<&Violation> for Finding {
    fn from(violation: &Violation) -> Self {
        Self {
            property: violation.property.into(),
            about: violation.failure.about.clone(),
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ViolationCauses {
    /// Step in which the property failed.
    pub last: usize,
    /// Direct causes, latest first.
    pub causes: Vec<(usize, Vec<Cause>)>,
    /// Faults among the direct and indirect causes, in order.
    pub faults: Vec<usize>,
}

/// Explanation of a violation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Explanation {
    /// The violated property.
    pub finding: Finding,
    /// History of the lost record, if the property is about one.
    pub loss: Option<Loss>,
    /// The last step and its causes.
    pub unfolding: ViolationCauses,
    /// All steps that contributed, in order.
    pub slice: BTreeSet<usize>,
    /// Messages that these steps lost.
    pub lost_messages: Vec<LostMessage>,
}

/// Explains why a property failed in step `last`, which is usually the last step of the trace.
pub fn explain(replayed: &ReplayedTrace<'_>, causality: &Causality, finding: &Finding, last: usize) -> Explanation {
    // The history of an acknowledged record is relevant for any property.
    let story = loss_of(replayed, causality, &finding.about);
    let mut roots = vec![last];
    roots.extend(story.iter().flat_map(Loss::named_steps));
    let is_loss = finding.property == no_acked_loss::ABOUT.name
        || find(&finding.property).is_some_and(|property| property.losses == Losses::OfLeader);
    let loss = story.filter(|story| is_loss || !story.harms.is_empty());
    let slice = causality.slice(&roots);
    let is_fault = |step: &&usize| replayed.step(**step).is_some_and(|step| step.is_fault());
    let faults = slice.iter().filter(is_fault).copied().collect();
    let causes = causality
        .causes(last)
        .into_iter()
        .map(|(step, how)| (step, how.to_vec()))
        .collect();
    let lost_messages = causality
        .lost_messages()
        .iter()
        .filter(|lost| slice.contains(&lost.lost))
        .copied()
        .collect();
    let unfolding = ViolationCauses { last, causes, faults };
    Explanation {
        finding: finding.clone(),
        loss,
        unfolding,
        slice,
        lost_messages,
    }
}

impl Explanation {
    /// Returns the explanation as text for one screen.
    pub fn text(&self, replayed: &ReplayedTrace<'_>) -> String {
        let paragraphs: String = self.paragraphs(replayed).iter().map(ToString::to_string).collect();
        // Without a lost record, the headline has only the name of a property.
        let property = find(&self.finding.property).filter(|_| self.loss.is_none());
        let claim = property.map_or_else(String::new, |entry| paragraph("must hold", None, entry.about.claim));
        format!("{}\n\n{claim}{paragraphs}", self.headline())
    }

    /// Returns one sentence about what has gone wrong.
    pub fn headline(&self) -> String {
        let is_acknowledged = self.loss.iter().any(|loss| loss.acked.is_some());
        let guarantee = if is_acknowledged { "acknowledged" } else { "committed" };
        match &self.loss {
            Some(loss) if !loss.harms.is_empty() => headline_of_harm(loss, guarantee),
            Some(loss) if loss.gone.is_empty() && loss.passed_by.is_none() && loss.sealed.is_none() => {
                format!("{} was {guarantee}; no step here takes it away.", loss.record)
            }
            Some(loss) => format!("{} was {guarantee} and then lost.", loss.record),
            None => {
                let (Finding { property, about }, last) = (&self.finding, self.unfolding.last);
                format!("{property} does not hold of {about} after step {last}.")
            }
        }
    }

    /// Returns the paragraphs of the text, in its order.
    pub fn paragraphs(&self, replayed: &ReplayedTrace<'_>) -> Vec<Paragraph> {
        match &self.loss {
            Some(loss) if !loss.harms.is_empty() => of_harm(loss, replayed),
            Some(loss) => of_loss(loss, replayed),
            None => {
                let harms = disks::harms(replayed, None);
                let mut all = self.of_unfolding(replayed);
                all.extend(disks::of_harms(&harms).chain(disks::rules(&harms, None, false)));
                all
            }
        }
    }

    fn of_unfolding(&self, replayed: &ReplayedTrace<'_>) -> Vec<Paragraph> {
        let ViolationCauses { last, causes, faults } = &self.unfolding;
        let words = |step: usize| step_words(replayed, step);
        let mut all = vec![about("last", *last, words(*last))];
        for (at, (step, how)) in causes.iter().enumerate() {
            let label = if at == 0 { "because" } else { "" };
            all.push(about(
                label,
                *step,
                format!("{}{}", words(*step), in_brackets(replayed, how)),
            ));
        }
        for (at, step) in faults.iter().take(FAULTS_MAX).enumerate() {
            all.push(about(if at == 0 { "faults" } else { "" }, *step, words(*step)));
        }
        if faults.len() > FAULTS_MAX {
            all.push(Paragraph {
                label: "",
                step: None,
                words: format!("and {} more", faults.len() - FAULTS_MAX),
            });
        }
        all
    }
}

/// Returns a paragraph about a step.
fn about(label: &'static str, step: usize, words: impl Into<String>) -> Paragraph {
    Paragraph {
        label,
        step: Some(step),
        words: words.into(),
    }
}

/// Returns the brokers that have given up an intact copy because they follow a leader, or that never stored one.
fn obedient(loss: &Loss) -> Vec<BrokerId> {
    let obeyed = loss.gone.iter().filter(|gone| !gone.how.is_of_disk());
    let ids: BTreeSet<BrokerId> = obeyed.flat_map(|gone| gone.brokers.iter().copied()).collect();
    ids.into_iter().collect()
}

fn headline_of_harm(loss: &Loss, guarantee: &str) -> String {
    let harmed = loss.harms.iter().flat_map(|(_, harm)| harm.brokers.iter().copied());
    let harmed: Vec<BrokerId> = BTreeSet::from_iter(harmed).into_iter().collect();
    let cause = if loss.harms.iter().all(|(_, harm)| harm.is_limit()) {
        "Silent damage"
    } else {
        "A defect"
    };
    let mut obedient = obedient(loss);
    obedient.retain(|id| !harmed.contains(id));
    let spread = match obedient.len() {
        0 => String::new(),
        count => {
            let (disks, copies) = (plural(count, "disk", "disks"), plural(count, "copy", "copies"));
            format!(
                ", and cost the {copies} on the healthy {disks} of {}",
                brokers(&obedient)
            )
        }
    };
    let (record, harmed) = (loss.record, brokers(&harmed));
    format!("{record} was {guarantee}. {cause} hit it on {harmed}{spread}.")
}

/// Tells the history of a record whose files were harmed in the order of its steps, and then the rules.
fn of_harm(loss: &Loss, replayed: &ReplayedTrace<'_>) -> Vec<Paragraph> {
    let mut rest = loss.clone();
    // The paragraphs of the harm tell these.
    rest.gone.retain(|gone| !matches!(gone.how, CopyLossCause::Files(_)));
    rest.passed_by = None;
    let mut all: Vec<Paragraph> = disks::of_harms(&loss.harms).collect();
    for paragraph in &mut all {
        let held = loss.copies.iter().rfind(|(step, _)| Some(*step) <= paragraph.step);
        paragraph.words += &format!(" {}", left(held.map_or(&[], |(_, held)| held)));
    }
    all.extend(of_loss(&rest, replayed));
    all.sort_by_key(|paragraph| paragraph.step);
    let obeys = |gone: &Gone| gone.how.is_truncation() || matches!(gone.how, CopyLossCause::LogStart { .. });
    let election = loss.sealed.as_ref().map(|sealed| sealed.choice);
    all.extend(disks::rules(&loss.harms, election, loss.gone.iter().any(obeys)));
    all.push(disks::verdict(&loss.harms));
    all
}

fn of_loss(loss: &Loss, replayed: &ReplayedTrace<'_>) -> Vec<Paragraph> {
    let mut all = vec![promised(loss, replayed)];
    if loss
        .gone
        .iter()
        .any(|gone| matches!(gone.how, CopyLossCause::OwnHighWatermark { .. }))
    {
        all.extend(not_known(loss));
    }
    all.extend(loss.gone.iter().map(|gone| of_gone(loss, gone)));
    all.extend(loss.passed_by.iter().map(|passed| of_passed(loss, passed)));
    if let Some(sealed) = &loss.sealed {
        let before = partition_state(replayed, loss.partition, sealed.step - 1);
        let in_isr = before.is_some_and(|state| state.isr.contains(&sealed.leader));
        let leader = sealed.leader;
        let words = match sealed.choice {
            Choice::Clean if in_isr => format!("broker {leader} was still in the ISR, so its election was clean."),
            Choice::Clean => format!("broker {leader} was still eligible (ELR), so its election was clean."),
            Choice::LastKnown => {
                format!("no eligible replica was left, and broker {leader}, the last known leader, was elected.")
            }
            Choice::BestLog => format!("an unclean recovery elected broker {leader}, which had reported the best log."),
            Choice::Unclean => format!("broker {leader} was elected uncleanly, from outside the ISR."),
        };
        all.push(about("final", sealed.step, words));
    }
    all
}

/// Describes followers without the new high watermark at the time of the promise. It matters if one later truncates to
/// its own.
fn not_known(loss: &Loss) -> Option<Paragraph> {
    let ids: Vec<BrokerId> = loss.unaware.iter().map(|unaware| unaware.broker).collect();
    if ids.is_empty() {
        return None;
    }
    let mut words = format!(
        "{} held {} but had not yet received the new high watermark: a follower receives it one fetch later.",
        brokers(&ids),
        loss.record
    );
    for unaware in &loss.unaware {
        if let Some(LostMessage { sent, lost, .. }) = unaware.lost_answer {
            let told = format!(
                "The response of step {sent} with this high watermark for broker {}",
                unaware.broker
            );
            words += &format!(" {told} was lost in step {lost}.");
        }
    }
    Some(about("not known", loss.promised_in(), words))
}

fn promised(loss: &Loss, replayed: &ReplayedTrace<'_>) -> Paragraph {
    let record = loss.record;
    let answered = loss
        .acked
        .map(|(step, id, acks)| (step, Names::new(replayed.config()).client(id), acks));
    let at_once = |known: &&Committed| answered.is_none_or(|(step, ..)| known.step <= step);
    match (loss.committed.as_ref().filter(at_once), answered) {
        (Some(committed), answered) => {
            let answer = answered.map_or_else(String::new, |(step, client, _)| {
                format!(" {client} received its response in step {step}.")
            });
            let leader = format!("broker {} had seen every in-sync replica", committed.leader);
            let words = format!(
                "{leader} fetch past offset {}, so it raised its high watermark to {}.{answer}",
                loss.offset, committed.high_watermark
            );
            about("committed", committed.step, words)
        }
        (None, Some((step, client, Acks::All))) => about(
            "acked",
            step,
            format!("{client} received the acknowledgement of {record}."),
        ),
        (None, Some((step, client, acks))) => {
            let words = format!(
                "{client} used acks={} and received its response before any follower had fetched {record}.",
                acks.text()
            );
            about("acked", step, words)
        }
        (None, None) => about("committed", 0, format!("{record} was committed before the first step.")),
    }
}

fn of_gone(loss: &Loss, gone: &Gone) -> Paragraph {
    let (who, record) = (brokers(&gone.brokers), loss.record);
    let (label, words) = match &gone.how {
        CopyLossCause::OwnHighWatermark { to, leader } => {
            let follows = leader.map_or_else(String::new, |leader| {
                format!(" when it started to follow broker {leader}")
            });
            (
                "cut",
                format!("{who} truncated its log to its own high watermark ({to}){follows}, and removed {record}."),
            )
        }
        CopyLossCause::Divergence { to, leader } => {
            let place = format!("offset {to}, where the log of broker {leader} diverges");
            (
                "cut",
                format!("{who} truncated its log to {place}, and removed {record}."),
            )
        }
        CopyLossCause::Power => ("lost", format!("{who} had not flushed {record} when it lost power.")),
        CopyLossCause::Wipe => ("wiped", format!("the disk of {who} was wiped, and {record} with it.")),
        CopyLossCause::Otherwise => ("gone", format!("{record} was removed from the log of {who}.")),
        CopyLossCause::Files(effect) => ("damage", format!("{who} {}.", effect_clause(*effect))),
        CopyLossCause::Directory(DirectoryChange::Restore(_)) => (
            "restored",
            format!("an old copy without {record} replaced a log directory of {who}."),
        ),
        CopyLossCause::Directory(DirectoryChange::Drop) => (
            "dropped",
            format!("the log directory with {record} left log.dirs of {who}, whose next start still counts as clean."),
        ),
        CopyLossCause::Directory(_) => ("wiped", format!("{who} got an empty log directory, and lost {record}.")),
        CopyLossCause::BelowHighWatermark { to, leader } => {
            let place = format!("offset {to}, below its own high watermark, to match broker {leader}");
            let words = format!("{who} truncated its log to {place}, and removed its intact {record}.");
            ("spread", words)
        }
        CopyLossCause::LogStart { start } => (
            "spread",
            format!("{who} adopted the leader's log start offset {start}, and deleted its intact {record}."),
        ),
        CopyLossCause::Skipped => {
            let words = format!(
                "{who} accepted a gap at offset {}, and never stored {record}.",
                loss.offset
            );
            ("spread", words)
        }
    };
    about(label, gone.step, format!("{words} {}", left(&gone.left)))
}

fn left(holders: &[BrokerId]) -> String {
    match holders {
        [] => "No copy is left.".into(),
        _ => format!("Left: {}.", brokers(holders)),
    }
}

fn of_passed(loss: &Loss, passed: &LastElectableCopy) -> Paragraph {
    let until_then = brokers(&passed.until_then);
    let (record, down) = (loss.record, passed.stranded.iter().filter(|copy| copy.down));
    let down: Vec<BrokerId> = down.map(|copy| copy.broker).collect();
    let still = |id: &BrokerId| passed.stranded.iter().any(|copy| copy.broker == *id);
    let words = if passed.until_then.iter().all(still) {
        let where_it_is = match down.len() {
            0 => String::new(),
            1 => format!(" {} still has it on disk, but is down.", capital(&brokers(&down))),
            2.. => format!(" {} still have it on disk, but are down.", capital(&brokers(&down))),
        };
        format!(
            "until then {until_then} had {record} and could be elected; now no replica in the ISR has it.{where_it_is}"
        )
    } else {
        format!("{until_then} had the last copy that could still be elected.")
    };
    about("last copy", passed.step, words)
}

fn capital(text: &str) -> String {
    let mut letters = text.chars();
    letters
        .next()
        .map_or_else(String::new, |first| first.to_uppercase().chain(letters).collect())
}
