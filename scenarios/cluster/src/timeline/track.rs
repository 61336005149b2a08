//! A value over time.

use serde::Serialize;

/// The changes of a value, each with its virtual time in milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Track<T>(Vec<(u64, T)>);

impl<T> Default for Track<T> {
    fn default() -> Self {
        Self(Vec::new())
    }
}

impl<T: PartialEq> Track<T> {
    /// Sets the value from this time on. Of several values in one millisecond, the last one stays. Returns true if it differs.
    pub fn set(&mut self, at: u64, value: T) -> bool {
        if self.last() == Some(&value) {
            return false;
        }
        self.0.pop_if(|(last, _)| *last == at);
        if self.last() != Some(&value) {
            self.0.push((at, value));
        }
        true
    }

    /// Returns the value at a time.
    pub fn at(&self, time: u64) -> Option<&T> {
        self.until(time).last().map(|(_, value)| value)
    }

    /// Returns the latest value.
    pub fn last(&self) -> Option<&T> {
        self.0.last().map(|(_, value)| value)
    }

    /// Returns all changes.
    pub fn changes(&self) -> &[(u64, T)] {
        &self.0
    }

    /// Returns the changes up to a time, including those at that time.
    pub fn until(&self, time: u64) -> &[(u64, T)] {
        &self.0[..self.0.partition_point(|(at, _)| *at <= time)]
    }

    /// Returns all values, for a caller that changes them.
    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut T> {
        self.0.iter_mut().map(|(_, value)| value)
    }

    /// Keeps the first change, and the last one of each interval of this length.
    pub fn thin_out(&mut self, interval: u64) {
        let mut changes = std::mem::take(&mut self.0).into_iter().peekable();
        while let Some((at, value)) = changes.next() {
            if self.0.is_empty() || changes.peek().is_none_or(|(next, _)| next / interval != at / interval) {
                self.0.push((at, value));
            }
        }
    }

    /// Drops the changes that the values from this time on do not need.
    pub fn forget_before(&mut self, time: u64) {
        let old = self.until(time).len().saturating_sub(1);
        self.0.drain(..old);
    }
}
