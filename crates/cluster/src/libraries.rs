//! The defaults in which the Java consumer of each release and that of librdkafka differ, as properties.
//!
//! The Java client has the release of the cluster. Kafka: `ConsumerConfig`; librdkafka: `CONFIGURATION.md`.

use sim_tools::command::client::Properties;

use super::Cluster;
use super::driver::Guide;
use super::sending::behind;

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
}

/// Returns true if the properties select librdkafka.
pub(super) fn is_librdkafka(set: &Properties) -> bool {
    let library = set.iter().rfind(|(name, _)| name == "library");
    library.is_some_and(|(_, value)| value.trim().eq_ignore_ascii_case("librdkafka"))
}
