//! Parses the actions of clients in a recording (`>`) into the commands that people type.

use sim_tools::command::client::{ClientCommand, Produce};
use sim_tools::command::tools::values::setting;
use sim_tools::command::{Command, ProduceResult, Words};
use sim_tools::ids::TopicPartition;

use super::value::{expand, quoted};

/// `batch.size` of librdkafka.
const BATCH_BYTES: u32 = 1_000_000;
/// The maximum number of records in one line.
const RECORDS_MAX: u32 = 1_000_000;
/// The properties of a member without `library=java`.
const LIBRDKAFKA: [&str; 4] = [
    "library=librdkafka",
    "auto.offset.reset=earliest",
    "session.timeout.ms=6000",
    "heartbeat.interval.ms=1000",
];

/// An action of a client, with its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientRun {
    /// Its name in reports, such as `t-0 produce`.
    pub name: String,
    /// The commands that do the same. The result is that of the last one.
    pub commands: Vec<Command>,
    /// The result, or one text for each record that a consumer has read. Long values are shortened.
    pub result: Vec<String>,
    /// The part of the action that the line shows.
    pub part: Part,
}

/// The part of an action that a line shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The request and its response.
    Whole,
    /// The request. The experiment continues before the response arrives.
    Sent,
    /// The response to an earlier line with the same command.
    Answered,
}

impl ClientRun {
    fn new(name: impl Into<String>, commands: Vec<Command>, result: impl IntoIterator<Item = String>) -> Self {
        Self {
            name: name.into(),
            commands,
            result: result.into_iter().collect(),
            part: Part::Whole,
        }
    }

    fn of(produce: Produce, result: Option<String>) -> Self {
        let name = format!("{} produce", produce.target());
        Self::new(name, vec![Command::Client(ClientCommand::Produce(produce))], result)
    }

    /// Makes the producer of this action a Java client, which keeps its metadata and has Kafka's defaults. Other settings mean
    /// another client.
    pub(super) fn use_java(&mut self) {
        if let [Command::Client(ClientCommand::Produce(produce))] = &mut self.commands[..] {
            // These are the timeouts of the recorder's librdkafka clients.
            produce.properties.drain(1..3);
            let settings = produce
                .properties
                .iter()
                .map(|(name, value)| format!(" {name}={value}"));
            produce.client = Some(format!("java{}", settings.collect::<String>()));
            let idempotence = ("enable.idempotence".to_owned(), "default".to_owned());
            produce.properties.insert(0, idempotence);
        }
        if let [Command::Client(ClientCommand::Transact(_, _, properties))] = &mut self.commands[..] {
            properties.retain(|(name, _)| name != "max.block.ms");
        }
    }

    /// Returns the first command, if it belongs to a producer or a consumer.
    pub fn action(&self) -> Option<&ClientCommand> {
        match self.commands.first()? {
            Command::Client(command) => Some(command),
            _ => None,
        }
    }
}

/// Parses the text after `> `. The error describes the part that cannot be parsed.
pub(super) fn parse(text: &str) -> Result<ClientRun, String> {
    let (what, answer) = text.rsplit_once(" -> ").unzip();
    let (what, answer) = (what.unwrap_or(text), answer.map(str::to_owned));
    let words: Vec<&str> = what.split(' ').collect();
    let found = match text.split_once(' ') {
        Some(("produce", rest)) => many(&words, answer).or_else(|| produce(rest)),
        Some(("consume", rest)) => consume(rest),
        _ => {
            let named = order(what).or_else(|| member(&words)).or_else(|| transaction(&words));
            named.and_then(|(name, lines)| {
                let commands: Result<_, _> = lines.into_iter().map(Command::try_from).collect();
                Some(ClientRun::new(name, commands.ok()?, answer))
            })
        }
    };
    found.ok_or_else(|| format!("`{text}` is not an act of a client"))
}

/// Returns a producer with `acks=...`, and with these timeouts of a delivery and of a request in seconds.
fn producer(target: &str, acks: &str, (delivery, request): (u64, u64)) -> Option<Produce> {
    let acks = acks
        .strip_prefix("acks=")
        .filter(|acks| ["all", "1", "0"].contains(acks))?;
    let properties = [
        ("acks", acks.to_owned()),
        ("delivery.timeout.ms", delivery.checked_mul(1_000)?.to_string()),
        ("request.timeout.ms", (request.min(delivery) * 1_000).to_string()),
    ];
    Some(Produce {
        properties: properties.map(|(name, value)| (name.to_owned(), value)).into(),
        ..Produce::to(target)
    })
}

