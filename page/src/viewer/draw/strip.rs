//! Draws the strip of time: one band for the leader, and one for the fate of writes.

use models::terms::ids::{BrokerId, LeaderEpoch};
use scenarios::lab::Words;
use sim_explain::stream::availability::Writes;

use super::frame::Frame;
use super::layout::Layout;
use super::shapes::{Font, Items, Rect, Svg, Tone};
use crate::viewer::captions::duration;
use crate::viewer::footage::Band;
use crate::viewer::scene::Position;
use crate::words::{say, verbatim};

const BAND_HEIGHT: i32 = 18;
/// The distance from the top of the first band to that of the second one.
const SECOND_BAND: i32 = BAND_HEIGHT + 3;

/// Returns the left and the right end of the bands.
pub fn strip_edges(layout: &Layout) -> (i32, i32) {
    (layout.pick(54, 46), layout.width - 12)
}

fn x_of(frame: &Frame<'_>, position: Position) -> i32 {
    let (left, right) = strip_edges(frame.layout);
    let (from, to) = (*frame.axis.range.start(), *frame.axis.range.end());
    let share = u128::from(position.clamp(from, to) - from) * (right - left) as u128 / u128::from((to - from).max(1));
    left + share as i32
}

pub fn draw(frame: &Frame<'_>, items: &mut Items) {
    let (layout, top) = (frame.layout, frame.layout.strip_top);
    let (left, right) = strip_edges(layout);
    let now = x_of(frame, frame.framing.now);
    let names = items.add_early("strip", 0, top);
    names.words(6, 13, &say!("leader", "리더"), Font::new(11, Tone::Soft));
    names.words(6, 13 + SECOND_BAND, &say!("writes", "쓰기"), Font::new(11, Tone::Soft));
    for (at, x, width, leader) in visible(frame, &frame.footage.leaders) {
        leader_band(
            frame,
            leader,
            width,
            items.add_early(format_args!("leader{at}"), x, top),
        );
    }
    for (at, x, width, writes) in visible(frame, &frame.footage.writes) {
        writes_band(
            writes,
            width,
            items.add_early(format_args!("writes{at}"), x, top + SECOND_BAND),
        );
    }
    // The empty tracks cover the future. They slide away as the time passes, and so the bands seem to grow.
    let future = items.add_early("future", now, top);
    future.rect(
        Rect::new(3, -1, right - left, SECOND_BAND + BAND_HEIGHT + 2),
        0,
        Tone::Page,
    );
    for y in [0, SECOND_BAND] {
        future.rect(Rect::new(3, y, right - left, BAND_HEIGHT), 0, Tone::Track);
    }
    let margin = items.add_early("strip-end", right, top);
    margin.rect(
        Rect::new(3, -2, layout.width, SECOND_BAND + BAND_HEIGHT + 4),
        0,
        Tone::Page,
    );
    marks(frame, now, items.add("strip-marks", 0, top));
    let hand = items.add_early("now", now, top);
    hand.line(
        format_args!("M0 -2V{}", SECOND_BAND + BAND_HEIGHT + 2),
        Tone::Ink,
        2,
        "",
    );
    let (text, font) = (
        label(frame, frame.framing.now),
        Font::new(12, Tone::Ink).bold().centred(),
    );
    let x = now.min(layout.width - font.width_of(&text) / 2 - 1);
    items.add_early("clock", x, top + 55).words(0, 0, &text, font);
}

fn leader_band(frame: &Frame<'_>, leader: Option<(BrokerId, LeaderEpoch)>, width: i32, shapes: &mut Svg) {
    let Some((id, epoch)) = leader else {
        let rect = Rect::new(0, 1, width, BAND_HEIGHT - 2);
        shapes.framed(rect, 0, Tone::Page, Tone::Edge, "stroke-dasharray='3 3'");
        return name(
            shapes,
            width,
            Tone::Soft,
            &[say!("no leader", "리더 없음"), say!("none", "없음")],
        );
    };
    let (number, hue) = (epoch.0, frame.footage.hue(epoch));
    shapes.rect(Rect::new(0, 0, width.max(3), BAND_HEIGHT), 2, Tone::Epoch(hue));
    let long = say!("broker {id}, epoch {number}", "브로커 {id}, 에포크 {number}");
    let names = [long, say!("broker {id}", "브로커 {id}"), verbatim(id)];
    name(shapes, width, Tone::OnEpoch(hue), &names);
}

