//! The results of a trial as JSON, so that another process can print them.

use std::time::Duration;

use checker::explore::SAMPLERS;
use checker::properties;
use models::config::TimeModel;
use models::terms::faults::Fault;
use serde::{Deserialize, Serialize};
use sim_formats::build::build;

use super::Bug;
use super::releases::ReleaseResult;
use super::trial::{ControlResult, SamplingResult, SearchResult, TrialResult};
use super::validate::{control, fault};

/// The saved form of [`TrialResult`].
#[derive(Serialize, Deserialize)]
pub struct SavedTrial {
    explore: Samples,
    check: Search,
    #[serde(default)]
    first: Option<Search>,
    control: Option<Control>,
}

/// The saved form of [`ReleaseResult`].
#[derive(Serialize, Deserialize)]
pub struct SavedCell {
    explore: Samples,
    check: Option<Search>,
    despite_safeguard: bool,
}

#[derive(Serialize, Deserialize)]
struct Samples {
    found: u64,
    seeds: u64,
    median_events: Option<u64>,
    events: u64,
    sampler: String,
    first_seed: Option<u64>,
    sampled: u64,
    took: Duration,
}

#[derive(Serialize, Deserialize)]
struct Search {
    found: bool,
    shortest_steps: Option<usize>,
    distinct_states: u64,
    complete_to: Option<usize>,
    exhausted: bool,
    faults: Vec<(String, u8)>,
}

#[derive(Serialize, Deserialize)]
struct Control {
    events: u64,
    violated: Option<(String, u64)>,
    search: Search,
}

impl From<&SamplingResult> for Samples {
    fn from(explored: &SamplingResult) -> Self {
        Samples {
            found: explored.found,
            seeds: explored.seeds,
            median_events: explored.median_events,
            events: explored.events,
            sampler: explored.sampler.to_owned(),
            first_seed: explored.first_seed,
            sampled: explored.sampled,
            took: explored.took,
        }
    }
}

impl From<&SearchResult> for Search {
    fn from(checked: &SearchResult) -> Self {
        let named = |(fault, number): &(Fault, u8)| (fault.name().to_owned(), *number);
        Search {
            found: checked.found,
            shortest_steps: checked.shortest_steps,
            distinct_states: checked.distinct_states,
            complete_to: checked.complete_to,
            exhausted: checked.exhausted,
            faults: checked.faults.iter().map(named).collect(),
        }
    }
}

impl From<&TrialResult> for SavedTrial {
    fn from(tried: &TrialResult) -> Self {
        let control = tried.control.as_ref().map(|control| Control {
            events: control.events,
            violated: control.violated.map(|(property, seed)| (property.to_owned(), seed)),
            search: Search::from(&control.search),
        });
        SavedTrial {
            explore: Samples::from(&tried.explore),
            check: Search::from(&tried.check),
            first: tried.first.as_ref().map(Search::from),
            control,
        }
    }
}

impl From<&ReleaseResult> for SavedCell {
    fn from(under: &ReleaseResult) -> Self {
        SavedCell {
            explore: Samples::from(&under.explore),
            check: under.check.as_ref().map(Search::from),
            despite_safeguard: under.despite_safeguard,
        }
    }
}

impl Samples {
    fn restored(self) -> Option<SamplingResult> {
        Some(SamplingResult {
            found: self.found,
            seeds: self.seeds,
            median_events: self.median_events,
            events: self.events,
            sampler: SAMPLERS.iter().find(|(name, ..)| *name == self.sampler)?.0,
            first_seed: self.first_seed,
            sampled: self.sampled,
            took: self.took,
        })
    }
}

impl Search {
    fn restored(self) -> Option<SearchResult> {
        let known = |(name, number): (String, u8)| Some((fault(&name)?, number));
        Some(SearchResult {
            found: self.found,
            shortest_steps: self.shortest_steps,
            distinct_states: self.distinct_states,
            complete_to: self.complete_to,
            exhausted: self.exhausted,
            faults: self.faults.into_iter().map(known).collect::<Option<_>>()?,
        })
    }
}

impl SavedTrial {
    /// Returns the results of an entry. Returns `None` if a name in them is unknown.
    pub fn restored(self, bug: &Bug) -> Option<TrialResult> {
        let control = match self.control {
            Some(saved) => Some(ControlResult {
                events: saved.events,
                violated: match saved.violated {
                    Some((property, seed)) => Some((properties::find(&property)?.about.name, seed)),
                    None => None,
                },
                search: saved.search.restored()?,
                not_applicable: build(&control(bug), Some(TimeModel::Free)).ok()?.not_applicable,
            }),
            None => None,
        };
        Some(TrialResult {
            explore: self.explore.restored()?,
            check: self.check.restored()?,
            first: match self.first {
                Some(saved) => Some(saved.restored()?),
                None => None,
            },
            control,
        })
    }
}

impl SavedCell {
    /// Returns the results under a release. Returns `None` if a name in them is unknown.
    pub fn restored(self) -> Option<ReleaseResult> {
        let check = match self.check {
            Some(saved) => Some(saved.restored()?),
            None => None,
        };
        Some(ReleaseResult {
            explore: self.explore.restored()?,
            check,
            despite_safeguard: self.despite_safeguard,
        })
    }
}
