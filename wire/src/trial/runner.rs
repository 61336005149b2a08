//! Lets the time of a trial pass. Meanwhile it feeds the program, reads its lists, and starts it again if it ends.

use std::collections::BTreeSet;
use std::time::Duration;

use sim_core::Span;

use crate::judge::evidence::{Claims, Processed, TrialClaims};
use crate::judge::verdict::{Verdict, seconds};
use crate::trial::activity::Activity;
use crate::trial::faults::Fault;
use crate::trial::feeder::Feeder;
use crate::trial::listing::Listing;
use crate::trial::program::{Program, Slot};
use crate::trial::settings::{HELPER_LISTENER, ListSource, Trial};
use crate::{Cluster, Error, Traffic};

/// The interval at which the runner looks at the cluster and the program.
const TICK: Duration = Duration::from_millis(10);
/// The virtual time that one tick may skip.
const SKIP: Span = Span::from_ms(250);
/// The limits of the waits: for the first record, for the message of a fault, and for the program or the cluster to recover.
pub(super) const START_MAX_MS: u64 = 60_000;
pub(super) const AIM_MAX_MS: u64 = 12_000;
pub(super) const RECOVERY_MAX_MS: u64 = 120_000;
/// The time without traffic after which a program without input has finished. It is above the interval of automatic commits.
pub(super) const QUIET_MS: u64 = 6_000;
/// The time between the end of a process and the next start. The brokers still read the requests that the dead one has sent.
pub(super) const RESTART_DELAY_MS: u64 = 500;
/// The time between SIGTERM and SIGKILL, as with `docker stop`.
pub(super) const SHUTDOWN_MAX_MS: u64 = 10_000;

/// A trial in progress.
pub(super) struct Runner<'t> {
    pub(super) cluster: &'t Cluster,
    pub(super) trial: &'t Trial,
    pub(super) program: Program<'t>,
    pub(super) feeder: Feeder,
    pub(super) confirmed: Option<Listing>,
    pub(super) processed: Option<Listing>,
    pub(super) traffic: Traffic,
    pub(super) activity: Activity,
    /// Returns true if the user has asked to stop.
    pub(super) is_interrupted: &'t dyn Fn() -> bool,
    /// The time that the program took for its first record.
    pub(super) startup_ms: u64,
    /// The status and the time of each end of the program that no fault has caused.
    pub(super) exits: Vec<String>,
    /// The reason why no second instance can run.
    pub(super) collision: Option<String>,
    pub(super) notes: Vec<String>,
    /// Pairs of real time and the time of the session.
    pub(super) session_times_ms: Vec<(u64, u64)>,
}

impl<'t> Runner<'t> {
    pub(super) fn new(
        cluster: &'t Cluster,
        trial: &'t Trial,
        is_interrupted: &'t dyn Fn() -> bool,
    ) -> Result<Self, Error> {
        let helper = cluster.call(|server| {
            server.observer().processes.are_known = true;
            server.endpoints().addresses_of(HELPER_LISTENER)
        })?;
        let open = |flag, source: &Option<ListSource>| {
            source
                .as_ref()
                .map(|source| Listing::open(flag, source, &trial.folder, &helper))
        };
        let processed = open("--processed", &trial.processed);
        Ok(Self {
            cluster,
            trial,
            program: Program::new(trial),
            feeder: Feeder::new(trial, processed.iter().flat_map(Listing::earlier_lines))?,
            confirmed: open("--confirmed", &trial.confirmed),
            processed,
            traffic: cluster.traffic()?,
            activity: Activity::default(),
            is_interrupted,
            startup_ms: 0,
            exits: Vec::new(),
            collision: None,
            notes: Vec::new(),
            session_times_ms: Vec::new(),
        })
    }

