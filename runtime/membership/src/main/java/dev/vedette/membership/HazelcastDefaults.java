package dev.vedette.membership;

import com.hazelcast.config.Config;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The values of the Hazelcast properties that a {@code cluster.xml} does not set. */
final class HazelcastDefaults {

    private static final String HEARTBEAT_TIMEOUT = "hazelcast.max.no.heartbeat.seconds";
    private static final int CALL_SECONDS_MIN = 10;
    private static final int CALL_SECONDS_MAX = 60;

    /** The property for the number of ports to probe on a host that is listed without a port. */
    private static final String PORTS_TO_TRY = "hazelcast.tcp.join.port.try.count";

    private static final int PORTS_TO_TRY_MAX = 20;

    /**
     * Overrides for Hazelcast's defaults, which assume large heaps and long timeouts. Do not add settings that members
     * compare on joining, such as the partition count: existing clusters use Hazelcast's defaults for those.
     */
    private static final Map<String, String> DEFAULTS = Map.ofEntries(
            Map.entry("hazelcast.logging.type", "jdk"),
            Map.entry("hazelcast.phone.home.enabled", "false"),
            Map.entry("hazelcast.shutdownhook.enabled", "false"),
            Map.entry("hazelcast.socket.bind.any", "false"),
            Map.entry("hazelcast.wait.seconds.before.join", "0"),
            Map.entry("hazelcast.max.wait.seconds.before.join", "0"),
            // A connection attempt during a partition must not outlast it. The kernel's SYN backoff grows to a minute.
            Map.entry("hazelcast.socket.connect.timeout.seconds", "2"),
            // Detect dead members quickly. Vedette's safety does not depend on this detection.
            Map.entry(HEARTBEAT_TIMEOUT, "10"),
            Map.entry("hazelcast.merge.first.run.delay.seconds", "5"),
            Map.entry("hazelcast.merge.next.run.delay.seconds", "1"),
            // Vert.x would keep a stale list of an address's subscribers until their next change.
            Map.entry("hazelcast.partition.migration.stale.read.disabled", "true"),
            // Nothing reads what these periodic tasks collect.
            Map.entry("hazelcast.metrics.enabled", "false"),
            Map.entry("hazelcast.health.monitoring.level", "OFF"),
            Map.entry("hazelcast.slow.operation.detector.enabled", "false"),
            Map.entry("hazelcast.operation.thread.count", "2"),
            Map.entry("hazelcast.operation.generic.thread.count", "2"),
            Map.entry("hazelcast.io.thread.count", "1"),
            Map.entry("hazelcast.event.thread.count", "1"));

    private HazelcastDefaults() {}

    static void apply(Config config) {
        DEFAULTS.forEach((name, value) -> setIfAbsent(config, name, value));
        setIfAbsent(
                config,
                PORTS_TO_TRY,
                Math.min(PORTS_TO_TRY_MAX, config.getNetworkConfig().getPortCount()));

        setIfAbsent(config, "hazelcast.heartbeat.interval.seconds", heartbeatSeconds(config) < 10 ? 1 : 2);
        config.getCRDTReplicationConfig().setReplicationPeriodMillis(Integer.MAX_VALUE); // no such data exists
        // A lost operation blocks the event bus until it times out. One to a dead member should last until its removal.
        int seconds = Math.clamp(heartbeatSeconds(config), CALL_SECONDS_MIN, CALL_SECONDS_MAX);
        setTimeout(config, "hazelcast.operation.call.timeout.millis", TimeUnit.SECONDS.toMillis(seconds));
        setTimeout(config, "hazelcast.partition.migration.timeout", seconds);
        setTimeout(config, "hazelcast.mastership.claim.timeout.seconds", 2L * seconds);
    }

    private static long heartbeatSeconds(Config config) {
        String given = config.getProperty(HEARTBEAT_TIMEOUT);
        try {
            return Long.parseLong(given);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "the property " + HEARTBEAT_TIMEOUT + " must be an integer, but is '" + given + "'", e);
        }
    }

    /** Keeps a timeout that is set as a system property, which the configuration would override. */
    private static void setTimeout(Config config, String name, long value) {
        setIfAbsent(config, name, System.getProperty(name, Long.toString(value)));
    }

    private static void setIfAbsent(Config config, String name, Object value) {
        if (config.getProperty(name) == null) {
            config.setProperty(name, value.toString());
        }
    }
}
