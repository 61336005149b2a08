//! Creates the files of a new catalogue entry from a trace: the scenario, the shrunk trace, and drafts of the card and
//! the story. The author adds the facts that the trace does not show.

use std::collections::BTreeMap;

use checker::explore::Found;
use checker::properties::applies::Need;
use checker::properties::{Harm, find};
use checker::shrink::Shrinker;
use models::config::TimeModel;
use models::terms::faults::{Fault, FaultTarget};
use models::world::settle::settled;
use models::{Kafka, World};
use sim_core::Scratch;
use sim_core::trace::{Decision, perform};
use sim_core::words::joined;
use sim_explain::causality::{Causality, Finding, explain};
use sim_explain::narrate::ReplayedTrace;
use sim_formats::build::{ClusterSetup, Refusal, build, is_hosted};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::event::AdminCommand;
use sim_formats::scenario::load::to_ron;
use sim_formats::scenario::nodes::has_quorum;
use sim_formats::scenario::ron_options;
use sim_formats::scenario::schema::{Control, Expectation, Faults, Scenario};
use sim_formats::trace::{Run, TraceFile, what_is_spent};
use sim_text::input::diagnostic::{Diagnostic, Kind};

use super::card::{Budgets, Layer};
use super::validate::{ineffective, with_beyond};
use crate::diagnosis::answer::timed;
use crate::diagnosis::cause::{Cause, Causes, causes};

/// The draft of `story.md`, below its title.
const STORY: &str = "Say in a few sentences what Kafka does wrong, and what a user suffers. `sim list bugs` shows this paragraph.\n\n\
                     Then describe the fix, and the release that brought it.\n";

/// Facts that the author of an entry gives, so that they are not guessed.
#[derive(Clone, Debug, Default)]
pub struct DraftInput {
    /// Layer whose fault budget applies.
    pub layer: Option<Layer>,
    /// Switches and topic settings that prevent the bug.
    pub safeguard: BTreeMap<String, ConfigValue>,
}

/// The files of a new entry.
#[derive(Clone, Debug)]
pub struct Draft {
    /// The text of `bug.ron`.
    pub card: String,
    /// The text of `scenario.ron`.
    pub scenario: String,
    /// The text of `story.md`.
    pub story: String,
    /// The shrunk trace.
    pub regression: TraceFile,
    /// Facts on the card that the trace does not prove, each with its alternatives.
    pub guesses: Vec<String>,
}

/// Creates the files of an entry from a trace that shows the bug.
///
/// # Errors
/// Fails if the trace violates no property, was played with a clock or a script, or does not reach its violation within
/// the budget. Also fails if the given safeguard changes nothing.
pub fn draft(
    name: &str,
    trace: &TraceFile,
    budgets: &Budgets,
    given: &DraftInput,
    tries_max: u64,
) -> Result<Draft, Refusal> {
    let Some(violated) = &trace.header.violated else {
        return Err(refuse(
            "this trace violates nothing: it shows no bug",
            "find a trace with sim explore",
        ));
    };
    if trace.pace() == TimeModel::Clock || !trace.scenario.script.is_empty() {
        let help = "find the bug with sim explore, in a scenario without a script";
        return Err(refuse(
            "this trace was played with a clock or a script, and a bug has to be found",
            help,
        ));
    }
    if let Some(problem) = ineffective(&trace.scenario, &given.safeguard) {
        return Err(Box::new(problem));
    }
    let spent = what_is_spent(trace)?;
    let (guess, alternative) = layer(&trace.scenario, &spent, &violated.property);
    let layer = given.layer.unwrap_or(guess);
    let (faults, beyond) = faults(&trace.scenario, &spent, layer, budgets)?;
    let scenario = Scenario {
        name: name.to_owned(),
        faults,
        expect: Expectation::Violates(violated.property.clone()),
        ..trace.scenario.clone()
    };
    let built = build(&scenario, Some(TimeModel::Free))?;
    let found = replay_with_budget(&built, &trace.decisions(), &violated.property)?;
    let told = shrink_and_explain(name, &scenario, &built, (trace.header.seed, &found), tries_max)?;
    let mut guesses = Vec::new();
    if let (None, Some(other)) = (given.layer, alternative) {
        guesses.push(format!("layer {layer}, but it may be {other}"));
    }
    let safeguard = if given.safeguard.is_empty() {
        let (safeguard, doubt) = told.causes.as_ref().map(safeguard).unwrap_or_default();
        guesses.extend(doubt);
        guesses.extend(told.causes.as_ref().and_then(unconfirmed));
        safeguard
    } else {
        given.safeguard.clone()
    };
    Ok(Draft {
        card: card((name, layer), trace, &safeguard, &beyond),
        scenario: format!("// What goes wrong here, and why: see story.md.\n{}", to_ron(&scenario)),
        story: told.story,
        regression: told.regression,
        guesses,
    })
}

