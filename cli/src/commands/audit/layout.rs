//! Reads the cluster that `sim audit` judges.

use std::collections::BTreeMap;

use sim_advisor::audit::{Implied, OversizedScenario, implied, large};
use sim_cluster::view::{Seen, View, dialect};
use sim_formats::scenario::schema::Scenario;
use sim_text::input::diagnostic::Kind;
use sim_tools::tools::pasted::PastedTopic;
use sim_tools::tools::view::TopicView;

use super::results::Layout;
use crate::args::Audit;
use crate::call::Call;
use crate::cluster_files::{add, check};
use crate::evidence::ClusterEvidence;
use crate::exit::CallError;
use crate::file_kind::File;
use crate::{input, live, overrides, pasted, shell};

/// Returns the cluster with its topics, and with those that its settings imply.
pub(super) fn read(call: &mut Call<'_>, evidence: &mut ClusterEvidence, args: &Audit) -> Result<Layout, CallError> {
    let mut layout = given(call, evidence, args)?;
    // A table does not show the settings. Programs expect only the existing topics of a running cluster (compat/fddcc47c).
    if !layout.is_pasted || layout.topics.is_empty() {
        layout.implied = implied(&layout.base, &layout.topics)?;
        layout.topics.extend_from_slice(&layout.implied.topics);
    }
    Ok(layout)
}

/// Reads a table, or builds the topics of a scenario or of the containers of a cluster.
fn given(call: &mut Call<'_>, evidence: &mut ClusterEvidence, args: &Audit) -> Result<Layout, CallError> {
    if let Some(snapshot) = live::read(evidence, &args.live)? {
        if snapshot.has_no_topic() {
            return of_table(args, live::import_empty(call, &snapshot)?, Vec::new());
        }
        let (topics, imported) = live::import(call, evidence, &snapshot)?;
        return of_table(args, imported.scenario, topics);
    }
    let given = args.layout.as_str();
    let text = input::tables(given)?;
    if let Some(large) = text.as_deref().and_then(large) {
        let OversizedScenario { base, topics } = large.map_err(|problem| input::with_position(*problem, given))?;
        overrides::warn_of_topic_settings(call);
        let mut layout = of_topics(args, base, topics)?;
        layout.base.racks.clear();
        layout.base = input::apply_overrides(layout.base, given, &call.settings, |_| Ok(()), call.out)?;
        return Ok(layout);
    }
    match text.as_deref().map(|text| (text, kind(text))) {
        None | Some((_, Some(File::Scenario))) => {
            let base = input::scenario(given, &call.settings, |_| Ok(()), call.out)?;
            of_scenario(args, base)
        }
        Some((_, Some(File::Containers))) => {
            let mut files = input::empty_files(&call.settings);
            add(&mut files, given)?;
            let imported = files.scenario("audit").map_err(CallError::io)?;
            for sentence in &imported.assumed {
                call.out.hint(format_args!("assumed: {sentence}"));
            }
            check(&imported.scenario, given, "nothing was audited")?;
            call.out.gaps.extend(imported.scenario.gaps());
            let base = input::apply_overrides(imported.scenario, given, &call.settings, |_| Ok(()), call.out)?;
            let mut layout = of_scenario(args, base)?;
            layout.unread = files.unread().to_vec();
            Ok(layout)
        }
        Some((text, Some(File::Table) | None)) => {
            let read = pasted::topics(given, text)?;
            of_table(args, shell::for_table(call, given, text)?, read.topics)
        }
        Some((_, Some(other))) => {
            Err(other.refusal(given, Kind::Layout, "a table, a scenario or a file of containers"))
        }
    }
}

fn of_scenario(args: &Audit, base: Scenario) -> Result<Layout, CallError> {
    let built = input::build_without_clock(&base, &args.layout)?;
    let world = built.initial();
    let topics = View::new(&built, &world, Seen::ByController).topics(dialect(&built));
    of_topics(args, base, topics)
}

fn of_table(args: &Audit, base: Scenario, topics: Vec<PastedTopic>) -> Result<Layout, CallError> {
    let mut layout = of_topics(args, base, topics.into_iter().map(|topic| topic.view).collect())?;
    layout.is_pasted = true;
    Ok(layout)
}

fn of_topics(args: &Audit, base: Scenario, topics: Vec<TopicView>) -> Result<Layout, CallError> {
    Ok(Layout {
        topics,
        is_pasted: false,
        racks: racks(args, &base)?,
        implied: Implied::default(),
        unread: Vec::new(),
        base,
    })
}

/// Returns the kind of a file. A text that begins with a parenthesis is a scenario, or else an error of one.
fn kind(text: &str) -> Option<File> {
    let mut code = text.lines().map(str::trim_start);
    let first = code.find(|line| !line.is_empty() && !line.starts_with("//"));
    File::of(text).or_else(|| first?.starts_with('(').then_some(File::Scenario))
}

/// Returns the racks of the scenario and of `--racks`.
fn racks(args: &Audit, base: &Scenario) -> Result<BTreeMap<u32, String>, CallError> {
    let mut given: BTreeMap<u32, &String> = BTreeMap::new();
    for (id, rack) in &args.racks {
        if given.insert(*id, rack).is_some_and(|known| known != rack) {
            return Err(CallError::usage(format!("--racks has two racks for broker {id}")).help("remove one of them"));
        }
    }
    let known = base.racks.iter().map(|(id, rack)| (id.0, rack));
    let racks = known.chain(given);
    Ok(racks.map(|(id, rack)| (id, rack.clone())).collect())
}
