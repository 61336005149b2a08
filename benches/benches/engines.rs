//! Compares search engines on the same models: the plain search and the engine of this project, and Stateright.
//!
//! All engines use the same successor function and the same state checks. Every run must count the same distinct
//! states. Stateright first asks for actions, and later for the state after each action. Here the action is that state,
//! so that each successor is computed once, as in the other engines. After the times, the benchmark prints the memory
//! per state.

use std::fmt::Debug;
use std::fs;
use std::hash::Hash;
use std::ops::ControlFlow;
use std::process::Command;

use checker::cluster::{Cluster, interned};
use checker::engine::Compact;
use checker::properties::{REGISTERED, STEP};
use checker::search::OnViolation;
use checker::spec::Symmetry;
use checker::spec::replication::{Bounds, Replication, Variant};
use checker::spec::two_phase_commit::TwoPhaseCommit;
use checker::{Findings, Search, Steps, System};
use criterion::{Criterion, SamplingMode, Throughput};
use models::rules::Features;
use sim_benches::smallest;
use stateright::{Checker, Model, Property};

/// Environment variable of a child process that runs one engine to measure its memory. Contains the name of the run.
const ONE_RUN: &str = "ENGINES_ONE_RUN";

/// A model on one engine.
struct Run {
    model: &'static str,
    engine: &'static str,
    /// The expected number of distinct states.
    states: u64,
    count: Box<dyn Fn() -> u64>,
}

/// Adapts a system to Stateright, with one of its properties. The property must hold, because a violation would end the
/// search.
#[derive(Clone)]
struct Peer<S> {
    system: S,
    claim: &'static str,
}

impl<S: System<State: Hash>> Model for Peer<S> {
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

/// Returns the number of states of the smallest cluster, and the memory that the engine counts.
fn on_moves(threads: usize) -> (u64, u64) {
    let config = smallest(Features::KRAFT_4_3);
    let search = Compact {
        threads,
        on_violation: OnViolation::CountAll,
        ..Compact::default()
    };
    let report = search.run(&interned(&config, REGISTERED, STEP), &mut |_| ControlFlow::Continue(()));
    let report = report.expect("nothing is written to disk");
    (report.states, report.memory)
}

/// Returns the runs of all engines on a specification.
fn specification<S>(model: &'static str, states: u64, claim: &'static str, system: S) -> Vec<Run>
where
    S: System<State: Hash + Debug + Send + Sync + 'static> + Clone + Send + Sync + 'static,
{
    let run = |engine, count: Box<dyn Fn() -> u64>| Run {
        model,
        engine,
        states,
        count,
    };
    let plain = system.clone();
    let peer = Peer { system, claim };
    let other = peer.clone();
    let stateright = |peer: Peer<S>, threads| peer.checker().threads(threads).spawn_bfs().join().unique_state_count();
    vec![
        run(
            "plain",
            Box::new(move || Search::breadth_first().count_all().run(&plain).states as u64),
        ),
        run(
            "stateright, 1 thread",
            Box::new(move || stateright(peer.clone(), 1) as u64),
        ),
        run(
            "stateright, 2 threads",
            Box::new(move || stateright(other.clone(), 2) as u64),
        ),
    ]
}

/// Counts the states of the smallest cluster with the plain engine.
fn cluster_states() -> u64 {
    let config = smallest(Features::KRAFT_4_3);
    let cluster = Cluster::new(&config, REGISTERED, STEP);
    Search::breadth_first().count_all().run(&cluster).states as u64
}

/// Returns the runs of our engines on the smallest cluster. Stateright cannot run it, because threads cannot share a
/// cluster's statistics.
fn cluster(states: u64) -> Vec<Run> {
    let run = |engine, count: Box<dyn Fn() -> u64>| Run {
        model: "2 brokers, 1 record, 1 kill",
        engine,
        states,
        count,
    };
    vec![
        run("engine, 1 thread", Box::new(|| on_moves(1).0)),
        run("engine, 2 threads", Box::new(|| on_moves(2).0)),
        run("plain", Box::new(cluster_states)),
    ]
}

fn commit() -> TwoPhaseCommit {
    TwoPhaseCommit::new(7, Symmetry::Off).expect("seven is within the bounds")
}

fn kip_320() -> Replication {
    let bounds = Bounds::new(3, 1, 1, 2).expect("within the bounds");
    Replication::new(Variant::Kip320, bounds, Symmetry::Off)
}

/// Returns all runs. `cluster_states` is the number of states of the smallest cluster.
fn runs(cluster_states: u64) -> Vec<Run> {
    let mut runs = specification("two-phase commit, 7 resource managers", 296_448, "consistent", commit());
    runs.extend(specification("KIP-320, 3 1 1 2", 97_531, "StrongIsr", kip_320()));
    runs.extend(cluster(cluster_states));
    runs
}

/// The peak and the current resident memory of this process, in KiB. `None` without `/proc`.
fn resident() -> Option<(u64, u64)> {
    let status = fs::read_to_string("/proc/self/status").ok()?;
    let line = |name| status.lines().find_map(|line: &str| line.strip_prefix(name));
    let number = |text: &str| text.split_whitespace().next()?.parse().ok();
    Some((number(line("VmHWM:")?)?, number(line("VmRSS:")?)?))
}

/// Runs one engine in this process, and prints the growth of its memory in KiB.
fn one_run(name: &str) {
    let runs = runs(0);
    let run = runs.iter().find(|run| format!("{}/{}", run.model, run.engine) == name);
    let run = run.expect("the parent names a run");
    let before = resident();
    (run.count)();
    match (before, resident()) {
        (Some((_, before)), Some((most, _))) => println!("{}", most.saturating_sub(before)),
        _ => println!(),
    }
}

/// Prints the peak resident memory per state. Each engine runs in its own process.
fn memory(runs: &[Run]) {
    let this = std::env::current_exe().expect("a running program has a file");
    for run in runs {
        let name = format!("{}/{}", run.model, run.engine);
        let output = Command::new(&this).env(ONE_RUN, &name).output();
        let output = output.expect("the program that runs can be run again");
        let grown = String::from_utf8_lossy(&output.stdout).trim().parse::<u64>();
        match grown {
            Ok(kib) => println!("{name}: {} bytes/state, peak resident", kib * 1024 / run.states),
            Err(_) => println!("{name}: memory not measured, there is no /proc"),
        }
    }
    let (states, bytes) = on_moves(1);
    println!(
        "smallest cluster/engine: {} bytes/state, as it counts itself",
        bytes / states
    );
}

fn main() {
    if let Ok(name) = std::env::var(ONE_RUN) {
        return one_run(&name);
    }
    let runs = runs(cluster_states());
    let mut criterion = Criterion::default().configure_from_args();
    for run in &runs {
        let mut group = criterion.benchmark_group(run.model);
        group.sample_size(10).sampling_mode(SamplingMode::Flat);
        group.throughput(Throughput::Elements(run.states));
        group.bench_function(run.engine, |bencher| {
            bencher.iter(|| assert_eq!((run.count)(), run.states));
        });
        group.finish();
    }
    criterion.final_summary();
    memory(&runs);
}
