//! Splits a line into words, and makes letter case, articles, plurals and tenses irrelevant.

/// Words that change nothing in the meaning of a sentence.
const FILLERS: [&str; 8] = ["the", "now", "again", "also", "still", "finally", "meanwhile", "too"];

const CONTRACTIONS: [(&str, &str); 5] = [
    (" = ", "="),
    ("can't", "cannot"),
    ("won't", "will not"),
    ("n't", " not"),
    ("can not", "cannot"),
];

/// Each verb with its irregular forms.
const IRREGULAR: &str = "become became, begin began begun, break broke broken, bring brought, catch caught, come came, die died dying, \
    do did does, fall fell fallen, freeze froze frozen, give gave given, go went gone, hang hung, hold held, keep kept, lead led, \
    leave left, lose lost, make made, resend resent, rise rose risen, run ran, see saw seen, send sent, shrink shrank shrunk, \
    take took taken, think thought, wake woke woken, win won, write wrote written, cancel cancelled, add added adding";

/// A word or a punctuation mark.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Word {
    pub(crate) text: String,
    /// Its text behind the fillers before it, as in "the leader".
    pub(crate) phrase: String,
    pub(crate) lower: String,
    /// The form that singular and plural share.
    pub(crate) stem: String,
    /// The stem of its present tense, if it is a past tense or a participle.
    pub(crate) present: Option<String>,
    /// The adverbs that begin here, each with the position after it.
    pub(crate) adverbs: Vec<(usize, Adverb)>,
}

impl Word {
    pub(crate) fn new(text: &str) -> Self {
        let lower = text.to_lowercase();
        Self {
            text: text.to_owned(),
            phrase: text.to_owned(),
            stem: stem(&lower),
            present: present(&lower),
            adverbs: Vec::new(),
            lower,
        }
    }

    /// Whether it can stand for a word of a template.
    pub(crate) fn fits(&self, wanted: &Word) -> bool {
        self.stem == wanted.stem || self.present.as_ref() == Some(&wanted.stem)
    }

    /// Returns true for any form of this word.
    pub(crate) fn is(&self, other: &str) -> bool {
        self.stem == stem(other)
    }
}

/// Returns the words of a line, without its remarks in parentheses.
pub(crate) fn words(line: &str) -> Vec<Word> {
    let mut spaced = String::new();
    let mut depth = 0_usize;
    for (at, letter) in line.char_indices() {
        match letter {
            '(' => depth += 1,
            ')' if depth > 0 => depth -= 1,
            _ if depth > 0 => {}
            ',' if continues_directories(&spaced, &line[at + 1..]) => spaced.push(letter),
            ',' | ';' | ':' => spaced.extend([' ', letter, ' ']),
            // Tickets put lists into brackets and names into quotes.
            '[' | ']' | '{' | '}' | '`' | '"' | '“' | '”' | '*' => spaced.push(' '),
            '’' => spaced.push('\''),
            _ => spaced.push(letter),
        }
    }
    // The rest of a line with an open parenthesis must not vanish, so no sentence may accept the line.
    if depth > 0 {
        spaced.push_str(" (");
    }
    let spaced = CONTRACTIONS
        .iter()
        .fold(spaced, |text, (short, long)| text.replace(short, long));
    let mut words = Vec::new();
    for text in spaced.split_whitespace() {
        let (text, ends_sentence) = text.strip_suffix('.').map_or((text, false), |text| (text, true));
        let text = text.strip_suffix("'s").or(text.strip_suffix("'S")).unwrap_or(text);
        let text = &without_prefix(text);
        if !text.is_empty() {
            words.push(Word::new(text));
        }
        words.extend(ends_sentence.then(|| Word::new(".")));
    }
    for at in 1..words.len() {
        if FILLERS.contains(&words[at - 1].lower.as_str()) {
            words[at].phrase = format!("{} {}", words[at - 1].phrase, words[at].text);
        }
    }
    words.retain(|word| !FILLERS.contains(&word.lower.as_str()));
    words
}

/// Whether a comma stands inside a value such as that of `log.dirs=d1,d2`.
fn continues_directories(before: &str, after: &str) -> bool {
    let word = before.rsplit(' ').next().unwrap_or_default();
    let next = after.split(',').next().unwrap_or_default().trim_end();
    word.starts_with("log.dirs=") && !next.is_empty() && !next.contains([' ', '='])
}

/// Reads "re-elected" as "elected", because "again" changes nothing either, and "re-starts" as "restarts".
fn without_prefix(text: &str) -> String {
    const OWN_VERBS: [&str; 7] = ["start", "boot", "sen", "assign", "connect", "tr", "creat"];
    let lower = text.to_lowercase();
    match lower
        .strip_prefix("re-")
        .filter(|verb| verb.chars().all(char::is_alphabetic))
    {
        Some(verb) if OWN_VERBS.iter().any(|stem| verb.starts_with(stem)) => format!("re{verb}"),
        Some(verb) => verb.to_owned(),
        None if lower.starts_with("reelect") => lower[2..].to_owned(),
        None => text.to_owned(),
    }
}

fn present(word: &str) -> Option<String> {
    let mut verbs = IRREGULAR.split(", ").filter_map(|forms| forms.split_once(' '));
    if let Some((verb, _)) = verbs.find(|(_, forms)| forms.split(' ').any(|form| form == word)) {
        return Some(stem(verb));
    }
    let root = word
        .strip_suffix("ed")
        .or(word.strip_suffix("ing"))
        .filter(|root| root.len() > 2)?;
    Some(match root.as_bytes() {
        [.., b'i'] => format!("{}y", &root[..root.len() - 1]),
        [.., last @ (b'p' | b't' | b'g' | b'n' | b'r'), doubled] if last == doubled => stem(&root[..root.len() - 1]),
        _ => stem(root),
    })
}

fn stem(word: &str) -> String {
    match word {
        "is" | "are" | "gets" | "get" | "was" | "were" | "got" | "be" | "been" | "being" => "is".to_owned(),
        "has" | "have" | "had" | "having" => "has".to_owned(),
        "an" => "a".to_owned(),
        "their" | "they" | "its" => "it".to_owned(),
        _ if word.len() < 3 => word.to_owned(),
        _ => match word.strip_suffix("ies").filter(|root| root.len() > 1) {
            Some(root) => format!("{root}y"),
            None => word
                .trim_end_matches('s')
                .trim_end_matches('e')
                .trim_end_matches('s')
                .to_owned(),
        },
    }
}

/// What a word such as "not" or "always" does to its sentence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Adverb {
    Idle,
    Not,
    Never,
    Always,
    Sometimes,
    /// It follows the clause before it without a gap.
    Immediately,
    /// Its several subjects act without a gap.
    Together,
}
