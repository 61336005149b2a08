//! The simulated cluster. Each change to it is an [`Input`] of its session, so that the run can be repeated.

use std::cell::OnceCell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use models::World;
use models::config::Config;
use models::message::{Msg, Relayed};
use models::metadata::Cluster as Metadata;
use models::state::broker::{Life, Stage};
use models::state::log::Log;
use models::state::replica::{Replica, Role};
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, LeaderEpoch, Partition, RecordId, TopicIndex};
use models::terms::{Acks, Code, Disk};
use sim_cluster::admin::{Admin, AdminError};
use sim_cluster::external::{ExternalRequest, OFFSETS_TOPIC, Reply, RequestNumber};
use sim_cluster::timeline::Timeline;
use sim_cluster::{Cluster, Entry, state};
use sim_core::{Instant, Span};
use sim_explain::stream::Stream;
use sim_formats::internal_topics::RELAY;
use sim_formats::scenario::schema::Scenario;
use sim_tools::tools::java_hash::string_hash;
use sim_tools::tools::output::ToolOutput;
use uuid::Uuid;

use crate::input::{self, Input};
use crate::judge::history::Event;
use crate::pending::Pending;
use crate::recorder::Recorder;

/// The number of steps that the stream of a live cluster keeps at least.
const STREAM_STEPS: usize = 2_000;

/// The step of the coordinators' clock. Each one is a line of the session.
pub(crate) const CLOCK_STEP: Span = Span::from_ms(10);

/// The upper half of the topic ids of the first cluster.
const TOPIC_IDS: u64 = 0x4a29_a6ba_5ab5_e700;

/// The replica of a partition on one broker. Kafka: `TopicPartitionReplica`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PartitionReplica {
    pub(crate) broker: BrokerId,
    pub(crate) partition: Partition,
}

/// Identifies a response of a broker for one partition. Those with equal keys arrive in the order of their requests.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ResponseKey {
    Produced(RecordId),
    Read,
    EndOffset,
    EpochEnd,
}

/// A write, or a request to a coordinator, that a broker has received.
pub(crate) struct Call {
    pub(crate) replica: PartitionReplica,
    pub(crate) reply: OnceCell<Reply>,
    /// The response of the leader to a batch whose reply is [`Reply::Relayed`].
    pub(crate) produced: Pending<Msg>,
    /// The first record and the `acks` of a batch.
    batch: Option<(RecordId, Acks)>,
}

/// A cluster with the requests that wait for it.
pub(crate) struct Simulation {
    cluster: Cluster<'static>,
    /// The number of clusters that the same ports had before. Ids differ between them.
    pub(crate) generation: u64,
    pub(crate) first_record: RecordId,
    begin: Instant,
    recorder: Option<Recorder>,
    in_flight: BTreeMap<PartitionReplica, VecDeque<(ResponseKey, Pending<Msg>)>>,
    calls: BTreeMap<RequestNumber, Rc<Call>>,
    /// The time of day that the coordinators have.
    client_clock: Instant,
    /// The number of members of groups so far.
    members: u64,
    /// The topics of the configuration by name, each with its partitions by number.
    topics: BTreeMap<String, (TopicIndex, BTreeMap<u32, Partition>)>,
    /// The number of partitions in the configuration when `topics` was made.
    indexed: usize,
    /// The time at which the cluster stops recording its timeline, unless a page asks for it again.
    timeline_ends: Instant,
    /// The partition whose steps are recorded.
    streamed: Option<String>,
}

impl Simulation {
    /// Opens the cluster of a scenario with a relay.
    pub(crate) fn open(
        scenario: &Scenario,
        seed: u64,
        generation: u64,
        recorder: Option<Recorder>,
    ) -> Result<Self, String> {
        let (mut cluster, first_record) = input::open_cluster(scenario, seed)?;
        input::serve_clients(&mut cluster, generation);
        let mut simulation = Self {
            begin: cluster.now(),
            cluster,
            generation,
            first_record,
            recorder,
            in_flight: BTreeMap::new(),
            calls: BTreeMap::new(),
            client_clock: Instant::ZERO,
            members: 0,
            topics: BTreeMap::new(),
            indexed: 0,
            timeline_ends: Instant::ZERO,
            streamed: None,
        };
        simulation.refresh();
        Ok(simulation)
    }

