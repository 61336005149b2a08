//! A breadth-first search for the shortest sequences of events.

use std::collections::BTreeSet;

use sim_formats::build::Refusal;
use sim_formats::scenario::event::StopKind;
use sim_tools::ids::NodeId;

use super::Cause;
use super::sample::{Cells, ReachedState, Row, Sample, Tables};

/// Maximum number of simulations of a search.
const PLAYS_MAX: usize = 1_500;
/// Number of simulations after the first answer, to find others of the same length.
const MORE_PLAYS: usize = 60;
/// Number of brokers that all take part in each event. With more, later events affect only brokers whose rows differ.
const FEW: usize = 4;

#[derive(Default)]
pub(super) struct SearchResult {
    pub(super) sequences: Vec<Vec<Cause>>,
    pub(super) is_cut: bool,
}

pub(super) struct Search<'t> {
    sample: Sample<'t>,
    wanted: Vec<Cells>,
    /// Brokers whose place in a row differs.
    changed: BTreeSet<NodeId>,
    /// Brokers that have left all ISRs, if there are several.
    gone: Vec<NodeId>,
    /// Brokers that were in no ISR, if there are several.
    returned: Vec<NodeId>,
    plays: usize,
}

impl<'t> Search<'t> {
    /// Prepares a search for the second table, on some of its rows.
    pub(super) fn new(tables: &'t Tables<'_>, rows: &[usize]) -> Search<'t> {
        let in_sync = |cells: fn(&Row) -> &Cells| -> BTreeSet<NodeId> {
            let all = tables.rows.iter().flat_map(|row| &cells(row).isr);
            all.copied().collect()
        };
        let (before, after) = (in_sync(|row| &row.before), in_sync(|row| &row.after));
        let several = |ids: Vec<NodeId>| if ids.len() > 1 { ids } else { Vec::new() };
        Search {
            gone: several(before.difference(&after).copied().collect()),
            returned: several(after.difference(&before).copied().collect()),
            ..Search::for_cells(tables, rows, |row| &row.after)
        }
    }

    /// Prepares a search for the state of the first table.
    pub(super) fn for_first(tables: &'t Tables<'_>, rows: &[usize]) -> Search<'t> {
        Search::for_cells(tables, rows, |row| &row.before)
    }

    fn for_cells(tables: &'t Tables<'_>, rows: &[usize], wanted: fn(&Row) -> &Cells) -> Search<'t> {
        let sample = tables.sample(rows);
        Search {
            wanted: sample.rows.iter().map(|row| wanted(row).clone()).collect(),
            sample,
            changed: BTreeSet::new(),
            gone: Vec::new(),
            returned: Vec::new(),
            plays: 0,
        }
    }

    /// Returns the shortest sequences that lead to the wanted rows. An empty one if the search begins there.
    pub(super) fn shortest(mut self, events_max: usize) -> Result<SearchResult, Refusal> {
        let begin = self.sample.after(&[])?;
        if begin.rows == self.wanted {
            return Ok(SearchResult {
                sequences: vec![Vec::new()],
                is_cut: false,
            });
        }
        let pairs = begin.rows.iter().zip(&self.wanted);
        self.changed = pairs
            .flat_map(|(now, wanted)| now.changed(wanted))
            .chain(begin.down.iter().copied())
            .collect();
        let mut known = BTreeSet::from([(begin.rows.clone(), begin.down.clone())]);
        let mut level = vec![(Vec::new(), begin)];
        for _ in 0..events_max {
            let mut found: Vec<Vec<Cause>> = Vec::new();
            let mut last = None;
            let mut next = Vec::new();
            for (sequence, state) in &level {
                for cause in self.enabled_events(sequence, state) {
                    let is_over = last.is_some_and(|last| self.plays == last);
                    if is_over || self.plays == PLAYS_MAX {
                        return Ok(SearchResult {
                            sequences: found,
                            is_cut: !is_over,
                        });
                    }
                    self.plays += 1;
                    let longer: Vec<Cause> = sequence.iter().cloned().chain([cause]).collect();
                    let reached = self.sample.after(&longer)?;
                    if reached.rows == self.wanted {
                        last = last.or(Some(self.plays + MORE_PLAYS));
                        if !found.contains(&with_kills(&longer)) {
                            found.push(longer);
                        }
                    } else if known.insert((reached.rows.clone(), reached.down.clone())) {
                        next.push((longer, reached));
                    }
                }
            }
            if !found.is_empty() {
                found.truncate(ANSWERS_MAX);
                return Ok(SearchResult {
                    sequences: found,
                    is_cut: false,
                });
            }
            level = next;
        }
        Ok(SearchResult::default())
    }

    /// Returns the events to try in a state, the most frequent ones first.
    fn enabled_events(&self, sequence: &[Cause], state: &ReachedState) -> Vec<Cause> {
        let mut causes = Vec::new();
        let stops = [StopKind::Kill, StopKind::Clean, StopKind::PowerLoss];
        if sequence.is_empty() && !self.gone.is_empty() {
            causes.extend(stops.map(|how| Cause::Stop(self.gone.clone(), how)));
        }
        let returned = self.returned.iter().filter(|id| state.down.contains(id));
        let returned: Vec<NodeId> = returned.copied().collect();
        if returned.len() > 1 && !sequence.iter().any(|cause| matches!(cause, Cause::Start(_))) {
            causes.push(Cause::Start(returned));
        }
        let brokers = &self.sample.scenario.brokers;
        for broker in brokers {
            if !sequence.is_empty() && brokers.len() > FEW && !self.changed.contains(broker) {
                continue;
            }
            if state.down.contains(broker) {
                causes.push(Cause::Start(vec![*broker]));
            } else {
                causes.extend(stops.map(|how| Cause::Stop(vec![*broker], how)));
            }
        }
        let all = self.sample.topics();
        let mut groups: Vec<Vec<String>> = all.iter().map(|topic| vec![topic.clone()]).collect();
        if all.len() > 1 {
            groups.insert(0, all);
        }
        for topics in groups {
            let own = || {
                let rows = self.sample.rows.iter().zip(&state.rows).zip(&self.wanted);
                let own = rows.filter(|((row, _), _)| topics.contains(&row.topic));
                own.map(|((_, now), wanted)| (now, wanted))
            };
            if own().any(|(now, _)| now.leader.is_some() && now.leader != now.replicas.first().copied()) {
                causes.push(Cause::ElectPreferred(topics.clone()));
            }
            if own().any(|(now, _)| now.leader.is_none()) {
                causes.push(Cause::ElectUnclean(topics.clone()));
            }
            if own().any(|(now, wanted)| now.replicas != wanted.replicas) {
                causes.push(Cause::Reassign(topics));
            }
        }
        causes
    }
}

/// Returns the sequence with a kill for each power loss. A power loss is an answer only if this sequence is none.
fn with_kills(sequence: &[Cause]) -> Vec<Cause> {
    let plain = |cause: &Cause| match cause {
        Cause::Stop(ids, StopKind::PowerLoss) => Cause::Stop(ids.clone(), StopKind::Kill),
        other => other.clone(),
    };
    sequence.iter().map(plain).collect()
}

/// Maximum number of answers.
pub(super) const ANSWERS_MAX: usize = 5;
