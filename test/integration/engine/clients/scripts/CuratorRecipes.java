import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.barriers.DistributedBarrier;
import org.apache.curator.framework.recipes.barriers.DistributedDoubleBarrier;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.locks.Lease;
import org.apache.curator.framework.recipes.nodes.PersistentNode;
import org.apache.curator.framework.recipes.queue.SimpleDistributedQueue;
import org.apache.curator.framework.recipes.shared.SharedCount;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.CreateMode;

/**
 * Runs Apache Curator's recipes between two clients of two servers. Prints one line for each fact; the test compares them with
 * the lines that Apache ZooKeeper 3.8.0 produces.
 */
public final class CuratorRecipes {
    private static final int SESSION_MS = 10_000;
    private static final int CONNECT_MS = 10_000;
    private static final int DEADLINE_S = 30;
    private static final int RETRY_MS = 50;

    private static void say(String name, Object... facts) {
        StringBuilder line = new StringBuilder(name);
        for (Object fact : facts) line.append(' ').append(fact);
        System.out.println(line);
    }

    private static CuratorFramework connected(String host) throws Exception {
        CuratorFramework client = CuratorFrameworkFactory.newClient(host, SESSION_MS, CONNECT_MS, new RetryForever(RETRY_MS));
        client.start();
        if (!client.blockUntilConnected(DEADLINE_S, TimeUnit.SECONDS)) throw new IllegalStateException("no connection to " + host);
        return client;
    }

    private static void waitFor(String what, Callable<Boolean> condition) throws Exception {
        long untilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(DEADLINE_S);
        while (!condition.call()) {
            if (System.nanoTime() > untilNs) throw new IllegalStateException("no " + what + " within " + DEADLINE_S + " s");
            Thread.sleep(20);
        }
    }

    private static void together(ExecutorService threads, List<Callable<Void>> tasks) throws Exception {
        for (Future<Void> task : threads.invokeAll(tasks)) task.get(DEADLINE_S, TimeUnit.SECONDS);
    }

    private static void locks(CuratorFramework one, CuratorFramework two, ExecutorService threads) throws Exception {
        AtomicInteger holders = new AtomicInteger();
        AtomicInteger turns = new AtomicInteger();
        AtomicInteger overlaps = new AtomicInteger();
        List<Callable<Void>> tasks = new ArrayList<>();
        for (CuratorFramework client : List.of(one, two)) {
            tasks.add(() -> {
                InterProcessMutex mutex = new InterProcessMutex(client, "/curator/lock");
                for (int turn = 0; turn < 10; turn++) {
                    mutex.acquire();
                    if (holders.incrementAndGet() > 1) overlaps.incrementAndGet();
                    turns.incrementAndGet();
                    holders.decrementAndGet();
                    mutex.release();
                }
                return null;
            });
        }
        together(threads, tasks);
        say("lock", turns, overlaps);

        InterProcessReadWriteLock ours = new InterProcessReadWriteLock(one, "/curator/rw");
        InterProcessReadWriteLock theirs = new InterProcessReadWriteLock(two, "/curator/rw");
        boolean isRead = ours.readLock().acquire(DEADLINE_S, TimeUnit.SECONDS);
        say("readers", isRead, theirs.readLock().acquire(DEADLINE_S, TimeUnit.SECONDS));
        theirs.readLock().release();
        say("writer beside a reader", theirs.writeLock().acquire(200, TimeUnit.MILLISECONDS));
        ours.readLock().release();
        say("writer alone", theirs.writeLock().acquire(DEADLINE_S, TimeUnit.SECONDS));
        theirs.writeLock().release();

        InterProcessSemaphoreV2 semaphore = new InterProcessSemaphoreV2(one, "/curator/semaphore", 2);
        InterProcessSemaphoreV2 same = new InterProcessSemaphoreV2(two, "/curator/semaphore", 2);
        Lease first = semaphore.acquire(DEADLINE_S, TimeUnit.SECONDS);
        Lease second = same.acquire(DEADLINE_S, TimeUnit.SECONDS);
        say("third lease of two", same.acquire(200, TimeUnit.MILLISECONDS));
        semaphore.returnLease(first);
        Lease third = same.acquire(DEADLINE_S, TimeUnit.SECONDS);
        say("lease after a return", third != null);
        same.returnLease(second);
        same.returnLease(third);
    }

    private static void leaders(CuratorFramework one, String host) throws Exception {
        LeaderLatch heir = new LeaderLatch(one, "/curator/leader", "heir");
        try (CuratorFramework other = connected(host)) {
            LeaderLatch leader = new LeaderLatch(other, "/curator/leader", "leader");
            leader.start();
            say("leader", leader.await(DEADLINE_S, TimeUnit.SECONDS));
            heir.start();
            waitFor("second participant", () -> heir.getParticipants().size() == 2);
            say("heir before", heir.hasLeadership(), heir.getLeader().getId());
        }
        // The session of the leader has ended.
        say("heir after", heir.await(DEADLINE_S, TimeUnit.SECONDS), heir.getLeader().getId());
        heir.close();
    }

