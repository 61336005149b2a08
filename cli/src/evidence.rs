//! Lets the commands for tables take the files of `sim autopsy`: a folder, a metadata log, or a log of a process.

use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};

use autopsy::world::{Moment, table};
use autopsy::{Answer, Error, History, Options, Verdict};
use serde_json::{Value, json};
use sim_args::{PlanVerb, Verb};

use crate::exit::{CallError, Exit};
use crate::output::Output;
use crate::report::Report;
use crate::settings::Settings;

/// Lines of each part of an answer in the place of a plan or an audit.
const LINES_MAX: usize = 20;

/// The histories that were read, by their paths. A command opens its input several times.
static READ: Mutex<Vec<(String, Arc<History>)>> = Mutex::new(Vec::new());

fn history(given: &str) -> Result<Option<Arc<History>>, Error> {
    let mut read = READ.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((_, history)) = read.iter().find(|(path, _)| path == given) {
        return Ok(Some(Arc::clone(history)));
    }
    // A folder does not hide the built-in scenario of its name.
    if scenarios::builtin::find(given).is_some() || !autopsy::is_history(Path::new(given)) {
        return Ok(None);
    }
    let history = Arc::new(History::read(&[given.into()], &Options::default())?);
    if !history.has_logs() {
        return Ok(None);
    }
    read.push((given.to_owned(), Arc::clone(&history)));
    Ok(Some(history))
}

/// Returns the table of topics that such files show, or `None` for any other input.
pub fn topics(given: &str, moment: Moment) -> Result<Option<String>, CallError> {
    match history(given) {
        Ok(history) => Ok(history.and_then(|history| table(&history, moment).ok())),
        Err(why @ Error::TwoClusters(..)) => Err(why.into()),
        // The reader of tables has its own words for such input.
        Err(_) => Ok(None),
    }
}

/// Makes the release of such files the preset of the command, unless the user has named one.
pub fn adopt_release(verb: &Verb, settings: &mut Settings) {
    let inputs = match verb {
        Verb::Audit(args) => vec![&args.layout],
        Verb::Whence(args) => vec![&args.before],
        Verb::Plan(plan) => match &plan.verb {
            PlanVerb::Restart(args) => vec![&args.layout],
            PlanVerb::Recover(args) => vec![&args.layout],
        },
        Verb::New(args) => args.from.iter().collect(),
        Verb::Page(args) => args.scenario.iter().collect(),
        Verb::Serve(args) => args.scenario.iter().collect(),
        _ => return,
    };
    if settings.preset().is_none() {
        let preset = inputs.iter().find_map(|given| history(given).ok()??.preset());
        settings.flag("preset", preset.map(str::to_owned));
    }
}

/// Returns the answer of `sim autopsy` for the files at `given`, or else for the table that was read from there.
pub fn answer(given: &str, text: Option<&str>, settings: &Settings) -> Result<Option<Answer>, CallError> {
    if let Ok(Some(history)) = history(given) {
        return Ok(Some(Answer::of(&history)));
    }
    let options = Options {
        preset: settings.preset().and_then(models::rules::preset),
        ..Options::default()
    };
    let history = text.map(|text| History::of_table(given, text, &options)).transpose()?;
    Ok(history.as_ref().map(Answer::of))
}

/// Returns the exit code of an answer. A table alone is a question about the present, so its lack of a past is no failure.
pub fn exit(answer: &Answer) -> Exit {
    match answer.verdict {
        Verdict::Healthy | Verdict::Truncated => Exit::Expected,
        Verdict::Unknown if answer.is_sound_snapshot => Exit::Expected,
        Verdict::Unknown => Exit::Inconclusive,
        Verdict::Degraded | Verdict::Offline | Verdict::Stuck => Exit::Unexpected,
        Verdict::AtRisk | Verdict::MaybeLost | Verdict::Lost => Exit::Unexpected,
    }
}

/// The answer of `sim autopsy`, where it overrules what a command has made of the leaders and ISRs alone.
pub struct Obstacle {
    reason: &'static str,
    pub answer: Answer,
}

impl Obstacle {
    /// Returns the obstacle that `find` sees in an answer.
    pub fn of(answer: Option<Answer>, find: fn(&Answer) -> Option<&'static str>) -> Option<Self> {
        let answer = answer?;
        find(&answer).map(|reason| Self { reason, answer })
    }

    /// Returns the obstacle to restarts in the files at `given`. The rows of a table alone have none.
    pub fn to_restarts(given: &str, settings: &Settings) -> Result<Option<Self>, CallError> {
        Ok(Self::of(answer(given, None, settings)?, Answer::obstacle))
    }
}

/// A report whose text gives way to an obstacle. Its JSON keeps its keys, and gets the key `obstacle`.
pub struct Overruled<'r, R>(pub &'r R, pub Option<Obstacle>);

impl<R> Overruled<'_, R> {
    /// Returns the exit code. `otherwise` is that of the report.
    pub fn exit(&self, otherwise: Exit) -> Exit {
        match self.1.as_ref().map(|obstacle| exit(&obstacle.answer)) {
            Some(Exit::Expected) => Exit::Inconclusive,
            Some(exit) => exit,
            None => otherwise,
        }
    }
}

impl<R: Report> Report for Overruled<'_, R> {
    const SCHEMA: &'static str = R::SCHEMA;

    fn text(&self, out: &mut Output) {
        let Some(Obstacle { reason, answer }) = &self.1 else {
            return self.0.text(out);
        };
        writeln!(out, "This is the answer of `sim autopsy`, because {reason}.\n");
        out.text(answer.text(LINES_MAX));
    }

    fn json(&self) -> Value {
        let mut json = self.0.json();
        if let Some(Obstacle { reason, answer }) = &self.1 {
            json["obstacle"] = json!({ "reason": reason, "autopsy": answer });
        }
        json
    }
}
