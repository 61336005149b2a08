package harness.report;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** The partitions of a cluster. Commands and events name them by their indexes. */
public final class Topics {
    private final List<TopicPartition> partitions;
    private final Map<String, Uuid> ids = new HashMap<>();

    public Topics(List<TopicPartition> partitions) {
        this.partitions = partitions;
    }

    public int count() {
        return partitions.size();
    }

    public TopicPartition get(int index) {
        return partitions.get(index);
    }

    public void created(String topic, Uuid id) {
        ids.put(topic, id);
    }

    public Uuid idOf(int index) {
        return ids.get(get(index).topic());
    }

    int index(Uuid topicId, int number) {
        for (int index = 0; index < count(); index++) {
            if (get(index).partition() == number && topicId.equals(idOf(index))) {
                return index;
            }
        }
        throw new IllegalArgumentException("the cluster has no partition " + topicId + "-" + number);
    }
}
