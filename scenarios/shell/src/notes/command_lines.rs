//! Recognises the lines that begin a command, where no prompt marks them.

use sim_text::input::spelling::did_you_mean;
use sim_tools::command::program_name as name;

use super::text_lines::{is_foreign, is_marked_prose, is_prose_word, is_setting};
use crate::programs::{
    is_cluster_program, is_kafka_script, is_known, is_ordinary_word, is_simulator_command, needs_no_arguments,
    takes_text,
};

/// Programs whose argument is a plain number.
const WITH_NUMBER: [&str; 6] = ["sleep", "kill", "exit", "seq", "timeout", "wait"];
/// The verbs with which a sentence names a command of Docker or Kubernetes.
const VERBS: [&str; 12] = [
    "stop", "start", "restart", "kill", "pause", "unpause", "exec", "run", "compose", "up", "down", "delete",
];

/// Returns the name of the variable that a line sets first.
pub(super) fn assigned_name(line: &str) -> Option<&str> {
    let (target, _) = line.trim_start().split_once('=')?;
    let name = target.trim_end_matches('+').split('[').next()?;
    let is_part = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    (name.starts_with(|letter: char| !letter.is_ascii_digit()) && name.chars().all(is_part)).then_some(name)
}

/// Returns the name of the function or the alias that a line defines.
pub(super) fn defined_name(line: &str) -> Option<&str> {
    let line = line.trim_start();
    let name = match line.split_once(' ') {
        Some(("alias" | "function", rest)) => rest.split(['=', '(', ' ']).next()?,
        _ => {
            let (name, rest) = line.split_once("()")?;
            (rest.trim().is_empty() || rest.trim_start().starts_with('{')).then(|| name.trim_end())?
        }
    };
    let is_part = |letter: char| letter.is_ascii_alphanumeric() || "_-".contains(letter);
    (!name.is_empty() && name.chars().all(is_part)).then_some(name)
}

fn is_flag(word: &str) -> bool {
    let name = word.trim_start_matches(['-', '\u{2013}', '\u{2014}']);
    name.len() < word.len() && name.starts_with(|letter: char| letter.is_ascii_alphabetic())
}

fn is_script(word: &str) -> bool {
    [".sh", ".bat", ".cmd", ".py", ".ps1"]
        .iter()
        .any(|end| word.ends_with(end))
}

/// Returns true if a line runs one of Kafka's scripts, `docker`, or another program that acts on a cluster.
pub(super) fn acts_on_cluster(line: &str) -> bool {
    let mut words = line.split_whitespace().skip_while(|word| *word == "sudo");
    let (Some(word), next) = (words.next(), words.next()) else {
        return false;
    };
    let program = name(word.trim_matches('"'));
    if next.is_some_and(|next| is_prose_word(next) || next.starts_with([':', '=']) || next == "-") {
        return false;
    }
    let has_flag = next.is_some_and(is_flag);
    let has_verb = next.is_some_and(|next| next.chars().all(|letter| letter.is_ascii_lowercase() || letter == '-'));
    let is_named_like_script = program.starts_with("kafka-") || program.starts_with("zookeeper-");
    is_kafka_script(program)
        || (is_named_like_script && (has_flag || is_script(word)))
        || (is_cluster_program(program) && (has_flag || has_verb))
}

/// Returns true if a line runs a known program, and is no sentence or record that begins with the same word.
pub(super) fn runs_known_program(line: &str) -> bool {
    let line = line.trim_start().trim_start_matches('(');
    let mut words = line.split_whitespace();
    let Some(word) = words.next() else { return false };
    let (program, arguments) = (name(word.trim_end_matches(';')), words.take(64).collect::<Vec<_>>());
    if is_simulator_command(word) || defined_name(line).is_some() || acts_on_cluster(line) {
        return true;
    }
    if let ("get", [path]) = (program, &arguments[..]) {
        return path.starts_with('/');
    }
    let Some(next) = arguments.first().filter(|next| !next.starts_with('#')) else {
        return needs_no_arguments(program) && (word == program || word.contains("bin"));
    };
    let is_sentence = is_prose_word(next) && !takes_text(program) && arguments.get(1) != Some(&"in");
    match program {
        _ if !is_known(program) || is_cluster_program(program) || is_kafka_script(program) || is_sentence => false,
        "[" | "[[" => arguments.iter().any(|word| word.starts_with(']')) && !next.starts_with('{'),
        _ => !is_ordinary_word(program) || has_shell_syntax(program, &arguments),
    }
}

