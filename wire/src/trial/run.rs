//! Plays the faults one after the other. After each one it repairs the cluster, and waits until the program works again.
//!
//! # Limits of `sim test`
//!
//! - `--flow` expects an output for each input, so it reports a program that filters. An output belongs to the input
//!   with the same value, or else to the only input with which it shares a word.
//! - The order of records without a key is not checked.
//! - Only one instance of the program runs, so no second member takes over while the first is paused.
//! - A fetch does not name its group, so consumers in one process that share a `client.id` count as one.
//! - A test with more than 2,000,000 events and records is inconclusive. `--memory` does not count this history.
//! - The `repeat` command injects the same fault, but hits another record.

use std::path::PathBuf;
use std::time::Duration;

use crate::judge::evidence::{Claims, Flow};
use crate::judge::verdict::{Kind, Verdict, seconds};
use crate::trial::faults::Fault;
use crate::trial::feeder::{Feeder, Input};
use crate::trial::outcome::{Outcome, Played};
use crate::trial::program::{Confirmations, Program, Signal};
use crate::{Aim, Cluster, Error, Release, Traffic};

/// The interval at which the runner looks at the cluster and the program.
const TICK: Duration = Duration::from_millis(10);
/// The limits of the waits: for the first request, for the message of a fault, and for the program or the cluster to recover.
const START_MAX_MS: u64 = 60_000;
const AIM_MAX_MS: u64 = 12_000;
const RECOVERY_MAX_MS: u64 = 120_000;
/// The time for which the program works without a fault, before and after each one.
const CALM_MS: u64 = 1_500;
/// The time without traffic after which a program without input has finished. It is above the interval of automatic commits.
const QUIET_MS: u64 = 6_000;
/// The time between the end of the program and its next start, and between SIGTERM and SIGKILL.
const RESTART_DELAY_MS: u64 = 500;
const SHUTDOWN_MAX_MS: u64 = 5_000;
/// The number of failures of the program after which a trial without traffic ends.
const FAILED_STARTS_MAX: usize = 3;

/// A program, and the faults for it.
#[derive(Clone, Debug, Default)]
pub struct Trial {
    /// `{bootstrap}` in a word stands for the addresses of the brokers.
    pub command: Vec<String>,
    /// If this is empty, each fault is played whose message the program sends.
    pub faults: Vec<Fault>,
    pub flows: Vec<Flow>,
    pub confirmations: Option<Confirmations>,
    pub inputs: Vec<Input>,
    /// The files for the standard output and the standard error of the program.
    pub output: PathBuf,
    pub errors: PathBuf,
}

/// A trial in progress.
struct Runner<'t> {
    cluster: &'t Cluster,
    trial: &'t Trial,
    program: Program,
    feeder: Feeder,
    /// Returns true if the user has asked to stop.
    is_interrupted: &'t dyn Fn() -> bool,
    traffic: Traffic,
    started_ms: u64,
    /// The time that the program took for its first request.
    startup_ms: u64,
    /// The time at which the program has ended by itself.
    ended_ms: Option<u64>,
    exits: Vec<String>,
    is_supervised: bool,
}

/// Runs a trial on a cluster that checks. `progress` gets each fault when it begins.
///
/// # Errors
/// If the program cannot start, the cluster has ended, or the user interrupts the trial.
pub fn run(
    cluster: &Cluster,
    trial: &Trial,
    is_interrupted: &dyn Fn() -> bool,
    progress: impl FnMut(Fault),
) -> Result<Outcome, Error> {
    let program = Program::new(
        &trial.command,
        cluster.bootstrap(),
        &trial.output,
        &trial.errors,
        trial.confirmations.as_ref(),
    );
    let mut runner = Runner {
        cluster,
        trial,
        program: program.map_err(|why| Error(format!("cannot prepare the files of the program: {why}")))?,
        feeder: Feeder::new(trial.inputs.clone()),
        is_interrupted,
        traffic: cluster.traffic()?,
        started_ms: 0,
        startup_ms: 0,
        ended_ms: None,
        exits: Vec::new(),
        is_supervised: true,
    };
    if runner.await_traffic()? {
        return runner.play_all(progress);
    }
    let mut verdict = runner.finish()?;
    verdict
        .doubts
        .insert(0, "the program has not written or read a record".to_owned());
    Ok(Outcome {
        faults: Vec::new(),
        verdict,
    })
}

