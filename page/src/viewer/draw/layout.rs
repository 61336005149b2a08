//! The places of rows and columns. They depend on the whole run, so that no row ever moves.

use serde::{Deserialize, Serialize};
use sim_explain::stream::{Party, State};

use super::shapes::Rect;
use crate::viewer::footage::Footage;

/// Number of followers for which a leader has bars.
pub const BARS_MAX: usize = 4;
pub const BAR_HEIGHT: i32 = 16;
/// The height of one tier of the control plane.
pub const TIER_HEIGHT: i32 = 42;
/// The rows of a quorum, and the line above them.
pub const CONTROLLERS_MAX: usize = 5;
pub const CONTROLLER_HEIGHT: i32 = TIER_HEIGHT + 3;
pub const HEADING_HEIGHT: i32 = 16;
/// The room for the buttons below the servers of ZooKeeper.
const BUTTONS_HEIGHT: i32 = 26;

/// The width for which a picture is drawn.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Size {
    /// One run on a desktop.
    #[default]
    Wide,
    /// One of two runs on a desktop, or one run on a phone.
    Narrow,
}

/// A vertical range.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Row {
    pub top: i32,
    pub height: i32,
}

impl Row {
    pub fn middle(self) -> i32 {
        self.top + self.height / 2
    }

    pub fn bottom(self) -> i32 {
        self.top + self.height
    }
}

#[derive(Clone, Debug)]
pub struct Layout {
    pub size: Size,
    pub width: i32,
    pub height: i32,
    /// The right edge of the rows. Messages fly beyond it.
    pub lane_x: i32,
    /// The greatest distance of an arrow from the rows. Labels stand beyond it.
    pub tracks_end: i32,
    /// The left edge of the first column.
    pub log_x: i32,
    pub columns: usize,
    pub column_width: i32,
    pub tile_height: i32,
    /// The room below a log, for bars or a note.
    pub below_log: i32,
    pub producer: Row,
    pub brokers: Vec<Row>,
    pub consumers: Vec<Row>,
    /// The remote store of a tiered partition.
    pub store: Option<Row>,
    pub controller: Row,
    /// The row of ZooKeeper, or the lower tier of a KRaft controller.
    pub sessions: Option<Row>,
    /// The controllers of a KRaft quorum, or the servers of ZooKeeper.
    pub quorum: Option<Row>,
    /// The levels of an upgrade, or the state of a migration.
    pub versions: Option<Row>,
    pub strip_top: i32,
}

impl Layout {
    /// Lays out a run. `has_bars` reserves room for a leader's view of its followers.
    pub fn new(size: Size, footage: &Footage, has_bars: bool, end_max: u32) -> Self {
        let pick = |wide: i32, narrow: i32| if size == Size::Wide { wide } else { narrow };
        let (lane_x, log_x) = (pick(524, 270), pick(138, 88));
        let columns = end_max.clamp(4, pick(8, 5) as u32) as i32;
        let tile_height = pick(44, 36);
        let bars = footage.rows.len().saturating_sub(1).clamp(1, BARS_MAX) as i32;
        let below_log = if has_bars { bars * BAR_HEIGHT + 2 } else { 18 };
        let row_height = pick(26, 23) + tile_height + 8 + below_log;
        let producer = Row {
            top: 1,
            height: if footage.has_mixed_acks { 70 } else { 46 },
        };
        let first = producer.bottom() + 32;
        let brokers = (0..footage.rows.len() as i32).map(|at| Row {
            top: first + at * (row_height + 13),
            height: row_height,
        });
        let mut bottom = first + footage.rows.len() as i32 * (row_height + 13) - 4;
        let mut next_row = |height: i32| {
            let row = Row {
                top: bottom + 6,
                height,
            };
            bottom = row.bottom();
            row
        };
        let consumers = footage.consumers().iter().map(|_| next_row(TIER_HEIGHT)).collect();
        let has_store = footage.has_state(|state| matches!(state, State::RemoteTier(_)));
        let store = has_store.then(|| next_row(tile_height + 12));
        let controller = next_row(TIER_HEIGHT);
        let has_sessions = footage.scene(0).control.has_zookeeper || footage.has_faults;
        let sessions = has_sessions.then(|| next_row(TIER_HEIGHT));
        let controllers = footage.scene(0).quorum.len().min(CONTROLLERS_MAX) as i32;
        let quorum_height = match controllers {
            0 => TIER_HEIGHT + if footage.has_buttons { BUTTONS_HEIGHT } else { 0 },
            _ => HEADING_HEIGHT + controllers * CONTROLLER_HEIGHT,
        };
        let quorum = (controllers > 0 || footage.shows_ensemble()).then(|| next_row(quorum_height));
        let has_versions = footage.has_state(|state| matches!(state, State::Versions(_)));
        let versions = has_versions.then(|| next_row(TIER_HEIGHT));
        let strip_top = bottom + 18;
        Self {
            size,
            width: pick(762, 370),
            height: strip_top + 60,
            lane_x,
            tracks_end: pick(84, 25),
            log_x,
            columns: columns as usize,
            column_width: ((lane_x - log_x - 10) / columns).min(96),
            tile_height,
            below_log,
            producer,
            brokers: brokers.collect(),
            consumers,
            store,
            controller,
            sessions,
            quorum,
            versions,
            strip_top,
        }
    }

    /// Returns the first value for a wide picture, and the second one for a narrow one.
    pub fn pick<T>(&self, wide: T, narrow: T) -> T {
        if self.size == Size::Wide { wide } else { narrow }
    }

    /// Returns the outline of the card of a row, from the top of that row.
    pub fn card(&self, row: Row) -> Rect {
        Rect::new(7, 0, self.lane_x - 14, row.height)
    }

    /// Returns the left edge of a column.
    pub fn column_x(&self, column: usize) -> i32 {
        self.log_x + column as i32 * self.column_width
    }

    pub fn column_middle(&self, column: usize) -> i32 {
        self.column_x(column) + self.column_width / 2
    }

    /// Returns the row of a party. A client that fetches has the row of a consumer.
    pub fn row_of(&self, footage: &Footage, party: &Party) -> Option<Row> {
        match party {
            Party::Client(name) => match footage.consumer_place(name) {
                Some(at) => self.consumers.get(at).copied(),
                None => Some(self.producer),
            },
            Party::Broker(id) => Some(self.brokers[footage.rows.iter().position(|row| row == id)?]),
            Party::Controller => Some(self.controller),
            Party::ZooKeeper => self.sessions,
            // A request to the store is one step, without messages.
            Party::Store => None,
        }
    }
}
