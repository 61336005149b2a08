//! Checks the rules of the style that a program can check, in all sources and documents. Reports `file:line: rule`.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use crate::folder::root;
use crate::repository::{NOT_OURS, SOURCES, contains_word, files, positions, read};

/// Maximum lines of a file.
const FILE_LINES_MAX: usize = 900;
/// Maximum lines of code in a function. Blank lines and comments do not count.
const FUNCTION_LINES_MAX: usize = 100;

/// Exceptions for long files: (path, reason).
const LONG_FILES: &[(&str, &str)] = &[];
/// Exceptions for long functions: (path, function, reason).
const LONG_FUNCTIONS: &[(&str, &str, &str)] = &[];

/// The crates that determine a run.
const CORE: [&str; 2] = ["sim-core", "models"];

/// The code that may write without `whole_file`: that module, and the code that works only in folders which `sim` has made for itself.
const WRITERS: [&str; 8] = [
    "sim-core/text/src/whole_file.rs",
    "checker/search/src/engine/checkpoint.rs",
    "cli/src/commands/check/checkpoint.rs",
    "ops/autopsy/src/read/unpack.rs",
    "real/src/",
    "wire/src/trial/listing.rs",
    "wire/src/trial/process.rs",
    "/build.rs",
];

/// Marks a test of the slow tier. No other test may be ignored.
const SLOW: &str = r#"#[ignore = "slow"]"#;

/// Where a word is banned.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reach {
    Everywhere,
    OutsideTests,
    /// Outside the tests and the [`WRITERS`].
    Results,
    Core,
}

/// Banned words in code, but not in strings or comments: where they are banned, the words, and the reason.
const BANS: &[(Reach, &[&str], &str)] = &[
    (
        Reach::Core,
        &["HashMap", "HashSet"],
        "its order is not deterministic: use BTreeMap, BTreeSet or Vec",
    ),
    (
        Reach::Core,
        &["f32", "f64"],
        "no floats: a probability is a `Ratio`, time is integer microseconds",
    ),
    (
        Reach::Core,
        &["std::time", "SystemTime", "Instant::now"],
        "no clock reaches a run: handlers set timers",
    ),
    (
        Reach::OutsideTests,
        &[".unwrap()"],
        "say why it cannot fail with `expect`, or return the error",
    ),
    (
        Reach::Results,
        &[
            "fs::write",
            "fs::rename",
            "fs::copy",
            "fs::create_dir",
            "fs::create_dir_all",
            "File::create",
            "File::create_new",
            "File::options",
            "OpenOptions",
        ],
        "write with `sim_text::whole_file`, which replaces no file of the user's",
    ),
    (
        Reach::Everywhere,
        &["todo!", "unimplemented!", "dbg!"],
        "unfinished code is not committed",
    ),
    (
        Reach::Everywhere,
        &["allow(dead_code)", "allow(unused"],
        "what nobody uses is removed",
    ),
    (
        Reach::Everywhere,
        &["#[ignore", "#[should_panic", "thread::sleep"],
        "tests run, return, and do not wait",
    ),
];

#[test]
fn sources_keep_the_style() {
    let mut violations = Vec::new();
    let mut long = BTreeSet::new();
    for (path, text) in SOURCES.iter() {
        violations.extend(source_violations(path, text, &mut long));
    }
    violations.extend(CORE.iter().filter_map(|name| {
        let path = format!("{name}/src/lib.rs");
        (!read(&path).contains("#![no_std]")).then(|| format!("{path}:1: `#![no_std]` is missing"))
    }));
    let files = LONG_FILES.iter().map(|(path, _)| (path.to_string(), String::new()));
    let functions = LONG_FUNCTIONS
        .iter()
        .map(|(path, name, _)| (path.to_string(), name.to_string()));
    let stale = files.chain(functions).filter(|exception| !long.contains(exception));
    violations.extend(stale.map(|(path, name)| format!("{path}:1: listed as too long, which it is not: {name}")));
    check(&violations);
}

#[test]
fn documents_mention_only_paths_that_exist() {
    let mut violations = Vec::new();
    // The change log may mention files that no longer exist.
    for path in files("md").iter().filter(|path| *path != "CHANGELOG.md") {
        violations.extend(document_violations(path, &read(path)));
    }
    check(&violations);
}

