//! Decides when a leader serves the fetch of a follower, and how many batches the response has.
//!
//! The model fetches each partition separately. The fetches of a follower that reach a leader at the same time stand for one request
//! of Kafka. They share its limit of bytes, and one check of each quota.
//!
//! Differs from Kafka: a throttled fetch waits in its queue. In Kafka, the follower leaves the partition out of its
//! request, or the leader responds without records.

use std::collections::{BTreeMap, BTreeSet};

use models::fact::Fact;
use models::message::{Command, Fetch, FetchResult, Msg};
use models::state::log::Log;
use models::state::replica::Role;
use models::state::slots::Slot;
use models::terms::disks::DiskEffect;
use models::terms::ids::{BrokerId, Node, Offset, Partition};
use models::terms::{Batch, Event, Lane, Timer, supplied};
use models::{Kafka, World};
use rustc_hash::FxHashMap;
use sim_core::{Action, Instant, Op, Span, Timed};

use super::limits::{Side, Sizes};
use super::rate::Rate;
use crate::state::{Place, leading, life, log, next_message, replica};

/// The tool moves all partitions with one request, and the model with one command each. Throttled fetches wait so long for the next one.
const NEXT_COMMAND: Span = Span::from_ms(50);

/// On a slow link, a backlog above this size is fetched in Kafka's portions.
const SMALL_BACKLOG: u64 = 16 << 10;

/// Returns the bytes of the whole batches that a replica reads from an offset, up to a limit and to the end of that segment.
pub type SegmentRead<'r> = dyn FnMut(Place, Offset, u64) -> u64 + 'r;

/// The decision about an action that is due, from data that the world does not have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Admission {
    /// The action happens.
    Now,
    /// The action happens, and its handler gets this value if it asks for it by this name.
    With(&'static str, u32),
    /// The action is postponed.
    After(Span),
}

impl Admission {
    /// Returns the time for which the action waits.
    pub fn delay(self) -> Option<Span> {
        match self {
            Self::After(span) => Some(span),
            Self::Now | Self::With(..) => None,
        }
    }
}

/// The way of one partition from its leader to a follower.
#[derive(Clone, Copy)]
struct Route {
    leader: BrokerId,
    follower: BrokerId,
    partition: Partition,
}

impl Route {
    fn broker(self, side: Side) -> BrokerId {
        match side {
            Side::Leader => self.leader,
            Side::Follower => self.follower,
        }
    }

    fn place(self, side: Side) -> Place {
        (self.broker(side), self.partition)
    }
}

/// A route at the present step, with the limits that apply to it.
#[derive(Clone, Copy)]
struct Transfer<'a, 'm> {
    timed: &'a Timed<'m, Kafka>,
    sizes: Sizes<'a>,
    route: Route,
}

/// One request of a follower to a leader.
#[derive(Clone, Debug, Default)]
struct Request {
    time: Instant,
    /// The bytes of its response so far.
    bytes: u64,
    /// The quotas that were checked for it, and whether each was exceeded.
    exceeded: BTreeMap<Side, bool>,
}

/// The part of a log that a response carries.
#[derive(Clone, Copy)]
struct Portion {
    batches: usize,
    /// Includes the beginning of the next batch, which Kafka sends up to the limit and the follower drops.
    bytes: u64,
}

/// The replica fetchers and the replication quotas of all brokers.
#[derive(Clone, Debug, Default)]
pub struct Fetchers {
    /// The last request of each follower to each leader.
    requests: BTreeMap<(BrokerId, BrokerId), Request>,
    rates: BTreeMap<(BrokerId, Side), Rate>,
    /// The bytes that each broker copies between its directories.
    move_rates: BTreeMap<BrokerId, Rate>,
    /// The leader's high watermark in the last response to a throttled follower.
    high_watermarks: BTreeMap<Place, Offset>,
    /// The bytes of the responses in flight that count for the quota of their follower.
    unrecorded: BTreeMap<Place, u64>,
    /// The followers whose response in flight is larger than a segment.
    oversized: BTreeSet<Place>,
    /// The replicas that have moved to another log directory.
    moved: BTreeSet<Place>,
    /// The followers outside the ISR that copy under a throttle, with the time of their first fetch and whether one had to wait.
    copies: BTreeMap<Place, (Instant, bool)>,
    /// The time by which each throttled fetch was checked again, and its successor has arrived.
    busy_until: Option<Instant>,
    /// The time up to which throttled fetches wait for further partitions of a reassignment.
    gathers_until: Instant,
    /// The `segment.bytes` of partitions, and the number of changes of all settings at the time of reading them.
    segment_bytes: FxHashMap<Partition, Option<u64>>,
    read_settings_at: u64,
}