/// Returns the budget of the layer with the faults that the trace needs beyond it, and these additional faults.
fn faults(
    scenario: &Scenario,
    spent: &[(Fault, u8)],
    layer: Layer,
    budgets: &Budgets,
) -> Result<(Faults, BTreeMap<String, u8>), Refusal> {
    let Some(budget) = budgets.get(&layer) else {
        return Err(refuse(
            &format!("there is no budget for {layer}"),
            "add one to budgets.ron",
        ));
    };
    let commands = scenario.faults.admin.iter();
    let own: Vec<_> = commands
        .filter(|command| !budget.admin.contains(command))
        .cloned()
        .collect();
    let mut beyond = faults_beyond_budget(spent, |fault| budget.number(fault));
    if !own.is_empty() {
        let number = u8::try_from(own.len()).unwrap_or(u8::MAX);
        beyond.insert(Fault::Admin.name().to_owned(), number);
    }
    let mut faults = with_beyond(budget, &beyond)?;
    faults.admin.extend(own);
    Ok((faults, beyond))
}

fn refuse(sentence: &str, help: &str) -> Refusal {
    Box::new(Diagnostic::error(Kind::Trace, sentence.to_owned()).help(help.to_owned()))
}

/// Derives the layer from the cluster, the faults and the property of a trace. Returns a second layer if the trace fits
/// both.
fn layer(scenario: &Scenario, spent: &[(Fault, u8)], property: &str) -> (Layer, Option<Layer>) {
    let has_command = spent.iter().any(|(fault, _)| *fault == Fault::Admin);
    let moves = |command: &AdminCommand| matches!(command, AdminCommand::Reassign { .. });
    let needs = find(property).map_or(&[][..], |property| property.needs);
    if scenario.migration.is_some() {
        (Layer::Migration, None)
    } else if scenario
        .topics
        .iter()
        .any(|topic| topic.config.contains_key("remote.storage.enable"))
    {
        (Layer::Tiered, None)
    } else if !scenario.features.is_empty() {
        (Layer::Upgrade, None)
    } else if is_hosted(scenario) {
        (Layer::Coordinator, None)
    } else if has_quorum(scenario) {
        (Layer::Quorum, None)
    } else if has_command && scenario.faults.admin.iter().any(moves) {
        (Layer::Reassign, None)
    } else if matches!(scenario.control, Control::ZooKeeper { .. }) {
        (Layer::ZooKeeper, None)
    } else if spent.iter().any(|(fault, _)| fault.target() == FaultTarget::Disk) {
        (Layer::Disk, None)
    } else if needs.contains(&Need::Consumer) || needs.contains(&Need::Reads) {
        (Layer::Consumer, None)
    } else {
        (Layer::Replication, Some(Layer::Controller))
    }
}

/// Returns the faults that a trace spends beyond a budget. Operator commands are listed separately.
fn faults_beyond_budget(spent: &[(Fault, u8)], budget: impl Fn(Fault) -> u8) -> BTreeMap<String, u8> {
    let more = spent.iter().filter(|(fault, _)| *fault != Fault::Admin);
    let more = more.map(|(fault, number)| (fault.name().to_owned(), number.saturating_sub(budget(*fault))));
    more.filter(|(_, number)| *number > 0).collect()
}

/// Replays the violation with the budget of the layer.
fn replay_with_budget(built: &ClusterSetup, decisions: &[Decision<Kafka>], property: &str) -> Result<Found, Refusal> {
    let mut world = settled(&built.config);
    let watch = built.watch(&world);
    let mut scratch = Scratch::watching(built.step_properties.clone());
    for (at, decision) in decisions.iter().enumerate() {
        if perform(&mut world, decision, &mut scratch).is_err() {
            break;
        }
        if let Some(violation) = watch
            .after(&world, &scratch)
            .filter(|violation| violation.property == property)
        {
            let decisions = decisions[..=at].to_vec();
            return Ok(Found { violation, decisions });
        }
    }
    let missing = watch.for_good(&world);
    if let Some(violation) = missing.filter(|violation| violation.property == property) {
        let decisions = decisions.to_vec();
        return Ok(Found { violation, decisions });
    }
    let help = "search the scenario with that budget, and take a trace of it";
    Err(refuse(
        "with the budget of its layer the trace does not come to its violation",
        help,
    ))
}

/// The shrunk trace with its explanation.
struct ExplainedTrace {
    regression: TraceFile,
    story: String,
    causes: Option<Causes>,
}

