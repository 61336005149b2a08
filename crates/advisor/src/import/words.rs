//! Splits a command line into words and operators, as a shell does.

use std::collections::BTreeMap;

/// A part of a command line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Part {
    /// A word without its quotes.
    Word(String),
    /// An operator of the shell, such as `|`.
    Operator(&'static str),
}

/// The parts of a command line, and the comment behind them.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Parts {
    pub(crate) parts: Vec<Part>,
    pub(crate) comment: Option<String>,
}

/// A quote or a bracket is not closed: the command continues on the next line.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct Unclosed;

/// Shell variables with their values.
pub(crate) type Variables = BTreeMap<String, String>;

/// All operators. Each one comes before its own beginnings.
const OPERATORS: [&str; 12] = ["2>&1", "<<<", "<<-", "<<", "<", ">>", ">", "&&", "||", "|", "&", ";"];

/// Letters that a backslash escapes. Before other letters it belongs to a path of Windows.
const ESCAPED: &str = " \t\"'\\$|&;<>()#`!";

/// Splits a command line, and replaces variables.
pub(crate) fn split(text: &str, variables: &Variables) -> Result<Parts, Unclosed> {
    let mut found = Parts::default();
    let mut open: Option<String> = None;
    let mut rest = text;
    while let Some(letter) = rest.chars().next() {
        if letter == '#' && open.is_none() {
            let (comment, after) = rest.split_once('\n').unwrap_or((rest, ""));
            found.comment = Some(comment.trim_start_matches('#').trim().to_owned());
            rest = after;
            continue;
        }
        let is_part = |operator: &&&str| rest.starts_with(**operator) && (open.is_none() || !operator.starts_with('2'));
        let operator = OPERATORS.iter().find(is_part);
        if operator.is_some() || letter.is_whitespace() {
            found.parts.extend(open.take().map(Part::Word));
            found.parts.extend(operator.map(|operator| Part::Operator(operator)));
            rest = &rest[operator.map_or(letter.len_utf8(), |operator| operator.len())..];
            continue;
        }
        let word = open.get_or_insert_default();
        let after = &rest[letter.len_utf8()..];
        rest = match letter {
            '\'' => {
                let (inside, after) = after.split_once('\'').ok_or(Unclosed)?;
                word.push_str(inside);
                after
            }
            '"' => double_quoted(after, word, variables)?,
            '$' => variable(after, word, variables)?,
            '\\' => escaped(after, word, ESCAPED),
            letter => {
                word.push(letter);
                after
            }
        };
    }
    found.parts.extend(open.map(Part::Word));
    Ok(found)
}

/// Adds the text up to the closing quote to a word. Returns the rest.
fn double_quoted<'t>(text: &'t str, word: &mut String, variables: &Variables) -> Result<&'t str, Unclosed> {
    let mut rest = text;
    loop {
        let letter = rest.chars().next().ok_or(Unclosed)?;
        let after = &rest[letter.len_utf8()..];
        rest = match letter {
            '"' => return Ok(after),
            '$' => variable(after, word, variables)?,
            '\\' => escaped(after, word, "\"\\$`"),
            letter => {
                word.push(letter);
                after
            }
        };
    }
}

/// Adds the letter after a backslash. Before a letter that needs no escape, the backslash itself stays.
fn escaped<'t>(after: &'t str, word: &mut String, escaped: &str) -> &'t str {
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

/// Adds the value of the variable after a `$`. Unknown variables and `$(...)` stay as they are.
fn variable<'t>(after: &'t str, word: &mut String, variables: &Variables) -> Result<&'t str, Unclosed> {
    if after.starts_with('(') {
        let mut depth = 0_usize;
        for (at, letter) in after.char_indices() {
            depth = match letter {
                '(' => depth + 1,
                ')' => depth - 1,
                _ => depth,
            };
            if depth == 0 {
                word.push('$');
                word.push_str(&after[..=at]);
                return Ok(&after[at + 1..]);
            }
        }
        return Err(Unclosed);
    }
    let is_name = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    let (name, rest) = match after.strip_prefix('{') {
        Some(inside) => inside.split_once('}').ok_or(Unclosed)?,
        None => after.split_at(after.find(|letter| !is_name(letter)).unwrap_or(after.len())),
    };
    match variables.get(name) {
        Some(value) => word.push_str(value),
        None => {
            word.push('$');
            word.push_str(&after[..after.len() - rest.len()]);
        }
    }
    Ok(rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(text: &str, expected: &[&str]) {
        let variables = Variables::from([("ID".to_owned(), "x y".to_owned())]);
        let found = split(text, &variables).expect("all quotes are closed");
        let words: Vec<&str> = found
            .parts
            .iter()
            .map(|part| match part {
                Part::Word(word) => word.as_str(),
                Part::Operator(operator) => operator,
            })
            .collect();
        assert_eq!(words, expected, "{text}");
    }

    #[test]
    fn words_lose_their_quotes_and_keep_their_spaces() {
        check(r#"a 'b c' "d \"e\"" f\ g"#, &["a", "b c", "d \"e\"", "f g"]);
        check(r"C:\kafka\bin\x.bat --list", &[r"C:\kafka\bin\x.bat", "--list"]);
        check("리더 '선출'", &["리더", "선출"]);
    }

    #[test]
    fn operators_need_no_spaces() {
        check("a|b;c&&d 2>&1", &["a", "|", "b", ";", "c", "&&", "d", "2>&1"]);
        check("cat <<EOF > plan.json", &["cat", "<<", "EOF", ">", "plan.json"]);
    }

    #[test]
    fn variables_are_replaced_outside_single_quotes() {
        check(r#"$ID ${ID}z "$ID" '$ID' $NO"#, &["x y", "x yz", "x y", "$ID", "$NO"]);
        check("kill $(pgrep -f server-1)", &["kill", "$(pgrep -f server-1)"]);
    }

    #[test]
    fn a_comment_ends_the_command() {
        let found = split("stop a#b  # 2번 브로커", &Variables::new()).expect("it has no quotes");
        assert_eq!(found.parts.len(), 2);
        assert_eq!(found.comment.as_deref(), Some("2번 브로커"));
    }

    #[test]
    fn an_open_quote_is_reported() {
        for text in ["echo 'a", "echo \"a", "kill $(pgrep", "echo ${A"] {
            assert_eq!(split(text, &Variables::new()), Err(Unclosed), "{text}");
        }
    }
}
