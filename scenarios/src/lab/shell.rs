//! Gives the steps of a lab their commands: one terminal, in which a learner types them from the first step to the last.

use std::collections::BTreeMap;

use sim_cluster::compare::Plane;
use sim_formats::scenario::schema::Scenario;
use sim_text::input::quote::quoted;

use super::schema::{Lab, Playing, See};
use super::transcript::{Transcript, moment};
use super::views::{Plays, scenario};
use crate::builtin;

/// The fewest similar commands that become a loop.
const LOOP_MIN: usize = 3;

struct PlayCommands {
    /// The line that starts its cluster.
    start: String,
    transcript: Transcript,
    /// The moment up to which steps have printed them.
    printed: Option<usize>,
}

impl Lab {
    /// Gives each step without commands of its own those that show its tables in `sim shell`, after the line that starts the cluster.
    ///
    /// The commands are tried first. A step gets none if the shell shows something else than one of its tables.
    #[must_use]
    pub fn with_shell_commands(mut self, plays: &Plays) -> Self {
        let with_id = |playing: &Playing| Some((playing.id.clone(), self.commands_of(playing, plays)?));
        let mut all: BTreeMap<String, PlayCommands> = self.plays.iter().filter_map(with_id).collect();
        let scenarios = plays
            .played
            .iter()
            .map(|(id, played)| (id.clone(), played.scenario.clone()));
        let scenarios: BTreeMap<String, Scenario> = scenarios.collect();
        let passages = self.passages(&scenarios);
        // The play that the terminal is in, and whether a learner may have typed other commands there.
        let (mut open, mut is_disturbed) = (None, false);
        for (step, passages) in self.steps.iter_mut().zip(passages) {
            is_disturbed |= !step.commands.is_empty();
            let is_reproduced = |see: &See| {
                let commands = all.get(see.play());
                see.label().is_none() || commands.is_some_and(|commands| commands.transcript.reproduced.contains(see))
            };
            if !step.commands.is_empty() || !step.given.iter().chain(&step.see).all(is_reproduced) {
                continue;
            }
            for passage in passages {
                let to = moment(&scenarios[&passage.play], &passage.to);
                let Some(play) = all.get_mut(&passage.play).filter(|play| play.printed < Some(to)) else {
                    continue;
                };
                let mut from = play.printed.replace(to);
                if std::mem::take(&mut is_disturbed) || open.as_ref() != Some(&passage.play) {
                    step.commands
                        .extend(open.replace(passage.play).map(|_| ".exit".to_owned()));
                    step.commands.push(play.start.clone());
                    from = None;
                }
                let lines = play.transcript.lines.iter();
                let lines = lines.filter(|(moment, _)| from < Some(*moment) && *moment <= to);
                let lines: Vec<&str> = lines.map(|(_, line)| line.as_str()).collect();
                step.commands.extend(with_loops(&lines));
            }
        }
        self
    }

    /// Returns `None` if no flags of `sim shell` give the cluster of the play.
    fn commands_of(&self, playing: &Playing, plays: &Plays) -> Option<PlayCommands> {
        let folder = plays.folder.as_deref();
        // The shell has today's defaults, also if the lab keeps earlier ones for its stored tables.
        let cluster = scenario(playing, folder).ok()?;
        let name = match builtin::find(&playing.scenario) {
            Some(_) => playing.scenario.clone(),
            None => format!(
                "{}/{}.ron",
                folder?.trim_end_matches('/'),
                playing.scenario.trim_end_matches(".ron")
            ),
        };
        let mut words = vec!["sim shell".to_owned(), quoted(&name)];
        match (playing.control, &playing.preset) {
            (None, None) => {}
            // A release brings its control plane with it.
            (None | Some(Plane::ZooKeeper | Plane::Kraft), _) => words.push(format!("--release {}", cluster.preset)),
            (Some(_), _) => return None,
        }
        let settings = playing
            .config
            .iter()
            .map(|(name, value)| quoted(&format!("{name}={value}")));
        words.extend(settings.map(|setting| format!("--set {setting}")));
        let mut tables = self.tables();
        tables.retain(|see| see.play() == playing.id);
        let transcript = Transcript::of(plays, plays.played.get(&playing.id)?, &cluster, &tables);
        words.extend((transcript.seed > 0).then(|| format!("--seed {}", transcript.seed)));
        words.push("--no-script --no-wait".to_owned());
        Some(PlayCommands {
            start: words.join(" "),
            transcript,
            printed: None,
        })
    }
}

/// Splits `.produce t-0 m12` into `.produce t-0 m` and 12.
fn numbered(line: &str) -> Option<(&str, usize)> {
    let stem = line.trim_end_matches(|letter: char| letter.is_ascii_digit());
    let digits = Some(&line[stem.len()..]).filter(|digits| !digits.starts_with('0'))?;
    Some((stem, digits.parse().ok()?))
}

/// Replaces writes that are equal, or that only count up, by a loop.
fn with_loops(mut lines: &[&str]) -> Vec<String> {
    let mut out = Vec::new();
    while let [first, ..] = lines {
        let equal = lines.iter().take_while(|line| *line == first).count();
        let (stem, begin) = numbered(first).unwrap_or_default();
        let counts_up = |(line, number): &(&&str, usize)| numbered(line) == Some((stem, *number));
        let counting = lines.iter().zip(begin..).take_while(counts_up).count();
        let is_write = first.starts_with(".produce ");
        let (line, count) = if is_write && equal >= LOOP_MIN {
            (format!("for i in {{1..{equal}}}; do {first}; done"), equal)
        } else if is_write && counting >= LOOP_MIN {
            let end = begin + counting - 1;
            (format!("for i in {{{begin}..{end}}}; do {stem}$i; done"), counting)
        } else {
            ((*first).to_owned(), 1)
        };
        out.push(line);
        lines = &lines[count..];
    }
    out
}
