//! Describes in words how a broker applies metadata, and the roles that it gets.

use models::metadata::{DirectoryRecord, Record};
use models::rules::Truncation;
use models::state::replica::{Replica, Role};
use models::state::slots::{Slot, Value};
use models::terms::ids::{BrokerId, Listed, Node, Partition};

use super::super::names::{count, log_of, or_none};
use super::StepFormatter;

impl StepFormatter<'_, '_> {
    /// Describes metadata records that a broker receives. Without `records`, it received several batches at once.
    pub(super) fn metadata(&self, id: BrokerId, records: Option<&[Record]>) -> String {
        match (self.roles(id), records) {
            (Some(roles), _) => format!("broker {id} {roles}"),
            (None, Some(records)) => {
                let applied: Vec<String> = records.iter().map(|record| self.record(record)).collect();
                format!("broker {id} applies metadata: {}", applied.join("; "))
            }
            (None, None) => format!("broker {id} applies metadata"),
        }
    }

    /// Returns the new roles after a comma, or an empty string.
    pub(super) fn roles_after(&self, node: Node) -> String {
        let Node::Broker(id) = node else { return String::new() };
        self.roles(id).map_or_else(String::new, |roles| format!(", {roles}"))
    }

    /// Returns the new roles of a broker: the first two, and the number of the others.
    fn roles(&self, id: BrokerId) -> Option<String> {
        let roles = self
            .replayed
            .config()
            .hosted(id)
            .filter_map(|partition| self.role(id, partition));
        let mut roles: Vec<String> = roles.collect();
        if roles.len() > 2 {
            let more = roles.len() - 2;
            roles.truncate(2);
            roles.push(format!("the same in {} more", count(more)));
        }
        (!roles.is_empty()).then(|| roles.join("; "))
    }

    fn role(&self, id: BrokerId, partition: Partition) -> Option<String> {
        let change = self.replayed.change(self.step, Slot::Replica(id, partition))?;
        let (Value::Replica(before), Value::Replica(after)) = change else {
            return None;
        };
        let within = self.names.within(partition);
        match (&before.role, &after.role) {
            (Role::Leader(old), Role::Leader(new)) if before.leader_epoch == after.leader_epoch => {
                (old.isr != new.isr).then(|| format!("applies the new ISR{within}: {}", Listed(&new.isr)))
            }
            (_, Role::Leader(leading)) => {
                let again = if matches!(before.role, Role::Leader(_)) {
                    "still leads"
                } else {
                    "leads"
                };
                Some(format!("{again}{within} from offset {}", leading.epoch_start))
            }
            (Role::Follower(old), Role::Follower(new)) if old.leader == new.leader && same_epoch(before, after) => None,
            (_, Role::Follower(following)) => {
                let cut = self.cut_clause(id, partition);
                Some(match following.leader {
                    Some(leader) => format!("follows broker {leader}{within}{cut}"),
                    None => format!("has no leader{within}{cut}"),
                })
            }
            (Role::Offline, Role::Offline) => None,
            (_, Role::Offline) => Some(format!("no longer has a replica{within}")),
        }
    }

    fn cut_clause(&self, id: BrokerId, partition: Partition) -> String {
        let Some(to) = self.step.truncated_to(Node::Broker(id), partition) else {
            return String::new();
        };
        let before = log_of(self.replayed, id, partition, self.step.number - 1);
        let own = before.is_some_and(|log| log.high_watermark() == to)
            && self.replayed.config().rules(id).truncation() == Truncation::HighWatermark;
        let to = if own {
            format!("its own HW {to}")
        } else {
            to.to_string()
        };
        format!(" and truncates its log to {to}")
    }

    fn record(&self, record: &Record) -> String {
        match record {
            Record::Broker(id, registration) => format!("broker {id} {}", registration.state),
            Record::Topic(topic, settings) => {
                format!("{} min.insync.replicas={}", self.topic(*topic), settings.min_isr)
            }
            Record::Upgrade(record) => record.to_string(),
            Record::Directory(id, DirectoryRecord::Assigned(partition, _)) => {
                let name = self.replayed.config().partition_name(*partition);
                format!("the log directory of {name} on broker {id}")
            }
            Record::Directory(id, _) => format!("the log directories that broker {id} has online"),
            Record::Placed(partition, id) => {
                let name = self.replayed.config().partition_name(*partition);
                format!("{name} has a log directory on broker {id}")
            }
            Record::Partition(partition, state) => {
                let name = self.replayed.config().partition_name(*partition);
                let mut text = format!(
                    "{name} leader {} epoch {} ISR {}",
                    or_none(state.leader),
                    state.leader_epoch.0,
                    Listed(&state.isr)
                );
                for (what, ids) in [("adding", &state.adding), ("removing", &state.removing)] {
                    if !ids.is_empty() {
                        text.push_str(&format!(", {what} {}", Listed(ids)));
                    }
                }
                text
            }
            Record::NoTopic(topic) => format!("{} is deleted", self.topic(*topic)),
            Record::NoPartition(partition) => {
                format!("{} is deleted", self.replayed.config().partition_name(*partition))
            }
        }
    }
}

fn same_epoch(before: &Replica, after: &Replica) -> bool {
    before.leader_epoch == after.leader_epoch
}
