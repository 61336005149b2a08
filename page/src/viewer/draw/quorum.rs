//! Draws the controllers of a KRaft quorum with the active one, or the servers of ZooKeeper.

use serde::Serialize;

use super::control::card;
use super::frame::Frame;
use super::layout::{Layout, TIER_HEIGHT};
use super::shapes::{Font, Items, Rect, Tone};
use crate::viewer::footage::Footage;
use crate::viewer::scene::Scene;
use crate::words::{say, verbatim};

/// The least width of a member. Of more members than fit, the active controller and the first ones are drawn.
const WIDTH_MIN: i32 = 34;
const HEIGHT: i32 = 32;

/// A controller or a ZooKeeper server, with its place in the picture.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct MemberTile {
    /// `None` for a ZooKeeper server. These are only counted, and the first tiles stand for those that are down.
    id: Option<u32>,
    is_up: bool,
    left: i32,
    width: i32,
    bottom: i32,
}

/// Returns the id of each member, and whether it runs.
fn members(footage: &Footage, scene: &Scene) -> Vec<(Option<u32>, bool)> {
    let controllers = scene
        .control
        .members
        .iter()
        .map(|member| (Some(member.id), member.is_up));
    let servers = (0..footage.ensemble).map(|at| (None, at >= u32::from(scene.servers_down)));
    controllers.chain(servers).collect()
}

pub fn member_tiles(footage: &Footage, scene: &Scene, layout: &Layout) -> Vec<MemberTile> {
    let Some(row) = layout.quorum else { return Vec::new() };
    let room = layout.lane_x - layout.log_x - 10;
    let mut shown = members(footage, scene);
    shown.sort_by_key(|(id, _)| scene.control.active != *id);
    shown.truncate((room / WIDTH_MIN) as usize);
    shown.sort_by_key(|(id, _)| *id);
    let width = (room / shown.len().max(1) as i32).min(96);
    let tiles = (0..).zip(shown).map(|(at, (id, is_up))| MemberTile {
        id,
        is_up,
        left: layout.log_x + at * width,
        width,
        bottom: row.top + (TIER_HEIGHT + HEIGHT) / 2,
    });
    tiles.collect()
}

pub fn draw(frame: &Frame<'_>, items: &mut Items) {
    let members = members(frame.footage, frame.scene);
    let Some(row) = frame.layout.quorum.filter(|_| !members.is_empty()) else {
        return;
    };
    let count = members.len();
    let running = members.iter().filter(|(_, is_up)| *is_up).count();
    let tone = if running < count { Tone::Bad } else { Tone::Soft };
    let note = (say!("{running} of {count} up", "{running}/{count} 실행"), tone);
    let name = match frame.footage.ensemble {
        0 => say!("Quorum", "쿼럼"),
        _ => say!("Ensemble", "앙상블"),
    };
    card(frame, "quorum", row, &name, &note, items);
    for (at, tile) in (0..).zip(member_tiles(frame.footage, frame.scene, frame.layout)) {
        let key = format!("member{}", tile.id.unwrap_or(at));
        let shapes = items.add(key, tile.left + tile.width / 2, tile.bottom - HEIGHT / 2);
        let rect = Rect::centred(tile.width - 3, HEIGHT);
        let (fill, ink, role, sign) = match tile.id {
            _ if !tile.is_up => (Tone::None, Tone::Bad, say!("down", "꺼짐"), "×"),
            None => (Tone::Card, Tone::Ink, say!("up", "실행"), ""),
            id if id == frame.scene.control.active => (Tone::Ink, Tone::Card, say!("leader", "리더"), "★"),
            Some(_) => (Tone::Card, Tone::Ink, say!("standby", "대기"), ""),
        };
        let dashes = if tile.is_up { "" } else { "stroke-dasharray='3 4'" };
        shapes.framed(rect, 7, fill, Tone::Edge, dashes);
        let (bold, font) = (Font::new(12, ink).bold().centred(), Font::new(11, ink).centred());
        let name = tile.id.map_or("ZK".to_owned(), |id| id.to_string());
        shapes.text(0, -2, bold.fitted(&name, rect.width), bold);
        let role = if font.width_of(&role) < rect.width {
            role
        } else {
            verbatim(sign)
        };
        shapes.words(0, 11, &role, font);
    }
}
