//! The badge above a picture of a lesson. A step names the subject of its badge, and the run supplies the answer.

use std::collections::BTreeMap;

use models::terms::ids::BrokerId;
use scenarios::lab::Words;
use serde::Deserialize;
use sim_explain::stream::Program;

use crate::viewer::captions::{self, Mood, duration};
use crate::viewer::film::{Camera, Film};
use crate::viewer::footage::Footage;
use crate::viewer::scene::{Position, Scene};
use crate::words::{say, subject};

/// The subject of a badge. Brokers are numbers, and records are their values.
#[derive(Clone, Debug, Deserialize)]
pub enum Badge {
    /// The viewer's own verdict, which names the worst thing that is true.
    Usual,
    /// The response that the producer has for this record.
    Write(String),
    /// Whether this record is lost or survives.
    Fate(String),
    /// Whether two replicas have different records at one offset.
    Logs,
    Leader,
    /// The time for which the partition has had no working leader.
    Outage,
    /// Whether this broker runs, and is in the ISR.
    Broker(u32),
    /// Whether the cluster has an active controller.
    Controller,
}

impl Badge {
    /// Gives a picture this badge. The camera has just taken it, and `shot` is its place in the reel.
    pub(crate) fn replace_verdict(&self, camera: &Camera<'_>, film: &mut Film, shot: usize) {
        let shot = &mut film.reels[camera.reel()].shots[shot];
        let Some((mood, Words { en, ko })) = self.verdict(camera.footage, &camera.scene, shot.position) else {
            return;
        };
        let (texts, text) = (&mut film.texts.values, (en, ko));
        shot.mood = mood;
        shot.verdict = texts.iter().position(|known| *known == text).unwrap_or(texts.len());
        if shot.verdict == texts.len() {
            texts.push(text);
        }
    }

    /// Returns `None` if the usual verdict stays.
    fn verdict(&self, footage: &Footage, scene: &Scene, now: Position) -> Option<(Mood, Words)> {
        Some(match self {
            Self::Usual => return None,
            Self::Write(record) => return write(scene, record),
            Self::Fate(record) => captions::verdict(footage, scene, Some(record), true),
            Self::Logs if logs_differ(scene) => (Mood::Bad, say!("Logs differ", "로그 불일치")),
            Self::Logs => (Mood::Good, say!("Logs agree", "로그 일치")),
            Self::Leader => leader(scene),
            Self::Outage => {
                let Words { en, ko } = duration(leaderless_us(footage, now));
                (Mood::Open, say!("Outage {en}", "장애 {ko}"))
            }
            Self::Broker(id) => broker(scene, BrokerId(*id)),
            Self::Controller if scene.running_controller().is_none() => {
                (Mood::Bad, say!("No controller", "컨트롤러 없음"))
            }
            Self::Controller => (Mood::Good, say!("Controller active", "컨트롤러 동작 중")),
        })
    }
}

/// Returns `None` before a producer has sent the record.
fn write(scene: &Scene, record: &str) -> Option<(Mood, Words)> {
    if scene.acknowledged.iter().any(|ack| ack.record == record) {
        // An acknowledgement is good news only if the real leader has the record.
        let leader = scene.working_leader().and_then(|(id, _)| scene.brokers.get(&id));
        let is_kept = leader.is_some_and(|leader| scene.can_read(leader, record));
        let mood = if is_kept { Mood::Good } else { Mood::Bad };
        Some((mood, say!("{record} is acknowledged", "{record} 확인 응답")))
    } else if scene.failed.as_deref() == Some(record) {
        Some((
            Mood::Open,
            say!("{record} is not acknowledged", "{record} 확인 응답 없음"),
        ))
    } else {
        let is_waiting = scene.waiting.iter().any(|waiting| waiting == record);
        is_waiting.then(|| (Mood::Open, say!("{record} waits", "{record} 대기 중")))
    }
}

/// A log that is only shorter agrees, because its follower can still fetch the rest.
fn logs_differ(scene: &Scene) -> bool {
    let mut first_seen = BTreeMap::new();
    let mut records = scene.brokers.values().flat_map(|broker| &broker.records);
    records.any(|(offset, record)| *first_seen.entry(offset).or_insert(&record.name) != &record.name)
}

fn leader(scene: &Scene) -> (Mood, Words) {
    match scene.working_leader() {
        Some((id, _)) => (Mood::Open, say!("Broker {id} leads", "리더: 브로커 {id}")),
        None => (Mood::Bad, say!("No leader", "리더 없음")),
    }
}

fn leaderless_us(footage: &Footage, now: Position) -> u64 {
    let ends = footage.leaders.iter().skip(1).map(|(begin, _)| *begin).chain([now]);
    let bands = footage.leaders.iter().zip(ends);
    bands
        .filter(|((_, leader), _)| leader.is_none())
        .map(|((begin, _), end)| end.min(now).saturating_sub(*begin))
        .sum()
}

fn broker(scene: &Scene, id: BrokerId) -> (Mood, Words) {
    let ko = subject(format!("브로커 {id}"));
    if matches!(scene.program(id), Some(Program::Unsupported(_))) {
        (Mood::Bad, say!("Broker {id} cannot start", "{ko} 시작 못 함"))
    } else if scene.brokers.get(&id).is_none_or(|broker| !broker.is_up()) {
        (Mood::Open, say!("Broker {id} is down", "{ko} 꺼짐"))
    } else if scene.isr().contains(&id) {
        (Mood::Open, say!("Broker {id} is in the ISR", "{ko} ISR에 있음"))
    } else {
        (Mood::Open, say!("Broker {id} is not in the ISR", "{ko} ISR에 없음"))
    }
}
