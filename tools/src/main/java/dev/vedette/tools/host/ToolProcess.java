package dev.vedette.tools.host;

import io.vertx.core.VertxOptions;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The process that runs a tool. */
public interface ToolProcess {

    /** Returns the launcher's implementation. */
    static ToolProcess get() {
        final class Loaded {
            static final ToolProcess INSTANCE = ServiceLoader.load(
                            ToolProcess.class, ToolProcess.class.getClassLoader())
                    .findFirst()
                    .orElseThrow();
        }
        return Loaded.INSTANCE;
    }

    /** Installs and returns the process's log, which also receives the libraries' lines. The level is a {@code loglevel}. */
    System.Logger installLog(String name, String level);

    /** Returns the options for a Vert.x instance with one event loop. */
    VertxOptions vertxOptions();

    /** Passes the names INT, TERM and HUP to the handler on those signals, instead of exiting. */
    void onStopSignal(Consumer<String> handler);

    /** Locks a data directory against servers. Returns null if a server holds it. */
    @Nullable
    Closeable lockDirectory(Path directory);

    /** The files for joining a Hazelcast cluster. */
    record MemberFiles(
            Path config,
            @Nullable Path secret,
            @Nullable Path certificate,
            @Nullable Path key,
            @Nullable Path authorities) {}

    /** This process as a member of a Hazelcast cluster. Closing leaves the cluster. */
    interface Members extends AutoCloseable {
        /** A member's host, and the {@code host:port} that it announces for clients. Either part of that may be missing. */
        record Entry(String host, String announced) {}

        List<Entry> list();

        @Override
        void close();
    }

    /** Joins a Hazelcast cluster. The exception's message is meant for the user. */
    Members join(MemberFiles files, System.Logger log) throws IOException;
}
