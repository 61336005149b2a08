//! The pictures of some runs, as a page gets them. Most items stay the same from one picture to the next, so each is stored once.

use std::collections::BTreeMap;

use models::terms::Lane;
use models::terms::ids::{BrokerId, LeaderEpoch, Node};
use scenarios::lab::Words;
use serde::Serialize;
use sim_explain::stream::Party;

use super::captions::{self, Mood};
use super::draw::{self, Axis, Framing, Layout, MemberTile, Row};
use super::footage::{Band, Footage, Hue};
use super::scene::{Position, Scene};

/// The distinct values of one kind. The JSON is their list, and a value is named by its place in it.
#[derive(Clone, Debug, Default, Serialize)]
#[serde(transparent)]
pub(crate) struct Table<T> {
    pub(crate) values: Vec<T>,
    #[serde(skip)]
    places: BTreeMap<T, usize>,
}

impl<T: Clone + Ord> Table<T> {
    fn place_of(&mut self, value: T) -> usize {
        *self.places.entry(value).or_insert_with_key(|value| {
            self.values.push(value.clone());
            self.values.len() - 1
        })
    }
}

/// The key, the place of the markup, x, y, the share of its ring, and whether it moves early.
pub(crate) type StoredItem = (String, usize, i32, i32, u8, bool);

/// Pictures of one or more runs.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Film {
    pub(crate) markup: Table<String>,
    pub(crate) items: Table<StoredItem>,
    /// Sentences in English and Korean.
    pub(crate) texts: Table<(String, String)>,
    pub(crate) reels: Vec<Reel>,
}

/// The pictures of one run in one size.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Reel {
    pub(crate) title: Words,
    subtitle: Words,
    pub(crate) width: i32,
    pub(crate) height: i32,
    /// The top, the left end and the right end of the strip of time, and the positions at both ends.
    strip: (i32, i32, i32, Position, Position),
    /// The id, the top and the height of each broker's row, for a page that puts buttons on it.
    rows: Vec<(BrokerId, i32, i32)>,
    /// The top and the height of the controller's row.
    controller: (i32, i32),
    /// The right edge of the rows, where a page attaches the links between them.
    lane_x: i32,
    /// The leaders of the whole run, for a page with buttons, which draws its own time axis.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    leaders: Vec<Band<Option<(BrokerId, LeaderEpoch)>>>,
    partition: Option<String>,
    /// The colour of each leader epoch, for a page that also shows epochs in a table.
    hues: BTreeMap<u32, Hue>,
    pub(crate) shots: Vec<Shot>,
}

/// One picture. Its texts are places in [`Film::texts`].
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Shot {
    pub(crate) items: Vec<usize>,
    /// The number of the last action.
    pub(crate) step: usize,
    pub(crate) position: Position,
    pub(crate) mood: Mood,
    pub(crate) verdict: usize,
    pub(crate) caption: usize,
    pub(crate) description: usize,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) flying: Vec<FlyingMessage>,
    /// The controllers or ZooKeeper servers below which the page puts buttons.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    members: Vec<MemberTile>,
    /// The rows of each cut link, and whether it is cut in both directions. A page with buttons draws the links itself.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    cuts: Vec<([Row; 2], bool)>,
}

/// A message that a learner can hold or drop.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct FlyingMessage {
    name: usize,
    connection: (Node, Node, Lane),
    /// The time of an order about it. Several messages can arrive in one microsecond, so this precedes the picture if it can.
    at_us: u64,
    is_held: bool,
    /// The model heals no link of a client.
    can_release: bool,
}

/// A run with its heading.
#[derive(Clone, Debug)]
pub(crate) struct TitledRun {
    pub(crate) title: Words,
    pub(crate) subtitle: Words,
    pub(crate) footage: Footage,
}

/// Walks through a run, and adds pictures to one reel.
pub(crate) struct Camera<'f> {
    pub(crate) footage: &'f Footage,
    pub(crate) scene: Scene,
    layout: Layout,
    axis: Axis,
    reel: usize,
}

impl Film {
    /// Adds an empty reel, and returns a camera before the first step.
    pub(crate) fn begin_reel<'f>(&mut self, run: &'f TitledRun, layout: Layout, axis: &Axis) -> Camera<'f> {
        let footage = &run.footage;
        let (left, right) = draw::strip_edges(&layout);
        let range = &axis.range;
        let rows = footage.rows.iter().zip(&layout.brokers);
        self.reels.push(Reel {
            title: run.title.clone(),
            subtitle: run.subtitle.clone(),
            width: layout.width,
            height: layout.height,
            strip: (layout.strip_top, left, right, *range.start(), *range.end()),
            rows: rows.map(|(id, row)| (*id, row.top, row.height)).collect(),
            controller: (layout.controller.top, layout.controller.height),
            lane_x: layout.lane_x,
            leaders: if footage.has_buttons {
                footage.leaders.clone()
            } else {
                Vec::new()
            },
            partition: footage.partition().map(str::to_owned),
            hues: footage.hues().into_iter().map(|(epoch, hue)| (epoch.0, hue)).collect(),
            shots: Vec::new(),
        });
        Camera {
            footage,
            scene: footage.scene(0),
            layout,
            axis: axis.clone(),
            reel: self.reels.len() - 1,
        }
    }

    fn text(&mut self, words: Words) -> usize {
        self.texts.place_of((words.en, words.ko))
    }
}

impl Camera<'_> {
    /// Returns the place of its reel in the film.
    pub(crate) fn reel(&self) -> usize {
        self.reel
    }

    /// Lets the steps happen up to this index.
    pub(crate) fn advance(&mut self, index: usize) {
        self.footage.advance(&mut self.scene, index);
    }

    /// Adds a picture of the current scene, and returns its place in the reel.
    pub(crate) fn shoot(&self, film: &mut Film, framing: Framing<'_>) -> usize {
        let (footage, scene) = (self.footage, &self.scene);
        let mut items = Vec::new();
        for item in draw::picture(footage, scene, &self.layout, &self.axis, framing) {
            let markup = film.markup.place_of(item.shapes.into_markup());
            items.push(
                film.items
                    .place_of((item.key, markup, item.x, item.y, item.share, item.is_early)),
            );
        }
        let mut flying = Vec::new();
        // An order needs a time, and a message within one process has no link.
        let can_intervene = framing.shows_flying && !framing.shows_causes && footage.has_clock();
        for message in
            draw::flying(footage, scene).filter(|message| can_intervene && message.connection.0 != message.connection.1)
        {
            flying.push(FlyingMessage {
                name: film.text(captions::message(message)),
                connection: message.connection,
                at_us: framing
                    .now
                    .saturating_sub(1)
                    .max(footage.flights[&message.id].sent_at + 1),
                is_held: scene.is_cut(&message.from, &message.to),
                can_release: ![&message.from, &message.to]
                    .iter()
                    .any(|party| matches!(party, Party::Client(_))),
            });
        }
        let (mood, verdict) = captions::verdict(footage, scene, framing.followed, framing.shows_causes);
        let (mut members, mut cuts) = (Vec::new(), Vec::new());
        if footage.has_buttons {
            members = draw::member_tiles(footage, scene, &self.layout);
            cuts = draw::cuts(footage, scene, &self.layout);
        }
        let shot = Shot {
            items,
            step: scene.step,
            position: framing.now,
            mood,
            verdict: film.text(verdict),
            caption: film.text(captions::step(footage, scene)),
            description: film.text(captions::description(footage, scene)),
            flying,
            members,
            cuts,
        };
        let shots = &mut film.reels[self.reel].shots;
        shots.push(shot);
        shots.len() - 1
    }
}
