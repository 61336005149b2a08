//! The order of the random member ids of a group (KIP-848). The `range` assignor gives partitions to members in this order.

use std::collections::BTreeMap;

use crate::conform::run::members::joining;
use crate::groups::Assignor;
use crate::groups::coordinator::Protocol;
use crate::ids::PartitionIndex;
use crate::recording::{Block, Content, Disk};

/// The place of each member among all members of its group, by group and client.
pub(super) type Ranks = BTreeMap<(String, String), u32>;

/// Returns the order of the members, as the partitions of the members show it.
pub(super) fn ranks(blocks: &[Block]) -> Ranks {
    let mut orders: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (at, block) in blocks.iter().enumerate() {
        let Content::Client(run) = &block.content else { continue };
        let joined = run.action().and_then(joining);
        let joined = joined.filter(|(_, with)| (with.protocol, with.assignor) == (Protocol::Consumer, Assignor::Range));
        let Some((member, settings)) = joined else { continue };
        let order = orders.entry(settings.group).or_default();
        let table = next_table(&blocks[at..], member);
        let own = table.iter().position(|other| other == member).unwrap_or(table.len());
        let mut later = table.iter().skip(own + 1);
        let next = later.find_map(|other| order.iter().position(|known| known == other));
        order.insert(next.unwrap_or(order.len()), member.to_owned());
    }
    let ranked = orders.into_iter().flat_map(|(group, members)| {
        let members = members.into_iter().zip(0..);
        members.map(move |(member, rank)| ((group.clone(), member), rank))
    });
    ranked.collect()
}

/// Returns the members in the next table with the partitions of this member, in the order of their first partitions. Idle
/// members come last.
fn next_table(blocks: &[Block], member: &str) -> Vec<String> {
    let mut table: Vec<((bool, Option<PartitionIndex>), String)> = Vec::new();
    for block in blocks {
        match &block.content {
            Content::Disk(Disk::Assignment { member, partitions, .. }) => {
                let first = partitions.iter().map(|partition| partition.partition).min();
                table.push(((first.is_none(), first), member.clone()));
            }
            _ if table.iter().any(|(_, known)| known == member) => break,
            _ => table.clear(),
        }
    }
    table.sort_unstable();
    table.into_iter().map(|(_, member)| member).collect()
}
