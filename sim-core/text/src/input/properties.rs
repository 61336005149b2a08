//! Parses the Properties format of Java (`java.util.Properties.load`).

use std::rc::Rc;

use super::given::{Document, Given};
use crate::input::diagnostic::{Diagnostic, Place};

/// A property of a file.
#[derive(Clone, Debug)]
pub struct Property {
    pub name: String,
    pub value: Given,
    /// The first character behind the name, if it is `=` or `:`.
    pub separator: Option<char>,
}

/// A character, and whether a backslash protects it.
type Letter = (char, bool);

/// Parses all properties, in the order of the file.
///
/// # Errors
/// A `\u` without four hexadecimal digits.
pub fn parse(document: &Rc<Document>) -> Result<Vec<Property>, Box<Diagnostic>> {
    let mut found = Vec::new();
    let mut lines = document.text.lines().zip(1..);
    while let Some((line, number)) = lines.next() {
        let start = line.trim_start_matches(is_space);
        if start.is_empty() || start.starts_with(['#', '!']) {
            continue;
        }
        let column = line.chars().count() - start.chars().count() + 1;
        let mut whole = start.to_owned();
        let mut is_open = is_continued(start);
        while is_open {
            whole.pop();
            let next = lines.next().map_or("", |(next, _)| next.trim_start_matches(is_space));
            whole.push_str(next);
            is_open = is_continued(next);
        }
        let place = Place {
            line: number,
            column: u32::try_from(column).unwrap_or(u32::MAX),
        };
        let letters = unescaped(&whole).ok_or_else(|| {
            let problem = document.refuse(place, start.len(), "`\\u` needs four hexadecimal digits");
            Box::new(problem.help("`\\` begins an escape in this format: write a path with `/` or `\\\\`"))
        })?;
        found.push(property(document, &letters, place));
    }
    Ok(found)
}

/// Returns the names and values of a file, or the sentence of its problem.
pub fn pairs(text: &str) -> Result<Vec<(String, String)>, String> {
    let found = parse(&Document::new("", text)).map_err(|problem| problem.message.to_string())?;
    Ok(found.into_iter().map(|one| (one.name, one.value.text)).collect())
}

/// Returns true if an odd number of backslashes ends the line.
fn is_continued(line: &str) -> bool {
    let slashes = line.bytes().rev().take_while(|byte| *byte == b'\\').count();
    slashes % 2 == 1
}

fn is_space(letter: char) -> bool {
    matches!(letter, ' ' | '\t' | '\u{c}')
}

/// Replaces escapes. Returns `None` for an incomplete `\u`.
fn unescaped(line: &str) -> Option<Vec<Letter>> {
    let mut letters = Vec::new();
    // Java writes characters beyond 16 bits as two escapes.
    let mut high = None;
    let mut rest = line.chars();
    while let Some(letter) = rest.next() {
        if letter != '\\' {
            letters.push((letter, false));
            continue;
        }
        let escaped = match rest.next() {
            None => continue,
            Some('t') => '\t',
            Some('n') => '\n',
            Some('r') => '\r',
            Some('f') => '\u{c}',
            Some('u') => {
                let digits = rest
                    .as_str()
                    .get(..4)
                    .filter(|digits| digits.bytes().all(|byte| byte.is_ascii_hexdigit()))?;
                rest = rest.as_str()[4..].chars();
                let unit = u16::from_str_radix(digits, 16).ok()?;
                let units: Vec<u16> = high.take().into_iter().chain([unit]).collect();
                match (String::from_utf16(&units), unit) {
                    (Ok(text), _) => text.chars().next()?,
                    (Err(_), 0xd800..=0xdbff) => {
                        high = Some(unit);
                        continue;
                    }
                    (Err(_), _) => char::REPLACEMENT_CHARACTER,
                }
            }
            Some(other) => other,
        };
        letters.push((escaped, true));
    }
    Some(letters)
}

/// Splits a line into name and value.
fn property(document: &Rc<Document>, letters: &[Letter], place: Place) -> Property {
    let is_end = |(letter, is_escaped): &Letter| !is_escaped && (is_space(*letter) || matches!(letter, '=' | ':'));
    let is_blank = |(letter, is_escaped): &Letter| !is_escaped && is_space(*letter);
    let end = letters.iter().position(is_end).unwrap_or(letters.len());
    let (name, rest) = letters.split_at(end);
    let blank = rest.iter().take_while(|letter| is_blank(letter)).count();
    let separator = rest
        .get(blank)
        .filter(|letter| is_end(letter))
        .map(|(letter, _)| *letter);
    let value = &rest[blank + usize::from(separator.is_some())..];
    let value = &value[value.iter().take_while(|letter| is_blank(letter)).count()..];
    let text = |letters: &[Letter]| letters.iter().map(|(letter, _)| *letter).collect::<String>();
    Property {
        name: text(name),
        value: Given {
            text: text(value),
            place,
            document: Rc::clone(document),
        },
        separator,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(text: &str, expected: &[(&str, &str)]) {
        let found = parse(&Document::new("a.properties", text)).expect("it is valid");
        let found: Vec<_> = found
            .iter()
            .map(|one| (one.name.as_str(), one.value.text.as_str()))
            .collect();
        assert_eq!(found, expected, "{text}");
    }

    // The examples of the documentation of `java.util.Properties.load`, and its rules for comments.
    #[test]
    fn names_and_values_are_split_as_in_java() {
        check(
            "Truth = Beauty\n Truth:Beauty\nTruth   :Beauty",
            &[("Truth", "Beauty"); 3],
        );
        check(
            "fruits    apple, banana, pear, \\\n          cantaloupe, \\\n          # kiwi",
            &[("fruits", "apple, banana, pear, cantaloupe, # kiwi")],
        );
        check("cheeses", &[("cheeses", "")]);
        check("a\\:b\\=c d=e=f", &[("a:b=c", "d=e=f")]);
        check(
            "# no = comment \\\na=b # no comment\n  ! c = d\n\n",
            &[("a", "b # no comment")],
        );
        check(
            "path=c:\\\\kafka\\\\\nb=\\  c ",
            &[("path", "c:\\kafka\\"), ("b", "  c ")],
        );
        check("caf\\u00e9=\\ud83d\\ude00\\t.", &[("café", "😀\t.")]);
        check("a==b\n=c\n", &[("a", "=b"), ("", "c")]);
        check("end=here\\", &[("end", "here")]);
    }

    #[test]
    fn an_incomplete_escape_is_refused_with_its_line() {
        let problem =
            parse(&Document::new("a.properties", "a=b\nlog.dirs=C:\\users\\kafka\n")).expect_err("it is refused");
        assert_eq!(problem.place, Some(Place { line: 2, column: 1 }));
    }
}
