//! Environment files, `ENV` of a Dockerfile, and `docker run -e` of scripts.

use std::collections::BTreeMap;
use std::rc::Rc;

use sim_text::input::diagnostic::Diagnostic;
use sim_text::input::given::{Document, Given};
use sim_tools::coverage::{Class, Owner, has_class};

use super::commands::{Command, commands, option, options};
use super::container::Container;
use super::inventory::{Inventory, ReadRelativeFile};
use super::shell_words::split_commands;
use super::variables;
use crate::lines::given_in_line;

/// Parses an environment file: `NAME=value` lines, also with `export`, quotes and comments.
pub(super) fn lines(document: &Rc<Document>) -> Vec<(String, Given)> {
    let lines = document.text.lines().zip(1..);
    lines
        .filter_map(|(line, number)| variable(document, line, number))
        .collect()
}

/// Reads the environment file that a container names. It can be any file of this machine, so only Kafka's settings keep their
/// values. An error can quote only those that [`can_change_answer`], which are no passwords.
pub(super) fn of_named_file(
    file: &Given,
    env_files: ReadRelativeFile<'_>,
) -> Result<Vec<(String, Given)>, Box<Diagnostic>> {
    let Some(text) = env_files(&file.text) else {
        let message = format!(
            "{} is not there or cannot be read, and this container needs it",
            file.text
        );
        return Err(file.refuse(message));
    };
    let mut variables = lines(&Document::new(&file.text, &text));
    let mut quotable = vec![String::new(); text.lines().count()];
    for (name, given) in &mut variables {
        if can_change_answer(name) {
            quotable[given.place.line as usize - 1] = format!("{name}={}", given.text);
        } else if variables::property(name).is_none() {
            // The name stays, because it can show a ZooKeeper server.
            given.text.clear();
        }
    }
    let document = Document::new(&file.text, &(quotable.join("\n") + "\n"));
    for (_, given) in &mut variables {
        given.place.column = 1;
        given.document = Rc::clone(&document);
    }
    Ok(variables)
}

/// Returns true for a variable with a setting that decides about the scenario, or that is named as a gap of it.
pub(super) fn can_change_answer(variable: &str) -> bool {
    let classes = [Class::Modelled, Class::Structure, Class::Warned, Class::Refused];
    let matters = |name: String| classes.iter().any(|class| has_class(Owner::Broker, &name, *class));
    variable == variables::CREATE_TOPICS || variables::property(variable).is_some_and(matters)
}

/// Parses `NAME=value`, `export NAME=value`, `set NAME=value` or `- NAME: value`.
fn variable(document: &Rc<Document>, line: &str, number: u32) -> Option<(String, Given)> {
    let start = line.trim_start();
    let words = start
        .strip_prefix("export ")
        .or(start.strip_prefix("set "))
        .unwrap_or(start);
    let (name, value) = words.split_once('=')?;
    let is_name = |letter: char| letter.is_ascii_alphanumeric() || matches!(letter, '_' | '.' | '-');
    let name = name.trim();
    if name.is_empty() || !name.chars().all(is_name) {
        return None;
    }
    let column = line.chars().count() - start.chars().count() + 1;
    let mut given = given_in_line(document, number, &value_of(value.trim()));
    given.place.column = u32::try_from(column).unwrap_or(u32::MAX);
    Some((name.to_owned(), given))
}

/// Removes quotes and a comment from a value.
fn value_of(value: &str) -> String {
    for quote in ['"', '\''] {
        let inside = value.strip_prefix(quote).and_then(|rest| rest.split_once(quote));
        if let Some((inside, _)) = inside {
            return inside.to_owned();
        }
    }
    value.split(" #").next().unwrap_or_default().trim_end().to_owned()
}

/// Adds the nodes of an environment file. A variable that comes again belongs to the next node.
pub(super) fn read(document: &Rc<Document>, found: &mut Inventory) -> Result<(), Box<Diagnostic>> {
    let sections = super::inventory::sections(lines(document), |name| variables::property(name).unwrap_or_default());
    let is_single = sections.len() == 1;
    for (variables, number) in sections.into_iter().zip(1..) {
        let container = Container {
            name: if is_single {
                document.name.clone()
            } else {
                format!("{} ({number})", document.name)
            },
            variables,
            ..Container::default()
        };
        found.add_container(&container)?;
    }
    Ok(())
}

