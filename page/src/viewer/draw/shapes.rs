//! Writes SVG shapes. This is the only place where text becomes markup, so all of it is escaped here.

use std::fmt::{self, Write};

use scenarios::lab::Words;

use crate::html::escaped;
use crate::viewer::footage::Hue;

/// A colour of `assets/viewer/picture.css`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    None,
    Page,
    Card,
    Ink,
    Soft,
    Line,
    Edge,
    Track,
    Isr,
    IsrEdge,
    IsrTag,
    Bad,
    BadSoft,
    Good,
    GoodSoft,
    Epoch(Hue),
    /// The colour of text on that of an epoch.
    OnEpoch(Hue),
}

impl fmt::Display for Tone {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = match self {
            Self::None => return f.write_str("none"),
            Self::Epoch(Hue(hue)) => return write!(f, "var(--v-e{hue})"),
            Self::OnEpoch(Hue(hue)) => return write!(f, "var(--v-on{hue})"),
            Self::Page => "page",
            Self::Card => "card",
            Self::Ink => "ink",
            Self::Soft => "soft",
            Self::Line => "line",
            Self::Edge => "edge",
            Self::Track => "track",
            Self::Isr => "isr",
            Self::IsrEdge => "isr-edge",
            Self::IsrTag => "isr-tag",
            Self::Bad => "bad",
            Self::BadSoft => "bad-soft",
            Self::Good => "good",
            Self::GoodSoft => "good-soft",
        };
        write!(f, "var(--v-{name})")
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rect {
    pub x: i32,
    pub y: i32,
    pub width: i32,
    pub height: i32,
}

impl Rect {
    pub fn new(x: i32, y: i32, width: i32, height: i32) -> Self {
        let width = width.max(0);
        Self { x, y, width, height }
    }

    /// Returns a rectangle of this size around the origin.
    pub fn centred(width: i32, height: i32) -> Self {
        Self::new(-width / 2, -height / 2, width, height)
    }

    pub fn overlaps(&self, other: &Self) -> bool {
        let is_apart = |start: i32, length: i32, other_start: i32| start + length + 2 <= other_start;
        let is_beside = is_apart(self.x, self.width, other.x) || is_apart(other.x, other.width, self.x);
        !(is_beside || is_apart(self.y, self.height, other.y) || is_apart(other.y, other.height, self.y))
    }
}

/// The look of a text. No text is smaller than [`Font::SIZE_MIN`].
#[derive(Clone, Copy, Debug)]
pub struct Font {
    pub size: i32,
    pub tone: Tone,
    is_bold: bool,
    anchor: &'static str,
}

impl Font {
    pub const SIZE_MIN: i32 = 11;

    pub fn new(size: i32, tone: Tone) -> Self {
        Self {
            size: size.max(Self::SIZE_MIN),
            tone,
            is_bold: false,
            anchor: "start",
        }
    }

    pub fn bold(self) -> Self {
        Self { is_bold: true, ..self }
    }

    pub fn centred(self) -> Self {
        Self {
            anchor: "middle",
            ..self
        }
    }

    pub fn ending(self) -> Self {
        Self { anchor: "end", ..self }
    }

    /// Estimates the width of a text. The font is that of the reader's system, so the estimate is a little generous.
    pub fn width(self, text: &str) -> i32 {
        let hundredths = text.chars().map(|letter| match letter {
            ' ' | '\u{a0}' | ',' | '.' | ':' | 'i' | 'j' | 'l' | 'I' | '(' | ')' => 29,
            'f' | 'r' | 't' | '-' | '/' => 38,
            'm' | 'w' | 'M' | 'W' | '…' => 88,
            'A'..='Z' => 66,
            '\u{1100}'.. => 98,
            _ => 56,
        });
        let weight = if self.is_bold { 106 } else { 100 };
        hundredths.sum::<i32>() * self.size * weight / 10_000
    }

    /// Returns the greater width of a text in both languages.
    pub fn width_of(self, words: &Words) -> i32 {
        self.width(&words.en).max(self.width(&words.ko))
    }

