//! Draws the faults of a budget while whole servers run, and shrinks the script that this gives.

use std::time::Duration;

use checker::shrink::{Experiment, shrink_keeping_faults};
use models::terms::Fault;
use serde_json::json;
use sim_core::rng::{Purpose, Stream};
use sim_formats::recording::Process;
use sim_formats::scenario::event::{AdminCommand, Event};
use sim_text::input::time_span::TimeSpan;
use sim_tools::command::Nodes;

use super::clients::Application;
use super::script::{Played, Player, time_of};
use super::setup::refuse;
use super::{Outcome, Servers, Setup};
use crate::Error;

/// Each attempt takes seconds.
const SHRINK_ATTEMPTS_MAX: u64 = 25;
/// A fault lasts up to one of these times, which lie around Kafka's timeouts.
const LENGTHS_MS: [u64; 4] = [500, 5_000, 15_000, 40_000];
/// A fault that is meant to cause a timeout lasts longer than a session, a request and a lag may.
const TIMEOUT: Duration = Duration::from_secs(46);
/// The time before a fault is up to one of these. After the shortest, it hits the same connection as the last one.
const GAPS_MS: [u64; 4] = [1, 500, 5_000, 12_000];
/// A slow link adds up to one of these latencies, which cause no timeout.
const LATENCIES_MS: [u64; 3] = [50, 1_000, 2_000];
/// A fault that waits for a request skips up to so many, and comes up to so much later.
const SKIPPED_MAX: u64 = 8;
const REACTION_US_MAX: u64 = 256_000;

/// Returns the commands that begin and end a fault. `$1` is the server that it hits, and `$2` another one.
fn commands(fault: Fault) -> Option<(&'static str, &'static str)> {
    Some(match fault {
        Fault::Kill => ("docker kill $1", "docker start $1"),
        Fault::Power => (".power $1", "docker start $1"),
        Fault::PowerAll => (".power all", "docker start $1"),
        Fault::Wipe => (".disk wipe $1", "docker start $1"),
        Fault::Stop => ("docker stop $1", "docker start $1"),
        Fault::Pause => ("docker pause $1", "docker unpause $1"),
        Fault::Reset => (".reset $1 $2", ""),
        Fault::Cut | Fault::Expiry => (".cut $1 $2", ".heal $1 $2"),
        Fault::CutOneWay => (".cut $1 $2 one-way", ".heal $1 $2"),
        Fault::Store => (".store down", ".store up"),
        _ => return None,
    })
}

/// Returns the event of an operator's command, which has the same name and the same fields.
fn event_of(command: &AdminCommand) -> Result<Event, String> {
    let text = ron::to_string(command).unwrap_or_default();
    ron::from_str(&text).map_err(|_| format!("the command `{text}` in a search"))
}

enum Draw {
    Fault(Fault),
    Operator(Event),
}

impl Setup {
    /// Checks that a search can cause each fault of the budget.
    ///
    /// # Errors
    /// With those that it cannot.
    pub fn check_faults(&self) -> Result<(), Error> {
        self.draws().map(drop)
    }

    fn draws(&self) -> Result<Vec<Draw>, Error> {
        let faults = &self.scenario.faults;
        let mut draws = Vec::new();
        let mut lacking =
            Vec::from_iter((!self.scenario.meanwhile.is_empty()).then(|| "`meanwhile` in a search".to_owned()));
        lacking.extend(
            (faults.consumer_kill > 0).then(|| "the fault `consumer-kill` (`kill` hits clients, too)".to_owned()),
        );
        lacking.extend(
            (faults.consumer_pause > 0).then(|| "the fault `consumer-pause` (`pause` hits clients, too)".to_owned()),
        );
        // The settings cause the snapshots, and the JVM chooses the late requests.
        for (fault, count) in faults
            .listed()
            .filter(|(fault, _)| ![Fault::Admin, Fault::Snapshot, Fault::Late].contains(fault))
        {
            lacking.extend(commands(fault).is_none().then(|| format!("the fault `{fault}`")));
            draws.extend((0..count).map(|_| Draw::Fault(fault)));
        }
        for command in &faults.admin {
            match event_of(command).and_then(|event| self.commands(&event).map(|_| event)) {
                Ok(event) => draws.push(Draw::Operator(event)),
                Err(part) => lacking.push(part),
            }
        }
        refuse(lacking).map(|()| draws)
    }
}

