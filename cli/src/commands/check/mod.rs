//! `sim check`: searches every interleaving within bounds, and reports the verdict of each property.

mod answer;
mod checkpoint;
mod counterexample;
mod explicit;
mod gaps;
mod json;
mod loss;
mod monitor;
mod outcome;
mod past_known;
mod random_runs;
mod reductions;
mod report;
mod state_graph;
pub mod subject;
mod symbolic;
mod verdict;
mod workers;

use checker::exact::Question;
use checker::witness::{self, Reached};
use models::Kafka;
use models::config::TimeModel;
use models::rules::Exercised;
use models::terms::Event;
use sim_core::Action;
use sim_formats::build::{ClusterSetup, build};
use sim_formats::expect::Verdict;
use sim_formats::scenario::schema::Scenario;
use sim_search::engine::{SearchVerdict, Stopped};

use super::Call;
use super::explore::{TOUR, expected_on_tour};
use crate::args::{Check, Reduce};
use crate::exit::{CallError, CommandResult, Exit};
use crate::expected::ExpectedVerdict;
use crate::process::output::grouped;
use crate::process::{crash, interrupt};
use crate::{input, overrides, traces};
use answer::{BROKER_KILL, CheckReport};
use counterexample::{save, shortened};
use loss::UncheckedLoss;
use outcome::{AcceptedLoss, Counterexample, Cycles, SearchOutcome};
use past_known::PastKnown;
use verdict::Verdicts;

/// Maximum number of properties of one search, because a set of them has 32 bits.
const PROPERTIES_MAX: usize = 32;

/// Searches one scenario, or a small version of the tour.
pub fn run(call: &mut Call<'_>, args: &Check) -> CommandResult {
    apply_flags(call, args)?;
    let (faults, kills_only_brokers) = fault_words(&args.faults)?;
    let mut subject = subject::subject(call, args.scenario.as_deref(), &faults, &args.property, args.small)?;
    let expected = match subject.given {
        TOUR if args.scenario.is_some() => expected_on_tour(&mut subject.scenario, args.expect).0,
        _ => ExpectedVerdict::of(&subject.scenario, args.expect),
    };
    let scenario = &subject.scenario;
    let name = match call.settings.preset() {
        Some(preset) => format!("{}-{preset}-check", scenario.name),
        None => format!("{}-check", scenario.name),
    };
    let built = setup(scenario, subject.given)?;
    crash::working_on(format!("{}, rules {}", scenario.name, scenario.preset));
    call.out
        .note(format_args!("searching {} under {}", scenario.name, scenario.preset));
    let question = Question {
        is_omitted: if kills_only_brokers { kills_no_broker } else { |_| false },
        ..built.question()
    };
    let description = sim_formats::build::description(scenario) + if kills_only_brokers { BROKER_KILL } else { "" };
    let mut answer = search(call, args, (scenario, &question), (&name, &description))?;
    if let Some(own) = args.process.filter(|own| *own > 0) {
        return Ok(finish_worker(call, own, &answer));
    }
    let (found, past_known) = counterexample(call, (scenario, &built), &mut answer, (&name, &expected))?.unzip();
    let unchecked_loss = match (&answer.accepted_loss, &found) {
        (AcceptedLoss::Found(property, trace), None) => {
            Some(UncheckedLoss::save(call, scenario, (property, trace), &name)?)
        }
        _ => None,
    };
    let (verdicts, past_known) = (Verdicts::of(scenario, &built, &answer), past_known.unwrap_or_default());
    let saved = found
        .as_ref()
        .or(unchecked_loss.as_ref().map(|loss| &loss.found))
        .map(|found| &found.path);
    let exit = match past_known.has_gone_on {
        true => Exit::Unexpected,
        false => traces::exit_with(saved, verdicts.exit(&answer, &expected)),
    };
    let searched = CheckReport {
        args,
        settings: overrides::in_heading(&call.settings, &[], |key| key.starts_with("faults."))
            + &crate::steps::in_heading(scenario),
        subject: &subject,
        kills_only_brokers,
        built: &built,
        answer,
        verdicts,
        expected,
        found,
        past_known,
        unchecked_loss,
        exit,
    };
    call.answer(&searched, exit)?;
    let of_loss = searched.unchecked_loss.map(|loss| loss.found);
    if let Some(Err(refusal)) = searched.found.or(of_loss).map(|found| found.path) {
        call.out.problems(&refusal.0);
    }
    Ok(exit)
}

fn apply_flags(call: &mut Call<'_>, args: &Check) -> Result<(), CallError> {
    call.settings
        .flag("max-states", args.max_states.map(|states| states.to_string()));
    call.settings.flag("out", args.out.clone());
    call.settings.flag("jobs", args.jobs.map(|jobs| jobs.to_string()));
    call.settings
        .flag("max-mem", args.max_mem.map(|bytes| format!("{}KiB", bytes >> 10)));
    call.settings.reduce_by(&args.reduce);
    if call.settings.reduces(Reduce::First) {
        call.out
            .hint("the reduction `first` could miss violations, so the default search runs instead");
    }
    traces::check_folder(&call.settings)
}

