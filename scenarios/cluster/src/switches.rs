//! Which switches of coordinators a timed run follows.

use models::rules::coordination::Rules;
use sim_formats::build::with_switches;
use sim_formats::scenario::schema::Scenario;
use sim_tools::coverage::Gap;

/// The switches of [`Rules`] that act under a clock. The others concern the clients and the orders of steps of a search.
pub const TIMED_SWITCHES: [&str; 17] = [
    "commit_fencing",
    "commit_replicated",
    "coordinator_epoch",
    "early_coordinator",
    "failed_expiry_ends",
    "failed_fence_keeps_epoch",
    "fence_bumps_once",
    "last_stable_offset",
    "marker_storage_retry",
    "new_member_session",
    "offset_expiry",
    "pending_keeps_group",
    "revoke_first",
    "static_rebalance",
    "timeout_fences",
    "txn_epoch_bump",
    "txn_verification",
];

/// The switches that a `KafkaProducer` and its leaders follow under a clock, but no other producer does.
const OF_KAFKA_PRODUCER: [&str; 5] = [
    "five_batches",
    "inflight_by_epoch",
    "missed_deadline",
    "sequence_order",
    "unknown_producer",
];

/// Returns the switches that a scenario changes, and that a timed run does not follow. The value of the preset is no change.
pub fn switch_gaps(scenario: &Scenario) -> Vec<Gap> {
    let of_preset = Rules::of_preset(&scenario.preset);
    // The validation of the scenario reports a value that a switch cannot have.
    let wanted = with_switches(of_preset, scenario).unwrap_or(of_preset);
    let pairs = wanted.words().into_iter().zip(of_preset.words());
    let changed = pairs.filter_map(|(wanted, own)| (wanted != own).then_some(wanted));
    let gap = |(switch, value): (&str, &str)| Gap {
        name: format!("{switch}={value}"),
        reason: if OF_KAFKA_PRODUCER.contains(&switch) {
            "under a clock, followed only for a `KafkaProducer`".to_owned()
        } else {
            "followed only by a search without a clock".to_owned()
        },
    };
    changed
        .filter(|(switch, _)| !TIMED_SWITCHES.contains(switch))
        .map(gap)
        .collect()
}
