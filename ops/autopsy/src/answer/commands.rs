//! The command lines of the advice. The reader replaces only `HOST:PORT`, `HOST_OF_BROKER_1`, `LOG_DIR` and `BACKUP_DIR`.

use models::terms::ids::{BrokerId, Brokers};
use serde_json::{Value, json};
use sim_core::words::joined;

use crate::history::{PartitionEntry, UNCLEAN};
use crate::stored_log::{Flaw, StoredLog};

pub(super) const DESCRIBE_TOPICS: &str = "`kafka-topics --bootstrap-server HOST:PORT --describe`";
/// The command that shows the state of each voter.
pub(super) const DESCRIBE_QUORUM: &str = "`kafka-metadata-quorum --bootstrap-server HOST:PORT describe --replication`";
pub(super) const DESCRIBE_SETTINGS: &str =
    "`kafka-configs --bootstrap-server HOST:PORT --describe --all --entity-type topics`";
pub(super) const LIST_BROKERS: &str =
    "`kcat -L -b HOST:PORT` or, since Kafka 4.0, of `kafka-cluster list-endpoints --bootstrap-server HOST:PORT`";

const ELECT: &str = "kafka-leader-election --bootstrap-server HOST:PORT --election-type unclean";
const REASSIGN: &str = "kafka-reassign-partitions --bootstrap-server HOST:PORT";

/// A partition in a command, with the replicas that a reassignment gives it.
#[derive(Clone, Debug)]
pub(super) struct Target {
    pub topic: String,
    pub index: u32,
    pub replicas: Brokers,
}

/// Returns the lines of an unclean election.
pub(super) fn elect(targets: &[Target]) -> Vec<String> {
    if let [one] = targets {
        return vec![format!("{ELECT} --topic {} --partition {}", one.topic, one.index)];
    }
    let row = |target: &Target| json!({ "topic": target.topic, "partition": target.index });
    let content = json!({ "partitions": targets.iter().map(row).collect::<Value>() });
    vec![
        format!("echo '{content}' > sim-elect.json"),
        format!("{ELECT} --path-to-json-file sim-elect.json"),
    ]
}

/// Without `--additional`, the tool refuses to work while any other reassignment is in progress.
pub(super) fn reassign(targets: &[Target]) -> Vec<String> {
    reassignment("--execute --additional", targets)
}

/// Without `--preserve-throttles`, the tool would lift the throttles of the other reassignments, too.
pub(super) fn cancel(targets: &[Target]) -> Vec<String> {
    reassignment("--cancel --preserve-throttles", targets)
}

fn reassignment(flags: &str, targets: &[Target]) -> Vec<String> {
    let row =
        |target: &Target| json!({ "topic": target.topic, "partition": target.index, "replicas": target.replicas });
    let content = json!({ "version": 1, "partitions": targets.iter().map(row).collect::<Value>() });
    vec![
        format!("echo '{content}' > sim-replicas.json"),
        format!("{REASSIGN} {flags} --reassignment-json-file sim-replicas.json"),
    ]
}

/// Returns the line that turns unclean elections off for a topic, whose own value overrides all others. `node` is `server` or
/// `controller`.
pub(super) fn turn_off(node: &str, topic: &str) -> String {
    let entity = format!("--entity-type topics --entity-name {topic}");
    format!("kafka-configs --bootstrap-{node} HOST:PORT {entity} --alter --add-config {UNCLEAN}=false")
}

/// Returns the line that prints the settings of a topic without a broker. Since 3.0, `kafka-configs` needs one for that.
pub(super) fn topic_in_zookeeper(topic: &str) -> String {
    format!("zookeeper-shell HOST:PORT get /config/topics/{topic}")
}

/// Returns the line that prints the batches and topic ids of these partitions on one broker. The tool reports a zeroed header
/// as an exception.
pub(super) fn dump(broker: BrokerId, partitions: &[String]) -> String {
    let segments = joined(partitions.iter().map(|name| format!("LOG_DIR/{name}/*.log")), " ");
    let ids = segments.replace("*.log", "partition.metadata");
    let both = format!("ls {segments} | xargs -n1 kafka-dump-log --files; grep -H topic_id {ids}");
    format!("({both}) > broker-{broker}.txt 2>&1  # broker {broker}")
}

