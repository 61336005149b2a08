//! `sim spec raft` and `sim spec zab`: search a quorum within bounds, with all rules or without some.

use checker::engine::{Compact, CompactReport, CompactVerdict, Stopped};
use checker::quorum::{Grain, Reduced, Searched, Step, Subject, Voters};
use models::consensus::net::{Faults, Kind, Layer};
use models::consensus::raft::Flushing;
use models::consensus::{raft, zab};
use models::rules::{NotASwitch, Switch};
use scenarios::input::spelling::did_you_mean;
use sim_core::Budget;

use super::only_own;
use crate::args::{ReduceQuorum, Spec};
use crate::commands::Call;
use crate::commands::check::report::{became, word, wrapped};
use crate::exit::{CallError, Ended, Exit};
use crate::interrupt;
use crate::output::{Format, Tone, counted, grouped};
use crate::progress::Progress;

/// The models of a quorum with their descriptions.
pub const ALL: [(&str, &str); 2] = [
    (
        "raft",
        "the KRaft metadata quorum: elections, replication, controllers, changes of the voters",
    ),
    (
        "zab",
        "the ZooKeeper ensemble: election, discovery, synchronisation, broadcast",
    ),
];

/// Maximum number of members. Leaves room for three observers next to five voters.
const MEMBERS_MAX: usize = 8;

/// Returns the flags of the call that apply only to a quorum.
pub fn given(args: &Spec) -> Vec<(&'static str, Option<()>)> {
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

/// The bounds of a search, for its report.
struct Bounds {
    voters: usize,
    observers: usize,
    entries: u8,
    faults: Faults,
    off: Off,
    reduced: Reduced,
    flushing: Flushing,
    client: Layer,
    max_states: u64,
}

/// Searches a quorum.
pub fn run(call: &mut Call<'_>, args: &Spec) -> Ended {
    let foreign = [
        ("--replicas", args.replicas),
        ("--log-size", args.log_size),
        ("--records", args.records),
        ("--max-leader-epoch", args.max_leader_epoch),
        ("--max-offset", args.max_offset),
        ("--max-version", args.max_version),
    ];
    only_own(&args.variant, &foreign)?;
    call.settings
        .flag("max-states", args.max_states.map(|states| states.to_string()));
    let (subject, mut bounds) = subject(args)?;
    bounds.max_states = call.settings.number("max-states");
    if let Some(name) = &args.property {
        let names: Vec<&str> = properties(&args.variant).iter().map(|(name, _)| *name).collect();
        if !names.contains(&name.as_str()) {
            return Err(unknown(&args.variant, "property", name, &names, "properties"));
        }
    }
    call.out.note(format_args!("searching {}", args.variant));
    let search = Compact {
        threads: call.settings.jobs(),
        max_states: Some(bounds.max_states),
        ..Compact::default()
    };
    let mut progress = Progress::new(call.settings.talk);
    let searched = subject.search(args.property.as_deref(), bounds.reduced, &search, &mut |come| {
        progress.tick(|seconds| {
            let (states, frontier) = (grouped(come.states as u64), grouped(come.frontier as u64));
            let speed = grouped(come.states as u64 / seconds);
            format!(
                "{states} states, frontier {frontier}, depth {}, {speed} states/s",
                come.depth
            )
        });
        interrupt::flow()
    });
    drop(progress);
    let searched = searched.map_err(|trouble| CallError::io(trouble.to_string()))?;
    let exit = exit(&searched.report);
    match call.out.format {
        Format::Human => human(call, args, &bounds, &searched),
        Format::Json | Format::Jsonl => json::print(call, args, &bounds, &searched, exit),
    }
    Ok(exit)
}

/// Returns the properties of a model with their descriptions.
fn properties(variant: &str) -> &'static [(&'static str, &'static str)] {
    match variant {
        "raft" => checker::quorum::raft::ABOUT,
        _ => checker::quorum::zab::ABOUT,
    }
}

/// Returns the exit code of `sim check` without a claim: a violation is unexpected.
fn exit<A>(report: &CompactReport<A>) -> Exit {
    match report.verdict {
        CompactVerdict::Holds => Exit::Expected,
        CompactVerdict::Violated { .. } => Exit::Unexpected,
        CompactVerdict::Inconclusive(_) if interrupt::asked() => Exit::Interrupted,
        CompactVerdict::Inconclusive(_) => Exit::Unsettled,
    }
}

