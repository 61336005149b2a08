//! The output of `sim describe --logs`: the logs of all replicas of a partition, one below the other.

use models::terms::ids::BrokerId;

use crate::ids::{LeaderEpoch, Offset, TopicPartition};
use crate::tools::output::{ToolOutput, comma_list};

/// A partition and the logs of its replicas.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PartitionLogs {
    pub partition: TopicPartition,
    /// Epoch of the leader that the controller elected last.
    pub leader_epoch: LeaderEpoch,
    /// The leader that the controller elected last.
    pub leader: Option<BrokerId>,
    /// The stored ISR.
    pub isr: Vec<BrokerId>,
    /// The effective `min.insync.replicas`.
    pub min_insync_replicas: usize,
    /// The logs in the order of the output.
    pub replicas: Vec<ReplicaLog>,
}

/// The log of one replica as its broker holds it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ReplicaLog {
    pub broker: BrokerId,
    /// The role of the replica according to its broker.
    pub role: Role,
    /// Its records by offset.
    pub records: Vec<LogRecord>,
    pub log_end_offset: Offset,
    /// The high watermark of the replica.
    pub high_watermark: Offset,
}

/// The role of a replica according to its broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Role {
    /// `L`
    Leader,
    /// `F`
    Follower,
    /// `-`: the process of the broker does not run.
    Stopped,
}

/// One record of a log.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LogRecord {
    pub offset: Offset,
    /// Its value as a short text.
    pub value: String,
    /// Epoch of the leader that appended it.
    pub leader_epoch: LeaderEpoch,
}

/// Maximum number of records to show for each log. The output has the last ones.
const RECORDS_MAX: usize = 8;

/// Minimum width of the column with the records.
const RECORDS_WIDTH_MIN: usize = 17;

/// Returns the output for these partitions in the given order.
pub fn logs(partitions: &[PartitionLogs]) -> ToolOutput {
    ToolOutput::success(partitions.iter().flat_map(partition_lines).collect())
}

fn partition_lines(partition: &PartitionLogs) -> Vec<String> {
    let replicas = &partition.replicas;
    let records: Vec<String> = replicas.iter().map(records_column).collect();
    let widths = Widths {
        broker: width(replicas.iter().map(|replica| replica.broker)),
        records: width(&records).max(RECORDS_WIDTH_MIN),
        log_end_offset: width(replicas.iter().map(|replica| replica.log_end_offset)),
        high_watermark: width(replicas.iter().map(|replica| replica.high_watermark)),
    };
    let rows = replicas.iter().zip(&records).map(|(replica, records)| {
        let row = replica_row(replica, records, &widths);
        match note(partition, replica) {
            Some(note) => format!("{row}   <- {note}"),
            None => row.trim_end().to_owned(),
        }
    });
    [head_line(partition)].into_iter().chain(rows).collect()
}

fn head_line(partition: &PartitionLogs) -> String {
    let leader = partition
        .leader
        .map_or_else(|| "none".to_owned(), |leader| leader.to_string());
    let isr = if partition.isr.is_empty() {
        "none".to_owned()
    } else {
        comma_list(&partition.isr)
    };
    format!(
        "{}  epoch {}  leader {leader}  isr {isr}  min.insync.replicas {}",
        partition.partition, partition.leader_epoch, partition.min_insync_replicas
    )
}

/// Widths of the columns for one partition, in characters.
struct Widths {
    broker: usize,
    records: usize,
    log_end_offset: usize,
    high_watermark: usize,
}

fn width<T: ToString>(cells: impl IntoIterator<Item = T>) -> usize {
    cells
        .into_iter()
        .map(|cell| cell.to_string().chars().count())
        .max()
        .unwrap_or(0)
}

fn replica_row(replica: &ReplicaLog, records: &str, widths: &Widths) -> String {
    let role = match replica.role {
        Role::Leader => "L",
        Role::Follower => "F",
        Role::Stopped => "-",
    };
    format!(
        "  broker {:<broker$} {role}  {records:<space$}  LEO {:<leo$}  HW {:<hw$}",
        replica.broker.0,
        replica.log_end_offset.0,
        replica.high_watermark.0,
        broker = widths.broker,
        space = widths.records,
        leo = widths.log_end_offset,
        hw = widths.high_watermark,
    )
}

/// Formats records as `|m1 e0|m2 e1|`. Shows the last eight records, and the number of older ones: `|+3|m4 e1|...`.
/// Missing offsets behind a record are a gap: `|m1 e0|(gap: offset 1)|m3 e1|`.
fn records_column(replica: &ReplicaLog) -> String {
    let records = &replica.records;
    let hidden = records.len().saturating_sub(RECORDS_MAX);
    let count = (hidden > 0).then(|| format!("+{hidden}"));
    let successors = records.iter().skip(hidden + 1).map(|record| record.offset);
    let successors = successors.chain([replica.log_end_offset]);
    let shown = records[hidden..].iter().zip(successors).map(|(record, next)| {
        let (first, last) = (record.offset.0 + 1, next.0 - 1);
        let gap = match last - first {
            ..0 => String::new(),
            0 => format!("|(gap: offset {first})"),
            1.. => format!("|(gap: offsets {first} to {last})"),
        };
        format!("{} e{}{gap}", record.value, record.leader_epoch)
    });
    let cells: Vec<String> = count.into_iter().chain(shown).collect();
    if cells.is_empty() {
        "empty".to_owned()
    } else {
        format!("|{}|", cells.join("|"))
    }
}

