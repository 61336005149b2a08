//! The bugs that the newest releases still have, ranked. `findings/NAME.md` has the text of each, and `findings.ron` its evidence.

use std::sync::LazyLock;

use models::rules::defects::Defect;
use models::rules::{ControlPlane, FeatureRelease, RulesInForce};
use serde::Deserialize;
use sim_diagnosis::known;
use sim_formats::preset::releases_of;

use crate::bugs::embedded_card;

static FINDINGS: LazyLock<Vec<Finding>> = LazyLock::new(|| {
    let mut all: Vec<Finding> = ron::from_str(include_str!("../findings.ron")).expect("a test reads the same file");
    all.sort_by_key(|finding| (finding.rank.unwrap_or(usize::MAX), finding.harm, finding.needs));
    all
});

static SOURCES: &[Source] = include!(concat!(env!("OUT_DIR"), "/accounts.rs"));

/// The embedded part of the files of a finding.
struct Source {
    name: &'static str,
    /// In English, and perhaps in Korean.
    accounts: &'static [Account],
    script: Option<&'static str>,
}

/// The text of a finding in one language.
#[doc(hidden)]
#[derive(Debug)]
#[non_exhaustive]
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

/// Whether a finding counts as ours, or why it does not.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Standing {
    Ours,
    ReportedByOthers,
    Intended,
    Withdrawn,
}

/// The conditions and the evidence of a finding in another language.
#[doc(hidden)]
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Translation {
    pub conditions: String,
    pub seen: String,
}

/// The major and the minor number of a release.
type Version = (u32, u32);

/// What is known about a finding beyond its title, its page and its fix in the model.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Finding {
    pub name: String,
    /// Its place among those that matter most.
    pub rank: Option<usize>,
    pub harm: Harm,
    pub needs: Needs,
    #[serde(default)]
    releases: Affected,
    pub conditions: String,
    /// How often and how it was seen on real Kafka, or else where it was seen.
    pub seen: String,
    #[doc(hidden)]
    pub servers: OnServers,
    #[doc(hidden)]
    pub korean: Option<Translation>,
    pub found_by: String,
    /// Where a fix was tried.
    pub fix: Option<String>,
    /// A ticket or a KIP whose text describes the same bug, or a remark on a related one. Only the former begins with its number.
    pub ticket: Option<String>,
    pub unlisted: Option<Unlisted>,
}

/// The trace in which `forgotten-proposal` loses a record in a reassignment without a fault. The web UI draws it.
#[doc(hidden)]
pub const PLAIN_MOVE_TRACE: &str = include_str!("../variants/plain-move.trace.ron");

/// The result of a finding on whole Kafka servers. The part `findings` of `.ci/nightly` repeats each run.
#[doc(hidden)]
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub enum OnServers {
    /// Its plan or trace in `real/findings` shows it.
    Reproduced { kafka: String, seed: u64, control: Control },
    /// Its plan shows that Kafka behaves correctly.
    Withdrawn { kafka: String, seed: u64 },
    /// Whole servers cannot run it, for this reason.
    OutOfReach(String),
    /// They might run it, but nobody has written the plan, for this reason.
    NotTried(String),
}

/// The place of a finding's control, which is a run without the trigger, and is clean.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub enum Control {
    /// `real/findings/NAME-control.plan.ron`
    OwnPlan,
    /// A step of the finding's plan, whose title begins with `control: `.
    Step,
}

/// The title and the page of a finding that `sim list defects` does not have.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Unlisted {
    pub because: String,
    pub title: String,
    pub page: String,
}

/// What a finding costs, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[non_exhaustive]
pub enum Harm {
    Stored,
    Newest,
    Outage,
    Minor,
}

/// How ordinary its conditions are, the most ordinary first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[non_exhaustive]
pub enum Needs {
    Ordinary,
    Feature,
    Race,
}

/// The releases that have a finding.
#[derive(Clone, Debug, Default, Deserialize)]
enum Affected {
    /// Those whose rules in the model have it.
    #[default]
    ByRules,
    /// The same from this release on, because the model also gives the rule to earlier ones, which lack the feature.
    Since(u32, u32),
    /// This release, and perhaps others, which nobody has checked.
    AtLeast(String),
    /// The same for several releases.
    AtLeastAll(Vec<String>),
    Exactly(Vec<String>),
    WithZooKeeper,
    /// A version of a client, with any broker.
    Client(String),
    /// None, because the finding is a mistake of the model.
    Withdrawn,
}

/// Returns all findings, the most important one first.
pub fn all() -> &'static [Finding] {
    &FINDINGS
}

