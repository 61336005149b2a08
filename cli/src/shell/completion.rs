//! Completes the words of a command with the tab key.

use rustyline::completion::Completer;
use rustyline::highlight::Highlighter;
use rustyline::hint::Hinter;
use rustyline::validate::Validator;
use rustyline::{Context, Helper};
use sim_shell::terminal::examples;
use sim_tools::command::tools;

/// The commands of Docker.
const DOCKER: [&str; 7] = ["exec", "kill", "pause", "restart", "start", "stop", "unpause"];

/// Returns the commands at the beginning of a line.
fn commands() -> Vec<String> {
    let own = examples().filter_map(|(example, _)| example.split(' ').next());
    let programs = own.chain(tools::names()).map(str::to_owned);
    let mut all: Vec<String> = programs.chain(DOCKER.map(|verb| format!("docker {verb}"))).collect();
    all.sort_unstable();
    all
}

/// Completes commands, flags, and words of earlier lines, such as the names of topics.
#[derive(Default)]
pub struct WordCompleter {
    /// The words of the session, in order.
    pub known: Vec<String>,
}

impl WordCompleter {
    /// Notes the words of a line. Flags and short words are not worth a completion.
    pub fn learn(&mut self, line: &str) {
        for word in line
            .split_whitespace()
            .filter(|word| word.len() > 2 && !word.starts_with('-'))
        {
            if !self.known.iter().any(|known| known == word) {
                self.known.push(word.to_owned());
            }
        }
    }

    /// Returns the begin of the word to complete, and its completions.
    fn completions(&self, line: &str) -> (usize, Vec<String>) {
        let fitting = |mut words: Vec<String>, begun: &str| {
            words.retain(|word| word.starts_with(begun) && word != begun);
            words
        };
        let commands = fitting(commands(), line);
        if !commands.is_empty() {
            return (0, commands);
        }
        let start = line.rfind(char::is_whitespace).map_or(0, |at| at + 1);
        let begun = &line[start..];
        let tool = tools::names()
            .max_by_key(|tool| line.rfind(tool))
            .filter(|tool| line.contains(tool));
        let words = match begun.chars().next() {
            None => Vec::new(),
            Some('-') => tool.map(tools::flags_of).unwrap_or_default(),
            Some(_) => self.known.clone(),
        };
        (start, fitting(words, begun))
    }
}

impl Completer for WordCompleter {
    type Candidate = String;

    fn complete(&self, line: &str, at: usize, _: &Context<'_>) -> rustyline::Result<(usize, Vec<String>)> {
        Ok(self.completions(&line[..at]))
    }
}

impl Hinter for WordCompleter {
    type Hint = String;
}

impl Highlighter for WordCompleter {}
impl Validator for WordCompleter {}
impl Helper for WordCompleter {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commands_flags_and_known_words_are_completed() {
        let mut words = WordCompleter::default();
        words.learn("kafka-topics --create --topic orders --partitions 2");
        for (line, expected) in [
            ("kafka-to", (0, vec!["kafka-topics"])),
            (".se", (0, vec![".settle"])),
            ("kafka-topics --des", (13, vec!["--describe"])),
            (
                "docker exec -it kafka1 kafka-configs --entity-t",
                (37, vec!["--entity-type"]),
            ),
            ("kafka-topics --topic or", (21, vec!["orders"])),
            ("kafka-topics --topic ", (21, vec![])),
        ] {
            let (start, found) = words.completions(line);
            assert_eq!((start, found.iter().map(String::as_str).collect()), expected, "{line}");
        }
    }
}
