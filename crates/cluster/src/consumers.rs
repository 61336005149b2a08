//! The tools that read records: `kafka-console-consumer` and `kafka-verifiable-consumer`. Each call is a job.

use std::collections::BTreeMap;

use sim_core::Span;
use sim_tools::command::client::Properties;
use sim_tools::command::tools::admin::Position;
use sim_tools::command::tools::clients::{ConsoleConsumer, First, VerifiableConsumer};
use sim_tools::groups::{Library, Protocol};
use sim_tools::tools::records::{RecordForm, consumer_timeout, protocol_notice};
use sim_tools::tools::verifiable::Events;
use sim_tools::tools::{ToolOutput, TopicPartition};

use super::applications::ConsumerSettings;
use super::driver::Guide;
use super::jobs::{Job, Printer, Source};
use super::producers::milliseconds;
use super::{Cluster, NotModelled};

/// The number in the name of the first group of a console consumer. Kafka draws a number below 100,000.
const FIRST_GROUP: u32 = 10_001;

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Returns the settings of a consumer with these properties.
    fn settings_with(&mut self, client: &str, group: &str, set: &Properties) -> Result<ConsumerSettings, NotModelled> {
        let mut settings = ConsumerSettings::new(client, group, "");
        let all = self.with_consumer_defaults(set);
        for name in settings.set_all(&all).map_err(NotModelled)? {
            self.jobs.note_ignored(&format!("the consumer property {name}"));
        }
        Ok(settings)
    }

    /// `.join`
    pub(super) fn join_group(
        &mut self,
        name: &str,
        topics: &[String],
        set: &Properties,
    ) -> Result<ToolOutput, NotModelled> {
        let settings = ConsumerSettings {
            topics: topics.to_vec(),
            ..self.settings_with(name, "", set)?
        };
        // Only the Java client has `allow.auto.create.topics` by default.
        let missing = topics.iter().filter(|_| settings.library == Library::Java);
        let warnings: Vec<String> = missing
            .filter_map(|topic| self.create_for_consumer(&settings, topic))
            .collect();
        self.start_consumer(name, settings)?;
        Ok(ToolOutput::default().after(warnings))
    }

    /// Creates the topic of a consumer if it does not exist. Returns the warning of the consumer.
    fn create_for_consumer(&mut self, settings: &ConsumerSettings, topic: &str) -> Option<String> {
        let client = format!("Consumer clientId={}, groupId={}", settings.client, settings.group);
        self.create_for_client(&client, topic)
    }

    /// `kafka-console-consumer`. Without `--group`, it has a group of its own, and commits nothing.
    ///
    /// Differs from Kafka: without a group and without `&`, it ends when it has printed the old records, as with Ctrl-C.
    pub(super) fn console_consumer(
        &mut self,
        flags: &ConsoleConsumer,
        is_background: bool,
    ) -> Result<ToolOutput, NotModelled> {
        let form = RecordForm::of(flags.form()).map_err(NotModelled)?;
        let own_group = format!("console-consumer-{}", FIRST_GROUP + self.jobs.own_groups);
        let mut settings = self.settings_with("console-consumer", &own_group, &flags.properties())?;
        let is_alone = settings.group == own_group;
        let is_classic_member = settings.protocol == Protocol::Classic && flags.partition.is_none();
        let notice = protocol_notice(self.edition).filter(|_| is_classic_member);
        let warning = flags
            .topic
            .as_ref()
            .and_then(|topic| self.create_for_consumer(&settings, topic));
        settings.topics = match &flags.include {
            Some(pattern) => self.topic_names().filter(|name| pattern.matches(name)).collect(),
            None => flags.topic.iter().cloned().collect(),
        };
        let edge = if settings.from_beginning {
            Position::Start
        } else {
            Position::End
        };
        let first = flags.offset.unwrap_or(First::At(edge));
        let reads_once = is_alone && !is_background && first != First::At(Position::End);
        let source = match reads_once || flags.partition.is_some() {
            true => Source::Logs(
                self.first_positions(&settings.topics, flags.partition, first),
                settings.isolation,
            ),
            false => {
                self.jobs.own_groups += u32::from(is_alone);
                settings.auto_commit = settings.auto_commit.filter(|_| !is_alone);
                Source::Group(Box::new(settings))
            }
        };
        let mut job = Job::new(source, Printer::Console(form), flags.max_messages, self.now());
        job.timeout = if reads_once {
            Some(Span::ZERO)
        } else {
            flags.timeout_ms.map(Span::from_ms)
        };
        job.at_timeout
            .extend(flags.timeout_ms.iter().flat_map(|_| consumer_timeout(self.edition)));
        job.output.stderr.extend(notice.into_iter().chain(warning));
        self.run_job(job, is_background)
    }

    /// Returns the first offsets to read of all partitions of these topics, or of one partition.
    fn first_positions(&self, topics: &[String], only: Option<u32>, first: First) -> BTreeMap<TopicPartition, i64> {
        let all = topics.iter().flat_map(|topic| self.partitions_of_topic(topic));
        let wanted = all.filter(|name| only.is_none_or(|number| name.partition.0 == number));
        let position = |name: TopicPartition| match first {
            First::Offset(offset) => (name, i64::from(offset)),
            First::At(edge) => {
                let offset = self.offset_at(&name, edge).unwrap_or(0);
                (name, offset)
            }
        };
        wanted.map(position).collect()
    }

    /// `kafka-verifiable-consumer`: commits after each poll.
    pub(super) fn verifiable_consumer(
        &mut self,
        flags: &VerifiableConsumer,
        is_background: bool,
    ) -> Result<ToolOutput, NotModelled> {
        let mut settings = self.settings_with("verifiable-consumer", "", &flags.properties())?;
        settings.topics = vec![flags.topic.clone()];
        settings.auto_commit = settings.auto_commit.filter(|_| flags.enable_autocommit);
        let client = format!("Consumer clientId=consumer-{0}-1, groupId={0}", settings.group);
        let warning = self.create_for_client(&client, &flags.topic);
        let printer = Printer::Verifiable {
            is_verbose: flags.verbose,
            commits: !flags.enable_autocommit,
            assigned: Vec::new(),
        };
        let mut job = Job::new(
            Source::Group(Box::new(settings)),
            printer,
            flags.max_messages,
            self.now(),
        );
        let mut events = Events::default();
        events.add(milliseconds(self.now()), "startup_complete");
        job.output = events.output();
        Ok(self.run_job(job, is_background)?.after(warning))
    }
}
