//! Finds the actions that a clause can mean. A line that names each node and request means exactly one.

use models::config::Config;
use models::terms::disks::{DirectoryChange, DirectoryIndex, DiskEvent};
use models::terms::ids::{BrokerId, Node, Partition};
use scenarios::diagnosis::case::property_names;
use sim_formats::build::commands;
use sim_steps::Steps;
use sim_steps::pattern::{
    self, ClassesEvent, Clause, Condition, Damage, Event, Happening, MessagePattern, Pattern, TierStep, Who,
};
use sim_text::input::diagnostic::{Diagnostic, Kind};

use crate::action::{Action, Api, Batches, ControllerTask, Link, Setting, Timer};
use crate::cluster::Cluster;
use crate::disks::is_supported;
use crate::sentence::{api_of, task_name};
use crate::setup::{Setup, refusal_of};

/// The largest number that an order can have. A power loss with it takes all unflushed records.
const NUMBER_MAX: u32 = i32::MAX.unsigned_abs();

/// What the names in a clause refer to.
#[derive(Clone, Copy)]
pub(super) struct Names<'n> {
    pub(super) config: &'n Config,
    pub(super) cluster: &'n Cluster,
    /// The partition that the clause names.
    named: Option<Partition>,
}

/// Returns the actions that a clause can mean in a state. For a condition, these are the ones that its sentence implies.
///
/// Returns `None` if Kafka's classes have no such step.
pub fn actions(clause: &Clause, config: &Config, cluster: &Cluster) -> Option<Vec<Action>> {
    let names = Names::new(clause, config, cluster);
    match (&clause.pattern, clause.implied.first()) {
        (Pattern::Event(event), _) if is_effect(event) => Some(Vec::new()),
        (Pattern::Event(event), _) => names.actions(event),
        (Pattern::Condition(Condition::IsSettled), _) => Some(vec![Action::Settle]),
        (Pattern::Condition(Condition::IsDown(who)), None) => Some(names.each(who, |id| Action::Fire(id, Timer::Exit))),
        (Pattern::Condition(Condition::IsDown(_) | Condition::IsConnected(..) | Condition::IsCut(..)), Some(event)) => {
            names.actions(event)
        }
        (Pattern::Condition(Condition::IsController(_)), _) => None,
        (Pattern::Condition(_), _) => Some(Vec::new()),
    }
}

/// Checks that Kafka's classes have each step and each partition of a file, and that its properties are checked.
///
/// # Errors
/// Returns the first line that fails this check.
pub fn check(steps: &Steps, setup: &Setup) -> Result<(), Box<Diagnostic>> {
    let config = setup.config();
    let cluster = Cluster::new(config);
    for clause in steps.clauses() {
        let problem = |message: String| steps.problem(clause.line, Kind::Trace, message);
        if let (Some(name), None) = (&clause.partition, Names::new(clause, config, &cluster).named) {
            return Err(Box::new(problem(format!("the cluster has no partition {name}"))));
        }
        // Otherwise the file would seem to show that its violation is gone.
        if let Pattern::Condition(Condition::IsViolated(name)) = clause.pattern
            && !property_names(setup.built()).contains(&name)
        {
            return Err(Box::new(problem(format!("`{name}` does not apply to this cluster"))));
        }
        if let Some(refusal) = setting_of_brokers(clause).as_ref().and_then(refusal_of) {
            return Err(Box::new(problem(format!(
                "real Kafka classes cannot run with {refusal}"
            ))));
        }
        if actions(clause, config, &cluster).is_none() {
            let help = "without gaps, a line names one message that arrives, one timer, one fault or one command: see docs/steps.md";
            let problem = problem("real Kafka classes have no such step".to_owned());
            return Err(Box::new(problem.help(help.to_owned())));
        }
    }
    Ok(())
}

pub(super) fn setting_of_brokers(clause: &Clause) -> Option<Setting> {
    match &clause.pattern {
        Pattern::Event(Event::OfClasses(ClassesEvent::SetsForBrokers(name, value))) => {
            Some(Setting::of_brokers(name, value))
        }
        _ => None,
    }
}

