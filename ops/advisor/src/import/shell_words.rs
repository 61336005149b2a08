//! Splits the command lines in a user's scripts and Dockerfiles into commands and their words.
//!
//! These lines are not always valid Bash, so `brush-parser` and `shlex` would misread them. Both remove the backslashes of a
//! Windows path. `brush-parser` also splits `ENV NAME=prod(eu)` at the brackets, and rejects `cat <<EOF` without the lines below it.
//! `shlex` does not split at `;` or `|`, and splits inside `$(...)`.

/// The error for an open quote or bracket. The command may continue on the next line.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct UnclosedQuote;

/// All operators. Each one comes before its own prefixes.
const OPERATORS: [&str; 12] = ["2>&1", "<<<", "<<-", "<<", "<", ">>", ">", "&&", "||", "|", "&", ";"];

/// Letters that a backslash escapes. Before other letters it belongs to a path of Windows.
const ESCAPED: &str = " \t\"'\\$|&;<>()#`!";

/// Returns the words of each command between the operators of a line, and drops its comments.
///
/// A word loses its quotes. Variables and `$(...)` stay as they are written.
pub(super) fn split_commands(text: &str) -> Result<Vec<Vec<String>>, UnclosedQuote> {
    let mut commands = Vec::new();
    let mut words = Vec::new();
    let mut open_word: Option<String> = None;
    let mut rest = text;
    while let Some(letter) = rest.chars().next() {
        if letter == '#' && open_word.is_none() {
            rest = rest.split_once('\n').map_or("", |(_, next_lines)| next_lines);
            continue;
        }
        // In `kafka2>&1`, the digit belongs to the word.
        let is_next =
            |operator: &&&str| rest.starts_with(**operator) && (open_word.is_none() || !operator.starts_with('2'));
        let operator = OPERATORS.iter().find(is_next);
        if operator.is_some() || letter.is_whitespace() {
            words.extend(open_word.take());
            if operator.is_some() {
                commands.push(std::mem::take(&mut words));
            }
            rest = &rest[operator.map_or(letter.len_utf8(), |operator| operator.len())..];
            continue;
        }
        let word = open_word.get_or_insert_default();
        let after = &rest[letter.len_utf8()..];
        rest = match letter {
            '\'' => {
                let (inside, after) = after.split_once('\'').ok_or(UnclosedQuote)?;
                word.push_str(inside);
                after
            }
            '"' => take_double_quoted(after, word)?,
            '$' => take_expansion(after, word)?,
            '\\' => take_escaped(after, word, ESCAPED),
            letter => {
                word.push(letter);
                after
            }
        };
    }
    words.extend(open_word);
    commands.push(words);
    Ok(commands)
}

/// Adds the text up to the closing quote to a word. Returns the rest.
fn take_double_quoted<'t>(text: &'t str, word: &mut String) -> Result<&'t str, UnclosedQuote> {
    let mut rest = text;
    loop {
        let letter = rest.chars().next().ok_or(UnclosedQuote)?;
        let after = &rest[letter.len_utf8()..];
        rest = match letter {
            '"' => return Ok(after),
            '$' => take_expansion(after, word)?,
            '\\' => take_escaped(after, word, "\"\\$`"),
            letter => {
                word.push(letter);
                after
            }
        };
    }
}

/// Adds the letter after a backslash. Before a letter that needs no escape, the backslash itself stays.
fn take_escaped<'t>(after: &'t str, word: &mut String, escaped: &str) -> &'t str {
    match after.chars().next().filter(|letter| escaped.contains(*letter)) {
        Some(letter) => {
            word.push(letter);
            &after[letter.len_utf8()..]
        }
        None => {
            word.push('\\');
            after
        }
    }
}

/// Adds a `$`, and the `(...)` or `{...}` after it. Spaces and operators between these brackets do not end the word.
fn take_expansion<'t>(after: &'t str, word: &mut String) -> Result<&'t str, UnclosedQuote> {
    let length = match after.chars().next() {
        Some('(') => closing_bracket(after.char_indices().skip(1), '(', ')').ok_or(UnclosedQuote)? + 1,
        Some('{') => after.find('}').ok_or(UnclosedQuote)? + 1,
        _ => 0,
    };
    let (expansion, rest) = after.split_at(length);
    word.extend(["$", expansion]);
    Ok(rest)
}

/// Returns the position of the bracket that closes an open one. `letters` are those after the open one, with their positions.
pub(super) fn closing_bracket(letters: impl Iterator<Item = (usize, char)>, open: char, close: char) -> Option<usize> {
    let mut depth = 0_usize;
    for (at, letter) in letters {
        if letter == open {
            depth += 1;
        } else if letter == close {
            if depth == 0 {
                return Some(at);
            }
            depth -= 1;
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Stands for any operator.
    const OP: &str = "<operator>";

    #[track_caller]
    fn check(text: &str, expected: &[&str]) {
        let commands = split_commands(text).expect("all quotes are closed");
        assert_eq!(commands.join(&OP.to_owned()), expected, "{text}");
    }

    #[test]
    fn words_lose_their_quotes_and_keep_their_spaces() {
        check(r#"a 'b c' "d \"e\"" f\ g"#, &["a", "b c", "d \"e\"", "f g"]);
        check("리더 '선출'", &["리더", "선출"]);
    }

    #[test]
    fn lines_need_not_be_valid_bash() {
        check(r"C:\kafka\bin\x.bat --list", &[r"C:\kafka\bin\x.bat", "--list"]);
        check("NAME=prod(eu) ID=1", &["NAME=prod(eu)", "ID=1"]);
        check("cat <<EOF > plan.json", &["cat", OP, "EOF", OP, "plan.json"]);
    }

    #[test]
    fn operators_need_no_spaces() {
        check("a|b;c&&d 2>&1", &["a", OP, "b", OP, "c", OP, "d", OP]);
    }

    #[test]
    fn expansions_stay_in_one_word() {
        check(r#"$ID ${ID:-a b}z "$ID" '$ID'"#, &["$ID", "${ID:-a b}z", "$ID", "$ID"]);
        check("kill $(pgrep -f $(cat name))", &["kill", "$(pgrep -f $(cat name))"]);
    }

    #[test]
    fn a_comment_ends_the_command() {
        check("stop a#b  # 2번 브로커", &["stop", "a#b"]);
    }

    #[test]
    fn an_open_quote_is_reported() {
        for text in ["echo 'a", "echo \"a", "kill $(pgrep", "echo ${A"] {
            assert_eq!(split_commands(text), Err(UnclosedQuote), "{text}");
        }
    }
}
