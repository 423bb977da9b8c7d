package dev.vedette.embedded;

import java.net.URI;
import java.nio.file.Path;

/**
 * One server or sentinel of a {@link VedetteDeployment}. A node keeps its port and directory through restarts and role
 * changes. Methods block until they have taken effect, and are thread-safe.
 */
public interface VedetteNode {

    /** Returns the IP address for clients, {@code 127.0.0.1}. */
    String host();

    /** Returns the TCP port for clients. */
    int port();

    /** Returns {@code host:port}. */
    String address();

    /** Returns {@code redis://host:port}, including the password if the node has one. */
    URI uri();

    /** Returns the directory with the node's configuration and data files. */
    Path directory();

    /** Returns false if the node was killed or has shut down. A paused node is running. */
    boolean isRunning();

    /**
     * Stops the node like {@code kill -9}: it saves nothing and sends nothing more, its connections close, and its port
     * refuses new ones. Does nothing if the node is not running.
     */
    void kill();

    /**
     * Stops the node like {@code kill -TERM}: a server waits for its replicas and saves if it is configured to. Resumes
     * a paused node first. Does nothing if the node is not running.
     *
     * @throws VedetteException if the server cannot save its data; it then keeps running
     */
    void shutdown();

    /**
     * Starts the node from its files, after killing it if it is running. Returns when it serves clients; {@link
     * VedetteDeployment#awaitStable} also waits until it has rejoined the group.
     *
     * @throws VedetteException if the node cannot start
     */
    void restart();

    /**
     * Freezes the node like {@code kill -STOP}: connections stay open and new ones succeed, but nothing is read and no
     * timer fires. Does nothing if the node is already paused.
     *
     * @throws IllegalStateException if the node is not running
     */
    void pause();

    /** Continues like {@code kill -CONT}, including the commands sent meanwhile. Does nothing unless paused. */
    void resume();

    /** Partitions this node from all other nodes. See {@link VedetteDeployment#partition}. */
    void partition();

    /**
     * Partitions this node from the given nodes only. See {@link VedetteDeployment#partition}.
     *
     * @throws IllegalArgumentException if no node is given, or one is this node or belongs to another deployment
     */
    void partitionFrom(VedetteNode... others);

    /** Ends all partitions between this node and others. */
    void heal();
}
