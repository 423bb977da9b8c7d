package dev.vedette.store.replication.role;

import dev.vedette.store.config.OutputLimit;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.syntax.SpelledPath;
import dev.vedette.wire.bus.ReplicationConfig;
import dev.vedette.wire.tls.Encryption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Extracts the replication verticle's settings from a server's configuration. */
public final class ReplicationSettings {

    /** When any of these directives changes, the replication verticle receives all of them again. */
    public static final List<String> DIRECTIVES = List.of(
            "replica-announce-ip",
            "replica-announce-port",
            "bind-source-addr",
            "masteruser",
            "masterauth",
            "repl-backlog-size",
            "repl-backlog-max-size",
            "repl-backlog-ttl",
            "repl-timeout",
            "repl-ping-replica-period",
            "repl-diskless-sync",
            "repl-diskless-sync-delay",
            "repl-diskless-sync-max-replicas",
            "repl-diskless-load",
            "replica-refuse-empty-master",
            "repl-disable-tcp-nodelay",
            "client-output-buffer-limit",
            "dir",
            "port",
            "tls-port",
            "tls-replication");

    /**
     * Unless it is set, repl-diskless-sync-delay applies only for this long after the start. Replicas then connect together,
     * and sentinels need the time to notice a master that has lost its data before its replicas copy it.
     */
    public static final long STARTING_MILLIS = 5000;

    private static final String SYNC_DELAY = "repl-diskless-sync-delay";

    private static final long DEFAULT_SIZE = 1024 * 1024;
    private static final long DEFAULT_MAX = 64 * 1024 * 1024;
    /** The backlog may grow to at most an eighth of the heap. */
    private static final int HEAP_SHARE = 8;

    private ReplicationSettings() {}

    /** Returns the port that this server announces to its master, to sentinels and to the console. */
    public static int announcedPort(ServerConfig config) {
        int announced = config.getInt("replica-announce-port");
        int encrypted = config.getInt("tls-port");
        if (announced != 0) {
            return announced;
        }
        return config.getBool("tls-replication") && encrypted != 0 ? encrypted : config.getInt("port");
    }

    /** Returns the settings of a server that is starting. */
    public static ReplicationConfig of(ServerConfig config, @Nullable Encryption encryption) {
        return of(config, encryption, true);
    }

    /**
     * Returns the current settings.
     *
     * @param encryption TLS for the connection to the master, or null
     * @param starting true during the first {@link #STARTING_MILLIS}
     */
    public static ReplicationConfig of(ServerConfig config, @Nullable Encryption encryption, boolean starting) {
        OutputLimit limit = config.outputLimits().replica();
        return new ReplicationConfig(
                announcedPort(config),
                config.getStringOrNull("replica-announce-ip"),
                config.getStringOrNull("bind-source-addr"),
                config.getStringOrNull("masteruser"),
                config.getStringOrNull("masterauth"),
                config.getLong("repl-backlog-size"),
                backlogMaxBytes(
                        config.getLong("repl-backlog-size"),
                        config.getLong("repl-backlog-max-size"),
                        Runtime.getRuntime().maxMemory()),
                config.getLong("repl-backlog-ttl"),
                config.getInt("repl-timeout"),
                config.getInt("repl-ping-replica-period"),
                config.getBool("repl-diskless-sync"),
                delaysSync(config, starting) ? config.getInt(SYNC_DELAY) : 0,
                config.getInt("repl-diskless-sync-max-replicas"),
                config.getString("repl-diskless-load"),
                config.getString("replica-refuse-empty-master").equals("yes"),
                config.getBool("repl-disable-tcp-nodelay"),
                limit.hardBytes(),
                limit.softBytes(),
                limit.softSeconds(),
                directory(config),
                config.getInt("databases"),
                encryption);
    }

    /**
     * Cluster mode keeps the delay: a master that has lost its last slot becomes a replica, and {@code redis-cli --cluster del-node}
     * fails if it is loading already.
     */
    private static boolean delaysSync(ServerConfig config, boolean starting) {
        return starting || config.isGiven(SYNC_DELAY) || config.getBool("cluster-enabled");
    }

    private static String directory(ServerConfig config) {
        try {
            return SpelledPath.of(config.directory());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns how large the backlog may grow for lagging or disconnected replicas.
     *
     * @param size repl-backlog-size; a non-default value is also the limit, unless {@code max} is set
     * @param max repl-backlog-max-size, or 0 if it is not set
     * @param heapBytes the maximum Java heap size
     */
    static long backlogMaxBytes(long size, long max, long heapBytes) {
        long wanted = max != 0 ? max : size == DEFAULT_SIZE ? DEFAULT_MAX : size;
        return Math.max(size, Math.min(wanted, heapBytes / HEAP_SHARE));
    }
}
