import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.cache.CuratorCache;

/** Large shared state: 12 times a second, one of 48 values of 100 kB is rewritten, and three caches read it again. */
public final class State extends Service {
    private static final int VALUE_BYTES = 100_000;

    @Override void start() throws Exception {
        for (int owner = 0; owner < 12; owner++) {
            CuratorFramework writer = client();
            String prefix = "/state/job-" + owner + "-";
            for (int job = 0; job < 4; job++) put(writer, prefix + job, VALUE_BYTES);
            repeat(1, round -> writer.setData().forPath(prefix + round % 4, Values.of(VALUE_BYTES)));
        }
        for (int cache = 0; cache < 3; cache++) CuratorCache.build(client(), "/state").start();
    }
}
