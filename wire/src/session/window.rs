//! A part of a session as a trace that begins with the state of its time. The steps before it are not kept.
//!
//! `--from`, `--to` or `--record` choose the window. Its steps are numbered from 1, up to 200,000 in `replay` and
//! 20,000 in `explain` and `report`. Without `--to` it ends at a violation. With `--record` it reaches from the request
//! of that record to the first leader that lacks it. A late window takes longer, because each command repeats the run
//! from its start.

use models::World;
use models::config::TimeModel;
use models::state::log::Log;
use models::state::slots::Value;
use models::terms::ids::{BrokerId, Offset, Partition, RecordId};
use models::world::authority;
use sim_cluster::losses::{Loss, LostRecord};
use sim_cluster::state::replica_log;
use sim_core::Span;
use sim_formats::build::build;
use sim_formats::trace::{Run, TraceFile};
use sim_text::input::diagnostic::Diagnostic;

use super::Session;
use super::replay::{NEVER, Replay};
use crate::Error;
use crate::simulation::{is_serving, life};
use crate::store::record_id;

/// The time for which a record is followed after its request, if no replica loses it.
const FOLLOWED: Span = Span::from_s(1);

/// The wanted part of a session. The default follows a lost record, or else ends with the first violation.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Window {
    /// The virtual time of its start. Default: as early as its size allows.
    pub from: Option<Span>,
    /// The virtual time of its end.
    pub to: Option<Span>,
    /// A record as `m17` or `orders-0@4`. The window reaches from its request to its loss.
    pub record: Option<String>,
    /// The use of its steps, which limits their number.
    pub purpose: Purpose,
}

/// The use of the steps of a [`Window`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Purpose {
    /// At most 200,000 steps.
    #[default]
    Listing,
    /// At most 20,000 steps, and fewer with long logs: an explanation keeps a copy of each log that a step changes.
    Explanation,
}

/// The steps of a [`Window`].
#[derive(Clone, Debug)]
pub struct Excerpt {
    /// The steps, numbered from 1. They follow `initial`, so they may not fit the start of the scenario.
    pub trace: TraceFile,
    /// The values of all slots before the first step.
    pub initial: Vec<Value>,
    /// Its place in the session.
    pub extent: Extent,
}

/// The place of an [`Excerpt`] in its session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Extent {
    /// The number of earlier steps.
    pub skipped: usize,
    /// The virtual time of the start.
    pub from: Span,
    /// The virtual time of the end. `None` if it ends with a violation, or with the session.
    pub to: Option<Span>,
    /// The record that it follows, and the first one of its batch.
    pub record: Option<(RecordId, RecordId)>,
    /// The acknowledged records that consumers cannot read at the end, if the followed one is among them.
    pub loss: Option<Loss>,
}

/// The size of a run up to each time.
struct Sizes {
    purpose: Purpose,
    marks: Vec<(Span, usize)>,
    /// The numbers of steps and of transfers at the last mark.
    counted: (usize, usize),
}

impl Sizes {
    fn new(purpose: Purpose, run: &Replay<'_>) -> Self {
        Self {
            purpose,
            marks: vec![(run.time(), 0)],
            counted: (run.steps(), run.transfers),
        }
    }

    fn limit(&self) -> usize {
        match self.purpose {
            Purpose::Listing => 200_000,
            Purpose::Explanation => 20_000,
        }
    }

    fn total(&self) -> usize {
        self.marks.last().map_or(0, |(_, size)| *size)
    }

    fn mark(&mut self, run: &Replay<'_>) {
        let copies = match self.purpose {
            Purpose::Listing => 0,
            Purpose::Explanation => (run.records / 50).min(self.limit() / 5),
        };
        let (steps, transfers) = std::mem::replace(&mut self.counted, (run.steps(), run.transfers));
        let size = self.total() + run.steps() - steps + copies * (run.transfers - transfers);
        self.marks.push((run.time(), size));
    }

    /// Returns the earliest start of a window that ends at this time.
    fn earliest(&self, end: Span) -> Span {
        let marks = &self.marks[..self.marks.partition_point(|(time, _)| *time <= end).max(1)];
        let (_, total) = marks[marks.len() - 1];
        let first = marks.partition_point(|(_, size)| size + self.limit() < total);
        marks[first.min(marks.len().saturating_sub(2))].0
    }
}

