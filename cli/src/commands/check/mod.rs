//! `sim check`: turns its flags into a question for a search of all states, and saves and prints the answer.

mod answer;
mod checkpoint;
mod gaps;
mod json;
mod report;
mod state_graph;
mod workers;

use scenarios::ask::{self, Question};
use scenarios::ask::{Reductions, setup, take_part};
use sim_core::words::grouped;
use sim_formats::scenario::schema::Scenario;
use sim_search::search::Order as SearchOrder;
use sim_text::input::diagnostic::{Diagnostic, Kind};
use sim_text::renamed::released_name;

use super::Call;
use crate::args::{Check, Order, Reduce};
use crate::exit::{CallError, CommandResult};
use crate::input::{SMALLEST, TOUR};
use crate::process::crash;
use crate::process::memory::MemoryLimit;
use crate::search_host::SearchHost;
use crate::settings::{Settings, Source};
use crate::subject;
use crate::{expected, input, overrides};
use answer::{BROKER_KILL, CheckReport, Files};
use checkpoint::Lock;

/// Searches one scenario.
pub fn run(call: &mut Call<'_>, args: &Check) -> CommandResult {
    apply_flags(call, args)?;
    let (faults, kills_only_brokers) = fault_words(&args.faults)?;
    let subject = subject::subject(call, given(&call.settings, args), &faults, &args.property, args.small)?;
    let scenario = &subject.scenario;
    let mut question = question(&call.settings, args, scenario)?;
    question.exhaustive.kills_only_brokers = kills_only_brokers;
    let preset = call.settings.preset().map(|preset| format!("-{preset}"));
    let name = format!("{}{}-check", scenario.name, preset.unwrap_or_default());
    crash::working_on(format!("{}, release {}", scenario.name, scenario.preset));
    call.out
        .note(format_args!("searching {} under {}", scenario.name, scenario.preset));
    let _lock = open_files(call, args, &mut question, &name, subject.given)?;
    let refuse = |problem: Box<Diagnostic>| refusal(*problem, subject.given);
    let host = SearchHost::new(call, args.budget, &scenario.preset, &name);
    if let Some(process @ 1..) = args.process {
        let (report, exit) = take_part(&question, &host).map_err(refuse)?;
        drop(host);
        checkpoint::finish(call, &question, &report);
        let states = grouped(report.states);
        writeln!(
            call.out,
            "Process {process} has finished: {states} states together. Process 0 prints the result."
        );
        return Ok(exit);
    }
    let mut findings = ask::check(&question, &host).map_err(refuse)?;
    drop(host);
    call.out.gaps.extend(findings.answer.not_modelled.iter().cloned());
    checkpoint::finish(call, &question, &findings.details.outcome.report);
    let files = Files::save(call, &mut findings, &name)?;
    let searched = CheckReport {
        args,
        settings: overrides::in_heading(&call.settings, |key| key.starts_with("faults."))
            + &crate::steps::in_heading(scenario),
        subject: &subject,
        question: &question,
        answer: &findings.answer,
        checked: &findings.details,
        files: &files,
        again: report::again(&call.settings, args),
        exit: findings.exit,
    };
    call.answer(&searched, searched.exit)
}

/// Returns the scenario of the command line. A question without one is about the tour, as in `sim explore`.
fn given<'a>(settings: &Settings, args: &'a Check) -> &'a str {
    let has_question = !args.faults.is_empty() || !args.property.is_empty() || subject::changes_cluster(settings);
    let default = if has_question { TOUR } else { SMALLEST };
    args.scenario.as_deref().unwrap_or(default)
}

fn question(settings: &Settings, args: &Check, scenario: &Scenario) -> Result<Question, CallError> {
    let expected = expected::of_flags(scenario, args.fail_on, args.expect);
    let mut question = subject::question(settings, scenario.clone(), expected, &args.property);
    question.has_deadline = args.budget.is_some();
    question.keeps_going = args.keep_going;
    let memory = MemoryLimit::new(settings.memory());
    let options = &mut question.exhaustive;
    options.order = order(settings, args)?;
    options.bytes_max = memory.of_symbolic_search();
    options.is_coarse = settings.reduces(Reduce::Coarse);
    options.is_eager = settings.reduces_eagerly();
    options.bounds.max_depth = args.max_depth;
    options.bounds.max_memory = Some(memory.of_search());
    options.bounds.exact = args.exact;
    Ok(question)
}

