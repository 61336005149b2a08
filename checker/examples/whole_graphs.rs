//! Compares searches that take steps at once with the whole graphs of worlds that are too large for the tests. Fails if
//! a search misses a state or a step. `cargo run --release -p checker --example whole_graphs`

use std::process::ExitCode;

use checker::cluster::interned;
use checker::properties::{REGISTERED, STEP};
use checker::reduction::Steps;
use models::config::{ClientKind, Config};
use models::rules::preset;
use models::terms::faults::{Fault, Faults};

#[path = "../tests/steps_at_once/whole.rs"]
mod whole;

use whole::{Difference, compare, reader};

const PRESETS: [&str; 5] = ["kraft-4.4", "kraft-3.7", "kraft-3.3", "kip-320", "hw-truncation"];
/// Larger worlds are skipped.
const STATES_MAX: usize = 3_000_000;

/// The size of a cluster and its clients.
#[derive(Clone, Copy, Debug)]
enum Size {
    /// Two replicas and a producer with one record.
    Smallest,
    /// The same with a retry.
    Retry,
    /// The same with a consumer.
    Consumer,
    /// Three replicas.
    ThreeBrokers,
}

fn config(name: &str, size: Size, faults: &[Fault]) -> Config {
    let features = preset(name).expect("a preset").features;
    let brokers = if matches!(size, Size::ThreeBrokers) { 3 } else { 2 };
    let mut config = Config::small(features, brokers, 1);
    config.faults = faults.iter().fold(Faults::default(), |all, fault| all.with(*fault, 1));
    match (size, &mut config.clients[0].kind) {
        (Size::Retry, ClientKind::Producer(producer)) => producer.retries = 1,
        (Size::Consumer, _) => config.clients.push(reader()),
        (Size::Smallest | Size::Retry | Size::ThreeBrokers, _) => {}
    }
    config
}

/// Compares one world. Returns whether the search misses something.
fn misses(name: &str, size: Size, faults: &[Fault]) -> bool {
    let config = config(name, size, faults);
    let steps = Steps::new(&config, REGISTERED).expect("a KRaft cluster without a clock");
    let space = interned(&config, REGISTERED, STEP).with_steps_at_once(Box::new(steps));
    let result = compare(&space, STATES_MAX);
    println!("{name} {size:?} {faults:?}: {result:?}");
    !matches!(result, Ok(_) | Err(Difference::TooLarge))
}

fn main() -> ExitCode {
    let mut missed = 0;
    for name in PRESETS {
        for size in [Size::Retry, Size::Consumer, Size::ThreeBrokers] {
            missed += u32::from(misses(name, size, &[Fault::Kill]));
        }
        for fault in Fault::ALL {
            missed += u32::from(misses(name, Size::Smallest, &[*fault]));
            if *fault != Fault::Kill {
                missed += u32::from(misses(name, Size::Smallest, &[Fault::Kill, *fault]));
            }
        }
    }
    if missed == 0 {
        ExitCode::SUCCESS
    } else {
        ExitCode::FAILURE
    }
}
