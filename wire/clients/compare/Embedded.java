import org.springframework.kafka.test.EmbeddedKafkaKraftBroker;

/** Serves three brokers of Spring's EmbeddedKafka until the process is killed. */
public class Embedded {
    public static void main(String[] arguments) throws InterruptedException {
        var cluster = new EmbeddedKafkaKraftBroker(3, 1, "orders");
        cluster.afterPropertiesSet();
        System.out.println("bootstrap.servers=" + cluster.getBrokersAsString());
        Thread.currentThread().join();
    }
}
