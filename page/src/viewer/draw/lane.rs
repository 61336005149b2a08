//! Draws the messages and the cut links, in one lane beside the rows.

use std::cmp::Reverse;

use sim_stream::{Message, Party};

use super::frame::Frame;
use super::shapes::{Font, Items, Rect, Svg, Tone};
use crate::viewer::captions::{message_fields, message_name};
use crate::viewer::footage::{Flight, Footage};
use crate::viewer::scene::Scene;

/// Number of messages with a label, and of those in flight with an arrow.
const LABELS_MAX: usize = 3;
const FLYING_MAX: usize = 6;
/// The places on its way at which a label may rest, in percent.
const RESTS: [i32; 7] = [50, 60, 40, 70, 30, 80, 20];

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

/// The way from one row to another: a cubic curve that leaves and arrives horizontally.
#[derive(Clone, Copy)]
struct Way {
    x: i32,
    from_y: i32,
    to_y: i32,
    bulge: i32,
}

impl Way {
    fn between(frame: &Frame<'_>, from: &Party, to: &Party) -> Option<Self> {
        let layout = frame.layout;
        let ((start, from_row), (end, to_row)) = layout
            .row_of(frame.footage, from)
            .zip(layout.row_of(frame.footage, to))?;
        let distance = start.abs_diff(end) as i32;
        // Ways down start and end a little lower than ways up, so that a response does not cover its request.
        let shift = if end > start { 7 } else { -7 };
        let percent = layout.pick(10 + 36 * distance, 46 + 24 * distance).min(112) + shift;
        Some(Self {
            x: layout.lane_x + 3,
            from_y: from_row.middle() + shift,
            to_y: to_row.middle() + shift,
            bulge: (layout.width - layout.lane_x) * percent / 100,
        })
    }

    /// Returns the point at this percentage of the way.
    fn point(self, percent: i32) -> (i32, i32) {
        let rest = 100 - percent;
        let eased = percent * percent * (3 * rest + percent) / 10_000;
        let x = self.x + 3 * percent * rest * self.bulge / 10_000;
        (x, self.from_y + (self.to_y - self.from_y) * eased / 100)
    }

    fn stroke(self, shapes: &mut Svg, tone: Tone, width: i32, extra: &'static str) {
        let Self { x, from_y, to_y, bulge } = self;
        let far = x + bulge;
        shapes.line(
            format_args!("M{x} {from_y}C{far} {from_y} {far} {to_y} {x} {to_y}"),
            tone,
            width,
            extra,
        );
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
    let mut taken = cuts(frame, items);
    let arrows = arrows(frame);
    for (message, look, way) in arrows.iter().rev() {
        arrow(
            *way,
            *look,
            items.add_early(format_args!("arrow{}", message.id.0), 0, 0),
        );
    }
    let mut labelled: Vec<(&Message, Look)> = Vec::new();
    for (message, look, way) in &arrows {
        // Equal messages to several followers share a label.
        let content = |message: &Message| {
            (
                message.api.clone(),
                message.response,
                message.fields.clone(),
                message.records.clone(),
            )
        };
        let is_shared = labelled
            .iter()
            .any(|(other, other_look)| other_look == look && content(other) == content(message));
        if labelled.len() < LABELS_MAX && !is_shared && place_label(frame, message, *look, *way, &mut taken, items) {
            labelled.push((message, *look));
        }
    }
}

/// Returns the arrows, the most important one first. Of the messages that have ended between two rows, only the last one has one.
fn arrows<'f>(frame: &Frame<'f>) -> Vec<(&'f Message, Look, Way)> {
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
        let row = |party| frame.layout.row_of(footage, party).map(|(at, _)| at);
        let ends = |message: &'f Message| [row(&message.from), row(&message.to)];
        let [from, to] = ends(message);
        // An old message that was dropped would look like one that has arrived.
        all.retain(|(other, _)| ![[from, to], [to, from]].contains(&ends(other)));
        all.extend((look != Look::Old || flight.has_arrived == Some(true)).then_some((message, look)));
    }
    for message in flying(footage, scene).filter(|_| framing.shows_flying) {
        let is_held = scene.is_cut(&message.from, &message.to);
        all.push((message, if is_held { Look::Held } else { Look::Flying }));
    }
    all.sort_by_key(|(message, look)| (*look, Reverse(message.id)));
    let with_way =
        |(message, look): (&'f Message, Look)| Some((message, look, Way::between(frame, &message.from, &message.to)?));
    all.into_iter().filter_map(with_way).collect()
}

