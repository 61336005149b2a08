//! Sessions: the scenario, the seed and all inputs of a cluster with their virtual times, as lines of JSON.
//!
//! A session repeats the cluster's side of a run. It has no bytes of records, and the clients do not run again.
//!
//! Records are named `m1`, `m2` and so on, and the file has only hashes of their keys and values. Format 2 names its
//! build, and has a digest of the state for each half second. Format 1 still opens.
//!
//! The commands for traces accept a session. `sim explain` and `sim report` follow a lost record, or else stop at the
//! first violation. `sim shrink` looks within the first million steps. `sim branch` adds a command to the past, and
//! `sim explore` moves each fault by up to 8 seconds. Both repeat the requests of the clients unchanged, because the
//! program is not there to react.

mod replay;
mod window;

use std::fmt;

use models::config::TimeModel;
use models::rules::Switch;
use sim_core::{Span, Stream};
use sim_formats::build::{MIN_ISR, names};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::load::load;
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::{BUILD, RULES_REVISION, Run, TraceFile};
use sim_tools::command::Command;

use crate::Error;
use crate::input::{Input, execute};
use crate::recorder::{FORMAT, Header, START};
use replay::{NEVER, Replay};

pub use window::{Excerpt, Extent, Purpose, Window};

/// The time for which a cluster runs on after an added command.
const RUN_AFTER_COMMAND: Span = Span::from_s(30);
/// Maximum number of steps of the trace of a session.
const STEPS_MAX: usize = 1_000_000;

/// A stored session.
#[derive(Clone, Debug)]
pub struct Session {
    header: Header,
    scenario: Scenario,
    inputs: Vec<(Span, Input)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SessionResult {
    /// The first violated property, and the reason.
    pub violation: Option<String>,
    /// The number of acknowledged records that consumers cannot read at the end.
    pub missing: usize,
}

impl fmt::Display for SessionResult {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (&self.violation, self.missing) {
            (Some(violation), _) => write!(f, "VIOLATED {violation}"),
            (None, 1) => f.write_str("1 acknowledged record missing at the end"),
            (None, missing) => write!(f, "{missing} acknowledged records missing at the end"),
        }
    }
}

/// Lets a cluster with ELR begin with a dynamic `min.insync.replicas` of 1, so that a session of 0.2.0 repeats its steps.
fn keep_stock_min_isr(scenario: &mut Scenario) {
    let has_elr = scenario
        .rules_in_force()
        .is_ok_and(|rules| rules.features.elr == Switch::On);
    if has_elr && scenario.settings.contains_key(MIN_ISR) {
        scenario
            .controller_settings
            .insert(MIN_ISR.to_owned(), ConfigValue::Int(1));
    }
}

impl Session {
    /// Returns true if a text begins like a session.
    pub fn is_one(text: &str) -> bool {
        text.starts_with(START)
    }

    /// Parses a session. An incomplete last line is ignored, because a server may have been killed.
    ///
    /// # Errors
    /// If the text is no session, or has a later format.
    pub fn parse(text: &str) -> Result<Self, Error> {
        let wrong =
            |at: usize, why: &dyn std::fmt::Display| Error(format!("line {} of the session is wrong: {why}", at + 1));
        let mut lines = text.split_inclusive('\n').enumerate();
        let header: Header =
            serde_json::from_str(lines.next().map_or("", |(_, line)| line)).map_err(|why| wrong(0, &why))?;
        if !(1..=FORMAT).contains(&header.session) {
            return Err(Error(format!(
                "the session has format {}, and this build reads formats 1 to {FORMAT}",
                header.session
            )));
        }
        let loaded = load("the session", header.scenario.as_bytes(), &names());
        let mut loaded = loaded.map_err(|problems| {
            wrong(
                0,
                &problems
                    .first()
                    .map(|first| first.message.to_string())
                    .unwrap_or_default(),
            )
        })?;
        let revision = header.rules_revision.unwrap_or_default();
        loaded.scenario.migrate(revision, header.seed);
        if !header.inherits_min_isr {
            keep_stock_min_isr(&mut loaded.scenario);
        }
        let mut inputs = Vec::new();
        for (at, line) in lines.filter(|(_, line)| !line.trim().is_empty()) {
            match serde_json::from_str(line) {
                Ok((time, input)) => inputs.push((Span::from_us(time), input)),
                Err(why) if why.is_eof() && !line.ends_with('\n') => {}
                Err(why) => return Err(wrong(at, &why)),
            }
        }
        Ok(Self {
            scenario: loaded.scenario,
            header,
            inputs,
        })
    }

