//! The tools that write records: `kafka-console-producer` and `kafka-verifiable-producer`.

use models::message::producing::Then;
use sim_core::{Instant, Span};
use sim_tools::command::tools::clients::{ConsoleProducer, VerifiableProducer};
use sim_tools::command::{ProduceResult, Words};
use sim_tools::tools::records::{not_sent, produce_exception, unknown_topic};
use sim_tools::tools::verifiable::{Events, Record};
use sim_tools::tools::{ToolOutput, TopicPartition};

use super::driver::{Goal, Guide};
use super::sending::{KeyAndValue, Producing, behind};
use super::{Cluster, NotModelled};

/// The number of full batches of the default size in `buffer.memory`.
const BATCHES_BUFFERED: usize = 2_048;
/// The bytes of a typical line in a batch.
const LINE_BYTES: usize = 64;

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Creates a topic because a client asks for it (`auto.create.topics.enable`). Returns the warning of the client, or none if
    /// the topic exists or no broker responds.
    pub fn create_for_client(&mut self, client: &str, topic: &str) -> Option<String> {
        if self.has_topic(topic) || self.given.of_file("auto.create.topics.enable") == Some("false") {
            return None;
        }
        let command = Words::new("kafka-topics", ["--create", "--topic", topic])
            .try_into()
            .ok()?;
        let created = self.response(&command);
        let is_created = created.is_ok_and(|output| output.is_some_and(|output| output.exit_code == 0));
        is_created.then(|| unknown_topic(self.edition, client, topic))
    }

    /// `kafka-console-producer`: prints only errors. Kafka: `ConsoleProducer.ConsoleProducerOptions`.
    pub(super) fn console_producer<'l>(
        &mut self,
        flags: &ConsoleProducer,
        lines: impl Iterator<Item = &'l str>,
    ) -> Result<ToolOutput, NotModelled> {
        let records = read_records(flags, lines).map_err(NotModelled)?;
        let warning = self.create_for_client("Producer clientId=console-producer", &flags.topic);
        let mut output = ToolOutput::default().after(warning);
        if records.is_empty() {
            return Ok(output);
        }
        let defaults = [
            ("acks", if self.version() < (3, 2) { "1" } else { "all" }),
            ("retries", "3"),
            ("linger.ms", "1000"),
            ("request.timeout.ms", "1500"),
        ];
        let producer = self.open_producer((&flags.topic, None), &behind(&defaults, &flags.properties()))?;
        let buffered = BATCHES_BUFFERED * (producer.settings.batch_bytes as usize / LINE_BYTES).max(1);
        let parts = records.chunks(if flags.sync { 1 } else { buffered });
        for (left, part) in (0..parts.len()).rev().zip(parts) {
            let then = if left == 0 && !flags.sync {
                Then::Close
            } else {
                Then::Wait
            };
            let sent = self.send_with(&producer, (None, part), then);
            let count = self.partition_count(&flags.topic).max(1);
            for (record, result) in part.iter().zip(self.results(&sent)) {
                let name = TopicPartition::new(&flags.topic, producer.hash(record).unwrap_or(0) % count);
                let exception = produce_exception(&result, &name);
                output
                    .stderr
                    .extend(exception.iter().flat_map(|own| not_sent(producer.topic, record, own)));
            }
        }
        if flags.sync {
            self.send_with(&producer, (None, &[]), Then::Close);
        }
        Ok(output)
    }

    /// `kafka-verifiable-producer`: sends at its rate without waiting, and prints each result when it arrives. Times are virtual.
    pub(super) fn verifiable_producer(&mut self, flags: &VerifiableProducer) -> Result<ToolOutput, NotModelled> {
        let warning = self.create_for_client("Producer clientId=producer-1", &flags.topic);
        let properties = behind(&[("acks", "all"), ("retries", "0")], &flags.properties());
        let producer = self.open_producer((&flags.topic, None), &properties)?;
        let (begin, mut events) = (self.now(), Events::default());
        events.add(milliseconds(begin), "startup_complete");
        let prefix = flags
            .value_prefix
            .map(|prefix| format!("{prefix}."))
            .unwrap_or_default();
        let key = |number: u32| flags.repeating_keys.map(|keys| (number % keys.max(1)).to_string());
        let record = |number| (key(number), Some(format!("{prefix}{number}")));
        let records: Vec<KeyAndValue> = (0..flags.max_messages).map(record).collect();
        let rate = u64::try_from(flags.throughput).ok().filter(|rate| *rate > 0);
        let mut tickets = Vec::new();
        for (number, part) in (0..).zip(records.chunks(rate.map_or(usize::MAX, |_| 1))) {
            self.run(
                begin + Span::from_us(rate.map_or(0, |rate| number * 1_000_000 / rate)),
                &Goal::Time,
            );
            tickets.extend(self.send_with(&producer, (None, part), Then::Wait).tickets);
        }
        let sent = Producing {
            tickets,
            ..self.send_with(&producer, (None, &[]), Then::Close)
        };
        let results = self.results(&sent);
        let time = |at: &usize| self.clients.answered_at(sent.tickets[*at]).unwrap_or(begin);
        let mut order: Vec<usize> = (0..records.len()).collect();
        order.sort_by_key(time);
        for at in order {
            let name = TopicPartition::new(&flags.topic, 0);
            let (class, message) = produce_exception(&results[at], &name).unwrap_or_default();
            let (key, value) = (records[at].0.as_deref(), records[at].1.as_deref().unwrap_or_default());
            events.sent(
                milliseconds(time(&at)),
                &Record { key, value },
                &flags.topic,
                &results[at],
                (&class, &message),
            );
        }
        events.add(milliseconds(self.now()), "shutdown_complete");
        let acked = results.iter().filter(|result| matches!(result, ProduceResult::At(..)));
        let took = self.now().saturating_since(begin).as_us();
        events.summary(
            milliseconds(self.now()),
            (flags.max_messages, acked.count() as u32),
            took,
        );
        Ok(events.output().after(warning))
    }
}

/// Returns the timestamp of an event of a verifiable client.
pub(super) fn milliseconds(time: Instant) -> u64 {
    time.as_us() / 1_000
}

/// Converts lines to records. Kafka: `LineMessageReader`.
fn read_records<'l>(flags: &ConsoleProducer, lines: impl Iterator<Item = &'l str>) -> Result<Vec<KeyAndValue>, String> {
    let (mut has_key, mut is_lenient, mut separator, mut null) = (false, false, "\t", None);
    for (name, value) in flags.reader() {
        match name.as_str() {
            "parse.key" => has_key = value.eq_ignore_ascii_case("true"),
            "ignore.error" => is_lenient = value.eq_ignore_ascii_case("true"),
            "key.separator" => separator = value,
            "null.marker" => null = Some(value.as_str()),
            _ => {
                let known = "parse.key, key.separator, null.marker and ignore.error are";
                return Err(format!(
                    "kafka-console-producer --property {name} is not modelled: {known}"
                ));
            }
        }
    }
    let text = |text: &str| (Some(text) != null).then(|| text.to_owned());
    let record = |(line, number): (&str, u32)| match line.split_once(separator).filter(|_| has_key) {
        Some((key, value)) => Ok((text(key), text(value))),
        None if has_key && !is_lenient => Err(format!("No key separator found on line number {number}: '{line}'")),
        None => Ok((None, text(line))),
    };
    lines
        .zip(1..)
        .filter(|(line, _)| !line.is_empty())
        .map(record)
        .collect()
}
