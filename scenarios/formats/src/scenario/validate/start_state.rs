//! Validates the state at the start: its brokers and partitions exist, and a controller could have written it.

use std::fmt::Display;

use sim_text::input::messages as say;
use sim_text::input::path::Path;
use sim_tools::ids::{NodeId, PartitionIndex};

use super::{Finding, Judge, error, node_list, topics};
use crate::scenario::schema::{Start, Topic};
use crate::scenario::start_state::PartitionStart;

pub(super) fn check(judge: &Judge<'_>, findings: &mut Vec<Finding>) {
    let (state, path) = (&judge.scenario.state, Path::field("state"));
    if state.is_settled() {
        return;
    }
    if judge.scenario.start == Start::Cold {
        findings.push(error(path.clone(), &say::STATE_COLD));
    }
    if judge.scenario.topics.is_empty() && judge.gaps.is_complete("topics") {
        findings.push(error(path.clone(), &say::STATE_NO_TOPICS));
    }
    for (field, brokers) in [("down", &state.down), ("stopped", &state.stopped)] {
        let list = path.child(field);
        let what = format!("state.{field} names");
        let known = |(index, node): (usize, &NodeId)| judge.broker(&what, *node, list.index(index));
        findings.extend(brokers.iter().enumerate().filter_map(known));
    }
    let offline: Vec<NodeId> = state.offline().collect();
    if let Some(at) = (1..offline.len()).find(|at| offline[..*at].contains(&offline[*at])) {
        findings.push(error(path.clone(), say::NODE_TWICE.with(&[("node", &offline[at])])));
    }
    for (name, partitions) in &state.partitions {
        let topic = judge.scenario.topics.iter().find(|topic| topic.name == *name);
        for (number, start) in partitions {
            let path = path.child("partitions").key(name).key(number);
            match topic {
                Some(topic) => partition(judge, topic, *number, start, &path, findings),
                None => findings.extend(unknown(judge, name, *number, &path)),
            }
        }
    }
}

fn unknown(judge: &Judge<'_>, topic: &str, number: PartitionIndex, path: &Path) -> Option<Finding> {
    let finding = topics::reference(judge, "state names", topic, Some(number), path)?;
    Some(Finding {
        path: path.clone(),
        ..finding
    })
}

fn partition(
    judge: &Judge<'_>,
    topic: &Topic,
    number: PartitionIndex,
    start: &PartitionStart,
    path: &Path,
    findings: &mut Vec<Finding>,
) {
    let Some(rows) = &topic.assignment else {
        let message = say::STATE_UNPLACED.with(&[("topic", &topic.name)]);
        return findings.push(error(path.clone(), message).help(&say::HELP_STATE_UNPLACED));
    };
    let Some(replicas) = rows.get(number.0 as usize) else {
        return findings.extend(unknown(judge, &topic.name, number, path));
    };
    let partition = format!("{}-{number}", topic.name);
    for (field, nodes) in start.lists() {
        let list = path.child(field);
        for (index, node) in nodes.iter().enumerate() {
            let place = list.index(index);
            if !replicas.contains(node) {
                let replicas = node_list("broker", replicas);
                let args: [(&str, &dyn Display); 4] = [
                    ("field", &field),
                    ("partition", &partition),
                    ("node", node),
                    ("replicas", &replicas),
                ];
                findings.push(error(place, say::STATE_REPLICA.with(&args)));
            } else if nodes[..index].contains(node) {
                findings.push(error(place, say::NODE_TWICE.with(&[("node", node)])));
            }
        }
    }
    let Some(leader) = start.leader else { return };
    if !start.isr.contains(&leader) {
        let message = say::STATE_LEADER.with(&[("node", &leader), ("partition", &partition)]);
        findings.push(error(path.child("leader"), message));
    }
    let is_down = |node: &NodeId| judge.scenario.state.offline().any(|other| other == *node);
    if let Some(node) = start.isr.iter().find(|node| is_down(node)) {
        let does = if *node == leader { "leads" } else { "is in the ISR of" };
        let args: [(&str, &dyn Display); 3] = [("node", node), ("does", &does), ("partition", &partition)];
        findings.push(error(path.child("isr"), say::STATE_DOWN.with(&args)));
    }
}
