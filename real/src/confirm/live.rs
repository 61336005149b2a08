//! Performs the acts of a plan on a real cluster, and observes its state.

use std::collections::BTreeSet;
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use sim_formats::recording::Mode;
use sim_formats::scenario::migration::Migration;
use sim_tools::command::client::{ClientCommand, Produce};
use sim_tools::command::process::ProcessCommand;
use sim_tools::command::steps::Isolation;
use sim_tools::command::{Command, ProduceResult};
use sim_tools::deployment::Process;
use sim_tools::ids::{NodeId, Offset, TopicPartition};

use super::TestCluster;
use super::of_trace::LAG_MS;
use super::plan::{Act, AdminRequest, FetchPosition, Plan, Step, Subject, Symptom, state};
use crate::cluster::host::Endpoint;
use crate::cluster::relay::{Admission, Connection, Lane, Reply};
use crate::cluster::{Cluster, Listener, Metadata, Placement, Position, Runtime, list, requests};
use crate::{Error, WaitLimit};

/// The timeouts that must not end while the relay holds a message.
const SUSPENDED: [&str; 6] = [
    "request.timeout.ms",
    "replica.socket.timeout.ms",
    "controller.socket.timeout.ms",
    "controller.quorum.request.timeout.ms",
    "controller.quorum.fetch.timeout.ms",
    "initial.broker.registration.timeout.ms",
];
const SUSPENDED_MS: &str = "900000";
/// A fetch without a session names all of its partitions.
const NO_SESSIONS: (&str, &str) = ("max.incremental.fetch.session.cache.slots", "0");
/// Heartbeats show the progress of metadata, and only the plan changes leaders and ISRs.
const LISTED: [(&str, &str); 3] = [
    ("broker.heartbeat.interval.ms", "500"),
    ("replica.lag.time.max.ms", SUSPENDED_MS),
    ("auto.leader.rebalance.enable", "false"),
];
/// The time for which a symptom must stay.
const STAYS: Duration = Duration::from_secs(10);
/// The same for a symptom that a lag timeout can end.
const OUTLASTS_LAG: Duration = Duration::from_millis(3 * LAG_MS);

/// The times of a run.
#[derive(Clone, Copy, Debug)]
pub struct Timeouts {
    /// `broker.session.timeout.ms`
    pub session: Duration,
    pub patience: WaitLimit,
}

/// A batch that was sent.
struct Write {
    partition: TopicPartition,
    values: Vec<String>,
    /// The number of topics that had this name when it was sent.
    generations: usize,
    result: Arc<OnceLock<Result<i64, String>>>,
}

/// A real cluster on which a plan runs.
pub struct LiveCluster {
    pub(crate) cluster: Cluster,
    writes: Vec<Write>,
    /// The output of the last command of a client.
    result: Vec<String>,
    /// The brokers that fetch metadata freely.
    open: BTreeSet<NodeId>,
    /// The brokers that no act keeps from sending heartbeats.
    serving: BTreeSet<NodeId>,
    /// The number of each step so far, with the offset of the last metadata record before it.
    metadata_before: Vec<(usize, i64)>,
}

impl LiveCluster {
    /// Starts the cluster of a plan.
    ///
    /// # Errors
    /// If it does not start.
    pub fn start(runtime: &Runtime, plan: &Plan, timeouts: Timeouts) -> Result<Self, Error> {
        let mut head = runtime.head(&plan.name, plan.mode(), &plan.brokers);
        head.zookeepers = plan.zookeepers().unwrap_or(head.zookeepers);
        if plan.has_migration() {
            head.controllers = vec![Migration::default().controller];
        }
        head.controllers = plan.voters().unwrap_or(head.controllers);
        let has_one_controller = plan.mode() == Mode::Kraft && head.controllers.len() == 1;
        head.settings = LISTED.map(|(key, value)| (key.to_owned(), value.to_owned())).into();
        let session = timeouts.session.as_millis().to_string();
        head.settings.push(("broker.session.timeout.ms".to_owned(), session));
        head.settings
            .retain(|(key, _)| plan.settings.iter().all(|(planned, _)| planned != key));
        head.settings.extend(plan.settings_of_nodes());
        head.sentence = format!("sim confirm delays messages between the nodes. Claim: {}", plan.claim);
        let mut cluster = Cluster::new(runtime, head, plan.directories, timeouts.patience)?;
        cluster.configure(plan.racks().unwrap_or_default(), plan.features());
        // The nodes need their timeouts to give a controller up, after a failover or the rollback of a migration.
        if has_one_controller {
            cluster.add_relay_settings(
                SUSPENDED
                    .map(|key| (key, SUSPENDED_MS))
                    .into_iter()
                    .chain([NO_SESSIONS]),
            );
        }
        if plan.mode() == Mode::Zk && !plan.has_migration() {
            cluster.add_relay_settings([NO_SESSIONS].into_iter());
        }
        cluster.use_relay();
        // The broker that starts first wins the election in ZooKeeper, so a plan knows its controller.
        cluster.boot_after(plan.zookeepers().and(cluster.head().brokers.first().copied()))?;
        // Otherwise the log of the first controller need not be the metadata that counts.
        let serving = plan.brokers.iter().copied().filter(|_| has_one_controller);
        Ok(Self {
            cluster,
            writes: Vec::new(),
            result: Vec::new(),
            open: BTreeSet::new(),
            serving: serving.collect(),
            metadata_before: Vec::new(),
        })
    }

