//! Draws one record, or a fold of records.

use std::ops::Range;

use models::terms::ids::LeaderEpoch;
use sim_explain::stream::Record;

use super::frame::Frame;
use super::shapes::{Font, Rect, Svg, Tone};
use crate::words::{say, verbatim};

/// The look of a tile.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Fill {
    /// The record is below the high watermark of this replica.
    Solid,
    Hollow,
    Removed,
}

/// Returns the name of a record or the size of a fold, with its first and last epoch.
pub fn content<'r>(
    offsets: &Range<u32>,
    known: impl Iterator<Item = &'r Record>,
) -> (String, Option<(LeaderEpoch, LeaderEpoch)>) {
    let mut records = known.filter(|record| offsets.contains(&record.offset.0));
    let ends = records.next().map(|first| (first, records.last().unwrap_or(first)));
    let name = match (offsets.len(), ends) {
        (1, Some((record, _))) => record.name.clone(),
        (count @ ..1_000, _) => format!("×{count}"),
        (count @ ..1_000_000, _) => format!("×{}k", count / 1_000),
        (count, _) => format!("×{}M", count / 1_000_000),
    };
    (name, ends.map(|(first, last)| (first.epoch, last.epoch)))
}

/// Returns a record or a fold around the origin. Its colour is that of its last epoch.
pub fn tile(frame: &Frame<'_>, name: &str, epochs: Option<(LeaderEpoch, LeaderEpoch)>, fill: Fill) -> Svg {
    let layout = frame.layout;
    let rect = Rect::centred(layout.column_width - 6, layout.tile_height);
    let last = epochs.map(|(_, last)| frame.footage.hue(last));
    let colour = last.map_or(Tone::Edge, Tone::Epoch);
    let mut shapes = Svg::default();
    let ink = match fill {
        Fill::Solid => {
            shapes.rect(rect, 7, last.map_or(Tone::Soft, Tone::Epoch));
            last.map_or(Tone::Card, Tone::OnEpoch)
        }
        Fill::Hollow | Fill::Removed => {
            let (tone, ink) = if fill == Fill::Hollow {
                (colour, Tone::Ink)
            } else {
                (Tone::Bad, Tone::Bad)
            };
            shapes.rect(rect, 7, Tone::Card);
            let inner = Rect::centred(rect.width - 2, rect.height - 2);
            shapes.framed(inner, 6, tone, tone, "stroke-width='2' fill-opacity='.12'");
            ink
        }
    };
    let sizes = [layout.pick(19, 14), 14, Font::SIZE_MIN].map(|size| Font::new(size, ink).bold().centred());
    let font = sizes
        .into_iter()
        .find(|font| font.width(name) <= rect.width - 4)
        .unwrap_or(sizes[2]);
    shapes.text(0, layout.pick(1, 0), font.fitted(name, rect.width - 2), font);
    let epoch = epochs.map(|(LeaderEpoch(first), LeaderEpoch(last))| match rect.width {
        _ if first != last => verbatim(format!("e{first}–{last}")),
        60.. => say!("epoch {last}", "에포크 {last}"),
        _ => verbatim(format!("e{last}")),
    });
    if let Some(epoch) = epoch {
        shapes.words(
            0,
            rect.height / 2 - 6,
            &epoch,
            Font::new(layout.pick(12, 11), ink).centred(),
        );
    }
    shapes
}

/// Draws the place of offsets that a log skips.
pub fn gap_tile(frame: &Frame<'_>, shapes: &mut Svg) {
    let rect = Rect::centred(frame.layout.column_width - 8, frame.layout.tile_height - 2);
    shapes.framed(rect, 6, Tone::None, Tone::Bad, "stroke-dasharray='4 3'");
    shapes.words(0, 4, &say!("gap", "빈칸"), Font::new(12, Tone::Bad).centred());
}

/// Marks the tile of a damaged batch with a frame and an exclamation mark.
pub fn mark_damage(frame: &Frame<'_>, shapes: &mut Svg) {
    let rect = Rect::centred(frame.layout.column_width - 6, frame.layout.tile_height);
    shapes.framed(rect, 7, Tone::None, Tone::Bad, "stroke-width='3'");
    let (x, y) = (rect.width / 2 - 5, 5 - rect.height / 2);
    shapes.circle(x, y, 7, Tone::Bad);
    shapes.text(x, y + 4, "!", Font::new(11, Tone::Card).bold().centred());
}

/// Draws the place of records that a replica expects in the remote store.
pub fn remote_tile(frame: &Frame<'_>, has_epoch: bool, shapes: &mut Svg) {
    let rect = Rect::centred(frame.layout.column_width - 8, frame.layout.tile_height - 2);
    let (text, tone) = match (has_epoch, rect.width) {
        (true, 56..) => (say!("remote", "원격"), Tone::Soft),
        (true, _) => (verbatim("↓"), Tone::Soft),
        (false, 56..) => (say!("no epoch", "에포크 ?"), Tone::Bad),
        (false, _) => (verbatim("?"), Tone::Bad),
    };
    shapes.framed(rect, 6, Tone::None, tone, "stroke-dasharray='4 3'");
    shapes.words(0, 4, &text, Font::new(12, tone).centred());
}
