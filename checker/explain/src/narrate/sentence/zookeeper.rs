//! Describes in words the messages of ZooKeeper mode: sessions, the controller's requests, controlled shutdown.

use models::message::Msg;
use models::message::zk_control::Fate;
use models::message::zookeeper::{Request, Watch, Write, ZkResponse};
use models::terms::Code;
use models::terms::ids::{Listed, Node};

use super::StepFormatter;

impl StepFormatter<'_, '_> {
    /// Describes a request to ZooKeeper.
    pub(super) fn request(&self, from: Node, request: &Request) -> String {
        let from = self.node(from);
        match request {
            Request::Connect => format!("{from} opens a session and registers"),
            Request::Ping => format!("{from} pings ZooKeeper"),
            Request::Close => format!("{from} closes its session"),
            Request::Elect => format!("{from} tries to become the controller"),
            Request::ReadBrokers => format!("{from} reads the registered brokers"),
            Request::ReadIsrChanges => format!("{from} reads the ISR change notifications"),
            Request::LogDirEvent => format!("{from} reports that a log directory is offline"),
            Request::ReadLogDirEvents => format!("{from} reads the notifications of offline log directories"),
            Request::ReadState(partition) => format!("{from} reads the ISR{}", self.names.within(*partition)),
            Request::Multi { author, writes, .. } => {
                let lists = writes.iter().find_map(|write| match write {
                    Write::Assignment(partition, list) => Some(format!("{list}{}", self.names.within(*partition))),
                    Write::Topic(..) | Write::Delete(_) | Write::NoTopic(_) | Write::Config(..) => None,
                    Write::State(_) => None,
                });
                let otherwise = lists.unwrap_or_else(|| "no change".into());
                format!(
                    "{from} writes (controller epoch {}); {}",
                    author.0,
                    self.decision(&otherwise)
                )
            }
        }
    }

    /// Describes a response of ZooKeeper, or a watch that fires.
    pub(super) fn zk_answer(&self, to: Node, answer: &ZkResponse) -> String {
        let me = self.node(to);
        match answer {
            ZkResponse::Connected(epoch) => format!("{me} is registered (broker epoch {})", epoch.0),
            ZkResponse::NodeExists => format!("{me} cannot register: the node of its previous session still exists"),
            ZkResponse::Expired(_) => format!("{me} detects that its session has expired"),
            ZkResponse::Elected(epoch, ..) => format!("{me} is the controller (controller epoch {})", epoch.0),
            ZkResponse::NotElected => format!("{me} finds another controller"),
            ZkResponse::Fired(Watch::Controller) => format!("a watch of {me} fires: the controller is gone"),
            ZkResponse::Fired(Watch::Brokers) => format!("a watch of {me} fires: the registered brokers have changed"),
            ZkResponse::Fired(Watch::IsrChanges) => format!("a watch of {me} fires: ISRs have changed"),
            ZkResponse::Brokers(brokers) => {
                let ids: Vec<_> = brokers.iter().map(|(id, _)| *id).collect();
                format!("{me} reads that brokers {} are registered", Listed(&ids))
            }
            ZkResponse::IsrChanges(_) => format!("{me} receives the ISR change notifications"),
            ZkResponse::Fired(Watch::LogDirEvents) => format!("a watch of {me} fires: a log directory is offline"),
            ZkResponse::LogDirEvents(_) => format!("{me} receives the notifications of offline log directories"),
            ZkResponse::State(..) => format!("{me} receives the ISR"),
            ZkResponse::Done(changed) if changed.iter().all(Result::is_ok) => {
                format!("{me} completes its write and notifies the brokers")
            }
            ZkResponse::Done(_) => format!("{me} detects a write of another node: some of its own writes are rejected"),
            ZkResponse::ControllerMoved => format!("{me} detects that it is no longer the controller"),
            ZkResponse::Config(..) => format!("a watch of {me} fires: settings have changed"),
        }
    }

    /// Describes a request of the controller to a broker, or its refusal.
    pub(super) fn order(&self, to: Node, from: Node, msg: &Msg) -> String {
        let (me, from, what) = (self.node(to), self.node(from), self.if_ignored());
        match msg {
            Msg::LeaderAndIsr(request) => {
                let leader = request.state.leader;
                let leader = leader.map_or_else(|| "no leader".into(), |leader| format!("leader {leader}"));
                let within = self.names.within(request.partition);
                format!(
                    "{me} receives LeaderAndIsr from {from}: {leader}{within} (epoch {}){what}",
                    request.state.leader_epoch.0
                )
            }
            Msg::StopReplica(request) => {
                let stop = match request.fate {
                    Fate::Kept => "stop",
                    Fate::Deleted => "delete",
                };
                let within = self.names.within(request.partition);
                format!("{me} receives StopReplica from {from}: {stop} the replica{within}{what}")
            }
            Msg::StorageError(error) => {
                let within = self.names.within(error.partition);
                format!("{me} receives KAFKA_STORAGE_ERROR from {from}: the replica is offline{within}{what}")
            }
            msg => format!("{me} receives {} from {from}{what}", metadata(msg)),
        }
    }

    /// Describes a controlled shutdown request or its response.
    pub(super) fn shutdown(&self, to: Node, from: Node, msg: &Msg) -> String {
        let (me, from) = (self.node(to), self.node(from));
        match msg {
            Msg::ControlledShutdownAnswer(Ok(0)) => format!("{me} may shut down: {from} has moved its leaders"),
            Msg::ControlledShutdownAnswer(Ok(left)) => {
                format!("{me} must wait: {from} has no other leader for {left} of its partitions")
            }
            Msg::ControlledShutdownAnswer(Err(Code::NotController)) => {
                format!("{me} receives NOT_CONTROLLER from {from}")
            }
            Msg::ControlledShutdownAnswer(Err(code)) => format!("{me} receives {code} from {from}"),
            _ => format!("{from} requests its controlled shutdown from {me}"),
        }
    }
}

fn metadata(msg: &Msg) -> String {
    match msg {
        Msg::UpdateMetadata(request) => format!("metadata (brokers {})", Listed(&request.brokers)),
        msg => msg.to_string(),
    }
}