pub(super) fn expects_endless_step(clause: &Clause) -> bool {
    clause.pattern == Pattern::Event(Event::OfClasses(ClassesEvent::Endless))
}

/// Returns the class of the exception that a clause expects.
pub(super) fn exception_of(clause: &Clause) -> Option<&str> {
    match &clause.pattern {
        Pattern::Event(Event::OfClasses(ClassesEvent::Throws(class))) => Some(class),
        _ => None,
    }
}

/// Returns true for an event that is no step of its own, but that the step before it has to cause.
pub(super) fn is_effect(event: &Event) -> bool {
    match event {
        Event::Sends(message) => {
            message.api == pattern::Api::Named("AlterPartition") && message.is_response == Some(false)
        }
        Event::Elects { .. } | Event::Fences(_) | Event::Unfences(_) | Event::Registers(_) | Event::Proposes(..) => {
            true
        }
        Event::Stores { .. } | Event::Acknowledges(..) | Event::Truncates { .. } => true,
        _ => false,
    }
}

impl<'n> Names<'n> {
    pub(super) fn new(clause: &Clause, config: &'n Config, cluster: &'n Cluster) -> Self {
        let is_named = |partition: &Partition| clause.partition.as_ref() == Some(&config.partition_name(*partition));
        Self {
            config,
            cluster,
            named: config.all_partitions().find(is_named),
        }
    }

    /// Returns the partition of a condition.
    pub(super) fn partition(self) -> Partition {
        self.named.unwrap_or(Partition(0))
    }

    /// Returns true if an event of this partition can be meant.
    pub(super) fn is_about(self, partition: Partition) -> bool {
        self.named.is_none_or(|named| named == partition)
    }

    pub(super) fn is(self, who: &Who, node: Node) -> bool {
        let is_producer = |id| api_of(self.config, id) == Api::Produce;
        match (who, node) {
            (Who::Anyone, _)
            | (Who::AnyBroker, Node::Broker(_))
            | (Who::Controller | Who::Keeper, Node::Controller) => true,
            (Who::Broker(named), Node::Broker(id)) => *named == id,
            (Who::Leader, Node::Broker(id)) => {
                let state = self.cluster.partitions.get(&self.partition());
                state.is_some_and(|state| state.leader == Some(id))
            }
            (Who::Client(name), Node::Client(id)) => {
                self.config.clients[usize::from(id.0)].name.eq_ignore_ascii_case(name)
            }
            (Who::Producer, Node::Client(id)) => is_producer(id),
            (Who::Consumer, Node::Client(id)) => !is_producer(id),
            _ => false,
        }
    }

    pub(super) fn brokers(self, who: &Who) -> Vec<BrokerId> {
        let all = self.config.broker_ids();
        all.filter(|id| self.is(who, Node::Broker(*id))).collect()
    }

    fn nodes(self, who: &Who) -> Vec<Node> {
        let (brokers, clients) = (self.config.broker_ids(), self.config.client_ids());
        let all = brokers
            .map(Node::Broker)
            .chain([Node::Controller])
            .chain(clients.map(Node::Client));
        all.filter(|node| self.is(who, *node)).collect()
    }

    fn pairs(self, one: &Who, other: &Who) -> impl Iterator<Item = (Node, Node)> + use<> {
        let others = self.nodes(other);
        let ones = self.nodes(one).into_iter();
        ones.flat_map(move |a| others.clone().into_iter().map(move |b| (a, b)))
    }

    fn each(self, who: &Who, action: impl Fn(BrokerId) -> Action) -> Vec<Action> {
        self.brokers(who).into_iter().map(action).collect()
    }

