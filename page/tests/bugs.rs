//! Tests the list of bugs and the page of each through the requests of the page.

mod responses;

use models::rules::defects::Defect;
use models::rules::{NEWEST, NEWEST_WITH_ZOOKEEPER};
use page::Simulator;
use scenarios::bugs::embedded_card;
use scenarios::findings::Finding;
use serde_json::{Value, json};

use responses::{ask, entry, list};

/// The walk through all pages takes one in so many, unless `FULL_TESTS` is 1.
const SAMPLE_EVERY: usize = 20;

/// One side of the decisive picture.
#[derive(Debug)]
struct Side {
    title: String,
    subtitle: String,
    mood: String,
    verdict: String,
    description: String,
}

/// Returns the story of a bug, and the sides of its decisive picture.
fn open(name: &str) -> (Value, Vec<Side>) {
    let mut simulator = Simulator::default();
    let story = ask(&mut simulator, &json!({"bug": name}));
    let request = json!({"excerpt": {"source": {"bug": name}, "at": u32::MAX, "size": "wide"}});
    let excerpt = ask(&mut simulator, &request);
    let (film, beat) = (&excerpt["film"], list(&excerpt["beats"]).last().unwrap());
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let side = |(reel, place): (&Value, &Value)| {
        let shot = entry(&reel["shots"], place);
        Side {
            title: text(&reel["title"]["en"]),
            subtitle: text(&reel["subtitle"]["en"]),
            mood: text(&shot["mood"]),
            verdict: text(&entry(&film["texts"], &shot["verdict"])[0]),
            description: text(&entry(&film["texts"], &shot["description"])[0]),
        }
    };
    let sides = list(&film["reels"]).iter().zip(list(&beat["shots"])).map(side);
    (story, sides.collect())
}

fn headings(sides: &[Side]) -> Vec<[&str; 3]> {
    sides
        .iter()
        .map(|side| [&*side.title, &side.subtitle, &side.verdict])
        .collect()
}

#[test]
fn min_isr_has_its_whole_fix_as_a_proposal_and_runs_until_the_brokers_are_back() {
    let (_, sides) = open("min-isr");
    let proposal = "elr_cleared_by_election=on, elr_leaderless=on, which Kafka 4.4 lacks";
    let expected = [
        ["Kafka 4.4", "with the bug", "No leader"],
        ["Proposed fix", proposal, "Writes work"],
    ];
    assert_eq!(headings(&sides), expected);
    assert!(sides.iter().all(|side| !side.description.contains("down")), "{sides:?}");
    assert!(sides[1].description.contains(": leader"), "{sides:?}");
}

#[test]
fn each_ranked_finding_has_a_picture_for_each_step_and_ends_with_its_harm_and_advice() {
    for finding in scenarios::findings::all()
        .iter()
        .filter(|finding| finding.rank.is_some())
    {
        let name = finding.name.as_str();
        let (story, sides) = open(name);
        let chapters = list(&story["chapters"]);
        assert_eq!(pictures(name).len(), chapters.len(), "{name}");
        assert!(
            chapters.iter().all(|step| step["text"]["ko"] != step["text"]["en"]),
            "{name}"
        );
        assert!(
            chapters.iter().any(|step| !list(&step["commands"]).is_empty()),
            "{name}"
        );
        assert!(
            story["advice"].is_string() && story["korean"]["advice"].is_string(),
            "{name}"
        );
        assert_eq!([&sides[0].mood, &sides[1].mood], ["bad", "good"], "{name}");
        if finding.harm != scenarios::findings::Harm::Outage {
            assert_eq!(sides[0].verdict, "m1 is lost", "{name}");
            assert!(!sides[0].description.contains("m1"), "{sides:?}");
        }
    }
}

/// Returns the caption and the description of each picture of the run with the bug.
fn pictures(name: &str) -> Vec<String> {
    let request = json!({"excerpt": {"source": {"bug": name}, "at": 0, "size": "wide"}});
    let film = &ask(&mut Simulator::default(), &request)["film"];
    let text = |place: &Value| &entry(&film["texts"], place)[0];
    let shots = list(&film["reels"][0]["shots"]).iter();
    shots
        .map(|shot| format!("{} {}", text(&shot["caption"]), text(&shot["description"])))
        .collect()
}

#[test]
fn the_pictures_of_a_ranked_finding_show_what_its_steps_say() {
    for (name, step, shown) in [
        ("full-disk", 3, "Broker 1: down, log [m1]"),
        ("full-disk", 4, "Broker 1: down, log []"),
        ("moved-elr", 2, "Broker 4: follower, log [m1]"),
        ("moved-elr", 3, "Broker 4: offline, log []"),
        ("moved-elr", 5, "Broker 4: leader, log []"),
        ("unfinished-rebuild", 2, "ISR [1,2]"),
        ("unfinished-rebuild", 3, "ISR [1,2,3]"),
        ("forgotten-proposal", 2, "AlterPartition response"),
        ("forgotten-proposal", 3, "from broker 4 to broker 1"),
        ("forgotten-proposal", 4, "from the controller to broker 1"),
        ("forgotten-proposal", 5, "m1 is acknowledged"),
    ] {
        let picture = &pictures(name)[step - 1];
        assert!(picture.contains(shown), "{name}, step {step}: {picture}");
    }
    let cancellation = &open("moved-elr").0["chapters"][2]["commands"];
    assert_eq!(*cancellation, json!(["kafka-reassign-partitions --cancel"]));
}

