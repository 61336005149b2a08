//! Cuts, slows and resets the links between the servers of a cluster.

use std::collections::BTreeSet;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use serde_json::json;
use sim_tools::command::process::LinkChange;
use sim_tools::deployment::Process;

use super::Cluster;
use super::simulation::nanos;
use crate::Error;

/// Something that happens to the connections that are open. Later ones work.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ConnectionChange {
    /// What the first host sends stays in the network, even after that host has closed its end.
    Stall,
    /// What has stalled arrives.
    Deliver,
    /// Those that the first host has opened break.
    Reset,
}

impl Cluster {
    pub(crate) fn change_connections(&self, change: ConnectionChange, from: &str, to: &str) -> Result<(), Error> {
        let simulation = self
            .host
            .simulation()
            .ok_or_else(|| Error::new("`Connections` needs real Kafka servers: use `sim replay --kafka`"))?;
        let is_known =
            |name: &&str| *name == "client" || self.processes().iter().any(|process| process.to_string() == *name);
        if let Some(unknown) = [from, to].into_iter().find(|name| !is_known(name)) {
            return Err(Error::new(format!("the cluster has no node {unknown}")));
        }
        if let (ConnectionChange::Stall, Ok(from), Ok(to)) = (change, from.parse(), to.parse()) {
            self.relay.detach(from, to);
        }
        let verb = format!("{change:?}").to_lowercase();
        simulation.order(&json!({"op": verb, "host": from, "to": to}));
        self.transcript
            .add(format!("# {verb} the connections from {from} to {to}"));
        Ok(())
    }

    /// Changes each link from some servers to others.
    pub(super) fn impair_all(&mut self, change: LinkChange, sources: &[Process], targets: &[Process]) {
        for from in sources {
            for to in targets.iter().filter(|to| !sources.contains(to)) {
                self.impair(change, *from, *to);
            }
        }
    }

    pub(super) fn heal_all(&mut self) {
        let cut = self.delays.keys().filter(|(from, to)| self.is_cut(*from, *to));
        let links: BTreeSet<_> = cut.map(|&(from, to)| (from.min(to), from.max(to))).collect();
        links
            .into_iter()
            .for_each(|(from, to)| self.impair(LinkChange::Heal, from, to));
    }

    /// Heals all links, and removes their latencies.
    pub(crate) fn restore_links(&mut self) {
        self.heal_all();
        self.delays
            .clone()
            .into_keys()
            .for_each(|(from, to)| self.delay(from, to, Duration::ZERO));
    }

    fn is_cut(&self, from: Process, to: Process) -> bool {
        self.delays.get(&(from, to)) == Some(&Duration::MAX)
    }

    fn impair(&mut self, change: LinkChange, from: Process, to: Process) {
        for (sender, receiver) in [(from, to), (to, from)] {
            match change {
                LinkChange::CutOneWay if sender != from => {}
                LinkChange::Cut | LinkChange::CutOneWay => self.delay(sender, receiver, Duration::MAX),
                LinkChange::Heal if !self.is_cut(sender, receiver) => {}
                LinkChange::Heal => self.delay(sender, receiver, Duration::ZERO),
                LinkChange::Slow(span) => self.delay(sender, receiver, Duration::from_micros(span.as_us())),
                LinkChange::Reset => self.reset(sender, receiver),
            }
        }
        self.transcript.add(match change {
            LinkChange::Cut => format!("== cut {from}--{to}"),
            LinkChange::CutOneWay => format!("== cut {from}->{to}"),
            LinkChange::Heal => format!("== heal {from}--{to}"),
            LinkChange::Slow(span) => format!(
                "== slow {from}--{to} {:.3}",
                Duration::from_micros(span.as_us()).as_secs_f64()
            ),
            LinkChange::Reset => format!("# the connections between {from} and {to} break"),
        });
    }

    fn delay(&mut self, from: Process, to: Process, delay: Duration) {
        self.delays.insert((from, to), delay);
        if let Some(simulation) = self.host.simulation() {
            simulation
                .order(&json!({"op": "delay", "host": from.to_string(), "to": to.to_string(), "ns": nanos(delay)}));
        } else if let (Process::Node(from), Process::Node(to)) = (from, to) {
            self.relay.delay(from, to, delay);
        }
    }

    fn reset(&self, from: Process, to: Process) {
        if let Some(simulation) = self.host.simulation() {
            simulation.order(&json!({"op": "reset", "host": from.to_string(), "to": to.to_string()}));
        } else if let (Process::Node(from), Process::Node(to)) = (from, to) {
            self.relay.reset(from, to);
        }
    }
}
