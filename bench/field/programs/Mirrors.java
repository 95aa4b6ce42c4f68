import java.util.concurrent.Semaphore;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.AsyncCallback.DataCallback;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/** Many watches: 60 instances each watch the same 5,000 znodes, of which one changes every second. */
public final class Mirrors extends Service {
    private static final int ZNODES = 5_000;
    private static final int IN_FLIGHT = 500;

    @Override void start() throws Exception {
        Semaphore room = new Semaphore(IN_FLIGHT);
        for (int instance = 0; instance < 60; instance++) {
            ZooKeeper mirror = client().getZookeeperClient().getZooKeeper();
            Watcher watcher = new Watcher() {
                @Override public void process(WatchedEvent event) {
                    if (event.getPath() != null) mirror.getData(event.getPath(), this, (DataCallback) (code, path, context, data, stat) -> {}, null);
                }
            };
            for (int index = 0; index < ZNODES; index++) {
                room.acquire();
                mirror.getData(Tree.path(index).intern(), watcher, (code, path, context, data, stat) -> room.release(), null);
            }
        }
        room.acquire(IN_FLIGHT);
        CuratorFramework writer = client();
        repeat(1, round -> writer.setData().forPath(Tree.path((int) (round % ZNODES)), Values.of(200)));
    }
}
