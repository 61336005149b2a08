//! Executes `systemctl`, `service` and `journalctl` for the units of brokers, controllers and ZooKeeper servers.

use sim_tools::deployment::Process;

use super::call::line;
use super::options::Options;
use crate::routes::Stream;
use crate::script::{Flow, Script, refused};

/// The words in the names of units of brokers and controllers. Another word, as in `kafka-connect`, means another program.
const NODE_WORDS: &str = "apache confluent kafka server broker controller kcontroller kraft node";
const SWITCHES: &str = "-f -e -x -r -q -l -b --follow --no-pager --now --quiet --user --full --no-block --force";

impl Script<'_> {
    /// Executes a command for units. Returns false if it changes and shows nothing of the cluster.
    pub(super) fn control_units(&mut self, program: &str, args: &[String], comment: &str) -> Flow<bool> {
        let mut options = Options::default();
        let (words, _) = options.read_all(args, SWITCHES);
        let (verb, units) = match (program, &words[..]) {
            ("journalctl", _) => ("logs", options.values(&["-u", "--unit", "-fu", "-xeu"])),
            ("service", [unit, verb]) => (*verb, vec![*unit]),
            ("systemctl", ["enable", units @ ..]) if options.has("--now") => ("start", units.to_vec()),
            ("systemctl", ["disable", units @ ..]) if options.has("--now") => ("stop", units.to_vec()),
            ("systemctl", [verb, units @ ..]) => (*verb, units.to_vec()),
            _ => return Ok(false),
        };
        if !["start", "stop", "restart", "kill", "status", "is-active", "logs"].contains(&verb) {
            return Ok(false);
        }
        let containers: Flow<Vec<String>> = units
            .iter()
            .filter_map(|unit| self.container_of(unit, verb, comment))
            .collect();
        let containers = containers?;
        for container in &containers {
            match verb {
                "status" | "is-active" => self.print_unit(container, verb)?,
                "logs" => {
                    let lines = options.value(&["-n", "--lines"]).unwrap_or("all");
                    self.program(line(&["docker", "logs", "--tail", lines, container]), "")?;
                }
                "kill" => {
                    let signal = options.value(&["-s", "--signal"]).unwrap_or("TERM");
                    self.program(line(&["docker", "compose", "kill", "-s", signal, container]), "")?;
                }
                _ => self.program(line(&["docker", "compose", verb, container]), "")?,
            }
        }
        Ok(!containers.is_empty())
    }

    /// Returns the container that stands for a unit. Returns `None` for a unit that is not in the cluster.
    fn container_of(&mut self, unit: &str, verb: &str, comment: &str) -> Option<Flow<String>> {
        let unit = unit.trim_end_matches(".service").replace('@', "-");
        let words: Vec<&str> = unit.split(|letter: char| !letter.is_alphabetic()).collect();
        if words.iter().any(|word| ["zookeeper", "zk"].contains(word)) {
            let number = unit.trim_start_matches(|letter: char| !letter.is_ascii_digit());
            return Some(Ok(if self.shell.nodes.has_containers() {
                self.shell.nodes.name(Process::ZooKeeper(number.parse().unwrap_or(1)))
            } else {
                format!("zookeeper{number}")
            }));
        }
        let is_node_word = |word: &&str| word.is_empty() || NODE_WORDS.split(' ').any(|known| known == *word);
        if !words.iter().all(is_node_word) {
            return None;
        }
        let nodes = &self.shell.nodes;
        let named = nodes.node(&unit).or(self.local_broker());
        let named = named.or_else(|| nodes.implied(comment));
        let first = nodes.first_without_deployment().filter(|_| named.is_none());
        if let Some(id) = first {
            let line = format!("# `{unit}` is broker {id}, the first one, unless a comment behind it names another\n");
            self.print(Stream::Terminal, line);
        }
        let (node, nodes) = (named.or(first), &self.shell.nodes);
        let refusal = || refused(format!("`{unit}` names no broker: write `systemctl {verb} kafka1`"));
        Some(node.map(|id| nodes.name(Process::Node(id))).ok_or_else(refusal))
    }

    /// Prints the state of a unit, and ends with 3 if it does not run, as systemd does.
    fn print_unit(&mut self, container: &str, verb: &str) -> Flow<()> {
        let state = self.output_of(&format!("docker inspect -f '{{{{.State.Running}}}}' {container}"))?;
        let text = match (state.trim(), verb) {
            ("true", "status") => "Active: active (running)\n",
            ("false", "status") => "Active: inactive (dead)\n",
            ("true", _) => "active\n",
            ("false", _) => "inactive\n",
            _ => return Ok(()),
        };
        self.shell.status = if state.trim() == "true" { 0 } else { 3 };
        self.print(Stream::Output, text);
        Ok(())
    }
}
