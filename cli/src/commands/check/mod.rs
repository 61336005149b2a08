//! `sim check`: searches every interleaving within bounds, and reports what can happen to the records.

mod answer;
mod beside;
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
mod symbolic;
mod verdict;
mod workers;

use checker::exact::Question;
use checker::witness::{self, Reached};
use models::config::TimeModel;
use models::rules::Exercised;
use sim_diagnosis::answer::{Answer, Extent, Outcome, Threshold};
use sim_diagnosis::case::Case;
use sim_diagnosis::judge::Judge;
use sim_formats::build::{ClusterSetup, build};
use sim_formats::expect::Verdict;
use sim_formats::scenario::schema::Scenario;
use sim_search::engine::{SearchVerdict, Stopped};

use super::Call;
use crate::args::{Check, Expect, Reduce};
use crate::exit::{CallError, CommandResult, Exit};
use crate::expected::{ExpectedVerdict, threshold};
use crate::input::TOUR;
use crate::process::interrupt::TIME_TO_SHRINK;
use crate::process::memory::MemoryLimit;
use crate::process::output::grouped;
use crate::process::{crash, interrupt};
use crate::subject::{self, expect_on_tour};
use crate::{input, overrides, traces};
use answer::{BROKER_KILL, CheckReport, omitted_actions};
use beside::Beside;
use counterexample::{save, shortened};
use loss::UncheckedLoss;
use outcome::{AcceptedLoss, Cycles, SearchOutcome};
use past_known::{Continuation, PastKnown};
use verdict::Verdicts;

/// Maximum number of properties of one search, because a set of them has 32 bits.
const PROPERTIES_MAX: usize = 32;

