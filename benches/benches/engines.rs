//! Searches one specification with our engine or with Stateright, and prints the number of its states. `benches/search.py` compares
//! their times. `cargo bench -p sim-benches --features bench --bench engines -- MODEL ENGINE THREADS`
//!
//! Both engines use the same successor function and the same state checks. Stateright first asks for actions, and later for the state
//! after each action. Here the action is that state, so that each successor is computed once.

use std::fmt::Debug;
use std::ops::ControlFlow;

use sim_search::search::Search;
use sim_search::{Findings, Steps, System};
use sim_specs::Symmetry;
use sim_specs::replication::{Bounds, Replication, Variant};
use sim_specs::two_phase_commit::TwoPhaseCommit;
use stateright::{Checker, Model, Property};

/// Adapts a system to Stateright, with one of its properties. The property must hold, because a violation would end the
/// search.
struct Peer<S> {
    system: S,
    claim: &'static str,
}

impl<S: System> Model for Peer<S> {
    type State = S::State;
    type Action = S::State;

    fn init_states(&self) -> Vec<S::State> {
        self.system.initial()
    }

    fn actions(&self, state: &S::State, actions: &mut Vec<S::State>) {
        let mut steps = Steps::default();
        actions.extend(steps.of(&self.system, state).drain(..).map(|step| step.state));
    }

    fn next_state(&self, _state: &S::State, action: S::State) -> Option<S::State> {
        Some(action)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always("claim", |peer, state| {
            let mut found = Findings::default();
            peer.system.judge(state, &mut found);
            !found.violates(peer.claim)
        })]
    }
}

/// Returns the number of states of a specification in which `claim` holds.
fn count<S>(system: S, claim: &'static str, engine: &str, threads: usize) -> usize
where
    S: System<State: Debug + Send + Sync + 'static> + Send + Sync + 'static,
{
    match engine {
        "sim" => {
            let search = Search::breadth_first().count_all();
            search
                .run_on(threads, &system, &mut |_| ControlFlow::Continue(()))
                .states
        }
        "stateright" => {
            let checker = Peer { system, claim }.checker().threads(threads);
            checker.spawn_bfs().join().unique_state_count()
        }
        other => panic!("the engines are `sim` and `stateright`, not `{other}`"),
    }
}

fn main() {
    let mut words = std::env::args().skip(1).filter(|word| word != "--bench");
    let [model, engine, threads] = ["commit", "sim", "1"].map(|default| words.next().unwrap_or(default.to_owned()));
    let threads = threads.parse().expect("a number of threads");
    let states = match model.as_str() {
        "commit" => {
            let commit = TwoPhaseCommit::new(8, Symmetry::Off).expect("eight is within the bounds");
            count(commit, "consistent", &engine, threads)
        }
        "kip-320" => {
            let bounds = Bounds::new(3, 2, 2, 2).expect("within the bounds");
            count(
                Replication::new(Variant::Kip320, bounds, Symmetry::Off),
                "StrongIsr",
                &engine,
                threads,
            )
        }
        other => panic!("the models are `commit` and `kip-320`, not `{other}`"),
    };
    println!("{states} states");
}
