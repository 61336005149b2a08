//! A bounded search that goes on past known defects. Work and events bound it, never the clock.

use checker::explore::Found;
use checker::witness::Reached;
use models::config::TimeModel;
use sim_explorer::{Exact, search_exactly_until};
use sim_formats::build::{ClusterSetup, Refusal, build};
use sim_formats::scenario::schema::Scenario;

use crate::diagnosis::gaps::{Exercise, Gap, Gaps};
use crate::diagnosis::judge::{Judge, Judged};
use crate::diagnosis::remaining::Remaining;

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

/// The result of [`search`].
#[derive(Clone, Debug, Default)]
pub struct Searched {
    /// The known defects in the order in which they were met, and then at most one unknown violation.
    pub violations: Vec<Judged>,
    /// The coverage of the last round. `None` after an unknown violation, or if no property was left to check.
    pub coverage: Option<Coverage>,
    /// The switches of nodes that were read, one bit each.
    pub reads: u128,
    /// What the last round has not exercised, and the runs that it has ended early.
    pub gaps: Vec<Gap>,
}

impl Searched {
    /// Whether it has seen all states of its scenario with the fixes of known defects.
    pub(crate) fn is_decided(&self) -> bool {
        matches!(self.coverage, Some(Coverage::AllStates(_))) && !self.is_reduced()
    }

    /// Whether it has ended the runs that met a known bug.
    pub(crate) fn is_reduced(&self) -> bool {
        self.gaps.iter().any(|gap| matches!(gap, Gap::EndedRuns(_)))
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
    search_from(&mut Remaining::of(scenario), Judge::of(scenario), effort)
}

/// Like [`search`], but begins with what remains after some known defects.
///
/// # Errors
/// If the scenario cannot be simulated.
pub fn search_from(remaining: &mut Remaining, judge: Judge<'_>, effort: Effort) -> Result<Searched, Refusal> {
    let mut searched = Searched::default();
    loop {
        let built = build(&remaining.scenario, Some(TimeModel::Free))?;
        if built.question().property_count() == 0 {
            break;
        }
        match search_once(remaining, &built, effort, judge, &mut searched.reads) {
            Ok((coverage, exercise)) => {
                searched.coverage = Some(coverage);
                searched.gaps = Gaps::of(&remaining.scenario, &built, exercise).all;
                break;
            }
            Err(found) => {
                let judged = judge.judge(found, &remaining.scenario);
                let goes_on = remaining.pass(&judged);
                searched.violations.push(judged);
                if !goes_on {
                    break;
                }
            }
        }
    }
    searched.gaps.extend(remaining.gaps());
    Ok(searched)
}

/// Returns the coverage, or the first violation. Adds the switches that it reads to `reads`.
fn search_once(
    remaining: &Remaining,
    built: &ClusterSetup,
    effort: Effort,
    judge: Judge<'_>,
    reads: &mut u128,
) -> Result<(Coverage, Exercise), Found> {
    let options = judge.exploring(effort.events);
    let explored = remaining.explore(built, &built.plan(), effort.seed, options);
    *reads |= explored.reads;
    explored.found.map_or(Ok(()), Err)?;
    let exact = search_exactly_until(&built.plan(), effort.work, judge.bytes_max, judge.is_stopped);
    *reads |= built.config.reads.take();
    let exercise = Exercise {
        reached: Reached(explored.reached.0 | built.config.reads.take_exercised()),
        fired: explored.fired,
    };
    match exact {
        Exact::Holds(states) => Ok((Coverage::AllStates(states), exercise)),
        Exact::Violated(found) if !remaining.ends_at_known(built, &found) => Err(found),
        Exact::Violated(_) | Exact::Undecided => Ok((Coverage::Events(explored.events), exercise)),
    }
}