/// Shrinks and explains the trace.
fn shrink_and_explain(
    name: &str,
    scenario: &Scenario,
    built: &ClusterSetup,
    (seed, found): (u64, &Found),
    tries_max: u64,
) -> Result<ExplainedTrace, Refusal> {
    let world: World<'_> = settled(&built.config);
    let watch = built.watch(&world);
    let initial = world.into_values();
    let small = Shrinker::new(&built.config, initial.clone(), &watch, tries_max)
        .shrink(found)
        .found;
    let run = Run {
        scenario,
        pace: TimeModel::Free,
        seed,
        decisions: &small.decisions,
        violation: Some(&small.violation),
    };
    let mut regression = TraceFile::record(&run)?;
    regression.header.why = Some(format!("the bug {name}"));
    let replayed = ReplayedTrace::of(&built.config, &initial, &small.decisions);
    let replayed = replayed.map_err(|stuck| refuse(&stuck.to_string(), "this is a defect: please report it"))?;
    let finding = Finding::from(&small.violation);
    let explanation = explain(&replayed, &Causality::of(&replayed), &finding, replayed.last());
    let causes = causes(&regression, &replayed, &explanation);
    Ok(ExplainedTrace {
        story: format!("# {name}\n\n{STORY}"),
        causes,
        regression,
    })
}

/// Returns the rule that by itself removes the violation, or else all newer rules if they do so together. The second
/// value names the alternatives if there is a choice.
fn safeguard(causes: &Causes) -> (BTreeMap<String, ConfigValue>, Option<String>) {
    match &causes.found[..] {
        [cause] => (cause.safeguard(), None),
        [cause, others @ ..] => {
            let setting = |cause: &Cause| format!("{}={}", cause.rule, cause.safe);
            let others = joined(others.iter().map(setting), " or ");
            let doubt = format!("safeguard {}, but it may be {others}", setting(cause));
            (cause.safeguard(), Some(doubt))
        }
        [] if causes.together => {
            let doubt = "safeguard: no single rule prevents the violation, so the card names all newer ones";
            (causes.all_newest(), Some(doubt.to_owned()))
        }
        [] => {
            let doubt = "no safeguard: no rule prevents the violation in this trace";
            (BTreeMap::new(), Some(doubt.to_owned()))
        }
    }
}

/// Names the possible safeguards for which the budget of the searches was too small.
fn unconfirmed(causes: &Causes) -> Option<String> {
    let rules = causes.unconfirmed.join(", ");
    (!rules.is_empty()).then(|| format!("safeguard: the searches have not confirmed {rules} within their budget"))
}

/// Returns the draft of a card.
fn card(
    (name, layer): (&str, Layer),
    trace: &TraceFile,
    safeguard: &BTreeMap<String, ConfigValue>,
    beyond: &BTreeMap<String, u8>,
) -> String {
    let ron = |value: &ConfigValue| {
        ron_options()
            .to_string(value)
            .expect("it is a number, a word or a text")
    };
    let safe = safeguard.iter().map(|(key, value)| format!("{key:?}: {}", ron(value)));
    let beyond = beyond.iter().map(|(kind, number)| format!("{kind:?}: {number}"));
    let listed = |pairs: Vec<String>| format!("{{{}}}", pairs.join(", "));
    // An entry without a fix has no control run. Only a risk that Kafka accepts may omit it.
    let status = if safeguard.is_empty() { "ByDesign" } else { "Unreported" };
    let harm = timed::of_trace(trace)
        .first()
        .map_or(Harm::BrokenInvariant, |outcome| outcome.harm);
    let property = trace.header.violated.as_ref().map_or("", |violated| &violated.property);
    let release = sim_formats::fixes::version::line_of(&trace.scenario.preset);
    let release = release.filter(|_| models::rules::plane(&trace.scenario.preset).is_some());
    let lines = [
        format!("title: {:?},", name.replace('-', " ")),
        format!("status: {status}, // or Fixed, Reported, Unreported, ByDesign, SafeguardRemoved"),
        "tickets: [],".to_owned(),
        format!("harm: {harm:?},"),
        format!(
            "affects: [{}], // such as [(control: ZooKeeper, introduced: \"0.8\", fixed: [\"2.0.1\", \"2.1.0\"])]",
            release.map_or_else(String::new, |release| format!("(introduced: {release:?})"))
        ),
        format!("fix: {},", listed(safe.collect())),
        "// For `sim mutants` and `sim matrix`.".to_owned(),
        format!("layer: {layer},"),
        format!("property: {property:?},"),
        format!("beyond: {},", listed(beyond.collect())),
    ];
    format!("(\n    {}\n)\n", lines.join("\n    "))
}
