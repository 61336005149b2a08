//! The first word of an answer. Scripts search for these words, so they stay.

use std::fmt;

use checker::properties::Harm;

use super::{Answer, Cause, Doubt, Exit, Extent, Origin, Outcome, SearchEnd};

/// The first word of an answer, in its text and in the key `answer` of its JSON.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Verdict {
    /// The faults can do this harm, such as `LOST`.
    Harm(Harm),
    /// They can lose a record, but only together with several delays.
    NarrowLoss,
    /// A checked property is violated.
    Violated,
    /// A search of all states has found no violation.
    Holds,
    /// Some runs have shown no harm.
    NoneFound,
    Inconclusive,
    /// A file of steps meets its expectations.
    AsExpected,
    NotAsExpected,
    /// Kafka's classes have followed a run of the model, with the same result.
    AsInModel,
    NotAsInModel,
    /// Whole servers show the harm that a plan claims.
    Seen,
    /// They reach the state that a plan claims, which can also be a healthy one.
    AsPlanClaims,
    NotSeen,
    /// A step of the plan has not happened.
    NotForced,
    /// A changed rule breaks a property, or an operation on a cluster has no safe plan.
    NotSafe,
    /// Real clients have made no mistake.
    Passed,
    Failed,
    /// No real client has written or read a record.
    NotJudged,
    /// An audit finds that no single failure loses a record, or a restart keeps enough replicas in sync.
    Safe,
    /// Nothing stands in the way of the next step of an upgrade or a migration.
    Ready,
    /// The files of a cluster show no trouble.
    Healthy,
    /// All partitions have a leader and accept writes.
    Available,
    /// A node is down, or replicas are out of sync.
    Degraded,
    /// A partition has no leader or refuses writes, or the quorum is down.
    Outage,
    /// Some events lead from one table of topics to another.
    Explained,
    NotExplained,
}

impl Verdict {
    /// Returns it without a remark on its race.
    #[must_use]
    pub(crate) fn plain(self) -> Self {
        if self == Self::NarrowLoss {
            Self::Harm(Harm::Lost)
        } else {
            self
        }
    }

    /// Returns the word that the JSON has.
    pub fn word(self) -> String {
        self.plain().to_string()
    }

    /// Returns the verdict of a search of all states.
    pub fn of_proof(ending: SearchEnd) -> Self {
        match ending {
            SearchEnd::Finding => Self::Violated,
            SearchEnd::Complete => Self::Holds,
            SearchEnd::Incomplete => Self::Inconclusive,
        }
    }

    /// Returns the verdict about real clients that have written or read so many records.
    pub fn of_clients(ending: SearchEnd, records: usize) -> Self {
        match ending {
            SearchEnd::Finding => Self::Failed,
            SearchEnd::Complete if records == 0 => Self::NotJudged,
            SearchEnd::Complete => Self::Passed,
            SearchEnd::Incomplete => Self::Inconclusive,
        }
    }

    /// Returns its exit code where a user cannot expect anything else, as for steps, plans and sweeps.
    pub fn exit(self) -> Exit {
        match self {
            Self::Holds | Self::NoneFound | Self::AsExpected | Self::AsInModel => Exit::Expected,
            Self::Seen | Self::AsPlanClaims | Self::Passed | Self::NotJudged => Exit::Expected,
            Self::Harm(_) | Self::NarrowLoss | Self::Violated | Self::NotAsExpected | Self::NotAsInModel => {
                Exit::Unexpected
            }
            Self::NotSeen | Self::NotSafe | Self::Failed => Exit::Unexpected,
            Self::Safe | Self::Ready | Self::Healthy | Self::Available | Self::Explained => Exit::Expected,
            Self::Degraded | Self::Outage | Self::NotExplained => Exit::Unexpected,
            Self::Inconclusive | Self::NotForced => Exit::Inconclusive,
        }
    }
}

