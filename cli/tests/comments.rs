//! Finds doc comments that only repeat the name below them.

use crate::repository::{SOURCES, contains_word};

/// Words that add nothing to a name.
const FILLERS: &str = "a an the of its it this their is are returns";

#[test]
fn no_comment_only_repeats_the_name_below_it() {
    let echoes = SOURCES.iter().flat_map(|(path, text)| {
        let lines = echoes(text).into_iter();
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
        contains_word(line, "derive(")
            && ["Args", "Parser", "Subcommand", "ValueEnum"]
                .iter()
                .any(|name| contains_word(line, name))
    };
    let lines: Vec<&str> = text.lines().map(str::trim_ascii).collect();
    if lines.iter().copied().any(has_help) {
        return Vec::new();
    }
    let fillers = stems(FILLERS);
    let is_echo = |at: &usize| {
        let said = lines[*at]
            .strip_prefix("/// ")
            .filter(|said| !said.contains('`') && !lines[at - 1].starts_with("///"));
        let below = said.and_then(|_| lines[at + 1..].iter().find(|line| !line.starts_with("#[")));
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
        let known = stems(if has_body { name.unwrap_or_default() } else { below });
        let mut said = said
            .split(' ')
            .flat_map(stems)
            .filter(|stem| !fillers.contains(stem))
            .peekable();
        said.peek().is_some() && said.all(|stem| known.contains(&stem))
    };
    (1..lines.len()).filter(is_echo).map(|at| at + 1).collect()
}

/// Returns the words of a text or of a name in lower case, without the ending of a plural.
fn stems(text: &str) -> Vec<String> {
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
