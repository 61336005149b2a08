//! The one table of all settings, flags and parts of files.

use super::row::Class::{Harmless, Modelled, Refused, Structure, Warned};
use super::row::Owner::{Broker, Consumer, File, Flag, Producer, Topic};
use super::row::{Class, Owner, Row};

/// The first row with a name counts. [`Row::names`] explains `*`, `!=`, `=` and `?`.
#[rustfmt::skip] // Keeps several names on a line.
pub const TABLE: &[Row] = &[
    row(Topic, Warned, "a flush after several records", &[
        "flush.messages!=1|max|9223372036854775807",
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
    ]),
    row(Topic, Warned, "a flush by time", &[
        "flush.ms!=max|9223372036854775807",
    ]),
    row(Topic, Warned, "the size of compressed batches", &[
        "compression.type!=producer|uncompressed",
    ]),
    row(Topic, Refused, "timestamps of records", &[
        "message.timestamp.type!=CreateTime",
    ]),
    row(Topic, Warned, "timestamps of records", &[
        "message.timestamp.after.max.ms!=3600000|max|9223372036854775807",
        "message.timestamp.before.max.ms!=max|9223372036854775807",
        "message.timestamp.difference.max.ms!=max|9223372036854775807",
    ]),
    row(Topic, Warned, "a random age of segments", &[
        "segment.jitter.ms!=0",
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
    row(Broker, Harmless, "it only tunes tiered storage or the migration, which another setting enables", &[
        "remote.fetch.*", "remote.list.*", "remote.log.*", "rlmm.*", "rsm.*", "zookeeper.metadata.migration.*",
    ]),
    row(Broker, Refused, "fetches that wait for more bytes", &[
        "replica.fetch.min.bytes!=1",
    ]),
    row(Broker, Refused, "brokers that refuse to delete topics", &[
        "delete.topic.enable!=true",
    ]),
    row(Broker, Refused, "brokers that do not compact", &[
        "log.cleaner.enable!=true",
    ]),
    row(Broker, Refused, "eligible leader replicas before 4.0", &[
        "eligible.leader.replicas.enable!=false",
    ]),
    row(Broker, Refused, "the time until a failed log directory stops its broker", &[
        "log.dir.failure.timeout.ms!=30000",
    ]),
    row(Broker, Refused, "the checkpoint of log start offsets", &[
        "log.flush.start.offset.checkpoint.interval.ms!=60000",
    ]),
    row(Broker, Warned, "other rules of the controlled shutdown", &[
        "controlled.shutdown.enable!=true", "controlled.shutdown.max.retries!=3",
    ]),
    row(Broker, Warned, "other timeouts of the quorum", &[
        "controller.quorum.election.backoff.max.ms!=1000", "controller.quorum.election.timeout.ms!=1000",
        "controller.quorum.fetch.timeout.ms!=2000", "controller.quorum.request.timeout.ms!=2000",
        "controller.quorum.retry.backoff.ms!=20", "metadata.max.idle.interval.ms!=500",
    ]),
    row(Broker, Warned, "other timeouts of brokers", &[
        "controller.socket.timeout.ms!=30000", "initial.broker.registration.timeout.ms!=60000",
        "replica.socket.timeout.ms!=30000", "request.timeout.ms!=30000",
        "zookeeper.connection.timeout.ms!=6000|18000",
    ]),
    row(Broker, Warned, "a threshold for the preferred leader election", &[
        "leader.imbalance.per.broker.percentage!=10",
    ]),
    row(Broker, Warned, "a flush by time", &[
        "log.flush.scheduler.interval.ms!=max|9223372036854775807",
    ]),
    row(Broker, Modelled, "the throttle of moves between log directories", &[
        "alter.log.dirs.replication.quota.window.num", "alter.log.dirs.replication.quota.window.size.seconds",
        "replica.alter.log.dirs.io.max.bytes.per.second",
    ]),
    row(Broker, Modelled, "controllers that join the quorum by themselves", &[
        "controller.quorum.auto.join.enable",
    ]),
    row(Broker, Warned, "denied requests", &[
        "authorizer.class.name",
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
        "log.cleaner.dedupe.buffer.size", "log.cleaner.io.*", "log.cleaner.threads", "max.connection*",
        "max.incremental.fetch.session.cache.slots", "num.io.threads", "num.network.threads",
        "num.recovery.threads.per.data.dir", "num.replica.alter.log.dirs.threads", "num.replica.fetchers",
        "offsets.load.buffer.size", "producer.purgatory.*", "queued.*", "replica.socket.receive.buffer.bytes",
        "socket.*", "transaction.state.log.load.buffer.size", "zookeeper.max.in.flight.requests",
    ]),
    row(Broker, Harmless, "it only changes internal files, or the time to load them", &[
        "log.flush.offset.checkpoint.interval.ms", "metadata.log.max.*", "metadata.log.segment.*",
        "metadata.max.retention.*", "offsets.topic.compression.codec", "offsets.topic.segment.bytes",
        "transaction.state.log.segment.bytes",
    ]),
    row(Broker, Harmless, "metrics, logging and the JVM", &[
        "auto.include.jmx.reporter", "confluent.license*", "confluent.metrics.*", "confluent.support.*", "heap.opts",
        "jmx.*", "jvm.*", "kafka.metrics.*", "log4j.*", "metric.reporters", "metrics.*", "opts", "tools.log4j.*",
    ]),
    row(Broker, Harmless, "only share groups and streams groups use it", &[
        "group.share.*", "group.streams.*", "share.coordinator.*",
    ]),
    row(Producer, Modelled, "", &[
        "acks", "batch.num.messages", "batch.size", "bootstrap.servers", "client.id", "delivery.timeout.ms",
        "enable.idempotence", "linger.ms", "max.block.ms", "max.in.flight", "max.in.flight.requests.per.connection",
        "message.timeout.ms", "metadata.max.age.ms", "partitioner", "partitioner.class", "partitioner.ignore.keys",
        "queue.buffering.max.ms", "request.timeout.ms", "retries", "retry.backoff.max.ms", "retry.backoff.ms",
        "sticky.partitioning.linger.ms", "topic.metadata.refresh.interval.ms",
    ]),
    row(Producer, Warned, "the size of compressed batches", &[
        "compression.codec!=none", "compression.type!=none",
    ]),
    row(Producer, Warned, "a full buffer or request", &[
        "buffer.memory!=33554432", "max.request.size!=1048576",
    ]),
    row(Consumer, Modelled, "", &[
        "auto.commit.interval.ms", "auto.offset.reset", "bootstrap.servers", "client.id", "client.rack",
        "enable.auto.commit", "group.id", "group.instance.id", "group.protocol", "group.remote.assignor",
        "heartbeat.interval.ms", "isolation.level", "max.poll.interval.ms", "metadata.max.age.ms",
        "partition.assignment.strategy", "session.timeout.ms", "topic.metadata.refresh.interval.ms",
    ]),
    row(Consumer, Warned, "other waits and sizes of reads", &[
        "fetch.max.wait.ms!=500", "fetch.min.bytes!=1", "max.poll.records!=500",
    ]),
    row(Producer, Harmless, "records are texts, and all connections count as authenticated", &[
        "client.dns.lookup", "key.serializer", "metric*", "receive.buffer.bytes", "sasl.*", "schema.registry.*",
        "security.*", "send.buffer.bytes", "ssl.*", "value.serializer",
    ]),
    row(Consumer, Harmless, "records are texts, and all connections count as authenticated", &[
        "check.crcs", "client.dns.lookup", "key.deserializer", "metric*", "receive.buffer.bytes", "sasl.*",
        "schema.registry.*", "security.*", "send.buffer.bytes", "ssl.*", "value.deserializer",
    ]),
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
    row(Flag, Warned, "a full buffer or request", &[
        "kafka-console-producer --max-memory-bytes=",
    ]),
    row(Flag, Warned, "the size of compressed batches", &[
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
    row(File, Warned, "quotas of clients", &[
        "settings of users and clients", "quotas of a Kafka resource",
    ]),
    row(File, Warned, "tiered storage", &[
        "tieredStorage of a Kafka resource",
    ]),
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
    }
}
