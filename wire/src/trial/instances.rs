//! The faults with two instances of the program. Notices if these cannot run side by side.

use crate::trial::outcome::Fate;
use crate::trial::process::{Signal, last_error};
use crate::trial::runner::{RECOVERY_MAX_MS, Runner};
use crate::{Error, Release};

/// The time for which a second instance may start and join, beyond that which the first one took.
const JOIN_MAX_MS: u64 = 30_000;
/// The time for which both instances work.
const TOGETHER_MS: u64 = 2_000;

impl Runner<'_> {
    /// Lets a second instance join the group, and leave it.
    pub(super) fn scale_out_and_in(&mut self) -> Result<Fate, Error> {
        if self.collision.is_some() {
            return Ok(self.fate_of_second_instance());
        }
        let first_life = self.program.life(self.program.main).unwrap_or(0);
        let Some(life) = self.start_second_instance(self.startup_ms + JOIN_MAX_MS)? else {
            return Ok(self.fate_of_second_instance());
        };
        self.wait(TOGETHER_MS, |runner| {
            Ok(runner.shared_name([first_life, life])?.is_some())
        })?;
        if let Some(name) = self.shared_name([first_life, life])? {
            // One has fenced the other, and no program has to survive that without a restart.
            self.remove(self.program.main.other())?;
            self.restart()?;
            return Ok(Fate::Impossible(format!(
                "both instances have {name}, so the test went on with one"
            )));
        }
        self.shut_down(self.program.main.other())?;
        self.await_departure(life).map(|()| Fate::Played)
    }

    /// Pauses the program while its commit is held, and wakes it when a successor has read its records. The successor stays.
    pub(super) fn wake_beside_successor(&mut self) -> Result<Fate, Error> {
        let (zombie, successor) = (self.program.main, self.program.main.other());
        let zombie_life = self.program.life(zombie).unwrap_or(0);
        if !self.program.signal(zombie, Signal::Pause) {
            return Ok(Fate::Missed("the program cannot be paused"));
        }
        // The successor joins only when the session of the paused instance has expired.
        let Some(life) = self.start_second_instance(RECOVERY_MAX_MS)? else {
            self.program.signal(zombie, Signal::Resume);
            return Ok(self.fate_of_second_instance());
        };
        self.wait(RECOVERY_MAX_MS, |runner| {
            let activity = runner.activity.of(life);
            let has_worked = activity
                .first_read_ms
                .is_some_and(|first| runner.traffic.now_ms >= first + TOGETHER_MS);
            let has_taken_over = has_worked || activity.first_read_ms.is_some() && activity.has_committed;
            // With the consumer protocol, a member joins at once, and gets the partitions later.
            Ok(has_taken_over || runner.program.is_gone(successor))
        })?;
        let has_shared_name = self.shared_name([zombie_life, life])?.is_some();
        self.program.main = successor;
        self.program.set_supervised(successor, true);
        self.cluster.release(Release::Deliver)?;
        self.program.signal(zombie, Signal::Resume);
        self.wait(TOGETHER_MS, |runner| Ok(runner.program.is_gone(zombie)))?;
        self.shut_down(zombie)?;
        if has_shared_name {
            // The zombie may have taken the name back, which has fenced the successor.
            self.restart()?;
        }
        self.await_departure(zombie_life).map(|()| Fate::Played)
    }

    pub(super) fn fate_of_second_instance(&self) -> Fate {
        let collision = self.collision.as_deref().unwrap_or_default();
        Fate::Impossible(format!(
            "the test went on with one instance, because the second one {collision}"
        ))
    }

    pub(super) fn has_member_of(&self, life: u32) -> Result<bool, Error> {
        self.cluster.call(move |server| server.has_member_of(life))
    }

    /// Starts a second instance, and returns its life when it has joined. After a collision it is removed again.
    fn start_second_instance(&mut self, limit_ms: u64) -> Result<Option<u32>, Error> {
        let slot = self.program.main.other();
        self.listings().for_each(|listing| listing.emptied = None);
        let life = self.start(slot)?;
        let mut emptied = None;
        self.wait(limit_ms, |runner| {
            emptied = runner.listings().find_map(|listing| listing.emptied.take());
            Ok(emptied.is_some() || runner.activity.of(life).is_member || runner.program.is_gone(slot))
        })?;
        let status = self
            .program
            .instance(slot)
            .and_then(|instance| instance.process.exit_status());
        let errors = last_error(&slot.errors(&self.trial.folder));
        self.collision = Some(match (&emptied, status) {
            (Some(path), _) => format!("has emptied {}", path.display()),
            (None, _) if self.activity.of(life).is_member => return Ok(Some(life)),
            (None, Some(status)) => {
                format!("has ended with {status}, perhaps because it needs a port or a file of the first{errors}")
            }
            (None, None) => {
                "has not joined the group, perhaps because it waits for a port or a lock of the first".to_owned()
            }
        });
        self.remove(slot)?;
        if emptied.is_some() {
            // The first instance would write behind the end of the emptied file.
            self.restart()?;
        }
        Ok(None)
    }

    /// Returns a `transactional.id` or a `group.instance.id` that both instances have.
    fn shared_name(&self, lives: [u32; 2]) -> Result<Option<String>, Error> {
        self.cluster
            .call(move |server| server.observer().processes.shared_name(lives))
    }

    /// Waits until the groups have given the partitions of an ended instance to the other one.
    fn await_departure(&mut self, life: u32) -> Result<(), Error> {
        let has_left = move |runner: &mut Self| {
            runner
                .cluster
                .call(move |server| !server.has_member_of(life) && server.are_groups_settled())
        };
        self.wait(RECOVERY_MAX_MS, has_left).map(drop)
    }
}
