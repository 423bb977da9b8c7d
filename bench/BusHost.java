import dev.vedette.membership.HazelcastFile;
import dev.vedette.membership.HazelcastMember;
import dev.vedette.membership.Membership;
import dev.vedette.process.log.ServerLog;
import dev.vedette.process.log.ProcessLog;
import dev.vedette.process.ProcessVertx;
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
        ServerLog log = new ServerLog("host");
        ProcessLog.install(log);
        HazelcastFile file = HazelcastFile.read(Path.of(arguments[0]));
        Membership.begin(file, ProcessVertx.options(1), "", log, member -> new BusHost().begin(member, arguments[1]));
        Thread.currentThread().join();
    }

    private void begin(HazelcastMember member, String name) {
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