/// Describes how a replica differs from the leader.
fn note(partition: &PartitionLogs, replica: &ReplicaLog) -> Option<String> {
    if let Some([last, next]) = replica.records.windows(2).find(|pair| pair[1].offset <= pair[0].offset) {
        return Some(format!("its offsets go back from {} to {}", last.offset, next.offset));
    }
    if Some(replica.broker) == partition.leader {
        return None;
    }
    match replica.role {
        Role::Leader => return Some("believes to lead".to_owned()),
        Role::Stopped => return Some("stopped".to_owned()),
        Role::Follower => {}
    }
    let leader = partition
        .replicas
        .iter()
        .find(|other| Some(other.broker) == partition.leader)?;
    if let Some(offset) = first_difference(&leader.records, &replica.records) {
        return Some(format!("differs from the leader at offset {offset}"));
    }
    let lacking = leader.log_end_offset.0 - replica.log_end_offset.0;
    match lacking {
        1 => Some("lacks 1 record".to_owned()),
        2.. => Some(format!("lacks {lacking} records")),
        ..0 => Some("ends after the leader".to_owned()),
        0 if replica.high_watermark < leader.high_watermark => Some("behind by one fetch".to_owned()),
        0 => None,
    }
}

/// Returns the first offset at which both logs have different records.
fn first_difference(leader: &[LogRecord], follower: &[LogRecord]) -> Option<Offset> {
    let differs = |own: &&LogRecord| leader.iter().any(|other| other.offset == own.offset && other != *own);
    follower.iter().find(differs).map(|record| record.offset)
}

#[cfg(test)]
mod tests {
    use models::terms::ids::BrokerId;

    use super::{LogRecord, PartitionLogs, ReplicaLog, Role, logs};
    use crate::ids::{LeaderEpoch, Offset, TopicPartition};

    fn replica(id: u32, role: Role, values: &[(&str, i32)], high_watermark: i64) -> ReplicaLog {
        let records = values.iter().zip(0..).map(|((value, epoch), offset)| LogRecord {
            offset: Offset(offset),
            value: (*value).to_owned(),
            leader_epoch: LeaderEpoch(*epoch),
        });
        ReplicaLog {
            broker: BrokerId(id),
            role,
            records: records.collect(),
            log_end_offset: Offset(values.len() as i64),
            high_watermark: Offset(high_watermark),
        }
    }

    fn check(leader: Option<u32>, isr: &[u32], replicas: Vec<ReplicaLog>, expected: &str) {
        let partition = PartitionLogs {
            partition: TopicPartition::new("t", 0),
            leader_epoch: LeaderEpoch(0),
            leader: leader.map(BrokerId),
            isr: isr.iter().copied().map(BrokerId).collect(),
            min_insync_replicas: 2,
            replicas,
        };
        assert_eq!(logs(&[partition]).stdout_text(), expected);
    }

    #[test]
    fn a_follower_learns_the_high_watermark_one_fetch_later() {
        check(
            Some(1),
            &[1, 2],
            vec![
                replica(1, Role::Leader, &[("m1", 0)], 1),
                replica(2, Role::Follower, &[("m1", 0)], 0),
            ],
            "\
t-0  epoch 0  leader 1  isr 1,2  min.insync.replicas 2
  broker 1 L  |m1 e0|            LEO 1  HW 1
  broker 2 F  |m1 e0|            LEO 1  HW 0   <- behind by one fetch
",
        );
    }

    #[test]
    fn logs_that_part_are_marked_where_they_do() {
        check(
            Some(2),
            &[2],
            vec![
                replica(1, Role::Leader, &[("m1", 0), ("m2", 0)], 1),
                replica(2, Role::Leader, &[("m1", 0), ("m3", 1)], 1),
                replica(3, Role::Follower, &[("m1", 0), ("m2", 0)], 1),
                replica(10, Role::Stopped, &[], 0),
            ],
            "\
t-0  epoch 0  leader 2  isr 2  min.insync.replicas 2
  broker 1  L  |m1 e0|m2 e0|      LEO 2  HW 1   <- believes to lead
  broker 2  L  |m1 e0|m3 e1|      LEO 2  HW 1
  broker 3  F  |m1 e0|m2 e0|      LEO 2  HW 1   <- differs from the leader at offset 1
  broker 10 -  empty              LEO 0  HW 0   <- stopped
",
        );
    }

    #[test]
    fn long_logs_show_their_end_and_count_the_rest() {
        let values: Vec<(&str, i32)> = ["a"; 11].into_iter().map(|value| (value, 3)).collect();
        check(
            None,
            &[],
            vec![
                replica(1, Role::Follower, &values, 9),
                replica(2, Role::Follower, &values[..1], 1),
            ],
            "\
t-0  epoch 0  leader none  isr none  min.insync.replicas 2
  broker 1 F  |+3|a e3|a e3|a e3|a e3|a e3|a e3|a e3|a e3|  LEO 11  HW 9
  broker 2 F  |a e3|                                        LEO 1   HW 1
",
        );
    }
}
