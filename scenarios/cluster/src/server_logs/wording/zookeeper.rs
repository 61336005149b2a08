//! The lines of the controller of a cluster with ZooKeeper.

use models::metadata::PartitionState;
use models::terms::ids::{BrokerId, Partition};
use sim_core::words::joined;
use sim_tools::tools::output::comma_list;

use super::writer::{STATE_CHANGES, Writer, leader_id, recovery};
use crate::server_logs::event::ZooKeeperEvent;

const CONTROLLER: &str = "kafka.controller.KafkaController";

impl Writer<'_> {
    pub(super) fn zookeeper(&mut self, epoch: u32, event: &ZooKeeperEvent) {
        let id = self.node;
        match event {
            ZooKeeperEvent::Elected => self.kafka_controller(&format!(
                "{id} successfully elected as the controller. \
                 Epoch incremented to {epoch} and epoch zk version is now {epoch}"
            )),
            ZooKeeperEvent::Resigned => self.kafka_controller("Resigned"),
            ZooKeeperEvent::BrokersChanged { added, deleted, live } => {
                let [added, deleted, live] = [added, deleted, live].map(|ids| comma_list(ids));
                let message = format!(
                    "Newly added brokers: {added}, deleted brokers: {deleted}, bounced brokers: , \
                     all live brokers: {live}"
                );
                self.kafka_controller(&message);
                for (callback, ids) in [("New broker startup", added), ("Broker failure", deleted)] {
                    if !ids.is_empty() {
                        self.kafka_controller(&format!("{callback} callback for {ids}"));
                    }
                }
            }
            ZooKeeperEvent::PartitionCreated(partition, state) => {
                let message = format!(
                    "[Controller id={id} epoch={epoch}] Changed partition {} state from NonExistentPartition to \
                     NewPartition with assigned replicas {}",
                    self.name(*partition),
                    comma_list(&state.replicas)
                );
                self.info(STATE_CHANGES, &message);
                self.online(epoch, *partition, "NewPartition", state);
            }
            ZooKeeperEvent::PartitionChanged(partition, states) => self.changed(epoch, *partition, states),
        }
    }

    fn kafka_controller(&mut self, message: &str) {
        self.info(CONTROLLER, &format!("[Controller id={}] {message}", self.node));
    }

    fn changed(&mut self, epoch: u32, partition: Partition, [old, new]: &[PartitionState; 2]) {
        let removed = old.isr.iter().find(|id| !new.isr.contains(id)).or(old.leader.as_ref());
        let is_removal = new.leader.is_none() || new.leader == old.leader && new.isr.len() < old.isr.len();
        let Some(removed) = removed.filter(|_| is_removal) else {
            let from = if old.leader.is_none() {
                "OfflinePartition"
            } else {
                "OnlinePartition"
            };
            return self.online(epoch, partition, from, new);
        };
        let message = format!(
            "[Controller id={} epoch={epoch}] Partition {} state changed to (Leader:{},ISR:{},{}LeaderEpoch:{},\
             ZkVersion:{},ControllerEpoch:{epoch}) after removing replica {removed} from the ISR as part of transition \
             to OfflineReplica",
            self.node,
            self.name(partition),
            leader_id(new.leader),
            comma_list(&new.isr),
            self.since((3, 2), format!("LeaderRecoveryState:{},", recovery(new)), String::new()),
            new.leader_epoch.0,
            new.partition_epoch.0
        );
        self.info(STATE_CHANGES, &message);
    }

    fn online(&mut self, epoch: u32, partition: Partition, from: &str, state: &PartitionState) {
        let with_epoch = |id: &BrokerId| format!("BrokerState(brokerId={id}, brokerEpoch=-1)");
        let with_epochs: Vec<String> = state.isr.iter().map(with_epoch).collect();
        let isr = if self.is_from(3, 5) {
            format!("isrWithBrokerEpoch=List({})", with_epochs.join(", "))
        } else {
            format!("isr=List({})", joined(&state.isr, ", "))
        };
        let version = if self.is_from(3, 2) {
            format!("leaderRecoveryState={}, partitionEpoch", recovery(state))
        } else {
            "zkVersion".to_owned()
        };
        let message = format!(
            "[Controller id={} epoch={epoch}] Changed partition {} from {from} to OnlinePartition with state \
             LeaderAndIsr(leader={}, leaderEpoch={}, {isr}, {version}={})",
            self.node,
            self.name(partition),
            leader_id(state.leader),
            state.leader_epoch.0,
            state.partition_epoch.0
        );
        self.info(STATE_CHANGES, &message);
    }
}
