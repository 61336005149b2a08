//! The result of a verification: its counts, its transcript and its JSON.

use std::fmt;

use serde_json::{Value, json};
use sim_core::words::{counted, prose_list};
use sim_formats::scenario::schema::Scenario;
use sim_tools::coverage::Gap;

use crate::notes::EnteredCommand;
use crate::verify::compare::Difference;
use crate::verify::judge::{Judged, Outcome};
use crate::verify::releases;
use crate::verify::run::{Ending, Run};

/// The number of differences of an output that the transcript shows.
const DIFFERENCES_SHOWN: usize = 4;
/// Maximum letters of a line in a difference.
const LETTERS_SHOWN: usize = 200;

/// The answer about all outputs together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// All compared outputs agree, and all commands ran.
    Agrees,
    /// An output differs, or a command was refused.
    Fails,
    /// No output could be compared.
    Inconclusive,
}

/// The numbers of commands and of outputs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Counts {
    ran: usize,
    refused: usize,
    left_out: usize,
    agree: usize,
    compared: usize,
    not_compared: usize,
}

impl Counts {
    pub fn verdict(self) -> Verdict {
        match self.compared {
            0 => Verdict::Inconclusive,
            compared if compared == self.agree && self.refused == 0 => Verdict::Agrees,
            _ => Verdict::Fails,
        }
    }

    /// Returns a value that is greater if notes fit better.
    fn rank(self) -> (usize, std::cmp::Reverse<usize>) {
        (self.agree, std::cmp::Reverse(self.refused))
    }
}

/// Notes after their run, with the result for each output.
pub struct Verification {
    preset: String,
    brokers: Vec<u32>,
    /// Each command or comment, with the lines of the terminal.
    steps: Vec<(EnteredCommand, Ending, Vec<String>)>,
    outputs: Vec<Judged>,
    losses: Vec<String>,
    actions: usize,
    /// The flags and settings of the commands that are not modelled.
    pub gaps: Vec<Gap>,
    /// The counts under other releases, if they were tried.
    pub releases: Vec<(String, Counts)>,
}

impl Verification {
    pub(crate) fn new(scenario: &Scenario, run: Run<'_>, outputs: Vec<Judged>) -> Self {
        let steps = run.steps.into_iter();
        Self {
            preset: scenario.preset.clone(),
            brokers: scenario.brokers.iter().map(|id| id.0).collect(),
            steps: steps
                .map(|step| (step.command.clone(), step.ending, step.transcript))
                .collect(),
            outputs,
            losses: run.losses,
            actions: run.actions,
            gaps: run.gaps,
            releases: Vec::new(),
        }
    }

    pub fn counts(&self) -> Counts {
        let commands = |is_meant: fn(&Ending) -> bool| self.commands().filter(|(_, ending)| is_meant(ending)).count();
        let outputs = |is_meant: fn(&Outcome) -> bool| self.outputs.iter().filter(|one| is_meant(&one.outcome)).count();
        let not_compared = outputs(|outcome| matches!(outcome, Outcome::NotCompared(_)));
        Counts {
            ran: commands(|ending| *ending == Ending::Ran),
            refused: commands(|ending| matches!(ending, Ending::Refused(_))),
            left_out: commands(|ending| *ending == Ending::LeftOut),
            agree: outputs(|outcome| matches!(outcome, Outcome::Agrees(_))),
            compared: self.outputs.len() - not_compared,
            not_compared,
        }
    }

    /// Returns the clusters of other releases that are worth a run: if an output differs, or a command needs another control plane.
    pub fn other_releases(&self, scenario: &Scenario) -> Vec<Scenario> {
        let (counts, mut commands) = (self.counts(), self.commands());
        let needs_preset =
            commands.any(|(_, ending)| matches!(ending, Ending::Refused(why) if why.contains("--release")));
        if counts.agree < counts.compared || needs_preset {
            releases::others(scenario, self.actions)
        } else {
            Vec::new()
        }
    }

    fn commands(&self) -> impl Iterator<Item = (&EnteredCommand, &Ending)> {
        let all = self.steps.iter().map(|(command, ending, _)| (command, ending));
        all.filter(|(command, _)| !command.is_remark())
    }

    /// Returns the keys of the JSON answer.
    ///
    /// # JSON: sim.verify/1
    ///
    /// The answer of `sim run --verify`.
    ///
    /// - `preset`, `brokers`: The simulated cluster.
    /// - `commands`: How many commands `ran`, were `refused`, and were `left_out`.
    /// - `refusals`: Each refused `command`, with its `line` and the `reason`.
    /// - `agree`, `compared`, `not_compared`: The numbers of outputs.
    /// - `outputs`: Each has the `result` `agrees`, `differs` or `not-compared`, with its `reasons` or `differences`.
    /// - `releases`: The counts under other releases.
    pub fn to_json(&self) -> Value {
        let counts = self.counts();
        let refusals = self.commands().filter_map(|(command, ending)| match ending {
            Ending::Refused(why) => {
                Some(json!({ "line": command.line(), "command": command.script().trim(), "reason": why }))
            }
            Ending::Ran | Ending::LeftOut => None,
        });
        let release = |(preset, counts): &(String, Counts)| json!({ "preset": preset, "agree": counts.agree, "compared": counts.compared, "refused": counts.refused });
        json!({
            "preset": self.preset,
            "brokers": self.brokers,
            "commands": { "ran": counts.ran, "refused": counts.refused, "left_out": counts.left_out },
            "agree": counts.agree,
            "compared": counts.compared,
            "not_compared": counts.not_compared,
            "refusals": refusals.collect::<Value>(),
            "outputs": self.outputs.iter().map(|output| self.output_json(output)).collect::<Value>(),
            "releases": self.releases.iter().map(release).collect::<Value>(),
        })
    }

