package dev.vedette.store.control;

import dev.vedette.file.ConfigurationFile;
import dev.vedette.store.config.FatalConfigException;
import dev.vedette.store.config.ServerConfig;
import dev.vedette.store.snapshot.SnapshotEnvironment;
import dev.vedette.topology.ClusterMap;
import dev.vedette.topology.Founding;
import dev.vedette.topology.MapJson;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The crash-safe file with the node's id and newest map. Writes run one at a time on a worker, and are coalesced. */
final class StateFile {

    static final int FORMAT = 1;
    private static final Pattern REDIS_NODE_LINE = Pattern.compile("\\s*\\p{XDigit}{40} \\S*:\\d+");
    private static final long RETRY_MILLIS = 1000;

    /**
     * The file's contents, as one line of JSON.
     *
     * @param founding the founding that this node has accepted, if any
     * @param fence the lowest generation whose maps the node accepts
     */
    record Contents(
            int format,
            String nodeId,
            @Nullable ClusterMap map,
            @Nullable Founding founding,
            long fence) {}

    private final ServerConfig config;
    private final SnapshotEnvironment environment;
    private final Supplier<Contents> current;
    private List<Consumer<@Nullable String>> waiting = new ArrayList<>();
    private boolean writing;
    private long failedMillis = -1;

    StateFile(ServerConfig config, SnapshotEnvironment environment, Supplier<Contents> current) {
        this.config = config;
        this.environment = environment;
        this.current = current;
    }

    /** Returns the file's path. Outside cluster mode it has the port in its name, because servers may share a directory. */
    static Path path(ServerConfig config) {
        if (config.getBool("cluster-enabled")) {
            return config.getPath("cluster-config-file");
        }
        int port = config.getInt("port");
        return config.resolve("quorum-" + (port != 0 ? port : config.getInt("tls-port")) + ".json");
    }

    /** Reads the file at start-up. Returns null if there is none. */
    static @Nullable Contents read(ServerConfig config) throws FatalConfigException {
        Path path = path(config);
        if (!Files.exists(path)) {
            return null;
        }
        String reason;
        try {
            byte[] bytes = new ConfigurationFile(path).read();
            if (bytes.length == 0 && config.getBool("cluster-enabled")) {
                return null; // as in Redis, an empty cluster-config-file means a new node
            }
            String text = new String(bytes, StandardCharsets.UTF_8);
            if (REDIS_NODE_LINE.matcher(text).lookingAt()) {
                throw FatalConfigException.logged(
                        path + " was written by Redis or Valkey, whose clusters this server cannot"
                                + " join. Set cluster-config-file to a new file, create a cluster and import the keys. Exiting.");
            }
            Contents contents = MapJson.read(text, Contents.class);
            ClusterMap map = contents.map();
            if (contents.format() != FORMAT) {
                reason = "unknown format " + contents.format();
            } else if (map != null && map.sharded() != config.getBool("cluster-enabled")) {
                reason = "it was written with another value of cluster-enabled";
            } else {
                return contents;
            }
        } catch (IOException e) {
            reason = ConfigurationFile.reason(e);
        } catch (IllegalArgumentException e) {
            reason = e.getMessage();
        }
        throw FatalConfigException.logged("Can't load the node's state from " + path + ": " + reason
                + ". Restore the file, or delete it to let this server join as a new node. Exiting.");
    }

    /** Writes the current state. {@code done} receives null once it is fsynced, or else the error. */
    void save(Consumer<@Nullable String> done) {
        waiting.add(done);
        if (!writing) {
            write();
        }
    }

    void save() {
        save(error -> {});
    }

    /** Repeats a failed write, at most once per second. */
    void retry() {
        if (failedMillis >= 0 && !writing && Math.abs(now() - failedMillis) >= RETRY_MILLIS) {
            write();
        }
    }

    private long now() {
        return environment.wallMillis().getAsLong();
    }

    private void write() {
        List<Consumer<@Nullable String>> covered = waiting;
        waiting = new ArrayList<>();
        writing = true;
        Path path = path(config);
        Contents contents = current.get();
        environment.workers().execute(() -> {
            String error = write(path, contents);
            environment.loop().execute(() -> written(covered, error));
        });
    }

    private static @Nullable String write(Path path, Contents contents) {
        try {
            new ConfigurationFile(path).write((MapJson.write(contents) + "\n").getBytes(StandardCharsets.UTF_8));
            return null;
        } catch (IOException e) {
            return "Can't write the node's state to " + path + ": " + ConfigurationFile.reason(e);
        }
    }

    private void written(List<Consumer<@Nullable String>> covered, @Nullable String error) {
        if (error != null && failedMillis < 0) {
            environment.log().log(Level.WARNING, error + ". Retrying every second.");
        }
        failedMillis = error == null ? -1 : now();
        covered.forEach(done -> done.accept(error));
        writing = false;
        if (!waiting.isEmpty()) {
            write();
        }
    }
}
