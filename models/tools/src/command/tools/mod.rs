//! The flags of Kafka's tools, one struct for each tool.
//!
//! A field is a flag with an effect. The table of [`crate::coverage`] has all other flags.
//! The value of a flag with the value name `FILE` is the content of that file.
//!
//! # Kafka's tools
//!
//! `--help` of a tool says which of its flags work, which have no effect, and which are not modelled.

pub mod admin;
pub mod clients;
pub mod features;
mod flags;
pub mod groups;
pub mod kcat;
pub mod nodes;
pub mod perf;
pub mod values;

use std::error::Error as _;
use std::sync::LazyLock;

use clap::error::{ContextKind, ErrorKind};
use clap::{Arg, ArgMatches, FromArgMatches, Subcommand};

use super::files::SegmentPath;
use super::{Context, Input, Words, hints};
use crate::coverage::{Gap, Owner, gap};
use crate::ids::NodeId;
use crate::tools::configs::on_topics;
use flags::{FILE, flag, not_modelled};

/// One of Kafka's tools with its flags.
#[derive(Clone, Debug, PartialEq, Eq, Subcommand)]
pub enum Tool {
    /// Creates, changes, deletes, lists and describes topics.
    #[command(name = "kafka-topics")]
    Topics(admin::Topics),
    /// Changes and describes the settings of topics and brokers.
    #[command(name = "kafka-configs")]
    Configs(admin::Configs),
    /// Elects leaders.
    #[command(name = "kafka-leader-election")]
    LeaderElection(admin::LeaderElection),
    /// Moves replicas to other brokers and log directories.
    #[command(name = "kafka-reassign-partitions")]
    ReassignPartitions(admin::ReassignPartitions),
    /// Deletes the oldest records of partitions.
    #[command(name = "kafka-delete-records")]
    DeleteRecords(admin::DeleteRecords),
    /// Prints offsets of partitions.
    #[command(name = "kafka-get-offsets")]
    GetOffsets(admin::GetOffsets),
    /// Lists, describes and deletes consumer groups, and resets their offsets.
    #[command(name = "kafka-consumer-groups")]
    ConsumerGroups(groups::ConsumerGroups),
    /// Lists, describes and aborts transactions.
    #[command(name = "kafka-transactions")]
    Transactions(groups::Transactions),
    /// Writes the lines of its input to a topic.
    #[command(name = "kafka-console-producer")]
    ConsoleProducer(clients::ConsoleProducer),
    /// Prints the records of topics.
    #[command(name = "kafka-console-consumer")]
    ConsoleConsumer(clients::ConsoleConsumer),
    /// Writes numbers to a topic, and prints each response.
    #[command(name = "kafka-verifiable-producer")]
    VerifiableProducer(clients::VerifiableProducer),
    /// Reads a topic as a member of a group, and prints each event.
    #[command(name = "kafka-verifiable-consumer")]
    VerifiableConsumer(clients::VerifiableConsumer),
    /// Describes the log directories of brokers.
    #[command(name = "kafka-log-dirs")]
    LogDirs(nodes::LogDirs),
    /// Describes and changes the quorum of controllers.
    #[command(name = "kafka-metadata-quorum")]
    MetadataQuorum(nodes::MetadataQuorum),
    /// Describes and changes the feature levels of the cluster.
    #[command(name = "kafka-features")]
    Features(features::Features),
    /// Formats the disk of a node.
    #[command(name = "kafka-storage")]
    Storage(nodes::Storage),
    /// Prints the files of a segment.
    #[command(name = "kafka-dump-log")]
    DumpLog(nodes::DumpLog),
    /// Writes records at a rate, and prints their latencies.
    #[command(name = "kafka-producer-perf-test")]
    ProducerPerfTest(perf::ProducerPerfTest),
    /// Reads a number of records, and prints the rate.
    #[command(name = "kafka-consumer-perf-test")]
    ConsumerPerfTest(perf::ConsumerPerfTest),
    /// Prints the id of the cluster or its brokers, and unregisters nodes.
    #[command(name = "kafka-cluster")]
    Cluster(nodes::Cluster),
    /// Lists the live brokers.
    #[command(name = "kafka-broker-api-versions")]
    BrokerApiVersions,
    /// Lists metadata, and writes and reads records, with librdkafka.
    #[command(name = "kcat")]
    Kcat(kcat::Kcat),
    /// `--help` of any tool, with its text.
    #[command(skip)]
    Help(String),
}

