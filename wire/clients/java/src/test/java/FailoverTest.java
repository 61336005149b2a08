import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.kafkasim.KafkaCluster;
import dev.kafkasim.KafkaSim;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's own clients write and read while a leader dies. With a short session timeout, the controller fences a dead broker after 2 s. */
@KafkaSim({"--set", "broker.session.timeout.ms=2000", "--set", "broker.heartbeat.interval.ms=500"})
class FailoverTest {
    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    @Timeout(120)
    void losesNothing(String protocol, KafkaCluster cluster) throws Exception {
        cluster.run("kafka-topics --create --topic orders --replica-assignment 1:2:3 --config min.insync.replicas=2");
        Map<String, Object> settings = Map.of("bootstrap.servers", cluster.bootstrap(),
            "group.id", "billing", "group.protocol", protocol, "auto.offset.reset", "earliest");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "before")).get();
            cluster.run("docker kill kafka1");
            producer.send(new ProducerRecord<>("orders", "after")).get();
        }
        List<String> values = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            while (values.size() < 2) consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
            consumer.commitSync();
        }
        assertEquals(List.of("before", "after"), values);
        assertEquals("[]", cluster.lost());
    }
}
