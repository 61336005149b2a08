//! The faults of files and directories that a search tries, and the steps of each.

use sim_core::{Action, Budget, Input, Offer};

use super::hosting;
use super::parts::Offers;
use crate::Kafka;
use crate::config::Config;
use crate::message::Command;
use crate::state::broker::Life;
use crate::state::directories::{Condition, LogDirectory};
use crate::terms::disks::{
    BackupId, CheckpointFile, Cut, Damage, DirectoryChange, DirectoryIndex, DiskEvent, FileFault, IndexEntry,
    LogCommand, Position, TextFault,
};
use crate::terms::faults::Fault;
use crate::terms::ids::{BrokerId, Node, Partition};
use crate::terms::{Disk, Event, Local};

/// Adds the end of a broker's process to an offer.
type Kill<'k> = &'k dyn Fn(Offer<Kafka>) -> Offer<Kafka>;

/// Whether a search has a budget for this fault. A script has no limit, and names each event itself.
#[inline]
fn is_searched(config: &Config, fault: Fault) -> bool {
    matches!(config.faults.left(fault), Budget::Left(1..))
}

/// Adds the steps of an event to its offer.
pub(super) fn with_steps(config: &Config, offer: Offer<Kafka>, id: BrokerId, event: DiskEvent) -> Offer<Kafka> {
    let step = |offer: Offer<Kafka>, local| offer.step(Node::Broker(id), Input::Local(local));
    let offer = match event {
        DiskEvent::Replica(partition, fault) => step(offer, Local::FileFault(partition, fault)),
        DiskEvent::Directory(index, change) => {
            let of_replicas = config
                .hosted(id)
                .map(|partition| Local::DirectoryAtReplica(partition, index, change));
            of_replicas.fold(step(offer, Local::Directory(index, change)), step)
        }
    };
    hosting::followed(config, offer)
}

/// The offer of a script. `None` if the broker cannot have this replica or directory.
pub(super) fn scripted(config: &Config, id: BrokerId, event: DiskEvent) -> Option<Offer<Kafka>> {
    let exists = match event {
        DiskEvent::Replica(partition, _) => config.hosted(id).any(|hosted| hosted == partition),
        DiskEvent::Directory(index, _) => {
            config.broker_ids().any(|own| own == id) && index.0 < config.disks.directories
        }
    };
    exists.then(|| {
        with_steps(
            config,
            Offer::new(Action::Environment(Event::Disk(id, event))),
            id,
            event,
        )
    })
}

/// Adds the steps in which a starting broker opens its directories and loads its logs, if it has state for them.
pub(super) fn with_start_steps(config: &Config, offer: Offer<Kafka>, id: BrokerId, life: &Life) -> Offer<Kafka> {
    if life.directories.is_none() && config.disks.directories == 1 {
        return offer;
    }
    let steps = [Local::OpenDirectories]
        .into_iter()
        .chain(config.hosted(id).map(Local::LoadLog));
    let steps = steps.chain([Local::LogsLoaded]);
    steps.fold(offer, |offer, local| offer.step(Node::Broker(id), Input::Local(local)))
}

/// Adds the step that finds the directory of a replica, if brokers have several.
#[inline]
pub(super) fn place(config: &Config, offer: &mut Offer<Kafka>, id: BrokerId, partition: Partition) {
    if config.disks.directories > 1 && config.placed(partition).hosts.contains(&id) {
        offer
            .steps
            .push((Node::Broker(id), Input::Local(Local::PlaceLog(partition))));
    }
}

/// The faults of a broker's disks, and the actions of an operator that follow them.
#[inline]
pub(super) fn of_life(config: &Config, id: BrokerId, life: &Life, kill: Kill<'_>, out: &mut Offers<'_>) {
    let has_budget = Fault::OF_FILES.iter().any(|fault| is_searched(config, *fault));
    if has_budget || life.directories.is_some() || life.disk == Disk::Failed {
        of_disks(config, id, life, kill, out);
    }
}

#[inline(never)]
fn of_disks(config: &Config, id: BrokerId, life: &Life, kill: Kill<'_>, out: &mut Offers<'_>) {
    if config.faults.left(Fault::Damage) == Budget::Unlimited {
        return;
    }
    let mut add = |spends: Option<Fault>, event: DiskEvent| {
        if spends.is_some_and(|fault| !is_searched(config, fault)) {
            return;
        }
        if life.is_up() && event.needs_closed_files() {
            out.add(Action::Environment(Event::KillAndDisk(id, event)), spends, |offer| {
                with_steps(config, kill(offer), id, event)
            });
        } else {
            let action = Action::Environment(Event::Disk(id, event));
            out.add(action, spends, |offer| with_steps(config, offer, id, event));
        }
    };
    for partition in config.hosted(id) {
        let mut add_fault = |kind, fault| add(Some(kind), DiskEvent::Replica(partition, fault));
        for damage in [Damage::Body, Damage::Header, Damage::Offset, Damage::Epoch] {
            Position::SEARCHED
                .iter()
                .for_each(|at| add_fault(Fault::Damage, FileFault::Damage(*at, damage)));
        }
        of_closed_files(add_fault);
    }
    let working = LogDirectory::new(None);
    for index in (0..config.disks.directories).map(DirectoryIndex) {
        let directory = life.directories.as_ref().and_then(|all| all.get(index));
        of_directory(
            config,
            life,
            (index, directory.unwrap_or(&working)),
            |spends, change| {
                add(spends, DiskEvent::Directory(index, change));
            },
        );
    }
}