impl Tool {
    /// Returns true if the tool sends a request to the cluster and prints the response. Other tools are clients, or read files.
    pub fn is_admin(&self) -> bool {
        let is_client = matches!(
            self,
            Self::ConsoleProducer(_)
                | Self::ConsoleConsumer(_)
                | Self::VerifiableProducer(_)
                | Self::VerifiableConsumer(_)
                | Self::ProducerPerfTest(_)
                | Self::ConsumerPerfTest(_)
        ) || matches!(self, Self::Kcat(flags) if matches!(flags.mode(false), kcat::Mode::Produce | kcat::Mode::Consume));
        !is_client
            && !matches!(
                self,
                Self::Features(_) | Self::Storage(_) | Self::DumpLog(_) | Self::Help(_)
            )
    }
}

/// A call of a tool.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ToolCall {
    /// The line and its input.
    pub words: Words,
    /// The parsed flags.
    pub tool: Tool,
    /// The addresses behind `--bootstrap-server`, `--broker-list` or `--bootstrap-controller`.
    pub bootstrap: String,
    /// The brokers at these addresses. The tool asks the first one that responds. Without brokers, it asks any.
    pub servers: Vec<NodeId>,
    /// The given flags that change nothing in a simulation.
    pub ignored: Vec<String>,
}

impl ToolCall {
    /// Returns true for `kafka-topics --zookeeper` with `--list` or `--describe`, which connects to no broker.
    pub fn reads_zookeeper(&self) -> bool {
        let is_flag = |word: &String| word.split('=').next() == Some("--zookeeper");
        matches!(&self.tool, Tool::Topics(flags) if flags.list || flags.describe) && self.words.args.iter().any(is_flag)
    }

    /// Returns the flags and the settings of this call that are not modelled, and that can change an answer.
    pub fn gaps(&self) -> Vec<Gap> {
        let mut gaps: Vec<Gap> = self
            .ignored
            .iter()
            .filter_map(|flag| gap(Owner::Flag, flag, ""))
            .collect();
        match &self.tool {
            Tool::Topics(flags) => {
                gaps.extend(
                    flags
                        .config
                        .iter()
                        .filter_map(|(name, value)| gap(Owner::Topic, name, value)),
                );
            }
            Tool::Configs(flags) => {
                let is_topic = flags.topic.is_some() || flags.entity_type.as_deref() == Some("topics");
                let is_one_broker = !is_topic && (flags.broker.is_some() || flags.entity_name.is_some());
                for (name, value) in flags.add_config_file.iter().chain(&flags.add_config).flatten() {
                    gaps.extend(match is_topic {
                        true => gap(Owner::Topic, name, value),
                        false if is_one_broker && on_topics(name).is_some() => {
                            gap(Owner::File, "a default for topics on one broker", "")
                        }
                        false => gap(Owner::Broker, name, value),
                    });
                }
            }
            _ => {}
        }
        gaps
    }
}

/// Any id is a node here, and any broker responds at `localhost`.
impl TryFrom<Words> for ToolCall {
    type Error = String;

    fn try_from(words: Words) -> Result<Self, String> {
        parse(words, &Context::of(&super::Nodes::default()))
    }
}

const BOOTSTRAP: &str = "bootstrap-server";
const ZOOKEEPER: &str = "zookeeper";

/// The grammar of all tools.
static TOOLS: LazyLock<clap::Command> = LazyLock::new(|| {
    let all = Tool::augment_subcommands(clap::Command::new("tools"));
    all.mut_subcommands(with_common_flags)
});

/// Adds the flags that all tools have, and those that are not modelled, unless a tool gives them another meaning.
fn with_common_flags(tool: clap::Command) -> clap::Command {
    let is_free = |name: &&str| tool.get_arguments().all(|arg| arg.get_long() != Some(name));
    let aliases = ["bootstrap-controller", "broker-list"].into_iter().filter(is_free);
    let bootstrap = flag("bootstrap-server=").visible_aliases(aliases.collect::<Vec<_>>());
    let mut others = not_modelled(tool.get_name());
    others.retain(|other| args_of(&tool).all(|arg| arg.get_long() != other.get_long()));
    let common: Vec<Arg> = [bootstrap, flag("zookeeper=")].into_iter().chain(others).collect();
    let with_numbers = |arg: Arg| {
        let has_value = arg.get_action().takes_values();
        arg.allow_negative_numbers(has_value)
    };
    let tool = tool.args(common).mut_args(with_numbers);
    tool.infer_long_args(true).args_override_self(true).term_width(120)
}

