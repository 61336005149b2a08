//! The ports of the brokers, and the addresses that they advertise.
//!
//! ```sh
//! sim serve --kafka INSIDE://:29092,OUTSIDE://:9092 --advertise 'INSIDE://kafka{id}:{port}'
//! ```
//!
//! As in Kafka, a client gets the advertised addresses of the listener that it connected to. The server warns when a
//! client gets an address that cannot work. Brokers get consecutive ports, but an imported scenario keeps its published
//! ports if `--kafka` names one of them.

use std::collections::BTreeMap;
use std::net::Ipv4Addr;

use models::terms::ids::BrokerId;
use sim_core::words::joined;

/// The default address of all ports.
pub(crate) const HOST: &str = "127.0.0.1";
/// Names that reach it.
const LOCAL: [&str; 2] = [HOST, "localhost"];

/// A listener of each broker (`listeners`, `advertised.listeners`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listener {
    /// Its name, such as `PLAINTEXT`.
    pub name: String,
    /// The port of the first broker. Each further broker has the next one. With 0, the system chooses them.
    /// If the deployment of the scenario has this port, each broker gets its own port from there.
    pub port: u16,
    /// The advertised `host:port` of single brokers, or of all (`None`). `{id}` and `{port}` stand for those of the broker.
    pub advertised: BTreeMap<Option<u32>, String>,
}

impl Listener {
    /// Returns a listener `PLAINTEXT` that advertises its own address.
    pub fn at(port: u16) -> Self {
        Self {
            name: "PLAINTEXT".to_owned(),
            port,
            advertised: BTreeMap::new(),
        }
    }

    /// Parses a value of `listeners`, such as `INTERNAL://:29092,EXTERNAL://:9092`, or a single port.
    ///
    /// # Errors
    /// If the text has another form, or names another host than this machine.
    pub fn parse(text: &str) -> Result<Vec<Self>, String> {
        if text.bytes().all(|byte| byte.is_ascii_digit()) {
            return Ok(vec![Self::at(port(text)?)]);
        }
        let mut listeners: Vec<Self> = Vec::new();
        for part in text.split(',') {
            let (name, address) = split_listener_name(part, "PLAINTEXT://:9092")?;
            let (host, port) = host_and_port(address)?;
            if !(LOCAL.contains(&host) || ["", "0.0.0.0"].contains(&host)) {
                return Err(format!(
                    "{name} cannot listen on {host}: --listen sets the address of all ports"
                ));
            }
            if listeners.iter().any(|known| known.name == name) {
                return Err(format!("there are two listeners {name}"));
            }
            listeners.push(Self { name, ..Self::at(port) });
        }
        Ok(listeners)
    }

    /// Applies a value of `advertised.listeners`, such as `PLAINTEXT://kafka{id}:9092`. With `2=` before it, only to broker 2.
    ///
    /// # Errors
    /// If the text has another form, or names an unknown listener.
    pub fn advertise(listeners: &mut [Self], text: &str) -> Result<(), String> {
        let (broker, list) = match text.split_once('=') {
            Some((id, list)) => (
                Some(id.parse().map_err(|_| format!("`{id}` is no id of a broker"))?),
                list,
            ),
            None => (None, text),
        };
        for part in list.split(',') {
            let (name, address) = split_listener_name(part, "PLAINTEXT://kafka{id}:9092")?;
            let example = fill_placeholders(address, BrokerId(1), 1);
            if host_and_port(&example)?.0 == "0.0.0.0" {
                return Err("advertised.listeners cannot use the nonroutable meta-address 0.0.0.0".to_owned());
            }
            let listener = listeners.iter_mut().find(|known| known.name == name);
            let listener = listener.ok_or_else(|| format!("{name} is advertised, but there is no such listener"))?;
            listener.advertised.insert(broker, address.to_owned());
        }
        Ok(())
    }
}

fn split_listener_name<'t>(text: &'t str, example: &str) -> Result<(String, &'t str), String> {
    let parts = text.trim().split_once("://").filter(|(name, _)| !name.is_empty());
    let (name, address) = parts.ok_or_else(|| format!("`{text}` is no listener such as {example}"))?;
    Ok((name.to_uppercase(), address))
}

fn port(text: &str) -> Result<u16, String> {
    text.parse().map_err(|_| format!("`{text}` is no port from 0 to 65535"))
}

fn host_and_port(address: &str) -> Result<(&str, u16), String> {
    let (host, number) = address
        .rsplit_once(':')
        .ok_or_else(|| format!("`{address}` has no port"))?;
    Ok((host, port(number)?))
}

fn fill_placeholders(address: &str, broker: BrokerId, port: u16) -> String {
    address
        .replace("{id}", &broker.to_string())
        .replace("{port}", &port.to_string())
}

/// One listener of one broker.
#[derive(Clone, Debug)]
pub(crate) struct Endpoint {
    pub(crate) broker: BrokerId,
    pub(crate) listener: String,
    /// The open port.
    pub(crate) port: u16,
    /// The host and the port in responses.
    pub(crate) advertised: (String, u16),
    /// True if no host is given. A client then gets the address by which it has reached the cluster.
    pub(crate) has_default_host: bool,
}

impl Endpoint {
    pub(crate) fn new(listener: &Listener, broker: BrokerId, port: u16) -> Result<Self, String> {
        let for_broker = listener.advertised.get(&Some(broker.0));
        let address = for_broker.or(listener.advertised.get(&None));
        let address = fill_placeholders(address.map_or(":{port}", String::as_str), broker, port);
        let (host, advertised) = host_and_port(&address)?;
        Ok(Self {
            broker,
            listener: listener.name.clone(),
            port,
            has_default_host: host.is_empty(),
            advertised: (if host.is_empty() { HOST } else { host }.to_owned(), advertised),
        })
    }

