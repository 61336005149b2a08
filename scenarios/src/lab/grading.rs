//! Compares the answers of a learner with those of a lab.

use std::collections::BTreeSet;

use super::language::Language;
use super::schema::{Choosable, Question, Words};

/// The result of comparing an answer with the right one.
pub struct Grade {
    pub is_right: bool,
    /// The right answer.
    pub right: String,
    /// Why the chosen option is right or wrong.
    pub because: Option<String>,
    /// The text of the chosen option.
    pub chosen: Option<String>,
    /// Why the right option is right.
    pub right_because: Option<String>,
}

/// Columns with members of a set, whose order has no meaning.
const SETS: [&str; 3] = ["isr", "elr", "lastknownelr"];
/// Words that may stand beside a name.
const KINDS: [&str; 7] = [
    "broker",
    "brokers",
    "partition",
    "partitions",
    "and",
    "브로커",
    "파티션",
];
/// Other words for the cell `none`.
const NONE: [&str; 4] = ["nobody", "nothing", "없음", "없다"];

/// Returns the words of an answer, without commas and in lower case.
fn words(text: &str) -> Vec<String> {
    let separators = [' ', ',', ';', '\t', '>', '→'];
    let words = text.split(separators).map(str::to_lowercase);
    let words = words.filter(|word| !word.is_empty() && !KINDS.contains(&word.as_str()));
    words
        .map(|word| {
            if NONE.contains(&word.as_str()) {
                "none".to_owned()
            } else {
                word
            }
        })
        .collect()
}

/// Returns the words in an order that does not depend on the answer, once each.
fn set(text: &str) -> BTreeSet<String> {
    words(text).into_iter().collect()
}

/// Returns the topic of all these partitions, such as `events-`, if the question leaves no other one: then `0` is as good as
/// `events-0`.
fn shared_topic_prefix<'a>(ask: &Words, answer: &'a [String]) -> Option<&'a str> {
    let first = answer.first()?;
    let start = &first[..=first.rfind('-')?];
    let is_shared = answer
        .iter()
        .all(|item| item.rfind('-') == Some(start.len() - 1) && item.starts_with(start));
    let is_clear = answer.len() > 1 || ask.en.contains(start.trim_end_matches('-'));
    (is_shared && is_clear).then_some(start)
}

/// Reads a number with separators of thousands and a unit, such as `1,080 s`.
fn number(text: &str) -> Option<i64> {
    let text = text.trim();
    let end = text.find(|letter: char| !matches!(letter, '0'..='9' | ',' | '-'));
    let (number, unit) = text.split_at(end.unwrap_or(text.len()));
    let is_unit = !unit.contains(|letter: char| letter.is_ascii_digit());
    number.replace(',', "").parse().ok().filter(|_| is_unit)
}

/// Returns the option with this number or this text. The first words of its text are enough, if no other option has them.
fn chosen_option<'o>(options: &'o [Choosable], given: &str) -> Option<&'o Choosable> {
    // A greater number can be the text of an option.
    if let Some(number) = given
        .trim()
        .parse::<usize>()
        .ok()
        .filter(|number| *number <= options.len())
    {
        return options.get(number.checked_sub(1)?);
    }
    let plain = |text: &str| {
        let words = text.split(|letter: char| letter.is_whitespace() || ",.:".contains(letter));
        let words = words.filter(|word| !word.is_empty()).map(str::to_lowercase);
        words.collect::<Vec<String>>()
    };
    let given = plain(given);
    let texts = |option: &Choosable| [plain(&option.text.en), plain(&option.text.ko)];
    if let Some(same) = options.iter().find(|option| texts(option).contains(&given)) {
        return Some(same);
    }
    let mut begin = options
        .iter()
        .filter(|option| !given.is_empty() && texts(option).iter().any(|text| text.starts_with(&given)));
    begin.next().filter(|_| begin.next().is_none())
}

/// Returns the items of a question about an order as the learner sees them: sorted by their text.
pub fn items_as_shown(items: &[Words], language: Language) -> Vec<&Words> {
    let mut items: Vec<&Words> = items.iter().collect();
    items.sort_by_key(|item| item.in_language(language));
    items
}

