package dev.vedette.system.drill;

import dev.vedette.testkit.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The steps of the runbook that differ between a quorum group and a cluster. */
interface Procedures {

    void create() throws IOException;

    /** Asserts that all voters run and agree on the members. */
    void checkVoters() throws IOException;

    /** Requests a planned failover. The request may fail, and is then repeated. */
    void requestFailover(Node master) throws IOException;

    /** Starts a new or stopped node with an empty disk, and makes it a member. */
    void join(Node node) throws IOException;

    /** Stops a replica or sentinel and removes it from the members. */
    void remove(Node node) throws IOException;

    /** Adds a shard to a cluster, or a sentinel to a group. */
    void grow() throws IOException;

    /** Removes the oldest shard or sentinel. */
    void shrink() throws IOException;

    void backUp(Path destination) throws IOException;

    /** Returns the options that select this deployment for {@code vedette restore}. */
    List<String> target();
}
