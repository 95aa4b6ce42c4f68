import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.CreateMode;

/** A service registry: six providers a second come or go, and 40 consumers then list 300 long names. */
public final class Registry extends Service {
    private static final String FOLDER = "/services/orders/providers";
    private static final int PROVIDERS = 300;
    private final String parameters = "&method=findOrder".repeat(14) + "&started=" + System.currentTimeMillis();
    private final CuratorFramework[] hosts = new CuratorFramework[8];

    @Override void start() throws Exception {
        for (int host = 0; host < hosts.length; host++) hosts[host] = client();
        put(hosts[0], FOLDER, 0);
        for (String stale : hosts[0].getChildren().forPath(FOLDER)) hosts[0].delete().quietly().forPath(FOLDER + "/" + stale);
        for (int provider = 0; provider < PROVIDERS; provider++) register(provider);
        for (int count = 0; count < 40; count++) {
            CuratorFramework consumer = client();
            follow(watcher -> consumer.getChildren().usingWatcher(watcher).inBackground().forPath(FOLDER));
        }
        repeat(6, round -> {
            if (round % 2 == 0) register(PROVIDERS + round / 2);
            else host(round / 2).delete().forPath(path(round / 2));
        });
    }

    private CuratorFramework host(long provider) {
        return hosts[(int) (provider % hosts.length)];
    }

    private String path(long provider) {
        return FOLDER + "/rpc%3A%2F%2Fprovider-" + provider + "%3F" + parameters;
    }

    private void register(long provider) throws Exception {
        host(provider).create().withMode(CreateMode.EPHEMERAL).forPath(path(provider), Values.of(12));
    }
}
