//! Generates the table of `docs/findings.md` from `scenarios::findings`, and fails if the page is out of date.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use models::rules::defects::DEFECTS;
use models::rules::{ControlPlane, FeatureRelease, RulesInForce};
use scenarios::findings::{self, Finding};
use sim_diagnosis::known::{self, KnownKind};

/// The lines of the page between which all text is generated.
const START: &str = "<!-- The test `documented_findings` writes this table from scenarios/findings.ron. -->\n";
const END: &str = "\n<!-- End of the generated table. -->\n";

fn heading(row: &Finding) -> &'static str {
    match row.rank {
        Some(_) => "The five that matter most",
        None => row.harm.text(),
    }
}

/// Fails if a row does not fit the list of defects.
fn check_row(row: &Finding) -> Result<(), String> {
    let name = &row.name;
    let is_known = known::all().iter().any(|known| known.name == *name);
    let has_reason = row.unlisted.as_ref().is_some_and(|own| !own.because.is_empty());
    let title = row.title_and_page().map_or("", |(title, _)| title);
    match (is_known, has_reason) {
        (false, false) => Err(format!("`{name}` is no known defect, so its row must say why")),
        (true, true) => Err(format!("`{name}` is a known defect, so remove its `unlisted`")),
        (true, false) if row.presets().is_empty() && !title.starts_with("withdrawn: ") => {
            Err(format!("`{name}` affects no release, so give its `releases`"))
        }
        (true, false) | (false, true) => Ok(()),
    }
}

fn line(row: &Finding) -> Result<String, String> {
    check_row(row)?;
    let (title, page) = row.title_and_page().unwrap();
    let link = match page.strip_prefix("docs/") {
        Some(in_manual) => in_manual.trim_start_matches("findings.md").to_owned(),
        None => format!("../{page}"),
    };
    let cells = [
        format!("[`{}`]({link}): {title}", row.name),
        row.releases_text(),
        format!("*{}:* {}", row.needs.word(), row.conditions),
        format!("{}. Found by {}", row.seen, row.found_by),
        row.fix.as_deref().unwrap_or("not tried").to_owned(),
        row.ticket.as_deref().unwrap_or("none found").to_owned(),
    ];
    Ok(format!("| {} |\n", cells.join(" | ")))
}

/// Fails unless each defect that a newest release still has, in either list, has exactly one row.
fn check_names(rows: &[Finding]) -> Result<(), String> {
    let mut names = BTreeSet::new();
    if let Some(row) = rows.iter().find(|row| !names.insert(row.name.as_str())) {
        return Err(format!("`{}` has two rows", row.name));
    }
    let newest = [ControlPlane::Kraft, ControlPlane::ZooKeeper]
        .map(|plane| RulesInForce::of_preset(&FeatureRelease::newest(plane).preset));
    let of_models = DEFECTS
        .iter()
        .filter(|defect| newest.iter().any(|rules| defect.is_unfixed(rules)));
    let of_searches = known::all()
        .iter()
        .filter(|known| known.kind == KnownKind::Defect && !known.is_historic());
    let mut open = of_models
        .map(|defect| defect.name)
        .chain(of_searches.map(|known| known.name.as_str()));
    match open.find(|name| !names.contains(name)) {
        Some(name) => Err(format!("`{name}` has no row in scenarios/findings.ron")),
        None => Ok(()),
    }
}

fn table(rows: &[Finding]) -> Result<String, String> {
    check_names(rows)?;
    let mut text =
        "\n| Finding | Releases | Conditions | Seen | Fix | Ticket |\n|---|---|---|---|---|---|\n".to_owned();
    for group in rows.chunk_by(|row, next| heading(row) == heading(next)) {
        text += &format!("| **{}** | | | | | |\n", heading(&group[0]));
        for row in group {
            text += &line(row)?;
        }
    }
    Ok(text)
}

fn in_repository(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path)
}

fn read(path: &str) -> String {
    std::fs::read_to_string(in_repository(path)).unwrap_or_else(|why| panic!("{path}: {why}"))
}

#[test]
fn the_manual_has_a_current_row_for_each_finding() {
    let generated = table(findings::all()).unwrap_or_else(|problem| panic!("{problem}"));
    let page = read("docs/findings.md");
    let (before, rest) = page.split_once(START).expect("the page marks the start of its table");
    let (_, after) = rest.split_once(END).expect("the page marks the end of its table");
    let current = format!("{before}{START}{generated}{END}{after}");
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        return std::fs::write(in_repository("docs/findings.md"), current).expect("the page can be written");
    }
    assert!(
        page == current,
        "docs/findings.md is outdated. UPDATE_EXPECT=1 writes it"
    );
}

#[test]
fn a_missing_a_repeated_and_an_unknown_row_are_refused() {
    let all = findings::all();
    let refusal = |rows: &[Finding]| table(rows).unwrap_err();
    // Only the first of these is in the list of `models`.
    for name in ["moved-elr", "skipped-marker"] {
        let others: Vec<Finding> = all.iter().filter(|row| row.name != name).cloned().collect();
        assert_eq!(
            refusal(&others),
            format!("`{name}` has no row in scenarios/findings.ron")
        );
    }
    let mut more = all.to_vec();
    more.push(all[0].clone());
    assert_eq!(refusal(&more), format!("`{}` has two rows", all[0].name));
    more[0].name = "moved-erl".to_owned();
    assert_eq!(
        refusal(&more),
        "`moved-erl` is no known defect, so its row must say why"
    );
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
        let section = sections.find(|text| text.starts_with(&format!("## {rank}. "))).unwrap();
        let releases = row.releases_text();
        let (with_kraft, _) = releases.split_once(" with KRaft").unwrap();
        for expected in [
            format!("**Releases:** {with_kraft}"),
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
