//! Reads a table of topics, and draws the conclusions that Kafka's rules allow.

use std::collections::BTreeSet;
use std::path::Path;

use models::metadata::PartitionState;
use models::rules::{self, ControlPlane};
use models::terms::ids::BrokerId;
use sim_core::words::joined;
use sim_tools::tools::endpoints;
use sim_tools::tools::pasted::{self, ElrColumns, PastedTopic};
use sim_tools::tools::view::{PartitionView, TopicView};

use crate::history::{History, Partition, Reason, Seen, Settings, Source, Step, empty_state};
use crate::judge;
use crate::time::Time;

/// Returns the first row of a table that no controller can have written, in words.
pub fn contradiction<'t>(topics: impl IntoIterator<Item = &'t TopicView>) -> Option<String> {
    let rows = topics
        .into_iter()
        .flat_map(|topic| topic.partitions.iter().map(move |row| (topic, row)));
    rows.into_iter().find_map(|(topic, row)| {
        let replicas = row
            .reassignment
            .as_ref()
            .map_or(&row.replicas, |moving| &moving.replicas);
        let is_replica = |id| replicas.contains(id) || row.replicas.contains(id);
        let members = row
            .isr
            .iter()
            .map(|id| ("isr", id))
            .chain(row.leader.iter().map(|id| ("leader", id)));
        let (column, id) = members.into_iter().find(|(_, id)| !is_replica(id))?;
        Some(format!(
            "`{column}` of {}-{} has broker {id}, but its replicas are on brokers {}",
            topic.name,
            row.partition,
            joined(replicas, ", ")
        ))
    })
}

/// Reads the output of `kafka-topics --describe`. A state that no other file has is taken as the newest.
///
/// Returns the words of a [`contradiction`] as the error.
pub(super) fn read(path: &Path, text: &str, history: &mut History) -> Result<(), String> {
    let (table, coverage) = pasted::parse_with_coverage(text);
    let views = || table.topics.iter().map(|topic| &topic.view);
    if let Some(words) = contradiction(views()) {
        return Err(words);
    }
    if !table.unread.is_empty() {
        history.note_file(path, "has rows that are missing or cannot be read");
    }
    history.control.has_table |= table.understood > 0;
    let has_kraft = history.log.start.is_some() || history.control.voters().is_some();
    let plane = has_kraft.then_some(ControlPlane::Kraft);
    history.release.of_table = rules::preset(pasted::guess_release(table.dialect, plane));

    // The controller takes a fenced broker out of each ISR, unless it is the last member.
    let led = views()
        .flat_map(|view| &view.partitions)
        .filter(|row| row.leader.is_some());
    let mut running: BTreeSet<BrokerId> = led.flat_map(|row| row.isr.iter().chain(&row.leader)).copied().collect();
    history.has_all_running |= coverage.running.is_some();
    running.extend(coverage.running.iter().flatten().chain(&history.running));
    // A broker responds to `kcat` from its own copy of the metadata.
    history.control.has_asked_controller |= table.understood > 0 && coverage.running.is_none();
    let (mut is_newer, mut has_foreign) = (false, false);
    for topic in &table.topics {
        match add_topic(topic, coverage.elr == ElrColumns::Listed, &running, history) {
            Some(has_newer) => is_newer |= has_newer,
            None => has_foreign = true,
        }
    }
    if is_newer {
        history.log.is_overtaken = true;
        history.note_file(
            path,
            "has states that the metadata log lacks, and is taken as the newer file",
        );
    }
    if has_foreign {
        history.note_file(
            path,
            "has topics that were deleted or created again, which are left out",
        );
    }
    let is_outdated = history
        .partition_entries()
        .any(|entry| !entry.partition.is_in_table && entry.partition.source == Source::Metadata);
    if !is_outdated || history.log.start.is_none() {
        history.running.extend(running);
    }
    Ok(())
}

