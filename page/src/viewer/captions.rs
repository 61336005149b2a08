//! Words the steps and the state of a scene, in English and Korean.

use checker::losses::CopyLossCause;
use models::terms::ids::{BrokerId, Node};
use models::terms::{Choice, Event, Timer};
use scenarios::lab::Words;
use serde::Serialize;
use sim_core::words::{joined, plural};
use sim_explain::steps::ReplicaRole;
use sim_explain::stream::availability::Writes;
use sim_explain::stream::{Cause, Fact, Field, Message, Party, State, Step};

use super::footage::Footage;
use super::scene::{Scene, is_group_change};
use super::{disk_captions, tier_captions};
use crate::words::{say, sentences, subject, verbatim};

/// Number of sentences about one step.
const SENTENCES_MAX: usize = 3;

/// Returns `broker 2`, `the controller` or `client c1`.
pub fn party(party: &Party) -> Words {
    match party {
        Party::Broker(id) => say!("broker {id}", "브로커 {id}"),
        Party::Controller => say!("the controller", "컨트롤러"),
        Party::ZooKeeper => verbatim("ZooKeeper"),
        Party::Store => say!("the remote store", "원격 저장소"),
        Party::Client(name) => say!("client {name}", "클라이언트 {name}"),
    }
}

/// Returns `Fetch`, or `Fetch response`.
pub fn message_name(message: &Message) -> String {
    if message.response {
        format!("{} response", message.api)
    } else {
        message.api.clone()
    }
}

/// Returns `offset 3, epoch 1`.
pub fn message_fields(message: &Message) -> String {
    let fields = message.fields.iter().map(|(name, value)| {
        let value = match value {
            Field::Number(number) => number.to_string(),
            Field::Brokers(ids) => joined(ids, ","),
            Field::Text(text) => text.clone(),
        };
        match *name {
            "high_watermark" => format!("HW {value}"),
            "isr" => format!("ISR {value}"),
            "end_offset" => format!("ends at {value}"),
            "acks" | "delete" | "wantShutDown" => format!("{name}={value}"),
            "error" | "path" | "log" | "result" | "content" => value,
            _ => format!("{name} {value}"),
        }
    });
    joined(fields, ", ")
}

/// Returns `Fetch (offset 3) from broker 2 to broker 1`.
pub fn message(message: &Message) -> Words {
    let records = message.records.iter().map(|(name, _)| name.clone());
    let content = records.chain(Some(message_fields(message)).filter(|fields| !fields.is_empty()));
    let name = match joined(content, ", ").as_str() {
        "" => message_name(message),
        content => format!("{} ({content})", message_name(message)),
    };
    let (Words { en, ko }, Words { en: to, ko: ko_to }) = (party(&message.from), party(&message.to));
    say!("{name} from {en} to {to}", "{ko} → {ko_to}: {name}")
}

/// Describes the last step of a scene: its cause, then its results.
pub fn step(footage: &Footage, scene: &Scene) -> Words {
    let Some(step) = scene.index.checked_sub(1).map(|last| &footage.steps()[last]) else {
        return say!("This is the state before the first step.", "첫 단계 전의 상태입니다.");
    };
    let mut all: Vec<Words> = cause(footage, step).into_iter().collect();
    if is_group_change(step) {
        all.extend(groups(footage, scene));
    }
    // Of a batch, only the last record is named.
    let kinds = step
        .facts
        .chunk_by(|one, next| std::mem::discriminant(one) == std::mem::discriminant(next));
    all.extend(kinds.filter_map(<[Fact]>::last).map(fact));
    all.extend(step.changes.iter().filter_map(|change| match &change.state {
        State::RemoteTier(store) if step.facts.is_empty() => Some(tier_captions::health(store)),
        State::Decision(Some(decision)) => {
            let isr = joined(&decision.isr, ",");
            Some(match isr.as_str() {
                "" => say!("the ISR is empty", "ISR이 비어 있습니다"),
                _ => say!("the ISR is {isr}", "현재 ISR: {isr}"),
            })
        }
        _ => None,
    }));
    let sent = step.sent.iter().find(|message| footage.flights[&message.id].is_visible);
    if let (true, Some(sent)) = (all.is_empty(), sent) {
        let Words { en, ko } = message(sent);
        all.push(say!("the message {en} is sent", "{ko} 전송"));
    }
    // A loss is the last fact, and must not be cut off.
    all.drain(1.min(all.len())..(all.len() + 1).saturating_sub(SENTENCES_MAX).max(1).min(all.len()));
    sentences(all)
}

