//! Asks for the partitions of all topics and for their reassignments, and prints them as `kafka-topics --describe` does.

use std::collections::{BTreeMap, BTreeSet};

use kafka_protocol::ResponseError;
use kafka_protocol::messages::describe_topic_partitions_request::{Cursor, TopicRequest};
use kafka_protocol::messages::{
    BrokerId as Id, DescribeTopicPartitionsRequest, ListPartitionReassignmentsRequest, TopicName,
};
use kafka_protocol::protocol::StrBytes;
use models::terms::ids::BrokerId;
use sim_tools::ids::{PartitionIndex, TopicId};
use sim_tools::tools::Dialect;
use sim_tools::tools::describe::{Filter, describe};
use sim_tools::tools::view::{PartitionView, Reassignment, TopicView};

use crate::brokers::{self, Topics};
use crate::client::Client;
use crate::error::{Failure, printable};
use crate::settings;

/// Kafka answers a failed request for all topics without a topic and without a cursor.
const EMPTY_PAGE: Failure = Failure::Incomplete("a page of the list has no topic");

/// The topics that a broker lists.
#[derive(Default)]
pub(crate) struct Listing {
    pub(crate) topics: BTreeMap<String, TopicView>,
    /// The failures of topics that are listed without their partitions.
    pub(crate) refused: Vec<Failure>,
    /// The failure of the request with eligible leader replicas, if an older request has replaced it.
    pub(crate) failed_pages: Option<Failure>,
    /// Whether the responses have the eligible leader replicas.
    pub(crate) has_elr: bool,
}

impl Listing {
    /// Returns the table of the topics that `is_wanted` selects.
    pub(crate) fn table(&self, is_wanted: impl Fn(&TopicView) -> bool) -> Vec<String> {
        let topics: Vec<TopicView> = self.topics.values().filter(|topic| is_wanted(topic)).cloned().collect();
        let dialect = if self.has_elr {
            Dialect::Kraft4_3
        } else {
            Dialect::Kraft3_7
        };
        describe(&topics, Filter::None, &BTreeSet::new(), dialect).stdout
    }

    fn add(&mut self, name: Option<&TopicName>, id: u128, error_code: i16, rows: Result<Vec<PartitionView>, Failure>) {
        let named = Failure::check(error_code).and(name.ok_or(Failure::Malformed));
        match named.and_then(|name| Ok((printable(name), rows?))) {
            // The topic was deleted during the request.
            Err(Failure::Refused(code)) if code == ResponseError::UnknownTopicOrPartition.code() => {}
            Err(why) => self.refused.push(why),
            Ok((_, rows)) if rows.is_empty() => {}
            Ok((name, rows)) => {
                let topic = self.topics.entry(name.clone()).or_insert_with(|| TopicView {
                    name,
                    id: Some(TopicId(id)),
                    partitions: Vec::new(),
                    configs: Vec::new(),
                });
                topic.partitions.extend(rows);
            }
        }
    }
}

/// Lists all topics, with the eligible leader replicas if the broker has a request for them (KIP-966).
pub(crate) fn list(client: &mut Client<'_>) -> Result<Listing, Failure> {
    let mut listing = Listing::default();
    if client.version::<DescribeTopicPartitionsRequest>().is_some() {
        match list_in_pages(client) {
            Ok(Some(listing)) => return Ok(listing),
            Ok(None) => {}
            Err(why) if why == EMPTY_PAGE => listing.failed_pages = Some(why),
            Err(why) => return Err(why),
        }
    }
    for topic in brokers::metadata(client, Topics::All)?.topics {
        let rows = topic.partitions.iter();
        let rows = rows.map(|one| row(one.partition_index, one.leader_id, &one.replica_nodes, &one.isr_nodes));
        listing.add(
            topic.name.as_ref(),
            topic.topic_id.as_u128(),
            topic.error_code,
            rows.collect(),
        );
    }
    Ok(listing)
}

