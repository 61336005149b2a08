//! The ways to the risky states of a long search, with which a short one begins.
//!
//! A state in which one of Kafka's checks is decisive can take ten thousand runs to find, but only one to reach again. The ways are
//! found on a release, and are only steps, so they also lead a changed Kafka to those states.

use std::collections::BTreeSet;
use std::fmt;

use models::config::Config;
use models::terms::faults::Fault;
use models::terms::ids::{BrokerId, Node, Partition};
use serde::{Deserialize, Serialize};

use crate::action::Action;
use crate::sentence::api_of;
use crate::setup::Setup;

/// The replicas of the first partition in the scenario of the stored ways.
const ASSIGNMENT: [BrokerId; 3] = [BrokerId(1), BrokerId(2), BrokerId(3)];

/// Lists of steps, of which the most useful come first. Its text is RON.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Corpus {
    steps: Vec<Action>,
    /// Each number is a place in `steps`.
    ways: Vec<Vec<u16>>,
}

impl Corpus {
    /// Returns the ways that `real/examples/corpus.rs` has found in the default scenario.
    pub fn stored() -> Self {
        ron::from_str(include_str!("corpus.ron")).expect("a test reads this file")
    }

    pub(super) fn of(ways: &[Vec<Action>]) -> Self {
        let steps: BTreeSet<&Action> = ways.iter().flatten().collect();
        let steps: Vec<Action> = steps.into_iter().cloned().collect();
        let place = |step| steps.binary_search(step).expect("each step is listed") as u16;
        let ways = ways.iter().map(|way| way.iter().map(place).collect()).collect();
        Self { steps, ways }
    }

    /// Returns the number of its ways.
    pub fn count(&self) -> usize {
        self.ways.len()
    }

    /// Returns the ways for which a scenario has the replicas, the clients, the faults and the commands.
    pub fn ways_for(&self, setup: &Setup) -> Vec<Vec<Action>> {
        let config = setup.config();
        if config
            .partitions
            .first()
            .is_none_or(|first| first.assignment[..] != ASSIGNMENT)
        {
            return Vec::new();
        }
        let steps_of = |way: &Vec<u16>| way.iter().map(|at| self.steps[usize::from(*at)].clone()).collect();
        let fits = |way: &Vec<Action>| way.iter().all(|step| has_parts(config, step)) && has_faults(setup, way);
        self.ways.iter().map(steps_of).filter(fits).collect()
    }
}

impl fmt::Display for Corpus {
    /// Writes one line for each step and each way.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let style = ron::ser::PrettyConfig::new().depth_limit(2).separator("").indentor("");
        writeln!(
            f,
            "{}",
            ron::ser::to_string_pretty(self, style).map_err(|_| fmt::Error)?
        )
    }
}

fn has_parts(config: &Config, step: &Action) -> bool {
    let has_client = |id| config.client_ids().any(|own| own == id) && config.target(id) == Partition(0);
    match step {
        Action::Send(id, _) => has_client(*id),
        Action::Request(link) => match link.from {
            Node::Client(id) => has_client(id) && api_of(config, id) == link.api,
            _ => true,
        },
        Action::Command(command) => config.admin.contains(command),
        _ => true,
    }
}

/// The cost of a timeout or a reset depends on the state, so a run leaves out those that it cannot afford.
fn has_faults(setup: &Setup, way: &[Action]) -> bool {
    let mut left = setup.config().faults.clone();
    let has_race = setup.races() > 0;
    way.iter().all(|step| {
        let fault = match step {
            Action::Stall(..) => return has_race,
            Action::Kill(_) => Fault::Kill,
            Action::Power(..) => Fault::Power,
            Action::Wipe(_) => Fault::Wipe,
            Action::Stop(_) => Fault::Stop,
            Action::Late(_) => Fault::Late,
            _ => return true,
        };
        let is_left = left.left(fault).allows();
        if is_left {
            left.spend(fault);
        }
        is_left
    })
}
