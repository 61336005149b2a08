//! The states of one level in their order. States beyond the memory budget go to a temporary file.

use std::collections::VecDeque;
use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom, Write};

use super::block::Block;
use super::checkpoint::{Reader, Writer};
use super::phases::{BLOCK, ROUND};

/// Blocks of states, first in, first out.
#[derive(Default)]
pub(super) struct Level {
    blocks: VecDeque<Stored>,
    states: u64,
    memory: u64,
    file: Option<File>,
    end: u64,
    /// Whether the next states need a new block.
    is_closed: bool,
}

enum Stored {
    Memory(Block),
    /// Start and length in the file.
    File(u64, usize),
}

impl Level {
    /// Number of states.
    pub(super) fn len(&self) -> u64 {
        self.states
    }

    /// Number of blocks.
    pub(super) fn blocks(&self) -> usize {
        self.blocks.len()
    }

    /// Ends the last block, so that the next states start a new one.
    pub(super) fn close(&mut self) {
        self.is_closed = true;
    }

    /// The occupied memory in bytes.
    pub(super) fn memory(&self) -> u64 {
        self.memory
    }

    /// Adds states at the end. Joins small blocks.
    pub(super) fn push(&mut self, block: Block) {
        self.states += block.len() as u64;
        if !std::mem::take(&mut self.is_closed)
            && let Some(Stored::Memory(last)) = self.blocks.back_mut()
            && last.len() + block.len() <= BLOCK
        {
            self.memory -= last.memory();
            last.append(&block);
            self.memory += last.memory();
            return;
        }
        self.memory += block.memory();
        self.blocks.push_back(Stored::Memory(block));
    }

    /// Removes the first block.
    pub(super) fn pop(&mut self) -> io::Result<Option<Block>> {
        let block = match self.blocks.pop_front() {
            None => return Ok(None),
            Some(Stored::Memory(block)) => {
                self.memory -= block.memory();
                block
            }
            Some(Stored::File(start, length)) => Block::restore(&self.read(start, length)?),
        };
        self.states -= block.len() as u64;
        Ok(Some(block))
    }

    /// Reads a block from the file.
    fn read(&self, start: u64, length: usize) -> io::Result<Vec<u8>> {
        let mut file = self.file.as_ref().expect("a block in a file has a file");
        let mut saved = vec![0; length];
        file.seek(SeekFrom::Start(start))?;
        file.read_exact(&mut saved)?;
        Ok(saved)
    }

    /// Writes all states to a checkpoint.
    pub(super) fn save(&self, out: &mut Writer) -> io::Result<()> {
        out.number(self.blocks.len() as u64)?;
        let mut saved = Vec::new();
        for stored in &self.blocks {
            match stored {
                Stored::Memory(block) => {
                    saved.clear();
                    block.save(&mut saved);
                }
                Stored::File(start, length) => saved = self.read(*start, *length)?,
            }
            out.bytes(&saved)?;
        }
        Ok(())
    }

    /// Reads what [`save`](Self::save) wrote. `renew` replaces the numbers of values and moves, which another process has chosen.
    pub(super) fn restore(input: &mut Reader, mut renew: impl FnMut(&Block) -> Block) -> io::Result<Level> {
        let mut level = Level::default();
        for _ in 0..input.number()? {
            level.close();
            level.push(renew(&Block::restore(&input.bytes()?)));
        }
        Ok(level)
    }

    /// Moves all blocks to a file, except those of the next round and the last one.
    pub(super) fn spill(&mut self) -> io::Result<()> {
        let last = self.blocks.len().saturating_sub(1);
        let mut saved = Vec::new();
        for stored in self.blocks.iter_mut().take(last).skip(ROUND) {
            let Stored::Memory(block) = stored else { continue };
            let file = match &mut self.file {
                Some(file) => file,
                None => self.file.insert(tempfile::tempfile()?),
            };
            saved.clear();
            block.save(&mut saved);
            file.seek(SeekFrom::Start(self.end))?;
            file.write_all(&saved)?;
            self.memory -= block.memory();
            *stored = Stored::File(self.end, saved.len());
            self.end += saved.len() as u64;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::super::block::Head;
    use super::super::checkpoint;
    use super::*;

    #[test]
    fn states_leave_in_the_order_in_which_they_came_also_through_a_file() {
        let mut level = Level::default();
        let mut number = 0_u32;
        for size in (1..200).cycle().take(2_000) {
            let mut block = Block::default();
            for _ in 0..size {
                block.push(Head::new(number.into(), 0, false), &[number], &[]);
                number += 1;
            }
            if size % 7 == 0 {
                level.close();
            }
            level.push(block);
        }
        let before = level.memory();
        level.spill().expect("a temporary file can be written");
        assert!(level.memory() * 4 < before, "{} of {before}", level.memory());
        let folder = tempfile::tempdir().expect("there is a temporary folder");
        let path = folder.path().join("level");
        checkpoint::write(&path, |out| level.save(out)).expect("the folder can be written");
        let copy = |block: &Block| {
            let mut copy = Block::default();
            copy.append(block);
            copy
        };
        let restored = checkpoint::read(&path, |input| Level::restore(input, copy)).expect("the file is complete");
        assert_eq!(restored.blocks.len(), level.blocks.len());
        for level in [level, restored] {
            check(level, number);
        }
    }

    /// Checks that a level has all states in their order.
    fn check(mut level: Level, states: u32) {
        let mut next = 0;
        while let Some(block) = level.pop().expect("a temporary file can be read") {
            for at in 0..block.len() {
                let mut state = [0];
                block.read(at, &mut state);
                assert_eq!((state[0], block.head(at).sum), (next, next.into()));
                next += 1;
            }
        }
        assert_eq!((next, level.len(), level.memory()), (states, 0, 0));
    }
}
