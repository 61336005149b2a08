//! The runs that the name of a bug stands for. They are part of the program, so they need no clone.

use std::path::Path;

use scenarios::bugs::record::Record;
use scenarios::builtin;
use scenarios::findings::Finding;

/// Returns the only bug with this name, alias or ticket, unless a file has the name.
pub fn bug(given: &str) -> Option<&'static Record> {
    match Record::matching(given)[..] {
        [record] if !Path::new(given).is_file() => Some(record),
        _ => None,
    }
}

/// Returns the trace that a name stands for: that of the bug's story, or else its regression trace.
pub fn embedded(given: &str) -> Option<&'static str> {
    let of_story = bug(given).and_then(Record::story).map(|(_, trace)| trace);
    of_story.or_else(|| regression(given))
}

/// Returns the regression trace of a bug. Real Kafka follows this trace, because it needs only the steps up to the first violation.
pub fn regression(given: &str) -> Option<&'static str> {
    let name = bug(given).map_or(given, |record| record.name);
    let confirmed = real::confirm::findings().filter(|(_, text)| !real::confirm::plan::Plan::is_one(text));
    let (_, text) = builtin::traces().chain(confirmed).find(|(other, _)| *other == name)?;
    (!Path::new(given).is_file()).then_some(text)
}

/// Suggests the command that shows a bug. Returns `None` for any other name.
pub fn help(name: &str) -> Option<String> {
    let [record] = Record::matching(name)[..] else {
        let names = Record::matching(name).into_iter().map(|record| record.name);
        let names = sim_core::words::prose_list(names, "and");
        return (!names.is_empty()).then(|| format!("several bugs have this ticket: {names}"));
    };
    let name = record.name;
    if embedded(name).is_some() {
        return Some(format!("`sim replay {name}` shows this bug"));
    }
    Some(match Finding::named(name).and_then(Finding::servers_command) {
        Some(command) => format!("this bug has no trace of the model: `{command}` plays it on real Kafka servers"),
        None => format!("this bug has no trace of the model: `sim list bugs {name}` describes it"),
    })
}