impl Fetchers {
    /// Returns true while a throttle holds a fetch back, and between two such fetches.
    pub fn is_throttling(&self, now: Instant) -> bool {
        self.busy_until.is_some_and(|until| now <= until)
    }

    /// Returns true if the action belongs to a copy under a throttle.
    pub fn is_throttled_copy(&self, action: &Action<Kafka>) -> bool {
        match action {
            Action::Deliver(Slot::Queue(_, Node::Broker(to), Lane::Fetch(partition))) => {
                self.copies.contains_key(&(*to, *partition))
            }
            Action::Fire(Node::Broker(id), Timer::CopyLog(_)) => self.move_rates.contains_key(id),
            _ => false,
        }
    }

    /// Decides whether an action that is due happens now, and with which value.
    pub fn admit(&mut self, timed: &Timed<'_, Kafka>, sizes: Sizes<'_>, action: &Action<Kafka>) -> Admission {
        if let Action::Fire(Node::Broker(id), Timer::CopyLog(partition)) = *action {
            return self.admit_copy(timed, sizes, (id, partition));
        }
        let Action::Deliver(lane @ Slot::Queue(Node::Broker(from), Node::Broker(to), Lane::Fetch(partition))) = *action
        else {
            return Admission::With(supplied::FENCED_SESSIONS, 1);
        };
        let route = |leader, follower| Route {
            leader,
            follower,
            partition,
        };
        let on = |route| Transfer { timed, sizes, route };
        match next_message(&timed.world, lane) {
            Some(Msg::Fetch(fetch)) => self.admit_fetch(on(route(to, from)), fetch, lane),
            Some(Msg::Fetched(fetched)) => self.admit_response(on(route(from, to)), &fetched.result),
            _ => Admission::Now,
        }
    }

    /// Decides about the next read of a move between directories. Kafka: `LocalLeaderEndPoint.buildFetch`.
    fn admit_copy(&mut self, timed: &Timed<'_, Kafka>, sizes: Sizes<'_>, (id, partition): Place) -> Admission {
        let (world, now) = (&timed.world, timed.now());
        let source = log(world, id, partition);
        let directories = life(world, id).directories.as_ref();
        let moving = directories.and_then(|all| all.moves.get(&partition));
        let backlog = moving.map(|moving| in_one_segment(source, source.read_from(moving.copy.end())));
        let portion = portion(sizes, backlog.unwrap_or_default(), sizes.partition_fetch_bytes());
        if let Some(bound) = sizes.move_rate(id).filter(|_| portion.batches > 0) {
            let windows = sizes.move_quota_windows();
            let rate = self.move_rates.entry(id).or_insert_with(|| Rate::new(now));
            if rate.exceeds(windows, bound, now) {
                let wait = world.config().times.fetch_backoff.max(Span::from_ms(1));
                self.busy_until = self.busy_until.max(Some(now + wait + checker::settling::window(timed)));
                return Admission::After(wait);
            }
            rate.record(windows, portion.bytes, now);
        }
        Admission::With(supplied::FETCH_BATCHES, portion.batches.max(1) as u32)
    }

    fn admit_response(&mut self, transfer: Transfer<'_, '_>, result: &FetchResult) -> Admission {
        let Transfer { timed, sizes, route } = transfer;
        let now = timed.now();
        let cuts_batches = !timed.world.config().rules(route.follower).first_batch_whole().is_on();
        let follower = route.place(Side::Follower);
        if let Some(bytes) = self.unrecorded.remove(&follower) {
            let rate = self.rates.entry((route.follower, Side::Follower));
            let rate = rate.or_insert_with(|| Rate::new(now));
            rate.record(sizes.quota_windows(), bytes, now);
        }
        let exceeds_fetch = |first: &Batch| (sizes.batch_bytes)(first) > sizes.partition_fetch_bytes();
        match result {
            FetchResult::Records { batches, .. } if cuts_batches && batches.first().is_some_and(exceeds_fetch) => {
                Admission::With(supplied::LARGER_THAN_FETCH, 1)
            }
            FetchResult::Records { .. } if self.oversized.remove(&follower) => {
                Admission::With(supplied::LARGER_THAN_SEGMENT, 1)
            }
            FetchResult::OutOfRange { .. } if self.moved.contains(&route.place(Side::Leader)) => {
                Admission::With(supplied::LEADER_MOVED, 1)
            }
            _ => Admission::Now,
        }
    }

