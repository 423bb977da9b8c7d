package dev.vedette.testkit;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A shorthand for a {@link Deployment} of single servers. */
public final class Servers implements AutoCloseable {

    private final Deployment deployment;

    /** Each server will be a process, with a subdirectory of {@code directory}. */
    public Servers(Path directory) {
        this(directory, null);
    }

    /** Vedette's servers will be started by {@code runner}. */
    public Servers(Path directory, @Nullable Runner runner) {
        deployment = new Deployment(directory).withRunner(runner);
    }

    /** Starts a server with these additional directives, and waits until it serves. */
    public Node start(Maker maker, String... config) throws IOException {
        return deployment.withMaker(maker).startServer(config);
    }

    /** Starts a particular version of Redis or Valkey. */
    public Node start(Peer peer, String... config) throws IOException {
        return deployment.withPeer(peer).startServer(config);
    }

    @Override
    public void close() throws IOException {
        deployment.close();
    }
}