    /// Returns an action for each link from a sender of requests to their target.
    fn links(self, (from, to): (&Who, &Who), api: pattern::Api, action: fn(Link) -> Action) -> Option<Vec<Action>> {
        let is_meant = |own: &Api| api == pattern::Api::Any || api == pattern::Api::Named(own.name());
        let apis: Vec<Api> = Api::ALL.into_iter().filter(is_meant).collect();
        let links = self
            .pairs(from, to)
            .flat_map(|(from, to)| apis.iter().map(move |&api| Link { from, to, api }));
        (!apis.is_empty()).then_some(links.map(action).collect())
    }

    fn of_request(self, request: &MessagePattern, action: fn(Link) -> Action) -> Option<Vec<Action>> {
        match request.is_response {
            Some(true) => None,
            _ => self.links((&request.from, &request.to), request.api, action),
        }
    }

    fn actions(self, event: &Event) -> Option<Vec<Action>> {
        let between =
            |a, b, action: fn(Node, Node) -> Action| Some(self.pairs(a, b).map(|(a, b)| action(a, b)).collect());
        match event {
            Event::Process(who, happening) => self.of_process(who, *happening),
            Event::Power(who, damage) => {
                let records = match damage {
                    Damage::Count(count) => NUMBER_MAX.min(*count),
                    Damage::Unflushed | Damage::Open => NUMBER_MAX,
                    Damage::Records(records) => records.len() as u32,
                };
                Some(match who {
                    Some(who) => self.each(who, |id| Action::Power(id, records)),
                    None => vec![Action::PowerAll(records)],
                })
            }
            Event::File(who, fault) => self.of_disks(who, DiskEvent::Replica(self.partition(), *fault)),
            Event::Directory(who, index, change) => self.of_disks(who, DiskEvent::Directory(*index, *change)),
            Event::Tier(who, TierStep::Rolls) => Some(self.each(who, |id| Action::Roll(id, self.partition()))),
            Event::Cut { from, to, is_one_way } => {
                between(from, to, if *is_one_way { Action::CutOneWay } else { Action::Cut })
            }
            Event::Heal(a, b) => between(a, b, Action::Heal),
            Event::Break { ends: (a, b), is_late } => {
                let action = if *is_late { Action::Late } else { Action::Reset };
                let any = pattern::Api::Any;
                Some([self.links((a, b), any, action)?, self.links((b, a), any, action)?].concat())
            }
            Event::Disconnected { node, peer } => self.links((node, peer), pattern::Api::Any, Action::Response),
            Event::Timer { name, node, peer } => self.of_timer(name, node, peer),
            Event::Command(command) => Some(match Setting::of_command(command) {
                Some(setting) => vec![Action::Set(setting)],
                None => commands(self.config, command)
                    .into_iter()
                    .map(Action::Command)
                    .collect(),
            }),
            Event::Move(who, to) => Some(self.each(who, |id| Action::Move(id, self.partition(), *to))),
            Event::Sends(request) => self.of_client(request),
            Event::Receives(message) if message.api == pattern::Api::ClusterMetadata => {
                Some(self.each(&message.to, |id| Action::Metadata(id, Batches::All)))
            }
            // Only a consumer's sentence leaves the direction open, and it means the response.
            Event::Receives(message) if message.is_response != Some(false) => {
                self.links((&message.to, &message.from), message.api, Action::Response)
            }
            Event::Receives(request) => self.of_request(request, Action::Request),
            Event::OfClasses(event) => self.of_classes(event),
            _ => None,
        }
    }

    fn of_disks(self, who: &Who, event: DiskEvent) -> Option<Vec<Action>> {
        is_supported(event).then(|| self.each(who, |id| Action::Disk(id, event)))
    }

    fn of_process(self, who: &Who, happening: Happening) -> Option<Vec<Action>> {
        let of_first_directory = |change| DiskEvent::Directory(DirectoryIndex(0), change);
        let action = match happening {
            _ if !matches!(who, Who::Broker(_) | Who::Leader) => return None,
            Happening::Start => Action::Start,
            Happening::Stop => Action::Stop,
            Happening::Kill => Action::Kill,
            Happening::Wipe => Action::Wipe,
            Happening::FailDisk => return self.of_disks(who, of_first_directory(DirectoryChange::Fail)),
            Happening::FillDisk => return self.of_disks(who, of_first_directory(DirectoryChange::Fill)),
            Happening::Pause => Action::Pause,
            Happening::Resume => Action::Resume,
            _ => return None,
        };
        Some(self.each(who, action))
    }

