//! A bounded search that goes on past known defects. Work and events bound it, never the clock.

use checker::explore::Found;
use checker::shrink::Minimal;
use checker::witness::Reached;
use models::config::TimeModel;
use sim_explorer::{Exact, explore_whole, search_exactly};
use sim_formats::build::{ClusterSetup, Refusal, build};
use sim_formats::scenario::schema::Scenario;

use crate::case::Case;
use crate::gaps::{Exercise, Gap, Gaps};
use crate::known::{Known, identify};

/// Maximum replays in a round of shrinking.
pub(crate) const TRIES_MAX: u64 = 5_000;

/// The bounds of a search.
#[derive(Clone, Copy, Debug)]
pub struct Effort {
    /// Events of the explorer, which runs first.
    pub events: u64,
    /// Work of the symbolic search. With 0 it does not run.
    pub work: u64,
    pub seed: u64,
}

impl Effort {
    /// The budget that all searches for the causes of one trace share.
    pub const USUAL: Self = Self {
        events: 300_000,
        work: 2_000_000,
        seed: 0,
    };
}

/// How much a search without a violation has covered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Coverage {
    /// All states, of which there are so many. Only the explorer has looked for fair cycles.
    AllStates(u128),
    /// So many events of the explorer.
    Events(u64),
}

/// A shrunk violation, and the known defect that it shows.
#[derive(Clone, Debug)]
pub struct Judged {
    pub case: Case,
    pub known: Option<&'static Known>,
    /// The number of steps before shrinking.
    pub steps_before: usize,
    pub minimal: Minimal,
}

/// The result of [`search`].
#[derive(Clone, Debug, Default)]
pub struct Searched {
    /// The known defects in the order in which they were met, and then at most one unknown violation.
    pub violations: Vec<Judged>,
    /// The coverage of the last round. `None` after an unknown violation, or if no property was left to check.
    pub coverage: Option<Coverage>,
    /// The switches of nodes that were read, one bit each.
    pub reads: u128,
    /// What the last round has not exercised, and what the search has given up to get there.
    pub gaps: Vec<Gap>,
}

impl Judged {
    /// Shrinks a violation of the scenario `searched`, and looks for its signature. `searched` is `original` with the fixes of known
    /// defects. The case gets the original one if the trace does not need these fixes.
    pub fn of(found: Found, (searched, original): (&Scenario, &Scenario), tries_max: u64) -> Self {
        let steps_before = found.decisions.len();
        let mut case = Case {
            scenario: searched.clone(),
            found,
        };
        let minimal = case.shrink(tries_max);
        Self {
            known: identify(&case),
            case: (searched != original)
                .then(|| without_fixes(&case, original))
                .flatten()
                .unwrap_or(case),
            steps_before,
            minimal,
        }
    }

    /// Returns the scenario in which a search goes on after this violation of `searched`. `None` if the violation is unknown.
    pub fn next_scenario(&self, searched: &Scenario) -> Option<Scenario> {
        Some(self.known?.avoided_in(searched, self.case.property()))
    }

    /// Returns what a search of `searched` gives up to go on after this violation.
    pub fn gaps(&self, searched: &Scenario) -> Vec<Gap> {
        self.known
            .map(|known| known.gaps(searched, self.case.property()))
            .unwrap_or_default()
    }

    /// Returns the name of the known defect, or else that of the violated property.
    pub fn name(&self) -> &'static str {
        self.known.map_or(self.case.property(), |known| &known.name)
    }
}

/// Returns the same case in a scenario without fixes, unless another property fails there first.
fn without_fixes(case: &Case, original: &Scenario) -> Option<Case> {
    case.repeated_in(original).filter(Case::is_first_violation)
}

impl Searched {
    /// Whether it has seen all states of its scenario with the fixes of known defects, without giving up a fault, a setting or a property.
    pub fn is_decided(&self) -> bool {
        matches!(self.coverage, Some(Coverage::AllStates(_))) && !self.is_reduced()
    }

    /// Whether it has given up a fault, a setting or a property.
    pub fn is_reduced(&self) -> bool {
        self.gaps.iter().any(|gap| {
            matches!(
                gap,
                Gap::WithoutFault { .. } | Gap::WithoutProperty { .. } | Gap::WithoutSetting { .. }
            )
        })
    }

    pub fn unknown(&self) -> Option<&Judged> {
        self.violations.last().filter(|last| last.known.is_none())
    }
}

/// Searches a scenario. After each known defect, searches it again with the fix.
///
/// # Errors
/// If the scenario cannot be simulated.
pub fn search(scenario: &Scenario, effort: Effort) -> Result<Searched, Refusal> {
    search_from(scenario.clone(), scenario, effort)
}

/// Like [`search`], but begins with the scenario `first`, which is `original` with some fixes.
///
/// # Errors
/// If the scenario cannot be simulated.
pub fn search_from(first: Scenario, original: &Scenario, effort: Effort) -> Result<Searched, Refusal> {
    let (mut searched, mut next) = (Searched::default(), Some(first));
    while let Some(scenario) = next.take() {
        let built = build(&scenario, Some(TimeModel::Free))?;
        if built.question().property_count() == 0 {
            break;
        }
        match search_once(&built, effort, &mut searched.reads) {
            Ok((coverage, exercise)) => {
                searched.coverage = Some(coverage);
                searched.gaps.extend(Gaps::of(&scenario, &built, exercise).all);
            }
            Err(found) => {
                let judged = Judged::of(found, (&scenario, original), TRIES_MAX);
                next = judged.next_scenario(&scenario);
                searched.gaps.extend(judged.gaps(&scenario));
                searched.violations.push(judged);
            }
        }
    }
    Ok(searched)
}

/// Returns the coverage, or the first violation. Adds the switches that it reads to `reads`.
fn search_once(built: &ClusterSetup, effort: Effort, reads: &mut u128) -> Result<(Coverage, Exercise), Found> {
    let explored = explore_whole(&built.plan(), effort.seed, effort.events);
    *reads |= explored.reads;
    explored.found.map_or(Ok(()), Err)?;
    let exact = search_exactly(&built.plan(), effort.work);
    *reads |= built.config.reads.take();
    let exercise = Exercise {
        reached: Reached(explored.reached.0 | built.config.reads.take_exercised()),
        fired: explored.fired,
    };
    match exact {
        Exact::Holds(states) => Ok((Coverage::AllStates(states), exercise)),
        Exact::Undecided => Ok((Coverage::Events(explored.events), exercise)),
        Exact::Violated(found) => Err(found),
    }
}