#[test]
fn each_finding_is_listed_and_one_without_a_trace_has_a_page() {
    let rows = ask(&mut Simulator::default(), &json!({"bugs": null}));
    for finding in scenarios::findings::all() {
        let row = list(&rows).iter().find(|row| row["name"] == finding.name).unwrap();
        assert_eq!(
            row["group"] == "finding",
            finding.standing() == scenarios::findings::Standing::Ours,
            "{row}"
        );
    }
    let (story, sides) = open("full-index");
    assert!(story["advice"].as_str().unwrap().contains("segment.index.bytes"));
    assert!(sides.is_empty());
}

#[test]
fn the_steps_of_kip_101_have_its_truncation_in_both_languages() {
    let (story, _) = open("kip-101");
    assert!(
        story["steps"].to_string().contains("cuts m1 at its own high watermark"),
        "{story}"
    );
    let mut captions = list(&story["steps"]).iter().filter_map(|step| step["korean"].as_str());
    assert!(
        captions.any(|caption| caption.contains("m1 레코드를 자릅니다")),
        "{story}"
    );
}

#[test]
fn kip_101_is_drawn_under_0_10_beside_the_fix_of_0_11() {
    let (story, sides) = open("kip-101");
    let fix = "truncation=end-of-epoch, as in Kafka 0.11 (ZooKeeper)";
    let expected = [
        ["Kafka 0.10 (ZooKeeper)", "violates no-committed-loss", "m1 is lost"],
        ["Kafka's fix", fix, "m1 survives"],
    ];
    assert_eq!(headings(&sides), expected);
    assert_eq!(story["tickets"], json!(["KIP-101", "KAFKA-1211"]));
    assert!(story["summary"].as_str().unwrap().ends_with("and may lead."));
}

#[test]
fn a_bug_is_drawn_on_a_release_that_had_it() {
    assert_eq!(open("kip-903").1[0].title, "Kafka 3.3");
    assert_eq!(open("kafka-15221").1[0].title, "Kafka 3.6");
    assert_eq!(open("empty-bootstrap").1[0].title, "Kafka 4.4");
    let (_, sides) = open("kip-279");
    assert_eq!(sides[0].title, "Kafka 1.1 (ZooKeeper)");
    assert_eq!(
        sides[1].subtitle,
        "truncation=epoch-and-end, as in Kafka 2.0 (ZooKeeper)"
    );
}

#[test]
fn a_released_fix_is_no_proposal_and_a_later_rule_is_not_the_fix() {
    for (name, title) in [
        ("kafka-15390", "Kafka's fix"),
        ("kip-853-identity", "Kafka's fix"),
        ("kip-101-power", "Kafka's fix"),
        ("kip-497", "Kafka's rule"),
        ("kafka-15591", "Proposed fix"),
    ] {
        assert_eq!(open(name).1[1].title, title, "{name}");
    }
}

#[test]
fn a_withdrawn_fix_is_not_drawn() {
    let (story, sides) = open("moved-isr");
    assert_eq!(sides.len(), 1);
    assert!(story["status"]["en"].as_str().unwrap().contains("withdrawn"));
}

#[test]
fn a_withdrawn_finding_says_so_and_names_no_release() {
    let (story, sides) = open("kafka-13407");
    assert!(story["title"].as_str().unwrap().starts_with("Withdrawn: "));
    assert!(story["status"]["en"].as_str().unwrap().contains("withdrawn"));
    assert_eq!(story["releases"], json!([]));
    assert_eq!([&sides[0].title, &sides[1].title], ["A weakened rule", "Kafka's rule"]);
}

#[test]
fn a_record_that_a_replica_can_still_serve_is_not_called_lost() {
    assert_eq!(open("unreadable-leader").1[0].verdict, "Violated");
    assert_eq!(open("moved-elr").1[0].verdict, "m1 is lost");
}

#[test]
fn the_list_separates_history_risks_and_findings() {
    let rows = ask(&mut Simulator::default(), &json!({"bugs": null}));
    let row = |name: &str| list(&rows).iter().find(|row| row["name"] == name).unwrap();
    let groups = [
        (
            "history",
            &["kip-101", "emptied-elr", "kafka-14808", "kafka-20961", "quorum-epoch"][..],
        ),
        ("accepted", &["acks-one", "last-known-leader", "copied-gap"]),
        ("finding", &["moved-elr", "moved-directory", "late-directory"]),
        ("weakened", &["kip-320-fetch", "kip-497"]),
        ("history", &["lossy-restart", "stale-expansion"]),
    ];
    for (group, names) in groups {
        names
            .iter()
            .for_each(|name| assert_eq!(row(name)["group"], group, "{name}"));
    }
    assert_eq!(row("kip-101")["releases"], json!(["zk-0.8.1", "zk-0.10"]));
    assert_eq!(row("quorum-epoch")["tickets"], json!(["KAFKA-20488"]));
    assert_eq!(row("lossy-restart")["tickets"], json!(["KIP-966"]));
    assert_eq!(row("late-proposal")["isComplete"], false);
    // `#bug=all` is the address of the list.
    assert!(list(&rows).iter().all(|row| row["name"] != "all"));
}

