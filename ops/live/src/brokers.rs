//! Asks for the brokers of a cluster.

use kafka_protocol::messages::{BrokerId as Id, DescribeClusterRequest, MetadataRequest, MetadataResponse};
use kafka_protocol::protocol::StrBytes;
use models::terms::ids::BrokerId;
use sim_tools::tools::endpoints::Endpoint;

use crate::client::Client;
use crate::connection::Address;
use crate::error::{Failure, printable};

/// The brokers according to the metadata of one of them.
pub(crate) struct Brokers {
    pub(crate) cluster_id: String,
    /// With ZooKeeper, the controller. With KRaft, any broker.
    pub(crate) controller: Option<BrokerId>,
    /// In the order of their ids. Brokers before 4.0 do not list fenced ones.
    pub(crate) endpoints: Vec<Endpoint>,
    pub(crate) lists_fenced: bool,
}

impl Brokers {
    pub(crate) fn running(&self) -> impl Iterator<Item = &Endpoint> {
        self.endpoints.iter().filter(|broker| !broker.is_fenced)
    }
}

/// The topics that a `Metadata` request asks for. It never has a name, so no broker can create a topic for it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Topics {
    All,
    None,
}

pub(crate) fn metadata(client: &mut Client<'_>, topics: Topics) -> Result<MetadataResponse, Failure> {
    let request = MetadataRequest::default()
        .with_topics((topics == Topics::None).then(Vec::new))
        .with_allow_auto_topic_creation(false);
    let response = client.send(&request)?;
    Failure::check(response.error_code).map(|()| response)
}

pub(crate) fn read(client: &mut Client<'_>) -> Result<Brokers, Failure> {
    let response = metadata(client, Topics::None)?;
    let listed = response.brokers.iter();
    let running = listed.map(|one| endpoint(one.node_id, &one.host, one.port, one.rack.as_ref()));
    let mut endpoints = running.collect::<Result<Vec<_>, _>>()?;
    let mut lists_fenced = false;
    // Only this request has the racks of brokers that are down. Without it, the list still has all that run.
    if client.version::<DescribeClusterRequest>() >= Some(2)
        && let Ok(cluster) = client.send(&DescribeClusterRequest::default().with_include_fenced_brokers(true))
    {
        lists_fenced = cluster.error_code == 0;
        for one in cluster.brokers.iter().filter(|one| one.is_fenced) {
            let broker = endpoint(one.broker_id, &one.host, one.port, one.rack.as_ref())?;
            endpoints.retain(|other| other.id != broker.id);
            endpoints.push(Endpoint {
                is_fenced: true,
                ..broker
            });
        }
    }
    endpoints.sort_by_key(|broker| broker.id);
    Ok(Brokers {
        cluster_id: printable(response.cluster_id.as_deref().unwrap_or_default()),
        controller: id(response.controller_id),
        endpoints,
        lists_fenced,
    })
}

fn endpoint(node: Id, host: &str, port: i32, rack: Option<&StrBytes>) -> Result<Endpoint, Failure> {
    Ok(Endpoint {
        id: id(node).ok_or(Failure::Malformed)?,
        host: printable(host),
        port: port.try_into().map_err(|_| Failure::Malformed)?,
        rack: rack.map(|rack| printable(rack)).filter(|rack| !rack.is_empty()),
        is_fenced: false,
    })
}

/// Converts an id. Kafka sends -1 for no broker.
pub(crate) fn id(node: Id) -> Option<BrokerId> {
    node.0.try_into().ok().map(BrokerId)
}

pub(crate) fn address(broker: &Endpoint) -> Address {
    Address {
        host: broker.host.clone(),
        port: broker.port,
    }
}
