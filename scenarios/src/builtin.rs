//! The scenarios and recordings that are embedded in the program, and the rule sets of the tour.

use sim_formats::build::names;
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::load::load;
use sim_formats::scenario::schema::{Expectation, NEWEST_PRESET, Scenario};

/// An embedded scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Builtin {
    /// Folder below `scenarios/`: `labs/07-one-broker-down-and-back`.
    pub folder: &'static str,
    /// Content of `scenario.ron`.
    pub text: &'static str,
}

/// The name and the text of the scenario that Kafka's own classes run by default.
pub const FOR_KAFKA_CLASSES: (&str, &str) = ("kafka-classes", include_str!("../worlds/kafka-classes.ron"));

macro_rules! builtins {
    ($($folder:literal,)*) => {
        /// All embedded scenarios, ordered by folder.
        pub const ALL: &[Builtin] =
            &[$(Builtin { folder: $folder, text: include_str!(concat!("../", $folder, "/scenario.ron")) },)*];
    };
}

builtins! {
    "labs/01-make-a-topic/01-alone",
    "labs/01-make-a-topic/01-placed",
    "labs/01-make-a-topic/01-shop",
    "labs/02-reading-does-not-remove",
    "labs/03-keys-choose-partitions",
    "labs/04-kill-the-leader/04-kill-the-leader",
    "labs/05-lag",
    "labs/06-windows-of-burrow/06-lagging",
    "labs/07-one-broker-down-and-back",
    "labs/07-one-broker-down-and-back/07-two-in-turn",
    "labs/08-preferred-leaders",
    "labs/09-crash-or-polite-stop/09-crash",
    "labs/09-crash-or-polite-stop/09-polite",
    "labs/10-wipe-and-refill/10-wipe-and-refill",
    "labs/11-when-a-wipe-hurts/11-known-voter",
    "labs/11-when-a-wipe-hurts/11-late-admission",
    "labs/11-when-a-wipe-hurts/11-wiped-voter",
    "labs/11-when-a-wipe-hurts/11-wiped-while-alone",
    "labs/12-replication-without-acks/12-fetches",
    "labs/13-acks-and-min-isr/13-controller-behind-the-cut",
    "labs/13-acks-and-min-isr/13-critical-data",
    "labs/13-acks-and-min-isr/13-cut-off-leader",
    "labs/13-acks-and-min-isr/13-slow-follower",
    "labs/14-two-crashes/14-two-crashes",
    "labs/15-power-loss/15-power-loss",
    "labs/16-two-elections/16-two-elections",
    "labs/17-zombie/17-stale-reader",
    "labs/17-zombie/17-zombie",
    "labs/18-retries-and-duplicates/18-idempotent",
    "labs/18-retries-and-duplicates/18-plain",
    "labs/19-everybody-is-down/19-b-alone",
    "labs/19-everybody-is-down/19-last-one-first",
    "labs/19-everybody-is-down/19-role-or-isr",
    "labs/20-unclean-election/20-a-first",
    "labs/20-unclean-election/20-b-first",
    "labs/20-unclean-election/20-c-first",
    "labs/21-the-last-replica/21-careful",
    "labs/21-the-last-replica/21-power",
    "labs/22-one-controller/22-no-majority",
    "labs/22-one-controller/22-orders-without-epochs",
    "labs/22-one-controller/22-two-controllers",
    "labs/23-two-control-planes/23-combined",
    "labs/23-two-control-planes/23-one-link-cut",
    "labs/23-two-control-planes/23-separate",
    "labs/23-two-control-planes/23-zookeeper",
    "labs/24-growing-and-moving/24-another-order",
    "labs/24-growing-and-moving/24-growing-and-moving",
    "labs/25-segments",
    "labs/26-retention",
    "labs/27-compaction",
    "labs/28-offset-surgery",
    "labs/29-members-come-and-go/29-members",
    "labs/29-members-come-and-go/29-range",
    "labs/29-members-come-and-go/29-round-robin",
    "labs/29-members-come-and-go/29-without-delay",
    "labs/30-one-copy-of-the-offsets/30-one-copy",
    "labs/30-one-copy-of-the-offsets/30-three-copies",
    "labs/32-finish-the-upgrade",
    "labs/33-from-zookeeper-to-kraft/33-migration",
    "labs/33-from-zookeeper-to-kraft/33-rollback",
    "lessons/a-leader-dies",
    "lessons/controller-dies-kraft",
    "lessons/controller-dies-zk",
    "lessons/leader-alone",
    "lessons/leaving-zookeeper",
    "lessons/no-way-back",
    "lessons/one-write",
    "lessons/the-isr",
    "lessons/the-last-replica",
    "lessons/the-only-copy",
    "lessons/two-unclean-shutdowns",
    "lessons/uncopied-write",
    "properties/acks-respect-min-isr",
    "properties/end-offset-monotone",
    "properties/isr-complete",
    "properties/isr-recovers",
    "properties/leader-complete",
    "properties/leader-in-isr",
    "properties/leader-returns",
    "properties/log-agreement",
    "properties/no-committed-loss",
    "properties/one-leader-per-epoch",
    "properties/quorum-superset",
    "properties/reads-below-hw",
    "properties/reads-stable",
    "properties/reassignment-completes",
    "properties/write-answered",
    "tour",
}