    /// Returns the text of its file.
    pub fn to_text(&self) -> String {
        let inputs = self
            .inputs
            .iter()
            .map(|(time, input)| serde_json::to_string(&(time.as_us(), input)));
        let lines = [serde_json::to_string(&self.header)].into_iter().chain(inputs);
        lines
            .map(|line| line.expect("plain data can be written") + "\n")
            .collect()
    }

    /// Returns the virtual time of its end.
    pub fn length(&self) -> Span {
        self.inputs.last().map_or(Span::ZERO, |(time, _)| *time)
    }

    /// Returns the commands with their virtual times.
    pub fn commands(&self) -> impl Iterator<Item = (Span, &str)> {
        let inputs = self.inputs.iter();
        inputs.filter_map(|(time, input)| Some((*time, input.command()?.as_str())))
    }

    /// Repeats the session, and returns a sentence for each reason why its replay is not the whole run as it happened.
    ///
    /// A session of format 1 has no digests and no end line, so its result is empty.
    pub fn doubts(&self) -> Vec<String> {
        let mut doubts = Vec::new();
        if self.header.session == 1 {
            return doubts;
        }
        if self.inputs.iter().all(|(_, input)| *input != Input::End) {
            let end = self.length();
            doubts.push(format!(
                "the session is cut short at {end}: its server has not written the end"
            ));
        }
        let Ok(mut run) = self.replay() else {
            return doubts;
        };
        while run.differs_from.is_none() && run.advance(NEVER) == Ok(true) {
            run.drop_steps();
        }
        if let Some(time) = run.differs_from {
            let build = self.header.build.as_deref().unwrap_or("?");
            let revision = self.header.rules_revision.unwrap_or_default();
            doubts.push(format!(
                "the replay differs from here on: {time}. Sim {build} has recorded the session with revision {revision} of the \
                 rules; this is {BUILD} with revision {RULES_REVISION}"
            ));
        }
        doubts
    }

    /// Returns a copy that may be changed. It has no digests and no history of clients, because those belong to the recorded run.
    fn for_changes(&self) -> Self {
        let mut copy = self.clone();
        for (_, input) in &mut copy.inputs {
            if matches!(input, Input::Digest(_) | Input::Client(_)) {
                *input = Input::Time;
            }
        }
        copy
    }

    /// Returns the session with a further command in the words of the shell. It lasts at least 30 s after that.
    ///
    /// # Errors
    /// If the text is no single command, the cluster refuses it, or the session has ended by that time.
    pub fn with_command(&self, at: Span, text: &str) -> Result<Self, Error> {
        if at > self.length() {
            return Err(Error(format!("the session ends at {}", self.length())));
        }
        let mut run = self.replay_until(at)?;
        let output = execute(&mut run.cluster, text).map_err(Error)?;
        if output.exit_code != 0 {
            return Err(Error(format!("`{text}` fails at {at}: {}", output.stderr.join(" "))));
        }
        let mut changed = self.for_changes();
        let place = self.inputs.partition_point(|(time, _)| *time < at);
        changed.inputs.insert(place, (at, Input::Command(text.to_owned())));
        changed
            .inputs
            .push((self.length().max(at + RUN_AFTER_COMMAND), Input::Time));
        Ok(changed)
    }

    /// Returns the session without its first command from a time on.
    ///
    /// # Errors
    /// If there is none.
    pub fn without_command(&self, from: Span) -> Result<Self, Error> {
        let mut changed = self.for_changes();
        let is_meant = |(time, input): &&mut (Span, Input)| *time >= from && matches!(input, Input::Command(_));
        let found = changed.inputs.iter_mut().find(is_meant);
        found
            .ok_or_else(|| Error(format!("the session has no command from {from} on")))?
            .1 = Input::Time;
        Ok(changed)
    }

