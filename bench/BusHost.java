import dev.vedette.launcher.membership.ClusterFile;
import dev.vedette.launcher.membership.ClusterMember;
import dev.vedette.launcher.membership.Membership;
import dev.vedette.launcher.log.NodeLog;
import dev.vedette.launcher.log.ProcessLog;
import dev.vedette.launcher.node.NodeVertx;
import io.vertx.core.eventbus.EventBus;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * The process that suite/hosts.py runs on each host. It joins the Hazelcast cluster like a server and publishes its
 * name on the event bus twice a second. Whenever the number of hosts that it receives from changes, it prints {@code
 * heard MILLIS COUNT}.
 *
 * <pre>BusHost cluster.xml NAME</pre>
 */
final class BusHost {

    private static final String ADDRESS = "bench.hosts";
    private static final long PERIOD_MILLIS = 500;

    /** A host is no longer counted after this long without a message. */
    private static final long SILENT_MILLIS = 2500;

    private final Map<String, Long> heard = new HashMap<>();
    private long written = -1;

    private BusHost() {}

    public static void main(String[] arguments) throws Exception {
        NodeLog log = new NodeLog("host");
        ProcessLog.install(log);
        ClusterFile file = ClusterFile.read(Path.of(arguments[0]));
        Membership.begin(file, NodeVertx.options(1), "", log, member -> new BusHost().begin(member, arguments[1]));
        Thread.currentThread().join();
    }

    private void begin(ClusterMember member, String name) {
        EventBus bus = member.vertx().eventBus();
        bus.<String>consumer(ADDRESS, message -> heard.put(message.body(), System.currentTimeMillis()));
        member.vertx().setPeriodic(0, PERIOD_MILLIS, tick -> {
            bus.publish(ADDRESS, name);
            write(System.currentTimeMillis());
        });
    }

    private void write(long nowMillis) {
        heard.values().removeIf(lastMillis -> nowMillis - lastMillis > SILENT_MILLIS);
        if (heard.size() != written) {
            written = heard.size();
            System.out.println("heard " + nowMillis + " " + written);
        }
    }
}
