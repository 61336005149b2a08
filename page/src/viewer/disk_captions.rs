//! Words the events of files and log directories, in English and Korean.

use checker::damage::effect_clause;
use models::terms::disks::{DirectoryChange, DiskEffect, DiskEvent, FileFault};
use models::terms::ids::BrokerId;
use scenarios::lab::Words;
use sim_explain::stream::Directories;

use crate::words::{say, subject};

/// Describes a fault or its end. The fact that follows says which file a fault has hit.
pub fn event(broker: BrokerId, event: DiskEvent) -> Words {
    let DiskEvent::Directory(index, change) = event else {
        return say!(
            "a file of broker {broker} changes without an error",
            "브로커 {broker}의 파일이 오류 없이 바뀝니다"
        );
    };
    let (en, ko) = match change {
        DirectoryChange::Fail => ("fails", "고장 납니다"),
        DirectoryChange::Fill => ("is full", "가득 찹니다"),
        DirectoryChange::Repair | DirectoryChange::Free => ("can be written again", "복구됩니다"),
        DirectoryChange::Empty | DirectoryChange::Replace => ("is empty now", "비워집니다"),
        DirectoryChange::Format => ("is formatted", "포맷됩니다"),
        DirectoryChange::Add => ("is added", "추가됩니다"),
        DirectoryChange::Drop => ("is dropped", "제외됩니다"),
        DirectoryChange::Save(_) => ("is copied", "복사됩니다"),
        DirectoryChange::Restore(_) => ("is restored from an old copy", "옛 사본으로 바뀝니다"),
        DirectoryChange::RemoveCheckpoint(_) | DirectoryChange::RemoveMarker => ("loses a file", "파일을 잃습니다"),
        DirectoryChange::SpoilCheckpoint(_) => ("gets a malformed file", "손상됩니다"),
    };
    let directory = subject(format!("로그 디렉터리 {}", u16::from(index.0) + 1));
    say!("{index} of broker {broker} {en}", "브로커 {broker}의 {directory} {ko}")
}

pub fn effect(broker: BrokerId, effect: DiskEffect) -> Words {
    let ko = match effect {
        DiskEffect::Fault(FileFault::Damage(..)) => "배치가 손상되었습니다",
        DiskEffect::Fault(FileFault::Shorten(..) | FileFault::RemoveSegment(_)) => "세그먼트가 사라지거나 잘렸습니다",
        DiskEffect::Fault(_) | DiskEffect::CheckpointLost(_) => "파일이 사라지거나 손상되었습니다",
        DiskEffect::SetAside => "폴더가 -stray로 바뀌었습니다",
        DiskEffect::EmptiedOnFullDisk => "디스크가 가득 차서 온전한 세그먼트가 비워졌습니다",
        DiskEffect::Offline => "복제본이 오프라인이 되었습니다",
        DiskEffect::Moved(_) => "복제본이 다른 디렉터리로 옮겨졌습니다",
        _ => "로그가 잘렸습니다",
    };
    let en = effect_clause(effect);
    say!("broker {broker} {en}", "브로커 {broker}의 {ko}")
}

/// Names the first directory that cannot be written, for the card of a broker.
pub fn trouble(directories: &Directories) -> Option<Words> {
    let (index, en, ko) = match (directories.failed.first(), directories.full.first()) {
        (Some(index), _) => (index, "failed", "고장"),
        (None, index) => (index?, "full", "가득 참"),
    };
    let number = u16::from(index.0) + 1;
    Some(if directories.has_several {
        say!("dir {number} {en}", "디스크 {number} {ko}")
    } else {
        say!("disk {en}", "디스크 {ko}")
    })
}
