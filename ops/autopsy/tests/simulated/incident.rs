//! Random incidents, and the simulated cluster on which they happen.

use std::collections::BTreeSet;

use models::state::log::FileEntry;
use models::terms::Acks;
use models::terms::ids::{BrokerId, Offset, Partition, RecordId};
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use sim_cluster::Cluster;
use sim_cluster::state::{controlled, log, log_end};
use sim_core::Span;
use sim_formats::scenario::schema::{self, Scenario, Topic};
use sim_shell::Shell;
use sim_shell::terminal::{Pause, Terminal};
use sim_tools::command::ProduceResult;
use sim_tools::command::process::ProcessChange;

use super::disk_files;
use crate::recorded::Files;

pub const TOPICS: [&str; 2] = ["a", "b"];
/// The brokers with replicas. Broker 4 has none, and never stops.
const BROKERS: [u32; 3] = [1, 2, 3];
/// The faults of the recordings of damaged disks. `N` is the broker.
pub const FAULTS: [&str; 14] = [
    ".disk damage kafkaN a-0 last body",
    ".disk damage kafkaN a-0 first body",
    ".disk damage kafkaN a-0 middle header",
    ".disk damage kafkaN a-0 middle offset",
    ".disk damage kafkaN a-0 middle epoch",
    ".disk shorten kafkaN a-0 middle",
    ".disk shorten kafkaN a-0 last inside",
    ".disk remove kafkaN a-0 segment first",
    ".disk remove kafkaN a-0 segment middle",
    ".disk remove kafkaN a-0 segment last",
    ".disk remove kafkaN a-0 partition.metadata",
    ".disk remove kafkaN a-0",
    ".disk restore kafkaN all",
    ".disk replace kafkaN all",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Control {
    Dedicated,
    /// The brokers 2, 3 and 4 are the voters.
    Combined,
    ZooKeeper,
}

#[derive(Clone, Copy, Debug)]
pub enum Event {
    /// Writes so many records to each partition that accepts them.
    Write(u32),
    /// All running replicas begin a new segment.
    Roll,
    /// Stops a broker, cleanly or not.
    Stop(u32, bool),
    Start(u32),
    /// Takes a snapshot of a disk.
    Copy(u32),
    /// Applies one of [`FAULTS`] to a stopped broker.
    Damage(u32, usize),
}

#[derive(Clone, Debug)]
pub struct Incident {
    pub preset: &'static str,
    pub control: Control,
    pub replicas: [Vec<u32>; 2],
    pub min_isr: i64,
    pub events: Vec<Event>,
    /// Whether the files include the logs of the processes.
    pub has_logs: bool,
}

/// Returns incidents in which all replicas stop after some ordinary trouble, some disks are damaged, and some brokers come back.
pub fn incidents() -> impl Strategy<Value = Incident> {
    let broker = || select(&BROKERS[..]);
    let ordinary = prop_oneof![
        3 => (1..4_u32).prop_map(Event::Write),
        2 => Just(Event::Roll),
        2 => (broker(), any::<bool>()).prop_map(|(id, is_clean)| Event::Stop(id, is_clean)),
        2 => broker().prop_map(Event::Start),
        1 => broker().prop_map(Event::Copy),
    ];
    let outage = (
        Just(BROKERS.to_vec()).prop_shuffle(),
        any::<[bool; 3]>(),
        [0..3_u32, 0..3, 0..3],
    );
    let damage = prop::collection::vec((broker(), 0..FAULTS.len()), 1..3);
    let events = (
        prop::collection::vec(ordinary, 0..8),
        outage,
        damage,
        subsequence(&BROKERS[..], 0..=2),
    );
    let events = events.prop_map(|(ordinary, (order, are_clean, writes), damage, back)| {
        let stops = (0..3).flat_map(|at| [Event::Write(writes[at]), Event::Stop(order[at], are_clean[at])]);
        let damage = damage.into_iter().map(|(id, fault)| Event::Damage(id, fault));
        let back = back.into_iter().filter(|id| *id != order[2]).map(Event::Start);
        let all = [Event::Write(3)].into_iter().chain(ordinary).chain(stops);
        all.chain(damage).chain(back).collect::<Vec<Event>>()
    });
    let clusters = select(vec![
        ("kraft-4.4", Control::Dedicated),
        ("kraft-4.4", Control::Dedicated),
        ("kraft-4.4", Control::Combined),
        ("kraft-3.9", Control::Dedicated),
        ("zk-3.9", Control::ZooKeeper),
    ]);
    let replicas = || subsequence(&BROKERS[..], 2..=3).prop_shuffle();
    (clusters, [replicas(), replicas()], 1..=2_i64, events, any::<bool>()).prop_map(
        |((preset, control), replicas, min_isr, events, has_logs)| Incident {
            preset,
            control,
            replicas,
            min_isr,
            events,
            has_logs,
        },
    )
}

/// A simulated cluster with the shell of its operator.
#[derive(Clone)]
pub struct Site {
    shell: Shell,
    terminal: Terminal,
    control: Control,
    replicas: [Vec<u32>; 2],
    acknowledged: [BTreeSet<RecordId>; 2],
    has_damaged_epoch: bool,
}

impl Site {
    /// Returns the cluster at the end of an incident, with a quorum, so that the tools give a table.
    pub fn of(incident: &Incident) -> Self {
        let mut site = Self::as_left(incident);
        site.ensure_quorum();
        site
    }

    fn ensure_quorum(&mut self) {
        if !self.has_controller() {
            self.start(2);
        }
    }

    /// Returns the cluster at the end of an incident.
    pub fn as_left(incident: &Incident) -> Self {
        let control = match incident.control {
            Control::Dedicated => schema::Control::kraft([100]),
            Control::Combined => schema::Control::KraftCombined {
                nodes: [2, 3, 4].map(BrokerId).into(),
            },
            Control::ZooKeeper => schema::Control::ZooKeeper {
                ensemble: 1,
                protocol: None,
                session: None,
            },
        };
        let mut scenario = Scenario::new("incident", control, [1, 2, 3, 4]);
        incident.preset.clone_into(&mut scenario.preset);
        let topics = TOPICS.iter().zip(&incident.replicas);
        let topics = topics.map(|(name, replicas)| Topic::new(name, [replicas.clone()]));
        scenario.topics = topics
            .map(|topic| topic.with("min.insync.replicas", incident.min_isr))
            .collect();
        let mut site = Self {
            shell: Shell::new(&scenario, |_| None),
            terminal: Terminal::open(scenario, 0, Pause::No).unwrap(),
            control: incident.control,
            replicas: incident.replicas.clone(),
            acknowledged: Default::default(),
            has_damaged_epoch: incident
                .events
                .iter()
                .any(|event| matches!(event, Event::Damage(_, fault) if FAULTS[*fault].ends_with("epoch"))),
        };
        incident.events.iter().for_each(|event| site.apply(*event));
        site
    }

    pub fn cluster(&self) -> &Cluster<'static> {
        self.terminal.cluster()
    }

    pub fn has_controller(&self) -> bool {
        sim_cluster::state::has_controller(self.cluster().world())
    }

    fn apply(&mut self, event: Event) {
        match event {
            Event::Write(count) => (0..count).for_each(|_| (0..TOPICS.len()).for_each(|topic| self.write(topic))),
            Event::Roll => BROKERS
                .iter()
                .for_each(|id| drop(self.try_line(&format!(".disk roll kafka{id} a-0")))),
            Event::Stop(id, true) => self.change(id, ProcessChange::Stop),
            Event::Stop(id, false) => self.change(id, ProcessChange::Kill),
            Event::Start(id) => self.start(id),
            Event::Copy(id) => drop(self.try_line(&format!(".disk copy kafka{id} all"))),
            Event::Damage(id, _) if self.cluster().runs(BrokerId(id)) => {}
            // A fault is refused if the replica lacks the batch or the file.
            Event::Damage(id, fault) => drop(self.try_line(&FAULTS[fault].replace('N', &id.to_string()))),
        }
    }

    pub fn change(&mut self, id: u32, change: ProcessChange) {
        self.terminal.cluster_mut().change(BrokerId(id), change);
        self.settle();
    }

    /// Starts a broker. A damaged log can end its first start, and the second one recovers that log.
    pub fn start(&mut self, id: u32) {
        for _ in 0..2 {
            if !self.cluster().runs(BrokerId(id)) {
                self.change(id, ProcessChange::Start);
            }
        }
    }

    pub fn start_together(&mut self, ids: &[u32]) {
        for id in ids {
            if !self.cluster().runs(BrokerId(*id)) {
                self.terminal.cluster_mut().change(BrokerId(*id), ProcessChange::Start);
            }
        }
        self.settle();
        ids.iter().for_each(|id| self.start(*id));
    }

    /// Waits for longer than a session. A follower that is stuck at a damaged batch keeps the cluster from settling.
    pub fn settle(&mut self) {
        self.terminal.cluster_mut().wait(Span::from_s(20));
    }

    fn write(&mut self, topic: usize) {
        let Some(leader) = self.leader(topic) else { return };
        let cluster = self.terminal.cluster_mut();
        if let Ok(ProduceResult::At(_, offset)) = cluster.send((TOPICS[topic], 0), "x", Acks::All, 0) {
            let offset = offset.0 as u32;
            let stored =
                log(cluster.world(), leader, Partition(topic as u16)).records(Offset(offset), Offset(offset + 1));
            self.acknowledged[topic].extend(stored.map(|(_, record, _)| record));
        }
    }

    /// Runs command lines. Returns their output, as an error if the shell refuses one or one fails.
    pub fn try_line(&mut self, text: &str) -> Result<String, String> {
        let mut printed = String::new();
        for command in sim_shell::notes::commands(text, false) {
            let output = self.shell.run(&command, &mut self.terminal);
            printed.extend(output.lines.iter().map(|line| format!("{line}\n")));
            if !output.is_understood {
                return Err(format!("{text}\n{printed}"));
            }
        }
        Ok(printed)
    }

    pub fn type_in(&mut self, text: &str) -> String {
        self.try_line(text).unwrap()
    }

    /// Returns the leader of a topic, if it runs.
    pub fn leader(&self, topic: usize) -> Option<BrokerId> {
        let state = controlled(self.cluster().world()).partition(Partition(topic as u16))?;
        state.leader.filter(|id| self.cluster().runs(*id))
    }

    /// Returns the number of acknowledged records that a running broker has intact.
    pub fn intact_records(&self, topic: usize, id: BrokerId) -> usize {
        let files = log(self.cluster().world(), id, Partition(topic as u16)).files();
        // A reader finds no batch behind a zeroed header.
        let reachable = files
            .iter()
            .flat_map(|file| file.entries.iter().take_while(|entry| !entry.ends_a_walk()));
        let intact = reachable.filter(|entry: &&FileEntry| entry.is_counted && entry.damage.is_none());
        let records = intact.flat_map(|entry| entry.batch.records.iter());
        records
            .filter(|record| self.acknowledged[topic].contains(record))
            .count()
    }

    /// Returns the number of records that the answers save in the place of keeping them in the log.
    ///
    /// Only a damaged epoch excuses that: in a last batch, no file need tell it from a later election.
    pub fn excused_records(&self, topic: usize, answers: &str) -> usize {
        if !self.has_damaged_epoch {
            return 0;
        }
        let end = format!(" of {}-0 before", TOPICS[topic]);
        let lists = answers
            .lines()
            .filter_map(|line| Some(line.strip_prefix("  Save ")?.split_once(&end)?.0));
        let mut offsets = BTreeSet::new();
        for range in lists.flat_map(|list| list.split("offset").skip(1)) {
            let bounds: Vec<u64> = range.split([' ', ',']).filter_map(|word| word.parse().ok()).collect();
            offsets.extend(bounds[0]..=bounds[bounds.len() - 1]);
        }
        offsets.len()
    }

    /// Whether the log of the leader ends before that of the acknowledged records.
    pub fn has_dropped_records(&self, topic: usize) -> bool {
        let end = |id| log_end(self.cluster().world(), (id, Partition(topic as u16))).0 as usize;
        self.leader(topic)
            .is_some_and(|id| end(id) < self.acknowledged[topic].len())
    }

    /// Returns the records of the best replica, by starting each on a copy of the cluster in which no other one runs.
    pub fn best_possible(&self, topic: usize) -> usize {
        let records = |id: &u32| {
            let mut copy = self.clone();
            let others = self.replicas[topic].iter().filter(|other| *other != id);
            others.for_each(|other| drop(copy.try_line(&format!(".cut kafka{id} kafka{other}"))));
            copy.start(*id);
            copy.ensure_quorum();
            // A broker gives up if it finds no quorum in time.
            copy.start(*id);
            copy.intact_records(topic, BrokerId(*id))
        };
        self.replicas[topic].iter().map(records).max().unwrap()
    }

    /// Returns the files that an operator would collect.
    pub fn files(&mut self, has_logs: bool) -> Files {
        let mut outputs = vec![
            (
                "topics.txt".to_owned(),
                "kafka-topics --bootstrap-server kafka4:9092 --describe".to_owned(),
            ),
            ("endpoints.txt".to_owned(), "kcat -L -b kafka4:9092".to_owned()),
        ];
        let quorum = "kafka-metadata-quorum --bootstrap-server kafka4:9092 describe --replication".to_owned();
        outputs.extend((self.control == Control::Combined).then(|| ("quorum.txt".to_owned(), quorum)));
        // The follower of a log with a damaged epoch truncates again and again, and logs more than the shell prints.
        let logs = BROKERS.map(|id| {
            (
                format!("broker-{id}/server.log"),
                format!("docker logs --tail 3000 kafka{id}"),
            )
        });
        outputs.extend(logs.into_iter().filter(|_| has_logs));
        let mut files = Files::new();
        for (name, command) in outputs {
            files.insert(name, self.type_in(&command).into());
        }
        for id in BROKERS {
            let own = (0..TOPICS.len()).filter(|topic| self.replicas[*topic].contains(&id));
            let has_zookeeper = self.control == Control::ZooKeeper;
            let directory = disk_files::of(self.terminal.cluster_mut(), BrokerId(id), own, has_zookeeper);
            files.extend(
                directory
                    .into_iter()
                    .map(|(path, bytes)| (format!("broker-{id}/data/{path}"), bytes)),
            );
        }
        files
    }
}
