//! Running consumer tools, in the foreground or in the background, and the lines that they print between commands.

use std::collections::{BTreeMap, BTreeSet};

use models::terms::ids::Offset;
use sim_core::{Instant, Span};
use sim_formats::scenario::event::Isolation;
use sim_tools::tools::records::RecordForm;
use sim_tools::tools::verifiable::{Events, Record};
use sim_tools::tools::{ToolOutput, TopicPartition};

use super::applications::{ConsumerChange, ConsumerSettings, Received};
use super::driver::{Goal, Guide};
use super::producers::milliseconds;
use super::{Cluster, NotModelled};

/// The shortest interval at which a job prints its new records.
const POLL: Span = Span::from_ms(500);
/// `max.poll.records`
const POLL_RECORDS: usize = 500;
/// The time without a record after which a job that waits for more continues in the background.
const PATIENCE: Span = Span::from_s(60);
/// The time for which `.consume` waits for a leader.
const LEADER_PATIENCE: Span = Span::from_s(10);
/// The longest `--timeout-ms` for which a job stays in the foreground.
const TIMEOUT_MAX: Span = Span::from_s(600);

/// The jobs of a cluster, by their numbers.
#[derive(Clone, Debug, Default)]
pub(crate) struct Jobs {
    running: BTreeMap<u32, Job>,
    /// The output of jobs that have ended in the background, until it is shown.
    ended: Vec<(u32, ToolOutput)>,
    /// The number of console consumers that got a group of their own.
    pub(super) own_groups: u32,
    /// The flags and properties without an effect that commands had.
    ignored: BTreeSet<String>,
    /// Sentences about those that were not shown yet.
    notes: Vec<String>,
}

impl Jobs {
    /// Notes that a flag or a property has no effect, unless an earlier command had it.
    pub(super) fn note_ignored(&mut self, what: &str) {
        if self.ignored.insert(what.to_owned()) {
            self.note(&format!("{what} has no effect in a simulation"));
        }
    }

    /// Notes a difference from a real cluster, which a shell prints below its command.
    pub(super) fn note(&mut self, text: &str) {
        self.notes.push(format!("sim: {text}"));
    }
}

/// The way in which a job gets its records.
#[derive(Clone, Debug)]
pub(super) enum Source {
    /// As a member of a group. The name of the member is the number of the job.
    Group(Box<ConsumerSettings>),
    /// From the logs of the leaders, with the next offset of each partition.
    Logs(BTreeMap<TopicPartition, i64>, Isolation),
}

/// The tool of a job.
#[derive(Clone, Debug)]
pub(super) enum Printer {
    Console(RecordForm),
    Verifiable {
        is_verbose: bool,
        /// Whether it commits after each poll.
        commits: bool,
        /// The partitions that it has printed last.
        assigned: Vec<TopicPartition>,
    },
}

/// A running consumer tool.
#[derive(Clone, Debug)]
pub(super) struct Job {
    source: Source,
    printer: Printer,
    /// `--max-messages`
    most: Option<usize>,
    /// `--timeout-ms`
    pub(super) timeout: Option<Span>,
    /// The lines that it prints when this time has passed.
    pub(super) at_timeout: Vec<String>,
    /// The number of printed records.
    count: usize,
    /// The time of the last record, or of the start.
    last_record: Instant,
    is_paused: bool,
    /// The lines that were not shown yet.
    pub(super) output: ToolOutput,
}

impl Job {
    /// Returns a job without a timeout. A negative `most` is no limit.
    pub(super) fn new(source: Source, printer: Printer, most: Option<i64>, now: Instant) -> Self {
        Self {
            source,
            printer,
            most: most.and_then(|most| usize::try_from(most).ok()),
            timeout: None,
            at_timeout: Vec::new(),
            count: 0,
            last_record: now,
            is_paused: false,
            output: ToolOutput::default(),
        }
    }

