//! Selects bugs of the catalogue, and the limits within which a command tries them.

use std::path::Path;

use scenarios::bugs::card::Layer;
use scenarios::bugs::trial::{Reduction, TrialLimits};
use scenarios::bugs::{Bug, Catalogue};

use crate::exit::CallError;
use crate::settings::{Settings, Source};

/// Returns the default limits of a trial.
pub fn limits(settings: &Settings) -> TrialLimits {
    let usual = TrialLimits::default();
    TrialLimits {
        check_reduction: if settings.reduces_eagerly() {
            Reduction::Eager
        } else {
            Reduction::None
        },
        check_memory: match settings.source("max-mem") {
            Source::Default => settings.memory().min(usual.check_memory),
            Source::Flag | Source::Variable(_) | Source::File(_) => settings.memory(),
        },
        jobs: settings.jobs(),
        ..usual
    }
}

/// Reads the catalogue in a folder, or the built-in one.
pub fn catalogue(folder: Option<&str>) -> Result<Catalogue, CallError> {
    Ok(match folder {
        Some(folder) => Catalogue::read(Path::new(folder))?,
        None => Catalogue::embedded()?,
    })
}

/// Selects bugs by name and by layer. Without either, returns all bugs.
pub fn select_bugs<'c>(
    catalogue: &'c Catalogue,
    names: &[String],
    word: Option<&str>,
) -> Result<Vec<&'c Bug>, CallError> {
    let known: Vec<&str> = catalogue.bugs.iter().map(|bug| bug.name.as_str()).collect();
    let names: Vec<&str> = names
        .iter()
        .map(|name| catalogue.find(name).map_or(name, |bug| &bug.name).as_str())
        .collect();
    for name in &names {
        crate::exit::known("bug", "bugs", name, &known)?;
    }
    let layer = word.map(layer).transpose()?;
    let named = |bug: &&Bug| names.is_empty() || names.contains(&bug.name.as_str());
    let of_layer = |bug: &&Bug| layer.is_none_or(|layer| bug.card.layer == layer);
    let bugs: Vec<&Bug> = catalogue.bugs.iter().filter(named).filter(of_layer).collect();
    if bugs.is_empty() {
        return Err(CallError::usage("no bug of the catalogue matches").help("`sim list bugs` lists all of them"));
    }
    Ok(bugs)
}

/// Returns the layer with this name.
pub fn layer(word: &str) -> Result<Layer, CallError> {
    let found = Layer::ALL
        .into_iter()
        .find(|layer| layer.name().eq_ignore_ascii_case(word));
    found.ok_or_else(|| {
        let names: Vec<&str> = Layer::ALL.into_iter().map(|layer| layer.name()).collect();
        CallError::usage(format!("there is no layer `{word}`")).help(format!("layers: {}", names.join(", ")))
    })
}
