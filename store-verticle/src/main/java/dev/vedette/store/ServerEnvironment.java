package dev.vedette.store;

import dev.vedette.bus.local.ToReplication;
import dev.vedette.net.FailureClock;
import dev.vedette.store.command.OtherServers;
import dev.vedette.store.family.persistence.ShutdownPort;
import dev.vedette.store.sharding.ControlPlane;
import dev.vedette.store.sharding.MessageLinks;
import dev.vedette.store.sharding.migration.PeerLink;
import dev.vedette.store.state.instance.Timers;
import dev.vedette.wire.tls.Encryption;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The services that a {@link StoreServer} needs from its host: a clock, an event loop, worker threads and the
 * replication verticle. Called on the event loop, except for {@link #later}.
 */
@ApiStatus.Internal
public interface ServerEnvironment extends Timers, ShutdownPort {

    /** Returns the wall-clock time in milliseconds. */
    long nowMillis();

    /** Returns the clock for the time limits of quorum mode and cluster mode. */
    default FailureClock failureClock() {
        return this::nowMillis;
    }

    /** See {@link ServerProcess#dataClockOffsetMillis}. */
    default long dataClockOffsetMillis() {
        return 0;
    }

    /** Runs a task later on the event loop; may be called from any thread. */
    void later(Runnable task);

    /** Like {@link #later}, but serves the sockets first, so that a task that posts itself again cannot starve them. Thread-safe. */
    default void afterIo(Runnable task) {
        later(task);
    }

    /** Runs a blocking task on a thread of its own. */
    void aside(Runnable task);

    /** Called when the change stream receives its first change since {@link StoreServer#outbox} last sent a batch. */
    void changed();

    /** Sends a record to the replication verticle. */
    void send(ToReplication record);

    /** Returns the client for connections to other servers, used by MIGRATE. */
    default OtherServers otherServers() {
        return OtherServers.NONE;
    }

    /** Returns connections that follow {@code tls-replication}, and may be authenticated as the replication user. */
    default OtherServers replicationPeers() {
        return OtherServers.NONE;
    }

    /** Returns this server's voter. Called only in cluster mode. */
    default ControlPlane controlPlane() {
        return ControlPlane.NONE;
    }

    /** Returns the pub/sub links to other nodes. Called once, and only in cluster mode. */
    default MessageLinks messageLinks() {
        throw new UnsupportedOperationException("this server has no network");
    }

    /** Returns the source of links for slot migrations. Called once, and only in cluster mode. */
    default PeerLink.Dialer peerLinks() {
        return (node, failed) -> {
            throw new UnsupportedOperationException("this server has no network");
        };
    }

    /** Returns the TLS settings for the connection to the master, or null. */
    default @Nullable Encryption encryptionOfReplication() {
        return null;
    }

    /** Returns the collation locale to use if no directive sets one. An empty string means byte order. */
    default String locale() {
        return "";
    }

    /** Ends the server at once with a failure status, without saving. */
    default void abort() {
        end();
    }

    /** Called when the server becomes a replica or a master. */
    void roleChanged(boolean replica);
}
