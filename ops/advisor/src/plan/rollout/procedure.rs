//! The answer of a plan: its steps, the way back, and the questions that the input leaves open.

use std::fmt;

use scenarios::diagnosis::answer::Verdict;
use serde_json::{Value, json};

/// The steps from the current state of a cluster to the end of a change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Procedure {
    /// The questions that the input leaves open, and that can change the answer.
    pub unknown: Vec<Unknown>,
    /// The things that are wrong with the cluster, one sentence each.
    pub problems: Vec<String>,
    /// Where the cluster stands.
    pub state: String,
    /// The next step comes first.
    pub steps: Vec<OperatorStep>,
    pub way_back: WayBack,
    /// The reason for `way_back`.
    pub way_back_reason: String,
    pub steps_back: Vec<OperatorStep>,
    pub assumed: Vec<String>,
}

/// An open question, and the input that answers it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unknown {
    pub question: String,
    pub input: String,
}

/// Whether a cluster can return to its earlier release, or to ZooKeeper.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum WayBack {
    Open,
    /// It exists, but to take it now can lose records or leaders.
    NotNow,
    Closed,
    #[default]
    Unknown,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OperatorStep {
    /// The kind of the step, for programs.
    pub name: &'static str,
    /// One sentence.
    pub action: String,
    /// Its reason, and how to do it.
    pub detail: String,
    /// The nodes in their order, as far as the input names them.
    pub nodes: Vec<u32>,
    pub commands: Vec<String>,
    /// Whether the step ends the way back.
    pub is_final: bool,
}

impl OperatorStep {
    pub(super) fn new(name: &'static str, action: impl Into<String>, detail: impl Into<String>) -> Self {
        Self {
            name,
            action: action.into(),
            detail: detail.into(),
            nodes: Vec::new(),
            commands: Vec::new(),
            is_final: false,
        }
    }

    pub(super) fn on(mut self, nodes: &[u32]) -> Self {
        self.nodes = nodes.to_vec();
        self
    }

    pub(super) fn run(mut self, command: impl Into<String>) -> Self {
        self.commands.push(command.into());
        self
    }

    fn json(&self) -> Value {
        json!({
            "name": self.name,
            "action": self.action,
            "detail": self.detail,
            "nodes": self.nodes,
            "commands": self.commands,
            "is_final": self.is_final,
        })
    }
}

impl WayBack {
    /// Returns its name in JSON, and its words in a text.
    fn words(self) -> (&'static str, &'static str) {
        match self {
            Self::Open => ("open", "yes"),
            Self::NotNow => ("not-now", "not safe now"),
            Self::Closed => ("closed", "none"),
            Self::Unknown => ("unknown", "unknown"),
        }
    }
}

impl Procedure {
    pub fn verdict(&self) -> Verdict {
        match (self.problems.is_empty(), self.unknown.is_empty()) {
            (false, _) => Verdict::NotSafe,
            (true, false) => Verdict::Inconclusive,
            (true, true) => Verdict::Ready,
        }
    }

    pub(super) fn ask(&mut self, question: impl Into<String>, input: impl Into<String>) {
        self.unknown.push(Unknown {
            question: question.into(),
            input: input.into(),
        });
    }

    pub(super) fn set_way_back(&mut self, way_back: WayBack, reason: impl Into<String>) {
        self.way_back = way_back;
        self.way_back_reason = reason.into();
    }

    /// Returns the keys of `sim.plan.upgrade/1` and `sim.plan.migration/1`.
    ///
    /// # JSON: Upgrade plans
    ///
    /// `sim plan upgrade` and `sim plan migration` have the same keys.
    ///
    /// - `unknown`: Each open `question`, with the `input` that answers it.
    /// - `problems`, `state`, `assumed`: The things that are wrong with the cluster, where it stands, and the assumptions of the
    ///   plan.
    /// - `steps`: The next step comes first. `name` is its kind, and `is_final` marks the one that ends the way back. Each also has
    ///   `action`, `detail`, `nodes` and `commands`.
    /// - `way_back`: Its `verdict` is `open`, `not-now`, `closed` or `unknown`. It also has a `reason` and its own `steps`.
    pub fn json(&self) -> Value {
        let steps = |steps: &[OperatorStep]| steps.iter().map(OperatorStep::json).collect::<Value>();
        let unknown = self
            .unknown
            .iter()
            .map(|one| json!({ "question": one.question, "input": one.input }));
        json!({
            "unknown": unknown.collect::<Value>(),
            "problems": self.problems,
            "state": self.state,
            "steps": steps(&self.steps),
            "way_back": {
                "verdict": self.way_back.words().0,
                "reason": self.way_back_reason,
                "steps": steps(&self.steps_back),
            },
            "assumed": self.assumed,
        })
    }
}

impl fmt::Display for Procedure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "verdict   {}", self.verdict())?;
        for Unknown { question, input } in &self.unknown {
            writeln!(f, "unknown   {question}: add {input}")?;
        }
        for problem in &self.problems {
            writeln!(f, "problem   {problem}")?;
        }
        writeln!(f, "state     {}", self.state)?;
        let next = match self.steps.first() {
            Some(step) => &step.action,
            None if !self.problems.is_empty() => "Solve the problems above.",
            None if !self.unknown.is_empty() => "Add the missing input.",
            None => "No step is left.",
        };
        writeln!(f, "next      {next}")?;
        writeln!(f, "way back  {}: {}", self.way_back.words().1, self.way_back_reason)?;
        for sentence in &self.assumed {
            writeln!(f, "assumed   {sentence}")?;
        }
        write_steps(f, "To go on:", &self.steps)?;
        write_steps(f, "To go back instead:", &self.steps_back)
    }
}

fn write_steps(f: &mut fmt::Formatter<'_>, title: &str, steps: &[OperatorStep]) -> fmt::Result {
    if !steps.is_empty() {
        writeln!(f, "\n{title}")?;
    }
    for (step, number) in steps.iter().zip(1..) {
        let warning = if step.is_final { " THIS ENDS THE WAY BACK." } else { "" };
        writeln!(f, "{number:>3}  {}{warning}", step.action)?;
        for sentence in step.detail.split_inclusive(". ") {
            writeln!(f, "     {}", sentence.trim_end())?;
        }
        for command in &step.commands {
            writeln!(f, "       {command}")?;
        }
    }
    Ok(())
}
