//! Selects the moments at which a learner can stop, and takes a picture of each run at each of them.

use std::ops::Range;

use scenarios::lab::Words;
use serde::Serialize;
use sim_explain::stream::Fact;

use super::captions::Mood;
use super::draw::{Axis, Framing, Layout, Size};
use super::film::{Camera, Film, TitledRun};
use super::scene::Position;

/// Number of moments of one response. A page asks again for earlier or later ones.
pub(crate) const BEATS_MAX: usize = 120;
/// Number of these that precede the wanted time.
const EARLIER_MAX: usize = 24;
/// While a timer runs down, there is a picture at least this often, in microseconds.
const TICK_US: u64 = 1_000_000;
/// Number of such pictures between two steps.
const TICKS_MAX: u64 = 20;

/// What the last picture of a run says.
#[derive(Clone, Debug, Default)]
pub(crate) struct Conclusion {
    /// The record whose fate the picture explains.
    pub(crate) followed: Option<String>,
    /// The verdict, if that of the scene is not the answer.
    pub(crate) verdict: Option<(Mood, Words)>,
}

/// One moment.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Beat {
    /// The picture of each run, as its place in the reel.
    pub(crate) shots: Vec<usize>,
    /// The run in which something has happened. `None` if only time has passed.
    pub(crate) run: Option<usize>,
}

/// Some moments of runs that stand side by side.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Excerpt {
    pub(crate) film: Film,
    pub(crate) beats: Vec<Beat>,
    /// Whether a run has further moments before or after these.
    pub(crate) has_earlier: bool,
    pub(crate) has_later: bool,
}

/// A step after which a learner stops. Stops of all runs are ordered by their positions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Stop {
    position: Position,
    /// The number of steps of its run up to it.
    index: usize,
    run: usize,
}

fn stops(runs: &[TitledRun], ranges: &[Range<usize>]) -> Vec<Stop> {
    let mut stops = Vec::new();
    for (run, (TitledRun { footage, .. }, range)) in runs.iter().zip(ranges).enumerate() {
        let indexes = range.clone().filter(|at| footage.is_stop(*at)).map(|at| at + 1);
        stops.extend(indexes.map(|index| Stop {
            position: footage.position(index),
            index,
            run,
        }));
    }
    stops.sort_unstable();
    stops
}

/// Returns the moments around a position. With `None`, these are the last ones.
pub(crate) fn around(runs: &[TitledRun], position: Option<Position>, size: Size) -> Excerpt {
    concluded(runs, &[], position, size)
}

/// Like [`around`], but the last moment of all has the conclusion of each run.
pub(crate) fn concluded(
    runs: &[TitledRun],
    conclusions: &[Conclusion],
    position: Option<Position>,
    size: Size,
) -> Excerpt {
    let whole: Vec<Range<usize>> = runs.iter().map(|run| 0..run.footage.steps().len()).collect();
    let all = stops(runs, &whole);
    let first = match position {
        Some(position) => all
            .partition_point(|stop| stop.position <= position)
            .saturating_sub(EARLIER_MAX),
        None => all.len().saturating_sub(EARLIER_MAX),
    };
    let end = all.len().min(first + BEATS_MAX);
    // Each run begins and ends where the stops beyond this excerpt leave it.
    let index_before = |stops: &[Stop], run| stops.iter().rfind(|stop| stop.run == run).map_or(0, |stop| stop.index);
    let range = |run: usize| {
        if end == all.len() {
            index_before(&all[..first], run)..whole[run].end
        } else {
            index_before(&all[..first], run)..index_before(&all[..end], run)
        }
    };
    let ranges: Vec<Range<usize>> = (0..runs.len()).map(range).collect();
    let conclusions = if end == all.len() { conclusions } else { &[] };
    Excerpt {
        has_earlier: first > 0,
        has_later: end < all.len(),
        ..excerpt(runs, &ranges, &all[first..end], conclusions, size)
    }
}

/// Returns the moments of a range of steps of each run. Of too many, only the beginning and the last ones have pictures.
pub(crate) fn between(runs: &[TitledRun], ranges: &[Range<usize>], size: Size) -> Excerpt {
    let all = stops(runs, ranges);
    excerpt(runs, ranges, &all[all.len().saturating_sub(BEATS_MAX)..], &[], size)
}

/// Returns the axis of these ranges. It has some of the time before them, for the bands that lead there.
pub(crate) fn axis(runs: &[TitledRun], ranges: &[Range<usize>]) -> Axis {
    let pairs = || runs.iter().map(|run| &run.footage).zip(ranges);
    let begin = pairs().map(|(footage, _)| footage.position(0)).min().unwrap_or(0);
    let from = pairs()
        .map(|(footage, range)| footage.position(range.start))
        .min()
        .unwrap_or(0);
    let to = pairs()
        .map(|(footage, range)| footage.position(range.end))
        .max()
        .unwrap_or(0);
    let has_clock = runs.iter().any(|run| run.footage.has_clock());
    let before = if has_clock { (to - from).max(10 * TICK_US) } else { from };
    Axis {
        range: from.saturating_sub(before).max(begin)..=to.max(from + 1),
        origin: 0,
    }
}

/// Begins a reel for each run.
pub(crate) fn cameras<'r>(
    film: &mut Film,
    runs: &'r [TitledRun],
    axis: &Axis,
    size: Size,
    has_bars: bool,
) -> Vec<Camera<'r>> {
    // Runs that stand side by side have the same columns.
    let end_max = runs.iter().map(|run| run.footage.end_max.0).max().unwrap_or(0);
    let camera = |run: &'r TitledRun| {
        let layout = Layout::new(size, &run.footage, has_bars, end_max);
        film.begin_reel(run, layout, axis)
    };
    runs.iter().map(camera).collect()
}

