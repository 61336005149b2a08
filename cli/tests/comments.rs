//! Finds comment sentences that break the language rule.

use std::collections::BTreeSet;

use crate::repository::{contains_word, files, read};

const CRATES: [&str; 13] = [
    "crates",
    "autopsy",
    "sim-core",
    "models",
    "checker",
    "scenarios",
    "wire",
    "kafka-sim-test",
    "real",
    "page",
    "cli",
    "benches",
    "book",
];

/// Words with which no sentence starts.
const FIRST: &[&str] = &[
    "what",
    "who",
    "whose",
    "whom",
    "whoever",
    "whatever",
    "whichever",
    "which",
    "nobody",
    "no one",
    "that",
    "nothing",
];
/// Words that make a person of a component, and vague words.
#[rustfmt::skip]
const ANYWHERE: &[&str] = &[
    "whoever", "whosoever", "nobody", "no one", "somebody", "someone", "politely", "take notice", "takes notice",
    "took notice", "hear", "hears", "heard", "tell", "tells", "told", "know", "knows", "knew", "believe", "believes",
    "forget", "forgets", "forgot", "remember", "remembers", "is nothing to", "at all",
];
/// Words that add nothing to a name.
const FILLERS: &str = "a an the of its it this their is are returns";
const WORDS_MAX: usize = 25;

#[test]
fn comments_are_in_plain_english() {
    let sources = files("rs");
    let checked = sources
        .iter()
        .filter(|path| CRATES.iter().any(|name| path.starts_with(&format!("{name}/"))));
    let wrong: Vec<String> = checked.flat_map(|path| wrong_sentences(path, &read(path))).collect();
    assert!(wrong.is_empty(), "{} sentences:\n{}", wrong.len(), wrong.join("\n"));
}

#[test]
fn no_comment_only_repeats_the_name_below_it() {
    let sources = files("rs").into_iter().filter(|path| !path.starts_with("compat/"));
    let echoes = sources.flat_map(|path| {
        let lines = echoes(&read(&path)).into_iter();
        lines.map(move |line| format!("{path}:{line}"))
    });
    let echoes: Vec<String> = echoes.collect();
    assert!(echoes.is_empty(), "remove these comments:\n{}", echoes.join("\n"));
}

#[test]
fn comments_that_repeat_a_name_are_found() {
    assert_eq!(echoes("{\n/// The key.\n#[serde(default)]\npub key: Text,\n"), [2]);
    assert_eq!(echoes("{\n/// Returns its leader epochs.\nfn leader_epoch() {}\n"), [2]);
    assert!(echoes("{\n/// The key of the last record.\nkey: Text,\n").is_empty());
}

/// Returns the numbers of the lines with a doc comment whose words all stand in the declaration below it.
fn echoes(text: &str) -> Vec<usize> {
    const KEYWORDS: [&str; 9] = ["pub", "in", "fn", "const", "static", "struct", "enum", "type", "trait"];
    // The doc comments of arguments are their help texts.
    let has_help = |line: &str| {
        line.contains("derive(")
            && ["Args", "Parser", "Subcommand", "ValueEnum"]
                .iter()
                .any(|name| contains_word(line, name))
    };
    if text.lines().any(has_help) {
        return Vec::new();
    }
    let lines: Vec<&str> = text.lines().map(str::trim).collect();
    let is_echo = |at: &usize| {
        let said = lines[*at]
            .strip_prefix("/// ")
            .filter(|said| !said.contains('`') && !lines[at - 1].starts_with("///"));
        let below = lines[at + 1..].iter().find(|line| !line.starts_with("#["));
        let (Some(said), Some(below)) = (said, below.filter(|line| !line.starts_with("//"))) else {
            return false;
        };
        let below = below
            .strip_prefix("pub(")
            .and_then(|rest| rest.split_once(')'))
            .map_or(*below, |(_, rest)| rest);
        let mut names = below.split(|sign: char| !sign.is_alphanumeric() && sign != '_');
        let name = names.find(|word| !word.is_empty() && !KEYWORDS.contains(word));
        let has_body = below.contains("fn ") || below.contains('=');
        let (said, known) = (
            &stems(said) - &stems(FILLERS),
            stems(if has_body { name.unwrap_or_default() } else { below }),
        );
        !said.is_empty() && said.is_subset(&known)
    };
    (1..lines.len()).filter(is_echo).map(|at| at + 1).collect()
}

