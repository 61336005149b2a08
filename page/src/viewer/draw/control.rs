//! Draws the control plane: the controller's state of the partition, ZooKeeper, and the session that runs out next.

use scenarios::lab::Words;
use sim_core::words::joined;
use sim_explain::stream::{Timer, TimerKind};

use super::frame::{Frame, Layer};
use super::layout::Row;
use super::shapes::{Font, Items, Svg, Tone};
use crate::viewer::scene::Position;
use crate::words::{say, verbatim};

/// A session that has expired stays in the picture for this time, in microseconds.
const EXPIRED_US: u64 = 100_000;

pub fn draw(frame: &Frame<'_>, items: &mut Items) {
    let (layout, control) = (frame.layout, &frame.scene.control);
    let top = layout.controller;
    let has_own_row = control.has_zookeeper;
    let bottom = layout.sessions.filter(|_| !has_own_row).unwrap_or(top).bottom();
    let is_of_zookeeper = !frame.scene.depends_on_quorum();
    let place = match (control.active, control.has_zookeeper) {
        _ if !control.has_majority && !is_of_zookeeper => (say!("no majority", "과반수 없음"), Tone::Bad),
        (Some(id), true) if frame.scene.running_controller().is_none() => {
            (say!("{id} is down", "{id}번 꺼짐"), Tone::Bad)
        }
        (Some(id), true) if !control.is_migrated => (say!("on broker {id}", "브로커 {id}"), Tone::Soft),
        (Some(id), _) => (say!("KRaft, {id}", "KRaft, {id}"), Tone::Soft),
        (None, false) if control.members.is_empty() => (verbatim("KRaft"), Tone::Soft),
        (None, _) => (say!("none active", "없음"), Tone::Bad),
    };
    let name = say!("Controller", "컨트롤러");
    let height = bottom - top.top;
    card(frame, "controller", Row { height, ..top }, &name, &place, items);
    decision(frame, items.add("decision", layout.log_x + 6, top.top));
    let Some(row) = layout.sessions else { return };
    if has_own_row {
        let has_majority = match frame.footage.ensemble {
            0 => control.has_majority || !is_of_zookeeper,
            servers => 2 * u32::from(frame.scene.servers_down) < servers,
        };
        let state = if has_majority {
            (say!("sessions", "세션"), Tone::Soft)
        } else {
            (say!("no majority", "과반수 없음"), Tone::Bad)
        };
        card(frame, "zookeeper", row, &verbatim("ZooKeeper"), &state, items);
    }
    session(frame, row, items);
}

/// Draws the frame of a row, with its name and a note.
pub fn card(frame: &Frame<'_>, key: &str, row: Row, name: &Words, (note, tone): &(Words, Tone), items: &mut Items) {
    let shapes = items.add(key, 0, row.top);
    let layout = frame.layout;
    let x = layout.pick(17, 13);
    shapes.framed(layout.card(row), 10, Tone::Card, Tone::Line, "");
    shapes.words(x, 19, name, Font::new(layout.pick(16, 13), Tone::Ink).bold());
    shapes.words(x, 34, note, Font::new(layout.pick(12, 11), *tone));
}

fn decision(frame: &Frame<'_>, shapes: &mut Svg) {
    let Some(decision) = &frame.scene.decision else { return };
    let list = |ids: &[_]| {
        if ids.is_empty() {
            "–".to_owned()
        } else {
            joined(ids, ",")
        }
    };
    let mut fields = vec![
        (say!("leader", "리더"), list(decision.leader.as_slice())),
        (say!("epoch", "에포크"), decision.leader_epoch.0.to_string()),
    ];
    fields.extend(frame.shows(Layer::Isr).then(|| (verbatim("ISR"), list(&decision.isr))));
    let has_elr = frame.shows(Layer::Elr) && !decision.elr.is_empty();
    fields.extend(has_elr.then(|| (verbatim("ELR"), list(&decision.elr))));
    named_values(frame, fields, shapes);
}

/// Draws values side by side, each below its name.
pub fn named_values(frame: &Frame<'_>, fields: Vec<(Words, String)>, shapes: &mut Svg) {
    let (name_font, font) = (
        Font::new(11, Tone::Soft),
        Font::new(frame.layout.pick(16, 14), Tone::Ink).bold(),
    );
    let room = frame.layout.lane_x - frame.layout.log_x - 16;
    let mut x = 0;
    for (name, value) in fields {
        if x + name_font.width_of(&name) > room + 6 {
            break;
        }
        shapes.words(x, 17, &name, name_font);
        shapes.text(x, 34, font.fitted(&value, room - x), font);
        x += name_font.width_of(&name).max(font.width(&value)) + frame.layout.pick(28, 10);
    }
}

/// Returns the part of a timer that is left, in percent and in whole seconds.
pub fn time_left(timer: &Timer, now: Position) -> (u8, u64) {
    let left_us = timer.deadline_us.saturating_sub(now).min(timer.length_us);
    (
        (100 * left_us).div_ceil(timer.length_us.max(1)) as u8,
        (left_us + 500_000) / 1_000_000,
    )
}

/// Draws the session of the silent broker that has least time left.
fn session(frame: &Frame<'_>, row: Row, items: &mut Items) {
    let (scene, now) = (frame.scene, frame.framing.now);
    let is_silent = |timer: &Timer| scene.is_silent(timer.subject, &timer.owner);
    let first_leader = frame.footage.leaders.iter().find_map(|(_, leader)| Some((*leader)?.0));
    let sessions = scene.timers.values().filter(|timer| {
        let is_running = scene.control.live.contains(&timer.subject);
        let has_just_expired = (timer.deadline_us..timer.deadline_us + EXPIRED_US).contains(&now);
        let is_wanted = is_silent(timer) || (frame.shows(Layer::Session) && first_leader == Some(timer.subject));
        // Without a majority, no session ends.
        let is_current = scene.control.has_majority && ((is_running && now <= timer.deadline_us) || has_just_expired);
        let is_drawn = frame.footage.rows.contains(&timer.subject) || scene.control.active == Some(timer.subject.0);
        timer.kind == TimerKind::Session && is_drawn && is_wanted && is_current
    });
    let Some(timer) = sessions.min_by_key(|timer| (!is_silent(timer), timer.deadline_us)) else {
        return;
    };
    let tone = if is_silent(timer) { Tone::Bad } else { Tone::Ink };
    let (share, seconds) = time_left(timer, now);
    let (id, length) = (timer.subject, timer.length_us / 1_000_000);
    let x = frame.layout.log_x + 20;
    items
        .add_timer(format_args!("session{id}"), x, row.middle(), share)
        .ring(13, tone);
    let left = match share {
        0 => say!("expired", "만료됨"),
        _ => say!("{seconds} s of {length} s left", "{length}초 중 {seconds}초 남음"),
    };
    let shapes = items.add_early("session-left", x + 24, row.top);
    shapes.words(
        0,
        17,
        &say!("session of broker {id}", "브로커 {id}의 세션"),
        Font::new(11, Tone::Soft),
    );
    shapes.words(0, 33, &left, Font::new(frame.layout.pick(15, 13), tone).bold());
}
