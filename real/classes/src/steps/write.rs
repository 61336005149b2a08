//! Writes a run as a file that stands alone: its header has the release, the fixes and the whole cluster.

use std::fmt::Write;

use checker::watch::Violation;
use models::config::ClientKind;
use models::terms::ids::ClientId;
use scenarios::diagnosis::answer::STEP_ENDS;
use sim_formats::scenario::load::to_ron;
use sim_formats::scenario::schema::{Expectation, Scenario};
use sim_steps::{EXACT_LINES_MAX, Steps, Verdict};

use super::play::{play, scenario_of, setup_of};
use crate::action::Action;
use crate::exceptions::class_of;
use crate::finding::Finding;
use crate::harness::Harness;
use crate::narrate::remark;
use crate::observed::ObservedRun;
use crate::run::{History, Run};
use crate::sentence::sentence;
use crate::setup::Setup;
use crate::{Error, FailedRun, FailureKind};

/// The text of a file, with the run that it describes.
pub struct Written {
    pub text: String,
    pub run: ObservedRun,
}

/// Returns the file for a finding on the classes of this version.
///
/// # Errors
/// If the JVM fails.
pub fn write(finding: &Finding, version: &str, harness: &mut Harness) -> Result<Written, Error> {
    let setup = &finding.setup;
    let mut run = Run::start(setup, harness)?;
    let mut draft = Draft::new(&run);
    for action in &finding.history.actions {
        draft.take(&mut run, action)?;
    }
    let reason = &finding.violation.failure.reason;
    let expectation = match finding.exception().map(class_of) {
        Some(class) => format!("Kafka throws {class}"),
        None => format!("{} is violated", finding.violation.property),
    };
    let title = finding
        .known
        .map(|known| format!("# {}: {}\n", known.name, known.title));
    let file = |scenario: &Scenario| {
        let (title, header) = (title.as_deref().unwrap_or_default(), header(version, setup, scenario));
        format!("{title}{header}\n{}expect: {expectation}\n# {reason}\n", draft.lines)
    };
    let texts = [reduced(setup, run.history()), bare(setup.scenario())].map(|scenario| file(&scenario));
    // Some properties apply only to a scenario with certain faults or clients, so the shorter file has to show that it is enough.
    for text in &texts {
        let is_same = |run: &ObservedRun| finding.exception().is_some() || run.violated == draft.observed.violated;
        if let Some(run) = confirmed(text, setup, harness)?.filter(is_same) {
            return Ok(Written {
                text: text.clone(),
                run,
            });
        }
    }
    let [_, text] = texts;
    Ok(Written {
        text,
        run: draft.observed,
    })
}

/// The steps of a run whose JVM has failed, after another JVM has taken them.
pub struct Repeated {
    /// The file with these steps.
    pub text: String,
    /// It is there if the last of them has failed again.
    pub finding: Option<Finding>,
}

/// Takes the steps of a run again whose last step has had no response. `number` is that of the run.
///
/// # Errors
/// If the JVM fails for another reason than a step.
pub fn repeat(failed: &FailedRun, number: u64, version: &str, harness: &mut Harness) -> Result<Repeated, Error> {
    let fixable: Vec<&str> = failed.fixes.iter().map(String::as_str).collect();
    let settings = failed.actions.iter().filter_map(|action| match action {
        Action::Set(setting) => Some(setting.clone()),
        _ => None,
    });
    let setup = Setup::new(&failed.scenario, &fixable)?
        .with_fixes(failed.fixes.clone())
        .with_settings(settings);
    let mut run = Run::start(&setup, harness)?;
    let mut draft = Draft::new(&run);
    let mut violation = None;
    for action in failed.actions.iter().cloned().filter_map(Action::offered_by_search) {
        let line = sentence(&action, setup.config(), run.cluster(), &[]);
        match run.cost(&action).map(|_| draft.take(&mut run, &action)) {
            None | Some(Ok(())) => {}
            Some(Err(Error::Jvm(failure, _))) if failure.is_of_step() => {
                let effect = match failure.kind {
                    FailureKind::Crash => format!("throw {}", failure.reason),
                    _ => "hang".to_owned(),
                };
                let reason = format!("the step \"{line}\" never ends: {}", Error::Jvm(failure, None));
                let _ = writeln!(
                    draft.lines,
                    "{}. {line}\nexpect: a step is endless\n# {reason}",
                    draft.count + 1
                );
                violation = Some(Violation {
                    property: STEP_ENDS,
                    failure: sim_core::Failure::new(effect, reason),
                });
                break;
            }
            Some(Err(error)) => return Err(error),
        }
    }
    let mut history = run.into_history();
    history.violation = violation;
    Ok(Repeated {
        text: format!("{}\n{}", header(version, &setup, &bare(setup.scenario())), draft.lines),
        finding: Finding::of(&setup, &history, number),
    })
}

