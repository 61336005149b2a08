//! Describes how records were lost, and what has become of each copy.

use checker::losses::{CopyLossCause, DiskLoss, Exclusion, LostCopy, Reason};
use scenarios::lab::Words;
use sim_cluster::losses::{copies_by_fate, copy_clause, words};
use sim_cluster::timeline::{Election, Gone, LogEnd, PartitionFilm, Process, Timeline, Track};
use sim_core::words::plural;

use crate::history::{self, Cause};
use crate::words::{brokers, say, subject};

/// Returns the values of lost records: `c1, c2, c3`.
pub fn values(gone: &Gone) -> String {
    let values: Vec<&str> = gone.records.iter().map(|(_, value)| value.as_str()).collect();
    match &values[..] {
        _ if gone.count <= 3 => values.join(", "),
        [first, .., last] if gone.count == values.len() => format!("{first} … {last}"),
        _ => format!("… {}", values.last().unwrap_or(&"")),
    }
}

/// The stay of a record in the log of a broker.
struct RecordLifetime {
    broker: u32,
    from: u64,
    /// The time at which the log ceased to have it.
    to: Option<u64>,
}

impl RecordLifetime {
    fn of(broker: u32, log: &Track<LogEnd>, record: &(u32, String), until: u64) -> Option<Self> {
        let changes = log.until(until);
        let first = changes.iter().position(|(_, log)| log.records.contains(record))?;
        // A film has only the end of a log. The record is still there if that end begins behind it.
        let has = |log: &LogEnd| {
            let is_behind = log.records.first().is_some_and(|(offset, _)| *offset > record.0);
            is_behind || log.records.contains(record)
        };
        Some(Self {
            broker,
            from: changes[first].0,
            to: changes[first..].iter().find(|(_, log)| !has(log)).map(|(at, _)| *at),
        })
    }
}

/// Returns the causes of a loss that happened at this time.
pub fn causes(film: &Timeline, gone: &Gone, time: u64) -> Vec<Cause> {
    let partition = film
        .partitions
        .iter()
        .rfind(|partition| partition.name == gone.partition);
    let Some((partition, record)) = partition.zip(gone.records.last()) else {
        return Vec::new();
    };
    let logs = partition.logs.iter();
    let stays: Vec<RecordLifetime> = logs
        .filter_map(|(id, log)| RecordLifetime::of(*id, log, record, time))
        .collect();
    let written = stays.iter().map(|stay| stay.from).max();
    let fault = lost_on_disks(film, &stays, &record.1).or_else(|| last_fault(film, &stays, time));
    let turning = fault.as_ref().and_then(|cause| cause.at).unwrap_or(time);
    let mut causes: Vec<Cause> = [
        written.map(|at| Cause::new(at, describe_copies(&stays, partition, &record.1))),
        sole_isr_since(partition, turning),
        fault,
        Some(Cause::new(time, describe_loss(partition, &record.1, time))),
    ]
    .into_iter()
    .flatten()
    .collect();
    causes.sort_by_key(|cause| cause.at);
    for (ids, copy) in copies_by_fate(&gone.copies) {
        let numbers: Vec<u32> = ids.iter().map(|id| id.0).collect();
        let (names, ko) = (brokers(&numbers).en, korean_copy_clause(&numbers, copy));
        let en = match copy.exclusion {
            Some(Exclusion::UncleanShutdown) => {
                format!("{names} had a copy, but could not lead after a crash, and must delete it")
            }
            _ => copy_clause(&ids, copy),
        };
        let removal = partition
            .logs
            .get(&numbers[0])
            .and_then(|log| RecordLifetime::of(numbers[0], log, record, film.end)?.to);
        let at = removal.filter(|_| copy.removal.is_some()).unwrap_or(time);
        causes.push(Cause::new(at, Words { en, ko }));
    }
    causes
}

