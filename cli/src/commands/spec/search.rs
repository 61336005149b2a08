//! Searches a small model whose properties may be violated, and prints the report.

use std::ops::ControlFlow;

use checker::spec::Guard;
use sim_search::search::OnViolation;
use sim_search::{Search, System, Verdict};

use crate::args::Spec;
use crate::commands::Call;
use crate::exit::{CallError, Ended, Exit};
use crate::interrupt;
use crate::output::grouped;
use crate::progress::Progress;

/// A name with its description and its search.
pub struct Model {
    pub name: &'static str,
    pub about: &'static str,
    pub run: fn(&mut Call<'_>, &Spec) -> Ended,
}

/// Refuses the flags of other models. `own` are the flags that this one has.
pub fn only_flags(args: &Spec, own: &[&str]) -> Result<(), CallError> {
    let given = [
        ("--replicas", args.replicas),
        ("--records", args.records),
        ("--log-size", args.log_size),
        ("--max-leader-epoch", args.max_leader_epoch),
        ("--max-offset", args.max_offset),
        ("--max-version", args.max_version),
        ("--voters", args.voters),
        ("--observers", args.observers),
        ("--entries", args.entries),
        ("--property", args.property.as_ref().map(|_| 0)),
        ("--controllers", args.controllers.then_some(0)),
        ("--client", args.client.then_some(0)),
        ("--reduce", args.reduce.first().map(|_| 0)),
    ];
    let foreign: Vec<(&str, Option<usize>)> = given.into_iter().filter(|(flag, _)| !own.contains(flag)).collect();
    only_own(&args.variant, &foreign)
}

/// Returns a bound from 1 to `max`.
pub fn bound(flag: &str, value: Option<usize>, default: u8, max: u8) -> Result<u8, CallError> {
    match value {
        None => Ok(default),
        Some(value) => match u8::try_from(value) {
            Ok(value) if (1..=max).contains(&value) => Ok(value),
            _ => Err(CallError::usage(format!("{flag} expects a number from 1 to {max}"))),
        },
    }
}

/// Reads the number of faults of each kind that a model has.
pub fn read_faults(args: &Spec, kinds: &mut [(&str, &mut u8)]) -> Result<(), CallError> {
    for fault in &args.faults {
        let (name, count) = fault.split_once('=').unwrap_or((fault, ""));
        let known = kinds.iter_mut().find(|(kind, _)| *kind == name).zip(count.parse().ok());
        let Some(((_, number), count)) = known else {
            let names: Vec<&str> = kinds.iter().map(|(kind, _)| *kind).collect();
            let message = format!("sim spec {} does not know the fault {fault}", args.variant);
            return Err(CallError::usage(message).help(match names.first() {
                Some(first) => format!("it knows {}, as in {first}=1", names.join(", ")),
                None => "it has no faults".to_owned(),
            }));
        };
        **number = count;
    }
    Ok(())
}

/// Switches off the rules that the call names.
pub fn switch_off(args: &Spec, rules: &mut [(&str, &mut Guard)]) -> Result<(), CallError> {
    for off in &args.off {
        let Some((_, guard)) = rules.iter_mut().find(|(rule, _)| rule == off) else {
            let names: Vec<&str> = rules.iter().map(|(rule, _)| *rule).collect();
            let (variant, names) = (&args.variant, names.join(", "));
            return Err(CallError::usage(format!(
                "{variant} has no rule `{off}`; rules: {names}"
            )));
        };
        **guard = Guard::Off;
    }
    Ok(())
}

/// Searches all states, and prints the report below the bounds.
pub fn run<S>(call: &mut Call<'_>, args: &Spec, system: &S, bounds: &str) -> Ended
where
    S: System<State: Send + Sync> + Sync,
    S::Action: std::fmt::Display,
{
    call.text_only(&format!("sim spec {}", args.variant))?;
    call.out.note(format_args!("searching {}", args.variant));
    let search = Search {
        max_states: args.max_states,
        on_violation: OnViolation::CountAll,
        ..Search::breadth_first()
    };
    let mut progress = Progress::new(call.settings.talk);
    let report = search.run_on(call.settings.jobs(), system, &mut |at| {
        progress.tick(|_| format!("{} states, depth {}", grouped(at.states), at.depth));
        match interrupt::asked() {
            true => ControlFlow::Break(()),
            false => ControlFlow::Continue(()),
        }
    });
    drop(progress);
    let exit = match report.verdict {
        Verdict::Holds => Exit::Expected,
        Verdict::Violated { .. } => Exit::Unexpected,
        Verdict::Inconclusive(_) if interrupt::asked() => Exit::Interrupted,
        Verdict::Inconclusive(_) => Exit::Unsettled,
    };
    writeln!(call.out, "bounds     {bounds}");
    if !args.off.is_empty() {
        writeln!(call.out, "off        {}", args.off.join(", "));
    }
    call.out.text(&report);
    Ok(exit)
}

/// Refuses a flag that does not apply to the specification.
pub(super) fn only_own<T>(variant: &str, foreign: &[(&str, Option<T>)]) -> Result<(), CallError> {
    match foreign.iter().find(|(_, value)| value.is_some()) {
        Some((flag, _)) => Err(CallError::usage(format!("{variant} has no bound {flag}"))),
        None => Ok(()),
    }
}
