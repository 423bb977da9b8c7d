package dev.vedette.demo;

import dev.vedette.demo.DemoPlan.Node;
import java.io.IOException;
import java.util.Optional;

/** Runs the nodes of a plan, as separate processes or in this JVM. Not thread-safe. */
interface NodeRunner extends AutoCloseable {

    /** Starts a node without waiting for it to be ready. */
    void start(Node node) throws IOException;

    /** Describes why a started node has exited, or returns empty if it has not. */
    Optional<String> end(Node node);

    /** Briefly describes where a node runs and where its log is. */
    String whereabouts(Node node);

    /** Returns a shell command with which the user can stop the node abruptly. */
    String killCommand(Node node);

    /** Returns a shell command with which the user can restart the node. */
    String startCommand(Node node);

    /** Stops all nodes gracefully. Sentinels stop first, so that they do not start a failover. */
    @Override
    void close();
}
