//! Routes arrows and cut links beside the rows. Each one has its own point on both rows, and its own vertical track.

use super::layout::{Layout, Row};
use super::shapes::{Svg, Tone};

/// The distance between two ends on a row, if the row has room for it.
const END_DISTANCE: i32 = 16;

/// The way from one row to another. It leaves and arrives horizontally.
#[derive(Clone, Copy)]
pub struct Way {
    /// The edge of the rows.
    pub x: i32,
    pub from_y: i32,
    pub to_y: i32,
    /// The place of its vertical part.
    pub track_x: i32,
    radius: i32,
}

impl Way {
    /// Returns the top and the bottom of its vertical part.
    pub fn straight(self) -> (i32, i32) {
        (
            self.from_y.min(self.to_y) + self.radius,
            self.from_y.max(self.to_y) - self.radius,
        )
    }

    pub fn stroke(self, shapes: &mut Svg, tone: Tone, width: i32, extra: &'static str) {
        let Self {
            x,
            from_y,
            to_y,
            track_x,
            radius,
        } = self;
        let turn = if to_y > from_y { radius } else { -radius };
        let (corner_x, first_y, last_y) = (track_x - radius, from_y + turn, to_y - turn);
        shapes.line(
            format_args!("M{x} {from_y}H{corner_x}Q{track_x} {from_y} {track_x} {first_y}V{last_y}Q{track_x} {to_y} {corner_x} {to_y}H{x}"),
            tone,
            width,
            extra,
        );
    }
}

/// Returns the way between each pair of different rows.
pub fn route(layout: &Layout, pairs: &[[Row; 2]]) -> Vec<Way> {
    let tracks = tracks(pairs);
    let first = layout.pick(36, 13);
    let outermost = tracks.iter().copied().max().unwrap_or(0);
    let distance = ((layout.tracks_end - first) / outermost.max(1)).min(layout.pick(20, 6));
    let way = |at: usize| {
        let (from_y, to_y) = (end_y(pairs, &tracks, at, 0), end_y(pairs, &tracks, at, 1));
        Way {
            x: layout.lane_x - 1,
            from_y,
            to_y,
            track_x: layout.lane_x + first + tracks[at] * distance,
            radius: layout.pick(22, 6).min((from_y - to_y).abs() / 2),
        }
    };
    (0..pairs.len()).map(way).collect()
}

/// Returns the track of each pair, from 0. Short ways are near the rows, and ways that touch the same row have different tracks.
fn tracks(pairs: &[[Row; 2]]) -> Vec<i32> {
    let span = |at: usize| {
        let [from, to] = pairs[at];
        (from.top.min(to.top), from.top.max(to.top))
    };
    let mut order: Vec<usize> = (0..pairs.len()).collect();
    order.sort_by_key(|at| span(*at).1 - span(*at).0);
    let mut tracks = vec![0; pairs.len()];
    for (count, at) in order.iter().enumerate() {
        let (top, bottom) = span(*at);
        let passed = order[..count]
            .iter()
            .filter(|other| span(**other).0 <= bottom && top <= span(**other).1);
        let taken: Vec<i32> = passed.map(|other| tracks[*other]).collect();
        while taken.contains(&tracks[*at]) {
            tracks[*at] += 1;
        }
    }
    tracks
}

/// Returns the height at which one side of a pair meets its row. The order keeps the ways of a row from crossing there.
fn end_y(pairs: &[[Row; 2]], tracks: &[i32], at: usize, side: usize) -> i32 {
    let row = pairs[at][side];
    let rank = |at: usize, side: usize| {
        if pairs[at][1 - side].top < row.top {
            (0, tracks[at])
        } else {
            (1, -tracks[at])
        }
    };
    let all = (0..pairs.len()).flat_map(|other| [(other, 0), (other, 1)]);
    let ends: Vec<(usize, usize)> = all.filter(|(other, side)| pairs[*other][*side] == row).collect();
    let above = ends
        .iter()
        .filter(|(other, own)| rank(*other, *own) < rank(at, side))
        .count() as i32;
    let gaps = ends.len() as i32 - 1;
    let distance = ((row.height - 10) / gaps.max(1)).min(END_DISTANCE);
    row.middle() - gaps * distance / 2 + above * distance
}
