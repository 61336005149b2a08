//! `sim autopsy`: says from the files of a real cluster what has happened to its partitions.

use std::time::Duration;

use autopsy::watch::{Danger, Watch};
use autopsy::world::Incident;
use autopsy::{Answer, History, Options};
use scenarios::diagnosis::answer::Exit;
use scenarios::diagnosis::answer::text::Line;
use serde::Serialize;
use serde_json::{Value, json};
use sim_formats::scenario::load::to_ron;
use sim_text::input::diagnostic::{Diagnostic, Kind};
use sim_text::input::quote::quoted;
use sim_text::whole_file;

use super::Call;
use crate::args::Autopsy;
use crate::evidence::ClusterEvidence;
use crate::exit::{CallError, CommandResult};
use crate::metrics_server::MetricsServer;
use crate::process::interrupt;
use crate::process::output::Output;
use crate::report::{self, Report, sparse};
use crate::{evidence, example_outage, live};

/// Lines of each part of an answer without `--all`.
const LINES_MAX: usize = 20;
/// The interval at which a watch looks for new records.
const INTERVAL: Duration = Duration::from_millis(200);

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

pub fn run(call: &mut Call<'_>, args: &Autopsy) -> CommandResult {
    let preset = call.settings.preset().and_then(models::rules::preset);
    if let Some(other) = preset.filter(|preset| !preset.name.starts_with("kraft-")) {
        let refusal = CallError::usage(format!("`{}` is no release with KRaft", other.name));
        return Err(refusal.help("remove --release: the files show their release"));
    }
    let options = Options {
        preset,
        is_anonymous: args.anonymous,
    };
    if args.watch {
        return watch(call, args, &options);
    }
    let mut cluster = ClusterEvidence::default();
    let history = match live::read(&mut cluster, &args.live)? {
        Some(snapshot) => live::history(&snapshot, &args.paths, options)?,
        None => History::read(&example_outage::paths(call, &args.paths)?, &options)?,
    };
    let mut answer = Answer::of(&history);
    if cluster.doubt().is_some() {
        answer.verdict = answer.verdict.max(autopsy::Verdict::Unknown);
    }
    let exit = evidence::verdict(&answer).exit();
    let saved = args.save.as_deref().map(|folder| save(&history, &answer, args, folder));
    let saved = saved.and_then(|saved| call.out.files.named(saved));
    let examined = Examined {
        args,
        history: &history,
        answer: &answer,
        saved: saved.as_ref(),
    };
    cluster.answer(call, &examined, exit)
}

/// The answer, and the files of `--save`.
struct Examined<'a> {
    args: &'a Autopsy,
    history: &'a History,
    answer: &'a Answer,
    saved: Option<&'a Saved>,
}

impl Report for Examined<'_> {
    const SCHEMA: &'static str = "sim.autopsy/1";

    fn text(&self, out: &mut Output) {
        out.line(Line::Whole("verdict", evidence::word(self.answer)));
        out.text(self.answer.text(if self.args.all { usize::MAX } else { LINES_MAX }));
        if let Some(saved) = self.saved {
            print_saved(out, saved);
        }
    }

    /// # JSON: sim.autopsy/1
    ///
    /// The answer of `sim autopsy` (see `docs/autopsy.md`). It lists only the partitions in trouble. Times are in UTC, and `record`
    /// is an offset in the metadata log.
    ///
    /// - `saved`: The files that `--save` has written. Its key `differs` is null if the saved trace ends as the incident did.
    /// - `scenario`: The text of `incident.ron`, if the files show a partition.
    ///
    /// It also has the fields of [`Answer`].
    fn json(&self) -> Value {
        let incident = Incident::of(self.history, self.answer, self.args.partition.as_deref());
        let mut json = json!(self.answer);
        json["saved"] = json!(self.saved);
        json["scenario"] = json!(incident.ok().map(|incident| to_ron(&incident.scenario)));
        sparse(&["saved", "scenario"], json)
    }
}

fn save(history: &History, answer: &Answer, args: &Autopsy, folder: &str) -> Result<Saved, CallError> {
    let incident = Incident::of(history, answer, args.partition.as_deref()).map_err(|why| match &args.partition {
        Some(name) => CallError::io(format!("the files do not show the state of a partition `{name}`")),
        None => why.into(),
    })?;
    let (played, differs) = incident.play()?;
    let file = |name: &str| format!("{}/{name}", folder.trim_end_matches('/'));
    let (before, scenario, trace) = (file("before.ron"), file("incident.ron"), file("incident.trace.ron"));
    let files = [
        (trace.as_str().into(), played.trace()?.to_text()),
        (before.as_str().into(), to_ron(&incident.before)),
        (scenario.as_str().into(), to_ron(&incident.scenario)),
    ];
    whole_file::write_all(&files, whole_file::nothing)?;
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

fn print_saved(out: &mut Output, saved: &Saved) {
    let fit = saved.differs.as_deref().unwrap_or("the model reaches the same end");
    writeln!(out, "\nSaved {}: {fit}.", saved.partition);
    writeln!(out, "  events      sim run {}", quoted(&saved.scenario));
    writeln!(out, "  diagram     sim report {}", quoted(&saved.trace));
    let trace = quoted(&saved.trace);
    writeln!(out, "  cause       sim explain {trace}{}", saved.question);
    writeln!(out, "  what if     sim branch {trace} --at label:question");
}

/// Prints each new danger until Ctrl-C.
fn watch(call: &mut Call<'_>, args: &Autopsy, options: &Options) -> CommandResult {
    let (mut watch, mut dangers) = Watch::start(&args.paths, options)?;
    let bind = |address| {
        MetricsServer::bind(address).map_err(|why| CallError::io(format!("cannot listen at {address}: {}", why.kind())))
    };
    let server = args.metrics.map(bind).transpose()?;
    if let Some(server) = &server {
        call.out
            .hint(format_args!("metrics at http://{}/metrics", server.address()));
    }
    call.out.hint("watching the metadata log; Ctrl-C ends it");
    while !interrupt::is_requested() {
        dangers.iter().for_each(|danger| report::print(call.out, danger, None));
        call.out.flush();
        if call.out.failure().is_some() {
            return Ok(Exit::UnusableInput);
        }
        match &server {
            Some(server) => server.serve(watch.history(), INTERVAL),
            None => std::thread::park_timeout(INTERVAL),
        }
        dangers = watch.poll();
    }
    Ok(Exit::Interrupted)
}

impl Report for Danger {
    const SCHEMA: &'static str = "sim.autopsy.danger/1";

    fn text(&self, out: &mut Output) {
        out.verbatim(format_args!("{}  {}\n", self.time, self.sentence));
    }

    /// # JSON: sim.autopsy.danger/1
    ///
    /// Each warning of `sim autopsy --watch` has the fields of [`Danger`].
    fn json(&self) -> Value {
        json!(self)
    }
}

impl From<autopsy::Error> for CallError {
    fn from(why: autopsy::Error) -> Self {
        Diagnostic::error(Kind::Io, why.to_string()).help(why.help()).into()
    }
}
