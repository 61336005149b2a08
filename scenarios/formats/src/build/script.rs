//! Refuses the events of a script that the model cannot perform.

use sim_tools::tools::configs::is_dynamic;

use super::{MIN_ISR, Refusal, UNCLEAN, is_followed, refuse, tiers};
use crate::scenario::event::{AdminCommand, Event};
use crate::scenario::schema::Scenario;

/// Refuses events that would change nothing in the model though they do in a real cluster.
pub(super) fn check(scenario: &Scenario) -> Result<(), Refusal> {
    let lists = [("script", &scenario.script), ("meanwhile", &scenario.meanwhile)];
    let events = lists
        .iter()
        .flat_map(|(field, events)| (0..).zip(*events).map(move |(at, event)| (field, at, event)));
    for (field, at, event) in events {
        let path = format!("{field}[{at}]");
        match event {
            Event::SlowDisk { delay: Some(_), .. } => {
                let sentence = "a disk that is only slower is not modelled yet: leave `delay` out, and it stands still";
                return Err(refuse(format!("{path}.delay"), sentence));
            }
            Event::AlterConfig { key, .. } if !is_followed(key) => return Err(fixed(key, &format!("{path}.key"))),
            Event::AlterBrokerConfig {
                key,
                value: Some(value),
                ..
            } if is_dynamic(key) && !is_followed(key) => {
                let sentence = format!("the broker setting `{key}: {value}` is not modelled while brokers run");
                return Err(refuse(format!("{path}.key"), sentence));
            }
            _ => {}
        }
    }
    for (at, command) in scenario.faults.admin.iter().enumerate() {
        let AdminCommand::AlterConfig { topic, key, value } = command else {
            continue;
        };
        let path = format!("faults.admin[{at}].key");
        if ![MIN_ISR, UNCLEAN].contains(&key.as_str()) && !tiers::reads(scenario, topic, key) {
            return Err(fixed(key, &path));
        }
        if tiers::lacks_disabling(scenario, key, value) {
            return Err(refuse(
                path,
                format!("`{key}={value}` on a tiered topic needs KRaft and Kafka 3.9"),
            ));
        }
    }
    Ok(())
}

fn fixed(key: &str, path: &str) -> Refusal {
    refuse(
        path,
        format!("changing `{key}` of a topic that exists is not modelled yet"),
    )
}