/// Returns true if the arguments of a program are more than plain words.
fn has_shell_syntax(program: &str, arguments: &[&str]) -> bool {
    let is_syntax = |word: &&str| {
        let inner = word.trim_end_matches(['.', '!', '?']);
        is_flag(word) || word.starts_with(['%', '[', '(', '~']) || inner.contains(['/', '$', '=', '|', ';', '.', '\\'])
    };
    match (program, arguments) {
        ("for", [_, "in", ..]) | ("while" | "until", ["true" | ":" | "false", ..]) => true,
        ("service", [_, "start" | "stop" | "restart" | "status"]) => true,
        ("date", [first, ..]) if first.trim_start_matches(['"', '\'']).starts_with("+%") => true,
        ("test", [first, ..]) => is_flag(first) || first.contains('$'),
        (_, [first, ..])
            if first
                .trim_start_matches('-')
                .starts_with(|letter: char| letter.is_ascii_digit()) =>
        {
            WITH_NUMBER.contains(&program)
        }
        (_, [first, ..]) if is_known(name(first)) && !is_ordinary_word(first) => true,
        _ => arguments.iter().any(is_syntax),
    }
}

/// Returns true if a line has the form of a command, although its program is unknown or mistyped.
pub(super) fn has_form_of_command(line: &str) -> bool {
    let mut words = line.split_whitespace();
    let (Some(word), next) = (words.next(), words.next()) else {
        return false;
    };
    let is_part = |letter: char| letter.is_ascii_alphanumeric() || "._-/\\~${}%:\"<>".contains(letter);
    if !word.chars().all(is_part) || word.ends_with(':') || word.starts_with(['-', '{', '%']) || word.contains("://") {
        return false;
    }
    let is_variable = word.starts_with('$') && word[1..].starts_with(|letter: char| !letter.is_ascii_digit());
    let is_path = word.starts_with("./") || word.starts_with(".\\") || (is_script(word) && word.contains(['/', '\\']));
    let is_capitalised = word.starts_with(|letter: char| letter.is_ascii_uppercase());
    let has_flag = next.is_some_and(|next| is_flag(next) && (!is_capitalised || word.contains(['-', '/', '\\'])));
    let has_verb = next.is_some_and(|next| VERBS.contains(&next));
    let is_mistyped = has_verb && did_you_mean(word, ["docker", "docker-compose", "kubectl", "systemctl"]).is_some();
    let is_sentence = next.is_some_and(is_prose_word);
    !is_sentence && (is_variable || is_path || has_flag || is_mistyped || (is_script(word) && next.is_some()))
}

/// Returns true if a line could run a program of any name: it begins with a small letter, and is no sentence.
pub(super) fn may_be_command(line: &str) -> bool {
    let mut words = line.split_whitespace();
    let word = words.next().unwrap_or_default();
    let is_part = |letter: char| letter.is_ascii_alphanumeric() || "._-/".contains(letter);
    word.starts_with(|letter: char| letter.is_ascii_lowercase())
        && word.chars().all(is_part)
        && !words.any(is_prose_word)
}

/// Returns true if a line of a script cannot be a command, not even a mistyped one.
pub(super) fn is_text_in_script(line: &str) -> bool {
    let word = line.split_whitespace().next().unwrap_or_default();
    let is_sentence = word.starts_with(|letter: char| letter.is_ascii_uppercase()) && !word.contains(['\\', '/', '_']);
    let is_title = word.ends_with(':') && !word.starts_with(':');
    let has_wrong_case = || runs_known_program(&line.replacen(word, &word.to_lowercase(), 1));
    let is_text = is_setting(line) || is_title || is_marked_prose(line) || is_foreign(word);
    assigned_name(line).is_none() && (is_text || (is_sentence && !has_wrong_case()))
}

/// Returns true if a line between paragraphs is a command for a cluster and nothing else.
pub(super) fn is_only_command(line: &str) -> bool {
    let code = line.split(" #").next().unwrap_or_default().trim_end();
    // Quotes and placeholders may contain words of any language.
    let outside = code.split(['"', '\'', '[', ']', '<', '>']).step_by(2);
    let mut words = outside.flat_map(str::split_whitespace);
    let is_sentence = words.any(|word| word.len() > 1 && is_prose_word(word)) || code.ends_with(['.', ':', '。']);
    acts_on_cluster(code) && code.contains(' ') && !code.contains(['`', '*']) && !is_sentence
}

/// Returns true if a command for a cluster stands anywhere in a line.
pub(super) fn names_command(line: &str) -> bool {
    let words = line
        .split([' ', '\t', '`', '"', '|'])
        .filter(|word| !["", "compose"].contains(word));
    let words: Vec<&str> = words.collect();
    words.windows(2).any(|pair| {
        let program = name(pair[0]);
        (is_flag(pair[1]) && is_kafka_script(program)) || (VERBS.contains(&pair[1]) && is_cluster_program(program))
    })
}

/// Returns true if the output of a command may be any text, such as records or the names of topics.
pub(super) fn prints_any_text(script: &str) -> bool {
    let program = script.split_whitespace().next().map_or("", name);
    let lists = ["echo", "printf", "cat", "ls", "grep", "head", "tail", "kubectl"].contains(&program);
    let parts = [
        "console-consumer",
        "consumer-console",
        "--list",
        "kcat",
        "kafkacat",
        ".consume",
        " ps",
        "|",
    ];
    lists || parts.iter().any(|part| script.contains(part))
}
