//! Finds the nodes, topics, groups and clients that the commands of a recording name.

use serde_json::Value;
use sim_formats::recording::{ClientRun, Exit, Head, ToolRun};
use sim_tools::command::client::ClientCommand;
use sim_tools::command::steps::Transacting;
use sim_tools::command::tools::ToolCall;
use sim_tools::command::{Command, Input, Words};
use sim_tools::ids::NodeId;

use super::cells::Thing;
use super::tally::Touched;

/// Parses a recorded tool. Its addresses mean the nodes of the recording.
///
/// # Errors
/// If it is not modelled.
pub(crate) fn call(command: &ToolRun, head: &Head) -> Result<ToolCall, String> {
    let mut call = ToolCall::try_from(command.words.clone())?;
    let (kind, node) = if command.words.has("--bootstrap-controller") {
        ("controller", head.controller_at(&call.bootstrap))
    } else {
        ("broker", head.broker_at(&call.bootstrap))
    };
    if call.tool.is_admin() && node.is_none() {
        return Err(format!("there is no {kind} at `{}`", call.bootstrap));
    }
    call.servers = node.into_iter().collect();
    Ok(call)
}

/// Returns the node whose configuration file `kafka-storage format` reads.
pub(crate) fn formatted_node(words: &Words) -> Option<NodeId> {
    let folder = words.flag("-c")?.strip_prefix("node-")?;
    folder.strip_suffix("/server.properties")?.parse().ok()
}

/// Returns the topics, groups and nodes that a command names.
pub(crate) fn named(words: &Words) -> Vec<Thing> {
    let mut things = Vec::new();
    let topic = |name: &str| Thing::Topic(name.split(':').next().unwrap_or(name).to_owned());
    things.extend(words.flags("--topic").into_iter().map(topic));
    things.extend(words.flags("--group").into_iter().map(|g| Thing::Group(g.to_owned())));
    if words.flag("--entity-type") == Some("topics") {
        things.extend(words.flag("--entity-name").map(topic));
    }
    for input in &words.inputs {
        let Input::File { content, .. } = input else { continue };
        let json: Option<Value> = serde_json::from_str(content).ok();
        let lists = json
            .iter()
            .flat_map(|json| ["partitions", "topics"].map(|name| json.get(name)));
        let items = lists.flatten().filter_map(Value::as_array).flatten();
        things.extend(items.filter_map(|item| item.get("topic")?.as_str()).map(topic));
    }
    things.extend(formatted_node(words).map(Thing::Node));
    things.sort();
    things.dedup();
    things
}

/// Returns true if the recorded tool has refused a command. After a timeout, the cluster may have executed it all the same.
fn was_refused(command: &ToolRun) -> bool {
    let has_failed = match command.exit {
        // `kafka-consumer-groups` has exit code 0 after an error.
        Exit::Status(code) => code != 0 || command.stdout.iter().any(|line| line.starts_with("Error: ")),
        Exit::Timeout => false,
    };
    let mut lines = command.stdout.iter().chain(&command.stderr);
    has_failed && !lines.any(|line| line.contains("TimeoutException"))
}

/// Returns the parts of the cluster that a command changes.
pub(crate) fn touched(command: &ToolRun) -> Touched {
    const READS: [&str; 7] = [
        "--describe",
        "describe",
        "--list",
        "list",
        "--generate",
        "describe-producers",
        "find-hanging",
    ];
    const READERS: [&str; 2] = ["kafka-get-offsets", "kafka-dump-log"];
    let reads = READERS.contains(&command.words.program.as_str()) || READS.iter().any(|word| command.words.has(word));
    if reads || was_refused(command) {
        return Touched::Nothing;
    }
    let things = named(&command.words);
    if things.is_empty() {
        Touched::Everything
    } else {
        Touched::Things(things)
    }
}

/// Returns the client or the topic of an action, and then the other things that it changes.
pub(crate) fn named_by_client(run: &ClientRun) -> Vec<Thing> {
    let client = Thing::Client(run.name.clone());
    let action = match &run.commands[0] {
        Command::Tool(call) => return named(&call.words),
        Command::Client(action) => action,
        _ => return Vec::new(),
    };
    match action {
        ClientCommand::Produce(produce) => vec![Thing::Topic(produce.topic.clone())],
        ClientCommand::Consume(partition, _) => vec![Thing::Topic(partition.topic.clone())],
        ClientCommand::Transact(_, Transacting::Write { topic, .. }, _) => vec![client, Thing::Topic(topic.clone())],
        ClientCommand::Transact(_, Transacting::Offset { group, .. }, _) => vec![client, Thing::Group(group.clone())],
        ClientCommand::Join { properties, .. } => {
            let groups = properties.iter().filter(|(name, _)| name == "group.id");
            [client]
                .into_iter()
                .chain(groups.map(|(_, id)| Thing::Group(id.clone())))
                .collect()
        }
        _ => vec![client],
    }
}

#[cfg(test)]
mod tests {
    use sim_formats::recording::{Content, Recording};

    use super::*;

    /// Returns the command of a recording with one block.
    fn command(text: &str) -> (ToolRun, Head) {
        let head = "# x\n# kafka 3.9.1 · kraft · brokers 1,2,3 · controllers 10\n";
        let mut recording = Recording::parse(&format!("{head}[   0.00] $ {text}\n[   1.00] == end\n")).unwrap();
        let Content::Command(command) = recording.blocks.remove(0).content else {
            panic!("a command")
        };
        (command, recording.head)
    }

    #[test]
    fn an_address_means_a_node_of_the_recording() {
        let servers = |text: &str| {
            let (command, head) = command(text);
            call(&command, &head).map(|call| call.servers)
        };
        assert_eq!(
            servers("kafka-topics --bootstrap-server localhost:29092 --list"),
            Ok(vec![NodeId(1)])
        );
        assert_eq!(
            servers("kafka-topics --bootstrap-server node-2:29092 --list"),
            Ok(vec![NodeId(2)])
        );
        let unknown = "there is no broker at `localhost:1`".to_owned();
        assert_eq!(
            servers("kafka-topics --bootstrap-server localhost:1 --list"),
            Err(unknown)
        );
    }

    #[test]
    fn a_command_touches_what_it_names_and_nothing_if_it_reads() {
        let of = |text: &str| touched(&command(text).0);
        let topic = |name: &str| Thing::Topic(name.to_owned());
        assert_eq!(
            of("kafka-x --topic t6:3 --group g"),
            Touched::Things(vec![topic("t6"), Thing::Group("g".to_owned())])
        );
        let plan = r#"< r.json: {"version":1,"partitions":[{"topic":"m","partition":0},{"topic":"m","partition":1}]}"#;
        assert_eq!(
            of(&format!("kafka-x --file r.json\n{plan}")),
            Touched::Things(vec![topic("m")])
        );
        assert_eq!(
            of("kafka-features --bootstrap-server localhost:29092 describe"),
            Touched::Nothing
        );
        assert_eq!(of("kafka-frobnicate"), Touched::Everything);
    }
}
