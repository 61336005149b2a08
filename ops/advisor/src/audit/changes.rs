//! Changes of a topic: what each gives and costs, and the defects of Kafka that it can trigger.

use std::cmp::Ordering;

use super::condition::{Condition, ElectableReplicas};
use super::questions::{Answer, Question, Weakness};
use super::release::Release;

/// A change of a topic.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Change {
    /// Another `min.insync.replicas`.
    MinIsr(usize),
    /// One replica more, which makes this number.
    Replicas(usize),
    /// Unclean elections are allowed, or not.
    Unclean(bool),
}

impl Change {
    /// Returns the changes that may help a partition in this condition. Without a leader, it needs a broker first.
    pub fn all(condition: &Condition) -> Vec<Self> {
        if condition.in_sync == 0 {
            return Vec::new();
        }
        let replicas = condition.replicas.len();
        let near = [condition.min_isr.saturating_sub(1), condition.min_isr + 1];
        let near = near.into_iter().filter(|min_isr| (1..=replicas).contains(min_isr));
        let others = [Self::Replicas(replicas + 1), Self::Unclean(!condition.is_unclean)];
        near.map(Self::MinIsr).chain(others).collect()
    }

    /// Returns the condition after the change.
    pub fn apply(self, condition: &Condition) -> Condition {
        let mut changed = condition.clone();
        match self {
            Self::MinIsr(min_isr) => {
                changed.min_isr = min_isr;
                // Kafka: `ConfigurationControlManager` clears the ELR when `min.insync.replicas` changes.
                changed.awaited = ElectableReplicas::default();
            }
            Self::Unclean(is_unclean) => changed.is_unclean = is_unclean,
            Self::Replicas(_) => {
                let next = changed.replicas.iter().max().map_or(1, |id| id.saturating_add(1));
                changed.replicas.insert(changed.in_sync, next);
                changed.in_sync += 1;
            }
        }
        changed
    }

    /// Returns the name for the table.
    pub fn name(self) -> String {
        match self {
            Self::MinIsr(min_isr) => format!("min.insync.replicas={min_isr}"),
            Self::Replicas(replicas) => format!("{replicas} replicas"),
            Self::Unclean(is_unclean) => format!("unclean.leader.election.enable={is_unclean}"),
        }
    }

    /// Returns the known defects of Kafka that this change can trigger, each with the way to avoid it.
    pub fn defects(self, release: Release) -> Vec<&'static str> {
        let mut defects = Vec::new();
        match self {
            Self::MinIsr(_) if release.loses_elr_with_min_isr => defects.push(
                "set it only while all partitions have a leader: the others would stay without one, even if all brokers \
                 return (docs/findings/min-isr.md)",
            ),
            Self::Replicas(_) => {
                if release.keeps_removed_in_elr {
                    defects.push(
                        "do not cancel the reassignment while replicas are down: a removed replica can lead later, with an \
                         empty log (docs/findings/moved-elr.md)",
                    );
                }
                if release.sticks_after_rollback {
                    defects.push(
                        "undo the reassignment only with `--cancel`: after another way back it never completes \
                         (docs/findings/replaced-target.md)",
                    );
                }
            }
            Self::MinIsr(_) | Self::Unclean(_) => {}
        }
        defects
    }
}

/// The answers after a change, compared with those before.
#[derive(Clone, Debug)]
pub struct Effects {
    /// The improvements, a sentence each.
    pub gives: Vec<String>,
    /// The disadvantages, a sentence each.
    pub costs: Vec<String>,
    rank: Rank,
}

/// The order of changes. Records count more than writes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Rank {
    Better,
    SaferRecords,
    Equal,
    MoreWrites,
    Worse,
}

impl Effects {
    /// Compares the answers to [`Question::WITH_STOPS`]. `brokers` is the number of brokers of the cluster.
    pub fn of(change: Change, before: &[Answer], after: &[Answer], brokers: usize) -> Self {
        let mut effects = Self {
            gives: Vec::new(),
            costs: Vec::new(),
            rank: Rank::Equal,
        };
        let (mut records, mut service) = ((false, false), (false, false));
        for (question, (before, after)) in Question::WITH_STOPS.into_iter().zip(before.iter().zip(after)) {
            let order = match (measure(before), measure(after)) {
                (Some(before), Some(after)) => after.cmp(&before),
                _ => Ordering::Equal,
            };
            let side = match question {
                Question::Writes | Question::Leader => &mut service,
                Question::Loss | Question::LossOfDisks | Question::LossDuringStops => &mut records,
            };
            let text = || sentence(question, before, after);
            match order {
                Ordering::Greater => {
                    side.0 = true;
                    effects.gives.extend(text());
                }
                Ordering::Less => {
                    side.1 = true;
                    effects.costs.extend(text());
                }
                Ordering::Equal => {}
            }
        }
        if let Change::Replicas(replicas) = change {
            effects
                .costs
                .push("disk space and network traffic for one more copy".to_owned());
            if replicas > brokers {
                effects.costs.push("one more broker".to_owned());
            }
        }
        effects.rank = match (records, service) {
            ((_, true), (true, _)) => Rank::MoreWrites,
            ((_, true), _) | ((false, _), (false, true)) => Rank::Worse,
            ((true, _), (_, true)) => Rank::SaferRecords,
            ((false, _), (_, true)) => Rank::MoreWrites,
            ((true, _), _) | (_, (true, _)) => Rank::Better,
            ((false, _), (false, _)) => Rank::Equal,
        };
        effects
    }

    /// Orders changes, the best first.
    pub fn compare(&self, other: &Self) -> Ordering {
        self.rank.cmp(&other.rank)
    }
}

/// Returns the number of unplanned faults and of hard ones, or more for a partition that survives them.
fn measure(answer: &Answer) -> Option<(usize, usize)> {
    match answer {
        Answer::Fewest(weakness) => Some((weakness.unplanned(), weakness.hard())),
        Answer::Survives(tried) => Some((tried + 1, 0)),
        Answer::Never => Some((usize::MAX, 0)),
        Answer::NotTried(_) => None,
    }
}

/// Returns the difference between two answers. Lost disks alone are a part of the question about losses.
fn sentence(question: Question, before: &Answer, after: &Answer) -> Option<String> {
    let subject = match question {
        Question::Writes => "writes stop",
        Question::Leader => "the partition has no leader",
        Question::Loss => "a record is lost",
        Question::LossDuringStops => "during planned stops, a record is lost",
        Question::LossOfDisks => return None,
    };
    let count = |answer: &Answer| match answer {
        Answer::Fewest(weakness) => weakness.unplanned().to_string(),
        Answer::Survives(tried) => format!("more than {tried}"),
        Answer::Never | Answer::NotTried(_) => "any number of".to_owned(),
    };
    let faults = |count: &str, other: &str| match count {
        "1" => format!("1 {other}fault"),
        count => format!("{count} {other}faults"),
    };
    let hard = |answer: &Answer| answer.weakness().map_or(0, Weakness::hard);
    let (old, new) = (count(before), count(after));
    Some(match (old == new, question) {
        (true, _) => format!(
            "{subject} after {}, {} of them hard instead of {}",
            faults(&new, ""),
            hard(after),
            hard(before)
        ),
        (false, Question::LossDuringStops) => format!("{subject} after {} instead of {old}", faults(&new, "other ")),
        (false, _) => format!("{subject} after {} instead of {old}", faults(&new, "")),
    })
}
