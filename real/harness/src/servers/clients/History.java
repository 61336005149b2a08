package servers.clients;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;

/** What the clients of a run have sent and read, and what Kafka has responded. */
final class History {
    final List<Send> sends = new ArrayList<>();
    final List<Read> reads = new ArrayList<>();
    final Stalls stalls = new Stalls();
    /** What the final check cannot judge. */
    final Set<String> unchecked = new TreeSet<>();

    /** The ids of the topics with an unclean election. */
    final Set<String> uncleanTopicIds = new TreeSet<>();

    int valuesUsed;

    /** The records that wait for a response, and the transaction, of each client of a command. */
    private final Map<String, List<Send>> pending = new HashMap<>();

    private final Map<String, Transaction> open = new HashMap<>();

    /** How a transaction has ended for its producer. It cannot know the result of a commit that has failed. */
    enum End {
        OPEN,
        UNKNOWN,
        COMMITTED,
        ABORTED
    }

    /** One transaction of a producer. */
    static final class Transaction {
        End end = End.OPEN;
    }

    /** The settings of a producer that decide what Kafka promises. */
    record Sender(String name, String acks, boolean isIdempotent) {
        static Sender of(String name, Map<String, Object> properties) {
            Map<String, Object> all = new HashMap<>(properties);
            all.put("key.serializer", StringSerializer.class);
            all.put("value.serializer", StringSerializer.class);
            ProducerConfig config = new ProducerConfig(all);
            return new Sender(name, config.getString("acks"), config.getBoolean("enable.idempotence"));
        }
    }

    /** One call of {@code send}. */
    static final class Send {
        final Sender sender;
        final String topic;
        final String value;
        Transaction transaction;
        /** Whether it is the output for an input record, which only one transaction may commit. */
        boolean isCopy;

        boolean hasKey;
        /** Null until it is acknowledged. With {@code acks=0}, the offset stays negative. */
        TopicPartition partition;

        long offset = -1;

        Send(Sender sender, String topic, String value) {
            this.sender = sender;
            this.topic = topic;
            this.value = value;
        }
    }

    /** A record that a consumer has got. {@code reader} is its group, or else its name. */
    record Read(String reader, boolean isCommittedOnly, TopicPartition partition, long offset, String value) {}

    /** Returns the value that a group writes for one of its inputs. */
    static String outputOf(String reader, TopicPartition partition, long offset) {
        return "the output of " + reader + " for " + partition + " at offset " + offset;
    }

    Send add(Sender sender, String topic, String value) {
        sends.add(new Send(sender, topic, Objects.toString(value, "")));
        return sends.getLast();
    }

    /** Whether a command has left a transaction open, which only its timeout ends. */
    boolean hasOpenCommand() {
        return open.values().stream().anyMatch(transaction -> transaction.end == End.OPEN);
    }

    /** Takes a request to the agent, with its response. */
    void addCommand(JsonNode request, Map<?, ?> response) {
        String client = request.path("client").asText();
        String topic = request.path("topic").asText();
        Map<String, Object> properties = new HashMap<>();
        request.path("properties")
                .forEach(
                        pair -> properties.put(pair.get(0).asText(), pair.get(1).asText()));
        switch (response.containsKey("error") ? "" : request.get("op").asText()) {
            case "send" -> {
                Sender sender = Sender.of(client, properties);
                for (String value : Clients.texts(request.get("values"))) {
                    Send send = add(sender, topic, value);
                    send.hasKey = !request.get("key").isNull();
                    pending.computeIfAbsent(client, absent -> new ArrayList<>()).add(send);
                }
            }
            case "results" -> acknowledge(pending.remove(client), (List<?>) response.get("results"));
            case "transact" -> transact(client, request, response.get("result").equals("ok"));
            case "consume" -> {
                TopicPartition partition =
                        new TopicPartition(topic, request.get("partition").asInt());
                boolean isCommittedOnly = properties.get("isolation.level").equals("read_committed");
                for (Object record : (List<?>) response.get("records")) {
                    List<?> pair = (List<?>) record;
                    reads.add(new Read(
                            "a consumer", isCommittedOnly, partition, (Long) pair.get(0), (String) pair.get(1)));
                }
            }
            case "member" -> unchecked.add("what the members of the script's groups read");
            default -> {}
        }
    }

    void addTool(String main, List<String> arguments, int status) {
        if (main.endsWith("Producer") || main.endsWith("Consumer")) {
            unchecked.add("the records of Kafka's command-line clients");
        } else if (main.endsWith("TopicCommand") && arguments.contains("--delete")) {
            String topic = arguments.get(arguments.indexOf("--topic") + 1);
            sends.removeIf(send -> send.topic.equals(topic));
            reads.removeIf(read -> read.partition.topic().equals(topic));
            if (status != 0) {
                unchecked.add("the records of " + topic + " from before its failed deletion");
            }
        }
    }

    /** A result is an error, or a partition with an offset: {@code 0@7}. */
    private static void acknowledge(List<Send> batch, List<?> results) {
        for (int index = 0; index < batch.size(); index++) {
            String[] place = results.get(index).toString().split("@");
            Send send = batch.get(index);
            if (place.length == 2) {
                send.partition = new TopicPartition(send.topic, Integer.parseInt(place[0]));
                send.offset = Long.parseLong(place[1]);
            }
        }
    }

    private void transact(String client, JsonNode request, boolean isOk) {
        String action = request.get("action").asText();
        Transaction transaction = open.getOrDefault(client, new Transaction());
        if (action.equals("produce")) {
            Send send = add(
                    new Sender(client, "-1", true),
                    request.get("topic").asText(),
                    request.get("value").asText());
            send.transaction = transaction;
            send.partition = isOk
                    ? new TopicPartition(send.topic, request.get("partition").asInt())
                    : null;
            open.put(client, transaction);
        } else if (action.equals("commit")) {
            transaction.end = isOk ? End.COMMITTED : End.UNKNOWN;
        } else if (action.equals("abort") && isOk) {
            transaction.end = End.ABORTED;
        }
        if (action.equals("init") || transaction.end == End.COMMITTED || transaction.end == End.ABORTED) {
            open.remove(client);
        }
    }
}
