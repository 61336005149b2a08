//! Applies `--racks` to a scenario.

use std::collections::BTreeMap;

use scenarios::diagnosis::kinds::has_rack_faults;
use sim_formats::scenario::schema::{Client, Scenario, Topic};
use sim_tools::ids::NodeId;

use crate::args::RackWord;
use crate::exit::CallError;

/// Returns the number of racks, if that is what the flag gives.
pub fn count(words: &[RackWord]) -> Option<usize> {
    match words {
        [RackWord::Count(count)] => Some(*count),
        _ => None,
    }
}

/// Returns the nodes that the flag names, with their racks.
pub fn named(words: &[RackWord]) -> Result<BTreeMap<u32, String>, CallError> {
    let mut racks = BTreeMap::new();
    for word in words {
        match word {
            RackWord::Count(_) if words.len() > 1 => {
                return Err(CallError::usage(
                    "--racks takes one number, or the rack of each node, as in 1=a,2=b",
                ));
            }
            RackWord::Count(_) => {}
            RackWord::Node(id, rack) => {
                if racks.insert(*id, rack.clone()).is_some_and(|known| known != *rack) {
                    return Err(
                        CallError::usage(format!("--racks has two racks for broker {id}")).help("remove one of them")
                    );
                }
            }
        }
    }
    Ok(racks)
}

/// Named racks move no replica, as in an audit.
pub fn apply(scenario: &mut Scenario, words: &[RackWord]) -> Result<(), CallError> {
    let is_placed_by_racks = !scenario.placement_racks().is_empty();
    scenario
        .racks
        .extend(named(words)?.into_iter().map(|(id, rack)| (NodeId(id), rack)));
    if !is_placed_by_racks {
        scenario.ignore_racks_in_placement();
    }
    if let Some(count) = count(words) {
        sim_advisor::racks::spread(scenario, count);
    }
    if has_rack_faults(scenario) && scenario.racks.is_empty() {
        return Err(CallError::usage("a rack cannot fail, because the cluster has none")
            .help("add `--racks 3`, or `racks` to the scenario"));
    }
    // A file for an audit has no clients, and a search without records would find no loss.
    if has_rack_faults(scenario) && scenario.clients.is_empty() {
        let topics = (1..).zip(scenario.topics.iter().filter(|topic| !topic.name.starts_with("__")));
        let producer = |(number, topic): (u32, &Topic)| {
            Client::producer(&format!("c{number}"), &topic.name, scenario.partitions_of(topic) as u32)
        };
        scenario.clients = topics.map(producer).collect();
    }
    Ok(())
}