impl Servers {
    /// Plays the scenario with the faults of its budget at random times. [`Servers::play`] repeats the script of the result.
    ///
    /// # Errors
    /// If the cluster does not start, the JVM fails, or the user interrupts.
    pub fn explore(&self, setup: &Setup, seed: u64) -> Result<Played, Error> {
        let mut draws = setup.draws()?;
        let mut scripted = setup.scenario.script.iter();
        let mut search = Search {
            player: Player::start(self, setup, seed)?,
            random: Stream::new(seed, Purpose::Faults),
            recoveries: Vec::new(),
            ends: Vec::new(),
        };
        search.slow_down()?;
        while draws.len() + scripted.len() > 0 {
            let index = search.random.below((draws.len() + scripted.len()) as u64) as usize;
            if index < draws.len() {
                search.cause(draws.swap_remove(index))?;
            } else if let Some(event) = scripted.next() {
                search.recover_until(search.player.now())?;
                search.player.play(event)?;
            }
        }
        search.recover_until(Duration::MAX)?;
        search.player.finish()
    }

    /// Returns a run of a shorter script with a like outcome. After Ctrl-C or a failure of the JVM, that is the shortest so far.
    pub fn shrink(&self, setup: &Setup, found: Played, wanted: &Outcome) -> Played {
        let replays = Replays {
            servers: self,
            setup,
            wanted,
        };
        shrink_keeping_faults(&replays, found, SHRINK_ATTEMPTS_MAX)
    }
}

struct Search<'s> {
    player: Player<'s>,
    random: Stream,
    /// The events that end faults, the next one last.
    recoveries: Vec<Event>,
    /// The hosts of the request that the last fault has waited for.
    ends: Vec<String>,
}

