//! The verdict about real clients, which `sim test` and `sim serve --check` print, and the flows that it is about.

use std::fmt::Write;

use scenarios::diagnosis::answer::{self, SearchEnd};
use sim_core::words::{counted, grouped};
use wire::judge::evidence::Flow;
use wire::judge::verdict::{Finding, Verdict};

use crate::exit::CallError;

/// Parses the values of `--flow`.
pub fn flows(given: &[String]) -> Result<Vec<Flow>, CallError> {
    let parse = |text: &String| {
        text.parse()
            .map_err(|why| CallError::usage(format!("--flow {text}: {why}")))
    };
    given.iter().map(parse).collect()
}

/// Returns the first word for what the judge of `wire` has found.
pub fn word(verdict: &Verdict) -> answer::Verdict {
    let ending = SearchEnd::complete_if(verdict.doubts.is_empty()).unless_found(!verdict.findings.is_empty());
    answer::Verdict::of_clients(ending, verdict.written + verdict.read)
}

/// Returns the first line of a verdict, then its findings, doubts and notes.
pub fn verdict_text(verdict: &Verdict, describe: impl Fn(&Finding) -> String) -> String {
    let traffic = format!(
        "clients have sent {} and fetched {}",
        counted(verdict.written, "record"),
        grouped(verdict.read)
    );
    let sentence = match word(verdict) {
        answer::Verdict::Failed => format!("{}; {traffic}", counted(verdict.findings.len(), "finding")),
        answer::Verdict::Inconclusive => verdict.doubts[0].clone(),
        answer::Verdict::NotJudged => "no client has written or read a record".to_owned(),
        _ => format!("no mistake was found; {traffic}"),
    };
    let mut text = format!("{}: {sentence}\n", word(verdict));
    for finding in &verdict.findings {
        let _ = write!(text, "\n{}\n", describe(finding));
    }
    let remarks = verdict
        .doubts
        .iter()
        .skip(usize::from(verdict.findings.is_empty()))
        .chain(&verdict.notes);
    remarks.fold(text, |text, remark| format!("{text}note: {remark}\n"))
}
