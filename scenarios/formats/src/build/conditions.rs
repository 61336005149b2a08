//! Decides whether a scenario has the conditions under which something that the model lacks can matter.

use std::collections::BTreeSet;

use checker::properties::applies::Need;
use models::config::TimeModel;
use models::terms::faults::Fault;
use sim_tools::coverage::{Condition, Gap};

use super::names::meets_need;
use super::tiers::REMOTE_STORAGE;
use super::topics::MIN_ISR;
use crate::scenario::event::AdminCommand;
use crate::scenario::schema::{Client, Control, Scenario};

/// The faults that take a broker out of the cluster, although its process goes on.
const ISOLATIONS: [Fault; 5] = [
    Fault::Cut,
    Fault::CutOneWay,
    Fault::RackCut,
    Fault::Pause,
    Fault::Expiry,
];
/// The faults that hit several brokers at once.
const SHARED: [Fault; 4] = [Fault::PowerAll, Fault::RackPower, Fault::RackWipe, Fault::RackCut];
const LOSSES_OF_DATA: [Fault; 7] = [
    Fault::Power,
    Fault::PowerAll,
    Fault::Wipe,
    Fault::DirFail,
    Fault::Restore,
    Fault::RackPower,
    Fault::RackWipe,
];
const DAMAGES: [Fault; 4] = [Fault::Damage, Fault::Shorten, Fault::RemoveFile, Fault::SpoilFile];

impl Scenario {
    /// Returns those of its [`gaps`](Self::gaps) that can make the answer about it worse.
    pub fn gaps_within_reach(&self, pace: TimeModel) -> BTreeSet<Gap> {
        let mut gaps = self.gaps();
        gaps.retain(|gap| gap.is_within_reach(|condition| self.meets(condition, pace)));
        gaps
    }

    /// Returns true if the scenario has a condition, or if its faults can bring it about.
    pub fn meets(&self, condition: Condition, pace: TimeModel) -> bool {
        // The commands and the random faults of a script can do much more than a fault budget lists.
        let is_timed = pace == TimeModel::Clock;
        let has_client = |is_one: fn(&Client) -> bool| self.clients.iter().any(is_one);
        let has_command = |is_one: fn(&AdminCommand) -> bool| self.admin_commands().any(|command| is_one(&command));
        let mut members = self.clients.iter().filter_map(|client| match client {
            Client::Member { protocol, instance, .. } => Some((protocol, instance)),
            _ => None,
        });

        match condition {
            Condition::Clock => is_timed,
            Condition::ZooKeeper => matches!(self.control, Control::ZooKeeper { .. }),
            Condition::TieredStorage => self.has_tiered_topic(),
            Condition::LeaderChanges(needed) => self.outages() + self.elections() >= needed,
            Condition::DeposedLeader => self.fault_count(&ISOLATIONS) + self.elections() > 0,
            Condition::LeaderlessPartition => {
                let fewest = self.all_topics().map(|topic| self.replication_of(topic)).min();
                self.fault_count(&SHARED) > 0 || fewest.is_some_and(|replicas| u64::from(self.outages()) >= replicas)
            }
            Condition::CleanStop => {
                let is_upgraded = has_command(|command| matches!(command, AdminCommand::RestartAs { .. }));
                is_timed || self.has_clean_stop() || is_upgraded || self.migration.is_some()
            }
            Condition::UncleanShutdown => self.fault_count(&Fault::ENDING) > self.fault_count(&[Fault::Stop]),
            Condition::LostData => is_timed || self.fault_count(&LOSSES_OF_DATA) + self.fault_count(&DAMAGES) > 0,
            Condition::DamagedFile => is_timed || self.fault_count(&DAMAGES) > 0,
            Condition::Stall => self.fault_count(&[Fault::Pause, Fault::SlowDisk]) > 0,
            Condition::FailedDirectory => (is_timed || self.faults.dir_fail > 0) && self.log_dirs().len() > 1,
            Condition::LateRequest => self.faults.late > 0,
            Condition::Transactions => is_timed || meets_need(self, pace, Need::Transactions),
            Condition::CommittedOffsets => {
                is_timed
                    || has_client(|client| matches!(client, Client::Group { .. } | Client::Member { .. }))
                    || self.meets(Condition::OffsetsInTransactions, pace)
            }
            Condition::OffsetsInTransactions => {
                has_client(|client| matches!(client, Client::Transactional { reads: Some(_), .. }))
            }
            Condition::Idempotence => meets_need(self, pace, Need::Idempotent),
            Condition::BothGroupProtocols => members
                .next()
                .is_some_and(|(first, _)| members.any(|(other, _)| other != first)),
            Condition::StaticMember => members.any(|(_, instance)| instance.is_some()),
            Condition::MinIsrSet => {
                has_command(|command| matches!(command, AdminCommand::AlterConfig { key, .. } if key == MIN_ISR))
            }
            Condition::TopicDeleted => has_command(|command| matches!(command, AdminCommand::DeleteTopic { .. })),
            Condition::RecordsDeleted => has_command(|command| matches!(command, AdminCommand::DeleteRecords { .. })),
        }
    }

    /// Returns how often the faults can take a broker out of service.
    pub fn outages(&self) -> u32 {
        self.fault_count(&Fault::ENDING) + self.fault_count(&ISOLATIONS)
    }

    /// Returns how many replicas of a partition the faults can rob of records, if each of them is in another rack.
    pub fn lost_copies(&self) -> u32 {
        if self.faults.power_all > 0 {
            return u32::try_from(self.brokers.len()).unwrap_or(u32::MAX);
        }
        self.fault_count(&LOSSES_OF_DATA)
    }

    fn fault_count(&self, kinds: &[Fault]) -> u32 {
        kinds.iter().map(|fault| u32::from(self.faults.number(*fault))).sum()
    }

    /// Returns the number of an operator's commands that can move a leader.
    fn elections(&self) -> u32 {
        let moves_leader = |command| matches!(command, &AdminCommand::Elect { .. } | &AdminCommand::Reassign { .. });
        self.faults
            .admin
            .iter()
            .map(|command| u32::from(moves_leader(command)))
            .sum()
    }

    fn has_tiered_topic(&self) -> bool {
        let is_on = |value: &dyn ToString| value.to_string().eq_ignore_ascii_case("true");
        let mut given = self
            .all_topics()
            .filter_map(|topic| self.topic_setting(topic, REMOTE_STORAGE));
        let turns_on = |command| matches!(command, AdminCommand::AlterConfig { key, value, .. } if key == REMOTE_STORAGE && is_on(&value));
        given.any(|value| is_on(value)) || self.admin_commands().any(turns_on)
    }
}
