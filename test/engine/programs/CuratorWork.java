import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.cache.ChildData;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.nodes.PersistentNode;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.data.Stat;

/**
 * Instances of a service that coordinate with Apache Curator: they elect a leader, cache settings, register themselves and share
 * locks. Reads one order a line and answers each with a line "done RESULT". Ends with the first error.
 */
public final class CuratorWork {
    private static final long DEADLINE_MS = 60_000;
    private static final int SESSION_MS = 15_000;
    private static final int LOCKS = 4;
    private static final String SETTINGS = "/service/settings";
    private static final String INSTANCES = "/service/instances";
    private static final String COUNTERS = "/service/counters";

    private final String servers;
    private final List<Instance> instances = new ArrayList<>();

    private CuratorWork(String servers) {
        this.servers = servers;
    }

    private static final class Instance implements AutoCloseable {
        final CuratorFramework client;
        final LeaderLatch latch;
        final CuratorCache settings;
        final CuratorCache others;
        final PersistentNode registration;

        Instance(String servers, int number) throws Exception {
            client = CuratorFrameworkFactory.newClient(servers, SESSION_MS, SESSION_MS, new RetryForever(100));
            client.start();
            latch = new LeaderLatch(client, "/service/leader", "instance-" + number);
            latch.start();
            settings = CuratorCache.build(client, SETTINGS);
            settings.start();
            others = CuratorCache.build(client, INSTANCES);
            others.start();
            byte[] address = ("{\"id\":" + number + ",\"address\":\"127.0.0.1\",\"port\":8080}").getBytes();
            registration = new PersistentNode(client, CreateMode.EPHEMERAL, false, INSTANCES + "/" + number, address);
            registration.start();
        }

        /** Increments one of the counters, which only the owner of its lock may change. */
        void count(int lock) throws Exception {
            InterProcessMutex mutex = new InterProcessMutex(client, "/service/locks/" + lock);
            mutex.acquire();
            try {
                Stat stat = new Stat();
                String path = COUNTERS + "/" + lock;
                int value = Integer.parseInt(new String(client.getData().storingStatIn(stat).forPath(path)));
                client.setData().idempotent().withVersion(stat.getVersion()).forPath(path, String.valueOf(value + 1).getBytes());
            } finally {
                mutex.release();
            }
        }

        @Override
        public void close() throws Exception {
            registration.close();
            others.close();
            settings.close();
            latch.close();
            client.close();
        }
    }

    private static void waitFor(String what, Callable<Boolean> condition) throws Exception {
        long untilMs = System.currentTimeMillis() + DEADLINE_MS;
        while (!condition.call()) {
            if (System.currentTimeMillis() > untilMs) throw new IllegalStateException("no " + what);
            Thread.sleep(20);
        }
    }

    /** start INSTANCES: returns when each of them knows all others. */
    private String start(int count) throws Exception {
        for (int number = 0; number < count; number++) instances.add(new Instance(servers, number));
        CuratorFramework client = instances.get(0).client;
        for (int lock = 0; lock < LOCKS; lock++) client.create().creatingParentsIfNeeded().forPath(COUNTERS + "/" + lock, "0".getBytes());
        return settled();
    }

    private String settled() throws Exception {
        for (Instance instance : instances) {
            // The parent and one znode for each instance
            waitFor("complete list of instances", () -> instance.others.size() == instances.size() + 1);
        }
        waitFor("single leader", () -> leaders().size() == 1);
        return String.valueOf(instances.size());
    }

    private List<Instance> leaders() {
        return instances.stream().filter(instance -> instance.latch.hasLeadership()).toList();
    }

    /** configure SETTINGS: the leader writes them. Returns when all instances have the last one. */
    private String configure(int count, String value) throws Exception {
        waitFor("leader", () -> leaders().size() == 1);
        CuratorFramework client = leaders().get(0).client;
        for (int setting = 0; setting < count; setting++) {
            client.create().orSetData().creatingParentsIfNeeded().forPath(SETTINGS + "/setting-" + setting, value.getBytes());
        }
        String last = SETTINGS + "/setting-" + (count - 1);
        for (Instance instance : instances) {
            waitFor("setting", () -> instance.settings.get(last).map(ChildData::getData).map(String::new).filter(value::equals).isPresent());
        }
        return String.valueOf(instances.size());
    }

    /** work ROUNDS: each instance takes a lock so many times. Returns the sum of all counters. */
    private String work(int rounds) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(instances.size());
        List<Future<?>> tasks = new ArrayList<>();
        for (Instance instance : instances) {
            tasks.add(threads.submit(() -> {
                for (int round = 0; round < rounds; round++) instance.count(round % LOCKS);
                return null;
            }));
        }
        for (Future<?> task : tasks) task.get();
        threads.shutdown();
        int sum = 0;
        CuratorFramework client = instances.get(0).client;
        client.sync().forPath(COUNTERS);
        for (int lock = 0; lock < LOCKS; lock++) sum += Integer.parseInt(new String(client.getData().forPath(COUNTERS + "/" + lock)));
        return String.valueOf(sum);
    }

    /** replace: the leader ends, another instance leads, and a new one starts. */
    private String replace() throws Exception {
        Instance leader = leaders().get(0);
        int number = instances.indexOf(leader);
        instances.remove(leader);
        leader.close();
        settled();
        instances.add(number, new Instance(servers, number));
        return settled();
    }

    private String answer(String[] words) throws Exception {
        switch (words[0]) {
            case "start": return start(Integer.parseInt(words[1]));
            case "configure": return configure(Integer.parseInt(words[1]), words[2]);
            case "work": return work(Integer.parseInt(words[1]));
            case "replace": return replace();
            default: throw new IllegalArgumentException(words[0]);
        }
    }

    public static void main(String[] words) throws Exception {
        // Threads of the client would keep the program alive.
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            System.exit(1);
        });
        CuratorWork work = new CuratorWork(words[0]);
        BufferedReader orders = new BufferedReader(new InputStreamReader(System.in));
        for (String order = orders.readLine(); order != null; order = orders.readLine()) {
            System.out.println("done " + work.answer(order.split(" ")));
        }
        System.exit(0);
    }
}
