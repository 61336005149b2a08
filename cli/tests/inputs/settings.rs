//! Gives each setting in each way that `sim` offers, and expects the same run or a refusal that names the setting.

use proptest::prelude::*;
use proptest::sample::select;
use sim_formats::scenario::settings::{Release, SETTINGS, Scope, Setting, Support, Unit, topic_setting};

use super::{config, printed};
use crate::folder::Folder;

/// The line between the commands that give the setting and those whose output is compared.
const MARK: &str = "the-probe-begins";

/// Commands whose output depends on sizes, keys, retention, compaction, the minimum of the ISR, and unclean elections.
const PROBE: &str = "\
.produce t-0 --key k old
sleep 8
.produce t-0 --key k new
.produce t-0 keyless
.produce t-0 --key large LARGE
sleep 8
.produce t-0 --key other last
sleep 8
.consume t-0
docker stop kafka2
.produce t-0 --key k --with delivery.timeout.ms=3000 --with request.timeout.ms=1000 alone
docker kill kafka1
docker start kafka2
sleep 20
kafka-topics --describe --topic t | grep Leader: | cut -f 4,6
";

/// Short periods, so that retention and compaction happen during the probe.
const PERIODS: [(&str, &str); 3] = [
    ("log.initial.task.delay.ms", "1000"),
    ("log.retention.check.interval.ms", "1000"),
    ("log.cleaner.backoff.ms", "1000"),
];

/// The place where a setting is given.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Way {
    /// `config` in a scenario, or `--config` of the command that creates the topic.
    WithTopic,
    /// `settings` in a scenario.
    File,
    Set,
    /// `--set` with the name that the setting has on brokers.
    SetOnBrokers,
    AlterTopic,
    /// `kafka-configs --entity-type brokers --entity-default`
    AlterBrokers,
}

const WAYS: [Way; 6] = [
    Way::WithTopic,
    Way::File,
    Way::Set,
    Way::SetOnBrokers,
    Way::AlterTopic,
    Way::AlterBrokers,
];

/// The place where the topic is created.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Origin {
    Declared,
    Script,
    Command,
}

const ORIGINS: [Origin; 3] = [Origin::Declared, Origin::Script, Origin::Command];

/// A setting with its value, in a cluster with this preset.
#[derive(Clone, Copy, Debug)]
struct Case {
    preset: &'static str,
    name: &'static str,
    value: &'static str,
}

