//! Clusters in which the controller has much to decide: random ones with many faults and commands of operators, and small ones.

use sim_core::{Purpose, Stream};
use sim_formats::build::names;
use sim_formats::scenario::load::load;
use sim_formats::scenario::schema::Scenario;

const FAULTS: &str = "kill: 5, power: 2, wipe: 1, stop: 3, pause: 1, reset: 1, cut: 2, late: 1, expiry: 8";
/// Each fault that Kafka's brokers can run with. The sampler of a run leaves some of them out.
const BROKER_FAULTS: &str =
    "kill: 2, power: 2, power_all: 1, wipe: 1, stop: 2, pause: 1, reset: 2, cut: 1, cut_one_way: 1, late: 2, expiry: 4";
/// The brokers and the faults of each small cluster.
const SMALL: [(u64, &str); 6] = [
    (2, "expiry: 2"),
    (2, "kill: 1, expiry: 1"),
    (2, "wipe: 1"),
    (2, "stop: 1"),
    (
        2,
        r#"expiry: 1, admin: [Reassign(topic: "t", to: {0: [2]}), AlterConfig(topic: "t", key: "min.insync.replicas", value: 1)]"#,
    ),
    (
        3,
        r#"admin: [Reassign(topic: "t", to: {0: [2, 3]}), CancelReassignment(topic: "t", partition: 0)]"#,
    ),
];

/// Returns the cluster of a seed, under the rules of a preset with KRaft.
pub fn world(seed: u64, preset: &str) -> Scenario {
    let mut stream = Stream::new(seed, Purpose::Workload);
    let brokers: Vec<u64> = (1..=stream.range(2..=4)).collect();
    let mut draw = Generator { stream, brokers };
    let (copies, partitions) = (draw.copies(), draw.stream.range(1..=2));
    let topic = draw.topic(copies, partitions);
    let mut commands: Vec<String> = (0..draw.stream.range(2..=6))
        .map(|_| draw.command(partitions))
        .collect();
    match draw.stream.below(6) {
        0 => commands.push(format!("DeleteTopic(topic: \"t\"), CreateTopic(topic: {topic})")),
        1 => commands.push(format!(
            "AddPartitions(topic: \"t\", partitions: {}, assignment: [{:?}])",
            partitions + 1,
            draw.replicas(copies)
        )),
        _ => {}
    }
    let faults = format!("{FAULTS}, admin: [{}]", commands.join(", "));
    let client = r#"Producer(id: "c1", topic: "t", acks: All, records: 1, retries: 0)"#;
    cluster(preset, &draw.brokers, (&topic, client), &faults)
}

/// Returns a cluster in which the brokers have much to do, under the rules of a preset with KRaft. It has one or two partitions.
pub fn with_records(seed: u64, preset: &str) -> Scenario {
    let mut stream = Stream::new(seed, Purpose::Workload);
    let brokers: Vec<u64> = (1..=stream.range(3..=4)).collect();
    let mut draw = Generator { stream, brokers };
    let (copies, partitions) = (
        draw.stream.range(2..=3).max(draw.stream.range(2..=3)),
        draw.stream.range(1..=2),
    );
    let topic = draw.topic(copies, partitions);
    let mut commands: Vec<String> = (0..draw.stream.range(1..=4))
        .map(|_| draw.command(partitions))
        .collect();
    if draw.stream.below(3) == 0 {
        let partition = draw.stream.below(partitions);
        commands.push(format!("DeleteRecords(topic: \"t\", partition: {partition})"));
    }
    let batch = draw.stream.range(1..=2);
    let mut clients: Vec<String> = (0..2)
        .map(|index| draw.producer(index, index % partitions, batch))
        .collect();
    if draw.stream.below(4) == 0 {
        clients.push(r#"Consumer(id: "reader", topic: "t")"#.to_owned());
    }
    let faults = format!("{BROKER_FAULTS}, admin: [{}]", commands.join(", "));
    cluster(preset, &draw.brokers, (&topic, &clients.join(", ")), &faults)
}

/// Returns clusters with one partition whose states can all be visited.
pub fn small(preset: &str) -> Vec<Scenario> {
    let topic = r#"(name: "t", assignment: [[1, 2]], config: {"min.insync.replicas": 2})"#;
    let world = |(brokers, faults)| cluster(preset, &Vec::from_iter(1..=brokers), (topic, ""), faults);
    SMALL.map(world).into()
}

fn cluster(preset: &str, brokers: &[u64], (topic, client): (&str, &str), faults: &str) -> Scenario {
    let text = format!(
        "(name: \"control-plane\", preset: {preset:?}, control: Kraft(controllers: [101]), brokers: {brokers:?},
          topics: [{topic}], clients: [{client}], faults: ({faults}))"
    );
    match load("a cluster", text.as_bytes(), &names()) {
        Ok(loaded) => loaded.scenario,
        Err(problems) => panic!("a cluster is not valid: {problems:?}\n{text}"),
    }
}

struct Generator {
    stream: Stream,
    brokers: Vec<u64>,
}

impl Generator {
    fn copies(&mut self) -> u64 {
        self.stream
            .range(1..=self.brokers.len() as u64)
            .max(self.stream.range(1..=2))
            .min(3)
    }

    fn replicas(&mut self, copies: u64) -> Vec<u64> {
        let mut left = self.brokers.clone();
        let mut take = |_| left.remove(self.stream.below(left.len() as u64) as usize);
        (0..copies).map(&mut take).collect()
    }

    fn topic(&mut self, copies: u64, partitions: u64) -> String {
        let rows: Vec<Vec<u64>> = (0..partitions).map(|_| self.replicas(copies)).collect();
        let (min_isr, unclean) = (self.stream.range(1..=copies), self.stream.below(4) == 0);
        format!(
            "(name: \"t\", assignment: {rows:?}, config: {{\"min.insync.replicas\": {min_isr}, \"unclean.leader.election.enable\": {unclean}}})"
        )
    }

    fn producer(&mut self, index: u64, partition: u64, batch: u64) -> String {
        let acks = *self
            .stream
            .pick(&["All", "All", "All", "One", "None"])
            .expect("it has items");
        let is_idempotent = acks == "All" && self.stream.below(3) == 0;
        let (records, retries) = (
            batch * self.stream.range(2..=8),
            self.stream.range(u64::from(is_idempotent)..=2),
        );
        format!(
            "Producer(id: \"c{index}\", topic: \"t\", partition: {partition}, acks: {acks}, records: {records}, batch: {batch}, \
             retries: {retries}, idempotent: {is_idempotent})"
        )
    }

    fn command(&mut self, partitions: u64) -> String {
        let partition = self.stream.below(partitions);
        let alter = |key: &str, value: String| format!("AlterConfig(topic: \"t\", key: {key:?}, value: {value})");
        match self.stream.below(8) {
            0 => format!("Elect(topic: \"t\", partition: {partition}, kind: Preferred)"),
            1 => format!("Elect(topic: \"t\", partition: {partition}, kind: Unclean)"),
            2 => alter("min.insync.replicas", self.stream.range(1..=3).to_string()),
            3 => alter("unclean.leader.election.enable", (self.stream.below(3) > 0).to_string()),
            4 => format!("CancelReassignment(topic: \"t\", partition: {partition})"),
            _ => {
                let copies = self.copies();
                format!(
                    "Reassign(topic: \"t\", to: {{{partition}: {:?}}})",
                    self.replicas(copies)
                )
            }
        }
    }
}
