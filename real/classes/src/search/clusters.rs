//! Draws the further clusters of a search that has no scenario of its own.
//!
//! Each leaves some kinds of faults and commands out, so that its runs combine the others often (Groce et al., "Swarm Testing", 2012).

use scenarios::diagnosis::case::{checking, property_names};
use scenarios::diagnosis::remaining::NO_PROMISED_LOSS;
use sim_core::Stream;
use sim_formats::build::{MIN_ISR, UNCLEAN, names};
use sim_formats::scenario::load::load;
use sim_formats::scenario::schema::Scenario;

use crate::action::Setting;
use crate::setup::Setup;

/// What an operator does to a cluster. The clusters of a search take turns, and can have further subjects.
const SUBJECTS: [fn(&mut Draft<'_>); 6] = [
    outages,
    deleted_topics,
    directories,
    small_files,
    changed_settings,
    reassignments,
];

const FAULTS: [&str; 9] = [
    "expiry: 4",
    "expiry: 4",
    "kill: 2",
    "stop: 2",
    "power: 2",
    "wipe: 1",
    "reset: 2",
    "late: 1",
    "race: 1",
];
/// With these, a few records fill a segment or an index, and are flushed or deleted.
const OF_FILES: [(&str, &[&str]); 7] = [
    ("segment.ms", &["500", "1500"]),
    ("segment.index.bytes", &["24", "36"]),
    ("index.interval.bytes", &["0", "100"]),
    ("retention.ms", &["1000"]),
    ("retention.bytes", &["1", "150"]),
    ("flush.messages", &["2", "3"]),
    ("file.delete.delay.ms", &["0"]),
];
/// With these, a leader refuses or converts the batches that it has accepted so far.
const OF_BATCHES: [(&str, &[&str]); 4] = [
    ("max.message.bytes", &["75", "60"]),
    ("message.timestamp.before.max.ms", &["1000"]),
    ("cleanup.policy", &["\"compact\""]),
    ("compression.type", &["\"gzip\""]),
];
const OF_BROKERS: [(&str, &[&str]); 4] = [
    ("num.replica.fetchers", &["2"]),
    ("num.replica.fetchers", &["1", "2"]),
    ("log.roll.ms", &["500"]),
    ("log.retention.bytes", &["1"]),
];

/// The runs for which a cluster is meant.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Walks {
    /// They try many orders of a few faults, and find races.
    Short,
    /// They try many operations in turn, and find those that do not go together.
    Long,
}

/// The parts of a scenario, in RON.
struct Draft<'d> {
    random: &'d mut Stream,
    brokers: Vec<u32>,
    /// Those of `t-0`, which has the clients.
    replicas: Vec<u32>,
    has_second_topic: bool,
    recreates_topic: bool,
    broker_settings: Vec<String>,
    topic_settings: Vec<String>,
    faults: Vec<&'static str>,
    commands: Vec<String>,
    changes_of_brokers: Vec<Setting>,
}

/// Returns a cluster with the name and the release of a scenario. `turn` chooses its main subject.
pub(crate) fn draw(like: &Scenario, walks: Walks, turn: u64, random: &mut Stream) -> Setup {
    let mut draft = Draft::new(random);
    if walks == Walks::Long {
        draft.faults.extend(["kill: 2", "power: 2", "wipe: 1", "late: 1"]);
    }
    for (number, add) in (0..).zip(SUBJECTS) {
        if number == turn % SUBJECTS.len() as u64 || draft.one_in(if walks == Walks::Long { 3 } else { 12 }) {
            add(&mut draft);
        }
    }
    let text = draft.text(like);
    let loaded =
        load(&like.name, text.as_bytes(), &names()).unwrap_or_else(|problems| panic!("{text} has {problems:?}"));
    let prepare =
        |scenario: &Scenario| Setup::new(scenario, &[]).expect("it has only what real Kafka classes can run with");
    // A run then goes on after a loss that its settings allow.
    let mut properties = property_names(prepare(&loaded.scenario).built());
    properties.retain(|name| *name != "no-committed-loss");
    properties.push(NO_PROMISED_LOSS);
    prepare(&checking(&loaded.scenario, &properties)).with_settings(draft.changes_of_brokers)
}