#[test]
fn findings_are_listed_by_rank_with_their_releases_even_without_a_trace() {
    let rows = ask(&mut Simulator::default(), &json!({"bugs": null}));
    let first = &list(&rows)[0];
    assert_eq!((&first["name"], &first["rank"]), (&json!("full-disk"), &json!(1)));
    let releases = json!(["kraft-4.0", "kraft-4.1", "kraft-4.2", "kraft-4.3", "kraft-4.4"]);
    assert_eq!(first["releases"], releases);
    let (story, _) = open("full-disk");
    assert_eq!(story["affected"], "4.0 to 4.4 with KRaft");
    assert_eq!(story["seen"], *Finding::named("full-disk").unwrap().seen);

    let untraced = list(&rows)
        .iter()
        .find(|row| row["name"] == "deleted-divergence")
        .unwrap();
    assert_eq!(untraced["hasTrace"], false);
    assert_eq!(untraced["description"], "docs/findings/deleted-divergence.md");
}

#[test]
fn an_earlier_name_opens_and_an_unknown_one_is_refused() {
    assert_eq!(open("cleared-elr").0["name"], "min-isr");
    let response = Simulator::default().answer(r#"{"bug": "moved-isr-fix"}"#);
    assert!(response.contains("No bug has the name"), "{response}");
}

#[test]
fn a_run_with_its_bug_is_violated_even_if_a_copy_of_the_record_remains() {
    for name in ["shadowed-segment", "kafka-13773", "kafka-15375"] {
        assert_eq!(open(name).1[0].verdict, "Violated", "{name}");
    }
}

/// The story ends with a follower's retries, which also repeat with the fix until the controller's request has arrived.
#[test]
fn a_fix_is_shown_although_the_last_steps_of_the_trace_still_form_a_cycle() {
    let (_, sides) = open("kafka-16463");
    assert_eq!([&*sides[1].title, &sides[1].mood], ["Kafka's fix", "good"]);
}

#[test]
fn no_page_names_a_release_or_a_fix_wrongly() {
    let rows = ask(&mut Simulator::default(), &json!({"bugs": null}));
    let is_full = std::env::var_os("FULL_TESTS").is_some_and(|value| value == "1");
    let traced = list(&rows).iter().filter(|row| row["hasTrace"] == true);
    for row in traced.step_by(if is_full { 1 } else { SAMPLE_EVERY }) {
        let name = row["name"].as_str().unwrap();
        let (story, sides) = open(name);
        assert_eq!(sides[0].mood, "bad", "{name}");
        assert!(!list(&story["steps"]).is_empty(), "{name}");
        if let Some(record) = sides[0].verdict.strip_suffix(" is lost") {
            let mut leaders = sides[0].description.split(". ").filter(|row| row.contains(": leader"));
            assert!(!leaders.any(|row| row.contains(record)), "{name}: {sides:?}");
        }
        if sides[0].title.starts_with("Kafka") {
            assert!(list(&row["releases"]).contains(&story["preset"]), "{name}: {sides:?}");
        }
        let Some(fixed) = sides.get(1) else {
            let is_unfixed = Defect::named(name).is_none() && embedded_card(name).is_none();
            assert!(
                is_unfixed || row["group"] == "accepted" || name == "moved-isr",
                "{name}"
            );
            continue;
        };
        assert_ne!(fixed.mood, "bad", "{name}: {fixed:?}");
        let fix = &story["fix"];
        if fixed.title == "Kafka's fix" {
            assert_eq!(row["group"], "history", "{name}");
            assert!(!list(&row["releases"]).contains(&fix["preset"]), "{name}: {fixed:?}");
        }
        if row["group"] == "finding" {
            assert_eq!(fixed.title, "Proposed fix", "{name}");
            assert!(
                fix["preset"] == NEWEST || fix["preset"] == NEWEST_WITH_ZOOKEEPER,
                "{name}"
            );
            for (switch, value) in Defect::named(name).unwrap().fix {
                let part = format!("{switch}={value}");
                assert!(sides.iter().any(|side| side.subtitle.contains(&part)), "{name}: {part}");
            }
        }
    }
}

#[test]
fn a_leader_is_drawn_waiting_for_the_broker_that_it_has_asked_to_add() {
    let request = json!({"excerpt": {"source": {"bug": "forgotten-proposal"}, "at": 0, "size": "wide"}});
    let film = &ask(&mut Simulator::default(), &request)["film"];
    assert!(film.to_string().contains("also waits for broker 4"));
}
