//! The registration of a broker, and its latest changes.

use models::metadata::{BrokerState, Registration};
use models::terms::ids::{BrokerEpoch, Directory};

use crate::bounded::push_latest;
use crate::record::{DirectoryId, Record, RegisterBrokerRecord};
use crate::time::Time;

/// Changes that are kept of each broker.
const CHANGES_MAX: usize = 256;

/// The way in which a broker went out of service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Stop {
    Clean,
    /// Its session timed out, and the process did not come back.
    Crash,
    /// Its session timed out, and the same process came back.
    Stall,
    /// A broker without leaderships leaves the same records after a shutdown and after a crash.
    Unknown,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Change {
    Down(Stop),
    /// A new process registers with the same directories.
    Registered,
    /// A new process registers with new directories in the place of old ones.
    NewDisk,
    Up,
    DirectoryFailed,
}

#[derive(Clone, Debug)]
pub(crate) struct Broker {
    pub state: BrokerState,
    /// The broker epoch.
    epoch: i64,
    /// The latest broker epochs with the times of their registrations.
    registrations: Vec<(i64, Time)>,
    /// The directories that are online. Empty before KIP-858.
    pub directories: Vec<DirectoryId>,
    pub changes: Vec<(Time, Change)>,
    /// Whether the process has halted because a directory failed. The metadata log does not have that.
    pub has_halted: bool,
}

impl Broker {
    pub(crate) fn new(state: BrokerState) -> Self {
        Self {
            state,
            epoch: -1,
            registrations: Vec::new(),
            directories: Vec::new(),
            changes: Vec::new(),
            has_halted: false,
        }
    }

    pub(crate) fn is_active(&self) -> bool {
        self.state == BrokerState::Unfenced
    }

    pub(crate) fn registration(&self) -> Registration {
        Registration {
            epoch: BrokerEpoch::default(),
            state: self.state,
            directory: Directory::default(),
        }
    }

    /// Kafka: `DirectoryId.isOnline`.
    pub(crate) fn has_online(&self, directory: DirectoryId) -> bool {
        let is_registered = self.directories.is_empty() || self.directories.contains(&directory);
        directory != DirectoryId::LOST && (is_registered || !directory.is_real())
    }

    /// Returns the time and the way of its last stop.
    pub(crate) fn last_stop(&self) -> Option<(Time, Stop)> {
        self.changes.iter().rev().find_map(|(time, change)| match change {
            Change::Down(stop) => Some((*time, *stop)),
            Change::Registered | Change::NewDisk | Change::Up | Change::DirectoryFailed => None,
        })
    }

    /// Returns the time at which it registered with a broker epoch.
    pub(crate) fn registered(&self, epoch: i64) -> Option<Time> {
        let found = self.registrations.iter().find(|(other, _)| *other == epoch);
        found.map(|(_, time)| *time)
    }

    pub(crate) fn push(&mut self, time: Time, change: Change) {
        push_latest(&mut self.changes, (time, change), CHANGES_MAX);
    }

    /// Applies a record of this broker. `has_led` is true if the record takes a leadership from it.
    pub(crate) fn apply(&mut self, time: Time, record: &Record, has_led: bool) {
        let was_active = self.is_active();
        match record {
            Record::Register(register) => self.register(time, register),
            Record::ShutDown(_) => {
                self.state = BrokerState::ShuttingDown;
                self.push(time, Change::Down(Stop::Clean));
            }
            Record::Fence(_) | Record::Unregister(_) => {
                self.state = BrokerState::Fenced;
                match self.changes.last_mut() {
                    // A leader that shuts down asks for a controlled shutdown first.
                    _ if was_active => self.push(time, Change::Down(if has_led { Stop::Crash } else { Stop::Unknown })),
                    // Since 4.0 the session of a broker that has shut down times out, too.
                    Some((_, change @ Change::Down(Stop::Unknown))) => *change = Change::Down(Stop::Clean),
                    Some(_) | None => {}
                }
            }
            Record::Unfence(_) if !was_active => {
                self.state = BrokerState::Unfenced;
                if let Some((_, change @ Change::Down(_))) = self.changes.last_mut() {
                    *change = Change::Down(Stop::Stall);
                }
                self.push(time, Change::Up);
            }
            Record::Directories(_, online) => {
                self.directories.clone_from(online);
                self.push(time, Change::DirectoryFailed);
            }
            _ => {}
        }
    }

    fn register(&mut self, time: Time, register: &RegisterBrokerRecord) {
        let is_in = |list: &[DirectoryId], other: &[DirectoryId]| list.iter().all(|id| other.contains(id));
        let (old, new) = (&self.directories, &register.directories);
        let has_new_disk = !is_in(old, new) && !is_in(new, old);
        let state = match (register.is_fenced, register.is_shutting_down) {
            (true, _) => BrokerState::Fenced,
            (false, true) => BrokerState::ShuttingDown,
            (false, false) => BrokerState::Unfenced,
        };
        let is_new_process = self.epoch != register.epoch && (self.epoch >= 0 || !self.changes.is_empty());
        // A snapshot has the result of changes whose records are gone.
        if self.is_active() && (is_new_process || self.epoch >= 0 && state != self.state) {
            self.push(time, Change::Down(Stop::Unknown));
        }
        if is_new_process {
            self.push(
                time,
                if has_new_disk {
                    Change::NewDisk
                } else {
                    Change::Registered
                },
            );
        }
        if state == BrokerState::Unfenced && !self.changes.is_empty() && (is_new_process || !self.is_active()) {
            self.push(time, Change::Up);
        }
        if register.is_fenced && self.epoch != register.epoch {
            push_latest(&mut self.registrations, (register.epoch, time), CHANGES_MAX);
        }
        (self.state, self.epoch) = (state, register.epoch);
        self.directories.clone_from(&register.directories);
    }
}
