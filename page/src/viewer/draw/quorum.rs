//! Draws the controllers of a KRaft quorum with their metadata logs, or the servers of ZooKeeper.

use serde::Serialize;
use sim_explain::stream::{QuorumReplica, QuorumRole};

use super::control::card;
use super::frame::Frame;
use super::layout::{CONTROLLER_HEIGHT, CONTROLLERS_MAX, HEADING_HEIGHT, Layout, Row, TIER_HEIGHT};
use super::shapes::{Font, Items, Rect, Tone};
use crate::viewer::footage::{Footage, Hue};
use crate::viewer::scene::Scene;
use crate::words::{say, verbatim};

/// The least width of a server, and its height.
const WIDTH_MIN: i32 = 34;
const HEIGHT: i32 = 32;

/// A controller or a ZooKeeper server, with the place of its buttons.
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

/// Returns the controllers that have a row, each with its top.
fn controller_rows(quorum: Row, scene: &Scene) -> impl Iterator<Item = (i32, &QuorumReplica)> {
    let mut replicas = Vec::from_iter(&scene.quorum);
    replicas.sort_by_key(|replica| replica.id);
    let tops = (0..CONTROLLERS_MAX as i32).map(move |at| quorum.top + HEADING_HEIGHT + at * CONTROLLER_HEIGHT);
    tops.zip(replicas)
}

pub fn member_tiles(footage: &Footage, scene: &Scene, layout: &Layout) -> Vec<MemberTile> {
    let Some(row) = layout.quorum else { return Vec::new() };
    let controllers = controller_rows(row, scene);
    let controllers = controllers.map(|(top, member)| MemberTile {
        id: Some(member.id),
        is_up: member.role != QuorumRole::Down,
        left: layout.lane_x,
        width: 96,
        bottom: top + 5,
    });
    let room = layout.lane_x - layout.log_x - 10;
    let count = (footage.ensemble as i32).min(room / WIDTH_MIN);
    let width = (room / count.max(1)).min(96);
    let servers = (0..count).map(|at| MemberTile {
        id: None,
        is_up: at >= i32::from(scene.servers_down),
        left: layout.log_x + at * width,
        width,
        bottom: row.top + (TIER_HEIGHT + HEIGHT) / 2,
    });
    controllers.chain(servers).collect()
}

pub fn draw(frame: &Frame<'_>, items: &mut Items) {
    let Some(row) = frame.layout.quorum else { return };
    let members = &frame.scene.control.members;
    let count = members.len() + frame.footage.ensemble as usize;
    let down = members.iter().filter(|member| !member.is_up).count() + usize::from(frame.scene.servers_down);
    let running = count.saturating_sub(down);
    let tone = if down > 0 { Tone::Bad } else { Tone::Soft };
    let note = say!("{running} of {count} up", "{running}/{count} 실행");
    if members.is_empty() {
        card(frame, "quorum", row, &say!("Ensemble", "앙상블"), &(note, tone), items);
        return servers(frame, items);
    }
    let heading = items.add("quorum", 0, row.top + 10);
    let font = Font::new(11, Tone::Soft);
    heading.words(frame.layout.pick(17, 13), 0, &say!("Quorum", "쿼럼"), font.bold());
    heading.words(frame.layout.log_x, 0, &say!("metadata log", "메타데이터 로그"), font);
    heading.words(frame.layout.lane_x - 12, 0, &note, Font::new(11, tone).ending());
    for (top, replica) in controller_rows(row, frame.scene) {
        let role = match replica.role {
            QuorumRole::Down => (say!("down", "꺼짐"), Tone::Bad),
            QuorumRole::Leader => (say!("leader", "리더"), Tone::Good),
            QuorumRole::Follower => (say!("standby", "대기"), Tone::Soft),
            QuorumRole::Candidate => (say!("candidate", "후보"), Tone::Ink),
            QuorumRole::Voted(id) => (say!("votes for {id}", "{id}에 투표"), Tone::Good),
            QuorumRole::Refused(id) => (say!("refuses {id}", "{id} 거부"), Tone::Bad),
            _ => (say!("no leader", "리더 없음"), Tone::Soft),
        };
        let name = verbatim(format!("{} · e{}", replica.id, replica.epoch));
        let height = TIER_HEIGHT;
        card(
            frame,
            &format!("member{}", replica.id),
            Row { top, height },
            &name,
            &role,
            items,
        );
        metadata_log(frame, replica, top, items);
    }
}

/// Draws the last offsets of the longest log. As in the log of a broker, a record is solid below the high watermark.
fn metadata_log(frame: &Frame<'_>, replica: &QuorumReplica, top: i32, items: &mut Items) {
    let layout = frame.layout;
    let columns = layout.pick(8, 5);
    let longest = frame.scene.quorum.iter().map(|other| other.end).max();
    let first = longest.unwrap_or(0).saturating_sub(columns);
    let width = (layout.lane_x - layout.log_x - 14) / columns as i32;
    let left_of = |offset: u32| offset.saturating_sub(first) as i32 * width;
    let shapes = items.add(format_args!("metadata{}", replica.id), layout.log_x + 2, top);
    for (offset, epoch) in (first..replica.end).rev().zip(&replica.last_epochs) {
        let hue = Hue(frame.footage.metadata_epochs.range(..epoch).count() % 3);
        let (fill, ink) = if offset < replica.high_watermark {
            (Tone::Epoch(hue), Tone::OnEpoch(hue))
        } else {
            (Tone::Card, Tone::Ink)
        };
        let rect = Rect::new(left_of(offset) + 3, 5, width - 6, 20);
        shapes.framed(rect, 5, fill, Tone::Epoch(hue), "stroke-width='2'");
        let font = Font::new(11, ink).bold().centred();
        shapes.text(left_of(offset) + width / 2, 19, format_args!("e{epoch}"), font);
    }
    let (committed, end) = (replica.high_watermark, replica.end);
    let offsets = say!("HW {committed}, end {end}", "HW {committed}, 끝 {end}");
    shapes.words(3, 38, &offsets, Font::new(11, Tone::Soft));
}

fn servers(frame: &Frame<'_>, items: &mut Items) {
    for (at, tile) in (0..).zip(member_tiles(frame.footage, frame.scene, frame.layout)) {
        let shapes = items.add(
            format!("member{at}"),
            tile.left + tile.width / 2,
            tile.bottom - HEIGHT / 2,
        );
        let (fill, ink, state, dashes) = if tile.is_up {
            (Tone::Card, Tone::Ink, say!("up", "실행"), "")
        } else {
            (Tone::None, Tone::Bad, say!("down", "꺼짐"), "stroke-dasharray='3 4'")
        };
        shapes.framed(Rect::centred(tile.width - 3, HEIGHT), 7, fill, Tone::Edge, dashes);
        shapes.text(0, -2, "ZK", Font::new(12, ink).bold().centred());
        shapes.words(0, 11, &state, Font::new(11, ink).centred());
    }
}
