package dev.vedette.system.rough;

import java.io.IOException;
import java.net.InetSocketAddress;

/** A master with two replicas, in one of the modes with automatic failover. */
interface Group extends AutoCloseable {

    /** Starts the members, waits until they are healthy, and starts the environment's disturbances. */
    void start() throws IOException;

    /** Returns the address to which a client of this mode would send a write. */
    InetSocketAddress lookUpMaster() throws IOException;

    /** Starts a planned failover. */
    void failOver() throws IOException;

    /** Makes the master fail. A group with asynchronous replication first lets its replicas catch up. */
    void breakMaster() throws IOException;

    /** Restarts the members that have stopped, and waits until all are healthy. */
    void restore() throws IOException;

    @Override
    void close() throws IOException;
}
