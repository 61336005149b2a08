//! Converts a run of Kafka's own classes to the data of a report. It has no trace of the model, so all states come from its stream.

use std::collections::BTreeSet;

use models::config::Config;
use models::terms::ids::{BrokerId, Node};
use serde_json::json;
use sim_explain::narrate::Entry;
use sim_explain::steps::ReplicaRole;
use sim_explain::stream::{Cause, Fact, Party, Stream};
use sim_formats::scenario::schema::Scenario;
use sim_formats::trace::Violated;

use super::cells::CellTracker;
use super::course::kind;
use super::data::{Arrow, Cells, LeftOut, Lost, Step, Trace, Violation};
use super::lanes::Lanes;
use super::pictures::{SHOTS_MAX, add_reel};
use crate::viewer::captions::{message_fields, message_name};
use crate::viewer::footage::Footage;
use crate::viewer::scene::Scene;
use crate::viewer::{Film, Size};

/// A run of Kafka's classes.
pub struct ObservedInput<'o> {
    /// Its name on the page.
    pub name: &'o str,
    /// The version of Kafka, with the fixes that its classes have got.
    pub classes: String,
    pub scenario: &'o Scenario,
    pub config: &'o Config,
    pub violated: Option<&'o Violated>,
    /// The name of the partition that the stream has.
    pub partition: String,
    /// It has a step for each entry.
    pub stream: Stream,
    pub entries: Vec<Entry>,
}

/// Returns the data of such a run for a page.
pub fn observed_trace(input: ObservedInput<'_>) -> Trace {
    let ObservedInput {
        name,
        config,
        partition,
        ..
    } = input;
    let mut footage = Footage::new(input.stream);
    footage.is_violated = input
        .violated
        .is_some_and(|violated| violated.step == input.entries.len());
    let lanes = Lanes::of_nodes(config, BTreeSet::from([Node::Controller]));
    let (start, steps) = steps(&footage, input.entries, config, &partition);
    let mut film = Film::default();
    let title = format!("{name} · {partition}");
    for size in [Size::Wide, Size::Narrow] {
        add_reel(&mut film, &title, footage.clone(), 0..steps.len(), size);
    }
    let is_cut_short = film.reels.first().is_some_and(|reel| reel.shots.len() > SHOTS_MAX);
    Trace {
        name: name.to_owned(),
        scenario: input.scenario.name.clone(),
        about: None,
        preset: input.scenario.preset.clone(),
        classes: Some(input.classes),
        seed: 0,
        violated: input.violated.map(|violated| violation(violated, &footage, &lanes)),
        lost: input
            .violated
            .and_then(|violated| lost(&footage, &violated.about, &partition)),
        story: None,
        arrows: arrows(&footage, &lanes),
        lanes: lanes.all,
        partitions: vec![partition],
        start,
        steps,
        branches: Vec::new(),
        film,
        differs: None,
        answer: Vec::new(),
        timeline: None,
        left_out: is_cut_short.then_some(LeftOut::EarlyPictures).into_iter().collect(),
    }
}

/// Returns the cells of the first state, and the steps.
fn steps(footage: &Footage, entries: Vec<Entry>, config: &Config, partition: &str) -> (Cells, Vec<Step>) {
    let mut scene = footage.scene(0);
    let (mut tracker, mut steps) = (CellTracker::default(), Vec::new());
    let start = tracker.changed(cells(&scene, partition));
    for (entry, streamed) in entries.into_iter().zip(footage.steps()) {
        footage.advance(&mut scene, entry.number);
        let set = tracker.changed(cells(&scene, partition));
        let is_traffic = matches!(streamed.cause, Cause::Delivered(_) | Cause::Network);
        let changes = entry
            .changes
            .iter()
            .map(|line| [line.subject_name(config), line.what.clone(), line.detail.clone()]);
        let has_effect = !streamed.changes.is_empty() || !streamed.facts.is_empty() || !entry.changes.is_empty();
        steps.push(Step {
            quiet: is_traffic && !has_effect && entry.notes.is_empty() && entry.decision.is_none(),
            fault: matches!(streamed.cause, Cause::Fault(_)),
            changes: changes.collect(),
            text: entry.sentence,
            decision: entry.decision,
            notes: entry.notes.into_iter().map(|note| note.text).collect(),
            only: filters(footage, streamed),
            set,
            ..Step::default()
        });
    }
    (start, steps)
}

