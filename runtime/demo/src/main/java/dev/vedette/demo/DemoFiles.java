package dev.vedette.demo;

import dev.vedette.demo.DemoPlan.Kind;
import dev.vedette.demo.DemoPlan.Node;
import dev.vedette.file.Directories;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * Writes the configuration files for a plan. Files from an earlier run of the same plan are kept, so the last master
 * stays master. Otherwise the configuration is regenerated.
 */
final class DemoFiles {

    private static final int FIRST_CLUSTER_PORT = 5701;
    private static final int CLUSTER_PORT_STEP = 100;
    private static final int LAST_CLUSTER_PORT = 19_901;
    /** Extra Hazelcast ports for nodes that restart before their old port is free, and for nodes that the user adds. */
    private static final int SPARE_CLUSTER_PORTS = 3;

    private final DemoPlan plan;
    private final ReplicationMode mode;
    private final Path planFile;

    DemoFiles(DemoPlan plan) {
        this(plan, ReplicationMode.PLAIN);
    }

    DemoFiles(DemoPlan plan, ReplicationMode mode) {
        this.plan = plan;
        this.mode = mode;
        this.planFile = plan.directory().resolve("plan");
    }

    /**
     * Prepares the directory for a start.
     *
     * @param fresh whether to delete the nodes' directories first
     * @throws IOException also if quorum or cluster mode is involved and the directory is from another plan, because the
     *     nodes would obey their stored map rather than the new configuration
     */
    void prepare(boolean fresh) throws IOException {
        String description = plan + "\n" + mode.name();
        String earlier = !fresh && Files.exists(planFile) ? Files.readString(planFile) : "";
        boolean keep = earlier.equals(description);
        if (!keep && !earlier.isEmpty() && !(mode.equals(ReplicationMode.PLAIN) && earlier.endsWith("\n"))) {
            throw new IOException(plan.directory() + " holds a demo with other options. Delete its data with --fresh,"
                    + " or choose another directory with --dir.");
        }
        Files.deleteIfExists(planFile);
        for (Node node : plan.nodes()) {
            if (fresh) {
                Directories.delete(node.directory());
            }
            Files.createDirectories(node.directory());
            Files.deleteIfExists(node.log());
            if (node.kind() != Kind.CONSOLE && !(keep && Files.exists(node.config()))) {
                Files.writeString(node.config(), textFor(node));
            }
        }
        Files.writeString(plan.clusterConfig(), clusterText());
        Files.writeString(planFile, description);
    }

    private String textFor(Node node) {
        String common = """
                # Written by vedette demo, and overwritten when the demo's options change.
                port %d
                bind 127.0.0.1
                dir "%s"
                logfile "log"
                pidfile "pid"
                """.formatted(node.port(), node.directory());
        if (node.kind() == Kind.SENTINEL) {
            return common
                    + """
                    sentinel monitor %1$s 127.0.0.1 %2$d %3$d
                    sentinel down-after-milliseconds %1$s %4$d
                    sentinel failover-timeout %1$s 10000
                    sentinel parallel-syncs %1$s 1
                    """.formatted(DemoPlan.MASTER_NAME, plan.masterPort(), plan.quorum(), plan.downAfterMillis());
        }
        // Several JIT warm-ups at once would keep a small machine busy for a minute.
        String server = common + "save 60 1\nrepl-diskless-sync-delay 0\nreplica-refuse-empty-master yes\nwarm-up no\n";
        return server + mode.directives(plan, node);
    }

    /** Returns the bundled cluster.xml with a cluster name and ports specific to this deployment. */
    private String clusterText() throws IOException {
        String template;
        try (InputStream in = DemoFiles.class.getResourceAsStream("/cluster.xml")) {
            if (in == null) {
                throw new IOException("cluster.xml is missing from the launcher's jar");
            }
            template = new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
        CRC32C sum = new CRC32C();
        sum.update(plan.directory().toString().getBytes(StandardCharsets.UTF_8));
        String name = "vedette-" + HexFormat.of().toHexDigits((int) sum.getValue());
        int ports = plan.nodes().size() + SPARE_CLUSTER_PORTS;
        int firstPort = freeClusterPort(2 * ports);
        return template.replaceFirst("<cluster-name>.*?</cluster-name>", "<cluster-name>" + name + "</cluster-name>")
                .replaceFirst(
                        "port-count=\"\\d+\">\\d+</port>", "port-count=\"" + ports + "\">" + firstPort + "</port>")
                .replaceFirst("(vedette\\.bus\\.port\">)\\d+<", "$1" + (firstPort + ports) + "<");
    }

    /** Returns the first of {@code count} consecutive free ports, so that members do not probe another deployment. */
    private int freeClusterPort(int count) {
        int ranges = (LAST_CLUSTER_PORT - FIRST_CLUSTER_PORT) / CLUSTER_PORT_STEP + 1;
        for (int i = 0; i < ranges; i++) {
            // Deployments that start at the same time see the same free ports, so each begins its search elsewhere.
            int first = FIRST_CLUSTER_PORT
                    + CLUSTER_PORT_STEP * Math.floorMod(plan.masterPort() - DemoPlan.DEFAULT_MASTER_PORT + i, ranges);
            boolean leftToOthers = first == FIRST_CLUSTER_PORT && plan.masterPort() != DemoPlan.DEFAULT_MASTER_PORT;
            if (!leftToOthers && IntStream.range(first, first + count).noneMatch(DemoPlan::isTaken)) {
                return first;
            }
        }
        return FIRST_CLUSTER_PORT; // Members take the next free port, and the cluster name separates deployments.
    }
}
