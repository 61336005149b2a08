//! Lets the commands for tables take the files of `sim autopsy`: a folder, a metadata log, or a log of a process.

use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};

use autopsy::world::{Moment, table};
use autopsy::{Answer, Error, History, Options};
use checker::properties::Harm;
use scenarios::diagnosis::answer::text::Line;
use scenarios::diagnosis::answer::{Exit, Verdict};
use serde_json::{Value, json};
use sim_live::Gap;
use sim_text::input::quote::quoted;

use crate::args::{PlanVerb, Verb};
use crate::call::Call;
use crate::exit::{CallError, CommandResult};
use crate::process::output::Output;
use crate::report::{Report, each};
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
    // A folder hides an example with its name, but no other built-in scenario.
    let is_built_in =
        scenarios::builtin::find(given).is_some_and(|found| !scenarios::builtin::EXAMPLES.contains(found));
    if is_built_in || !autopsy::is_history(Path::new(given)) {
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
        Ok(None) => Ok(None),
        Ok(Some(history)) => match table(&history, moment) {
            Err(why) if !Answer::of(&history).cluster.is_empty() => {
                Err(CallError::io(why.to_string()).help(format!("`sim autopsy {}` names the trouble", quoted(given))))
            }
            table => Ok(table.ok()),
        },
        Err(why @ Error::TwoClusters(..)) => Err(why.into()),
        // The reader of tables has its own words for such input.
        Err(_) => Ok(None),
    }
}

fn inputs(verb: &Verb) -> Vec<&String> {
    match verb {
        Verb::Audit(args) => vec![&args.layout],
        Verb::Whence(args) => vec![&args.before],
        Verb::Plan(plan) => match &plan.verb {
            PlanVerb::Restart(args) => vec![&args.layout],
            PlanVerb::Recover(args) => vec![&args.layout],
            PlanVerb::Upgrade(_) | PlanVerb::Migration(_) => Vec::new(),
        },
        Verb::New(args) => args.from.iter().collect(),
        Verb::Page(args) => args.scenario.iter().collect(),
        Verb::Serve(args) => args.scenario.iter().collect(),
        _ => Vec::new(),
    }
}

/// Gives the command the release of such files, and ELR as their cluster has it, unless the user has named a preset.
pub fn adopt_release(verb: &Verb, settings: &mut Settings) {
    if settings.preset().is_some() {
        return;
    }
    let shown = inputs(verb).iter().find_map(|given| {
        let history = history(given).ok()??;
        Some((models::rules::preset(history.preset()?)?, history.rules()))
    });
    let Some((preset, rules)) = shown else { return };
    settings.flag("preset", Some(preset.name.to_owned()));
    if rules.features.elr != preset.features.elr {
        // It stands first, so that the user's `--set` wins.
        let value = if rules.has_elr() { "on" } else { "off" };
        settings.overrides.insert(0, format!("elr={value}"));
    }
}

/// What the advisers know about a user's cluster beyond its tables.
#[derive(Default)]
pub struct ClusterEvidence {
    /// The parts that a running cluster has not sent. `None` if the input is no such cluster.
    pub unreported: Option<Vec<Gap>>,
    /// The answer of `sim autopsy` for the same input.
    pub autopsy: Option<Answer>,
}

impl ClusterEvidence {
    /// Returns what an input shows, if it is such files.
    pub fn of(given: &str) -> Self {
        Self {
            unreported: None,
            autopsy: history(given).ok().flatten().map(|history| Answer::of(&history)),
        }
    }

    /// Says why these files, or this running cluster, allow no all-clear.
    pub fn doubt(&self) -> Option<&'static str> {
        if self.unreported.as_ref().is_some_and(|gaps| !gaps.is_empty()) {
            return Some("the cluster has not reported all that this answer needs");
        }
        let is_quorum_unknown = self.autopsy.as_ref().is_some_and(Answer::is_quorum_unknown);
        is_quorum_unknown.then_some("the files do not show whether the quorum works")
    }

    /// Like [`Call::answer`], with the parts that a running cluster has not sent.
    pub fn answer(&self, call: &mut Call<'_>, report: &impl Report, exit: Exit) -> CommandResult {
        match &self.unreported {
            Some(gaps) => call.answer(&WithGaps(gaps, report), exit),
            None => call.answer(report, exit),
        }
    }

    /// Like [`Self::answer`], unless `obstacle` finds a reason in the answer of `sim autopsy` why the report would mislead.
    pub fn advise(
        &self,
        call: &mut Call<'_>,
        report: &impl Report,
        exit: Exit,
        obstacle: fn(&Answer) -> Option<&'static str>,
    ) -> CommandResult {
        let autopsy = match &self.autopsy {
            Some(autopsy) if exit != Exit::Interrupted => autopsy,
            _ => return self.answer(call, report, exit),
        };
        call.out.gaps.extend(autopsy.not_modelled.iter().cloned());
        match (obstacle(autopsy), autopsy.caveat()) {
            (Some(reason), _) => {
                let overruled = Overruled(report, reason, autopsy);
                self.answer(call, &overruled, overruled.ruling().exit())
            }
            (None, Some(caveat)) => self.answer(call, &WithCaveat(report, caveat), exit),
            (None, None) => self.answer(call, report, exit),
        }
    }
}