    /// Adds the content of the disks to the transcript, and returns the cluster.
    pub fn finish(mut self) -> Cluster {
        self.cluster.show_disks();
        self.cluster
    }

    /// Returns each record that was sent, with its result.
    pub(crate) fn responses(&self) -> Vec<(String, ProduceResult)> {
        let result = |write: &Write| match write.result.get() {
            Some(Ok(base)) => ProduceResult::At(write.partition.partition, Offset(*base as _)),
            Some(Err(error)) => ProduceResult::Error(error.clone()),
            None => ProduceResult::NoAnswer,
        };
        let all = self
            .writes
            .iter()
            .flat_map(|it| it.values.iter().map(|value| (value.clone(), result(it))));
        all.collect()
    }

    /// Returns an error with this sentence unless a condition holds within the limit.
    fn require(
        &mut self,
        mut condition: impl FnMut(&mut Self) -> bool,
        why: impl FnOnce() -> String,
    ) -> Result<(), Error> {
        let mut holds = false;
        self.cluster.host.clone().holds(self.cluster.patience, &mut || {
            holds = condition(self);
            holds || self.disturbance().is_some()
        })?;
        if holds { Ok(()) } else { Err(Error::new(why())) }
    }

    /// Returns the first controller, or with ZooKeeper the broker that the others name as the controller.
    fn controller(&self) -> NodeId {
        let head = self.cluster.head();
        let named_by = |id: NodeId| {
            let response = requests::metadata(&self.cluster.endpoint(Listener::Broker(id))).ok()?;
            Some(NodeId(response.controller_id.0.try_into().ok()?)).filter(|id| self.cluster.awake().contains(id))
        };
        let elected = || self.cluster.awake().into_iter().find_map(named_by);
        head.controllers
            .first()
            .copied()
            .or_else(elected)
            .unwrap_or(head.brokers[0])
    }

    /// Returns where an operator's request goes. A broker passes it on to the leader of a quorum.
    fn admin_endpoint(&self) -> Endpoint {
        let head = self.cluster.head();
        self.cluster.endpoint(match head.controllers[..] {
            [] => Listener::Broker(self.controller()),
            [only] => Listener::Controller(only),
            _ => Listener::Broker(*self.cluster.awake().first().unwrap_or(&head.brokers[0])),
        })
    }

    fn await_quiescence(&mut self) -> Result<(), Error> {
        self.require(
            |live| live.cluster.relay.is_still(),
            || "a node does not respond to a request".to_owned(),
        )
    }

    fn run(&mut self, command: &Command) -> Result<(), Error> {
        if let Command::Process(ProcessCommand::Change(_, processes, _) | ProcessCommand::Restart(processes, _)) =
            command
        {
            self.serving.retain(|id| !processes.contains(&Process::Node(*id)));
        }
        if let Command::Process(ProcessCommand::RestartAs(nodes, _)) = command {
            self.serving.retain(|id| !nodes.contains(id));
        }
        let output = self.cluster.execute(command)?;
        let is_consumer = matches!(command, Command::Tool(call) if call.words.program == "kafka-console-consumer");
        if is_consumer || matches!(command, Command::Client(_)) {
            self.result.clone_from(&output.stdout);
        }
        match output.stderr.first().or(output.stdout.first()) {
            why if output.exit_code != 0 => {
                let why = why.map_or("it timed out", String::as_str);
                Err(Error::new(format!("the tool fails: {why}")))
            }
            _ => Ok(()),
        }
    }

