//! Selects the sets of rules to explore: the scenario's own, or those of the tour.

use models::config::TimeModel;
use scenarios::builtin;
use sim_diagnosis::answer::{Harm, Threshold};
use sim_formats::scenario::schema::{Client, Faults, Reset, Scenario, Wants};
use sim_formats::workload::{IDEMPOTENCE, IN_FLIGHT, KEYS, RETRIES};
use sim_text::input::diagnostic::{Diagnostic, Kind};
use sim_text::input::quote::quoted;

use super::Call;
use crate::args::{Expect, Explore};
use crate::exit::CallError;
use crate::expected::{ExpectedVerdict, threshold};
pub use crate::input::TOUR;
use crate::settings::Settings;
use crate::subject::{expect_on_tour, refuse_ignored_fields};
use crate::{input, overrides, steps};

/// With the faults of the tour, each release with KRaft loses a record by this bug.
const BUG_OF_TOUR: &str = "forgotten-proposal";

/// One scenario under one set of rules.
#[derive(Clone)]
pub struct RuleSet {
    /// The name in the table.
    pub label: String,
    /// The base name of its trace files.
    pub file: String,
    /// The scenario with the changes of the command line.
    pub scenario: Scenario,
    /// The claimed verdict.
    pub expected: ExpectedVerdict,
    /// It decides the exit code in place of `expected`, which then claims no violation, so that the search goes on past known bugs.
    pub threshold: Option<Threshold>,
    /// A known bug that does not change the exit code.
    pub tolerated: Option<&'static str>,
    /// Number of sets in this call.
    pub of: u32,
}

impl RuleSet {
    fn new(args: &Explore, label: String, file: String, scenario: Scenario) -> Self {
        let threshold = threshold(&scenario, args.fail_on, args.expect);
        let is_tour = is_tour(args);
        Self {
            expected: ExpectedVerdict::of(
                &scenario,
                threshold.as_ref().map_or(args.expect, |_| Some(Expect::Holds)),
            ),
            tolerated: (is_tour && args.faults.is_empty() && args.expect.is_none()).then_some(BUG_OF_TOUR),
            threshold,
            label,
            file,
            scenario,
            of: 1,
        }
    }

    /// Returns true if its runs are plays.
    pub fn has_script(&self) -> bool {
        !self.scenario.script.is_empty()
    }
}

pub fn is_tour(args: &Explore) -> bool {
    args.scenario.as_deref().is_none_or(|given| given == TOUR)
}

/// Returns the sets of rules for a call.
pub fn of(call: &mut Call<'_>, args: &Explore) -> Result<Vec<RuleSet>, CallError> {
    let given = args.scenario.as_deref().unwrap_or(TOUR);
    let own = call.settings.preset().is_none();
    // The tour compares rules for one producer and three replicas. With others, the question is about the newest release.
    let mut keys = call
        .settings
        .overrides
        .iter()
        .filter_map(|word| Some(word.split_once('=')?.0));
    if given == TOUR && own && !keys.any(|key| KEYS.contains(&key)) {
        let tour = builtin::tour();
        let of = tour.len() as u32;
        return tour
            .into_iter()
            .map(|stop| stop_of_the_tour(call, args, stop, of))
            .collect();
    }
    let scenario = steps::scenario_to_search(given, &call.settings, changes(args), call.out)?;
    let pace = match scenario.script.is_empty() {
        true => {
            refuse_ignored_fields(&scenario, given)?;
            TimeModel::Free
        }
        false => {
            allows_faults(&scenario, given)?;
            call.out.gaps.extend(sim_cluster::switch_gaps(&scenario));
            TimeModel::Clock
        }
    };
    overrides::applicable(&scenario, &args.property, pace)?;
    Ok(vec![set_of(call, args, scenario)])
}

/// Returns the harms that the flags ask about. Settings for retries decide about duplicates and the order, and not about a loss.
pub fn asked_by_flags(settings: &Settings, args: &Explore) -> &'static [Harm] {
    let mut keys = settings
        .overrides
        .iter()
        .filter_map(|word| Some(word.split_once('=')?.0));
    match args.property.is_empty() && keys.any(|key| [IDEMPOTENCE, RETRIES, IN_FLIGHT].contains(&key)) {
        true => &[Harm::Duplicated, Harm::Reordered],
        false => &[],
    }
}

/// Reads a scenario that has no script.
pub fn searchable(call: &mut Call<'_>, args: &Explore, given: &str) -> Result<Scenario, CallError> {
    let scenario = input::scenario(given, &call.settings, changes(args), call.out)?;
    refuse_ignored_fields(&scenario, given).map(|()| scenario)
}

/// Refuses a script without a fault budget.
fn allows_faults(scenario: &Scenario, given: &str) -> Result<(), CallError> {
    if scenario.faults == Faults::default() {
        let message = "`explore` adds random faults to a script, but this scenario allows none";
        let problem = Diagnostic::error(Kind::Scenario, message.to_owned()).about("script");
        let help = format!(
            "`sim run {file}` plays it once; `sim explore {file} --faults kill=1` allows one fault",
            file = quoted(given)
        );
        return Err(input::with_position(problem.help(help), given));
    }
    Ok(())
}

fn set_of(call: &Call<'_>, args: &Explore, mut scenario: Scenario) -> RuleSet {
    let given = args.scenario.as_deref().unwrap_or(TOUR);
    let own = call.settings.preset().is_none();
    if given == TOUR {
        expect_on_tour(&mut scenario);
    }
    let file = match (given, own) {
        (TOUR, _) => scenario.preset.clone(),
        (_, true) => scenario.name.clone(),
        (_, false) => format!("{}-{}", scenario.name, scenario.preset),
    };
    RuleSet::new(args, scenario.preset.clone(), file, scenario)
}

fn stop_of_the_tour(
    call: &mut Call<'_>,
    args: &Explore,
    stop: builtin::RuleSet,
    of: u32,
) -> Result<RuleSet, CallError> {
    let scenario = input::apply_overrides(stop.scenario, TOUR, &call.settings, changes(args), call.out)?;
    overrides::applicable(&scenario, &args.property, TimeModel::Free)?;
    Ok(RuleSet {
        of,
        ..RuleSet::new(args, stop.name.to_owned(), stop.name.to_owned(), scenario)
    })
}

/// Applies the flags of this command to a scenario. The tour gets what a question needs: a consumer to ask about reads, and a
/// crash for each disk that is wiped.
pub fn changes(args: &Explore) -> impl FnOnce(&mut Scenario) -> Result<(), CallError> + '_ {
    |scenario| {
        overrides::faults(scenario, &args.faults)?;
        let is_tour = is_tour(args);
        let faults = &mut scenario.faults;
        if is_tour
            && [
                faults.kill,
                faults.power,
                faults.power_all,
                faults.stop,
                faults.dir_fail,
                faults.full_disk,
            ] == [0; 6]
        {
            faults.kill = faults.wipe;
        }
        if is_tour && args.property.iter().any(|name| name == "no-read-loss") {
            scenario.clients.push(Client::Consumer {
                id: "c2".to_owned(),
                topic: scenario.topics[0].name.clone(),
                reset: Reset::Earliest,
                wants: Wants::Records,
                rack: None,
            });
        }
        overrides::properties(scenario, &args.property)
    }
}
