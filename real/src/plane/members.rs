//! The members of a random history. They follow their protocol, but they also stall, repeat requests, and restart.

use std::collections::{BTreeMap, BTreeSet};

use models::coordinator::group::{
    CONSUMER_TYPE, Client, Commit, Committed, ConsumerHeartbeat, Join, Joined, LEAVE_EPOCH, Metadata, Protocol,
    Request, Response, STATIC_LEAVE_EPOCH, Sender, Subscription, SyncGroup,
};
use models::coordinator::{CoordinatorError, Partitions, TopicPartition};
use sim_core::{Purpose, Span, Stream};

use super::host::{Step, TOPICS};
use super::{id_in_bucket, listed};

/// Waits in milliseconds, around the initial delay and the timeouts. They are odd, so that few timers are due at once.
const WAITS: [u64; 6] = [101, 1_003, 3_107, 3_109, 7_013, 23_017];

pub(super) struct Members {
    stream: Stream,
    all: Vec<Member>,
    /// The member that has sent the request of each step.
    senders: BTreeMap<usize, usize>,
}

#[derive(Default)]
struct Member {
    number: usize,
    is_classic: bool,
    instance: Option<String>,
    /// Empty before it joins.
    id: String,
    generation: i32,
    topics: BTreeSet<String>,
    owned: Partitions,
    /// The response to its last `JoinGroup`, until it sends `SyncGroup`.
    joined: Option<Joined>,
    must_join: bool,
    /// Whether its `JoinGroup` or `SyncGroup` has no response yet.
    waits: bool,
}

impl Members {
    /// A third of the groups have only classic members, a third have none, and the others have both kinds.
    pub(super) fn new(seed: u64) -> Self {
        let mut stream = Stream::new(seed, Purpose::Workload);
        let (classic, count) = (stream.below(3), stream.range(2..=3) as usize);
        let member = |number| Member {
            number,
            is_classic: stream.below(2) < classic,
            instance: (stream.below(3) == 0).then(|| format!("c{number}")),
            topics: topics(&mut stream),
            must_join: true,
            ..Member::default()
        };
        Self {
            all: (0..count).map(member).collect(),
            stream,
            senders: BTreeMap::new(),
        }
    }

    pub(super) fn next(&mut self, at: usize) -> Step {
        let stream = &mut self.stream;
        let number = stream.below(self.all.len() as u64) as usize;
        let member = &mut self.all[number];
        let request = match stream.below(40) {
            0 => return Step::Failover,
            1 => Request::Delete,
            2 => Request::Fetch {
                partitions: None,
                require_stable: false,
            },
            3..=5 => member.commit(at),
            6 | 7 if !member.id.is_empty() => member.leave(stream),
            draw if draw < 13 || member.waits && draw < 38 => {
                return Step::Wait(Span::from_ms(WAITS[stream.below(WAITS.len() as u64) as usize]));
            }
            draw => {
                match draw {
                    13 => member.restart(),
                    14 | 15 => (member.topics, member.must_join) = (topics(stream), true),
                    _ => {}
                }
                self.senders.insert(at, number);
                if member.is_classic {
                    member.classic(stream, at)
                } else {
                    member.heartbeat(stream, at)
                }
            }
        };
        Step::Request(Box::new(request))
    }

    /// Passes a response to its member. Some are lost.
    pub(super) fn receive(&mut self, request: usize, response: &Response) {
        let Some(member) = self.senders.get(&request).map(|number| &mut self.all[*number]) else {
            return;
        };
        member.waits = false;
        match response {
            _ if self.stream.below(20) == 0 => {}
            Response::MemberIdRequired(id) => member.id.clone_from(id),
            Response::Joined(joined) => {
                (member.id, member.generation) = (joined.member.clone(), joined.generation);
                (member.joined, member.must_join) = (Some(joined.clone()), false);
            }
            Response::Synced(assignment) => member.owned.clone_from(&assignment.partitions),
            Response::Reconciled(reconciled) => {
                (member.generation, member.must_join) = (reconciled.epoch, false);
                member.owned = reconciled.assignment.clone().unwrap_or_else(|| member.owned.clone());
            }
            Response::Refused(CoordinatorError::UnknownMemberId | CoordinatorError::FencedInstanceId) => {
                member.restart()
            }
            Response::Refused(CoordinatorError::FencedMemberEpoch | CoordinatorError::GroupIdNotFound) => {
                member.generation = 0
            }
            Response::Refused(_) => member.must_join = true,
            Response::Done | Response::Fetched(_) => {}
        }
    }
}

/// Returns an id for a member. It ends with a UUID of 36 characters, and differs for each `serial`.
pub(super) fn new_id(member: usize, serial: usize) -> String {
    id_in_bucket(member, |suffix| {
        format!("c{member}-{serial:08}-0000-4000-8000-{suffix:012}")
    })
}

fn topics(stream: &mut Stream) -> BTreeSet<String> {
    let names: &[&str] = [&["a"][..], &["a", "b"], &["a", "b"], &["b"]][stream.below(4) as usize];
    names.iter().map(|name| (*name).to_owned()).collect()
}