/// Returns a clause about each group that reads the partition.
fn groups(footage: &Footage, scene: &Scene) -> Vec<Words> {
    let clauses = footage.groups(scene).iter().map(|group| {
        let (name, count) = (&group.name, group.member_count);
        let members = plural(count, "member", "members");
        match group.committed {
            Some(offset) => say!(
                "group {name} has {count} {members}, and has committed offset {offset}",
                "그룹 {name}: 멤버 {count}개, 커밋한 오프셋 {offset}"
            ),
            None => say!(
                "group {name} has {count} {members}, and no committed offset",
                "그룹 {name}: 멤버 {count}개, 커밋한 오프셋 없음"
            ),
        }
    });
    clauses.collect()
}

fn cause(footage: &Footage, step: &Step) -> Option<Words> {
    match &step.cause {
        Cause::Delivered(id) => {
            let Words { en, ko } = message(&footage.flights.get(id)?.message);
            Some(say!("the message {en} arrives", "{ko} 도착"))
        }
        Cause::Fault(event) => Some(fault(*event)),
        Cause::Timer {
            timer: Timer::Session(id),
            ..
        } => Some(say!(
            "the session of broker {id} expires",
            "브로커 {id}의 세션이 만료됩니다"
        )),
        Cause::Timer {
            timer: Timer::IsrCheck | Timer::Lag(..),
            ..
        } => Some(say!(
            "the leader finds a follower that lags",
            "리더가 뒤처진 팔로워를 발견합니다"
        )),
        Cause::Command {
            node: Party::Controller,
            command,
        } => Some(say!("an operator orders: {command}", "운영자 명령: {command}")),
        Cause::Start | Cause::Network | Cause::Timer { .. } | Cause::Command { .. } => None,
    }
}

fn fault(event: Event) -> Words {
    match event {
        Event::Start(id) | Event::Stop(id) | Event::Kill(id) | Event::Pause(id) | Event::Resume(id) => {
            let ko = subject(format!("브로커 {id}"));
            match event {
                Event::Start(_) => say!("broker {id} starts", "{ko} 시작됩니다"),
                Event::Stop(_) => say!("broker {id} begins a clean shutdown", "{ko} 정상 종료를 시작합니다"),
                Event::Kill(_) => say!("broker {id} crashes", "{ko} 비정상 종료됩니다"),
                Event::Pause(_) => say!("broker {id} is paused", "{ko} 일시 정지됩니다"),
                _ => say!("broker {id} continues", "{ko} 재개됩니다"),
            }
        }
        Event::Power(id) => say!("broker {id} loses power", "브로커 {id}의 전원이 나갑니다"),
        Event::Wipe(id) => say!("broker {id} gets an empty disk", "브로커 {id}의 디스크가 비워집니다"),
        Event::KillController(id) => say!("controller {id} crashes", "{id}번 컨트롤러가 비정상 종료됩니다"),
        Event::StartController(id) => say!("controller {id} starts", "{id}번 컨트롤러가 시작됩니다"),
        Event::KillServer(_) => say!("a ZooKeeper server stops", "ZooKeeper 서버 하나가 멈춥니다"),
        Event::StartServer(_) => say!("a ZooKeeper server starts", "ZooKeeper 서버 하나가 시작됩니다"),
        Event::Disk(id, event) | Event::KillAndDisk(id, event) => disk_captions::event(id, event),
        Event::Cut(one, other)
        | Event::CutOneWay(one, other)
        | Event::Heal(one, other)
        | Event::Reset(one, other, _) => {
            let (Words { en, ko }, Words { en: to, ko: ko_to }) = (node(one), node(other));
            match event {
                Event::Cut(..) => say!("the link between {en} and {to} is cut", "{ko}–{ko_to} 연결이 끊깁니다"),
                Event::CutOneWay(..) => say!(
                    "messages from {en} to {to} are held",
                    "{ko} → {ko_to} 메시지가 멈춥니다"
                ),
                Event::Heal(..) => say!(
                    "the link between {en} and {to} is healed",
                    "{ko}–{ko_to} 연결이 복구됩니다"
                ),
                _ => say!(
                    "a connection between {en} and {to} breaks",
                    "{ko}–{ko_to} TCP 연결이 끊어집니다"
                ),
            }
        }
        other => verbatim(other),
    }
}

