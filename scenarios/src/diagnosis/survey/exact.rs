//! Tries to settle a small scenario with a search of all its states, which is then quicker than random runs.

use std::ops::ControlFlow;

use checker::exact::Question;
use checker::exact::{self, ExactOptions};
use checker::properties::no_acked_loss;
use checker::witness::{self, Reached};
use models::Kafka;
use models::terms::faults::Fault;
use sim_core::trace::Decision;
use sim_explorer::{can_cause_timeouts, prove_with_timeouts};
use sim_formats::build::ClusterSetup;
use sim_formats::scenario::schema::Acks;
use sim_search::engine::SearchVerdict;
use sim_search::symbolic::FairCycles;
use sim_search::symbolic::limits::SymbolicProgress;

use super::Survey;
use crate::diagnosis::case::{checking, shortened};
use crate::diagnosis::gaps::{Exercise, Gap};
use crate::diagnosis::judge::TRIES_MAX;
use crate::diagnosis::remaining::Remaining;

/// The work by the number of faults. One fault takes at most about a second. Two end that soon only if one of them is harmless.
const WORK: [u64; 3] = [5_000_000, 5_000_000, 1_000_000];
/// In a larger cluster, even the runs without a fault have too many orders.
const REPLICAS_MAX: usize = 8;
/// A producer that does not wait for the followers or for its responses multiplies the states with each record.
const RECORDS_AHEAD_MAX: u64 = 2;
/// With several requests in flight, a producer has so many states of its own that the same work takes far longer.
/// With ZooKeeper, three replicas and several records, only a harmless fault ends within the work, and it needs little.
const COST: u64 = 10;
const BYTES_MAX: u64 = 256 << 20;
/// The states of the breadth-first search beside the symbolic one.
const STATES_MAX: u64 = 1_000;
/// A search keeps a set of properties in 32 bits.
const PROPERTIES_MAX: usize = 32;

/// No state and no fair cycle violates a selected property.
pub struct Proof {
    pub states: u128,
    pub exercise: Exercise,
    /// The other properties that the search has covered.
    pub watched: Vec<&'static str>,
}

