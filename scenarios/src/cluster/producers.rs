//! The tools that write records: `kafka-console-producer` and `kafka-verifiable-producer`.

use std::collections::BTreeMap;

use models::replication::segments::{BATCH_BYTES, record_bytes};
use sim_core::{Instant, Span};

use super::driver::{Goal, Guide};
use super::sending::{KeyAndValue, Producer};
use super::{Cluster, NotModelled};
use crate::command::tools::clients::{ConsoleProducer, VerifiableProducer};
use crate::command::{ProduceResult, Words};
use crate::tools::records::{not_sent, produce_exception, unknown_topic};
use crate::tools::verifiable::{Events, Record};
use crate::tools::{ToolOutput, TopicPartition};

/// `--message-send-max-retries` of `kafka-console-producer`.
const CONSOLE_RETRIES: u8 = 3;

/// Records that are sent together.
#[derive(Default)]
struct Batch {
    records: Vec<KeyAndValue>,
    bytes: u64,
}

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

    /// `kafka-console-producer`: a full batch is sent before the next one begins. The tool prints only errors.
    pub(super) fn console_producer<'l>(
        &mut self,
        flags: &ConsoleProducer,
        lines: impl Iterator<Item = &'l str>,
    ) -> Result<ToolOutput, NotModelled> {
        let records = read_records(flags, lines).map_err(NotModelled)?;
        let warning = self.create_for_client("Producer clientId=console-producer", &flags.topic);
        let properties = self.with_console_defaults(&flags.properties());
        let mut producer = self.configured((&flags.topic, None), CONSOLE_RETRIES, &properties)?;
        let mut output = ToolOutput::default().after(warning);
        let mut open: BTreeMap<u32, Batch> = BTreeMap::new();
        for record in records {
            let partition = producer.partition(&record, 0);
            let batch = open.entry(partition).or_default();
            let bytes = record_bytes(batch.records.len() as i64, record.0.as_deref(), record.1.as_deref());
            if !batch.records.is_empty() && (flags.sync || BATCH_BYTES + batch.bytes + bytes > producer.batch_size) {
                let full = std::mem::take(batch);
                self.send_batch(&producer, partition, &full.records, &mut output)?;
            }
            batch.bytes += bytes;
            batch.records.push(record);
        }
        for (partition, batch) in open {
            self.send_batch(&producer, partition, &batch.records, &mut output)?;
        }
        Ok(output)
    }

    /// Sends a batch. Divides it if the broker refuses it because of its size. Adds an error for each record that is not written.
    fn send_batch(
        &mut self,
        producer: &Producer<'_>,
        partition: u32,
        records: &[KeyAndValue],
        output: &mut ToolOutput,
    ) -> Result<(), NotModelled> {
        let result = self.send_and_wait(producer, partition, records)?;
        if matches!(&result, ProduceResult::Error(code) if code == "MESSAGE_TOO_LARGE") && records.len() > 1 {
            let (first, second) = records.split_at(records.len() / 2);
            self.send_batch(producer, partition, first, output)?;
            return self.send_batch(producer, partition, second, output);
        }
        if let Some(exception) = produce_exception(&result, &TopicPartition::new(producer.topic, partition)) {
            let errors = records
                .iter()
                .flat_map(|record| not_sent(producer.topic, record, &exception));
            output.stderr.extend(errors);
        }
        Ok(())
    }

    /// `kafka-verifiable-producer`: sends each record once, in a batch of its own. Times are virtual.
    pub(super) fn verifiable_producer(&mut self, flags: &VerifiableProducer) -> Result<ToolOutput, NotModelled> {
        let warning = self.create_for_client("Producer clientId=producer-1", &flags.topic);
        let mut producer = self.configured((&flags.topic, None), 0, &flags.properties())?;
        let (begin, mut events, mut acked) = (self.now(), Events::default(), 0);
        events.add(milliseconds(begin), "startup_complete");
        for number in 0..flags.max_messages {
            if let Ok(rate @ 1..) = u64::try_from(flags.throughput) {
                self.run(begin + Span::from_us(u64::from(number) * 1_000_000 / rate), &Goal::Time);
            }
            let prefix = flags.value_prefix.map(|prefix| format!("{prefix}."));
            let value = format!("{}{number}", prefix.unwrap_or_default());
            let key = flags.repeating_keys.map(|keys| (number % keys.max(1)).to_string());
            let batch = [(key.clone(), Some(value.clone()))];
            let name = TopicPartition::new(&flags.topic, producer.partition(&batch[0], BATCH_BYTES));
            let result = self.send_and_wait(&producer, name.partition.0, &batch)?;
            acked += u32::from(matches!(result, ProduceResult::At(..)));
            let (class, message) = produce_exception(&result, &name).unwrap_or_default();
            let record = Record {
                key: key.as_deref(),
                value: &value,
            };
            events.sent(
                milliseconds(self.now()),
                &record,
                &name.topic,
                &result,
                (&class, &message),
            );
        }
        events.add(milliseconds(self.now()), "shutdown_complete");
        let took = self.now().saturating_since(begin).as_us();
        events.summary(milliseconds(self.now()), (flags.max_messages, acked), took);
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