/// Returns the names of all tools.
pub fn names() -> impl Iterator<Item = &'static str> {
    TOOLS.get_subcommands().map(clap::Command::get_name)
}

/// Returns the flags and the verbs of a tool that are modelled.
pub fn flags_of(tool: &str) -> Vec<String> {
    let Some(tool) = TOOLS.find_subcommand(tool) else {
        return Vec::new();
    };
    let modelled = args_of(tool).filter(|arg| arg.get_help_heading().is_none());
    let flags = modelled.filter_map(Arg::get_long).map(|long| format!("--{long}"));
    let verbs = tool.get_subcommands().map(|verb| verb.get_name().to_owned());
    let mut all: Vec<String> = flags.chain(verbs).collect();
    all.sort_unstable();
    all.dedup();
    all
}

/// Returns the flags of a tool and of its verbs.
fn args_of(tool: &clap::Command) -> impl Iterator<Item = &Arg> {
    let of_verbs = tool.get_subcommands().flat_map(clap::Command::get_arguments);
    tool.get_arguments().chain(of_verbs)
}

/// Replaces a class or the earlier name of a tool by its present name.
fn rename(words: &mut Words) -> Result<(), String> {
    let name = match words.program.as_str() {
        "kafka-run-class" if words.args.first().is_some_and(|class| class.contains("kafka.")) => {
            hints::script_of(&words.args.remove(0))?
        }
        "kafka-preferred-replica-election" => {
            let has_file = words.args.iter().any(|word| word.starts_with("--path-to-json-file"));
            let added = ["--election-type", "preferred", "--all-topic-partitions"].map(str::to_owned);
            words.args.extend(added.into_iter().take(if has_file { 2 } else { 3 }));
            "kafka-leader-election"
        }
        "kafkacat" => "kcat",
        _ => return Ok(()),
    };
    name.clone_into(&mut words.program);
    Ok(())
}

/// Parses the call of a tool.
pub(super) fn parse(mut words: Words, context: &Context<'_>) -> Result<ToolCall, String> {
    rename(&mut words)?;
    let name = words.program.clone();
    let grammar = TOOLS
        .find_subcommand(&name)
        .ok_or_else(|| hints::unknown(&name, &Vec::from_iter(names())))?;
    let args = with_contents(&mut words, grammar, context)?;
    let only = clap::Command::new("tools").multicall(true).subcommand(grammar.clone());
    let mut call = ToolCall {
        words,
        tool: Tool::Help(String::new()),
        bootstrap: String::new(),
        servers: Vec::new(),
        ignored: Vec::new(),
    };
    let matches = match only.try_get_matches_from([name.clone()].into_iter().chain(args)) {
        Ok(matches) => matches,
        Err(help) if help.kind() == ErrorKind::DisplayHelp => {
            call.tool = Tool::Help(help.render().to_string());
            return Ok(call);
        }
        Err(_) if name == "kafka-topics" && call.words.has("--alter") && call.words.has("--config") => {
            return Err(
                "kafka-topics --alter changes no settings: use `kafka-configs --alter --add-config`".to_owned(),
            );
        }
        Err(error) => return Err(explain_error(&name, &error)),
    };
    let given = matches.subcommand_matches(&name).expect("the tool is the only verb");
    call.ignored = ignored_flags(grammar, given)?;
    if given.contains_id(ZOOKEEPER) {
        context.nodes.server(&format!("{name} --zookeeper"))?;
    }
    call.bootstrap = given.get_one(BOOTSTRAP).cloned().unwrap_or_default();
    call.servers = context.nodes.servers(&call.bootstrap, context.container);
    call.tool = Tool::from_arg_matches(&matches).map_err(|error| explain_error(&name, &error))?;
    match &mut call.tool {
        Tool::Storage(storage) => storage.locate(context)?,
        Tool::MetadataQuorum(quorum) => quorum.locate(context)?,
        Tool::Kcat(flags) => {
            flags.locate(&mut call.words, context)?;
            call.bootstrap = flags.brokers.clone().unwrap_or_default();
            call.servers = context.nodes.servers(&call.bootstrap, context.container);
        }
        Tool::DumpLog(dump) => {
            let paths = dump.files.iter().map(|path| SegmentPath::of(path, context));
            dump.segments = paths.collect::<Result<_, _>>()?;
        }
        _ => {}
    }
    Ok(call)
}

