//! Writes an action as the line that means exactly that action.

use checker::damage::event_sentence;
use models::config::{ClientKind, Config, Wants};
use models::message::Command;
use models::terms::disks::DirectoryIndex;
use models::terms::ids::{BrokerId, ClientId, Node, Partition, RecordId, TopicIndex};
use models::terms::{Election, UncleanElection};
use sim_formats::build::{MIN_ISR, UNCLEAN};
use sim_steps::pattern::listed;
use sim_steps::record_number;

use crate::action::{Action, Api, Batches, ControllerTask, Link, Setting, Timer};
use crate::cluster::{CallStage, Cluster};
use crate::observed::ObservedStep;

/// Returns the line for an action in a state. `batch` has the records that a producer sends in it.
pub fn sentence(action: &Action, config: &Config, cluster: &Cluster, batch: &[RecordId]) -> String {
    let node = |own: &Node| node(config, *own);
    let connection = |Link { from, to, api }: &Link| {
        let (from, to, api) = (node(from), node(to), api.name());
        format!("the {api} connection from {from} to {to} breaks")
    };
    match action {
        Action::Request(Link { from, to, api }) => format!("{} receives {} from {}", node(to), api.name(), node(from)),
        Action::LateRequest(Link { from, to, api }) => {
            format!("{} receives the late {} from {}", node(to), api.name(), node(from))
        }
        Action::Response(Link { from, to, api }) => {
            let (from, to, api) = (node(from), node(to), api.name());
            match cluster.call_of(action).map(|(_, call)| call.stage) {
                Some(CallStage::Closed) => format!("{from} detects that its {api} connection to {to} is closed"),
                Some(_) | None => format!("{from} receives the {api} response from {to}"),
            }
        }
        Action::Timeout(link) => of_timeout(config, *link),
        Action::Reset(link) => connection(link),
        Action::Late(link) => format!("{}, but its request still arrives", connection(link)),
        Action::Metadata(id, Batches::All) => format!("broker {id} applies all metadata"),
        Action::Metadata(id, Batches::Next(1)) => format!("broker {id} applies 1 batch of metadata"),
        Action::Metadata(id, Batches::Next(count)) => format!("broker {id} applies {count} batches of metadata"),
        Action::Fire(id, timer) => of_timer(*id, timer),
        Action::SessionEnds(id) => format!("the session of broker {id} ends"),
        Action::Lag {
            leader,
            partition,
            follower,
        } => {
            format!(
                "broker {follower} lags behind broker {leader}{}",
                place(config, *partition)
            )
        }
        Action::Controller(task) => format!("the controller runs its task {}", task_name(*task)),
        Action::Kill(id) => format!("broker {id} is killed"),
        Action::Power(id, count) => format!("broker {id} loses power and {}", damage(*count)),
        Action::Overtake(..) | Action::DeleteAt(..) | Action::PowerLogs(..) | Action::KeepSegments(..) => {
            of_lock_step(action, config)
        }
        Action::PowerAll(count) => format!("all brokers lose power and {}", damage(*count)),
        Action::Wipe(id) => format!("the disk of broker {id} is wiped"),
        Action::Disk(id, event) => event_sentence(config, *id, *event),
        Action::Roll(id, partition) => format!("broker {id} rolls a segment{}", place(config, *partition)),
        Action::Stop(id) => format!("broker {id} starts a controlled shutdown"),
        Action::Start(id) => format!("broker {id} starts"),
        Action::Pause(id) => format!("broker {id} is paused"),
        Action::Resume(id) => format!("broker {id} resumes"),
        Action::Cut(a, b) => format!("{} is cut off from {}", node(a), node(b)),
        Action::CutOneWay(from, to) => format!("{} cannot reach {}", node(from), node(to)),
        Action::Heal(a, b) => format!("the link between {} and {} is restored", node(a), node(b)),
        Action::Send(client, to) => {
            // A line with several records would be one step for each of them.
            let what = match batch {
                [record] if record_number(&record.to_string()).is_some() => record.to_string(),
                _ => api_of(config, *client).name().to_owned(),
            };
            format!("{} sends {what} to broker {to}", node(&Node::Client(*client)))
        }
        Action::Command(command) => format!("the operator {}", of_operator(command, config)),
        Action::Move(id, partition, directory) => of_move(*id, *directory) + &place(config, *partition),
        Action::Set(setting) => of_setting(setting),
        Action::Stall(id, lock) => format!("the next thread of broker {id} stalls at lock {lock}"),
        Action::Continue(id) => format!("the stalled thread of broker {id} continues"),
        Action::Settle => "the cluster settles".to_owned(),
    }
}

impl ObservedStep<'_> {
    /// Returns the line for this step.
    pub fn line(self) -> String {
        sentence(self.action, self.config(), self.before, self.records())
    }
}

pub(crate) fn node(config: &Config, node: Node) -> String {
    match node {
        Node::Client(id) => format!("client {}", config.clients[usize::from(id.0)].name),
        Node::Controller => "the controller".to_owned(),
        other => other.to_string(),
    }
}

