//! Plays the faults one after the other. After each one it waits until the program works again.
//!
//! # Limits of `sim test`
//!
//! - `--flow` expects an output for each input, so a program that filters needs `--processed`. An output belongs to the
//!   input with the same value, or else to the only input with which it shares a word.
//! - The order of records without a key is not checked.
//! - At most two instances of the program run. The test notices a collision only if the second one ends or hangs before
//!   it joins, empties the file of a list, or has the `transactional.id` or the `group.instance.id` of the first.
//! - A fetch does not name its group, so consumers in one process that share a `client.id` count as one.
//! - A test with more than 2,000,000 events and records is inconclusive. `--memory` does not count this history.
//! - `--confirmed` and `--processed` take 1,000,000 lines and 64 MiB each. A command of `--processed` may take 30 seconds.
//! - The `repeat` command injects the same fault, but hits other records.
//! - The program and its children end with `sim`, unless they leave their process group.

use crate::judge::verdict::{Kind, Verdict};
use crate::trial::faults::Fault;
use crate::trial::outcome::{CALM_MS, Fate, Outcome, Played};
use crate::trial::program::Slot;
use crate::trial::runner::{AIM_MAX_MS, QUIET_MS, RECOVERY_MAX_MS, Runner};
use crate::trial::settings::Trial;
use crate::trial::unchecked::unchecked;
use crate::{Cluster, Error, Release, Traffic};

/// A fault that the user has chosen alone strikes so often, because it hits a mistake only by chance. None begins after the time.
const STRIKES_MAX: usize = 5;
const STRIKES_MAX_MS: u64 = 60_000;
/// The time in which a request that is on its way gets its response.
const DELIVERY_MS: u64 = 250;
/// The time after the last commit in which a program completes its transaction or its outputs.
const COMPLETION_MS: u64 = 1_500;

/// Runs a trial on a cluster that checks, and that has the [listeners](super::listeners). `progress` gets each fault when it begins.
///
/// A trial that cannot go on has a verdict about the part that it has played, with a doubt that says why.
///
/// # Errors
/// If the program cannot start, or the cluster has ended.
pub fn run(
    cluster: &Cluster,
    trial: &Trial,
    is_interrupted: &dyn Fn() -> bool,
    progress: impl FnMut(Fault),
) -> Result<Outcome, Error> {
    let mut runner = Runner::new(cluster, trial, is_interrupted)?;
    let begin_ms = runner.traffic.now_ms;
    runner.note_session_time()?;
    runner.start(runner.program.main)?;
    let (mut outcome, mut doubts) = (Outcome::default(), Vec::new());
    let rehearsed = runner.rehearse();
    let is_rehearsed = rehearsed.is_ok();
    let played = rehearsed.and_then(|()| runner.play_all(&mut outcome.faults, &mut doubts, progress));
    doubts.splice(0..0, played.err().map(|why| why.0));
    let mut verdict = runner.finish(&mut doubts)?;
    if !is_rehearsed {
        // The doubt says why inputs and outputs do not match.
        verdict.findings.retain(|finding| finding.kind != Kind::NotProcessed);
    }
    outcome.session_failure = cluster.call(|server| server.end_session())?;
    if outcome.session_failure.is_some() && runner.listings().next().is_some() {
        doubts.push("the disk may have been full, so the lists of the program may lack lines".to_owned());
    }
    verdict.doubts.retain(|doubt| !doubts.contains(doubt));
    verdict.doubts.splice(0..0, doubts);
    outcome.set_verdict(verdict, &trial.allowed);
    outcome.unchecked = unchecked(&runner, &outcome.faults);
    outcome.duration_ms = runner.traffic.now_ms - begin_ms;
    outcome.session_times_ms = runner.session_times_ms;
    Ok(outcome)
}