impl Runner<'_> {
    fn play_all(&mut self, mut progress: impl FnMut(Fault)) -> Result<Outcome, Error> {
        let chosen = &self.trial.faults;
        let (mut faults, mut doubts, mut is_working) = (Vec::new(), Vec::new(), true);
        for fault in if chosen.is_empty() { &Fault::ALL[..] } else { chosen } {
            let begin_ms = self.traffic.now_ms;
            let mut skipped = self.lacks_message(*fault).filter(|_| chosen.is_empty());
            if skipped.is_none() {
                if is_working {
                    progress(*fault);
                    skipped = (!self.play(*fault)?).then_some("its message has not come");
                    is_working = skipped.is_some() || self.recover()?;
                } else {
                    skipped = Some("the program does not work");
                }
                doubts.extend(skipped.map(|why| format!("{} was not played: {why}", fault.name())));
            }
            faults.push(Played {
                fault: *fault,
                begin_ms,
                skipped: skipped.map(str::to_owned),
            });
        }
        if !(is_working && self.drain()?) {
            doubts.push("the program has not caught up after the last fault".to_owned());
        }
        if faults.iter().all(|played| played.skipped.is_some()) {
            doubts.push("no fault was played".to_owned());
        }
        let mut verdict = self.finish()?;
        verdict.doubts.splice(0..0, doubts);
        Ok(Outcome { faults, verdict })
    }

    /// Waits until a condition holds, and returns false after the limit. Meanwhile it feeds the program, and starts it again if it ends.
    fn wait(&mut self, limit_ms: u64, mut holds: impl FnMut(&mut Self) -> Result<bool, Error>) -> Result<bool, Error> {
        let end_ms = self.cluster.traffic()?.now_ms + limit_ms;
        loop {
            if (self.is_interrupted)() {
                return Err(Error("interrupted".to_owned()));
            }
            self.traffic = self.cluster.traffic()?;
            self.feeder.feed(self.cluster, &self.traffic)?;
            self.program.read_confirmations(self.traffic.now_ms);
            self.supervise()?;
            if holds(self)? {
                return Ok(true);
            }
            if self.traffic.now_ms >= end_ms {
                return Ok(false);
            }
            std::thread::park_timeout(TICK);
        }
    }

    fn pass(&mut self, time_ms: u64) -> Result<(), Error> {
        self.wait(time_ms, |_| Ok(false)).map(drop)
    }

    /// Kills a broker, and starts it again when the controller has noticed that.
    fn replace_broker(&mut self, broker: u32) -> Result<(), Error> {
        let name = self.cluster.name(broker);
        self.cluster.run(&format!("docker kill {name}\n.heal"))?;
        self.wait_for(&format!("kafka{broker} is fenced"))?;
        self.cluster.run(&format!("docker start {name}"))?;
        self.wait_for("all is in sync")
    }

    /// Suspends the program until its group has removed a member.
    fn pause_beyond_session(&mut self) -> Result<(), Error> {
        let members =
            |cluster: &Cluster| Ok::<usize, Error>(cluster.status()?.groups.iter().map(|group| group.members).sum());
        let before = members(self.cluster)?;
        if before > 0 && self.program.signal(Signal::Pause) {
            self.wait(RECOVERY_MAX_MS, |runner| Ok(members(runner.cluster)? < before))?;
            self.program.signal(Signal::Resume);
        }
        Ok(())
    }

    /// Kills the program, drops the held message, and starts the program again.
    fn kill_program(&mut self) -> Result<(), Error> {
        self.program.kill();
        self.cluster.release(Release::Drop)?;
        // The brokers still read the requests that the dead process has sent.
        self.pass(RESTART_DELAY_MS)?;
        self.start()
    }

    fn wait_for(&mut self, condition: &str) -> Result<(), Error> {
        let at_once = format!("{condition} within 0s");
        match self.wait(RECOVERY_MAX_MS, |runner| {
            Ok(runner.cluster.wait_until(&at_once).is_ok())
        })? {
            true => Ok(()),
            false => Err(Error(format!("the cluster has not recovered; not true: {condition}"))),
        }
    }

    fn start(&mut self) -> Result<(), Error> {
        self.cluster.note_restart()?;
        (self.started_ms, self.ended_ms) = (self.traffic.now_ms, None);
        let name = &self.trial.command[0];
        self.program
            .start()
            .map_err(|why| Error(format!("cannot start `{name}`: {why}")))
    }

    /// Starts a program again that has ended by itself, as a supervisor would.
    fn supervise(&mut self) -> Result<(), Error> {
        let now_ms = self.traffic.now_ms;
        let Some(status) = self.program.exit_status().filter(|_| self.is_supervised) else {
            return Ok(());
        };
        if self.ended_ms.is_none() {
            self.exits.push(format!("{status} at {}", seconds(now_ms)));
        }
        match now_ms >= *self.ended_ms.get_or_insert(now_ms) + RESTART_DELAY_MS {
            true => self.start(),
            false => Ok(()),
        }
    }

    /// Starts the program, and returns true as soon as it has written or read a record.
    fn await_traffic(&mut self) -> Result<bool, Error> {
        self.start()?;
        let has_traffic = |traffic: &Traffic| traffic.last_write_ms.or(traffic.last_read_ms).is_some();
        self.wait(START_MAX_MS, |runner| {
            Ok(has_traffic(&runner.traffic) || runner.exits.len() >= FAILED_STARTS_MAX)
        })?;
        self.startup_ms = self.traffic.now_ms - self.started_ms;
        if has_traffic(&self.traffic) {
            self.pass(CALM_MS)?;
            // The first commit or output of a consumer shows which faults can hit it.
            self.wait(QUIET_MS, |runner| {
                Ok(runner.traffic.last_read_ms.is_none() || runner.traffic.last_commit_ms.is_some())
            })?;
        }
        Ok(has_traffic(&self.traffic))
    }

    /// Returns the reason why a fault does not concern this program.
    fn lacks_message(&self, fault: Fault) -> Option<&'static str> {
        match fault.aim() {
            Aim::Write | Aim::Acknowledgement => self
                .traffic
                .written_topics
                .is_empty()
                .then_some("the program writes nothing"),
            Aim::Commit | Aim::CommitResponse => self
                .traffic
                .last_commit_ms
                .is_none()
                .then_some("the program commits no offsets"),
        }
    }

    /// Returns false if the message of the fault does not come.
    fn play(&mut self, fault: Fault) -> Result<bool, Error> {
        self.cluster.aim_at(fault.aim())?;
        self.wait(AIM_MAX_MS, |runner| Ok(runner.cluster.held()?.is_some()))?;
        let held = self.cluster.held()?;
        if let Some(broker) = held {
            self.strike(fault, broker)?;
        }
        self.cluster.release(Release::Deliver)?;
        Ok(held.is_some())
    }

    /// Plays a fault while its message is held at this broker.
    fn strike(&mut self, fault: Fault, broker: u32) -> Result<(), Error> {
        let cluster = self.cluster;
        match fault {
            Fault::LoseAck => {
                // The short timeouts of a program expire in this time.
                self.pass(3_000)?;
                cluster.release(Release::Drop)
            }
            Fault::RefuseWrite => {
                // Later writes queue up behind the held one, and can overtake its retry.
                self.pass(500)?;
                cluster.release(Release::Refuse)
            }
            Fault::IsolateLeader => {
                for other in cluster.status()?.brokers.iter().filter(|other| other.id != broker) {
                    cluster.run(&format!(".cut {} {}", cluster.name(broker), cluster.name(other.id)))?;
                }
                cluster.release(Release::Deliver)?;
                self.pass(2_000)?;
                self.replace_broker(broker)
            }
            Fault::MoveCoordinator => self.replace_broker(broker),
            Fault::PauseMember => {
                self.pause_beyond_session()?;
                cluster.release(Release::Deliver)
            }
            Fault::KillAfterCommit | Fault::KillBeforeCommit => self.kill_program(),
            Fault::KillDuringWrite => {
                // An automatic commit comes every 5 s, whether the output is acknowledged or not.
                let before = cluster.traffic()?;
                let limit_ms = if before.group.is_some() { 6_000 } else { 500 };
                self.wait(limit_ms, |runner| {
                    Ok(runner.cluster.traffic()?.last_commit_ms > before.last_commit_ms)
                })?;
                self.kill_program()
            }
        }
    }

    fn claims(&self) -> Claims {
        Claims {
            flows: self.trial.flows.clone(),
            confirmed: self
                .trial
                .confirmations
                .as_ref()
                .map(|_| self.program.confirmed.clone()),
            running_since_ms: Some(self.started_ms + self.startup_ms),
        }
    }

    /// Waits until the program does again what it did before. Returns false if it has stalled.
    fn recover(&mut self) -> Result<bool, Error> {
        // A commit or a write that the fault has held is no sign of life.
        self.pass(RESTART_DELAY_MS)?;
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
            let verdict = runner.cluster.verdict(&runner.claims())?;
            Ok(verdict.findings.iter().any(|finding| finding.kind == Kind::Stalled))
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
            let has_own_input = !traffic.read_topics.is_disjoint(&traffic.written_topics);
            let last = traffic.last_read_ms.max(traffic.last_commit_ms);
            Ok(last.is_none_or(|last| traffic.now_ms >= QUIET_MS + if has_own_input { since } else { last }))
        })
    }

    /// Ends the program, and judges it.
    fn finish(&mut self) -> Result<Verdict, Error> {
        // A stall shows only while the program runs.
        let mut stalls = self.cluster.verdict(&self.claims())?.findings;
        stalls.retain(|finding| finding.kind == Kind::Stalled);
        (self.is_supervised, self.feeder.is_on) = (false, false);
        if self.program.signal(Signal::Terminate) {
            self.wait(SHUTDOWN_MAX_MS, |runner| Ok(runner.program.exit_status().is_some()))?;
        }
        self.program.kill();
        self.pass(RESTART_DELAY_MS)?;
        let mut verdict = self.cluster.verdict(&self.claims())?;
        verdict.findings.retain(|finding| finding.kind != Kind::Stalled);
        verdict.findings.extend(stalls);
        if let Some(first) = self.exits.first() {
            let count = self.exits.len();
            verdict.notes.push(format!(
                "the program has ended by itself, and was started again; {count} in all, first with {first}"
            ));
        }
        Ok(verdict)
    }
}