macro_rules! examples {
    ($($path:literal,)*) => {
        /// The embedded scenarios that the manual searches. Each is a file, and its `folder` is its path without `.ron`.
        pub const EXAMPLES: &[Builtin] = &[$(Builtin { folder: $path, text: include_str!(concat!("../", $path, ".ron")) },)*];
    };
}

examples! {
    "mechanisms/rollback",
    "mechanisms/tiered",
    "worlds/disk-faults",
    "worlds/reordering",
    "worlds/smallest",
    "worlds/two-kills",
}

impl Builtin {
    /// Parses the scenario.
    pub fn scenario(&self) -> Scenario {
        match load(&self.file(), self.text.as_bytes(), &names()) {
            Ok(loaded) => loaded.scenario,
            Err(problems) => panic!("a scenario that ships with the program is not valid: {}", problems[0]),
        }
    }

    /// Returns the path of the file in the repository.
    pub fn file(&self) -> String {
        if EXAMPLES.contains(self) {
            format!("scenarios/{}.ron", self.folder)
        } else {
            format!("scenarios/{}/scenario.ron", self.folder)
        }
    }

    /// Returns the last part of the folder: `07-one-broker-down-and-back`.
    pub fn name(&self) -> &'static str {
        self.folder.rsplit('/').next().unwrap_or(self.folder)
    }
}

/// The text of a finding in one language.
#[derive(Debug)]
pub struct Account {
    pub title: &'static str,
    pub summary: &'static str,
    /// The cluster in which the steps happen.
    pub setup: Option<&'static str>,
    /// The headline of each step, which may be empty, and its sentences.
    pub steps: &'static [(&'static str, &'static str)],
    /// What an operator can do today.
    pub advice: Option<&'static str>,
}

/// An embedded folder of the catalogue of bugs.
pub(crate) struct BugFolder {
    pub(crate) name: &'static str,
    /// The text of `bug.ron`.
    pub(crate) record: &'static str,
    pub(crate) opening: &'static str,
    /// The text of a finding in English, and perhaps in Korean.
    pub(crate) accounts: &'static [Account],
    /// The texts of `story.steps` and `story.trace.ron`.
    pub(crate) story: Option<(&'static str, &'static str)>,
    pub(crate) scenario: Option<Builtin>,
    /// The scenario that plays the numbered steps of a ranked finding.
    pub(crate) pictures: Option<&'static str>,
    pub(crate) regression: Option<&'static str>,
    /// The name and the text of a trace in which the only fix that was tried causes another violation.
    pub(crate) withdrawn_fix: Option<(&'static str, &'static str)>,
    /// Further traces, which reach the bug with other faults.
    pub(crate) variants: &'static [&'static str],
}

/// All embedded folders, ordered by name. The build script lists them.
pub(crate) static FOLDERS: &[BugFolder] = include!(concat!(env!("OUT_DIR"), "/bugs.rs"));

/// Returns the name and the text of each embedded regression trace.
pub fn traces() -> impl Iterator<Item = (&'static str, &'static str)> {
    let regressions = FOLDERS
        .iter()
        .filter_map(|folder| Some((folder.name, folder.regression?)));
    regressions.chain(FOLDERS.iter().filter_map(|folder| folder.withdrawn_fix))
}

/// Returns the embedded scenario with a name.
pub fn scenario(name: &str) -> Option<Scenario> {
    find(name).map(Builtin::scenario)
}

/// The earlier and the current name of each bug that was renamed. Stored commands and traces have the earlier one.
pub const RENAMED: [(&str, &str); 1] = [("cleared-elr", "min-isr")];

