//! Drives a cluster on loopback ports, to which the user's own client writes.

use std::path::{Path, PathBuf};

use proptest::test_runner::TestCaseResult;
use scenarios::diagnosis::answer::{self, timed};
use sim_core::Span;
use sim_formats::scenario::schema::Scenario;
use wire::{Cluster, Options};

use crate::consumer::read_partition;
use crate::outcome::{Outcome, not_played, out_path, require_writes};
use crate::player::{Driver, Snapshot, play};
use crate::script::Script;
use crate::setup::Setup;

/// Timeouts in milliseconds. They are short because a connected client may see an outage in real time, at any speed.
const TIMEOUTS: [(&str, &str); 4] = [
    ("broker.session.timeout.ms", "300"),
    ("broker.heartbeat.interval.ms", "50"),
    ("replica.lag.time.max.ms", "600"),
    ("replica.fetch.wait.max.ms", "100"),
];

/// Virtual seconds per second. It mainly shortens the repair, during which no client is connected.
const SPEED: u32 = 5;

/// Plays scripts on a cluster with KRaft that a real client connects to.
///
/// The cluster has short timeouts, so that a failover takes a fraction of a second: `broker.session.timeout.ms=300`,
/// `broker.heartbeat.interval.ms=50`, `replica.lag.time.max.ms=600` and `replica.fetch.wait.max.ms=100`. Give the client short
/// timeouts, too. It has its own clock, so two runs of a script can differ.
pub struct Live<C> {
    setup: Setup,
    connect: C,
}

impl<C, W> Live<C>
where
    C: Fn(&str) -> W,
    W: FnMut(&str) -> bool,
{
    /// Returns a driver for the newest release. For each script, `connect` gets `bootstrap.servers` and returns a writer.
    ///
    /// The writer sends its argument to [`TOPIC`](crate::TOPIC) as the whole value of a record, without compression. It returns true
    /// if the application would treat the write as successful.
    pub fn new(connect: C) -> Self {
        Self::of(Setup::new(), connect)
    }

    /// Like [`Live::new`], for the cluster in a scenario file, with the short timeouts. The writer sends to partition 0 of its first topic.
    pub fn from_file(path: impl AsRef<Path>, connect: C) -> Self {
        Self::of(Setup::of_file(path.as_ref()), connect)
    }

    fn of(setup: Setup, connect: C) -> Self {
        let live = Self { setup, connect };
        TIMEOUTS.iter().fold(live, |live, (name, value)| live.set(name, value))
    }

    /// Sets the number of brokers. Each has a replica. Default: 3.
    pub fn replicas(mut self, count: u32) -> Self {
        self.setup.set_replicas(count);
        self
    }

    /// Uses the rules of a release or a preset with KRaft, such as `3.9`.
    pub fn preset(mut self, name: &str) -> Self {
        self.setup.set_release(name);
        self
    }

    /// Changes a setting of the topic or of the brokers, as [`Model::set`](crate::Model::set) does. The waits of a script do not grow with longer timeouts.
    pub fn set(mut self, name: &str, value: &str) -> Self {
        self.setup.set(name, value);
        self
    }

    /// Accepts a known bug of Kafka, as [`Model::allow`](crate::Model::allow) does.
    pub fn allow(mut self, bug: &str) -> Self {
        self.setup.allow(bug);
        self
    }

    /// Plays a script on a new cluster, and checks a property of its outcome.
    ///
    /// # Errors
    /// If the property is false: the error has the story, and the path of a session. Also if the cluster does not start.
    pub fn check(&self, script: &Script, property: impl FnOnce(&Outcome) -> bool) -> TestCaseResult {
        let scenario = self.setup.scenario().map_err(not_played)?;
        let recording = out_path("running.session").map_err(not_played)?;
        let result = match self.outcome(scenario, script, &recording) {
            Ok(outcome) if property(&outcome) => require_writes(&outcome, |probe| {
                self.outcome(scenario, probe, &recording).map_err(not_played)
            }),
            Ok(outcome) => self.fail_unless_allowed(script, &outcome, &recording),
            Err(why) => Err(not_played(why)),
        };
        // A failure has kept its own copy.
        let _ = std::fs::remove_file(&recording);
        result
    }

    fn fail_unless_allowed(&self, script: &Script, outcome: &Outcome, recording: &Path) -> TestCaseResult {
        let outcomes = outcomes_of_session(recording).unwrap_or_default();
        if self.setup.allows(&outcome.causes(&outcomes)) {
            return Ok(());
        }
        let has_cause = !outcome.lost.is_empty() || !outcome.violations.is_empty();
        let verb = if has_cause { "explain" } else { "replay" };
        Err(outcome.failure(("your_live_driver()", script), &outcomes, verb, keep_session(recording)))
    }

    fn outcome(&self, scenario: &Scenario, script: &Script, recording: &Path) -> Result<Outcome, String> {
        let options = Options {
            scenario: scenario.clone(),
            speed: SPEED,
            check: true,
            session: Some(recording.to_owned()),
            ..Options::default()
        };
        let cluster = Cluster::start_with(options).map_err(|why| why.0)?;
        cluster.wait_until("all is in sync").map_err(|why| why.0)?;
        let writer = Some((self.connect)(cluster.bootstrap()));
        let topic = &scenario.topics[0].name;
        let mut driver = LiveDriver {
            cluster: &cluster,
            partition: format!("{topic}-0"),
            writer,
        };
        let played = play(&mut driver, scenario, script)?;

        let leader = driver.snapshot()?.leader;
        let status = cluster.status().map_err(|why| why.0)?;
        let stored = match status.brokers.iter().find(|broker| Some(broker.id) == leader) {
            Some(broker) => {
                read_partition(&broker.addresses[0], topic).map_err(|why| format!("cannot read the topic: {why}"))?
            }
            None => Vec::new(),
        };
        let losses = cluster.lost().map_err(|why| why.0)?;
        Ok(Outcome::new(played, stored, &losses, status.violations))
    }
}