    private static void barriers(CuratorFramework one, CuratorFramework two, ExecutorService threads) throws Exception {
        DistributedBarrier barrier = new DistributedBarrier(one, "/curator/barrier");
        DistributedBarrier same = new DistributedBarrier(two, "/curator/barrier");
        barrier.setBarrier();
        two.sync().forPath("/curator/barrier");
        say("barrier set", same.waitOnBarrier(200, TimeUnit.MILLISECONDS));
        Future<Boolean> passed = threads.submit(() -> same.waitOnBarrier(DEADLINE_S, TimeUnit.SECONDS));
        barrier.removeBarrier();
        say("barrier removed", passed.get());

        AtomicInteger inside = new AtomicInteger();
        List<Integer> seen = Collections.synchronizedList(new ArrayList<>());
        List<Callable<Void>> tasks = new ArrayList<>();
        for (CuratorFramework client : List.of(one, two)) {
            tasks.add(() -> {
                DistributedDoubleBarrier both = new DistributedDoubleBarrier(client, "/curator/double", 2);
                inside.incrementAndGet();
                both.enter();
                seen.add(inside.get());
                both.leave();
                return null;
            });
        }
        together(threads, tasks);
        say("double barrier", seen);
    }

    private static void queuesAndCounters(CuratorFramework one, CuratorFramework two, ExecutorService threads) throws Exception {
        SimpleDistributedQueue queue = new SimpleDistributedQueue(one, "/curator/queue");
        SimpleDistributedQueue same = new SimpleDistributedQueue(two, "/curator/queue");
        for (String item : List.of("a", "b", "c")) queue.offer(item.getBytes());
        two.sync().forPath("/curator/queue");
        StringBuilder taken = new StringBuilder(new String(same.peek())).append(':');
        for (int count = 0; count < 3; count++) taken.append(new String(same.take()));
        say("queue", taken, same.poll());

        AtomicInteger successes = new AtomicInteger();
        List<Callable<Void>> tasks = new ArrayList<>();
        for (CuratorFramework client : List.of(one, two)) {
            tasks.add(() -> {
                DistributedAtomicLong counter = new DistributedAtomicLong(client, "/curator/counter", new RetryForever(1));
                for (int count = 0; count < 10; count++) if (counter.increment().succeeded()) successes.incrementAndGet();
                return null;
            });
        }
        together(threads, tasks);
        say("counter", successes, new DistributedAtomicLong(one, "/curator/counter", new RetryForever(1)).add(1L).postValue());

        SharedCount ours = new SharedCount(one, "/curator/shared", 7);
        SharedCount theirs = new SharedCount(two, "/curator/shared", 7);
        ours.start();
        theirs.start();
        ours.setCount(8);
        waitFor("shared count", () -> theirs.getCount() == 8);
        say("shared count", theirs.getCount());
        ours.close();
        theirs.close();
    }

    private static void caches(CuratorFramework one, CuratorFramework two) throws Exception {
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        one.create().creatingParentsIfNeeded().forPath("/curator/cached", new byte[0]);
        two.sync().forPath("/curator/cached");
        CuratorCache cache = CuratorCache.build(two, "/curator/cached");
        cache.listenable().addListener(CuratorCacheListener.builder()
            .forInitialized(() -> events.add("initialized"))
            .forCreates(node -> events.add("created " + node.getPath()))
            .forChanges((before, after) -> events.add("changed " + after.getPath() + " to " + new String(after.getData())))
            .forDeletes(node -> events.add("deleted " + node.getPath()))
            .build());
        cache.start();
        say("cache", next(events), next(events));
        one.create().creatingParentsIfNeeded().forPath("/curator/cached/a/b", "1".getBytes());
        say("cache", next(events), next(events));
        one.setData().forPath("/curator/cached/a/b", "2".getBytes());
        say("cache", next(events));
        one.delete().deletingChildrenIfNeeded().forPath("/curator/cached/a");
        say("cache", next(events), next(events));
        cache.close();

        PersistentNode node = new PersistentNode(one, CreateMode.EPHEMERAL, false, "/curator/mine", "x".getBytes());
        node.start();
        say("persistent node", node.waitForInitialCreate(DEADLINE_S, TimeUnit.SECONDS));
        long created = one.checkExists().forPath("/curator/mine").getCzxid();
        two.sync().forPath("/curator/mine");
        two.delete().forPath("/curator/mine");
        waitFor("new ephemeral znode", () -> {
            var stat = two.checkExists().forPath("/curator/mine");
            return stat != null && stat.getCzxid() > created;
        });
        say("created again");
        node.close();
    }

    private static String next(BlockingQueue<String> events) throws Exception {
        String event = events.poll(DEADLINE_S, TimeUnit.SECONDS);
        if (event == null) throw new IllegalStateException("no event within " + DEADLINE_S + " s");
        return event;
    }

    /** @param args a connect string with at least two servers */
    public static void main(String[] args) throws Exception {
        String[] hosts = args[0].split(",");
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try (CuratorFramework one = connected(hosts[0]); CuratorFramework two = connected(hosts[1])) {
            locks(one, two, threads);
            leaders(one, hosts[1]);
            barriers(one, two, threads);
            queuesAndCounters(one, two, threads);
            caches(one, two);
            one.delete().deletingChildrenIfNeeded().forPath("/curator");
        }
        threads.shutdown();
        say("done");
    }
}
