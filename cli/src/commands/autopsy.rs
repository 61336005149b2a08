//! `sim autopsy`: says from the files of a real cluster what has happened to its partitions.

use std::path::Path;
use std::time::Duration;

use autopsy::metrics::Server;
use autopsy::watch::{Danger, Watch};
use autopsy::world::Incident;
use autopsy::{Answer, History, Options, Verdict};
use scenarios::input::diagnostic::{Diagnostic, Kind};
use scenarios::input::quote::quoted;
use scenarios::scenario::load::to_ron;
use scenarios::trace::write_whole;
use serde::Serialize;

use super::Call;
use crate::args::Autopsy;
use crate::exit::{CallError, Ended, Exit};
use crate::output::Format;
use crate::{input, interrupt, traces};

/// Lines of each part of an answer without `--all`.
const LINES_MAX: usize = 20;
/// The interval at which a watch looks for new records.
const INTERVAL: Duration = Duration::from_millis(200);

#[derive(Serialize)]
struct Json<'a, T> {
    schema: &'static str,
    #[serde(flatten)]
    content: &'a T,
    #[serde(skip_serializing_if = "Option::is_none")]
    saved: Option<&'a Saved>,
    /// The incident as the text of a scenario, for the page.
    #[serde(skip_serializing_if = "Option::is_none")]
    scenario: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    exit: Option<u8>,
}

#[derive(Serialize)]
struct Saved {
    partition: String,
    before: String,
    scenario: String,
    trace: String,
    /// The difference between the ends of the trace and of the real incident.
    differs: Option<String>,
    /// The flags that `sim explain` needs for this trace.
    #[serde(skip)]
    question: String,
}

pub fn run(call: &mut Call<'_>, args: &Autopsy) -> Ended {
    let preset = call.settings.preset().and_then(models::rules::preset);
    if let Some(other) = preset.filter(|preset| !preset.name.starts_with("kraft-")) {
        let refusal = CallError::usage(format!("`{}` is no release with KRaft", other.name));
        return Err(refusal.help("remove --preset: the files show their release"));
    }
    let options = Options {
        preset,
        is_anonymous: args.anonymous,
    };
    if args.watch {
        return watch(call, args, &options);
    }
    let history = History::read(&args.paths, &options)?;
    let answer = Answer::of(&history);
    let exit = match answer.verdict {
        Verdict::Healthy | Verdict::Truncated => Exit::Expected,
        Verdict::Unknown => Exit::Unsettled,
        Verdict::Degraded | Verdict::Offline | Verdict::Stuck => Exit::Unexpected,
        Verdict::AtRisk | Verdict::MaybeLost | Verdict::Lost => Exit::Unexpected,
    };
    // Prints before it writes files, so that a write error does not lose the answer.
    if call.out.format == Format::Human {
        call.out
            .text(answer.text(if args.all { usize::MAX } else { LINES_MAX }));
    }
    let saved = args
        .save
        .as_deref()
        .map(|folder| save(&history, &answer, args, folder))
        .transpose()?;
    match (call.out.format, &saved) {
        (Format::Human, Some(saved)) => print_saved(call, saved),
        (Format::Human, None) => {}
        (Format::Json | Format::Jsonl, saved) => call.out.json(&Json {
            schema: "sim.autopsy/1",
            content: &answer,
            saved: saved.as_ref(),
            scenario: (Incident::of(&history, &answer, args.partition.as_deref()).ok())
                .map(|incident| to_ron(&incident.scenario)),
            exit: Some(exit.code()),
        }),
    }
    Ok(exit)
}

fn save(history: &History, answer: &Answer, args: &Autopsy, folder: &str) -> Result<Saved, CallError> {
    let incident = Incident::of(history, answer, args.partition.as_deref()).map_err(|why| match &args.partition {
        Some(name) => CallError::io(format!("the files do not show the state of a partition `{name}`")),
        None => why.into(),
    })?;
    let refused = |problem: Box<Diagnostic>| CallError::from(*problem);
    let (played, differs) = incident.play().map_err(refused)?;
    std::fs::create_dir_all(folder)
        .map_err(|why| CallError::io(format!("cannot write {folder}: {}", input::reason(&why))))?;
    let file = |name: &str| format!("{}/{name}", folder.trim_end_matches('/'));
    let (before, scenario, trace) = (file("before.ron"), file("incident.ron"), file("incident.trace.ron"));
    // The trace comes first: a folder with another incident is refused before any of its files is replaced.
    traces::save_as(&played.trace().map_err(refused)?, &trace)?;
    write_whole(Path::new(&before), &to_ron(&incident.before)).map_err(refused)?;
    write_whole(Path::new(&scenario), &to_ron(&incident.scenario)).map_err(refused)?;
    let question = match played.violation {
        Some(_) => String::new(),
        None => format!(" --why controller.{}.leader", incident.partition),
    };
    Ok(Saved {
        question,
        partition: incident.partition,
        before,
        scenario,
        trace,
        differs,
    })
}

fn print_saved(call: &mut Call<'_>, saved: &Saved) {
    let fit = saved.differs.as_deref().unwrap_or("the model reaches the same end");
    call.out.line(format_args!("\nSaved {}: {fit}.", saved.partition));
    call.out
        .line(format_args!("  events      sim run {}", quoted(&saved.scenario)));
    call.out
        .line(format_args!("  diagram     sim report {}", quoted(&saved.trace)));
    let trace = quoted(&saved.trace);
    call.out
        .line(format_args!("  cause       sim explain {trace}{}", saved.question));
    call.out
        .line(format_args!("  what if     sim branch {trace} --at label:question"));
}

/// Prints each new danger until Ctrl-C.
fn watch(call: &mut Call<'_>, args: &Autopsy, options: &Options) -> Ended {
    let (mut watch, mut dangers) = Watch::start(&args.paths, options)?;
    let bind = |address| {
        Server::bind(address).map_err(|why| CallError::io(format!("cannot listen at {address}: {}", why.kind())))
    };
    let server = args.metrics.map(bind).transpose()?;
    if let Some(server) = &server {
        call.out
            .hint(format_args!("metrics at http://{}/metrics", server.address()));
    }
    call.out.hint("watching the metadata log; Ctrl-C ends it");
    while !interrupt::asked() {
        dangers.iter().for_each(|danger| print_danger(call, danger));
        call.out.flush();
        if call.out.failure().is_some() {
            return Ok(Exit::Unusable);
        }
        match &server {
            Some(server) => server.serve(watch.history(), INTERVAL),
            None => std::thread::park_timeout(INTERVAL),
        }
        dangers = watch.poll();
    }
    Ok(Exit::Interrupted)
}

fn print_danger(call: &mut Call<'_>, danger: &Danger) {
    match call.out.format {
        Format::Human => call
            .out
            .verbatim(format_args!("{}  {}\n", danger.time, danger.sentence)),
        Format::Json | Format::Jsonl => call.out.json(&Json {
            schema: "sim.autopsy.danger/1",
            content: danger,
            saved: None,
            scenario: None,
            exit: None,
        }),
    }
}

impl From<autopsy::Error> for CallError {
    fn from(why: autopsy::Error) -> Self {
        Diagnostic::error(Kind::Io, why.to_string()).help(why.help()).into()
    }
}
