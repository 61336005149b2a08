//! Damages single files in place, because a running broker has them open.

use std::fs::{self, File};
use std::io::{self, Seek, SeekFrom, Write};
use std::ops::Range;
use std::path::Path;

use models::terms::disks::{Cut, Damage};

/// The places of the fields of a batch. Kafka: `DefaultRecordBatch`.
const LENGTH_AT: usize = 8;
const EPOCH_AT: usize = 12;
const LAST_OFFSET_DELTA_AT: usize = 23;
const HEADER_BYTES: usize = 61;
const BLOCK_BYTES: usize = 4096;
/// The part of a large batch that stays in a file that ends inside it.
const TORN_BYTES: usize = 40_000;
/// An entry of an offset index is a relative offset and a position.
const ENTRY_BYTES: usize = 8;
const POSITION_AT: usize = 4;

/// Damages the batch with this offset.
pub(super) fn damage(segment: &Path, offset: i64, damage: Damage) -> io::Result<()> {
    let bytes = fs::read(segment)?;
    let batch = locate(&bytes, offset)?;
    match damage {
        Damage::Body => {
            // A record ends with the number of its headers, which its value precedes.
            let at = batch.end - 2;
            overwrite(segment, at, &[bytes[at] ^ 1])
        }
        Damage::Header => overwrite(segment, batch.start, &vec![0; batch.len().min(BLOCK_BYTES)]),
        Damage::Offset => {
            let raised = i64::from_be_bytes(field(&bytes, batch.start)) + i64::from(Damage::OFFSET_RAISE);
            overwrite(segment, batch.start, &raised.to_be_bytes())
        }
        Damage::Epoch => {
            let at = batch.start + EPOCH_AT;
            let raised = i32::from_be_bytes(field(&bytes, at)) + Damage::EPOCH_RAISE.cast_signed();
            overwrite(segment, at, &raised.to_be_bytes())
        }
        Damage::Torn => truncate(segment, Cut::Inside, offset),
    }
}

/// Ends a segment before or inside the batch with this offset.
pub(super) fn truncate(segment: &Path, cut: Cut, offset: i64) -> io::Result<()> {
    let batch = locate(&fs::read(segment)?, offset)?;
    let length = match cut {
        Cut::Before => batch.start,
        Cut::Inside => batch.start + TORN_BYTES.min(batch.len() / 2),
    };
    File::options().write(true).open(segment)?.set_len(length as u64)
}

/// Lets each entry of an offset index point one block too far.
pub(super) fn shift_index(index: &Path) -> io::Result<()> {
    let bytes = fs::read(index)?;
    // The index of an active segment ends with zeros.
    let (entries, _) = bytes.as_chunks::<ENTRY_BYTES>();
    let entries = entries.iter().take_while(|entry| **entry != [0; ENTRY_BYTES]);
    let shifted = entries.flat_map(|entry| {
        let position = u32::from_be_bytes(field(entry, POSITION_AT)).wrapping_add(BLOCK_BYTES as u32);
        [field(entry, 0), position.to_be_bytes()].concat()
    });
    match shifted.collect::<Vec<u8>>() {
        shifted if shifted.is_empty() => Err(io::Error::other("the index has no entry")),
        shifted => overwrite(index, 0, &shifted),
    }
}

pub(super) fn zero(file: &Path) -> io::Result<()> {
    overwrite(file, 0, &vec![0; fs::metadata(file)?.len() as usize])
}

/// Returns the bytes of the first batch with this offset. It checks no checksum, so it passes earlier damage of a body.
fn locate(bytes: &[u8], offset: i64) -> io::Result<Range<usize>> {
    let mut start = 0;
    while let Some(header) = bytes.get(start..start + HEADER_BYTES) {
        // The length counts the bytes from the epoch on.
        let end = start + EPOCH_AT + u32::from_be_bytes(field(header, LENGTH_AT)) as usize;
        if end < start + HEADER_BYTES || end > bytes.len() {
            break;
        }
        let first = i64::from_be_bytes(field(header, 0));
        let last = first.saturating_add(i32::from_be_bytes(field(header, LAST_OFFSET_DELTA_AT)).into());
        if (first..=last).contains(&offset) {
            return Ok(start..end);
        }
        start = end;
    }
    Err(io::Error::other(format!(
        "no batch that can be reached has the offset {offset}"
    )))
}

fn field<const BYTES: usize>(bytes: &[u8], at: usize) -> [u8; BYTES] {
    *bytes[at..].first_chunk().expect("the caller has checked the length")
}

fn overwrite(file: &Path, at: usize, bytes: &[u8]) -> io::Result<()> {
    let mut file = File::options().write(true).open(file)?;
    file.seek(SeekFrom::Start(at as u64))?;
    file.write_all(bytes)
}
