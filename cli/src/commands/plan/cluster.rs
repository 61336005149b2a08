//! Reads the cluster of a plan from a table or a scenario.

use models::rules::ControlPlane;
use sim_cluster::view::{Seen, View, dialect, quorum};
use sim_formats::scenario::schema::Scenario;
use sim_live::Snapshot;
use sim_text::input::diagnostic::Kind;
use sim_tools::tools::pasted::PastedTopic;
use sim_tools::tools::view::{ConfigEntry, MIN_INSYNC_REPLICAS, TopicView};

use crate::call::Call;
use crate::evidence::ClusterEvidence;
use crate::exit::CallError;
use crate::file_kind::File;
use crate::{input, live, pasted, shell};

/// The cluster of a plan.
pub(super) struct PlanInput {
    pub(super) topics: Vec<TopicView>,
    /// The preset, the control plane and the settings.
    pub(super) base: Scenario,
    /// True for a table, which shows neither controllers nor racks.
    pub(super) is_table: bool,
    /// The broker with the active controller, if there is one.
    pub(super) controller: Option<u32>,
    /// The topics of a table without a line that has their settings. Each partition needs all of its replicas but one.
    pub(super) without_min_isr: Vec<String>,
}

/// Reads a table, or builds the topics of a scenario. `plane` is the control plane, if a flag implies it.
pub(super) fn read(call: &mut Call<'_>, given: &str, plane: Option<ControlPlane>) -> Result<PlanInput, CallError> {
    let text = input::tables(given)?;
    match text.as_deref().map(|text| (text, File::of(text))) {
        None | Some((_, Some(File::Scenario))) => {
            let base = input::scenario(given, &call.settings, |_| Ok(()), call.out)?;
            let built = input::build_without_clock(&base, given)?;
            if base.topics.is_empty() {
                let refusal = CallError::io(format!("{given} has no topic, and the partitions decide a plan"));
                return Err(refusal.help("add the topics, or give the output of `kafka-topics.sh --describe`"));
            }
            let world = built.initial();
            let view = View::new(&built, &world, Seen::ByController);
            let leader = quorum(&world, "", |_| String::new()).map(|quorum| quorum.leader.0.unsigned_abs());
            Ok(PlanInput {
                topics: view.topics(dialect(&built)),
                controller: leader.or(view.cluster().controller().map(|id| id.0)),
                base,
                is_table: false,
                without_min_isr: Vec::new(),
            })
        }
        Some((text, Some(File::Table) | None)) => {
            let read = pasted::topics(given, text)?;
            let without_settings = read.topics.iter().filter(|topic| topic.head.is_none());
            Ok(PlanInput {
                without_min_isr: without_settings.map(|topic| topic.view.name.clone()).collect(),
                topics: read.topics.into_iter().map(cautious).collect(),
                base: shell::for_table(call, given, text, plane)?,
                is_table: true,
                controller: None,
            })
        }
        Some((_, Some(other))) => Err(other.refusal(given, Kind::Layout, "a table or a scenario")),
    }
}

/// Returns a running cluster, with its racks and voters.
pub(super) fn of_snapshot(
    call: &mut Call<'_>,
    evidence: &mut ClusterEvidence,
    snapshot: &Snapshot,
) -> Result<PlanInput, CallError> {
    let (topics, imported) = live::import(call, evidence, snapshot)?;
    let without_settings = topics.iter().filter(|topic| topic.head.is_none());
    Ok(PlanInput {
        without_min_isr: without_settings.map(|topic| topic.view.name.clone()).collect(),
        topics: topics.into_iter().map(cautious).collect(),
        base: imported.scenario,
        is_table: false,
        controller: snapshot.controller,
    })
}

/// Returns the topic of a table. Without a line with its settings, it needs all replicas but one.
pub(super) fn cautious(topic: PastedTopic) -> TopicView {
    let mut view = topic.view;
    if topic.head.is_none() {
        let replicas = view.partitions.iter().map(|one| one.replicas.len()).min().unwrap_or(1);
        let min_isr = replicas.saturating_sub(1).max(1);
        view.configs
            .push(ConfigEntry::new(MIN_INSYNC_REPLICAS, min_isr.to_string()));
    }
    view
}
