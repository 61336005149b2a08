//! The events of brokers and of their replicas.

use models::World;
use models::fact::Fact;
use models::metadata::{Cluster, PartitionState, Recovery};
use models::state::broker::{Life, Stage};
use models::state::replica::{Replica, Role as ModelRole};
use models::terms::Event as Happening;
use models::terms::disks::DirectoryIndex;
use models::terms::ids::{BrokerId, Brokers, Offset, Partition};
use models::world::authority;

use super::state::{Recorder, Role};
use crate::server_logs::event::{BrokerEvent, Event, ReplicaEvent, RoleChange, Shrink};
use crate::state::{Place, has_lost_directories, leading, log};

/// Returns true for the facts that [`Recorder::on_fact`] logs.
pub(super) fn is_logged(fact: &Fact) -> bool {
    matches!(
        fact,
        Fact::Truncated { .. } | Fact::IsrProposed { .. } | Fact::Dropped(_) | Fact::Purged { .. } | Fact::Disk(..)
    )
}

/// How a fault ends a process without a controlled shutdown.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Halt {
    /// The process writes no last line.
    Abrupt,
    /// The broker logs the failure of its directory.
    FailedDisk,
}

/// All events are listed, because the end of a process by any other one is logged as a clean shutdown.
fn halt(cause: Option<&Happening>) -> Option<Halt> {
    match cause? {
        Happening::Kill(_)
        | Happening::Power(_)
        | Happening::PowerAll
        | Happening::PowerRack(_)
        | Happening::Wipe(_)
        | Happening::KillAndDisk(..)
        | Happening::WipeRack(_)
        | Happening::CutRack(_)
        | Happening::HealRack(_)
        | Happening::KillController(_)
        | Happening::WipeController(_)
        | Happening::PowerController(_) => Some(Halt::Abrupt),
        Happening::FailDisk(_) | Happening::FillDisk(_) | Happening::Disk(..) => Some(Halt::FailedDisk),
        Happening::Start(..)
        | Happening::Stop(..)
        | Happening::Pause(..)
        | Happening::Resume(..)
        | Happening::Stall(..)
        | Happening::Unstall(..)
        | Happening::Cut(..)
        | Happening::CutOneWay(..)
        | Happening::Heal(..)
        | Happening::Reset(..)
        | Happening::Late(..)
        | Happening::Merge(..)
        | Happening::KillServer(..)
        | Happening::StartServer(..)
        | Happening::KillZooKeeper(..)
        | Happening::PowerZooKeeper(..)
        | Happening::StartZooKeeper(..)
        | Happening::StartController(..)
        | Happening::StopController(..)
        | Happening::PauseController(..)
        | Happening::ResumeController(..)
        | Happening::Snapshot(..)
        | Happening::AddReplica(..)
        | Happening::AddClient(..)
        | Happening::AddBroker(..) => None,
    }
}

/// Returns true if this ends a process without a last line.
pub(super) fn is_abrupt(cause: Option<&Happening>) -> bool {
    halt(cause) == Some(Halt::Abrupt)
}

/// Returns the log end offset before the truncation in this step, if it has one.
fn end_before(facts: &[(BrokerId, &Fact)], place: Place) -> Option<Offset> {
    facts.iter().find_map(|(id, fact)| match fact {
        Fact::Truncated { partition, records, .. } if (*id, *partition) == place => {
            records.last().map(|last| last.offset.plus(1))
        }
        _ => None,
    })
}

/// Returns the state of a partition as a replica has applied it. The assignment comes from the controller.
fn applied_state(world: &World<'_>, partition: Partition, replica: &Replica, role: &Role) -> Option<PartitionState> {
    let mut state = authority(world).partition(partition)?.clone();
    (state.leader, state.leader_epoch) = (role.leader, role.epoch);
    (state.partition_epoch, state.recovery) = (replica.partition_epoch, Recovery::Recovered);
    if let ModelRole::Leader(leading) = &replica.role {
        (state.isr, state.recovery) = (leading.isr.clone(), leading.recovery);
    }
    Some(state)
}

