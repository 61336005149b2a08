//! Compares searches that take steps at once with the whole graphs of worlds that are too large for the tests. Fails if
//! a search misses a state or a step. `cargo run --release -p checker --example whole_graphs [MAX_STATES]`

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
/// By default, larger worlds are skipped.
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

/// The numbers of worlds by their result.
#[derive(Debug, Default)]
struct Counts {
    equal: u32,
    different: u32,
    too_large: u32,
}

fn compare_world(counts: &mut Counts, name: &str, size: Size, faults: &[Fault], states_max: usize) {
    let config = config(name, size, faults);
    let steps = Steps::new(&config, REGISTERED).expect("a KRaft cluster without a clock");
    let space = interned(&config, REGISTERED, STEP).with_steps_at_once(Box::new(steps));
    let result = compare(&space, states_max);
    println!("{name} {size:?} {faults:?}: {result:?}");
    match result {
        Ok(_) => counts.equal += 1,
        Err(Difference::TooLarge) => counts.too_large += 1,
        Err(_) => counts.different += 1,
    }
}

fn main() -> ExitCode {
    let given = std::env::args().nth(1);
    let states_max = given.map_or(STATES_MAX, |text| text.parse().expect("a number"));
    let mut counts = Counts::default();
    for name in PRESETS {
        for size in [Size::Retry, Size::Consumer, Size::ThreeBrokers] {
            compare_world(&mut counts, name, size, &[Fault::Kill], states_max);
        }
        for fault in Fault::ALL {
            compare_world(&mut counts, name, Size::Smallest, &[*fault], states_max);
            if *fault != Fault::Kill {
                compare_world(&mut counts, name, Size::Smallest, &[Fault::Kill, *fault], states_max);
            }
        }
    }
    println!("{counts:?}");
    // If all worlds were too large, nothing was compared.
    ExitCode::from(u8::from(counts.different > 0 || counts.equal == 0))
}
