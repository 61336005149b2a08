//! Declares the flags that the table of `coverage` lists, and those that name a file.

use clap::{Arg, ArgAction};

use crate::coverage::{Class, Owner, TABLE};

/// The heading of the flags that change nothing in a simulation.
const NO_EFFECT: &str = "Without effect in a simulation";

/// The heading of the flags that are not modelled.
const REFUSED: &str = "Not modelled";

/// The value name of a flag whose value is the content of a file.
pub(super) const FILE: &str = "FILE";

/// Returns the flag with this name. It has a value if the name ends with `=`.
pub(super) fn flag(name: &'static str) -> Arg {
    let long = name.trim_end_matches('=');
    let arg = Arg::new(long).long(long).global(true);
    if name.ends_with('=') {
        arg.action(ArgAction::Append).value_name("VALUE")
    } else {
        arg.action(ArgAction::SetTrue)
    }
}

/// Returns the flags of a tool that are not modelled. A refused one has the way that works as its help.
pub(super) fn not_modelled(tool: &str) -> Vec<Arg> {
    let mut args = Vec::new();
    for row in TABLE.iter().filter(|row| row.owner == Owner::Flag) {
        let entries = row.names.iter().filter_map(|entry| entry.split_once(" --"));
        for (_, name) in entries.filter(|(own, _)| [tool, "*"].contains(own)) {
            let arg = match name.strip_suffix('?') {
                Some(name) => flag(name).num_args(0..=1),
                None => flag(name),
            };
            args.push(match row.class {
                Class::Refused => arg.help_heading(REFUSED).help(row.reason),
                Class::Modelled | Class::Structure | Class::Harmless | Class::Warned => arg.help_heading(NO_EFFECT),
            });
        }
    }
    args
}
