import org.apache.curator.framework.CuratorFramework;

/** Small writes: 20 consumers each store their position 20 times a second, and read it once a second. */
public final class Offsets extends Service {
    @Override void start() throws Exception {
        for (int number = 0; number < 20; number++) {
            CuratorFramework consumer = client();
            String path = "/consumers/billing/offsets/" + number;
            put(consumer, path, 40);
            repeat(20, round -> consumer.setData().forPath(path, Values.of(40)));
            repeat(1, round -> consumer.getData().forPath(path));
        }
    }
}