    fn order(&mut self, order: &AdminRequest) -> Result<(), Error> {
        let (to, began) = (&self.admin_endpoint(), self.cluster.transcript.now());
        let spaced = |ids: &[NodeId]| list(ids).replace(',', ", ");
        let (line, result) = match order {
            AdminRequest::Create(topic, replicas, min_isr) => {
                let (setting, rows) = (
                    format!("min.insync.replicas={min_isr}"),
                    list(replicas.iter().map(|ids| spaced(ids))),
                );
                (
                    format!("create {topic} on {rows} with {setting}"),
                    requests::create(to, topic, replicas, &[setting]),
                )
            }
            AdminRequest::Delete(topic) => (format!("delete {topic}"), requests::delete(to, topic)),
            AdminRequest::Reassign(partition, target) => (
                format!("reassign {partition} to [{}]", spaced(target)),
                requests::reassign(to, partition, target),
            ),
            AdminRequest::Elect(partition) => (
                format!("elect the preferred leader of {partition}"),
                requests::elect(to, partition),
            ),
        };
        let answer = result.as_ref().err().map_or("ok", String::as_str);
        self.cluster.transcript.add_at(began, format!("> {line} -> {answer}"));
        result.map_err(|why| Error::new(format!("the controller refuses to {line}: {why}")))
    }

    fn produce(&mut self, to: NodeId, partition: &TopicPartition, acks: i16, values: &[String]) {
        let write = Write {
            partition: partition.clone(),
            values: values.to_vec(),
            generations: ids(self.cluster.metadata(), partition).len(),
            result: Arc::default(),
        };
        let level = if acks < 0 { "all".to_owned() } else { acks.to_string() };
        let lines: Vec<String> = values
            .iter()
            .map(|value| format!("> produce acks={level} {partition} '{value}'"))
            .collect();
        let (address, transcript) = (
            self.cluster.endpoint(Listener::Broker(to)),
            self.cluster.transcript.clone(),
        );
        lines.iter().for_each(|line| transcript.add(format!("{line}: sent")));
        let number = partition.partition;
        let slot = write.result.clone();
        self.writes.push(write);
        requests::send_produce(address, partition, acks, values, move |result| {
            for (index, line) in (0..).zip(lines) {
                let answer = result.clone().map(|base| format!("{number}@{}", base + index));
                transcript.add(format!("{line}: answered {}", answer.unwrap_or_else(|error| error)));
            }
            slot.get_or_init(|| result);
        });
    }

    fn learn_up_to(&mut self, broker: NodeId, step: usize) -> Result<(), Error> {
        let later = self.metadata_before.iter().find(|(number, _)| *number > step);
        let (_, last) = *later.ok_or_else(|| Error::new(format!("step {step} has not ended yet")))?;
        self.cluster.relay.limit_metadata(broker, Some(last));
        self.learn(&[broker], last)?;
        self.cluster.relay.limit_metadata(broker, None);
        Ok(())
    }

    /// Lets brokers fetch metadata until each has applied the record at the offset `last`.
    fn learn(&mut self, brokers: &[NodeId], last: i64) -> Result<(), Error> {
        self.cluster
            .relay
            .let_learn(self.open.iter().chain(brokers).copied().collect());
        for id in brokers {
            let has_applied = |live: &mut Self| live.cluster.relay.applied(*id).is_some_and(|offset| offset >= last);
            self.require(has_applied, || format!("broker {id} does not apply the metadata"))?;
            self.open.remove(id);
        }
        self.cluster.relay.let_learn(self.open.clone());
        self.await_quiescence()
    }

    fn propose(&mut self, id: NodeId, reply: Reply) -> Result<(), Error> {
        let route = (Lane::Alter, id, self.controller());
        let passes = |live: &mut Self| live.cluster.relay.pass(route, reply, |_| true);
        self.require(passes, || format!("broker {id} proposes no ISR"))?;
        self.await_quiescence()
    }

