import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Paths;

/** A Java agent for a running server. It times the server's own code for a snapshot, or ages its heap. */
public final class ServerProbe {
  private static final String PROCESSOR = "org.apache.zookeeper.server.SyncRequestProcessor";
  private static final long GARBAGE_BYTES_MAX = 2L << 30;
  private static volatile byte[] garbage;

  /**
   * The command `snapshot` of the AdminServer would need release 3.9, Jetty and a login.
   *
   * @param answer the file that gets the time in milliseconds; null: age the heap instead
   */
  public static void agentmain(String answer) throws Exception {
    if (answer == null) {
      ageHeap();
      return;
    }
    Object server = server();
    long startNs = System.nanoTime();
    server.getClass().getMethod("takeSnapshot").invoke(server);
    Files.write(Paths.get(answer), String.valueOf((System.nanoTime() - startNs) / 1e6).getBytes("UTF-8"));
  }

  /** Moves the tree to the old generation, and uses each page of the young one. */
  private static void ageHeap() {
    System.gc();
    for (long left = Math.min(Runtime.getRuntime().maxMemory(), GARBAGE_BYTES_MAX); left > 0; left -= garbage.length)
      garbage = new byte[4096];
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