/// Reads the output of `kafka-cluster list-endpoints`.
pub(super) fn read_endpoints(text: &str, history: &mut History) {
    let running = endpoints::parse(text)
        .into_iter()
        .flatten()
        .filter(|broker| !broker.is_fenced);
    history.running.extend(running.map(|broker| broker.id));
    history.has_all_running = true;
}

/// Adds a topic. Returns whether it has states that the metadata log lacks, or `None` if it is another topic of this name.
fn add_topic(
    pasted: &PastedTopic,
    shows_elr: bool,
    running: &BTreeSet<BrokerId>,
    history: &mut History,
) -> Option<bool> {
    let view = &pasted.view;
    view.id.into_iter().for_each(|id| history.identify(&view.name, id));
    let (is_whole, now) = (history.log.is_whole, history.end());
    let known = history.topics.get(&view.name).and_then(|topic| topic.id);
    if view
        .id
        .is_some_and(|id| known.map_or(history.removals.may_be_deleted(id), |known| known != id))
    {
        return None;
    }
    let topic = history.topic(&view.name);
    // The output of `kcat`, or of a filter, says nothing about settings.
    if pasted.head.is_some() {
        topic.shown = Settings::default();
        topic.has_shown_settings = true;
    }
    for config in &view.configs {
        topic.shown.set(&config.name, Some(&config.value));
        topic.classify(&config.name, Some(&config.value));
    }
    if !is_whole {
        topic.settings = topic.shown.or(topic.settings);
    }
    let mut is_newer = false;
    for row in &view.partitions {
        let partition = topic.partitions.entry(row.partition.0).or_default();
        let was_in_log = partition.source == Source::Metadata && (is_whole || !partition.steps.is_empty());
        add_row(state(row), shows_elr, now, partition);
        if partition.source == Source::Table {
            is_newer |= was_in_log;
            let eligible = row.isr.iter().chain(&row.elr).filter(|_| row.leader.is_none());
            partition.passed_over = eligible.filter(|id| running.contains(id)).copied().collect();
        }
    }
    Some(is_newer)
}

fn add_row(state: PartitionState, shows_elr: bool, now: Time, partition: &mut Partition) {
    // Old brokers report an empty ISR for each partition without a leader (KAFKA-8442).
    let shows_isr = shows_elr || !state.isr.is_empty();
    let is_shown = |step: &Step| {
        let known = &step.state;
        let has_replicas = known.replicas == state.replicas
            || step.record.is_none() && judge::is_same_set(&known.replicas, &state.replicas);
        known.leader == state.leader && has_replicas && (!shows_isr || judge::is_same_set(&known.isr, &state.isr))
    };
    let is_last = partition.steps.last().is_some_and(is_shown);
    if partition.source == Source::Metadata && partition.steps.iter().any(is_shown) {
        partition.is_in_table = is_last;
        partition.is_disputed = !is_last && (state.leader.is_none() || state.isr.len() < state.replicas.len());
        return;
    }
    let seen = Seen {
        replicas: true,
        isr: shows_isr,
        elr: shows_elr,
        change: false,
    };
    match partition.steps.last_mut().filter(|_| is_last) {
        Some(last) if shows_isr => {
            last.state = state;
            last.seen = Seen {
                change: last.seen.change,
                ..seen
            };
        }
        Some(last) => last.seen.replicas = true,
        None => partition.push(Step {
            seen,
            ..Step::new(now, state, partition.epochs, Reason::First)
        }),
    }
    (partition.source, partition.is_in_table) = (Source::Table, true);
}

fn state(row: &PartitionView) -> PartitionState {
    let ids = |list: &[BrokerId]| list.iter().copied().collect();
    let moving = row.reassignment.as_ref();
    PartitionState {
        leader: row.leader,
        replicas: ids(&row.replicas),
        isr: ids(&row.isr),
        elr: ids(&row.elr),
        last_known_elr: ids(&row.last_known_elr),
        adding: ids(moving.map_or(&[], |moving| &moving.adding)),
        removing: ids(moving.map_or(&[], |moving| &moving.removing)),
        ..empty_state()
    }
}
