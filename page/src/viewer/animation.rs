//! Writes pictures as one SVG file that plays them in a loop. It has no script, so it also plays as an image.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::ops::Range;

use scenarios::lab::Words;

use super::captions::Mood;
use super::draw::{Font, Svg, Tone};
use super::film::{Film, Reel, Shot};
use crate::html::escaped;

const STYLE: &str = include_str!("../../assets/viewer/picture.css");
/// The part of a picture's time in which messages fly, in milliseconds.
const FLIGHT_MS: usize = 700;
/// The room for the headings and the caption.
const HEAD_HEIGHT: i32 = 78;
const MARGIN: i32 = 12;
/// The room between two runs, and the width at which a file with two runs is shown.
const GAP: i32 = 28;
const PAIR_WIDTH: i32 = 900;

/// The times of a loop, in milliseconds.
#[derive(Clone, Copy)]
struct Pace {
    shot_ms: usize,
    last_shot_ms: usize,
    /// Whether the file opens on its last picture, so that a reader sees the result at once.
    opens_on_last: bool,
}

const TRACE_PACE: Pace = Pace {
    shot_ms: 2_000,
    last_shot_ms: 8_000,
    opens_on_last: false,
};
const LESSON_PACE: Pace = Pace {
    shot_ms: 1_600,
    last_shot_ms: 4_400,
    opens_on_last: true,
};

/// The pictures in which something is visible, and whether it appears with the messages.
type Stay = (usize, usize, bool);

/// Returns the file of the first reel.
pub fn svg(film: &Film, language: &'static str) -> String {
    let reel = &film.reels[0];
    let pick = |(en, ko): &(String, String)| if language == "ko" { ko.clone() } else { en.clone() };
    let mut animation = Animation::new(reel.shots.len(), TRACE_PACE);
    animation.add_items(film, &reel.shots.iter().collect::<Vec<_>>(), 0);
    for (at, shot) in reel.shots.iter().enumerate() {
        let caption = pick(&film.texts.values[shot.caption]);
        animation.add(at..at + 1, true, "", &caption_markup(reel, &caption));
        let verdict = pick(&film.texts.values[shot.verdict]);
        animation.add(
            at..at + 1,
            false,
            "",
            &verdict_markup(reel.width - 4, 20, shot.mood, &verdict),
        );
    }
    let title = pick(&(reel.title.en.clone(), reel.title.ko.clone()));
    let mut heading = Svg::default();
    let font = Font::new(19, Tone::Ink).bold();
    heading.text(7, 20, font.fitted(&title, reel.width - 200), font);
    animation.file(&title, language, heading, (reel.width, reel.height), None)
}

/// Returns the file of all reels beside each other, in English. A slide is a headline, and the place of a picture in each reel.
pub fn side_by_side(film: &Film, title: &str, subtitles: &[Words], slides: &[(&str, &[usize])]) -> String {
    let mut animation = Animation::new(slides.len(), LESSON_PACE);
    let (mut headings, mut left) = (Svg::default(), 0);
    for (run, reel) in film.reels.iter().enumerate() {
        let shots: Vec<&Shot> = slides.iter().map(|(_, shots)| &reel.shots[shots[run]]).collect();
        animation.add_items(film, &shots, left);
        for (at, shot) in shots.iter().enumerate() {
            let verdict = &film.texts.values[shot.verdict].0;
            let markup = verdict_markup(left + reel.width - 4, 52, shot.mood, verdict);
            animation.add(at..at + 1, false, "", &markup);
        }
        headings.text(left + 7, 52, &reel.title.en, Font::new(17, Tone::Ink).bold());
        headings.text(left + 7, 69, &subtitles[run].en, Font::new(13, Tone::Soft));
        left += reel.width + GAP;
    }
    for (at, (headline, _)) in slides.iter().enumerate() {
        let (mut shapes, number, count) = (Svg::default(), at + 1, slides.len());
        shapes.text(7, 18, headline, Font::new(21, Tone::Ink).bold());
        let font = Font::new(13, Tone::Soft).ending();
        shapes.text(left - GAP - 4, 18, format_args!("{number} of {count}"), font);
        animation.add(at..at + 1, true, "", &shapes.into_markup());
    }
    let height = film.reels.iter().map(|reel| reel.height).max().unwrap_or(0);
    animation.file(title, "en", headings, (left - GAP, height), Some(PAIR_WIDTH))
}

/// The parts of a file, each with the pictures in which it is visible. A reader who prefers reduced motion sees the last picture.
struct Animation {
    count: usize,
    pace: Pace,
    stays: BTreeSet<Stay>,
    body: String,
}

impl Animation {
    fn new(count: usize, pace: Pace) -> Self {
        Self {
            count,
            pace,
            stays: BTreeSet::new(),
            body: String::new(),
        }
    }

    fn add(&mut self, shots: Range<usize>, is_early: bool, style: &str, markup: &str) {
        let hidden = if shots.end == self.count { "" } else { "opacity:0;" };
        let name = stay_name((shots.start, shots.end, is_early));
        let flight = format!("--draw:draw{0};--fly:fly{0};", shots.start);
        let flight = if markup.contains("class='draw'") || markup.contains("class='fly'") {
            &flight
        } else {
            ""
        };
        self.stays.insert((shots.start, shots.end, is_early));
        let _ = writeln!(
            self.body,
            "<g class='stay' style='{hidden}{flight}animation-name:{name};{style}'>{markup}</g>"
        );
    }

