//! Generates the pages of the findings from their folders in `scenarios/bugs`, and fails if one is out of date.

use std::path::{Path, PathBuf};

use scenarios::bugs::record::Record;
use scenarios::diagnosis::known::Status;
use scenarios::findings::{self, Control, Finding, OnServers, Standing};

/// The lines of `docs/findings.md` between which all text is generated.
const START: &str = "<!-- The test `documented_findings` writes these sections from scenarios/bugs/. -->\n";
const END: &str = "\n<!-- End of the generated sections. -->\n";
const REST: &str = "<!-- The test `documented_findings` writes the rest of this page. -->\n";

/// The first of these headings in a source begins the notes for Kafka's maintainers.
const NOTES: [&str; 2] = ["\n## Text for the tracker\n", "\n## Evidence\n"];
/// This section of a source stays in its folder.
const REGRESSION: &str = "\n## The regression test\n";

fn heading(row: &Finding) -> Option<&'static str> {
    (row.standing() == Standing::Ours).then_some(match row.rank {
        Some(_) => "Among the five that matter",
        None => row.harm.text(),
    })
}

fn line(row: &Finding) -> String {
    let ticket = row
        .reported_in()
        .map(|ticket| format!(" ({ticket})"))
        .unwrap_or_default();
    let cells = [
        format!("[`{0}`]({0}.md): {1}{ticket}", row.name, row.account().title),
        row.releases_text(),
        format!("*{}:* {}", row.needs.word(), row.conditions),
        row.seen.clone(),
    ];
    format!("| {} |\n", cells.join(" | "))
}

fn table(rows: &[Finding]) -> String {
    let mut rows = rows.to_vec();
    rows.sort_by_key(Finding::standing);
    let mut text = String::new();
    for part in rows.chunk_by(|row, next| row.standing() == next.standing()) {
        text += &format!(
            "\n## {}\n\n{} of {}.\n",
            part[0].standing().text(),
            part.len(),
            rows.len()
        );
        for group in part.chunk_by(|row, next| heading(row) == heading(next)) {
            text.extend(heading(&group[0]).map(|heading| format!("\n### {heading}\n")));
            text += "\n| Finding | Releases | Conditions | Seen |\n|---|---|---|---|\n";
            text.extend(group.iter().map(line));
        }
    }
    text
}

/// Returns the section of a ranked finding in `docs/findings.md`.
fn section(row: &Finding) -> Option<String> {
    let (name, account) = (&row.name, row.account());
    let lines = [
        format!("\n## {}. {}\n\n{}\n", row.rank?, account.title, account.summary),
        format!("- **Releases:** {}.", row.releases_text()),
        format!("- **Conditions:** {}.", row.conditions),
        format!("- **What to do today:** {}", account.advice?),
        format!("- **More:** [the steps](findings/{name}.md), their pictures at [`#bug={name}`](page.md), and"),
        format!("  [a text for Kafka's tracker](../real/findings/{name}.md#text-for-the-tracker).\n"),
    ];
    Some(lines.join("\n"))
}

/// Returns the paths and the texts of a finding's page, and of its notes if it has any.
fn pages(row: &Finding) -> Vec<(String, String)> {
    let name = &row.name;
    // A page is one level less deep than its source.
    let source = read(&format!("scenarios/bugs/{name}/story.md")).replace("](../../../", "](../../");
    let english = source.split("\n\n# ").next().unwrap();
    let english = english.split(REGRESSION).next().unwrap().trim_end().to_owned() + "\n";
    let notes_at = NOTES.iter().find_map(|heading| english.find(heading));
    let (text, notes) = english.split_at(notes_at.unwrap_or(english.len()));
    let head = format!("{REST}<!-- Edit story.md or bug.ron in scenarios/bugs/{name}/. -->\n\n");
    let mut page = format!("{head}{text}\n## Status\n\n");
    page.extend(
        row.facts()
            .iter()
            .map(|(label, fact)| format!("- **{label}:** {fact}.\n")),
    );
    page += &format!(
        "\n[All findings](README.md) explains these terms. The web UI has this one at [`#bug={name}`](../page.md).\n"
    );
    if Record::named(name).unwrap().story().is_some() {
        page += &format!("`sim replay {name}` shows it in the model.\n");
    }
    let mut pages = Vec::new();
    if !notes.is_empty() {
        page += &format!("[The notes for a report](../../real/findings/{name}.md) have the details.\n");
        let links = format!(
            "[The finding](../../{}) has the steps, and [the README](README.md) has the method.",
            row.page()
        );
        pages.push((
            format!("real/findings/{name}.md"),
            format!("{head}# {name}: notes for a report\n\n{links}\n{notes}"),
        ));
    }
    pages.push((row.page(), page));
    pages
}

