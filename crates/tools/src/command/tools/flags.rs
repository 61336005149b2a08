//! Declares the flags that have no effect, that are refused, or that name a file.

use clap::{Arg, ArgAction};

/// The heading of the flags that change nothing in a simulation.
pub(super) const NO_EFFECT: &str = "Without effect in a simulation";

/// The heading of the flags that are not modelled.
pub(super) const REFUSED: &str = "Not modelled";

/// The value name of a flag whose value is the content of a file.
pub(super) const FILE: &str = "FILE";

/// Returns the flag with this name. It has a value if the name ends with `=`.
pub(super) fn flag(name: &'static str) -> Arg {
    let long = name.trim_end_matches('=');
    let arg = Arg::new(long).long(long).global(true);
    match name.ends_with('=') {
        true => arg.action(ArgAction::Append).value_name("VALUE"),
        false => arg.action(ArgAction::SetTrue),
    }
}

/// Returns flags that change nothing in a simulation. Spaces separate their names.
pub(super) fn no_effect(names: &'static str) -> impl Iterator<Item = Arg> {
    names.split_whitespace().map(|name| flag(name).help_heading(NO_EFFECT))
}

/// Returns flags that are not modelled, with the way that works instead.
pub(super) fn refused(names: &'static str, instead: &'static str) -> impl Iterator<Item = Arg> {
    let flags = names.split_whitespace().map(flag);
    flags.map(move |arg| arg.help_heading(REFUSED).help(instead))
}
