//! The results of `sim audit`.

use std::collections::BTreeMap;

use sim_advisor::audit::{Answer, Change, Effects, Group, Implied, NEW_TOPIC, Question, Release, SingleFailures};
use sim_formats::scenario::schema::Scenario;
use sim_tools::tools::view::TopicView;

use crate::args::Audit;

/// A cluster to audit.
pub(super) struct Layout {
    pub(super) topics: Vec<TopicView>,
    /// Those of the topics that do not exist yet.
    pub(super) implied: Implied,
    /// A sentence for each file that the input names, and that was not read.
    pub(super) unread: Vec<String>,
    /// True for a table, which may not show all settings.
    pub(super) is_pasted: bool,
    /// The preset, the control plane and the settings.
    pub(super) base: Scenario,
    /// The racks of brokers, as far as they are known.
    pub(super) racks: BTreeMap<u32, String>,
}

/// A group of partitions with its answers.
pub(super) struct GroupResult {
    pub(super) group: Group,
    /// The answers in the order of `Question::WITH_STOPS`, with the files of their traces.
    pub(super) answers: Vec<(Answer, Option<String>)>,
    /// The changes of `--fixes`, the best first.
    pub(super) changes: Vec<ChangeResult>,
}

impl GroupResult {
    pub(super) fn answer_to(&self, question: Question) -> &(Answer, Option<String>) {
        let position = Question::WITH_STOPS.iter().position(|other| *other == question);
        &self.answers[position.expect("each question has an answer")]
    }
}

/// The answers after a change.
pub(super) struct ChangeResult {
    pub(super) change: Change,
    pub(super) answers: Vec<Answer>,
    pub(super) effects: Effects,
}

pub(super) struct AuditReport<'a> {
    pub(super) args: &'a Audit,
    /// The folder of the traces.
    pub(super) folder: String,
    pub(super) layout: Layout,
    pub(super) release: Release,
    pub(super) single: SingleFailures,
    pub(super) warnings: Vec<String>,
    pub(super) answered: Vec<GroupResult>,
}

impl AuditReport<'_> {
    /// Returns the first sentences of the answer.
    pub(super) fn summary(&self) -> Vec<String> {
        let implied = &self.layout.implied;
        let has_no_topic = implied.topics.iter().any(|topic| topic.name == NEW_TOPIC);
        let defaults = format!(
            "The cluster has no topic yet, so {NEW_TOPIC} stands for a topic with the defaults of its brokers."
        );
        let unread = self
            .layout
            .unread
            .iter()
            .map(|text| format!("Incomplete input: {text}."));
        let problems = unread.chain(implied.problems.iter().cloned());
        let sentences = problems.chain(self.single.sentences());
        sentences.chain(has_no_topic.then_some(defaults)).collect()
    }
}
