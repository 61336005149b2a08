//! Notes about differences from a real cluster, which a shell prints below a command.

use std::collections::BTreeSet;

#[derive(Clone, Debug, Default)]
pub(crate) struct Notes {
    /// The flags and properties without an effect that commands had.
    ignored: BTreeSet<String>,
    /// The sentences that were not shown yet.
    notes: Vec<String>,
}

impl Notes {
    /// Notes that a flag or a property has no effect, unless an earlier command had it.
    pub(crate) fn note_ignored(&mut self, what: &str) {
        if self.ignored.insert(what.to_owned()) {
            self.note(&format!("{what} has no effect in a simulation"));
        }
    }

    /// Notes a difference from a real cluster, which a shell prints below its command.
    pub(crate) fn note(&mut self, text: &str) {
        self.notes.push(format!("sim: {text}"));
    }

    /// Returns the sentences since the last call.
    pub(crate) fn take(&mut self) -> Vec<String> {
        std::mem::take(&mut self.notes)
    }
}