/// Returns the words of `--faults` with `kill` in place of `broker-kill`, and whether that was among them.
fn fault_words(words: &[String]) -> Result<(Vec<String>, bool), CallError> {
    let number_of =
        |kind: &str, word: &str| Some(word.replace('_', "-").strip_prefix(kind)?.strip_prefix('=')?.to_owned());
    let has = |kind: &str| words.iter().any(|word| number_of(kind, word).is_some());
    if has(BROKER_KILL) && has("kill") {
        let refusal = CallError::usage(format!("--faults takes either kill or {BROKER_KILL}"));
        return Err(refusal.help("kill=N includes the kills of brokers"));
    }
    let as_kill =
        |word: &String| number_of(BROKER_KILL, word).map_or_else(|| word.clone(), |number| format!("kill={number}"));
    Ok((words.iter().map(as_kill).collect(), has(BROKER_KILL)))
}

fn kills_no_broker(action: &Action<Kafka>) -> bool {
    matches!(
        action,
        Action::Environment(Event::KillController(_) | Event::KillServer(_) | Event::KillZooKeeper(_))
    )
}

fn setup(scenario: &Scenario, given: &str) -> Result<ClusterSetup, CallError> {
    let built = build(scenario, Some(TimeModel::Free)).map_err(|problem| input::with_position(*problem, given))?;
    let count = built.question().property_count();
    if count > PROPERTIES_MAX {
        let refusal = CallError::usage(format!(
            "a search checks at most {PROPERTIES_MAX} properties, and {count} apply here"
        ));
        return Err(refusal.help("name some of them with --property, and the others in a second call"));
    }
    Ok(built)
}

/// Searches all states with the engine that the call needs, and then the cycles. `names` has the base name of the files of the search, and
/// a full description of its world.
fn search(
    call: &mut Call<'_>,
    args: &Check,
    (scenario, question): (&Scenario, &Question<'_>),
    names: (&str, &str),
) -> Result<SearchOutcome, CallError> {
    let mut losses = loss::unselected(scenario);
    let is_loss_in_question = !losses.is_empty();
    losses.truncate(PROPERTIES_MAX - question.property_count());
    let is_symbolic = symbolic::is_selected(&call.settings, args);
    let mut answer = match is_symbolic {
        true => {
            state_graph::save_if_asked(call, args, question)?;
            symbolic::search(call, question, &losses)?
        }
        false => explicit::search(call, args, question, &losses, names)?,
    };
    if !is_loss_in_question {
        answer.accepted_loss = AcceptedLoss::NotInQuestion;
    }
    answer.exercise.reached = reached(args, question, &answer);
    if let SearchVerdict::Violated { property, .. } = answer.report.verdict {
        let is_of_states = question.properties.iter().any(|own| own.name == property);
        let is_of_liveness = !is_of_states && question.liveness.iter().any(|own| own.name == property);
        let has_safety = question.property_count() > question.liveness.len();
        let is_open = is_symbolic && has_safety && is_of_liveness && !matches!(answer.cycles, Cycles::Found(_));
        answer.is_safe = is_open && symbolic::is_safe(call, question);
    }
    Ok(answer)
}

/// Returns the witnesses of a search, and what else it has exercised.
fn reached(args: &Check, question: &Question<'_>, answer: &SearchOutcome) -> Reached {
    let names = witness::ALL.iter().enumerate();
    let witnesses = names.filter(|(_, (name, _))| !answer.unreached.contains(name));
    let mut bits = witnesses.fold(question.config.reads.take_exercised(), |bits, (at, _)| bits | 1 << at);
    // A command may have succeeded before the checkpoint, or in another process.
    if args.resume || args.workers.is_some() {
        bits = (0..Exercised::COMMANDS_MAX).fold(bits, |bits, at| bits | Exercised::Command(at).bit());
    }
    Reached(bits)
}

/// Ends a process that has taken part in a search. Process 0 prints the result.
fn finish_worker(call: &mut Call<'_>, own: usize, answer: &SearchOutcome) -> Exit {
    let states = grouped(answer.report.states);
    writeln!(
        call.out,
        "Process {own} has finished: {states} states together. Process 0 prints the result."
    );
    match answer.report.verdict {
        SearchVerdict::Inconclusive(Stopped::Interrupted) if interrupt::is_requested() => Exit::Interrupted,
        _ => Exit::Expected,
    }
}

/// Saves the trace of the violation, if there is one, and goes on past a known defect. The verdict gets the trace as it is saved.
fn counterexample(
    call: &mut Call<'_>,
    (scenario, built): (&Scenario, &ClusterSetup),
    answer: &mut SearchOutcome,
    (name, expected): (&str, &ExpectedVerdict),
) -> Result<Option<(Counterexample, PastKnown)>, CallError> {
    let SearchVerdict::Violated { property, trace } = &mut answer.report.verdict else {
        return Ok(None);
    };
    let found = match answer.needs_shortening && !matches!(answer.cycles, Cycles::Found(_)) {
        true => shortened(call, built, trace),
        false => built
            .violation_of(trace)
            .expect("a search replays its own trace to the violation"),
    };
    trace.clone_from(&found.decisions);
    // The trace of a symbolic search can pass the violation of another property, and then ends there.
    if answer.symbolic.is_some() && answer.needs_shortening && !matches!(answer.cycles, Cycles::Found(_)) {
        *property = found.violation.property;
    }
    let is_expected = expected.judge(Verdict::Violated(property)) == Exit::Expected;
    answer.count_violation(found.violation.property);
    let mut found = save(call, scenario, found, name)?;
    let past_known = PastKnown::search(call, (scenario, name), (&mut found, answer), is_expected)?;
    Ok(Some((found, past_known)))
}
