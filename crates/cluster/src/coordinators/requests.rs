//! Requests in flight to coordinators and leaders. A client looks the broker up, waits, times out and retries.
//!
//! Kafka: `NetworkClient`, `AbstractCoordinator.ensureCoordinatorReady`.

use std::collections::{BTreeMap, BTreeSet};

use models::coordinator::{RequestId, group};
use models::library::consumer::Leader;
use models::message::Code;
use models::terms::ids::{BrokerId, Node, Offset, Partition};
use sim_core::{Instant, Span};
use sim_formats::internal_topics::TRANSACTION_STATE;

use super::{Call, Place, Reply, Sender};
use crate::Cluster;
use crate::driver::Guide;
use crate::state::{has_ended, image, links};

/// `retry.backoff.ms`
const BACKOFF: Span = Span::from_ms(100);
/// `request.timeout.ms`
const REQUEST_TIMEOUT: Span = Span::from_s(30);
/// The time by which a client waits longer for `JoinGroup` than the rebalance timeout.
const JOIN_MARGIN: Span = Span::from_s(5);

/// Identifies a request over all its attempts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Number(u64);

/// Whether a sender repeats a request after a retriable error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tries {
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
    /// The attempts that their senders have given up before their brokers read them.
    late: Vec<(Number, Request)>,
    count: u64,
    /// The lookup of each sender, with the number of its lookups so far.
    leaders: BTreeMap<(Sender, Partition), (Lookup, usize)>,
}

impl Requests {
    /// Returns true if a request is for the leader of this partition.
    pub(super) fn concern(&self, partition: Partition) -> bool {
        self.open.values().any(|request| request.partition == partition)
    }

