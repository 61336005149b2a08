//! Translates the lines of a Windows batch file to Bash. Its programs and variables have no case.

use sim_tools::command::program_name;

use crate::programs::is_known;

/// Commands that only concern the window.
const FOR_WINDOW: [&str; 5] = ["pause", "title", "color", "chcp", "endlocal"];

/// Translates a line. Only the first line of a command begins with a program.
pub(super) fn to_bash(line: &str, is_first: bool) -> String {
    let line = with_variables(line);
    if !is_first {
        return line;
    }
    let (mut word, mut rest) = first_word(&line);
    if word.eq_ignore_ascii_case("call") {
        (word, rest) = first_word(rest);
    }
    let (program, arguments) = (word.to_lowercase(), rest.to_lowercase());
    let arguments: Vec<&str> = arguments.split_whitespace().collect();
    match (program.as_str(), &arguments[..]) {
        _ if program == "rem" || program.starts_with("::") => format!("# {rest}"),
        _ if FOR_WINDOW.contains(&program.as_str()) => ":".to_owned(),
        ("echo", ["on" | "off"]) => ":".to_owned(),
        ("echo.", []) => "echo".to_owned(),
        ("timeout", ["/t", seconds, ..] | [seconds]) => format!("sleep {seconds}"),
        ("set", _) => assignment(rest).unwrap_or_else(|| format!("set {rest}")),
        // A folder may contain a variable, so only the name gets small letters.
        _ if is_known(program_name(&program)) => {
            let (folder, name) = word.split_at(word.rfind(['/', '\\']).map_or(0, |at| at + 1));
            format!("{folder}{} {rest}", name.to_lowercase())
        }
        _ => format!("{word} {rest}"),
    }
}

fn first_word(line: &str) -> (&str, &str) {
    let line = line.trim_start();
    line.split_once(char::is_whitespace).unwrap_or((line, ""))
}

fn is_variable(name: &str) -> bool {
    name.starts_with(|letter: char| letter.is_ascii_alphabetic())
        && name
            .chars()
            .all(|letter| letter.is_ascii_alphanumeric() || letter == '_')
}

/// Translates the argument of `set NAME=value` or `set "NAME=value"`.
fn assignment(text: &str) -> Option<String> {
    let text = text.trim();
    let inside = text.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
    let (name, value) = inside.unwrap_or(text).split_once('=')?;
    let value = value.replace('\\', "\\\\").replace('"', "");
    is_variable(name).then(|| format!("{}=\"{value}\"", name.to_uppercase()))
}

/// Replaces each `%Name%` by `${NAME}`.
fn with_variables(mut line: &str) -> String {
    let mut translated = String::new();
    while let Some((before, rest)) = line.split_once('%') {
        translated.push_str(before);
        line = match rest.split_once('%').filter(|(name, _)| is_variable(name)) {
            Some((name, behind)) => {
                translated.push_str(&format!("${{{}}}", name.to_uppercase()));
                behind
            }
            None => {
                translated.push('%');
                rest
            }
        };
    }
    translated + line
}