impl Survey<'_> {
    /// Searches all states if that is quick, and adds the outcomes that it meets.
    pub(crate) fn prove(&mut self) -> Option<Proof> {
        self.prove_with(&self.open_properties())
    }

    /// Whether a quick search of all states shows that no acknowledged record is lost, whichever other properties are violated.
    pub(crate) fn rules_out_losses(&self) -> bool {
        let losses = self.applicable(|name| name == no_acked_loss::ABOUT.name);
        if losses.is_empty() || self.loss().is_some() {
            return false;
        }
        let proof = self.of(&checking(self.scenario(), &losses)).prove_with(&[]);
        proof.is_some_and(|proof| proof.exercise.reached.has("record-acked"))
    }

    /// Whether the scenario is so small that [`prove`](Self::prove) tries it.
    pub(crate) fn may_prove(&self) -> bool {
        self.work_for_proof(&Remaining::of(self.scenario()).built()).is_some()
    }

    pub(super) fn prove_with(&mut self, others: &[&str]) -> Option<Proof> {
        let built = Remaining::of(self.scenario()).built();
        let options = ExactOptions {
            max_memory: Some(self.judge.bytes_max.min(BYTES_MAX)),
            max_work: Some(self.work_for_proof(&built)?),
            max_states: Some(STATES_MAX),
            tolerated: others
                .iter()
                .filter_map(|name| checker::properties::find(name)?.states)
                .collect(),
            ..ExactOptions::default()
        };
        let question = built.question();
        if !(1..=PROPERTIES_MAX - others.len()).contains(&question.property_count()) {
            return None;
        }
        let mut watch = |_| {
            if (self.judge.is_stopped)() {
                ControlFlow::Break(())
            } else {
                ControlFlow::Continue(())
            }
        };
        let mut nothing = |_| {};
        let with_cycles = (!built.liveness.is_empty()).then_some(&mut nothing as &mut dyn FnMut(u128));
        let (report, cycles) = exact::search_with_cycles(&question, &options, &mut watch, with_cycles).ok()?;
        let exercised = built.config.reads.take_exercised();
        if let SearchVerdict::Violated { property, trace } = report.summary().verdict {
            self.add_trace(property, &trace);
        }
        let symbolic = report.symbolic.as_ref()?;
        self.count(symbolic.work);
        for (property, trace) in &symbolic.tolerated {
            self.add_trace(property, trace);
        }
        let unreached = report.unreached();
        let reached = witness::ALL
            .iter()
            .enumerate()
            .filter(|(_, (name, _))| !unreached.contains(name));
        let holds =
            symbolic.verdict == SearchVerdict::Holds && (built.liveness.is_empty() || cycles == FairCycles::None);
        let mut states = holds.then_some(symbolic.states)?;
        if can_cause_timeouts(&built.config) {
            let is_stopped = self.judge.is_stopped;
            let mut watch = |reached: SymbolicProgress| {
                if is_stopped() || Some(reached.work) > options.max_work {
                    ControlFlow::Break(())
                } else {
                    ControlFlow::Continue(())
                }
            };
            states = self.prove_with_timeouts(&question, others, &mut watch)?;
        }
        // The search has only one run for each property, and another one may lose the record for good.
        let is_open = self.gaps.contains(&Gap::ReturningRecord) && self.loss().is_none();
        (!is_open).then(|| Proof {
            states,
            exercise: Exercise {
                reached: Reached(reached.fold(exercised, |bits, (position, _)| bits | 1 << position)),
                fired: exact::fired(&built.config, &symbolic.decided),
            },
            watched: options.tolerated.iter().map(|property| property.name).collect(),
        })
    }

    /// Searches all states once more, now with the timeouts that faults cause, and adds the outcomes that it meets. Returns the number
    /// of states if it has seen all, and only the `others` are violated.
    pub(crate) fn prove_with_timeouts(
        &mut self,
        question: &Question<'_>,
        others: &[&str],
        watch: &mut dyn FnMut(SymbolicProgress) -> ControlFlow<()>,
    ) -> Option<u128> {
        let mut properties = question.properties.to_vec();
        properties.extend(others.iter().filter_map(|name| checker::properties::find(name)?.states));
        let question = Question {
            properties: &properties,
            ..*question
        };
        let proof = prove_with_timeouts(&question, others, self.judge.bytes_max, watch);
        for (property, decisions) in &proof.violations {
            let mut scenario = checking(self.scenario(), &[property]);
            scenario.faults.expiry = u8::MAX;
            let found = Remaining::of(&scenario).built().violation_of(decisions);
            self.add_found(found.expect("a search replays its own trace to the violation"));
        }
        proof.states
    }

    /// Returns the work that a proof may take, or `None` if it has no chance to end soon.
    fn work_for_proof(&self, built: &ClusterSetup) -> Option<u64> {
        let faults = self.failures(built.config.brokers.len());
        let config = &built.config;
        let replicas: usize = config.partitions.iter().map(|partition| partition.hosts.len()).sum();
        let has_pipeline = config.senders.values().any(|sender| sender.settings.in_flight > 1);
        let writes = || self.scenario().writes();
        let records: u64 = writes().map(|(_, records)| records).sum();
        let is_costly = has_pipeline || built.config.has_zookeeper() && replicas > 2 && records > RECORDS_AHEAD_MAX;
        let runs_ahead =
            writes().any(|(acks, records)| (acks != Acks::All || has_pipeline) && records > RECORDS_AHEAD_MAX);
        // All states include the runs with one delay. Without a loss, only their number has kept that search from two faults.
        let is_too_wide = faults > 1
            && self.bound.faults_without_delay > 0
            && self.bound.faults_with_delay < 2
            && self.loss().is_none();
        if runs_ahead && faults > 0 || replicas > REPLICAS_MAX || is_too_wide {
            return None;
        }
        WORK.get(faults).map(|work| if is_costly { work / COST } else { *work })
    }

    /// Returns the size of the fault budget. A power loss of all brokers counts once for each, and a rack twice.
    pub(super) fn failures(&self, brokers: usize) -> usize {
        let hosts = |fault| match fault {
            Fault::PowerAll => brokers,
            _ if Fault::OF_RACKS.contains(&fault) => brokers.min(2),
            _ => 1,
        };
        let listed = self.scenario().faults.listed();
        listed.map(|(fault, number)| hosts(fault) * usize::from(number)).sum()
    }

    /// Adds the run with which an exhaustive search has violated a property.
    ///
    /// # Panics
    /// If the run does not violate it.
    pub(crate) fn add_trace(&mut self, property: &str, trace: &[Decision<Kafka>]) {
        let built = Remaining::of(&checking(self.scenario(), &[property])).built();
        self.add_found(shortened(&built, trace, TRIES_MAX));
    }
}
