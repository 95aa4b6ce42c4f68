import java.util.Properties;
import org.apache.solr.embedded.JettyConfig;
import org.apache.solr.embedded.JettySolrRunner;

/** A Solr node of a SolrCloud cluster. Arguments: home folder, port, and address of ZooKeeper. */
public final class SolrNode {
    public static void main(String[] words) throws Exception {
        System.setProperty("zkHost", words[2]);
        JettyConfig config = JettyConfig.builder().setContext("/solr").setPort(Integer.parseInt(words[1])).build();
        new JettySolrRunner(words[0], new Properties(), config).start();
        System.out.println("ready");
    }
}
