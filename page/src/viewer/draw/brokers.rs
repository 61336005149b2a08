//! Draws the card of each broker with its role, and the frames around the members of the ISR.

use models::terms::Disk;
use models::terms::ids::BrokerId;
use scenarios::lab::Words;
use sim_explain::steps::{ProcessStage, ReplicaRole};

use super::frame::{Frame, Layer};
use super::layout::Row;
use super::shapes::{Font, Items, Rect, Svg, Tone};
use crate::viewer::disk_captions;
use crate::viewer::scene::{Broker, Ending};
use crate::words::say;

/// The distance between a card and the frame of the ISR.
const PADDING: i32 = 6;

pub fn draw(frame: &Frame<'_>, items: &mut Items) {
    let rows = frame.footage.rows.iter().zip(&frame.layout.brokers);
    let groups = isr_groups(frame);
    for (at, group) in groups.iter().enumerate() {
        let rect = Rect::new(1, 0, frame.layout.lane_x - 2, group.height + 2 * PADDING);
        let shapes = items.add(format_args!("isr{at}"), 0, group.top - PADDING);
        shapes.framed(rect, 10 + PADDING, Tone::Isr, Tone::IsrEdge, "stroke-width='1.5'");
    }
    for (id, broker, row) in frame.brokers() {
        card(frame, id, broker, row, items);
    }
    for (at, group) in groups.iter().enumerate() {
        tag(
            items.add(format_args!("isr-tag{at}"), 16, group.top - PADDING),
            "ISR",
            Tone::IsrTag,
            Tone::Page,
        );
    }
    let elr = frame.scene.decision.iter().flat_map(|decision| &decision.elr);
    for (id, row) in rows.filter(|(id, _)| frame.shows(Layer::Elr) && elr.clone().any(|member| member == *id)) {
        tag(
            items.add(format_args!("elr{id}"), 16, row.top),
            "ELR",
            Tone::Card,
            Tone::IsrTag,
        );
    }
}

/// Returns the range of each group of neighbours in the ISR.
fn isr_groups(frame: &Frame<'_>) -> Vec<Row> {
    let rows = frame.footage.rows.iter().zip(&frame.layout.brokers);
    let rows: Vec<(bool, Row)> = rows.map(|(id, row)| (frame.scene.isr().contains(id), *row)).collect();
    let groups = rows.chunk_by(|one, next| one.0 == next.0);
    let members = groups.filter(|group| group[0].0 && frame.shows(Layer::Isr));
    let range = |group: &[(bool, Row)]| Row {
        top: group[0].1.top,
        height: group[group.len() - 1].1.bottom() - group[0].1.top,
    };
    members.map(range).collect()
}

fn tag(shapes: &mut Svg, name: &str, fill: Tone, ink: Tone) {
    shapes.framed(Rect::new(0, -8, 34, 16), 8, fill, Tone::IsrTag, "");
    shapes.text(17, 4, name, Font::new(11, ink).bold().centred());
}

fn card(frame: &Frame<'_>, id: BrokerId, broker: &Broker, row: Row, items: &mut Items) {
    let layout = frame.layout;
    let shapes = items.add(format_args!("card{id}"), 0, row.top);
    let rect = layout.card(row);
    let epoch = broker.replica.leader_epoch;
    let leads = broker.leading().is_some();
    if broker.is_up() {
        shapes.framed(rect, 10, Tone::Card, Tone::Line, "")
    } else {
        shapes.framed(rect, 10, Tone::None, Tone::Edge, "stroke-dasharray='3 4'")
    };
    if leads {
        let (right, straight) = (layout.log_x - layout.pick(14, 5), row.height - 20);
        shapes.area(
            format_args!("M{right} 0H17q-10 0-10 10v{straight}q0 10 10 10H{right}z"),
            Tone::Epoch(frame.footage.hue(epoch)),
        );
    }
    // The free cluster puts its buttons above the name.
    let (x, y) = (layout.pick(17, 13), (row.height / 2 - 3).max(layout.pick(51, 46)));
    let ink = match (leads, broker.is_up()) {
        (true, _) => Tone::OnEpoch(frame.footage.hue(epoch)),
        (false, true) => Tone::Ink,
        (false, false) => Tone::Soft,
    };
    let name = say!("Broker {id}", "브로커 {id}");
    let size = layout.pick(19, 14) - 2 * i32::from(id.0 > 9) - 2 * i32::from(id.0 > 999);
    shapes.words(x, y, &name, Font::new(size, ink).bold());
    let small = layout.pick(12, 11);
    if !broker.is_up() {
        shapes.cross(x + 4, y + 14, 3, Tone::Bad);
        shapes.words(x + 12, y + 18, &ending(broker), Font::new(small, Tone::Bad).bold());
        if let Some(trouble) = disk_captions::trouble(&broker.directories) {
            shapes.words(x, y + 33, &trouble, Font::new(small, Tone::Bad).bold());
        }
        return;
    }
    let font = Font::new(small, if leads { ink } else { Tone::Soft });
    shapes.words(x, y + 18, &role(frame, id, broker), font);
    if let Some(trouble) = trouble(broker) {
        shapes.words(
            x,
            y + 33,
            &trouble,
            Font::new(small, if leads { ink } else { Tone::Bad }).bold(),
        );
    }
}

fn ending(broker: &Broker) -> Words {
    match broker.ended {
        Some((Ending::Crash, _)) => say!("crashed", "비정상 종료"),
        Some((Ending::PowerLoss, _)) => say!("no power", "정전"),
        Some((Ending::Other, _)) | None => say!("down", "꺼짐"),
    }
}

fn role(frame: &Frame<'_>, id: BrokerId, broker: &Broker) -> Words {
    let number = broker.replica.leader_epoch.0;
    let Words { en, ko } = frame.layout.pick(
        say!("epoch {number}", "에포크 {number}"),
        say!("e{number}", "e{number}"),
    );
    let has_replica = frame
        .scene
        .decision
        .as_ref()
        .is_some_and(|decision| decision.replicas.contains(&id));
    // A trace can end with the election, before the elected broker has learned of it.
    let is_end = frame.footage.is_violated && frame.scene.index == frame.footage.steps().len();
    match broker.replica.role {
        ReplicaRole::Follower { .. } if is_end && frame.scene.elected() == Some(id) => say!("elected", "선출됨"),
        ReplicaRole::Leader(_) => say!("leader, {en}", "리더, {ko}"),
        ReplicaRole::Follower { .. } => say!("follower, {en}", "팔로워, {ko}"),
        ReplicaRole::Offline if has_replica && disk_captions::trouble(&broker.directories).is_some() => {
            say!("offline", "오프라인")
        }
        ReplicaRole::Offline if has_replica => say!("starting", "시작 중"),
        ReplicaRole::Offline => say!("no replica", "복제본 없음"),
    }
}

fn trouble(broker: &Broker) -> Option<Words> {
    match (broker.process.stage, broker.process.disk) {
        (ProcessStage::Paused, _) => Some(say!("paused", "일시 정지")),
        (_, Disk::Stalled) => Some(say!("disk stalls", "디스크 멈춤")),
        (ProcessStage::Stopping, _) => Some(say!("shuts down", "종료 중")),
        _ => disk_captions::trouble(&broker.directories),
    }
}
