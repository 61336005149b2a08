//! Decides which settings of `--set` have no effect on a command.

use models::config::TimeModel;
use scenarios::diagnosis::kinds::has_rack_faults;
use sim_formats::build::build;
use sim_formats::scenario::schema::Scenario;
use sim_formats::scenario::settings::node_setting;
use sim_formats::workload::{ACKS, KEYS, REPLICATION};
use sim_tools::coverage::{Owner, gap, is_harmless, is_listed};

use crate::call::Call;

/// What decides about the records in any model of a partition.
const OF_REPLICATION: [&str; 4] = [
    "min.insync.replicas",
    "unclean.leader.election.enable",
    "flush.messages",
    "log.flush.interval.messages",
];
/// What a trial of single faults also reads: how long a failover takes, and which topics a cluster will get.
const OF_TRIALS: [&str; 13] = [
    "broker.heartbeat.interval.ms",
    "broker.session.timeout.ms",
    "zookeeper.session.timeout.ms",
    "replica.lag.time.max.ms",
    "replica.fetch.wait.max.ms",
    "remote.storage.enable",
    "remote.log.storage.system.enable",
    "default.replication.factor",
    "offsets.topic.replication.factor",
    "offsets.topic.num.partitions",
    "transaction.state.log.replication.factor",
    "transaction.state.log.num.partitions",
    "transaction.state.log.min.isr",
];

/// Returns whose setting it is, unless it is one that is not modelled and can make an answer worse.
fn owner(key: &str, value: &str) -> Option<Owner> {
    let owner = [Owner::Topic, Owner::Broker]
        .into_iter()
        .find(|owner| is_listed(*owner, key))?;
    gap(owner, key, value).is_none().then_some(owner)
}

/// Whether no part of the model reads a setting.
pub fn is_unread(key: &str, value: &str) -> bool {
    owner(key, value).is_some_and(|owner| is_harmless(owner, key, value))
}

/// Whether the trials of an audit lack a setting.
pub fn is_idle_in_audit(key: &str, value: &str) -> bool {
    let is_read = OF_REPLICATION.contains(&key) || OF_TRIALS.contains(&key) || [ACKS, REPLICATION].contains(&key);
    !is_read && (owner(key, value).is_some() || KEYS.contains(&key))
}

/// Warns about each setting without which a search has the same cluster, and about racks that cannot fail.
pub fn warn_in_search(call: &mut Call<'_>, scenario: &Scenario) {
    let described = |scenario: &Scenario| {
        let mut config = build(scenario, Some(TimeModel::Free)).ok()?.config;
        config.times = Default::default();
        Some(format!("{config:?}"))
    };
    let mut idle = Vec::new();
    for (key, value) in call.settings.overridden() {
        if owner(key, value).is_none() || is_unread(key, value) || OF_REPLICATION.contains(&key) {
            continue;
        }
        let is_other = |name: &str| name != key && node_setting(name).is_none_or(|setting| setting.name != key);
        let mut without = scenario.clone();
        without.settings.retain(|name, _| is_other(name));
        without
            .named_topics()
            .for_each(|topic| topic.config.retain(|name, _| is_other(name)));
        if described(&without) == described(scenario) {
            idle.push(format!("--set {key}={value}"));
        }
    }
    for flag in idle {
        call.ignores(
            format!("{flag} has no effect here: the search is the same as with the default"),
            "a search has no clock and no sizes, and tries each order of events. `sim run` has both",
        );
    }
    if !call.settings.racks.is_empty() && !has_rack_faults(scenario) {
        call.ignores(
            "no rack fails as a whole in this search",
            "add rack-power=1, rack-wipe=1 or rack-cut=1 to --faults",
        );
    }
}
