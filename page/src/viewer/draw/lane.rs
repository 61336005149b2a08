//! Draws the messages and the cut links, in one lane beside the rows. Labels stand beyond all arrows, so they cover none.

use std::cmp::Reverse;

use sim_explain::stream::{Message, Party};

use super::frame::Frame;
use super::layout::{Layout, Row};
use super::shapes::{Font, Items, Rect, Svg, Tone};
use super::ways::{Way, route};
use crate::viewer::captions::{message_fields, message_name};
use crate::viewer::footage::{Flight, Footage};
use crate::viewer::scene::Scene;

/// Number of messages with a label, and of those in flight with an arrow.
const LABELS_MAX: usize = 3;
const FLYING_MAX: usize = 6;
/// The distance between the places that a label tries.
const LABEL_STEP: usize = 4;

/// The state of an arrow, from the most to the least important one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Look {
    Arrived,
    Dropped,
    Flying,
    /// It waits before a cut link.
    Held,
    /// It ended before the newest steps.
    Old,
}

impl Look {
    fn tone(self) -> Tone {
        match self {
            Self::Old => Tone::Edge,
            Self::Dropped => Tone::Bad,
            Self::Arrived | Self::Flying | Self::Held => Tone::Ink,
        }
    }
}

/// Returns the visible messages that are in flight, the oldest first.
pub fn flying<'f>(footage: &'f Footage, scene: &'f Scene) -> impl Iterator<Item = &'f Message> {
    let flights = scene.flying.iter().map(|id| &footage.flights[id]);
    flights
        .filter(|flight| flight.is_visible)
        .map(|flight| &flight.message)
        .take(FLYING_MAX)
}

pub fn draw(frame: &Frame<'_>, items: &mut Items) {
    let (cuts, arrows) = (cuts(frame.footage, frame.scene, frame.layout), arrows(frame));
    let pairs = cuts.iter().map(|(rows, _)| *rows);
    let pairs: Vec<[Row; 2]> = pairs.chain(arrows.iter().map(|(.., rows)| *rows)).collect();
    let ways = route(frame.layout, &pairs);
    let (cut_ways, arrow_ways) = ways.split_at(cuts.len());
    for ((message, look, _), way) in arrows.iter().zip(arrow_ways).rev() {
        arrow(
            *way,
            *look,
            items.add_early(format_args!("arrow{}", message.id.0), 0, 0),
        );
    }
    for (at, ((_, is_mutual), way)) in cuts.iter().zip(cut_ways).enumerate() {
        cut(*way, *is_mutual, items.add(format_args!("cut{at}"), 0, 0));
    }
    let outermost = ways.iter().map(|way| way.track_x).max().unwrap_or(0);
    let mut room = LabelRoom {
        left: outermost + frame.layout.pick(14, 5),
        ends: ways.iter().flat_map(|way| [way.from_y, way.to_y]).collect(),
        taken: Vec::new(),
    };
    let mut labelled: Vec<(&Message, Look)> = Vec::new();
    for ((message, look, _), way) in arrows.iter().zip(arrow_ways) {
        // Equal messages to several followers share a label.
        let is_shared = labelled
            .iter()
            .any(|(other, other_look)| other_look == look && has_same_label(other, message));
        if labelled.len() < LABELS_MAX && !is_shared && place_label(frame, message, *look, *way, &mut room, items) {
            labelled.push((message, *look));
        }
    }
}

fn has_same_label(one: &Message, other: &Message) -> bool {
    one.api == other.api && one.response == other.response && one.fields == other.fields && one.records == other.records
}

