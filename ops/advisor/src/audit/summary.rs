//! Says in short sentences which single broker or rack may fail.

use std::collections::{BTreeMap, BTreeSet};

use sim_core::words::{grouped, plural, truncated_list};

use super::faults::FaultKind;
use super::single::{Failure, FailureDomain, Impact, SingleFailures};

/// The number of brokers or racks that a sentence lists.
const UNITS_MAX: usize = 5;

/// Brokers, or racks.
#[derive(Clone, Copy)]
struct DomainClass {
    name: &'static str,
    count: usize,
    includes: fn(&FailureDomain) -> bool,
}

impl SingleFailures {
    /// Returns the summary: the most important sentence first.
    ///
    /// If a broker or rack is called safe although the input lacks something, the first element also says what it lacks.
    pub fn sentences(&self) -> Vec<String> {
        if let Some(voters) = self.control.voters.as_ref().filter(|voters| !voters.survives(0)) {
            let (down, all) = (voters.all.len() - voters.running().count(), voters.all.len());
            let verb = if down == 1 { "is" } else { "are" };
            let first = format!("The quorum is lost: {down} of the {all} voters {verb} down, so no leader is elected.");
            return [first].into_iter().chain(self.existing_problems()).collect();
        }
        let mut sentences = self.verdicts();
        if let (Some(first), Some(assumption)) = (sentences.first_mut(), self.assumption()) {
            *first = format!("{first} {assumption}");
        }

        sentences
    }

    /// Says what the input lacks, if the summary calls a broker or rack safe that may not be.
    pub fn assumption(&self) -> Option<String> {
        if self.names.is_empty() {
            return None;
        }
        let [has_safe_broker, has_safe_rack] = self.classes().map(|class| self.harmful(class).len() < class.count);
        let list = |noun: &str, ids: &[u32]| {
            let plural = if ids.len() > 1 { "s" } else { "" };
            format!("{noun}{plural} {}", truncated_list(ids, UNITS_MAX))
        };
        let mut sentences = Vec::new();
        if has_safe_rack && !self.control.unplaced_brokers.is_empty() {
            sentences.push(format!(
                "This assumes that no other broker fails with a rack: the input shows no rack of {}.",
                list("broker", &self.control.unplaced_brokers)
            ));
        }
        let majority = "This assumes that a majority of the voters survives";
        match &self.control.voters {
            None if has_safe_broker || has_safe_rack => {
                sentences.push(format!("{majority}: the input does not show where they run."));
            }
            Some(voters) if has_safe_rack && !voters.unplaced().is_empty() => {
                let unplaced = list(voters.noun(), &voters.unplaced());
                sentences.push(format!("{majority}: the input shows no rack of {unplaced}."));
            }
            Some(_) | None => {}
        }
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }

    /// Returns the brokers and the racks. A combined node is a broker even without a replica.
    fn classes(&self) -> [DomainClass; 2] {
        let is_idle = |unit: &&FailureDomain| matches!(unit, FailureDomain::Broker(id) if !self.serving.contains(id));
        let brokers = DomainClass {
            name: "broker",
            count: self.serving.len() + self.control.hosts.keys().filter(is_idle).count(),
            includes: |unit| matches!(unit, FailureDomain::Broker(_)),
        };
        let racks = DomainClass {
            name: "rack",
            count: self.racks.len(),
            includes: |unit| matches!(unit, FailureDomain::Rack(_)),
        };
        [brokers, racks]
    }

    /// Returns the sentences about an outage that has begun, about brokers, and about racks.
    pub(super) fn verdicts(&self) -> Vec<String> {
        if self.names.is_empty() {
            return vec!["The input has no partition on which to try a fault.".to_owned()];
        }
        let outage = self.existing_problems();
        let classes = self.classes().into_iter().filter(|class| class.count > 0);
        outage
            .into_iter()
            .chain(classes.flat_map(|class| self.class_sentences(class)))
            .collect()
    }

    /// Returns the sentence about the problems that exist already.
    fn existing_problems(&self) -> Option<String> {
        let problem = |harm: Impact, one: &'static str, several: &'static str| {
            let partitions = self.already.get(&harm)?;
            let text = plural(partitions.len(), one, several);
            Some(format!("{} already {text}", self.first_and_others(partitions)))
        };
        let leaderless = problem(Impact::Leader, "has no leader", "have no leader");
        let refusing = problem(Impact::Writes, "refuses writes", "refuse writes");
        let problems: Vec<String> = leaderless.into_iter().chain(refusing).collect();
        (!problems.is_empty()).then(|| format!("An outage has begun: {}.", problems.join(", and ")))
    }

    /// Returns a sentence for each problem that a broker, or a rack, can cause.
    fn class_sentences(&self, class: DomainClass) -> Vec<String> {
        let name = class.name;
        let mut sentences = Vec::new();
        for (unit, _) in self.control.necessary().filter(|(unit, _)| (class.includes)(unit)) {
            sentences.push(format!(
                "Without {name} {}, the voters have no majority, so no leader would be elected.",
                unit.id()
            ));
        }
        let mut by_problem: BTreeMap<Impact, Vec<&Failure>> = BTreeMap::new();
        for failure in self.failures.iter().filter(|failure| (class.includes)(&failure.unit)) {
            by_problem.entry(failure.harm).or_default().push(failure);
        }
        for (impact, failures) in by_problem {
            let units: BTreeSet<&FailureDomain> = failures.iter().map(|failure| &failure.unit).collect();
            let partitions: BTreeSet<usize> = failures.iter().flat_map(|failure| failure.partitions.clone()).collect();
            let (how, problem) = match (impact, failures.iter().map(|failure| failure.kind).min()) {
                (Impact::Writes, _) => ("the failure", "refuse writes"),
                (Impact::Leader, _) => ("the failure", "have no leader"),
                (Impact::Loss, Some(FaultKind::Stop)) => ("even a planned stop", "lose records"),
                (Impact::Loss, Some(FaultKind::Kill)) => ("a crash", "lose records"),
                (Impact::Loss, _) => ("a power loss", "lose records"),
            };
            let units = truncated_list(units.into_iter().map(FailureDomain::id), UNITS_MAX);
            let partitions = self.first_and_others(&Vec::from_iter(partitions));
            sentences.push(format!(
                "After {how} of one {name} ({units}), {partitions} can {problem}."
            ));
        }
        // No fault is tried on a partition without a leader, so nothing is known about all partitions.
        if self.already.is_empty() && self.harmful(class).is_empty() {
            sentences.push(format!(
                "Any one {name} may fail: writes continue and no record is lost."
            ));
        }
        sentences
    }

    /// Returns the brokers or racks that must not fail or must not be cut off.
    fn harmful(&self, class: DomainClass) -> BTreeSet<&FailureDomain> {
        let failing = self.failures.iter().map(|failure| &failure.unit);
        let necessary = self.control.necessary().map(|(unit, _)| unit);
        let cut = self.control.cuts.keys().map(|(unit, _)| unit);
        let all = failing.chain(necessary).chain(cut);
        all.filter(|unit| (class.includes)(unit)).collect()
    }

    /// Returns the first name, and the number of the others.
    fn first_and_others(&self, partitions: &[usize]) -> String {
        let names: Vec<&String> = partitions.iter().map(|at| &self.names[*at]).collect();
        match names[..] {
            [] => "no partition".to_owned(),
            [one] => one.clone(),
            [one, other] => format!("{one} and {other}"),
            [first, ..] => format!("{first} and {} more partitions", grouped(names.len() - 1)),
        }
    }
}
