//! The head of a recording: release of Kafka, mode, nodes, and settings.

use std::fmt;
use std::str::FromStr;

use sim_tools::ids::{NodeId, list};

use super::error::{Problem, RecordingError};
use crate::scenario::config_value::ConfigValue;
use crate::scenario::settings::{Unit, node_setting};

/// A release of Kafka, such as `3.9.1`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Version {
    /// The major version.
    pub major: u32,
    /// The minor version.
    pub minor: u32,
    /// The patch version.
    pub patch: u32,
}

impl Version {
    /// Returns `major.minor`, which determines the behaviour.
    pub const fn line(self) -> (u32, u32) {
        (self.major, self.minor)
    }
}

impl fmt::Display for Version {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}.{}", self.major, self.minor, self.patch)
    }
}

impl FromStr for Version {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let numbers: Result<Vec<u32>, _> = text.split('.').map(str::parse).collect();
        match numbers.map_err(|_| ())?[..] {
            [major, minor, patch] => Ok(Self { major, minor, patch }),
            _ => Err(()),
        }
    }
}

/// The mode of the control plane.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Mode {
    /// Brokers, with dedicated KRaft controllers.
    Kraft,
    /// Every node is both broker and KRaft controller.
    Combined,
    /// Brokers and ZooKeeper.
    Zk,
}

impl fmt::Display for Mode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Kraft => "kraft",
            Self::Combined => "combined",
            Self::Zk => "zk",
        })
    }
}

impl FromStr for Mode {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        match text {
            "kraft" => Ok(Self::Kraft),
            "combined" => Ok(Self::Combined),
            "zk" => Ok(Self::Zk),
            _ => Err(()),
        }
    }
}

/// The head of a recording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Head {
    /// Name of the experiment, such as `divergence-kraft-3.9`.
    pub name: String,
    /// Release of Kafka.
    pub version: Version,
    /// The mode of the control plane.
    pub mode: Mode,
    /// Ids of the brokers.
    pub brokers: Vec<NodeId>,
    /// Ids of the KRaft controllers. With ZooKeeper, only a cluster that migrates has one.
    pub controllers: Vec<NodeId>,
    /// Number of ZooKeeper servers. 0 with KRaft.
    pub zookeepers: u32,
    /// Settings that differ from Kafka's defaults, in order.
    pub settings: Vec<(String, String)>,
    /// Description of the experiment. May be empty.
    pub sentence: String,
}

/// Port of the first broker. If all nodes have the same host name, the other brokers use the next ports.
const FIRST_PORT: usize = 29092;
/// The port of a controller is this number plus the controller's id.
const CONTROLLER_PORT: u32 = 30092;

impl Head {
    /// Returns the broker at an address: `localhost:29093` is the second broker, `node-2:29092` is broker 2.
    pub fn broker_at(&self, address: &str) -> Option<NodeId> {
        let (host, port) = address.rsplit_once(':')?;
        let node = match host.strip_prefix("node-") {
            Some(id) => id.parse().ok()?,
            None => {
                let port: usize = port.parse().ok()?;
                let in_order = port.checked_sub(FIRST_PORT).and_then(|at| self.brokers.get(at));
                // Several experiments with disks run on one machine, each with its own hundred of ports.
                let by_id = self.setting("log.dirs").map(|_| NodeId((port % 100) as u32));
                in_order.copied().or(by_id)?
            }
        };
        self.brokers.contains(&node).then_some(node)
    }

    /// Returns the controller at an address: `localhost:30102` is controller 10.
    pub fn controller_at(&self, address: &str) -> Option<NodeId> {
        let (_, port) = address.rsplit_once(':')?;
        let node = NodeId(port.parse::<u32>().ok()?.checked_sub(CONTROLLER_PORT)?);
        self.controllers.contains(&node).then_some(node)
    }

    /// Returns the address that a tool on the brokers' machine uses for a broker. Reverses [`Self::broker_at`].
    pub fn address_of(&self, broker: NodeId) -> String {
        let at = self.brokers.iter().position(|id| *id == broker).unwrap_or(0);
        format!("/localhost:{}", FIRST_PORT + at)
    }

    /// Returns the controller to which a cluster with ZooKeeper migrates.
    pub fn migration_controller(&self) -> Option<NodeId> {
        self.controllers.first().copied().filter(|_| self.mode == Mode::Zk)
    }

    /// Returns the value of a setting that differs from Kafka's default.
    pub fn setting(&self, key: &str) -> Option<&str> {
        self.settings
            .iter()
            .find(|(k, _)| k == key)
            .map(|(_, value)| value.as_str())
    }
}

