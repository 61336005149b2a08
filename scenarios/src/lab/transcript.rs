//! Types the script of a play into a shell, and finds out which tables of the lab the shell then shows.
//!
//! A script can do more than a person at a terminal. For example, it goes on while a write waits for its response. Only a trial
//! shows whether the commands have the same result.

use std::collections::BTreeSet;

use sim_cluster::play::Played;
use sim_cluster::{About, Ended, Entry, without_client};
use sim_core::{Instant, Span};
use sim_formats::scenario::event::{Event, StopKind};
use sim_formats::scenario::schema::{Client, Scenario};
use sim_shell::Shell;
use sim_shell::notes::commands;
use sim_shell::terminal::{Pause, Terminal};
use sim_text::input::quote::quoted;
use sim_tools::command::Command;
use sim_tools::tools::pasted::named_cells::{cells, differences};

use super::commands::{BOOTSTRAP, event_lines, place};
use super::schema::See;
use super::views::{Plays, entries_between};

/// The most by which the time of an event in the shell may differ from that in the lab, both counted from the table's beginning.
const TOLERANCE_US: u64 = 200_000;

/// The same after a script has used one of Kafka's tools, which needs most of a second to start in a shell, and no time in a script.
const TOLERANCE_WITH_TOOLS_US: u64 = 1_000_000;

/// The same for an acknowledgement, because the backoff of the shell's producer has a jitter, and grows to a second.
const TOLERANCE_OF_WRITES_US: u64 = 1_000_000;

/// The number of seeds to try for a script with a power loss, in which the seed decides which records survive.
const POWER_LOSS_SEEDS: u64 = 8;

/// With another seed, messages have other latencies, so the same events can take this much longer.
const LATENCY_MARGIN_US: u64 = 5_000;

/// The resolution of the sleeps of [`Manner::Plain`].
const PLAIN_SLEEP_US: u64 = 100_000;

/// How closely the commands follow a script. The later ones are harder to read.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Manner {
    /// Rounds the sleeps, and lets Docker and the tools take their time.
    Plain,
    /// Sleeps to the microsecond, stops brokers with a signal, and undoes the time that a tool needs to print a table.
    Exact,
    /// Also keeps the producers of the scenario, whose metadata may be out of date.
    NamedProducers,
}

/// The commands for a whole play.
#[derive(Default)]
pub(super) struct Transcript {
    /// The seed of the shell.
    pub(super) seed: u64,
    /// Each command with its [`moment`].
    pub(super) lines: Vec<(usize, String)>,
    /// The tables that the commands reproduce.
    pub(super) reproduced: BTreeSet<See>,
}

/// Returns the number of events up to a label, including its own. The wait behind the script counts as one more.
pub(super) fn moment(scenario: &Scenario, label: &str) -> usize {
    match place(scenario, label) {
        0 if label == "start" => 0,
        before => before + 1,
    }
}

impl Transcript {
    /// Returns the plainest commands that reproduce the most tables of one play. `cluster` is the scenario that the shell opens.
    pub(super) fn of(plays: &Plays, played: &Played, cluster: &Scenario, tables: &[&See]) -> Self {
        let mut best = Self::default();
        let loses_power = |event: &Event| {
            matches!(
                event,
                Event::Stop {
                    how: StopKind::PowerLoss,
                    ..
                } | Event::PowerAll { .. }
            )
        };
        let seeds = if cluster.script.iter().any(loses_power) {
            POWER_LOSS_SEEDS
        } else {
            1
        };
        let manners = [Manner::Plain, Manner::Exact, Manner::NamedProducers].into_iter();
        for (manner, seed) in manners.flat_map(|manner| (0..seeds).map(move |seed| (manner, seed))) {
            if best.reproduced.len() == tables.len() {
                break;
            }
            let typed = Typist::open(plays, played, cluster, manner, seed).map(|typist| typist.play(tables));
            if let Some(typed) = typed.filter(|typed| typed.reproduced.len() > best.reproduced.len()) {
                best = typed;
            }
        }
        best
    }
}

/// A shell with its cluster.
#[derive(Clone)]
struct Console {
    shell: Shell,
    terminal: Terminal,
    /// The time from which scripts and journals count.
    begin: Instant,
}

