//! The facts about one bug, as its `bug.ron` states them. Cards, findings, lists and generated tables are all derived from these.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use checker::properties::Harm;
use indexmap::IndexMap;
use models::rules::{NEWEST, NEWEST_WITH_ZOOKEEPER, plane, releases};
use serde::Deserialize;
use sim_core::words::prose_list;
use sim_formats::fixes::version::{first_of, last_of};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::ron_options;
use sim_tools::coverage::Condition;

use super::affected::{Affected, span};
use super::card::{Card, Kind, Layer, Releases, Sampling, Tier};
use super::evidence::Finding;
use crate::builtin::{BugFolder, FOLDERS};
use crate::diagnosis::known::{Signature, Status};

/// Folder of the catalogue in the repository.
pub const FOLDER: &str = "scenarios/bugs";

static RECORDS: LazyLock<Vec<Record>> = LazyLock::new(|| {
    let parse = |folder: &BugFolder| Record {
        name: folder.name,
        ..ron_options()
            .from_str(folder.record)
            .unwrap_or_else(|why| panic!("{FOLDER}/{}/bug.ron:{why}", folder.name))
    };
    FOLDERS.iter().map(parse).collect()
});

/// The content of a `bug.ron` file. `docs/changing-the-protocol.md` has an example.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Record {
    /// The name of its folder.
    #[serde(skip)]
    pub name: &'static str,
    /// What goes wrong, in lower case.
    pub title: String,
    pub status: Status,
    /// Why Kafka accepts the risk.
    pub accepted_because: Option<String>,
    /// The tickets and KIPs about it, its own first.
    #[serde(default)]
    pub tickets: Vec<String>,
    /// The name that answers use, if that is not the name of the folder.
    pub short_name: Option<String>,
    /// Its earlier names, and those of its further plans in `real/findings`.
    #[serde(default)]
    pub aliases: Vec<String>,
    /// What a user suffers. Its story ends with this.
    pub harm: Harm,
    #[serde(default)]
    pub affects: Vec<Affected>,
    /// Whether nobody has checked the releases outside `affects`.
    #[serde(default)]
    pub others_unchecked: bool,
    /// The version of a client that has the bug with any broker.
    pub client: Option<String>,
    /// A condition or an exception that `affects` cannot state.
    pub remark: Option<String>,
    /// The switches of the fix that Kafka has shipped or that we propose, the decisive one first. A risk can have topic settings.
    #[serde(default)]
    pub fix: IndexMap<String, ConfigValue>,
    /// The release in which `.ci/nightly fixes` sweeps the proposed fix. It must be the line after `fix`.
    pub swept_in: Option<String>,
    /// The further switches or later values that a clean control run needs.
    #[serde(default)]
    pub control_also: IndexMap<String, ConfigValue>,
    /// Adds a bug without a signature to `models::rules::defects`, or gives the details of its row there.
    pub in_rules: Option<InRules>,
    /// With a signature, each search goes on past the bug.
    pub signature: Option<Signature>,
    /// What a scenario must allow for the bug to happen, if the model lacks it. A search that finds nothing is then inconclusive.
    #[serde(default)]
    pub unmodelled: Vec<Condition>,
    /// What we have seen of a bug that the newest releases still have.
    pub evidence: Option<Finding>,
    /// Another bug that its story cannot avoid, so that the same steps under another name may be attributed to that one.
    pub story_also_shows: Option<String>,
    /// Why it has no `story.steps`, although the model shows it.
    pub no_story_because: Option<String>,

    // With a `layer`, the folder has a `scenario.ron` for `sim mutants` and `sim matrix`. `Card` describes these fields.
    #[serde(default)]
    entry: u32,
    pub layer: Option<Layer>,
    tier: Option<Tier>,
    pub property: Option<String>,
    #[serde(default)]
    beyond: BTreeMap<String, u8>,
    #[serde(default)]
    without: Vec<String>,
    #[serde(default)]
    explore: Sampling,
    #[serde(default)]
    check: BTreeMap<String, u8>,
    /// The presets of affected releases in which that scenario is not known to show the bug.
    #[serde(default)]
    pub not_shown_in: Vec<String>,
}

/// The details of a row in `models::rules::defects`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct InRules {
    pub needs: Option<Feature>,
    /// Another value of the first switch that removes the bug.
    pub also_fixed_by: Option<String>,
}

/// What a cluster must have for a bug to occur.
#[derive(Clone, Copy, Debug, Deserialize)]
pub enum Feature {
    Elr,
    OfflineDirectories,
    ZooKeeper,
}