/// Returns the number, the left edge, the width and the value of each band up to now.
fn visible<T: Copy>(frame: &Frame<'_>, bands: &[Band<T>]) -> Vec<(usize, i32, i32, T)> {
    let now = frame.framing.now;
    let begun = bands.partition_point(|(from, _)| *from <= frame.scene.position);
    let first = bands[..begun]
        .partition_point(|(from, _)| from <= frame.axis.range.start())
        .saturating_sub(1);
    let mut shown = Vec::new();
    for (at, (from, value)) in bands.iter().enumerate().take(begun).skip(first) {
        let to = bands[..begun].get(at + 1).map_or(now, |(next, _)| *next);
        let x = if at == first {
            strip_edges(frame.layout).0
        } else {
            x_of(frame, *from)
        };
        let width = x_of(frame, to) - x;
        shown.extend((width > 0).then_some((at, x, width, *value)));
    }
    shown
}

fn writes_band(writes: Writes, width: i32, shapes: &mut Svg) {
    let rect = Rect::new(0, 0, width, BAND_HEIGHT);
    let text = match writes {
        Writes::Ok => {
            shapes.rect(rect, 2, Tone::GoodSoft);
            return name(shapes, width, Tone::Good, &[say!("ok", "정상")]);
        }
        Writes::Stalled(_) | Writes::NoLeader => say!("stalled", "멈춤"),
        Writes::Refused => say!("refused", "거부"),
    };
    shapes.rect(rect, 0, Tone::BadSoft);
    // Stalled writes have a dashed line below them, and refused ones a solid line.
    let dashes = if writes == Writes::Refused {
        "class='flat'"
    } else {
        "class='flat' stroke-dasharray='4 3'"
    };
    shapes.line(format_args!("M0 {}h{width}", BAND_HEIGHT - 1), Tone::Bad, 2, dashes);
    // A leader still acknowledges a write with acks=1.
    let Words { en, ko } = &text;
    let long = (writes != Writes::NoLeader).then(|| say!("acks=all {en}", "acks=all {ko}"));
    name(
        shapes,
        width,
        Tone::Bad,
        &Vec::from_iter(long.into_iter().chain([text])),
    );
}

/// Writes the first text that fits into a band.
fn name(shapes: &mut Svg, width: i32, tone: Tone, texts: &[Words]) {
    let font = Font::new(11, tone).bold().centred();
    if let Some(text) = texts.iter().find(|text| font.width_of(text) + 6 < width) {
        shapes.words(width / 2, 13, text, font);
    }
}

/// Draws the crashes so far above the bands, and the scale below them.
fn marks(frame: &Frame<'_>, now_x: i32, shapes: &mut Svg) {
    let (from, to) = (*frame.axis.range.start(), *frame.axis.range.end());
    for crash in frame
        .footage
        .crashes
        .iter()
        .filter(|crash| (from..=frame.scene.position).contains(*crash))
    {
        shapes.cross(x_of(frame, *crash), -8, 3, Tone::Bad);
    }
    let least = ((to - from) / frame.layout.pick(9, 5)).max(1);
    let round = (0..19).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)));
    let distance = round.into_iter().find(|distance| *distance >= least).unwrap_or(least);
    let first = frame.axis.origin + from.saturating_sub(frame.axis.origin).next_multiple_of(distance);
    for position in (first..=to).step_by(usize::try_from(distance).unwrap_or(usize::MAX)) {
        let x = x_of(frame, position);
        if (x - now_x).abs() > 48 && x < frame.layout.width - 20 {
            let text = if frame.footage.has_clock() {
                tick(position - frame.axis.origin, distance)
            } else {
                position.to_string()
            };
            shapes.text(x, 54, text, Font::new(11, Tone::Soft).centred());
        }
    }
}

/// Formats a mark of the scale, as exactly as the distance between two marks requires.
fn tick(us: u64, distance: u64) -> String {
    match distance {
        1_000_000.. => format!("{} s", us / 1_000_000),
        1_000.. => format!("{} ms", us / 1_000),
        _ => format!("{}.{} ms", us / 1_000, us % 1_000 / 100),
    }
}

/// Returns the time of a position, or its step.
pub fn label(frame: &Frame<'_>, position: Position) -> Words {
    match (frame.footage.has_clock(), position.checked_sub(frame.axis.origin)) {
        (true, Some(us)) => duration(us),
        (true, None) => say!("before", "이전"),
        (false, _) => say!("step {position}", "{position}단계"),
    }
}
