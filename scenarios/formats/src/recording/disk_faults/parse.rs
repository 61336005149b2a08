//! Parses a line of a recording about damaged disks.

use models::coordinator::group::assignor::Library;
use sim_tools::ids::{Leader, NodeId, list};

use super::line::{DiskLine, RecordCounts};
use super::{files, folders, numbered};

/// Parses the text after a sign. Returns `None` if it is another kind of line.
pub(in crate::recording) fn parse(sign: &str, text: &str) -> Option<DiskLine> {
    let words: Vec<&str> = text.split(' ').collect();
    match (sign, &words[..]) {
        ("==", ["set", node, setting]) => {
            let directories = setting.strip_prefix("log.dirs=")?.split(',').map(str::to_owned);
            Some(DiskLine::SetDirectories(files::node(node)?, directories.collect()))
        }
        ("==", _) => files::change(&words).map(|(path, change)| DiskLine::Change(path, change)),
        (">", ["produce", ..]) => produce(text),
        (">", ["consume", ..]) => consume(text),
        ("~", ["process", node, ..]) => {
            let status = match text.split_once(" ended by itself")?.1 {
                "" => None,
                rest => Some(rest.strip_prefix(", status ")?.parse().ok()?),
            };
            let node = node.parse().ok()?;
            Some(DiskLine::EndedByItself { node, status })
        }
        ("@", ["node", nodes, rest @ ..]) => on_nodes(list(nodes)?, rest),
        ("@", [partition, "acknowledged", ..]) => Some(DiskLine::Counts(partition.parse().ok()?, counts(&words[2..])?)),
        ("@", _) => state(&words),
        _ => None,
    }
}

/// Reads `produce acks=all t-0 m000-m024 -> 0@0-24`, or `: sent` behind the numbers.
fn produce(text: &str) -> Option<DiskLine> {
    let (what, results) = match text.split_once(" -> ").or_else(|| text.split_once(": answered ")) {
        Some((what, results)) => (what, numbered::results(results)?),
        None => (text.strip_suffix(": sent")?, Vec::new()),
    };
    let [_, acks, partition, numbers] = what.split(' ').collect::<Vec<_>>()[..] else {
        return None;
    };
    let acks = acks
        .strip_prefix("acks=")
        .filter(|acks| ["all", "1", "0"].contains(acks))?;
    Some(DiskLine::Produce {
        partition: partition.parse().ok()?,
        acks: acks.to_owned(),
        numbers: numbered::range(numbers, "m")?,
        results,
    })
}

/// Reads `consume t-0 library=java from=17 -> 17-21, then KafkaException: ...`.
fn consume(text: &str) -> Option<DiskLine> {
    let (what, got) = text.split_once(" ->")?;
    let (partition, library, from) = match what.split(' ').collect::<Vec<_>>()[..] {
        [_, partition, library] => (partition, library, None),
        [_, partition, library, from] => (partition, library, Some(from.strip_prefix("from=")?.parse().ok()?)),
        _ => return None,
    };
    let library = match library.strip_prefix("library=")? {
        "java" => Library::Java,
        "librdkafka" => Library::Librdkafka,
        _ => return None,
    };
    let (records, error) = got.split_once(" then ").unzip();
    let records = match records.unwrap_or(got).trim_matches([' ', ',']) {
        "nothing" | "(nothing)" => Vec::new(),
        listed => numbered::records(listed)?,
    };
    Some(DiskLine::Consume {
        partition: partition.parse().ok()?,
        library,
        from,
        records,
        error: error.map(str::to_owned),
    })
}

/// Reads the words behind `node 1,2`.
fn on_nodes(nodes: Vec<NodeId>, words: &[&str]) -> Option<DiskLine> {
    let marked = words.first()?.strip_suffix("/.kafka_cleanshutdown:");
    Some(match (&nodes[..], words, marked) {
        (&[node], [_, content, ..], Some(directory)) => DiskLine::Marker {
            node,
            directory: directory.to_owned(),
            exists: *content != "absent",
        },
        (&[node], [partition, "is", "in", directory], _) => DiskLine::Place {
            node,
            partition: partition.parse().ok()?,
            directory: (*directory).to_owned(),
        },
        (&[node], [directory, "has", bytes, "bytes", "free"], _) => DiskLine::FreeSpace {
            node,
            directory: (*directory).to_owned(),
            bytes: bytes.parse().ok()?,
        },
        (&[node], ["recovery", "points:", offsets @ ..], _) => {
            let words = offsets.iter().flat_map(|word| word.split(','));
            let offsets = words.filter(|word| !word.is_empty()).map(|word| word.parse().ok());
            DiskLine::RecoveryPoints(node, offsets.collect::<Option<_>>()?)
        }
        ([_, ..], [partition, rest @ ..], _) => DiskLine::Folders {
            partition: partition.parse().ok()?,
            folders: folders::folders(&rest.join(" "))?,
            nodes,
        },
        _ => return None,
    })
}

/// Reads `t-0 leader 1 isr [1] elr [2] last-known []`.
fn state(words: &[&str]) -> Option<DiskLine> {
    let [
        partition,
        "leader",
        leader,
        "isr",
        isr,
        "elr",
        elr,
        "last-known",
        last_known,
    ] = words
    else {
        return None;
    };
    let nodes = |text: &str| list(text.strip_prefix('[')?.strip_suffix(']')?);
    Some(DiskLine::State {
        partition: partition.parse().ok()?,
        leader: match *leader {
            "none" => Leader(None),
            id => id.parse().ok()?,
        },
        isr: nodes(isr)?,
        elr: nodes(elr)?,
        last_known: nodes(last_known)?,
    })
}

/// Reads `27, read 17, in the logs of nodes 1,2,3: 17,17,17, in none 10`.
fn counts(words: &[&str]) -> Option<RecordCounts> {
    let text = words.join(" ");
    let (acknowledged, rest) = text.split_once(", read ")?;
    let (read, rest) = rest.split_once(", in the logs of nodes ")?;
    let (nodes, rest) = rest.split_once(": ")?;
    let (stored, lost) = rest.split_once(", in none ")?;
    let (nodes, stored): (Vec<NodeId>, Vec<usize>) = (list(nodes)?, list(stored)?);
    (nodes.len() == stored.len()).then_some(RecordCounts {
        acknowledged: acknowledged.parse().ok()?,
        read: read.parse().ok()?,
        stored: nodes.into_iter().zip(stored).collect(),
        lost: lost.parse().ok()?,
    })
}
