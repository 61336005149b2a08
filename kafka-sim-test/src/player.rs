//! Plays a script on a driver: waits for each moment, resolves roles to brokers, and repairs the cluster at the end.

use sim_core::Span;
use sim_formats::scenario::schema::Scenario;
use sim_tools::command::Nodes;
use sim_tools::deployment::Process;
use sim_tools::ids::NodeId;

use crate::script::{Action, Change, Moment, Role, Script};

/// A broker in a controlled shutdown may end only after the first attempt to start it.
const REPAIRS_MAX: usize = 3;

/// The state of the partition and its brokers.
pub(crate) struct Snapshot {
    pub(crate) time: Span,
    pub(crate) leader: Option<u32>,
    /// In ascending order.
    pub(crate) replicas: Vec<u32>,
    pub(crate) isr: Vec<u32>,
    /// Offsets that change when a log changes.
    pub(crate) offsets: Vec<u32>,
    pub(crate) down: Vec<u32>,
    pub(crate) paused: Vec<u32>,
    /// The brokers that have started, and are neither paused nor in a shutdown.
    pub(crate) serving: Vec<u32>,
}

/// A cluster that can play a script. An error means that the script could not be played.
pub(crate) trait Driver {
    /// The longest wait for a change, in virtual time.
    const WAIT_MAX: Span;

    fn snapshot(&self) -> Result<Snapshot, String>;
    /// Lets as little time pass as the driver can.
    fn advance(&mut self) -> Result<(), String>;
    fn settle(&mut self) -> Result<(), String>;
    /// Runs a command in the words of `sim shell`.
    fn run(&mut self, command: &str) -> Result<(), String>;
    /// Returns true if the value was acknowledged.
    fn write(&mut self, value: &str) -> Result<bool, String>;
    fn close_client(&mut self) {}
    /// Waits for all replicas to be in sync. Returns false if they are not.
    fn recover(&mut self) -> Result<bool, String>;
}

/// The result of a script, as its client and its operator see it.
#[derive(Default)]
pub(crate) struct Played {
    pub(crate) written: Vec<String>,
    pub(crate) acknowledged: Vec<String>,
    /// One line for each operation.
    pub(crate) story: Vec<String>,
}

/// Plays a script on partition 0 of the first topic of the scenario.
pub(crate) fn play(driver: &mut impl Driver, scenario: &Scenario, script: &Script) -> Result<Played, String> {
    let mut played = Played::default();
    for operation in &script.0 {
        wait(driver, operation.moment)?;
        let snapshot = driver.snapshot()?;
        let result = if operation.action == Action::Write {
            write(driver, &mut played)?
        } else {
            match run(driver, &commands(operation.action, &snapshot, scenario)) {
                Err(_) if is_untimely_stop(operation.action, &snapshot) => "skipped".to_owned(),
                result => result?,
            }
        };
        let line = format!("{:?} {}: {result}", operation.action, operation.moment);
        played.story.push(line);
    }
    driver.close_client();
    // The last fault must have its effect before the repair undoes it.
    driver.settle()?;
    for _ in 0..REPAIRS_MAX {
        let snapshot = driver.snapshot()?;
        let repair = [Action::Heal, Action::Start].map(|action| commands(action, &snapshot, scenario));
        played.story.push(format!("Repair: {}", run(driver, &repair.concat())?));
        if driver.recover()? {
            return Ok(played);
        }
    }
    played
        .story
        .push("The replicas are not in sync after the repair.".to_owned());
    Ok(played)
}

fn wait<D: Driver>(driver: &mut D, moment: Moment) -> Result<(), String> {
    let (change, mut remaining) = match moment {
        Moment::AtOnce => return Ok(()),
        Moment::Settled => return driver.settle(),
        Moment::Next(change, count) => (change, count),
    };
    let mut before = driver.snapshot()?;
    let deadline = before.time + D::WAIT_MAX;
    while remaining > 0 && before.time < deadline {
        driver.advance()?;
        let after = driver.snapshot()?;
        let has_changed = match change {
            Change::Leader => before.leader != after.leader,
            Change::Isr => before.isr != after.isr,
            Change::Log => before.offsets != after.offsets,
        };
        remaining -= u8::from(has_changed);
        before = after;
    }
    Ok(())
}

fn write(driver: &mut impl Driver, played: &mut Played) -> Result<String, String> {
    let value = format!("v{}", played.written.len() + 1);
    played.written.push(value.clone());
    if !driver.write(&value)? {
        return Ok(format!("{value} is not acknowledged"));
    }
    played.acknowledged.push(value.clone());
    Ok(format!("{value} is acknowledged"))
}

/// Runs commands, and returns their text for the story.
fn run(driver: &mut impl Driver, commands: &[String]) -> Result<String, String> {
    if commands.is_empty() {
        return Ok("skipped".to_owned());
    }
    for command in commands {
        driver
            .run(command)
            .map_err(|why| format!("`{command}` failed: {why}"))?;
    }
    Ok(commands.join("; "))
}

/// Returns the shell commands of an action. There are none if it does not apply in this state.
fn commands(action: Action, snapshot: &Snapshot, scenario: &Scenario) -> Vec<String> {
    let nodes = Nodes::of(scenario);
    let each = |verb: &str, brokers: &[u32]| {
        let names = brokers.iter().map(|id| nodes.name(Process::Node(NodeId(*id))));
        names.map(|name| format!("{verb} {name}")).collect::<Vec<_>>()
    };
    let running = |role| broker(role, snapshot);
    let unpaused = |role| running(role).filter(|id| !snapshot.paused.contains(id));
    match action {
        Action::Write => Vec::new(),
        Action::Kill(role) => each("docker kill", running(role).as_slice()),
        Action::Stop(role) => each("docker stop", unpaused(role).as_slice()),
        Action::Pause(role) => each("docker pause", unpaused(role).as_slice()),
        Action::Isolate(role) => each(".cut", running(role).as_slice()),
        Action::Start => each("docker start", &snapshot.down),
        Action::Heal => [vec![".heal".to_owned()], each("docker unpause", &snapshot.paused)].concat(),
        Action::ElectPreferred => vec![format!(
            "kafka-leader-election --election-type preferred --topic {} --partition 0",
            scenario.topics[0].name
        )],
        Action::PowerLoss(role) => each(".power", running(role).as_slice()),
        Action::LoseDisk(role) => ["docker kill", ".disk wipe"]
            .map(|verb| each(verb, running(role).as_slice()))
            .concat(),
    }
}

/// Returns true for the stop of a broker that is starting or stopping. The cluster refuses that in most of these stages.
fn is_untimely_stop(action: Action, snapshot: &Snapshot) -> bool {
    matches!(action, Action::Stop(role) if broker(role, snapshot).is_some_and(|id| !snapshot.serving.contains(&id)))
}

/// Returns the broker with a role, if its process runs.
fn broker(role: Role, snapshot: &Snapshot) -> Option<u32> {
    let is_running = |id: &u32| !snapshot.down.contains(id);
    let others = snapshot
        .replicas
        .iter()
        .copied()
        .filter(|id| Some(*id) != snapshot.leader);
    let mut followers = others.filter(is_running);
    match role {
        Role::Leader => snapshot.leader.filter(is_running),
        Role::Follower => followers.next(),
        Role::OtherFollower => followers.nth(1),
    }
}