/// Returns the table of contents with a line for each ranked finding. The index links to the other findings.
fn with_sidebar(contents: &str) -> String {
    const OVERVIEW: &str = "(findings.md)\n";
    const INDEX: &str = "- [All findings]";
    let (before, rest) = contents.split_once(OVERVIEW).unwrap();
    let (_, after) = rest.split_once(INDEX).unwrap();
    let ranked = findings::all().iter().filter(|row| row.rank.is_some());
    let entry = |row: &Finding| format!("  - [{}](findings/{}.md)\n", row.account().title, row.name);
    let lines: String = ranked.map(entry).collect();
    format!("{before}{OVERVIEW}{lines}{INDEX}{after}")
}

fn in_repository(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path)
}

fn read(path: &str) -> String {
    std::fs::read_to_string(in_repository(path)).unwrap_or_else(|why| panic!("{path}: {why}"))
}

#[test]
fn the_manual_has_a_current_row_for_each_finding() {
    let generated = table(findings::all());
    let page = read("docs/findings.md");
    let (before, rest) = page
        .split_once(START)
        .expect("the page marks the start of its sections");
    let (_, after) = rest.split_once(END).expect("the page marks the end of its sections");
    let sections: String = findings::all().iter().filter_map(section).collect();
    let index = read("docs/findings/README.md");
    let (legend, _) = index.split_once(REST).expect("the index marks its tables");
    let overviews = [
        ("docs/SUMMARY.md".to_owned(), with_sidebar(&read("docs/SUMMARY.md"))),
        (
            "docs/findings.md".to_owned(),
            format!("{before}{START}{sections}{END}{after}"),
        ),
        (
            "docs/findings/README.md".to_owned(),
            format!("{legend}{REST}{generated}"),
        ),
    ];
    for (path, current) in findings::all().iter().flat_map(pages).chain(overviews) {
        if std::env::var_os("UPDATE_EXPECT").is_some() {
            std::fs::write(in_repository(&path), &current).expect("the page can be written");
        }
        assert!(read(&path) == current, "{path} is outdated. UPDATE_EXPECT=1 writes it");
    }
}

#[test]
fn what_others_have_reported_or_intended_does_not_count_as_ours() {
    for (name, standing) in [
        ("lossy-restart", Standing::ReportedByOthers),
        ("stale-expansion", Standing::ReportedByOthers),
        ("skipped-marker", Standing::ReportedByOthers),
        ("aborted-commit", Standing::Intended),
        // Its ticket is the change that has introduced it.
        ("full-disk", Standing::Ours),
    ] {
        assert_eq!(Finding::named(name).unwrap().standing(), standing, "{name}");
    }
    for row in findings::all() {
        let says_so = row.account().title.starts_with("Withdrawn: ");
        assert_eq!(says_so, row.standing() == Standing::Withdrawn, "{}", row.name);
    }
}

fn ticket_fact(name: &str) -> String {
    let mut facts = Finding::named(name).unwrap().facts().into_iter();
    facts.find(|(label, _)| *label == "Ticket").unwrap().1
}

#[test]
fn a_finding_that_kafka_knows_names_its_ticket_and_the_state_of_its_fix() {
    for (name, ticket, pull_request, state) in [
        ("unfinished-rebuild", "KAFKA-17249", 23569, "open on 8 October 2026"),
        ("half-commit", "KAFKA-21349", 23943, "trunk on 27 October 2026"),
        ("outdated-coordinator", "KAFKA-21181", 23831, "trunk on 20 October 2026"),
        ("repeated-write", "KAFKA-21062", 23639, "in review on 6 November 2026"),
        ("skipped-marker", "KAFKA-20734", 22680, "trunk on 27 October 2026"),
        ("first-partition", "KAFKA-21266", 23895, "open on 17 October 2026"),
        ("empty-bootstrap", "KAFKA-21190", 23650, "open in early October 2026"),
    ] {
        let finding = Finding::named(name).unwrap();
        assert_eq!(finding.standing(), Standing::ReportedByOthers, "{name}");
        assert_eq!(finding.reported_in(), Some(ticket), "{name}");
        let fact = ticket_fact(name);
        for part in [&format!("apache/kafka#{pull_request}"), state, "second-hand"] {
            assert!(fact.contains(part), "{name} lacks `{part}`: {fact}");
        }
    }
}

