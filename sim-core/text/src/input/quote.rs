//! Quotes words for a shell, for use in suggested commands.

/// Returns the word in quotes if a shell would split or change it.
pub fn quoted(word: &str) -> String {
    let plain = |letter: char| letter.is_alphanumeric() || "/._-+=,:@%".contains(letter);
    if !word.is_empty() && word.chars().all(plain) {
        return word.to_owned();
    }
    format!("'{}'", word.replace('\'', r"'\''"))
}

#[cfg(test)]
mod tests {
    use super::quoted;

    #[test]
    fn only_words_that_need_quotes_get_them() {
        assert_eq!(
            quoted("out/hw-truncation-294.trace.ron"),
            "out/hw-truncation-294.trace.ron"
        );
        assert_eq!(quoted("my traces/a.trace.ron"), "'my traces/a.trace.ron'");
        assert_eq!(quoted("it's"), r"'it'\''s'");
    }
}