    /// Lets the time pass.
    pub(crate) fn advance(&mut self, to: Instant) {
        self.cluster.wait(to.saturating_since(self.cluster.now()));
        if to > self.timeline_ends {
            self.cluster.stop_film();
            self.streamed = None;
        }
        // A page may ask for the stream only once, so its length is bounded here.
        if let Some(partition) = &self.streamed {
            let stream = self.cluster.stream(Some(partition));
            if stream.steps.len() > 2 * STREAM_STEPS {
                stream.keep_last(STREAM_STEPS);
            }
        }
        self.refresh();
    }

    /// Returns the timeline of the cluster, and records it for the next ten minutes.
    pub(crate) fn timeline(&mut self) -> &mut Timeline {
        self.timeline_ends = self.cluster.now() + Span::from_s(600);
        self.cluster.film()
    }

    /// Returns the steps of a partition, and records them as long as the timeline.
    pub(crate) fn stream(&mut self, partition: &str) -> &mut Stream {
        self.timeline_ends = self.cluster.now() + Span::from_s(600);
        self.streamed = Some(partition.to_owned());
        self.cluster.stream(Some(partition))
    }

    /// Passes a request to a broker. There is no response if the broker ends before.
    pub(crate) fn send_request(&mut self, to: PartitionReplica, request: Relayed) -> Pending<Msg> {
        let pending = Pending::default();
        let key = match request {
            Relayed::Produce { .. } | Relayed::Expire(_) | Relayed::Forget(_) => None,
            Relayed::Read { .. } => Some(ResponseKey::Read),
            Relayed::EndOffset(_) => Some(ResponseKey::EndOffset),
            Relayed::EpochEnd { .. } => Some(ResponseKey::EpochEnd),
        };
        if let Some(key) = key {
            let waiting = self.in_flight.entry(to).or_default();
            waiting.push_back((key, Rc::clone(&pending)));
        }
        self.relay(to, request);
        pending
    }

    /// Passes a write or a request for a coordinator to a broker that hosts the replica.
    pub(crate) fn call(&mut self, to: PartitionReplica, request: ExternalRequest) -> Rc<Call> {
        let call = Rc::new(Call {
            replica: to,
            reply: OnceCell::new(),
            produced: Pending::default(),
            batch: match &request {
                ExternalRequest::Produce(batch, _) => Some((batch.first, batch.acks)),
                _ => None,
            },
        });
        if self.recorder.is_some() {
            self.record(&Input::Request(to.broker, to.partition, Box::new(request.clone())));
        }
        let number = self.cluster.request(to.broker, to.partition, request);
        self.calls
            .insert(number.expect("the broker hosts the replica"), Rc::clone(&call));
        self.refresh();
        call
    }

    /// Returns the first records of the batches that wait for the coordinator of their transaction.
    pub(crate) fn unverified_batches(&self) -> impl Iterator<Item = RecordId> {
        self.calls.values().filter_map(|call| Some(call.batch?.0))
    }

    /// Gives the coordinators the time of day, if it has moved by a step.
    pub(crate) fn set_client_clock(&mut self, time: Instant) {
        if time >= self.client_clock + CLOCK_STEP {
            self.client_clock = time;
            self.record(&Input::Clock(time.as_us()));
            input::set_clock(&mut self.cluster, time.as_us());
            self.refresh();
        }
    }

    /// Returns the time of day in milliseconds since 1970.
    pub(crate) fn timestamp(&self) -> i64 {
        crate::clock::milliseconds(self.client_clock)
    }

    /// Returns an id that no producer has had.
    pub(crate) fn new_producer_id(&mut self, broker: BrokerId) -> i64 {
        self.record(&Input::ProducerId(broker));
        self.cluster.new_producer_id(broker)
    }

    /// Returns the random part of the id of a new member. Clients may outlive a cluster, so the next one gives out other ids.
    pub(crate) fn new_member_uuid(&mut self) -> String {
        self.members += 1;
        let number = u128::from((self.generation << 32) + self.members);
        Uuid::from_u128(number.wrapping_mul(0x9e37_79b9_7f4a_7c15_f39c_c060_5ced_c835)).to_string()
    }

    /// Passes a request to a broker that has no response of its own.
    pub(crate) fn relay(&mut self, to: PartitionReplica, request: Relayed) {
        self.record(&Input::Relay(to.broker, to.partition, request));
        self.cluster.relay(to.broker, to.partition, request);
    }