    /// Keeps the current attempt of a request for its broker, if that has not read it yet.
    fn give_up(&mut self, number: Number) {
        let unread = self.open.get(&number).filter(|own| matches!(own.stage, Stage::Sent(_)));
        self.late.extend(unread.map(|own| (number, own.clone())));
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

impl<'c, G: Guide<'c>> Cluster<'c, G> {
    /// Sends a request to the leader of a partition. The sender gets exactly one result.
    pub(crate) fn request(&mut self, sender: Sender, partition: Partition, call: Call, tries: Tries) -> Number {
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

    /// Sends a request to the broker that the metadata of its sender names.
    pub(crate) fn request_once(&mut self, sender: Sender, (broker, partition): Place, call: Call) {
        let number = self.request(sender, partition, call, Tries::Once);
        self.transmit(number, broker);
    }

    /// Drops the requests of a sender that `is_meant` selects. They get no result.
    pub(crate) fn cancel_requests(&mut self, sender: &Sender, is_meant: impl Fn(&Call) -> bool) {
        let own = &mut self.coordinators.requests;
        let meant = own
            .open
            .iter()
            .filter(|(_, one)| one.sender == *sender && is_meant(&one.call));
        for number in meant.map(|(number, _)| *number).collect::<Vec<_>>() {
            own.give_up(number);
            own.open.remove(&number);
        }
    }

    /// Ends the requests of a process that was killed. Each one that can leave it now still arrives, but is not repeated.
    pub(crate) fn drop_unsent(&mut self, sender: &Sender) {
        self.advance_coordinators();
        let open = &mut self.coordinators.requests.open;
        open.retain(|_, request| request.sender != *sender || request.connection.is_some());
        let sent = open.values_mut().filter(|request| request.sender == *sender);
        sent.for_each(|request| request.tries = Tries::Once);
    }

    /// Returns true if a request has no result yet, and `is_meant` accepts it.
    pub(crate) fn has_request(&self, is_meant: impl Fn(&Sender, &Call, Tries) -> bool) -> bool {
        let mut open = self.coordinators.requests.open.values();
        open.any(|one| is_meant(&one.sender, &one.call, one.tries))
    }

    /// Returns true if a client waits for a leader that can write. The timers of a group stand for its members in a rebalance.
    pub(crate) fn awaits_a_response(&self) -> bool {
        self.coordinators.requests.open.values().any(|one| {
            let is_joining = matches!(
                (&one.call, &one.stage),
                (Call::Group(_, group::Request::Join(_)), Stage::Handled)
            );
            let is_stuck = matches!(&one.call, Call::Produce(batch) if !self.reaches_home(one.partition, &batch.id));
            !is_joining && !is_stuck && !matches!(one.sender, Sender::Broker(..)) && self.is_writable(one.partition)
        })
    }

    /// Returns true if the leader of a partition reaches a coordinator of this `transactional.id` that can write.
    fn reaches_home(&self, partition: Partition, id: &str) -> bool {
        let home = self
            .partition_for(TRANSACTION_STATE, id)
            .filter(|home| self.is_writable(*home));
        let ends = self
            .working_leader(partition)
            .zip(home.and_then(|home| self.working_leader(home)));
        ends.is_some_and(|(from, to)| !self.is_cut((from, to)) && !self.is_cut((to, from)))
    }

    /// Returns the partition of a request without a result.
    pub(crate) fn awaited(&self, number: Number) -> Option<Partition> {
        Some(self.coordinators.requests.open.get(&number)?.partition)
    }

    /// Returns the broker that a sender takes for the leader of a partition.
    pub(crate) fn known_leader(&self, sender: Sender, partition: Partition) -> Option<BrokerId> {
        match self.coordinators.requests.leaders.get(&(sender, partition))? {
            (Lookup::Known(broker), _) => Some(*broker),
            (Lookup::Pending(_), _) => None,
        }
    }

    /// Returns the broker that gets a client's request for metadata with this number.
    ///
    /// Differs from Kafka: a client asks the brokers that serve in turn. Kafka draws one of those with the fewest requests in flight.
    pub(crate) fn broker_in_turn(&self, count: usize) -> Option<BrokerId> {
        let brokers = || self.timed.world.config().broker_ids().filter(|id| self.serves(*id));
        brokers().nth(count % brokers().count().max(1))
    }

    /// Returns a partition in the metadata of a broker. A leader that refuses connections is left out.
    pub(crate) fn leader_at(&self, asked: BrokerId, partition: Partition) -> Option<Leader> {
        let (world, known) = (&self.timed.world, image(&self.timed.world, asked));
        known.partition(partition).map(|state| Leader {
            topic: known.topic_id(world.config().placed(partition).topic),
            broker: state.leader.filter(|id| !has_ended(world, *id)),
            epoch: state.leader_epoch,
        })
    }

    /// Returns the broker that a sender takes for the leader. Otherwise looks it up, and returns the time of the next response.
    pub(crate) fn find_leader(&mut self, sender: Sender, partition: Partition) -> Result<BrokerId, Instant> {
        let (now, key) = (self.timed.now(), (sender, partition));
        let first = (Lookup::Pending(now + self.latency(None) * 2), 0);
        let (mut lookup, mut count) = self.coordinators.requests.leaders.get(&key).copied().unwrap_or(first);
        if matches!(lookup, Lookup::Pending(at) if at <= now) {
            let listening = self
                .broker_in_turn(count)
                .and_then(|id| self.leader_at(id, partition)?.broker);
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
        if let Some((number, between)) = self.waiting(id) {
            let arrival = self.timed.now() + self.latency(between);
            self.set_stage(number, Stage::Answered(arrival, reply));
        }
    }

    /// Lets the response to an attempt wait until the record at this offset is replicated.
    pub(super) fn respond_when_replicated(&mut self, id: RequestId, offset: Offset) {
        if let Some((number, _)) = self.waiting(id) {
            self.set_stage(number, Stage::Replicating(offset));
        }
    }

    /// Returns the request and the link of an attempt, if its sender waits for the broker's response.
    fn waiting(&self, id: RequestId) -> Option<(Number, Option<(BrokerId, BrokerId)>)> {
        let number = Number(id.0 >> u16::BITS);
        let request = self.coordinators.requests.open.get(&number)?;
        let is_handled = matches!(request.stage, Stage::Handled | Stage::Replicating(_));
        (request.attempts == id.0 as u16 && is_handled).then(|| (number, link(request)))
    }

    /// Fails the attempts at a broker whose process has ended, and drops its own requests.
    pub(super) fn break_connections(&mut self, broker: BrokerId) {
        let arrival = self.timed.now() + self.latency(None);
        let Requests { open, late, .. } = &mut self.coordinators.requests;
        late.retain(|(_, request)| request.connection.is_some_and(|(to, _)| to != broker));
        open.retain(|_, request| !matches!(request.sender, Sender::Broker((own, _), _) if own == broker));
        for request in open.values_mut() {
            let is_lost = request.connection.is_some_and(|(to, _)| to == broker);
            if is_lost && !matches!(request.stage, Stage::Answered(_, Reply::Missing)) {
                request.stage = Stage::Answered(arrival, Reply::Missing);
            }
        }
    }

    /// Returns the times at which requests move on by themselves.
    pub(super) fn next_of_requests(&self) -> impl Iterator<Item = Instant> {
        let Requests { open, late, .. } = &self.coordinators.requests;
        open.values()
            .chain(late.iter().map(|(_, own)| own))
            .flat_map(|request| {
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
        for (number, request) in std::mem::take(&mut self.coordinators.requests.late) {
            match request.connection.filter(|_| self.has_arrived(&request)) {
                Some((broker, _)) => self.serve((broker, request.partition), attempt(number, &request), request.call),
                None => self.coordinators.requests.late.push((number, request)),
            }
        }
        let (mut unsent, mut repeated) = (BTreeSet::new(), BTreeSet::new());
        for number in self.coordinators.requests.open.keys().copied().collect::<Vec<_>>() {
            let Some(request) = self.coordinators.requests.open.get(&number) else {
                continue;
            };
            let key = (request.sender.clone(), request.partition);
            let is_behind = unsent.contains(&key) || request.tries != Tries::Once && !repeated.insert(key.clone());
            match (&request.stage, request.connection) {
                _ if matches!(request.tries, Tries::Until(end) if end <= now) => {
                    self.coordinators.requests.give_up(number);
                    self.finish(number, Reply::Missing);
                }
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

    /// Returns true if the broker of an attempt reads it now.
    fn has_arrived(&self, request: &Request) -> bool {
        matches!(request.stage, Stage::Sent(at) if at <= self.timed.now())
            && request.connection.is_some_and(|(broker, _)| self.serves(broker))
            && !link(request).is_some_and(|ends| self.is_cut(ends))
    }

    fn is_cut(&self, (from, to): (BrokerId, BrokerId)) -> bool {
        links(&self.timed.world).is_cut(Node::Broker(from), Node::Broker(to))
    }

    fn advance_attempt(&mut self, number: Number, broker: BrokerId, timeout: Instant) {
        let (now, request) = (self.timed.now(), &self.coordinators.requests.open[&number]);
        let (id, place) = (attempt(number, request), (broker, request.partition));
        let between = link(request);
        // A suspended broker reads no response, and its timeouts stand still.
        let listens = between.is_none_or(|(own, _)| self.serves(own));
        match &request.stage {
            Stage::Sent(_) if self.has_arrived(request) => {
                let call = request.call.clone();
                self.set_stage(number, Stage::Handled);
                self.serve(place, id, call);
            }
            Stage::Answered(at, reply)
                if *at <= now && listens && !between.is_some_and(|(own, to)| self.is_cut((to, own))) =>
            {
                self.receive(number, place, reply.clone());
            }
            _ if timeout <= now && listens => {
                self.coordinators.requests.give_up(number);
                self.receive(number, place, Reply::Missing);
            }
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
            _ => REQUEST_TIMEOUT,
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
            (Sender::Client(client), call) => self.client_gets(client, number, call, reply),
            // Each call of a tool is a new process.
            (Sender::Tool, _) => drop(own.requests.leaders.remove(&(Sender::Tool, request.partition))),
            (Sender::Broker(place, id), Call::Mark(marker, epoch)) => {
                let (leader, _) = request.connection.expect("a marker is sent at once");
                self.marker_answered((place, epoch), &id, (leader, request.partition), marker, &reply);
            }
            (Sender::Broker(place, _), Call::Verify(asked)) => self.verified(place, &asked, reply),
            (Sender::Broker(..), call) => unreachable!("a broker sends only markers and verifications, not {call:?}"),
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
        Sender::Broker((own, _), _) => Some((own, request.connection?.0)),
        Sender::Client(_) | Sender::Tool => None,
    }
}
