//! Reports defects of `sim`: the broken rule, and the scenario and seed that reproduce the crash.

use std::panic::PanicHookInfo;
use std::sync::{Mutex, PoisonError};

use scenarios::diagnosis::answer::Exit;

use crate::process::output::to_stderr;

/// The scenario with its rules, after it was loaded, for the crash report.
static SCENARIO: Mutex<Option<String>> = Mutex::new(None);

/// Installs a panic hook that prints a crash report. `command` is the command line as typed.
///
/// `current_seed` returns the seed that the panicking thread runs. The process ends unless `is_caught` returns true.
pub fn install(command: String, current_seed: fn() -> Option<u64>, is_caught: fn() -> bool) {
    std::panic::set_hook(Box::new(move |info| {
        to_stderr(report(info, &command, current_seed()));
        if !is_caught() {
            std::process::exit(i32::from(Exit::Defect.code()));
        }
    }));
}

/// Sets the scenario that a crash report names.
pub fn working_on(scenario: String) {
    *SCENARIO.lock().unwrap_or_else(PoisonError::into_inner) = Some(scenario);
}

fn report(info: &PanicHookInfo<'_>, command: &str, seed: Option<u64>) -> String {
    let payload = info.payload();
    let message = payload.downcast_ref::<&str>().copied();
    let message = message.or_else(|| payload.downcast_ref::<String>().map(String::as_str));
    let message = message.unwrap_or("no message");
    let mut text = format!("error[internal]: an invariant of the simulator is broken: {message}\n");
    if let Some(place) = info.location() {
        text.push_str(&format!(" --> {}:{}:{}\n", place.file(), place.line(), place.column()));
    }
    if let Ok(Some(scenario)) = SCENARIO.try_lock().as_deref() {
        text.push_str(&format!("  scenario        {scenario}\n"));
    }
    if let Some(seed) = seed {
        text.push_str(&format!("  seed            {seed}\n"));
    }
    text + &format!("  please report   {command}     (sim {})\n", env!("CARGO_PKG_VERSION"))
}
