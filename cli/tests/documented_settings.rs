//! Checks that `docs/settings.md` lists the settings of `sim` and all modelled settings of Kafka, with their defaults.

use sim_formats::scenario::settings::{Release, SETTINGS, Support};

use crate::folder::{Folder, root};

#[test]
fn page_lists_each_setting_of_sim() {
    let answer = Folder::new().line("list settings --format json").stdout;
    let answer: serde_json::Value = serde_json::from_str(&answer).expect("the answer is JSON");
    let settings = answer["items"].as_array().expect("the answer has a list");
    assert!(settings.len() > 5, "{answer}");
    let text = |value: &serde_json::Value| value.as_str().expect("names and values are texts").to_owned();
    let mut rows: Vec<String> = settings
        .iter()
        // The flag `--format` above changes this one.
        .filter(|setting| setting["name"] != "format")
        .map(|setting| {
            (
                text(&setting["name"]).replace('-', "_"),
                shown(&text(&setting["value"])),
            )
        })
        .map(|(name, default)| format!("| `{name}` | {default} |"))
        .collect();
    rows.push("| `format` | `human` |".to_owned());
    check(&rows);
}

#[test]
fn page_lists_each_modelled_setting_of_kafka() {
    let modelled = SETTINGS.iter().filter(|setting| setting.support == Support::Modelled);
    let rows: Vec<String> = modelled
        .map(|setting| {
            let default = Release::ALL
                .into_iter()
                .rev()
                .find_map(|release| setting.default_in(release));
            let default = shown(default.expect("a release has the setting"));
            format!("| `{}` | {} | {default} |", setting.name, setting.scope.name())
        })
        .collect();
    check(&rows);
}

/// Fails if the page lacks one of these rows.
#[track_caller]
fn check(rows: &[String]) {
    let page = std::fs::read_to_string(root().join("docs/settings.md")).expect("the page exists");
    let missing: Vec<&str> = rows
        .iter()
        .map(String::as_str)
        .filter(|row| !page.contains(row))
        .collect();
    assert!(
        missing.is_empty(),
        "docs/settings.md has no row\n{}",
        missing.join("\n")
    );
}

/// Returns a default as the page shows it.
fn shown(value: &str) -> String {
    match value {
        "" | "none" => "none".to_owned(),
        "max" => "unlimited".to_owned(),
        value => format!("`{value}`"),
    }
}