/// Reads the head. Also returns its number of lines.
pub(super) fn parse(lines: &[&str]) -> Result<(Head, usize), Box<RecordingError>> {
    let not = |number: usize| {
        let text = lines.get(number - 1).copied().unwrap_or("");
        RecordingError::line(Problem::NotARecording, number, text, "this is not a recording")
            .help("see recordings/README.md for the format")
    };
    let name = lines
        .first()
        .and_then(|l| l.strip_prefix("# "))
        .map(str::trim_end)
        .filter(|name| !name.is_empty() && !name.contains(' '));
    let name = name.ok_or_else(|| not(1).expected("expected a name, like `# divergence-kraft-3.9`"))?;
    let cluster = "expected something like `# kafka 3.9.1 · kraft · brokers 1,2,3 · controllers 10`";
    let mut head = lines
        .get(1)
        .and_then(|l| cluster_line(name, l.trim_end()))
        .ok_or_else(|| not(2).expected(cluster))?;
    let nodes = [("broker", &head.brokers), ("controller", &head.controllers)];
    for (what, ids) in nodes {
        if let Some(id) = repeated(ids) {
            let message = format!("{what} {id} is listed twice");
            return Err(RecordingError::line(Problem::NotARecording, 2, lines[1], message));
        }
    }
    let rest = lines[2..].iter().take_while(|l| l.starts_with("# ")).count();
    for (line, number) in lines[2..2 + rest].iter().zip(3..) {
        let text = line[2..].trim_end();
        match settings(text) {
            Some(settings) => {
                for (key, value) in settings {
                    if let Some(expected) = refused(key, value) {
                        let message = format!("{key}={value} is not possible");
                        let error = RecordingError::line(Problem::NotARecording, number, line, message);
                        return Err(error.expected(format!("expected {expected}")));
                    }
                    head.settings.push((key.to_owned(), value.to_owned()));
                }
            }
            None if head.sentence.is_empty() => head.sentence = text.to_owned(),
            None => head.sentence = format!("{} {text}", head.sentence),
        }
    }
    Ok((head, 2 + rest))
}

/// Reads a line with one setting, or with the directories and a remark: `log.dirs=data metadata.log.dir=meta (a disk of its own)`.
fn settings(text: &str) -> Option<Vec<(&str, &str)>> {
    if !text.starts_with("log.dirs=") && text.contains(' ') {
        return None;
    }
    let words = text.split(' ').take_while(|word| !word.starts_with('('));
    let settings: Vec<_> = words.map(|word| word.split_once('=')).collect::<Option<_>>()?;
    (!settings.is_empty()).then_some(settings)
}

fn repeated(ids: &[NodeId]) -> Option<NodeId> {
    let again = |(at, id): (usize, &NodeId)| ids[..at].contains(id).then_some(*id);
    ids.iter().enumerate().find_map(again)
}

/// Describes the valid values of a duration or count. Returns `None` if a broker accepts this value.
fn refused(key: &str, value: &str) -> Option<String> {
    let unit = node_setting(key)?.unit;
    let counted = matches!(
        unit,
        Unit::Millis(_) | Unit::Seconds(_) | Unit::Minutes(_) | Unit::Hours(_) | Unit::Count(_)
    );
    unit.refusal(&ConfigValue::Text(value.to_owned())).filter(|_| counted)
}

/// Reads `# kafka 3.9.1 · kraft · brokers 1,2,3 · controllers 10`.
fn cluster_line(name: &str, line: &str) -> Option<Head> {
    let mut parts = line.strip_prefix("# kafka ")?.split(" · ");
    let mut head = Head {
        name: name.to_owned(),
        version: parts.next()?.parse().ok()?,
        mode: parts.next()?.parse().ok()?,
        brokers: list(parts.next()?.strip_prefix("brokers ")?)?,
        controllers: Vec::new(),
        zookeepers: 0,
        settings: Vec::new(),
        sentence: String::new(),
    };
    for part in parts {
        match (part.strip_prefix("controllers "), part.strip_suffix(" zookeeper")) {
            (Some(ids), _) => head.controllers = list(ids)?,
            (None, Some(count)) => head.zookeepers = count.parse().ok()?,
            (None, None) => return None,
        }
    }
    let complete = match head.mode {
        Mode::Zk => head.zookeepers > 0 && head.controllers.len() <= 1,
        Mode::Kraft | Mode::Combined => head.zookeepers == 0 && !head.controllers.is_empty(),
    };
    (complete && !head.brokers.is_empty()).then_some(head)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sentence_with_an_equals_sign_is_no_setting() {
        let lines = [
            "# slow-follower-kraft-3.9",
            "# kafka 3.9.1 · kraft · brokers 1,2,3 · controllers 10",
            "# replica.lag.time.max.ms=6000",
            "# the leader alone shrinks the ISR; min.insync.replicas=2",
            "[   0.00] == start 10",
        ];
        let (head, count) = parse(&lines).unwrap();
        assert_eq!(count, 4);
        assert_eq!(head.setting("replica.lag.time.max.ms"), Some("6000"));
        assert_eq!(head.sentence, "the leader alone shrinks the ISR; min.insync.replicas=2");
        assert_eq!(head.broker_at("localhost:29094"), Some(NodeId(3)));
        assert_eq!(head.broker_at("node-2:29092"), Some(NodeId(2)));
        assert_eq!(head.broker_at("node-7:29092"), None);
        assert_eq!(head.controller_at("localhost:30102"), Some(NodeId(10)));
        assert_eq!(head.controller_at("localhost:29092"), None);
    }

    #[test]
    fn a_head_has_the_nodes_that_its_mode_needs() {
        let migrating = cluster_line("x", "# kafka 3.9.1 · zk · brokers 1,2 · controllers 3000 · 1 zookeeper");
        assert_eq!(migrating.unwrap().migration_controller(), Some(NodeId(3000)));
        assert!(cluster_line("x", "# kafka 3.9.1 · zk · brokers 1,2 · 1 zookeeper").is_some());
        assert!(cluster_line("x", "# kafka 3.9.1 · zk · brokers 1,2 · controllers 10").is_none());
        assert!(cluster_line("x", "# kafka 3.9.1 · kraft · brokers 1,2").is_none());
    }
}