impl Session {
    /// Repeats the cluster's side of the session, and returns the steps of a window.
    ///
    /// # Errors
    /// If the session does not have the window or its record, or an input does not fit its cluster.
    pub fn excerpt(&self, window: &Window) -> Result<Excerpt, Error> {
        if let Some(from) = window
            .from
            .filter(|from| *from >= window.to.unwrap_or(NEVER).min(self.length()))
        {
            let end = window.to.unwrap_or(NEVER).min(self.length());
            return Err(Error(format!("the window begins at {from}, but ends at {end}")));
        }
        let mut record = window.record.as_deref().map(|name| self.resolve(name)).transpose()?;
        let (mut from, mut to) = (window.from, window.to);
        if from.is_none() && record.is_none() {
            let (start, lost) = self.survey(to, window.purpose)?;
            (from, record) = (lost.is_none().then_some(start), lost);
        }
        if let Some(record) = record {
            let (start, end) = self.follow(record, window.purpose)?;
            to = to.or(Some(end)).filter(|to| from.is_none_or(|from| from < *to));
            from = from.or(Some(start));
        }
        let purpose = window.from.map(|_| window.purpose);
        self.cut(from.unwrap_or_default(), to, purpose, record)
    }

    /// Returns the start of the window that ends at `to`, or else with the first violation. Without `to`, also returns the lost
    /// record that this violation is about, or any lost record of a session without a violation.
    fn survey(&self, to: Option<Span>, purpose: Purpose) -> Result<(Span, Option<RecordId>), Error> {
        let mut run = self.replay()?;
        let (mut sizes, mut violated) = (Sizes::new(purpose, &run), None);
        while run.advance(to.unwrap_or(NEVER))? {
            sizes.mark(&run);
            run.drop_steps();
            violated = violated.or(run.cluster.violations().first().map(|_| run.time()));
        }
        let losses = if to.is_none() { run.cluster.losses() } else { Vec::new() };
        let subject = run.cluster.violations().first().map(|(_, first)| &first.failure.about);
        let mut lost: Vec<&LostRecord> = losses.iter().flat_map(|loss| &loss.records).collect();
        lost.retain(|one| subject.is_none_or(|subject| *subject == one.value));
        // The records of clients come before those of coordinators.
        lost.sort_by_key(|one| one.partition.starts_with("__"));
        let mut ids = lost.into_iter().filter_map(|one| record_id(&one.value));
        let start = sizes.earliest(to.or(violated).unwrap_or(NEVER));
        Ok((start, ids.find(|id| self.request_of(*id).is_some())))
    }

    /// Returns the time, the partition and the first record of the first request that writes a record.
    fn request_of(&self, record: RecordId) -> Option<(Span, Partition, RecordId)> {
        self.inputs.iter().find_map(|(time, input)| {
            let (partition, first, count) = input.written()?;
            (record.0.checked_sub(first.0)? < count).then_some((*time, partition, first))
        })
    }

    /// Returns the record with a name. Of two with one offset, it is the lost one.
    fn resolve(&self, name: &str) -> Result<RecordId, Error> {
        let found = match name
            .rsplit_once('@')
            .and_then(|(name, offset)| Some((name, offset.parse().ok()?)))
        {
            None => record_id(name),
            Some((partition, offset)) => {
                let run = self.replay_until(NEVER)?;
                let (losses, world) = (run.cluster.losses(), run.cluster.world());
                let mut lost = losses.iter().flat_map(|loss| &loss.records);
                let lost = lost.find(|one| one.partition == partition && one.offset == offset);
                let named = world
                    .config()
                    .all_partitions()
                    .filter(|one| world.config().partition_name(*one) == partition);
                let mut kept = named
                    .flat_map(|one| logs(world, one))
                    .filter_map(|(_, log)| log.at(Offset(offset)));
                lost.and_then(|one| record_id(&one.value))
                    .or_else(|| Some(kept.next()?.0))
            }
        };
        found
            .filter(|record| self.request_of(*record).is_some())
            .ok_or_else(|| {
                let forms =
                    "a session has no values, so name a record as `m17`, or by partition and offset as `orders-0@4`";
                Error(format!("no client writes the record `{name}`: {forms}"))
            })
    }

