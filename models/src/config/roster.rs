//! Members of a cluster's quorum: their ids, and processes that are both broker and controller.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use crate::consensus::net::{Faults, Layer};
use crate::consensus::raft::rules::{Rules, VoterIdentity};
use crate::consensus::raft::{self, Log};
use crate::levels::Release;
use crate::message::raft::VoterKey;
use crate::rules::Switch;
use crate::terms::ids::{BrokerId, Brokers, ControllerId, Node};
use crate::terms::members::{NodeId, NodeSet};

/// Maximum number of processes in a quorum, including brokers.
pub const MEMBERS_MAX: usize = NodeSet::MEMBERS_MAX;

/// Source of the voter set (KIP-853).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Voters {
    /// The configuration, which lists all voters (`controller.quorum.voters`).
    Listed,
    /// The metadata log, where operators can change it (`kafka-storage format --initial-controllers`).
    Logged,
}

/// Members of a quorum. Controllers come first, then the brokers that are not controllers.
#[derive(Clone, Debug)]
pub struct Roster {
    /// Configuration of the [`crate::consensus::raft`] model.
    pub raft: raft::Config,
    /// Source of the voter set.
    pub voters: Voters,
    /// Whether the active controller writes idle records.
    pub idle_records: Switch,
    /// The rules of a member that has restarted with another release.
    upgraded: BTreeMap<Release, Rules>,
    controllers: Vec<ControllerId>,
    /// Brokers that are not controllers.
    observers: Brokers,
    /// Brokers that are also controllers (`process.roles=broker,controller`).
    combined: Brokers,
}

impl Roster {
    /// Returns the quorum of these controllers. A broker and a controller with the same id share one process.
    ///
    /// # Panics
    /// If there is no controller, or if there are more than [`MEMBERS_MAX`] processes.
    pub fn new(controllers: &[ControllerId], brokers: &[BrokerId], rules: Rules) -> Self {
        let is_controller = |id: &BrokerId| controllers.contains(&ControllerId(id.0));
        let combined: Brokers = brokers.iter().copied().filter(is_controller).collect();
        let observers: Brokers = brokers.iter().copied().filter(|id| !is_controller(id)).collect();
        let processes = controllers.len() + observers.len();
        assert!(!controllers.is_empty(), "a quorum has a controller");
        assert!(
            processes <= MEMBERS_MAX,
            "a quorum of {processes} processes is too large"
        );
        let mut raft = raft::Config::new(controllers.len() as u8, rules, Faults::entries(0));
        raft.observers = observers.len() as u8;
        raft.commit_news = Layer::Attached;
        raft.controllers = Layer::Attached;
        Self {
            raft,
            voters: Voters::Listed,
            idle_records: Switch::Off,
            upgraded: BTreeMap::new(),
            controllers: controllers.to_vec(),
            observers,
            combined,
        }
    }

    /// Sets the rules that a member gets when it restarts with one of these releases.
    pub fn with_releases(self, upgraded: BTreeMap<Release, Rules>) -> Self {
        Self { upgraded, ..self }
    }

    /// Returns the rules of a member that runs this release, or else the one with which the run began.
    #[inline]
    pub fn rules(&self, running: Option<Release>) -> Rules {
        match running.and_then(|release| self.upgraded.get(&release)) {
            // The identity of voters follows `kraft.version`, and not the program.
            Some(rules) => Rules {
                voter_identity: self.raft.rules.voter_identity,
                ..*rules
            },
            None => self.raft.rules,
        }
    }

    /// Limits the initial voters to the first `initial` controllers. Operators can add the others (KIP-853). Voters are then also
    /// identified by their directory ID.
    ///
    /// # Panics
    /// If `initial` is zero, or greater than the number of controllers.
    pub fn with_initial(mut self, initial: usize) -> Self {
        assert!(
            (1..=self.controllers.len()).contains(&initial),
            "some of the controllers vote"
        );
        self.raft.observers += self.raft.voters - initial as u8;
        self.raft.voters = initial as u8;
        self.voters = Voters::Logged;
        self.raft.rules.voter_identity = VoterIdentity::IdAndDir;
        self
    }

    /// With a clock: makes the active controller write a no-op record every 500 ms (KIP-835). Followers then learn of a commit only with
    /// the next record, as before KIP-1166, and are always one record behind.
    ///
    /// Differs from Kafka: the active controller writes no-op records (KIP-835) only where a rule depends on the end of
    /// the metadata log. Kafka writes one every 500 ms, but they have no other effect.
    pub fn with_idle_records(mut self) -> Self {
        self.raft.commit_news = Layer::Absent;
        self.idle_records = Switch::On;
        self
    }

    /// Appends a broker that is not a controller. Returns false if the quorum has [`MEMBERS_MAX`] processes already.
    pub fn add_observer(&mut self, id: BrokerId) -> bool {
        let has_room = self.members().count() < MEMBERS_MAX;
        if has_room {
            self.observers.push(id);
            self.raft.observers += 1;
        }
        has_room
    }

