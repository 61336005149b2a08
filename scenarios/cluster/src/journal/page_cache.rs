//! Follows the write-back of the page cache, which limits the batches that a power loss can destroy.
//!
//! Kafka leaves the flush to the operating system. By default, Linux looks every 5 s for pages that have been dirty for 30 s
//! (`vm.dirty_writeback_centisecs`, `vm.dirty_expire_centisecs`). A broker does not learn of that, so its log still counts them as unflushed.

use std::collections::VecDeque;

use models::state::slots::{Slot, Value};
use models::terms::ids::{Node, Offset};
use models::terms::{End, Local};
use models::{Kafka, World};
use sim_core::{Input, Instant, Offer, Span};

use crate::state::log;

/// The age at which a batch counts as on the disk. The writing begins after 30 to 35 s, and a busy disk gets the rest of the minute.
const WRITTEN_BACK: Span = Span::from_s(60);

/// Appends within this time count as one, with the time of the last.
const RESOLUTION: Span = Span::from_ms(500);

/// The recent appends to each log, by the index of its slot.
#[derive(Clone, Debug, Default)]
pub(super) struct PageCaches(Vec<Appends>);

#[derive(Clone, Debug, Default)]
struct Appends {
    end: Offset,
    /// The first offset of some appends, and the time of the first of them. The oldest come first.
    recent: VecDeque<(Offset, Instant)>,
}

impl Appends {
    fn follow(&mut self, end: Offset, now: Instant) {
        let from = std::mem::replace(&mut self.end, end);
        if end < from {
            self.recent.iter_mut().for_each(|(first, _)| *first = end.min(*first));
        } else if end > from && self.recent.back().is_none_or(|(_, time)| *time + RESOLUTION < now) {
            while self.recent.pop_front_if(|(_, time)| !is_dirty(*time, now)).is_some() {}
            self.recent.push_back((from, now));
        }
    }

    /// Returns the offset from which on the log may be only in the page cache.
    fn dirty_from(&self, now: Instant) -> Offset {
        let mut dirty = self.recent.iter().filter(|(_, time)| is_dirty(*time, now));
        dirty.next().map_or(self.end, |(first, _)| *first)
    }
}

fn is_dirty(first_append: Instant, now: Instant) -> bool {
    now < first_append + RESOLUTION + WRITTEN_BACK
}

impl PageCaches {
    /// Follows the logs that the last step has written.
    pub(super) fn note(&mut self, world: &World<'_>, written: &[usize], now: Instant) {
        for place in written {
            if let Value::Log(log) = &world.values()[*place] {
                if self.0.len() <= *place {
                    self.0.resize_with(place + 1, Appends::default);
                }
                self.0[*place].follow(log.end(), now);
            }
        }
    }

    /// Returns the number of batches that an action can destroy, for each unflushed log that loses power in it, in the order of its steps.
    pub(super) fn dirty_batches(&self, world: &World<'_>, offer: &Offer<Kafka>, now: Instant) -> VecDeque<u32> {
        let of_step = |step: &(Node, Input<Kafka>)| {
            let (Node::Broker(id), Input::Local(Local::EndReplica(End::Power, partition))) = step else {
                return None;
            };
            let log = log(world, *id, *partition);
            let appends = self.0.get(world.index(Slot::Log(*id, *partition)));
            let dirty_from = appends.map_or(Offset::ZERO, |appends| appends.dirty_from(now));
            let unflushed = &log.batches()[log.journal().durable()..];
            let dirty = unflushed.iter().filter(|batch| batch.end() > dirty_from);
            (!unflushed.is_empty()).then(|| dirty.count() as u32)
        };
        offer.steps.iter().filter_map(of_step).collect()
    }
}
