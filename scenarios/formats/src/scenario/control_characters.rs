//! Finds control characters, such as terminal escape codes, in the names that every answer prints.

use sim_text::input::messages as say;
use sim_text::input::path::Path;
use sim_text::input::text::Text;

use crate::scenario::event::Event;
use crate::scenario::schema::Scenario;
use crate::scenario::validate::{Finding, error};

/// Returns the names and the values of settings with a control character.
pub(super) fn control_characters(scenario: &Scenario) -> Vec<Finding> {
    let clients = scenario.clients.iter().enumerate();
    let ids = clients.map(|(at, client)| (Path::field("clients").index(at).child("id"), "this id", client.id()));
    let racks = scenario.racks.iter();
    let racks = racks.map(|(node, rack)| (Path::field("racks").key(node), "this rack", rack.as_str()));
    let servers = scenario.zookeeper_racks.iter();
    let servers =
        servers.map(|(number, rack)| (Path::field("zookeeper_racks").key(number), "this rack", rack.as_str()));
    let labels = scenario.script.iter().enumerate().filter_map(|(at, event)| {
        let path = Path::field("script").index(at);
        match event {
            Event::Label(label) => Some((path.index(0), "this label", label.as_str())),
            Event::Settle { label: Some(label), .. } => Some((path.child("label"), "this label", label.as_str())),
            _ => None,
        }
    });
    let rows = scenario.deployment.iter().enumerate().flat_map(|(at, row)| {
        row.texts()
            .map(move |text| (Path::field("deployment").index(at), "this row", text.as_str()))
    });
    let names = ids
        .chain(racks)
        .chain(servers)
        .chain(labels)
        .chain(rows)
        .filter_map(finding);
    names.chain(settings(scenario)).collect()
}

/// Checks the settings of all nodes and of the topics that exist at the start.
fn settings(scenario: &Scenario) -> impl Iterator<Item = Finding> {
    let settings = Path::field("settings");
    let of_nodes = scenario
        .settings
        .iter()
        .map(move |(name, value)| (settings.key(name), value));
    let topics = scenario.topics.iter().enumerate();
    let of_topics = topics.flat_map(|(at, topic)| {
        let config = Path::field("topics").index(at).child("config");
        topic.config.iter().map(move |(name, value)| (config.key(name), value))
    });
    let all = of_nodes.chain(of_topics);
    all.filter_map(|(path, value)| finding((path, "this value", &value.to_string())))
}

/// Describes the first control character of a text. `what` is the start of the sentence.
pub(crate) fn control_character(what: &str, text: &str) -> Option<Text> {
    let letter = text.chars().find(|letter| letter.is_control())?;
    let character = format!("U+{:04X}", u32::from(letter));
    Some(say::NAME_CONTROL.with(&[("what", &what), ("character", &character)]))
}

fn finding((path, what, name): (Path, &str, &str)) -> Option<Finding> {
    Some(error(path, control_character(what, name)?).help(&say::HELP_CONTROL))
}