impl Recorder {
    pub(super) fn on_life(&mut self, world: &World<'_>, id: BrokerId, life: &Life, cause: Option<&Happening>) {
        let broker = self.broker(id);
        let before = std::mem::replace(&mut broker.stage, life.stage);
        let (logs, was_clean) = (broker.replicas.len(), broker.was_clean);
        let (from, to) = (progress(before), progress(life.stage));
        if to == 0 && from > 0 {
            return self.on_end(world, id, before, life, cause);
        }
        let events = [
            BrokerEvent::Started { logs, was_clean },
            BrokerEvent::Registered(life.epoch),
            BrokerEvent::Serving,
            BrokerEvent::Stopping,
        ];
        // A broker can begin its shutdown before it has served.
        let first = if to == events.len() { from.max(to - 1) } else { from };
        for event in events.into_iter().take(to).skip(first) {
            self.log(id, Event::Broker(event));
        }
        let directories = life.directories.iter().flat_map(|own| own.iter());
        let offline = directories.filter(|(_, own)| own.is_configured() && own.is_offline);
        let goes_on = life.is_up() && !has_lost_directories(life);
        let offline: Vec<DirectoryIndex> = offline.map(|(index, _)| index).filter(|_| goes_on).collect();
        let known = std::mem::replace(&mut self.broker(id).offline, offline.clone());
        for index in offline.into_iter().filter(|index| from == 0 || !known.contains(index)) {
            self.log(id, Event::Broker(BrokerEvent::DirectoryOffline(index)));
        }
    }

    fn on_end(&mut self, world: &World<'_>, id: BrokerId, before: Stage, life: &Life, cause: Option<&Happening>) {
        let has_failed_disk = halt(cause) == Some(Halt::FailedDisk) || has_lost_directories(life) && !is_abrupt(cause);
        let is_clean = !(is_abrupt(cause) || has_failed_disk || life.gave_up);
        let broker = self.broker(id);
        (broker.was_clean, broker.image) = (is_clean, Cluster::default());
        let open = broker.replicas.iter_mut();
        let open: Vec<Partition> = open.filter_map(|(at, role)| role.take().map(|_| *at)).collect();
        if has_failed_disk {
            self.log(id, Event::Broker(BrokerEvent::DirectoryFailed));
        } else if life.gave_up {
            self.log(id, Event::Broker(BrokerEvent::Halted));
        }
        if !is_clean {
            return;
        }
        if !matches!(before, Stage::Stopping | Stage::Leaving(_)) {
            self.log(id, Event::Broker(BrokerEvent::Stopping));
        }
        for partition in open {
            let end = log(world, id, partition).end();
            if end > Offset::ZERO {
                self.log(id, Event::Replica(partition, ReplicaEvent::Closed(end)));
            }
        }
        self.log(id, Event::Broker(BrokerEvent::Stopped));
    }

    /// Logs the changes of metadata that leave the role of a replica as it is.
    pub(super) fn on_image(&mut self, world: &World<'_>, id: BrokerId, image: &Cluster) {
        if self.broker(id).image == *image {
            return;
        }
        let before = std::mem::replace(&mut self.broker(id).image, image.clone());
        for partition in image.partitions_since(&before) {
            let (Some(old), Some(state)) = (before.partition(partition), image.partition(partition)) else {
                continue;
            };
            let role = self.broker(id).replicas.get(&partition).and_then(Option::as_ref);
            if old != state && state.replicas.contains(&id) && role.is_some_and(|role| role.epoch == state.leader_epoch)
            {
                let committed = (state.leader == Some(id)).then(|| log(world, id, partition).high_watermark());
                let event = ReplicaEvent::RoleKept(Box::new(state.clone()), committed);
                self.log(id, Event::Replica(partition, event));
            }
        }
    }