    fn admit_fetch(&mut self, transfer: Transfer<'_, '_>, fetch: &Fetch, lane: Slot) -> Admission {
        let Transfer { timed, sizes, route } = transfer;
        let (world, now) = (&timed.world, timed.now());
        let config = world.config();
        let backlog = backlog(world, route, fetch);
        let throttle = |side| sizes.throttle(config, side, route.broker(side), route.partition);
        if backlog.is_empty() {
            self.high_watermarks.remove(&route.place(Side::Follower));
            return Admission::Now;
        }
        let quotas = [Side::Follower, Side::Leader].map(|side| Some((side, throttle(side)?)));
        let is_throttled = quotas.iter().any(Option::is_some);
        // A follower rejects a whole response with a damaged batch, so the size of that response matters.
        let is_damaged = log(world, route.leader, route.partition).has_irregular_files();
        if !is_throttled && (backlog.len() == 1 || !sizes.limits_all && !is_damaged) {
            return Admission::Now;
        }
        if let Some(wait) = self.wait_for_quotas(transfer, fetch.from, quotas) {
            self.busy_until = self.busy_until.max(Some(now + wait + checker::settling::window(timed)));
            return Admission::After(wait);
        }
        let link_delay = timed.detour(lane);
        let request = self.request(route, now);
        let room = sizes.response_fetch_bytes().saturating_sub(request.bytes);
        let limit = sizes.partition_fetch_bytes().min(room);
        // Only the first partition of a response gets a batch above the limit (KIP-74). The others lead the next request.
        if request.bytes > 0 && (sizes.batch_bytes)(&backlog[0]) > room {
            let one_way = Span::from_us(config.times.latency.base_us.into()) + link_delay;
            return Admission::After(one_way * 2);
        }
        // Differs from Kafka: the response to an unthrottled fetch of a follower has at most 8 batches, because a round
        // trip costs almost no time. The limit is lifted for a follower that lacks more than 16 KiB on a slow link,
        // and for a leader with damaged files. Kafka limits only the bytes.
        let usual = backlog.len().min(config.fetch_batches.into());
        let is_slow = link_delay > Span::ZERO && portion(sizes, backlog, SMALL_BACKLOG).batches < backlog.len();
        let offered = if is_throttled || is_slow || is_damaged {
            backlog
        } else {
            &backlog[..usual]
        };
        let portion = portion(sizes, offered, limit);
        request.bytes += portion.bytes;
        for (side, _) in quotas.into_iter().flatten() {
            self.charge(transfer, side, portion.bytes);
        }
        if portion.batches == usual {
            Admission::Now
        } else {
            Admission::With(supplied::FETCH_BATCHES, portion.batches as u32)
        }
    }

    /// Returns the request that a fetch belongs to.
    fn request(&mut self, route: Route, now: Instant) -> &mut Request {
        let request = self.requests.entry((route.follower, route.leader)).or_default();
        if request.time != now {
            *request = Request {
                time: now,
                ..Request::default()
            };
        }
        request
    }

    /// Returns the time until the next attempt if a quota holds the fetch back. A replica in sync is exempt, but its bytes count.
    ///
    /// Kafka: `RemoteLeaderEndPoint.shouldFollowerThrottle`, `ReplicaManager.shouldLeaderThrottle`.
    fn wait_for_quotas(
        &mut self,
        transfer: Transfer<'_, '_>,
        from: Offset,
        quotas: [Option<(Side, u64)>; 2],
    ) -> Option<Span> {
        let Transfer { timed, route, .. } = transfer;
        let (world, now) = (&timed.world, timed.now());
        let follower = route.place(Side::Follower);
        let in_isr = is_in_isr(world, route);
        for (side, bound) in quotas.into_iter().flatten() {
            let is_in_sync = match side {
                // The follower has no ISR. It compares its log with the high watermark of its last response.
                Side::Follower => self.high_watermarks.get(&follower).map_or(in_isr, |last| from >= *last),
                // A fetch at the high watermark brings its follower into the ISR.
                Side::Leader => in_isr || from >= log(world, route.leader, route.partition).high_watermark(),
            };
            if is_in_sync {
                continue;
            }
            if !in_isr {
                self.copies.entry(follower).or_insert((now, false));
            }
            if now < self.gathers_until {
                return Some(self.gathers_until.saturating_since(now));
            }
            if self.is_exceeded(transfer, side, bound) {
                self.copies
                    .entry(follower)
                    .and_modify(|(_, has_waited)| *has_waited = true);
                let times = &world.config().times;
                // A fetcher without a partition to fetch backs off. Any other request waits at the leader.
                let is_idle = side == Side::Follower && !has_partition_in_sync(world, route);
                return Some(if is_idle { times.fetch_backoff } else { times.fetch_wait }.max(Span::from_ms(1)));
            }
        }
        None
    }

