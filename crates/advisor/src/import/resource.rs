//! Reads the name and the fields of a resource of Kubernetes.

use sim_text::input::diagnostic::Diagnostic;
use sim_text::input::given::Given;

use super::yaml::Yaml;

pub(super) fn name(resource: &Yaml) -> String {
    let name = resource.text(&["metadata", "name"]);
    name.map_or_else(|| kind(resource).to_lowercase(), |name| name.text)
}

/// Returns the texts of a map.
pub(super) fn texts(map: &Yaml) -> Vec<(String, Given)> {
    map.entries()
        .filter_map(|(name, value)| Some((name.text, value.given()?)))
        .collect()
}

pub(super) fn number(given: &Given) -> Result<u32, Box<Diagnostic>> {
    let expected = || given.refuse(format!("`{}`: expected a whole number", given.text));
    given.text.trim().parse().map_err(|_| expected())
}

pub(super) fn kind(resource: &Yaml) -> String {
    resource.text(&["kind"]).map(|kind| kind.text).unwrap_or_default()
}
