package dev.vedette.testkit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs a Vedette server for a {@link Node} in some other way than as a process of bin/vedette-server. */
@FunctionalInterface
public interface Runner {

    /** One run of a node, from its start until it exits. */
    interface Run extends AutoCloseable {

        boolean isAlive();

        /** Sends a signal, such as TERM or KILL. */
        void signal(String name) throws IOException;

        /** Waits for the exit, and returns its status. */
        int awaitExit() throws IOException;

        /** Kills the node if it is still running, and waits until it has gone. */
        @Override
        void close();
    }

    /**
     * Starts a server without waiting for it.
     *
     * @param home the working directory; the server appends its output to the files {@code log} and {@code stderr} there
     * @param arguments the arguments of bin/vedette-server
     */
    Run start(Path home, List<String> arguments) throws IOException;
}