    /// Returns start and end of the window of a record. It ends when a leader lacks the record, or else after its last lost copy.
    fn follow(&self, record: RecordId, purpose: Purpose) -> Result<(Span, Span), Error> {
        let (sent, partition, first) = self.request_of(record).expect("a client writes this record");
        let mut run = self.replay_until(sent)?;
        let mut sizes = Sizes::new(purpose, &run);
        let (mut base, mut copies, mut end) = (None, 0, sent + FOLLOWED);
        while run.advance(NEVER)? {
            sizes.mark(&run);
            run.drop_steps();
            let world = run.cluster.world();
            let newest = |(_, log): (BrokerId, &Log)| {
                log.batches()
                    .last()
                    .filter(|last| last.records[0] == first)
                    .map(|last| last.base)
            };
            base = base.or_else(|| logs(world, partition).find_map(newest));
            let Some(base) = base else { continue };
            let has = |log: &Log| base < log.start() || log.at(base).is_some_and(|(record, _)| record == first);
            let count = logs(world, partition).filter(|(_, log)| has(log)).count();
            let leader = authority(world).partition(partition).and_then(|state| state.leader);
            let leader = leader.filter(|id| life(world, *id).is_some_and(is_serving));
            let is_sealed = logs(world, partition).any(|(id, log)| Some(id) == leader && !has(log));
            if count < std::mem::replace(&mut copies, count) || is_sealed {
                end = run.time() + Span::from_us(1);
            }
            if is_sealed {
                break;
            }
        }
        Ok((sizes.earliest(end).max(sent), end))
    }

    /// Keeps the steps from a time on. Without `to`, they end at a violation. With a purpose, they end at its limit.
    fn cut(
        &self,
        from: Span,
        to: Option<Span>,
        purpose: Option<Purpose>,
        record: Option<RecordId>,
    ) -> Result<Excerpt, Error> {
        let mut run = self.replay_until(from)?;
        let (skipped, known) = (
            run.steps() - run.cluster.decisions().len(),
            run.cluster.violations().len(),
        );
        let start = (from > Span::ZERO).then(|| run.cluster.world().clone());
        let mut sizes = purpose.map(|purpose| Sizes::new(purpose, &run));
        let mut end = to;
        while (to.is_some() || run.cluster.violations().len() == known) && run.advance(end.unwrap_or(NEVER))? {
            sizes.iter_mut().for_each(|sizes| sizes.mark(&run));
            if sizes.as_ref().is_some_and(|sizes| sizes.total() > sizes.limit()) {
                end = Some(run.time());
            }
        }
        let cluster = &run.cluster;
        let violation = cluster.violations().get(known);
        let last = violation.filter(|_| to.is_none()).map(|(step, _)| *step);
        let refused = |problem: Box<Diagnostic>| Error(problem.message.to_string());
        let built = build(cluster.scenario(), Some(TimeModel::Clock)).map_err(refused)?;
        let initial = start
            .map_or_else(|| built.initial(), |start| start.moved_to(&built.config))
            .into_values();
        let run = Run {
            scenario: cluster.scenario(),
            pace: TimeModel::Clock,
            seed: self.header.seed,
            decisions: &cluster.decisions()[..last.unwrap_or(cluster.decisions().len())],
            violation: violation.map(|(_, violation)| violation),
        };
        let mut trace = TraceFile::record_from(&run, Some(&initial)).map_err(refused)?;
        if let (Some(violated), Some((step, _))) = (&mut trace.header.violated, violation) {
            violated.step = *step;
        }
        let has_record = |loss: &Loss| loss.records.iter().any(|one| record_id(&one.value) == record);
        let extent = Extent {
            skipped,
            from,
            to: end,
            record: record.and_then(|record| Some((record, self.request_of(record)?.2))),
            loss: record.and_then(|_| cluster.losses().into_iter().find(has_record)),
        };
        Ok(Excerpt { trace, initial, extent })
    }

    /// Returns the virtual time of a step, to a millisecond. Returns `None` if the session has fewer steps.
    ///
    /// # Errors
    /// If an input does not fit its cluster.
    pub fn time_of(&self, step: usize) -> Result<Option<Span>, Error> {
        let (mut run, mut before) = (self.replay()?, Span::ZERO);
        while run.steps() < step {
            before = run.time();
            let due = run.cluster.next_due().saturating_since(run.cluster.now());
            if !run.advance(before + due.max(Span::from_ms(1)))? {
                return Ok(None);
            }
            run.drop_steps();
        }
        Ok(Some(run.time().saturating_sub(Span::from_ms(1)).max(before)))
    }
}

/// Returns the logs of the replicas of a partition.
fn logs<'w>(world: &'w World<'_>, partition: Partition) -> impl Iterator<Item = (BrokerId, &'w Log)> {
    let brokers = world.config().broker_ids();
    brokers.filter_map(move |id| Some((id, replica_log(world, id, partition)?)))
}