/// Adds the node of a Dockerfile.
pub(super) fn dockerfile(document: &Rc<Document>, found: &mut Inventory) -> Result<(), Box<Diagnostic>> {
    let mut container = Container {
        name: document.name.clone(),
        ..Container::default()
    };
    let mut arguments = BTreeMap::new();
    let mut lines = document.text.lines().zip(1..);
    while let Some((line, number)) = lines.next() {
        let mut whole = line.trim().to_owned();
        while whole.ends_with('\\') {
            whole.pop();
            let Some((next, _)) = lines.next() else { break };
            if !next.trim_start().starts_with('#') {
                whole.push_str(next.trim());
            } else {
                whole.push('\\');
            }
        }
        let (instruction, rest) = whole.split_once(char::is_whitespace).unwrap_or((&whole, ""));
        let interpolate = |text: &str| variables::interpolate(text, &arguments).text;
        match instruction.to_ascii_uppercase().as_str() {
            "FROM" => {
                // Only the last stage remains.
                let image = rest.split_whitespace().find(|word| !word.starts_with("--"));
                container.image = image.map(interpolate);
                container.variables.clear();
            }
            "ARG" => {
                let pair = rest
                    .split_once('=')
                    .map(|(name, value)| (name.trim().to_owned(), value_of(value.trim())));
                arguments.extend(pair);
            }
            "ENV" => {
                for (name, value) in pairs(&interpolate(rest)) {
                    arguments.insert(name.clone(), value.clone());
                    let given = given_in_line(document, number, &value);
                    container.variables.push((name, given));
                }
            }
            _ => {}
        }
    }
    found.add_container(&container)
}

/// Returns the pairs of `ENV A=1 B="2"`, or of the older form `ENV A 1`.
fn pairs(text: &str) -> Vec<(String, String)> {
    let words = split_commands(text).unwrap_or_default().concat();
    match words.first() {
        Some(first) if first.contains('=') => {
            let pairs = words.iter().filter_map(|word| word.split_once('='));
            pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect()
        }
        Some(first) => vec![(first.clone(), words[1..].join(" "))],
        None => Vec::new(),
    }
}

/// Adds the nodes that a script starts with `docker run`, and the topics that it creates.
pub(super) fn script(
    document: &Rc<Document>,
    env_files: ReadRelativeFile<'_>,
    found: &mut Inventory,
) -> Result<(), Box<Diagnostic>> {
    for Command { words, line } in commands(&document.text) {
        let is_docker = |word: &str| ["docker", "podman", "nerdctl"].iter().any(|name| word.ends_with(name));
        let is_run = |pair: &[String]| {
            matches!(pair[1].as_str(), "run" | "create") && (is_docker(&pair[0]) || pair[0] == "container")
        };
        let Some(run) = words.windows(2).position(is_run) else {
            continue;
        };
        let words = &words[run + 2..];
        let name = option(words, "--name").unwrap_or(&document.name);
        let given = |text: &str| given_in_line(document, line, text);
        // The network often has the name `kafka`, too.
        let is_image = |word: &&String| word.contains(['/', ':']) && super::release::is_kafka(word);
        let mut container = Container {
            name: name.to_owned(),
            hosts: option(words, "--name")
                .into_iter()
                .chain(options(words, &["--hostname", "-h", "--network-alias"]))
                .map(str::to_owned)
                .collect(),
            image: words.iter().find(is_image).cloned(),
            ports: options(words, &["-p", "--publish"])
                .into_iter()
                .map(str::to_owned)
                .collect(),
            shares_host_network: options(words, &["--network", "--net"]).contains(&"host"),
            ..Container::default()
        };
        let volumes = options(words, &["-v", "--volume"]).into_iter();
        container.volumes = volumes.map(super::container::volume).collect();
        for file in options(words, &["--env-file"]) {
            container.variables.extend(of_named_file(&given(file), env_files)?);
        }
        for pair in options(words, &["-e", "--env"]) {
            if let Some((name, value)) = pair.split_once('=') {
                container.variables.push((name.to_owned(), given(value)));
            }
        }
        found.add_container(&container)?;
    }
    found
        .topics
        .extend(super::commands::created_topics(&document.text, &mut found.assumed));
    Ok(())
}
