//! Wraps prose at spaces. A command in backticks stays on one line, so that it can be copied.

use textwrap::core::Word;
use textwrap::wrap_algorithms::wrap_first_fit;

pub use textwrap::core::display_width as columns;

/// Splits a text into lines of at most `width` columns. A longer word or command has a line of its own.
/// Colours have no width, and an arrow stays with its neighbours.
pub fn lines(text: &str, width: usize) -> Vec<String> {
    let mut pieces: Vec<String> = Vec::new();
    for word in text.split_inclusive(' ') {
        let joins = |last: &&mut String| last.matches('`').count() % 2 == 1 || word == "-> " || last.ends_with(" -> ");
        match pieces.last_mut().filter(joins) {
            Some(last) => last.push_str(word),
            None => pieces.push(word.to_owned()),
        }
    }
    let words: Vec<Word<'_>> = pieces.iter().map(|piece| Word::from(piece)).collect();
    let line = |words: &[Word<'_>]| {
        let text: String = words.iter().flat_map(|word| [word.word, word.whitespace]).collect();
        text.trim_end().to_owned()
    };
    wrap_first_fit(&words, &[width as f64]).into_iter().map(line).collect()
}
