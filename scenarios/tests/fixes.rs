//! Holds the table of fixes against the cards of the catalogue, and checks which fixes a release gets from its preset.

use models::rules::{Planes, plane};
use scenarios::bugs::Catalogue;
use sim_formats::fixes::{FIXES, LaterRules};
use sim_formats::preset::for_control;
use sim_formats::scenario::changes::switch_of;
use sim_formats::scenario::schema::{Control, Scenario};

/// The cards that name a release with a fix, and that need no row.
const WITHOUT_ROW: [(&str, &str); 13] = [
    ("kafka-15168", "no release had the bug"),
    ("kafka-15351", "no release had the bug"),
    ("kafka-15352", "no release had the bug"),
    ("kafka-6119", "the first preset with transactions stands for 0.11.0.3"),
    ("kafka-14704", "its row changes a rule, and names no card"),
    ("kip-447", "its row changes a rule, and names no card"),
    ("kip-447-stable", "the row of KIP-447 has the same release"),
    ("kafka-10527", "no release had the bug"),
    ("kafka-10533", "no release had the bug"),
    ("kafka-17305", "no release had the bug"),
    ("kafka-3919", "the row of kip-101 has the same fix"),
    ("kip-101-power", "the row of kip-101 has the same fix"),
    ("kip-380-bounce", "the row of kip-380 has the same fix"),
];

/// Returns the versions in a text.
fn versions(text: &str) -> Vec<&str> {
    let words = text.split([' ', ',', ';']);
    words
        .filter(|word| word.starts_with(|first: char| first.is_ascii_digit()))
        .collect()
}

/// Returns the versions with which the field `fixed_in` begins.
fn fixed_in(releases: &str) -> Vec<&str> {
    let listed = releases.split([' ', ',']).filter(|word| !["", "and"].contains(word));
    listed.take_while(|word| versions(word) == [*word]).collect()
}

#[test]
fn a_card_whose_text_names_a_fix_or_no_release_has_the_field() {
    for bug in &Catalogue::embedded().unwrap().bugs {
        let (name, card) = (bug.name.as_str(), &bug.card);
        let words = ["fixed", "removed in", "found before", "the fix both"];
        let is_fixed = words.iter().any(|word| card.affected.contains(word));
        assert!(!is_fixed || !fixed_in(&card.fixed_in).is_empty(), "{name}");
        if let Some((_, releases)) = card.affected.split_once("fixed in ") {
            assert!(releases.starts_with(&card.fixed_in), "{name}");
        }
        assert_eq!(card.unreleased, card.affected.starts_with("no release"), "{name}");
    }
}

#[test]
fn each_fix_has_the_releases_of_its_card() {
    for bug in &Catalogue::embedded().unwrap().bugs {
        let (name, card) = (bug.name.as_str(), &bug.card);
        let of_card = fixed_in(&card.fixed_in);
        let Some(fix) = FIXES.iter().find(|fix| fix.bug == Some(name)) else {
            let is_excused = WITHOUT_ROW.iter().any(|(excused, _)| *excused == name);
            assert!(
                of_card.is_empty() || card.unreleased || is_excused,
                "{name} needs a row in FIXES"
            );
            continue;
        };
        assert_eq!(fix.fixed_in, of_card, "{name}");
        assert!(card.tickets.iter().any(|ticket| ticket == fix.ticket), "{name}");
        assert!(card.safeguard.contains_key(fix.switch.unwrap().0), "{name}");
        for preset in card
            .releases
            .iter()
            .flat_map(|range| range.to.iter().chain([&range.from]))
        {
            let is_fixed_here = fix.planes != Planes::Kraft || plane(preset) == Some("kraft");
            let (_, line) = preset.split_once('-').unwrap();
            assert!(!is_fixed_here || !fix.is_in(line), "{name} is listed for {preset}");
        }
    }
}

#[test]
fn each_fix_is_a_valid_value_of_its_switch_and_names_a_card_that_exists() {
    let (catalogue, names) = (Catalogue::embedded().unwrap(), sim_formats::build::names());
    for fix in FIXES {
        assert!(fix.bug.is_none_or(|bug| catalogue.find(bug).is_some()), "{fix:?}");
        let Some((switch, value)) = fix.switch else { continue };
        let known = names.switches.iter().find(|known| known.name == switch);
        assert!(known.is_some_and(|known| known.values.contains(&value)), "{fix:?}");
        assert!(switch_of(&cluster("kraft-4.4"), switch).is_some(), "{fix:?}");
    }
}

fn cluster(name: &str) -> Scenario {
    let control = match plane(name) {
        Some("zk") => Control::ZooKeeper {
            ensemble: 1,
            protocol: None,
            session: None,
        },
        _ => Control::kraft([101]),
    };
    let mut scenario = Scenario::new("release", control, [1]);
    scenario.preset = for_control(name, &scenario.control).to_owned();
    scenario
}

fn later_fixes(name: &str, scenario: &Scenario) -> Option<String> {
    let tickets: Vec<&str> = LaterRules::of(name, scenario)?
        .fixes
        .iter()
        .map(|fix| fix.ticket)
        .collect();
    Some(tickets.join(" "))
}

#[test]
fn a_release_gets_the_fixes_between_it_and_its_preset() {
    for (name, expected) in [
        ("zk-0.10.0", Some("KIP-74")),
        ("zk-0.10.1", Some("")),
        ("zk-0.10.2", None),
        ("zk-0.11.0.0", Some("KAFKA-5600")),
        (
            "zk-2.0.0",
            Some("KAFKA-7128 KAFKA-7164 KAFKA-7414 KAFKA-7415 KAFKA-7519"),
        ),
        ("zk-2.0.1", None),
        ("zk-2.2", Some("KAFKA-8483 KIP-320")),
        ("kraft-3.3.1", Some("KAFKA-14292 KAFKA-14296 KAFKA-14422 KAFKA-14372")),
        ("kraft-3.4.0", None),
        ("kraft-3.9.0", Some("KAFKA-18844 KAFKA-18723 KAFKA-18991")),
        ("kraft-3.9.1", None),
        ("kraft-4.2.0", Some("")),
        ("kraft-4.4.0", None),
        ("kraft-4.2", None),
        ("4.2", None),
        ("kip-320", None),
    ] {
        assert_eq!(later_fixes(name, &cluster(name)).as_deref(), expected, "{name}");
    }
}

#[test]
fn a_fix_that_the_user_has_turned_off_is_not_named() {
    let mut scenario = cluster("zk-2.5.0");
    assert_eq!(later_fixes("zk-2.5.0", &scenario).unwrap(), "KAFKA-9835");
    scenario.switches.insert("read_bounds".to_owned(), "reread".into());
    assert_eq!(later_fixes("zk-2.5.0", &scenario).unwrap(), "");
}
