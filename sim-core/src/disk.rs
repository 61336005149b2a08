//! Files with a page cache and a durable image. A killed process loses neither. A power loss keeps at least the flushed
//! content.

use alloc::vec::Vec;

use serde::{Deserialize, Serialize};

/// A small file that is replaced as a whole, by writing a new file and renaming it. Kafka's checkpoint files work this
/// way.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize)]
pub struct File<T> {
    cached: T,
    durable: T,
}

impl<T: Clone + PartialEq> File<T> {
    /// Creates a file with durable content.
    pub fn new(content: T) -> Self {
        Self {
            cached: content.clone(),
            durable: content,
        }
    }

    /// The current content, from the page cache.
    pub fn read(&self) -> &T {
        &self.cached
    }

    /// Replaces the content in the page cache.
    pub fn write(&mut self, content: T) {
        self.cached = content;
    }

    /// Makes the content durable.
    pub fn flush(&mut self) {
        self.durable = self.cached.clone();
    }

    /// Returns the same file with its content replaced by the result of `words`.
    #[must_use]
    pub fn map(&self, words: impl Fn(&T) -> T) -> Self {
        Self {
            cached: words(&self.cached),
            durable: words(&self.durable),
        }
    }

    /// Whether a power loss could change the content.
    pub fn is_at_risk(&self) -> bool {
        self.cached != self.durable
    }

    /// Simulates a power loss. `fate` says whether the page cache had been written to disk.
    pub fn lose_power(&mut self, fate: Fate) {
        match fate {
            Fate::Kept => self.durable = self.cached.clone(),
            Fate::Lost => self.cached = self.durable.clone(),
        }
    }
}

/// The fate of unflushed content in a power loss.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fate {
    /// The operating system had written it to disk.
    Kept,
    /// The content is lost.
    Lost,
}

/// A file that grows at its end, such as a log.
///
/// A power loss keeps a prefix with at least the flushed entries. The entry after that prefix may be torn, that is,
/// partly written. Its checksum reveals that to a reader. Entries after a torn entry are unreadable.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct Journal<T> {
    entries: Vec<T>,
    durable: u32,
    /// The number of whole entries before the torn one, if there is one.
    torn: Option<u32>,
    /// Whether new entries may follow the torn one, because the file counts as intact.
    trusted: bool,
}

impl<T> Default for Journal<T> {
    fn default() -> Self {
        Self {
            entries: Vec::new(),
            durable: 0,
            torn: None,
            trusted: false,
        }
    }
}

impl<T> Journal<T> {
    /// All whole entries, including those after a torn one.
    pub fn entries(&self) -> &[T] {
        &self.entries
    }

    /// The entries before the torn one.
    pub fn readable(&self) -> &[T] {
        let end = self.torn.map_or(self.entries.len(), |at| at as usize);
        &self.entries[..end]
    }

    /// Returns the same journal with each entry replaced by the result of `words`.
    #[must_use]
    pub fn map(&self, words: impl Fn(&T) -> T) -> Self {
        Self {
            entries: self.entries.iter().map(words).collect(),
            durable: self.durable,
            torn: self.torn,
            trusted: self.trusted,
        }
    }

    /// Appends one entry to the page cache.
    pub fn append(&mut self, entry: T) {
        assert!(
            self.torn.is_none() || self.trusted,
            "appended behind a torn entry: recovery must cut it first"
        );
        self.entries.push(entry);
    }

    /// Keeps the first `keep` entries. Also removes a torn entry after them.
    pub fn truncate(&mut self, keep: usize) {
        let ends_in_a_tear = self.torn == Some(self.entries.len() as u32);
        self.entries.truncate(keep);
        self.durable = self.durable.min(keep as u32);
        if ends_in_a_tear || self.torn.is_some_and(|at| at as usize > keep) {
            (self.torn, self.trusted) = (None, false);
        }
    }

