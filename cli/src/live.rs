//! Reads the running cluster of `--bootstrap-server`.

use std::path::PathBuf;

use autopsy::{Answer, History, Options};
use models::rules::Switch;
use sim_advisor::import::ImportResult;
use sim_formats::scenario::schema::Scenario;
use sim_live::{ClientConfig, Snapshot};
use sim_text::encoding;
use sim_text::input::diagnostic::Kind;
use sim_tools::tools::pasted::PastedTopic;

use crate::args::Live;
use crate::call::Call;
use crate::evidence::ClusterEvidence;
use crate::exit::CallError;
use crate::{input, overrides};

/// Maximum size of a properties file.
const CONFIG_BYTES_MAX: u64 = 4 << 20;

/// Returns the state of the cluster, if the flags name one. The answer of the call then begins with its gaps.
pub fn read(evidence: &mut ClusterEvidence, args: &Live) -> Result<Option<Snapshot>, CallError> {
    let Some(servers) = &args.bootstrap_server else {
        return Ok(None);
    };
    let config = args.command_config.as_deref().map(config).transpose()?;
    let snapshot = sim_live::read(servers, &config.unwrap_or_default())?;
    evidence.unreported = Some(snapshot.gaps.clone());
    Ok(Some(snapshot))
}

/// Returns the topics, and the cluster as a scenario with its racks, voters and settings.
pub fn import(
    call: &mut Call<'_>,
    evidence: &mut ClusterEvidence,
    snapshot: &Snapshot,
) -> Result<(Vec<PastedTopic>, ImportResult), CallError> {
    let topics = snapshot.topics()?;
    let mut history = history(snapshot, &[], Options::default())?;
    let views: Vec<_> = topics.iter().map(|topic| topic.view.clone()).collect();
    let mut imported = snapshot.import(&views, call.settings.preset())?;
    imported.scenario = apply_overrides_to_import(imported.scenario, "the cluster", call)?;
    history.set_rules(imported.scenario.rules_in_force()?);
    evidence.autopsy = Some(Answer::of(&history));
    Ok((topics, imported))
}

/// Returns the brokers, the voters and the settings of a cluster without topics.
pub fn import_empty(call: &mut Call<'_>, snapshot: &Snapshot) -> Result<Scenario, CallError> {
    let imported = snapshot.import(&[], call.settings.preset())?;
    apply_overrides_to_import(imported.scenario, "the cluster", call)
}

/// Applies the flags to the import of a real cluster, except to its topics.
pub fn apply_overrides_to_import(
    mut imported: Scenario,
    given: &str,
    call: &mut Call<'_>,
) -> Result<Scenario, CallError> {
    overrides::warn_of_topic_settings(call);
    // A changed scenario is validated, and a real cluster has more partitions than a simulation may have.
    let (topics, state) = (
        std::mem::take(&mut imported.topics),
        std::mem::take(&mut imported.state),
    );
    let mut changed = input::apply_overrides(imported, given, &call.settings, |_| Ok(()), call.out)?;
    (changed.topics, changed.state) = (topics, state);
    Ok(changed)
}

/// Returns the history that the cluster and these files show together.
pub fn history(snapshot: &Snapshot, paths: &[PathBuf], mut options: Options) -> Result<History, CallError> {
    // Files show the release of the controllers, which may differ from that of the brokers.
    if paths.is_empty() && !snapshot.has_zookeeper {
        options.preset = options.preset.or(snapshot.preset.and_then(models::rules::preset));
    }
    let mut history = match (
        History::read_with_texts(paths, &snapshot.texts(), &options),
        snapshot.topics(),
    ) {
        (Err(autopsy::Error::NoKnownFile(..)), Err(no_topic)) => return Err(no_topic.into()),
        (history, _) => history?,
    };
    if snapshot.has_zookeeper {
        history.set_zookeeper(snapshot.preset.and_then(models::rules::preset));
    }
    if snapshot.is_zookeeper_silent() {
        history.set_silent_zookeeper();
    }
    // An upgraded cluster has ELR off, although a new cluster of its release has it on.
    if let Some(has_elr) = snapshot.has_elr {
        let mut rules = history.rules();
        rules.features.elr = if has_elr { Switch::On } else { Switch::Off };
        history.set_rules(rules);
    }
    Ok(history)
}

fn config(file: &str) -> Result<ClientConfig, CallError> {
    let bytes = input::bytes(file, Kind::Io, CONFIG_BYTES_MAX)?;
    // An error of decoding would quote its line, which may have a password. Java reads such files as Latin-1.
    let text = encoding::decode(file, Kind::Io, &bytes).unwrap_or_else(|_| bytes.into_iter().map(char::from).collect());
    ClientConfig::parse(&text).map_err(|why| CallError::io(format!("{file}: {why}")).help(why.help))
}

impl From<sim_live::Error> for CallError {
    fn from(why: sim_live::Error) -> Self {
        CallError::io(why.message).help(why.help)
    }
}