impl Case {
    fn broker_name(self) -> &'static str {
        let default = topic_setting(self.name).and_then(|setting| setting.broker_name);
        default.unwrap_or(self.name)
    }

    fn scenario(self, way: Way, origin: Origin) -> String {
        let entry = |(name, value): (&str, &str)| format!("{name:?}: {value:?}");
        let own = (way == Way::WithTopic).then(|| entry((self.name, self.value)));
        let own = own.unwrap_or_default();
        let topic = format!(r#"(name: "t", assignment: [[1, 2]], config: {{{own}}})"#);
        let topic = match origin {
            Origin::Declared => format!("topics: [{topic}]"),
            Origin::Script => format!("script: [CreateTopic(topic: {topic})]"),
            Origin::Command => String::new(),
        };
        let periods = PERIODS.into_iter().filter(|(name, _)| *name != self.name);
        let given = (way == Way::File).then_some((self.broker_name(), self.value));
        // With these, the probe shows whether the cleaner runs.
        let compaction = [("cleanup.policy", "compact"), ("segment.ms", "1000")];
        let compaction = compaction
            .into_iter()
            .filter(|_| self.name.contains("clean") && self.name != "cleanup.policy");
        let settings: Vec<String> = periods.chain(given).chain(compaction).map(entry).collect();
        let control = if self.preset.starts_with("zk") {
            "ZooKeeper(ensemble: 1)"
        } else {
            "Kraft(controllers: [101])"
        };
        format!(
            r#"(name: "ways", preset: "{}", control: {control}, brokers: [1, 2, 3], settings: {{{}}}, {topic})"#,
            self.preset,
            settings.join(", ")
        )
    }

    /// Returns the commands that create the topic and give the setting.
    fn commands(self, way: Way, origin: Origin) -> String {
        let Self { name, value, .. } = self;
        let create = "kafka-topics --create --topic t --replica-assignment 1:2";
        let create = match (origin, way) {
            (Origin::Command, Way::WithTopic) => format!("{create} --config '{name}={value}'"),
            (Origin::Command, _) => create.to_owned(),
            (Origin::Declared | Origin::Script, _) => "kafka-topics --describe --topic t > /dev/null".to_owned(),
        };
        let value = if value.contains(',') {
            format!("[{value}]")
        } else {
            value.to_owned()
        };
        let alter = |entity: &str, name: &str| format!("kafka-configs --alter {entity} --add-config '{name}={value}'");
        let alter = match way {
            Way::AlterTopic => alter("--topic t", name),
            Way::AlterBrokers => alter("--entity-type brokers --entity-default", self.broker_name()),
            Way::WithTopic | Way::File | Way::Set | Way::SetOnBrokers => "true".to_owned(),
        };
        // Only the events show why the cluster has refused the topic of a script.
        format!("{create} && {alter} && echo {MARK} || {{ .events; exit 1; }}\n")
    }

    /// Returns the output of the probe. Returns `None` if the setting is refused by name, or named as not modelled.
    fn result(self, way: Way, origin: Origin) -> Option<Vec<String>> {
        let folder = Folder::new();
        folder.write("ways.ron", self.scenario(way, origin));
        let effective = match topic_setting(self.name) {
            Some(_) => format!(
                "kafka-configs --describe --all --topic t | grep -o '^  {}=[^ ]*'\n",
                self.name
            ),
            None => String::new(),
        };
        folder.write(
            "notes.sh",
            self.commands(way, origin) + &effective + &PROBE.replace("LARGE", &"x".repeat(300)),
        );
        let flag = match way {
            Way::Set => format!("--set {}={}", self.name, self.value),
            Way::SetOnBrokers => format!("--set {}={}", self.broker_name(), self.value),
            Way::WithTopic | Way::File | Way::AlterTopic | Way::AlterBrokers => String::new(),
        };
        let ran = folder.line(&format!("run notes.sh --from ways.ron {flag}"));
        let lines = printed(&ran.stdout);
        let names_it = |text: &str| text.contains(self.name) || text.contains(self.broker_name());
        let Some(mark) = lines.iter().position(|line| *line == MARK) else {
            assert!(names_it(&ran.stderr) || names_it(&lines.concat()), "{self:?}: {ran:?}");
            return None;
        };
        let mut remarks = ran.stdout.lines().chain(ran.stderr.lines());
        let is_gap = remarks.any(|line| line.contains("Not modelled") && names_it(line));
        (!is_gap).then(|| lines[mark..].iter().map(|line| (*line).to_owned()).collect())
    }

    /// Returns the way with which all others are compared.
    fn usual_way(self) -> Way {
        match topic_setting(self.name) {
            Some(_) => Way::WithTopic,
            None => Way::File,
        }
    }
}

/// Returns values that differ from the default, and that the probe notices if it notices the setting at all.
fn values(setting: &Setting) -> Vec<&'static str> {
    match setting.unit {
        Unit::Millis(_) => vec!["3000", "600000"],
        Unit::Seconds(_) | Unit::Minutes(_) | Unit::Hours(_) | Unit::Count(_) | Unit::Percent => vec!["1", "2"],
        Unit::Bytes(_) => vec!["200", "2000000"],
        Unit::Flag => vec!["true", "false"],
        Unit::Ratio => vec!["0.01", "0.99"],
        Unit::Word(words) => words.to_vec(),
        Unit::Text if setting.scope == Scope::Topic => vec!["*"],
        Unit::Text => Vec::new(),
    }
}

