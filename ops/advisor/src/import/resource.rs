//! Reads the name and the fields of a resource of Kubernetes.

use sim_text::input::diagnostic::Diagnostic;
use sim_text::input::given::Given;

use super::nodes::node_count;
use super::yaml::Yaml;

pub(super) fn name(resource: &Yaml) -> String {
    let name = resource.text(&["metadata", "name"]);
    name.map_or_else(|| kind(resource).to_lowercase(), |name| name.text)
}

/// Returns the number of nodes below a list of keys.
pub(super) fn replicas(resource: &Yaml, keys: &[&str]) -> Result<Option<u32>, Box<Diagnostic>> {
    let count = |given: Given| node_count(resource, number(&given)?);
    resource.text(keys).map(count).transpose()
}

pub(super) fn number(given: &Given) -> Result<u32, Box<Diagnostic>> {
    let expected = || given.refuse(format!("`{}`: expected a whole number", given.text));
    given.text.trim().parse().map_err(|_| expected())
}

pub(super) fn kind(resource: &Yaml) -> String {
    resource.string(&["kind"]).unwrap_or_default()
}
