//! Tests the page of `sim report`: its data, its texts, its file, and its program.

use std::process::Command;

use serde_json::Value;

use crate::folder::{Folder, ran, root};
use crate::needs::{has, succeeds};

const TRACE: &str = "tour-294.trace.ron";
const DATA: &str = r#"<script type="application/json" id="data">"#;

/// Returns a folder with a stored trace of 12 steps, in which a record is lost.
fn folder() -> Folder {
    let folder = Folder::new();
    let stored = root().join("stored/traces/d99ada6").join(TRACE);
    folder.write(TRACE, std::fs::read(stored).expect("the trace is stored there"));
    folder
}

/// Returns the data of a page.
fn data(page: &str) -> Value {
    let (_, rest) = page.split_once(DATA).expect("a page has data");
    let (data, _) = rest.split_once("</script>").expect("the data ends");
    serde_json::from_str(data).expect("the data is JSON")
}

#[test]
fn a_page_opens_in_korean_only_if_that_was_asked_for() {
    let folder = folder();
    for (flag, lang) in [(" --lang ko", Value::from("ko")), ("", Value::Null)] {
        let ran = folder.line(&format!("report {TRACE}{flag}"));
        assert!(!ran.stderr.contains("has no effect"), "{}", ran.stderr);
        assert_eq!(data(&folder.read("tour-294.html"))["lang"], lang);
    }
}

#[test]
fn a_page_has_every_step_of_its_trace() {
    let folder = folder();
    let ran = folder.line(&format!("report {TRACE}"));
    assert_eq!(ran.code, 0, "{}", ran.stderr);
    assert_eq!(ran.stdout, "tour-294.html   1 trace, 12 steps\n");
    let page = folder.read("tour-294.html");
    let data = data(&page);
    let trace = &data["traces"][0];
    let steps = trace["steps"].as_array().expect("a trace has steps");
    assert_eq!(steps.len(), 12);
    let replayed = folder.line(&format!("replay {TRACE}")).stdout;
    let verdict = trace["answer"][0][1].as_str().expect("a whole trace has a verdict");
    assert!(replayed.starts_with(&format!("verdict    {verdict}")), "{replayed}");
    for step in steps {
        let text = step["text"].as_str().expect("a step has a text");
        assert!(replayed.contains(text), "{text}\n{replayed}");
    }
    assert_eq!(trace["violated"]["property"], "no-committed-loss");
    assert_eq!(trace["lost"]["record"], "m1");
    let addresses: Vec<&str> = page.split("://").skip(1).collect();
    assert_eq!(addresses.len(), 1, "the name of SVG is the only address");
    assert!(addresses[0].starts_with("www.w3.org/2000/svg\""));

    let again = folder.line(&format!("report {TRACE} --out again.html"));
    assert_eq!(again.code, 0, "{}", again.stderr);
    assert_eq!(folder.read("again.html"), page, "the same trace gives the same bytes");
}

#[test]
fn texts_of_a_trace_are_never_markup() {
    let folder = folder();
    let name = "</script><script>alert(1)</script><!--";
    let text = folder.read(TRACE).replace(r#""c1""#, &format!("{name:?}"));
    folder.write("a.trace.ron", text);
    let title = "<img src=x onerror=alert(1)>";
    let ran = folder.sim(&["report", "a.trace.ron", "--title", title]);
    assert_eq!(ran.code, 0, "{}", ran.stderr);
    let page = folder.read("a.html");
    assert_eq!(page.matches("<script").count(), 2, "the data and the program");
    assert_eq!(page.matches("</script").count(), 2);
    assert!(!page.contains("<!--") && !page.contains("<img"));
    let data = data(&page);
    assert_eq!(data["traces"][0]["lanes"][0]["name"], name);
    assert_eq!(data["title"], title);
}

#[test]
fn a_file_that_cannot_be_written_is_refused_first() {
    let folder = folder();
    folder.write("notes.html", "<p>mine</p>");
    std::fs::create_dir(folder.path().join("folder.html")).expect("the folder can be made");
    for out in ["notes.html", "folder.html", "missing/a.html"] {
        let ran = folder.line(&format!("report nothing.trace.ron --out {out}"));
        assert_eq!(ran.code, 4, "{out}: {}", ran.stderr);
        assert!(ran.stderr.contains(out), "{out}: {}", ran.stderr);
    }
    assert_eq!(folder.read("notes.html"), "<p>mine</p>");
}

#[test]
fn the_program_of_a_page_shows_every_step() {
    if !has("Node.js", succeeds("node", &["--version"])) {
        return;
    }
    let folder = folder();
    assert_eq!(folder.line(&format!("report {TRACE}")).code, 0);
    let mut node = Command::new("node");
    node.arg(root().join("cli/tests/report/open.mjs"));
    let opened = ran(node
        .arg(folder.path().join("tour-294.html"))
        .output()
        .expect("node is there"));
    assert_eq!(opened.code, 0, "{}", opened.stderr);
    for step in 1..=12 {
        let heading = format!("Step {step} of 12");
        assert!(opened.stdout.contains(&heading), "{heading}\n{}", opened.stdout);
    }
}

#[test]
fn a_bug_and_a_known_defect_have_a_run_with_their_fix() {
    let folder = Folder::new();
    for (trace, has_fix) in [
        ("scenarios/bugs/kip-101/regression.trace.ron", true),
        ("scenarios/bugs/stranded-isr/regression.trace.ron", true),
        ("scenarios/bugs/late-proposal/regression.trace.ron", false),
    ] {
        let ran = folder.sim(&["report", &root().join(trace).to_string_lossy(), "--out", "a.html"]);
        assert_eq!(ran.code, 0, "{}", ran.stderr);
        assert_eq!(folder.read("a.html").contains("the fix ("), has_fix, "{trace}");
    }
}