impl<'d> Draft<'d> {
    fn new(random: &'d mut Stream) -> Self {
        let replicas: Vec<u32> = (1..=if random.below(3) == 0 { 2 } else { 3 }).collect();
        let mut draft = Self {
            topic_settings: vec![format!("{MIN_ISR:?}: {}", random.range(1..=replicas.len() as u64))],
            has_second_topic: random.below(3) == 0,
            random,
            brokers: replicas.clone(),
            replicas,
            recreates_topic: false,
            broker_settings: Vec::new(),
            faults: Vec::new(),
            commands: Vec::new(),
            changes_of_brokers: Vec::new(),
        };
        draft.faults = (0..4).map(|_| draft.pick(&FAULTS)).collect();
        if draft.one_in(4) {
            draft.topic_settings.push(format!("{UNCLEAN:?}: true"));
        }
        if draft.one_in(3) {
            // A follower then gets one batch with each fetch.
            draft.broker_settings.push(r#""replica.fetch.max.bytes": 1"#.to_owned());
        }
        draft
    }

    fn one_in(&mut self, count: u64) -> bool {
        self.random.below(count) == 0
    }

    fn pick<T: Copy>(&mut self, items: &[T]) -> T {
        *self.random.pick(items).expect("it has items")
    }

    /// Adds a command for the topic `t`.
    fn command(&mut self, name: &str, fields: &str) {
        self.commands.push(format!(r#"{name}(topic: "t", {fields})"#));
    }

    /// Returns so many of its brokers, in any order.
    fn some_brokers(&mut self, count: usize) -> Vec<u32> {
        let mut brokers = self.brokers.clone();
        brokers.sort_by_cached_key(|_| self.random.word());
        brokers.truncate(count);
        brokers
    }

    fn text(&mut self, like: &Scenario) -> String {
        let mut assignment = vec![self.replicas.clone()];
        if self.one_in(4) {
            assignment.push(self.some_brokers(self.replicas.len()));
        }
        let mut topics = vec![format!(
            r#"(name: "t", assignment: {assignment:?}, config: {{{}}})"#,
            self.topic_settings.join(", ")
        )];
        if self.recreates_topic {
            self.commands.push(format!("CreateTopic(topic: {})", topics[0]));
        }
        let mut further_client = "";
        if self.has_second_topic {
            topics.push(format!(
                r#"(name: "u", assignment: [{:?}])"#,
                self.some_brokers(self.replicas.len())
            ));
            further_client = r#"Producer(id: "other", topic: "u", acks: All, records: 3, retries: 0)"#;
        }
        self.faults.sort_unstable();
        self.faults.dedup();
        let batch = self.pick(&[1, 2, 3]);
        format!(
            r#"(name: {name:?}, preset: {preset:?}, control: Kraft(controllers: [101]), brokers: {brokers:?},
                settings: {{{settings}}}, topics: [{topics}], faults: ({faults}, admin: [{commands}]),
                clients: [
                    Producer(id: "plain", topic: "t", partition: 0, acks: All, records: 18, retries: 0, batch: {batch}),
                    Producer(id: "idempotent", topic: "t", partition: 0, acks: All, records: 6, retries: 2, idempotent: true),
                    Consumer(id: "reader", topic: "t"), Consumer(id: "monitor", topic: "t", wants: EndOffset), {further_client}
                ])"#,
            name = like.name,
            preset = like.preset,
            brokers = self.brokers,
            settings = self.broker_settings.join(", "),
            topics = topics.join(", "),
            faults = self.faults.join(", "),
            commands = self.commands.join(", "),
        )
    }
}

fn outages(draft: &mut Draft<'_>) {
    draft.faults.extend(["stop: 2", "power: 2"]);
    if draft.one_in(3) {
        draft.command("Elect", "kind: Unclean");
    }
}

fn deleted_topics(draft: &mut Draft<'_>) {
    draft.command("DeleteTopic", "");
    draft.recreates_topic = true;
    // A fetcher and its session outlive the topic only if they have another one.
    draft.has_second_topic |= draft.one_in(2);
}

fn directories(draft: &mut Draft<'_>) {
    draft.broker_settings.push(r#""log.dirs": "/a,/b""#.to_owned());
    for directory in [2, 2, 1] {
        draft.command("MoveToDirectory", &format!("directory: {directory}"));
    }
}

fn small_files(draft: &mut Draft<'_>) {
    for (name, values) in OF_FILES {
        if !draft.one_in(3) {
            let value = draft.pick(values);
            draft.topic_settings.push(format!("{name:?}: {value}"));
        }
    }
    let below = draft.random.range(1..=3);
    draft.command("DeleteRecords", &format!("below: {below}"));
    draft.command("DeleteRecords", "");
}

fn changed_settings(draft: &mut Draft<'_>) {
    let of_controller: [(&str, &[&str]); 2] = [(MIN_ISR, &["1", "2"]), (UNCLEAN, &["true"])];
    for _ in 0..2 {
        for (name, values) in [
            draft.pick(&OF_FILES),
            draft.pick(&OF_BATCHES),
            draft.pick(&of_controller),
        ] {
            let value = draft.pick(values);
            draft.command("AlterConfig", &format!("key: {name:?}, value: {value}"));
        }
        let (name, values) = draft.pick(&OF_BROKERS);
        let setting = Setting::of_brokers(name, draft.pick(values));
        draft.changes_of_brokers.push(setting);
    }
}

fn reassignments(draft: &mut Draft<'_>) {
    draft.brokers.push(draft.brokers.len() as u32 + 1);
    for _ in 0..3 {
        let count = draft.random.range(2..=draft.brokers.len() as u64);
        let target = draft.some_brokers(count as usize);
        draft.command("Reassign", &format!("to: {{0: {target:?}}}"));
    }
    draft.command("CancelReassignment", "partition: 0");
}
