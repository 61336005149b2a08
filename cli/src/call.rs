//! The output and the settings that each command gets.

use autopsy::Answer;
use serde_json::{Value, json};
use sim_live::Gap;
use sim_text::input::diagnostic::{Diagnostic, Kind};
use sim_text::input::text::Text;

use crate::evidence::{self, Overruled, WithCaveat};
use crate::exit::{CallError, CommandResult, Exit};
use crate::process::output::{Format, Output};
use crate::report::{self, Report, each};
use crate::settings::{Settings, Source};

/// The output and the settings of a call.
pub struct Call<'o> {
    pub out: &'o mut Output,
    pub settings: Settings,
    /// The parts that a running cluster has not sent. `None` if the input is no such cluster.
    pub gaps: Option<Vec<Gap>>,
    /// The answer of `sim autopsy` for the input of another adviser.
    pub autopsy: Option<Answer>,
}

impl Call<'_> {
    /// Prints the answer of the command, and returns its exit code.
    pub fn answer(&mut self, report: &impl Report, exit: Exit) -> CommandResult {
        let gaps = self.gaps.as_deref();
        let exit = match exit {
            Exit::Expected if gaps.is_some_and(|gaps| !gaps.is_empty()) => Exit::Inconclusive,
            exit => exit,
        };
        match gaps {
            Some(gaps) => report::print(self.out, &WithGaps(gaps, report), Some(exit)),
            None => report::print(self.out, report, Some(exit)),
        }
        Ok(exit)
    }

    /// Like [`Self::answer`], unless `obstacle` finds a reason in the answer of `sim autopsy` why the report would mislead.
    pub fn advise(
        &mut self,
        report: &impl Report,
        exit: Exit,
        obstacle: fn(&Answer) -> Option<&'static str>,
    ) -> CommandResult {
        let autopsy = self.autopsy.take().filter(|_| exit != Exit::Interrupted);
        self.out
            .gaps
            .extend(autopsy.iter().flat_map(|answer| &answer.not_modelled).cloned());
        match autopsy.as_ref().and_then(|answer| Some((obstacle(answer)?, answer))) {
            Some((reason, answer)) => self.answer(&Overruled(report, reason, answer), evidence::exit(answer)),
            None => match autopsy.as_ref().and_then(Answer::caveat) {
                Some(caveat) => self.answer(&WithCaveat(report, caveat), exit),
                None => self.answer(report, exit),
            },
        }
    }

    /// Warns about a flag that the command accepts and ignores. `help` names the way that works.
    pub fn ignores(&mut self, message: impl Into<Text>, help: impl Into<Text>) {
        self.out
            .problems(&[Diagnostic::warning(Kind::Usage, message).help(help)]);
    }

    /// Warns that a flag for text has no effect on an answer in JSON. Such a format from sim.ron is ignored.
    pub fn text_flag(&mut self, flag: &str) {
        if self.out.format == Format::Human {
            return;
        }
        if *self.settings.source("format") == Source::Flag {
            let message = format!("{flag} has no effect with --format json: it prints text only");
            self.ignores(message, "remove --format to see it");
        } else {
            self.out.format = Format::Human;
        }
    }

    /// Refuses `--format json` for a flag that prints only text. Ignores such a format from sim.ron.
    pub fn text_only(&mut self, flag: &str) -> Result<(), CallError> {
        if self.out.format != Format::Human && *self.settings.source("format") == Source::Flag {
            let refusal = CallError::usage(format!("{flag} prints text only"));
            return Err(refusal.help("remove --format"));
        }
        self.out.format = Format::Human;
        Ok(())
    }
}

/// An answer about a running cluster.
struct WithGaps<'a, R>(&'a [Gap], &'a R);

impl<R: Report> Report for WithGaps<'_, R> {
    const SCHEMA: &'static str = R::SCHEMA;

    fn text(&self, out: &mut Output) {
        self.0.iter().for_each(|gap| out.line(gap));
        if !self.0.is_empty() {
            out.line("The answer below rests on the other parts alone, and these gaps can change it.");
            out.line("");
        }
        self.1.text(out);
    }

    /// # JSON: Limits of a result
    ///
    /// - `gaps`: A running cluster did not report a `part`: `quorum`, `topics`, `topic-settings`, `reassignments` or
    ///   `broker-settings`. Each has a `subject`, a `reason`, and the `command` of Kafka that asks for it.
    fn json(&self) -> Value {
        let mut json = self.1.json();
        json["gaps"] = each(
            self.0,
            |Gap { part, subject, reason }| json!({ "part": part.name(), "subject": subject, "reason": reason, "command": part.command() }),
        );
        json
    }
}