    fn fetch(
        &mut self,
        (from, to): (NodeId, NodeId),
        partition: &TopicPartition,
        at: Option<FetchPosition>,
        reply: Reply,
    ) -> Result<(), Error> {
        let known = ids(self.cluster.metadata(), partition);
        // The ids come from the metadata log, which a cluster with ZooKeeper lacks. A fetch has them from Kafka 3.1 on.
        let has_no_ids = self.cluster.head().controllers.is_empty() || self.cluster.head().version.line() < (3, 1);
        let is_of_partition = |sent: &&Position| {
            (known.contains(&sent.topic) || has_no_ids) && sent.partition == partition.partition.0 as i32
        };
        let is_at = |sent: &Position, at: FetchPosition| {
            (known.get(at.generation) == Some(&sent.topic) || has_no_ids)
                && (sent.offset, sent.epoch) == (at.offset, at.epoch)
        };
        let mut other = None;
        let mut is_wanted = |held: &Connection| {
            let Some(sent) = held.positions.iter().find(is_of_partition) else {
                return false;
            };
            other = other.filter(|_| held.is_orphan).or(Some(*sent));
            at.is_none_or(|at| is_at(sent, at)) && !(held.is_orphan && reply == Reply::Hold)
        };
        let passes = |live: &mut Self| live.cluster.relay.pass((Lane::Fetch, from, to), reply, &mut is_wanted);
        let wanted = at
            .map(|at| format!(" at offset {} in epoch {}", at.offset, at.epoch))
            .unwrap_or_default();
        let passed = self.require(passes, || {
            format!("broker {from} does not fetch {partition} from broker {to}{wanted}")
        });
        passed.map_err(|error| match other {
            Some(sent) => Error::new(format!(
                "{error}, but at offset {} in epoch {}",
                sent.offset, sent.epoch
            )),
            None => error,
        })?;
        self.await_quiescence()
    }

    fn deliver(&self, route: (Lane, NodeId, NodeId)) -> Result<(), Error> {
        if self.cluster.relay.deliver(route) {
            Ok(())
        } else {
            Err(Error::new(format!(
                "the connection of broker {} has ended before its response arrived",
                route.1
            )))
        }
    }

    /// Reads each partition with acknowledged records, and describes the first record that is missing.
    fn find_loss(&mut self) -> Result<(bool, String), Error> {
        let mut acknowledged = Vec::new();
        for write in &self.writes {
            let is_current = ids(self.cluster.metadata(), &write.partition).len() == write.generations;
            if let Some(Ok(base)) = write.result.get().filter(|_| is_current) {
                acknowledged.extend(
                    (*base..)
                        .zip(write.values.clone())
                        .map(|record| (write.partition.clone(), record)),
                );
            }
        }
        let partitions: BTreeSet<&TopicPartition> = acknowledged.iter().map(|(partition, _)| partition).collect();
        for partition in partitions {
            let read = self
                .cluster
                .consume(partition, Isolation::ReadUncommitted, self.cluster.patience.limit)?;
            if !read.is_complete {
                return Err(Error::new(format!("a consumer cannot read {partition}")));
            }
            let mut records = acknowledged
                .iter()
                .filter(|(of, _)| of == partition)
                .map(|(_, record)| record);
            if let Some((offset, value)) = records.find(|record| !read.records.contains(record)) {
                let found = read
                    .records
                    .iter()
                    .find(|(at, _)| at == offset)
                    .map_or("no record", |(_, other)| other);
                return Ok((
                    true,
                    format!(
                        "{value} was acknowledged at offset {offset} of {partition}, and a consumer reads {found} there"
                    ),
                ));
            }
        }
        Ok((
            false,
            format!(
                "a consumer reads each acknowledged record, {} in all",
                acknowledged.len()
            ),
        ))
    }

    /// Watches whether the cluster keeps a symptom for some time.
    fn find_stuck(
        &mut self,
        time: Duration,
        has_symptom: &dyn Fn(&Placement) -> bool,
    ) -> Result<(bool, String), Error> {
        let mut stuck = None;
        self.cluster.holds_within(time, &mut |cluster| {
            let mut partitions = cluster.metadata().partitions.iter();
            let found = partitions.find(|(_, placement)| has_symptom(placement));
            stuck = found.map(|(partition, placement)| format!("{partition} stays at `{placement}`"));
            stuck.is_none()
        })?;
        let (awake, seconds) = (list(self.cluster.awake()), time.as_secs());
        Ok(match stuck {
            Some(text) => (true, format!("{text} for {seconds} s, while brokers {awake} are up")),
            None => (false, "each partition recovers when the faults end".to_owned()),
        })
    }

    fn find_unanswered(&mut self) -> Result<(bool, String), Error> {
        let waiting = || self.writes.iter().find(|write| write.result.get().is_none());
        self.cluster.holds_within(OUTLASTS_LAG, &mut |_| waiting().is_none())?;
        let seconds = OUTLASTS_LAG.as_secs();
        Ok(match waiting() {
            Some(write) => (
                true,
                format!("the write of {} has no response for {seconds} s", list(&write.values)),
            ),
            None => (false, "each write gets a response".to_owned()),
        })
    }
}

