import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException;

/** Creates five numbered znodes a second, and remembers those that were acknowledged. */
final class Ledger {
    private final List<String> names = new CopyOnWriteArrayList<>();
    private final List<Long> timesMs = new CopyOnWriteArrayList<>();
    private volatile boolean isOpen = true;

    Ledger(CuratorFramework client) throws Exception {
        write(client, 0);
        new Thread(() -> {
            for (int number = 1; isOpen; number++) {
                try {
                    Thread.sleep(200);
                    write(client, number);
                } catch (KeeperException error) {
                    // The write was not acknowledged, so it may be missing.
                } catch (Exception error) {
                    throw new IllegalStateException(error);
                }
            }
        }).start();
    }

    private void write(CuratorFramework client, int number) throws Exception {
        client.create().creatingParentsIfNeeded().forPath("/ledger/" + number);
        names.add(String.valueOf(number));
        timesMs.add(System.currentTimeMillis());
    }

    int acknowledged() {
        return timesMs.size();
    }

    /** Ends the writes and returns JSON. A new session reads, because servers that lost data refuse the old one. */
    String audit(CuratorFramework reader) throws Exception {
        isOpen = false;
        Set<String> lost = new HashSet<>(names);
        try (reader) {
            // The write also brings the reader's server up to date.
            Service.put(reader, "/ledger", 0);
            reader.getChildren().forPath("/ledger").forEach(lost::remove);
            boolean hasTree = reader.checkExists().forPath(Tree.ROOT) != null;
            int znodes = hasTree ? reader.getZookeeperClient().getZooKeeper().getAllChildrenNumber(Tree.ROOT) : 0;
            return "{\"lostWrites\":" + lost.size() + ",\"treeZnodes\":" + znodes + ",\"acknowledgedAtMs\":" + timesMs + "}";
        }
    }
}
