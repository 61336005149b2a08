//! `sim lab`: lists the labs, plays one with the learner, prints one with its answers, and checks every cell of the tables.

mod page;
mod play;
mod progress;

use std::io::IsTerminal;
use std::path::Path;

use scenarios::diagnosis::answer::Exit;
use scenarios::lab::{ALL, Lab as Lesson, LabFiles, LabReport, Plays, begin, check, find};
use serde_json::{Value, json};
use sim_core::words::counted;
use sim_text::input::diagnostic::Kind;
use sim_text::input::quote::quoted;

use super::Call;
use crate::args::{Lab, LabVerb, Lang};
use crate::exit::{CallError, CommandResult, expected_if};
use crate::input;
use crate::labs::{find_lab, lab_error, language, level, localized};
use crate::process::output::Output;
use crate::process::{crash, interrupt};
use crate::report::{Report, each};
use ::page::lesson;
use play::Answers;

/// Maximum size of a file with answers in bytes.
const SHEET_BYTES_MAX: u64 = 1 << 16;

pub fn run(call: &mut Call<'_>, args: &Lab) -> CommandResult {
    match &args.verb {
        LabVerb::List => {
            let (labs, lang) = (ALL.iter().map(LabFiles::lab).collect(), call.settings.lang());
            call.answer(&LabList { labs, lang }, Exit::Expected)
        }
        LabVerb::Show { lab } => show(call, lab),
        LabVerb::Play {
            lab,
            answers,
            no_progress,
            old_numbers,
        } => play(call, lab, answers.as_deref(), !no_progress, Numbers::of(*old_numbers)),
        LabVerb::Grade {
            lab,
            sheets,
            old_numbers,
        } => grade(call, lab, sheets, Numbers::of(*old_numbers)),
        LabVerb::Check { all: true, .. } => check_some(call, &ALL.iter().collect::<Vec<_>>()),
        LabVerb::Check { labs, write, .. } => {
            if *write {
                write_tables(labs)?;
            }
            let labs: Result<Vec<_>, CallError> = labs.iter().map(|lab| find_lab(lab)).collect();
            check_some(call, &labs?)
        }
        LabVerb::New { folder } => new(call, folder),
    }
}

/// How options are numbered.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Numbers {
    /// As learners see them.
    Shuffled,
    /// As in `lab.ron`.
    Old,
}

impl Numbers {
    fn of(old: bool) -> Numbers {
        if old { Numbers::Old } else { Numbers::Shuffled }
    }
}

/// Returns the lab with its options in the order in which learners see them. Labs of the user keep the order of their file.
fn as_shown(shelf: &LabFiles, lab: Lesson, numbers: Numbers) -> Lesson {
    match numbers {
        Numbers::Shuffled if ALL.contains(shelf) => lab.with_shuffled_options(),
        Numbers::Shuffled | Numbers::Old => lab,
    }
}

/// The built-in labs in a language.
struct LabList {
    labs: Vec<Lesson>,
    lang: Lang,
}

impl Report for LabList {
    const SCHEMA: &'static str = "sim.lab.list/1";

    fn text(&self, out: &mut Output) {
        let head = match self.lang {
            Lang::Ko => ["번호", "제목", "수준", "분", "진도"],
            Lang::En | Lang::Auto => ["lab", "title", "level", "minutes", "progress"],
        };
        let progress = progress::all();
        let columns = head.len() - usize::from(progress.is_empty());
        let rows = self.labs.iter().map(|lab| {
            let done = progress.get(&lab.number);
            let row = [
                lab.number.to_string(),
                localized(&lab.title, self.lang).to_owned(),
                level(lab.level, self.lang),
                lab.minutes.to_string(),
                done.map_or_else(|| "-".to_owned(), |(done, of)| format!("{done}/{of}")),
            ];
            row[..columns].to_vec()
        });
        out.table(&head[..columns], rows);
    }

