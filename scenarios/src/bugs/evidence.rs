//! The field `evidence` of a `bug.ron`: what we have seen of a bug that the newest releases still have.

use serde::Deserialize;

/// The conditions and the evidence of a finding in another language.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Translation {
    pub conditions: String,
    pub seen: String,
}

/// What is known about a finding beyond its title, its page and its fix in the model.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Finding {
    #[serde(default)]
    pub name: String,
    #[serde(skip)]
    pub(crate) page: String,
    /// Its place among those that matter most.
    pub rank: Option<usize>,
    #[serde(alias = "cost")]
    pub harm: Harm,
    pub needs: Needs,
    pub conditions: String,
    /// How often and how it was seen on real Kafka, or else where it was seen.
    pub seen: String,
    pub servers: OnServers,
    pub korean: Option<Translation>,
    pub found_by: String,
    /// Where a fix was tried.
    pub fix: Option<String>,
    /// A remark on its ticket, or on a related one.
    pub ticket: Option<String>,
    pub unlisted: Option<Unlisted>,
}

/// The result of a finding on whole Kafka servers. The part `findings` of `.ci/nightly` repeats each run.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub enum OnServers {
    /// Its plan or trace in `real/findings` shows it.
    Reproduced { kafka: String, seed: u64, control: Control },
    /// Its plan shows that Kafka behaves correctly.
    Withdrawn { kafka: String, seed: u64 },
    /// Whole servers cannot run it, for this reason.
    OutOfReach(String),
    /// They might run it, but nobody has written the plan, for this reason.
    NotTried(String),
}

/// The place of a finding's control, which is a run without the trigger, and is clean.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub enum Control {
    /// `real/findings/NAME-control.plan.ron`
    OwnPlan,
    /// A step of the finding's plan, whose title begins with `control: `.
    Step,
}

/// The title and the page of a finding that `sim list bugs` does not have.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Unlisted {
    pub because: String,
    pub title: String,
    pub page: String,
}

/// What a finding costs, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
pub enum Harm {
    Stored,
    Newest,
    Outage,
    Minor,
}

/// How ordinary its conditions are, the most ordinary first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
pub enum Needs {
    Ordinary,
    Feature,
    Race,
}