/// Returns an order if the call asks for what only a search of single states has: a bound, a count, a reduction or a checkpoint.
fn order(settings: &Settings, args: &Check) -> Result<Option<SearchOrder>, CallError> {
    let has_reduction = [Reduce::None, Reduce::Eager, Reduce::Coarse]
        .into_iter()
        .any(|how| settings.reduces(how));
    let has_bound = args.max_depth.is_some() || *settings.source("max-states") != Source::Default;
    let is_shared = args.checkpoint.is_some() || args.workers.is_some();
    let order = match args.search {
        None if !(has_reduction || has_bound || is_shared || args.exact || args.keep_going) => return Ok(None),
        None | Some(Order::Bfs) => return Ok(Some(SearchOrder::BreadthFirst)),
        Some(Order::Dfs) => SearchOrder::DepthFirst,
        Some(Order::Iterative) => SearchOrder::Iterative,
    };
    let flags_of_breadth_first = [
        (args.exact, "--exact"),
        (args.checkpoint.is_some(), "--checkpoint"),
        (!args.reduce.is_empty(), "--reduce"),
        (args.save_graph.is_some(), "--save-graph"),
        (args.workers.is_some(), "--workers"),
    ];
    match flags_of_breadth_first.iter().find(|(is_given, _)| *is_given) {
        Some((_, flag)) => Err(CallError::usage(format!("{flag} needs --search bfs"))),
        None => Ok(Some(order)),
    }
}

/// Adds the processes and the checkpoint to the question, and writes the graph. `name` is the base name of the checkpoint.
fn open_files(
    call: &mut Call<'_>,
    args: &Check,
    question: &mut Question,
    name: &str,
    given: &str,
) -> Result<Option<Lock>, CallError> {
    if args.checkpoint.is_none() && args.workers.is_none() && args.save_graph.is_none() {
        return Ok(None);
    }
    let built = setup(question).map_err(|problem| refusal(*problem, given))?;
    let reductions = Reductions::of(question, &question.exhaustive.cluster(&built)).names();
    let kills = if question.exhaustive.kills_only_brokers {
        BROKER_KILL
    } else {
        ""
    };
    // `--fail-on` changes only the exit code, so a search may resume with another value.
    let searched = Scenario {
        fail_on: None,
        ..question.scenario.clone()
    };
    let world = format!("{reductions:?} {searched:?}{kills}");
    let bounds = &mut question.exhaustive.bounds;
    let search = format!(
        "{:?} {:?} {} {world}",
        bounds.max_depth, bounds.max_states, args.keep_going
    );
    bounds.processes = workers::processes(args, search)?;
    let name = match &bounds.processes {
        Some(processes) => format!("{name}-{}-of-{}", processes.own, processes.addresses.len()),
        None => name.to_owned(),
    };
    let (checkpoint, lock) = checkpoint::checkpoint(call, args, &name, world)?.unzip();
    bounds.checkpoint = checkpoint;
    state_graph::save_if_asked(call, args, question, &built)?;
    Ok(lock)
}

fn refusal(problem: Diagnostic, given: &str) -> CallError {
    if matches!(problem.kind, Kind::Usage | Kind::Io) {
        return problem.into();
    }
    input::with_position(problem, given)
}

fn apply_flags(call: &mut Call<'_>, args: &Check) -> Result<(), CallError> {
    call.settings.flag("max-states", args.max_states);
    call.settings.flag("out", args.out.clone());
    call.settings.flag("jobs", args.jobs);
    call.settings.reduce_by(&args.reduce);
    if let Some(path) = &args.save_graph {
        sim_text::whole_file::check(path.as_ref(), state_graph::is_graph)?;
    }
    call.check_folder()
}

/// Returns the words of `--faults` with `kill` in place of `broker-kill`, and whether that was among them.
fn fault_words(words: &[String]) -> Result<(Vec<String>, bool), CallError> {
    let number_of = |kind: &str, word: &str| {
        let (name, number) = word.split_once('=')?;
        (released_name(&name.replace('_', "-")) == kind).then(|| number.to_owned())
    };
    let has = |kind: &str| words.iter().any(|word| number_of(kind, word).is_some());
    if has(BROKER_KILL) && has("kill") {
        let refusal = CallError::usage("--faults takes either crash or broker-crash");
        return Err(refusal.help("crash=N includes the crashes of brokers"));
    }
    let as_kill =
        |word: &String| number_of(BROKER_KILL, word).map_or_else(|| word.clone(), |number| format!("kill={number}"));
    Ok((words.iter().map(as_kill).collect(), has(BROKER_KILL)))
}