    /// Shortens a text to a width.
    pub fn fitted(self, text: &str, width: i32) -> String {
        let mut letters: Vec<char> = text.chars().collect();
        let mut fitted = text.to_owned();
        while self.width(&fitted) > width && letters.len() > 1 {
            letters.pop();
            fitted = letters.iter().chain(&['…']).collect();
        }
        fitted
    }

    /// Breaks a text into at most this number of lines. A long name breaks between its words.
    pub fn wrapped(self, text: &str, width: i32, lines_max: usize) -> Vec<String> {
        let mut lines: Vec<String> = Vec::new();
        for part in unbreakable_parts(text) {
            let is_last_line = lines.len() == lines_max;
            match lines.last_mut() {
                Some(line) if is_last_line || self.width(format!("{line}{part}").trim_end()) <= width => {
                    line.push_str(part)
                }
                Some(_) | None => lines.push(part.to_owned()),
            }
        }
        lines.iter().map(|line| self.fitted(line.trim_end(), width)).collect()
    }
}

/// Splits a text after spaces and separators, and before a capital letter within a name.
fn unbreakable_parts(text: &str) -> Vec<&str> {
    let mut parts = Vec::new();
    let (mut start, mut previous) = (0, '\0');
    for (at, letter) in text.char_indices() {
        // A number stays with its noun, as in `offset 3`.
        let is_after_separator = matches!(previous, '_' | '/') || (previous == ' ' && !letter.is_ascii_digit());
        if at > start && (is_after_separator || (previous.is_ascii_lowercase() && letter.is_ascii_uppercase())) {
            parts.push(&text[start..at]);
            start = at;
        }
        previous = letter;
    }
    parts.extend(Some(&text[start..]).filter(|rest| !rest.is_empty()));
    parts
}

/// Some shapes. `extra` is always a constant of this crate, with further attributes.
#[derive(Clone, Debug, Default)]
pub struct Svg(String);

impl Svg {
    pub fn into_markup(self) -> String {
        self.0
    }

    fn put(&mut self, markup: fmt::Arguments<'_>) -> &mut Self {
        self.0.write_fmt(markup).expect("a string takes all text");
        self
    }

    pub fn rect(&mut self, rect: Rect, radius: i32, fill: Tone) -> &mut Self {
        self.framed(rect, radius, fill, Tone::None, "")
    }

    pub fn framed(&mut self, rect: Rect, radius: i32, fill: Tone, stroke: Tone, extra: &'static str) -> &mut Self {
        let Rect { x, y, width, height } = rect;
        self.put(format_args!(
            "<rect x='{x}' y='{y}' width='{width}' height='{height}' rx='{radius}' fill='{fill}'"
        ));
        match stroke {
            Tone::None => self.put(format_args!(" {extra}/>")),
            _ => self.put(format_args!(" stroke='{stroke}' {extra}/>")),
        }
    }

    pub fn circle(&mut self, x: i32, y: i32, radius: i32, fill: Tone) -> &mut Self {
        self.put(format_args!("<circle cx='{x}' cy='{y}' r='{radius}' fill='{fill}'/>"))
    }

    /// Draws a timer around the origin. The item's `share` says how much of the ring is left.
    pub fn ring(&mut self, radius: i32, tone: Tone) -> &mut Self {
        let ring = format!("<circle r='{radius}' fill='none' stroke-width='{}'", radius / 4 + 1);
        self.put(format_args!("{ring} stroke='{}'/>", Tone::Line));
        self.put(format_args!(
            "{ring} stroke='{tone}' class='ring' pathLength='100' transform='rotate(-90)'/>"
        ))
    }

    /// Draws a line. `path` has only commands and numbers.
    pub fn line(&mut self, path: fmt::Arguments<'_>, tone: Tone, width: i32, extra: &'static str) -> &mut Self {
        self.put(format_args!(
            "<path d='{path}' fill='none' stroke='{tone}' stroke-width='{width}' {extra}/>"
        ))
    }

