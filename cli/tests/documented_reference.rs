//! Generates the reference of the commands, the properties and the settings, and fails if a page is out of date.

use serde_json::Value;
use sim_cli::args::help::{self, Extent, GROUPS};
use sim_formats::scenario::settings::{Release, SETTINGS, Scope, Setting, Support};
use sim_text::renamed::current_name;

use crate::folder::{Folder, root};
use crate::help::commands;

/// The line of a page below which all text is generated.
const START: &str = "<!-- The test `documented_reference` writes the rest of this page. -->\n";

#[test]
fn the_manual_has_the_current_commands() {
    let sim = sim_cli::args::command();
    let mut text = format!("\n## Global flags\n\n{}\n## Exit codes\n\n", flags(&sim));
    text += "| code | meaning |\n|---|---|\n";
    let overview = Folder::new().line("help --all").stdout;
    let (_, codes) = overview.split_once("Exit codes:\n").unwrap();
    for (code, meaning) in codes.lines().filter_map(|line| line.trim().split_once("  ")) {
        text += &format!("| {code} | {meaning} |\n");
    }
    let all = commands();
    for (group, names) in GROUPS {
        text += &format!("\n## {group}\n");
        for name in names {
            let own = all.iter().filter(|(words, _)| words.split(' ').next() == Some(name));
            text.extend(own.map(|(words, command)| section(words, command)));
        }
    }
    check("docs/commands.md", &text);
}

#[test]
fn the_manual_has_the_current_properties_faults_and_witnesses() {
    let folder = Folder::new();
    let mut text = String::new();
    for (heading, list) in [
        ("Properties", "properties"),
        ("Faults", "faults"),
        ("Coverage goals", "witnesses"),
        ("Sampling strategies", "samplers"),
    ] {
        let listed: Value = serde_json::from_str(&folder.line(&format!("list {list} --format json")).stdout).unwrap();
        let items = listed["items"].as_array().unwrap();
        let keys: Vec<&str> = items[0].as_object().unwrap().keys().map(String::as_str).collect();
        text += &format!("\n## {heading}\n\n`sim list {list}` prints this table.\n\n");
        text += &format!("| {} |\n{}|\n", keys.join(" | "), "|---".repeat(keys.len()));
        for item in items {
            let cell = |key: &&str| match item[*key].as_str().unwrap_or_default() {
                name if *key == "name" => format!("`{}`", current_name(name)),
                other => escaped(other),
            };
            text += &format!("| {} |\n", keys.iter().map(cell).collect::<Vec<_>>().join(" | "));
        }
    }
    check("docs/properties.md", &text);
}

#[test]
fn the_manual_has_the_current_settings() {
    let mut text = String::from("\n## Settings of `sim`\n\n| in `sim.ron` | default | meaning |\n|---|---|---|\n");
    let listed: Value = serde_json::from_str(&Folder::new().line("list settings --format json").stdout).unwrap();
    for item in listed["items"].as_array().unwrap() {
        let [name, value, about] = ["name", "value", "about"].map(|key| item[key].as_str().unwrap());
        // The flag `--format` above has changed this one.
        let default = shown_default(if name == "format" { "human" } else { value });
        text += &format!(
            "| `{}` | {default} | {} |\n",
            current_name(name).replace('-', "_"),
            escaped(about)
        );
    }
    text += "\n## Settings of Kafka\n";
    for scope in [Scope::Topic, Scope::Node, Scope::Producer, Scope::Consumer] {
        text += &format!("\n### Of a {}\n\n", scope.name());
        text += "| setting | default | meaning |\n|---|---|---|\n";
        let modelled = SETTINGS.iter().filter(|setting| setting.support == Support::Modelled);
        text.extend(modelled.filter(|setting| setting.scope == scope).map(setting_row));
    }
    check("docs/settings.md", &text);
}

fn setting_row(setting: &Setting) -> String {
    let mut newest_first = Release::ALL.into_iter().rev();
    let default = newest_first.find_map(|release| setting.default_in(release));
    let default = shown_default(default.expect("a release has the setting"));
    let other_name = setting.broker_name.filter(|other| *other != setting.name);
    let other_name = other_name.map_or_else(String::new, |other| format!("<br>on brokers: `{other}`"));
    let (name, meaning) = (setting.name, escaped(setting.meaning));
    format!("| `{name}`{other_name} | {default} | {meaning} |\n")
}

fn shown_default(value: &str) -> String {
    match value {
        "" | "none" => "none".to_owned(),
        "max" => "unlimited".to_owned(),
        value => format!("`{value}`"),
    }
}

fn section(words: &str, command: &clap::Command) -> String {
    let (examples, details) = help::examples_and_details(command);
    let usage = help::usage(command, &format!(" {words}"));
    let mut text = format!("\n### sim {words}\n\n{}: `{usage}`\n\n", help::about(command));
    text += &shell(examples.iter().map(String::as_str));
    for paragraph in details {
        let (code, prose): (Vec<&str>, Vec<&str>) = paragraph.lines().partition(|line| line.starts_with(' '));
        text += &format!("\n{}\n", escaped(&prose.join(" ")));
        if !code.is_empty() {
            text += &format!("\n{}", shell(code.into_iter()));
        }
    }
    if help::arguments(command).next().is_some() {
        text += &format!("\n{}", flags(command));
    }
    text
}

fn shell<'l>(lines: impl Iterator<Item = &'l str>) -> String {
    let lines: Vec<&str> = lines.map(|line| line.trim().trim_start_matches("$ ")).collect();
    format!("```sh\n{}\n```\n", lines.join("\n"))
}

fn flags(command: &clap::Command) -> String {
    let mut text = String::from("| argument | meaning |\n|---|---|\n");
    for (label, meaning) in help::arguments(command).map(|arg| help::argument_row(arg, Extent::All)) {
        text += &format!("| `{}` | {} |\n", label.replace('|', "\\|"), escaped(&meaning));
    }
    text
}

/// Escapes the signs that Markdown would interpret outside backticks.
fn escaped(text: &str) -> String {
    let parts = text.split('`').enumerate().map(|(at, part)| match at % 2 {
        0 => part.replace('<', "&lt;").replace('*', "\\*").replace("__", "\\_\\_"),
        _ => part.to_owned(),
    });
    parts.collect::<Vec<_>>().join("`").replace('|', "\\|")
}

#[track_caller]
fn check(path: &str, generated: &str) {
    let page = std::fs::read_to_string(root().join(path)).unwrap();
    let (introduction, _) = page.split_once(START).expect("the page marks its generated part");
    let current = format!("{introduction}{START}{generated}");
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        return std::fs::write(root().join(path), current).unwrap();
    }
    assert!(page == current, "{path} is outdated. UPDATE_EXPECT=1 writes it");
}
