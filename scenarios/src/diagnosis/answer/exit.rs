//! Defines the exit codes.

use sim_text::input::diagnostic::Kind;

/// The exit codes, as `sim help` documents them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Exit {
    /// Nothing is wrong, or the user has expected or accepted what happened.
    Expected,
    /// The verdict names damage or a failed expectation, whatever its cause.
    Unexpected,
    /// The command line is wrong.
    Usage,
    /// The command cannot tell.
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
        (Exit::Expected, "nothing is wrong, or you have expected or accepted it"),
        (Exit::Unexpected, "the verdict names damage or a failed expectation"),
        (Exit::Usage, "the command line is wrong"),
        (
            Exit::Inconclusive,
            "sim cannot tell, for example because it reached a limit",
        ),
        (Exit::UnusableInput, "a file cannot be read or written"),
        (Exit::ReplayMismatch, "a stored run no longer shows what it recorded"),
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
