//! Takes the lines of a file one by one, and inserts nothing between them.

use scenarios::diagnosis::case::property_names;
use sim_formats::build::{build, names};
use sim_formats::scenario::schema::Scenario;
use sim_steps::pattern::{Clause, Condition, Pattern};
use sim_steps::{Mark, Obstacle, Steps, Verdict};

use super::meaning::{Names, actions, exception_of, expects_endless_step, is_effect, setting_of_brokers};
use crate::action::Action;
use crate::exceptions::class_of;
use crate::finding::Finding;
use crate::harness::Harness;
use crate::observed::ObservedRun;
use crate::run::{History, Run};
use crate::sentence::sentence;
use crate::setup::{Setup, for_model};
use crate::{Error, Failure};

/// A file of steps on the classes of one Kafka.
#[derive(Clone)]
pub struct Played {
    /// The run. With an obstacle, it ends before that line.
    pub run: ObservedRun,
    pub marks: Vec<Mark>,
    pub obstacle: Option<Obstacle>,
    pub verdict: Verdict,
    /// The outcome in one line.
    pub summary: String,
    /// The end of the JVM, if a step has never returned.
    pub failure: Option<Failure>,
}

/// Returns a cluster, which is that of the header or a changed copy, with the commands and properties of the lines.
pub fn scenario_of(steps: &Steps, scenario: &Scenario) -> Scenario {
    let mut scenario = scenario.clone();
    scenario.faults.admin.extend(steps.commands());
    // The budget decides whether the JVM reports segments, and whether the properties of disks apply.
    for fault in steps.disk_faults() {
        scenario
            .faults
            .number_mut(fault)
            .into_iter()
            .for_each(|number| *number = 1.max(*number));
    }
    let expected = steps.properties();
    scenario.omit.retain(|omission| !expected.contains(&omission.property));
    // Kafka does not promise each property, and the others are checked only if the scenario names them.
    let checked = build(&for_model(&scenario), None).map(|built| property_names(&built));
    let has_all = checked.is_ok_and(|checked| expected.iter().all(|name| checked.contains(&name.as_str())));
    if !has_all && !expected.is_empty() {
        scenario.properties = expected;
    }
    scenario
}

/// Adds the fixes of the header to the setup of [`scenario_of`]. If the lines name properties, no other one ends the run early.
pub fn setup_of(steps: &Steps, setup: &Setup) -> Setup {
    let mut setup = setup.with_fixes(setup.fixes().iter().chain(&steps.fixes).cloned().collect());
    setup = setup.with_settings(steps.clauses().iter().filter_map(setting_of_brokers));
    let expected = steps.properties();
    let liveness: Vec<&str> = setup.built().liveness.iter().map(|own| own.name).collect();
    let expects_liveness = expected.iter().any(|name| liveness.contains(&name.as_str()));
    for name in names().properties.iter().filter(|_| !expected.is_empty()) {
        // The cluster settles until the properties of liveness hold, so a violation of safety on that way needs them.
        let is_needed = expected.iter().any(|own| own == name) || !expects_liveness && liveness.contains(name);
        if !is_needed {
            setup = setup.without(name);
        }
    }
    setup
}

/// Plays a file that [`check`](super::check) has accepted, with the setup of [`setup_of`].
///
/// # Errors
/// If the JVM fails.
pub fn play(steps: &Steps, setup: &Setup, harness: &mut Harness) -> Result<Played, Error> {
    let mut run = Run::start(setup, harness)?;
    let mut observed = ObservedRun::new(&run);
    let (mut marks, mut stopped) = (Vec::<Mark>::new(), None);
    for (at, clause) in steps.clauses().iter().enumerate() {
        let is_condition = match fulfil(clause, &mut run, &mut observed) {
            Ok(Fulfilment::Step) => false,
            Ok(Fulfilment::State) => true,
            Err(Error::Jvm(failure, _)) if failure.is_of_step() => {
                let is_expected = steps.clauses().iter().any(expects_endless_step);
                return Ok(Played {
                    run: observed,
                    marks,
                    obstacle: (!is_expected).then(|| Obstacle::impossible(clause.line, None, Vec::new())),
                    verdict: if is_expected {
                        Verdict::AsExpected
                    } else {
                        Verdict::Unexpected
                    },
                    summary: format!(
                        "{} never ends: {}",
                        steps.lines[clause.line].name(),
                        Error::Jvm(failure.clone(), None)
                    ),
                    failure: Some(failure),
                });
            }
            Err(error) => return Err(error),
            Ok(Fulfilment::None) => {
                stopped = Some((at, obstacle(clause, &run, &observed)));
                break;
            }
        };
        let mark = Mark::new(clause.line, observed.last(), is_condition);
        if marks
            .last()
            .is_none_or(|last| (last.line, last.step) != (mark.line, mark.step))
        {
            marks.push(mark);
        }
    }
    let exception = steps.clauses().iter().find_map(exception_of);
    let mut summary = match &stopped {
        Some((at, _)) => summary_of_obstacle(steps, *at, &mut run)?,
        None => steps.summary_of_whole_run(observed.violated.as_ref().map(|own| own.property.as_str())),
    };
    summary += &remarks(setup, run.history(), exception.filter(|_| stopped.is_none()));
    // As in a search, an exception counts like a violation.
    let has_harm = observed.violated.is_some() || run.history().unexpected_exceptions().next().is_some();
    let obstacle = stopped.map(|(_, obstacle)| obstacle);
    Ok(Played {
        verdict: steps.verdict(obstacle.as_ref(), has_harm && exception.is_none()),
        failure: None,
        run: observed,
        marks,
        obstacle,
        summary,
    })
}

