//! The flags of the performance tests for producers and consumers.

use clap::Args;
use sim_core::Span;

use super::admin::one_of;
use super::clients::{ClientProperties, RECORDS_MAX};
use super::flags::FILE;
use super::values::{self, Properties};
use crate::command::Words;

/// Maximum bytes of all records of a test. The cluster keeps them in memory.
const BYTES_MAX: u64 = 32_000_000;
/// Maximum virtual seconds in which a test sends.
const SECONDS_MAX: u64 = 3_600;
/// Maximum number of moments at which a test sends. A longer test sends several records at once.
const SENDS_MAX: u64 = 2_000;

/// `kafka-producer-perf-test`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
#[command(group = one_of("payload", ["record_size", "payload_file", "payload_monotonic"]))]
pub struct ProducerPerfTest {
    /// The topic. It is created if it does not exist.
    #[arg(long)]
    pub topic: String,
    /// The number of records.
    #[arg(long, value_parser = clap::value_parser!(u64).range(1..))]
    pub num_records: u64,
    /// The bytes of each value.
    #[arg(long, value_parser = clap::value_parser!(u64).range(1..=BYTES_MAX))]
    record_size: Option<u64>,
    /// A file whose lines are the values, in turn.
    #[arg(long, value_name = FILE, value_parser = payloads)]
    payload_file: Option<values::List<String>>,
    /// The values are the numbers from 0.
    #[arg(long)]
    payload_monotonic: bool,
    /// Records per second. A negative number is no limit.
    #[arg(long, value_parser = Rate::parse)]
    throughput: Rate,
    /// Properties of the producer, each as name=value.
    #[arg(long, num_args = 1.., value_parser = values::setting, visible_alias = "command-property")]
    producer_props: Vec<(String, String)>,
    /// Properties of the producer in a file.
    #[arg(long, value_name = FILE, value_parser = values::properties, visible_alias = "producer.config")]
    command_config: Option<Properties>,
}

/// Records in 1,000 seconds, or `None` for no limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Rate(Option<u64>);

impl Rate {
    fn parse(text: &str) -> Result<Self, String> {
        let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
        match format!("{whole}{fraction:0<3.3}").parse::<i64>() {
            Ok(0) | Err(_) => Err(format!("`{text}` is not a number of records per second, or -1")),
            Ok(rate) => Ok(Self(u64::try_from(rate).ok())),
        }
    }
}

fn payloads(text: &str) -> Result<values::List<String>, String> {
    let lines: Vec<String> = text.lines().map(str::to_owned).collect();
    if lines.is_empty() {
        Err("the file is empty".to_owned())
    } else {
        Ok(lines)
    }
}

impl ProducerPerfTest {
    /// Returns the properties of the producer.
    pub fn properties(&self) -> Properties {
        let all = self.command_config.iter().flatten().chain(&self.producer_props);
        all.filter(|(name, _)| name != "bootstrap.servers").cloned().collect()
    }

    /// Returns the number of records that a simulation sends.
    pub fn count(&self) -> u64 {
        let in_time = self.throughput.0.map(|rate| rate.saturating_mul(SECONDS_MAX) / 1_000);
        let fitting = (BYTES_MAX / self.value_bytes_max()).min(RECORDS_MAX);
        self.num_records.min(fitting).min(in_time.unwrap_or(u64::MAX)).max(1)
    }

    /// Returns the number of records of a console producer that cost as much memory.
    pub fn weight(&self) -> u64 {
        self.count()
            .max(self.count() * self.value_bytes_max() * RECORDS_MAX / BYTES_MAX)
    }

    fn value_bytes_max(&self) -> u64 {
        let longest = self.payload_file.iter().flatten().map(|line| line.len() as u64).max();
        self.record_size.or(longest).unwrap_or(1).max(1)
    }

    /// Returns the note about a test with fewer records than its flag has.
    pub fn shortened(&self) -> Option<String> {
        let (count, wanted) = (self.count(), self.num_records);
        let limits = format!(
            "{RECORDS_MAX} records, {} MB and {SECONDS_MAX} s",
            BYTES_MAX / 1_000_000
        );
        (count < wanted)
            .then(|| format!("the test sends {count} of its {wanted} records: the limits here are {limits}"))
    }

    /// Returns the number of records that are sent at once.
    pub fn burst(&self) -> u64 {
        match self.throughput.0 {
            Some(_) => self.count().div_ceil(SENDS_MAX),
            None => self.count(),
        }
    }

    /// Returns the time from the start until the test may continue behind so many records. Kafka: `ThroughputThrottler`.
    pub fn due_after(&self, sent: u64) -> Span {
        Span::from_us(self.throughput.0.map_or(0, |rate| sent * 1_000_000_000 / rate))
    }

    /// Returns the value of a record.
    ///
    /// Differs from Kafka: the values of `kafka-producer-perf-test` have the same letters in every run, so that runs
    /// can be repeated.
    pub fn value(&self, number: u64) -> String {
        let mut state = number;
        let letter = |_| {
            state = state
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1_442_695_040_888_963_407);
            char::from(b'A' + ((state >> 33) % 26) as u8)
        };
        match (self.record_size, &self.payload_file) {
            (Some(size), _) => (0..size).map(letter).collect(),
            (None, Some(lines)) => lines[number as usize % lines.len()].clone(),
            (None, None) => number.to_string(),
        }
    }
}

/// `kafka-consumer-perf-test`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
pub struct ConsumerPerfTest {
    /// The topic.
    #[arg(long)]
    topic: String,
    /// Ends after this number of records.
    #[arg(long, visible_alias = "messages")]
    pub num_records: u32,
    /// Ends after so many milliseconds without a record.
    #[arg(long, default_value_t = 10_000, value_parser = clap::value_parser!(u64).range(..=600_000))]
    pub timeout: u64,
    /// The value of group.id. Default: a new group.
    #[arg(long)]
    group: Option<String>,
    /// Begins behind the last record, unless the group has committed an offset.
    #[arg(long)]
    from_latest: bool,
    /// Leaves out the names of the columns.
    #[arg(long)]
    pub hide_header: bool,
    #[command(flatten)]
    client: ClientProperties,
}

impl ConsumerPerfTest {
    /// Returns the call of a console consumer that reads the same records. `number` ends the name of a new group.
    pub fn as_console_consumer(&self, number: i64) -> Words {
        let group = self.group.clone().unwrap_or_else(|| format!("perf-consumer-{number}"));
        let mut words = Words::new(
            "kafka-console-consumer",
            (!self.from_latest).then_some("--from-beginning"),
        )
        .with("--topic", &self.topic)
        .with("--max-messages", self.num_records)
        .with("--timeout-ms", self.timeout);
        let own = [("client.id", "perf-consumer-client".to_owned()), ("group.id", group)];
        let own = own.map(|(name, value)| (name.to_owned(), value));
        for (name, value) in own.into_iter().chain(self.client.with(&[])) {
            words = words.with("--command-property", format!("{name}={value}"));
        }
        words
    }
}
