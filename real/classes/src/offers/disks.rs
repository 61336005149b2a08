//! The events of disks that are possible in a state, with their costs.

use models::terms::disks::{
    BackupId, CheckpointFile, Cut, Damage, DirectoryChange, DirectoryIndex, DiskEvent, FileFault, IndexEntry, Position,
    TextFault,
};
use models::terms::faults::Fault;
use models::terms::ids::BrokerId;
use sim_steps::disks::{budget_of_file, needs_stopped_broker};

use crate::action::{Action, Cost};
use crate::cluster::Broker;
use crate::disks::is_supported;
use crate::run::Run;

impl Run<'_> {
    /// Returns the cost of an event of a broker's disks, or `None` if it is not possible now.
    pub(crate) fn disk_cost(&self, id: BrokerId, event: DiskEvent) -> Option<Cost> {
        let broker = self.cluster().brokers.get(&id)?;
        // The files of a replica can change while a stalled thread is in the middle of a step.
        if !is_supported(event) || self.cluster().has_stalled(id) {
            return None;
        }
        match broker.locate(event)? {
            DiskEvent::Replica(_, fault) => Some(Cost::Fault(budget_of_file(fault)[0])),
            DiskEvent::Directory(_, change)
                if broker.is_up() && needs_stopped_broker(change) && !event.needs_closed_files() =>
            {
                None
            }
            DiskEvent::Directory(index, change) => self.directory_cost(broker, index, change),
        }
    }

    fn directory_cost(&self, broker: &Broker, index: DirectoryIndex, change: DirectoryChange) -> Option<Cost> {
        let disks = self.setup().config().disks;
        let directory = broker.disks.directory(index);
        if index.0 >= disks.directories || directory.is_dropped {
            return None;
        }
        let dropped = broker.disks.directories.values().filter(|own| own.is_dropped).count();
        let can_drop = dropped + 1 < usize::from(disks.directories) && (index.0 > 0 || disks.has_metadata_directory);
        // To give up a directory that works is a failure of its own.
        let failure = (!directory.has_failed).then_some(Fault::DirFail);
        let (fault, is_possible) = match change {
            DirectoryChange::Repair => (None, directory.has_failed),
            DirectoryChange::Replace => (failure, true),
            DirectoryChange::Drop => (failure, can_drop),
            DirectoryChange::Free => (None, directory.is_full),
            DirectoryChange::Restore(_) => (None, directory.has_copy),
            _ if directory.has_failed => return None,
            DirectoryChange::Fail => (Some(Fault::DirFail), true),
            DirectoryChange::Fill => (Some(Fault::FullDisk), !directory.is_full),
            // The copy spends the fault, so that a search takes none that it cannot restore.
            DirectoryChange::Save(_) => (Some(Fault::Restore), !directory.has_copy),
            DirectoryChange::SpoilCheckpoint(_) => (Some(Fault::SpoilFile), true),
            DirectoryChange::RemoveCheckpoint(_) | DirectoryChange::RemoveMarker => (Some(Fault::RemoveFile), true),
            DirectoryChange::Empty | DirectoryChange::Format | DirectoryChange::Add => return None,
        };
        is_possible.then_some(fault.map_or(Cost::Free, Cost::Fault))
    }

    /// Returns the events that a search tries, whether or not they are possible.
    pub(crate) fn disk_faults(&self) -> Vec<Action> {
        let config = self.setup().config();
        let of_replicas = config.broker_ids().flat_map(|id| {
            config.hosted(id).flat_map(move |partition| {
                searched_faults().map(move |fault| Action::Disk(id, DiskEvent::Replica(partition, fault)))
            })
        });
        let of_directories = self.changes_of_directories(|index| {
            let files = CheckpointFile::ALL.into_iter();
            let of_files = files.flat_map(|file| {
                [DirectoryChange::RemoveCheckpoint, DirectoryChange::SpoilCheckpoint].map(|change| change(file))
            });
            let copy = DirectoryChange::Save(BackupId(index.0));
            let others = [
                DirectoryChange::Fail,
                DirectoryChange::Fill,
                DirectoryChange::RemoveMarker,
                copy,
            ];
            of_files.chain(others).collect()
        });
        of_replicas.chain(of_directories).collect()
    }

    /// Returns the steps that end an outage, and keep the files. Only a start brings a directory back, so a repair waits for one.
    pub(crate) fn disk_repairs(&self) -> Vec<Action> {
        let mut repairs = self.changes_of_directories(|_| vec![DirectoryChange::Free, DirectoryChange::Repair]);
        repairs.retain(|action| match action {
            Action::Disk(id, DiskEvent::Directory(_, DirectoryChange::Repair)) => !self.cluster().broker(*id).is_up(),
            _ => true,
        });
        self.free(repairs.into_iter())
    }

    /// Returns what an operator can do instead of a repair, and the restoration of a copy.
    pub(crate) fn disk_replacements(&self) -> Vec<Action> {
        let changes = self.changes_of_directories(|index| {
            let restore = DirectoryChange::Restore(BackupId(index.0));
            vec![DirectoryChange::Replace, DirectoryChange::Drop, restore]
        });
        self.free(changes.into_iter())
    }

    fn changes_of_directories(&self, changes: impl Fn(DirectoryIndex) -> Vec<DirectoryChange>) -> Vec<Action> {
        let mut actions = Vec::new();
        for id in self.setup().config().broker_ids().filter(|_| self.setup().has_disks()) {
            for index in (0..self.setup().config().disks.directories).map(DirectoryIndex) {
                let events = changes(index)
                    .into_iter()
                    .map(|change| DiskEvent::Directory(index, change));
                actions.extend(events.map(|event| Action::Disk(id, event)));
            }
        }
        actions
    }
}

/// Returns each fault of a replica's files, at the positions that a search of the model tries.
fn searched_faults() -> impl Iterator<Item = FileFault> {
    let at_positions = Position::SEARCHED.into_iter().flat_map(|at| {
        let damages = [Damage::Body, Damage::Header, Damage::Offset, Damage::Epoch];
        let cuts = [Cut::Before, Cut::Inside].into_iter().flat_map(move |cut| {
            [IndexEntry::Within, IndexEntry::Beyond].map(|entry| FileFault::Shorten(at, cut, entry))
        });
        let epoch = FileFault::EpochFile(TextFault::WrongNumber(at));
        cuts.chain(damages.map(|damage| FileFault::Damage(at, damage)))
            .chain([FileFault::RemoveSegment(at), FileFault::RemoveIndex(at), epoch])
            .chain(CheckpointFile::ALL.map(|file| FileFault::WrongCheckpoint(file, at)))
    });
    let texts = [TextFault::Removed, TextFault::Malformed].into_iter();
    let of_texts = texts.flat_map(|fault| [FileFault::EpochFile(fault), FileFault::TopicIdFile(fault)]);
    let other_topic = FileFault::TopicIdFile(TextFault::WrongNumber(Position::First));
    at_positions
        .chain(of_texts)
        .chain([FileFault::RemoveFolder, other_topic])
}
