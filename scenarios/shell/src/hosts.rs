//! Programs that list or signal the processes of brokers: `ps`, `jps`, `pgrep`, `pkill` and `netstat`.

use sim_tools::command::Nodes;
use sim_tools::ids::NodeId;

use super::script::{Flow, Script};
use super::text_tool::text_of;
use crate::routes::Stream;

impl Script<'_> {
    /// Runs a program that lists processes or ports. Returns its exit status, or `None` for other programs.
    pub(super) fn list_processes(&mut self, name: &str, args: &[String]) -> Option<u8> {
        let short = args.iter().filter(|word| word.len() < 5);
        let flags: String = short.map(|word| word.trim_start_matches('-')).collect();
        let lines: Vec<String> = match name {
            "ps" | "jps" => {
                let line = |id| process(name, &flags, id, &self.shell.nodes.file(id));
                self.running().into_iter().map(line).collect()
            }
            "pgrep" => self.matching(args).into_iter().map(process_id).collect(),
            "netstat" | "ss" | "lsof" => self.ports(name, args),
            _ => return None,
        };
        let status = u8::from(lines.is_empty() && ["pgrep", "lsof"].contains(&name));
        self.print(Stream::Output, text_of(lines));
        Some(status)
    }

    /// `pkill -9 -f server-2.properties`, `killall java`: signals all matching processes at the same time.
    pub(super) fn signal_matching(&mut self, args: &[String]) -> Flow<()> {
        let found = self.matching(args);
        if found.is_empty() {
            self.shell.status = 1;
            return Ok(());
        }
        let is_signal = |word: &&String| word.starts_with('-') && !word[1..].starts_with(char::is_lowercase);
        let words = ["kill".to_owned()]
            .into_iter()
            .chain(args.iter().filter(is_signal).cloned());
        self.program(words.chain(found.into_iter().map(process_id)).collect(), "")
    }

    /// Returns the nodes that run. A container of a deployment shows only its own.
    fn running(&self) -> Vec<NodeId> {
        let all = self.shell.nodes.all().iter().copied();
        let only = self.local_broker().filter(|_| self.shell.nodes.has_containers());
        all.filter(|node| only.is_none_or(|only| only == *node) && self.machine.runs(*node))
            .collect()
    }

    /// Returns the running nodes that the pattern of `pgrep` or `pkill` means. In a container, only its own broker runs.
    fn matching(&self, args: &[String]) -> Vec<NodeId> {
        let pattern = args.iter().rfind(|word| !word.starts_with('-'));
        let pattern = pattern.map_or("", String::as_str);
        let is_any = ["kafka", "Kafka", "java", "kafka.Kafka", r"kafka\.Kafka"].contains(&pattern);
        let local = self.local_broker();
        let is_meant = |id: &NodeId| {
            if is_any {
                local.is_none_or(|local| local == *id)
            } else {
                self.shell.nodes.node(pattern) == Some(*id)
            }
        };
        self.running().into_iter().filter(is_meant).collect()
    }

    /// Returns a line for each broker that listens. `lsof -i :9093` asks for one port.
    fn ports(&self, name: &str, args: &[String]) -> Vec<String> {
        let wanted = args.iter().find_map(|word| word.rsplit_once(':')?.1.parse().ok());
        let is_inside = self.local_broker().is_some();
        let of_node = |id| {
            self.shell
                .nodes
                .ports(id, is_inside)
                .into_iter()
                .map(move |port| (id, port))
        };
        let open = self.running().into_iter().flat_map(of_node);
        let open = open.filter(|(_, port)| wanted.is_none_or(|wanted: u32| wanted == u32::from(*port)));
        let is_terse = args.iter().any(|word| word.starts_with("-t"));
        let line = |(id, port)| match (name, process_id(id)) {
            ("lsof", process) if is_terse => process,
            ("lsof", process) => format!("java {process} kafka IPv6 TCP *:{port} (LISTEN)"),
            ("ss", process) => format!("LISTEN 0 50 *:{port} *:* users:((\"java\",pid={process}))"),
            (_, process) => format!("tcp6 0 0 :::{port} :::* LISTEN {process}/java"),
        };
        open.map(line).collect()
    }
}

fn process_id(node: NodeId) -> String {
    Nodes::process_id(node).to_string()
}

/// Returns the line of a node in the output of `ps` or `jps`.
fn process(program: &str, flags: &str, id: NodeId, file: &str) -> String {
    let process = Nodes::process_id(id);
    match program {
        "jps" if flags.contains(['l', 'm']) => format!("{process} kafka.Kafka {file}"),
        "jps" => format!("{process} Kafka"),
        _ if flags.contains(['u', 'f']) => format!("kafka {process} 0.5 3.1 ? Sl 00:00 java -Xmx1G kafka.Kafka {file}"),
        _ => format!("{process} ? Sl 0:15 java -Xmx1G kafka.Kafka {file}"),
    }
}