/// Reads `produce acks=all t-0: 3000 records of 10000 bytes`. The values are the numbers of the records.
fn many(words: &[&str], answer: Option<String>) -> Option<ClientRun> {
    let [_, acks, partition, records, "records", "of", bytes, "bytes"] = words else {
        return None;
    };
    let records = records.parse().ok().filter(|count| *count <= RECORDS_MAX)?;
    let produce = Produce {
        values: (0..records).map(|number| Some(format!("{number:08}"))).collect(),
        client: Some("many records".to_owned()),
        batches_of: Some(
            (BATCH_BYTES / bytes.parse::<u32>().ok()?.max(1))
                .saturating_sub(1)
                .max(1),
        ),
        ..producer(partition.strip_suffix(':')?, acks, (60, 30))?
    };
    Some(ClientRun::of(produce, Some(answer?)))
}

/// Reads `acks=1 client=old timeout=6 retries=0 t-0 key=k 'value' -> 0@0`, or `: sent` and `: answered 0@1` behind the value.
fn produce(text: &str) -> Option<ClientRun> {
    let start = text.find(['\'', '"', '('])?;
    let (value, end) = match text[start..].strip_prefix("(null)") {
        Some(end) => (None, end),
        None => quoted(&text[start..]).map(|(value, end)| (Some(value), end))?,
    };
    let (part, answer) = match end.strip_prefix(": ") {
        Some("sent") => (Part::Sent, None),
        Some(end) => (Part::Answered, Some(result(end.strip_prefix("answered ")?)?)),
        None => (Part::Whole, Some(result(end.strip_prefix(" -> ")?)?)),
    };
    let words: Vec<&str> = text[..start].split_whitespace().collect();
    let (partition, acks) = (words.iter().find(|word| !word.contains('='))?, words.first()?);
    let is_known = |name: &str| ["acks", "client", "timeout", "retries", "key"].contains(&name) || name.contains('.');
    let mut names = words.iter().filter_map(|word| Some(word.split_once('=')?.0));
    names.all(is_known).then_some(())?;
    let timeout = value_of(&words, "timeout").map_or(Some(10), |seconds| seconds.parse().ok())?;
    let (client, timeouts) = match part {
        Part::Whole => (value_of(&words, "client").map(str::to_owned), (timeout, 5)),
        Part::Sent | Part::Answered => (Some(format!("background {}", value.as_ref()?)), (60, 30)),
    };
    let mut produce = Produce {
        key: value_of(&words, "key").map(str::to_owned),
        values: vec![value.as_deref().map(expand)],
        client,
        ..producer(partition, acks, timeouts)?
    };
    let retries = value_of(&words, "retries").map(|count| ("retries".to_owned(), count.to_owned()));
    let settings = words.iter().filter_map(|word| setting(word).ok());
    let settings = settings.filter(|(name, _)| name.contains('.'));
    produce.properties.extend(retries.into_iter().chain(settings));
    let run = ClientRun::of(produce, answer);
    Some(ClientRun { part, ..run })
}

/// Reads the result of a record. Some recordings have a list with one element, `['0@1']`.
fn result(text: &str) -> Option<String> {
    let listed = text.strip_prefix("['").and_then(|rest| rest.strip_suffix("']"));
    let result: ProduceResult = listed.unwrap_or(text).parse().ok()?;
    Some(result.to_string())
}

/// Reads `t-0 read_committed -> 0:a 1:two words 3:b`. A new record starts at a word with a higher offset and a colon.
fn consume(text: &str) -> Option<ClientRun> {
    let (what, got) = text.split_once(" -> ")?;
    let (mut records, mut last): (Vec<String>, i64) = (Vec::new(), -1);
    for word in got.split(' ') {
        let offset = word.split_once(':').and_then(|(offset, _)| offset.parse().ok());
        match offset.filter(|offset| *offset > last) {
            None if got != "(nothing)" => records.last_mut()?.extend([" ", word]),
            offset => {
                last = offset.unwrap_or(last);
                records.push(word.to_owned());
            }
        }
    }
    let command = Words::new(".consume", what.split(' ')).try_into().ok()?;
    let partition = what.split(' ').next()?;
    Some(ClientRun::new(format!("{partition} consume"), vec![command], records))
}

/// The name of an action, and the lines that do the same.
type Lines = (String, Vec<Words>);