    /// Returns sessions in which one fault happens up to 8 s earlier or later, each with a sentence about that. A fault never passes
    /// another command. There is no end, unless the session has no fault.
    pub fn with_moved_faults(&self, seed: u64) -> impl Iterator<Item = (String, Self)> {
        let places = self.inputs.iter().enumerate();
        let commands = places.filter_map(|(at, (time, input))| Some((at, time.as_us(), input.command()?)));
        let commands: Vec<(usize, u64, &String)> = commands.collect();
        let is_fault = |at: &usize| matches!(commands[*at].2.parse(), Ok(Command::Process(_)));
        let faults: Vec<usize> = (0..commands.len()).filter(is_fault).collect();
        let mut stream = Stream::new(seed, sim_core::Purpose::Faults);
        std::iter::from_fn(move || {
            let chosen = *stream.pick(&faults)?;
            let (at, time, text) = commands[chosen];
            let scale = 1 << stream.below(14);
            let by = 1_000 * stream.range(1..=scale);
            let earliest = chosen.checked_sub(1).map_or(0, |before| commands[before].1);
            let latest = commands.get(chosen + 1).map_or(u64::MAX, |next| next.1);
            let (new, word) = match stream.below(2) {
                0 => (time.saturating_sub(by).max(earliest), "earlier"),
                _ => (time.saturating_add(by).min(latest), "later"),
            };
            let mut moved = self.for_changes();
            moved.inputs[at].0 = Span::from_us(new);
            moved.inputs.sort_by_key(|(time, _)| *time);
            Some((
                format!("`{text}` {} ms {word}", time.abs_diff(new).div_ceil(1_000)),
                moved,
            ))
        })
    }

    /// Repeats the cluster's side of the session, and returns its result.
    ///
    /// # Errors
    /// If an input does not fit its cluster.
    pub fn outcome(&self) -> Result<SessionResult, Error> {
        let mut run = self.replay()?;
        while run.cluster.violations().is_empty() && run.advance(NEVER)? {
            run.drop_steps();
        }
        let cluster = run.cluster;
        let first = cluster.violations().first();
        Ok(SessionResult {
            violation: first.map(|(_, violation)| format!("{}: {}", violation.property, violation.failure.reason)),
            missing: cluster.losses().iter().map(|loss| loss.records.len()).sum(),
        })
    }

    /// Repeats the cluster's side of the session, and returns its steps up to the first violation.
    ///
    /// # Errors
    /// If the session has more steps than a trace can hold, or an input does not fit its cluster.
    pub fn trace(&self) -> Result<TraceFile, Error> {
        let mut run = self.replay()?;
        while run.cluster.violations().is_empty() && run.advance(NEVER)? {
            if run.steps() > STEPS_MAX {
                let why =
                    format!("the session has no violation in its first {STEPS_MAX} steps, and a trace holds no more");
                return Err(Error(format!(
                    "{why}: replay, explain and report take a window, such as --from {}",
                    run.time()
                )));
            }
        }
        let cluster = run.cluster;
        let (decisions, violation) = match cluster.violations().first() {
            Some((step, violation)) => (&cluster.decisions()[..*step], Some(violation)),
            None => (cluster.decisions(), None),
        };
        let run = Run {
            scenario: cluster.scenario(),
            pace: TimeModel::Clock,
            seed: self.header.seed,
            decisions,
            violation,
        };
        TraceFile::record(&run).map_err(|problem| Error(problem.message.to_string()))
    }

    /// Returns a new cluster at the start of the session.
    fn replay(&self) -> Result<Replay<'_>, Error> {
        Replay::new(&self.scenario, &self.header, &self.inputs)
    }

    /// Returns a cluster at a time of the session, without its earlier steps.
    fn replay_until(&self, time: Span) -> Result<Replay<'_>, Error> {
        let mut run = self.replay()?;
        while run.advance(time)? {
            run.drop_steps();
        }
        Ok(run)
    }
}
