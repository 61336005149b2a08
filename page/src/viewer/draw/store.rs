//! Draws the remote store of a tiered partition, with its records in the columns of the logs.

use super::control::card;
use super::frame::Frame;
use super::shapes::{Items, Tone};
use super::tiles::{Fill, content, tile};
use crate::words::say;

pub fn draw(frame: &Frame<'_>, items: &mut Items) {
    let Some((row, store)) = frame.layout.store.zip(frame.scene.store.as_ref()) else {
        return;
    };
    let (note, opacity) = if store.is_up {
        ((say!("remote", "원격"), Tone::Soft), "1")
    } else {
        ((say!("down", "장애"), Tone::Bad), ".45")
    };
    card(frame, "store", row, &say!("Store", "저장소"), &note, items);
    for (column, offsets) in frame.columns.0.iter().enumerate() {
        let parts = store
            .ranges
            .iter()
            .map(|range| offsets.start.max(range.base.0)..offsets.end.min(range.end.0));
        let Some(offsets) = parts.filter(|part| !part.is_empty()).max_by_key(ExactSizeIterator::len) else {
            continue;
        };
        let (name, epochs) = content(&offsets, store.records.iter());
        let item = items.add(
            format_args!("stored{}", offsets.start),
            frame.layout.column_middle(column),
            row.middle(),
        );
        item.group(
            format_args!("opacity='{opacity}'"),
            &tile(frame, &name, epochs, Fill::Solid),
        );
    }
}