/// Reads an admin request that the recorder sends itself, because Kafka's tools start too slowly.
///
/// Examples are `create t on 2, 1, 3 with min.insync.replicas=2`, `delete t`, `reassign t-0 to [1, 2, 3]` and
/// `elect the preferred leader of t-0`.
fn order(what: &str) -> Option<Lines> {
    let topics = |verb, topic| Words::new("kafka-topics", [verb, "--topic", topic]);
    let (name, words) = if let Some(name) = what.strip_prefix("elect the preferred leader of ") {
        let TopicPartition { topic, partition } = name.parse().ok()?;
        let words = Words::new(
            "kafka-leader-election",
            ["--election-type", "preferred", "--topic", &topic],
        );
        (format!("{name} elect"), words.with("--partition", partition))
    } else if let Some(rest) = what.strip_prefix("reassign ") {
        let (name, replicas) = rest.split_once(" to ")?;
        let TopicPartition { topic, partition } = name.parse().ok()?;
        let plan = format!(r#"{{"partitions":[{{"topic":"{topic}","partition":{partition},"replicas":{replicas}}}]}}"#);
        let words = Words::new("kafka-reassign-partitions", ["--execute", "--additional"]);
        (
            format!("{name} reassign"),
            words.with_file("--reassignment-json-file", "plan.json", plan),
        )
    } else if let Some(topic) = what.strip_prefix("delete ") {
        (format!("{topic} delete"), topics("--delete", topic))
    } else {
        let (topic, rest) = what.strip_prefix("create ")?.split_once(" on ")?;
        let (replicas, config) = rest.split_once(" with ")?;
        let words = topics("--create", topic).with("--replica-assignment", replicas.replace(", ", ":"));
        (format!("{topic} create"), words.with("--config", config))
    };
    Some((name, vec![words]))
}

/// Returns the value of `key=value` among the words of a line.
fn value_of<'w>(words: &[&'w str], key: &str) -> Option<&'w str> {
    words.iter().find_map(|word| word.strip_prefix(key)?.strip_prefix('='))
}

/// Reads `join c1 group=g assignor=range topics=t,u`, `leave c1`, `kill c1`, `pause c1` and `resume c1 records=3`.
fn member(words: &[&str]) -> Option<Lines> {
    let [verb, name, rest @ ..] = words else { return None };
    let poll = |count: Option<&str>| Words::new(".poll", [name, count.unwrap_or("all")]);
    let kill = |signal: &str| Words::new("kill", [signal, &format!("%{name}")]);
    let lines = match *verb {
        "join" => vec![join(name, rest)?, poll(value_of(rest, "records"))],
        "leave" => vec![kill("-TERM")],
        "kill" => vec![kill("-KILL")],
        "pause" => vec![poll(Some("0"))],
        "resume" => vec![poll(value_of(rest, "records"))],
        _ => return None,
    };
    Some(((*name).to_owned(), lines))
}

/// Converts the words of a new member. Those with a dot are properties of the client.
fn join(name: &str, words: &[&str]) -> Option<Words> {
    let value = |key| value_of(words, key);
    let mut line = Words::new(
        ".join",
        [name, value("topics")?, &format!("group.id={}", value("group")?)],
    );
    let is_property = |word: &&&str| word.split_once('=').is_some_and(|(name, _)| name.contains('.'));
    let of_library = LIBRDKAFKA.iter().filter(|_| value("library") != Some("java"));
    let commit: &[&str] = match value("commit") {
        Some("auto") => &[],
        Some("each") => &["commit=each"],
        _ => &["enable.auto.commit=false"],
    };
    let properties = of_library.chain(words.iter().filter(is_property)).chain(commit);
    line.args.extend(properties.map(|word| (*word).to_owned()));
    line.args
        .extend(match (value("protocol").unwrap_or("classic"), value("assignor")?) {
            ("consumer", assignor) => [
                "group.protocol=consumer".to_owned(),
                format!("group.remote.assignor={assignor}"),
            ],
            (protocol, list) => [
                format!("group.protocol={protocol}"),
                format!("partition.assignment.strategy={list}"),
            ],
        });
    Some(line)
}

/// Reads `A1 init transactional.id=a`, `A1 begin`, `A1 produce t-0 'a'`, `A1 offsets t-0:4 group=g`, `A1 commit` and `A1 abort`.
fn transaction(words: &[&str]) -> Option<Lines> {
    let [client, verb, rest @ ..] = words else { return None };
    let value = |key| value_of(rest, key);
    let line = |args: &[&str]| Words::new(".transaction", [*client].iter().chain(args).copied());
    let lines = match *verb {
        "init" => {
            let timeout = format!("{}ms", value("timeout").unwrap_or("60000"));
            let library = format!("library={}", value("library").unwrap_or("librdkafka"));
            vec![line(&[
                "init",
                value("transactional.id").unwrap_or(client),
                &timeout,
                &library,
            ])]
        }
        "begin" => vec![line(&["begin"])],
        "produce" => vec![line(&["write", rest.first()?, rest[1..].join(" ").trim_matches('\'')])],
        "offsets" => {
            let (group, offsets) = (value("group")?, rest.iter().filter_map(|word| word.rsplit_once(':')));
            let lines = offsets.map(|(place, offset)| line(&["offset", group, place, offset]));
            lines.collect()
        }
        "commit" | "abort" => vec![line(&[
            verb,
            &format!("max.block.ms={}", value("timeout").unwrap_or("10000")),
        ])],
        _ => return None,
    };
    (!lines.is_empty()).then(|| ((*client).to_owned(), lines))
}