/// Returns `None` if the broker offers the request and does not serve it, as with ZooKeeper.
fn list_in_pages(client: &mut Client<'_>) -> Result<Option<Listing>, Failure> {
    let mut listing = Listing {
        has_elr: true,
        ..Listing::default()
    };
    let mut request = DescribeTopicPartitionsRequest::default();
    let mut cursors = BTreeSet::new();
    loop {
        let page = client.send(&request)?;
        if page.topics.is_empty() && request.cursor.is_some() {
            return Err(EMPTY_PAGE);
        }
        for topic in &page.topics {
            if topic.error_code == ResponseError::UnsupportedVersion.code() {
                return Ok(None);
            }
            let rows = topic.partitions.iter().map(|one| {
                Ok(PartitionView {
                    elr: ids(one.eligible_leader_replicas.as_deref().unwrap_or_default()),
                    last_known_elr: ids(one.last_known_elr.as_deref().unwrap_or_default()),
                    ..row(one.partition_index, one.leader_id, &one.replica_nodes, &one.isr_nodes)?
                })
            });
            listing.add(
                topic.name.as_ref(),
                topic.topic_id.as_u128(),
                topic.error_code,
                rows.collect(),
            );
        }
        let Some(next) = page.next_cursor else {
            // An error of the whole request has no field of its own, so `Metadata` confirms an empty list.
            return Ok(Some(listing).filter(|listing| !listing.topics.is_empty()));
        };
        if !cursors.insert((next.topic_name.to_string(), next.partition_index)) {
            return Err(Failure::Malformed);
        }
        let cursor = Cursor::default().with_topic_name(next.topic_name);
        request.cursor = Some(cursor.with_partition_index(next.partition_index));
    }
}

fn row(index: i32, leader: Id, replicas: &[Id], isr: &[Id]) -> Result<PartitionView, Failure> {
    Ok(PartitionView {
        partition: PartitionIndex(index.try_into().map_err(|_| Failure::Malformed)?),
        leader: brokers::id(leader),
        replicas: ids(replicas),
        isr: ids(isr),
        reassignment: None,
        elr: Vec::new(),
        last_known_elr: Vec::new(),
    })
}

fn ids(nodes: &[Id]) -> Vec<BrokerId> {
    nodes.iter().copied().filter_map(brokers::id).collect()
}

/// Adds the running reassignments. With ZooKeeper, only the controller has them.
pub(crate) fn add_reassignments(client: &mut Client<'_>, listing: &mut Listing) -> Result<(), Failure> {
    let request = ListPartitionReassignmentsRequest::default()
        .with_timeout_ms(client.timeout_ms())
        .with_topics(None);
    let response = client.send(&request)?;
    Failure::check(response.error_code)?;
    for topic in &response.topics {
        let moves: BTreeMap<i64, _> = topic
            .partitions
            .iter()
            .map(|one| (one.partition_index.into(), one))
            .collect();
        let rows = listing.topics.get_mut(topic.name.as_str()).into_iter();
        for row in rows.flat_map(|topic| &mut topic.partitions) {
            row.reassignment = moves.get(&row.partition.0.into()).map(|moved| Reassignment {
                replicas: ids(&moved.replicas),
                adding: ids(&moved.adding_replicas),
                removing: ids(&moved.removing_replicas),
            });
        }
    }
    Ok(())
}

/// Asks for topics by their names, with a request that cannot create them. Returns the error for each.
pub(crate) fn probe(
    client: &mut Client<'_>,
    listing: &Listing,
    names: &[&str],
) -> Result<Vec<Result<(), Failure>>, Failure> {
    if !listing.has_elr {
        return Ok(settings::of_topics(client, names)
            .into_iter()
            .map(|one| one.map(drop))
            .collect());
    }
    let topic = |name: &&str| TopicRequest::default().with_name(StrBytes::from_string((*name).to_owned()).into());
    let request = DescribeTopicPartitionsRequest::default().with_topics(names.iter().map(topic).collect());
    let topics = client.send(&request)?.topics;
    if topics.is_empty() {
        Err(EMPTY_PAGE)
    } else {
        Ok(topics.iter().map(|topic| Failure::check(topic.error_code)).collect())
    }
}
