import java.nio.charset.StandardCharsets;
import org.apache.zookeeper.*;
import org.apache.zookeeper.data.Stat;

/**
 * Reads, deletes or sets a node in ZooKeeper: `SERVERS get|delete|set PATH [DATA]`. Prints `absent`, or the version and the data
 * before the change. ZooKeeper's own shell would end the JVM of the agent.
 */
public final class Znodes {
    public static void main(String[] args) throws Exception {
        String verb = args[1], path = args[2];
        ZooKeeper client = new ZooKeeper(args[0], 30_000, event -> {});
        try {
            Stat stat = new Stat();
            byte[] data = client.getData(path, false, stat);
            if (verb.equals("delete")) client.delete(path, -1);
            if (verb.equals("set")) client.setData(path, args[3].getBytes(StandardCharsets.UTF_8), -1);
            System.out.println("v" + stat.getVersion() + ": " + (data == null ? "null" : new String(data, StandardCharsets.UTF_8)));
        } catch (KeeperException.NoNodeException absent) {
            System.out.println("absent");
        } finally {
            client.close();
        }
    }
}
