//! Requests in flight to coordinators and leaders. A client looks the broker up, waits, times out and retries.
//!
//! Kafka: `NetworkClient`, `AbstractCoordinator.ensureCoordinatorReady`.

use std::collections::{BTreeMap, BTreeSet};

use models::coordinator::{RequestId, group, txn};
use models::message::Code;
use models::terms::ids::{BrokerId, Node, Offset, Partition, RecordId};
use sim_core::{Instant, Span};

use super::Place;
use crate::cluster::Cluster;
use crate::cluster::driver::Guide;
use crate::cluster::state::{has_ended, image, links};

/// `retry.backoff.ms`
const BACKOFF: Span = Span::from_ms(100);
/// `request.timeout.ms`
const REQUEST_TIMEOUT: Span = Span::from_s(30);
/// The time by which a client waits longer for `JoinGroup` than the rebalance timeout.
const JOIN_MARGIN: Span = Span::from_s(5);

/// Identifies a request over all its attempts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Number(u64);

/// The process that sends a request.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::cluster) enum Sender {
    /// A consumer, by its number.
    Consumer(u32),
    /// A transactional producer, by its number.
    Producer(u32),
    Tool,
    /// A transaction coordinator, for this `transactional.id`.
    Coordinator(Place, String),
}

/// The content of a request.
#[derive(Clone, Debug)]
pub(in crate::cluster) enum Call {
    Group(String, group::Request),
    Transaction(String, txn::Request),
    /// A record of a transaction.
    Produce(RecordId),
    /// A marker with the epoch of its coordinator.
    Mark(txn::Marker, i32),
}

/// The result of a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::cluster) enum Reply {
    Group(group::Response),
    Transaction(txn::Response),
    Appended(Result<Offset, Code>),
    /// The connection has failed, or the request has timed out.
    Missing,
}

/// Whether a sender repeats a request after a retriable error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::cluster) enum Tries {
    Once,
    /// It repeats the request until this time. Its next request of this kind waits meanwhile.
    Until(Instant),
}

#[derive(Clone, Debug)]
enum Stage {
    /// It is sent from this time on, as soon as the sender has found the broker.
    Due(Instant),
    /// It arrives at this time, or when the broker reads it.
    Sent(Instant),
    /// It waits at a coordinator.
    Handled,
    /// Its record is at this offset, and waits for the followers.
    Replicating(Offset),
    /// The response arrives at this time.
    Answered(Instant, Reply),
}

#[derive(Clone, Debug)]
struct Request {
    sender: Sender,
    partition: Partition,
    call: Call,
    tries: Tries,
    stage: Stage,
    /// The broker of the current attempt, and the time at which that times out.
    connection: Option<(BrokerId, Instant)>,
    attempts: u16,
    /// The index of its current attempt among the exchanges that the guide collects.
    exchange: Option<usize>,
}

/// A sender's knowledge of the leader of a partition.
#[derive(Clone, Copy, Debug)]
enum Lookup {
    /// The response to its request for metadata arrives at this time.
    Pending(Instant),
    Known(BrokerId),
}

/// All requests without a result.
#[derive(Clone, Debug, Default)]
pub(super) struct Requests {
    open: BTreeMap<Number, Request>,
    count: u64,
    /// The lookup of each sender, with the number of its lookups so far.
    leaders: BTreeMap<(Sender, Partition), (Lookup, usize)>,
}

impl Requests {
    /// Returns true if a request is for the leader of this partition.
    pub(super) fn concern(&self, partition: Partition) -> bool {
        self.open.values().any(|request| request.partition == partition)
    }

    /// Lets a sender look the leader up again, if it takes this broker for it.
    fn forget(&mut self, sender: &Sender, (broker, partition): Place, again: Instant) {
        if let Some((lookup, _)) = self.leaders.get_mut(&(sender.clone(), partition))
            && matches!(*lookup, Lookup::Known(known) if known == broker)
        {
            *lookup = Lookup::Pending(again);
        }
    }
}

impl Reply {
    /// Returns true if the sender must look for another broker.
    fn misses_leader(&self) -> bool {
        match self {
            Self::Group(group::Response::Refused(error)) | Self::Transaction(Err(error)) => error.misses_coordinator(),
            Self::Appended(Err(code)) => matches!(code, Code::NotLeaderOrFollower | Code::NotEnoughReplicas),
            Self::Group(_) | Self::Transaction(Ok(_)) | Self::Appended(Ok(_)) => false,
            Self::Missing => true,
        }
    }

