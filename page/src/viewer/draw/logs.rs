//! Draws the log of each replica: its records, its holes, its high watermark, and a leader's bars for its followers.

use checker::losses::CopyLossCause;
use models::terms::ids::{BrokerId, Offset};
use scenarios::lab::Words;
use sim_explain::steps::LeaderState;
use sim_explain::stream::{Party, Timer, TimerKind};

use super::control::time_left;
use super::frame::{Frame, Layer};
use super::layout::{BAR_HEIGHT, BARS_MAX};
use super::shapes::{Font, Items, Rect, Tone};
use super::tiles::{Fill, content, gap_tile, mark_damage, remote_tile, tile};
use crate::viewer::scene::{Broker, Hole};
use crate::words::{brokers, say, verbatim};

/// One replica in its row.
struct Replica<'r> {
    frame: &'r Frame<'r>,
    id: BrokerId,
    broker: &'r Broker,
    /// The upper edge of its records.
    top: i32,
}

pub fn draw(frame: &Frame<'_>, items: &mut Items) {
    let layout = frame.layout;
    for (id, broker, row) in frame.brokers() {
        let leading = broker.leading().filter(|_| frame.shows(Layer::Bars));
        // The room for bars is empty in all other rows, so their logs move towards the middle.
        let spare = if leading.is_some() {
            0
        } else {
            (layout.below_log - 18) / 2
        };
        let replica = Replica {
            frame,
            id,
            broker,
            top: row.top + layout.pick(26, 23) + spare,
        };
        replica.records(items);
        replica.holes(items);
        match leading {
            Some(leader) => replica.bars(leader, items),
            None => replica.note(items),
        }
        if broker.is_up() && frame.shows(Layer::Watermark) {
            replica.watermark(leading.map_or(3, |_| layout.below_log + 4), items);
        }
    }
}

