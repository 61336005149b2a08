//! Takes the picture of some runs at one time, for a page whose clock runs.

use super::browse::{Beat, Excerpt, cameras};
use super::draw::{Axis, Framing, Size};
use super::film::{Film, TitledRun};
use super::scene::Position;

/// The resolution of the page's clock, which rounds down.
const CLOCK_US: u64 = 100_000;

/// Returns an excerpt with one moment and no messages. Its strip of time ends at `end`.
/// With `explains`, the causes of the last lost record stand beside the rows.
pub(crate) fn at(runs: &[TitledRun], position: Position, end: Position, size: Size, explains: bool) -> Excerpt {
    let axis = Axis {
        range: 0..=end.max(position).max(1),
        origin: 0,
    };
    let mut film = Film::default();
    let mut shots = Vec::new();
    for mut camera in cameras(&mut film, runs, &axis, size, true) {
        camera.advance(camera.footage.index_at(position));
        let lost = if explains { camera.scene.lost().last() } else { None };
        let framing = Framing {
            now: position - position % CLOCK_US,
            followed: lost.map(|lost| lost.record.as_str()),
            shows_causes: lost.is_some(),
            ..Framing::still(&camera.scene)
        };
        let shot = camera.shoot(&mut film, framing);
        // The next message must follow the exact time, and not that of the clock.
        film.reels[camera.reel()].shots[shot].position = position;
        shots.push(shot);
    }
    Excerpt {
        film,
        beats: vec![Beat { shots, run: None }],
        has_earlier: true,
        has_later: true,
    }
}
