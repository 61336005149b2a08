//! Runs Kafka's tools in the agent, always against the nodes of this cluster.

use std::path::PathBuf;
use std::time::Duration;

use serde_json::json;
use sim_formats::recording::Mode;
use sim_tools::command::tools::ToolCall;
use sim_tools::command::{Input, Words};
use sim_tools::ids::NodeId;
use sim_tools::tools::output::ToolOutput;

use super::guard::{ADDRESSES, without_address};
use super::{Cluster, Listener, list};
use crate::Error;

const CLUSTER_ID: &str = "4L6g3nShT-eMCtK--X86sw";
/// The time after which a recording says `# exit timeout`.
const TIMEOUT: Duration = Duration::from_secs(90);
/// The exit status of the program `timeout`.
const TIMED_OUT: u8 = 124;
const STDERR_LINES_MAX: usize = 12;
/// The time without a record after which a console consumer ends, unless its flags end it.
const CONSUMER_IDLE_MS: u32 = 10_000;
/// The packages in which the releases have their tools.
const PACKAGES: [&str; 6] = [
    "org.apache.kafka.tools",
    "org.apache.kafka.tools.reassign",
    "org.apache.kafka.tools.consumer",
    "org.apache.kafka.tools.consumer.group",
    "kafka.admin",
    "kafka.tools",
];
/// The tools that anyone may run, with their main classes.
const TOOLS: [(&str, &str); 16] = [
    ("kafka-topics", "TopicCommand"),
    ("kafka-configs", "ConfigCommand"),
    ("kafka-leader-election", "LeaderElectionCommand"),
    ("kafka-reassign-partitions", "ReassignPartitionsCommand"),
    ("kafka-delete-records", "DeleteRecordsCommand"),
    ("kafka-get-offsets", "GetOffsetShell"),
    ("kafka-consumer-groups", "ConsumerGroupCommand"),
    ("kafka-transactions", "TransactionsCommand"),
    ("kafka-console-producer", "ConsoleProducer"),
    ("kafka-console-consumer", "ConsoleConsumer"),
    ("kafka-verifiable-producer", "VerifiableProducer"),
    ("kafka-log-dirs", "LogDirsCommand"),
    ("kafka-metadata-quorum", "MetadataQuorumCommand"),
    ("kafka-features", "FeatureCommand"),
    ("kafka-cluster", "ClusterTool"),
    ("kafka-dump-log", "DumpLogSegments"),
];

/// Returns why a tool cannot run on a real cluster.
pub(crate) fn unsupported(words: &Words) -> Option<String> {
    let program = &words.program;
    let names_servers = |text: &str| text.contains("bootstrap.servers") || text.contains("bootstrap.controllers");
    let is_in_file = |input: &Input| matches!(input, Input::File { content, .. } if names_servers(content));
    if !TOOLS.iter().any(|(name, _)| name == program) {
        Some(format!("{program} is not run on a real cluster"))
    } else if words.is_background {
        Some(format!("{program} cannot run in the background on a real cluster"))
    } else if words.args.iter().any(|arg| names_servers(arg)) || words.inputs.iter().any(is_in_file) {
        Some(format!(
            "{program} must get its servers from --bootstrap-server, not from a property"
        ))
    } else {
        let is_for_voters = |arg: &&String| ["add-controller", "remove-controller"].contains(&arg.as_str());
        let verb = words.args.iter().find(is_for_voters);
        verb.map(|verb| format!("{verb} needs a dynamic quorum, and the cluster has a static one"))
            .or_else(|| super::guard::of_tool(words))
    }
}

