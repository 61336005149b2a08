//! The first word of an answer. Scripts search for these words, so they stay.

use std::fmt;

use checker::properties::Harm;

use super::{Answer, Cause, Doubt, Exit, Extent, Origin, Outcome};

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

    /// Returns its exit code. Every command with a verdict takes its code from this table.
    pub fn exit(self) -> Exit {
        match self {
            Self::Holds | Self::NoneFound | Self::AsExpected | Self::AsInModel => Exit::Expected,
            Self::Seen | Self::AsPlanClaims | Self::Passed => Exit::Expected,
            Self::Harm(_) | Self::NarrowLoss | Self::Violated | Self::NotAsExpected | Self::NotAsInModel => {
                Exit::Unexpected
            }
            Self::NotSeen | Self::NotSafe | Self::Failed => Exit::Unexpected,
            Self::Safe | Self::Ready | Self::Healthy | Self::Available | Self::Explained => Exit::Expected,
            Self::Degraded | Self::Outage | Self::NotExplained => Exit::Unexpected,
            Self::Inconclusive | Self::NotForced | Self::NotJudged => Exit::Inconclusive,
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
    /// Returns the outcome of the first line, which is the worst damage. It stands, however the search has ended.
    pub fn head(&self) -> Option<&Outcome> {
        // The outcome of a violation can have another property, if the search has gone on from a broken invariant.
        let of_violation = || self.violated.as_ref().and(self.counted().next());
        self.damage().next().or_else(of_violation)
    }

    /// Returns the outcomes that can be the verdict, the worst first.
    pub(super) fn damage(&self) -> impl Iterator<Item = &Outcome> {
        self.counted().filter(|outcome| self.is_damage(outcome))
    }

    /// A producer without idempotence can always duplicate or reorder records, and a delay ends by itself. Such outcomes are damage
    /// only if the user has asked about them.
    fn is_damage(&self, outcome: &Outcome) -> bool {
        if outcome.cause == Cause::New || self.violations.contains(&outcome.property) {
            return true;
        }
        match outcome.harm {
            Harm::Delayed => false,
            _ => !outcome.is_minor() || self.is_asked_by_name(outcome.harm),
        }
    }

    pub(super) fn is_asked_by_name(&self, harm: Harm) -> bool {
        self.also_asked.contains(&harm) || self.scenario.properties.iter().any(|name| Harm::of(name) == harm)
    }

    pub fn verdict(&self) -> Verdict {
        match (self.origin, self.head()) {
            (Origin::Steps(sim_steps::Verdict::AsExpected), _) => Verdict::AsExpected,
            (Origin::Steps(sim_steps::Verdict::Unexpected), _) => Verdict::NotAsExpected,
            (Origin::Steps(_), _) => Verdict::Inconclusive,
            (_, Some(head)) => head.verdict(),
            (_, None) if self.violated.is_some() => Verdict::Violated,
            (_, None) => self.verdict_without_damage(),
        }
    }

    /// Returns the verdict if there is no damage, or only damage that the user accepts.
    pub(super) fn verdict_without_damage(&self) -> Verdict {
        match (&self.extent, self.missing()) {
            (Extent::AllStates(_) | Extent::Inconclusive(Doubt::VacuousProof, _), Some(_)) => Verdict::NotAsExpected,
            (Extent::Inconclusive(..), _) | (_, Some(_)) => Verdict::Inconclusive,
            (Extent::AllStates(_), None) => Verdict::Holds,
            (Extent::Sample(_) | Extent::FirstViolation, None) => Verdict::NoneFound,
        }
    }
}
