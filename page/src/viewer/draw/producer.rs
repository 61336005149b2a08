//! Draws the first row: the acknowledgements in the columns of their offsets, and the record that a producer waits for.

use scenarios::lab::Words;

use super::frame::Frame;
use super::shapes::{Font, Items, Rect, Tone};
use crate::viewer::scene::Acknowledgement;
use crate::words::{say, verbatim};

pub fn draw(frame: &Frame<'_>, items: &mut Items) {
    let (layout, row) = (frame.layout, frame.layout.producer);
    let x = layout.pick(17, 13);
    let card = items.add("producer", 0, row.top);
    card.framed(layout.card(row), 10, Tone::Card, Tone::Line, "");
    card.words(
        x,
        20,
        &say!("Producer", "프로듀서"),
        Font::new(layout.pick(16, 13), Tone::Ink).bold(),
    );
    if let Some((text, font)) = status(frame) {
        items.add("producer-status", x, row.top + 36).words(0, 0, &text, font);
    }
    band(frame, items);
    for (column, offsets) in frame.columns.0.iter().enumerate() {
        let is_here = |ack: &&Acknowledgement| offsets.len() == 1 && offsets.contains(&ack.offset.0);
        let acks: Vec<&Acknowledgement> = frame.scene.acknowledged.iter().filter(is_here).collect();
        // After a loss, a second record can get the same offset.
        let shown = &acks[acks.len().saturating_sub(2)..];
        for (at, ack) in (0..).zip(shown) {
            let distance = row.height / 2 - 1;
            let y = row.middle()
                + if shown.len() == 2 {
                    distance * at - distance / 2
                } else {
                    0
                };
            chip(frame, ack, (layout.column_middle(column), y), items);
        }
    }
    offsets(frame, items);
}

/// Returns the record that has failed or waits, or else the `acks` that all records have.
fn status(frame: &Frame<'_>) -> Option<(Words, Font)> {
    let font = |tone| Font::new(frame.layout.pick(12, 11), tone);
    let short = |name: &str| font(Tone::Ink).fitted(name, frame.layout.pick(60, 26));
    match (frame.scene.waiting.first(), &frame.scene.failed) {
        (Some(name), None) => {
            let name = short(name);
            Some((say!("{name} waits…", "{name} 대기 중…"), font(Tone::Ink).bold()))
        }
        (_, Some(name)) => {
            let name = short(name);
            Some((say!("{name} failed", "{name} 실패"), font(Tone::Bad).bold()))
        }
        (None, None) if frame.scene.has_mixed_acks() => Some((verbatim("acks=…"), font(Tone::Soft))),
        (None, None) => Some((verbatim(format!("acks={}", frame.scene.acks?)), font(Tone::Soft))),
    }
}

fn chip(frame: &Frame<'_>, ack: &Acknowledgement, (x, y): (i32, i32), items: &mut Items) {
    let is_lost = frame.scene.lost_record(&ack.record).is_some();
    let (fill, ink) = if is_lost {
        (Tone::Bad, Tone::Card)
    } else {
        (Tone::GoodSoft, Tone::Good)
    };
    let width = frame.layout.column_width - 3;
    let font = Font::new(if width > 60 { 14 } else { 11 }, ink).bold().centred();
    let shapes = items.add(format_args!("ack{}:{}", ack.offset, ack.at), x, y);
    let acks = ack.acks.filter(|_| frame.scene.has_mixed_acks());
    let (height, y) = if acks.is_some() { (32, -7) } else { (20, 0) };
    shapes.rect(Rect::centred(width, height), 10, fill);
    // The name says more than the tick, so it gets the room first.
    if font.width(&ack.record) + 13 <= width {
        shapes.tick(-font.width(&ack.record) / 2 - 1, y, ink);
        shapes.text(5, y + 4, &ack.record, font);
    } else {
        shapes.text(0, y + 4, font.fitted(&ack.record, width - 2), font);
    }
    if let Some(acks) = acks {
        let font = Font::new(11, ink).centred();
        let whole = format!("acks={acks}");
        let text = if font.width("acks=all") < width { &whole } else { acks };
        shapes.text(0, 11, text, font);
    }
}

/// Joins the acknowledgement of a lost record, or of a followed one that has survived, to its place in the leader's log.
fn band(frame: &Frame<'_>, items: &mut Items) {
    let (scene, layout) = (frame.scene, frame.layout);
    let followed = frame.framing.followed;
    let lost = followed
        .and_then(|name| scene.lost_record(name))
        .or(scene.lost().next());
    let survivor = scene
        .acknowledged
        .iter()
        .rfind(|ack| frame.framing.shows_causes && Some(ack.record.as_str()) == followed);
    let Some((offset, tone)) = lost
        .map(|lost| (lost.offset, Tone::Bad))
        .or(survivor.map(|ack| (ack.offset, Tone::Good)))
    else {
        return;
    };
    let leader = scene
        .working_leader()
        .and_then(|(id, _)| frame.footage.rows.iter().position(|row| *row == id));
    let row = leader.map(|at| &layout.brokers[at]).or(layout.brokers.last());
    if let Some((column, row)) = frame.columns.of(offset).zip(row) {
        let (top, bottom) = (layout.producer.top + 1, row.bottom() - 18 - (layout.below_log - 18) / 2);
        let rect = Rect::new(0, 0, layout.column_width, bottom - top);
        items
            .add("band", layout.column_x(column), top)
            .framed(rect, 11, tone, Tone::None, "opacity='.16'");
    }
}

fn offsets(frame: &Frame<'_>, items: &mut Items) {
    let layout = frame.layout;
    let shapes = items.add("offsets", 0, layout.producer.bottom() + 17);
    shapes.words(
        layout.log_x - 2,
        0,
        &say!("offset", "오프셋"),
        Font::new(11, Tone::Soft).ending(),
    );
    for (column, offsets) in frame.columns.0.iter().enumerate() {
        let font = Font::new(layout.pick(13, 11), Tone::Soft).bold().centred();
        let text = match offsets.len() {
            1 => offsets.start.to_string(),
            _ => format!("{}–{}", offsets.start, offsets.end - 1),
        };
        let shorter = [
            text.clone(),
            format!("…{}", offsets.end - 1),
            format!("…{:02}", (offsets.end - 1) % 100),
        ];
        let fitting = shorter.iter().find(|text| font.width(text) <= layout.column_width);
        shapes.text(layout.column_middle(column), 0, fitting.unwrap_or(&shorter[2]), font);
    }
}
