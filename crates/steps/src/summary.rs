//! The outcome of a file of steps in words.

use sim_text::input::diagnostic::{Diagnostic, Kind};

use crate::file::Steps;
use crate::play::{Certainty, Obstacle, Played};

impl Steps {
    /// Returns the outcome in one line, such as `line 6 is refused with INELIGIBLE_REPLICA`.
    pub fn summary(&self, played: &Played) -> String {
        if let Some(obstacle) = &played.obstacle {
            return self.headline(obstacle, played.steps_tried);
        }
        let violated = played.trace.header.violated.as_ref();
        self.summary_of_whole_run(violated.map(|violated| violated.property.as_str()))
    }

    /// Returns the outcome of a run in which all lines have happened, and which has violated this property.
    pub fn summary_of_whole_run(&self, violated: Option<&str>) -> String {
        let searched = self.lines.iter().filter(|line| line.number.is_none());
        let expected: Vec<&str> = searched.map(|line| line.text.trim_end_matches('.')).collect();
        match (&self.denial, violated) {
            (Some(denial), _) => format!("{} happens", self.lines[denial.line].name()),
            (None, Some(property)) if !expected.is_empty() && !self.is_about_harm() => {
                format!("{}, but {property} is violated", expected.join(", and "))
            }
            _ if !expected.is_empty() => expected.join(", and "),
            (None, Some(property)) => format!("all lines happen, and {property} is violated"),
            (None, None) => "all lines happen, and this run of them violates nothing".to_owned(),
        }
    }

    /// Returns the line that does not happen as an error, for a caller that needs the whole run.
    pub fn obstacle_of(&self, played: &Played) -> Option<Diagnostic> {
        let obstacle = played.obstacle.as_ref()?;
        let problem = self.problem(obstacle.line, Kind::Replay, self.headline(obstacle, played.steps_tried));
        let instead = obstacle
            .instead
            .iter()
            .map(|instead| format!("in its place: {instead}"));
        Some(instead.fold(problem, Diagnostic::note))
    }

    fn headline(&self, obstacle: &Obstacle, steps_tried: u64) -> String {
        let line = &self.lines[obstacle.line];
        let name = line
            .number
            .map_or_else(|| format!("\"{}\"", line.text), |_| line.name());
        let tried = steps_tried / 1000;
        match (obstacle.certainty, &obstacle.error) {
            (Certainty::Impossible, Some(error)) => format!("{name} is refused with {error}, and happens in no order"),
            (Certainty::Impossible, None) => format!("{name} is impossible in every order"),
            (Certainty::NotFound, Some(error)) => {
                format!(
                    "{name} was not found within the limit of {tried},000 steps; in one order it is refused with {error}"
                )
            }
            (Certainty::NotFound, None) => format!("{name} was not found within the limit of {tried},000 steps"),
        }
    }
}
