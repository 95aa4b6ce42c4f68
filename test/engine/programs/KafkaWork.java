import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ElectionNotNeededException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Uses a Kafka cluster. Reads one order a line and answers each with a line "done RESULT". Ends with the first error. */
public final class KafkaWork {
    private static final long DEADLINE_MS = 120_000;

    private final Admin admin;
    private final Map<String, Object> settings;

    private KafkaWork(String servers) {
        settings = Map.of("bootstrap.servers", servers, "request.timeout.ms", "20000", "default.api.timeout.ms", "120000");
        admin = Admin.create(settings);
    }

    /** create PREFIX TOPICS PARTITIONS: each partition has three replicas. Returns the number of all partitions. */
    private String create(String prefix, int topics, int partitions) throws Exception {
        List<NewTopic> wanted = new ArrayList<>();
        for (int topic = 0; topic < topics; topic++) wanted.add(new NewTopic(prefix + topic, partitions, (short) 3));
        admin.createTopics(wanted).all().get();
        return complete(wanted.stream().map(NewTopic::name).toList());
    }

    /** complete: waits until all partitions have a leader and all replicas. Returns their number. */
    private String complete(List<String> expected) throws Exception {
        long untilMs = System.currentTimeMillis() + DEADLINE_MS;
        for (;;) {
            Set<String> names = admin.listTopics().names().get();
            int partitions = names.containsAll(expected) ? completePartitions(names) : -1;
            if (partitions >= 0) return String.valueOf(partitions);
            if (System.currentTimeMillis() > untilMs) throw new IllegalStateException("some partitions lack replicas");
            Thread.sleep(200);
        }
    }

    /** Returns -1 if a partition lacks a leader or a replica. */
    private int completePartitions(Set<String> names) throws Exception {
        int partitions = 0;
        for (var topic : admin.describeTopics(names).topicNameValues().values()) {
            try {
                for (var partition : topic.get().partitions()) {
                    boolean hasLeader = partition.leader() != null && !partition.leader().isEmpty();
                    if (!hasLeader || partition.isr().size() < partition.replicas().size()) return -1;
                    partitions++;
                }
            } catch (ExecutionException error) {
                // The brokers do not learn of a topic at the same time.
                if (error.getCause() instanceof UnknownTopicOrPartitionException) return -1;
                throw error;
            }
        }
        return partitions;
    }

    /** without BROKER: waits until the cluster has noticed the end of this broker. Returns the controller. */
    private String without(int broker) throws Exception {
        long untilMs = System.currentTimeMillis() + DEADLINE_MS;
        for (;;) {
            var cluster = admin.describeCluster();
            boolean isGone = cluster.nodes().get().stream().noneMatch(node -> node.id() == broker);
            int controller = cluster.controller().get().id();
            if (isGone && controller != broker) return String.valueOf(controller);
            if (System.currentTimeMillis() > untilMs) throw new IllegalStateException("broker " + broker + " is still in the cluster");
            Thread.sleep(200);
        }
    }

    /** produce TOPIC MESSAGES: acknowledged by all replicas. */
    private String produce(String topic, int messages) throws Exception {
        Map<String, Object> producerSettings = new HashMap<>(settings);
        producerSettings.remove("default.api.timeout.ms");
        producerSettings.put("acks", "all");
        try (var producer = new KafkaProducer<>(producerSettings, new StringSerializer(), new StringSerializer())) {
            List<Future<?>> sent = new ArrayList<>();
            for (int message = 0; message < messages; message++) sent.add(producer.send(new ProducerRecord<>(topic, "message " + message)));
            for (Future<?> each : sent) each.get();
        }
        return String.valueOf(messages);
    }

    /** consume TOPIC MESSAGES: by a new consumer group, from the beginning. */
    private String consume(String topic, int messages) {
        Map<String, Object> consumerSettings = new HashMap<>(settings);
        consumerSettings.put("group.id", "readers-" + System.nanoTime());
        consumerSettings.put("auto.offset.reset", "earliest");
        int count = 0;
        try (var consumer = new KafkaConsumer<>(consumerSettings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            long untilMs = System.currentTimeMillis() + DEADLINE_MS;
            while (count < messages && System.currentTimeMillis() < untilMs) count += consumer.poll(Duration.ofMillis(200)).count();
            consumer.commitSync();
        }
        return String.valueOf(count);
    }

    /** extend TOPIC PARTITIONS */
    private String extend(String topic, int partitions) throws Exception {
        admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(partitions))).all().get();
        return complete(List.of());
    }

    /** configure KEY VALUE: for each topic, one after the other. Returns the value that a broker then reports for the last one. */
    private String configure(String key, String value) throws Exception {
        String reported = "";
        for (String topic : admin.listTopics().names().get()) {
            ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            var change = new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all().get();
            reported = admin.describeConfigs(List.of(resource)).all().get().get(resource).get(key).value();
        }
        return reported;
    }

    /** balance: makes the first replica of each partition its leader again. */
    private String balance() throws Exception {
        long untilMs = System.currentTimeMillis() + DEADLINE_MS;
        for (;;) {
            Map<?, Optional<Throwable>> results;
            // An older client would keep asking the previous controller.
            try (Admin fresh = Admin.create(settings)) {
                results = fresh.electLeaders(ElectionType.PREFERRED, null).partitions().get();
            }
            Optional<Throwable> error = results.values().stream().flatMap(Optional::stream)
                .filter(each -> !(each instanceof ElectionNotNeededException)).findAny();
            if (error.isEmpty()) return complete(List.of());
            if (!(error.get() instanceof RetriableException) || System.currentTimeMillis() > untilMs) throw new IllegalStateException(error.get());
            Thread.sleep(200);
        }
    }

    private String answer(String[] words) throws Exception {
        switch (words[0]) {
            case "create": return create(words[1], Integer.parseInt(words[2]), Integer.parseInt(words[3]));
            case "complete": return complete(List.of());
            case "without": return without(Integer.parseInt(words[1]));
            case "produce": return produce(words[1], Integer.parseInt(words[2]));
            case "consume": return consume(words[1], Integer.parseInt(words[2]));
            case "extend": return extend(words[1], Integer.parseInt(words[2]));
            case "configure": return configure(words[1], words[2]);
            case "balance": return balance();
            case "controller": return String.valueOf(admin.describeCluster().controller().get().id());
            case "delete": {
                admin.deleteTopics(List.of(words[1])).all().get();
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
        KafkaWork work = new KafkaWork(words[0]);
        BufferedReader orders = new BufferedReader(new InputStreamReader(System.in));
        for (String order = orders.readLine(); order != null; order = orders.readLine()) {
            System.out.println("done " + work.answer(order.split(" ")));
        }
        System.exit(0);
    }
}
