//! Defines the exit codes.

use sim_text::input::diagnostic::Kind;

/// The exit codes, as `sim help` documents them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Exit {
    /// The outcome matches the expectation.
    Expected,
    /// The outcome differs from the expectation.
    Unexpected,
    /// The command line is wrong.
    Usage,
    /// The command reached a limit before it had a verdict.
    Inconclusive,
    /// An input or output file cannot be used.
    UnusableInput,
    /// A trace no longer reproduces: a step is impossible, or its claim fails.
    ReplayMismatch,
    /// `sim` itself has a defect.
    Defect,
    /// Ctrl-C ended the command.
    Interrupted,
}

impl Exit {
    /// All codes with their descriptions, for `sim help`.
    pub const TABLE: [(Exit, &'static str); 8] = [
        (
            Exit::Expected,
            "the outcome matches the expectation (a found, expected violation is 0)",
        ),
        (
            Exit::Unexpected,
            "unexpected outcome: a violation, a cell that differs, a changed table",
        ),
        (
            Exit::Usage,
            "wrong usage: unknown flag, missing argument, contradictory flags",
        ),
        (Exit::Inconclusive, "inconclusive: a limit was reached before a verdict"),
        (Exit::UnusableInput, "unusable input: scenario, trace, recording, file"),
        (Exit::ReplayMismatch, "the trace does not replay on this build"),
        (Exit::Defect, "a bug in sim itself"),
        (Exit::Interrupted, "interrupted"),
    ];

    pub fn code(self) -> u8 {
        match self {
            Exit::Expected => 0,
            Exit::Unexpected => 1,
            Exit::Usage => 2,
            Exit::Inconclusive => 3,
            Exit::UnusableInput => 4,
            Exit::ReplayMismatch => 5,
            Exit::Defect => 101,
            Exit::Interrupted => 130,
        }
    }

    #[must_use]
    pub fn unless_interrupted(self, is_interrupted: bool) -> Exit {
        if is_interrupted { Exit::Interrupted } else { self }
    }

    /// Returns the most severe of several codes.
    pub fn worst(exits: impl IntoIterator<Item = Exit>) -> Exit {
        let rank = |exit: &Exit| match exit {
            Exit::Expected => 0,
            Exit::Inconclusive => 1,
            Exit::Unexpected => 2,
            Exit::Usage | Exit::UnusableInput | Exit::ReplayMismatch | Exit::Defect | Exit::Interrupted => 3,
        };
        exits.into_iter().max_by_key(rank).unwrap_or(Exit::Expected)
    }

    /// Returns the exit code for a kind of problem.
    pub fn of(kind: Kind) -> Exit {
        let code = kind.exit_code();
        let all = Exit::TABLE.iter().map(|(exit, _)| *exit);
        all.into_iter()
            .find(|exit| exit.code() == code)
            .expect("each kind of problem has one of these codes")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_surprise_among_several_outcomes_decides() {
        assert_eq!(
            Exit::worst([Exit::Expected, Exit::Unexpected, Exit::Inconclusive]),
            Exit::Unexpected
        );
        assert_eq!(Exit::worst([Exit::Expected, Exit::Inconclusive]), Exit::Inconclusive);
        assert_eq!(Exit::worst([]), Exit::Expected);
    }

    #[test]
    fn each_kind_of_problem_has_a_documented_code() {
        for kind in [
            Kind::Usage,
            Kind::Scenario,
            Kind::Trace,
            Kind::Recording,
            Kind::Replay,
            Kind::Io,
            Kind::Internal,
        ] {
            assert_eq!(Exit::of(kind).code(), kind.exit_code());
        }
    }
}