    fn program(&self) -> &'static str {
        match self.printer {
            Printer::Console(_) => "kafka-console-consumer",
            Printer::Verifiable { .. } => "kafka-verifiable-consumer",
        }
    }

    fn has_an_end(&self) -> bool {
        self.most.is_some() || self.timeout.is_some()
    }

    fn left(&self) -> usize {
        self.most.map_or(usize::MAX, |most| most.saturating_sub(self.count))
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Starts a job. Waits for its end, unless it has none or `&` follows its command.
    pub(super) fn run_job(&mut self, mut job: Job, is_background: bool) -> Result<ToolOutput, NotModelled> {
        let taken = self.consumers().filter_map(|name| name.parse::<u32>().ok());
        let number = taken.chain(self.jobs.running.keys().copied()).max().unwrap_or(0) + 1;
        let name = number.to_string();
        if let Source::Group(settings) = &job.source {
            self.start_consumer(&name, (**settings).clone())?;
            // Kafka: the console consumer returns to the first record that it has not printed before it commits.
            let most = job.most.filter(|_| matches!(job.printer, Printer::Console(_)));
            self.limit_consumer(&name, most.and_then(|most| u32::try_from(most).ok()));
            job.last_record = self.now();
        }
        let begin = self.now();
        while !is_background && job.has_an_end() {
            if self.advance_job(&name, &mut job) {
                return Ok(job.output);
            }
            let waits_long = job.timeout.is_none_or(|timeout| timeout > TIMEOUT_MAX);
            if self.guide.is_over() || waits_long && self.now() >= job.last_record + PATIENCE {
                break;
            }
            self.wait(self.interval_since(begin));
        }
        let mut output = if is_background {
            ToolOutput::default()
        } else {
            std::mem::take(&mut job.output)
        };
        let line = format!(
            "[{number}] {} runs in the background; `kill %{number}` ends it",
            job.program()
        );
        output.stdout.push(line);
        self.jobs.running.insert(number, job);
        Ok(output)
    }

    /// Returns the time until the next look at the jobs. It grows during a long wait.
    fn interval_since(&self, begin: Instant) -> Span {
        POLL.max(Span::from_us(self.now().saturating_since(begin).as_us() / 50))
    }

    /// `sleep`: jobs end at their time.
    pub(super) fn sleep(&mut self, span: Span) -> ToolOutput {
        let (begin, end) = (self.now(), self.now() + span);
        while self.jobs.running.values().any(Job::has_an_end) && self.now() < end && !self.guide.is_over() {
            self.wait(self.interval_since(begin).min(end.saturating_since(self.now())));
            self.advance_jobs();
        }
        self.wait(end.saturating_since(self.now()));
        ToolOutput::default()
    }

    /// Lets all jobs print their new records, and ends those that are done.
    fn advance_jobs(&mut self) {
        for (number, mut job) in std::mem::take(&mut self.jobs.running) {
            match self.advance_job(&number.to_string(), &mut job) {
                true => self.jobs.ended.push((number, job.output)),
                false => drop(self.jobs.running.insert(number, job)),
            }
        }
    }

    /// Lets a job print its new records. Returns true if it has ended.
    fn advance_job(&mut self, name: &str, job: &mut Job) -> bool {
        if job.is_paused {
            return false;
        }
        let records = match &mut job.source {
            Source::Group(_) => self.received_by(name),
            Source::Logs(positions, isolation) => self.read_logs(positions, *isolation),
        };
        if !records.is_empty() {
            job.last_record = self.now();
        }
        self.print_records(name, job, &records);
        let is_member = matches!(job.source, Source::Group(_));
        let failure = self.failure_of(name).filter(|_| is_member);
        let error =
            failure.map(|error| format!("ERROR Error processing message, terminating consumer process: {error}"));
        let is_late = job
            .timeout
            .is_some_and(|timeout| self.now() >= job.last_record + timeout);
        if error.is_none() && !is_late && job.left() > 0 {
            return false;
        }
        if error.is_none() && job.left() > 0 {
            job.output.stderr.append(&mut job.at_timeout);
        }
        job.output.stderr.extend(error);
        if is_member {
            self.change_consumer(name, ConsumerChange::Close);
            self.wait_for_writes();
        }
        match &job.printer {
            Printer::Console(_) => {
                let count = format!("Processed a total of {} messages", job.count);
                job.output.stderr.push(count);
            }
            Printer::Verifiable { assigned, .. } => {
                let (now, mut events) = (milliseconds(self.now()), Events::default());
                events.partitions(now, "revoked", assigned);
                events.add(now, "shutdown_complete");
                events.add(now, "shutdown_requested");
                job.output.stdout.extend(events.output().stdout);
            }
        }
        true
    }

    /// `.consume`: a partition that gets no leader in time has no records to print.
    pub(super) fn print_partition(
        &mut self,
        name: &TopicPartition,
        isolation: Isolation,
    ) -> Result<ToolOutput, NotModelled> {
        let partition = sim_formats::names::partition(self.timed.world.config(), name);
        let partition = partition.ok_or_else(|| NotModelled(format!("there is no partition {name}")))?;
        self.run(self.now() + LEADER_PATIENCE, &Goal::Led(partition));
        let records = self.read_logs(&mut BTreeMap::from([(name.clone(), 0)]), isolation);
        let line = |record: Received| format!("{}:{}", record.offset, record.value);
        Ok(ToolOutput::success(records.into_iter().map(line).collect()))
    }

    /// Returns the records behind these positions, partition by partition, and moves the positions.
    fn read_logs(&self, positions: &mut BTreeMap<TopicPartition, i64>, isolation: Isolation) -> Vec<Received> {
        let mut records = Vec::new();
        for (partition, next) in positions {
            let Some((leader, place)) = self.leader_of(partition) else {
                continue;
            };
            let readable = self.readable(leader, place, Offset(*next as u32));
            for record in self
                .shown((leader, place), &readable, isolation)
                .iter()
                .filter(|one| !one.is_hidden)
            {
                *next = i64::from(record.offset.0) + 1;
                records.push(self.content_at(partition.clone(), record.offset, record.id));
            }
        }
        records
    }

    fn print_records(&mut self, name: &str, job: &mut Job, records: &[Received]) {
        let wanted = &records[..records.len().min(job.left())];
        job.count += wanted.len();
        let (is_verbose, commits, assigned) = match &mut job.printer {
            Printer::Console(form) => {
                let line = |record: &Received| {
                    let (time, epoch) = self.stamp_of(&record.partition, record.offset).unwrap_or_default();
                    let place = (record.partition.partition, record.offset, epoch);
                    form.line(time, place, (record.key.as_deref(), &record.value))
                };
                return job.output.stdout.extend(wanted.iter().map(line));
            }
            Printer::Verifiable {
                is_verbose,
                commits,
                assigned,
            } => (*is_verbose, *commits, assigned),
        };
        let (now, mut events) = (milliseconds(self.now()), Events::default());
        let partitions: Vec<TopicPartition> = self.partitions_of(name).into_iter().collect();
        if partitions != *assigned {
            if !assigned.is_empty() {
                events.partitions(now, "revoked", assigned);
            }
            events.partitions(now, "assigned", &partitions);
            *assigned = partitions;
        }
        for (fetched, batch) in records.chunks(POLL_RECORDS).zip(wanted.chunks(POLL_RECORDS)) {
            let mut read: BTreeMap<TopicPartition, Vec<i64>> = BTreeMap::new();
            for record in batch {
                read.entry(record.partition.clone()).or_default().push(record.offset);
                if is_verbose {
                    let (key, value) = (record.key.as_deref(), record.value.as_str());
                    events.record(now, &Record { key, value }, &record.partition, record.offset);
                }
            }
            events.consumed(now, fetched.len(), &read);
            if commits {
                let next =
                    |(partition, offsets): (&TopicPartition, &Vec<i64>)| Some((partition.clone(), offsets.last()? + 1));
                let is_committed = self.commit_offsets(name, read.iter().filter_map(next).collect());
                events.committed(milliseconds(self.now()), &read, is_committed);
            }
        }
        job.output.stdout.extend(events.output().stdout);
    }

    /// `kill %1`
    pub(super) fn signal(&mut self, name: &str, change: ConsumerChange) -> ToolOutput {
        let number = name
            .parse()
            .ok()
            .filter(|number| self.jobs.running.contains_key(number));
        if let Some(number) = number {
            match change {
                ConsumerChange::Close | ConsumerChange::Kill => drop(self.jobs.running.remove(&number)),
                ConsumerChange::Pause | ConsumerChange::Resume => {
                    let job = self.jobs.running.entry(number);
                    job.and_modify(|job| job.is_paused = change == ConsumerChange::Pause);
                }
            }
        }
        match self.change_consumer(name, change) || number.is_some() {
            true => ToolOutput::default(),
            false => ToolOutput::failure(Vec::new(), vec![format!("kill: %{name}: no such job")]),
        }
    }

    /// `jobs`: lists the tools, then the other consumers.
    pub(super) fn list_jobs(&self) -> ToolOutput {
        let line = |name: &str, program: &str| match self.group_of(name) {
            Some(group) => format!("[{name}] {program} --group {group}"),
            None => format!("[{name}] {program}"),
        };
        let tools = self.jobs.running.iter();
        let tools = tools.map(|(number, job)| line(&number.to_string(), job.program()));
        let is_tool = |name: &str| name.parse().is_ok_and(|number| self.jobs.running.contains_key(&number));
        let others = self.consumers().filter(|name| !is_tool(name));
        ToolOutput::success(
            tools
                .chain(others.map(|name| line(name, "kafka-console-consumer")))
                .collect(),
        )
    }

    /// Returns the output of the jobs that have ended in the background since the last call, with their numbers.
    pub fn ended_jobs(&mut self) -> Vec<(u32, ToolOutput)> {
        self.advance_jobs();
        std::mem::take(&mut self.jobs.ended)
    }

    /// Returns the number of the job that was started last.
    pub fn last_job(&self) -> Option<u32> {
        self.jobs.running.keys().next_back().copied()
    }

    /// Returns sentences about the flags and properties without an effect that commands had for the first time.
    pub fn notes(&mut self) -> Vec<String> {
        std::mem::take(&mut self.jobs.notes)
    }

    /// Returns the new lines of all consumers in the background. Each line begins with its job.
    pub fn background(&mut self) -> Vec<String> {
        let mut outputs = self.ended_jobs();
        let running = self.jobs.running.iter_mut();
        outputs.extend(running.map(|(number, job)| (*number, std::mem::take(&mut job.output))));
        outputs.sort_by_key(|(number, _)| *number);
        let of_tools = outputs.into_iter().flat_map(|(number, output)| {
            let lines = output.stdout.into_iter().chain(output.stderr);
            lines.map(move |line| format!("[{number}] {line}"))
        });
        let others = self.received().into_iter();
        let others = others.map(|(name, record)| format!("[{name}] {}", record.value));
        of_tools.chain(others).collect()
    }
}