impl Member {
    fn restart(&mut self) {
        (self.id, self.generation, self.must_join) = (String::new(), 0, true);
        (self.owned, self.joined) = (Partitions::new(), None);
    }

    fn sender(&self) -> Sender {
        if self.id.is_empty() {
            Sender::default()
        } else {
            Sender {
                member: self.id.clone(),
                instance: self.instance.clone(),
                generation: self.generation,
            }
        }
    }

    fn client(&self) -> Client {
        Client {
            id: format!("c{}", self.number),
            host: String::new(),
            instance: self.instance.clone(),
        }
    }

    fn commit(&self, at: usize) -> Request {
        Request::Commit(Commit {
            sender: self.sender(),
            producer: None,
            offsets: vec![(TopicPartition::new("a", self.number as i32), Committed::at(at as i64))],
        })
    }

    fn leave(&mut self, stream: &mut Stream) -> Request {
        let is_for_a_while = self.instance.is_some() && stream.below(3) > 0;
        let request = if self.is_classic {
            Request::Leave(self.sender())
        } else {
            Request::ConsumerHeartbeat(ConsumerHeartbeat {
                member: self.id.clone(),
                epoch: if is_for_a_while {
                    STATIC_LEAVE_EPOCH
                } else {
                    LEAVE_EPOCH
                },
                client: self.client(),
                ..ConsumerHeartbeat::default()
            })
        };
        self.restart();
        request
    }

    fn classic(&mut self, stream: &mut Stream, at: usize) -> Request {
        let joined = self.joined.take();
        self.waits = self.must_join || joined.is_some();
        match joined {
            _ if self.must_join => Request::Join(self.join(stream, at)),
            Some(joined) => Request::Sync(self.sync(&joined)),
            None => Request::Heartbeat(self.sender()),
        }
    }

    fn join(&mut self, stream: &mut Stream, at: usize) -> Join {
        // An eager member revokes all its partitions first.
        if stream.below(2) == 0 {
            self.owned.clear();
        }
        let subscription = Subscription {
            topics: self.topics.clone(),
            owned: self.owned.clone(),
            previous: Partitions::new(),
            generation: self.generation,
        };
        let metadata = Metadata {
            bytes: format!("{} {} {}", listed(&self.topics), listed(&self.owned), self.generation).into_bytes(),
            subscription: Some(subscription),
        };
        let names: &[&str] = match stream.below(12) {
            0 => &["sticky"],
            1 | 2 => &["sticky", "range"],
            _ => &["range"],
        };
        let protocol = |name: &&str| Protocol {
            name: (*name).to_owned(),
            metadata: metadata.clone(),
        };
        let id = new_id(self.number, at);
        Join {
            version: if stream.below(6) == 0 { 5 } else { 9 },
            member: self.id.clone(),
            uuid: id[id.len() - 36..].to_owned(),
            client: self.client(),
            session: Span::from_s(30),
            rebalance: Span::from_s(20),
            protocol_type: CONSUMER_TYPE.to_owned(),
            protocols: names.iter().map(protocol).collect(),
        }
    }

    /// A leader deals out the partitions in turn.
    fn sync(&self, joined: &Joined) -> SyncGroup {
        let mut dealt: BTreeMap<String, Partitions> = joined
            .members
            .keys()
            .map(|id| (id.clone(), Partitions::new()))
            .collect();
        let all = TOPICS
            .iter()
            .flat_map(|(name, count)| (0..*count).map(|number| TopicPartition::new(*name, number as i32)));
        for (turn, partition) in all.enumerate() {
            let subscribes = |metadata: &Metadata| {
                metadata
                    .subscription
                    .as_ref()
                    .is_some_and(|subscription| subscription.topics.contains(&partition.topic))
            };
            let readers: Vec<_> = joined
                .members
                .iter()
                .filter(|(_, (_, metadata))| subscribes(metadata))
                .collect();
            if let Some((id, _)) = readers.get(turn % readers.len().max(1)) {
                dealt.entry((*id).clone()).or_default().insert(partition);
            }
        }
        SyncGroup {
            sender: self.sender(),
            protocol: Some(joined.protocol.clone()),
            assignments: dealt
                .into_iter()
                .map(|(id, partitions)| (id, partitions.into()))
                .collect(),
        }
    }

    fn heartbeat(&mut self, stream: &mut Stream, at: usize) -> Request {
        if self.id.is_empty() {
            self.id = new_id(self.number, at);
        }
        if self.generation == 0 {
            self.owned.clear();
        }
        let is_full = self.generation == 0 || self.must_join;
        Request::ConsumerHeartbeat(ConsumerHeartbeat {
            member: self.id.clone(),
            epoch: self.generation,
            client: self.client(),
            rebalance: is_full.then_some(Span::from_s(19)),
            topics: is_full.then(|| self.topics.clone()),
            assignor: (is_full && stream.below(3) == 0).then(|| "range".to_owned()),
            owned: (is_full || stream.below(4) > 0).then(|| self.owned.clone()),
        })
    }
}
