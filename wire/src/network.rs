//! The network between the clients and the brokers, with its faults. The simulated cluster sees only their results.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use kafka_protocol::messages::ApiKey;
use models::terms::ids::BrokerId;

/// The network between all clients and one broker.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Link {
    /// Requests and responses wait, and neither end gets an error.
    pub(crate) is_cut: bool,
    /// The extra latency in each direction.
    pub(crate) delay: Duration,
    /// The next `Produce` request loses its connection, and reaches the broker so much later.
    pub(crate) late: Option<Duration>,
}

/// The message that a fault waits for, and holds until its [`Release`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Aim {
    /// A write before its broker reads it.
    Write,
    /// The response to a write that has succeeded.
    Acknowledgement,
    /// A commit of offsets before its coordinator reads it.
    Commit,
    /// The response to a commit of offsets, or to the end of a transaction.
    CommitResponse,
}

impl Aim {
    pub(crate) fn is_at_request(self, key: ApiKey) -> bool {
        match self {
            Self::Write => key == ApiKey::Produce,
            Self::Commit => matches!(key, ApiKey::OffsetCommit | ApiKey::TxnOffsetCommit),
            Self::Acknowledgement | Self::CommitResponse => false,
        }
    }
}

/// The fate of a message that a fault holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Release {
    Deliver,
    /// Its connection breaks.
    Drop,
    /// The broker responds to a write with a retriable error.
    Refuse,
}

/// The error with which a fault lets the brokers respond to writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Refusal {
    /// Each write gets an error after which a producer may retry.
    Retriable,
    /// A write with `acks=all` gets `NOT_ENOUGH_REPLICAS`.
    TooFewReplicas,
    /// A write of a transaction gets an error after which its producer can only abort.
    Abortable,
}

/// All faults between clients and brokers.
#[derive(Default)]
pub(crate) struct Network {
    pub(crate) links: BTreeMap<BrokerId, Link>,
    /// The client ids that reach no broker.
    pub(crate) cut_clients: BTreeSet<String>,
    /// The hosts without power. They send no packet, so their ports stay open and silent.
    pub(crate) powerless: BTreeSet<BrokerId>,
    /// The message that a fault waits for.
    pub(crate) aim: Option<Aim>,
    pub(crate) refusal: Option<Refusal>,
}

impl Network {
    pub(crate) fn link(&self, broker: BrokerId, client: &str) -> Link {
        let mut link = self.links.get(&broker).copied().unwrap_or_default();
        link.is_cut |= self.powerless.contains(&broker) || self.cut_clients.contains(client);
        link
    }

    /// Repairs all links.
    pub(crate) fn heal(&mut self) {
        self.links.clear();
        self.cut_clients.clear();
    }

    /// Describes each link that is cut or slow.
    pub(crate) fn faults(&self) -> Vec<String> {
        let mut faults = Vec::new();
        for (broker, link) in &self.links {
            faults.extend(link.is_cut.then(|| format!("clients to broker {broker}  cut")));
            faults.extend(
                (!link.delay.is_zero()).then(|| format!("clients to broker {broker}  slow by {:?}", link.delay)),
            );
        }
        faults.extend(self.cut_clients.iter().map(|client| format!("client.id={client}  cut")));
        faults
    }
}
