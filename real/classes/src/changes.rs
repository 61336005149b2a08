//! What each event of the JVM changes in the state of a cluster.

use models::terms::ids::{BrokerId, Node, Partition};

use crate::cluster::{Call, CallStage, Cluster, Ending, PendingId, Replica, Session, Stage};
use crate::event::Event;

impl Cluster {
    pub(crate) fn apply(&mut self, event: &Event) {
        match event {
            Event::Call(id, call) => self.advance(*id, call),
            Event::Timer(id, armed) => {
                self.timers.insert(*id, armed.clone());
            }
            Event::Done(id) => {
                self.calls.remove(id);
                self.timers.remove(id);
            }
            Event::Process {
                broker,
                stage,
                epoch,
                applied,
            } => {
                let batches = self.batches;
                let broker = self.broker_mut(*broker);
                if broker.stage == Stage::Down {
                    broker.life += 1;
                    broker.backlog = batches;
                }
                (broker.stage, broker.epoch, broker.applied) = (*stage, *epoch, *applied);
            }
            Event::Ended(id, ending) => self.end(*id, *ending),
            Event::Records(id, partition, records) => {
                self.broker_mut(*id).records.insert(*partition, records.clone());
            }
            Event::Replica(id, partition, replica) => self.set_replica(*id, *partition, replica.clone()),
            Event::ReplicaOffline(id, partition) => {
                self.set_replica(*id, *partition, None);
                self.broker_mut(*id).offline.insert(*partition);
            }
            Event::Segments(id, partition, segments) => {
                self.broker_mut(*id).disks.segments.insert(*partition, segments.clone());
            }
            Event::KnownOffline(partition, brokers) => {
                self.offline.insert(*partition, brokers.clone());
            }
            Event::Registration(id, epoch, state) => self.broker_mut(*id).registration = Some((*epoch, *state)),
            Event::Settings(partition, settings) => {
                self.settings.insert(*partition, *settings);
            }
            Event::Decision(partition, state) => {
                self.partitions.insert(*partition, state.clone());
            }
            Event::Metadata(batches) => self.batches = *batches,
            Event::Sessions { all, orphaned } => self.set_sessions(all, orphaned),
            Event::Continued => self.race = None,
            // The run knows which step has stalled.
            Event::Stalled(_) => {}
            Event::Result(_) | Event::Defect(_) | Event::Exception { .. } => {}
            Event::Frame(_) | Event::Log(_) | Event::Unfit { .. } => {}
            Event::Deleted(partition) => self.delete(*partition),
            Event::Copy(id, partition, Some(offsets)) => {
                _ = self.broker_mut(*id).copies.insert(*partition, offsets.end)
            }
            Event::Copy(id, partition, None) => _ = self.broker_mut(*id).copies.remove(partition),
        }
    }

    fn delete(&mut self, partition: Partition) {
        let state = self.partitions.get_mut(&partition).expect("the controller has had it");
        state.leader = None;
        for list in [
            &mut state.replicas,
            &mut state.adding,
            &mut state.removing,
            &mut state.isr,
            &mut state.elr,
            &mut state.last_known_elr,
        ] {
            list.clear();
        }
    }

    fn set_replica(&mut self, id: BrokerId, partition: Partition, replica: Option<Replica>) {
        let broker = self.broker_mut(id);
        broker.offline.remove(&partition);
        match replica {
            Some(replica) => broker.replicas.insert(partition, replica),
            None => broker.replicas.remove(&partition),
        };
    }

    fn set_sessions(&mut self, all: &[BrokerId], orphaned: &[BrokerId]) {
        for (id, broker) in &mut self.brokers {
            broker.session = match (all.contains(id), orphaned.contains(id)) {
                (_, true) => Session::Orphaned,
                (true, false) => Session::Live,
                (false, false) => Session::None,
            };
        }
    }

    fn advance(&mut self, id: PendingId, call: &Call) {
        match self.calls.get_mut(&id) {
            Some(known) => {
                known.stage = call.stage;
                known.response.clone_from(&call.response);
            }
            None => drop(self.calls.insert(id, call.clone())),
        }
    }

    fn end(&mut self, id: BrokerId, ending: Ending) {
        let broker = self.broker_mut(id);
        (broker.stage, broker.ending) = (Stage::Down, Some(ending));
        (broker.epoch, broker.applied, broker.is_paused) = (None, 0, false);
        broker.replicas.clear();
        broker.offline.clear();
        broker.copies.clear();
        if ending == Ending::Halted {
            broker.disks.note_halt();
        }
        for call in self.calls.values_mut() {
            call.is_orphaned |= call.link.to == Node::Broker(id) && call.stage == CallStage::Response;
        }
    }
}