impl Finding {
    pub fn named(name: &str) -> Option<&'static Self> {
        all().iter().find(|finding| finding.name == name)
    }

    /// Returns its title, and the path of its description in the repository.
    pub fn title_and_page(&self) -> Option<(&str, &str)> {
        let listed = known::all().iter().find(|known| known.name == self.name);
        let listed = listed.map(|known| (&*known.title, &*known.page));
        listed.or_else(|| self.unlisted.as_ref().map(|own| (&*own.title, &*own.page)))
    }

    /// Returns the ticket in Kafka's tracker that is about this very bug.
    pub fn own_ticket(&self) -> Option<&str> {
        let first_word = self.ticket.as_deref()?.split([',', ' ']).next()?;
        first_word.starts_with("KAFKA-").then_some(first_word)
    }

    /// Returns the ticket, the KIP or the pull request in which others have described it.
    #[doc(hidden)]
    pub fn reported_in(&self) -> Option<&str> {
        let first_word = self.ticket.as_deref()?.split([',', ' ']).next();
        self.own_ticket()
            .or(first_word.filter(|word| word.starts_with("KIP-") || word.starts_with("apache/kafka#")))
    }

    #[doc(hidden)]
    pub fn standing(&self) -> Standing {
        let listed = known::all().iter().find(|known| known.name == self.name);
        if matches!(self.releases, Affected::Withdrawn) {
            Standing::Withdrawn
        } else if listed.is_some_and(|known| known.kind != known::KnownKind::Defect) {
            Standing::Intended
        } else if self.reported_in().is_some() {
            Standing::ReportedByOthers
        } else {
            Standing::Ours
        }
    }

    /// Returns the path of its generated page in the repository.
    #[doc(hidden)]
    pub fn page(&self) -> String {
        format!("docs/findings/{}.md", self.name)
    }

    #[doc(hidden)]
    pub fn account(&self) -> &'static Account {
        &self.source().accounts[0]
    }

    #[doc(hidden)]
    pub fn korean_account(&self) -> Option<&'static Account> {
        self.source().accounts.get(1)
    }

    /// Returns the scenario that plays its numbered steps.
    #[doc(hidden)]
    pub fn script(&self) -> Option<&'static str> {
        self.source().script
    }

    fn source(&self) -> &'static Source {
        let source = SOURCES.iter().find(|source| source.name == self.name);
        source.expect("each finding has a file scenarios/findings/NAME.md")
    }

    /// Returns its evidence with a label for each part, as its page in the manual and `sim list` show it.
    #[doc(hidden)]
    pub fn facts(&self) -> Vec<(&'static str, String)> {
        vec![
            ("Status", self.standing().text().to_owned()),
            ("Releases", self.releases_text()),
            ("Conditions", self.conditions.clone()),
            ("Seen", self.seen.clone()),
            ("Real Kafka servers", self.servers_text()),
            ("Found by", self.found_by.clone()),
            ("Fix", self.fix.as_deref().unwrap_or("not tried").to_owned()),
            ("Ticket", self.ticket.as_deref().unwrap_or("none found").to_owned()),
        ]
    }

    /// Returns the command that plays it on whole servers, if they can.
    #[doc(hidden)]
    pub fn servers_command(&self) -> Option<String> {
        match &self.servers {
            OnServers::Reproduced { kafka, seed, .. } | OnServers::Withdrawn { kafka, seed } => {
                Some(replay_command(&self.name, kafka, *seed))
            }
            OnServers::OutOfReach(_) | OnServers::NotTried(_) => None,
        }
    }

    fn servers_text(&self) -> String {
        let name = &self.name;
        match &self.servers {
            OnServers::Reproduced { kafka, seed, control } => {
                let control = match control {
                    Control::OwnPlan => {
                        let command = replay_command(&format!("{name}-control"), kafka, *seed);
                        format!("Its control is clean: `{command}`")
                    }
                    Control::Step => "Its control is a step of that run, and is clean".to_owned(),
                };
                format!("reproduced by `{}`. {control}", replay_command(name, kafka, *seed))
            }
            OnServers::Withdrawn { kafka, seed } => {
                let command = replay_command(name, kafka, *seed);
                format!("withdrawn, because Kafka behaves correctly in `{command}`")
            }
            OnServers::OutOfReach(why) => format!("out of reach, because {why}"),
            OnServers::NotTried(why) => format!("not tried, because {why}"),
        }
    }

    /// Returns the affected releases in words, such as `4.1 to 4.4 with KRaft`.
    pub fn releases_text(&self) -> String {
        match &self.releases {
            Affected::ByRules | Affected::Since(..) => {
                let planes = [(ControlPlane::Kraft, "KRaft"), (ControlPlane::ZooKeeper, "ZooKeeper")];
                let texts = planes.into_iter().filter_map(|(plane, word)| {
                    let ranges = self.ranges(plane);
                    (!ranges.is_empty()).then(|| format!("{} with {word}", ranges.join(" and ")))
                });
                texts.collect::<Vec<String>>().join("; ")
            }
            Affected::AtLeast(preset) => format!("{}; others not checked", number_of(preset)),
            Affected::AtLeastAll(presets) => {
                let numbers = Vec::from_iter(presets.iter().map(|preset| number_of(preset)));
                format!("{}; others not checked", numbers.join(", "))
            }
            Affected::Exactly(presets) => Vec::from_iter(presets.iter().map(|own| number_of(own))).join(" and "),
            Affected::WithZooKeeper => "with ZooKeeper".to_owned(),
            Affected::Client(version) => version.clone(),
            Affected::Withdrawn => "none known".to_owned(),
        }
    }

    /// Returns the presets of the releases that are known to have it.
    pub fn presets(&self) -> Vec<&'static str> {
        // An entry in the catalogue can narrow the releases whose rules have the bug.
        let ranges = embedded_card(&self.name).map(|card| card.releases).unwrap_or_default();
        let has_it = |release: &&FeatureRelease| {
            let name = release.preset.name;
            match &self.releases {
                Affected::ByRules | Affected::Since(..) => {
                    let is_catalogued = ranges.is_empty() || ranges.iter().any(|range| range.contains(name));
                    let rules = RulesInForce::of_preset(&release.preset);
                    let is_unfixed = Defect::named(&self.name).is_some_and(|defect| defect.is_unfixed(&rules));
                    release.version >= self.since() && is_catalogued && is_unfixed
                }
                Affected::AtLeast(preset) => preset == name,
                Affected::AtLeastAll(presets) | Affected::Exactly(presets) => {
                    presets.iter().any(|preset| preset == name)
                }
                Affected::WithZooKeeper => release.control_plane == ControlPlane::ZooKeeper,
                Affected::Client(_) | Affected::Withdrawn => false,
            }
        };
        let planes = [ControlPlane::ZooKeeper, ControlPlane::Kraft];
        let affected = planes.into_iter().flat_map(FeatureRelease::all).filter(has_it);
        affected.map(|release| release.preset.name).collect()
    }

    /// Whether the releases that it does not affect are known to be free of it.
    pub fn has_all_releases(&self) -> bool {
        !matches!(
            self.releases,
            Affected::AtLeast(_) | Affected::AtLeastAll(_) | Affected::Client(_)
        )
    }

    fn since(&self) -> Version {
        match self.releases {
            Affected::Since(major, minor) => (major, minor),
            _ => (0, 0),
        }
    }

    /// Returns ranges such as `3.6 to 4.4`.
    fn ranges(&self, plane: ControlPlane) -> Vec<String> {
        let presets = self.presets();
        let has_it = |release: &FeatureRelease| presets.contains(&release.preset.name);
        let runs = FeatureRelease::all(plane).chunk_by(|row, next| has_it(row) == has_it(next));
        let ranges = runs.filter(|run| has_it(&run[0])).map(|run| {
            let (first, last) = (first_version(&run[0]).max(self.since()), run[run.len() - 1].version);
            match first == last {
                true => format!("{}.{}", last.0, last.1),
                false => format!("{}.{} to {}.{}", first.0, first.1, last.0, last.1),
            }
        });
        ranges.collect()
    }
}

