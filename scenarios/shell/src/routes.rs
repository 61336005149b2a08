//! The destinations of output: streams, files, and the pipes of consumers in the background.

use std::collections::BTreeMap;
use std::sync::Arc;

use brush_parser::ast::Command;

/// The process id of the first consumer in the background, above those of brokers.
const FIRST_PROCESS: u32 = 30_001;

/// The destination of printed text.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Stream {
    Output,
    Errors,
    /// The terminal itself. Pipes and files do not get it.
    Terminal,
}

/// The destination of a redirected stream.
#[derive(Clone, PartialEq, Eq)]
pub(super) enum Target {
    Stream(Stream),
    File { name: String, is_appended: bool },
    Nothing,
}

/// A command in a pipe behind a job.
#[derive(Clone)]
pub(super) enum Stage {
    /// A text tool. It runs again on all input so far, and only its new output counts.
    Filter {
        words: Vec<String>,
        input: String,
        /// The bytes of its output so far.
        written: usize,
        output: Target,
    },
    /// Any other command. It runs for each new part of the input.
    Other(Arc<Command>),
}

/// The way of the output of a job.
#[derive(Clone)]
pub(super) struct Route {
    process: u32,
    pub(super) pipe: Vec<Stage>,
    /// The destination behind the pipe.
    pub(super) output: Target,
    /// `None` if the errors are part of the output, as after `2>&1`.
    pub(super) errors: Option<Target>,
    pub(super) unwritten_output: String,
    pub(super) unwritten_errors: String,
    /// Whether the command that has started it has not ended, so that further redirections can follow.
    pub(super) is_open: bool,
    pub(super) has_nohup: bool,
    /// Whether the job ends by itself, at a number of records or a timeout.
    pub(super) is_finite: bool,
    pub(super) has_ended: bool,
}

/// The routes of all jobs, by their numbers.
#[derive(Clone, Default)]
pub(super) struct Routes {
    pub(super) all: BTreeMap<u32, Route>,
    /// The number of jobs so far.
    started: u32,
    /// `$!`
    pub(super) last_process: Option<u32>,
}

impl Routes {
    /// Returns the route of a job. A new job prints to the terminal.
    pub(super) fn of(&mut self, number: u32) -> &mut Route {
        self.all.entry(number).or_insert_with(|| {
            let process = FIRST_PROCESS + self.started;
            self.started += 1;
            self.last_process = Some(process);
            Route {
                process,
                pipe: Vec::new(),
                output: Target::Stream(Stream::Output),
                errors: Some(Target::Stream(Stream::Errors)),
                unwritten_output: String::new(),
                unwritten_errors: String::new(),
                is_open: false,
                has_nohup: false,
                is_finite: false,
                has_ended: false,
            }
        })
    }

    /// Returns a mark for [`Routes::since`].
    pub(super) fn mark(&self) -> u32 {
        FIRST_PROCESS + self.started
    }

    /// Returns the routes of the jobs that were started after a mark.
    pub(super) fn since(&mut self, mark: u32) -> impl Iterator<Item = &mut Route> {
        self.all.values_mut().filter(move |route| route.is_since(mark))
    }

    /// Returns the number of the job with a process id.
    pub(super) fn of_process(&self, process: &str) -> Option<u32> {
        let process: u32 = process.parse().ok()?;
        let found = self.all.iter().find(|(_, route)| route.process == process);
        found.map(|(number, _)| *number)
    }

    pub(super) fn may_write_files(&self) -> bool {
        self.all.values().any(Route::may_write_file)
    }

    /// Returns the size of the texts in all pipes.
    pub(super) fn bytes(&self) -> usize {
        let stages = self.all.values().flat_map(|route| &route.pipe);
        let bytes = stages.map(|stage| match stage {
            Stage::Filter { input, .. } => input.len(),
            Stage::Other(_) => 0,
        });
        bytes.sum()
    }
}

impl Route {
    pub(super) fn is_since(&self, mark: u32) -> bool {
        self.process >= mark
    }

    /// Returns true if the job may write to a file.
    pub(super) fn may_write_file(&self) -> bool {
        !self.pipe.is_empty() || matches!(self.output, Target::File { .. })
    }

    /// Applies the redirections of a command around the job.
    pub(super) fn redirect(&mut self, output: &Target, errors: &Target) {
        for target in [&mut self.output].into_iter().chain(&mut self.errors) {
            match target {
                Target::Stream(Stream::Output) => *target = output.clone(),
                Target::Stream(Stream::Errors) => *target = errors.clone(),
                Target::Stream(Stream::Terminal) | Target::File { .. } | Target::Nothing => {}
            }
        }
        if self.pipe.is_empty() && self.errors.as_ref() == Some(&self.output) {
            self.errors = None;
        }
    }
}