    /// # JSON: sim.lab.list/1
    ///
    /// The answer of `sim lab list`.
    ///
    /// - `labs`: Each has its `number`, `title` and `level`, the `minutes` that it takes, and the number of its `lesson`.
    fn json(&self) -> Value {
        let labs = each(&self.labs, |lab| {
            let (title, level) = (localized(&lab.title, self.lang), level(lab.level, Lang::En));
            json!({ "number": lab.number, "title": title, "level": level, "minutes": lab.minutes, "lesson": lab.lesson })
        });
        json!({ "labs": labs })
    }
}

/// Begins a lab, and plays it for the first time.
fn new(call: &mut Call<'_>, folder: &str) -> CommandResult {
    call.text_only("sim lab new")?;
    let created = begin(folder)?;
    LabFiles::read(folder)?.write_tables().map_err(lab_error)?;
    created.keep();
    writeln!(
        call.out,
        "{folder} has lab.ron, scenario.ron and tables.txt. Change the first two."
    );
    call.out.line("");
    writeln!(call.out, "  play it     sim lab play {}", quoted(folder));
    writeln!(call.out, "  check it    sim lab check {} --write", quoted(folder));
    Ok(Exit::Expected)
}

/// Stores the tables of these labs.
fn write_tables(labs: &[String]) -> Result<(), CallError> {
    for lab in labs {
        if !Path::new(lab).is_dir() {
            return Err(CallError::usage(format!(
                "--write needs a folder, and {lab} is a lab of the program"
            )));
        }
        find_lab(lab)?.write_tables().map_err(lab_error)?;
    }
    Ok(())
}

fn show(call: &mut Call<'_>, given: &str) -> CommandResult {
    let shelf = find_lab(given)?;
    crash::working_on(format!("lab {given}"));
    let plays = Plays::of_shelf(shelf).map_err(lab_error)?;
    let lab = shelf.lab().with_shell_commands(&plays);
    let lesson = lesson::Lesson::of_played(shelf, lab.clone(), &plays).map_err(lab_error)?;
    let lab = as_shown(shelf, lab, Numbers::Shuffled);
    let page = page::page(&lab, &plays, call.settings.lang()).map_err(lab_error)?;
    call.answer(&LabWithAnswers { page, lesson }, Exit::Expected)
}

struct LabWithAnswers {
    page: String,
    lesson: lesson::Lesson,
}

impl Report for LabWithAnswers {
    const SCHEMA: &'static str = "sim.lab/1";

    fn text(&self, out: &mut Output) {
        out.text(&self.page);
    }

    /// # JSON: sim.lab/1
    ///
    /// The answer of `sim lab show` is a whole lab with its answers. The indexes in `order` count from 0.
    ///
    /// It has the fields of [`Lesson`](lesson::Lesson).
    fn json(&self) -> Value {
        json!(self.lesson)
    }
}

/// Plays a lab in the terminal, or with the answers of a file.
fn play(call: &mut Call<'_>, given: &str, answers: Option<&str>, keeps: bool, numbers: Numbers) -> CommandResult {
    call.text_only("sim lab play")?;
    let shelf = find_lab(given)?;
    let lab = as_shown(shelf, shelf.lab(), numbers);
    crash::working_on(format!("lab {given}"));
    let answers = match answers {
        Some(file) => Answers::Sheet(read_answer_file(file)?),
        None if std::io::stdin().is_terminal() => Answers::Terminal,
        None => {
            let refusal = CallError::usage("sim lab play needs a terminal");
            return Err(refusal.help(format!(
                "--answers FILE plays it with stored answers, `sim lab show {given}` prints it with its answers"
            )));
        }
    };
    // Progress is stored by number, and your own labs may share theirs.
    let keeps = keeps && matches!(answers, Answers::Terminal) && find(lab.number) == Some(shelf);
    let plays = Plays::of_shelf(shelf).map_err(lab_error)?;
    play::play(call, &lab.with_shell_commands(&plays), &plays, answers, keeps).map_err(lab_error)
}

