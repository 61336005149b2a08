//! Turns the run of a failed property into a trace that has the user's settings, and only the steps that the failure needs.

use checker::losses::{Premise, premise};
use checker::shrink::{Experiment, LenientReplay, is_fault, shrink_keeping_faults};
use checker::watch::{Violation, Watch};
use models::config::TimeModel;
use models::config::sender::Settings;
use models::fact::Fact;
use models::message::Command;
use models::state::slots::Value;
use models::terms::Acks;
use models::terms::ids::{Node, RecordId};
use models::{Kafka, World};
use scenarios::diagnosis::answer;
use sim_cluster::Cluster;
use sim_core::trace::Decision;
use sim_core::{Action, Op, Recorded, Scratch};
use sim_formats::build::{ClusterSetup, Refusal, build_session};
use sim_formats::internal_topics::RELAY;
use sim_formats::scenario::schema::{self, Client, Scenario};
use sim_formats::trace::{Run, TraceFile};

/// The replays of one pass over a trace. A trace is saved for each failure while proptest shrinks, so a long one is not made minimal.
const TRIES_MAX: u64 = 400;

/// Records the steps that lead to `shown`. Without that outcome, or if no single step causes it, the trace has all events of the run.
pub(crate) fn of_failure(
    cluster: &Cluster<'_>,
    producer: &Settings,
    seed: u64,
    shown: Option<&answer::Outcome>,
) -> Result<TraceFile, Refusal> {
    let mut scenario = with_producer(cluster.scenario(), producer);
    // A replay ends at the first violation, which is often an invariant that breaks long before the record is lost.
    scenario
        .properties
        .extend(shown.map(|outcome| outcome.property.clone()));
    let built = build_session(&scenario)?;
    let world = built.initial();
    let replays = Replays {
        watch: built.watch(&world),
        initial: world.into_values(),
        built: &built,
    };
    let mut run = replays.until_violation(cluster.decisions());
    if run.violation.is_none() {
        run = replays.with_history(cluster.decisions());
    }
    loop {
        let before = run.decisions.len();
        run = shrink_keeping_faults(&replays, run, TRIES_MAX);
        if run.decisions.len() == before {
            break;
        }
    }
    TraceFile::record(&Run {
        scenario: &scenario,
        pace: TimeModel::Clock,
        seed,
        decisions: &run.decisions,
        violation: run.violation.as_ref(),
    })
}

/// Gives the relay the settings of the user's producer. It sends no record, but `sim` describes a scenario by its clients.
fn with_producer(scenario: &Scenario, producer: &Settings) -> Scenario {
    let mut scenario = scenario.clone();
    for client in &mut scenario.clients {
        if let Client::Producer {
            id, acks, idempotent, ..
        } = client
            && id == RELAY
        {
            *idempotent = Some(producer.idempotent);
            *acks = match producer.acks {
                Acks::None => schema::Acks::None,
                Acks::Leader => schema::Acks::One,
                Acks::All => schema::Acks::All,
            };
        }
    }
    scenario
}

/// The steps of a replay, with the result that a shorter replay must repeat.
#[derive(Clone)]
struct ReplayedRun {
    decisions: Vec<Decision<Kafka>>,
    violation: Option<Violation>,
    /// The reason why Kafka allows the violation, if it is such a loss.
    premise: Option<Premise>,
    /// `None` if the violation alone matters.
    history: Option<History>,
}

/// All that happens in a run, apart from periodic work such as heartbeats and empty fetches.
#[derive(Clone, Default, PartialEq)]
struct History {
    /// A write with `acks=0` can be lost without any fact.
    writes: usize,
    /// The elections, acknowledgements, truncations and so on.
    facts: Vec<(Node, Fact)>,
    /// The records of each replica at the end. No fact announces that a follower has copied one.
    logs: Vec<Vec<RecordId>>,
}

/// Replays parts of a run. The faults of the script stay, because a replay has no clock, and a timeout could take the place of a fault.
struct Replays<'b> {
    built: &'b ClusterSetup,
    initial: Vec<Value>,
    watch: Watch,
}

impl Replays<'_> {
    fn until_violation(&self, decisions: &[Decision<Kafka>]) -> ReplayedRun {
        let mut replay = LenientReplay::new(&self.built.config, &self.initial, &self.watch);
        let violation = decisions
            .iter()
            .find_map(|decision| replay.apply(decision).then(|| replay.violation())?);
        ReplayedRun {
            premise: violation
                .as_ref()
                .and_then(|found| premise(&replay.world, &found.failure.about)),
            decisions: replay.applied,
            violation,
            history: None,
        }
    }

    fn with_history(&self, decisions: &[Decision<Kafka>]) -> ReplayedRun {
        let mut world = World::new(&self.built.config);
        world.set_values(self.initial.clone());
        let (mut scratch, mut applied, mut history) = (Scratch::default(), Vec::new(), History::default());
        for decision in decisions {
            let Some(offer) = world.find(&decision.action) else {
                continue;
            };
            world.apply(&offer, &mut Recorded::new(&decision.choices), &mut scratch);
            applied.push(Decision::performed(&decision.action, &scratch));
            history.writes += usize::from(matches!(decision.action, Action::Command(_, Command::Send { .. })));
            for (_, op) in &scratch.ops {
                if let Op::Record(node, fact) = op {
                    history.facts.push((*node, fact.clone()));
                }
            }
        }
        for value in world.values() {
            if let Value::Log(log) = value {
                let records = log.records(log.start(), log.end());
                history.logs.push(records.map(|(_, record, _)| record).collect());
            }
        }
        ReplayedRun {
            decisions: applied,
            violation: self.watch.in_the_end(&world),
            premise: None,
            history: Some(history),
        }
    }
}

impl Experiment for Replays<'_> {
    type Input = Decision<Kafka>;
    type Failing = ReplayedRun;

    fn inputs(run: &ReplayedRun) -> &[Decision<Kafka>] {
        &run.decisions
    }

    fn attempt(&self, decisions: &[Decision<Kafka>], wanted: &ReplayedRun) -> Option<ReplayedRun> {
        let run = match wanted.history {
            Some(_) => self.with_history(decisions),
            None => self.until_violation(decisions),
        };
        let is_same =
            run.violation == wanted.violation && run.premise == wanted.premise && run.history == wanted.history;
        is_same.then_some(run)
    }

    fn is_fault(decision: &Decision<Kafka>) -> bool {
        is_fault(decision)
    }
}
