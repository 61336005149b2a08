//! The output of `docker inspect`.

use sim_text::input::diagnostic::Diagnostic;
use sim_text::input::given::Given;

use super::container::Container;
use super::inventory::Inventory;
use super::yaml::Yaml;

/// Returns true for a list of containers.
pub(super) fn is_inspected(document: &Yaml) -> bool {
    document.list().iter().any(|one| one.at(&["Config", "Env"]).is_some())
}

/// Adds the node of each container.
pub(super) fn read(document: &Yaml, found: &mut Inventory) -> Result<(), Box<Diagnostic>> {
    for one in document.list() {
        let name = one.string(&["Name"]).unwrap_or_default();
        let name = name.trim_start_matches('/').to_owned();
        let host = one.string(&["Config", "Hostname"]);
        let variables = one.list_at(&["Config", "Env"]);
        let variables = variables.iter().filter_map(|pair| pair.given());
        let pair = |given: Given| {
            let (name, value) = given.text.split_once('=')?;
            Some((name.to_owned(), given.with(value.to_owned())))
        };
        found.add_container(&Container {
            hosts: [name.clone()].into_iter().chain(host).collect(),
            name,
            image: one.string(&["Config", "Image"]),
            ports: ports(one),
            variables: variables.filter_map(pair).collect(),
            ..Container::default()
        })?;
    }
    Ok(())
}

/// Returns the published ports of a container, such as `19092:9092/tcp`.
fn ports(container: &Yaml) -> Vec<String> {
    let first = |(inner, outer): (Given, &std::rc::Rc<Yaml>)| {
        let host_port = outer.list().first()?.string(&["HostPort"])?;
        Some(format!("{host_port}:{}", inner.text))
    };
    let bindings = container.entries_at(&["HostConfig", "PortBindings"]);
    bindings.filter_map(first).collect()
}
