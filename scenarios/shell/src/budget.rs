//! The budget of bytes, depth and steps that one entered command may use.
//!
//! # Files and limits
//!
//! Redirections, `rm` and `cp` change only simulated files, which have no folders. Only `.save NAME` writes a real
//! file.
//!
//! Limits count work and not time, so they are the same on every machine. A command that exceeds one says so and ends
//! with exit code 1, and the next command runs. A performance test is only cut short, and still succeeds.
//!
//! | Limit of | Value |
//! |---|---|
//! | one entered command | 400,000 steps, where a shell command costs 1 and a cluster command 30, and long texts cost extra; 5 rounds of an endless loop |
//! | a value or a pipe | 8 MiB and 200,000 words |
//! | files, variables, aliases; functions; output | 8 MiB each; 128 KiB; 64 MiB |
//! | nesting | 32 commands or calls, 12 parentheses, 7 substitutions |
//! | parsing | 100 operators in an expression, 10,000 characters in a pattern, 100 substitutions with quotes or brackets in a script |
//! | console producers; `seq` | 200,000 records; 100,000 numbers |
//! | a performance test | 100,000 records, 32 MB, one hour |
//! | the cluster | 4,000 partitions including deleted ones; 100 uses of `.back` in a row |

use std::cell::{Cell, OnceCell};

/// Maximum size of a text: a value, the words of a command, or the content of a pipe.
pub(super) const BYTES_MAX: usize = 8 << 20;
/// Maximum number of words of a command, or of a list.
pub(super) const WORDS_MAX: usize = 200_000;
/// Maximum number of constructs inside each other, and of scripts and functions that call each other.
pub(super) const DEPTH_MAX: usize = 32;
/// Maximum number of steps. A command of the shell is one step, and work on long texts adds more.
const STEPS_MAX: usize = 400_000;
/// The work of one step. A unit is about the time to compare a byte.
pub(super) const STEP: usize = 256;

/// Counts work instead of time, so that the same command ends at the same place on each machine.
#[derive(Debug, Default)]
pub(super) struct Budget {
    work: Cell<usize>,
    /// The first limit that was exceeded. All later work is refused with it.
    exceeded: OnceCell<String>,
}

impl Budget {
    /// Fails if a limit was exceeded.
    pub(super) fn check(&self) -> Result<(), String> {
        self.exceeded.get().map_or(Ok(()), |why| Err(why.clone()))
    }

    pub(super) fn work(&self) -> usize {
        self.work.get()
    }

    /// Ends the command, and returns the reason.
    pub(super) fn exceed(&self, why: String) -> String {
        self.exceeded.get_or_init(|| why).clone()
    }

    /// Ends the command if it has more than `most` of something.
    pub(super) fn limit(&self, count: usize, most: usize, what: &str) -> Result<(), String> {
        if count > most {
            Err(self.exceed(format!("the command exceeds the limit of {most} {what}")))
        } else {
            self.check()
        }
    }

    /// Counts work for the next check, where the caller cannot fail.
    pub(super) fn add(&self, work: usize) {
        self.work.set(self.work.get().saturating_add(work));
    }

    /// Counts work before it is done.
    pub(super) fn spend(&self, work: usize) -> Result<(), String> {
        self.add(work);
        self.limit(self.work.get() / STEP, STEPS_MAX, "steps")
    }

    /// Checks the size of a text before it is built.
    pub(super) fn fits(&self, bytes: usize) -> Result<(), String> {
        self.limit(bytes, BYTES_MAX, "bytes in a text")
    }

    /// Counts a copy of a text. All copies are counted, so the steps also bound the memory.
    pub(super) fn copy(&self, bytes: usize) -> Result<(), String> {
        self.fits(bytes)?;
        self.spend(bytes / 4)
    }

    /// Counts a pass over each letter and line of a text.
    pub(super) fn scan(&self, text: &str) -> Result<(), String> {
        self.fits(text.len())?;
        self.spend(text.len() * 2)?;
        self.spend(text.matches('\n').count() * 48)
    }

    /// Adds a part to a text.
    pub(super) fn append(&self, text: &mut String, part: &str) -> Result<(), String> {
        self.fits(text.len() + part.len())?;
        self.copy(part.len())?;
        text.push_str(part);
        Ok(())
    }

    /// Checks the number of words of a list.
    pub(super) fn words(&self, count: usize) -> Result<(), String> {
        self.limit(count, WORDS_MAX, "words")
    }

    /// Replaces the first matches of a text, if the result fits.
    pub(super) fn replace(&self, text: &str, from: &str, to: &str, most: usize) -> Result<String, String> {
        self.spend(text.len() + 16)?;
        let count = text.matches(from).take(most).count();
        self.spend(count * 8)?;
        self.copy(
            count
                .saturating_mul(to.len())
                .saturating_add(text.len() - count * from.len()),
        )?;
        Ok(text.replacen(from, to, count))
    }
}
