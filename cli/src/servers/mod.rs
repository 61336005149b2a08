//! `sim run`, `sim replay` and `sim explore` on whole Kafka servers, and the choice between them and Kafka's single classes.

pub mod report;

use std::path::Path;

use models::config::TimeModel;
use real::Kafka;
use real::classes::{Classes, OLDEST};
use real::confirm::plan::Plan;
use real::confirm::{Confirmation, controls, findings, findings_for_servers, limits};
use real::servers::answer::Criteria;
use real::servers::saved::SavedStorms;
use real::servers::{Journal, Played, Servers, Setup, scenario_of};
use scenarios::diagnosis::answer::{Exit, Expected};
use sim_classes::untrusted::is_version;
use sim_explain::narrate::ReplayedTrace;
use sim_formats::scenario::schema::{Expectation, Scenario};
use sim_formats::trace::TraceFile;
use sim_steps::judge::OneOrder;
use sim_text::input::diagnostic::Kind;
use sim_text::input::quote::quoted;

use self::report::ServersReport;
use crate::call::Call;
use crate::exit::{CallError, CommandResult};
use crate::file_kind::File;
use crate::named_runs::embedded;
use crate::process::interrupt;
use crate::{classes, input, loaded, plans, steps, traces};

/// The start of the comment that names the release and the seed of a saved script, or of saved storms without a header.
pub const ORIGIN: &str = "// Whole servers of Kafka ";

/// The arguments that `sim run` and `sim replay` have in common.
pub struct Request<'a> {
    pub given: &'a str,
    pub kafka: &'a str,
    /// Whether `--servers` asks for whole servers.
    pub is_asked: bool,
    pub seed: u64,
    pub log: Option<&'a str>,
    /// A flag of the command that whole servers lack.
    pub other_flag: Option<&'static str>,
}

/// Returns true if Kafka's single classes cannot run a scenario on a release.
pub fn is_needed(call: &mut Call<'_>, scenario: &Scenario, kafka: &Kafka) -> bool {
    classes::setup(call, scenario, kafka).is_err() || kafka.release() < OLDEST
}