impl Record {
    /// Returns the records of all embedded folders, ordered by name.
    pub fn all() -> &'static [Self] {
        &RECORDS
    }

    /// Returns the record with this name or alias, in any case.
    pub fn named(name: &str) -> Option<&'static Self> {
        let is_named = |record: &&Self| record.names().any(|known| known.eq_ignore_ascii_case(name));
        Self::all().iter().find(is_named)
    }

    /// Returns the record with this name, or else all that have this ticket. A ticket may lack its prefix.
    pub fn matching(word: &str) -> Vec<&'static Self> {
        let is_ticket =
            |ticket: &String| ticket.eq_ignore_ascii_case(word) || ticket.rsplit(['-', '#']).next() == Some(word);
        let with_ticket = Self::all().iter().filter(|record| record.tickets.iter().any(is_ticket));
        Self::named(word).map_or_else(|| with_ticket.collect(), |record| vec![record])
    }

    pub fn names(&self) -> impl Iterator<Item = &str> {
        let others = self.short_name.iter().chain(&self.aliases);
        [self.name].into_iter().chain(others.map(String::as_str))
    }

    /// Whether a release of Kafka has or had this behaviour.
    pub fn is_real(&self) -> bool {
        !matches!(
            self.status,
            Status::NeverReleased(_) | Status::SafeguardRemoved | Status::Withdrawn
        )
    }

    /// Returns its status in a word or two.
    pub fn status_text(&self) -> &'static str {
        match self.status {
            Status::Fixed => "fixed",
            Status::Reported => "reported",
            Status::Unreported => "not reported",
            Status::ByDesign => "by design",
            Status::Limit => "limit",
            Status::NeverReleased(_) => "never released",
            Status::SafeguardRemoved => "test only",
            Status::Withdrawn => "withdrawn",
        }
    }

    /// Returns the path of its description in the repository.
    pub fn page(&self) -> String {
        match self.evidence {
            Some(_) => format!("docs/findings/{}.md", self.name),
            None => format!("{FOLDER}/{}/story.md", self.name),
        }
    }

    /// Returns the changes with which a control run is clean.
    pub fn safeguard(&self) -> IndexMap<String, ConfigValue> {
        self.fix.clone().into_iter().chain(self.control_also.clone()).collect()
    }

    /// Returns the card for `sim mutants`, if the record has a layer and a property.
    pub fn card(&self) -> Option<Card> {
        Some(Card {
            entry: self.entry,
            title: self.title.clone(),
            tickets: self.tickets.clone(),
            layer: self.layer?,
            tier: self.tier.unwrap_or(Tier::B),
            kind: match self.status {
                Status::ByDesign | Status::Limit => Kind::Accepted(self.accepted_because.clone().unwrap_or_default()),
                Status::SafeguardRemoved => Kind::Mutation,
                _ => Kind::Entry,
            },
            property: self.property.clone()?,
            safeguard: self.safeguard().into_iter().collect(),
            affected: self.releases_with_remarks(),
            fixed_in: self.fixed_in().join(" and "),
            unreleased: !self.is_real(),
            releases: self.preset_ranges(),
            beyond: self.beyond.clone(),
            without: self.without.clone(),
            explore: self.explore.clone(),
            check: self.check.clone(),
        })
    }

    /// Returns the range that contains a preset.
    pub fn range_of(&self, preset: &str) -> Option<&Affected> {
        self.affects.iter().find(|range| range.contains(preset))
    }

    /// Returns the presets of the releases that have it.
    pub fn presets(&self) -> Vec<&'static str> {
        let names = releases().map(|preset| preset.name);
        names.filter(|name| self.range_of(name).is_some()).collect()
    }

    /// Returns the first release of each line that has the fix, unless the bug has come back.
    pub fn fixed_in(&self) -> &[String] {
        match (&self.status, self.affects.last()) {
            (Status::NeverReleased(release), _) => std::slice::from_ref(release),
            (Status::Fixed, Some(range)) => &range.fixed,
            _ => &[],
        }
    }

    /// Returns the first and the last release that have it, such as `4.0 to 4.4`.
    pub fn releases_in_short(&self) -> Option<String> {
        let first = self.affects.iter().map(|range| &range.introduced);
        let last = self.affects.iter().map(Affected::newest);
        Some(span(
            first.min_by_key(|version| first_of(version))?,
            &last.max_by_key(|version| last_of(version))?,
        ))
    }

    /// Returns the releases that have it in words, such as `4.1 to 4.4 with KRaft`.
    pub(crate) fn releases_text(&self) -> String {
        if self.affects.is_empty() {
            return self.client.clone().unwrap_or_else(|| "no release".to_owned());
        }
        let doubt = if self.others_unchecked {
            "; others not checked"
        } else {
            ""
        };
        // Without the comma, the next range would read like a second condition.
        prose_list(self.affects.iter().map(Affected::text), "and").replace(" is on and ", " is on, and ") + doubt
    }

    /// Like `releases_text`, with the fix and the remark.
    pub fn releases_with_remarks(&self) -> String {
        let fixed = prose_list(self.fixed_in(), "and");
        let fixed = (!fixed.is_empty()).then(|| format!("fixed in {fixed}"));
        let parts = [Some(self.releases_text()), fixed, self.remark.clone()];
        Vec::from_iter(parts.into_iter().flatten()).join("; ")
    }

    /// Returns the presets in which its scenario shows it, as the ranges of a card.
    fn preset_ranges(&self) -> Vec<Releases> {
        let is_shown = |preset: &str| self.not_shown_in.iter().all(|skipped| skipped != preset);
        let needed = |preset: &str| Some(&self.range_of(preset).filter(|_| is_shown(preset))?.with);
        let presets = Vec::from_iter(releases().map(|preset| (preset.name, needed(preset.name))));
        let runs =
            presets.chunk_by(|(one, needs), (next, next_needs)| plane(one) == plane(next) && needs == next_needs);
        let ranges = runs.filter_map(|run| {
            let ((from, with), (to, _)) = (run[0], run[run.len() - 1]);
            Some(Releases {
                from: from.to_owned(),
                to: (![NEWEST, NEWEST_WITH_ZOOKEEPER].contains(&to)).then(|| to.to_owned()),
                with: with?.clone(),
            })
        });
        ranges.collect()
    }

    pub(crate) fn folder(&self) -> &'static BugFolder {
        let folder = FOLDERS.iter().find(|folder| folder.name == self.name);
        folder.expect("only an embedded record has a name")
    }

    /// Returns the first paragraph of its `story.md`.
    pub fn opening(&self) -> &'static str {
        self.folder().opening
    }

    /// Returns the text of its `regression.trace.ron`.
    pub fn regression(&self) -> Option<&'static str> {
        self.folder().regression
    }

    /// Returns the texts of its `story.steps` and `story.trace.ron`.
    pub fn story(&self) -> Option<(&'static str, &'static str)> {
        self.folder().story
    }
}
