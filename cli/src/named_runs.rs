//! The runs that the name of a bug or a finding stands for. They are part of the program, so they need no clone.

use std::path::Path;

use scenarios::builtin;
use scenarios::findings::Finding;

/// Returns the trace of the bug or the finding with this name, unless a file has the name.
pub fn embedded(given: &str) -> Option<&'static str> {
    if Path::new(given).is_file() {
        return None;
    }
    let name = builtin::current_name(given).to_lowercase();
    let named = |name: &str| embedded_traces().find(|(other, _)| *other == name);
    // A known bug may have its story in a folder of another name, as `kip-966` has in `kip-966-elr`.
    let found = named(&name).or_else(|| {
        let known = sim_diagnosis::known::all().iter().find(|known| known.name == name)?;
        named(known.page.strip_suffix("/story.md")?.rsplit('/').next()?)
    });
    found.map(|(_, text)| text)
}

pub fn embedded_traces() -> impl Iterator<Item = (&'static str, &'static str)> {
    let confirmed = real::confirm::findings().filter(|(_, text)| !real::confirm::Plan::is_one(text));
    builtin::traces().chain(confirmed)
}

/// Suggests the command that shows a finding or a known bug. Returns `None` for any other name.
pub fn help(name: &str) -> Option<String> {
    let finding = Finding::named(name);
    if finding.is_none() && !sim_diagnosis::known::all().iter().any(|known| known.name == name) {
        return None;
    }
    if embedded(name).is_some() {
        return Some(format!("`sim replay {name}` shows the trace of this finding"));
    }
    Some(match finding.and_then(Finding::servers_command) {
        Some(command) => format!("this finding has no trace of the model: `{command}` plays it on real Kafka servers"),
        None => format!("this finding has no trace of the model: `sim list findings {name}` describes it"),
    })
}
