//! Makes the plan for a run of Kafka's classes: each step becomes the acts that cause it, and the conditions that held after it.

use std::collections::{BTreeMap, BTreeSet};

use models::config::{ClientKind, Config};
use models::fact::Fact;
use models::message::Command as Given;
use models::terms::Election;
use models::terms::ids::{BrokerId, ClientId, LeaderEpoch, Node, Offset, Partition, RecordId};
use sim_classes::action::{Action, Api, ControllerTask, Link, Timer};
use sim_classes::cluster::{Call, CallStage, Cluster, PendingId, Session, Stage};
use sim_classes::event::Event;
use sim_classes::narrate::{entry, is_quiet};
use sim_classes::observed::{ObservedRun, ObservedStep};
use sim_explain::narrate::ReplayedTrace;
use sim_formats::names::name;
use sim_tools::command::process::ProcessChange;

use super::Obstacle;
use super::messages::produce;
use super::of_trace::{
    LAG_MS, await_commit, operator_act, placement_of, preparation, process, settings, start, supported, wait,
};
use super::plan::{Act, FetchPosition, Plan, Step, Subject, Symptom, state};
use crate::cluster::relay::{Admission, Reply};

/// A leader checks its ISRs twice within `replica.lag.time.max.ms`.
const ISR_CHECK_MS: u64 = LAG_MS / 2;
/// The default of `replica.high.watermark.checkpoint.interval.ms`.
const CHECKPOINT_MS: u64 = 5_000;
const UNFORCED_FILES: &str =
    "no plan is made for the disk faults of real Kafka classes; confirm the trace of the model, or a written plan";

/// A follower and its leader.
type Route = (BrokerId, BrokerId);

/// The plan so far.
struct Planner<'p> {
    run: &'p ObservedRun,
    config: &'p Config,
    acts: Vec<Act>,
    /// The last fetch on each route.
    fetches: BTreeMap<Route, (Partition, FetchPosition)>,
    /// The calls whose responses the relay holds, each with the act that delivers it.
    held: BTreeMap<PendingId, Act>,
    /// The first records of the batches that were sent.
    sent: BTreeSet<RecordId>,
    /// The number of registrations of each broker.
    starts: BTreeMap<BrokerId, usize>,
    /// Brokers that have started and are not yet unfenced. They fetch metadata freely.
    starting: BTreeSet<BrokerId>,
    /// The followers whose lag time the plan has let pass in advance.
    overdue: BTreeSet<BrokerId>,
    has_lag: bool,
}

impl Plan {
    /// Returns the plan for a run of Kafka's classes.
    ///
    /// # Errors
    /// If a step cannot be forced, or the violation cannot be observed.
    pub fn of_classes(name: &str, run: &ObservedRun) -> Result<Self, Obstacle> {
        let violated = run
            .violated
            .as_ref()
            .ok_or_else(|| Obstacle::before("the steps have no violation"))?;
        let config = run.config();
        let (symptom, needs_all) = supported(config, &violated.property).map_err(Obstacle::before)?;
        // Kafka's classes and the model begin in the same state.
        let start = ReplayedTrace::of(config, run.setup.built().initial().values(), &[]);
        let start = start.unwrap_or_else(|_| unreachable!("a trace without steps cannot get stuck"));
        let mut planner = Planner::new(run, preparation(&start));
        let mut steps = vec![planner.finish(0, "prepare the topics")];
        for step in run.steps().take(violated.step) {
            let (number, title) = (step.number, entry(step).sentence);
            planner.step(step).map_err(|why| Obstacle::new(number, &title, why))?;
            steps.extend((!planner.acts.is_empty()).then(|| planner.finish(number, &title)));
        }
        let last = run.cluster(violated.step);
        planner.compare_all(last);
        steps.push(planner.finish(violated.step, "compare the whole state"));
        if symptom != Symptom::State {
            planner.recover(last, needs_all);
            steps.push(planner.finish(violated.step, "end all faults"));
        }
        let plan = Self {
            name: name.to_owned(),
            claim: violated.reason.clone(),
            brokers: config.broker_ids().collect(),
            directories: 1,
            settings: settings(run.setup.scenario(), planner.has_lag),
            steps,
            symptom,
        };
        plan.check().map_err(|why| Obstacle::before(why.message))?;
        Ok(plan)
    }
}