/// Returns the arguments with the content of each file in place of its name. Adds these files to the inputs.
fn with_contents(words: &mut Words, tool: &clap::Command, context: &Context<'_>) -> Result<Vec<String>, String> {
    let names_file = |flag: &str| {
        let is_meant = |arg: &&Arg| {
            let mut longs = arg
                .get_long()
                .into_iter()
                .chain(arg.get_all_aliases().unwrap_or_default());
            longs.any(|long| flag.strip_prefix("--") == Some(long))
        };
        let found = tool.get_arguments().find(is_meant);
        found.is_some_and(|arg| arg.get_value_names().is_some_and(|names| names[0] == FILE))
    };
    let (mut args, mut rest) = (Vec::new(), words.args.clone().into_iter());
    while let Some(word) = rest.next() {
        let (flag, attached) = word
            .split_once('=')
            .map_or((&*word, None), |(flag, name)| (flag, Some(name)));
        let name = names_file(flag).then(|| attached.map(str::to_owned).or_else(|| rest.next()));
        let Some(name) = name.flatten() else {
            args.push(word);
            continue;
        };
        if words.file(&name).is_none() {
            let (name, content) = (name.clone(), (context.read_file)(&name)?);
            words.inputs.push(Input::File { name, content });
        }
        args.push(format!("{flag}={}", words.file(&name).unwrap_or_default()));
    }
    Ok(args)
}

/// Returns the given flags that change nothing.
///
/// # Errors
/// If a given flag is not modelled.
fn ignored_flags(tool: &clap::Command, given: &ArgMatches) -> Result<Vec<String>, String> {
    let is_given =
        |arg: &&Arg| given.value_source(arg.get_id().as_str()) == Some(clap::parser::ValueSource::CommandLine);
    let mut found = Vec::new();
    let listed = tool.get_arguments().filter(|arg| arg.get_help_heading().is_some());
    for arg in listed.filter(is_given) {
        let flag = format!("{} --{}", tool.get_name(), arg.get_id());
        match arg.get_help() {
            Some(instead) => return Err(format!("{flag} is not modelled: {instead}")),
            None => found.push(flag),
        }
    }
    Ok(found)
}

/// Returns an error of the parser as one sentence.
fn explain_error(tool: &str, error: &clap::Error) -> String {
    let part = |kind| error.get(kind).map(|value| without_values(&value.to_string()));
    let flag = part(ContextKind::InvalidArg).unwrap_or_default();
    match (error.kind(), error.source()) {
        (ErrorKind::UnknownArgument, _) => match part(ContextKind::SuggestedArg) {
            Some(meant) => format!("{tool} has no flag {flag}: did you mean `{meant}`?"),
            None => format!("{tool} has no flag {flag}: see `{tool} --help`"),
        },
        (ErrorKind::MissingRequiredArgument, _) => format!("{tool} needs {flag}"),
        (ErrorKind::MissingSubcommand | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand, _) => {
            format!("{tool} needs a verb: see `{tool} --help`")
        }
        (ErrorKind::InvalidValue, _) if part(ContextKind::ValidValue).is_some_and(|known| !known.is_empty()) => {
            let text = |kind| error.get(kind).map(ToString::to_string).unwrap_or_default();
            let (value, known) = (text(ContextKind::InvalidValue), text(ContextKind::ValidValue));
            format!("{tool}: {flag} takes one of {known}, got `{value}`")
        }
        (ErrorKind::ValueValidation, Some(why)) => match why.is::<std::num::ParseIntError>() {
            true => {
                let value = error.get(ContextKind::InvalidValue).map(ToString::to_string);
                format!("{tool}: {flag} needs a number, got `{}`", value.unwrap_or_default())
            }
            false if flag.is_empty() => format!("{tool} {why}"),
            false => format!("{tool}: {flag}: {why}"),
        },
        _ => {
            let text = error.render().to_string();
            let first = text.lines().take_while(|line| !line.is_empty()).map(str::trim);
            let sentence = first.collect::<Vec<_>>().join(" ");
            format!("{tool}: {}", sentence.trim_start_matches("error: "))
        }
    }
}

/// Converts `<--create|--list>` to `--create or --list`, and `--topic <TOPIC>` to `--topic`.
fn without_values(flags: &str) -> String {
    let words = flags
        .split([' ', '|'])
        .filter(|word| !word.starts_with('<') || word.starts_with("<--"));
    let names: Vec<&str> = words.map(|word| word.trim_matches(['<', '>', ','])).collect();
    names.join(if flags.contains('|') { " or " } else { " and " })
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_grammar_of_all_tools_is_consistent() {
        super::TOOLS.clone().debug_assert();
    }
}
