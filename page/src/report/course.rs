//! Converts a replayed trace, or the end of one, to steps and messages of a report.

use std::collections::BTreeSet;

use models::state::slots::Slot;
use models::terms::Lane;
use models::terms::ids::Node;
use sim_core::Action;
use sim_explain::causality::{Causality, Cause, principal};
use sim_explain::narrate::{self, ReplayedTrace, Step};
use sim_formats::build::ClusterSetup;

use super::cells::CellTracker;
use super::data::{self, Arrow, Cells};
use super::event;
use super::input::StepFilters;
use super::lanes::Lanes;

/// Maximum length of a message in characters. Metadata of many partitions is longer.
const MESSAGE_MAX: usize = 160;

/// A replayed trace, with all inputs of its conversion.
pub struct CourseBuilder<'t, 'c> {
    pub setup: &'t ClusterSetup,
    pub replayed: &'t ReplayedTrace<'c>,
    pub causality: &'t Causality,
    pub lanes: &'t Lanes,
    pub filters: StepFilters,
}

impl CourseBuilder<'_, '_> {
    /// Returns the steps after `from` up to `to`, and the state cells at `from` that differ from the known ones. Without
    /// `tracker`, there are no cells.
    pub fn steps(&self, mut tracker: Option<CellTracker>, from: usize, to: usize) -> (Cells, Vec<data::Step>) {
        let start = tracker
            .as_mut()
            .map(|tracker| tracker.update(self.setup, &self.replayed.world_after(from)));
        let mut steps = Vec::new();
        self.replayed.walk(from + 1..=to, |replayed, step, world| {
            let set = tracker
                .as_mut()
                .map(|tracker| tracker.follow(self.setup, replayed, step, world));
            steps.push(self.step(replayed, step, set.unwrap_or_default()));
        });
        (start.unwrap_or_default(), steps)
    }

    fn step(&self, replayed: &ReplayedTrace<'_>, step: &Step, set: Cells) -> data::Step {
        let entry = narrate::entry(replayed, step);
        let has_no_text = entry.changes.is_empty() && entry.notes.is_empty() && entry.decision.is_none();
        let config = self.replayed.config();
        let changes = entry
            .changes
            .iter()
            .map(|line| [line.subject_name(config), line.what.clone(), line.detail.clone()]);
        let causes = self.causality.causes(step.number).into_iter().map(|(earlier, how)| {
            let how = principal(how).map_or_else(String::new, |cause| cause.words(self.replayed));
            (earlier, how)
        });
        data::Step {
            text: entry.sentence,
            event: event::words(config, step),
            lane: acting_node(step).and_then(|node| self.lanes.place(node)),
            decision: entry.decision,
            quiet: has_no_text && !step.is_fault(),
            fault: step.is_fault(),
            recorded: false,
            notes: entry.notes.into_iter().map(|note| note.text).collect(),
            changes: changes.collect(),
            causes: causes.collect(),
            only: (self.filters)(config, step),
            set,
        }
    }

    /// Returns the messages that arrived, were lost or were sent after `from`, up to `to`.
    pub fn arrows(&self, from: usize, to: usize) -> Vec<Arrow> {
        let mut arrows = BTreeSet::new();
        for step in self.replayed.steps().iter().take(to).skip(from) {
            arrows.extend(self.arrivals(step));
        }
        let lost = self.causality.lost_messages().iter();
        for lost in lost.filter(|lost| (from + 1..=to).contains(&lost.lost)) {
            arrows.extend(self.arrow(lost.queue, lost.sent, Some(lost.lost), true));
        }
        let waiting = self.causality.in_flight().iter();
        for (sent, queue) in waiting.filter(|(sent, _)| (from + 1..=to).contains(sent)) {
            arrows.extend(self.arrow(*queue, *sent, None, false));
        }
        arrows.into_iter().collect()
    }

    fn arrivals(&self, step: &Step) -> Vec<Arrow> {
        let causes = self.causality.causes(step.number);
        let queues = causes.iter().flat_map(|(sent, how)| {
            how.iter().filter_map(move |cause| match cause {
                Cause::Message(queue) => Some((*sent, *queue)),
                Cause::Break(_) | Cause::Release(_) | Cause::Timer(..) | Cause::Slot(_) => None,
            })
        });
        let mut arrows: Vec<Arrow> = queues
            .filter_map(|(sent, queue)| self.arrow(queue, sent, Some(step.number), false))
            .collect();
        // A message of the initial state has no sending step.
        if let (Action::Deliver(queue), [], Some((_, _, msg))) = (&step.action, arrows.as_slice(), step.received()) {
            arrows.extend(self.arrow_with_text(*queue, 0, Some(step.number), false, msg.to_string()));
        }
        arrows
    }

    fn arrow(&self, queue: Slot, sent: usize, end: Option<usize>, lost: bool) -> Option<Arrow> {
        let sender = self.replayed.step(sent);
        let msg = sender.and_then(|step| step.sent().find(|(to, _)| *to == queue).map(|(_, msg)| msg.to_string()));
        self.arrow_with_text(queue, sent, end, lost, msg?)
    }

    fn arrow_with_text(&self, queue: Slot, sent: usize, end: Option<usize>, lost: bool, text: String) -> Option<Arrow> {
        let Slot::Queue(from, to, lane) = queue else {
            return None;
        };
        Some(Arrow {
            sent,
            end,
            from: self.lanes.place(from)?,
            to: self.lanes.place(to)?,
            kind: kind(lane),
            lost,
            text: truncate(text),
        })
    }
}

/// Returns the kind of traffic on a connection.
pub fn kind(lane: Lane) -> &'static str {
    match lane {
        Lane::Client | Lane::Markers | Lane::Verification => "client",
        Lane::Fetch(_) => "fetch",
        Lane::Metadata => "metadata",
        Lane::Control | Lane::Alter(_) | Lane::Session | Lane::Channel | Lane::Ask | Lane::Answer => "control",
    }
}

fn truncate(text: String) -> String {
    match text.char_indices().nth(MESSAGE_MAX) {
        Some((at, _)) => format!("{} ...", &text[..at]),
        None => text,
    }
}

/// Returns the node at which a step happens.
fn acting_node(step: &Step) -> Option<Node> {
    match &step.action {
        Action::Deliver(Slot::Queue(_, to, _)) | Action::DeliverOverdue(Slot::Queue(_, to, _)) => Some(*to),
        Action::Fire(node, _) | Action::Command(node, _) => Some(*node),
        Action::Deliver(_) | Action::DeliverOverdue(_) | Action::Environment(_) => {
            step.inputs.first().map(|(node, _)| *node)
        }
    }
}
