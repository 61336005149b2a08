//! The recordings of damaged disks: their lines are parsed, their losses are reproduced, and a changed field is noticed.

use std::fmt::Write;

use sim_conform::{Blueprint, FileReport, Kinds, Report, conform};
use sim_core::{Purpose, Stream};
use sim_formats::recording::{Content, Recording};

use super::{folder, names_in, text};

fn disk_names() -> Vec<String> {
    names_in(&folder().join("disks"))
}

fn disk_text(experiment: &str) -> String {
    text(&format!("disks/{experiment}-kraft-4.4"))
}

fn report(name: &str, text: &str) -> FileReport {
    let recording = Recording::parse(text).unwrap_or_else(|error| panic!("{}", error.render(name)));
    let blueprint = Blueprint::of(&recording).expect("its cluster is modelled");
    conform(name, &recording, &Kinds::all(), &mut blueprint.cluster())
}

/// Checks the differences after the first occurrence of a text in a recording is replaced.
#[track_caller]
fn check(experiment: &str, (from, to): (&str, &str), expected: &[&str]) -> FileReport {
    let original = disk_text(experiment);
    assert!(original.contains(from), "{from} is in {experiment}");
    let report = report(experiment, &original.replacen(from, to, 1));
    let differences: Vec<&str> = report.differ.iter().map(|cell| cell.what.as_str()).collect();
    assert_eq!(differences, expected);
    report
}

#[test]
fn every_loss_is_reproduced_and_the_fields_differ_as_the_golden_report_says() {
    let one = |name: &String| report(name, &text(&format!("disks/{name}")));
    let files: Vec<FileReport> = disk_names().iter().map(one).collect();
    let mut losses = files.iter().flat_map(|file| &file.losses).peekable();
    assert!(losses.peek().is_some() && losses.all(|loss| loss.got == Some(loss.expected)));
    let mut shown = String::new();
    for line in (Report { files })
        .human()
        .lines()
        .filter(|line| !line.contains("look closer"))
    {
        writeln!(shown, "{line}").unwrap();
    }
    let path = folder().join("../tests/recordings/golden/disks.txt");
    if std::env::var_os("UPDATE_EXPECT").is_some() {
        std::fs::write(&path, &shown).unwrap();
    }
    let golden = std::fs::read_to_string(path).unwrap_or_default();
    assert_eq!(shown, golden, "UPDATE_EXPECT=1 writes it again");
}

#[test]
fn a_changed_segment_read_marker_or_state_differs_in_exactly_its_field() {
    check(
        "snapshot",
        ("10.log[10-11]", "10.log[10 11(damaged)]"),
        &["log node 1 t-0 10.log"],
    );
    check(
        "snapshot",
        ("java -> 0-25", "java -> 0-24"),
        &["answer t-0 consume records"],
    );
    check("snapshot", ("m025 -> 0@25", "m025 -> 0@24"), &["answer t-0 produce"]);
    check(
        "snapshot",
        ("last-known [1]", "last-known []"),
        &["table t-0 last-known"],
    );
    let marker = (r#"{"version":0,"brokerEpoch":15}"#, "absent");
    check("snapshot", marker, &["log node 1 data marker"]);
}

#[test]
fn a_loss_that_the_model_does_not_have_is_reported_as_not_reproduced() {
    let report = check("snapshot", ("in none 0", "in none 2"), &["answer t-0 in none"]);
    let text = Report { files: vec![report] }.human();
    assert!(
        text.lines().next().unwrap().ends_with("losses reproduced 0 of 1"),
        "{text}"
    );
}

#[test]
fn a_process_that_ends_by_itself_on_one_side_only_is_a_difference() {
    let has_it = |from, to| {
        let report = report("full", &disk_text("full").replacen(from, to, 1));
        report.differ.iter().any(|cell| cell.what == "change process 1")
    };
    assert!(has_it("== fill n1/data", "== size n1/data 16 MiB"));
    assert!(has_it(
        "~ process 1 ended by itself, status 1",
        "~ process 1 still runs"
    ));
}

#[test]
fn a_line_that_the_comparison_cannot_see_is_counted_in_the_first_line_and_is_not_equal() {
    let original = report("snapshot", &disk_text("snapshot"));
    let changed = check("snapshot", ("INFO Skipping recovery", "INFO Something else\n#"), &[]);
    assert_eq!((changed.equal, changed.not_compared.len()), (original.equal - 1, 1));
    let report = Report { files: vec![changed] };
    assert!(report.human().lines().next().unwrap().ends_with("not compared 1"));
    assert!(report.json().trim_end().ends_with(r#""not_compared":1}"#));
}

#[test]
fn only_what_is_read_through_a_wrong_index_is_not_modelled() {
    let damage = "== damage n1/data/offset-0/10.index positions+4096\n[  22.25] == pause 2";
    let text = disk_text("not-yet-copied-offset").replacen("== pause 2", damage, 1);
    let report = report("index", &text);
    assert!(!report.conforms() && report.differ.iter().all(|cell| cell.got.is_none()));
    // Broker 1 leads during two of the three reads, and when the records are counted.
    assert_eq!(report.not_compared.len(), 5);
}

#[test]
fn a_line_about_a_replica_that_does_not_exist_is_not_understood() {
    for experiment in ["directory-dropped", "last-leader"] {
        let report = report(experiment, &disk_text(experiment).replace("1:2:3", "2:3"));
        assert!(!report.not_understood.is_empty(), "{experiment}");
    }
}

#[test]
fn every_line_is_parsed_and_no_change_of_a_line_makes_the_parser_panic() {
    const PIECES: [&str; 16] = [
        " ",
        "-",
        ",",
        ":",
        "; ",
        "[",
        "]",
        "?",
        "m",
        "@",
        "/",
        "(damaged)",
        "4294967295",
        "99999999999",
        "é",
        " -> ",
    ];
    let mut stream = Stream::new(79, Purpose::Faults);
    for name in disk_names() {
        let text = text(&format!("disks/{name}"));
        let head: String = text.lines().take(2).flat_map(|line| [line, "\n"]).collect();
        for block in Recording::parse(&text).unwrap().blocks {
            assert!(!matches!(block.content, Content::Unparsed { .. }), "{name}: {block:?}");
            let line = text.lines().nth(block.line - 1).unwrap();
            for _ in (0..40).filter(|_| matches!(block.content, Content::DiskLine(_))) {
                let from = stream.range(10..=line.len() as u64) as usize;
                let to = line.len().min(from + stream.below(6) as usize);
                let changed = [&line[..from], stream.pick(&PIECES).unwrap(), &line[to..]].concat();
                let parsed = Recording::parse(&format!("{head}{changed}\n[ 999.00] == end\n"));
                let recording = parsed.unwrap_or_else(|error| panic!("{changed}: {error}"));
                sim_conform::cells(&recording);
            }
        }
    }
}