/// Returns the file for a run without faults, in which each producer writes its records, and then each consumer reads once.
///
/// # Errors
/// If the JVM fails.
pub fn without_faults(setup: &Setup, version: &str, harness: &mut Harness) -> Result<String, Error> {
    let mut run = Run::start(setup, harness)?;
    let mut draft = Draft::new(&run);
    draft.take(&mut run, &Action::Settle)?;
    let mut clients: Vec<ClientId> = setup.config().client_ids().collect();
    clients.sort_by_key(|id| run.batch_of(*id).is_none());
    for client in clients {
        let is_own = |send: &Action| matches!(send, Action::Send(id, _) if *id == client);
        while let Some(send) = run.sends().into_iter().find(is_own) {
            if draft.count + 2 > EXACT_LINES_MAX {
                return Err(Error::Unsupported(vec![format!(
                    "more than {} requests of clients",
                    draft.count / 2
                )]));
            }
            draft.take(&mut run, &send)?;
            draft.take(&mut run, &Action::Settle)?;
            if run.batch_of(client).is_none() {
                break;
            }
        }
    }
    Ok(format!(
        "{}\n{}",
        header(version, setup, &bare(setup.scenario())),
        draft.lines
    ))
}

/// The numbered lines so far.
struct Draft {
    observed: ObservedRun,
    lines: String,
    count: usize,
}

impl Draft {
    fn new(run: &Run<'_>) -> Self {
        Self {
            observed: ObservedRun::new(run),
            lines: String::new(),
            count: 0,
        }
    }

    fn take(&mut self, run: &mut Run<'_>, action: &Action) -> Result<(), Error> {
        if !self.observed.take(run, action)? {
            return Err(Error::NotDeterministic);
        }
        let line = match self
            .observed
            .step(self.observed.last())
            .filter(|_| *action != Action::Settle)
        {
            Some(step) => step.line() + &remark(step).map(|text| format!(" ({text})")).unwrap_or_default(),
            None => sentence(action, run.setup().config(), run.cluster(), &[]),
        };
        self.count += 1;
        let _ = writeln!(self.lines, "{}. {line}", self.count);
        Ok(())
    }
}

fn header(version: &str, setup: &Setup, scenario: &Scenario) -> String {
    let fixes = setup.fixes().iter().map(|name| format!(", with the fix of {name}"));
    let (fixes, scenario) = (fixes.collect::<String>(), to_ron(scenario));
    // The default of this field is written, too, and would seem to contradict the last line.
    let scenario = scenario.replace("\n    expect: Holds,", "");
    format!(
        "the classes of Kafka {version}{fixes}\nscenario {}\n",
        scenario.trim_end()
    )
}

/// Returns the run of a file if it meets its expectation.
fn confirmed(text: &str, setup: &Setup, harness: &mut Harness) -> Result<Option<ObservedRun>, Error> {
    let Ok(steps) = Steps::parse("-", text, &|_| None) else {
        return Ok(None);
    };
    let fixable: Vec<&str> = setup.fixes().iter().map(String::as_str).collect();
    let Ok(own) = Setup::new(&scenario_of(&steps, &steps.scenario), &fixable) else {
        return Ok(None);
    };
    let played = play(&steps, &setup_of(&steps, &own), harness)?;
    Ok((played.verdict == Verdict::AsExpected).then_some(played.run))
}

/// Returns a scenario without the fields that are about a search.
pub(super) fn bare(scenario: &Scenario) -> Scenario {
    Scenario {
        about: None,
        witnesses: Vec::new(),
        expect: Expectation::default(),
        ..scenario.clone()
    }
}

/// Returns the scenario with only the faults, commands and clients that some steps use.
fn reduced(setup: &Setup, history: &History) -> Scenario {
    let (config, mut scenario) = (setup.config(), bare(setup.scenario()));
    scenario.properties.clear();
    scenario.faults = history.faults(setup);
    let actions = &history.actions;
    let is_used = |id: ClientId| {
        actions
            .iter()
            .any(|action| matches!(action, Action::Send(own, _) if *own == id))
    };
    let is_producer = |id: ClientId| matches!(config.clients[usize::from(id.0)].kind, ClientKind::Producer(_));
    // Records are numbered through all producers, so an idle one stays if a later one writes.
    let last_writer = config.client_ids().filter(|id| is_producer(*id) && is_used(*id)).last();
    let idle = config
        .client_ids()
        .filter(|id| !(is_used(*id) || is_producer(*id) && Some(*id) < last_writer));
    let idle: Vec<&str> = idle.map(|id| config.clients[usize::from(id.0)].name.as_str()).collect();
    scenario.clients.retain(|client| !idle.contains(&client.id()));
    scenario
}