fn produce_of(command: &Command) -> Result<&Produce, Error> {
    match command {
        Command::Client(ClientCommand::Produce(produce)) => Ok(produce),
        other => Err(Error::new(format!(
            "`Send` and `Collect` take a `.produce` or a `.transaction`, and not `{other}`"
        ))),
    }
}

/// Returns the ids that the topic of a partition has had, in order.
fn ids(metadata: &Metadata, partition: &TopicPartition) -> Vec<sim_tools::ids::TopicId> {
    let named = metadata.topics.iter().filter(|(_, name)| *name == partition.topic);
    named.map(|(id, _)| *id).collect()
}

impl TestCluster for LiveCluster {
    fn begin(&mut self, step: &Step) {
        self.metadata_before.push((step.number, self.cluster.metadata().last));
        let title = step.title.replace('\n', " ");
        self.cluster.transcript.add(format!("# step {}: {title}", step.number));
    }

    fn act(&mut self, act: &Act) -> Result<(), Error> {
        match act {
            Act::Await(Subject::Broker(id), expected) if expected.starts_with(state::UNFENCED) => {
                self.serving.insert(*id);
            }
            // No other line of the transcript shows these states.
            Act::Await(
                subject @ (Subject::Of(_)
                | Subject::LogStart(..)
                | Subject::Segments(..)
                | Subject::Epochs(..)
                | Subject::Store(_)
                | Subject::Znode(_)),
                state,
            ) => self.cluster.transcript.add(format!("# {subject}: {state}")),
            Act::Await(..) => {}
            Act::Run(command) => self.run(command)?,
            Act::Try(command) => drop(self.cluster.execute(command)?),
            Act::Send(Command::Client(call @ ClientCommand::Transact(..))) => self.cluster.begin_call(call)?,
            Act::Collect(Command::Client(call @ ClientCommand::Transact(..))) => {
                self.result = vec![self.cluster.end_call(call)?];
            }
            Act::Send(command) => self.cluster.send(produce_of(command)?)?,
            Act::Collect(command) => self.result = self.cluster.results(produce_of(command)?)?,
            Act::Connections(change, from, to) => self.cluster.change_connections(*change, from, to)?,
            Act::Order(order) => self.order(order)?,
            Act::Produce {
                to,
                partition,
                acks,
                values,
            } => self.produce(*to, partition, *acks, values),
            Act::Power(id) => {
                self.serving.remove(id);
                self.cluster.cut_power(&[Process::Node(*id)]);
            }
            Act::Lose(id, partition, from) => self.cluster.truncate_log(*id, partition, *from)?,
            Act::Disk(fault) => self.cluster.inject(fault)?,
            Act::Hold => {
                self.cluster.relay.hold();
                self.await_quiescence()?;
            }
            Act::Release => self.cluster.relay.release(),
            Act::Open(id) => {
                self.open.insert(*id);
                self.cluster.relay.let_learn(self.open.clone());
            }
            Act::Learn(brokers) => {
                let last = self.cluster.metadata().last;
                self.learn(brokers, last)?;
            }
            Act::LearnUpTo(id, step) => self.learn_up_to(*id, *step)?,
            Act::Admit(id, admission) => {
                self.serving.retain(|known| known != id || *admission == Admission::All);
                self.cluster.relay.admit(*id, *admission);
            }
            Act::Fetch {
                from,
                to,
                partition,
                at,
                reply,
            } => self.fetch((*from, *to), partition, *at, *reply)?,
            Act::Fetched { from, to } => self.deliver((Lane::Fetch, *to, *from))?,
            Act::Propose(id, reply) => self.propose(*id, *reply)?,
            Act::Proposed(id) => self.deliver((Lane::Alter, *id, self.controller()))?,
        }
        Ok(())
    }