fn subject(args: &Spec) -> Result<(Subject, Bounds), CallError> {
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
        only_own("zab", &foreign)?;
        let (config, off) = ensemble(args, voters as u8, faults.clone())?;
        let client = config.client;
        let bounds = Bounds { client, ..bounds(off) };
        return Ok((Subject::Zab(config), bounds));
    }
    only_own("raft", &[("--client", args.client.then_some(()))])?;
    let mut rules = raft::Rules::NEWEST;
    let off = switched(args, |name, value| rules.set(name, value), &raft::Rules::values())?;
    // Only controllers read how much metadata a process considers committed.
    let controllers = match args.controllers || needs_controllers(&rules) {
        true => Layer::Attached,
        false => Layer::Absent,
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
    let subject = Subject::Raft(config);
    if reduced.voters == Voters::Alike && !subject.has_alike() {
        let refusal = CallError::usage("`--reduce alike`: something tells the voters of this quorum apart");
        return Err(refusal
            .help("it needs three voters without observers and controllers, and no fault expiry, reconfig or fail"));
    }
    Ok((subject, bounds(off)))
}

/// Switches that differ from the newest rules, with their values.
type Off = Vec<(String, String)>;

/// Returns the configuration of a ZooKeeper ensemble.
fn ensemble(args: &Spec, servers: u8, faults: Faults) -> Result<(zab::Config, Off), CallError> {
    let mut rules = zab::Rules::ALL_ON;
    let off = switched(args, |name, value| rules.set(name, value), &zab::Rules::values())?;
    let client = match args.client || needs_client(args, &rules) {
        true => Layer::Attached,
        false => Layer::Absent,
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
    let grain = match has(ReduceQuorum::Coarse) {
        true => Grain::RoundTrips,
        false => Grain::Fine,
    };
    let voters = match has(ReduceQuorum::Alike) {
        true => Voters::Alike,
        false => Voters::Apart,
    };
    let flushing = match has(ReduceQuorum::Flush) {
        true => Flushing::AtOnce,
        false => Flushing::Later,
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
fn needs_controllers(rules: &raft::Rules) -> bool {
    rules.controller_resign_coupled == Switch::Off || rules.snapshot_on_promotion == Switch::Off
}

/// Returns true if the call needs a client: for a rule that is off, or for a property.
fn needs_client(args: &Spec, rules: &zab::Rules) -> bool {
    let of_client = checker::quorum::zab::OF_CLIENT;
    let asked = args.property.as_deref().is_some_and(|name| of_client.contains(&name));
    asked || rules.seen_zxid_checked == Switch::Off || rules.session_owner_checked == Switch::Off
}

/// Sets the switches of `--off`. Without a value, a switch gets the value from before the fix.
fn switched(
    args: &Spec,
    mut set: impl FnMut(&str, &str) -> Result<(), NotASwitch>,
    values: &[(&'static str, Vec<&'static str>)],
) -> Result<Off, CallError> {
    let mut off = Vec::new();
    for word in &args.off {
        let (name, value) = word
            .split_once('=')
            .map_or((word.as_str(), None), |(name, value)| (name, Some(value)));
        let name = name.replace('-', "_");
        let Some((known, words)) = values.iter().find(|(known, _)| *known == name) else {
            let names: Vec<&str> = values.iter().map(|(name, _)| *name).collect();
            let refusal = CallError::usage(format!("{} has no switch `{name}`", args.variant));
            return Err(
                match scenarios::scenario::names::did_you_mean(&name, names.iter().copied()) {
                    Some(meant) => refusal.help(format!("did you mean `{meant}`?")),
                    None => refusal.help(format!("its switches are {}", names.join(", "))),
                },
            );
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
    let names: Vec<&str> = Kind::ALL.iter().map(|kind| kind.name()).collect();
    let mut faults = Faults::entries(entries);
    for word in &args.faults {
        let Some((kind, number)) = word.split_once('=') else {
            return Err(CallError::usage(format!("--faults expects KIND=N, got `{word}`")));
        };
        let kind = kind.trim().replace('_', "-");
        let Some(known) = Kind::named(&kind) else {
            let refusal = CallError::usage(format!("a quorum has no fault `{kind}`"));
            return Err(
                match scenarios::scenario::names::did_you_mean(&kind, names.iter().copied()) {
                    Some(meant) => refusal.help(format!("did you mean `{meant}`?")),
                    None => refusal.help(format!("its faults are {}", names.join(", "))),
                },
            );
        };
        let number = number.trim().parse();
        let left = number.map_err(|_| CallError::usage(format!("a budget is a number from 0 to 255, got `{word}`")))?;
        faults = faults.with(known, left);
    }
    Ok(faults)
}

impl Bounds {
    fn text(&self) -> String {
        let mut parts = vec![format!("voters {}", self.voters)];
        if self.observers > 0 {
            parts.push(format!("observers {}", self.observers));
        }
        if self.client == Layer::Attached {
            parts.push("a client".to_owned());
        }
        parts.push(format!("entries {}", self.entries));
        parts.extend(self.spent().map(|(kind, left)| format!("{kind}<={left}")));
        let rules = match &self.off[..] {
            [] => "newest".to_owned(),
            off => {
                let off: Vec<String> = off.iter().map(|(name, value)| format!("{name}={value}")).collect();
                format!("newest but {}", off.join(", "))
            }
        };
        format!("{}   rules {rules}", parts.join(", "))
    }

    /// Returns the kinds of faults that may happen, with their limits.
    fn spent(&self) -> impl Iterator<Item = (&'static str, u8)> + '_ {
        self.faults.iter().filter_map(|(kind, left)| match left {
            Budget::Left(0) | Budget::Unlimited => None,
            Budget::Left(left) => Some((kind.name(), left)),
        })
    }

    fn reductions(&self) -> Vec<&'static str> {
        let all = [
            ("coarse", self.reduced.grain == Grain::RoundTrips),
            ("flush", self.flushing == Flushing::AtOnce),
            ("alike", self.reduced.voters == Voters::Alike),
        ];
        all.iter().filter(|(_, is)| *is).map(|(name, _)| *name).collect()
    }
}

fn human(call: &mut Call<'_>, args: &Spec, bounds: &Bounds, searched: &Searched) {
    let report = &searched.report;
    call.out.line(format_args!("bounds     {}", bounds.text()));
    let frontier = match report.verdict {
        CompactVerdict::Violated { .. } if report.frontier > 0 => "ended at the first violation".to_owned(),
        CompactVerdict::Inconclusive(_) => format!("frontier {}", grouped(report.frontier)),
        CompactVerdict::Holds | CompactVerdict::Violated { .. } => "frontier empty".to_owned(),
    };
    let (states, transitions) = (
        counted(report.states, "state"),
        counted(report.transitions, "transition"),
    );
    let depth = report.depth();
    call.out.line(format_args!(
        "explored   {states}, {transitions}, depth {depth}, {frontier}"
    ));
    let reductions = match &bounds.reductions()[..] {
        [] => "none".to_owned(),
        some => some.join(", "),
    };
    let (slot, count) = (&searched.widest.0, grouped(searched.widest.1 as u64));
    call.out.line(format_args!(
        "           reductions {reductions}   most values of one slot: {count} ({slot})"
    ));
    verdict(call, report);
    let width = report
        .properties
        .iter()
        .map(|property| property.name.len())
        .max()
        .unwrap_or(0)
        .max(21)
        + 3;
    for property in &report.properties {
        let became = became(property, &report.verdict);
        call.out
            .line(format_args!("             {:width$}{became}", property.name));
    }
    let never: Vec<&str> = report.unreached().collect();
    let names = report
        .witnesses
        .iter()
        .map(|(name, _)| *name)
        .filter(|name| !never.contains(name));
    let names: Vec<String> = names.map(|name| format!("\"{}\"", name.replace('-', " "))).collect();
    let (some, all) = (names.len(), report.witnesses.len());
    wrapped(
        call.out,
        "reached    ",
        &format!("{some} of {all} witnesses: {}", names.join(", ")),
    );
    if let CompactVerdict::Violated { property, trace } = &report.verdict {
        counterexample(call, trace, searched.reason.as_deref());
        let claim = properties(&args.variant).iter().find(|(name, _)| name == property);
        if let Some((name, claim)) = claim {
            call.out.line(format_args!("\n  {name}: {claim}"));
        }
    }
}

fn verdict(call: &mut Call<'_>, report: &CompactReport<Step>) {
    let (tone, text) = match &report.verdict {
        CompactVerdict::Holds => (Tone::Good, "HOLDS within these bounds".to_owned()),
        CompactVerdict::Violated { property, trace } => {
            let steps = counted(trace.len() as u64, "step");
            (
                Tone::Bad,
                format!("VIOLATED: {property}, in {steps}, the fewest possible"),
            )
        }
        CompactVerdict::Inconclusive(stopped) => {
            let why = match stopped {
                Stopped::MaxStates => " (--max-states)",
                Stopped::MaxDepth | Stopped::MaxMemory | Stopped::Interrupted => "",
            };
            let deepest = report.complete_to.map_or("none".to_owned(), |depth| depth.to_string());
            let states = grouped(report.states);
            let text = format!("INCONCLUSIVE: stopped at {states} states{why}, deepest level complete {deepest}");
            (Tone::Open, text)
        }
    };
    let text = call.out.paint(tone, &text);
    call.out.line(format_args!("verdict    {text}"));
}

fn counterexample(call: &mut Call<'_>, trace: &[Step], reason: Option<&str>) {
    call.out.line("");
    for (at, step) in (1..).zip(trace) {
        call.out.line(format_args!("  {at:>3}  {}", step.action));
        for fact in &step.facts {
            call.out.line(format_args!("         {fact}"));
        }
    }
    if let Some(reason) = reason {
        call.out.line(format_args!("\n      {reason}"));
    }
}

mod json {
    //! Prints the answer as one JSON object, `sim.spec/1`.

    use std::collections::BTreeMap;

    use super::{Bounds, Call, CompactVerdict, Exit, Searched, Spec, word};
    use serde::Serialize;

    #[derive(Serialize)]
    struct Json<'s> {
        schema: &'static str,
        variant: &'s str,
        verdict: &'static str,
        distinct: u64,
        transitions: u64,
        depth: usize,
        levels: &'s [u64],
        frontier: u64,
        bounds: JsonBounds<'s>,
        properties: Vec<JsonProperty>,
        witnesses: Vec<JsonWitness>,
        property: Option<&'s str>,
        steps: Option<usize>,
        reason: Option<&'s str>,
        trace: Option<Vec<JsonStep<'s>>>,
        exit: u8,
    }

    #[derive(Serialize)]
    struct JsonBounds<'s> {
        voters: usize,
        observers: usize,
        #[serde(skip_serializing_if = "std::ops::Not::not")]
        client: bool,
        entries: u8,
        faults: BTreeMap<&'static str, u8>,
        off: BTreeMap<&'s str, &'s str>,
        reductions: Vec<&'static str>,
        max_states: u64,
    }

    #[derive(Serialize)]
    struct JsonProperty {
        name: &'static str,
        verdict: &'static str,
        violating_states: u64,
        violating_steps: u64,
    }

    #[derive(Serialize)]
    struct JsonWitness {
        name: &'static str,
        reached: bool,
        depth: Option<usize>,
    }

    #[derive(Serialize)]
    struct JsonStep<'s> {
        action: &'s str,
        facts: &'s [String],
    }

    /// Prints the whole answer.
    pub fn print(call: &mut Call<'_>, args: &Spec, bounds: &Bounds, searched: &Searched, exit: Exit) {
        let report = &searched.report;
        let violated = match &report.verdict {
            CompactVerdict::Violated { property, trace } => Some((*property, trace)),
            CompactVerdict::Holds | CompactVerdict::Inconclusive(_) => None,
        };
        let properties = report.properties.iter().map(|property| JsonProperty {
            name: property.name,
            verdict: word(property, &report.verdict),
            violating_states: property.violating_states,
            violating_steps: property.violating_steps,
        });
        let witnesses = report.witnesses.iter().map(|(name, depth)| JsonWitness {
            name,
            reached: depth.is_some(),
            depth: *depth,
        });
        let step = |step: &'_ super::Step| (step.action.clone(), step.facts.clone());
        let steps: Option<Vec<_>> = violated.map(|(_, trace)| trace.iter().map(step).collect());
        let trace = steps.as_ref().map(|steps| {
            let step = steps.iter().map(|(action, facts)| JsonStep { action, facts });
            step.collect()
        });
        call.out.json(&Json {
            schema: "sim.spec/1",
            variant: &args.variant,
            verdict: match report.verdict {
                CompactVerdict::Holds => "holds",
                CompactVerdict::Violated { .. } => "violated",
                CompactVerdict::Inconclusive(_) => "inconclusive",
            },
            distinct: report.states,
            transitions: report.transitions,
            depth: report.depth(),
            levels: &report.levels,
            frontier: report.frontier,
            bounds: JsonBounds {
                voters: bounds.voters,
                observers: bounds.observers,
                client: bounds.client == super::Layer::Attached,
                entries: bounds.entries,
                faults: bounds.spent().collect(),
                off: bounds
                    .off
                    .iter()
                    .map(|(name, value)| (name.as_str(), value.as_str()))
                    .collect(),
                reductions: bounds.reductions(),
                max_states: bounds.max_states,
            },
            properties: properties.collect(),
            witnesses: witnesses.collect(),
            property: violated.map(|(property, _)| property),
            steps: violated.map(|(_, trace)| trace.len()),
            reason: searched.reason.as_deref(),
            trace,
            exit: exit.code(),
        });
    }
}
