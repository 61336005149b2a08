//! Plays the faults that the JVM draws from a budget, and shrinks the script that this gives.

use std::time::Duration;

use checker::shrink::{Experiment, shrink_keeping_faults};
use models::terms::faults::Fault::{
    self, Admin, Cut, CutOneWay, Expiry, Kill, Late, Pause, Power, PowerAll, Reset, Snapshot, Stop, Store, Wipe,
};
use serde::Deserialize;
use serde_json::{Value, json};
use sim_core::{Purpose, Stream};
use sim_formats::scenario::event::{AdminCommand, Event};
use sim_text::input::time_span::TimeSpan;

use super::script::{Played, Player};
use super::setup::refuse;
use super::{Outcome, Servers, Setup};
use crate::Error;

/// Each attempt takes seconds.
const SHRINK_ATTEMPTS_MAX: u64 = 25;
/// The JVM draws fewer random numbers than this for one fault, one event of the script, or the links of one broker.
const NUMBERS_PER_DRAW: usize = 20;
const FAULTS: [Fault; 14] = [
    Kill, Power, PowerAll, Wipe, Stop, Pause, Reset, Cut, CutOneWay, Expiry, Store, Late, Snapshot, Admin,
];

/// Returns the event of an operator's command, which has the same name and the same fields.
fn event_of(command: &AdminCommand) -> Result<Event, String> {
    let text = ron::to_string(command).unwrap_or_default();
    ron::from_str(&text).map_err(|_| format!("the command `{text}` in a search"))
}

/// What `servers/FaultBudget.java` wants next. A number is an index in the script, or in the commands of the budget.
#[derive(Deserialize)]
enum Step {
    Play(Event),
    Scripted(usize),
    Operator(usize, TimeSpan),
    /// Lets the cluster run until the awaited request, or until this nanosecond of its own clock.
    Watch(u64),
    End,
}

/// Returns the error for a user who asks for storms where they cannot run.
pub(super) fn refusal_of_storms() -> Error {
    Error::new("the fault `storm` cannot run beside other faults, with this scenario, or on this release")
        .help("docs/real-kafka.md#random-faults lists their limits")
}

impl Setup {
    /// Checks that a search without storms can cause each fault of the budget.
    ///
    /// # Errors
    /// With those that it cannot.
    pub fn check_faults(&self) -> Result<(), Error> {
        let faults = &self.scenario.faults;
        if faults.storm > 0 {
            return Err(refusal_of_storms());
        }
        let mut lacking =
            Vec::from_iter((!self.scenario.meanwhile.is_empty()).then(|| "`meanwhile` in a search".to_owned()));
        lacking.extend(
            (faults.consumer_kill > 0).then(|| "the fault `consumer-kill` (`kill` hits clients, too)".to_owned()),
        );
        lacking.extend(
            (faults.consumer_pause > 0).then(|| "the fault `consumer-pause` (`pause` hits clients, too)".to_owned()),
        );
        let others = faults.listed().filter(|(fault, _)| !FAULTS.contains(fault));
        lacking.extend(others.map(|(fault, _)| format!("the fault `{fault}`")));
        for command in &faults.admin {
            lacking.extend(event_of(command).and_then(|event| self.commands(&event)).err());
        }
        refuse(lacking)
    }
}

impl Servers {
    /// Plays the scenario with the faults of its budget at random times, or else with storms.
    ///
    /// # Errors
    /// If the cluster does not start, the JVM fails, or the user interrupts.
    pub fn explore(&self, setup: &Setup, seed: u64) -> Result<Played, Error> {
        if setup.takes_storms(&self.kafka) {
            return self.storms(setup, seed, json!({}));
        }
        setup.check_faults()?;
        let scenario = &setup.scenario;
        let mut player = Player::start(self, setup, seed)?;
        self.simulation.call(budget_order(&player, seed))?;
        loop {
            let step = self.simulation.call(json!({"op": "draw"}))?;
            match serde_json::from_value(step).expect("the JVM has the same steps") {
                Step::Play(event) => player.play(&event)?,
                Step::Scripted(index) => player.play(&scenario.script[index])?,
                Step::Operator(index, time) => {
                    let mut event = event_of(&scenario.faults.admin[index]).map_err(Error::new)?;
                    event.set_at(time);
                    player.play(&event)?;
                }
                Step::Watch(ns) => {
                    let seen = self.simulation.promise(json!({"op": "watch"}));
                    let limit = Duration::from_nanos(ns);
                    self.simulation.advance(limit, &|| seen.get().is_some())?;
                }
                Step::End => return player.finish(),
            }
        }
    }

    /// Returns a run of a shorter script with a like outcome. After Ctrl-C or a failure of the JVM, that is the shortest so far.
    pub fn shrink(&self, setup: &Setup, found: Played, wanted: &Outcome) -> Played {
        if found.storms.is_some() {
            return self.shrink_storms(setup, found, wanted);
        }
        let replays = Replays {
            servers: self,
            setup,
            wanted,
        };
        shrink_keeping_faults(&replays, found, SHRINK_ATTEMPTS_MAX)
    }
}

fn budget_order(player: &Player<'_>, seed: u64) -> Value {
    let scenario = &player.setup.scenario;
    let listed = scenario.faults.listed();
    let faults = Vec::from_iter(listed.flat_map(|(fault, count)| (0..count).map(move |_| fault.to_string())));
    let draws = faults.len() + scenario.faults.admin.len() + scenario.script.len() + scenario.brokers.len();
    let mut random = Stream::new(seed, Purpose::Faults);
    let servers = player.cluster.processes().into_iter();
    json!({
        "op": "budget",
        "scenario": scenario,
        "faults": faults,
        "applications": player.setup.applications,
        "servers": Vec::from_iter(servers.map(|server| [server.to_string(), scenario.nodes().name(server)])),
        "voters": player.cluster.head().controllers.len().max(player.cluster.head().zookeepers as usize),
        "numbers": Vec::from_iter((0..draws * NUMBERS_PER_DRAW).map(|_| random.word())),
    })
}

struct Replays<'r> {
    servers: &'r Servers,
    setup: &'r Setup,
    wanted: &'r Outcome,
}

impl Experiment for Replays<'_> {
    type Input = Event;
    type Failing = Played;

    fn inputs(run: &Played) -> &[Event] {
        &run.script
    }

    fn attempt(&self, script: &[Event], found: &Played) -> Option<Played> {
        // A script fails if it lacks a needed event, such as the start of a client.
        let played = self.servers.play(self.setup, script, found.journal.seed).ok()?;
        Some(played).filter(|run| run.outcomes.iter().any(|it| it.is_like(self.wanted)))
    }

    /// The shrinker may remove each event. The end of a run undoes the faults that remain.
    fn is_fault(_: &Event) -> bool {
        false
    }
}
