//! Faults in the folder of one replica, and the commands that divide its log into segments.

use super::DiskSide;
use crate::Context;
use crate::config::TimeModel;
use crate::fact::Fact;
use crate::replication::damage::apply_fault;
use crate::state::replica::Role;
use crate::terms::disks::{FileFault, LogCommand};
use crate::terms::faults::Fault;
use crate::terms::ids::Offset;

/// Applies a fault, or keeps it for the end of the process that has the files open.
pub(crate) fn on_file_fault(at: DiskSide<'_>, cx: &mut Context<'_>, fault: FileFault) {
    let has_folder = !at.log.is_blank() || at.replica.role != Role::Offline || cx.config().pace == TimeModel::Clock;
    let Some(fault) = at.log.locate_fault(fault).filter(|_| has_folder) else {
        return;
    };
    let is_open = at.life.is_up() && !at.replica.has_failed_log;
    let directories = at.life.directories_mut(cx.config().disks.directories);
    directories.would_fail_again = false;
    match fault {
        // The next checkpoint replaces the file.
        FileFault::WrongCheckpoint(..) if is_open => {}
        FileFault::Damage(..) => apply_fault(at.log, cx, at.partition, fault),
        _ if is_open => {
            let directory = directories.place_of(at.partition);
            if let Some(directory) = directory.and_then(|index| directories.get_mut(index)) {
                directory.fails_to_close |= fault == FileFault::RemoveFolder;
            }
            at.log.defer_fault(fault);
        }
        _ => apply_fault(at.log, cx, at.partition, fault),
    }
}

/// Executes a command for the log of a loaded replica.
pub(crate) fn on_log_command(mut at: DiskSide<'_>, cx: &mut Context<'_>, command: LogCommand) {
    if at.replica.role == Role::Offline {
        return;
    }
    match command {
        LogCommand::Move(target) => at.start_move(cx, target),
        // The tasks of tiered storage roll and delete these segments.
        _ if at.log.local_segments().is_some() => {}
        LogCommand::Roll(base) => at.roll(cx, base.unwrap_or(at.log.end())),
        LogCommand::Join(base) => at.log.join_segment(base),
        LogCommand::DeleteSegments(below) => at.log.delete_segments_below(below),
        LogCommand::Forget(below) => cx.announce(Fact::Forgotten(at.partition, at.log.forget_below(below))),
    }
}

impl DiskSide<'_> {
    /// Begins a new segment. Kafka flushes the closed one in the background, so in a search a power loss can come first.
    ///
    /// Differs from Kafka: in a timed run, a segment is flushed in the moment of its roll. This hides `segment-gap`
    /// there, which a search shows. The verdict of a run stands, because Kafka can flush that early.
    fn roll(&mut self, cx: &mut Context<'_>, base: Offset) {
        if !self.log.roll(base) {
            return;
        }
        let faults = cx.config().possible_faults();
        let can_lose_power = [Fault::Power, Fault::PowerAll, Fault::RackPower]
            .iter()
            .any(|fault| faults.left(*fault).allows());
        let is_late = cx.config().pace == TimeModel::Free
            && can_lose_power
            && self.log.journal().at_risk() > 0
            && cx.choose("the closed segment is not flushed yet", 2) == 1;
        if !is_late {
            self.log.flush_closed_segments();
        }
    }
}