/// Returns what the first line must not hide: an accepted risk, an exception that no line expects, and a fix that is missing.
fn remarks(setup: &Setup, history: &History, expected: Option<&str>) -> String {
    let risk = Finding::of(setup, history, 1).and_then(|finding| finding.accepted_risk(history));
    let risk = risk.map(|known| format!("; that is the accepted risk {}", known.name));
    let is_other = |kind: &&String| expected.is_none_or(|class| !class_of(kind).eq_ignore_ascii_case(class));
    let thrown = history
        .unexpected_exceptions()
        .chain(history.exceptions.keys())
        .find(is_other);
    let left_out = history.unfit_fixes.keys().filter(|bug| setup.fixes().contains(*bug));
    let left_out = left_out.map(|bug| format!("; the fix of {bug} does not fit this Kafka, and is left out"));
    risk.into_iter()
        .chain(thrown.map(|kind| format!("; Kafka throws {kind}")))
        .chain(left_out)
        .collect()
}

/// What has fulfilled a clause.
enum Fulfilment {
    Step,
    State,
    None,
}

fn fulfil(clause: &Clause, run: &mut Run<'_>, observed: &mut ObservedRun) -> Result<Fulfilment, Error> {
    let names = Names::new(clause, run.setup().config(), run.cluster());
    if let Some(class) = exception_of(clause) {
        let is_meant = |kind: &String| class_of(kind).eq_ignore_ascii_case(class);
        return Ok(if run.history().exceptions.keys().any(is_meant) {
            Fulfilment::State
        } else {
            Fulfilment::None
        });
    }
    let action = match &clause.pattern {
        Pattern::Condition(condition) if names.holds(condition, observed, observed.last()) => {
            return Ok(Fulfilment::State);
        }
        Pattern::Condition(_) => possible(clause, run).next(),
        Pattern::Event(event) if is_effect(event) => {
            let has_effect = observed
                .step(observed.last())
                .is_some_and(|step| names.has_effect(event, step));
            return Ok(if has_effect { Fulfilment::Step } else { Fulfilment::None });
        }
        Pattern::Event(event) => possible(clause, run).find(|action| names.is_message_of(event, action, run)),
    };
    let Some(action) = action else {
        return Ok(Fulfilment::None);
    };
    observed.take(run, &action)?;
    Ok(if action == Action::Settle {
        Fulfilment::State
    } else {
        Fulfilment::Step
    })
}

/// Returns those actions of a clause that are possible now.
fn possible<'p>(clause: &Clause, run: &'p Run<'_>) -> impl Iterator<Item = Action> + 'p {
    let meant = actions(clause, run.setup().config(), run.cluster()).unwrap_or_default();
    meant.into_iter().filter(|action| run.cost(action).is_some())
}

fn obstacle(clause: &Clause, run: &Run<'_>, observed: &ObservedRun) -> Obstacle {
    let line = |action: Action| {
        let batch = match action {
            Action::Send(client, _) => run.batch_of(client),
            _ => None,
        };
        sentence(&action, run.setup().config(), run.cluster(), &batch.unwrap_or_default())
    };
    let instead = match &clause.pattern {
        Pattern::Condition(condition) => {
            Names::new(clause, run.setup().config(), run.cluster()).actual(condition, observed)
        }
        // The message is there, but with other details.
        Pattern::Event(_) => possible(clause, run).next().map(line),
    };
    let mut sentences = Vec::new();
    for sentence in [run.deliveries(), run.sends(), run.recoveries()]
        .concat()
        .into_iter()
        .map(line)
    {
        if !sentences.contains(&sentence) {
            sentences.push(sentence);
        }
    }
    Obstacle::impossible(clause.line, instead, sentences)
}

/// Says what became of the expected violation. A patch often changes one message, so the later lines get their chance, too.
fn summary_of_obstacle(steps: &Steps, at: usize, run: &mut Run<'_>) -> Result<String, Error> {
    let clauses = &steps.clauses()[at..];
    let line = &steps.lines[clauses[0].line];
    let name = line
        .number
        .map_or_else(|| format!("\"{}\"", line.text), |_| line.name());
    let failure = match clauses[0].pattern {
        _ if exception_of(&clauses[0]).is_some() || expects_endless_step(&clauses[0]) => {
            format!("the violation is gone: {name} does not hold")
        }
        Pattern::Condition(_) => format!("{name} does not hold"),
        Pattern::Event(_) => format!("{name} is impossible"),
    };
    let expected = clauses.iter().find_map(|clause| match clause.pattern {
        Pattern::Condition(Condition::IsViolated(property)) => Some(property),
        _ => None,
    });
    let Some(property) = expected else { return Ok(failure) };
    for clause in clauses {
        let action = possible(clause, run).next();
        action.map(|action| run.take(&action)).transpose()?;
    }
    let has_race = run
        .history()
        .actions
        .iter()
        .any(|action| matches!(action, Action::Stall(..)));
    let doubt = if has_race {
        ", but other classes may count the locks of the race differently"
    } else {
        ""
    };
    let is_last = clauses[0].pattern == Pattern::Condition(Condition::IsViolated(property));
    Ok(match run.history().violation.as_ref().map(|own| own.property) {
        Some(other) if is_last => format!("all lines happen, but they violate {other}, not {property}"),
        Some(violated) => format!("{failure}, but the other lines still violate {violated}"),
        None if is_last => {
            format!("the violation is gone: all lines happen, and they do not violate {property}{doubt}")
        }
        None => format!("the violation is gone: {failure}, and the others do not violate {property}{doubt}"),
    })
}
