//! What the commands that write or serve a web page share: its first cluster, its language, its traces and its file.

use std::fs::File;
use std::io::Read;
use std::path::Path;

use page::report::TraceInput;
use page::{PathLesson, Session, Size, orders_topic};
use sim_explain::causality::Causality;
use sim_explain::narrate::ReplayedTrace;
use sim_formats::scenario::schema::Scenario;

use crate::args::Lang;
use crate::call::Call;
use crate::exit::CallError;
use crate::loaded::{LoadedTrace, StepFilter};
use crate::settings::Source;
use crate::{input, saving};

/// Number of bytes to read from an existing file. A page of `sim` has its name there.
const HEAD_BYTES: u64 = 1024;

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

/// Refuses a path that cannot be written, and a file that is not a page of `sim`.
pub fn can_write(path: &str) -> Result<(), CallError> {
    if Path::new(path).is_file() {
        let mut head = Vec::new();
        let read = File::open(path).and_then(|file| file.take(HEAD_BYTES).read_to_end(&mut head));
        if read.is_ok() && !head.is_empty() && !page::document::is_page(&String::from_utf8_lossy(&head)) {
            return Err(saving::name_in_use(path).help("choose another name with --out"));
        }
    }
    saving::check_file(path)
}