/// Returns ` in t-1`, unless the cluster has a single partition.
pub(crate) fn place(config: &Config, partition: Partition) -> String {
    match config.partitions.len() {
        1 => String::new(),
        _ => format!(" in {}", config.partition_name(partition)),
    }
}

/// Returns the kind of the requests that a client sends.
pub(crate) fn api_of(config: &Config, client: ClientId) -> Api {
    match &config.clients[usize::from(client.0)].kind {
        ClientKind::Producer(_) => Api::Produce,
        ClientKind::Consumer(consumer) => match consumer.wants {
            Wants::Records => Api::Fetch,
            Wants::EndOffset => Api::ListOffsets,
        },
    }
}

/// Returns the name of the `PeriodicTask` in Kafka's `QuorumController`.
pub(crate) fn task_name(task: ControllerTask) -> &'static str {
    match task {
        ControllerTask::ElectPreferred => "electPreferred",
        ControllerTask::ElectUnclean => "electUnclean",
    }
}

fn of_move(id: BrokerId, directory: DirectoryIndex) -> String {
    format!(
        "the operator moves the replica of broker {id} to log directory {}",
        directory.0 + 1
    )
}

fn of_setting(Setting { topic, name, value }: &Setting) -> String {
    match topic {
        Some(topic) => format!("the operator sets {name}={value} for topic {topic}"),
        None => format!("the operator sets {name}={value} for all brokers"),
    }
}

fn of_timeout(config: &Config, link: Link) -> String {
    let (from, to) = (node(config, link.from), node(config, link.to));
    match link.api {
        Api::Fetch => format!("the fetch wait of {to} expires for {from}"),
        Api::Produce => format!("the produce timeout of {to} expires for {from}"),
        api => format!("the {} of {from} times out at {to}", api.name()),
    }
}

fn of_timer(id: BrokerId, timer: &Timer) -> String {
    match timer {
        Timer::Heartbeat => format!("the heartbeat interval of broker {id} expires"),
        Timer::Backoff(leader) => format!("the fetch backoff of broker {id} expires for broker {leader}"),
        Timer::Exit => format!("broker {id} exits"),
        Timer::Task(name) => format!("broker {id} runs its task {name}"),
    }
}

/// Only a run that follows the model has these steps. No file of steps is written for it, so they have no parser.
fn of_lock_step(action: &Action, config: &Config) -> String {
    match action {
        Action::Overtake(Link { from, to, api }, _) => {
            let (from, to, api) = (node(config, *from), node(config, *to), api.name());
            format!("a later {api} from {from} to {to} overtakes on its own connection")
        }
        Action::DeleteAt(id, partition, below) => {
            let command = Command::DeleteRecords(*partition, *below);
            format!("the operator {} at broker {id}", of_operator(&command, config))
        }
        Action::PowerLogs(id, counts) => {
            let loss = |(partition, count): (Partition, &u32)| damage(*count) + &place(config, partition);
            let losses: Vec<String> = config.all_partitions().zip(counts).map(loss).collect();
            format!("broker {id} loses power and {}", losses.join(", "))
        }
        Action::KeepSegments(id, partition) => {
            format!(
                "the segment files of broker {id} are going to survive a power loss{}",
                place(config, *partition)
            )
        }
        other => panic!("`sentence` has the line for {other:?}"),
    }
}

fn damage(records: u32) -> String {
    match records {
        0 => "nothing".to_owned(),
        1 => "1 record".to_owned(),
        _ => format!("{records} records"),
    }
}

fn of_operator(command: &Command, config: &Config) -> String {
    let name = |partition: &Partition| config.partition_name(*partition);
    let topic = |topic: &TopicIndex| &config.topics[usize::from(topic.0)].name;
    match command {
        Command::Elect(partition, Election::Unclean) => {
            format!("runs an unclean election{}", place(config, *partition))
        }
        Command::Elect(partition, _) => format!("runs a preferred election{}", place(config, *partition)),
        Command::Reassign(partition, target) => format!("reassigns {} to {}", name(partition), listed(target)),
        Command::CancelReassignment(partition) => format!("cancels the reassignment of {}", name(partition)),
        Command::SetMinIsr { values, .. } => {
            let (index, value) = &values[0];
            format!("sets {MIN_ISR}={value} for topic {}", topic(index))
        }
        Command::AlterTopic(index, settings) => {
            let is_allowed = settings.unclean == UncleanElection::Allowed;
            format!("sets {UNCLEAN}={is_allowed} for topic {}", topic(index))
        }
        Command::DeleteRecords(partition, None) => format!("deletes the records of {}", name(partition)),
        Command::DeleteRecords(partition, Some(below)) => {
            format!("deletes the records of {} below offset {below}", name(partition))
        }
        Command::DeleteTopic(index) => format!("deletes topic {}", topic(index)),
        Command::CreateTopic(index) => format!("creates topic {}", topic(index)),
        other => panic!("`Setup` refuses the command {other}"),
    }
}
