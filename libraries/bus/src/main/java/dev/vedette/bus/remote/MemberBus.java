package dev.vedette.bus.remote;

import dev.vedette.bus.seal.Seal;
import dev.vedette.wire.bus.NodeCommand;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The entry point for all event-bus traffic between processes. If the members share a secret, every record is encrypted
 * and authenticated.
 *
 * <p>Records may be sent from any thread. A handler runs on the context on which it was registered.
 */
public abstract sealed class MemberBus implements Shareable permits OpenBus, SealedBus {

    /** The address for heartbeats and freshness challenges. Heartbeats reveal a mismatched secret early. */
    static final String CONTACT_ADDRESS = "vedette.contact";

    private static final String KEY = "vedette.bus";

    /** A registered handler. */
    public interface Subscription {

        /** Returns a future that completes when the registration has reached the other members. */
        Future<Void> known();

        /** Unregisters the handler. */
        void end();
    }

    /** Returns the bus that {@link #begin} created for this Vert.x instance, or else an unencrypted bus. */
    public static MemberBus of(Vertx vertx) {
        return busOf(vertx).computeIfAbsent(KEY, none -> new OpenBus(vertx, null));
    }

    /**
     * Creates the bus for a clustered Vert.x instance. It logs a warning if other members have a different secret, or
     * if only one side has a secret. Call on one of the instance's contexts before any other use of its event bus.
     *
     * @param seal the encryption, or null if this member has no secret
     * @param self this process's name in other members' logs
     */
    public static MemberBus begin(Vertx vertx, @Nullable Seal seal, String self, System.Logger log) {
        RejectionLog rejections = new RejectionLog(log);
        if (seal == null) {
            OpenBus open = new OpenBus(vertx, rejections);
            busOf(vertx).put(KEY, open);
            open.answerSealed(self);
            return open;
        }
        SealedBus sealed = new SealedBus(vertx, seal, rejections);
        busOf(vertx).put(KEY, sealed);
        sealed.begin();
        return sealed;
    }

    private static LocalMap<String, MemberBus> busOf(Vertx vertx) {
        return vertx.sharedData().getLocalMap(KEY);
    }

    /** Returns true if only processes with the cluster secret can send records. */
    public boolean isAuthenticated() {
        return this instanceof SealedBus;
    }

    /** Publishes a record to all subscribers of the address. */
    public abstract void publish(String address, Record record);

    /** Subscribes to the records of one type at an address. */
    public abstract <T extends Record> Subscription subscribe(String address, Class<T> type, Handler<T> handler);

    /** Requests a status update from every node. */
    public abstract void askStatus();

    /** Subscribes to the requests sent by {@link #askStatus}. */
    public abstract Subscription onStatusRequest(Runnable handler);

    /** Runs a command on a node. The future completes with the raw RESP reply. */
    public abstract Future<Buffer> ask(String address, NodeCommand command, long timeoutMillis);

    /** Serves the commands that {@link #ask} sends to this address. */
    public abstract Subscription answer(String address, Function<NodeCommand, Future<Buffer>> run);

    /** Encodes a value for storage under this key in a shared map, encrypting it if there is a secret. */
    public abstract String encodeStored(String key, String value);

    /**
     * Decodes a value written by {@link #encodeStored}. Returns null if the value does not match this member's secret.
     *
     * @param justWritten true to log any mismatch; false for an existing entry, which may predate the current secret
     */
    public abstract @Nullable String kept(String key, String value, boolean justWritten);
}
