//! Takes the pictures of a trace and of its branches.

use std::ops::Range;

use super::input::TraceInput;
use crate::viewer::browse::{axis, cameras, shoot_step};
use crate::viewer::draw::{Framing, Size};
use crate::viewer::film::TitledRun;
use crate::viewer::footage::{Footage, trace_footage, trace_partition};
use crate::viewer::{Film, animation};
use crate::words::{release, verbatim};

/// Number of pictures of a trace. Of a longer one, the last steps have pictures.
pub const SHOTS_MAX: usize = 300;
/// Number of pictures of an animation.
const ANIMATED_MAX: usize = 60;

/// Adds a reel with a picture for each step among these actions that shows anything. Returns its place in the film.
pub fn add_reel(film: &mut Film, title: &str, footage: Footage, actions: Range<usize>, size: Size) -> usize {
    let steps = footage.index_after_action(actions.start)..footage.index_after_action(actions.end);
    let stops: Vec<usize> = steps.clone().filter(|at| footage.is_stop(*at)).collect();
    let skipped = stops.len().saturating_sub(SHOTS_MAX);
    let first = if skipped > 0 { stops[skipped] } else { steps.start };
    shoot(film, title, footage, first..steps.end, &stops[skipped..], size)
}

fn shoot(film: &mut Film, title: &str, footage: Footage, steps: Range<usize>, stops: &[usize], size: Size) -> usize {
    let runs = [TitledRun {
        title: verbatim(title),
        subtitle: verbatim(""),
        footage,
    }];
    let axis = axis(&runs, std::slice::from_ref(&steps));
    let camera = &mut cameras(film, &runs, &axis, size, true)[0];
    camera.advance(steps.start);
    camera.shoot(film, Framing::still(&camera.scene));
    for at in stops {
        shoot_step(camera, film, at + 1);
    }
    camera.reel()
}

/// Returns a trace as an SVG file that plays it. `language` is `en` or `ko`.
pub fn animated_svg(
    input: &TraceInput<'_, '_>,
    explanation: Option<&sim_explain::causality::Explanation>,
    language: &'static str,
) -> String {
    let partition = trace_partition(input.setup, input.replayed, explanation);
    let footage = trace_footage(input.setup, input.replayed, partition.as_deref(), explanation);
    let end = footage.steps().len();
    let events: Vec<usize> = (0..end).filter(|at| footage.is_eventful(*at)).collect();
    let events = &events[events.len().saturating_sub(ANIMATED_MAX)..];
    let title = format!("{} · {}", input.name, release(&input.file.header.preset));
    let mut film = Film::default();
    shoot(
        &mut film,
        &title,
        footage,
        events.first().copied().unwrap_or(0)..end,
        events,
        Size::Wide,
    );
    animation::svg(&film, language)
}