fn position(offset: Offset, epoch: LeaderEpoch) -> FetchPosition {
    FetchPosition {
        generation: 0,
        offset: offset.0.into(),
        epoch: epoch.signed(),
    }
}

impl<'p> Planner<'p> {
    fn new(run: &'p ObservedRun, acts: Vec<Act>) -> Self {
        let mut fetches = BTreeMap::new();
        for (leader, partition, replica, leadership) in run.cluster(0).leaders() {
            for follower in &leadership.followers {
                fetches
                    .entry((follower.id, leader))
                    .or_insert((partition, position(replica.end, replica.leader_epoch)));
            }
        }
        Self {
            run,
            config: run.config(),
            acts,
            fetches,
            held: BTreeMap::new(),
            sent: BTreeSet::new(),
            starts: run.config().broker_ids().map(|id| (id, 1)).collect(),
            starting: BTreeSet::new(),
            overdue: BTreeSet::new(),
            has_lag: run
                .steps()
                .any(|step| matches!(step.action, Action::Lag { .. }) && step.proposals().next().is_some()),
        }
    }

    fn finish(&mut self, number: usize, title: &str) -> Step {
        Step {
            number,
            title: title.to_owned(),
            acts: std::mem::take(&mut self.acts),
        }
    }

    fn step(&mut self, step: ObservedStep<'_>) -> Result<(), String> {
        if let Some(method) = step.stalled_in() {
            return Err(format!(
                "a thread of the broker stalls at a lock in {method}, which cannot be forced from outside"
            ));
        }
        self.cause(step)?;
        self.compare_metadata(step);
        self.compare_brokers(step);
        self.respond(step);
        Ok(())
    }

    fn cause(&mut self, step: ObservedStep<'_>) -> Result<(), String> {
        let losses = step.effects.facts.iter().filter_map(|fact| match fact {
            (
                Node::Broker(id),
                Fact::Lost {
                    partition,
                    from,
                    records,
                },
            ) if !records.is_empty() => Some(Act::Lose(*id, name(step.config(), *partition), from.0.into())),
            _ => None,
        });
        match step.action {
            Action::Request(_) | Action::LateRequest(_) => self.request(step)?,
            Action::Response(_) => self.acts.extend(step.call().and_then(|(id, _)| self.held.remove(&id))),
            Action::Metadata(id, _) if !self.starting.contains(id) => self.acts.push(self.learning(step, *id)?),
            Action::Fire(_, Timer::Task(task)) => self.task(step, task)?,
            Action::SessionEnds(id) => self.acts.push(Act::Admit(*id, Admission::Nothing)),
            Action::Lag { follower, .. } => self.lag(step, *follower),
            Action::Controller(task) => {
                let kind = if *task == ControllerTask::ElectUnclean {
                    Election::Unclean
                } else {
                    Election::Preferred
                };
                for (partition, _) in step.elections() {
                    self.acts
                        .push(operator_act(self.config, &Given::Elect(partition, kind))?);
                }
            }
            // A command that has failed has changed nothing.
            Action::Command(_)
                if step
                    .effects
                    .events
                    .iter()
                    .any(|event| matches!(event, Event::Result(Some(_)))) => {}
            Action::Command(command) => self.acts.push(operator_act(self.config, command)?),
            Action::Kill(id) => self.acts.push(process(ProcessChange::Kill, *id)),
            Action::Wipe(id) => self.acts.push(process(ProcessChange::Wipe, *id)),
            Action::Disk(..) | Action::Roll(..) => return Err(UNFORCED_FILES.to_owned()),
            Action::Move(..) | Action::Set(_) => {
                return Err(format!("a plan cannot have the step \"{}\"", step.line()));
            }
            Action::Pause(id) => self.acts.push(process(ProcessChange::Pause, *id)),
            Action::Resume(id) => self.acts.push(process(ProcessChange::Resume, *id)),
            Action::Stop(id) => self
                .acts
                .extend([Act::Admit(*id, Admission::Nothing), process(ProcessChange::Stop, *id)]),
            Action::Start(id) => {
                self.starting.insert(*id);
                self.acts.extend(start(*id));
            }
            Action::Power(..) | Action::PowerAll(_) => {
                let ended = self
                    .config
                    .broker_ids()
                    .filter(|id| step.before.broker(*id).is_up() && !step.after.broker(*id).is_up());
                self.acts.extend(ended.map(Act::Power).chain(losses));
            }
            // The relay passes only the messages that the steps deliver, so faults of links need no act. Nor do the timers that
            // make a broker send, because its request then waits in the relay.
            _ => {}
        }
        Ok(())
    }