    /// Executes the request of an admin client.
    pub(crate) fn administer(&mut self, request: Admin) -> Result<(), AdminError> {
        self.record(&Input::Admin(request.clone()));
        let result = self.cluster.administer(&request);
        input::finish_command(&mut self.cluster);
        self.refresh();
        result
    }

    /// Executes a single command of the shell.
    pub(crate) fn execute(&mut self, command: &str) -> Result<ToolOutput, String> {
        // No password has an effect on the cluster, so the session replays without it.
        self.record(&Input::Command(sim_text::secrets::masked(command)));
        let result = input::execute(&mut self.cluster, command);
        input::finish_command(&mut self.cluster);
        self.refresh();
        result
    }

    fn record(&mut self, input: &Input) {
        let time = self.time();
        if let Some(recorder) = &mut self.recorder {
            recorder.write(time, input);
        }
    }

    /// Adds an event of a client to the session.
    pub(crate) fn record_event(&mut self, event: &Event) {
        if self.recorder.is_some() {
            self.record(&Input::Client(Box::new(event.clone())));
        }
    }

    /// Writes the session up to now to its file. Returns the reason of the first failure.
    pub(crate) fn save(&mut self, is_last: bool) -> Option<String> {
        self.recorder.as_ref()?;
        self.record(&Input::Digest(input::digest(&self.cluster)));
        if is_last {
            self.record(&Input::End);
        }
        let failure = self.recorder.as_mut()?.flush().err();
        if is_last || failure.is_some() {
            self.recorder = None;
        }
        failure
    }

    /// Hands out the responses that have arrived, and indexes new partitions.
    fn refresh(&mut self) {
        // The replies come first, because they say which responses of leaders the batches wait for.
        for (number, reply) in self.cluster.take_replies() {
            let Some(call) = self.calls.remove(&number) else {
                continue;
            };
            if let Reply::Relayed(first) = reply
                && call.batch.is_some_and(|(_, acks)| acks != Acks::None)
            {
                let waiting = self.in_flight.entry(call.replica).or_default();
                waiting.push_back((ResponseKey::Produced(first), Rc::clone(&call.produced)));
            }
            call.reply.get_or_init(|| reply);
        }
        for (broker, response) in self.cluster.take_responses() {
            let Some((partition, key)) = response_key(&response) else {
                continue;
            };
            let waiting = self
                .in_flight
                .entry(PartitionReplica { broker, partition })
                .or_default();
            let place = waiting.iter().position(|(asked, _)| *asked == key);
            if let Some((_, pending)) = place.and_then(|place| waiting.remove(place)) {
                pending.get_or_init(|| response);
            }
        }
        let config = self.cluster.world().config();
        for partition in config.all_partitions().skip(self.indexed) {
            let placed = config.placed(partition);
            let known = self.topics.entry(config.topic_of(partition).name.clone()).or_default();
            // A later topic replaces a deleted one with its name.
            if placed.topic > known.0 {
                *known = (placed.topic, BTreeMap::new());
            }
            known.1.insert(placed.number, partition);
        }
        self.indexed = config.partitions.len();
    }

    /// Drops the requests in flight to a broker whose process has ended.
    pub(crate) fn disconnect(&mut self, broker: BrokerId) {
        self.in_flight.retain(|to, _| to.broker != broker);
    }

    /// Returns the lines of the journal since the last call with their times, except those for each batch of a client.
    /// Drops the steps behind them.
    pub(crate) fn take_lines(&mut self) -> Vec<(Span, String)> {
        self.cluster.forget_steps();
        // A power loss also has lines about the planned partitions of this topic.
        let has_offsets = self.topic(self.controller_metadata(), OFFSETS_TOPIC).is_some();
        let line = |entry| match entry {
            Entry::Line { text, .. } if !has_offsets && text.starts_with(OFFSETS_TOPIC) => None,
            Entry::Line { text, .. } if text.split(':').next() == Some(RELAY) => None,
            Entry::Line { time, text, .. } => Some((time, text)),
            Entry::Label { .. } => None,
        };
        self.cluster.take_entries().into_iter().filter_map(line).collect()
    }

