//! The result of a trial, and its form as JUnit XML.

use std::fmt::Write;

use crate::judge::verdict::{Finding, Verdict};
use crate::trial::faults::Fault;

/// A fault with its fate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Played {
    pub fault: Fault,
    /// The time at which it began to wait for its message.
    pub begin_ms: u64,
    /// The reason why it was not played.
    pub skipped: Option<String>,
}

/// The result of `run`.
#[derive(Clone, Debug, Default)]
pub struct Outcome {
    pub faults: Vec<Played>,
    pub verdict: Verdict,
}

impl Outcome {
    /// Returns the last fault before the first damage of a finding.
    pub fn fault_of(&self, finding: &Finding) -> Option<Fault> {
        let mut played = self.faults.iter().filter(|one| one.skipped.is_none());
        played.rfind(|one| one.begin_ms <= finding.time_ms).map(|one| one.fault)
    }

    /// Returns a suite with a test case for each fault, and one for the rest of the run. `describe` gives the text of a failure.
    pub fn junit(&self, describe: impl Fn(&Finding) -> String) -> String {
        let (mut cases, mut failures, mut skipped) = (String::new(), 0, 0);
        for played in self.faults.iter().map(Some).chain([None]) {
            let fault = played.map(|played| played.fault);
            let _ = writeln!(
                cases,
                r#"  <testcase classname="sim test" name="{}">"#,
                fault.map_or("whole run", Fault::name)
            );
            let findings: Vec<&Finding> = self
                .verdict
                .findings
                .iter()
                .filter(|finding| self.fault_of(finding) == fault)
                .collect();
            if let Some(first) = findings.first() {
                let texts: Vec<String> = findings.iter().map(|finding| describe(finding)).collect();
                let message = escaped(&format!("{} {}", first.kind.title(), first.subject));
                let _ = writeln!(
                    cases,
                    r#"    <failure message="{message}">{}</failure>"#,
                    escaped(&texts.join("\n"))
                );
                failures += 1;
            } else if let Some(why) = played.and_then(|played| played.skipped.as_ref()) {
                let _ = writeln!(cases, r#"    <skipped message="{}"/>"#, escaped(why));
                skipped += 1;
            }
            if played.is_none() && !self.verdict.doubts.is_empty() {
                let _ = writeln!(
                    cases,
                    r#"    <error message="inconclusive: {}"/>"#,
                    escaped(&self.verdict.doubts.join("; "))
                );
            }
            cases.push_str("  </testcase>\n");
        }
        let (tests, errors) = (self.faults.len() + 1, usize::from(!self.verdict.doubts.is_empty()));
        format!(
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuite name=\"sim test\" tests=\"{tests}\" failures=\"{failures}\" \
             errors=\"{errors}\" skipped=\"{skipped}\">\n{cases}</testsuite>\n"
        )
    }
}

fn escaped(text: &str) -> String {
    let plain = text.replace(|letter: char| letter.is_control() && letter != '\n', ".");
    plain
        .replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
        .replace('"', "&quot;")
}
