//! Plays a script on a driver: waits for each moment, resolves roles to brokers, and repairs the cluster at the end.

use sim_core::Span;
use sim_formats::scenario::schema::{Control, Scenario};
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

/// The broker that has crashed last, with the commands of that fault.
#[derive(Default)]
struct LastCrash(Option<(u32, Vec<String>)>);

impl LastCrash {
    fn note(&mut self, action: Action, snapshot: &Snapshot, commands: &[String]) {
        if let Action::Kill(role) | Action::PowerLoss(role) | Action::LoseDisk(role) = action
            && let Some(id) = broker(role, snapshot)
        {
            self.0 = Some((id, commands.to_vec()));
        }
    }

    fn repetition(&self, snapshot: &Snapshot) -> Vec<String> {
        match &self.0 {
            Some((id, commands)) if !snapshot.down.contains(id) => commands.clone(),
            Some(_) | None => Vec::new(),
        }
    }
}

/// Plays a script on partition 0 of the first topic of the scenario.
pub(crate) fn play(driver: &mut impl Driver, scenario: &Scenario, script: &Script) -> Result<Played, String> {
    let mut played = Played::default();
    let mut last_crash = LastCrash::default();
    for operation in &script.0 {
        wait(driver, operation.moment)?;
        let snapshot = driver.snapshot()?;
        let result = if operation.action == Action::Write {
            write(driver, &mut played)?
        } else {
            let commands = commands(operation.action, &snapshot, scenario, &last_crash);
            last_crash.note(operation.action, &snapshot, &commands);
            match run(driver, &commands) {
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
        let repair = [Action::Heal, Action::Start].map(|action| commands(action, &snapshot, scenario, &last_crash));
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
fn commands(action: Action, snapshot: &Snapshot, scenario: &Scenario, last_crash: &LastCrash) -> Vec<String> {
    let nodes = scenario.nodes();
    let name = |id: u32| nodes.name(Process::Node(NodeId(id)));
    let each = |verb: &str, brokers: &[u32]| Vec::from_iter(brokers.iter().map(|id| format!("{verb} {}", name(*id))));
    let cut = |from: Option<u32>, mut to: Vec<u32>| {
        to.retain(|id| Some(*id) != from);
        from.map_or_else(Vec::new, |from| each(&format!(".cut {}", name(from)), &to))
    };
    let lagging = |except: u8, can_be_hit: &dyn Fn(&u32) -> bool| {
        Vec::from_iter(followers(snapshot).skip(except.into()).filter(can_be_hit))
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
        Action::RepeatCrash => last_crash.repetition(snapshot),
        Action::StopFollowers { except } => each("docker stop", &lagging(except, &|id| snapshot.serving.contains(id))),
        Action::PauseFollowers { except } => {
            each("docker pause", &lagging(except, &|id| !snapshot.paused.contains(id)))
        }
        Action::CutFollowers { except } => cut(running(Role::Leader), lagging(except, &|_| true)),
        Action::CutController(role) => cut(running(role), controllers(scenario)),
    }
}

fn controllers(scenario: &Scenario) -> Vec<u32> {
    match &scenario.control {
        Control::Kraft { controllers: ids } | Control::KraftCombined { nodes: ids } => {
            ids.iter().map(|id| id.0).collect()
        }
        Control::ZooKeeper { .. } => Vec::new(),
    }
}

/// Returns true for the stop of a broker that is starting or stopping. The cluster refuses that in most of these stages.
fn is_untimely_stop(action: Action, snapshot: &Snapshot) -> bool {
    matches!(action, Action::Stop(role) if broker(role, snapshot).is_some_and(|id| !snapshot.serving.contains(&id)))
}

/// Returns the broker with a role, if its process runs.
fn broker(role: Role, snapshot: &Snapshot) -> Option<u32> {
    match role {
        Role::Leader => snapshot.leader.filter(|id| !snapshot.down.contains(id)),
        Role::Follower => followers(snapshot).next(),
        Role::OtherFollower => followers(snapshot).nth(1),
    }
}

/// Returns the running replicas apart from the leader, in ascending order.
fn followers(snapshot: &Snapshot) -> impl Iterator<Item = u32> {
    let replicas = snapshot.replicas.iter().copied();
    replicas.filter(|id| Some(*id) != snapshot.leader && !snapshot.down.contains(id))
}
