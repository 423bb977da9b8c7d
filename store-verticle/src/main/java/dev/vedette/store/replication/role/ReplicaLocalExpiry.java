package dev.vedette.store.replication.role;

import dev.vedette.commands.Args;
import dev.vedette.commands.KeyPositions;
import dev.vedette.keyspace.Database;
import dev.vedette.keyspace.Entries;
import dev.vedette.keyspace.ExpiryMode;
import dev.vedette.keyspace.Keyspace;
import dev.vedette.store.command.Command;
import dev.vedette.store.command.Dispatcher;
import dev.vedette.store.state.session.ByteKey;
import dev.vedette.store.state.session.Session;
import dev.vedette.store.state.session.WatchedKey;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/**
 * Expires keys that clients wrote with a TTL on a writable replica. The master does not know these keys, so it never
 * sends a DEL for them. Runs on the store's event loop.
 */
public final class ReplicaLocalExpiry implements Dispatcher.ReplicaWrites {

    /** The maximum number of keys checked per call. */
    private static final int LOOKED_AT_MAX = 1000;

    private final Keyspace keyspace;
    private final Set<WatchedKey> keys = new HashSet<>();

    public ReplicaLocalExpiry(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    @Override
    public void written(Session session, Command command, Args args) {
        List<KeyPositions.Key> positions = KeyPositions.of(command, args);
        if (positions == null) {
            return;
        }
        Database database = keyspace.database(session.database());
        for (KeyPositions.Key position : positions) {
            byte[] key = args.bytes(position.arg());
            Object entry = database.peekRaw(key, 0, key.length);
            if (entry != null && Entries.expireAt(entry) >= 0) {
                keys.add(new WatchedKey(session.database(), new ByteKey(key)));
            }
        }
    }

    /** Deletes the tracked keys that have expired. Must be called periodically. */
    public void expire() {
        if (keys.isEmpty()) {
            return;
        }
        ExpiryMode mode = keyspace.setExpiryMode(ExpiryMode.DELETE);
        Iterator<WatchedKey> next = keys.iterator();
        for (int i = 0; i < LOOKED_AT_MAX && next.hasNext(); i++) {
            WatchedKey place = next.next();
            byte[] key = place.key().bytes();
            Object entry = keyspace.database(place.database()).peek(key, 0, key.length);
            if (entry == null || Entries.expireAt(entry) < 0) {
                next.remove();
            }
        }
        keyspace.setExpiryMode(mode);
    }

    /** Stops tracking, because the dataset was replaced or this server became a master. */
    void clear() {
        keys.clear();
    }
}