impl Cluster {
    /// Returns the words of a call with the addresses that a transcript has.
    pub(super) fn addressed(&self, call: &ToolCall) -> Result<Words, Error> {
        let (mut args, given) = without_address(&call.words.args);
        let named = call.servers.iter().filter(|id| self.head().brokers.contains(id));
        let mut brokers: Vec<NodeId> = named.copied().collect();
        if brokers.is_empty() {
            brokers.push(*self.awake().first().unwrap_or(&self.head().brokers[0]));
        }
        let (flag, listeners): (_, Vec<Listener>) = match given.map(|(flag, _)| flag) {
            Some(flag @ "--bootstrap-controller") => {
                let controllers = self.head().controllers.iter();
                (flag, controllers.copied().map(Listener::Controller).collect())
            }
            Some(flag @ "--zookeeper") => (flag, vec![Listener::ZooKeeper(1, 0)]),
            flag => (
                flag.unwrap_or(ADDRESSES[0]),
                brokers.into_iter().map(Listener::Broker).collect(),
            ),
        };
        if call.words.program != "kafka-dump-log" {
            let addresses = list(listeners.iter().map(|listener| self.layout.shown(*listener)));
            insert_address(&call.words.program, &mut args, flag, addresses);
        }
        let words = Words {
            args,
            ..call.words.clone()
        };
        let is_endless = words.program == "kafka-console-consumer" && !words.has("--timeout-ms");
        Ok(words.with_some("--timeout-ms", is_endless.then_some(CONSUMER_IDLE_MS)))
    }

    /// Runs a tool whose addresses are those of a transcript.
    pub(crate) fn tool(&mut self, words: &Words) -> Result<ToolOutput, Error> {
        Error::refuse_if(unsupported(words))?;
        let (mut args, given) = without_address(&words.args);
        // Each argument is replaced once, or a second input called `input-0` would take the place of the checked one.
        let mut unchanged: Vec<&mut String> = args.iter_mut().collect();
        for (number, input) in words.inputs.iter().enumerate() {
            if let Input::File { name, content } = input {
                let file = self
                    .layout
                    .write(format!("input-{number}"), &self.with_folders(content))?;
                let joined = format!("={name}");
                for arg in unchanged.extract_if(.., |arg| *arg == name || arg.ends_with(&joined)) {
                    *arg = format!("{}{file}", &arg[..arg.len() - name.len()]);
                }
            }
        }
        if let Some((flag, addresses)) = given {
            insert_address(&words.program, &mut args, flag, self.reachable(flag, &addresses)?);
        }
        let class = TOOLS.iter().find(|(name, _)| *name == words.program);
        let (_, class) = class.expect("other tools are unsupported");
        let began = self.transcript.now();
        let output = self.main(class, &args, words)?;
        self.transcript.add_at(began, block(words, &output));
        Ok(output)
    }

    /// Writes the configuration of a node and returns its path. Formats those of its log directories that are empty.
    pub(super) fn format(&mut self, node: NodeId) -> Result<String, Error> {
        let file = self.layout.configure(node)?;
        let directories = self.layout.data(node);
        // A failed directory is a file.
        let is_blank = |data: &PathBuf| !data.is_file() && !data.join("meta.properties").is_file();
        if !self.layout.has_kraft_role(node) || !directories.iter().any(is_blank) {
            return Ok(file);
        }
        let cluster_id = self.cluster_id()?;
        let mut words = Words::new("kafka-storage", ["format", "-t", &cluster_id, "-c", &file]);
        words.args.extend(self.layout.format_flags(node));
        if !directories.iter().all(is_blank) {
            words.args.push("--ignore-formatted".to_owned());
        }
        let began = self.transcript.now();
        let output = self.main("StorageTool", &words.args, &words)?;
        if output.exit_code != 0 {
            let why = output.stderr.first().map_or("it timed out", String::as_str);
            return Err(Error::new(format!("kafka-storage cannot format node {node}: {why}")));
        }
        let has_run = self.layout.root().join(format!("node-{node}.log")).is_file();
        if self.head().mode != Mode::Zk && (self.head().brokers.first() == Some(&node) || has_run) {
            self.transcript.add_at(began, block(&words, &output));
        }
        Ok(file)
    }

