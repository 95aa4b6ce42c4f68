import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.solr.client.solrj.SolrQuery;
import org.apache.solr.client.solrj.SolrRequest;
import org.apache.solr.client.solrj.impl.CloudSolrClient;
import org.apache.solr.client.solrj.request.CollectionAdminRequest;
import org.apache.solr.client.solrj.request.GenericSolrRequest;
import org.apache.solr.common.SolrInputDocument;
import org.apache.solr.common.cloud.DocCollection;
import org.apache.solr.common.cloud.ZkStateReader;
import org.apache.solr.common.params.ModifiableSolrParams;

/** Uses a SolrCloud cluster. Reads one order a line and answers each with a line "done RESULT". Ends with the first error. */
public final class SolrWork {
    private static final int DEADLINE_S = 120;

    private final CloudSolrClient client;
    private final ZkStateReader state;

    private SolrWork(String servers, String chroot) {
        client = new CloudSolrClient.Builder(List.of(servers.split(",")), Optional.of(chroot)).build();
        client.connect();
        state = ZkStateReader.from(client);
    }

    /** create PREFIX COLLECTIONS SHARDS: each shard has two replicas. Returns the number of all replicas. */
    private String create(String prefix, int collections, int shards) throws Exception {
        for (int collection = 0; collection < collections; collection++) {
            CollectionAdminRequest.createCollection(prefix + collection, "small", shards, 2).process(client);
        }
        return complete();
    }

    /** complete: waits until all shards have a leader and all replicas. Returns the number of replicas. */
    private String complete() throws Exception {
        int replicas = 0;
        for (String name : CollectionAdminRequest.listCollections(client)) {
            state.waitForState(name, DEADLINE_S, TimeUnit.SECONDS, SolrWork::isComplete);
            replicas += state.getClusterState().getCollection(name).getReplicas().size();
        }
        return String.valueOf(replicas);
    }

    private static boolean isComplete(Set<String> nodes, DocCollection collection) {
        return collection != null
            && collection.getSlices().stream().allMatch(shard -> shard.getLeader() != null)
            && collection.getReplicas().stream().allMatch(replica -> replica.isActive(nodes));
    }

    /** live NODES: waits for this number of nodes. Returns the port of the overseer, which changes the state of the cluster. */
    private String live(int nodes) throws Exception {
        state.waitForLiveNodes(DEADLINE_S, TimeUnit.SECONDS, (before, now) -> now.size() == nodes);
        long untilMs = System.currentTimeMillis() + TimeUnit.SECONDS.toMillis(DEADLINE_S);
        for (;;) {
            var status = client.request(new CollectionAdminRequest.OverseerStatus());
            // Such as 127.0.0.1:8983_solr
            String leader = String.valueOf(status.get("leader"));
            if (state.getClusterState().getLiveNodes().contains(leader)) return leader.replaceAll(".*:|_.*", "");
            if (System.currentTimeMillis() > untilMs) throw new IllegalStateException("no overseer: " + status);
            Thread.sleep(200);
        }
    }

    private String index(String collection, int documents) throws Exception {
        List<SolrInputDocument> added = new ArrayList<>();
        for (int number = 0; number < documents; number++) {
            SolrInputDocument document = new SolrInputDocument();
            document.addField("id", "document " + number);
            added.add(document);
        }
        client.add(collection, added);
        client.commit(collection);
        return String.valueOf(client.query(collection, new SolrQuery("*:*")).getResults().getNumFound());
    }

    /** status: what Solr's administration page says about ZooKeeper, from the four-letter words mntr, conf and ruok. */
    private String status() throws Exception {
        var request = new GenericSolrRequest(SolrRequest.METHOD.GET, "/admin/zookeeper/status", new ModifiableSolrParams());
        var status = (Map<?, ?>) client.request(request).asMap(4).get("zkStatus");
        return status.get("status") + " " + status.get("mode") + (status.get("errors") == null ? "" : " " + status.get("errors"));
    }

    private String answer(String[] words) throws Exception {
        switch (words[0]) {
            case "upload": {
                state.getZkClient().upConfig(Path.of(words[1]), "small");
                return "";
            }
            case "create": return create(words[1], Integer.parseInt(words[2]), Integer.parseInt(words[3]));
            case "complete": return complete();
            case "status": return status();
            case "live": return live(Integer.parseInt(words[1]));
            case "index": return index(words[1], Integer.parseInt(words[2]));
            case "delete": {
                CollectionAdminRequest.deleteCollection(words[1]).process(client);
                return "";
            }
            default: throw new IllegalArgumentException(words[0]);
        }
    }

    public static void main(String[] words) throws Exception {
        // Threads of the client would keep the program alive.
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            error.printStackTrace();
            System.exit(1);
        });
        SolrWork work = new SolrWork(words[0], words[1]);
        BufferedReader orders = new BufferedReader(new InputStreamReader(System.in));
        for (String order = orders.readLine(); order != null; order = orders.readLine()) {
            System.out.println("done " + work.answer(order.split(" ")));
        }
        System.exit(0);
    }
}
