//! Renders a lab as a page: story, steps, questions with answers, tables of the model, and explanations.

use std::fmt::Write;

use scenarios::lab::{Lab, LabError, Plays, Question, See, Step};
use unicode_width::UnicodeWidthStr;

use crate::args::Lang;
use crate::labs::{level, localized};

/// Maximum width of a line of prose in columns.
const WIDTH: usize = 80;

/// Labels of the page in one language.
struct Labels {
    lab: &'static str,
    minutes: &'static str,
    predict: &'static str,
    answer: &'static str,
    see: &'static str,
    why: &'static str,
    what_if: &'static str,
    check: &'static str,
    recorded: &'static str,
}

const ENGLISH: Labels = Labels {
    lab: "Lab",
    minutes: " minutes",
    predict: "Predict",
    answer: "Answer",
    see: "See",
    why: "Why",
    what_if: "What if",
    check: "Check",
    recorded: "Recorded on real clusters",
};

const KOREAN: Labels = Labels {
    lab: "실습",
    minutes: "분",
    predict: "예측",
    answer: "정답",
    see: "결과",
    why: "이유",
    what_if: "만약에",
    check: "검사",
    recorded: "실제 클러스터의 실측 기록",
};

fn labels(lang: Lang) -> &'static Labels {
    match lang {
        Lang::Ko => &KOREAN,
        Lang::En | Lang::Auto => &ENGLISH,
    }
}

/// Returns the title and the story of a lab.
pub(super) fn head(lab: &Lab, lang: Lang) -> String {
    let labels = labels(lang);
    let mut out = format!(
        "{} {} · {}   ({}, {}{})\n\n",
        labels.lab,
        lab.number,
        localized(&lab.title, lang),
        level(lab.level, lang),
        lab.minutes,
        labels.minutes
    );
    prose(&mut out, "", localized(&lab.story, lang));
    out
}

/// Returns the task of a step with its commands, and with the tables that its questions need.
///
/// # Errors
/// If the step names a table that its plays do not have.
pub(super) fn put_task(number: usize, step: &Step, plays: &Plays, lang: Lang) -> Result<String, LabError> {
    let mut out = String::from("\n");
    prose(&mut out, &format!("{number}. "), localized(&step.action, lang));
    for command in &step.commands {
        let _ = writeln!(out, "   $ {command}");
    }
    put_tables(&mut out, &step.given, plays, lang)?;
    Ok(out)
}

fn put_tables(out: &mut String, tables: &[See], plays: &Plays, lang: Lang) -> Result<(), LabError> {
    for see in tables {
        let _ = write!(out, "\n   {}: {see}\n\n", labels(lang).see);
        out.push_str(&plays.show_to_learner(see)?);
    }
    Ok(())
}

/// Returns the tables of a step with their explanation.
///
/// # Errors
/// If the step names a table that its plays do not have.
pub(super) fn put_results(step: &Step, plays: &Plays, lang: Lang) -> Result<String, LabError> {
    let (labels, mut out) = (labels(lang), String::new());
    put_tables(&mut out, &step.see, plays, lang)?;
    out.push('\n');
    prose(&mut out, &format!("   {}: ", labels.why), localized(&step.why, lang));
    Ok(out)
}

/// Renders the whole lab with all answers.
///
/// # Errors
/// If the lab names a table that its plays do not have.
pub(super) fn page(lab: &Lab, plays: &Plays, lang: Lang) -> Result<String, LabError> {
    let labels = labels(lang);
    let mut out = head(lab, lang);
    for (at, step) in lab.steps.iter().enumerate() {
        put_step(&mut out, at + 1, step, plays, lang)?;
    }
    out.push('\n');
    prose(
        &mut out,
        &format!("{}: ", labels.what_if),
        localized(&lab.what_if, lang),
    );
    out.push('\n');
    prose(
        &mut out,
        &format!("{}: ", labels.check),
        localized(&lab.property.text, lang),
    );
    let _ = writeln!(out, "  {}", lab.property.names.join(", "));
    for command in &lab.property.commands {
        let _ = writeln!(out, "  $ {command}");
    }
    if !lab.recorded.is_empty() {
        out.push('\n');
        prose(&mut out, &format!("{}: ", labels.recorded), &lab.recorded.join(", "));
    }
    Ok(out)
}

fn put_step(out: &mut String, number: usize, step: &Step, plays: &Plays, lang: Lang) -> Result<(), LabError> {
    let labels = labels(lang);
    out.push_str(&put_task(number, step, plays, lang)?);
    for question in &step.predict {
        let (ask, answer) = question_and_answer(question, lang);
        out.push('\n');
        prose(out, &format!("   {}: ", labels.predict), ask);
        match answer {
            Answer::Is(text) => prose(out, &format!("     {}: ", labels.answer), &text),
            Answer::OneOf(options) => {
                for (mark, text) in options {
                    prose(out, &format!("     {mark} "), &text);
                }
            }
        }
    }
    out.push_str(&put_results(step, plays, lang)?);
    Ok(())
}

/// The correct answer to a question.
enum Answer {
    /// A single text.
    Is(String),
    /// All options, each with its mark and its explanation.
    OneOf(Vec<(&'static str, String)>),
}

/// Returns the text of a question and its answer.
fn question_and_answer(question: &Question, lang: Lang) -> (&str, Answer) {
    match question {
        Question::Cell { ask, answer, .. } => (localized(ask, lang), Answer::Is(answer.clone())),
        Question::Number { ask, answer, .. } => (localized(ask, lang), Answer::Is(answer.to_string())),
        Question::Set { ask, answer, .. } => (localized(ask, lang), Answer::Is(answer.join(", "))),
        Question::Order { ask, answer } => {
            let steps: Vec<&str> = answer.iter().map(|step| localized(step, lang)).collect();
            (localized(ask, lang), Answer::Is(steps.join(" → ")))
        }
        Question::Choice { ask, options } => {
            let lines = options.iter().map(|option| {
                let mark = if option.right { "[x]" } else { "[ ]" };
                let text = format!(
                    "{}. {}",
                    localized(&option.text, lang),
                    localized(&option.because, lang)
                );
                (mark, text)
            });
            (localized(ask, lang), Answer::OneOf(lines.collect()))
        }
    }
}

/// Writes paragraphs after `head`, and wraps lines at [`WIDTH`]. Indents the following lines by the width of `head`.
pub(super) fn prose(out: &mut String, head: &str, text: &str) {
    let indent = " ".repeat(head.width());
    for (at, paragraph) in text.split("\n\n").enumerate() {
        if at > 0 {
            out.push('\n');
        }
        let mut line = if at == 0 { head.to_owned() } else { indent.clone() };
        let mut is_empty = true;
        for word in paragraph.split_whitespace() {
            if !is_empty && line.width() + 1 + word.width() > WIDTH {
                out.push_str(line.trim_end());
                out.push('\n');
                line.clone_from(&indent);
                is_empty = true;
            }
            if !is_empty {
                line.push(' ');
            }
            line.push_str(word);
            is_empty = false;
        }
        out.push_str(line.trim_end());
        out.push('\n');
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prose_is_broken_at_spaces_and_korean_letters_count_two() {
        let mut out = String::new();
        prose(&mut out, "1. ", &"리더 ".repeat(20));
        let lines: Vec<&str> = out.lines().collect();
        assert_eq!(lines.len(), 2);
        assert!(lines.iter().all(|line| line.width() <= WIDTH));
        assert!(lines[1].starts_with("   리더"));
    }
}
