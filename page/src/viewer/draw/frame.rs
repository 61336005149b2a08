//! The inputs of one picture.

use std::ops::RangeInclusive;

use models::terms::ids::BrokerId;
use serde::Deserialize;

use super::columns::Columns;
use super::layout::{Layout, Row};
use crate::viewer::footage::Footage;
use crate::viewer::scene::{Broker, Position, Scene};

/// A part of the picture that a lesson shows only after it has defined it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub enum Layer {
    Isr,
    /// The eligible leader replicas.
    Elr,
    Watermark,
    /// The offsets at which a leader sees its followers.
    Bars,
    /// The line below a record that says whether it is flushed.
    Flush,
    /// The session of the first leader while its heartbeats arrive. Sessions of silent brokers always show.
    Session,
}

impl Layer {
    /// The layers of a picture without a lesson.
    const USUAL: &[Self] = &[Self::Isr, Self::Elr, Self::Watermark, Self::Bars, Self::Flush];
}

/// The range of the strip of time.
#[derive(Clone, Debug)]
pub struct Axis {
    pub range: RangeInclusive<Position>,
    /// The position that has the label 0.
    pub origin: Position,
}

/// The choices for one picture.
#[derive(Clone, Copy, Debug)]
pub struct Framing<'f> {
    /// The present. It can be later than the last step.
    pub now: Position,
    /// Messages that ended in a step from this index on have arrows.
    pub arrows_from: usize,
    /// Those from this index on are the newest ones. The others are grey.
    pub newest_from: usize,
    pub shows_flying: bool,
    pub layers: &'f [Layer],
    /// The record that the verdict is about.
    pub followed: Option<&'f str>,
    /// Whether the causes of that record's fate stand beside the rows, in place of the messages.
    pub shows_causes: bool,
    /// The name of background messages that have arrows all the same.
    pub also: Option<&'f str>,
}

impl Framing<'_> {
    /// Returns the framing of a scene without messages.
    pub fn still(scene: &Scene) -> Self {
        Self {
            now: scene.position,
            arrows_from: scene.index,
            newest_from: scene.index,
            shows_flying: false,
            layers: Layer::USUAL,
            followed: None,
            shows_causes: false,
            also: None,
        }
    }
}

/// Everything that the parts of a picture read.
pub struct Frame<'f> {
    pub footage: &'f Footage,
    pub scene: &'f Scene,
    pub layout: &'f Layout,
    pub axis: &'f Axis,
    pub framing: Framing<'f>,
    pub columns: Columns,
}

impl Frame<'_> {
    /// Returns each broker of the scene that has a row.
    pub fn brokers(&self) -> impl Iterator<Item = (BrokerId, &Broker, Row)> {
        let rows = self.footage.rows.iter().zip(&self.layout.brokers);
        rows.filter_map(|(id, row)| Some((*id, self.scene.brokers.get(id)?, *row)))
    }

    pub fn shows(&self, layer: Layer) -> bool {
        self.framing.layers.contains(&layer)
    }
}