impl Request<'_> {
    /// Plays an input that only whole servers take: storms, a plan, a finding without a trace, or a script beside the clients of a search.
    /// Returns `None` for any other.
    pub fn try_plan(&self, call: &mut Call<'_>) -> Option<CommandResult> {
        call.out.is_for_servers = self.is_asked;
        if let Some(saved) = file(self.given).and_then(|text| input::storms(self.given, &text)) {
            return Some(saved.and_then(|saved| self.storms(call, &saved)));
        }
        if let Some(scenario) = file(self.given).and_then(|text| input::script_for_servers(self.given, &text)) {
            return Some(self.saved_search(call, scenario));
        }
        let is_plan = match file(self.given) {
            Some(text) => {
                Plan::is_one(&text) || self.is_asked && matches!(steps::without_gaps(self.given), Ok(Some(_)))
            }
            None => {
                let is_taken = embedded(self.given).is_some() || input::built_in(self.given).is_some();
                is_finding(self.given) && (self.is_asked || !is_taken)
            }
        };
        is_plan.then(|| self.stored_plan(call))
    }

    /// Plays a scenario that `sim replay` has got, such as one that a search has saved.
    pub fn try_saved(&self, call: &mut Call<'_>) -> Option<CommandResult> {
        file(self.given).filter(|text| File::of(text) == Some(File::Scenario))?;
        let scenario = input::scenario(self.given, &call.settings, |_| Ok(()), call.out);
        Some(scenario.and_then(|scenario| self.script(call, &scenario, false)))
    }

    /// Plays a trace of the model, unless Kafka's single classes can follow it. `test` is the file of steps that judges it.
    pub fn try_trace(
        &self,
        call: &mut Call<'_>,
        trace: &TraceFile,
        test: Option<&steps::Test>,
    ) -> Result<Option<Exit>, CallError> {
        let fits = trace.pace() != TimeModel::Clock
            && sim_classes::setup::Setup::without_switches(&trace.scenario, Classes::fixable()).is_ok();
        if fits && !self.is_asked && classes::find(call, self.kafka)?.release() >= OLDEST {
            return Ok(None);
        }
        if is_finding(self.given) {
            return self.stored_plan(call).map(Some);
        }
        let opened = loaded::repeat_with_notes(call, trace.clone(), self.given)?.whole()?;
        let replayed = opened.replayed()?;
        if let Some(test) = test {
            let kafka = self.find(call)?;
            let report = self.judge(&start(call, &kafka, self.log)?, test, &replayed);
            if interrupt::is_requested() {
                return Ok(Some(Exit::Interrupted));
            }
            return self.answer(call, report?).map(Some);
        }
        if let Ok(plan) = Plan::of(trace, &replayed) {
            return self.plan(call, &plan).map(Some);
        }
        let obstacle = match Plan::with_zookeeper(trace, &replayed) {
            Ok(plan) => match self.confirm(call, &plan)? {
                None => return Ok(Some(Exit::Interrupted)),
                Some((Confirmation::NotForced(at) | Confirmation::Disturbed(at), _)) => at,
                Some((result, journal)) => {
                    return self
                        .answer(call, ServersReport::of_plan(&plan, &result, journal))
                        .map(Some);
                }
            },
            Err(obstacle) => obstacle,
        };
        if obstacle.step > 0 {
            let (step, why) = (obstacle.step, obstacle.why);
            call.out.hint(format!(
                "Kafka gets only the writes, commands and faults, because step {step} cannot be forced: {why}"
            ));
        }
        let mut scenario = scenario_of(&trace.scenario, &replayed)?;
        let violated = trace.header.violated.as_ref();
        scenario.expect = violated.map_or(Expectation::Holds, |violated| {
            Expectation::Violates(violated.property.clone())
        });
        self.script(call, &scenario, true).map(Some)
    }

    fn judge(
        &self,
        servers: &Servers,
        test: &steps::Test,
        run: &ReplayedTrace<'_>,
    ) -> Result<ServersReport, CallError> {
        let steps::Test { steps, played } = test;
        let is_decided = |order: &OneOrder| order.verdict != sim_steps::Verdict::Inconclusive;
        // Kafka first gets only what the lines name. Messages are held only if its own order does not decide the file.
        let unforced = servers.play_steps(steps, played, run, self.seed);
        if !unforced.as_ref().is_ok_and(|(order, _)| is_decided(order))
            && !interrupt::is_requested()
            && let Some((order, journal)) = servers.force_steps(steps, played, run, self.seed)?
        {
            return Ok(ServersReport::of_steps(&order, journal, None));
        }
        let (order, script) = unforced?;
        let journal = script.journal.clone();
        Ok(ServersReport::of_steps(&order, journal, Some(script)))
    }

    /// Plays the script of a scenario, which may stand for a trace.
    pub fn script(&self, call: &mut Call<'_>, scenario: &Scenario, is_of_trace: bool) -> CommandResult {
        let kafka = self.find(call)?;
        let setup = Setup::new(scenario, &kafka)?;
        let setup = if is_of_trace { setup } else { setup.for_timing() };
        let played = start(call, &kafka, self.log)?.play(&setup, &scenario.script, self.seed);
        if interrupt::is_requested() {
            return Ok(Exit::Interrupted);
        }
        let mut played = played?;
        if is_of_trace && played.outcomes.is_empty() {
            played
                .unchecked
                .push("the order of the trace's messages, which was not forced".to_owned());
        }
        self.answer(call, report_of(scenario, played))
    }

    /// Plays a script beside the clients of a search with the changes of the command line, which are validated without its script.
    fn saved_search(&self, call: &mut Call<'_>, mut scenario: Scenario) -> CommandResult {
        let script = std::mem::take(&mut scenario.script);
        let changed = input::apply_overrides(scenario, self.given, &call.settings, |_| Ok(()), call.out)?;
        self.script(call, &Scenario { script, ..changed }, false)
    }

    fn storms(&self, call: &mut Call<'_>, saved: &SavedStorms) -> CommandResult {
        let scenario = saved.scenario.clone();
        let scenario = input::apply_overrides(scenario, self.given, &call.settings, |_| Ok(()), call.out)?;
        let kafka = self.find(call)?;
        let setup = Setup::new(&scenario, &kafka)?;
        let played = start(call, &kafka, self.log)?.replay(&setup, saved, self.seed);
        if interrupt::is_requested() {
            return Ok(Exit::Interrupted);
        }
        let played = played?;
        let reproduction = saved.compare(&played);
        let mut report = report_of(&scenario, played);
        if let Some(note) = self.difference_from_saved(call, &kafka) {
            report.rows.push(("note", note));
        } else {
            report.add_reproduction(reproduction);
        }
        self.answer(call, report)
    }

    /// Returns why this replay need not be the run in the file.
    fn difference_from_saved(&self, call: &Call<'_>, kafka: &Kafka) -> Option<String> {
        let Some((release, seed)) = origin(self.given) else {
            return Some(format!("the file names no seed, so this run has seed {}", self.seed));
        };
        let is_same_release = is_version(self.kafka) && release.as_deref() == Some(kafka.version());
        // Kafka takes further locks to build the lines of these levels.
        let is_verbose = self
            .log
            .is_some_and(|level| ["debug", "trace"].contains(&level.to_lowercase().as_str()));
        let differences = [
            (!is_same_release, "other jars".to_owned()),
            (seed != self.seed, format!("seed {} instead of {seed}", self.seed)),
            (!call.settings.overrides.is_empty(), "other settings".to_owned()),
            (is_verbose, "a more detailed log".to_owned()),
        ];
        let (_, first) = differences.into_iter().find(|(applies, _)| *applies)?;
        Some(format!("this replay has {first}, so it can differ from the saved run"))
    }

    fn stored_plan(&self, call: &mut Call<'_>) -> CommandResult {
        let mut stored = findings_for_servers().chain(controls());
        if let Some((_, text)) = stored.find(|(name, _)| *name == self.given && is_finding(self.given)) {
            return self.plan(call, &Plan::parse(text)?);
        }
        let plan = plans::plan(call, self.given, Some(self.kafka))?.map_err(|obstacle| {
            CallError::io(format!(
                "real Kafka servers cannot force step {} ({}): {}",
                obstacle.step, obstacle.title, obstacle.why
            ))
        })?;
        self.plan(call, &plan)
    }

    fn plan(&self, call: &mut Call<'_>, plan: &Plan) -> CommandResult {
        let Some((confirmation, journal)) = self.confirm(call, plan)? else {
            return Ok(Exit::Interrupted);
        };
        self.answer(call, ServersReport::of_plan(plan, &confirmation, journal))
    }

    /// Returns `None` if the user interrupts.
    fn confirm(&self, call: &mut Call<'_>, plan: &Plan) -> Result<Option<(Confirmation, Journal)>, CallError> {
        let kafka = self.find(call)?;
        plan.check_release(&kafka)?;
        let played = start(call, &kafka, self.log)?.confirm(plan, self.seed);
        if interrupt::is_requested() {
            return Ok(None);
        }
        Ok(Some(played?))
    }

    fn answer(&self, call: &mut Call<'_>, mut report: ServersReport) -> CommandResult {
        let is_stored = is_finding(self.given) || file(self.given).is_some();
        if self.log.is_none() && call.settings.overrides.is_empty() && is_stored {
            report.rows.push((
                "log",
                format!("{} --log", replay_command(self.given, self.kafka, self.seed)),
            ));
        }
        call.answer(&report, report.exit)
    }

    fn find(&self, call: &mut Call<'_>) -> Result<Kafka, CallError> {
        refuse(self.other_flag)?;
        classes::find_for(call, self.kafka, true)
    }
}

