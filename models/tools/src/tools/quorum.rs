//! The output of `kafka-metadata-quorum`: the status of the quorum, the progress of each member, and changes of the voters.

use std::collections::BTreeMap;

use sim_core::words::joined;

use crate::ids::DirectoryId;
use crate::tools::output::{ToolOutput, table};
use crate::tools::release::{KafkaRelease, Release};

/// Printed for a number that the leader does not have.
const UNKNOWN: i64 = -1;

/// The times of each member's last fetch, and of the last one that reached the leader's end, in milliseconds since 1970.
pub type FetchTimes = BTreeMap<i32, (i64, Option<i64>)>;

/// The quorum as its leader sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Quorum {
    /// `cluster.id`.
    pub cluster_id: String,
    /// Node id of the leader, and its epoch.
    pub leader: (i32, u32),
    /// High watermark of the metadata log.
    pub high_watermark: i64,
    /// Log end offset of the leader.
    pub log_end: i64,
    /// Controllers with a vote, in the order of the configuration.
    pub voters: Vec<Member>,
    /// Members without a vote.
    pub observers: Vec<Member>,
}

/// A member of the quorum.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// Its node id.
    pub id: i32,
    /// Its directory id. `None` if the configuration lists the voters.
    pub directory: Option<DirectoryId>,
    /// Address of its controller listener, such as `localhost:30093`.
    pub address: String,
    /// Its log end offset according to the leader.
    pub log_end: Option<i64>,
}

impl Quorum {
    fn lag(&self, member: &Member) -> i64 {
        self.log_end - member.log_end.unwrap_or(UNKNOWN)
    }

    /// Returns the output of `kafka-metadata-quorum describe --status` for a state without a clock.
    pub fn status(&self, edition: KafkaRelease) -> ToolOutput {
        self.status_at(edition, &FetchTimes::new())
    }

    /// Returns the time by which the voter with the shortest log is behind. Kafka: `MetadataQuorumCommand.handleDescribe`.
    fn lag_time(&self, times: &FetchTimes) -> Option<i64> {
        let last = self
            .voters
            .iter()
            .filter(|voter| self.lag(voter) > 0)
            .min_by_key(|voter| voter.log_end);
        let caught_up = |id: i32| times.get(&id)?.1;
        last.map_or(Some(0), |voter| Some(caught_up(self.leader.0)? - caught_up(voter.id)?))
    }

    /// Like [`Self::status`], with the times of a run.
    pub fn status_at(&self, edition: KafkaRelease, times: &FetchTimes) -> ToolOutput {
        let followers = self.voters.iter().filter(|voter| voter.id != self.leader.0);
        let lag = followers.map(|voter| self.lag(voter)).max().unwrap_or(0);
        let rows = [
            ("ClusterId", self.cluster_id.clone()),
            ("LeaderId", self.leader.0.to_string()),
            ("LeaderEpoch", self.leader.1.to_string()),
            ("HighWatermark", self.high_watermark.to_string()),
            ("MaxFollowerLag", lag.to_string()),
            (
                "MaxFollowerLagTimeMs",
                self.lag_time(times).unwrap_or(UNKNOWN).to_string(),
            ),
            ("CurrentVoters", voters(edition, &self.voters)),
            ("CurrentObservers", observers(edition, &self.observers)),
        ];
        let lines = rows
            .iter()
            .map(|(name, value)| format!("{:<24}{value}", format!("{name}:")));
        ToolOutput::success(lines.collect())
    }

    /// Returns the output of `kafka-metadata-quorum describe --replication` for a state without a clock.
    pub fn replication(&self) -> ToolOutput {
        self.replication_at(&FetchTimes::new(), &FetchTimes::new())
    }

