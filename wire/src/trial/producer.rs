//! Takes the input of a program from the user's own producer.
//!
//! The producer writes to a cluster of its own, so no fault hits it. It is paused while enough records wait, and started again if it ends.

use std::collections::{BTreeMap, VecDeque};
use std::path::{Path, PathBuf};

use models::terms::ids::Offset;
use sim_text::input::quote::quoted;

use crate::batch::Payload;
use crate::trial::process::{Process, Signal, in_shell, last_error};
use crate::{Cluster, Error, Options};

/// The producer runs while fewer records wait than the first number, until there are more than the second.
const WAITING_MIN: usize = 200;
const WAITING_MAX: usize = 1_000;
const POLL_INTERVAL_MS: u64 = 100;

/// A command of `--input`, with the records that it has written.
pub(super) struct UserProducer {
    /// It ends before its cluster.
    process: Option<Process>,
    cluster: Cluster,
    topic: String,
    line: String,
    output: PathBuf,
    positions: BTreeMap<i32, Offset>,
    pub(super) waiting: VecDeque<Payload>,
    has_written: bool,
    next_poll_ms: u64,
}

impl UserProducer {
    pub(super) fn new(topic: &str, line: &str, folder: &Path) -> Result<Self, Error> {
        let cluster = Cluster::start_with(Options::default())?;
        cluster.run(&format!("kafka-topics --create --topic {}", quoted(topic)))?;
        Ok(Self {
            process: None,
            cluster,
            topic: topic.to_owned(),
            line: line.to_owned(),
            output: folder.join(format!("input-{topic}.txt")),
            positions: BTreeMap::new(),
            waiting: VecDeque::new(),
            has_written: false,
            next_poll_ms: 0,
        })
    }

    /// Collects the new records, and starts, pauses or resumes the command.
    pub(super) fn poll(&mut self, now_ms: u64) -> Result<(), Error> {
        if now_ms < self.next_poll_ms {
            return Ok(());
        }
        self.next_poll_ms = now_ms + POLL_INTERVAL_MS;
        // The status comes first, so that the records of an ended command are all read.
        let status = self.process.as_mut().and_then(Process::exit_status);
        let (topic, mut positions) = (self.topic.clone(), std::mem::take(&mut self.positions));
        let (payloads, positions) = self
            .cluster
            .call(move |server| (server.read_payloads(&topic, &mut positions), positions))?;
        self.positions = positions;
        self.has_written |= !payloads.is_empty();
        self.waiting.extend(payloads);
        match (status, &self.process) {
            (Some(status), _) if !self.has_written => {
                let (topic, error) = (&self.topic, last_error(&self.output));
                return Err(Error(format!(
                    "the command of --input has written no record to {topic}, and has ended with {status}{error}"
                )));
            }
            (Some(_), _) => self.process = None,
            (None, None) if self.waiting.len() < WAITING_MIN => self.start()?,
            (None, Some(process)) if self.waiting.len() < WAITING_MIN => _ = process.signal(Signal::Resume),
            (None, Some(process)) if self.waiting.len() > WAITING_MAX => _ = process.signal(Signal::Pause),
            (None, _) => {}
        }
        Ok(())
    }

    fn start(&mut self) -> Result<(), Error> {
        let bootstrap = self.cluster.bootstrap();
        let started = Process::start(in_shell(&self.line, bootstrap), bootstrap, &self.output, &self.output);
        self.process = Some(started.map_err(|why| Error(format!("cannot start the command of --input: {why}")))?);
        Ok(())
    }
}
