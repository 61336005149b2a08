//! Opens the pages of `sim report` in a real browser, if one is installed.

use std::env;
use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::LazyLock;

use crate::folder::Folder;
use crate::needs::has;
use crate::sample::sample;

const BROWSERS: [&str; 3] = ["chromium", "chromium-browser", "google-chrome"];

/// Opens a page, and returns its elements after its program has run, and the messages of its console.
fn open(address: &str) -> Option<(String, Vec<String>)> {
    let folder = Folder::new();
    let profile = format!("--user-data-dir={}", folder.path().display());
    let flags = [
        "--headless=new",
        "--no-sandbox",
        "--disable-gpu",
        "--disable-dev-shm-usage",
        // The browser behaves the same with and without a network.
        "--host-resolver-rules=MAP * ~NOTFOUND",
        "--disable-background-networking",
        "--disable-component-update",
        "--no-first-run",
        "--virtual-time-budget=3000",
        "--enable-logging=stderr",
        "--dump-dom",
    ];
    let ended = BROWSERS.iter().find_map(|browser| {
        let mut command = Command::new(browser);
        command.args(flags).args([&profile, address]).stdin(Stdio::null());
        command.output().ok()
    })?;
    let said = String::from_utf8_lossy(&ended.stderr);
    Some((String::from_utf8_lossy(&ended.stdout).into_owned(), console(&said)))
}

/// Returns the console messages in a browser's log, except those of its own pages, such as `chrome://newtab`.
fn console(log: &str) -> Vec<String> {
    // A message can have several lines, and ends with its source.
    let is_internal = |message: &str| {
        message
            .split_once("\", source: ")
            .is_some_and(|(_, source)| source.starts_with("chrome"))
    };
    log.split(":CONSOLE")
        .skip(1)
        .filter(|message| !is_internal(message))
        .map(str::to_owned)
        .collect()
}

#[test]
fn only_the_messages_of_the_browsers_own_pages_are_ignored() {
    for (source, count) in [("chrome://newtab/", 0), ("file:///chrome/a.html", 1), ("", 1)] {
        let log = format!("[1:INFO:CONSOLE:7] \"two\nlines\", source: {source} (7)\n");
        assert_eq!(console(&log).len(), count, "{log}");
    }
}

/// Adds a program at the end of a page.
fn with_program(page: &str, program: &str) -> String {
    page.replace("</body>", &format!("<script type=\"module\">{program}</script></body>"))
}

/// Returns true if a browser starts. One may be installed and still not start, such as in a container without shared memory.
fn has_browser() -> bool {
    static STARTS: LazyLock<bool> =
        LazyLock::new(|| open("data:text/html,<p>hello</p>").is_some_and(|(elements, _)| elements.contains("hello")));
    has("Chromium", *STARTS)
}

#[test]
#[ignore = "slow"]
fn a_page_shows_each_step_without_an_error() {
    if !has_browser() {
        return;
    }
    let folder = Folder::new();
    folder.line("explore tour --release hw-truncation --seed 294 --sampler swarm --runs 1");
    folder.line("report out/hw-truncation-294.trace.ron --out page.html");
    let page = folder.path().join("page.html");
    for (place, shown) in [
        ("#step=1", "Step 1 of 12"),
        ("#step=7&tab=logs", "Step 7 of 12"),
        ("#step=12&lang=ko", "12"),
    ] {
        let (elements, console) = open(&format!("file://{}{place}", page.display())).expect("the browser has started");
        assert!(elements.contains(shown), "{place}: {shown} is missing");
        assert_eq!(console, Vec::<String>::new(), "{place}");
    }
}

/// Plays a lab: gives the right answer to each question, shows each result, and changes the language.
const PLAYER: &str = include_str!("browser/player.js");

/// Shows the scores of all labs, each in its own frame.
const SCORES: &str = r#"<body><script>
addEventListener("message", ({ data }) => document.body.append(data));
</script>"#;

