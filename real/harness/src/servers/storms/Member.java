package servers.storms;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import servers.runtime.SimulatedProcess;
import servers.state.PartitionState;
import servers.storms.Problem.Symptom;

/** An application that reads in a group and commits its offsets. It can be deployed again with other settings. */
final class Member {
    private static final Duration POLL = Duration.ofMillis(300);

    private final Context context;
    private final Scenario.Client client;
    private String protocol;
    private List<String> topics;
    private SimulatedProcess process;
    private boolean isClosing;
    /** The subscription and the partitions with which its last poll has ended. */
    private List<String> polledTopics;

    private Set<TopicPartition> owned;
    /** The member id that its consumer had after its last poll. */
    private String memberId = "";

    /** The generations or member epochs that it has seen, each with the settings that it had at first. */
    final List<Generation> generations = new ArrayList<>();

    /** A generation of its group, or an epoch of this member. */
    record Generation(int number, String protocol, List<String> topics) {}

    Member(Context context, Scenario.Client client) {
        this.context = context;
        this.client = client;
        protocol = protocol(client);
        topics = List.of(client.topic());
    }

    static String protocol(Scenario.Client client) {
        return client.properties().getOrDefault("group.protocol", "classic");
    }

    SimulatedProcess start() {
        process = new SimulatedProcess(context.scheduler, client.host());
        isClosing = false;
        polledTopics = List.of();
        owned = Set.of();
        process.spawn(client.host(), () -> {
            KafkaConsumer<String, String> consumer =
                    new KafkaConsumer<>(properties(), new StringDeserializer(), new StringDeserializer());
            try {
                consume(consumer);
            } catch (KafkaException | IllegalStateException e) {
                context.alarms.onEndOfClient(client.host(), Context.describe(e));
            }
            process.kill();
        });
        return process;
    }

    String memberId() {
        return memberId;
    }

    List<String> topics() {
        return topics;
    }

    boolean isStatic() {
        return client.properties().containsKey("group.instance.id");
    }

    boolean isStaticReaderOf(String topic) {
        return isStatic() && topics.contains(topic);
    }

    void change(Fault command) {
        topics = command.words(1);
        if (command.kind() != Fault.Kind.SUBSCRIBE) {
            protocol = command.argument(2);
            isClosing = true;
            context.note(client.host() + " closes, and will read " + topics + " with group.protocol=" + protocol);
        } else {
            context.note(client.host() + " subscribes to " + topics);
        }
    }

    /** Returns a partition of its topics that has no owner in its group, or several. */
    Optional<Problem> unsettled(Collection<Member> members) {
        if (isClosing || process.status.isDone() || !polledTopics.equals(topics)) {
            return Symptom.REFUSED.of(client.host() + " does not complete a poll", null);
        }
        for (String topic : topics) {
            for (PartitionState partition : context.scenario.partitions(topic)) {
                long owners = members.stream()
                        .filter(other ->
                                other.client.group().equals(client.group()) && other.owned.contains(partition.id()))
                        .count();
                if (owners != 1) {
                    Symptom symptom = owners == 0 ? Symptom.NO_OWNER : Symptom.SEVERAL_OWNERS;
                    return symptom.of(
                            partition.id() + " has " + owners + " owners in group " + client.group(), partition.id());
                }
            }
        }
        return Optional.empty();
    }

    /** Whether it has a partition from the coordinator's default assignor, which promises to be sticky (KIP-848). */
    boolean hasStickyPartition() {
        return protocol.equals("consumer")
                && !client.properties().containsKey("group.remote.assignor")
                && !context.scenario.settings.containsKey("group.consumer.assignors")
                && owned.stream().anyMatch(partition -> topics.contains(partition.topic()));
    }

    /** To take a member's only partition cannot improve the balance, whatever the subscriptions are. */
    Optional<Problem> displaced() {
        if (hasStickyPartition()) {
            return Optional.empty();
        }
        return Symptom.NEEDLESS_MOVE.of(
                client.host() + " has lost its last partition, although only another member has restarted", null);
    }

    Optional<Problem> unread() {
        boolean maySkip = context.scenario.clients(Scenario.Role.MEMBER).stream()
                .anyMatch(other -> other.group().equals(client.group())
                        && !"earliest".equals(other.properties().get("auto.offset.reset")));
        if (maySkip) {
            context.unchecked.add("skips of group " + client.group() + ", as a member lacks `reset: Earliest`");
            return Optional.empty();
        }
        return topics.stream()
                .flatMap(topic -> context.ledger.unread(client.group(), topic).stream())
                .findFirst();
    }

    private Map<String, Object> properties() {
        Map<String, String> properties = new TreeMap<>(client.properties());
        properties.put("client.id", client.name());
        if (protocol.equals("consumer") && context.scenario.isBefore(4, 0)) {
            protocol = "classic";
        }
        if (protocol.equals("classic")) {
            properties.keySet().removeAll(List.of("group.protocol", "group.remote.assignor"));
        } else {
            properties.put("group.protocol", protocol);
            properties.remove("partition.assignment.strategy");
        }
        return context.clientProperties(properties);
    }

    private void consume(KafkaConsumer<String, String> consumer) {
        boolean readsCommitted = "read_committed".equals(client.properties().get("isolation.level"));
        String startedWith = protocol;
        while (!isClosing) {
            List<String> wanted = topics;
            if (!wanted.equals(polledTopics)) {
                consumer.subscribe(wanted);
            }
            ConsumerRecords<String, String> records = consumer.poll(POLL);
            records.forEach(record -> context.ledger.noteRead(record.value(), client.group(), readsCommitted));
            if (!records.isEmpty()) {
                consumer.commitAsync((offsets, error) -> {});
            }
            polledTopics = wanted;
            ConsumerGroupMetadata metadata = consumer.groupMetadata();
            memberId = metadata.memberId();
            int number = metadata.generationId();
            Generation last = generations.isEmpty() ? null : generations.getLast();
            if (number > 0 && (last == null || last.number != number || !last.protocol.equals(startedWith))) {
                generations.add(new Generation(number, startedWith, wanted));
            }
            if (!consumer.assignment().equals(owned)) {
                owned = Set.copyOf(consumer.assignment());
                context.note(client.host() + " owns "
                        + owned.stream().map(String::valueOf).sorted().toList());
            }
        }
        consumer.close();
    }
}