    pub(crate) fn cluster(&self) -> &Cluster<'static> {
        &self.cluster
    }

    /// Returns the virtual time since the start.
    pub(crate) fn time(&self) -> Span {
        self.cluster.now().saturating_since(self.begin)
    }

    pub(crate) fn config(&self) -> &Config {
        self.cluster.world().config()
    }

    /// Returns a static setting of the brokers.
    pub(crate) fn setting(&self, name: &str) -> Option<String> {
        self.cluster.scenario().settings.get(name).map(ToString::to_string)
    }

    pub(crate) fn life(&self, id: BrokerId) -> &Life {
        life(self.cluster.world(), id).expect("the cluster has this broker")
    }

    /// Returns true if a broker accepts connections. A suspended one does.
    pub(crate) fn is_listening(&self, id: BrokerId) -> bool {
        is_listening(self.life(id))
    }

    /// Returns true if a broker handles requests.
    pub(crate) fn is_serving(&self, id: BrokerId) -> bool {
        is_serving(self.life(id))
    }

    /// Returns true if all brokers serve, all links between them work, and all replicas are in sync.
    pub(crate) fn is_healthy(&self) -> bool {
        let metadata = self.controller_metadata();
        let is_up = |id| self.is_serving(id) && metadata.is_active(id) && self.life(id).disk != Disk::Stalled;
        let world = self.cluster.world();
        let is_cut = world.has(Slot::Links) && *state::links(world) != Default::default();
        let mut partitions = metadata.partitions();
        self.config().broker_ids().all(is_up)
            && !is_cut
            && self.cluster.has_controller()
            && partitions.all(|(_, state)| state.leader.is_some() && state.isr.len() == state.replicas.len())
    }

    /// Returns the metadata that a broker has applied.
    pub(crate) fn image(&self, id: BrokerId) -> &Metadata {
        state::image(self.cluster.world(), id)
    }

    /// Returns the newest metadata. The image of a broker may lag behind it.
    pub(crate) fn controller_metadata(&self) -> &Metadata {
        models::world::authority(self.cluster.world())
    }

    pub(crate) fn log(&self, id: BrokerId, partition: Partition) -> Option<&Log> {
        state::replica_log(self.cluster.world(), id, partition)
    }

    /// Returns the logs of all replicas.
    pub(crate) fn logs(&self) -> impl Iterator<Item = &Log> {
        self.cluster.world().values().iter().filter_map(as_log)
    }

    pub(crate) fn replica(&self, id: BrokerId, partition: Partition) -> Option<&Replica> {
        let world = self.cluster.world();
        world
            .has(Slot::Replica(id, partition))
            .then(|| state::replica(world, id, partition))
    }

    /// Returns true if a broker acts as the leader of a partition. The controller may have replaced it.
    pub(crate) fn is_leader(&self, id: BrokerId, partition: Partition) -> bool {
        let replica = self.replica(id, partition);
        replica.is_some_and(|replica| matches!(replica.role, Role::Leader(_)))
    }

    /// Returns the log of a replica that acts as the leader.
    pub(crate) fn leader_log(&self, replica: PartitionReplica) -> Option<&Log> {
        let PartitionReplica { broker, partition } = replica;
        self.log(broker, partition)
            .filter(|_| self.is_leader(broker, partition))
    }

    /// Returns the replicas of a topic with which a broker leads.
    pub(crate) fn leader_replicas(&self, broker: BrokerId, topic: &str) -> Vec<PartitionReplica> {
        let partitions = self.partitions(self.image(broker), topic);
        let replicas = partitions.map(|(_, partition)| PartitionReplica { broker, partition });
        replicas.filter(|replica| self.leader_log(*replica).is_some()).collect()
    }

    /// Returns the live leader of a partition, according to a broker.
    pub(crate) fn leader(&self, broker: BrokerId, partition: Partition) -> Option<BrokerId> {
        let image = self.image(broker);
        image.partition(partition)?.leader.filter(|id| image.is_live(*id))
    }

    /// Returns the leader of a partition with its epoch, according to a broker.
    pub(crate) fn known_leader(&self, broker: BrokerId, topic: &str, number: i32) -> Option<(BrokerId, LeaderEpoch)> {
        let image = self.image(broker);
        let state = image.partition(self.partition(image, topic, number).ok()?)?;
        Some((state.leader?, state.leader_epoch))
    }

    /// Returns the partition of a coordinator's topic that stores a key, according to a broker. Kafka: `partitionFor`.
    pub(crate) fn partition_for(&self, broker: BrokerId, topic: &str, key: &str) -> Option<(i32, Partition)> {
        let partitions = || self.partitions(self.image(broker), topic);
        let hash = string_hash(key).checked_abs().unwrap_or(0).unsigned_abs() as usize;
        partitions().nth(hash % partitions().count().max(1))
    }

    /// Returns the id of a topic in some metadata. A topic that is created again has another one.
    pub(crate) fn topic_id(&self, metadata: &Metadata, name: &str) -> Option<Uuid> {
        let topic = self.topic(metadata, name)?;
        let low = u64::from(topic.0) << 32 | u64::from(metadata.topic_id(topic).0);
        Some(Uuid::from_u64_pair(TOPIC_IDS + self.generation, low))
    }

    /// Returns the name of the topic with this id.
    pub(crate) fn topic_name(&self, metadata: &Metadata, id: Uuid) -> Option<String> {
        let index = usize::try_from(id.as_u64_pair().1 >> 32).ok()?;
        let name = &self.config().topics.get(index)?.name;
        (self.topic_id(metadata, name) == Some(id)).then(|| name.clone())
    }

    /// Returns the names of the topics in some metadata, in order.
    pub(crate) fn topic_names<'s>(&'s self, metadata: &'s Metadata) -> impl Iterator<Item = &'s str> {
        let names = self.topics.keys().map(String::as_str);
        names.filter(|name| self.topic(metadata, name).is_some())
    }

    /// Returns a topic, if it has a partition in some metadata.
    pub(crate) fn topic(&self, metadata: &Metadata, name: &str) -> Option<TopicIndex> {
        let (topic, _) = self.topics.get(name)?;
        self.partitions(metadata, name).next().map(|_| *topic)
    }

    /// Returns the partitions of a topic in some metadata, with their numbers.
    pub(crate) fn partitions(&self, metadata: &Metadata, topic: &str) -> impl Iterator<Item = (i32, Partition)> {
        let all = self
            .topics
            .get(topic)
            .into_iter()
            .flat_map(|(_, partitions)| partitions);
        all.filter(|(_, partition)| metadata.partition(**partition).is_some())
            .map(|(number, partition)| (number.cast_signed(), *partition))
    }

    /// Returns a partition in some metadata.
    pub(crate) fn partition(&self, metadata: &Metadata, topic: &str, number: i32) -> Result<Partition, Code> {
        let of_topic = self.topics.get(topic).map(|(_, partitions)| partitions);
        let found = of_topic.and_then(|partitions| partitions.get(&u32::try_from(number).ok()?).copied());
        let known = found.filter(|partition| metadata.partition(*partition).is_some());
        known.ok_or(Code::UnknownTopicOrPartition)
    }

    /// Returns a partition in a broker's metadata, if it may have a replica. Kafka: `ReplicaManager.getPartitionOrError`.
    pub(crate) fn hosted_partition(&self, id: BrokerId, topic: &str, number: i32) -> Result<Partition, Code> {
        let partition = self.partition(self.image(id), topic, number)?;
        self.log(id, partition)
            .map(|_| partition)
            .ok_or(Code::NotLeaderOrFollower)
    }
}

/// Returns the process of a broker, if the cluster has it.
pub(crate) fn life<'w>(world: &'w World<'_>, id: BrokerId) -> Option<&'w Life> {
    world.has(Slot::Life(id)).then(|| state::life(world, id))
}

fn is_listening(life: &Life) -> bool {
    matches!(life.stage, Stage::Serving | Stage::Stopping | Stage::Leaving(_))
}

/// Returns true if a process handles requests.
pub(crate) fn is_serving(life: &Life) -> bool {
    is_listening(life) && !life.timers.is_frozen()
}

fn as_log(value: &Value) -> Option<&Log> {
    if let Value::Log(log) = value { Some(log) } else { None }
}

/// Returns the partition and the key of a response.
fn response_key(response: &Msg) -> Option<(Partition, ResponseKey)> {
    match response {
        Msg::Produced { partition, first, .. } => Some((*partition, ResponseKey::Produced(*first))),
        Msg::ReadAnswer { partition, .. } => Some((*partition, ResponseKey::Read)),
        Msg::End { partition, .. } => Some((*partition, ResponseKey::EndOffset)),
        Msg::Validated { partition, .. } => Some((*partition, ResponseKey::EpochEnd)),
        _ => None,
    }
}
