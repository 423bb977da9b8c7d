package dev.vedette.vertx;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The options of a {@linkplain VedetteVerticles#server server verticle}. Setters return this object. */
public final class ServerOptions {

    /** The default port, as in Redis. */
    public static final int DEFAULT_PORT = 6379;

    private static final int PORT_MAX = 65_535;

    private int port = DEFAULT_PORT;
    private Path directory = Path.of("");
    private final List<String> config = new ArrayList<>();

    /** Creates options for a server on 127.0.0.1 with Redis's defaults, which include saving snapshots. */
    public ServerOptions() {}

    /** Returns the TCP port. */
    public int getPort() {
        return port;
    }

    /** Sets the TCP port, from 1 to 65535. */
    public ServerOptions setPort(int port) {
        if (port < 1 || port > PORT_MAX) {
            throw new IllegalArgumentException("port must be 1 to " + PORT_MAX + ", but is " + port);
        }
        this.port = port;
        return this;
    }

    /** Returns the directory for the data files. */
    public Path getDirectory() {
        return directory;
    }

    /** Sets the directory for the data files, which must exist. The default is the working directory. */
    public ServerOptions setDirectory(Path directory) {
        this.directory = directory;
        return this;
    }

    /** Returns the lines of redis.conf. */
    public List<String> getConfig() {
        return List.copyOf(config);
    }

    /** Adds lines of redis.conf, such as {@code "replicaof 10.0.0.1 6379"}. They override the other options. */
    public ServerOptions addConfig(String... lines) {
        config.addAll(List.of(lines));
        return this;
    }
}
