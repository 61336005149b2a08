//! `sim report`: writes traces as one HTML page that opens from disk, with the pictures of each.

use std::path::Path;

use models::config::{Config, TimeModel};
use page::report::{Analysis, CounterfactualInput, ObservedInput, data, explained_trace, observed_trace, traces_html};
use scenarios::bugs::record::Record;
use scenarios::diagnosis::answer::{Exit, timed};
use scenarios::diagnosis::attribution::identify;
use scenarios::diagnosis::case::Case;
use serde_json::{Value, json};
use sim_core::words::{counted, joined};
use sim_explain::causality::Causality;
use sim_formats::build::build;
use sim_formats::scenario::changes::changed;
use sim_steps::Steps;

use super::Call;
use crate::answers::outcomes::label_and_text;
use crate::exit::{CallError, CommandResult};
use crate::loaded::{self, LoadedTrace, alternative_rules};
use crate::pages::{can_write, trace_input, write_page};
use crate::process::output::Output;
use crate::report::Report;
use crate::{classes, labs, on_kafka, steps, traces};

/// The path and the size of a page.
struct PageFile<'a> {
    file: &'a str,
    traces: usize,
    steps: usize,
}

impl Report for PageFile<'_> {
    const SCHEMA: &'static str = "sim.report/1";

    fn text(&self, out: &mut Output) {
        let traces = (self.traces > 0).then(|| counted(self.traces, "trace") + ", ");
        let steps = counted(self.steps, "step");
        writeln!(out, "{}   {}{steps}", self.file, traces.unwrap_or_default());
        out.hint("open the file in a browser");
    }

    /// # JSON: sim.report/1
    ///
    /// The answer of `sim report`.
    ///
    /// - `file`: The HTML file that it has written.
    /// - `traces`, `steps`: The numbers of traces and of steps in that file.
    fn json(&self) -> Value {
        json!({ "file": self.file, "traces": self.traces, "steps": self.steps })
    }
}

/// Writes the page.
pub fn run(call: &mut Call<'_>, args: &crate::args::Report) -> CommandResult {
    if let Some(given) = &args.lab {
        let shelf = labs::find_lab(given)?;
        let number = shelf.lab().number;
        let path = args.out.clone().unwrap_or_else(|| format!("lab-{number}.html"));
        can_write(&path)?;
        let (text, steps) = labs::html(shelf, call.settings.lang())?;
        let page = PageFile {
            file: &path,
            traces: 0,
            steps,
        };
        return write(call, &page, text, Exit::Expected);
    }
    let path = args.out.clone().unwrap_or_else(|| default_path(&args.traces[0]));
    can_write(&path)?;
    let mut exit = Exit::Expected;
    let mut all = Vec::new();
    for given in &args.traces {
        if let Some(steps) = steps::without_gaps(given)? {
            all.push(classes_data(call, args, (&steps, given))?);
            continue;
        }
        if args.kafka.is_some() {
            return Err(on_kafka::has_gaps(given));
        }
        let opened = loaded::open_window(call, given, &args.window, wire::Purpose::Explanation)?;
        all.push(trace_data(&opened)?);
        if opened.end(call) != Exit::Expected {
            exit = opened.exit();
        }
    }
    disambiguate_names(&mut all, &args.traces);
    let names: Vec<&str> = all.iter().map(|trace| trace.name.as_str()).collect();
    let title = args.title.clone().unwrap_or_else(|| names.join(", "));
    let page = PageFile {
        file: &path,
        traces: all.len(),
        steps: all.iter().map(|trace| trace.steps.len()).sum(),
    };
    // Without Korean, the page follows the browser of its reader.
    let lang = (call.settings.lang() == crate::args::Lang::Ko).then_some("ko");
    write(call, &page, traces_html(lang, title, all), exit)
}