#[test]
fn each_dependency_has_its_line_in_the_decisions() {
    let path = "docs/decisions/dependencies.md";
    let reasons = read(path);
    let manifest = read("Cargo.toml");
    let lines = manifest
        .lines()
        .enumerate()
        .skip_while(|(_, line)| *line != "[workspace.dependencies]")
        .skip(1);
    let violations: Vec<String> = lines
        .take_while(|(_, line)| !line.starts_with('['))
        .filter(|(_, line)| !line.contains("path = ") && !line.starts_with('#'))
        .filter_map(|(at, line)| line.split_once(" = ").map(|(name, _)| (at, name)))
        .filter(|(_, name)| !reasons.contains(&format!("`{name}`")))
        .map(|(at, name)| format!("Cargo.toml:{}: `{name}` has no line in {path}", at + 1))
        .collect();
    check(&violations);
}

/// A library without tests saves a test program with `test = false` or `doctest = false`. Cargo would skip a later test silently.
#[test]
fn no_library_turns_off_tests_that_it_has() {
    let unit_tests = read(".ci/unit-tests/Cargo.toml");
    let mut violations = Vec::new();
    for path in files("toml") {
        let manifest = read(&path);
        let (Some(folder), Some((_, rest))) = (path.strip_suffix("Cargo.toml"), manifest.split_once("[lib]\n")) else {
            continue;
        };
        let library: Vec<&str> = rest.lines().take_while(|line| !line.starts_with('[')).collect();
        let folder = format!("{folder}src/");
        let is_tested_elsewhere = unit_tests.contains(&format!("path = \"../../{folder}lib.rs\""));
        for (source, text) in SOURCES.iter().filter(|(source, _)| source.starts_with(&folder)) {
            let has_example = contains_word(text, "```")
                && ["/// ```", "//! ```"].iter().any(|fence| {
                    let languages = text.lines().filter_map(|line| line.trim_start().strip_prefix(fence));
                    languages
                        .step_by(2)
                        .any(|language| ["", "rust", "no_run"].contains(&language))
                });
            for (setting, is_needed) in [
                ("test = false", !is_tested_elsewhere && contains_word(text, "#[test]")),
                ("doctest = false", has_example),
            ] {
                if is_needed && library.contains(&setting) {
                    violations.push(format!(
                        "{source}:1: its tests do not run, because {path} has `{setting}`"
                    ));
                }
            }
        }
    }
    check(&violations);
}

#[test]
fn each_rule_catches_what_it_names() {
    #[track_caller]
    fn found(path: &str, text: &str, expected: &[&str]) {
        let violations = source_violations(path, text, &mut BTreeSet::new());
        let short: Vec<&str> = violations
            .iter()
            .filter_map(|violation| violation.split(": ").nth(1))
            .collect();
        assert_eq!(short, expected, "{path}\n{text}");
    }
    found(
        "cli/src/a.rs",
        "fn a() {}\n",
        &["the first line is not a `//!` sentence"],
    );
    for (path, line, word) in [
        ("models/src/a.rs", "use x::HashMap;", "`HashMap`"),
        ("sim-core/src/a.rs", "let x: f64 = 1;", "`f64`"),
        ("sim-core/tests/a.rs", "let x = Instant::now();", "`Instant::now`"),
        ("cli/src/a.rs", "    x.unwrap();", "`.unwrap()`"),
        ("cli/src/a.rs", "std::fs::write(a, b);", "`fs::write`"),
        ("cli/tests/a.rs", "#[ignore]", "`#[ignore`"),
        ("cli/tests/a.rs", "#[ignore = \"flaky\"]", "`#[ignore`"),
        ("cli/tests/a.rs", "#[ignore] // #[ignore = \"slow\"]", "`#[ignore`"),
        ("cli/tests/a.rs", "fn a<'a>(x: &'a str) { todo!() }", "`todo!`"),
        ("cli/tests/a.rs", "let x = ('\"', '\\'', dbg!(1));", "`dbg!`"),
        ("cli/src/a.rs", "/* a /* b */ c */ dbg!(\"\\\"\", r#\"\"\"#);", "`dbg!`"),
        ("cli/src/a.rs", "let x = 1; // TODO: y", "TODO in a comment"),
    ] {
        found(path, &format!("//! A.\n{line}\n"), &[word]);
    }
    for (path, line) in [
        ("checker/src/a.rs", "use x::HashMap;"),
        ("models/tools/src/a.rs", "let x: f64 = 1;"),
        (
            "sim-core/src/a.rs",
            "// No HashMap, no f64.\nlet x = \"f64\"; let f64_bits = r#\"\n f32\"#;",
        ),
        ("cli/tests/a.rs", "x.unwrap();"),
        ("cli/tests/a.rs", "    #[ignore = \"slow\"]"),
        (
            "cli/src/a.rs",
            "#[cfg(test)]\nmod tests {\n    fn a() {\n        x.unwrap();\n    }\n}",
        ),
    ] {
        found(path, &format!("//! A.\n{line}\n"), &[]);
    }
    found(
        "cli/src/a.rs",
        "//! A.\n#[cfg(test)]\nmod tests {\n}\nfn a() { x.unwrap() }\n",
        &["`.unwrap()`"],
    );
    let body = |lines: usize| "        // A comment.\n        x();\n\n".repeat(lines);
    found(
        "cli/src/a.rs",
        &format!("//! A.\nimpl A {{\n    pub fn a() {{\n{}    }}\n}}\n", body(98)),
        &[],
    );
    found(
        "cli/src/a.rs",
        &format!(
            "//! A.\ntrait A {{\n    fn b(\n        x: u8,\n    );\n    fn a() {{\n{}    }}\n}}\n",
            body(99)
        ),
        &["function `a` has 101 lines of code, at most 100 are read in one go"],
    );
    found(
        "cli/src/a.rs",
        &format!("//! A.\n{}", "use a;\n".repeat(900)),
        &["901 lines, at most 900"],
    );
}

