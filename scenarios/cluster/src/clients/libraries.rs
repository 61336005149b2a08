//! The defaults in which the Java consumer of each release and that of librdkafka differ, as properties.
//!
//! The Java client has the release of the cluster. Kafka: `ConsumerConfig`; librdkafka: `CONFIGURATION.md`.

use sim_tools::command::tools::values::Properties;

use crate::settings::ClusterSettings;

/// Returns the properties of a consumer behind the defaults of its library.
pub(super) fn with_consumer_defaults(cluster_settings: &ClusterSettings, set: &Properties) -> Properties {
    let defaults: &[_] = match is_librdkafka(set) {
        true => &[
            ("partition.assignment.strategy", "range,roundrobin"),
            ("isolation.level", "read_committed"),
            ("session.timeout.ms", "45000"),
        ],
        // KIP-726
        false if cluster_settings.version() >= (3, 0) => {
            &[("partition.assignment.strategy", "range,cooperative-sticky")]
        }
        false => &[],
    };
    with_defaults(defaults, set)
}

/// Returns true if the properties select librdkafka.
fn is_librdkafka(set: &Properties) -> bool {
    let library = set.iter().rfind(|(name, _)| name == "library");
    library.is_some_and(|(_, value)| value.trim().eq_ignore_ascii_case("librdkafka"))
}

/// Returns properties behind the defaults of a tool.
pub(super) fn with_defaults(defaults: &[(&str, &str)], set: &[(String, String)]) -> Properties {
    let owned = defaults
        .iter()
        .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
    owned.chain(set.iter().cloned()).collect()
}