/// Takes steps without gaps on Kafka's classes, and returns their data for the page.
fn classes_data(
    call: &mut Call<'_>,
    args: &crate::args::Report,
    (steps, given): (&Steps, &str),
) -> Result<data::Trace, CallError> {
    let window = [
        ("--from", &args.window.from),
        ("--to", &args.window.to),
        ("--record", &args.window.record),
    ];
    on_kafka::refuse(
        window
            .into_iter()
            .find_map(|(flag, value)| value.as_ref().map(|_| flag)),
    )?;
    let played = classes::play(call, (steps, given), args.kafka.as_deref(), &[], None)?.whole(given)?;
    let run = &played.played.run;
    let partition = sim_classes::stream::main_partition(run);
    Ok(observed_trace(ObservedInput {
        name: traces::stem(given),
        classes: played.classes(),
        scenario: run.setup.scenario(),
        config: run.config(),
        violated: run.violated.as_ref(),
        partition: run.config().partition_name(partition),
        stream: sim_classes::stream::stream(run, partition),
        entries: run.steps().map(sim_classes::narrate::entry).collect(),
    }))
}

/// Replays and explains a trace, and returns its data for the page.
fn trace_data(opened: &LoadedTrace) -> Result<data::Trace, CallError> {
    let replayed = opened.replayed()?;
    let causality = Causality::of(&replayed);
    let counterfactuals = CounterfactualInput {
        skipped_steps: opened.extent.as_ref().map_or(0, |extent| extent.skipped),
        other_rules: &|| alternative_rules(opened),
        fix: &|| fix(opened),
    };
    let analysis = Analysis {
        explanation: opened.explanation(&replayed, &causality),
        counterfactuals: (!opened.follows_no_promise()).then_some(counterfactuals),
        client_story: opened.story_of_clients(&replayed, &causality),
        client_requests: opened.requests(false),
    };
    let heading = opened
        .outcomes()
        .map(|all| timed::text::heading(&all, &opened.trace.scenario));
    let answer = heading.into_iter().flatten().map(label_and_text);
    Ok(data::Trace {
        answer: answer.collect(),
        timeline: sim_cluster::play::timeline(&opened.trace),
        ..explained_trace(&trace_input(opened, &replayed, &causality), analysis)
    })
}

/// Returns the cluster of a trace with the fix of its bug: that of the catalogue, or that of a known defect.
fn fix(opened: &LoadedTrace) -> Option<(String, Config)> {
    let scenario = &opened.trace.scenario;
    if opened.trace.pace() == TimeModel::Clock {
        return None;
    }
    let of_known_defect = || {
        let found = opened.built.violation_of(&opened.trace.decisions())?;
        let scenario = scenario.clone();
        Some(identify(&Case { scenario, found })?.fix())
    };
    let of_catalogue = Record::named(&scenario.name).map(|bug| bug.safeguard().into_iter().collect());
    let changes = of_catalogue
        .or_else(of_known_defect)
        .filter(|changes| !changes.is_empty())?;
    let fixed = build(&changed(scenario, &changes), Some(TimeModel::Free)).ok()?;
    let words = changes.iter().map(|(name, value)| format!("{name}={value}"));
    Some((format!("the fix ({})", joined(words, ", ")), fixed.config))
}

/// Writes a page, and prints its path and its size.
fn write(call: &mut Call<'_>, page: &PageFile<'_>, text: String, exit: Exit) -> CommandResult {
    write_page(page.file, &text)?;
    call.answer(page, exit)
}

/// Adds its folder to the name of a trace if another one has the same name.
fn disambiguate_names(all: &mut [data::Trace], paths: &[String]) {
    let names: Vec<String> = all.iter().map(|trace| trace.name.clone()).collect();
    for (trace, path) in all.iter_mut().zip(paths) {
        let folder = Path::new(path).parent().and_then(Path::file_name);
        let is_shared = names.iter().filter(|name| **name == trace.name).count() > 1;
        if let (true, Some(folder)) = (is_shared, folder) {
            trace.name = format!("{}/{}", folder.to_string_lossy(), trace.name);
        }
    }
}

/// Returns the default path: the path of the trace with `.html` as its extension.
fn default_path(given: &str) -> String {
    let folder = given.rfind(['/', '\\']).map_or("", |at| &given[..=at]);
    match traces::stem(given) {
        "-" => "trace.html".to_owned(),
        name => format!("{folder}{name}.html"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_stands_beside_its_trace() {
        assert_eq!(
            default_path("out/hw-truncation-7.trace.ron"),
            "out/hw-truncation-7.html"
        );
        assert_eq!(default_path("a.ron"), "a.html");
        assert_eq!(default_path("-"), "trace.html");
    }
}
