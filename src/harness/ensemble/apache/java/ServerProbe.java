import java.io.File;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Paths;
import java.util.Arrays;
import java.util.TreeSet;
import java.util.concurrent.Callable;

/** A Java agent for a running server. It times the server's own code for a snapshot, and for the transaction log. */
public final class ServerProbe {
  private static final String PROCESSOR = "org.apache.zookeeper.server.SyncRequestProcessor";
  /** The first 100,000 take about twice as long as later ones, until the code is compiled. */
  private static final long REPEATED_TRANSACTIONS = 300_000;
  private static final long REPEAT_NS_MAX = 3_000_000_000L;
  private static final int PASSES_MAX = 10_000;
  /** With fewer, the time to open the file counts too much. */
  private static final int TRANSACTIONS_MIN = 1_000;

  /** @param argument the kind of probe, a comma, and the file that gets the answer in milliseconds */
  public static void agentmain(String argument) throws Exception {
    String[] parts = argument.split(",");
    double ms = parts[0].equals("snapshot") ? snapshotMs() : transactionMs(parts[0].equals("log-replay"));
    Files.write(Paths.get(parts[1]), String.valueOf(ms).getBytes("UTF-8"));
  }

  /** The command `snapshot` of the AdminServer would need release 3.9, Jetty and a login. */
  private static double snapshotMs() throws Exception {
    Object server = server();
    long startNs = System.nanoTime();
    call(server, "takeSnapshot");
    return (System.nanoTime() - startNs) / 1e6;
  }

  /** @param applies false: only reads the transactions. True: also applies them to the tree once more */
  private static double transactionMs(boolean applies) throws Exception {
    Object files = call(server(), "getTxnLogFactory");
    Object database = call(server(), "getZKDatabase");
    Object tree = call(database, "getDataTree");
    Field applied = tree.getClass().getField("lastProcessedZxid");
    long first = firstZxid(files, applied.getLong(tree));
    long count = readAfter(files, first);
    if (count == 0) return Double.NaN;
    if (!applies) return steadyMs(count, () -> readAfter(files, first)) / count;
    return steadyMs(count, () -> {
      applied.setLong(tree, first);
      return call(database, "fastForwardDataBase");
    }) / count;
  }

  /** The beginning of the newest log file that enough transactions follow, or else of the oldest. */
  private static long firstZxid(Object files, long lastZxid) throws Exception {
    // The name of the getter differs between releases.
    Field folder = files.getClass().getDeclaredField("dataDir");
    folder.setAccessible(true);
    TreeSet<Long> zxids = new TreeSet<>();
    for (String name : ((File) folder.get(files)).list()) {
      if (name.startsWith("log.")) zxids.add(Long.parseLong(name.substring(4), 16));
    }
    Long zxid = zxids.floor(lastZxid - TRANSACTIONS_MIN);
    return zxid == null ? zxids.first() : zxid;
  }

  /** @return the number of transactions */
  private static long readAfter(Object files, long zxid) throws Exception {
    Object log = files.getClass().getMethod("readTxnLog", long.class).invoke(files, zxid + 1);
    try {
      if (call(log, "getHeader") == null) return 0;
      Method next = log.getClass().getMethod("next");
      long count = 1;
      while ((Boolean) next.invoke(log)) count++;
      return count;
    } finally {
      call(log, "close");
    }
  }

  /** The median of the later passes. The first ones run uncompiled code, which matters little in a long log. */
  private static double steadyMs(long transactions, Callable<Object> pass) throws Exception {
    long[] timesNs = new long[(int) Math.min(PASSES_MAX, 1 + REPEATED_TRANSACTIONS / transactions)];
    int count = 0;
    for (long totalNs = 0; totalNs < REPEAT_NS_MAX && count < timesNs.length; totalNs += timesNs[count++]) {
      long startNs = System.nanoTime();
      pass.call();
      timesNs[count] = System.nanoTime() - startNs;
    }
    Arrays.sort(timesNs, count / 2, count);
    return timesNs[(count / 2 + count - 1) / 2] / 1e6;
  }

  private static Object call(Object target, String method) throws Exception {
    return target.getClass().getMethod(method).invoke(target);
  }

  /** The thread that writes the transaction log knows its server. */
  private static Object server() throws Exception {
    for (Thread thread : Thread.getAllStackTraces().keySet()) {
      if (!thread.getClass().getName().equals(PROCESSOR)) continue;
      Field server = thread.getClass().getDeclaredField("zks");
      server.setAccessible(true);
      return server.get(thread);
    }
    throw new IllegalStateException("the server does not serve");
  }
}