    fn is_retriable(&self) -> bool {
        self.misses_leader() || matches!(self, Self::Transaction(Err(error)) if error.is_retriable())
    }
}

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Sends a request to the leader of a partition. The sender gets exactly one result.
    pub(in crate::cluster) fn request(
        &mut self,
        sender: Sender,
        partition: Partition,
        call: Call,
        tries: Tries,
    ) -> Number {
        if matches!(call, Call::Group(..) | Call::Transaction(..)) {
            self.use_home(partition);
        }
        let request = Request {
            sender,
            partition,
            call,
            tries,
            stage: Stage::Due(self.timed.now()),
            connection: None,
            attempts: 0,
            exchange: None,
        };
        let own = &mut self.coordinators;
        own.requests.count += 1;
        own.has_news = true;
        let number = Number(own.requests.count);
        own.requests.open.insert(number, request);
        number
    }

    /// Sends a marker of a coordinator to the broker that its metadata names.
    pub(super) fn send_marker(&mut self, from: Place, id: String, (leader, partition): Place, marker: txn::Marker) {
        let epoch = self.leadership(from).map_or(0, |own| own.epoch.0.into());
        let call = Call::Mark(marker, epoch);
        let number = self.request(Sender::Coordinator(from, id), partition, call, Tries::Once);
        self.transmit(number, leader);
    }

    /// Drops the requests of a sender that `is_meant` selects. They get no result.
    pub(in crate::cluster) fn cancel_requests(&mut self, sender: &Sender, is_meant: impl Fn(&Call) -> bool) {
        let open = &mut self.coordinators.requests.open;
        open.retain(|_, request| request.sender != *sender || !is_meant(&request.call));
    }

    /// Ends the requests of a process that was killed. Each one that can leave it now still arrives, but is not repeated.
    pub(in crate::cluster) fn drop_unsent(&mut self, sender: &Sender) {
        self.advance_coordinators();
        let open = &mut self.coordinators.requests.open;
        open.retain(|_, request| request.sender != *sender || request.connection.is_some());
        let sent = open.values_mut().filter(|request| request.sender == *sender);
        sent.for_each(|request| request.tries = Tries::Once);
    }

    /// Returns true if a request has no result yet, and `is_meant` accepts it.
    pub(in crate::cluster) fn has_request(&self, is_meant: impl Fn(&Sender, &Call, Tries) -> bool) -> bool {
        let mut open = self.coordinators.requests.open.values();
        open.any(|one| is_meant(&one.sender, &one.call, one.tries))
    }

    /// Returns true if a client waits for a leader that can write. The timers of a group stand for its members in a rebalance.
    pub(in crate::cluster) fn awaits_a_response(&self) -> bool {
        self.coordinators.requests.open.values().any(|one| {
            let is_joining = matches!(
                (&one.call, &one.stage),
                (Call::Group(_, group::Request::Join(_)), Stage::Handled)
            );
            !is_joining && !matches!(one.sender, Sender::Coordinator(..)) && self.is_writable(one.partition)
        })
    }

    /// Returns the partition of a request without a result.
    pub(in crate::cluster) fn awaited(&self, number: Number) -> Option<Partition> {
        Some(self.coordinators.requests.open.get(&number)?.partition)
    }

    /// Returns the broker that a sender takes for the leader of a partition.
    pub(in crate::cluster) fn known_leader(&self, sender: Sender, partition: Partition) -> Option<BrokerId> {
        match self.coordinators.requests.leaders.get(&(sender, partition))? {
            (Lookup::Known(broker), _) => Some(*broker),
            (Lookup::Pending(_), _) => None,
        }
    }

    /// Returns the broker that a sender takes for the leader. Otherwise looks it up, and returns the time of the next response.
    ///
    /// Differs from Kafka: a client asks the brokers that serve in turn. Kafka draws one of those with the fewest requests in flight.
    pub(in crate::cluster) fn find_leader(
        &mut self,
        sender: Sender,
        partition: Partition,
    ) -> Result<BrokerId, Instant> {
        let (now, key) = (self.timed.now(), (sender, partition));
        let first = (Lookup::Pending(now + self.latency(None) * 2), 0);
        let (mut lookup, mut count) = self.coordinators.requests.leaders.get(&key).copied().unwrap_or(first);
        if matches!(lookup, Lookup::Pending(at) if at <= now) {
            let world = &self.timed.world;
            let brokers: Vec<BrokerId> = world.config().broker_ids().filter(|id| self.serves(*id)).collect();
            let asked = brokers.get(count % brokers.len().max(1));
            let leader = asked.and_then(|id| image(world, *id).partition(partition)?.leader);
            let listening = leader.filter(|id| !has_ended(world, *id));
            (lookup, count) = (
                listening.map_or(Lookup::Pending(now + BACKOFF), Lookup::Known),
                count + 1,
            );
        }
        self.coordinators.requests.leaders.insert(key, (lookup, count));
        match lookup {
            Lookup::Known(broker) => Ok(broker),
            Lookup::Pending(at) => Err(at),
        }
    }

    /// Sends the response to an attempt, unless the sender has given that up.
    pub(super) fn respond(&mut self, id: RequestId, reply: Reply) {
        let number = Number(id.0 >> u16::BITS);
        let is_waiting = |request: &&Request| {
            request.attempts == id.0 as u16 && matches!(request.stage, Stage::Handled | Stage::Replicating(_))
        };
        if let Some(request) = self.coordinators.requests.open.get(&number).filter(is_waiting) {
            let arrival = self.timed.now() + self.latency(link(request));
            self.set_stage(number, Stage::Answered(arrival, reply));
        }
    }

    /// Lets the response to an attempt wait until the record at this offset is replicated.
    pub(super) fn respond_when_replicated(&mut self, id: RequestId, offset: Offset) {
        self.set_stage(Number(id.0 >> u16::BITS), Stage::Replicating(offset));
    }

    /// Fails the attempts at a broker whose process has ended, and drops its own requests.
    pub(super) fn break_connections(&mut self, broker: BrokerId) {
        let arrival = self.timed.now() + self.latency(None);
        let open = &mut self.coordinators.requests.open;
        open.retain(|_, request| !matches!(request.sender, Sender::Coordinator((own, _), _) if own == broker));
        for request in open.values_mut() {
            let is_lost = request.connection.is_some_and(|(to, _)| to == broker);
            if is_lost && !matches!(request.stage, Stage::Answered(_, Reply::Missing)) {
                request.stage = Stage::Answered(arrival, Reply::Missing);
            }
        }
    }

    /// Returns the times at which requests move on by themselves.
    pub(super) fn next_of_requests(&self) -> impl Iterator<Item = Instant> {
        self.coordinators.requests.open.values().flat_map(|request| {
            let stage = match request.stage {
                Stage::Due(at) | Stage::Sent(at) | Stage::Answered(at, _) => Some(at),
                Stage::Handled | Stage::Replicating(_) => None,
            };
            let end = match request.tries {
                Tries::Until(end) => Some(end),
                Tries::Once => None,
            };
            [stage, request.connection.map(|(_, timeout)| timeout), end]
                .into_iter()
                .flatten()
        })
    }

    /// Moves each request on by one stage, if that is due. The requests of a sender to one leader keep their order.
    pub(super) fn advance_requests(&mut self) {
        let now = self.timed.now();
        let (mut unsent, mut repeated) = (BTreeSet::new(), BTreeSet::new());
        for number in self.coordinators.requests.open.keys().copied().collect::<Vec<_>>() {
            let Some(request) = self.coordinators.requests.open.get(&number) else {
                continue;
            };
            let key = (request.sender.clone(), request.partition);
            let is_behind = unsent.contains(&key) || request.tries != Tries::Once && !repeated.insert(key.clone());
            match (&request.stage, request.connection) {
                _ if matches!(request.tries, Tries::Until(end) if end <= now) => self.finish(number, Reply::Missing),
                (Stage::Due(at), _) if is_behind || now < *at => drop(unsent.insert(key)),
                (Stage::Due(_), _) => match self.find_leader(key.0.clone(), key.1) {
                    Ok(broker) => self.transmit(number, broker),
                    Err(at) => {
                        self.set_stage(number, Stage::Due(at));
                        unsent.insert(key);
                    }
                },
                (_, Some((broker, timeout))) => self.advance_attempt(number, broker, timeout),
                (_, None) => unreachable!("a request that was sent has a connection"),
            }
        }
    }

    fn advance_attempt(&mut self, number: Number, broker: BrokerId, timeout: Instant) {
        let (now, request) = (self.timed.now(), &self.coordinators.requests.open[&number]);
        let (id, place) = (attempt(number, request), (broker, request.partition));
        let cut = |(from, to)| links(&self.timed.world).is_cut(Node::Broker(from), Node::Broker(to));
        let between = link(request);
        // A suspended coordinator reads no response, and its timeouts stand still.
        let listens = between.is_none_or(|(own, _)| self.serves(own));
        match &request.stage {
            Stage::Sent(at) if *at <= now && self.serves(broker) && !between.is_some_and(cut) => {
                let call = request.call.clone();
                self.set_stage(number, Stage::Handled);
                self.serve(place, id, call);
            }
            Stage::Answered(at, reply) if *at <= now && listens && !between.is_some_and(|(own, to)| cut((to, own))) => {
                self.receive(number, place, reply.clone());
            }
            _ if timeout <= now && listens => self.receive(number, place, Reply::Missing),
            Stage::Replicating(offset) if self.serves(broker) => match self.leadership(place) {
                None => self.respond(id, Reply::Appended(Err(Code::NotLeaderOrFollower))),
                Some(own) if own.has_replicated(offset.plus(1)) => self.respond(id, Reply::Appended(Ok(*offset))),
                Some(_) => {}
            },
            Stage::Due(_) | Stage::Sent(_) | Stage::Handled | Stage::Replicating(_) | Stage::Answered(..) => {}
        }
    }

    fn transmit(&mut self, number: Number, broker: BrokerId) {
        let now = self.timed.now();
        let exchange = self
            .guide
            .exchanges(now)
            .is_some()
            .then(|| self.open_request(number).clone());
        let exchange = exchange.and_then(|own| self.record_request(&own.sender, (broker, own.partition), &own.call));
        let request = self.open_request(number);
        request.exchange = exchange;
        let timeout = match &request.call {
            Call::Group(_, group::Request::Join(join)) => REQUEST_TIMEOUT.max(join.rebalance + JOIN_MARGIN),
            Call::Group(..) | Call::Transaction(..) | Call::Produce(_) | Call::Mark(..) => REQUEST_TIMEOUT,
        };
        (request.connection, request.attempts) = (Some((broker, now + timeout)), request.attempts.wrapping_add(1));
        let between = link(request);
        let arrival = now + self.latency(between);
        let stage = match has_ended(&self.timed.world, broker) {
            true => Stage::Answered(arrival, Reply::Missing),
            false => Stage::Sent(arrival),
        };
        self.set_stage(number, stage);
    }

    /// Ends an attempt. The sender repeats the request, or gets the result.
    fn receive(&mut self, number: Number, place: Place, reply: Reply) {
        let again = self.timed.now() + BACKOFF;
        if let Some(index) = self.open_request(number).exchange {
            self.record_response(index, &reply);
        }
        let request = self.open_request(number);
        let (sender, repeats) = (request.sender.clone(), request.tries != Tries::Once);
        if reply.misses_leader() {
            self.coordinators.requests.forget(&sender, place, again);
        }
        if !repeats || !reply.is_retriable() {
            return self.finish(number, reply);
        }
        let request = self.open_request(number);
        (request.stage, request.connection) = (Stage::Due(again), None);
    }

    /// Gives a sender the result of its request.
    fn finish(&mut self, number: Number, reply: Reply) {
        let own = &mut self.coordinators;
        let request = own.requests.open.remove(&number).expect("only an open request ends");
        own.has_news = true;
        match (request.sender, request.call) {
            (Sender::Consumer(consumer), _) => self.consumer_gets(consumer, number, reply),
            (Sender::Producer(producer), call) => self.producer_gets(producer, &call, reply),
            // Each call of a tool is a new process.
            (Sender::Tool, _) => drop(own.requests.leaders.remove(&(Sender::Tool, request.partition))),
            (Sender::Coordinator(place, id), Call::Mark(marker, epoch)) => {
                let (leader, _) = request.connection.expect("a marker is sent at once");
                self.marker_answered((place, epoch), &id, (leader, request.partition), marker, &reply);
            }
            (Sender::Coordinator(..), call) => unreachable!("a coordinator sends only markers, not {call:?}"),
        }
    }

    /// Returns the time that a message takes from a client, or between two brokers.
    fn latency(&self, between: Option<(BrokerId, BrokerId)>) -> Span {
        let ends = between.map(|(one, other)| (Node::Broker(one.min(other)), Node::Broker(one.max(other))));
        let detour = ends.and_then(|ends| self.slow_links.get(&ends)).copied();
        let base = self.timed.world.config().times.latency.base_us.max(1);
        Span::from_us(base.into()) + detour.unwrap_or_default()
    }

    fn open_request(&mut self, number: Number) -> &mut Request {
        let found = self.coordinators.requests.open.get_mut(&number);
        found.expect("the request has no result yet")
    }

    fn set_stage(&mut self, number: Number, stage: Stage) {
        self.open_request(number).stage = stage;
    }
}

/// Returns the number of a request's current attempt at the broker.
fn attempt(number: Number, request: &Request) -> RequestId {
    RequestId(number.0 << u16::BITS | u64::from(request.attempts))
}

/// Returns the sender and the receiver of a request between brokers.
fn link(request: &Request) -> Option<(BrokerId, BrokerId)> {
    match request.sender {
        Sender::Coordinator((own, _), _) => Some((own, request.connection?.0)),
        Sender::Consumer(_) | Sender::Producer(_) | Sender::Tool => None,
    }
}