#[test]
fn each_missing_path_of_a_document_is_caught() {
    let found = |line: &str| document_violations("docs/a.md", &format!("# A\n{line}\n")).len();
    assert_eq!(
        found("See `cli/nothing.rs` and [this](nothing.md) and [that](nothing/#there)."),
        3
    );
    assert_eq!(
        found("See `cli/tests/tidy.rs`, `cli/tests/tidy.rs:1`, [it](../cli/tests/tidy.rs#top), `cli/`."),
        0
    );
    assert_eq!(
        found("See `cli/NAME/*.rs`, `nobody/nothing.rs`, [web](https://kafka.apache.org), [here](#a)."),
        0
    );
    assert_eq!(found("```\n`cli/nothing.rs`\n```"), 0);
}

/// Fails with all violations, one on each line.
#[track_caller]
fn check(violations: &[String]) {
    assert!(
        violations.is_empty(),
        "\n{}\n{} violations of the style",
        violations.join("\n"),
        violations.len()
    );
}

/// Returns the violations of one source file. Adds files (with an empty name) and functions that are too long to `long`.
fn source_violations(path: &str, text: &str, long: &mut BTreeSet<(String, String)>) -> Vec<String> {
    let lines = split(text);
    let mut violations = Vec::new();
    let mut report = |line: usize, rule: String| violations.push(format!("{path}:{}: {rule}", line + 1));
    if !text.starts_with("//! ") {
        report(
            0,
            "the first line is not a `//!` sentence: say what the module owns".into(),
        );
    }
    if lines.len() > FILE_LINES_MAX {
        long.insert((path.into(), String::new()));
        if !LONG_FILES.iter().any(|(listed, _)| *listed == path) {
            report(
                FILE_LINES_MAX,
                format!("{} lines, at most {FILE_LINES_MAX}: look for the seam", lines.len()),
            );
        }
    }
    let tests = test_lines(path, &lines);
    let bans = bans_to_check(path, text);
    for (at, line) in lines.iter().enumerate() {
        if !line.comment.is_empty() && contains_word(&line.comment, "TODO") {
            report(at, "TODO in a comment: do it, or file it where work is kept".into());
        }
        for (reach, word, why) in &bans {
            let applies = !matches!(reach, Reach::OutsideTests | Reach::Results) || !tests[at];
            if applies && contains_word(&line.code, word) && text.lines().nth(at).map(str::trim) != Some(SLOW) {
                report(at, format!("`{word}`: {why}"));
            }
        }
        let Some(name) = function_name(&line.code) else {
            continue;
        };
        let body = &lines[at..=item_end(&lines, at)];
        let length = body.iter().filter(|line| !line.code.trim_ascii().is_empty()).count();
        // Functions in tests may be long, because they contain tables of expected texts.
        let table = path.contains("/tests/");
        if length > FUNCTION_LINES_MAX && !table {
            long.insert((path.into(), name.into()));
            if !LONG_FUNCTIONS
                .iter()
                .any(|(listed, function, _)| *listed == path && *function == name)
            {
                let bound = format!("at most {FUNCTION_LINES_MAX} are read in one go: find the leaf");
                report(at, format!("function `{name}` has {length} lines of code, {bound}"));
            }
        }
    }
    violations
}

