//! Reduces English and Korean texts to the stems of their words, so that a question can be compared with them.

use std::collections::BTreeMap;

const EVERYDAY_WORDS: &str = include_str!("everyday-words.txt");
const ENDINGS: [&str; 11] = ["ions", "ings", "ion", "ing", "ies", "ied", "es", "ed", "e", "s", "y"];
const WEIGHT_OF_WORD: usize = 10;
const WEIGHT_OF_SYNONYM: usize = 6;
const WEIGHT_OF_PAIR: usize = 4;

/// Returns the terms to look for, with their weights: each word, the Kafka terms that it stands for, and each pair of adjacent
/// words. A word such as "all" counts only in a pair, as in `acks=all`.
pub(super) fn terms(question: &str) -> BTreeMap<String, usize> {
    let rows = EVERYDAY_WORDS.lines().filter_map(|line| line.split_once(" = "));
    let rows = Vec::from_iter(rows.map(|(term, words)| (stems(term), stems(words))));
    let words = Vec::from_iter(stems(question).split_whitespace().map(|word| format!(" {word} ")));
    let synonyms =
        |word: &String| Vec::from_iter(rows.iter().filter(|row| row.1.contains(word)).map(|row| row.0.clone()));
    let has_meaning = |word: &&String| !synonyms(word).contains(&String::new());
    let pairs = words
        .windows(2)
        .filter(|pair| pair.iter().any(|word| has_meaning(&word)));
    let mut terms = BTreeMap::from_iter(pairs.map(|pair| (pair.concat(), WEIGHT_OF_PAIR)));
    let meaningful = words.iter().filter(has_meaning);
    terms.extend(
        meaningful
            .clone()
            .flat_map(synonyms)
            .map(|term| (term, WEIGHT_OF_SYNONYM)),
    );
    terms.extend(meaningful.map(|word| (word.clone(), WEIGHT_OF_WORD)));
    terms
}

/// Returns the stem of each word between two spaces. A Korean word keeps two syllables, and `ISR이` loses its particle.
pub(super) fn stems(text: &str) -> String {
    let stem = |word: &str| match word.split(|letter: char| !letter.is_ascii()).next() {
        Some("") | None => format!(" {word:.2} "),
        Some(latin) => {
            let mut stems = ENDINGS.iter().filter_map(|ending| latin.strip_suffix(ending));
            format!(" {} ", stems.find(|stem| stem.len() >= 3).unwrap_or(latin))
        }
    };
    let spaced = text.to_lowercase().replace(|sign: char| !sign.is_alphanumeric(), " ");
    spaced.split_whitespace().map(stem).collect()
}

/// Returns true if a text contains a Korean syllable.
pub fn is_korean(text: &str) -> bool {
    text.contains(|letter| ('가'..='힣').contains(&letter))
}