    /// Like [`Self::replication`], with the times of a run. A voter with a new disk has a row as a voter and one as an observer.
    pub fn replication_at(&self, of_voters: &FetchTimes, of_observers: &FetchTimes) -> ToolOutput {
        let head = [
            "NodeId",
            "DirectoryId",
            "LogEndOffset",
            "Lag",
            "LastFetchTimestamp",
            "LastCaughtUpTimestamp",
            "Status",
        ];
        let row = |member: &Member, status: &str| {
            let times = if status == "Observer" { of_observers } else { of_voters };
            let times = times.get(&member.id);
            vec![
                member.id.to_string(),
                member.directory().to_string(),
                member.log_end.unwrap_or(UNKNOWN).to_string(),
                self.lag(member).to_string(),
                times.map_or(UNKNOWN, |(fetch, _)| *fetch).to_string(),
                times
                    .and_then(|(_, caught_up)| *caught_up)
                    .unwrap_or(UNKNOWN)
                    .to_string(),
                status.to_owned(),
            ]
        };
        let leads = |member: &&Member| member.id == self.leader.0;
        let (leaders, followers): (Vec<&Member>, Vec<&Member>) = self.voters.iter().partition(leads);
        let mut rows: Vec<Vec<String>> = leaders.into_iter().map(|voter| row(voter, "Leader")).collect();
        rows.extend(followers.into_iter().map(|voter| row(voter, "Follower")));
        rows.extend(self.observers.iter().map(|observer| row(observer, "Observer")));
        table(&head, rows)
    }
}

/// A change of the voters that an operator requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoterChange {
    /// `add-controller`
    Add,
    /// `remove-controller`
    Remove,
}

/// Reasons why the voters stay the same.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoterChangeError {
    /// The controller is a voter already.
    Duplicate,
    /// The controller is not a voter, or it is the only voter.
    NotFound,
}

impl Quorum {
    /// Returns the output of `add-controller` or `remove-controller`. This quorum is the state before the command.
    pub fn changed(&self, change: VoterChange, id: i32, result: Result<(), VoterChangeError>) -> ToolOutput {
        // After a new disk, the id is in both lists: the observer is added, and the voter is removed.
        let lists = match change {
            VoterChange::Add => [&self.observers, &self.voters],
            VoterChange::Remove => [&self.voters, &self.observers],
        };
        let known = lists.into_iter().flatten().find(|member| member.id == id);
        let directory = known.map_or(DirectoryId::UNASSIGNED, Member::directory).to_string();
        let address = known.map_or("", |member| &member.address);
        self.change_output(change, (id, &directory, address), result)
    }

    /// Returns the refusal of `remove-controller` if the voter with this id has another directory. Kafka: `RemoveVoterHandler`.
    pub fn refuse_other_directory(&self, id: i32, directory: &str) -> Option<ToolOutput> {
        let own = self.voters.iter().find(|voter| voter.id == id)?.directory?;
        let refusal = || {
            self.change_output(
                VoterChange::Remove,
                (id, directory, ""),
                Err(VoterChangeError::NotFound),
            )
        };
        (own.to_string() != directory).then(refusal)
    }

    fn change_output(
        &self,
        change: VoterChange,
        (id, directory, address): (i32, &str, &str),
        result: Result<(), VoterChangeError>,
    ) -> ToolOutput {
        let key = |id: i32, directory: &str| format!("ReplicaKey(id={id}, directoryId={directory})");
        let voter_key = |voter: &Member| key(voter.id, &voter.directory().to_string());
        let voters = joined(self.voters.iter().map(voter_key), ", ");
        let me = key(id, directory);
        let (class, message) = match (result, change) {
            (Ok(()), VoterChange::Add) => {
                let line = format!(
                    "Added controller {id} with directory id {directory} and endpoints: CONTROLLER://{address}"
                );
                return ToolOutput::success(vec![line]);
            }
            (Ok(()), VoterChange::Remove) => {
                let line = format!("Removed  KRaft controller {id} with directory id {directory}");
                return ToolOutput::success(vec![line]);
            }
            (Err(VoterChangeError::Duplicate), _) => {
                let message = format!("The voter id for {me} is already part of the set of voters [{voters}].");
                ("DuplicateVoterException", message)
            }
            (Err(VoterChangeError::NotFound), _) => {
                let message = format!("Cannot remove voter {me} from the set of voters [{voters}]");
                ("VoterNotFoundException", message)
            }
        };
        let error = format!("org.apache.kafka.common.errors.{class}: {message}");
        let lines = ["", "java.util.concurrent.ExecutionException: ", "Caused by: "];
        ToolOutput::failure(Vec::new(), lines.map(|before| format!("{before}{error}")).to_vec())
    }
}

impl Member {
    fn directory(&self) -> DirectoryId {
        self.directory.unwrap_or(DirectoryId::UNASSIGNED)
    }
}

