//! The verdict about real clients, which `sim test` and `sim serve --check` print, and the flows that it is about.

use std::fmt::Write;

use sim_core::words::{counted, grouped};
use wire::judge::evidence::Flow;
use wire::judge::verdict::{Finding, Verdict};

use crate::exit::{CallError, Exit};

/// Parses the values of `--flow`.
pub fn flows(given: &[String]) -> Result<Vec<Flow>, CallError> {
    let parse = |text: &String| {
        text.parse()
            .map_err(|why| CallError::usage(format!("--flow {text}: {why}")))
    };
    given.iter().map(parse).collect()
}

/// Returns the exit code of a verdict.
pub fn exit(verdict: &Verdict) -> Exit {
    match (verdict.findings.is_empty(), verdict.doubts.is_empty()) {
        (false, _) => Exit::Unexpected,
        (true, false) => Exit::Inconclusive,
        (true, true) => Exit::Expected,
    }
}

/// Returns the first line of a verdict, then its findings, doubts and notes.
pub fn verdict_text(verdict: &Verdict, describe: impl Fn(&Finding) -> String) -> String {
    let traffic = format!(
        "clients have sent {} and fetched {}",
        counted(verdict.written, "record"),
        grouped(verdict.read)
    );
    let mut text = match (&verdict.findings[..], verdict.doubts.first()) {
        ([], Some(doubt)) => format!("INCONCLUSIVE: {doubt}\n"),
        ([], None) if verdict.written + verdict.read == 0 => {
            "NOT JUDGED: no client has written or read a record\n".to_owned()
        }
        ([], None) => format!("PASSED: no mistake was found; {traffic}\n"),
        (findings, _) => format!("FAILED: {}; {traffic}\n", counted(findings.len(), "finding")),
    };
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