    fn observe(&mut self, subject: &Subject) -> String {
        let found = match subject {
            Subject::Partition(partition) => self
                .cluster
                .metadata()
                .partitions
                .get(partition)
                .map(ToString::to_string),
            Subject::Broker(id) => {
                let known = self.cluster.metadata().brokers.get(id);
                known.map(|known| state::broker(known.is_fenced, known.incarnations.len()))
            }
            Subject::Amendment(id) => {
                let effects = self.cluster.metadata().amendments.get(id);
                effects.map(|(is_fenced, has_new_epoch)| state::amendment(*is_fenced, *has_new_epoch))
            }
            Subject::Process(id) if self.cluster.runs(Process::Node(*id)) => Some("running".to_owned()),
            Subject::Process(_) => Some(state::ENDED.to_owned()),
            Subject::Log(id, partition, from) => {
                let records = self.cluster.log(*id, partition).into_iter();
                Some(state::log(records.filter(|(offset, ..)| offset >= from)))
            }
            Subject::HighWatermark(id, partition, wanted) => Some(
                match requests::high_watermark(&self.cluster.endpoint(Listener::Broker(*id)), partition, *wanted) {
                    Ok(offset) if offset >= *wanted => state::REACHED.to_owned(),
                    Ok(offset) => offset.to_string(),
                    Err(why) => why,
                },
            ),
            Subject::Response(value) => {
                let write = self.writes.iter().rfind(|write| write.values.first() == Some(value));
                let result = write.and_then(|write| write.result.get());
                Some(result.map_or_else(|| "none".to_owned(), |result| state::response(result.clone().ok())))
            }
            Subject::Directory(id, partition) => match self.cluster.directories(*id, partition) {
                [Some(used), Some(named)] => Some(state::directory(&used, &named)),
                _ => None,
            },
            Subject::Result if self.result.is_empty() => Some("nothing".to_owned()),
            Subject::Result => Some(self.result.join(" ")),
            Subject::Of(subject) => Some(self.cluster.observe(subject)),
            Subject::View(id, partition) => {
                let view = requests::leader_and_isr(&self.cluster.endpoint(Listener::Broker(*id)), partition);
                view.map(|(leader, isr)| state::view(leader, &isr))
            }
            Subject::LogStart(id, partition) => {
                let start = requests::log_start(&self.cluster.endpoint(Listener::Broker(*id)), partition);
                Some(start.map_or_else(|why| why, |offset| offset.to_string()))
            }
            Subject::Segments(id, partition) => {
                let bases = self.cluster.local_segments(*id, partition);
                bases.map(|bases| state::list(bases.iter().map(ToString::to_string)))
            }
            Subject::Epochs(id, partition) => {
                let lines = self.cluster.epochs(*id, partition);
                lines.map(|lines| state::list(lines.iter().map(|line| format!("e{}", line.replace(' ', " from ")))))
            }
            Subject::Store(partition) => {
                let segments = self.cluster.remote_segments(partition);
                segments.map(|segments| state::list(segments.iter().map(|(first, last)| format!("{first}-{last}"))))
            }
            Subject::Znode(path) => self.cluster.znode(path).unwrap_or_else(|why| Some(why.message)),
        };
        found.unwrap_or_else(|| state::ABSENT.to_owned())
    }

    fn disturbance(&mut self) -> Option<String> {
        let brokers = &self.cluster.metadata().brokers;
        let id = *self
            .serving
            .iter()
            .find(|id| brokers.get(id).is_some_and(|known| known.is_fenced))?;
        Some(match self.cluster.runs(Process::Node(id)) {
            true if self.cluster.host.simulation().is_some() => format!("broker {id} has missed its heartbeats"),
            true => format!("broker {id} has missed its heartbeats, because the machine is too busy"),
            false => format!(
                "broker {id} has ended by itself: {}",
                self.cluster.last_error(Process::Node(id))
            ),
        })
    }

    fn examine(&mut self, symptom: Symptom) -> Result<(bool, String), Error> {
        self.cluster.await_agreement(STAYS)?;
        self.cluster.settle()?;
        let awake = self.cluster.awake();
        let brokers = self.cluster.metadata().brokers.clone();
        let is_fenced = |id| brokers.get(&id).is_some_and(|known| known.is_fenced);
        match symptom {
            Symptom::Lost => self.find_loss(),
            Symptom::Unanswered => self.find_unanswered(),
            Symptom::NoLeader => self.find_stuck(STAYS, &|it| it.leader.is_none_or(is_fenced)),
            Symptom::WrongIsr => self.find_stuck(OUTLASTS_LAG, &|it| {
                it.leader.is_some() && it.replicas.iter().any(|id| it.isr.contains(id) != awake.contains(id))
            }),
            Symptom::Reassigning | Symptom::State => {
                self.find_stuck(STAYS, &|it| !it.adding.is_empty() || !it.removing.is_empty())
            }
        }
    }
}
