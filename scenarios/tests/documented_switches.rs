//! Generates the tables of releases and switches in `docs/presets.md`, and fails if the page is out of date.

use std::path::Path;

use models::consensus::raft::rules::Rules;
use models::consensus::zab;
use models::rules::{Features, NEWEST, PRESETS, Planes, Preset, coordination, plane, preset, releases};
use sim_formats::preset::releases_of;

/// The line of the page below which all text is generated.
const START: &str = "<!-- The test `documented_switches` writes the rest of this page. -->\n";

/// A switch, with its value in one preset.
struct Row {
    name: &'static str,
    source: &'static str,
    about: &'static str,
    /// Each possible value with its meaning.
    values: Vec<(&'static str, &'static str)>,
    value: &'static str,
    planes: Planes,
}

/// Returns the rows of a table of switches. The tables have the same methods, but no common trait.
macro_rules! rows {
    ($table:ty, $rules:expr) => {{
        let described = <$table>::TABLE.iter().copied().zip(<$table>::meanings());
        let rows = described
            .zip($rules.words())
            .map(|(((name, source, about), (_, values)), (_, value))| Row {
                name,
                source,
                about,
                values,
                value,
                planes: Planes::Both,
            });
        rows.collect::<Vec<Row>>()
    }};
}

#[test]
fn the_manual_has_the_current_releases_and_switches() {
    let mut text = release_table("kraft", "KRaft", Planes::Kraft);
    text += &release_table("zk", "ZooKeeper", Planes::ZooKeeper);
    text +=
        "\n## Rules of single KIPs\n\n| name | rules of replication, with the KRaft controller of 3.9 |\n|---|---|\n";
    for other in PRESETS.iter().filter(|other| plane(other.name).is_none()) {
        text += &format!("| `{}` | {} |\n", other.name, other.about);
    }
    for (heading, rows) in tables(preset(NEWEST).expect("it is a preset")) {
        text += &format!("\n## {heading}\n\n| switch | source | effect, and values |\n|---|---|---|\n");
        text.extend(rows.iter().map(switch_line));
    }

    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/presets.md");
    let page = std::fs::read_to_string(&path).expect("the page exists");
    let (introduction, _) = page.split_once(START).expect("the page marks its generated part");
    let current = format!("{introduction}{START}{text}");
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        return std::fs::write(&path, current).expect("the page can be written");
    }
    assert!(
        page == current,
        "docs/presets.md is outdated. UPDATE_EXPECT=1 writes it"
    );
}

/// Returns each table of switches with its heading.
fn tables(release: &Preset) -> [(&'static str, Vec<Row>); 4] {
    let mut of_brokers = rows!(Features, release.features);
    for (row, planes) in of_brokers.iter_mut().zip(Features::PLANES) {
        row.planes = *planes;
    }
    let of_quorum = rows!(Rules, Rules::of_preset(release.name));
    let of_servers = rows!(zab::Rules, zab::Rules::ALL_ON);
    let of_coordinators = rows!(coordination::Rules, coordination::Rules::of_preset(release.name));
    [
        ("Switches", of_brokers),
        ("Switches of the metadata quorum", of_quorum),
        ("Switches of ZooKeeper's servers", of_servers),
        ("Switches of coordinators", of_coordinators),
    ]
}

/// Returns a row for each preset whose name starts with `prefix`, with its changes that have an effect under that control plane.
fn release_table(prefix: &str, title: &str, planes: Planes) -> String {
    let mut text = format!("\n## Releases with {title}\n\n");
    text += "| name | releases | switches that differ from the row above |\n|---|---|---|\n";
    let mut earlier: Vec<Row> = Vec::new();
    for release in releases().filter(|release| plane(release.name) == Some(prefix)) {
        let rows: Vec<Row> = tables(release).into_iter().flat_map(|(_, rows)| rows).collect();
        let changes: Vec<String> = rows
            .iter()
            .zip(&earlier)
            .filter(|(now, before)| now.value != before.value && [Planes::Both, planes].contains(&now.planes))
            .map(|(now, _)| format!("`{}={}` ({})", now.name, now.value, now.source))
            .collect();
        let versions = releases_of(release.name).unwrap_or_default();
        text += &format!("| `{}` | {versions} | {} |\n", release.name, changes.join(", "));
        earlier = rows;
    }
    text
}

fn switch_line(row: &Row) -> String {
    let only_with = match row.planes {
        Planes::Both => "",
        Planes::Kraft => ", KRaft",
        Planes::ZooKeeper => ", ZooKeeper",
    };
    let mut line = format!("| `{}` | {}{only_with} | {}", row.name, row.source, row.about.trim());
    let is_plain = row.values.iter().all(|(value, _)| ["on", "off"].contains(value));
    for (value, meaning) in row.values.iter().filter(|_| !is_plain) {
        let mark = if *value == row.value { " (newest)" } else { "" };
        line += &format!("<br>`{value}`{mark}: {meaning}");
    }
    line + " |\n"
}