#[test]
#[ignore = "slow"]
fn each_lab_is_played_to_its_end() {
    if !has_browser() {
        return;
    }
    let folder = Folder::new();
    let (mut frames, mut scores) = (SCORES.to_owned(), Vec::new());
    for lab in scenarios::lab::ALL {
        let lab = lab.lab();
        folder.line(&format!("report --lab {} --out lab.html --lang ko", lab.number));
        let page = with_program(&folder.read("lab.html"), PLAYER);
        folder.write(&format!("lab-{}.html", lab.number), page);
        frames += &format!("<iframe src=\"lab-{}.html\"></iframe>\n", lab.number);
        let count = lab.steps.iter().map(|step| step.predict.len()).sum::<usize>();
        scores.push(format!(
            "lab {}: {count} of {count} predictions were right.",
            lab.number
        ));
    }
    folder.write("labs.html", frames);
    let labs = folder.path().join("labs.html");
    let (elements, console) = open(&format!("file://{}", labs.display())).expect("the browser has started");
    let missed: Vec<&String> = scores.iter().filter(|score| !elements.contains(*score)).collect();
    assert_eq!(missed, Vec::<&String>::new());
    assert_eq!(console, Vec::<String>::new());
}

/// Walks through all steps and tabs of all traces by keyboard, and writes down the traces that do not end at their last step.
const WALKER: &str = include_str!("browser/walker.js");
const TRACES_PER_PAGE: usize = 12;

#[test]
#[ignore = "slow"]
fn each_trace_of_the_catalogue_is_walked_by_keyboard() {
    if !has_browser() {
        return;
    }
    let bugs = Path::new(env!("CARGO_MANIFEST_DIR")).join("../scenarios/bugs");
    let bugs = fs::read_dir(bugs).expect("the catalogue is there");
    let traces = bugs.map(|bug| bug.expect("the folder can be read").path().join("regression.trace.ron"));
    let mut traces: Vec<String> = traces
        .filter(|trace| trace.exists())
        .map(|trace| format!("\"{}\"", trace.display()))
        .collect();
    traces.sort();
    // One page with all traces would need gigabytes of memory. A page needs two, so that one can be shown beside the other.
    let traces = sample(traces, 15);
    for first in (0..traces.len() - 1).step_by(TRACES_PER_PAGE - 1) {
        walk(&traces[first..traces.len().min(first + TRACES_PER_PAGE)]);
    }
}

fn walk(traces: &[String]) {
    let folder = Folder::new();
    let ran = folder.line(&format!("report {} --out all.html", traces.join(" ")));
    let steps = ran
        .stdout
        .split(' ')
        .rev()
        .nth(1)
        .expect("the answer has the number of steps");
    let page = folder.read("all.html");
    let page = with_program(&page, WALKER);
    folder.write("walked.html", page);
    let walked = folder.path().join("walked.html");
    let (elements, console) = open(&format!("file://{}", walked.display())).expect("the browser has started");
    let end = format!("walked {} steps, stuck in: none", steps.replace(',', ""));
    assert!(elements.contains(&end), "{end}: {:?}", elements.split("walked ").last());
    assert_eq!(console, Vec::<String>::new());
}

/// Checks a page with axe-core.
const CHECKER: &str = include_str!("browser/axe.js");

/// `.ci/run` downloads axe-core, and puts its path into `AXE`.
#[test]
#[ignore = "slow"]
fn axe_finds_nothing_wrong_with_a_page() {
    let axe = env::var("AXE").unwrap_or_default();
    if !has("the path of axe-core in AXE", !axe.is_empty()) || !has_browser() {
        return;
    }
    let axe = fs::read_to_string(axe).expect("the file is there");
    let folder = Folder::new();
    folder.line("explore tour --release hw-truncation --seed 294 --sampler swarm --runs 1");
    folder.line("report out/hw-truncation-294.trace.ron --out report.html");
    folder.line("report --lab 7 --out lab.html");
    for page in ["report.html", "lab.html"] {
        let checked =
            with_program(&folder.read(page), CHECKER).replace("</head>", &format!("<script>{axe}</script></head>"));
        folder.write(page, checked);
    }
    let report = [
        "#step=9&tab=describe",
        "#step=9&tab=logs",
        "#step=9&tab=beliefs&lang=ko",
        "#step=12&tab=raw",
    ];
    let report = report.map(|place| format!("report.html{place}"));
    for page in report.iter().map(String::as_str).chain(["lab.html"]) {
        let address = format!("file://{}/{page}", folder.path().display());
        let (elements, _) = open(&address).expect("the browser has started");
        let found = elements.split("axe found ").last().unwrap_or_default();
        assert!(found.starts_with("nothing."), "{page}: {found}");
    }
}
