import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.kafkasim.CommandException;
import dev.kafkasim.KafkaCluster;
import dev.kafkasim.KafkaSim;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses the installed jar. packages/check expects that only the test with a lost record fails. */
@KafkaSim({"--set", "broker.session.timeout.ms=2000", "--set", "broker.heartbeat.interval.ms=500"})
class InstalledTest {
    private KafkaCluster clusterOfSetup;

    @BeforeEach
    void setUp(KafkaCluster cluster) {
        clusterOfSetup = cluster;
    }

    @ParameterizedTest
    @ValueSource(strings = "kafka1")
    @KafkaSim({"--brokers", "4"})
    void aFailoverLosesNothing(String leader, KafkaCluster cluster) {
        assertSame(clusterOfSetup, cluster);
        assertEquals(4, cluster.bootstrap().split(",").length);
        cluster.run("kafka-topics --create --topic orders --replica-assignment 1:2:3\necho paid | kafka-console-producer --topic orders");
        cluster.run("docker kill " + leader);
        cluster.waitUntil("orders-0 has another leader");
        assertTrue(cluster.status().contains("\"down\""));
        assertEquals("[]", cluster.lost());
        assertTrue(assertThrows(CommandException.class, () -> cluster.run("nonsense")).getMessage().contains("nonsense"));
    }

    @Test
    void aWrongFlagIsNamed() {
        assertTrue(assertThrows(IllegalStateException.class, () -> KafkaCluster.start("--nonsense")).getMessage().contains("--nonsense"));
    }

    @Test
    void aLostRecordFailsTheTest(KafkaCluster cluster) throws Exception {
        cluster.run(Files.readString(Path.of("../lose-a-record.txt")));
    }
}
