package dev.vedette.vertx.impl;

import dev.vedette.client.Login;
import dev.vedette.syntax.ByteText;
import dev.vedette.syntax.Words;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The options of a deployment, and the configuration files that follow from them.
 *
 * @param replicas per shard in cluster mode
 * @param shards 0 unless the servers run in cluster mode
 * @param port the initial master's port, or 0 for a free one
 * @param password empty for none
 * @param directory empty for a temporary one
 * @param serverConfig the user's lines of redis.conf
 * @param sentinelConfig the user's lines of sentinel.conf
 */
record Plan(
        int replicas,
        int sentinels,
        int shards,
        boolean writeQuorum,
        int port,
        String password,
        String masterName,
        long downAfterMillis,
        long timeoutMillis,
        String directory,
        String serverConfig,
        String sentinelConfig) {

    static final String HOST = "127.0.0.1";

    /** I/O threads would keep serving while a node is paused. */
    private static final Set<String> RESERVED = Set.of("port", "dir", "replicaof", "slaveof", "io-threads");

    private static final long FAILOVER_TIMEOUT_MILLIS_MIN = 3000;

    /** Parses {@code name=value} arguments. */
    static Plan parse(List<String> arguments) {
        Map<String, String> values = new HashMap<>();
        for (String argument : arguments) {
            String[] pair = argument.split("=", 2);
            values.put(pair[0], pair[1]);
        }
        return new Plan(
                Integer.parseInt(value(values, "replicas")),
                Integer.parseInt(value(values, "sentinels")),
                Integer.parseInt(value(values, "shards")),
                Boolean.parseBoolean(value(values, "write-quorum")),
                Integer.parseInt(value(values, "port")),
                value(values, "password"),
                value(values, "master-name"),
                Long.parseLong(value(values, "down-after")),
                Long.parseLong(value(values, "timeout")),
                value(values, "directory"),
                checked(value(values, "server-config")),
                checked(value(values, "sentinel-config")));
    }

    private static String value(Map<String, String> values, String name) {
        return Objects.requireNonNull(values.get(name), name);
    }

    private static String checked(String config) {
        for (String line : config.split("\n", -1)) {
            List<String> words = Words.split(line);
            if (words != null
                    && !words.isEmpty()
                    && RESERVED.contains(words.getFirst().toLowerCase(Locale.ROOT))) {
                throw new IllegalArgumentException("Remove the configuration line '" + line
                        + "': the deployment sets port, dir, replicaof and io-threads from its options");
            }
        }
        return config;
    }

    /** Returns the sentinels' last {@code requirepass}. */
    Login sentinelLogin() {
        Login login = Login.NONE;
        for (String line : ByteText.encode(sentinelConfig).split("\n", -1)) {
            List<String> words = Words.split(line);
            if (words != null && words.size() == 2 && words.getFirst().equalsIgnoreCase("requirepass")) {
                login = new Login(null, words.getLast(), true);
            }
        }
        return login;
    }

    boolean isCluster() {
        return shards > 0;
    }

    int servers() {
        return Math.max(1, shards) * (replicas + 1);
    }

    int quorum() {
        return sentinels / 2 + 1;
    }

    Deadline deadline() {
        return new Deadline(timeoutMillis);
    }

    /** Returns a server's redis.conf. Its directory is the base for relative paths. */
    String serverText(DeployedNode server, DeployedNode master) {
        StringBuilder text = new StringBuilder();
        line(text, "bind", HOST);
        line(text, "port", server.port());
        line(text, "save", quoted(""));
        line(text, "io-threads", 1);
        line(text, "repl-diskless-sync-delay", 0);
        line(text, "repl-diskless-load swapdb"); // A full sync leaves no dump for a restart to load.
        if (!password.isEmpty()) {
            line(text, "requirepass", quoted(password));
            line(text, "masterauth", quoted(password));
        }
        if (writeQuorum) {
            line(text, "write-quorum majority");
        }
        if (isCluster()) {
            line(text, "cluster-enabled yes");
            line(text, "cluster-port", server.clusterPort());
            line(text, "cluster-node-timeout", downAfterMillis);
        } else if (!server.equals(master)) {
            line(text, "replicaof", HOST, master.port());
        }
        return text + serverConfig + "\n";
    }

    /** Returns a sentinel's sentinel.conf. It lists all other nodes, which saves the seconds that discovery takes. */
    String sentinelText(DeployedNode sentinel, List<DeployedNode> servers, List<DeployedNode> all) {
        StringBuilder text = new StringBuilder();
        line(text, "bind", HOST);
        line(text, "port", sentinel.port());
        line(text, "sentinel myid", sentinel.sentinelId());
        line(text, "sentinel monitor", masterName, HOST, servers.getFirst().port(), quorum());
        line(text, "sentinel down-after-milliseconds", masterName, downAfterMillis);
        line(text, "sentinel failover-timeout", masterName, Math.max(FAILOVER_TIMEOUT_MILLIS_MIN, 2 * downAfterMillis));
        line(text, "sentinel parallel-syncs", masterName, Math.max(1, replicas));
        if (!password.isEmpty()) {
            line(text, "sentinel auth-pass", masterName, quoted(password));
        }
        for (DeployedNode replica : servers.subList(1, servers.size())) {
            line(text, "sentinel known-replica", masterName, HOST, replica.port());
        }
        for (DeployedNode other : all) {
            if (!other.equals(sentinel)) {
                line(text, "sentinel known-sentinel", masterName, HOST, other.port(), other.sentinelId());
            }
        }
        return text + sentinelConfig + "\n";
    }

    private static void line(StringBuilder text, String directive, Object... arguments) {
        text.append(directive);
        for (Object argument : arguments) {
            text.append(' ').append(argument);
        }
        text.append('\n');
    }

    private static String quoted(String value) {
        return '"' + HexFormat.of().withPrefix("\\x").formatHex(value.getBytes(StandardCharsets.UTF_8)) + '"';
    }
}
