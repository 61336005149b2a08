//! The inputs of a report. The caller opens, replays and explains a trace, so that this crate needs no files and no flags.

use std::collections::BTreeMap;

use models::config::Config;
use sim_explain::causality::{Causality, Explanation, Paragraph};
use sim_explain::narrate::{ReplayedTrace, Step};
use sim_formats::build::ClusterSetup;
use sim_formats::trace::TraceFile;

/// Returns the filters that select a step, such as `broker:1` and `partition:t-0`.
pub type StepFilters = fn(&Config, &Step) -> Vec<String>;

/// A trace with the steps that this build repeats.
pub struct TraceInput<'t, 'c> {
    /// The name of the trace on the page.
    pub name: &'t str,
    pub file: &'t TraceFile,
    pub setup: &'t ClusterSetup,
    /// The steps that this build repeats. Later steps of `file` appear only with their recorded text.
    pub replayed: &'t ReplayedTrace<'c>,
    pub causality: &'t Causality,
    /// The first difference between the trace and this build.
    pub difference: Option<String>,
    pub filters: StepFilters,
}

/// The explanations of a trace.
#[derive(Default)]
pub struct Analysis<'a> {
    /// The explanation of the violation, or of the record that the trace follows.
    pub explanation: Option<Explanation>,
    /// `None` if the page has no counterfactuals, because no guarantee was broken.
    pub counterfactuals: Option<CounterfactualInput<'a>>,
    /// Headline and paragraphs of a violation that only the requests of groups and transactions show.
    pub client_story: Option<(String, Vec<Paragraph>)>,
    /// The requests of groups and transactions as lines, by the number of the step that they follow.
    pub client_requests: BTreeMap<usize, Vec<String>>,
}

/// The inputs of the counterfactuals of a trace.
#[derive(Clone, Copy)]
pub struct CounterfactualInput<'a> {
    /// The number of steps before the trace, if it is a window of a session.
    pub skipped_steps: usize,
    /// Returns the cluster under other rules, each with a name. This is slow, so it is not called for a trace that is too long.
    pub other_rules: &'a dyn Fn() -> Vec<(String, Config)>,
    /// Returns the cluster with the fix of the trace's bug, if that is known, and the changed rules in words.
    pub fix: &'a dyn Fn() -> Option<(String, Config)>,
}