    /// Explains what goes wrong for a client that uses the advertised address. `all` are the endpoints of the cluster.
    fn problem(&self, all: &[Self]) -> Option<String> {
        let ((host, port), broker) = (&self.advertised, self.broker);
        let result = match all.iter().find(|other| other.port == *port) {
            _ if !LOCAL.contains(&host.as_str()) => {
                format!(
                    "a client that cannot reach {HOST}:{} by that address connects to nothing",
                    self.port
                )
            }
            None => "no broker listens there".to_owned(),
            Some(other) if other.broker != broker => {
                format!(
                    "that is the port of broker {}, so requests get NOT_LEADER_OR_FOLLOWER",
                    other.broker
                )
            }
            Some(other) if other.listener != self.listener => {
                format!(
                    "that is the port of {}, so clients then get the addresses of that listener",
                    other.listener
                )
            }
            Some(_) => return None,
        };
        Some(format!(
            "broker {broker} listens on {HOST}:{}, but advertises {}://{host}:{port}. Bootstrap works, then clients use the \
             advertised address: {result}",
            self.port, self.listener
        ))
    }
}

/// The endpoints of all brokers, by listener and then by broker.
#[derive(Clone)]
pub(crate) struct Endpoints(Vec<Endpoint>, Ipv4Addr);

impl Endpoints {
    pub(crate) fn new(endpoints: Vec<Endpoint>, address: Ipv4Addr) -> Self {
        Self(endpoints, address)
    }

    /// Returns the address on which the ports listen.
    pub(crate) fn address(&self) -> Ipv4Addr {
        self.1
    }

    /// Returns the address by which this machine reaches them.
    pub(crate) fn host(&self) -> Ipv4Addr {
        if self.1.is_unspecified() {
            Ipv4Addr::LOCALHOST
        } else {
            self.1
        }
    }

    pub(crate) fn get(&self, index: usize) -> &Endpoint {
        &self.0[index]
    }

    pub(crate) fn of_broker(&self, broker: BrokerId) -> impl Iterator<Item = &Endpoint> {
        self.0.iter().filter(move |endpoint| endpoint.broker == broker)
    }

    /// Returns the addresses of all brokers on the first listener.
    pub(crate) fn bootstrap_servers(&self) -> String {
        self.addresses_of(&self.0[0].listener)
    }

    /// Returns the addresses of all brokers on a listener, for `bootstrap.servers`.
    pub(crate) fn addresses_of(&self, listener: &str) -> String {
        let of_listener = self.0.iter().filter(|endpoint| endpoint.listener == listener);
        let addresses = of_listener.map(|endpoint| format!("{}:{}", self.host(), endpoint.port));
        joined(addresses, ",")
    }

    /// Explains each advertised address of a listener that will not work for a client.
    pub(crate) fn problems(&self, listener: &str) -> impl Iterator<Item = String> {
        let of_listener = self.0.iter().filter(move |endpoint| endpoint.listener == listener);
        // Other machines may resolve names that this one cannot check.
        of_listener
            .filter(|_| self.1.is_loopback())
            .filter_map(|endpoint| endpoint.problem(&self.0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn problems(listeners: &str, advertised: &str) -> Vec<Option<String>> {
        let mut listeners = Listener::parse(listeners).expect("they are valid");
        Listener::advertise(&mut listeners, advertised).expect("they are valid");
        let endpoint =
            |listener: &Listener, at: u16| Endpoint::new(listener, BrokerId(at.into()), listener.port + at - 1);
        let all = listeners.iter().flat_map(|one| [endpoint(one, 1), endpoint(one, 2)]);
        let all: Vec<Endpoint> = all.flatten().collect();
        let result = |problem: String| problem.rsplit(": ").next().map(str::to_owned);
        all.iter().map(|one| result(one.problem(&all)?)).collect()
    }

    #[test]
    fn each_wrong_advertised_address_has_its_explanation() {
        assert_eq!(problems("9092", "PLAINTEXT://localhost:{port}"), [None, None]);
        let same_port = "that is the port of broker 1, so requests get NOT_LEADER_OR_FOLLOWER".to_owned();
        assert_eq!(problems("9092", "PLAINTEXT://localhost:9092"), [None, Some(same_port)]);
        let closed = "no broker listens there".to_owned();
        assert_eq!(problems("a://:9092", "1=A://localhost:19092"), [Some(closed), None]);
        let other = problems("A://:9092,B://0.0.0.0:9192", "2=B://localhost:9093");
        assert!(
            other[3]
                .as_ref()
                .is_some_and(|problem| problem.contains("the port of A"))
        );
    }

    #[test]
    fn wrong_listeners_are_refused() {
        for wrong in [
            "",
            "70000",
            "A://10.0.0.1:9092",
            "A://:1,a://:2",
            "localhost:9092",
            "A://host",
        ] {
            assert!(Listener::parse(wrong).is_err(), "{wrong}");
        }
        for wrong in [
            "B://host:1",
            "x=PLAINTEXT://host:1",
            "PLAINTEXT://0.0.0.0:1",
            "PLAINTEXT://host",
        ] {
            assert!(Listener::advertise(&mut [Listener::at(1)], wrong).is_err(), "{wrong}");
        }
    }
}
