//! `sim branch`: repeats a trace up to a step, does something else there, and goes on.

mod script;
mod session;

use models::Kafka;
use models::config::TimeModel;
use scenarios::diagnosis::answer::Exit;
use sim_core::trace::Decision;
use sim_core::words::counted;
use sim_core::{Action, Recorded, Scratch};
use sim_explain::narrate::ReplayedTrace;
use sim_formats::trace::{Run, TraceFile, what};
use sim_text::input::quote::quoted;

use super::Call;
use crate::args::Branch;
use crate::exit::{CallError, CommandResult};
use crate::loaded::{self, LoadedTrace, QUIET_STEPS_MAX, harmless_step};
use crate::{trace_position, traces};

/// The word for leaving out the next step.
const NOTHING: &str = "nothing";

/// Lists the possible actions at a step, or performs one of them.
pub fn run(call: &mut Call<'_>, args: &Branch) -> CommandResult {
    call.text_only("sim branch")?;
    if traces::is_session(&args.trace) {
        return session::run(call, args);
    }
    let opened = loaded::load(call, &args.trace)?;
    if opened.trace.pace() == TimeModel::Clock {
        if let Some(label) = args.at.strip_prefix("label:") {
            trace_position::of(&opened.trace, "--at", &args.at)?;
            return script::run(call, &opened, label, &args.action.join(" "));
        }
        let refusal = CallError::usage("sim branch needs a trace without a clock: this one comes from `sim run`");
        return Err(refusal.help("branch at a label of its script with --at label:NAME, or change the script"));
    }
    let at = trace_position::of(&opened.trace, "--at", &args.at)?;
    let replayed_trace = opened.replayed()?;
    let world = replayed_trace.world_after(at);
    let mut offers = Vec::new();
    world.enabled(&mut offers);
    let texts: Vec<String> = offers.iter().map(|offer| what(&world, &offer.action)).collect();
    let wanted = args.action.join(" ");
    if wanted.is_empty() {
        writeln!(call.out, "possible after step {at}, next in the trace marked with *\n");
        let next = replayed_trace.decisions().get(at).map(|decision| &decision.action);
        for (number, (offer, text)) in offers.iter().zip(&texts).enumerate() {
            let mark = if next == Some(&offer.action) { "*" } else { " " };
            writeln!(call.out, "{mark}{:>3}  {text}", number + 1);
        }
        let trace = quoted(&args.trace);
        writeln!(call.out, "\n  choose one  sim branch {trace} --at {at} 1");
        return Ok(Exit::Expected);
    }
    let chosen = chosen_position(&wanted, &texts)?.map(|position| &offers[position].action);
    let branched = run_branch(&opened, &replayed_trace, at, chosen);
    save(call, &opened, at, branched)
}

/// Returns the position of the action with this number or text. Returns `None` for `nothing`.
fn chosen_position(wanted: &str, texts: &[String]) -> Result<Option<usize>, CallError> {
    if wanted == NOTHING {
        return Ok(None);
    }
    if let Ok(number) = wanted.parse::<usize>()
        && (1..=texts.len()).contains(&number)
    {
        return Ok(Some(number - 1));
    }
    // `kill 2` means `kill broker 2`.
    let with_broker = wanted.split_once(' ').map(|(verb, id)| format!("{verb} broker {id}"));
    let is_meant = |text: &String| text == wanted || with_broker.as_ref() == Some(text);
    let mut similar = (0..texts.len()).filter(|at| texts[*at].contains(wanted));
    let problem = match (texts.iter().position(is_meant), similar.next(), similar.next()) {
        (Some(at), ..) | (None, Some(at), None) => return Ok(Some(at)),
        (None, Some(_), Some(_)) => "several actions match",
        (None, None, _) => "no action matches",
    };
    let refusal = CallError::usage(format!("{problem} `{wanted}` at this step"));
    Err(refusal.help("the same command without an action lists all of them"))
}

/// The decisions of a branch, and its violation.
struct BranchRun {
    decisions: Vec<Decision<Kafka>>,
    violation: Option<checker::watch::Violation>,
    /// Number of later steps of the trace that were possible.
    kept: usize,
}

/// Performs an action instead of the next step. Repeats the later steps that are still possible, then lets the cluster settle.
fn run_branch(
    opened: &LoadedTrace,
    replayed_trace: &ReplayedTrace<'_>,
    at: usize,
    chosen: Option<&Action<Kafka>>,
) -> BranchRun {
    let mut world = replayed_trace.world_after(at);
    let watch = opened.built.watch(&world);
    let mut scratch = Scratch::watching(opened.built.step_properties.clone());
    let mut decisions = replayed_trace.decisions()[..at].to_vec();
    let first = chosen.map(|action| Decision {
        action: action.clone(),
        choices: Vec::new(),
    });
    let skipped = usize::from(chosen.is_none());
    let later = replayed_trace.decisions()[at..].iter().skip(skipped).cloned();
    let (mut violation, mut kept) = (None, 0);
    for (number, decision) in first.into_iter().chain(later).enumerate() {
        let Some(offer) = world.find(&decision.action) else {
            continue;
        };
        world.apply(&offer, &mut Recorded::new(&decision.choices), &mut scratch);
        kept += usize::from(number > 0 || chosen.is_none());
        decisions.push(Decision::performed(&decision.action, &scratch));
        violation = watch.after(&world, &scratch);
        if violation.is_some() {
            break;
        }
    }
    let first_harmless = decisions.len();
    for _ in 0..QUIET_STEPS_MAX {
        if violation.is_some() {
            break;
        }
        let Some(decision) = harmless_step(&mut world, &mut scratch, &decisions[first_harmless..]) else {
            break;
        };
        decisions.push(decision);
        violation = watch.after(&world, &scratch);
    }
    let violation = violation.or_else(|| watch.for_good(&world));
    BranchRun {
        decisions,
        violation,
        kept,
    }
}

fn save(call: &mut Call<'_>, opened: &LoadedTrace, at: usize, branched: BranchRun) -> CommandResult {
    let mut trace = TraceFile::record(&Run {
        scenario: &opened.trace.scenario,
        pace: TimeModel::Free,
        seed: opened.trace.header.seed,
        decisions: &branched.decisions,
        violation: branched.violation.as_ref(),
    })?;
    trace.header.parent = Some(format!("{} at step {at}", opened.name));
    let path = traces::keep(call, &trace, &format!("{}-branch-{at}", opened.name));
    let later = opened.trace.steps.len() - at;
    writeln!(
        call.out,
        "{}   {}, {} of the {later} later steps kept",
        path.as_deref().unwrap_or("not saved"),
        counted(trace.steps.len(), "step"),
        branched.kept,
    );
    match &branched.violation {
        Some(violation) => writeln!(
            call.out,
            "  VIOLATED {}: {}",
            violation.property, violation.failure.reason
        ),
        None => call.out.line("  nothing is violated"),
    }
    if let Some(path) = path.as_deref().map(quoted) {
        writeln!(call.out, "\n  replay      sim replay {path} --diff --from {}", at + 1);
    }
    Ok(Exit::Expected)
}
