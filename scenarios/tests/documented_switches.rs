//! Checks that `docs/presets.md` has the table of switches that the code describes. `UPDATE_EXPECT=1` writes it.

use std::fmt::Write;
use std::path::Path;

use models::rules::{Features, Planes, preset};

const START: &str = "<!-- The test `documented_switches` writes this table. -->\n";
const END: &str = "<!-- End of the table. -->";

#[test]
fn page_has_the_table_of_switches() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("../docs/presets.md");
    let page = std::fs::read_to_string(&path).expect("the page exists");
    let (before, rest) = page.split_once(START).expect("the page says where the table starts");
    let (_, after) = rest.split_once(END).expect("the page says where the table ends");
    let expected = format!("{before}{START}{}{END}{after}", table());
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        std::fs::write(&path, expected).expect("the page can be written");
        return;
    }
    assert!(
        page == expected,
        "docs/presets.md is outdated. UPDATE_EXPECT=1 writes the table"
    );
}

/// Returns a row for each switch.
fn table() -> String {
    let newest = preset("kraft-4.4").expect("it is the newest preset").features.words();
    let mut text = String::from("\n| switch | source | effect, and values |\n|---|---|---|\n");
    let planes = Features::PLANES.iter().zip(newest);
    for (((name, source, about), (_, values)), (planes, (_, newest))) in
        Features::TABLE.iter().zip(Features::meanings()).zip(planes)
    {
        let plane = match planes {
            Planes::Both => "",
            Planes::Kraft => ", KRaft",
            Planes::ZooKeeper => ", ZooKeeper",
        };
        write!(text, "| `{name}` | {source}{plane} | {}", about.trim()).expect("a String takes any text");
        let is_plain = values.iter().all(|(value, _)| ["on", "off"].contains(value));
        for (value, meaning) in values.iter().filter(|_| !is_plain) {
            let mark = if *value == newest { " (newest)" } else { "" };
            write!(text, "<br>`{value}`{mark}: {meaning}").expect("a String takes any text");
        }
        text += " |\n";
    }
    text + "\n"
}