/// Compares an answer. Options and items are named by their numbers, from 1, and options also by their texts.
pub fn grade(question: &Question, given: &str, language: Language) -> Grade {
    let plain = |is_right: bool, right: String| Grade {
        is_right,
        right,
        because: None,
        chosen: None,
        right_because: None,
    };
    match question {
        Question::Cell { answer, found, .. } => {
            let is_right = if SETS.contains(&found.column.to_lowercase().as_str()) {
                set(answer) == set(given)
            } else {
                words(answer) == words(given)
            };
            plain(is_right, answer.clone())
        }
        Question::Number { answer, .. } => plain(number(given) == Some(*answer), answer.to_string()),
        Question::Set { ask, answer, .. } => {
            let right = answer.join(", ");
            let start = shared_topic_prefix(ask, answer).unwrap_or_default();
            let short = |text: &str| -> BTreeSet<String> {
                let short = |word: &String| word.strip_prefix(start).unwrap_or(word).to_owned();
                set(text).iter().map(short).collect()
            };
            plain(short(&right) == short(given), right)
        }
        Question::Choice { options, .. } => {
            let right = options.iter().position(|option| option.right).unwrap_or(0);
            let chosen_option = chosen_option(options, given);
            Grade {
                is_right: chosen_option.is_some_and(|option| option.right),
                right: format!("{}  {}", right + 1, options[right].text.in_language(language)),
                because: chosen_option.map(|option| option.because.in_language(language).to_owned()),
                chosen: chosen_option.map(|option| option.text.in_language(language).to_owned()),
                right_because: Some(options[right].because.in_language(language).to_owned()),
            }
        }
        Question::Order { answer, .. } => {
            let shown = items_as_shown(answer, language);
            let places = answer
                .iter()
                .filter_map(|item| shown.iter().position(|other| *other == item));
            let right: Vec<String> = places.map(|place| (place + 1).to_string()).collect();
            plain(words(given) == right, right.join(" "))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::{Found, See, find};

    fn ask(en: &str) -> Words {
        Words {
            en: en.to_owned(),
            ko: String::new(),
        }
    }

    /// Returns a question about a cell of this column.
    fn cell(column: &str, answer: &str) -> Question {
        let (play, at) = (String::new(), String::new());
        Question::Cell {
            ask: ask(""),
            found: Found {
                table: See::Logs { play, at },
                row: None,
                column: column.to_owned(),
                value: None,
            },
            answer: answer.to_owned(),
        }
    }

    fn set_of(text: &str, answer: &[&str]) -> Question {
        Question::Set {
            ask: ask(text),
            found: None,
            answer: answer.iter().map(|item| (*item).to_owned()).collect(),
        }
    }

    /// Checks which of these answers are right.
    #[track_caller]
    fn check(question: &Question, right: &[&str], wrong: &[&str]) {
        for (given, expected) in right
            .iter()
            .map(|one| (one, true))
            .chain(wrong.iter().map(|one| (one, false)))
        {
            assert_eq!(grade(question, given, Language::English).is_right, expected, "{given}");
        }
    }

    #[test]
    fn members_of_an_isr_are_named_in_any_order() {
        let right = ["1,2", "2,1", "2 1", "brokers 2 and 1", "브로커 2, 브로커 1"];
        check(&cell("Isr", "1,2"), &right, &["1", "1,2,3", ""]);
        check(&cell("Elr", "2"), &["2", "broker 2"], &["none", "1,2"]);
    }

    #[test]
    fn the_first_replica_is_the_preferred_one_so_the_order_of_replicas_counts() {
        check(&cell("Replicas", "4,3,1,2"), &["4,3,1,2", "4 3 1 2"], &["1,2,3,4"]);
    }

    #[test]
    fn no_leader_has_several_names() {
        check(
            &cell("Leader", "none"),
            &["none", "None", "nobody", "없음"],
            &["1", "", "0"],
        );
    }

    #[test]
    fn partitions_are_named_by_their_numbers_if_only_one_topic_is_meant() {
        let question = set_of("Which partitions have no leader?", &["events-0", "events-4"]);
        check(
            &question,
            &["0,4", "4 0", "events-0, events-4", "0, events-4"],
            &["0", "0,1", "logs-0, logs-4"],
        );
        check(
            &set_of("Which users move?", &["user-3", "user-5"]),
            &["3 5", "user-5 user-3"],
            &["3"],
        );
        check(&set_of("Which partition of t?", &["t-2"]), &["2", "t-2"], &["t"]);
        check(
            &set_of("Which partitions have no leader?", &["everybody-0"]),
            &["everybody-0"],
            &["0"],
        );
    }

    #[test]
    fn numbers_may_have_a_unit_and_separators() {
        let question = Question::Number {
            ask: ask(""),
            found: None,
            answer: 1080,
        };
        check(
            &question,
            &["1080", "1,080", "1080 s", "1,080초", " 1080 "],
            &["108", "1080 2", "-1080", "", "s"],
        );
    }

    #[test]
    fn options_are_named_by_number_or_text() {
        let option = |en: &str, ko: &str, right: bool| Choosable {
            text: Words {
                en: en.to_owned(),
                ko: ko.to_owned(),
            },
            because: ask(""),
            right,
        };
        let options = vec![
            option("Yes, it prints JSON first", "그렇다. JSON을 먼저 보여 준다", false),
            option("No, it begins at once", "아니다. 곧바로 시작한다", true),
            option("No, never", "아니다. 절대로", false),
        ];
        let question = Question::Choice { ask: ask(""), options };
        let right = ["2", "No, it begins at once", "no it begins", "아니다. 곧바로 시작한다"];
        check(&question, &right, &["1", "3", "0", "4", "no", "아니다", "yes", ""]);
    }

    #[test]
    fn the_answer_that_is_told_is_right() {
        for number in [7, 9, 13, 25] {
            let lab = find(number).expect("the lab exists").lab();
            for question in lab.steps.into_iter().flat_map(|step| step.predict) {
                let right = grade(&question, "?", Language::Korean).right;
                let number = right.split("  ").next().unwrap_or_default();
                assert!(grade(&question, number, Language::Korean).is_right, "{right}");
            }
        }
    }
}