    /// Waits until a condition holds, and returns false after the limit.
    pub(super) fn wait(
        &mut self,
        limit_ms: u64,
        mut holds: impl FnMut(&mut Self) -> Result<bool, Error>,
    ) -> Result<bool, Error> {
        let end_ms = self.cluster.traffic()?.now_ms.saturating_add(limit_ms);
        loop {
            if (self.is_interrupted)() {
                return Err(Error("the test was interrupted".to_owned()));
            }
            self.observe()?;
            self.feeder.feed(self.cluster, &self.traffic, &self.activity)?;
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

    pub(super) fn pass(&mut self, time_ms: u64) -> Result<(), Error> {
        self.wait(time_ms, |_| Ok(false)).map(drop)
    }

    /// Waits for a condition of `.wait until`. The time of the brokers may run ahead for that, but not that of groups and clients.
    pub(super) fn wait_for(&mut self, condition: &str, skips_time: bool) -> Result<(), Error> {
        let at_once = format!("{condition} within 0s");
        let holds = self.wait(RECOVERY_MAX_MS, |runner| {
            let holds = runner.cluster.wait_until(&at_once).is_ok();
            if skips_time && !holds {
                runner.cluster.call(|server| server.skip(SKIP))?;
            }
            Ok(holds)
        })?;
        self.note_session_time()?;
        if holds {
            Ok(())
        } else {
            Err(Error(format!("the cluster has not recovered; not true: {condition}")))
        }
    }

    /// Notes the virtual time of the session, which skips and the tools of `--setup` move ahead of the real time.
    pub(super) fn note_session_time(&mut self) -> Result<(), Error> {
        let times = self
            .cluster
            .call(|server| (server.traffic().now_ms, server.time().as_us() / 1_000))?;
        self.session_times_ms.push(times);
        Ok(())
    }

    /// Starts an instance, and returns its life.
    pub(super) fn start(&mut self, slot: Slot) -> Result<u32, Error> {
        if self.program.life(slot.other()).is_none() {
            self.observe()?;
            self.listings().for_each(Listing::skip_partial_lines);
        }
        self.program.start(self.cluster, slot, self.traffic.now_ms)
    }

    /// Kills an instance, and removes it from its groups.
    pub(super) fn remove(&mut self, slot: Slot) -> Result<(), Error> {
        let Some(life) = self.program.kill(slot) else {
            return Ok(());
        };
        self.pass(RESTART_DELAY_MS)?;
        self.cluster.call(move |server| server.remove_members_of(life))
    }

    /// Replaces the main instance by a new one, without a shutdown.
    pub(super) fn restart(&mut self) -> Result<(), Error> {
        self.remove(self.program.main)?;
        self.start(self.program.main).map(drop)
    }

    /// Sends SIGTERM to an instance, waits for its end, and removes it.
    pub(super) fn shut_down(&mut self, slot: Slot) -> Result<(), Error> {
        if self.program.terminate(slot) {
            self.await_end(slot)?;
        }
        self.remove(slot)
    }

    /// Waits for the end of an instance that has got SIGTERM.
    pub(super) fn await_end(&mut self, slot: Slot) -> Result<(), Error> {
        let has_ended = self.wait(SHUTDOWN_MAX_MS, |runner| Ok(runner.program.is_gone(slot)))?;
        let note = format!(
            "the program was killed, because it still ran {} after SIGTERM",
            seconds(SHUTDOWN_MAX_MS)
        );
        if !has_ended && !self.notes.contains(&note) {
            self.notes.push(note);
        }
        Ok(())
    }

    pub(super) fn listings(&mut self) -> impl Iterator<Item = &mut Listing> {
        self.confirmed.iter_mut().chain(&mut self.processed)
    }

    /// Returns the topics that the program only reads, and that no flow has as its input.
    pub(super) fn inputs_without_flow(&self) -> BTreeSet<String> {
        let has_flow = |topic: &&String| self.trial.flows.iter().any(|flow| flow.input == **topic);
        self.feeder
            .topics
            .keys()
            .filter(|topic| !has_flow(topic))
            .cloned()
            .collect()
    }

    /// Judges the program with the lines that its lists have by now.
    pub(super) fn verdict(&self) -> Result<Verdict, Error> {
        let is_whole = |listing: &&Listing| !listing.is_broken;
        let claims = Claims {
            flows: self.trial.flows.clone(),
            confirmed: self
                .confirmed
                .as_ref()
                .filter(is_whole)
                .map(|listing| listing.lines.clone()),
            running_since_ms: self.running_since_ms(),
            shows_values: self.trial.shows_values,
        };
        let mut topics = self.inputs_without_flow();
        if topics.is_empty() {
            topics.extend(self.traffic.read_topics.iter().cloned());
        }
        let of_trial = TrialClaims {
            processed: self.processed.as_ref().filter(is_whole).map(|listing| Processed {
                lines: listing.lines.iter().map(|(line, _)| line.clone()).collect(),
                topics,
                is_once: self.trial.is_once,
            }),
            ignores_aborted: self.activity.has_transactions || self.trial.faults.contains(&Fault::AbortInput),
            ..TrialClaims::default()
        };
        self.cluster.call(move |server| server.verdict(&claims, &of_trial))
    }

    /// Returns the time from which the main instance must work. On a busy machine, a start may take much longer than the first one.
    fn running_since_ms(&self) -> Option<u64> {
        let started_ms = self.program.started_ms()?;
        let first_event_ms = self.activity.of(self.program.life(self.program.main)?).first_event_ms;
        Some(
            first_event_ms
                .unwrap_or(started_ms + START_MAX_MS)
                .max(started_ms + self.startup_ms),
        )
    }

    /// Reads the new events of the history, and the new lines of the lists.
    fn observe(&mut self) -> Result<(), Error> {
        let known = self.activity.events;
        let (traffic, events) = self
            .cluster
            .call(move |server| (server.traffic(), server.observer().history[known..].to_vec()))?;
        events.into_iter().for_each(|event| self.activity.follow(event));
        let now_ms = traffic.now_ms;
        self.traffic = traffic;
        self.listings().try_for_each(|listing| listing.follow(now_ms))
    }

    /// Starts the main instance again if it has ended by itself, as a supervisor would.
    fn supervise(&mut self) -> Result<(), Error> {
        let (now_ms, slot) = (self.traffic.now_ms, self.program.main);
        let Some(instance) = self.program.instance(slot).filter(|instance| instance.is_supervised) else {
            return Ok(());
        };
        let Some(status) = instance.process.exit_status() else {
            return Ok(());
        };
        if instance.ended_ms.is_none() {
            self.exits.push(format!("{status} at {}", seconds(now_ms)));
        }
        if now_ms < *instance.ended_ms.get_or_insert(now_ms) + RESTART_DELAY_MS {
            return Ok(());
        }
        if let Some(life) = self.program.kill(slot) {
            self.cluster.call(move |server| server.remove_members_of(life))?;
        }
        self.start(slot).map(drop)
    }
}