fn of_closed_files(mut add: impl FnMut(Fault, FileFault)) {
    for at in Position::SEARCHED {
        for cut in [Cut::Before, Cut::Inside] {
            add(Fault::Shorten, FileFault::Shorten(at, cut, IndexEntry::Within));
            add(Fault::Shorten, FileFault::Shorten(at, cut, IndexEntry::Beyond));
        }
        add(Fault::RemoveFile, FileFault::RemoveSegment(at));
        add(Fault::RemoveFile, FileFault::RemoveIndex(at));
        add(Fault::SpoilFile, FileFault::EpochFile(TextFault::WrongNumber(at)));
        for file in CheckpointFile::ALL {
            add(Fault::SpoilFile, FileFault::WrongCheckpoint(file, at));
        }
    }
    // A wrong topic id has the effect of a missing one.
    add(Fault::RemoveFile, FileFault::TopicIdFile(TextFault::Removed));
    add(Fault::RemoveFile, FileFault::EpochFile(TextFault::Removed));
    add(Fault::RemoveFile, FileFault::RemoveFolder);
    add(Fault::SpoilFile, FileFault::TopicIdFile(TextFault::Malformed));
    add(Fault::SpoilFile, FileFault::EpochFile(TextFault::Malformed));
}

fn of_directory(
    config: &Config,
    life: &Life,
    (index, directory): (DirectoryIndex, &LogDirectory),
    mut add: impl FnMut(Option<Fault>, DirectoryChange),
) {
    let (is_one_of_several, is_down) = (config.disks.directories > 1, !life.is_up());
    if directory.is_full {
        add(None, DirectoryChange::Free);
    }
    if is_down && (directory.condition == Condition::Failed || life.disk == Disk::Failed && index.0 == 0) {
        add(None, DirectoryChange::Repair);
    }
    match directory.condition {
        Condition::Failed if is_down => {
            add(None, DirectoryChange::Replace);
            if index.0 > 0 || config.disks.has_metadata_directory {
                add(None, DirectoryChange::Drop);
            }
        }
        Condition::Working if life.disk != Disk::Failed => {
            // `FailDisk` and `FillDisk` stand for the only directory of a running broker.
            if is_one_of_several {
                add(Some(Fault::DirFail), DirectoryChange::Fail);
            }
            if !directory.is_full && (is_one_of_several || is_down) {
                add(Some(Fault::FullDisk), DirectoryChange::Fill);
            }
            of_shared_files(life, index, add);
        }
        Condition::Working | Condition::Failed | Condition::Dropped => {}
    }
}

/// The faults of the files that the replicas in a directory share, and its backup. The copy spends the fault, so that a search takes
/// none that it cannot restore.
fn of_shared_files(life: &Life, index: DirectoryIndex, mut add: impl FnMut(Option<Fault>, DirectoryChange)) {
    for file in CheckpointFile::ALL {
        add(Some(Fault::RemoveFile), DirectoryChange::RemoveCheckpoint(file));
    }
    if !life.is_up() {
        add(Some(Fault::RemoveFile), DirectoryChange::RemoveMarker);
    }
    // All malformed checkpoint files have the same effect.
    add(
        Some(Fault::SpoilFile),
        DirectoryChange::SpoilCheckpoint(CheckpointFile::HighWatermarks),
    );
    let id = BackupId(index.0);
    match life.directories.as_ref().and_then(|all| all.backups.get(&id)) {
        Some(backup) if !backup.is_used => add(None, DirectoryChange::Restore(id)),
        Some(_) | None => add(Some(Fault::Restore), DirectoryChange::Save(id)),
    }
}

/// The commands for the log of a loaded replica: a roll, and the moves that the scenario lists.
#[inline]
pub(super) fn of_replica(config: &Config, id: BrokerId, partition: Partition, out: &mut Offers<'_>) {
    if is_searched(config, Fault::Roll) || config.disks.directories > 1 {
        of_log(config, id, partition, out);
    }
}

#[inline(never)]
fn of_log(config: &Config, id: BrokerId, partition: Partition, out: &mut Offers<'_>) {
    let me = Node::Broker(id);
    let mut add = |command: Command, fault| {
        let action = Action::Command(me, command.clone());
        out.add(action, Some(fault), |offer| offer.step(me, Input::Commanded(command)));
    };
    if is_searched(config, Fault::Roll) && config.tier_settings(partition).is_none() {
        add(Command::Log(partition, LogCommand::Roll(None)), Fault::Roll);
    }
    let listed = config
        .admin
        .iter()
        .filter(|command| matches!(command, Command::Log(other, _) if *other == partition));
    listed.for_each(|command| add(command.clone(), Fault::Admin));
}
