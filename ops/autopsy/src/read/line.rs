//! Recognises the log lines of brokers and controllers that bear on an answer. Each kind of line is one row.

use std::sync::LazyLock;

use aho_corasick::{AhoCorasick, MatchKind};
use models::metadata::{PartitionChange, Recovery};
use models::terms::ids::BrokerId;
use sim_tools::ids::TopicId;

use super::log_event::{Line, LogEvent, LoggedSetting, PartitionName, one, writer};
use super::process_line::{error, exception, json_error, life, old_life, phase, quorum_state};
use super::words::{after, broker, first_word, list, value, word};
use super::zookeeper_line::{isr_update, zookeeper_change, zookeeper_removal};
use crate::evidence::{Phase, ProcessEvent, ReplicaEvent, Role, Trim};
use crate::record::{DirectoryId, Epochs, PartitionRecord, Record, RegisterBrokerRecord};

type Parser = for<'l> fn(Line<'l>) -> Option<Vec<LogEvent<'l>>>;

/// The words that identify a kind of line, and its parser.
#[rustfmt::skip]
const KINDS: &[(&str, Parser)] = &[
    // state-change.log: `Partition.makeLeader`, `makeFollower`.
    (" starts at leader epoch ", role),
    ("Skipped the become-", skipped),
    ("Creating new partition ", |line| one(LogEvent::Topic(first_word(line.rest), value(line.rest, "topic id ")?))),
    (" was marked as RECOVERING", |line| one(LogEvent::Recovering(word(line.before, "topic partition ")?))),
    ("Stopped fetchers as part of controlled shutdown", |_| one(LogEvent::Life(ProcessEvent::Stopping))),
    // server.log: `LogManager`, `UnifiedLog`, `Partition`, `ReplicaFetcherManager`.
    ("Completed load of Log(dir=", loaded),
    ("Created log for partition ", created),
    ("Log for partition ", |line| replica(first_word(line.rest), ReplicaEvent::Deleted).filter(|_| line.rest.contains("renamed to"))),
    ("Found stray log dir Log(dir=", stray),
    ("] Incremented log start offset to ", trimmed),
    ("Attempting to recover abandoned future log for ", swapped),
    ("] Truncating to offset ", |line| of_log(line, ReplicaEvent::Truncated(first_word(line.rest).parse().ok()?))),
    ("] Corruption found in segment ", |line| of_log(line, ReplicaEvent::Recovered(value(line.rest, "truncating to offset ")?))),
    (" below high watermark ", |line| of_log(line, ReplicaEvent::Committed(first_word(line.rest).parse().ok()?))),
    ("] Wrote producer snapshot at offset ", |line| of_log(line, ReplicaEvent::AtLeast(first_word(line.rest).parse().ok()?))),
    ("Log loaded for partition ", |line| replica(first_word(line.rest), ReplicaEvent::Committed(value(line.rest, "high watermark ")?))),
    ("] Shrinking ISR from ", shrinking),
    ("] Added fetcher to broker ", fetchers),
    // server.log: the life of a broker.
    ("] Transition from SHUTDOWN to STARTING", |line| life(line, ProcessEvent::Starting)),
    ("] Transition from STARTING to STARTED", |line| life(line, ProcessEvent::Serving)),
    ("] Transition from STARTED to SHUTTING_DOWN", |line| life(line, ProcessEvent::Stopping)),
    ("] Transition from SHUTTING_DOWN to SHUTDOWN", |line| life(line, ProcessEvent::Stopped)),
    (" since no clean shutdown file was found", |_| one(LogEvent::Life(ProcessEvent::Recovering))),
    ("Stopping serving replicas in dir ", |_| one(LogEvent::Life(ProcessEvent::DirectoryFailed))),
    ("Shutdown broker because the metadata log dir ", |_| one(LogEvent::Life(ProcessEvent::DirectoryFailed))),
    ("] Successfully registered broker ", |line| one(LogEvent::Registered(value(line.rest, "broker epoch ")?))),
    ("] Incarnation ", |line| one(LogEvent::Cluster(word(line.rest, " in cluster ")?))),
    ("Kafka version: ", |line| one(LogEvent::Release(first_word(line.rest)))),
    ("Kafka startTimeMs: ", |line| one(LogEvent::Now(first_word(line.rest).parse().ok()?))),
    ("KafkaConfig values:", |_| one(LogEvent::Setting(LoggedSetting::Heading))),
    ("\tbroker.id = ", |line| one(LogEvent::Setting(LoggedSetting::NodeId(broker(line.rest, "")?)))),
    ("\tnode.id = ", |line| one(LogEvent::Setting(LoggedSetting::NodeId(broker(line.rest, "")?)))),
    ("\tprocess.roles = ", |line| one(LogEvent::Setting(LoggedSetting::IsController(line.rest.contains("controller"))))),
    ("\tmin.insync.replicas = ", |line| one(LogEvent::Setting(LoggedSetting::MinIsr(value(line.rest, "")?)))),
    ("\tunclean.leader.election.enable = ", |line| one(LogEvent::Setting(LoggedSetting::Unclean(value(line.rest, "")?)))),
    ("[BrokerLifecycleManager id=", |_| one(LogEvent::Identity)),
    ("[ReplicaFetcher replicaId=", |_| one(LogEvent::Identity)),
    // server.log: the life of a controller, and the end of any process.
    ("] Starting controller", |line| phase(line, "[ControllerServer id=", Phase::Starting)),
    ("] Kafka Server started", |line| phase(line, "[KafkaRaftServer nodeId=", Phase::Serving)),
    ("] shutting down", |line| phase(line, "[ControllerServer id=", Phase::Stopping).or_else(|| old_life(line, ProcessEvent::Stopping))),
    (" ERROR ", error),
    (" FATAL ", error),
    ("\"ERROR\",", json_error),
    ("Unable to register broker ", |line| one(LogEvent::Error(line.whole.get(line.before.len()..)?))),
    ("Exception: ", exception),
    ("Error: ", exception),
    // server.log: `QuorumState`, `NetworkClient`, `BrokerLifecycleManager`.
    ("] Completed transition to ", quorum_state),
    ("] Connection to node ", |line| one(LogEvent::Refused(broker(line.rest, "")?)).filter(|_| line.rest.contains("not be established"))),
    ("Unable to send a heartbeat because", |_| one(LogEvent::WithoutController)),
    // With ZooKeeper: `KafkaServer`, `ZkPartitionStateMachine`, `ZkReplicaStateMachine`.
    ("Connecting to zookeeper on ", |_| Some(vec![LogEvent::ZooKeeper, LogEvent::Life(ProcessEvent::Starting), LogEvent::Phase(Phase::Starting)])),
    ("] started", |line| old_life(line, ProcessEvent::Serving)),
    ("] shut down completed", |line| old_life(line, ProcessEvent::Stopped)),
    ("Handling LeaderAndIsr request ", |_| one(LogEvent::ZooKeeper)),
    ("] ISR updated to ", isr_update),
    ("] Starting topic deletion for topics ", |line| one(LogEvent::Deleting(line.rest.split_whitespace().next()?, true))),
    ("] New topics: [", |line| one(LogEvent::Deleting(line.rest.split(['(', ')']).nth(1)?, false))),
    ("] Changed partition ", zookeeper_change),
    (" state changed to (Leader:", zookeeper_removal),
    // controller.log: `ClusterControlManager`, `ReplicationControlManager`, `ConfigurationControlManager`.
    ("Creating new QuorumController with clusterId ", |line| Some(vec![LogEvent::ControllerStarts, LogEvent::Cluster(first_word(line.rest))])),
    ("The metadata log appears to be empty", |_| one(LogEvent::EmptyMetadata)),
    (": RegisterBrokerRecord(", registers),
    (": BrokerRegistrationChangeRecord(", broker_change),
    ("] Fencing broker ", |line| one(LogEvent::Expired(broker(line.rest, "")?))),
    ("] Unfenced broker ", |line| one(LogEvent::Released(broker(line.rest, "")?)).filter(|_| line.rest.contains("granted"))),
    ("Replayed TopicRecord for topic ", |line| replayed(Record::Topic(first_word(line.rest).to_owned(), value(line.rest, "topic ID ")?))),
    ("Replayed RemoveTopicRecord for topic ", |line| replayed(Record::RemoveTopic(value(line.rest, "with ID ")?))),
    ("Replayed ConfigRecord for ConfigResource(type=", config),
    ("Replayed a FeatureLevelRecord setting ", feature),
    ("] Removed ELRs from ", |line| replayed(Record::ClearElr(word(line.rest, "of topic ").map(str::to_owned))).filter(|_| !line.rest.starts_with("0 "))),
    ("Replayed PartitionRecord for ", |line| registration(PartitionName::Named(word(line.rest, "partition ")?, value(line.rest, "topic ID ")), line.rest).and_then(one)),
    ("Setting new leader for topicId ", |line| registration(PartitionName::Id(value(line.rest, "")?, value(line.rest, "partition ")?), line.rest).and_then(one)),
    ("UNCLEAN partition change for ", unclean),
    ("Replayed partition assignment change PartitionChangeRecord(", assignment),
];

