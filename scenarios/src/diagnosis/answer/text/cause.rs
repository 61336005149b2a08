//! Words the cause of an outcome: a setting that the user can change, a limit of Kafka, or a bug.

use std::fmt;

use super::Line;
use crate::diagnosis::answer::{Allowed, Cause, Outcome};
use crate::diagnosis::attribution::rival_of;
use crate::diagnosis::case::Case;
use crate::diagnosis::known::{Status, bug_name};

const SUSPECTED: &str = "a suspected Kafka bug, not reported or fixed";

/// Prints a few words for a table or a parenthesis, such as `known bug KIP-966`.
impl fmt::Display for Cause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Allowed {
                by: Allowed::OneCopyPromised | Allowed::CopiesDestroyed,
                ..
            } => f.write_str("allowed by design: too many copies destroyed"),
            Self::Allowed {
                by: by @ Allowed::UncleanShutdowns,
                ..
            } => write!(f, "allowed by design: {by}"),
            Self::Allowed { by, .. } => write!(f, "allowed: {by}"),
            Self::Bug {
                known, is_ours: true, ..
            } => write!(f, "suspected bug {}", known.name),
            Self::Bug { known, .. } if known.status == Status::SafeguardRemoved => {
                f.write_str("no release had this: a safeguard was removed for a test")
            }
            Self::Bug { known, .. } if matches!(known.status, Status::NeverReleased(_)) => {
                write!(f, "{}, which no release had", bug_name(&known.name))
            }
            Self::Bug { known, .. } if known.status == Status::Withdrawn => {
                write!(f, "error of the model: {}", known.name)
            }
            Self::Bug { known, .. } => write!(f, "known bug {}", bug_name(&known.name)),
            Self::New => f.write_str("NEW"),
        }
    }
}

impl Cause {
    /// Returns `, fixed in 0.11.0`, or nothing.
    fn first_fix(&self) -> String {
        let Self::Bug {
            fixed_in: Some(releases),
            ..
        } = self
        else {
            return String::new();
        };
        format!(
            ", fixed in {}",
            releases.split([' ', ',', ';']).next().unwrap_or(releases)
        )
    }

    /// Returns the command that describes a bug, as the end of a sentence.
    fn reference(&self) -> String {
        match self {
            Self::Bug { known, .. } => format!(". See `sim list bugs {}`", known.name),
            Self::Allowed { .. } | Self::New => String::new(),
        }
    }

    fn sentence(&self) -> String {
        match self {
            Self::Allowed { why, .. } => format!("Kafka allows this: {why}"),
            Self::Bug {
                known,
                is_ours: true,
                fixed_in: None,
            } => format!("{SUSPECTED}: {}", known.title),
            Self::Bug { known, .. } => format!("{self}{}: {}", self.first_fix(), known.title),
            Self::New => "NEW: neither your settings nor a known bug of this release explain this".to_owned(),
        }
    }
}

impl Outcome {
    /// Returns the row `cause`. Its words depend on the faults and the settings of the run.
    pub fn cause_lines(&self) -> Vec<Line> {
        let sentence = match self.cause.name() {
            Some("forgotten-proposal") if self.story.shows_late_message() => SUSPECTED.to_owned(),
            Some("lossy-restart") if !self.cause.is_allowed() => format!(
                "{}: a broker stays in the ISR without its records if it returns within seconds, or as the last member",
                self.cause
            ),
            _ => self.cause_sentence(),
        };
        let rival = match (&self.cause, &self.case) {
            (Cause::Bug { known, .. }, Some(case)) => rival_of(known, case),
            _ => None,
        };
        let doubt = rival.map(|rival| format!(". The fix of {} prevents it, too", bug_name(&rival.name)));
        let text = sentence + &doubt.unwrap_or_default() + &self.cause.reference();
        vec![Line::Prose("cause", text)]
    }

    pub(crate) fn cause_sentence(&self) -> String {
        match (&self.cause, self.setting_to_blame()) {
            _ if self.is_lost_in_blackout() => {
                "a limit of Kafka: brokers acknowledge a record before they flush it, so if all of them lose power, no number of \
                 replicas keeps it"
                    .to_owned()
            }
            (Cause::Allowed { by: Allowed::UncleanElection | Allowed::OneCopyPromised, why, .. }, Some(setting)) => {
                format!("your settings allow this: with {setting}, {why}")
            }
            (Cause::Allowed { why, .. }, Some(_)) => format!("your settings allow this: {why}"),
            _ => self.cause.sentence(),
        }
    }

    /// Returns the cause in a few words.
    pub fn short_cause(&self) -> String {
        match (&self.cause, self.setting_to_blame()) {
            _ if self.is_lost_in_blackout() => format!("allowed: {}", Allowed::AllLosePower),
            (
                Cause::Allowed {
                    by: Allowed::OneCopyPromised,
                    ..
                },
                Some(setting),
            ) => format!("allowed: {setting}"),
            _ => self.cause.to_string(),
        }
    }

    /// Returns the cause as the end of a sentence about the outcome.
    pub(super) fn cause_clause(&self) -> String {
        match self.setting_to_blame() {
            Some(setting) if !self.is_lost_in_blackout() => format!(", which {setting} allows"),
            Some(_) | None => format!(" ({})", self.short_cause()),
        }
    }

    pub(super) fn short_cause_with_fix(&self) -> String {
        self.short_cause() + &self.cause.first_fix()
    }

    fn is_lost_in_blackout(&self) -> bool {
        let Cause::Allowed { by, .. } = self.cause else {
            return false;
        };
        self.faults.power_all > 0 && matches!(by, Allowed::OneCopyPromised | Allowed::CopiesDestroyed)
    }

    /// Returns the setting that allows this outcome. There is none if the faults are more than any usual settings survive.
    fn setting_to_blame(&self) -> Option<String> {
        let Cause::Allowed { by, .. } = self.cause else {
            return None;
        };
        let has_followers = |case: &Case| {
            case.scenario
                .topics
                .iter()
                .any(|topic| case.scenario.replication_of(topic) > 1)
        };
        let setting = match (by, &self.case) {
            (Allowed::AcksNone | Allowed::AcksOne | Allowed::NoIdempotence | Allowed::ResetToLatest, _) => {
                &by.to_string()
            }
            (Allowed::UncleanElection, _) if !self.faults.admin.is_empty() => return None,
            (Allowed::UncleanElection, Some(case)) if case.scenario.unclean_recovery().is_some() => {
                "unclean.recovery.strategy=aggressive"
            }
            (Allowed::UncleanElection, _) => "unclean.leader.election.enable=true",
            (Allowed::OneCopyPromised, Some(case)) if !has_followers(case) => "replication.factor=1",
            (Allowed::OneCopyPromised, Some(case)) if case.needs_unclean_setting() => {
                "unclean.leader.election.enable=true and min.insync.replicas=1"
            }
            (Allowed::OneCopyPromised, Some(_)) => "min.insync.replicas=1",
            (Allowed::OneCopyPromised, None) => "a single in-sync replica",
            _ => return None,
        };
        Some(setting.to_owned())
    }
}
