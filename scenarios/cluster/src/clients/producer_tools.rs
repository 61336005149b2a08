//! The tools that write records: `kafka-console-producer` and `kafka-verifiable-producer`.
//!
//! The console producer has 3 retries, a request timeout of 1.5 s and a linger of 1 s. It uses `acks=1` up to 3.1, and
//! is idempotent afterwards. While consumers run, a producer takes 0.6 seconds to close.

use models::message::producing::Then;
use sim_core::Span;
use sim_tools::command::ProduceResult;
use sim_tools::command::tools::clients::{ConsoleProducer, VerifiableProducer};
use sim_tools::ids::TopicPartition;
use sim_tools::tools::output::ToolOutput;
use sim_tools::tools::records::{not_sent, produce_exception};
use sim_tools::tools::verifiable::{Events, Record};

use super::context::{create_for_client, milliseconds};
use super::libraries::with_defaults;
use super::producers::ProducerContext;
use super::sending::{KeyAndValue, SentRecords, await_results, open_producer, send_with};
use crate::driver::Goal;
use crate::execution::NotModelled;
use crate::metadata::partition_count;

/// The number of full batches of the default size in `buffer.memory`.
const BATCHES_BUFFERED: usize = 2_048;

/// The bytes of a typical line in a batch.
const LINE_BYTES: usize = 64;

/// `kafka-console-producer`: prints only errors. Kafka: `ConsoleProducer.ConsoleProducerOptions`.
pub(crate) fn run_console_producer<'l>(
    context: &mut dyn ProducerContext<'_>,
    flags: &ConsoleProducer,
    lines: impl Iterator<Item = &'l str>,
) -> Result<ToolOutput, NotModelled> {
    let records = read_records(flags, lines).map_err(NotModelled)?;
    let warning = create_for_client(context, "Producer clientId=console-producer", &flags.topic);
    let mut output = ToolOutput::default().after(warning);
    if records.is_empty() {
        return Ok(output);
    }
    let version = context.settings().version();
    let defaults = [
        ("acks", if version < (3, 2) { "1" } else { "all" }),
        ("retries", "3"),
        ("linger.ms", "1000"),
        ("request.timeout.ms", "1500"),
    ];
    let properties = with_defaults(&defaults, &flags.properties());
    let producer = open_producer(context, &flags.topic, None, &properties)?;
    let buffered = BATCHES_BUFFERED * (producer.settings.batch_bytes as usize / LINE_BYTES).max(1);
    let parts = records.chunks(if flags.sync { 1 } else { buffered });
    for (left, part) in (0..parts.len()).rev().zip(parts) {
        let closes = left == 0 && !flags.sync;
        let then = if closes { Then::Close } else { Then::Wait };
        let sent = send_with(context, &producer, None, part, then);
        let count = partition_count(context.world(), &flags.topic).max(1);
        for (record, result) in part.iter().zip(await_results(context, &sent)) {
            let name = TopicPartition::new(&flags.topic, producer.hash(record).unwrap_or(0) % count);
            if let Some(exception) = produce_exception(&result, &name) {
                output.stderr.extend(not_sent(&producer.topic, record, &exception));
            }
        }
    }
    if flags.sync {
        send_with(context, &producer, None, &[], Then::Close);
    }
    Ok(output)
}

/// `kafka-verifiable-producer`: sends at its rate without waiting, and prints each result when it arrives. Times are virtual.
pub(crate) fn run_verifiable_producer(
    context: &mut dyn ProducerContext<'_>,
    flags: &VerifiableProducer,
) -> Result<ToolOutput, NotModelled> {
    let warning = create_for_client(context, "Producer clientId=producer-1", &flags.topic);
    let properties = with_defaults(&[("acks", "all"), ("retries", "0")], &flags.properties());
    let producer = open_producer(context, &flags.topic, None, &properties)?;
    let begin = context.now();
    let mut events = Events::default();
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
        let due = begin + Span::from_us(rate.map_or(0, |rate| number * 1_000_000 / rate));
        context.run(due, &Goal::Time);
        tickets.extend(send_with(context, &producer, None, part, Then::Wait).tickets);
    }
    let sent = SentRecords {
        tickets,
        ..send_with(context, &producer, None, &[], Then::Close)
    };
    let results = await_results(context, &sent);
    let time = |at: &usize| context.producers().result_time(sent.tickets[*at]).unwrap_or(begin);
    let mut order: Vec<usize> = (0..records.len()).collect();
    order.sort_by_key(time);
    for at in order {
        let name = TopicPartition::new(&flags.topic, 0);
        let (class, message) = produce_exception(&results[at], &name).unwrap_or_default();
        let key = records[at].0.as_deref();
        let value = records[at].1.as_deref().unwrap_or_default();
        let time = milliseconds(time(&at));
        let record = Record { key, value };
        events.sent(time, &record, &flags.topic, &results[at], (&class, &message));
    }
    let end = milliseconds(context.now());
    events.add(end, "shutdown_complete");
    let acked = results.iter().filter(|result| matches!(result, ProduceResult::At(..)));
    let took = context.now().saturating_since(begin).as_us();
    events.summary(end, (flags.max_messages, acked.count() as u32), took);
    Ok(events.output().after(warning))
}

/// Converts lines to records. Kafka: `LineMessageReader`.
fn read_records<'l>(flags: &ConsoleProducer, lines: impl Iterator<Item = &'l str>) -> Result<Vec<KeyAndValue>, String> {
    let mut has_key = false;
    let mut is_lenient = false;
    let mut separator = "\t";
    let mut null = None;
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
