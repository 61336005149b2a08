//! Tests rules of the metadata quorum on the quorum's own model, if no scenario of the catalogue can show them.
//! Such rules need voter changes, permanently cut links, or controllers that fail alone.

use sim_formats::scenario::names::switch_value;
use sim_search::engine::SearchError;
use sim_specs::quorum::rule_tests::{self, Answer, RuleTest};

use super::{Bug, Catalogue};

/// Maximum states of a search for `leader-returns`. Such a search keeps whole states, which need more memory.
const LIVENESS_STATES_MAX: u64 = 100_000;
/// Maximum states of a search without the rule. The deepest counterexample lies several million states deep.
const MUTANT_STATES_MAX: u64 = 20_000_000;

/// The results of the searches without and with a rule.
#[derive(Clone, Copy)]
pub struct QuorumTrial {
    pub test: &'static RuleTest,
    /// The search without the rule.
    pub mutant: Answer,
    /// The search with all rules.
    pub control: Answer,
}

/// Returns the rules of the metadata quorum that no bug of the catalogue switches off.
pub fn uncovered_rules(catalogue: &Catalogue) -> Vec<&'static RuleTest> {
    let is_covered = |test: &RuleTest| catalogue.bugs.iter().any(|bug| switches_off(bug, test));
    let tests = rule_tests::ALL.iter().filter(|test| test.model == "raft");
    tests.filter(|test| !is_covered(test)).collect()
}

fn switches_off(bug: &Bug, test: &RuleTest) -> bool {
    let value = bug.scenario.switches.get(test.switch);
    value.is_some_and(|value| switch_value(value) == test.off)
}

impl QuorumTrial {
    /// Searches without the rule, and then with it in at most `control_states_max` states.
    ///
    /// # Errors
    /// Fails if a frontier that does not fit into memory cannot be written to a temporary file.
    pub fn run(test: &'static RuleTest, threads: usize, control_states_max: u64) -> Result<QuorumTrial, SearchError> {
        let states_max = match test.property {
            "leader-returns" => LIVENESS_STATES_MAX,
            _ => u64::MAX,
        };
        Ok(QuorumTrial {
            test,
            mutant: test.without(threads, MUTANT_STATES_MAX.min(states_max))?,
            control: test.with(threads, control_states_max.min(states_max))?,
        })
    }

    /// Returns true if the search without the rule violates the expected property.
    pub fn is_caught(&self) -> bool {
        self.mutant.found == Some(self.test.property)
    }

    /// Returns true if the search with the rule violates no property.
    pub fn is_clean(&self) -> bool {
        self.control.found.is_none()
    }

    /// Returns true if the bug is caught and the control search is clean.
    pub fn is_as_expected(&self) -> bool {
        self.is_caught() && self.is_clean()
    }
}
