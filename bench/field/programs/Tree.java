import java.io.File;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;

/** Tree FOLDER ZNODES BYTES: writes the data at rest as a snapshot, with Apache's own classes. */
public final class Tree {
    static final String ROOT = "/store";
    private static final int FOLDER_SIZE = 500;

    /** The first znode of each folder is the folder itself. */
    static String path(int index) {
        return ROOT + "/shard-" + index / FOLDER_SIZE + (index % FOLDER_SIZE == 0 ? "" : "/entry-" + index);
    }

    private static void create(DataTree tree, String path, int bytes) throws Exception {
        tree.createNode(path, Values.of(bytes), ZooDefs.Ids.OPEN_ACL_UNSAFE, 0, -1, ++tree.lastProcessedZxid, System.currentTimeMillis());
    }

    public static void main(String[] words) throws Exception {
        DataTree tree = new DataTree();
        create(tree, ROOT, 0);
        // Solr does not create its chroot.
        create(tree, "/solr", 0);
        for (int index = 0; index < Integer.parseInt(words[1]); index++) create(tree, path(index), Integer.parseInt(words[2]));
        File folder = new File(words[0]);
        new FileTxnSnapLog(folder, folder).save(tree, new ConcurrentHashMap<>(), false);
    }
}