fn korean_copy_clause(ids: &[u32], copy: &LostCopy) -> String {
    if copy.removal == Some(CopyLossCause::Skipped) {
        return format!("{}에는 사본 대신 빈 구간이 남았습니다", brokers(ids).ko);
    }
    let exclusion = copy.exclusion.map(|exclusion| match exclusion {
        Exclusion::Down => "선출 때 꺼져 있었습니다",
        Exclusion::OutOfSync => "ISR에서 빠져 있었습니다",
        Exclusion::UncleanShutdown => "비정상 종료 뒤라 로그가 온전한지 알 수 없어 선출되지 않았습니다",
        Exclusion::NotChosen => "선출되지 않았습니다",
    });
    let removal = copy.removal.as_ref().map(|removal| match removal {
        CopyLossCause::OwnHighWatermark { .. } => "자기 하이워터마크에서 로그를 잘라 사본을 지웠습니다",
        CopyLossCause::Divergence { .. }
        | CopyLossCause::BelowHighWatermark { .. }
        | CopyLossCause::LogStart { .. } => "리더의 로그에 맞춰 사본을 지웠습니다",
        _ => "사본을 잃었습니다",
    });
    let fate: Vec<&str> = exclusion.into_iter().chain(removal).collect();
    format!("{}에 사본이 있었지만 {}", brokers(ids).ko, fate.join(". 그 뒤 "))
}

/// Says whether the settings promised to keep these records, and if not, why Kafka allows their loss.
pub fn promise(all: &[Gone]) -> Words {
    let reason = all.iter().find_map(|gone| gone.reason.as_ref());
    let Some(reason) = reason.filter(|_| all.iter().all(|gone| !gone.is_promised)) else {
        return say!(
            "The settings promised to keep them.",
            "설정대로라면 보존되어야 했습니다."
        );
    };
    let en = match reason {
        Reason::Disks { how, .. } if *how == DiskLoss::Power => "a power loss erases what is only in memory".into(),
        _ => words(reason),
    };
    let ko = match reason {
        Reason::LeaderOnly => "프로듀서가 acks=1을 썼고, 팔로워가 복제하기 전에 리더가 바뀌었습니다",
        Reason::Unclean(_) => "언클린 선출이 있었습니다",
        Reason::Disks { .. } => "정전이나 디스크 교체로 믿을 수 있는 사본이 모두 사라졌습니다",
        Reason::Files(_) => "디스크의 파일이 오류 없이 손상되었습니다",
        Reason::RemoteLog => "원격 저장소에만 있던 레코드를 리더가 더 이상 찾지 못합니다",
        Reason::Protocol => "디스크 장애 없이 브로커가 레코드를 지웠습니다",
    };
    say!(
        "Kafka allows this loss, because {en}.",
        "Kafka가 허용하는 유실입니다. {ko}."
    )
}

/// Says why a record is lost although the picture still shows it on a broker that the election has passed over.
pub fn stranded_copy(all: &[Gone]) -> Option<Words> {
    let mut copies = all.iter().flat_map(|gone| &gone.copies);
    let LostCopy { broker, .. } = copies.find(|copy| copy.exclusion.is_some() && copy.removal.is_none())?;
    Some(say!(
        "The copy on broker {broker} does not count: that broker has to follow the new leader, and then truncates (deletes) what the leader does not have.",
        "브로커 {broker}의 사본은 소용이 없습니다. 이 브로커는 새 리더를 따라야 하고, 그때 리더에게 없는 레코드를 로그에서 잘라 냅니다."
    ))
}

fn describe_copies(stays: &[RecordLifetime], partition: &PartitionFilm, value: &str) -> Words {
    let ids: Vec<u32> = stays.iter().map(|stay| stay.broker).collect();
    let (Words { en, ko }, have) = (brokers(&ids), plural(ids.len(), "has", "have"));
    if ids.len() < partition.logs.len() {
        say!("only {en} {have} {value}", "레코드 {value}: {ko}에만 기록됩니다")
    } else {
        say!("{en} {have} {value}", "레코드 {value}: {ko}에 기록됩니다")
    }
}

