//! Finds the brokers behind an address, and the addresses of a node.

use super::names::Nodes;
use crate::deployment::{Address, Instance, Process};
use crate::ids::NodeId;

/// Without a deployment, the first broker has this port, and the next brokers have the next ports.
const FIRST_PORT: u16 = 9092;
/// Notes often use these ports in the same way.
const OTHER_FIRST_PORT: u16 = 29092;

/// The result of connecting to an address.
enum Reached {
    /// Any broker responds.
    Any,
    /// One of these brokers responds. The list is empty if the address belongs to no broker.
    Brokers(Vec<NodeId>),
}

impl Nodes {
    /// Returns the brokers behind a list of addresses. Returns none if any broker responds at one of them.
    ///
    /// `local` is the node in whose container the command runs.
    pub(super) fn servers(&self, addresses: &str, local: Option<NodeId>) -> Vec<NodeId> {
        self.reach_all(addresses, local).unwrap_or_default()
    }

    /// Like [`Self::servers`] for a script, where any broker responds at `localhost`.
    pub(super) fn servers_in_script(&self, addresses: &str) -> Vec<NodeId> {
        match self.has_containers() {
            true if addresses.split(',').any(|address| Address::of(address).is_local()) => Vec::new(),
            true => self.servers(addresses, None),
            false => Self::default().servers(addresses, None),
        }
    }

    /// Checks that one of these addresses belongs to a broker.
    ///
    /// # Errors
    /// With the addresses that work.
    pub fn check_addresses(&self, addresses: &str, local: Option<NodeId>) -> Result<(), String> {
        if addresses.is_empty()
            || self
                .reach_all(addresses, local)
                .is_none_or(|brokers| !brokers.is_empty())
        {
            return Ok(());
        }
        let of_broker = |id: &NodeId| {
            let row = self.row(Process::Node(*id))?;
            let published = row
                .host_ports()
                .first()
                .copied()
                .filter(|_| local.is_none() || !row.is_container());
            Some(match published {
                Some(port) => format!("localhost:{port}"),
                None => format!("{}:{}", row.name(), row.listening().first().unwrap_or(&FIRST_PORT)),
            })
        };
        let working: Vec<String> = self.brokers().iter().filter_map(of_broker).collect();
        let place = local.map(|id| format!(" from {}", self.name(Process::Node(id))));
        Err(format!(
            "{addresses} reaches no broker{}: the brokers are at {}",
            place.unwrap_or_default(),
            working.join(",")
        ))
    }

    /// Returns the brokers that advertise a host which cannot exist to a client with these addresses, each with that address.
    ///
    /// Any name may resolve on the host, except below `.invalid`. In a container, a name without a domain must be a container.
    pub fn with_dead_hosts(&self, addresses: &str, local: Option<NodeId>) -> Vec<(NodeId, String)> {
        let is_in_container = local
            .and_then(|id| self.row(Process::Node(id)))
            .is_some_and(Instance::is_container);
        let is_dead = |advertised: &String| {
            let address = Address::of(advertised);
            let is_plain = address
                .host
                .chars()
                .all(|letter| letter.is_ascii_alphanumeric() || letter == '-');
            let is_known =
                address.is_local() || addresses.contains(address.host) || self.called(address.host).is_some();
            address.host.ends_with(".invalid") || is_in_container && is_plain && !is_known
        };
        let of_broker = |id: &NodeId| Some((*id, self.advertised(*id, addresses).filter(is_dead)?));
        self.brokers()
            .iter()
            .filter(|_| !addresses.is_empty())
            .filter_map(of_broker)
            .collect()
    }

    fn reach_all(&self, addresses: &str, local: Option<NodeId>) -> Option<Vec<NodeId>> {
        let mut all = Vec::new();
        for address in addresses.split(',').map(Address::of) {
            match self.reach(address, local) {
                Reached::Any => return None,
                Reached::Brokers(brokers) => all.extend(brokers),
            }
        }
        Some(all)
    }

    fn reach(&self, address: Address<'_>, local: Option<NodeId>) -> Reached {
        let declared = self.declared_at(address, local);
        let is_known = |id: &NodeId| {
            let row = self.row(Process::Node(*id));
            row.is_some_and(|row| row.is_container() || !row.listening().is_empty())
        };
        let is_complete = !self.brokers().is_empty() && self.brokers().iter().all(is_known);
        if !declared.is_empty() {
            return Reached::Brokers(declared);
        }
        if is_complete && (self.has_containers() || address.is_local()) {
            return Reached::Brokers(Vec::from_iter(self.at_default_address(address, local)));
        }
        let guessed = if address.is_local() {
            address
                .port
                .and_then(|port| local.or_else(|| self.at_default_port(port).filter(|id| !is_known(id))))
        } else {
            self.guessed(address.short_host(), self.brokers())
        };
        guessed.map_or(Reached::Any, |id| Reached::Brokers(vec![id]))
    }

    /// Returns the broker that has an address in the default cluster, unless the deployment gives the address to something else.
    fn at_default_address(&self, address: Address<'_>, local: Option<NodeId>) -> Option<NodeId> {
        let port = address.port.unwrap_or(FIRST_PORT);
        let is_of_controller = |row: &Instance| row.controller_port() == Some(port);
        if !address.is_local() {
            let id = self.guessed(address.short_host(), self.brokers())?;
            let named = self.called(address.host).or_else(|| self.called(address.short_host()));
            let is_default = |row: &Instance| row.node() == Some(id) && port == FIRST_PORT && !is_of_controller(row);
            return named.is_none_or(is_default).then_some(id);
        }
        let has_port = |row: &Instance| {
            let is_here = !row.is_container() || local.is_some() && row.node() == local;
            let is_published = row.ports.iter().any(|(outer, _)| *outer == port);
            is_published || is_here && (is_of_controller(row) || row.listening().contains(&port))
        };
        let on_host = self
            .at_default_port(port)
            .filter(|_| !self.deployment().iter().any(has_port))?;
        Some(local.unwrap_or(on_host)).filter(|id| self.brokers().contains(id))
    }