impl Replica<'_> {
    fn middle(&self) -> i32 {
        self.top + self.frame.layout.tile_height / 2
    }

    fn foot(&self) -> i32 {
        self.top + self.frame.layout.tile_height
    }

    fn edge(&self, offset: Offset) -> i32 {
        self.frame.layout.log_x + self.frame.columns.edge(offset, self.frame.layout.column_width)
    }

    fn records(&self, items: &mut Items) {
        let (layout, log) = (self.frame.layout, &self.broker.log);
        for (column, offsets) in self.frame.columns.0.iter().enumerate() {
            let offsets = offsets.start.max(log.start.0)..offsets.end.min(log.end.0);
            if offsets.is_empty() {
                continue;
            }
            if offsets.end <= self.broker.local.start.0 {
                let has_epoch = offsets.start >= self.broker.local.epochs_start.0;
                let key = format!("remote{}:{}", self.id, offsets.start);
                remote_tile(
                    self.frame,
                    has_epoch,
                    items.add(key, layout.column_middle(column), self.middle()),
                );
                continue;
            }
            let (flaws, first) = (&self.broker.flaws, Offset(offsets.start));
            if flaws
                .gaps
                .iter()
                .any(|gap| gap.contains(&first) && offsets.end <= gap.end.0)
            {
                if offsets.len() > 1 || self.broker.holes().all(|hole| hole.record.offset != first) {
                    let key = format!("gap{}:{first}", self.id);
                    gap_tile(self.frame, items.add(key, layout.column_middle(column), self.middle()));
                }
                continue;
            }
            let (name, epochs) = content(&offsets, self.broker.records.values());
            let fill = if offsets.end <= log.high_watermark.0 {
                Fill::Solid
            } else {
                Fill::Hollow
            };
            let mut shapes = tile(self.frame, &name, epochs, fill);
            let mut damaged = flaws.damaged.iter();
            if damaged.any(|(batch, _)| batch.start.0 < offsets.end && first < batch.end) {
                mark_damage(self.frame, &mut shapes);
            }
            if self.frame.shows(Layer::Flush) {
                let (half, y) = (layout.column_width / 2 - 7, layout.tile_height / 2 + 5);
                let dots = if offsets.end <= log.flushed.0 {
                    ""
                } else {
                    "stroke-dasharray='0 5'"
                };
                shapes.line(format_args!("M-{half} {y}H{half}"), Tone::Soft, 2, dots);
            }
            let key = format!("record{}:{}", self.id, offsets.start);
            let opacity = if self.broker.is_up() { "1" } else { ".45" };
            let item = items.add(key, layout.column_middle(column), self.middle());
            item.group(format_args!("opacity='{opacity}'"), &shapes);
        }
    }

    fn holes(&self, items: &mut Items) {
        let layout = self.frame.layout;
        let shown = self
            .broker
            .holes()
            .filter_map(|hole| Some((self.frame.columns.of(hole.record.offset)?, hole)));
        let mut shown: Vec<_> = shown.collect();
        shown.sort_by_key(|(column, hole)| (*column, std::cmp::Reverse(hole.at)));
        shown.dedup_by_key(|(column, _)| *column);
        for (column, hole) in &shown {
            let key = format!("hole{}:{}", self.id, hole.record.offset);
            let shapes = items.add(key, layout.column_middle(*column), self.middle());
            let rect = Rect::centred(layout.column_width - 8, layout.tile_height - 2);
            shapes.framed(
                rect,
                6,
                Tone::BadSoft,
                Tone::Bad,
                "stroke-width='1.6' stroke-dasharray='4 3'",
            );
            let font = Font::new(11, Tone::Bad).centred();
            shapes.cross(0, -6, 5, Tone::Bad);
            shapes.text(
                0,
                layout.tile_height / 2 - 5,
                font.fitted(&hole.record.name, rect.width - 2),
                font,
            );
        }
        // The last record tips out of the log, if there is room beside it.
        let has_room =
            |(column, hole): &&(usize, &Hole)| column + 1 < layout.columns && hole.record.offset >= self.broker.log.end;
        if let Some((column, hole)) = shown.last().filter(has_room) {
            let epoch = hole.record.epoch;
            let shapes = tile(self.frame, &hole.record.name, Some((epoch, epoch)), Fill::Removed);
            let item = items.add(
                format_args!("fallen{}", self.id),
                layout.column_middle(column + 1) + 2,
                self.middle(),
            );
            let angle = if layout.column_width > 60 { 10 } else { 20 };
            let style = format!(
                "class='tip' style='--from:-{}px;--angle:{angle}deg'",
                layout.column_width
            );
            item.group(format_args!("{style}"), &shapes);
        }
    }

    fn watermark(&self, overhang: i32, items: &mut Items) {
        let (layout, offset) = (self.frame.layout, self.broker.log.high_watermark);
        let x = self.edge(offset);
        let font = Font::new(11, Tone::Card).bold().centred();
        let name = layout.pick(
            say!("high watermark {offset}", "하이워터마크 {offset}"),
            verbatim(format!("HW {offset}")),
        );
        let width = font.width_of(&name) + 12;
        let is_cause = |cause: &CopyLossCause| matches!(cause, CopyLossCause::OwnHighWatermark { .. });
        let tone = if self.broker.holes().any(|hole| is_cause(&hole.cause)) {
            Tone::Bad
        } else {
            Tone::Ink
        };
        let (top, height) = (layout.pick(-21, -19), 16);
        let committed = items.add(format_args!("committed{}", self.id), layout.log_x + 3, self.top + top);
        committed.rect(Rect::new(0, 0, x - layout.log_x - 3, height), 4, Tone::Track);
        if x - layout.log_x > width + 76 {
            committed.words(7, 12, &say!("committed", "커밋됨"), Font::new(11, Tone::Soft));
        }
        // The flag points to the committed records. Without room there, it points the other way.
        let left = if x - layout.log_x >= width { 1 - width } else { -1 };
        let shapes = items.add(format_args!("watermark{}", self.id), x, self.top);
        shapes.line(
            format_args!("M0 {}V{}", top + 2, layout.tile_height + overhang),
            tone,
            2,
            "",
        );
        shapes.rect(Rect::new(left, top, width, height), 3, tone);
        shapes.words(left + width / 2, top + 12, &name, font);
    }

    fn bars(&self, leader: &LeaderState, items: &mut Items) {
        let (layout, scene) = (self.frame.layout, self.frame.scene);
        for (at, (follower, end)) in (0..).zip(leader.followers.iter().take(BARS_MAX)) {
            let y = self.foot() + 9 + at * BAR_HEIGHT;
            let length = end.map_or(0, |end| self.edge(end) - layout.log_x - 3).max(0);
            let is_in_sync = leader.isr.contains(follower);
            let shapes = items.add(format_args!("bar{}:{follower}", self.id), layout.log_x + 3, y);
            let (fill, end_mark, ink) = if is_in_sync {
                (Tone::Isr, Tone::IsrTag, Tone::Ink)
            } else {
                (Tone::Track, Tone::Edge, Tone::Soft)
            };
            shapes.rect(Rect::new(0, 0, length, 14), 3, fill);
            shapes.rect(Rect::new(length - 2, 0, 3, 14), 0, end_mark);
            let offset = end.map_or_else(|| "?".to_owned(), |end| end.to_string());
            let wide = say!(
                "sees broker {follower} at {offset}",
                "브로커 {follower}: 오프셋 {offset}"
            );
            let name = layout.pick(wide, say!("broker {follower}", "브로커 {follower}"));
            let font = Font::new(11, ink);
            // The name stands in the bar, or else behind it. It must not cross the line of the high watermark.
            let (room, watermark) = (
                font.width_of(&name) + 12,
                self.edge(self.broker.log.high_watermark) - layout.log_x - 3,
            );
            let is_free = |left: i32| !(left + 6..left + room).contains(&watermark);
            let (own, other) = (Party::Broker(self.id), Party::Broker(*follower));
            let is_silent = scene.is_silent(*follower, &own) || scene.is_cut(&own, &other);
            let timer = scene.timers.get(&(TimerKind::Lag, *follower));
            // Only a follower that lacks a record can lag. The scene still has the cancelled timer of one that has caught up.
            let is_lagging = is_in_sync && is_silent && *end != Some(self.broker.log.end);
            let timer = timer.filter(|timer| is_lagging && timer.owner == own);
            let lag_left = timer.map(|timer| self.lag(timer, y, items));
            let right = lag_left.unwrap_or(layout.lane_x - 3) - layout.log_x - 3;
            let places = [(room <= length).then_some(0), Some(length), Some(watermark)];
            let x = places
                .into_iter()
                .flatten()
                .find(|left| is_free(*left) && left + room <= right);
            let shapes = items.add(format_args!("bar-name{}:{follower}", self.id), layout.log_x + 3, y);
            shapes.words(6 + x.unwrap_or(0), 11, &name, font);
        }
    }

    /// Draws the time until a follower leaves the ISR, at the right end of its bar. Returns the left edge of the text.
    fn lag(&self, timer: &Timer, y: i32, items: &mut Items) -> i32 {
        let (layout, follower) = (self.frame.layout, timer.subject);
        let (share, seconds) = time_left(timer, self.frame.framing.now);
        let key = format!("lag{}:{follower}", self.id);
        items
            .add_timer(key, layout.lane_x - 20, y + 7, share)
            .ring(6, Tone::Bad);
        let wide = match share {
            0 => say!("out at the next check", "다음 검사에서 제외"),
            _ => say!("{seconds} s of lag left", "남은 시간 {seconds}초"),
        };
        let left = layout.pick(wide, say!("{seconds} s", "{seconds}초"));
        let font = Font::new(11, Tone::Bad).bold().ending();
        let (width, usual) = (font.width_of(&left), layout.lane_x - 31);
        // The line of the high watermark must not cross the text.
        let watermark = self.edge(self.broker.log.high_watermark);
        let right = if (usual - width - 2..usual + 3).contains(&watermark) {
            watermark - 5
        } else {
            usual
        };
        let shapes = items.add_early(format_args!("lag-left{}:{follower}", self.id), right, y + 11);
        shapes.words(0, 0, &left, font);
        right - width
    }

    fn note(&self, items: &mut Items) {
        if let Some((note, tone)) = self.note_text().or_else(|| self.expansion_text()) {
            let layout = self.frame.layout;
            let shapes = items.add(format_args!("note{}", self.id), layout.log_x + 3, self.foot() + 20);
            shapes.words(0, 0, &note, Font::new(layout.pick(13, 11), tone).bold());
        }
    }

    /// Names the followers that a leader has asked to add to the ISR, if a record has to wait for them.
    fn expansion_text(&self) -> Option<(Words, Tone)> {
        let log = &self.broker.log;
        let leader = self.broker.leading().filter(|_| log.high_watermark < log.end)?;
        let added = leader
            .proposed_isr
            .iter()
            .flatten()
            .filter(|id| !leader.isr.contains(id));
        let ids: Vec<u32> = added.map(|id| id.0).collect();
        let Words { en, ko } = (!ids.is_empty()).then(|| brokers(&ids))?;
        Some((say!("also waits for {en}", "{ko}도 기다림"), Tone::Soft))
    }

    fn note_text(&self) -> Option<(Words, Tone)> {
        let followed = self.frame.framing.followed.filter(|_| self.broker.leading().is_some());
        if let Some(name) = followed.filter(|name| self.frame.scene.lost_record(name).is_some() && name.len() <= 8) {
            return Some((say!("leads without {name}", "{name} 없이 리더가 됨"), Tone::Bad));
        }
        if self.broker.log.start < self.broker.local.epochs_start.min(self.broker.local.start) {
            return Some((
                say!("no epochs for remote records", "원격 레코드의 에포크 없음"),
                Tone::Bad,
            ));
        }
        if let Some((batch, damage)) = self.broker.flaws.damaged.first() {
            let (offset, field) = (batch.start, damage.name());
            let note = say!("damaged {field} at offset {offset}", "오프셋 {offset} 손상");
            return Some((note, Tone::Bad));
        }
        let note = match self.broker.holes().last()?.cause {
            CopyLossCause::OwnHighWatermark { .. } => say!("cut at its own watermark", "자기 워터마크에서 자름"),
            CopyLossCause::LogStart { .. } => say!("took the leader's log start", "리더의 로그 시작을 따름"),
            CopyLossCause::Files(_) | CopyLossCause::Skipped => say!("lost from its files", "파일에서 사라짐"),
            CopyLossCause::Divergence { .. } | CopyLossCause::BelowHighWatermark { .. } => {
                say!("cut to match the leader", "리더에 맞춰 자름")
            }
            CopyLossCause::Power => say!("not flushed, so lost", "플러시 전이라 사라짐"),
            CopyLossCause::Wipe | CopyLossCause::Directory(_) | CopyLossCause::Otherwise => {
                say!("lost with the disk", "디스크와 함께 사라짐")
            }
        };
        Some((note, Tone::Bad))
    }
}
