//! The flags of `kcat`, the command-line client of librdkafka.

use clap::{ArgGroup, Args};

use super::admin::Position;
use super::values::{self, Properties};
use crate::command::{Context, Input, Words};
use crate::ids::TopicPartition;
use crate::tools::kcat::Template;

/// `kcat`, formerly `kafkacat`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
#[command(group = ArgGroup::new("mode").args(["list", "query", "produce", "consume"]))]
pub struct Kcat {
    /// Lists the brokers and the partitions.
    #[arg(short = 'L')]
    list: bool,
    /// Prints the offset for each `-t TOPIC:PARTITION:TIME`.
    #[arg(short = 'Q')]
    query: bool,
    /// Writes the lines of the input. It is the default in a pipe.
    #[arg(short = 'P')]
    produce: bool,
    /// Prints the records of a topic.
    #[arg(short = 'C')]
    consume: bool,
    /// Reads the topics behind the flags as a member of this group.
    #[arg(short = 'G', conflicts_with_all = ["list", "query", "produce"])]
    pub group: Option<String>,
    /// The addresses of brokers.
    #[arg(short = 'b')]
    pub(super) brokers: Option<String>,
    /// The topic.
    #[arg(short = 't')]
    topic: Vec<String>,
    /// The partition. Default: all, or that of the partitioner.
    #[arg(short = 'p')]
    partition: Option<i32>,
    /// A property of librdkafka, as name=value.
    #[arg(short = 'X', value_parser = values::setting)]
    property: Vec<(String, String)>,
    /// The text between a key and its value.
    #[arg(short = 'K', allow_hyphen_values = true)]
    key_separator: Option<String>,
    /// The key of all written records.
    #[arg(short = 'k')]
    key: Option<String>,
    /// The text between records.
    #[arg(short = 'D', default_value = r"\n")]
    separator: String,
    /// Writes each line of a file as a record, and not the whole file.
    #[arg(short = 'l')]
    by_line: bool,
    /// An empty key or value is null, and null is printed as NULL.
    #[arg(short = 'Z')]
    has_nulls: bool,
    /// The first offset: beginning, end, a number, -N for the last N, or s@TIME.
    #[arg(short = 'o', value_parser = Start::parse)]
    start: Option<Start>,
    /// Ends at the end of the partitions.
    #[arg(short = 'e')]
    pub ends: bool,
    /// Ends after this number of records.
    #[arg(short = 'c')]
    pub count: Option<i64>,
    /// The form of a record, with %t, %p, %o, %k, %K, %s, %S, %T and %h.
    #[arg(short = 'f', allow_hyphen_values = true)]
    format: Option<String>,
    /// Prints JSON.
    #[arg(short = 'J')]
    pub is_json: bool,
    /// Prints no remarks.
    #[arg(short = 'q')]
    pub is_quiet: bool,
    /// Prints each record at once, which is the default here.
    #[arg(short = 'u')]
    is_unbuffered: bool,
    /// The files of a producer, or the topics of a group.
    names: Vec<String>,
}

/// The work of a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    List,
    Query,
    Produce,
    Consume,
}

/// The value of `-o`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Start {
    At(Position),
    Offset(u32),
    /// This number of records before the end.
    Last(u32),
}

impl Start {
    fn parse(text: &str) -> Result<Self, String> {
        let start = match (text, text.strip_prefix("s@"), text.strip_prefix('-')) {
            ("beginning", ..) => Ok(Self::At(Position::Start)),
            ("end", ..) => Ok(Self::At(Position::End)),
            (_, Some(time), _) => time.parse().map(Position::Time).map(Self::At),
            (_, _, Some(count)) => count.parse().map(Self::Last),
            _ => text.parse().map(Self::Offset),
        };
        start.map_err(|_| format!("`{text}` is not modelled: beginning, end, an offset, -N and s@TIME are"))
    }
}

fn unescaped(text: &str) -> String {
    text.replace(r"\n", "\n").replace(r"\t", "\t").replace(r"\r", "\r")
}

impl Kcat {
    /// Returns the work of the call. `has_input` decides it if no flag does.
    pub fn mode(&self, has_input: bool) -> Mode {
        match self {
            Self { list: true, .. } => Mode::List,
            Self { query: true, .. } => Mode::Query,
            Self { produce: true, .. } => Mode::Produce,
            _ if has_input && !self.consume && self.group.is_none() => Mode::Produce,
            _ => Mode::Consume,
        }
    }

    /// Returns true if a producer gets its records from the standard input.
    pub fn reads_input(&self) -> bool {
        self.mode(true) == Mode::Produce && self.names.is_empty()
    }