fn node(node: Node) -> Words {
    match node {
        Node::Broker(id) => party(&Party::Broker(id)),
        Node::Voter(id) => say!("controller {id}", "컨트롤러 {id}"),
        Node::Controller => party(&Party::Controller),
        Node::ZooKeeper | Node::Server(_) => party(&Party::ZooKeeper),
        Node::Client(_) => say!("the client", "클라이언트"),
    }
}

fn fact(fact: &Fact) -> Words {
    match fact {
        Fact::Offered { record, .. } => say!("the producer sends {record}", "프로듀서가 {record} 레코드를 보냅니다"),
        Fact::Committed { record, .. } => {
            let name = &record.name;
            say!("record {name} is committed", "{name} 레코드가 커밋됩니다")
        }
        Fact::Acknowledged { record, .. } => say!(
            "record {record} is acknowledged",
            "{record} 레코드가 확인 응답을 받습니다"
        ),
        Fact::Failed { record, error } => say!(
            "the write of {record} fails: {error}",
            "{record} 쓰기가 실패합니다: {error}"
        ),
        Fact::Removed {
            broker, record, cause, ..
        } => removal(*broker, &record.name, cause),
        Fact::Elected { leader, choice, .. } => election(*leader, *choice),
        Fact::Tier { broker, event, .. } => tier_captions::event(*broker, *event),
        Fact::Disk { broker, event, .. } => disk_captions::effect(*broker, *event),
        Fact::Lost { record, .. } => say!(
            "record {record} was acknowledged, and is lost",
            "확인 응답을 받은 {record} 레코드가 유실됩니다"
        ),
    }
}

/// Says by which rule a broker removes a record.
pub fn removal(broker: BrokerId, record: &str, cause: &CopyLossCause) -> Words {
    let ko = subject(format!("브로커 {broker}"));
    match cause {
        CopyLossCause::OwnHighWatermark { .. } => say!(
            "broker {broker} cuts {record} at its own high watermark",
            "{ko} 자기 워터마크에서 {record} 레코드를 자릅니다"
        ),
        CopyLossCause::LogStart { start } => say!(
            "broker {broker} adopts the leader's log start offset {start}, and deletes {record}",
            "{ko} 리더의 로그 시작 오프셋을 따라 {record} 레코드를 지웁니다"
        ),
        CopyLossCause::Files(_) | CopyLossCause::Skipped => say!(
            "broker {broker} has no intact copy of {record}",
            "브로커 {broker}에 온전한 {record} 레코드가 없습니다"
        ),
        CopyLossCause::Divergence { .. } | CopyLossCause::BelowHighWatermark { .. } => say!(
            "broker {broker} cuts {record} to match the leader",
            "{ko} 리더에 맞춰 {record} 레코드를 자릅니다"
        ),
        CopyLossCause::Power => say!(
            "broker {broker} loses {record} with the power",
            "{ko} 정전으로 {record} 레코드를 잃습니다"
        ),
        CopyLossCause::Wipe | CopyLossCause::Directory(_) | CopyLossCause::Otherwise => say!(
            "broker {broker} loses {record} with its disk",
            "{ko} 디스크와 함께 {record} 레코드를 잃습니다"
        ),
    }
}

pub fn election(leader: BrokerId, choice: Choice) -> Words {
    let ko = subject(format!("브로커 {leader}"));
    match choice {
        Choice::Clean => say!("broker {leader} is elected", "{ko} 선출됩니다"),
        Choice::LastKnown => say!(
            "broker {leader}, the last leader, is elected",
            "마지막 리더인 {ko} 선출됩니다"
        ),
        Choice::BestLog => say!(
            "broker {leader}, with the best log, is elected",
            "로그가 가장 앞선 {ko} 선출됩니다"
        ),
        Choice::Unclean => say!("broker {leader} is elected uncleanly", "{ko} 언클린 선출됩니다"),
    }
}