fn arrow(way: Way, look: Look, shapes: &mut Svg) {
    let tone = match look {
        Look::Old => Tone::Edge,
        Look::Dropped => Tone::Bad,
        Look::Arrived | Look::Flying | Look::Held => Tone::Ink,
    };
    shapes.circle(way.x, way.from_y, 3, tone);
    match look {
        Look::Old => way.stroke(shapes, tone, 1, ""),
        Look::Arrived => way.stroke(shapes, tone, 2, "class='draw' pathLength='100'"),
        Look::Dropped => way.stroke(shapes, tone, 2, "pathLength='100' stroke-dasharray='84 100'"),
        Look::Flying | Look::Held => {
            way.stroke(shapes, Tone::Soft, 2, "stroke-dasharray='0 5'");
            way.stroke(shapes, tone, 2, "pathLength='100' stroke-dasharray='50 100'");
        }
    }
    let mut end = Svg::default();
    match look {
        Look::Dropped => {
            let (x, y) = way.point(88);
            end.cross(x, y, 5, tone)
        }
        Look::Flying | Look::Held => end.area(format_args!("M{} {}l9 4v-8z", way.x - 2, way.to_y), Tone::Soft),
        Look::Old | Look::Arrived => end.area(format_args!("M{} {}l11 5v-10z", way.x - 2, way.to_y), tone),
    };
    let class = if look == Look::Arrived { "tip-of-arrow" } else { "" };
    shapes.group(format_args!("class='{class}'"), &end);
}

/// Puts the label of a message on its way, where it covers no other one. Returns false if there is no such place.
fn place_label(
    frame: &Frame<'_>,
    message: &Message,
    look: Look,
    way: Way,
    taken: &mut Vec<Rect>,
    items: &mut Items,
) -> bool {
    let layout = frame.layout;
    let (shapes, size) = label(frame, message, look);
    let places = RESTS.into_iter().map(|percent| {
        let (x, y) = way.point(percent);
        let x = x
            .max(layout.lane_x + 12 + size.width / 2)
            .min(layout.width - size.width / 2 - 1);
        (x, y.max(size.height / 2 + 1))
    });
    let rect = |(x, y): (i32, i32)| Rect::new(x + size.x, y + size.y, size.width, size.height);
    let mut free = places.filter(|place| !taken.iter().any(|other| other.overlaps(&rect(*place))));
    let Some((x, y)) = free.next() else { return false };
    taken.push(rect((x, y)));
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
fn label(frame: &Frame<'_>, message: &Message, look: Look) -> (Svg, Rect) {
    let layout = frame.layout;
    let room = layout.pick(220, 84);
    let (fill, border, ink, soft) = match look {
        Look::Arrived => (Tone::Card, Tone::Ink, Tone::Ink, Tone::Soft),
        Look::Dropped => (Tone::Card, Tone::Bad, Tone::Bad, Tone::Soft),
        Look::Flying => (Tone::Ink, Tone::Ink, Tone::Page, Tone::Page),
        Look::Held => (Tone::BadSoft, Tone::Bad, Tone::Bad, Tone::Ink),
        Look::Old => (Tone::Card, Tone::Edge, Tone::Soft, Tone::Soft),
    };
    let name_font = Font::new(layout.pick(14, 11), ink).bold().centred();
    let field_font = Font::new(layout.pick(13, 11), soft).centred();
    let names = name_font.wrapped(&message_name(message), room, 3);
    let fields = field_font.wrapped(&message_fields(message), room, 3);
    let lines: Vec<(&String, Font)> = (names.iter().map(|line| (line, name_font)))
        .chain(fields.iter().map(|line| (line, field_font)))
        .collect();
    let line_height = name_font.size + 2;
    let records = &message.records[..message.records.len().min(layout.pick(3, 2))];
    let chip_width = layout.pick(44, 32);
    let chips_width = records.len() as i32 * (chip_width + 3);
    let width = lines
        .iter()
        .map(|(line, font)| font.width(line))
        .fold(chips_width, i32::max)
        + layout.pick(16, 8);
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

/// Draws each cut link as a broken way. Returns the places of the breaks, which no label may cover.
fn cuts(frame: &Frame<'_>, items: &mut Items) -> Vec<Rect> {
    let mut breaks = Vec::new();
    for (from, to) in frame
        .scene
        .cuts
        .iter()
        .flat_map(|(from, others)| others.iter().map(move |to| (from, to)))
    {
        let is_second_direction = from > to && frame.scene.is_cut(to, from);
        let Some(way) = Way::between(frame, from, to).filter(|_| !is_second_direction && from != to) else {
            continue;
        };
        let way = Way {
            bulge: 14 + way.bulge / 8,
            ..way
        };
        // In the middle, the break would lie beside a row that the link only passes.
        let (x, y) = way.point(80);
        let shapes = items.add(format_args!("cut{}", breaks.len()), 0, 0);
        way.stroke(shapes, Tone::Bad, 1, "stroke-dasharray='4 4'");
        shapes.circle(x, y, 8, Tone::Bad).cross(x, y, 3, Tone::Card);
        breaks.push(Rect::new(x - 8, y - 8, 16, 16));
    }
    // On a phone, a label needs the whole lane.
    frame.layout.pick(breaks, Vec::new())
}
