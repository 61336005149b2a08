//! The instances of the program under test. Most of the time only one runs.
//!
//! The program finds the brokers in `KAFKA_BOOTSTRAP_SERVERS`, `KAFKA_BROKERS`, `BOOTSTRAP_SERVERS` and
//! `SPRING_KAFKA_BOOTSTRAP_SERVERS`. `KAFKA_TEST_INSTANCE` is 0 or 1, and differs between two instances that run at once.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::trial::process::{Process, Signal};
use crate::trial::settings::{INSTANCE_LISTENERS, Trial};
use crate::{Cluster, Error};

/// One of the two places for an instance. Each has its listener, and its files for the output.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Slot(usize);

impl Slot {
    pub(super) const ALL: [Self; 2] = [Self(0), Self(1)];

    pub(super) fn other(self) -> Self {
        Self(1 - self.0)
    }

    pub(super) fn output(self, folder: &Path) -> PathBuf {
        folder.join(["stdout.txt", "stdout-1.txt"][self.0])
    }

    pub(super) fn errors(self, folder: &Path) -> PathBuf {
        folder.join(["stderr.txt", "stderr-1.txt"][self.0])
    }
}

/// One start of the program.
pub(super) struct Instance {
    pub(super) process: Process,
    /// Its number in the history.
    pub(super) life: u32,
    pub(super) started_ms: u64,
    /// The time at which it has ended by itself.
    pub(super) ended_ms: Option<u64>,
    /// Whether it starts again after that.
    pub(super) is_supervised: bool,
}

/// The program under test.
pub(super) struct Program<'t> {
    trial: &'t Trial,
    instances: [Option<Instance>; 2],
    /// The instance that the faults hit.
    pub(super) main: Slot,
    starts: u32,
}

impl<'t> Program<'t> {
    pub(super) fn new(trial: &'t Trial) -> Self {
        Self {
            trial,
            instances: [None, None],
            main: Slot(0),
            starts: 0,
        }
    }

    /// Starts an instance in a free slot, and returns its life. Only the main one is supervised.
    pub(super) fn start(&mut self, cluster: &Cluster, slot: Slot, now_ms: u64) -> Result<u32, Error> {
        assert!(self.instances[slot.0].is_none(), "the last instance was killed");
        self.starts += 1;
        let (life, listener) = (self.starts, INSTANCE_LISTENERS[slot.0]);
        let bootstrap = cluster.call(move |server| {
            server.observer().processes.assign(listener, life);
            server.endpoints().addresses_of(listener)
        })?;
        let number = slot.0.to_string();
        let filled = |word: &String| word.replace("{bootstrap}", &bootstrap).replace("{instance}", &number);
        let words: Vec<String> = self.trial.command.iter().map(filled).collect();
        let (name, arguments) = words
            .split_first()
            .ok_or_else(|| Error("there is no program".to_owned()))?;
        let mut command = Command::new(name);
        command.args(arguments).env("KAFKA_TEST_INSTANCE", &number);
        let folder = &self.trial.folder;
        let process = Process::start(command, &bootstrap, &slot.output(folder), &slot.errors(folder));
        self.instances[slot.0] = Some(Instance {
            process: process.map_err(|why| Error(format!("cannot start `{name}`: {why}")))?,
            life,
            started_ms: now_ms,
            ended_ms: None,
            is_supervised: slot == self.main,
        });
        Ok(life)
    }

    pub(super) fn instance(&mut self, slot: Slot) -> Option<&mut Instance> {
        self.instances[slot.0].as_mut()
    }

    pub(super) fn life(&self, slot: Slot) -> Option<u32> {
        self.instances[slot.0].as_ref().map(|instance| instance.life)
    }

    pub(super) fn started_ms(&self) -> Option<u64> {
        self.instances[self.main.0].as_ref().map(|instance| instance.started_ms)
    }

    /// Kills an instance with all its children, and returns its life.
    pub(super) fn kill(&mut self, slot: Slot) -> Option<u32> {
        self.instances[slot.0].take().map(|instance| instance.life)
    }

    /// Sends SIGTERM, and ends the supervision. Returns false if there is nothing to wait for.
    pub(super) fn terminate(&mut self, slot: Slot) -> bool {
        self.set_supervised(slot, false);
        self.signal(slot, Signal::Terminate)
    }

    pub(super) fn set_supervised(&mut self, slot: Slot, is_supervised: bool) {
        if let Some(instance) = self.instance(slot) {
            instance.is_supervised = is_supervised;
        }
    }

    /// Returns false if the instance is gone, or if the system has no signals.
    pub(super) fn signal(&self, slot: Slot, signal: Signal) -> bool {
        let instance = self.instances[slot.0].as_ref();
        instance.is_some_and(|instance| instance.process.signal(signal))
    }

    pub(super) fn is_gone(&mut self, slot: Slot) -> bool {
        self.instance(slot).is_none_or(|instance| instance.process.is_gone())
    }
}
