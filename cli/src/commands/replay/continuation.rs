//! `sim replay --continue`: runs the cluster until it is quiescent, or searches for a further violation from the last step.

use checker::explore::{Found, Plan, SamplerKind, explore_from};
use checker::watch::Violation;
use models::Kafka;
use models::config::TimeModel;
use models::state::slots::Value;
use scenarios::builtin;
use scenarios::diagnosis::answer::Verdict;
use sim_core::Scratch;
use sim_core::trace::Decision;
use sim_core::words::counted;
use sim_explain::narrate::ReplayedTrace;
use sim_text::input::quote::quoted;

use super::report::{self, StepSelection};
use crate::commands::Call;
use crate::exit::{CallError, CommandResult};
use crate::loaded::{LoadedTrace, QUIET_STEPS_MAX, harmless_step};
use crate::process::interrupt;
use crate::traces;

/// Continues after the last shown step until the cluster is quiescent, without further faults.
pub fn until_quiescent(
    call: &mut Call<'_>,
    opened: &LoadedTrace,
    replayed_trace: &ReplayedTrace<'_>,
    shown: &StepSelection<'_>,
) -> CommandResult {
    needs_no_clock(opened)?;
    let (mut decisions, broken) = settle(opened, replayed_trace, shown.to);
    let added = decisions.len();
    let mut all: Vec<Decision<Kafka>> = replayed_trace.decisions()[..shown.to].to_vec();
    all.append(&mut decisions);
    let longer = ReplayedTrace::of(replayed_trace.config(), replayed_trace.initial(), &all)
        .expect("each of these decisions was performed just now");
    let shown = StepSelection {
        to: all.len(),
        ..*shown
    };
    report::head(call.out, opened);
    report::steps(call.out, opened, &longer, &shown, shown.from..=shown.to);
    let ending = if added < QUIET_STEPS_MAX {
        "until the cluster is quiescent"
    } else {
        "and the cluster has still not settled"
    };
    let sentence = format!(
        "({} after step {}, {ending})",
        counted(added, "step"),
        all.len() - added
    );
    writeln!(call.out, "      {sentence}");
    if let Some(violation) = &broken {
        report::violation(call.out, &violation.failure.reason, violation.property);
    }
    shown.history(&longer).iter().for_each(|history| history.text(call.out));
    let recorded = opened
        .trace
        .header
        .violated
        .as_ref()
        .filter(|it| it.step <= all.len() - added);
    let verdict = match broken {
        // The replayed steps already have this violation.
        Some(violation) if recorded.is_some_and(|it| it.property == violation.property) => Verdict::AsExpected,
        Some(_) => Verdict::Violated,
        None if added < QUIET_STEPS_MAX => Verdict::NoneFound,
        None => Verdict::Inconclusive,
    };
    Ok(verdict.exit())
}

fn settle(
    opened: &LoadedTrace,
    replayed_trace: &ReplayedTrace<'_>,
    from: usize,
) -> (Vec<Decision<Kafka>>, Option<Violation>) {
    let mut world = replayed_trace.world_after(from);
    let watch = opened.built.watch(&world);
    let mut scratch = Scratch::watching(opened.built.step_properties.clone());
    let (mut decisions, mut broken) = (Vec::new(), None);
    for _ in 0..QUIET_STEPS_MAX {
        let Some(decision) = harmless_step(&mut world, &mut scratch, &decisions) else {
            break;
        };
        decisions.push(decision);
        broken = broken.or_else(|| watch.after(&world, &scratch));
    }
    (decisions, broken.or_else(|| watch.for_good(&world)))
}

/// Searches for a violation after the last shown step.
pub fn explore(
    call: &mut Call<'_>,
    opened: &LoadedTrace,
    replayed_trace: &ReplayedTrace<'_>,
    shown: &StepSelection<'_>,
) -> CommandResult {
    needs_no_clock(opened)?;
    let world = replayed_trace.world_after(shown.to);
    let initial: Vec<Value> = world.values().to_vec();
    let plan = Plan {
        sampler: SamplerKind::Uniform,
        jobs: call.settings.jobs(),
        ..opened.built.plan()
    };
    let tried = explore_from(&plan, &initial, &mut |_, _| interrupt::flow());
    report::head(call.out, opened);
    report::steps(call.out, opened, replayed_trace, shown, shown.from..=shown.to);
    let runs = counted(tried.runs, "run");
    let Some((seed, found)) = tried.first else {
        writeln!(
            call.out,
            "      searched onward from step {}: none found in {runs}",
            shown.to
        );
        return Ok(Verdict::NoneFound.exit().unless_interrupted(interrupt::is_requested()));
    };
    let mut decisions = replayed_trace.decisions()[..shown.to].to_vec();
    decisions.extend(found.decisions);
    let found = Found { decisions, ..found };
    let mut trace = traces::record(&opened.trace.scenario, seed, &found)?;
    trace.header.parent = Some(format!("{} at step {}", opened.name, shown.to));
    let path = traces::keep(call, &trace, &format!("{}-from-{}", opened.name, shown.to));
    writeln!(
        call.out,
        "      searched onward from step {}: found in {runs}",
        shown.to
    );
    report::violation(call.out, &found.violation.failure.reason, found.violation.property);
    if let Some(path) = path.as_deref().map(quoted) {
        writeln!(call.out, "\n  replay      sim replay {path} --diff");
        writeln!(call.out, "  smaller     sim shrink {path}");
    }
    Ok(Verdict::Violated.exit())
}

/// Refuses a trace with a clock, because `--continue` picks every event without one.
fn needs_no_clock(opened: &LoadedTrace) -> Result<(), CallError> {
    match opened.trace.pace() {
        TimeModel::Free => Ok(()),
        TimeModel::Clock => {
            let refusal = CallError::usage("--continue needs a trace without a clock: this one comes from `sim run`");
            let scenario = &opened.trace.scenario.name;
            Err(match builtin::find(scenario) {
                Some(_) => refusal.help(format!("`sim run {scenario} --until 10min` continues its scenario")),
                None => refusal.help("continue its scenario with `sim run` and a later --until"),
            })
        }
    }
}
