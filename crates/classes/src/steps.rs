//! Writes a finding as a file of steps.

use crate::Error;
use crate::finding::Finding;
use crate::harness::Harness;
use crate::run::Run;
use crate::setup::Setup;

/// Returns the text of the file.
///
/// # Errors
/// If the JVM fails.
pub fn write(finding: &Finding, setup: &Setup, harness: &mut Harness) -> Result<String, Error> {
    let setup = setup.with_fixes(finding.fixes.clone());
    let mut run = Run::start(&setup, harness)?;
    let mut text = format!("# {:?}\n# {:?}\n", finding.violation, finding.fixes);
    for action in &finding.actions {
        run.take_showing(action, &mut |action, run| {
            text += &format!("{action:?}\n");
            for event in &run.last_step().events {
                text += &format!("#      {event:?}\n");
            }
        })?;
    }
    Ok(text)
}
