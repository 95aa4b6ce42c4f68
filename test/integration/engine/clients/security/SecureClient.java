import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * Writes and reads a znode as one user, and prints one line per result. TLS and SASL are configured with system
 * properties. Arguments: servers, path, whether the client has an identity, its digest login or "-", seconds to connect.
 */
public final class SecureClient {
    public static void main(String[] given) throws Exception {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper zk = new ZooKeeper(given[0], 10_000, (event) -> {
            if (event.getState() == Watcher.Event.KeeperState.SyncConnected) connected.countDown();
        });
        try {
            if (!connected.await(Integer.parseInt(given[4]), TimeUnit.SECONDS)) throw new IllegalStateException("no connection");
            if (!given[3].equals("-")) zk.addAuthInfo("digest", given[3].getBytes());
            String path = given[1];
            List<ACL> acl = given[2].equals("true") ? Ids.CREATOR_ALL_ACL : Ids.OPEN_ACL_UNSAFE;
            zk.create(path, "one".getBytes(), acl, CreateMode.PERSISTENT);
            for (ACL each : zk.getACL(path, new Stat())) {
                System.out.println("owner " + each.getId().getScheme() + " " + each.getId().getId());
            }
            byte[] large = new byte[900_000];
            Arrays.fill(large, (byte) 'x');
            zk.setData(path, large, -1);
            System.out.println("size " + zk.getData(path, false, null).length);
            zk.delete(path, -1);
            zk.close();
            System.exit(0);
        } catch (Exception error) {
            System.out.println("failed " + error);
            System.exit(1);
        }
    }
}
