//! Tests the appearance of answers: colours only on request or on a terminal, and ASCII characters on request.

use crate::folder::{Folder, Ran, ran};

fn with(folder: &Folder, args: &[&str], no_color: Option<&str>) -> Ran {
    let mut command = folder.command(args);
    if let Some(value) = no_color {
        command.env("NO_COLOR", value);
    }
    ran(command.output().expect("the program was built"))
}

const FOUND: [&str; 5] = ["explore", "tour", "--release", "hw-truncation", "--color"];

fn found(when: &'static str) -> [&'static str; 6] {
    let [a, b, c, d, e] = FOUND;
    [a, b, c, d, e, when]
}

#[test]
fn a_pipe_gets_no_colour_unless_it_is_asked_for() {
    let folder = Folder::new();
    let plain = with(&folder, &found("auto"), None).stdout;
    assert!(!plain.contains('\x1b'));
    assert_eq!(plain, with(&folder, &found("never"), None).stdout);
    let colored = with(&folder, &found("always"), None).stdout;
    assert!(colored.contains("\x1b["), "{colored}");
    assert_eq!(without_colour(&colored), plain);
    assert_eq!(
        with(&folder, &found("always"), Some("1")).stdout,
        colored,
        "--color always is stronger than NO_COLOR"
    );
}

#[test]
fn errors_read_the_same_with_and_without_colour() {
    let folder = Folder::new();
    folder.write("a.ron", "(name: \"a\", scrpt: [])");
    let plain = with(&folder, &["run", "a.ron", "--color", "never"], None).stderr;
    let colored = with(&folder, &["run", "a.ron", "--color", "always"], None).stderr;
    assert!(colored.contains("\x1b["));
    assert_eq!(without_colour(&colored), plain);
}

#[test]
fn ascii_has_no_drawings() {
    let folder = Folder::new();
    for line in [
        "list properties no-committed-loss --ascii",
        "explore --seed 7 --sampler swarm --runs 200 --ascii",
        "list --ascii",
    ] {
        let stdout = folder.line(line).stdout;
        let drawn = stdout
            .chars()
            .find(|letter| ('\u{2190}'..='\u{21ff}').contains(letter) || ('\u{2500}'..='\u{259f}').contains(letter));
        assert_eq!(drawn, None, "sim {line}\n{stdout}");
    }
}

#[test]
fn prose_can_be_korean_and_names_stay() {
    let folder = Folder::new();
    let english = folder.line("list properties --lang en").stdout;
    let korean = folder.line("list properties --lang ko").stdout;
    assert!(korean.contains("리더") && !english.contains("리더"), "{korean}");
    let names = |text: &str| {
        text.lines()
            .filter(|line| !line.starts_with(' '))
            .map(|line| line.split_whitespace().next().unwrap().to_owned())
            .collect::<Vec<_>>()
    };
    assert_eq!(names(&english), names(&korean));
}

#[test]
fn commands_without_korean_texts_say_so_once() {
    let folder = Folder::new();
    let hint =
        "--lang ko has no effect here: only the lessons, the web UI, HTML reports and `sim list` have Korean texts\n";
    assert_eq!(folder.line("describe tour --lang ko").stderr, hint);
    for line in [
        "describe tour --lang en",
        "describe tour --lang ko --quiet",
        "lab list --lang ko",
    ] {
        assert_eq!(folder.line(line).stderr, "", "sim {line}");
    }
}

#[test]
fn the_width_of_the_terminal_does_not_change_pipes() {
    let folder = Folder::new();
    for line in [
        "list releases",
        "explore --help",
        "explore --seed 7 --sampler swarm --runs 200",
    ] {
        let words: Vec<&str> = line.split_whitespace().collect();
        let mut narrow = folder.command(&words);
        let narrow = ran(narrow.env("COLUMNS", "50").output().expect("the program was built"));
        assert_eq!(narrow.stdout, folder.line(line).stdout, "sim {line}");
    }
}

#[test]
fn json_is_one_object_on_one_line() {
    let folder = Folder::new();
    for line in [
        "list releases",
        "list settings",
        "explore --seed 7 --sampler swarm --runs 200",
        "check smallest --release hw-truncation",
        "spec kip-320",
        "spec zab --faults kill=1",
        "selfcheck --seeds 1",
    ] {
        let stdout = folder.line(&format!("{line} --format json")).stdout;
        assert_eq!(stdout.lines().count(), 1, "sim {line}\n{stdout}");
        assert!(stdout.starts_with("{\"schema\":\"sim."), "sim {line}\n{stdout}");
    }
    let refused = folder.line("explore nothing --format json");
    assert!(
        refused.stderr.starts_with("{\"kind\":\"io\",\"severity\":\"error\","),
        "{}",
        refused.stderr
    );
}

fn without_colour(text: &str) -> String {
    let mut plain = String::new();
    let mut rest = text;
    while let Some(at) = rest.find('\x1b') {
        plain.push_str(&rest[..at]);
        rest = rest[at..].split_once('m').map_or("", |(_, rest)| rest);
    }
    plain + rest
}
