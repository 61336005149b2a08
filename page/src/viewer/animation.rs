//! Writes the pictures of a reel as one SVG file that plays them in a loop. It has no script, so it also plays as an image.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::ops::Range;

use super::captions::Mood;
use super::draw::{Font, Svg, Tone};
use super::film::{Film, Reel};
use crate::html::escaped;

const STYLE: &str = include_str!("../../assets/viewer/picture.css");
/// The time of one picture, and the part of it in which messages fly, in milliseconds.
const SHOT_MS: usize = 2_000;
const FLIGHT_MS: usize = 700;
/// The last picture stays as long as so many others.
const LAST_SHOTS: usize = 4;
/// The room for the heading and the caption.
const HEAD_HEIGHT: i32 = 78;
const MARGIN: i32 = 12;

/// The pictures in which something is visible, and whether it appears with the messages.
type Stay = (usize, usize, bool);

/// Returns the file of the first reel. A reader who prefers reduced motion sees its last picture.
pub fn svg(film: &Film, language: &'static str) -> String {
    let reel = &film.reels[0];
    let pick = |(en, ko): &(String, String)| if language == "ko" { ko.clone() } else { en.clone() };
    let count = reel.shots.len();
    let mut stays: BTreeSet<Stay> = BTreeSet::new();
    let mut body = String::new();
    let mut put = |shots: Range<usize>, is_early: bool, style: &str, markup: &str| {
        let hidden = if shots.end == count { "" } else { "opacity:0;" };
        let name = stay_name((shots.start, shots.end, is_early));
        let flight = format!("--draw:draw{0};--fly:fly{0};", shots.start);
        let flight = if markup.contains("class='draw'") || markup.contains("class='fly'") {
            &flight
        } else {
            ""
        };
        stays.insert((shots.start, shots.end, is_early));
        let _ = writeln!(
            body,
            "<g class='stay' style='{hidden}{flight}animation-name:{name};{style}'>{markup}</g>"
        );
    };
    for (item, shots) in lifetimes(reel) {
        let (_, markup, x, y, share, is_early) = &film.items.values[item];
        let style = format!("transform:translate({x}px,{}px);--share:{share}", y + HEAD_HEIGHT);
        put(shots, *is_early, &style, &film.markup.values[*markup]);
    }
    for (at, shot) in reel.shots.iter().enumerate() {
        let caption = pick(&film.texts.values[shot.caption]);
        put(at..at + 1, true, "", &caption_markup(reel, &caption));
        let tone = if shot.mood == Mood::Bad { Tone::Bad } else { Tone::Good };
        let mut verdict = Svg::default();
        verdict.text(
            reel.width - 4,
            20,
            pick(&film.texts.values[shot.verdict]),
            Font::new(17, tone).bold().ending(),
        );
        put(at..at + 1, false, "", &verdict.into_markup());
    }
    let title = pick(&(reel.title.en.clone(), reel.title.ko.clone()));
    let mut heading = Svg::default();
    let font = Font::new(19, Tone::Ink).bold();
    heading.text(7, 20, font.fitted(&title, reel.width - 200), font);
    let (width, height) = (reel.width + 2 * MARGIN, reel.height + HEAD_HEIGHT + 2 * MARGIN);
    format!(
        "<svg xmlns='http://www.w3.org/2000/svg' class='picture' lang='{language}' role='img' \
         viewBox='-{MARGIN} -{MARGIN} {width} {height}' width='{width}' height='{height}'>\n\
         <title>{}</title>\n<style>\n{STYLE}{}</style>\n\
         <rect x='-{MARGIN}' y='-{MARGIN}' width='{width}' height='{height}' rx='10' fill='{}'/>\n{}\n{body}</svg>\n",
        escaped(&title.replace(char::is_control, " ")),
        keyframes(&stays, count),
        Tone::Page,
        heading.into_markup(),
    )
}

fn caption_markup(reel: &Reel, caption: &str) -> String {
    let (mut shapes, font) = (Svg::default(), Font::new(15, Tone::Ink));
    for (at, line) in (0..).zip(font.wrapped(caption, reel.width - 14, 2)) {
        shapes.text(7, 44 + 19 * at, line, font);
    }
    shapes.into_markup()
}

/// Returns each item with each range of pictures in which it stays the same, from the back to the front.
fn lifetimes(reel: &Reel) -> Vec<(usize, Range<usize>)> {
    // The order of all items must agree with their order in each picture, so a new item goes behind its predecessor.
    let mut all: Vec<(usize, Range<usize>)> = Vec::new();
    for (at, shot) in reel.shots.iter().enumerate() {
        let mut place = 0;
        for item in &shot.items {
            let lasting = all[place..]
                .iter()
                .position(|(known, shots)| known == item && shots.end == at);
            place = match lasting {
                Some(distance) => {
                    all[place + distance].1.end = at + 1;
                    place + distance + 1
                }
                None => {
                    all.insert(place, (*item, at..at + 1));
                    place + 1
                }
            };
        }
    }
    all
}

fn stay_name((from, to, is_early): Stay) -> String {
    format!("{}{from}-{to}", if is_early { "early" } else { "late" })
}

fn keyframes(stays: &BTreeSet<Stay>, count: usize) -> String {
    let total_ms = (count + LAST_SHOTS - 1) * SHOT_MS;
    let percent = |ms: usize| format!("{}.{:03}%", ms * 100 / total_ms, ms * 100_000 / total_ms % 1_000);
    let mut rules: BTreeMap<String, String> = BTreeMap::new();
    for stay @ (from, to, is_early) in stays {
        let delay = if *is_early { 0 } else { FLIGHT_MS };
        let appears = match from {
            0 => "0%{opacity:1}".to_owned(),
            _ => format!("0%{{opacity:0}}{}{{opacity:1}}", percent(from * SHOT_MS + delay)),
        };
        let leaves = match *to == count {
            true => "100%{opacity:1}".to_owned(),
            false => format!("{},100%{{opacity:0}}", percent(to * SHOT_MS + delay)),
        };
        rules.insert(stay_name(*stay), appears + &leaves);
        let (sent, arrived) = (percent(from * SHOT_MS), percent(from * SHOT_MS + FLIGHT_MS));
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
    for (name, frames) in rules {
        let _ = writeln!(css, "@keyframes {name}{{{frames}}}");
    }
    css
}
