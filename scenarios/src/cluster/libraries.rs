//! The defaults in which the Java client of each release and librdkafka differ, as properties.
//!
//! The Java client has the release of the cluster. Kafka: `ProducerConfig`, `ConsumerConfig`; librdkafka: `CONFIGURATION.md`.

use super::Cluster;
use super::driver::Guide;
use crate::command::client::Properties;
use crate::tools::partitioner::{KeyHash, Partitioner, Stickiness};

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Returns the properties of a consumer behind the defaults of its library.
    pub(super) fn with_consumer_defaults(&self, set: &Properties) -> Properties {
        let defaults: &[_] = match is_librdkafka(set) {
            true => &[
                ("partition.assignment.strategy", "range,roundrobin"),
                ("isolation.level", "read_committed"),
                ("session.timeout.ms", "45000"),
            ],
            // KIP-726
            false if self.version() >= (3, 0) => &[("partition.assignment.strategy", "range,cooperative-sticky")],
            false => &[],
        };
        behind(defaults, set)
    }

    /// Returns the properties of a producer behind the defaults of its library.
    pub(super) fn with_producer_defaults(&self, set: &Properties) -> Properties {
        let all = [
            ("batch.size", "1000000"),
            ("partitioner", "consistent_random"),
            ("delivery.timeout.ms", "300000"),
        ];
        // The cluster of a script has one client for all commands, with its own timeout.
        let known = if self.guide.plan().is_some() {
            &all[..]
        } else {
            &all[..2]
        };
        let names_java = set.iter().any(|(name, _)| name == "library");
        let defaults = match self.version() {
            _ if is_librdkafka(set) => known,
            _ if !names_java
                || set
                    .iter()
                    .any(|(name, value)| name == "enable.idempotence" && value == "true") =>
            {
                &[]
            }
            // KIP-91 and KIP-679
            version if version < (2, 1) => &[("acks", "1"), ("retries", "0")],
            version if version < (3, 0) => &[("acks", "1")],
            _ => &[("enable.idempotence", "default")],
        };
        behind(defaults, set)
    }

    /// Returns the properties of `kafka-console-producer` behind its own defaults. Kafka: `ConsoleProducer.ConsoleProducerOptions`.
    pub(super) fn with_console_defaults(&self, set: &Properties) -> Properties {
        let acks = if self.version() < (3, 2) { "1" } else { "all" };
        behind(&[("enable.idempotence", "default"), ("acks", acks)], set)
    }

    /// Returns the default partitioner of the Java client.
    pub(super) fn java_partitioner(&self) -> Partitioner {
        Partitioner {
            keys: Some(KeyHash::Murmur2),
            others: match self.version() {
                version if version < (2, 4) => Stickiness::None,
                version if version < (3, 3) => Stickiness::Batch,
                _ => Stickiness::Bytes,
            },
        }
    }
}

/// Returns true if the properties select librdkafka.
pub(super) fn is_librdkafka(set: &Properties) -> bool {
    let library = set.iter().rfind(|(name, _)| name == "library");
    library.is_some_and(|(_, value)| value.trim().eq_ignore_ascii_case("librdkafka"))
}

fn behind(defaults: &[(&str, &str)], set: &Properties) -> Properties {
    let owned = defaults
        .iter()
        .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
    owned.chain(set.iter().cloned()).collect()
}