/// Returns the arrows, the most important one first. Of the messages that have ended between two rows, only the last one has one.
fn arrows<'f>(frame: &Frame<'f>) -> Vec<(&'f Message, Look, [Row; 2])> {
    let (footage, scene, framing) = (frame.footage, frame.scene, &frame.framing);
    let is_shown = |flight: &&Flight| {
        let is_wanted = Some(flight.message.api.as_str()) == framing.also && !flight.message.response;
        flight.is_visible || is_wanted
    };
    let newest_look = |flight: &Flight| {
        if flight.has_arrived == Some(true) {
            Look::Arrived
        } else {
            Look::Dropped
        }
    };
    let old = footage
        .ended_in(framing.arrows_from..framing.newest_from)
        .map(|flight| (flight, Look::Old));
    let newest = footage
        .ended_in(framing.newest_from..scene.index)
        .map(|flight| (flight, newest_look(flight)));
    let mut all: Vec<(&Message, Look)> = Vec::new();
    for (flight, look) in old.chain(newest).filter(|(flight, _)| is_shown(flight)) {
        let message = &flight.message;
        let Some([from, to]) = rows_of(frame, message) else {
            continue;
        };
        // An old message that was dropped would look like one that has arrived.
        all.retain(|(other, _)| ![Some([from, to]), Some([to, from])].contains(&rows_of(frame, other)));
        all.extend((look != Look::Old || flight.has_arrived == Some(true)).then_some((message, look)));
    }
    for message in flying(footage, scene).filter(|_| framing.shows_flying) {
        let is_held = scene.is_cut(&message.from, &message.to);
        all.push((message, if is_held { Look::Held } else { Look::Flying }));
    }
    all.sort_by_key(|(message, look)| (*look, Reverse(message.id)));
    let with_rows = |(message, look): (&'f Message, Look)| Some((message, look, rows_of(frame, message)?));
    all.into_iter().filter_map(with_rows).collect()
}

/// Returns the rows of the sender and of the receiver, if these are two.
fn rows_of(frame: &Frame<'_>, message: &Message) -> Option<[Row; 2]> {
    let row = |party: &Party| match party {
        // A consumer can also write.
        Party::Client(_) if message.api == "Produce" => Some(frame.layout.producer),
        _ => frame.layout.row_of(frame.footage, party),
    };
    Some([row(&message.from)?, row(&message.to)?]).filter(|[from, to]| from != to)
}

fn arrow(way: Way, look: Look, shapes: &mut Svg) {
    let tone = look.tone();
    shapes.circle(way.x, way.from_y, 3, tone);
    match look {
        Look::Old => way.stroke(shapes, tone, 1, ""),
        Look::Arrived => way.stroke(shapes, tone, 2, "class='draw' pathLength='100'"),
        Look::Dropped => way.stroke(shapes, tone, 2, ""),
        Look::Flying | Look::Held => {
            way.stroke(shapes, Tone::Soft, 2, "stroke-dasharray='0 5'");
            way.stroke(shapes, tone, 2, "pathLength='100' stroke-dasharray='50 100'");
        }
    }
    let mut end = Svg::default();
    match look {
        Look::Dropped => end
            .circle(way.x, way.to_y, 6, Tone::Page)
            .cross(way.x, way.to_y, 4, tone),
        Look::Flying | Look::Held => end.area(format_args!("M{} {}l9 4v-8z", way.x - 5, way.to_y), Tone::Soft),
        Look::Old | Look::Arrived => end.area(format_args!("M{} {}l11 5v-10z", way.x - 5, way.to_y), tone),
    };
    let class = if look == Look::Arrived { "tip-of-arrow" } else { "" };
    shapes.group(format_args!("class='{class}'"), &end);
}

/// The part of the lane beyond all arrows, and the labels in it.
struct LabelRoom {
    left: i32,
    /// The heights of the horizontal parts of all ways.
    ends: Vec<i32>,
    taken: Vec<Rect>,
}

/// Puts the label of a message beside its arrow, where it covers no other one. Returns false if there is no such place.
fn place_label(
    frame: &Frame<'_>,
    message: &Message,
    look: Look,
    way: Way,
    room: &mut LabelRoom,
    items: &mut Items,
) -> bool {
    let layout = frame.layout;
    let (shapes, size) = label(frame, message, look, layout.width - 1 - room.left);
    let (top, bottom) = way.straight();
    // A line joins the side of the label to the vertical part of its arrow.
    let reach = size.height / 2 - 8;
    let (highest, lowest) = (1 - size.y, layout.strip_top - 14 - size.height / 2);
    let places = ((top - reach).max(highest)..=(bottom + reach).min(lowest)).step_by(LABEL_STEP);
    let rect = |y: i32| Rect::new(room.left, y + size.y, size.width, size.height);
    let free = places.filter(|y| !room.taken.iter().any(|other| other.overlaps(&rect(*y))));
    // At the height of another way, that line would seem to continue it.
    let is_unclear = |y: i32| room.ends.iter().any(|end| (end - y).abs() < 6);
    let Some(y) = free.min_by_key(|y| (is_unclear(*y), (top + bottom - 2 * y).abs())) else {
        return false;
    };
    let (x, placed) = (room.left - size.x, rect(y));
    room.taken.push(placed);
    let (tone, joint_y) = (look.tone(), y.max(top).min(bottom));
    let joint = items.add_early(format_args!("label-joint{}", message.id.0), way.track_x, joint_y);
    joint.line(format_args!("M0 0H{}", room.left - way.track_x), tone, 1, "");
    joint.circle(0, 0, 3, tone);
    let item = items.add_early(format_args!("label{}", message.id.0), x, y);
    match look {
        Look::Old => item.group(format_args!(""), &shapes),
        _ => item.group(
            format_args!("class='fly' style='--dx:{}px;--dy:{}px'", way.x - x, way.from_y - y),
            &shapes,
        ),
    };
    true
}

/// Returns the label of a message around the origin, and its bounds.
fn label(frame: &Frame<'_>, message: &Message, look: Look, width_max: i32) -> (Svg, Rect) {
    let layout = frame.layout;
    let padding = layout.pick(14, 6);
    let room = width_max - padding;
    let (fill, border, ink, soft) = match look {
        Look::Arrived => (Tone::Card, Tone::Ink, Tone::Ink, Tone::Soft),
        Look::Dropped => (Tone::Card, Tone::Bad, Tone::Bad, Tone::Soft),
        Look::Flying => (Tone::Ink, Tone::Ink, Tone::Page, Tone::Page),
        Look::Held => (Tone::BadSoft, Tone::Bad, Tone::Bad, Tone::Ink),
        Look::Old => (Tone::Card, Tone::Edge, Tone::Soft, Tone::Soft),
    };
    let name_font = Font::new(layout.pick(14, 11), ink).bold().centred();
    let field_font = Font::new(layout.pick(13, 11), soft).centred();
    let names = name_font.wrapped(&message_name(message), room, 4);
    let fields = field_font.wrapped(&message_fields(message), room, 4);
    let lines: Vec<(&String, Font)> = (names.iter().map(|line| (line, name_font)))
        .chain(fields.iter().map(|line| (line, field_font)))
        .collect();
    let line_height = name_font.size + 2;
    let chip_width = layout.pick(44, 32);
    let records = &message.records[..message.records.len().min((room / (chip_width + 3)) as usize)];
    let chips_width = records.len() as i32 * (chip_width + 3);
    let width = lines
        .iter()
        .map(|(line, font)| font.width(line))
        .fold(chips_width, i32::max)
        + padding;
    let bounds = Rect::centred(
        width,
        lines.len() as i32 * line_height + 10 + if records.is_empty() { 0 } else { 17 },
    );
    let mut shapes = Svg::default();
    shapes.framed(
        bounds,
        8,
        fill,
        border,
        if look == Look::Held {
            "stroke-dasharray='4 3'"
        } else {
            ""
        },
    );
    for (at, (line, font)) in (1..).zip(&lines) {
        shapes.text(0, bounds.y + 2 + at * line_height, line, *font);
    }
    for (at, (name, epoch)) in (0..).zip(records) {
        let (x, y) = (
            at * (chip_width + 3) - chips_width / 2 + 1,
            bounds.y + bounds.height - 20,
        );
        let hue = epoch.map(|epoch| frame.footage.hue(epoch));
        let font = Font::new(11, hue.map_or(Tone::Card, Tone::OnEpoch)).bold().centred();
        shapes.rect(Rect::new(x, y, chip_width, 15), 4, hue.map_or(Tone::Soft, Tone::Epoch));
        shapes.text(x + chip_width / 2, y + 11, font.fitted(name, chip_width - 2), font);
    }
    (shapes, bounds)
}

/// Returns the rows of each cut link, and whether it is cut in both directions.
pub fn cuts(footage: &Footage, scene: &Scene, layout: &Layout) -> Vec<([Row; 2], bool)> {
    let row = |party| layout.row_of(footage, party);
    let mut cuts: Vec<([Row; 2], bool)> = Vec::new();
    for (from, others) in &scene.cuts {
        for (from, to) in others.iter().filter_map(|to| row(from).zip(row(to))) {
            if let Some((_, is_mutual)) = cuts.iter_mut().find(|(rows, _)| *rows == [to, from]) {
                *is_mutual = true;
            } else if from != to && cuts.iter().all(|(rows, _)| *rows != [from, to]) {
                cuts.push(([from, to], false));
            }
        }
    }
    cuts
}

/// Draws a cut link as a dashed way, with a mark at each end at which nothing arrives.
fn cut(way: Way, is_mutual: bool, shapes: &mut Svg) {
    way.stroke(shapes, Tone::Bad, 1, "stroke-dasharray='4 4'");
    for y in [way.to_y].into_iter().chain(is_mutual.then_some(way.from_y)) {
        shapes.circle(way.x, y, 7, Tone::Bad).cross(way.x, y, 3, Tone::Card);
    }
}
