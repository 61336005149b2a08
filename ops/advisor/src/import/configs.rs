//! The output of `kafka-configs --describe`.

use std::rc::Rc;

use sim_text::input::diagnostic::Diagnostic;
use sim_text::input::given::{Document, Given};

use super::inventory::Inventory;
use super::nodes::Node;
use crate::lines::given_in_line;

/// The subject of a heading such as `Dynamic configs for broker 1 are:`.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Subject {
    Broker(String),
    AllBrokers,
    Topic(String),
    Other,
}

/// Returns the subject of a heading, and the settings behind it: releases up to 2.4 print them on the same line.
fn heading(line: &str) -> Option<(Subject, &str)> {
    let (_, rest) = line.split_once("onfigs for ")?;
    let (subject, rest) = rest.split_once(" are")?;
    let name = |text: &str| text.trim_matches('\'').to_owned();
    let subject = match subject.split_once(' ').unwrap_or((subject, "")) {
        ("broker", id) => Subject::Broker(name(id)),
        ("brokers", _) => Subject::AllBrokers,
        ("topic", topic) => Subject::Topic(name(topic)),
        _ => Subject::Other,
    };
    Some((subject, rest.trim_start_matches(':').trim()))
}

/// Returns true for a text with such a heading.
pub(super) fn is_described(text: &str) -> bool {
    text.lines().any(|line| heading(line).is_some())
}

/// Adds all settings that are not defaults.
pub(super) fn read(document: &Rc<Document>, found: &mut Inventory) -> Result<(), Box<Diagnostic>> {
    let mut sections: Vec<(Subject, Vec<(String, Given)>)> = Vec::new();
    for (line, number) in document.text.lines().zip(1..) {
        let given = |value: &str| given_in_line(document, number, value);
        if let Some((subject, rest)) = heading(line) {
            let pairs = rest.split(',').filter_map(|pair| pair.split_once('='));
            let pairs = pairs.map(|(name, value)| (name.trim().to_owned(), given(value)));
            sections.push((subject, pairs.collect()));
            continue;
        }
        let (pair, source) = line.split_once(" sensitive=").unwrap_or((line, ""));
        let is_default = source.contains("synonyms={}") || source.contains("synonyms={DEFAULT_CONFIG");
        if let (Some((_, settings)), Some((name, value))) = (sections.last_mut(), pair.split_once('='))
            && !is_default
        {
            settings.push((name.trim().to_owned(), given(value)));
        }
    }
    for (subject, mut settings) in sections {
        match subject {
            Subject::Broker(id) => {
                let place = settings.first().map(|(_, given)| given.with(id.clone()));
                let Some(id) = place else { continue };
                settings.retain(|(name, _)| name != "node.id" && name != "broker.id");
                settings.push(("node.id".to_owned(), id.clone()));
                let node = Node::new(&format!("broker {}", id.text), settings, &mut found.assumed)?;
                found.described.push(node);
            }
            Subject::AllBrokers => {
                let node = Node::new("all brokers", settings, &mut found.assumed)?;
                found.described.insert(0, node);
            }
            Subject::Topic(topic) => {
                let pairs = settings.into_iter().map(|(name, given)| (name, given.text));
                found.topic_configs.entry(topic).or_default().extend(pairs);
            }
            Subject::Other if settings.is_empty() => {}
            Subject::Other => found.gate.drop_part(&document.name, "settings of users and clients"),
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn headings_of_all_releases_are_read() {
        for (line, subject) in [
            ("Dynamic configs for broker 1 are:", Subject::Broker("1".into())),
            ("All configs for broker 12 are:", Subject::Broker("12".into())),
            ("Default configs for brokers in the cluster are:", Subject::AllBrokers),
            ("Dynamic configs for topic orders are:", Subject::Topic("orders".into())),
            (
                "Configs for topic 'orders' are retention.ms=1",
                Subject::Topic("orders".into()),
            ),
            ("Configs for user-principal 'a' are x=1", Subject::Other),
        ] {
            assert_eq!(heading(line).map(|(subject, _)| subject), Some(subject), "{line}");
        }
        assert_eq!(heading("the configs are here"), None);
    }
}
