//! Finds the lessons and labs for a word or a question, by comparing it with the questions that each of them answers.

mod terms;

use std::cmp::Reverse;
use std::sync::LazyLock;

use scenarios::lab::{ALL, LabFiles, Words};
use serde::Serialize;

pub use self::terms::is_korean;
use self::terms::{stems, terms};
use crate::path::script;

const QUESTIONS: &str = include_str!("questions.txt");
/// Scores are in thousandths of a good match. Below this one, a subject shares only a minor word with the question.
const SCORE_MIN: usize = 120;
/// The search compares only the beginning of a longer text.
const QUESTION_CHARS_MAX: usize = 300;
static SUBJECTS: LazyLock<Vec<Subject>> = LazyLock::new(subjects);

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum SubjectKind {
    Lesson,
    Lab,
}

/// A lesson or a lab that fits a question.
#[derive(Serialize)]
pub struct SubjectMatch {
    pub kind: SubjectKind,
    pub number: usize,
    pub title: Words,
    /// The most similar question that it answers, by which the reader can tell whether it really fits.
    pub question: Words,
}

/// A lesson or a lab, with the stems of its texts.
struct Subject {
    kind: SubjectKind,
    number: usize,
    /// The lesson to which a lab belongs. A lesson has its own number here.
    lesson: Option<usize>,
    title: Words,
    /// Each question with its stems.
    questions: Vec<(&'static str, String)>,
    /// The title up to its colon.
    concept: String,
    body: String,
}

/// Returns up to two lessons and three labs, the best first. A lab comes after its own lesson if that fits, too.
pub fn find(question: &str) -> Vec<SubjectMatch> {
    let terms = weighted_terms(&format!("{question:.QUESTION_CHARS_MAX$}"));
    let mut scored = Vec::from_iter(SUBJECTS.iter().map(|subject| (subject.score(&terms), subject)));
    scored.sort_by_key(|(score, _)| Reverse(*score));
    let (top, best) = scored[0];
    scored.retain(|(score, subject)| {
        let is_lab_of_best = subject.kind == SubjectKind::Lab && subject.lesson == best.lesson;
        let percent_min = if is_lab_of_best { 40 } else { 60 };
        *score >= SCORE_MIN && 100 * score >= percent_min * top
    });
    scored.sort_by_key(|(_, subject)| subject.kind == SubjectKind::Lab || subject.lesson != best.lesson);
    let mut found = Vec::<SubjectMatch>::new();
    for (_, subject) in scored {
        let count_max = if subject.kind == SubjectKind::Lesson { 2 } else { 3 };
        if found.iter().filter(|it| it.kind == subject.kind).count() < count_max {
            found.push(subject.matched(&terms));
        }
    }
    found
}

/// A term that few subjects have says more about the question. An unknown word lowers all scores, but an unknown pair does not.
fn weighted_terms(question: &str) -> Vec<(String, usize)> {
    let weighted = |(term, weight): (String, usize)| {
        let subject_count = SUBJECTS.iter().filter(|it| it.questions_with(&term) > 0).count();
        let is_word = term.split_whitespace().count() == 1;
        (is_word || subject_count > 0).then(|| (term, weight * (10_000 / (subject_count + 2)).isqrt()))
    };
    terms(question).into_iter().filter_map(weighted).collect()
}

impl Subject {
    fn new<'w>(kind: SubjectKind, number: usize, title: &Words, body: impl Iterator<Item = &'w Words>) -> Self {
        let name = format!(
            "{} {number}\n",
            if kind == SubjectKind::Lesson { "lesson" } else { "lab" }
        );
        let listed = QUESTIONS.split("\n\n").find_map(|block| block.strip_prefix(&name));
        let lines = listed.expect("questions.txt has each lesson and each lab").lines();
        let concept = |title: &str| stems(title.split(':').next().unwrap_or(title));
        let both = |Words { en, ko }: &Words| stems(en) + &stems(ko);
        Self {
            kind,
            number,
            lesson: Some(number),
            title: title.clone(),
            questions: lines.map(|line| (line, stems(line))).collect(),
            concept: concept(&title.en) + &concept(&title.ko),
            body: both(title) + &String::from_iter(body.map(both)),
        }
    }

    fn questions_with(&self, term: &str) -> usize {
        self.questions.iter().filter(|(_, stems)| stems.contains(term)).count()
    }

    /// Each further mention of a term adds less. A lesson wins against a lab that fits only slightly better.
    fn score(&self, terms: &[(String, usize)]) -> usize {
        let fit = |term: &str| {
            let (asked, mentioned) = (self.questions_with(term), self.body.matches(term).count());
            let in_concept = usize::from(self.concept.contains(term));
            2_000 * asked / (2 * asked + 3) + 400 * in_concept + 300 * mentioned / (mentioned + 3)
        };
        let sum: usize = terms.iter().map(|(term, weight)| weight * fit(term)).sum();
        let score = sum / terms.iter().map(|(_, weight)| weight).sum::<usize>().max(1);
        if self.kind == SubjectKind::Lab {
            score * 80 / 100
        } else {
            score
        }
    }

    fn matched(&self, terms: &[(String, usize)]) -> SubjectMatch {
        let shared = |stems: &str| {
            terms
                .iter()
                .filter(|it| stems.contains(&it.0))
                .map(|it| it.1)
                .sum::<usize>()
        };
        let closest = |in_korean: bool| {
            let questions = self.questions.iter().filter(|(text, _)| is_korean(text) == in_korean);
            let best = questions.min_by_key(|(_, stems)| Reverse(shared(stems)));
            best.expect("questions.txt has both languages").0.to_owned()
        };
        SubjectMatch {
            kind: self.kind,
            number: self.number,
            title: self.title.clone(),
            question: Words {
                en: closest(false),
                ko: closest(true),
            },
        }
    }
}

fn subjects() -> Vec<Subject> {
    let lessons = (1..).zip((1..).map_while(script)).map(|(number, lesson)| {
        let steps = lesson.acts.iter().flat_map(|act| &act.steps);
        let body = steps
            .flat_map(|step| [&step.headline, &step.text])
            .chain([&lesson.question]);
        Subject::new(SubjectKind::Lesson, number, &lesson.title, body)
    });
    let labs = ALL.iter().map(LabFiles::lab).map(|lab| {
        let body = lab.steps.iter().map(|step| &step.why).chain([&lab.story]);
        Subject {
            lesson: lab.lesson.map(usize::from),
            ..Subject::new(SubjectKind::Lab, lab.number.into(), &lab.title, body)
        }
    });
    lessons.chain(labs).collect()
}
