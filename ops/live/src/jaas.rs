//! Parses the options of a login module in `sasl.jaas.config`.

use std::collections::BTreeMap;
use std::iter::Peekable;
use std::str::Chars;

type Letters<'t> = Peekable<Chars<'t>>;

/// Returns the options of `Module required name="value" ..;`, or `None` for another text.
pub(crate) fn options(text: &str) -> Option<BTreeMap<String, String>> {
    let mut letters = text.chars().peekable();
    let (_module, flag) = (word(&mut letters)?, word(&mut letters)?);
    if !["required", "requisite", "sufficient", "optional"].contains(&flag.to_lowercase().as_str()) {
        return None;
    }
    let mut options = BTreeMap::new();
    while next_sign(&mut letters)? != ';' {
        let name = word(&mut letters)?;
        next_sign(&mut letters)?;
        letters.next_if_eq(&'=')?;
        options.insert(name, word(&mut letters)?);
    }
    Some(options)
}

/// Skips spaces, and returns the next character without consuming it.
fn next_sign(letters: &mut Letters<'_>) -> Option<char> {
    while letters.next_if(|letter| letter.is_whitespace()).is_some() {}
    letters.peek().copied()
}

/// Reads a word, or a text in double or single quotes.
fn word(letters: &mut Letters<'_>) -> Option<String> {
    next_sign(letters)?;
    let Some(quote) = letters.next_if(|letter| matches!(letter, '"' | '\'')) else {
        let is_plain = |letter: &char| !letter.is_whitespace() && !matches!(letter, '=' | ';');
        let word: String = std::iter::from_fn(|| letters.next_if(is_plain)).collect();
        return (!word.is_empty()).then_some(word);
    };
    let mut word = String::new();
    loop {
        match letters.next()? {
            letter if letter == quote => return Some(word),
            '\\' => word.push(match letters.next()? {
                'n' => '\n',
                't' => '\t',
                'r' => '\r',
                other => other,
            }),
            letter => word.push(letter),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_may_have_quotes_escapes_and_semicolons() {
        let found = options(r#"a.B required username = 'al ice' password="p;\"=\\" tokenauth=true ;"#).unwrap();
        let values = ["username", "password", "tokenauth"].map(|name| found[name].as_str());
        assert_eq!(values, ["al ice", r#"p;"=\"#, "true"]);
        for broken in [
            "",
            "a.B username=x;",
            "a.B required x=\"y;",
            "a.B required x=y",
            "a.B required x;",
        ] {
            assert_eq!(options(broken), None, "{broken}");
        }
    }
}