/// Returns the lines that print the keys and values of a replica. The tool can stop at any damaged batch, so the part
/// behind each one is printed as a file of its own.
pub(super) fn print_records(broker: BrokerId, partition: &str, log: &StoredLog) -> Vec<String> {
    let (print, output) = (
        "kafka-dump-log --print-data-log --files",
        format!("{partition}-of-{broker}.txt 2>&1  # broker {broker}"),
    );
    let mut lines = vec![format!("ls LOG_DIR/{partition}/*.log | xargs -n1 {print} >> {output}")];
    for (base, segment) in &log.segments {
        lines.extend(segment.positions_after_damage().into_iter().map(|position| {
            let (folder, rest) = (new_folder("rest", broker), format!("$to/{base:020}.log"));
            format!(
                "{folder} && tail -c +{} LOG_DIR/{partition}/{base:020}.log > {rest} && {print} {rest} >> {output}",
                position + 1
            )
        }));
    }
    lines
}

/// Returns the advice on the records that [`print_records`] has printed.
pub(super) fn resending(entry: PartitionEntry<'_>) -> &'static str {
    if entry.is_internal() {
        "Keep them only for reference, because no producer may write to an internal topic."
    } else {
        "Send them again (unless already done) after the last step, but only those that a consumer cannot read then, and leave out aborted and open transactions: a transactional record counts only if the next endTxnMarker of its producerId is COMMIT."
    }
}

/// Returns the commands that make the folder `$to`. It is new in each run, so no line overwrites an earlier copy.
fn new_folder(purpose: &str, broker: BrokerId) -> String {
    format!("to=BACKUP_DIR/{purpose}$(date +%s%N)of{broker} && mkdir $to")
}

/// Returns the line that copies the folders of these partitions on one broker.
pub(super) fn copy(broker: BrokerId, partitions: &[String]) -> String {
    let folders = joined(partitions.iter().map(|name| format!("LOG_DIR/{name}")), " ");
    format!(
        "{} && cp -a {folders} $to/  # broker {broker}",
        new_folder("copy", broker)
    )
}

/// Returns the line that gives a stopped broker the log of another one. Without indexes, a start validates each segment.
pub(super) fn replace(broker: BrokerId, source: BrokerId, partition: &str) -> String {
    let folder = format!("LOG_DIR/{partition}");
    let fetch = format!("scp -rp HOST_OF_BROKER_{source}:{folder} LOG_DIR/ && rm -f {folder}/*index");
    format!("mkdir -p {folder} && mv {folder} BACKUP_DIR/{partition}-of-{broker} && {fetch}  # broker {broker}")
}

/// Returns the line that copies a segment, and only then writes it again without its damage. A second run finds another size,
/// and does nothing.
///
/// Kafka accepts the gap in the offsets as it does after a compaction, and builds the missing indexes at its start.
pub(super) fn remove_flaws(broker: BrokerId, segment: &str, size: u64, flaws: &[Flaw]) -> String {
    let starts = std::iter::once(0).chain(flaws.iter().map(|flaw| flaw.bytes.end));
    let ends = flaws.iter().map(|flaw| flaw.bytes.start).chain([size]);
    let parts = starts.zip(ends).filter(|(start, end)| start < end || *start == 0);
    let parts = parts.map(|(start, end)| format!("head -c {end} $f.log | tail -c +{}", start + 1));
    let write = format!("({}) > $f.new && mv $f.new $f.log", joined(parts, " && "));
    let keep = format!("{} && cp -a $f.* $to/", new_folder("damaged", broker));
    format!(
        "f=LOG_DIR/{segment} && [ $(wc -c < $f.log) -eq {size} ] && {keep} && {write} && rm -f $f.*index  # broker {broker}"
    )
}

/// Returns a sentence with its commands, each on a line of its own.
pub(super) fn with_commands(sentence: String, commands: impl IntoIterator<Item = String>) -> String {
    commands
        .into_iter()
        .fold(sentence, |text, command| format!("{text}\n{command}"))
}