    pub(super) fn on_replica(
        &mut self,
        world: &World<'_>,
        place: Place,
        replica: &Replica,
        facts: &[(BrokerId, &Fact)],
    ) {
        let (id, partition) = place;
        let (leader, proposed_from) = match &replica.role {
            ModelRole::Offline => return,
            ModelRole::Leader(leading) => (Some(id), leading.pending.as_ref().map(|_| leading.isr.clone())),
            ModelRole::Follower(following) => (following.leader, None),
        };
        let role = Role {
            leader,
            epoch: replica.leader_epoch,
            proposed_from,
        };
        let known = self.broker(id).replicas.insert(partition, Some(role.clone()));
        if let Some(Some(old)) = &known
            && (old.leader, old.epoch) == (role.leader, role.epoch)
        {
            return self.on_isr(world, place, replica, old);
        }
        let log = log(world, id, partition);
        let (start, end) = (log.start(), end_before(facts, place).unwrap_or(log.end()));
        match known {
            Some(Some(_)) => {}
            None if end == Offset::ZERO => self.log(id, Event::Replica(partition, ReplicaEvent::Created)),
            None | Some(None) => self.log(id, Event::Replica(partition, ReplicaEvent::Loaded { start, end })),
        }
        if let Some(state) = applied_state(world, partition, replica, &role) {
            let change = RoleChange {
                state,
                end,
                high_watermark: log.high_watermark(),
                previous: known.flatten().map(|old| (old.leader, old.epoch)),
            };
            self.log(id, Event::Replica(partition, ReplicaEvent::RoleTaken(Box::new(change))));
        }
    }

    /// Logs the new ISR of a leader that has proposed one.
    fn on_isr(&mut self, world: &World<'_>, (id, partition): Place, replica: &Replica, old: &Role) {
        let (Some(from), ModelRole::Leader(leading)) = (&old.proposed_from, &replica.role) else {
            return;
        };
        if *from != leading.isr {
            let settings = authority(world).topic(world.config().placed(partition).topic);
            let event = ReplicaEvent::IsrUpdated {
                isr: leading.isr.clone(),
                version: replica.partition_epoch,
                is_under_min_isr: settings.is_some_and(|settings| leading.isr.len() < settings.min_isr.into()),
            };
            self.log(id, Event::Replica(partition, event));
        }
    }

    pub(super) fn on_fact(&mut self, world: &World<'_>, id: BrokerId, fact: &Fact) {
        let Some(partition) = fact.partition() else { return };
        let replicas = &mut self.broker(id).replicas;
        let event = match fact {
            Fact::Truncated {
                to, covered, records, ..
            } if !records.is_empty() => Some(ReplicaEvent::Truncated {
                leader: replicas.get(&partition).and_then(|role| role.as_ref()?.leader),
                to: *to,
                high_watermark: *covered,
            }),
            Fact::IsrProposed { isr, .. } => shrink(world, (id, partition), isr),
            Fact::Dropped(_) => replicas.remove(&partition).map(|_| ReplicaEvent::Deleted),
            Fact::Purged { below, .. } => Some(ReplicaEvent::Purged(*below)),
            Fact::Disk(_, fact) => Some(ReplicaEvent::Disk(
                fact.effect,
                fact.records.first().map(|one| one.offset),
            )),
            _ => None,
        };
        if let Some(event) = event {
            self.log(id, Event::Replica(partition, event));
        }
    }
}

/// Returns the number of lifecycle events up to a stage.
fn progress(stage: Stage) -> usize {
    match stage {
        Stage::Down => 0,
        Stage::Registering(_) => 1,
        Stage::Loaded => 2,
        Stage::Serving => 3,
        Stage::Stopping | Stage::Leaving(_) => 4,
    }
}

/// Returns the event of a proposal that removes replicas from the ISR.
fn shrink(world: &World<'_>, place: Place, to: &Brokers) -> Option<ReplicaEvent> {
    let (leading, log) = (leading(world, place)?, log(world, place.0, place.1));
    let removed = leading.isr.iter().filter(|id| !to.contains(id));
    let shrink = Shrink {
        from: leading.isr.clone(),
        to: to.clone(),
        high_watermark: log.high_watermark(),
        end: log.end(),
        lagging: removed
            .map(|id| (*id, leading.peer(*id).and_then(|peer| peer.end)))
            .collect(),
    };
    (!shrink.lagging.is_empty()).then(|| ReplicaEvent::Shrinking(Box::new(shrink)))
}
