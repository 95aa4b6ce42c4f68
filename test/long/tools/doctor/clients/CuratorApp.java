import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.slf4j.LoggerFactory;

/** CuratorApp HOSTS TIMEOUT_MS BYTES: writes so many bytes to the root twice a second, or with 0 only holds a session. */
public class CuratorApp {
    public static void main(String[] words) throws Exception {
        int timeoutMs = Integer.parseInt(words[1]);
        byte[] value = new byte[Integer.parseInt(words[2])];
        CuratorFramework client = CuratorFrameworkFactory.newClient(words[0], timeoutMs, 15_000, new RetryOneTime(100));
        client.start();
        for (; ; Thread.sleep(500)) {
            try {
                if (value.length > 0) client.setData().forPath("/", value);
            } catch (Exception error) {
                LoggerFactory.getLogger("com.example.App").error("The write failed", error);
            }
        }
    }
}