/// Formats voters with their addresses. 3.8 prints only their ids. 3.9 prints a `null` directory for listed voters.
fn voters(edition: KafkaRelease, members: &[Member]) -> String {
    let one = |member: &Member| {
        let directory = match (member.directory, edition.release()) {
            (Some(id), _) => format!(r#""directoryId": "{id}", "#),
            (None, Release::V3_9) => r#""directoryId": null, "#.to_owned(),
            (None, _) => String::new(),
        };
        format!(
            r#"{{"id": {}, {directory}"endpoints": ["CONTROLLER://{}"]}}"#,
            member.id, member.address
        )
    };
    listed(edition, members, one)
}

fn observers(edition: KafkaRelease, members: &[Member]) -> String {
    let one = |member: &Member| format!(r#"{{"id": {}, "directoryId": "{}"}}"#, member.id, member.directory());
    listed(edition, members, one)
}

fn listed(edition: KafkaRelease, members: &[Member], one: impl Fn(&Member) -> String) -> String {
    if edition.release() < Release::V3_9 {
        return format!("[{}]", joined(members.iter().map(|member| member.id), ","));
    }
    format!("[{}]", joined(members.iter().map(one), ", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn quorum() -> Quorum {
        let member = |id: i32, log_end| Member {
            id,
            directory: None,
            address: format!("localhost:{}", 30092 + id),
            log_end,
        };
        Quorum {
            cluster_id: "4L6g3nShT-eMCtK--X86sw".to_owned(),
            leader: (3, 1),
            high_watermark: 36,
            log_end: 36,
            voters: vec![member(1, Some(36)), member(2, None), member(3, Some(36))],
            observers: vec![member(9, Some(30))],
        }
    }

    #[test]
    fn status_is_printed_as_recorded_from_4_3() {
        let printed = quorum().status(KafkaRelease::Kraft4_3).stdout;
        assert_eq!(printed[1], "LeaderId:               3");
        assert_eq!(printed[4], "MaxFollowerLag:         37");
        assert_eq!(printed[5], "MaxFollowerLagTimeMs:   -1");
        let one = r#"{"id": 1, "endpoints": ["CONTROLLER://localhost:30093"]}"#;
        assert!(printed[6].starts_with(&format!("CurrentVoters:          [{one}, ")));
    }

    #[test]
    fn a_voter_of_3_9_has_a_directory_that_is_null() {
        let printed = quorum().status(KafkaRelease::Kraft3_9).stdout;
        assert!(printed[6].contains(r#"{"id": 2, "directoryId": null, "endpoints": ["#));
    }

    #[test]
    fn a_voter_that_joined_has_a_directory() {
        let mut quorum = quorum();
        quorum.observers[0].directory = Some(DirectoryId::of_node(9, 0));
        let printed = quorum.changed(VoterChange::Add, 9, Ok(())).stdout;
        let line =
            "Added controller 9 with directory id AAAAAAAAAAkAAAAAAAAAAQ and endpoints: CONTROLLER://localhost:30101";
        assert_eq!(printed, [line]);
        quorum.voters.push(quorum.observers.remove(0));
        let refused = quorum.changed(VoterChange::Add, 9, Err(VoterChangeError::Duplicate));
        assert!(
            refused.stderr[0].starts_with("org.apache.kafka.common.errors.DuplicateVoterException: The voter id for ")
        );
        let printed = quorum.status(KafkaRelease::Kraft4_3).stdout;
        assert!(printed[6].contains(r#"{"id": 9, "directoryId": "AAAAAAAAAAkAAAAAAAAAAQ", "endpoints": ["#));
    }

    #[test]
    fn every_column_of_the_replication_table_is_padded_and_ends_with_a_tab() {
        let printed = quorum().replication().stdout;
        assert_eq!(
            printed[0],
            "NodeId\tDirectoryId           \tLogEndOffset\tLag\tLastFetchTimestamp\tLastCaughtUpTimestamp\tStatus  \t"
        );
        assert!(printed[1].starts_with("3     \tAAAAAAAAAAAAAAAAAAAAAA\t36          \t0  \t"));
        assert!(printed[1].ends_with("\tLeader  \t"));
        assert!(printed[3].starts_with("2     \tAAAAAAAAAAAAAAAAAAAAAA\t-1          \t37 \t"));
    }
}