/// Reads a file with one answer in each line.
fn read_answer_file(file: &str) -> Result<Vec<String>, CallError> {
    let text = input::text(file, Kind::Io, SHEET_BYTES_MAX)?;
    let lines = text.lines().filter(|line| !line.trim_start().starts_with('#'));
    Ok(lines.map(str::to_owned).collect())
}

/// Prints how many answers of each sheet are right.
fn grade(call: &mut Call<'_>, given: &str, sheets: &[String], numbers: Numbers) -> CommandResult {
    call.text_only("sim lab grade")?;
    let shelf = find_lab(given)?;
    let (lab, lang) = (as_shown(shelf, shelf.lab(), numbers), call.settings.lang());
    let questions: Vec<_> = lab.steps.iter().flat_map(|step| &step.predict).collect();
    let mut rows = vec![["sheet", "right", "of", "wrong"].map(str::to_owned).to_vec()];
    for file in sheets {
        let mut answers = read_answer_file(file)?.into_iter();
        let mut wrong = Vec::new();
        for (at, question) in (1..).zip(&questions) {
            let given = answers.next().unwrap_or_default();
            if !scenarios::lab::grade(question, &given, language(lang)).is_right {
                wrong.push(at.to_string());
            }
        }
        let right = questions.len() - wrong.len();
        rows.push(vec![
            file.clone(),
            right.to_string(),
            questions.len().to_string(),
            wrong.join(","),
        ]);
    }
    call.out.columns(&rows);
    Ok(Exit::Expected)
}

/// The cells of each lab.
struct LabChecks(Vec<LabReport>);

impl LabChecks {
    /// Returns the numbers of all cells and of the equal ones.
    fn totals(&self) -> (usize, usize) {
        (
            self.0.iter().map(|lab| lab.cells).sum(),
            self.0.iter().map(equal_cells).sum(),
        )
    }
}

impl Report for LabChecks {
    const SCHEMA: &'static str = "sim.lab.check/1";

    fn text(&self, out: &mut Output) {
        for lab in &self.0 {
            writeln!(
                out,
                "lab {:>2}   cells {:>4}   equal {:>4}",
                lab.number,
                lab.cells,
                equal_cells(lab)
            );
            lab.differ.iter().for_each(|cell| writeln!(out, "  {cell}"));
        }
        let (cells, equal) = self.totals();
        writeln!(out, "{}   cells {cells}   equal {equal}", counted(self.0.len(), "lab"));
    }

    /// # JSON: sim.lab.check/1
    ///
    /// The answer of `sim lab check`.
    ///
    /// - `labs`: Each has its `number`, its `cells`, and the unequal fields in `differ`. There, `got` is null if the model has no
    ///   such field.
    /// - `cells`, `equal`: How many fields were compared in all, and how many are equal.
    fn json(&self) -> Value {
        let (cells, equal) = self.totals();
        json!({ "labs": self.0, "cells": cells, "equal": equal })
    }
}

/// Plays these labs and compares every cell.
fn check_some(call: &mut Call<'_>, labs: &[&'static LabFiles]) -> CommandResult {
    let mut reports = Vec::new();
    for shelf in labs {
        if interrupt::is_requested() {
            return Ok(Exit::Interrupted);
        }
        crash::working_on(shelf.folder.to_owned());
        reports.push(check(shelf).map_err(lab_error)?);
    }
    let exit = expected_if(reports.iter().all(|report| report.differ.is_empty()));
    call.answer(&LabChecks(reports), exit)
}

/// Counts the expected cells that are equal. Ignores unexpected extra cells.
fn equal_cells(lab: &LabReport) -> usize {
    lab.cells - lab.differ.iter().filter(|cell| cell.expected.is_some()).count()
}