    /// Returns the voter set according to this log.
    pub fn voters(&self, log: &Log) -> Vec<VoterKey> {
        log.voters()
            .map_or_else(|| self.raft.first_voters().collect(), |(_, voters)| voters.to_vec())
    }

    /// Returns true if `key` identifies a voter according to this log.
    pub fn is_voter(&self, log: &Log, key: VoterKey) -> bool {
        match log.voters() {
            // Voters in the log have directory ids, also if the cluster began with listed ones.
            Some((_, voters)) if self.voters == Voters::Listed => voters.contains(&key),
            _ => self.voters(log).iter().any(|voter| self.raft.rules.is_same(voter, key)),
        }
    }

    /// Returns all members, controllers first.
    pub fn members(&self) -> impl Iterator<Item = NodeId> + use<> {
        (1..=(self.controllers.len() + self.observers.len()) as u8).map(NodeId)
    }

    /// Returns all controllers with their ids in the quorum.
    pub fn controllers(&self) -> impl Iterator<Item = (NodeId, ControllerId)> + '_ {
        (1..).map(NodeId).zip(self.controllers.iter().copied())
    }

    /// Returns the controllers that are not brokers.
    pub fn separate(&self) -> impl Iterator<Item = (NodeId, ControllerId)> + '_ {
        self.controllers()
            .filter(|(_, id)| !self.combined.contains(&BrokerId(id.0)))
    }

    /// Returns true if this member is a controller.
    pub fn is_controller(&self, id: NodeId) -> bool {
        usize::from(id.0) <= self.controllers.len()
    }

    /// Returns the node of a member: a controller, or a broker that is not one.
    pub fn node(&self, id: NodeId) -> Node {
        let at = usize::from(id.0) - 1;
        match self.controllers.get(at) {
            Some(controller) => Node::Voter(*controller),
            None => Node::Broker(self.observers[at - self.controllers.len()]),
        }
    }

    /// Returns the member at this node. A broker that is also a controller has its raft member at the controller's node.
    pub fn member(&self, node: Node) -> Option<NodeId> {
        let position = match node {
            Node::Voter(id) => self.controllers.iter().position(|other| *other == id)?,
            Node::Broker(id) => self.controllers.len() + self.observers.iter().position(|other| *other == id)?,
            Node::Controller | Node::Client(_) | Node::ZooKeeper | Node::Server(_) => return None,
        };
        Some(NodeId(position as u8 + 1))
    }

    /// Returns the member of a controller.
    pub fn controller(&self, id: ControllerId) -> NodeId {
        self.member(Node::Voter(id)).expect("a controller is in the quorum")
    }

    /// Returns the member in the process of this broker.
    pub fn host(&self, id: BrokerId) -> NodeId {
        let own = self.member(Node::Broker(id));
        own.unwrap_or_else(|| self.controller(ControllerId(id.0)))
    }

    /// Returns the broker in the process of this member, if any.
    pub fn broker(&self, id: NodeId) -> Option<BrokerId> {
        match self.node(id) {
            Node::Broker(broker) => Some(broker),
            Node::Voter(controller) => Some(BrokerId(controller.0)).filter(|broker| self.combined.contains(broker)),
            Node::Controller | Node::Client(_) | Node::ZooKeeper | Node::Server(_) => None,
        }
    }

    /// Returns all nodes in the process of this node, the broker first.
    pub fn process(&self, node: Node) -> Vec<Node> {
        match self.combined_broker(node) {
            Some(broker) => alloc::vec![Node::Broker(broker), Node::Voter(ControllerId(broker.0))],
            None => alloc::vec![node],
        }
    }

    /// Returns the broker in the process of a node, if that process is both broker and controller.
    pub fn combined_broker(&self, node: Node) -> Option<BrokerId> {
        let broker = match node {
            Node::Voter(id) => BrokerId(id.0),
            Node::Broker(id) => id,
            Node::Controller | Node::Client(_) | Node::ZooKeeper | Node::Server(_) => return None,
        };
        self.combined.contains(&broker).then_some(broker)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_broker_with_the_id_of_a_controller_is_one_process_with_it() {
        let controllers = [1, 2, 101].map(ControllerId);
        let roster = Roster::new(&controllers, &[1, 2, 3].map(BrokerId), Rules::NEWEST);
        assert_eq!(roster.members().count(), 4);
        assert_eq!(roster.node(NodeId(2)), Node::Voter(ControllerId(2)));
        assert_eq!(roster.node(NodeId(4)), Node::Broker(BrokerId(3)));
        assert_eq!(roster.host(BrokerId(2)), NodeId(2));
        assert_eq!(roster.host(BrokerId(3)), NodeId(4));
        assert_eq!(roster.broker(NodeId(3)), None);
        let both = [Node::Broker(BrokerId(1)), Node::Voter(ControllerId(1))];
        assert_eq!(roster.process(Node::Voter(ControllerId(1))), both);
        let separate: Vec<_> = roster.separate().collect();
        assert_eq!(separate, [(NodeId(3), ControllerId(101))]);
    }
}
