//! The start of a trial: creates the topics that the program asks for, and tries its checks before the first fault.

use std::collections::BTreeSet;

use sim_core::words::prose_list;

use crate::Error;
use crate::judge::verdict::Kind;
use crate::trial::process::last_error;
use crate::trial::runner::{QUIET_MS, Runner, START_MAX_MS};
use crate::trial::settings::create_topic;

/// The number of failures of the program after which a trial without traffic ends.
const FAILED_STARTS_MAX: usize = 3;
/// The time in which a program may create a topic that it has not found.
const CREATION_MAX_MS: u64 = 3_000;
/// The time for which the program works before the first fault, at least.
const WARM_UP_MS: u64 = 1_500;
/// The number of committed inputs that shows whether a program filters.
const SAMPLE: usize = 20;
/// The time for which a check may be impossible: if the program has results, and if it has none yet.
const MISMATCH_MAX_MS: u64 = 5_000;
const SILENCE_MAX_MS: u64 = 35_000;
/// The time for which a committed input may lack its output.
const OUTPUT_DELAY_MAX_MS: u64 = 12_000;
const CHECK_INTERVAL_MS: u64 = 500;

/// A reason why the checks cannot work, unless it goes away.
struct Obstacle {
    /// Stays the same while the obstacle does.
    identity: String,
    text: String,
    patience_ms: u64,
    /// True if it is a single input without its output.
    is_missing_output: bool,
}

impl Runner<'_> {
    /// Waits until the program works. Fails with the reason if the test cannot tell anything about it.
    pub(super) fn rehearse(&mut self) -> Result<(), Error> {
        let has_traffic = |runner: &Self| runner.traffic.last_write_ms.or(runner.traffic.last_read_ms).is_some();
        let mut asked_ms = None;
        self.wait(START_MAX_MS, |runner| {
            let is_missing = runner.create_missing_topics(&mut asked_ms)?;
            Ok(!is_missing && (has_traffic(runner) || runner.exits.len() >= FAILED_STARTS_MAX))
        })?;
        if !has_traffic(self) {
            let errors = last_error(&self.program.main.errors(&self.trial.folder));
            self.notes
                .extend((!errors.is_empty()).then(|| format!("the last line of its errors{errors}")));
            return Err(Error("the program has not written or read a record".to_owned()));
        }
        self.startup_ms = self.traffic.now_ms - self.program.started_ms().unwrap_or(0);
        self.pass(WARM_UP_MS)?;
        // The first commits and outputs of a consumer show which faults can hit it.
        self.wait(QUIET_MS, |runner| {
            let committed: usize = runner
                .feeder
                .topics
                .values()
                .map(|topic| topic.pace.committed_count)
                .sum();
            Ok(runner.feeder.topics.is_empty() || committed >= SAMPLE)
        })?;
        self.try_checks()
    }

    /// Creates the topics that the program has not found, once it has had the time to do so. Returns true while one is missing.
    fn create_missing_topics(&mut self, asked_ms: &mut Option<u64>) -> Result<bool, Error> {
        let missing: BTreeSet<String> = self.cluster.call(|server| {
            let mut asked = server.observer().missing_topics.clone();
            let simulation = server.simulation();
            asked.retain(|name| {
                !name.starts_with("__") && simulation.topic(simulation.controller_metadata(), name).is_none()
            });
            asked
        })?;
        let now_ms = self.traffic.now_ms;
        *asked_ms = (!missing.is_empty()).then(|| asked_ms.unwrap_or(now_ms));
        if asked_ms.is_some_and(|asked_ms| now_ms >= asked_ms + CREATION_MAX_MS) {
            missing.iter().try_for_each(|topic| create_topic(self.cluster, topic))?;
            let names = prose_list(&missing, "and");
            self.notes
                .push(format!("the test has created {names}, which the program has asked for"));
            // A client may look for a topic again only after minutes.
            self.restart()?;
            self.exits.clear();
        }
        Ok(!missing.is_empty())
    }

    /// Waits until the outputs and the lists match the records. Fails if they do not, although no fault was played.
    fn try_checks(&mut self) -> Result<(), Error> {
        let Some(mut first) = self.obstacle()? else {
            return Ok(());
        };
        let mut since_ms = self.traffic.now_ms;
        let deadline_ms = since_ms + START_MAX_MS;
        loop {
            self.pass(CHECK_INTERVAL_MS)?;
            let Some(now) = self.obstacle()? else {
                return Ok(());
            };
            if now.identity == first.identity {
                if self.traffic.now_ms >= since_ms + now.patience_ms {
                    return Err(Error(now.text));
                }
            } else if now.is_missing_output && first.is_missing_output {
                // The output has only come after its commit, which the faults will show.
                return Ok(());
            } else if self.traffic.now_ms >= deadline_ms {
                return Err(Error(now.text));
            } else {
                (first, since_ms) = (now, self.traffic.now_ms);
            }
        }
    }

    fn obstacle(&mut self) -> Result<Option<Obstacle>, Error> {
        let failed_query = self.processed.as_mut().and_then(|listing| listing.query().err());
        let verdict = self.verdict()?;
        let flows = &self.trial.flows;
        let lacks_outputs = self.traffic.written_topics.is_empty() && !flows.is_empty();
        let lacks_lines = self
            .listings()
            .any(|listing| listing.lines.is_empty() && !listing.is_broken);
        // A program that has committed an input has its results.
        let is_early = (lacks_outputs || lacks_lines) && self.traffic.last_commit_ms.is_none();
        if let Some(text) = failed_query.map(|why| why.0).or(verdict.doubts.first().cloned()) {
            return Ok(Some(Obstacle {
                identity: text.chars().filter(|letter| !letter.is_ascii_digit()).collect(),
                text,
                patience_ms: match (is_early, lacks_outputs || lacks_lines) {
                    (true, _) => SILENCE_MAX_MS,
                    (false, true) => OUTPUT_DELAY_MAX_MS,
                    (false, false) => MISMATCH_MAX_MS,
                },
                is_missing_output: false,
            }));
        }
        let is_allowed = self.trial.allowed.contains(&Kind::NotProcessed);
        let mut findings = verdict.findings.iter();
        let missing = findings.find(|finding| finding.kind == Kind::NotProcessed && !is_allowed);
        Ok(missing.map(|finding| Obstacle {
            identity: finding.record_id.unwrap_or(0).to_string(),
            text: format!(
                "even without a fault, some inputs lead to no result, such as {}. If the program filters, let it list each input that \
                 it has handled, and give that list to --processed",
                finding.records[0]
            ),
            patience_ms: OUTPUT_DELAY_MAX_MS,
            is_missing_output: true,
        }))
    }
}
