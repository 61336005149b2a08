//! Proves that the list of topics is whole. A broker leaves out the topics that the user may not describe, without an error.

use std::collections::{BTreeMap, BTreeSet};

use kafka_protocol::ResponseError;
use kafka_protocol::messages::{DescribeAclsRequest, DescribeLogDirsRequest};

use crate::client::Client;
use crate::error::{Failure, printable};
use crate::topics::{self, Listing};

/// A topic that no cluster is expected to have. Only requests that never create a topic name it.
const ABSENT_TOPIC: &str = "sim-checks-the-permission-to-describe";
/// The codes of `AclBindingFilter`.
const ANY: i8 = 1;
const TOPIC: i8 = 2;
const PREFIXED: i8 = 4;

/// The highest partition number of each topic in the log directories of a broker.
pub(crate) type Stored = BTreeMap<String, i32>;

/// Returns the partitions that a broker stores. It lists them to each user who may describe the cluster.
pub(crate) fn stored(client: &mut Client<'_>) -> Result<Stored, Failure> {
    let response = client.send(&DescribeLogDirsRequest::default().with_topics(None))?;
    Failure::check(response.error_code)?;
    // Before version 3, a refusal is an empty list.
    if response.results.is_empty() {
        return Err(Failure::Refused(ResponseError::ClusterAuthorizationFailed.code()));
    }
    let mut stored = Stored::new();
    for directory in &response.results {
        Failure::check(directory.error_code)?;
        for topic in &directory.topics {
            for partition in &topic.partitions {
                let highest = stored.entry(printable(&topic.name)).or_default();
                *highest = partition.partition_index.max(*highest);
            }
        }
    }
    Ok(stored)
}

/// The other sources of the names of topics.
pub(crate) struct Witnesses {
    /// The responses of the running brokers.
    pub(crate) stored: Vec<Result<Stored, Failure>>,
    /// Whether the cluster lists its stopped brokers, too, and has none.
    pub(crate) runs_all_brokers: bool,
    /// False if the settings of a broker show that nothing can hide a topic.
    pub(crate) may_have_authorizer: bool,
}

/// Checks that the listing has each topic that a broker stores, or for which an ACL exists.
///
/// A stopped broker cannot list its logs, so the ACLs are the only witness of a topic that has no other replica.
pub(crate) fn check(client: &mut Client<'_>, listing: &Listing, witnesses: &Witnesses) -> Result<(), Failure> {
    let stored = witnesses.stored.iter().flatten().flatten();
    let is_listed = |(name, highest): &(&String, &i32)| {
        let topic = listing.topics.get(*name);
        topic.is_some_and(|topic| usize::try_from(**highest).is_ok_and(|highest| highest < topic.partitions.len()))
    };
    let mut suspects: BTreeSet<String> = stored
        .filter(|one| !is_listed(one))
        .map(|(name, _)| name.clone())
        .collect();
    let has_seen_all_logs = witnesses.runs_all_brokers && witnesses.stored.iter().all(Result::is_ok);
    if witnesses.may_have_authorizer && !has_seen_all_logs {
        suspects.extend(
            with_acls(client)?
                .into_iter()
                .filter(|name| !listing.topics.contains_key(name)),
        );
    }
    suspects.insert(ABSENT_TOPIC.to_owned());
    // A log can outlive its topic, so only the answer for its name shows that it was left out.
    for answer in topics::probe(client, listing, &Vec::from_iter(suspects.iter().map(String::as_str)))? {
        match answer {
            Err(Failure::Refused(code)) if code == ResponseError::UnknownTopicOrPartition.code() => {}
            Err(why) => return Err(why),
            Ok(()) => {
                return Err(Failure::Incomplete(
                    "a broker has partitions that the list of topics lacks",
                ));
            }
        }
    }
    Ok(())
}

/// Returns the name of each topic in an ACL, and a name with each prefix in one.
fn with_acls(client: &mut Client<'_>) -> Result<Vec<String>, Failure> {
    let request = DescribeAclsRequest::default()
        .with_resource_type_filter(TOPIC)
        .with_resource_name_filter(None)
        .with_pattern_type_filter(ANY)
        .with_principal_filter(None)
        .with_host_filter(None)
        .with_operation(ANY)
        .with_permission_type(ANY);
    let response = client.send(&request)?;
    if response.error_code != ResponseError::SecurityDisabled.code() {
        Failure::check(response.error_code)?;
    }
    let named = response
        .resources
        .iter()
        .filter(|resource| resource.resource_name.as_str() != "*");
    let names = named.map(|resource| match resource.pattern_type {
        PREFIXED => printable(&resource.resource_name) + ABSENT_TOPIC,
        _ => printable(&resource.resource_name),
    });
    Ok(names.collect())
}
