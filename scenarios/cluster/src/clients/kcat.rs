//! `kcat` as a producer and as a consumer, with the defaults of librdkafka.

use std::collections::BTreeMap;

use models::message::producing::Then;
use sim_core::Span;
use sim_formats::names;
use sim_tools::command::Words;
use sim_tools::command::tools::admin::Position;
use sim_tools::command::tools::kcat::Kcat;
use sim_tools::ids::TopicPartition;
use sim_tools::tools::kcat;
use sim_tools::tools::output::ToolOutput;

use super::consumer_tools::settings_with;
use super::context::create_for_client;
use super::jobs::{Job, JobContext, Printer, Source, run_job};
use super::producers::ProducerContext;
use super::sending::{await_results, open_producer, send_with};
use crate::execution::NotModelled;
use crate::metadata::partitions_of_topic;
use crate::state::broker_in_turn;

/// The time without a record after which a member with `-e` counts as being at the end of its partitions.
const END_OF_GROUP: Span = Span::from_s(10);

/// `kcat -P`
pub(crate) fn run_kcat_producer(
    context: &mut dyn ProducerContext<'_>,
    flags: &Kcat,
    words: &Words,
) -> Result<ToolOutput, NotModelled> {
    let topic = flags.topics().concat();
    create_for_client(context, "rdkafka", &topic);
    let name = TopicPartition::new(&topic, flags.partition().unwrap_or(0));
    let Some(partition) = names::partition(context.world().config(), &name) else {
        return Ok(kcat::unknown_partition(&topic));
    };
    let producer = open_producer(context, &topic, None, &flags.properties())?;
    let partition = flags.partition().map(|_| partition);
    let sent = send_with(context, &producer, partition, &flags.records(words), Then::Close);
    Ok(kcat::delivery_report(&await_results(context, &sent)))
}

/// `kcat -C` and `kcat -G`.
///
/// Differs from kcat: without a group and without `&`, it ends when it has printed the old records, as with Ctrl-C.
pub(crate) fn run_kcat_consumer(
    context: &mut dyn JobContext<'_>,
    flags: &Kcat,
    is_background: bool,
) -> Result<ToolOutput, NotModelled> {
    let printer = Printer::Kcat(flags.template().map_err(NotModelled)?);
    let group = flags.group.as_deref();
    let mut settings = settings_with(context, "rdkafka", group.unwrap_or_default(), &flags.properties())?;
    settings.topics = flags.topics();
    if group.is_some() {
        let mut job = Job::new(Source::Group(Box::new(settings)), printer, flags.count, context.now());
        job.timeout = flags.ends.then_some(END_OF_GROUP);
        return run_job(context, job, is_background);
    }
    let (world, topic) = (context.world(), settings.topics.concat());
    let is_wanted = |name: &TopicPartition| flags.partition().is_none_or(|number| name.partition.0 == number);
    let (mut positions, mut ends) = (BTreeMap::new(), Vec::new());
    for name in partitions_of_topic(world, &topic).into_iter().filter(is_wanted) {
        let offset_at = |position| context.files().offset_at(world, &name, position);
        positions.insert(name.clone(), flags.first_offset(offset_at));
        ends.extend(offset_at(Position::End).map(|end| (name.clone(), end)));
    }
    match (broker_in_turn(world, 0), positions.len()) {
        (None, _) => return Ok(kcat::no_broker()),
        (_, 0) => return Ok(kcat::unknown_partition(&topic)),
        (_, all) if all > ends.len() => {
            (context.notes_mut()).note("kcat prints no records of a partition without a leader")
        }
        _ => {}
    }
    let source = Source::Logs(positions, settings.isolation);
    let mut job = Job::new(source, printer, flags.count, context.now());
    job.timeout = (flags.ends || !is_background && !flags.waits_for_records()).then_some(Span::ZERO);
    job.at_timeout = kcat::ends_reached(if flags.is_quiet { &[] } else { &ends }, flags.ends);
    run_job(context, job, is_background)
}
