//! Values of records in a recording. Long values are shortened, and values of `produce` are in quotes.

use sim_core::Span;

/// Parses seconds such as `12.08`: digits on both sides of the point, at most six after it.
pub(super) fn seconds(text: &str) -> Option<Span> {
    let (whole, part) = text.split_once('.')?;
    let is_number = |digits: &str| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    if !is_number(whole) || !is_number(part) || part.len() > 6 {
        return None;
    }
    format!("{whole}{part:0<6}").parse().ok().map(Span::from_us)
}

/// Maximum characters of a value that is not shortened.
const LONGEST: usize = 24;
/// Number of characters that a shortened value keeps.
const KEPT: usize = 8;

/// Shortens a value as recordings do. A value of more than 24 characters becomes `start…(length)`.
pub fn shorten(value: &str) -> String {
    let length = value.chars().count();
    if length <= LONGEST {
        return value.to_owned();
    }
    let start: String = value.chars().take(KEPT).collect();
    format!("{start}…({length})")
}

/// Returns a value that [`shorten`] shortens to `shown`. Repeats the last visible character up to the length.
pub fn expand(shown: &str) -> String {
    let full = || {
        let (start, rest) = shown.split_once('…')?;
        let length: usize = rest.strip_prefix('(')?.strip_suffix(')')?.parse().ok()?;
        let last = start.chars().last()?;
        let missing = length.checked_sub(start.chars().count())?;
        Some(start.to_owned() + &last.to_string().repeat(missing))
    };
    full().unwrap_or_else(|| shown.to_owned())
}

/// Reads a quoted value at the start of `text`. Also returns the text after it.
pub(super) fn quoted(text: &str) -> Option<(String, &str)> {
    let quote = text.chars().next().filter(|c| matches!(c, '\'' | '"'))?;
    let mut value = String::new();
    let mut chars = text.char_indices().skip(1);
    while let Some((at, c)) = chars.next() {
        if c == quote {
            return Some((value, &text[at + c.len_utf8()..]));
        }
        value.push(match c {
            '\\' => match chars.next()?.1 {
                'n' => '\n',
                't' => '\t',
                'r' => '\r',
                other @ ('\\' | '\'' | '"') => other,
                _ => return None,
            },
            other => other,
        });
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_values_are_shortened_and_come_back_with_their_length() {
        let value = format!("0020{}", "x".repeat(96));
        assert_eq!(shorten(&value), "0020xxxx…(100)");
        assert_eq!(expand("0020xxxx…(100)"), value);
        assert_eq!(shorten("w11...................."), "w11....................");
        assert_eq!(expand("a"), "a");
    }

    #[test]
    fn quotes_end_where_they_began() {
        assert_eq!(quoted("'a' -> 0@0"), Some(("a".to_owned(), " -> 0@0")));
        assert_eq!(quoted("\"it's\" x"), Some(("it's".to_owned(), " x")));
        assert_eq!(quoted(r"'a\'b\\'"), Some((r"a'b\".to_owned(), "")));
        assert_eq!(quoted("'open"), None);
        assert_eq!(quoted("bare"), None);
    }
}
