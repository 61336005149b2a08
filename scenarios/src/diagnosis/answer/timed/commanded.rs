//! The harms that only the end of a trace of `kafka-sim-test` shows.
//!
//! Such a trace has a relay, and names the one property of its failure. Commands send its records, which `no-sent-loss` and
//! `no-duplicate` do not see. If no single step violates the property, the trace goes on until the cluster has settled.

use models::message::Command;
use models::terms::Acks;
use models::terms::ids::Node;
use models::world::authority;
use models::{Kafka, World};
use sim_cluster::state::log;
use sim_core::Action;
use sim_core::trace::Decision;
use sim_formats::build::ClusterSetup;
use sim_formats::internal_topics::has_relay;
use sim_formats::scenario::schema::Scenario;

use crate::diagnosis::answer::{Cause, Outcome};

/// Returns true if this is the scenario of such a trace about this property.
pub(super) fn is_about(scenario: &Scenario, property: &str) -> bool {
    has_relay(scenario) && scenario.properties == [property]
}

/// Returns the first record that the leader lacks or has twice, if the trace is about that.
pub(super) fn harm(
    scenario: &Scenario,
    built: &ClusterSetup,
    decisions: &[Decision<Kafka>],
    world: &World<'_>,
) -> Option<Outcome> {
    let [of_losses, of_duplicates] = ["no-sent-loss", "no-duplicate"].map(|name| is_about(scenario, name));
    if !of_losses && !of_duplicates {
        return None;
    }
    decisions.iter().find_map(|decision| {
        let Action::Command(
            Node::Client(client),
            Command::Send {
                partition,
                records,
                acks,
                ..
            },
        ) = &decision.action
        else {
            return None;
        };
        let record = *records.first()?;
        let log = log(world, authority(world).partition(*partition)?.leader?, *partition);
        let stored = log.records(log.start(), log.end());
        let copies = stored.filter(|(_, other, _)| *other == record).count();
        let name = built.record(record);
        if of_losses && copies == 0 && *acks == Acks::None {
            return Some(Outcome::of_acks_none(&name));
        }
        if of_duplicates && copies > 1 && !built.config.idempotent.contains(client) {
            let reason = format!("{name} is stored {copies} times");
            return Some(Outcome::new("no-duplicate", &name, &reason, Cause::of_retry()));
        }
        None
    })
}