/// Returns the current name for the earlier name or folder of a bug, and any other name unchanged.
pub(crate) fn current_name(name: &str) -> &str {
    let bug = name.strip_prefix("bugs/").unwrap_or(name);
    let renamed = RENAMED.iter().find(|(earlier, _)| *earlier == bug);
    renamed.map_or(name, |(_, current)| current)
}

/// Returns the scenario with this name or folder. Includes those of the catalogue of bugs.
pub fn find(name: &str) -> Option<&'static Builtin> {
    let name = current_name(name);
    ALL.iter()
        .chain(FOLDERS.iter().filter_map(|folder| folder.scenario.as_ref()))
        .chain(EXAMPLES)
        .find(|builtin| builtin.folder == name || builtin.name() == name)
}

/// An embedded recording of a real cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Recorded {
    /// Name of its file without the extension: `elr-kraft-4.3`.
    pub name: &'static str,
    /// Content of the file.
    pub text: &'static str,
}

/// All embedded recordings, ordered by name.
pub const RECORDINGS: &[Recorded] = include!(concat!(env!("OUT_DIR"), "/recordings.rs"));

impl Recorded {
    /// Returns the release and the nodes of the cluster, from the head of the recording.
    pub fn about(&self) -> &'static str {
        let line = self.text.lines().nth(1).unwrap_or_default();
        line.trim_start_matches('#').trim()
    }
}

/// Returns [`RECORDINGS`]. Each other use of that constant can add a copy of all texts to the program.
pub fn recordings() -> &'static [Recorded] {
    RECORDINGS
}

/// Returns the recording with this name.
pub fn recording(name: &str) -> Option<&'static Recorded> {
    recordings().iter().find(|recording| recording.name == name)
}

/// One set of rules in the tour.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleSet {
    /// Name of the preset, or of the setting that differs from the preset.
    pub name: &'static str,
    /// The tour under these rules, with its expectation.
    pub scenario: Scenario,
}

/// Returns the rule sets of the tour, in the order in which they are shown.
pub fn tour() -> [RuleSet; 3] {
    let tour = find("tour").expect("the tour ships with the program").scenario();
    let with = |preset: &str, expect: Expectation| Scenario {
        preset: preset.to_owned(),
        expect,
        ..tour.clone()
    };
    let loss = || Expectation::Violates("no-committed-loss".to_owned());
    let mut unclean = with(NEWEST_PRESET, loss());
    for topic in &mut unclean.topics {
        topic
            .config
            .insert("unclean.leader.election.enable".to_owned(), ConfigValue::Bool(true));
    }
    [
        RuleSet {
            name: "hw-truncation",
            scenario: with("hw-truncation", loss()),
        },
        RuleSet {
            name: NEWEST_PRESET,
            scenario: with(NEWEST_PRESET, Expectation::Holds),
        },
        RuleSet {
            name: "unclean-enabled",
            scenario: unclean,
        },
    ]
}

#[cfg(test)]
mod tests {
    use sim_formats::build::build;
    use sim_formats::recording::Recording;

    use super::{ALL, RECORDINGS, find, recording, tour};

    #[test]
    fn every_scenario_that_ships_can_be_simulated_and_is_named_after_its_folder() {
        for builtin in ALL {
            let scenario = builtin.scenario();
            assert_eq!(scenario.name, builtin.name());
            assert_eq!(find(&scenario.name), Some(builtin));
            assert!(build(&scenario, None).is_ok(), "{}", builtin.folder);
        }
        assert!(ALL.is_sorted_by_key(|builtin| builtin.folder));
    }

    #[test]
    fn every_embedded_recording_can_be_parsed_and_describes_its_cluster() {
        for recorded in RECORDINGS {
            assert!(Recording::parse(recorded.text).is_ok(), "{}", recorded.name);
            assert!(recorded.about().starts_with("kafka "), "{}", recorded.name);
        }
        let elr = recording("elr-kraft-4.3").map(|recorded| recorded.about());
        assert_eq!(elr, Some("kafka 4.3.0 · kraft · brokers 1,2,3 · controllers 10"));
    }

    #[test]
    fn the_tour_has_one_sound_rule_set_and_two_that_lose_records() {
        let names: Vec<&str> = tour().iter().map(|rules| rules.name).collect();
        assert_eq!(names, ["hw-truncation", "kraft-4.4", "unclean-enabled"]);
        for rules in tour() {
            assert!(build(&rules.scenario, None).is_ok(), "{}", rules.name);
        }
    }
}