    fn request(&mut self, step: ObservedStep<'_>) -> Result<(), String> {
        let (id, call) = step.call().expect("the step has delivered a request");
        match (call.link.from, call.link.to, call.link.api) {
            (Node::Client(client), Node::Broker(to), Api::Produce) => self.write(step, client, to)?,
            (Node::Broker(from), Node::Broker(to), Api::Fetch) => self.fetch(step, (id, call), (from, to)),
            (Node::Broker(from), _, Api::AlterPartition) => {
                let is_delivered = self.delivery(step, id).is_some();
                self.held.extend(is_delivered.then_some((id, Act::Proposed(from))));
                self.acts
                    .push(Act::Propose(from, if is_delivered { Reply::Hold } else { Reply::Lose }));
            }
            (Node::Broker(from), _, Api::BrokerHeartbeat) if call.request.wants_shutdown => {
                self.acts.push(Act::Admit(from, Admission::All));
            }
            _ => {}
        }
        Ok(())
    }

    fn write(&mut self, step: ObservedStep<'_>, client: ClientId, to: BrokerId) -> Result<(), String> {
        let ClientKind::Producer(producer) = &self.config.clients[usize::from(client.0)].kind else {
            unreachable!("only a producer sends `Produce`")
        };
        let records = step.records();
        let is_retry = records.first().is_some_and(|first| !self.sent.insert(*first));
        if is_retry && self.config.idempotent.contains(&client) {
            return Err("a plan has no idempotent producer that could retry".to_owned());
        }
        if self.has_lag {
            self.prepare_lag(step, to, producer.partition);
        }
        self.acts.push(produce(
            to,
            name(self.config, producer.partition),
            producer.acks,
            records,
        ));
        Ok(())
    }

    /// Prepares a write, after which a real leader removes each follower whose last complete fetch is too old.
    ///
    /// The followers that stay in the ISR fetch once more. If one of them is still behind when another one is removed, the time of
    /// that other one has to pass before.
    fn prepare_lag(&mut self, step: ObservedStep<'_>, leader: BrokerId, partition: Partition) {
        let replica = step.before.replica(leader, partition);
        let Some(leadership) = replica.and_then(|own| own.leadership.as_ref()) else {
            return;
        };
        let waits = |id: &BrokerId| {
            step.before
                .oldest(Link::fetch(*id, leader), &[CallStage::Parked])
                .is_some()
        };
        let removal = |id: BrokerId| {
            let later = self.run.steps().skip(step.number);
            let mut silent = later.take_while(|later| *later.action != Action::Request(Link::fetch(id, leader)));
            silent.find(|later| *later.action == Action::lag(leader, partition, id))
        };
        let waiting = leadership.maximal_isr.iter().copied().filter(waits);
        let (lagging, staying): (Vec<_>, Vec<_>) = waiting.partition(|id| removal(*id).is_some());
        let is_behind = |cluster: &Cluster, id: BrokerId| {
            let replica = cluster.replica(leader, partition);
            replica.is_some_and(|own| own.leadership.as_ref().and_then(|it| it.follower(id)?.end) != Some(own.end))
        };
        let mut removals = lagging.iter().filter_map(|id| removal(*id));
        if removals.any(|later| staying.iter().any(|id| is_behind(later.before, *id))) {
            self.acts.push(wait(LAG_MS));
            self.overdue.extend(lagging);
        }
        for follower in staying {
            self.pass((follower, leader), Reply::Deliver);
        }
    }

    /// Waits until the leader has built its request, unless the next step waits for that request anyway.
    fn lag(&mut self, step: ObservedStep<'_>, follower: BrokerId) {
        let is_overdue = self.overdue.remove(&follower);
        let next = self.run.step(step.number + 1).map(|next| next.action);
        let is_next = step
            .requests()
            .any(|(_, call)| next == Some(&Action::Request(call.link)));
        if step.proposals().next().is_some() && !is_next {
            self.acts.push(wait(ISR_CHECK_MS + if is_overdue { 0 } else { LAG_MS }));
        }
    }

