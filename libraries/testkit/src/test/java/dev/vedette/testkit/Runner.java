package dev.vedette.testkit;

import java.io.IOException;
import java.util.List;

/** Runs a {@link Node} of Vedette in some other way than as a process. */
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
     * Starts a node without waiting for it. The node appends its output to its files {@code log} and {@code stderr}.
     *
     * @param arguments the arguments of the node's program
     */
    Run start(Node node, List<String> arguments) throws IOException;
}