    /// Makes all entries durable.
    pub fn flush(&mut self) {
        self.durable = self.entries.len() as u32;
    }

    /// Removes the first entries for good.
    ///
    /// # Panics
    /// If the journal is torn, or has fewer entries.
    pub fn forget_first(&mut self, count: usize) {
        assert!(self.torn.is_none(), "removed entries before a torn one");
        self.entries.drain(..count);
        self.durable = self.durable.saturating_sub(count as u32);
    }

    /// Replaces the first `count` entries, which are durable, by a single one.
    pub fn replace_first(&mut self, count: usize, entry: T) {
        self.forget_first(count - 1);
        self.entries[0] = entry;
    }

    /// Makes the first `keep` entries durable.
    pub fn flush_first(&mut self, keep: usize) {
        self.durable = self.durable.max(keep.min(self.entries.len()) as u32);
    }

    /// The number of durable entries, which survive a power loss.
    pub fn durable(&self) -> usize {
        self.durable as usize
    }

    /// The number of entries that a power loss could remove.
    pub fn at_risk(&self) -> usize {
        self.entries.len() - self.durable()
    }

    /// Simulates a power loss that removes the last `lost` entries. The first of them may remain in part.
    pub fn lose_power(&mut self, lost: usize, torn: Tear) {
        assert!(lost <= self.at_risk(), "a power loss cannot take what was flushed");
        self.entries.truncate(self.entries.len() - lost);
        self.durable = self.entries.len() as u32;
        let first = self.torn.filter(|at| *at <= self.durable);
        let fresh = (lost > 0 && torn == Tear::Torn).then_some(self.durable);
        self.torn = first.or(fresh);
    }

    /// Whether the file contains a torn entry.
    pub fn is_torn(&self) -> bool {
        self.torn.is_some()
    }

    /// Recovers the file: removes the torn entry and all entries after it.
    pub fn cut_tear(&mut self) {
        if let Some(at) = self.torn.take() {
            self.entries.truncate(at as usize);
            self.durable = self.durable.min(at);
        }
        self.trusted = false;
    }

    /// Sets whether the next process trusts the file, and appends after a torn entry without a recovery.
    pub fn trust(&mut self, trust: Trust) {
        self.trusted = trust == Trust::Unseen && self.is_torn();
    }

    /// Whether the next process appends without a recovery, although the file has a torn entry.
    pub fn is_trusted(&self) -> bool {
        self.trusted
    }
}

/// Whether a file counts as intact.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Trust {
    /// The file needs a recovery.
    None,
    /// The file counts as intact, although its entries were not checked.
    Unseen,
}

/// Whether a part of the first lost entry remains.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tear {
    /// The file ends with a whole entry.
    Clean,
    /// The file ends with a torn entry.
    Torn,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn power_loss_keeps_what_was_flushed() {
        let mut journal = Journal::default();
        journal.append('a');
        journal.flush();
        journal.append('b');
        journal.append('c');
        assert_eq!(journal.at_risk(), 2);
        journal.lose_power(2, Tear::Torn);
        assert_eq!(journal.entries(), ['a']);
        assert!(journal.is_torn());
    }

    #[test]
    fn what_is_written_behind_a_torn_entry_is_lost_when_somebody_looks() {
        let mut journal = Journal::default();
        journal.append('a');
        journal.append('b');
        journal.lose_power(1, Tear::Torn);
        journal.trust(Trust::Unseen);
        journal.append('c');
        assert_eq!((journal.entries(), journal.readable()), (&['a', 'c'][..], &['a'][..]));
        journal.trust(Trust::None);
        journal.cut_tear();
        assert_eq!((journal.entries(), journal.is_torn()), (&['a'][..], false));
    }

    #[test]
    fn a_file_falls_back_to_its_durable_image() {
        let mut file = File::new(1);
        file.write(2);
        assert!(file.is_at_risk());
        file.lose_power(Fate::Lost);
        assert_eq!(*file.read(), 1);
    }
}
