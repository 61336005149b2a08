//! The features of the clients' requests, compared with the brokers that handle them.

use models::terms::ids::{BrokerId, Node, Offset};

use super::{Subject, View, arrival};
use crate::action::{Action, Api};
use crate::cluster::{Call, CallStage};
use crate::run::Run;

impl View<'_> {
    pub(super) fn of_clients(&mut self, run: &Run<'_>) {
        for call in self.cluster.calls.values() {
            if let (Node::Client(id), Node::Broker(to)) = (call.link.from, call.link.to)
                && run.client(id).is_some_and(|client| client.partition == self.partition)
            {
                self.of_request(call, to);
            }
        }
        let clients = run.setup().config().client_ids().filter_map(|id| run.client(id));
        let partition = self.partition;
        for client in clients.filter(|client| client.partition == partition && client.must_retry()) {
            let first = client.batch().map(|(records, _)| records[0]);
            for (id, broker) in &self.cluster.brokers {
                let mut stored = self.cluster.records(*id, partition).iter();
                let epoch = stored.find(|own| Some(own.record) == first).map(|own| own.epoch);
                let is_of_this_epoch = epoch.map(|epoch| epoch == self.state.leader_epoch);
                let (leads, has_restarted) = (self.state.leader == Some(*id), broker.life > 1);
                let relation = ("retry", is_of_this_epoch, self.is_electable(*id), leads, has_restarted);
                // Only the state of its producers lets a replica recognise the retry, and a restart has to rebuild that.
                let dangers = [epoch.is_some(), has_restarted, leads];
                self.add_risk(Subject::Clients, relation, &dangers, None);
            }
        }
    }

    fn of_request(&mut self, call: &Call, to: BrokerId) {
        let api = call.link.api;
        let Some(replica) = self.cluster.replica(to, self.partition) else {
            return;
        };
        if matches!(call.stage, CallStage::Response | CallStage::Closed) {
            let errors = call.response.partitions.first().map(|own| &own.error);
            let relation = ("response", api, call.stage, &call.response.error, errors);
            return self.add_risk(Subject::Clients, relation, &[], arrival(call));
        }
        let committed_end = self.last_committed.map_or(Offset::ZERO, |last| last.offset.plus(1));
        let minimum = usize::from(replica.min_isr);
        let has_enough = replica.leadership.as_ref().map(|own| own.isr.len() >= minimum);
        let is_outdated = self.epochs_behind(replica) > 0 || replica.high_watermark < committed_end;
        let has_tail = replica.high_watermark < replica.end;
        let log = (has_tail, replica.high_watermark < committed_end, replica.start.0 > 0);
        let relation = ("request", api, call.stage, has_enough, is_outdated, log);
        let ending = arrival(call).or((api == Api::Produce).then_some(Action::Timeout(call.link)));
        let dangers = [has_tail || has_enough == Some(false), is_outdated];
        self.add_risk(Subject::Clients, relation, &dangers, ending);
    }
}
