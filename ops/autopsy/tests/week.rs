//! Writes the files of a synthetic cluster that is restarted each day and loses records once, and checks the answer.
//!
//! With `AUTOPSY_WEEK=FOLDER` it writes a week of 100 brokers and 10,000 partitions there, for measurements.

use std::fs::File;
use std::io::{BufWriter, Write};
use std::path::Path;

use autopsy::{Answer, Cause, History, Options, Time, Verdict};
use bytes::BytesMut;
use kafka_protocol::records::{Compression, Record, RecordBatchEncoder, RecordEncodeOptions, TimestampType};
use sim_tools::ids::TopicId;

const TOPIC: TopicId = TopicId(0xabcdef << 64);

struct Partition {
    replicas: Vec<i32>,
    isr: Vec<i32>,
    leader: i32,
    /// The leader epoch and the partition epoch.
    epochs: (u32, u32),
}

struct Cluster {
    metadata: BufWriter<File>,
    /// `server.log` and `state-change.log` of each broker.
    logs: Vec<[BufWriter<File>; 2]>,
    partitions: Vec<Partition>,
    offset: i64,
    time: i64,
}

fn list(ids: &[i32]) -> Vec<u8> {
    [ids.len() as u8 + 1]
        .into_iter()
        .chain(ids.iter().flat_map(|id| id.to_be_bytes()))
        .collect()
}

/// Returns a record of version 0 with these fields and tagged fields.
fn record(key: u8, fields: &[&[u8]], tagged: &[(u8, &[u8])]) -> Vec<u8> {
    let tags = tagged
        .iter()
        .flat_map(|(tag, bytes)| [&[*tag, bytes.len() as u8], *bytes].concat());
    [
        vec![1, key, 0],
        fields.concat(),
        vec![tagged.len() as u8],
        tags.collect(),
    ]
    .concat()
}

fn fence(id: i32, fenced: i8) -> Vec<u8> {
    record(17, &[&id.to_be_bytes(), &[0; 8]], &[(0, &fenced.to_be_bytes())])
}

impl Cluster {
    fn batch(&mut self, values: Vec<Vec<u8>>) {
        let (first, timestamp) = (self.offset, self.time);
        let records = values.into_iter().zip(0..).map(|(value, at)| Record {
            transactional: false,
            control: false,
            delete_horizon: false,
            partition_leader_epoch: 1,
            producer_id: -1,
            producer_epoch: -1,
            timestamp_type: TimestampType::Creation,
            offset: first + i64::from(at),
            sequence: at,
            timestamp,
            key: None,
            value: Some(value.into()),
            headers: Default::default(),
        });
        let (records, mut bytes) = (records.collect::<Vec<_>>(), BytesMut::new());
        let options = RecordEncodeOptions {
            version: 2,
            compression: Compression::None,
        };
        RecordBatchEncoder::encode(&mut bytes, &records, &options).unwrap();
        self.metadata.write_all(&bytes).unwrap();
        self.offset += records.len() as i64;
    }

    fn log(&mut self, id: i32, file: usize, text: &str) {
        let time = Time(self.time);
        writeln!(
            self.logs[id as usize][file],
            "[{} {},{:03}] INFO {text} (kafka)",
            time.date(),
            time.clock(),
            self.time % 1000
        )
        .unwrap();
    }

    /// Lets half seconds pass. The controller writes a no-op in each, and one broker a line without meaning.
    fn wait(&mut self, ticks: usize) {
        for tick in 0..ticks {
            self.time += 500;
            self.batch(vec![record(20, &[], &[])]);
            let line = "[GroupCoordinator id=0] Stabilized group shop generation 1742 (__consumer_offsets-17) with 12 members, which all have rejoined";
            self.log((tick % self.logs.len()) as i32, 0, line);
        }
    }

    /// Returns the record of a change, and logs it on the brokers of the ISR. Each log ends at offset `end`.
    fn change(&mut self, index: usize, isr: Vec<i32>, leader: i32, end: i64) -> Vec<u8> {
        let partition = &mut self.partitions[index];
        let (is_election, old) = (leader != partition.leader, (partition.leader, partition.epochs.0));
        partition.epochs = (partition.epochs.0 + u32::from(is_election), partition.epochs.1 + 1);
        (partition.isr, partition.leader) = (isr.clone(), leader);
        let (epoch, version) = partition.epochs;
        for id in isr.iter().filter(|_| is_election) {
            let role = if *id == leader { "Leader" } else { "Follower" };
            self.log(*id, 1, &format!(
                "[Broker id={id}] {role} t-{index} starts at leader epoch {epoch} from offset {end} with partition epoch {version} and high watermark {end}. \
                 Current leader is {leader}. Previous leader Some({}) and previous leader epoch was {}.", old.0, old.1
            ));
        }
        let tagged = [(0, &list(&isr)[..]), (1, &leader.to_be_bytes()[..])];
        record(
            5,
            &[&(index as i32).to_be_bytes(), &TOPIC.0.to_be_bytes()],
            &tagged[..1 + usize::from(is_election)],
        )
    }

