//! Removes the prompts of terminals from lines.

use super::command_lines::{acts_on_cluster, assigned_name, has_form_of_command, runs_known_program};

/// Signs with which prompts end.
const SIGNS: [char; 9] = ['$', '#', '%', '>', '❯', '›', '»', 'λ', '➜'];

/// Returns the command behind a prompt of any kind. A single `#` begins a comment.
pub(super) fn command(line: &str) -> Option<&str> {
    after_prompt(line).or_else(|| after_sign(line))
}

/// Returns the text behind a prompt that can be nothing else, such as `$ `, `[root@host ~]# ` or `C:\kafka>`.
pub(super) fn after_prompt(line: &str) -> Option<&str> {
    let line = without_environment(line.trim_start());
    if let Some((_, command)) = line.strip_prefix("[zk: ").and_then(|rest| rest.split_once(']')) {
        return Some(command.trim_start());
    }
    if let Some(rest) = line.strip_prefix("➜  ") {
        return Some(without_branch(rest.split_once(' ').map_or("", |(_folder, rest)| rest)));
    }
    let (head, sign, rest) = split(line)?;
    let first = head.split(' ').next().unwrap_or_default();
    let is_shell = head == "└─"
        || ["bash-", "sh-", "I have no name!@"]
            .iter()
            .any(|start| head.starts_with(start));
    let is_login = first.contains('@') && !first.contains(['"', '=', '{']) && head.split(' ').count() <= 4;
    let has_space = rest.is_empty() || rest.starts_with(' ');
    let is_prompt = match sign {
        '>' if is_login && has_space => head.contains([' ', ':']) && line[head.len()..].starts_with(sign),
        '>' => head == "PS" || head.starts_with("PS ") || (head.get(1..3) == Some(":\\") && !head.contains(" -")),
        '#' if head.is_empty() => false,
        // kcat begins its own sentences with this sign.
        '%' if head.is_empty() => has_space && !rest.trim_start().starts_with(char::is_uppercase),
        '$' | '#' | '%' | '❯' => {
            (has_space && (head.is_empty() || is_login || is_shell)) || (is_login && head.ends_with(']'))
        }
        _ => false,
    };
    is_prompt.then(|| rest.trim_start())
}

/// Returns the command behind a prompt that other lines resemble, such as `> ` or `~/kafka $`. Its program must be known.
fn after_sign(line: &str) -> Option<&str> {
    let line = without_environment(line.trim_start());
    let (head, sign, rest) = split(line)?;
    let is_attached = line[head.len()..].starts_with(sign);
    let is_folder = head.starts_with(['/', '~', '[']) && (head.ends_with(']') || !head.contains(' '));
    let is_head = head.split(' ').count() <= 3 && !head.contains(['=', '"', '\'', '(', ';', '|']);
    let is_prompt = match sign {
        _ if !is_head || runs_known_program(head) || has_form_of_command(head) => false,
        '#' => !head.is_empty() && (is_attached || is_folder),
        '>' => head.is_empty() || (is_attached && !head.ends_with(['-', '='])),
        _ => true,
    };
    let command = without_branch(rest);
    let is_command = if rest.starts_with(' ') {
        is_command(command) || (head.is_empty() && has_form_of_command(command))
    } else {
        // `$HOME/bin/kafka-topics.sh` begins with a variable, and `>echo` is a record.
        let is_variable =
            sign == '$' && rest.starts_with(|letter: char| letter.is_uppercase() || "{(".contains(letter));
        let is_variable = is_variable || (sign == '$' && begins_with_variable(rest));
        !is_variable && sign != '%' && acts_on_cluster(rest)
    };
    (is_prompt && is_command).then_some(command)
}

/// Returns the command behind the prompt of root, if the line is no comment.
pub(super) fn after_root_sign(line: &str) -> Option<&str> {
    let command = line.trim_start().strip_prefix('#')?.trim_start();
    let is_script = command.starts_with("./") && has_form_of_command(command);
    (!command.starts_with('!') && (is_command(command) || is_script)).then_some(command)
}

fn is_command(text: &str) -> bool {
    runs_known_program(text) || assigned_name(text).is_some_and(|name| !name.contains(char::is_lowercase))
}

/// Returns true if the text behind `$` is a path whose first folder is a variable.
fn begins_with_variable(text: &str) -> bool {
    let word = text.split(' ').next().unwrap_or_default();
    word.split_once('/')
        .is_some_and(|(folder, _)| !["", ".", "~", "bin"].contains(&folder))
}

/// Splits a line at the first sign of a prompt.
fn split(line: &str) -> Option<(&str, char, &str)> {
    let (at, sign) = line.char_indices().find(|(_, letter)| SIGNS.contains(letter))?;
    Some((line[..at].trim_end(), sign, &line[at + sign.len_utf8()..]))
}

/// Removes the name of a Python environment, such as `(venv) `.
fn without_environment(line: &str) -> &str {
    let inside = line.strip_prefix('(').and_then(|rest| rest.split_once(") "));
    inside
        .filter(|(name, _)| !name.contains(' '))
        .map_or(line, |(_, rest)| rest)
}

/// Removes the state of Git that Zsh shows, such as `git:(main) ✗`.
fn without_branch(text: &str) -> &str {
    let text = text.trim_start();
    let behind = text.strip_prefix("git:(").and_then(|rest| rest.split_once(')'));
    behind.map_or(text, |(_, rest)| rest.trim_start_matches([' ', '✗']))
}
