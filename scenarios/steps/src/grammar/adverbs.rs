//! The words that can stand anywhere in a sentence: auxiliaries, negations, "always", and phrases that add nothing.

use std::sync::LazyLock;

use super::phrases::{is_name, record_number};
use super::words::{Adverb, Word, words};

const ADVERBS: [(Adverb, &str); 7] = [
    (
        Adverb::Idle,
        "will|would|does|did|should|is able to|manages to|continues to|both|each|already|yet|just|eventually|initially|currently|later|soon|\
         next|first|at first|afterwards|subsequently|suddenly|abruptly|unexpectedly|successfully|silently|correctly|safely|fully|\
         automatically|quickly|therefore|thus|as well|ever|anymore|any more|at this point|at that point|at time|in end|in meantime|\
         after a while|after some time|some time later|as a result|as expected|given :|initially :|initial state :|for maintenance|\
         by controller|of partition|for partition|of topic|locally|to its log|in its log|from its log|to its local log|in log",
    ),
    (Adverb::Not, "not|no longer"),
    (Adverb::Never, "never|cannot|is unable to|fails to"),
    (Adverb::Always, "always|must|in every order"),
    (Adverb::Sometimes, "sometimes|can|could|may|might|in some orders"),
    (Adverb::Immediately, "immediately|right away"),
    (Adverb::Together, "at same time|at once|simultaneously|together"),
];

/// Returns each such phrase at a position, with the position after it.
fn at(line: &[Word], start: usize) -> Vec<(usize, Adverb)> {
    static PHRASES: LazyLock<Vec<(Adverb, Vec<Word>)>> = LazyLock::new(|| {
        let each = |(adverb, phrases): (Adverb, &'static str)| phrases.split('|').map(move |it| (adverb, words(it)));
        ADVERBS.into_iter().flat_map(each).collect()
    });
    let rest = &line[start..];
    // The stem of "not" is also that of "note".
    let is_word = |(word, wanted): (&Word, &Word)| word.fits(wanted) && (wanted.lower != "not" || word.lower == "not");
    let phrases = PHRASES
        .iter()
        .filter(|(_, it)| it.len() <= rest.len() && rest.iter().zip(it).all(is_word));
    let mut found: Vec<(usize, Adverb)> = phrases.map(|(adverb, it)| (start + it.len(), *adverb)).collect();
    // "has crashed" and "is fetching" mean "crashes" and "fetches", but "is fenced" does not mean "fences".
    let verb = rest
        .iter()
        .skip(1)
        .find(|word| word.stem == "is" || PHRASES.iter().all(|(_, it)| it.len() > 1 || !word.fits(&it[0])));
    let is_auxiliary = rest
        .first()
        .zip(verb)
        .is_some_and(|(first, verb)| match first.stem.as_str() {
            "has" => {
                verb.present.is_some()
                    || ["been", "shut", "read", "come", "become", "run"].contains(&verb.lower.as_str())
            }
            "is" => verb.lower.ends_with("ing"),
            _ => false,
        });
    found.extend(is_auxiliary.then_some((start + 1, Adverb::Idle)));
    found
}

/// Returns the words of a step or an expectation, which know their adverbs.
pub(crate) fn line_words(line: &str) -> Vec<Word> {
    let mut all = words(line);
    resolve_relative_pronouns(&mut all);
    for start in 0..all.len() {
        all[start].adverbs = at(&all, start);
    }
    all
}

/// Reads "m1, which fails" as "m1, m1 fails". It stays unknown behind a list or "the disk of broker 1", where it is ambiguous.
fn resolve_relative_pronouns(line: &mut [Word]) {
    for at in 2..line.len() {
        let is_before = |distance: usize, wanted: &[&str]| {
            at.checked_sub(distance)
                .is_some_and(|place| wanted.contains(&line[place].lower.as_str()))
        };
        if !is_before(0, &["which", "who"]) || !is_before(1, &[","]) {
            continue;
        }
        let noun = &line[at - 2];
        let is_record = record_number(&noun.lower).is_some() && !is_before(3, &["and", ",", "to", "of", "for", "with"]);
        let is_broker = is_name(noun)
            && is_before(3, &["broker", "replica", "follower"])
            && !is_before(4, &["and", ",", "of", "on"]);
        if is_record || is_broker {
            line[at] = noun.clone();
        }
    }
}