/// Returns the moment from which one replica was alone in the ISR, if it was so just before this time.
fn sole_isr_since(partition: &PartitionFilm, time: u64) -> Option<Cause> {
    let states = partition.state.until(time.saturating_sub(1)).iter().rev();
    let states = states.map_while(|(at, state)| Some((*at, state.as_ref()?)));
    let mut states = states.skip_while(|(_, state)| state.isr.is_empty()).peekable();
    let (_, latest) = *states.peek()?;
    let (&[id], true) = (&latest.isr[..], latest.replicas.len() > 1) else {
        return None;
    };
    let (at, _) = states.take_while(|(_, state)| state.isr == [id]).last()?;
    let text = say!("broker {id} is alone in the ISR", "ISR에 브로커 {id}만 남습니다");
    Some(Cause::new(at, text))
}

/// Returns the faults of disks that have destroyed copies of the record.
fn lost_on_disks(film: &Timeline, stays: &[RecordLifetime], value: &str) -> Option<Cause> {
    let by = |process: Process| -> Vec<(u64, u32)> {
        let is_by = |(at, id): &(u64, u32)| {
            let state = film.nodes.get(id).and_then(|node| node.at(*at));
            state.is_some_and(|state| state.process == process)
        };
        let ends = stays.iter().filter_map(|stay| Some((stay.to?, stay.broker)));
        ends.filter(is_by).collect()
    };
    let (power, wiped) = (by(Process::PoweredOff), by(Process::Wiped));
    let (at, _) = *power.iter().chain(&wiped).max()?;
    let ids: Vec<u32> = power.iter().chain(&wiped).map(|(_, id)| *id).collect();
    let (Words { en, ko }, ending) = (brokers(&ids), plural(ids.len(), "s", ""));
    let text = match (power.is_empty(), wiped.is_empty()) {
        (false, true) => say!(
            "{en} lose{ending} power while {value} is only in memory",
            "디스크에 쓰기 전에 {ko}의 전원이 나갑니다"
        ),
        (true, _) => say!("the disk of {en} is wiped", "{ko}의 디스크가 비워집니다"),
        (false, false) => say!(
            "{en} lose {value} with the power or the disk",
            "정전과 디스크 삭제로 {ko}의 사본이 사라집니다"
        ),
    };
    Some(Cause::new(at, text))
}

/// Returns the last change of a broker that had the record, or of a link.
fn last_fault(film: &Timeline, stays: &[RecordLifetime], time: u64) -> Option<Cause> {
    let of_nodes = stays.iter().flat_map(|stay| history::of_node(film, stay.broker));
    let causes = of_nodes.chain(history::of_links(film));
    causes
        .filter(|cause| cause.at < Some(time))
        .max_by_key(|cause| cause.at)
}

/// Describes the moment of the loss.
fn describe_loss(partition: &PartitionFilm, value: &str, time: u64) -> Words {
    let state = partition.state.at(time).and_then(Option::as_ref);
    let Some((leader, election)) = state.and_then(|state| Some((state.leader?, state.election))) else {
        return say!(
            "no replica has {value} any more",
            "이제 어느 복제본에도 {value} 레코드가 없습니다"
        );
    };
    let ko = subject(leader);
    match election {
        Election::Clean => say!(
            "broker {leader} leads, and does not have {value}",
            "{value} 레코드가 없는 브로커 {ko} 리더가 됩니다"
        ),
        Election::LastKnown => say!(
            "no replica is known to have all records, so the last leader, broker {leader}, is elected without {value}",
            "온전하다고 확인된 복제본이 없어, {value} 레코드를 잃은 마지막 리더 브로커 {ko} 선출됩니다"
        ),
        Election::Unclean => say!(
            "an unclean election chooses broker {leader}, which does not have {value}",
            "언클린 선출로 {value} 레코드가 없는 브로커 {ko} 리더가 됩니다"
        ),
    }
}
