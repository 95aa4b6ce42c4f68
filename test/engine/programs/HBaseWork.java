import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.hbase.ClusterMetrics;
import org.apache.hadoop.hbase.HBaseConfiguration;
import org.apache.hadoop.hbase.HConstants;
import org.apache.hadoop.hbase.TableName;
import org.apache.hadoop.hbase.client.Admin;
import org.apache.hadoop.hbase.client.ColumnFamilyDescriptorBuilder;
import org.apache.hadoop.hbase.client.Connection;
import org.apache.hadoop.hbase.client.ConnectionFactory;
import org.apache.hadoop.hbase.client.Get;
import org.apache.hadoop.hbase.client.Put;
import org.apache.hadoop.hbase.client.ResultScanner;
import org.apache.hadoop.hbase.client.Scan;
import org.apache.hadoop.hbase.client.Table;
import org.apache.hadoop.hbase.client.TableDescriptorBuilder;
import org.apache.hadoop.hbase.replication.ReplicationPeerConfig;
import org.apache.hadoop.hbase.util.Bytes;
import org.apache.hadoop.hbase.util.RegionSplitter.HexStringSplit;

/** Uses an HBase cluster. Reads one order a line and answers each with a line "done RESULT". Ends with the first error. */
public final class HBaseWork {
    private static final long DEADLINE_MS = 150_000;
    private static final byte[] FAMILY = Bytes.toBytes("f");

    private final Configuration settings = HBaseConfiguration.create();
    private final Connection connection;

    private HBaseWork() throws Exception {
        connection = ConnectionFactory.createConnection(settings);
    }

    private static byte[] key(int row) {
        // Spread over all regions, whose limits are hexadecimal numbers of eight digits.
        return Bytes.toBytes(String.format("%08x", row * 0x9e3779b1));
    }

    /** ready SERVERS: waits for an active master with this number of region servers. Returns the port of the master. */
    private String ready(int servers) throws Exception {
        long untilMs = System.currentTimeMillis() + DEADLINE_MS;
        for (;;) {
            try (Admin admin = connection.getAdmin()) {
                ClusterMetrics cluster = admin.getClusterMetrics(EnumSet.of(ClusterMetrics.Option.MASTER, ClusterMetrics.Option.LIVE_SERVERS));
                boolean isComplete = cluster.getLiveServerMetrics().size() == servers;
                if (isComplete && cluster.getMasterName() != null) return String.valueOf(cluster.getMasterName().getPort());
            } catch (java.io.IOException error) {
                if (System.currentTimeMillis() > untilMs) throw error;
            }
            if (System.currentTimeMillis() > untilMs) throw new IllegalStateException("the cluster does not have " + servers + " region servers");
            Thread.sleep(200);
        }
    }

    /** create TABLE REGIONS: a table that is copied to all peers. */
    private String create(String name, int regions) throws Exception {
        var family = ColumnFamilyDescriptorBuilder.newBuilder(FAMILY).setScope(HConstants.REPLICATION_SCOPE_GLOBAL).build();
        var table = TableDescriptorBuilder.newBuilder(TableName.valueOf(name)).setColumnFamily(family).build();
        try (Admin admin = connection.getAdmin()) {
            admin.createTable(table, new HexStringSplit().split(regions));
            return String.valueOf(admin.getRegions(table.getTableName()).size());
        }
    }

    private String write(String name, int rows) throws Exception {
        try (Table table = connection.getTable(TableName.valueOf(name))) {
            List<Put> puts = new ArrayList<>();
            for (int row = 0; row < rows; row++) puts.add(put(row));
            table.put(puts);
        }
        return String.valueOf(rows);
    }

    private static Put put(int row) {
        return new Put(key(row)).addColumn(FAMILY, FAMILY, Bytes.toBytes("value " + row));
    }

    /** trickle TABLE SECONDS: writes one row after the other. Returns their number. */
    private String trickle(String name, int seconds) throws Exception {
        long untilMs = System.currentTimeMillis() + 1000L * seconds;
        int rows = 0;
        try (Table table = connection.getTable(TableName.valueOf(name))) {
            while (System.currentTimeMillis() < untilMs) table.put(put(rows++));
        }
        return String.valueOf(rows);
    }

    /** count TABLE ROWS: waits until the table has this number of rows, because copies arrive later. */
    private String count(String name, int rows) throws Exception {
        long untilMs = System.currentTimeMillis() + DEADLINE_MS;
        for (;;) {
            int count = 0;
            try (Table table = connection.getTable(TableName.valueOf(name)); ResultScanner scanner = table.getScanner(new Scan())) {
                while (scanner.next() != null) count++;
            }
            if (count == rows || System.currentTimeMillis() > untilMs) return String.valueOf(count);
            Thread.sleep(200);
        }
    }

    /** clients TABLE NUMBER: each has a connection of its own and reads one row. */
    private String clients(String name, int clients) throws Exception {
        int found = 0;
        for (int client = 0; client < clients; client++) {
            try (Connection own = ConnectionFactory.createConnection(settings); Table table = own.getTable(TableName.valueOf(name))) {
                if (table.exists(new Get(key(client)))) found++;
            }
        }
        return String.valueOf(found);
    }

    private String answer(String[] words) throws Exception {
        switch (words[0]) {
            case "ready": return ready(Integer.parseInt(words[1]));
            case "create": return create(words[1], Integer.parseInt(words[2]));
            case "write": return write(words[1], Integer.parseInt(words[2]));
            case "trickle": return trickle(words[1], Integer.parseInt(words[2]));
            case "count": return count(words[1], Integer.parseInt(words[2]));
            case "clients": return clients(words[1], Integer.parseInt(words[2]));
            default: break;
        }
        try (Admin admin = connection.getAdmin()) {
            switch (words[0]) {
                case "peer": {
                    admin.addReplicationPeer("copy", ReplicationPeerConfig.newBuilder().setClusterKey(words[1]).build());
                    return "";
                }
                case "flush": {
                    admin.flush(TableName.valueOf(words[1]));
                    return "";
                }
                case "snapshot": {
                    admin.snapshot(words[1] + "-snapshot", TableName.valueOf(words[1]));
                    return String.valueOf(admin.listSnapshots().size());
                }
                case "drop": {
                    admin.disableTable(TableName.valueOf(words[1]));
                    admin.deleteTable(TableName.valueOf(words[1]));
                    return "";
                }
                default: throw new IllegalArgumentException(words[0]);
            }
        }
    }

    public static void main(String[] words) throws Exception {
        // Threads of the client would keep the program alive.
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            System.exit(1);
        });
        HBaseWork work = new HBaseWork();
        BufferedReader orders = new BufferedReader(new InputStreamReader(System.in));
        for (String order = orders.readLine(); order != null; order = orders.readLine()) {
            System.out.println("done " + work.answer(order.split(" ")));
        }
        System.exit(0);
    }
}
