//! The flags of `kafka-features`, and the updates that they request. Kafka: `FeatureCommand`.

use std::collections::BTreeMap;

use clap::{Args, ValueEnum};
use models::levels::{Feature, UpdateKind, metadata_version, updates_of_release};

/// `kafka-features`
#[derive(Clone, Debug, PartialEq, Eq, Args)]
pub struct Features {
    /// The first word that is no flag.
    pub verb: FeatureVerb,
    /// The new metadata.version, such as 3.9 or 3.7-IV2.
    #[arg(long)]
    pub metadata: Option<String>,
    /// Sets all features to the levels of this release.
    #[arg(long)]
    pub release_version: Option<String>,
    /// A feature with its new level, as in group.version=1. For disable, only the name.
    #[arg(long)]
    pub feature: Vec<String>,
    /// Asks for a downgrade that loses metadata, which no release performs.
    #[arg(long = "unsafe")]
    pub is_unsafe: bool,
    /// Only checks the change.
    #[arg(long)]
    pub dry_run: bool,
}

/// A verb of `kafka-features`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum FeatureVerb {
    /// Prints the supported and the finalized levels.
    Describe,
    /// Raises levels.
    Upgrade,
    /// Lowers levels.
    Downgrade,
    /// Lowers levels to 0.
    Disable,
}

impl FeatureVerb {
    fn name(self) -> String {
        let value = self.to_possible_value().expect("clap skips no verb");
        value.get_name().to_owned()
    }
}

impl Features {
    pub fn kind(&self) -> UpdateKind {
        match (self.verb, self.is_unsafe) {
            (FeatureVerb::Describe | FeatureVerb::Upgrade, _) => UpdateKind::Upgrade,
            (FeatureVerb::Downgrade | FeatureVerb::Disable, false) => UpdateKind::Downgrade,
            (FeatureVerb::Downgrade | FeatureVerb::Disable, true) => UpdateKind::UnsafeDowngrade,
        }
    }

    /// Returns the requested levels, sorted by the names of their features.
    ///
    /// # Errors
    /// The message with which the tool ends before it sends a request.
    pub fn updates(&self) -> Result<Vec<(Feature, u16)>, String> {
        let version =
            |text: &String| metadata_version::parse(text).ok_or_else(|| format!("Unknown metadata.version '{text}'."));
        if self.verb == FeatureVerb::Disable && (self.metadata.is_some() || self.release_version.is_some()) {
            return Err("disable takes only --feature.".to_owned());
        }
        if let Some(release) = &self.release_version {
            if self.metadata.is_some() || !self.feature.is_empty() {
                return Err("Can not specify `release-version` with other feature flags.".to_owned());
            }
            return Ok(updates_of_release(version(release)?, self.kind()));
        }
        let mut updates = BTreeMap::new();
        if let Some(text) = &self.metadata {
            updates.insert(Feature::Metadata, version(text)?);
        }
        for text in &self.feature {
            let pair = if self.verb == FeatureVerb::Disable {
                Some((text.as_str(), "0"))
            } else {
                text.split_once('=')
            };
            let parsed = pair.and_then(|(name, level)| Some((name, level.parse().ok()?)));
            let (name, level) = parsed.ok_or_else(|| format!("Can't parse feature=level string {text}."))?;
            let feature = Feature::parse(name).ok_or_else(|| format!("Feature {name} not found."))?;
            if updates.insert(feature, level).is_some() {
                return Err(format!("Feature {name} was specified more than once."));
            }
        }
        if updates.is_empty() {
            Err(format!("You must specify at least one feature to {}", self.verb.name()))
        } else {
            Ok(updates.into_iter().collect())
        }
    }

    /// Returns the line for one feature, with the controller's message if it has refused the request.
    pub fn line(&self, feature: Feature, level: u16, error: Option<&str>) -> String {
        let verb = self.verb.name();
        let to = if self.verb == FeatureVerb::Disable {
            String::new()
        } else {
            format!(" to {level}")
        };
        match (error, self.dry_run) {
            (None, false) => format!("{feature} was {verb}d{to}."),
            (None, true) => format!("{feature} can be {verb}d{to}."),
            (Some(error), false) => format!("Could not {verb} {feature}{to}. {error}"),
            (Some(error), true) => format!("Can not {verb} {feature}{to}. {error}"),
        }
    }
}
