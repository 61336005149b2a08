//! Decodes text files as people save them, so that every reader gets the same characters.

use std::borrow::Cow;

use crate::input::diagnostic::{Diagnostic, Kind};
use crate::input::messages as say;
use crate::input::outline::quoted_or_comment;
use crate::input::source::{Source, pointed};
use crate::input::text::Text;

const BYTE_ORDER_MARK: char = '\u{feff}';
const ESCAPE: char = '\u{1b}';

/// Typographic and full-width characters that editors write in place of the ASCII characters of a RON file.
const LOOKALIKES: [(char, char, &str); 21] = [
    ('“', '"', "a typographic quote"),
    ('”', '"', "a typographic quote"),
    ('„', '"', "a typographic quote"),
    ('‘', '"', "a typographic quote"),
    ('’', '"', "a typographic quote"),
    ('«', '"', "a typographic quote"),
    ('»', '"', "a typographic quote"),
    ('＂', '"', "a full-width quote"),
    ('，', ',', "a full-width comma"),
    ('、', ',', "an ideographic comma"),
    ('：', ':', "a full-width colon"),
    ('（', '(', "a full-width bracket"),
    ('）', ')', "a full-width bracket"),
    ('［', '[', "a full-width bracket"),
    ('］', ']', "a full-width bracket"),
    ('｛', '{', "a full-width bracket"),
    ('｝', '}', "a full-width bracket"),
    ('－', '-', "a full-width minus sign"),
    ('−', '-', "a typographic minus sign"),
    ('–', '-', "a dash"),
    ('—', '-', "a dash"),
];

/// Decodes the bytes of a file: UTF-8, or UTF-16 with a byte-order mark. All lines of the text end with `\n`, and colour
/// codes of terminals are removed.
///
/// # Errors
/// Fails if the file is binary or has another encoding. The error names the first byte that is not UTF-8, with its
/// position.
pub fn decode(file: &str, kind: Kind, bytes: &[u8]) -> Result<String, Box<Diagnostic>> {
    let refuse = |message: Text| Diagnostic::error(kind, message).in_file(file);
    let text = match bytes {
        [0xff, 0xfe, units @ ..] => utf16(units, u16::from_le_bytes).map(Cow::Owned),
        [0xfe, 0xff, units @ ..] => utf16(units, u16::from_be_bytes).map(Cow::Owned),
        _ if bytes.contains(&0) => return Err(binary(refuse)),
        _ => Some(utf8(bytes).map_err(|(valid, byte)| {
            let byte = format!("0x{byte:02x}");
            let place = Source { file, text: valid }.place(valid.len());
            refuse(say::FILE_NOT_UTF8.with(&[("byte", &byte)]))
                .at(place)
                .help(&say::HELP_SAVE_UTF8)
        })?),
    };
    match text {
        None => Err(Box::new(refuse((&say::FILE_UTF16).into()).help(&say::HELP_SAVE_UTF8))),
        Some(text) if text.contains('\0') => Err(binary(refuse)),
        Some(text) if text.contains(['\r', ESCAPE]) => Ok(plain_lines(&text)),
        Some(text) => Ok(text.into_owned()),
    }
}

/// Ends all lines with `\n`: `\r\n`, `\r\r\n` of a recorded terminal, and a lone `\r` are one line end each. Removes codes
/// such as `ESC[32m`.
fn plain_lines(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(at) = rest.find(['\r', ESCAPE]) {
        out.push_str(&rest[..at]);
        rest = &rest[at..];
        if let Some(after) = after_code(rest) {
            rest = after;
        } else if let Some(after) = rest.strip_prefix(ESCAPE) {
            out.push(ESCAPE);
            rest = after;
        } else {
            let after = rest.trim_start_matches('\r');
            let ends = if after.starts_with('\n') {
                1
            } else {
                rest.len() - after.len()
            };
            out.extend(core::iter::repeat_n('\n', ends));
            rest = after.strip_prefix('\n').unwrap_or(after);
        }
    }
    out + rest
}

