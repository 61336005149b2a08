//! A session: runs lines one after the other, and prints their output.

use std::collections::VecDeque;
use std::path::Path;

use scenarios::diagnosis::answer::timed::late_directory::{self, ProlongedOutage, TimedRun};
use scenarios::diagnosis::answer::{Exit, Expected, Verdict, timed};
use sim_cluster::play::what_durations_count;
use sim_core::words::{counted, labelled_list};
use sim_formats::scenario::schema::Scenario;
use sim_shell::notes::{EnteredCommand, Notes};
use sim_shell::terminal::Pause;

use super::history::{History, Undo};
use super::lines::Source;
use crate::answers::outcomes::label_and_text;
use crate::exit::{CallError, CommandResult};
use crate::process::interrupt;
use crate::process::output::Output;

/// A cluster, on which lines run.
pub struct Session {
    history: History,
    /// The exit code at the end.
    exit: Exit,
    /// The output of the last command.
    last_lines: Vec<String>,
    /// If the session ends with a verdict, the damage that it accepts.
    expected: Option<Expected>,
    start: Start,
}

/// The inputs with which a session can be repeated.
struct Start {
    scenario: Scenario,
    seed: u64,
    pause: Pause,
    /// The folder in which commands find their files.
    folder: Option<String>,
}

impl Session {
    /// Returns a session on the cluster of a scenario.
    pub fn new(scenario: Scenario, seed: u64, pause: Pause) -> Result<Self, CallError> {
        Ok(Self {
            history: History::open(scenario.clone(), seed, pause)?,
            exit: Exit::Expected,
            last_lines: Vec::new(),
            expected: None,
            start: Start {
                scenario,
                seed,
                pause,
                folder: None,
            },
        })
    }

    /// Lets commands find the files beside these notes.
    pub fn look_in(mut self, folder: &str) -> Self {
        self.history.look_in(folder);
        self.start.folder = Some(folder.to_owned());
        self
    }

    /// Lets the session end with a verdict if its commands have done damage.
    pub fn expecting(mut self, expected: Expected) -> Self {
        self.expected = Some(expected);
        self
    }

    /// Runs all lines of a source. `.save` writes into `folder`.
    pub fn run(mut self, out: &mut Output, mut source: Source, folder: &str) -> CommandResult {
        out.gaps.extend(sim_cluster::switch_gaps(self.scenario()));
        if source.is_notes() {
            out.hold();
        } else {
            out.name_gaps("# ");
        }
        let undo = match &source {
            Source::Notes(lines) if lines.iter().all(|line| line.own().as_deref() != Some(&[".back"])) => Undo::Never,
            _ => Undo::Possible,
        };
        let exit = self.run_lines(out, &mut source, undo, folder);
        if matches!(exit, Ok(Exit::Expected | Exit::Unexpected)) {
            let lines = self.history.finish();
            lines.iter().for_each(|line| out.verbatim(format!("{line}\n")));
            self.last_lines.extend(lines);
            self.prolonged_outage()
                .iter()
                .flat_map(ProlongedOutage::lines)
                .for_each(|line| out.verbatim(format!("# {line}\n")));
        }
        if source.is_notes() {
            out.gaps.extend(self.history.terminal.cluster().gaps().cloned());
            out.name_gaps("# ");
        }
        let exit = exit?;
        let terminal = &self.history.terminal;
        let mut records = terminal.losses();
        for irregularity in terminal.cluster().irregularities().iter() {
            records.extend(irregularity.sentences());
        }
        let records: Vec<String> = records.iter().map(|line| format!("# {line}")).collect();
        if !self.last_lines.ends_with(&records) {
            records.iter().for_each(|line| out.verbatim(format!("{line}\n")));
        }
        let exit = Exit::worst([exit, self.print_verdict(out)]);
        let cluster = terminal.cluster();
        if cluster.guide().has_reported_duration() {
            out.hint(format_args!(
                "the durations count {}",
                what_durations_count(cluster.built())
            ));
        }
        Ok(exit)
    }

    /// Prints the verdict as comments of the transcript, and returns its exit code.
    fn print_verdict(&self, out: &mut Output) -> Exit {
        let Some(expected) = &self.expected else {
            return Exit::Expected;
        };
        let answer = timed::answer_of_commands(self.history.terminal.cluster()).expecting(expected);
        if answer.verdict() != Verdict::NoneFound {
            for (label, text) in timed::text::summary(&answer).into_iter().map(label_and_text) {
                out.verbatim(format!("# {label:<11}{text}\n"));
            }
        }
        answer.exit()
    }

