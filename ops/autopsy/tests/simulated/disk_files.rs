//! Writes the log directory of a simulated broker in Kafka's formats, with its damage.

use bytes::BytesMut;
use kafka_protocol::records::{Compression, Record, RecordBatchEncoder, RecordEncodeOptions, TimestampType};
use models::state::log::{FileEntry, TextFile};
use models::terms::disks::Damage;
use models::terms::ids::{BrokerId, Partition};
use sim_cluster::Cluster;
use sim_cluster::state::{life, log};

use super::incident::TOPICS;
use crate::recorded::Files;

/// Returns the files of these topics, and those of the directory itself.
pub fn of(cluster: &mut Cluster<'_>, id: BrokerId, topics: impl Iterator<Item = usize>, has_zookeeper: bool) -> Files {
    let (mut files, mut high_watermarks, mut recovery_points) = (Files::new(), Vec::new(), Vec::new());
    for topic in topics {
        let (name, partition) = (TOPICS[topic], Partition(topic as u16));
        let mut add = |file: &str, bytes: Vec<u8>| files.insert(format!("{name}-0/{file}"), bytes);
        if cluster.log_manager().replica_files(id, partition).is_none() {
            // The advice asks for this file if a log is gone.
            add("00000000000000000000.log", Vec::new());
            continue;
        }
        let log = log(cluster.world(), id, partition).on_disk();
        for segment in log.files() {
            add(
                &format!("{:020}.log", segment.base.0),
                segment.entries.iter().flat_map(batch).collect(),
            );
            add(&format!("{:020}.index", segment.base.0), Vec::new());
        }
        let epochs: Vec<String> = log
            .epochs()
            .iter()
            .map(|(epoch, start)| format!("{} {}", epoch.0, start.0))
            .collect();
        add("leader-epoch-checkpoint", checkpoint(&epochs));
        if log.topic_id_file() == TextFile::Intact {
            add("partition.metadata", b"version: 0\n".to_vec());
        }
        high_watermarks.push(format!("{name} 0 {}", log.checkpoint().0));
        recovery_points.push(format!("{name} 0 {}", log.recovery_base().0));
    }
    files.insert("replication-offset-checkpoint".to_owned(), checkpoint(&high_watermarks));
    files.insert(
        "recovery-point-offset-checkpoint".to_owned(),
        checkpoint(&recovery_points),
    );
    let identity = if has_zookeeper {
        "version=0\nbroker.id"
    } else {
        "version=1\nnode.id"
    };
    files.insert("meta.properties".to_owned(), format!("{identity}={id}\n").into());
    let life = life(cluster.world(), id);
    let marker = life
        .directories
        .as_ref()
        .map_or(life.clean_marker, |own| own.all[0].marker);
    files.extend(marker.map(|_| (".kafka_cleanshutdown".to_owned(), Vec::new())));
    files
}

fn checkpoint(rows: &[String]) -> Vec<u8> {
    let lines: String = rows.iter().map(|row| format!("{row}\n")).collect();
    format!("0\n{}\n{lines}", rows.len()).into()
}

fn batch(entry: &FileEntry) -> Vec<u8> {
    let read = entry.as_read();
    let record = |at: usize| Record {
        transactional: false,
        control: false,
        delete_horizon: false,
        partition_leader_epoch: read.epoch.0 as i32,
        producer_id: -1,
        producer_epoch: -1,
        timestamp_type: TimestampType::Creation,
        offset: i64::from(read.base.0) + at as i64,
        sequence: at as i32 - 1,
        timestamp: 0,
        key: None,
        value: Some(vec![b'x'; 40].into()),
        headers: Default::default(),
    };
    let records: Vec<Record> = (0..read.records.len().max(1)).map(record).collect();
    let options = RecordEncodeOptions {
        version: 2,
        compression: Compression::None,
    };
    let mut bytes = BytesMut::new();
    RecordBatchEncoder::encode(&mut bytes, &records, &options).unwrap();
    match entry.damage {
        Some(Damage::Body) => bytes[80] ^= 1,
        Some(Damage::Header) => bytes[..70].fill(0),
        Some(Damage::Torn) => bytes.truncate(70),
        Some(Damage::Offset | Damage::Epoch) | None => {}
    }
    bytes.into()
}
