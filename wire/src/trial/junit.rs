//! The result of a trial as JUnit XML.

use std::fmt::Write;

use crate::judge::verdict::Finding;
use crate::trial::faults::Fault;
use crate::trial::outcome::Outcome;

/// Returns a suite with a test case for each fault, and one for the rest of the run. `describe` gives the text of a failure.
pub fn junit(outcome: &Outcome, describe: impl Fn(&Finding) -> String) -> String {
    let (mut cases, mut failures, mut skipped) = (String::new(), 0, 0);
    let verdict = &outcome.verdict;
    let of_faults_ms: u64 = outcome
        .faults
        .iter()
        .map(|played| played.end_ms - played.begin_ms)
        .sum();
    for played in outcome.faults.iter().map(Some).chain([None]) {
        let fault = played.map(|played| played.fault);
        let name = fault.map_or("whole run", Fault::name);
        let time_ms = played.map_or(outcome.duration_ms.saturating_sub(of_faults_ms), |played| {
            played.end_ms - played.begin_ms
        });
        let time = decimal(time_ms);
        let _ = writeln!(
            cases,
            r#"  <testcase classname="sim test" name="{name}" time="{time}">"#
        );
        let findings: Vec<&Finding> = verdict
            .findings
            .iter()
            .filter(|finding| outcome.fault_of(finding) == fault)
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
        if played.is_none() && !verdict.doubts.is_empty() {
            let _ = writeln!(
                cases,
                r#"    <error message="inconclusive: {}"/>"#,
                escaped(&verdict.doubts.join("; "))
            );
        }
        if played.is_none() && !outcome.unchecked.is_empty() {
            let lines: Vec<String> = outcome
                .unchecked
                .iter()
                .map(|one| format!("not checked: {}", one.reason))
                .collect();
            let _ = writeln!(cases, "    <system-out>{}</system-out>", escaped(&lines.join("\n")));
        }
        cases.push_str("  </testcase>\n");
    }
    let (tests, errors) = (outcome.faults.len() + 1, usize::from(!verdict.doubts.is_empty()));
    format!(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuite name=\"sim test\" tests=\"{tests}\" failures=\"{failures}\" \
         errors=\"{errors}\" skipped=\"{skipped}\" time=\"{}\">\n{cases}</testsuite>\n",
        decimal(outcome.duration_ms)
    )
}

/// Returns true for a report that [`junit`] has written.
pub fn is_junit(text: &str) -> bool {
    let suite = text.strip_prefix("<?xml").and_then(|rest| rest.lines().nth(1));
    suite.is_some_and(|line| line.starts_with(r#"<testsuite name="sim test" "#))
}

/// Returns a time in seconds.
fn decimal(time_ms: u64) -> String {
    format!("{}.{:03}", time_ms / 1_000, time_ms % 1_000)
}

fn escaped(text: &str) -> String {
    let is_no_xml = |letter: char| letter.is_control() && letter != '\n' || matches!(letter, '\u{FFFE}' | '\u{FFFF}');
    let plain = text.replace(is_no_xml, ".");
    plain
        .replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
        .replace('"', "&quot;")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_character_that_xml_does_not_have_is_replaced() {
        assert_eq!(escaped("a\u{FFFF}\u{FFFE}\u{1}<\n"), "a...&lt;\n");
    }
}