/// Returns the bans of a file whose words occur anywhere in its text, so that its lines are searched only for those.
fn bans_to_check(path: &str, text: &str) -> Vec<(Reach, &'static str, &'static str)> {
    let in_core = CORE.contains(&crate_of(path));
    let may_write = path.ends_with("/tests.rs") || WRITERS.iter().any(|writer| path.contains(writer));
    let bans = BANS.iter().filter(|(reach, _, _)| match reach {
        Reach::Core => in_core,
        Reach::Results => !may_write,
        Reach::Everywhere | Reach::OutsideTests => true,
    });
    bans.flat_map(|(reach, words, why)| words.iter().map(|word| (*reach, *word, *why)))
        .filter(|(_, word, _)| contains_word(text, word))
        .collect()
}

/// Returns the folder of the crate that contains a source file, such as `models/tools` for `models/tools/src/lib.rs`.
fn crate_of(path: &str) -> &str {
    let starts = ["/src/", "/tests/", "/examples/"].map(|folder| path.find(folder));
    &path[..starts.into_iter().flatten().min().unwrap_or(0)]
}

/// Returns for each line whether it is part of a test.
fn test_lines(path: &str, lines: &[Line]) -> Vec<bool> {
    let is_test_file = path
        .split('/')
        .any(|part| ["tests", "benches", "examples"].contains(&part));
    let mut tests = vec![is_test_file; lines.len()];
    for at in 0..lines.len() {
        if lines[at].code.trim_ascii() == "#[cfg(test)]" {
            let item = (at..lines.len()).find(|at| !lines[*at].code.trim_start().starts_with("#["));
            let end = item_end(lines, item.unwrap_or(at));
            tests[at..=end].fill(true);
        }
    }
    tests
}

/// Returns the name of the function that starts in this line, if there is one.
fn function_name(code: &str) -> Option<&str> {
    let at = *positions(code, "fn ").first()?;
    let (before, after) = (&code[..at], &code[at + "fn ".len()..]);
    let qualifies = |word: &str| ["pub", "const", "async", "unsafe", "extern", "\"\""].contains(&word);
    let is_function = before
        .split_whitespace()
        .all(|word| qualifies(word) || word.starts_with("pub("));
    is_function.then(|| after.split(['(', '<']).next().unwrap_or(after))
}

/// Returns the last line of the item that starts in line `start`. Uses the indentation of rustfmt.
fn item_end(lines: &[Line], start: usize) -> usize {
    let indent = |code: &str| code.len() - code.trim_ascii_start().len();
    let mut is_open = false;
    for (at, line) in lines.iter().enumerate().skip(start) {
        let code = line.code.trim_ascii_end();
        let closes = code.trim_ascii_start().starts_with("}") && indent(code) == indent(&lines[start].code);
        let is_one_line = at == start && code.ends_with('}');
        let is_declaration = !is_open && code.ends_with(';');
        if closes || is_one_line || is_declaration {
            return at;
        }
        is_open = is_open || code.ends_with('{');
    }
    lines.len() - 1
}

/// Returns the violations of one document.
fn document_violations(path: &str, text: &str) -> Vec<String> {
    let folder = Path::new(path).parent().unwrap_or(Path::new(""));
    let mut violations = Vec::new();
    let mut is_fenced = false;
    for (at, line) in text.lines().enumerate() {
        if line.starts_with("```") {
            is_fenced = !is_fenced;
        }
        if is_fenced {
            continue;
        }
        let spans = line
            .split('`')
            .skip(1)
            .step_by(2)
            .filter(|span| is_path(span))
            .map(PathBuf::from);
        let links = line
            .split("](")
            .skip(1)
            .filter_map(|rest| rest.split([')', '#']).next());
        let links = links
            .filter(|link| !link.is_empty() && !link.contains(':'))
            .map(|link| folder.join(link));
        for mentioned in spans.chain(links) {
            let mentioned = mentioned.to_string_lossy();
            let file = mentioned.split(':').next().unwrap_or(&mentioned);
            if !root().join(file).exists() {
                violations.push(format!("{path}:{}: `{file}` does not exist", at + 1));
            }
        }
    }
    violations
}

