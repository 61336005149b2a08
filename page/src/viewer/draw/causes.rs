//! Draws the causes of a record's fate, each beside its node and with its time.

use checker::losses::Exclusion;
use models::terms::ids::BrokerId;
use scenarios::lab::Words;

use super::frame::Frame;
use super::layout::Row;
use super::shapes::{Font, Items, Tone};
use super::strip::label;
use crate::viewer::captions;
use crate::viewer::scene::{Broker, Ending, Position};
use crate::words::{capitalized, say, subject};

struct Cause {
    at: Option<Position>,
    text: Words,
    tone: Tone,
}

impl Cause {
    fn plain(at: Option<Position>, text: Words) -> Self {
        let tone = Tone::Ink;
        Self { at, text, tone }
    }
}

pub fn draw(frame: &Frame<'_>, record: &str, items: &mut Items) {
    let (layout, scene) = (frame.layout, frame.scene);
    let mut causes: Vec<(Row, Cause)> = Vec::new();
    if let Some(ack) = scene.acknowledged.iter().rfind(|ack| ack.record == record) {
        let text = say!("{record}\u{a0}is acknowledged", "{record} 확인 응답을 받습니다");
        causes.push((layout.producer, Cause::plain(Some(ack.at), text)));
    }
    for (id, broker, row) in frame.brokers() {
        let cause = of_damage(id, broker, record).or_else(|| of_broker(frame, id, broker, record));
        causes.extend(cause.map(|cause| (row, cause)));
    }
    if let Some(election) = scene.election {
        let text = capitalized(captions::election(election.leader, election.choice));
        let row = Row {
            height: layout.sessions.unwrap_or(layout.controller).bottom() - layout.controller.top,
            ..layout.controller
        };
        causes.push((row, Cause::plain(Some(election.at), text)));
    }
    let x = layout.lane_x + layout.pick(12, 6);
    let causes = in_order_of_time(causes);
    if let (Some((first, _)), Some((last, _))) = (causes.first(), causes.last()) {
        let (top, bottom) = (first.middle(), last.middle());
        items
            .add("causes", x, 0)
            .line(format_args!("M0 {top}V{bottom}"), Tone::Edge, 1, "");
    }
    for (at, (row, cause)) in causes.iter().enumerate() {
        let shapes = items.add(format_args!("cause{at}"), x, row.middle());
        let is_decisive = cause.tone != Tone::Ink;
        shapes.circle(0, 0, 7, Tone::Page);
        let (radius, fill) = if is_decisive { (6, cause.tone) } else { (4, Tone::Soft) };
        shapes.circle(0, 0, radius, fill);
        let font = Font::new(layout.pick(15, 11), cause.tone);
        let font = if is_decisive { font.bold() } else { font };
        let (indent, line_height) = (layout.pick(14, 9), font.size + 2);
        let time = cause.at.map(|at| label(frame, at));
        let (time_en, time_ko) = time.as_ref().map(|time| (&time.en, &time.ko)).unzip();
        for (language, text, time) in [("en", &cause.text.en, time_en), ("ko", &cause.text.ko, time_ko)] {
            let lines = font.wrapped(text, layout.width - x - indent, 5);
            let centred_y = 4 - (lines.len() as i32 - 1 + i32::from(time.is_some())) * line_height / 2;
            // The text of the first row must not leave the picture.
            let mut y = centred_y.max(font.size - row.middle());
            if let Some(time) = time {
                shapes.text_in(Some(language), indent, y, time, Font::new(11, Tone::Soft));
                y += line_height;
            }
            for (at, line) in (0..).zip(&lines) {
                shapes.text_in(Some(language), indent, y + at * line_height, line, font);
            }
        }
    }
}

/// The causes read as the course of time, so they leave their rows if these have another order. Each one names its broker.
fn in_order_of_time(causes: Vec<(Row, Cause)>) -> Vec<(Row, Cause)> {
    let (rows, mut causes): (Vec<Row>, Vec<Cause>) = causes.into_iter().unzip();
    if !causes.iter().filter_map(|cause| cause.at).is_sorted() {
        causes.sort_by_key(|cause| cause.at.unwrap_or(Position::MAX));
    }
    rows.into_iter().zip(causes).collect()
}

/// Returns the cause for a record that is in a broker's log, but that no reader can get from it.
fn of_damage(id: BrokerId, broker: &Broker, record: &str) -> Option<Cause> {
    let own = broker.local_records().rfind(|own| own.name == record)?;
    broker.flaws.hides(own.offset).then(|| Cause {
        at: None,
        text: say!(
            "Broker {id} has a damaged {record}",
            "브로커 {id}의 {record} 레코드가 손상되었습니다"
        ),
        tone: Tone::Bad,
    })
}

/// Returns the last thing that decided about a broker's copy of the record.
fn of_broker(frame: &Frame<'_>, id: BrokerId, broker: &Broker, record: &str) -> Option<Cause> {
    let ko = subject(format!("브로커 {id}"));
    if let Some(hole) = broker.removed.iter().rfind(|hole| hole.record.name == record) {
        return Some(Cause {
            at: Some(hole.at),
            text: capitalized(captions::removal(id, record, &hole.cause)),
            tone: Tone::Bad,
        });
    }
    let has_record = frame.scene.can_read(broker, record);
    let lost = frame.scene.lost_record(record);
    let is_remote = lost.is_some_and(|lost| lost.offset < broker.local.start);
    if frame.scene.working_leader().is_some_and(|(leader, _)| leader == id) {
        let (text, tone) = match has_record {
            true => (
                say!(
                    "Broker {id} still has {record}, and leads",
                    "{ko} {record} 레코드를 가진 채 리더가 됩니다"
                ),
                Tone::Good,
            ),
            false if is_remote => (
                say!(
                    "Broker {id} cannot find {record} in the store",
                    "{ko} 저장소에서 {record} 레코드를 찾지 못합니다"
                ),
                Tone::Bad,
            ),
            false => (
                say!(
                    "Broker {id} never got {record}",
                    "{ko} {record} 레코드를 받지 못했습니다"
                ),
                Tone::Bad,
            ),
        };
        return Some(Cause { at: None, text, tone });
    }
    let mut copies = lost.into_iter().flat_map(|lost| &lost.copies);
    let is_distrusted = copies.any(|copy| copy.broker == id && copy.exclusion == Some(Exclusion::UncleanShutdown));
    Some(match (broker.ended.filter(|_| !broker.is_up()), broker.left_isr) {
        _ if is_distrusted => Cause::plain(
            None,
            say!(
                "Broker {id} is not trusted after its crash",
                "{ko} 비정상 종료 뒤 신뢰를 잃습니다"
            ),
        ),
        (Some((Ending::Crash, at)), _) => Cause::plain(Some(at), say!("Broker {id} crashes", "{ko} 비정상 종료됩니다")),
        (Some((Ending::PowerLoss, at)), _) => Cause::plain(
            Some(at),
            say!("Broker {id} loses power", "브로커 {id}의 전원이 나갑니다"),
        ),
        (Some((Ending::Other, at)), _) => Cause::plain(Some(at), say!("Broker {id} stops", "{ko} 종료됩니다")),
        (None, Some(at)) if !frame.scene.isr().contains(&id) => {
            Cause::plain(Some(at), say!("Broker {id} leaves the ISR", "{ko} ISR에서 빠집니다"))
        }
        (None, _) => return None,
    })
}
