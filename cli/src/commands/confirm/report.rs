//! Prints the runs of `sim confirm` as text or JSON, and finds the exit code.

use real::confirm::{Confirmation, Obstacle};
use scenarios::diagnosis::answer::{Exit, Verdict};
use serde_json::{Value, json};

use crate::process::output::Output;
use crate::report::Report;

/// One run on a new cluster.
pub struct Run {
    pub outcome: Confirmation,
    /// The path of the recording, unless it could not be saved.
    pub transcript: Option<String>,
    /// The folder with the logs of the servers, unless the violation has shown.
    pub logs: Option<String>,
}

#[derive(Default)]
pub struct ConfirmReport {
    pub kafka: Option<String>,
    pub claim: Option<String>,
    /// The step for which there is no plan.
    pub obstacle: Option<Obstacle>,
    pub runs: Vec<Run>,
}

impl ConfirmReport {
    /// Returns the number of runs that the machine has not disturbed.
    pub fn counted(&self) -> usize {
        self.count(|outcome| !matches!(outcome, Confirmation::Disturbed(_)))
    }

    pub fn exit(&self) -> Exit {
        let verdict = match (
            self.seen(),
            self.count(|outcome| matches!(outcome, Confirmation::NotSeen(_))),
        ) {
            (0, 0) => Verdict::NotForced,
            (0, _) => Verdict::NotSeen,
            _ => Verdict::Seen,
        };
        verdict.exit()
    }

    fn seen(&self) -> usize {
        self.count(|outcome| matches!(outcome, Confirmation::Seen(_)))
    }

    fn count(&self, is_meant: fn(&Confirmation) -> bool) -> usize {
        self.runs.iter().filter(|run| is_meant(&run.outcome)).count()
    }
}

impl Report for ConfirmReport {
    const SCHEMA: &'static str = "sim.confirm/1";

    fn text(&self, out: &mut Output) {
        let row = |name: &str, text: String| vec![name.to_owned(), text];
        let mut rows: Vec<_> = self.claim.iter().map(|claim| row("claim", claim.clone())).collect();
        for (number, run) in (1..).zip(&self.runs) {
            let text = match &run.outcome {
                Confirmation::Seen(text) => format!("seen: {text}"),
                Confirmation::NotSeen(text) => format!("not seen: {text}"),
                Confirmation::NotForced(obstacle) => format!("not forced: {}", sentence(obstacle)),
                Confirmation::Disturbed(obstacle) => format!("not counted: {}", sentence(obstacle)),
            };
            rows.push(row(&format!("run {number}"), text));
            rows.extend(run.transcript.clone().map(|path| row("  transcript", path)));
            rows.extend(run.logs.clone().map(|folder| row("  logs", folder)));
        }
        let (seen, counted) = (self.seen(), self.counted());
        let verdict = match (&self.obstacle, &self.kafka) {
            (Some(obstacle), _) => format!("cannot be forced: {}", sentence(obstacle)),
            (None, Some(version)) if counted > 0 => format!("seen on real Kafka {version} in {seen} of {counted} runs"),
            (None, _) if self.runs.is_empty() => "no run has ended".to_owned(),
            (None, _) => "each run was disturbed: a longer --session may help".to_owned(),
        };
        rows.push(row("verdict", verdict));
        out.list(&rows);
    }

    /// # JSON: sim.confirm/1
    ///
    /// The answer of `sim confirm`.
    ///
    /// - `kafka`, `claim`: The release of Kafka, and the behaviour that the runs look for.
    /// - `seen`, `counted`: How many runs showed it, and how many runs count.
    /// - `obstacle`: The reason why the trace cannot be repeated on Kafka, or null.
    /// - `runs`: The `outcome` is `seen` or `not-seen`, with a text in `observed`. A run that is `not-forced` or `disturbed` does not
    ///   count, and has its own `obstacle`. `transcript` and `logs` are paths.
    fn json(&self) -> Value {
        let run = |run: &Run| {
            let (outcome, observed, obstacle) = match &run.outcome {
                Confirmation::Seen(text) => ("seen", Some(text), None),
                Confirmation::NotSeen(text) => ("not-seen", Some(text), None),
                Confirmation::NotForced(obstacle) => ("not-forced", None, Some(obstacle)),
                Confirmation::Disturbed(obstacle) => ("disturbed", None, Some(obstacle)),
            };
            json!({"outcome": outcome, "observed": observed, "obstacle": obstacle, "transcript": run.transcript, "logs": run.logs})
        };
        json!({
            "kafka": self.kafka,
            "claim": self.claim,
            "seen": self.seen(),
            "counted": self.counted(),
            "obstacle": self.obstacle,
            "runs": self.runs.iter().map(run).collect::<Vec<_>>(),
        })
    }
}

fn sentence(obstacle: &Obstacle) -> String {
    format!("step {} ({}): {}", obstacle.step, obstacle.title, obstacle.why)
}
