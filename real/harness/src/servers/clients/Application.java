package servers.clients;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.slf4j.LoggerFactory;
import servers.clients.History.End;
import servers.clients.History.Send;
import servers.clients.History.Transaction;
import servers.runtime.SimulatedProcess;

/** A client of a scenario, on Kafka's Java producer and consumer. {@code real/src/servers/clients.rs} describes it. */
final class Application {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final int STEADY_PAUSE_MS = 100;
    /** Between two calls of a transaction, a varied application works for up to 2 to this power in milliseconds. */
    private static final int WORK_BITS_MAX = 9;

    final SimulatedProcess process;
    final String name;
    /** The topic that it reads, or null. */
    final String source;
    /** Its group, or else its name. */
    final String reader;

    final Map<String, Object> consumerProperties;
    /** Whether it has records to send, or waits for their responses. */
    boolean isWriting;
    /** The exception that has ended it, or null. */
    RuntimeException failure;

    /** The time until which it sends no new record. */
    long pausedUntilNs;

    private final JsonNode description;
    private final History history;
    private final SplittableRandom random;
    /** Whether the seed chooses among the ways in which the documentation lets an application use the clients. */
    private final boolean isVaried;

    private final boolean flushesBeforeEnd;
    private final boolean retriesCommit;
    private KafkaProducer<String, String> producer;
    private KafkaConsumer<String, String> consumer;
    private History.Sender sender;
    private int sent;
    private boolean isClosing;
    private boolean isDone;

    Application(SimulatedProcess process, JsonNode description, History history) {
        this.process = process;
        this.description = description;
        this.history = history;
        name = description.get("name").asText();
        source = description.get("source").textValue();
        consumerProperties = properties("consumer");
        reader = consumerProperties.containsKey("group.id") ? "group " + consumerProperties.get("group.id") : name;
        random = process.scheduler.stream("pauses of " + name);
        isWriting = source == null;
        isVaried = description.get("has_budget").asBoolean();
        SplittableRandom habits = process.scheduler.stream("habits of " + name);
        flushesBeforeEnd = !isVaried || habits.nextInt(3) == 0;
        retriesCommit = !isVaried || habits.nextInt(3) > 0;
    }

    void start() {
        process.spawn("client " + name, () -> {
            // A setting that the client refuses is a mistake of the scenario, and ends the run.
            if (description.hasNonNull("target")) {
                producer = new KafkaProducer<>(properties("producer"), new StringSerializer(), new StringSerializer());
                sender = History.Sender.of(name, properties("producer"));
            }
            if (source != null) {
                consumer = new KafkaConsumer<>(consumerProperties, new StringDeserializer(), new StringDeserializer());
            }
            try {
                work();
                if (consumer != null) {
                    consumer.close();
                }
                isDone = true;
            } catch (KafkaException | IllegalStateException e) {
                LoggerFactory.getLogger(Application.class).info("The application ends", e);
                failure = e;
            }
            isWriting = false;
            process.kill();
        });
    }

    /** Whether it writes an output for each record that it reads. */
    boolean copies() {
        return source != null && description.hasNonNull("target");
    }

    /** A new process of a plain producer would only be another producer. */
    boolean mayRestart() {
        boolean hasCoordinator = !description.get("ends").isEmpty() || consumerProperties.containsKey("group.id");
        return isVaried && hasCoordinator && !isDone && !isClosing;
    }

    void change(String change) {
        switch (change) {
            case "Kill" -> process.kill();
            case "Pause" -> process.signal("STOP");
            case "Resume" -> process.signal("CONT");
            default -> isClosing = true;
        }
    }

    private void work() throws InterruptedException {
        JsonNode ends = description.get("ends");
        if (producer == null) {
            read();
        } else if (ends.isEmpty()) {
            write(null);
            producer.flush();
        } else if (source != null) {
            copy(ends);
        } else {
            pause();
            retry(producer::initTransactions);
            for (JsonNode end : ends) {
                transact(end.asText(), this::write);
            }
        }
    }

    private void write(Transaction transaction) throws InterruptedException {
        for (int index = 0; index < description.get("records").asInt() && !isClosing; index++) {
            if (index % description.get("burst").asInt() == 0) {
                pauseBeforeBurst();
            }
            send("m" + ++history.valuesUsed, transaction);
        }
    }

    private void send(String value, Transaction transaction) {
        JsonNode partitions = description.get("partitions");
        Integer partition = partitions.isEmpty()
                ? null
                : partitions.get(sent++ % partitions.size()).asInt();
        Send send = history.add(sender, description.get("target").asText(), value);
        send.transaction = transaction;
        send.isCopy = source != null;
        String requested = partition == null ? send.topic : send.topic + "-" + partition;
        Stalls.Write write = history.stalls.send(name, requested, process.scheduler.nowNs());
        producer.send(new ProducerRecord<>(send.topic, partition, null, value), (result, error) -> {
            // A record that fails for lack of metadata has no partition yet.
            String chosen =
                    result == null || result.partition() < 0 ? requested : send.topic + "-" + result.partition();
            if (error != null) {
                history.stalls.fail(write, chosen, process.scheduler.nowNs());
            } else {
                history.stalls.acknowledge(write, chosen, process.scheduler.nowNs());
                send.partition = new TopicPartition(send.topic, result.partition());
                send.offset = result.offset();
            }
        });
    }