    fn task(&mut self, step: ObservedStep<'_>, task: &str) -> Result<(), String> {
        if task == "highwatermark-checkpoint" {
            self.acts.push(wait(CHECKPOINT_MS));
        } else if !is_quiet(step) && step.proposals().next().is_none() {
            return Err(format!(
                "Kafka's task {task} runs by its own clock, which cannot be forced from outside"
            ));
        }
        Ok(())
    }

    fn fetch(&mut self, step: ObservedStep<'_>, (id, call): (PendingId, &Call), route: Route) {
        // A fetch session omits a partition whose position has not changed.
        let mut parts = call.request.partitions.iter();
        let named = parts.find_map(|part| Some((part.partition, position(part.offset?, part.epoch?))));
        let is_new = named.is_some_and(|place| self.fetches.insert(route, place) != Some(place));
        let has_response = step.responses().any(|(own, _)| own == id);
        match has_response {
            true if self.hold(step, id, route) => self.pass(route, Reply::Hold),
            _ if !is_new && is_quiet(step) => {}
            true => self.pass(route, Reply::Lose),
            // The real leader ends its wait with an empty response.
            false => self.pass(route, Reply::Deliver),
        }
    }

    /// Waits for the responses to producers, and obtains the responses to fetches that have waited at a leader.
    fn respond(&mut self, step: ObservedStep<'_>) {
        let own = step.call().map(|(id, _)| id);
        let is_timeout = matches!(step.action, Action::Timeout(_));
        for (id, call) in step.responses() {
            match (call.link.from, call.link.to, call.link.api) {
                (Node::Client(_), _, Api::Produce) if !is_timeout => {
                    let offset = call.response.offset.filter(|_| call.response.error.is_none());
                    let expected = state::response(offset.map(|offset| offset.0.into()));
                    let first = self.run.records_of(id).first();
                    self.acts
                        .extend(first.map(|first| Act::Await(Subject::Response(first.to_string()), expected)));
                }
                (Node::Broker(from), Node::Broker(to), Api::Fetch) if own != Some(id) || is_timeout => {
                    let is_held = step.after.broker(to).is_serving() && self.hold(step, id, (from, to));
                    if is_held {
                        self.pass((from, to), Reply::Hold);
                    }
                }
                _ => {}
            }
        }
    }