/// Searches one scenario, or a small version of the tour.
pub fn run(call: &mut Call<'_>, args: &Check) -> CommandResult {
    apply_flags(call, args)?;
    let (faults, kills_only_brokers) = fault_words(&args.faults)?;
    let mut subject = subject::subject(call, args.scenario.as_deref(), &faults, &args.property, args.small)?;
    if args.scenario.as_deref() == Some(TOUR) {
        expect_on_tour(&mut subject.scenario);
    }
    let threshold = threshold(&subject.scenario, args.fail_on, args.expect);
    let expected = ExpectedVerdict::of(
        &subject.scenario,
        threshold.as_ref().map_or(args.expect, |_| Some(Expect::Holds)),
    );
    let scenario = &subject.scenario;
    let preset = call.settings.preset().map(|preset| format!("-{preset}"));
    let name = format!("{}{}-check", scenario.name, preset.unwrap_or_default());
    let built = setup(scenario, subject.given)?;
    crash::working_on(format!("{}, rules {}", scenario.name, scenario.preset));
    call.out
        .note(format_args!("searching {} under {}", scenario.name, scenario.preset));
    let deadline = call.settings.deadline;
    let judge = Judge {
        original: scenario,
        tries_max: call.settings.number("max-tries"),
        bytes_max: MemoryLimit::new(call.settings.memory()).of_symbolic_search(),
        is_stopped: &|| {
            interrupt::is_requested() || deadline.is_some_and(|deadline| deadline.elapsed() > TIME_TO_SHRINK)
        },
        catalogue: threshold.as_ref().map(|_| scenarios::catalogued as _),
    };
    let mut beside = Beside::new(call, args, judge, &expected, kills_only_brokers);
    let answer = search(call, args, (scenario, &built), &name, &mut beside)?;
    if let Some(own) = args.process.filter(|own| *own > 0) {
        return Ok(finish_worker(call, own, &answer));
    }
    let mut searched = CheckReport {
        args,
        settings: overrides::in_heading(&call.settings, &[], |key| key.starts_with("faults."))
            + &crate::steps::in_heading(scenario),
        subject: &subject,
        kills_only_brokers,
        built: &built,
        answer,
        verdicts: Verdicts::default(),
        expected,
        threshold,
        found: None,
        past_known: PastKnown::default(),
        unchecked_loss: None,
        outcomes: Answer::new(scenario, Vec::new(), Extent::FirstViolation),
        again: report::again(&call.settings, args),
        exit: Exit::Expected,
    };
    counterexample(call, judge, &mut searched, &name)?;
    if let (AcceptedLoss::Found(property, trace), None) = (&searched.answer.accepted_loss, &searched.found) {
        searched.unchecked_loss = Some(UncheckedLoss::save(call, scenario, (property, trace), &name)?);
    }
    searched.verdicts = Verdicts::of(scenario, &built, &searched.answer);
    searched.outcomes = beside.answer(call, &searched, &name)?;
    let of_timeouts = searched.outcomes.violated.as_deref();
    searched
        .verdicts
        .add_violation(of_timeouts.filter(|_| searched.found.is_none()));
    searched.exit = exit(&searched);
    let exit = call.answer(&searched, searched.exit)?;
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
    call.settings.deadline = args
        .budget
        .and_then(|budget| std::time::Instant::now().checked_add(budget));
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

/// Searches all states with the engine that the call needs, and then the cycles. `name` is the base name of the files of the search.
fn search(
    call: &mut Call<'_>,
    args: &Check,
    (scenario, built): (&Scenario, &ClusterSetup),
    name: &str,
    beside: &mut Beside<'_>,
) -> Result<SearchOutcome, CallError> {
    let (_, kills_only_brokers) = fault_words(&args.faults)?;
    let question = &Question {
        is_omitted: omitted_actions(kills_only_brokers),
        ..built.question()
    };
    let description = sim_formats::build::description(scenario) + if kills_only_brokers { BROKER_KILL } else { "" };
    let mut losses = loss::unselected(scenario);
    let is_loss_in_question = !losses.is_empty();
    losses.truncate(PROPERTIES_MAX - question.property_count());
    let is_symbolic = symbolic::is_selected(&call.settings, args);
    let mut answer = match is_symbolic {
        true => {
            state_graph::save_if_asked(call, args, question)?;
            let mut others = beside.open_properties();
            others.truncate(PROPERTIES_MAX - question.property_count() - losses.len());
            symbolic::search(call, question, &losses, &others, &mut || beside.known_violation())?
        }
        false => explicit::search(call, args, question, &losses, (name, &description))?,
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
    judge: Judge<'_>,
    searched: &mut CheckReport<'_>,
    name: &str,
) -> Result<(), CallError> {
    let CheckReport { built, answer, .. } = searched;
    let SearchVerdict::Violated { property, trace } = &mut answer.report.verdict else {
        return Ok(());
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
    let is_unbounded = symbolic::is_selected(&call.settings, searched.args) && !searched.kills_only_brokers;
    let is_open = |threshold: &Threshold| {
        let case = Case {
            scenario: judge.original.clone(),
            found: found.clone(),
        };
        let first = Outcome::of(&judge.judge_whole(&case), scenarios::catalogued);
        threshold
            .failing(&Answer::new(judge.original, vec![first], Extent::FirstViolation))
            .is_none()
    };
    let continuation = match searched.expected.judge(Verdict::Violated(property)) {
        _ if is_unbounded && searched.threshold.as_ref().is_some_and(is_open) => Continuation::Exhaustive,
        Exit::Expected => Continuation::None,
        _ => Continuation::Bounded,
    };
    answer.count_violation(found.violation.property);
    let mut found = save(call, judge.original, found, name)?;
    searched.past_known = PastKnown::search(call, judge, name, (&mut found, answer), continuation)?;
    searched.found = Some(found);
    Ok(())
}

fn exit(searched: &CheckReport<'_>) -> Exit {
    let exit = match &searched.threshold {
        Some(_) if interrupt::is_requested() => Exit::Interrupted,
        Some(threshold) => threshold.exit(&searched.outcomes),
        None if searched.past_known.has_gone_on => Exit::Unexpected,
        None => searched.verdicts.exit(&searched.answer, &searched.expected),
    };
    let saved = searched
        .found
        .as_ref()
        .or(searched.unchecked_loss.as_ref().map(|loss| &loss.found));
    traces::exit_with(saved.map(|found| &found.path), exit)
}