    fn restart(&mut self, id: i32, is_unclean: bool) {
        let own: Vec<usize> = (0..self.partitions.len())
            .filter(|at| self.partitions[*at].replicas.contains(&id))
            .collect();
        let (end, mut records) = (self.offset, Vec::new());
        for index in &own {
            let partition = &self.partitions[*index];
            let isr: Vec<i32> = partition
                .replicas
                .iter()
                .copied()
                .filter(|other| *other != id)
                .collect();
            let leader = if partition.leader == id {
                isr[0]
            } else {
                partition.leader
            };
            records.push(self.change(*index, isr, leader, end));
        }
        records.push(fence(id, 1));
        self.batch(records);
        self.wait(4);
        self.batch(vec![fence(id, -1)]);
        for index in &own {
            let end = end + if is_unclean && *index == 0 { 7 } else { 0 };
            self.log(id, 0, &format!("Completed load of Log(dir=/data/t-{index}, topicId={TOPIC}, topic=t, partition={index}, logEndOffset={end})"));
        }
        if is_unclean {
            self.log(
                id,
                0,
                &format!(
                    "[UnifiedLog partition=t-0, dir=/data] Truncating t-0 to offset {end} below high watermark {}",
                    end + 7
                ),
            );
            self.log(
                id,
                0,
                &format!("[UnifiedLog partition=t-0, dir=/data] Truncating to offset {end}"),
            );
        }
        let rejoin = |index: &usize| {
            self.change(
                *index,
                self.partitions[*index].replicas.clone(),
                self.partitions[*index].leader,
                end,
            )
        };
        let records = own.iter().map(rejoin).collect();
        self.batch(records);
        let moved: Vec<usize> = own
            .into_iter()
            .filter(|index| self.partitions[*index].replicas[0] == id)
            .collect();
        let records = moved
            .iter()
            .map(|index| self.change(*index, self.partitions[*index].isr.clone(), id, end))
            .collect();
        self.batch(records);
    }
}

fn write(folder: &Path, brokers: i32, partitions: i32, days: usize, ticks_a_day: usize) {
    let create = |path: String| {
        std::fs::create_dir_all(folder.join(&path).parent().unwrap()).unwrap();
        BufWriter::new(File::create(folder.join(path)).unwrap())
    };
    let mut cluster = Cluster {
        metadata: create("__cluster_metadata-0/00000000000000000000.log".to_owned()),
        logs: (0..brokers)
            .map(|id| ["server.log", "state-change.log"].map(|name| create(format!("broker-{id}/{name}"))))
            .collect(),
        partitions: Vec::new(),
        offset: 0,
        time: 1_797_897_600_000,
    };
    let mut records = vec![
        record(12, &[b"\x11metadata.version", &33i16.to_be_bytes()], &[]),
        record(2, &[b"\x02t", &TOPIC.0.to_be_bytes()], &[]),
    ];
    records.extend((0..brokers).map(|id| fence(id, -1)));
    cluster.batch(records);
    for index in 0..partitions {
        let replicas: Vec<i32> = (0..3).map(|at| (index + at) % brokers).collect();
        let (ids, leader) = (list(&replicas), replicas[0]);
        cluster.batch(vec![record(
            3,
            &[
                &index.to_be_bytes(),
                &TOPIC.0.to_be_bytes(),
                &ids,
                &ids,
                &[1, 1],
                &leader.to_be_bytes(),
                &[0; 8],
            ],
            &[],
        )]);
        cluster.partitions.push(Partition {
            isr: replicas.clone(),
            replicas,
            leader,
            epochs: (0, 0),
        });
    }
    for (day, id) in (0..days).flat_map(|day| (0..brokers).map(move |id| (day, id))) {
        cluster.wait(ticks_a_day / brokers as usize);
        cluster.restart(id, (day, id) == (1, 0));
    }
}

#[test]
fn one_loss_on_the_second_day_is_found_after_many_harmless_restarts() {
    if let Some(folder) = std::env::var_os("AUTOPSY_WEEK") {
        write(Path::new(&folder), 100, 10_000, 7, 172_800);
    }
    let folder = tempfile::TempDir::new().unwrap();
    write(folder.path(), 5, 10, 30, 10);
    let answer = Answer::of(&History::read(&[folder.path().to_owned()], &Options::default()).unwrap());
    assert_eq!(
        (answer.verdict, answer.judged, answer.decisions.len()),
        (Verdict::Lost, 2100, 0),
        "{}",
        answer.text(20)
    );
    let lost: Vec<_> = answer
        .lost
        .iter()
        .map(|lost| {
            (
                &lost.partition[..],
                lost.last.zip(lost.first).map(|(last, first)| last - first + 1),
                lost.cause,
            )
        })
        .collect();
    assert_eq!(lost, [("t-0", Some(7), Cause::CleanElection)]);
}
