//! What the commands that write or serve a web page share: its first cluster, its language, its traces and its file.

use std::path::Path;

use page::report::TraceInput;
use page::{PathLesson, Session, Size, orders_topic};
use sim_explain::causality::Causality;
use sim_explain::narrate::ReplayedTrace;
use sim_formats::scenario::schema::Scenario;
use sim_text::whole_file::{self, WriteError};

use crate::args::Lang;
use crate::call::Call;
use crate::exit::CallError;
use crate::input;
use crate::loaded::{LoadedTrace, StepFilter};
use crate::settings::Source;

/// The part of a page that has the name of its generator.
const HEAD_CHARACTERS: usize = 1024;

/// Returns the session that a page begins with. The default cluster gets one partition, to which only the user writes.
pub fn first_session(
    call: &mut Call<'_>,
    mut scenario: Scenario,
    is_default: bool,
    seed: u64,
) -> Result<Session, CallError> {
    if !is_default {
        return Ok(Session::new(&scenario, seed));
    }
    let mut topic = orders_topic(&scenario);
    if let Some(partitions) = &mut topic.assignment {
        partitions.truncate(1);
    }
    scenario.topics.push(topic);
    let scenario = input::with_topic_defaults(call, scenario, "the cluster")?;
    Ok(Session {
        orders: None,
        ..Session::new(&scenario, seed)
    })
}

/// Returns true if the command line describes a cluster: by its arguments, its preset or its settings.
pub fn has_own_cluster(call: &Call<'_>, has_arguments: bool) -> bool {
    has_arguments || call.settings.preset_flag().is_some() || !call.settings.overrides.is_empty()
}

/// Returns the lesson on whose picture a page opens, unless the user has given it a cluster.
pub fn first_lesson() -> [PathLesson; 2] {
    [Size::Wide, Size::Narrow].map(|size| PathLesson::of(1, size).expect("a test plays each lesson"))
}

/// Returns the language that the user has chosen. Without one, the browser decides.
pub fn language(call: &Call<'_>) -> Option<&'static str> {
    match call.settings.lang() {
        Lang::Ko => Some("ko"),
        Lang::En | Lang::Auto => (*call.settings.source("lang") == Source::Flag).then_some("en"),
    }
}

pub fn trace_input<'t, 'c>(
    opened: &'t LoadedTrace,
    replayed: &'t ReplayedTrace<'c>,
    causality: &'t Causality,
) -> TraceInput<'t, 'c> {
    TraceInput {
        name: &opened.name,
        file: &opened.trace,
        setup: &opened.built,
        replayed,
        causality,
        difference: opened.problem().map(|problem| problem.message.to_string()),
        filters: StepFilter::showing,
    }
}

/// Returns true for a page of `sim`, which has its name in its head.
fn is_page(text: &str) -> bool {
    let head: String = text.chars().take(HEAD_CHARACTERS).collect();
    text.starts_with('<') && page::document::is_page(&head)
}

/// Refuses a path that cannot be written, and a file that is not a page of `sim`.
pub fn can_write(path: &str) -> Result<(), CallError> {
    whole_file::check(Path::new(path), is_page).map_err(|error| match error {
        WriteError::InUse(_) => CallError::from(error).help("choose another name with --out"),
        _ => error.into(),
    })
}

/// Writes a page, which may replace only an earlier page.
pub fn write_page(path: &str, html: &str) -> Result<(), CallError> {
    Ok(whole_file::write(Path::new(path), html, is_page)?)
}