    /// Returns the id for a new disk. With ZooKeeper, the first broker has chosen it.
    fn cluster_id(&self) -> Result<String, Error> {
        if self.head().mode != Mode::Zk {
            return Ok(CLUSTER_ID.to_owned());
        }
        let on_disk = |broker: &NodeId| {
            let properties = std::fs::read_to_string(self.layout.data(*broker)[0].join("meta.properties")).ok()?;
            properties
                .lines()
                .find_map(|line| line.strip_prefix("cluster.id="))
                .map(str::to_owned)
        };
        let found = self.head().brokers.iter().find_map(on_disk);
        found.ok_or_else(|| Error::new("no broker has the id of the cluster on its disk"))
    }

    fn main(&mut self, class: &str, args: &[String], words: &Words) -> Result<ToolOutput, Error> {
        let request = json!({
            "op": "tool",
            "classes": PACKAGES.map(|package| format!("{package}.{class}")),
            "args": args,
            "stdin": words.lines().flat_map(|line| [line, "\n"]).collect::<String>(),
        });
        let Some(response) = self.call_agent(&request, TIMEOUT.max(self.patience.limit))? else {
            return Ok(ToolOutput {
                exit_code: TIMED_OUT,
                ..ToolOutput::default()
            });
        };
        let lines = |stream: &str| {
            let text = self.layout.plain(response[stream].as_str().unwrap_or_default());
            let kept = text
                .trim_end_matches('\n')
                .lines()
                .filter(|line| !line.trim_start_matches('\t').starts_with("at "));
            kept.map(str::to_owned).collect::<Vec<_>>()
        };
        let errors = lines("stderr").into_iter().filter(|line| !line.trim().is_empty());
        Ok(ToolOutput {
            stdout: lines("stdout"),
            stderr: errors.map(without_time).take(STDERR_LINES_MAX).collect(),
            exit_code: response["status"].as_i64().unwrap_or(1) as u8,
        })
    }

    /// Returns the addresses in this cluster for those of a transcript.
    fn reachable(&self, flag: &str, addresses: &str) -> Result<String, Error> {
        let head = self.head();
        if flag == "--zookeeper" && head.mode == Mode::Zk {
            return Ok(self.layout.zookeepers());
        }
        let listener = |address| {
            let controller = || head.controller_at(address).map(Listener::Controller);
            let found = head.broker_at(address).map(Listener::Broker).or_else(controller);
            let relayed = found.map(|listener| self.layout.relayed(listener));
            relayed.ok_or_else(|| Error::new(format!("the cluster has no node for {flag} {address}")))
        };
        addresses
            .split(',')
            .map(listener)
            .collect::<Result<Vec<_>, _>>()
            .map(list)
    }

    /// Makes the log directories in a JSON file absolute, such as `"n1/data2"`.
    fn with_folders(&self, content: &str) -> String {
        self.head().brokers.iter().fold(content.to_owned(), |text, id| {
            let absolute = format!("\"{}/n{id}/", self.layout.root().display());
            text.replace(&format!("\"n{id}/"), &absolute)
        })
    }
}

fn insert_address(program: &str, args: &mut Vec<String>, flag: &str, addresses: String) {
    // Only this tool takes the address after its verb. The last address counts, also against the short form `-b`.
    let at = if program == "kafka-cluster" { args.len() } else { 0 };
    args.splice(at..at, [flag.to_owned(), addresses]);
}

/// Removes the time from a line of a log.
fn without_time(line: String) -> String {
    let rest = line.strip_prefix("[2").and_then(|rest| rest.split_once("] "));
    rest.map_or_else(|| line.clone(), |(_, text)| text.to_owned())
}

fn block(words: &Words, output: &ToolOutput) -> String {
    let mut lines = vec![format!("$ {}", words.line())];
    lines.extend(words.to_string().lines().skip(1).map(|input| format!("< {input}")));
    lines.extend(output.stdout.iter().map(|line| format!("  {line}")));
    lines.extend(output.stderr.iter().map(|line| format!("! {line}")));
    lines.extend(match output.exit_code {
        0 => None,
        TIMED_OUT => Some("# exit timeout".to_owned()),
        code => Some(format!("# exit {code}")),
    });
    lines.join("\n")
}
