//! The result of a trial.

use serde::Deserialize;
use serde_json::{Value, json};

use crate::judge::evidence::{Claims, Evidence};
use crate::judge::judge_trial;
use crate::judge::verdict::{Finding, Kind, Verdict};
use crate::trial::faults::Fault;
use crate::trial::settings::Trial;

/// The time for which the program works without a fault, between two faults.
pub(super) const CALM_MS: u64 = 800;

/// The result of one strike.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Fate {
    Played,
    /// It applies to the program, but has not hit it. So the test is inconclusive.
    Missed(&'static str),
    /// The program cannot meet it.
    Impossible(String),
}

/// A fault with its fate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Played {
    pub fault: Fault,
    /// The time at which it began to wait for its message, and that at which the program had recovered.
    pub begin_ms: u64,
    pub end_ms: u64,
    /// How often it has hit the program.
    pub strikes: usize,
    /// The length of each strike, for an outage.
    pub outage_ms: Option<u64>,
    /// The reason why it was not played.
    pub skipped: Option<String>,
}

/// A question that a trial has not asked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unchecked {
    /// `processing`, `confirmations`, `faults` or `input`.
    pub what: &'static str,
    pub reason: String,
}

/// The result of `run`.
#[derive(Clone, Debug, Default)]
pub struct Outcome {
    pub faults: Vec<Played>,
    pub verdict: Verdict,
    /// The findings that the user accepts. The verdict does not have them.
    pub allowed: Vec<Finding>,
    pub unchecked: Vec<Unchecked>,
    /// The reason why the file of the session lacks a part.
    pub session_failure: Option<String>,
    pub duration_ms: u64,
    /// Pairs of real time and the time of the session, in ascending order.
    pub(super) session_times_ms: Vec<(u64, u64)>,
}

impl Outcome {
    /// Judges a run on whole servers, which `servers/program/Evidence.java` has recorded, and returns the result for that JVM.
    #[doc(hidden)]
    pub fn judge_recorded(run: &Value, trial: &Trial) -> Result<Value, serde_json::Error> {
        let (history, mut evidence, mut claims, of_trial): (Vec<_>, Evidence<'_>, Claims, _) =
            Deserialize::deserialize(run)?;
        evidence.history = &history;
        claims.shows_values = trial.shows_values;
        let mut outcome = Self::default();
        outcome.set_verdict(judge_trial(&evidence, &claims, &of_trial), &trial.allowed);
        let titles = Kind::ALL.map(|kind| (kind, kind.title()));
        Ok(json!({"verdict": outcome.verdict, "allowed": outcome.allowed, "titles": titles}))
    }

    /// Returns the fault that has hit the first record of a finding.
    pub fn fault_of(&self, finding: &Finding) -> Option<Fault> {
        // A record that was sent or read just before a fault is still in progress when that begins.
        let mut played = self.faults.iter().filter(|one| one.strikes > 0);
        played
            .rfind(|one| one.begin_ms <= finding.time_ms + CALM_MS / 2)
            .map(|one| one.fault)
    }

    /// Converts the real time of a finding to the virtual time of the session.
    pub fn session_time_ms(&self, time_ms: u64) -> u64 {
        let known = self.session_times_ms.iter().rfind(|(real_ms, _)| *real_ms <= time_ms);
        known.map_or(time_ms, |(real_ms, session_ms)| session_ms + time_ms - real_ms)
    }

    /// Takes the findings of a verdict. Those with one cause become one, because a program may have a new client id at each start.
    pub(super) fn set_verdict(&mut self, mut verdict: Verdict, allowed: &[Kind]) {
        let mut joined: Vec<Finding> = Vec::new();
        for finding in std::mem::take(&mut verdict.findings) {
            let is_same = |known: &&mut Finding| known.kind == finding.kind && known.cause == finding.cause;
            match joined.iter_mut().find(is_same) {
                Some(known) if finding.time_ms < known.time_ms => {
                    let count = known.count + finding.count;
                    *known = Finding { count, ..finding };
                }
                Some(known) => known.count += finding.count,
                None => joined.push(finding),
            }
        }
        (self.allowed, verdict.findings) = joined.into_iter().partition(|finding| allowed.contains(&finding.kind));
        self.verdict = verdict;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn finding(kind: Kind, subject: &str, time_ms: u64) -> Finding {
        Finding {
            kind,
            subject: subject.to_owned(),
            cause: String::new(),
            count: 2,
            records: Vec::new(),
            record_id: None,
            time_ms,
        }
    }

    #[test]
    fn one_cause_gives_one_finding_unless_it_is_allowed() {
        let findings = vec![
            finding(Kind::Lost, "b", 9),
            finding(Kind::StoredTwice, "a", 1),
            finding(Kind::Lost, "a", 5),
        ];
        let mut outcome = Outcome::default();
        outcome.set_verdict(
            Verdict {
                findings,
                ..Verdict::default()
            },
            &[Kind::StoredTwice],
        );
        assert_eq!(
            outcome.verdict.findings,
            [Finding {
                count: 4,
                ..finding(Kind::Lost, "a", 5)
            }]
        );
        assert_eq!(outcome.allowed, [finding(Kind::StoredTwice, "a", 1)]);
    }

    #[test]
    fn a_record_in_flight_belongs_to_the_fault_that_begins() {
        let played = |fault, begin_ms| Played {
            fault,
            begin_ms,
            end_ms: begin_ms + 3_000,
            strikes: 1,
            outage_ms: None,
            skipped: None,
        };
        let outcome = Outcome {
            faults: vec![played(Fault::LoseAck, 2_000), played(Fault::Deploy, 6_000)],
            ..Outcome::default()
        };
        let faults = [100, 1_990, 5_200, 5_990].map(|time_ms| outcome.fault_of(&finding(Kind::Lost, "a", time_ms)));
        assert_eq!(
            faults,
            [None, Some(Fault::LoseAck), Some(Fault::LoseAck), Some(Fault::Deploy)]
        );
    }
}
