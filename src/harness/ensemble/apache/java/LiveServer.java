import java.io.BufferedReader;
import java.io.File;
import java.io.FileOutputStream;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import javax.management.Attribute;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * Runs a ZooKeeper server whose settings zktune can change. Standard input has lines of the form `NUMBER ATTRIBUTE=VALUE ...`, for the
 * attributes of the server's MBean. The answer is a file with the name `NUMBER.answer`, which is empty after a success.
 */
public final class LiveServer extends Thread {
  public static void main(String[] arguments) throws Exception {
    LiveServer commands = new LiveServer();
    commands.setDaemon(true);
    commands.start();
    Class<?> server = Class.forName("org.apache.zookeeper.server.quorum.QuorumPeerMain");
    server.getMethod("main", String[].class).invoke(null, (Object) arguments);
  }

  @Override
  public void run() {
    try {
      BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        String[] words = line.split(" ");
        String problem = "";
        try {
          for (int at = 1; at < words.length; at++) change(words[at]);
        } catch (Exception error) {
          problem = error.toString();
        }
        File part = new File(words[0] + ".part");
        FileOutputStream answer = new FileOutputStream(part);
        answer.write(problem.getBytes("UTF-8"));
        answer.close();
        part.renameTo(new File(words[0] + ".answer"));
      }
    } catch (Exception error) {
      error.printStackTrace();
    }
  }

  private static void change(String assignment) throws Exception {
    String name = assignment.substring(0, assignment.indexOf('='));
    String text = assignment.substring(name.length() + 1);
    MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
    for (ObjectName bean : beans.queryNames(new ObjectName("org.apache.ZooKeeperService:*"), null)) {
      for (MBeanAttributeInfo attribute : beans.getMBeanInfo(bean).getAttributes()) {
        if (!attribute.getName().equals(name) || !attribute.isWritable()) continue;
        Object value = attribute.getType().equals("long") ? (Object) Long.valueOf(text) : (Object) Integer.valueOf(text);
        beans.setAttribute(bean, new Attribute(name, value));
        if (beans.getAttribute(bean, name).equals(value)) return;
      }
    }
    throw new IllegalArgumentException("cannot change " + name);
  }
}