/// Returns true if a code span of a document is the path of a file or folder of the repository. Ignores patterns of paths.
fn is_path(span: &str) -> bool {
    let is_pattern = |part: &str| {
        part.contains(['*', '<', '{', ' ', '$', '|']) || part.contains("...") || ["NAME", "NNNN"].contains(&part)
    };
    match span.split_once('/') {
        // An absolute path is one of ZooKeeper, or of a user's machine.
        Some(("", _)) => false,
        Some((top, _)) => root().join(top).is_dir() && !NOT_OURS.contains(&top) && !span.split('/').any(is_pattern),
        None => false,
    }
}

/// One line of source, split into code and comment. Strings are empty, but keep their quotes.
#[derive(Default)]
struct Line {
    code: String,
    comment: String,
}

/// The context in which a line of source starts.
enum Inside {
    Code,
    /// Nested block comments, with their depth.
    Comment(usize),
    /// A string, up to the closing quote.
    Text,
    /// A raw string, with the text that closes it.
    Raw(String),
}

/// Splits a source into code and comments, line by line.
fn split(text: &str) -> Vec<Line> {
    let mut inside = Inside::Code;
    let split_line = |mut rest: &str| {
        let mut line = Line::default();
        while !rest.is_empty() {
            rest = match &inside {
                Inside::Code => take_code(rest, &mut line, &mut inside),
                Inside::Comment(depth) => take_comment(rest, *depth, &mut line, &mut inside),
                Inside::Text => match rest.find(['"', '\\']) {
                    Some(at) if rest[at..].starts_with('"') => {
                        line.code.push('"');
                        inside = Inside::Code;
                        &rest[at + 1..]
                    }
                    Some(at) => skip_chars(&rest[at..], 2),
                    None => "",
                },
                Inside::Raw(end) => match rest.split_once(end.as_str()) {
                    Some((_, after)) => {
                        line.code.push('"');
                        inside = Inside::Code;
                        after
                    }
                    None => "",
                },
            };
        }
        line
    };
    text.lines().map(split_line).collect()
}

/// Consumes the start of a string or comment, or code up to the next possible start. Returns the rest of the line.
fn take_code<'a>(rest: &'a str, line: &mut Line, inside: &mut Inside) -> &'a str {
    if let Some(comment) = rest.strip_prefix("//") {
        line.comment.push_str(comment);
        return "";
    }
    if let Some(comment) = rest.strip_prefix("/*") {
        *inside = Inside::Comment(1);
        return comment;
    }
    let is_in_name = line.code.ends_with(|c: char| c.is_alphanumeric() || c == '_');
    let raw = rest
        .strip_prefix("br")
        .or_else(|| rest.strip_prefix('r'))
        .filter(|_| !is_in_name);
    if let Some((hashes, text)) = raw.and_then(|raw| raw.split_once('"'))
        && hashes.chars().all(|c| c == '#')
    {
        line.code.push('"');
        *inside = Inside::Raw(format!("\"{hashes}"));
        return text;
    }
    if rest.starts_with('"') {
        *inside = Inside::Text;
    }
    // Consumes a character literal. Any other quote starts a lifetime.
    if rest.starts_with("'\\") {
        return skip_chars(rest, 3).split_once('\'').map_or("", |(_, after)| after);
    }
    if rest.starts_with('\'') && rest.chars().nth(2) == Some('\'') {
        return skip_chars(rest, 3);
    }
    let mut tail = &rest.as_bytes()[1..];
    while let (Inside::Code, [_, after @ ..]) = (&*inside, tail) {
        if matches!(
            tail,
            [b'/' | b'"' | b'\'', ..] | [b'r', b'"' | b'#', ..] | [b'b', b'r', ..]
        ) {
            break;
        }
        tail = after;
    }
    let (code, after) = rest.split_at(rest.len() - tail.len());
    line.code.push_str(code);
    after
}

/// Consumes a comment up to a change of its depth. Returns the rest of the line.
fn take_comment<'a>(rest: &'a str, depth: usize, line: &mut Line, inside: &mut Inside) -> &'a str {
    let (close, open) = (rest.find("*/"), rest.find("/*"));
    let at = close.into_iter().chain(open).min();
    line.comment.push_str(&rest[..at.unwrap_or(rest.len())]);
    let Some(at) = at else { return "" };
    *inside = match (Some(at) == open, depth) {
        (true, _) => Inside::Comment(depth + 1),
        (false, 1) => Inside::Code,
        (false, _) => Inside::Comment(depth - 1),
    };
    &rest[at + 2..]
}

/// Returns the text after its first `count` characters.
fn skip_chars(text: &str, count: usize) -> &str {
    text.char_indices().nth(count).map_or("", |(at, _)| &text[at..])
}
