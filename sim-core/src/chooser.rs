//! Answers to the choices of handlers: always harmless, recorded, random, or all combinations in turn.

use alloc::vec::Vec;

use serde::Serialize;

use crate::rng::Stream;

/// A choice with its answer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct Choice {
    /// The label of the choice.
    pub what: &'static str,
    /// The selected alternative. 0 is the harmless one.
    pub taken: u32,
    /// The number of alternatives.
    pub of: u32,
}

/// Selects an answer to each choice.
pub trait Chooser {
    /// Returns an alternative less than `of`.
    fn choose(&mut self, what: &'static str, of: u32) -> u32;

    /// Returns a value that depends on data outside the world, such as sizes in bytes. Only a driver with that data has one.
    fn supply(&mut self, _what: &'static str) -> Option<u32> {
        None
    }
}

/// A supplied value is recorded as an answer with this offset, which distinguishes it from the answers to choices.
pub(crate) const SUPPLIED: u32 = 1_000_000_000;

/// Always selects the harmless alternative.
#[derive(Clone, Copy, Default, Debug)]
pub struct Harmless;

impl Chooser for Harmless {
    fn choose(&mut self, _what: &'static str, _of: u32) -> u32 {
        0
    }
}

/// Returns recorded answers. If an answer is missing or invalid, it returns 0.
#[derive(Clone, Debug)]
pub struct Recorded<'r> {
    answers: &'r [u32],
    next: usize,
}

impl<'r> Recorded<'r> {
    /// Creates a chooser that returns these answers in order.
    pub fn new(answers: &'r [u32]) -> Self {
        Self { answers, next: 0 }
    }
}

impl Chooser for Recorded<'_> {
    fn choose(&mut self, _what: &'static str, of: u32) -> u32 {
        let answer = self.answers.get(self.next).copied();
        self.next += 1;
        answer.filter(|answer| *answer < of).unwrap_or(0)
    }

    fn supply(&mut self, _what: &'static str) -> Option<u32> {
        let value = self.answers.get(self.next)?.checked_sub(SUPPLIED)?;
        self.next += 1;
        Some(value)
    }
}

/// Selects random answers. Half of them are the harmless one, and the others are uniformly distributed.
#[derive(Debug)]
pub struct Seeded<'r>(pub &'r mut Stream);

impl Chooser for Seeded<'_> {
    fn choose(&mut self, _what: &'static str, of: u32) -> u32 {
        if self.0.below(2) == 0 {
            0
        } else {
            self.0.below(u64::from(of)) as u32
        }
    }
}

/// Iterates over all combinations of answers. The last choice varies fastest.
#[derive(Clone, Default, Debug)]
pub struct ChoiceEnumerator {
    digits: Vec<(u32, u32)>,
    next: usize,
}

impl ChoiceEnumerator {
    /// Moves to the next combination, and restarts at the first choice. Returns false after the last combination.
    pub fn advance(&mut self) -> bool {
        self.digits.truncate(self.next);
        self.next = 0;
        while let Some((taken, of)) = self.digits.pop() {
            if taken + 1 < of {
                self.digits.push((taken + 1, of));
                return true;
            }
        }
        false
    }
}

impl Chooser for ChoiceEnumerator {
    fn choose(&mut self, what: &'static str, of: u32) -> u32 {
        let position = self.next;
        self.next += 1;
        match self.digits.get(position) {
            Some(&(taken, known)) => {
                assert_eq!(known, of, "a handler asked another question the second time: {what}");
                taken
            }
            None => {
                self.digits.push((0, of));
                0
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn choice_enumerator_tries_every_combination_once() {
        let mut enumerator = ChoiceEnumerator::default();
        let mut seen = Vec::new();
        loop {
            let first = enumerator.choose("first", 2);
            let second = if first == 0 { enumerator.choose("second", 3) } else { 9 };
            seen.push((first, second));
            if !enumerator.advance() {
                break;
            }
        }
        assert_eq!(seen, [(0, 0), (0, 1), (0, 2), (1, 9)]);
    }

    #[test]
    fn a_missing_recorded_answer_is_zero() {
        let mut recorded = Recorded::new(&[1]);
        assert_eq!(recorded.choose("a", 2), 1);
        assert_eq!(recorded.choose("b", 2), 0);
    }
}