impl Search<'_> {
    /// Slows the links between the brokers in most runs. Otherwise a follower is only behind for a millisecond.
    fn slow_down(&mut self) -> Result<(), Error> {
        let brokers = &self.player.setup.scenario.brokers;
        let slow_thirds = self.random.below(5);
        for (index, one) in brokers.iter().enumerate() {
            for other in &brokers[index + 1..] {
                let by = TimeSpan::from_micros(self.time_up_to(&LATENCIES_MS).as_millis() as u64 * 1_000);
                if self.random.below(3) < slow_thirds {
                    self.player.play(&Event::SlowLink {
                        between: (*one, *other),
                        by,
                        at: None,
                    })?;
                }
            }
        }
        Ok(())
    }

    fn cause(&mut self, draw: Draw) -> Result<(), Error> {
        let due = self.wait()?;
        self.recover_until(due)?;
        let fault = match draw {
            Draw::Fault(fault) => fault,
            Draw::Operator(event) => return self.player.play(&timed(event, due)),
        };
        // Without a target, the script must still have the time that the search has waited.
        let (begin, end) = self.lines(fault).unwrap_or(("sleep 0".to_owned(), String::new()));
        let length = match fault {
            Fault::Expiry => TIMEOUT,
            _ => self.time_up_to(&LENGTHS_MS),
        };
        let run_at = |command, time| timed(Event::Run { command, at: None }, time);
        self.recoveries
            .extend((!end.is_empty()).then(|| run_at(end, due + length)));
        self.recoveries.sort_by_key(|event| std::cmp::Reverse(event.at()));
        self.player.play(&run_at(begin, due))
    }

    /// Returns the time of the next fault. Most faults wait for a request, because windows are short.
    fn wait(&mut self) -> Result<Duration, Error> {
        if self.random.below(4) == 0 {
            let gap = self.time_up_to(&GAPS_MS);
            self.ends.retain(|_| gap <= Duration::from_millis(GAPS_MS[0]));
            self.ends.reverse();
            return Ok(self.player.now() + gap);
        }
        let simulation = &self.player.servers.simulation;
        let skipped = self.random.below(SKIPPED_MAX) >> self.random.below(6);
        let seen =
            simulation.promise(json!({"op": "watch", "skipped": skipped, "is_of_client": self.random.below(2) == 0}));
        let limit = self.player.now() + Duration::from_millis(GAPS_MS[3]);
        while seen.get().is_none() && self.player.now() < limit {
            let next = self.recoveries.last().map_or(limit, time_of).min(limit);
            simulation.advance(self.player.began + next, &|| seen.get().is_some())?;
            self.recover_until(self.player.now())?;
        }
        self.ends = seen
            .get()
            .and_then(|ends| serde_json::from_value(ends.clone()).ok())
            .unwrap_or_default();
        if self.random.below(4) > 0 {
            self.ends.reverse();
        }
        let reaction_us_max = REACTION_US_MAX >> self.random.below(11);
        Ok(self.player.now() + Duration::from_micros(self.random.range(2..=reaction_us_max)))
    }

    /// Returns the commands of a fault with its targets. Returns `None` if no server is left for it.
    fn lines(&mut self, fault: Fault) -> Option<(String, String)> {
        let client = self.ends.first().and_then(|host| host.strip_prefix("client "));
        // The end of a plain producer only ends its writes.
        let client = client.filter(|name| {
            self.player
                .setup
                .application(name)
                .is_some_and(Application::has_coordinator)
        });
        match (fault, client) {
            (Fault::Kill, Some(name)) => return Some((format!("kill -9 %{name}"), String::new())),
            (Fault::Pause, Some(name)) => return Some((format!("kill -STOP %{name}"), format!("kill -CONT %{name}"))),
            _ => {}
        }
        let (begin, end) = commands(fault)?;
        let head = self.player.cluster.head();
        let mut servers = self.player.cluster.processes();
        let is_of_link = begin.contains("$2");
        // As in the model, a single controller or ZooKeeper server never fails. One that loses its disk must not vote again.
        if !is_of_link && (head.controllers.len().max(head.zookeepers as usize) == 1 || fault == Fault::Wipe) {
            servers = head.brokers.iter().copied().map(Process::Node).collect();
        }
        servers.retain(|server| is_of_link || fault == Fault::Wipe || self.player.cluster.is_alive(*server));
        let first = self.take_server(&mut servers)?;
        let second = if is_of_link {
            self.take_server(&mut servers)?
        } else {
            String::new()
        };
        let filled = |line: &str| line.replace("$1", &first).replace("$2", &second);
        Some((filled(begin), filled(end)))
    }

    /// Removes an end of the last request from a list, or else any server, and returns its name in commands.
    fn take_server(&mut self, servers: &mut Vec<Process>) -> Option<String> {
        let at_end = self
            .ends
            .iter()
            .find_map(|host| servers.iter().find(|server| server.to_string() == *host));
        let taken = *at_end.or_else(|| self.random.pick(servers))?;
        servers.retain(|server| *server != taken);
        Some(Nodes::of(&self.player.setup.scenario).name(taken))
    }

    fn recover_until(&mut self, time: Duration) -> Result<(), Error> {
        while let Some(event) = self.recoveries.pop_if(|event| time_of(event) <= time) {
            self.player.play(&event)?;
        }
        Ok(())
    }

    fn time_up_to(&mut self, limits_ms: &[u64]) -> Duration {
        let limit_ms = self.random.pick(limits_ms).copied().unwrap_or(1);
        Duration::from_micros(self.random.range(2..=limit_ms * 1_000))
    }
}

fn timed(mut event: Event, time: Duration) -> Event {
    event.set_at(TimeSpan::from_micros(time.as_micros() as u64));
    event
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
        let is_like = |outcome: &Outcome| outcome.harm == self.wanted.harm && outcome.allowed == self.wanted.allowed;
        // A script fails if it lacks a needed event, such as the start of a client.
        let played = self.servers.play(self.setup, script, found.journal.seed).ok()?;
        played.outcomes.iter().any(is_like).then_some(played)
    }

    /// The shrinker may remove each event. The end of a run undoes the faults that remain.
    fn is_fault(_: &Event) -> bool {
        false
    }
}
