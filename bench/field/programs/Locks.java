import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;

/** A scheduler: 18 workers elect a leader and compete for three locks. Eight short jobs a second each open a session. */
public final class Locks extends Service {
    private static final int TIMEOUT_MS = 20_000;

    @Override void start() throws Exception {
        for (int number = 0; number < 18; number++) {
            CuratorFramework worker = client(TIMEOUT_MS);
            String account = "/scheduler/accounts/" + number % 3;
            put(worker, account, 1_500);
            new LeaderLatch(worker, "/scheduler/leader").start();
            InterProcessMutex lock = new InterProcessMutex(worker, "/scheduler/locks/" + number % 3);
            repeat(1.5, round -> {
                if (!lock.acquire(10, TimeUnit.SECONDS)) return;
                try {
                    worker.getData().forPath(account);
                    Thread.sleep(20);
                    worker.setData().forPath(account, Values.of(1_500));
                } finally {
                    lock.release();
                }
            });
        }
        for (int runner = 0; runner < 4; runner++) {
            repeat(2, round -> {
                try (CuratorFramework job = shortClient(TIMEOUT_MS)) {
                    job.getChildren().forPath("/scheduler/leader");
                    job.getData().forPath("/scheduler/accounts/" + round % 3);
                }
            });
        }
    }
}