    pub fn area(&mut self, path: fmt::Arguments<'_>, fill: Tone) -> &mut Self {
        self.put(format_args!("<path d='{path}' fill='{fill}'/>"))
    }

    pub fn cross(&mut self, x: i32, y: i32, radius: i32, tone: Tone) -> &mut Self {
        let (left, top, size) = (x - radius, y - radius, 2 * radius);
        self.line(
            format_args!("M{left} {top}l{size} {size}m0 -{size}l-{size} {size}"),
            tone,
            2,
            "",
        )
    }

    pub fn tick(&mut self, x: i32, y: i32, tone: Tone) -> &mut Self {
        self.line(format_args!("M{} {y}l3 3l4 -7", x - 4), tone, 2, "")
    }

    /// Writes a text that is the same in both languages.
    pub fn text(&mut self, x: i32, y: i32, text: impl fmt::Display, font: Font) -> &mut Self {
        self.text_in(None, x, y, &text.to_string(), font)
    }

    /// Writes a text in both languages. The style sheet shows one of them.
    pub fn words(&mut self, x: i32, y: i32, words: &Words, font: Font) -> &mut Self {
        if words.en == words.ko {
            return self.text(x, y, &words.en, font);
        }
        self.text_in(Some("en"), x, y, &words.en, font);
        self.text_in(Some("ko"), x, y, &words.ko, font)
    }

    pub fn text_in(&mut self, language: Option<&'static str>, x: i32, y: i32, text: &str, font: Font) -> &mut Self {
        self.put(format_args!(
            "<text x='{x}' y='{y}' font-size='{}' fill='{}'",
            font.size, font.tone
        ));
        if font.is_bold {
            self.put(format_args!(" font-weight='700'"));
        }
        if font.anchor != "start" {
            self.put(format_args!(" text-anchor='{}'", font.anchor));
        }
        if let Some(language) = language {
            self.put(format_args!(" class='{language}'"));
        }
        // XML has no way to write a control character.
        let printable = text.replace(
            |letter: char| letter.is_control() || matches!(letter, '\u{fffe}' | '\u{ffff}'),
            "\u{fffd}",
        );
        self.put(format_args!(">{}</text>", escaped(&printable)))
    }

    /// Puts shapes into a group. `attributes` has only constants and numbers.
    pub fn group(&mut self, attributes: fmt::Arguments<'_>, content: &Self) -> &mut Self {
        self.put(format_args!("<g {attributes}>{}</g>", content.0))
    }
}

/// A part of a picture. An item of the next picture with the same key is the same thing, so a page moves it there.
#[derive(Clone, Debug)]
pub struct Item {
    pub key: String,
    pub shapes: Svg,
    pub x: i32,
    pub y: i32,
    /// The part of its ring that is left, in percent.
    pub share: u8,
    /// True for messages and clocks. They move first, and the state changes when they have arrived.
    pub is_early: bool,
}

/// The items of a picture, from the back to the front.
#[derive(Default)]
pub struct Items(pub Vec<Item>);

impl Items {
    /// Adds an item at a place, and returns its shapes. Their coordinates count from that place.
    pub fn add(&mut self, key: impl fmt::Display, x: i32, y: i32) -> &mut Svg {
        self.push(key, x, y, 0, false)
    }

    /// Adds an item that moves before the state changes.
    pub fn add_early(&mut self, key: impl fmt::Display, x: i32, y: i32) -> &mut Svg {
        self.push(key, x, y, 0, true)
    }

    /// Adds an item with a ring, of which this percentage is left.
    pub fn add_timer(&mut self, key: impl fmt::Display, x: i32, y: i32, share: u8) -> &mut Svg {
        self.push(key, x, y, share, true)
    }

    fn push(&mut self, key: impl fmt::Display, x: i32, y: i32, share: u8, is_early: bool) -> &mut Svg {
        self.0.push(Item {
            key: key.to_string(),
            shapes: Svg::default(),
            x,
            y,
            share,
            is_early,
        });
        &mut self.0.last_mut().expect("an item was just added").shapes
    }
}