    /// Adds the pictures of one run, with their left edge at `left`.
    fn add_items(&mut self, film: &Film, shots: &[&Shot], left: i32) {
        for (item, shots) in lifetimes(shots) {
            let (_, markup, x, y, share, is_early) = &film.items.values[item];
            let style = format!(
                "transform:translate({}px,{}px);--share:{share}",
                x + left,
                y + HEAD_HEIGHT
            );
            self.add(shots, *is_early, &style, &film.markup.values[*markup]);
        }
    }

    /// Returns the file. `size` is that of the pictures, and `shown_width` scales the whole.
    fn file(self, title: &str, language: &str, headings: Svg, size: (i32, i32), shown_width: Option<i32>) -> String {
        let (width, height) = (size.0 + 2 * MARGIN, size.1 + HEAD_HEIGHT + 2 * MARGIN);
        let shown_width = shown_width.unwrap_or(width);
        let shown_height = height * shown_width / width;
        format!(
            "<svg xmlns='http://www.w3.org/2000/svg' class='picture' lang='{language}' role='img' \
             viewBox='-{MARGIN} -{MARGIN} {width} {height}' width='{shown_width}' height='{shown_height}'>\n\
             <title>{}</title>\n<style>\n{STYLE}{}</style>\n\
             <rect x='-{MARGIN}' y='-{MARGIN}' width='{width}' height='{height}' rx='10' fill='{}'/>\n{}\n{}</svg>\n",
            escaped(&title.replace(char::is_control, " ")),
            keyframes(&self.stays, self.count, self.pace),
            Tone::Page,
            headings.into_markup(),
            self.body,
        )
    }
}

fn caption_markup(reel: &Reel, caption: &str) -> String {
    let (mut shapes, font) = (Svg::default(), Font::new(15, Tone::Ink));
    for (at, line) in (0..).zip(font.wrapped(caption, reel.width - 14, 2)) {
        shapes.text(7, 44 + 19 * at, line, font);
    }
    shapes.into_markup()
}

fn verdict_markup(right: i32, y: i32, mood: Mood, verdict: &str) -> String {
    let tone = match mood {
        Mood::Good => Tone::Good,
        Mood::Open => Tone::Ink,
        Mood::Bad => Tone::Bad,
    };
    let mut shapes = Svg::default();
    shapes.text(right, y, verdict, Font::new(17, tone).bold().ending());
    shapes.into_markup()
}

/// Returns each item with each range of pictures in which it stays the same, from the back to the front.
fn lifetimes(shots: &[&Shot]) -> Vec<(usize, Range<usize>)> {
    // The order of all items must agree with their order in each picture, so a new item goes behind its predecessor.
    let mut all: Vec<(usize, Range<usize>)> = Vec::new();
    for (at, shot) in shots.iter().enumerate() {
        let mut place = 0;
        for item in &shot.items {
            let lasting = all[place..]
                .iter()
                .position(|(known, shots)| known == item && shots.end == at);
            match lasting {
                Some(distance) => {
                    place += distance;
                    all[place].1.end = at + 1;
                }
                None => all.insert(place, (*item, at..at + 1)),
            }
            place += 1;
        }
    }
    all
}

fn stay_name((from, to, is_early): Stay) -> String {
    format!("{}{from}-{to}", if is_early { "early" } else { "late" })
}

fn keyframes(stays: &BTreeSet<Stay>, count: usize, pace: Pace) -> String {
    let last_begin_ms = (count - 1) * pace.shot_ms;
    let total_ms = last_begin_ms + pace.last_shot_ms;
    let percent = |ms: usize| format!("{}.{:03}%", ms * 100 / total_ms, ms * 100_000 / total_ms % 1_000);
    let mut rules: BTreeMap<String, String> = BTreeMap::new();
    for stay @ (from, to, is_early) in stays {
        let delay = if *is_early { 0 } else { FLIGHT_MS };
        let appears = match from {
            0 => "0%{opacity:1}".to_owned(),
            _ => format!("0%{{opacity:0}}{}{{opacity:1}}", percent(from * pace.shot_ms + delay)),
        };
        let leaves = if *to == count {
            "100%{opacity:1}".to_owned()
        } else {
            format!("{},100%{{opacity:0}}", percent(to * pace.shot_ms + delay))
        };
        rules.insert(stay_name(*stay), appears + &leaves);
        let (sent, arrived) = (percent(from * pace.shot_ms), percent(from * pace.shot_ms + FLIGHT_MS));
        let draw = format!("0%,{sent}{{stroke-dashoffset:100}}{arrived},100%{{stroke-dashoffset:0}}");
        rules.insert(format!("draw{from}"), draw);
        let fly = format!("0%,{sent}{{transform:translate(var(--dx),var(--dy))}}{arrived},100%{{transform:none}}");
        rules.insert(format!("fly{from}"), fly);
    }
    let mut css = format!(
        ".stay {{ animation: {total_ms}ms step-end infinite; }}\n\
         .draw {{ animation: var(--draw) {total_ms}ms infinite; }}\n\
         .fly {{ animation: var(--fly) {total_ms}ms infinite; }}\n\
         @media (prefers-reduced-motion: reduce) {{ .stay, .draw, .fly {{ animation: none !important; }} }}\n"
    );
    if pace.opens_on_last {
        // A negative delay starts the loop in its middle, here just after the messages of the last picture have arrived.
        let skipped_ms = last_begin_ms + FLIGHT_MS + 10;
        let _ = writeln!(css, ".stay, .draw, .fly {{ animation-delay: -{skipped_ms}ms; }}");
    }
    for (name, frames) in rules {
        let _ = writeln!(css, "@keyframes {name}{{{frames}}}");
    }
    css
}