/// Returns the violation, which shows at the leader of that time.
fn violation(violated: &Violated, footage: &Footage, lanes: &Lanes) -> Violation {
    let leader = footage.scene(violated.step).elected();
    Violation::of(violated, leader.and_then(|id| lanes.place(Node::Broker(id))))
}

/// Returns the cells of the table of logs. The other tables need a world of the model.
fn cells(scene: &Scene, partition: &str) -> Cells {
    let Some(decision) = &scene.decision else {
        return Cells::from([("logs".to_owned(), json!([]))]);
    };
    let mut cells = Cells::from([("logs".to_owned(), json!([partition]))]);
    let ids = |ids: &[BrokerId]| ids.iter().map(ToString::to_string).collect::<Vec<_>>();
    let mut replicas = decision.replicas.clone();
    replicas.sort_unstable();
    let head = json!({
        "epoch": decision.leader_epoch.0,
        "leader": decision.leader.map(|id| id.to_string()),
        "isr": ids(&decision.isr),
        "elr": ids(&decision.elr),
        "min": decision.min_isr,
        "replicas": ids(&replicas),
    });
    cells.insert(format!("logs/{partition}"), head);
    for (id, broker) in &scene.brokers {
        let name = format!("log/{partition}/{id}");
        for (at, record) in broker.records.values().enumerate() {
            cells.insert(
                format!("{name}/{at}"),
                json!([record.offset.0, record.epoch.0, record.name]),
            );
        }
        let note = match broker.replica.role {
            ReplicaRole::Offline => Some("not loaded"),
            _ => (!decision.isr.contains(id)).then_some("not in the ISR"),
        };
        let log = &broker.log;
        cells.insert(
            name,
            json!({ "batches": broker.records.len(), "leo": log.end.0, "hw": log.high_watermark.0, "note": note }),
        );
    }
    cells
}

/// Returns the brokers and the partition that a step concerns, as `--only` names them.
fn filters(footage: &Footage, step: &sim_explain::stream::Step) -> Vec<String> {
    let delivered = step
        .delivered()
        .filter_map(|id| footage.flights.get(&id))
        .map(|flight| &flight.message);
    let ends = delivered
        .chain(&step.sent)
        .flat_map(|message| [(&message.from, &message.partition), (&message.to, &None)]);
    let mut filters = BTreeSet::new();
    for (party, partition) in ends.chain(step.changes.iter().map(|change| (&change.node, &change.partition))) {
        filters.extend(matches!(party, Party::Broker(_)).then(|| party.to_string()));
        filters.extend(partition.as_ref().map(|name| format!("partition:{name}")));
    }
    filters.into_iter().collect()
}

fn arrows(footage: &Footage, lanes: &Lanes) -> Vec<Arrow> {
    let mut arrows = Vec::new();
    for (at, step) in footage.steps().iter().enumerate() {
        arrows.extend(step.sent.iter().filter_map(|message| {
            let mut later = footage.steps()[at..].iter();
            let end = later.find(|own| own.delivered().any(|id| id == message.id) || own.dropped.contains(&message.id));
            let records = message.records.iter().map(|(name, _)| name.clone());
            let words: Vec<String> = [message_name(message)]
                .into_iter()
                .chain(records)
                .chain([message_fields(message)])
                .collect();
            let (from, to, lane) = message.connection;
            Some(Arrow {
                sent: step.step,
                end: end.map(|end| end.step),
                from: lanes.place(from)?,
                to: lanes.place(to)?,
                kind: kind(lane),
                lost: footage.flights[&message.id].has_arrived == Some(false),
                text: words.join(" ").trim_end().to_owned(),
            })
        }));
    }
    arrows
}

/// Returns the loss of the record that a violation is about, if the stream shows one.
fn lost(footage: &Footage, name: &str, partition: &str) -> Option<Lost> {
    let step_with =
        |is_wanted: &dyn Fn(&Fact) -> bool| footage.steps().iter().find(|step| step.facts.iter().any(is_wanted));
    step_with(&|fact| matches!(fact, Fact::Lost { record, .. } if record == name))?;
    let promised = step_with(&|fact| matches!(fact, Fact::Acknowledged { record, .. } if record == name))?;
    Some(Lost {
        record: name.to_owned(),
        partition: partition.to_owned(),
        promised: promised.step,
        acknowledged: true,
    })
}
