import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.api.transaction.CuratorOp;

/** Replicated tables: 144 multis a second replace three parts of 600 bytes, and a replica then lists the 500 parts. */
public final class Tables extends Service {
    private static final int TABLES = 12;
    private static final int PARTS = 500;

    @Override void start() throws Exception {
        for (int table = 0; table < TABLES; table++) {
            String folder = "/tables/table-" + table + "/parts";
            CuratorFramework writer = client();
            CuratorFramework replica = client();
            put(writer, folder, 0);
            Deque<String> parts = new ArrayDeque<>(writer.getChildren().forPath(folder));
            while (parts.size() < PARTS) commit(writer, folder, parts, 4, 0);
            follow(watcher -> replica.getChildren().usingWatcher(watcher).inBackground().forPath(folder));
            repeat(12, round -> commit(writer, folder, parts, 3, 3));
        }
    }

    private static void commit(CuratorFramework writer, String folder, Deque<String> parts, int added, int removed) throws Exception {
        List<CuratorOp> operations = new ArrayList<>();
        for (int part = 0; part < added; part++) {
            parts.add("all_" + Long.toHexString(System.nanoTime()));
            operations.add(writer.transactionOp().create().forPath(folder + "/" + parts.getLast(), Values.of(600)));
        }
        for (int part = 0; part < removed; part++) operations.add(writer.transactionOp().delete().forPath(folder + "/" + parts.remove()));
        writer.transaction().forOperations(operations);
    }
}
