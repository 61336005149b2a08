//! The commands, one module each. None imports another one: what two of them share is outside of this folder.

mod audit;
mod autopsy;
mod branch;
mod check;
mod compare;
mod completions;
mod confirm;
mod conform;
mod ctl;
mod describe;
mod explain;
mod explore;
mod export;
mod graph;
mod lab;
mod lag;
mod list;
mod man;
mod matrix;
mod mutants;
mod new;
mod page;
mod plan;
mod record;
mod replay;
mod report;
mod run;
mod selfcheck;
mod serve;
mod shell;
mod shrink;
mod spec;
mod sweep;
mod test;
mod validate;
mod whence;

use scenarios::diagnosis::answer::Exit;

use crate::args::help::Extent;
use crate::args::{Check, Explore, Format, Matrix, Merge, Mutants, Verb};
use crate::call::Call;
use crate::exit::{CallError, CommandResult};
use crate::parts::{self, Parts};
use crate::process::output::Output;
use crate::settings::{Settings, Source};
use crate::{evidence, ignored_flags, overview, traces};

/// Runs the command that the user typed.
pub fn call(mut verb: Option<Verb>, settings: Settings, out: &mut Output) -> CommandResult {
    if !settings.releases.is_empty() {
        take_releases(verb.as_mut(), &settings.releases)?;
    }
    let mut call = Call { out, settings };
    limit_csv(&mut call, verb.as_ref())?;
    let mut is_in_doubt = false;
    let mut last_hint = None;
    if let Some(verb) = &verb {
        if let Verb::Explore(Explore {
            save: Some(file),
            shard,
            ..
        })
        | Verb::Mutants(Mutants {
            save: Some(file),
            shard,
            ..
        })
        | Verb::Matrix(Matrix {
            save: Some(file),
            shard,
            ..
        }) = verb
        {
            parts::can_save(file, *shard)?;
        }
        is_in_doubt = traces::report_doubts(verb, &mut call);
        let stand_in = call.settings.named_preset().and_then(sim_formats::preset::stand_in);
        // Nothing stands above the verdict of a search.
        let is_search = matches!(verb, Verb::Explore(_) | Verb::Check(_));
        if is_search {
            last_hint = stand_in;
        } else {
            stand_in.iter().for_each(|sentence| call.out.hint(sentence));
        }
        if let Verb::Explore(Explore { racks, .. }) | Verb::Check(Check { racks, .. }) = verb {
            call.settings.racks.clone_from(racks);
        }
        ignored_flags::warn(verb, &mut call);
        ignored_flags::english_only(verb, &mut call);
        evidence::adopt_release(verb, &mut call.settings);
    }
    let exit = dispatch(call, verb)?;
    last_hint.iter().for_each(|sentence| out.hint(sentence));
    match exit {
        Exit::Expected if is_in_doubt => Ok(Exit::Inconclusive),
        exit => Ok(exit),
    }
}

/// Refuses `--format csv` for all commands except `compare`. Such a format from a variable or from sim.ron gives text.
fn limit_csv(call: &mut Call<'_>, verb: Option<&Verb>) -> Result<(), CallError> {
    if call.out.format != Format::Csv || matches!(verb, Some(Verb::Compare(_))) {
        return Ok(());
    }
    if *call.settings.source("format") == Source::Flag {
        let refusal = CallError::usage("only `sim compare` has --format csv");
        return Err(refusal.help("use --format json, or `sim export TRACE --to csv` for the steps of a trace"));
    }
    call.out.format = Format::Human;
    call.settings.flag("format", Some("human"));
    Ok(())
}

/// Gives the list of `--release a,b` to a command that compares releases, and refuses it for any other.
fn take_releases(verb: Option<&mut Verb>, releases: &[String]) -> Result<(), CallError> {
    let is_of_model = |args: &Explore| {
        args.kafka.is_none()
            && args.control_plane.is_none()
            && !args.scenario.as_deref().is_some_and(traces::is_session)
    };
    match verb {
        Some(Verb::Explore(args)) if is_of_model(args) => {}
        Some(Verb::Compare(args)) => args.presets.extend_from_slice(releases),
        _ => {
            let help = format!("`sim explore --release {}` searches each of them", releases.join(","));
            return Err(CallError::usage("--release takes only one release here").help(help));
        }
    }
    Ok(())
}

