//! Draws a row for each consumer, with its offset in the columns of the logs.

use models::terms::ids::Offset;
use scenarios::lab::Words;
use sim_core::words::plural;

use super::control::card;
use super::frame::Frame;
use super::shapes::{Font, Items, Rect, Tone};
use crate::viewer::consumers::{Consumer, GroupOffset};
use crate::words::{say, verbatim};

pub fn draw(frame: &Frame<'_>, items: &mut Items) {
    let layout = frame.layout;
    for (at, (consumer, row)) in frame.footage.consumers().iter().zip(&layout.consumers).enumerate() {
        let (Consumer::Client(name) | Consumer::Group(name)) = consumer;
        let note = verbatim(Font::new(layout.pick(12, 11), Tone::Soft).fitted(name, layout.log_x - 20));
        let title = say!("Consumer", "컨슈머");
        let key = format!("consumer{at}");
        card(frame, &key, *row, &title, &(note, Tone::Soft), items);
        let (flag, state) = match consumer {
            Consumer::Client(_) => {
                let flag = |offset: &u32| (*offset, say!("fetches from {offset}", "{offset}부터 읽음"));
                (frame.scene.fetches.get(name).map(flag), None)
            }
            Consumer::Group(_) => {
                let group = frame
                    .footage
                    .groups(frame.scene)
                    .iter()
                    .find(|group| group.name == *name);
                let flag = |offset: u32| (offset, say!("committed {offset}", "커밋 {offset}"));
                (
                    group.and_then(|group| group.committed).map(flag),
                    group.map(|group| state_of(frame, group)),
                )
            }
        };
        if let Some((offset, text)) = flag {
            let font = Font::new(11, Tone::Ink).bold().centred();
            let (x, width) = (
                frame.columns.edge(Offset(offset), layout.column_width),
                font.width_of(&text) + 12,
            );
            // The flag points to the records that are read, as far as there is room for it.
            let left = -width.min(x);
            let shapes = items.add(format_args!("consumer-offset{at}"), layout.log_x + x, row.top);
            shapes.framed(Rect::new(left, 7, width, 16), 3, Tone::Track, Tone::Ink, "");
            shapes.area(format_args!("M0 -3l5 10h-10z"), Tone::Ink);
            shapes.words(left + width / 2, 19, &text, font);
        }
        if let Some(state) = state {
            let shapes = items.add(format_args!("consumer-state{at}"), layout.log_x + 3, row.top + 36);
            shapes.words(0, 0, &state, Font::new(11, Tone::Soft));
        }
    }
}

/// Returns the number of members, and the lag if the partition has a leader.
fn state_of(frame: &Frame<'_>, group: &GroupOffset) -> Words {
    let count = group.member_count;
    let members = plural(count, "member", "members");
    let leader = frame
        .scene
        .working_leader()
        .and_then(|(id, _)| frame.scene.brokers.get(&id));
    match (group.committed, leader) {
        (Some(offset), Some(leader)) => {
            let lag = i64::from(leader.log.high_watermark.0) - i64::from(offset);
            say!("{count} {members}, lag {lag}", "멤버 {count}개, 랙 {lag}")
        }
        (Some(_), None) => say!("{count} {members}", "멤버 {count}개"),
        (None, _) => say!("{count} {members}, no offset", "멤버 {count}개, 오프셋 없음"),
    }
}
