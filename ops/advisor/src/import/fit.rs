//! Decides whether the commands of notes are meant for a Compose file that the notes show, or for the default cluster.
//!
//! Each container and each address in the commands is a clue, and the strongest clue decides. Notes without any clue run on the file.

use sim_formats::scenario::schema::Scenario;
use sim_tools::command::Nodes;
use sim_tools::deployment::Address;
use sim_tools::ids::NodeId;

use super::command_words::words_of_commands;

/// Programs whose verbs take the names of containers or services.
const ENGINES: [&str; 5] = ["docker", "docker-compose", "podman", "podman-compose", "nerdctl"];
const VERBS: &str = "up start stop restart kill pause unpause rm exec logs inspect port";
/// The flags of these verbs that are followed by a value.
const WITH_VALUE: &str =
    "-e --env -u --user -w --workdir --index -s --signal --time --timeout --tail --since --scale --format";
/// The flags of Kafka's tools and of `kcat` that are followed by addresses of brokers.
const WITH_ADDRESSES: [&str; 4] = ["--bootstrap-server", "--broker-list", "--bootstrap-servers", "-b"];
/// The brokers of the default cluster.
const DEFAULT_BROKERS: [NodeId; 3] = [NodeId(1), NodeId(2), NodeId(3)];

/// What a word of a command says about a Compose file, from the weakest clue to the strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Clue {
    /// Against it: a name or an address that it does not have.
    Unknown,
    /// For it: one of its addresses that most clusters have, such as `localhost:9092`.
    CommonAddress,
    /// Against it: a name or a broker id of the default cluster that it does not have.
    DefaultName,
    /// For it: `docker compose up`, or one of its names that the default cluster has, too.
    CommonName,
    /// Against it: the name of a node that only the default cluster has, so the command would be refused.
    MissingNode,
    /// For it: a name or a port that only it has.
    OwnName,
}

impl Clue {
    fn is_against(self) -> bool {
        matches!(self, Self::Unknown | Self::DefaultName | Self::MissingNode)
    }
}

/// How well the commands of notes fit the cluster of a Compose file.
pub struct Fit {
    /// Each clue with its word.
    clues: Vec<(Clue, String)>,
}

impl Fit {
    /// Compares the scripts of commands with the scenario of a Compose file.
    pub fn of<'s>(scripts: impl IntoIterator<Item = &'s str>, scenario: &Scenario) -> Self {
        let commands = words_of_commands(scripts);
        let default = Nodes::new(&DEFAULT_BROKERS, None);
        let clusters = Clusters {
            shown: scenario.nodes(),
            // With a deployment, only plain names mean its brokers: `kafka2` does, and `kafka-ui-2` does not.
            default: default.clone().with_deployment(&default.containers()),
            has_exec: commands.iter().flatten().any(|word| word == "exec"),
        };
        let mut clues = Vec::new();
        for command in &commands {
            let words: Vec<&str> = command.iter().map(String::as_str).collect();
            let found = [
                clusters.containers(&words),
                clusters.flags(&words),
                clusters.others(&words),
            ];
            // The value of a variable or of a placeholder is not known here.
            let literal = found
                .into_iter()
                .flatten()
                .filter(|(_, word)| !word.contains(['$', '<']));
            clues.extend(literal.map(|(clue, word)| (clue, word.to_owned())));
        }
        Self { clues }
    }

    /// Returns the word of a command which shows that the file is only an example, if it is one.
    pub fn other_name(&self) -> Option<&str> {
        let (strongest, word) = self.clues.iter().rev().max_by_key(|(clue, _)| *clue)?;
        strongest.is_against().then_some(word)
    }

    /// Counts the names and addresses that the file does not have. Of several files, the commands are for the one with the fewest.
    pub fn misfits(&self) -> usize {
        self.clues.iter().filter(|(clue, _)| clue.is_against()).count()
    }
}

/// The two clusters that the commands may be meant for.
struct Clusters {
    shown: Nodes,
    default: Nodes,
    /// Whether commands run inside containers, where `localhost` has other ports.
    has_exec: bool,
}

