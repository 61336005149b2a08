//! Builds the servers of ZooKeeper and their rules, if the scenario simulates each server.

use models::consensus::net::{Faults, Layer};
use models::consensus::zab::{Config, Rules};

use super::{Refusal, apply_switches, byte, refuse};
use crate::scenario::schema::{Control, Protocol, Scenario};

/// Most servers of an ensemble that are real ones.
const SERVERS_MAX: u8 = 7;

/// Whether real servers decide.
pub(super) fn has_servers(scenario: &Scenario) -> bool {
    let protocol = match &scenario.control {
        Control::ZooKeeper { protocol, .. } => *protocol,
        Control::Kraft { .. } | Control::KraftCombined { .. } => None,
    };
    protocol == Some(Protocol::Zab) || !scenario.zookeeper_racks.is_empty()
}

/// The servers of ZooKeeper, where they are real ones.
pub(super) fn of(scenario: &Scenario) -> Result<Option<Config>, Refusal> {
    let (Control::ZooKeeper { ensemble, .. }, true) = (&scenario.control, has_servers(scenario)) else {
        return nothing_to_switch(scenario).map(|()| None);
    };
    let servers = byte("control", "an ensemble of", u64::from(*ensemble))?;
    if !(1..=SERVERS_MAX).contains(&servers) {
        let text = format!("an ensemble that speaks Zab has 1 to {SERVERS_MAX} servers, not {servers}");
        return Err(refuse("control", text));
    }
    Ok(Some(Config {
        servers,
        rules: rules(scenario)?,
        faults: Faults::entries(0),
        client: Layer::Absent,
    }))
}

/// Whether a switch is one of the servers of ZooKeeper.
pub(super) fn is_of_ensemble(switch: &str) -> bool {
    Rules::values().iter().any(|(name, _)| *name == switch)
}

fn rules(scenario: &Scenario) -> Result<Rules, Refusal> {
    let mut rules = Rules::SHIPPED;
    apply_switches(scenario, is_of_ensemble, |switch, value| rules.set(switch, value))?;
    Ok(rules)
}

fn nothing_to_switch(scenario: &Scenario) -> Result<(), Refusal> {
    match scenario.switches.keys().find(|switch| is_of_ensemble(switch)) {
        None => Ok(()),
        Some(switch) => {
            let sentence = format!("the switch `{switch}` is one of ZooKeeper's servers, and there are none");
            Err(Box::new(
                refuse("switches", sentence).help("use `ZooKeeper(ensemble: 3, protocol: Zab)`"),
            ))
        }
    }
}