/// Takes a picture after the next step, with the arrow of the message that has arrived, and with those in flight.
pub(crate) fn shoot_step(camera: &mut Camera<'_>, film: &mut Film, index: usize) -> usize {
    camera.advance(index);
    let newest_from = index.saturating_sub(1);
    let lost = first_lost(&camera.footage.steps()[newest_from..index]);
    let previous = (0..newest_from)
        .rev()
        .take(BEATS_MAX)
        .find(|at| camera.footage.is_eventful(*at));
    let framing = Framing {
        arrows_from: previous.unwrap_or(newest_from),
        newest_from,
        shows_flying: true,
        followed: lost,
        shows_causes: lost.is_some(),
        ..Framing::still(&camera.scene)
    };
    camera.shoot(film, framing)
}

/// Takes the still picture with which a run ends.
fn shoot_conclusion(camera: &mut Camera<'_>, film: &mut Film, conclusion: &Conclusion) -> usize {
    camera.advance(camera.footage.steps().len());
    let framing = Framing {
        followed: conclusion.followed.as_deref(),
        shows_causes: conclusion.followed.is_some(),
        ..Framing::still(&camera.scene)
    };
    let place = camera.shoot(film, framing);
    if let Some((mood, Words { en, ko })) = conclusion.verdict.clone() {
        let shot = &mut film.reels[camera.reel()].shots[place];
        (shot.mood, shot.verdict) = (mood, film.texts.values.len());
        film.texts.values.push((en, ko));
    }
    place
}

/// Takes a picture of a scene at a later time.
fn shoot_waiting(camera: &Camera<'_>, film: &mut Film, now: Position) -> usize {
    let framing = Framing {
        now: now.max(camera.scene.position),
        shows_flying: true,
        ..Framing::still(&camera.scene)
    };
    camera.shoot(film, framing)
}

fn excerpt(
    runs: &[TitledRun],
    ranges: &[Range<usize>],
    stops: &[Stop],
    conclusions: &[Conclusion],
    size: Size,
) -> Excerpt {
    let mut film = Film::default();
    let mut cameras = cameras(&mut film, runs, &axis(runs, ranges), size, true);
    let mut shots = Vec::new();
    for (camera, range) in cameras.iter_mut().zip(ranges) {
        camera.advance(range.start);
        shots.push(camera.shoot(&mut film, Framing::still(&camera.scene)));
    }
    let mut beats = vec![Beat {
        shots: shots.clone(),
        run: None,
    }];
    let has_clock = runs.iter().all(|run| run.footage.has_clock());
    let ends = runs
        .iter()
        .zip(ranges)
        .map(|(run, range)| run.footage.position(range.end));
    let ends: Vec<Position> = ends.collect();
    let mut now = cameras.iter().map(|camera| camera.scene.position).min().unwrap_or(0);
    for stop in stops.iter().map(Some).chain([None]) {
        let next = stop.map_or_else(|| ends.iter().copied().max().unwrap_or(now), |stop| stop.position);
        let is_waiting = has_clock && cameras.iter().any(is_timer_running);
        let interval = TICK_US.max(next.saturating_sub(now) / TICKS_MAX);
        let ticks = (1..)
            .map(|count| now + count * interval)
            .take_while(|tick| is_waiting && *tick < next);
        for tick in ticks.chain((stop.is_none() && next > now && has_clock).then_some(next)) {
            for (run, camera) in cameras.iter_mut().enumerate() {
                camera.advance(camera.footage.index_at(tick).clamp(camera.scene.index, ranges[run].end));
                shots[run] = shoot_waiting(camera, &mut film, tick.min(ends[run]));
            }
            let shots = shots.clone();
            beats.push(Beat { shots, run: None });
        }
        let Some(stop) = stop else { break };
        shots[stop.run] = shoot_step(&mut cameras[stop.run], &mut film, stop.index);
        // Without a clock, the same step of two runs is one moment.
        if !has_clock && stop.position == now && beats.len() > 1 {
            beats.pop();
        }
        now = stop.position;
        let (shots, run) = (shots.clone(), Some(stop.run));
        beats.push(Beat { shots, run });
    }
    if !conclusions.is_empty() {
        let ends = cameras.iter_mut().zip(conclusions);
        let shots = ends.map(|(camera, conclusion)| shoot_conclusion(camera, &mut film, conclusion));
        let shots = shots.collect();
        beats.push(Beat { shots, run: None });
    }
    Excerpt {
        film,
        beats,
        has_earlier: false,
        has_later: false,
    }
}

/// Returns true if the picture of a scene changes while nothing happens: a ring runs down, or an outage grows.
fn is_timer_running(camera: &Camera<'_>) -> bool {
    let scene = &camera.scene;
    let is_silent = |timer: &sim_explain::stream::Timer| {
        scene.is_silent(timer.subject, &timer.owner) && timer.deadline_us > scene.position
    };
    scene.writes != sim_explain::stream::availability::Writes::Ok || scene.timers.values().any(is_silent)
}

/// Returns the first acknowledged record that is lost in these steps.
pub(crate) fn first_lost(steps: &[sim_explain::stream::Step]) -> Option<&str> {
    steps.iter().flat_map(|step| &step.facts).find_map(|fact| match fact {
        Fact::Lost { record, .. } => Some(record.as_str()),
        _ => None,
    })
}
