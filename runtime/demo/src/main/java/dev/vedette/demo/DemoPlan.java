package dev.vedette.demo;

import dev.vedette.net.LocalPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The ports and files of a local deployment: one master, its replicas, sentinels and the web console.
 *
 * @param directory an absolute path; each node gets a subdirectory
 * @param masterPort port of the initial master; the replicas use the following ports
 * @param replicas number of replicas, at least 0
 * @param sentinelPort port of the first sentinel; the others use the following ports
 * @param sentinels number of sentinels, at least 0
 * @param consolePort port of the web console; 0 for none
 * @param downAfterMillis the sentinels' down-after-milliseconds, at least 1
 */
public record DemoPlan(
        Path directory,
        int masterPort,
        int replicas,
        int sentinelPort,
        int sentinels,
        int consolePort,
        int downAfterMillis) {

    /** The master's name in the sentinels' configuration. */
    public static final String MASTER_NAME = "mymaster";

    public static final int DEFAULT_MASTER_PORT = 6379;
    public static final int DEFAULT_REPLICAS = 2;
    public static final int DEFAULT_SENTINEL_PORT = 26379;
    public static final int DEFAULT_SENTINELS = 3;
    public static final int DEFAULT_CONSOLE_PORT = 8080;
    public static final int DEFAULT_DOWN_AFTER_MILLIS = 1500;

    private static final int PORT_MAX = 65535;
    private static final int FREE_PORT_MIN = 20_000;
    private static final int FREE_PORT_MAX = DEFAULT_SENTINEL_PORT; // Also below the ephemeral port range.
    private static final int FREE_PORT_TRIES = 200;

    /** Validates the numbers, and throws an {@link IllegalArgumentException} that names the one out of range. */
    public DemoPlan {
        check("The number of replicas", replicas, 0, 1000);
        check("The number of sentinels", sentinels, 0, 1000);
        check("The down-after time in milliseconds", downAfterMillis, 1, Integer.MAX_VALUE);
        check("The master's port", masterPort, 1, PORT_MAX - replicas);
        check("The first sentinel's port", sentinelPort, 1, PORT_MAX - sentinels);
        check("The console's port", consolePort, 0, PORT_MAX);
    }

    private static void check(String what, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(what + " must be " + min + " to " + max + ", but is " + value + ".");
        }
    }

    /**
     * Returns the default plan of {@code vedette demo}: two replicas, three sentinels and the console on the standard
     * ports.
     */
    public static DemoPlan in(Path directory) {
        return new DemoPlan(
                directory,
                DEFAULT_MASTER_PORT,
                DEFAULT_REPLICAS,
                DEFAULT_SENTINEL_PORT,
                DEFAULT_SENTINELS,
                DEFAULT_CONSOLE_PORT,
                DEFAULT_DOWN_AFTER_MILLIS);
    }

    /**
     * Returns a plan without a console on ports that are currently free, for tests.
     *
     * @throws IOException if no range of free ports is found
     */
    public static DemoPlan onFreePorts(Path directory, int replicas, int sentinels) throws IOException {
        int servers = replicas + 1;
        for (int attempt = 0; attempt < FREE_PORT_TRIES; attempt++) {
            int first = ThreadLocalRandom.current().nextInt(FREE_PORT_MIN, FREE_PORT_MAX - servers - sentinels);
            if (IntStream.range(first, first + servers + sentinels).noneMatch(DemoPlan::isTaken)) {
                return new DemoPlan(
                        directory, first, replicas, first + servers, sentinels, 0, DEFAULT_DOWN_AFTER_MILLIS);
            }
        }
        throw new IOException("Cannot find " + (servers + sentinels) + " consecutive free ports");
    }

    /** The type of a node. */
    public enum Kind {
        SERVER,
        SENTINEL,
        CONSOLE
    }

    /**
     * One node of the plan.
     *
     * @param name the display name, such as "server 6379"
     * @param directory the directory for its configuration, data and log
     */
    public record Node(Kind kind, String name, int port, Path directory) {

        /** Returns the configuration file. The console has none. */
        public Path config() {
            return directory.resolve(kind == Kind.SENTINEL ? "sentinel.conf" : "redis.conf");
        }

        /** Returns the PID file. The console writes none. */
        public Path pidFile() {
            return directory.resolve("pid");
        }

        /** Returns the log file. */
        public Path log() {
            return directory.resolve("log");
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** Returns the number of sentinels that must agree that the master is down. */
    public int quorum() {
        return sentinels / 2 + 1;
    }

    /** Returns the initial master, followed by its initial replicas. */
    public List<Node> servers() {
        return IntStream.rangeClosed(masterPort, masterPort + replicas)
                .mapToObj(port -> node(Kind.SERVER, "server", port))
                .toList();
    }

    public List<Node> sentinelNodes() {
        return IntStream.range(sentinelPort, sentinelPort + sentinels)
                .mapToObj(port -> node(Kind.SENTINEL, "sentinel", port))
                .toList();
    }

    /** Returns a list with the console, or an empty list if there is none. */
    public List<Node> consoles() {
        return consolePort == 0 ? List.of() : List.of(node(Kind.CONSOLE, "console", consolePort));
    }

    private Node node(Kind kind, String word, int port) {
        return new Node(kind, word + " " + port, port, directory.resolve(word + "-" + port));
    }

    /** Returns the servers, then the sentinels, then the console. */
    public List<Node> nodes() {
        List<Node> nodes = new ArrayList<>();
        Stream.of(servers(), sentinelNodes(), consoles()).forEach(nodes::addAll);
        return nodes;
    }

    /** Returns the Hazelcast configuration file that all nodes share. */
    public Path clusterConfig() {
        return directory.resolve("cluster.xml");
    }

    /** Returns true if the port is in use on this host. */
    static boolean isTaken(int port) {
        return !LocalPorts.isFree("127.0.0.1", port) || !LocalPorts.isFree("0.0.0.0", port);
    }
}