impl Console {
    /// Returns the output of a line, or `None` if the shell refuses it.
    fn run(&mut self, line: &str) -> Option<Vec<String>> {
        let mut lines = Vec::new();
        for command in commands(line, false) {
            let output = self.shell.run(&command, &mut self.terminal);
            output.is_understood.then_some(())?;
            lines.extend(output.lines);
        }
        Some(lines)
    }

    fn now_us(&self) -> u64 {
        self.terminal.cluster().now().saturating_since(self.begin).as_us()
    }
}

/// The state of the shell at a moment of the script.
#[derive(Clone, Copy, Default)]
struct Mark {
    time_us: u64,
    /// The number of entries in the journal of its cluster.
    entries: usize,
    /// The number of lines that commands have printed.
    printed: usize,
}

/// Types one play in one manner.
struct Typist<'p> {
    plays: &'p Plays,
    played: &'p Played,
    manner: Manner,
    console: Console,
    printed: Vec<String>,
    /// The state at each moment so far.
    marks: Vec<Mark>,
    tolerance_us: u64,
    /// Whether the commands have reached the violation at which the play has ended.
    has_ended: bool,
    transcript: Transcript,
}

impl<'p> Typist<'p> {
    fn open(plays: &'p Plays, played: &'p Played, cluster: &Scenario, manner: Manner, seed: u64) -> Option<Self> {
        let without_script = Scenario {
            script: Vec::new(),
            ..cluster.clone()
        };
        let shell = Shell::new(&without_script, |_| None);
        let terminal = Terminal::open(without_script, seed, Pause::No).ok()?;
        let begin = terminal.cluster().now();
        let console = Console { shell, terminal, begin };
        Some(Self {
            plays,
            played,
            manner,
            console,
            printed: Vec::new(),
            marks: Vec::new(),
            tolerance_us: TOLERANCE_US,
            has_ended: false,
            transcript: Transcript {
                seed,
                ..Transcript::default()
            },
        })
    }

    /// Types the script up to the last table, or up to a command that the shell refuses.
    fn play(mut self, tables: &[&See]) -> Transcript {
        let scenario = &self.played.scenario;
        let moment_of = |see: &See| moment(scenario, see.label().unwrap_or("end"));
        let last = tables.iter().map(|see| moment_of(see)).max().unwrap_or(0);
        for now in 0..=last {
            if now > 0 && self.advance(now - 1).is_none() {
                break;
            }
            // The events come first, because the other tables take time.
            let mut due: Vec<&See> = tables.iter().copied().filter(|see| moment_of(see) == now).collect();
            due.sort_by_key(|see| !matches!(see, See::Events { .. }));
            for see in due {
                if self.look(see).is_some() {
                    self.transcript.reproduced.insert(see.clone());
                }
            }
            self.marks.push(Mark {
                time_us: self.console.now_us(),
                entries: self.console.terminal.cluster().entries().len(),
                printed: self.printed.len(),
            });
        }
        self.transcript
    }

    fn enter(&mut self, line: String) -> Option<()> {
        self.printed.extend(self.console.run(&line)?);
        if line.starts_with("kafka-") {
            self.tolerance_us = TOLERANCE_WITH_TOOLS_US;
        }
        self.transcript.lines.push((self.marks.len(), line));
        Some(())
    }

    fn sleep_until(&mut self, time_us: u64) -> Option<()> {
        let left_us = time_us.saturating_sub(self.console.now_us());
        let sleep_us = match self.manner {
            Manner::Plain => (left_us + PLAIN_SLEEP_US / 2) / PLAIN_SLEEP_US * PLAIN_SLEEP_US,
            Manner::Exact | Manner::NamedProducers => left_us,
        };
        match sleep_us {
            0 => Some(()),
            _ => self.enter(Command::Wait(Span::from_us(sleep_us)).to_string()),
        }
    }

    /// Types the event with this index, or the wait behind the script.
    fn advance(&mut self, index: usize) -> Option<()> {
        let played = self.played;
        let event = played.scenario.script.get(index);
        let is_last_wait = played.ended == Ended::Violated && !has_passed(played, index);
        match event {
            _ if self.has_ended => Some(()),
            // A play ends at its violation, and its last tables show that moment.
            None | Some(Event::Settle { .. } | Event::Wait(_)) if is_last_wait => self.await_violation(),
            Some(_) if is_last_wait => Some(()),
            None => self.settle(),
            Some(event) => {
                if let Some(at) = event.at() {
                    self.sleep_until(at.micros())?;
                }
                match event {
                    Event::Settle { .. } => self.settle(),
                    _ => self.lines(event).into_iter().try_for_each(|line| self.enter(line)),
                }
            }
        }
    }

