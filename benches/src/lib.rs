//! Cluster configurations for the benchmarks.

use models::config::{Balance, ClientConfig, ClientKind, Config, PartitionConfig, ProducerConfig, TimeModel, Times};
use models::rules::Features;
use models::terms::Acks;
use models::terms::faults::{Fault, Faults};
use models::terms::ids::{BrokerId, Brokers, Partition, TopicIndex};
use sim_core::Latency;
// Only the benchmarks use these crates, and Cargo would warn that the library does not.
#[cfg(feature = "bench")]
use {criterion as _, stateright as _};

/// Three brokers, twelve partitions with a producer each, and a clock, for a constant load.
pub fn steady(batches: u16) -> Config {
    let mut config = Config::small(Features::KRAFT_4_3, 3, 1);
    config.pace = TimeModel::Clock;
    config.balance = Balance::Manual;
    config.faults = Faults::unlimited();
    let rotated = |number: u32| -> Brokers { (0..3).map(|at| BrokerId((number + at) % 3 + 1)).collect() };
    config.partitions = (0..12)
        .map(|number| PartitionConfig::new(TopicIndex(0), number, rotated(number)))
        .collect();
    let producer = |index: u16| ClientConfig {
        name: format!("c{index}"),
        kind: ClientKind::Producer(ProducerConfig {
            partition: Partition(index),
            acks: Acks::All,
            batches: u32::from(batches),
            batch_records: 1,
            retries: 3,
        }),
    };
    config.clients = (0..12).map(producer).collect();
    config.times = Times {
        latency: Latency {
            base_us: 200,
            jitter_us: 100,
            tail: sim_core::Ratio::NEVER,
            tail_us: 0,
        },
        ..Times::default()
    };
    config
}

/// The smallest cluster: two brokers, one record, and one kill with a restart.
pub fn smallest(features: Features) -> Config {
    let mut config = Config::small(features, 2, 1);
    config.faults = Faults::default().with(Fault::Kill, 1);
    config
}

/// The cluster of the tour: three brokers, two records, two kills and two late messages.
pub fn tour(features: Features) -> Config {
    let mut config = Config::small(features, 3, 2);
    config.faults = Faults::default().with(Fault::Kill, 2).with(Fault::Late, 2);
    config
}