impl Clusters {
    /// Returns the clues in a command of Docker or Compose.
    fn containers<'w>(&self, words: &[&'w str]) -> Vec<(Clue, &'w str)> {
        let is_in = |list: &str, word: &str| list.split(' ').any(|known| known == word);
        let arguments = words.iter().copied().skip_while(|word| !ENGINES.contains(word));
        // These verbs create something, or act on other things than containers.
        let arguments = arguments.take_while(|word| !["run", "network", "volume", "image"].contains(word));
        let mut arguments = arguments.skip_while(|word| !is_in(VERBS, word));
        let Some(verb) = arguments.next() else {
            return Vec::new();
        };
        let mut clues = Vec::from_iter((verb == "up").then_some((Clue::CommonName, verb)));
        while let Some(word) = arguments.next() {
            // `-t` is a timeout, except for `exec` and `logs`. `-f` is the template of `inspect`.
            let has_value =
                is_in(WITH_VALUE, word) || matches!((verb, word), ("stop" | "restart", "-t") | ("inspect", "-f"));
            if has_value {
                arguments.next();
            } else if !word.starts_with('-') {
                clues.push((self.name(word), word));
                if verb == "exec" {
                    break;
                }
            }
        }
        clues
    }

    /// Returns the clues in the flags of a tool.
    fn flags<'w>(&self, words: &[&'w str]) -> Vec<(Clue, &'w str)> {
        let apart = words.windows(2).map(|pair| (pair[0], pair[1]));
        let joined = words.iter().filter_map(|word| word.split_once('='));
        let lacks = |id: &str| {
            id.parse()
                .is_ok_and(|id| self.default.brokers().contains(&id) && !self.shown.brokers().contains(&id))
        };
        let clue = |(flag, value): (&str, &'w str)| match flag {
            "--replica-assignment" => value.split([':', ',']).any(lacks).then_some((Clue::DefaultName, value)),
            _ if WITH_ADDRESSES.contains(&flag) || flag == "bootstrap.servers" => Some((self.addresses(value)?, value)),
            _ => None,
        };
        apart.chain(joined).filter_map(clue).collect()
    }

    /// Returns the clues in words that may or may not mean a node: values of variables, arguments of faults, and properties files.
    fn others<'w>(&self, words: &[&'w str]) -> Vec<(Clue, &'w str)> {
        let candidates: Vec<&str> = match words {
            ["for", _, "in", values @ ..] => values.to_vec(),
            [program, arguments @ ..] if program.starts_with('.') || *program == "ssh" => arguments.to_vec(),
            [assignment] | ["export", assignment] => Vec::from_iter(assignment.split_once('=').map(|(_, value)| value)),
            _ => words
                .iter()
                .copied()
                .filter(|word| word.ends_with(".properties"))
                .collect(),
        };
        let clues = candidates
            .into_iter()
            .map(|word| (self.addresses(word).unwrap_or_else(|| self.name(word)), word));
        clues.filter(|(clue, _)| *clue != Clue::Unknown).collect()
    }

    fn name(&self, name: &str) -> Clue {
        let means_node = |nodes: &Nodes| nodes.container(name).is_some() || nodes.node(name).is_some();
        match (self.shown.called(name).is_some(), means_node(&self.default)) {
            (true, false) => Clue::OwnName,
            (true, true) => Clue::CommonName,
            (false, true) if means_node(&self.shown) => Clue::DefaultName,
            (false, true) => Clue::MissingNode,
            (false, false) => Clue::Unknown,
        }
    }

    /// Returns the clue of a list of addresses, or `None` for another text. A client needs only one address that works.
    fn addresses(&self, list: &str) -> Option<Clue> {
        let clues = list.split(',').filter_map(|address| self.address(address));
        clues.max_by_key(|clue| (!clue.is_against(), *clue))
    }

    fn address(&self, text: &str) -> Option<Clue> {
        let address = Address::of(text);
        let is_common = self
            .default
            .check_addresses(&format!("localhost:{}", address.port?), None)
            .is_ok();
        let inside = self.shown.brokers().first().copied().filter(|_| self.has_exec);
        Some(match self.name(address.short_host()) {
            Clue::Unknown if self.shown.declares(address, None) && !is_common => Clue::OwnName,
            Clue::Unknown if self.shown.declares(address, None) || self.shown.declares(address, inside) => {
                Clue::CommonAddress
            }
            of_host => of_host,
        })
    }
}
