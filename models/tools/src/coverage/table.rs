//! The one table of all settings, flags and parts of files.

use super::condition::Condition::{
    CleanStop, Clock, CommittedOffsets, DamagedFile, FailedDirectory, LostData, RecordsDeleted, TieredStorage,
    TopicDeleted, Transactions, ZooKeeper,
};
use super::row::Class::{Harmless, Modelled, Refused, Structure, Warned};
use super::row::Owner::{Broker, Consumer, File, Flag, Producer, Topic};
use super::row::{Class, Owner, Row};

/// The settings of common plug-ins of clients.
#[rustfmt::skip]
const OF_PLUGINS: &[&str] = &[
    "apicurio.*", "auto.register.schemas", "basic.auth.*", "bearer.auth.*", "config.providers*", "key.subject.name.strategy",
    "specific.avro.*", "specific.protobuf.*", "spring.deserializer.*", "spring.json.*", "use.latest.version",
    "value.subject.name.strategy",
];

/// The first row with a name counts. [`Row::names`] explains `*`, `!=`, `=` and `?`.
#[rustfmt::skip] // Keeps several names on a line.
pub const TABLE: &[Row] = &[
    row(Topic, Harmless, "a flush only keeps more records, and a fault can come before it", &[
        "flush.messages!=1|max|9223372036854775807", "flush.ms",
    ]),
    row(Topic, Modelled, "", &[
        "cleanup.policy", "delete.retention.ms", "file.delete.delay.ms", "flush.messages",
        "follower.replication.throttled.replicas", "index.interval.bytes", "leader.replication.throttled.replicas",
        "max.compaction.lag.ms", "max.message.bytes", "message.format.version", "min.cleanable.dirty.ratio",
        "min.compaction.lag.ms", "min.insync.replicas", "retention.bytes", "retention.ms", "segment.bytes",
        "segment.index.bytes", "segment.ms", "unclean.leader.election.enable",
        "local.retention.bytes", "local.retention.ms", "remote.log.copy.disable", "remote.log.delete.on.disable",
        "remote.storage.enable",
    ]),
    row(Topic, Warned, "delayed uploads to the remote store", &[
        "remote.copy.lag.bytes!=-1", "remote.copy.lag.ms!=0",
    ]).only_with(&[TieredStorage, Clock]),
    row(Topic, Harmless, "the model counts the size of a batch without compression", &[
        "compression.type",
    ]),
    row(Topic, Refused, "timestamps of records", &[
        "message.timestamp.type!=CreateTime",
    ]).never_worse(),
    row(Topic, Harmless, "Kafka then refuses a write, and so does not acknowledge it", &[
        "message.timestamp.after.max.ms", "message.timestamp.before.max.ms", "message.timestamp.difference.max.ms",
    ]),
    row(Topic, Harmless, "retention keeps its limits with segments of any age", &[
        "segment.jitter.ms",
    ]),
    row(Topic, Harmless, "it only tunes the format of files and responses", &[
        "compression.gzip.level", "compression.lz4.level", "compression.zstd.level", "max.decompressed.message.bytes",
        "message.downconversion.enable", "preallocate",
    ]),
    row(Topic, Harmless, "only share groups use it", &[
        "errors.deadletterqueue.group.enable",
    ]),
    row(Broker, Modelled, "", &[
        "auto.create.topics.enable", "auto.leader.rebalance.enable", "broker.heartbeat.interval.ms",
        "broker.session.timeout.ms", "controlled.shutdown.retry.backoff.ms", "default.replication.factor",
        "follower.replication.throttled.rate", "group.consumer.assignment.interval.ms",
        "group.consumer.heartbeat.interval.ms", "group.consumer.migration.policy",
        "group.consumer.session.timeout.ms", "group.initial.rebalance.delay.ms", "group.max.session.timeout.ms",
        "group.min.session.timeout.ms", "leader.imbalance.check.interval.seconds",
        "leader.replication.throttled.rate", "log.cleaner.backoff.ms", "log.dirs", "log.initial.task.delay.ms",
        "log.retention.check.interval.ms", "log.retention.hours", "log.retention.minutes", "log.roll.hours",
        "num.partitions", "offsets.retention.check.interval.ms", "offsets.retention.minutes",
        "offsets.topic.num.partitions", "offsets.topic.replication.factor", "producer.id.expiration.ms",
        "replica.fetch.backoff.ms", "replica.fetch.max.bytes", "replica.fetch.response.max.bytes",
        "replica.fetch.wait.max.ms", "replica.high.watermark.checkpoint.interval.ms", "replica.lag.time.max.ms",
        "replica.selector.class", "replication.quota.window.num", "replication.quota.window.size.seconds",
        "transaction.abort.timed.out.transaction.cleanup.interval.ms", "transaction.max.timeout.ms",
        "transaction.remove.expired.transaction.cleanup.interval.ms", "transaction.state.log.min.isr",
        "transaction.state.log.num.partitions", "transaction.state.log.replication.factor",
        "transactional.id.expiration.ms", "unclean.leader.election.interval.ms", "zookeeper.session.timeout.ms",
        "follower.fetch.last.tiered.offset.enable", "remote.log.manager.task.interval.ms", "remote.log.storage.system.enable",
    ]),
    row(Broker, Structure, "", &[
        "broker.id", "broker.rack", "controller.quorum.bootstrap.servers", "controller.quorum.voters",
        "inter.broker.protocol.version", "node.id", "process.roles", "zookeeper.connect",
    ]),
    row(Broker, Refused, "the migration from ZooKeeper to KRaft", &[
        "zookeeper.metadata.migration.enable!=false",
    ]),
    row(Broker, Warned, "lost copies of the metadata of remote segments", &[
        "*remote.log.metadata.topic.min.isr!=2..", "*remote.log.metadata.topic.replication.factor!=3..",
    ]).only_with(&[TieredStorage, LostData]),
    row(Broker, Warned, "expired metadata of remote segments", &[
        "*remote.log.metadata.topic.retention.ms!=-1",
    ]).only_with(&[TieredStorage]),
    row(Broker, Harmless, "it only tunes tiered storage or the migration, which another setting enables", &[
        "remote.fetch.*", "remote.list.*", "remote.log.*", "rlmm.*", "rsm.*", "zookeeper.metadata.migration.*",
    ]),
    row(Broker, Refused, "fetches that wait for more bytes", &[
        "replica.fetch.min.bytes!=1",
    ]).only_with(&[Clock]),
    row(Broker, Refused, "brokers that refuse to delete topics", &[
        "delete.topic.enable!=true",
    ]).only_with(&[TopicDeleted]),
    row(Broker, Refused, "brokers that do not compact", &[
        "log.cleaner.enable!=true",
    ]).never_worse(),
    row(Broker, Refused, "eligible leader replicas before 4.0", &[
        "eligible.leader.replicas.enable!=false",
    ]),
    row(Broker, Refused, "the time until a failed log directory stops its broker", &[
        "log.dir.failure.timeout.ms!=30000",
    ]).only_with(&[FailedDirectory]),
    row(Broker, Refused, "the checkpoint of log start offsets", &[
        "log.flush.start.offset.checkpoint.interval.ms!=60000",
    ]).only_with(&[RecordsDeleted]),
    row(Broker, Warned, "other rules of the controlled shutdown", &[
        "controlled.shutdown.enable!=true",
    ]).only_with(&[CleanStop]),
    row(Broker, Warned, "fewer attempts of a controlled shutdown", &[
        "controlled.shutdown.max.retries!=3..",
    ]).only_with(&[CleanStop, ZooKeeper]),
    row(Broker, Warned, "commits of offsets that are not replicated", &[
        "offsets.commit.required.acks!=-1",
    ]).only_with(&[CommittedOffsets]),
    row(Broker, Warned, "members that a full group refuses", &[
        "group.consumer.max.size!=2147483647", "group.max.size!=2147483647",
    ]).only_with(&[CommittedOffsets]),
    row(Broker, Warned, "brokers that do not verify transactions", &[
        "transaction.partition.verification.enable!=true",
    ]).only_with(&[Transactions]),
    row(Broker, Modelled, "the timeouts of the quorum", &[
        "controller.quorum.election.timeout.ms", "controller.quorum.fetch.timeout.ms",
    ]).only_with(&[Clock]),
    row(Broker, Warned, "other timeouts of the quorum", &[
        "controller.quorum.election.backoff.max.ms!=1000", "controller.quorum.request.timeout.ms!=2000",
        "controller.quorum.retry.backoff.ms!=20", "metadata.max.idle.interval.ms!=500",
    ]).only_with(&[Clock]),
    row(Broker, Warned, "other timeouts of brokers", &[
        "controller.socket.timeout.ms!=30000", "initial.broker.registration.timeout.ms!=60000",
        "replica.socket.timeout.ms!=30000", "request.timeout.ms!=30000",
        "zookeeper.connection.timeout.ms!=6000|18000",
    ]).only_with(&[Clock]),
    row(Broker, Warned, "a threshold for the preferred leader election", &[
        "leader.imbalance.per.broker.percentage!=10",
    ]).only_with(&[Clock]),
    row(Broker, Harmless, "a flush only keeps more records, and a fault can come before it", &[
        "log.flush.scheduler.interval.ms",
    ]),
    row(Broker, Modelled, "the throttle of moves between log directories", &[
        "alter.log.dirs.replication.quota.window.num", "alter.log.dirs.replication.quota.window.size.seconds",
        "replica.alter.log.dirs.io.max.bytes.per.second",
    ]),
    row(Broker, Modelled, "controllers that join the quorum by themselves", &[
        "controller.quorum.auto.join.enable",
    ]),
    row(Broker, Harmless, "it only refuses or slows down the requests of clients", &[
        "alter.config.policy.class.name", "authorizer.class.name", "client.quota.callback.class",
        "connection.failed.authentication.delay.ms", "controller.quota.window.*", "create.topic.policy.class.name",
        "fetch.max.bytes", "group.consumer.assignors", "group.consumer.max.heartbeat.interval.ms",
        "group.consumer.max.session.timeout.ms", "group.consumer.min.*", "group.coordinator.rebalance.protocols",
        "max.request.partition.size.limit", "offset.metadata.max.bytes", "offsets.commit.timeout.ms", "quota.*",
    ]),
    row(Broker, Harmless, "addresses and names", &[
        "advertised.*", "broker.id.generation.enable", "cluster.id", "control.plane.listener.name",
        "controller.listener.names", "early.start.listeners", "host.name", "inter.broker.listener.name", "listener.*",
        "listeners", "log.dir", "metadata.log.dir", "port", "reserved.broker.max.id",
    ]),
    row(Broker, Harmless, "all connections count as authenticated", &[
        "allow.everyone.if.no.acl.found", "delegation.token.*", "password.encoder.*", "principal.builder.class",
        "sasl.*", "security.*", "ssl.*", "super.users", "zookeeper.set.acl", "zookeeper.ssl.*",
    ]),
    row(Broker, Harmless, "threads, buffers and connections never run short", &[
        "background.threads", "connections.*", "controller.quorum.append.linger.ms", "fetch.purgatory.*",
        "delete.records.purgatory.*", "group.coordinator.append.linger.ms", "group.coordinator.threads",
        "log.cleaner.dedupe.buffer.size", "log.cleaner.io.*", "log.cleaner.threads", "max.connection*",
        "max.incremental.fetch.session.cache.slots", "num.io.threads", "num.network.threads",
        "num.recovery.threads.per.data.dir", "num.replica.alter.log.dirs.threads", "num.replica.fetchers",
        "offsets.load.buffer.size", "producer.purgatory.*", "queued.*", "replica.socket.receive.buffer.bytes",
        "socket.*", "transaction.state.log.load.buffer.size", "zookeeper.max.in.flight.requests",
    ]),
    row(Broker, Harmless, "it only changes internal files, or the time to load them", &[
        "log.flush.offset.checkpoint.interval.ms", "metadata.log.max.*", "metadata.log.segment.*",
        "metadata.max.retention.*", "offsets.topic.compression.codec", "offsets.topic.segment.bytes",
        "producer.id.expiration.check.interval.ms", "transaction.state.log.segment.bytes", "zookeeper.sync.time.ms",
    ]),
    row(Broker, Harmless, "metrics, logging and the JVM", &[
        "auto.include.jmx.reporter", "confluent.license*", "confluent.metrics.*", "confluent.support.*", "heap.opts",
        "jmx.*", "jvm.*", "kafka.metrics.*", "log4j.*", "metric.reporters", "metrics.*", "opts", "tools.log4j.*",
    ]),
    row(Broker, Harmless, "only share groups and streams groups use it", &[
        "group.share.*", "group.streams.*", "share.coordinator.*",
    ]),
    row(Producer, Modelled, "", &[
        "acks", "bootstrap.servers", "client.id", "enable.idempotence", "max.in.flight",
        "max.in.flight.requests.per.connection", "retries",
    ]),
    row(Producer, Modelled, "", &[
        "batch.num.messages", "batch.size", "delivery.timeout.ms", "linger.ms", "max.block.ms", "message.timeout.ms",
        "metadata.max.age.ms", "partitioner", "partitioner.class", "partitioner.ignore.keys", "queue.buffering.max.ms",
        "request.timeout.ms", "retry.backoff.max.ms", "retry.backoff.ms", "sticky.partitioning.linger.ms",
        "reconnect.backoff.max.ms", "reconnect.backoff.ms", "topic.metadata.refresh.interval.ms",
    ]).only_with(&[Clock]),
    row(Producer, Harmless, "the model counts the size of a batch without compression", &[
        "compression.*",
    ]),
    row(Producer, Harmless, "the producer then fails a send, and so does not acknowledge it", &[
        "buffer.memory", "max.request.size",
    ]),
    row(Producer, Harmless, "it only tunes connections, or the choice of a partition", &[
        "connections.max.idle.ms", "enable.metrics.push", "interceptor.classes", "metadata.max.idle.ms",
        "metadata.recovery.*", "partitioner.adaptive.partitioning.enable", "partitioner.availability.timeout.ms",
        "socket.connection.setup.*",
    ]),
    row(Consumer, Modelled, "", &[
        "auto.offset.reset", "bootstrap.servers", "client.id", "client.rack", "enable.auto.commit", "group.id",
        "group.instance.id", "group.protocol", "group.remote.assignor", "isolation.level",
        "partition.assignment.strategy",
    ]),
    row(Consumer, Modelled, "", &[
        "auto.commit.interval.ms", "heartbeat.interval.ms", "max.poll.interval.ms", "metadata.max.age.ms",
        "session.timeout.ms", "topic.metadata.refresh.interval.ms",
    ]).only_with(&[Clock]),
    row(Consumer, Warned, "a consumer that accepts damaged batches", &[
        "check.crcs!=true",
    ]).only_with(&[DamagedFile]),
    row(Consumer, Harmless, "it only tunes connections, or the size and the time of a read", &[
        "allow.auto.create.topics", "connections.max.idle.ms", "default.api.timeout.ms", "enable.metrics.push",
        "exclude.internal.topics", "fetch.max.bytes", "fetch.max.wait.ms", "fetch.min.bytes", "interceptor.classes",
        "max.partition.fetch.bytes", "max.poll.records", "metadata.recovery.*", "reconnect.backoff.*",
        "request.timeout.ms", "retry.backoff.*", "socket.connection.setup.*",
    ]),
    row(Producer, Harmless, "records are texts, and all connections count as authenticated", &[
        "client.dns.lookup", "key.serializer", "metric*", "receive.buffer.bytes", "sasl.*", "schema.registry.*",
        "security.*", "send.buffer.bytes", "ssl.*", "value.serializer",
    ]),
    row(Consumer, Harmless, "records are texts, and all connections count as authenticated", &[
        "client.dns.lookup", "key.deserializer", "metric*", "receive.buffer.bytes", "sasl.*",
        "schema.registry.*", "security.*", "send.buffer.bytes", "ssl.*", "value.deserializer",
    ]),
    row(Producer, Harmless, "only a serializer or a provider of secrets reads it", OF_PLUGINS),
    row(Consumer, Harmless, "only a deserializer or a provider of secrets reads it", OF_PLUGINS),
    row(Flag, Harmless, "it only concerns the tool itself, or its connection", &[
        "kafka-topics --partition-size-limit-per-response=", "kafka-topics --force", "kafka-configs --force",
        "kafka-leader-election --admin.config=", "kafka-reassign-partitions --timeout=",
        "kafka-get-offsets --offsets=", "kafka-get-offsets --max-wait-ms=",
        "kafka-console-producer --socket-buffer-size=", "kafka-console-consumer --skip-message-on-error",
        "kafka-console-consumer --enable-systest-events", "kafka-console-consumer --key-deserializer=",
        "kafka-console-consumer --value-deserializer=", "kafka-console-consumer --new-consumer",
        "kafka-producer-perf-test --print-metrics", "kafka-consumer-perf-test --print-metrics",
        "kafka-consumer-perf-test --threads=", "kafka-consumer-perf-test --num-fetch-threads=",
        "kafka-consumer-perf-test --fetch-size=", "kafka-consumer-perf-test --socket-buffer-size=",
        "kafka-consumer-perf-test --reporting-interval=", "kafka-consumer-perf-test --show-detailed-stats",
        "kafka-consumer-groups --timeout=", "kafka-consumer-groups --new-consumer",
        "kafka-metadata-quorum --human-readable", "kafka-storage --add-scram=", "kafka-dump-log --deep-iteration",
        "kafka-dump-log --max-message-size=", "kafka-dump-log --key-decoder-class=",
        "kafka-dump-log --value-decoder-class=", "* --command-config=",
    ]),
    row(Flag, Warned, "a placement that ignores racks", &[
        "kafka-topics --disable-rack-aware",
    ]),
    row(Flag, Harmless, "the producer then fails a send, and so does not acknowledge it", &[
        "kafka-console-producer --max-memory-bytes=",
    ]),
    row(Flag, Harmless, "the model counts the size of a batch without compression", &[
        "kafka-console-producer --compression-codec=?",
    ]),
    row(Flag, Warned, "timestamps of records", &[
        "kafka-verifiable-producer --message-create-time=",
    ]),
    row(Flag, Refused, "name the topic with --topic", &[
        "kafka-topics --topic-id=",
    ]),
    row(Flag, Refused, "use kafka-configs --alter --delete-config", &[
        "kafka-topics --delete-config=",
    ]),
    row(Flag, Refused, "only topics and brokers have settings here", &[
        "kafka-configs --client=", "kafka-configs --client-defaults", "kafka-configs --client-metrics=",
        "kafka-configs --user=", "kafka-configs --user-defaults", "kafka-configs --ip=",
        "kafka-configs --ip-defaults", "kafka-configs --group=", "kafka-configs --broker-logger=",
    ]),
    row(Flag, Refused, "compare the plan with the printed assignment", &[
        "kafka-reassign-partitions --disallow-replication-factor-change",
    ]),
    row(Flag, Refused, "each line is a record, and --property parse.key=true gives it a key", &[
        "kafka-console-producer --line-reader=",
    ]),
    row(Flag, Refused, "try the pattern with kafka-topics --list --topic", &[
        "kafka-consumer-groups --validate-regex=",
    ]),
    row(Flag, Refused, "name the transaction with --start-offset", &[
        "kafka-transactions --producer-id=", "kafka-transactions --producer-epoch=",
        "kafka-transactions --coordinator-epoch=",
    ]),
    row(Flag, Refused, "run the command, and undo it with `.back`", &[
        "kafka-metadata-quorum --dry-run",
    ]),
    row(Flag, Refused, "`features` in a scenario has the first levels, and kafka-features changes them", &[
        "kafka-storage --feature=",
    ]),
    row(Flag, Refused, "the whole file is printed without this flag", &[
        "kafka-dump-log --verify-index-only", "kafka-dump-log --index-sanity-check",
        "kafka-dump-log --skip-record-metadata", "kafka-dump-log --max-bytes=",
    ]),
    row(Flag, Refused, "kafka-consumer-groups --describe prints the offsets", &[
        "kafka-dump-log --offsets-decoder",
    ]),
    row(Flag, Refused, "kafka-transactions list prints the transactions", &[
        "kafka-dump-log --transaction-log-decoder",
    ]),
    row(Flag, Refused, "`.events` prints the decisions of the controller", &[
        "kafka-dump-log --cluster-metadata-decoder",
    ]),
    row(File, Warned, "the migration from ZooKeeper to KRaft", &[
        "a controller beside ZooKeeper",
    ]),
    row(File, Harmless, "quotas only slow clients down", &[
        "settings of users and clients", "quotas of a Kafka resource",
    ]),
    row(File, Warned, "tiered storage", &[
        "tieredStorage of a Kafka resource",
    ]).only_with(&[TieredStorage]),
    row(File, Warned, "all brokers share their defaults for topics", &[
        "a default for topics on one broker",
    ]),
    row(File, Harmless, "they are no nodes of Kafka", &[
        "other services and resources",
    ]),
];

const fn row(owner: Owner, class: Class, reason: &'static str, names: &'static [&'static str]) -> Row {
    Row {
        owner,
        class,
        reason,
        names,
        worse_with: Some(&[]),
    }
}
