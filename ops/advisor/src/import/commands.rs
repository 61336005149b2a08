//! Commands in scripts and containers: settings, environment files, `docker run`, and topics that are created.

use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::Topic;
use sim_formats::scenario::settings::topic_setting;

use super::release::known_format;
use super::shell_words::split_commands;

/// Names that the start of a node contains: Kafka's script and class, and the entry points of images.
const STARTS: [&str; 6] = [
    "kafka-server-start",
    "kafka.Kafka",
    "docker/run",
    "kafka/run.sh",
    "start-kafka",
    "kafka_run.sh",
];

/// Maximum depth of commands in quotes, such as `bash -c "..."`.
const DEPTH_MAX: usize = 3;

/// Returns true if the command runs a node.
pub(super) fn starts_kafka(command: &str) -> bool {
    STARTS.iter().any(|name| command.contains(name))
}

/// Returns true if the command runs one of Kafka's tools.
pub(super) fn has_tool(command: &str) -> bool {
    [
        "kafka-topics",
        "kafka-configs",
        "kafka-acls",
        "kafka-console",
        "cub kafka-ready",
        "kafka-broker-api",
    ]
    .iter()
    .any(|name| command.contains(name))
}

/// Maximum lines of a text in quotes.
const QUOTED_LINES_MAX: usize = 30;

/// A command of a script.
pub(super) struct Command {
    pub words: Vec<String>,
    /// The line on which it starts.
    pub line: u32,
}

/// Maximum quotes that stay open until each line counts alone.
const UNCLOSED_MAX: usize = 100;

/// Splits a script into commands. A command in quotes follows the one that runs it. Commands with an open quote are left
/// out.
pub(super) fn commands(script: &str) -> Vec<Command> {
    let mut found = Vec::new();
    collect(script, 1, DEPTH_MAX, &mut found);
    found
}

/// Returns the lines of a script with their numbers. A `\` at the end joins a line with the next one.
fn logical_lines(script: &str, first: u32) -> Vec<(u32, String)> {
    let mut joined: Vec<(u32, String)> = Vec::new();
    let mut is_open = false;
    for (line, number) in script.lines().zip(first..) {
        let text = line.strip_suffix('\\').unwrap_or(line);
        match joined.last_mut().filter(|_| is_open) {
            Some((_, last)) => last.extend([" ", text]),
            None => joined.push((number, text.to_owned())),
        }
        is_open = text.len() < line.len();
    }
    joined
}

fn collect(script: &str, first: u32, depth: usize, found: &mut Vec<Command>) {
    let joined = logical_lines(script, first);
    let lines: Vec<&str> = joined.iter().map(|(_, line)| line.as_str()).collect();
    let (mut at, mut unclosed) = (0, 0);
    while at < lines.len() {
        // A quote that stays open takes the following lines, too.
        let longest = if unclosed < UNCLOSED_MAX {
            QUOTED_LINES_MAX.min(lines.len() - at)
        } else {
            1
        };
        let closed =
            (1..=longest).find_map(|count| Some((count, split_commands(&lines[at..at + count].join("\n")).ok()?)));
        let Some((count, commands)) = closed else {
            unclosed += 1;
            at += 1;
            continue;
        };
        let line = joined[at].0;
        at += count;
        for words in commands.into_iter().filter(|words| !words.is_empty()) {
            let is_script = |word: &&String| depth > 0 && word.contains(char::is_whitespace);
            let inner: Vec<String> = words.iter().filter(is_script).cloned().collect();
            found.push(Command { words, line });
            inner.iter().for_each(|script| collect(script, line, depth - 1, found));
        }
    }
}

/// Returns the value of an option: `--name value` or `--name=value`.
pub(super) fn option<'w>(words: &'w [String], name: &str) -> Option<&'w str> {
    options(words, &[name]).first().copied()
}

/// Returns all values of an option that may come several times.
pub(super) fn options<'w>(words: &'w [String], names: &[&str]) -> Vec<&'w str> {
    let mut found = Vec::new();
    for (at, word) in words.iter().enumerate() {
        let (name, value) = word
            .split_once('=')
            .map_or((word.as_str(), None), |(name, value)| (name, Some(value)));
        if names.contains(&name) {
            found.extend(value.or(words.get(at + 1).map(String::as_str)));
        }
    }
    found
}

/// Returns the settings of `kafka-server-start FILE --override NAME=VALUE`.
pub(super) fn overrides(command: &str) -> Vec<(String, String)> {
    if !command.contains("--override") {
        return Vec::new();
    }
    let all = commands(command);
    let pairs = all.iter().flat_map(|command| options(&command.words, &["--override"]));
    pairs
        .filter_map(|pair| pair.split_once('='))
        .map(|(name, value)| (name.to_owned(), value.to_owned()))
        .collect()
}

/// Returns the topics that `kafka-topics --create` makes.
pub(super) fn created_topics(command: &str, assumed: &mut Vec<String>) -> Vec<Topic> {
    if !command.contains("--create") {
        return Vec::new();
    }
    let mut topics = Vec::new();
    for Command { words, .. } in commands(command) {
        let is_tool = words
            .iter()
            .any(|word| word.ends_with("kafka-topics") || word.ends_with("kafka-topics.sh"));
        let Some(name) = option(&words, "--topic").filter(|_| is_tool && words.iter().any(|word| word == "--create"))
        else {
            continue;
        };
        if name.contains('$') {
            assumed.push(format!("no topic `{name}`, because only the script knows its name"));
            continue;
        }
        let number = |name: &str| option(&words, name)?.parse().ok();
        let mut topic = declared_topic(name, number("--partitions"), number("--replication-factor"));
        let configs = options(&words, &["--config"]);
        add_configs(&mut topic, configs.into_iter().filter_map(|pair| pair.split_once('=')));
        topics.push(topic);
    }
    topics
}

/// Returns the topics in `KAFKA_CREATE_TOPICS`, such as `orders:3:2:compact,events:1:1`.
pub(super) fn listed_topics(list: &str) -> Vec<Topic> {
    let mut topics = Vec::new();
    for item in list.split([',', '\n', ' ']).filter(|item| !item.is_empty()) {
        let mut parts = item.split(':');
        let name = parts.next().unwrap_or_default();
        let mut number = || parts.next().and_then(|number| number.parse().ok());
        let mut topic = declared_topic(name, number(), number());
        add_configs(&mut topic, parts.next().map(|policy| ("cleanup.policy", policy)));
        topics.push(topic);
    }
    topics
}

/// Returns a topic whose partitions the cluster places.
pub(super) fn declared_topic(name: &str, partitions: Option<u32>, replication: Option<u32>) -> Topic {
    let mut topic = Topic::new(name, Vec::<[u32; 0]>::new());
    (topic.assignment, topic.partitions, topic.replication) = (None, partitions, replication);
    topic
}

/// Adds settings of a topic. `Gate::close` removes those that are not modelled.
pub(super) fn add_configs<'c>(topic: &mut Topic, configs: impl IntoIterator<Item = (&'c str, &'c str)>) {
    for (name, value) in configs {
        let format = topic_setting(name).and_then(|setting| known_format(setting, value));
        // Kafka: ConfigDef.parseType ignores the case of a boolean.
        let flag = ["true", "false"]
            .into_iter()
            .find(|flag| flag.eq_ignore_ascii_case(value));
        let value = ConfigValue::of_text(format.or(flag).unwrap_or(value));
        topic.config.insert(name.to_owned(), value);
    }
}
