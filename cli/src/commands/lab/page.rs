//! Renders a lab as a page: story, steps, questions with answers, tables of the model, and explanations.

use std::fmt::Write;

use scenarios::lab::{Lab, LabError, Plays, Question, See, Step};
use sim_core::words::joined;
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
    section(&mut out, "   ", labels.why, localized(&step.why, lang));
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
        out.push_str(&put_task(at + 1, step, plays, lang)?);
        for question in &step.predict {
            put_question(&mut out, question, lang);
        }
        out.push_str(&put_results(step, plays, lang)?);
    }
    section(&mut out, "", labels.what_if, localized(&lab.what_if, lang));
    section(&mut out, "", labels.check, localized(&lab.property.text, lang));
    let _ = writeln!(out, "  {}", lab.property.names.join(", "));
    for command in &lab.property.commands {
        let _ = writeln!(out, "  $ {command}");
    }
    if !lab.recorded.is_empty() {
        section(&mut out, "", labels.recorded, &lab.recorded.join(", "));
    }
    Ok(out)
}

/// Writes a question with its correct answer. A choice has all options, each with its mark and its explanation.
fn put_question(out: &mut String, question: &Question, lang: Lang) {
    let labels = labels(lang);
    let (ask, answer) = match question {
        Question::Cell { ask, answer, .. } => (ask, answer.clone()),
        Question::Number { ask, answer, .. } => (ask, answer.to_string()),
        Question::Set { ask, answer, .. } => (ask, answer.join(", ")),
        Question::Order { ask, answer } => (ask, joined(answer.iter().map(|step| localized(step, lang)), " → ")),
        Question::Choice { ask, options } => {
            section(out, "   ", labels.predict, localized(ask, lang));
            for option in options {
                let mark = if option.right { "[x]" } else { "[ ]" };
                let text = localized(&option.text, lang);
                let because = localized(&option.because, lang);
                prose(out, &format!("     {mark} "), &format!("{text}. {because}"));
            }
            return;
        }
    };
    section(out, "   ", labels.predict, localized(ask, lang));
    prose(out, &format!("     {}: ", labels.answer), &answer);
}

/// Writes an empty line, and then prose behind a label.
fn section(out: &mut String, indent: &str, label: &str, text: &str) {
    out.push('\n');
    prose(out, &format!("{indent}{label}: "), text);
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
