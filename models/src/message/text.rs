//! One-line texts of messages.

use core::fmt;

use super::Msg;
use crate::terms::Code;
use crate::terms::ids::Listed;

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Register {
                epoch,
                previous: None,
                directory,
            } => write!(f, "Register {epoch} on {directory}"),
            Self::Register {
                epoch,
                previous: Some(previous),
                directory,
            } => write!(f, "Register {epoch} on {directory} after {previous} ended politely"),
            Self::DuplicateRegistration => f.write_str("DUPLICATE_BROKER_REGISTRATION"),
            Self::Heartbeat(epoch, requested_state) => write!(f, "Heartbeat {epoch} {requested_state:?}"),
            Self::HeartbeatAnswer(epoch, standing) => write!(f, "HeartbeatAnswer {epoch} {standing:?}"),
            Self::Snapshot(_) => f.write_str("Snapshot"),
            Self::Metadata(records) => {
                f.write_str("Metadata")?;
                records.iter().try_for_each(|record| write!(f, " [{record}]"))
            }
            Self::AssignDirectory { directory, .. } => write!(f, "AssignReplicasToDirs {directory}"),
            Self::OnlineDirectories(epoch, online) => {
                write!(f, "Heartbeat {epoch} online")?;
                online.iter().try_for_each(|directory| write!(f, " {directory}"))
            }
            Self::AlterPartition(alter) => write!(f, "{alter}"),
            Self::Altered(altered) => match &altered.result {
                Ok((isr, epoch)) => write!(f, "Altered isr {} {epoch}", Listed(isr)),
                Err(code) => write!(f, "Altered {code}"),
            },
            Self::Fetch(fetch) => write!(f, "{fetch}"),
            Self::Fetched(fetched) => write!(f, "{fetched}"),
            other => other.with_client(f),
        }
    }
}

impl Msg {
    /// Formats requests and responses of clients.
    fn with_client(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Produce { records, acks, .. } => {
                f.write_str("Produce")?;
                records.iter().try_for_each(|record| write!(f, " {record}"))?;
                write!(f, " acks={}", acks.text())
            }
            Self::Produced {
                first,
                result: Ok(offset),
                ..
            } => write!(f, "Produced {first}@{offset}"),
            Self::Produced {
                first,
                result: Err(code),
                ..
            } => write!(f, "Produced {first} {code}"),
            Self::Read { from, .. } => write!(f, "Read {from}"),
            Self::ReadAnswer {
                from,
                result: Ok(visible),
                ..
            } => {
                write!(f, "ReadAnswer {from}")?;
                visible
                    .records
                    .iter()
                    .try_for_each(|(offset, record)| write!(f, " {record}@{offset}"))?;
                write!(f, " end {}", visible.end)?;
                match visible.preferred {
                    Some(id) => write!(f, " preferred read replica {id}"),
                    None => Ok(()),
                }
            }
            Self::ReadAnswer {
                from,
                result: Err(code),
                ..
            } => write!(f, "ReadAnswer {from} {code}"),
            Self::Who(_) => f.write_str("Metadata request"),
            Self::Leader {
                leader: Some((leader, epoch)),
                ..
            } => write!(f, "Metadata answer leader {leader} {epoch}"),
            Self::Leader { leader: None, .. } => f.write_str("Metadata answer no leader"),
            Self::Zk(epoch, request) => write!(f, "{request} ({epoch})"),
            Self::ZkAnswer(answer) => write!(f, "{answer}"),
            Self::LeaderAndIsr(request) => write!(f, "{request}"),
            Self::UpdateMetadata(request) => write!(f, "{request}"),
            Self::StopReplica(request) => write!(f, "{request}"),
            Self::StorageError(error) => write!(f, "LeaderAndIsr answer {} KAFKA_STORAGE_ERROR", error.partition),
            Self::CloseChannel => f.write_str("close channel"),
            Self::ControlledShutdown(epoch) => write!(f, "ControlledShutdown {epoch}"),
            Self::ControlledShutdownAnswer(Ok(left)) => write!(f, "ControlledShutdown answer: leads {left}"),
            Self::ControlledShutdownAnswer(Err(code)) => write!(f, "ControlledShutdown answer {code}"),
            other => other.about_ends(f),
        }
    }

    /// Formats requests for end offsets, and their responses.
    fn about_ends(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::AskEpochEnd { epoch, .. } => write!(f, "AskEpochEnd {epoch}"),
            Self::AskLogInfo(_, epoch) => write!(f, "AskLogInfo {epoch}"),
            Self::LogInfo(response) => write!(f, "{response}"),
            Self::EpochEnded {
                current, asked, result, ..
            } => match (result, current) {
                (Ok(ended), _) => write!(f, "EpochEnded {asked} {ended}"),
                (Err(code), Some(current)) => write!(f, "EpochEnded {asked} {code} for {current}"),
                (Err(code), None) => write!(f, "EpochEnded {asked} {code}"),
            },
            Self::Validate { epoch, .. } => write!(f, "Validate {epoch}"),
            Self::Validated { asked, result, .. } => match result {
                Ok(ended) => write!(f, "Validated {asked} {ended}"),
                Err(code) => write!(f, "Validated {asked} {code}"),
            },
            Self::AskEnd { .. } => f.write_str("AskEnd"),
            Self::End { result: Ok(end), .. } => write!(f, "End {end}"),
            Self::End { result: Err(code), .. } => write!(f, "End {code}"),
            Self::Raft(msg) => write!(f, "{msg}"),
            Self::Forwarded(msg) => write!(f, "{msg}"),
            Self::NotController(_) => write!(f, "{}", Code::NotController),
            Self::NewController => f.write_str("another controller leads"),
            Self::Zab(msg) => write!(f, "{msg}"),
            Self::ZkReply(zxid, msg) => write!(f, "{zxid}: {msg}"),
            Self::ZkTouch(id, epoch) => write!(f, "heard of broker {id} ({epoch})"),
            Self::Migration(msg) => write!(f, "{msg}"),
            Self::Upgrade(msg) => write!(f, "{msg}"),
            Self::Call(call) => write!(f, "{call}"),
            Self::Request(request) => write!(f, "{request}"),
            Self::Response(response) => write!(f, "{response}"),
            other => panic!("no text for {other:?}"),
        }
    }
}