    /** The writes of a transaction. */
    private interface Body {
        void run(Transaction transaction) throws InterruptedException;
    }

    /** Aborts after an error, as the documentation of the producer asks. Returns true if it has committed. */
    private boolean transact(String end, Body body) throws InterruptedException {
        Transaction transaction = new Transaction();
        producer.beginTransaction();
        try {
            body.run(transaction);
            if (flushesBeforeEnd) {
                producer.flush();
            } else {
                compute();
            }
            if (end.equals("Commit")) {
                transaction.end = End.UNKNOWN;
                commit();
                transaction.end = End.COMMITTED;
                return true;
            }
        } catch (KafkaException e) {
            // A producer whose commit has timed out may only retry it, or close.
            if (e instanceof TimeoutException && transaction.end == End.UNKNOWN) {
                throw e;
            }
            LoggerFactory.getLogger(Application.class).warn("The application aborts its transaction", e);
        }
        retry(producer::abortTransaction);
        transaction.end = End.ABORTED;
        return false;
    }

    private void commit() throws InterruptedException {
        if (retriesCommit) {
            retry(producer::commitTransaction);
        } else {
            producer.commitTransaction();
        }
    }

    private void read() throws InterruptedException {
        boolean hasGroup = consumerProperties.containsKey("group.id");
        pause();
        if (hasGroup) {
            consumer.subscribe(List.of(source));
        }
        while (!hasGroup && consumer.assignment().isEmpty()) {
            Thread.sleep(STEADY_PAUSE_MS);
            retry(() -> consumer.assign(consumer.partitionsFor(source).stream()
                    .map(info -> new TopicPartition(source, info.partition()))
                    .toList()));
        }
        while (!isClosing) {
            if (!poll().isEmpty() && hasGroup) {
                consumer.commitAsync();
            }
        }
    }

    /** Writes an output for each input, and commits the offsets in the same transaction. */
    private void copy(JsonNode ends) throws InterruptedException {
        pause();
        retry(producer::initTransactions);
        consumer.subscribe(List.of(source));
        int transactions = 0;
        while (!isClosing) {
            ConsumerRecords<String, String> records = poll();
            isWriting = !records.isEmpty();
            if (isWriting
                    && !transact(
                            ends.path(transactions++).asText("Commit"), transaction -> copy(records, transaction))) {
                records.partitions()
                        .forEach(partition -> rewind(
                                partition, records.records(partition).getFirst().offset()));
            }
        }
    }

    /** With the consumer protocol, a member can lose a partition at any time, and not only in a poll. */
    private void rewind(TopicPartition partition, long offset) {
        try {
            consumer.seek(partition, offset);
        } catch (IllegalStateException notAssigned) {
            LoggerFactory.getLogger(Application.class).info("The application has lost {}", partition);
        }
    }

    private void copy(ConsumerRecords<String, String> records, Transaction transaction) throws InterruptedException {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (ConsumerRecord<String, String> record : records) {
            TopicPartition partition = new TopicPartition(source, record.partition());
            send(History.outputOf(reader, partition, record.offset()), transaction);
            offsets.put(partition, new OffsetAndMetadata(record.offset() + 1));
        }
        if (!flushesBeforeEnd) {
            compute();
        }
        producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
    }

    private ConsumerRecords<String, String> poll() {
        ConsumerRecords<String, String> records = consumer.poll(POLL);
        boolean isCommittedOnly = "read_committed".equals(consumerProperties.get("isolation.level"));
        for (ConsumerRecord<String, String> record : records) {
            TopicPartition partition = new TopicPartition(source, record.partition());
            history.reads.add(new History.Read(
                    reader, isCommittedOnly, partition, record.offset(), Objects.toString(record.value(), "")));
        }
        return records;
    }

    private void pauseBeforeBurst() throws InterruptedException {
        if (description.hasNonNull("pause_us")) {
            Thread.sleep(Duration.of(description.get("pause_us").asLong(), ChronoUnit.MICROS));
        } else {
            pause();
        }
        while (process.scheduler.nowNs() < pausedUntilNs) {
            Thread.sleep(STEADY_PAUSE_MS);
        }
    }

    /** Half of the random pauses are short, so that requests also overlap. */
    private void pause() throws InterruptedException {
        int longestMs = Timing.pauseMsMax(description);
        Thread.sleep(longestMs == 0 ? STEADY_PAUSE_MS : random.nextInt(random.nextBoolean() ? longestMs : 10));
    }

    /** Lets some time pass, so that the next call finds the writes before it queued, in flight or done. */
    private void compute() throws InterruptedException {
        Thread.sleep(random.nextInt(1 << random.nextInt(WORK_BITS_MAX + 1)));
    }

    /** After a timeout, a producer allows only the same call again. */
    private static void retry(Runnable call) throws InterruptedException {
        while (true) {
            try {
                call.run();
                return;
            } catch (TimeoutException e) {
                Thread.sleep(POLL);
            }
        }
    }

    private Map<String, Object> properties(String kind) {
        Map<String, Object> properties = new HashMap<>(Map.of("client.id", name, "enable.metrics.push", "false"));
        JsonNode given = description.get(kind);
        given.fieldNames()
                .forEachRemaining(key -> properties.put(key, given.get(key).asText()));
        properties.put("bootstrap.servers", description.get("servers").asText());
        return properties;
    }
}