fn dispatch(mut call: Call<'_>, verb: Option<Verb>) -> CommandResult {
    match verb {
        None => {
            call.out.text(overview::text(Extent::Screen));
            Ok(Exit::Expected)
        }
        Some(Verb::List(args)) => list::run(&mut call, &args),
        Some(Verb::Validate(args)) => validate::run(&mut call, &args),
        Some(Verb::Spec(args)) => spec::run(&mut call, &args),
        Some(Verb::Graph(args)) => graph::run(&mut call, &args),
        Some(Verb::Lab(args)) => lab::run(&mut call, &args),
        Some(Verb::Check(args)) => check::run(&mut call, &args),
        Some(Verb::Explore(args)) => explore::run(&mut call, &args),
        Some(Verb::Sweep(args)) => sweep::run(&mut call, &args),
        Some(Verb::Merge(args)) => merge(&mut call, &args),
        Some(Verb::Run(args)) => run::run(&mut call, &args),
        Some(Verb::Shell(args)) => shell::run(&mut call, &args),
        Some(Verb::Page(args)) => page::run(&mut call, &args),
        Some(Verb::Serve(args)) => serve::run(&mut call, &args),
        Some(Verb::Ctl(args)) => ctl::run(&mut call, &args),
        Some(Verb::Test(args)) => test::run(&mut call, &args),
        Some(Verb::Replay(args)) => replay::run(&mut call, &args),
        Some(Verb::Shrink(args)) => shrink::run(&mut call, &args),
        Some(Verb::Explain(args)) => explain::run(&mut call, &args),
        Some(Verb::Report(args)) => report::run(&mut call, &args),
        Some(Verb::Describe(args)) => describe::run(&mut call, &args),
        Some(Verb::Autopsy(args)) => autopsy::run(&mut call, &args),
        Some(Verb::Audit(args)) => audit::run(&mut call, &args),
        Some(Verb::Plan(args)) => plan::run(&mut call, &args),
        Some(Verb::Lag(args)) => lag::run(&mut call, &args),
        Some(Verb::Whence(args)) => whence::run(&mut call, &args),
        Some(Verb::Branch(args)) => branch::run(&mut call, &args),
        Some(Verb::Export(args)) => export::run(&mut call, &args),
        Some(Verb::Conform(args)) => conform::run(&mut call, &args),
        Some(Verb::Confirm(args)) => confirm::run(&mut call, &args),
        Some(Verb::Record(args)) => record::run(&mut call, &args),
        Some(Verb::Mutants(args)) => mutants::run(&mut call, &args),
        Some(Verb::Matrix(args)) => matrix::run(&mut call, &args),
        Some(Verb::Compare(args)) => compare::run(&mut call, &args, explore::search_side),
        Some(Verb::New(args)) => new::run(&mut call, &args),
        Some(Verb::Selfcheck(args)) => selfcheck::run(&mut call, &args),
        Some(Verb::Completions(args)) => completions::run(&mut call, &args),
        Some(Verb::Man(args)) => man::run(&mut call, &args),
    }
}

/// `sim merge`: prints the answer of a command whose parts ran on several machines.
fn merge(call: &mut Call<'_>, args: &Merge) -> CommandResult {
    let parts = Parts::read(&args.parts)?;
    let missing = parts.missing().join(", ");
    let exit = match parts.typed(call)? {
        Verb::Explore(args) => {
            call.settings.racks.clone_from(&args.racks);
            explore::merge(call, &args, parts)?
        }
        Verb::Mutants(args) => mutants::merge(call, &args, &parts)?,
        Verb::Matrix(args) => matrix::merge(call, &args, &parts)?,
        _ => return Err(CallError::usage("this command has no parts")),
    };
    if missing.is_empty() {
        return Ok(exit);
    }
    call.out
        .hint(format_args!("the answer is incomplete: no file has part {missing}"));
    Ok(Exit::worst([exit, Exit::Inconclusive]))
}