static SEARCH: LazyLock<AhoCorasick> = LazyLock::new(|| {
    let mut builder = AhoCorasick::builder();
    let built = builder
        .match_kind(MatchKind::LeftmostFirst)
        .build(KINDS.iter().map(|(words, _)| words));
    built.expect("the words are few and short")
});

/// Whether a line may be of a known kind. Most lines are not, and this is the only work for them.
pub(super) fn is_known(line: &[u8]) -> bool {
    SEARCH.is_match(line)
}

/// Returns the content of a line.
pub(super) fn parse(whole: &str) -> Vec<LogEvent<'_>> {
    let parse = |found: aho_corasick::Match| {
        let (before, rest) = (&whole[..found.start()], &whole[found.end()..]);
        KINDS[found.pattern().as_usize()].1(Line { whole, before, rest })
    };
    SEARCH.find_iter(whole).filter_map(parse).flatten().collect()
}

fn replica(partition: &str, seen: ReplicaEvent) -> Option<Vec<LogEvent<'_>>> {
    one(LogEvent::Replica(partition, seen))
}

fn replayed<'l>(record: Record) -> Option<Vec<LogEvent<'l>>> {
    one(LogEvent::Replayed(record, 0))
}

fn of_log(line: Line<'_>, seen: ReplicaEvent) -> Option<Vec<LogEvent<'_>>> {
    replica(word(line.whole, " partition=")?, seen)
}

fn trimmed(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    // A follower only copies the start offset of its leader.
    let trim = match word(line.rest, "due to ")? {
        "segment" => Trim::Retention,
        "client" => Trim::Command,
        _ => return None,
    };
    one(LogEvent::Trimmed(
        word(line.before, " partition=")?,
        value(line.rest, "")?,
        trim,
    ))
}

fn stray(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let partition = folder(line.rest)?;
    let end = value(line.rest, "logEndOffset=").unwrap_or(0);
    Some(vec![
        LogEvent::Replica(partition, ReplicaEvent::Deleted),
        LogEvent::Stray(partition, value(line.rest, "topicId="), end),
    ])
}

/// Returns the last part of the path at the start of a text.
fn folder(text: &str) -> Option<&str> {
    text.split(", topic").next()?.rsplit(['/', '\\']).next()
}

fn role(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let Line { before, rest, .. } = line;
    let led = word(before, "Leader ");
    let partition = led.or_else(|| word(before, "Follower "))?;
    let leader = match led {
        Some(_) => Some(writer(before)?),
        None => u32::try_from(value::<i64>(rest, "Current leader is ")?)
            .ok()
            .map(BrokerId),
    };
    let epoch = value(rest, "")?;
    // In 3.9 a follower prints the new leader and epoch as the previous ones.
    let previous_epoch = value(rest, "revious leader epoch was ").filter(|previous| *previous < epoch);
    let role = Role {
        epoch,
        leader,
        end: value(rest, "from offset ")?,
        committed: value(rest, "high watermark ").unwrap_or(0),
        previous_epoch,
        led_before: previous_epoch.is_some() && broker(rest, "Previous leader Some(") == writer(before),
        is_state_change: true,
    };
    let mut said = vec![LogEvent::Replica(partition, ReplicaEvent::Role(role))];
    let change = PartitionChange {
        leader: Some(leader),
        isr: list(rest, "ISR "),
        adding: list(rest, "adding replicas "),
        removing: list(rest, "removing replicas "),
        ..PartitionChange::default()
    };
    let subject = PartitionName::Named(partition, value(before, "topic id Some("));
    let epochs = value(rest, "partition epoch ").map(|partition| Epochs {
        leader: epoch,
        partition,
    });
    said.extend(epochs.map(|epochs| LogEvent::State(subject, epochs, Box::new(change))));
    Some(said)
}

fn skipped(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let partition = word(line.rest, "state change for ")?;
    let state = registration(
        PartitionName::Named(partition, value(line.rest, "topic id Some(")),
        line.rest,
    );
    let committed = value(line.rest, "Current high watermark ")
        .map(|end| LogEvent::Replica(partition, ReplicaEvent::Committed(end)));
    Some(state.into_iter().chain(committed).collect())
}

/// Parses a `PartitionRegistration`, or the `LeaderAndIsrPartitionState` that brokers of 3.9 print.
fn registration<'l>(subject: PartitionName<'l>, text: &'l str) -> Option<LogEvent<'l>> {
    let state = after(text, "PartitionRegistration").or_else(|| after(text, "PartitionState"))?;
    let state = state.split("change record").next()?;
    let is_recovering = matches!(word(state, "leaderRecoveryState="), Some("RECOVERING" | "1"));
    let change = PartitionChange {
        leader: Some(u32::try_from(value::<i64>(state, " leader=")?).ok().map(BrokerId)),
        recovery: Some(if is_recovering {
            Recovery::Recovering
        } else {
            Recovery::Recovered
        }),
        elr: list(state, " elr="),
        ..lists(state)
    };
    let epochs = Epochs {
        leader: value(state, "leaderEpoch=")?,
        partition: value(state, "partitionEpoch=")?,
    };
    Some(LogEvent::State(subject, epochs, Box::new(change)))
}

fn lists(text: &str) -> PartitionChange {
    PartitionChange {
        isr: list(text, " isr="),
        replicas: list(text, "replicas="),
        adding: list(text, "addingReplicas="),
        removing: list(text, "removingReplicas="),
        last_known_elr: list(text, "lastKnownElr="),
        ..PartitionChange::default()
    }
}

fn loaded(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let partition = folder(line.rest)?;
    let topic = value(line.rest, "topicId=").map(ReplicaEvent::topic);
    let seen = topic
        .into_iter()
        .chain([ReplicaEvent::Loaded(value(line.rest, "logEndOffset=")?)]);
    Some(seen.map(|seen| LogEvent::Replica(partition, seen)).collect())
}

fn created(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    replica(first_word(line.rest), ReplicaEvent::Created).filter(|_| !line.rest.contains("-future with properties"))
}

fn swapped(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let (copy, log) = line.rest.split_once(" and removing ")?;
    let (kept, removed) = (value(copy, "logEndOffset=")?, value(log, "logEndOffset=")?);
    replica(first_word(line.rest), ReplicaEvent::Swapped { kept, removed })
}

fn shrinking(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let partition = word(line.before, "[Partition ")?;
    let committed = ReplicaEvent::Committed(value(line.rest, "highWatermark: ")?);
    let end = ReplicaEvent::AtLeast(value(line.rest, "endOffset: ")?);
    Some(vec![
        LogEvent::Replica(partition, committed),
        LogEvent::Replica(partition, end),
    ])
}

/// Parses `Map(orders-0 -> InitialFetchState(Some(ID),BrokerEndPoint(..),EPOCH,OFFSET), ..)`.
fn fetchers(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let leader = Some(broker(line.rest, "")?);
    let parts: Vec<&str> = line.rest.split(" -> InitialFetchState(").collect();
    let said = parts.windows(2).filter_map(|pair| {
        let partition = pair[0].rsplit(['(', ' ']).next()?;
        let (_, numbers) = after(pair[1], "BrokerEndPoint")?.split_once([')', ']'])?;
        let mut numbers = numbers.split(',').skip(1).map(first_word);
        let role = Role {
            epoch: numbers.next()?.parse().ok()?,
            end: numbers.next()?.parse().ok()?,
            leader,
            ..Role::default()
        };
        Some(LogEvent::Replica(partition, ReplicaEvent::Role(role)))
    });
    Some(said.collect())
}

fn registers(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let directories = after(line.rest, " logDirs=[").and_then(|text| text.split(']').next());
    let directories = directories
        .unwrap_or_default()
        .split(", ")
        .filter_map(|id| id.parse::<TopicId>().ok());
    let epoch = value(line.rest, "brokerEpoch=")?;
    let register = RegisterBrokerRecord {
        id: broker(line.rest, "brokerId=")?,
        is_fenced: value(line.rest, "fenced=").unwrap_or(true),
        is_shutting_down: false,
        epoch,
        directories: directories.map(|id| DirectoryId(id.0)).collect(),
        level_max: after(line.rest, "'metadata.version'").and_then(|text| value(text, "maxSupportedVersion=")),
    };
    one(LogEvent::Replayed(Record::Register(register), epoch))
}

fn broker_change(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let id = broker(line.rest, "brokerId=")?;
    let record = match (value(line.rest, "fenced=")?, value(line.rest, "inControlledShutdown=")) {
        (1, _) => Record::Fence(id),
        (-1, _) => Record::Unfence(id),
        (_, Some(1)) => Record::ShutDown(id),
        _ => return None,
    };
    one(LogEvent::Replayed(record, value(line.rest, "brokerEpoch=")?))
}

fn config(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let topic = match (first_word(line.rest), word(line.rest, "name='")?) {
        ("TOPIC", name) => Some(name.to_owned()),
        ("BROKER", "") => None,
        _ => return None,
    };
    let setting = after(line.rest, " configuration ")?;
    replayed(Record::Config {
        topic,
        name: first_word(setting).to_owned(),
        value: word(setting, " to ").map(str::to_owned),
    })
}

fn feature(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let name = word(line.rest, "feature ")?;
    replayed(Record::Feature(name.to_owned(), value(line.rest, " to ")?))
}

/// Parses `orders-0 with topic ID X: isr: [1] -> [2], leader: 1 -> 2, ..`.
fn unclean(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let new = |key: &str| after(after(line.rest, key)?, " -> ");
    let change = PartitionChange {
        leader: Some(Some(broker(new(" leader: ")?, "")?)),
        isr: new(" isr: ").and_then(|text| list(text, "")),
        recovery: Some(Recovery::Recovering),
        ..PartitionChange::default()
    };
    let epochs = Epochs {
        leader: value(new("leaderEpoch: ")?, "")?,
        partition: value(new("partitionEpoch: ")?, "")?,
    };
    let subject = PartitionName::Named(first_word(line.rest), value(line.rest, "topic ID "));
    one(LogEvent::State(subject, epochs, Box::new(change)))
}

/// Parses a change of replicas. In 4.4 the line ends with the new ISR and epochs, in 3.9 it has only the record.
fn assignment(line: Line<'_>) -> Option<Vec<LogEvent<'_>>> {
    let (record, result) = line.rest.split_once(") for topic ")?;
    let change = PartitionChange {
        isr: after(result, "isr: ").map_or(list(record, " isr="), |text| list(text, " -> ")),
        leader: broker(record, " leader=").map(Some),
        elr: list(record, "eligibleLeaderReplicas="),
        ..lists(record)
    };
    let (topic, index) = (value(record, "topicId=")?, value(record, "partitionId=")?);
    match value(result, "leaderEpoch: ").zip(value(result, "partitionEpoch: ")) {
        Some((leader, partition)) => {
            let epochs = Epochs { leader, partition };
            one(LogEvent::State(
                PartitionName::Id(topic, index),
                epochs,
                Box::new(change),
            ))
        }
        None => replayed(Record::Partition(Box::new(PartitionRecord {
            topic,
            index,
            change,
            directories: None,
            epochs: None,
        }))),
    }
}
