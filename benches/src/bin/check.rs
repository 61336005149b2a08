//! Prints the speed of the engine of `sim check`. The default world is that of `scenarios/worlds/two-records.ron`.
//! `cargo run --release -p sim-benches --bin check ROUNDS THREADS BROKERS RECORDS KILLS REDUCE LATE RESETS`
//!
//! `REDUCE` is 0 for `none` and 1 for `eager`.

use std::fs;
use std::ops::ControlFlow;
use std::time::Instant;

use checker::cluster::{at_rest, interned, search};
use checker::properties::{REGISTERED, STEP};
use checker::reduction::Steps;
use models::config::Config;
use models::rules::Features;
use models::terms::faults::{Fault, Faults};
use sim_search::engine::BfsOptions;
use sim_search::search::OnViolation;

/// Returns the processor time of this process in hundredths of a second. Zero without `/proc`.
fn processor() -> u64 {
    let stat = fs::read_to_string("/proc/self/stat").unwrap_or_default();
    let fields = stat.rsplit(") ").next().unwrap_or_default().split(' ');
    fields
        .skip(11)
        .take(2)
        .filter_map(|field| field.parse::<u64>().ok())
        .sum()
}

fn main() {
    let mut numbers = std::env::args().skip(1).map(|text| text.parse().expect("a number"));
    let mut next = |default: u8| numbers.next().unwrap_or(default);
    let (rounds, threads, brokers, records, kills) = (next(3), next(1), next(3), next(2), next(1));
    let (reduce, late, resets) = (next(0), next(0), next(0));
    let mut config = Config::small(Features::KRAFT_4_3, brokers, records.into());
    config.faults = Faults::default()
        .with(Fault::Kill, kills)
        .with(Fault::Late, late)
        .with(Fault::Reset, resets);
    let bounds = BfsOptions {
        threads: threads.into(),
        on_violation: OnViolation::CountAll,
        ..BfsOptions::default()
    };
    for _ in 0..rounds {
        let space = interned(&config, REGISTERED, STEP).resting(at_rest(&[]));
        let steps = Steps::new(&config, REGISTERED).ok().filter(|_| reduce > 0);
        let space = match steps {
            Some(steps) => space.with_steps_at_once(Box::new(steps)),
            None => space,
        };
        let (begun, before) = (Instant::now(), processor());
        let report = search(&bounds, &space, &mut |_| ControlFlow::Continue(()));
        let report = report.expect("nothing is written to disk");
        let (took, used) = (begun.elapsed(), (processor() - before).max(1));
        println!(
            "{} states, {} transitions, digest {:016x}, {} states per second of processor time, {} ms, {} bytes a state",
            report.states,
            report.transitions,
            report.digest,
            report.states * 100 / used,
            took.as_millis(),
            report.memory / report.states
        );
    }
}
