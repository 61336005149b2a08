//! The orders that make the JVM take a step. Each is a line of words, which `Commands.java` executes.

use models::config::Config;
use models::message::Command;
use models::terms::ids::{BrokerId, Listed, Node, Offset, Partition, TopicIndex};
use models::terms::{Election, UncleanElection};
use sim_formats::build::{MIN_ISR, UNCLEAN};

use crate::action::{Action, ControllerTask, Setting, Timer};
use crate::cluster::Cluster;

/// Returns the orders for a step that is possible. A step that only holds messages back has none, and that of a client has its own.
pub(crate) fn of(action: &Action, cluster: &Cluster, config: &Config) -> Vec<String> {
    let call = |verb: &str| {
        let (id, _) = cluster.call_of(action).expect("the step is possible");
        format!("{verb} {}", id.0)
    };
    let when_down = |id: BrokerId, order: String| {
        let kill = cluster.broker(id).is_up().then(|| format!("kill {id}"));
        kill.into_iter().chain([order])
    };
    let power = |id: BrokerId, records: &[u32]| {
        let records: Vec<String> = records.iter().map(u32::to_string).collect();
        when_down(id, format!("power {id} {}", records.join(",")))
    };
    vec![match action {
        Action::Request(_) | Action::LateRequest(_) | Action::Response(_) | Action::Timeout(_) => call("take"),
        Action::Reset(_) => call("reset"),
        Action::Late(_) => call("late"),
        Action::Metadata(id, batches) => {
            let count = cluster.batches_of(*id, *batches).expect("the step is possible");
            format!("metadata {id} {count}")
        }
        Action::Fire(broker, timer) => {
            let mut timers = cluster.timers.iter();
            let found = timers.find(|(_, armed)| armed.broker == *broker && armed.timer == *timer);
            format!("take {}", found.expect("the step is possible").0.0)
        }
        Action::SessionEnds(id) => format!("expire {id}"),
        Action::Lag {
            leader,
            partition,
            follower,
        } => format!("lag {leader} {} {follower}", partition.0),
        Action::Controller(ControllerTask::ElectPreferred) => "task electPreferred".to_owned(),
        Action::Controller(ControllerTask::ElectUnclean) => "task electUnclean".to_owned(),
        Action::Kill(id) => format!("kill {id}"),
        Action::Power(id, records) => return power(*id, &[*records]).collect(),
        Action::PowerLogs(id, records) => return power(*id, records).collect(),
        Action::PowerAll(records) => return cluster.brokers.keys().flat_map(|id| power(*id, &[*records])).collect(),
        Action::KeepSegments(id, partition) => format!("keep-segments {id} {}", partition.0),
        Action::Wipe(id) => return when_down(*id, format!("wipe {id}")).collect(),
        Action::Disk(id, event) => {
            let located = cluster.broker(*id).locate(*event);
            let order = crate::disks::order(*id, located.expect("the step is possible"));
            if event.needs_closed_files() {
                return when_down(*id, order).collect();
            }
            order
        }
        Action::Roll(id, partition) => format!("roll {id} {}", partition.0),
        Action::Move(id, partition, directory) => format!("move {id} {} {}", partition.0, directory.0),
        Action::Set(Setting { topic, name, value }) => match topic {
            Some(topic) => format!("operator set {topic} {name} {value}"),
            None => format!("operator set-brokers {name} {value}"),
        },
        Action::Stop(id) => format!("stop {id}"),
        Action::Start(id) => format!("start {id}"),
        Action::Command(command) => return of_operator(command, cluster, config),
        Action::DeleteAt(id, partition, below) => deletion(*id, *partition, *below),
        Action::Continue(_) => "continue".to_owned(),
        Action::Pause(_) | Action::Resume(_) | Action::Cut(..) | Action::CutOneWay(..) | Action::Heal(..) => {
            return Vec::new();
        }
        Action::Overtake(..) | Action::Send(..) | Action::Stall(..) | Action::Settle => return Vec::new(),
    }]
}

/// Returns the broker of a step in which a thread can stall.
pub(crate) fn thread_of(action: &Action, cluster: &Cluster) -> Option<BrokerId> {
    let node = match action {
        Action::Request(link) | Action::LateRequest(link) | Action::Timeout(link) => link.to,
        Action::Response(link) => link.from,
        Action::Metadata(id, _) | Action::Lag { leader: id, .. } => Node::Broker(*id),
        Action::Fire(id, Timer::Task(name)) if !name.contains("retention") => Node::Broker(*id),
        _ => return None,
    };
    match node {
        // A broker that is loading its logs has nothing to overtake.
        Node::Broker(id) if cluster.broker(id).applied > 0 => Some(id),
        _ => None,
    }
}

fn of_operator(command: &Command, cluster: &Cluster, config: &Config) -> Vec<String> {
    let set = |topic: TopicIndex, name: &str, value: &dyn std::fmt::Display| {
        format!(
            "operator set {} {name} {value}",
            config.topics[usize::from(topic.0)].name
        )
    };
    vec![match command {
        Command::Elect(partition, Election::Unclean) => format!("operator elect {} UNCLEAN", partition.0),
        Command::Elect(partition, _) => format!("operator elect {} PREFERRED", partition.0),
        Command::Reassign(partition, target) => format!("operator reassign {} {}", partition.0, Listed(target)),
        Command::CancelReassignment(partition) => format!("operator cancel {}", partition.0),
        Command::SetMinIsr { values, .. } => {
            return values
                .iter()
                .map(|(topic, value)| set(*topic, MIN_ISR, value))
                .collect();
        }
        Command::AlterTopic(topic, settings) => set(*topic, UNCLEAN, &(settings.unclean == UncleanElection::Allowed)),
        Command::DeleteRecords(partition, below) => {
            let leader = cluster.partitions[partition].leader.expect("the step is possible");
            deletion(leader, *partition, *below)
        }
        Command::CreateTopic(topic) => format!("operator create {}", topic.0),
        Command::DeleteTopic(topic) => {
            let first = config.partitions_of(*topic).next().expect("a topic has a partition");
            format!("operator delete {}", first.0)
        }
        other => panic!("`Setup` refuses the command {other}"),
    }]
}

fn deletion(id: BrokerId, partition: Partition, below: Option<Offset>) -> String {
    let below = below.map_or(-1, |offset| i64::from(offset.0));
    format!("client operator {id} {} delete {below}", partition.0)
}
