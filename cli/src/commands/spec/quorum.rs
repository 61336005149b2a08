//! `sim spec raft` and `sim spec zab`: search a quorum within bounds, with all rules or without some.

use models::consensus::net::{Faults, Kind, Layer};
use models::consensus::raft::Flushing;
use models::consensus::raft::rules::Rules;
use models::consensus::{raft, zab};
use models::rules::{NotASwitch, Switch};
use scenarios::diagnosis::answer::SearchEnd;
use sim_search::engine::{BfsOptions, SearchVerdict, Stopped};
use sim_specs::quorum::{Granularity, QuorumModel, Reduced, Voters};
use sim_text::input::spelling::did_you_mean;
use sim_text::renamed::{current_name, released_name};

use super::flags::refuse_foreign;
use super::quorum_report::{Bounds, ChangedSwitches, QuorumReport, properties};
use crate::answers::search_report::progress_line;
use crate::args::{ReduceQuorum, Spec};
use crate::commands::Call;
use crate::exit::{CallError, CommandResult};
use crate::process::interrupt;
use crate::process::memory::MemoryLimit;
use crate::process::progress::Progress;

/// Maximum number of members. Leaves room for three observers next to five voters.
const MEMBERS_MAX: usize = 8;

/// Returns the flags of the call that apply only to a quorum.
pub fn quorum_flags(args: &Spec) -> Vec<(&'static str, Option<()>)> {
    let is = |given: bool| given.then_some(());
    vec![
        ("--voters", args.voters.map(drop)),
        ("--observers", args.observers.map(drop)),
        ("--entries", args.entries.map(drop)),
        ("--faults", is(!args.faults.is_empty())),
        ("--off", is(!args.off.is_empty())),
        ("--controllers", is(args.controllers)),
        ("--client", is(args.client)),
        ("--property", args.property.as_ref().map(drop)),
        ("--reduce", is(!args.reduce.is_empty())),
        ("--max-states", args.max_states.map(drop)),
    ]
}

/// Searches a quorum.
pub fn run(call: &mut Call<'_>, args: &Spec) -> CommandResult {
    let foreign = [
        ("--replicas", args.replicas),
        ("--log-size", args.log_size),
        ("--records", args.records),
        ("--max-leader-epoch", args.max_leader_epoch),
        ("--max-offset", args.max_offset),
        ("--max-version", args.max_version),
    ];
    refuse_foreign(&args.variant, &foreign)?;
    call.settings.flag("max-states", args.max_states);
    let (subject, mut bounds) = subject(args)?;
    bounds.max_states = call.settings.number("max-states");
    if let Some(name) = &args.property {
        let names: Vec<&str> = properties(&args.variant).iter().map(|(name, _)| *name).collect();
        if !names.contains(&name.as_str()) {
            return Err(unknown(&args.variant, "property", name, &names, "properties"));
        }
    }
    call.out.note(format_args!("searching {}", args.variant));
    let mut memory = MemoryLimit::new(call.settings.memory());
    let search = BfsOptions {
        threads: call.settings.jobs(),
        max_states: Some(bounds.max_states),
        max_memory: Some(memory.of_search()),
        ..BfsOptions::default()
    };
    let mut progress = Progress::new(call.settings.verbosity);
    let searched = subject.search(args.property.as_deref(), bounds.reduced, &search, &mut |come| {
        progress.tick(|seconds| progress_line(come, seconds));
        memory.check()?;
        interrupt::flow()
    });
    drop(progress);
    let mut searched = searched.map_err(|trouble| CallError::io(trouble.to_string()))?;
    if let SearchVerdict::Inconclusive(stopped) = &mut searched.report.verdict
        && memory.is_reached
    {
        *stopped = Stopped::MaxMemory;
    }
    let exit = SearchEnd::from(&searched.report.verdict).exit(interrupt::is_requested());
    let report = QuorumReport {
        variant: &args.variant,
        bounds,
        searched,
    };
    call.answer(&report, exit)
}

fn subject(args: &Spec) -> Result<(QuorumModel, Bounds), CallError> {
    let (voters, observers) = (args.voters.unwrap_or(3), args.observers.unwrap_or(0));
    if !(1..=5).contains(&voters) || voters + observers > MEMBERS_MAX {
        let text = format!(
            "`--voters {voters}` with {observers} observers is out of range: the model has room for 1 to 5 voters, and {MEMBERS_MAX} members in all"
        );
        return Err(CallError::usage(text));
    }
    let entries = args.entries.unwrap_or(1);
    let entries = u8::try_from(entries).map_err(|_| CallError::usage("--entries expects a number up to 255"))?;
    let faults = faults(args, entries)?;
    let (reduced, flushing) = reductions(args);
    let bounds = |off| Bounds {
        voters,
        observers,
        entries,
        faults: faults.clone(),
        off,
        reduced,
        flushing,
        client: Layer::Absent,
        max_states: 0,
    };
    if args.variant == "zab" {
        let foreign = [
            ("--observers", args.observers.map(drop)),
            ("--controllers", args.controllers.then_some(())),
            ("--reduce flush", (flushing == Flushing::AtOnce).then_some(())),
            ("--reduce alike", (reduced.voters == Voters::Alike).then_some(())),
        ];
        refuse_foreign("zab", &foreign)?;
        let (config, off) = ensemble(args, voters as u8, faults.clone())?;
        let client = config.client;
        let bounds = Bounds { client, ..bounds(off) };
        return Ok((QuorumModel::Zab(config), bounds));
    }
    refuse_foreign("raft", &[("--client", args.client.then_some(()))])?;
    let mut rules = Rules::NEWEST;
    let off = apply_switches(args, |name, value| rules.set(name, value), &Rules::values())?;
    // Only controllers read how much metadata a process considers committed.
    let controllers = if args.controllers || needs_controllers(&rules) {
        Layer::Attached
    } else {
        Layer::Absent
    };
    let config = raft::Config {
        observers: observers as u8,
        controllers,
        commit_news: controllers,
        followers: Layer::Attached,
        flushing,
        ..raft::Config::new(voters as u8, rules, faults.clone())
    };
    if flushing == Flushing::AtOnce && voters == 1 {
        return Err(CallError::usage(
            "`--reduce flush` needs more than one voter: alone it commits by its flush",
        ));
    }
    let subject = QuorumModel::Raft(config);
    if reduced.voters == Voters::Alike && !subject.has_alike() {
        let refusal = CallError::usage("`--reduce alike`: something tells the voters of this quorum apart");
        return Err(refusal
            .help("it needs three voters without observers and controllers, and no fault timeout, reconfig or fail"));
    }
    Ok((subject, bounds(off)))
}