/// Returns the text after the terminal code at its start, `ESC [ parameters letter`.
fn after_code(text: &str) -> Option<&str> {
    let code = text.strip_prefix(ESCAPE)?.strip_prefix('[')?;
    let letter = code.trim_start_matches(|c: char| c.is_ascii_digit() || matches!(c, ';' | '?'));
    letter.strip_prefix(|c: char| c.is_ascii_alphabetic())
}

fn binary(refuse: impl Fn(Text) -> Diagnostic) -> Box<Diagnostic> {
    Box::new(refuse((&say::FILE_BINARY).into()).note(&say::NOTE_NOTHING_READ))
}

/// Removes the byte-order mark. Fails with the text before the first byte that is not UTF-8, and with that byte.
fn utf8(bytes: &[u8]) -> Result<Cow<'_, str>, (&str, u8)> {
    let bytes = bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes);
    std::str::from_utf8(bytes).map(Cow::Borrowed).map_err(|error| {
        let (valid, rest) = bytes.split_at(error.valid_up_to());
        (
            std::str::from_utf8(valid).expect("these bytes were found valid"),
            rest[0],
        )
    })
}

fn utf16(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Option<String> {
    let (pairs, rest) = bytes.as_chunks::<2>();
    let units: Vec<u16> = pairs.iter().map(|pair| unit(*pair)).collect();
    String::from_utf16(&units).ok().filter(|_| rest.is_empty())
}

/// Returns the text of a table or recording with plain spaces and without a byte-order mark.
pub fn plain(text: &str) -> Cow<'_, str> {
    let text = text.strip_prefix(BYTE_ORDER_MARK).unwrap_or(text);
    if text.contains(is_odd_space) {
        Cow::Owned(text.replace(is_odd_space, " "))
    } else {
        Cow::Borrowed(text)
    }
}

/// Returns the text of a RON file with plain spaces and without a byte-order mark. Quoted texts and comments are
/// unchanged.
///
/// # Errors
/// Fails if a typographic or full-width character replaces a quote, comma or bracket. The error names the first one.
pub fn ron<'t>(file: &str, kind: Kind, text: &'t str) -> Result<Cow<'t, str>, Box<Diagnostic>> {
    let text = text.strip_prefix(BYTE_ORDER_MARK).unwrap_or(text);
    if !text.contains(|letter: char| is_odd_space(letter) || lookalike(letter).is_some()) {
        return Ok(Cow::Borrowed(text));
    }
    let (mut out, mut found) = (String::with_capacity(text.len()), Vec::new());
    let mut at = 0;
    while let Some(letter) = text[at..].chars().next() {
        let end = at + quoted_or_comment(&text[at..]).unwrap_or(letter.len_utf8());
        found.extend(lookalike(letter).map(|(plain, name)| (at, letter, plain, name)));
        out.push_str(if is_odd_space(letter) { " " } else { &text[at..end] });
        at = end;
    }
    let Some((at, letter, plain, name)) = found.first().copied() else {
        return Ok(Cow::Owned(out));
    };
    let message = say::SIGN_LOOKALIKE.with(&[("sign", &letter), ("name", &name)]);
    let mut problem = pointed(&Source { file, text }, message, at..at + letter.len_utf8());
    problem.kind = kind;
    let problem = problem.help(say::HELP_SIGN.with(&[("sign", &plain)]));
    Err(Box::new(match found.len() {
        1 => problem,
        count => problem.note(say::NOTE_SIGNS.with(&[("count", &count)])),
    }))
}

/// Whether a character is a space other than the plain one, or has no width.
fn is_odd_space(letter: char) -> bool {
    !letter.is_ascii() && letter.is_whitespace() || matches!(letter, '\u{200b}' | '\u{2060}' | BYTE_ORDER_MARK)
}

fn lookalike(letter: char) -> Option<(char, &'static str)> {
    // Each letter of each file comes here, so the usual case must not search the table.
    if letter.is_ascii() {
        return None;
    }
    let found = LOOKALIKES.iter().find(|(sign, ..)| *sign == letter);
    found.map(|(_, plain, name)| (*plain, *name))
}
