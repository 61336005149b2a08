//! Plays one fault of the brokers, of the network, or of the program's only process.

use crate::network::Refusal;
use crate::trial::faults::Fault;
use crate::trial::outcome::Fate;
use crate::trial::process::Signal;
use crate::trial::runner::{AIM_MAX_MS, QUIET_MS, RECOVERY_MAX_MS, RESTART_DELAY_MS, Runner};
use crate::{Aim, Error, Release};

/// It is longer than the usual timeouts of 30 s, and as long as the default session of a consumer.
const OUTAGE_MS: u64 = 45_000;
/// The default test of a consumer has no time for two whole outages. This one is still longer than those timeouts.
const SHORT_OUTAGE_MS: u64 = 35_000;
/// The time for which clients see a dead leader, if the test skips the rest of its session.
const SHORT_FAILOVER_MS: u64 = 1_500;
const ABORTED_RECORDS: usize = 3;
const NEEDS_SERVERS: &str = "it needs real Kafka servers";

impl Runner<'_> {
    /// Returns the reason why a fault does not concern this program.
    pub(super) fn exemption(&self, fault: Fault) -> Option<&'static str> {
        let writes = (!self.traffic.written_topics.is_empty(), "the program writes nothing");
        let commits = (self.traffic.last_commit_ms.is_some(), "the program commits no offsets");
        let reads = (self.traffic.last_read_ms.is_some(), "the program reads nothing");
        let is_member = (self.activity.has_group, "the program is no member of a group");
        let needs: &[(bool, &str)] = match fault {
            Fault::IsolateLeader | Fault::Deploy | Fault::Outage => &[],
            Fault::LoseAck | Fault::RefuseWrite | Fault::KillDuringWrite | Fault::TooFewReplicas => &[writes],
            Fault::MoveCoordinator | Fault::KillAfterCommit => &[commits],
            Fault::KillBeforeCommit => &[reads],
            Fault::PauseMember | Fault::SecondInstance | Fault::Zombie => &[is_member],
            Fault::AbortTransaction => &[
                writes,
                (self.activity.has_transactions, "the program has no transactions"),
            ],
            Fault::AbortInput => &[(!self.feeder.topics.is_empty(), "the program has no input")],
            Fault::LoseDisk | Fault::UncleanElection => return Some(NEEDS_SERVERS),
        };
        needs.iter().find(|(holds, _)| !holds).map(|(_, reason)| *reason)
    }

    /// Returns true for the default test of a consumer, which has so many faults that it skips the waits that its outages cover.
    fn skips_waits(&self) -> bool {
        self.trial.faults.is_empty() && self.traffic.last_commit_ms.is_some()
    }

    /// Returns the length of a fault that is an outage.
    pub(super) fn outage_ms(&self, fault: Fault) -> Option<u64> {
        let chosen_ms = self.trial.outage.map(|length| length.as_millis() as u64);
        match fault {
            Fault::TooFewReplicas if self.skips_waits() => chosen_ms.or(Some(SHORT_OUTAGE_MS)),
            Fault::TooFewReplicas | Fault::Outage => chosen_ms.or(Some(OUTAGE_MS)),
            _ => None,
        }
    }

    /// Plays a fault, and repairs the cluster. The first strike of a fault has the number 1.
    pub(super) fn strike(&mut self, fault: Fault, strike_number: usize) -> Result<Fate, Error> {
        let outage_ms = self.outage_ms(fault).unwrap_or(0);
        match fault {
            // The short timeouts of a program expire in this time.
            Fault::LoseAck => self.aimed(Aim::Acknowledgement, |runner, _| runner.delay(3_000, Release::Drop)),
            // Later writes queue up behind the held one, and can overtake its retry.
            Fault::RefuseWrite => self.aimed(Aim::Write, |runner, _| runner.delay(500, Release::Refuse)),
            Fault::IsolateLeader if self.traffic.written_topics.is_empty() => self.isolate_leader_of_input(),
            Fault::IsolateLeader => self.aimed(Aim::Write, Self::isolate),
            Fault::MoveCoordinator => self.aimed(Aim::CommitResponse, Self::replace_broker),
            Fault::PauseMember => self.before_commit(Self::pause_beyond_session),
            Fault::KillAfterCommit if self.skips_waits() => self.aimed(Aim::CommitResponse, |runner, _| runner.kill()),
            Fault::KillAfterCommit => self.aimed(Aim::CommitResponse, |runner, _| runner.kill_within_session()),
            Fault::KillBeforeCommit => self.before_commit(Self::kill),
            Fault::KillDuringWrite => self.aimed(Aim::Write, |runner, _| runner.kill_at_next_commit()),
            Fault::Deploy => self.deploy(),
            Fault::SecondInstance => self.scale_out_and_in(),
            Fault::Zombie if self.collision.is_some() => Ok(self.fate_of_second_instance()),
            Fault::Zombie => self.before_commit(Self::wake_beside_successor),
            Fault::AbortTransaction => self.abort_transaction(),
            Fault::AbortInput => self.abort_input(),
            Fault::TooFewReplicas => {
                self.refuse_writes(Some(Refusal::TooFewReplicas))?;
                self.pass(outage_ms)?;
                self.refuse_writes(None).map(|()| Fate::Played)
            }
            Fault::Outage => self.outage(outage_ms, strike_number),
            Fault::LoseDisk | Fault::UncleanElection => Ok(Fate::Missed(NEEDS_SERVERS)),
        }
    }

    /// Holds a message, and plays a fault at its broker. The message goes on afterwards, unless the fault has dropped it.
    fn aimed(&mut self, aim: Aim, fault: impl FnOnce(&mut Self, u32) -> Result<Fate, Error>) -> Result<Fate, Error> {
        let fate = match self.hold(aim)? {
            Some(broker) => fault(self, broker)?,
            None => Fate::Missed("its message has not come"),
        };
        self.cluster.release(Release::Deliver).map(|()| fate)
    }

    /// Plays a fault while a commit is held. A program that keeps its offsets elsewhere is hit at any moment.
    fn before_commit(&mut self, fault: fn(&mut Self) -> Result<Fate, Error>) -> Result<Fate, Error> {
        match self.traffic.last_commit_ms {
            Some(_) => self.aimed(Aim::Commit, |runner, _| fault(runner)),
            None => fault(self),
        }
    }

    /// Returns the broker of the next message of a kind, which then waits for its release.
    fn hold(&mut self, aim: Aim) -> Result<Option<u32>, Error> {
        self.cluster.aim_at(aim)?;
        self.wait(AIM_MAX_MS, |runner| Ok(runner.cluster.held()?.is_some()))?;
        self.cluster.held()
    }

    fn delay(&mut self, time_ms: u64, release: Release) -> Result<Fate, Error> {
        self.pass(time_ms)?;
        self.cluster.release(release).map(|()| Fate::Played)
    }

    fn refuse_writes(&self, refusal: Option<Refusal>) -> Result<(), Error> {
        self.cluster.call(move |server| server.network.refusal = refusal)
    }

    fn isolate_leader_of_input(&mut self) -> Result<Fate, Error> {
        let fetched = self.activity.positions.keys();
        let names: Vec<String> = fetched.map(|(topic, number)| format!("{topic}-{number}")).collect();
        let mut partitions = self.cluster.status()?.partitions.into_iter();
        match partitions.find_map(|partition| partition.leader.filter(|_| names.contains(&partition.name))) {
            Some(leader) => self.isolate(leader),
            None => Ok(Fate::Missed("its input has no leader")),
        }
    }

    fn isolate(&mut self, broker: u32) -> Result<Fate, Error> {
        let cluster = self.cluster;
        for other in cluster.status()?.brokers.iter().filter(|other| other.id != broker) {
            cluster.run(&format!(".cut {} {}", cluster.name(broker), cluster.name(other.id)))?;
        }
        cluster.release(Release::Deliver)?;
        self.pass(2_000)?;
        self.replace_broker(broker)
    }

    /// Kills a broker, and starts it again when the controller has noticed that.
    fn replace_broker(&mut self, broker: u32) -> Result<Fate, Error> {
        let name = self.cluster.name(broker);
        self.cluster.run(&format!("docker kill {name}\n.heal"))?;
        // librdkafka's transactions can hang in any failover, and did so more often in a short one than in one as real clusters have it.
        let skips_time = self.skips_waits() && !self.activity.has_transactions;
        self.pass(SHORT_FAILOVER_MS)?;
        self.wait_for(&format!("kafka{broker} is fenced"), skips_time)?;
        self.cluster.run(&format!("docker start {name}"))?;
        self.wait_for("all is in sync", skips_time).map(|()| Fate::Played)
    }

    fn outage(&mut self, length_ms: u64, strike_number: usize) -> Result<Fate, Error> {
        if !self.traffic.written_topics.is_empty() {
            // Only here does a stored write fail for longer than a client retries, so that the program must handle the error.
            // This is not asked of a consumer, which may rightly process its input again, and so write its output twice.
            let is_stored = strike_number == 1 && self.traffic.last_read_ms.is_none();
            // The outage comes even without a write, because the program's next one will meet it.
            self.hold(if is_stored { Aim::Acknowledgement } else { Aim::Write })?;
        }
        let brokers = self.cluster.status()?.brokers;
        let names: Vec<String> = brokers.iter().map(|broker| self.cluster.name(broker.id)).collect();
        self.cluster.run(&format!("docker kill {}", names.join(" ")))?;
        self.cluster.release(Release::Drop)?;
        self.pass(length_ms)?;
        self.cluster.run(&format!("docker start {}", names.join(" ")))?;
        self.wait_for("all is in sync", self.skips_waits())
            .map(|()| Fate::Played)
    }

    /// Suspends the program until its group has removed it.
    fn pause_beyond_session(&mut self) -> Result<Fate, Error> {
        let (slot, life) = (self.program.main, self.program.life(self.program.main).unwrap_or(0));
        if self.has_member_of(life)? && self.program.signal(slot, Signal::Pause) {
            self.wait(RECOVERY_MAX_MS, |runner| Ok(!runner.has_member_of(life)?))?;
            self.program.signal(slot, Signal::Resume);
        }
        Ok(Fate::Played)
    }

    /// Kills the program, drops the held message, and starts the program again.
    fn kill(&mut self) -> Result<Fate, Error> {
        self.program.signal(self.program.main, Signal::Kill);
        self.cluster.release(Release::Drop)?;
        self.restart().map(|()| Fate::Played)
    }

    /// The same, but the new process finds the dead one in its group.
    fn kill_within_session(&mut self) -> Result<Fate, Error> {
        self.program.kill(self.program.main);
        self.cluster.release(Release::Drop)?;
        self.pass(RESTART_DELAY_MS)?;
        self.start(self.program.main).map(|_| Fate::Played)
    }

    fn kill_at_next_commit(&mut self) -> Result<Fate, Error> {
        // An automatic commit comes every 5 s, whether the output is acknowledged or not.
        match self.traffic.group {
            Some(_) => self.await_commit()?,
            None => self.pass(500)?,
        }
        self.kill()
    }

    fn await_commit(&mut self) -> Result<(), Error> {
        let before = self.cluster.traffic()?.last_commit_ms;
        let limit_ms = self
            .activity
            .usual_commit_pause_ms()
            .map_or(QUIET_MS, |pause_ms| QUIET_MS.min(pause_ms + 1_500));
        self.wait(limit_ms, |runner| Ok(runner.traffic.last_commit_ms > before))
            .map(drop)
    }

    /// Replaces the process at a moment at which it has records in its hands.
    fn deploy(&mut self) -> Result<Fate, Error> {
        if self.traffic.last_commit_ms.is_some() {
            self.await_commit()?;
            // The program takes in some records before its next commit.
            self.pass(300)?;
        }
        // With a slow network, a program that does not flush ends before its last writes have arrived.
        self.cluster.aim_at(Aim::Write)?;
        self.pass(150)?;
        let slot = self.program.main;
        if self.program.terminate(slot) && !self.wait(1_000, |runner| Ok(runner.program.is_gone(slot)))? {
            self.cluster.release(Release::Deliver)?;
            self.await_end(slot)?;
        }
        self.kill()
    }

    fn abort_transaction(&mut self) -> Result<Fate, Error> {
        let before = self.activity.last_final_error_ms;
        self.refuse_writes(Some(Refusal::Abortable))?;
        let has_hit = self.wait(AIM_MAX_MS, |runner| Ok(runner.activity.last_final_error_ms > before))?;
        self.refuse_writes(None)?;
        Ok(if has_hit {
            Fate::Played
        } else {
            Fate::Missed("its message has not come")
        })
    }

    fn abort_input(&mut self) -> Result<Fate, Error> {
        let mut open = Vec::new();
        for (name, topic) in &mut self.feeder.topics {
            for (choice, payload) in std::iter::from_fn(|| topic.next_record()).take(ABORTED_RECORDS) {
                let name = name.clone();
                open.extend(
                    self.cluster
                        .call(move |server| server.feed_in_transaction(&name, choice, payload))?,
                );
            }
        }
        if open.is_empty() {
            return Ok(Fate::Missed("there was no record to write"));
        }
        // A consumer with `read_uncommitted` gets the records meanwhile.
        self.pass(300)?;
        self.cluster
            .call(move |server| open.into_iter().for_each(|transaction| server.abort(transaction)))?;
        Ok(Fate::Played)
    }
}
