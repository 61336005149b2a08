//! Refuses the settings and arguments with which a plan, a recording or notes could load code, or read a file of this machine.

use std::collections::BTreeMap;
use std::path::{Component, Path};

use sim_classes::untrusted::{is_harmless, is_own_class};
use sim_tools::command::client::ClientCommand;
use sim_tools::command::tools::flags_of;
use sim_tools::command::{Command, Words};
use sim_tools::ids::NodeId;

/// The flags whose value is an address.
pub(super) const ADDRESSES: [&str; 4] = [
    "--bootstrap-server",
    "--broker-list",
    "--bootstrap-controller",
    "--zookeeper",
];

/// The meaning of the value of a tool's flag.
#[derive(Clone, Copy)]
enum Value {
    Setting,
    /// Settings with commas between them.
    Settings,
    SettingsFile,
    DataFiles,
    Class,
    /// The cluster replaces it by its own, but only behind the full name of the flag.
    Address,
}

const FLAGS: [(Value, &str); 6] = [
    (
        Value::Setting,
        "--config --property --command-property --consumer-property --formatter-property --producer-property --reader-property",
    ),
    (Value::Settings, "--add-config"),
    (
        Value::SettingsFile,
        "--add-config-file --admin.config --command-config --consumer.config --formatter-config --producer.config \
         --reader-config --zk-tls-config-file",
    ),
    (
        Value::DataFiles,
        "--files --from-file --offset-json-file --path-to-json-file --reassignment-json-file --topics-to-move-json-file",
    ),
    (
        Value::Class,
        "--formatter --key-decoder-class --key-deserializer --line-reader --value-decoder-class --value-deserializer",
    ),
    (Value::Address, "--bootstrap-controller --bootstrap-server --zookeeper"),
];
/// Kafka's tools also take long flags with one dash, and `-cFILE`, so other words with one dash are refused.
const SHORT_FLAGS: [&str; 3] = ["-b", "-h", "-i"];

/// Returns why a command is refused.
pub(crate) fn of_command(command: &Command) -> Option<String> {
    match command {
        Command::Tool(call) => of_tool(&call.words),
        Command::Client(ClientCommand::Produce(produce)) => of_settings(&produce.properties),
        Command::Client(ClientCommand::Join { properties, .. }) => of_settings(properties),
        // A transactional producer gets only its id and two timeouts.
        Command::Client(_) | Command::Process(_) | Command::Ls(_) | Command::Inspect(_) | Command::Wait(_) => None,
    }
}

/// Returns why one of these settings is refused.
pub(crate) fn of_settings(settings: &[(String, String)]) -> Option<String> {
    settings.iter().find_map(|(name, value)| of_setting(name, value))
}

/// Returns why the rack of a broker is refused, which becomes one of its settings.
pub(crate) fn of_racks(racks: &BTreeMap<NodeId, String>) -> Option<String> {
    racks.values().find_map(|rack| of_setting("broker.rack", rack))
}

/// Returns why the arguments of a tool are refused. Those of a recording have passed no parser.
pub(super) fn of_tool(words: &Words) -> Option<String> {
    let (args, _) = without_address(&words.args);
    args.iter().enumerate().find_map(|(at, arg)| {
        let next = args.get(at + 1).map_or("", String::as_str);
        let (flag, value) = arg.split_once('=').unwrap_or((arg, next));
        let name = flag.strip_prefix('-')?;
        let known = || {
            FLAGS
                .iter()
                .flat_map(|(kind, names)| names.split(' ').map(move |name| (*kind, name)))
        };
        match known().find(|(_, known)| *known == flag) {
            Some((_, "--config")) if words.program == "kafka-cluster" => {
                of_value(words, flag, Value::SettingsFile, value)
            }
            Some((kind, _)) => of_value(words, flag, kind, value),
            None => {
                let is_short = name.starts_with(char::is_alphabetic) && !SHORT_FLAGS.contains(&flag);
                let is_abbreviated = known().any(|(_, known)| known.starts_with(flag))
                    && !flags_of(&words.program).iter().any(|full| full == flag);
                (is_short || is_abbreviated).then(|| format!("a real cluster needs the full name of the flag {flag}"))
            }
        }
    })
}

/// Returns true if a path stays in the folder that it is joined to.
pub(super) fn stays_inside(path: &str) -> bool {
    Path::new(path)
        .components()
        .all(|part| matches!(part, Component::Normal(_) | Component::CurDir))
}

fn of_value(words: &Words, flag: &str, kind: Value, value: &str) -> Option<String> {
    match (kind, words.file(value)) {
        (Value::Setting, _) => of_pair(value),
        (Value::Settings, _) => {
            // Kafka: ConfigCommand splits at each comma, unless the next bracket is a closing one.
            let mut is_in_list = false;
            let mut pairs = value.rsplit(|sign| {
                is_in_list = sign == ']' || is_in_list && sign != '[';
                sign == ',' && !is_in_list
            });
            pairs.find_map(|pair| of_pair(&pair.replace(['[', ']'], "")))
        }
        (Value::SettingsFile, Some(content)) => {
            let lines = content.split(['\n', '\r']).map(str::trim_ascii);
            let mut pairs = lines.filter(|line| !line.is_empty() && !line.starts_with(['#', '!']));
            let is_refused = pairs.any(|pair| of_pair(pair).is_some());
            is_refused.then(|| format!("a line of {value} is not NAME=VALUE, or could load code or read a file"))
        }
        // Even a file of the cluster is no safe source of settings, because a segment has the text of its records.
        (Value::SettingsFile, None) => Some(format!("{flag} names a file whose settings cannot be checked")),
        (Value::DataFiles, None) if value.is_empty() || !value.split(',').all(|path| stays_inside(path.trim())) => {
            Some(format!("{flag} names a file outside of the cluster"))
        }
        (Value::Class, _) if !is_own_class(value) => Some(format!("{flag} could load code")),
        (Value::DataFiles | Value::Class | Value::Address, _) => None,
    }
}

fn of_pair(pair: &str) -> Option<String> {
    let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
    of_setting(name.trim(), value)
}

fn of_setting(name: &str, value: &str) -> Option<String> {
    (!is_harmless(name, value)).then(|| format!("the setting `{}` could load code or read a file", name.escape_debug()))
}

/// Returns the arguments without any address, and the first flag of an address with its value.
pub(super) fn without_address(args: &[String]) -> (Vec<String>, Option<(&'static str, String)>) {
    let (mut kept, mut found, mut rest) = (Vec::new(), None, args.iter());
    while let Some(arg) = rest.next() {
        let (name, joined) = arg
            .split_once('=')
            .map_or((arg.as_str(), None), |(name, value)| (name, Some(value)));
        match ADDRESSES.iter().find(|flag| **flag == name) {
            Some(flag) => {
                let value = joined.or_else(|| rest.next().map(String::as_str)).unwrap_or_default();
                found.get_or_insert((*flag, value.to_owned()));
            }
            None => kept.push(arg.clone()),
        }
    }
    (kept, found)
}
