//! The output of `kafka-features describe`: the finalized levels of a cluster, and the release of the node that responded.

use std::collections::{BTreeMap, BTreeSet};

use models::levels::{Feature, Levels, Release};
use sim_formats::scenario::config_value::ConfigValue;
use sim_formats::scenario::schema::Scenario;
use sim_text::encoding::plain;
use sim_text::input::diagnostic::{Diagnostic, Kind};
use sim_text::input::given::Document;

use crate::lines::line_start;

/// The features of a cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DescribedFeatures {
    pub levels: Levels,
    /// The release of the node that responded.
    pub release: Release,
    /// Finalized features that no release of Apache Kafka has, such as those of a vendor.
    pub foreign: BTreeSet<String>,
}

impl DescribedFeatures {
    /// Returns true if a text has such output.
    pub fn is_in(text: &str) -> bool {
        text.contains("SupportedMinVersion:") || text.contains("FinalizedVersionLevel:")
    }

    /// Reads the features among the other lines of a text. The last row of a feature counts.
    ///
    /// # Errors
    /// If a row is damaged or missing, or has a level that its release lacks.
    pub fn parse(file: &str, text: &str) -> Result<Self, Box<Diagnostic>> {
        let document = Document::new(file, &plain(text));
        let mut finalized = BTreeMap::new();
        let mut foreign = BTreeSet::new();
        let mut release = None;
        let mut rows = document.text.split("Feature:");
        let mut line = 1 + rows.next().unwrap_or_default().matches('\n').count();
        for row in rows {
            let place = line_start(line as u32);
            line += row.matches('\n').count();
            let refuse = |message: String| document.refuse(place, "Feature:".len(), message);
            let name = row.split_whitespace().next().unwrap_or_default();
            let cell = |column: &str| cell(row, column).ok_or_else(|| refuse(format!("this row has no `{column}`")));
            let Some(feature) = Feature::parse(name) else {
                if cell("FinalizedVersionLevel:")? != "0" {
                    foreign.insert(name.to_owned());
                }
                continue;
            };
            let level = |column: &str| {
                let text = cell(column)?;
                let range = Release::NEWEST.range(feature).unwrap_or_default();
                let level = feature.parse_level(text).filter(|level| *level <= range.max);
                level.ok_or_else(|| {
                    refuse(format!(
                        "no release up to {} has the level `{text}` of {feature}",
                        Release::NEWEST
                    ))
                })
            };
            finalized.insert(feature, level("FinalizedVersionLevel:")?);
            if feature == Feature::Metadata {
                let supported = level("SupportedMaxVersion:")?;
                release = Release::ALL
                    .into_iter()
                    .find(|release| release.metadata_version() >= supported);
            }
        }
        let refuse = |message: String| {
            let help = "paste the whole output of `kafka-features.sh --bootstrap-server HOST:PORT describe`";
            Box::new(Diagnostic::error(Kind::Layout, message).in_file(file).help(help))
        };
        let release = release.ok_or_else(|| refuse("the row of metadata.version is missing".to_owned()))?;
        let levels = complete_levels(release, &finalized).map_err(refuse)?;
        Ok(Self {
            levels,
            release,
            foreign,
        })
    }

    /// Gives these levels to a scenario.
    pub fn apply(&self, scenario: &mut Scenario) {
        let mut levels = self.levels;
        // 3.4 has the preset of 3.3. Its only level adds the records of the migration, and changes no rule.
        if scenario.preset == Release::new(3, 4).preset() && levels == Release::new(3, 4).default_levels() {
            levels = Release::new(3, 3).default_levels();
        }
        scenario.features = named_levels(&levels);
        let gaps = self
            .foreign
            .iter()
            .map(|name| (format!("the feature {name}"), "unknown to sim".to_owned()));
        scenario.not_modelled.extend(gaps);
    }
}

/// Returns the value in a column. A tool that is older than the cluster prints a metadata version as `UNKNOWN 27`.
fn cell<'r>(row: &'r str, column: &str) -> Option<&'r str> {
    let (_, rest) = row.split_once(column)?;
    rest.split_whitespace().find(|word| *word != "UNKNOWN")
}

fn complete_levels(release: Release, finalized: &BTreeMap<Feature, u16>) -> Result<Levels, String> {
    let mut levels = Levels::of_metadata_version(0);
    for feature in Feature::ALL {
        match finalized.get(&feature) {
            Some(level) => levels = levels.with(feature, *level),
            None if release.range(feature).is_none() => {}
            // A node hides the features that begin at level 0 from the tools of 3.8 and earlier (KAFKA-17492).
            None => {
                return Err(format!(
                    "the row of {feature} is missing, which the tool of Kafka {release} prints"
                ));
            }
        }
    }
    match release.unsupported(&levels).next() {
        Some(feature) => Err(format!(
            "the finalized level of {feature} is outside the range of Kafka {release}"
        )),
        None => Ok(levels),
    }
}

/// Returns the `features` of a scenario with these levels. Its `initial_controllers` decide `kraft.version`.
pub(crate) fn named_levels(levels: &Levels) -> BTreeMap<String, ConfigValue> {
    let defaults = Levels::of_metadata_version(levels.get(Feature::Metadata));
    let is_needed = |feature: &Feature| {
        *feature == Feature::Metadata || *feature != Feature::Kraft && levels.get(*feature) != defaults.get(*feature)
    };
    let entry = |feature: Feature| {
        (
            feature.to_string(),
            ConfigValue::of_text(&feature.level_name(levels.get(feature))),
        )
    };
    Feature::ALL.into_iter().filter(is_needed).map(entry).collect()
}