    /// Checks the flags, and adds the files of a producer to the inputs.
    pub(super) fn locate(&self, words: &mut Words, context: &Context<'_>) -> Result<(), String> {
        if !self.list && self.topics().is_empty() {
            return Err("kcat needs a topic: `-t TOPIC`".to_owned());
        }
        let texts = [self.group.as_ref(), self.key_separator.as_ref(), Some(&self.separator)];
        if texts.into_iter().flatten().any(String::is_empty) {
            return Err("kcat needs a text behind -G, -K and -D".to_owned());
        }
        if self.query {
            self.queries()?;
        }
        if self.group.is_some() && !matches!(self.start, None | Some(Start::At(Position::Start | Position::End))) {
            return Err("kcat -G is modelled with `-o beginning` and `-o end`".to_owned());
        }
        if let Some(name) = self.names.first().filter(|_| !self.produce && self.group.is_none()) {
            return Err(format!(
                "kcat takes `{name}` only as a file behind -P, or as a topic behind -G"
            ));
        }
        for name in self.names.iter().filter(|_| self.produce) {
            if words.file(name).is_none() {
                let (name, content) = (name.clone(), (context.read_file)(name)?);
                words.inputs.push(Input::File { name, content });
            }
        }
        Ok(())
    }

    /// Returns the last `-t`, or the topics of a group.
    pub fn topics(&self) -> Vec<String> {
        if self.group.is_some() && !self.names.is_empty() {
            self.names.clone()
        } else {
            self.topic.last().cloned().into_iter().collect()
        }
    }

    pub fn partition(&self) -> Option<u32> {
        u32::try_from(self.partition?).ok()
    }

    /// Returns the properties of the client.
    pub fn properties(&self) -> Properties {
        let from_start = self.group.is_some() && self.start == Some(Start::At(Position::Start));
        let own = [("library", "librdkafka"), ("auto.offset.reset", "earliest")].into_iter();
        let own = own
            .take(1 + usize::from(from_start))
            .map(|(name, value)| (name.to_owned(), value.to_owned()));
        let given = self.property.iter().map(|(name, value)| {
            let is_of_topic = !name.starts_with("topic.metadata.");
            let name = name.strip_prefix("topic.").filter(|_| is_of_topic).unwrap_or(name);
            (name.replace("request.required.acks", "acks"), value.clone())
        });
        own.chain(given).collect()
    }

    /// Returns the keys and the values that a producer writes.
    pub fn records(&self, words: &Words) -> Vec<(Option<String>, Option<String>)> {
        let files = self.names.iter().filter_map(|name| words.file(name));
        if !self.by_line && !self.names.is_empty() {
            return files.map(|text| (self.key.clone(), Some(text.to_owned()))).collect();
        }
        let input: String = words.lines().flat_map(|line| [line, "\n"]).chain(files).collect();
        let key_separator = self.key_separator.as_deref().map(unescaped);
        let text = |text: &str| (!text.is_empty() || !self.has_nulls).then(|| text.to_owned());
        let record = |line: &str| match key_separator.as_deref().and_then(|mark| line.split_once(mark)) {
            Some((key, value)) => (text(key), text(value)),
            None => (self.key.clone(), text(line)),
        };
        let separator = unescaped(&self.separator);
        let most = self.count.and_then(|count| usize::try_from(count).ok());
        let lines = input.split(&separator).filter(|line| !line.is_empty());
        lines.take(most.unwrap_or(usize::MAX)).map(record).collect()
    }

    /// Returns the first offset to read in a partition with these offsets. One out of range is reset to the end.
    pub fn first_offset(&self, offset_at: impl Fn(Position) -> Option<i64>) -> i64 {
        let [start, end] = [Position::Start, Position::End].map(|edge| offset_at(edge).unwrap_or(0));
        match self.start {
            None => start,
            Some(Start::At(position)) => offset_at(position).unwrap_or(end),
            Some(Start::Offset(offset)) if (start..=end).contains(&offset.into()) => offset.into(),
            Some(Start::Offset(_)) => end,
            Some(Start::Last(count)) => (end - i64::from(count)).max(start),
        }
    }

    /// Returns true if a consumer without a group is only for the records that are written later.
    pub fn waits_for_records(&self) -> bool {
        !self.ends && self.start == Some(Start::At(Position::End))
    }

    /// Returns the form in which a consumer prints records.
    ///
    /// # Errors
    /// If the format is not modelled.
    pub fn template(&self) -> Result<Template, String> {
        let key = self
            .key_separator
            .as_ref()
            .map(|mark| format!("%k{}", mark.replace('%', "%%")));
        let plain = format!("{}%s{}", key.unwrap_or_default(), self.separator.replace('%', "%%"));
        let format = unescaped(self.format.as_ref().unwrap_or(&plain));
        Template::new((!self.is_json).then_some(&format), self.has_nulls)
    }

    /// Returns the partitions and the times of `-Q`.
    ///
    /// # Errors
    /// If one has another form.
    pub fn queries(&self) -> Result<Vec<(TopicPartition, Position)>, String> {
        let query = |text: &str| {
            let (name, time) = text.rsplit_once(':')?;
            let (topic, partition) = name.split_once(':')?;
            Some((
                TopicPartition::new(topic, partition.parse::<u32>().ok()?),
                Position::parse(time).ok()?,
            ))
        };
        let refusal = |text: &String| format!("kcat -Q needs `-t TOPIC:PARTITION:TIME`, not `{text}`");
        self.topic
            .iter()
            .map(|text| query(text).ok_or_else(|| refusal(text)))
            .collect()
    }
}