    /// Returns the later step that delivers the response of a call.
    fn delivery(&self, step: ObservedStep<'_>, id: PendingId) -> Option<ObservedStep<'p>> {
        self.run.steps().skip(step.number).find(|later| {
            let is_it = later
                .call()
                .is_some_and(|(own, call)| own == id && call.stage == CallStage::Response);
            is_it && matches!(later.action, Action::Response(_))
        })
    }

    /// Returns true if a later step delivers the response to a fetch with an effect, and plans that delivery.
    fn hold(&mut self, step: ObservedStep<'_>, id: PendingId, (follower, leader): Route) -> bool {
        let has_effect = self.delivery(step, id).is_some_and(|later| !is_quiet(later));
        self.held.extend(has_effect.then_some((
            id,
            Act::Fetched {
                from: leader,
                to: follower,
            },
        )));
        has_effect
    }

    fn pass(&mut self, (from, to): Route, reply: Reply) {
        self.acts
            .extend(self.fetches.get(&(from, to)).map(|(partition, place)| Act::Fetch {
                from,
                to,
                partition: name(self.config, *partition),
                at: Some(*place),
                reply,
            }));
    }

    /// Returns the act that gives a broker the metadata which it has after a step. Later batches may still wait.
    fn learning(&self, step: ObservedStep<'_>, id: BrokerId) -> Result<Act, String> {
        let applied = step.after.broker(id).applied;
        match (0..=step.number).rfind(|number| self.run.cluster(*number).batches == applied) {
            Some(number) if number < step.number => Ok(Act::LearnUpTo(id, number)),
            Some(_) => Ok(Act::Learn(vec![id])),
            None => Err("the relay cannot separate the batches of metadata that one step has written".to_owned()),
        }
    }

    /// Admits the requests that change the metadata as the step does, and waits for these changes.
    fn compare_metadata(&mut self, step: ObservedStep<'_>) {
        let mut started = Vec::new();
        for (id, after) in &step.after.brokers {
            let before = step.before.broker(*id);
            let registers = after.has_registered_since(before);
            let is_unfenced = before.is_fenced() && !after.is_fenced();
            if registers {
                *self.starts.entry(*id).or_default() += 1;
                self.acts.push(Act::Admit(*id, Admission::Registration));
            }
            self.acts.extend(is_unfenced.then_some(Act::Admit(*id, Admission::All)));
            if registers || before.is_fenced() != after.is_fenced() {
                self.acts.push(Act::Await(
                    Subject::Broker(*id),
                    state::broker(after.is_fenced(), self.starts[id]),
                ));
            }
            started.extend((is_unfenced && self.starting.remove(id)).then(|| Act::Learn(vec![*id])));
        }
        for partition in self.config.all_partitions() {
            let now = self.partition(step.after, partition);
            self.acts
                .extend((now != self.partition(step.before, partition)).then_some(now));
        }
        self.acts.extend(started);
    }

    /// Waits for the ends of processes, and for the changes of logs and high watermarks.
    fn compare_brokers(&mut self, step: ObservedStep<'_>) {
        for (id, broker) in &step.after.brokers {
            if *step.action == Action::Fire(*id, Timer::Exit) {
                self.acts
                    .push(Act::Await(Subject::Process(*id), state::ENDED.to_owned()));
            }
            for partition in broker.replicas.keys().filter(|_| !self.starting.contains(id)) {
                let has_changed = step.before.records(*id, *partition) != step.after.records(*id, *partition);
                let log = has_changed.then(|| log(self.config, step.after, *id, *partition));
                self.acts.extend(log);
            }
        }
        for (node, fact) in &step.effects.facts {
            self.acts.extend(await_commit(self.config, *node, fact));
        }
    }

    fn compare_all(&mut self, cluster: &Cluster) {
        for (partition, state) in &cluster.partitions {
            self.acts.push(self.partition(cluster, *partition));
            // A member of the ELR can be electable although it is no replica any more.
            let removed = state.elr.iter().filter(|id| !state.replicas.contains(id));
            let has_log =
                |id: &&BrokerId| !self.starting.contains(id) && cluster.broker(**id).records.contains_key(partition);
            let logs = state.replicas.iter().chain(removed).filter(has_log);
            self.acts
                .extend(logs.map(|id| log(self.config, cluster, *id, *partition)));
        }
    }

    /// Delivers all messages, and waits until the brokers that run are unfenced. May start the others first.
    fn recover(&mut self, cluster: &Cluster, needs_all: bool) {
        let paused = cluster.brokers.iter().filter(|(_, broker)| broker.is_paused);
        self.acts
            .extend(paused.map(|(id, _)| process(ProcessChange::Resume, *id)));
        // The leaders take over first. A held fetch could otherwise bring them the records that they lack.
        let leaders = cluster.partitions.values().filter_map(|state| state.leader);
        let serving: BTreeSet<BrokerId> = leaders
            .filter(|id| cluster.broker(*id).stage == Stage::Serving)
            .collect();
        self.acts
            .extend((!serving.is_empty()).then(|| Act::Learn(serving.into_iter().collect())));
        self.acts.push(Act::Release);
        let mut conditions = Vec::new();
        for (id, broker) in &cluster.brokers {
            let starts = !broker.is_up() && needs_all;
            self.acts.extend(starts.then(|| process(ProcessChange::Start, *id)));
            if starts || broker.is_up() && broker.stage != Stage::Stopping {
                let registers = starts || broker.session != Session::Live && broker.epoch.is_none();
                conditions.push(Act::Await(
                    Subject::Broker(*id),
                    state::broker(false, self.starts[id] + usize::from(registers)),
                ));
            }
        }
        self.acts.extend(conditions);
    }

    fn partition(&self, cluster: &Cluster, partition: Partition) -> Act {
        Act::Await(
            Subject::Partition(name(self.config, partition)),
            placement_of(&cluster.partitions[&partition]),
        )
    }
}

fn log(config: &Config, cluster: &Cluster, id: BrokerId, partition: Partition) -> Act {
    let start = cluster
        .replica(id, partition)
        .map_or(Offset::ZERO, |replica| replica.start);
    let records = cluster
        .records(id, partition)
        .iter()
        .filter(|stored| stored.offset >= start);
    let texts = records.map(|stored| (stored.offset.0.into(), stored.record.to_string(), stored.epoch.0.into()));
    Act::Await(
        Subject::Log(id, name(config, partition), start.0.into()),
        state::log(texts),
    )
}