    /// Checks a quota, once for each request.
    fn is_exceeded(&mut self, transfer: Transfer<'_, '_>, side: Side, bound: u64) -> bool {
        let Transfer { timed, sizes, route } = transfer;
        let now = timed.now();
        if let Some(known) = self.request(route, now).exceeded.get(&side) {
            return *known;
        }
        let windows = sizes.quota_windows();
        let rate = self.rate(transfer, side);
        let is_exceeded = rate.exceeds(windows, bound, now);
        if side == Side::Leader {
            // The leader records each response, also one without records.
            rate.record(windows, 0, now);
        }
        self.request(route, now).exceeded.insert(side, is_exceeded);
        is_exceeded
    }

    /// Returns the measurement of a broker. A leader has measured since before the throttle, with the empty responses to its followers.
    fn rate(&mut self, transfer: Transfer<'_, '_>, side: Side) -> &mut Rate {
        let Transfer { timed, sizes, route } = transfer;
        let (now, windows) = (timed.now(), sizes.quota_windows());
        self.rates.entry((route.broker(side), side)).or_insert_with(|| {
            if side == Side::Follower || !has_follower_in_sync(&timed.world, route.leader) {
                return Rate::new(now);
            }
            let mut time = Instant::from_us(now.as_us().saturating_sub(windows.total().as_us()));
            let mut rate = Rate::new(time);
            while time < now {
                rate.record(windows, 0, time);
                time += windows.length;
            }
            rate
        })
    }

    /// Counts the bytes of a response for a quota: at once for the leader, and on arrival for the follower.
    fn charge(&mut self, transfer: Transfer<'_, '_>, side: Side, bytes: u64) {
        let Transfer { timed, sizes, route } = transfer;
        match side {
            Side::Leader => {
                let windows = sizes.quota_windows();
                self.rate(transfer, side).record(windows, bytes, timed.now());
            }
            Side::Follower => {
                let high_watermark = log(&timed.world, route.leader, route.partition).high_watermark();
                self.high_watermarks.insert(route.place(side), high_watermark);
                self.unrecorded.insert(route.place(side), bytes);
            }
        }
    }

    /// Follows the last action. Returns a sentence for each copy that a throttle has delayed, and that is now complete.
    pub fn on_step(
        &mut self,
        timed: &Timed<'_, Kafka>,
        sizes: Sizes<'_>,
        read: &mut SegmentRead<'_>,
        action: &Action<Kafka>,
    ) -> Option<String> {
        match action {
            Action::Command(_, Command::Reassign(..)) => self.gathers_until = timed.now() + NEXT_COMMAND,
            Action::Environment(Event::Start(id)) => {
                self.rates.retain(|(broker, _), _| broker != id);
                self.move_rates.remove(id);
                self.high_watermarks.retain(|(broker, _), _| broker != id);
                self.copies.retain(|(broker, _), _| broker != id);
            }
            _ => {}
        }
        for (slot, op) in &timed.scratch.ops {
            if let Op::Record(Node::Broker(id), Fact::Disk(partition, fact)) = op
                && matches!(fact.effect, DiskEffect::Moved(_))
            {
                self.moved.insert((*id, *partition));
            }
            if let Op::Record(Node::Broker(id), Fact::Dropped(partition)) = op {
                let place = (*id, *partition);
                self.copies.remove(&place);
                self.high_watermarks.remove(&place);
                self.moved.remove(&place);
            }
            let (Slot::Queue(Node::Broker(leader), Node::Broker(follower), _), Op::Push(Msg::Fetched(fetched))) =
                (*slot, op)
            else {
                continue;
            };
            let route = Route {
                leader,
                follower,
                partition: fetched.partition,
            };
            if let Some(rate) = self.rates.get_mut(&(leader, Side::Leader)) {
                rate.record(sizes.quota_windows(), 0, timed.now());
            }
            let has_records = matches!(&fetched.result, FetchResult::Records { batches, .. } if !batches.is_empty());
            let transfer = Transfer { timed, sizes, route };
            if has_records
                && let Some(segment_bytes) = self.segment_bytes(transfer)
                && exceeds_segment(transfer, read, fetched.from, segment_bytes)
            {
                self.oversized.insert(route.place(Side::Follower))
            } else {
                self.oversized.remove(&route.place(Side::Follower))
            };
        }
        let Action::Deliver(Slot::Queue(Node::Broker(follower), Node::Broker(leader), Lane::Fetch(partition))) =
            *action
        else {
            return None;
        };
        self.end_copy(timed, leader, (follower, partition))
    }