/// Returns the words of a text or of a name in lower case, without the ending of a plural.
fn stems(text: &str) -> BTreeSet<String> {
    let mut spaced = String::new();
    for letter in text.chars() {
        if letter.is_ascii_uppercase()
            && spaced.ends_with(|last: char| last.is_ascii_lowercase() || last.is_ascii_digit())
        {
            spaced.push(' ');
        }
        spaced.push(letter);
    }
    let words = spaced
        .split(|sign: char| !sign.is_ascii_alphanumeric())
        .filter(|word| !word.is_empty());
    let stem = |word: &str| {
        word.strip_suffix('s')
            .filter(|stem| stem.len() > 2)
            .unwrap_or(word)
            .to_lowercase()
    };
    words.map(stem).collect()
}

/// Returns the wrong sentences of a source, each with its line.
fn wrong_sentences(path: &str, text: &str) -> Vec<String> {
    let mut wrong = Vec::new();
    for sentence in blocks(text).iter().flat_map(|block| sentences(block)) {
        let words: Vec<&str> = sentence.iter().map(|(_, word)| *word).collect();
        if is_wrong(&words) {
            wrong.push(format!("{path}:{}: {}", sentence[0].0, words.join(" ")));
        }
    }
    wrong
}

type Word<'t> = (usize, &'t str);

/// Returns the paragraphs and list items of all comments as words with their line numbers. Skips code examples.
fn blocks(text: &str) -> Vec<Vec<Word<'_>>> {
    let (mut blocks, mut is_example) = (vec![Vec::new()], false);
    for (line, number) in text.lines().zip(1..) {
        let comment = comment(line);
        let is_fence = comment.is_some_and(|comment| comment.starts_with("```"));
        is_example = (is_example != is_fence) && comment.is_some();
        let prose = comment.filter(|comment| !is_fence && !is_example && !comment.starts_with(['|', '#']));
        let item = prose.and_then(|prose| prose.strip_prefix("- ").or_else(|| prose.strip_prefix("* ")));
        if item.is_some() || prose.is_none_or(str::is_empty) {
            blocks.push(Vec::new());
        }
        let words = item.or(prose).unwrap_or_default().split_whitespace();
        let block = blocks.last_mut().expect("it starts with one block");
        block.extend(words.map(|word| (number, word)));
    }
    blocks
}

/// Returns the text of a line that has only a comment.
fn comment(line: &str) -> Option<&str> {
    let comment = line.trim_start().strip_prefix("//")?;
    let text = comment.strip_prefix(['/', '!']).unwrap_or(comment);
    (!text.starts_with('/')).then(|| text.trim())
}

fn sentences<'b, 't>(block: &'b [Word<'t>]) -> Vec<&'b [Word<'t>]> {
    let ends = |(_, word): &Word<'_>| {
        let word = word.trim_end_matches([')', '"', '\'']);
        let is_short_form = ["e.g.", "i.e.", "etc.", "vs."]
            .iter()
            .any(|short| word.ends_with(short));
        word.ends_with(['.', '?', '!']) && !is_short_form
    };
    let sentences = block.split_inclusive(ends);
    sentences.filter(|sentence| !sentence.is_empty()).collect()
}

fn is_wrong(words: &[&str]) -> bool {
    let text = words.join(" ").to_lowercase();
    let first = |word: &&str| text.starts_with(*word) && contains_word(&text[..(word.len() + 1).min(text.len())], word);
    // Names of code between backticks are no prose.
    let prose: String = text.split('`').step_by(2).collect();
    let anywhere = |word: &&str| contains_word(&prose, word);
    words.len() > WORDS_MAX || FIRST.iter().any(first) || ANYWHERE.iter().any(anywhere)
}

#[test]
fn wrong_sentences_are_found() {
    #[track_caller]
    fn check(text: &str, lines: &[usize]) {
        let found = wrong_sentences("a.rs", text);
        let found: Vec<usize> = found
            .iter()
            .filter_map(|wrong| wrong.split(':').nth(1)?.parse().ok())
            .collect();
        assert_eq!(found, lines, "{text}");
    }
    check("/// Returns the leader.\nfn a() {} // What?\n", &[]);
    check("/// Returns the leader. What\n/// is it?\n", &[1]);
    check("//! Whatever.\n//! The broker hears\n//! a name.\n", &[1, 2]);
    check("// Calls `heard` and `told`.\n// Thatched, whole.\n", &[]);
    check("/// ```\n/// // What is it?\n/// ```\n/// - Who\n/// | who |\n", &[4]);
    check(
        &format!("// {}.\n// {}.\n", "a ".repeat(24) + "b", "a ".repeat(25) + "b"),
        &[2],
    );
}