    fn of_timer(self, name: &str, node: &Who, peer: &Who) -> Option<Vec<Action>> {
        let brokers = self.pairs(node, peer).filter_map(|pair| match pair {
            (Node::Broker(own), Node::Broker(other)) => Some((own, other)),
            _ => None,
        });
        Some(match name {
            "session timeout" => self.each(peer, Action::SessionEnds),
            "heartbeat interval" => self.each(node, |id| Action::Fire(id, Timer::Heartbeat)),
            "exit" => self.each(node, |id| Action::Fire(id, Timer::Exit)),
            "leader balance" => vec![Action::Controller(ControllerTask::ElectPreferred)],
            "fetch backoff" => brokers
                .map(|(id, leader)| Action::Fire(id, Timer::Backoff(leader)))
                .collect(),
            "fetch wait" => self.links((peer, node), pattern::Api::Named("Fetch"), Action::Timeout)?,
            "produce timeout" => self.links((peer, node), pattern::Api::Named("Produce"), Action::Timeout)?,
            "lag timeout" => {
                let lags = brokers.flat_map(|(leader, follower)| {
                    let partitions = self.config.all_partitions().filter(move |own| self.is_about(*own));
                    partitions.map(move |partition| Action::lag(leader, partition, follower))
                });
                lags.collect()
            }
            _ => return None,
        })
    }

    fn of_client(self, request: &MessagePattern) -> Option<Vec<Action>> {
        if !matches!(request.from, Who::Client(_) | Who::Producer | Who::Consumer) {
            return None;
        }
        let target = if request.to == Who::Anyone {
            &Who::Leader
        } else {
            &request.to
        };
        let sends = self.pairs(&request.from, target).filter_map(|pair| match pair {
            (Node::Client(client), Node::Broker(to)) => {
                let has_api = request.api == pattern::Api::Named(api_of(self.config, client).name());
                has_api.then_some(Action::Send(client, to))
            }
            _ => None,
        });
        Some(sends.collect())
    }

    fn of_classes(self, event: &ClassesEvent) -> Option<Vec<Action>> {
        match event {
            ClassesEvent::Applies(who, count) => Some(self.each(who, |id| Action::Metadata(id, Batches::Next(*count)))),
            ClassesEvent::Break { request, is_late } => {
                self.of_request(request, if *is_late { Action::Late } else { Action::Reset })
            }
            ClassesEvent::Disconnected(request) => self.of_request(request, Action::Response),
            ClassesEvent::ReceivesLate(request) => self.of_request(request, Action::LateRequest),
            ClassesEvent::TimesOut(request) => self.of_request(request, Action::Timeout),
            ClassesEvent::Task(Who::Controller, name) => {
                let mut tasks = [ControllerTask::ElectPreferred, ControllerTask::ElectUnclean].into_iter();
                let task = tasks.find(|task| task_name(*task).eq_ignore_ascii_case(name))?;
                Some(vec![Action::Controller(task)])
            }
            ClassesEvent::Task(who, name) => {
                Some(self.each(who, |id| Action::Fire(id, Timer::Task(name.as_str().into()))))
            }
            ClassesEvent::Stall(_, 0) => None,
            ClassesEvent::Stall(who, lock) => Some(self.each(who, |id| Action::Stall(id, NUMBER_MAX.min(*lock)))),
            ClassesEvent::SetsForBrokers(name, value) => Some(vec![Action::Set(Setting::of_brokers(name, value))]),
            ClassesEvent::Throws(_) | ClassesEvent::Endless => Some(Vec::new()),
            ClassesEvent::Continue(who) => Some(self.each(who, Action::Continue)),
        }
    }
}
