//! Finds the shortest events that lead from one table of a cluster to another.
//!
//! The search plays events on a few partitions that differ, and then checks each answer on all others.

mod cause;
mod sample;
mod search;

pub use cause::Cause;
use sample::Tables;
use search::Search;
use sim_formats::build::Refusal;
use sim_formats::scenario::schema::Scenario;
use sim_tools::tools::view::TopicView;

/// Number of partitions with which a search begins.
const FIRST_SAMPLE: usize = 4;
/// Maximum number of events that lead to the state of the first table, after the brokers have stopped that are down there.
const FIRST_MAX: usize = 3;
/// Maximum number of searches. Each one adds a partition that the last answers do not explain.
const SEARCHES_MAX: usize = 6;

/// The answer to the question how a table became another one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Inference {
    /// The shortest sequences, at most five of the same length. One empty sequence if the tables do not differ.
    pub sequences: Vec<Vec<Cause>>,
    /// Partitions that only one of the tables has, such as `t-3`.
    pub only_before: Vec<String>,
    /// Partitions that only the second table has.
    pub only_after: Vec<String>,
    /// True if the search reached its limit before it had tried all sequences.
    pub is_cut: bool,
}

/// Returns the shortest sequences of events that lead from the table `before` to the table `after`, at most five of the same
/// length. No sequence has more than `events_max` events.
///
/// `scenario` has the cluster of the first table in its state, as [`import`](crate::import) makes it.
///
/// # Errors
/// If the cluster cannot be simulated.
pub fn explain(
    scenario: &Scenario,
    before: &[TopicView],
    after: &[TopicView],
    events_max: usize,
) -> Result<Inference, Refusal> {
    let mut tables = Tables::new(scenario, before, after);
    let mut explained = Inference {
        sequences: Vec::new(),
        only_before: tables.only_before.clone(),
        only_after: tables.only_after.clone(),
        is_cut: false,
    };
    let mut sample = tables.first_sample(FIRST_SAMPLE);
    if sample.is_empty() {
        explained.sequences.push(Vec::new());
        return Ok(explained);
    }
    let first = Search::for_first(&tables, &sample).shortest(FIRST_MAX)?;
    let Some(first) = first.sequences.into_iter().next() else {
        explained.is_cut = true;
        return Ok(explained);
    };
    tables.prelude.extend(first);
    for _ in 0..SEARCHES_MAX {
        let found = Search::new(&tables, &sample).shortest(events_max)?;
        explained.is_cut = found.is_cut;
        let mut unexplained = None;
        for sequence in found.sequences {
            match tables.unexplained(&sequence)? {
                None => explained.sequences.push(sequence),
                Some(row) => unexplained = unexplained.or(Some(row)),
            }
        }
        match unexplained {
            Some(row) if explained.sequences.is_empty() => sample.push(row),
            _ => return Ok(explained),
        }
    }
    explained.is_cut = true;
    Ok(explained)
}
