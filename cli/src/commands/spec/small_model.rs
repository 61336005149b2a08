//! `sim spec` for a small model: reads its bounds and guards from the flags, searches it, and prints the report.

use scenarios::diagnosis::answer::SearchEnd;
use scenarios::small_models::{BoundKind, Parameters, SmallModel};
use sim_core::words::grouped;
use sim_specs::Guard;
use sim_text::renamed::{current_name, released_name};

use super::flags::refuse_foreign;
use crate::args::Spec;
use crate::commands::Call;
use crate::exit::{CallError, CommandResult};
use crate::process::interrupt;
use crate::process::progress::Progress;

/// Searches all states, and prints the report below the bounds.
pub fn run(call: &mut Call<'_>, args: &Spec, model: &SmallModel) -> CommandResult {
    let parameters = read_parameters(args, model)?;
    call.text_only(&format!("sim spec {}", model.name))?;
    call.out.note(format_args!("searching {}", model.name));
    let system = model.system(&parameters);
    let mut progress = Progress::new(call.settings.verbosity);
    let report = system.search(call.settings.jobs(), args.max_states, &mut |at| {
        progress.tick(|_| format!("{} states, depth {}", grouped(at.states), at.depth));
        interrupt::flow()
    });
    drop(progress);
    let exit = SearchEnd::from(&report.verdict).exit(interrupt::is_requested());
    writeln!(call.out, "bounds     {}", model.bounds_text(&parameters));
    if !args.off.is_empty() {
        writeln!(call.out, "off        {}", args.off.join(", "));
    }
    call.out.text(&report);
    Ok(exit)
}

fn read_parameters(args: &Spec, model: &SmallModel) -> Result<Parameters, CallError> {
    let mut parameters = model.defaults();
    read_sizes(args, model, &mut parameters)?;
    let faults = read_faults(args, model, &mut parameters);
    let guards = read_guards(args, model, &mut parameters);
    // If both flags are wrong, the models of consumer groups report `--off`, and the others `--faults`.
    match model.name {
        "groups" | "handover" => guards.and(faults)?,
        _ => faults.and(guards)?,
    }
    Ok(parameters)
}

/// Reads the flags that set a size of this model, and refuses those of other specifications.
fn read_sizes(args: &Spec, model: &SmallModel, parameters: &mut Parameters) -> Result<(), CallError> {
    let mut flags = vec![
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
    let mut sizes = Vec::new();
    for bound in model.bounds {
        if let BoundKind::Size { flag, max } = bound.kind {
            let index = flags.iter().position(|(name, _)| *name == flag);
            let (_, value) = flags.remove(index.expect("`sim spec` has the flag of each size"));
            sizes.extend(value.map(|value| (bound.name, in_range(flag, value, max))));
        }
    }
    // A flag of another specification is the likelier mistake, so it is reported before a number out of range.
    refuse_foreign(model.name, &flags)?;
    for (name, value) in sizes {
        parameters.set_bound(name, value?);
    }
    Ok(())
}

/// Accepts a number from 1 to `max`.
fn in_range(flag: &str, value: usize, max: u8) -> Result<u8, CallError> {
    match u8::try_from(value) {
        Ok(value) if (1..=max).contains(&value) => Ok(value),
        _ => Err(CallError::usage(format!("{flag} expects a number from 1 to {max}"))),
    }
}

/// Reads the fault budgets of `--faults`.
fn read_faults(args: &Spec, model: &SmallModel, parameters: &mut Parameters) -> Result<(), CallError> {
    let budgets = model.bounds.iter().filter(|bound| bound.kind == BoundKind::Fault);
    let kinds: Vec<&str> = budgets.map(|bound| bound.name).collect();
    for fault in &args.faults {
        let (kind, count) = fault.split_once('=').unwrap_or((fault, ""));
        let kind = if kinds.contains(&kind) {
            kind
        } else {
            released_name(kind)
        };
        let Some(count) = count.parse().ok().filter(|_| kinds.contains(&kind)) else {
            let message = format!("sim spec {} does not know the fault {fault}", model.name);
            let kinds = Vec::from_iter(kinds.iter().copied().map(current_name));
            return Err(CallError::usage(message).help(match kinds.first() {
                Some(first) => format!("it knows {}, as in {first}=1", kinds.join(", ")),
                None => "it has no faults".to_owned(),
            }));
        };
        parameters.set_bound(kind, count);
    }
    Ok(())
}

/// Switches off the guards that `--off` names.
fn read_guards(args: &Spec, model: &SmallModel, parameters: &mut Parameters) -> Result<(), CallError> {
    for name in &args.off {
        let Some(guard) = model.guards.iter().find(|guard| *guard == name) else {
            let guards = model.guards.join(", ");
            let message = format!("{} has no rule `{name}`; rules: {guards}", model.name);
            return Err(CallError::usage(message));
        };
        parameters.set_guard(guard, Guard::Off);
    }
    Ok(())
}
