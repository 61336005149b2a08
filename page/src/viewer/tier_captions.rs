//! Words the steps of tiered storage and the state of the remote store, in English and Korean.

use models::terms::ids::BrokerId;
use models::terms::tiered::TierFact;
use scenarios::lab::Words;
use sim_core::words::joined;
use sim_explain::stream::RemoteTier;

use crate::words::{say, subject};

pub fn event(broker: BrokerId, event: TierFact) -> Words {
    let who = subject(format!("브로커 {broker}"));
    let does = match event {
        TierFact::Rolled(base) => format!("오프셋 {base}에서 새 세그먼트를 시작합니다"),
        TierFact::FoundCopied(end) => format!("오프셋 {end} 앞까지 복사되었다고 판단합니다"),
        TierFact::CopyStarted(segment) => format!("{segment} 세그먼트의 복사 시작을 기록합니다"),
        TierFact::Uploaded(segment) => format!("{segment} 세그먼트를 업로드합니다"),
        TierFact::CopyFinished(segment) => format!("{segment} 세그먼트의 복사 완료를 기록합니다"),
        TierFact::DeletedLocal(below) => format!("오프셋 {below} 앞의 로컬 세그먼트를 삭제합니다"),
        TierFact::RaisedLogStart(start) => format!("로그 시작을 오프셋 {start}까지 올립니다"),
        TierFact::Aged(below) => format!("가진 오프셋 {below} 앞의 레코드가 retention.ms를 넘깁니다"),
        TierFact::DeleteStarted(segment, _) => format!("{segment} 세그먼트의 삭제 시작을 기록합니다"),
        TierFact::Deleted(segment) => format!("원격 저장소에서 {segment} 세그먼트를 삭제합니다"),
        TierFact::DeleteFinished(segment) => format!("{segment} 세그먼트의 삭제 완료를 기록합니다"),
        TierFact::LookupFailed(below) => format!("오프셋 {below} 바로 앞의 원격 세그먼트를 찾지 못합니다"),
        TierFact::Emptied(base) => format!("로그와 에포크 캐시를 비우고 오프셋 {base}에서 이어 갑니다"),
        TierFact::AdoptedEpochs(_) => "저장소에서 리더 에포크를 읽습니다".to_owned(),
        TierFact::Rebuilt => "저장소에서 프로듀서 스냅샷을 읽습니다".to_owned(),
        TierFact::RequestFailed(_) => "원격 저장소의 오류를 받습니다".to_owned(),
    };
    say!("broker {broker} {event}", "{who} {does}")
}

pub fn health(store: &RemoteTier) -> Words {
    if store.is_up {
        say!("the remote store works", "원격 저장소가 동작합니다")
    } else {
        say!("the remote store is down", "원격 저장소에 장애가 납니다")
    }
}

pub fn content(store: &RemoteTier) -> Words {
    let offsets = joined(&store.ranges, ",");
    say!("remote store: offsets [{offsets}]", "원격 저장소: 오프셋 [{offsets}]")
}
