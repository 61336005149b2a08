//! `sim lab play`: shows a lab step by step, and asks for a prediction before each result.

use std::io::{self, BufRead};

use scenarios::diagnosis::answer::Exit;
use scenarios::lab::{Grade, Lab, LabError, Plays, Question, grade, items_as_shown};

use super::page::{head, prose, put_results, put_task};
use super::progress;
use crate::args::Lang;
use crate::commands::Call;
use crate::exit::expected_if;
use crate::labs::{language, localized};
use crate::process::output::Tone;

/// Texts of the dialogue in one language.
struct Labels {
    step: fn(usize, usize) -> String,
    right: &'static str,
    chosen: &'static str,
    answer: &'static str,
    next: &'static str,
    score: fn(usize, usize) -> String,
    missing: fn(usize) -> String,
}

const ENGLISH: Labels = Labels {
    step: |at, of| format!("Step {at} of {of}"),
    right: "right",
    chosen: "You chose",
    answer: "The answer is",
    next: "Enter: next step   b: one step back   q: quit, and keep the progress",
    score: |right, of| format!("{right} of {of} predictions were right."),
    missing: |count| format!("Without an answer: {count}."),
};

const KOREAN: Labels = Labels {
    step: |at, of| format!("{of}단계 중 {at}단계"),
    right: "맞았습니다",
    chosen: "고른 답",
    answer: "정답",
    next: "Enter: 다음 단계   b: 이전 단계   q: 그만두기 (진도는 남습니다)",
    score: |right, of| format!("예측 {of}개 중 {right}개를 맞혔습니다."),
    missing: |count| format!("답이 없는 질문: {count}개."),
};

/// The source of the answers.
pub enum Answers {
    /// A person types them.
    Terminal,
    /// The lines of a file, one for each question.
    Sheet(Vec<String>),
}

/// Plays a lab from the first step that the learner has not finished.
pub fn play(call: &mut Call<'_>, lab: &Lab, plays: &Plays, answers: Answers, keeps: bool) -> Result<Exit, LabError> {
    let lang = call.settings.lang();
    let labels = match lang {
        Lang::Ko => &KOREAN,
        Lang::En | Lang::Auto => &ENGLISH,
    };
    let is_live = matches!(answers, Answers::Terminal);
    call.out.text(head(lab, lang));
    let count = lab.steps.len();
    let mut at = if keeps {
        progress::steps_done(lab.number).min(count - 1)
    } else {
        0
    };
    let (mut right, mut missing, mut asked) = (0, 0, 0);
    while at < count {
        let step = &lab.steps[at];
        writeln!(call.out, "\n{}", (labels.step)(at + 1, count));
        call.out.text(put_task(at + 1, step, plays, lang)?);
        for question in &step.predict {
            call.out.text(self::question(question, lang));
            let Some(given) = answer(call, &answers, asked) else {
                return Ok(Exit::Expected);
            };
            asked += 1;
            missing += usize::from(given.trim().is_empty());
            let grade = grade(question, &given, language(lang));
            right += usize::from(grade.is_right);
            print_grade(call, labels, given.trim(), &grade);
        }
        call.out.text(put_results(step, plays, lang)?);
        at += 1;
        if keeps {
            progress::store(lab.number, at, count);
        }
        if is_live {
            match read(call, &format!("\n{}\n> ", labels.next)).as_deref().map(str::trim) {
                None | Some("q") => return Ok(Exit::Expected),
                Some("b") => at = at.saturating_sub(2),
                Some(_) => {}
            }
        }
    }
    if asked > 0 {
        writeln!(call.out, "\n{}", (labels.score)(right, asked));
        if !is_live && missing > 0 {
            call.out.line((labels.missing)(missing));
        }
    }
    Ok(expected_if(is_live || right == asked))
}

/// Returns the answer at a position. That of a sheet is printed like a typed one; a line that it does not have is an empty answer.
fn answer(call: &mut Call<'_>, answers: &Answers, position: usize) -> Option<String> {
    const PROMPT: &str = "   > ";
    let Answers::Sheet(sheet) = answers else {
        return read(call, PROMPT);
    };
    let given = sheet.get(position).cloned().unwrap_or_default();
    call.out.line(format!("{PROMPT}{given}").trim_end());
    Some(given)
}

/// Prints whether an answer is right, and why.
fn print_grade(call: &mut Call<'_>, labels: &Labels, given: &str, grade: &Grade) {
    let with_reason = |verdict: String, reason: &Option<String>| match reason {
        Some(reason) => format!("{verdict}: {reason}"),
        None => verdict,
    };
    let mut text = String::new();
    if grade.is_right {
        prose(&mut text, "   ", &with_reason(labels.right.to_owned(), &grade.because));
    } else {
        if !given.is_empty() {
            let chosen = format!("{} “{}”", labels.chosen, grade.chosen.as_deref().unwrap_or(given));
            prose(&mut text, "   ", &with_reason(chosen, &grade.because));
        }
        // The right option comes with its number.
        let option = grade.right.split_once("  ").filter(|_| grade.right_because.is_some());
        let answer = format!("{} “{}”", labels.answer, option.map_or(&*grade.right, |(_, text)| text));
        prose(&mut text, "   ", &with_reason(answer, &grade.right_because));
    }
    let tone = if grade.is_right { Tone::Good } else { Tone::Bad };
    let text = call.out.paint(tone, text.trim_end());
    call.out.line(text);
}

/// Returns a question with its numbered options.
fn question(question: &Question, lang: Lang) -> String {
    let (ask, options): (_, Vec<&str>) = match question {
        Question::Cell { ask, .. } | Question::Number { ask, .. } | Question::Set { ask, .. } => (ask, Vec::new()),
        Question::Choice { ask, options } => (
            ask,
            options.iter().map(|option| localized(&option.text, lang)).collect(),
        ),
        Question::Order { ask, answer } => {
            let items = items_as_shown(answer, language(lang)).into_iter();
            (ask, items.map(|item| localized(item, lang)).collect())
        }
    };
    let mut text = String::from("\n");
    prose(&mut text, "   ? ", localized(ask, lang));
    for (number, option) in (1..).zip(options) {
        prose(&mut text, &format!("     {number}  "), option);
    }
    text
}

/// Prints a prompt, and reads a line. Returns `None` at the end of the input.
fn read(call: &mut Call<'_>, prompt: &str) -> Option<String> {
    call.out.verbatim(prompt);
    call.out.flush();
    let mut line = String::new();
    let count = io::stdin().lock().read_line(&mut line).ok()?;
    (count > 0).then(|| line.trim_end_matches(['\r', '\n']).to_owned())
}