impl Runner<'_> {
    fn play_all(
        &mut self,
        faults: &mut Vec<Played>,
        doubts: &mut Vec<String>,
        mut progress: impl FnMut(Fault),
    ) -> Result<(), Error> {
        let chosen = &self.trial.faults;
        let mut is_working = true;
        for fault in if chosen.is_empty() { &Fault::USUAL[..] } else { chosen } {
            let now_ms = self.traffic.now_ms;
            faults.push(Played {
                fault: *fault,
                begin_ms: now_ms,
                end_ms: now_ms,
                strikes: 0,
                outage_ms: self.outage_ms(*fault),
                skipped: None,
            });
            let played = faults.last_mut().expect("it was just added");
            if !chosen.is_empty() {
                self.wait(AIM_MAX_MS, |runner| Ok(runner.exemption(*fault).is_none()))?;
            }
            let fate = match self.exemption(*fault) {
                Some(reason) if chosen.is_empty() => Fate::Impossible(reason.to_owned()),
                Some(reason) => Fate::Missed(reason),
                None if !is_working => Fate::Missed("the program does not work"),
                None => {
                    progress(*fault);
                    self.play(played, &mut is_working)?
                }
            };
            match fate {
                Fate::Played => {}
                Fate::Impossible(reason) => played.skipped = Some(reason),
                Fate::Missed(reason) => {
                    doubts.push(format!("{} was not played: {reason}", fault.name()));
                    played.skipped = Some(reason.to_owned());
                }
            }
        }
        if !(is_working && self.drain()?) {
            doubts.push("the program has not caught up after the last fault".to_owned());
        }
        if faults.iter().all(|played| played.skipped.is_some()) {
            doubts.push("no fault was played".to_owned());
        }
        Ok(())
    }

    /// Lets a fault strike, and the program recover. Returns the fate of the first strike.
    fn play(&mut self, played: &mut Played, is_working: &mut bool) -> Result<Fate, Error> {
        let strikes_max = if self.trial.faults.len() == 1 { STRIKES_MAX } else { 1 };
        while *is_working && played.strikes < strikes_max && self.traffic.now_ms < played.begin_ms + STRIKES_MAX_MS {
            // A strike that the end of the trial cuts short has its findings, too.
            played.strikes += 1;
            let fate = self.strike(played.fault, played.strikes)?;
            if !matches!(fate, Fate::Missed(_)) {
                *is_working = self.recover()?;
            }
            played.end_ms = self.traffic.now_ms;
            if fate != Fate::Played {
                played.strikes -= 1;
                return Ok(if played.strikes == 0 { fate } else { Fate::Played });
            }
        }
        Ok(Fate::Played)
    }

    /// Waits until the program does again what it did before. Returns false if it has stalled.
    fn recover(&mut self) -> Result<bool, Error> {
        // A commit or a write that the fault has held is no sign of life.
        self.pass(DELIVERY_MS)?;
        let since = self.traffic.now_ms;
        let works = |traffic: &Traffic| {
            let kinds = [traffic.last_write_ms, traffic.last_commit_ms.or(traffic.last_read_ms)];
            kinds.into_iter().flatten().all(|last| last > since)
        };
        let mut next_check_ms = since + QUIET_MS;
        self.wait(RECOVERY_MAX_MS, |runner| {
            if works(&runner.traffic) || runner.traffic.now_ms < next_check_ms {
                return Ok(works(&runner.traffic));
            }
            next_check_ms = runner.traffic.now_ms + 1_000;
            Ok(runner
                .verdict()?
                .findings
                .iter()
                .any(|finding| finding.kind == Kind::Stalled))
        })?;
        let is_working = works(&self.traffic);
        self.pass(CALM_MS)?;
        Ok(is_working)
    }

    /// Ends the input, and waits until the program has handled it. Returns false if it does not.
    fn drain(&mut self) -> Result<bool, Error> {
        self.feeder.is_on = false;
        let since = self.traffic.now_ms;
        self.wait(RECOVERY_MAX_MS, |runner| {
            let traffic = &runner.traffic;
            let Some(last) = traffic.last_read_ms.max(traffic.last_commit_ms) else {
                return Ok(true);
            };
            let end_ms = match traffic.read_topics.is_disjoint(&traffic.written_topics) {
                false => since + QUIET_MS,
                true if runner.feeder.is_all_committed() => last + COMPLETION_MS,
                true => last + QUIET_MS,
            };
            Ok(traffic.now_ms >= end_ms)
        })
    }

    /// Ends the program, and judges it. Adds a doubt for each step of this that fails.
    fn finish(&mut self, doubts: &mut Vec<String>) -> Result<Verdict, Error> {
        // A stall shows only while the program runs.
        let mut stalls = self.verdict()?.findings;
        stalls.retain(|finding| finding.kind == Kind::Stalled);
        self.feeder.is_on = false;
        self.cluster.release(Release::Deliver)?;
        let has_whole_lists = self.listings().all(|listing| !listing.is_broken);
        let ended = if has_whole_lists {
            self.shut_down(self.program.main)
        } else {
            Ok(())
        };
        for slot in Slot::ALL {
            self.program.kill(slot);
        }
        // The program may have listed more since the last look, and its last requests may be on their way.
        self.is_interrupted = &|| false;
        let read = self.pass(DELIVERY_MS);
        let queried = self.processed.as_mut().map_or(Ok(()), |listing| listing.query());
        for why in [ended, read, queried].into_iter().filter_map(Result::err) {
            if !doubts.contains(&why.0) {
                doubts.push(why.0);
            }
        }
        let mut verdict = self.verdict()?;
        verdict.findings.retain(|finding| finding.kind != Kind::Stalled);
        verdict.findings.extend(stalls);
        verdict.notes.append(&mut self.notes);
        if let Some(first) = self.exits.first() {
            let count = self.exits.len();
            verdict.notes.push(format!(
                "the program has ended by itself, and was started again; {count} in all, first with {first}"
            ));
        }
        Ok(verdict)
    }
}