    fn at_default_port(&self, port: u16) -> Option<NodeId> {
        let place = [OTHER_FIRST_PORT, FIRST_PORT]
            .iter()
            .find_map(|first| port.checked_sub(*first))?;
        self.brokers().get(usize::from(place)).copied()
    }

    /// Returns true if the deployment itself has a broker at an address. The addresses of the default cluster do not count.
    pub fn declares(&self, address: Address<'_>, local: Option<NodeId>) -> bool {
        !self.declared_at(address, local).is_empty()
    }

    /// Returns the brokers that the deployment has at an address.
    ///
    /// Differs from Docker: the name of a container resolves on the host, too, as with an entry in `/etc/hosts`.
    fn declared_at(&self, address: Address<'_>, local: Option<NodeId>) -> Vec<NodeId> {
        let port = address.port.unwrap_or(FIRST_PORT);
        let those = |is_meant: &dyn Fn(&Instance) -> bool| -> Vec<NodeId> {
            let meant = self.deployment().iter().filter(|row| is_meant(row));
            meant
                .filter_map(Instance::node)
                .filter(|id| self.brokers().contains(id))
                .collect()
        };
        let listens = |row: &Instance| row.listening().is_empty() || row.listening().contains(&port);
        let publishes = |row: &Instance| row.host_ports().contains(&port);
        if address.is_local() {
            return match local.and_then(|id| self.row(Process::Node(id))) {
                Some(own) if own.is_container() || publishes(own) => those(&|row| row == own && listens(row)),
                Some(_) | None => those(&publishes),
            };
        }
        let name = address.short_host();
        if let Some(named) = self.called(address.host).or_else(|| self.called(name)) {
            let is_reached = |row: &Instance| listens(row) || local.is_none() && publishes(row);
            return those(&|row| (row == named || row.is_called(name)) && is_reached(row));
        }
        let is_same = |other: &String| (Address::of(other).host, Address::of(other).port) == (address.host, Some(port));
        let advertising = those(&|row| row.advertised.iter().chain(&row.listeners).any(is_same));
        // Any other name may be the host. In a container, that needs an IP address or a domain, such as `host.docker.internal`.
        let may_be_host = local.is_none() || address.host.contains('.');
        let is_broker = self.guessed(name, self.brokers()).is_some();
        if advertising.is_empty() && self.has_containers() && may_be_host && !is_broker {
            those(&publishes)
        } else {
            advertising
        }
    }

    /// Returns the ports of a broker that `netstat` shows on the host, or in the container of the broker.
    pub fn ports(&self, id: NodeId, is_inside: bool) -> Vec<u16> {
        let row = self.row(Process::Node(id));
        match row.map(|row| (row.is_container(), row.listening(), row.host_ports())) {
            Some((true, _, published)) if !is_inside => published,
            Some((_, listening, _)) if !listening.is_empty() => listening,
            Some((true, ..)) => vec![FIRST_PORT],
            Some(_) | None => {
                let mut usual = self.brokers().iter().zip(FIRST_PORT..=u16::MAX);
                Vec::from_iter(usual.find(|(other, _)| **other == id).map(|(_, port)| port))
            }
        }
    }

    /// Returns a different port of the host for each broker, if the deployment has them and `port` is one of them.
    pub fn host_ports(&self, port: u16) -> Option<Vec<u16>> {
        let rows = self.brokers().iter().map(|id| self.row(Process::Node(*id)));
        let all: Vec<Vec<u16>> = rows.map(|row| row.map(Instance::host_ports)).collect::<Option<_>>()?;
        let place = all.iter().find_map(|own| own.iter().position(|other| *other == port))?;
        let ports: Vec<u16> = all.iter().map(|own| own.get(place).copied()).collect::<Option<_>>()?;
        let is_repeated = ports.iter().enumerate().any(|(at, port)| ports[..at].contains(port));
        (!is_repeated).then_some(ports)
    }

    /// Returns the `host:port` that a broker advertises to a client with these bootstrap servers, if the deployment has it.
    pub fn advertised(&self, id: NodeId, bootstrap: &str) -> Option<String> {
        fn of(row: &Instance) -> impl Iterator<Item = Address<'_>> + Clone {
            row.advertised
                .iter()
                .chain(&row.listeners)
                .map(|text| Address::of(text))
        }
        let row = self.row(Process::Node(id))?;
        let given = Address::of(bootstrap.split(',').next().unwrap_or_default());
        let mut with_port = self
            .deployment()
            .iter()
            .flat_map(of)
            .filter(|other| other.port == given.port);
        let used = with_port
            .clone()
            .find(|other| other.host == given.host)
            .or_else(|| with_port.next());
        let same = of(row).find(|own| used.is_some_and(|used| used.listener == own.listener));
        let own = same.or_else(|| of(row).next());
        let host = match own.map(|own| own.host).filter(|host| !["", "0.0.0.0"].contains(host)) {
            Some(host) => host.to_owned(),
            None if row.is_container() => row.name(),
            None => own.map(|_| "localhost".to_owned())?,
        };
        Some(format!("{host}:{}", own.and_then(|own| own.port).unwrap_or(FIRST_PORT)))
    }
}