/// Returns the configuration of a ZooKeeper ensemble.
fn ensemble(args: &Spec, servers: u8, faults: Faults) -> Result<(zab::Config, ChangedSwitches), CallError> {
    let mut rules = zab::Rules::ALL_ON;
    let off = apply_switches(args, |name, value| rules.set(name, value), &zab::Rules::values())?;
    let client = if args.client || needs_client(args, &rules) {
        Layer::Attached
    } else {
        Layer::Absent
    };
    let config = zab::Config {
        servers,
        rules,
        faults,
        client,
    };
    Ok((config, off))
}

/// Returns the reductions that `--reduce` names.
fn reductions(args: &Spec) -> (Reduced, Flushing) {
    let has = |how| args.reduce.contains(&how);
    let grain = if has(ReduceQuorum::Coarse) {
        Granularity::RoundTrips
    } else {
        Granularity::Fine
    };
    let voters = if has(ReduceQuorum::Alike) {
        Voters::Alike
    } else {
        Voters::Apart
    };
    let flushing = if has(ReduceQuorum::Flush) {
        Flushing::AtOnce
    } else {
        Flushing::Later
    };
    (Reduced { grain, voters }, flushing)
}

/// Returns the error for a name that does not exist in the model.
fn unknown(variant: &str, what: &str, name: &str, names: &[&str], several: &str) -> CallError {
    let refusal = CallError::usage(format!("{variant} has no {what} `{name}`"));
    match did_you_mean(name, names.iter().copied()) {
        Some(meant) => refusal.help(format!("did you mean `{meant}`?")),
        None => refusal.help(format!("its {several} are {}", names.join(", "))),
    }
}

/// Returns true if a rule is off that applies only to controllers.
fn needs_controllers(rules: &Rules) -> bool {
    rules.controller_resign_coupled == Switch::Off || rules.snapshot_on_promotion == Switch::Off
}

/// Returns true if the call needs a client: for a rule that is off, or for a property.
fn needs_client(args: &Spec, rules: &zab::Rules) -> bool {
    let of_client = sim_specs::quorum::zab::OF_CLIENT;
    let asked = args.property.as_deref().is_some_and(|name| of_client.contains(&name));
    asked || rules.seen_zxid_checked == Switch::Off || rules.session_owner_checked == Switch::Off
}

/// Sets the switches of `--off`. Without a value, a switch gets the value from before the fix.
fn apply_switches(
    args: &Spec,
    mut set: impl FnMut(&str, &str) -> Result<(), NotASwitch>,
    values: &[(&'static str, Vec<&'static str>)],
) -> Result<ChangedSwitches, CallError> {
    let mut off = Vec::new();
    for word in &args.off {
        let (name, value) = word
            .split_once('=')
            .map_or((word.as_str(), None), |(name, value)| (name, Some(value)));
        let name = name.replace('-', "_");
        let Some((known, words)) = values.iter().find(|(known, _)| *known == name) else {
            let names: Vec<&str> = values.iter().map(|(name, _)| *name).collect();
            return Err(unknown(&args.variant, "switch", &name, &names, "switches"));
        };
        let value = value.unwrap_or(words[0]);
        if set(known, value).is_err() {
            let refusal = CallError::usage(format!("switch `{known}` has no value `{value}`"));
            return Err(refusal.help(format!("its values are {}", words.join(", "))));
        }
        off.push((name, value.to_owned()));
    }
    Ok(off)
}

fn faults(args: &Spec, entries: u8) -> Result<Faults, CallError> {
    let names: Vec<&str> = Kind::ALL.iter().map(|kind| current_name(kind.name())).collect();
    let mut faults = Faults::entries(entries);
    for word in &args.faults {
        let Some((kind, number)) = word.split_once('=') else {
            return Err(CallError::usage(format!("--faults expects KIND=N, got `{word}`")));
        };
        let kind = kind.trim().replace('_', "-");
        let Some(known) = Kind::named(&kind).or_else(|| Kind::named(released_name(&kind))) else {
            return Err(unknown("a quorum", "fault", &kind, &names, "faults"));
        };
        let number = number.trim().parse();
        let left = number.map_err(|_| CallError::usage(format!("a budget is a number from 0 to 255, got `{word}`")))?;
        faults = faults.with(known, left);
    }
    Ok(faults)
}