/// Repeats a session, to find the causes of what has happened in it.
fn outcomes_of_session(recording: &Path) -> Option<Vec<answer::Outcome>> {
    let session = wire::Session::parse(&std::fs::read_to_string(recording).ok()?).ok()?;
    Some(timed::of_trace(&session.trace().ok()?))
}

/// Copies a session, so that the next script does not replace it.
fn keep_session(recording: &Path) -> Result<PathBuf, String> {
    let path = out_path("session")?;
    let session = std::fs::read(recording).map_err(|why| format!("cannot read {}: {why}", recording.display()))?;
    sim_text::whole_file::write(&path, session, wire::Session::is_one).map_err(|why| why.to_string())?;
    Ok(path)
}

struct LiveDriver<'c, W> {
    cluster: &'c Cluster,
    partition: String,
    writer: Option<W>,
}

impl<W: FnMut(&str) -> bool> Driver for LiveDriver<'_, W> {
    /// A leader removes a follower from the ISR after at most 1.5 times `replica.lag.time.max.ms`.
    const WAIT_MAX: Span = Span::from_s(1);

    fn snapshot(&self) -> Result<Snapshot, String> {
        let status = self.cluster.status().map_err(|why| why.0)?;
        let found = status.partitions.iter().find(|one| one.name == self.partition);
        let partition = found.ok_or_else(|| format!("the cluster has no partition {}", self.partition))?;
        let mut replicas = partition.replicas.clone();
        replicas.sort_unstable();
        let brokers = |state: &str| {
            let in_state = status.brokers.iter().filter(|broker| broker.state == state);
            in_state.map(|broker| broker.id).collect()
        };
        Ok(Snapshot {
            time: Span::from_ms(status.time_ms),
            leader: partition.leader,
            replicas,
            isr: partition.isr.clone(),
            offsets: partition.end.into_iter().collect(),
            down: brokers("down"),
            paused: brokers("paused"),
            serving: brokers("up"),
        })
    }

    fn advance(&mut self) -> Result<(), String> {
        self.run("sleep 0.01")
    }

    fn settle(&mut self) -> Result<(), String> {
        self.run("sleep 1")
    }

    fn run(&mut self, command: &str) -> Result<(), String> {
        match self.cluster.run(command) {
            // An election fails while the preferred replica is not in sync, which is a normal result.
            Err(why) if !command.starts_with("kafka-leader-election") => Err(why.0),
            Ok(_) | Err(_) => Ok(()),
        }
    }

    fn write(&mut self, value: &str) -> Result<bool, String> {
        let writer = self
            .writer
            .as_mut()
            .expect("the client closes after the last operation");
        Ok(writer(value))
    }

    fn close_client(&mut self) {
        self.writer = None;
    }

    fn recover(&mut self) -> Result<bool, String> {
        let is_in_sync = self.cluster.wait_until("all is in sync within 10s").is_ok();
        // The high watermark reaches the end of the log only after the next fetches.
        self.run("sleep 0.3")?;
        Ok(is_in_sync)
    }
}