impl Standing {
    pub fn text(self) -> &'static str {
        match self {
            Self::Ours => "Suspected Kafka bug, not reported",
            Self::ReportedByOthers => "Reported by others",
            Self::Intended => "Intended by Kafka",
            Self::Withdrawn => "Withdrawn",
        }
    }
}

impl Harm {
    pub fn text(self) -> &'static str {
        match self {
            Self::Stored => "Old records or whole topics are lost or unreadable",
            Self::Newest => "The newest records are lost, or a transaction is broken",
            Self::Outage => "A partition, a replica or a client is stuck",
            Self::Minor => "Delays and duplicates",
        }
    }
}

impl Needs {
    pub fn word(self) -> &'static str {
        match self {
            Self::Ordinary => "ordinary",
            Self::Feature => "feature",
            Self::Race => "race",
        }
    }
}

fn replay_command(name: &str, kafka: &str, seed: u64) -> String {
    format!("sim replay {name} --kafka {kafka} --servers --seed {seed}")
}

/// Returns `4.4` for `kraft-4.4`.
fn number_of(preset: &str) -> &str {
    preset.split_once('-').map_or(preset, |(_, number)| number)
}

/// Returns the oldest release that a row stands for. With ZooKeeper, most rows stand for several.
fn first_version(row: &FeatureRelease) -> Version {
    if row.control_plane == ControlPlane::Kraft {
        return row.version;
    }
    let range = releases_of(row.preset.name).expect("the preset is that of a release");
    let mut numbers = range.split(['.', ' ']).map_while(|number| number.parse().ok());
    let (major, minor) = (numbers.next(), numbers.next());
    major.zip(minor).expect("a range begins with a version")
}