fn report_of(scenario: &Scenario, played: Played) -> ServersReport {
    let criteria = Criteria::new(scenario, &Expected::of(scenario, None, None));
    let answer = criteria.answer(&played);
    ServersReport::of_script(played, &answer, &criteria)
}

/// Returns the text of a file. A pipe cannot be read a second time, and whoever reads a bad file next reports it.
fn file(given: &str) -> Option<String> {
    Path::new(given)
        .is_file()
        .then(|| input::text(given, Kind::Trace, traces::BYTES_MAX).ok())?
}

/// Returns the release and the seed of a file that a search has saved. Any other word than a version could name a folder of jars that
/// came with the file.
pub fn origin(given: &str) -> Option<(Option<String>, u64)> {
    let text = file(given)?;
    let header = input::storms(given, &text).and_then(Result::ok);
    let in_comment = || {
        let comment = text.lines().find_map(|line| line.trim().strip_prefix(ORIGIN))?;
        let (kafka, seed) = comment.split_once(", seed ")?;
        Some((kafka.to_owned(), seed.parse().ok()?))
    };
    let (kafka, seed) = header
        .and_then(|saved| saved.kafka.zip(saved.seed))
        .or_else(in_comment)?;
    Some((is_version(&kafka).then_some(kafka), seed))
}

/// Returns the command that plays a finding on whole servers, if it has a stored plan or trace for them.
pub fn command_of_finding(given: &str, kafka: &str) -> Option<String> {
    is_finding(given).then(|| replay_command(given, kafka, 0))
}

fn is_finding(given: &str) -> bool {
    let mut stored = findings()
        .chain(findings_for_servers())
        .chain(limits())
        .chain(controls());
    !Path::new(given).is_file() && stored.any(|(name, _)| name == given)
}

pub fn start(call: &mut Call<'_>, kafka: &Kafka, log: Option<&str>) -> Result<Servers, CallError> {
    // Kafka gets each setting, whether or not the model has it.
    call.out.gaps.clear();
    call.out.later_rules = None;
    let mut servers = Servers::start(kafka, interrupt::is_requested, &mut |line| call.out.hint(line))?;
    servers.log_level = log.map(str::to_owned);
    Ok(servers)
}

pub fn refuse(flag: Option<&str>) -> Result<(), CallError> {
    flag.map_or(Ok(()), |flag| {
        Err(CallError::usage(format!("{flag} does not work on real Kafka servers")).help(format!("remove {flag}")))
    })
}

pub fn replay_command(given: &str, kafka: &str, seed: u64) -> String {
    let seed = if seed == 0 {
        String::new()
    } else {
        format!(" --seed {seed}")
    };
    format!("sim replay {} --kafka {} --servers{seed}", quoted(given), quoted(kafka))
}
