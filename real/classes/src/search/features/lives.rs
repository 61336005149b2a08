//! The features of what has happened to a broker. A safeguard that works leaves no mark in the state, so only the steps can show it.

use models::terms::disks::DiskEvent;
use models::terms::ids::BrokerId;

use super::{Subject, View};
use crate::action::{Action, Timer};

/// A step that changes what the next process of a broker finds on its disk.
#[derive(Clone, Copy, PartialEq, Hash)]
enum Happening<'h> {
    Kill,
    Power,
    Wipe,
    Exit,
    Disk(DiskEvent),
    Task(&'h str),
}

impl View<'_> {
    pub(super) fn of_life(&mut self, id: BrokerId, steps: &[Action]) {
        let happenings = || steps.iter().rev().filter_map(|step| happening(step, id));
        let is_task = |own: &Happening<'_>| matches!(own, Happening::Task(_));
        let Some(latest) = happenings().next() else { return };
        let broker = self.cluster.broker(id);
        let ending = (!broker.is_up()).then_some(Action::Start(id));
        let has_records = self.last_committed.is_some();

        let mut faults = happenings().filter(|own| !is_task(own));
        let faults = (faults.next(), faults.next());
        let place = (self.standing(id), self.state.leader == Some(id));
        let relation = ("faults", faults, broker.is_up(), place, has_records);
        let dangers = [has_records && self.is_electable(id), faults.1.is_some() || place.1];
        self.add_risk(Subject::Life, relation, &dangers, ending.clone());

        self.of_disks(id, steps);

        // What a task has written may be outdated when the process ends.
        let records = self.cluster.records(id, self.partition);
        let epochs = records
            .first()
            .zip(records.last())
            .map(|(first, last)| first.epoch != last.epoch);
        let is_trimmed = records.first().is_some_and(|first| first.offset.0 > 0);
        let (task, is_after_task) = (happenings().find(is_task), is_task(&latest));
        let relation = ("disk", task, is_after_task, broker.is_up(), epochs, is_trimmed);
        self.add_risk(Subject::Life, relation, &[epochs.is_some() && !is_after_task], ending);
    }

    /// A fault of a disk does its harm only when the replica leads, or when another one fetches from it.
    fn of_disks(&mut self, id: BrokerId, steps: &[Action]) {
        let last_event = steps.iter().rev().find_map(|step| match happening(step, id)? {
            Happening::Disk(event) => Some(event),
            _ => None,
        });
        let Some(event) = last_event else { return };
        let records = |id| self.cluster.records(id, self.partition).len();
        let longest = self.state.replicas.iter().map(|other| records(*other)).max();
        let (lacks_records, leads) = (Some(records(id)) < longest, self.state.leader == Some(id));
        let segments = self.cluster.broker(id).disks.segments.get(&self.partition);
        let has_rolled = segments.is_some_and(|own| own.len() > 1);
        let relation = ("files", event, self.standing(id), leads, lacks_records, has_rolled);
        let dangers = [
            self.last_committed.is_some() && self.is_electable(id),
            lacks_records,
            leads,
        ];
        self.add_risk(Subject::Life, relation, &dangers, None);
    }
}

fn happening(step: &Action, id: BrokerId) -> Option<Happening<'_>> {
    match step {
        Action::Kill(own) if *own == id => Some(Happening::Kill),
        Action::Power(own, _) if *own == id => Some(Happening::Power),
        Action::PowerAll(_) => Some(Happening::Power),
        Action::Wipe(own) if *own == id => Some(Happening::Wipe),
        Action::Disk(own, event) if *own == id => Some(Happening::Disk(*event)),
        Action::Fire(own, Timer::Exit) if *own == id => Some(Happening::Exit),
        Action::Fire(own, Timer::Task(name)) if *own == id => Some(Happening::Task(name)),
        _ => None,
    }
}