    fn output_json(&self, output: &Judged) -> Value {
        let (result, reasons, differences): (_, Vec<&str>, &[Difference]) = match &output.outcome {
            Outcome::Agrees(parts) => ("agrees", parts.iter().map(String::as_str).collect(), &[]),
            Outcome::Differs(differences) => ("differs", Vec::new(), differences),
            Outcome::NotCompared(reason) => ("not-compared", vec![reason], &[]),
        };
        let difference = |one: &Difference| json!({ "line": one.line, "expected": one.expected, "got": one.got, "columns": one.columns });
        json!({
            "line": output.line,
            "command_line": self.steps[output.step].0.line(),
            "result": result,
            "reasons": reasons,
            "differences": differences.iter().map(difference).collect::<Value>(),
        })
    }

    /// Names the releases that fit the notes best, if they fit better than this one.
    fn write_releases(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some(best) = self
            .releases
            .iter()
            .map(|(_, counts)| *counts)
            .max_by_key(|counts| counts.rank())
        else {
            return Ok(());
        };
        let own = self.counts();
        if best.rank() <= own.rank() {
            let others = counted(self.releases.len(), "other release");
            return writeln!(f, "none of {others} fits the notes better than {}", self.preset);
        }
        let fitting = self.releases.iter().filter(|(_, counts)| counts.rank() == best.rank());
        let names = prose_list(fitting.map(|(name, _)| name), "and");
        let refused = match best.refused {
            refused if refused == own.refused => String::new(),
            refused => format!(", with {} refused", counted(refused, "command")),
        };
        match best.agree {
            0 => writeln!(f, "the notes fit {names}{refused}"),
            agree if agree == best.compared => writeln!(f, "all outputs agree under {names}{refused}"),
            agree => writeln!(
                f,
                "more outputs, {agree} of {}, agree under {names}{refused}",
                best.compared
            ),
        }
    }
}

impl fmt::Display for Verification {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut outputs = self.outputs.iter().peekable();
        for (at, (command, ending, lines)) in self.steps.iter().enumerate() {
            match ending {
                Ending::LeftOut if command.is_remark() => {}
                Ending::LeftOut => writeln!(f, "# line {} stands behind `exit`, and does not run", command.line())?,
                Ending::Ran | Ending::Refused(_) => f.write_str(&command.with_prompts())?,
            }
            lines.iter().try_for_each(|line| writeln!(f, "{line}"))?;
            while let Some(output) = outputs.next_if(|output| output.step == at) {
                write_outcome(f, output)?;
            }
        }
        let last_lines = self.steps.last().map_or(&[][..], |(.., lines)| lines);
        let losses: Vec<String> = self.losses.iter().map(|line| format!("# {line}")).collect();
        if !last_lines.ends_with(&losses) {
            losses.iter().try_for_each(|line| writeln!(f, "{line}"))?;
        }
        let counts = self.counts();
        let brokers = sim_core::words::labelled_list("broker", &self.brokers);
        write!(
            f,
            "\n{} ran and {} refused",
            counted(counts.ran, "command"),
            were(counts.refused)
        )?;
        writeln!(f, ", on {brokers} of {}", self.preset)?;
        if counts.not_compared > 0 {
            writeln!(f, "{} could not be compared", counted(counts.not_compared, "output"))?;
        }
        self.write_releases(f)?;
        writeln!(f, "{} of {} outputs agree", counts.agree, counts.compared)
    }
}

fn were(count: usize) -> String {
    format!("{count} {}", sim_core::words::plural(count, "was", "were"))
}

fn write_outcome(f: &mut fmt::Formatter<'_>, output: &Judged) -> fmt::Result {
    let subject = format!("# the output at line {}", output.line);
    let differences = match &output.outcome {
        Outcome::Agrees(parts) if parts.is_empty() => return writeln!(f, "{subject} agrees"),
        Outcome::Agrees(parts) => return writeln!(f, "{subject} agrees, apart from {}", parts.join("; ")),
        Outcome::NotCompared(reason) => return writeln!(f, "{subject} is not compared: {reason}"),
        Outcome::Differs(differences) => differences,
    };
    writeln!(f, "{subject} differs")?;
    for difference in differences.iter().take(DIFFERENCES_SHOWN) {
        match &difference.columns[..] {
            [] => writeln!(f, "#   line {}", difference.line)?,
            columns => writeln!(f, "#   line {}, in {}", difference.line, prose_list(columns, "and"))?,
        }
        for (label, text) in [("expected", &difference.expected), ("got", &difference.got)] {
            let text = text.as_deref().unwrap_or("(no such line)");
            writeln!(
                f,
                "#     {label:<8}  {}",
                text.chars().take(LETTERS_SHOWN).collect::<String>()
            )?;
        }
    }
    match differences.len().saturating_sub(DIFFERENCES_SHOWN) {
        0 => Ok(()),
        more => writeln!(f, "#   and {}", counted(more, "more line")),
    }
}