    /// Returns an outage that a known bug has prolonged.
    fn prolonged_outage(&self) -> Option<ProlongedOutage> {
        let (start, cluster) = (&self.start, self.history.terminal.cluster());
        let run = TimedRun {
            scenario: &start.scenario,
            built: cluster.built(),
            decisions: cluster.decisions(),
            outages: &cluster.guide().lasting_outages(),
        };
        late_directory::find(&run, |fixed| {
            let mut again = History::open(fixed, start.seed, start.pause).ok()?;
            if let Some(folder) = &start.folder {
                again.look_in(folder);
            }
            for line in &self.history.done {
                again.run(line.clone(), Undo::Never);
            }
            again.finish();
            Some(again.terminal.cluster().guide().lasting_outages())
        })
    }

    /// Returns the scenario with the topics that commands have created.
    fn scenario(&self) -> &Scenario {
        self.history.terminal.cluster().scenario()
    }

    fn next(&self, source: &mut Source) -> Result<Option<EnteredCommand>, CallError> {
        let terminal = match source {
            Source::Notes(lines) => return Ok(lines.pop_front()),
            Source::Terminal(terminal) => terminal,
        };
        let (place, prompt) = (self.history.place(), self.history.terminal.prompt());
        let line = match place {
            None => return terminal.read(&prompt),
            Some("") => terminal.read(&prompt)?,
            Some(place) => terminal.read(&format!("[{place}] {prompt}"))?,
        };
        // Ctrl-D in a container only leaves the container.
        Ok(line.or_else(|| sim_shell::notes::commands("exit", false).pop()))
    }

    /// Runs lines until the source or the session ends.
    fn run_lines(&mut self, out: &mut Output, source: &mut Source, undo: Undo, folder: &str) -> CommandResult {
        while let Some(line) = self.next(source)? {
            if interrupt::is_requested() {
                return Ok(Exit::Interrupted);
            }
            if !source.is_notes() {
                hint_lines(out, line.outputs().iter());
            }
            self.repeat(out, source, &line);
            match line.own().as_deref() {
                Some([".exit"]) => break,
                Some([".back"]) if self.history.undo() => {}
                Some([".save", file]) => {
                    if let Err(refusal) = self.save(out, folder, file) {
                        out.problems(&refusal.0);
                        if source.is_notes() {
                            self.exit = refusal.exit();
                        }
                    }
                }
                _ => {
                    let block = line.block();
                    let shown = self.history.run(line, undo);
                    shown.lines.iter().for_each(|line| out.verbatim(format!("{line}\n")));
                    if !shown.is_understood && source.is_notes() {
                        self.exit = Exit::Unexpected;
                    }
                    self.last_lines = shown.lines;
                    if shown.is_end {
                        let Source::Notes(pending) = source else { break };
                        Self::end_block(out, pending, block);
                    }
                }
            }
            out.flush();
        }
        Ok(self.exit)
    }

    /// Leaves out the rest of a code block after `exit`. A script, whose only block is the first, ends without a word.
    fn end_block(out: &mut Output, pending: &mut VecDeque<EnteredCommand>, block: usize) {
        let is_one_of_several = block > 0 || pending.iter().any(|line| line.block() != block);
        let first = pending.iter().find(|line| line.block() == block && !line.is_remark());
        if let Some(line) = first.filter(|_| is_one_of_several) {
            out.verbatim(format!("# exit ends the code block before line {}\n", line.line()));
        }
        pending.retain(|line| line.block() != block);
    }

    /// Prints a command of a file, or of several that were pasted together.
    fn repeat(&self, out: &mut Output, source: &Source, line: &EnteredCommand) {
        if source.is_notes() || source.is_pasted() {
            out.verbatim(line.with_prompts());
        }
    }

    /// Writes the lines of the session to a new file, for `sim run`.
    fn save(&self, out: &mut Output, folder: &str, file: &str) -> Result<(), CallError> {
        let path = sim_shell::save(&self.history.done, Path::new(folder), file).map_err(CallError::io)?;
        if folder != "." {
            out.hint(format_args!("saved as {}", path.display()));
        }
        Ok(())
    }
}

/// Names the lines of notes that do not run.
pub fn hint_skipped(out: &mut Output, notes: &Notes) {
    hint_lines(out, notes.skipped.iter().map(|line| &line.text));
    if let [first, ..] = &notes.mentions[..] {
        let numbers = labelled_list("line", notes.mentions.iter().map(|line| line.number));
        let example = beginning(&first.text);
        out.hint(format_args!(
            "skipped the commands inside of sentences and files in {numbers}, such as `{example}`"
        ));
    }
}

/// Says how many lines are output or prose, and so do not run.
fn hint_lines<'l>(out: &mut Output, mut lines: impl ExactSizeIterator<Item = &'l String>) {
    let count = counted(lines.len(), "line");
    if let Some(first) = lines.next() {
        out.hint(format_args!(
            "skipped {count} of output or prose, such as `{}`",
            beginning(first)
        ));
    }
}

fn beginning(line: &str) -> String {
    line.trim().chars().take(40).collect()
}
