//! The output and the settings that each command gets.

use scenarios::diagnosis::answer::Exit;
use sim_text::input::diagnostic::{Diagnostic, Kind};
use sim_text::input::text::Text;

use crate::exit::{CallError, CommandResult};
use crate::process::output::{Format, Output};
use crate::report::{self, Report};
use crate::saving;
use crate::settings::{Settings, Source};

/// The output and the settings of a call.
pub struct Call<'o> {
    pub out: &'o mut Output,
    pub settings: Settings,
}

impl Call<'_> {
    /// Prints the answer of the command, and returns its exit code.
    pub fn answer(&mut self, report: &impl Report, exit: Exit) -> CommandResult {
        report::print(self.out, report, Some(exit));
        Ok(exit)
    }

    /// Refuses an unwritable `--out` folder before a search, because the user has typed it.
    pub fn check_folder(&self) -> Result<(), CallError> {
        if *self.settings.source("out") != Source::Flag {
            return Ok(());
        }
        saving::check_folder(self.settings.out())
    }

    /// Saves a result in the folder of `--out`, and returns its path. If that fails, the error follows the answer.
    pub fn keep(&mut self, name: &str, ending: &str, text: &str) -> Option<String> {
        let folder = self.settings.out();
        let path = self.out.files.keep(folder, name, ending, text)?;
        let wanted = format!("{folder}/{name}{ending}");
        if path != wanted {
            self.out
                .note(format_args!("{wanted} has other content and is not replaced"));
        }
        Some(path)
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
