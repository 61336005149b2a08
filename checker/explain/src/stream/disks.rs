//! Finds the damage of a log, and the log directories of a broker that cannot be written.

use checker::damage::Flaws;
use models::state::broker::Life;
use models::state::directories::Condition;
use models::state::slots::{Slot, Value};
use models::terms::Disk;
use models::terms::disks::DirectoryIndex;
use models::terms::ids::Partition;

use crate::stream::scope::Scope;
use crate::stream::step::{Directories, Party, State};

/// Number of batches of a log in which each step looks for flaws, so that a long log costs no more than a short one.
const BATCHES_MAX: usize = 64;

/// Returns the state of a slot, and whether it is that of a healthy disk.
pub(crate) fn of_slot(scope: Scope<'_, '_>, slot: Slot) -> Option<((Party, Option<Partition>), State, bool)> {
    match (slot, scope.world.get(slot)) {
        (Slot::Log(broker, partition), Value::Log(log)) if scope.has(partition) => {
            let flaws = Flaws::of(log, BATCHES_MAX);
            let is_healthy = flaws == Flaws::default();
            Some((
                (Party::Broker(broker), Some(partition)),
                State::Flaws(flaws),
                is_healthy,
            ))
        }
        (Slot::Life(broker), Value::Life(life)) => {
            let own = directories(life)?;
            let is_healthy = own.failed.is_empty() && own.full.is_empty();
            Some(((Party::Broker(broker), None), State::Directories(own), is_healthy))
        }
        _ => None,
    }
}

fn directories(life: &Life) -> Option<Directories> {
    let all = life.directories.as_deref()?;
    let mut found = Directories {
        has_several: all.all.len() > 1,
        ..Directories::default()
    };
    for (index, directory) in all.iter().filter(|(_, own)| own.is_configured()) {
        let has_failed =
            directory.condition == Condition::Failed || life.disk == Disk::Failed && index == DirectoryIndex(0);
        if directory.is_full {
            found.full.push(index);
        } else if has_failed || directory.is_offline && life.is_up() {
            found.failed.push(index);
        }
    }
    Some(found)
}
