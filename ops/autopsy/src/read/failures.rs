//! Finds Kafka's own words for the last error of a process, and for the reason why it has ended.

use super::log_event::LogEvent;
use crate::evidence::{Failure, LogTime, Phase, Process, ProcessEvent};
use crate::time::{SECOND, Time};

/// Errors that follow each other within this time belong to one failure.
const BURST_TIME: i64 = 10 * SECOND;
const QUOTE_LETTERS_MAX: usize = 240;

/// The latest errors of one process. The first error of a burst has the cause, and the fatal line only its effect.
#[derive(Default)]
pub(super) struct Errors {
    last: Time,
    quote: Option<String>,
    /// Whether the exceptions in the next lines belong to the first error.
    is_first: bool,
    /// Whether the quote is about one request, whose failure does not end a process.
    is_of_request: bool,
}

impl Errors {
    /// Moves a process to the phase that a line about its start, its end or an error shows.
    pub(crate) fn follow(&mut self, said: LogEvent<'_>, at: LogTime, process: &mut Process) {
        let is_at_start = match process.phase.get() {
            Some((_, Phase::Serving)) => false,
            Some((_, Phase::Failed(failure))) => failure.is_at_start,
            // An excerpt need not show the start. A start without a usable directory has other words than these.
            None => !self.quote().starts_with("Shutdown broker because all log dirs"),
            Some((_, Phase::Starting | Phase::Stopping)) => true,
        };
        match said {
            LogEvent::Phase(phase) => {
                if phase == Phase::Starting {
                    *self = Self::default();
                    process.last_error.forget_before(at);
                }
                process.enter(at, phase);
            }
            LogEvent::Error(message) => {
                let is_starting = matches!(process.phase.get(), Some((_, Phase::Starting)));
                self.add_error(at.time, message, is_starting);
                process.last_error.observe(at, self.quote().to_owned());
            }
            LogEvent::Exception(text) => {
                let has_failed = matches!(process.phase.get(), Some((time, Phase::Failed(_))) if time == at.time);
                if !self.add_exception(at.time, text) {
                    return;
                }
                process.last_error.observe(at, self.quote().to_owned());
                if has_failed {
                    process.enter(at, Phase::Failed(self.failure(is_at_start)));
                }
            }
            LogEvent::Fatal(is_of_start) => {
                // A broker whose start fails passes through the state STARTED.
                if is_of_start && matches!(process.life.last(), Some((_, ProcessEvent::Serving))) {
                    process.life.pop();
                }
                process.enter(at, Phase::Failed(self.failure(is_at_start || is_of_start)));
            }
            _ => {}
        }
    }

    /// Adds an error. A process that is starting retries for a minute, so all its errors are one burst.
    fn add_error(&mut self, time: Time, message: &str, is_starting: bool) {
        if time.since(self.last) > BURST_TIME && !is_starting {
            *self = Self::default();
        }
        // A broker retries a refused registration, so a later failure of its disk is what ends it.
        let is_worse = self.is_of_request || message.contains("LogDirFailure") && self.quote().contains("to register");
        self.is_first = self.quote.is_none() || !message.is_empty() && (is_worse || is_vague(self.quote()));
        if self.is_first {
            self.is_of_request = message.contains("handling request");
            self.quote = Some(quote(message));
        }
        self.last = time;
    }

    /// Adds a line of a stack trace. Returns whether it is the deepest cause of the burst so far.
    fn add_exception(&mut self, time: Time, line: &str) -> bool {
        // The cause of this error does not name the file.
        let is_cause = self.is_first && time == self.last && !self.quote().contains("quorum-state");
        if is_cause {
            self.quote = Some(quote(line));
        }
        is_cause
    }

    fn failure(&self, is_at_start: bool) -> Failure {
        Failure {
            quote: self.quote().to_owned(),
            is_at_start,
        }
    }

    fn quote(&self) -> &str {
        self.quote.as_deref().unwrap_or_default()
    }
}

/// Whether a message only says that the process gives up.
fn is_vague(message: &str) -> bool {
    message.contains("atal error") || message.contains("fatal exception")
}

/// Returns a message without the name of its logger, and without letters that a terminal would act on.
fn quote(message: &str) -> String {
    let message = message.trim();
    let message = message.strip_prefix("Caused by: ").unwrap_or(message);
    let is_logger = |rest: &str| rest.starts_with("kafka.") || rest.starts_with("org.apache.");
    let message = match message.rsplit_once(" (") {
        Some((words, rest)) if is_logger(rest) => words,
        Some(_) | None => message,
    };
    let letters = message.chars().filter(|letter| !letter.is_control());
    let short: String = letters.take(QUOTE_LETTERS_MAX).collect();
    short.trim_end_matches([':', ' ']).to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_deepest_cause_of_the_first_error_of_the_last_burst_is_quoted() {
        let mut errors = Errors::default();
        errors.add_error(Time(1000), "An old error (kafka.server.KafkaApis)", false);
        errors.add_error(
            Time(60_000),
            "Fatal error during broker startup. Prepare to shutdown",
            false,
        );
        errors.add_exception(Time(60_000), "java.lang.RuntimeException: Received a fatal error");
        errors.add_exception(
            Time(60_000),
            "Caused by: java.net.BindException: Address already in use",
        );
        errors.add_error(
            Time(61_000),
            "Exiting Kafka due to fatal exception during startup.",
            false,
        );
        errors.add_exception(Time(61_000), "java.lang.RuntimeException: Received a fatal error");
        assert_eq!(
            errors.failure(true).quote,
            "java.net.BindException: Address already in use"
        );
    }
}