    /// Returns the `segment.bytes` that a partition was given. They are kept, because each response needs them.
    fn segment_bytes(&mut self, transfer: Transfer<'_, '_>) -> Option<u64> {
        let Transfer { timed, sizes, route } = transfer;
        if std::mem::replace(&mut self.read_settings_at, sizes.changes) != sizes.changes {
            self.segment_bytes.clear();
        }
        *self.segment_bytes.entry(route.partition).or_insert_with(|| {
            let topic = &timed.world.config().topic_of(route.partition).name;
            sizes.configs.effective(topic, "segment.bytes")?.parse().ok()
        })
    }

    /// Ends the copy of a follower that its leader has just proposed for the ISR, and describes it if it had to wait.
    fn end_copy(&mut self, timed: &Timed<'_, Kafka>, leader: BrokerId, place: Place) -> Option<String> {
        let (since, has_waited) = *self.copies.get(&place)?;
        let (follower, partition) = place;
        let leading = leading(&timed.world, (leader, partition))?;
        if !leading.maximal_isr().contains(&follower) {
            return None;
        }
        self.copies.remove(&place);
        let tenths = (timed.now().saturating_since(since).as_us() + 50_000) / 100_000;
        let name = timed.world.config().partition_name(partition);
        let time = format!("{}.{} s", tenths / 10, tenths % 10);
        has_waited.then(|| format!("broker {follower} has caught up with {name} after {time} under a throttle"))
    }
}

/// Returns the batches that a leader has for a fetch. Returns none if it rejects the fetch for its role, its epoch or its offset.
fn backlog<'w>(world: &'w World<'_>, route: Route, fetch: &Fetch) -> &'w [Batch] {
    let leader = replica(world, route.leader, route.partition);
    let log = log(world, route.leader, route.partition);
    let is_replica = matches!(&leader.role, Role::Leader(leading) if leading.peer(route.follower).is_some());
    let is_current = fetch.epoch.is_none_or(|epoch| epoch == leader.leader_epoch);
    if is_replica && is_current && fetch.from >= log.start() {
        in_one_segment(log, log.read_from(fetch.from))
    } else {
        &[]
    }
}

/// Returns the first of these batches of a log, up to the end of their segment. A tiered log is read across its segments.
fn in_one_segment<'b>(log: &Log, batches: &'b [Batch]) -> &'b [Batch] {
    let first = batches.first().filter(|_| log.local_segments().is_none());
    match first.and_then(|first| log.segment_bases().find(|base| *base > first.base)) {
        Some(end) => &batches[..batches.partition_point(|batch| batch.base < end)],
        None => batches,
    }
}

/// Returns the first batches that fit into a limit of bytes, and at least one.
fn portion(sizes: Sizes<'_>, batches: &[Batch], limit: u64) -> Portion {
    let mut taken = Portion { batches: 0, bytes: 0 };
    for batch in batches {
        let bytes = taken.bytes + (sizes.batch_bytes)(batch);
        if taken.batches > 0 && bytes > limit {
            taken.bytes = taken.bytes.max(limit);
            break;
        }
        taken.batches += 1;
        taken.bytes = bytes;
    }
    taken
}

fn is_in_isr(world: &World<'_>, route: Route) -> bool {
    leading(world, route.place(Side::Leader)).is_some_and(|leading| leading.isr.contains(&route.follower))
}

/// Returns true if the follower is in sync with this leader in any partition.
fn has_partition_in_sync(world: &World<'_>, route: Route) -> bool {
    let mut hosted = world.config().hosted(route.leader);
    hosted.any(|partition| is_in_isr(world, Route { partition, ..route }))
}

/// Returns true if a broker leads any partition with a follower in its ISR.
fn has_follower_in_sync(world: &World<'_>, id: BrokerId) -> bool {
    let mut hosted = world.config().hosted(id);
    hosted.any(|partition| leading(world, (id, partition)).is_some_and(|leading| leading.isr.len() > 1))
}

/// Returns true if Kafka's response from this offset has more bytes than `segment.bytes`. A response ends with the leader's
/// segment, so this needs a segment from before the setting was lowered.
fn exceeds_segment(transfer: Transfer<'_, '_>, read: &mut SegmentRead<'_>, from: Offset, segment_bytes: u64) -> bool {
    let Transfer { timed, sizes, route } = transfer;
    let backlog = log(&timed.world, route.leader, route.partition).read_from(from);
    if portion(sizes, backlog, segment_bytes.saturating_add(1)).bytes <= segment_bytes {
        return false;
    }
    let limit = sizes.partition_fetch_bytes();
    read(route.place(Side::Leader), from, limit) > segment_bytes
}
