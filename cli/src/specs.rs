//! The specifications that `sim spec` searches, and that `sim list` shows.

use scenarios::small_models;
use sim_specs::replication::Variant;

/// Name of the specification that is not a variant of replication.
pub const NEGOTIATION: &str = "isr-negotiation";

/// The models of a quorum with their descriptions.
pub const QUORUMS: [(&str, &str); 2] = [
    (
        "raft",
        "the KRaft metadata quorum: elections, replication, controllers, changes of the voters",
    ),
    (
        "zab",
        "the ZooKeeper ensemble: election, discovery, synchronisation, broadcast",
    ),
];

/// Returns the names of all specifications with their descriptions.
pub fn all() -> Vec<(&'static str, &'static str)> {
    let about = |variant: Variant| match variant {
        Variant::TruncHw => "followers truncate to their own high watermark (before KIP-101)",
        Variant::Kip101 => "followers truncate to the end of their last epoch in the leader's log",
        Variant::Kip279 => "followers truncate after the last record that both logs have",
        Variant::Kip320First => "the first version of KIP-320: truncation is a separate step",
        Variant::Kip320 => "leaders and followers must agree on the leader epoch",
    };
    let mut all: Vec<_> = Variant::ALL
        .into_iter()
        .map(|variant| (variant.name(), about(variant)))
        .collect();
    all.push((NEGOTIATION, "a fixed leader asks the controller to change the ISR"));
    all.extend(QUORUMS);
    all.extend(small_models::ALL.iter().map(|model| (model.name, model.about)));
    all
}
