//! Gives the small cluster of a trial the rules of a user's cluster, and names the parts that it leaves out.

use std::collections::BTreeSet;

use models::config::TimeModel;
use models::terms::migration::Phase;
use sim_core::words::truncated_list;
use sim_formats::scenario::schema::{Control, Scenario};
use sim_tools::coverage::{self, Condition, Gap};
use sim_tools::deployment::{Instance, Process, Storage};
use sim_tools::tools::view::TopicView;

use crate::import::{Files, named_levels};
use crate::table::{UNCLEAN, allows_unclean};

/// Number of topics that a gap lists.
const NAMES_MAX: usize = 3;

/// Number of containers that a gap lists.
const EPHEMERAL_MAX: usize = 6;

/// Copies the preset, the switches and the feature levels.
pub fn copy_rules(base: &Scenario, trial: &mut Scenario) {
    trial.preset.clone_from(&base.preset);
    trial.switches.clone_from(&base.switches);
    if base.has_own_levels() {
        trial.features = named_levels(&base.levels());
    }
}

/// Returns the smallest control plane of the same kind. A KRaft controller gets this id.
pub fn smallest_control(base: &Scenario, id: u32) -> Control {
    match &base.control {
        Control::ZooKeeper { session, .. } => Control::ZooKeeper {
            ensemble: 1,
            protocol: None,
            session: *session,
        },
        Control::Kraft { .. } | Control::KraftCombined { .. } => Control::kraft([id]),
    }
}

/// Returns the parts of a cluster that the trials of audits and plans do not have.
pub fn untried(base: &Scenario, topics: &[TopicView]) -> Vec<Gap> {
    coverage::of_topics(topics)
        .chain(untried_mechanisms(base, topics))
        .collect()
}

/// Says why trials with these kinds of faults are no evidence of safety, if they can reach one of the gaps of their input.
pub fn doubt_of_trials(base: &Scenario, gaps: &BTreeSet<Gap>, tried: &[Condition]) -> Option<String> {
    let is_met = |condition| match condition {
        Condition::ZooKeeper | Condition::TieredStorage => base.meets(condition, TimeModel::Free),
        Condition::FailedDirectory => tried.contains(&condition) && base.log_dirs().len() > 1,
        _ => tried.contains(&condition),
    };
    coverage::why_inconclusive(gaps.iter().filter(|gap| gap.is_within_reach(is_met)))
}

/// Returns those parts that can lose records in ways of their own, so that the trials are no evidence of safety.
fn untried_mechanisms(base: &Scenario, topics: &[TopicView]) -> Vec<Gap> {
    let mut gaps = Vec::new();
    let tiered: Vec<&String> = topics
        .iter()
        .filter(|topic| is_tiered(topic))
        .map(|topic| &topic.name)
        .collect();
    if !tiered.is_empty() {
        gaps.push(Gap {
            name: format!("the remote segments of {}", truncated_list(&tiered, NAMES_MAX)),
            reason: "this command tries only the local logs of tiered topics".to_owned(),
        });
    }
    let ephemeral = ephemeral(base);
    if !ephemeral.is_empty() {
        gaps.push(Gap {
            name: format!("the ephemeral storage of {}", truncated_list(&ephemeral, EPHEMERAL_MAX)),
            reason: "each replaced pod or container starts with an empty disk, which this command does not try for the metadata of the controllers, nor for each kind of stop".to_owned(),
        });
    }
    if let Some(migration) = &base.migration
        && (migration.phase != Phase::ZooKeeper || !migration.done.is_empty())
    {
        gaps.push(Gap {
            name: "the migration to KRaft".to_owned(),
            reason: "this command tries only the ZooKeeper controller".to_owned(),
        });
    }
    gaps
}

/// Removes `unclean.leader.election.enable=true` from the topics if the release ignores it, and says so.
pub fn take_ignored_unclean(base: &Scenario, topics: &mut [TopicView]) -> Option<String> {
    if matches!(base.control, Control::ZooKeeper { .. }) || base.rules_in_force().ok()?.features.unclean_setting.is_on()
    {
        return None;
    }
    let mut names = Vec::new();
    for topic in topics.iter_mut().filter(|topic| allows_unclean(topic)) {
        topic.configs.retain(|config| config.name != UNCLEAN);
        names.push(&topic.name);
    }
    (!names.is_empty()).then(|| {
        format!(
            "KRaft ignores {UNCLEAN}=true up to 3.8. It takes effect with 3.9, and can then lose records of {}.",
            truncated_list(&names, NAMES_MAX)
        )
    })
}

/// Returns the oldest release of the brokers in these files, such as `3.1`.
pub fn release_in(files: &Files) -> Option<String> {
    files.oldest_release().map(|(major, minor)| format!("{major}.{minor}"))
}

/// Returns the containers whose disks do not survive them.
pub fn ephemeral(base: &Scenario) -> Vec<String> {
    ephemeral_where(base, |_| true)
}

/// Returns the `log.dirs` of the first image whose logs are outside all volumes.
pub fn unmounted_log_dirs(base: &Scenario) -> Option<String> {
    let is_unmounted =
        |row: &&Instance| row.image.is_some() && row.storage == Storage::Container && !row.log_dirs.is_empty();
    Some(base.deployment.iter().find(is_unmounted)?.log_dirs.join(","))
}

/// Returns the ephemeral containers that hold the metadata.
pub fn ephemeral_voters(base: &Scenario) -> Vec<String> {
    ephemeral_where(base, |process| match process {
        Process::Node(id) => matches!(&base.control, Control::Kraft { controllers } if controllers.contains(&id)),
        Process::ZooKeeper(_) => true,
    })
}

fn ephemeral_where(base: &Scenario, is_wanted: impl Fn(Process) -> bool) -> Vec<String> {
    let is_ephemeral = |row: &&Instance| {
        row.is_container() && row.storage == Storage::Container && row.process.is_some_and(&is_wanted)
    };
    base.deployment
        .iter()
        .filter(is_ephemeral)
        .map(Instance::name)
        .collect()
}

/// Returns the value of a setting, if the table shows it.
pub(crate) fn setting<'t>(topic: &'t TopicView, name: &str) -> Option<&'t str> {
    let entry = topic.configs.iter().find(|entry| entry.name == name)?;
    Some(&entry.value)
}

pub(crate) fn is_enabled(topic: &TopicView, name: &str) -> bool {
    setting(topic, name).is_some_and(|value| value.eq_ignore_ascii_case("true"))
}

pub(crate) fn is_tiered(topic: &TopicView) -> bool {
    is_enabled(topic, "remote.storage.enable")
}