    fn await_violation(&mut self) -> Option<()> {
        self.has_ended = true;
        let last_event = self.played.entries.iter().rev().find_map(|entry| match entry {
            Entry::Line {
                about: About::Act(_),
                time,
                ..
            }
            | Entry::Label { time, .. } => Some(time.as_us()),
            Entry::Line { .. } => None,
        });
        let wait_us = self.played.time.as_us().saturating_sub(last_event.unwrap_or(0));
        let margin_us = if self.transcript.seed > 0 { LATENCY_MARGIN_US } else { 0 };
        match self.manner {
            Manner::Plain => self.settle(),
            Manner::Exact | Manner::NamedProducers => self.sleep_until(self.console.now_us() + wait_us + margin_us),
        }
    }

    fn settle(&mut self) -> Option<()> {
        match self.transcript.lines.last() {
            Some((_, line)) if line == ".settle" => Some(()),
            Some(_) | None => self.enter(".settle".to_owned()),
        }
    }

    fn lines(&self, event: &Event) -> Vec<String> {
        let scenario = &self.played.scenario;
        match event {
            Event::Stop {
                broker,
                how: StopKind::Clean,
                ..
            } if self.manner != Manner::Plain => vec![format!("docker compose kill -s TERM kafka{broker}")],
            Event::Produce {
                client: Some(name),
                topic,
                partition,
                ..
            } => {
                let start = format!(".produce {topic}-{partition}");
                let with_options = format!("{start}{}", self.producer_options(name));
                let lines = event_lines(scenario, event).into_iter();
                lines.map(|line| line.replacen(&start, &with_options, 1)).collect()
            }
            Event::ProduceBatch { .. } => {
                batch_line(event).map_or_else(|| event_lines(scenario, event), |line| vec![line])
            }
            _ => event_lines(scenario, event),
        }
    }

    fn producer_options(&self, name: &str) -> String {
        let retries = self.played.scenario.clients.iter().find_map(|client| match client {
            Client::Producer { id, retries, .. } if id == name => *retries,
            _ => None,
        });
        let client = (self.manner == Manner::NamedProducers).then(|| format!(" --client {name}"));
        let retries = retries.map(|retries| format!(" --with retries={retries}"));
        client.into_iter().chain(retries).collect()
    }

    /// Types the command that shows a table, if it shows what the lab does.
    fn look(&mut self, see: &See) -> Option<()> {
        if let See::Events { from, to, .. } = see {
            return self.look_at_events(from, to);
        }
        // While the brokers are down, or have old metadata, only the simulator can show the state in the controller.
        let logs = See::Logs {
            play: see.play().to_owned(),
            at: see.label()?.to_owned(),
        };
        let has_logs = matches!(
            see,
            See::Describe { .. } | See::Partitions { .. } | See::Logs { .. } | See::Missing { .. }
        );
        let by_tool = tool_line(see).and_then(|line| self.look_with(line, see));
        by_tool.or_else(|| has_logs.then(|| self.look_with(".logs".to_owned(), &logs))?)
    }

    fn look_with(&mut self, line: String, see: &See) -> Option<()> {
        let mut trial = self.console.clone();
        let output = trial.run(&line)?.join("\n");
        let expected = cells(&self.plays.show(see).ok()?, see.style());
        let differ = differences("", &expected, &cells(&output, see.style()));
        differ.iter().all(|cell| cell.expected.is_none()).then_some(())?;
        let (now, lines) = (self.marks.len(), &mut self.transcript.lines);
        if lines.contains(&(now, line.clone())) {
            return Some(());
        }
        lines.push((now, line));
        if self.manner == Manner::Plain {
            self.console = trial;
        } else if trial.now_us() != self.console.now_us() {
            lines.push((now, ".back".to_owned()));
        }
        Some(())
    }