impl fmt::Display for Verdict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Harm(harm) => f.pad(&harm.word().to_uppercase()),
            Self::NarrowLoss => f.pad("LOST"),
            Self::Violated => f.pad("VIOLATED"),
            Self::Holds => f.pad("HOLDS"),
            Self::NoneFound => f.pad("none found"),
            Self::Inconclusive => f.pad("INCONCLUSIVE"),
            Self::AsExpected => f.pad("AS EXPECTED"),
            Self::NotAsExpected => f.pad("NOT AS EXPECTED"),
            Self::AsInModel => f.pad("AS IN THE MODEL"),
            Self::NotAsInModel => f.pad("NOT AS IN THE MODEL"),
            Self::Seen => f.pad("SEEN"),
            Self::AsPlanClaims => f.pad("AS THE PLAN CLAIMS"),
            Self::NotSeen => f.pad("NOT SEEN"),
            Self::NotForced => f.pad("NOT FORCED"),
            Self::NotSafe => f.pad("NOT SAFE"),
            Self::Passed => f.pad("PASSED"),
            Self::Failed => f.pad("FAILED"),
            Self::NotJudged => f.pad("NOT JUDGED"),
            Self::Safe => f.pad("safe"),
            Self::Ready => f.pad("ready"),
            Self::Healthy => f.pad("healthy"),
            Self::Available => f.pad("available"),
            Self::Degraded => f.pad("DEGRADED"),
            Self::Outage => f.pad("OUTAGE"),
            Self::Explained => f.pad("explained"),
            Self::NotExplained => f.pad("NOT EXPLAINED"),
        }
    }
}

impl Outcome {
    /// Returns the verdict of an answer that begins with it.
    pub fn verdict(&self) -> Verdict {
        if self.further_crashes > 0 || self.harm == Harm::BrokenInvariant {
            return Verdict::Violated;
        }
        if self.is_narrow() {
            Verdict::NarrowLoss
        } else {
            Verdict::Harm(self.harm)
        }
    }
}

impl Answer {
    /// Returns the outcome of the first line. A limit comes before it, unless there is a loss, and a green before a minor one.
    pub fn head(&self) -> Option<&Outcome> {
        let first = self.counted().next();
        match (&self.extent, self.origin) {
            (_, Origin::Explore | Origin::Check) if self.violated.is_some() => {
                let is_violation = |outcome: &&Outcome| {
                    self.violations
                        .iter()
                        .any(|violation| violation.property == outcome.property)
                };
                self.counted()
                    .find(|outcome| self.can_lead(outcome) || is_violation(outcome))
                    .or(first)
            }
            _ if self.violated.is_some() => first,
            (Extent::Inconclusive(Doubt::Unfinished, _), Origin::Servers) => None,
            // What has happened in a run stands, however that run has ended.
            (_, Origin::Run | Origin::PartOfRun | Origin::Servers) => first,

            (Extent::Inconclusive(..), _) => first.filter(|outcome| outcome.is_loss()),
            (_, Origin::Explore | Origin::Check) => self.counted().find(|outcome| self.can_lead(outcome)),
            _ => first,
        }
    }

    /// A delay stands under `also`, and so does a harm other than a loss if the settings allow it.
    fn can_lead(&self, outcome: &Outcome) -> bool {
        let is_named = self.also_asked.contains(&outcome.harm) || !self.scenario.properties.is_empty();
        outcome.cause == Cause::New
            || outcome.harm != Harm::Delayed && (!outcome.is_minor() || is_named && self.origin == Origin::Explore)
    }

    pub fn verdict(&self) -> Verdict {
        match (self.head(), &self.extent, self.origin) {
            (_, _, Origin::Steps(sim_steps::Verdict::AsExpected)) => Verdict::AsExpected,
            (_, _, Origin::Steps(sim_steps::Verdict::Unexpected)) => Verdict::NotAsExpected,
            (_, _, Origin::Steps(_)) => Verdict::Inconclusive,
            (None, _, Origin::Check) if self.violated.is_some() => Verdict::Violated,
            (Some(head), _, Origin::Explore | Origin::Check) if head.harm == Harm::Delayed => Verdict::Violated,
            (Some(head), ..) => head.verdict(),
            (None, Extent::Inconclusive(..), _) => Verdict::Inconclusive,
            (None, _, Origin::Check) | (None, Extent::AllStates(_), Origin::Explore) => Verdict::Holds,
            (None, ..) => Verdict::NoneFound,
        }
    }
}
