//! Sums up a run over time, in a bounded number of periods: its faults, leaders, ISR sizes, acknowledged writes and their latency.

use models::fact::Fact;
use models::message::Msg;
use models::message::producing::Request;
use models::terms::ids::{BrokerId, Partition, RecordId};
use models::{Kafka, World};
use rustc_hash::FxHashMap;
use serde::Serialize;
use sim_core::{Op, Scratch, Span};

use crate::external::is_internal;
use crate::state::controlled;

/// With more periods, each two become one.
const PERIODS_MAX: usize = 400;
const FIRST_PERIOD: Span = Span::from_ms(100);

/// The most partitions whose leaders and ISR sizes are kept, and the most faults that a period names.
const PARTITIONS_MAX: usize = 6;
const NAMED_FAULTS_MAX: usize = 6;

/// A run as a list of equally long periods.
#[derive(Clone, Debug, Serialize)]
pub struct Timeline {
    pub period_ms: u64,
    /// The names of the first partitions of the user's topics.
    pub partitions: Vec<String>,
    pub periods: Vec<Period>,
    #[serde(skip)]
    shown: Vec<Partition>,
    /// The time of the first request of each batch without a result, by its first record.
    #[serde(skip)]
    sent: FxHashMap<RecordId, Span>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Period {
    /// The number of faults and of their ends, and the first ones in words.
    pub faults: u64,
    pub named_faults: Vec<String>,
    /// The last leader of each partition.
    pub leaders: Vec<Option<BrokerId>>,
    /// The smallest ISR of each partition.
    pub isr_sizes: Vec<usize>,
    pub acknowledged: u64,
    /// The longest time from the first request of a batch to its acknowledgement.
    pub latency_us: u64,
}

impl Period {
    fn extend(&mut self, next: &Self) {
        self.faults += next.faults;
        self.named_faults.extend_from_slice(&next.named_faults);
        self.named_faults.truncate(NAMED_FAULTS_MAX);
        self.leaders.clone_from(&next.leaders);
        for (size, next) in self.isr_sizes.iter_mut().zip(&next.isr_sizes) {
            *size = (*size).min(*next);
        }
        self.acknowledged += next.acknowledged;
        self.latency_us = self.latency_us.max(next.latency_us);
    }
}

impl Timeline {
    pub(crate) fn new(world: &World<'_>) -> Self {
        let config = world.config();
        let of_user = config
            .all_partitions()
            .filter(|partition| !is_internal(&config.topic_of(*partition).name));
        let shown: Vec<Partition> = of_user.take(PARTITIONS_MAX).collect();
        let mut timeline = Self {
            period_ms: FIRST_PERIOD.as_us() / 1_000,
            partitions: shown
                .iter()
                .map(|partition| config.partition_name(*partition))
                .collect(),
            periods: Vec::new(),
            shown,
            sent: FxHashMap::default(),
        };
        timeline.periods.push(timeline.without_events(world));
        timeline
    }

    /// Adds the last step. `fault` has its words, if it is a fault.
    pub(super) fn note(&mut self, world: &World<'_>, scratch: &Scratch<Kafka>, fault: Option<String>, time: Span) {
        self.reach(world, time);
        let mut events = Period {
            faults: u64::from(fault.is_some()),
            named_faults: fault.into_iter().collect(),
            ..self.without_events(world)
        };
        for (_, op) in &scratch.ops {
            match op {
                Op::Push(Msg::Produce { records, .. }) => self.note_request(records, time),
                Op::Push(Msg::Request(request)) => {
                    if let Request::Produce(_, batches) = &**request {
                        batches.iter().for_each(|batch| self.note_request(&batch.records, time));
                    }
                }
                Op::Record(_, Fact::Acked { partition, records, .. }) => {
                    let sent = records.first().and_then(|first| self.sent.remove(first));
                    if !is_internal(&world.config().topic_of(*partition).name) {
                        events.acknowledged += records.len() as u64;
                        events.latency_us = events.latency_us.max(time.saturating_sub(sent.unwrap_or(time)).as_us());
                    }
                }
                Op::Record(_, Fact::GaveUp { first, .. }) => drop(self.sent.remove(first)),
                _ => {}
            }
        }
        self.periods
            .last_mut()
            .expect("a timeline has a period")
            .extend(&events);
    }

    fn note_request(&mut self, records: &[RecordId], time: Span) {
        if let Some(first) = records.first() {
            self.sent.entry(*first).or_insert(time);
        }
    }

    /// Adds periods until the last one has this time.
    fn reach(&mut self, world: &World<'_>, time: Span) {
        while self.periods.len() as u64 * self.period_ms <= time.as_us() / 1_000 {
            if self.periods.len() == PERIODS_MAX {
                let joined = |[first, second]: &[Period; 2]| {
                    let mut both = first.clone();
                    both.extend(second);
                    both
                };
                self.periods = self.periods.as_chunks().0.iter().map(joined).collect();
                self.period_ms *= 2;
            }
            self.periods.push(self.without_events(world));
        }
    }

    fn without_events(&self, world: &World<'_>) -> Period {
        let states = || {
            self.shown
                .iter()
                .map(|partition| controlled(world).partition(*partition))
        };
        Period {
            leaders: states().map(|state| state?.leader).collect(),
            isr_sizes: states().map(|state| state.map_or(0, |state| state.isr.len())).collect(),
            ..Period::default()
        }
    }
}