/// The colour of a verdict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Mood {
    Good,
    Open,
    Bad,
}

/// Returns the verdict on a scene in a few words. With a record to follow, it is about that record.
pub fn verdict(footage: &Footage, scene: &Scene, followed: Option<&str>, is_final: bool) -> (Mood, Words) {
    if followed.is_none() && scene.has_diverged() {
        return (Mood::Bad, say!("Logs differ", "로그 불일치"));
    }
    let lost = followed.and_then(|name| scene.lost_record(name));
    if let Some(lost) = lost.or(scene.lost().next()) {
        let name = &lost.record;
        return (Mood::Bad, say!("{name} is lost", "{name} 유실"));
    }
    if footage.is_violated && scene.index == footage.steps().len() {
        return (Mood::Bad, say!("Violated", "속성 위반"));
    }
    if let Some(name) = followed {
        let holders = scene.brokers.values().filter(|broker| broker.record(name).is_some());
        let is_remote = scene.remote_record(name).is_some() && scene.store.as_ref().is_some_and(|store| store.is_up);
        let count = holders.filter(|broker| broker.is_up()).count() + usize::from(is_remote);
        let copies = plural(count, "copy", "copies");
        return match count {
            0 => (Mood::Bad, say!("No live copy", "살아 있는 사본 없음")),
            _ if is_final => (Mood::Good, say!("{name} survives", "{name} 보존")),
            _ => (Mood::Open, say!("{count} live {copies}", "사본 {count}개")),
        };
    }
    match scene.writes {
        _ if !scene.control.has_majority => (Mood::Bad, say!("No majority", "과반수 없음")),
        _ if scene.decision.is_none() => (Mood::Open, say!("No partition", "파티션 없음")),
        Writes::Ok => (Mood::Good, say!("Writes work", "쓰기 정상")),
        Writes::Stalled(_) | Writes::Refused if footage.has_acks_one => {
            (Mood::Open, say!("acks=1 works", "acks=1 정상"))
        }
        Writes::Stalled(_) => (Mood::Bad, say!("Writes stall", "쓰기 멈춤")),
        Writes::Refused => (Mood::Bad, say!("Writes refused", "쓰기 거부")),
        Writes::NoLeader => (Mood::Bad, say!("No leader", "리더 없음")),
    }
}

/// Describes a picture for a screen reader.
pub fn description(footage: &Footage, scene: &Scene) -> Words {
    let rows = footage.rows.iter().filter_map(|id| Some((id, scene.brokers.get(id)?)));
    let mut all = Vec::new();
    for (id, broker) in rows {
        let Words { en, ko } = match &broker.replica.role {
            _ if !broker.is_up() => say!("down", "꺼짐"),
            ReplicaRole::Leader(_) => say!("leader", "리더"),
            ReplicaRole::Follower { .. } => say!("follower", "팔로워"),
            ReplicaRole::Offline => say!("offline", "오프라인"),
        };
        let last: Vec<&str> = broker.local_records().map(|record| record.name.as_str()).collect();
        let (records, watermark) = (
            last[last.len().saturating_sub(5)..].join(" "),
            broker.log.high_watermark,
        );
        all.push(say!(
            "broker {id}: {en}, log [{records}], high watermark {watermark}",
            "브로커 {id}: {ko}, 로그 [{records}], 하이워터마크 {watermark}"
        ));
    }
    all.extend(groups(footage, scene));
    all.extend(scene.store.as_ref().map(tier_captions::content));
    all.extend(
        scene
            .versions
            .cluster
            .iter()
            .map(|(name, value)| verbatim(format!("{name} {value}"))),
    );
    all.push(verbatim(format!("ISR [{}]", joined(scene.isr(), ","))));
    sentences(all)
}

/// Formats microseconds as `3 ms` or `8.0 s`.
pub fn duration(us: u64) -> Words {
    let (ms, tenths) = ((us + 500) / 1_000, (us + 50_000) / 100_000);
    let (seconds, tenth) = (tenths / 10, tenths % 10);
    match ms {
        ..1_000 => verbatim(format!("{ms}\u{a0}ms")),
        _ => say!("{seconds}.{tenth}\u{a0}s", "{seconds}.{tenth}초"),
    }
}