#[test]
fn a_similar_title_is_named_but_does_not_count_as_a_report() {
    for (name, remark) in [
        ("late-heartbeat", "apache/kafka#23740"),
        ("late-offset-commit", "apache/kafka#23740"),
        ("full-disk", "none found"),
        ("moved-elr", "none found"),
        ("min-isr", "none found"),
        ("forgotten-proposal", "none found"),
        ("early-marker", "none found"),
    ] {
        assert_eq!(Finding::named(name).unwrap().reported_in(), None, "{name}");
        assert!(ticket_fact(name).contains(remark), "{name}");
    }
}

#[test]
fn a_ranked_finding_gets_a_new_ticket_only_if_it_has_none() {
    let guide = read("real/patches/README.md");
    for row in findings::all().iter().filter(|row| row.rank.is_some()) {
        let is_to_be_filed = guide.contains(&format!("| [`{}`]", row.name));
        assert_eq!(is_to_be_filed, row.reported_in().is_none(), "{}", row.name);
        assert!(row.reported_in().is_none_or(|ticket| guide.contains(ticket)));
    }
}

#[test]
fn each_result_on_whole_servers_has_its_plan_and_its_control() {
    for row in findings::all() {
        let name = &row.name;
        let has = |ending: &str| in_repository(&format!("real/findings/{name}{ending}")).exists();
        let is_withdrawn = matches!(row.servers, OnServers::Withdrawn { .. });
        assert_eq!(is_withdrawn, row.standing() == Standing::Withdrawn, "{name}");
        let has_run = is_withdrawn || matches!(row.servers, OnServers::Reproduced { .. });
        assert_eq!(has(".plan.ron") || has(".trace.ron"), has_run, "{name}");
        if let OnServers::Reproduced { control, .. } = row.servers {
            let has_control = match control {
                Control::OwnPlan => has("-control.plan.ron"),
                Control::Step => read(&format!("real/findings/{name}.plan.ron")).contains("title: \"control: "),
            };
            assert!(has_control, "{name}");
        }
    }
}

#[test]
fn each_open_bug_that_a_search_names_has_its_evidence() {
    let is_open = |record: &&Record| matches!(record.status, Status::Reported | Status::Unreported);
    for record in Record::all().iter().filter(is_open) {
        assert!(
            record.signature.is_none() || record.evidence.is_some(),
            "{}",
            record.name
        );
    }
}

#[test]
fn each_of_the_first_five_has_its_releases_advice_picture_report_and_control() {
    let page = read("docs/findings.md");
    let rows = findings::all();
    let mut ranked: Vec<(usize, &Finding)> = rows.iter().filter_map(|row| Some((row.rank?, row))).collect();
    ranked.sort_by_key(|(rank, _)| *rank);
    assert!(ranked.iter().map(|(rank, _)| *rank).eq(1..=5));
    for (rank, row) in ranked {
        let name = &row.name;
        let mut sections = page.split("\n#");
        let section = sections.find(|text| text.starts_with(&format!("# {rank}. "))).unwrap();
        assert_eq!(
            row.korean_account().unwrap().steps.len(),
            row.account().steps.len(),
            "{name}"
        );
        for expected in [
            format!("**Releases:** {}", row.releases_text()),
            "**Conditions:**".to_owned(),
            "**What to do today:**".to_owned(),
            format!("#bug={name}`"),
            format!("real/findings/{name}.md#text-for-the-tracker"),
        ] {
            assert!(section.contains(&expected), "the section of {name} lacks {expected}");
        }
        assert!(read(&format!("real/findings/{name}.md")).contains("\n## Text for the tracker\n"));
        assert!(
            in_repository(&format!("real/findings/{name}-control.plan.ron")).exists(),
            "{name}"
        );
    }
}
