//! Draws the release or the mode of each broker, and the levels or the migration state of the cluster.

use models::terms::migration::Mode;
use scenarios::lab::Words;
use sim_explain::stream::Program;

use super::control::{card, named_values};
use super::frame::Frame;
use super::shapes::{Font, Items, Rect, Tone};
use crate::words::{say, verbatim};

pub fn draw(frame: &Frame<'_>, items: &mut Items) {
    let (layout, values) = (frame.layout, &frame.scene.versions.cluster);
    let Some(row) = layout.versions.filter(|_| !values.is_empty()) else {
        return;
    };
    let note = if frame.scene.control.has_zookeeper {
        say!("migration", "마이그레이션")
    } else {
        say!("levels", "기능 레벨")
    };
    let name = say!("Cluster", "클러스터");
    card(frame, "cluster", row, &name, &(note, Tone::Soft), items);
    let values = values.iter().map(|(name, value)| (verbatim(name), value.clone()));
    named_values(
        frame,
        values.take(layout.pick(3, 2)).collect(),
        items.add("versions", layout.log_x + 6, row.top),
    );

    for (id, row) in frame.footage.rows.iter().zip(&layout.brokers) {
        let Some((text, tone)) = frame.scene.program(*id).map(label) else {
            continue;
        };
        let font = Font::new(11, tone).bold().centred();
        let width = font.width_of(&text) + 14;
        let shapes = items.add(format_args!("program{id}"), 56, row.top - 3);
        shapes.framed(Rect::new(0, -8, width, 16), 8, Tone::Card, tone, "");
        shapes.words(width / 2, 4, &text, font);
    }
}

fn label(program: &Program) -> (Words, Tone) {
    match program {
        Program::Release(release) => (verbatim(format!("Kafka {release}")), Tone::Ink),
        Program::Unsupported(release) => (
            say!(
                "Kafka {release}: unsupported level",
                "Kafka {release}: 지원하지 않는 레벨"
            ),
            Tone::Bad,
        ),
        Program::Mode(Mode::ZooKeeper) => (verbatim("ZooKeeper"), Tone::Ink),
        Program::Mode(Mode::Hybrid) => (say!("hybrid", "하이브리드"), Tone::Ink),
        Program::Mode(Mode::Kraft) => (verbatim("KRaft"), Tone::Ink),
    }
}