#[cfg(test)]
mod tests {
    use super::*;

    const LINES: [&str; 20] = [
        "produce acks=1 client=old timeout=3 retries=0 z-0 key=k1 'd -> e' -> REQUEST_TIMED_OUT",
        "produce acks=all batch.size=400 plain 'a' -> 1@0",
        "produce acks=all t-0 (null) -> ['0@16']",
        "produce acks=all t-0: 3 records of 400000 bytes -> 2 acknowledged",
        "produce acks=all t-0 'b: c': sent",
        "produce acks=all t-0 'b: c': answered 0@1",
        "consume t-0 read_committed -> 0:hello 1:before failover 3:you ok? at 2:00",
        "consume t-0 -> (nothing)",
        "elect the preferred leader of t-0 -> ok",
        "reassign t-0 to [1, 2, 3] -> ok",
        "create t on 2, 1, 3 with min.insync.replicas=2",
        "join c1 group=g assignor=range topics=t,u library=java commit=each records=3",
        "leave c1",
        "A1 init transactional.id=a timeout=500",
        "A1 produce tx-0 'a zombie' -> _FENCED",
        "A1 offsets t-0:4 t-1:2 group=g -> ok",
        "A1 commit -> ok",
        "dance c2",
        "produce acks=all t-0 'a' -> whatever",
        "produce acks=all colour=red t-0 'a' -> 0@1",
    ];

    #[test]
    fn each_action_of_a_client_is_a_command_that_people_can_type() {
        let shown = LINES.map(|text| match parse(text) {
            Ok(run) => {
                let commands: Vec<String> = run.commands.iter().map(Command::to_string).collect();
                format!(
                    "{} ({:?}) {:?}\n  {}",
                    run.name,
                    run.part,
                    run.result,
                    commands.join("; ")
                )
            }
            Err(why) => why,
        });
        expect_test::expect![[r#"
            z-0 produce (Whole) ["REQUEST_TIMED_OUT"]
              .produce z-0 --key k1 --client old --with acks=1 --with delivery.timeout.ms=3000 --with request.timeout.ms=3000 --with retries=0 'd -> e'
            plain produce (Whole) ["1@0"]
              .produce plain --with acks=all --with delivery.timeout.ms=10000 --with request.timeout.ms=5000 --with batch.size=400 a
            t-0 produce (Whole) ["0@16"]
              .produce t-0 --with acks=all --with delivery.timeout.ms=10000 --with request.timeout.ms=5000 '(null)'
            t-0 produce (Whole) ["2 acknowledged"]
              .produce t-0 --client 'many records' --batches-of 1 --with acks=all --with delivery.timeout.ms=60000 --with request.timeout.ms=30000 00000000 00000001 00000002
            t-0 produce (Sent) []
              .produce t-0 --client 'background b: c' --with acks=all --with delivery.timeout.ms=60000 --with request.timeout.ms=30000 'b: c'
            t-0 produce (Answered) ["0@1"]
              .produce t-0 --client 'background b: c' --with acks=all --with delivery.timeout.ms=60000 --with request.timeout.ms=30000 'b: c'
            t-0 consume (Whole) ["0:hello", "1:before failover", "3:you ok? at 2:00"]
              .consume t-0 read_committed
            t-0 consume (Whole) ["(nothing)"]
              .consume t-0
            t-0 elect (Whole) ["ok"]
              kafka-leader-election --election-type preferred --topic t --partition 0
            t-0 reassign (Whole) ["ok"]
              kafka-reassign-partitions --execute --additional --reassignment-json-file plan.json
            plan.json: {"partitions":[{"topic":"t","partition":0,"replicas":[1, 2, 3]}]}
            t create (Whole) []
              kafka-topics --create --topic t --replica-assignment 2:1:3 --config min.insync.replicas=2
            c1 (Whole) []
              .join c1 t,u group.id=g commit=each group.protocol=classic partition.assignment.strategy=range; .poll c1 3
            c1 (Whole) []
              kill -TERM %c1
            A1 (Whole) []
              .transaction A1 init a 500ms library=librdkafka
            A1 (Whole) ["_FENCED"]
              .transaction A1 write tx-0 'a zombie'
            A1 (Whole) ["ok"]
              .transaction A1 offset g t-0 4; .transaction A1 offset g t-1 2
            A1 (Whole) ["ok"]
              .transaction A1 commit max.block.ms=10000
            `dance c2` is not an act of a client
            `produce acks=all t-0 'a' -> whatever` is not an act of a client
            `produce acks=all colour=red t-0 'a' -> 0@1` is not an act of a client"#]].assert_eq(&shown.join("\n"));
    }
}