/// Returns each modelled setting of a scope with each of its values, under presets with and without ELR and ZooKeeper.
fn cases(scope: Scope) -> Vec<Case> {
    let mut cases = Vec::new();
    for preset in ["kraft-4.4", "kraft-3.9", "zk-3.9"] {
        let exists = |setting: &&Setting| setting.default_in(Release::of_preset(preset)).is_some();
        let is_modelled = |setting: &&Setting| setting.scope == scope && setting.support == Support::Modelled;
        for setting in SETTINGS.iter().filter(exists).filter(is_modelled) {
            let name = setting.name;
            cases.extend(values(setting).into_iter().map(|value| Case { preset, name, value }));
        }
    }
    cases
}

fn check(case: Case, way: Way, origin: Origin) {
    let usual = case.result(case.usual_way(), Origin::Declared);
    if let (Some(usual), Some(other)) = (usual, case.result(way, origin)) {
        assert_eq!(usual, other, "{case:?} as {way:?} for {origin:?}");
    }
}

/// With ELR, the cluster has a dynamic default from its start, which comes before the files of the brokers.
#[test]
fn the_minimum_of_the_isr_is_the_same_in_each_way() {
    let case = Case {
        preset: "kraft-4.4",
        name: "min.insync.replicas",
        value: "2",
    };
    let usual = case.result(Way::WithTopic, Origin::Declared).expect("it is modelled");
    assert_ne!(
        Some(&usual),
        Case { value: "1", ..case }
            .result(Way::WithTopic, Origin::Declared)
            .as_ref()
    );
    for way in WAYS {
        for origin in ORIGINS {
            assert_eq!(
                case.result(way, origin).as_ref(),
                Some(&usual),
                "{way:?} for {origin:?}"
            );
        }
    }
}

#[test]
fn the_pause_of_the_cleaner_can_be_set_on_one_broker() {
    let folder = Folder::new();
    let has_old_value = |broker: u32| {
        let notes = format!(
            "kafka-configs --alter --broker {broker} --add-config log.cleaner.backoff.ms=1000
             kafka-topics --create --topic t --replica-assignment 1:2 --config cleanup.policy=compact --config segment.ms=1000
             .produce t-0 --key k old
             .produce t-0 --key k new
             sleep 2
             .produce t-0 --key other last
             sleep 3
             echo {MARK}
             .consume t-0"
        );
        folder.write("notes.sh", notes);
        let ran = folder.line("run notes.sh");
        ran.stdout.rsplit_once(MARK).unwrap().1.contains("old")
    };
    assert_eq!([1, 2].map(has_old_value), [false, true]);
}

#[test]
fn set_reaches_the_topics_of_coordinators_in_a_play() {
    let folder = Folder::new();
    let scenario = r#"(name: "group", control: Kraft(controllers: [101]), brokers: [1, 2, 3],
        topics: [(name: "t", assignment: [[1, 2, 3]])], settings: {"offsets.topic.num.partitions": 1},
        script: [Consume(consumer: "c", group: "g", topics: ["t"]), Wait("10s"),
            Run(command: "kafka-topics --describe --topic __consumer_offsets")])"#;
    folder.write("group.ron", scenario);
    for (flag, has_it) in [("", false), ("--set min.insync.replicas=3", true)] {
        let ran = folder.line(&format!("run group.ron {flag}"));
        let row = ran.stdout.lines().find(|line| line.contains("PartitionCount"));
        assert_eq!(row.unwrap().contains("min.insync.replicas=3"), has_it, "{}", ran.stdout);
    }
}

proptest! {
    #![proptest_config(config(16))]

    #[test]
    fn a_topic_setting_gives_the_same_run_in_each_way_or_is_refused(
        case in select(cases(Scope::Topic)),
        way in select(&WAYS[..]),
        origin in select(&ORIGINS[..]),
    ) {
        check(case, way, origin);
    }

    #[test]
    fn a_broker_setting_gives_the_same_run_in_each_way_or_is_refused(
        case in select(cases(Scope::Node)),
        way in select(&[Way::File, Way::Set, Way::AlterBrokers][..]),
        origin in select(&ORIGINS[..]),
    ) {
        check(case, way, origin);
    }
}
