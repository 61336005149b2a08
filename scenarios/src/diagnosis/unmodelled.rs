//! Decides whether a scenario has the conditions of a bug that Kafka has and the model lacks, so that a green verdict can name it.

use checker::properties::applies::Need;
use models::config::TimeModel;
use serde::Deserialize;
use sim_formats::build::meets_need;
use sim_formats::scenario::event::AdminCommand;
use sim_formats::scenario::schema::{Client, Scenario};

/// Something that a scenario has, or that its fault budget allows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub enum Condition {
    /// So many times, a broker loses its leadership, for whatever reason.
    LeaderChanges(u32),
    UncleanShutdown,
    /// A process is paused, or a disk stalls.
    Stall,
    /// One of several log directories fails.
    FailedDirectory,
    /// A request is handled after its connection has closed.
    LateRequest,
    Transactions,
    /// A transaction commits the offsets of a group.
    OffsetsInTransactions,
    Idempotence,
    BothGroupProtocols,
    StaticMember,
    MinIsrSet,
    TopicDeleted,
    RecordsDeleted,
}

impl Condition {
    pub(crate) fn is_met(self, scenario: &Scenario) -> bool {
        let faults = &scenario.faults;
        let commands = |is_one: fn(&&AdminCommand) -> bool| faults.admin.iter().filter(is_one).count() as u32;
        let sum = |numbers: &[u8]| numbers.iter().copied().map(u32::from).sum::<u32>();
        let crashes = sum(&[
            faults.kill,
            faults.power,
            faults.power_all,
            faults.rack_power,
            faults.rack_wipe,
            faults.dir_fail,
            faults.full_disk,
        ]);
        let mut members = scenario.clients.iter().filter_map(|client| match client {
            Client::Member { protocol, instance, .. } => Some((protocol, instance)),
            _ => None,
        });
        match self {
            Self::LeaderChanges(needed) => {
                let elections =
                    commands(|command| matches!(command, AdminCommand::Elect { .. } | AdminCommand::Reassign { .. }));
                let cuts = sum(&[faults.cut, faults.cut_one_way, faults.rack_cut]);
                crashes + elections + cuts + sum(&[faults.stop, faults.pause, faults.expiry]) >= needed
            }
            Self::UncleanShutdown => crashes > 0,
            Self::Stall => faults.pause > 0 || faults.slow_disk > 0,
            Self::FailedDirectory => faults.dir_fail > 0 && scenario.log_dirs().len() > 1,
            Self::Transactions => meets_need(scenario, TimeModel::Free, Need::Transactions),
            Self::LateRequest => faults.late > 0,
            Self::OffsetsInTransactions => {
                let mut clients = scenario.clients.iter();
                clients.any(|client| matches!(client, Client::Transactional { reads: Some(_), .. }))
            }
            Self::Idempotence => meets_need(scenario, TimeModel::Free, Need::Idempotent),
            Self::BothGroupProtocols => members
                .next()
                .is_some_and(|(first, _)| members.any(|(other, _)| other != first)),
            Self::StaticMember => members.any(|(_, instance)| instance.is_some()),
            Self::MinIsrSet => {
                commands(
                    |command| matches!(command, AdminCommand::AlterConfig { key, .. } if key == "min.insync.replicas"),
                ) > 0
            }
            Self::TopicDeleted => commands(|command| matches!(command, AdminCommand::DeleteTopic { .. })) > 0,
            Self::RecordsDeleted => commands(|command| matches!(command, AdminCommand::DeleteRecords { .. })) > 0,
        }
    }
}
