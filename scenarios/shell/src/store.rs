//! Named texts that a shell keeps between commands, such as variables and files, with a limit on their total size.

use std::collections::BTreeMap;

use super::budget::{BYTES_MAX, Budget};

/// The memory of an entry beside its texts.
const ENTRY_BYTES: usize = 64;

/// A map that refuses to grow beyond `MOST` bytes. The shell calls [`Self::check`] after each command.
#[derive(Clone, Debug, Default)]
pub(super) struct Store<const MOST: usize = BYTES_MAX> {
    texts: BTreeMap<String, String>,
    bytes: usize,
    has_refused: bool,
}

impl<const MOST: usize> Store<MOST> {
    pub(super) fn get(&self, name: &str) -> Option<&String> {
        self.texts.get(name)
    }

    pub(super) fn contains_key(&self, name: &str) -> bool {
        self.texts.contains_key(name)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (&String, &String)> {
        self.texts.iter()
    }

    pub(super) fn bytes(&self) -> usize {
        self.bytes
    }

    /// Sets a text. If it does not fit, the earlier one stays.
    pub(super) fn insert(&mut self, name: String, text: String) {
        let size = |text: &String| ENTRY_BYTES + name.len() + text.len();
        if self.resize(self.bytes - self.texts.get(&name).map_or(0, size) + size(&text)) {
            self.texts.insert(name, text);
        }
    }

    pub(super) fn extend(&mut self, entries: impl Iterator<Item = (String, String)>) {
        entries.for_each(|(name, text)| self.insert(name, text));
    }

    /// Adds to the end of a text, which may be new.
    pub(super) fn append(&mut self, name: &str, part: &str) {
        if !self.contains_key(name) {
            self.insert(name.to_owned(), part.to_owned());
        } else if self.resize(self.bytes + part.len()) {
            self.texts
                .get_mut(name)
                .into_iter()
                .for_each(|text| text.push_str(part));
        }
    }

    pub(super) fn remove(&mut self, name: &str) -> Option<String> {
        let text = self.texts.remove(name)?;
        self.bytes -= ENTRY_BYTES + name.len() + text.len();
        Some(text)
    }

    /// Ends the command if a text did not fit since the last check.
    pub(super) fn check(&mut self, budget: &Budget, what: &str) {
        if std::mem::take(&mut self.has_refused) {
            budget.exceed(format!("the command exceeds the limit of {MOST} bytes in all {what}"));
        }
    }

    fn resize(&mut self, bytes: usize) -> bool {
        if bytes <= MOST {
            self.bytes = bytes;
        } else {
            self.has_refused = true;
        }
        bytes <= MOST
    }
}