/// Returns the verdict of an autopsy in the words that all commands share.
pub fn verdict(answer: &Answer) -> Verdict {
    use autopsy::Verdict as Found;
    match answer.verdict {
        Found::Healthy | Found::HealthyNow | Found::Truncated => Verdict::Healthy,
        Found::Unknown => Verdict::Inconclusive,
        Found::Degraded => Verdict::Degraded,
        Found::Offline => Verdict::Outage,
        Found::Stuck => Verdict::Harm(Harm::Stuck),
        Found::AtRisk => Verdict::NotSafe,
        Found::MaybeLost | Found::Lost => Verdict::Harm(Harm::Lost),
    }
}

/// Returns the verdict of an autopsy as its JSON has it, such as `at-risk`.
pub fn word(answer: &Answer) -> String {
    json!(answer.verdict).as_str().unwrap_or_default().to_owned()
}

/// An answer about a running cluster.
struct WithGaps<'a, R>(&'a [Gap], &'a R);

impl<R: Report> Report for WithGaps<'_, R> {
    const SCHEMA: &'static str = R::SCHEMA;

    fn verdict(&self) -> Option<Verdict> {
        self.1.verdict()
    }

    fn text(&self, out: &mut Output) {
        self.0.iter().for_each(|gap| out.line(gap));
        if !self.0.is_empty() {
            out.line("The answer below rests on the other parts alone, and these gaps can change it.");
            out.line("");
        }
        self.1.text(out);
    }

    /// # JSON: Limits of a result
    ///
    /// - `gaps`: A running cluster did not report a `part`: `quorum`, `topics`, `topic-settings`, `reassignments` or
    ///   `broker-settings`. Each has a `subject`, a `reason`, and the `command` of Kafka that asks for it.
    fn json(&self) -> Value {
        let mut json = self.1.json();
        json["gaps"] = each(
            self.0,
            |Gap { part, subject, reason }| json!({ "part": part.name(), "subject": subject, "reason": reason, "command": part.command() }),
        );
        json
    }
}

/// A report of an adviser, with the reason why the answer of `sim autopsy` overrules it. The JSON keeps its keys.
struct Overruled<'a, R>(&'a R, &'static str, &'a Answer);

impl<R> Overruled<'_, R> {
    /// An obstacle is no all-clear, even if the autopsy finds no damage.
    fn ruling(&self) -> Verdict {
        match verdict(self.2) {
            Verdict::Healthy => Verdict::Inconclusive,
            other => other,
        }
    }
}

impl<R: Report> Report for Overruled<'_, R> {
    const SCHEMA: &'static str = R::SCHEMA;

    fn verdict(&self) -> Option<Verdict> {
        Some(self.ruling())
    }

    fn text(&self, out: &mut Output) {
        let reason = format!(
            "{}: this is the answer of `sim autopsy`, because {}",
            self.ruling(),
            self.1
        );
        out.line(Line::Whole("verdict", reason));
        out.line("");
        // The command has named the settings that are not modelled already.
        let mut answer = self.2.clone();
        answer.not_modelled.clear();
        out.text(answer.text(LINES_MAX));
    }

    /// # JSON: Limits of a result
    ///
    /// - `obstacle`: An audit or a plan is overruled by the enclosed `autopsy`, for this `reason`. The other keys then consider only
    ///   leaders and ISRs.
    fn json(&self) -> Value {
        let mut json = self.0.json();
        json["obstacle"] = json!({ "reason": self.1, "autopsy": self.2 });
        json
    }
}

/// A report of an adviser that begins with a question which the files leave open.
struct WithCaveat<'a, R>(&'a R, String);

impl<R: Report> Report for WithCaveat<'_, R> {
    const SCHEMA: &'static str = R::SCHEMA;

    fn verdict(&self) -> Option<Verdict> {
        self.0.verdict()
    }

    fn text(&self, out: &mut Output) {
        out.line(&self.1);
        self.0.text(out);
    }

    /// # JSON: Limits of a result
    ///
    /// - `caveat`: The logs do not show a quorum with all its voters.
    fn json(&self) -> Value {
        let mut json = self.0.json();
        json["caveat"] = json!(self.1);
        json
    }
}