    /// Each result in the table must be an event of the shell at about the same time, or a line that a command has printed.
    fn look_at_events(&mut self, from: &str, to: &str) -> Option<()> {
        let (begin_us, expected) = entries_between(self.played, from, to)?;
        let mark = *self.marks.get(moment(&self.played.scenario, from))?;
        let happened = results(
            self.console.terminal.cluster().entries().get(mark.entries..)?,
            mark.time_us,
        );
        let mut needs_journal = false;
        for (time_us, text) in results(expected, begin_us) {
            let is_write = without_client(text) != text;
            let tolerance_us = if is_write {
                TOLERANCE_OF_WRITES_US
            } else {
                self.tolerance_us
            };
            let is_same = |(other_us, other): &(u64, &str)| {
                without_client(other) == without_client(text) && other_us.abs_diff(time_us) <= tolerance_us
            };
            let is_printed = self.printed[mark.printed..]
                .iter()
                .any(|line| line.trim() == text.trim());
            (is_printed || happened.iter().any(is_same)).then_some(())?;
            needs_journal |= !is_printed;
        }
        let line = (self.marks.len(), ".events".to_owned());
        if needs_journal && !self.transcript.lines.contains(&line) {
            self.transcript.lines.push(line);
        }
        Some(())
    }
}

/// Returns true if a play has begun this event of its script, or a later one.
fn has_passed(played: &Played, index: usize) -> bool {
    played.entries.iter().any(|entry| match entry {
        Entry::Line { about, .. } => matches!(about, About::Act(event) if *event >= index),
        Entry::Label { name, .. } => place(&played.scenario, name) >= index,
    })
}

/// Returns the lines of a journal except for the script's own events and verdicts, each with the time since `begin_us`.
fn results(entries: &[Entry], begin_us: u64) -> Vec<(u64, &str)> {
    let results = entries.iter().filter_map(|entry| match entry {
        Entry::Line {
            about: About::Act(_), ..
        }
        | Entry::Label { .. } => None,
        // The shell reports a loss in its own words.
        Entry::Line { text, .. } if text.starts_with(sim_cluster::VIOLATED) => None,
        Entry::Line { time, text, .. } => Some((time.as_us().saturating_sub(begin_us), text.as_str())),
    });
    results.collect()
}

/// Returns the command of Kafka's tools that prints a table.
fn tool_line(see: &See) -> Option<String> {
    let (tool, server, arguments) = match see {
        See::Describe { topic: None, .. } => ("topics", BOOTSTRAP.to_owned(), "--describe".to_owned()),
        See::Describe { topic: Some(topic), .. } => {
            ("topics", BOOTSTRAP.to_owned(), format!("--describe --topic {topic}"))
        }
        See::Broker { broker, .. } => ("topics", format!("kafka{broker}:9092"), "--describe".to_owned()),
        See::Quorum { .. } => ("metadata-quorum", BOOTSTRAP.to_owned(), "describe --status".to_owned()),
        See::Group { group, .. } => (
            "consumer-groups",
            BOOTSTRAP.to_owned(),
            format!("--describe --group {}", quoted(group)),
        ),
        See::Partitions { .. } | See::Logs { .. } | See::Events { .. } | See::Missing { .. } | See::Commits { .. } => {
            return None;
        }
    };
    Some(format!("kafka-{tool}.sh --bootstrap-server {server} {arguments}"))
}

/// Returns the command for a batch whose values Bash can expand, or whose key chooses the partition.
fn batch_line(event: &Event) -> Option<String> {
    let Event::ProduceBatch {
        topic,
        partition,
        key,
        value,
        records,
        numbered,
        tombstone: false,
        ..
    } = event
    else {
        return None;
    };
    let target = match (partition, key) {
        (Some(partition), _) => format!("{topic}-{partition}"),
        (None, Some(_)) => topic.clone(),
        (None, None) => format!("{topic}-0"),
    };
    let key = key.as_ref().map(|key| format!(" --key {}", quoted(key)));
    // `x{,,}` repeats a word three times, and two such groups multiply.
    let copies = |count: u32| format!("{{{}}}", ",".repeat(count as usize - 1));
    let expansion = match *records {
        0 => return None,
        1 => String::new(),
        count if *numbered => format!("{{1..{count}}}"),
        count if count > 10 && count % 10 == 0 => copies(10) + &copies(count / 10),
        count => copies(count),
    };
    Some(format!(
        ".produce {target}{} {}{expansion}",
        key.unwrap_or_default(),
        quoted(value)
    ))
}
