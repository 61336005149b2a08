//! Lets a journal measure its run, also if it keeps no history.

use models::{Kafka, World};
use sim_core::{Action, Instant, Span, Timed};

use super::entries::Ended;
use super::measurements::{Lasted, Measurements, RecordCounts};
use super::outages::{Outage, Periods};
use super::run::Journal;
use super::write_meter::{KnownOutages, WriteMeter};
use crate::external::is_internal;

/// How far the cluster and its producers have recovered from the faults so far.
pub(crate) struct Recovery {
    /// Whether each partition has a working leader, and each producer gets its acknowledgements.
    pub(crate) is_available: bool,
    pub(crate) is_in_sync: bool,
    /// The last time at which a partition lost or regained its leader or its full ISR.
    pub(crate) changed: Instant,
}

impl<'c> Journal<'c, '_> {
    /// Measures the run from now on, and lets its script begin after `delay`.
    pub(crate) fn measure(&mut self, delay: Span) {
        self.meter = Some(Box::default());
        self.begin += delay;
        self.time_end = self.time_end.map(|end| end + delay);
    }

    pub(crate) fn is_measured(&self) -> bool {
        self.meter.is_some()
    }

    /// Notes the time of a fault or a repair.
    pub(crate) fn note_scripted_event(&mut self, time: Instant) {
        self.last_scripted_event = self.last_scripted_event.max(Some(time));
    }

    /// Lets the meter follow the last step. The outages must have followed it already.
    pub(super) fn note_writes(&mut self, timed: &Timed<'c, Kafka>, action: &Action<Kafka>) {
        let (outages, begin) = (&self.outages, self.begin);
        if let Some(meter) = &mut self.meter {
            meter.note(timed, action, KnownOutages { outages, begin });
        }
    }

    pub(crate) fn note_end_of_load(&mut self, now: Instant) {
        let (outages, begin) = (&self.outages, self.begin);
        if let Some(meter) = &mut self.meter {
            meter.note_end_of_load(KnownOutages { outages, begin }, now);
        }
    }

    fn meter(&self) -> (&WriteMeter, KnownOutages<'_>) {
        let (outages, begin) = (&self.outages, self.begin);
        let meter = self.meter.as_ref().expect("the run is measured");
        (meter, KnownOutages { outages, begin })
    }

    pub(crate) fn recovery(&self, now: Instant) -> Recovery {
        let (meter, known) = self.meter();
        let (leaderless, incomplete) = (&self.outages.leaderless, &self.outages.incomplete);
        Recovery {
            is_available: leaderless.open().next().is_none() && !meter.is_stalled(known, now),
            is_in_sync: incomplete.open().next().is_none(),
            changed: self.begin + leaderless.changed.max(incomplete.changed),
        }
    }

    /// Returns the measurements of a run that ends now with so many `lost` records.
    pub(crate) fn measurements(&self, timed: &Timed<'c, Kafka>, lost: u64) -> Measurements {
        let (meter, known) = self.meter();
        let world = &timed.world;
        let leaderless = of_users(world, &self.outages.leaderless);
        let without_leader = leaderless.map(|outage| lasted_since(outage.from, outage)).max();
        let without_leader = without_leader.unwrap_or(Lasted::For(Span::ZERO));

        // A partition without a leader can still have its whole ISR, but nothing is in sync there.
        let until_in_sync = self.last_scripted_event.map(|event| {
            let incomplete = of_users(world, &self.outages.incomplete);
            let outages = incomplete.chain(of_users(world, &self.outages.leaderless));
            let ends = outages.map(|outage| lasted_since(event.saturating_since(self.begin), outage));
            ends.max().unwrap_or(Lasted::For(Span::ZERO))
        });

        let violations = self.violations.iter();
        Measurements {
            without_leader,
            without_writes: meter.without_writes(timed, known),
            until_in_sync,
            latencies: meter.latencies.clone(),
            records: RecordCounts {
                acknowledged: self.tally.acknowledged,
                failed: meter.failed,
                lost,
                duplicated: meter.duplicated(world),
            },
            written_partitions: meter.written_partitions(),
            violated: violations.map(|(_, violation)| violation.property).collect(),
            time: timed.now().saturating_since(self.begin),
            ended: self.ended.unwrap_or(Ended::Quiet),
        }
    }
}

/// Returns the outages of all partitions except those of coordinators.
fn of_users<'p>(world: &'p World<'_>, periods: &'p Periods) -> impl Iterator<Item = &'p Outage> {
    let all = periods.all().iter();
    all.filter(|outage| !is_internal(&world.config().topic_of(outage.partition).name))
}

fn lasted_since(from: Span, outage: &Outage) -> Lasted {
    outage
        .to
        .map_or(Lasted::Unended, |to| Lasted::For(to.saturating_sub(from)))
}
